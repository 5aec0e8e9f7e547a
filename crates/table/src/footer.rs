//! Recognises the rows of a table that are not data: totals, signatures and remarks.

use crate::{Row, plain};
use std::ops::Range;

const TOTAL_LABELS: [&str; 8] = ["合计", "总计", "共计", "小计", "累计", "总合计", "总人数", "总金额"];
const ENGLISH_TOTAL_LABELS: [&str; 4] = ["total", "totals", "subtotal", "grandtotal"];
/// Labels that begin a note, followed by a colon.
const NOTE_LABELS: &str = "注 备注 说明 填表说明 填表 填表人 填报人 填表单位 填报单位 填表日期 填报日期 填表时间 填报时间 制表 制表人 制表日期 \
    审核 审核人 复核 复核人 审批人 负责人 单位负责人 经办人 经手人 村主任 村书记 村支书 村委会 会计 出纳 监督人 签字 签名 盖章 单位 日期 \
    打印时间 打印机构 打印柜员 页码 温馨提示 重要提示 打印日期 导出时间 数据来源 note notes source signed signature preparedby approvedby exported";

/// A row of totals.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Total {
    pub row: Row,
    /// Whether the row is labelled as a subtotal, or as the total of one group or page.
    pub partial: bool,
    /// The indexes in [`crate::Table::rows`] of the rows since the previous total.
    pub section: Range<usize>,
}

impl Total {
    pub(crate) fn new(row: Row, section: Range<usize>) -> Self {
        let is_part = |cell: String| {
            cell.contains("小计")
                || cell.starts_with("subtotal")
                || (cell.ends_with("合计") && !TOTAL_LABELS.contains(&cell.as_str()))
        };
        let partial = row.filled().map(plain).any(is_part);
        Self { row, partial, section }
    }

    /// The number before a unit in the totals row: `count("人")` is 96 for `合计：30户，96人` (total: 30 households, 96
    /// people).
    pub fn count(&self, unit: &str) -> Option<i64> {
        self.row.filled().map(plain).find_map(|cell| {
            cell.match_indices(unit).find_map(|(at, _)| {
                let digits = cell.get(..at)?.rsplit(|c: char| !c.is_ascii_digit() && c != ',').next()?;
                crate::whole(digits.trim_start_matches(',')).ok()
            })
        })
    }
}

/// A total that disagrees with the rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mismatch {
    /// The row of the total, from 1.
    pub row: usize,
    /// The total that the file states.
    pub stated: i64,
    /// The total computed from the rows.
    pub found: i64,
}

/// Whether a row is a total: a totals label stands alone in one of the first cells, or begins the row and is followed
/// by figures.
pub(crate) fn is_total_row(row: &Row) -> bool {
    let first = plain(row.filled().next().unwrap_or_default());
    let (label, rest) = first.split_at(first.find(|c: char| !c.is_alphabetic()).unwrap_or(first.len()));
    let counted = rest.trim_start_matches(|c: char| c.is_ascii_digit() || c == ',');
    TOTAL_LABELS.contains(&label.trim_end_matches("金额"))
        || (ENGLISH_TOTAL_LABELS.contains(&label) && (rest.is_empty() || rest.starts_with([':', '('])))
        || (label == "共" && counted.starts_with(['户', '人', '笔', '条', '项']))
        || ["合计", "小计"].iter().any(|word| first.trim_end_matches(':').ends_with(word))
        || row
            .filled()
            .take(3)
            .any(|cell| !cell.is_ascii() && TOTAL_LABELS.contains(&plain(cell).trim_end_matches(':')))
}

/// Whether a cell says who filled in the table, or when. Unlike 会计 or 备注, such a label is never part of a record.
pub fn is_author_label(cell: &str) -> bool {
    let is_about_table =
        |label: &str| label.starts_with(['填', '制']) && NOTE_LABELS.split(' ').any(|note| note == label);
    if !cell.starts_with(['填', '制']) {
        return false;
    }

    let cell = plain(cell);
    match cell.split_once(':') {
        Some((label, _)) => is_about_table(crate::names::text_before_bracket(label)),
        None => cell.ends_with('人') && is_about_table(&cell),
    }
}

/// Whether a row names the table's author in any column, and has nothing else but labelled cells, a seal and one figure,
/// such as a date or a serial number.
fn is_signature_row(row: &Row) -> bool {
    if !row.filled().any(is_author_label) {
        return false;
    }

    let mut figure_count = 0;
    let mut follows_label = false;
    for cell in row.filled() {
        let is_labelled = cell.contains([':', '：']) || is_author_label(cell);
        let is_seal_or_day = ["委会", "委员会", "盖章)", "公章)", "月日"].iter().any(|end| plain(cell).ends_with(end));

        if cell.starts_with(char::is_numeric) && !follows_label {
            figure_count += 1;
        } else if !is_labelled && !is_seal_or_day && !follows_label {
            return false;
        }
        follows_label = cell.ends_with([':', '：']) || (is_labelled && !cell.contains([':', '：']));
    }
    figure_count <= 1
}

/// Whether a row is a signature, or a note that begins with a label such as `注：`. A row with a numeric cell is never
/// such a note, so no amount is lost.
pub(crate) fn is_note_row(row: &Row) -> bool {
    let first = plain(row.filled().next().unwrap_or_default());
    let is_label = |label: &str| {
        NOTE_LABELS.split(' ').any(|note| note == label) || label.ends_with("签字") || label.ends_with("盖章")
    };
    let labelled = first.split_once(':').is_some_and(|(label, _)| is_label(crate::names::text_before_bracket(label)));
    let sealed = first.contains("(盖章)") || first.contains("(签字)");
    let ruled = first.starts_with("---") && (row.cells.len() == 1 || row.filled().all(|cell| cell.starts_with("---")));
    let is_amount = |cell: &str| cell.len() < 11 && (crate::days(cell).is_ok() || crate::money(cell, "").is_ok());
    let counted = first.trim_start_matches(['-', '第', '共']).trim_start_matches("page");
    let after = counted.trim_start_matches(|c: char| c.is_ascii_digit() || c == '/');
    let paged = after.len() < counted.len() && (after.starts_with('页') || first.starts_with("page"));
    let begins_as_note = labelled || sealed || ruled || paged || first.contains("仅供参考");
    (begins_as_note && !row.filled().any(is_amount)) || is_signature_row(row)
}
