//! Rectifications (corrective actions): a problem, the body that must fix it, the due date, the fix, and a second
//! person's recheck.
//!
//! States and omissions: `docs/reference/cases.md`.

use crate::id::{AccountId, MatterId, RectificationId, SurveyId};
use crate::lifecycle::matter::Matter;
use crate::people::second_party::took_part;
use crate::persons::{HasPersonalData, PersonalDataColumns};
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::stage::{Stage, StageRefusal};
use crate::steps::Steps;
use crate::time::{Day, Timestamp};
use crate::wait::{PendingTask, PendingTaskKind, PendingTaskParent, Waits};
use crate::{refusals, str_enum, text};
use uuid::Uuid;

/// Maximum length of the issue, evidence or finding, in characters.
pub const RECTIFICATION_TEXT_CHARS_MAX: usize = 300;
/// Maximum length of the responsible body's name, in characters.
pub const OWNER_NAME_CHARS_MAX: usize = 40;

str_enum! {
    /// What revealed the problem that a corrective action (rectification) must fix.
    pub enum RectificationCause = "rectification-cause" {
        /// The answers to a survey.
        Survey = "survey",
        /// A finding at the acceptance of works.
        Acceptance = "acceptance",
        Objection = "objection",
    }
    pub enum RectificationState = "rectification-state" {
        /// The problem still has to be fixed.
        Open = "open",
        /// Reported as fixed; awaits a recheck by a second person.
        Done = "done",
        /// Rechecked and confirmed as fixed.
        Closed = "closed",
    }
}

/// A problem that must be fixed by a due date and then rechecked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rectification {
    pub id: RectificationId,
    pub matter: MatterId,
    pub cause: RectificationCause,
    /// The survey that gave rise to the rectification, if any.
    pub survey: Option<SurveyId>,
    /// Public description of the problem.
    pub issue: String,
    /// Who must fix the problem: an organisation or an office, never a person.
    pub owner: String,
    pub due: Day,
    pub state: RectificationState,
    /// Description of the fix.
    pub evidence: Option<String>,
    pub done_on: Option<Day>,
    /// The account that reported the fix. The recheck must come from another account.
    pub done_by: Option<AccountId>,
    /// The result of the recheck.
    pub finding: Option<String>,
    /// Follow-up poll result, as (people satisfied, people asked).
    pub asked_again: Option<(i64, i64)>,
    pub rechecked_on: Option<Day>,
    /// The number of failed rechecks that reopened the rectification.
    pub reopened: i64,
    pub created_at: Timestamp,
    pub version: i64,
}

impl HasPersonalData for Rectification {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![PersonalDataColumns::for_staff_accounts(
            "rectification.done_by",
            "to make sure that a second person rechecks",
        )]
    }
}

refusals! {
    /// Why creating or advancing a rectification is refused.
    pub enum RectificationRefusal {
        /// The due date is in the past.
        DueBehind => Invalid("refusal-rectification-due-behind").field("due"),
        /// The rectification is not open.
        NotOpen => Conflict("refusal-rectification-not-open").field("evidence"),
        /// The fix has not been reported yet.
        NotDone => Conflict("refusal-rectification-not-done").field("finding"),
        /// The account that reported the fix cannot recheck it.
        Own => Forbidden("refusal-rectification-own").field("finding"),
        /// The follow-up counts are invalid, such as more people satisfied than asked.
        Numbers => Invalid("refusal-rectification-numbers").field("content"),
    } wraps {
        /// A text field failed validation.
        Text(TextFieldError),
        /// The matter's evaluation stage is not open.
        Stage(StageRefusal) where _ => field(None),
    }
}

crate::steps! {
    RectificationStep for Rectification(rectification) -> RectificationRefusal;
    Report(KeepSurvey): if rectification.state != RectificationState::Open => NotOpen;
    Recheck(Recheck): if rectification.state != RectificationState::Done => NotDone;
}

/// Form input for a new rectification.
#[derive(Clone, Copy, Debug)]
pub struct RectificationForm<'a> {
    pub cause: RectificationCause,
    /// The survey that gave rise to the rectification, if any.
    pub survey: Option<SurveyId>,
    /// Description of the problem.
    pub issue: &'a str,
    /// The body that must fix the problem.
    pub owner: &'a str,
    pub due: Day,
}

