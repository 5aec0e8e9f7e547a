//! The cases and invariants of the cash book, on a book in memory.

use super::balance::Balances;
use super::booking::{BookingContext, book_voucher};
use super::cashbook::{Cashbook, LegalBody};
use super::follow::{IncomingOrReturnedMoney, build_voucher_lines};
use super::hold::{FundReservation, FundReservationState};
use super::movement::{
    AccountFundPair, CashCategory, CategoryGroup, Movement, MovementCause, MovementCauseKind, MovementDraft, Voucher,
};
use super::purse::{FundKind, FundPurpose, Purse};
use super::sums::{MovementGroupSum, MovementSums};
use super::till::{self, CashOrBankKind};
use super::typed::{self, FundTransferReason, ManualMovementForm};
use super::{CashRefusal, Month};
use crate::id::{Entropy, Id};
use crate::money::Fen;
use crate::time::{Day, Timestamp};
use proptest::prelude::*;
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

const TYPED: MovementCause = MovementCause::without_id(MovementCauseKind::Typed);
const OWN: usize = 0;
const GIFTS: usize = 1;
const LEVY: usize = 2;

struct Counter(u64);

impl Entropy for Counter {
    fn fill(&mut self, bytes: &mut [u8]) {
        bytes.fill(0);
    }
    fn serial(&mut self) -> u64 {
        self.0 += 1;
        self.0
    }
}

fn id<T>(n: u128) -> Id<T> {
    Id::from(Uuid::from_u128(n))
}

fn day(text: &str) -> Day {
    Day::parse(text).unwrap()
}

fn yuan(text: &str) -> Fen {
    Fen::parse_yuan(text).unwrap()
}

fn form(amount: &str) -> ManualMovementForm<'_> {
    ManualMovementForm { amount, words: "记错了", reference: "" }
}

/// A book from 1 January 2026 with a bank account, a cash box and three purses. It does what the store does.
struct Kept {
    ground: BookingContext,
    journal: Vec<Movement>,
    holds: Vec<FundReservation>,
    today: Day,
    chance: Counter,
}

impl Kept {
    fn new() -> Self {
        let (opened_on, created_at) = (day("2026-01-01"), Timestamp::from_millis(0));
        let body = LegalBody::Committee;
        let book = Cashbook {
            id: id(1),
            village: id(2),
            body,
            reporter: id(3),
            cash_limit: None,
            unchecked: None,
            drawn: None,
            signing: super::cashbook::SigningWay::Here,
            signing_since: None,
            ended_on: None,
            opened_on,
            closed: None,
            created_at,
            version: 1,
        };
        let tills = vec![
            till::open_till((id(4), book.id), CashOrBankKind::Bank, ("农商银行", "６６８８"), &[]).unwrap(),
            till::open_till((id(5), book.id), CashOrBankKind::CashBox, ("钱箱", ""), &[]).unwrap(),
        ];
        let earmarks = [FundPurpose::Own, FundPurpose::Gifts(id(6)), FundPurpose::Levy(id(6))];
        let purses = (10..).zip(earmarks).map(|(n, earmark)| Purse { id: id(n), cashbook: book.id, earmark }).collect();
        let ground = BookingContext {
            book,
            tills,
            purses,
            balances: Balances::default(),
            last: 0,
            named: Vec::new(),
            hold: None,
        };
        Self { ground, journal: Vec::new(), holds: Vec::new(), today: day("2026-06-30"), chance: Counter(0) }
    }

    fn cell(&self, till: usize, purse: usize) -> AccountFundPair {
        AccountFundPair { till: self.ground.tills[till].id, purse: self.ground.purses[purse].id }
    }

    fn free(&self, purse: usize) -> Fen {
        self.ground.balances.unreserved_amount(self.ground.purses[purse].id)
    }

    fn voucher(&mut self, day: Day, lines: Vec<MovementDraft>, hold: Option<usize>) -> Result<Movement, CashRefusal> {
        let reversed = |old: &Movement| self.journal.iter().any(|one| one.reverses == Some(old.id));
        self.ground.named = self.journal.iter().map(|old| (old.clone(), reversed(old))).collect();
        self.ground.hold = hold.map(|at| self.holds[at].clone());
        let voucher =
            Voucher { cashbook: self.ground.book.id, day, lines, hold: self.ground.hold.as_ref().map(|one| one.id) };
        let made =
            book_voucher(&self.ground, &voucher, (None, Timestamp::from_millis(0), self.today), &mut self.chance)?;
        if let Some((at, resolved)) = hold.zip(made.hold) {
            self.holds[at] = resolved;
        }
        self.ground.balances = made.balances;
        self.ground.last = made.movements.last().unwrap().number;
        self.journal.extend(made.movements.iter().cloned());
        Ok(made.movements[0].clone())
    }

