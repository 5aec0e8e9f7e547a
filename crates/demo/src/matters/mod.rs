//! Plans the demo county's matters: which story happens where, how far it gets, and when it began. Every state that a
//! user can encounter occurs at least once.

pub(super) mod past;

use super::base_data::SHOWCASE_VILLAGE_ABBREVIATION as SHOWN_VILLAGE;
use super::build::ProjectProgress;
use super::corpus::narrative::{MatterNarrative, VillageObjectWithProblem, list_problems_for_terrain};
use super::corpus::place::TOWNSHIPS;
use super::corpus::story::{DemoStory, VillageTerrain};
use super::corpus::{all_stories, stories_for_terrain};
use super::formal_meeting::{MeetingPlan, MeetingSimulation, NonSupportingVoteCounts};
use super::matter_run::{DiscussionPointsSettled, MatterSimulation, NeedSubmissionChannel, ReplyKind};
use super::sheet::StoredMedia;
use super::size::DemoCountySize;
use super::tour::{self, DemoTour};
use super::works::ProjectOutcome;
use super::world::{CountyModel, Hamlet, Village};
use super::write_queue::WriteQueue;
use super::{after_school, build};
use anyhow::{Context, Result};
use civic::decide::meeting::InformalMeetingFormat;
use civic::decide::motion::{BallotMode, Motion, MotionVoteCount};
use civic::decide::objection::{ObjectionChannel, ObjectionOutcome};
use civic::decide::posting::PublicNotice;
use civic::decide::prior_step::PriorStep;
use civic::decide::resolution::Resolution;
use civic::intake::need::TriageDecision;
use civic::rules::{DecisionBody, VoteCountingMode};
use civic::time::Day;
use std::collections::BTreeMap;
use std::iter::{Copied, Cycle};
use std::slice::Iter;

/// The state in which a generated matter ends up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum MatterScenario {
    /// The need has just been raised.
    Raised,
    /// The need's answer is due today (or on the next working day).
    DueToday,
    /// The need is not triaged yet, and the committee's answer is overdue.
    RaisedLate,
    /// The need was withdrawn before anybody handled it.
    TakenBack,
    /// The need is triaged and awaits its answer.
    Sorted,
    /// The need is triaged, and its answer is overdue.
    SortedLate,
    /// The need was raised twice and merged, and awaits its answer.
    Merged,
    /// The request was fulfilled at once, answered and closed.
    Done,
    /// The need is answered, but the matter is not closed.
    Answered,
    /// Raised through the given channel and answered some days ago; the answer was delivered on the matching channel.
    Heard(NeedSubmissionChannel),
    /// The need was answered today, and the answer is not delivered yet.
    Unbrought,
    /// The need was referred to an office.
    HandedOn,
    /// The request was declined, with a reason.
    Refused,
    /// A private dispute at the given step: 0 triaged, 1 answered, 2 closed.
    Mediation(u8),
    /// A complaint, with the same steps as `Mediation`.
    Legal(u8),
    /// A draft topic.
    Draft,
    /// An open topic.
    Topic,
    Dropped,
    /// An informal meeting (talk) is announced for this many days ahead.
    TalkAhead(i32),
    /// An informal meeting (talk) was postponed.
    TalkPutOff,
    /// An informal meeting (talk) was cancelled.
    TalkOff,
    /// An informal meeting (talk) of the given form was held.
    Talked(InformalMeetingFormat),
    /// A draft meeting.
    Prepared(DecisionBody),
    /// A meeting is called for this many days ahead.
    Called(DecisionBody, i32),
    /// A meeting that is in progress right now.
    GoingOn,
    /// A postponed meeting.
    PutOff,
    /// A meeting that was postponed, called again and held, and whose motion passed.
    PutOffAndHeld,
    /// A cancelled meeting.
    CalledOff,
    /// A meeting without a quorum.
    TooFew,
    /// The first meeting had no quorum; it was reconvened and the motion passed.
    TooFewAndAgain,
    /// The meeting was held on paper, after a notice that was too short.
    ShortNotice,
    /// The meeting's notice did not reach everybody, so the meeting was reconvened.
    NoticeMissed,
    /// The motion was voted down.
    VotedDown,
    /// The vote was a tie.
    Tie,
    /// So many attendees left before the vote that nothing was decided.
    LeftEarly,
    /// The motion passed, but the photo of the signed sheet is missing.
    Recorded(DecisionBody),
    /// The motion passed, and the photo of the signed sheet is attached.
    Certified(DecisionBody),
    /// Decided by secret ballot on paper.
    Secret,
    /// A recount corrected a number, and the resolution remains valid.
    Recounted,
    /// A recount showed that the motion did not pass.
    RecountedVoid,
    /// The meeting was held on paper last week and has been entered since.
    OnPaper(DecisionBody),
    /// The resolution was posted this many days ago.
    Posted(DecisionBody, i32),
    /// The resolution was posted this many days ago and has an objection.
    Objected(i32, ObjectionScenario),
    /// The resolution was posted this many days ago and corrected; the flag says whether the correction is substantive.
    Corrected(i32, bool),
    /// An objection was upheld, so the matter goes to a meeting again.
    Upheld,
    /// The resolution's public notice period is over.
    Disclosed(DecisionBody),
    /// The public notice period is over, and the matter is closed.
    Closed(DecisionBody),
    /// The committee opened the matter itself, and its public notice period is over.
    Own(DecisionBody),
    /// The decided works have come this far.
    Works(DecisionBody, ProjectProgress),
    /// The showcase matter about a flooded lane, generated in `tour.rs`.
    Tour,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ObjectionScenario {
    /// The objection awaits an answer.
    Waiting,
    /// The answer is overdue.
    Late,
    /// The objection was answered, and nothing changed.
    Stays,
    /// The objection was answered and led to a change.
    Changed,
}

/// The days from raising the need to giving notice of the meeting.
const DAYS_FROM_NEED_TO_MEETING_NOTICE: i32 = 13;

/// The days from a meeting's notice to the meeting itself.
fn meeting_notice_period_days(body: DecisionBody) -> i32 {
    match body {
        DecisionBody::VillagersAssembly
        | DecisionBody::ResidentsAssembly
        | DecisionBody::CollectiveAssembly
        | DecisionBody::CollectiveReps => 11,
        DecisionBody::OwnersAssembly => 16,
        DecisionBody::VillagersReps | DecisionBody::ResidentsReps | DecisionBody::GroupMeeting => 4,
    }
}

fn vote_counting_mode_for_body(body: DecisionBody) -> VoteCountingMode {
    match body {
        DecisionBody::VillagersAssembly | DecisionBody::GroupMeeting | DecisionBody::ResidentsAssembly => {
            VoteCountingMode::Household
        }
        DecisionBody::VillagersReps
        | DecisionBody::ResidentsReps
        | DecisionBody::CollectiveAssembly
        | DecisionBody::CollectiveReps => VoteCountingMode::Person,
        DecisionBody::OwnersAssembly => VoteCountingMode::Area,
    }
}

/// The days from raising the need to the meeting.
fn days_from_need_to_meeting(body: DecisionBody) -> i32 {
    DAYS_FROM_NEED_TO_MEETING_NOTICE + meeting_notice_period_days(body)
}

