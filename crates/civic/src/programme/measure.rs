//! The one list of what board, report and case count. It counts matters, money and organisations, never persons.

use crate::stage::Stage;
use crate::str_enum;
use crate::time::Day;
use crate::token::StrEnum;
use std::collections::BTreeMap;

/// A need that has waited this long stands under the report's problems, whatever the county's own deadline.
const LONG_WAIT_DAYS: i32 = 30;

str_enum! {
    pub enum AnnualReportSection = "annual-section" {
        Organisation = "organisation",
        Decide = "decide",
        Build = "build",
        Manage = "manage",
        Evaluate = "evaluate",
        Share = "share",
        Problems = "problems",
        NextSteps = "next_steps",
    }
    /// The translation `annual-method-*` defines each.
    pub enum Measure = "annual-figure" {
        Programmes = "programmes",
        Organisations = "organisations",
        Branches = "branches",
        Bases = "bases",
        Activities = "activities",
        TasksDone = "tasks_done",
        Matters = "matters",
        Talks = "talks",
        Proposals = "proposals",
        AdvisedOptions = "advised_options",
        PanelAdvice = "panel_advice",
        Resolutions = "resolutions",
        Projects = "projects",
        ProjectsAccepted = "projects_accepted",
        Offers = "offers",
        Wants = "wants",
        Agreements = "agreements",
        Deliveries = "deliveries",
        Facilities = "facilities",
        Surveys = "surveys",
        Cases = "cases",
        LatePromises = "late_promises",
        AbandonedPromises = "abandoned_promises",
        StoppedProjects = "stopped_projects",
        WaitingProposals = "waiting_proposals",
        DroppedTasks = "dropped_tasks",
        SplitConversations = "split_conversations",
        PanelDifferences = "panel_differences",
        UnansweredAdvice = "unanswered_advice",
        CoverageGaps = "coverage_gaps",
        OpenTasks = "open_tasks",
        DecideHouseholds = "decide_households",
        BuildHouseholds = "build_households",
        ManageHouseholds = "manage_households",
        EvaluateHouseholds = "evaluate_households",
        ShareHouseholds = "share_households",
        ActiveBranches = "active_branches",
        CoverageNeeded = "coverage_needed",
        CoverageMet = "coverage_met",
        MattersAnswered = "matters_answered",
        MattersDecided = "matters_decided",
        MattersDone = "matters_done",
        SurveySheets = "survey_sheets",
        SurveyThemes = "survey_themes",
        ProposalsAdopted = "proposals_adopted",
        GivenMoney = "given_money",
        GivenLabour = "given_labour",
        GivenThings = "given_things",
        LeviedMoney = "levied_money",
        LeviedLabour = "levied_labour",
        Awards = "awards",
        Faults = "faults",
        FaultsMended = "faults_mended",
        Satisfaction = "satisfaction",
        SatisfactionAsked = "satisfaction_asked",
        SatisfactionAnswers = "satisfaction_answers",
        Brands = "brands",
        Jobs = "jobs",
        UnansweredNeeds = "unanswered_needs",
        UnsortedNeeds = "unsorted_needs",
        Waivers = "waivers",
        UnmendedFaults = "unmended_faults",
        Results = "results",
        Failures = "failures",
        Spent = "spent",
        /// Its records are the needs of public matters. `unlisted_part` adds the others.
        Needs = "needs",
        ConfirmedResults = "confirmed_results",
        PrivateNeeds = "private_needs",
        /// This and the following say how things stand today. No report counts them.
        PublicMatters = "public_matters",
        OpenMatters = "open_matters",
        Deciding = "deciding",
        Building = "building",
        Managing = "managing",
        Evaluating = "evaluating",
        Sharing = "sharing",
        FinishedMatters = "finished_matters",
        LateMatters = "late_matters",
        Duties = "duties",
        LateDuties = "late_duties",
        PrivateDuties = "private_duties",
        LatePrivateDuties = "late_private_duties",
        WaitingClaims = "waiting_claims",
        OverdueAnswers = "overdue_answers",
        OverdueSteps = "overdue_steps",
        StandingFacilities = "standing_facilities",
        BrokenFacilities = "broken_facilities",
    }
}

