//! Activations: from which day which rule pack is in force where.

pub mod overlay;

use crate::kept::{Field, Kept, fixed, open};
use crate::{Beside, FromRow, Reader, Result, Tx, args, sql};
use civic::id::ActivationId;
use civic::rules::{Activated, Activation};
use civic::time::{Day, Timestamp};

impl FromRow for Activated {
    const TABLE: &'static str = "rule_activation";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            activation: Activation {
                pack: row.get()?,
                version: row.int()?,
                place: row.get()?,
                from: row.get()?,
                until: row.get()?,
            },
            reason: row.get()?,
        })
    }
}

impl Kept for Activated {
    type Id = ActivationId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("pack", |one| one.activation.pack.as_str().into()),
        fixed("pack_version", |one| one.activation.version.into()),
        fixed("place_id", |one| one.activation.place.into()),
        fixed("from_day", |one| one.activation.from.into()),
        open("until_day", |one| one.activation.until.into()),
        open("reason", |one| one.reason.as_deref().into()),
    ];

    fn change(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        tx.change(
            sql!(
                "UPDATE rule_activation SET until_day = $3, reason = $4
                 WHERE county_id = $1 AND id = $2 AND until_day IS NULL"
            ),
            args![self.id, self.activation.until, self.reason.as_deref()],
        )
    }
}

/// Every activation of the county under its id, the first one first.
pub fn activated(tx: &mut Tx<'_>) -> Result<Vec<Activated>> {
    tx.all(sql!(Activated, "SELECT {} FROM rule_activation WHERE county_id = $1 ORDER BY from_day, id LIMIT 1000"), &[])
}

/// The activations of one version of a pack that hold on `today` or will, each with the name of its place, the first one first.
pub fn of_pack(tx: &mut Tx<'_>, pack: &str, version: u32, today: Day) -> Result<Vec<Beside<Activated, String>>> {
    tx.all(
        sql!(
            Activated,
            "SELECT {a}, p.name FROM rule_activation a JOIN place p ON p.county_id = a.county_id AND p.id = a.place_id
             WHERE a.county_id = $1 AND a.pack = $2 AND a.pack_version = $3
                 AND (a.until_day IS NULL OR (a.until_day >= $4 AND a.until_day >= a.from_day))
             ORDER BY a.from_day, a.id LIMIT 1000"
        ),
        args![pack, version, today],
    )
}

/// Every activation of the county.
pub fn all(tx: &mut Tx<'_>) -> Result<Vec<Activation>> {
    Ok(activated(tx)?.into_iter().map(|one| one.activation).collect())
}
