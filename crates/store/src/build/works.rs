//! The works diary: notes and their photos.

use crate::kept::{self, Field, Kept, fixed, open};
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::build::works::Works;
use civic::id::{FileId, MatterId, ProjectId, WorksId};
use civic::time::Timestamp;
use uuid::Uuid;

impl FromRow for Works {
    const TABLE: &'static str = "works";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            project: row.get()?,
            matter: row.get()?,
            on: row.get()?,
            line: row.get()?,
            progress: row.get()?,
            audio: row.get()?,
            quality: row.get()?,
            safety: row.get()?,
            material: row.get()?,
            seen: row.get()?,
            // Photos stand in their own table.
            photos: Vec::new(),
            recorded_at: row.get()?,
        })
    }
}

impl Kept for Works {
    type Id = WorksId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("project_id", |one| one.project.into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("worked_on", |one| one.on.into()),
        fixed("line", |one| one.line.into()),
        open("progress", |one| one.progress.as_str().into()),
        open("audio_id", |one| one.audio.into()),
        open("quality", |one| one.quality.as_deref().into()),
        open("safety", |one| one.safety.as_deref().into()),
        open("material", |one| one.material.as_deref().into()),
        open("seen", |one| one.seen.as_deref().into()),
        fixed("recorded_at", |one| one.recorded_at.into()),
    ];

    /// The rows of its photos are written already ([`crate::files::put`]).
    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        kept::insert(tx, self, &[])?;
        put_photos(tx, self)
    }

    fn change(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        kept::update(tx, self)?;
        tx.run(sql!("DELETE FROM works_photo WHERE county_id = $1 AND works_id = $2"), args![self.id])?;
        put_photos(tx, self)
    }

    fn whole(self, tx: &mut Tx<'_>) -> Result<Self> {
        let rows: Vec<(FileId,)> = tx.all(
            sql!("SELECT file_id FROM works_photo WHERE county_id = $1 AND works_id = $2 ORDER BY position LIMIT 6"),
            args![self.id],
        )?;
        Ok(Works { photos: rows.into_iter().map(|(file,)| file).collect(), ..self })
    }
}

fn put_photos(tx: &mut Tx<'_>, note: &Works) -> Result<()> {
    for (position, file) in (1_i64..).zip(&note.photos) {
        tx.run(
            sql!("INSERT INTO works_photo (county_id, works_id, position, file_id) VALUES ($1, $2, $3, $4)"),
            args![note.id, position, *file],
        )?;
    }
    Ok(())
}

/// The latest `rows_max` notes of a project before (day, note), latest first, with their photos.
pub fn of_project(tx: &mut Tx<'_>, project: ProjectId, before: Option<WorksId>, rows_max: u32) -> Result<Vec<Works>> {
    let from: Option<(String, Uuid)> = match before {
        Some(id) => tx.optional(sql!("SELECT worked_on, id FROM works WHERE county_id = $1 AND id = $2"), args![id])?,
        None => None,
    };
    let (day, id) = from.unwrap_or_else(|| ("9999-12-31".to_owned(), Uuid::from_u128(u128::MAX)));
    let mut notes: Vec<Works> = tx.all(
        sql!(
            Works,
            "SELECT {w} FROM works w WHERE w.county_id = $1 AND w.project_id = $2 AND (w.worked_on, w.id) < ($3, $4)
             ORDER BY w.worked_on DESC, w.id DESC LIMIT $5"
        ),
        args![project, day.as_str(), id, i64::from(rows_max)],
    )?;
    let (Some(first), Some(last)) = (notes.first().map(|one| one.on), notes.last().map(|one| one.on)) else {
        return Ok(notes);
    };
    let photos: Vec<(WorksId, FileId)> = tx.all(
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

/// The first and the latest note with a photo for each of up to six matters, oldest first. `photos` stays empty.
pub fn pictured(tx: &mut Tx<'_>, matters: &[MatterId]) -> Result<Vec<Works>> {
    let nth = |n: usize| matters.get(n).copied();
    tx.all(
        sql!(Works, "SELECT {w} FROM works w WHERE w.county_id = $1 AND w.id IN (
                 SELECT (SELECT x.id FROM works x WHERE x.county_id = $1 AND x.matter_id = m.id
                     AND EXISTS (SELECT 1 FROM works_photo p WHERE p.county_id = $1 AND p.works_id = x.id) ORDER BY x.worked_on, x.id LIMIT 1)
                 FROM matter m WHERE m.county_id = $1 AND m.id IN ($2, $3, $4, $5, $6, $7)
                 UNION ALL SELECT (SELECT x.id FROM works x WHERE x.county_id = $1 AND x.matter_id = m.id
                     AND EXISTS (SELECT 1 FROM works_photo p WHERE p.county_id = $1 AND p.works_id = x.id) ORDER BY x.worked_on DESC, x.id DESC LIMIT 1)
                 FROM matter m WHERE m.county_id = $1 AND m.id IN ($2, $3, $4, $5, $6, $7))
             ORDER BY w.worked_on, w.id LIMIT 12"
        ),
        args![nth(0), nth(1), nth(2), nth(3), nth(4), nth(5)],
    )
}

/// How many notes the projects of a matter and of those merged into it have, each with its last day: for its chain.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<(ProjectId, i64, civic::time::Day)>> {
    tx.all(
        sql!(
            "SELECT w.project_id, CAST(COUNT(*) AS BIGINT), MAX(w.worked_on) FROM works w
             JOIN matter m ON m.county_id = w.county_id AND m.id = w.matter_id
             WHERE w.county_id = $1 AND (m.id = $2 OR m.merged_into = $2) GROUP BY w.project_id ORDER BY w.project_id LIMIT 50"
        ),
        args![matter],
    )
}