    fn line(&mut self, on: &str, line: MovementDraft) -> Result<Movement, CashRefusal> {
        self.voucher(day(on), vec![line], None)
    }

    fn put_in(&mut self, on: &str, purse: usize, amount: &str) -> Result<Movement, CashRefusal> {
        self.line(on, MovementDraft::new_incoming(self.cell(0, purse), yuan(amount), CashCategory::OtherIncome, TYPED))
    }

    fn payment(&self, purse: usize, amount: &str) -> MovementDraft {
        MovementDraft::new_outgoing(self.cell(0, purse), yuan(amount), CashCategory::Works, TYPED)
    }

    fn pay(&mut self, on: &str, purse: usize, amount: &str) -> Result<Movement, CashRefusal> {
        self.line(on, self.payment(purse, amount))
    }

    fn reserve(&mut self, purse: usize, amount: Fen) -> Result<usize, CashRefusal> {
        let (purse, cashbook) = (self.ground.purses[purse].id, self.ground.book.id);
        self.ground.balances.reserve_money(purse, amount)?;
        let (held_on, state, paid) = (self.today, FundReservationState::Open, Fen::default());
        self.holds.push(FundReservation {
            id: id(99),
            cashbook,
            purse,
            amount,
            cause: TYPED,
            held_on,
            state,
            paid,
            resolved_on: None,
            version: 1,
        });
        Ok(self.holds.len() - 1)
    }

    fn close(&mut self) -> Result<(), CashRefusal> {
        self.ground.book = self.ground.book.close_month(self.ground.book.first_open_month(), self.today)?;
        Ok(())
    }

    fn sums(&self, wanted: impl Fn(&Movement) -> bool) -> MovementSums {
        let kind = |end: Option<AccountFundPair>| {
            Some(self.ground.purses.iter().find(|one| Some(one.id) == end.map(|cell| cell.purse))?.earmark.kind())
        };
        let sum = |one: &Movement| MovementGroupSum {
            item: one.item,
            cause: one.cause.kind,
            from: kind(one.from),
            to: kind(one.to),
            amount: one.amount,
            count: 1,
        };
        MovementSums(self.journal.iter().filter(|one| wanted(one)).map(sum).collect())
    }

    /// Every account at the end of a day, added up from the journal alone. `None` is the outside.
    fn accounts(&self, until: Day) -> BTreeMap<Option<AccountFundPair>, i64> {
        let mut accounts = BTreeMap::new();
        for one in self.journal.iter().filter(|one| one.day <= until) {
            *accounts.entry(one.from).or_default() -= one.amount.as_i64();
            *accounts.entry(one.to).or_default() += one.amount.as_i64();
        }
        accounts
    }
}

#[test]
fn a_row_is_the_bank_balance_and_a_column_is_what_is_left_for_a_purpose() {
    let mut kept = Kept::new();
    kept.put_in("2026-03-01", LEVY, "3万").unwrap();
    kept.put_in("2026-03-02", GIFTS, "20,000元").unwrap();
    let paid = kept.pay("2026-03-03", LEVY, "１２０００").unwrap();
    assert_eq!((paid.number, paid.project), (3, Some(id(6))));
    assert_eq!(kept.ground.balances.account_balance(kept.cell(0, OWN).till), yuan("38000"));
    assert_eq!([kept.free(LEVY), kept.free(GIFTS)], [yuan("18000"), yuan("20000")]);
    assert_eq!(kept.pay("2026-03-04", LEVY, "18000.01"), Err(CashRefusal::PurseShort { free: yuan("18000") }));
    let sums = kept.sums(|_| true);
    assert_eq!(
        [sums.income_of_fund_kind(FundKind::Levy), sums.spending_of_fund_kind(FundKind::Levy)],
        [yuan("30000"), yuan("12000")]
    );
}

