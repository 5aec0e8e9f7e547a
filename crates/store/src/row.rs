//! Reads rows in column order, the same way for both engines. The database is not trusted: a value that cannot be
//! decoded yields `Error::Corrupt` with its location.

use crate::encrypted::{Binding, decrypt};
use crate::{Error, Result, Value};
use civic::cash::Month;
use civic::ground::Ground;
use civic::id::Id;
use civic::money::Fen;
use civic::people::sign_in::CodeHashingKey;
use civic::time::{Day, Timestamp};
use civic::title::Title;
use civic::token::StrEnum;
use db::{NativeColumn, Row};
use uuid::Uuid;

/// A type that can be decoded from one column.
pub trait Column: Sized {
    /// Decodes the column at index `at`; `None` if it has another type.
    #[doc(hidden)]
    fn read(reader: &RowReader<'_>, at: usize) -> Option<Self>;
}

/// A type that can be decoded from a whole row, in the statement's column order.
pub trait FromRow: Sized {
    /// The table named in [`Error::Corrupt`].
    const TABLE: &'static str = "row";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self>;
}

/// Reads one row from left to right.
pub struct RowReader<'r> {
    row: Row<'r>,
    at: usize,
    table: &'static str,
    key: Option<CodeHashingKey>,
    /// The table of the entity that is being read, and the index of its id.
    entity: (&'static str, usize),
}

impl<'r> RowReader<'r> {
    pub(crate) fn new(row: Row<'r>, table: &'static str, key: Option<CodeHashingKey>) -> Self {
        Self { row, at: 0, table, key, entity: (table, 0) }
    }

    /// Says that the next column is the id of a row of `table`, to which the following private columns belong.
    pub(crate) fn begin_entity(&mut self, table: &'static str) {
        self.entity = (table, self.at);
    }

    /// Decrypts the next column, which may be NULL.
    pub(crate) fn get_private_or_none(&mut self, binding: Binding) -> Result<Option<String>> {
        let stored: Option<String> = self.get()?;
        let id = || if binding == Binding::Row { Uuid::read(self, self.entity.1) } else { None };
        stored.map(|stored| decrypt(self.key.as_ref(), self.entity.0, id(), stored)).transpose()
    }

    pub(crate) fn get_private(&mut self, binding: Binding) -> Result<String> {
        self.get_private_or_none(binding)?.ok_or_else(|| self.corrupt_error_at_last_column())
    }

    /// The next column.
    pub fn get<T: Column>(&mut self) -> Result<T> {
        let value = T::read(self, self.at).ok_or_else(|| self.corrupt_error());
        self.at += 1;
        value
    }

    /// Parses the next column as a string enum.
    pub fn get_enum<T: StrEnum>(&mut self) -> Result<T> {
        let at = self.at;
        let word: String = self.get()?;
        T::parse(&word).ok_or_else(|| self.corrupt_error_at(at))
    }

    /// Parses the next column as a string enum, or NULL.
    pub fn get_enum_or_none<T: StrEnum>(&mut self) -> Result<Option<T>> {
        let at = self.at;
        let word: Option<String> = self.get()?;
        word.map(|word| T::parse(&word).ok_or_else(|| self.corrupt_error_at(at))).transpose()
    }

    /// Reads two columns: a title and its ground.
    pub fn get_title(&mut self) -> Result<Title> {
        Ok(Title { bare: self.get()?, ground: self.get_enum()? })
    }

    /// Like `get_title`, after an outer join. The ground is NULL for a kind of thing that has none.
    pub fn get_title_or_none(&mut self) -> Result<Option<Title>> {
        let bare: Option<String> = self.get()?;
        let ground = self.get_enum_or_none()?.unwrap_or(Ground::Holds);
        Ok(bare.map(|bare| Title { bare, ground }))
    }

    /// The next column as a narrower integer type.
    pub fn get_int<T: TryFrom<i64>>(&mut self) -> Result<T> {
        let at = self.at;
        let n: i64 = self.get()?;
        T::try_from(n).map_err(|_| self.corrupt_error_at(at))
    }

    /// The next column as a narrower integer type, or NULL.
    pub fn get_int_or_none<T: TryFrom<i64>>(&mut self) -> Result<Option<T>> {
        let at = self.at;
        let n: Option<i64> = self.get()?;
        n.map(|n| T::try_from(n).map_err(|_| self.corrupt_error_at(at))).transpose()
    }

    /// The next column as exactly `N` bytes.
    pub fn get_byte_array<const N: usize>(&mut self) -> Result<[u8; N]> {
        let at = self.at;
        let bytes: Vec<u8> = self.get()?;
        bytes.try_into().map_err(|_| self.corrupt_error_at(at))
    }

