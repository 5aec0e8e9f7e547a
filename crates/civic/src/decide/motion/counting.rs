//! The count of a motion: the numbers entered, their checks, and the outcome under the rules in force.

use super::{BallotMode, Motion, MotionRefusal, MotionState, VoteOutcome, check_awaits_vote, check_meeting_open};
use crate::decide::attendance::QuorumHeadcount;
use crate::decide::convocation::write_rule_audit_field;
use crate::decide::meeting::{Meeting, MeetingKind, MeetingState};
use crate::decide::roll::VoteWeight;
use crate::id::{CountId, MatterId, MeetingId, MotionId};
use crate::persons::{HasPersonalData, PersonalDataColumns};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::rules::{
    Quorum, RequiredMajority, RuleRef, RulesInForce, ValueWithRuleRef, VoteCountingMode, VoteShareBase,
    VoteShareMeasure,
};
use crate::time::{Day, Timestamp};
use crate::wait::never_waits;
use uuid::Uuid;

/// The counted votes. The program computes the number of attendees who did not vote.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CastVoteTotals {
    pub in_favour: VoteWeight,
    pub against: VoteWeight,
    pub abstained: VoteWeight,
    /// Invalid paper ballots.
    pub invalid: VoteWeight,
}

impl CastVoteTotals {
    /// The total weight of all votes cast, including abstentions and invalid ballots.
    pub const fn total_cast(&self) -> VoteWeight {
        self.in_favour.plus(self.against).plus(self.abstained).plus(self.invalid)
    }
}

/// The input of the form that records a count.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VoteCountInput {
    pub tally: CastVoteTotals,
    /// The person who counted.
    pub teller: String,
    /// The person who watched the count.
    pub scrutineer: String,
    /// Whether a secret vote was taken on paper ballots and counted on the spot.
    pub on_paper_ballots: bool,
    /// The dissenting opinion, at most `DISSENT_TEXT_CHARS_MAX` characters.
    pub dissent: Option<String>,
}

impl VoteCountInput {
    pub fn check_tellers(&self) -> Result<(), MotionRefusal> {
        if self.teller.trim().is_empty() || self.scrutineer.trim().is_empty() {
            return Err(MotionRefusal::NoTellers);
        }
        if crate::text::looks_same(&self.teller, &self.scrutineer) { Err(MotionRefusal::SameTeller) } else { Ok(()) }
    }
}

/// One vote count of a motion. A recount adds a new one and keeps the old.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MotionVoteCount {
    pub id: CountId,
    pub motion: MotionId,
    pub meeting: MeetingId,
    pub matter: MatterId,
    /// The sequence number: 1 for the first count, 2 for the first recount, and so on.
    pub turn: u32,
    /// The reason for a recount; `None` for the first count.
    pub reason: Option<String>,
    /// The earlier count that this recount corrects.
    pub corrects: Option<CountId>,
    /// The total voting weight of everyone on the voter list.
    pub roll: VoteWeight,
    /// Everyone who came before the vote, including people who had already left.
    pub came: VoteWeight,
    /// The attendees present at the vote.
    pub there: VoteWeight,
    /// The attendees who were present but did not vote because of a conflict of interest.
    pub recused: VoteWeight,
    pub counting: VoteCountInput,
    /// The quorum: how many had to be present or take part (see `Quorum::counted`).
    pub needed: VoteWeight,
    /// Which group the majority is computed from, such as those present or all members.
    pub base_of: VoteShareBase,
    pub base: VoteWeight,
    pub needed_in_favour: VoteWeight,
    /// Whether owned area is counted as well as the number of votes.
    pub measure: VoteShareMeasure,
    pub outcome: VoteOutcome,
    pub quorum_rule: RuleRef,
    pub decision_rule: RuleRef,
    /// The day of the vote.
    pub counted_on: Day,
    pub recorded_at: Timestamp,
}

impl HasPersonalData for MotionVoteCount {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![PersonalDataColumns::for_names_in_public_documents(
            "motion_count.teller, scrutineer",
            "who answers for a count",
        )]
    }
}

