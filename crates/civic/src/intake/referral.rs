//! A referral is one step in the routing history (trail) of a need or a fault: it is routed to an office, forwarded,
//! escalated or answered.
//!
//! The last step says who is responsible. No step changes the deadline. See `docs/reference/routing.md`.

use crate::decide::convocation::write_rule_audit_field;
use crate::id::{FileId, InspectionId, MatterId, NeedId, OrganisationId, PlaceId, ReferralId};
use crate::intake::complaint::GovernmentLevel;
use crate::intake::need::{Need, NeedEntryPoint, NeedRefusal, NeedState, TriageDecision};
use crate::lifecycle::matter::Matter;
use crate::manage::inspection::{Inspection, InspectionStep};
use crate::people::organisation::{Organisation, OrganisationState};
use crate::people::place::PlaceLevel;
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::TextFieldError;
use crate::rules::{RuleRef, RulesInForce};
use crate::steps::Steps;
use crate::time::Day;
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility, never_waits};
use crate::{refusals, str_enum, text};
use uuid::Uuid;

/// Maximum length of the reason for a referral, in characters.
pub const REFERRAL_REASON_CHARS_MAX: usize = 200;
/// After this many referral steps, an office can only answer the ticket or return it to the committee.
pub const REFERRAL_STEPS_MAX: i64 = 20;

str_enum! {
    pub enum ReferralStepKind = "referral-step" {
        /// The routing table chose the office.
        Routed = "routed",
        /// A body handed the ticket to an office, or back to the committee.
        Handed = "handed",
        /// The office was dissolved, so the ticket went back to the committee.
        Returned = "returned",
        /// The ticket is overdue and was escalated to the next level of government.
        Climbed = "climbed",
        Answered = "answered",
        Received = "received",
        OnTheWay = "on_the_way",
        Repaired = "repaired",
    }
}

/// The need or fault that is routed and followed up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TicketId {
    Need(NeedId),
    Fault(InspectionId),
}

impl TicketId {
    pub fn uuid(self) -> Uuid {
        match self {
            Self::Need(id) => id.uuid(),
            Self::Fault(id) => id.uuid(),
        }
    }
}

/// A body that can handle a ticket: a level of government or an organisation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HandlingParty {
    /// The committee, the township or the county.
    Desk(GovernmentLevel),
    Organisation(OrganisationId),
}

impl HandlingParty {
    /// The village's committee.
    pub const COMMITTEE: Self = Self::Desk(GovernmentLevel::Village);

    pub const fn organisation(self) -> Option<OrganisationId> {
        match self {
            Self::Organisation(id) => Some(id),
            Self::Desk(_) => None,
        }
    }

    pub const fn government_level(self) -> Option<GovernmentLevel> {
        match self {
            Self::Desk(desk) => Some(desk),
            Self::Organisation(_) => None,
        }
    }
}

/// One step in the routing history of a need or fault, with the state after that step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReferralStep {
    pub id: ReferralId,
    /// The id of the fault, or of the need's matter; see [`Ticket::subject`].
    pub subject: Uuid,
    /// The step's position in the routing history, starting at 1.
    pub nth: i64,
    pub place: PlaceId,
    pub step: ReferralStepKind,
    /// The body that took the step. For an automatic step, the body that was responsible before.
    pub from: HandlingParty,
    /// The office responsible for the ticket after this step; `None` means the committee.
    pub organisation: Option<OrganisationId>,
    /// The highest level of government that the ticket was escalated to. `Desk::Village` means not escalated.
    pub rung: GovernmentLevel,
    /// The last day before the ticket escalates to the next level.
    pub rung_until: Option<Day>,
    /// The rule that caused the escalation.
    pub rule: Option<RuleRef>,
    pub reason: Option<String>,
    /// A photo of the work, for the reporter and the handlers.
    pub photo: Option<FileId>,
    /// Whether the matter was public when this step was taken. Only then may everybody read the step's reason.
    pub public: bool,
    pub day: Day,
}

