//! Stores cash books, and finds the book that serves a thing.

use super::{BookingResult, purse};
use crate::entity::{Entity, entity_table};
use crate::{Result, RowWithExtraColumn, Tx, UnitOfWork, args, sql};
use civic::cash::serving::BookSubject;

use civic::cash::CashRefusal;
use civic::cash::cashbook::{Cashbook, LegalBody, SigningWay};
use civic::cash::movement::{AccountFundPair, Movement, Voucher};
use civic::cash::purse::FundPurpose;
use civic::cash::till::{self, CashOrBankKind, Till};
use civic::id::{AccountId, CashbookId, PlaceId};

use civic::money::{Fen, sum_amounts};
use civic::record::AuditVerb;
use civic::time::Day;
use civic::token::StrEnum;
use uuid::Uuid;

pub use super::project_opening::{
    ProjectOpeningInput, UnsettledProject, add_begun_project_to_book, add_project_to_book, list_unsettled_projects,
};

entity_table! {
    Cashbook in "cashbook", |row, one| {
        id: fixed,
        village: fixed "village_id",
        body: fixed as token,
        reporter: mutable "reporter_id",
        opened_on: fixed,
        closed: mutable "closed_month",
        created_at: fixed,
        version: fixed,
        cash_limit: mutable "cash_limit_fen",
        drawn: {
            amount: mutable "drawn_fen" -> Option<Fen> = one.drawn.map(|(amount, _)| amount),
            since: mutable "drawn_on" = one.drawn.map(|(_, since)| since),
        } => amount.zip(since),
        unchecked: {
            number: mutable "unchecked_number" -> Option<i64> = one.unchecked.map(|(number, _)| number),
            since: mutable "unchecked_on" = one.unchecked.map(|(_, since)| since),
        } => number.zip(since),
        signing: mutable "signing_way" as token,
        signing_since: mutable,
        ended_on: mutable,
    }
}

impl Entity for Cashbook {
    type Id = CashbookId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, verb: AuditVerb) -> Result<()> {
        if matches!(verb, AuditVerb::Create | AuditVerb::Open | AuditVerb::End) {
            crate::build::doorstep::refresh_bill_duties(uow.tx, self.village)?;
            super::rest::refresh_stopped_works(uow.tx, self.village)?;
        }

        // A late bill belongs to the first open month, so the way of signing that month decides whether a job owes one.
        if verb == AuditVerb::Close && self.signing_since == Some(self.first_open_month()) {
            crate::build::doorstep::refresh_bill_duties(uow.tx, self.village)?;
        }

        super::month_end::create_open_month_end_if_missing(uow, self)
    }
}

/// Where a new book's bills are signed. `None` until the county has said it.
pub fn find_county_signing(tx: &mut Tx<'_>) -> Result<Option<SigningWay>> {
    let (way,): (Option<String>,) = tx.fetch_one(sql!("SELECT signing_way FROM county WHERE id = $1"), &[])?;
    Ok(way.as_deref().and_then(SigningWay::parse))
}

pub fn set_county_signing(uow: &mut UnitOfWork<'_, '_>, way: SigningWay) -> Result<()> {
    uow.tx.execute_one(sql!("UPDATE county SET signing_way = $2 WHERE id = $1"), args![way.as_str()])?;

    let county = uow.tx.county();
    crate::people::county::record_settings_change(uow, county)
}

/// Whether no bill is unpaid, no open month has a movement, and no month awaits its check.
pub fn is_settled(tx: &mut Tx<'_>, book: &Cashbook) -> Result<bool> {
    let (is_busy,): (bool,) = tx.fetch_one(
        sql!(
            "SELECT EXISTS (SELECT 1 FROM movement WHERE county_id = $1 AND cashbook_id = $2 AND month >= $3)
                 OR EXISTS (SELECT 1 FROM bill WHERE county_id = $1 AND cashbook_id = $2 AND state IN ('signing', 'returned', 'approved'))
                 OR EXISTS (SELECT 1 FROM month_end WHERE county_id = $1 AND cashbook_id = $2 AND state = 'closed')
             FROM cashbook WHERE county_id = $1 AND id = $2"
        ),
        args![book.id, book.first_open_month()],
    )?;
    Ok(!is_busy)
}

