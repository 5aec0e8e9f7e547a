//! Resolutions: the binding decision from a passed motion, who must act on it and by when. A resolution is certified
//! only once the signed paper is attached.

use super::meeting::{Meeting, MeetingState};
use super::motion::{Motion, MotionVoteCount, VoteOutcome};
use super::prior_step::MissingPriorStep;
use crate::decide::steps::{MeetingStep, ResolutionStep};
use crate::ground::Ground;
use crate::id::{CountId, FileId, MatterId, MeetingId, MotionId, PlaceId, ResolutionId};
use crate::lifecycle::matter::{DecisionStageState, Matter, MatterRefusal};
use crate::money::Fen;
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::revision::RevisionRefusal;
use crate::rules::{PreliminaryStepBody, RuleRef};
use crate::steps::Steps;
use crate::time::{Day, Timestamp};
use crate::wait::{PendingTask, PendingTaskKind, PendingTaskVisibility, Waits};
use crate::{refusals, str_enum};
use uuid::Uuid;

str_enum! {
    pub enum ResolutionState = "resolution-state" {
        /// Recorded, not certified: the scan of the signed paper is missing.
        Recorded = "recorded",
        /// Certified: the signed paper is attached.
        Certified = "certified",
        /// A recount showed that the motion did not pass.
        Void = "void",
    }
}

/// Maximum length of the responsible party's name, in characters.
pub const RESPONSIBLE_NAME_CHARS_MAX: usize = 80;
/// Catches a mistyped year.
const CORRECTED_DAY_YEARS_MAX: i16 = 30;

/// The binding decision that results from a passed motion. It references its vote count, motion, meeting and matter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Resolution {
    pub id: ResolutionId,
    pub matter: MatterId,
    pub place: PlaceId,
    pub meeting: MeetingId,
    pub motion: MotionId,
    pub count: CountId,
    /// The text of the decision.
    /// Pages print it through [`crate::title::Titled`], which adds the ground.
    pub bare_text: String,
    /// The body or role that must act, at most [`RESPONSIBLE_NAME_CHARS_MAX`] characters.
    pub who_acts: String,
    /// The spending limit for all of the matter's projects together, if the resolution names a sum (see
    /// `build::procedure`).
    pub sum: Option<Fen>,
    pub deadline: Option<Day>,
    /// The day of the meeting.
    pub resolved_on: Day,
    /// The first day on which the resolution is binding.
    pub effective_on: Day,
    pub state: ResolutionState,
    /// The current photos of the signed paper, one per page. Empty before the upload and after a recount.
    pub scans: Vec<FileId>,
    pub created_at: Timestamp,
    pub version: i64,
    pub ground: Ground,
    pub ruling: Option<PaymentRuling>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResolutionInput {
    pub text: String,
    pub who_acts: String,
    /// The spending limit for the matter's projects, if the resolution names one; see [`Resolution::sum`].
    pub sum: Option<Fen>,
    pub deadline: Option<Day>,
    /// The first day on which the resolution is binding; defaults to the day of the meeting.
    pub effective_on: Option<Day>,
}

refusals! {
    pub enum ResolutionRefusal {
        Stands => Conflict("refusal-resolution-stands"),
        /// The meeting is neither open nor regularly closed.
        Meeting { state: MeetingState } => Conflict("refusal-resolution-meeting").values(state),
        /// The motion did not pass.
        NotPassed { outcome: Option<VoteOutcome> } => Conflict("refusal-resolution-not-passed").values(outcome),
        /// An amendment gets no resolution of its own; it only changes its motion's wording.
        Amendment => Conflict("refusal-resolution-amendment"),
        /// The vote count was superseded by a recount.
        OldCount => Conflict("refusal-resolution-old-count"),
        /// A step required before the decision is missing.
        StepMissing { body: PreliminaryStepBody, missing: i64, rule: RuleRef } => Conflict("refusal-resolution-step-missing").values(body, missing)
            .rule(rule),
        /// The motion does not name this sum.
        OtherSum => Invalid("refusal-resolution-other-sum").field("sum"),
        /// The deadline is before the meeting.
        Deadline { resolved_on: Day } => Invalid("refusal-resolution-deadline").field("deadline").values(day = resolved_on),
        /// The effective day is before the meeting.
        Effective { resolved_on: Day } => Invalid("refusal-resolution-effective").field("effective_on").values(day = resolved_on),
        Void => Conflict("refusal-resolution-void"),
        /// There is no photo of the signed paper.
        NoScan => Invalid("scan-missing").field("photo"),
        Reopened => Invalid("resolution-note-reopened"),
        Overdue => Invalid("refusal-resolution-overdue").field("substantial"),
    }
}