refusals! {
    /// Why a need or a fault cannot be forwarded to another body.
    pub enum ReferralRefusal {
        /// The ticket is answered or withdrawn, or is a complaint or a dispute.
        Closed => Conflict("refusal-referral-closed"),
        TownshipsDuty => Conflict("refusal-need-townships-duty"),
        /// That body is already responsible for the ticket.
        Same => Invalid("refusal-referral-same").field("office"),
        Dissolved => Invalid("refusal-referral-dissolved").field("office"),
        /// The routing history already has [`REFERRAL_STEPS_MAX`] steps.
        TooOften => Invalid("refusal-referral-too-often").field("office"),
        TooManyNotes => Invalid("refusal-referral-too-many-notes").field("note"),
    } wraps {
        /// The reason is missing or too long.
        Text(TextFieldError),
    }
}

/// The routing state of a need or a fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ticket {
    /// The id of the fault, or of the need's matter after merges. Merged needs therefore share one routing history.
    pub subject: Uuid,
    pub place: PlaceId,
    /// Whether the ticket awaits an answer and may be routed. Never true for a complaint or a dispute.
    pub open: bool,
    pub public: bool,
    pub due: Option<Day>,
    pub last: Option<ReferralStep>,
    /// Whether the ticket reports a danger. For a fault, the `store` crate sets this when loading.
    pub danger: bool,
    /// The lowest level whose answer ends the ticket.
    pub lowest_desk: GovernmentLevel,
}

impl Ticket {
    /// Builds the ticket of a need. `living` is its matter after merges, and `last` is that matter's last referral
    /// step.
    pub fn from_need(need: &Need, living: &Matter, last: Option<ReferralStep>) -> Self {
        Self {
            subject: living.id.uuid(),
            place: need.place,
            open: need.is_open() && !need.is_confidential(),
            public: living.is_public(),
            due: need.due.as_ref().map(|due| due.day),
            last: last.filter(|_| !need.is_confidential()),
            danger: need.door == NeedEntryPoint::Danger,
            lowest_desk: need.lowest_desk(),
        }
    }

    pub fn from_fault(fault: &Inspection, last: Option<ReferralStep>) -> Self {
        Self {
            subject: fault.id.uuid(),
            place: fault.place,
            open: fault.allows(InspectionStep::Refer),
            public: false,
            due: fault.due_on,
            last,
            danger: false,
            lowest_desk: GovernmentLevel::Village,
        }
    }

    /// The office responsible for the ticket; `None` means the committee.
    pub fn organisation(&self) -> Option<OrganisationId> {
        self.last.as_ref()?.organisation
    }

    /// The body that owes the answer.
    pub fn responsible_party(&self) -> HandlingParty {
        self.organisation().map_or(HandlingParty::COMMITTEE, HandlingParty::Organisation)
    }

    /// The highest level of government that the ticket was escalated to. `Desk::Village` means not escalated.
    pub fn escalation_level(&self) -> GovernmentLevel {
        self.last.as_ref().map_or(self.lowest_desk, |last| last.rung.max(self.lowest_desk))
    }

    /// Whether `party` may answer or forward the ticket. Its office, the committee, and each level it was escalated to
    /// may do so. For a danger, every level may.
    pub fn can_be_handled_by(&self, party: HandlingParty) -> bool {
        let is_high_enough = party.government_level().unwrap_or(GovernmentLevel::Village) >= self.lowest_desk;

        self.open
            && (self.danger || is_high_enough)
            && match party {
                HandlingParty::Desk(desk) => self.danger || desk <= self.escalation_level(),
                HandlingParty::Organisation(id) => self.organisation() == Some(id),
            }
    }

    /// Builds the next referral step, taken by the responsible party, with the state unchanged.
    fn build_next_referral_step(&self, id: ReferralId, step: ReferralStepKind, day: Day) -> ReferralStep {
        ReferralStep {
            id,
            subject: self.subject,
            nth: self.last.as_ref().map_or(1, |last| last.nth.saturating_add(1)),
            place: self.place,
            step,
            from: self.responsible_party(),
            organisation: self.organisation(),
            rung: self.escalation_level(),
            rung_until: self.last.as_ref().and_then(|last| last.rung_until),
            rule: None,
            reason: None,
            photo: None,
            public: self.public,
            day,
        }
    }

    /// Routes the ticket to the office from the routing table. `None` if the ticket is closed or already has a referral
    /// step.
    pub fn route_to_office(&self, id: ReferralId, to: OrganisationId, today: Day) -> Option<ReferralStep> {
        (self.open && self.last.is_none()).then(|| ReferralStep {
            organisation: Some(to),
            ..self.build_next_referral_step(id, ReferralStepKind::Routed, today)
        })
    }

