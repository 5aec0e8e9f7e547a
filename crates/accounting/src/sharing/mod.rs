//! Sharing a collective's proceeds (收益分配): `docs/reference/sharing.md`.

pub mod bank_answer;
pub mod distribution;
pub mod holding;
mod member_rows;
mod missing_numbers;
mod payee_match;
pub mod payout;
pub mod plan;
mod record;
pub mod register_import;
/// Only the book that distributes has a register, and its changes keep their order.
pub fn check_register_change(
    book: CashbookId,
    distributing: CashbookId,
    last: Option<Day>,
    from: Day,
    today: Day,
) -> Result<(), SharingRefusal> {
    if book != distributing {
        return Err(SharingRefusal::OtherBook);
    }
    if from > today || Some(from) < last { Err(SharingRefusal::RegisterDay) } else { Ok(()) }
}

#[cfg(test)]
mod tests;

use civic::id::CashbookId;
use civic::money::Fen;
use civic::time::Day;
use distribution::DistributionState;

civic::refusals! {
    pub enum SharingRefusal {
        Unsigned => Conflict("sharing-sign-first"),
        NoCash => Conflict("sharing-no-cash"),
        NoReference => Invalid("sharing-reference-missing").field("reference"),
        Year => Invalid("sharing-year-wrong").field("year"),
        BookUnchecked => Conflict("sharing-unchecked"),
        /// The register was corrected after the plan was computed.
        Stale => Conflict("sharing-stale"),
        MoneyMoved => Conflict("sharing-money-moved"),
        NotPaid => Conflict("sharing-not-paid"),
        NoHeir { n: usize } => Invalid("refusal-sharing-no-heir").field("numbers").values(n),
        NoResolution => Invalid("sharing-no-resolution"),
        AwaitsRuling => Invalid("sharing-next-ask-township"),
        State { state: DistributionState } => Conflict("refusal-sharing-state").values(state),
        NoResult => Conflict("refusal-sharing-no-result"),
        NoHoldings { day: Day } => Invalid("refusal-sharing-no-holdings").field("key_day").values(day),
        LowReserve { percent: u16 } => Invalid("refusal-sharing-low-reserve").field("reserve_rate").values(percent),
        TooMuch { most: Fen } => Invalid("refusal-sharing-too-much").field("amount").values(most),
        Nothing => Invalid("refusal-sharing-nothing").field("amount"),
        /// The collective's own free money does not cover reserve and members.
        Short { most: Fen, missing: Fen } => Invalid("refusal-sharing-short").field("amount").values(most, missing),
        NotShown => Conflict("refusal-sharing-not-shown"),
        TooEarly { day: Day } => Conflict("refusal-sharing-too-early").values(day),
        /// Only the members decide, or their representatives where the charter says so.
        Body => Conflict("refusal-sharing-body"),
        NoSum { sum: Fen } => Conflict("refusal-sharing-no-sum").values(sum),
        OtherSum { sum: Fen, other: Fen } => Conflict("refusal-sharing-other-sum").values(sum, other),
        OtherWords { words: String } => Conflict("refusal-sharing-other-words").values(words),
        FewMembers { members: i64, holdings: i64 } => Conflict("refusal-sharing-few-members").values(members, holdings),
        Numbers { max: usize } => Invalid("refusal-sharing-numbers").field("numbers").values(max),
        Line { n: usize, state: payout::LineState } => Invalid("refusal-sharing-line").field("numbers").values(n, state),
        Confirmed { n: usize } => Invalid("refusal-sharing-confirmed").field("numbers").values(n),
        OtherBatch { n: usize } => Invalid("refusal-sharing-other-batch").field("numbers").values(n),
        OtherBook => Invalid("shares-other-book"),
        RegisterDay => Invalid("shares-from-wrong").field("from"),
    }
}
