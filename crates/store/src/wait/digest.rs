//! Stores the phone numbers at which staff receive digests: daily of their new tasks, weekly of their overdue ones.

use crate::lifecycle::work::{self, TaskListQuery, TaskListSortOrder, TaskListTab};
use crate::people::standing;
use crate::wait::ListedPendingTask;
use crate::{Result, Tx, args, sql};
use civic::id::AccountId;
use civic::lifecycle::digest::{ANNOUNCED_KINDS, NewWork};
use civic::time::Day;
use civic::wait::{DAYS_PER_WEEK, PendingTaskKind};
use std::collections::BTreeMap;

pub fn find_phone(tx: &mut Tx<'_>, account: AccountId) -> Result<Option<String>> {
    let row: Option<(String,)> = tx.fetch_optional(
        sql!("SELECT phone FROM digest_phone WHERE county_id = $1 AND account_id = $2"),
        args![account],
    )?;
    row.map(|(phone,)| tx.decrypt("digest_phone", None, phone)).transpose()
}

/// Sets the phone number. Changing it does not make the next digest come sooner.
pub fn upsert_phone(tx: &mut Tx<'_>, account: AccountId, phone: &str, today: Day) -> Result<()> {
    let phone = tx.encrypt("digest_phone", None, phone)?;
    tx.execute_one(
        sql!(
            "INSERT INTO digest_phone (county_id, account_id, phone, next_on) VALUES ($1, $2, $3, $4)
             ON CONFLICT (county_id, account_id) DO UPDATE SET phone = excluded.phone"
        ),
        args![account, phone, today],
    )
}

pub fn delete_phone(tx: &mut Tx<'_>, account: AccountId) -> Result<()> {
    tx.revoke_rows(
        sql!("DELETE FROM digest_phone WHERE county_id = $1 AND account_id = $2 RETURNING account_id"),
        args![account],
    )
    .map(drop)
}

/// Lists up to 200 accounts that have a digest phone number, ordered by id, starting after `after`.
pub fn list_accounts_with_digest_phone(tx: &mut Tx<'_>, after: Option<AccountId>) -> Result<Vec<AccountId>> {
    let rows: Vec<(AccountId,)> = tx.fetch_all(
        sql!(
            "SELECT account_id FROM digest_phone WHERE county_id = $1 AND account_id > $2 ORDER BY account_id LIMIT 200"
        ),
        args![after.map(AccountId::uuid).unwrap_or_default()],
    )?;
    Ok(rows.into_iter().map(|(id,)| id).collect())
}

/// The first day on which the next daily message may go; `None` unless the account asked for it.
pub fn find_next_daily_day(tx: &mut Tx<'_>, account: AccountId) -> Result<Option<Day>> {
    let row: Option<(Option<Day>,)> = tx.fetch_optional(
        sql!("SELECT daily_on FROM digest_phone WHERE county_id = $1 AND account_id = $2"),
        args![account],
    )?;
    Ok(row.and_then(|(day,)| day))
}

/// Turns the daily message on or off. It begins tomorrow, so that turning it off and on brings no second one.
pub fn set_daily_enabled(tx: &mut Tx<'_>, account: AccountId, wanted: bool, today: Day) -> Result<()> {
    tx.execute(
        sql!(
            "UPDATE digest_phone SET daily_on = CASE WHEN $3 THEN COALESCE(daily_on, $4) END WHERE county_id = $1 AND account_id = $2"
        ),
        args![account, wanted, today.plus_days(1)],
    )
    .map(drop)
}

/// Lists the account's own tasks in all its posts, each once. Empty `kinds` stand for all.
fn list_own_tasks(
    tx: &mut Tx<'_>,
    account: AccountId,
    today: Day,
    tab: TaskListTab,
    kinds: &[PendingTaskKind],
) -> Result<Vec<ListedPendingTask>> {
    let mut tasks = BTreeMap::new();

    for post in standing::list_valid_by_account(tx, account, today)? {
        let asked = TaskListQuery {
            place: tx.get(post.place)?,
            reader: Some(account),
            posts: vec![post.role],
            only_mine: true,
            today,
            kinds: kinds.to_vec(),
            said: String::new(),
            tab,
            sort: TaskListSortOrder::Due,
            after: None,
            rows_max: u32::try_from(work::COUNTED_TASKS_MAX + 1).unwrap_or(u32::MAX),
        };
        tasks.extend(work::list(tx, &asked)?.into_iter().map(|line| ((line.wait.id, line.wait.kind), line.wait)));
    }

    Ok(tasks.into_values().collect())
}

pub fn count_late_tasks(tx: &mut Tx<'_>, account: AccountId, today: Day) -> Result<i64> {
    let late = list_own_tasks(tx, account, today, TaskListTab::Over, &[])?;
    Ok(i64::try_from(late.len()).unwrap_or(i64::MAX))
}

/// Claims today's daily message. `None` if it is not wanted, today has had its turn, or nothing new waits.
pub fn claim_daily_digest(tx: &mut Tx<'_>, account: AccountId, today: Day) -> Result<Option<NewWork>> {
    let Some(due) = find_next_daily_day(tx, account)?.filter(|due| *due <= today) else { return Ok(None) };
    let tomorrow = today.plus_days(1);
    tx.execute_one(
        sql!("UPDATE digest_phone SET daily_on = $3 WHERE county_id = $1 AND account_id = $2 AND daily_on = $4"),
        args![account, tomorrow, due],
    )?;

    let uncovered_days = due.plus_days(-1)..today;
    let mut new = NewWork::default();
    for task in list_own_tasks(tx, account, today, TaskListTab::All, &ANNOUNCED_KINDS)? {
        // A need that lies with another office waits for that office.
        if task.office.is_none() {
            new.count_task(task.kind, task.since, &uncovered_days);
        }
    }
    if new.is_empty() {
        return Ok(None);
    }

    // The daily message counts late work too, so it stands for that week's digest.
    tx.execute_one(
        sql!("UPDATE digest_phone SET next_on = $3 WHERE county_id = $1 AND account_id = $2"),
        args![account, today.plus_days(DAYS_PER_WEEK)],
    )?;
    Ok(Some(new))
}

/// Claims the weekly digest. False if a digest was sent within a week.
pub fn claim_weekly_digest(tx: &mut Tx<'_>, account: AccountId, today: Day) -> Result<bool> {
    let claimed = tx.execute(
        sql!("UPDATE digest_phone SET next_on = $4 WHERE county_id = $1 AND account_id = $2 AND next_on <= $3"),
        args![account, today, today.plus_days(DAYS_PER_WEEK)],
    )?;
    Ok(claimed > 0)
}
