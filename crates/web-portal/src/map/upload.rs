//! Reads an uploaded map file and shows it before it is public. A request without `preview` skips that, unless something is doubtful.

use super::layers::{authorise_at_county, build_layers_page, save_layer};
use super::page::{MAP_SIZE_PIXELS, MAP_SVG_PATH_BYTES_MAX};
use app::blocking::run_blocking;
use app::map::import::prepare_import;
use app::{Error, Locale, Result};
use askama::Template;
use atlas::{Bounds, FileColumns, ParsedMapFile, Viewport};
use axum::response::Response;
use civic::id::LayerId;
use civic::map::layer::{ATTRIBUTION_CHARS_MAX, Layer, LayerKind};
use civic::point::GeoPoint;
use civic::point::GeodeticDatum;
use civic::token::StrEnum;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use store::map::{self, LayerGeometryPiece};
use store::people::place;
use tokio::sync::Semaphore;
use web::held_file::{hold_upload, open_upload};
use web::map::figure::{BaseMap, MapOverlay};
use web::map::viewport::{datum_shift, project_point};
use web::{FormState, Page, PageLayout, RequestContext};

/// A neighbouring zone of the grid is 200 km away or more.
const DISTANCE_KM_MAX: i64 = 80;
/// Allows only one map file to be parsed at a time, because parsing takes a CPU core and up to several hundred
/// megabytes.
static FILE_PARSE_SEMAPHORE: Semaphore = Semaphore::const_new(1);

fn describe_read_error(error: &atlas::Error, w: &Locale) -> String {
    match error {
        atlas::Error::Format => w.t("layer-format"),
        atlas::Error::BareShapefile => w.t("layer-bare"),
        atlas::Error::Broken => w.t("layer-broken"),
        atlas::Error::Malformed(line) => w.t1("layer-malformed", "line", *line),
        atlas::Error::TooLarge => w.t("layer-too-large"),
        atlas::Error::Empty => w.t("layer-empty"),
        atlas::Error::NoReference => w.t("layer-no-reference"),
        atlas::Error::OldDatum => w.t("layer-old-datum"),
        atlas::Error::Projection(name) => w.t1("layer-projection", "name", name),
        atlas::Error::Outside(nth) => w.t1("layer-outside", "n", *nth),
    }
}

#[derive(Template)]
#[template(path = "map/preview.html")]
struct PreviewPage {
    layout: PageLayout,
    form: FormState,
    svg: String,
    facts: Vec<String>,
    warning: Option<String>,
    columns: Vec<(String, String)>,
}

/// The kind of layer with the file's columns, for which a choice is remembered.
fn name_layout(kind: LayerKind, columns: &FileColumns) -> String {
    serde_json::json!([kind.as_str(), columns.samples.keys().collect::<Vec<_>>()]).to_string()
}

/// Reads the file with the chosen column, or with the one chosen for such a file before.
async fn parse_file(
    ctx: &RequestContext,
    form: &mut FormState,
    bytes: &Arc<Vec<u8>>,
    (kind, datum): (LayerKind, GeodeticDatum),
) -> Result<Option<ParsedMapFile>> {
    loop {
        let (own, chosen) = (bytes.clone(), Some(form.value("column").to_owned()).filter(|name| !name.is_empty()));
        let read =
            run_blocking(move || Ok::<_, Error>(atlas::read_map_file_by_column(&own, datum_shift(datum), chosen)))
                .await?;
        let Ok(reading) = read.map_err(|error| form.add_error("file", describe_read_error(&error, &ctx.locale())))
        else {
            return Ok(None);
        };
        match web::load_choices(ctx, &name_layout(kind, &reading.columns)).await?.get("column") {
            Some(name) if !name.is_empty() && form.all_values("column").next().is_none() => {
                form.push_value("column", name)
            }
            _ => return Ok(Some(reading)),
        }
    }
}

