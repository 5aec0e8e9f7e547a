//! Handlers to propose, amend and withdraw a motion, and to record recusals.

use super::load::{MeetingData, load_authorised_meeting};
use super::motion_count::submit_vote_count;
use super::motion_page::{RejectedMotionForm, render_motions_page, show_motions};
use crate::competence::parse_affair;
use app::decide::meeting::writes;
use app::{Error, Locale, Result};
use axum::extract::Path;
use axum::http::StatusCode;
use axum::response::Response;
use civic::decide::meeting::OFFICER_NAME_CHARS_MAX;
use civic::decide::motion::{BallotMode, MOTION_TEXT_CHARS_MAX, Motion, MotionInput, MotionRefusal, MotionState};
use civic::id::{MatterId, MotionId, OptionId};
use civic::people::standing::Action;
use civic::rules::MotionCategory;
use civic::token::StrEnum;
use store::Tx;
use uuid::Uuid;
use web::{FormState, MenuEntry, RequestContext, Route, idempotent_write, write_unless_duplicate_text};

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/meetings/{id}/motions", Action::KeepMeeting, MenuEntry::Meetings, show_motions),
        Route::post("/meetings/{id}/motions", Action::KeepMeeting, create_motion).texts(super::MEETING_TEXTS),
        Route::post("/meetings/{id}/motion/{motion}/amend", Action::KeepMeeting, amend_motion)
            .texts(super::MEETING_TEXTS),
        Route::post("/meetings/{id}/motion/{motion}/withdraw", Action::KeepMeeting, withdraw_motion).no_public_text(),
        Route::post("/meetings/{id}/motion/{motion}/recuse", Action::KeepMeeting, record_recusal).no_public_text(),
        Route::post("/meetings/{id}/motion/{motion}/count", Action::KeepMeeting, submit_vote_count)
            .texts(super::MEETING_TEXTS),
    ]
}

async fn create_motion(ctx: RequestContext, Path(id): Path<String>, mut fields: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_meeting(&ctx, &id).await?;
    let w = ctx.locale();
    let only = match loaded.meeting.matters.as_slice() {
        [only] => Some(*only),
        _ => None,
    };
    let chosen = OptionId::parse(fields.value("option"));
    let option = ctx.read_transaction(move |tx| Ok(chosen.map(|id| tx.get(id)).transpose()?)).await?;
    let option = option.filter(|option| loaded.meeting.matters.contains(&option.matter));
    let proposals = match option.as_ref().filter(|option| option.is_proposed).map(|option| option.matter) {
        Some(id) => ctx.read_transaction(move |tx| Ok(store::intake::proposal::list_by_matter(tx, id)?)).await?,
        None => Vec::new(),
    };
    let proposal = proposals.into_iter().find(|(idea, _)| idea.option == chosen).map(|(_, one)| one);
    if let Some(option) = &option {
        let zh = ctx.app.locale(app::Lang::Zh);
        let cost = zh.format_money(&option.cost).replace(',', "");
        let own_words = match &proposal {
            // The committee wrote who pays, and could sink the proposal with it.
            Some(one) => {
                zh.t3("proposal-motion", "title", &one.title, "words", one.words.replace('\n', " "), "cost", cost)
            }
            None => zh.t3("motion-from-option", "title", &option.title, "cost", cost, "pays", &option.pays),
        };
        if fields.value("text").trim().is_empty() {
            fields = fields.with_replaced_value("text", own_words);
        } else if proposal.is_some() && fields.value("text") != own_words {
            // Other words would pass as the proposal's success.
            fields.add_error("text", w.t("proposal-vote-own-words"));
            return render_motions_page(&ctx, loaded, RejectedMotionForm::Motion(fields)).await;
        }
    }
    let own = MatterId::parse(fields.value("matter")).or(only).or(option.map(|option| option.matter));
    if own.is_none() {
        fields.add_error("matter", w.t("field-choose"));
    }
    let rules = ctx.app.rules(ctx.county.id).await?;
    let text = fields.parse_multiline_text("text", MOTION_TEXT_CHARS_MAX, &w);
    let affair = parse_affair(&mut fields, &loaded.list_affairs(&rules, ctx.today), &w);
    let ballot_mode = fields.parse_enum::<BallotMode>("ballot_mode", &w);
    let item = MotionCategory::parse(fields.value("item")).unwrap_or(MotionCategory::General);
    let movers = parse_mover_and_seconder(&mut fields, &w).filter(|_| fields.is_valid());
    let (Some(own), Some(text), Some(ballot_mode), Some((mover, seconder))) = (own, text, ballot_mode, movers) else {
        return render_motions_page(&ctx, loaded, RejectedMotionForm::Motion(fields)).await;
    };
    let meeting_id = loaded.meeting.id;
    let (path, day) = (loaded.place_path(), loaded.rules_effective_day(ctx.today));
    let stands = |tx: &mut Tx<'_>, to: &str| {
        let Some(id) = to.rsplit_once("#m-").and_then(|(_, id)| MotionId::parse(id)) else { return Ok(false) };
        Ok(tx.get(id)?.state != MotionState::Withdrawn)
    };
    let done = write_unless_duplicate_text(&ctx, role, true, &fields, stands, move |uow| {
        check_proposals_are_listed(uow.tx, own, day)?;
        let option = chosen.map(|id| uow.get(id)).transpose()?;
        if option.as_ref().is_some_and(|o| o.matter != own) {
            return Err(Error::refused(&MotionRefusal::OtherOption));
        }
        let wording = MotionInput {
            matter: own,
            topic: option.as_ref().map(|o| o.topic),
            option: option.as_ref().map(|o| o.id),
            affair,
            item,
            ballot_mode,
            text: text.clone(),
            mover: mover.clone(),
            seconder: seconder.clone(),
            amends: None,
        };
        let put = writes::propose_motion(uow, &rules.rules_in_force_at(&path, day), meeting_id, wording, uow.now)?;
        Ok(format!("/meetings/{meeting_id}/motions#m-{}", put.id))
    })
    .await;
    if let Some(done) = fields.catch_refusal_as_field_error(done, "text", &ctx)? {
        return Ok(done);
    }
    render_motions_page(&ctx, loaded, RejectedMotionForm::Motion(fields)).await
}

