//! Storage of month ends, and the operations that reconcile, close and check a month.

pub mod disclosure;
pub mod known;
pub mod sheet;
pub mod status;

use super::{balance, purse, sums, till};
use crate::entity::{self, Entity, entity_table};
use crate::{Error, FromRow, Result, RowReader, Tx, UnitOfWork, args, sql};
use accounting::month_end::comparison::{
    self, AccountReconciliation, AccountReconciliationInput, GAP_SEARCH_MOVEMENTS_MAX, MATCHED_MOVEMENTS_MAX,
};
use accounting::month_end::difference::ExplainedDifference;
use accounting::month_end::{
    self as law, AccountStatement, MissingBankLineForm, MonthClosing, MonthEnd, MonthEndRefusal, MonthEndTotals,
    SupervisionCheck, SupervisionVerdict, bank_line,
};
use civic::cash::Month;
use civic::cash::agency_list::AgencyList;
use civic::cash::balance::Balances;
use civic::cash::cashbook::Cashbook;
use civic::cash::movement::{AccountFundPair, CashCategory, Movement, Voucher};
use civic::cash::purse::FundPurpose;
use civic::cash::till::Till;
use civic::id::{CashbookId, MonthEndId, TillId};
use civic::money::Fen;
use civic::record::AuditVerb;
use civic::time::{Day, Timestamp};
use civic::token::StrEnum;

/// The result of a month-end operation that the rules may refuse. A refusal happens before the first write.
pub type MonthEndResult<T> = Result<std::result::Result<T, Vec<MonthEndRefusal>>>;

entity_table! {
    MonthEnd in "month_end", |row, one| {
        id: fixed,
        cashbook: fixed "cashbook_id",
        village: fixed "place_id",
        month: fixed,
        state: mutable as token,
        closing: {
            on: mutable "closed_on" -> Option<Day> = one.closing.map(|it| it.on),
            by: mutable "closed_by" = one.closing.and_then(|it| it.by),
            opening_fen: mutable -> Option<Fen> = one.closing.map(|it| it.totals.opening),
            came_fen: mutable -> Option<Fen> = one.closing.map(|it| it.totals.came),
            went_fen: mutable -> Option<Fen> = one.closing.map(|it| it.totals.went),
            closing_fen: mutable -> Option<Fen> = one.closing.map(|it| it.totals.closing),
            movements: mutable -> Option<i64> = one.closing.map(|it| it.totals.movements),
            withheld: mutable -> Option<i64> = one.closing.and_then(|it| Some(it.totals.withheld?.0)),
            withheld_came_fen: mutable -> Option<Fen> = one.closing.and_then(|it| Some(it.totals.withheld?.1)),
            withheld_went_fen: mutable -> Option<Fen> = one.closing.and_then(|it| Some(it.totals.withheld?.2)),
        } => on.map(|on| MonthClosing {
            on, by,
            totals: MonthEndTotals {
                opening: opening_fen.unwrap_or_default(),
                came: came_fen.unwrap_or_default(),
                went: went_fen.unwrap_or_default(),
                closing: closing_fen.unwrap_or_default(),
                movements: movements.unwrap_or_default(),
                withheld: withheld.map(|count| (count, withheld_came_fen.unwrap_or_default(), withheld_went_fen.unwrap_or_default())),
            },
        }),
        check: {
            on: mutable "checked_on" -> Option<Day> = one.check.as_ref().map(|it| it.on),
            by: mutable "checked_by" = one.check.as_ref().and_then(|it| it.by),
            verdict: mutable as token_or_none = one.check.as_ref().map(|it| it.verdict.as_str()),
            remark: mutable = one.check.as_ref().and_then(|it| it.remark.as_deref()),
        } => on.zip(verdict).map(|(on, verdict)| SupervisionCheck { on, by, verdict, remark }),
        version: fixed,
        pairs: { pairs: mutable -> String = one.serialise_pairs(), } => serde_json::from_str(&pairs).map_err(|_| row.corrupt_error())?,
        review: {
            on: mutable "reviewed_on" -> Option<Day> = one.review.as_ref().map(|it| it.on),
            role: mutable "review_post" as token_or_none = one.review.as_ref().map(|it| it.role.as_str()),
            finding: mutable "review" = one.review.as_ref().map(|it| it.finding.as_str()),
        } => on.zip(role).zip(finding).map(|((on, role), finding)| law::review::OfficeReview { on, role, finding }),
        agency: {
            opening: mutable "agency_opening_fen" -> Option<Fen> = one.agency.as_ref().map(|list| list.opening),
            lines: mutable "agency_lines" -> String = one.agency.as_ref().map(AgencyList::format_lines).unwrap_or_default(),
            confirmed_on: mutable "agency_confirmed_on" = one.agency.as_ref().and_then(|list| list.confirmed_on),
            tied_on: mutable "agency_tied_on" = one.agency.as_ref().and_then(|list| list.tied_on),
            gap: mutable "agency_gap_fen" = one.agency.as_ref().map(|list| list.gap).unwrap_or_default(),
            source: mutable "agency_source" as token_or_none = one.agency.as_ref().and_then(|list| list.source).map(StrEnum::as_str),
            left_out: mutable "agency_left_out" -> String = one.agency.as_ref().map(|list| list.left_out.clone()).unwrap_or_default(),
        } => {
            let lines = AgencyList::parse_lines(&lines).ok_or_else(|| row.corrupt_error())?;
            opening.map(|opening| AgencyList { opening, lines, source, left_out, confirmed_on, tied_on, gap })
        },
        tills: {} => Vec::new(),
        differences: {} => Vec::new(),
    }
}