#[test]
fn held_money_is_not_promised_twice_and_paying_less_frees_the_rest() {
    let mut kept = Kept::new();
    kept.put_in("2026-03-01", OWN, "10000").unwrap();
    let hold = kept.reserve(OWN, yuan("8000")).unwrap();
    assert_eq!(kept.reserve(OWN, yuan("3000")), Err(CashRefusal::PurseShort { free: yuan("2000") }));
    let pay = |kept: &mut Kept, amount| kept.voucher(kept.today, vec![kept.payment(OWN, amount)], Some(hold));
    assert_eq!(pay(&mut kept, "8000.01"), Err(CashRefusal::OverHold { held: yuan("8000") }));
    let paid = pay(&mut kept, "7600").unwrap();
    assert_eq!(kept.free(OWN), yuan("2400"));
    assert_eq!(pay(&mut kept, "400"), Err(CashRefusal::HoldResolved));
    // Paid, taken back and paid again is paid once.
    let mirror = kept.line("2026-06-30", paid.draft_reversal()).unwrap();
    assert_eq!(kept.line("2026-06-30", paid.draft_reversal()), Err(CashRefusal::Reversed));
    assert_eq!(kept.line("2026-06-30", mirror.draft_reversal()), Err(CashRefusal::OfReversal));
    kept.pay("2026-06-30", OWN, "7600").unwrap();
    assert_eq!(
        [kept.free(OWN), kept.sums(|_| true).category_group_total(CategoryGroup::Spending)],
        [yuan("2400"), yuan("7600")]
    );
}

#[test]
fn a_mistake_of_a_closed_month_is_corrected_in_the_open_one() {
    let mut kept = Kept::new();
    kept.put_in("2026-03-01", LEVY, "1000").unwrap();
    kept.put_in("2026-03-01", GIFTS, "1000").unwrap();
    let old = kept.pay("2026-03-09", GIFTS, "520").unwrap();
    (0..3).for_each(|_| kept.close().unwrap());
    let (march, bank) = (kept.accounts(day("2026-03-31")), kept.cell(0, OWN).till);
    let purses = kept.ground.purses.clone();
    let moved = |amount, (from, to): (usize, usize), because| {
        typed::draft_fund_transfer(&form(amount), bank, (&purses[from], &purses[to]), because)
    };
    let mistake = FundTransferReason::Mistake { old: &old, naming: &[] };
    assert_eq!(
        moved("520", (LEVY, GIFTS), FundTransferReason::Choice { accounted: true }),
        Err(vec![CashRefusal::Earmarked])
    );
    assert_eq!(
        moved("520", (GIFTS, OWN), FundTransferReason::Choice { accounted: false }),
        Err(vec![CashRefusal::Earmarked])
    );
    assert!(moved("480", (GIFTS, OWN), FundTransferReason::Choice { accounted: true }).is_ok());
    assert_eq!(moved("520", (GIFTS, LEVY), mistake), Err(vec![CashRefusal::NoMovement]));
    assert_eq!(moved("520.01", (LEVY, GIFTS), mistake), Err(vec![CashRefusal::OverCorrected { left: yuan("520") }]));
    let draft = moved("520", (LEVY, GIFTS), mistake).unwrap();
    assert_eq!(kept.line("2026-03-31", draft.clone()), Err(CashRefusal::Closed { month: Month::from_day(old.day) }));
    let correction = [kept.line("2026-04-01", draft).unwrap()];
    assert_eq!(correction[0].corrects, Some(old.id));
    assert_eq!(
        [kept.free(LEVY), kept.free(GIFTS), kept.ground.balances.account_balance(bank)],
        [yuan("480"), yuan("1000"), yuan("1480")]
    );
    assert_eq!(kept.accounts(day("2026-03-31")), march);
    let again = moved("1", (LEVY, GIFTS), FundTransferReason::Mistake { old: &old, naming: &correction });
    assert_eq!(again, Err(vec![CashRefusal::OverCorrected { left: Fen::default() }]));
}

#[test]
fn a_correction_neither_charges_a_project_for_other_spending_nor_takes_its_income() {
    let mut kept = Kept::new();
    let rent = kept.put_in("2026-03-01", OWN, "1000").unwrap();
    let gift = kept.put_in("2026-03-01", GIFTS, "1000").unwrap();
    let [running, of_another, of_this] = [None, Some(id(7)), Some(id(6))]
        .map(|project| kept.line("2026-03-09", MovementDraft { project, ..kept.payment(OWN, "100") }).unwrap());
    let (bank, purses) = (kept.cell(0, OWN).till, &kept.ground.purses);
    let corrected = |old: &Movement, from: usize, to: usize| {
        let mistake = FundTransferReason::Mistake { old, naming: &[] };
        typed::draft_fund_transfer(&form("100"), bank, (&purses[from], &purses[to]), mistake).map(|draft| draft.project)
    };
    assert_eq!(corrected(&of_this, GIFTS, OWN), Ok(Some(id(6))));
    assert_eq!(corrected(&rent, OWN, GIFTS), Ok(None));
    for old in [&running, &of_another, &gift] {
        assert_eq!(corrected(old, GIFTS, OWN), Err(vec![CashRefusal::NoMovement]), "movement {}", old.number);
    }
}

