//! Motions and their vote counts: what was voted on, how many were in favour, and why it passed or failed.

pub mod amendment;
mod counting;
mod explanation;

pub use counting::{
    CastVoteTotals, MotionVoteCount, VoteCountInput, VoteResult, evaluate_vote, record_first_vote_count, recount_motion,
};
pub use explanation::VoteExplanation;

use crate::decide::meeting::{Meeting, MeetingKind, MeetingState};
use crate::id::{CountId, MatterId, MeetingId, MotionId, OptionId, TopicId};
use crate::people::membership::format_area;
use crate::persons::{ErasurePolicy, HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::public::{Public, SearchListing};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind, SealHash};
use crate::refusals;
use crate::rules::{DecisionSubject, MotionCategory, RuleRefusal, VoteCountingMode};
use crate::str_enum;
use crate::time::Timestamp;
use crate::wait::{PendingTask, PendingTaskKind, PendingTaskParent, Waits};
use sha2::{Digest, Sha256};
use uuid::Uuid;

str_enum! {
    /// How the vote is taken. Voters are told beforehand, so that they never mistake a signed vote for a secret one or
    /// the reverse.
    pub enum BallotMode = "ballot-mode" {
        /// By show of hands.
        Hands = "hands",
        /// Each voter signs under their choice.
        Signed = "signed",
        /// One person signs for each household.
        HouseholdSigned = "household_signed",
        /// A secret paper ballot, counted on the spot. Only the totals are entered.
        Secret = "secret",
    }
    pub enum MotionState = "motion-state" {
        /// Proposed to the meeting and awaiting its vote.
        Put = "put",
        Counted = "counted",
        Withdrawn = "withdrawn",
    }
    pub enum VoteOutcome = "outcome" {
        Passed = "passed",
        /// The motion did not reach the required majority. A tie also counts as not passed.
        NotPassed = "not_passed",
        /// Too few were present, so nothing was decided.
        NoQuorum = "no_quorum",
    }
}

/// Maximum length of a motion, in characters.
pub const MOTION_TEXT_CHARS_MAX: usize = 1_000;
/// Maximum length of a dissenting opinion, in characters.
pub const DISSENT_TEXT_CHARS_MAX: usize = 2_000;

/// A motion put to a formal meeting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Motion {
    pub id: MotionId,
    pub meeting: MeetingId,
    /// The agenda matter that the motion is about.
    pub matter: MatterId,
    /// The topic from which the motion comes, if any.
    pub topic: Option<TopicId>,
    /// The option that the motion proposes, if any.
    pub option: Option<OptionId>,
    /// What the motion decides. `None` if nobody was asked, as before schema 0494.
    pub affair: Option<DecisionSubject>,
    /// The kind of decision, which selects the required majority.
    pub item: MotionCategory,
    pub ballot_mode: BallotMode,
    /// The proposal, at most `MOTION_TEXT_CHARS_MAX` characters.
    pub text: String,
    pub mover: Option<String>,
    pub seconder: Option<String>,
    /// For an amendment: the motion whose wording it replaces if it passes.
    pub amends: Option<MotionId>,
    /// The text of the last amendment that passed before the vote.
    pub amended: Option<String>,
    /// The ids of the households or residents who do not vote because of a conflict of interest.
    pub recused: Vec<Uuid>,
    pub state: MotionState,
    /// The outcome of the latest count.
    pub outcome: Option<VoteOutcome>,
    /// The latest count.
    pub count: Option<CountId>,
    pub put_at: Timestamp,
    pub version: i64,
}

impl HasPersonalData for Motion {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::for_names_in_public_documents("motion.mover, seconder", "who put a motion"),
            PersonalDataColumns::new(
                PersonalDataKind::Recusal,
                "motion_recusal.unit_id",
                RetentionPeriod::Files,
                "to prove who was recused",
            )
            .with_erasure_policy(ErasurePolicy::Stays),
        ]
    }
}

