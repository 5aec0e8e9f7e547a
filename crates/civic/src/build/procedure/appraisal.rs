//! Appraisals: the township approves a project's budget, and above a second threshold the county does too.
//!
//! States: `docs/reference/procedure.md`.

use super::PROCEDURE_TEXT_CHARS_MAX;
use crate::build::project::Project;
use crate::ground::Ground;
use crate::id::{AppraisalId, MatterId, ProjectId};
use crate::money::Fen;
use crate::people::standing::StaffRole;
use crate::public::{Public, SearchListing};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::TextFieldError;
use crate::rules::RuleRef;
use crate::steps::Steps;
use crate::time::Day;
use crate::wait::{PendingTask, PendingTaskKind, PendingTaskParent, Waits};
use crate::{refusals, str_enum, text};
use uuid::Uuid;

str_enum! {
    pub enum AppraisalState = "appraisal-state" {
        /// Awaiting the township's decision.
        Township = "township",
        /// Approved by the township, awaiting the county's decision.
        County = "county",
        /// Approved by every required office.
        Approved = "approved",
        /// Sent back by an office, with a reason.
        Returned = "returned",
        /// Replaced by a later request before it was decided.
        Replaced = "replaced",
    }
}

/// A sum that the offices are asked to approve.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AppraisalRequest {
    pub sum: Fen,
    pub needs_county: bool,
    pub rule: RuleRef,
    /// The committee's reason; `None` if a new budget triggered the request.
    pub reason: Option<String>,
}

/// The answer of one office.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OfficeAppraisalAnswer {
    pub on: Day,
    /// The office's comment; always set if the office sent the request back.
    pub text: Option<String>,
}

/// A request to approve a project's budget, with the offices' answers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Appraisal {
    pub id: AppraisalId,
    pub project: ProjectId,
    pub matter: MatterId,
    /// The largest budget that an approval covers.
    pub sum: Fen,
    pub needs_county: bool,
    pub rule: RuleRef,
    pub reason: Option<String>,
    pub asked_on: Day,
    pub state: AppraisalState,
    pub township: Option<OfficeAppraisalAnswer>,
    pub county: Option<OfficeAppraisalAnswer>,
    pub version: i64,
}

refusals! {
    pub enum AppraisalRefusal {
        /// The appraisal is not awaiting this office.
        State { state: AppraisalState } => Conflict("refusal-appraisal-state").values(state),
        /// The project is abandoned or finished.
        Over => Conflict("refusal-procedure-over"),
        Overturned => Conflict("project-overturned"),
    } wraps {
        /// A text field is invalid.
        Text(TextFieldError),
    }
}

crate::steps! {
    AppraisalStep for AppraisalOfProject = Appraisal::in_works(appraisal, ground: Ground, takes_help: bool) -> AppraisalRefusal;
    Review(ReviewProject):
        if appraisal.state != AppraisalState::Township => State { state: appraisal.state },
        if ground.is_overturned() => Overturned,
        if !takes_help => Over;
    Approve(ApproveProject):
        if appraisal.state != AppraisalState::County => State { state: appraisal.state },
        if ground.is_overturned() => Overturned,
        if !takes_help => Over;
}

impl Appraisal {
    /// Opens an appraisal. The township always decides first.
    pub fn from_request(id: AppraisalId, project: &Project, request: AppraisalRequest, today: Day) -> Self {
        let AppraisalRequest { sum, needs_county, rule, reason } = request;
        Self {
            id,
            project: project.id,
            matter: project.matter,
            sum,
            needs_county,
            rule,
            reason,
            asked_on: today,
            state: AppraisalState::Township,
            township: None,
            county: None,
            version: 1,
        }
    }

    /// The office whose decision is pending.
    pub const fn pending_office(&self) -> Option<StaffRole> {
        match self.state {
            AppraisalState::Township => Some(StaffRole::Township),
            AppraisalState::County => Some(StaffRole::County),
            _ => None,
        }
    }

    /// The day of the latest answer.
    pub fn answered_on(&self) -> Option<Day> {
        self.county.as_ref().or(self.township.as_ref()).map(|said| said.on)
    }

    /// Records that the office `by` approves or sends the request back. Sending it back requires a text.
    pub fn record_answer(
        &self,
        project: &Project,
        by: StaffRole,
        (agrees, typed): (bool, &str),
        today: Day,
    ) -> Result<Self, AppraisalRefusal> {
        self.in_works(project.ground, project.takes_help()).check_step(match by {
            StaffRole::Township => AppraisalStep::Review,
            StaffRole::County => AppraisalStep::Approve,
            _ => return Err(AppraisalRefusal::State { state: self.state }),
        })?;

        let words = if agrees {
            text::parse_optional_multiline_text(typed, PROCEDURE_TEXT_CHARS_MAX)
        } else {
            text::parse_multiline_text(typed, PROCEDURE_TEXT_CHARS_MAX).map(Some)
        };
        let said =
            Some(OfficeAppraisalAnswer { on: today, text: words.map_err(TextFieldError::for_field("opinion"))? });
        let state = match (agrees, by) {
            (false, _) => AppraisalState::Returned,
            (true, StaffRole::Township) if self.needs_county => AppraisalState::County,
            (true, _) => AppraisalState::Approved,
        };
        Ok(match by {
            StaffRole::Township => Self { state, township: said, ..self.clone() },
            _ => Self { state, county: said, ..self.clone() },
        })
    }

    /// Marks a pending appraisal as replaced by a later request; `None` if it is already decided.
    pub fn mark_replaced(&self) -> Option<Self> {
        self.pending_office().map(|_| Self { state: AppraisalState::Replaced, ..self.clone() })
    }
}

impl Waits for Appraisal {
    /// The appraisal's project, which counts as open while it is planned or being built.
    type Known = PendingTaskParent;
    fn waits(&self, project: &PendingTaskParent) -> Vec<PendingTask> {
        let next = self.in_works(Ground::Holds, project.open).find_first_allowed([
            (AppraisalStep::Review, PendingTaskKind::ProjectReview),
            (AppraisalStep::Approve, PendingTaskKind::ProjectApprove),
        ]);
        let Some(kind) = next else { return Vec::new() };

        let duty = PendingTask::new_staff_task(kind, project.place)
            .with_matter(self.matter)
            .with_page(self.project)
            .with_title(project.title.as_ref());
        vec![
            PendingTask { amount: Some(self.sum), ..duty }
                .with_pending_since_day(self.answered_on().unwrap_or(self.asked_on)),
        ]
    }
}

impl Auditable for Appraisal {
    const NOUN: EntityKind = EntityKind::Appraisal;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("project", self.project);
        sheet.write_id("matter", self.matter);
        sheet.write_money("sum", self.sum);
        sheet.write_bool("needs_county", self.needs_county);
        sheet.write_unsalted_str("rule", &self.rule.to_string());
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
        sheet.write_day("asked_on", self.asked_on);
        sheet.write_enum("state", self.state);
        for (day, words, said) in [("township_on", "township", &self.township), ("county_on", "county", &self.county)] {
            sheet.write_optional_day(day, said.as_ref().map(|said| said.on));
            sheet.write_optional_text_digest(words, said.as_ref().and_then(|said| said.text.as_deref()));
        }
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["reason", "township", "county"])
    }
}

impl Public for Appraisal {
    fn public(&self) -> Option<SearchListing> {
        let opinions = self.township.iter().chain(&self.county).filter_map(|said| said.text.as_ref());
        Some(
            SearchListing::new_part_of_parent(self.project)
                .with_searchable_texts(&self.reason)
                .with_searchable_texts(opinions),
        )
    }
}
