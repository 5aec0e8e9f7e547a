//! What a page may show of an uploaded table. A roll may hold what we must never show or keep (limits E1 and E8).

use super::table::mask_long_numbers;
use table::{Column, ColumnGuess, Row, Table, plain};

/// No page quotes a text with one of these, and no mark gives such a column a meaning.
const FORBIDDEN_WORDS: &str = "族 政治 面貌 党 团员 群众 教 信仰 健康 身体 病 疾 症 癌 瘤 炎 肝 瘫 艾滋 精神 智障 痴呆 聋 哑 盲 肾 透析 孕 残 低保 五保 贫 特困 婚 刑 矫正 \
    信访 上访 电话 手机 ethnic relig party health phone";
/// Offices write these without the word 族. They are too short to be looked for inside a text.
const FORBIDDEN_CELLS: &str = "汉 回 满 壮 苗 藏 彝 侗 瑶 傣 畲 羌 土家 蒙古 维吾尔 布依 朝鲜 哈尼 哈萨克 傈僳";
/// Such a column shows no samples, but it may be one that the reader wants.
const DISCREET_WORDS: &str = "备注 证 对方 摘要 用途 附言";
const SAMPLED_ROWS: usize = 50;
const SAMPLES_MAX: usize = 3;

pub(super) fn contains_any(text: &str, words: &str) -> bool {
    words.split(' ').any(|word| text.contains(word))
}

fn is_forbidden(text: &str) -> bool {
    let text = plain(text);
    contains_any(&text, FORBIDDEN_WORDS) || FORBIDDEN_CELLS.split(' ').any(|name| text.trim_matches(['(', ')']) == name)
}

pub fn is_private(text: &str) -> bool {
    is_forbidden(text) || contains_any(&plain(text), DISCREET_WORDS)
}

/// An identity, account or phone number, even with some digits starred out.
fn is_long_number(cell: &str) -> bool {
    cell.chars().filter(|c| c.is_numeric() || *c == '*').count() > 10 && table::date(cell).is_err()
}

