//! Queries for motions and their recusals.

use crate::entity::{self, Entity, entity_table};
use crate::lifecycle::matter_parts::matter_sql;
use crate::{Result, Tx, UnitOfWork, args, sql};
use civic::decide::motion::Motion;
use civic::id::{MatterId, MeetingId, MotionId};
use civic::record::AuditVerb;
use civic::time::Timestamp;
use civic::token::StrEnum;
use uuid::Uuid;

entity_table! {
    Motion in "motion", |row, one| {
        id: fixed,
        meeting: fixed "meeting_id",
        matter: fixed "matter_id",
        topic: fixed "topic_id",
        option: fixed "option_id",
        affair: fixed as token_or_none,
        item: fixed as token,
        ballot_mode: fixed as token,
        text: fixed,
        mover: fixed,
        seconder: fixed,
        amends: fixed "amends_motion_id",
        amended: mutable "amended_text",
        // Recusals are in their own table.
        recused: {} => Vec::new(),
        state: mutable as token,
        outcome: mutable as token_or_none,
        count: mutable "count_id",
        put_at: fixed,
        version: fixed,
    }
}

impl Entity for Motion {
    type Id = MotionId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, _: AuditVerb) -> Result<()> {
        crate::people::responsibility::refresh_adviser_tasks(uow.tx, self.matter)
    }

    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::insert(tx, self, &[])?;
        insert_recusals(tx, self)
    }

    fn change(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::update(tx, self)?;
        tx.execute(sql!("DELETE FROM motion_recusal WHERE county_id = $1 AND motion_id = $2"), args![self.id])?;
        insert_recusals(tx, self)
    }

    fn load_children(self, tx: &mut Tx<'_>) -> Result<Self> {
        let recused: Vec<(Uuid,)> = tx.fetch_all(
        sql!("SELECT unit_id FROM motion_recusal WHERE county_id = $1 AND motion_id = $2 ORDER BY unit_id LIMIT 30001"),
        args![self.id],
    )?;
        Ok(Motion { recused: recused.into_iter().map(|(unit,)| unit).collect(), ..self })
    }
}

fn attach_recusals(mut motions: Vec<Motion>, recusals: Vec<(MotionId, Uuid)>) -> Vec<Motion> {
    for (id, unit) in recusals {
        if let Some(motion) = motions.iter_mut().find(|motion| motion.id == id) {
            motion.recused.push(unit);
        }
    }
    motions
}

fn insert_recusals(tx: &mut Tx<'_>, motion: &Motion) -> Result<()> {
    for unit in &motion.recused {
        tx.execute(
            sql!("INSERT INTO motion_recusal (county_id, motion_id, unit_id) VALUES ($1, $2, $3)"),
            args![motion.id, *unit],
        )?;
    }
    Ok(())
}

/// Lists a meeting's motions in the order in which they were proposed. Runs two SQL statements.
pub fn list_by_meeting(tx: &mut Tx<'_>, meeting: MeetingId) -> Result<Vec<Motion>> {
    let motions = tx.fetch_all(
        sql!(Motion, "SELECT {} FROM motion WHERE county_id = $1 AND meeting_id = $2 ORDER BY id LIMIT 100"),
        args![meeting],
    )?;
    let recusals = tx.fetch_all(
        sql!(
            "SELECT u.motion_id, u.unit_id FROM motion_recusal u
                 JOIN motion o ON o.county_id = u.county_id AND o.id = u.motion_id
             WHERE u.county_id = $1 AND o.meeting_id = $2 ORDER BY u.motion_id, u.unit_id LIMIT 100000"
        ),
        args![meeting],
    )?;
    Ok(attach_recusals(motions, recusals))
}

/// Lists the motions about a matter or the matters merged into it, oldest first.
/// Get a motion by its id before you count or store it.
pub fn list_by_matter_without_recusals(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Motion>> {
    tx.fetch_by_matter(
        matter_sql!(Motion, "SELECT {} FROM motion WHERE county_id = $1 AND matter_id = $2 ORDER BY id LIMIT 500"),
        matter,
        |has| has.motions,
    )
}

/// Counts a meeting's motions that are neither counted nor withdrawn.
pub fn count_pending(tx: &mut Tx<'_>, meeting: MeetingId) -> Result<usize> {
    let n = tx.fetch_number(
        sql!("SELECT COUNT(*) FROM motion WHERE county_id = $1 AND meeting_id = $2 AND state = $3"),
        args![meeting, civic::decide::motion::MotionState::Put.as_str()],
    )?;
    Ok(usize::try_from(n).unwrap_or_default())
}
