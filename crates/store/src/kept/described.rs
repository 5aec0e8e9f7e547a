//! Lets tests walk all kept nouns.

use super::text::{Statements, filled};
use super::{Kept, Use, ids, nouns, read};
use crate::{FromRow, Reader, Result, Tx, Value, args};
use std::collections::BTreeSet;
use uuid::Uuid;

/// One kept noun, without its type.
#[doc(hidden)]
pub struct Described {
    /// The name of its type, as `sql!` takes it.
    pub name: &'static str,
    /// The statements that the compiler made for it.
    pub statements: Vec<&'static str>,
    /// Fills the columns into a text of `sql!`.
    pub fill: fn(&str) -> String,
    /// Reads up to 200 rows, and names the columns that would be written back otherwise. Two swapped columns of one type show here.
    pub swapped: fn(&mut Tx<'_>) -> Result<BTreeSet<&'static str>>,
}

impl Described {
    fn of<K: Kept>() -> Self {
        let changes = K::FIELDS.iter().any(|field| field.used == Use::Open);
        let made = [Statements::<K>::INSERT, Statements::<K>::IDS, Statements::<K>::UNRECORDED];
        let made = made.into_iter().chain(changes.then_some(Statements::<K>::UPDATE));
        Self {
            name: std::any::type_name::<K>().rsplit("::").next().unwrap_or_default(),
            statements: made.map(|text| text.as_str()).chain([K::BY_ID]).chain(K::MISPLACED).collect(),
            fill: |text| filled::<K, 16_384>(text).as_str().to_owned(),
            swapped: swapped::<K>,
        }
    }
}

/// A row of any width.
pub(crate) struct Raw(pub(crate) Vec<Value>);

impl FromRow for Raw {
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self(row.rest()))
    }
}

fn swapped<K: Kept>(tx: &mut Tx<'_>) -> Result<BTreeSet<&'static str>> {
    let mut wrong = BTreeSet::new();
    for id in ids::<K>(tx, Uuid::nil(), 200)? {
        let (one, Raw(row)) = (read::<K>(tx, id.into())?, tx.one(K::BY_ID, args![id])?);
        for (field, held) in K::FIELDS.iter().zip(row) {
            if field.used != Use::Joined && (field.value)(&one).plain() != held {
                wrong.insert(field.name);
            }
        }
    }
    Ok(wrong)
}

/// Every kept noun.
#[doc(hidden)]
pub fn described() -> Vec<Described> {
    nouns::every!(Described::of).into()
}
