//! Who has something of a matter: a row is an edition and is never changed.

use crate::kept::{Field, Kept, fixed};
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::id::{BenefitId, MatterId};
use civic::share::benefit::Benefit;

impl FromRow for Benefit {
    const TABLE: &'static str = "benefit";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            matter: row.get()?,
            edition: row.get()?,
            households: row.get()?,
            persons: row.get()?,
            elderly: row.get()?,
            children: row.get()?,
            disabled: row.get()?,
            gave_nothing: row.get()?,
            basis: row.get()?,
            reason: row.get()?,
            published_on: row.get()?,
            recorded_at: row.get()?,
        })
    }
}

impl Kept for Benefit {
    type Id = BenefitId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("edition", |one| one.edition.into()),
        fixed("households", |one| one.households.into()),
        fixed("persons", |one| one.persons.into()),
        fixed("elderly", |one| one.elderly.into()),
        fixed("children", |one| one.children.into()),
        fixed("disabled", |one| one.disabled.into()),
        fixed("gave_nothing", |one| one.gave_nothing.into()),
        fixed("basis", |one| one.basis.as_str().into()),
        fixed("reason", |one| one.reason.as_deref().into()),
        fixed("published_on", |one| one.published_on.into()),
        fixed("recorded_at", |one| one.recorded_at.into()),
    ];
}

/// The editions of a matter, oldest first.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Benefit>> {
    tx.all(
        sql!(Benefit, "SELECT {} FROM benefit WHERE county_id = $1 AND matter_id = $2 ORDER BY edition LIMIT 100"),
        args![matter],
    )
}
