//! Sends a proposal, and counts its support.

use crate::{OrRefuse, Result};
use civic::decide::conversation::StatementState;
use civic::decide::convocation::MeetingNoticeRefusal;
use civic::evaluate::survey::SamplingFrame;
use civic::id::{IdeaId, MatterId, ResidentId};
use civic::intake::idea::IdeaLinks;
use civic::intake::need::{NameDisclosure, Need, NeedEntryPoint, NeedState, NewNeedInput, ReplyDeadline};
use civic::intake::proposal::{
    Proposal, ProposalKind, ProposalRefusal, ProposalStep, UNREVIEWED_PROPOSAL_TITLE, count_households_needed,
};
use civic::lifecycle::matter::{MATTER_TITLE_CHARS_MAX, Matter};
use civic::people::place::PlaceKind;
use civic::record::AuditVerb;
use civic::rules::{DecisionBody, MeetingPetitioner, Rules};
use civic::steps::Steps;
use civic::time::Day;
use store::people::place;
use store::{Tx, UnitOfWork};

/// Saves a proposal with the need that gives it a slip, a clock and an answer.
pub fn send_proposal(
    uow: &mut UnitOfWork<'_, '_>,
    one: Proposal,
    given_for: Option<MatterId>,
    author: Option<(ResidentId, &str)>,
    due: Option<ReplyDeadline>,
) -> Result<(Need, IdeaLinks)> {
    let (id, what) = (uow.new_id(), format!("{}\n{}", one.title, one.words));
    let mut input = NewNeedInput { door: NeedEntryPoint::Idea, ..NewNeedInput::new(one.place, &what) };
    if let Some((resident, name)) = author {
        (input.who, input.resident, input.name) = (NameDisclosure::Named, Some(resident), name);
    }
    let raised = store::intake::need::insert_with_matter(uow, id, &input, due)??;
    // The id becomes public, so it must not tell the minute of sending.
    let id = IdeaId::generate(uow.now.floor_to_multiple(24 * 3_600_000), uow.chance);
    let idea = IdeaLinks { id, need: raised.id, given_for, option: None, proposal: Some(one), version: 1 };
    uow.insert(&idea, AuditVerb::Create)?;
    Ok((raised, idea))
}

/// The need's proposal, unless it was declined.
pub fn find_live_proposal(tx: &mut Tx<'_>, need: &Need) -> Result<Option<Proposal>> {
    let idea = (need.door == NeedEntryPoint::Idea)
        .then(|| store::intake::idea::find_by_need(tx, need.id))
        .transpose()?
        .flatten();
    Ok(idea.and_then(|idea| idea.proposal).filter(|one| one.state != StatementState::Declined))
}

pub fn check_need_may_move(tx: &mut Tx<'_>, need: &Need) -> Result<()> {
    find_live_proposal(tx, need)?.map_or(Ok(()), |_| Err(ProposalRefusal::Stays).refuse())
}

fn is_own_text(one: &Proposal, text: &String) -> bool {
    *text == format_matter_title(one) || (one.is_shown() && [&one.words, &one.title].contains(&text))
}

/// Refuses to correct a text of the matter that repeats a proposal.
pub fn check_text_is_no_proposal(tx: &mut Tx<'_>, matter: MatterId, text: &String) -> Result<()> {
    let mut all: Vec<_> =
        store::intake::proposal::list_by_matter(tx, matter)?.into_iter().map(|(_, one)| one).collect();
    for need in store::intake::need::list_created_with_matter(tx, matter)? {
        all.extend(find_live_proposal(tx, &need)?);
    }
    if all.iter().any(|one| is_own_text(one, text)) { Err(ProposalRefusal::NotCorrectable).refuse() } else { Ok(()) }
}

/// Refuses a triage that hides a proposal, rewords it or moves it away from its supporters, unless the proposal was declined.
pub fn check_triage_keeps_proposal(tx: &mut Tx<'_>, need: &Need, matter: &Matter) -> Result<()> {
    let Some(one) = find_live_proposal(tx, need)? else { return Ok(()) };
    if !need.is_public() {
        return Err(ProposalRefusal::Public).refuse();
    }
    if matter.place == one.place && matter.title.iter().chain(&need.public_text).all(|text| is_own_text(&one, text)) {
        Ok(())
    } else {
        Err(if one.is_shown() { ProposalRefusal::KeepWords } else { ProposalRefusal::Unreviewed }).refuse()
    }
}

