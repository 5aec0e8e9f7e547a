//! Data that a single-county restore takes from the live installation rather than from the archive (docs/operating/moving-a-county.md).

use crate::people::{county_setting, security_log};
use crate::{Db, Result, UnauditedWriteReason, args, sql};
use civic::id::CountyId;
use civic::time::Day;
use uuid::Uuid;

/// Gateway, encrypted secret, sender name, the start and end of the quiet hours, and the encrypted service accounts.
type CountySettingsRow = (Option<String>, Option<String>, Option<String>, Option<i64>, Option<i64>, Option<String>);

/// For each recurring message: a query that reads a page of next send days, and a statement that postpones one.
const NEXT_SEND_DAY_STATEMENTS: [(&str, &str); 4] = [
    (
        sql!("SELECT household_id, next_on FROM subscription WHERE county_id = $1 AND household_id > $2 ORDER BY household_id LIMIT 500"),
        sql!("UPDATE subscription SET next_on = $3 WHERE county_id = $1 AND household_id = $2 AND next_on < $3"),
    ),
    (
        sql!("SELECT account_id, next_on FROM digest_phone WHERE county_id = $1 AND account_id > $2 ORDER BY account_id LIMIT 500"),
        sql!("UPDATE digest_phone SET next_on = $3 WHERE county_id = $1 AND account_id = $2 AND next_on < $3"),
    ),
    (
        sql!(
            "SELECT account_id, bills_on FROM digest_phone WHERE county_id = $1 AND account_id > $2 AND bills_on IS NOT NULL
             ORDER BY account_id LIMIT 500"
        ),
        sql!("UPDATE digest_phone SET bills_on = $3 WHERE county_id = $1 AND account_id = $2 AND bills_on < $3"),
    ),
    (
        sql!(
            "SELECT account_id, daily_on FROM digest_phone WHERE county_id = $1 AND account_id > $2 AND daily_on IS NOT NULL
             ORDER BY account_id LIMIT 500"
        ),
        sql!("UPDATE digest_phone SET daily_on = $3 WHERE county_id = $1 AND account_id = $2 AND daily_on < $3"),
    ),
];

/// Copies the county's gateway, quiet hours, service accounts, operator and trusted day to the staged database.
pub fn copy_county_settings(live: &Db, staged: &Db, county: CountyId) -> Result<()> {
    let row: Option<CountySettingsRow> = live.read_blocking(county, |tx| {
        tx.fetch_optional(
            sql!("SELECT gateway, sealed_secret, signature, quiet_from, quiet_until, sealed_services FROM county_setting WHERE county_id = $1"),
            &[],
        )
    })?;
    let operator = live.read_blocking(county, county_setting::find_operator)?;
    let trusted = live.read_blocking(county, crate::operating::find_trusted_day)?;

    staged.write_blocking(county, move |tx| {
        tx.execute(sql!("DELETE FROM county_setting WHERE county_id = $1"), &[])?;
        if let Some((gateway, sealed, signature, from, until, services)) = row.clone() {
            tx.execute(
                sql!(
                    "INSERT INTO county_setting (county_id, gateway, sealed_secret, signature, quiet_from, quiet_until, sealed_services)
                     VALUES ($1, $2, $3, $4, $5, $6, $7)"
                ),
                args![gateway, sealed, signature, from, until, services],
            )?;
        }
operator.as_ref().map(|operator| county_setting::set_operator(tx, operator)).transpose()?;
trusted.map(|day| crate::operating::trust_day(tx, day)).transpose()?;
        Ok(tx.commit_unaudited(UnauditedWriteReason::Custody, ()))
    })
}

/// Sets the next send days of weekly messages, digests and bill messages in the restored (staged) county forward to
/// those in the live database.
pub fn copy_next_send_days(live: &Db, staged: &Db, county: CountyId) -> Result<()> {
    for (read, postpone) in NEXT_SEND_DAY_STATEMENTS {
        let mut after = Uuid::nil();
        loop {
            let page: Vec<(Uuid, Day)> = live.read_blocking(county, move |tx| tx.fetch_all(read, args![after]))?;
            let Some(&(last, _)) = page.last() else { break };
            after = last;
            staged.write_blocking(county, move |tx| {
                for &(id, day) in &page {
                    tx.execute(postpone, args![id, day])?;
                }
                Ok::<_, crate::Error>(tx.commit_unaudited(UnauditedWriteReason::Custody, ()))
            })?;
        }
    }
    Ok(())
}

/// The sign-ins before a restore may be what the IT office needs most.
pub fn copy_security_log(live: &Db, staged: &Db, county: CountyId) -> Result<()> {
    security_log::read_pages(live, county, |page| {
        staged.write_blocking(county, move |tx| {
            page.iter().try_for_each(|event| security_log::insert(tx, event))?;
            Ok(tx.commit_unaudited(UnauditedWriteReason::Custody, ()))
        })
    })
}
