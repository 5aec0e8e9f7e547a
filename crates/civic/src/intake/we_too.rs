//! "We too" (like a +1 button): with one tap a resident says that a public matter also concerns their household.
//!
//! Only the number of households is public; nobody can list them. See `docs/reference/needs.md`.

use crate::id::HouseholdId;
use crate::lifecycle::matter::{DecisionStageState, Matter};
use crate::people::membership::Membership;
use crate::refusals;
use crate::small_counts::{self, PublishedCountKind};
use crate::stage::StageState;
use crate::time::Day;

/// Days after which a resident's "we too" (+1) is deleted and stops counting.
pub const SUPPORT_RETENTION_DAYS: i32 = 730;

refusals! {
    /// Why a resident's "we too" (+1) on a matter is refused.
    #[derive(Copy)]
    pub enum WeTooRefusal {
        /// The matter is closed, or its work is done.
        Over => Conflict("refusal-we-too-over"),
        /// The resident belongs to no household.
        NoHousehold => Conflict("refusal-we-too-no-household"),
    }
}

pub fn accepts_supporters(matter: &Matter) -> bool {
    matter.is_public() && matter.plan != DecisionStageState::Closed && matter.stages.build != StageState::Done
}

/// The household for which a resident's "we too" (+1) counts. `memberships` are the resident's memberships.
pub fn resolve_supporter_household(
    matter: &Matter,
    memberships: &[Membership],
    today: Day,
) -> Result<HouseholdId, WeTooRefusal> {
    if !accepts_supporters(matter) {
        return Err(WeTooRefusal::Over);
    }
    memberships
        .iter()
        .filter(|one| one.is_valid_on(today))
        .find_map(|one| one.household)
        .ok_or(WeTooRefusal::NoHousehold)
}

/// The number of supporting households that pages show. `None` below five, including zero, so that the first supporters
/// cannot be identified by a change on the page.
pub fn public_supporter_count(households: i64) -> Option<i64> {
    small_counts::is_large_enough_to_publish(PublishedCountKind::Group, households).then_some(households)
}
