//! The write operations of a formal meeting. Web pages, the offline meeting app, photographed sheets and pasted chat
//! lists all use them, so the same rules apply everywhere.

use super::membership_required_to_vote;
use crate::{Error, OrRefuse, Result};
use civic::decide::annex::{self as annex_law, AnnexKind, AnnexRefusal};
use civic::decide::attendance::{
    self as attendance_law, Attendance, AttendanceMode, AttendanceState, Attendee, QuorumHeadcount, VoterRegisterEntry,
};
use civic::decide::meeting::{self as law, Meeting, MeetingKind, MeetingRefusal, MeetingState};
use civic::decide::motion::{self as motion_law, Motion, MotionInput, MotionVoteCount, VoteCountInput, amendment};
use civic::decide::roll::VoterRegister;
use civic::id::{FileId, HouseholdId, MeetingId, MotionId, ResidentId};
use civic::record::AuditVerb;
use civic::rules::{DecisionBody, RulesInForce, VoteCountingMode};
use civic::time::{Day, Timestamp};
use store::UnitOfWork;
use store::decide::{annex, attendance, meeting, motion, roll};
use uuid::Uuid;

/// One check-in: a household or resident on the voter list, and the person attending for them.
#[derive(Clone, Copy, Debug)]
pub struct AttendanceInput {
    pub unit: Uuid,
    /// The attendee. `None` means an unnamed adult of the household or, when counting by person without a mandate, the
    /// listed voter.
    pub who: Option<ResidentId>,
    /// Whether the attendee has a written authorisation to act as a proxy.
    pub mandate: bool,
    pub presence: AttendanceMode,
}

/// Loads the meeting, and prevents a concurrent close before this transaction commits.
fn load_and_lock_meeting(uow: &mut UnitOfWork<'_, '_>, id: MeetingId) -> Result<Meeting> {
    let held = uow.get(id)?;
    // Only an open meeting needs the lock. In any other state the domain rules refuse the write with their own
    // message.
    if held.state == MeetingState::Open {
        meeting::lock_meeting_if_open(uow.tx, id)?;
    }
    Ok(held)
}

fn load_voter_register(
    uow: &mut UnitOfWork<'_, '_>,
    held: &Meeting,
) -> Result<(DecisionBody, VoteCountingMode, VoterRegister)> {
    let MeetingKind::Formal { body, mode } = held.sort else { return Err(Error::NotFound) };
    let roll = held.roll.ok_or(MeetingRefusal::NoRoll).refuse()?;
    Ok((body, mode, uow.get(roll)?))
}

fn load_headcount(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &RulesInForce<'_>,
    held: &Meeting,
) -> Result<(VoterRegister, QuorumHeadcount)> {
    let (body, mode, roll) = load_voter_register(uow, held)?;
    let quorum = rules.quorum(body, mode).refuse()?;
    let sums = attendance::sum_by_voter_list(uow.tx, roll.id, mode == VoteCountingMode::Area)?;
    let room = QuorumHeadcount::new(roll.size, sums.came, sums.there, quorum);
    Ok((roll, room))
}

/// Opens the meeting on `day` at time `at`. If `day` is after the scheduled date, the meeting is marked as recorded on
/// paper.
pub fn start_meeting(
    uow: &mut UnitOfWork<'_, '_>,
    id: MeetingId,
    (chair, recorder): (String, String),
    day: Day,
    at: Timestamp,
) -> Result<Meeting> {
    let opened = law::open_meeting(&uow.get(id)?, chair, recorder, day, at).refuse()?;
    let opened = uow.update(&opened, AuditVerb::Open)?;
    for matter in &opened.matters {
        uow.touch_matter_last_activity(*matter)?;
    }
    Ok(opened)
}

