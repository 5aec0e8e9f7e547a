//! Adds before/after pictures to matters about ponds and drains. The pictures were drawn for this project and show no
//! real place.

use super::DemoSummary;
use super::corpus::picture::{COVERED_DITCH, FLOODED_LANE, OPEN_POND, POND_WITH_RAILING};
use super::rng::SeededRng;
use super::timeline::Timeline;
use anyhow::Result;
use civic::id::FileId;
use civic::intake::need::Need;
use civic::lifecycle::matter::Matter;
use civic::lifecycle::picture::Picture;
use civic::people::standing::StaffRole;
use civic::record::{Actor, AuditVerb};
use civic::stage::StageState;
use civic::time::CountyTimeZone;
use store::files::{self, FileKind, FileRow, FileStore};
use store::intake::need;
use store::lifecycle::matter::{self, ListedMatter, PlaceListScope, ProgressFilter};
use store::lifecycle::picture;
use store::{Db, UnauditedWriteReason, UnitOfWork};

/// The hash and length of a file in the file store.
type StoredFile = ([u8; 32], i64);

/// Only this many of the most recently active matters are considered for pictures.
const MATTERS_WITH_PICTURES_MAX: u32 = 300;

pub(super) fn attach_before_and_after_pictures(
    db: &Db,
    folder: &FileStore,
    summary: &DemoSummary,
    seed: u64,
    when: &Timeline,
) -> Result<()> {
    let keep = |bytes: &[u8]| -> Result<StoredFile> { Ok((folder.save(bytes)?, i64::try_from(bytes.len())?)) };
    let pond = (keep(OPEN_POND)?, keep(POND_WITH_RAILING)?);
    let drain = (keep(FLOODED_LANE)?, keep(COVERED_DITCH)?);
    let (tour, now, today) = (summary.tour.number.clone(), when.now, when.today);

    db.write_blocking(summary.county, move |tx| {
        for line in matter::list_public(
            tx,
            PlaceListScope::County,
            ProgressFilter::Anywhere,
            None,
            None,
            MATTERS_WITH_PICTURES_MAX,
        )? {
            // The programme's works bring their own pictures.
            if line.matter.programme.is_some() {
                continue;
            }

            let draw = &mut SeededRng::new(!seed ^ line.matter.id.uuid().as_u64_pair().1);
            let uow = &mut UnitOfWork::new(tx, Actor::ANONYMOUS_OR_SYSTEM, now, today, draw);

            let says = |word: &str| line.matter.title.as_deref().is_some_and(|title| title.contains(word));
            let drains = ["排水沟", "积水", "盖板"].into_iter().any(says) && line.matter.number.as_ref() != Some(&tour);
            if let Some(pair) = (says("塘") && says("栏")).then_some(pond).or(drains.then_some(drain)) {
                set_matter_pictures(uow, &line, pair)?;
            }
        }
        Ok::<_, app::Error>(tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
    })
    .map_err(|error| anyhow::anyhow!("pictures: {error:?}"))?;
    Ok(())
}

fn insert_photo_file(uow: &mut UnitOfWork<'_, '_>, (digest, bytes_len): StoredFile) -> store::Result<FileId> {
    let file = FileRow {
        id: uow.new_id(),
        digest,
        media_type: "image/jpeg".to_owned(),
        bytes_len,
        kind: FileKind::Photo,
        created_at: uow.now,
    };
    files::insert(uow.tx, &file)?;
    Ok(file.id)
}

/// Sets the "before" picture as sent with the first need, and the "after" picture if the work is done.
fn set_matter_pictures(
    uow: &mut UnitOfWork<'_, '_>,
    line: &ListedMatter,
    (before, after): (StoredFile, StoredFile),
) -> store::Result<()> {
    let old = &line.matter;
    let Some(first) = need::list_created_with_matter(uow.tx, old.id)?.into_iter().find(|one| one.what.is_some()) else {
        return Ok(());
    };
    let first = Need { photo: Some(insert_photo_file(uow, before)?), ..first };
    uow.update(&first, AuditVerb::Change)?;
    // Backdate the write, so that the matter keeps its position in lists ordered by last activity.
    uow.now = line.moved_at.plus_millis(1).min(uow.now);
    uow.actor = Actor { account: first.owner, role: Some(StaffRole::Committee) };
    let before = Some(Picture { file: insert_photo_file(uow, before)?, on: first.raised, need: Some(first.id) });
    let after = (old.stages.build == StageState::Done).then(|| insert_photo_file(uow, after)).transpose()?;
    let after = after.map(|file| Picture { file, on: CountyTimeZone::china().local_day_of(uow.now), need: None });
    picture::update_pictures(uow, old, &Matter { before, after, ..old.clone() })
}
