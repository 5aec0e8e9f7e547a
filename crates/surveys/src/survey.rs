//! The survey: one entity for five templates. States: `docs/reference/surveys.md`.

use crate::appraisal::OfficeAppraisal;
use crate::collectors::Collector;
use crate::import::Corrections;
use crate::import::{Finding, Imported};
use crate::jury::Jury;
use crate::questionnaire::Questionnaire;
use crate::refusal::SurveyRefusal;
use crate::sampling::Sampling;
use crate::staff_entries::StaffEntries;
use crate::tally::PublishedSums;
use crate::themes::Theme;
pub use civic::evaluate::survey::{RatingCounts, SamplingFrame, SurveyState};
use civic::id::{AccountId, MatterId, OrganisationId, PlaceId, SurveyId};
use civic::people::standing::StaffRole;
use civic::record::extension::{LostDays, RestoreExtension};
use civic::refusal::TextFieldError;
use civic::small_counts::{self, PublishedCountKind};
use civic::time::{Day, Timestamp};
use civic::{str_enum, text};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

pub const TITLE_CHARS_MAX: usize = 60;
/// For descriptions, notes, reasons and replies.
pub const TEXT_CHARS_MAX: usize = 1000;
/// Days after the last day until remarks and the list of who took part are deleted.
pub const ANSWER_RETENTION_DAYS: u16 = 90;
/// Surveys of one household in a quarter, if no rule sets another limit (limit AF15).
pub const SURVEYS_PER_QUARTER_MAX: u16 = 2;
const ANSWERING_DAYS_MAX: i32 = 60;

str_enum! {
    pub enum SurveyTemplate = "survey-template" {
        Satisfaction = "satisfaction",
        /// 大调研: the host's own questionnaire.
        Field = "field",
        /// A drawn panel scores finished works.
        Works = "works",
        ThirdParty = "third_party",
        /// 民主评议 of office holders.
        Appraisal = "appraisal",
        /// 综合评选 of brands and features.
        Selection = "selection",
    }
    pub enum SubjectState = "survey-subject" {
        /// Works, or an office holder before the count.
        Listed = "listed",
        /// An entry that is not chosen, or not yet. It is never public (limit AF7).
        Entered = "entered",
        Chosen = "chosen",
        /// Chosen, and struck after an upheld objection.
        Struck = "struck",
        /// Its place's brand or feature.
        Brand = "brand",
        Competent = "competent",
        Incompetent = "incompetent",
        /// For the second time in a row.
        IncompetentAgain = "incompetent_again",
    }
}

impl SurveyTemplate {
    /// Whether households answer a questionnaire. The other templates judge subjects.
    pub const fn has_questionnaire(self) -> bool {
        matches!(self, Self::Satisfaction | Self::Field)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SurveyOutcome {
    /// Sheets of a questionnaire; zero if too few to publish.
    pub answered: i64,
    /// Of a satisfaction survey: the counts of each item, with zeros if too few answered it.
    pub items: Vec<RatingCounts>,
    /// The digest of the published sums or marks. Surveys from before schema 0456 have that of their single answers.
    pub root: String,
    pub closed_on: Day,
}

/// What is judged: works, an office holder, or an entry of a selection.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Subject {
    pub place: PlaceId,
    pub state: SubjectState,
    pub name: String,
    /// An entry's own account, or a third party's finding.
    pub description: String,
    /// The dated note of a site visit, or a third party's method.
    pub visit: Option<(Day, String)>,
    /// Why an entry is chosen, the builder's answer, or what the township did about an office holder.
    pub reply: Option<String>,
    pub evidence: Vec<MatterId>,
    /// The office holder.
    pub account: Option<AccountId>,
    /// Its random name in the recount file.
    pub letters: String,
}

impl Subject {
    pub fn new(place: PlaceId, name: String) -> Self {
        Self {
            place,
            state: SubjectState::Listed,
            name,
            description: String::new(),
            visit: None,
            reply: None,
            evidence: Vec::new(),
            account: None,
            letters: "A".to_owned(),
        }
    }
}

/// Stored as JSON, whose digest stands in the record. So a new field here or below must be skipped while it has its default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SurveyDetails {
    pub(crate) questionnaire: Questionnaire,
    /// A draft's pasted text; empty if the questions came from a file.
    pub source: String,
    pub findings: Vec<Finding>,
    #[serde(default, skip_serializing_if = "Corrections::is_empty")]
    pub corrections: Corrections,
    pub plan_digest: String,
    /// Which future public text will draw the sample or break a tie, and that text.
    pub lot_method: String,
    pub lot_text: String,
    /// `None` if the roll is not frozen.
    pub sampling: Option<Sampling>,
    pub published: Option<PublishedSums>,
    /// Remarks without a theme: those for the host, and those about staff.
    pub open_remarks: [i64; 2],
    /// Whether the place lies above the villages, and so has no supervision committee.
    pub is_above_village: bool,
    pub jury: Option<Jury>,
    pub appraisal: Option<OfficeAppraisal>,
    /// Whether an office let the hosting association see the asked households.
    pub is_roll_released: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub staff_entries: Option<StaffEntries>,
    /// The only villages that are asked. Empty if the whole place is.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub chosen_villages: Vec<PlaceId>,
    /// The places whose offices are invited to collect, or to enter a selection.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub villages: Vec<PlaceId>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub townships: Vec<PlaceId>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub collectors: Vec<Collector>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub extension: Option<RestoreExtension>,
}

