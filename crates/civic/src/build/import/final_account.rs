//! The figures of a final account from a table. Rows find their line of the budget, or their source, by name.

use super::{Reading, Words};
use crate::build::final_account::Income;
use crate::build::project::{BudgetLine, Cover};
use crate::people::table::RowError;
use crate::token::Token;
use table::{Column, Row, Table, plain};

/// The columns of a final account.
pub const COLUMNS: &[Column<'_>] = &[
    Column::needed(&["名称", "材料名称", "费用名称", "项目名称", "项目", "做什么", "name", "item", "what"]),
    Column::needed(&["实际", "实际金额", "决算金额", "结算金额", "实际支出", "决算", "金额", "actual", "amount"])
        .once(),
    Column::optional(&["种类", "收支", "类别", "kind"]),
    Column::optional(&["实际数量", "数量", "工程量", "actual quantity", "quantity"]),
    Column::optional(&["票据号", "凭证号", "发票号", "收据号", "vouchers", "voucher"]),
    Column::optional(&["第几份决算", "edition"]),
];
const NAME: usize = 0;
const ACTUAL: usize = 1;
const KIND: usize = 2;
const QUANTITY: usize = 3;
const VOUCHER: usize = 4;
const EDITION: usize = 5;

/// One line or source as its form takes it. The texts are empty if the table has no row for it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Typed {
    /// The row of the table.
    pub row: Option<usize>,
    pub quantity: String,
    /// Yuan or days.
    pub amount: String,
    pub voucher: String,
}

/// The figures, in the order of the account's form.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Figures {
    pub lines: Vec<Typed>,
    pub income: Vec<Typed>,
    /// Income in which the table differs from the books. The books hold.
    pub notes: Vec<RowError>,
}

struct Target<'a> {
    names: Vec<String>,
    cover: Cover,
    income: Option<&'a Income>,
    typed: Typed,
}

/// The key of a ledger's name in the caption of an account's table.
pub const fn ledger_key(cover: Cover) -> &'static str {
    match cover {
        Cover::Money => "beside-money",
        Cover::Labour => "beside-labour",
        Cover::Things => "project-things",
    }
}

fn targets<'a>(lines: &[BudgetLine], income: &'a [Income], words: Words<'_>) -> Vec<Target<'a>> {
    let spent = lines.iter().map(|line| Target {
        names: vec![plain(&line.name)],
        cover: line.cover,
        income: None,
        typed: Typed::default(),
    });
    let came = income.iter().map(|one| {
        let kinds = words(&one.kind.key());
        let full = one.whose.iter().flat_map(|whose| kinds.iter().map(move |kind| format!("{kind}({whose})")));
        let names = full.chain(kinds.clone()).chain(one.whose.clone()).map(|name| plain(&name)).collect();
        Target { names, cover: one.kind.gives(), income: Some(one), typed: Typed::default() }
    });
    spent.chain(came).collect()
}

/// Reads the figures. An export holds all accounts of a project; only the latest is read.
///
/// # Errors
/// Unknown or doubled names, unreadable numbers, or a wrong total.
pub fn read(
    table: &Table,
    lines: &[BudgetLine],
    income: &[Income],
    words: Words<'_>,
) -> Result<Figures, Vec<RowError>> {
    let mut r = Reading::new(table, words)?;
    let (mut targets, mut notes, mut parts) = (targets(lines, income, words), Vec::new(), Vec::new());
    let edition = |row: &Row| table::whole(table.text(row, EDITION)).ok();
    let latest = table.rows.iter().filter_map(edition).max();
    for row in table.rows.iter().filter(|row| edition(row).or(latest) == latest) {
        let (name, kind) = (plain(&r.text(row, NAME)), r.text(row, KIND));
        let says = |key: &str| kind.split([',', '，']).any(|part| r.says(part, key));
        let (is_income, is_spent) = (says("final-account-income"), says("final-account-spent"));
        let cover = Cover::ALL.iter().find(|cover| says(ledger_key(**cover)));
        let fitting = targets.iter_mut().filter(|one| {
            let other_side = if one.income.is_some() { is_spent } else { is_income };
            one.names.contains(&name) && !other_side && cover.is_none_or(|cover| *cover == one.cover)
        });
        let Some(target) = fitting.min_by_key(|one| one.typed.row) else {
            r.fault(row, NAME, "ledger-row-no-line");
            continue;
        };
        if let Some(first) = target.typed.row {
            r.faults.push(RowError::new(row.number, 0, "ledger-row-twice", "").see(first));
            continue;
        }
        let (money, days, quantity) = match target.cover {
            Cover::Money => (r.money(row, ACTUAL), None, QUANTITY),
            Cover::Labour => (None, r.days(row, ACTUAL), QUANTITY),
            Cover::Things => (None, None, if r.filled(row, QUANTITY) { QUANTITY } else { ACTUAL }),
        };
        parts.extend(money.map(|money| (row.number, target.income.is_some(), money.fen())));
        if target.income.is_some_and(|one| one.from_books && (one.amount, one.days) != (money, days)) {
            notes.push(RowError::new(row.number, 0, "ledger-row-books", &r.text(row, ACTUAL)));
        }
        let amount = money.map(|n| n.to_string()).or(days.map(|n| n.to_string())).unwrap_or_default();
        target.typed =
            Typed { row: Some(row.number), quantity: r.text(row, quantity), amount, voucher: r.text(row, VOUCHER) };
    }
    r.check_money(ACTUAL, &parts);
    let mut typed = targets.into_iter().map(|one| one.typed);
    r.finish(Figures { lines: typed.by_ref().take(lines.len()).collect(), income: typed.collect(), notes })
}
