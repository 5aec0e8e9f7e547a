//! The county's map layer page: a summary of each uploaded file, and forms to add, replace and remove a layer.

use super::page::{MAP_SIZE_PIXELS, MAP_SVG_PATH_BYTES_MAX};
use app::list_limits::truncate_to_page;
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use atlas::Viewport;
use axum::response::Response;
use civic::id::LayerId;
use civic::map::layer::{self as law, ATTRIBUTION_CHARS_MAX, Layer, LayerKind, LayerRefusal};
use civic::people::standing::{StaffRole, Visibility};
use civic::point::{GeoPoint, GeodeticDatum};
use civic::time::Day;
use civic::token::StrEnum;
use store::map::{self, LayerGeometryPiece};
use store::people::place;
use web::map::figure::{BaseMap, MapOverlay};
use web::map::viewport::project_point;
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, idempotent_write};

const LISTED_NAMES_MAX: u32 = 200;
/// The preview shows every name that a file can hold, or a garbled one would be published unseen.
const REVIEWED_NAMES_MAX: u32 = 100_000;
/// Radius of the initial map view around the centre point that the officer entered, in metres. A tile layer alone does
/// not say where the county is.
const INITIAL_RADIUS_METRES: f64 = 20_000.0;

pub(super) async fn authorise_at_county(ctx: &RequestContext) -> Result<Option<StaffRole>> {
    let root = ctx.read_transaction(|tx| Ok(place::get_root(tx)?)).await?;
    ctx.authorise(&[root.id], Visibility::Public)
}

/// The summary of one uploaded layer.
struct LayerDetailView {
    id: String,
    title: String,
    facts: Vec<(String, String)>,
    svg: String,
    credit: String,
}

#[derive(Template)]
#[template(path = "map/layers.html")]
pub(super) struct LayersPage {
    layout: PageLayout,
    form: FormState,
    note: Option<String>,
    shown: Option<LayerDetailView>,
    rows: Vec<ListItemLinkView>,
    kinds: Vec<(String, String)>,
    datums: Vec<(String, String)>,
    grids: Vec<(String, String)>,
    replaceable: Vec<(String, String)>,
}

fn summarise_layer(one: &Layer, w: &Locale, today: Day) -> String {
    let what = if one.kind == LayerKind::Tiles { one.source.clone() } else { w.t1("layer-kept-n", "n", one.kept) };
    w.join_list(&[&what, &w.format_day(&one.since, &today)])
}

/// Joins up to `LISTED_NAMES_MAX` names, with an ellipsis if there are more.
pub(super) fn join_shortened(mut names: Vec<String>, w: &Locale) -> String {
    let more = truncate_to_page(&mut names, LISTED_NAMES_MAX);
    names.dedup();
    names.extend(more.then(|| "…".to_owned()));
    w.join_names(&names)
}

async fn load_layer_detail(ctx: &RequestContext, layers: &[Layer], one: &Layer) -> Result<LayerDetailView> {
    let (all, id, bounds, outlines) = (layers.to_vec(), one.id, one.bounds, one.kind == LayerKind::Outline);
    let read = ctx.read_transaction(move |tx| {
        let bounds = bounds.or_else(|| web::map::viewport::layer_bounds(&all));
        let base =
            bounds.map(|bounds| BaseMap::load(tx, &all, Viewport::fit_bounds(bounds, MAP_SIZE_PIXELS))).transpose()?;
        let lacking = if outlines { map::list_places_without_outline(tx, LISTED_NAMES_MAX + 1)? } else { Vec::new() };
        Ok((base, map::list_names_in_layer(tx, id, REVIEWED_NAMES_MAX)?, lacking))
    });
    let ((base, mut names, lacking), w) = (read.await?, ctx.locale());
    names.dedup();

    let some = |there: bool, text: String| if there { text } else { String::new() };
    let why = if outlines { "layer-missed-outline" } else { "layer-missed-other" };
    let facts = [
        ("layer-source", one.source.clone()),
        ("layer-datum", w.t(&format!("layer-datum-{}", one.datum.as_str()))),
        ("layer-read", some(one.features > 0, w.t2("layer-read-n", "all", one.features, "n", one.kept))),
        (
            "layer-missed",
            some(!one.missed.is_empty(), w.t1(why, "list", one.missed.replace(' ', &w.t("layer-between")))),
        ),
        ("layer-withheld", some(one.withheld > 0, w.t1("layer-withheld-n", "n", one.withheld))),
        ("layer-names", w.join_names(&names)),
        ("layer-lacking", join_shortened(lacking, &w)),
    ];
    Ok(LayerDetailView {
        id: id.to_string(),
        title: w.enum_label(one.kind),
        facts: facts.into_iter().filter(|(_, text)| !text.is_empty()).map(|(key, text)| (w.t(key), text)).collect(),
        svg: base
            .as_ref()
            .map(|base| base.render_svg(ctx, &MapOverlay::default(), MAP_SVG_PATH_BYTES_MAX))
            .transpose()?
            .unwrap_or_default(),
        credit: base.as_ref().map(BaseMap::attribution).unwrap_or_default(),
    })
}