refusals! {
    pub enum MotionRefusal {
        /// A backed proposal of the matter is not among its options yet.
        ProposalUnlisted => Conflict("proposal-list-first"),
        /// An informal talk has no votes.
        Talk => Conflict("refusal-motion-talk"),
        /// The meeting is not open.
        NotOpen { state: MeetingState } => Conflict("refusal-motion-not-open").values(state),
        /// The matter is not on the meeting's agenda.
        Matter => Invalid("refusal-motion-matter").field("matter"),
        /// The option belongs to another matter.
        OtherOption => Invalid("refusal-motion-other-option").field("option"),
        /// The meeting's body does not make this kind of decision.
        Item => Invalid("refusal-motion-item").field("item"),
        /// Signing by household requires a meeting counted by household.
        BallotMode => Invalid("refusal-motion-ballot-mode").field("ballot_mode"),
        /// The motion's state does not allow this.
        State { state: MotionState } => Conflict("refusal-motion-state").values(state),
        /// The household or resident is not present.
        NotThere => Invalid("refusal-motion-not-there").field("unit"),
        /// More votes than eligible attendees. `recused` is the number of attendees excluded for a conflict of
        /// interest.
        MoreThanThere { entered: i64, most: i64, recused: i64 }
            => Invalid(if *recused == 0 { "refusal-motion-more-than-there" } else { "refusal-motion-more-than-there-recused" })
            .field("in_favour").values(entered, most, recused),
        /// The area entered for the votes exceeds the area that the attendees own.
        MoreAreaThanThere { entered_cm2: i64, most_cm2: i64 } => Invalid("refusal-motion-more-area-than-there").field("in_favour_area")
            .values(entered = format_area(*entered_cm2), most = format_area(*most_cm2)),
        /// Owners' votes were entered without an area, or an area without votes.
        AreaWithoutOwners => Invalid("refusal-motion-area-without-owners").field("in_favour_area"),
        /// A vote count is negative.
        Negative => Invalid("refusal-motion-negative").field("in_favour"),
        /// A number of spoiled ballots was entered, but the vote used no paper ballots.
        NoBallots => Invalid("refusal-motion-no-ballots").field("invalid"),
        /// A secret vote must be taken on paper ballots and counted on the spot; only the totals are entered.
        SecretNeedsPaper => Invalid("refusal-motion-secret-needs-paper").field("on_paper_ballots"),
        /// The teller or the scrutineer is missing.
        NoTellers => Invalid("refusal-motion-no-tellers").field("teller"),
        /// The teller (who counts) and the scrutineer (who watches) must be different people.
        SameTeller => Invalid("refusal-motion-same-teller").field("scrutineer"),
        /// An amendment cannot be amended; withdraw it and put a new one.
        AmendsAmendment => Invalid("refusal-motion-amends-amendment").field("text"),
        /// The amendment's wording equals the motion's.
        Unchanged => Invalid("refusal-motion-unchanged").field("text"),
        /// The amendment decides something else than its motion, whose majority would then apply to it.
        AmendsAffair => Invalid("refusal-motion-amends-affair").field("affair"),
        /// An amendment to the motion is still awaiting its vote.
        AmendmentFirst => Conflict("refusal-motion-amendment-first"),
        /// A recount needs a reason.
        NoReason => Invalid("refusal-motion-no-reason").field("reason"),
        /// A recount was requested, but the motion has not been counted yet.
        NotCounted => Conflict("refusal-motion-not-counted"),
        /// The recount has the same numbers as the previous count.
        SameNumbers => Invalid("refusal-motion-same-numbers").field("in_favour"),
    } wraps {
        /// No rule is in force on that day.
        Rule(RuleRefusal),
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MotionInput {
    pub matter: MatterId,
    pub topic: Option<TopicId>,
    pub option: Option<OptionId>,
    /// The answer to "What is to be decided?", if the form asked it.
    pub affair: Option<DecisionSubject>,
    /// The kind of decision, which selects the required majority.
    pub item: MotionCategory,
    pub ballot_mode: BallotMode,
    /// The proposal.
    pub text: String,
    pub mover: Option<String>,
    pub seconder: Option<String>,
    /// The motion to amend; validate it with `amendment::prepare_amendment`.
    pub amends: Option<MotionId>,
}

pub fn create_motion(
    meeting: &Meeting,
    wording: MotionInput,
    id: MotionId,
    now: Timestamp,
) -> Result<Motion, MotionRefusal> {
    let MeetingKind::Formal { body, mode } = meeting.sort else { return Err(MotionRefusal::Talk) };
    check_meeting_open(meeting)?;
    if !meeting.matters.contains(&wording.matter) {
        return Err(MotionRefusal::Matter);
    }
    if !body.decides_category(wording.item) {
        return Err(MotionRefusal::Item);
    }
    if wording.ballot_mode == BallotMode::HouseholdSigned && mode != VoteCountingMode::Household {
        return Err(MotionRefusal::BallotMode);
    }
    let MotionInput { matter, topic, option, affair, item, ballot_mode, text, mover, seconder, amends } = wording;
    Ok(Motion {
        id,
        meeting: meeting.id,
        matter,
        topic,
        option,
        affair,
        item,
        ballot_mode,
        text,
        mover,
        seconder,
        amends,
        amended: None,
        recused: Vec::new(),
        state: MotionState::Put,
        outcome: None,
        count: None,
        put_at: now,
        version: 1,
    })
}

/// Withdraws a motion that has not been counted.
pub fn withdraw_motion(meeting: &Meeting, motion: &Motion) -> Result<Motion, MotionRefusal> {
    check_meeting_open(meeting)?;
    check_awaits_vote(motion)?;
    Ok(Motion { state: MotionState::Withdrawn, ..motion.clone() })
}

/// Recuses a voter with a conflict of interest, who then counts as present but does not vote. `there` is true if the
/// voter is currently present. Idempotent.
pub fn recuse_unit(meeting: &Meeting, motion: &Motion, unit: Uuid, there: bool) -> Result<Motion, MotionRefusal> {
    check_meeting_open(meeting)?;
    check_awaits_vote(motion)?;
    if !there {
        return Err(MotionRefusal::NotThere);
    }
    let mut recused = motion.recused.clone();
    recused.push(unit);
    recused.sort_unstable();
    recused.dedup();
    Ok(Motion { recused, ..motion.clone() })
}

fn check_meeting_open(meeting: &Meeting) -> Result<(), MotionRefusal> {
    if meeting.state == MeetingState::Open { Ok(()) } else { Err(MotionRefusal::NotOpen { state: meeting.state }) }
}

fn check_awaits_vote(motion: &Motion) -> Result<(), MotionRefusal> {
    if motion.state == MotionState::Put { Ok(()) } else { Err(MotionRefusal::State { state: motion.state }) }
}

impl Waits for Motion {
    /// The motion's meeting. Its `open` flag means that the meeting was valid and the motion has no resolution yet.
    type Known = PendingTaskParent;
    fn waits(&self, meeting: &PendingTaskParent) -> Vec<PendingTask> {
        PendingTask::new_staff_task(PendingTaskKind::Resolve, meeting.place)
            .with_matter(self.matter)
            .with_detail(&self.current_wording().to_owned())
            .with_due_day(meeting.day)
            .with_pending_since_day(meeting.day)
            .into_vec_if(self.needs_resolution() && meeting.open)
    }
}

impl Auditable for Motion {
    const NOUN: EntityKind = EntityKind::Motion;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("meeting", self.meeting);
        sheet.write_id("matter", self.matter);
        sheet.write_optional_id("topic", self.topic);
        sheet.write_optional_id("option", self.option);
        sheet.write_enum("item", self.item);
        sheet.write_enum("ballot_mode", self.ballot_mode);
        sheet.write_text_digest("text", &self.text);
        sheet.write_optional_text_digest("mover", self.mover.as_deref());
        sheet.write_optional_text_digest("seconder", self.seconder.as_deref());
        // These are written to the audit log only if present, so that the entries of older motions stay unchanged.
        if let Some(affair) = self.affair {
            sheet.write_enum("affair", affair);
        }
        if let Some(amends) = self.amends {
            sheet.write_id("amends", amends);
        }
        if let Some(amended) = &self.amended {
            sheet.write_text_digest("amended", amended);
        }
        sheet.write_int("recused", i64::try_from(self.recused.len()).unwrap_or(i64::MAX));
        sheet.write_salted_str("recused_digest", &SealHash(hash_recusals(&self.recused)).to_hex());
        sheet.write_enum("state", self.state);
        sheet.write_optional_enum("outcome", self.outcome);
        sheet.write_optional_id("count", self.count);
        sheet.write_timestamp("put_at", self.put_at);
    }
    fn shown(&self) -> DossierTextVisibility {
        // Archive only the motion's wording. The proposer's name appears only on the signed paper.
        DossierTextVisibility::Texts(&["text", "amended"])
    }
}

impl Public for Motion {
    fn public(&self) -> Option<SearchListing> {
        (self.state != MotionState::Withdrawn)
            .then(|| SearchListing::new_part_of_parent(self.meeting).with_searchable_texts([&self.text]))
    }
}

/// Hashes the list of recused voters, so that the audit log can detect an edited list without storing it.
fn hash_recusals(units: &[Uuid]) -> [u8; 32] {
    let mut units = units.to_vec();
    units.sort_unstable();
    let mut hasher = Sha256::new();
    hasher.update(b"wugong.recused.1\0");
    for unit in &units {
        hasher.update(unit.as_bytes());
    }
    hasher.finalize().into()
}

#[cfg(test)]
mod tests;
