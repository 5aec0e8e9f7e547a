//! What is to be put right.

use crate::kept::{Field, Kept, fixed, open};
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::evaluate::rectification::Rectification;
use civic::id::{MatterId, RectificationId};
use civic::token::Token;

impl FromRow for Rectification {
    const TABLE: &'static str = "rectification";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            matter: row.get()?,
            cause: row.token()?,
            survey: row.get()?,
            issue: row.get()?,
            owner: row.get()?,
            due: row.get()?,
            state: row.token()?,
            evidence: row.get()?,
            done_on: row.get()?,
            done_by: row.get()?,
            finding: row.get()?,
            asked_again: row.get::<Option<i64>>()?.zip(row.get::<Option<i64>>()?),
            rechecked_on: row.get()?,
            reopened: row.get()?,
            created_at: row.get()?,
            version: row.get()?,
        })
    }
}

impl Kept for Rectification {
    type Id = RectificationId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("cause", |one| one.cause.as_str().into()),
        fixed("survey_id", |one| one.survey.into()),
        fixed("issue", |one| one.issue.as_str().into()),
        fixed("owner_body", |one| one.owner.as_str().into()),
        fixed("due_on", |one| one.due.into()),
        open("state", |one| one.state.as_str().into()),
        open("evidence", |one| one.evidence.as_deref().into()),
        open("done_on", |one| one.done_on.into()),
        open("done_by", |one| one.done_by.into()),
        open("finding", |one| one.finding.as_deref().into()),
        open("content", |one| one.asked_again.map(|(n, _)| n).into()),
        open("asked", |one| one.asked_again.map(|(_, all)| all).into()),
        open("rechecked_on", |one| one.rechecked_on.into()),
        open("reopened", |one| one.reopened.into()),
        fixed("created_at", |one| one.created_at.into()),
        fixed("version", |one| one.version.into()),
    ];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

/// Those of a matter and of those merged into it, oldest first.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Rectification>> {
    tx.all(
        sql!(
            Rectification,
            "SELECT {r} FROM rectification r JOIN matter m ON m.county_id = r.county_id AND m.id = r.matter_id
             WHERE r.county_id = $1 AND (m.id = $2 OR m.merged_into = $2) ORDER BY r.id LIMIT 100"
        ),
        args![matter],
    )
}
