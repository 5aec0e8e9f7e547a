//! The end of a month whose bills were signed on paper. The agency's list stands for the bank's statement.

use super::{MonthEnd, MonthEndRefusal, MonthEndStep, MonthEndTotals, SupervisionVerdict};
use civic::cash::CashRefusal;
use civic::cash::agency_list::{AgencyList, AgencyListRefusal, ListSource};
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

    pub fn find_list_source(&self) -> Option<ListSource> {
        self.agency.as_ref()?.source
    }

    pub fn is_list_from_village(&self) -> bool {
        self.find_list_source() == Some(ListSource::Village)
    }

    /// The township's file, and one that it has confirmed, give way only to another of the township.
    pub fn check_may_upload(&self, book: &Cashbook, source: ListSource, today: Day) -> Result<(), MonthEndRefusal> {
        self.check_takes_list(book, today)?;

        let is_townships = self.is_list_confirmed() || self.find_list_source() == Some(ListSource::Township);
        if is_townships && source == ListSource::Village { Err(AgencyListRefusal::Confirmed.into()) } else { Ok(()) }
    }

    /// The township's upload confirms the list, if it begins with the book's balance. Otherwise it may be another book's.
    pub fn take_uploaded_list(&self, list: AgencyList, opening: Fen, source: ListSource, today: Day) -> AgencyList {
        let confirmed_on = (source == ListSource::Township && list.opening == opening).then_some(today);
        let list = AgencyList { source: Some(source), confirmed_on, ..list };

        match &self.agency {
            Some(earlier) => list.keep_ties_of(earlier),
            None => list,
        }
    }

    /// The township confirms only the totals of a village's file, so supervision must vouch for its lines or doubt them.
    pub fn check_list_compared(&self, verdict: SupervisionVerdict, is_compared: bool) -> Result<(), MonthEndRefusal> {
        let is_due = self.is_list_from_village() && verdict == SupervisionVerdict::Agreed;
        if is_due && !is_compared { Err(AgencyListRefusal::NotCompared.into()) } else { Ok(()) }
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