/// Records the first count of a motion. `recused` is the weight of recused attendees; `rules` are those in force on the
/// day of the meeting.
#[expect(clippy::too_many_arguments, reason = "every fact that decides a vote is named")]
pub fn record_first_vote_count(
    meeting: &Meeting,
    motion: &Motion,
    room: &QuorumHeadcount,
    recused: VoteWeight,
    counting: VoteCountInput,
    rules: &RulesInForce<'_>,
    id: CountId,
    now: Timestamp,
) -> Result<(Motion, MotionVoteCount), MotionRefusal> {
    check_meeting_open(meeting)?;
    check_awaits_vote(motion)?;
    let facts = AttendanceAtCount { roll: room.roll, came: room.came, there: room.there, recused };
    let first = VoteCountRound { turn: 1, reason: None, corrects: None };
    build_vote_count(meeting, motion, facts, counting, rules, first, id, now)
}

/// Corrects a wrong count, during or after the meeting.
/// The attendance does not change, and the old count is kept.
#[expect(clippy::too_many_arguments, reason = "every fact that decides a vote is named")]
pub fn recount_motion(
    meeting: &Meeting,
    motion: &Motion,
    last: &MotionVoteCount,
    counting: VoteCountInput,
    reason: String,
    rules: &RulesInForce<'_>,
    id: CountId,
    now: Timestamp,
) -> Result<(Motion, MotionVoteCount), MotionRefusal> {
    if !matches!(meeting.state, MeetingState::Open | MeetingState::Closed) {
        return Err(MotionRefusal::NotOpen { state: meeting.state });
    }
    if motion.state != MotionState::Counted || motion.count != Some(last.id) || last.motion != motion.id {
        return Err(MotionRefusal::NotCounted);
    }
    if reason.trim().is_empty() {
        return Err(MotionRefusal::NoReason);
    }
    if counting.tally == last.counting.tally {
        return Err(MotionRefusal::SameNumbers);
    }
    let facts = AttendanceAtCount { roll: last.roll, came: last.came, there: last.there, recused: last.recused };
    let next = VoteCountRound { turn: last.turn.saturating_add(1), reason: Some(reason), corrects: Some(last.id) };
    build_vote_count(meeting, motion, facts, counting, rules, next, id, now)
}

#[derive(Clone, Copy)]
struct AttendanceAtCount {
    roll: VoteWeight,
    came: VoteWeight,
    there: VoteWeight,
    recused: VoteWeight,
}

struct VoteCountRound {
    turn: u32,
    reason: Option<String>,
    corrects: Option<CountId>,
}

#[expect(clippy::too_many_arguments, reason = "every fact that decides a vote is named")]
fn build_vote_count(
    meeting: &Meeting,
    motion: &Motion,
    facts: AttendanceAtCount,
    counting: VoteCountInput,
    rules: &RulesInForce<'_>,
    turn: VoteCountRound,
    id: CountId,
    now: Timestamp,
) -> Result<(Motion, MotionVoteCount), MotionRefusal> {
    let MeetingKind::Formal { body, mode } = meeting.sort else { return Err(MotionRefusal::Talk) };
    let quorum = rules.quorum(body, mode)?;
    let decision = rules.required_majority(body, mode, motion.item)?;
    validate_vote_count(motion, &facts, &counting, mode)?;
    let result = evaluate_vote(facts.roll, facts.came, facts.there, &counting.tally, &quorum, &decision);
    let count = MotionVoteCount {
        id,
        motion: motion.id,
        meeting: meeting.id,
        matter: motion.matter,
        turn: turn.turn,
        reason: turn.reason,
        corrects: turn.corrects,
        roll: facts.roll,
        came: facts.came,
        there: facts.there,
        recused: facts.recused,
        counting,
        needed: result.needed,
        base_of: decision.value.of,
        base: result.base,
        needed_in_favour: result.needed_in_favour,
        measure: combine_quorum_and_majority_measures(&quorum.value, &decision.value),
        outcome: result.outcome,
        quorum_rule: quorum.rule,
        decision_rule: decision.rule,
        counted_on: meeting.held_on.unwrap_or_else(|| rules.day()),
        recorded_at: now,
    };
    let motion =
        Motion { state: MotionState::Counted, outcome: Some(count.outcome), count: Some(count.id), ..motion.clone() };
    Ok((motion, count))
}