/// In whose name a survey runs.
#[derive(Clone, Debug)]
pub struct SurveyHost {
    pub place: PlaceId,
    pub role: StaffRole,
    pub organisation: Option<OrganisationId>,
    pub name: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Survey {
    pub id: SurveyId,
    pub template: SurveyTemplate,
    /// A satisfaction survey takes its matter's.
    pub title: Option<String>,
    pub matter: Option<MatterId>,
    pub place: PlaceId,
    pub host: StaffRole,
    /// The host, if that is an organisation.
    pub organisation: Option<OrganisationId>,
    pub frame: SamplingFrame,
    /// How many households or persons are asked.
    pub invited: i64,
    /// When the questions were fixed, and by which meeting or host.
    pub agreed_on: Day,
    pub agreed_by: String,
    pub from: Day,
    pub until: Day,
    /// A satisfaction survey's own questions, after the standard ones.
    pub own: Vec<String>,
    /// Paper questionnaires that staff have entered.
    pub sheets: i64,
    pub delete_on: Day,
    pub state: SurveyState,
    pub outcome: Option<SurveyOutcome>,
    pub details: SurveyDetails,
    pub subjects: Vec<Subject>,
    pub themes: Vec<Theme>,
    pub created_at: Timestamp,
    pub version: i64,
}

/// The channel through which a household or person responds: online or on paper.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ResponseChannel {
    /// Answered on the web page.
    Phone,
    /// Staff recorded that the respondent got a paper sheet.
    Paper,
}

/// The number of households or persons who responded through each channel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ResponsesPerChannel {
    pub phone: i64,
    pub paper: i64,
}

/// The bytes of a published JSON file.
pub fn to_file(value: &impl Serialize) -> String {
    serde_json::to_string(value).unwrap_or_default()
}

pub(crate) fn digest_file(file: &str) -> String {
    civic::hex::encode_hex(&Sha256::digest(file))
}

pub(crate) fn parse_short_line(typed: &str, field: &'static str) -> Result<String, TextFieldError> {
    text::parse_line(typed, TITLE_CHARS_MAX).map_err(TextFieldError::for_field(field))
}

pub(crate) fn check_days(from: Day, until: Day, today: Day) -> Result<(), SurveyRefusal> {
    let is_near = |first: Day, last: Day| (0..=ANSWERING_DAYS_MAX).contains(&first.days_until(last));
    if today <= from && is_near(from, until) { Ok(()) } else { Err(SurveyRefusal::Days) }
}