    /// Reads the remaining columns, each converted with [`Value::normalise_to_sqlite_types`].
    pub(crate) fn remaining_values(&self) -> Vec<Value> {
        let any = |at| {
            let read = <Option<i64>>::read(self, at).map(Value::from);
            read.or_else(|| <Option<String>>::read(self, at).map(Value::from))
                .or_else(|| <Option<bool>>::read(self, at).map(Value::from))
                .or_else(|| <Option<f64>>::read(self, at).map(Value::from))
                .or_else(|| <Option<Uuid>>::read(self, at).map(Value::from))
                .or_else(|| <Option<Vec<u8>>>::read(self, at).map(Value::from))
        };
        (self.at..).map_while(any).map(Value::normalise_to_sqlite_types).collect()
    }

    /// Builds an `Error::Corrupt` for the column at the current position.
    pub fn corrupt_error(&self) -> Error {
        self.corrupt_error_at(self.at)
    }

    pub(crate) fn corrupt_error_at_last_column(&self) -> Error {
        self.corrupt_error_at(self.at - 1)
    }

    fn corrupt_error_at(&self, at: usize) -> Error {
        let column = self.row.column_name(at);
        let first_id = (0..self.at).find_map(|at| Uuid::read(self, at));
        Error::Corrupt { table: self.table, column, id: first_id.map_or_else(String::new, |id| id.to_string()) }
    }
}

macro_rules! columns {
    ($($type:ty),*) => {$(
        impl Column for $type {
            fn read(reader: &RowReader<'_>, at: usize) -> Option<Self> {
                NativeColumn::decode(&reader.row, at)
            }
        }
        impl Column for Option<$type> {
            fn read(reader: &RowReader<'_>, at: usize) -> Option<Self> {
                NativeColumn::decode(&reader.row, at)
            }
        }
    )*};
}
columns!(i64, String, bool, f64, Uuid, Vec<u8>);

macro_rules! derived {
    ($([$($generic:ident)?] $type:ty, $base:ty => |$v:ident| $make:expr;)*) => {$(
        impl$(<$generic>)? Column for $type {
            fn read(reader: &RowReader<'_>, at: usize) -> Option<Self> {
                let $v = <$base>::read(reader, at)?;
                $make
            }
        }
        impl$(<$generic>)? Column for Option<$type> {
            fn read(reader: &RowReader<'_>, at: usize) -> Option<Self> {
                match <Option<$base>>::read(reader, at)? {
                    None => Some(None),
                    Some($v) => { let made: Option<$type> = $make; made.map(Some) }
                }
            }
        }
    )*};
}
derived! {
    [T] Id<T>, Uuid => |v| Some(Id::from(v));
    [] Day, String => |v| Day::parse(&v);
    [] Month, String => |v| Month::parse(&v);
    [] Timestamp, i64 => |v| Some(Timestamp::from_millis(v));
    [] Fen, i64 => |v| Some(Fen::new(v));
}

/// A row plus one joined column, such as its place's name or its project's title, so that a whole list needs only one
/// statement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowWithExtraColumn<T, C>(pub T, pub C);

impl<T: FromRow, C: Column> FromRow for RowWithExtraColumn<T, C> {
    const TABLE: &'static str = T::TABLE;
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self(T::from_row(row)?, row.get()?))
    }
}

impl<T: FromRow> FromRow for RowWithExtraColumn<T, Title> {
    const TABLE: &'static str = T::TABLE;
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self(T::from_row(row)?, row.get_title()?))
    }
}

macro_rules! tuples {
    ($(($($name:ident),+))*) => {$(
        impl<$($name: Column),+> FromRow for ($($name,)+) {
            fn from_row(row: &mut RowReader<'_>) -> Result<Self> { Ok(($(row.get::<$name>()?,)+)) }
        }
    )*};
}
tuples! { (A) (A, B) (A, B, C) (A, B, C, D) (A, B, C, D, E) (A, B, C, D, E, F) (A, B, C, D, E, F, G) (A, B, C, D, E, F, G, H) }

/// A person's name, which an erasure sets to NULL. Read as a plain `String`, it would break each page that lists that person.
pub(crate) struct ErasableName(Option<String>);

impl From<ErasableName> for Option<String> {
    fn from(name: ErasableName) -> Self {
        name.0
    }
}

/// An erased name is empty.
impl From<ErasableName> for String {
    fn from(name: ErasableName) -> Self {
        name.0.unwrap_or_default()
    }
}

impl RowReader<'_> {
    pub(crate) fn get_name(&mut self) -> Result<ErasableName> {
        self.get().map(ErasableName)
    }
}