/// Saves a book with the duties of its open month, as after its end.
pub fn save_with_duties(uow: &mut UnitOfWork<'_, '_>, book: &Cashbook) -> Result<()> {
    uow.update(book, if book.ended_on.is_some() { AuditVerb::End } else { AuditVerb::Open })?;

    let open = super::month_end::find_by_month(uow.tx, book.id, book.first_open_month())?;
    open.map_or(Ok(()), |month| crate::wait::refresh_pending_tasks(uow.tx, month.id))?;
    super::month_end::disclosure::refresh_disclosure_tasks(uow.tx, book.village)
}

/// Opens a cash book with its first bank account and the fund for the organisation's own money. `bank` is the account's
/// name and last four digits.
pub fn open(
    uow: &mut UnitOfWork<'_, '_>,
    village: PlaceId,
    body: LegalBody,
    reporter: AccountId,
    opened_on: Day,
    bank: (&str, &str),
) -> BookingResult<(Cashbook, Till)> {
    if list_by_village(uow.tx, village)?.iter().any(|other| other.body == body) {
        return Ok(Err(CashRefusal::HasBook));
    }
    let book = Cashbook {
        id: uow.new_id(),
        village,
        body,
        reporter,
        opened_on,
        closed: None,
        cash_limit: None,
        unchecked: None,
        drawn: None,
        signing: find_county_signing(uow.tx)?.unwrap_or(SigningWay::Here),
        signing_since: None,
        ended_on: None,
        created_at: uow.now,
        version: 1,
    };
    let ids = (uow.new_id(), book.id);
    let till = match book
        .check_booking_day(opened_on, uow.today)
        .and_then(|()| till::open_till(ids, CashOrBankKind::Bank, bank, &[]))
    {
        Ok(till) => till,
        Err(refusal) => return Ok(Err(refusal)),
    };
    uow.insert(&book, AuditVerb::Create)?;
    uow.insert(&till, AuditVerb::Create)?;
    purse::get_or_create_fund(uow, book.id, FundPurpose::Own)?;
    Ok(Ok((book, till)))
}

/// Books a voucher that was typed or imported. Cash that it draws from the bank must keep the book's limit.
/// After a refusal the caller must roll back.
pub fn book_typed_voucher(uow: &mut UnitOfWork<'_, '_>, voucher: &Voucher) -> BookingResult<Vec<Movement>> {
    let has_transfer = voucher.lines.iter().any(|line| line.from.is_some() && line.to.is_some());
    let mut boxes = if has_transfer { super::till::list_by_book(uow.tx, voucher.cashbook)? } else { Vec::new() };
    boxes.retain(|one| one.kind == CashOrBankKind::CashBox);
    let is_box = |end: Option<AccountFundPair>| end.map(|cell| boxes.iter().any(|one| one.id == cell.till));
    let drawn = sum_amounts(
        voucher
            .lines
            .iter()
            .filter(|line| (is_box(line.from), is_box(line.to)) == (Some(false), Some(true)))
            .map(|line| line.amount),
    );
    if drawn == Fen::default() {
        let booked = super::book_voucher(uow, voucher)?;
        if let Ok(movements) = &booked
            && has_transfer
        {
            super::unchecked::note_booked(uow, movements)?;
        }
        return Ok(booked);
    }
    let before = super::balance::load_current_balances(uow.tx, voucher.cashbook)?;
    let noted = uow.get(voucher.cashbook)?.draw_cash(
        drawn,
        sum_amounts(boxes.iter().map(|one| before.account_balance(one.id))),
        uow.today,
    );
    match (super::book_voucher(uow, voucher)?, noted) {
        (Ok(booked), Ok(book)) => uow.update(&book, AuditVerb::Change).map(|_| Ok(booked)),
        (Err(refusal), _) | (_, Err(refusal)) => Ok(Err(refusal)),
    }
}

/// Its own two, and those of the villages that joined it.
pub const BOOKS_PER_VILLAGE_MAX: u32 = 100;

/// The books that a village opened. The committee's comes first.
pub fn list_by_village(tx: &mut Tx<'_>, village: PlaceId) -> Result<Vec<Cashbook>> {
    tx.fetch_all(
        sql!(Cashbook, "SELECT {} FROM cashbook WHERE county_id = $1 AND village_id = $2 ORDER BY body DESC LIMIT 2"),
        args![village],
    )
}

