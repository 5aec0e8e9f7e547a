//! The columns of an agency's journal.

use table::{Column, Table};

pub const AGENCY_COLUMNS: &[Column<'_>] = &[
    Column::needed(&["日期", "Day", "记账日期", "凭证日期", "业务日期", "时间", "date", "日"]),
    Column::needed(&["摘要", "Words", "事由", "用途", "说明"]),
    Column::optional(&["收入", "In", "收入金额", "借方", "借方金额"]).once(),
    Column::optional(&["支出", "Out", "支出金额", "贷方", "贷方金额", "付出"]).once(),
    Column::optional(&["余额", "Balance", "结存", "结余"]).once(),
    Column::optional(&["收支项目", "Item", "类别", "对方科目", "科目"]),
    Column::optional(&["对方单位", "Payee", "收款人", "收款单位", "对方户名"]),
    Column::optional(&["凭证号", "Voucher", "凭证字号", "凭据号"]),
    Column::optional(&["月", "月份", "Month"]),
    // Sheets that are joined bring their names under 账簿.
    Column::optional(&["账户", "Account", "账户名称", "账簿"]),
    Column::optional(&["金额", "Amount", "发生额"]).once(),
    Column::optional(&["收支方向", "Direction", "收支", "方向"]),
    Column::optional(&["现金收入", "Cash in", "库存现金收入", "现金借方", "库存现金借方"]).once(),
    Column::optional(&["现金支出", "Cash out", "库存现金支出", "现金贷方", "库存现金贷方"]).once(),
    Column::optional(&["现金余额", "Cash balance", "库存现金余额", "现金结存", "库存现金结存"]).once(),
    Column::optional(&["存款收入", "Bank in", "银行存款收入", "银行收入", "银行存款借方"]).once(),
    Column::optional(&["存款支出", "Bank out", "银行存款支出", "银行支出", "银行存款贷方"]).once(),
    Column::optional(&["存款余额", "Bank balance", "银行存款余额", "银行余额", "银行存款结存"]).once(),
];
pub(super) const COL_DAY: usize = 0;
pub(super) const COL_WORDS: usize = 1;
pub(super) const COL_ITEM: usize = 5;
pub(super) const COL_PAYEE: usize = 6;
pub(super) const COL_VOUCHER: usize = 7;
pub(super) const COL_MONTH: usize = 8;
pub(super) const COL_ACCOUNT: usize = 9;
pub(super) const COL_AMOUNT: usize = 10;
pub(super) const COL_DIRECTION: usize = 11;

/// Each has the columns of income, spending and balance.
const COMMON: [usize; 3] = [2, 3, 4];
const CASH: [usize; 3] = [12, 13, 14];
const BANK: [usize; 3] = [15, 16, 17];

/// The columns that one running balance covers. Cash and bank may stand side by side, each with its own.
#[derive(Clone, Debug)]
pub(super) struct Lane {
    /// Pairs of income and spending. Empty if the table has one column of amounts.
    pub sides: Vec<[usize; 2]>,
    /// The balance is their sum.
    pub balances: Vec<usize>,
}

/// Empty if the table has no amounts.
pub(super) fn list_lanes(table: &Table) -> Vec<Lane> {
    let has_sides = |[came, went, _]: &[usize; 3]| table.has(*came) || table.has(*went);
    let sides = |[came, went, _]: [usize; 3]| [came, went];
    let balances = |sets: &[[usize; 3]]| -> Vec<usize> {
        sets.iter().map(|[.., balance]| *balance).filter(|balance| table.has(*balance)).collect()
    };

    let separate: Vec<[usize; 3]> = [CASH, BANK].into_iter().filter(has_sides).collect();
    if !separate.is_empty() && balances(&separate).len() == separate.len() {
        return separate.into_iter().map(|set| Lane { sides: vec![sides(set)], balances: balances(&[set]) }).collect();
    }

    let sets = if separate.is_empty() { Vec::from_iter(Some(COMMON).filter(has_sides)) } else { separate };
    let lane = Lane {
        sides: sets.into_iter().map(sides).collect(),
        balances: Some(balances(&[COMMON])).filter(|found| !found.is_empty()).unwrap_or(balances(&[CASH, BANK])),
    };
    Vec::from_iter((!lane.sides.is_empty() || table.has(COL_AMOUNT)).then_some(lane))
}
