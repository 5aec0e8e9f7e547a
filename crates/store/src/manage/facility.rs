//! Facilities with their photos.

use crate::entity::{Entity, entity_table};
use crate::lifecycle::matter_parts::matter_sql;
use crate::{FromRow, Result, RowReader, Tx, UnitOfWork, args, sql, wait};
use civic::id::{FacilityId, FileId, MatterId, PlaceId};
use civic::lifecycle::code::PublicNumber;
use civic::manage::convention::UpkeepAgreement;
use civic::manage::facility::{Facility, FacilityDetails, FacilityKind, FacilityState};
use civic::manage::inspection::Inspection;
use civic::people::place::shorten_place_name;
use civic::point::GeoPoint;
use civic::record::AuditVerb;
use civic::token::StrEnum;
use uuid::Uuid;

entity_table! {
    Facility in "facility", |row, one| {
        id: fixed,
        place: fixed "place_id",
        number: {
            number: fixed -> String = one.number.to_string(),
        } => PublicNumber::parse(&number).map_err(|_| row.corrupt_error())?,
        matter: fixed "matter_id",
        project: fixed "project_id",
        without: fixed "no_project_reason",
        sheet: {
            name: mutable = one.sheet.name.as_str(),
            kind: mutable as token = one.sheet.kind.as_str(),
            spot: mutable = one.sheet.spot.as_str(),
            owner: mutable "owned_by" = one.sheet.owner.as_str(),
            user: mutable "used_by" = one.sheet.user.as_str(),
            typed_keeper: mutable "kept_by" = one.sheet.typed_keeper.as_str(),
            contact: mutable = one.sheet.contact.as_str(),
            standard: mutable = one.sheet.standard.as_str(),
            mode: mutable "upkeep_mode" as token = one.sheet.mode.as_str(),
            yearly_cost: mutable "yearly_cost_fen" = one.sheet.yearly_cost,
            cost_source: mutable = one.sheet.cost_source.as_deref(),
            warranty_until: mutable = one.sheet.warranty_until,
            lon: mutable -> Option<i64> = one.sheet.at.map(|at| at.lon),
            lat: mutable = one.sheet.at.map(|at| at.lat),
        } => FacilityDetails {
            name, kind, spot, owner, user, typed_keeper, contact, standard, mode, yearly_cost, cost_source,
            warranty_until,
            at: lon.zip(lat).map(|(lon, lat)| GeoPoint { lon, lat }),
        },
        // Photos are in their own table and are loaded only where they are shown.
        photos: {} => Vec::new(),
        state: mutable as token,
        state_reason: mutable,
        entered_on: fixed,
        version: fixed,
    }
}

impl Entity for Facility {
    type Id = FacilityId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn load_children(self, tx: &mut Tx<'_>) -> Result<Self> {
        load_photos(tx, self)
    }

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, _: AuditVerb) -> Result<()> {
        if let Some(id) = self.matter {
            crate::effect::refresh_own_tasks_of_matter(uow.tx, id)?;
        }
        super::work_order::refresh_pending_tasks(uow.tx, self.id)?;
        wait::refresh_child_pending_tasks::<civic::manage::inspection_plan::InspectionPlan>(
            uow.tx,
            sql!(
                "SELECT id FROM inspection_plan WHERE county_id = $1 AND facility_id = $2 AND due_on IS NOT NULL LIMIT 100"
            ),
            self.id,
        )?;
        wait::refresh_child_pending_tasks::<UpkeepAgreement>(
            uow.tx,
            sql!(
                "SELECT id FROM convention WHERE county_id = $1 AND facility_id = $2 AND state <> 'ended' LIMIT 10000"
            ),
            self.id,
        )?;
        wait::refresh_child_pending_tasks::<Inspection>(
            uow.tx,
            sql!(
                "SELECT id FROM inspection WHERE county_id = $1 AND facility_id = $2 AND settled_on IS NULL AND state <> 'noted' LIMIT 10000"
            ),
            self.id,
        )
    }
}

/// Replaces a facility's photos. The caller updates the facility in the same transaction.
pub fn replace_photos(tx: &mut Tx<'_>, id: FacilityId, photos: &[FileId]) -> Result<()> {
    tx.execute(sql!("DELETE FROM facility_photo WHERE county_id = $1 AND facility_id = $2"), args![id])?;
    for (position, file) in (1_i64..).zip(photos) {
        tx.execute(
            sql!("INSERT INTO facility_photo (county_id, facility_id, position, file_id) VALUES ($1, $2, $3, $4)"),
            args![id, position, *file],
        )?;
    }
    Ok(())
}