    /// Forwards the ticket to an office, or with `None` to the committee. Only the committee may leave the reason
    /// empty.
    pub fn forward_to_office_or_committee(
        &self,
        id: ReferralId,
        from: HandlingParty,
        to: Option<&Organisation>,
        reason: &str,
        today: Day,
    ) -> Result<ReferralStep, ReferralRefusal> {
        let next = ReferralStep {
            from,
            organisation: to.map(|office| office.id),
            ..self.build_next_referral_step(id, ReferralStepKind::Handed, today)
        };
        match to {
            _ if !self.open => return Err(ReferralRefusal::Closed),
            _ if self.lowest_desk != GovernmentLevel::Village => return Err(ReferralRefusal::TownshipsDuty),
            _ if next.organisation == self.organisation() => return Err(ReferralRefusal::Same),
            Some(office) if office.state == OrganisationState::Dissolved => return Err(ReferralRefusal::Dissolved),
            Some(_) if next.nth > REFERRAL_STEPS_MAX && from.government_level().is_none() => {
                return Err(ReferralRefusal::TooOften);
            }
            _ => {}
        }
        let reason = match from {
            HandlingParty::COMMITTEE => text::parse_optional_multiline_text(reason, REFERRAL_REASON_CHARS_MAX),
            _ => text::parse_multiline_text(reason, REFERRAL_REASON_CHARS_MAX).map(Some),
        };
        Ok(ReferralStep { reason: reason.map_err(TextFieldError::for_field("why"))?, ..next })
    }

    /// Returns the ticket to the committee after its office was dissolved. `None` if no office holds it.
    pub fn return_to_committee(&self, id: ReferralId, today: Day) -> Option<ReferralStep> {
        self.organisation().map(|_| ReferralStep {
            organisation: None,
            ..self.build_next_referral_step(id, ReferralStepKind::Returned, today)
        })
    }

    /// Records who answered and resets the escalation. The office stays responsible, in case the ticket reopens. `None`
    /// if only the committee ever handled the ticket.
    pub fn record_answer(&self, id: ReferralId, from: HandlingParty, today: Day) -> Option<ReferralStep> {
        (self.last.is_some() || from != HandlingParty::COMMITTEE).then(|| ReferralStep {
            from,
            rung: GovernmentLevel::Village,
            rung_until: None,
            ..self.build_next_referral_step(id, ReferralStepKind::Answered, today)
        })
    }

    /// Notes how far `from` has come with the work. It changes no deadline.
    pub fn record_progress(
        &self,
        id: ReferralId,
        from: HandlingParty,
        step: ReferralStepKind,
        note: &str,
        today: Day,
    ) -> Result<ReferralStep, ReferralRefusal> {
        let reason = text::parse_optional_multiline_text(note, REFERRAL_REASON_CHARS_MAX)
            .map_err(TextFieldError::for_field("note"))?;
        let next = ReferralStep { from, reason, ..self.build_next_referral_step(id, step, today) };
        if next.nth > REFERRAL_STEPS_MAX && step != ReferralStepKind::Repaired {
            return Err(ReferralRefusal::TooManyNotes);
        }
        Ok(next)
    }

    /// The level to escalate to next, if any. `seat` is the administrative level of the responsible body; a ticket held
    /// by a county office skips the township.
    pub fn next_escalation_level(&self, seat: PlaceLevel) -> Option<GovernmentLevel> {
        match (self.escalation_level(), seat) {
            (GovernmentLevel::County, _) => None,
            (GovernmentLevel::Township, _) | (_, PlaceLevel::County) => Some(GovernmentLevel::County),
            (GovernmentLevel::Village, _) => Some(GovernmentLevel::Township),
        }
    }

    /// Whether both the deadline and the time allowed at the current escalation level have passed.
    pub fn must_escalate(&self, today: Day) -> bool {
        let rested = self.last.as_ref().and_then(|last| last.rung_until).is_none_or(|until| until < today);
        self.open && rested && self.due.is_some_and(|due| due < today)
    }