/// The committee may answer before the review, which must publish no word of the proposal.
pub fn format_matter_title(proposal: &Proposal) -> String {
    let title = if proposal.is_shown() { &proposal.title } else { UNREVIEWED_PROPOSAL_TITLE };
    title.chars().take(MATTER_TITLE_CHARS_MAX).collect()
}

/// Gives a matter that was published before the review the words of its shown proposal.
pub fn name_matter_after_review(uow: &mut UnitOfWork<'_, '_>, idea: &IdeaLinks, proposal: &Proposal) -> Result<()> {
    let need = uow.get(idea.need)?;
    let matter = uow.get(need.matter)?;
    if !proposal.is_shown() || matter.title.as_deref() != Some(UNREVIEWED_PROPOSAL_TITLE) {
        return Ok(());
    }

    let matter = uow.update(&Matter { title: Some(format_matter_title(proposal)), ..matter }, AuditVerb::Change)?;
    store::decide::promise::source::sync_promises_with_matter(uow, &matter, AuditVerb::Change)?;

    let need = uow.get(idea.need)?;
    uow.update(&Need { public_text: Some(proposal.words.clone()), ..need }, AuditVerb::Change)?;
    Ok(())
}

/// Returns how many must support a proposal, and how many could: households, or adults for a petition.
pub fn load_support_threshold(tx: &mut Tx<'_>, rules: &Rules, one: &Proposal, today: Day) -> Result<(i64, i64)> {
    if one.kind == ProposalKind::Option {
        let all = store::evaluate::survey::count_eligible_respondents(tx, one.place, SamplingFrame::Household, today)?;
        return Ok((count_households_needed(all), all));
    }
    let (path, all) = (
        place::ancestor_ids(tx, one.place)?,
        store::evaluate::survey::count_eligible_respondents(tx, one.place, SamplingFrame::Person, today)?,
    );
    let body = if tx.get(one.place)?.kind == PlaceKind::Village {
        DecisionBody::VillagersAssembly
    } else {
        DecisionBody::ResidentsAssembly
    };
    let share = rules
        .rules_in_force_at(&path, today)
        .share_required_to_demand_meeting(body, MeetingPetitioner::Members)
        .ok_or(MeetingNoticeRefusal::NoSuchPetition)
        .refuse()?;
    Ok((share.value.min_count_needed(all).max(1), all))
}

/// Publishes the support that was given before today, and deletes its rows after the last day.
pub fn count_proposal_support(uow: &mut UnitOfWork<'_, '_>, rules: &Rules, id: IdeaId) -> Result<()> {
    let (idea, today) = (uow.get(id)?, uow.today);

    // Up to schema 0492, a shown proposal outlived its withdrawal.
    let need = uow.get(idea.need)?;
    if need.state == NeedState::Withdrawn {
        return Ok(store::intake::proposal::erase_words(uow, &need)?);
    }

    let Some(one) = idea.proposal.as_ref().filter(|one| one.checked.is_none()) else { return Ok(()) };
    let (households, persons) = store::intake::proposal::count_support(uow.tx, id, today)?;
    let (needed, _) = load_support_threshold(uow.tx, rules, one, today)?;
    let after =
        one.record_support(if one.kind == ProposalKind::Petition { persons } else { households }, needed, today);
    // A township must not be able to end a petition by waiting.
    if !after.on(today).allows(ProposalStep::Support) && !after.awaits_name_check() {
        store::intake::proposal::delete_all_support(uow.tx, id)?;
    }
    if after != *one {
        store::intake::proposal::save(uow, &idea, after, AuditVerb::Count)?;
    }
    Ok(())
}

/// The stored answer to a proposal that goes to a meeting.
pub const fn prepared_answer(kind: ProposalKind) -> &'static str {
    match kind {
        ProposalKind::Option => "已经列为方案，办不办由大家开会定。",
        ProposalKind::Petition => "这件事交村民会议讨论。",
    }
}

/// Such an answer must not read as "will be done".
pub fn is_left_to_meeting(need: &Need) -> bool {
    [ProposalKind::Option, ProposalKind::Petition]
        .into_iter()
        .any(|kind| need.reply.as_deref() == Some(prepared_answer(kind)))
}
