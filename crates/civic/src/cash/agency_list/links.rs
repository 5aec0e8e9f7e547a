//! What a line is to the rest of the book: the same as an entry, the payment of a bill, or the reversal of another line.
//!
//! An equal amount only raises the question. The clerk answers it.

use super::known::find_net_amount;
use super::presets::list_fitting_categories;
use super::{AgencyLine, AgencyList, KnownEntries};
use crate::cash::bill::Bill;
use crate::cash::movement::MovementCauseKind;
use crate::id::{BillId, MovementId};
use crate::money::{Fen, sum_amounts};
use crate::text::to_half_width;
use std::cmp::Reverse;

/// The likeliest entries that one line is offered.
const LINK_OPTIONS_MAX: usize = 30;

/// Some agencies correct a line on the opposite side instead of in red ink, and so they book a payee's refund.
const CORRECTION_WORDS: [&str; 6] = ["冲", "更正", "退回", "退款", "退还", "收回"];

/// Two texts that share so many characters in a row probably speak of the same thing.
const SHARED_RUN_CHARS: usize = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LineLink {
    /// It is none of the entries that were offered.
    Separate,
    /// The book has it already.
    Booked(MovementId),
    PaysBill(BillId),
    /// The book has this bill's payment in an earlier month, and the agency books it only now.
    BookedLate(BillId),
    /// It reverses the line at this position of the same list, from 0.
    ReversesLine(usize),
    /// It reverses the earlier entry that begins with this movement.
    ReversesEarlier(MovementId),
}

/// Why a line cannot be booked as it stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineFault {
    Unanswered,
    LinkTaken,
    ReversedTooMuch,
    NoCategory,
    TransferUnpaired,
}

fn normalise(text: &str) -> String {
    to_half_width(text).chars().filter(|letter| letter.is_alphanumeric()).collect()
}

/// Whether one text holds the other. Red ink usually repeats the words of its line after 冲销.
fn share_words(first: &str, second: &str) -> bool {
    let holds = |whole: &str, part: &str| part.chars().count() > 1 && whole.contains(part);
    let [first, second] = [first, second].map(normalise);

    holds(&first, &second) || holds(&second, &first)
}

impl AgencyLine {
    /// Whether the line's words repeat those of another entry, or cite its voucher.
    pub(super) fn refers_to(&self, words: &str, voucher: &str) -> bool {
        let voucher = normalise(voucher);
        let is_cited = voucher.contains(char::is_alphabetic)
            && normalise(&self.words).split(&voucher).skip(1).any(|rest| !rest.starts_with(char::is_numeric));

        is_cited || share_words(&self.words, words)
    }

    /// Looser than `refers_to`: enough to ask about an entry or to spare a warning, but never to preset.
    pub(super) fn resembles(&self, words: &str, voucher: &str) -> bool {
        let letters: Vec<char> = normalise(words).chars().collect();
        let written = normalise(&self.words);
        let is_shared =
            |run: &[char]| !run.iter().any(|letter| letter.is_numeric()) && written.contains(&String::from_iter(run));

        self.refers_to(words, voucher) || letters.windows(SHARED_RUN_CHARS).any(is_shared)
    }

    pub fn may_reverse(&self) -> bool {
        self.is_reversal || CORRECTION_WORDS.iter().any(|word| self.words.contains(word))
    }

    /// Whether the line can take back an entry with these words and this amount. A correction of works undoes no dinner.
    fn could_reverse(&self, words: &str, voucher: &str, amount: Fen) -> bool {
        let reversed_side = Fen::new(-self.amount.as_i64());
        let [stated, reversed] = [self.words.as_str(), words].map(|text| list_fitting_categories(text, reversed_side));
        let contradicts = !stated.is_empty() && !reversed.is_empty() && stated.is_disjoint(&reversed);

        let is_likely = self.is_reversal || amount == self.size() || self.resembles(words, voucher);
        amount >= self.size() && (self.refers_to(words, voucher) || (is_likely && !contradicts))
    }

