//! The rule packs that a county wrote by form.

use crate::kept::{Field, Kept, fixed};
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::id::OverlayId;
use civic::rules::overlay::{Overlay, VERSIONS_MAX};

impl FromRow for Overlay {
    const TABLE: &'static str = "overlay";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self { id: row.get()?, pack: row.get()?, version: row.int()?, text: row.get()? })
    }
}

impl Kept for Overlay {
    type Id = OverlayId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("pack", |one| one.pack.as_str().into()),
        fixed("pack_version", |one| one.version.into()),
        fixed("toml", |one| one.text.as_str().into()),
    ];
}

/// Every version of every such pack, by name and version.
pub fn all(tx: &mut Tx<'_>) -> Result<Vec<Overlay>> {
    tx.all(
        sql!(Overlay, "SELECT {} FROM overlay WHERE county_id = $1 ORDER BY pack, pack_version LIMIT $2"),
        args![u32::from(VERSIONS_MAX)],
    )
}
