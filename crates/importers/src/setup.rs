//! Reads the tables with which an office sets up its villages: staff and hamlets. Both give places by name.

use civic::people::place::{Place, PlaceCode, PlaceLevel};
use civic::people::standing::{StaffRole, can_grant_role};
use civic::people::table::{RowError, add_missing_column, mask_long_numbers, parse_text_cell, set_cell};
use civic::people::table_marks::{PlaceColumn, list_heading_words, list_words, read_lone_text};
use civic::people::table_review::TableReview;
use civic::people::table_shape::{ask_about_two_names, is_blank, split_names};
use civic::people::table_values::{holds_further_names, is_masked_name};
use civic::people::{place, resident};
use civic::text;
use civic::token::StrEnum;
use std::collections::{BTreeMap, BTreeSet};
use table::{Cell, Column, ColumnGuess, Row, Table};

/// More rows would hold the county's write lock for too long.
const ROWS_MAX: usize = 2000;
pub(crate) const TOWNSHIP_COLUMN: Column =
    Column::optional(&["乡镇", "乡镇名称", "所属乡镇", "所在乡镇", "所在镇", "镇", "乡镇街道", "街道", "township"]);
const PLACE_HEADINGS: &[&str] =
    &["村", "村名", "行政村", "村社区", "社区", "所在村", "地方", "单位", "工作单位", "任职单位", "place", "village"];
const REMARK_COLUMN: Column = Column::optional(&["备注", "说明", "remark"]);

pub const STAFF_COLUMNS: &[Column] = &[
    TOWNSHIP_COLUMN,
    Column::optional(PLACE_HEADINGS),
    Column::needed(&["姓名", "名字", "name"]),
    REMARK_COLUMN,
    Column::needed(&["职务", "现任职务", "岗位", "职位", "身份", "post"]),
];
pub const HAMLET_COLUMNS: &[Column] = &[
    TOWNSHIP_COLUMN,
    Column::optional(PLACE_HEADINGS),
    Column::needed(&[
        "塆组",
        "塆组名称",
        "湾组名称",
        "组名",
        "湾组",
        "塆",
        "湾",
        "自然村",
        "自然湾",
        "村民小组",
        "小组",
        "组别",
        "小区",
        "名称",
        "hamlet",
    ]),
    REMARK_COLUMN,
];

/// For each role: the words that name it, and the words that may stand beside them.
const ROLE_WORDS: [(StaffRole, &str, &str); 6] = [
    (StaffRole::Supervision, "监委 监督 supervision", "村务 居务 主任 委员 成员 社区 村 会 副 员"),
    (StaffRole::Facilitator, "网格员 facilitator", "专职 社区 村"),
    (
        StaffRole::Committee,
        "委员会 委会 委员 村委 主任 会计 文书 报账员 支书 书记 committee",
        "村民 居民 社区 支部 妇联 妇女 治保 党 村 居 副 兼 、 （ ）",
    ),
    (StaffRole::Township, "乡镇干部 镇长 乡长 包村 township", "干部 副"),
    (StaffRole::Auditor, "审计 auditor", "人员 员"),
    (StaffRole::County, "县里干部 county", ""),
];
/// The review writes the chosen role after this mark, so that the preview can still show the title as typed.
const CHOSEN_ROLE_MARK: char = '→';
const VACANCY_WORDS: &str = "空缺 暂缺 暂无 待定";
const TOWNSHIP_POST_WORDS: &str = "镇 乡 街道 包村 township";
/// Words that make a name mean something else than it seems.
const DOUBTFUL_NAME_WORDS: &str = "、 ， , / （ ( 空缺 暂缺 暂无 待定";

fn contains_any(text: &str, words: &str) -> bool {
    words.split(' ').any(|word| text.contains(word))
}

/// Returns the title as typed, and the words that decide its role.
fn split_chosen_role(title: &str) -> (&str, &str) {
    let names_role = |word: &str| ROLE_WORDS.iter().any(|(_, words, _)| words.split(' ').next() == Some(word));
    title.rsplit_once(CHOSEN_ROLE_MARK).filter(|(_, word)| names_role(word)).unwrap_or((title, title))
}

/// A person or a hamlet, with the place that it belongs to.
#[derive(Clone, Debug)]
pub struct NamedRow {
    pub place: Place,
    pub name: String,
    /// The place with its parent, and the name.
    pub label: String,
    /// The title and the remark as typed.
    pub details: String,
    pub number: usize,
    /// Whether the name may be none, or a second spelling of another.
    is_doubtful: bool,
}

