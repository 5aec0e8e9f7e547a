//! The table `search_text`: one row for each hit, with the words and tags under which both engines index it.

use super::cut;
use crate::kept::Raw;
use crate::{Engine, Result, Tx, Value, args, sql};
use civic::id::{MatterId, PlaceId};
use civic::public::Kind;
use civic::stage::Stage;
use civic::time::Day;
use civic::token::Token;
use sha2::{Digest, Sha256};
use std::collections::BTreeSet;
use uuid::Uuid;

/// The content of one hit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Item {
    pub kind: Kind,
    /// The id of its noun.
    pub id: Uuid,
    pub parent: Option<Uuid>,
    pub matter: Option<MatterId>,
    pub place: PlaceId,
    pub day: Day,
    pub number: Option<String>,
    pub stage: Option<Stage>,
    /// Its own title and number. Only these rank it first, so that a project comes before the days of its diary.
    pub name: String,
    /// The title shown, which may be a parent's.
    pub title: String,
    pub text: String,
}

/// What stands before a word or a name in the index, so that no text can contain it: private characters (Unicode, block E000-F8FF),
/// which are in no cut word.
pub(super) mod mark {
    /// A word of the title.
    pub const TITLE: char = '\u{e000}';
    /// A [`super::Kind`].
    pub const KIND: char = '\u{e001}';
    /// The place itself.
    pub const AT: char = '\u{e002}';
    /// The place or one above it.
    pub const UNDER: char = '\u{e003}';
    /// A stage.
    pub const STAGE: char = '\u{e004}';
    /// The county: SQLite has one index for all.
    pub const COUNTY: char = '\u{e005}';
}

/// A word with its mark. Underscores go, because SQLite would read `final_account` as two words.
pub(super) fn marked(mark: char, word: impl std::fmt::Display) -> String {
    format!("{mark}{word}").replace('_', "")
}

/// An id as a word.
pub(super) fn word_of(id: Uuid) -> String {
    id.simple().to_string()
}

const DAY_BITS: u32 = 20;
const LOT_BITS: u32 = 42;

/// The lowest seat of a day. All texts of earlier days sit below it.
pub fn first_seat(day: Day) -> i64 {
    let days = Day::parse("1970-01-01").map_or(0, |first| i64::from(first.until(day)));
    days.clamp(0, (1 << DAY_BITS) - 1) << LOT_BITS
}

/// Where a text sits among all: the newer the day, the higher; within one day by lot, but always the same.
fn seat(county: Uuid, item: &Item) -> i64 {
    let mut hash = Sha256::new();
    hash.update(county);
    hash.update(item.kind.as_str());
    hash.update(item.id);
    let lot = hash.finalize().iter().take(8).fold(0_u64, |sum, byte| (sum << 8) | u64::from(*byte));
    first_seat(item.day) | i64::try_from(lot >> (64 - LOT_BITS)).unwrap_or_default()
}

/// The values of an item's row, in the order of the INSERT.
fn row(tx: &mut Tx<'_>, item: &Item) -> Result<Vec<Value>> {
    let (root, township, village): (PlaceId, Option<PlaceId>, Option<PlaceId>) = tx.one(
        sql!("SELECT root_id, township_id, village_id FROM place WHERE county_id = $1 AND id = $2"),
        args![item.place],
    )?;
    let county = tx.county().uuid();
    let mut words = cut::text(&[&item.title, item.number.as_deref().unwrap_or_default(), &item.text].join(" "));
    words.extend(cut::text(&item.name).iter().map(|word| marked(mark::TITLE, word)));
    words.insert(marked(mark::KIND, item.kind.as_str()));
    words.insert(marked(mark::COUNTY, word_of(county)));
    words.insert(marked(mark::AT, word_of(item.place.uuid())));
    let above = [Some(item.place), village, township, Some(root)];
    words.extend(above.into_iter().flatten().map(|place| marked(mark::UNDER, word_of(place.uuid()))));
    words.extend(item.stage.map(|stage| marked(mark::STAGE, stage.as_str())));
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    let key = args![item.kind.as_str(), item.id, seat(county, item), item.parent, item.matter].to_vec();
    let place = args![item.place, township, village, item.number.as_deref(), item.stage.map(Token::as_str)].to_vec();
    Ok([key, place, args![item.day, item.title.as_str(), item.text.as_str(), words.join(" ")].to_vec()].concat())
}

