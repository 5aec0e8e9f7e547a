//! A need: a resident's request in their own words, and its handling.
//!
//! States and limits: `docs/reference/needs.md`.

mod comeback;
mod handling;
mod outcome;
mod raising;
mod views;

use crate::decide::promise::Promise;
use crate::id::{AccountId, ConsentId, FileId, MatterId, NeedId, PlaceId, ResidentId, SurveyId};
use crate::intake::answer::ReplyChannel;
use crate::intake::complaint::GovernmentLevel;
use crate::intake::referral::{self, ReferralStep};
use crate::lifecycle::code::ReceiptCode;
use crate::lifecycle::matter::{Category, Matter, MatterRefusal};
use crate::people::standing::StaffRole;
use crate::persons::{HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::point::GeoPoint;
use crate::public::{Public, SearchListing};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::TextFieldError;
use crate::rules::Rules;
use crate::steps::Steps;
use crate::time::Day;
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility, Waits};
use crate::{refusals, str_enum, token};
use uuid::Uuid;

pub use comeback::{COMEBACK_NOTE_CHARS_MAX, Comeback, ComebackForm, ComebackReason};
pub use handling::{AnswerForm, TriageForm, answer_need, triage_need};
pub use outcome::NeedOutcome;
pub use raising::{NewNeedInput, raise_need};
pub use views::{PublicNeedView, ReceiptHolderNeedView, ReplyDeadlineStatus};

/// Maximum length of the resident's text, in characters.
pub const NEED_TEXT_MAX: usize = 1000;
/// Maximum length of the location description, in characters.
pub const LOCATION_TEXT_CHARS_MAX: usize = 60;
/// Maximum length of the public text, in characters.
pub const PUBLIC_TEXT_CHARS_MAX: usize = 600;
/// Maximum length of a reply or reason, in characters.
pub const REPLY_CHARS_MAX: usize = 1000;
/// Stored texts are Chinese, whatever language the reader has.
const ERASED_ANSWER: &str = "（已删除）";
/// Maximum length of the name of the office to which a need is referred, in characters.
pub const OFFICE_NAME_CHARS_MAX: usize = 60;
/// How far a need entered from paper may be backdated.
pub const BACKDATE_DAYS_MAX: i32 = 366;

/// The five questions on the form for raising a need; there may be no more (limit AF4). The phone number counts as part
/// of `reply`, and the name as part of `who`.
pub const NEED_FORM_QUESTIONS: [&str; 5] = ["what", "where", "who", "reply", "affected"];

