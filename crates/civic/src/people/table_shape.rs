//! The review that every table passes before its own reader. It asks about what the reader would not see: remarks, states,
//! a second column of numbers, another village, and two names in a cell.

use super::table::{RowError, mask_long_numbers, set_cell};
use super::table_marks::RowMark;
use super::table_privacy::{contains_any, cut_private_addition, is_ledger, is_private, is_unfit_for_label, shorten};
use super::table_review::{SKIP_OR_KEEP, TableReview, WORD_PREFIX};
use super::table_unused::ask_about_yes_or_no;
use std::collections::{BTreeMap, BTreeSet};
use table::{Column, IGNORED_MARK, Row, Table, header_name, is_author_label, plain};

/// These put a row in doubt in whichever column they stand, even in one that no page may quote.
const WARNING_WORDS: &str = "已故 病故 亡故 身故 死亡 去世 过世 逝世 病逝 离世 殁 已亡 已死 火化 迁出 迁走 外迁 迁往 迁至 迁到 转出 搬走 注销 销户 \
    遷出 转走 不在了 出嫁 外嫁 嫁出 失踪 删除 作废 不在册 非本村 免职 离任 卸任 辞职 罢免 退股 退出 转让 转给 冻结 争议 暂停 暂缓 撤销 取消 已完成 不参与 不享受 \
    失败 未成功 不成功 处理中 待授权 退回 退汇 退票 冲正 挂账 未入账 不再担任 deceased died dead moved failed pending";
const HARMLESS_VALUES: &str = "无 - / — 0 正常 有效 在册 在职 在任 现任 健在 本村 存续 已成立 正常运转 筹备中 成功 交易成功 交易完成 已入账 已记账 已到账 success ok";
/// A column that mostly says one of these is a column of states, whatever its heading.
const PRESENT_STATES: [&str; 4] = ["在册", "在任", "现任", "健在"];
const REMARK_HEADINGS: &str = "备注 说明 变动 原因 remark note";
const STATE_HEADINGS: &str = "状态 现状 资格 情况 结果 健在 在世 生存 在册 在职 本村 status state";
/// Their numbers are no second reading of shares or of an amount.
const OTHER_NUMBER_HEADINGS: &str =
    "号 码 序 电话 手机 联系 证 日 期 年 月 时间 人数 户数 单价 数量 比 率 组 账户 手续费 id no";
const VILLAGE_HEADINGS: &str = "行政村 村 村名 村名称 行政村名称 所在村 所属村 村社区 村居 村别 社区 村委会 village";
/// A plan stands beside what was really spent, and is no rival to it.
const PLAN_HEADINGS: &str = "计划 预算 planned";
/// The headings of state and note in the program's own ledgers. It wrote both itself.
const OWN_EXPORT_HEADINGS: [[&str; 2]; 2] = [["现在怎么样", "备注"], ["state", "note"]];
/// A bank repeats the purpose of a batch in each row.
const PURPOSE_ENDINGS: &str = "分红 分红款 分配 分配款 代发";
const ARRIVAL_WORDS: &str = "迁来 迁入 嫁来 嫁入 搬来 转来 转入";
const VILLAGE_NAME_CHARS_MAX: usize = 3;
const ODD_REMARKS_MAX: usize = 5;
const DITTO_BYTES_MAX: usize = 120;
/// Beyond this many different doubts, those of one kind share a question.
const SINGLE_QUESTIONS_MAX: usize = 60;
/// All rows with another village in one column share this question.
const ADDRESS_KEY: &str = "table-ask-address-elsewhere";
const WARNING_KEY: &str = "table-ask-left";

/// Offices draw a stroke where a number is missing.
pub fn is_blank(cell: &str) -> bool {
    ["", "/", "-", "—", "无"].contains(&cell)
}

