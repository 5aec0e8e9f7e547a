//! The county table, the only one that is not scoped to a county.

use crate::{Error, FromRow, Result, RowReader, Tx, UnitOfWork, args, sql};
use civic::id::CountyId;
use civic::people::county as law;
use civic::people::place::PlaceCode;
use civic::record::AuditVerb;
use civic::time::{CountyTimeZone, Timestamp};

/// A county of this installation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct County {
    pub id: CountyId,
    pub name: String,
    pub division_code: String,
    /// The IANA name of the county's time zone.
    pub zone: String,
    /// The host name that selects this county when the installation has several.
    pub host: Option<String>,
    /// The telephone number shown on every page.
    pub phone: Option<String>,
    /// Whether the county's people and codes are fictional.
    pub demo: bool,
    pub created_at: Timestamp,
}

impl FromRow for County {
    const TABLE: &'static str = "county";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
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

/// Inserts a county. Must run in that county's own unit of work, which supplies the id.
pub fn insert(uow: &mut UnitOfWork<'_, '_>, county: &County) -> Result<()> {
    uow.tx.execute(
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
    let recorded = load_as_domain_type(uow.tx, county.id)?;
    uow.write_audit_entry(&recorded, AuditVerb::Create)
}

/// Sets the telephone number shown on every page. Must run in the county's own unit of work.
pub fn set_phone(tx: &mut Tx<'_>, phone: Option<&str>) -> Result<()> {
    tx.execute_one(sql!("UPDATE county SET phone = $2 WHERE id = $1"), args![phone])
}

/// Sets the host name of a county. Called in the county's own unit of work.
pub fn set_host(tx: &mut Tx<'_>, host: Option<&str>) -> Result<()> {
    tx.execute_one(sql!("UPDATE county SET host = $2 WHERE id = $1"), args![host])
}

/// Lists all county ids. Works under the schema of any release. Runs in a shared unit of work.
pub fn list_ids(tx: &mut Tx<'_>) -> Result<Vec<CountyId>> {
    let rows: Vec<(CountyId,)> = tx.fetch_all(sql!("SELECT id FROM county ORDER BY id LIMIT 10000"), &[])?;
    Ok(rows.into_iter().map(|(id,)| id).collect())
}

/// Lists all counties, oldest first. Runs in a shared unit of work.
pub fn list_all(tx: &mut Tx<'_>) -> Result<Vec<County>> {
    tx.fetch_all(
        sql!(
            "SELECT id, name, division_code, zone, host, phone, demo, created_at FROM county ORDER BY created_at, id LIMIT 5000"
        ),
        &[],
    )
}

/// Selects the current county's id if the county has no audit log entry of its own.
pub(crate) const COUNTY_WITHOUT_AUDIT_ENTRY_SQL: &str = sql!(
    "SELECT c.id FROM county c WHERE c.id = $1 AND NOT EXISTS
         (SELECT 1 FROM entry e WHERE e.county_id = $1 AND e.noun = $2 AND e.noun_id = c.id)
         AND NOT EXISTS (SELECT 1 FROM attic_entry a WHERE a.county_id = $1 AND a.noun = $2 AND a.noun_id = c.id) LIMIT 1"
);

/// Whether another county has this division code or host name.
pub fn is_code_or_host_taken(tx: &mut Tx<'_>, code: &str, host: Option<&str>) -> Result<bool> {
    // The nil id stands for the list of counties. Of two transactions that ask at once, one runs again and sees the other.
    tx.execute(
        sql!("INSERT INTO county_version (county_id, stamp) VALUES ($2, $1) ON CONFLICT (county_id) DO UPDATE SET stamp = excluded.stamp"),
        args![uuid::Uuid::nil()],
    )?;
    let others = tx.fetch_number(
        sql!("SELECT COUNT(*) FROM county WHERE id <> $1 AND (division_code = $2 OR host = $3)"),
        args![code, host],
    )?;
    Ok(others > 0)
}

/// Loads the county of this transaction.
pub fn get_current(tx: &mut Tx<'_>) -> Result<County> {
    tx.fetch_one(
        sql!("SELECT id, name, division_code, zone, host, phone, demo, created_at FROM county WHERE id = $1"),
        &[],
    )
}

/// Loads the current county as the domain type that the audit log records.
pub fn load_as_domain_type(tx: &mut Tx<'_>, id: CountyId) -> Result<law::County> {
    let row = get_current(tx)?;
    if row.id != id {
        return Err(Error::Missing);
    }
    let code = PlaceCode::parse(&row.division_code).ok_or_else(|| Error::Corrupt {
        table: "county",
        column: "division_code".to_owned(),
        id: id.to_string(),
    })?;
    let zone = CountyTimeZone::from_name(&row.zone).unwrap_or_else(CountyTimeZone::china);
    let created = zone.local_day_of(row.created_at);
    Ok(law::County { id, code, name: row.name, zone: row.zone, demo: row.demo, created, version: 1 })
}

/// Writes an audit entry saying that the county's phone, host name or settings changed. The entry holds none of the
/// values.
pub fn record_settings_change(uow: &mut UnitOfWork<'_, '_>, id: CountyId) -> Result<()> {
    let recorded = load_as_domain_type(uow.tx, id)?;
    uow.write_audit_entry(&recorded, AuditVerb::Change)
}
