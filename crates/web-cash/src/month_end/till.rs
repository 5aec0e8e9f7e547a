//! The month-end page of one account (till): its typed balance or imported bank export, and the unmatched lines.

use super::pairs::{PAIRS_PER_PAGE, PairView, build_pair_views, describe_line};
use super::{
    MonthEndData, ReconciliationView, account_reconciliation_href, build_reconciliation_view,
    load_authorised_reconciliation, month_end_href,
};
use accounting::month_end::comparison::{AccountReconciliation, UnmatchedLine};
use accounting::month_end::difference::DifferenceKind;
use accounting::month_end::{
    BANK_FEE_WITHOUT_BILL_FEN_MAX, MonthEnd, MonthEndRefusal, bank_line, check_alarmed_lines_return, check_alarms_stay,
};
use app::cash::names::month_name;
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::import::statement;
use civic::build::import::statement_review::review_statement;
use civic::cash::till::CashOrBankKind;
use civic::id::TillId;
use civic::money::Fen;
use civic::record::AuditVerb;
use store::cash::month_end;
use web::parts::cashbook::fund_movement_href;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, read_reviewed_table_upload};

/// Maximum number of unmatched lines shown. Further lines appear as these are explained.
const SHOWN_UNMATCHED_LINES_MAX: usize = 50;

struct UnmatchedLineView {
    title: String,
    amount: String,
    text: String,
    turned: bool,
    links: Vec<(String, String)>,
}

#[derive(Template)]
#[template(path = "cash/month_end/till.html")]
pub(super) struct AccountReconciliationPage {
    layout: PageLayout,
    form: FormState,
    back: String,
    month: String,
    till: ReconciliationView,
    bank: bool,
    keeps: bool,
    exported: bool,
    notes: Vec<String>,
    problems: Vec<String>,
    unmatched_title: String,
    unmatched: Vec<UnmatchedLineView>,
    more: usize,
    pairs: Vec<PairView>,
    next_pairs: Option<usize>,
    /// The unmatched lines, to pair by hand.
    loose: Vec<(String, String)>,
}

/// Returns the description of a movement or carried-over difference, or else the label of its item or nature.
pub(super) fn describe_unmatched_line(one: &UnmatchedLine, w: &Locale) -> Option<String> {
    one.name.clone().or(one.item.map(|item| w.enum_label(item))).or(one.nature.map(|nature| w.enum_label(nature)))
}

fn build_unmatched_line_view(
    ctx: &RequestContext,
    found: &MonthEndData<AccountReconciliation>,
    at: usize,
    one: &UnmatchedLine,
) -> UnmatchedLineView {
    let (w, here) = (ctx.locale(), account_reconciliation_href(found.end.id, found.compared.till.id));
    let mut links = Vec::new();
    if found.can_edit(ctx) {
        let fee = one.kind == DifferenceKind::OutNotBooked && one.amount <= BANK_FEE_WITHOUT_BILL_FEN_MAX;
        let books = !one.turned && (fee || one.kind == DifferenceKind::InNotBooked);
        links.extend(books.then(|| (format!("{here}/book?line={at}"), w.t("month-book"))));
        links.push((format!("{here}/name?line={at}"), w.t("month-name")));
    }
    links.extend(one.movement.map(|id| (fund_movement_href(id), w.t("month-see-movement"))));
    let carried = if one.carried { w.t("month-carried") } else { String::new() };
    UnmatchedLineView {
        title: describe_unmatched_line(one, &w).unwrap_or_else(|| w.t("month-bank-line")),
        amount: w.format_money(&one.amount),
        text: w.join_list(&[&w.format_day(&one.day, &ctx.today), &w.enum_label(one.kind), &carried]),
        turned: one.turned,
        links,
    }
}

