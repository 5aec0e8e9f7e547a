//! The two month-end forms that resolve a difference between bank statement and cash book: explain the difference, or
//! add the bank's line to the cash book.

use super::till::describe_unmatched_line;
use super::{MonthEndData, account_reconciliation_href, load_authorised_reconciliation};
use accounting::month_end::comparison::{AccountReconciliation, UnmatchedLine};
use accounting::month_end::difference::DifferenceKind;
use accounting::month_end::{
    BANK_FEE_WITHOUT_BILL_FEN_MAX, DifferenceExplanationForm, MISSING_BANK_LINE_CATEGORIES, MissingBankLineForm,
};
use app::Result;
use app::cash::names::{account_display_name, month_name};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::import::statement::BankInterestOrFee;
use civic::cash::movement::CashCategory;
use civic::money::Fen;
use civic::record::AuditVerb;
use civic::token::StrEnum;
use store::cash::month_end;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other};

#[derive(Template)]
#[template(path = "cash/month_end/settle.html")]
struct SettleDifferencePage {
    layout: PageLayout,
    form: FormState,
    back: String,
    about: String,
    /// True for the form that books a bank line, false for the form that explains a difference.
    books: bool,
    lead: String,
    options: Vec<(String, String)>,
}

fn build_settle_page(
    ctx: &RequestContext,
    found: &MonthEndData<AccountReconciliation>,
    books: bool,
    form: FormState,
) -> Page<SettleDifferencePage> {
    let (w, MonthEndData { end, loaded, compared }) = (ctx.locale(), found);
    let (gap, kinds) = (compared.gap.as_i64(), DifferenceKind::possible_for_account_kind(compared.till.kind));
    Page(SettleDifferencePage {
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
        back: account_reconciliation_href(end.id, compared.till.id),
        about: w.join_list(&[&month_name(&w, end.month), &account_display_name(&w, &compared.till)]),
        lead: match gap.signum() {
            _ if books => w.t1("month-book-lead", "max", w.format_money(&BANK_FEE_WITHOUT_BILL_FEN_MAX)),
            1 => w.t1("month-book-has-more", "money", w.format_money(&compared.gap)),
            -1 => w.t1("month-book-has-less", "money", w.format_money(&Fen::new(-gap))),
            _ => String::new(),
        },
        options: if books {
            w.enum_select_options(&MISSING_BANK_LINE_CATEGORIES)
        } else {
            w.enum_select_options(kinds)
        },
        books,
        form,
    })
}

/// Returns the unmatched line selected in the URL, and a form prefilled with that line's amount. Without a line, the
/// amount is the unexplained difference.
fn prefill_from_unmatched_line<'f>(
    ctx: &RequestContext,
    found: &'f AccountReconciliation,
    asked: &FormState,
) -> (Option<&'f UnmatchedLine>, FormState) {
    let line = asked.value("line").parse::<usize>().ok().and_then(|at| found.unmatched.get(at));
    let amount = Some(line.map_or(Fen::new(found.gap.as_i64().abs()), |one| one.amount)).filter(|sum| sum.as_i64() > 0);
    (line, FormState::empty(&ctx.app).with_value("amount", amount.map(|sum| sum.to_string()).unwrap_or_default()))
}

pub(super) async fn show_difference_form(
    ctx: RequestContext,
    Path(ids): Path<(String, String)>,
    asked: FormState,
) -> Result<Response> {
    let (found, _) = load_authorised_reconciliation(&ctx, &ids).await?;
    if !found.can_edit(&ctx) {
        return Ok(redirect_see_other(&account_reconciliation_href(found.end.id, found.compared.till.id)));
    }
    let (line, mut form) = prefill_from_unmatched_line(&ctx, &found.compared, &asked);
    if let Some(one) = line {
        let name = describe_unmatched_line(one, &ctx.locale()).unwrap_or_default();
        form =
            form.with_value("line", asked.value("line")).with_value("kind", one.kind.as_str()).with_value("name", name);
    }
    build_settle_page(&ctx, &found, false, form).render_ok()
}

pub(super) async fn add_difference(
    ctx: RequestContext,
    Path(ids): Path<(String, String)>,
    mut form: FormState,
) -> Result<Response> {
    let (found, role) = load_authorised_reconciliation(&ctx, &ids).await?;
    let (id, till) = (found.end.id, found.compared.till.id);
    let typed = DifferenceExplanationForm {
        kind: DifferenceKind::parse(form.value("kind")),
        amount: form.value("amount").to_owned(),
        name: form.value("name").to_owned(),
        line: form.value("line").parse().ok(),
    };
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let end = uow.get(id)?;
        let next = end.add_difference(&month_end::reconcile_one_account(uow.tx, &end, till)?, &typed)?;
        uow.update(&next, AuditVerb::Change)?;
        Ok(account_reconciliation_href(id, till))
    })
    .await;
    match form.catch_refusal_as_field_error(written, "name", &ctx)? {
        Some(done) => Ok(done),
        None => build_settle_page(&ctx, &found, false, form).render_unprocessable(),
    }
}

pub(super) async fn show_missing_bank_line_form(
    ctx: RequestContext,
    Path(ids): Path<(String, String)>,
    asked: FormState,
) -> Result<Response> {
    let (found, _) = load_authorised_reconciliation(&ctx, &ids).await?;
    if !found.can_edit(&ctx) {
        return Ok(redirect_see_other(&account_reconciliation_href(found.end.id, found.compared.till.id)));
    }
    let (line, form) = prefill_from_unmatched_line(&ctx, &found.compared, &asked);
    let item = line.and_then(|one| one.nature).map(|nature| match nature {
        BankInterestOrFee::Interest => CashCategory::Interest.as_str(),
        BankInterestOrFee::Fee => CashCategory::BankFee.as_str(),
    });
    let day =
        line.map_or(found.end.month.last_day().min(ctx.today), |one| found.loaded.book.clamp_to_open_period(one.day));
    build_settle_page(
        &ctx,
        &found,
        true,
        form.with_value("item", item.unwrap_or_default()).with_value("day", day.to_string()),
    )
    .render_ok()
}

pub(super) async fn book_missing_bank_line(
    ctx: RequestContext,
    Path(ids): Path<(String, String)>,
    mut form: FormState,
) -> Result<Response> {
    let (found, role) = load_authorised_reconciliation(&ctx, &ids).await?;
    let (id, till) = (found.end.id, found.compared.till.id);
    if let Some(day) = form.parse_day("day", &ctx.locale()) {
        let (amount, words) = (form.value("amount").to_owned(), form.value("words").to_owned());
        let typed = MissingBankLineForm { item: CashCategory::parse(form.value("item")), amount, day, words };
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            month_end::book_missing_bank_transaction(uow, id, till, &typed)??;
            Ok(account_reconciliation_href(id, till))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "amount", &ctx)? {
            return Ok(done);
        }
    }
    build_settle_page(&ctx, &found, true, form).render_unprocessable()
}
