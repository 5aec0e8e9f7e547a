//! What ended works leave goes back to where it came from.

use super::levy::share_of_surplus;
use crate::build::award::remaining_amount;
use crate::cash::movement::{AccountFundPair, CashCategory, MovementCause, MovementCauseKind, MovementDraft};
use crate::cash::purse::FundKind;
use crate::cash::sums::MovementSums;
use crate::id::{PurseId, TillId};
use crate::money::{Fen, sum_amounts};
use crate::refusals;
use std::collections::BTreeMap;
use uuid::Uuid;

refusals! {
    pub enum RestRefusal {
        NoAccount => Conflict("refusal-rest-no-account"),
        SharedOut => Conflict("refusal-rest-shared-out"),
        /// The gift's share of the rest has gone back, and the remainder was spent on the works.
        ShareReturned { money: Fen } => Conflict("refusal-rest-share-returned").values(money),
        NoneChosen => Invalid("refusal-rest-none-chosen").field("share"),
    }
}

/// What one gift or one subsidy still gets back.
#[derive(Clone, Copy, Debug)]
pub struct RestShare {
    /// The gift, or the subsidy's purse.
    pub source: Uuid,
    pub purse: PurseId,
    pub item: CashCategory,
    pub amount: Fen,
}

/// Divides the unspent gifts among the confirmed ones, in proportion and to the fen. `returned` is what each got back so far.
pub fn share_gifts(
    sums: &MovementSums,
    purse: PurseId,
    gifts: &[(Uuid, Fen)],
    returned: &BTreeMap<Uuid, Fen>,
) -> Vec<RestShare> {
    let given = sum_amounts(gifts.iter().map(|(_, amount)| *amount));
    let came = sum_amounts([given, sums.net_transfers(MovementCauseKind::Correction, FundKind::Gifts)]);
    let rest = remaining_amount(came, sums.spending_of_fund_kind(FundKind::Gifts)).min(given);

    let mut before = Fen::default();
    let share = |&(source, own): &(Uuid, Fen)| {
        let due = share_of_surplus(rest, (before, own, given));
        before = sum_amounts([before, own]);
        RestShare {
            source,
            purse,
            item: CashCategory::Gift,
            amount: remaining_amount(due, returned.get(&source).copied().unwrap_or_default()),
        }
    };
    gifts.iter().map(share).filter(|one| one.amount > Fen::default()).collect()
}

impl RestShare {
    pub fn draft_return(&self, till: TillId) -> MovementDraft {
        let cause = MovementCause { kind: MovementCauseKind::RestReturned, id: Some(self.source) };
        MovementDraft::new_outgoing(AccountFundPair { till, purse: self.purse }, self.amount, self.item, cause)
    }
}

/// A gift goes back either whole or by its share of the rest. `returned` is what it has got back of that rest.
pub fn check_no_share_returned(returned: Fen) -> Result<(), RestRefusal> {
    if returned > Fen::default() { Err(RestRefusal::ShareReturned { money: returned }) } else { Ok(()) }
}

/// Once stopped works have spent gifts, one whole refund would come out of the other givers' shares.
pub fn check_whole_return(sums: &MovementSums) -> Result<(), RestRefusal> {
    if sums.spending_of_fund_kind(FundKind::Gifts) > Fen::default() { Err(RestRefusal::SharedOut) } else { Ok(()) }
}
