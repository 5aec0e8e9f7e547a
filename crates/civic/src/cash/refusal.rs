//! The errors with which the cash book refuses an operation.

use super::Month;
use super::cashbook::LegalBody;
use crate::money::Fen;
use crate::refusal::TextFieldError;
use crate::refusals;
use crate::time::Day;

refusals! {
    /// Why the cash book refuses an operation.
    pub enum CashRefusal {
        /// The project is older than the book, and has not been taken in.
        ProjectOutside { can_come_in: bool } => Conflict(if *can_come_in { "bill-project-outside" } else { "bill-project-ended-outside" }),
        SpentBeforeBegin => Invalid("cash-take-in-not-begun").field("amount"),
        SpentNotAsAccounted => Invalid("cash-take-in-as-account").field("amount"),
        SpentOverBudget => Invalid("cash-take-in-over-budget").field("amount"),
        /// The corrected opening would take back money that has been spent since.
        OpeningUsed => Invalid("cash-take-in-used").field("amount"),
        /// The village or the project has no cash book.
        NoBook => Conflict("refusal-cash-no-book"),
        /// The legal body already has a cash book.
        HasBook => Conflict("refusal-cash-has-book").field("body"),
        /// The chosen bookkeeper (reporter) is not a member of the village committee, or sits on the supervision
        /// committee.
        Reporter => Invalid("refusal-cash-reporter").field("reporter"),
        /// A required selection is missing.
        Choose { field: &'static str } => Invalid("field-choose").field(*field),
        /// The day is missing.
        DayMissing => Invalid("field-day-empty").field("day"),
        /// The day is in the future.
        DayToCome => Invalid("refusal-project-day-to-come").field("day"),
        /// The day is before the book's first day, or before the movement being corrected.
        BeforeOpening { day: Day } => Invalid("refusal-cash-too-early").field("day").values(day),
        /// The day lies in a closed month. `month` is the last closed one.
        Closed { month: Month } => Conflict("refusal-cash-closed").field("day").values(month),
        /// Months close in order, and only when they are over. `month` is the next one to close.
        NotNext { month: Month } => Conflict("refusal-cash-not-next").values(month),
        /// The amount is not between one fen and `Fen::MAX`.
        Amount => Invalid("refusal-cash-amount").field("amount"),
        /// The fund's (purse's) unreserved balance is too small.
        PurseShort { free: Fen } => Conflict("refusal-cash-purse-short").field("amount").values(free),
        /// The fund (purse) has too little money in that account (till), now or at any month end since the movement's
        /// day.
        CellShort { there: Fen } => Conflict("refusal-cash-cell-short").field("amount").values(there),
        /// The payment exceeds the reserved amount (hold).
        OverHold { held: Fen } => Conflict("refusal-cash-over-hold").field("amount").values(held),
        /// The reservation (hold) is already paid or released.
        HoldResolved => Conflict("refusal-cash-hold-resolved"),
        /// A transfer must change either the account (till) or the fund (purse), and the category must fit the
        /// direction.
        Ends => Invalid("refusal-cash-ends").field("to"),
        /// An account, fund, reservation or movement belongs to another cash book.
        Foreign => Invalid("refusal-cash-foreign"),
        /// A voucher has no lines or too many, or a book has too many accounts (tills).
        TooMany { max: usize } => Invalid("refusal-cash-too-many").values(max),
        /// The movement is already reversed.
        Reversed => Conflict("refusal-cash-reversed"),
        /// The movement is a reversal itself.
        OfReversal => Conflict("refusal-cash-of-reversal"),
        /// The movement was created by another record, such as a bill or a gift, and can be reversed only through that
        /// record.
        NotTyped => Conflict("refusal-cash-not-typed"),
        /// Movement number `number` already has the same bank reference or receipt number.
        Twice { number: i64 } => Conflict("refusal-cash-twice").field("reference").values(number),
        /// Earmarked money may leave its fund (purse) only to correct a specified movement.
        Earmarked => Invalid("refusal-cash-earmarked").field("corrects"),
        /// The book has no such movement, or the movement does not involve these funds (purses).
        NoMovement => Invalid("refusal-cash-no-movement").field("corrects"),
        /// A correction exceeds the uncorrected remainder of the movement that it references.
        OverCorrected { left: Fen } => Invalid("refusal-cash-over-corrected").field("amount").values(left),
        /// The cash or bank account (till) is closed.
        TillClosed => Conflict("refusal-cash-till-closed"),
        /// The account (till) cannot be closed: it holds money, or is the last bank account.
        TillNeeded => Conflict("refusal-cash-till-needed"),
        /// The book already has an open account (till) with that name.
        TillTwice => Conflict("refusal-cash-till-twice").field("name"),
        /// A bank account needs exactly its last four digits.
        Digits => Invalid("refusal-cash-digits").field("digits"),
        /// A public text contains a bank account or identity card number.
        Number { field: &'static str } => Invalid("refusal-contribution-number").field(*field),
        /// The money of the project or facility is kept in another cash book, or in none.
        OtherBook { field: &'static str } => Invalid("refusal-cash-other-book").field(*field),
        /// The chosen bank account belongs to the village's other cash book. `body` is the legal body whose book holds
        /// the project's money.
        OtherAccount { body: LegalBody } => Conflict("refusal-cash-other-account").field("account").values(body),
        /// A recorded gift went to a bank account of the village's other cash book. `body` is the legal body whose book
        /// holds the project's money.
        GiftElsewhere { body: LegalBody } => Conflict("refusal-cash-gift-elsewhere").values(body),
        /// The project has a gift or an award claim that uses a bank account of the village's other cash book.
        MoneyElsewhere => Conflict("refusal-cash-money-elsewhere").field("project"),
        /// A project's earlier gifts exceed the book's own money, so the opening balance cannot have included them.
        NotInOpening => Conflict("refusal-cash-not-in-opening").field("project"),
        /// The village paid `uncovered` before the book, and its advance on the award is not given or exceeds that.
        Advanced { uncovered: Fen } => Invalid("refusal-cash-advanced").field("advanced").values(uncovered),
        /// Neither the earmarked fund nor the organisation's own money covers the amount to return.
        CannotReturn => Conflict("refusal-cash-cannot-return"),
        /// An existing project can be added to a cash book only if it is published and its works have not begun.
        TakenIn => Conflict("refusal-cash-taken-in").field("project"),
        CashLimit { limit: Fen, cash: Fen } => Invalid("refusal-cash-limit").field("amount").values(limit, cash),
        /// Nobody else has seen the cash that was drawn before.
        CashUnseen { cash: Fen } => Invalid("refusal-cash-unseen").field("amount").values(cash),
        /// Deposits and money held for others stay in their own fund.
        Refunded { number: i64 } => Conflict("refusal-cash-refunded").values(number),
        HeldApart => Invalid("refusal-cash-held-apart").field("purse"),
        DividendApart => Invalid("refusal-cash-dividend-apart").field("purse"),
        LandApart => Invalid("refusal-cash-land-apart").field("purse"),
        ReserveApart => Invalid("refusal-cash-reserve-apart").field("purse"),
        NotFromEarmark => Invalid("refusal-cash-not-from-earmark").field("purse"),
        OnPaper => Conflict("refusal-cash-on-paper"),
        DayOnPaper => Invalid("refusal-cash-day-on-paper").field("day"),
        /// The last month of the way before the present one is still open.
        WayChanging { month: Month } => Conflict("refusal-cash-way-changing").values(month),
        Ended => Conflict("refusal-cash-ended"),
        NotEmpty { balance: Fen } => Conflict("refusal-cash-not-empty").values(balance),
        NotSettled => Conflict("refusal-cash-not-settled"),
        NoPayment => Invalid("refusal-cash-no-payment").field("corrects"),
    } wraps {
        /// A text field failed validation.
        Text(TextFieldError),
    }
}
