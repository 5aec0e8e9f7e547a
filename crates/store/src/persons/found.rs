//! The common shape in which "my data" reads a row.

use crate::{Beside, Column, Error, FromRow, Reader, Result, Tx, Value};
use civic::time::{Day, Timestamp, Zone};
use civic::token::Token;
use uuid::Uuid;

/// The most rows of one kind that are read for one person.
pub(super) const ROWS_MAX: u32 = 1000;

/// The beginning of something, as its table has it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Begun {
    /// A day of the county.
    On(Day),
    /// An instant.
    At(Timestamp),
}

impl Begun {
    /// Its day in the county's time zone.
    pub fn day(self, zone: &Zone) -> Day {
        match self {
            Self::On(day) => day,
            Self::At(at) => zone.day(at),
        }
    }
}

impl Column for Begun {
    fn read(reader: &Reader<'_>, at: usize) -> Option<Self> {
        Day::read(reader, at).map(Self::On).or_else(|| Timestamp::read(reader, at).map(Self::At))
    }
}

/// One row about a person. A statement selects id, beginning, title and words. It never selects a choice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    /// The id of the row, or of the vote or meeting that it belongs to. With `begun` it decides which sign-ins are older.
    pub id: Uuid,
    pub begun: Begun,
    /// The public title of what it is about.
    pub title: Option<String>,
    /// The person's own words, or another detail.
    pub words: Option<String>,
    /// The word key of its state or kind.
    pub state: Option<String>,
}

impl FromRow for Found {
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self { id: row.get()?, begun: row.get()?, title: row.get()?, words: row.get()?, state: None })
    }
}

/// Runs a statement whose fifth column is a stored word of `T`.
pub(super) fn with_state<T: Token>(tx: &mut Tx<'_>, sql: &'static str, args: &[Value]) -> Result<Vec<Found>> {
    let read = |Beside(one, word): Beside<Found, String>| match T::parse(&word) {
        Some(state) => Ok(Found { state: Some(state.key()), ..one }),
        None => Err(Error::Corrupt { table: Found::TABLE, column: T::NAME.to_owned(), id: one.id.to_string() }),
    };
    tx.all(sql, args)?.into_iter().map(read).collect()
}
