//! Finds published texts by their words, and removes sentences from them and from every copy.

use super::tables::{TABLES, Table};
use super::{clearance, known};
use crate::record::author::{self, Signed};
use crate::record::entry::erase_salts;
use crate::{Deed, Result, Tx, args, sql};
use civic::id::{AccountId, PlaceId, RemovalId};
use civic::people::standing::Post;
use civic::record::{Noun, Shown, actor_commitment};
use civic::revision::quoted;
use civic::token::Token;
use civic::wording::removal::{REMOVED, holds, mark, without};
use civic::wording::{letters, sentences};
use std::collections::BTreeSet;
use uuid::Uuid;

/// Joins the columns of a row. No typed text holds a control character.
const JOINT: &str = "\u{1}";
/// The most texts that one search answers.
pub const FOUND_MAX: usize = 60;

/// One text of one row.
pub struct Text {
    /// What it belongs to.
    pub noun: Noun,
    pub id: Uuid,
    pub column: &'static str,
    pub text: String,
    table: &'static Table,
    write: &'static str,
}

/// The texts of a place and its hamlets, drafts too: of one kind of noun, or of all.
pub fn all(tx: &mut Tx<'_>, place: PlaceId, noun: Option<Noun>) -> Result<Vec<Text>> {
    let mut texts = Vec::new();
    for table in TABLES.iter().filter(|table| noun.is_none_or(|noun| noun == table.noun)) {
        let mut rows: Vec<(Uuid, String)> = tx.all(table.read, args![place, JOINT])?;
        rows.sort();
        for (id, joined) in rows {
            for (&(column, write), text) in table.columns.iter().zip(joined.split(JOINT)) {
                if !text.is_empty() {
                    texts.push(Text { noun: table.noun, id, column, text: text.to_owned(), table, write });
                }
            }
        }
    }
    Ok(texts)
}

/// The published texts of a place that hold some words. Drafts and private answers are left out: the reader may not know them.
pub fn find(tx: &mut Tx<'_>, place: PlaceId, sought: &[String]) -> Result<Vec<Text>> {
    let mut found = Vec::new();
    for one in all(tx, place, None)? {
        if found.len() < FOUND_MAX && holds(&one.text, sought) {
            match (one.table.shown)(tx, one.id)? {
                Shown::Draft => {}
                Shown::Nothing if matches!(one.noun, Noun::Need | Noun::Contribution) => {}
                Shown::Nothing | Shown::Texts(_) => found.push(one),
            }
        }
    }
    Ok(found)
}

/// The posts in which a text was written, each with the account if that is one of `among`.
pub fn writers(tx: &mut Tx<'_>, text: &Text, among: &[AccountId]) -> Result<Vec<(Option<Post>, Option<AccountId>)>> {
    let rows = author::signed(tx, text.noun, text.id)?;
    let writer = |(post, actor, salt): Signed| {
        (Post::parse(&post), among.iter().copied().find(|account| actor == actor_commitment(&salt, *account)))
    };
    Ok(rows.into_iter().map(writer).collect())
}

/// Removes the marked sentences from every text of a place. Each changed noun gets an entry and loses the salts of its old digests.
/// It writes nothing when none of the sentences is there, so that a replay may run twice.
pub fn remove(deed: &mut Deed<'_, '_>, place: PlaceId, removal: RemovalId, marks: &[String]) -> Result<()> {
    let texts = all(deed.tx, place, None)?;
    let marked = texts.iter().flat_map(|one| sentences(&one.text)).filter(|one| marks.contains(&mark(removal, one)));
    let (at, mut gone) = (deed.get(place)?, BTreeSet::new());
    for sentence in marked {
        // A history holds the sentence with its names masked.
        let masked = quoted(sentence, &known::at(deed.tx, &at, sentence)?);
        gone.extend([sentence, &masked].into_iter().filter(|text| *text != REMOVED).map(letters));
    }
    let gone: Vec<String> = gone.into_iter().collect();
    let mut changed = BTreeSet::new();
    for one in &texts {
        let Some(left) = without(&one.text, &gone) else { continue };
        deed.tx.run(one.write, args![one.id, &one.text, left])?;
        if changed.insert((one.noun, one.id)) && one.noun == Noun::Project {
            // The facts of a change order quote the lines of its project.
            let orders: Vec<(Uuid,)> = deed.tx.all(
                sql!(
                    "SELECT id FROM change_order WHERE county_id = $1 AND project_id = $2 ORDER BY edition LIMIT 1000"
                ),
                args![one.id],
            )?;
            changed.extend(orders.into_iter().map(|(id,)| (Noun::ChangeOrder, id)));
        }
    }
    for (noun, id) in changed {
        let Some(table) = TABLES.iter().find(|table| table.noun == noun) else { continue };
        erase_salts(deed.tx, noun, id)?;
        (table.record)(deed, id)?;
    }
    for (id, text) in clearance::held_at(deed.tx, place)? {
        if without(&text, &gone).is_some() {
            clearance::erase(deed, id)?;
        }
    }
    Ok(())
}
