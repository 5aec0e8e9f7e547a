//! Which sign-in counts as the author of a complaint. The committee issues cards and attaches phones, so it could sign in as the author
//! and read a complaint about itself. A complaint therefore opens only for a phone or a card that is older than the complaint.

use crate::frame::{Result, Signed};
use civic::decide::need::Need;
use civic::id::NeedId;
use civic::people::account::AccountKind;
use civic::record::Noun;
use store::Tx;
use store::decide::need;
use store::people::{account, card};
use store::record::entry;

/// Whether this sign-in may read the need as its own.
pub(crate) fn is(tx: &mut Tx<'_>, signed: &Signed, need: &Need) -> Result<bool> {
    let Some(author) = signed.resident.as_ref().filter(|one| one.own && Some(one.id) == need.resident) else {
        return Ok(false);
    };
    if !need.is_complaint() {
        return Ok(true);
    }
    // Ids sort in the order of their making, which decides within one day.
    if signed.account_kind == AccountKind::Card {
        // All cards of a resident open one account. Once a newer card was used, only the slip leads to the complaint.
        return Ok(card::of_resident(tx, author.id)?
            .iter()
            .all(|card| card.used.is_none() || card.id.uuid() < need.id.uuid()));
    }
    let from_before =
        account::links(tx, signed.account)?.iter().any(|link| link.resident == author.id && link.from < need.raised);
    Ok(from_before
        || entry::last_of(tx, Noun::Account, signed.account.uuid())?
            .is_some_and(|last| last.entry.id.uuid() < need.id.uuid()))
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
