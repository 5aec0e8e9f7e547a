//! Stores a project's construction diary: notes and their photos.

use crate::entity::{self, Entity, entity_table};
use crate::lifecycle::matter_parts::matter_sql;
use crate::lifecycle::picture::MATTERS_PER_PHOTO_QUERY;
use crate::{Result, RowWithExtraColumn, Tx, args, sql};
use civic::build::works::WorksDiaryNote;
use civic::id::{FileId, MatterId, ProjectId, WorksId};
use civic::time::Timestamp;
use uuid::Uuid;

entity_table! {
    WorksDiaryNote in "works", |row, one| {
        id: fixed,
        project: fixed "project_id",
        matter: fixed "matter_id",
        on: mutable "worked_on",
        line: fixed,
        progress: mutable,
        audio: mutable "audio_id",
        quality: mutable,
        safety: mutable,
        material: mutable,
        seen: mutable,
        // Photos have their own table and are loaded separately.
        photos: {} => Vec::new(),
        recorded_at: fixed,
    }
}

impl Entity for WorksDiaryNote {
    type Id = WorksId;

    /// Inserts the diary note. The file rows of its photos must already exist.
    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::insert(tx, self, &[])?;
        insert_photos(tx, self)
    }

    fn change(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::update(tx, self)?;
        tx.execute(sql!("DELETE FROM works_photo WHERE county_id = $1 AND works_id = $2"), args![self.id])?;
        insert_photos(tx, self)
    }

    fn load_children(self, tx: &mut Tx<'_>) -> Result<Self> {
        let rows: Vec<(FileId,)> = tx.fetch_all(
            sql!("SELECT file_id FROM works_photo WHERE county_id = $1 AND works_id = $2 ORDER BY position LIMIT 6"),
            args![self.id],
        )?;
        Ok(WorksDiaryNote { photos: rows.into_iter().map(|(file,)| file).collect(), ..self })
    }
}

fn insert_photos(tx: &mut Tx<'_>, note: &WorksDiaryNote) -> Result<()> {
    for (position, file) in (1_i64..).zip(&note.photos) {
        tx.execute(
            sql!("INSERT INTO works_photo (county_id, works_id, position, file_id) VALUES ($1, $2, $3, $4)"),
            args![note.id, position, *file],
        )?;
    }
    Ok(())
}

/// Lists up to `rows_max` notes of a project with their photos, latest first, starting after the cursor `before`.
pub fn list_by_project(
    tx: &mut Tx<'_>,
    project: ProjectId,
    before: Option<WorksId>,
    rows_max: u32,
) -> Result<Vec<WorksDiaryNote>> {
    let from: Option<(String, Uuid)> = match before {
        Some(id) => {
            tx.fetch_optional(sql!("SELECT worked_on, id FROM works WHERE county_id = $1 AND id = $2"), args![id])?
        }
        None => None,
    };
    let (day, id) = from.unwrap_or_else(|| ("9999-12-31".to_owned(), Uuid::from_u128(u128::MAX)));
    let mut notes: Vec<WorksDiaryNote> = tx.fetch_all(
        sql!(
            WorksDiaryNote,
            "SELECT {w} FROM works w WHERE w.county_id = $1 AND w.project_id = $2 AND (w.worked_on, w.id) < ($3, $4)
             ORDER BY w.worked_on DESC, w.id DESC LIMIT $5"
        ),
        args![project, day.as_str(), id, i64::from(rows_max)],
    )?;
    let (Some(first), Some(last)) = (notes.first().map(|one| one.on), notes.last().map(|one| one.on)) else {
        return Ok(notes);
    };
    let photos: Vec<(WorksId, FileId)> = tx.fetch_all(
        sql!(
            "SELECT p.works_id, p.file_id FROM works_photo p JOIN works w ON w.county_id = p.county_id AND w.id = p.works_id
             WHERE p.county_id = $1 AND w.project_id = $2 AND w.worked_on BETWEEN $3 AND $4
             ORDER BY p.works_id, p.position LIMIT 1000"
        ),
        args![project, last, first],
    )?;
    for note in &mut notes {
        note.photos = photos.iter().filter(|(of, _)| *of == note.id).map(|(_, file)| *file).collect();
    }
    Ok(notes)
}

/// The first and the latest note with a photo for each of up to twenty matters, oldest first. Each has only its first photo.
pub fn list_first_and_last_photo_notes(tx: &mut Tx<'_>, matters: &[MatterId]) -> Result<Vec<WorksDiaryNote>> {
    let rows: Vec<RowWithExtraColumn<WorksDiaryNote, FileId>> = tx.fetch_all(
        sql!(WorksDiaryNote, "SELECT {w}, (SELECT f.file_id FROM works_photo f WHERE f.county_id = $1 AND f.works_id = w.id ORDER BY f.position LIMIT 1)
             FROM works w WHERE w.county_id = $1 AND w.id IN (
                 SELECT (SELECT x.id FROM works x WHERE x.county_id = $1 AND x.matter_id = m.id
                     AND EXISTS (SELECT 1 FROM works_photo p WHERE p.county_id = $1 AND p.works_id = x.id) ORDER BY x.worked_on, x.id LIMIT 1)
                 FROM matter m WHERE m.county_id = $1 AND m.id IN ($2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13,
                     $14, $15, $16, $17, $18, $19, $20, $21)
                 UNION ALL SELECT (SELECT x.id FROM works x WHERE x.county_id = $1 AND x.matter_id = m.id
                     AND EXISTS (SELECT 1 FROM works_photo p WHERE p.county_id = $1 AND p.works_id = x.id) ORDER BY x.worked_on DESC, x.id DESC LIMIT 1)
                 FROM matter m WHERE m.county_id = $1 AND m.id IN ($2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13,
                     $14, $15, $16, $17, $18, $19, $20, $21))
             ORDER BY w.worked_on, w.id LIMIT 40"
        ),
        &crate::pad_id_list::<MATTERS_PER_PHOTO_QUERY>(matters),
    )?;
    Ok(rows.into_iter().map(|RowWithExtraColumn(note, file)| WorksDiaryNote { photos: vec![file], ..note }).collect())
}

/// Counts the notes per project, with the day of the last one, for the timeline of a matter and of the matters merged
/// into it.
pub fn count_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<(ProjectId, i64, civic::time::Day)>> {
    tx.fetch_by_matter(
        matter_sql!(
            "SELECT project_id, CAST(COUNT(*) AS BIGINT), MAX(worked_on) FROM works
             WHERE county_id = $1 AND matter_id = $2 GROUP BY project_id ORDER BY project_id LIMIT 50"
        ),
        matter,
        |has| has.diary_notes,
    )
}
