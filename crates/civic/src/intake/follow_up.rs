//! A follow-up asks the resident who reported a need or fault whether it is really fixed. It is asked once, two weeks
//! after staff reported it done, or at once for a small job or a fault. States and reasons: `docs/reference/promises.md`.

use crate::decide::promise::{Promise, PromiseState, RESIDENT_CONFIRMATION_WINDOW_DAYS, ResidentVerdictOnPromise};
use crate::id::{FollowUpId, MatterId, PlaceId, PromiseId, ResidentId};
use crate::intake::answer::ReplyChannel;
use crate::intake::need::{AdoptionDecision, Need, NeedEntryPoint, NeedOutcome, NeedState, ReplyDeadline};
use crate::intake::referral::TicketId;
use crate::lifecycle::code::ReceiptCode;
use crate::lifecycle::matter::Matter;
use crate::manage::facility::{Facility, FacilityState};
use crate::manage::inspection::{Inspection, InspectionState};
use crate::persons::{HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::time::Day;
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility, Waits};
use crate::{refusals, str_enum, text};
use uuid::Uuid;

/// Days between staff reporting the work done and the follow-up question.
pub const FOLLOW_UP_DELAY_DAYS: i32 = 14;
/// No follow-up starts later than this many days after the work was reported done. The margin allows for an outage or a
/// late entry.
pub const FOLLOW_UP_START_CUTOFF_DAYS: i32 = 45;
/// How long the resident's phone number is kept for the follow-up question while the work is not yet done.
pub const PHONE_RETENTION_DAYS: i32 = 365;

str_enum! {
    pub enum FollowUpState = "follow-up-state" {
        /// The follow-up question has not been asked yet. The record exists because the resident entered or removed a
        /// phone number.
        Waiting = "waiting",
        /// The follow-up question was asked and awaits the resident's answer.
        Asked = "asked",
        /// The resident confirmed that the problem is fixed.
        Mended = "mended",
        /// The resident said that the problem is not fixed.
        NotMended = "not_mended",
        /// The resident did not answer in time.
        Ended = "ended",
    }
}

/// The facts about a need or fault that decide whether, when and how the resident is asked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FollowUpContext {
    pub subject: TicketId,
    pub code: ReceiptCode,
    pub place: PlaceId,
    pub raised: Day,
    pub channel: ReplyChannel,
    /// Whether the resident may be asked at all: false if the need or fault is private, withdrawn, refused or
    /// dismissed.
    pub askable: bool,
    /// The day on which the need or fault was reported done.
    pub done: Option<Day>,
    /// How long after `done` the question is due. For a small job or a fault it also brings the news, and so does not wait.
    pub delay_days: i32,
    /// The promise that was reported done. The resident's verdict applies to it.
    pub promise: Option<PromiseId>,
}

impl FollowUpContext {
    /// Builds the follow-up facts of a need. `needs` and `promises` belong to `living`, the need's matter after merges.
    ///
    /// A need is done when its matter's last promise is fulfilled. Without promises, an answer that adopts the need
    /// counts, unless the matter continues to a meeting or project.
    pub fn from_need(need: &Need, living: &Matter, needs: &[Need], promises: &[Promise]) -> Self {
        // Advice promises nothing that could be mended. Its raiser can come back at any time.
        let is_advice = need.outcome() == Some(NeedOutcome::Answered);
        let askable = !need.is_confidential()
            && !is_advice
            && !living.status.phase.has_failed()
            && need.state != NeedState::Withdrawn
            && need.adoption != Some(AdoptionDecision::NotAdopted);
        let since = || {
            promises
                .iter()
                .filter(|one| one.state != PromiseState::Void && one.ended.is_none_or(|day| day >= need.raised))
        };
        let kept = since().filter(|one| one.is_fulfilled()).max_by_key(|one| one.ended);
        let goes_on = need.door == NeedEntryPoint::Idea || living.goes_on_to_discussion(needs);
        let done = match kept {
            _ if !askable || since().any(Promise::is_open) => None,
            Some(one) => one.ended,
            None => need.answered.filter(|_| !goes_on && since().next().is_none()),
        };
        // Do not ask again if the matter has only one need and its promise is confirmed: confirmations are anonymous,
        // but only that need's resident can have given it.
        let judged = done.is_some() && needs.len() == 1 && kept.is_some_and(|one| one.state == PromiseState::Confirmed);
        Self {
            subject: TicketId::Need(need.id),
            code: need.code,
            place: need.place,
            raised: need.raised,
            channel: need.reply_channel,
            askable: askable && !judged,
            done: done.filter(|_| !judged),
            delay_days: if living.is_small { 0 } else { FOLLOW_UP_DELAY_DAYS },
            promise: kept.map(|one| one.id),
        }
    }

