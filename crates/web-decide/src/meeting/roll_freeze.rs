//! Freezes the roll: the list of who is entitled to vote on the day of the meeting. A preview first shows who is
//! excluded and why.

use super::load::{MeetingData, describe_obstacle, load_authorised_meeting};
use app::decide::meeting::membership_required_to_vote;
use app::record::rules::labels::format_count_in_voting_units;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::meeting::Meeting;
use civic::decide::roll::{self as law, FrozenVoterRegister, VoterExclusionReason, VoterRegisterRefusal};
use civic::decide::steps::MeetingStep;
use civic::id::{MeetingId, PlaceId, RollId};
use civic::people::membership::MembershipKind;
use civic::people::place::find_village;
use civic::record::AuditVerb;
use civic::rules::VoteCountingMode;
use civic::steps::Steps;
use civic::time::Timestamp;
use civic::token::StrEnum;
use store::decide::roll::{self, VOTER_CANDIDATES_MAX};
use store::{Tx, UnitOfWork};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// Maximum number of excluded households or residents listed by name.
const EXCLUDED_VOTERS_SHOWN_MAX: usize = 50;

#[derive(Template)]
#[template(path = "decide/meeting/freeze.html")]
struct FreezeVoterListPage {
    layout: PageLayout,
    form: FormState,
    action: String,
    back: String,
    title: String,
    size: String,
    day: String,
    left_out: Vec<(String, String)>,
    left_out_more: usize,
    refused: Option<String>,
    /// Link to the resident register, where missing voters can be added.
    mend: String,
    before: bool,
}

/// Computes the meeting's voter list from the current resident register, without storing it.
fn compute_voter_list(
    tx: &mut Tx<'_>,
    called: &Meeting,
    kind: MembershipKind,
    id: RollId,
    now: Timestamp,
) -> Result<std::result::Result<(Meeting, FrozenVoterRegister), VoterRegisterRefusal>> {
    let mut candidates = roll::list_candidates(tx, called.place, kind)?;
    if let (MembershipKind::Representative, Some(day)) = (kind, called.held_on) {
        let mut belonging = roll::list_candidates(tx, called.place, MembershipKind::Villager)?;
        belonging.extend(roll::list_candidates(tx, called.place, MembershipKind::Resident)?);
        candidates = law::end_departed_representative_seats(candidates, &belonging, day);
    }
    if let (MembershipKind::CollectiveRep, Some(day)) = (kind, called.held_on) {
        candidates = law::end_departed_representative_seats(
            candidates,
            &roll::list_candidates(tx, called.place, MembershipKind::Collective)?,
            day,
        );
    }
    if candidates.len() > VOTER_CANDIDATES_MAX {
        return Ok(Err(VoterRegisterRefusal::TooLarge));
    }
    Ok(law::freeze_voter_register(called, &candidates, id, now))
}

/// Freezes the roll of a meeting that was just called, unless it leaves somebody out: a person must look at that first.
pub(super) fn freeze_if_complete(uow: &mut UnitOfWork<'_, '_>, id: MeetingId) -> Result<bool> {
    let called = uow.get(id)?;
    let Some(body) = called.sort.deciding_body() else { return Ok(false) };

    let fresh = uow.new_id();
    match compute_voter_list(uow.tx, &called, membership_required_to_vote(body), fresh, uow.now)? {
        Ok((called, frozen)) if frozen.left_out.is_empty() => {
            uow.update(&called, AuditVerb::Change)?;
            roll::insert_frozen_voter_list(uow, &frozen)?;
            Ok(true)
        }
        _ => Ok(false),
    }
}

/// Says why the meeting's roll cannot be frozen.
pub(super) async fn find_freeze_obstacle(ctx: &RequestContext, loaded: &MeetingData) -> Result<Option<String>> {
    let (called, kind, now) = (loaded.meeting.clone(), get_membership_kind(loaded)?, ctx.now);
    let id = RollId::from(uuid::Uuid::nil());
    describe_obstacle(ctx, move |tx| compute_voter_list(tx, &called, kind, id, now)?.map(drop).refuse()).await
}

fn get_membership_kind(loaded: &MeetingData) -> Result<MembershipKind> {
    Ok(membership_required_to_vote(loaded.body_and_mode()?.0))
}

