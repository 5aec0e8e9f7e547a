//! Bulk import of places from a table. The county officer previews the new places, then saves all or none.

use app::blocking::run_blocking;
use app::table_errors::describe_row_errors;
use app::{Error, Result};
use askama::Template;
use axum::response::Response;
use civic::people::place::Place;
use civic::people::standing::{StaffRole, Visibility};
use civic::record::AuditVerb;
use importers::places::{self as law, PLACE_IMPORT_COLUMNS, PlaceImportRow};
use store::people::place;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, read_table_upload};

/// Maximum number of new places listed in the preview. The rest is only counted.
const PREVIEW_ROWS_MAX: usize = 200;

#[derive(Template)]
#[template(path = "people/place/import.html")]
struct ImportPage {
    layout: PageLayout,
    form: FormState,
    faults: Vec<String>,
    /// Whether the uploaded table was parsed without errors.
    read: bool,
    notes: Vec<String>,
    /// Name and code of each new place.
    added: Vec<(String, String)>,
    count: usize,
    count_before: usize,
}

impl ImportPage {
    fn blank(ctx: &RequestContext, county: &Place, form: FormState) -> Self {
        let layout = PageLayout::for_place(ctx, std::slice::from_ref(county));
        Self {
            layout,
            form,
            faults: Vec::new(),
            read: false,
            notes: Vec::new(),
            added: Vec::new(),
            count: 0,
            count_before: 0,
        }
    }
}

/// Loads the county's root place. Only a county officer is allowed.
async fn authorise_county_officer(ctx: &RequestContext) -> Result<Place> {
    ctx.authorise_at_any_place()?;
    let root: Place = ctx.read_transaction(|tx| Ok(place::get_root(tx)?)).await?;
    let role = ctx.authorise(&[root.id], Visibility::Public)?;
    if role == Some(StaffRole::County) { Ok(root) } else { Err(Error::Forbidden) }
}

/// Joins the place names that will become public. The form posts them back, so that moderation checks them and a stale
/// preview is detected and not saved.
fn join_place_names(rows: &[PlaceImportRow]) -> String {
    rows.iter().map(|row| row.name.as_str()).collect::<Vec<_>>().join("。")
}

pub(super) async fn show_import_form(ctx: RequestContext) -> Result<Response> {
    let county = authorise_county_officer(&ctx).await?;
    Page(ImportPage::blank(&ctx, &county, FormState::empty(&ctx.app))).render_ok()
}

pub(super) async fn preview_import(ctx: RequestContext, mut fields: FormState) -> Result<Response> {
    let county = authorise_county_officer(&ctx).await?;
    let Some(source) = read_table_upload(&ctx, &mut fields, PLACE_IMPORT_COLUMNS).await? else {
        return Page(ImportPage::blank(&ctx, &county, fields)).render_unprocessable();
    };
    show_preview(&ctx, &county, fields, source).await
}

async fn show_preview(ctx: &RequestContext, county: &Place, fields: FormState, source: String) -> Result<Response> {
    let today = ctx.today;
    let there: Vec<Place> = ctx.read_transaction(|tx| Ok(place::list_all_including_ended(tx)?)).await?;
    let count_before = there.iter().filter(|place| place.is_valid_on(today)).count();
    let planned = run_blocking(move || Ok::<_, Error>(law::find_new_place_rows(&source, &there, today))).await?;
    let mut page = ImportPage::blank(ctx, county, fields);
    match planned {
        Err(faults) => page.faults = describe_row_errors(&ctx.locale(), &faults, &today),
        Ok((rows, notes)) => {
            page.form =
                page.form.with_replaced_value("names", join_place_names(&rows)).with_new_idempotency_key(&ctx.app);
            page.notes = describe_row_errors(&ctx.locale(), &notes, &today);
            page.added =
                rows.iter().take(PREVIEW_ROWS_MAX).map(|row| (row.name.clone(), row.code.to_string())).collect();
            page.read = true;
            page.count = rows.len();
            page.count_before = count_before;
        }
    }
    if page.read && page.form.is_valid() { Page(page).render_ok() } else { Page(page).render_unprocessable() }
}

pub(super) async fn apply_import(ctx: RequestContext, mut fields: FormState) -> Result<Response> {
    let county = authorise_county_officer(&ctx).await?;
    let to = format!("/places?at={}&done=1", county.code);
    let Some(source) = read_table_upload(&ctx, &mut fields, PLACE_IMPORT_COLUMNS).await? else {
        return Page(ImportPage::blank(&ctx, &county, fields)).render_unprocessable();
    };
    if fields.table_step.is_redrawn {
        return show_preview(&ctx, &county, fields, source).await;
    }

    let shown = fields.value("names").to_owned();
    let text = source.clone();
    let done = idempotent_write(&ctx, Some(StaffRole::County), &fields, move |uow| {
        let (there, today) = (place::list_all_including_ended(uow.tx)?, uow.today);
        let (rows, _) = law::find_new_place_rows(&text, &there, today).unwrap_or_default();
        if rows.is_empty() || join_place_names(&rows) != shown {
            return Err(Error::refused(&civic::people::table::RowError::new(0, 0, STALE_PREVIEW_MESSAGE_KEY, "")));
        }
        let places = law::build_places(&rows, &there, today, || uow.new_id());
        for new in &places {
            uow.insert(new, AuditVerb::Create)?;
        }
        Ok(to.clone())
    })
    .await;
    match fields.catch_refusal_as_field_error(done, "table", &ctx)? {
        Some(done) => Ok(done),
        None => show_preview(&ctx, &county, fields, source).await,
    }
}

/// Translation key of the error for an outdated preview.
const STALE_PREVIEW_MESSAGE_KEY: &str = "places-import-changed";