/// Creates the resolution for a motion that passed. `gaps` lists the required prior steps that are missing; a lawful
/// decision has none.
pub fn create_resolution_from_motion(
    meeting: &Meeting,
    motion: &Motion,
    count: &MotionVoteCount,
    gaps: &[MissingPriorStep],
    resolved: ResolutionInput,
    id: ResolutionId,
    now: Timestamp,
) -> Result<Resolution, ResolutionRefusal> {
    if !meeting.allows(MeetingStep::Resolve) {
        return Err(ResolutionRefusal::Meeting { state: meeting.state });
    }
    if motion.meeting != meeting.id || count.motion != motion.id || motion.count != Some(count.id) {
        return Err(ResolutionRefusal::OldCount);
    }
    if motion.amends.is_some() {
        return Err(ResolutionRefusal::Amendment);
    }
    if count.outcome != VoteOutcome::Passed {
        return Err(ResolutionRefusal::NotPassed { outcome: motion.outcome });
    }
    if let Some(gap) = gaps.first() {
        return Err(ResolutionRefusal::StepMissing {
            body: gap.step.body,
            missing: i64::try_from(gaps.len()).unwrap_or(i64::MAX),
            rule: gap.rule.clone(),
        });
    }
    let resolved_on = count.counted_on;
    if resolved.deadline.is_some_and(|deadline| deadline < resolved_on) {
        return Err(ResolutionRefusal::Deadline { resolved_on });
    }
    let effective_on = resolved.effective_on.unwrap_or(resolved_on);
    if effective_on < resolved_on {
        return Err(ResolutionRefusal::Effective { resolved_on });
    }
    Ok(Resolution {
        id,
        matter: motion.matter,
        place: meeting.place,
        meeting: meeting.id,
        motion: motion.id,
        count: count.id,
        bare_text: resolved.text,
        who_acts: resolved.who_acts,
        sum: resolved.sum,
        deadline: resolved.deadline,
        resolved_on,
        effective_on,
        state: ResolutionState::Recorded,
        scans: Vec::new(),
        created_at: now,
        version: 1,
        ground: Ground::Holds,
        ruling: None,
    })
}

/// Attaches the photos of every page of the signed paper. Better photos may replace bad ones; the audit log keeps both.
pub fn certify_with_scans(resolution: &Resolution, scans: Vec<FileId>) -> Result<Resolution, ResolutionRefusal> {
    resolution.check_step(ResolutionStep::Certify)?;
    if scans.is_empty() {
        return Err(ResolutionRefusal::NoScan);
    }
    Ok(Resolution { state: ResolutionState::Certified, scans, ..resolution.clone() })
}

/// Applies a recount of the motion. If the motion did not pass after all, the resolution becomes void; its page stays
/// and says so.
/// If it still passed, the signed paper shows outdated numbers, so it must be certified again.
pub fn apply_recount(resolution: &Resolution, count: &MotionVoteCount) -> Result<Resolution, ResolutionRefusal> {
    if count.motion != resolution.motion || count.corrects != Some(resolution.count) {
        return Err(ResolutionRefusal::OldCount);
    }
    let state = match (resolution.state, count.outcome) {
        (ResolutionState::Void, _) => return Err(ResolutionRefusal::Void),
        (_, VoteOutcome::Passed) => ResolutionState::Recorded,
        (_, VoteOutcome::NotPassed | VoteOutcome::NoQuorum) => ResolutionState::Void,
    };
    Ok(Resolution { state, count: count.id, scans: Vec::new(), ..resolution.clone() })
}

