//! The bills that a signer can sign in a row. One with a warning or a missing step must be opened.

use super::detail::{BillAttachmentView, BillDetail};
use super::page::{find_approving_post, has_signing_post, sign_route_and_button_key};
use app::Result;
use app::cash::load::CashbookWithPlace;
use civic::cash::bill::{BillState, SignerRole};
use store::cash::bill;
use web::RequestContext;

const QUEUED_BILLS_MAX: usize = 20;

pub(super) struct QueuedBillView {
    pub href: String,
    pub title: String,
    pub facts: String,
    pub papers: Vec<BillAttachmentView>,
    pub step: &'static str,
    pub button: String,
    pub shown: String,
}

pub(super) async fn list_signable_bills(
    ctx: &RequestContext,
    loaded: &CashbookWithPlace,
) -> Result<Vec<QueuedBillView>> {
    let (w, path, book, today) = (ctx.locale(), loaded.place_and_ancestor_ids(), loaded.book.clone(), ctx.today);
    let roles: Vec<_> = [SignerRole::Witness, SignerRole::Checker, SignerRole::Approver]
        .into_iter()
        .filter(|role| ctx.is_allowed(role.required_permission(), &path))
        .collect();
    if roles.is_empty() {
        return Ok(Vec::new());
    }
    let (account, post, rules) = (ctx.account()?, find_approving_post(ctx, &path), ctx.app.rules(ctx.county.id).await?);
    let reader = ctx.clone();
    ctx.read_transaction(move |tx| {
        let (signer, mut queue) = (bill::load_signer(tx, account, book.village, today)?, Vec::new());
        let waiting = [
            bill::list_by_state(tx, book.id, BillState::Signing, 100)?,
            bill::list_by_state(tx, book.id, BillState::Paid, 100)?,
        ]
        .concat();
        let own = waiting.iter().filter_map(|one| {
            Some((one.id, *roles.iter().find(|role| one.check_signer_may_sign(**role, &signer).is_ok())?))
        });
        for (id, role) in own.take(QUEUED_BILLS_MAX) {
            let detail = BillDetail::load_by_id(tx, &rules, id, today)?;
            let (one, facing, (step, button)) = (&detail.bill, &detail.facing, sign_route_and_button_key(role));
            let is_plain = !one.has_own_list()
                && has_signing_post(&reader, &path, one, role)
                && detail.warnings(&w, true, today).is_empty()
                && !facing.review.band.resolution
                && one.check_spending_limits(&facing.limits, post).is_ok();
            if is_plain
                && (role != SignerRole::Approver || one.check_approvable(&facing.review, facing.resolved).is_ok())
            {
                let payees = if one.says.payees.is_empty() { &one.says.payee } else { &one.says.payees };
                let facts = w.t3(
                    "bill-queued",
                    "payee",
                    payees,
                    "day",
                    w.format_day(&one.says.dated, &today),
                    "handler",
                    &one.handler.name,
                );
                queue.push(QueuedBillView {
                    href: app::cash::bill::bill_url(id),
                    title: web::parts::bill::format_title(&w, one),
                    facts,
                    papers: detail.attachment_views(&w),
                    step,
                    button: w.t(button),
                    shown: web::encode_shown_content(&one.revision_number()),
                });
            }
        }
        Ok(queue)
    })
    .await
}
