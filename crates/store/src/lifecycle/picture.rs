//! The public photos of a matter.

use super::matter::{ListedMatter, PlaceListScope};
use crate::record::entry::erase_field_salt;
use crate::revision::{RevisedPageRef, record_photo_revision};
use crate::{FromRow, Result, RowReader, Tx, UnitOfWork, args, files, sql};
use civic::decide::promise::Promise;
use civic::id::{FileId, MatterId};
use civic::intake::need::Need;
use civic::lifecycle::matter::{Matter, MatterRefusal};
use civic::lifecycle::picture::{BeforeOrAfter, Picture};
use civic::record::{AuditVerb, EntityKind};

/// Publishes a photo dated today on a matter or its merge target, replacing the earlier "before" or "after" photo. The
/// inner `Err` means that the matter is not public.
pub fn publish_before_or_after_photo(
    uow: &mut UnitOfWork<'_, '_>,
    matter: MatterId,
    side: BeforeOrAfter,
    file: FileId,
) -> Result<std::result::Result<(), MatterRefusal>> {
    let living = uow.get(matter)?.merge_target_or_own_id();
    let old = uow.get(living)?;
    let new = match old.set_picture(side, Picture { file, on: uow.today, need: None }) {
        Ok(new) => new,
        Err(refusal) => return Ok(Err(refusal)),
    };
    update_pictures(uow, &old, &new).map(Ok)
}

/// Stores a matter's changed pictures and map point. A replaced photo is deleted, and the revision history notes it.
pub fn update_pictures(uow: &mut UnitOfWork<'_, '_>, old: &Matter, new: &Matter) -> Result<()> {
    uow.update(new, AuditVerb::Change)?;
    let origin = RevisedPageRef { page: old.id.uuid(), place: old.place, matter: Some(old.id) };
    for side in [BeforeOrAfter::Before, BeforeOrAfter::After] {
        let now = new.picture(side).map(|picture| picture.file);
        if let Some(gone) = old.picture(side).filter(|picture| Some(picture.file) != now) {
            files::delete(uow.tx, gone.file)?;
            record_photo_revision(uow, origin, new, (gone.file, now), None)?;
        }
    }
    Ok(())
}

/// The most recently active matter that has its own picture. A hamlet gets that of its whole village.
pub fn find_matter_with_picture(tx: &mut Tx<'_>, within: PlaceListScope) -> Result<Option<ListedMatter>> {
    match within {
        PlaceListScope::County => tx.fetch_optional(sql!(Matter,
            "SELECT {m}, m.moved_at, p.name FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
                 WHERE m.county_id = $1 AND COALESCE(m.before_photo_id, m.after_photo_id) IS NOT NULL AND m.merged_into IS NULL
                 AND m.number IS NOT NULL ORDER BY m.moved_at DESC, m.id DESC LIMIT 1"), &[]),
        PlaceListScope::Township(id) => tx.fetch_optional(sql!(Matter, "SELECT {m}, m.moved_at, p.name FROM matter m
                 JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
                 WHERE m.county_id = $1 AND COALESCE(m.before_photo_id, m.after_photo_id) IS NOT NULL AND m.merged_into IS NULL
                 AND m.number IS NOT NULL AND m.township_id = $2 ORDER BY m.moved_at DESC, m.id DESC LIMIT 1"), args![id]),
        PlaceListScope::Village(id) | PlaceListScope::Near(_, id) => tx.fetch_optional(sql!(Matter, "SELECT {m}, m.moved_at, p.name FROM matter m
                 JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
                 WHERE m.county_id = $1 AND COALESCE(m.before_photo_id, m.after_photo_id) IS NOT NULL AND m.merged_into IS NULL
                 AND m.number IS NOT NULL AND m.village_id = $2 ORDER BY m.moved_at DESC, m.id DESC LIMIT 1"), args![id]),
    }
}

/// A promise with the photos of its doorstep job.
pub struct PicturedPromise {
    pub promise: Promise,
    pub job_before: Option<FileId>,
    pub job_after: Option<FileId>,
}

impl FromRow for PicturedPromise {
    const TABLE: &'static str = "promise";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { promise: Promise::from_row(row)?, job_before: row.get()?, job_after: row.get()? })
    }
}

/// Lists the promises of up to twenty matters that have a photo, the last finished first.
///
/// It goes through the matters' key, so that PostgreSQL expects as many rows for any ids, and keeps one plan.
pub fn list_promises_with_photos(tx: &mut Tx<'_>, matters: &[MatterId]) -> Result<Vec<PicturedPromise>> {
    tx.fetch_all(
        sql!(
            Promise,
            "SELECT {p}, d.before_photo_id, d.after_photo_id FROM matter m CROSS JOIN promise p
             LEFT JOIN doorstep d ON d.county_id = p.county_id AND d.id = p.source_id
             WHERE m.county_id = $1 AND m.id IN ($2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13,
                 $14, $15, $16, $17, $18, $19, $20, $21)
                 AND p.county_id = $1 AND p.matter_id = m.id
                 AND COALESCE(p.photo_id, d.before_photo_id, d.after_photo_id) IS NOT NULL
             ORDER BY COALESCE(p.ended_on, '') DESC, p.id DESC LIMIT 200"
        ),
        &crate::pad_id_list::<MATTERS_PER_PHOTO_QUERY>(matters),
    )
}

/// Removes from a matter the picture and map point that staff published from one of its needs.
pub fn erase_picture_and_point_from_need(uow: &mut UnitOfWork<'_, '_>, need: &Need) -> Result<()> {
    if need.photo.is_none() && need.point.is_none() {
        return Ok(());
    }
    let living = uow.get(need.matter)?.merge_target_or_own_id();
    let matters: Vec<Matter> = uow.tx.fetch_all(
        sql!(Matter, "SELECT {} FROM matter WHERE county_id = $1 AND (id = $2 OR merged_into = $2) AND number IS NOT NULL LIMIT 500"),
        args![living],
    )?;
    for old in matters {
        let new = old.without_media_from_need(need);
        if new != old {
            for field in ["before", "point"] {
                erase_field_salt(uow.tx, EntityKind::Matter, old.id.uuid(), field)?;
            }
            uow.update(&new, AuditVerb::End)?;
        }
        if let (Some(picture), None) = (old.before, new.before) {
            files::delete(uow.tx, picture.file)?;
        }
    }
    Ok(())
}

/// How many matters one statement searches for photos: a home page's featured matters and its brands.
pub const MATTERS_PER_PHOTO_QUERY: usize = 20;
