//! The end of a month whose bills were signed on paper. The agency's list stands for the bank's statement.

use super::{MonthEnd, MonthEndRefusal, MonthEndStep, MonthEndTotals};
use civic::cash::CashRefusal;
use civic::cash::agency_list::{AgencyList, AgencyListRefusal};
use civic::cash::cashbook::{Cashbook, SigningWay};
use civic::money::Fen;
use civic::time::Day;

impl MonthEnd {
    pub fn is_on_paper(&self, book: &Cashbook) -> bool {
        self.agency.is_some() || (self.closing.is_none() && book.signing_in(self.month) == SigningWay::Paper)
    }

    pub fn is_list_confirmed(&self) -> bool {
        self.agency.as_ref().is_some_and(|list| list.confirmed_on.is_some())
    }

    pub fn awaits_ties(&self) -> bool {
        self.agency.as_ref().is_some_and(|list| list.tied_on.is_none())
    }

    /// Uploading, confirming and tying all need this.
    pub fn check_takes_list(&self, book: &Cashbook, today: Day) -> Result<(), MonthEndRefusal> {
        self.check_step(MonthEndStep::Reconcile)?;

        match book.ended_on {
            Some(_) => Err(CashRefusal::Ended.into()),
            None if !self.is_on_paper(book) => Err(AgencyListRefusal::NotOnPaper.into()),
            None if today <= self.month.last_day() => Err(MonthEndRefusal::NotOver { last: self.month.last_day() }),
            None => Ok(()),
        }
    }

    pub fn check_may_upload(&self, book: &Cashbook, is_office: bool, today: Day) -> Result<(), MonthEndRefusal> {
        self.check_takes_list(book, today)?;
        if self.is_list_confirmed() && !is_office { Err(AgencyListRefusal::Confirmed.into()) } else { Ok(()) }
    }

    /// An office's upload confirms the list, if it begins with the book's balance. Otherwise it may be another book's.
    #[must_use]
    pub fn with_uploaded_list(&self, list: AgencyList, opening: Fen, is_office: bool, today: Day) -> Self {
        let confirmed_on = (is_office && list.opening == opening).then_some(today);
        Self { agency: Some(AgencyList { confirmed_on, ..list }), ..self.clone() }
    }

    /// The list that a form showed. Without an upload that is a month in which no money moved.
    pub fn get_seen_list(&self, opening: Fen, fingerprint: &str) -> Result<AgencyList, MonthEndRefusal> {
        let list = self.agency.clone().unwrap_or(AgencyList::without_lines(opening));
        if list.fingerprint() == fingerprint { Ok(list) } else { Err(AgencyListRefusal::Changed.into()) }
    }

    pub(super) fn check_agrees_with_list(&self, totals: MonthEndTotals) -> Result<(), MonthEndRefusal> {
        self.check_step(MonthEndStep::Reconcile)?;

        let agrees = self.agency.as_ref().is_some_and(|list| list.is_ready() && list.closing() == totals.closing);
        if agrees { Ok(()) } else { Err(CashRefusal::OnPaper.into()) }
    }

    /// The day of the closing and the sum, if the list differed from what the book had.
    pub(super) fn find_list_gap(&self) -> Option<(Day, Fen)> {
        let gap = self.agency.as_ref().map(|list| list.gap).filter(|gap| *gap > Fen::default())?;
        Some((self.closing?.on, gap))
    }
}