impl FromRow for AccountStatement {
    const TABLE: &'static str = "month_end_till";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let (till, balance, text): (_, _, String) = (row.get()?, row.get()?, row.get()?);
        Ok(Self { till, balance, lines: bank_line::parse_lines(&text).ok_or_else(|| row.corrupt_error())? })
    }
}

impl FromRow for ExplainedDifference {
    const TABLE: &'static str = "month_end_difference";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            till: row.get()?,
            kind: row.get_enum()?,
            amount: row.get()?,
            day: row.get()?,
            movement: row.get()?,
            name: row.get()?,
        })
    }
}

impl Entity for MonthEnd {
    type Id = MonthEndId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::insert(tx, self, &[])?;
        insert_statements_and_differences(tx, self)
    }

    fn change(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::update(tx, self)?;
        tx.execute(sql!("DELETE FROM month_end_till WHERE county_id = $1 AND month_end_id = $2"), args![self.id])?;
        tx.execute(
            sql!("DELETE FROM month_end_difference WHERE county_id = $1 AND month_end_id = $2"),
            args![self.id],
        )?;
        insert_statements_and_differences(tx, self)
    }

    fn load_children(self, tx: &mut Tx<'_>) -> Result<Self> {
        let tills = tx.fetch_all(
            sql!(
                "SELECT till_id, balance_fen, bank_lines FROM month_end_till WHERE county_id = $1 AND month_end_id = $2
                 ORDER BY till_id LIMIT 100"
            ),
            args![self.id],
        )?;
        let differences = tx.fetch_all(
            sql!(
                "SELECT till_id, kind, amount_fen, arose_on, movement_id, name FROM month_end_difference
                 WHERE county_id = $1 AND month_end_id = $2 ORDER BY position LIMIT 1000"
            ),
            args![self.id],
        )?;
        Ok(Self { tills, differences, ..self })
    }

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, verb: AuditVerb) -> Result<()> {
        // A new book's first month can block a disclosure, and a check can free it.
        let is_reconciling = self.closing.is_none() && verb != AuditVerb::Open;
        if is_reconciling { Ok(()) } else { disclosure::refresh_disclosure_tasks(uow.tx, self.village) }
    }
}

impl crate::wait::LoadWaitContext<MonthEnd> for Cashbook {
    fn load(tx: &mut Tx<'_>, end: &MonthEnd) -> Result<Self> {
        tx.get(end.cashbook)
    }
}

fn insert_statements_and_differences(tx: &mut Tx<'_>, end: &MonthEnd) -> Result<()> {
    for one in &end.tills {
        tx.execute(
            sql!(
                "INSERT INTO month_end_till (county_id, month_end_id, till_id, balance_fen, bank_lines) VALUES ($1, $2, $3, $4, $5)"
            ),
            args![end.id, one.till, one.balance, bank_line::serialise_lines(&one.lines)],
        )?;
    }
    for (position, one) in (1_i64..).zip(&end.differences) {
        tx.execute(
            sql!(
                "INSERT INTO month_end_difference (county_id, month_end_id, position, till_id, kind, amount_fen, arose_on, movement_id, name)
                 VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)"
            ),
            args![end.id, position, one.till, one.kind.as_str(), one.amount, one.day, one.movement, one.name.as_str()],
        )?;
    }
    Ok(())
}

