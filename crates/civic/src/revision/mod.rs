//! Revisions: corrections of texts, photos, values and steps, with their history
//! (docs/reference/corrections.md).

pub mod mistake;
mod parts;
pub mod step;
pub mod undo;
pub mod value;

use crate::id::{AccountId, MatterId, PlaceId, RevisionId};
use crate::moderation::removal::REMOVED_SENTENCE_PLACEHOLDER;
use crate::moderation::{KnownResidents, find_harmful_content, mask_harmful_content};
use crate::people::standing::{Action, StaffRole};
use crate::persons::{HasPersonalData, PersonalDataColumns};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::TextFieldError;
use crate::time::Day;
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility, Waits};
use crate::{refusals, str_enum};
use uuid::Uuid;

pub use parts::{Revisable, RevisableField, are_options_locked, is_topic_locked};

/// Maximum length of a reason, in characters.
pub const REASON_CHARS_MAX: usize = 200;

str_enum! {
    /// The types of page that have a revision history.
    pub enum RevisablePageKind = "revision-page" {
        /// A matter with its needs, topics and options.
        Matter = "matter",
        /// The points raised at an informal meeting.
        Talk = "talk",
        /// A project's published plan.
        Project = "project",
        /// A small construction job that needs no formal meeting.
        Doorstep = "doorstep",
        /// One entry in a construction diary.
        Works = "works",
        /// An announcement. Its body text has a separate correction mechanism.
        Announcement = "announcement",
        /// A facility in the register.
        Facility = "facility",
        /// The progress report on a promise. The promise's own text is corrected where it was made, such as in an
        /// answer or a resolution.
        Promise = "promise",
        Need = "need",
        Resolution = "resolution",
        Levy = "levy",
        Gift = "gift",
        WorkOrder = "work_order",
        Bill = "bill",
        MonthEnd = "month_end",
        /// A task of a programme.
        Task = "task",
        Organisation = "organisation",
    }
    /// The change that a revision made.
    pub enum RevisionKind = "revision-kind" {
        /// A text was corrected.
        Text = "text",
        /// A photo was replaced.
        Replaced = "replaced",
        /// A photo was withdrawn.
        Withdrawn = "withdrawn",
        /// A `TypedValue` was corrected, or a step was taken back.
        Corrected = "corrected",
        /// Its correction waits for the second post.
        Asked = "asked",
        Declined = "declined",
    }
}

impl RevisablePageKind {
    /// The kind of the things whose addresses begin with this word.
    pub fn from_address_start(start: &str) -> Option<Self> {
        Some(match start {
            "m" => Self::Matter,
            "needs" => Self::Need,
            "talks" | "meetings" => Self::Talk,
            "r" | "postings" | "objections" => Self::Resolution,
            "promises" => Self::Promise,
            "projects" => Self::Project,
            "doorstep" => Self::Doorstep,
            "gifts" => Self::Gift,
            "levies" => Self::Levy,
            "bills" => Self::Bill,
            "month-ends" => Self::MonthEnd,
            "f" => Self::Facility,
            "work-orders" => Self::WorkOrder,
            "announcements" => Self::Announcement,
            "tasks" => Self::Task,
            "organisations" => Self::Organisation,
            _ => return None,
        })
    }

    pub const fn reading_action(self) -> Action {
        match self {
            Self::Need => Action::HandleNeeds,
            Self::Gift | Self::Bill | Self::MonthEnd => Action::ReadCash,
            _ => Action::ReadPublic,
        }
    }

    /// The permission needed to write this type of page, and also to correct it.
    pub const fn required_action(self) -> Action {
        match self {
            Self::Matter | Self::Need => Action::HandleNeeds,
            Self::Resolution => Action::Post,
            Self::Levy => Action::KeepLevy,
            Self::Gift => Action::ConfirmContribution,
            Self::Bill => Action::TakeBill,
            Self::MonthEnd => Action::CheckAccount,
            Self::Talk => Action::HoldTalk,
            Self::Project => Action::PlanProject,
            Self::Doorstep => Action::KeepWorks,
            Self::Works => Action::KeepWorks,
            Self::Announcement => Action::Announce,
            Self::Facility | Self::WorkOrder => Action::KeepFacility,
            Self::Promise => Action::KeepPromise,
            Self::Task => Action::KeepProgramme,
            Self::Organisation => Action::KeepOrganisation,
        }
    }

    /// The township types a bill's voucher number, and the committee its job.
    pub fn list_correcting_actions(self) -> impl Iterator<Item = Action> {
        [self.required_action()].into_iter().chain((self == Self::Bill).then_some(Action::KeepCash))
    }
}