fn shorten_place_name(name: &str) -> String {
    let name = text::plain(name);
    let endings = ["村民委员会", "居民委员会", "村委会", "居委会", "人民政府", "政府", "社区", "村"];
    endings.iter().fold(name.as_str(), |name, end| name.strip_suffix(end).unwrap_or(name)).to_owned()
}

/// Places by short name and by code.
pub(crate) struct PlaceIndex<'p>(BTreeMap<String, Vec<&'p Place>>);

impl<'p> PlaceIndex<'p> {
    pub(crate) fn new(places: &'p [Place]) -> Self {
        let mut index: BTreeMap<String, Vec<&Place>> = BTreeMap::new();
        for place in places.iter().filter(|place| place.kind.level() != PlaceLevel::Hamlet) {
            for key in [&place.name, &place.code.to_string()] {
                index.entry(shorten_place_name(key)).or_default().push(place);
            }
        }
        Self(index)
    }

    fn list_named(&self, name: &str) -> Vec<&'p Place> {
        self.0.get(&shorten_place_name(name)).cloned().unwrap_or_default()
    }

    /// The code and the label of a place in a choice.
    fn describe(&self, place: &Place) -> (String, String) {
        let parent = place.code.parent().and_then(|code| self.list_named(&code.to_string()).pop());
        (place.code.to_string(), format!("{}{}", parent.map_or("", |parent| &parent.name), place.name))
    }

    /// Offices write 南塘 for 南塘乡, which often has a 南塘村 too.
    fn list_townships(&self, name: &str) -> Vec<&'p Place> {
        let named = ["", "乡", "镇", "街道"].iter().flat_map(|end| self.list_named(&format!("{name}{end}")));
        named.filter(|one| one.kind.level() != PlaceLevel::Village).collect()
    }

    pub(crate) fn find_township(&self, cell: Cell<'_>, scope: &Place) -> Result<&'p Place, RowError> {
        match self.list_townships(cell.text).as_slice() {
            [one] if is_within(one.code, scope) => Ok(one),
            [] | [_] => Err(RowError::at_cell(cell, "row-error-place-outside")),
            _ => Err(RowError::at_cell(cell, "row-error-place-ambiguous")),
        }
    }

    pub(crate) fn find_place(&self, cell: Cell<'_>, township: &str, scope: &Place) -> Result<&'p Place, RowError> {
        let (mut found, townships) = (self.list_named(cell.text), self.list_townships(township));
        found.retain(|place| {
            is_within(place.code, scope)
                && (township.is_empty() || townships.iter().any(|one| is_within(place.code, one)))
        });
        match found.as_slice() {
            [place] => Ok(place),
            [] if cell.text.is_empty() => Err(RowError::at_cell(cell, "row-error-place-empty")),
            [] => Err(RowError::at_cell(cell, "row-error-place-outside")),
            _ => Err(RowError::at_cell(cell, "row-error-place-ambiguous")),
        }
    }
}

/// 一组, 1组 and 第一组 are one hamlet, and so are 柳塆 and 柳湾.
fn normalise_spelling(name: &str) -> String {
    let to_numeral = |c: char| "123456789".find(c).and_then(|at| "一二三四五六七八九".chars().nth(at)).unwrap_or(c);
    civic::spelling::fold_spelling(name).trim_start_matches('第').chars().map(to_numeral).collect()
}

pub fn list_grantable_roles(place: &Place, giver: StaffRole) -> Vec<StaffRole> {
    let roles = civic::people::standing::staff_roles_at_place_level(place.kind.level());
    roles.iter().copied().filter(|role| can_grant_role(giver, *role)).collect()
}

fn is_within(code: PlaceCode, scope: &Place) -> bool {
    std::iter::successors(Some(code), |code| code.parent()).any(|code| code == scope.code)
}

/// Reads the columns that both tables have, and lets `finish` read the rest. Collects the first error of each row.
fn parse_rows<T>(
    table: &Table,
    (places, scope): (&[Place], &Place),
    name_chars_max: usize,
    finish: impl Fn(&Row, NamedRow) -> Result<T, RowError>,
) -> Result<Vec<T>, Vec<RowError>> {
    if table.rows.len() > ROWS_MAX {
        return Err(vec![table::Error::TooManyRows { max: ROWS_MAX }.into()]);
    }
    let (index, mut seen, mut errors) = (PlaceIndex::new(places), BTreeMap::new(), Vec::new());
    let mut spellings: BTreeSet<_> =
        places.iter().map(|place| (place.parent, normalise_spelling(&place.name))).collect();
    let mut parse = |row: &Row, cell: Cell<'_>| {
        let place = table.cell(row, 1).map_or(Ok(scope), |cell| index.find_place(cell, table.text(row, 0), scope))?;
        let name = parse_text_cell(cell, name_chars_max)?;
        // Offices pad two-character names with spaces.
        let name = if name.is_ascii() { name } else { name.split_whitespace().collect() };
        if name.is_empty() {
            return Err(RowError::at_cell(cell, "row-error-name-missing"));
        }
        if is_masked_name(&name) {
            return Err(RowError::at_cell(cell, "row-error-name-masked"));
        }
        if let Some(first) = seen.insert((place.code, text::plain(&name)), row.number) {
            return Err(RowError::at_cell(cell, "row-error-name-repeated").with_other_row(first));
        }

        let (_, place_label) = index.describe(place);
        let label = format!("{place_label} {name}");
        let (title, _) = split_chosen_role(table.text(row, 4));
        let details = mask_long_numbers([title, table.text(row, 3)].join(" ").trim());
        let is_respelled = !spellings.insert((Some(place.id), normalise_spelling(&name)));
        let is_doubtful = is_respelled || name.chars().count() < 2 || contains_any(&name, DOUBTFUL_NAME_WORDS);
        finish(row, NamedRow { place: place.clone(), name, label, details, number: row.number, is_doubtful })
    };
    let rows = table
        .rows
        .iter()
        .filter_map(|row| parse(row, table.cell(row, 2)?).map_err(|error| errors.push(error)).ok())
        .collect();
    if errors.is_empty() { Ok(rows) } else { Err(errors) }
}

