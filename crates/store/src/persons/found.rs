//! The common row summary that the "my data" page reads from any table.

use crate::{Column, Error, FromRow, Result, RowReader, RowWithExtraColumn, Tx, Value};
use civic::time::{CountyTimeZone, Day, Timestamp};
use civic::token::StrEnum;
use uuid::Uuid;

/// Maximum number of rows of one kind that are read for one person.
pub(super) const ROWS_PER_KIND_MAX: u32 = 1000;

/// When a row began: a day or an instant, depending on its table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StartDayOrTimestamp {
    /// A calendar day in the county's time zone.
    On(Day),
    /// An instant.
    At(Timestamp),
}

impl StartDayOrTimestamp {
    /// The start day in the county's time zone.
    pub fn day(self, zone: &CountyTimeZone) -> Day {
        match self {
            Self::On(day) => day,
            Self::At(at) => zone.local_day_of(at),
        }
    }
}

impl Column for StartDayOrTimestamp {
    fn read(reader: &RowReader<'_>, at: usize) -> Option<Self> {
        // A column has one type, so an instant comes as the text of its milliseconds.
        let read_instant = || String::read(reader, at)?.parse().ok().map(Timestamp::from_millis);
        Day::read(reader, at).map(Self::On).or_else(|| read_instant().map(Self::At))
    }
}

/// A summary of one row about a person: id, start, title and text. Never includes how the person voted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PersonalRowSummary {
    /// The id of the row, or of its vote or meeting. It is used with `begun` to decide who may see the row: only
    /// sign-in methods older than it.
    pub id: Uuid,
    pub begun: StartDayOrTimestamp,
    /// The public title of what the row is about, such as a vote or a meeting.
    pub title: Option<String>,
    /// The person's own words, or another detail.
    pub words: Option<String>,
    /// The translation key of the row's state or kind.
    pub state: Option<String>,
}

impl FromRow for PersonalRowSummary {
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { id: row.get()?, begun: row.get()?, title: row.get()?, words: row.get()?, state: None })
    }
}

/// The translation key of a stored value of `T`.
pub(super) fn find_state_key<T: StrEnum>(row: &PersonalRowSummary, stored: &str) -> Result<String> {
    T::parse(stored).map(|state| state.key()).ok_or_else(|| Error::Corrupt {
        table: PersonalRowSummary::TABLE,
        column: T::NAME.to_owned(),
        id: row.id.to_string(),
    })
}

/// Runs a query whose fifth column is a stored value of the enum `T`.
pub(super) fn query_summaries_with_state<T: StrEnum>(
    tx: &mut Tx<'_>,
    sql: &'static str,
    args: &[Value],
) -> Result<Vec<PersonalRowSummary>> {
    let read = |RowWithExtraColumn(one, word): RowWithExtraColumn<PersonalRowSummary, String>| {
        Ok(PersonalRowSummary { state: Some(find_state_key::<T>(&one, &word)?), ..one })
    };
    tx.fetch_all(sql, args)?.into_iter().map(read).collect()
}
