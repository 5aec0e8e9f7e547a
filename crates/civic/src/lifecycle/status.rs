//! The one status of a matter, which is also that of its needs. See `docs/reference/status.md`.

use super::matter::{DecisionStageState, Matter};
use super::result::{Ending, Outcome};
use crate::build::doorstep::HouseholdWorksJob;
use crate::build::project::Project;
use crate::decide::meeting::{Meeting, MeetingState};
use crate::decide::objection::{Objection, ObjectionState};
use crate::decide::promise::source::PromiseSourceKind;
use crate::decide::promise::{Promise, PromiseState};
use crate::decide::topic::{Topic, TopicState};
use crate::evaluate::rectification::{Rectification, RectificationState};
use crate::intake::need::{AdoptionDecision, Need, NeedEntryPoint, NeedOutcome, NeedState};
use crate::stage::{Stage, StageState, StageStates};
use crate::str_enum;
use crate::token::StrEnum;

str_enum! {
    /// The six words that pages, files and the API print.
    pub enum StatusWord = "status" {
        New = "new",
        InProgress = "in_progress",
        Referred = "referred",
        Completed = "completed",
        Declined = "declined",
        Stopped = "stopped",
    }
    /// Finer than its word, so that the matter's own task follows from its row.
    #[derive(Default)]
    pub enum Phase = "phase" {
        #[default]
        New = "new",
        Referred = "referred",
        Unanswered = "unanswered",
        ToDiscuss = "to_discuss",
        ToDecide = "to_decide",
        AtWork = "at_work",
        Completed = "completed",
        Declined = "declined",
        Stopped = "stopped",
    }
    pub enum CaveatWord = "caveat" {
        Disputed = "disputed",
        ResolutionVoid = "resolution_void",
        RaisedAgain = "raised_again",
    }
    /// What a reader must know beside the status. It never says whose no it is.
    pub enum Caveat = "caveat-cause" {
        ResolutionVoid = "resolution_void",
        /// A resident said "not yet", and nobody has lifted that.
        ResidentsNo = "residents_no",
        /// Supervision found a fault, and has not passed the job since.
        SupervisionsNo = "supervisions_no",
        /// A fault that an evaluation found is not yet mended and rechecked.
        Rectification = "rectification",
        /// An objection waits for its answer.
        Objection = "objection",
        RaisedAgain = "raised_again",
    }
}

impl Phase {
    pub const fn word(self) -> StatusWord {
        match self {
            Self::New => StatusWord::New,
            Self::Referred => StatusWord::Referred,
            Self::Unanswered | Self::ToDiscuss | Self::ToDecide | Self::AtWork => StatusWord::InProgress,
            Self::Completed => StatusWord::Completed,
            Self::Declined => StatusWord::Declined,
            Self::Stopped => StatusWord::Stopped,
        }
    }

    /// Whether somebody still owes an answer, a decision or work.
    pub const fn is_open(self) -> bool {
        !matches!(self, Self::Completed | Self::Declined | Self::Stopped)
    }

    pub const fn has_failed(self) -> bool {
        matches!(self, Self::Declined | Self::Stopped)
    }
}

impl Caveat {
    pub const fn word(self) -> CaveatWord {
        match self {
            Self::ResolutionVoid => CaveatWord::ResolutionVoid,
            Self::ResidentsNo | Self::SupervisionsNo | Self::Rectification | Self::Objection => CaveatWord::Disputed,
            Self::RaisedAgain => CaveatWord::RaisedAgain,
        }
    }
}

/// The store derives it after each write that concerns the matter. A merged matter has that of its survivor.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct MatterStatus {
    pub phase: Phase,
    pub caveat: Option<Caveat>,
    /// The one stage in which a public matter counts. Upkeep, evaluation and sharing go on after its completion.
    pub stage: Option<Stage>,
}

impl MatterStatus {
    /// Reads the tokens of phase, caveat and stage, with a comma between them.
    pub fn parse(tokens: &str) -> Option<Self> {
        let mut tokens = tokens.split(',');
        Some(Self {
            phase: Phase::parse(tokens.next()?)?,
            caveat: Caveat::parse(tokens.next()?),
            stage: Stage::parse(tokens.next()?),
        })
    }

    pub fn find_stage_in_hand(self) -> Option<Stage> {
        self.stage.filter(|_| self.phase.word() == StatusWord::InProgress)
    }
}

