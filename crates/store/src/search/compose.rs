//! Composes the index from listings. A hit takes its text from its own listing and its parts, and the rest from its parents.
//! The result does not depend on the order in which the nouns were written.

use super::texts::{self, Item};
use super::{alike, listing};
use crate::{Kept, Result, Tx};
use civic::public::{Kind, Listing};
use std::collections::BTreeSet;
use uuid::Uuid;

/// The longest chain of parents that is followed. Real chains have at most four links.
const DEPTH_MAX: usize = 8;

/// Brings the index up to date with a noun that was just written.
///
/// An unchanged listing costs one read. An unlisted type costs nothing, and neither does a `new` noun that is not public.
pub fn follow<K: Kept>(tx: &mut Tx<'_>, one: &K, new: bool) -> Result<()> {
    let (id, after) = (one.noun_id(), one.searched());
    let before = if new || !K::LISTED { None } else { listing::get(tx, id)? };
    if before == after {
        return Ok(());
    }
    listing::set(tx, K::NOUN, id, after.as_ref())?;
    let kind = |listing: &Option<Listing>| Some(listing.as_ref()?.heading.as_ref()?.kind);
    if let Some(old) = kind(&before).filter(|old| Some(*old) != kind(&after)) {
        write(tx, old, id, None)?;
    }
    // A part changes the hit of its parent.
    let hit = |listing: &Listing| if listing.heading.is_some() { Some(id) } else { listing.parent };
    let mut stale: BTreeSet<Uuid> = before.iter().chain(&after).filter_map(hit).collect();
    let inherited = |listing: Listing| (listing.parent, listing.heading);
    if before.map(inherited) != after.map(inherited) {
        hits_below(tx, id, DEPTH_MAX, &mut stale)?;
    }
    if let Some(later) = &mut tx.stale_hits {
        later.extend(stale);
        return Ok(());
    }
    refresh(tx, stale)
}

/// Runs many deeds and writes each hit once, at the end. The deeds must not search.
pub fn together(tx: &mut Tx<'_>, deeds: impl FnOnce(&mut Tx<'_>) -> Result<()>) -> Result<()> {
    let outer = tx.stale_hits.replace(BTreeSet::new());
    let done = deeds(tx);
    let stale = std::mem::replace(&mut tx.stale_hits, outer);
    done?;
    refresh(tx, stale.unwrap_or_default())
}

fn refresh(tx: &mut Tx<'_>, stale: BTreeSet<Uuid>) -> Result<()> {
    let mut written = BTreeSet::new();
    for id in stale {
        if let Some((kind, id, item)) = compose(tx, id)?.filter(|(_, id, _)| written.insert(*id)) {
            write(tx, kind, id, item.as_ref())?;
        }
    }
    Ok(())
}

fn hits_below(tx: &mut Tx<'_>, parent: Uuid, depth: usize, hits: &mut BTreeSet<Uuid>) -> Result<()> {
    for (id, headed, has_children) in listing::children(tx, parent)? {
        hits.extend(headed.then_some(id));
        if has_children && depth > 0 {
            hits_below(tx, id, depth - 1, hits)?;
        }
    }
    Ok(())
}

/// Writes or deletes one hit. The look-alikes of a matter follow its hit.
pub(super) fn write(tx: &mut Tx<'_>, kind: Kind, id: Uuid, item: Option<&Item>) -> Result<()> {
    match item {
        Some(item) => texts::put(tx, item)?,
        None => texts::gone(tx, kind, id)?,
    }
    if kind == Kind::Matter { alike::follow(tx, id.into(), item) } else { Ok(()) }
}

/// Kind, id and content of the hit in which a noun is found. The content is `None` while a parent is not public.
pub(super) fn compose(tx: &mut Tx<'_>, id: Uuid) -> Result<Option<(Kind, Uuid, Option<Item>)>> {
    let (mut headed, mut next) = (Vec::new(), Some(id));
    for _ in 0..DEPTH_MAX {
        let Some(id) = next else { break };
        let Some(Listing { parent, heading, text, .. }) = listing::get(tx, id)? else { break };
        headed.extend(heading.map(|heading| (id, heading, parent, text)));
        next = parent;
    }
    let matter = headed.iter().find(|(_, heading, ..)| heading.kind == Kind::Matter).map(|(id, ..)| (*id).into());
    let mut headed = headed.into_iter();
    let Some((id, own, parent, text)) = headed.next() else { return Ok(None) };
    let kind = own.kind;
    let name = [own.title.as_deref(), own.number.as_deref()].map(Option::unwrap_or_default).join(" ");
    let heading = headed.fold(own, |heading, (_, above, ..)| heading.or(above));
    let Some(place) = heading.place.filter(|_| next.is_none()) else { return Ok(Some((kind, id, None))) };
    let mut texts = vec![text];
    parts(tx, id, DEPTH_MAX, &mut texts)?;
    let mut seen = BTreeSet::new();
    let text =
        texts.iter().flat_map(|text| text.lines()).filter(|line| seen.insert(*line)).collect::<Vec<_>>().join("\n");
    let (day, number, stage, title) = (heading.day, heading.number, heading.stage, heading.title.unwrap_or_default());
    Ok(Some((kind, id, Some(Item { kind, id, parent, matter, place, day, number, stage, name, title, text }))))
}

fn parts(tx: &mut Tx<'_>, parent: Uuid, depth: usize, texts: &mut Vec<String>) -> Result<()> {
    for (id, text, has_children) in listing::parts(tx, parent)?.into_iter().rev() {
        texts.push(text);
        if has_children && depth > 0 {
            parts(tx, id, depth - 1, texts)?;
        }
    }
    Ok(())
}