impl MatterScenario {
    /// The minimum age of the matter in days, and the maximum random addition.
    fn matter_age_min_and_spread_days(self) -> (i32, i32) {
        match self {
            Self::Raised => (0, 2),
            // In these scenarios the matter's age follows from the reply deadline instead; see `pick_matter_age_days`.
            Self::DueToday | Self::RaisedLate | Self::SortedLate => (0, 0),
            Self::TakenBack => (12, 60),
            Self::Sorted => (2, 2),
            Self::Merged => (3, 1),
            Self::Done => (11, 75),
            Self::Answered => (4, 60),
            Self::Heard(_) => (8, 30),
            Self::Unbrought => (3, 0),
            Self::HandedOn => (5, 60),
            Self::Refused => (5, 70),
            Self::Mediation(step) | Self::Legal(step) => (3 + 6 * i32::from(step), 20),
            Self::Draft => (7, 4),
            Self::Topic => (7, 10),
            Self::Dropped => (20, 40),
            Self::TalkAhead(_) | Self::TalkPutOff => (10, 4),
            Self::TalkOff => (16, 20),
            Self::Talked(_) => (11, 22),
            Self::Prepared(_) => (15, 5),
            Self::Called(body, ahead) => (days_from_need_to_meeting(body) - ahead, 0),
            Self::GoingOn => (days_from_need_to_meeting(DecisionBody::GroupMeeting), 0),
            Self::PutOff | Self::CalledOff => (days_from_need_to_meeting(DecisionBody::GroupMeeting) + 1, 3),
            Self::TooFew | Self::ShortNotice | Self::LeftEarly | Self::VotedDown | Self::Tie => {
                (days_from_need_to_meeting(DecisionBody::GroupMeeting) + 3, 40)
            }
            Self::PutOffAndHeld | Self::TooFewAndAgain | Self::NoticeMissed => {
                (days_from_need_to_meeting(DecisionBody::GroupMeeting) + 12, 30)
            }
            Self::Recorded(body) | Self::Certified(body) => (days_from_need_to_meeting(body) + 2, 2),
            Self::Secret => (days_from_need_to_meeting(DecisionBody::GroupMeeting) + 3, 3),
            Self::Recounted | Self::RecountedVoid => (days_from_need_to_meeting(DecisionBody::GroupMeeting) + 6, 5),
            Self::OnPaper(body) => (days_from_need_to_meeting(body) + 6, 0),
            Self::Posted(body, days) => (days_from_need_to_meeting(body) + 2 + days, 0),
            Self::Objected(days, _) | Self::Corrected(days, _) => {
                (days_from_need_to_meeting(DecisionBody::GroupMeeting) + 2 + days, 0)
            }
            Self::Upheld => (days_from_need_to_meeting(DecisionBody::GroupMeeting) + 12, 10),
            Self::Disclosed(body) | Self::Own(body) => {
                (days_from_need_to_meeting(body) + 19, 92 - days_from_need_to_meeting(body) - 19)
            }
            Self::Closed(body) => (days_from_need_to_meeting(body) + 26, 92 - days_from_need_to_meeting(body) - 26),
            Self::Works(..) => (80, 12),
            Self::Tour => (tour::TOUR_MATTER_STARTED_DAYS_AGO, 0),
        }
    }

    /// Whether the scenario needs a hamlet large enough to hold a meeting.
    fn needs_meeting(self) -> bool {
        !matches!(
            self,
            Self::Raised
                | Self::DueToday
                | Self::RaisedLate
                | Self::TakenBack
                | Self::Sorted
                | Self::SortedLate
                | Self::Merged
                | Self::Done
                | Self::Answered
                | Self::Heard(_)
                | Self::Unbrought
                | Self::HandedOn
                | Self::Refused
                | Self::Mediation(_)
                | Self::Legal(_)
                | Self::Tour
        )
    }
}

const VILLAGER_GROUP_MEETING: DecisionBody = DecisionBody::GroupMeeting;

/// The scenarios of the showcase village.
const SHOWCASE_VILLAGE_SCENARIOS: &[MatterScenario] = &[
    MatterScenario::Tour,
    MatterScenario::Raised,
    MatterScenario::Raised,
    MatterScenario::DueToday,
    MatterScenario::RaisedLate,
    MatterScenario::TakenBack,
    MatterScenario::Sorted,
    MatterScenario::SortedLate,
    MatterScenario::Merged,
    MatterScenario::Done,
    MatterScenario::Done,
    MatterScenario::Answered,
    MatterScenario::Unbrought,
    MatterScenario::Heard(NeedSubmissionChannel::Message),
    MatterScenario::Heard(NeedSubmissionChannel::Message),
    MatterScenario::Heard(NeedSubmissionChannel::Phone),
    MatterScenario::HandedOn,
    MatterScenario::Refused,
    MatterScenario::Mediation(1),
    MatterScenario::Mediation(0),
    MatterScenario::Legal(1),
    MatterScenario::Draft,
    MatterScenario::Topic,
    MatterScenario::Topic,
    MatterScenario::TalkAhead(0),
    MatterScenario::Talked(InformalMeetingFormat::Yard),
    MatterScenario::Called(VILLAGER_GROUP_MEETING, 0),
    MatterScenario::Called(DecisionBody::VillagersAssembly, 8),
    MatterScenario::GoingOn,
    MatterScenario::TooFewAndAgain,
    MatterScenario::Tie,
    MatterScenario::Recorded(VILLAGER_GROUP_MEETING),
    MatterScenario::Posted(VILLAGER_GROUP_MEETING, 4),
    MatterScenario::Objected(9, ObjectionScenario::Waiting),
    MatterScenario::Disclosed(VILLAGER_GROUP_MEETING),
    MatterScenario::Disclosed(DecisionBody::VillagersReps),
    MatterScenario::Closed(VILLAGER_GROUP_MEETING),
];

/// Scenarios distributed in order over the main town's other villages.
const NEIGHBOUR_VILLAGE_SCENARIOS: &[MatterScenario] = &[
    MatterScenario::Posted(VILLAGER_GROUP_MEETING, 15),
    MatterScenario::Prepared(VILLAGER_GROUP_MEETING),
    MatterScenario::PutOff,
    MatterScenario::PutOffAndHeld,
    MatterScenario::CalledOff,
    MatterScenario::TooFew,
    MatterScenario::ShortNotice,
    MatterScenario::NoticeMissed,
    MatterScenario::VotedDown,
    MatterScenario::LeftEarly,
    MatterScenario::Certified(DecisionBody::VillagersReps),
    MatterScenario::Secret,
    MatterScenario::Recounted,
    MatterScenario::RecountedVoid,
    MatterScenario::OnPaper(VILLAGER_GROUP_MEETING),
    MatterScenario::OnPaper(DecisionBody::VillagersReps),
    MatterScenario::Posted(DecisionBody::VillagersReps, 7),
    MatterScenario::Objected(13, ObjectionScenario::Late),
    MatterScenario::Objected(11, ObjectionScenario::Stays),
    MatterScenario::Objected(8, ObjectionScenario::Changed),
    MatterScenario::Corrected(6, false),
    MatterScenario::Corrected(10, true),
    MatterScenario::Upheld,
    MatterScenario::Own(VILLAGER_GROUP_MEETING),
    MatterScenario::Own(DecisionBody::VillagersReps),
    MatterScenario::Disclosed(DecisionBody::VillagersAssembly),
    MatterScenario::Closed(DecisionBody::VillagersAssembly),
    MatterScenario::TalkAhead(3),
    MatterScenario::TalkPutOff,
    MatterScenario::TalkOff,
    MatterScenario::Talked(InformalMeetingFormat::Evening),
    MatterScenario::Talked(InformalMeetingFormat::Bench),
    MatterScenario::Talked(InformalMeetingFormat::Council),
    MatterScenario::Talked(InformalMeetingFormat::Hearing),
    MatterScenario::Talked(InformalMeetingFormat::Forum),
    MatterScenario::Dropped,
    MatterScenario::Mediation(2),
    MatterScenario::Legal(0),
    MatterScenario::RaisedLate,
    MatterScenario::Raised,
    MatterScenario::Refused,
    MatterScenario::HandedOn,
    MatterScenario::Disclosed(VILLAGER_GROUP_MEETING),
    MatterScenario::Posted(VILLAGER_GROUP_MEETING, 2),
    MatterScenario::Topic,
    MatterScenario::Merged,
    MatterScenario::Done,
];

