//! Renders the follow-up section of a resident's receipt page. The section asks for a phone number, and later whether
//! the problem is fixed. It never shows the number.

use crate::{FormState, PageLayout, RequestContext};
use app::connections::TextService;
use app::{Error, Result};
use askama::Template;
use civic::intake::answer::ReplyChannel;
use civic::intake::follow_up::{FollowUp, FollowUpState};
use civic::intake::referral::TicketId;
use store::Tx;
use store::intake::follow_up;

/// The phone number that the resident gave for receiving the answer to their need, if it is still stored.
pub fn find_reply_phone_number(tx: &mut Tx<'_>, subject: TicketId) -> Result<Option<String>> {
    Ok(match subject {
        TicketId::Need(id) => tx.get(id)?.phone,
        TicketId::Fault(_) => None,
    })
}

#[derive(Template)]
#[template(path = "intake/follow_up/slip.html")]
struct FollowUpPartial {
    layout: PageLayout,
    form: FormState,
    digits: String,
    asks: bool,
    said: Option<String>,
    /// Whether a phone number is stored for sending the follow-up question.
    agreed: bool,
    /// The text inviting the resident to leave a number.
    offer: Option<String>,
    /// Whether the phone number that the resident gave for the need's answer can be reused, so that they need not type
    /// it again.
    known: bool,
    unfolded: bool,
}

pub async fn render_follow_up_partial(ctx: &RequestContext, subject: TicketId, form: FormState) -> Result<String> {
    let (report, one, known) = ctx
        .read_transaction(move |tx| {
            Ok((
                follow_up::load_follow_up_context(tx, subject)?,
                follow_up::find_by_need_or_fault(tx, subject)?,
                find_reply_phone_number(tx, subject)?.is_some(),
            ))
        })
        .await?;
    let (w, today) = (ctx.locale(), ctx.today);

    // The worker writes the question only at night, and the slip need not wait for that.
    let unwritten = || FollowUp::new(subject.uuid().into(), &report, today);
    let (due, _) = one.clone().unwrap_or_else(unwritten).advance_to_day(&report, today);

    let state = one.as_ref().map_or(FollowUpState::Waiting, |one| one.state);
    let offer = if state != FollowUpState::Waiting || !report.can_still_ask(today) {
        None
    } else if report.channel == ReplyChannel::Phone {
        Some("follow-up-offer-call")
    } else {
        (TextService::load(&ctx.app, ctx.county.id).await? != TextService::Absent).then_some("follow-up-offer-text")
    };

    let part = FollowUpPartial {
        digits: report.code.to_digit_string(),
        // Do not ask the follow-up question if it concerns a promise, because the promise shows its own confirmation
        // question on the receipt page.
        asks: due.can_be_answered(today) && due.promise.is_none(),
        said: match state {
            FollowUpState::Mended => Some(w.t("follow-up-thanks")),
            FollowUpState::NotMended if report.askable && report.done.is_none() => Some(w.t("follow-up-put-back")),
            _ => None,
        },
        agreed: one.is_some_and(|one| one.phone.is_some()),
        offer: offer.map(|key| w.t(key)),
        known: known && form.is_valid(),
        unfolded: known || !form.is_valid(),
        form,
        layout: PageLayout::new(ctx),
    };
    part.render().map_err(|error| Error::Internal(error.to_string()))
}

/// Renders the follow-up section ("is it fixed?") of a resident's receipt page.
pub async fn render_follow_up(ctx: &RequestContext, subject: TicketId) -> Result<String> {
    render_follow_up_partial(ctx, subject, FormState::empty(&ctx.app).with_value("phone", ctx.own_phone().await?)).await
}