/// Reads the staff whom `giver` appoints within `scope`. `places` are the county's current places. An unknown title gives no post.
pub fn parse_staff(
    table: &Table,
    places: &[Place],
    scope: &Place,
    giver: StaffRole,
) -> Result<Vec<(NamedRow, Option<StaffRole>)>, Vec<RowError>> {
    parse_rows(table, (places, scope), resident::NAME_CHARS_MAX, |row, named| {
        let title = split_chosen_role(table.text(row, 4)).1.to_lowercase();
        let roles = list_grantable_roles(&named.place, giver);
        // Every word must be explained, because 原主任 and 卫生室主任 do not sit on the committee.
        let found = ROLE_WORDS.iter().find(|(role, words, beside)| {
            let rest =
                words.split(' ').chain(beside.split(' ')).fold(title.clone(), |rest, word| rest.replace(word, ""));
            roles.contains(role) && contains_any(&title, words) && rest.trim().is_empty()
        });
        Ok((named, found.map(|(role, ..)| *role)))
    })
}

/// Reads hamlets within `scope`. Only a village's own table may leave out the village.
pub fn parse_hamlets(table: &Table, places: &[Place], scope: &Place) -> Result<Vec<NamedRow>, Vec<RowError>> {
    parse_rows(table, (places, scope), place::NAME_CHARS_MAX, |row, named| match named.place.kind.level() {
        PlaceLevel::Village => Ok(named),
        _ => Err(RowError::new(row.number, 0, "row-error-village-missing", &named.name)),
    })
}

/// Asks which place an unknown name means. `wanted` gives the columns of the township and of the place.
pub fn ask_about_places(
    table: &mut Table,
    review: &mut TableReview,
    wanted: [usize; 2],
    places: &[Place],
    scope: &Place,
) {
    let [township_column, place_column] = wanted;
    let index = PlaceIndex::new(places);
    let describe = |place: &Place| index.describe(place);
    let is_typed = |cell: &Cell<'_>| !matches!(cell.text, "" | "同上");
    if table.rows.len() > ROWS_MAX {
        return;
    }

    review.ask_about_values(table, township_column, |table, row| {
        let is_unknown = index.list_townships(table.cell(row, township_column).filter(is_typed)?.text).is_empty();
        let townships = places.iter().filter(|one| one.kind.level() == PlaceLevel::Township);
        is_unknown.then(|| townships.map(describe).collect())
    });

    review.ask_about_values(table, place_column, |table, row| {
        let cell = table.cell(row, place_column).filter(is_typed)?;
        let township = table.cell(row, township_column).filter(is_typed).map_or("", |cell| cell.text);
        index.find_place(cell, township, scope).err()?;

        let within = if township.is_empty() { scope } else { index.list_townships(township).pop()? };
        let is_offered = |one: &&Place| {
            one.kind.level() != PlaceLevel::Hamlet && is_within(one.code, scope) && is_within(one.code, within)
        };
        Some(places.iter().filter(is_offered).map(describe).collect())
    });
}

