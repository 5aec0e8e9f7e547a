//! The agency's list of one month, for a book whose bills are signed on paper.
//!
//! It is booked once the township has confirmed it and the clerk has tied its lines to categories and jobs.

mod booking;
mod doubts;
mod known;
mod links;
mod presets;
mod stored;
#[cfg(test)]
mod tests;

pub use booking::{Entry, EntryKind, rank_purse};
pub use known::{EarlierEntry, KnownEntries};
pub use links::{LineFault, LineLink};
pub use presets::TieClue;

use super::movement::{CashCategory, CategoryGroup};
use crate::id::{DoorstepId, ProjectId};
use crate::money::{Fen, sum_amounts};
use crate::time::Day;
use crate::token::StrEnum;
use crate::{refusals, str_enum};

pub const LINES_MAX: usize = 300;

str_enum! {
    /// Who uploaded the file. The county's upload counts as the township's.
    pub enum ListSource = "agency-source" {
        Township = "township",
        Village = "village",
    }
}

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
    /// What the agency's column of categories says, if that is no category of ours.
    pub subject: String,
    /// The clerk cannot change a category that the agency has stated.
    pub is_item_stated: bool,
    pub item: Option<CashCategory>,
    pub public_words: String,
    pub tie: Option<Tie>,
    pub link: Option<LineLink>,
    /// The clerk has tied this line, but the list waits for her again. No preset replaces her choices.
    pub is_kept: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AgencyList {
    pub opening: Fen,
    pub lines: Vec<AgencyLine>,
    /// `None` for a month without an upload, and for a list from before schema 0493.
    pub source: Option<ListSource>,
    /// Sentences that name the rows, columns and sheets of the file which were left out, one on each line.
    pub left_out: String,
    pub confirmed_on: Option<Day>,
    pub tied_on: Option<Day>,
    /// How far the list differed from the book's own lists and opening. Opposite differences do not cancel out.
    pub gap: Fen,
}

