//! Imports a journal spreadsheet into a cash book. Rows already in the book are skipped, changed rows are rejected, and
//! new rows are booked only if the committee could also enter them by hand. Spending needs a bill, so it is never
//! imported.

use civic::build::import::{BilingualLabelLookup, CellReader};
use civic::cash::CashRefusal;
use civic::cash::booking::{self, BookingContext};
use civic::cash::movement::{AccountFundPair, CashCategory, Movement, MovementDraft, Voucher};
use civic::cash::purse::FundPurpose;
use civic::cash::till::CashOrBankKind;
use civic::cash::typed::{self, ManualMovementForm};
use civic::id::{Entropy, Id, PurseId, TillId};
use civic::money::Fen;
use civic::people::table::RowError;
use civic::time::{Day, Timestamp};
use std::collections::{BTreeMap, BTreeSet};
use table::{Column, Table, plain};

/// The columns of a journal, in export order. Each list of names starts with the Chinese and the English header.
pub const JOURNAL_COLUMNS: &[Column<'_>] = &[
    Column::optional(&["账内编号", "Book number"]),
    Column::needed(&["日期", "Day", "记账日期", "date"]),
    Column::optional(&["摘要", "Words", "事由", "说明"]),
    Column::needed(&["收支项目", "Item", "类别"]),
    Column::needed(&["收入", "In", "收入金额"]).once(),
    Column::optional(&["支出", "Out", "支出金额"]).once(),
    Column::optional(&["账内调转", "Moved"]).once(),
    Column::optional(&["存放处", "Till"]),
    Column::optional(&["专款", "Purse"]),
    Column::optional(&["转入存放处", "To till"]),
    Column::optional(&["转入专款", "To purse"]),
    Column::optional(&["凭据号", "Reference", "收据号"]),
    Column::optional(&["所属工程", "Project"]),
    Column::optional(&["来由", "Cause"]),
    Column::optional(&["余额", "Balance"]),
];
const COL_MOVEMENT_NUMBER: usize = 0;
const COL_DAY: usize = 1;
const COL_DESCRIPTION: usize = 2;
const COL_CATEGORY: usize = 3;
/// The columns for money in, money out, and internal transfers.
pub const AMOUNT_COLUMNS: [usize; 3] = [4, 5, 6];
const ACCOUNT_AND_FUND_COLUMNS: [usize; 4] = [7, 8, 9, 10];
const COL_REFERENCE: usize = 11;
/// The column of the running balance. An import does not read it.
pub const COL_BALANCE: usize = 14;

/// The maximum number of new cash book entries (movements) in one import.
pub const NEW_MOVEMENTS_MAX: usize = 300;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct JournalRow {
    /// The row number in the table.
    pub row: usize,
    pub number: Option<i64>,
    pub day: Day,
    pub item: CashCategory,
    /// The income, spending and transfer amounts. Exactly one is above zero.
    pub amounts: [Fen; 3],
    /// The description. This field and `reference` are `None` if the table lacks the column.
    pub words: Option<String>,
    pub reference: Option<String>,
    /// The normalised names of the account (till) and fund (purse), then of a transfer's target account and fund. Empty
    /// where the row names none.
    places: [String; 4],
}

