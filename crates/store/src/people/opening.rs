//! The access log of personal data; each row (`Opening`) records that staff read something.
//!
//! A row holds the staff role and a keyed digest of the account, never a name. The person concerned sees day and role,
//! and auditors see counts.

use crate::{FromRow, Result, RowReader, RowWithExtraColumn, Tx, args, sql};
use civic::id::ResidentId;
use civic::people::opening::AccessedDataKind;
use civic::people::standing::StaffRole;
use civic::persons::PersonalDataKind;
use civic::time::Day;
use civic::token::StrEnum;
use uuid::Uuid;

/// One access to personal data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PersonalDataAccess {
    /// Id of the place, household, resident or need that was accessed.
    pub subject: Uuid,
    pub day: Day,
    pub kind: AccessedDataKind,
    pub role: StaffRole,
    /// A keyed digest of the accessing account, under the county's secret.
    pub actor: [u8; 32],
}

/// Logs an access. Repeats on the same day increment the row's counter.
pub fn log_access(tx: &mut Tx<'_>, opening: &PersonalDataAccess) -> Result<()> {
    tx.execute(
        sql!(
            "INSERT INTO opening (county_id, subject_id, day, kind, post, actor, times) VALUES ($1, $2, $3, $4, $5, $6, 1)
             ON CONFLICT (county_id, subject_id, day, kind, post, actor) DO UPDATE SET times = opening.times + 1"
        ),
        args![opening.subject, opening.day, opening.kind.as_str(), opening.role.as_str(), opening.actor],
    )?;
    Ok(())
}

/// An access log entry as shown to the person concerned.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AccessLogRow {
    pub day: Day,
    pub kind: AccessedDataKind,
    pub role: StaffRole,
    /// Number of accesses on that day.
    pub times: i64,
}

impl FromRow for AccessLogRow {
    const TABLE: &'static str = "opening";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { day: row.get()?, kind: row.get_enum()?, role: row.get_enum()?, times: row.get()? })
    }
}

/// Lists accesses to a resident's own page, and to the households and household registers that list or listed the
/// resident, newest first.
fn list_by_resident(tx: &mut Tx<'_>, resident: ResidentId, rows_max: u32) -> Result<Vec<AccessLogRow>> {
    tx.fetch_all(
        sql!(
            "SELECT o.day, o.kind, o.post, CAST(SUM(o.times) AS BIGINT) FROM opening o WHERE o.county_id = $1 AND o.subject_id IN (
                 SELECT r.id FROM resident r WHERE r.county_id = $1 AND r.id = $2
                 UNION SELECT m.household_id FROM membership m
                     WHERE m.county_id = $1 AND m.resident_id = $2 AND m.household_id IS NOT NULL
                 UNION SELECT u.id FROM membership m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
                     JOIN place u ON u.county_id = p.county_id AND u.id IN (p.id, p.village_id, p.township_id, p.root_id)
                     WHERE m.county_id = $1 AND m.resident_id = $2)
             GROUP BY o.day, o.kind, o.post ORDER BY o.day DESC, o.kind, o.post LIMIT $3"
        ),
        args![resident, rows_max],
    )
}

/// Lists the newest accesses to one kind of a resident's data. Needs and objections count only if they are in
/// `visible`.
pub fn list_by_data_kind(
    tx: &mut Tx<'_>,
    holding: PersonalDataKind,
    resident: ResidentId,
    visible: &[Uuid],
    rows_max: u32,
) -> Result<Vec<AccessLogRow>> {
    let statement = match holding {
        PersonalDataKind::Membership => return list_by_resident(tx, resident, rows_max),
        PersonalDataKind::Need => sql!(
            "SELECT o.day, o.kind, o.post, CAST(SUM(o.times) AS BIGINT), n.id FROM need n
             JOIN opening o ON o.county_id = n.county_id AND o.subject_id = n.id
             WHERE n.county_id = $1 AND n.resident_id = $2 GROUP BY n.id, o.day, o.kind, o.post ORDER BY o.day DESC LIMIT $3"
        ),
        PersonalDataKind::Objection => sql!(
            "SELECT o.day, o.kind, o.post, CAST(SUM(o.times) AS BIGINT), n.id FROM objection n
             JOIN opening o ON o.county_id = n.county_id AND o.subject_id = n.id
             WHERE n.county_id = $1 AND n.resident_id = $2 GROUP BY n.id, o.day, o.kind, o.post ORDER BY o.day DESC LIMIT $3"
        ),
        other => return Err(crate::persons::missing_query_error(other)),
    };
    let rows: Vec<RowWithExtraColumn<AccessLogRow, Uuid>> = tx.fetch_all(statement, args![resident, rows_max])?;
    Ok(rows
        .into_iter()
        .filter(|RowWithExtraColumn(_, id)| visible.contains(id))
        .map(|RowWithExtraColumn(seen, _)| seen)
        .collect())
}

/// Counts accesses by kind and role in an inclusive date range, for auditors. Omits complaints, because a village's
/// supervision committee also sees these counts.
pub fn count_by_kind_and_role(tx: &mut Tx<'_>, from: Day, until: Day) -> Result<Vec<(String, String, i64)>> {
    tx.fetch_all(
        sql!(
            "SELECT kind, post, CAST(SUM(times) AS BIGINT) FROM opening WHERE county_id = $1 AND day >= $2 AND day <= $3 AND kind <> 'complaint'
             GROUP BY kind, post ORDER BY kind, post LIMIT 200"
        ),
        args![from, until],
    )
}

/// Maximum number of days purged in one transaction.
const CLEANUP_DAYS_PER_TRANSACTION_MAX: usize = 32;

/// Deletes entries older than `before`, day by day, at most `rows_max` subjects per batch.
pub fn delete_before(tx: &mut Tx<'_>, before: Day, rows_max: u32) -> Result<u64> {
    let mut gone = 0;
    for _ in 0..CLEANUP_DAYS_PER_TRANSACTION_MAX {
        let day: Option<(Day,)> = tx.fetch_optional(
            sql!("SELECT day FROM opening WHERE county_id = $1 AND day < $2 ORDER BY day LIMIT 1"),
            args![before],
        )?;
        let Some((day,)) = day else { break };
        gone += tx.execute(
            sql!(
                "DELETE FROM opening WHERE county_id = $1 AND day = $2 AND subject_id IN
                 (SELECT subject_id FROM opening WHERE county_id = $1 AND day = $2 ORDER BY subject_id LIMIT $3)"
            ),
            args![day, rows_max],
        )?;
    }
    Ok(gone)
}
