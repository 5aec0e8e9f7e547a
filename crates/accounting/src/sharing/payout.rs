//! The lines of a payout. Each leaves in a batch, by bank or in cash, and stays owed until it has arrived.

use super::SharingRefusal;
use super::distribution::{Distribution, DistributionState};
use super::holding::Holding;
use civic::cash::bill::{Bill, BillState};
use civic::id::{HoldingId, TillId};
use civic::money::{Fen, sum_amounts};
use civic::time::Day;
use civic::token::StrEnum;
use std::collections::BTreeSet;

civic::str_enum! {
    pub enum LineState = "payout-line" {
        Due = "due",
        /// The bank has it, and has not answered.
        Sent = "sent",
        Paid = "paid",
        /// The money came back.
        Failed = "failed",
        /// Booked as paid, but the township is looking into it.
        Disputed = "disputed",
        /// The township found that it never arrived, so the village must book it back.
        Missing = "missing",
        /// Booked back after that finding. The township confirms its second payment.
        Restored = "restored",
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PayoutLine {
    pub holding: HoldingId,
    pub amount: Fen,
    pub state: LineState,
    /// The book's number of the movement with which it last left, or 0.
    pub batch: i64,
}

impl PayoutLine {
    /// Whether its money is in the purse.
    pub const fn is_open(&self) -> bool {
        matches!(self.state, LineState::Due | LineState::Failed | LineState::Restored)
    }

    /// Whether the township can open or end an inquiry into it.
    pub const fn takes_inquiry(&self) -> bool {
        matches!(self.state, LineState::Paid | LineState::Disputed | LineState::Missing)
    }
}

/// The stored form: `holding fen state batch` on each line.
pub fn format_lines(lines: &[PayoutLine]) -> String {
    lines
        .iter()
        .map(|one| format!("{} {} {} {}", one.holding, one.amount.as_i64(), one.state.as_str(), one.batch))
        .collect::<Vec<_>>()
        .join("\n")
}

pub fn parse_lines(stored: &str) -> Option<Vec<PayoutLine>> {
    let parse = |text: &str| {
        let mut parts = text.split(' ');
        let (holding, amount) = (HoldingId::parse(parts.next()?)?, Fen::new(parts.next()?.parse().ok()?));
        Some(PayoutLine {
            holding,
            amount,
            state: LineState::parse(parts.next()?)?,
            batch: parts.next()?.parse().ok()?,
        })
    };
    stored.lines().map(parse).collect()
}

impl Distribution {
    pub fn sum_lines(&self, is_counted: impl Fn(&PayoutLine) -> bool) -> Fen {
        sum_amounts(self.lines.iter().filter(|line| is_counted(line)).map(|line| line.amount))
    }

    pub fn list_numbers(&self, is_listed: impl Fn(&PayoutLine) -> bool) -> BTreeSet<usize> {
        (1..).zip(&self.lines).filter(|(_, line)| is_listed(line)).map(|(n, _)| n).collect()
    }

    pub fn find_line(&self, n: usize) -> Option<&PayoutLine> {
        self.lines.get(n.checked_sub(1)?)
    }

    /// Reads line numbers such as `1-3, 5`.
    pub fn parse_numbers(&self, typed: &str) -> Result<BTreeSet<usize>, SharingRefusal> {
        let (max, text) = (self.lines.len(), table::narrow(typed).replace(['–', '—', '~', '到', '至'], "-"));
        let parse = |part: &str| {
            let (from, to) = part.split_once('-').unwrap_or((part, part));
            from.parse().ok().zip(to.parse().ok()).filter(|(from, to)| 0 < *from && from <= to && *to <= max)
        };
        let parts = text.split(|c: char| c.is_whitespace() || ",、;".contains(c)).filter(|part| !part.is_empty());
        let ranges: BTreeSet<(usize, usize)> =
            parts.map(parse).collect::<Option<_>>().ok_or(SharingRefusal::Numbers { max })?;
        Ok(ranges.into_iter().fold(BTreeSet::new(), |mut all, (from, to)| {
            all.extend(all.last().map_or(from, |last| from.max(*last))..=to);
            all
        }))
    }

    fn change_lines(
        mut self,
        numbers: &BTreeSet<usize>,
        today: Day,
        change: impl Fn(usize, PayoutLine) -> Result<PayoutLine, SharingRefusal>,
    ) -> Result<Self, SharingRefusal> {
        if numbers.is_empty() {
            return Err(SharingRefusal::Numbers { max: self.lines.len() });
        }
        for (n, line) in (1..).zip(&mut self.lines).filter(|(n, _)| numbers.contains(n)) {
            *line = change(n, *line)?;
        }
        let state = if self.lines.iter().all(|line| line.state == LineState::Paid) {
            DistributionState::Closed
        } else {
            DistributionState::Paying
        };
        if self.filed_on.is_none() || self.state == DistributionState::Withdrawn {
            return Err(SharingRefusal::State { state: self.state });
        }
        Ok(Self { state, moved_on: today, ..self })
    }

    /// Whether the `register` names an heir for an unpaid line.
    pub fn has_line_for_heir(&self, register: &[Holding]) -> bool {
        let unpaid: BTreeSet<HoldingId> =
            self.lines.iter().filter(|line| line.is_open()).map(|line| line.holding).collect();
        register.iter().any(|holding| unpaid.contains(&holding.id) && holding.find_heir(register).is_some())
    }

    /// Passes unpaid lines to the heirs whom the `register` names.
    pub fn pass_lines_to_heirs(
        self,
        numbers: &BTreeSet<usize>,
        register: &[Holding],
        today: Day,
    ) -> Result<Self, SharingRefusal> {
        let state = self.state;

        let passed = self.change_lines(numbers, today, |n, line| {
            if !line.is_open() {
                return Err(SharingRefusal::Line { n, state: line.state });
            }

            let heir =
                register.iter().find(|holding| holding.id == line.holding).and_then(|old| old.find_heir(register));
            Ok(PayoutLine { holding: heir.ok_or(SharingRefusal::NoHeir { n })?.id, ..line })
        })?;
        Ok(Self { state, ..passed })
    }

    /// Cash is paid when it is signed for. A transfer waits for the bank's answer.
    pub fn send_lines(
        self,
        numbers: &BTreeSet<usize>,
        batch: i64,
        is_cash: bool,
        today: Day,
    ) -> Result<Self, SharingRefusal> {
        let state = if is_cash { LineState::Paid } else { LineState::Sent };
        self.change_lines(numbers, today, |n, line| {
            if line.state == LineState::Restored {
                Ok(PayoutLine { state: LineState::Disputed, batch, ..line })
            } else if line.is_open() {
                Ok(PayoutLine { state, batch, ..line })
            } else {
                Err(SharingRefusal::Line { n, state: line.state })
            }
        })
    }

    /// Records what became of a batch's lines. A known answer changes nothing, even after a failed line was sent again.
    pub fn record_answer(
        self,
        batch: i64,
        [paid, failed]: &[BTreeSet<usize>; 2],
        today: Day,
    ) -> Result<Self, SharingRefusal> {
        self.change_lines(&(paid | failed), today, |n, line| match (line.state, failed.contains(&n)) {
            (_, true) if line.batch > batch => Ok(line),
            _ if line.batch != batch => Err(SharingRefusal::OtherBatch { n }),
            // Otherwise one person could pay a line twice.
            (LineState::Paid, true) => Err(SharingRefusal::Confirmed { n }),
            // Only the township ends its inquiry.
            (state @ LineState::Disputed, true) => Err(SharingRefusal::Line { n, state }),
            (LineState::Missing | LineState::Restored, true) => Ok(PayoutLine { state: LineState::Restored, ..line }),
            (_, true) => Ok(PayoutLine { state: LineState::Failed, ..line }),
            (LineState::Sent, false) => Ok(PayoutLine { state: LineState::Paid, ..line }),
            (state @ (LineState::Failed | LineState::Restored), false) => Err(SharingRefusal::Line { n, state }),
            _ => Ok(line),
        })
    }

    /// The township opens an inquiry into paid lines, or ends it with `Paid` or `Missing`.
    pub fn record_inquiry(
        self,
        numbers: &BTreeSet<usize>,
        state: LineState,
        today: Day,
    ) -> Result<Self, SharingRefusal> {
        self.change_lines(numbers, today, |n, line| {
            if matches!(
                (line.state, state),
                (LineState::Paid, LineState::Disputed)
                    | (LineState::Disputed, LineState::Missing)
                    | (LineState::Disputed | LineState::Missing, LineState::Paid)
            ) {
                Ok(PayoutLine { state, ..line })
            } else {
                Err(SharingRefusal::Line { n, state: line.state })
            }
        })
    }
}

/// Whether all four have signed, and nobody has sent it back.
pub const fn is_payable(bill: &Bill) -> bool {
    matches!(bill.state, BillState::Approved | BillState::Paid | BillState::Handed | BillState::Taken)
}

/// Neither money nor the bank's file leaves before the signatures.
pub fn require_signed(bill: Option<Bill>) -> Result<Bill, SharingRefusal> {
    bill.filter(is_payable).ok_or(SharingRefusal::Unsigned)
}

/// Chooses the cash box that holds most of the dividend's money.
pub fn choose_cash_box(boxes: impl Iterator<Item = (Fen, TillId)>) -> Result<TillId, SharingRefusal> {
    boxes.max().filter(|(there, _)| *there > Fen::default()).map(|(_, till)| till).ok_or(SharingRefusal::NoCash)
}