    pub(super) fn speaks_of_bill(&self, bill: &Bill) -> bool {
        let names_payee = [&self.payee, &self.words].iter().any(|text| share_words(text, &bill.says.payee));
        names_payee || self.resembles(&bill.says.purpose, "")
    }

    pub(super) const fn is_linked_reversal(&self) -> bool {
        matches!(self.link, Some(LineLink::ReversesLine(_) | LineLink::ReversesEarlier(_)))
    }

    /// Whether the line takes its category, job and words from what it is linked to.
    pub fn follows_link(&self) -> bool {
        self.link.is_some_and(|link| link != LineLink::Separate)
    }
}

/// Something that red ink may reverse.
pub(super) struct Reversible {
    pub link: LineLink,
    pub amount: Fen,
    /// The red line's words point to it, and it was booked first.
    pub is_referred_to: bool,
}

impl AgencyList {
    pub fn find_reversed_line(&self, line: &AgencyLine) -> Option<&AgencyLine> {
        match line.link {
            Some(LineLink::ReversesLine(position)) => self.lines.get(position),
            _ => None,
        }
    }

    pub(super) fn sum_linked(&self, link: LineLink) -> Fen {
        sum_amounts(self.lines.iter().filter(|line| line.link == Some(link)).map(|line| line.amount))
    }

    /// What is left of the line at `position` after the red ink of this month.
    pub fn compute_net_amount(&self, position: usize) -> Fen {
        let amount = self.lines.get(position).map(|line| line.amount).unwrap_or_default();
        sum_amounts([amount, self.sum_linked(LineLink::ReversesLine(position))])
    }

    /// What the line at `position` may take back, the likeliest first.
    pub(super) fn list_reversibles(&self, position: usize, known: &KnownEntries) -> Vec<Reversible> {
        let Some(red) = self.lines.get(position).filter(|line| line.may_reverse()) else { return Vec::new() };
        let undoes_payment = red.amount > Fen::default();

        let lines = self.lines.iter().enumerate().rev().filter(|(_, line)| {
            !line.is_reversal
                && (line.amount < Fen::default()) == undoes_payment
                && red.could_reverse(&line.words, &line.voucher, line.size())
        });
        let lines = lines.map(|(at, line)| Reversible {
            link: LineLink::ReversesLine(at),
            amount: line.size(),
            is_referred_to: at < position && red.refers_to(&line.words, &line.voucher),
        });

        let earlier = known.earlier.iter().filter(|entry| {
            entry.is_payment() == undoes_payment && red.could_reverse(&entry.words, &entry.voucher, entry.sum_left())
        });
        let earlier = earlier.map(|entry| Reversible {
            link: LineLink::ReversesEarlier(entry.movement.id),
            amount: entry.sum_left(),
            is_referred_to: red.refers_to(&entry.words, &entry.voucher),
        });

        let mut all: Vec<Reversible> = lines.chain(earlier).collect();
        all.sort_by_key(|entry| Reverse((entry.is_referred_to, entry.amount == red.size())));
        all
    }

    /// What the clerk is asked about the line at `position`. Empty if nothing in the book resembles it.
    pub fn list_link_options(&self, position: usize, known: &KnownEntries) -> Vec<LineLink> {
        let Some(line) = self.lines.get(position) else { return Vec::new() };

        // Gifts and levies are compared as sums, so a line that plainly is one needs no partner.
        let plain_item = line.find_plain_category().filter(|item| item.has_own_list());
        let booked = known.booked.iter().filter(|movement| {
            find_net_amount(movement) == Some(line.amount)
                && plain_item != Some(movement.item)
                && !known.is_cancelled(movement)
        });

        let is_payment = line.amount < Fen::default() && !line.is_reversal;
        let resembles = |bill: &&Bill| bill.says.amount == line.size() || line.speaks_of_bill(bill);
        let unpaid = known.unpaid.iter().filter(|bill| is_payment && resembles(bill));
        let unbooked =
            known.unbooked.iter().filter(|bill| is_payment && bill.paid_or_requested_amount() == line.size());

        let options = unpaid
            .map(|bill| LineLink::PaysBill(bill.id))
            .chain(unbooked.map(|bill| LineLink::BookedLate(bill.id)))
            .chain(booked.map(|movement| LineLink::Booked(movement.id)))
            .chain(self.list_reversibles(position, known).into_iter().map(|entry| entry.link));
        let mut options: Vec<LineLink> = options.take(LINK_OPTIONS_MAX).collect();

        options.extend((!options.is_empty()).then_some(LineLink::Separate));
        options
    }