/// Returns notes on the period that the imported bank exports cover, and on whether their opening balance matches the
/// previous month's closing balance.
async fn load_bank_export_notes(
    ctx: &RequestContext,
    found: &MonthEndData<AccountReconciliation>,
) -> Result<Vec<String>> {
    let (w, till) = (ctx.locale(), found.compared.till.id);
    let lines = found.end.statement_for_account(till).map(|one| one.lines.as_slice()).unwrap_or_default();
    let Some((first, last)) = lines.first().zip(lines.last()) else { return Ok(Vec::new()) };
    let mut notes =
        vec![w.t2("bank-period", "from", w.format_full_day(&first.day), "until", w.format_full_day(&last.day))];
    let end = found.end.clone();
    let before = ctx.read_transaction(move |tx| Ok(month_end::find_previous(tx, &end)?)).await?;
    match (bank_line::opening_balance(lines), before.and_then(|end| end.statement_for_account(till)?.balance)) {
        (None, _) => notes.push(w.t("month-no-balances")),
        (Some(opening), Some(before)) if opening != before => {
            notes.push(w.t2(
                "month-other-opening",
                "opening",
                w.format_money(&opening),
                "before",
                w.format_money(&before),
            ));
        }
        _ => {}
    }
    Ok(notes)
}

pub(super) async fn build_reconciliation_page(
    ctx: &RequestContext,
    found: &MonthEndData<AccountReconciliation>,
    form: FormState,
    problems: Vec<String>,
) -> Result<Page<AccountReconciliationPage>> {
    let (w, MonthEndData { end, loaded, compared }) = (ctx.locale(), found);
    let shown = compared.unmatched.iter().take(SHOWN_UNMATCHED_LINES_MAX).enumerate();
    let notes = load_bank_export_notes(ctx, found).await?;
    let skipped = form.value("after").parse().unwrap_or(0).min(compared.pairs.len());
    Ok(Page(AccountReconciliationPage {
        layout: PageLayout::for_place(ctx, &loaded.ancestors)
            .barring("balance", &end.check_takes_balance(ctx.today).err()),
        pairs: build_pair_views(ctx, &compared.pairs, skipped).await?,
        next_pairs: Some(skipped + PAIRS_PER_PAGE).filter(|next| *next < compared.pairs.len()),
        loose: shown
            .clone()
            .filter(|_| compared.matched.is_some())
            .map(|(_, one)| (one.key.clone(), describe_line(one, ctx)))
            .collect(),
        back: month_end_href(end.id),
        month: month_name(&w, end.month),
        till: build_reconciliation_view(end, compared, &w, ctx.today),
        bank: compared.till.kind == CashOrBankKind::Bank,
        keeps: found.can_edit(ctx),
        exported: !notes.is_empty(),
        unmatched_title: w.t(if compared.matched.is_some() { "month-unmatched" } else { "month-likely" }),
        unmatched: shown.map(|(at, one)| build_unmatched_line_view(ctx, found, at, one)).collect(),
        more: compared.unmatched.len().saturating_sub(SHOWN_UNMATCHED_LINES_MAX),
        notes,
        problems,
        form: form.showing_content(&Vec::from_iter(end.differences_for_account(compared.till.id))),
    }))
}

/// Shows an account's reconciliation page. After an import, the query string carries the counts of new, known and
/// out-of-month lines.
pub(super) async fn show_account_reconciliation(
    ctx: RequestContext,
    Path(ids): Path<(String, String)>,
    asked: FormState,
) -> Result<Response> {
    let (found, _) = load_authorised_reconciliation(&ctx, &ids).await?;
    let mut page = build_reconciliation_page(
        &ctx,
        &found,
        FormState::empty(&ctx.app).with_value("after", asked.value("after")),
        Vec::new(),
    )
    .await?;
    if let [Some(new), Some(known), Some(outside)] =
        ["new", "known", "outside"].map(|name| asked.value(name).parse::<u32>().ok())
    {
        page.0.notes.insert(0, ctx.locale().t3("month-merged", "new", new, "known", known, "outside", outside));
    }
    page.render_ok()
}

/// Saves `next`, with a trace of the doubtful bank lines that only `old` had.
fn save_statement(
    uow: &mut store::UnitOfWork<'_, '_>,
    (old, next): (&MonthEnd, &MonthEnd),
    till: TillId,
    verb: AuditVerb,
) -> Result<()> {
    // An explanation can be removed afterwards, so explained lines count too.
    let before = month_end::reconcile_one_account(uow.tx, &MonthEnd { differences: Vec::new(), ..old.clone() }, till)?;
    let traced = next.clone().record_discarded_lines(&before, (uow.actor.account.ok_or(Error::Forbidden)?, uow.today));
    Ok(uow.update(&traced, verb).map(drop)?)
}