/// Records an arrival at time `at`. In this module, `rules` are those in force at the meeting's place and date.
pub fn record_arrival(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &RulesInForce<'_>,
    id: MeetingId,
    came: AttendanceInput,
    at: Timestamp,
) -> Result<Attendance> {
    let held = load_and_lock_meeting(uow, id)?;
    let (body, mode, own_roll) = load_voter_register(uow, &held)?;
    let (kind, day) = (membership_required_to_vote(body), own_roll.day);
    let AttendanceInput { unit, who, mandate, presence } = came;
    let household = match mode {
        VoteCountingMode::Household => Some(HouseholdId::from(unit)),
        _ => roll::find_member(uow.tx, ResidentId::from(unit), kind, day)?.and_then(|p| p.household),
    };
    let resident = who.or_else(|| (mode != VoteCountingMode::Household && !mandate).then(|| ResidentId::from(unit)));
    let comer = match resident {
        Some(named) => {
            let person = roll::find_member(uow.tx, named, kind, day)?.ok_or(Error::NotFound)?;
            Attendee { resident, household: person.household, adult_from: person.adult_from, mandate, presence }
        }
        None => Attendee { resident, household, adult_from: day, mandate, presence },
    };
    let seat = roll::find_voter_row(uow.tx, own_roll.id, unit)?.map(|row| VoterRegisterEntry { row, household });
    let before = attendance::find_by_voting_unit(uow.tx, own_roll.id, unit)?;
    let made =
        attendance_law::record_attendance(&held, &own_roll, seat, comer, before.as_ref(), rules, uow.new_id(), at)
            .refuse()?;
    let made = Attendance { recorded_at: uow.now, ..made };
    if before.is_some() {
        return Ok(uow.update(&made, AuditVerb::Attend)?);
    }
    uow.insert(&made, AuditVerb::Attend)?;
    Ok(made)
}

/// Records that a voter left at time `at`. If `at` is `None`, marks their check-in as a mistake instead.
pub fn record_departure(
    uow: &mut UnitOfWork<'_, '_>,
    id: MeetingId,
    unit: Uuid,
    at: Option<Timestamp>,
) -> Result<Attendance> {
    let held = load_and_lock_meeting(uow, id)?;
    let before =
        attendance::find_by_voting_unit(uow.tx, held.roll.ok_or(Error::NotFound)?, unit)?.ok_or(Error::NotFound)?;
    let after = match at {
        Some(at) => attendance_law::record_departure(&held, &before, at),
        None => attendance_law::mark_entered_by_mistake(&held, &before),
    };
    Ok(uow.update(&after.refuse()?, AuditVerb::Attend)?)
}

/// Proposes a motion at time `at`. An amendment inherits the matter and decision kind of the motion that it amends.
pub fn propose_motion(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &RulesInForce<'_>,
    id: MeetingId,
    wording: MotionInput,
    at: Timestamp,
) -> Result<Motion> {
    let held = load_and_lock_meeting(uow, id)?;
    let is_asked = wording.affair.is_some();
    let amended = wording.amends.map(|amends| uow.get(amends)).transpose()?;
    let wording = match &amended {
        Some(motion) if motion.meeting != id => return Err(Error::NotFound),
        Some(motion) => amendment::prepare_amendment(motion, wording).refuse()?,
        None => wording,
    };

    let put = motion_law::create_motion(&held, wording, uow.new_id(), at).refuse()?;
    let put = crate::decide::competence::settle_motion(uow.tx, rules, &held, put)?;
    if let Some(motion) = amended.filter(|_| is_asked) {
        amendment::check_amendment_keeps_affair(&motion, &put).refuse()?;
    }

    uow.insert(&put, AuditVerb::Create)?;
    Ok(put)
}

/// Withdraws an uncounted motion together with its pending amendments.
pub fn withdraw_motion(uow: &mut UnitOfWork<'_, '_>, id: MotionId) -> Result<Motion> {
    let before = uow.get(id)?;
    let held = load_and_lock_meeting(uow, before.meeting)?;
    let all = motion::list_by_meeting(uow.tx, held.id)?;
    for pending in amendment::list_pending_amendments(&before, &all) {
        uow.update(&motion_law::withdraw_motion(&held, pending).refuse()?, AuditVerb::End)?;
    }
    Ok(uow.update(&motion_law::withdraw_motion(&held, &before).refuse()?, AuditVerb::End)?)
}

