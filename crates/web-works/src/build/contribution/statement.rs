//! Reconciles a bank statement with a project's recorded contributions. The statement is not stored, and the report
//! names no giver.

use crate::build::project::load_authorised_project;
use app::{Locale, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::build::import::statement::{self as law, BankStatement, BankTransaction};
use civic::build::import::statement_review::review_statement;
use civic::build::reconciliation::{
    MATCH_TOLERANCE_DAYS, ProjectBookEntry, Reconciliation, collect_project_book_entries, reconcile_with_bank_statement,
};
use civic::money::Fen;
use store::build::claim;
use web::parts::import_upload::{ImportPageConfig, ReportSection};
use web::{FormState, RequestContext, read_reviewed_table_upload};

const UPLOAD_FORM_TRANSLATION_KEYS: [&str; 3] = ["bank-title", "bank-text", "bank-hint"];

pub(super) async fn show_bank_statement_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_project(&ctx, &id).await?;
    ImportPageConfig::for_project(&ctx.locale(), UPLOAD_FORM_TRANSLATION_KEYS, &loaded, "/gifts")
        .show_form(&ctx, FormState::empty(&ctx.app))
}

fn summarise_bank_statement(statement: &BankStatement, w: &Locale) -> Vec<String> {
    let period = statement
        .period()
        .map(|(from, until)| w.t2("bank-period", "from", w.format_full_day(&from), "until", w.format_full_day(&until)));
    let sums = w.t3(
        "bank-sums",
        "n",
        statement.movements.len(),
        "came",
        w.format_money(&statement.total_credits()),
        "went",
        w.format_money(&statement.total_debits()),
    );
    let balances = match statement.opening_balance().zip(statement.closing_balance()) {
        Some((opening, closing)) => {
            w.t2("bank-balances", "opening", w.format_money(&opening), "closing", w.format_money(&closing))
        }
        None => w.t("bank-no-balances"),
    };
    period.into_iter().chain([sums, balances, w.t1("bank-method", "n", MATCH_TOLERANCE_DAYS)]).collect()
}

fn build_reconciliation_sections(found: &Reconciliation, w: &Locale) -> Vec<ReportSection> {
    let entry = |one: &ProjectBookEntry, row: Option<usize>| {
        let paper = w.t1(if one.gift.is_some() { "ledger-receipt-n" } else { "bank-award" }, "n", &one.paper);
        let paper = if one.paper.is_empty() { "" } else { &paper };
        let text = w.join_list(&[&w.format_full_day(&one.day), &w.format_money(&one.amount), paper]);
        let href = one.gift.map(|id| format!("/gifts/{id}")).unwrap_or_default();
        (href, row.map(|row| w.t2("ledger-rows", "rows", row, "text", &text)).unwrap_or(text))
    };
    let movement = |one: &BankTransaction| {
        (
            String::new(),
            w.t2(
                "ledger-rows",
                "rows",
                one.row,
                "text",
                w.join_list(&[&w.format_full_day(&one.day), &w.format_money(&one.amount)]),
            ),
        )
    };
    let (came, went): (Vec<BankTransaction>, Vec<BankTransaction>) =
        found.only_bank.iter().copied().partition(|one| one.amount > Fen::default());
    let section = |key: &str, lines: Vec<(String, String)>| (w.t1(key, "n", lines.len()), lines);
    vec![
        section("bank-only-book", found.only_book.iter().map(|one| entry(one, None)).collect()),
        section("bank-only-in", came.iter().map(movement).collect()),
        section("bank-only-out", went.iter().map(movement).collect()),
        section("bank-outside", found.outside.iter().map(|one| entry(one, None)).collect()),
        section("bank-matched", found.matched.iter().map(|(one, at)| entry(one, Some(at.row))).collect()),
    ]
}

pub(super) async fn reconcile_bank_statement(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_project(&ctx, &id).await?;
    let text =
        read_reviewed_table_upload(&ctx, &mut form, law::STATEMENT_COLUMNS, loaded.project.id.uuid(), review_statement)
            .await?;
    let statement =
        match web::parts::import_upload::parse_upload(&ctx, text, law::STATEMENT_COLUMNS, law::read_statement).await? {
            Ok(statement) => statement,
            Err(faults) => {
                return ImportPageConfig::for_project(&ctx.locale(), UPLOAD_FORM_TRANSLATION_KEYS, &loaded, "/gifts")
                    .show_errors(&ctx, form, faults);
            }
        };
    let id = loaded.project.id;
    let book = ctx
        .read_transaction(move |tx| {
            let gifts: Vec<_> =
                super::import::list_all_entries(tx, id)?.into_iter().map(|one| one.contribution).collect();
            Ok(collect_project_book_entries(&gifts, &claim::list_project_payments(tx, id)?))
        })
        .await?;
    let (w, found) = (ctx.locale(), reconcile_with_bank_statement(&statement, book));
    ImportPageConfig::for_project(&ctx.locale(), UPLOAD_FORM_TRANSLATION_KEYS, &loaded, "/gifts").show_report(
        &ctx,
        form,
        summarise_bank_statement(&statement, &w),
        build_reconciliation_sections(&found, &w),
        Vec::new(),
    )
}