/// Reads the rows.
///
/// # Errors
/// Unreadable cells, a row without exactly one amount, or a wrong total.
pub fn read_rows(table: &Table, words: BilingualLabelLookup<'_>) -> Result<Vec<JournalRow>, Vec<RowError>> {
    const ALSO: &[(&str, CashCategory)] = &[
        ("期初余额 期初 上年结转", CashCategory::Opening),
        ("租金 承包款 发包收入", CashCategory::Rent),
        ("补助 补助收入", CashCategory::Subsidy),
        ("利息 利息收入", CashCategory::Interest),
        ("其他收入", CashCategory::OtherIncome),
    ];
    let mut r = CellReader::new(table, words)?;
    let mut rows = Vec::new();
    for row in &table.rows {
        let before = r.faults.len();
        let number =
            r.parse_cell(row, COL_MOVEMENT_NUMBER, |text, _| table::whole(text).map_err(|_| "journal-row-number"));
        let (day, item) = (r.read_date(row, COL_DAY), r.read_enum_with_synonyms(row, COL_CATEGORY, ALSO));
        let amounts = AMOUNT_COLUMNS.map(|column| r.read_money(row, column).unwrap_or_default());
        let filled: Vec<&Fen> = amounts.iter().filter(|amount| amount.as_i64() != 0).collect();
        if r.faults.len() == before && !matches!(filled.as_slice(), [one] if one.as_i64() > 0) {
            r.faults.push(RowError::new(row.number, 0, "journal-row-amount", ""));
        }
        if !r.is_filled(row, COL_CATEGORY) {
            r.add_error(row, COL_CATEGORY, "journal-row-item");
        }
        let text = |column: usize| table.has(column).then(|| r.cell_text(row, column));
        let (words, reference, places) = (
            text(COL_DESCRIPTION),
            text(COL_REFERENCE),
            ACCOUNT_AND_FUND_COLUMNS.map(|column| plain(&r.cell_text(row, column))),
        );
        rows.extend(day.zip(item).map(|(day, item)| JournalRow {
            row: row.number,
            number,
            day,
            item,
            amounts,
            words,
            reference,
            places,
        }));
    }
    for (at, column) in AMOUNT_COLUMNS.into_iter().enumerate() {
        // A total may leave out the opening balance.
        let moved =
            rows.iter().filter(|row| row.item != CashCategory::Opening).filter_map(|row| row.amounts.get(at).copied());
        r.check_money_totals(column, &[(0, true, civic::money::sum_amounts(moved).as_i64())]);
    }
    r.into_result(rows)
}

/// A movement's income, spending and transfer amounts, as shown in its journal row.
pub fn movement_amounts(one: &Movement) -> [Fen; 3] {
    let sides = [one.from.is_none(), one.to.is_none(), one.from.is_some() && one.to.is_some()];
    sides.map(|own| if own { one.amount } else { Fen::default() })
}

/// The account (till) and fund (purse) that a movement leaves or enters, followed by the target of a transfer.
pub fn movement_accounts_and_funds(one: &Movement) -> [Option<AccountFundPair>; 2] {
    [one.from.or(one.to), one.from.and(one.to)]
}

/// The cash book that the rows are imported into.
#[derive(Clone, Debug)]
pub struct TargetCashbook {
    /// The booking context, with all accounts (tills), funds (purses) and balances.
    pub ground: BookingContext,
    /// Every normalised name of each cash or bank account (till). `purses` has the same for funds.
    pub tills: Vec<(TillId, String)>,
    pub purses: Vec<(PurseId, String)>,
    /// The existing cash book entries: at least those that share a day, number or reference with an imported row.
    pub movements: Vec<Movement>,
}

/// The changes that an import would make. The plan may be applied only if `faults` and `refusals` are empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct JournalImportPlan {
    /// The numbers of the rows that are already in the cash book.
    pub known: Vec<usize>,
    pub new: Vec<(usize, Voucher)>,
    pub faults: Vec<RowError>,
    pub refusals: Vec<(usize, CashRefusal)>,
    /// The money in all accounts before the import.
    pub balance_before: Fen,
}

impl JournalImportPlan {
    pub fn compute_balance_after(&self) -> Fen {
        let lines = self.new.iter().flat_map(|(_, voucher)| &voucher.lines);
        let changes =
            lines.map(|line| line.amount.as_i64() * (i64::from(line.to.is_some()) - i64::from(line.from.is_some())));
        Fen::new(changes.fold(self.balance_before.as_i64(), i64::saturating_add))
    }
}

/// Whether `name` is a name of `id`. An empty name matches everything.
fn is_name_of_id<T>(names: &[(Id<T>, String)], name: &str, id: Option<Id<T>>) -> bool {
    name.is_empty() || names.iter().any(|(own, known)| Some(*own) == id && known == name)
}