/// The scenarios of an urban community.
const URBAN_COMMUNITY_SCENARIOS: &[MatterScenario] = &[
    MatterScenario::Disclosed(DecisionBody::ResidentsAssembly),
    MatterScenario::Called(DecisionBody::ResidentsReps, 3),
    MatterScenario::Talked(InformalMeetingFormat::TalkHall),
    MatterScenario::Posted(DecisionBody::OwnersAssembly, 5),
    MatterScenario::Answered,
    MatterScenario::Raised,
];

const fn works(progress: ProjectProgress) -> MatterScenario {
    MatterScenario::Works(VILLAGER_GROUP_MEETING, progress)
}

/// Scenarios cycled over the rest of the county, so that no page is empty and every stage has work in hand.
const REMAINING_VILLAGE_SCENARIOS: &[MatterScenario] = &[
    MatterScenario::Disclosed(VILLAGER_GROUP_MEETING),
    works(ProjectProgress::Ended(ProjectOutcome::Surveyed)),
    MatterScenario::Done,
    works(ProjectProgress::Ended(ProjectOutcome::Claimed)),
    MatterScenario::Talked(InformalMeetingFormat::Yard),
    MatterScenario::Closed(VILLAGER_GROUP_MEETING),
    works(ProjectProgress::Ended(ProjectOutcome::Paid)),
    MatterScenario::Called(VILLAGER_GROUP_MEETING, 2),
    MatterScenario::Disclosed(VILLAGER_GROUP_MEETING),
    works(ProjectProgress::Building),
    works(ProjectProgress::Ended(ProjectOutcome::Claimed)),
    MatterScenario::Refused,
    works(ProjectProgress::Ended(ProjectOutcome::Surveyed)),
    MatterScenario::HandedOn,
    MatterScenario::Topic,
    MatterScenario::Raised,
    works(ProjectProgress::Planned),
    MatterScenario::Done,
    MatterScenario::RaisedLate,
];

/// Weights for drawing further scenarios at random: most matters end quickly, a few go far.
const SCENARIO_WEIGHTS: &[(MatterScenario, usize)] = &[
    (MatterScenario::Raised, 25),
    (MatterScenario::DueToday, 3),
    (MatterScenario::RaisedLate, 6),
    (MatterScenario::TakenBack, 10),
    (MatterScenario::Sorted, 22),
    (MatterScenario::SortedLate, 6),
    (MatterScenario::Merged, 12),
    (MatterScenario::Done, 400),
    (MatterScenario::Answered, 150),
    (MatterScenario::Heard(NeedSubmissionChannel::Message), 12),
    (MatterScenario::Heard(NeedSubmissionChannel::Phone), 12),
    (MatterScenario::Unbrought, 5),
    (MatterScenario::HandedOn, 90),
    (MatterScenario::Refused, 60),
    (MatterScenario::Mediation(0), 3),
    (MatterScenario::Mediation(1), 6),
    (MatterScenario::Mediation(2), 10),
    (MatterScenario::Legal(1), 4),
    (MatterScenario::Draft, 6),
    (MatterScenario::Topic, 14),
    (MatterScenario::Dropped, 8),
    (MatterScenario::TalkAhead(0), 1),
    (MatterScenario::TalkAhead(2), 3),
    (MatterScenario::TalkAhead(6), 2),
    (MatterScenario::TalkPutOff, 1),
    (MatterScenario::TalkOff, 2),
    (MatterScenario::Talked(InformalMeetingFormat::Yard), 10),
    (MatterScenario::Talked(InformalMeetingFormat::Evening), 6),
    (MatterScenario::Talked(InformalMeetingFormat::Bench), 4),
    (MatterScenario::Prepared(VILLAGER_GROUP_MEETING), 2),
    (MatterScenario::Called(VILLAGER_GROUP_MEETING, 1), 1),
    (MatterScenario::Called(VILLAGER_GROUP_MEETING, 3), 2),
    (MatterScenario::PutOffAndHeld, 1),
    (MatterScenario::CalledOff, 1),
    (MatterScenario::TooFew, 2),
    (MatterScenario::TooFewAndAgain, 1),
    (MatterScenario::VotedDown, 4),
    (MatterScenario::Tie, 1),
    (MatterScenario::Recorded(VILLAGER_GROUP_MEETING), 1),
    (MatterScenario::Certified(VILLAGER_GROUP_MEETING), 3),
    (MatterScenario::Certified(DecisionBody::VillagersReps), 1),
    (MatterScenario::Secret, 1),
    (MatterScenario::Recounted, 1),
    (MatterScenario::OnPaper(VILLAGER_GROUP_MEETING), 1),
    (MatterScenario::Posted(VILLAGER_GROUP_MEETING, 1), 2),
    (MatterScenario::Posted(VILLAGER_GROUP_MEETING, 6), 2),
    (MatterScenario::Posted(VILLAGER_GROUP_MEETING, 11), 2),
    (MatterScenario::Posted(DecisionBody::VillagersReps, 9), 1),
    (MatterScenario::Objected(9, ObjectionScenario::Waiting), 1),
    (MatterScenario::Objected(12, ObjectionScenario::Stays), 1),
    (MatterScenario::Objected(10, ObjectionScenario::Changed), 1),
    (MatterScenario::Corrected(8, false), 1),
    (MatterScenario::Disclosed(VILLAGER_GROUP_MEETING), 42),
    (MatterScenario::Disclosed(DecisionBody::VillagersReps), 2),
    (MatterScenario::Closed(VILLAGER_GROUP_MEETING), 24),
    (MatterScenario::Own(VILLAGER_GROUP_MEETING), 6),
];

/// In a village with at most this many matters, each uses a hand-written story while any are left.
const HANDWRITTEN_MATTERS_MAX: usize = 40;

/// The inputs for running one matter's scenario.
struct ScenarioRunner<'w, 'b> {
    book: &'b mut WriteQueue,
    world: &'w CountyModel,
    village: &'w Village,
    hamlet: &'w Hamlet,
    story: &'w MatterNarrative,
    /// How many days ago the matter began.
    began: i32,
    /// Photos of signed sheets.
    scans: &'b [StoredMedia],
}

/// Generates a county's matters, village by village.
pub(super) struct MatterGenerator {
    neighbours: ChainedScenarioIterator,
    elsewhere: Cycle<Copied<Iter<'static, MatterScenario>>>,
    /// How often each story has been used, by slug. The field `often` holds the maximum.
    told_in: BTreeMap<&'static str, usize>,
    often: usize,
    /// Number of matters generated so far.
    pub(super) made: usize,
    /// The identifiers of the showcase "flooded lane" matter, once it is generated.
    pub(super) tour: Option<DemoTour>,
}

type ChainedScenarioIterator =
    std::iter::Chain<Copied<Iter<'static, MatterScenario>>, Copied<Iter<'static, MatterScenario>>>;

impl MatterGenerator {
    pub(super) fn new(size: DemoCountySize) -> Self {
        Self {
            neighbours: NEIGHBOUR_VILLAGE_SCENARIOS.iter().copied().chain(REMAINING_VILLAGE_SCENARIOS.iter().copied()),
            elsewhere: REMAINING_VILLAGE_SCENARIOS.iter().copied().cycle(),
            told_in: BTreeMap::new(),
            often: 1 + size.matters / 2_500,
            made: 0,
            tour: None,
        }
    }