/// Finds the closing record of one month, without its account statements and differences.
pub fn find_by_month(tx: &mut Tx<'_>, book: CashbookId, month: Month) -> Result<Option<MonthEnd>> {
    tx.fetch_optional(
        sql!(MonthEnd, "SELECT {} FROM month_end WHERE county_id = $1 AND cashbook_id = $2 AND month = $3"),
        args![book, month],
    )
}

/// Lists the month ends before `before`, newest first, without their account statements and differences.
pub fn list_by_book(tx: &mut Tx<'_>, book: CashbookId, before: Option<Month>, rows_max: u32) -> Result<Vec<MonthEnd>> {
    tx.fetch_all(
        sql!(
            MonthEnd,
            "SELECT {} FROM month_end WHERE county_id = $1 AND cashbook_id = $2 AND month < $3 ORDER BY month DESC LIMIT $4"
        ),
        args![book, before.map_or_else(|| "9999".to_owned(), |month| month.to_string()), rows_max],
    )
}

/// Finds the previous month's `MonthEnd` with its account statements and differences, if the book existed then.
pub fn find_previous(tx: &mut Tx<'_>, end: &MonthEnd) -> Result<Option<MonthEnd>> {
    find_by_month(tx, end.cashbook, end.month.previous())?.map(|one| one.load_children(tx)).transpose()
}

/// Creates the month end for a book's first open month if it is missing. Runs as a cascade of every write to a book.
pub(super) fn create_open_month_end_if_missing(uow: &mut UnitOfWork<'_, '_>, book: &Cashbook) -> Result<()> {
    if find_by_month(uow.tx, book.id, book.first_open_month())?.is_some() {
        return Ok(());
    }
    let next = law::start_month_end(uow.new_id(), book);
    uow.insert(&next, AuditVerb::Open)
}

/// Reconciles all of the cash book's accounts, or `only` one. Loads the transactions of one account at a time.
fn reconcile_accounts(
    tx: &mut Tx<'_>,
    end: &MonthEnd,
    only: Option<TillId>,
) -> Result<(Vec<AccountReconciliation>, Balances)> {
    let (book, balances) = (tx.get(end.cashbook)?, balance::load_at_month_end(tx, end.cashbook, end.month)?);
    let earlier = find_previous(tx, end)?.map(|one| one.differences).unwrap_or_default();
    let mut all = Vec::new();
    for till in till::list_by_book(tx, book.id)?.into_iter().filter(|till| only.is_none_or(|id| id == till.id)) {
        let exported = end.statement_for_account(till.id).is_some_and(|one| !one.lines.is_empty());
        let mut movements: Vec<Movement> = tx.fetch_all(
            sql!(
                Movement,
                "SELECT {} FROM movement WHERE county_id = $1 AND cashbook_id = $2 AND month = $3
                     AND (from_till_id = $4 OR to_till_id = $4) ORDER BY number DESC LIMIT $5"
            ),
            args![
                book.id,
                end.month,
                till.id,
                if exported { MATCHED_MOVEMENTS_MAX + 1 } else { GAP_SEARCH_MOVEMENTS_MAX }
            ],
        )?;
        movements.reverse();
        let carried = earlier.iter().filter(|one| one.till == till.id).cloned().collect();
        let ground = AccountReconciliationInput {
            balance: balances.account_balance(till.id),
            till,
            movements,
            carried,
            opened_on: book.opened_on,
        };
        all.push(comparison::reconcile_account(end, &ground));
    }
    Ok((all, balances))
}

/// Reconciles every account of the cash book. `end` must be loaded with its statements and differences.
pub fn reconcile_all_accounts(tx: &mut Tx<'_>, end: &MonthEnd) -> Result<Vec<AccountReconciliation>> {
    Ok(reconcile_accounts(tx, end, None)?.0)
}

/// Reconciles one account; `Error::Missing` if it belongs to another cash book. `end` must be loaded with its
/// statements and differences.
pub fn reconcile_one_account(tx: &mut Tx<'_>, end: &MonthEnd, till: TillId) -> Result<AccountReconciliation> {
    reconcile_accounts(tx, end, Some(till))?.0.pop().ok_or(Error::Missing)
}