civic::steps! {
    SurveyStep for SurveyOnDay = Survey::on(survey, today: Day) -> SurveyRefusal;
    Edit(HostSurvey): if survey.state != SurveyState::Draft => Opened;
    Answer(AnswerSurvey) needs TypeSheets: if today > survey.until || survey.outcome.is_some() => Over { until: survey.until };
    // Paper is accepted until the count, because the box is opened after the last day.
    TypeSheets(HostSurvey):
        if !survey.template.has_questionnaire() || survey.state == SurveyState::Draft => WrongStep,
        if survey.state != SurveyState::Open => Counted,
        if today < survey.from => NotYet { from: survey.from },
        if survey.awaits_draw() => NotDrawn;
    Mark(HostSurvey) needs TypeMarks: if survey.state == SurveyState::Open && today > survey.until => Over { until: survey.until };
    TypeMarks(HostSurvey):
        if survey.state != SurveyState::Open => Counted,
        if today < survey.first_judging_day() => NotYet { from: survey.first_judging_day() };
    Enter(HostSurvey):
        if survey.details.jury.as_ref().is_none_or(|jury| jury.entries_until.is_none()) => WrongStep,
        if today >= survey.first_judging_day() => Over { until: survey.first_judging_day().plus_days(-1) };
    // Nobody counts early, because a host could pick a favourable moment.
    Count(HostSurvey):
        if survey.state == SurveyState::Draft => WrongStep,
        if survey.state != SurveyState::Open => Counted,
        if today <= survey.until => Running { until: survey.until };
}

impl Survey {
    pub fn new_draft(
        template: SurveyTemplate,
        host: &SurveyHost,
        (id, now, today): (SurveyId, Timestamp, Day),
    ) -> Self {
        Self {
            id,
            template,
            title: None,
            matter: None,
            place: host.place,
            host: host.role,
            organisation: host.organisation,
            frame: SamplingFrame::Household,
            invited: 0,
            agreed_on: today,
            agreed_by: host.name.clone(),
            from: today,
            until: today,
            own: Vec::new(),
            sheets: 0,
            delete_on: today,
            state: SurveyState::Draft,
            outcome: None,
            details: SurveyDetails::default(),
            subjects: Vec::new(),
            themes: Vec::new(),
            created_at: now,
            version: 1,
        }
    }

    pub fn check_is_draft(&self) -> Result<(), SurveyRefusal> {
        self.on(self.from).check_step(SurveyStep::Edit)
    }

    pub fn with_title(self, title: &str) -> Result<Self, SurveyRefusal> {
        self.check_is_draft()?;
        Ok(Self { title: Some(parse_short_line(title, "title")?), ..self })
    }

    /// Replaces a draft's questions. A draft may have faults, so that its author loses nothing.
    pub fn with_questions(mut self, imported: &Imported, source: &str) -> Result<Self, SurveyRefusal> {
        self.details.questionnaire = imported.questionnaire.clone();
        (self.details.findings, self.details.source) = (imported.findings.clone(), source.to_owned());
        self.details.corrections = imported.corrections.clone();
        self.with_title(&imported.title)
    }

    /// Whether the host has kept a question that the check stopped.
    pub fn needs_second_reader(&self) -> bool {
        self.details.questionnaire.questions.iter().any(crate::import::asks_forbidden_data)
    }

    pub fn with_days(self, from: Day, until: Day, today: Day) -> Result<Self, SurveyRefusal> {
        self.check_is_draft().and(check_days(from, until, today))?;
        Ok(Self { from, until, agreed_on: today, delete_on: until.period_end(ANSWER_RETENTION_DAYS), ..self })
    }

    /// Fixes the plan and makes it public.
    pub fn open(mut self) -> Result<Self, SurveyRefusal> {
        self.check_is_draft()?;
        if self.details.findings.iter().any(|one| one.kind.blocks()) {
            return Err(SurveyRefusal::Faulty);
        }
        (self.details.source, self.details.findings, self.details.corrections) = Default::default();
        self.details.plan_digest = digest_file(&self.write_plan_file());
        Ok(Self { state: SurveyState::Open, ..self })
    }

