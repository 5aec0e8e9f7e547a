//! Tells the stored references, such as a bank's number for a transfer, from the private numbers that they resemble.

use crate::{Result, Tx, args, sql};
use std::collections::BTreeSet;

/// Each look-up walks the county's books. Any further number counts as private.
const LOOKUPS_MAX: usize = 50;

/// Those of `numbers` that a column for references holds.
pub fn select_stored(tx: &mut Tx<'_>, numbers: &BTreeSet<String>) -> Result<Vec<String>> {
    let mut stored = Vec::new();

    for number in numbers.iter().take(LOOKUPS_MAX) {
        let found: Option<(String,)> = tx.fetch_optional(
            sql!(
                "SELECT reference FROM movement WHERE county_id = $1 AND reference LIKE $2
                 UNION ALL SELECT reference FROM bill WHERE county_id = $1 AND reference LIKE $2
                 UNION ALL SELECT receipt FROM bill WHERE county_id = $1 AND receipt LIKE $2
                 UNION ALL SELECT voucher FROM bill WHERE county_id = $1 AND voucher LIKE $2
                 UNION ALL SELECT voucher FROM final_account_line WHERE county_id = $1 AND voucher LIKE $2
                 UNION ALL SELECT filing FROM convention WHERE county_id = $1 AND filing LIKE $2
                 UNION ALL SELECT login FROM account WHERE county_id = $1 AND login LIKE $2
                 UNION ALL SELECT external_id FROM inbound_request WHERE county_id = $1 AND external_id LIKE $2
                 UNION ALL SELECT external_id FROM request_note WHERE county_id = $1 AND external_id LIKE $2
                 UNION ALL SELECT reference FROM outbound_request WHERE county_id = $1 AND reference LIKE $2
                 LIMIT 1"
            ),
            args![format!("%{number}%")],
        )?;
        stored.extend(found.map(|_| number.clone()));
    }
    Ok(stored)
}
