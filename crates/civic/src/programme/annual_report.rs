//! The year's report of a place or an organisation. The office ticks what it wants told, and every figure comes from the records.
//! It has no deadline and compares only with its own past (AF7, AF8). See `docs/reference/annual-report.md`.

pub use super::measure::{AnnualReportSection, CountedFigure, Measure, decode_figures, encode_figures};
use super::narrative::{Narrative, ReportItem, TOLD_MAX};
use crate::id::{AnnualReportId, MatterId, OrganisationId, PlaceId};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::share::case::CaseStudyState;
use crate::time::Day;
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility, Waits};
use crate::{refusals, text};
use uuid::Uuid;

/// Local documents should stay under 5,000 characters.
pub const REPORT_TEXT_CHARS_MAX: usize = 800;
const REASON_CHARS_MAX: usize = 200;
/// No office must publish a report, so a draft that nobody touches leaves the desk after this many days.
const DRAFT_ON_DESK_DAYS: i32 = 90;

/// The paragraphs of the first six sections.
pub const PARAGRAPH_FIELDS: [&str; 6] =
    ["organisation_text", "decide_text", "build_text", "manage_text", "evaluate_text", "share_text"];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnnualReport {
    pub id: AnnualReportId,
    pub place: PlaceId,
    pub organisation: Option<OrganisationId>,
    /// The report covers 1 January up to this day.
    pub until: Day,
    pub edition: i64,
    pub state: CaseStudyState,
    pub opening: String,
    pub problems: String,
    pub next_steps: String,
    /// `None` in a report from before schema 0474, which keeps the wording that it was published in.
    pub paragraphs: Option<[String; 6]>,
    /// What gets a paragraph. `None` before the first count presets it, and in a report from before schema 0486, which keeps its layout.
    pub told: Option<Vec<ReportItem>>,
    /// Empty without `told`, and in a list of reports.
    pub narrative: Narrative,
    /// Why this edition replaces a published one.
    pub reason: Option<String>,
    pub figures: Vec<CountedFigure>,
    /// The day of the last count, which for a public report is the day of publishing.
    pub counted_on: Day,
    pub version: i64,
}

refusals! {
    #[derive(Copy)]
    pub enum AnnualReportRefusal {
        Month => Invalid("refusal-annual-month").field("month"),
        Published => Conflict("refusal-annual-published"),
        Shorter => Invalid("annual-period-shorter").field("month"),
        NothingToCorrect => Invalid("annual-nothing-to-correct").field("reason"),
        TooMuchTold { max: usize } => Invalid("refusal-annual-too-much-told").field("told").values(max),
    } wraps {
        Text(TextFieldError),
    }
}

pub fn first_day_of_year(day: Day) -> Day {
    Day::new(day.year(), 1, 1).unwrap_or(day)
}

pub fn first_day_of_month(day: Day) -> Day {
    day.plus_days((1 - day.day()).into())
}

/// In January and February, offices report on the year that has ended.
pub fn choose_period_end(today: Day) -> Day {
    if today.month() <= 2 { first_day_of_year(today).plus_days(-1) } else { today }
}

/// Parses `2026-11` as that month's last day. The running month ends today.
pub fn parse_period_end(month: &str, today: Day) -> Result<Day, AnnualReportRefusal> {
    let first = Day::parse(&format!("{month}-01")).filter(|first| *first <= today).ok_or(AnnualReportRefusal::Month)?;
    Ok(first.plus_months(1).plus_days(-1).min(today))
}

impl AnnualReport {
    /// Returns the year's draft, or begins the edition after `last`.
    pub fn continue_or_begin(
        last: Option<&Self>,
        id: AnnualReportId,
        (place, organisation): (PlaceId, Option<OrganisationId>),
        until: Day,
    ) -> Self {
        // The ticks of half a year would tell nothing of the other half.
        let told =
            last.filter(|edition| edition.until.month() == until.month()).and_then(|edition| edition.told.clone());

        match last {
            Some(draft) if !draft.is_public() => Self { until, told, ..draft.clone() },
            _ => Self {
                id,
                place,
                organisation,
                until,
                edition: last.map_or(1, |one| one.edition + 1),
                state: CaseStudyState::Draft,
                opening: String::new(),
                problems: String::new(),
                next_steps: String::new(),
                paragraphs: None,
                told,
                narrative: Narrative::default(),
                reason: None,
                figures: Vec::new(),
                counted_on: until,
                version: 1,
            },
        }
    }

