//! Imports a budget from a spreadsheet. The import saves nothing: it only prefills the form of a new project, a draft
//! or a change order.

use super::forms::{
    NewProjectContext, build_change_order_page, build_edit_page, build_form_page, change_order_form_state,
    default_form_state, edit_form_state, load_matter_context,
};
use super::load::load_authorised_project;
use super::rows;
use crate::build::upload;
use app::Result;
use axum::extract::Path;
use axum::response::Response;
use civic::build::import::BilingualLabelLookup;
use civic::build::project::{Budget, ProjectState};
use civic::people::table::RowError;
use importers::ledger::{budget as law, changes};
use table::{Column, Table};
use web::parts::import_upload::ImportPageConfig;
use web::{FormState, RequestContext, read_table_upload, redirect_see_other};

const BUDGET_UPLOAD_TRANSLATION_KEYS: [&str; 3] =
    ["ledger-import-budget", "ledger-import-budget-text", "ledger-import-budget-hint"];
const CHANGE_ORDER_UPLOAD_TRANSLATION_KEYS: [&str; 3] =
    ["ledger-import-changes", "ledger-import-changes-text", "ledger-import-changes-hint"];

/// The columns of a kind of spreadsheet, and the function that builds the new budget from it.
type BudgetSpreadsheetFormat = (
    &'static [Column<'static>],
    fn(&Table, &Budget, BilingualLabelLookup<'_>) -> std::result::Result<Budget, Vec<RowError>>,
);
const FULL_BUDGET_FORMAT: BudgetSpreadsheetFormat = (law::BUDGET_COLUMNS, law::read_budget);
const BUDGET_CHANGES_FORMAT: BudgetSpreadsheetFormat = (changes::BUDGET_CHANGE_COLUMNS, changes::apply_budget_changes);

fn build_new_project_upload_form(about: &NewProjectContext) -> ImportPageConfig<'_> {
    ImportPageConfig::new(
        BUDGET_UPLOAD_TRANSLATION_KEYS,
        (format!("/m/{}/project", about.matter_number()), about.matter.title.clone().unwrap_or_default()),
        &about.ancestors,
    )
}

/// Returns `form` filled with the uploaded rows, or the upload's errors.
async fn prefill_from_upload(
    ctx: &RequestContext,
    (columns, reader): BudgetSpreadsheetFormat,
    sent: &mut FormState,
    before: &Budget,
    form: FormState,
) -> Result<std::result::Result<FormState, Vec<String>>> {
    let (text, old) = (read_table_upload(ctx, sent, columns).await?, before.clone());
    let read =
        web::parts::import_upload::parse_upload(ctx, text, columns, move |table, words| reader(table, &old, words))
            .await?;
    let w = ctx.locale();
    Ok(read.map(|budget| {
        let mut said = vec![super::pages::describe_funding(&budget.funding_status(), &w).join(" ")];
        let gone = before.lines.iter().filter(|old| budget.lines.iter().all(|line| line.name != old.name));
        let gone: Vec<&str> = gone.map(|old| old.name.as_str()).collect();
        said.extend((!gone.is_empty()).then(|| w.t1("ledger-import-gone", "names", w.join_list(&gone))));
        said.extend((budget == *before).then(|| w.t("ledger-import-same")));
        let mut form = upload::add_import_notes(rows::prefill_budget(form, &budget), sent, &said, &w);
        // Called only to attach the budget rows' validation errors to their fields.
        rows::parse_budget_rows(&mut form, &w, &ctx.today);
        form
    }))
}

pub(super) async fn show_new_project_import(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let (about, _) = load_matter_context(&ctx, &number).await?;
    build_new_project_upload_form(&about).show_form(&ctx, FormState::empty(&ctx.app))
}

pub(super) async fn preview_new_project_import(
    ctx: RequestContext,
    Path(number): Path<String>,
    mut f: FormState,
) -> Result<Response> {
    let (about, _) = load_matter_context(&ctx, &number).await?;
    let filled =
        prefill_from_upload(&ctx, FULL_BUDGET_FORMAT, &mut f, &Budget::default(), default_form_state(&ctx, &about))
            .await?;
    match filled {
        Ok(form) => build_form_page(&ctx, &about, form, None).await?.render_ok(),
        Err(faults) => build_new_project_upload_form(&about).show_errors(&ctx, f, faults),
    }
}

pub(super) async fn show_budget_import(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_project(&ctx, &id).await?;
    if loaded.project.state != ProjectState::Draft && !super::forms::takes_change_order(&ctx, &loaded).await? {
        return Ok(redirect_see_other(&format!("/projects/{}", loaded.project.id)));
    }
    ImportPageConfig::for_project(&ctx.locale(), BUDGET_UPLOAD_TRANSLATION_KEYS, &loaded, "")
        .show_form(&ctx, FormState::empty(&ctx.app))
}

pub(super) async fn preview_budget_import(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut f: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_project(&ctx, &id).await?;
    let draft = loaded.project.state == ProjectState::Draft;
    let form = if draft { edit_form_state(&ctx, &loaded) } else { change_order_form_state(&ctx, &loaded) };
    let filled = prefill_from_upload(&ctx, FULL_BUDGET_FORMAT, &mut f, &loaded.project.budget, form).await?;
    match filled {
        Ok(form) if draft => build_edit_page(&ctx, &loaded, form).await?.render_ok(),
        Ok(form) => build_change_order_page(&ctx, &loaded, form).await?.render_ok(),
        Err(faults) => ImportPageConfig::for_project(&ctx.locale(), BUDGET_UPLOAD_TRANSLATION_KEYS, &loaded, "")
            .show_errors(&ctx, f, faults),
    }
}

pub(super) async fn show_budget_changes_import(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_project(&ctx, &id).await?;
    if !super::forms::takes_change_order(&ctx, &loaded).await? {
        return Ok(redirect_see_other(&format!("/projects/{}", loaded.project.id)));
    }
    ImportPageConfig::for_project(&ctx.locale(), CHANGE_ORDER_UPLOAD_TRANSLATION_KEYS, &loaded, "")
        .show_form(&ctx, FormState::empty(&ctx.app))
}

pub(super) async fn preview_budget_changes_import(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut f: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_project(&ctx, &id).await?;
    let filled = prefill_from_upload(
        &ctx,
        BUDGET_CHANGES_FORMAT,
        &mut f,
        &loaded.project.budget,
        change_order_form_state(&ctx, &loaded),
    )
    .await?;
    match filled {
        Ok(form) => build_change_order_page(&ctx, &loaded, form).await?.render_ok(),
        Err(faults) => ImportPageConfig::for_project(&ctx.locale(), CHANGE_ORDER_UPLOAD_TRANSLATION_KEYS, &loaded, "")
            .show_errors(&ctx, f, faults),
    }
}
