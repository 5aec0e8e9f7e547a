//! One slip for each payee of a bill with many lines. A payee who signs sees no other sum.

use super::detail::load_authorised_bill_without_detail;
use app::cash::bill::bill_url;
use app::cash::names::name_refund_payee;
use app::{Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::bill::{Bill, BillSubjectKind, RefundLine, SignerRole};
use civic::cash::levy::share_of_surplus;
use civic::cash::movement::CashCategory;
use civic::id::{ContributionId, DistributionId, HouseholdId, PlaceId, ProjectId};
use civic::money::{Fen, sum_amounts};
use civic::people::standing::Action;
use civic::token::StrEnum;
use store::Tx;
use store::cash::distribution;
use store::cash::levy::receipt::{HouseholdPayment, list_paid_by_household};
use web::{ListItemLinkView, Page, PageLayout, RequestContext, redirect_see_other};

const NAMED_GIFTS_MAX: u32 = 10_000;

struct Slip {
    payee: String,
    amount: Fen,
    household: Option<HouseholdId>,
}

#[derive(Template)]
#[template(path = "cash/bill/slips.html")]
struct SlipsPage {
    layout: PageLayout,
    back: String,
    about: String,
    slips: Vec<Slip>,
    qr: String,
}

fn list_dividend_slips(tx: &mut Tx<'_>, id: DistributionId) -> Result<Vec<Slip>> {
    let dividend = tx.get(id)?;
    let holdings = distribution::list_holdings(tx, &dividend)?;

    let owed = (1..).zip(dividend.lines.iter().zip(holdings)).filter(|(_, (line, _))| line.is_open());
    let slips = owed.map(|(n, (line, holding)): (usize, _)| Slip {
        payee: format!("{n} {}", holding.certificate.holder),
        amount: line.amount,
        household: holding.household,
    });
    Ok(slips.collect())
}

fn list_levy_slips(tx: &mut Tx<'_>, project: ProjectId, surplus: Fen) -> Result<Vec<Slip>> {
    let payments = list_paid_by_household(tx, project)?;
    let all = sum_amounts(payments.iter().map(|payment| payment.paid));

    let mut before = Fen::default();
    let share = |payment: HouseholdPayment| {
        let amount = share_of_surplus(surplus, (before, payment.paid, all));
        before = sum_amounts([before, payment.paid]);
        Slip { payee: payment.label, amount, household: Some(payment.household) }
    };
    Ok(payments.into_iter().map(share).filter(|slip| slip.amount > Fen::default()).collect())
}

fn list_gift_slips(tx: &mut Tx<'_>, project: ProjectId, bill: &Bill, w: &Locale) -> Result<Vec<Slip>> {
    let gifts = store::build::contribution::list_by_project(tx, project, NAMED_GIFTS_MAX)?;
    let slips = bill.refunds.iter().map(|line| Slip {
        payee: name_refund_payee(&gifts, line.source, bill.says.item, w),
        amount: line.amount,
        household: None,
    });
    Ok(slips.collect())
}

fn list_slips(tx: &mut Tx<'_>, bill: &Bill, w: &Locale) -> Result<Vec<Slip>> {
    let read_wage = |line: &str| {
        let (payee, amount) = line.rsplit_once(' ')?;
        Some(Slip { payee: payee.to_owned(), amount: Fen::parse_yuan(amount)?, household: None })
    };

    match bill.subject {
        Some((BillSubjectKind::Distribution, id)) => list_dividend_slips(tx, id.into()),
        Some((BillSubjectKind::Refund, id)) if bill.says.item == CashCategory::Levy => {
            list_levy_slips(tx, id.into(), bill.says.amount)
        }
        Some((BillSubjectKind::Refund, id)) => list_gift_slips(tx, id.into(), bill, w),
        Some((BillSubjectKind::GiftReturn, id)) => {
            let project = tx.get(ContributionId::from(id))?.project;
            list_gift_slips(tx, project, bill, w)
        }
        _ => Ok(bill.says.payees.lines().filter_map(read_wage).collect()),
    }
}

/// Lists the gifts that a bill gives back, so that a signer can tell whether it pays their own household.
///
/// A name that its giver hides stays behind the link, because the gift's page logs who reads it.
pub(super) async fn list_refunded_gifts(
    ctx: &RequestContext,
    bill: &Bill,
    path: &[PlaceId],
) -> Result<Vec<ListItemLinkView>> {
    let may_sign = SignerRole::ALL.iter().any(|role| ctx.is_allowed(role.required_permission(), path));
    if !may_sign || !bill.is_refund() || bill.says.item != CashCategory::Gift {
        return Ok(Vec::new());
    }

    let refund = bill.clone();
    let locale = ctx.locale();
    let slips = ctx.read_transaction(move |tx| list_slips(tx, &refund, &locale)).await?;

    let locale = ctx.locale();
    let opens_gifts = ctx.is_allowed(Action::KeepBook, path);
    let describe = |(slip, line): (Slip, &RefundLine)| ListItemLinkView {
        href: if opens_gifts { format!("/gifts/{}", line.source) } else { String::new() },
        name: slip.payee,
        text: locale.format_money(&slip.amount),
    };
    Ok(slips.into_iter().zip(&bill.refunds).map(describe).collect())
}

pub(super) async fn print_slips(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (bill, loaded, _) = load_authorised_bill_without_detail(&ctx, &id).await?;
    let back = bill_url(bill.id);
    if !bill.has_slips() {
        return Ok(redirect_see_other(&back));
    }

    let w = ctx.locale();
    let about = w.join_list(&[&loaded.name(&w), &w.t1("bill-number", "n", bill.number), &bill.says.purpose]);
    let objection = if bill.is_payout() {
        crate::sharing::build_objection_href(&loaded)
    } else {
        web::parts::bill::not_received_href(&loaded.ancestors)
    };
    let address = ctx.absolute_url_for(&objection);
    let qr = paper::qr::render_svg(&address, &w.t("sharing-object"))
        .map_err(|error| app::Error::Internal(error.to_string()))?;

    let slips = ctx.read_transaction(move |tx| list_slips(tx, &bill, &w)).await?;
    ctx.set_access_log_subjects(slips.iter().filter_map(|slip| Some(slip.household?.uuid())));

    let layout = PageLayout::for_place(&ctx, &loaded.ancestors).with_print_style("sheet");
    Page(SlipsPage { layout, back, about, slips, qr }).render_ok()
}
