//! The balances of a cash book per cell, and the reserved (held) money. A cell is a pair of an account (till) and a
//! fund (purse).

use super::movement::{AccountFundPair, Movement};
use super::{CashRefusal, Month};
use crate::id::{PurseId, TillId};
use crate::money::{Fen, sum_amounts};
use std::collections::BTreeMap;

/// The monthly balance change of each cell (account and fund), and the reserved money of each fund.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Balances {
    changes: BTreeMap<AccountFundPair, BTreeMap<Month, i64>>,
    held: BTreeMap<PurseId, i64>,
}

impl Balances {
    /// Adds a signed change to a cell's balance, without validation.
    pub fn add_balance_change(&mut self, cell: AccountFundPair, month: Month, change: Fen) {
        let sum = self.changes.entry(cell).or_default().entry(month).or_default();
        *sum = sum.saturating_add(change.as_i64());
    }

    /// Adds a signed change to the reserved money of a fund (purse), without validation.
    pub fn add_reserved_change(&mut self, purse: PurseId, change: Fen) {
        let sum = self.held.entry(purse).or_default();
        *sum = sum.saturating_add(change.as_i64());
    }

    /// Every cell that money has passed through, with its balance.
    pub fn balances_by_account_and_fund(&self) -> impl Iterator<Item = (AccountFundPair, Fen)> + '_ {
        self.changes
            .iter()
            .map(|(cell, months)| (*cell, Fen::new(months.values().copied().fold(0, i64::saturating_add))))
    }

    fn sum_balances_where(&self, wanted: impl Fn(AccountFundPair) -> bool) -> Fen {
        sum_amounts(
            self.changes.keys().copied().filter(|cell| wanted(*cell)).map(|cell| self.account_and_fund_balance(cell)),
        )
    }

    pub fn account_and_fund_balance(&self, cell: AccountFundPair) -> Fen {
        Fen::new(self.changes.get(&cell).into_iter().flat_map(BTreeMap::values).copied().fold(0, i64::saturating_add))
    }
    /// The balance of a cash or bank account (till). For a bank account, it must match the bank's figure.
    pub fn account_balance(&self, till: TillId) -> Fen {
        self.sum_balances_where(|cell| cell.till == till)
    }
    /// The balance of a fund (purse) across all accounts, including reserved money.
    pub fn fund_balance(&self, purse: PurseId) -> Fen {
        self.sum_balances_where(|cell| cell.purse == purse)
    }
    /// The reserved money of a fund (purse).
    pub fn reserved_amount(&self, purse: PurseId) -> Fen {
        Fen::new(self.held.get(&purse).copied().unwrap_or_default())
    }
    /// The unreserved money of a fund (purse), which may still be spent.
    pub fn unreserved_amount(&self, purse: PurseId) -> Fen {
        Fen::new(self.fund_balance(purse).as_i64().saturating_sub(self.reserved_amount(purse).as_i64()))
    }
    /// The total balance of the cash book.
    pub fn total(&self) -> Fen {
        self.sum_balances_where(|_| true)
    }

    /// The maximum that can be withdrawn from a cell in `month`: its lowest month-end balance from that month on.
    pub fn max_withdrawable_in_month(&self, cell: AccountFundPair, month: Month) -> Fen {
        let mut balance = self.account_and_fund_balance(cell).as_i64();
        let mut lowest = balance;
        for (_, change) in self.changes.get(&cell).into_iter().flatten().rev().take_while(|(at, _)| **at > month) {
            balance = balance.saturating_sub(*change);
            lowest = lowest.min(balance);
        }
        Fen::new(lowest)
    }

    /// Divides an amount among the cells, in their order. What they cannot cover is missing from the result.
    pub fn spread_withdrawal(
        &self,
        cells: impl IntoIterator<Item = AccountFundPair>,
        amount: Fen,
        month: Month,
    ) -> Vec<(AccountFundPair, Fen)> {
        let mut left = amount.as_i64();
        let mut parts: Vec<(AccountFundPair, Fen)> = Vec::new();

        for cell in cells {
            let taken = sum_amounts(parts.iter().filter(|(own, _)| own.purse == cell.purse).map(|(_, part)| *part));
            let free = self.unreserved_amount(cell.purse).as_i64().saturating_sub(taken.as_i64());
            let part = left.min(free).min(self.max_withdrawable_in_month(cell, month).as_i64());

            if part > 0 {
                parts.push((cell, Fen::new(part)));
                left -= part;
            }
        }
        parts
    }

    /// Reserves money in a fund (purse), so that it cannot be spent on anything else.
    pub fn reserve_money(&mut self, purse: PurseId, amount: Fen) -> Result<(), CashRefusal> {
        if amount <= Fen::default() || amount > Fen::MAX {
            return Err(CashRefusal::Amount);
        }
        self.check_enough_unreserved_money(purse, amount)?;
        self.add_reserved_change(purse, amount);
        Ok(())
    }

    fn check_enough_unreserved_money(&self, purse: PurseId, amount: Fen) -> Result<(), CashRefusal> {
        let free = self.unreserved_amount(purse);
        if amount > free { Err(CashRefusal::PurseShort { free }) } else { Ok(()) }
    }

    /// Applies a movement. Rejects it if it takes a cell below zero or a fund (purse) below its reserved money, because
    /// a village must not borrow (财农〔2021〕121号 art. 15).
    pub fn apply_movement(&mut self, movement: &Movement) -> Result<(), CashRefusal> {
        let (month, amount) = (Month::from_day(movement.day), movement.amount);
        if let Some(from) = movement.from {
            if movement.to.is_none_or(|to| to.purse != from.purse) {
                self.check_enough_unreserved_money(from.purse, amount)?;
            }
            let there = self.max_withdrawable_in_month(from, month);
            if amount > there {
                return Err(CashRefusal::CellShort { there });
            }
            self.add_balance_change(from, month, Fen::new(amount.as_i64().saturating_neg()));
        }
        if let Some(to) = movement.to {
            self.add_balance_change(to, month, amount);
        }
        Ok(())
    }
}
