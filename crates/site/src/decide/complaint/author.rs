//! Which sign-in counts as the author of a complaint. The committee issues cards and attaches phones, so it could sign in as the author
//! and read a complaint about itself. A complaint therefore opens only for a phone or a card that is older than the complaint.

use crate::frame::{Result, Signed};
use crate::people::sign_in_age::SignInAge;
use civic::decide::need::Need;
use civic::id::NeedId;
use store::Tx;
use store::decide::need;

/// Whether this sign-in may read the need as its own.
pub(crate) fn is(tx: &mut Tx<'_>, signed: &Signed, need: &Need) -> Result<bool> {
    let Some(author) = signed.resident.as_ref().filter(|one| one.own && Some(one.id) == need.resident) else {
        return Ok(false);
    };
    Ok(!need.is_complaint() || SignInAge::of(tx, signed, author.id)?.issued_before(need.id.uuid(), need.raised))
}

/// Of the signed-in resident's newest `rows_max` needs: those that this sign-in may read, and the ids of the others.
pub(crate) fn needs(tx: &mut Tx<'_>, signed: &Signed, rows_max: u32) -> Result<(Vec<Need>, Vec<NeedId>)> {
    let (mut own, mut hidden) = (Vec::new(), Vec::new());
    if let Some(resident) = &signed.resident {
        for one in need::of_resident(tx, resident.id, None, rows_max)? {
            if is(tx, signed, &one)? { own.push(one) } else { hidden.push(one.id) }
        }
    }
    Ok((own, hidden))
}