    /// Generates one village's fixed scenarios, plus random ones until the county has `until` matters.
    pub(super) fn generate_village_matters(
        &mut self,
        book: &mut WriteQueue,
        world: &CountyModel,
        village: &Village,
        scans: &[StoredMedia],
        until: usize,
    ) -> Result<()> {
        let neighbours = TOWNSHIPS.first().map_or(1, |main| main.villages.len()).saturating_sub(2).max(1);
        let share = NEIGHBOUR_VILLAGE_SCENARIOS.len().div_ceil(neighbours);
        let mut ways: Vec<MatterScenario> = match (village.main, village.abbreviation.as_str()) {
            (true, SHOWN_VILLAGE) => SHOWCASE_VILLAGE_SCENARIOS.to_vec(),
            (true, "GQ") => URBAN_COMMUNITY_SCENARIOS.to_vec(),
            (true, "SG") => {
                let mut ways: Vec<MatterScenario> = self.neighbours.by_ref().take(share).collect();
                ways.push(MatterScenario::Disclosed(DecisionBody::CollectiveAssembly));
                ways
            }
            (true, _) => self.neighbours.by_ref().take(share).collect(),
            // Every third village has a second matter.
            (false, _) => self.elsewhere.by_ref().take(if self.made.is_multiple_of(3) { 2 } else { 1 }).collect(),
        };
        let deck: usize = SCENARIO_WEIGHTS.iter().map(|(_, often)| often).sum();
        while self.made + ways.len() < until {
            let mut card = book.draw.random_index_below(deck);
            for (way, often) in SCENARIO_WEIGHTS {
                if card < *often {
                    ways.push(*way);
                    break;
                }
                card -= often;
            }
        }
        self.made += ways.len();
        self.run_scenarios(book, world, village, &ways, scans)
    }

    /// Generates a service matter in the showcase village that has reached the last stage.
    pub(super) fn generate_service_matter(
        &mut self,
        book: &mut WriteQueue,
        world: &CountyModel,
        village: &Village,
        scans: &[StoredMedia],
    ) -> Result<()> {
        if !village.main || village.abbreviation.as_str() != SHOWN_VILLAGE {
            return Ok(());
        }
        self.made += 1;
        let story =
            all_stories().find(|story| story.slug == after_school::STORY_SLUG).context("the story of a service")?;
        let hamlet = village.hamlets.get(1).context("a second hamlet")?;
        book.run_with_isolated_rng_and_state(|book| {
            let story = &MatterNarrative {
                title: "活动室办课后照看".to_owned(),
                ..MatterNarrative::from_story(story, &mut book.draw)?
            };
            let mut script = ScenarioRunner { book, world, village, hamlet, story, began: 80, scans };
            let (mut course, resolution) = script.run_until_resolution_disclosed(VILLAGER_GROUP_MEETING)?;
            after_school::generate_scenario(script.book, &mut course, &resolution)?;
            course.name_result(script.book, &story.result_names.of_works);
            Ok(())
        })
    }

    /// Generates one village's matters, oldest first, so that its public numbers rise with time.
    fn run_scenarios(
        &mut self,
        book: &mut WriteQueue,
        world: &CountyModel,
        village: &Village,
        ways: &[MatterScenario],
        scans: &[StoredMedia],
    ) -> Result<()> {
        let all: Vec<&'static DemoStory> =
            stories_for_terrain(village.ground).filter(|story| story.slug != TOUR_STORY_SLUG).collect();
        let mut own: Vec<&'static DemoStory> = book.draw.sample_distinct_items(&all, all.len());
        // Prefer the least used stories, and among them those specific to the village's terrain.
        own.sort_by_key(|story| {
            (self.told_in.get(story.slug).copied().unwrap_or(0), story.ground == VillageTerrain::Any)
        });
        // Skip stories that have already been used the maximum number of times.
        own.retain(|story| self.told_in.get(story.slug).copied().unwrap_or(0) < self.often);
        let mut own = own.into_iter();
        let causes: Vec<VillageObjectWithProblem> = list_problems_for_terrain(village.ground);
        let mut causes = book.draw.sample_distinct_items(&causes, causes.len()).into_iter().cycle();
        let mut planned: Vec<(i32, MatterScenario, MatterNarrative, &Hamlet)> = Vec::new();
        for way in ways {
            let way = adapt_scenario_to_urban_community(*way, village);
            let hamlet = match way {
                MatterScenario::GoingOn => 2,
                // In a sparsely populated village, only the first hamlet can hold a meeting.
                way if way.needs_meeting() && village.has_few_households() => 0,
                _ => book.draw.random_index_below(village.hamlets.len()),
            };
            let hamlet = village.hamlets.get(hamlet).context("a hamlet")?;
            let began = pick_matter_age_days(book, world, village, way)?;
            // With many matters, only some use hand-written stories, so that no village has them all.
            let story = match way {
                MatterScenario::Tour => Some(find_tour_story()?),
                MatterScenario::Works(..) => None,
                _ if ways.len() <= HANDWRITTEN_MATTERS_MAX || book.draw.is_true_with_percent_chance(10) => own.next(),
                _ => None,
            };
            let telling = match story.filter(|story| way != MatterScenario::Merged || story.says.len() > 1) {
                Some(story) => {
                    *self.told_in.entry(story.slug).or_default() += 1;
                    MatterNarrative::from_story(story, &mut book.draw)?
                }
                None => loop {
                    let cause = causes.next().context("something that can be the matter")?;
                    let at = (hamlet.place.name.as_str(), hamlet.homes.len());
                    let month = world.when.days_ago(began).month();
                    let narrative = MatterNarrative::from_object_problem(cause, at, month, &mut book.draw)?;

                    let yuan = narrative.options.first().map_or(0, |chosen| chosen.yuan);
                    if yuan >= build::PROJECT_COST_YUAN_MIN || !matches!(way, MatterScenario::Works(..)) {
                        break narrative;
                    }
                },
            };
            planned.push((began, way, telling, hamlet));
        }
        planned.sort_by_key(|(began, ..)| std::cmp::Reverse(*began));
        for (began, way, story, hamlet) in &planned {
            if *way == MatterScenario::Tour {
                self.tour = Some(tour::generate_tour(book, world, village, story, scans)?);
                continue;
            }
            let script = ScenarioRunner { book, world, village, hamlet, story, began: *began, scans };
            script.run_scenario(*way).with_context(|| format!("{} in {}: {way:?}", story.slug, village.place.name))?;
        }
        Ok(())
    }
}

/// The slug of the demo tour's story: the flooded lane in the first hamlet.
const TOUR_STORY_SLUG: &str = "lane-floods";

/// Adapts a scenario to an urban community, which has no villagers' groups: the residents' assembly meets instead, or
/// in a large community its representatives.
fn adapt_scenario_to_urban_community(way: MatterScenario, village: &Village) -> MatterScenario {
    if village.ground != VillageTerrain::Town {
        return way;
    }
    let all =
        if village.household_count() > 300 { DecisionBody::ResidentsReps } else { DecisionBody::ResidentsAssembly };
    let here = |body| match body {
        VILLAGER_GROUP_MEETING | DecisionBody::VillagersAssembly => all,
        DecisionBody::VillagersReps => DecisionBody::ResidentsReps,
        body => body,
    };
    match way {
        MatterScenario::Prepared(body) => MatterScenario::Prepared(here(body)),
        MatterScenario::Called(body, ahead) => MatterScenario::Called(here(body), ahead),
        MatterScenario::Recorded(body) => MatterScenario::Recorded(here(body)),
        MatterScenario::Certified(body) => MatterScenario::Certified(here(body)),
        MatterScenario::OnPaper(body) => MatterScenario::OnPaper(here(body)),
        MatterScenario::Posted(body, days) => MatterScenario::Posted(here(body), days),
        MatterScenario::Disclosed(body) => MatterScenario::Disclosed(here(body)),
        MatterScenario::Closed(body) => MatterScenario::Closed(here(body)),
        MatterScenario::Own(body) => MatterScenario::Own(here(body)),
        MatterScenario::Works(body, progress) => MatterScenario::Works(here(body), progress),
        MatterScenario::Talked(_) => MatterScenario::Talked(InformalMeetingFormat::TalkHall),
        MatterScenario::Objected(days, _) | MatterScenario::Corrected(days, _) => MatterScenario::Posted(all, days),
        MatterScenario::GoingOn
        | MatterScenario::PutOff
        | MatterScenario::PutOffAndHeld
        | MatterScenario::CalledOff
        | MatterScenario::TooFew
        | MatterScenario::TooFewAndAgain
        | MatterScenario::ShortNotice
        | MatterScenario::NoticeMissed
        | MatterScenario::VotedDown
        | MatterScenario::Tie
        | MatterScenario::LeftEarly
        | MatterScenario::Secret
        | MatterScenario::Recounted
        | MatterScenario::RecountedVoid
        | MatterScenario::Upheld => MatterScenario::Disclosed(all),
        other => other,
    }
}