impl AnnualReportSection {
    /// The measures of each of its sentences.
    pub const fn sentences(self) -> &'static [&'static [Measure]] {
        use Measure as M;

        match self {
            Self::Organisation => &[
                &[M::Programmes],
                &[M::TasksDone],
                &[M::Organisations, M::Branches, M::ActiveBranches],
                &[M::CoverageNeeded, M::CoverageMet],
                &[M::Bases],
                &[M::Activities],
            ],
            Self::Decide => &[
                &[M::Needs],
                &[M::Matters, M::MattersAnswered, M::MattersDecided, M::MattersDone],
                &[M::SurveySheets, M::SurveyThemes],
                &[M::Talks],
                &[M::Proposals, M::ProposalsAdopted],
                &[M::AdvisedOptions, M::PanelAdvice],
                &[M::Resolutions, M::DecideHouseholds],
            ],
            Self::Build => &[
                &[M::Results, M::ConfirmedResults, M::Spent],
                &[M::Projects, M::ProjectsAccepted],
                &[M::GivenMoney, M::GivenLabour, M::GivenThings],
                &[M::LeviedMoney, M::LeviedLabour],
                &[M::Awards],
                &[M::Wants, M::Offers, M::Agreements],
                &[M::Deliveries, M::BuildHouseholds],
            ],
            Self::Manage => &[&[M::Facilities], &[M::Faults, M::FaultsMended], &[M::ManageHouseholds]],
            Self::Evaluate => &[
                &[M::Surveys, M::EvaluateHouseholds],
                &[M::Satisfaction, M::SatisfactionAsked, M::SatisfactionAnswers],
                &[M::Brands],
            ],
            Self::Share => &[&[M::ShareHouseholds, M::Jobs], &[M::Cases]],
            Self::Problems => &[
                &[M::UnansweredNeeds],
                &[M::UnsortedNeeds],
                &[M::LatePromises],
                &[M::AbandonedPromises],
                &[M::Failures],
                &[M::StoppedProjects],
                &[M::UnmendedFaults],
                &[M::WaitingProposals],
                &[M::DroppedTasks],
                &[M::SplitConversations],
                &[M::PanelDifferences],
                &[M::UnansweredAdvice],
                &[M::CoverageGaps],
                &[M::Waivers],
            ],
            Self::NextSteps => &[&[M::OpenTasks]],
        }
    }

    pub fn tells(self, measure: Measure) -> bool {
        self.sentences().iter().any(|sentence| sentence.contains(&measure))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    Count,
    Fen,
    QuarterDays,
}

impl Measure {
    pub const fn unit(self) -> Unit {
        match self {
            Self::GivenMoney | Self::LeviedMoney | Self::Awards | Self::Spent => Unit::Fen,
            Self::GivenLabour | Self::LeviedLabour => Unit::QuarterDays,
            _ => Unit::Count,
        }
    }

    /// Whether it says how things stand today, whatever the period.
    pub fn is_state_of_today(self) -> bool {
        self >= Self::PublicMatters
    }

    /// The measures that a report counts.
    pub fn list_reported() -> impl Iterator<Item = Self> {
        Self::ALL.iter().copied().filter(|measure| *measure < Self::PrivateNeeds)
    }

    /// Whether it counts needs that are not public. Such a figure follows the rule for small numbers.
    pub const fn is_private(self) -> bool {
        matches!(self, Self::UnsortedNeeds | Self::PrivateNeeds | Self::PrivateDuties | Self::LatePrivateDuties)
    }

    /// The private records that count in its figure, and stand in no list.
    pub const fn unlisted_part(self) -> Option<Self> {
        match self {
            Self::Needs => Some(Self::PrivateNeeds),
            _ => None,
        }
    }

    /// Whether each row of its list stands for a matter.
    pub const fn lists_matters(self) -> bool {
        matches!(
            self,
            Self::Needs
                | Self::Matters
                | Self::MattersAnswered
                | Self::MattersDecided
                | Self::MattersDone
                | Self::Results
                | Self::ConfirmedResults
                | Self::Failures
                | Self::Spent
                | Self::GivenMoney
                | Self::GivenLabour
                | Self::GivenThings
                | Self::LeviedMoney
                | Self::LeviedLabour
                | Self::Awards
                | Self::Jobs
                | Self::Waivers
                | Self::UnansweredNeeds
        )
    }

    /// The measure of the open matters that count in a stage.
    pub const fn of_open_stage(stage: Stage) -> Self {
        match stage {
            Stage::Decide => Self::Deciding,
            Stage::Build => Self::Building,
            Stage::Manage => Self::Managing,
            Stage::Evaluate => Self::Evaluating,
            Stage::Share => Self::Sharing,
        }
    }

    pub fn counted_stage(self) -> Option<Stage> {
        Stage::ALL.iter().copied().find(|stage| Self::of_open_stage(*stage) == self)
    }