/// Returns the only id with this name, or the default `usual` for an empty name.
fn resolve_name_to_id<T>(names: &[(Id<T>, String)], name: &str, usual: Option<Id<T>>) -> Option<Id<T>> {
    let mut found = names.iter().filter(|(_, known)| known == name).map(|(id, _)| *id);
    let first = if name.is_empty() { usual } else { found.next() };
    first.filter(|first| found.all(|other| other == *first))
}

impl TargetCashbook {
    /// The first column in which a spreadsheet row differs from an existing cash book entry.
    fn first_differing_column(&self, row: &JournalRow, one: &Movement) -> Option<usize> {
        let same = |typed: Option<&str>, held: Option<&str>| {
            typed.is_none_or(|typed| plain(typed) == plain(held.unwrap_or_default()))
        };
        let ([own, target], [till, purse, to_till, to_purse]) = (movement_accounts_and_funds(one), &row.places);
        let texts = [
            (COL_DAY, row.day == one.day),
            (COL_DESCRIPTION, same(row.words.as_deref(), one.words.as_deref())),
            (COL_CATEGORY, row.item == one.item),
        ];
        let sums = AMOUNT_COLUMNS
            .into_iter()
            .zip(row.amounts.into_iter().zip(movement_amounts(one)).map(|(typed, held)| typed == held));
        let places = ACCOUNT_AND_FUND_COLUMNS.into_iter().zip([
            is_name_of_id(&self.tills, till, own.map(|cell| cell.till)),
            is_name_of_id(&self.purses, purse, own.map(|cell| cell.purse)),
            is_name_of_id(&self.tills, to_till, target.map(|cell| cell.till)),
            is_name_of_id(&self.purses, to_purse, target.map(|cell| cell.purse)),
        ]);
        let reference = [(COL_REFERENCE, same(row.reference.as_deref(), one.reference.as_deref()))];
        texts.into_iter().chain(sums).chain(places).chain(reference).find(|(_, same)| !same).map(|(column, _)| column)
    }

    /// Builds a movement draft for a new row, validated like the single-entry form. The outer error is the translation
    /// key of an import-specific error.
    fn build_movement_draft(&self, row: &JournalRow) -> Result<Result<MovementDraft, Vec<CashRefusal>>, &'static str> {
        let (ground, [till, purse, to_till, to_purse]) = (&self.ground, &row.places);
        let bank = ground.tills.iter().find(|one| one.kind == CashOrBankKind::Bank && one.is_open()).map(|one| one.id);
        let own = ground.purses.iter().find(|one| one.earmark == FundPurpose::Own).map(|one| one.id);
        let till = resolve_name_to_id(&self.tills, till, bank).ok_or("journal-row-till")?;
        let purse =
            resolve_name_to_id(&self.purses, purse, own).and_then(|id| ground.purses.iter().find(|one| one.id == id));
        let (purse, [came, _, moved]) = (purse.ok_or("journal-row-purse")?, row.amounts);
        let [words, reference] = [&row.words, &row.reference].map(|text| text.as_deref().unwrap_or_default());
        let amount = came.max(moved).to_string();
        let form = ManualMovementForm { amount: &amount, words, reference };
        if row.item == CashCategory::Opening && row.day != ground.book.opened_on {
            Err("journal-row-opening")
        } else if came.as_i64() > 0
            && typed::MANUAL_ENTRY_CATEGORIES.contains(&row.item)
            && typed::accepts_manual_income(purse.earmark.kind())
        {
            Ok(typed::draft_income(&form, row.item, till, purse))
        } else if moved.as_i64() > 0
            && row.item == CashCategory::Transfer
            && is_name_of_id(&self.purses, to_purse, Some(purse.id))
        {
            let to = resolve_name_to_id(&self.tills, to_till, None).ok_or("journal-row-till")?;
            Ok(typed::draft_account_transfer(&form, AccountFundPair { till, purse: purse.id }, to))
        } else {
            Err("journal-row-own-way")
        }
    }
}

