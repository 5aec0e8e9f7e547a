//! The cash book of one legal body of a village. It exists alongside the official books that the township's agency
//! keeps.

use super::{CashRefusal, Month};
use crate::build::project::Project;
use crate::id::{AccountId, CashbookId, MatterId, PlaceId};
use crate::money::{Fen, sum_amounts};
use crate::persons::{HasPersonalData, PersonalDataColumns};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::str_enum;
use crate::time::{Day, Timestamp};
use crate::wait::{PendingTask, PendingTaskKind, PendingTaskVisibility, Waits};
use uuid::Uuid;

/// No national rule gives a figure, so this one holds until the township sets the book's own.
const DEFAULT_CASH_LIMIT: Fen = Fen::new(500_000);
const CASH_CHECK_DAYS: u16 = 5;
/// How long a village may be late with its book before the township gets a task.
pub const LATE_BOOK_GRACE_DAYS: i32 = 15;

str_enum! {
    /// A legal body of a village. Each keeps its own books and bank accounts (财农〔2021〕121号 art. 33).
    pub enum LegalBody = "legal-body" {
        /// The villagers' or residents' committee.
        Committee = "committee",
        /// The rural collective economic organisation.
        Collective = "collective",
    }
    /// Where a book's bills are signed.
    pub enum SigningWay = "signing-way" {
        Here = "here",
        /// On paper at the township's agency, whose monthly list is the book.
        Paper = "paper",
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cashbook {
    pub id: CashbookId,
    pub village: PlaceId,
    pub body: LegalBody,
    /// The committee member who takes the documents to the accounting agency (报账员).
    pub reporter: AccountId,
    /// The earliest date allowed for a movement.
    pub opened_on: Day,
    /// The last closed month. All months before it are closed too.
    pub closed: Option<Month>,
    pub created_at: Timestamp,
    /// The most cash that the boxes may be filled up to, if an office has set it.
    pub cash_limit: Option<Fen>,
    /// The cash that was drawn and that no second person has seen yet, and since when.
    pub drawn: Option<(Fen, Day)>,
    /// The number of the first movement that waits for a second person, and since when. One person typed it, and it
    /// lifts an earmark or moves money to another bank account.
    pub unchecked: Option<(i64, Day)>,
    pub signing: SigningWay,
    /// Earlier months went the other way.
    pub signing_since: Option<Month>,
    pub ended_on: Option<Day>,
    pub version: i64,
}

impl Cashbook {
    /// Holds for the months that are not closed. A closed month knows its own way.
    pub fn signing_in(&self, month: Month) -> SigningWay {
        match (self.signing, self.signing_since.is_some_and(|since| month < since)) {
            (SigningWay::Here, false) | (SigningWay::Paper, true) => SigningWay::Here,
            _ => SigningWay::Paper,
        }
    }

    /// A month that was signed here takes its late bills until it is closed.
    pub fn check_takes_typed_bills(&self, today: Day) -> Result<(), CashRefusal> {
        let months = [self.first_open_month(), Month::from_day(today)];

        match self.ended_on {
            Some(_) => Err(CashRefusal::Ended),
            None if months.into_iter().any(|month| self.signing_in(month) == SigningWay::Here) => Ok(()),
            None => Err(CashRefusal::OnPaper),
        }
    }

    /// Refuses a receipt of a month whose bills are signed on paper.
    pub fn check_takes_bill_of(&self, dated: Day, today: Day) -> Result<(), CashRefusal> {
        self.check_takes_typed_bills(today)?;

        match self.signing_in(Month::from_day(self.clamp_to_open_period(dated))) {
            SigningWay::Here => Ok(()),
            SigningWay::Paper => Err(CashRefusal::DayOnPaper),
        }
    }

    /// The new way begins with the next month. Until then the change can be taken back.
    pub fn change_signing(&self, signing: SigningWay, today: Day) -> Result<Self, CashRefusal> {
        let month = Month::from_day(today);
        let signing_since = match self.signing_since {
            since if signing == self.signing => since,
            Some(since) if since > month => None,
            Some(since) if since > self.first_open_month() => {
                return Err(CashRefusal::WayChanging { month: since.previous() });
            }
            _ => Some(month.next()),
        };

        Ok(Self { signing, signing_since, ..self.clone() })
    }

    /// `is_settled` says that nothing is left to pay, to close or to check.
    pub fn end(&self, balance: Fen, is_settled: bool, today: Day) -> Result<Self, CashRefusal> {
        match self.ended_on {
            Some(_) => Err(CashRefusal::Ended),
            None if balance != Fen::default() => Err(CashRefusal::NotEmpty { balance }),
            None if !is_settled => Err(CashRefusal::NotSettled),
            None => Ok(Self { ended_on: Some(today), ..self.clone() }),
        }
    }

    /// Whether the cash book was created before the project. If so, the project's money is kept in this book from the
    /// start.
    pub fn was_created_before_project(&self, project: &Project) -> bool {
        (self.created_at, self.id.uuid()) < (project.created_at, project.id.uuid())
    }

    /// The first month that is not closed.
    pub fn first_open_month(&self) -> Month {
        self.closed.map_or_else(|| Month::from_day(self.opened_on), Month::next)
    }

    /// The earliest date allowed for a new movement.
    pub fn first_open_day(&self) -> Day {
        self.first_open_month().first_day().max(self.opened_on)
    }

    /// The booking date for an event on `day`: that day, or the book's first open day if that is later.
    pub fn clamp_to_open_period(&self, day: Day) -> Day {
        day.max(self.first_open_day())
    }

    /// Checks that a new movement may be dated `day`.
    pub fn check_booking_day(&self, day: Day, today: Day) -> Result<(), CashRefusal> {
        if self.ended_on.is_some() {
            return Err(CashRefusal::Ended);
        }
        if day > today {
            return Err(CashRefusal::DayToCome);
        }
        if day < self.opened_on {
            return Err(CashRefusal::BeforeOpening { day: self.opened_on });
        }
        match self.closed {
            Some(month) if day <= month.last_day() => Err(CashRefusal::Closed { month }),
            _ => Ok(()),
        }
    }

    pub fn cash_limit_in_force(&self) -> Fen {
        self.cash_limit.unwrap_or(DEFAULT_CASH_LIMIT)
    }

    /// Notes cash that is drawn from the bank. `in_boxes` is what the cash boxes held before.
    pub fn draw_cash(&self, amount: Fen, in_boxes: Fen, today: Day) -> Result<Self, CashRefusal> {
        let (limit, (unseen, since)) = (self.cash_limit_in_force(), self.drawn.unwrap_or((Fen::default(), today)));
        if sum_amounts([in_boxes, amount]) > limit {
            Err(CashRefusal::CashLimit { limit, cash: in_boxes })
        } else if sum_amounts([unseen, amount]) > limit {
            Err(CashRefusal::CashUnseen { cash: unseen })
        } else {
            Ok(Self { drawn: Some((sum_amounts([unseen, amount]), since)), ..self.clone() })
        }
    }

    /// Closes `month`. It must be the first open month, and it must be over.
    pub fn close_month(&self, month: Month, today: Day) -> Result<Self, CashRefusal> {
        if month != self.first_open_month() || today <= month.last_day() {
            return Err(CashRefusal::NotNext { month: self.first_open_month() });
        }
        Ok(Self { closed: Some(month), ..self.clone() })
    }
}

impl Waits for Cashbook {
    /// The reporter's last day in office.
    type Known = Option<Day>;

    fn waits(&self, reporter_until: &Option<Day>) -> Vec<PendingTask> {
        let task = |kind, amount, since: Day| {
            PendingTask { amount, ..PendingTask::new_staff_task(kind, self.village) }
                .with_visibility(PendingTaskVisibility::Staff)
                .with_pending_since_day(since)
                .with_due_day(since.period_end(CASH_CHECK_DAYS))
        };
        let cash = self.drawn.map(|(amount, since)| task(PendingTaskKind::CashConfirm, Some(amount), since));
        let reporter = reporter_until
            .map(|day| day.plus_days(1))
            .map(|from| task(PendingTaskKind::ReporterName, None, from).with_first_shown_day(from));

        cash.into_iter()
            .chain(self.unchecked.map(|(_, since)| task(PendingTaskKind::TransferConfirm, None, since)))
            .flat_map(|own| {
                [Some(own.clone()), own.escalate_to_township(PendingTaskKind::CashLate, LATE_BOOK_GRACE_DAYS)]
            })
            .flatten()
            .chain(reporter.filter(|_| self.ended_on.is_none()))
            .collect()
    }
}

impl HasPersonalData for Cashbook {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![PersonalDataColumns::for_staff_accounts(
            "cashbook.reporter_id",
            "to say who answers for the cash book; public",
        )]
    }
}

impl Auditable for Cashbook {
    const NOUN: EntityKind = EntityKind::Cashbook;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("village", self.village);
        sheet.write_enum("body", self.body);
        sheet.write_text_digest("reporter", &self.reporter.to_string());
        sheet.write_day("opened_on", self.opened_on);
        sheet.write_optional_unsalted_str("closed", self.closed.map(|month| month.to_string()).as_deref());
        if let Some((number, since)) = self.unchecked {
            sheet.write_int("unchecked", number);
            sheet.write_day("unchecked_on", since);
        }
        if let Some(limit) = self.cash_limit {
            sheet.write_money("cash_limit", limit);
        }
        if let Some((amount, since)) = self.drawn {
            sheet.write_money("drawn", amount);
            sheet.write_day("drawn_on", since);
        }
        if self.signing == SigningWay::Paper {
            sheet.write_enum("signing", self.signing);
        }
        if let Some(month) = self.signing_since {
            sheet.write_unsalted_str("signing_since", &month.to_string());
        }
        if let Some(day) = self.ended_on {
            sheet.write_day("ended_on", day);
        }
    }
}

impl Cashbook {
    pub fn opened_after_works_began(&self, project: &Project) -> bool {
        project.begun_on.is_some_and(|day| day <= self.opened_on)
    }

    /// Checks what an older project is said to have spent before the book was opened. `accounted` is the sum of its final account.
    pub fn check_spent_before_opening(
        &self,
        project: &Project,
        spent: Fen,
        accounted: Option<Fen>,
    ) -> Result<(), CashRefusal> {
        if let Some(accounted) = accounted {
            return if spent == accounted { Ok(()) } else { Err(CashRefusal::SpentNotAsAccounted) };
        }
        if spent > Fen::default() && !self.opened_after_works_began(project) {
            return Err(CashRefusal::SpentBeforeBegin);
        }
        if spent > project.budget.total_money() { Err(CashRefusal::SpentOverBudget) } else { Ok(()) }
    }
}