    /// `None` if the restore lost none of its days. An appraisal is held at a meeting, whose paper can be typed again.
    pub fn extend_after_restore(&self, lost: LostDays) -> Option<Self> {
        if self.state != SurveyState::Open || self.template == SurveyTemplate::Appraisal {
            return None;
        }

        let (until, extension) = lost.extend(self.first_judging_day(), self.until, self.details.extension)?;
        Some(Self {
            until,
            delete_on: self.delete_on.plus_days(self.until.days_until(until)),
            details: SurveyDetails { extension: Some(extension), ..self.details.clone() },
            ..self.clone()
        })
    }

    /// Everything that opening fixes. Its SHA-256 is the plan's digest.
    pub fn write_plan_file(&self) -> String {
        let details = &self.details;
        let until = details.extension.map_or(self.until, |extension| extension.planned_until);

        to_file(&serde_json::json!({
            "schema": "wugong.survey-plan/1", "id": self.id, "title": self.title, "from": self.from, "until": until,
            "asked": self.invited, "lot": details.lot_method, "questionnaire": self.questionnaire(),
            "sampling": details.sampling.as_ref().map(Sampling::describe_plan), "jury": details.jury.as_ref().map(Jury::describe_plan),
        }))
    }

    /// Closes a survey of subjects, whose published figures are `file`.
    pub(crate) fn close_with_file(self, file: &str, today: Day) -> Self {
        let outcome = SurveyOutcome { answered: 0, items: Vec::new(), root: digest_file(file), closed_on: today };
        Self { state: SurveyState::Closed, outcome: Some(outcome), ..self }
    }

    /// Whether the builder still owes an answer, or the township a word on an office holder.
    pub fn awaits_reply(&self, subject: &Subject) -> bool {
        let is_judged = self.template == SurveyTemplate::Works
            && self.compute_scores().is_some_and(|it| it.entries.values().any(|one| one.score.is_some()));
        subject.reply.is_none() && (is_judged || subject.state == SubjectState::IncompetentAgain)
    }

    pub fn record_reply(mut self, at: usize, reply: String) -> Result<Self, SurveyRefusal> {
        let is_owed = self.subjects.get(at).is_some_and(|one| self.awaits_reply(one));
        self.subjects.get_mut(at).filter(|_| is_owed).ok_or(SurveyRefusal::WrongStep)?.reply = Some(reply);
        Ok(self)
    }

    /// Refuses `more` paper questionnaires if the total would imply that somebody answered twice.
    pub fn check_sheets_within_respondent_count(
        &self,
        more: i64,
        parts: ResponsesPerChannel,
    ) -> Result<(), SurveyRefusal> {
        let sheets = self.sheets.saturating_add(more);
        if parts.paper > 0 && sheets > parts.paper {
            Err(SurveyRefusal::Surplus { n: sheets - parts.paper })
        } else if sheets.saturating_add(parts.phone) > self.invited {
            Err(SurveyRefusal::TooMany { invited: self.invited })
        } else {
            Ok(())
        }
    }

    /// Replaces with zeros the counts that are too small to publish.
    pub fn suppress_small_counts(mut self) -> Self {
        if let Some(outcome) = &mut self.outcome {
            self.sheets = small_counts::zero_if_too_few(self.sheets);
            outcome.answered = small_counts::zero_if_too_few(outcome.answered);
            for steps in &mut outcome.items {
                *steps = small_counts::publishable_counts(*steps).unwrap_or_default();
            }
            if outcome.answered == 0 {
                outcome.root.clear();
            }
        }
        self
    }

    /// Marks the remarks and the list of who took part as deleted. Allowed from `delete_on`.
    pub fn mark_answers_deleted(&self, today: Day) -> Result<Self, SurveyRefusal> {
        match self.state {
            SurveyState::Closed if today >= self.delete_on => Ok(Self { state: SurveyState::Cleared, ..self.clone() }),
            SurveyState::Cleared => Err(SurveyRefusal::Counted),
            _ => Err(SurveyRefusal::Kept { until: self.delete_on }),
        }
    }

    /// The publishable result: `None` before the count, or if too few answered.
    pub fn public_outcome(&self) -> Option<&SurveyOutcome> {
        self.outcome
            .as_ref()
            .filter(|outcome| small_counts::is_large_enough_to_publish(PublishedCountKind::Answers, outcome.answered))
    }
}
