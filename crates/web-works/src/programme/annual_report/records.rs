//! The title and the page of each record behind a figure.

use Measure as F;
use app::Locale;
use civic::programme::annual_report::Measure;
use store::programme::annual_report::FigureRecord;

pub use app::programme::report::format_record_title;

/// How many records a sentence of an earlier layout names.
pub(super) const EXAMPLES_MAX: u32 = 3;
const EXAMPLE_CHARS_MAX: usize = 50;

pub(super) fn quote(title: &str, w: &Locale) -> String {
    w.t1("annual-quote", "text", civic::text::truncate(&title.replace('“', "‘").replace('”', "’"), EXAMPLE_CHARS_MAX))
}

pub fn format_record_url(figure: Measure, FigureRecord { page, number, .. }: &FigureRecord) -> String {
    match figure {
        F::Branches | F::ActiveBranches | F::Organisations => format!("/organisations/{page}"),
        F::Bases => format!("/bases/{page}"),
        F::Activities => format!("/activities/{page}/details"),
        F::Programmes | F::TasksDone | F::DroppedTasks | F::OpenTasks => format!("/programmes/{page}"),
        _ if figure.lists_matters() => format!("/m/{number}"),
        F::Talks | F::PanelAdvice | F::UnansweredAdvice | F::PanelDifferences => format!("/talks/{page}"),
        F::Proposals | F::ProposalsAdopted | F::WaitingProposals => format!("/ideas/{page}"),
        F::AdvisedOptions => format!("/m/{number}/options"),
        F::Resolutions => format!("/r/{page}"),
        F::Projects | F::ProjectsAccepted | F::StoppedProjects => format!("/projects/{page}"),
        F::Offers | F::Wants | F::Agreements => format!("/offers/{page}"),
        F::Deliveries => format!("/projects/{page}/book"),
        F::Facilities
        | F::StandingFacilities
        | F::BrokenFacilities
        | F::Faults
        | F::FaultsMended
        | F::UnmendedFaults => format!("/f/{number}"),
        F::Surveys
        | F::SurveySheets
        | F::SurveyThemes
        | F::Satisfaction
        | F::SatisfactionAsked
        | F::SatisfactionAnswers
        | F::Brands => format!("/surveys/{page}"),
        F::Cases => format!("/cases/{page}"),
        F::LatePromises | F::AbandonedPromises => format!("/promises/{page}"),
        F::SplitConversations => format!("/conversations/{page}"),
        F::CoverageNeeded | F::CoverageMet | F::CoverageGaps => format!("/coverage?at={number}"),
        // The other measures have no records.
        _ => String::new(),
    }
}
