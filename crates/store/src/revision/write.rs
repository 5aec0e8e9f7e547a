//! Writes a correction: first the changed entity, then its revision.

use super::RevisedPageRef;
use crate::decide::promise;
use crate::manage::facility;
use crate::moderation::known;
use crate::people::place;
use crate::{Entity, Error, Result, Tx, UnitOfWork, args, entity, files, sql};
use civic::decide::point::DiscussionPoint;
use civic::decide::promise::Promise;
use civic::decide::promise::source::PromiseSource;
use civic::id::{FacilityId, FileId, MatterId, PlaceId, PromiseId, WorksId};
use civic::people::place::find_village;
use civic::record::{AuditVerb, EntityKind};
use civic::revision::{Revisable, RevisableField, Revision, RevisionKind, mask_flagged_text_for_history};
use uuid::Uuid;

/// A validated correction.
#[derive(Clone, Debug)]
pub enum RevisionChange {
    /// The new text of a field.
    Text(RevisableField, String),
    /// A photo, and its replacement if it has one.
    Photo(FileId, Option<FileId>),
}

pub(super) fn apply_change<K: Entity + Revisable>(
    uow: &mut UnitOfWork<'_, '_>,
    origin: RevisedPageRef,
    id: Uuid,
    change: &RevisionChange,
    reason: &str,
) -> Result<()> {
    let before: K = entity::load_by_id(uow.tx, id.into())?;
    match change {
        RevisionChange::Text(part, text) => {
            let mut after = before.clone();
            let own = after.texts().into_iter().find(|(own, _)| own == part).and_then(|(_, text)| text);
            let old = std::mem::replace(own.ok_or(Error::Missing)?, text.clone());
            uow.update(&after, AuditVerb::Correct)?;
            propagate_text_correction(uow, (K::NOUN, part.field), id, &old, text)?;
            record_text_revisions(uow, origin, &before, &after, Some(reason))
        }
        RevisionChange::Photo(old, new) => {
            replace_photo(uow, before.clone(), *old, *new)?;
            record_photo_revision(uow, origin, &before, (*old, *new), Some(reason))
        }
    }
}

/// Writes the revision for a photo that was replaced or withdrawn.
pub(crate) fn record_photo_revision<K: Entity>(
    uow: &mut UnitOfWork<'_, '_>,
    origin: RevisedPageRef,
    one: &K,
    (old, new): (FileId, Option<FileId>),
    reason: Option<&str>,
) -> Result<()> {
    let kind = if new.is_some() { RevisionKind::Replaced } else { RevisionKind::Withdrawn };
    let revision = build_base_revision(uow, origin, one, kind, reason);
    // Add the photo to the erasure log, so that restoring a backup does not bring it back.
    let line = serde_json::json!({ "accounts": [], "at": uow.now.millis(), "photo": old.to_string() });
    crate::revocation::insert(uow.tx, line)?;
    uow.insert(&revision, AuditVerb::Create)
}

/// Propagates a corrected text to its copies: from a source entity to its promise, or from a promise to the meeting
/// point that it came from.
fn propagate_text_correction(
    uow: &mut UnitOfWork<'_, '_>,
    field: (EntityKind, &str),
    id: Uuid,
    old: &str,
    new: &str,
) -> Result<()> {
    match field {
        (EntityKind::Point, "reason") => {
            if let Some(one) = promise::find_by_source(uow.tx, PromiseSource::Point(id.into()))?
                && one.note.as_deref() == Some(old)
            {
                uow.update(&Promise { note: Some(new.to_owned()), ..one }, AuditVerb::Correct)?;
            }
        }
        (EntityKind::Promise, "note") => {
            if let PromiseSource::Point(point) = uow.get(PromiseId::from(id))?.source
                && let one = uow.get(point)?
                && one.reason.as_deref() == Some(old)
            {
                uow.update(&DiscussionPoint { reason: Some(new.to_owned()), ..one }, AuditVerb::Correct)?;
            }
        }
        _ => {}
    }
    Ok(())
}