/// Finds the book that serves a place, small job, facility or project. Without one, costs and final accounts are typed.
pub fn find_serving<'a>(tx: &mut Tx<'_>, subject: impl Into<BookSubject<'a>>) -> Result<Option<Cashbook>> {
    let subject = subject.into();
    let rows: Vec<RowWithExtraColumn<RowWithExtraColumn<Cashbook, PlaceId>, Option<CashbookId>>> = tx.fetch_all(
        sql!(
            Cashbook,
            "SELECT {b}, v.id, COALESCE((SELECT u.cashbook_id FROM purse u WHERE u.county_id = $1 AND u.subject = $2 ORDER BY u.id LIMIT 1),
                 (SELECT m.cashbook_id FROM movement m WHERE m.county_id = $1 AND m.project_id = $2 ORDER BY m.number LIMIT 1))
             FROM place p CROSS JOIN place v CROSS JOIN cashbook b WHERE p.county_id = $1 AND p.id = $3
                 AND v.county_id = $1 AND v.code = SUBSTR(p.code, 1, 12) AND v.village_id IS NOT DISTINCT FROM p.village_id
                 AND b.county_id = $1 AND b.village_id IN (v.id, p.village_id) LIMIT 10"
        ),
        args![subject.holder, subject.place],
    )?;
    let Some(&RowWithExtraColumn(RowWithExtraColumn(_, origin), holding)) = rows.first() else { return Ok(None) };
    let mut books = rows.into_iter().map(|row| row.0.0);

    if let Some(id) = holding {
        return books.find(|book| book.id == id).map_or_else(|| tx.get(id), Ok).map(Some);
    }

    let (own, successors) = books.partition(|book| book.village == origin);
    Ok(subject.choose_book(own, successors))
}

/// Whether `book` may take the subject's money.
pub fn serves<'a>(tx: &mut Tx<'_>, book: &Cashbook, subject: impl Into<BookSubject<'a>>) -> Result<bool> {
    Ok(find_serving(tx, subject.into().preferring(book.body))?.is_some_and(|serving| serving.id == book.id))
}

/// One page of the county's books, in the order of their ids.
pub fn list_page(tx: &mut Tx<'_>, after: Option<CashbookId>, rows_max: u32) -> Result<Vec<Cashbook>> {
    tx.fetch_all(
        sql!(Cashbook, "SELECT {} FROM cashbook WHERE county_id = $1 AND id > $2 ORDER BY id LIMIT $3"),
        args![after.map_or(Uuid::nil(), |id| id.uuid()), rows_max],
    )
}

/// One page of the books of a place and of the villages below it, each with its village's name, in the order of their ids.
pub fn list_within_place(
    tx: &mut Tx<'_>,
    place: PlaceId,
    after: Option<CashbookId>,
    rows_max: u32,
) -> Result<Vec<RowWithExtraColumn<Cashbook, String>>> {
    tx.fetch_all(
        sql!(
            Cashbook,
            "SELECT {b}, p.name FROM cashbook b JOIN place p ON p.county_id = b.county_id AND p.id = b.village_id
             WHERE b.county_id = $1 AND b.id > $3 AND (p.id = $2 OR p.village_id = $2 OR p.township_id = $2 OR p.root_id = $2) ORDER BY b.id LIMIT $4"
        ),
        args![place, after.map_or(Uuid::nil(), |id| id.uuid()), rows_max],
    )
}

/// The places for which `serves` holds, read at once for a list. Each says whether it was set up in the book's village.
pub fn list_served_places(tx: &mut Tx<'_>, book: &Cashbook) -> Result<Vec<(PlaceId, bool)>> {
    tx.fetch_whole(
        sql!(
            "SELECT p.id, SUBSTR(p.code, 1, 12) = o.code FROM place o CROSS JOIN place p WHERE o.county_id = $1 AND o.id = $2
             AND p.county_id = $1 AND p.village_id = o.village_id AND (SUBSTR(p.code, 1, 12) = o.code OR ($3 AND o.id = o.village_id
                 AND NOT EXISTS (SELECT 1 FROM place v CROSS JOIN cashbook b WHERE v.county_id = $1 AND v.code = SUBSTR(p.code, 1, 12)
                     AND v.village_id = p.village_id AND b.county_id = $1 AND b.village_id = v.id AND b.ended_on IS NULL))) LIMIT 1000"
        ),
        args![book.village, book.body == LegalBody::Committee],
    )
}
