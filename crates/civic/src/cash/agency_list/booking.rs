//! Works out what must be booked so that a book ends its month with the agency's balance.

use super::known::find_net_amount;
use super::{AgencyLine, AgencyList, KnownEntries, LineLink, Tie};
use crate::cash::Month;
use crate::cash::movement::CashCategory;
use crate::cash::purse::FundPurpose;
use crate::id::{BillId, MovementId, ProjectId};
use crate::money::{Fen, sum_amounts};
use crate::time::Day;
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EntryKind {
    Line(AgencyLine),
    PaysBill(BillId, AgencyLine),
    /// Red ink against the earlier entry that begins with this movement.
    Reversal(MovementId),
    /// All of a month's private lines of one category.
    Sum,
    /// What the list has more or less than the book had.
    Difference,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub kind: EntryKind,
    pub day: Day,
    /// Negative if the money went out. Red ink of the same month is taken off.
    pub amount: Fen,
    pub item: CashCategory,
    pub tie: Option<Tie>,
}

impl AgencyList {
    /// Income comes first, and then the bills, which free the money that they hold. A line with a fault gives no entry.
    pub fn plan_entries(&self, month: Month, known: &KnownEntries) -> Vec<Entry> {
        let mut entries: Vec<Entry> = Vec::new();
        let mut sums: BTreeMap<(CashCategory, Option<Tie>), i64> = BTreeMap::new();
        let mut differences = BTreeMap::from([(CashCategory::Opening, self.opening.as_i64() - known.opening.as_i64())]);

        for movement in &known.booked {
            *differences.entry(movement.item).or_default() -= find_net_amount(movement).unwrap_or_default().as_i64();
        }

        for (position, line) in self.lines.iter().enumerate() {
            let amount = self.compute_net_amount(position);
            let entry = |kind, item| Entry { kind, day: line.day, amount, item, tie: line.tie };

            match (line.link, line.find_category()) {
                (Some(LineLink::ReversesLine(_)), _) => {}
                (Some(link @ LineLink::ReversesEarlier(id)), _) => {
                    let kind = EntryKind::Reversal(id);
                    let reversed = known.find_earlier(id).filter(|_| entries.iter().all(|entry| entry.kind != kind));
                    let amount = self.sum_linked(link);
                    entries.extend(reversed.map(|earlier| Entry { amount, ..entry(kind, earlier.movement.item) }));
                }
                (Some(LineLink::PaysBill(id)), _) => {
                    let kind = EntryKind::PaysBill(id, line.clone());
                    entries.extend(known.find_unpaid(id).map(|bill| entry(kind, bill.says.item)));
                }
                // The agency's opening balance is higher than the book's by this payment.
                (Some(LineLink::BookedLate(_)), _) => {
                    *differences.entry(CashCategory::Opening).or_default() += amount.as_i64();
                }
                (Some(LineLink::Booked(id)), _) => {
                    if let Some(movement) = known.find_booked(id) {
                        *differences.entry(movement.item).or_default() += amount.as_i64();
                    }
                }
                (_, None | Some(CashCategory::Transfer)) => {}
                (_, Some(item)) if item.has_own_list() => *differences.entry(item).or_default() += amount.as_i64(),
                (_, Some(item)) if item.is_public_as_sum() => {
                    *sums.entry((item, line.tie)).or_default() += amount.as_i64();
                }
                (_, Some(item)) => entries.push(entry(EntryKind::Line(line.clone()), item)),
            }
        }

        let at_end = |kind, item, tie, fen| Entry { kind, day: month.last_day(), amount: Fen::new(fen), item, tie };
        entries.extend(sums.into_iter().map(|((item, tie), fen)| at_end(EntryKind::Sum, item, tie, fen)));
        entries.extend(differences.into_iter().map(|(item, fen)| at_end(EntryKind::Difference, item, None, fen)));

        entries.retain(|entry| entry.amount != Fen::default());
        entries.sort_by_key(|entry| (entry.amount.as_i64() < 0, !matches!(entry.kind, EntryKind::PaysBill(..))));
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
