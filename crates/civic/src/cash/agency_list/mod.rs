//! The agency's list of one month, for a book whose bills are signed on paper.
//!
//! It is booked once the township has confirmed it and the clerk has tied its lines to jobs.

mod booking;
mod presets;
mod stored;
#[cfg(test)]
mod tests;

pub use booking::{Entry, EntryKind, rank_purse};

use super::Month;
use super::movement::{CashCategory, CategoryGroup};
use crate::id::{DoorstepId, ProjectId};
use crate::money::{Fen, sum_amounts};
use crate::refusals;
use crate::time::Day;
use crate::token::StrEnum;

pub const LINES_MAX: usize = 300;

/// This program's proposal. No law sets it.
const LARGE_PRIVATE_PAYMENT: Fen = Fen::new(500_000);

/// What a line paid for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Tie {
    Job(DoorstepId),
    Project(ProjectId),
    /// It counts against the project's contract.
    Contractor(ProjectId),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AgencyLine {
    pub day: Day,
    /// Negative if the money went out.
    pub amount: Fen,
    /// It takes back an earlier line, in red ink (红字冲销). So it lowers that line's total, and raises no other.
    pub is_reversal: bool,
    /// The agency's own words. They may name a person, so only staff read them.
    pub words: String,
    pub payee: String,
    pub voucher: String,
    /// The clerk cannot change a category that the agency has stated.
    pub is_item_stated: bool,
    pub item: CashCategory,
    pub public_words: String,
    pub tie: Option<Tie>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AgencyList {
    pub opening: Fen,
    pub lines: Vec<AgencyLine>,
    pub confirmed_on: Option<Day>,
    pub tied_on: Option<Day>,
    /// How far the list differed from the book's own lists and opening. Opposite differences do not cancel out.
    pub gap: Fen,
}

refusals! {
    pub enum AgencyListRefusal {
        NotOnPaper => Conflict("refusal-agency-not-on-paper"),
        OtherMonth { month: Month } => Invalid("refusal-agency-other-month").field("table").values(month),
        TooLong => Invalid("refusal-cash-too-many").field("table").values(max = LINES_MAX),
        /// Only the township replaces what it has confirmed.
        Confirmed => Conflict("refusal-agency-confirmed"),
        Changed => Conflict("refusal-agency-changed"),
        WentDiffers { went: Fen } => Invalid("refusal-agency-went").field("went").values(went),
        ClosingDiffers { closing: Fen } => Invalid("refusal-agency-closing").field("closing").values(closing),
    }
}

impl CashCategory {
    /// Gifts, levies, awards and dividends are booked from their own lists, with which the agency's is compared.
    pub const fn has_own_list(self) -> bool {
        matches!(self, Self::Gift | Self::Levy | Self::Award | Self::Dividend)
    }

    /// What single persons pay or get is public only as a month's sum.
    pub const fn is_public_as_sum(self) -> bool {
        self.has_own_list()
            || matches!(
                self,
                Self::Pay
                    | Self::LostTime
                    | Self::Welfare
                    | Self::LandCompensation
                    | Self::HeldForOthers
                    | Self::HeldPaidOut
            )
    }

    /// Gifts, levies and awards can also go back.
    pub const fn fits_amount(self, amount: Fen) -> bool {
        match self.category_group() {
            CategoryGroup::Income => amount.as_i64() > 0 || self.has_own_list(),
            CategoryGroup::Spending => amount.as_i64() < 0,
            CategoryGroup::Opening | CategoryGroup::Transfer => false,
        }
    }
}

/// A line as the agency's table has it.
#[derive(Clone, Debug)]
pub struct ListedLine {
    pub day: Day,
    pub amount: Fen,
    pub is_reversal: bool,
    pub words: String,
    pub payee: String,
    pub voucher: String,
    pub item: Option<CashCategory>,
}

impl AgencyLine {
    /// Positive if the line counts in the income, and negative if in the spending.
    pub const fn side(&self) -> Fen {
        if self.is_reversal { Fen::new(-self.amount.as_i64()) } else { self.amount }
    }

    /// A line that the agency filed vaguely can still be kept private.
    pub fn list_categories(&self) -> Vec<CashCategory> {
        let may_become = |item: &CashCategory| match self.item {
            _ if !self.is_item_stated => true,
            CashCategory::OtherSpending => matches!(item, CashCategory::OtherSpending | CashCategory::Welfare),
            stated => *item == stated,
        };
        CashCategory::ALL.iter().copied().filter(|item| item.fits_amount(self.side()) && may_become(item)).collect()
    }

    /// No resident can question a line that is public only inside a sum, so its checkers must.
    pub const fn is_large_and_private(&self) -> bool {
        let is_private = self.item.is_public_as_sum() && !self.item.has_own_list();
        is_private && -self.side().as_i64() >= LARGE_PRIVATE_PAYMENT.as_i64()
    }

    pub const fn can_be_tied(&self) -> bool {
        self.amount.as_i64() < 0 && !self.is_reversal && !(self.is_item_stated && self.item.has_own_list())
    }
}

impl AgencyList {
    pub const fn without_lines(opening: Fen) -> Self {
        Self { opening, lines: Vec::new(), confirmed_on: None, tied_on: None, gap: Fen::new(0) }
    }

    /// Takes one month out of a journal, which may begin earlier and end later. `from` is the book's first day in it.
    pub fn cut_from_journal(opening: Fen, journal: Vec<ListedLine>, from: Day) -> Result<Self, AgencyListRefusal> {
        let month = Month::from_day(from);
        let before = journal.iter().filter(|line| line.day < from).map(|line| line.amount);
        let opening = sum_amounts(before.chain([opening]));

        let has_lines = !journal.is_empty();
        let own = journal.into_iter().filter(|line| (from..=month.last_day()).contains(&line.day));
        let lines: Vec<AgencyLine> = own.map(AgencyLine::from).collect();

        match lines.len() {
            0 if has_lines => Err(AgencyListRefusal::OtherMonth { month }),
            0..=LINES_MAX => Ok(Self { lines, ..Self::without_lines(opening) }),
            _ => Err(AgencyListRefusal::TooLong),
        }
    }

    pub fn sum_came(&self) -> Fen {
        sum_amounts(self.lines.iter().filter(|line| line.side() > Fen::default()).map(|line| line.amount))
    }

    pub fn sum_went(&self) -> Fen {
        let spending = self.lines.iter().filter(|line| line.side() < Fen::default());
        sum_amounts(spending.map(|line| Fen::new(-line.amount.as_i64())))
    }

    pub fn closing(&self) -> Fen {
        sum_amounts(self.lines.iter().map(|line| line.amount).chain([self.opening]))
    }

    /// The township types both figures from the agency's own book.
    pub fn confirm(self, went: Option<Fen>, closing: Option<Fen>, today: Day) -> Result<Self, Vec<AgencyListRefusal>> {
        let faults = [
            (went != Some(self.sum_went())).then(|| AgencyListRefusal::WentDiffers { went: self.sum_went() }),
            (closing != Some(self.closing())).then(|| AgencyListRefusal::ClosingDiffers { closing: self.closing() }),
        ];
        let faults: Vec<AgencyListRefusal> = faults.into_iter().flatten().collect();

        // Without lines the clerk has nothing to tie.
        let tied_on = self.tied_on.or(self.lines.is_empty().then_some(today));
        if faults.is_empty() { Ok(Self { confirmed_on: Some(today), tied_on, ..self }) } else { Err(faults) }
    }

    pub const fn is_ready(&self) -> bool {
        self.confirmed_on.is_some() && self.tied_on.is_some()
    }
}
