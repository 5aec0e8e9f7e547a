//! The case study of a matter: the problem, the process, the money, the result and what did not work, for others to
//! learn from. Every case must say what did not work, so that the library holds failures as well as successes (limit
//! AF12).
//!
//! States and omissions: `docs/reference/cases.md`.

use crate::id::{CaseId, MatterId};
use crate::lifecycle::matter::Matter;
use crate::people::standing::StaffRole;
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::stage::{Stage, StageRefusal, StageState};
use crate::steps::Steps;
use crate::time::{Day, Timestamp};
use crate::wait::{PendingTask, PendingTaskKind, PendingTaskParent, PendingTaskVisibility, Waits};
use crate::{refusals, str_enum, text};
use uuid::Uuid;

/// Maximum length of the title, in characters.
pub const CASE_TITLE_CHARS_MAX: usize = 40;
/// Maximum length of one section, in characters.
pub const CASE_SECTION_CHARS_MAX: usize = 2000;
/// Maximum length of the contact organisation's name, in characters.
pub const CONTACT_NAME_CHARS_MAX: usize = 60;
/// Maximum length of a correction's reason, in characters.
pub const CORRECTION_REASON_CHARS_MAX: usize = 300;

str_enum! {
    pub enum CaseStudyState = "case-state" {
        /// Being written by the committee.
        Draft = "draft",
        /// Visible to everybody.
        Published = "published",
        /// Superseded by a later edition, but still readable.
        Corrected = "corrected",
    }
}

/// The title and text sections of a case study.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CaseStudyContent {
    pub title: String,
    pub problem: String,
    /// How the matter was handled.
    pub process: String,
    /// What the matter cost and who contributed.
    pub money: String,
    pub result: String,
    /// A description of what did not work.
    pub failed: String,
    /// The organisation to ask for details.
    pub contact: String,
}

/// One edition of a matter's case study.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CaseStudy {
    pub id: CaseId,
    pub matter: MatterId,
    /// The edition number: 1 for the first, incremented by each correction.
    pub edition: i64,
    pub story: CaseStudyContent,
    /// The reason for the correction; `None` in the first edition.
    pub reason: Option<String>,
    pub state: CaseStudyState,
    pub published_on: Option<Day>,
    pub created_at: Timestamp,
    pub version: i64,
}

refusals! {
    /// Why writing or publishing a case is refused.
    pub enum CaseStudyRefusal {
        CommitteeCorrects => Forbidden("case-committee-corrects"),
        /// The matter already has a case study.
        There => Conflict("refusal-case-there"),
        /// The edition is not a draft.
        NotDraft => Conflict("refusal-case-not-draft"),
        /// The edition is not the currently published one.
        NotPublished => Conflict("refusal-case-not-published"),
    } wraps {
        /// A text field failed validation.
        Text(TextFieldError),
        /// The matter's "share" stage is not open.
        Stage(StageRefusal) where _ => field(None),
    }
}

crate::steps! {
    CaseStep for CaseStudy(case) -> CaseStudyRefusal;
    Edit(WriteCase) | Publish(WriteCase): if case.state != CaseStudyState::Draft => NotDraft;
    Correct(WriteCase): if case.state != CaseStudyState::Published => NotPublished;
}

/// An organisation may draft a case. Once it is published, only the committee corrects it.
pub fn check_author(role: Option<StaffRole>, last: Option<&CaseStudy>) -> Result<(), CaseStudyRefusal> {
    let is_published = last.is_some_and(|case| case.state != CaseStudyState::Draft);
    if is_published && role == Some(StaffRole::Organisation) {
        Err(CaseStudyRefusal::CommitteeCorrects)
    } else {
        Ok(())
    }
}

/// Checks that the matter's "share" stage is open. A finished stage is accepted too if the matter is public and not
/// merged, so that published content can be corrected later.
pub fn check_share_stage_open_or_done(matter: &Matter) -> Result<(), StageRefusal> {
    match matter.stages.get(Stage::Share) {
        StageState::Done if matter.is_public() && matter.merged_into.is_none() => Ok(()),
        _ => matter.check_stage_open(Stage::Share),
    }
}

/// Form input for a case.
#[derive(Clone, Copy, Debug)]
pub struct CaseStudyForm<'a> {
    pub title: &'a str,
    pub problem: &'a str,
    /// How the matter was handled.
    pub process: &'a str,
    /// What the matter cost and who contributed.
    pub money: &'a str,
    pub result: &'a str,
    /// A description of what did not work. This field is required.
    pub failed: &'a str,
    /// The organisation to ask for details.
    pub contact: &'a str,
}