str_enum! {
    pub enum NeedState = "need-state" {
        /// Awaiting triage by the committee.
        Raised = "raised",
        /// The committee has decided how to handle it.
        Sorted = "sorted",
        /// Merged with another need about the same problem.
        Merged = "merged",
        /// The committee has answered the need.
        Answered = "answered",
        /// The resident withdrew the need before it was triaged.
        Withdrawn = "withdrawn",
    }
    /// The form through which the need was submitted.
    pub enum NeedEntryPoint = "door" {
        /// A request to fix a problem.
        Need = "need",
        /// A suggestion.
        Idea = "idea",
        /// A report of a danger that may injure somebody.
        Danger = "danger",
    }
    pub enum SubmissionChannel = "raised-via" {
        /// Raised at a meeting.
        Meeting = "meeting",
        /// Raised during a home visit.
        Visit = "visit",
        /// Submitted on paper.
        Paper = "paper",
        /// Reported by phone.
        Phone = "phone",
        /// Submitted on this website.
        Site = "site",
        /// Received as a ticket from a partner's system, through Open311.
        Partner = "partner",
    }
    /// How much of their identity the resident gives. At most the surname is shown in public, and only with consent.
    pub enum NameDisclosure = "who" {
        /// The full name, visible only to handlers.
        Named = "named",
        /// The surname alone.
        Surname = "surname",
        /// No name.
        Anonymous = "anonymous",
    }
    /// The resident's estimate of how many households are affected.
    pub enum AffectedHouseholds = "affected" {
        /// Only the resident's own household.
        One = "one",
        /// A few neighbouring households.
        Few = "few",
        /// The whole hamlet.
        Hamlet = "hamlet",
    }
    /// The committee's triage decision for a need.
    pub enum TriageDecision = "sorting" {
        /// Handled at once.
        AtOnce = "at_once",
        /// A matter for the residents to settle among themselves.
        SelfGovernance = "self_governance",
        /// Needs a project.
        Project = "project",
        /// Referred to a government office.
        Government = "government",
        /// A private dispute, handed over to mediation. Never public.
        Mediation = "mediation",
        /// A complaint or a report about somebody, handed over to legal proceedings. Never public, and never shown to
        /// the person concerned (Regulations on Petition Work art. 30).
        LegalChannel = "legal_channel",
        /// A household's own affair or question. Only the raiser gets the answer.
        Household = "household",
        /// A public answer that begins no work: a refusal, or the reply to feedback.
        Explained = "explained",
    }
    /// Why a need is a priority. It affects the order of work and describes the problem, never the person.
    pub enum PriorityReason = "pressing" {
        Urgent = "urgent",
        /// The problem causes hardship.
        Hard = "hard",
        /// The problem worries residents.
        Worry = "worry",
        /// Residents have long hoped for a solution.
        Hope = "hope",
    }
    /// Whether the committee adopts the request.
    pub enum AdoptionDecision = "adoption" {
        /// The request is or will be carried out.
        Adopted = "adopted",
        /// The request is declined, with a reason.
        NotAdopted = "not_adopted",
    }
}

impl TriageDecision {
    /// Whether a need with this triage decision may be shown publicly.
    pub const fn is_public(self) -> bool {
        !matches!(self, Self::Mediation | Self::LegalChannel | Self::Household)
    }

    /// Whether another body takes the case over, so that the village neither routes it nor follows it up.
    pub const fn is_confidential(self) -> bool {
        matches!(self, Self::Mediation | Self::LegalChannel)
    }
}

/// The deadline for the committee's answer, and the rule that sets it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplyDeadline {
    /// The last day on which the answer is in time.
    pub day: Day,
    /// The rule's id.
    pub rule: String,
}