    /// `typed` gives the text of a form field.
    pub fn with_texts<'t>(self, typed: impl Fn(&str) -> &'t str) -> Result<Self, Vec<AnnualReportRefusal>> {
        let mut faults = ValidationErrors::<AnnualReportRefusal>::default();
        let mut parse = |name| {
            let text = text::parse_optional_multiline_text(typed(name), REPORT_TEXT_CHARS_MAX)
                .map_err(TextFieldError::for_field(name));
            faults.take_value_or_add_error(text).flatten().unwrap_or_default()
        };
        let [opening, problems, next_steps] = ["opening", "problems", "next_steps"].map(&mut parse);
        let paragraphs = Some(PARAGRAPH_FIELDS.map(parse));

        let reason = (self.edition > 1)
            .then(|| text::parse_line(typed("reason"), REASON_CHARS_MAX).map_err(TextFieldError::for_field("reason")));
        let reason = faults.take_value_or_add_error(reason.transpose()).flatten();
        faults.into_result(Some(Self { opening, problems, next_steps, paragraphs, reason, ..self }))
    }

    pub fn with_told(self, told: Vec<ReportItem>) -> Result<Self, AnnualReportRefusal> {
        if told.len() > TOLD_MAX {
            return Err(AnnualReportRefusal::TooMuchTold { max: TOLD_MAX });
        }
        Ok(Self { told: Some(told), ..self })
    }

    pub fn find_paragraph(&self, at: usize) -> Option<&str> {
        self.paragraphs.as_ref()?.get(at).map(String::as_str)
    }

    pub fn count(&self, measure: Measure) -> i64 {
        self.figures.iter().find(|one| one.figure == measure).map_or(0, |one| one.n)
    }

    /// Every measure that it counted, zeros too.
    pub fn list_all_figures(&self) -> Vec<CountedFigure> {
        // A report that counted needs keeps that figure even if it is zero.
        let has_all = self.figures.iter().any(|counted| counted.figure == Measure::Needs);
        let counted = Measure::list_reported().filter(|measure| {
            has_all
                || (self.told.is_some() && measure.is_in_third_layout())
                || measure.is_in_first_layout()
                || (self.paragraphs.is_some() && measure.is_in_second_layout())
        });
        counted
            .map(|own| self.figures.iter().find(|one| one.figure == own).cloned().unwrap_or(CountedFigure::new(own, 0)))
            .collect()
    }

    pub fn is_public(&self) -> bool {
        self.state != CaseStudyState::Draft
    }

    pub fn publish(self) -> Result<Self, AnnualReportRefusal> {
        if self.is_public() {
            Err(AnnualReportRefusal::Published)
        } else {
            Ok(Self { state: CaseStudyState::Published, ..self })
        }
    }

    pub fn subject_id(&self) -> Uuid {
        self.organisation.map_or(self.place.uuid(), OrganisationId::uuid)
    }

    /// A shorter period would take the later problems off the list of reports.
    pub fn check_next_edition(editions: &[Self], until: Day, reason: &str) -> Result<(), AnnualReportRefusal> {
        match editions.iter().filter(|one| one.is_public()).map(|one| one.until).max() {
            Some(published) if until < published => Err(AnnualReportRefusal::Shorter),
            None if !reason.trim().is_empty() => Err(AnnualReportRefusal::NothingToCorrect),
            _ => Ok(()),
        }
    }
}

impl Waits for AnnualReport {
    type Known = ();

    /// A leading group drafts a place's report, and only that place's office can publish it. No office above learns of the draft (AF8).
    fn waits(&self, (): &()) -> Vec<PendingTask> {
        PendingTask::new_staff_task(PendingTaskKind::ReportPublish, self.place)
            .with_addressee(PendingTaskAddressee::Office)
            .with_visibility(PendingTaskVisibility::Addressee)
            .with_pending_since_day(self.counted_on)
            .with_last_shown_day(self.counted_on.plus_days(DRAFT_ON_DESK_DAYS))
            .into_vec_if(!self.is_public() && self.organisation.is_none())
    }
}

impl Auditable for AnnualReport {
    const NOUN: EntityKind = EntityKind::AnnualReport;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("place", self.place);
        sheet.write_optional_id("organisation", self.organisation);
        sheet.write_day("until", self.until);
        sheet.write_int("edition", self.edition);
        sheet.write_enum("state", self.state);
        sheet.write_text_digest("opening", &self.opening);
        sheet.write_text_digest("problems", &self.problems);
        sheet.write_text_digest("next_steps", &self.next_steps);
        for (name, text) in PARAGRAPH_FIELDS.into_iter().zip(self.paragraphs.iter().flatten()) {
            sheet.write_text_digest(name, text);
        }
        if let Some(told) = &self.told {
            sheet.write_text_digest("told", &ReportItem::join(told));
            sheet.write_text_digest("narrative", &self.narrative.to_audit_text());
        }
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
        sheet.write_unsalted_str("figures", &encode_figures(&self.figures));
        sheet.write_day("counted_on", self.counted_on);
    }
    fn shown(&self) -> DossierTextVisibility {
        if self.is_public() {
            DossierTextVisibility::Texts(&[
                "opening",
                "problems",
                "next_steps",
                "reason",
                "organisation_text",
                "decide_text",
                "build_text",
                "manage_text",
                "evaluate_text",
                "share_text",
            ])
        } else {
            DossierTextVisibility::Draft
        }
    }
}