/// Compares the rows with the book and test-books the new ones in order. Each movement matches at most one row.
/// A row is matched by its number, or else by its content, so a list without numbers can be uploaded again as it grows.
pub fn plan_import(
    rows: &[JournalRow],
    book: &TargetCashbook,
    (now, today): (Timestamp, Day),
    chance: &mut dyn Entropy,
) -> JournalImportPlan {
    let by_number: BTreeMap<i64, &Movement> = book.movements.iter().map(|one| (one.number, one)).collect();
    let mut alike: BTreeMap<(Day, [Fen; 3]), Vec<&Movement>> = BTreeMap::new();
    for one in by_number.values() {
        alike.entry((one.day, movement_amounts(one))).or_default().push(one);
    }
    let reversed: BTreeSet<_> = book.movements.iter().filter_map(|one| one.reverses).collect();
    let standing = by_number.values().filter(|one| one.reverses.is_none() && !reversed.contains(&one.id));
    let references: BTreeMap<String, i64> =
        standing.filter_map(|one| Some((plain(one.reference.as_deref()?), one.number))).collect();
    let (mut plan, mut answered, mut loose) = (JournalImportPlan::default(), BTreeMap::new(), Vec::new());
    for row in rows {
        let Some(one) = row.number.and_then(|number| by_number.get(&number)) else {
            loose.push(row);
            continue;
        };
        match (answered.insert(one.number, row.row), book.first_differing_column(row, one)) {
            (Some(first), _) => {
                plan.faults.push(RowError::new(row.row, 0, "journal-row-twice", "").with_other_row(first))
            }
            (None, Some(column)) => {
                plan.faults.push(RowError::new(row.row, column + 1, "journal-row-changed", &one.number.to_string()))
            }
            (None, None) => plan.known.push(row.row),
        }
    }
    let (mut ground, mut used) = (book.ground.clone(), BTreeMap::new());
    for row in loose {
        let mut twins = alike.get(&(row.day, row.amounts)).into_iter().flatten();
        if let Some(one) =
            twins.find(|one| !answered.contains_key(&one.number) && book.first_differing_column(row, one).is_none())
        {
            answered.insert(one.number, row.row);
            plan.known.push(row.row);
            continue;
        }
        let fault = |key, found: &str| RowError::new(row.row, 0, key, found);
        let reference = row.reference.as_deref().map(plain).filter(|reference| !reference.is_empty());
        let booked = reference.as_ref().and_then(|reference| references.get(reference));
        let draft = match (booked, reference.and_then(|reference| used.insert(reference, row.row))) {
            (Some(number), _) => Err(fault("journal-row-reference", &number.to_string())),
            (None, Some(first)) => Err(fault("journal-row-twice", "").with_other_row(first)),
            (None, None) if plan.new.len() == NEW_MOVEMENTS_MAX => {
                Err(fault("journal-row-too-many", &NEW_MOVEMENTS_MAX.to_string()))
            }
            (None, None) => book.build_movement_draft(row).map_err(|key| fault(key, "")),
        };
        match draft.map(|draft| dry_run_booking(&mut ground, row.day, draft?, (now, today), chance)) {
            Ok(Ok(voucher)) => plan.new.push((row.row, voucher)),
            Ok(Err(refusals)) => plan.refusals.extend(refusals.into_iter().map(|refusal| (row.row, refusal))),
            Err(fault) => plan.faults.push(fault),
        }
    }
    plan.known.sort_unstable();
    plan
}

/// Books a draft on a copy of the cash book, as a dry run.
fn dry_run_booking(
    ground: &mut BookingContext,
    day: Day,
    draft: MovementDraft,
    (now, today): (Timestamp, Day),
    chance: &mut dyn Entropy,
) -> Result<Voucher, Vec<CashRefusal>> {
    let voucher = Voucher::from_single_movement(ground.book.id, day, draft);
    ground.balances =
        booking::book_voucher(ground, &voucher, (None, now, today), chance).map_err(|no| vec![no])?.balances;
    Ok(voucher)
}
