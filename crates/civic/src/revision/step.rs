//! The rules for taking back a step: the permitted posts and the time limit (docs/reference/corrections.md).

use super::Revision;
use crate::id::{OrganisationId, PlaceId, StepId};
use crate::people::standing::{Action, Appointment, StaffRole};
use crate::refusals;
use crate::rules::{DeadlinePeriod, RulesInForce};
use crate::time::{Day, Timestamp};
use crate::token::StrEnum;
use uuid::Uuid;

pub const STEP_KEPT_DAYS: i64 = 30;

/// A `Revision` with this field is about a whole step. The post that must agree follows after a dot.
const STEP_FIELD: &str = "step";

/// A post at one place, or an organisation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Body {
    pub role: StaffRole,
    pub id: Uuid,
}

impl Body {
    pub const fn of_post(post: &Appointment) -> Self {
        Self { role: post.role, id: post.place.uuid() }
    }

    pub const fn of_organisation(id: OrganisationId) -> Self {
        Self { role: StaffRole::Organisation, id: id.uuid() }
    }
}

/// A step that can still be taken back.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    pub id: StepId,
    /// Where the author was given `action`.
    pub place: PlaceId,
    pub body: Body,
    /// A keyed digest of the author's account.
    pub owner: String,
    pub action: Action,
    pub second_post: Option<StaffRole>,
    /// Only its author sees it and takes it back.
    pub is_personal: bool,
    pub at: Timestamp,
}

impl Step {
    pub fn oldest_kept_at(now: Timestamp) -> Timestamp {
        now.plus_seconds(-STEP_KEPT_DAYS * 86_400)
    }

    /// A supervisor's word is her own, and a complaint is kept from some of its desk's colleagues.
    pub fn is_personal_work(role: StaffRole, action: Action) -> bool {
        role == StaffRole::Supervision || action == Action::HandleComplaints
    }

    pub fn is_open_to(&self, bodies: &[Body], owner: &str) -> bool {
        bodies.contains(&self.body) && (!self.is_personal || self.owner == owner)
    }

    /// What the public has read is corrected in public, once the next working day is over.
    pub fn check_publication_is_fresh(
        rules: &RulesInForce<'_>,
        made_on: Day,
        asked_on: Day,
    ) -> Result<(), StepRefusal> {
        let last_day = rules.period_end(made_on, DeadlinePeriod { days: 1, working: true, forward: false });
        if asked_on <= last_day { Ok(()) } else { Err(StepRefusal::Published) }
    }

    pub fn revision_field(&self) -> String {
        self.second_post.map_or_else(|| STEP_FIELD.to_owned(), |post| format!("{STEP_FIELD}.{}", post.as_str()))
    }
}

impl Revision {
    pub fn is_about_step(&self) -> bool {
        self.field.as_deref().is_some_and(|field| field.split('.').next() == Some(STEP_FIELD))
    }

    /// The post that must agree to it.
    pub fn second_post(&self) -> Option<StaffRole> {
        match self.field.as_deref()?.split_once('.') {
            Some((STEP_FIELD, post)) => StaffRole::parse(post),
            _ => match self.typed_value() {
                Some(value) => value.second_post().filter(|_| self.asked_by.is_some()),
                None => self.mistake()?.second_post(),
            },
        }
    }
}

refusals! {
    /// Why a step stays.
    pub enum StepRefusal {
        /// It also answers for another body's step, so that nobody learns of one.
        Closed => Conflict("refusal-step-closed"),
        Done => Conflict("refusal-step-done"),
        Late => Conflict("refusal-step-late"),
        Published => Conflict("refusal-step-published"),
        Announced => Conflict("refusal-step-announced"),
    }
}
