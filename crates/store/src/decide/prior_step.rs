//! Queries for prior steps: the steps that other bodies must take before a matter is decided.

use crate::entity::{Entity, entity_table};
use crate::lifecycle::matter_parts::matter_sql;
use crate::{Result, Tx};
use civic::decide::prior_step::{PriorStep, PriorStepDetails};
use civic::id::{MatterId, PriorStepId};
use civic::token::StrEnum;

entity_table! {
    PriorStep in "prior_step", |row, one| {
        id: fixed,
        matter: fixed "matter_id",
        taken: {
            body: fixed as token = one.taken.body.as_str(),
            on: fixed "taken_on" = one.taken.on,
            eligible: fixed as int_or_none = one.taken.eligible,
            present: fixed as int_or_none = one.taken.present,
            in_favour: fixed as int_or_none = one.taken.in_favour,
            against: fixed as int_or_none = one.taken.against,
            document: fixed = one.taken.document.as_deref(),
        } => PriorStepDetails { body, on, eligible, present, in_favour, against, document },
        recorded_at: fixed,
        authorisation: fixed "authorisation_id",
    }
}

impl Entity for PriorStep {
    type Id = PriorStepId;
}

/// Lists the prior steps of a matter and of the matters merged into it, by date.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<PriorStep>> {
    tx.fetch_by_matter(
        matter_sql!(
            PriorStep,
            "SELECT {} FROM prior_step WHERE county_id = $1 AND matter_id = $2 ORDER BY taken_on, id LIMIT 200"
        ),
        matter,
        |has| has.steps,
    )
}