/// Validates the form and creates an open rectification.
pub fn create_rectification(
    matter: &Matter,
    form: &RectificationForm<'_>,
    (id, now, today): (RectificationId, Timestamp, Day),
) -> Result<Rectification, Vec<RectificationRefusal>> {
    let mut faults = ValidationErrors::<RectificationRefusal>::default();
    faults.take_value_or_add_error(matter.check_stage_open(Stage::Evaluate));
    let issue = faults.take_value_or_add_error(
        text::parse_multiline_text(form.issue, RECTIFICATION_TEXT_CHARS_MAX)
            .map_err(TextFieldError::for_field("issue")),
    );
    let owner = faults.take_value_or_add_error(
        text::parse_line(form.owner, OWNER_NAME_CHARS_MAX).map_err(TextFieldError::for_field("owner")),
    );
    if form.due < today {
        faults.add(RectificationRefusal::DueBehind);
    }
    let noted = (|| {
        Some(Rectification {
            id,
            matter: matter.id,
            cause: form.cause,
            survey: form.survey,
            issue: issue?,
            owner: owner?,
            due: form.due,
            state: RectificationState::Open,
            evidence: None,
            done_on: None,
            done_by: None,
            finding: None,
            asked_again: None,
            rechecked_on: None,
            reopened: 0,
            created_at: now,
            version: 1,
        })
    })();
    faults.into_result(noted)
}

impl Rectification {
    /// Whether the corrective action is still open after its due date. The warning is shown against the committee,
    /// never against a resident (limit AF9).
    pub fn is_late(&self, today: Day) -> bool {
        self.state == RectificationState::Open && self.due < today
    }

    /// Records that the account `by` reports the problem as fixed.
    pub fn mark_done(&self, evidence: &str, by: AccountId, today: Day) -> Result<Self, RectificationRefusal> {
        self.check_step(RectificationStep::Report)?;
        let evidence = text::parse_multiline_text(evidence, RECTIFICATION_TEXT_CHARS_MAX)
            .map_err(TextFieldError::for_field("evidence"))?;
        Ok(Self {
            state: RectificationState::Done,
            evidence: Some(evidence),
            done_on: Some(today),
            done_by: Some(by),
            ..self.clone()
        })
    }

    /// Records a second person's recheck, which closes or reopens the rectification.
    pub fn record_recheck(
        &self,
        (finding, asked_again, right): (&str, Option<(i64, i64)>, bool),
        by: AccountId,
        today: Day,
    ) -> Result<Self, RectificationRefusal> {
        self.check_step(RectificationStep::Recheck)?;
        if took_part(by, [self.done_by]) {
            return Err(RectificationRefusal::Own);
        }
        let finding = text::parse_multiline_text(finding, RECTIFICATION_TEXT_CHARS_MAX)
            .map_err(TextFieldError::for_field("finding"))?;
        if asked_again.is_some_and(|(n, all)| n < 0 || n > all || all < 1) {
            return Err(RectificationRefusal::Numbers);
        }
        Ok(Self {
            state: if right { RectificationState::Closed } else { RectificationState::Open },
            finding: Some(finding),
            asked_again: asked_again.map(|said| crate::small_counts::publishable_ratio(said).unwrap_or_default()),
            rechecked_on: Some(today),
            reopened: self.reopened + i64::from(!right),
            ..self.clone()
        })
    }
}

impl Waits for Rectification {
    type Known = PendingTaskParent;
    fn waits(&self, matter: &PendingTaskParent) -> Vec<PendingTask> {
        let duty =
            |kind| PendingTask::new_staff_task(kind, matter.place).with_matter(self.matter).with_detail(&self.issue);
        let report = duty(PendingTaskKind::Rectify).with_due_day(self.due).with_pending_since_day(self.rechecked_on);
        let recheck = duty(PendingTaskKind::RectifyRecheck)
            .with_pending_since_day(self.done_on)
            .with_excluded_account(self.done_by);
        let tasks = [(RectificationStep::Report, report), (RectificationStep::Recheck, recheck)];

        Vec::from_iter(self.find_first_allowed(tasks))
    }
}