/// Advances a matter to `Decided` after a resolution. It passes through any earlier states that nobody recorded,
/// because a body has already met about it. A matter that is already decided or posted stays unchanged.
pub fn mark_matter_decided(matter: &Matter) -> Result<Matter, MatterRefusal> {
    const WAY: [DecisionStageState; 3] =
        [DecisionStageState::Topic, DecisionStageState::Deliberated, DecisionStageState::Decided];
    match matter.plan {
        DecisionStageState::Decided | DecisionStageState::Posted if matter.merged_into.is_none() => Ok(matter.clone()),
        // It was closed after its meeting had been called, and that does not undo the vote.
        DecisionStageState::Closed => mark_matter_decided(&matter.advance_to_state(DecisionStageState::Topic)?),
        DecisionStageState::Sorted
        | DecisionStageState::Answered
        | DecisionStageState::Topic
        | DecisionStageState::Deliberated => {
            let mut matter = matter.clone();
            for to in WAY {
                if to > matter.plan {
                    matter = matter.advance_to_state(to)?;
                }
            }
            Ok(matter)
        }
        _ => matter.advance_to_state(DecisionStageState::Decided),
    }
}

/// Moves a matter back to a state before its decision, after the decision became void or an objection sent it to
/// another meeting.
pub fn revert_matter_decision(matter: &Matter) -> Result<Matter, MatterRefusal> {
    match matter.plan {
        DecisionStageState::Decided | DecisionStageState::Posted => {
            matter.advance_to_state(DecisionStageState::Deliberated)
        }
        DecisionStageState::Disclosed | DecisionStageState::Closed => {
            matter.advance_to_state(DecisionStageState::Topic)
        }
        _ => Ok(matter.clone()),
    }
}

str_enum! {
    pub enum PaymentVerdict = "ruling" {
        Pay = "pay",
        Hold = "hold",
    }
}

/// The township's word on what is still owed under an overturned resolution. It lets nobody go on with the work.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PaymentRuling {
    pub verdict: PaymentVerdict,
    pub reason: String,
}

impl Resolution {
    pub fn rule_on_payments(&self, ruling: PaymentRuling) -> Result<Self, ResolutionRefusal> {
        self.check_step(ResolutionStep::RuleOnPayments)?;
        Ok(Self { ruling: Some(ruling), ..self.clone() })
    }

    pub fn correct_deadline(&self, day: Day, today: Day) -> Result<Self, RevisionRefusal> {
        if self.deadline.is_some_and(|old| old < today && old < day) {
            return Err(RevisionRefusal::HidesLateness);
        }

        Ok(Self { deadline: Some(self.check_own_day(day)?), ..self.clone() })
    }

    /// A new period for objections would let the one who is late have it annulled.
    pub fn check_posting_may_restart(&self, posted_until: Day, today: Day) -> Result<(), ResolutionRefusal> {
        if posted_until < today && self.deadline.is_some_and(|day| day < today) {
            Err(ResolutionRefusal::Overdue)
        } else {
            Ok(())
        }
    }

    pub fn correct_first_day(&self, day: Day) -> Result<Self, RevisionRefusal> {
        crate::revision::check_day_between(day, self.resolved_on, self.deadline.unwrap_or(day.max(self.resolved_on)))?;

        Ok(Self { effective_on: self.check_own_day(day)?, ..self.clone() })
    }

    fn check_own_day(&self, day: Day) -> Result<Day, RevisionRefusal> {
        crate::revision::check_day_between(day, self.resolved_on, self.resolved_on.plus_years(CORRECTED_DAY_YEARS_MAX))
    }

    pub fn payment_verdict(&self) -> Option<PaymentVerdict> {
        self.ruling.as_ref().map(|one| one.verdict)
    }