/// One correction. Its history shows the staff role, never the person.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Revision {
    pub id: RevisionId,
    pub place: PlaceId,
    pub matter: Option<MatterId>,
    /// Id of the entity whose page shows the corrected text or photo.
    pub page: Uuid,
    pub noun: EntityKind,
    /// Id of the corrected entity.
    pub subject: Uuid,
    /// The name of the corrected field ([`RevisableField::field`]), or `None` for a photo.
    pub field: Option<String>,
    pub kind: RevisionKind,
    /// The old text. Like `after`, it is `None` for a photo and after an erasure.
    pub before: Option<String>,
    pub after: Option<String>,
    /// `None` after an erasure, and if the change came from the entity's own edit form.
    pub reason: Option<String>,
    pub on: Day,
    pub role: Option<StaffRole>,
    /// Set if a second person must agree.
    pub asked_by: Option<AccountId>,
}

refusals! {
    /// Why a correction is refused.
    pub enum RevisionRefusal {
        /// No field was changed.
        Same => Invalid("refusal-revision-same").field("form"),
        /// The form chose neither withdrawing nor replacing the photo.
        Choose => Invalid("field-choose").field("how"),
        /// The wording is locked because people voted on it.
        Voted => Conflict("refusal-revision-voted"),
        Closed { obstacle: mistake::Obstacle } => Conflict("refusal-revision-closed").values(obstacle),
        Outdated => Conflict("refusal-revision-outdated"),
        OwnRequest => Forbidden("refusal-revision-own-request"),
        HidesLateness => Invalid("refusal-revision-hides-lateness").field("text"),
        Day { from: Day, until: Day } => Invalid("refusal-milestone-day").field("text").values(from, until),
    } wraps {
        Text(TextFieldError),
    }
}

/// Masks everything that the moderation check flags, so that a name published by mistake does not stay readable in the
/// history.
pub fn mask_flagged_text_for_history(text: &str, known: &KnownResidents) -> String {
    let left = mask_harmful_content(text, &find_harmful_content(text, known));
    if left.is_empty() { REMOVED_SENTENCE_PLACEHOLDER.to_owned() } else { left }
}

impl Revision {
    /// Returns a copy without its texts. The day and the staff role remain.
    #[must_use]
    pub fn erase_texts(&self) -> Self {
        // Lists every field instead of using `..`, so that adding a field fails to compile until somebody decides
        // whether to erase it.
        let kept = self.clone();
        Self {
            before: None,
            after: None,
            reason: None,
            id: kept.id,
            place: kept.place,
            matter: kept.matter,
            page: kept.page,
            noun: kept.noun,
            subject: kept.subject,
            field: kept.field,
            kind: kept.kind,
            on: kept.on,
            role: kept.role,
            asked_by: kept.asked_by,
        }
    }
}

impl Waits for Revision {
    type Known = ();

    fn waits(&self, (): &()) -> Vec<PendingTask> {
        let duty = |post| {
            PendingTask {
                barred: self.asked_by,
                ..PendingTask::new_staff_task(PendingTaskKind::CorrectionAgree, self.place)
            }
            .with_addressee(PendingTaskAddressee::Post(post))
            .with_visibility(PendingTaskVisibility::Staff)
            .with_matter(self.matter)
            .with_title(if self.is_about_step() {
                self.before.as_ref()
            } else {
                self.reason.as_ref().filter(|_| self.matter.is_none())
            })
            .with_pending_since_day(self.on)
        };

        self.awaited_post().map(duty).into_iter().collect()
    }
}

impl HasPersonalData for Revision {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![PersonalDataColumns::for_staff_accounts(
            "revision.asked_by",
            "so that another person agrees to the correction",
        )]
    }
}

/// The rule of a corrected day.
pub fn check_day_between(day: Day, from: Day, until: Day) -> Result<Day, RevisionRefusal> {
    if (from..=until).contains(&day) { Ok(day) } else { Err(RevisionRefusal::Day { from, until }) }
}

impl Auditable for Revision {
    const NOUN: EntityKind = EntityKind::Revision;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.matter.into_iter().collect()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("place", self.place);
        sheet.write_optional_id("matter", self.matter);
        // Stored as a salted hash, because the corrected entity may be a need, whose id is not public.
        sheet.write_text_digest("subject", &format!("{} {}", self.page, self.subject));
        sheet.write_enum("noun", self.noun);
        sheet.write_optional_unsalted_str("field", self.field.as_deref());
        sheet.write_enum("kind", self.kind);
        sheet.write_optional_text_digest("before", self.before.as_deref());
        sheet.write_optional_text_digest("after", self.after.as_deref());
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
        sheet.write_day("on", self.on);
        sheet.write_optional_enum("post", self.role);
        if let Some(account) = self.asked_by {
            sheet.write_text_digest("asked_by", &account.to_string());
        }
    }
    fn shown(&self) -> DossierTextVisibility {
        if self.is_public() {
            DossierTextVisibility::Texts(&["before", "after", "reason"])
        } else {
            DossierTextVisibility::Nothing
        }
    }
}
