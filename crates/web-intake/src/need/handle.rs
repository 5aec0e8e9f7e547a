//! The committee's writes on one need: transcribe, triage, merge, answer, pass up and hand over.

use super::detail::{
    NeedData, NeedFormKind, authorise_need, is_restricted, load_need, may_read_private_parts, parse_need_id,
    render_need_page, show_form_errors,
};
use super::filing;
use super::look_alikes::find_matter_following_merge;
use super::outcome::parse_outcome;
use crate::complaint::hand_over;
use crate::complaint::pass;
use app::intake::need::check_handler_is_not_named;
use app::intake::outcome::{answer_confidential_case, decide_need, repeat_answer};
use app::{Error, OrRefuse, Result};
use axum::extract::Path;
use axum::http::StatusCode;
use axum::response::Response;
use civic::id::{AccountId, MatterId};
use civic::intake::answer::AnswerDelivery;
use civic::intake::need::{Need, NeedRefusal, NeedState};
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::{Matter, MatterRefusal, has_ended, merge_matters as merged};
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::record::AuditVerb;
use civic::time::Day;
use store::intake::referral::merge_and_transfer_referral;
use store::intake::{answer, need};
use store::lifecycle::matter;
use store::people::place;
use store::{Entity, Tx, UnitOfWork};
use web::{FormState, RequestContext, idempotent_write};

pub(super) async fn save_transcript(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let id = parse_need_id(&id)?;
    let role = authorise_need(&ctx, &load_need(&ctx, id).await?)?;
    web::parts::transcript::save_transcript(&ctx, role, form, format!("/needs/{id}"), move |uow, heard| {
        let one = need::get_excluding_complaints(uow.tx, id)?;
        check_handler_is_not_named(uow, &one)?;
        let said = one.what.as_deref().unwrap_or_default();
        let what = civic::transcript::append_transcript(said, one.audio, heard, civic::intake::need::NEED_TEXT_MAX)
            .refuse()?;
        uow.update(&Need { what: Some(what), ..one }, AuditVerb::Change)?;
        Ok(())
    })
    .await
}

/// Saves the committee's choice of an outcome.
async fn submit_outcome(
    ctx: &RequestContext,
    loaded: &NeedData,
    role: Option<StaffRole>,
    fields: FormState,
) -> Result<Response> {
    let id = loaded.need.id;
    let mut form = fields.clone();
    let place = if loaded.places.is_empty() {
        None
    } else {
        filing::parse_place(ctx, &mut form, &loaded.places, &loaded.ancestors)
    };

    let Some(chosen) = parse_outcome(&mut form, place, &ctx.locale()).filter(|_| form.is_valid()) else {
        if !loaded.need.is_open() {
            return Err(Error::refused(&NeedRefusal::State { at: loaded.need.state }));
        }
        let shown = Some((NeedFormKind::Sort, form));
        return render_need_page(ctx, loaded, shown, None, StatusCode::UNPROCESSABLE_ENTITY).await;
    };

    let app = ctx.app.clone();
    let done = idempotent_write(ctx, role, &fields, move |uow| {
        decide_need(uow, &app, id, &chosen)?;
        Ok(format!("/needs/{id}?done=answered"))
    })
    .await;
    match done {
        Err(error @ (Error::Refused(_) | Error::Faults(_))) => {
            show_form_errors(ctx, id, NeedFormKind::Sort, &fields, error).await
        }
        done => done,
    }
}

/// As a confidential case, an open danger would leave every list.
fn check_danger_stays_listed(uow: &mut UnitOfWork<'_, '_>, need: &Need) -> Result<()> {
    let danger = store::intake::danger::find_by_need_or_fault(uow.tx, need.id.uuid())?;

    if !need.is_confidential() && danger.is_some_and(|danger| danger.is_open()) {
        return Err(Error::refused(&NeedRefusal::DangerOpen));
    }
    Ok(())
}