/// Writes a revision for each text that differs between two versions of an entity. Edit forms of public entities call
/// it too.
pub fn record_text_revisions<K: Entity + Revisable>(
    uow: &mut UnitOfWork<'_, '_>,
    origin: RevisedPageRef,
    before: &K,
    after: &K,
    reason: Option<&str>,
) -> Result<()> {
    let (mut old, mut new) = (before.clone(), after.clone());
    for ((part, old), (_, new)) in old.texts().into_iter().zip(new.texts()).filter(|(old, new)| old != new) {
        let mut quote =
            |text: Option<&mut String>| quote_in_history(uow.tx, origin.place, text.map_or("", |text| text));
        let (field, old, new) = (Some(part.field.to_owned()), Some(quote(old)?), Some(quote(new)?));
        let revision = Revision {
            field,
            before: old,
            after: new,
            ..build_base_revision(uow, origin, after, RevisionKind::Text, reason)
        };
        uow.insert(&revision, AuditVerb::Create)?;
    }
    Ok(())
}

/// Masks the names and numbers that the check of public texts finds at this place.
pub fn quote_in_history(tx: &mut Tx<'_>, at: PlaceId, text: &str) -> Result<String> {
    if text.is_empty() {
        return Ok(String::new());
    }

    let ancestors = place::ancestors(tx, at)?;
    let at = find_village(&ancestors).or(ancestors.first()).ok_or(Error::Missing)?;
    Ok(mask_flagged_text_for_history(text, &known::load_known_residents(tx, at, text)?))
}

fn build_base_revision<K: Entity>(
    uow: &mut UnitOfWork<'_, '_>,
    origin: RevisedPageRef,
    one: &K,
    kind: RevisionKind,
    reason: Option<&str>,
) -> Revision {
    Revision {
        id: uow.new_id(),
        place: origin.place,
        matter: origin.matter.or_else(|| one.matters().first().copied()),
        page: origin.page,
        noun: K::NOUN,
        subject: one.noun_id(),
        field: None,
        kind,
        before: None,
        after: None,
        reason: reason.map(str::to_owned),
        on: uow.today,
        role: uow.actor.role,
        asked_by: None,
    }
}

/// Replaces or removes an entity's photo and deletes the old file row. The periodic file cleanup deletes the bytes.
fn replace_photo<K: Entity + Revisable>(
    uow: &mut UnitOfWork<'_, '_>,
    mut one: K,
    old: FileId,
    new: Option<FileId>,
) -> Result<()> {
    one.set_photos(one.photos().into_iter().map(|file| if file == Some(old) { new } else { file }).collect());
    if K::NOUN == EntityKind::Facility {
        // Write a facility's photos separately. Updating a facility skips them, because lists load facilities without
        // their photos.
        facility::replace_photos(
            uow.tx,
            one.noun_id().into(),
            &one.photos().into_iter().flatten().collect::<Vec<_>>(),
        )?;
    }
    uow.update(&one, AuditVerb::Correct)?;
    files::delete(uow.tx, old)
}

/// Withdraws a photo that a restored backup brought back. Returns `Error::Missing` if no entity shows it.
pub fn withdraw_photo_after_backup_restore(uow: &mut UnitOfWork<'_, '_>, file: FileId) -> Result<()> {
    let (id, table): (Uuid, String) = uow.tx.fetch_one(
        sql!(
            "SELECT works_id, 'works' FROM works_photo WHERE county_id = $1 AND file_id = $2
             UNION ALL SELECT facility_id, 'facility' FROM facility_photo WHERE county_id = $1 AND file_id = $2
             UNION ALL SELECT id, 'matter' FROM matter WHERE county_id = $1 AND before_photo_id = $2
             UNION ALL SELECT id, 'matter' FROM matter WHERE county_id = $1 AND after_photo_id = $2
             UNION ALL SELECT id, 'doorstep' FROM doorstep WHERE county_id = $1 AND before_photo_id = $2
             UNION ALL SELECT id, 'doorstep' FROM doorstep WHERE county_id = $1 AND after_photo_id = $2
             UNION ALL SELECT id, 'promise' FROM promise WHERE county_id = $1 AND photo_id = $2 LIMIT 1"
        ),
        args![file],
    )?;
    match table.as_str() {
        "works" => uow.get(WorksId::from(id)).and_then(|one| replace_photo(uow, one, file, None)),
        "matter" => uow.get(MatterId::from(id)).and_then(|one| replace_photo(uow, one, file, None)),
        "doorstep" => uow.get(civic::id::DoorstepId::from(id)).and_then(|one| replace_photo(uow, one, file, None)),
        "facility" => uow.get(FacilityId::from(id)).and_then(|one| replace_photo(uow, one, file, None)),
        _ => uow.get(PromiseId::from(id)).and_then(|one| replace_photo(uow, one, file, None)),
    }
}