/// Saves the closing balance that staff typed in for a bank account, or the cash counted in a cash box.
pub(super) async fn save_closing_balance(
    ctx: RequestContext,
    Path(ids): Path<(String, String)>,
    form: FormState,
) -> Result<Response> {
    let (found, role) = load_authorised_reconciliation(&ctx, &ids).await?;
    let (id, till, typed) = (found.end.id, found.compared.till.id, Fen::parse_yuan(form.value("balance")));
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let balance = typed.ok_or(MonthEndRefusal::Balance).refuse()?;
        let old = uow.get(id)?;
        let next = old.with_closing_balance(till, balance, uow.today).refuse()?;
        let before = month_end::reconcile_one_account(uow.tx, &old, till)?;
        check_alarms_stay(
            before.conflicts.len(),
            month_end::reconcile_one_account(uow.tx, &next, till)?.conflicts.len(),
        )
        .refuse()?;
        save_statement(uow, (&old, &next), till, AuditVerb::Count)?;
        let agrees = month_end::reconcile_one_account(uow.tx, &next, till)?.reason_month_cannot_close().is_none();
        Ok(if agrees { month_end_href(id) } else { account_reconciliation_href(id, till) })
    })
    .await;
    form.respond_or_redisplay_form(written, "balance", &ctx, |form| {
        build_reconciliation_page(&ctx, &found, form, Vec::new())
    })
    .await
}

/// Imports a bank's export. The file itself is not stored.
pub(super) async fn import_bank_export(
    ctx: RequestContext,
    Path(ids): Path<(String, String)>,
    mut form: FormState,
) -> Result<Response> {
    let (found, role) = load_authorised_reconciliation(&ctx, &ids).await?;
    let text = read_reviewed_table_upload(
        &ctx,
        &mut form,
        statement::STATEMENT_COLUMNS,
        found.compared.till.id.uuid(),
        review_statement,
    )
    .await?;
    let read = match web::parts::import_upload::parse_upload(
        &ctx,
        text,
        statement::STATEMENT_COLUMNS,
        statement::read_statement,
    )
    .await?
    {
        Ok(read) => read,
        Err(problems) => return build_reconciliation_page(&ctx, &found, form, problems).await?.render_unprocessable(),
    };
    let (id, till, anew) = (found.end.id, found.compared.till.clone(), form.has_value("anew", "1"));
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let end = uow.get(id)?;
        let (next, merged) = end.with_bank_export((&uow.get(end.cashbook)?, &till), &read, anew).refuse()?;
        let alarms = if anew { month_end::reconcile_one_account(uow.tx, &end, till.id)?.conflicts } else { Vec::new() };
        let alarmed = alarms.iter().flat_map(|pair| &pair.bank).map(|old| &old.serial);
        check_alarmed_lines_return(alarmed, &Vec::from_iter(read.movements.iter().map(|new| &new.serial))).refuse()?;
        save_statement(uow, (&end, &next), till.id, AuditVerb::Import)?;
        Ok(format!(
            "{}?new={}&known={}&outside={}",
            account_reconciliation_href(id, till.id),
            merged.new,
            merged.known,
            merged.outside
        ))
    })
    .await;
    form.respond_or_redisplay_form(written, "file", &ctx, |form| {
        build_reconciliation_page(&ctx, &found, form, Vec::new())
    })
    .await
}

/// Removes an explained difference by its index, which changes with each removal.
pub(super) async fn remove_explained_difference(
    ctx: RequestContext,
    Path(ids): Path<(String, String)>,
    form: FormState,
) -> Result<Response> {
    let (found, role) = load_authorised_reconciliation(&ctx, &ids).await?;
    let (id, till, shown) = (found.end.id, found.compared.till.id, form.read_shown());
    let at: usize = form.value("at").parse().map_err(|_| Error::Malformed)?;
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let end = uow.get(id)?;
        let next = end.remove_difference(at).refuse()?;
        shown.check_content(&Vec::from_iter(end.differences_for_account(till)))?;
        if end.differences_for_account(till).all(|(own, _)| own != at) {
            return Err(store::Error::Clash.into());
        }
        uow.update(&next, AuditVerb::Change)?;
        Ok(account_reconciliation_href(id, till))
    })
    .await;
    form.respond_or_redisplay_form(written, "balance", &ctx, |form| {
        build_reconciliation_page(&ctx, &found, form, Vec::new())
    })
    .await
}
