//! Queries for duty phones: the numbers at which offices and committees receive danger alerts.

use crate::encrypted::Binding;
use crate::entity::{Entity, entity_table};
use crate::record::entry::erase_salts;
use crate::{Result, Tx, UnitOfWork, args, sql};
use civic::id::{DutyPhoneId, PlaceId};
use civic::intake::duty_phone::DutyPhone;
use civic::record::{AuditVerb, EntityKind};
use uuid::Uuid;

entity_table! {
    DutyPhone in "duty_phone", |row, one| {
        id: fixed,
        body: fixed "body_id",
        phone: mutable as searchable_private,
        public: mutable "published",
        since: mutable,
        version: fixed,
    }
}

impl Entity for DutyPhone {
    type Id = DutyPhoneId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn private_binding(&self, column: &str) -> Option<Binding> {
        (column == "phone").then_some(Binding::Table)
    }
}

/// Finds the duty phone row of an organisation or place, even if its number was removed.
pub fn find_by_organisation_or_place(tx: &mut Tx<'_>, body: Uuid) -> Result<Option<DutyPhone>> {
    tx.fetch_optional(sql!(DutyPhone, "SELECT {} FROM duty_phone WHERE county_id = $1 AND body_id = $2"), args![body])
}

/// Sets a body's number, or removes it for `None`. Erases the salts, so that the old number cannot be guessed from the
/// audit log.
pub fn upsert(uow: &mut UnitOfWork<'_, '_>, body: Uuid, phone: Option<String>, public: bool) -> Result<()> {
    let new =
        DutyPhone { id: uow.new_id(), body, public: public && phone.is_some(), phone, since: uow.today, version: 1 };
    let Some(old) = find_by_organisation_or_place(uow.tx, body)? else { return uow.insert(&new, AuditVerb::Create) };
    erase_salts(uow.tx, EntityKind::DutyPhone, old.id.uuid())?;
    uow.update(&DutyPhone { id: old.id, version: old.version, ..new }, AuditVerb::Change).map(drop)
}

/// Lists the public numbers of the places in `path` and of the offices in their routing tables, as (body id, number,
/// office name).
pub fn list_public_phones_for_places(tx: &mut Tx<'_>, path: &[PlaceId]) -> Result<Vec<(Uuid, String, Option<String>)>> {
    tx.fetch_all(
        sql!(
            "SELECT d.body_id, d.phone, o.name FROM duty_phone d LEFT JOIN organisation o ON o.county_id = $1 AND o.id = d.body_id
             WHERE d.county_id = $1 AND d.published AND d.body_id IN (SELECT id FROM place WHERE county_id = $1 AND id IN ($2, $3, $4, $5)
                 UNION ALL SELECT organisation_id FROM remit WHERE county_id = $1 AND place_id IN ($2, $3, $4, $5)) LIMIT 200"
        ),
        &crate::pad_id_list::<4>(path),
    )?.into_iter().map(|(body, phone, office)| Ok((body, tx.decrypt("duty_phone", None, phone)?, office))).collect()
}

/// Lists the duty phones of a place, of the places directly below it and of the organisations based there.
pub fn list_by_place(tx: &mut Tx<'_>, place: PlaceId) -> Result<Vec<DutyPhone>> {
    tx.fetch_all(
        sql!(
            DutyPhone,
            "SELECT {} FROM duty_phone WHERE county_id = $1 AND body_id IN (SELECT id FROM place WHERE county_id = $1 AND id = $2
                 UNION ALL SELECT id FROM place WHERE county_id = $1 AND parent_id = $2
                 UNION ALL SELECT id FROM organisation WHERE county_id = $1 AND place_id = $2) LIMIT 1000"
        ),
        args![place],
    )
}
