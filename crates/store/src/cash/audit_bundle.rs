//! Stores the metadata of audit bundles, the archives of a place's cash books for one period.

use crate::entity::{Entity, entity_table};
use crate::record::entry::find_last_entry;
use crate::{Result, Tx, args, sql};
use civic::cash::audit_bundle::AuditBundle;
use civic::id::{AuditBundleId, PlaceId};
use civic::record::{EntityKind, SealHash};

entity_table! {
    AuditBundle in "audit_bundle", |row, one| {
        id: fixed,
        place: fixed "place_id",
        from: fixed "from_day",
        until: fixed "until_day",
        movements: fixed as int,
        bills: fixed as int,
        sums: fixed "sums_digest" as bytes,
        role: fixed "post" as token_or_none,
        taken_on: fixed,
        recorded_at: fixed,
    }
}

impl Entity for AuditBundle {
    type Id = AuditBundleId;
}

/// Lists the audit bundles of a place, without its descendants, latest first.
pub fn list_by_place(tx: &mut Tx<'_>, place: PlaceId, rows_max: u32) -> Result<Vec<AuditBundle>> {
    tx.fetch_all(
        sql!(
            AuditBundle,
            "SELECT {} FROM audit_bundle WHERE county_id = $1 AND place_id = $2 ORDER BY id DESC LIMIT $3"
        ),
        args![place, rows_max],
    )
}

/// Finds the sequence number and hash of an audit bundle's audit log entry; `None` until the entry is added to the hash
/// chain.
pub fn find_audit_entry_seal(tx: &mut Tx<'_>, id: AuditBundleId) -> Result<Option<(i64, SealHash)>> {
    Ok(find_last_entry(tx, EntityKind::AuditBundle, id.uuid())?.and_then(|stored| stored.seq.zip(stored.stored_seal())))
}