#[test]
fn money_cannot_be_spent_in_a_month_before_it_came() {
    let mut kept = Kept::new();
    kept.put_in("2026-02-10", OWN, "100").unwrap();
    kept.put_in("2026-04-01", OWN, "900").unwrap();
    assert_eq!(kept.pay("2026-03-31", OWN, "100.01"), Err(CashRefusal::CellShort { there: yuan("100") }));
    assert_eq!(kept.pay("2026-07-01", OWN, "1"), Err(CashRefusal::DayToCome));
    assert_eq!(kept.put_in("2025-12-31", OWN, "1"), Err(CashRefusal::BeforeOpening { day: day("2026-01-01") }));
    kept.pay("2026-03-31", OWN, "100").unwrap();
}

#[test]
fn a_gift_from_before_the_book_changes_no_till_and_own_money_makes_up_a_spent_one_that_goes_back() {
    let mut kept = Kept::new();
    let (own, gifts) = (kept.cell(0, OWN), kept.cell(0, GIFTS));
    kept.line("2026-01-01", MovementDraft::new_incoming(own, yuan("1000"), CashCategory::Opening, TYPED)).unwrap();
    let gift = IncomingOrReturnedMoney {
        cause: TYPED,
        item: CashCategory::Gift,
        amount: yuan("300"),
        day: day("2025-12-20"),
        leaves: false,
        account: "村里的账户",
        reference: None,
    };
    let follow = |kept: &mut Kept, event: IncomingOrReturnedMoney<'_>| {
        let BookingContext { book, tills, balances, .. } = &kept.ground;
        let (day, lines) = (
            book.clamp_to_open_period(event.day),
            build_voucher_lines(&event, book, tills, (gifts.purse, own.purse), balances),
        );
        kept.voucher(day, lines, None).map(|_| [kept.free(OWN), kept.free(GIFTS)])
    };
    assert_eq!(follow(&mut kept, gift), Ok([yuan("700"), yuan("300")]));
    kept.pay("2026-02-01", GIFTS, "250").unwrap();
    let back = IncomingOrReturnedMoney { day: day("2026-03-01"), leaves: true, ..gift };
    assert_eq!(follow(&mut kept, back), Ok([yuan("450"), Fen::default()]));
    // The gift was no income of this book, so only its return counts, as for a gift of an earlier year.
    assert_eq!(kept.sums(|_| true).category_total(CashCategory::Gift), Fen::new(-30_000));
    assert_eq!(
        follow(&mut kept, IncomingOrReturnedMoney { amount: yuan("451"), ..back }),
        Err(CashRefusal::PurseShort { free: yuan("450") })
    );
}

#[test]
fn months_are_read_and_have_their_ends() {
    for (text, last) in
        [("2026-02", "2026-02-28"), ("2028年2月", "2028-02-29"), ("2026/12", "2026-12-31"), ("2199-12", "2199-12-31")]
    {
        assert_eq!(Month::parse(text).map(Month::last_day), Some(day(last)), "{text}");
    }
    assert_eq!(["", "2026", "2026-13", "2026-03-01"].map(Month::parse), [None; 4]);
    assert_eq!(Month::from_day(day("2026-01-31")).previous().to_string(), "2025-12");
}

/// One step of a random history: its kind, two cells, an amount in fen, a day of the half year, and an earlier movement or hold.
type Step = (u8, (usize, usize), (usize, usize), i64, i32, usize);

