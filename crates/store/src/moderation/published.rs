//! Finds published texts by their words, and removes sentences from them and from every copy.

use super::tables::{PUBLIC_TEXT_TABLES, PublicTextTable, READ_ALL_TABLES_SQL};
use super::{clearance, known};
use crate::record::author::{self, StaffWrite};
use crate::record::entry::erase_salts;
use crate::{Result, Tx, UnitOfWork, args, sql};
use civic::id::{AccountId, PlaceId, RemovalId};
use civic::moderation::removal::{REMOVED_SENTENCE_PLACEHOLDER, contains_any_term, redact_sentences, sentence_digest};
use civic::moderation::{normalise_letters, split_sentences};
use civic::people::standing::StaffRole;
use civic::record::{DossierTextVisibility, EntityKind, salted_actor_hash};
use civic::revision::mask_flagged_text_for_history;
use civic::token::StrEnum;
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

/// Separates the columns of a row. User text never contains this control character.
const COLUMN_SEPARATOR: &str = "\u{1}";
/// Maximum number of texts that one search returns.
pub const SEARCH_RESULTS_MAX: usize = 60;

/// The value of one public text column in one row.
pub struct PublicTextColumnValue {
    /// The entity type that the text belongs to.
    pub noun: EntityKind,
    pub id: Uuid,
    pub column: &'static str,
    pub text: String,
    table: &'static PublicTextTable,
    write: &'static str,
}

/// The texts of a place and its hamlets, including drafts, for one entity type or for all.
pub fn list_texts(tx: &mut Tx<'_>, place: PlaceId, noun: Option<EntityKind>) -> Result<Vec<PublicTextColumnValue>> {
    let (mut found, own_args) = (BTreeMap::<i64, Vec<(Uuid, String)>>::new(), args![place, COLUMN_SEPARATOR]);
    if noun.is_none() {
        for (id, joined, at) in tx.fetch_all(&READ_ALL_TABLES_SQL, own_args)? {
            found.entry(at).or_default().push((id, joined));
        }
    }
    let mut texts = Vec::new();
    for (table, at) in PUBLIC_TEXT_TABLES.iter().zip(0..) {
        let mut rows = if noun == Some(table.noun) {
            tx.fetch_all(table.read, own_args)?
        } else {
            found.remove(&at).unwrap_or_default()
        };
        rows.sort();
        for (id, joined) in rows {
            for (&(column, write), text) in table.columns.iter().zip(joined.split(COLUMN_SEPARATOR)) {
                // A complaint's answer is encrypted, and never public.
                if !text.is_empty() && !crate::encrypted::is_encrypted(text) {
                    texts.push(PublicTextColumnValue {
                        noun: table.noun,
                        id,
                        column,
                        text: text.to_owned(),
                        table,
                        write,
                    });
                }
            }
        }
    }
    Ok(texts)
}

/// The published texts of a place that contain any of the terms. Drafts and private answers are left out, because the
/// user may not see them.
pub fn search_texts(tx: &mut Tx<'_>, place: PlaceId, sought: &[String]) -> Result<Vec<PublicTextColumnValue>> {
    let mut found = Vec::new();
    for one in list_texts(tx, place, None)? {
        if found.len() < SEARCH_RESULTS_MAX && contains_any_term(&one.text, sought) {
            match (one.table.shown)(tx, one.id)? {
                DossierTextVisibility::Draft => {}
                DossierTextVisibility::Nothing if matches!(one.noun, EntityKind::Need | EntityKind::Contribution) => {}
                DossierTextVisibility::Nothing | DossierTextVisibility::Texts(_) => found.push(one),
            }
        }
    }
    Ok(found)
}

/// Lists the staff roles in which a text was written. Each comes with the author's account if that account is in
/// `among`.
pub fn list_authors(
    tx: &mut Tx<'_>,
    text: &PublicTextColumnValue,
    among: &[AccountId],
) -> Result<Vec<(Option<StaffRole>, Option<AccountId>)>> {
    let rows = author::list_staff_writes(tx, text.noun, text.id)?;
    let writer = |(role, actor, salt): StaffWrite| {
        (StaffRole::parse(&role), among.iter().copied().find(|account| actor == salted_actor_hash(&salt, *account)))
    };
    Ok(rows.into_iter().map(writer).collect())
}

/// Removes the sentences whose digests are in `marks` from every text of a place. Each changed entity gets an audit log
/// entry and loses the salts of its old digests. Writes nothing if none of the sentences is found, so a replay is
/// idempotent.
pub fn remove_sentences_by_digest(
    uow: &mut UnitOfWork<'_, '_>,
    place: PlaceId,
    removal: RemovalId,
    marks: &[String],
) -> Result<()> {
    let texts = list_texts(uow.tx, place, None)?;
    let marked = texts
        .iter()
        .flat_map(|one| split_sentences(&one.text))
        .filter(|one| marks.contains(&sentence_digest(removal, one)));
    let (at, mut gone) = (uow.get(place)?, BTreeSet::new());
    for sentence in marked {
        // Look for the sentence with its names masked too, because that is how the revision history stores it.
        let masked = mask_flagged_text_for_history(sentence, &known::load_known_residents(uow.tx, &at, sentence)?);
        gone.extend(
            [sentence, &masked].into_iter().filter(|text| *text != REMOVED_SENTENCE_PLACEHOLDER).map(normalise_letters),
        );
    }
    let gone: Vec<String> = gone.into_iter().collect();
    let mut changed = BTreeSet::new();
    for one in &texts {
        let Some(left) = redact_sentences(&one.text, &gone) else { continue };
        uow.tx.execute(one.write, args![one.id, &one.text, left])?;
        if changed.insert((one.noun, one.id)) && one.noun == EntityKind::Project {
            // Log the project's change orders again too, because their audit log entries quote its budget lines.
            let orders: Vec<(Uuid,)> = uow.tx.fetch_all(
                sql!(
                    "SELECT id FROM change_order WHERE county_id = $1 AND project_id = $2 ORDER BY edition LIMIT 1000"
                ),
                args![one.id],
            )?;
            changed.extend(orders.into_iter().map(|(id,)| (EntityKind::ChangeOrder, id)));
        }
    }
    for (noun, id) in changed {
        let Some(table) = PUBLIC_TEXT_TABLES.iter().find(|table| table.noun == noun) else { continue };
        erase_salts(uow.tx, noun, id)?;
        (table.record)(uow, id)?;
    }
    for (id, text) in clearance::list_held_texts_by_place(uow.tx, place)? {
        if redact_sentences(&text, &gone).is_some() {
            clearance::erase_held_text(uow, id)?;
        }
    }
    Ok(())
}
