//! Storage of a county's latest list of health.

use crate::operating::{NO_SECOND_PLACE, clear_fault, list_faults, record_fault};
use crate::{Result, Tx, args, sql};
use civic::health::{Finding, HealthReport};
use civic::operating::{OperatedPart, OperatingFault};
use civic::time::Day;
use civic::token::StrEnum;

/// A report that this release cannot read counts as none, because the next check replaces it.
pub fn find_report(tx: &mut Tx<'_>) -> Result<Option<HealthReport>> {
    let row: Option<(String,)> = tx.fetch_optional(sql!("SELECT report FROM diagnosis WHERE county_id = $1"), &[])?;
    Ok(row.and_then(|(report,)| serde_json::from_str(&report).ok()))
}

/// Also opens and closes the county's duties.
pub fn save_report(tx: &mut Tx<'_>, report: &HealthReport, today: Day) -> Result<()> {
    tx.execute(
        sql!("INSERT INTO diagnosis (county_id, report) VALUES ($1, $2) ON CONFLICT (county_id) DO UPDATE SET report = excluded.report"),
        args![serde_json::json!(report).to_string()],
    )?;

    let part = OperatedPart::Health;
    let faults = list_faults(tx)?;
    // A finding that repeats a fault of another part is a duty already, and ends with that fault.
    let is_repeat = |finding: &Finding| faults.iter().any(|fault| fault.part.find_check() == Some(finding.check));
    let duties = report.findings.iter().filter(|finding| finding.is_duty() && !is_repeat(finding));
    let mut checks: Vec<&str> = duties.map(|finding| finding.check.as_str()).collect();
    checks.extend(report.findings.iter().any(Finding::lacks_second_place).then_some(NO_SECOND_PLACE));

    for mended in faults.iter().filter(|fault| fault.part == part && !checks.contains(&fault.template.as_str())) {
        clear_fault(tx, part, &mended.template)?;
    }
    checks.into_iter().try_for_each(|check| {
        record_fault(tx, &OperatingFault { part, template: check.to_owned(), problem: String::new(), since: today })
    })
}
