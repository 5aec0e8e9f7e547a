//! Reads a table of tasks (工作台账), which may be a programme's own export.

use crate::task_doers::split_doers;
use crate::work_plan::{parse_rows, resolve_ditto};
use civic::people::doer::Doer;
use civic::people::table::{RowError, add_missing_column, rewrite_column, set_cell};
use civic::people::table_privacy::shorten;
use civic::people::table_review::{SKIP_OR_KEEP, TableReview};
use civic::people::table_unused::ask_about_yes_or_no;
use civic::programme::annual_report::first_day_of_year;
use civic::programme::programme::ProgrammeForm;
use civic::programme::work_plan::{Deadline, NamedOwner, TaskForm};
use civic::time::Day;
use std::collections::BTreeMap;
use table::{Column, Row, Table};

const OWNER: usize = 1;
const HELPERS: usize = 2;
const DUE: usize = 3;
const DOCUMENT: usize = 4;
const FUNDING: usize = 5;
const MEASURE: usize = 7;
const FIRST_PROGRAMME_COLUMN: usize = 8;

pub const TASK_COLUMNS: &[Column] = &[
    Column::needed(&["任务", "工作任务", "任务内容", "重点任务", "要做到什么", "What is to be reached", "task"]),
    Column::needed(&["牵头单位", "责任单位", "谁牵头", "Who answers for it", "owner"]),
    Column::optional(&["配合单位", "协办单位", "谁帮着做", "Who helps", "helpers"]),
    Column::needed(&["完成时限", "完成时间", "时限", "最迟哪天", "By", "due"]),
    Column::optional(&["依据", "文件依据", "依据哪个文件、哪一条", "Which document, which clause", "document"]),
    Column::optional(&["经费来源", "经费", "钱从哪里出", "Who pays", "funding"]),
    Column::optional(&["备注", "状态", "remark"]),
    Column::optional(&["具体措施", "工作措施", "主要措施", "措施", "measure"]),
    Column::optional(&["方案名称", "programme"]),
    Column::optional(&["方案口号", "tagline"]),
    Column::optional(&["方案目标", "goals"]),
    Column::optional(&["方案文号", "work plan"]),
    Column::optional(&["方案起始日", "first day"]),
    Column::optional(&["方案截止日", "last day"]),
];

/// Suffixes that turn a place's name into its office's name.
const OFFICE_ENDINGS: [&str; 8] =
    ["政府", "人民政府", "办事处", "委会", "村委会", "村民委员会", "居委会", "居民委员会"];
const STANDING_WORDS: [&str; 6] = ["长期", "持续", "常态", "常年", "全程", "standing"];
const LAST_MONTHS: [(&str, i8); 7] =
    [("一季度", 3), ("二季度", 6), ("三季度", 9), ("四季度", 12), ("上半年", 6), ("下半年", 12), ("年", 12)];
const NO_HELPER: &str = "none";
/// An answer that begins with this asks to register an office of that name.
pub const ADD_OFFICE_PREFIX: &str = "add:";

#[derive(Clone, Debug)]
pub struct TaskRow {
    pub number: usize,
    pub form: TaskForm,
}

/// Reads a day, the end of a month or quarter, or 长期坚持. Without a year it is the first such day from `from` on.
pub fn parse_deadline(text: &str, from: Day) -> Option<Deadline> {
    if STANDING_WORDS.iter().any(|word| text.trim().starts_with(word)) {
        return Some(Deadline::Standing);
    }

    // 全年 ends with its year, whatever follows it, unless the cell also says that the task has no end.
    let whole_year = text.split_once("全年").filter(|(_, rest)| !rest.contains("长期"));
    let text = whole_year.map_or_else(|| text.to_owned(), |(year, _)| format!("{}年", year.trim_end_matches('年')));
    let text =
        text.trim().trim_end_matches("完成").trim_end_matches(['底', '末', '之', '以', '前', '内']).replace('第', "");

    // 3年内 is a span, and names no year.
    if text.strip_suffix('年').is_some_and(|year| !matches!(year.len(), 0 | 4) && !year.ends_with('半')) {
        return None;
    }

    let text = text.replace("上旬", "10日").replace("中旬", "20日").replace("下旬", "");
    let year_and_month = text.split_once('.').filter(|(year, month)| year.len() == 4 && month.len() <= 2);
    let text = year_and_month.map_or_else(|| text.clone(), |(year, month)| format!("{year}年{month}月"));
    let text = LAST_MONTHS
        .iter()
        .find_map(|(name, month)| {
            let year = text.strip_suffix(name)?.trim_end_matches('年');
            Some(if year.is_empty() { format!("{month}月") } else { format!("{year}年{month}月") })
        })
        .unwrap_or(text);

    let parse = |text: &str| {
        let last = table::date_range(text).ok().filter(|_| text.ends_with('月')).map(|(_, last)| last);
        last.and_then(|last| Day::new(last.year, last.month, last.day)).or_else(|| crate::roll::age::parse_day(text))
    };
    let in_year = |year: i16| parse(&format!("{year}年{text}")).filter(|day| from <= *day);
    parse(&text).or_else(|| in_year(from.year())).or_else(|| in_year(from.year() + 1)).map(Deadline::On)
}

