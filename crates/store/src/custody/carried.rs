//! What a restore of one county takes from the installation and not from the archive (decision 0451).

use crate::{Db, Quiet, Result, args, sql};
use civic::id::CountyId;
use civic::time::Day;
use uuid::Uuid;

/// Gateway, sealed secret, sender's name, and the two quiet hours.
type Setting = (Option<String>, Option<String>, Option<String>, Option<i64>, Option<i64>);

/// The first day on which a recurring message may go again: a statement that reads a page of them, and one that postpones one.
const NEXT_DAYS: [(&str, &str); 3] = [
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
];

/// Gives the staged county the gateway and the quiet hours that it has in the installation.
pub fn setting(live: &Db, staged: &Db, county: CountyId) -> Result<()> {
    let row: Option<Setting> = live.read_now(county, |tx| {
        tx.optional(
            sql!("SELECT gateway, sealed_secret, signature, quiet_from, quiet_until FROM county_setting WHERE county_id = $1"),
            &[],
        )
    })?;
    staged.write_now(county, move |tx| {
        tx.run(sql!("DELETE FROM county_setting WHERE county_id = $1"), &[])?;
        if let Some((gateway, sealed, signature, from, until)) = row.clone() {
            tx.run(
                sql!(
                    "INSERT INTO county_setting (county_id, gateway, sealed_secret, signature, quiet_from, quiet_until)
                     VALUES ($1, $2, $3, $4, $5, $6)"
                ),
                args![gateway, sealed, signature, from, until],
            )?;
        }
        Ok(tx.commit_quiet(Quiet::Custody, ()))
    })
}

/// Postpones the staged county's weekly messages, digests and messages about bills to their next day in the installation.
pub fn next_days(live: &Db, staged: &Db, county: CountyId) -> Result<()> {
    for (read, postpone) in NEXT_DAYS {
        let mut after = Uuid::nil();
        loop {
            let page: Vec<(Uuid, Day)> = live.read_now(county, move |tx| tx.all(read, args![after]))?;
            let Some(&(last, _)) = page.last() else { break };
            after = last;
            staged.write_now(county, move |tx| {
                for &(id, day) in &page {
                    tx.run(postpone, args![id, day])?;
                }
                Ok::<_, crate::Error>(tx.commit_quiet(Quiet::Custody, ()))
            })?;
        }
    }
    Ok(())
}