pub(super) async fn submit_triage(ctx: RequestContext, Path(id): Path<String>, fields: FormState) -> Result<Response> {
    let loaded = load_need(&ctx, parse_need_id(&id)?).await?;
    let role = authorise_need(&ctx, &loaded)?;

    submit_outcome(&ctx, &loaded, role, fields).await
}

/// Escalates a need to the township or county. The responsible office is checked inside the transaction, so that a
/// resubmitted form gets its original response.
pub(super) async fn escalate_to_higher_office(
    ctx: RequestContext,
    Path(id): Path<String>,
    fields: FormState,
) -> Result<Response> {
    let id = parse_need_id(&id)?;
    let path =
        ctx.read_transaction(move |tx| Ok(tx.get(id).and_then(|need| place::ancestor_ids(tx, need.place))?)).await?;
    let role = ctx.authorise(&path, Visibility::Draft)?;
    let (own, typed, rules) = (ctx.clone(), fields.clone(), ctx.app.rules(ctx.county.id).await?);
    let done = idempotent_write(&ctx, role, &fields, move |uow| {
        let need = need::get_excluding_complaints(uow.tx, id)?;
        if is_restricted(&need) && !may_read_private_parts(&own, &need, &path) {
            return Err(Error::NotFound);
        }
        need.check_can_be_passed_up_by(role).refuse()?;

        pass::save_escalation(uow, &rules, &need, pass::parse_handling_level(&typed)?)?;
        Ok("/needs?done=passed".to_owned())
    })
    .await;
    match done {
        Err(error @ (Error::Refused(_) | Error::Faults(_))) => {
            show_form_errors(&ctx, id, NeedFormKind::Pass, &fields, error).await
        }
        done => done,
    }
}

/// Notes that the committee asked a body that has no account. It publishes nothing, and the need stays open.
pub(super) async fn pass_on_to_named_body(
    ctx: RequestContext,
    Path(id): Path<String>,
    fields: FormState,
) -> Result<Response> {
    let id = parse_need_id(&id)?;
    let role = authorise_need(&ctx, &load_need(&ctx, id).await?)?;
    let by = ctx.account()?;
    let body = fields.value("referred_to").to_owned();

    let done = idempotent_write(&ctx, role, &fields, move |uow| {
        let need = need::get_excluding_complaints(uow.tx, id)?;
        check_handler_is_not_named(uow, &need)?;
        app::intake::proposal::check_need_may_move(uow.tx, &need)?;

        let before = uow.get(need.matter)?;
        let (need, own) = need.pass_on(&before, &body, by, uow.today).refuse()?;
        uow.follow(&before, |_| Some(own))?;
        uow.update(&need, AuditVerb::Sort)?;
        Ok(format!("/needs/{id}?done=asked"))
    })
    .await;
    match done {
        Err(error @ (Error::Refused(_) | Error::Faults(_))) => {
            show_form_errors(&ctx, id, NeedFormKind::PassOn, &fields, error).await
        }
        done => done,
    }
}

/// Hands a need to another body for mediation or investigation, which makes it a confidential case.
pub(super) async fn hand_over_private_case(
    ctx: RequestContext,
    Path(id): Path<String>,
    fields: FormState,
) -> Result<Response> {
    let id = parse_need_id(&id)?;
    let role = authorise_need(&ctx, &load_need(&ctx, id).await?)?;
    let (own, typed) = (ctx.clone(), fields.clone());
    let done = idempotent_write(&ctx, role, &fields, move |uow| {
        let need = need::get_excluding_complaints(uow.tx, id)?;
        check_handler_is_not_named(uow, &need)?;
        check_danger_stays_listed(uow, &need)?;
        app::intake::proposal::check_need_may_move(uow.tx, &need)?;
        hand_over::save_hand_over(uow, &own, &need, &typed)?;
        Ok(format!("/needs/{id}?done=handed"))
    })
    .await;
    match done {
        Err(error @ (Error::Refused(_) | Error::Faults(_))) => {
            show_form_errors(&ctx, id, NeedFormKind::Hand, &fields, error).await
        }
        done => done,
    }
}