pub(super) fn find_warning_word(text: &str) -> Option<&'static str> {
    let text = plain(text);
    let is_said = |word: &&str| {
        text.rsplit(*word).skip(1).any(|before| {
            let is_inside_word = word.is_ascii() && before.ends_with(|c: char| c.is_ascii_alphabetic());
            let is_denied = ["未", "无", "没有"].iter().any(|end| before.ends_with(end));
            !is_inside_word && !is_denied
        })
    };
    WARNING_WORDS
        .split(' ')
        .filter(|word| text.contains(word))
        .find(is_said)
        .or(["故", "亡", "卒"].into_iter().find(|word| text == *word))
}

/// Whether a cell says nothing but a word such as 已故.
pub fn is_lone_warning(cell: &str) -> bool {
    let cell = plain(cell);
    let text = cell.trim_matches(['(', ')']);
    find_warning_word(text).is_some_and(|word| text == word || text.strip_prefix('已') == Some(word))
}

/// The end of another village's name, as 白果村 in an address. Words such as 农村 and 村民 name no village, and whoever came
/// from one lives here.
pub fn find_other_village(text: &str, own: &str) -> Option<String> {
    let text = plain(text);
    let (before, after) = text.split_once('村').filter(|_| !text.contains(own))?;
    let is_in_name = |c: &char| crate::text::is_chinese_char(*c) && !"县镇乡".contains(*c);

    let is_name = before.chars().rev().take_while(|c| crate::text::is_chinese_char(*c)).count() > 1
        && !before.ends_with(['农', '政', '本', '全', '然', '某', '乡'])
        && !after.starts_with(['民', '级', '镇'])
        && !contains_any(after, ARRIVAL_WORDS);
    let backwards: Vec<char> = before.chars().rev().take_while(is_in_name).take(VILLAGE_NAME_CHARS_MAX).collect();
    is_name.then(|| backwards.into_iter().rev().chain(['村']).collect())
}

/// Several names of at least two characters each. Offices pad a short name with a space.
pub fn split_names(cell: &str) -> Option<Vec<&str>> {
    let parts: Vec<&str> =
        cell.split(|c: char| c.is_whitespace() || "、，,/；;&+".contains(c)).filter(|part| !part.is_empty()).collect();
    ((2..=20).contains(&parts.len())
        && parts.iter().all(|part| part.chars().count() > 1 && part.chars().all(crate::text::is_chinese_char)))
    .then_some(parts)
}

/// A reader that can give each name its own row passes the translation key of that answer.
pub fn ask_about_two_names(
    review: &mut TableReview,
    row: usize,
    names: &[&str],
    split_key: Option<&'static str>,
) -> Option<String> {
    let names = names.join("、");
    let mut options = vec![("keep", "table-answer-one-name"), ("skip", "table-answer-skip")];
    options.extend(split_key.map(|key| ("add", key)));
    review.ask_plainly(("ask-row-", &names), RowError::new(row, 0, "table-ask-two", &names), &options)
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum ColumnShape {
    Remark,
    State,
    Village,
    Read,
    Unread,
}

struct ShapedColumn {
    heading: String,
    shape: ColumnShape,
    /// A heading such as 是否迁出, under which any tick warns.
    warning: Option<&'static str>,
    is_private: bool,
}

/// A comment on a cell counts as a remark on its row.
static COMMENTS: ShapedColumn =
    ShapedColumn { heading: String::new(), shape: ColumnShape::Remark, warning: None, is_private: false };

/// Why a row may not count. Rows with the same doubt share one question.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Doubt {
    key: &'static str,
    subject: String,
    quoted: String,
}

struct TableShape<'a> {
    columns: Vec<ShapedColumn>,
    name_column: Option<usize>,
    /// The uploading village's name without 村, if the table lists its people.
    village: Option<&'a str>,
}

