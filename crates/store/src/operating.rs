//! Storage of a county's operating faults, and of the last day that its worker trusted.

use crate::intake::duty_phone;
use crate::people::place;
use crate::people::standing;
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::operating::{OperatedPart, OperatingFault};
use civic::people::standing::StaffRole;
use civic::time::Day;
use civic::token::StrEnum;

/// The `template` of a fault that is a task, and for which no message leaves.
pub(crate) const NO_SECOND_PLACE: &str = "second_place";

impl FromRow for OperatingFault {
    const TABLE: &'static str = "operating_fault";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { part: row.get_enum()?, template: row.get()?, problem: row.get()?, since: row.get()? })
    }
}

pub fn list_faults(tx: &mut Tx<'_>) -> Result<Vec<OperatingFault>> {
    tx.fetch_all(sql!("SELECT part, template, problem, since_on FROM operating_fault WHERE county_id = $1 ORDER BY part, template LIMIT 100"), &[])
}

fn refresh_county_task(tx: &mut Tx<'_>, changed_rows: u64) -> Result<()> {
    if changed_rows == 0 {
        return Ok(());
    }

    let root = place::get_root(tx)?.id;
    crate::wait::refresh_pending_tasks(tx, root)
}

pub fn record_fault(tx: &mut Tx<'_>, fault: &OperatingFault) -> Result<()> {
    let rows = tx.execute(
        sql!(
            "INSERT INTO operating_fault (county_id, part, template, problem, since_on) VALUES ($1, $2, $3, $4, $5)
              ON CONFLICT (county_id, part, template) DO UPDATE SET problem = excluded.problem
              WHERE operating_fault.problem <> excluded.problem"
        ),
        args![fault.part.as_str(), fault.template.as_str(), fault.problem.as_str(), fault.since],
    )?;
    refresh_county_task(tx, rows)
}

/// Clears the fault of the whole part, and that of one template.
pub fn clear_fault(tx: &mut Tx<'_>, part: OperatedPart, template: &str) -> Result<()> {
    let rows = tx.execute(
        sql!("DELETE FROM operating_fault WHERE county_id = $1 AND part = $2 AND template IN ('', $3)"),
        args![part.as_str(), template],
    )?;
    refresh_county_task(tx, rows)
}

/// Before schema 0469, only the signed log shows when the worker last ran.
pub fn find_trusted_day(tx: &mut Tx<'_>) -> Result<Option<Day>> {
    let stored: Option<(Option<Day>,)> =
        tx.fetch_optional(sql!("SELECT trusted_day FROM county_setting WHERE county_id = $1 LIMIT 1"), &[])?;
    match stored {
        Some((Some(day),)) => Ok(Some(day)),
        _ => Ok(crate::record::log::list_restores_and_last_day(tx)?.last().map(|last| last.day)),
    }
}

pub fn trust_day(tx: &mut Tx<'_>, day: Day) -> Result<()> {
    tx.execute(
        sql!(
            "INSERT INTO county_setting (county_id, trusted_day) VALUES ($1, $2)
              ON CONFLICT (county_id) DO UPDATE SET trusted_day = excluded.trusted_day"
        ),
        args![day],
    )?;
    clear_fault(tx, OperatedPart::Clock, "")
}

/// The county's duty phone, or else the number at which a county officer takes reminders.
pub fn find_phone_for_faults(tx: &mut Tx<'_>, today: Day) -> Result<Option<String>> {
    let root = place::get_root(tx)?.id;
    let mut phone = duty_phone::find_by_organisation_or_place(tx, root.uuid())?.and_then(|duty| duty.phone);

    for officer in standing::list_by_place_and_role(tx, root, StaffRole::County, 100)? {
        if phone.is_none() && officer.is_valid_on(today) {
            phone = crate::wait::digest::find_phone(tx, officer.account)?;
        }
    }
    Ok(phone)
}

pub fn has_untold_faults(tx: &mut Tx<'_>) -> Result<bool> {
    let untold = sql!("SELECT COUNT(*) FROM operating_fault WHERE county_id = $1 AND NOT is_told AND template <> $2");
    Ok(tx.fetch_number(untold, args![NO_SECOND_PLACE])? > 0)
}

pub fn mark_faults_as_told(tx: &mut Tx<'_>) -> Result<()> {
    tx.execute(sql!("UPDATE operating_fault SET is_told = TRUE WHERE county_id = $1 AND NOT is_told"), &[]).map(drop)
}

pub fn mark_faults_of_part_as_told(tx: &mut Tx<'_>, part: OperatedPart) -> Result<()> {
    let mark = sql!("UPDATE operating_fault SET is_told = TRUE WHERE county_id = $1 AND part = $2 AND NOT is_told");
    tx.execute(mark, args![part.as_str()]).map(drop)
}