    /// Once an objection has sent it back, its posting changes only to tell of a recount.
    pub fn check_posting_correctable(&self, is_recounted: bool) -> Result<(), ResolutionRefusal> {
        if self.ground.holds() || self.state == ResolutionState::Void || is_recounted {
            Ok(())
        } else {
            Err(ResolutionRefusal::Reopened)
        }
    }
}

pub struct ResolutionWaitContext {
    /// Whether the matter is decided and the resolution has not been posted yet.
    pub unposted: bool,
    /// Whether it is overturned, and unfinished works or a begun dividend rest on it.
    pub has_open_payments: bool,
}

impl Waits for Resolution {
    type Known = ResolutionWaitContext;

    fn waits(&self, ResolutionWaitContext { unposted, has_open_payments }: &ResolutionWaitContext) -> Vec<PendingTask> {
        let duty = |kind| {
            PendingTask::new_staff_task(kind, self.place)
                .with_matter(self.matter)
                .with_detail(&self.bare_text)
                .with_pending_since_day(self.resolved_on)
        };
        let mut waits = duty(PendingTaskKind::Post)
            .with_due_day(self.resolved_on)
            .into_vec_if(*unposted && self.allows(ResolutionStep::Post));
        waits.extend(
            duty(PendingTaskKind::Certify)
                .with_visibility(PendingTaskVisibility::Staff)
                .into_vec_if(self.state == ResolutionState::Recorded && self.allows(ResolutionStep::Certify)),
        );
        waits.extend(
            duty(PendingTaskKind::PaymentsRule)
                .into_vec_if(*has_open_payments && self.payment_verdict() != Some(PaymentVerdict::Pay)),
        );
        waits
    }
}

impl Auditable for Resolution {
    const NOUN: EntityKind = EntityKind::Resolution;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("matter", self.matter);
        sheet.write_id("place", self.place);
        sheet.write_id("meeting", self.meeting);
        sheet.write_id("motion", self.motion);
        sheet.write_id("count", self.count);
        sheet.write_text_digest("text", &self.bare_text);
        sheet.write_text_digest("who_acts", &self.who_acts);
        // Log `sum` only if present, so that audit log entries that predate it still verify.
        if let Some(sum) = self.sum {
            sheet.write_money("sum", sum);
        }
        sheet.write_optional_day("deadline", self.deadline);
        sheet.write_day("resolved_on", self.resolved_on);
        sheet.write_day("effective_on", self.effective_on);
        sheet.write_enum("state", self.state);
        let scans: Vec<String> = self.scans.iter().map(ToString::to_string).collect();
        sheet.write_optional_unsalted_str("scans", (!scans.is_empty()).then(|| scans.join(" ")).as_deref());
        sheet.write_timestamp("created_at", self.created_at);
        if let Some(ruling) = &self.ruling {
            sheet.write_enum("ruling", ruling.verdict);
            sheet.write_text_digest("ruling_reason", &ruling.reason);
        }
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["text", "who_acts", "ruling_reason"])
    }
}

impl Public for Resolution {
    fn public(&self) -> Option<SearchListing> {
        let listing = SearchResultHeading::new(SearchListingKind::Resolution, self.resolved_on)
            .with_place(self.place)
            .into_child_listing(self.matter);
        Some(
            listing
                .with_searchable_texts([&self.bare_text, &self.who_acts])
                .unindexed_unless(self.state != ResolutionState::Void),
        )
    }
}

pub fn filter_valid_resolutions(resolutions: &[Resolution]) -> Vec<Resolution> {
    resolutions.iter().filter(|one| one.ground.holds()).cloned().collect()
}

#[cfg(test)]
mod tests {
    use super::super::prior_step;
    use super::super::trial::{self, demo_rules_on, fixed_now, parse_day, test_id};
    use super::*;
    use crate::refusal::{RefusalMessageValue, Refuse};
    use crate::rules::DecisionBody;
    use crate::states;
    use crate::token::StrEnum;

    fn resolved() -> ResolutionInput {
        ResolutionInput {
            text: "修西巷水泥路180米，两边做排水沟。".into(),
            who_acts: "村委会牵头，理事会施工".into(),
            sum: None,
            deadline: Some(parse_day("2026-06-30")),
            effective_on: None,
        }
    }