fn load_photos(tx: &mut Tx<'_>, read: Facility) -> Result<Facility> {
    let photos: Vec<(FileId,)> = tx.fetch_all(
        sql!("SELECT file_id FROM facility_photo WHERE county_id = $1 AND facility_id = $2 ORDER BY position LIMIT 20"),
        args![read.id],
    )?;
    Ok(Facility { photos: photos.into_iter().map(|(file,)| file).collect(), ..read })
}

pub fn get_by_number(tx: &mut Tx<'_>, number: &PublicNumber) -> Result<Facility> {
    let read = tx.fetch_one(
        sql!(Facility, "SELECT {} FROM facility WHERE county_id = $1 AND number = $2"),
        args![number.to_string()],
    )?;
    load_photos(tx, read)
}

/// Lists the facilities of a matter and its merged matters, oldest first, without their photos.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Facility>> {
    tx.fetch_by_matter(
        matter_sql!(Facility, "SELECT {} FROM facility WHERE county_id = $1 AND matter_id = $2 ORDER BY id LIMIT 50"),
        matter,
        |has| has.facilities,
    )
}

/// The row limit of `list_map_points`, far above the number of facilities in any county.
const MAP_POINTS_MAX: u32 = 100_000;

/// Lists the coordinates of facilities built for matters at a place and its descendants, newest first. Skips removed
/// facilities and those without coordinates.
pub fn list_map_points(tx: &mut Tx<'_>, place: PlaceId) -> Result<Vec<(MatterId, GeoPoint)>> {
    let rows: Vec<(MatterId, i64, i64)> = tx.fetch_all(
        sql!(
            "SELECT f.matter_id, f.lon, f.lat FROM place p JOIN facility f ON f.county_id = p.county_id AND f.place_id = p.id
             WHERE p.county_id = $1 AND (p.id = $2 OR p.village_id = $2 OR p.township_id = $2 OR p.root_id = $2)
                 AND f.matter_id IS NOT NULL AND f.lon IS NOT NULL AND f.lat IS NOT NULL AND f.state <> 'removed'
             ORDER BY f.id DESC LIMIT $3"
        ),
        args![place, MAP_POINTS_MAX],
    )?;
    Ok(rows.into_iter().map(|(matter, lon, lat)| (matter, GeoPoint { lon, lat })).collect())
}

/// One row of the facility register.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedFacility {
    /// The facility, without its photos.
    pub facility: Facility,
    pub place_name: String,
    pub official_place_name: String,
}

impl FromRow for ListedFacility {
    const TABLE: &'static str = "facility";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let official: String;
        Ok(Self {
            facility: Facility::from_row(row)?,
            place_name: {
                official = row.get()?;
                shorten_place_name(&official)
            },
            official_place_name: official,
        })
    }
}

/// Lists the facilities of a place and its descendants, newest first, starting after `after`. Removed ones are listed
/// only if `state` asks for them.
pub fn list_by_place(
    tx: &mut Tx<'_>,
    place: PlaceId,
    kind: Option<FacilityKind>,
    state: Option<FacilityState>,
    after: Option<FacilityId>,
    rows_max: u32,
) -> Result<Vec<ListedFacility>> {
    tx.fetch_all(
        sql!(
            Facility,
            "SELECT {f}, p.name FROM place p JOIN facility f ON f.county_id = p.county_id AND f.place_id = p.id
             WHERE p.county_id = $1 AND (p.id = $2 OR p.village_id = $2 OR p.township_id = $2 OR p.root_id = $2)
                 AND (CAST($3 AS TEXT) IS NULL OR f.kind = CAST($3 AS TEXT))
                 AND ((CAST($4 AS TEXT) IS NULL AND f.state <> 'removed') OR f.state = CAST($4 AS TEXT)) AND f.id < $5
             ORDER BY f.id DESC LIMIT $6"
        ),
        args![
            place,
            kind.map(StrEnum::as_str),
            state.map(StrEnum::as_str),
            after.map_or(Uuid::max(), FacilityId::uuid),
            rows_max
        ],
    )
}