/// The records of a matter, and of those merged into it, that its status and its result follow from.
#[derive(Clone, Debug, Default)]
pub struct StatusFacts {
    pub needs: Vec<Need>,
    pub promises: Vec<Promise>,
    pub projects: Vec<Project>,
    pub jobs: Vec<HouseholdWorksJob>,
    pub topics: Vec<Topic>,
    pub meetings: Vec<Meeting>,
    pub objections: Vec<Objection>,
    pub rectifications: Vec<Rectification>,
    /// Whether the last referral left it with an office of the register.
    pub is_with_office: bool,
}

impl StatusFacts {
    pub fn derive_status(&self, matter: &Matter) -> MatterStatus {
        let ending = self.derive_ending(matter);
        let phase = self.find_owed_phase(matter, ending).unwrap_or_else(|| match ending {
            Some(ending) => self.find_phase_after(matter, ending),
            None if matter.is_public() => self.find_phase_without_ending(matter),
            None => self.find_private_ending(),
        });

        MatterStatus { phase, caveat: self.find_caveat(matter, phase, ending), stage: find_stage(matter, phase) }
    }

    fn list_open_needs(&self) -> impl Iterator<Item = &Need> {
        self.needs.iter().filter(|need| need.is_open())
    }

    /// An errand from a talk has its own line, and does not hold the matter open.
    fn list_own_promises(&self) -> impl Iterator<Item = &Promise> {
        self.promises.iter().filter(|promise| !promise.source.is_errand())
    }

    /// The phase while an answer or work is owed. Work that ended after a need was raised also ends that need's status.
    fn find_owed_phase(&self, matter: &Matter, ending: Option<Ending>) -> Option<Phase> {
        let waiting = || self.list_open_needs().filter(|need| ending.is_none() || came_back(need, ending));
        let owes_answer = waiting().next().is_some();
        let is_referred = waiting().any(|need| self.is_with_office || need.referred_to.is_some());
        let owes_work = self.list_own_promises().any(Promise::is_open)
            || self.projects.iter().any(|project| project.is_public() && !project.has_ended());

        match matter.plan {
            _ if is_referred => Some(Phase::Referred),
            DecisionStageState::Raised if owes_answer => Some(Phase::New),
            _ if owes_work => Some(Phase::AtWork),
            _ => owes_answer.then_some(Phase::Unanswered),
        }
    }

    fn has_coming_meeting(&self) -> bool {
        self.meetings.iter().any(|meeting| meeting.state.is_ahead())
    }

    /// People can take an ended matter up again.
    fn find_phase_after(&self, matter: &Matter, ending: Ending) -> Phase {
        let is_new_topic = |topic: &Topic| topic.state == TopicState::Open && topic.opened >= Some(ending.on);
        let has_met_since = self.meetings.iter().any(|meeting| was_held(meeting) && meeting.held_on > Some(ending.on));
        let is_deciding = (DecisionStageState::Topic..DecisionStageState::Disclosed).contains(&matter.plan);

        match ending.outcome {
            Outcome::Done if is_deciding && !matter.is_small => Phase::ToDecide,
            Outcome::Done => Phase::Completed,
            Outcome::Failed if ending.is_refusal => Phase::Declined,
            Outcome::Failed if matter.plan > DecisionStageState::Deliberated => Phase::Stopped,
            Outcome::Failed if matter.plan == DecisionStageState::Topic && self.topics.iter().any(is_new_topic) => {
                Phase::ToDiscuss
            }
            Outcome::Failed if self.has_coming_meeting() || has_met_since => Phase::ToDecide,
            Outcome::Failed => Phase::Stopped,
        }
    }

    fn find_phase_without_ending(&self, matter: &Matter) -> Phase {
        let is_for_discussion = |need: &Need| match need.outcome() {
            Some(NeedOutcome::Discuss) => true,
            outcome => outcome == Some(NeedOutcome::WillDo) && need.door == NeedEntryPoint::Idea,
        };
        let goes_on = self.needs.is_empty() || self.needs.iter().any(is_for_discussion) || self.has_coming_meeting();
        let was_dropped = self.topics.iter().any(|topic| topic.state == TopicState::Dropped);

        match matter.plan {
            _ if matter.stages.build == StageState::Open => Phase::AtWork,
            DecisionStageState::Closed if was_dropped => Phase::Stopped,
            DecisionStageState::Closed => Phase::Completed,
            DecisionStageState::Disclosed => Phase::AtWork,
            DecisionStageState::Topic => Phase::ToDiscuss,
            DecisionStageState::Deliberated | DecisionStageState::Decided | DecisionStageState::Posted => {
                Phase::ToDecide
            }
            _ if !goes_on => Phase::Completed,
            _ if self.meetings.iter().any(was_held) => Phase::ToDecide,
            _ => Phase::ToDiscuss,
        }
    }