    /// Builds the follow-up facts of a facility fault. If a helper entered the fault, staff deliver the question to the
    /// reporter.
    pub fn from_fault(fault: &Inspection, facility: &Facility) -> Self {
        let askable =
            facility.state != FacilityState::Removed && (fault.is_open() || fault.state == InspectionState::Mended);
        Self {
            subject: TicketId::Fault(fault.id),
            code: fault.code,
            place: fault.place,
            raised: fault.noted_on,
            channel: if fault.helper.is_some() { ReplyChannel::PrintedList } else { ReplyChannel::Slip },
            askable,
            done: fault.settled_on.filter(|_| askable),
            delay_days: 0,
            promise: None,
        }
    }

    /// Whether the question can still be asked, today or later.
    pub fn can_still_ask(&self, today: Day) -> bool {
        self.askable && self.done.is_none_or(|day| day.days_until(today) < FOLLOW_UP_START_CUTOFF_DAYS)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FollowUp {
    pub id: FollowUpId,
    pub subject: TicketId,
    pub place: PlaceId,
    pub state: FollowUpState,
    /// Whether the committee must ask the question by phone or in person.
    pub carried: bool,
    /// The phone number that the resident left for this question only.
    pub phone: Option<String>,
    pub promise: Option<PromiseId>,
    /// Before the question is asked, the last day on which the phone number is kept. Once asked, the last day to
    /// answer.
    pub until: Day,
    pub version: i64,
}

refusals! {
    #[derive(Copy)]
    pub enum FollowUpRefusal {
        /// The phone number is invalid.
        Phone => Invalid("refusal-follow-up-phone").field("phone"),
        /// The question is not open and will not be asked later.
        NotNow => Conflict("refusal-follow-up-not-now"),
    }
}

impl FollowUp {
    /// Creates a waiting follow-up without a phone number.
    pub fn new(id: FollowUpId, report: &FollowUpContext, today: Day) -> Self {
        let FollowUpContext { subject, place, .. } = *report;
        Self {
            id,
            subject,
            place,
            state: FollowUpState::Waiting,
            carried: false,
            phone: None,
            promise: None,
            until: today,
            version: 1,
        }
    }

    /// Records the resident's consent to store `phone` until the question is asked.
    pub fn with_phone(&self, report: &FollowUpContext, phone: &str, today: Day) -> Result<Self, FollowUpRefusal> {
        if self.state != FollowUpState::Waiting || !report.can_still_ask(today) {
            return Err(FollowUpRefusal::NotNow);
        }
        Ok(Self {
            phone: Some(text::parse_phone(phone).ok_or(FollowUpRefusal::Phone)?),
            until: today.plus_days(PHONE_RETENTION_DAYS),
            ..self.clone()
        })
    }

    /// Removes the number at the resident's request.
    pub fn without_phone(&self) -> Result<Self, FollowUpRefusal> {
        self.phone.as_ref().map(|_| self.without_contact()).ok_or(FollowUpRefusal::NotNow)
    }

    /// Removes the phone number and the committee's task of asking. The resident's receipt (slip) page still shows the
    /// question.
    pub fn without_contact(&self) -> Self {
        // List every field instead of using `..`, so that a new field does not compile until it is explicitly erased
        // or kept.
        Self {
            phone: None,
            carried: false,
            id: self.id,
            subject: self.subject,
            place: self.place,
            state: self.state,
            promise: self.promise,
            until: self.until,
            version: self.version,
        }
    }

    /// Advances the follow-up to `today`. Also returns the number, if any, to which the question must be sent by SMS.
    pub fn advance_to_day(&self, report: &FollowUpContext, today: Day) -> (Self, Option<String>) {
        let over = self.until < today || !report.askable;
        let due = report
            .done
            .filter(|day| (report.delay_days..=FOLLOW_UP_START_CUTOFF_DAYS).contains(&day.days_until(today)));
        match (self.state, due) {
            (FollowUpState::Waiting, Some(done)) => {
                let phone = self.phone.clone().filter(|_| !over);
                let (call, text) = if report.channel == ReplyChannel::Phone { (phone, None) } else { (None, phone) };
                let carried = call.is_some() || (text.is_none() && report.channel == ReplyChannel::PrintedList);
                let (state, until) = (FollowUpState::Asked, done.period_end(RESIDENT_CONFIRMATION_WINDOW_DAYS));
                (Self { state, carried, phone: call, promise: report.promise, until, ..self.clone() }, text)
            }
            (FollowUpState::Waiting, None) if over => (self.without_contact(), None),
            (FollowUpState::Asked, _) if over || report.done.is_none() => {
                (Self { state: FollowUpState::Ended, ..self.without_contact() }, None)
            }
            _ => (self.clone(), None),
        }
    }

    pub fn can_be_answered(&self, today: Day) -> bool {
        self.state == FollowUpState::Asked && today <= self.until
    }

    /// Records the resident's answer to "is it fixed?". A "yes" relayed by staff only ends the staff's task, so that
    /// the resident can still say "no".
    pub fn record_resident_answer(
        &self,
        verdict: ResidentVerdictOnPromise,
        by_staff: bool,
        today: Day,
    ) -> Result<Self, FollowUpRefusal> {
        let state = match verdict {
            _ if !self.can_be_answered(today) => return Err(FollowUpRefusal::NotNow),
            ResidentVerdictOnPromise::NotYet => FollowUpState::NotMended,
            ResidentVerdictOnPromise::Done if by_staff => FollowUpState::Asked,
            ResidentVerdictOnPromise::Done => FollowUpState::Mended,
        };
        Ok(Self { state, ..self.without_contact() })
    }
}

impl Need {
    /// Reopens the need after the resident said that it is not fixed. `living` is its matter's id after merges. The old
    /// answer is kept until it is replaced.
    pub fn reopen(&self, living: MatterId, due: Option<ReplyDeadline>) -> Self {
        let state = if living == self.matter { NeedState::Sorted } else { NeedState::Merged };
        let lost = self.phone.is_none() && matches!(self.reply_channel, ReplyChannel::Sms | ReplyChannel::Phone);
        Self {
            state,
            due,
            answered: None,
            reply_channel: if lost { ReplyChannel::Slip } else { self.reply_channel },
            ..self.clone()
        }
    }

    /// Whether the need was reopened because the resident said that it is not fixed.
    pub fn is_reopened(&self) -> bool {
        self.is_open() && self.reply.is_some()
    }
}

impl Inspection {
    /// Reopens the fault after the reporter said that it is not fixed.
    pub fn reopen_fault(&self, due: Option<ReplyDeadline>) -> Self {
        let due_rule = due.as_ref().and_then(|due| crate::rules::RuleRef::parse(&due.rule));
        Self {
            state: InspectionState::Open,
            settled_on: None,
            due_on: due.map(|due| due.day),
            due_rule,
            ..self.clone()
        }
    }

    /// Whether the fault was reopened because the reporter said that it is not fixed.
    pub fn is_fault_reopened(&self) -> bool {
        self.state == InspectionState::Open && self.answer.is_some()
    }
}

impl Waits for FollowUp {
    /// The resident who raised the need or fault, if known.
    type Known = Option<ResidentId>;
    fn waits(&self, raiser: &Self::Known) -> Vec<PendingTask> {
        if self.state != FollowUpState::Asked {
            return Vec::new();
        }
        let duty = PendingTask::new_staff_task(PendingTaskKind::FollowUpCarry, self.place)
            .with_visibility(PendingTaskVisibility::Committee)
            .with_last_shown_day(self.until);
        // Skip the follow-up question if there is a promise, because the promise already asks the resident on the home
        // page.
        let asked = raiser.filter(|_| self.promise.is_none());
        let chance = asked.map(|who| {
            PendingTask::new_participation_opportunity(
                PendingTaskKind::FollowUpAnswer,
                PendingTaskAddressee::Person(who),
                self.place,
                self.until,
            )
        });
        duty.into_vec_if(self.carried).into_iter().chain(chance).collect()
    }
}

impl HasPersonalData for FollowUp {
    fn persons() -> Vec<PersonalDataColumns> {
        let purpose =
            "to ask once whether it is mended; the number goes with the question, or after a year without one";
        vec![
            PersonalDataColumns::new(
                PersonalDataKind::Slip,
                "follow_up.subject_id, phone",
                RetentionPeriod::Request,
                purpose,
            )
            .shown_as_description_only(),
        ]
    }
}

impl Auditable for FollowUp {
    const NOUN: EntityKind = EntityKind::FollowUp;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_text_digest("subject", &self.subject.uuid().to_string());
        sheet.write_id("place", self.place);
        sheet.write_enum("state", self.state);
        sheet.write_bool("carried", self.carried);
        // Log only that a phone number was given, as proof of consent, never the number itself.
        sheet.write_bool("consent", self.phone.is_some());
        sheet.write_optional_id("promise", self.promise);
        sheet.write_day("until", self.until);
    }
}
