//! A bill's list of payees, for wages and allowances. The payee rule holds for each line.

use super::{BILL_LINE_CHARS_MAX, BillRefusal};
use crate::cash::movement::validate_public_text_line;
use crate::money::Fen;

const PAYEES_MAX: usize = 200;
const GROUP_WORDS: [&str; 15] = [
    "等", "干部", "两委", "村委", "成员", "人员", "全体", "班子", "委员", "组长", "代表", "名单", "见附", "多人",
    "主任",
];
const NOBODY_WORDS: &str =
    "无 没有 暂无 无人 无证明人 不详 同上 略 空 本人 自己 待定 待补 某某 证明人 na no none null xx xxx";

/// Whether a text stands for people without naming them.
pub(super) fn is_group_name(name: &str) -> bool {
    GROUP_WORDS.iter().any(|word| name.contains(word))
}

pub(super) fn is_firm_name(name: &str) -> bool {
    ["公司", "集团", "合作社", "工程队", "施工队", "经营部"].iter().any(|word| name.ends_with(word))
}

/// Whether a text could be somebody's name, and not only fills the field.
pub(super) fn is_name(typed: &str) -> bool {
    let letters: String = typed.to_lowercase().chars().filter(|c| c.is_alphabetic()).collect();
    letters.chars().count() > 1
        && !letters.starts_with(['无', '没'])
        && !NOBODY_WORDS.split(' ').any(|word| word == letters)
}

/// Reads a name and then an amount from each line, as typed or as copied from a table with its heading and numbers.
pub(super) fn parse_payees(typed: &str) -> Result<Vec<(String, Fen)>, BillRefusal> {
    let parse = |text: &str| {
        let text = text.trim_start_matches(|c: char| !c.is_alphabetic());
        let (name, amount) = text.split_at(text.find(|c: char| c.is_numeric() || "-－¥￥".contains(c))?);
        let name =
            validate_public_text_line(name.trim_matches(|c: char| !c.is_alphabetic()), BILL_LINE_CHARS_MAX, "payees")
                .ok()?;
        (is_name(&name) && !is_group_name(&name)).then_some((name, Fen::parse_positive_yuan(amount)?))
    };
    let lines = (1..)
        .zip(typed.lines())
        .filter(|(_, text)| !(text.trim().is_empty() || text.contains("姓名") && text.contains("金额")))
        .filter(|(_, text)| {
            !["合计", "总计", "小计"].iter().any(|word| text.replace(char::is_whitespace, "").contains(word))
        });
    lines
        .map(|(line, text)| {
            parse(text).filter(|_| line <= PAYEES_MAX).ok_or(BillRefusal::PayeeLine { line, max: PAYEES_MAX })
        })
        .collect()
}

/// The stored form, which the form reads too.
pub(super) fn format_payees(payees: &[(String, Fen)]) -> String {
    payees.iter().map(|(name, amount)| format!("{name} {amount}")).collect::<Vec<_>>().join("\n")
}
