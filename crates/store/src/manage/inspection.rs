//! Storage of inspection notes: reports that a facility is in order or broken. The reporter appears in no audit log
//! entry and is visible only to the staff who handle the report.

use crate::encrypted::Binding;
use crate::entity::{Entity, entity_table};
use crate::intake::need;
use crate::lifecycle::matter_parts::matter_sql;
use crate::{Error, Result, Tx, UnitOfWork, args, files, sql};
use civic::id::{Entropy, FacilityId, InspectionId, MatterId, PlaceId, ResidentId};
use civic::intake::referral::TicketId;
use civic::lifecycle::code::ReceiptCode;
use civic::manage::inspection::Inspection;
use civic::point::GeoPoint;
use civic::time::Day;

entity_table! {
    Inspection in "inspection", |row, one| {
        id: fixed,
        facility: fixed "facility_id",
        matter: fixed "matter_id",
        place: fixed "place_id",
        code: fixed as slip_code,
        finding: fixed as token,
        words: mutable,
        photo: mutable "photo_id",
        audio: mutable "audio_id",
        point: {
            lon: mutable -> Option<i64> = one.point.map(|point| point.lon),
            lat: mutable = one.point.map(|point| point.lat),
        } => lon.zip(lat).map(|(lon, lat)| GeoPoint { lon, lat }),
        resident: mutable "resident_id",
        helper: mutable "helper_id",
        noted_on: fixed,
        due_on: mutable,
        due_rule: mutable as rule_or_none,
        state: mutable as token,
        answer: mutable,
        answered_on: mutable,
        settled_on: mutable,
        recorded_at: fixed,
        version: fixed,
    }
}

impl Entity for Inspection {
    type Id = InspectionId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, verb: civic::record::AuditVerb) -> Result<()> {
        super::work_order::refresh_pending_tasks(uow.tx, self.facility)?;

        if verb == civic::record::AuditVerb::Create {
            return Ok(());
        }

        let facility = uow.get(self.facility)?;
        let left = count_open_defects(uow.tx, self.facility)?;
        uow.follow(&facility, |facility| Some(facility.restore_if_no_open_defects(left)))?;

        crate::intake::danger::sync_danger_with_need_or_fault(uow, self.id.uuid())
    }

    fn private_binding(&self, column: &str) -> Option<Binding> {
        (column == "code").then_some(Binding::Table)
    }
}

/// Generates a receipt lookup code that is unique among inspection notes and needs.
pub fn generate_unique_receipt_code(tx: &mut Tx<'_>, chance: &mut dyn Entropy) -> Result<ReceiptCode> {
    for _ in 0..100 {
        let code = need::generate_unused_receipt_code(tx, chance)?;
        let stored = tx.encrypt("inspection", None, &code.to_digit_string())?;
        let taken =
            tx.fetch_number(sql!("SELECT COUNT(*) FROM inspection WHERE county_id = $1 AND code = $2"), args![stored])?;
        if taken == 0 {
            return Ok(code);
        }
    }
    Err(Error::Clash)
}

/// Erases a note's reporter, text, voice note and photo. The committee's answer stays.
pub fn erase_personal_data(uow: &mut UnitOfWork<'_, '_>, one: &Inspection) -> Result<Inspection> {
    let left = uow.save_erased_entity(&one.erase_personal_data())?;
    crate::intake::follow_up::erase_contact(uow, TicketId::Fault(one.id))?;
    crate::intake::referral::erase_private_reasons(uow, one.id.uuid())?;
    for file in one.photo.into_iter().chain(one.audio) {
        files::delete(uow.tx, file)?;
    }
    Ok(left)
}

pub fn get_by_code(tx: &mut Tx<'_>, code: ReceiptCode) -> Result<Inspection> {
    let stored = tx.encrypt("inspection", None, &code.to_digit_string())?;
    tx.fetch_one(sql!(Inspection, "SELECT {} FROM inspection WHERE county_id = $1 AND code = $2"), args![stored])
}

/// Lists a facility's inspection notes, latest first.
pub fn list_by_facility(tx: &mut Tx<'_>, facility: FacilityId, rows_max: u32) -> Result<Vec<Inspection>> {
    tx.fetch_all(
        sql!(
            Inspection,
            "SELECT {} FROM inspection WHERE county_id = $1 AND facility_id = $2 ORDER BY id DESC LIMIT $3"
        ),
        args![facility, rows_max],
    )
}

/// Lists the defect reports for the facilities of a matter and of matters merged into it, oldest first.
pub fn list_defects_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Inspection>> {
    tx.fetch_by_matter(
        matter_sql!(
            Inspection,
            "SELECT {i} FROM facility f
                 JOIN inspection i ON i.county_id = f.county_id AND i.facility_id = f.id
             WHERE f.county_id = $1 AND f.matter_id = $2 AND i.finding = 'defect' ORDER BY i.id LIMIT 200"
        ),
        matter,
        |has| has.facilities,
    )
}

/// Lists the notes that a resident reported under their name, for their personal data page.
pub fn list_by_resident(tx: &mut Tx<'_>, resident: ResidentId) -> Result<Vec<Inspection>> {
    tx.fetch_all(
        sql!(
            Inspection,
            "SELECT {} FROM inspection WHERE county_id = $1 AND resident_id = $2 ORDER BY id DESC LIMIT 1000"
        ),
        args![resident],
    )
}

pub fn count_open_defects(tx: &mut Tx<'_>, facility: FacilityId) -> Result<i64> {
    tx.fetch_number(
        sql!(
            "SELECT COUNT(*) FROM inspection
             WHERE county_id = $1 AND facility_id = $2 AND state IN ('open', 'answered')"
        ),
        args![facility],
    )
}

/// Lists name and repair day of up to 20 facilities that were repaired since `from` and are in service. Covers
/// facilities in or below `place`, and those of its village.
pub fn list_recently_repaired_facilities(
    tx: &mut Tx<'_>,
    place: PlaceId,
    village: Option<PlaceId>,
    from: Day,
) -> Result<Vec<(String, Day)>> {
    tx.fetch_all(
        sql!(
            "SELECT DISTINCT f.name, i.settled_on FROM place p CROSS JOIN inspection i CROSS JOIN facility f
             WHERE p.county_id = $1 AND (p.id = $2 OR p.village_id = $2 OR p.township_id = $2 OR p.root_id = $2 OR p.id = $3)
                 AND i.county_id = $1 AND i.place_id = p.id AND COALESCE(i.settled_on >= $4, FALSE) AND i.state <> 'dismissed'
                 AND f.county_id = $1 AND f.id = i.facility_id AND f.state = 'in_service'
             ORDER BY 2 DESC, 1 LIMIT 20"
        ),
        args![place, village, from],
    )
}

/// Lists up to 50 open defects of a facility, oldest first.
pub fn list_open_defects(tx: &mut Tx<'_>, facility: FacilityId) -> Result<Vec<Inspection>> {
    tx.fetch_all(
        sql!(
            Inspection,
            "SELECT {} FROM inspection WHERE county_id = $1 AND facility_id = $2 AND state IN ('open', 'answered') ORDER BY id LIMIT 50"
        ),
        args![facility],
    )
}