/// Puts each subheading that names a village into the column of places, which the table may lack.
fn move_village_subheadings(table: &mut Table, review: &mut TableReview, places: &[Place], scope: &Place) {
    let Some(name_at) = table.header.index(2) else { return };
    let index = PlaceIndex::new(places);
    let is_village = |text: &str| index.list_named(text).iter().any(|one| one.kind.level() == PlaceLevel::Village);
    let options = [("heading", "table-answer-subheading"), ("keep", "table-answer-hamlet")];

    let mut villages = BTreeMap::new();
    for (row, next) in table.rows.iter().zip(table.rows.iter().skip(1)) {
        let lacks_place = [row, next].iter().all(|one| table.text(one, 1).is_empty());
        let heads_entries = [2, 4].iter().any(|wanted| !table.text(next, *wanted).is_empty());
        if !lacks_place || !heads_entries {
            continue;
        }

        let village = if table.has(4) || row.get(name_at).is_empty() {
            list_heading_words(row, name_at).find(|word| is_village(word))
        } else {
            // A hamlet may bear a village's name.
            list_words(row.get(name_at)).find(|word| is_village(word)).filter(|name| {
                let about = RowError::new(row.number, 0, "table-ask-village-name", name);
                review.ask_plainly(("ask-row-", ""), about, &options).as_deref() == Some("heading")
            })
        };
        villages.extend(village.map(|name| (row.number, name.to_owned())));
    }

    let all = places.iter().filter(|one| one.kind.level() == PlaceLevel::Village);
    let names = all.map(|village| village.name.as_str()).collect();
    PlaceColumn { wanted: 1, heading: "村", names, own_name: &scope.name }.write_subheadings(table, review, villages);
}

fn ask_about_vacant_posts(table: &Table, review: &mut TableReview) {
    // Where each post has its own columns, a vacant one may still have a phone number.
    let has_blocks = review.repeated_columns.contains(&2);
    let is_vacant = |row: &&Row| {
        let name = table.text(row, 2);
        let has_post = !table.text(row, 4).is_empty() || (has_blocks && row.filled().count() > 1);
        has_post && (is_blank(name) || VACANCY_WORDS.split(' ').any(|word| word == name))
    };

    for row in table.rows.iter().filter(is_vacant) {
        let about = RowError::new(row.number, 0, "table-ask-vacant-post", "");
        if review.ask_plainly(("ask-row-", ""), about, &[("skip", "table-answer-skip")]).is_some() {
            review.skipped_rows.insert(row.number);
        }
    }
}

/// Offices often name a village only in its first row, or in a subheading. Another subheading, another township or a
/// township's post ends such a block, and each further row without a place gets its own question.
fn ask_about_empty_places(table: &mut Table, review: &mut TableReview, places: &[Place], scope: &Place) {
    let Some((place_at, name_at)) = table.header.index(1).zip(table.header.index(2)) else { return };
    let township_at = table.header.index(0);
    let post_at = table.header.index(4);
    if table.rows.len() > ROWS_MAX || table.rows.iter().all(|row| !row.get(place_at).is_empty()) {
        return;
    }

    let index = PlaceIndex::new(places);
    let offered = places.iter().filter(|one| one.kind.level() != PlaceLevel::Hamlet && is_within(one.code, scope));
    let offered: Vec<_> = offered.map(|one| index.describe(one)).collect();

    let mut place = String::new();
    let mut township = String::new();
    let mut subheading_row = None;
    let mut used_subheadings = BTreeSet::new();
    for row in &mut table.rows {
        let has_post = post_at.is_some_and(|at| !row.get(at).is_empty());
        if row.get(place_at).is_empty() && !has_post && read_lone_text(row, name_at).is_some() {
            place.clear();
            township = township_at.map_or("", |at| row.get(at)).to_owned();
            subheading_row = Some(row.number);
            continue;
        }

        let own_township = township_at.map_or("", |at| row.get(at));
        let has_place = !row.get(place_at).is_empty();
        if has_place || !["", township.as_str()].contains(&own_township) {
            own_township.clone_into(&mut township);
            row.get(place_at).clone_into(&mut place);

            subheading_row = (row.get(name_at).is_empty() && !has_post).then_some(row.number);
        }
        if post_at.is_some_and(|at| contains_any(row.get(at), TOWNSHIP_POST_WORDS)) {
            place.clear();
        }
        if has_place || row.get(name_at).is_empty() || review.skipped_rows.contains(&row.number) {
            continue;
        }

        let chosen = if place.is_empty() {
            let about = RowError::new(row.number, 0, "table-ask-which-place", &mask_long_numbers(row.get(name_at)));
            review.ask_to_choose(("ask-row-", &row.number.to_string()), about, &offered)
        } else {
            let about = RowError::new(row.number, 0, "table-ask-no-place", &mask_long_numbers(&place));
            let options = [("above", "table-answer-place-above"), ("skip", "table-answer-skip")];
            let answer = review.ask_plainly(("ask-row-", ""), about, &options);
            review.skipped_rows.extend((answer.as_deref() == Some("skip")).then_some(row.number));
            answer.filter(|answer| answer == "above").map(|_| place.clone())
        };

        if chosen.is_some() || review.skipped_rows.contains(&row.number) {
            used_subheadings.extend(subheading_row);
        }

        let Some(chosen) = chosen else { continue };
        set_cell(row, place_at, &chosen);
        if let Some(at) = township_at {
            set_cell(row, at, if place.is_empty() { "" } else { &township });
        }
    }

    table.rows.retain(|row| !used_subheadings.contains(&row.number));
}

