//! Imports a final account from a spreadsheet. The import only prefills the account form, which does the write.

use super::forms::{build_form_page, load_form_data};
use crate::build::project::load_authorised_project;
use crate::build::upload;
use app::Result;
use app::table_errors::describe_row_errors;
use axum::extract::Path;
use axum::response::Response;
use civic::build::final_account::build_income_lines;
use importers::ledger::final_account as law;
use web::parts::import_upload::ImportPageConfig;
use web::{FormState, RequestContext, read_table_upload};

const UPLOAD_FORM_TRANSLATION_KEYS: [&str; 3] =
    ["ledger-import-final", "ledger-import-final-text", "ledger-import-final-hint"];

pub(super) async fn show_import_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_project(&ctx, &id).await?;
    ImportPageConfig::for_project(&ctx.locale(), UPLOAD_FORM_TRANSLATION_KEYS, &loaded, "/account")
        .show_form(&ctx, FormState::empty(&ctx.app))
}

pub(super) async fn preview_import(ctx: RequestContext, Path(id): Path<String>, mut f: FormState) -> Result<Response> {
    let (known, _) = load_form_data(&ctx, &id).await?;
    let budget = &known.loaded.project.budget;
    let (lines, came) = (budget.lines.clone(), build_income_lines(budget, &known.books));
    let text = read_table_upload(&ctx, &mut f, law::FINAL_ACCOUNT_COLUMNS).await?;
    let figures =
        match web::parts::import_upload::parse_upload(&ctx, text, law::FINAL_ACCOUNT_COLUMNS, move |table, words| {
            law::read_account_figures(table, &lines, &came, words)
        })
        .await?
        {
            Ok(figures) => figures,
            Err(faults) => {
                return ImportPageConfig::for_project(
                    &ctx.locale(),
                    UPLOAD_FORM_TRANSLATION_KEYS,
                    &known.loaded,
                    "/account",
                )
                .show_errors(&ctx, f, faults);
            }
        };
    let w = ctx.locale();
    let mut said = describe_row_errors(&w, &figures.notes, &ctx.today);
    let lacking = budget.lines.iter().zip(&figures.lines).filter(|(_, typed)| typed.row.is_none());
    let lacking: Vec<&str> = lacking.map(|(line, _)| line.name.as_str()).collect();
    said.extend((!lacking.is_empty()).then(|| w.t1("ledger-import-lacking", "names", w.join_list(&lacking))));
    let mut form = upload::add_import_notes(FormState::empty(&ctx.app), &f, &said, &w);
    for (n, typed) in (1_usize..).zip(figures.lines) {
        form = form
            .with_value(&format!("quantity-{n}"), typed.quantity)
            .with_value(&format!("amount-{n}"), typed.amount)
            .with_value(&format!("voucher-{n}"), typed.voucher);
    }
    for (n, typed) in (1_usize..).zip(figures.income) {
        form = form.with_value(&format!("income-{n}"), typed.amount);
    }
    build_form_page(&ctx, &known, form).render_ok()
}
