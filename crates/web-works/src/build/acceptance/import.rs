//! Imports an acceptance's measured quantities from a spreadsheet. The import only prefills the acceptance form, which
//! does the write.

use super::forms::{build_form_page, default_form_state};
use crate::build::project::load_authorised_project;
use crate::build::upload;
use app::Result;
use axum::extract::Path;
use axum::response::Response;
use importers::ledger::final_account as law;
use web::parts::import_upload::ImportPageConfig;
use web::{FormState, RequestContext, read_table_upload};

const IMPORT_TRANSLATION_KEYS: [&str; 3] =
    ["ledger-import-measured", "ledger-import-measured-text", "ledger-import-measured-hint"];

pub(super) async fn show_import_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_project(&ctx, &id).await?;
    ImportPageConfig::for_project(&ctx.locale(), IMPORT_TRANSLATION_KEYS, &loaded, "/acceptance")
        .show_form(&ctx, FormState::empty(&ctx.app))
}

pub(super) async fn preview_import(ctx: RequestContext, Path(id): Path<String>, mut f: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_project(&ctx, &id).await?;
    let (text, lines) =
        (read_table_upload(&ctx, &mut f, law::FINAL_ACCOUNT_COLUMNS).await?, loaded.project.budget.lines.clone());
    let read = web::parts::import_upload::parse_upload(&ctx, text, law::FINAL_ACCOUNT_COLUMNS, move |table, words| {
        law::read_account_figures(table, &lines, &[], words)
    })
    .await?;
    let figures = match read {
        Ok(figures) => figures,
        Err(faults) => {
            return ImportPageConfig::for_project(&ctx.locale(), IMPORT_TRANSLATION_KEYS, &loaded, "/acceptance")
                .show_errors(&ctx, f, faults);
        }
    };
    let w = ctx.locale();
    let lacking = loaded.project.budget.lines.iter().zip(&figures.lines).filter(|(_, typed)| typed.row.is_none());
    let lacking: Vec<&str> = lacking.map(|(line, _)| line.name.as_str()).collect();
    let said: Vec<String> = (!lacking.is_empty())
        .then(|| w.t1("ledger-import-lacking", "names", w.join_list(&lacking)))
        .into_iter()
        .collect();
    let mut form = upload::add_import_notes(default_form_state(&ctx, role), &f, &said, &w);
    for (n, typed) in (1_usize..).zip(figures.lines) {
        form =
            form.with_value(&format!("quantity-{n}"), typed.quantity).with_value(&format!("amount-{n}"), typed.amount);
    }
    build_form_page(&ctx, &loaded, form).await?.render_ok()
}