    fn make(
        in_favour: i64,
        gaps: &[MissingPriorStep],
        resolved: ResolutionInput,
    ) -> Result<Resolution, ResolutionRefusal> {
        let (meeting, motion, count) = trial::meeting_with_vote(in_favour);
        create_resolution_from_motion(&meeting, &motion, &count, gaps, resolved, test_id(70), fixed_now())
    }

    #[test]
    fn a_passed_motion_becomes_a_resolution_that_is_recorded_and_not_certified() {
        let resolution = make(35, &[], resolved()).unwrap();
        assert_eq!((resolution.state, resolution.scans.as_slice()), (ResolutionState::Recorded, &[][..]));
        assert_eq!(resolution.effective_on, parse_day("2026-04-12"));
        assert_eq!(resolution.effective_on, parse_day("2026-04-12"));
        assert_eq!(certify_with_scans(&resolution, Vec::new()), Err(ResolutionRefusal::NoScan));
        let certified = certify_with_scans(&resolution, vec![test_id(80), test_id(81)]).unwrap();
        assert_eq!(
            (certified.state, certified.scans.as_slice()),
            (ResolutionState::Certified, &[test_id(80), test_id(81)][..])
        );
        // Every page stands in the record: to take one away is to alter it.
        let stands = |of: &Resolution| {
            let mut none = |_| None;
            let mut sheet = AuditFieldWriter::new(&mut none);
            of.facts(&mut sheet);
            sheet.finish().get("scans").cloned()
        };
        let first = Resolution { scans: vec![test_id(80)], ..certified.clone() };
        assert_ne!(stands(&certified), stands(&first));
    }

    #[test]
    fn a_motion_that_did_not_pass_becomes_nothing() {
        let refusal = make(19, &[], resolved()).unwrap_err();
        assert_eq!(refusal, ResolutionRefusal::NotPassed { outcome: Some(VoteOutcome::NotPassed) });
    }

    #[test]
    fn a_missing_step_stands_in_the_way_by_name() {
        let required = demo_rules_on("2026-04-12").required_preliminary_steps(DecisionBody::VillagersAssembly);
        let gaps = prior_step::list_missing_steps(&required, &[], parse_day("2026-04-12"));
        let refusal = make(35, &gaps, resolved()).unwrap_err();
        assert_eq!(refusal.rule(), Some("X-VA-step-1"));
        assert_eq!(
            refusal.values(),
            [("body", RefusalMessageValue::Word("step-body-branch".into())), ("missing", RefusalMessageValue::Int(3))]
        );
    }

    #[test]
    fn it_binds_and_is_done_not_before_it_was_resolved() {
        let early = ResolutionInput { deadline: Some(parse_day("2026-04-11")), ..resolved() };
        assert_eq!(make(35, &[], early), Err(ResolutionRefusal::Deadline { resolved_on: parse_day("2026-04-12") }));
        let early = ResolutionInput { effective_on: Some(parse_day("2026-04-11")), ..resolved() };
        assert_eq!(make(35, &[], early), Err(ResolutionRefusal::Effective { resolved_on: parse_day("2026-04-12") }));
    }

    #[test]
    fn a_meeting_that_failed_resolves_nothing() {
        let (meeting, motion, count) = trial::meeting_with_vote(35);
        for state in [MeetingState::FailedQuorum, MeetingState::FailedNotice, MeetingState::Cancelled] {
            let meeting = Meeting { state, ..meeting.clone() };
            let result =
                create_resolution_from_motion(&meeting, &motion, &count, &[], resolved(), test_id(70), fixed_now());
            assert_eq!(result, Err(ResolutionRefusal::Meeting { state }));
        }
    }

