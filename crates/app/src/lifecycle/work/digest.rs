//! This module queues the digests for staff who opted in: daily while new work waits, or else weekly while work is late.
//! They hold only counts, and an account gets at most one a day.

use super::format_capped_count;
use crate::message::{NEW_WORK_DIGEST, OVERDUE_DUTIES_DIGEST};
use crate::{App, Error, Lang, Result};
use civic::id::AccountId;
use civic::time::{CountyTimeZone, Timestamp};
use store::messages::TextMessage;
use store::people::county::County;
use store::people::{quiet_hours, standing};
use store::wait::digest;
use store::{Tx, UnauditedWriteReason};

/// Queues the digests that are due. The worker calls it when a day begins and holds them through the quiet hours, so
/// the hour of a message never tells when somebody wrote.
pub fn send_digests(app: &App, county: &County) -> Result<()> {
    let now = app.now();
    let mut after = None;

    loop {
        let accounts =
            app.db().read_blocking(county.id, move |tx| digest::list_accounts_with_digest_phone(tx, after))?;
        let Some(last) = accounts.last() else { return Ok(()) };
        after = Some(*last);

        for account in accounts {
            let own = app.clone();
            let zone = App::county_time_zone(county);
            app.db().write_blocking(county.id, move |tx| {
                if let Some(message) = claim_digest(tx, &own, account, &zone, now)? {
                    store::messages::enqueue(tx, &message, now, &mut own.entropy())?;
                }
                Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Job, ()))
            })?;
        }
    }
}

/// Returns the account's message of today, if it has one. Deletes the number of an account without a post.
fn claim_digest(
    tx: &mut Tx<'_>,
    app: &App,
    account: AccountId,
    zone: &CountyTimeZone,
    now: Timestamp,
) -> Result<Option<TextMessage>> {
    let today = zone.local_day_of(now);
    if standing::list_valid_by_account(tx, account, today)?.is_empty() {
        digest::delete_phone(tx, account)?;
    }

    let Some(phone) = digest::find_phone(tx, account)? else { return Ok(None) };
    // A message that slipped into tomorrow would be that day's second.
    let until = quiet_hours::get_by_phone(tx, &phone)?.find_last_sending_time_today(zone, now);
    if until.is_none() {
        return Ok(None);
    }

    let w = app.locale(Lang::Zh);
    let late = digest::count_late_tasks(tx, account, today)?;
    let message = if let Some(new) = digest::claim_daily_digest(tx, account, today)? {
        let [needs, others, late] = [new.needs, new.others, late].map(format_capped_count);
        let desk = app.absolute_url_for_tx_county(tx, "/work")?;
        NEW_WORK_DIGEST.build_message(&w, &phone, [&needs, &others, &late, &desk])
    } else if late > 0 && digest::claim_weekly_digest(tx, account, today)? {
        OVERDUE_DUTIES_DIGEST.build_message(&w, &phone, [&format_capped_count(late)])
    } else {
        return Ok(None);
    };

    Ok(Some(TextMessage { until, ..message }))
}