/// Validates the form, reporting all errors at once.
pub fn parse_case_content(form: &CaseStudyForm<'_>) -> Result<CaseStudyContent, Vec<CaseStudyRefusal>> {
    let mut faults = ValidationErrors::<CaseStudyRefusal>::default();
    let title = faults.take_value_or_add_error(
        text::parse_line(form.title, CASE_TITLE_CHARS_MAX).map_err(TextFieldError::for_field("title")),
    );
    let problem = faults.take_value_or_add_error(
        text::parse_multiline_text(form.problem, CASE_SECTION_CHARS_MAX).map_err(TextFieldError::for_field("problem")),
    );
    let process = faults.take_value_or_add_error(
        text::parse_multiline_text(form.process, CASE_SECTION_CHARS_MAX).map_err(TextFieldError::for_field("process")),
    );
    let money = faults.take_value_or_add_error(
        text::parse_multiline_text(form.money, CASE_SECTION_CHARS_MAX).map_err(TextFieldError::for_field("money")),
    );
    let result = faults.take_value_or_add_error(
        text::parse_multiline_text(form.result, CASE_SECTION_CHARS_MAX).map_err(TextFieldError::for_field("result")),
    );
    let failed = faults.take_value_or_add_error(
        text::parse_multiline_text(form.failed, CASE_SECTION_CHARS_MAX).map_err(TextFieldError::for_field("failed")),
    );
    let contact = faults.take_value_or_add_error(
        text::parse_line(form.contact, CONTACT_NAME_CHARS_MAX).map_err(TextFieldError::for_field("contact")),
    );
    let story = (|| {
        Some(CaseStudyContent {
            title: title?,
            problem: problem?,
            process: process?,
            money: money?,
            result: result?,
            failed: failed?,
            contact: contact?,
        })
    })();
    faults.into_result(story)
}

/// Creates the draft of the first edition. `there` holds the matter's existing editions.
pub fn create_draft(
    matter: &Matter,
    there: &[CaseStudy],
    story: CaseStudyContent,
    (id, now): (CaseId, Timestamp),
) -> Result<CaseStudy, CaseStudyRefusal> {
    check_share_stage_open_or_done(matter)?;
    if !there.is_empty() {
        return Err(CaseStudyRefusal::There);
    }
    Ok(CaseStudy {
        id,
        matter: matter.id,
        edition: 1,
        story,
        reason: None,
        state: CaseStudyState::Draft,
        published_on: None,
        created_at: now,
        version: 1,
    })
}

impl CaseStudy {
    /// Whether the edition is visible to everybody.
    pub const fn is_public(&self) -> bool {
        !matches!(self.state, CaseStudyState::Draft)
    }

    /// Replaces the texts of a draft.
    pub fn edit(&self, story: CaseStudyContent) -> Result<Self, CaseStudyRefusal> {
        self.check_step(CaseStep::Edit)?;
        Ok(Self { story, ..self.clone() })
    }

    /// Publishes a draft.
    pub fn publish(&self, today: Day) -> Result<Self, CaseStudyRefusal> {
        self.check_step(CaseStep::Publish)?;
        Ok(Self { state: CaseStudyState::Published, published_on: Some(today), ..self.clone() })
    }

    /// Corrects a published edition. Returns this edition, marked as corrected, and the next one, which carries the
    /// reason.
    pub fn correct_published_edition(
        &self,
        story: CaseStudyContent,
        reason: &str,
        (id, now, today): (CaseId, Timestamp, Day),
    ) -> Result<(Self, Self), CaseStudyRefusal> {
        self.check_step(CaseStep::Correct)?;
        let reason = text::parse_multiline_text(reason, CORRECTION_REASON_CHARS_MAX)
            .map_err(TextFieldError::for_field("reason"))?;
        let next = Self {
            id,
            matter: self.matter,
            edition: self.edition + 1,
            story,
            reason: Some(reason),
            state: CaseStudyState::Published,
            published_on: Some(today),
            created_at: now,
            version: 1,
        };
        Ok((Self { state: CaseStudyState::Corrected, ..self.clone() }, next))
    }
}

impl Waits for CaseStudy {
    type Known = PendingTaskParent;
    fn waits(&self, matter: &PendingTaskParent) -> Vec<PendingTask> {
        PendingTask::new_staff_task(PendingTaskKind::CasePublish, matter.place)
            .with_matter(self.matter)
            .with_visibility(PendingTaskVisibility::Committee)
            .into_vec_if(self.allows(CaseStep::Publish))
    }
}

