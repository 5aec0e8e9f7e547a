//! Queries for dangers: needs and fault reports that threaten safety and must be answered within hours.

pub mod alert;
mod steps;

use crate::entity::{self, Entity, entity_table};
use crate::intake::referral::make_ticket_id;
use crate::people::place::read_short_name;
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::id::{DangerId, OrganisationId, ResidentId};
use civic::intake::danger::Danger;
use civic::intake::need::Need;
use civic::intake::referral::{HandlingParty, TicketId};
use civic::people::place::shorten_place_name;
use civic::record::EntityKind;
use civic::time::Timestamp;
use civic::token::StrEnum;
use uuid::Uuid;

pub use steps::{downgrade_danger, end_dangers_of_need, escalate_danger, mark_as_danger};
pub(crate) use steps::{sync_danger_with_need_or_fault, sync_dangers_after_referral};

/// Reads the next two columns, administrative level and organisation, as a `HandlingParty`.
fn read_party(row: &mut RowReader<'_>) -> Result<Option<HandlingParty>> {
    let (desk, office) = (row.get_enum_or_none()?, row.get::<Option<OrganisationId>>()?);
    Ok(desk.map(HandlingParty::Desk).or(office.map(HandlingParty::Organisation)))
}

entity_table! {
    Danger in "danger", |row, one| {
        id: fixed,
        subject: {
            noun: fixed as token =
                if matches!(one.subject, TicketId::Fault(_)) { EntityKind::Inspection } else { EntityKind::Need }.as_str(),
            id: fixed "about_id" = one.subject.uuid(),
        } => make_ticket_id(noun, id),
        place: fixed "place_id",
        hazard: mutable as token,
        state: mutable as token,
        begun: mutable "begun_at",
        due: mutable "due_at",
        rule: mutable as rule_or_none,
        organisation: mutable "organisation_id",
        rung: mutable as token,
        climbs: mutable "climbs_at",
        ended: mutable "ended_at",
        lowered_by: {
            desk: mutable "lowered_desk" as token_or_none = one.lowered_by.and_then(HandlingParty::government_level).map(StrEnum::as_str),
            office: mutable "lowered_organisation_id" -> Option<OrganisationId> =
                one.lowered_by.and_then(HandlingParty::organisation),
        } => desk.map(HandlingParty::Desk).or(office.map(HandlingParty::Organisation)),
        version: fixed,
    }
}

impl Entity for Danger {
    type Id = DangerId;
    const BESIDE: &[&str] = entity::TOWNSHIP_AND_VILLAGE_COLUMNS;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
    const MISPLACED: Option<&str> = entity::wrong_place_ids_query::<Self>();

    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::insert_with_township_and_village(tx, self, self.place)
    }
}

/// The complaint or dispute behind a danger, if it has one.
pub fn find_private_need(tx: &mut Tx<'_>, about: TicketId) -> Result<Option<Need>> {
    let TicketId::Need(id) = about else { return Ok(None) };
    Ok(Some(tx.get(id)?).filter(Need::is_confidential))
}

/// Finds the danger of the need or fault with this id, in any state.
pub fn find_by_need_or_fault(tx: &mut Tx<'_>, subject: Uuid) -> Result<Option<Danger>> {
    tx.fetch_optional(sql!(Danger, "SELECT {} FROM danger WHERE county_id = $1 AND about_id = $2"), args![subject])
}

/// Lists the open dangers among a resident's fault reports and needs. Covers only needs whose id is `since` or later.
/// Show them to that resident only.
pub fn list_open_by_resident(tx: &mut Tx<'_>, resident: ResidentId, since: civic::id::NeedId) -> Result<Vec<Danger>> {
    tx.fetch_all(
        sql!(
            Danger,
            "SELECT {} FROM danger WHERE county_id = $1 AND state = 'open' AND about_id IN (SELECT id FROM need WHERE county_id = $1 AND resident_id = $2
                 AND id >= $3 UNION ALL SELECT id FROM inspection WHERE county_id = $1 AND resident_id = $2) LIMIT 200"
        ),
        args![resident, since],
    )
}

/// An open danger with names for display. It holds none of the resident's words.
#[derive(Clone, Debug)]
pub struct ListedDanger {
    pub danger: Danger,
    pub place_name: String,
    /// The village's name, if the place is a hamlet.
    pub village_name: Option<String>,
    /// The name of the responsible office.
    pub office: Option<String>,
}

impl FromRow for ListedDanger {
    const TABLE: &'static str = "danger";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            danger: Danger::from_row(row)?,
            place_name: read_short_name(row)?,
            village_name: row.get::<Option<String>>()?.as_deref().map(shorten_place_name),
            office: row.get()?,
        })
    }
}

/// Lists the open dangers of the place or office with the id `within`, earliest deadline first. A private one is only its desk's urgent task.
pub fn list_open_by_place_or_office(
    tx: &mut Tx<'_>,
    within: Uuid,
    after: Option<(Timestamp, DangerId)>,
    rows_max: u32,
) -> Result<Vec<ListedDanger>> {
    let (due, id) = after.map_or((Timestamp::from_millis(0), Uuid::nil()), |(due, id)| (due, id.uuid()));
    tx.fetch_all(
        sql!(
            Danger,
            "SELECT {d}, p.name, v.name, o.name FROM danger d LEFT JOIN place p ON p.county_id = $1 AND p.id = d.place_id
                 LEFT JOIN place v ON v.county_id = $1 AND v.id = d.village_id AND v.id <> d.place_id
                 LEFT JOIN organisation o ON o.county_id = $1 AND o.id = d.organisation_id
             WHERE d.county_id = $1 AND d.state = 'open' AND (d.due_at, d.id) > ($3, $4)
                 AND $2 IN (d.place_id, d.village_id, d.township_id, p.root_id, d.organisation_id)
             AND NOT EXISTS (SELECT 1 FROM need n WHERE n.county_id = $1 AND n.id = d.about_id
             AND (n.desk <> 'village' OR n.sorting IN ('mediation', 'legal_channel'))) ORDER BY d.due_at, d.id LIMIT $5"
        ),
        args![within, due, id, rows_max],
    )
}

/// Lists up to 50 dangers that are due for escalation.
pub fn list_overdue(tx: &mut Tx<'_>, now: Timestamp) -> Result<Vec<DangerId>> {
    let rows: Vec<(DangerId,)> = tx.fetch_all(
        sql!("SELECT id FROM danger WHERE county_id = $1 AND climbs_at <= $2 ORDER BY climbs_at LIMIT 50"),
        args![now],
    )?;
    Ok(rows.into_iter().map(|(id,)| id).collect())
}
