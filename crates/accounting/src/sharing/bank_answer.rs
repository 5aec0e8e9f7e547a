//! Reads the bank's answer to a batch. Its account numbers are in no column that is read.

use super::distribution::Distribution;
use super::remarks::{copy_warning_words, find_warning_word};
use civic::money::Fen;
use civic::people::table::{RowError, mask_long_numbers};
use std::collections::{BTreeMap, BTreeSet};
use table::{Column, Table};

pub const ANSWER_COLUMNS: &[Column<'static>] = &[
    Column::needed(&["序号", "编号", "明细序号", "number"]),
    Column::needed(&["金额", "代发金额", "交易金额", "发放金额", "amount"]),
    Column::needed(&["结果", "处理结果", "交易结果", "代发结果", "状态", "交易状态", "处理状态", "result"]),
    Column::optional(&["户名", "姓名", "收款户名", "收款人", "收款人姓名", "name"]),
    Column::optional(&["备注", "说明", "失败原因", "remark"]),
];
const PAID_WORDS: &str =
    "成功 交易成功 处理成功 代发成功 入账成功 转账成功 发放成功 已成功 已入账 已到账 ok paid success";
const FAILED_WORDS: &str = "失败 退回 退汇 退票 不成功 未成功 不符 不存在 销户 冻结 有误 fail returned";

pub fn keep_answer_warnings(table: &mut Table) {
    copy_warning_words(table, 2, FAILED_WORDS);
}

/// Returns the numbers of the paid and of the failed lines. `holders` has each line's name: banks sometimes number rows anew.
pub fn read_answer(
    table: &Table,
    one: &Distribution,
    holders: &[String],
) -> Result<[BTreeSet<usize>; 2], Vec<RowError>> {
    let (mut paid, mut failed, mut faults, mut seen) = (BTreeSet::new(), BTreeSet::new(), Vec::new(), BTreeMap::new());
    for row in table.rows.iter().filter(|row| row.filled().next().is_some()) {
        let text = |at| table::narrow(table::unmarked(table.text(row, at))).trim().to_lowercase();
        let fault = |at, key| {
            RowError::new(row.number, table.header.index(at).map_or(0, |n| n + 1), key, &mask_long_numbers(&text(at)))
        };
        let (n, result, name) = (text(0).parse().unwrap_or(0), text(2), text(3));
        let is_other_name = || {
            !name.is_empty()
                && !name.contains('*')
                && holders.get(n - 1).is_some_and(|own: &String| table::plain(own) != table::plain(&name))
        };
        match (one.find_line(n), seen.insert(n, row.number)) {
            (None, _) => faults.push(fault(0, "row-error-payout-number")),
            (_, Some(other)) => faults.push(fault(0, "row-error-name-repeated").with_other_row(other)),
            (Some(line), _) if Fen::parse_yuan(&text(1)) != Some(line.amount) => {
                faults.push(fault(1, "row-error-payout-differs"))
            }
            _ if is_other_name() => faults.push(fault(3, "row-error-payout-differs")),
            _ if PAID_WORDS.split(' ').any(|word| result.starts_with(word))
                && find_warning_word(&result, FAILED_WORDS).is_some() =>
            {
                faults.push(fault(2, "row-error-payout-remark"))
            }
            _ if FAILED_WORDS.split(' ').any(|word| result.contains(word)) => failed.extend([n]),
            _ if find_warning_word(&text(4), FAILED_WORDS).is_some() => {
                faults.push(fault(4, "row-error-payout-remark"))
            }
            _ if PAID_WORDS.split(' ').any(|word| result == word) => paid.extend([n]),
            _ => faults.push(fault(2, "row-error-payout-result")),
        }
    }
    faults.extend(seen.is_empty().then(|| RowError::new(1, 0, "row-error-empty", "")));
    if faults.is_empty() { Ok([paid, failed]) } else { Err(faults) }
}