/// Presets the mark of a column whose values decide whether a row counts. Where money follows from a row, so does any
/// column of yes and no. A remembered answer about one of its values shows that a person took it for such a column.
pub fn names_state(heading: &str, cells: &[&str], wanted: &[Column<'_>], review: &TableReview) -> bool {
    let heading = header_name(heading);
    let moves_money = wanted.iter().any(|column| column.once);
    let was_answered = |cell: &&str| {
        review.find_answer((WORD_PREFIX, &format!("{heading}：{cell}")), "table-ask-state") == Some("skip")
    };

    let has_answers = review.answers.keys().any(|field| field.starts_with(WORD_PREFIX));
    let is_state = contains_any(&heading, STATE_HEADINGS)
        || cells.iter().filter(|cell| PRESENT_STATES.contains(cell)).count() * 2 >= cells.len().max(1)
        || (moves_money && cells.contains(&"否"))
        || (has_answers && BTreeSet::from_iter(cells).into_iter().any(was_answered));
    is_state && !contains_any(&heading, REMARK_HEADINGS) && !is_private(&heading.replace('证', ""))
}

fn shape_column(
    table: &Table,
    review: &TableReview,
    wanted: &[Column<'_>],
    headings: &[String],
    at: usize,
) -> ShapedColumn {
    let heading = headings.get(at).cloned().unwrap_or_default();

    let is_own = |pair: &[&str; 2]| {
        pair.contains(&heading.as_str()) && pair.iter().all(|own| headings.iter().any(|one| one == own))
    };
    let differs = || table.rows.iter().any(|row| table.rows.first().is_some_and(|first| first.get(at) != row.get(at)));

    let read_as = table.header.columns.iter().zip(wanted).find(|(index, _)| **index == Some(at));
    let shape = match read_as {
        _ if is_ledger(wanted) && OWN_EXPORT_HEADINGS.iter().any(is_own) => ColumnShape::Read,
        // A reader that keeps the text, as a budget does, calls it a note.
        Some((_, column)) if column.names.contains(&"remark") => ColumnShape::Remark,
        Some(_) => ColumnShape::Read,
        None if review.state_columns.contains(&at) => ColumnShape::State,
        None if VILLAGE_HEADINGS.split(' ').any(|known| known == heading) => ColumnShape::Village,
        None if contains_any(&heading, REMARK_HEADINGS) || (heading.is_empty() && at > 0) => ColumnShape::Remark,
        None => ColumnShape::Unread,
    };

    let names_purpose = |row: &Row| PURPOSE_ENDINGS.split(' ').any(|word| row.get(at).ends_with(word));
    let is_memo =
        shape == ColumnShape::Remark && is_ledger(wanted) && !differs() && table.rows.iter().all(names_purpose);

    let warning = find_warning_word(&heading).filter(|_| !matches!(shape, ColumnShape::Read | ColumnShape::Remark));
    let shape = if is_memo { ColumnShape::Unread } else { shape };

    // Any column of remarks may be private. One that has a private remark has others that no list of words knows.
    let unquoted = if shape == ColumnShape::Remark { &review.locked_columns } else { &review.private_columns };
    ShapedColumn { heading, shape, warning, is_private: unquoted.contains(&at) }
}

impl ShapedColumn {
    /// A word such as 已故 may be about a husband, or be taken back by the next words. So a question quotes the whole
    /// cell with its heading, or nothing of it.
    fn describe_warning(&self, name: &str, cell: &str, word: &str) -> Doubt {
        let subject = format!("{name} {word}");
        let is_open = !self.is_private && !is_private(cell) && !is_unfit_for_label(cell);
        let is_quotable = is_open || (is_lone_warning(cell) && !is_unfit_for_label(&self.heading));
        if !is_quotable {
            return Doubt { key: "table-ask-private-warning", subject, quoted: cut_private_addition(name).to_owned() };
        }

        let quoted = if cell == name {
            cell.to_owned()
        } else {
            let colon = if self.heading.is_empty() { "" } else { "：" };
            format!("{} {}{colon}{cell}", cut_private_addition(name), self.heading).trim().to_owned()
        };
        Doubt { key: WARNING_KEY, subject, quoted }
    }
}

impl TableShape<'_> {
    fn find_doubt(&self, row: &Row, column: &ShapedColumn, cell: &str) -> Option<Doubt> {
        let is_no = ["否", "不", "无", "0", "N", "×"].contains(&cell);
        let denies_state = is_no && column.shape == ColumnShape::State && column.warning.is_none();
        let confirms_state = cell == "是" && HARMLESS_VALUES.split(' ').any(|word| column.heading.ends_with(word));
        let is_harmless = cell.is_empty()
            || is_no
            || confirms_state
            || HARMLESS_VALUES.split(' ').any(|word| cell.eq_ignore_ascii_case(word));
        if is_harmless && !denies_state {
            return None;
        }

        let name = self.name_column.map_or("", |at| row.get(at));
        let about_person = |key, cue: &str| Doubt {
            key,
            subject: format!("{name} {cue}"),
            quoted: format!("{name} {cue}").trim().to_owned(),
        };
        // What a reader reads anyway warns only as a person's entry, or in brackets.
        let is_content = column.shape == ColumnShape::Read && self.village.is_none();
        let searched = if is_content { cell.split_once(['(', '（']).map_or("", |(_, bracket)| bracket) } else { cell };
        let warning = find_warning_word(searched).or(column.warning);
        let is_address = column.shape == ColumnShape::Unread && column.heading.contains(['村', '址', '籍']);

        let is_private = column.is_private || is_private(cell);

        Some(match (column.shape, warning) {
            (ColumnShape::Remark | ColumnShape::State, None) if is_private => {
                Doubt { key: "table-ask-private-remark", subject: cell.to_owned(), quoted: String::new() }
            }
            (ColumnShape::Remark, _) if !is_private => {
                Doubt { key: "table-ask-remark", subject: cell.to_owned(), quoted: cell.to_owned() }
            }
            (_, Some(word)) => column.describe_warning(name, cell, word),
            (ColumnShape::State, None) => {
                let state = format!("{}：{cell}", column.heading);
                Doubt { key: "table-ask-state", subject: state.clone(), quoted: state }
            }
            (ColumnShape::Village, None) if !plain(cell).contains(self.village?) => {
                Doubt { subject: cell.to_owned(), ..about_person("table-ask-village", cell) }
            }
            _ if is_address => {
                let village = find_other_village(cell, self.village?)?;
                let place = match village.as_str() {
                    _ if !is_private => cell,
                    village if !super::table_privacy::is_private(village) => village,
                    _ => "",
                };
                Doubt { subject: column.heading.clone(), ..about_person(ADDRESS_KEY, place) }
            }
            _ => return None,
        })
    }

    fn ask_about_rows(&self, table: &Table, review: &mut TableReview) {
        let mut doubts = Vec::new();
        for row in table.rows.iter().filter(|row| !review.skipped_rows.contains(&row.number)) {
            let is_left_out = self.name_column.is_some_and(|at| row.get(at).starts_with(IGNORED_MARK));
            if !is_left_out && table.header.columns.iter().flatten().any(|at| !row.get(*at).is_empty()) {
                let found =
                    self.columns.iter().zip(&row.cells).filter_map(|(column, cell)| self.find_doubt(row, column, cell));
                doubts.extend(found.map(|doubt| (row.number, doubt)));

                let comment = review.comments.get(review.sources.get(&row.number).unwrap_or(&row.number));
                let found = comment.and_then(|comment| self.find_doubt(row, &COMMENTS, comment.trim()));
                doubts.extend(found.map(|doubt| (row.number, doubt)));
            }
        }

        let find_kind = |doubt: &Doubt| (doubt.key, find_warning_word(&doubt.subject).unwrap_or_default());
        let mut subjects: BTreeMap<_, BTreeSet<&str>> = BTreeMap::new();
        for (_, doubt) in &doubts {
            subjects.entry(find_kind(doubt)).or_default().insert(&doubt.subject);
        }

        // Among many remarks of one pattern, one that begins otherwise keeps its own question.
        let mut beginnings: BTreeMap<_, usize> = BTreeMap::new();
        for subject in subjects.values().flatten() {
            *beginnings.entry(subject.chars().next()).or_default() += 1;
        }
        beginnings.retain(|_, n| *n <= ODD_REMARKS_MAX);
        let odd_count: usize = beginnings.values().sum();
        let stands_out =
            |doubt: &Doubt| odd_count <= SINGLE_QUESTIONS_MAX && beginnings.contains_key(&doubt.subject.chars().next());

        for (row, doubt) in &doubts {
            // A long quotation must show that it is cut.
            let about = RowError { found: shorten(&doubt.quoted), ..RowError::new(*row, 0, doubt.key, "") };
            let kind @ (_, cue) = find_kind(doubt);
            if subjects.get(&kind).is_some_and(|all| all.len() > SINGLE_QUESTIONS_MAX) && !stands_out(doubt) {
                let about = RowError { key: "table-ask-many", ..about };
                review.ask_with_quotes(cue, about, mask_long_numbers(&doubt.quoted), &SKIP_OR_KEEP);
            } else if [ADDRESS_KEY, WARNING_KEY].contains(&doubt.key) {
                review.ask_with_quotes(&doubt.subject, about, shorten(&doubt.quoted), &SKIP_OR_KEEP);
            } else if doubt.key == "table-ask-state" {
                review.ask_to_skip_under((WORD_PREFIX, &doubt.subject), about);
            } else {
                review.ask_to_skip(&doubt.subject, about);
            }
        }
    }
}

/// In hundredths.
fn parse_shares(cell: &str) -> Option<i64> {
    table::number(cell.trim_end_matches('股')).ok()?.scaled(2).ok().filter(|hundredths| *hundredths >= 0)
}

/// A row whose cells do not add up gets them as text, so that the reader names the row.
fn add_columns(table: &mut Table, columns: &[usize], into: usize) {
    for row in table.rows.iter_mut().chain(table.totals.iter_mut().map(|total| &mut total.row)) {
        let cells: Vec<&str> = columns.iter().map(|at| row.get(*at)).filter(|cell| !is_blank(cell)).collect();
        let hundredths = cells.iter().try_fold(0_i64, |sum, cell| sum.checked_add(parse_shares(cell)?));

        let sum = hundredths.filter(|_| cells.len() > 1).map(|n| format!("{}.{:02}", n / 100, n % 100));
        let text = sum.unwrap_or_else(|| cells.join(" + "));
        set_cell(row, into, &text);
    }

    for at in columns.iter().filter(|at| **at != into) {
        set_cell(&mut table.header.row, *at, "");
    }
}

/// The columns of shares that add up, beginning with the one that is read. None do if one of them is their total already.
fn list_kinds_of_shares<'h>(table: &Table, candidates: &[usize], name_column: impl Fn(usize) -> &'h str) -> Vec<usize> {
    let Some((read_at, others)) = candidates.split_first() else { return Vec::new() };
    let is_money = |at: usize| name_column(at).contains(['元', '金', '万']);
    let others: Vec<usize> =
        others.iter().copied().filter(|at| name_column(*at).contains('股') && !is_money(*at)).collect();

    let read_shares = |row: &Row, at: usize| parse_shares(row.get(at)).unwrap_or(0);
    let holds_total = |row: &Row| {
        others.iter().map(|at| read_shares(row, *at)).fold(0, i64::saturating_add) == read_shares(row, *read_at)
    };
    let names_total = |at: &usize| !is_money(*at) && name_column(*at).contains(['计', '总']);

    if others.is_empty()
        || is_money(*read_at)
        || candidates.iter().any(names_total)
        || table.rows.iter().all(holds_total)
    {
        return Vec::new();
    }
    [*read_at].into_iter().chain(others).collect()
}