refusals! {
    pub enum AgencyListRefusal {
        NotOnPaper => Conflict("refusal-agency-not-on-paper"),
        /// Only the township replaces what it has uploaded or confirmed.
        Confirmed => Conflict("refusal-agency-confirmed"),
        Changed => Conflict("refusal-agency-changed"),
        /// Neither of the two tells the list's figure, or the township could copy it.
        WentDiffers => Invalid("refusal-agency-went").field("went"),
        ClosingDiffers => Invalid("refusal-agency-closing").field("closing"),
        NotCompared => Invalid("refusal-agency-not-compared").field("compared"),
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

impl AgencyLine {
    /// A line of which only the figures are known.
    pub const fn new(day: Day, amount: Fen, is_reversal: bool) -> Self {
        Self {
            day,
            amount,
            is_reversal,
            words: String::new(),
            payee: String::new(),
            voucher: String::new(),
            subject: String::new(),
            is_item_stated: false,
            item: None,
            public_words: String::new(),
            tie: None,
            link: None,
            is_kept: false,
        }
    }

    /// Positive if the line counts in the income, and negative if in the spending.
    pub const fn side(&self) -> Fen {
        if self.is_reversal { Fen::new(-self.amount.as_i64()) } else { self.amount }
    }

    pub const fn size(&self) -> Fen {
        Fen::new(self.amount.as_i64().abs())
    }

    /// Money that only went between the cash box and the bank is neither income nor spending.
    pub fn is_transfer(&self) -> bool {
        self.item == Some(CashCategory::Transfer)
    }

    pub fn is_public_as_sum(&self) -> bool {
        self.item.is_some_and(CashCategory::is_public_as_sum)
    }

    pub fn can_be_tied(&self) -> bool {
        self.side() < Fen::default()
            && !self.is_reversal
            && !self.is_transfer()
            && !self.item.is_some_and(CashCategory::has_own_list)
    }

    /// The agency's own category, or else the one that the job gives a line which says nothing better.
    pub fn find_category(&self) -> Option<CashCategory> {
        match self.item {
            None | Some(CashCategory::OtherSpending) if self.tie.is_some() => Some(CashCategory::Works),
            item => item,
        }
    }

    fn is_same_booking(&self, earlier: &Self) -> bool {
        (self.day, self.amount, self.is_reversal, &self.words)
            == (earlier.day, earlier.amount, earlier.is_reversal, &earlier.words)
    }
}

impl AgencyList {
    pub const fn without_lines(opening: Fen) -> Self {
        Self {
            opening,
            lines: Vec::new(),
            source: None,
            left_out: String::new(),
            confirmed_on: None,
            tied_on: None,
            gap: Fen::new(0),
        }
    }

    /// What the clerk may choose for a line. One that the agency filed vaguely can still be kept private.
    pub fn list_categories(&self, line: &AgencyLine) -> Vec<CashCategory> {
        let may_be_transfer =
            line.speaks_of_transfer() || self.lines.iter().any(|other| line.could_be_other_side_of(other));

        let is_offered = |item: &CashCategory| match (line.item.filter(|_| line.is_item_stated), *item) {
            (Some(CashCategory::OtherSpending), CashCategory::Welfare) => true,
            (Some(stated), item) => item == stated,
            (None, CashCategory::Transfer) => may_be_transfer,
            (None, item) => item.fits_amount(line.side()),
        };
        CashCategory::ALL.iter().copied().filter(is_offered).collect()
    }

    /// A transfer that is reversed takes its red ink along.
    fn is_inside_book(&self, line: &AgencyLine) -> bool {
        line.is_transfer() || self.find_reversed_line(line).is_some_and(AgencyLine::is_transfer)
    }

    /// The lines of one side of the sheet. A correction from the opposite side lowers the side that it corrects.
    fn sum_side(&self, is_income: bool) -> Fen {
        let counts = |line: &&AgencyLine| {
            let side = if line.is_linked_reversal() { -line.amount.as_i64() } else { line.side().as_i64() };
            (side > 0) == is_income && !self.is_inside_book(line)
        };
        sum_amounts(self.lines.iter().filter(counts).map(|line| line.amount))
    }

    pub fn sum_came(&self) -> Fen {
        self.sum_side(true)
    }

    pub fn sum_went(&self) -> Fen {
        Fen::new(-self.sum_side(false).as_i64())
    }

    /// The file's own column of spending, with transfers and with corrections of income.
    fn sum_spending_column(&self) -> Fen {
        let spending = self.lines.iter().filter(|line| line.side() < Fen::default());
        sum_amounts(spending.map(|line| Fen::new(-line.amount.as_i64())))
    }

    pub fn closing(&self) -> Fen {
        sum_amounts(self.lines.iter().map(|line| line.amount).chain([self.opening]))
    }

    /// The township types both figures from the agency's own book, whose spending may include the cash that was drawn.
    pub fn confirm(self, went: Option<Fen>, closing: Option<Fen>, today: Day) -> Result<Self, Vec<AgencyListRefusal>> {
        let spendings = [self.clone().with_preset_categories().sum_went(), self.sum_spending_column()];
        let faults = [
            went.is_none_or(|typed| !spendings.contains(&typed)).then_some(AgencyListRefusal::WentDiffers),
            (closing != Some(self.closing())).then_some(AgencyListRefusal::ClosingDiffers),
        ];
        let faults: Vec<AgencyListRefusal> = faults.into_iter().flatten().collect();

        // Without lines the clerk has nothing to tie.
        let tied_on = self.tied_on.or(self.lines.is_empty().then_some(today));
        if faults.is_empty() { Ok(Self { confirmed_on: Some(today), tied_on, ..self }) } else { Err(faults) }
    }

    pub const fn is_ready(&self) -> bool {
        self.confirmed_on.is_some() && self.tied_on.is_some()
    }

    /// Whether the clerk has saved her choices for this line.
    pub const fn is_tied(&self, line: &AgencyLine) -> bool {
        self.tied_on.is_some() || line.is_kept
    }

    #[must_use]
    pub fn with_tied_lines(self, lines: Vec<AgencyLine>, today: Day) -> Self {
        let lines = lines.into_iter().map(|line| AgencyLine { is_kept: false, ..line }).collect();
        Self { lines, tied_on: Some(today), ..self }
    }

    /// Gives the list back to the clerk, with what she has chosen.
    #[must_use]
    pub fn reopen_ties(self) -> Self {
        let lines = self.lines.into_iter().map(|line| AgencyLine { is_kept: true, ..line }).collect();
        Self { lines, tied_on: None, ..self }
    }

    /// Takes over the clerk's choices for each line that the list of an earlier upload had too.
    #[must_use]
    pub fn keep_ties_of(mut self, earlier: &Self) -> Self {
        let mut successors: Vec<Option<usize>> = vec![None; earlier.lines.len()];
        for (position, line) in self.lines.iter().enumerate() {
            let mut unclaimed = earlier.lines.iter().zip(&mut successors).filter(|(_, successor)| successor.is_none());
            if let Some((_, successor)) = unclaimed.find(|(tied, _)| line.is_same_booking(tied)) {
                *successor = Some(position);
            }
        }

        for (tied, successor) in earlier.lines.iter().zip(&successors).filter(|(tied, _)| earlier.is_tied(tied)) {
            let Some(line) = successor.and_then(|position| self.lines.get_mut(position)) else { continue };

            let link = match tied.link {
                Some(LineLink::ReversesLine(position)) => match successors.get(position) {
                    Some(Some(moved)) => Some(LineLink::ReversesLine(*moved)),
                    _ => continue,
                },
                link => link,
            };
            let was_stated_alike = tied.is_item_stated && line.item == Some(CashCategory::OtherSpending);
            let may_keep_category = !line.is_item_stated
                || line.item == tied.item
                || (was_stated_alike && tied.item == Some(CashCategory::Welfare));

            if may_keep_category {
                line.public_words.clone_from(&tied.public_words);
                (line.item, line.tie, line.link, line.is_kept) = (tied.item, tied.tie, link, true);
            }
        }

        match earlier.tied_on.filter(|_| self.lines.iter().all(|line| line.is_kept)) {
            Some(day) => self.clone().with_tied_lines(self.lines, day),
            None => self,
        }
    }
}