/// Where the county is, by its layers or else by its matters and facilities.
fn find_county_bounds(tx: &mut store::Tx<'_>) -> Result<Option<Bounds>> {
    if let Some(bounds) = web::map::viewport::layer_bounds(&map::list_active_layers(tx)?) {
        return Ok(Some(bounds));
    }
    let china = [GeoPoint { lon: 73_000_000, lat: 3_000_000 }, GeoPoint { lon: 136_000_000, lat: 54_000_000 }];
    let matters = map::list_matters_in_bounds(tx, None, china, 200)?.into_iter().filter_map(|one| one.matter.point);
    let facilities = map::list_facilities_in_bounds(tx, None, china, 200)?.into_iter().filter_map(|one| one.sheet.at);
    Ok(atlas::bounding_box(matters.chain(facilities).map(project_point)))
}

async fn describe_distance(ctx: &RequestContext, layer: &Layer) -> Result<Option<String>> {
    let far = layer
        .bounds
        .zip(ctx.read_transaction(find_county_bounds).await?)
        .map(|(own, county)| atlas::round_to_i64(atlas::measure_overhang(own, county) / 1000.0));
    Ok(far.filter(|km| *km > DISTANCE_KM_MAX).map(|km| ctx.locale().t1("layer-far", "km", km)))
}

/// Names the places whose new outline does not touch their present one.
async fn describe_moved_places(ctx: &RequestContext, pieces: &[LayerGeometryPiece]) -> Result<Option<String>> {
    let outlines: BTreeMap<_, _> = pieces.iter().rev().filter_map(|one| Some((one.place?, one.bounds))).collect();
    let names = ctx
        .read_transaction(move |tx| {
            let mut names = Vec::new();
            for one in place::list_all_including_ended(tx)? {
                if let Some(new) = outlines.get(&one.id)
                    && let Some((_, old)) = map::list_outline_bounds(tx, &[one.id])?.first()
                    && (new[0] > old[2] || new[2] < old[0] || new[1] > old[3] || new[3] < old[1])
                {
                    names.push(one.name);
                }
            }
            Ok(names)
        })
        .await?;
    let w = ctx.locale();
    Ok((!names.is_empty()).then(|| w.t1("layer-moved", "names", super::layers::join_shortened(names, &w))))
}

async fn draw_preview(
    ctx: &RequestContext,
    page: &mut PreviewPage,
    layer: &Layer,
    pieces: &[LayerGeometryPiece],
) -> Result<()> {
    // A doubtful position shows only beside the county.
    let county = if page.warning.is_some() { ctx.read_transaction(find_county_bounds).await? } else { None };
    let (w, window) = (
        ctx.locale(),
        Viewport::fit_bounds(
            atlas::union_bounds(layer.bounds.into_iter().chain(county)).unwrap_or_default(),
            MAP_SIZE_PIXELS,
        ),
    );
    let (base, places) = ctx
        .read_transaction(move |tx| {
            let layers = map::list_active_layers(tx)?;
            Ok((BaseMap::load(tx, &layers, window)?, place::list_all_including_ended(tx)?))
        })
        .await?;
    page.svg =
        base.with_unsaved_pieces(layer.kind, pieces).render_svg(ctx, &MapOverlay::default(), MAP_SVG_PATH_BYTES_MAX)?;
    let (ids, between): (BTreeSet<_>, _) = (pieces.iter().filter_map(|one| one.place).collect(), w.t("layer-between"));
    let outlined = places.iter().filter(|one| ids.contains(&one.id)).map(|one| &one.name);
    let names: BTreeSet<_> = pieces.iter().filter_map(|one| one.name.as_ref()).chain(outlined).cloned().collect();
    let why = if layer.kind == LayerKind::Outline { "layer-missed-outline" } else { "layer-missed-other" };
    page.facts = vec![
        layer.source.clone(),
        w.t2("layer-read-n", "all", layer.features, "n", layer.kept),
        super::layers::join_shortened(names.into_iter().collect(), &w),
    ];
    page.facts.extend((!layer.missed.is_empty()).then(|| w.t1(why, "list", layer.missed.replace(' ', &between))));
    Ok(())
}