pub(super) fn check_proposals_are_listed(tx: &mut Tx<'_>, matter: MatterId, day: civic::time::Day) -> Result<()> {
    if app::decide::reach::has_unlisted_proposal(tx, matter, day)? {
        return Err(Error::refused(&MotionRefusal::ProposalUnlisted));
    }
    Ok(())
}

/// Parses the optional mover and seconder, who must be different people.
fn parse_mover_and_seconder(fields: &mut FormState, w: &Locale) -> Option<(Option<String>, Option<String>)> {
    let (mover, seconder) = (
        fields.parse_optional_single_line_text("mover", OFFICER_NAME_CHARS_MAX, w),
        fields.parse_optional_single_line_text("seconder", OFFICER_NAME_CHARS_MAX, w),
    );
    let (mover, seconder) = (mover?, seconder?);
    if mover.as_ref().zip(seconder.as_ref()).is_some_and(|(mover, seconder)| civic::text::looks_same(mover, seconder)) {
        fields.add_error("seconder", w.t("motion-same-seconder"));
        return None;
    }
    Some((mover, seconder))
}

/// Proposes an amendment: a complete new wording, with the same ballot mode as the motion that it amends.
async fn amend_motion(
    ctx: RequestContext,
    Path((id, motion_id)): Path<(String, String)>,
    mut fields: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_meeting(&ctx, &id).await?;
    let (w, motion) = (ctx.locale(), find_meeting_motion(&loaded, &motion_id)?);
    let rules = ctx.app.rules(ctx.county.id).await?;

    let text = fields.parse_multiline_text("text", MOTION_TEXT_CHARS_MAX, &w);
    let affair = parse_affair(&mut fields, &loaded.list_affairs(&rules, ctx.today), &w);
    let movers = parse_mover_and_seconder(&mut fields, &w);

    if let (Some(text), Some((mover, seconder)), true) = (text, movers, fields.is_valid()) {
        let Motion { id, meeting, matter, item, ballot_mode, .. } = motion;
        let wording = MotionInput {
            matter,
            topic: None,
            option: None,
            affair,
            item,
            ballot_mode,
            text,
            mover,
            seconder,
            amends: Some(id),
        };
        let (path, day) = (loaded.place_path(), loaded.rules_effective_day(ctx.today));
        let done = idempotent_write(&ctx, role, &fields, move |uow| {
            let put =
                writes::propose_motion(uow, &rules.rules_in_force_at(&path, day), meeting, wording.clone(), uow.now)?;
            Ok(format!("/meetings/{meeting}/motions#m-{}", put.id))
        })
        .await;
        if let Some(done) = fields.catch_refusal_as_field_error(done, "text", &ctx)? {
            return Ok(done);
        }
    }
    render_motions_page(&ctx, loaded, RejectedMotionForm::Amendment(motion.id, fields)).await
}

pub(super) fn find_meeting_motion(loaded: &MeetingData, id: &str) -> Result<Motion> {
    let id = MotionId::parse(id).ok_or(Error::NotFound)?;
    loaded.motions.iter().find(|m| m.id == id).cloned().ok_or(Error::NotFound)
}

async fn withdraw_motion(
    ctx: RequestContext,
    Path((id, motion_id)): Path<(String, String)>,
    fields: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_meeting(&ctx, &id).await?;
    let own = find_meeting_motion(&loaded, &motion_id)?.id;
    let meeting_id = loaded.meeting.id;
    let done = idempotent_write(&ctx, role, &fields, move |uow| {
        writes::withdraw_motion(uow, own)?;
        Ok(format!("/meetings/{meeting_id}/motions"))
    })
    .await;
    show_refusal_if_any(&ctx, &id, done).await
}

/// If the action was refused, shows the motions page again with the message at the top, because a button has no form
/// field to show an error next to.
async fn show_refusal_if_any(ctx: &RequestContext, id: &str, done: Result<Response>) -> Result<Response> {
    match done {
        Ok(response) => Ok(response),
        Err(error) => {
            let sentence = super::attendance_desk::format_refusal(ctx, error)?;
            let (now, _) = load_authorised_meeting(ctx, id).await?;
            let mut answer = render_motions_page(ctx, now, RejectedMotionForm::Said(sentence)).await?;
            *answer.status_mut() = StatusCode::CONFLICT;
            Ok(answer)
        }
    }
}

/// Recuses a voter with a conflict of interest from a motion.
async fn record_recusal(
    ctx: RequestContext,
    Path((id, motion_id)): Path<(String, String)>,
    fields: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_meeting(&ctx, &id).await?;
    let own = find_meeting_motion(&loaded, &motion_id)?.id;
    let unit = Uuid::try_parse(fields.value("unit")).map_err(|_| Error::Malformed)?;
    let meeting_id = loaded.meeting.id;
    let done = idempotent_write(&ctx, role, &fields, move |uow| {
        writes::recuse_voter(uow, own, unit)?;
        Ok(format!("/meetings/{meeting_id}/motions#m-{own}"))
    })
    .await;
    show_refusal_if_any(&ctx, &id, done).await
}
