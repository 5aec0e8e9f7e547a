//! The construction diary of the demo tour's flooded lane. Its two pictures were drawn for this demo and show no real
//! place.

use super::corpus::picture;
use super::matter_run::MatterSimulation;
use super::rng::SeededRng;
use super::sheet::StoredMedia;
use super::write_queue::{ExpectAllowed, WriteQueue};
use anyhow::{Context, Result};
use civic::build::project::Project;
use civic::build::works::{self, DiaryNoteForm};
use civic::record::AuditVerb;
use civic::revision::RevisablePageKind;
use civic::time::Day;
use store::UnitOfWork;
use store::files::{FileKind, FileStore};
use store::revision::{self, RevisableItemContent, RevisedPageRef, RevisionChange};

static DIARY_NOTES: [(&str, &[u8]); 2] =
    [("动工前，巷子里还积着水", picture::FLOODED_LANE), ("铺好了210米，天晴接着铺", picture::HALF_PAVED_LANE)];

/// The corrected text of the last note, and the reason for the correction.
const DIARY_NOTE_CORRECTION: (&str, &str) = ("铺好了120米，天晴接着铺", "数字写反了，巷子一共才180米");

/// Stores the pictures in the file folder.
pub(super) fn store_pictures(files: &FileStore) -> Result<Vec<StoredMedia>> {
    let mut kept = Vec::new();
    for (_, bytes) in DIARY_NOTES {
        kept.push(StoredMedia::from_digest(
            FileKind::Photo,
            files.save(bytes).context("the folder of files")?,
            "image/jpeg",
            bytes.len(),
        ));
    }
    Ok(kept)
}

/// Writes a diary note on each of `days`. It uses its own random generator, so it does not change the random values of
/// the other demo data.
pub(super) fn write_construction_diary(
    book: &mut WriteQueue,
    course: &MatterSimulation<'_>,
    project: &Project,
    days: [Day; 2],
) -> Result<()> {
    let common = std::mem::replace(&mut book.draw, SeededRng::new(project.id.uuid().as_u64_pair().1));
    let mut last = None;
    for (((progress, _), picture), day) in DIARY_NOTES.into_iter().zip(&course.world.pictures).zip(days) {
        let at = course.world.when.timestamp_capped_at_now(day, 18, 30).min(course.world.when.now);
        let form = DiaryNoteForm {
            on: Some(day),
            line: None,
            progress,
            quality: "",
            safety: "",
            material: "",
            seen: "监督小组两人",
            photos: 1,
        };
        let photos = vec![picture.queue_file_row(book, at)];
        let note = works::create_diary_note(project, &form, photos, (book.new_id(at), at, day))
            .allowed("a note with a picture")?;
        book.queue_insert(&note, AuditVerb::Create, course.committee_actor(), at);
        last = Some((note.id, at, day));
    }
    if let Some((note, at, day)) = last {
        let origin = RevisedPageRef { page: note.uuid(), place: project.place, matter: Some(project.matter) };
        let (actor, draw) = (course.committee_actor(), book.draw.fork_without_advancing());
        book.queue_unaudited_write(move |tx| {
            correct_diary_note(&mut UnitOfWork::new(tx, actor, at, day, &mut draw.clone()), origin)
        });
    }
    book.draw = common;
    Ok(())
}

/// Corrects a note's progress text, as the correction form does.
fn correct_diary_note(uow: &mut UnitOfWork<'_, '_>, origin: RevisedPageRef) -> store::Result<()> {
    let (text, reason) = DIARY_NOTE_CORRECTION;
    for item in revision::list_revisable_items(uow.tx, RevisablePageKind::Works, origin.page)? {
        if let RevisableItemContent::Text(part, _) = &item.content
            && part.field == "progress"
        {
            return item.apply_revision(uow, origin, &RevisionChange::Text(*part, text.to_owned()), reason);
        }
    }
    Err(store::Error::Missing)
}
