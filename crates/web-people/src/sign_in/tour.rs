//! The demo's guided tour. It reads the next step from the visitor's matter, changes the role and lets days pass.

use super::demo::{load_demo_roles, pass_days, sign_in_with_role};
use app::{Error, Lang, Result};
use axum::response::Response;
use civic::build::doorstep::HouseholdWorksState;
use civic::cash::bill::{BillState, SignerRole};
use civic::decide::promise::PromiseState;
use civic::decide::promise::source::{PromiseSource, PromiseSourceKind};
use civic::id::DoorstepId;
use civic::lifecycle::code::ReceiptCode;
use civic::lifecycle::matter::Matter;
use store::Tx;
use store::build::doorstep;
use web::demo_tour::{TourPosition, TourStep};
use web::{FormState, RequestContext, redirect_see_other};

/// What the demo's generator left for visitors.
pub(super) struct Showcase {
    pub(super) matter: Matter,
    pub(super) job: DoorstepId,
    tour_pictures: DoorstepId,
}

pub(super) async fn find_showcase(ctx: &RequestContext) -> Result<Option<Showcase>> {
    let chinese = ctx.app.locale(Lang::Zh);
    ctx.read_transaction(move |tx| {
        let Some(clerk) = store::people::account::find_by_login(tx, "demo-committee")? else { return Ok(None) };
        let jobs = doorstep::list_by_place(tx, clerk.place, None, 200)?;
        let find = |key| jobs.iter().map(|row| &row.0).rfind(|job| job.title == chinese.t(key));

        let Some((pond, lane)) = find("demo-text-pond-work").zip(find("demo-text-lane-work")) else { return Ok(None) };
        let matter = pond.matter.map(|id| tx.get(id)).transpose()?;
        Ok(matter.map(|matter| Showcase { matter, job: pond.id, tour_pictures: lane.id }))
    })
    .await
}

/// The next step and its page. `None` starts again, as after a need that was declined or kept private.
fn find_next_step(tx: &mut Tx<'_>, slip: ReceiptCode) -> Result<Option<(TourStep, String)>> {
    let need = match store::intake::need::get_by_receipt_code(tx, slip) {
        Err(store::Error::Missing) => return Ok(None),
        found => found?,
    };
    if need.is_open() && !need.is_confidential() {
        return Ok(Some((TourStep::Answer, format!("/needs/{}", need.id))));
    }

    let matter = store::lifecycle::matter::get_following_merge(tx, need.matter)?;
    let promise = store::decide::promise::list_by_matter(tx, matter.id)?
        .into_iter()
        .rfind(|one| one.source.kind() != PromiseSourceKind::Point);
    let Some(number) = matter.number.as_ref() else { return Ok(None) };

    let has_agreed = store::decide::meeting::list_by_matter(tx, matter.id)?.iter().any(|talk| talk.agreed);
    let arrange = if has_agreed {
        (TourStep::Job, format!("/m/{number}/job"))
    } else {
        (TourStep::Talk, format!("/talks/new?matter={number}"))
    };
    // A matter that is only to be discussed has no promise yet.
    let Some(promise) = promise else { return Ok(matter.status.phase.is_open().then_some(arrange)) };

    let jobs = doorstep::list_by_matter(tx, matter.id)?;
    let bill =
        store::cash::bill::list_by_works(tx, &jobs, &[])?.into_iter().find(|one| one.state != BillState::Withdrawn);
    let is_unarranged = promise.source == PromiseSource::Answer && !matter.is_work_done();

    Ok(Some(match (jobs.last(), bill) {
        (None, _) if is_unarranged => arrange,
        _ if promise.is_open() => (TourStep::Done, format!("/promises/{}/done", promise.id)),
        (_, Some(bill)) if bill.next_signer_role() == Some(SignerRole::Approver) => {
            (TourStep::Approve, format!("/bills/{}", bill.id))
        }
        (_, Some(bill)) if bill.state == BillState::Approved => (TourStep::Pay, format!("/bills/{}", bill.id)),
        (Some(job), bill)
            if job.state == HouseholdWorksState::Done
                || bill.as_ref().is_some_and(|one| one.next_signer_role() == Some(SignerRole::Checker)) =>
        {
            (TourStep::Check, format!("/m/{number}/check"))
        }
        _ if promise.state == PromiseState::Done => (TourStep::Verdict, format!("/s/{}", slip.to_digit_string())),
        _ => (TourStep::End, format!("/m/{number}")),
    }))
}

/// The role that takes a step, and the days that pass before it.
const fn cast_step(step: TourStep) -> (&'static str, u32) {
    match step {
        TourStep::Raise | TourStep::Verdict | TourStep::End => ("demo-resident", 0),
        TourStep::Answer | TourStep::Job | TourStep::Approve | TourStep::Pay => ("demo-committee", 0),
        TourStep::Talk => ("demo-facilitator", 1),
        TourStep::Done => ("demo-facilitator", 5),
        TourStep::Check => ("demo-supervision", 0),
    }
}

pub(super) async fn move_tour(ctx: &RequestContext, fields: &FormState) -> Result<Response> {
    let roles = load_demo_roles(ctx).await?;
    if fields.has_value("tour", "stop") {
        return Ok(end_tour(ctx, redirect_see_other("/demo")));
    }

    let showcase = find_showcase(ctx).await?.ok_or(Error::NotFound)?;
    let before = TourPosition::from_cookie(ctx).filter(|_| fields.has_value("tour", "next"));
    let shown_slip = fields
        .value("from")
        .strip_prefix("/s/")
        .and_then(|rest| ReceiptCode::parse(rest.split(['?', '/']).next()?).ok());
    let slip = before.as_ref().and_then(|position| position.slip).or(shown_slip);

    let (step, to) = ctx
        .read_transaction(move |tx| match slip.map(|code| find_next_step(tx, code)).transpose()?.flatten() {
            Some(next) => Ok(next),
            None => Ok((TourStep::Raise, format!("/need?at={}", tx.get(showcase.matter.place)?.code))),
        })
        .await?;

    let (role, days) = cast_step(step);
    let is_repeated = before.is_some_and(|position| position.step >= step);
    if days > 0 && !is_repeated {
        pass_days(ctx, None, days).await?;
    }

    let position = TourPosition {
        step,
        is_repeated,
        pictures: showcase.tour_pictures,
        slip: slip.filter(|_| step != TourStep::Raise),
    };
    let mut response = sign_in_with_role(ctx, fields, roles, role, Some(to)).await?;
    position.store_in_cookie(ctx, &mut response);
    Ok(response)
}

pub(super) fn end_tour(ctx: &RequestContext, mut response: Response) -> Response {
    web::set_cookie(&ctx.app, &mut response, ("tour", ""), Some(0));
    response
}