    /// Escalates to the level `rung`, on the day for which `rules` apply. The responsible body still owes the answer.
    pub fn escalate(&self, id: ReferralId, rung: GovernmentLevel, rules: &RulesInForce<'_>) -> ReferralStep {
        let ruled = rules.escalation_period();
        // After a second "not settled" the township owes the answer.
        let from = match self.lowest_desk {
            GovernmentLevel::Village => self.responsible_party(),
            desk => HandlingParty::Desk(desk),
        };

        ReferralStep {
            from,
            rung,
            rung_until: Some(ruled.as_ref().map_or(rules.day(), |ruled| rules.period_end(rules.day(), ruled.value))),
            rule: ruled.map(|ruled| ruled.rule),
            ..self.build_next_referral_step(id, ReferralStepKind::Climbed, rules.day())
        }
    }
}

/// Assigns the pending tasks of a need or a fault to its office, and adds a task for the level it was escalated to.
pub(crate) fn assign_pending_tasks_to_office(
    mut duties: Vec<PendingTask>,
    last: Option<&ReferralStep>,
) -> Vec<PendingTask> {
    let (Some(last), Some(duty)) = (last, duties.first_mut()) else { return duties };
    let above = PendingTask { kind: PendingTaskKind::StepIn, ..duty.clone() }
        .with_addressee(PendingTaskAddressee::Post(last.rung.staff_role()))
        .with_visibility(PendingTaskVisibility::Staff);
    if let Some(office) = last.organisation {
        duty.whom = PendingTaskAddressee::Organisation(office);
        if duty.kind == PendingTaskKind::NeedSort {
            duty.kind = PendingTaskKind::NeedAnswer;
        }
    }
    duties.extend(above.into_vec_if(last.rung != GovernmentLevel::Village));
    duties
}

/// Gives the pending tasks of a need to the township alone, and adds one for the county once it has climbed there.
pub(crate) fn assign_pending_tasks_to_township(
    duties: Vec<PendingTask>,
    last: Option<&ReferralStep>,
) -> Vec<PendingTask> {
    let county = last.map(|last| last.rung).filter(|rung| *rung == GovernmentLevel::County);
    let step_in = |duty: &PendingTask, desk: GovernmentLevel| {
        PendingTask { kind: PendingTaskKind::StepIn, ..duty.clone() }
            .with_addressee(PendingTaskAddressee::Post(desk.staff_role()))
    };

    let desks = || std::iter::once(GovernmentLevel::Township).chain(county);
    duties.iter().flat_map(|duty| desks().map(move |desk| step_in(duty, desk))).collect()
}

/// Marks an untriaged need as privately triaged so that it can be answered. It has no public text, so the need and the
/// answer stay unpublished.
pub fn triage_privately_if_untriaged(need: &Need, matter: &Matter, today: Day) -> Result<(Need, Matter), NeedRefusal> {
    if need.state != NeedState::Raised || need.is_confidential() {
        return Err(NeedRefusal::State { at: need.state });
    }
    Ok((
        Need {
            state: NeedState::Sorted,
            sorting: Some(TriageDecision::Household),
            sorted: Some(today),
            ..need.clone()
        },
        matter.triage_as_private(&matter.categories)?,
    ))
}

never_waits!(ReferralStep);

impl Auditable for ReferralStep {
    const NOUN: EntityKind = EntityKind::Referral;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_text_digest("subject", &self.subject.to_string());
        sheet.write_int("nth", self.nth);
        sheet.write_id("place", self.place);
        sheet.write_enum("step", self.step);
        sheet.write_optional_enum("from_desk", self.from.government_level());
        sheet.write_optional_id("from", self.from.organisation());
        sheet.write_optional_id("organisation", self.organisation);
        sheet.write_enum("rung", self.rung);
        sheet.write_optional_day("rung_until", self.rung_until);
        write_rule_audit_field(sheet, "rule", self.rule.as_ref());
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
        if let Some(photo) = self.photo {
            sheet.write_text_digest("photo", &photo.to_string());
        }
        sheet.write_bool("public", self.public);
        sheet.write_day("day", self.day);
    }
    fn shown(&self) -> DossierTextVisibility {
        if self.public { DossierTextVisibility::Texts(&["reason"]) } else { DossierTextVisibility::Nothing }
    }
}