/// Recuses a voter who is present from a motion.
pub fn recuse_voter(uow: &mut UnitOfWork<'_, '_>, id: MotionId, unit: Uuid) -> Result<Motion> {
    let before = uow.get(id)?;
    let held = load_and_lock_meeting(uow, before.meeting)?;
    let seat = attendance::find_by_voting_unit(uow.tx, held.roll.ok_or(Error::NotFound)?, unit)?;
    let there = seat.is_some_and(|seat| seat.state == AttendanceState::There);
    Ok(uow.update(&motion_law::recuse_unit(&held, &before, unit, there).refuse()?, AuditVerb::Attend)?)
}

/// Records a motion's vote count. A second count is a recount and needs a `reason`.
pub fn record_vote_count(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &RulesInForce<'_>,
    id: MotionId,
    counting: VoteCountInput,
    reason: Option<String>,
) -> Result<MotionVoteCount> {
    let before = uow.get(id)?;
    let held = load_and_lock_meeting(uow, before.meeting)?;
    let all = motion::list_by_meeting(uow.tx, held.id)?;
    amendment::check_no_pending_amendments(&before, &all).refuse()?;
    let fresh = uow.new_id();
    let (verb, counted) = if let Some(last) = before.count {
        let (last, reason) = (uow.get(last)?, reason.unwrap_or_default());
        (AuditVerb::Recount, motion_law::recount_motion(&held, &before, &last, counting, reason, rules, fresh, uow.now))
    } else {
        let (roll, room) = load_headcount(uow, rules, &held)?;
        let back = attendance::sum_recused_weight(uow.tx, roll.id, id, roll.mode == VoteCountingMode::Area)?;
        (
            AuditVerb::Count,
            motion_law::record_first_vote_count(&held, &before, &room, back, counting, rules, fresh, uow.now),
        )
    };
    let (after, counted) = counted.refuse()?;
    uow.insert(&counted, verb)?;
    uow.update(&after, AuditVerb::Change)?;
    if let Some(amended) = amendment::apply_amendment(&after, &all) {
        uow.update(&amended, AuditVerb::Change)?;
    }
    uow.touch_matter_last_activity(after.matter)?;
    if verb == AuditVerb::Recount {
        crate::decide::resolution::recount::apply_recount(uow, &counted)?;
    }
    Ok(counted)
}

/// Adds an observer to a meeting that has begun. Returns `false` and writes nothing if the name is already in the
/// minutes.
pub fn add_observer(uow: &mut UnitOfWork<'_, '_>, id: MeetingId, text: String) -> Result<bool> {
    let (held, before) = (uow.get(id)?, annex::list_by_meeting(uow.tx, id)?);
    match annex_law::add_observer(&held, &before, text, uow.new_id(), uow.now) {
        Err(AnnexRefusal::Twice) => Ok(false),
        made => {
            uow.insert(&made.refuse()?, AuditVerb::Create)?;
            Ok(true)
        }
    }
}

/// Attaches the photo of a signed paper to a meeting that has begun; only its organisers see it. `kind` must be
/// `SignIn` or `Minutes`, and `file` an existing `StoredMedia` file.
pub fn attach_signed_document_photo(
    uow: &mut UnitOfWork<'_, '_>,
    id: MeetingId,
    kind: AnnexKind,
    file: FileId,
) -> Result<()> {
    let (held, before) = (uow.get(id)?, annex::list_by_meeting(uow.tx, id)?);
    let made = annex_law::add_signed_document_photo(&held, &before, (kind, file), uow.new_id(), uow.now).refuse()?;
    Ok(uow.insert(&made, AuditVerb::Create)?)
}

/// Closes the meeting at time `at`, or marks it as failed if too few came.
pub fn close_meeting(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &RulesInForce<'_>,
    id: MeetingId,
    at: Timestamp,
) -> Result<Meeting> {
    let held = uow.get(id)?;
    let (_, room) = load_headcount(uow, rules, &held)?;
    let on_table = motion::count_pending(uow.tx, id)?;
    let closed = uow.update(&law::close_meeting(&held, &room, on_table, at).refuse()?, AuditVerb::Close)?;

    // The cascade moves the matters of a meeting that had its quorum.
    if closed.state == MeetingState::FailedQuorum {
        for matter in &closed.matters {
            uow.touch_matter_last_activity(*matter)?;
        }
    }
    Ok(closed)
}