    /// The N of "n of N". Such a part is told even if it is zero.
    pub const fn whole(self) -> Option<Self> {
        match self {
            Self::ActiveBranches => Some(Self::Branches),
            Self::CoverageMet => Some(Self::CoverageNeeded),
            Self::MattersAnswered | Self::MattersDecided | Self::MattersDone => Some(Self::Matters),
            Self::ConfirmedResults => Some(Self::Results),
            Self::ProposalsAdopted => Some(Self::Proposals),
            Self::FaultsMended => Some(Self::Faults),
            Self::SatisfactionAnswers => Some(Self::SatisfactionAsked),
            _ => None,
        }
    }

    /// Whether it counts households. Such a figure is a lower bound, and has no list.
    pub const fn is_lower_bound(self) -> bool {
        matches!(
            self,
            Self::DecideHouseholds
                | Self::BuildHouseholds
                | Self::ManageHouseholds
                | Self::EvaluateHouseholds
                | Self::ShareHouseholds
        )
    }

    /// Whether it counts events, so that the same months of the year before can be counted alike.
    pub fn is_comparable(self) -> bool {
        !self.is_lower_bound()
            && self.whole().is_none()
            && !matches!(
                self,
                Self::Programmes
                    | Self::Branches
                    | Self::Organisations
                    | Self::Bases
                    | Self::CoverageNeeded
                    | Self::SatisfactionAsked
            )
            && !AnnualReportSection::Problems.tells(self)
            && !AnnualReportSection::NextSteps.tells(self)
    }

    /// The day from which a report up to `until` counts it, or before which a waiting need came.
    pub fn first_day(self, until: Day) -> Day {
        match self {
            Self::UnansweredNeeds | Self::UnsortedNeeds => until.plus_days(-LONG_WAIT_DAYS),
            _ => super::annual_report::first_day_of_year(until),
        }
    }

    /// Whether reports from before schema 0474 counted it.
    pub fn is_in_first_layout(self) -> bool {
        self <= Self::ShareHouseholds
    }

    /// Whether reports from before schema 0486 counted it.
    pub fn is_in_second_layout(self) -> bool {
        self <= Self::UnmendedFaults
    }

    /// Whether reports from before schema 0496 counted it.
    pub fn is_in_third_layout(self) -> bool {
        self <= Self::Spent
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CountedFigure {
    pub figure: Measure,
    pub n: i64,
    /// The same months of the year before; zero if the figure is not comparable.
    pub before: i64,
    /// The counts by subject, form of talk or kind of activity, under their tokens.
    pub kinds: BTreeMap<String, i64>,
}

impl CountedFigure {
    pub const fn new(figure: Measure, n: i64) -> Self {
        Self { figure, n, before: 0, kinds: BTreeMap::new() }
    }
}

pub fn encode_figures(all: &[CountedFigure]) -> String {
    let encode = |one: &CountedFigure| {
        let head = format!("{} {} {}", one.figure.as_str(), one.n, one.before);
        one.kinds.iter().fold(head, |text, (kind, n)| format!("{text} {kind}={n}"))
    };

    all.iter().map(encode).collect::<Vec<_>>().join(",")
}

pub fn decode_figures(text: &str) -> Option<Vec<CountedFigure>> {
    let decode_kind = |word: &str| word.split_once('=').and_then(|(kind, n)| Some((kind.to_owned(), n.parse().ok()?)));
    let decode = |part: &str| {
        let mut words = part.split(' ');
        Some(CountedFigure {
            figure: Measure::parse(words.next()?)?,
            n: words.next()?.parse().ok()?,
            before: words.next()?.parse().ok()?,
            kinds: words.map(decode_kind).collect::<Option<_>>()?,
        })
    };

    text.split_terminator(',').map(decode).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_measure_is_told_once_and_a_part_follows_its_whole() {
        let sentences: Vec<_> = AnnualReportSection::ALL.iter().flat_map(|one| one.sentences()).collect();

        for measure in Measure::list_reported() {
            let own: Vec<_> = sentences.iter().filter(|one| one.contains(&measure)).collect();
            assert_eq!(own.len(), 1, "{measure:?}");
            assert!(measure.whole().is_none_or(|whole| own[0].contains(&whole)), "{measure:?}");
        }
    }

    #[test]
    fn released_figures_keep_their_text() {
        for text in ["", "matters 3 1,talks 2 0", "talks 5 0 evening=2 yard=3"] {
            assert_eq!(encode_figures(&decode_figures(text).unwrap()), text);
        }
    }
}
