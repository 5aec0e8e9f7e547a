//! The errors for operations on levies and on households' dues, relief requests and receipts. None of them names a
//! household.

use super::{LEVY_HOUSEHOLDS_MAX, LevyState};
use crate::money::Fen;
use crate::refusal::TextFieldError;
use crate::refusals;
use crate::rules::{BilingualText, RuleRef};
use crate::time::Day;

refusals! {
    /// Why an operation on a levy is refused.
    pub enum LevyRefusal {
        /// The county has not confirmed its yearly caps on levies, so no levy is allowed (R-L-1).
        NoCaps => Conflict("refusal-levy-no-caps"),
        /// A levy is allowed only for construction works in a village or a hamlet.
        NotHere => Conflict("refusal-levy-not-here"),
        /// The matter already has a running levy, or the maximum number of levies.
        Another => Conflict("refusal-levy-another"),
        /// The place has more than [`LEVY_HOUSEHOLDS_MAX`] households.
        TooMany => Conflict("refusal-levy-too-many").values(max = LEVY_HOUSEHOLDS_MAX),
        /// The levy's state does not allow the operation.
        State { state: LevyState } => Conflict("refusal-levy-state").values(state),
        /// The input is not a positive amount.
        Amount { field: &'static str } => Invalid("refusal-levy-amount").field(*field),
        /// The input is not a positive number of days in steps of a quarter.
        Days { field: &'static str } => Invalid("refusal-levy-days").field(*field),
        /// The plan asks for neither money nor labour.
        Nothing => Invalid("refusal-levy-nothing").field("each"),
        /// The period ends before it begins, or in another year.
        Period => Invalid("refusal-levy-period").field("until"),
        /// The plan's period for payment and work has already ended.
        Over => Invalid("refusal-levy-over").field("until"),
        /// Labour is scheduled in a busy farming month (R-L-14).
        Busy { month: u8, source: BilingualText, rule: Box<RuleRef> } => Invalid("refusal-levy-busy").field("until").values(month, source).rule(&**rule),
        /// The levy has too few proposers (R-L-2).
        Proposers { needed: i64, all: i64 } => Invalid("refusal-levy-proposers").field("proposers").values(needed, all),
        /// The committee has not declared that the use is lawful (R-L-3, R-L-14).
        Undeclared => Invalid("refusal-levy-undeclared").field("lawful"),
        /// A person would pay more than the yearly cap. `free` is the lowest amount that any person has left under the
        /// cap.
        MoneyCap { cap: Fen, free: Fen, source: BilingualText, rule: Box<RuleRef> } => Invalid("refusal-levy-money-cap").field("each")
            .values(cap, free, source).rule(&**rule),
        /// A labourer would work more than the year's cap.
        DaysCap { cap: String, free: String, source: BilingualText, rule: Box<RuleRef> } => Invalid("refusal-levy-days-cap").field("each_days")
            .values(cap, free, source).rule(&**rule),
        /// The county's current terms do not let a labourer owe money too (R-L-6).
        Both { source: BilingualText, rule: Box<RuleRef> } => Conflict("refusal-levy-both").values(source).rule(&**rule),
        /// Nobody would owe anything.
        NobodyOwes => Conflict("refusal-levy-nobody-owes"),
        /// The plan asks for labour, and nobody is marked as a labourer.
        NoLabourers => Conflict("refusal-levy-no-labourers"),
        /// The resolution is void, belongs to another matter, or covers fewer households.
        Resolution => Invalid("refusal-levy-resolution").field("resolution"),
        /// The meeting voted before the plan's public notice period was over (R-D-11).
        VotedEarly { until: Day } => Invalid("refusal-levy-voted-early").field("resolution").values(until),
        /// Objections are still unanswered.
        Unanswered { n: usize } => Conflict("refusal-levy-unanswered").values(n),
        /// The representatives present speak for too few households (R-LV-1).
        Represented { have: i64, needed: i64, source: BilingualText, rule: Box<RuleRef> } => Conflict("refusal-levy-represented")
            .values(have, needed, source).rule(&**rule),
        /// Too few households signed their agreement by the day of the meeting (R-LV-1). Their number would reveal online opinions.
        Signatures { needed: i64, source: BilingualText, rule: Box<RuleRef> } => Conflict("refusal-levy-signatures")
            .values(needed, source).rule(&**rule),
        /// The project belongs to another matter, is not published, or has ended.
        Project => Invalid("refusal-levy-project").field("project"),
        /// The day is outside `from..=until`.
        Day { from: Day, until: Day } => Invalid("refusal-levy-day").field("day").values(from, until),
        /// The household signed online itself, and only the household can change that signature.
        SignedOwn => Conflict("refusal-levy-signed-own"),
        SignatureFrozen => Conflict("refusal-levy-signature-frozen"),
        /// The resident is not an adult member of a household in this levy.
        NotAsked => Forbidden("refusal-levy-not-asked"),
        /// The list of labourers cannot change once the plan is posted.
        Raised => Conflict("refusal-levy-raised"),
        /// The county's levy rules do not allow that exemption.
        Exemption => Invalid("refusal-levy-exemption"),
        /// The household would owe less than it has already paid.
        BelowPaid => Conflict("refusal-levy-below-paid"),
        /// More money than the household still owes.
        MoneyOver { open: Fen } => Invalid("refusal-levy-money-over").field("amount").values(open),
        /// More days than the household still owes.
        DaysOver { open: String } => Invalid("refusal-levy-days-over").field("amount").values(open),
        /// A request to waive more money than the household still owes.
        ReliefMoneyOver { open: Fen } => Invalid("refusal-levy-relief-money-over").field("amount").values(open),
        /// A request to waive, or to pay for, more days than the household still owes.
        ReliefDaysOver { open: String } => Invalid("refusal-levy-relief-days-over").field("amount").values(open),
        /// The county has published no price of a workday for the year (R-L-13).
        NoPrice { year: i16 } => Conflict("refusal-levy-no-price").values(year = year.to_string()),
        /// Staff entered money in place of labour without the household's written request (R-L-1, R-L-13).
        NoRequest => Invalid("refusal-levy-no-request").field("photo"),
        /// The household already has a pending request of this kind.
        AskedBefore => Conflict("refusal-levy-asked-before"),
        /// The relief request or receipt has already been decided.
        Settled => Conflict("refusal-levy-settled"),
        /// The meeting is not a formal meeting of this place, was held before the request, or has not voted yet.
        Meeting => Invalid("refusal-levy-meeting").field("meeting"),
        /// A money receipt needs a photo of the official paper receipt (R-L-16).
        NoPhoto => Invalid("refusal-levy-no-photo").field("photo"),
        /// The village's books already have a receipt with this number.
        NumberTwice { number: String, day: Day } => Invalid("refusal-levy-number-twice").field("number").values(number, day),
        /// The same photo belongs to another receipt.
        PhotoTwice { number: String, day: Day } => Invalid("refusal-levy-photo-twice").field("photo").values(number, day),
        /// The officer who entered a receipt cannot confirm it.
        EnteredByYou => Forbidden("refusal-levy-entered-by-you"),
        /// Receipts still await confirmation, or relief requests await a meeting.
        Waiting { n: i64 } => Conflict("refusal-levy-waiting").values(n),
        /// The works are still running, so the surplus is not known yet.
        Building => Conflict("refusal-levy-building"),
        /// No money is left, or its use is already decided.
        NoRest => Conflict("refusal-levy-no-rest"),
        /// The use of the surplus needs a further resolution of the levy's matter, made after the works ended.
        RestResolution { day: Day } => Invalid("refusal-levy-rest-resolution").field("resolution").values(day),
    } wraps {
        /// A text field failed validation.
        Text(TextFieldError),
    }
}
