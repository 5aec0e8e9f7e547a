//! Counts the failed messages of a county's accounts and templates, and opens and ends their faults.

use crate::operating::{clear_fault, record_fault};
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::operating::{OperatedPart, OperatingFault};
use civic::send_failure::{ConsecutiveFailures, RecipientFailure, round_sending_time};
use civic::time::Timestamp;
use civic::token::StrEnum;

impl FromRow for RecipientFailure {
    const TABLE: &'static str = "send_failure";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { recipient: row.get()?, evidence: row.get_enum()? })
    }
}

/// An empty `template` stands for the whole account.
pub fn load_consecutive_failures(tx: &mut Tx<'_>, part: OperatedPart, template: &str) -> Result<ConsecutiveFailures> {
    tx.fetch_all(
        sql!("SELECT recipient, evidence FROM send_failure WHERE county_id = $1 AND part = $2 AND template = $3 LIMIT 100"),
        args![part.as_str(), template],
    )
    .map(ConsecutiveFailures)
}

/// Counts a failure against the account or template of `fault`, and records that fault once the count shows it.
pub fn count_failure(
    tx: &mut Tx<'_>,
    fault: &OperatingFault,
    failure: RecipientFailure,
) -> Result<ConsecutiveFailures> {
    let mut failures = load_consecutive_failures(tx, fault.part, &fault.template)?;

    if failures.add(failure) {
        tx.execute(
            sql!(
                "INSERT INTO send_failure (county_id, part, template, evidence, recipient) VALUES ($1, $2, $3, $4, $5)
                 ON CONFLICT DO NOTHING"
            ),
            args![fault.part.as_str(), fault.template.as_str(), failure.evidence.as_str(), failure.recipient],
        )?;
    }
    if failures.is_fault() {
        record_fault(tx, fault)?;
    }
    Ok(failures)
}

/// Ends the counts and the faults of the whole account and of one template.
pub fn reset_failures(tx: &mut Tx<'_>, part: OperatedPart, template: &str) -> Result<()> {
    tx.execute(
        sql!("DELETE FROM send_failure WHERE county_id = $1 AND part = $2 AND template IN ('', $3)"),
        args![part.as_str(), template],
    )?;
    clear_fault(tx, part, template)
}

pub fn note_delivery(tx: &mut Tx<'_>, template: &str, sent: Timestamp) -> Result<()> {
    tx.execute(
        sql!(
            "INSERT INTO last_delivery (county_id, template, sent_at) VALUES ($1, $2, $3)
             ON CONFLICT (county_id, template) DO UPDATE SET sent_at = excluded.sent_at
             WHERE last_delivery.sent_at < excluded.sent_at"
        ),
        args![template, round_sending_time(sent)],
    )
    .map(drop)
}

/// When the newest message that arrived was sent: of any template, and of this one.
pub fn find_last_deliveries(tx: &mut Tx<'_>, template: &str) -> Result<(Option<Timestamp>, Option<Timestamp>)> {
    tx.fetch_one(
        sql!(
            "SELECT MAX(sent_at), MAX(CASE WHEN template = $2 THEN sent_at END) FROM last_delivery WHERE county_id = $1"
        ),
        args![template],
    )
}