fn validate_vote_count(
    motion: &Motion,
    facts: &AttendanceAtCount,
    counting: &VoteCountInput,
    mode: VoteCountingMode,
) -> Result<(), MotionRefusal> {
    let tally = &counting.tally;
    let parts = [tally.in_favour, tally.against, tally.abstained, tally.invalid];
    if parts.iter().any(|part| part.units < 0 || part.area_cm2 < 0) {
        return Err(MotionRefusal::Negative);
    }
    let secret = motion.ballot_mode == BallotMode::Secret;
    // A secret vote needs untraceable paper ballots; a tap on a phone next to a name is not secret.
    if secret && !counting.on_paper_ballots {
        return Err(MotionRefusal::SecretNeedsPaper);
    }
    if !secret && tally.invalid.units > 0 {
        return Err(MotionRefusal::NoBallots);
    }
    counting.check_tellers()?;
    let (entered, most) = (tally.total_cast(), facts.there.minus(facts.recused));
    if entered.units > most.units {
        return Err(MotionRefusal::MoreThanThere {
            entered: entered.units,
            most: most.units,
            recused: facts.recused.units,
        });
    }
    if mode == VoteCountingMode::Area {
        if parts.iter().any(|part| (part.units == 0) != (part.area_cm2 == 0)) {
            return Err(MotionRefusal::AreaWithoutOwners);
        }
        if entered.area_cm2 > most.area_cm2 {
            return Err(MotionRefusal::MoreAreaThanThere { entered_cm2: entered.area_cm2, most_cm2: most.area_cm2 });
        }
    }
    Ok(())
}

/// The outcome of a vote, with the thresholds behind it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VoteResult {
    /// The quorum: how many had to be present or take part.
    pub needed: VoteWeight,
    /// The total from which the majority is computed.
    pub base: VoteWeight,
    pub needed_in_favour: VoteWeight,
    pub outcome: VoteOutcome,
}

/// Determines the outcome of a vote. The village laws count those present (Villagers' Committees Law art. 26, 30, 32;
/// Residents' Committees Law art. 27, 29: "经到会人员的过半数通过"), so an attendee who does not vote counts as not in favour. The
/// collective counts all its members (Collective Organisations Law art. 27), and owners count those who take part
/// (Civil Code art. 278).
///
/// An attendee who left early does not count for the quorum, but still counts in "到会人员". This is the stricter
/// reading: no motion passes because people went home (docs/reference/meetings.md).
pub fn evaluate_vote(
    roll: VoteWeight,
    came: VoteWeight,
    there: VoteWeight,
    tally: &CastVoteTotals,
    quorum: &ValueWithRuleRef<Quorum>,
    decision: &ValueWithRuleRef<RequiredMajority>,
) -> VoteResult {
    let (quorum, decision) = (quorum.value, decision.value);
    let area = |measure, n: i64| if measure == VoteShareMeasure::NumberAndArea { n } else { 0 };
    let counted = match quorum.counted {
        VoteShareBase::TakingPart => tally.total_cast(),
        VoteShareBase::Present | VoteShareBase::Roll => there,
    };
    let needed = VoteWeight {
        units: quorum.fraction.min_count_needed(roll.units),
        area_cm2: area(quorum.measure, quorum.fraction.min_count_needed(roll.area_cm2)),
    };
    let base = match decision.of {
        VoteShareBase::Roll => roll,
        VoteShareBase::Present => came,
        VoteShareBase::TakingPart => tally.total_cast(),
    };
    let needed_in_favour = VoteWeight {
        units: decision.fraction.min_count_needed(base.units),
        area_cm2: area(decision.measure, decision.fraction.min_count_needed(base.area_cm2)),
    };
    let quorate = quorum.fraction.is_met(counted.units, roll.units)
        && (quorum.measure == VoteShareMeasure::Number || quorum.fraction.is_met(counted.area_cm2, roll.area_cm2));
    let agreed = decision.fraction.is_met(tally.in_favour.units, base.units)
        && (decision.measure == VoteShareMeasure::Number
            || decision.fraction.is_met(tally.in_favour.area_cm2, base.area_cm2));
    let outcome = match (quorate, agreed) {
        (false, _) => VoteOutcome::NoQuorum,
        (true, true) => VoteOutcome::Passed,
        (true, false) => VoteOutcome::NotPassed,
    };
    VoteResult { needed, base, needed_in_favour, outcome }
}

