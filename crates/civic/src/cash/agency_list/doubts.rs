//! Which of the clerk's choices the township and supervision must see.

use super::{AgencyLine, AgencyList, KnownEntries, LineLink};
use crate::cash::movement::CashCategory;
use crate::money::Fen;
use std::collections::BTreeMap;

/// This program's proposal. No law sets it.
const LARGE_PRIVATE_SUM: Fen = Fen::new(500_000);

impl AgencyLine {
    /// Whether the public words say something that the agency's do not. Leaving words out is no rewording.
    pub fn is_reworded(&self) -> bool {
        let mut original = self.words.chars();
        let mut shown = self.public_words.chars().filter(|letter| letter.is_alphanumeric());

        !self.is_public_as_sum() && !shown.all(|letter| original.any(|written| written == letter))
    }
}

impl AgencyList {
    /// Whether the clerk has filed the line against its words, or has hidden it although nothing speaks for that.
    pub fn is_refiled(&self, line: &AgencyLine) -> bool {
        let Some(item) = line.item else { return false };
        let suggested = line.list_suggested_categories();

        match item {
            CashCategory::Transfer => !self.lines.iter().any(|other| line.is_other_side_of_transfer(other)),
            // A dinner is what is most often hidden, and a second word must not excuse that.
            _ if item.is_public_as_sum() && suggested.contains(&CashCategory::Receptions) => true,
            _ if suggested.contains(&item) || (line.is_item_stated && item != CashCategory::Welfare) => false,
            _ if suggested.is_empty() => item.is_public_as_sum(),
            _ => !suggested.iter().all(|suggested| suggested.is_public_as_sum()),
        }
    }

    /// Whether the line is linked to an entry of which its words say nothing. That could make a payment vanish.
    pub fn is_link_unfounded(&self, line: &AgencyLine, known: &KnownEntries) -> bool {
        let is_founded = match line.link {
            None | Some(LineLink::Separate) => None,
            Some(LineLink::Booked(id)) => {
                known.find_booked(id).map(|movement| line.resembles(movement.words.as_deref().unwrap_or_default(), ""))
            }
            Some(LineLink::PaysBill(id)) => known.find_unpaid(id).map(|bill| line.speaks_of_bill(bill)),
            Some(LineLink::BookedLate(id)) => known.find_unbooked(id).map(|bill| line.speaks_of_bill(bill)),
            Some(LineLink::ReversesLine(at)) => {
                self.lines.get(at).map(|other| line.resembles(&other.words, &other.voucher))
            }
            Some(LineLink::ReversesEarlier(id)) => {
                known.find_earlier(id).map(|entry| line.resembles(&entry.words, &entry.voucher))
            }
        };
        is_founded == Some(false)
    }

    /// No resident can question a payment that is public only inside a sum, so the checkers must look at each large sum.
    pub fn list_large_private_sums(&self) -> Vec<(CashCategory, Fen)> {
        let mut sums: BTreeMap<CashCategory, i64> = BTreeMap::new();

        for (position, line) in self.lines.iter().enumerate().filter(|(_, line)| line.side() < Fen::default()) {
            let private = line.item.filter(|item| item.is_public_as_sum() && !item.has_own_list());
            if let Some(item) = private.filter(|_| !line.follows_link()) {
                *sums.entry(item).or_default() -= self.compute_net_amount(position).as_i64();
            }
        }

        let sums = sums.into_iter().map(|(item, fen)| (item, Fen::new(fen)));
        sums.filter(|(_, sum)| *sum >= LARGE_PRIVATE_SUM).collect()
    }
}
