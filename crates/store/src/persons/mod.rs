//! Finds and erases the rows of one person, for each kind of data that [`civic::persons`] lists. Nothing here is stored.

mod erase;
mod find;
mod found;

pub(crate) use erase::erase;
pub use find::Personal;
pub use found::{Begun, Found};

use crate::kept::nouns;
use crate::{Error, Kept};
use civic::persons::{Holding, Mention, private};

fn of<K: Kept>() -> Vec<Mention> {
    K::persons()
}

/// Every field in which a person stands, in the order of [`Holding`].
pub fn mentions() -> Vec<Mention> {
    let mut all: Vec<Mention> = nouns::every!(self::of).into_iter().flatten().chain(private()).collect();
    // An entry keeps its terms in the attic.
    let record = all.iter().copied().find(|one| one.holding == Holding::Record && one.fields.starts_with("entry."));
    all.extend(record.map(|one| Mention { fields: "attic_entry.noun_id, facts, actor", ..one }));
    all.sort_by_key(|one| (one.holding, one.fields));
    all
}

/// One mention for each kind of data. Mentions of one kind differ only in fields and purpose; a test holds that.
pub fn holdings() -> Vec<Mention> {
    let mut all = mentions();
    all.dedup_by_key(|one| one.holding);
    all
}

/// The list promises something that the store cannot do. It fails for every person, so the first story shows it.
pub(crate) fn unwritten(holding: Holding) -> Error {
    Error::Engine { code: "persons".to_owned(), message: format!("no statement for {holding:?}") }
}