/// The URL of the register in which missing people can be added.
fn build_register_href(loaded: &MeetingData) -> Result<String> {
    let village = find_village(&loaded.ancestors).map(|p| p.code.to_string());
    let village = village.unwrap_or_default();
    Ok(match get_membership_kind(loaded)? {
        MembershipKind::Villager | MembershipKind::Resident => format!("/roll?village={village}"),
        kind => format!("/roll/members?village={village}&as={}", kind.as_str()),
    })
}

async fn build_freeze_voter_list_page(
    ctx: &RequestContext,
    loaded: &MeetingData,
    form: FormState,
    refused: Option<String>,
) -> Result<Page<FreezeVoterListPage>> {
    let w = ctx.locale();
    let (kind, (_, mode)) = (get_membership_kind(loaded)?, loaded.body_and_mode()?);
    let (called, now, place): (Meeting, Timestamp, PlaceId) = (loaded.meeting.clone(), ctx.now, loaded.meeting.place);
    let (seen, labels) = ctx
        .read_transaction(move |tx| {
            let seen = compute_voter_list(tx, &called, kind, RollId::from(uuid::Uuid::nil()), now)?;
            let labels = match mode {
                VoteCountingMode::Household => roll::list_household_labels(tx, place)?,
                VoteCountingMode::Person | VoteCountingMode::Area => roll::list_person_labels(tx, place)?,
            };
            Ok((seen, std::collections::BTreeMap::from_iter(labels)))
        })
        .await?;
    let (size, left, refused) = match seen {
        Ok((_, frozen)) => (format_count_in_voting_units(&w, mode, frozen.roll.size.units), frozen.left_out, refused),
        Err(refusal) => {
            (format_count_in_voting_units(&w, mode, 0), Vec::new(), Some(w.refusal_message(&refusal, &ctx.today)))
        }
    };

    // Nobody can check a person whose name was erased.
    let describe = |(unit, why): (uuid::Uuid, VoterExclusionReason)| {
        let why = match (why, mode) {
            (VoterExclusionReason::AllGone, VoteCountingMode::Household) => "roll-left-out-gone",
            (VoterExclusionReason::NoAdult, VoteCountingMode::Household) => "roll-left-out-no-adult",
            (VoterExclusionReason::AllGone, _) => "roll-left-out-not-listed",
            (VoterExclusionReason::NoAdult, _) => "roll-left-out-minor",
        };
        Some((labels.get(&unit)?.clone(), w.t(why)))
    };
    let mut left_out: Vec<_> = left.into_iter().filter_map(describe).collect();
    let left_out_more = left_out.len().saturating_sub(EXCLUDED_VOTERS_SHOWN_MAX);
    left_out.truncate(EXCLUDED_VOTERS_SHOWN_MAX);

    Ok(Page(FreezeVoterListPage {
        action: format!("/meetings/{}/freeze", loaded.meeting.id),
        back: format!("/meetings/{}", loaded.meeting.id),
        title: loaded.title(),
        size,
        day: loaded.meeting.held_on.map(|day| w.format_day(&day, &ctx.today)).unwrap_or_default(),
        left_out,
        left_out_more,
        refused,
        mend: build_register_href(loaded)?,
        before: loaded.roll.is_some(),
        form,
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
    }))
}

/// Shows a preview of the meeting's voter list and the button that freezes it.
pub(super) async fn show_freeze_voter_list_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_meeting(&ctx, &id).await?;
    let form = FormState::empty(&ctx.app);
    build_freeze_voter_list_page(&ctx, &loaded, form, None).await?.render_ok()
}

pub(super) async fn freeze_voter_list(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_meeting(&ctx, &id).await?;
    let kind = get_membership_kind(&loaded)?;
    let id = loaded.meeting.id;
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let called = uow.get(id)?;
        let fresh = uow.new_id();
        let (called, frozen) = compute_voter_list(uow.tx, &called, kind, fresh, uow.now)?.refuse()?;
        uow.update(&called, AuditVerb::Change)?;
        roll::insert_frozen_voter_list(uow, &frozen)?;
        Ok(format!("/meetings/{id}"))
    })
    .await;
    match written {
        Err(Error::Refused(answer)) if loaded.meeting.allows(MeetingStep::Freeze) => {
            let refused = ctx.locale().refusal_message(&*answer, &ctx.today);
            build_freeze_voter_list_page(&ctx, &loaded, form, Some(refused)).await?.render_unprocessable()
        }
        done => done,
    }
}