fn take(
    kept: &mut Kept,
    (kind, (till, purse), (till_2, purse_2), fen, days, earlier): Step,
) -> Result<(), CashRefusal> {
    let (from, to, amount) = (kept.cell(till, purse), kept.cell(till_2, purse_2), Fen::new(fen));
    let day = kept.ground.book.opened_on.plus_days(days);
    let (out, moved) = (
        MovementDraft::new_outgoing(from, amount, CashCategory::Works, TYPED),
        MovementDraft::new_transfer(from, to, amount, TYPED),
    );
    let hold = earlier.checked_rem(kept.holds.len());
    match (kind, hold) {
        (0..=3, _) => {
            kept.voucher(day, vec![MovementDraft::new_incoming(to, amount, CashCategory::Rent, TYPED)], None).map(drop)
        }
        (4, _) => kept.voucher(day, vec![out], None).map(drop),
        (5, _) => kept.voucher(day, vec![moved], None).map(drop),
        (6, _) => kept.voucher(day, vec![moved, MovementDraft { from: Some(to), ..out }], None).map(drop),
        (7, _) => match earlier.checked_rem(kept.journal.len()) {
            Some(at) => kept.voucher(day, vec![kept.journal[at].draft_reversal()], None).map(drop),
            None => Ok(()),
        },
        (8, Some(at)) => {
            let from = Some(AccountFundPair { purse: kept.holds[at].purse, ..from });
            kept.voucher(day, vec![MovementDraft { from, ..out }], Some(at)).map(drop)
        }
        (9, Some(at)) => {
            kept.holds[at] = kept.holds[at].close_with_paid_amount(Fen::default(), kept.today)?;
            kept.ground.balances.add_reserved_change(kept.holds[at].purse, Fen::new(-kept.holds[at].amount.as_i64()));
            Ok(())
        }
        (10, _) if earlier % 4 == 0 => kept.close(),
        _ => kept.reserve(purse, amount).map(drop),
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn the_invariants_hold_after_every_step_of_any_history(
        steps in prop::collection::vec((0..12_u8, (0..2_usize, 0..3_usize), (0..2_usize, 0..3_usize), -1..400_i64, -3..185_i32, 0..1000_usize), 1..100),
    ) {
        let (mut kept, mut closed) = (Kept::new(), BTreeMap::new());
        for step in steps {
            let (journal, holds) = (kept.journal.clone(), kept.holds.clone());
            let taken = take(&mut kept, step);
            // Nothing is deleted or changed, and a refusal leaves no trace.
            prop_assert!(kept.journal.starts_with(&journal));
            prop_assert!(taken.is_ok() || (kept.journal == journal && kept.holds == holds));
            prop_assert!(holds.iter().zip(&kept.holds).all(|(before, now)| before.state == FundReservationState::Open || before == now));

            let (accounts, balances) = (kept.accounts(kept.today), &kept.ground.balances);
            prop_assert_eq!(balances.total().as_i64() + accounts.get(&None).copied().unwrap_or(0), 0);
            prop_assert!(accounts.iter().all(|(cell, sum)| cell.is_none_or(|cell| balances.account_and_fund_balance(cell).as_i64() == *sum)));
            prop_assert_eq!(kept.ground.tills.iter().map(|one| balances.account_balance(one.id).as_i64()).sum::<i64>(), balances.total().as_i64());
            let sums = kept.sums(|_| true);
            let total = |group| sums.category_group_total(group).as_i64();
            prop_assert_eq!(total(CategoryGroup::Income) - total(CategoryGroup::Spending), balances.total().as_i64());
            for purse in &kept.ground.purses {
                let open = kept.holds.iter().filter(|one| one.purse == purse.id && one.state == FundReservationState::Open);
                prop_assert_eq!(open.map(|one| one.amount.as_i64()).sum::<i64>(), balances.reserved_amount(purse.id).as_i64());
                prop_assert!(balances.unreserved_amount(purse.id).as_i64() >= 0);
            }
            for month in std::iter::successors(Month::parse("2026-01"), |month| Some(month.next())).take(6) {
                let end = kept.accounts(month.last_day());
                prop_assert!(end.iter().all(|(cell, sum)| cell.is_none() || *sum >= 0), "{month}");
                if Some(month) <= kept.ground.book.closed {
                    prop_assert_eq!(&*closed.entry(month).or_insert_with(|| end.clone()), &end);
                }
            }
        }
        let mut reversed = BTreeSet::new();
        for (number, one) in (1_i64..).zip(&kept.journal) {
            prop_assert!(one.number == number && one.amount.as_i64() > 0 && one.from != one.to);
            if let Some(old) = kept.journal.iter().find(|old| Some(old.id) == one.reverses) {
                prop_assert!(reversed.insert(old.id) && old.reverses.is_none());
                prop_assert_eq!((old.from, old.to, old.amount), (one.to, one.from, one.amount));
            }
        }
    }
}
