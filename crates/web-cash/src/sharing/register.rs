//! Imports the collective's table of shares: a preview of what changes, then one write.

use accounting::sharing::check_register_change;
use accounting::sharing::holding::{Certificate, format_hundredths};
use accounting::sharing::register_import::{
    REGISTER_COLUMNS, RegisterChanges, RegisterRow, compare_with_register, link_households, read_register,
    review_holders,
};
use app::cash::load::CashbookWithPlace;
use app::cash::sharing;
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::cashbook::Cashbook;
use civic::time::Day;
use store::cash::holding;
use web::parts::cashbook::load_authorised_cashbook;
use web::parts::import_upload::{ImportPageConfig, ImportTotal, parse_upload};
use web::read_reviewed_table_upload;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

const GROUND_CHARS_MAX: usize = 60;

#[derive(Template)]
#[template(path = "cash/sharing/import.html")]
struct ImportPage {
    layout: PageLayout,
    form: FormState,
    here: String,
    faults: Vec<String>,
}

fn build_page(
    ctx: &RequestContext,
    loaded: &CashbookWithPlace,
    form: FormState,
    faults: Vec<String>,
) -> Page<ImportPage> {
    Page(ImportPage { layout: PageLayout::for_place(ctx, &loaded.ancestors), form, here: ctx.path.clone(), faults })
}

pub(super) async fn show_import_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    build_page(&ctx, &load_authorised_cashbook(&ctx, &id).await?.0, FormState::empty(&ctx.app), Vec::new()).render_ok()
}

fn plan_changes(
    tx: &mut store::Tx<'_>,
    book: &Cashbook,
    rows: &[RegisterRow],
    (from, today): (Day, Day),
) -> Result<RegisterChanges> {
    let distributing = sharing::find_distributing_book(tx, book)?.id;
    check_register_change(book.id, distributing, holding::summarise(tx, book.id)?.2, from, today).refuse()?;
    let linked = link_households(rows, &holding::list_roll(tx, book.village, today)?);
    Ok(compare_with_register(linked, &holding::list_by_book(tx, book.id, Some(today))?))
}

pub(super) fn describe_certificate(one: &Certificate, w: &Locale) -> String {
    w.t3("shares-line", "number", &one.number, "holder", &one.holder, "shares", format_hundredths(one.shares))
}

fn show_preview(
    ctx: &RequestContext,
    loaded: &CashbookWithPlace,
    rows: &[RegisterRow],
    changes: &RegisterChanges,
    form: FormState,
) -> Result<Response> {
    let w = ctx.locale();
    let list = |key, all: Vec<&Certificate>| {
        (
            w.t1(key, "n", all.len()),
            all.iter().map(|one| (String::new(), describe_certificate(one, &w))).collect::<Vec<_>>(),
        )
    };
    let begun = |kind: (bool, bool)| {
        changes
            .begun
            .iter()
            .filter(|(one, home)| (one.is_collective, home.is_some() && !one.is_collective) == kind)
            .map(|(one, _)| one)
            .collect()
    };
    let sections = vec![
        list("shares-ended", changes.ended.iter().map(|one| &one.certificate).collect()),
        list("shares-collective", begun((true, false))),
        list("shares-unlinked", begun((false, false))),
        list("shares-linked", begun((false, true))),
        list("shares-relinked", changes.relinked.iter().map(|one| &one.certificate).collect()),
    ];
    let mut summary = vec![w.t2(
        "shares-summary",
        "n",
        rows.len(),
        "shares",
        format_hundredths(rows.iter().map(|one| one.certificate.shares).sum()),
    )];
    let mut confirm =
        vec![("take".to_owned(), "1".to_owned()), (web::SHOWN_FIELD.to_owned(), web::encode_shown_content(changes))];
    confirm.extend(["from", "ground"].map(|name| (name.to_owned(), form.value(name).to_owned())));
    if sections.iter().all(|(_, lines)| lines.is_empty()) {
        summary.push(w.t("form-unchanged"));
        confirm.clear();
    }

    let shares: i64 = rows.iter().map(|row| row.certificate.shares).sum();
    let begun_shares: i64 = changes.begun.iter().map(|(certificate, _)| certificate.shares).sum();
    let ended_shares: i64 = changes.ended.iter().map(|holding| holding.certificate.shares).sum();
    let totals = [
        ImportTotal {
            label: w.t("import-total-certificates"),
            before: (rows.len() + changes.ended.len()).saturating_sub(changes.begun.len()).to_string(),
            after: rows.len().to_string(),
        },
        ImportTotal {
            label: w.t("import-total-shares"),
            before: format_hundredths(shares + ended_shares - begun_shares),
            after: format_hundredths(shares),
        },
    ];

    let back = (format!("/cashbooks/{}/distributions", loaded.book.id), w.t("menu-entry-sharing"));
    ImportPageConfig::new(["shares-import", "shares-import-text", "shares-import-columns"], back, &loaded.ancestors)
        .with_totals(totals)
        .show_report(ctx, form, summary, sections, confirm)
}

pub(super) async fn import_register(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let ((loaded, role), w) = (load_authorised_cashbook(&ctx, &id).await?, ctx.locale());
    let owner = ctx.authorised_place().map(|id| id.uuid()).unwrap_or_default();
    let book_id = loaded.book.id;
    let holdings = ctx.read_transaction(move |tx| Ok(holding::list_by_book(tx, book_id, None)?)).await?;
    let text = read_reviewed_table_upload(&ctx, &mut form, REGISTER_COLUMNS, owner, move |table, review| {
        review_holders(table, review, &holdings);
    })
    .await?;

    let terms = form.parse_day("from", &w).zip(form.parse_single_line_text("ground", GROUND_CHARS_MAX, &w));
    if terms.as_ref().is_some_and(|(_, ground)| ground.chars().count() < 4) {
        form.add_error("ground", w.t("shares-ground-hint"));
    }
    if form.value("ground").contains("代表") {
        form.add_error("ground", w.t("shares-not-by-reps"));
    }
    let (rows, (from, ground)) =
        match (parse_upload(&ctx, text, REGISTER_COLUMNS, |table, _| read_register(table)).await?, terms) {
            _ if form.has_value("back", "1") => return build_page(&ctx, &loaded, form, Vec::new()).render_ok(),
            (Ok(rows), Some(terms)) if form.is_valid() => (rows, terms),
            (read, _) => return build_page(&ctx, &loaded, form, read.err().unwrap_or_default()).render_unprocessable(),
        };
    let (book, days, shown, own) = (loaded.book.clone(), (from, ctx.today), form.read_shown(), rows.clone());
    let answer = if form.confirmation("take").is_empty() {
        ctx.read_transaction(move |tx| plan_changes(tx, &book, &own, days))
            .await
            .and_then(|changes| show_preview(&ctx, &loaded, &rows, &changes, form.clone()))
    } else {
        idempotent_write(&ctx, role, &form, move |uow| {
            let changes = Some(plan_changes(uow.tx, &book, &own, days)?).filter(|now| shown.has_content(now));
            holding::save_changes(
                uow,
                book.id,
                changes.ok_or_else(|| Error::invalid("sharing-changed", None))?,
                (from, &ground),
            )?;
            Ok(format!("/cashbooks/{}/distributions", book.id))
        })
        .await
    };
    form.respond_or_redisplay_form(answer, "table", &ctx, async |form| Ok(build_page(&ctx, &loaded, form, Vec::new())))
        .await
}
