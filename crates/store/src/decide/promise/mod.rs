//! Promises: their columns, those of a matter or a source, and their reminders.

pub mod list;
pub mod source;
pub(crate) mod waits;

use crate::kept::{self, Field, Kept, fixed, open};
use crate::{Deed, FromRow, Reader, Result, Tx, args, sql};
use civic::decide::promise::Promise;
use civic::decide::promise::source::Source;
use civic::id::{MatterId, ProgrammeId, PromiseId, ResidentId, TaskId};
use civic::record::Verb;
use civic::time::Timestamp;
use civic::token::Token;

impl FromRow for Promise {
    const TABLE: &'static str = "promise";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let one = Self {
            id: row.get()?,
            source: Source::of(row.token()?, row.get()?).ok_or_else(|| row.corrupt())?,
            matter: row.get()?,
            place: row.get()?,
            post: row.token()?,
            what: row.get()?,
            who: row.get()?,
            made: row.get()?,
            due: row.get()?,
            state: row.token()?,
            expected: row.get()?,
            note: row.get()?,
            photo: row.get()?,
            ended: row.get()?,
            disputed: row.get()?,
            version: row.get()?,
        };
        // A row on the wrong shelf would hide a late promise, so `verify` must stumble over it.
        let (shelf, day): (String, String) = (row.get()?, row.get()?);
        if shelf == list::shelf(&one) && day == list::shelf_day(&one) { Ok(one) } else { Err(row.corrupt()) }
    }
}

impl Kept for Promise {
    type Id = PromiseId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("source", |one| one.source.kind().as_str().into()),
        fixed("source_id", |one| one.source.id().into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("place_id", |one| one.place.into()),
        fixed("post", |one| one.post.as_str().into()),
        open("what", |one| one.what.as_str().into()),
        open("who_acts", |one| one.who.as_deref().into()),
        fixed("made_on", |one| one.made.into()),
        fixed("due_on", |one| one.due.into()),
        open("state", |one| one.state.as_str().into()),
        open("expected_on", |one| one.expected.into()),
        open("note", |one| one.note.as_deref().into()),
        open("photo_id", |one| one.photo.into()),
        open("ended_on", |one| one.ended.into()),
        open("disputed_on", |one| one.disputed.into()),
        fixed("version", |one| one.version.into()),
        open("shelf", |one| list::shelf(one).into()),
        open("shelf_on", |one| list::shelf_day(one).into()),
    ];
    const BESIDE: &[&str] = kept::LEVELS;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
    const MISPLACED: Option<&str> = kept::misplaced::<Self>();

    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        kept::insert_at(tx, self, self.place)
    }

    /// A new report replaces the old one's photo. No form could reach that file afterwards, so it goes now.
    fn change(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        let dropped = tx.get(self.id)?.photo.filter(|old| self.photo != Some(*old));
        kept::update(tx, self)?;
        dropped.map_or(Ok(()), |file| crate::files::remove(tx, file))
    }

    fn touch(&self, tx: &mut Tx<'_>) -> Result<()> {
        self.matter.map_or(Ok(()), |matter| waits::touch_raisers(tx, matter))
    }

    fn entail(&self, deed: &mut Deed<'_, '_>, _: Verb) -> Result<()> {
        source::follow_promise(deed, self)
    }
}

/// The promises of a matter and of those merged into it, oldest first. Void ones are among them.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Promise>> {
    tx.all(
        sql!(
            Promise,
            "SELECT {p} FROM promise p JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
             WHERE p.county_id = $1 AND (m.id = $2 OR m.merged_into = $2) ORDER BY p.made_on, p.id LIMIT 500"
        ),
        args![matter],
    )
}

/// The promise of a resolution, a point or a task.
pub fn of_source(tx: &mut Tx<'_>, source: Source) -> Result<Option<Promise>> {
    let Some(id) = source.id() else { return Ok(None) };
    tx.optional(sql!(Promise, "SELECT {} FROM promise WHERE county_id = $1 AND source_id = $2"), args![id])
}

/// The kept promises in matters that a resident raised by name, latest first. Show them to that resident only.
pub fn of_raiser(tx: &mut Tx<'_>, resident: ResidentId) -> Result<Vec<Promise>> {
    tx.all(
        sql!(
            Promise,
            "SELECT DISTINCT {p} FROM need n CROSS JOIN matter o CROSS JOIN matter m CROSS JOIN promise p
             WHERE n.county_id = $1 AND n.resident_id = $2 AND o.county_id = n.county_id AND o.id = n.matter_id
                 AND m.county_id = o.county_id AND (m.id = COALESCE(o.merged_into, o.id) OR m.merged_into = COALESCE(o.merged_into, o.id))
                 AND p.county_id = m.county_id AND p.matter_id = m.id AND p.state IN ('done', 'confirmed')
             ORDER BY p.ended_on DESC, p.id LIMIT 50"
        ),
        args![resident],
    )
}

/// The promises behind a resident's needs from the need `since` on, each with its need: open ones first, then the latest.
/// Show them to that resident only.
pub fn of_needs(
    tx: &mut Tx<'_>,
    resident: ResidentId,
    since: civic::id::NeedId,
) -> Result<Vec<crate::Beside<Promise, civic::id::NeedId>>> {
    tx.all(
        sql!(
            Promise,
            "SELECT {p}, n.id FROM need n CROSS JOIN matter o CROSS JOIN matter m CROSS JOIN promise p
             WHERE n.county_id = $1 AND n.resident_id = $2 AND n.id >= $3 AND o.county_id = n.county_id AND o.id = n.matter_id
                 AND m.county_id = o.county_id AND (m.id = COALESCE(o.merged_into, o.id) OR m.merged_into = COALESCE(o.merged_into, o.id))
                 AND p.county_id = m.county_id AND p.matter_id = m.id AND p.state <> 'void' AND COALESCE(p.ended_on, '9999') >= n.raised_on
             ORDER BY COALESCE(p.ended_on, '9999') DESC, p.shelf_on, p.id LIMIT 200"
        ),
        args![resident, since],
    )
}

/// The promise of each task of a programme.
pub fn of_programme(tx: &mut Tx<'_>, programme: ProgrammeId) -> Result<Vec<(TaskId, PromiseId)>> {
    tx.all(
        sql!(
            "SELECT t.id, p.id FROM task t JOIN promise p ON p.county_id = t.county_id AND p.source_id = t.id
             WHERE t.county_id = $1 AND t.programme_id = $2 ORDER BY t.due_on, t.id LIMIT 200"
        ),
        args![programme],
    )
}

/// Counts one reminder. It is a private write and makes no entry.
pub fn remind(tx: &mut Tx<'_>, promise: PromiseId) -> Result<()> {
    tx.change(
        sql!(
            "INSERT INTO promise_reminder (county_id, promise_id, reminders) VALUES ($1, $2, 1)
             ON CONFLICT (county_id, promise_id) DO UPDATE SET reminders = promise_reminder.reminders + 1"
        ),
        args![promise],
    )
}

/// The exact number of reminders. Pages pass it through [`civic::decide::promise::reminders_shown`].
pub fn reminders(tx: &mut Tx<'_>, promise: PromiseId) -> Result<i64> {
    tx.number(sql!("SELECT reminders FROM promise_reminder WHERE county_id = $1 AND promise_id = $2"), args![promise])
}
