//! Builds search documents from the entities' public listings.
//!
//! A document takes its text from its own listing and from child listings without a heading, and missing metadata from
//! its parents. The result does not depend on the order in which the entities were written.

use super::texts::{self, SearchDocument};
use super::{alike, listing};
use crate::{Entity, Result, Tx, args, sql};
use civic::id::PlaceId;
use civic::public::{SearchListing, SearchListingKind};
use civic::record::EntityKind;
use std::collections::BTreeSet;
use uuid::Uuid;

/// The longest chain of parents that is followed. Real chains have at most four links.
const PARENT_DEPTH_MAX: usize = 8;

/// Updates the search index for an entity that was just written. An unchanged listing costs one read. A type that is
/// never indexed costs nothing, and neither does a `new` entity that is not public.
pub fn sync_entity_to_search_index<K: Entity>(tx: &mut Tx<'_>, one: &K, new: bool) -> Result<()> {
    let before = if new || !K::LISTED { None } else { listing::find_by_id(tx, one.noun_id())? };
    sync_listing(tx, K::NOUN, one.noun_id(), before, one.searched())
}

pub(crate) fn remove_entity_from_search_index(tx: &mut Tx<'_>, noun: EntityKind, id: Uuid) -> Result<()> {
    let before = listing::find_by_id(tx, id)?;
    sync_listing(tx, noun, id, before, None)
}

fn sync_listing(
    tx: &mut Tx<'_>,
    noun: EntityKind,
    id: Uuid,
    before: Option<SearchListing>,
    after: Option<SearchListing>,
) -> Result<()> {
    if before == after {
        return Ok(());
    }

    listing::replace_listing(tx, noun, id, after.as_ref())?;
    let kind = |listing: &Option<SearchListing>| Some(listing.as_ref()?.heading.as_ref()?.kind);
    if let Some(old) = kind(&before).filter(|old| Some(*old) != kind(&after)) {
        write_document(tx, old, id, None)?;
    }
    // A listing without a heading has no search document of its own, so changing it changes its parent's document.
    let hit = |listing: &SearchListing| if listing.heading.is_some() { Some(id) } else { listing.parent };
    let mut stale: BTreeSet<Uuid> = before.iter().chain(&after).filter_map(hit).collect();
    let inherited = |listing: SearchListing| (listing.parent, listing.heading);
    if before.map(inherited) != after.map(inherited) {
        collect_descendant_documents(tx, id, PARENT_DEPTH_MAX, &mut stale)?;
    }
    if let Some(later) = &mut tx.stale_hits {
        later.extend(stale);
        return Ok(());
    }
    refresh_documents(tx, stale)
}

/// Runs the closure `deeds`, which may do many units of work, and writes each changed search document once, at the end.
/// The closure must not query the search index.
pub fn with_deferred_indexing(tx: &mut Tx<'_>, deeds: impl FnOnce(&mut Tx<'_>) -> Result<()>) -> Result<()> {
    let outer = tx.stale_hits.replace(BTreeSet::new());
    let done = deeds(tx);
    let stale = std::mem::replace(&mut tx.stale_hits, outer);
    done?;
    refresh_documents(tx, stale.unwrap_or_default())
}

fn refresh_documents(tx: &mut Tx<'_>, stale: BTreeSet<Uuid>) -> Result<()> {
    let mut written = BTreeSet::new();
    for id in stale {
        if let Some((kind, id, item)) = compose_document(tx, id)?.filter(|(_, id, _)| written.insert(*id)) {
            write_document(tx, kind, id, item.as_ref())?;
        }
    }
    Ok(())
}

fn collect_descendant_documents(tx: &mut Tx<'_>, parent: Uuid, depth: usize, hits: &mut BTreeSet<Uuid>) -> Result<()> {
    for (id, headed, has_children) in listing::list_children(tx, parent)? {
        hits.extend(headed.then_some(id));
        if has_children && depth > 0 {
            collect_descendant_documents(tx, id, depth - 1, hits)?;
        }
    }
    Ok(())
}

/// Writes or deletes one search document. For a matter, also updates the index of possible duplicates.
pub(super) fn write_document(
    tx: &mut Tx<'_>,
    kind: SearchListingKind,
    id: Uuid,
    item: Option<&SearchDocument>,
) -> Result<()> {
    match item {
        Some(item) => texts::upsert_document(tx, item)?,
        None => texts::delete_document(tx, kind, id)?,
    }
    if kind == SearchListingKind::Matter { alike::sync_matter(tx, id.into(), item) } else { Ok(()) }
}

/// Kind, id and content of the search document that contains an entity. The content is `None` while a parent is not
/// public.
pub(super) fn compose_document(
    tx: &mut Tx<'_>,
    id: Uuid,
) -> Result<Option<(SearchListingKind, Uuid, Option<SearchDocument>)>> {
    let (mut headed, mut next) = (Vec::new(), Some(id));
    for _ in 0..PARENT_DEPTH_MAX {
        let Some(id) = next else { break };
        let Some(SearchListing { parent, heading, text, .. }) = listing::find_by_id(tx, id)? else { break };
        headed.extend(heading.map(|heading| (id, heading, parent, text)));
        next = parent;
    }
    let matter =
        headed.iter().find(|(_, heading, ..)| heading.kind == SearchListingKind::Matter).map(|(id, ..)| (*id).into());
    let mut headed = headed.into_iter();
    let Some((id, own, parent, text)) = headed.next() else { return Ok(None) };
    let kind = own.kind;
    let name = [own.title.as_deref(), own.number.as_deref()].map(Option::unwrap_or_default).join(" ");
    let heading = headed.fold(own, |heading, (_, above, ..)| heading.fill_missing_from_parent(above));
    let Some(place) = heading.place.filter(|_| next.is_none()) else { return Ok(Some((kind, id, None))) };
    let mut texts = vec![text];
    collect_child_texts(tx, id, PARENT_DEPTH_MAX, &mut texts)?;
    let mut seen = BTreeSet::new();
    let text =
        texts.iter().flat_map(|text| text.lines()).filter(|line| seen.insert(*line)).collect::<Vec<_>>().join("\n");
    let (day, number, stage, title) = (heading.day, heading.number, heading.stage, heading.title.unwrap_or_default());
    Ok(Some((
        kind,
        id,
        Some(SearchDocument { kind, id, parent, matter, place, day, number, stage, name, title, text }),
    )))
}

fn collect_child_texts(tx: &mut Tx<'_>, parent: Uuid, depth: usize, texts: &mut Vec<String>) -> Result<()> {
    for (id, text, has_children) in listing::list_children_without_heading(tx, parent)?.into_iter().rev() {
        texts.push(text);
        if has_children && depth > 0 {
            collect_child_texts(tx, id, depth - 1, texts)?;
        }
    }
    Ok(())
}

/// Indexes anew what was filed under a village, after the places above it changed.
pub(crate) fn refresh_village(tx: &mut Tx<'_>, village: PlaceId) -> Result<()> {
    let rows: Vec<(Uuid,)> = tx.fetch_whole(
        sql!("SELECT row_id FROM search_text WHERE county_id = $1 AND village_id = $2 LIMIT 1000000"),
        args![village],
    )?;
    refresh_documents(tx, rows.into_iter().map(|(id,)| id).collect())
}
