//! Clearances: the review of texts that the moderation check blocked. A text is held until each of its alarms is
//! settled, by the person it names or by a reviewer other than the author.

use super::{HarmKind, normalise_letters, split_sentences};
use crate::id::{AccountId, ClearanceId, HeldTextId, MatterId, PlaceId, ResidentId};
use crate::people::place::PlaceLevel;
use crate::people::standing::StaffRole;
use crate::persons::{ErasurePolicy, HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusal::TextFieldError;
use crate::refusals;
use crate::time::Day;
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility, Waits};
use crate::{str_enum, text};
use std::collections::BTreeSet;
use uuid::Uuid;

/// Days for which a text held by moderation, and its flagged sentences, are stored.
pub const HELD_TEXT_RETENTION_DAYS: i32 = 90;
/// Maximum number of alarms per text for which clearance is requested.
pub const FINDINGS_PER_TEXT_MAX: usize = 50;
/// Maximum length of a reason, in characters.
pub const REASON_CHARS_MAX: usize = 200;

str_enum! {
    pub enum ClearanceState = "clearance-state" {
        /// Nobody has answered.
        Waiting = "waiting",
        /// The named person consented.
        Agreed = "agreed",
        /// The named person declined. Nobody else can override that.
        Declined = "declined",
        /// The named person gave consent to the reviewer, face to face or on paper.
        Heard = "heard",
        /// The reviewer found that the sentence harms nobody.
        FalseAlarm = "false_alarm",
        /// The reviewer confirmed the alarm.
        Upheld = "upheld",
    }
}

/// A submitted form that is held until its moderation alarms are cleared. It is a draft and has no audit log entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TextAwaitingClearance {
    pub id: HeldTextId,
    /// The village that publishes the text, or the township or county for their own texts.
    pub place: PlaceId,
    /// The author's account.
    pub author: AccountId,
    /// All text of the form that would become public.
    pub text: String,
    /// The serialised form, for resubmission; `None` once it is submitted.
    pub form: Option<String>,
    /// The day on which the author requested clearance.
    pub asked: Day,
}

/// One moderation alarm of a held text, and how it was settled.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FindingClearance {
    pub id: ClearanceId,
    /// The held text that raised the alarm; `None` once that text is erased.
    pub held: Option<HeldTextId>,
    /// The place of the held text.
    pub place: PlaceId,
    pub harm: HarmKind,
    /// The resident whom the flagged sentence names.
    pub resident: Option<ResidentId>,
    /// The flagged sentence; empty once erased.
    pub sentence: String,
    pub state: ClearanceState,
    /// The reviewer's reason.
    pub reason: Option<String>,
    pub version: i64,
}

impl HasPersonalData for FindingClearance {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::new(
                PersonalDataKind::Clearance,
                "clearance.resident_id",
                RetentionPeriod::Days(HELD_TEXT_RETENTION_DAYS),
                "to ask the named person",
            )
            .with_erasure_policy(ErasurePolicy::WithName)
            .visible_to_any_sign_in(),
        ]
    }
}

refusals! {
    /// Why an alarm cannot be settled.
    #[derive(Copy)]
    pub enum ClearanceRefusal {
        /// The author cannot review their own text.
        Own => Forbidden("refusal-clearance-own"),
        /// Only the township or the county may rule that a sentence is not a penalty.
        Above => Forbidden("refusal-clearance-above"),
        /// A reviewer cannot choose this outcome.
        Outcome => Invalid("field-choose"),
        /// The alarm is already settled.
        Settled => Conflict("refusal-clearance-settled"),
    } wraps {
        Text(TextFieldError),
    }
}

impl ClearanceState {
    /// Whether the sentence may be published.
    pub const fn allows_publishing(self) -> bool {
        matches!(self, Self::Agreed | Self::Heard | Self::FalseAlarm)
    }
}

