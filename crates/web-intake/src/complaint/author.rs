//! Decides which sign-in counts as the author of a need. The committee issues cards and attaches phones, so it could sign in as
//! the author and read a complaint about itself.

use app::Result;
use civic::id::NeedId;
use civic::intake::need::Need;
use store::Tx;
use store::intake::need;
use web::SignedInUser;
use web::parts::sign_in_age::SignInMethodLinkedSince;

/// Whether this sign-in may read the need as its author.
pub(crate) fn is_author(tx: &mut Tx<'_>, signed: &SignedInUser, need: &Need) -> Result<bool> {
    let Some(author) = signed.resident.as_ref().filter(|one| one.own && Some(one.id) == need.resident) else {
        return Ok(false);
    };
    Ok(SignInMethodLinkedSince::load(tx, signed, author.id)?.may_open_need(need))
}

/// Splits the resident's newest `rows_max` needs into those that this sign-in may read and the ids of the rest.
pub fn partition_needs_by_read_access(
    tx: &mut Tx<'_>,
    signed: &SignedInUser,
    rows_max: u32,
) -> Result<(Vec<Need>, Vec<NeedId>)> {
    let (mut own, mut hidden) = (Vec::new(), Vec::new());
    if let Some(resident) = &signed.resident {
        let age = SignInMethodLinkedSince::load(tx, signed, resident.id)?;
        for one in need::list_by_resident(tx, resident.id, None, rows_max)? {
            if resident.own && age.may_open_need(&one) { own.push(one) } else { hidden.push(one.id) }
        }
    }
    Ok((own, hidden))
}