fn is_other_name(typed: &str, one: &NamedOwner) -> bool {
    match (one.owner.doer, one.owner.is_for_each) {
        (Doer::Office(_), true) => typed
            .strip_prefix('各')
            .is_some_and(|rest| !rest.is_empty() && rest.chars().all(|c| "乡镇街道（）()、人民政府".contains(c))),
        (Doer::Office(_), false) => typed.strip_prefix(&one.name).is_some_and(|rest| OFFICE_ENDINGS.contains(&rest)),
        (Doer::Organisation(_), true) => typed == "各分会",
        (Doer::Organisation(_), false) => typed.starts_with(['县', '区']) && one.name.ends_with(typed),
    }
}

fn find_owner<'o>(owners: &'o [NamedOwner], typed: &str) -> Option<&'o NamedOwner> {
    let typed = typed.trim();
    let mut others = owners.iter().filter(|one| is_other_name(typed, one));

    owners.iter().find(|one| one.name == typed).or_else(|| others.next().filter(|_| others.next().is_none()))
}

fn split_names(text: &str) -> impl Iterator<Item = &str> {
    text.split(['、', '，', ',', '；', ';', '\n']).map(str::trim).filter(|name| !matches!(*name, "" | "无" | "/" | "—"))
}

fn is_possible_deadline(text: &str, from: Day, until: Option<Day>) -> bool {
    match parse_deadline(text, from) {
        Some(Deadline::On(day)) => until.is_none_or(|until| (from..=until).contains(&day)),
        other => other.is_some(),
    }
}

/// Whether a deadline has two readings: 年底前 in a programme that began last year, or Excel's 2027.1 for 2027.10.
fn is_ambiguous_deadline(text: &str, from: Day, today: Day) -> bool {
    let read = parse_deadline(text, from);
    let is_last_year = matches!(read, Some(Deadline::On(day)) if day.year() < today.year());

    (is_last_year && read != parse_deadline(text, today)) || text.strip_suffix(".1").is_some_and(|year| year.len() == 4)
}

/// No deadline, and the end of each month up to the programme's last day.
fn list_deadlines(from: Day, until: Option<Day>) -> Vec<(String, String)> {
    let months = (from.year()..).flat_map(|year| (1..=12).map(move |month| (year, month)));
    let months = months
        .filter(|month| *month >= (from.year(), from.month()))
        .take(60)
        .map(|(year, month)| format!("{year}年{month}月底"));

    ["长期坚持".to_owned()]
        .into_iter()
        .chain(months.filter(|text| is_possible_deadline(text, from, until)))
        .chain(until.map(|day| day.to_string()))
        .map(|text| (text.clone(), text))
        .collect()
}

/// Who can own or help with a task.
pub struct KnownOwners {
    pub named: Vec<NamedOwner>,
    /// Whether the uploader may add to the register.
    pub may_register: bool,
}

impl KnownOwners {
    /// The register is public, so a name is offered only if it cannot be a person's, or several offices'.
    fn offer_to_register(&self, name: &str) -> Option<(String, &'static str, String)> {
        let is_office = (3..=20).contains(&name.chars().count())
            && name.chars().all(civic::text::is_chinese_char)
            && !name.starts_with('各')
            && ["局", "委", "办", "部", "所", "站", "中心", "委员会", "办公室"].iter().any(|end| name.ends_with(end));

        (self.may_register && is_office)
            .then(|| (format!("{ADD_OFFICE_PREFIX}{name}"), "task-answer-register", name.to_owned()))
    }
}

