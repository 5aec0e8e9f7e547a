//! Dangers: their rows and their lists.

pub mod alert;
mod steps;

pub use steps::{climb, lower, mark};
pub(crate) use steps::{follow, follow_trail};

use crate::decide::convocation::rule_or_none;
use crate::kept::{self, Field, Kept, fixed, open};
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::decide::danger::Danger;
use civic::decide::referral::{About, Party};
use civic::id::{DangerId, OrganisationId, ResidentId};
use civic::record::Noun;
use civic::time::Timestamp;
use civic::token::Token;
use uuid::Uuid;

/// The next two columns, a desk and an organisation, as a body.
fn party(row: &mut Reader<'_>) -> Result<Option<Party>> {
    let (desk, office) = (row.token_or_none()?, row.get::<Option<OrganisationId>>()?);
    Ok(desk.map(Party::Desk).or(office.map(Party::Organisation)))
}

impl FromRow for Danger {
    const TABLE: &'static str = "danger";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            subject: About::from_row(row)?,
            place: row.get()?,
            hazard: row.token()?,
            state: row.token()?,
            begun: row.get()?,
            due: row.get()?,
            rule: rule_or_none(row)?,
            organisation: row.get()?,
            rung: row.token()?,
            climbs: row.get()?,
            ended: row.get()?,
            lowered_by: party(row)?,
            version: row.get()?,
        })
    }
}

impl Kept for Danger {
    type Id = DangerId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("noun", |one| {
            if matches!(one.subject, About::Fault(_)) { Noun::Inspection } else { Noun::Need }.as_str().into()
        }),
        fixed("about_id", |one| one.subject.uuid().into()),
        fixed("place_id", |one| one.place.into()),
        open("hazard", |one| one.hazard.as_str().into()),
        open("state", |one| one.state.as_str().into()),
        open("begun_at", |one| one.begun.into()),
        open("due_at", |one| one.due.into()),
        open("rule", |one| one.rule.as_ref().map(ToString::to_string).into()),
        open("organisation_id", |one| one.organisation.into()),
        open("rung", |one| one.rung.as_str().into()),
        open("climbs_at", |one| one.climbs.into()),
        open("ended_at", |one| one.ended.into()),
        open("lowered_desk", |one| one.lowered_by.and_then(Party::desk).map(Token::as_str).into()),
        open("lowered_organisation_id", |one| one.lowered_by.and_then(Party::organisation).into()),
        fixed("version", |one| one.version.into()),
    ];
    const BESIDE: &[&str] = kept::LEVELS;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
    const MISPLACED: Option<&str> = kept::misplaced::<Self>();

    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        kept::insert_at(tx, self, self.place)
    }
}

/// The danger of the need or fault with this id, if it ever was one.
pub fn of_subject(tx: &mut Tx<'_>, subject: Uuid) -> Result<Option<Danger>> {
    tx.optional(sql!(Danger, "SELECT {} FROM danger WHERE county_id = $1 AND about_id = $2"), args![subject])
}

/// The open dangers among a resident's faults, and their needs from the need `since` on. Show them to that resident only.
pub fn of_resident(tx: &mut Tx<'_>, resident: ResidentId, since: civic::id::NeedId) -> Result<Vec<Danger>> {
    tx.all(
        sql!(
            Danger,
            "SELECT {} FROM danger WHERE county_id = $1 AND state = 'open' AND about_id IN (SELECT id FROM need WHERE county_id = $1 AND resident_id = $2
                 AND id >= $3 UNION ALL SELECT id FROM inspection WHERE county_id = $1 AND resident_id = $2) LIMIT 200"
        ),
        args![resident, since],
    )
}

/// An open danger in a list. It holds nothing that the raiser said.
#[derive(Clone, Debug)]
pub struct ListedDanger {
    pub danger: Danger,
    pub place_name: String,
    /// The village above its hamlet.
    pub village_name: Option<String>,
    /// The office that holds it.
    pub office: Option<String>,
}

impl FromRow for ListedDanger {
    const TABLE: &'static str = "danger";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            danger: Danger::from_row(row)?,
            place_name: row.get()?,
            village_name: row.get()?,
            office: row.get()?,
        })
    }
}

/// The open dangers in a place or with an office, the earliest deadline first. `within` is the id of either.
pub fn open_within(
    tx: &mut Tx<'_>,
    within: Uuid,
    after: Option<(Timestamp, DangerId)>,
    rows_max: u32,
) -> Result<Vec<ListedDanger>> {
    let (due, id) = after.map_or((Timestamp::from_millis(0), Uuid::nil()), |(due, id)| (due, id.uuid()));
    tx.all(
        sql!(
            Danger,
            "SELECT {d}, p.name, v.name, o.name FROM danger d LEFT JOIN place p ON p.county_id = $1 AND p.id = d.place_id
                 LEFT JOIN place v ON v.county_id = $1 AND v.id = d.village_id AND v.id <> d.place_id
                 LEFT JOIN organisation o ON o.county_id = $1 AND o.id = d.organisation_id
             WHERE d.county_id = $1 AND d.state = 'open' AND (d.due_at, d.id) > ($3, $4)
                 AND $2 IN (d.place_id, d.village_id, d.township_id, p.root_id, d.organisation_id)
             ORDER BY d.due_at, d.id LIMIT $5"
        ),
        args![within, due, id, rows_max],
    )
}

/// Up to 50 dangers whose hours have run out at their present level.
pub fn late(tx: &mut Tx<'_>, now: Timestamp) -> Result<Vec<DangerId>> {
    let rows: Vec<(DangerId,)> = tx.all(
        sql!("SELECT id FROM danger WHERE county_id = $1 AND climbs_at <= $2 ORDER BY climbs_at LIMIT 50"),
        args![now],
    )?;
    Ok(rows.into_iter().map(|(id,)| id).collect())
}
