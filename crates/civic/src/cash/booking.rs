//! Validates a voucher (a group of lines booked together) and turns it into cash movements.

use super::CashRefusal;
use super::balance::Balances;
use super::cashbook::Cashbook;
use super::hold::FundReservation;
use super::movement::{
    AccountFundPair, CashCategory, DESCRIPTION_CHARS_MAX, Movement, MovementDraft, REFERENCE_CHARS_MAX,
    VOUCHER_LINES_MAX, Voucher,
};
use super::purse::{FundPurpose, Purse};
use super::till::Till;
use crate::id::{AccountId, Entropy, MovementId};
use crate::money::Fen;
use crate::refusal::TextFieldError;
use crate::text;
use crate::time::{Day, Timestamp};

/// The cash book data needed to book one voucher.
#[derive(Clone, Debug)]
pub struct BookingContext {
    pub book: Cashbook,
    /// The book's cash and bank accounts (tills).
    pub tills: Vec<Till>,
    /// The book's funds (purses); must include all that the voucher refers to.
    pub purses: Vec<Purse>,
    /// The balances and reserved money; must cover all funds (purses) that the voucher takes money from.
    pub balances: Balances,
    /// The number of the book's last movement; 0 if it has none.
    pub last: i64,
    /// The movements that the voucher corrects or reverses, each with whether it is already reversed.
    pub named: Vec<(Movement, bool)>,
    /// The reservation (hold) that the voucher pays out.
    pub hold: Option<FundReservation>,
}

#[derive(Clone, Debug)]
pub struct BookedVoucher {
    /// The new movements. The `store` crate later links them to their matters.
    pub movements: Vec<Movement>,
    /// The reservation (hold) that the voucher paid out, in its final state.
    pub hold: Option<FundReservation>,
    /// The cash book's balances after the voucher is booked.
    pub balances: Balances,
}

/// Validates a voucher and creates its numbered movements. `by` is the account that books it.
pub fn book_voucher(
    ground: &BookingContext,
    voucher: &Voucher,
    (by, now, today): (Option<AccountId>, Timestamp, Day),
    chance: &mut dyn Entropy,
) -> Result<BookedVoucher, CashRefusal> {
    if !(1..=VOUCHER_LINES_MAX).contains(&voucher.lines.len()) {
        return Err(CashRefusal::TooMany { max: VOUCHER_LINES_MAX });
    }
    ground.book.check_booking_day(voucher.day, today)?;
    let mut balances = ground.balances.clone();
    let hold = ground.hold.as_ref().map(|hold| close_reservation(ground, hold, voucher, today)).transpose()?;
    if let Some(hold) = &hold {
        balances.add_reserved_change(hold.purse, Fen::new(hold.amount.as_i64().saturating_neg()));
    }
    let first = ground.last.saturating_add(1);
    let mut movements: Vec<Movement> = Vec::with_capacity(voucher.lines.len());
    for (number, line) in (first..).zip(&voucher.lines) {
        validate_movement_draft(line)?;
        let ends = [line.from, line.to].into_iter().flatten().map(|cell| require_fund_earmark(ground, cell));
        let earmarks = ends.collect::<Result<Vec<_>, _>>()?;
        check_corrected_or_reversed_refs(ground, line, voucher.day, &movements)?;
        let movement = Movement {
            id: MovementId::generate(now, chance),
            cashbook: ground.book.id,
            number,
            voucher: first,
            day: voucher.day,
            amount: line.amount,
            from: line.from,
            to: line.to,
            item: line.item,
            cause: line.cause,
            project: line.project.or_else(|| earmarks.iter().find_map(|one| one.project())),
            facility: line.facility.or_else(|| earmarks.iter().find_map(|one| one.facility())),
            matter: None,
            words: text::parse_optional_line(line.words.as_deref().unwrap_or_default(), DESCRIPTION_CHARS_MAX)
                .map_err(TextFieldError::for_field("words"))?,
            reference: text::parse_optional_reference(
                line.reference.as_deref().unwrap_or_default(),
                REFERENCE_CHARS_MAX,
            )
            .map_err(TextFieldError::for_field("reference"))?,
            corrects: line.corrects,
            reverses: line.reverses,
            entered_by: by,
            recorded_at: now,
        };
        balances.apply_movement(&movement)?;
        movements.push(movement);
    }
    Ok(BookedVoucher { movements, hold, balances })
}

/// Closes a reservation (hold) with the amount that the voucher takes out of its fund (purse).
fn close_reservation(
    ground: &BookingContext,
    hold: &FundReservation,
    voucher: &Voucher,
    today: Day,
) -> Result<FundReservation, CashRefusal> {
    if hold.cashbook != ground.book.id {
        return Err(CashRefusal::Foreign);
    }
    let held = |end: Option<AccountFundPair>| end.is_some_and(|cell| cell.purse == hold.purse);
    let taken = voucher.lines.iter().filter(|line| held(line.from) && !held(line.to));
    hold.close_with_paid_amount(Fen::new(taken.map(|line| line.amount.as_i64()).fold(0, i64::saturating_add)), today)
}

fn validate_movement_draft(line: &MovementDraft) -> Result<(), CashRefusal> {
    if line.amount <= Fen::default() || line.amount > Fen::MAX {
        return Err(CashRefusal::Amount);
    }
    let fits = match (line.from, line.to) {
        (None, None) => false,
        (Some(from), Some(to)) => {
            line.item == CashCategory::Transfer && (from.till == to.till) != (from.purse == to.purse)
        }
        _ => line.item != CashCategory::Transfer,
    };
    if fits { Ok(()) } else { Err(CashRefusal::Ends) }
}

/// Returns the earmark of a cell's fund (purse). Fails unless the cell belongs to an open account (till) of this book.
fn require_fund_earmark(ground: &BookingContext, cell: AccountFundPair) -> Result<FundPurpose, CashRefusal> {
    let book = ground.book.id;
    let till = ground.tills.iter().find(|one| one.id == cell.till && one.cashbook == book);
    let purse = ground.purses.iter().find(|one| one.id == cell.purse && one.cashbook == book);
    let (till, purse) = till.zip(purse).ok_or(CashRefusal::Foreign)?;
    if till.is_open() { Ok(purse.earmark) } else { Err(CashRefusal::TillClosed) }
}

/// Checks the movements that a line corrects or reverses. `before` are the voucher's earlier lines.
fn check_corrected_or_reversed_refs(
    ground: &BookingContext,
    line: &MovementDraft,
    day: Day,
    before: &[Movement],
) -> Result<(), CashRefusal> {
    for id in [line.corrects, line.reverses].into_iter().flatten() {
        let found = ground.named.iter().find(|(old, _)| old.id == id && old.cashbook == ground.book.id);
        let (old, reversed) = found.ok_or(CashRefusal::Foreign)?;
        if *reversed || before.iter().any(|one| one.reverses == Some(id)) {
            return Err(CashRefusal::Reversed);
        }
        if old.reverses.is_some() {
            return Err(CashRefusal::OfReversal);
        }
        if day < old.day {
            return Err(CashRefusal::BeforeOpening { day: old.day });
        }
        let bare = MovementDraft { words: None, reference: None, ..line.clone() };
        if line.reverses == Some(id) && bare != old.draft_reversal() {
            return Err(CashRefusal::Ends);
        }
    }
    Ok(())
}
