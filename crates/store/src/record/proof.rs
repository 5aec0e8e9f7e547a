//! The last entry of one row, as a line that a stranger can check without the rest of the record.

use super::entry::{last_of, seal_before};
use super::export::line;
use crate::{Kept, Result, Tx};
use civic::record::IN_NAME_OF;
use serde_json::{Map, Value as Json};

/// A row's entry, and how the row agrees with it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proof {
    /// A line of `docs/formats/record.md` with the seal before it; `null` for a row without an entry.
    pub line: String,
    /// The facts in which the row differs from the entry.
    pub differs: Vec<String>,
}

/// The proof of a row that was read in this transaction; `None` while its entry waits for the seal.
/// The entry is never withheld, so give it only to a reader who may see the row.
pub fn of<K: Kept>(tx: &mut Tx<'_>, one: &K) -> Result<Option<Proof>> {
    let Some(mut stored) = last_of(tx, K::NOUN, one.noun_id())? else {
        return Ok(Some(Proof { line: "null".to_owned(), differs: Vec::new() }));
    };
    let Some(seq) = stored.seq else { return Ok(None) };
    stored.entry.matters = stored.matters(tx)?;
    let salts = stored.salts(tx)?;
    let read = |facts: &str| serde_json::from_str::<Map<String, Json>>(facts).unwrap_or_default();
    let sealed = read(&stored.entry.facts);
    let kept = |field: &str| salts.iter().find(|(known, _)| known == field).map(|(_, salt)| *salt);
    // A text that was added later has no salt. Any salt makes it a fact, which then differs.
    let salt = |field: &str| kept(field).or_else(|| sealed.get(field).is_none_or(Json::is_null).then_some([0; 16]));
    let now = read(&one.clone().facts_now(tx, &salt)?.canonical());
    let changed = now.iter().filter(|(field, fact)| sealed.get(*field) != Some(*fact));
    // An erased text has lost its salt, and is rightly missing.
    let removed = sealed.iter().filter(|(field, fact)| {
        let erased = fact.as_str().is_some_and(|word| word.starts_with("sha256:")) && kept(field.as_str()).is_none();
        !now.contains_key(*field) && !erased && field.as_str() != IN_NAME_OF
    });
    let differs = changed.chain(removed).map(|(field, _)| field.clone()).collect();
    Ok(Some(Proof { line: line(&stored, seal_before(tx, seq)?.as_ref()), differs }))
}
