//! Benchmarks the cash book: durable payments out of one fund (purse), against the same rows inserted in batches.

use super::load::{LoadStats, instant_now};
use super::table::{BaselineComparison, BenchReport, pick_median};
use super::{HTTP_TO_DIRECT_WRITE_RATIO_MIN, LoadDurationAndRounds};
use anyhow::{Context, Result, anyhow};
use civic::cash::cashbook::LegalBody;
use civic::cash::movement::{
    AccountFundPair, CashCategory, Movement, MovementCause, MovementCauseKind, MovementDraft, Voucher,
};
use civic::cash::purse::FundPurpose;
use civic::id::{CashbookId, PlaceId};
use civic::money::Fen;
use civic::people::standing::StaffRole;
use civic::record::{Actor, AuditVerb};
use civic::time::Day;
use std::time::Duration;
use store::cash::{BookingResult, cashbook, movement, purse};
use store::people::county::County;
use store::people::{place, standing};
use store::{Db, Error, UnitOfWork};

/// The numbers of concurrent writers to measure. The baseline commits the same number of rows per transaction.
const CONCURRENT_WRITER_COUNTS: [usize; 3] = [1, 8, 64];
/// The maximum number of villages listed for one county.
const VILLAGES_MAX: u32 = 1000;

/// A cash book for the benchmark, with the account and fund (`cell`) that hold its own money, and its bookkeeper
/// (`actor`).
#[derive(Clone, Copy)]
pub struct BenchCashbook {
    pub id: CashbookId,
    pub cell: AccountFundPair,
    pub actor: Actor,
}

impl BenchCashbook {
    /// Drafts a payment like that of a bill: with a description, a reference and a cause.
    pub fn draft_payment(self, uow: &mut UnitOfWork<'_, '_>, fen: i64) -> MovementDraft {
        let cause: civic::id::MovementId = uow.new_id();
        MovementDraft {
            words: Some("水泥22吨，西巷路面用".to_owned()),
            reference: Some(cause.to_string()),
            ..MovementDraft::new_outgoing(
                self.cell,
                Fen::new(fen),
                CashCategory::Works,
                MovementCause::with_id(MovementCauseKind::Typed, cause),
            )
        }
    }
}

/// Turns a refusal into an error, because the bench expects none.
pub fn require_booking_accepted<T>(booked: BookingResult<T>) -> store::Result<T> {
    booked?.map_err(|refusal| Error::Engine { code: "refused".to_owned(), message: format!("{refusal:?}") })
}

/// The villages that have a committee but no cash book for `body`, each with a member of its committee.
pub fn list_villages_without_book(db: &Db, county: &County, body: LegalBody) -> Result<Vec<(PlaceId, Actor)>> {
    Ok(installation::write_as_operator(db, county, move |uow| {
        let (root, mut found) = (place::get_root(uow.tx)?.id, Vec::new());
        for village in place::list_villages(uow.tx, root, uow.today, "", VILLAGES_MAX)? {
            let free = cashbook::list_by_village(uow.tx, village.id)?.iter().all(|book| book.body != body);
            let member =
                standing::list_by_place_and_role(uow.tx, village.id, StaffRole::Committee, 1)?.pop().filter(|_| free);
            found.extend(
                member.map(|one| (village.id, Actor { account: Some(one.account), role: Some(StaffRole::Committee) })),
            );
        }
        Ok(found)
    })?)
}

/// Opens a village's book from `day` on, or from today, with more money than the bench spends.
pub fn open_cash_book(
    db: &Db,
    county: &County,
    (village, actor): (PlaceId, Actor),
    body: LegalBody,
    day: Option<Day>,
) -> Result<BenchCashbook> {
    Ok(installation::write_as_operator(db, county, move |uow| {
        let (reporter, day) = (actor.account.ok_or(Error::Missing)?, day.unwrap_or(uow.today));
        let (book, till) =
            require_booking_accepted(cashbook::open(uow, village, body, reporter, day, ("农商银行", "6688")))?;
        let cell =
            AccountFundPair { till: till.id, purse: purse::get_or_create_fund(uow, book.id, FundPurpose::Own)?.id };
        let line = MovementDraft::new_incoming(
            cell,
            Fen::new(100_000_000_000),
            CashCategory::Opening,
            MovementCause::without_id(MovementCauseKind::Opening),
        );
        require_booking_accepted(store::cash::book_voucher(uow, &Voucher::from_single_movement(book.id, day, line)))?;
        Ok(BenchCashbook { id: book.id, cell, actor })
    })?)
}