impl FindingClearance {
    /// The outcomes that a reviewer may choose.
    pub const fn allowed_outcomes(&self) -> &'static [ClearanceState] {
        use ClearanceState::{FalseAlarm, Heard, Upheld};
        if self.harm.is_penalty() || matches!(self.harm, HarmKind::Collection) {
            &[Upheld, FalseAlarm]
        } else {
            &[Upheld, FalseAlarm, Heard]
        }
    }

    /// Checks that this account, in this staff role, may review the alarm.
    pub fn check_may_be_reviewed_by(
        &self,
        held: &TextAwaitingClearance,
        (account, role): (AccountId, StaffRole),
    ) -> Result<(), ClearanceRefusal> {
        if account == held.author {
            Err(ClearanceRefusal::Own)
        } else if self.state != ClearanceState::Waiting {
            Err(ClearanceRefusal::Settled)
        } else if self.harm.is_penalty() && !matches!(role, StaffRole::Township | StaffRole::County) {
            Err(ClearanceRefusal::Above)
        } else {
            Ok(())
        }
    }

    /// Settles the alarm with a reviewer's outcome and reason.
    pub fn record_reviewer_decision(
        &self,
        held: &TextAwaitingClearance,
        by: (AccountId, StaffRole),
        state: ClearanceState,
        reason: &str,
    ) -> Result<Self, ClearanceRefusal> {
        self.check_may_be_reviewed_by(held, by)?;
        if !self.allowed_outcomes().contains(&state) {
            return Err(ClearanceRefusal::Outcome);
        }
        let reason = text::parse_line(reason, REASON_CHARS_MAX)
            .map_err(TextFieldError::for_field("reason"))
            .map_err(ClearanceRefusal::Text)?;
        Ok(Self { state, reason: Some(reason), ..self.clone() })
    }

    /// Records the named person's consent or refusal. It replaces any earlier outcome, including a reviewer's.
    #[must_use]
    pub fn record_named_person_consent(&self, yes: bool) -> Self {
        Self { state: if yes { ClearanceState::Agreed } else { ClearanceState::Declined }, ..self.clone() }
    }

    /// Returns a copy without sentence and person. The reason for a name alarm is removed too, since it tends to repeat
    /// the name.
    #[must_use]
    pub fn erase_personal_data(&self) -> Self {
        let reason = self.reason.clone().filter(|_| self.harm != HarmKind::Name);
        // Lists every field instead of using `..`, so that adding a field fails to compile until somebody decides
        // whether to erase it.
        let kept = self.clone();
        Self {
            held: None,
            resident: None,
            sentence: String::new(),
            reason,
            id: kept.id,
            place: kept.place,
            harm: kept.harm,
            state: kept.state,
            version: kept.version,
        }
    }
}

/// Whether an alarm in `text` is already cleared by an earlier decision. `earlier` holds the clearances of the same
/// sentence, harm and person, each with the whole text it was given for.
///
/// A "false alarm" decision applies wherever the sentence is repeated. Consent applies only while nothing is added to
/// the text that the person agreed to, so a name approved for a thank-you note cannot be reused under another heading.
pub fn is_finding_already_cleared(earlier: &[(ClearanceState, String)], text: &str) -> bool {
    let said = |text: &str| split_sentences(text).map(normalise_letters).collect::<BTreeSet<_>>();
    let holds = |(state, seen): &(ClearanceState, String)| {
        *state == ClearanceState::FalseAlarm || (state.allows_publishing() && said(text).is_subset(&said(seen)))
    };
    initial_clearance_state(earlier) != ClearanceState::Declined && earlier.iter().any(holds)
}

/// The initial state of a new clearance: a person who declined a sentence is not asked again (limit E7).
pub fn initial_clearance_state(earlier: &[(ClearanceState, String)]) -> ClearanceState {
    let declined = earlier.iter().any(|(state, _)| *state == ClearanceState::Declined);
    if declined { ClearanceState::Declined } else { ClearanceState::Waiting }
}

impl Waits for FindingClearance {
    type Known = Option<UnsubmittedHeldTextInfo>;
    fn waits(&self, unsent: &Option<UnsubmittedHeldTextInfo>) -> Vec<PendingTask> {
        let Some(text) = unsent else { return Vec::new() };
        let duty = |kind| {
            PendingTask::new_staff_task(kind, self.place)
                .with_visibility(PendingTaskVisibility::Addressee)
                .with_pending_since_day(text.asked)
        };
        if self.state != ClearanceState::Waiting {
            return duty(PendingTaskKind::TextSend)
                .with_addressee(PendingTaskAddressee::Account(text.author))
                .with_last_shown_day(text.asked.plus_days(HELD_TEXT_RETENTION_DAYS))
                .into_vec_if(text.settled);
        }
        let second = match text.level {
            PlaceLevel::County => StaffRole::County,
            PlaceLevel::Village if !self.harm.is_penalty() => StaffRole::Supervision,
            _ => StaffRole::Township,
        };
        let agree = self.resident.map(|who| {
            PendingTask::new_participation_opportunity(
                PendingTaskKind::TextAgree,
                PendingTaskAddressee::Person(who),
                self.place,
                text.asked.plus_days(HELD_TEXT_RETENTION_DAYS),
            )
        });
        agree
            .into_iter()
            .chain([duty(PendingTaskKind::TextClear)
                .with_addressee(PendingTaskAddressee::Post(second))
                .with_excluded_account(Some(text.author))])
            .collect()
    }
}

/// The data that lists a clearance as a pending task. The task lasts until the author submits or discards the held
/// text.
#[derive(Clone, Copy, Debug)]
pub struct UnsubmittedHeldTextInfo {
    pub author: AccountId,
    pub asked: Day,
    /// The level of the text's place.
    pub level: PlaceLevel,
    /// Whether every alarm has an answer that the author may see. Set only on the text's first clearance, so that the
    /// author gets a single pending task.
    pub settled: bool,
}

impl Auditable for FindingClearance {
    const NOUN: EntityKind = EntityKind::Clearance;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("place", self.place);
        sheet.write_enum("harm", self.harm);
        sheet.write_enum("state", self.state);
        sheet.write_text_digest("sentence", &self.sentence);
        sheet.write_optional_text_digest("resident", self.resident.map(|id| id.to_string()).as_deref());
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
    }
}