/// Books a bank transaction that is missing from the cash book, into the fund for the organisation's own money.
pub fn book_missing_bank_transaction(
    uow: &mut UnitOfWork<'_, '_>,
    id: MonthEndId,
    till: TillId,
    typed: &MissingBankLineForm,
) -> MonthEndResult<()> {
    let end = uow.get(id)?;
    let found = reconcile_one_account(uow.tx, &end, till)?;
    let own = purse::find_fund_by_earmark(uow.tx, end.cashbook, FundPurpose::Own)?.ok_or(Error::Missing)?;
    let (next, draft) = match end.draft_missing_bank_line(&found, AccountFundPair { till, purse: own.id }, typed) {
        Ok(made) => made,
        Err(refusals) => return Ok(Err(refusals)),
    };
    let fees = sums::sum_by_months(uow.tx, end.cashbook, end.month, end.month)?.category_total(CashCategory::BankFee);
    if draft.item == CashCategory::BankFee
        && fees.as_i64().saturating_add(draft.amount.as_i64()) > law::BANK_FEE_WITHOUT_BILL_FEN_MAX.as_i64()
    {
        return Ok(Err(vec![MonthEndRefusal::Fee]));
    }
    if let Err(refusal) = super::book_voucher(uow, &Voucher::from_single_movement(end.cashbook, typed.day, draft))? {
        return Ok(Err(vec![refusal.into()]));
    }
    if next != end {
        uow.update(&next, AuditVerb::Change)?;
    }
    Ok(Ok(()))
}

/// The book's balance before the month's income and spending.
pub fn load_opening(tx: &mut Tx<'_>, end: &MonthEnd) -> Result<Fen> {
    let closing = balance::load_at_month_end(tx, end.cashbook, end.month)?.total();
    Ok(MonthEndTotals::from_sums(&sums::sum_by_months(tx, end.cashbook, end.month, end.month)?, closing).opening)
}

pub fn list_movements(tx: &mut Tx<'_>, end: &MonthEnd) -> Result<Vec<Movement>> {
    tx.fetch_whole(
        sql!(Movement, "SELECT {} FROM movement WHERE county_id = $1 AND cashbook_id = $2 AND month = $3 ORDER BY number LIMIT 100000"),
        args![end.cashbook, end.month],
    )
}

/// Closes a month, with totals summed by the database.
pub fn close_month(uow: &mut UnitOfWork<'_, '_>, end: &MonthEnd) -> MonthEndResult<MonthEnd> {
    let book = uow.get(end.cashbook)?;
    let (tills, balances) = reconcile_accounts(uow.tx, end, None)?;
    let totals =
        MonthEndTotals::from_sums(&sums::sum_by_months(uow.tx, book.id, end.month, end.month)?, balances.total());
    let (closed, book) = match end.close(&book, &tills, MonthClosing { on: uow.today, by: uow.actor.account, totals }) {
        Ok(made) => made,
        Err(refusals) => return Ok(Err(refusals)),
    };
    let closed = uow.update(&closed, AuditVerb::Close)?;
    uow.update(&book, AuditVerb::Close)?;
    crate::wait::refresh_child_pending_tasks::<MonthEnd>(
        uow.tx,
        sql!("SELECT id FROM month_end WHERE county_id = $1 AND cashbook_id = $2 ORDER BY month DESC LIMIT 3"),
        book.id,
    )?;
    Ok(Ok(closed))
}

/// Closes a cash book's first open month as if the bank statement and cash count matched it. Only for generated demo
/// and benchmark data.
pub fn close_month_for_generated_data(uow: &mut UnitOfWork<'_, '_>, book: CashbookId) -> MonthEndResult<MonthEnd> {
    let month = uow.get(book)?.first_open_month();
    let mut end = find_by_month(uow.tx, book, month)?.ok_or(Error::Missing)?;
    let balances = balance::load_at_month_end(uow.tx, book, month)?;
    let stated = |till: &Till| AccountStatement {
        till: till.id,
        balance: Some(balances.account_balance(till.id)),
        lines: Vec::new(),
    };
    end.tills = till::list_by_book(uow.tx, book)?.iter().map(stated).collect();
    end.tills.sort_by_key(|one| one.till);
    close_month(uow, &end)
}

/// Records the acting user's verdict on a closed month.
pub fn record_supervision_verdict(
    uow: &mut UnitOfWork<'_, '_>,
    id: MonthEndId,
    verdict: SupervisionVerdict,
    remark: &str,
) -> MonthEndResult<MonthEnd> {
    let end = uow.get(id)?;
    let book = uow.get(end.cashbook)?;
    let check = SupervisionCheck { on: uow.today, by: uow.actor.account, verdict, remark: Some(remark.to_owned()) };
    match end.record_supervision_verdict(&book, check) {
        Ok(checked) => uow.update(&checked, AuditVerb::Confirm).map(Ok),
        Err(refusal) => Ok(Err(vec![refusal])),
    }
}
