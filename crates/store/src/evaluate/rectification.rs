//! Storage of rectifications: corrective actions for problems found during evaluation.

use crate::entity::{Entity, entity_table};
use crate::lifecycle::matter_parts::matter_sql;
use crate::{Result, Tx};
use civic::evaluate::rectification::Rectification;
use civic::id::{MatterId, RectificationId};

entity_table! {
    Rectification in "rectification", |row, one| {
        id: fixed,
        matter: fixed "matter_id",
        cause: fixed as token,
        survey: fixed "survey_id",
        issue: fixed,
        owner: fixed "owner_body",
        due: fixed "due_on",
        state: mutable as token,
        evidence: mutable,
        done_on: mutable,
        done_by: mutable,
        finding: mutable,
        asked_again: {
            content: mutable -> Option<i64> = one.asked_again.map(|(n, _)| n),
            asked: mutable = one.asked_again.map(|(_, all)| all),
        } => content.zip(asked),
        rechecked_on: mutable,
        reopened: mutable,
        created_at: fixed,
        version: fixed,
    }
}

impl Entity for Rectification {
    type Id = RectificationId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

/// Lists the rectifications of a matter and of matters merged into it, oldest first.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Rectification>> {
    tx.fetch_by_matter(
        matter_sql!(
            Rectification,
            "SELECT {} FROM rectification WHERE county_id = $1 AND matter_id = $2 ORDER BY id LIMIT 100"
        ),
        matter,
        |has| has.rectifications,
    )
}
