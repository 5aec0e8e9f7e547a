//! Keeps secret answers out of the copies between nights (docs/operating/backups.md).
//!
//! Two copies that are five minutes apart would differ by one answer and by one name. So for each open vote, survey or
//! conversation, a copy takes the rows of the last night in place of today's.

use super::NightReader;
use super::folder::IncrementalBackupFolder;
use super::night::IncrementalBackup;
use crate::archive::{BackupReader, table_archive_entry_name};
use app::App;
use civic::id::CountyId;
use civic::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::io;
use store::Value;
use store::copy::secret_answers::{OPEN_SUBJECTS_SQL, find_subject_column};
use store::copy::{KeyRange, RowSink, TableSchema, county::county_column_index};
use store::people::county::County;
use uuid::Uuid;

pub(crate) const HELD_ANSWERS_PART: &str = "beside/held-answers.json";

/// What a copy says about itself, so that a restore can tell people.
#[derive(Serialize, Deserialize)]
struct HeldAnswersNote {
    /// When the night was made, in milliseconds.
    night_at: i64,
    /// The counties in which something was open.
    counties: Vec<String>,
}

/// The time of the night whose answers this backup holds for the county, if it is a copy that held any back.
pub(crate) fn find_time_of_answers(reader: &mut BackupReader, county: CountyId) -> Option<Timestamp> {
    let note: HeldAnswersNote = serde_json::from_slice(&reader.read_part(HELD_ANSWERS_PART).ok()?).ok()?;
    note.counties.contains(&county.to_string()).then(|| Timestamp::from_millis(note.night_at))
}

/// A line for the terminal, or nothing.
pub(crate) fn describe_held_answers(reader: &mut BackupReader, county: &County) -> String {
    let Some(at) = find_time_of_answers(reader, county.id) else { return String::new() };

    let zone = App::county_time_zone(county);
    let (hour, minute) = zone.hour_minute(at);
    let when = format!("{} {hour:02}:{minute:02}", zone.local_day_of(at));
    installation::sentence!("copy-answers-held", name = county.name, when).to_line()
}

pub(crate) struct HeldAnswers {
    night: NightReader,
    open_subjects: BTreeSet<Uuid>,
    counties: BTreeSet<Uuid>,
}

impl HeldAnswers {
    pub(super) fn new(folder: IncrementalBackupFolder, night: IncrementalBackup) -> Self {
        let night = NightReader { folder, contents: night.contents };
        Self { night, open_subjects: BTreeSet::new(), counties: BTreeSet::new() }
    }

    pub(crate) fn guard<'a>(&'a mut self, sink: &'a mut dyn RowSink) -> impl RowSink + 'a {
        AnswerGuard { answers: self, sink, table: None }
    }

    /// `None` if nothing is open.
    pub(crate) fn write_note(&self) -> Option<String> {
        let counties: Vec<String> = self.counties.iter().map(Uuid::to_string).collect();
        let note = HeldAnswersNote { night_at: self.night.contents.manifest.made_at, counties };
        (!note.counties.is_empty()).then(|| serde_json::json!(note).to_string())
    }

    fn is_open(&self, subject: Option<&Value>) -> bool {
        matches!(subject, Some(Value::Id(id)) if self.open_subjects.contains(id))
    }
}

/// The table that is being exported, if it can hold answers.
struct GuardedTable {
    schema: TableSchema,
    subject_column: usize,
    /// The counties whose rows of the night are still to come.
    counties_left: BTreeSet<Uuid>,
    rows_dropped: u64,
    rows_added: u64,
}

struct AnswerGuard<'a> {
    answers: &'a mut HeldAnswers,
    sink: &'a mut dyn RowSink,
    table: Option<GuardedTable>,
}

impl AnswerGuard<'_> {
    /// Adds the night's rows of the counties before `next`, or of all. A reader needs only the counties in order.
    fn add_rows_of_night(&mut self, next: Option<Uuid>) -> io::Result<()> {
        let Self { answers, sink, table: Some(table) } = self else { return Ok(()) };

        while let Some(county) = table.counties_left.first().copied().filter(|due| next.is_none_or(|next| *due < next))
        {
            table.counties_left.remove(&county);
            let mut add = |row: &[Value]| {
                if answers.is_open(row.get(table.subject_column)) {
                    sink.row(&table.schema, row)?;
                    table.rows_added += 1;
                }
                Ok(())
            };
            answers.night.read_county_rows(&table.schema, county, &mut add).map_err(io::Error::other)?;
        }
        Ok(())
    }
}

impl RowSink for AnswerGuard<'_> {
    fn id_query(&self) -> Option<&'static str> {
        Some(OPEN_SUBJECTS_SQL)
    }

    fn take_ids(&mut self, pairs: Vec<[Uuid; 2]>) {
        (self.answers.counties, self.answers.open_subjects) =
            pairs.into_iter().map(|[county, id]| (county, id)).unzip();
    }

    fn begin(&mut self, table: &TableSchema) -> io::Result<()> {
        let subject_column = find_subject_column(table).filter(|_| !self.answers.counties.is_empty());
        self.table = subject_column.map(|subject_column| GuardedTable {
            schema: table.clone(),
            subject_column,
            counties_left: self.answers.counties.clone(),
            rows_dropped: 0,
            rows_added: 0,
        });

        if self.table.is_some() {
            let NightReader { folder, contents } = &mut self.answers.night;
            contents.load_tiers_of_part(folder, &table_archive_entry_name(&table.name)).map_err(io::Error::other)?;
        }
        self.sink.begin(table)
    }

    fn takes_ranges(&self) -> bool {
        self.sink.takes_ranges()
    }

    fn begin_range(&mut self, range: &KeyRange) -> io::Result<Option<u64>> {
        self.add_rows_of_night(Some(range.county))?;

        // A version would vouch for the database's rows, and its loss would tell when somebody answered.
        let is_held = self.table.is_some() && self.answers.counties.contains(&range.county);
        self.sink.begin_range(&KeyRange { version: range.version.clone().filter(|_| !is_held), ..range.clone() })
    }

    fn row(&mut self, table: &TableSchema, row: &[Value]) -> io::Result<()> {
        if self.table.is_some()
            && let Some(Value::Id(county)) = county_column_index(table).and_then(|at| row.get(at))
        {
            self.add_rows_of_night(Some(*county))?;
        }

        match &mut self.table {
            Some(guarded) if self.answers.is_open(row.get(guarded.subject_column)) => {
                guarded.rows_dropped += 1;
                Ok(())
            }
            _ => self.sink.row(table, row),
        }
    }

    fn end(&mut self, table: &TableSchema, rows: u64) -> io::Result<()> {
        self.add_rows_of_night(None)?;

        let rows = self.table.take().map_or(rows, |guarded| rows + guarded.rows_added - guarded.rows_dropped);
        self.sink.end(table, rows)
    }
}
