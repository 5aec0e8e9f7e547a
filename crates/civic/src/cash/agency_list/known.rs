//! What the book holds already, and a line of the agency's list may turn out to be.

use super::AgencyList;
use crate::cash::bill::Bill;
use crate::cash::movement::{CashCategory, Movement};
use crate::id::{BillId, MovementId};
use crate::money::{Fen, sum_amounts};

#[derive(Clone, Debug, Default)]
pub struct KnownEntries {
    /// The book's balance before the month.
    pub opening: Fen,
    /// The month's movements, from the book's own lists and forms.
    pub booked: Vec<Movement>,
    /// The bills that were written here and are not paid.
    pub unpaid: Vec<Bill>,
    /// The bills that were paid before the month, and that the agency has not booked.
    pub unbooked: Vec<Bill>,
    /// What red ink can reverse of earlier months, the newest first.
    pub earlier: Vec<EarlierEntry>,
}

/// An income or a payment of an earlier month.
#[derive(Clone, Debug)]
pub struct EarlierEntry {
    pub movement: Movement,
    /// Its movements, each with what is not reversed yet. A payment has several if no one purse could bear it.
    pub parts: Vec<(Movement, Fen)>,
    /// The agency's words if the entry was copied, and otherwise the book's.
    pub words: String,
    pub voucher: String,
}

/// Negative if the money went out. `None` for a transfer and an opening balance.
pub(super) fn find_net_amount(movement: &Movement) -> Option<Fen> {
    match (movement.from, movement.to) {
        _ if movement.item == CashCategory::Opening => None,
        (None, Some(_)) => Some(movement.amount),
        (Some(_), None) => Some(Fen::new(-movement.amount.as_i64())),
        _ => None,
    }
}

impl EarlierEntry {
    /// `movements` stand in the book's order, each with the sum that has come back of it. `bills` are those that they
    /// paid, and `lists` those of their months.
    pub fn gather(movements: Vec<(Movement, Fen)>, bills: &[Bill], lists: &[AgencyList]) -> Vec<Self> {
        let mut entries: Vec<Self> = Vec::new();
        let mut missing = Fen::default();

        for (movement, returned) in movements {
            let Some(net) = find_net_amount(&movement) else { continue };
            let part = (movement.clone(), Fen::new(movement.amount.as_i64() - returned.as_i64()));

            let continues = |entry: &&mut Self| {
                let is_alike = (entry.movement.day, entry.movement.item) == (movement.day, movement.item);
                is_alike && net < Fen::default() && movement.amount <= missing
            };
            if let Some(entry) = entries.last_mut().filter(continues) {
                entry.parts.push(part);
                missing = Fen::new(missing.as_i64() - movement.amount.as_i64());
                continue;
            }

            let bill = bills.iter().find(|bill| Some(bill.id.uuid()) == movement.cause.id);
            let whole = match bill {
                Some(bill) if bill.is_copied() => bill.says.whole,
                Some(bill) => bill.paid.as_ref().map(|paid| paid.amount),
                None => None,
            };
            let whole = whole.unwrap_or_default().max(movement.amount);
            missing = Fen::new(whole.as_i64() - movement.amount.as_i64());

            let mut copied = lists.iter().flat_map(|list| &list.lines).filter(|line| {
                (line.day, line.size(), line.amount < Fen::default(), line.find_category())
                    == (movement.day, whole, net < Fen::default(), Some(movement.item))
            });
            // Equal lines of one day were booked in the list's order.
            let twins = entries.iter().rev().take_while(|entry| entry.movement.day.month() == movement.day.month());
            let twin_count = twins.filter(|entry| entry.is_like(&movement, whole)).count();

            let (words, voucher) = match copied.nth(twin_count) {
                Some(line) => (line.words.clone(), line.voucher.clone()),
                None => (
                    movement.words.clone().unwrap_or_default(),
                    bill.and_then(|bill| bill.voucher.clone()).unwrap_or_default(),
                ),
            };
            entries.push(Self { movement, parts: vec![part], words, voucher });
        }

        entries.retain(|entry| entry.sum_left() > Fen::default());
        entries.reverse();
        entries
    }

    fn is_like(&self, movement: &Movement, whole: Fen) -> bool {
        let booked = sum_amounts(self.parts.iter().map(|(part, _)| part.amount));
        (self.movement.day, self.movement.item, booked) == (movement.day, movement.item, whole)
    }

    pub fn sum_left(&self) -> Fen {
        sum_amounts(self.parts.iter().map(|(_, left)| *left))
    }

    pub const fn is_payment(&self) -> bool {
        self.movement.to.is_none()
    }

    /// Divides red ink among the movements, beginning with the last, whose purse was the least fitting.
    pub fn divide_reversal(&self, amount: Fen) -> Vec<(&Movement, Fen)> {
        let mut rest = amount;
        let mut shares = Vec::new();

        for (movement, left) in self.parts.iter().rev() {
            let share = rest.min(*left);
            rest = Fen::new(rest.as_i64() - share.as_i64());
            shares.extend((share > Fen::default()).then_some((movement, share)));
        }
        shares
    }
}

impl KnownEntries {
    pub fn find_booked(&self, id: MovementId) -> Option<&Movement> {
        self.booked.iter().find(|movement| movement.id == id)
    }

    pub fn find_unpaid(&self, id: BillId) -> Option<&Bill> {
        self.unpaid.iter().find(|bill| bill.id == id)
    }

    pub fn find_unbooked(&self, id: BillId) -> Option<&Bill> {
        self.unbooked.iter().find(|bill| bill.id == id)
    }

    pub fn find_earlier(&self, id: MovementId) -> Option<&EarlierEntry> {
        self.earlier.iter().find(|entry| entry.movement.id == id)
    }

    /// Whether the movement is a reversal, or has one. The two cancel out, and no line stands for either.
    pub(super) fn is_cancelled(&self, movement: &Movement) -> bool {
        movement.reverses.is_some_and(|id| self.find_booked(id).is_some())
            || self.booked.iter().any(|other| other.reverses == Some(movement.id))
    }
}