/// A row with nothing but a task is often a subheading, and one without a task a further measure of the task above.
fn ask_about_incomplete_rows(table: &mut Table, review: &mut TableReview) {
    let continued = [0, OWNER, DUE].map(|wanted| table.header.index(wanted));
    let [Some(task_at), ..] = continued else { return };
    let measure_at = table.header.index(MEASURE);
    let others: Vec<usize> = table.header.columns.iter().flatten().copied().filter(|at| *at != task_at).collect();
    let given: Vec<String> = review.given_values.values().cloned().collect();

    let mut above = Row::default();
    for row in table.rows.iter_mut().take(crate::work_plan::ROWS_MAX) {
        let task = row.get(task_at);
        let is_alone =
            others.iter().all(|at| row.get(*at).is_empty() || given.iter().any(|value| value == row.get(*at)));
        let has_measure = measure_at.is_some_and(|at| !row.get(at).is_empty());

        if !task.is_empty()
            && is_alone
            && task.split_once(['、', '）']).is_some_and(|(number, _)| is_section_number(number))
        {
            let about = RowError::new(row.number, 0, "task-ask-subheading", task);
            // Until it is answered, the row raises no further questions.
            if review.ask_with_quotes("", about, shorten(task), &SKIP_OR_KEEP).is_none() {
                review.skipped_rows.insert(row.number);
            }
        } else if task.is_empty() && has_measure && !above.get(task_at).is_empty() {
            let about = RowError::new(row.number, 0, "task-ask-continued", above.get(task_at));
            let options = [("above", "table-answer-place-above"), ("skip", "table-answer-skip")];
            if review.ask_plainly(("ask-row-", ""), about, &options).as_deref() != Some("above") {
                review.skipped_rows.insert(row.number);
                continue;
            }

            let empty: Vec<usize> = continued.into_iter().flatten().filter(|at| row.get(*at).is_empty()).collect();
            empty.into_iter().for_each(|at| set_cell(row, at, above.get(at)));
        }
        above.clone_from(row);
    }
}

/// Offices number sections as 一、 or （一）, and tasks with figures.
fn is_section_number(text: &str) -> bool {
    let number = text.trim_start_matches('（');
    !number.is_ascii() && table::whole(number).is_ok()
}

/// Asks once for each unknown deadline, and for each unknown name who is meant here, and writes the answer into the table.
pub fn review_tasks(
    table: &mut Table,
    review: &mut TableReview,
    known: &KnownOwners,
    from: Day,
    until: Option<Day>,
    today: Day,
) {
    let owners = &known.named;
    let name_of = |value: &str| {
        let named = owners.iter().find(|owner| owner.form_value() == value).map(|owner| owner.name.as_str());
        named.or(value.strip_prefix(ADD_OFFICE_PREFIX)).map(str::to_owned)
    };
    let to_option = |owner: &NamedOwner| (owner.form_value(), "table-answer-named", owner.name.clone());
    let list_owners = |name: &str| {
        let skip = ("skip".to_owned(), "table-answer-skip", String::new());
        known.offer_to_register(name).into_iter().chain(owners.iter().map(to_option)).chain([skip]).collect()
    };
    let list_helpers = |name: &str| {
        let named = owners.iter().filter(|owner| owner.as_helper().is_some()).map(to_option);
        let nobody = (NO_HELPER.to_owned(), "task-answer-no-helper", String::new());
        known.offer_to_register(name).into_iter().chain([nobody]).chain(named).collect()
    };

    // In a programme's own export, the states of the tasks are no reason to ask.
    if table.header.index(TASK_COLUMNS.len() - 1).is_some() {
        review.settle_rows(&table.rows.iter().map(|row| row.number).collect());
    } else {
        ask_about_yes_or_no(table, review);
    }

    ask_about_incomplete_rows(table, review);
    review.ask_about_values(table, DUE, |table, row| {
        let is_read = table.rows.len() <= crate::work_plan::ROWS_MAX && !table.text(row, 0).is_empty();
        if !is_read {
            return None;
        }

        let text = resolve_ditto(table, row, DUE)?.text;
        (!is_possible_deadline(text, from, until) || is_ambiguous_deadline(text, from, today))
            .then(|| list_deadlines(from, until))
    });

    let is_known = |name: &str| find_owner(owners, name).is_some();
    let mut chosen_owners = BTreeMap::new();
    let mut chosen_helpers = BTreeMap::new();
    for row in table.rows.iter().take(crate::work_plan::ROWS_MAX).filter(|row| !table.text(row, 0).is_empty()) {
        let text = |column| resolve_ditto(table, row, column).map_or("", |cell| cell.text);
        let doers = split_doers(text(OWNER), &is_known);
        let lead = doers.lead.unwrap_or(text(OWNER));

        if is_known(lead) {
            chosen_owners.insert(row.number, lead.to_owned());
        } else if !review.skipped_rows.contains(&row.number) {
            let about = RowError::new(row.number, 0, "task-ask-owner", lead);
            let answer = review.ask(("ask-row-", lead), about, || list_owners(lead));
            review.skipped_rows.extend(answer.iter().filter(|answer| *answer == "skip").map(|_| row.number));

            let chosen = answer.and_then(|value| name_of(&value));
            chosen_owners.insert(row.number, chosen.unwrap_or_else(|| lead.to_owned()));
        }
        if review.skipped_rows.contains(&row.number) {
            continue;
        }

        let listed = split_doers(text(HELPERS), &is_known);
        let mut helpers = Vec::new();
        for name in listed.lead.into_iter().chain(listed.partners).chain(doers.partners).filter(|name| *name != lead) {
            let about = RowError::new(row.number, 0, "task-ask-helper", name);
            let can_help = find_owner(owners, name).and_then(NamedOwner::as_helper).is_some();
            let answer = if can_help { None } else { review.ask(("ask-row-", name), about, || list_helpers(name)) };
            helpers.extend(answer.map_or_else(|| Some(name.to_owned()), |value| name_of(&value)));
        }
        chosen_helpers.insert(row.number, helpers.join("、"));
    }

    if chosen_helpers.values().any(|names| !names.is_empty()) {
        add_missing_column(table, HELPERS, "配合单位");
    }
    for (column, texts) in [(OWNER, chosen_owners), (HELPERS, chosen_helpers)] {
        if let Some(at) = table.header.index(column) {
            rewrite_column(table, at, &texts);
        }
    }
}

