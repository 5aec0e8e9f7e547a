//! The questions that a reader of tables asks where it would otherwise guess, and a person's answers.

use super::table::RowError;
use super::table_marks::{RowMark, RowReading};
use sha2::{Digest, Sha256};
use std::collections::{BTreeMap, BTreeSet};

/// Answers about the meaning of a word hold for the next file too. Their fields begin with this.
pub const WORD_PREFIX: &str = "ask-word-";
/// The field of a question about an unused column ends with the column's position. It begins like that of a word.
pub const COLUMN_QUESTION_PREFIX: &str = "ask-word-column-";
/// Any other answer to such a question is a meaning, which becomes the column's mark.
pub const STAYS_UNUSED: &str = "unused";
pub const SKIP_OR_KEEP: [(&str, &str); 2] = [("skip", "table-answer-skip"), ("keep", "table-answer-keep")];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableQuestion {
    pub field: String,
    /// The sentence, about the first row.
    pub about: RowError,
    pub rows: BTreeSet<usize>,
    /// Where rows with different texts share the question, each row with its text.
    pub quotes: Vec<(usize, String)>,
    /// Each value with a translation key, and the text for that key's `name`.
    pub options: Vec<(String, &'static str, String)>,
}

#[derive(Clone, Debug, Default)]
pub struct TableReview {
    pub answers: BTreeMap<String, String>,
    /// The marks that the person gave to rows.
    pub marks: BTreeMap<usize, RowMark>,
    /// The marks that this reader understands, besides those of every table.
    pub offered_marks: Vec<RowMark>,
    /// How the reader read a row, where it knows more than that the row is a record.
    pub readings: BTreeMap<usize, RowReading>,
    /// For each further record of a row, the row's own number.
    pub sources: BTreeMap<usize, usize>,
    /// The rows that hold only further records.
    pub rows_without_first_record: BTreeSet<usize>,
    /// The wanted columns that stand several times in a row.
    pub repeated_columns: BTreeSet<usize>,
    /// The wanted columns for which the person gave one value.
    pub given_values: BTreeMap<usize, String>,
    /// A wanted column that the table lacks, and for which the person can give one value.
    pub lacking_value: Option<usize>,
    /// The positions of the columns in which, as the person says, a value decides whether its row counts.
    pub state_columns: BTreeSet<usize>,
    /// The positions of the columns that may be private, and of those that surely are.
    pub private_columns: BTreeSet<usize>,
    pub locked_columns: BTreeSet<usize>,
    /// The positions of the unused columns that could get a meaning, and from which the person has taken none.
    pub idle_columns: BTreeSet<usize>,
    /// The positions of the columns to which the person gave their meaning, with their headings in her file.
    pub marked_headings: BTreeMap<usize, String>,
    /// The name of another sheet that has a column which this one lacks, but could not be joined to it.
    pub unjoined_sheet: Option<String>,
    /// Whether a row's records stand under equal headings, as the blocks of a printed list do.
    pub has_equal_blocks: bool,
    pub comments: BTreeMap<usize, String>,
    pub struck_rows: BTreeSet<usize>,
    /// A workbook's merged cells. A column that becomes an amount must count them once.
    pub merged: Vec<table::Area>,
    /// The rows that the person leaves out. A reader that must do so itself takes them.
    pub skipped_rows: BTreeSet<usize>,
    pub questions: BTreeMap<String, TableQuestion>,
    /// Why the person should look at the columns, as a translation key.
    pub column_doubt: Option<&'static str>,
    pub notes: Vec<RowError>,
}

fn name_field((prefix, subject): (&str, &str), key: &str) -> String {
    let digest = crate::hex::encode_hex(&Sha256::digest(format!("{key} {subject}")));
    format!("{prefix}{digest:.12}")
}

impl TableReview {
    /// Asks once for all rows with the same `subject`, and returns the answer if there is one.
    pub fn ask(
        &mut self,
        (prefix, subject): (&str, &str),
        about: RowError,
        options: impl Fn() -> Vec<(String, &'static str, String)>,
    ) -> Option<String> {
        let row = about.row;
        let field = name_field((prefix, subject), about.key);
        let answer = self.answers.get(&field);
        let question = self.questions.entry(field.clone()).or_insert_with(|| TableQuestion {
            field,
            about,
            rows: BTreeSet::new(),
            quotes: Vec::new(),
            options: options(),
        });
        // A reader that asks about a row again may know more answers.
        if !question.rows.insert(row) {
            question.options = options();
        }
        answer.filter(|answer| question.options.iter().any(|(value, ..)| value == *answer)).cloned()
    }

    /// Asks whether an unused column has a meaning. `meaning` is its first name, and `keys` word the yes and the no.
    /// After a yes the table is read anew, so the caller needs no answer.
    pub fn ask_about_column(&mut self, at: usize, about: RowError, meaning: &str, keys: [&'static str; 2]) {
        let field = format!("{COLUMN_QUESTION_PREFIX}{at}");
        let answers = [meaning, STAYS_UNUSED].into_iter().zip(keys);
        let options = answers.map(|(value, key)| (value.to_owned(), key, String::new())).collect();

        let rows = BTreeSet::from([about.row]);
        self.questions.insert(field.clone(), TableQuestion { field, about, rows, quotes: Vec::new(), options });
    }

    /// A workbook strikes through or comments on its own rows, in which the further records stand too.
    pub fn pass_signs_to_further_records(&mut self, table: &table::Table) {
        let records: BTreeSet<usize> = table.rows.iter().map(|row| row.number).collect();
        for (record, source) in &self.sources {
            if self.struck_rows.contains(source) {
                self.struck_rows.insert(*record);
            }

            if !records.contains(source) {
                self.rows_without_first_record.insert(*source);
                let comment = self.comments.remove(source);
                self.comments.extend(comment.map(|comment| (*record, comment)));
            }
        }
    }

    /// The given or remembered answer to a question, without asking it.
    pub fn find_answer(&self, subject: (&str, &str), key: &str) -> Option<&str> {
        self.answers.get(&name_field(subject, key)).map(String::as_str)
    }

    /// Takes back the questions about rows whose meaning the reader knows.
    pub fn settle_rows(&mut self, rows: &BTreeSet<usize>) {
        self.questions.retain(|_, question| question.about.key == "table-ask-struck" || !question.rows.is_subset(rows));
    }

    /// Whether a question of this kind has no answer yet. A question that depends on it must wait.
    pub fn awaits_answer(&self, key: &str) -> bool {
        self.questions.values().filter(|question| question.about.key == key).any(|question| {
            let answer = self.answers.get(&question.field);
            question.options.iter().all(|(value, ..)| Some(value) != answer)
        })
    }

    pub fn is_asked_about(&self, row: usize) -> bool {
        self.questions.values().any(|question| question.rows.contains(&row))
    }

    /// The table without the rows that are left out.
    pub fn copy_kept_rows(&self, table: &table::Table) -> table::Table {
        let mut kept = table.clone();
        kept.rows.retain(|row| !self.skipped_rows.contains(&row.number));
        kept
    }

    /// Asks which of the named values a row has, or whether to leave it out.
    pub fn ask_to_choose(
        &mut self,
        subject: (&str, &str),
        about: RowError,
        named: &[(String, String)],
    ) -> Option<String> {
        let row = about.row;
        let options = || {
            let values = named.iter().map(|(value, name)| (value.clone(), "table-answer-named", name.clone()));
            values.chain([("skip".to_owned(), "table-answer-skip", String::new())]).collect()
        };

        let answer = self.ask(subject, about, options)?;
        if answer == "skip" {
            self.skipped_rows.insert(row);
            return None;
        }
        Some(answer)
    }

    /// Asks once for each different text of a wanted column, and writes the answer in its place.
    /// `list_options` gives what a row's cell may mean, or `None` if the reader knows it.
    pub fn ask_about_values(
        &mut self,
        table: &mut table::Table,
        wanted: usize,
        list_options: impl Fn(&table::Table, &table::Row) -> Option<Vec<(String, String)>>,
    ) {
        let Some(at) = table.header.index(wanted) else { return };

        let mut answers = BTreeMap::new();
        for row in &table.rows {
            if self.skipped_rows.contains(&row.number)
                || table.header.columns.iter().flatten().all(|at| row.get(*at).is_empty())
            {
                continue;
            }
            let Some(options) = list_options(table, row) else { continue };

            let quoted = format!("{}：{}", table.header.row.get(at), super::table::mask_long_numbers(row.get(at)));
            let subject = format!("{quoted} {}", options.first().map_or("", |(value, _)| value));
            let answer = self.ask_to_choose(
                ("ask-row-", &subject),
                RowError::new(row.number, 0, "table-ask-value", &quoted),
                &options,
            );
            answers.extend(answer.map(|value| (row.number, value)));
        }
        super::table::rewrite_column(table, at, &answers);
    }

    /// Like `ask`, with options that need no name.
    pub fn ask_plainly(
        &mut self,
        subject: (&str, &str),
        about: RowError,
        options: &[(&str, &'static str)],
    ) -> Option<String> {
        self.ask(subject, about, || {
            options.iter().map(|(value, key)| ((*value).to_owned(), *key, String::new())).collect()
        })
    }

    /// Asks whether a row belongs to the table, and leaves it out on a no.
    pub fn ask_to_skip(&mut self, subject: &str, about: RowError) {
        self.ask_to_skip_under(("ask-row-", subject), about);
    }

    /// Like `ask_plainly`, for rows whose texts differ. The question lists each row with its `quote`, and the answer
    /// `skip` leaves the row out.
    pub fn ask_with_quotes(
        &mut self,
        subject: &str,
        about: RowError,
        quote: String,
        options: &[(&str, &'static str)],
    ) -> Option<String> {
        let row = about.row;
        let field = name_field(("ask-row-", subject), about.key);
        let answer = self.ask_plainly(("ask-row-", subject), about, options);

        if let Some(question) = self.questions.get_mut(&field) {
            question.quotes.push((row, quote));
        }
        self.skipped_rows.extend((answer.as_deref() == Some("skip")).then_some(row));
        answer
    }

    pub(super) fn ask_to_skip_under(&mut self, subject: (&str, &str), about: RowError) {
        let row = about.row;
        if self.ask_plainly(subject, about, &SKIP_OR_KEEP).is_some_and(|answer| answer == "skip") {
            self.skipped_rows.insert(row);
        }
    }
}