pub(super) async fn show_hand_over_note(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    ctx.account()?;
    let loaded = load_need(&ctx, parse_need_id(&id)?).await?;
    authorise_need(&ctx, &loaded).map_err(|_| Error::NotFound)?;
    hand_over::render_hand_over_note(&ctx, &loaded.need, &loaded.ancestors, format!("/needs/{}", loaded.need.id))
}

pub(crate) fn has_matter_ended(tx: &mut Tx<'_>, matter: MatterId) -> Result<bool> {
    let (needs, promises) = (need::list_by_matter(tx, matter)?, store::decide::promise::list_by_matter(tx, matter)?);
    Ok(has_ended(&needs, &promises))
}

/// Merges a matter, with all matters previously merged into it, into another.
pub(crate) fn save_merge(uow: &mut UnitOfWork<'_, '_>, from: MatterId, into: &Matter) -> Result<()> {
    let from = uow.get(from)?;
    let under = matter::list_merged_into(uow.tx, from.id)?;
    let done = merged(&from, into, &under).refuse()?;
    if has_matter_ended(uow.tx, from.id)? {
        return Err(MatterRefusal::Ended).refuse();
    }

    for moved in std::iter::once(&done.merged).chain(&done.moved) {
        uow.update(moved, AuditVerb::Merge)?;
    }
    // The target matter is unchanged, but its version is incremented, so that one of two concurrent merges in opposite
    // directions fails.
    Ok(done.survivor.change(uow.tx, uow.now)?)
}

fn apply_merge(uow: &mut UnitOfWork<'_, '_>, from: MatterId, into: &Matter) -> Result<()> {
    save_merge(uow, from, into)?;
    for old in need::list_created_with_matter(uow.tx, from)? {
        if old.state == NeedState::Withdrawn {
            continue;
        }
        app::intake::proposal::check_need_may_move(uow.tx, &old)?;

        let merged = old.mark_merged().refuse()?;
        let new = merged.share_answer(&need::list_by_matter(uow.tx, into.id)?, uow.today).unwrap_or(merged);
        if new != old {
            uow.update(&new, AuditVerb::Merge)?;
        }
    }
    Ok(())
}

/// Merges a need's matter into a public matter. Both residents stay credited, and both receipt codes stay valid.
pub(super) async fn merge_need(ctx: RequestContext, Path(id): Path<String>, fields: FormState) -> Result<Response> {
    let id = parse_need_id(&id)?;
    let loaded = load_need(&ctx, id).await?;
    let role = authorise_need(&ctx, &loaded)?;
    let typed = [fields.value("number"), fields.value("into")].into_iter().find(|v| !v.trim().is_empty());
    let number = match typed.map(PublicNumber::parse) {
        Some(Ok(number)) => number,
        Some(Err(refusal)) => {
            return show_form_errors(&ctx, id, NeedFormKind::Merge, &fields, Error::refused_at(&refusal, "number"))
                .await;
        }
        None => {
            return show_form_errors(
                &ctx,
                id,
                NeedFormKind::Merge,
                &fields,
                Error::invalid("field-choose", Some("number")),
            )
            .await;
        }
    };
    let shares_answer = fields.has_value("share_answer", "1");
    let (own, rules) = (ctx.clone(), ctx.app.rules(ctx.county.id).await?);
    let done = idempotent_write(&ctx, role, &fields, move |uow| {
        let need = need::get_excluding_complaints(uow.tx, id)?;
        check_handler_is_not_named(uow, &need)?;
        let into = find_matter_following_merge(uow.tx, &number)?
            .ok_or_else(|| Error::invalid("need-number-unknown", Some("number")))?;
        // A handler of one village may not merge into another village's matter.
        let there = place::ancestor_ids(uow.tx, into.place)?;
        if !own.is_allowed(Action::HandleNeeds, &there) {
            return Err(Error::Forbidden);
        }

        need.check_can_be_merged().refuse()?;

        // A need that was passed on in private can turn out to be a public matter's.
        let before = uow.get(need.matter)?;
        let (unsorted, matter) = need.undo_household_triage(&before);
        uow.follow(&before, |_| Some(matter))?;
        uow.follow(&need, |_| Some(unsorted))?;

        merge_and_transfer_referral(uow, need.matter, &rules, |uow| apply_merge(uow, need.matter, &into))?;

        if shares_answer && repeat_answer(uow, &own.app, id, &into)? {
            return Ok(format!("/needs/{id}?done=answered"));
        }
        Ok(format!("/needs/{id}?done=merged"))
    })
    .await;
    match done {
        Err(error @ (Error::Refused(_) | Error::Faults(_))) => {
            show_form_errors(&ctx, id, NeedFormKind::Merge, &fields, error).await
        }
        done => done,
    }
}

