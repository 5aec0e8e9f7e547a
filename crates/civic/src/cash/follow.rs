//! Derives cash book movements from gifts and award payments. Two people have already confirmed them, so they need not
//! be entered again.

use super::balance::Balances;
use super::cashbook::Cashbook;
use super::movement::{AccountFundPair, CashCategory, MovementCause, MovementDraft, REFERENCE_CHARS_MAX};
use super::till::{CashOrBankKind, Till};
use crate::id::PurseId;
use crate::money::Fen;
use crate::text;
use crate::time::Day;

/// Money that arrived in a village account or was returned from it.
#[derive(Clone, Copy, Debug)]
pub struct IncomingOrReturnedMoney<'a> {
    pub cause: MovementCause,
    pub item: CashCategory,
    pub amount: Fen,
    pub day: Day,
    /// Whether the money was returned.
    pub leaves: bool,
    /// The name of the account, as it was typed with the gift or the claim.
    pub account: &'a str,
    pub reference: Option<&'a str>,
}

/// Finds the open cash or bank account (till) for a typed account name: by last digits, then by name, or else the
/// oldest bank account.
pub fn find_account_by_typed_name<'t>(account: &str, tills: &'t [Till]) -> Option<&'t Till> {
    let open = || tills.iter().filter(|till| till.is_open());
    let account = text::to_half_width(account);
    open()
        .find(|till| till.digits.as_ref().is_some_and(|digits| account.contains(digits)))
        .or_else(|| open().find(|till| text::looks_same(&till.name, &account)))
        .or_else(|| open().find(|till| till.kind == CashOrBankKind::Bank))
}

/// What the village's own money pays when `amount` goes back from `purse`.
pub fn calculate_shortfall(amount: Fen, purse: PurseId, balances: &Balances) -> Fen {
    crate::build::award::remaining_amount(amount, balances.unreserved_amount(purse))
}

/// Builds the voucher lines that book an event into the fund `purse`. `own` is the fund of the village's own money.
///
/// Money from before the book's first day is part of the opening balance, so it only moves between funds. If returned
/// money was already spent, the own fund covers the shortfall.
pub fn build_voucher_lines(
    event: &IncomingOrReturnedMoney<'_>,
    book: &Cashbook,
    tills: &[Till],
    (purse, own): (PurseId, PurseId),
    balances: &Balances,
) -> Vec<MovementDraft> {
    let Some(till) = find_account_by_typed_name(event.account, tills).map(|till| till.id) else { return Vec::new() };
    let (cell, own) = (AccountFundPair { till, purse }, AccountFundPair { till, purse: own });
    let (amount, cause) = (event.amount, event.cause);
    let mut lines = match (event.leaves, event.day < book.opened_on) {
        (false, false) => vec![MovementDraft::new_incoming(cell, amount, event.item, cause)],
        (false, true) => {
            vec![
                MovementDraft::new_incoming(cell, amount, CashCategory::Opening, cause),
                MovementDraft::new_outgoing(own, amount, CashCategory::Opening, cause),
            ]
        }
        (true, true) => {
            vec![
                MovementDraft::new_incoming(own, amount, CashCategory::Opening, cause),
                MovementDraft::new_outgoing(cell, amount, CashCategory::Opening, cause),
            ]
        }
        (true, false) => {
            let short = calculate_shortfall(amount, purse, balances);
            let made_up = (short > Fen::default()).then(|| MovementDraft::new_transfer(own, cell, short, cause));
            made_up.into_iter().chain([MovementDraft::new_outgoing(cell, amount, event.item, cause)]).collect()
        }
    };
    for line in &mut lines {
        line.reference = event.reference.map(|text| text.chars().take(REFERENCE_CHARS_MAX).collect());
    }
    lines
}