/// Gives each of several names in a cell its own row. New rows go to the end, so that all others keep their numbers.
fn ask_about_shared_posts(table: &mut Table, review: &mut TableReview) {
    let Some((place_at, name_at)) = table.header.index(1).zip(table.header.index(2)) else { return };
    let last = table.last_row_number();

    let mut added = Vec::new();
    for row in &mut table.rows {
        let cell = row.get(name_at).to_owned();
        let Some(mut names) = split_names(&cell).filter(|_| !review.skipped_rows.contains(&row.number)) else {
            continue;
        };

        let answer = ask_about_two_names(review, row.number, &names, Some("table-answer-same-post"));
        // Without its own place, a row at the end would continue another village.
        if answer.as_deref() != Some("add") || row.get(place_at).is_empty() {
            continue;
        }

        set_cell(row, name_at, names.remove(0));
        for name in names {
            let mut own = Row { number: last + 1 + added.len(), ..row.clone() };
            set_cell(&mut own, name_at, name);
            added.push(own);
        }
    }
    table.rows.extend(added);
}

/// A secretary often chairs the committee too, and has a row for each post. A second account would let her sign twice.
fn ask_about_second_posts(table: &Table, review: &mut TableReview) {
    let mut kept_rows: BTreeMap<_, &Row> = BTreeMap::new();
    for row in &table.rows {
        let name = text::plain(table.text(row, 2));
        let is_vacant = is_blank(&name) || contains_any(&name, VACANCY_WORDS);
        if is_vacant || table.text(row, 1).is_empty() || review.skipped_rows.contains(&row.number) {
            continue;
        }

        let person = (table.text(row, 0), shorten_place_name(table.text(row, 1)), name);
        let kept = kept_rows.entry(person).or_insert(row);
        if kept.number == row.number {
            continue;
        }

        let titles = [*kept, row].map(|row| mask_long_numbers(table.text(row, 4)));
        let options = || {
            let answers = ["first", "second"].into_iter().zip(&titles);
            answers.map(|(value, title)| (value.to_owned(), "table-answer-named", title.clone())).collect()
        };
        let about = RowError::new(row.number, 0, "table-ask-second-post", &mask_long_numbers(table.text(row, 2)));
        let answer = review.ask(("ask-row-", &titles.join(" ")), about, options);

        // Until it is answered, the second row must not keep the others from being asked about.
        let dropped = if answer.as_deref() == Some("second") { std::mem::replace(kept, row) } else { row };
        review.skipped_rows.insert(dropped.number);
    }
}

fn ask_about_name(review: &mut TableReview, row: &NamedRow) {
    if row.is_doubtful && !review.is_asked_about(row.number) {
        review.ask_to_skip(&row.label, RowError::new(row.number, 0, "table-ask-name", &row.label));
    }
}

