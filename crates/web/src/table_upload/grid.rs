//! The uploaded table as a page draws it: each column with its meaning, and each row with how it was read.

use super::marks::{COLUMN_PREFIX, NEW_MEANING_FIELD, ROW_PREFIX, STATE_MEANING, VALUE_PREFIX, name_meaning};
use super::reader::TableReader;
use super::sheet::OpenSheet;
use civic::people::table::RowError;
use civic::people::table_marks::{RowMark, RowReading};
use civic::people::table_privacy::{shorten, show_comment};
use civic::people::table_review::{TableQuestion, TableReview};
use civic::token::StrEnum;
use std::collections::{BTreeMap, BTreeSet};
use table::{ColumnMarks, HEADER_ROWS_MAX, Row};

/// The buttons that draw the grid again. Their value is the page to show.
pub(super) const GRID_FIELD: &str = "grid";
/// The page that was shown.
pub(super) const SHOWN_PAGE_FIELD: &str = "grid_kept";
const DOUBTS_VIEW: &str = "doubts";
const ALL_VIEW: &str = "all";
/// A form has at most 400 fields, and a preview may need 300 for its texts.
const PAGE_FIELDS_MAX: usize = 50;
/// Further questions follow once these are answered.
const OPEN_QUESTIONS_MAX: usize = 50;
const SUMMARY_HEADINGS_MAX: usize = 6;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Menu {
    pub field: String,
    pub label: String,
    pub hint: String,
    pub options: Vec<(String, String)>,
    pub chosen: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GridColumn {
    pub letter: String,
    pub heading: String,
    /// Its hint holds the samples.
    pub meaning: Menu,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GridRow {
    pub number: usize,
    /// The token of its mark, for the style.
    pub mark: &'static str,
    /// One for each record of the row. Its hint says what the reader made of it.
    pub menus: Vec<Menu>,
    /// One for each column that is used. `None` is a masked cell.
    pub cells: Vec<Option<String>>,
    /// Stands in place of the cells, where a title or a total reaches into unused columns.
    pub banner: Option<String>,
    /// What the workbook shows besides values: a colour, a comment, that the row is hidden.
    pub signs: Vec<String>,
    pub has_open_question: bool,
    pub answered_questions: Vec<Menu>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenQuestion {
    pub menu: Menu,
    /// The cells of its row, since it stands apart from them. Empty for a question about columns.
    pub row_text: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GridButton {
    pub page: String,
    pub text: String,
    pub is_current: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Grid {
    pub open_questions: Vec<OpenQuestion>,
    pub later_question_count: usize,
    /// The columns that have a meaning.
    pub columns: Vec<GridColumn>,
    pub unused_columns: Vec<GridColumn>,
    /// Names the unused columns while they are folded.
    pub unused_summary: String,
    pub rows: Vec<GridRow>,
    pub page: String,
    pub views: Vec<GridButton>,
    pub pages: Vec<GridButton>,
    /// The values that the person gave to whole columns.
    pub values: Vec<Menu>,
    pub new_value: Menu,
    pub shows_samples: bool,
}

struct GridDrawer<'a> {
    reader: &'a TableReader,
    sheet: &'a OpenSheet,
    marks: &'a ColumnMarks,
    review: &'a TableReview,
    /// Both by the number of the row in which they stand.
    further_records: BTreeMap<usize, Vec<usize>>,
    questions: BTreeMap<usize, Vec<&'a TableQuestion>>,
}

fn join_shown_cells(cells: &[Option<String>]) -> String {
    let shown = cells.iter().flatten().filter(|cell| !cell.is_empty());
    shown.map(String::as_str).collect::<Vec<_>>().join(" · ")
}

impl<'a> GridDrawer<'a> {
    fn new(reader: &'a TableReader, sheet: &'a OpenSheet, marks: &'a ColumnMarks, review: &'a TableReview) -> Self {
        let mut further_records: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        for (record, source) in &review.sources {
            further_records.entry(*source).or_default().push(*record);
        }

        let mut asked: Vec<&TableQuestion> = review.questions.values().collect();
        asked.sort_by_key(|question| question.about.row);
        let mut questions: BTreeMap<usize, Vec<&TableQuestion>> = BTreeMap::new();
        for question in asked {
            let number = *review.sources.get(&question.about.row).unwrap_or(&question.about.row);
            let is_drawn = sheet.guess.rows.binary_search_by_key(&number, |row| row.number).is_ok();
            questions.entry(if is_drawn { number } else { sheet.guess.header.number }).or_default().push(question);
        }
        Self { reader, sheet, marks, review, further_records, questions }
    }

    fn list_meanings(&self) -> impl Iterator<Item = (String, String)> {
        self.reader.columns.iter().map(|column| (name_meaning(column).to_owned(), self.reader.name_column(column)))
    }

    fn is_used(&self, at: usize) -> bool {
        self.reader.marks.find_meaning(at).is_some_and(|meaning| !meaning.is_empty())
    }

    fn draw_columns(&self, grid: &mut Grid) {
        let w = &self.reader.w;
        for (at, privacy) in self.sheet.privacy.iter().enumerate() {
            let letter = table::column_name(at + 1);
            let chosen = self.reader.marks.find_meaning(at).unwrap_or_default().to_owned();

            let mut options = vec![(String::new(), w.t("table-column-unused"))];
            if !privacy.is_locked {
                let possible =
                    self.list_meanings().zip(self.reader.columns).filter(|(_, column)| privacy.may_mean(column));
                options.extend(possible.map(|(option, _)| option));
                options.push((STATE_MEANING.to_owned(), w.t("table-column-state")));
            }
            let hint = match &privacy.samples {
                _ if self.marks.meanings.get(at).is_some_and(Option::is_some) => String::new(),
                None => w.t("table-column-private"),
                Some(samples) if grid.shows_samples => samples.join(" | "),
                Some(_) => String::new(),
            };

            let label = w.t1("table-column-label", "letter", &letter);
            let meaning = Menu { field: format!("{COLUMN_PREFIX}{at}"), label, hint, options, chosen };
            let columns = if self.is_used(at) { &mut grid.columns } else { &mut grid.unused_columns };
            columns.push(GridColumn { letter, heading: shorten(self.sheet.guess.header.get(at)), meaning });
        }

        let name = |column: &GridColumn| {
            format!("{:.12}", if column.heading.is_empty() { &column.letter } else { &column.heading })
        };
        let names: Vec<String> = grid.unused_columns.iter().take(SUMMARY_HEADINGS_MAX).map(name).collect();
        let ellipsis = if names.len() < grid.unused_columns.len() { "…" } else { "" };
        grid.unused_summary =
            w.t2("table-unused-columns", "n", grid.unused_columns.len(), "names", w.join_names(&names) + ellipsis);
    }

    fn find_reading(&self, number: usize) -> RowReading {
        let header = self.sheet.guess.header.number;
        let by_place = match number {
            _ if Some(number) == self.sheet.added_header => RowMark::Headless,
            _ if number == header => RowMark::Headings,
            _ if number < header => RowMark::Note,
            _ => RowMark::Record,
        };
        self.review.readings.get(&number).cloned().unwrap_or(by_place.into())
    }

    fn draw_mark(&self, number: usize, may_be_header: bool) -> Menu {
        let w = &self.reader.w;
        let RowReading { mark, detail } = self.find_reading(number);
        let chosen = self.review.marks.get(&number).copied();

        let mut offered = Vec::new();
        if number > self.sheet.guess.header.number {
            if !matches!(mark, RowMark::Total | RowMark::Headings) {
                offered.extend(&self.review.offered_marks);
            }
            // A record can be taken for a subheading only by a reader that offers that mark.
            if offered == [RowMark::Subheading] && mark == RowMark::Subheading {
                offered.push(RowMark::Record);
            }
            offered.push(RowMark::LeftOut);
        } else {
            let heads_rows = mark == RowMark::Note && self.review.offered_marks.contains(&RowMark::Subheading);
            offered.extend(heads_rows.then_some(RowMark::Subheading));
            offered.extend(self.sheet.added_header.is_none().then_some(RowMark::Headless));
        }
        offered.extend(may_be_header.then_some(RowMark::Headings));
        offered.retain(|other| *other != mark && Some(*other) != chosen);

        let preset = if chosen.is_some() { w.t("table-mark-preset") } else { w.enum_label(mark) };
        let others = chosen.into_iter().chain(offered).map(|mark| (mark.as_str().to_owned(), w.enum_label(mark)));
        Menu {
            field: format!("{ROW_PREFIX}{number}"),
            label: w.t1("table-row-label", "row", number),
            hint: shorten(&detail),
            options: [(String::new(), preset)].into_iter().chain(others).collect(),
            chosen: chosen.map_or("", StrEnum::as_str).to_owned(),
        }
    }

    fn draw_doubt(&self, question: &TableQuestion) -> Menu {
        let w = &self.reader.w;
        let to_drawn_row = |row: &usize| *self.review.sources.get(row).unwrap_or(row);
        let about = RowError { row: to_drawn_row(&question.about.row), ..question.about.clone() };

        let quote = |(row, text): &(usize, String)| w.t2("table-quote", "row", to_drawn_row(row), "text", text) + " ";
        let hint = if question.quotes.len() > 1 {
            question.quotes.iter().map(quote).collect()
        } else if question.rows.len() > 1 {
            let rows: BTreeSet<usize> = question.rows.iter().map(to_drawn_row).collect();
            w.t1("table-ask-rows", "names", table::row_ranges(rows))
        } else {
            String::new()
        };

        let options: Vec<_> =
            question.options.iter().map(|(value, key, name)| (value.clone(), w.t1(key, "name", name))).collect();
        let answer = self.reader.marks.value(&question.field);
        Menu {
            field: question.field.clone(),
            label: w.refusal_message(&about, &self.reader.today),
            hint,
            chosen: if options.iter().any(|(value, _)| value == answer) { answer } else { "" }.to_owned(),
            options: [(String::new(), w.t("field-choose"))].into_iter().chain(options).collect(),
        }
    }

    fn draw_cells(&self, row: &Row, mark: RowMark) -> Vec<Option<String>> {
        let is_label = matches!(mark, RowMark::Headings | RowMark::Subheading | RowMark::Note | RowMark::Total);
        // Its private cells are masked already.
        let is_header = self.sheet.guess.header.number == row.number;

        let draw = |(at, privacy): (usize, &civic::people::table_privacy::ColumnPrivacy)| {
            let cell = row.get(at);
            if cell.is_empty() || is_header {
                return Some(shorten(cell));
            }

            let meaning = self.marks.meanings.get(at).copied().flatten().and_then(|at| self.reader.columns.get(at));
            let is_title = is_label && !self.sheet.dropped_rows.contains(&row.number);
            privacy.show_cell(cell, meaning).or_else(|| privacy.show_label(cell, row).filter(|_| is_title))
        };
        self.sheet.privacy.iter().enumerate().map(draw).collect()
    }

    fn list_signs(&self, number: usize) -> Vec<String> {
        let w = &self.reader.w;
        let sheet = self.sheet;
        let signs = [
            (&sheet.hidden_rows, "table-sign-hidden"),
            (&sheet.coloured_rows, "table-sign-coloured"),
            (&sheet.struck_rows, "table-sign-struck"),
        ];
        let comment = sheet.comments.get(&number).map(|comment| match show_comment(comment) {
            Some(text) => w.t1("table-sign-comment", "text", text),
            None => w.t("table-sign-private-comment"),
        });

        signs.into_iter().filter(|(rows, _)| rows.contains(&number)).map(|(_, key)| w.t(key)).chain(comment).collect()
    }

    /// A phone shows few columns, so the first needed cell also stands under the row's mark.
    fn name_record(&self, cells: &[Option<String>]) -> String {
        let wanted = self.reader.columns.iter().position(|column| column.needed);
        let at = self.marks.meanings.iter().position(|meaning| meaning.is_some() && *meaning == wanted);
        let cell = at.and_then(|at| cells.get(at)?.as_deref());
        format!("{:.12}", cell.unwrap_or_default())
    }

    fn draw_row(&self, row: &Row) -> GridRow {
        let rows = &self.sheet.guess.rows;
        let may_be_header = rows.get(HEADER_ROWS_MAX).is_none_or(|first_beyond| row.number < first_beyond.number);
        let further = self.further_records.get(&row.number).into_iter().flatten();
        let mark = self.find_reading(row.number).mark;
        let cells = self.draw_cells(row, mark);

        let has_first_record = !self.review.rows_without_first_record.contains(&row.number);
        let mut first = has_first_record.then(|| self.draw_mark(row.number, may_be_header));
        if let Some(menu) = first.as_mut().filter(|menu| menu.hint.is_empty() && mark == RowMark::Record) {
            menu.hint = self.name_record(&cells);
        }

        let shows_unused_cell = |(at, cell): (usize, &Option<String>)| {
            !self.is_used(at) && cell.as_ref().is_some_and(|text| !text.is_empty())
        };
        let is_banner = row.number != self.sheet.guess.header.number && cells.iter().enumerate().any(shows_unused_cell);
        let answered = self.questions.get(&row.number).into_iter().flatten().filter(|question| !self.is_open(question));

        GridRow {
            number: row.number,
            mark: mark.as_str(),
            menus: first.into_iter().chain(further.map(|number| self.draw_mark(*number, false))).collect(),
            banner: is_banner.then(|| join_shown_cells(&cells)),
            cells: cells.into_iter().enumerate().filter(|(at, _)| self.is_used(*at)).map(|(_, cell)| cell).collect(),
            signs: self.list_signs(row.number),
            has_open_question: self.has_open_doubt(row),
            answered_questions: answered.map(|question| self.draw_doubt(question)).collect(),
        }
    }

    fn is_open(&self, question: &TableQuestion) -> bool {
        question.options.iter().all(|(value, ..)| value != self.reader.marks.value(&question.field))
    }

    fn has_open_doubt(&self, row: &Row) -> bool {
        self.questions.get(&row.number).is_some_and(|questions| questions.iter().any(|question| self.is_open(question)))
    }

    fn quote_row(&self, number: usize) -> String {
        let rows = &self.sheet.guess.rows;
        let row = rows.binary_search_by_key(&number, |row| row.number).ok().and_then(|at| rows.get(at));
        let row = row.filter(|_| number != self.sheet.guess.header.number);
        row.map(|row| join_shown_cells(&self.draw_cells(row, self.find_reading(number).mark))).unwrap_or_default()
    }

    fn draw_open_questions(&self, grid: &mut Grid) {
        let all =
            self.questions.iter().flat_map(|(row, questions)| questions.iter().map(move |question| (*row, *question)));
        let mut open = all.filter(|(_, question)| self.is_open(question));

        let draw = |(row, question)| OpenQuestion { menu: self.draw_doubt(question), row_text: self.quote_row(row) };
        grid.open_questions = open.by_ref().take(OPEN_QUESTIONS_MAX).map(draw).collect();
        grid.later_question_count = open.count();
    }

    fn stands_out(&self, row: &Row) -> bool {
        let sheet = self.sheet;
        let number = &row.number;
        self.questions.contains_key(number)
            || self.review.marks.contains_key(number)
            || sheet.comments.contains_key(number)
            || [&sheet.hidden_rows, &sheet.coloured_rows].iter().any(|rows| rows.contains(number))
    }

    fn cut_into_pages(&self, rows: impl Iterator<Item = &'a Row>) -> Vec<Vec<&'a Row>> {
        let mut pages: Vec<Vec<&Row>> = Vec::new();
        let mut field_count = 0;
        for row in rows {
            let own = 1
                + self.further_records.get(&row.number).map_or(0, Vec::len)
                + self.questions.get(&row.number).map_or(0, Vec::len);
            field_count += own;

            match pages.last_mut() {
                Some(page) if field_count <= PAGE_FIELDS_MAX => page.push(row),
                _ => {
                    pages.push(vec![row]);
                    field_count = own;
                }
            }
        }
        pages
    }

    /// `asked` is the page of a pressed button. Without one, the first open doubt comes before the page that was shown.
    fn draw_page(&self, grid: &mut Grid, asked: Option<&str>, shown: &str) {
        let w = &self.reader.w;
        let rows = &self.sheet.guess.rows;
        let all = self.cut_into_pages(rows.iter());
        let doubts = self.cut_into_pages(rows.iter().filter(|row| all.len() > 1 && self.stands_out(row)));

        let parse = |page: &str| {
            let (view, number) = page.split_once('-')?;
            Some((view == DOUBTS_VIEW && !doubts.is_empty(), number.parse::<usize>().ok()?))
        };
        let first_open = doubts.iter().position(|page| page.iter().any(|row| self.has_open_doubt(row)));
        let chosen = asked.and_then(parse).or(first_open.map(|at| (true, at))).or(parse(shown));
        let (shows_doubts, at) = chosen.unwrap_or((false, 0));

        let (view, pages) = if shows_doubts { (DOUBTS_VIEW, &doubts) } else { (ALL_VIEW, &all) };
        let at = at.min(pages.len().saturating_sub(1));
        grid.page = format!("{view}-{at}");

        let mut page = pages.get(at).cloned().unwrap_or_default();
        let header = rows.iter().find(|row| row.number == self.sheet.guess.header.number);
        if let Some(header) = header.filter(|header| !page.contains(header)) {
            page.insert(page.partition_point(|row| row.number < header.number), header);
        }
        grid.rows = page.into_iter().map(|row| self.draw_row(row)).collect();

        let doubt_count: usize = doubts.iter().map(Vec::len).sum();
        let views = [(ALL_VIEW, "table-view-all", rows.len()), (DOUBTS_VIEW, "table-view-doubts", doubt_count)];
        let to_view = |(own, key, count): (&str, &str, usize)| GridButton {
            page: format!("{own}-0"),
            text: w.t1(key, "n", count),
            is_current: own == view,
        };
        grid.views = views.into_iter().filter(|_| doubt_count > 0).map(to_view).collect();

        let is_offered = |other: usize| {
            pages.len() > 1
                && (other == 0
                    || other + 1 == pages.len()
                    || other.abs_diff(at) <= 2
                    || other.is_multiple_of(pages.len().div_ceil(6)))
        };
        for (other, rows) in pages.iter().enumerate().filter(|(other, _)| is_offered(*other)) {
            let [first, last] = [rows.first(), rows.last()].map(|row| row.map_or(0, |row| row.number));
            let text = format!("{first}–{last}");
            grid.pages.push(GridButton { page: format!("{view}-{other}"), text, is_current: other == at });
        }
    }

    fn draw_values(&self, grid: &mut Grid) {
        let w = &self.reader.w;
        for (wanted, (meaning, label)) in self.list_meanings().enumerate() {
            if let Some(value) = self.marks.values.get(&wanted) {
                let field = format!("{VALUE_PREFIX}{meaning}");
                grid.values.push(Menu { field, label, chosen: value.clone(), ..Menu::default() });
            }
        }

        let lacking = self.review.lacking_value.filter(|wanted| !self.marks.values.contains_key(wanted));
        grid.new_value = Menu {
            field: NEW_MEANING_FIELD.to_owned(),
            label: w.t("table-value-column"),
            hint: String::new(),
            options: [(String::new(), w.t("field-choose"))].into_iter().chain(self.list_meanings()).collect(),
            chosen: lacking.and_then(|wanted| self.reader.columns.get(wanted)).map_or("", name_meaning).to_owned(),
        };
    }
}

impl TableReader {
    /// An unused column can hold anything, so its samples show only while the columns are in doubt.
    pub(super) fn draw_grid(
        &mut self,
        sheet: &OpenSheet,
        marks: &ColumnMarks,
        review: &TableReview,
        shows_samples: bool,
    ) {
        let drawer = GridDrawer::new(self, sheet, marks, review);
        let mut grid = Grid { shows_samples, ..Grid::default() };

        drawer.draw_open_questions(&mut grid);
        drawer.draw_columns(&mut grid);
        drawer.draw_page(&mut grid, self.form.all_values(GRID_FIELD).next(), self.form.value(SHOWN_PAGE_FIELD));
        drawer.draw_values(&mut grid);
        self.form.table_step.grid = Some(Box::new(grid));
    }
}