impl Auditable for CaseStudy {
    const NOUN: EntityKind = EntityKind::Case;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        let CaseStudyContent { title, problem, process, money, result, failed, contact } = &self.story;
        sheet.write_int("edition", self.edition);
        sheet.write_text_digest("title", title);
        sheet.write_text_digest("problem", problem);
        sheet.write_text_digest("process", process);
        sheet.write_text_digest("money", money);
        sheet.write_text_digest("result", result);
        sheet.write_text_digest("failed", failed);
        sheet.write_text_digest("contact", contact);
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
        sheet.write_enum("state", self.state);
        sheet.write_optional_day("published_on", self.published_on);
    }
    fn shown(&self) -> DossierTextVisibility {
        match self.state {
            CaseStudyState::Draft => DossierTextVisibility::Draft,
            _ => DossierTextVisibility::Texts(&[
                "title", "problem", "process", "money", "result", "failed", "contact", "reason",
            ]),
        }
    }
}

impl Public for CaseStudy {
    fn public(&self) -> Option<SearchListing> {
        let CaseStudyContent { title, problem, process, money, result, failed, contact } = &self.story;
        let Some(day) = self.published_on.filter(|_| self.state == CaseStudyState::Published) else {
            return self.is_public().then_some(SearchListing::UNINDEXED);
        };
        let listing =
            SearchResultHeading::new(SearchListingKind::Case, day).with_title(title).into_child_listing(self.matter);
        Some(listing.with_searchable_texts([problem, process, money, result, failed, contact]))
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

    fn form() -> CaseStudyForm<'static> {
        CaseStudyForm {
            title: "西巷修路",
            problem: "一下雨就淹",
            process: "开了三次会",
            money: "花了15万元",
            result: "不淹了",
            failed: "沟盖板第一批太薄，换了一次",
            contact: "竹溪村委会",
        }
    }
    fn id(n: u128) -> CaseId {
        CaseId::from(Uuid::from_u128(n))
    }
    fn begun() -> CaseStudy {
        let shared =
            public(1).open_stage(Stage::Share, &[StageCondition::Acceptance, StageCondition::Account], &[]).unwrap();
        let begun =
            create_draft(&shared, &[], parse_case_content(&form()).unwrap(), (id(1), Timestamp::from_millis(0)))
                .unwrap();
        let again = create_draft(
            &shared,
            std::slice::from_ref(&begun),
            begun.story.clone(),
            (id(2), Timestamp::from_millis(0)),
        );
        assert_eq!(again.unwrap_err(), CaseStudyRefusal::There);
        let ahead = create_draft(&public(1), &[], begun.story.clone(), (id(2), Timestamp::from_millis(0)));
        assert_eq!(ahead.unwrap_err(), CaseStudyRefusal::Stage(StageRefusal::NotOpen));
        begun
    }

    #[test]
    fn no_case_is_without_what_did_not_work() {
        let smooth = parse_case_content(&CaseStudyForm { failed: "  ", ..form() }).unwrap_err();
        assert_eq!(smooth.iter().filter_map(Refuse::field).collect::<Vec<_>>(), ["failed"]);
    }

    #[test]
    fn a_correction_is_another_edition_and_says_why() {
        let published = begun().publish(day("2026-09-01")).unwrap();
        let with = || (id(2), Timestamp::from_millis(1), day("2026-09-05"));
        assert!(published.correct_published_edition(published.story.clone(), " ", with()).is_err());
        let (old, new) = published.correct_published_edition(published.story.clone(), "花费写错了", with()).unwrap();
        assert_eq!((old.state, new.edition, new.is_public()), (CaseStudyState::Corrected, 2, true));
        assert_eq!(
            old.correct_published_edition(old.story.clone(), "再改", with()).unwrap_err(),
            CaseStudyRefusal::NotPublished
        );
    }

    #[test]
    fn the_diagram_draws_what_a_case_can_do() {
        let at = |state| CaseStudy { state, ..begun() };
        let steps = states::collect_transitions(
            CaseStudyState::ALL,
            &[
                &|from| at(from).edit(begun().story).map(|case| case.state),
                &|from| at(from).publish(day("2026-09-01")).map(|case| case.state),
                &|from| {
                    let with = (id(2), Timestamp::from_millis(1), day("2026-09-05"));
                    at(from).correct_published_edition(begun().story, "写错了", with).map(|(old, _)| old.state)
                },
            ],
        );
        let page = include_str!("../../../../docs/reference/cases.md");
        states::assert_matches_diagram(
            page,
            "case",
            CaseStudyState::ALL,
            &[CaseStudyState::Draft, CaseStudyState::Published],
            steps,
        );
    }
}
