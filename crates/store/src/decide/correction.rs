//! Corrections of postings: what a sheet said before and after. None is ever changed or deleted.

use crate::kept::{Field, Kept, fixed};
use crate::{FromRow, Reader, Result, Tx, args, sql, wait};
use civic::decide::posting::Correction;
use civic::id::{CorrectionId, MatterId, PostingId};

impl FromRow for Correction {
    const TABLE: &'static str = "posting_correction";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            posting: row.get()?,
            matter: row.get()?,
            turn: row.int()?,
            before: row.get()?,
            after: row.get()?,
            reason: row.get()?,
            substantial: row.get()?,
            corrected_on: row.get()?,
            until_before: row.get()?,
            until_after: row.get()?,
            recorded_at: row.get()?,
        })
    }
}

impl Kept for Correction {
    type Id = CorrectionId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("posting_id", |one| one.posting.into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("turn", |one| one.turn.into()),
        fixed("before_text", |one| one.before.as_str().into()),
        fixed("after_text", |one| one.after.as_str().into()),
        fixed("reason", |one| one.reason.as_str().into()),
        fixed("substantial", |one| one.substantial.into()),
        fixed("corrected_on", |one| one.corrected_on.into()),
        fixed("until_before_on", |one| one.until_before.into()),
        fixed("until_after_on", |one| one.until_after.into()),
        fixed("recorded_at", |one| one.recorded_at.into()),
    ];

    fn touch(&self, tx: &mut Tx<'_>) -> Result<()> {
        wait::again(tx, self.posting)
    }
}

/// The corrections of a posting, in order.
pub fn of_posting(tx: &mut Tx<'_>, posting: PostingId) -> Result<Vec<Correction>> {
    tx.all(
        sql!(
            Correction,
            "SELECT {} FROM posting_correction WHERE county_id = $1 AND posting_id = $2 ORDER BY turn LIMIT 200"
        ),
        args![posting],
    )
}

/// The corrections of every posting of a matter and of those merged into it, oldest first.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Correction>> {
    tx.all(
        sql!(
            Correction,
            "SELECT {c} FROM posting_correction c JOIN matter m ON m.county_id = c.county_id AND m.id = c.matter_id
             WHERE c.county_id = $1 AND (m.id = $2 OR m.merged_into = $2) ORDER BY c.corrected_on, c.id LIMIT 200"
        ),
        args![matter],
    )
}