/// Returns the meanings of the columns of a table of staff. It only adds to what the headings say.
pub fn guess_staff_columns(guess: &ColumnGuess, places: &[Place]) -> Vec<Option<usize>> {
    const PLACE_COLUMN: usize = 1;
    const NAME_COLUMN: usize = 2;
    const POST_COLUMN: usize = 4;

    let index = PlaceIndex::new(places);
    let records: Vec<&Row> = guess.list_records().filter(|row| row.filled().count() > 1).collect();
    let list_cells = |at: usize| records.iter().map(move |row| row.get(at)).filter(|cell| !cell.is_empty());
    let holds_mostly =
        |at, fits: &dyn Fn(&str) -> bool| list_cells(at).filter(|cell| fits(cell)).count() * 2 > list_cells(at).count();

    let is_village = |cell: &str| index.list_named(cell).iter().any(|place| place.kind.level() == PlaceLevel::Village);
    let is_post = |cell: &str| ROLE_WORDS.iter().any(|(_, words, _)| contains_any(cell, words));

    let mut meanings = guess.meanings.clone();
    let mut fill_gap = |wanted: usize, fits: &dyn Fn(&str) -> bool| {
        let is_lacking = !meanings.contains(&Some(wanted));
        let found = (0..).zip(&mut meanings).find(|(at, meaning)| meaning.is_none() && holds_mostly(*at, fits));
        found.filter(|_| is_lacking).into_iter().for_each(|(_, meaning)| *meaning = Some(wanted));
    };
    fill_gap(PLACE_COLUMN, &is_village);
    fill_gap(POST_COLUMN, &is_post);

    // The names can stand in a column for each post, or for each village.
    if !meanings.contains(&Some(NAME_COLUMN)) {
        let has_posts = meanings.contains(&Some(POST_COLUMN));
        let unused = (0..).zip(&mut meanings).filter(|(_, meaning)| meaning.is_none());
        let named = unused.filter(|(at, _)| holds_further_names(list_cells(*at), &BTreeSet::new()));

        for (rank, (at, meaning)) in named.enumerate() {
            if rank == 0 || !has_posts || is_village(guess.header.get(at)) {
                *meaning = Some(NAME_COLUMN);
            }
        }
    }
    meanings
}

/// Asks once what each unknown title means, and writes the answer after it. `name_role` words a post.
pub fn review_staff(
    table: &mut Table,
    review: &mut TableReview,
    (places, scope): (&[Place], &Place),
    giver: StaffRole,
    name_role: impl Fn(StaffRole) -> String,
) {
    move_village_subheadings(table, review, places, scope);
    if !table.has(1) {
        review.column_doubt = Some("table-doubt-place");
        add_missing_column(table, 1, "村");
    }

    ask_about_vacant_posts(table, review);
    ask_about_empty_places(table, review, places, scope);
    ask_about_shared_posts(table, review);
    ask_about_places(table, review, [0, 1], places, scope);
    ask_about_second_posts(table, review);

    let mut role_words = BTreeMap::new();
    for (row, role) in parse_staff(&review.copy_kept_rows(table), places, scope, giver).unwrap_or_default() {
        ask_about_name(review, &row);
        if role.is_some() || review.skipped_rows.contains(&row.number) {
            continue;
        }

        let roles: Vec<_> = list_grantable_roles(&row.place, giver)
            .into_iter()
            .map(|role| (role.as_str().to_owned(), name_role(role)))
            .collect();
        let subject = format!("{:?} {}", row.place.kind.level(), row.details);
        let about = RowError::new(row.number, 0, "table-ask-post", &format!("{} {}", row.name, row.details));
        let chosen = review.ask_to_choose(("ask-row-", &subject), about, &roles);

        let words = ROLE_WORDS.iter().find(|(role, ..)| chosen.as_deref() == Some(role.as_str()));
        role_words.extend(words.and_then(|(_, words, _)| words.split(' ').next()).map(|word| (row.number, word)));
    }

    let Some(at) = table.header.index(4) else { return };
    for row in &mut table.rows {
        if let Some(role_word) = role_words.get(&row.number) {
            let title = format!("{}{CHOSEN_ROLE_MARK}{role_word}", row.get(at));
            set_cell(row, at, &title);
        }
    }
}

pub fn review_hamlets(table: &mut Table, review: &mut TableReview, places: &[Place], scope: &Place) {
    move_village_subheadings(table, review, places, scope);
    ask_about_empty_places(table, review, places, scope);
    ask_about_places(table, review, [0, 1], places, scope);

    let existing: BTreeSet<_> = places.iter().map(|place| (place.parent, text::plain(&place.name))).collect();
    for row in parse_hamlets(&review.copy_kept_rows(table), places, scope).unwrap_or_default() {
        if !existing.contains(&(Some(row.place.id), text::plain(&row.name))) {
            ask_about_name(review, &row);
        }
    }
}