fn stored(tx: &mut Tx<'_>, kind: Kind, id: Uuid) -> Result<Option<Raw>> {
    tx.optional(
        sql!(
            "SELECT kind, row_id, seat, parent_id, matter_id, place_id, township_id, village_id, number, stage, on_day, title, text, words
             FROM search_text WHERE county_id = $1 AND kind = $2 AND row_id = $3"
        ),
        args![kind.as_str(), id],
    )
}

fn same(Raw(stored): Raw, row: &[Value]) -> bool {
    row.iter().cloned().map(Value::plain).eq(stored)
}

/// Whether the index holds exactly this item, or for `None` no row.
pub(super) fn holds(tx: &mut Tx<'_>, kind: Kind, id: Uuid, item: Option<&Item>) -> Result<bool> {
    Ok(match (stored(tx, kind, id)?, item) {
        (Some(stored), Some(item)) => same(stored, &row(tx, item)?),
        (stored, item) => stored.is_none() && item.is_none(),
    })
}

/// Puts an item into the index. It writes nothing if the item is there unchanged.
pub fn put(tx: &mut Tx<'_>, item: &Item) -> Result<()> {
    let row = row(tx, item)?;
    if let Some(stored) = stored(tx, item.kind, item.id)? {
        if same(stored, &row) {
            return Ok(());
        }
        gone(tx, item.kind, item.id)?;
    }
    tx.run(
        sql!(
            "INSERT INTO search_text (county_id, kind, row_id, seat, parent_id, matter_id, place_id, township_id, village_id, number, stage,
                 on_day, title, text, words)
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15)"
        ),
        &row,
    )?;
    index(tx, item.kind, item.id)
}

/// Takes a text out of the index, if it stands there.
pub fn gone(tx: &mut Tx<'_>, kind: Kind, id: Uuid) -> Result<()> {
    unindex(tx, kind, id)?;
    tx.run(
        sql!("DELETE FROM search_text WHERE county_id = $1 AND kind = $2 AND row_id = $3"),
        args![kind.as_str(), id],
    )?;
    Ok(())
}

/// Brings the words of a row into the index of SQLite. PostgreSQL keeps its own up by itself.
///
/// A statement that may write several rows opens a savepoint, and FTS5 flushes at each. So this one and the next name a single row.
fn index(tx: &mut Tx<'_>, kind: Kind, id: Uuid) -> Result<()> {
    if tx.engine() == Engine::Sqlite {
        tx.run(
            sql!(
                "INSERT INTO search_word (rowid, words) VALUES (
                     (SELECT seat FROM search_text WHERE county_id = $1 AND kind = $2 AND row_id = $3),
                     (SELECT words FROM search_text WHERE county_id = $1 AND kind = $2 AND row_id = $3))"
            ),
            args![kind.as_str(), id],
        )?;
    }
    Ok(())
}

/// Takes the words of a row out of the index of SQLite again.
fn unindex(tx: &mut Tx<'_>, kind: Kind, id: Uuid) -> Result<()> {
    if tx.engine() == Engine::Sqlite {
        tx.run(
            sql!(
                "DELETE FROM search_word WHERE rowid =
                     (SELECT seat FROM search_text WHERE county_id = $1 AND kind = $2 AND row_id = $3)"
            ),
            args![kind.as_str(), id],
        )?;
    }
    Ok(())
}

/// The words that every text of a county within a place has, or none for the whole county.
pub(super) fn within(path: &[PlaceId]) -> Option<(String, BTreeSet<String>)> {
    let own = path.first()?;
    let at = |place: &PlaceId| marked(mark::AT, word_of(place.uuid()));
    Some((marked(mark::UNDER, word_of(own.uuid())), path.iter().skip(1).map(at).collect()))
}