/// Reads a table that has passed [`review_tasks`], which leaves one owner in each row. `from` is the programme's first day.
pub fn parse_tasks(table: &Table, owners: &[NamedOwner], from: Day) -> Result<Vec<TaskRow>, Vec<RowError>> {
    parse_rows(table, |row, first| {
        let cell = |column| resolve_ditto(table, row, column).unwrap_or(first);
        let text = |column| resolve_ditto(table, row, column).map_or("", |cell| cell.text);
        let unknown = |column| RowError::at_cell(cell(column), "row-error-not-in-register");

        let owner = find_owner(owners, text(OWNER)).ok_or_else(|| unknown(OWNER))?;
        let helpers: Option<Vec<_>> =
            split_names(text(HELPERS)).map(|name| find_owner(owners, name)?.as_helper()).collect();

        // One task is often merged over the rows of its measures.
        let goal = if text(MEASURE).is_empty() {
            first.text.to_owned()
        } else {
            format!("{}：{}", first.text, text(MEASURE))
        };
        let form = TaskForm {
            goal: goal.replace('\n', " "),
            owner: owner.owner,
            owner_level: owner.place.kind.level(),
            helpers: helpers
                .ok_or_else(|| unknown(HELPERS))?
                .into_iter()
                .filter(|id| Some(*id) != owner.as_helper())
                .collect(),
            due: parse_deadline(text(DUE), from).ok_or_else(|| RowError::at_cell(cell(DUE), "row-error-whole-day"))?,
            document: text(DOCUMENT).to_owned(),
            funding: text(FUNDING).to_owned(),
        };
        Ok(TaskRow { number: row.number, form })
    })
}

/// Reads what the table says of its programme. Without days it is for the year of `today`.
pub fn read_programme(table: &Table, today: Day) -> ProgrammeForm {
    let [name, brand, goals, plan, from, until] = std::array::from_fn(|at| {
        let mut texts = table.rows.iter().map(|row| table.text(row, FIRST_PROGRAMME_COLUMN + at));
        texts.find(|text| !text.is_empty()).unwrap_or_default().to_owned()
    });

    let from = crate::roll::age::parse_day(&from).unwrap_or(first_day_of_year(today));
    let until = crate::roll::age::parse_day(&until).unwrap_or(from.plus_years(1).plus_days(-1));
    ProgrammeForm { name, brand, goals, plan, from, until }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn everyday_deadlines_fall_within_the_programme() {
        let read = |text| parse_deadline(text, Day::parse("2026-03-01").unwrap());

        for (text, day) in [
            ("4月底前", "2026-04-30"),
            ("2月底前完成", "2027-02-28"),
            ("6月15日前", "2026-06-15"),
            ("第三季度", "2026-09-30"),
            ("2027年上半年", "2027-06-30"),
            ("年底前", "2026-12-31"),
            ("全年", "2026-12-31"),
            ("全年持续推进", "2026-12-31"),
            ("2027年全年", "2027-12-31"),
            ("2026.12", "2026-12-31"),
            ("12月中旬", "2026-12-20"),
            ("2026年底", "2026-12-31"),
            ("2027年1-12月", "2027-12-31"),
        ] {
            assert_eq!(read(text), Day::parse(day).map(Deadline::On), "{text}");
        }
        assert_eq!(read("长期坚持"), Some(Deadline::Standing));
        assert_eq!(["", "尽快", "13月底", "3年内", "半年内", "全年，长期坚持"].map(read), [None; 6]);
    }

    #[test]
    fn a_deadline_with_two_readings_is_asked_about() {
        let day = |text| Day::parse(text).unwrap();
        let asks = |text| is_ambiguous_deadline(text, day("2026-10-06"), day("2027-01-03"));

        assert_eq!(["年底前", "11月", "2027.1"].map(asks), [true; 3]);
        assert_eq!(["2026年底", "6月底", "2027.11", "2027.3.1", "长期坚持"].map(asks), [false; 5]);
    }
}
