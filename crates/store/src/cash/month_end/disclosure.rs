//! The months of a village's books that a financial disclosure covers, and for which it waits.

use crate::cash::cashbook;
use crate::wait::{self, LoadWaitContext};
use crate::{Result, RowWithExtraColumn, Tx, sql};
use accounting::month_end::{MonthEnd, MonthEndStep};
use civic::cash::Month;
use civic::id::{CashbookId, PlaceId};
use civic::programme::disclosure::{Disclosure, DisclosureKind};
use civic::steps::Steps;

#[derive(Default)]
pub struct MonthsInDisclosure {
    /// The months that are already checked.
    pub checked: Vec<MonthEnd>,
    /// The first unchecked month, which blocks the disclosure.
    pub waiting: Option<(Month, CashbookId)>,
}

/// A book created after the disclosure was opened does not block it, until one of its months is checked.
pub fn load_months_in_disclosure(tx: &mut Tx<'_>, disclosure: &Disclosure) -> Result<MonthsInDisclosure> {
    let mut covered = MonthsInDisclosure::default();
    if disclosure.kind != DisclosureKind::Finance {
        return Ok(covered);
    }

    let last = Month::from_day(disclosure.period.until);
    for RowWithExtraColumn(book, _) in
        cashbook::list_within_place(tx, disclosure.village, None, cashbook::BOOKS_PER_VILLAGE_MAX)?
    {
        let first = Month::from_day(disclosure.period.from.max(book.opened_on));
        let ends = super::list_by_book(tx, book.id, Some(last.next()), 12)?;
        let is_new =
            book.created_at > disclosure.opened_at && !ends.iter().any(|end| end.allows(MonthEndStep::Disclose));
        let months = std::iter::successors(Some(first), |month| Some(month.next())).take(12);

        for month in months.filter(|month| *month <= last) {
            match ends.iter().find(|end| end.month == month && end.allows(MonthEndStep::Disclose)) {
                Some(end) => covered.checked.push(end.clone()),
                None if is_new || (book.ended_on.is_some() && month >= book.first_open_month()) => {}
                None => covered.waiting = covered.waiting.or(Some((month, book.id))),
            }
        }
    }

    Ok(covered)
}

impl LoadWaitContext<Disclosure> for bool {
    fn load(tx: &mut Tx<'_>, disclosure: &Disclosure) -> Result<Self> {
        Ok(disclosure.disclosed.is_none() && load_months_in_disclosure(tx, disclosure)?.waiting.is_some())
    }
}

/// Recomputes the tasks of the disclosures that a village, and those merged with it, still owe.
pub(crate) fn refresh_disclosure_tasks(tx: &mut Tx<'_>, village: PlaceId) -> Result<()> {
    let owed = sql!(
        "SELECT d.id FROM place o CROSS JOIN place p CROSS JOIN disclosure d WHERE o.county_id = $1 AND o.id = $2
         AND p.county_id = $1 AND p.village_id = o.village_id
         AND d.county_id = $1 AND d.village_id = p.id AND d.kind = 'finance' AND d.disclosed_on IS NULL LIMIT 1000"
    );
    wait::refresh_child_pending_tasks::<Disclosure>(tx, owed, village)
}