    fn find_link_fault(&self, position: usize, line: &AgencyLine, known: &KnownEntries) -> Option<LineFault> {
        let is_taken = || {
            let mut before = self.lines.iter().enumerate().take(position);
            before.any(|(at, other)| other.link == line.link && self.compute_net_amount(at) != Fen::default())
        };
        let exceeds = |link, most: Fen| self.sum_linked(link).as_i64().abs() > most.as_i64();

        // `None` if the entry is gone, such as a bill that was withdrawn after the clerk chose it.
        let fault = match line.link {
            None => self.list_link_options(position, known).is_empty().then_some(None),
            Some(LineLink::Separate) => Some(None),
            Some(LineLink::Booked(id)) => known
                .find_booked(id)
                .filter(|movement| !known.is_cancelled(movement))
                .map(|_| is_taken().then_some(LineFault::LinkTaken)),
            Some(LineLink::PaysBill(id)) => known.find_unpaid(id).map(|_| is_taken().then_some(LineFault::LinkTaken)),
            Some(LineLink::BookedLate(id)) => {
                known.find_unbooked(id).map(|_| is_taken().then_some(LineFault::LinkTaken))
            }
            Some(link @ LineLink::ReversesLine(at)) => {
                // A line that takes back another leaves nothing to be taken back itself.
                let left = |reversed: &AgencyLine| {
                    if reversed.is_linked_reversal() { Fen::default() } else { reversed.size() }
                };
                self.lines.get(at).map(|reversed| exceeds(link, left(reversed)).then_some(LineFault::ReversedTooMuch))
            }
            Some(link @ LineLink::ReversesEarlier(id)) => known
                .find_earlier(id)
                .map(|entry| exceeds(link, entry.sum_left()).then_some(LineFault::ReversedTooMuch)),
        };
        fault.unwrap_or(Some(LineFault::Unanswered))
    }

    /// The bills that the book has paid, and whose lines show that the agency has them now. Each has its line's voucher.
    pub fn list_received_bills(&self, known: &KnownEntries) -> Vec<(BillId, String)> {
        let find_bill = |line: &AgencyLine| match line.link? {
            LineLink::BookedLate(id) => Some(id),
            LineLink::Booked(id) => {
                let cause = known.find_booked(id)?.cause;
                cause.id.filter(|_| cause.kind == MovementCauseKind::Bill).map(BillId::from)
            }
            _ => None,
        };
        self.lines.iter().filter_map(|line| Some((find_bill(line)?, line.voucher.clone()))).collect()
    }

    /// Each fault with the position of its line. A line that red ink has cancelled needs no answer.
    pub fn list_faults(&self, known: &KnownEntries) -> Vec<(usize, LineFault)> {
        let transfers = self.lines.iter().filter(|line| self.is_inside_book(line));
        let are_transfers_paired = sum_amounts(transfers.map(|line| line.amount)) == Fen::default();

        let find_fault = |(position, line): (usize, &AgencyLine)| {
            let fault = self.find_link_fault(position, line, known).or(match line.find_category() {
                _ if line.is_transfer() && !are_transfers_paired => Some(LineFault::TransferUnpaired),
                None if !line.follows_link() => Some(LineFault::NoCategory),
                _ => None,
            });
            let is_cancelled = !line.is_linked_reversal() && self.compute_net_amount(position) == Fen::default();
            Some((position, fault.filter(|_| !is_cancelled)?))
        };
        self.lines.iter().enumerate().filter_map(find_fault).collect()
    }
}
