//! Checks and refusals that all writes on a need share.

use crate::{Error, Result};
use civic::id::AccountId;
use civic::intake::need::Need;
use civic::intake::need::NeedRefusal;
use civic::refusal::{RefusalKind, Refuse};
use store::{Tx, UnitOfWork};

/// Converts refusals into field errors, unless one is a conflict, which is then returned alone.
pub fn refusals_to_error(faults: &[NeedRefusal]) -> Error {
    match faults.iter().find(|fault| fault.kind() == RefusalKind::Conflict) {
        Some(late) => Error::refused(late),
        None => Error::from_refusals(faults),
    }
}

pub use importers::cues::{find_danger_words, find_named_post};

/// Whether the resident's words name the holder of `account`.
pub fn is_account_named(tx: &mut Tx<'_>, account: AccountId, need: &Need) -> Result<bool> {
    let Some(what) = &need.what else { return Ok(false) };
    Ok(tx.get(account)?.name.is_some_and(|name| importers::cues::contains_name(what, &name)))
}

/// Refuses if the need names the person who is about to sort, merge or answer it (Regulations on Petition Work art. 30).
pub fn check_handler_is_not_named(uow: &mut UnitOfWork<'_, '_>, need: &Need) -> Result<()> {
    match uow.actor.account {
        Some(account) if is_account_named(uow.tx, account, need)? => Err(Error::refused(&NeedRefusal::HandlerNamed)),
        _ => Ok(()),
    }
}