impl Auditable for Rectification {
    const NOUN: EntityKind = EntityKind::Rectification;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_enum("cause", self.cause);
        sheet.write_optional_id("survey", self.survey);
        sheet.write_text_digest("issue", &self.issue);
        sheet.write_text_digest("owner", &self.owner);
        sheet.write_day("due", self.due);
        sheet.write_enum("state", self.state);
        sheet.write_optional_text_digest("evidence", self.evidence.as_deref());
        sheet.write_optional_day("done_on", self.done_on);
        sheet.write_optional_text_digest("finding", self.finding.as_deref());
        sheet.write_optional_int("content", self.asked_again.map(|(n, _)| n));
        sheet.write_optional_int("asked", self.asked_again.map(|(_, all)| all));
        sheet.write_optional_day("rechecked_on", self.rechecked_on);
        sheet.write_int("reopened", self.reopened);
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["issue", "owner", "evidence", "finding"])
    }
}

impl Public for Rectification {
    fn public(&self) -> Option<SearchListing> {
        let listing = SearchResultHeading::new(SearchListingKind::Rectification, self.id.creation_day())
            .into_child_listing(self.matter);
        Some(
            listing
                .with_searchable_texts([&self.issue])
                .with_searchable_texts(&self.evidence)
                .with_searchable_texts(&self.finding),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lifecycle::matter::tests::{day, public};
    use crate::refusal::Refuse;
    use crate::stage::StageCondition;
    use crate::states;
    use crate::token::StrEnum;

    fn account(n: u128) -> AccountId {
        AccountId::from(Uuid::from_u128(n))
    }
    fn noted() -> Rectification {
        let judged = public(1).open_stage(Stage::Evaluate, &[StageCondition::Acceptance], &[]).unwrap();
        let form = RectificationForm {
            cause: RectificationCause::Survey,
            survey: None,
            issue: "巷口盖板翘起来绊脚",
            owner: "竹溪村委会",
            due: day("2026-08-10"),
        };
        let with = (RectificationId::from(Uuid::from_u128(1)), Timestamp::from_millis(0), day("2026-08-01"));
        let behind = RectificationForm { due: day("2026-07-31"), issue: " ", ..form };
        let refused = create_rectification(&judged, &behind, with).unwrap_err();
        assert_eq!(refused.iter().filter_map(Refuse::field).collect::<Vec<_>>(), ["issue", "due"]);
        let ahead = create_rectification(&public(1), &form, with).unwrap_err();
        assert_eq!(ahead, [RectificationRefusal::Stage(StageRefusal::NotOpen)]);
        create_rectification(&judged, &form, with).unwrap()
    }

    #[test]
    fn somebody_else_looks_again_and_it_is_closed_or_goes_back() {
        let done = noted().mark_done("换了两块盖板", account(1), day("2026-08-09")).unwrap();
        let right = ("踩上去不动", Some((9, 10)), true);
        assert_eq!(done.record_recheck(right, account(1), day("2026-08-10")).unwrap_err(), RectificationRefusal::Own);
        let closed = done.record_recheck(right, account(2), day("2026-08-10")).unwrap();
        assert_eq!((closed.state, closed.reopened), (RectificationState::Closed, 0));
        let back = done.record_recheck(("还有一块", None, false), account(2), day("2026-08-10")).unwrap();
        assert_eq!((back.state, back.reopened), (RectificationState::Open, 1));
        assert!(back.mark_done("又换一块", account(2), day("2026-08-12")).is_ok());
        let bad = done.record_recheck(("好", Some((11, 10)), true), account(2), day("2026-08-10")).unwrap_err();
        assert_eq!(bad, RectificationRefusal::Numbers);
    }

    #[test]
    fn it_is_late_on_the_day_after_its_last_and_not_once_it_is_done() {
        assert!(!noted().is_late(day("2026-08-10")));
        assert!(noted().is_late(day("2026-08-11")));
        assert!(!noted().mark_done("换了", account(1), day("2026-08-12")).unwrap().is_late(day("2026-08-13")));
    }

    #[test]
    fn the_diagram_draws_what_a_rectification_can_do() {
        let at = |state| Rectification { state, done_by: Some(account(1)), ..noted() };
        let on = day("2026-08-05");
        let steps = states::collect_transitions(
            RectificationState::ALL,
            &[
                &|from| at(from).mark_done("换了", account(1), on).map(|one| one.state),
                &|from| at(from).record_recheck(("好", None, true), account(2), on).map(|one| one.state),
                &|from| at(from).record_recheck(("没好", None, false), account(2), on).map(|one| one.state),
            ],
        );
        let page = include_str!("../../../../docs/reference/cases.md");
        states::assert_matches_diagram(
            page,
            "rectification",
            RectificationState::ALL,
            &[RectificationState::Open],
            steps,
        );
    }
}