impl ReplyDeadline {
    /// Computes the deadline from the rule in force, counting from the day of arrival. `path` is the place and its
    /// ancestors.
    pub fn from_rules(rules: &Rules, path: &[PlaceId], today: Day) -> Option<Self> {
        let force = rules.rules_in_force_at(path, today);
        let reply = force.need_reply_period()?;
        Some(Self { day: force.period_end(today, reply.value), rule: reply.rule.to_string() })
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Need {
    pub id: NeedId,
    /// The matter created with the need; unchanged by a merge.
    pub matter: MatterId,
    /// The hamlet or village concerned.
    pub place: PlaceId,
    /// The lookup code on the resident's printed receipt (slip).
    pub code: ReceiptCode,
    pub via: SubmissionChannel,
    pub raised: Day,
    /// The resident's own words, visible only to handlers. Erased on request, or with the matter's files.
    pub what: Option<String>,
    /// The resident's voice recording, visible only to the staff who handle the need.
    pub audio: Option<FileId>,
    /// The resident's description of the exact location, visible only to the staff who handle the need.
    pub spot: Option<String>,
    pub who: NameDisclosure,
    /// The name or surname given, visible only to the staff who handle the need. Always `None` for an anonymous need.
    pub name: Option<String>,
    /// The resident who raised the need, visible only to the staff who handle it. Always `None` for an anonymous need.
    pub resident: Option<ResidentId>,
    /// Whether the surname may be shown in public.
    pub show_surname: bool,
    /// The helper who entered the need.
    pub helper: Option<AccountId>,
    /// The resident's recorded consent to a helper entering the need for them.
    pub consent: Option<ConsentId>,
    /// How the resident wants to receive the answer.
    pub reply_channel: ReplyChannel,
    /// The resident's phone number, used only for the answer and erased after delivery.
    pub phone: Option<String>,
    pub affected: Option<AffectedHouseholds>,
    /// The public matter that the resident thinks is the same. It is only a hint; the committee decides whether to
    /// merge.
    pub same_as: Option<MatterId>,
    pub state: NeedState,
    /// The deadline for the answer; `None` if no rule sets one.
    pub due: Option<ReplyDeadline>,
    pub sorting: Option<TriageDecision>,
    /// The day on which the need was triaged.
    pub sorted: Option<Day>,
    pub pressing: Vec<PriorityReason>,
    /// The account that handles the need.
    pub owner: Option<AccountId>,
    /// The office to which the need was referred.
    pub referred_to: Option<String>,
    /// The public summary, written by the committee.
    pub public_text: Option<String>,
    /// The day of the answer.
    pub answered: Option<Day>,
    pub reply: Option<String>,
    pub adoption: Option<AdoptionDecision>,
    /// Why the request was not adopted.
    pub reason: Option<String>,
    /// The office that handles the need.
    pub desk: GovernmentLevel,
    /// The day on which the need was escalated to `desk`; `None` if it was raised there.
    pub passed: Option<Day>,
    /// The day on which a private case was handed to the body in `referred_to`.
    pub handed: Option<Day>,
    /// The resident's photo, visible only to the staff who handle the need. They may publish a copy on the matter.
    pub photo: Option<FileId>,
    /// The location on the map, visible only to the staff who handle the need.
    pub point: Option<GeoPoint>,
    /// The category that the resident chose, or that the text suggests.
    pub category: Option<Category>,
    pub door: NeedEntryPoint,
    /// What the raiser said to a private answer.
    pub comeback: Option<Comeback>,
    /// The survey whose remarks it sums up. `what` and `spot` are then in the words of their reader.
    pub survey: Option<SurveyId>,
    pub version: i64,
}

impl HasPersonalData for Need {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::new(
                PersonalDataKind::Need,
                "need.resident_id",
                RetentionPeriod::Request,
                "to show a need to its raiser; a complaint opens only for an older sign-in",
            )
            .visible_to_any_sign_in()
            .with_access_log(),
            PersonalDataColumns::new(
                PersonalDataKind::Slip,
                "need.name, phone",
                RetentionPeriod::Request,
                "to answer the raiser; the number goes once the answer has arrived, and both go with the words",
            )
            .shown_as_description_only(),
            PersonalDataColumns::for_staff_accounts(
                "need.helper_id, owner_id",
                "who entered a need, and who handles it",
            ),
        ]
    }
}