/// Asks which column holds the shares or the amount, and moves the chosen one to where the reader looks.
fn ask_about_second_numbers(table: &mut Table, review: &mut TableReview, read_at: usize, name: &str) {
    let is_rival = |at: &usize| {
        let mut cells = table.rows.iter().map(|row| row.get(*at)).filter(|cell| !is_blank(cell)).peekable();
        let heading = header_name(table.header.row.get(*at));
        (!contains_any(&heading, OTHER_NUMBER_HEADINGS) || heading.ends_with(['股', '额']) || heading.ends_with("股数"))
            && !contains_any(&heading, PLAN_HEADINGS)
            && cells.peek().is_some()
            && cells.all(|cell| {
                table::quantity(cell).is_ok_and(|(_, unit)| ["", "元", "万元", "股"].contains(&unit.as_str()))
                    && mask_long_numbers(cell) == cell
            })
            && table.rows.iter().any(|row| row.get(*at) != row.get(read_at))
    };
    // A person has set aside a column with this mark already, but could name only one kind of shares.
    let unread =
        table.unread().filter(|heading| !heading.text.starts_with(IGNORED_MARK) || heading.text.contains('股'));
    let candidates: Vec<usize> =
        [read_at].into_iter().chain(unread.map(|heading| heading.column - 1).filter(is_rival)).collect();
    if candidates.len() == 1 {
        return;
    }

    let header = table.header.row.clone();
    for area in review.merged.iter().filter(|area| area.top > header.number && candidates.contains(&(area.left - 1))) {
        area.clear_below_first(&mut table.rows);
    }

    let marked_heading = review.marked_headings.get(&read_at).cloned();
    let name_column = |at: usize| match &marked_heading {
        Some(heading) if at == read_at => heading.as_str(),
        _ => header.get(at).trim_start_matches(IGNORED_MARK),
    };
    let kinds = if name == "股数" { list_kinds_of_shares(table, &candidates, name_column) } else { Vec::new() };

    // Whoever has marked the column has chosen it. She could not say that others add to it.
    let (key, singles) = match marked_heading {
        Some(_) if kinds.is_empty() => return,
        Some(_) => ("table-ask-kinds", vec![read_at]),
        None => ("table-ask-numbers", candidates),
    };
    let options = || {
        let single = singles.iter().map(|at| (at.to_string(), "table-answer-named", name_column(*at).to_owned()));
        let sum = kinds.iter().map(|at| name_column(*at)).collect::<Vec<_>>().join(" + ");
        single.chain((!kinds.is_empty()).then(|| ("sum".to_owned(), "table-answer-add-kinds", sum))).collect()
    };

    let answer = review.ask((WORD_PREFIX, name), RowError::new(header.number, 0, key, name), options);
    if answer.as_deref() == Some("sum") {
        return add_columns(table, &kinds, read_at);
    }
    let Some(chosen) = answer.and_then(|at| at.parse::<usize>().ok()).filter(|at| *at != read_at) else { return };

    for row in table.rows.iter_mut().chain(table.totals.iter_mut().map(|total| &mut total.row)) {
        let value = row.get(chosen).to_owned();
        set_cell(row, read_at, &value);
    }
    let unit = header.get(chosen).trim_start_matches(|c| !matches!(c, '(' | '（'));
    set_cell(&mut table.header.row, read_at, &format!("{name}{unit}"));
    set_cell(&mut table.header.row, chosen, header.get(read_at));
}