/// Picks how many days ago a matter began.
fn pick_matter_age_days(
    book: &mut WriteQueue,
    world: &CountyModel,
    village: &Village,
    way: MatterScenario,
) -> Result<i32> {
    let due = |ago: i32| -> Result<Day> {
        let day = world.when.days_ago(ago);
        let rules = world.rules_in_force(&village.path, day);
        let reply = rules.need_reply_period().context("the rule about answers")?;
        Ok(rules.period_end(day, reply.value))
    };
    let late = |by: i32| -> Result<i32> {
        for ago in 0..40 {
            if due(ago)? < world.when.today {
                return Ok(ago.saturating_add(by));
            }
        }
        anyhow::bail!("no answer is ever late")
    };
    Ok(match way {
        // Pick the age at which today is the last day before the answer becomes overdue.
        MatterScenario::DueToday => late(-1)?,
        MatterScenario::RaisedLate | MatterScenario::SortedLate => {
            let by = book.draw.random_int_in_range(0..=3);
            late(by)?
        }
        way => {
            let (least, more) = way.matter_age_min_and_spread_days();
            least.saturating_add(book.draw.random_int_in_range(0..=more.max(0)))
        }
    })
}

impl<'w> ScenarioRunner<'w, '_> {
    /// The day `after` days after the matter began.
    fn day_after_start(&self, after: i32) -> Day {
        self.world.when.days_ago(self.began.saturating_sub(after))
    }

    fn run_scenario(mut self, way: MatterScenario) -> Result<()> {
        match way {
            MatterScenario::Raised | MatterScenario::DueToday | MatterScenario::RaisedLate => {
                self.run_until_need_raised(NeedSubmissionChannel::Anyhow)?;
            }
            MatterScenario::TakenBack => {
                let mut course = self.run_until_need_raised(NeedSubmissionChannel::Visit)?;
                course.withdraw_needs(self.book, self.day_after_start(1))?;
            }
            MatterScenario::Sorted | MatterScenario::SortedLate => {
                let mut course = self.run_until_need_raised(NeedSubmissionChannel::Anyhow)?;
                course.triage_first_need(self.book, self.day_after_start(1), TriageDecision::SelfGovernance)?;
            }
            MatterScenario::Merged => {
                let mut course = self.run_until_need_raised(NeedSubmissionChannel::Visit)?;
                course.raise_duplicate_need(self.book, self.day_after_start(1), NeedSubmissionChannel::Anyhow)?;
                course.triage_first_need(self.book, self.day_after_start(1), TriageDecision::SelfGovernance)?;
                course.merge_duplicates(self.book, self.day_after_start(2))?;
            }
            MatterScenario::Done => {
                let mut course = self.run_until_need_raised(NeedSubmissionChannel::Anyhow)?;
                self.maybe_raise_duplicates(&mut course)?;
                course.triage_first_need(self.book, self.day_after_start(1), TriageDecision::AtOnce)?;
                course.merge_duplicates(self.book, self.day_after_start(1))?;
                course.answer_needs(self.book, self.day_after_start(3), ReplyKind::Yes)?;
                course.name_result(self.book, &self.story.result_names.of_quick_fix);
            }
            MatterScenario::Heard(said) => {
                let mut course = self.run_until_need_raised(said)?;
                course.triage_first_need(self.book, self.day_after_start(1), TriageDecision::AtOnce)?;
                course.answer_needs(self.book, self.day_after_start(3), ReplyKind::Yes)?;
                course.name_result(self.book, &self.story.result_names.of_quick_fix);
            }
            MatterScenario::Unbrought => {
                let mut course = self.run_until_need_raised(NeedSubmissionChannel::Visit)?;
                course.triage_first_need(self.book, self.day_after_start(1), TriageDecision::AtOnce)?;
                course.answer_needs(self.book, self.day_after_start(3), ReplyKind::Yes)?;
            }
            MatterScenario::Answered => {
                self.run_until_need_answered(TriageDecision::SelfGovernance, ReplyKind::Yes)?;
            }
            MatterScenario::HandedOn => {
                self.run_until_need_answered(TriageDecision::Government, ReplyKind::HandedOn)?;
            }
            MatterScenario::Refused => {
                let mut course = self.run_until_need_answered(TriageDecision::Explained, ReplyKind::No)?;
                if self.began > 20 {
                    course.close_matter(self.book, self.day_after_start(15))?;
                }
            }
            MatterScenario::Mediation(step) => {
                self.run_private_case(TriageDecision::Mediation, ReplyKind::Mediation, step)?
            }
            MatterScenario::Legal(step) => {
                self.run_private_case(TriageDecision::LegalChannel, ReplyKind::Legal, step)?
            }
            MatterScenario::Draft => {
                let mut course = self.run_until_need_answered(TriageDecision::SelfGovernance, ReplyKind::Yes)?;
                course.draft_topic(self.book, self.day_after_start(5))?;
            }
            MatterScenario::Topic => {
                self.run_until_topic_opened()?;
            }
            MatterScenario::Dropped => {
                let mut course = self.run_until_topic_opened()?;
                let why = "水利站今年把那条沟一起修了，这件事不用再议。";
                course.drop_topic(self.book, self.day_after_start(12), why)?;
                course.close_matter(self.book, self.day_after_start(13))?;
            }
            MatterScenario::TalkAhead(ahead) => {
                let mut course = self.run_until_topic_opened()?;
                let held = self.world.when.days_ago(ahead.saturating_neg());
                course.announce_informal_meeting(
                    self.book,
                    self.day_after_start(8),
                    held,
                    InformalMeetingFormat::Yard,
                )?;
            }
            MatterScenario::TalkPutOff => {
                let mut course = self.run_until_topic_opened()?;
                let held = self.world.when.days_ago(-2);
                let mut talk = course.announce_informal_meeting(
                    self.book,
                    self.day_after_start(7),
                    held,
                    InformalMeetingFormat::Evening,
                )?;
                course.postpone_informal_meeting(
                    self.book,
                    &mut talk,
                    self.day_after_start(9),
                    "这几天收谷，人凑不齐，过了再定日子",
                )?;
            }
            MatterScenario::TalkOff => {
                let mut course = self.run_until_topic_opened()?;
                let held = self.day_after_start(11);
                let mut talk = course.announce_informal_meeting(
                    self.book,
                    self.day_after_start(7),
                    held,
                    InformalMeetingFormat::Yard,
                )?;
                course.cancel_informal_meeting(
                    self.book,
                    &mut talk,
                    self.day_after_start(9),
                    "两家已经自己说好了，先不开",
                )?;
            }
            MatterScenario::Talked(form) => {
                let mut course = self.run_until_topic_opened()?;
                course.record_informal_meeting(
                    self.book,
                    self.day_after_start(9),
                    form,
                    DiscussionPointsSettled::Some,
                )?;
            }
            MatterScenario::Prepared(body) => {
                let mut course = self.run_until_informal_meeting_held(DiscussionPointsSettled::Some)?;
                let plan = self.meeting_plan(body);
                course.draft_meeting(self.book, plan)?;
            }
            MatterScenario::Called(body, _) => {
                self.run_until_meeting_called(body)?;
            }
            MatterScenario::GoingOn => self.run_ongoing_meeting()?,
            MatterScenario::PutOff => {
                let (mut course, mut gathering, plan, _) = self.run_until_meeting_called(VILLAGER_GROUP_MEETING)?;
                let why = "气象台说当天有大雨，晒谷场坐不住，改日子再通知";
                course.postpone_meeting(self.book, &mut gathering, plan.held.plus_days(-1), why)?;
            }
            MatterScenario::PutOffAndHeld => {
                let (mut course, mut gathering, plan, taken) = self.run_until_meeting_called(VILLAGER_GROUP_MEETING)?;
                let why = "那天有人家办喜事，多半的户去不了";
                course.postpone_meeting(self.book, &mut gathering, plan.held.plus_days(-1), why)?;
                let again = MeetingPlan { notice: plan.held.plus_days(1), held: plan.held.plus_days(6), ..plan };
                course.call_meeting(self.book, &mut gathering, again)?;
                let (motion, count) = self.pass_motion(&mut course, &mut gathering, BallotMode::Hands)?;
                self.create_resolution_from_motion(&mut course, &gathering, &motion, &count, &taken, true)?;
            }
            MatterScenario::CalledOff => {
                let (mut course, mut gathering, plan, _) = self.run_until_meeting_called(VILLAGER_GROUP_MEETING)?;
                let why = "镇里答应先来修这一段，等看了再说";
                course.cancel_meeting(self.book, &mut gathering, plan.held.plus_days(-1), why)?;
            }
            MatterScenario::TooFew => {
                let (mut course, mut gathering, _, _) = self.run_until_meeting_called(VILLAGER_GROUP_MEETING)?;
                course.open_meeting_with_attendance(self.book, &mut gathering, -3)?;
                course.close_meeting(self.book, &mut gathering, 0)?;
            }
            MatterScenario::TooFewAndAgain => {
                let (mut course, mut failed, plan, taken) = self.run_until_meeting_called(VILLAGER_GROUP_MEETING)?;
                course.open_meeting_with_attendance(self.book, &mut failed, -4)?;
                course.close_meeting(self.book, &mut failed, 0)?;
                let again = MeetingPlan { notice: plan.held.plus_days(2), held: plan.held.plus_days(6), ..plan };
                let mut gathering = course.reconvene(self.book, &failed, again.notice)?;
                course.call_meeting(self.book, &mut gathering, again)?;
                let (motion, count) = self.pass_motion(&mut course, &mut gathering, BallotMode::Hands)?;
                self.create_resolution_from_motion(&mut course, &gathering, &motion, &count, &taken, true)?;
            }
            MatterScenario::ShortNotice => {
                let mut course = self.run_until_informal_meeting_held(DiscussionPointsSettled::Some)?;
                let plan = self.meeting_plan(VILLAGER_GROUP_MEETING);
                let plan =
                    MeetingPlan { held: plan.notice.plus_days(1), entered: Some(plan.notice.plus_days(3)), ..plan };
                let mut gathering = course.draft_meeting(self.book, plan)?;
                course.call_meeting_with_short_notice(self.book, &mut gathering, plan)?;
            }
            MatterScenario::NoticeMissed => {
                let (mut course, mut failed, plan, taken) = self.run_until_meeting_called(VILLAGER_GROUP_MEETING)?;
                let why = "坡上八户没有送到通知，开了也不算，重新来";
                course.mark_notice_as_improper(self.book, &mut failed, plan.held.plus_days(-1), why)?;
                let again = MeetingPlan { notice: plan.held, held: plan.held.plus_days(5), ..plan };
                let mut gathering = course.reconvene(self.book, &failed, again.notice)?;
                course.call_meeting(self.book, &mut gathering, again)?;
                let (motion, count) = self.pass_motion(&mut course, &mut gathering, BallotMode::HouseholdSigned)?;
                self.create_resolution_from_motion(&mut course, &gathering, &motion, &count, &taken, true)?;
            }
            MatterScenario::VotedDown => {
                let (mut course, mut gathering, _, _) = self.run_until_meeting_called(VILLAGER_GROUP_MEETING)?;
                course.open_meeting_with_attendance(self.book, &mut gathering, 1)?;
                let mut motion = course.put_motion_to_vote(self.book, &gathering, 1, BallotMode::Hands)?;
                let there = gathering.present_voter_count();
                let hands = NonSupportingVoteCounts { against: there * 2 / 3, abstained: 1, silent: 0, dissent: true };
                course.count_votes(self.book, &gathering, &mut motion, hands)?;
                course.close_meeting(self.book, &mut gathering, 0)?;
            }
            MatterScenario::Tie => {
                let (mut course, mut gathering, _, _) = self.run_until_meeting_called(VILLAGER_GROUP_MEETING)?;
                course.open_meeting_with_attendance(self.book, &mut gathering, 2)?;
                let mut motion = course.put_motion_to_vote(self.book, &gathering, 0, BallotMode::Hands)?;
                let there = gathering.present_voter_count();
                let hands =
                    NonSupportingVoteCounts { against: there / 2, abstained: there % 2, silent: 0, dissent: true };
                course.count_votes(self.book, &gathering, &mut motion, hands)?;
                course.close_meeting(self.book, &mut gathering, 0)?;
            }
            MatterScenario::LeftEarly => {
                let (mut course, mut gathering, _, _) = self.run_until_meeting_called(VILLAGER_GROUP_MEETING)?;
                course.open_meeting_with_attendance(self.book, &mut gathering, 1)?;
                let mut motion = course.put_motion_to_vote(self.book, &gathering, 0, BallotMode::Hands)?;
                course.record_departures(self.book, &mut gathering, 4)?;
                let hands = NonSupportingVoteCounts { against: 1, abstained: 0, silent: 0, dissent: false };
                course.count_votes(self.book, &gathering, &mut motion, hands)?;
                course.close_meeting(self.book, &mut gathering, 0)?;
            }
            MatterScenario::Recorded(body) => {
                self.run_until_resolution_made(body, false)?;
            }
            MatterScenario::Certified(body) => {
                self.run_until_resolution_made(body, true)?;
            }
            MatterScenario::Secret => {
                let (mut course, mut gathering, _, taken) = self.run_until_meeting_called(VILLAGER_GROUP_MEETING)?;
                let (motion, count) = self.pass_motion(&mut course, &mut gathering, BallotMode::Secret)?;
                self.create_resolution_from_motion(&mut course, &gathering, &motion, &count, &taken, true)?;
            }
            MatterScenario::Recounted => {
                let (mut course, gathering, mut motion, count, mut resolution) =
                    self.run_until_resolution_made(VILLAGER_GROUP_MEETING, true)?;
                let why = "唱票时漏看一张，重新点了一遍";
                let hands = NonSupportingVoteCounts { against: 3, abstained: 1, silent: 0, dissent: true };
                let on = self.day_after_start(days_from_need_to_meeting(VILLAGER_GROUP_MEETING) + 3);
                let again = course.recount_votes(self.book, &gathering, &mut motion, &count, hands, on, why)?;
                course.apply_recount(self.book, &mut resolution, &again)?;
            }
            MatterScenario::RecountedVoid => {
                let (mut course, mut gathering, _, taken) = self.run_until_meeting_called(VILLAGER_GROUP_MEETING)?;
                course.open_meeting_with_attendance(self.book, &mut gathering, 2)?;
                let mut motion = course.put_motion_to_vote(self.book, &gathering, 0, BallotMode::Hands)?;
                let there = gathering.present_voter_count();
                let hands =
                    NonSupportingVoteCounts { against: (there - 1) / 2, abstained: 0, silent: 0, dissent: true };
                let count = course.count_votes(self.book, &gathering, &mut motion, hands)?;
                course.close_meeting(self.book, &mut gathering, 0)?;
                let mut resolution = course.make_resolution(self.book, &gathering, &motion, &count, &taken)?;
                let why = "两户举手时站在外面没有数到，当场记录也写了，补数进去";
                let hands = NonSupportingVoteCounts { against: there / 2 + 1, ..hands };
                let on = self.day_after_start(days_from_need_to_meeting(VILLAGER_GROUP_MEETING) + 2);
                let again = course.recount_votes(self.book, &gathering, &mut motion, &count, hands, on, why)?;
                course.apply_recount(self.book, &mut resolution, &again)?;
            }
            MatterScenario::OnPaper(body) => {
                let mut course = self.run_until_informal_meeting_held(DiscussionPointsSettled::Some)?;
                let plan = self.meeting_plan(body);
                let taken = course.record_prior_steps(self.book, body, plan.notice)?;
                let plan = MeetingPlan { entered: Some(plan.held.plus_days(4)), ..plan };
                let mut gathering = course.draft_meeting(self.book, plan)?;
                course.call_meeting(self.book, &mut gathering, plan)?;
                let (motion, count) = self.pass_motion(&mut course, &mut gathering, BallotMode::Signed)?;
                self.create_resolution_from_motion(&mut course, &gathering, &motion, &count, &taken, true)?;
            }
            MatterScenario::Posted(body, _) => {
                self.run_until_resolution_posted(body)?;
            }
            MatterScenario::Objected(days, heard) => self.run_objection_scenario(days, heard)?,
            MatterScenario::Corrected(days, substantial) => {
                let (mut course, gathering, mut posting, _) =
                    self.run_until_resolution_posted(VILLAGER_GROUP_MEETING)?;
                let on = self.world.when.days_ago(days.saturating_sub(3));
                let (more, why) = match substantial {
                    true => ("更正：路面宽度写成了3.5米，会上定的是3米。", "抄的时候写错了，会议记录上是3米"),
                    false => ("更正：联系电话是村部的，不是会长家的。", "电话抄错了一位"),
                };
                course.correct_public_notice(self.book, &gathering, &mut posting, on, more, why, substantial)?;
            }
            MatterScenario::Upheld => {
                let (mut course, gathering, posting, _) = self.run_until_resolution_posted(VILLAGER_GROUP_MEETING)?;
                let on = posting.posted_on.plus_days(4);
                let mut objection =
                    course.raise_objection(self.book, &gathering, &posting, on, ObjectionChannel::Paper)?;
                course.answer_objection(self.book, &mut objection, ObjectionOutcome::ToMeeting, on.plus_days(3))?;
            }
            MatterScenario::Disclosed(body) => {
                let (mut course, resolution) = self.run_until_resolution_disclosed(body)?;
                build::generate_project(self.book, &mut course, &resolution)?;
            }
            MatterScenario::Closed(body) => {
                let (mut course, _) = self.run_until_resolution_disclosed(body)?;
                let (latest, _) = course.advance_clock_to(self.world.when.days_ago(1), 9, 0);
                let day = self.world.when.zone.local_day_of(latest);
                course.close_matter(self.book, day)?;
                past::mark_open_promises_kept(self.book, &mut course, day);
            }
            MatterScenario::Own(body) => {
                let on = self.day_after_start(3);
                let mut course =
                    MatterSimulation::from_committee(self.book, self.world, self.village, self.hamlet, self.story, on)?;
                course.open_topic(self.book, self.day_after_start(5))?;
                course.record_informal_meeting(
                    self.book,
                    self.day_after_start(9),
                    InformalMeetingFormat::Council,
                    DiscussionPointsSettled::Settled,
                )?;
                let (mut course, resolution) = self.hold_meeting_and_disclose_result(course, body)?;
                build::generate_project(self.book, &mut course, &resolution)?;
            }
            MatterScenario::Works(body, progress) => {
                let (mut course, resolution) = self.run_until_resolution_disclosed(body)?;
                let yuan = self.story.options.first().map_or(0, |chosen| chosen.yuan);
                build::generate_project_up_to_state(self.book, &mut course, &resolution, (progress, yuan))?;
            }
            // The showcase "flooded lane" matter is generated separately, in `tour.rs`.
            MatterScenario::Tour => {}
        }
        Ok(())
    }

    fn run_until_need_raised(&mut self, said: NeedSubmissionChannel) -> Result<MatterSimulation<'w>> {
        let on = self.day_after_start(0);
        // Give the two playable residents needs of their own in every state.
        let said = match (said, self.village.elder.is_some()) {
            (NeedSubmissionChannel::Anyhow, true) if self.book.draw.is_true_with_percent_chance(25) => {
                NeedSubmissionChannel::Own
            }
            (NeedSubmissionChannel::Anyhow, true) if self.book.draw.is_true_with_percent_chance(20) => {
                NeedSubmissionChannel::Elder
            }
            _ => said,
        };
        MatterSimulation::from_need(self.book, self.world, self.village, self.hamlet, self.story, on, said)
    }

    /// Occasionally lets other residents raise the same need.
    fn maybe_raise_duplicates(&mut self, course: &mut MatterSimulation<'w>) -> Result<()> {
        if self.story.says.len() > 1 && self.book.draw.is_true_with_percent_chance(35) {
            course.raise_duplicate_need(self.book, self.day_after_start(1), NeedSubmissionChannel::Anyhow)?;
            if self.story.says.len() > 2 && self.book.draw.is_true_with_percent_chance(40) {
                course.raise_duplicate_need(self.book, self.day_after_start(1), NeedSubmissionChannel::Anyhow)?;
            }
        }
        Ok(())
    }

    fn run_until_need_answered(&mut self, sorting: TriageDecision, reply: ReplyKind) -> Result<MatterSimulation<'w>> {
        let mut course = self.run_until_need_raised(NeedSubmissionChannel::Anyhow)?;
        self.maybe_raise_duplicates(&mut course)?;
        course.triage_first_need(self.book, self.day_after_start(1), sorting)?;
        course.merge_duplicates(self.book, self.day_after_start(2))?;
        course.answer_needs(self.book, self.day_after_start(3), reply)?;
        Ok(course)
    }

    fn run_private_case(&mut self, sorting: TriageDecision, reply: ReplyKind, step: u8) -> Result<()> {
        let mut course = self.run_until_need_raised(NeedSubmissionChannel::Private(sorting))?;
        course.triage_first_need(self.book, self.day_after_start(1), sorting)?;
        if step > 0 {
            course.answer_needs(self.book, self.day_after_start(3), reply)?;
        }
        if step > 1 {
            course.close_matter(self.book, self.day_after_start(12))?;
        }
        Ok(())
    }

    fn run_until_topic_opened(&mut self) -> Result<MatterSimulation<'w>> {
        let mut course = self.run_until_need_answered(TriageDecision::SelfGovernance, ReplyKind::Yes)?;
        course.open_topic(self.book, self.day_after_start(5))?;
        Ok(course)
    }

    fn run_until_informal_meeting_held(&mut self, then: DiscussionPointsSettled) -> Result<MatterSimulation<'w>> {
        let mut course = self.run_until_topic_opened()?;
        let form = if self.village.ground == VillageTerrain::Town {
            InformalMeetingFormat::TalkHall
        } else {
            InformalMeetingFormat::Yard
        };
        course.record_informal_meeting(self.book, self.day_after_start(9), form, then)?;
        Ok(course)
    }

    fn meeting_plan(&self, body: DecisionBody) -> MeetingPlan {
        MeetingPlan {
            body,
            mode: vote_counting_mode_for_body(body),
            notice: self.day_after_start(DAYS_FROM_NEED_TO_MEETING_NOTICE),
            held: self.day_after_start(days_from_need_to_meeting(body)),
            minute: if matches!(body, VILLAGER_GROUP_MEETING) {
                super::matter_run::INFORMAL_MEETING_START_MINUTE
            } else {
                9 * 60
            },
            entered: None,
            ad_hoc: None,
        }
    }

    fn run_until_meeting_called(
        &mut self,
        body: DecisionBody,
    ) -> Result<(MatterSimulation<'w>, MeetingSimulation, MeetingPlan, Vec<PriorStep>)> {
        let course = self.run_until_informal_meeting_held(DiscussionPointsSettled::Some)?;
        self.prepare_and_call_meeting(course, body)
    }

    fn prepare_and_call_meeting(
        &mut self,
        mut course: MatterSimulation<'w>,
        body: DecisionBody,
    ) -> Result<(MatterSimulation<'w>, MeetingSimulation, MeetingPlan, Vec<PriorStep>)> {
        let plan = self.meeting_plan(body);
        let taken = course.record_prior_steps(self.book, body, plan.notice)?;
        let mut gathering = course.draft_meeting(self.book, plan)?;
        course.call_meeting(self.book, &mut gathering, plan)?;
        Ok((course, gathering, plan, taken))
    }

    /// Generates a meeting that began half an hour ago and still waits for some households.
    fn run_ongoing_meeting(&mut self) -> Result<()> {
        let mut course = self.run_until_informal_meeting_held(DiscussionPointsSettled::Some)?;
        let (hour, minute) = self.world.when.zone.hour_minute(self.world.when.now);
        let now = i32::from(hour) * 60 + i32::from(minute);
        let plan = MeetingPlan {
            minute: u16::try_from((now - 30).max(0)).unwrap_or(0),
            ..self.meeting_plan(VILLAGER_GROUP_MEETING)
        };
        course.record_prior_steps(self.book, VILLAGER_GROUP_MEETING, plan.notice)?;
        let mut gathering = course.draft_meeting(self.book, plan)?;
        course.call_meeting(self.book, &mut gathering, plan)?;
        course.open_meeting_with_attendance(self.book, &mut gathering, -6)?;
        course.mark_attendance_mistaken(self.book, &mut gathering)?;
        course.put_motion_to_vote(self.book, &gathering, 0, BallotMode::Hands)?;
        Ok(())
    }

    /// Holds the meeting with a quorum and passes a motion.
    fn pass_motion(
        &mut self,
        course: &mut MatterSimulation<'w>,
        gathering: &mut MeetingSimulation,
        mode: BallotMode,
    ) -> Result<(Motion, MotionVoteCount)> {
        // Where votes are also weighted by floor area, all owners attend, so that the quorums by number and by area
        // are both met.
        let beyond =
            if gathering.is_area_weighted() { i64::MAX } else { i64::from(self.book.draw.random_int_in_range(1..=4)) };
        course.open_meeting_with_attendance(self.book, gathering, beyond)?;
        if self.book.draw.is_true_with_percent_chance(20) {
            let mut other = course.put_motion_to_vote(self.book, gathering, 1, mode)?;
            course.withdraw_motion(self.book, gathering, &mut other)?;
        }
        let mut motion = course.put_motion_to_vote(self.book, gathering, 0, mode)?;
        if gathering.present_voter_count() > 8 && self.book.draw.is_true_with_percent_chance(40) {
            course.recuse_attendee(self.book, gathering, &mut motion)?;
        }
        // The collective needs two thirds of all its members, so almost nobody may be against.
        let many = gathering.present_voter_count() / gathering.attendees_per_tolerable_dissenter();
        let silent = i64::from(self.book.draw.random_int_in_range(0..=1)).min(many);
        let hands = NonSupportingVoteCounts {
            against: i64::from(self.book.draw.random_int_in_range(0..=2)).min(many),
            abstained: i64::from(self.book.draw.random_int_in_range(0..=1)).min(many),
            silent: if gathering.is_area_weighted() { 0 } else { silent },
            dissent: true,
        };
        let count = course.count_votes(self.book, gathering, &mut motion, hands)?;
        course.close_meeting(self.book, gathering, 0)?;
        Ok((motion, count))
    }

    fn create_resolution_from_motion(
        &mut self,
        course: &mut MatterSimulation<'w>,
        gathering: &MeetingSimulation,
        motion: &Motion,
        count: &MotionVoteCount,
        taken: &[PriorStep],
        certified: bool,
    ) -> Result<Resolution> {
        let mut resolution = course.make_resolution(self.book, gathering, motion, count, taken)?;
        if certified {
            let scan = self.book.draw.pick_random_item(self.scans)?.clone();
            let on = self.world.when.zone.local_day_of(course.last_event_at()).plus_days(1);
            course.certify_resolution(self.book, &mut resolution, &scan, on)?;
        }
        Ok(resolution)
    }

    fn run_until_resolution_made(
        &mut self,
        body: DecisionBody,
        certified: bool,
    ) -> Result<(MatterSimulation<'w>, MeetingSimulation, Motion, MotionVoteCount, Resolution)> {
        let (mut course, mut gathering, _, taken) = self.run_until_meeting_called(body)?;
        let (motion, count) = self.pass_motion(&mut course, &mut gathering, BallotMode::Hands)?;
        let resolution =
            self.create_resolution_from_motion(&mut course, &gathering, &motion, &count, &taken, certified)?;
        Ok((course, gathering, motion, count, resolution))
    }

    fn run_until_resolution_posted(
        &mut self,
        body: DecisionBody,
    ) -> Result<(MatterSimulation<'w>, MeetingSimulation, PublicNotice, Resolution)> {
        let certified = self.book.draw.is_true_with_percent_chance(80);
        let (mut course, gathering, _, count, resolution) = self.run_until_resolution_made(body, certified)?;
        let on = self.day_after_start(days_from_need_to_meeting(body) + 2);
        let posting = course.post_resolution_notice(self.book, &gathering, &resolution, &count, on)?;
        Ok((course, gathering, posting, resolution))
    }

    fn run_objection_scenario(&mut self, days: i32, heard: ObjectionScenario) -> Result<()> {
        let (mut course, gathering, posting, _) = self.run_until_resolution_posted(VILLAGER_GROUP_MEETING)?;
        let (channel, after) = match heard {
            ObjectionScenario::Late => (ObjectionChannel::Paper, 1),
            ObjectionScenario::Waiting => (ObjectionChannel::Web, days.saturating_sub(2)),
            ObjectionScenario::Stays => (ObjectionChannel::Phone, 3),
            ObjectionScenario::Changed => (ObjectionChannel::Said, 2),
        };
        let on = posting.posted_on.plus_days(after);
        let mut objection = course.raise_objection(self.book, &gathering, &posting, on, channel)?;
        let outcome = match heard {
            ObjectionScenario::Stays => ObjectionOutcome::Stays,
            ObjectionScenario::Changed => ObjectionOutcome::Changed,
            ObjectionScenario::Waiting | ObjectionScenario::Late => return Ok(()),
        };
        course.answer_objection(self.book, &mut objection, outcome, on.plus_days(2))
    }

    fn run_until_resolution_disclosed(&mut self, body: DecisionBody) -> Result<(MatterSimulation<'w>, Resolution)> {
        let course = self.run_until_informal_meeting_held(DiscussionPointsSettled::Settled)?;
        self.hold_meeting_and_disclose_result(course, body)
    }

    fn hold_meeting_and_disclose_result(
        &mut self,
        course: MatterSimulation<'w>,
        body: DecisionBody,
    ) -> Result<(MatterSimulation<'w>, Resolution)> {
        let (mut course, mut gathering, plan, taken) = self.prepare_and_call_meeting(course, body)?;
        let mode = if vote_counting_mode_for_body(body) == VoteCountingMode::Household {
            BallotMode::HouseholdSigned
        } else {
            BallotMode::Signed
        };
        let (motion, count) = self.pass_motion(&mut course, &mut gathering, mode)?;
        let resolution = self.create_resolution_from_motion(&mut course, &gathering, &motion, &count, &taken, true)?;
        let mut posting =
            course.post_resolution_notice(self.book, &gathering, &resolution, &count, plan.held.plus_days(2))?;
        let mut objections = Vec::new();
        if self.story.objection.is_some() && self.book.draw.is_true_with_percent_chance(60) {
            let on = posting.posted_on.plus_days(self.book.draw.random_int_in_range(1..=8));
            let mut objection =
                course.raise_objection(self.book, &gathering, &posting, on, ObjectionChannel::Helper)?;
            course.answer_objection(self.book, &mut objection, ObjectionOutcome::Changed, on.plus_days(3))?;
            objections.push(objection);
        }
        course.end_public_notice_period(self.book, &resolution, &mut posting, &objections)?;
        Ok((course, resolution))
    }
}

fn find_tour_story() -> Result<&'static DemoStory> {
    all_stories().find(|story| story.slug == TOUR_STORY_SLUG).context("the story of the flooded lane")
}
