//! Works out what must be booked so that a book ends its month with the agency's balance.

use super::{AgencyLine, AgencyList, Tie};
use crate::cash::Month;
use crate::cash::movement::{CashCategory, Movement};
use crate::cash::purse::FundPurpose;
use crate::id::ProjectId;
use crate::money::{Fen, sum_amounts};
use crate::time::Day;
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EntryKind {
    Line(AgencyLine),
    /// All of a month's private lines of one category.
    Sum,
    /// What the list has more or less than the book had.
    Difference,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub kind: EntryKind,
    pub day: Day,
    /// Negative if the money went out.
    pub amount: Fen,
    pub item: CashCategory,
    pub tie: Option<Tie>,
}

/// `None` for a transfer and an opening balance.
fn find_net_amount(movement: &Movement) -> Option<Fen> {
    match (movement.from, movement.to) {
        _ if movement.item == CashCategory::Opening => None,
        (None, Some(_)) => Some(movement.amount),
        (Some(_), None) => Some(Fen::new(-movement.amount.as_i64())),
        _ => None,
    }
}

impl AgencyList {
    /// For each line, whether the book has it already. Also returns the movements that no line matches.
    pub fn match_lines(&self, booked: &[Movement]) -> (Vec<bool>, Vec<(CashCategory, Fen)>) {
        let mut is_known = vec![false; self.lines.len()];
        let mut unmatched: Vec<(CashCategory, Fen)> =
            booked.iter().filter_map(|movement| Some((movement.item, find_net_amount(movement)?))).collect();

        for needs_same_item in [true, false] {
            for (line, is_known) in self.lines.iter().zip(&mut is_known).filter(|(_, is_known)| !**is_known) {
                let is_vague = matches!(line.item, CashCategory::OtherIncome | CashCategory::OtherSpending);
                let fits = |&(item, amount): &(CashCategory, Fen)| {
                    let may_differ = is_vague || !(item.has_own_list() || line.item.has_own_list());
                    amount == line.amount && (item == line.item || (!needs_same_item && may_differ))
                };

                if let Some(at) = unmatched.iter().position(fits) {
                    unmatched.swap_remove(at);
                    *is_known = true;
                }
            }
        }
        (is_known, unmatched)
    }

    /// `booked` are the month's movements, and `opening` is the book's balance before them. Income comes first.
    pub fn plan_entries(&self, month: Month, opening: Fen, booked: &[Movement]) -> Vec<Entry> {
        let (is_known, unmatched) = self.match_lines(booked);
        let mut entries = Vec::new();
        let mut sums: BTreeMap<(CashCategory, Option<Tie>), i64> = BTreeMap::new();
        let mut differences = BTreeMap::from([(CashCategory::Opening, self.opening.as_i64() - opening.as_i64())]);

        for (item, amount) in unmatched {
            *differences.entry(item).or_default() -= amount.as_i64();
        }
        for (line, _) in self.lines.iter().zip(is_known).filter(|(_, is_known)| !is_known) {
            if line.item.has_own_list() {
                *differences.entry(line.item).or_default() += line.amount.as_i64();
            } else if line.item.is_public_as_sum() {
                *sums.entry((line.item, line.tie)).or_default() += line.amount.as_i64();
            } else {
                let item = if line.tie.is_some() { CashCategory::Works } else { line.item };
                entries.push(Entry {
                    kind: EntryKind::Line(line.clone()),
                    day: line.day,
                    amount: line.amount,
                    item,
                    tie: line.tie,
                });
            }
        }

        let at_end = |kind, item, tie, fen| Entry { kind, day: month.last_day(), amount: Fen::new(fen), item, tie };
        entries.extend(sums.into_iter().map(|((item, tie), fen)| at_end(EntryKind::Sum, item, tie, fen)));
        entries.extend(differences.into_iter().map(|(item, fen)| at_end(EntryKind::Difference, item, None, fen)));

        entries.retain(|entry| entry.amount != Fen::default());
        entries.sort_by_key(|entry| entry.amount.as_i64() < 0);
        entries
    }
}

impl Entry {
    pub const fn size(&self) -> Fen {
        Fen::new(self.amount.as_i64().abs())
    }

    pub fn sum_differences(entries: &[Self]) -> Fen {
        sum_amounts(entries.iter().filter(|entry| entry.kind == EntryKind::Difference).map(Self::size))
    }

    /// The purse into which income goes.
    pub const fn find_earmark(&self) -> FundPurpose {
        match self.item {
            CashCategory::Deposit | CashCategory::HeldForOthers => FundPurpose::Held,
            CashCategory::LandCompensation => FundPurpose::Land,
            _ => FundPurpose::Own,
        }
    }

    pub const fn project(&self) -> Option<ProjectId> {
        match self.tie {
            Some(Tie::Project(id) | Tie::Contractor(id)) => Some(id),
            _ => None,
        }
    }
}

/// The order in which purses pay for an entry. `None` for a purse that is kept for something else.
pub fn rank_purse(earmark: FundPurpose, entry: &Entry) -> Option<u8> {
    earmark.kind().check_takes_category(entry.item).ok()?;

    match earmark {
        _ if earmark.project().is_some() => (earmark.project() == entry.project()).then_some(0),
        FundPurpose::Own => Some(1),
        FundPurpose::Upkeep(_) => (entry.item == CashCategory::Upkeep).then_some(2),
        _ => Some(2),
    }
}