fn combine_quorum_and_majority_measures(quorum: &Quorum, decision: &RequiredMajority) -> VoteShareMeasure {
    if quorum.measure == VoteShareMeasure::NumberAndArea || decision.measure == VoteShareMeasure::NumberAndArea {
        VoteShareMeasure::NumberAndArea
    } else {
        VoteShareMeasure::Number
    }
}

never_waits!(MotionVoteCount);

impl Auditable for MotionVoteCount {
    const NOUN: EntityKind = EntityKind::Count;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        let CastVoteTotals { in_favour, against, abstained, invalid } = self.counting.tally;
        sheet.write_id("motion", self.motion);
        sheet.write_id("meeting", self.meeting);
        sheet.write_id("matter", self.matter);
        sheet.write_int("turn", self.turn);
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
        sheet.write_optional_id("corrects", self.corrects);
        sheet.write_int("roll", self.roll.units);
        sheet.write_int("roll_area_cm2", self.roll.area_cm2);
        sheet.write_int("came", self.came.units);
        sheet.write_int("came_area_cm2", self.came.area_cm2);
        sheet.write_int("there", self.there.units);
        sheet.write_int("there_area_cm2", self.there.area_cm2);
        sheet.write_int("recused", self.recused.units);
        sheet.write_int("recused_area_cm2", self.recused.area_cm2);
        sheet.write_int("in_favour", in_favour.units);
        sheet.write_int("in_favour_area_cm2", in_favour.area_cm2);
        sheet.write_int("against", against.units);
        sheet.write_int("against_area_cm2", against.area_cm2);
        sheet.write_int("abstained", abstained.units);
        sheet.write_int("abstained_area_cm2", abstained.area_cm2);
        sheet.write_int("invalid", invalid.units);
        sheet.write_int("invalid_area_cm2", invalid.area_cm2);
        sheet.write_text_digest("teller", &self.counting.teller);
        sheet.write_text_digest("scrutineer", &self.counting.scrutineer);
        sheet.write_bool("on_paper_ballots", self.counting.on_paper_ballots);
        sheet.write_optional_text_digest("dissent", self.counting.dissent.as_deref());
        sheet.write_int("needed", self.needed.units);
        sheet.write_int("needed_area_cm2", self.needed.area_cm2);
        sheet.write_enum("base_of", self.base_of);
        sheet.write_int("base", self.base.units);
        sheet.write_int("base_area_cm2", self.base.area_cm2);
        sheet.write_int("needed_in_favour", self.needed_in_favour.units);
        sheet.write_int("needed_in_favour_area_cm2", self.needed_in_favour.area_cm2);
        sheet.write_enum("measure", self.measure);
        sheet.write_enum("outcome", self.outcome);
        write_rule_audit_field(sheet, "quorum_rule", Some(&self.quorum_rule));
        write_rule_audit_field(sheet, "decision_rule", Some(&self.decision_rule));
        sheet.write_day("counted_on", self.counted_on);
        sheet.write_timestamp("recorded_at", self.recorded_at);
    }
    fn shown(&self) -> DossierTextVisibility {
        // Archive only the reason and the dissent. The vote counters' names appear only on the signed paper.
        DossierTextVisibility::Texts(&["reason", "dissent"])
    }
}