refusals! {
    pub enum NeedRefusal {
        NeedsOwnAnswer(field: &'static str) => Conflict("refusal-need-came-back").field(*field),
        DangerUnsettled => Invalid("needs-danger-unsettled").field("safe"),
        /// A need that goes to an empty desk would be buried there.
        EmptyDesk => Invalid("complaint-nobody").field("desk"),
        /// The need has no text, voice recording or photo.
        NothingSaid => Invalid("refusal-need-nothing-said").field("what"),
        /// The resident chose to be named but gave no name.
        NameMissing => Invalid("refusal-need-name-missing").field("name"),
        /// The phone number is missing or invalid.
        Phone => Invalid("refusal-need-phone").field("phone"),
        /// An answer on the site requires a signed-in resident.
        ReplyOnSite => Invalid("refusal-need-reply-on-site").field("reply"),
        /// An answer delivered by hand requires a name.
        ReplyUnnamed => Invalid("refusal-need-reply-unnamed").field("name"),
        /// A helper entered the need without the resident's consent.
        NoConsent => Invalid("refusal-need-no-consent").field("helped"),
        /// The date is in the future or too far back.
        RaisedDay { from: Day, until: Day } => Invalid("refusal-need-raised-day").field("raised").values(from, until),
        /// The need belongs to another matter.
        OtherMatter => Conflict("refusal-need-other-matter"),
        /// The need's state does not allow this.
        State { at: NeedState } => Conflict("refusal-need-state").values(at),
        /// The need must be triaged first.
        NotSorted => Conflict("refusal-need-not-sorted"),
        AlreadyAnswered => Conflict("refusal-need-already-answered"),
        /// A public need requires a public number.
        NumberMissing => Invalid("refusal-need-number-missing"),
        /// The office to which the need is referred is missing.
        ReferredToMissing => Invalid("refusal-need-referred-to-missing").field("referred_to"),
        /// The answer does not say whether the request is adopted.
        AdoptionMissing => Invalid("refusal-need-adoption-missing").field("adoption"),
        /// The request is declined without a reason.
        ReasonMissing => Invalid("refusal-need-reason-missing").field("reason"),
        /// The form does not say which level (village, township or county) should handle the need.
        DeskMissing => Invalid("refusal-need-desk-missing").field("desk"),
        /// The answer to a complaint may not be delivered by village staff.
        ReplyCarried => Invalid("refusal-need-reply-carried").field("reply"),
        /// The need names the person who wants to handle it.
        HandlerNamed => Forbidden("refusal-need-handler-named"),
        /// A fault report has a title of the post of the person who would answer or dismiss it.
        TitleNamedInFault => Conflict("refusal-need-title-in-fault"),
        /// That person may still record a repair or a referral, but only in the set words.
        OwnWordsOnFault => Invalid("refusal-need-title-in-fault"),
        /// The resident has not allowed the photo and the map point to be published.
        MediaPrivate => Conflict("refusal-need-media-private"),
        /// The need cannot be escalated to that level.
        NotPassed => Conflict("refusal-need-not-passed").field("desk"),
        /// A private case can only go to mediation or legal proceedings.
        NeverPublic => Invalid("refusal-need-never-public").field("sorting"),
        /// The raiser said that it concerns her neighbours, so a private answer cannot end it.
        MustBePublic => Invalid("refusal-need-must-be-public").field("outcome"),
        /// It was taken out of public view, and only its raiser can bring it back.
        StaysPrivate => Invalid("refusal-need-stays-private").field("outcome"),
        /// The need is public already.
        AlreadyPublic => Invalid("refusal-need-already-public").field("outcome"),
        /// A household's own affair is neither public work nor a topic.
        OwnAffair => Invalid("refusal-need-own-affair").field("own_affair"),
        /// After a second "not settled" the village can no longer end the need.
        TownshipsDuty => Conflict("refusal-need-townships-duty"),
        /// As a confidential case, the need would leave supervision's view.
        CameBack => Conflict("refusal-need-came-back"),
        /// As a confidential case, the need would leave the list of dangers.
        DangerOpen => Invalid("refusal-need-danger-open").field("sorting"),
        /// The need has no private answer that its raiser could dispute.
        NoPrivateAnswer => Conflict("refusal-need-no-private-answer"),
        /// The hand-over date is before the need was raised, or in the future.
        HandedDay { from: Day, until: Day } => Invalid("refusal-need-handed-day").field("handed").values(from, until),
    } wraps {
        /// A text field is invalid.
        Text(TextFieldError),
        /// The need's matter refuses the change.
        Matter(MatterRefusal),
    }
}

/// Without a day, an answer would take words of danger off every desk.
pub const fn check_danger_is_settled(
    has_danger_words: bool,
    due: Option<Day>,
    is_safe: bool,
) -> Result<(), NeedRefusal> {
    if has_danger_words && due.is_none() && !is_safe { Err(NeedRefusal::DangerUnsettled) } else { Ok(()) }
}

impl Need {
    /// As a complaint, a need that came back would leave supervision's count, and could no longer become public.
    pub fn check_can_be_passed_up_by(&self, role: Option<StaffRole>) -> Result<(), NeedRefusal> {
        let is_committee = role == Some(StaffRole::Committee);
        if is_committee && self.needs_own_answer() { Err(NeedRefusal::NeedsOwnAnswer("desk")) } else { Ok(()) }
    }

    pub fn check_can_be_merged(&self) -> Result<(), NeedRefusal> {
        if self.needs_own_answer() { Err(NeedRefusal::NeedsOwnAnswer("number")) } else { Ok(()) }
    }
}

crate::steps! {
    NeedStep for Need(need) -> NeedRefusal;
    Sort(HandleNeeds) | Withdraw(RaiseNeed): if need.state != NeedState::Raised => State { at: need.state };
    Answer(HandleNeeds):
        if need.state == NeedState::Raised => NotSorted,
        if need.state == NeedState::Answered => AlreadyAnswered,
        if !need.is_open() => State { at: need.state };
    MarkDanger(HandleNeeds): if !need.is_open() => State { at: need.state };
}

impl Need {
    /// Whether the need still awaits an answer.
    pub fn is_open(&self) -> bool {
        matches!(self.state, NeedState::Raised | NeedState::Sorted | NeedState::Merged)
    }

    /// Whether the need was triaged as public, or merged into a public matter.
    pub fn is_public(&self) -> bool {
        match self.sorting {
            _ if self.is_complaint() => false,
            Some(sorting) => sorting.is_public(),
            // A released program answered an untriaged need in private, and stored only the day of triage.
            None => self.sorted.is_none() && matches!(self.state, NeedState::Merged | NeedState::Answered),
        }
    }

    /// Updates the state after the need's matter was merged (`matter::merge_matters`). An answered need stays answered.
    pub fn mark_merged(&self) -> Result<Self, NeedRefusal> {
        match self.state {
            _ if self.is_complaint() => Err(NeedRefusal::NeverPublic),
            NeedState::Raised | NeedState::Sorted => Ok(Self { state: NeedState::Merged, ..self.clone() }),
            NeedState::Answered | NeedState::Merged => Ok(self.clone()),
            NeedState::Withdrawn => Err(NeedRefusal::State { at: self.state }),
        }
    }

    /// Records that the resident thinks an untriaged need duplicates a public matter. `matter` must not have been
    /// merged into another.
    pub fn mark_possible_duplicate_of(&self, matter: &Matter) -> Result<Self, NeedRefusal> {
        if self.state != NeedState::Raised || self.is_complaint() {
            return Err(NeedRefusal::State { at: self.state });
        }
        if !matter.is_public() {
            return Err(NeedRefusal::Matter(MatterRefusal::NotPublic));
        }
        Ok(Self { same_as: Some(matter.id), ..self.clone() })
    }

    /// Withdraws a need that has not been triaged, erasing its text and personal data.
    pub fn withdraw(&self) -> Result<Self, NeedRefusal> {
        self.check_step(NeedStep::Withdraw).map(|()| self.erase_personal_data())
    }

    /// Removes the phone number, which was given only for delivering the answer.
    pub fn without_phone(&self) -> Self {
        Self { phone: None, ..self.clone() }
    }

    /// Hides the surname from the public when the consent is withdrawn.
    pub fn without_surname(&self) -> Self {
        Self { show_surname: false, ..self.clone() }
    }

    /// Erases all personal data. A need that has not been triaged is also withdrawn; the committee's public texts are
    /// kept. A private answer is about the household, and goes too.
    pub fn erase_personal_data(&self) -> Self {
        // List every field instead of using `..`, so that a new field does not compile until it is explicitly erased
        // or kept.
        let kept = self.clone();
        let erase_if_private = |text: String| if self.is_household_affair() { ERASED_ANSWER.to_owned() } else { text };

        Self {
            what: None,
            audio: None,
            photo: None,
            point: None,
            spot: None,
            who: NameDisclosure::Anonymous,
            name: None,
            resident: None,
            show_surname: false,
            helper: None,
            consent: None,
            // Fall back to the receipt page for the answer, because the resident cannot be contacted any more.
            reply_channel: ReplyChannel::Slip,
            phone: None,
            same_as: None,
            state: if self.state == NeedState::Raised { NeedState::Withdrawn } else { self.state },
            id: kept.id,
            matter: kept.matter,
            place: kept.place,
            code: kept.code,
            via: kept.via,
            raised: kept.raised,
            affected: kept.affected,
            due: kept.due,
            sorting: kept.sorting,
            sorted: kept.sorted,
            pressing: kept.pressing,
            owner: kept.owner,
            referred_to: kept.referred_to,
            public_text: kept.public_text,
            answered: kept.answered,
            reply: kept.reply.map(erase_if_private),
            adoption: kept.adoption,
            reason: kept.reason.map(erase_if_private),
            desk: kept.desk,
            passed: kept.passed,
            handed: kept.handed,
            category: kept.category,
            door: kept.door,
            comeback: kept.comeback,
            survey: kept.survey,
            version: kept.version,
        }
    }
}

impl Waits for Need {
    /// The promises of the need's matter, and its latest referral.
    type Known = (Vec<Promise>, Option<ReferralStep>);
    fn waits(&self, (promises, last): &Self::Known) -> Vec<PendingTask> {
        let questions = promises.iter().filter_map(|promise| {
            Some((!promise.was_settled_by_result(), promise.confirmation_task_for_resident(self.resident?)?))
        });
        // Ask the resident to confirm only the latest promise, because a single meeting can end many.
        let duties = match self.lowest_desk() {
            GovernmentLevel::Village => referral::assign_pending_tasks_to_office,
            _ => referral::assign_pending_tasks_to_township,
        };
        duties(self.pending_staff_tasks(), last.as_ref())
            .into_iter()
            .chain(
                questions
                    .max_by_key(|(is_result, question)| (question.until, *is_result))
                    .map(|(_, question)| question),
            )
            .collect()
    }
}

impl Need {
    fn pending_staff_tasks(&self) -> Vec<PendingTask> {
        let kind = match self.state {
            _ if self.allows(NeedStep::Sort) => PendingTaskKind::NeedSort,
            _ if self.allows(NeedStep::Answer) => PendingTaskKind::NeedAnswer,
            _ => return Vec::new(),
        };
        let duty = self.build_pending_task(kind).with_due_day(self.due.as_ref().map(|due| due.day));
        if self.is_complaint() {
            let urgent = self.door == NeedEntryPoint::Danger;
            return vec![PendingTask { urgent, ..duty.with_pending_since_day(self.passed.unwrap_or(self.raised)) }];
        }

        let since = self.comeback.map(|comeback| comeback.on).max(self.sorted).unwrap_or(self.raised);
        vec![PendingTask {
            urgent: self.door == NeedEntryPoint::Danger || self.pressing.contains(&PriorityReason::Urgent),
            ..duty.with_pending_since_day(since)
        }]
    }

    /// Builds a pending task about this need or its answer, with the need's visibility. It contains no personal data.
    pub(crate) fn build_pending_task(&self, kind: PendingTaskKind) -> PendingTask {
        if self.is_complaint() {
            return PendingTask::new_staff_task(PendingTaskKind::ComplaintAnswer, self.place)
                .with_addressee(PendingTaskAddressee::Post(self.desk.staff_role()))
                .with_visibility(PendingTaskVisibility::Addressee)
                .with_page(self.id);
        }
        let audience = match kind {
            _ if self.is_confidential() => PendingTaskVisibility::Committee,
            PendingTaskKind::AnswerHand if self.is_household_affair() => PendingTaskVisibility::Committee,
            // Only a task that all staff see can climb.
            PendingTaskKind::NeedAnswer if !self.is_household_affair() => PendingTaskVisibility::Public,
            _ => PendingTaskVisibility::Staff,
        };
        PendingTask::new_staff_task(kind, self.place)
            .with_matter(self.matter)
            .with_visibility(audience)
            .with_page(self.id)
    }
}

impl Auditable for Need {
    const NOUN: EntityKind = EntityKind::Need;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("place", self.place);
        sheet.write_enum("via", self.via);
        sheet.write_day("raised", self.raised);
        sheet.write_enum("who", self.who);
        sheet.write_bool("show_surname", self.show_surname);
        sheet.write_enum("reply_channel", self.reply_channel);
        sheet.write_optional_enum("affected", self.affected);
        sheet.write_enum("state", self.state);
        sheet.write_optional_day("due", self.due.as_ref().map(|due| due.day));
        sheet.write_optional_unsalted_str("due_rule", self.due.as_ref().map(|due| due.rule.as_str()));
        sheet.write_optional_enum("sorting", self.sorting);
        sheet.write_optional_day("sorted", self.sorted);
        sheet.write_unsalted_str("pressing", &token::join_values(&self.pressing));
        sheet.write_optional_day("answered", self.answered);
        sheet.write_optional_enum("adoption", self.adoption);
        // Log these fields only where they apply, so that audit log entries that predate them still verify.
        if self.is_complaint() {
            sheet.write_enum("desk", self.desk);
            sheet.write_optional_day("passed", self.passed);
        }
        if let Some(day) = self.handed {
            sheet.write_day("handed", day);
        }
        if self.door != NeedEntryPoint::Need {
            sheet.write_enum("door", self.door);
        }
        if let Some(category) = self.category {
            sheet.write_enum("category", category);
        }
        if let Some(comeback) = self.comeback {
            sheet.write_int("came_back_times", comeback.times);
            sheet.write_day("came_back", comeback.on);
            sheet.write_bool("concerns_neighbours", comeback.concerns_neighbours);
            sheet.write_bool("is_relayed", comeback.is_relayed);
        }
        if let Some(survey) = self.survey {
            sheet.write_id("survey", survey);
        }
        if let Some(photo) = self.photo {
            sheet.write_text_digest("photo", &photo.to_string());
        }
        if let Some(point) = self.point {
            sheet.write_text_digest("point", &point.to_string());
        }
        sheet.write_optional_text_digest("what", self.what.as_deref());
        sheet.write_optional_text_digest("spot", self.spot.as_deref());
        sheet.write_optional_text_digest("name", self.name.as_deref());
        sheet.write_optional_text_digest("phone", self.phone.as_deref());
        sheet.write_optional_text_digest("referred_to", self.referred_to.as_deref());
        sheet.write_optional_text_digest("public_text", self.public_text.as_deref());
        sheet.write_optional_text_digest("reply", self.reply.as_deref());
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
        // Log these values as salted hashes that can be erased, because the audit log must not reveal receipt codes,
        // or which needs share a resident or helper.
        sheet.write_text_digest("code", &self.code.to_digit_string());
        sheet.write_optional_text_digest("audio", self.audio.map(|id| id.to_string()).as_deref());
        sheet.write_optional_text_digest("resident", self.resident.map(|id| id.to_string()).as_deref());
        sheet.write_optional_text_digest("helper", self.helper.map(|id| id.to_string()).as_deref());
        sheet.write_optional_text_digest("consent", self.consent.map(|id| id.to_string()).as_deref());
        sheet.write_optional_text_digest("same_as", self.same_as.map(|id| id.to_string()).as_deref());
        sheet.write_optional_text_digest("owner", self.owner.map(|id| id.to_string()).as_deref());
    }
    fn shown(&self) -> DossierTextVisibility {
        // The resident's own words are for handlers only; the committee's texts are public.
        if self.is_public() {
            DossierTextVisibility::Texts(&["public_text", "referred_to", "reply", "reason"])
        } else {
            DossierTextVisibility::Nothing
        }
    }
}

impl Public for Need {
    fn public(&self) -> Option<SearchListing> {
        self.is_public().then(|| {
            SearchListing::new_part_of_parent(self.matter)
                .with_searchable_texts(&self.public_text)
                .with_searchable_texts(&self.reply)
                .with_searchable_texts(&self.reason)
        })
    }
}

#[cfg(test)]
pub(crate) mod tests;
