//! Gives a gift or a lent thing back. Money that is in a cash book leaves it by a bill.

use super::manage::{build_contribution_page, load_authorised_contribution};
use app::{Lang, Locale, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::build::contribution::{Contribution, ContributionContent, ContributionStep};
use civic::cash::CashRefusal;
use civic::cash::bill::{Bill, BillHistoryEntry, BillHistoryEntryKind, BillRefusal, BillSubjectKind, RefundLine};
use civic::cash::movement::CashCategory;
use civic::cash::purse::FundPurpose;
use civic::money::sum_amounts;
use civic::record::AuditVerb;
use civic::rules::Rules;
use civic::steps::Steps;
use store::cash::bill::{self, RefundDraft};
use store::cash::{balance, follow, planned_refund, purse, rest};
use store::{Tx, UnitOfWork};
use web::parts::bill::announce_new_bill;
use web::parts::refund::{RefundEffects, notify_giver};
use web::{FormState, RequestContext, idempotent_write};

/// Returns `None` unless the gift is money that can go back.
pub(super) fn load_refund_effects(
    tx: &mut Tx<'_>,
    rules: &Rules,
    gift: &Contribution,
) -> Result<Option<RefundEffects>> {
    if !gift.allows(ContributionStep::Return) {
        return Ok(None);
    }
    planned_refund::find_by_gift(tx, gift)?.map(|refund| RefundEffects::load(tx, rules, refund)).transpose()
}

/// Finds the unpaid bill that gives back the whole gift, or its share of the project's rest.
pub(super) fn find_unpaid_refund(tx: &mut Tx<'_>, gift: &Contribution) -> Result<Option<Bill>> {
    if !gift.allows(ContributionStep::Return) {
        return Ok(None);
    }

    for subject in [gift.id.uuid(), gift.project.uuid()] {
        let refund = bill::find_unpaid_refund(tx, subject, CashCategory::Gift)?;
        if refund.iter().flat_map(|refund| &refund.refunds).any(|line| line.source == gift.id.uuid()) {
            return Ok(refund);
        }
    }
    Ok(None)
}

/// Returns `None` if no book holds the gift.
fn draft_refund(uow: &mut UnitOfWork<'_, '_>, gift: &Contribution, zh: &Locale) -> Result<Option<RefundDraft>> {
    let ContributionContent::Cash(amount) = gift.contributed else { return Ok(None) };
    let Some(book) = follow::find_book_holding_gift(uow.tx, gift)? else { return Ok(None) };

    // The village's own money makes up for a gift that is spent.
    let gifts = purse::get_or_create_fund(uow, book, FundPurpose::Gifts(gift.project))?.id;
    let own = purse::get_or_create_fund(uow, book, FundPurpose::Own)?.id;
    let balances = balance::load_current_balances(uow.tx, book)?;
    if sum_amounts([gifts, own].map(|purse| balances.unreserved_amount(purse))) < amount {
        return Err(CashRefusal::CannotReturn).refuse();
    }

    Ok(Some(RefundDraft {
        subject: (BillSubjectKind::GiftReturn, gift.id.uuid()),
        matter: gift.matter,
        purse: gifts,
        item: CashCategory::Gift,
        resolution: None,
        purpose: zh.t("bill-refund-gift"),
        payee: zh.t("bill-refund-givers"),
        lines: vec![RefundLine { source: gift.id.uuid(), amount }],
    }))
}

pub(super) async fn return_contribution(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let found = load_authorised_contribution(&ctx, &id).await?;
    let on = form.parse_optional_day("day", &ctx.locale()).flatten();
    if !form.is_valid() {
        return build_contribution_page(&ctx, &found, form).render_unprocessable();
    }

    let id = found.shown.contribution.id;
    let role = found.role.ok_or(app::Error::Forbidden)?;
    let reason = form.value("reason").to_owned();
    let rules = ctx.app.rules(ctx.county.id).await?;
    let app = ctx.app.clone();
    let writer = ctx.clone();

    let written = idempotent_write(&ctx, found.role, &form, move |uow| {
        let gift = uow.get(id)?;
        let project = uow.get(gift.project)?;
        rest::find_return_obstacle(uow.tx, &project, &gift)?.map_or(Ok(()), Err).refuse()?;
        if let Some(refund) = find_unpaid_refund(uow.tx, &gift)? {
            return Err(BillRefusal::RefundPending { number: refund.number }).refuse();
        }
        let returned = gift.record_return(&reason, on, uow.today)?;

        if let Some(draft) = draft_refund(uow, &gift, &app.locale(Lang::Zh))? {
            let mut refund = bill::insert_refund_bill(uow, &rules, draft)??;
            let kind = BillHistoryEntryKind::Reason;
            refund.notes.push(BillHistoryEntry { kind, body: None, on: uow.today, role, words: returned.reason });

            let refund = uow.update(&refund, AuditVerb::Change)?;
            return announce_new_bill(uow, &app, &refund);
        }

        let effects = load_refund_effects(uow.tx, &rules, &gift)?;
        follow::book_gift(uow, &returned)?.refuse()?;
        uow.update(&returned, AuditVerb::End)?;

        if let Some(effects) = effects {
            effects.settle_awards(uow, &rules)?;
            notify_giver(uow.tx, &writer, &gift.giver)?;
        }
        uow.touch_matter_last_activity(returned.matter)?;
        Ok(format!("/gifts/{id}"))
    })
    .await;
    form.respond_or_redisplay_form(written, "reason", &ctx, async |form| {
        Ok(build_contribution_page(&ctx, &found, form))
    })
    .await
}
