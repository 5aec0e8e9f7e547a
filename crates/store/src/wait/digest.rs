//! The phones to which staff want a digest of their late work.

use crate::decide::work::{self, Asked, Sort, Tab};
use crate::people::standing;
use crate::{Result, Tx, args, sql};
use civic::id::AccountId;
use civic::time::Day;
use civic::wait::WEEK_DAYS;
use std::collections::BTreeSet;

/// The number that an account gave.
pub fn phone(tx: &mut Tx<'_>, account: AccountId) -> Result<Option<String>> {
    let row: Option<(String,)> =
        tx.optional(sql!("SELECT phone FROM digest_phone WHERE county_id = $1 AND account_id = $2"), args![account])?;
    Ok(row.map(|(phone,)| phone))
}

/// Sets the number. A new number does not bring the next digest forward.
pub fn put(tx: &mut Tx<'_>, account: AccountId, phone: &str, today: Day) -> Result<()> {
    tx.change(
        sql!(
            "INSERT INTO digest_phone (county_id, account_id, phone, next_on) VALUES ($1, $2, $3, $4)
             ON CONFLICT (county_id, account_id) DO UPDATE SET phone = excluded.phone"
        ),
        args![account, phone, today],
    )
}

/// Deletes the number.
pub fn erase(tx: &mut Tx<'_>, account: AccountId) -> Result<()> {
    tx.run(sql!("DELETE FROM digest_phone WHERE county_id = $1 AND account_id = $2"), args![account]).map(drop)
}

/// Up to 200 accounts that gave a number, in order, from behind `after`.
pub fn accounts(tx: &mut Tx<'_>, after: Option<AccountId>) -> Result<Vec<AccountId>> {
    let rows: Vec<(AccountId,)> = tx.all(
        sql!(
            "SELECT account_id FROM digest_phone WHERE county_id = $1 AND account_id > $2 ORDER BY account_id LIMIT 200"
        ),
        args![after.map(AccountId::uuid).unwrap_or_default()],
    )?;
    Ok(rows.into_iter().map(|(id,)| id).collect())
}

/// Claims the week's digest of an account, and answers its phone and the number of its late duties. Answers `None` if nothing is late
/// or a digest went within a week. It deletes the number of an account without a post.
pub fn claim(tx: &mut Tx<'_>, account: AccountId, today: Day) -> Result<Option<(String, i64)>> {
    let standings = standing::of_account(tx, account, today)?;
    if standings.is_empty() {
        erase(tx, account)?;
    }
    let mut late = BTreeSet::new();
    for one in standings {
        let asked = Asked {
            place: tx.get(one.place)?,
            reader: Some(account),
            posts: vec![one.post],
            only_mine: true,
            today,
            kind: None,
            said: String::new(),
            tab: Tab::Over,
            sort: Sort::Due,
            after: None,
            rows_max: u32::try_from(work::COUNTED_MAX + 1).unwrap_or(u32::MAX),
        };
        late.extend(work::list(tx, &asked)?.into_iter().map(|line| (line.wait.id, line.wait.kind)));
    }
    if late.is_empty() {
        return Ok(None);
    }
    let row: Option<(String,)> = tx.optional(
        sql!("UPDATE digest_phone SET next_on = $4 WHERE county_id = $1 AND account_id = $2 AND next_on <= $3 RETURNING phone"),
        args![account, today, today.plus(WEEK_DAYS)],
    )?;
    Ok(row.map(|(phone,)| (phone, i64::try_from(late.len()).unwrap_or(i64::MAX))))
}