fn is_phone_number(cell: &str) -> bool {
    let digits = cell.replace([' ', '-'], "");
    let is_mobile = digits.len() == 11 && digits.starts_with('1');
    let is_landline = matches!(digits.len(), 11 | 12) && digits.starts_with('0') && cell.contains('-');
    (is_mobile || is_landline) && digits.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether a cell must be masked even as a title or a heading that may be somebody's row.
pub fn is_unfit_for_label(cell: &str) -> bool {
    is_forbidden(cell) || is_long_number(cell)
}

pub(super) fn is_ledger(wanted: &[Column<'_>]) -> bool {
    wanted.iter().any(|column| column.names.contains(&"金额"))
}

fn needs_column(wanted: &[Column<'_>], name: &str) -> bool {
    wanted.iter().any(|column| column.needed && column.names.first() == Some(&name))
}

/// A table of staff needs a post such as 党支部书记, whether it stands in a cell or above a column of names.
pub fn names_post(text: &str, wanted: &[Column<'_>]) -> bool {
    let title = plain(text).replace("党总支", "").replace("党支部", "").replace("党委", "").replace("党组织", "");
    needs_column(wanted, "职务") && contains_any(&title, "书记 委员 主任") && !is_unfit_for_label(&title)
}

/// A task may be about schools or clinics without labelling anybody.
fn labels_person(cell: &str, wanted: &[Column<'_>]) -> bool {
    is_forbidden(cell) && !needs_column(wanted, "任务") && !names_post(cell, wanted)
}

#[derive(Clone, Debug)]
pub struct ColumnPrivacy {
    /// Whether it can get no meaning.
    pub is_locked: bool,
    /// Whether it holds numbers that are never shown. No mark makes it a column whose cells are.
    is_secret: bool,
    /// Whether its heading is one that the reader knows.
    is_known: bool,
    /// `None` if the column may be private.
    pub samples: Option<Vec<String>>,
}

impl ColumnPrivacy {
    /// `guess` is the program's own, so that no mark on a row can take a column's heading away.
    pub fn judge(guess: &ColumnGuess, records: &[&Row], at: usize, wanted: &[Column<'_>]) -> Self {
        let heading = guess.header.get(at);
        let is_known = guess.meanings.get(at).is_some_and(Option::is_some);
        let cells = || records.iter().map(|row| row.get(at)).filter(|cell| !cell.is_empty());

        let forbidden_count = cells().filter(|cell| labels_person(cell, wanted) || is_phone_number(cell)).count();
        let is_remark_on_people = forbidden_count > 0 && is_private(heading) && !is_ledger(wanted);
        // One such word can be a part of a name. In a list of people, several show what the column is for.
        let share = if is_ledger(wanted) { 2 } else { 10 };
        let has_forbidden_heading = is_forbidden(heading) && !names_post(heading, wanted);
        let is_locked =
            !is_known && (has_forbidden_heading || is_remark_on_people || forbidden_count * share > cells().count());

        let mut first: Vec<&str> = cells().take(SAMPLED_ROWS).collect();
        let is_hidden =
            is_locked || is_private(heading) || first.iter().any(|cell| is_private(cell) || is_long_number(cell));
        first.dedup();
        let samples = first.iter().take(SAMPLES_MAX).map(|cell| format!("{:.20}", table::visible(cell)));

        let meaning = guess.meanings.get(at).copied().flatten().and_then(|meaning| wanted.get(meaning));
        let is_secret = meaning.is_some_and(|column| !column.is_shown) && cells().any(is_long_number);

        Self { is_locked, is_secret, is_known, samples: (!is_hidden).then(|| samples.collect()) }
    }

    /// Hides also what an earlier judgement of the column hid.
    pub fn tighten(&mut self, earlier: &Self) {
        self.is_locked |= earlier.is_locked;
        self.is_secret |= earlier.is_secret;
        if earlier.samples.is_none() {
            self.samples = None;
        }
    }

    pub const fn may_mean(&self, column: &Column<'_>) -> bool {
        !(self.is_locked || self.is_secret && column.is_shown)
    }

    /// A cell of a record. `None` if it must be masked.
    pub fn show_cell(&self, cell: &str, meaning: Option<&Column<'_>>) -> Option<String> {
        let column = meaning.filter(|column| column.is_shown)?;
        let is_suspect = !self.is_known || column.names.contains(&"remark");
        let is_masked = is_long_number(cell) || (is_suspect && is_forbidden(cell));
        (!is_masked).then(|| shorten(cut_private_addition(cell)))
    }

    /// A cell of a title, a subheading or a row that was marked as headings. A mark can make any row one.
    pub fn show_label(&self, cell: &str, row: &Row) -> Option<String> {
        let is_open = self.samples.is_some() || row.filled().count() == 1;
        (is_open && !is_unfit_for_label(cell)).then(|| shorten(cell))
    }
}

pub(super) fn cut_private_addition(cell: &str) -> &str {
    let bracket = cell.find(['(', '（']).and_then(|at| cell.split_at_checked(at));
    bracket.filter(|(_, addition)| is_forbidden(addition)).map_or(cell, |(front, _)| front)
}

/// The form carries the table's text, which must hold no more about a person than the grid shows.
pub fn cut_private_additions(table: &mut Table, wanted: &[Column<'_>]) {
    let personal = wanted.iter().zip(&table.header.columns).filter(|(column, _)| column.is_personal);
    for at in personal.filter_map(|(_, at)| *at) {
        for cell in table.rows.iter_mut().filter_map(|row| row.cells.get_mut(at)) {
            cell.truncate(cut_private_addition(cell).len());
        }
    }
}

pub fn shorten(cell: &str) -> String {
    let text = mask_long_numbers(&table::visible(cell));
    let start = format!("{text:.40}");
    if start.len() < text.len() { start + "…" } else { start }
}

/// A comment passes the same test as a remark.
pub fn show_comment(comment: &str) -> Option<String> {
    (!is_private(comment) && !is_long_number(comment)).then(|| shorten(comment))
}