fn list_columns(columns: &FileColumns, w: &Locale) -> Vec<(String, String)> {
    let own = columns.samples.iter().map(|(name, sample)| {
        (name.clone(), w.t2("layer-column-is", "name", name, "sample", civic::people::table::mask_long_numbers(sample)))
    });
    [(String::new(), w.t("layer-column-usual"))].into_iter().chain(own).collect()
}

pub(super) async fn upload_layer(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let (role, w) = (authorise_at_county(&ctx).await?, ctx.locale());
    let kind = LayerKind::parse(form.value("kind")).filter(|kind| *kind != LayerKind::Tiles);
    let new = form.uploads("file").next().map(|one| one.bytes.to_vec());
    let bytes = match new {
        Some(bytes) => hold_upload(&ctx, &mut form, &bytes).await.map(|()| Some(bytes))?,
        None => open_upload(&ctx, &form).await,
    };
    if kind.is_none() {
        form.add_error("kind", w.t("field-choose"));
    }
    if bytes.is_none() {
        form.add_error("file", w.t("layer-no-file"));
    }
    let (datum, credit) = (
        form.parse_enum::<GeodeticDatum>("datum", &w),
        form.parse_optional_single_line_text("review_number", ATTRIBUTION_CHARS_MAX, &w),
    );
    let (Some(kind), Some(bytes), Some(datum), Some(credit)) = (kind, bytes, datum, credit) else {
        return build_layers_page(&ctx, form, None).await?.render_unprocessable();
    };
    let turn = FILE_PARSE_SEMAPHORE.acquire().await.map_err(|error| Error::Internal(error.to_string()))?;
    let Some(reading) = parse_file(&ctx, &mut form, &Arc::new(bytes), (kind, datum)).await?.map(Arc::new) else {
        return build_layers_page(&ctx, form, None).await?.render_unprocessable();
    };
    let (lent, columns, with) = (
        reading.clone(),
        reading.columns.clone(),
        (LayerId::generate(ctx.now, &mut ctx.app.entropy()), kind, datum, ctx.today),
    );
    let make = ctx.read_transaction(move |tx| Ok(prepare_import(tx, &lent, with)?)).await?;
    let made = run_blocking(move || Ok::<_, Error>((make(Arc::unwrap_or_clone(reading)), turn))).await?.0;
    let mut page = PreviewPage {
        layout: PageLayout::new(&ctx),
        form,
        svg: String::new(),
        facts: Vec::new(),
        warning: None,
        columns: list_columns(&columns, &w),
    };
    let (layer, pieces) = match made {
        Ok(made) => made,
        Err(key @ ("layer-no-place" | "layer-nothing-fits")) if !columns.samples.is_empty() => {
            page.form.add_error("column", w.t(key));
            return Page(page).render_unprocessable();
        }
        Err(key) => {
            page.form.add_error("file", w.t(key));
            return build_layers_page(&ctx, page.form, None).await?.render_unprocessable();
        }
    };
    page.warning = describe_distance(&ctx, &layer).await?.or(describe_moved_places(&ctx, &pieces).await?);
    let (is_doubtful, column) =
        (page.warning.is_some() && !page.form.has_value("far", "1"), page.form.value("column").to_owned());
    if is_doubtful
        || page.form.has_value("preview", "1")
        || page.form.all_values("shown_column").any(|shown| shown != column)
    {
        draw_preview(&ctx, &mut page, &layer, &pieces).await?;
        return if is_doubtful { Page(page).render_unprocessable() } else { Page(page).render_ok() };
    }
    web::save_choices(&ctx, &name_layout(kind, &columns), [("column".to_owned(), column)].into()).await?;
    save_layer(&ctx, role, page.form, Layer { credit, ..layer }, pieces).await
}