fn fill_dittos(table: &mut Table) {
    let mut above: BTreeMap<usize, String> = BTreeMap::new();
    for (at, cell) in table.rows.iter_mut().flat_map(|row| row.cells.iter_mut().enumerate()) {
        match above.get(&at) {
            // A long text, repeated down a column, would make a small file large.
            Some(text) if ["同上", "〃"].contains(&cell.as_str()) && text.len() <= DITTO_BYTES_MAX => {
                cell.clone_from(text);
            }
            _ if cell.is_empty() => {}
            _ => drop(above.insert(at, cell.clone())),
        }
    }
}

/// No person's name, age or place says 填表人：…, whatever else stands in the row. A remark may.
fn drop_signatures(table: &mut Table, review: &mut TableReview, wanted: &[Column<'_>], name_at: usize) {
    let read = wanted.iter().zip(&table.header.columns).filter(|(column, _)| !column.names.contains(&"remark"));
    let read: Vec<usize> = read.filter_map(|(_, at)| *at).collect();

    let is_signature = |row: &mut Row| {
        let before_name = row.cells.iter().take(name_at).rev().find(|cell| !cell.is_empty());
        let labels_name = before_name.is_some_and(|cell| is_author_label(cell) && cell.ends_with([':', '：', '人']));
        !review.marks.contains_key(&row.number) && (labels_name || read.iter().any(|at| is_author_label(row.get(*at))))
    };
    let signatures: Vec<Row> = table.rows.extract_if(.., is_signature).collect();

    for row in signatures {
        let source = review.sources.get(&row.number).copied().unwrap_or(row.number);
        review.readings.insert(row.number, RowMark::Note.into());
        review.notes.push(RowError::new(source, 0, "row-note-signature", ""));
    }
}

/// `village` names the village that uploads the table, if one does.
pub fn review_shape(table: &mut Table, review: &mut TableReview, wanted: &[Column<'_>], village: Option<&str>) {
    let find_column = |name: &str| {
        (0..).zip(wanted).filter(|(_, column)| column.names.contains(&name)).find_map(|(at, _)| table.header.index(at))
    };
    let name_column = find_column("姓名");
    let amount_column = find_column("金额");
    let quantity = find_column("股数").map(|at| (at, "股数")).or(amount_column.map(|at| (at, "金额")));

    for row in &table.rows {
        if review.struck_rows.contains(&row.number) {
            let name = name_column.map_or("", |at| row.get(at));
            let subject = if review.struck_rows.len() > SINGLE_QUESTIONS_MAX { "" } else { name };
            review.ask_to_skip(subject, RowError::new(row.number, 0, "table-ask-struck", name));
        }
    }
    // A running balance proves that each row counts, and with which sum.
    if find_column("余额").is_some() {
        return;
    }

    // Givers and payees may live anywhere, and a couple may give together.
    let lists_people = name_column.is_some() && !is_ledger(wanted);
    if let Some(name_at) = name_column.filter(|_| lists_people) {
        drop_signatures(table, review, wanted, name_at);
        fill_dittos(table);
        ask_about_yes_or_no(table, review);
    }

    let village = village.map(|name| name.trim_end_matches('村').trim_end_matches("社区")).filter(|_| lists_people);
    let title: String = table.header.above.iter().map(Row::text).collect();
    if village.and_then(|own| find_other_village(&title, own)).is_some() {
        table.rows.iter().for_each(|row| review.ask_to_skip("", RowError::new(row.number, 0, "table-ask-title", "")));
    }

    for row in table.header.above.iter().chain(&table.notes).filter(|_| lists_people) {
        if let Some(word) = find_warning_word(&row.text()) {
            review.ask_plainly(
                ("ask-row-", word),
                RowError::new(row.number, 0, "table-ask-margin", word),
                &[("keep", "table-answer-seen")],
            );
        }
    }

    let width = table.rows.iter().map(|row| row.cells.len()).max().unwrap_or(0);
    let headings: Vec<_> =
        table.header.row.cells.iter().map(|cell| header_name(cell.trim_start_matches(IGNORED_MARK))).collect();
    let columns = (0..width).map(|at| shape_column(table, review, wanted, &headings, at)).collect();
    TableShape { columns, name_column, village }.ask_about_rows(table, review);

    for row in table.rows.iter().filter(|_| lists_people) {
        let names =
            name_column.and_then(|at| split_names(row.get(at))).filter(|_| !review.skipped_rows.contains(&row.number));
        if names
            .and_then(|names| ask_about_two_names(review, row.number, &names, None))
            .is_some_and(|answer| answer == "skip")
        {
            review.skipped_rows.insert(row.number);
        }
    }

    if let Some((at, name)) = quantity {
        ask_about_second_numbers(table, review, at, name);
    }
}