    #[test]
    fn a_recount_makes_it_void_or_asks_for_the_paper_again() {
        let resolution = certify_with_scans(&make(35, &[], resolved()).unwrap(), vec![test_id(80)]).unwrap();
        let (_, _, first) = trial::meeting_with_vote(35);
        let recounted =
            |outcome| MotionVoteCount { id: test_id(51), turn: 2, corrects: Some(first.id), outcome, ..first.clone() };
        let still = apply_recount(&resolution, &recounted(VoteOutcome::Passed)).unwrap();
        assert_eq!((still.state, still.scans.len(), still.count), (ResolutionState::Recorded, 0, test_id(51)));
        let void = apply_recount(&resolution, &recounted(VoteOutcome::NotPassed)).unwrap();
        assert_eq!(void.state, ResolutionState::Void);
        assert_eq!(certify_with_scans(&void, vec![test_id(81)]), Err(ResolutionRefusal::Void));
        assert_eq!(apply_recount(&resolution, &first), Err(ResolutionRefusal::OldCount));
    }

    fn matter(plan: DecisionStageState) -> Matter {
        let number = crate::lifecycle::code::PublicNumber::parse("ZX-2026-017").unwrap();
        let place = trial::test_place();
        let open = crate::lifecycle::matter::create_public_matter(
            test_id(20),
            place,
            "西巷路",
            &[],
            number,
            parse_day("2026-04-01"),
        )
        .unwrap();
        Matter { plan, ..open }
    }

    #[test]
    fn a_resolution_brings_its_matter_to_decided_from_wherever_it_was_heard() {
        use DecisionStageState::{Answered, Closed, Decided, Deliberated, Disclosed, Posted, Sorted, Topic};
        for plan in [Sorted, Answered, Topic, Deliberated, Decided, Disclosed, Closed] {
            assert_eq!(mark_matter_decided(&matter(plan)).unwrap().plan, Decided, "{plan:?}");
        }
        assert_eq!(mark_matter_decided(&matter(Posted)).unwrap().plan, Posted);
        let merged = Matter { merged_into: Some(test_id(21)), ..matter(Posted) };
        assert_eq!(mark_matter_decided(&merged), Err(MatterRefusal::Merged));
    }

    #[test]
    fn a_decision_that_does_not_hold_leaves_its_matter_open_for_another_meeting() {
        use DecisionStageState::{Closed, Decided, Deliberated, Disclosed, Posted, Topic};
        for (from, to) in [
            (Decided, Deliberated),
            (Posted, Deliberated),
            (Disclosed, Topic),
            (Closed, Topic),
            (Deliberated, Deliberated),
        ] {
            assert_eq!(revert_matter_decision(&matter(from)).unwrap().plan, to, "{from:?}");
        }
    }

    #[test]
    fn only_the_last_count_of_its_own_motion_makes_a_resolution() {
        let (meeting, motion, count) = trial::meeting_with_vote(35);
        let old = MotionVoteCount { id: test_id(99), ..count };
        let result = create_resolution_from_motion(&meeting, &motion, &old, &[], resolved(), test_id(70), fixed_now());
        assert_eq!(result, Err(ResolutionRefusal::OldCount));
    }

    #[test]
    fn the_diagram_draws_what_a_resolution_can_do() {
        let first = make(35, &[], resolved()).unwrap();
        let (_, _, count) = trial::meeting_with_vote(35);
        let at = |state| Resolution { state, ..first.clone() };
        let recount = |state, outcome| {
            let again =
                MotionVoteCount { id: test_id(51), turn: 2, corrects: Some(count.id), outcome, ..count.clone() };
            apply_recount(&at(state), &again).map(|one| one.state)
        };
        let steps = states::collect_transitions(
            ResolutionState::ALL,
            &[
                &|s| certify_with_scans(&at(s), vec![test_id(80)]).map(|one| one.state),
                &|s| recount(s, VoteOutcome::Passed),
                &|s| recount(s, VoteOutcome::NotPassed),
                &|s| recount(s, VoteOutcome::NoQuorum),
            ],
        );
        let page = include_str!("../../../../docs/reference/postings.md");
        states::assert_matches_diagram(page, "resolution", ResolutionState::ALL, &[first.state], steps);
    }
}