    /// A matter that left public view keeps its promises, but has no result.
    fn find_private_ending(&self) -> Phase {
        let is_given_up = self.list_own_promises().any(|promise| promise.state == PromiseState::GivenUp);

        if self.list_own_promises().any(Promise::is_fulfilled) {
            Phase::Completed
        } else if is_given_up || self.needs.iter().all(|need| need.state == NeedState::Withdrawn) {
            Phase::Stopped
        } else if self.needs.iter().all(|need| need.adoption == Some(AdoptionDecision::NotAdopted)) {
            Phase::Declined
        } else {
            Phase::Completed
        }
    }

    fn find_caveat(&self, matter: &Matter, phase: Phase, ending: Option<Ending>) -> Option<Caveat> {
        let resolutions =
            || self.promises.iter().filter(|promise| promise.source.kind() == PromiseSourceKind::Resolution);
        let have_all_fallen =
            resolutions().next().is_some() && resolutions().all(|promise| promise.state == PromiseState::Void);
        let has_no = |promise: &Promise| promise.state != PromiseState::Void && promise.is_disputed();

        let causes = [
            (Caveat::ResolutionVoid, matter.ground.is_overturned() || (have_all_fallen && phase.is_open())),
            (Caveat::ResidentsNo, self.list_own_promises().any(has_no)),
            (Caveat::SupervisionsNo, self.jobs.iter().any(HouseholdWorksJob::is_doubted)),
            (Caveat::Rectification, self.rectifications.iter().any(|fault| fault.state != RectificationState::Closed)),
            (Caveat::Objection, self.objections.iter().any(|objection| objection.state == ObjectionState::Waiting)),
            (Caveat::RaisedAgain, self.list_open_needs().any(|need| came_back(need, ending))),
        ];
        causes.into_iter().find_map(|(caveat, holds)| holds.then_some(caveat))
    }
}

fn came_back(need: &Need, ending: Option<Ending>) -> bool {
    // A day does not say what came first. A merged need that still waits has had no answer from that work.
    let is_after =
        |ending: Ending| ending.on < need.raised || (ending.on == need.raised && need.state == NeedState::Merged);
    need.is_reopened() || ending.is_some_and(is_after)
}

fn was_held(meeting: &Meeting) -> bool {
    meeting.state == MeetingState::Closed
}

/// Stages overlap, so without this rule the five counts would not add up.
fn find_stage(matter: &Matter, phase: Phase) -> Option<Stage> {
    if !matter.is_public() || phase.has_failed() {
        return None;
    }

    // Upkeep never ends, so it alone does not count once the result is shared.
    let is_lasting_upkeep = |stage| stage == Stage::Manage && matter.stages.share == StageState::Done;
    let is_under_way = |stage: &Stage| matter.stages.get(*stage) == StageState::Open && !is_lasting_upkeep(*stage);
    let last_open = Stage::STAGES_WITH_ENTRY_CONDITIONS.into_iter().rfind(is_under_way);

    let is_decided = matter.plan == DecisionStageState::Disclosed || matter.stages != StageStates::NONE_STARTED;
    let owed_in = if phase == Phase::AtWork && is_decided { Stage::Build } else { Stage::Decide };
    last_open.or(phase.is_open().then_some(owed_in))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lifecycle::matter::tests::{public, raised};

    #[test]
    fn a_matter_counts_in_its_last_open_stage_until_it_fails() {
        use StageState::{Ahead, Done, Open};

        for (phase, [build, manage, evaluate, share], expected) in [
            (Phase::ToDiscuss, [Ahead; 4], Some(Stage::Decide)),
            (Phase::AtWork, [Open, Ahead, Ahead, Ahead], Some(Stage::Build)),
            (Phase::Completed, [Done, Ahead, Ahead, Ahead], None),
            (Phase::Completed, [Done, Open, Open, Ahead], Some(Stage::Evaluate)),
            (Phase::Completed, [Done, Open, Done, Done], None),
            (Phase::Stopped, [Open, Ahead, Ahead, Ahead], None),
        ] {
            let matter = Matter { stages: StageStates { build, manage, evaluate, share }, ..public(1) };
            assert_eq!(find_stage(&matter, phase), expected, "{phase:?} {:?}", matter.stages);
        }
    }

    #[test]
    fn decided_work_counts_as_building_before_it_begins() {
        let disclosed = Matter { plan: DecisionStageState::Disclosed, ..public(1) };

        assert_eq!(StatusFacts::default().derive_status(&disclosed).find_stage_in_hand(), Some(Stage::Build));
        assert_eq!(find_stage(&raised(1), Phase::New), None);
    }
}
