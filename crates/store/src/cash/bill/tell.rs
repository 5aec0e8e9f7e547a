//! Text message notifications for staff who opted in and have a bill waiting. Each gets at most one a day.

use crate::people::{place, standing};
use crate::{Result, Tx, args, sql};
use civic::cash::bill::Bill;
use civic::id::AccountId;
use civic::people::standing::{StaffRole, roles_permitted_for_action};
use civic::time::Day;
use civic::wait::PendingTaskAddressee;

/// An upper bound on the number of staff appointed at one place.
const STAFF_PER_PLACE_MAX: u32 = 200;

pub fn wants_notifications(tx: &mut Tx<'_>, account: AccountId) -> Result<bool> {
    let asked =
        sql!("SELECT COUNT(*) FROM digest_phone WHERE county_id = $1 AND account_id = $2 AND bills_on IS NOT NULL");
    Ok(tx.fetch_number(asked, args![account])? > 0)
}

/// Turns bill notifications on or off. They go to the phone number that receives the account's digest of overdue tasks.
pub fn set_notifications_enabled(tx: &mut Tx<'_>, account: AccountId, wanted: bool, today: Day) -> Result<()> {
    tx.execute(
        sql!(
            "UPDATE digest_phone SET bills_on = CASE WHEN $3 THEN COALESCE(bills_on, $4) END WHERE county_id = $1 AND account_id = $2"
        ),
        args![account, wanted, today],
    )
    .map(drop)
}

/// Returns the phones of staff who can take the bill's next step and have had no message today, and marks them as
/// notified. `actor` made the last step and is skipped. So is whoever gets the daily message, which counts the bill.
pub fn claim_phones_to_notify(
    tx: &mut Tx<'_>,
    bill: &Bill,
    actor: Option<AccountId>,
    today: Day,
) -> Result<Vec<String>> {
    let Some(wait) = bill.find_next_task() else { return Ok(Vec::new()) };
    let agency = wait.whom == PendingTaskAddressee::Post(StaffRole::Township);
    let filed = place::get_lineage(tx, bill.place)?;
    let at = if agency { filed.township } else { filed.village }.unwrap_or(bill.place);
    let signed = |account| {
        let mut signatures = bill.signing_order().into_iter().filter_map(|role| bill.signature(role));
        bill.next_signer_role().is_some() && signatures.any(|one| one.account == Some(account))
    };
    let mut phones = Vec::new();
    for held in standing::list_with_holders(tx, at, today, STAFF_PER_PLACE_MAX)? {
        let one = held.standing;
        let may =
            one.is_valid_on(today) && roles_permitted_for_action(wait.kind.required_permission()).contains(&one.role);
        if may && Some(one.account) != actor && !signed(one.account) {
            let row: Option<(String,)> = tx.fetch_optional(
                sql!(
                    "UPDATE digest_phone SET bills_on = $4 WHERE county_id = $1 AND account_id = $2 AND bills_on <= $3
                     AND daily_on IS NULL RETURNING phone"
                ),
                args![one.account, today, today.plus_days(1)],
            )?;
            phones.extend(row.map(|(phone,)| tx.decrypt("digest_phone", None, phone)).transpose()?);
        }
    }
    Ok(phones)
}
