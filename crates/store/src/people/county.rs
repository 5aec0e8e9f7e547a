//! Counties: the one table that belongs to no county.

use crate::{Deed, Error, FromRow, Reader, Result, Tx, args, sql};
use civic::id::CountyId;
use civic::people::county as law;
use civic::people::place::PlaceCode;
use civic::record::Verb;
use civic::time::{Timestamp, Zone};

/// A county of this installation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct County {
    pub id: CountyId,
    pub name: String,
    pub division_code: String,
    /// The IANA name of its time zone.
    pub zone: String,
    /// The host name by which it is reached, when there are several counties.
    pub host: Option<String>,
    /// The telephone number on every page.
    pub phone: Option<String>,
    /// Whether people and codes in it are invented.
    pub demo: bool,
    pub created_at: Timestamp,
}

impl FromRow for County {
    const TABLE: &'static str = "county";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            name: row.get()?,
            division_code: row.get()?,
            zone: row.get()?,
            host: row.get()?,
            phone: row.get()?,
            demo: row.get()?,
            created_at: row.get()?,
        })
    }
}

/// Writes a new county. Called in the county's own unit of work, whose id it takes.
pub fn put(deed: &mut Deed<'_, '_>, county: &County) -> Result<()> {
    deed.tx.run(
        sql!(
            "INSERT INTO county (id, name, division_code, zone, host, phone, demo, created_at)
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8)"
        ),
        args![
            county.name.as_str(),
            county.division_code.as_str(),
            county.zone.as_str(),
            county.host.as_deref(),
            county.phone.as_deref(),
            county.demo,
            county.created_at
        ],
    )?;
    let recorded = get(deed.tx, county.id)?;
    deed.record(&recorded, Verb::Create)
}

/// Sets the telephone number that stands on every page. Called in the county's own unit of work.
pub fn set_phone(tx: &mut Tx<'_>, phone: Option<&str>) -> Result<()> {
    tx.change(sql!("UPDATE county SET phone = $2 WHERE id = $1"), args![phone])
}

/// Sets the host name of a county. Called in the county's own unit of work.
pub fn set_host(tx: &mut Tx<'_>, host: Option<&str>) -> Result<()> {
    tx.change(sql!("UPDATE county SET host = $2 WHERE id = $1"), args![host])
}

/// The id of every county, under the schema of any release. For a shared unit of work.
pub fn ids(tx: &mut Tx<'_>) -> Result<Vec<CountyId>> {
    let rows: Vec<(CountyId,)> = tx.all(sql!("SELECT id FROM county ORDER BY id LIMIT 10000"), &[])?;
    Ok(rows.into_iter().map(|(id,)| id).collect())
}

/// Every county of the installation, oldest first. For a shared unit of work.
pub fn all(tx: &mut Tx<'_>) -> Result<Vec<County>> {
    tx.all(
        sql!(
            "SELECT id, name, division_code, zone, host, phone, demo, created_at FROM county ORDER BY created_at, id LIMIT 5000"
        ),
        &[],
    )
}

/// Whether the county of this unit of work has no entry of its own: its id if so.
pub(crate) const UNRECORDED: &str = sql!(
    "SELECT c.id FROM county c WHERE c.id = $1 AND NOT EXISTS
         (SELECT 1 FROM entry e WHERE e.county_id = $1 AND e.noun = $2 AND e.noun_id = c.id)
         AND NOT EXISTS (SELECT 1 FROM attic_entry a WHERE a.county_id = $1 AND a.noun = $2 AND a.noun_id = c.id) LIMIT 1"
);

/// Whether a county other than that of this unit of work has this code or this host name.
pub fn taken(tx: &mut Tx<'_>, code: &str, host: Option<&str>) -> Result<bool> {
    let others = tx.number(
        sql!("SELECT COUNT(*) FROM county WHERE id <> $1 AND (division_code = $2 OR host = $3)"),
        args![code, host],
    )?;
    Ok(others > 0)
}

/// The county of this unit of work.
pub fn own(tx: &mut Tx<'_>) -> Result<County> {
    tx.one(sql!("SELECT id, name, division_code, zone, host, phone, demo, created_at FROM county WHERE id = $1"), &[])
}

/// The county of this unit of work, as the record knows it.
pub fn get(tx: &mut Tx<'_>, id: CountyId) -> Result<law::County> {
    let row = own(tx)?;
    if row.id != id {
        return Err(Error::Missing);
    }
    let code = PlaceCode::parse(&row.division_code).ok_or_else(|| Error::Corrupt {
        table: "county",
        column: "division_code".to_owned(),
        id: id.to_string(),
    })?;
    let zone = Zone::named(&row.zone).unwrap_or_else(Zone::china);
    let created = zone.day(row.created_at);
    Ok(law::County { id, code, name: row.name, zone: row.zone, demo: row.demo, created, version: 1 })
}

/// Records that the county's phone, host name or settings changed. The entry holds none of these.
pub fn changed(deed: &mut Deed<'_, '_>, id: CountyId) -> Result<()> {
    let recorded = get(deed.tx, id)?;
    deed.record(&recorded, Verb::Change)
}