/// Answers a need and all other unanswered needs of the same matter, each on its chosen channel.
pub(super) async fn submit_answer(ctx: RequestContext, Path(id): Path<String>, fields: FormState) -> Result<Response> {
    let id = parse_need_id(&id)?;
    let loaded = load_need(&ctx, id).await?;
    let role = authorise_need(&ctx, &loaded)?;
    if !loaded.need.is_confidential() {
        return submit_outcome(&ctx, &loaded, role, fields).await;
    }

    let (app, reply, is_safe) = (ctx.app.clone(), fields.value("reply").to_owned(), fields.has_value("safe", "1"));
    let done = idempotent_write(&ctx, role, &fields, move |uow| {
        answer_confidential_case(uow, &app, id, &reply, is_safe)?;
        Ok(format!("/needs/{id}?done=answered"))
    })
    .await;
    match done {
        Err(error @ (Error::Refused(_) | Error::Faults(_))) => {
            show_form_errors(&ctx, id, NeedFormKind::Reply, &fields, error).await
        }
        done => done,
    }
}

/// Records that an answer was delivered orally or on paper.
pub(super) async fn record_answer_delivery(
    ctx: RequestContext,
    Path(id): Path<String>,
    fields: FormState,
) -> Result<Response> {
    let id = parse_need_id(&id)?;
    let loaded = load_need(&ctx, id).await?;
    let role = authorise_need(&ctx, &loaded)?;
    let mut form = fields.clone();
    let day = form.parse_day("day", &ctx.locale());
    let Some(day) = day else {
        return render_need_page(
            &ctx,
            &loaded,
            Some((NeedFormKind::Arrive, form)),
            None,
            StatusCode::UNPROCESSABLE_ENTITY,
        )
        .await;
    };
    let by = ctx.account()?;
    let handed = fields.has_value("how", "handed");
    let done = idempotent_write(&ctx, role, &fields, move |uow| {
        need::get_excluding_complaints(uow.tx, id)?;
        let one = answer::find_by_need(uow.tx, id)?.ok_or(Error::NotFound)?;
        save_manual_answer_delivery(uow, &one, handed, by, day)?;
        Ok(format!("/needs/{id}?done=arrived"))
    })
    .await;
    match done {
        Err(error @ (Error::Refused(_) | Error::Faults(_))) => {
            show_form_errors(&ctx, id, NeedFormKind::Arrive, &fields, error).await
        }
        done => done,
    }
}

/// Stores the manual delivery of an answer, and erases the phone number.
pub(crate) fn save_manual_answer_delivery(
    uow: &mut UnitOfWork<'_, '_>,
    one: &AnswerDelivery,
    handed: bool,
    by: AccountId,
    day: Day,
) -> Result<()> {
    let new = if handed {
        one.mark_delivered_on_paper(by, day, uow.today)
    } else {
        one.mark_told_in_person(by, day, uow.today)
    }
    .refuse()?;
    uow.update(&new, AuditVerb::Deliver)?;
    Ok(answer::erase_need_phone_number(uow, one.need)?)
}
