//! The county's policy on who must have a second factor. By default nobody has to.

use crate::id::{FactorRuleId, MatterId};
use crate::people::standing::{Action, StaffRole, roles_permitted_for_action};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::time::Day;
use crate::wait::never_waits;
use crate::{refusals, str_enum};
use uuid::Uuid;

/// The actions that expose a resident's name, original text or phone number. `GrantStanding` is included because an
/// officer who grants appointments can obtain all the others.
const PERSONAL_DATA_ACTIONS: [Action; 12] = [
    Action::ReadNeeds,
    Action::HelpRaise,
    Action::HandleComplaints,
    Action::StepIn,
    Action::ReadRoll,
    Action::KeepRoll,
    Action::KeepMeeting,
    Action::KeepBook,
    Action::AnswerObjection,
    Action::RecordObjection,
    Action::RecordQuestion,
    Action::GrantStanding,
];

/// Whether a staff role can see personal data. An organisation can, because it reads the original text of the needs
/// assigned to it.
pub fn can_see_personal_data(role: StaffRole) -> bool {
    role == StaffRole::Organisation
        || PERSONAL_DATA_ACTIONS.iter().any(|action| roles_permitted_for_action(*action).contains(&role))
}

str_enum! {
    /// Who must have a second factor.
    pub enum SecondFactorRequirement = "factor-required" {
        /// A second factor is optional for everybody.
        Nobody = "nobody",
        /// Accounts that can see personal data.
        Persons = "persons",
        /// Every staff account.
        Staff = "staff",
    }
}

impl SecondFactorRequirement {
    /// Whether the requirement applies to a staff account with these current roles.
    pub fn applies_to_roles(self, mut posts: impl Iterator<Item = StaffRole>) -> bool {
        match self {
            Self::Nobody => false,
            Self::Persons => posts.any(can_see_personal_data),
            Self::Staff => true,
        }
    }
}

/// The second-factor policy. A county has at most one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SecondFactorPolicy {
    pub id: FactorRuleId,
    pub required: SecondFactorRequirement,
    /// The day on which the policy was last set.
    pub since: Day,
    pub version: i64,
}

refusals! {
    #[derive(Copy)]
    pub enum SecondFactorPolicyRefusal {
        /// The officer who sets the policy has no second factor yet. Setting one up first proves that setup works, and
        /// lets that officer reset other accounts' factors.
        OwnFirst => Invalid("refusal-factor-rule-own-first").field("required"),
    }
}

impl SecondFactorPolicy {
    /// Sets who must have a second factor. `own_factors` is the number of second factors of the officer who decides.
    pub fn change_requirement(
        &self,
        required: SecondFactorRequirement,
        own_factors: usize,
        today: Day,
    ) -> Result<Self, SecondFactorPolicyRefusal> {
        if required != SecondFactorRequirement::Nobody && own_factors == 0 {
            return Err(SecondFactorPolicyRefusal::OwnFirst);
        }
        Ok(Self { required, since: today, ..self.clone() })
    }
}

never_waits!(SecondFactorPolicy);

impl Auditable for SecondFactorPolicy {
    const NOUN: EntityKind = EntityKind::FactorRule;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_enum("required", self.required);
        sheet.write_day("since", self.since);
    }
}