/// Measures `many` concurrent writers. Each books one payment at a time and waits until it is durable.
fn measure_concurrent_payments(
    db: &Db,
    county: &County,
    book: BenchCashbook,
    many: usize,
    lasts: Duration,
) -> Result<LoadStats> {
    let began = instant_now();
    let person = || -> store::Result<usize> {
        let mut booked = 0;
        while began.elapsed() < lasts {
            installation::write_as_operator(db, county, move |uow| {
                uow.actor = book.actor;
                let voucher = Voucher::from_single_movement(book.id, uow.today, book.draft_payment(uow, 1));
                require_booking_accepted(store::cash::book_voucher(uow, &voucher)).map(drop)
            })?;
            booked += 1;
        }
        Ok(booked)
    };
    let mut rate = LoadStats::default();
    std::thread::scope(|scope| {
        for thread in (0..many).map(|_| scope.spawn(person)).collect::<Vec<_>>() {
            rate.answers += thread.join().map_err(|_| anyhow!("a person stopped"))??;
        }
        anyhow::Ok(())
    })?;
    rate.finish(began.elapsed());
    Ok(rate)
}

/// The baseline: inserts the same rows, `many` per commit, each movement with its audit log entry and salts. It checks
/// nothing and keeps no balance.
fn measure_batched_inserts(
    db: &Db,
    county: &County,
    book: BenchCashbook,
    many: usize,
    lasts: Duration,
) -> Result<LoadStats> {
    let last = db.read_blocking(county.id, move |tx| {
        movement::list_latest(tx, book.id, movement::MovementFilter::Book, None, 1)
    })?;
    let mut last = last.into_iter().next().context("the opening balance")?;
    let (began, mut rate) = (instant_now(), LoadStats::default());
    while began.elapsed() < lasts {
        last = installation::write_as_operator(db, county, move |uow| {
            uow.actor = book.actor;
            let mut one = last.clone();
            for _ in 0..many {
                let (MovementDraft { amount, from, to, item, cause, words, reference, .. }, number) =
                    (book.draft_payment(uow, 1), one.number + 1);
                let (id, entered_by) = (uow.new_id(), book.actor.account);
                one = Movement {
                    id,
                    number,
                    voucher: number,
                    amount,
                    from,
                    to,
                    item,
                    cause,
                    words,
                    reference,
                    entered_by,
                    ..one
                };
                uow.insert(&one, AuditVerb::Create)?;
            }
            Ok(one)
        })?;
        rate.answers += many;
    }
    rate.finish(began.elapsed());
    Ok(rate)
}

/// Measures concurrent payments from one fund against batched inserts, in a demo county. The cash book used for the
/// batched inserts fails verification afterwards.
pub fn measure_single_fund_contention(table: &mut BenchReport, db: &Db, times: LoadDurationAndRounds) -> Result<()> {
    let (county, body) = (installation::select_county(db, None)?, LegalBody::Collective);
    let mut free = list_villages_without_book(db, &county, body)?.into_iter();
    let mut next = || open_cash_book(db, &county, free.next().context("a village without a cash book")?, body, None);
    let (ours, baseline) = (next()?, next()?);
    for many in CONCURRENT_WRITER_COUNTS {
        let mut turns = Vec::new();
        for _ in 0..times.rounds {
            // A server's worker does this as tables grow (decision 0015), and none runs here.
            store::refresh_planner_statistics(db);
            let ours = measure_concurrent_payments(db, &county, ours, many, times.lasts)?;
            turns.push(BaselineComparison {
                ours,
                baseline: measure_batched_inserts(db, &county, baseline, many, times.lasts)?,
            });
        }
        table.report_ratio_against_goal(
            &format!("durable movements, {many} at once"),
            &pick_median(turns).context("no turn was measured")?,
            HTTP_TO_DIRECT_WRITE_RATIO_MIN,
        );
    }
    Ok(())
}