pub(super) async fn build_layers_page(
    ctx: &RequestContext,
    form: FormState,
    chosen: Option<LayerId>,
) -> Result<Page<LayersPage>> {
    let (layers, root) = ctx.read_transaction(|tx| Ok((map::list_active_layers(tx)?, place::get_root(tx)?))).await?;
    let (w, today) = (ctx.locale(), ctx.today);
    let shown = match layers.iter().find(|one| Some(one.id) == chosen) {
        Some(one) => Some(load_layer_detail(ctx, &layers, one).await?),
        None => None,
    };
    let first = |key: &str| std::iter::once((String::new(), w.t(key)));
    let datums = || {
        first("facility-datum-none").chain(
            GeodeticDatum::ALL
                .iter()
                .map(|one| (one.as_str().to_owned(), w.t(&format!("layer-datum-{}", one.as_str())))),
        )
    };
    let kinds = LayerKind::ALL.iter().filter(|kind| **kind != LayerKind::Tiles);
    let files = layers.iter().filter(|one| one.kind != LayerKind::Tiles);
    let row = |one: &Layer| ListItemLinkView {
        href: format!("/layers?layer={}", one.id),
        name: w.enum_label(one.kind),
        text: summarise_layer(one, &w, today),
    };
    Ok(Page(LayersPage {
        note: None,
        shown,
        rows: layers.iter().map(row).collect(),
        kinds: first("facility-datum-none")
            .chain(kinds.map(|one| (one.as_str().to_owned(), w.enum_label(*one))))
            .collect(),
        datums: datums().collect(),
        grids: datums().filter(|(value, _)| value != GeodeticDatum::Bd09.as_str()).collect(),
        replaceable: first("layer-replaces-none")
            .chain(files.map(|one| {
                (one.id.to_string(), w.join_list(&[&w.enum_label(one.kind), &summarise_layer(one, &w, today)]))
            }))
            .collect(),
        form,
        layout: PageLayout::for_place(ctx, &[root]),
    }))
}

pub(super) async fn list_layers(ctx: RequestContext, asked: FormState) -> Result<Response> {
    authorise_at_county(&ctx).await?;
    let mut page = build_layers_page(&ctx, FormState::empty(&ctx.app), LayerId::parse(asked.value("layer"))).await?;
    let done = ["added", "removed"].into_iter().find(|word| asked.has_value("done", word));
    page.0.note = done.map(|word| ctx.locale().t(&format!("layer-done-{word}")));
    page.render_ok()
}

/// Saves a layer, ending the one that it replaces, and redirects to its summary.
pub(super) async fn save_layer(
    ctx: &RequestContext,
    role: Option<StaffRole>,
    form: FormState,
    layer: Layer,
    pieces: Vec<LayerGeometryPiece>,
) -> Result<Response> {
    let (chosen, field) = (LayerId::parse(form.value("replaces")), if pieces.is_empty() { "address" } else { "file" });
    let written = idempotent_write(ctx, role, &form, move |uow| {
        if let Some(old) = law::find_replaced_layer(&map::list_active_layers(uow.tx)?, layer.kind, chosen).refuse()? {
            map::deactivate_layer(uow, old)?;
        }
        map::insert_layer(uow, &layer, &pieces)?;
        Ok(format!("/layers?layer={}&done=added", layer.id))
    })
    .await;
    form.respond_or_redisplay_form(written, field, ctx, |form| build_layers_page(ctx, form, None)).await
}

pub(super) async fn set_tile_server(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let (role, w, today) = (authorise_at_county(&ctx).await?, ctx.locale(), ctx.today);
    let source = form.value("address").trim().to_owned();
    if let Err(refusal) = law::parse_tile_origin(&source) {
        form.add_refusal_error(&refusal, "address", &w, &today);
    }
    let labels = form.value("labels").trim().to_owned();
    if let Err(refusal) = law::parse_tile_origin(&labels)
        && !labels.is_empty()
    {
        form.add_error("labels", w.refusal_message(&refusal, &today));
    }
    let source = format!("{source} {labels}").trim_end().to_owned();
    let (datum, credit) = (
        form.parse_enum::<GeodeticDatum>("grid", &w),
        form.parse_optional_single_line_text("credit", ATTRIBUTION_CHARS_MAX, &w),
    );
    if datum == Some(GeodeticDatum::Bd09) {
        form.add_refusal_error(&LayerRefusal::Grid, "grid", &w, &today);
    }
    let centre = GeoPoint::parse(form.value("centre"));
    if centre.is_none() && !form.value("centre").trim().is_empty() {
        form.add_error("centre", w.t("refusal-facility-at"));
    }
    let Some((datum, credit)) = datum.zip(credit).filter(|_| form.is_valid()) else {
        return build_layers_page(&ctx, form, None).await?.render_unprocessable();
    };
    let layer = Layer {
        id: LayerId::generate(ctx.now, &mut ctx.app.entropy()),
        kind: LayerKind::Tiles,
        source,
        credit,
        datum,
        features: 0,
        kept: 0,
        withheld: 0,
        missed: String::new(),
        bounds: atlas::bounding_box(centre.map(project_point))
            .map(|bounds| atlas::widen_bounds(bounds, INITIAL_RADIUS_METRES)),
        since: today,
        ended: false,
        version: 1,
    };
    save_layer(&ctx, role, form, layer, Vec::new()).await
}

pub(super) async fn remove_layer(ctx: RequestContext, form: FormState) -> Result<Response> {
    let role = authorise_at_county(&ctx).await?;
    let id = LayerId::parse(form.value("layer")).ok_or(Error::Malformed)?;
    idempotent_write(&ctx, role, &form, move |uow| {
        let layer = Some(uow.get(id)?).filter(|one| !one.ended).ok_or(store::Error::Clash)?;
        map::deactivate_layer(uow, &layer)?;
        Ok("/layers?done=removed".to_owned())
    })
    .await
}
