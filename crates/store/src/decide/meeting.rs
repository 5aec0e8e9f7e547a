//! Meetings, and by which matters they are found.

use super::matter::Within;
use crate::kept::{self, Field, Kept, fixed, open};
use crate::{FromRow, Reader, Result, Tx, args, sql, wait};
use civic::decide::matter::Matter;
use civic::decide::meeting::{Meeting, MeetingState, Sort};
use civic::decide::motion::Motion;
use civic::decide::point::Point;
use civic::id::{Id, MatterId, MeetingId, PlaceId};
use civic::record::{Entry, Facts};
use civic::time::{Day, Timestamp};
use civic::token::Token;
use uuid::Uuid;

impl FromRow for Meeting {
    const TABLE: &'static str = "meeting";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let (id, place, matters) = (row.get()?, row.get()?, matters(row)?);
        let (body, mode, form) = (row.token_or_none()?, row.token_or_none()?, row.token_or_none()?);
        let sort = Sort::from_parts(body, mode, form).ok_or_else(|| row.corrupt())?;
        Ok(Self {
            id,
            place,
            matters,
            sort,
            state: row.token()?,
            title: row.get()?,
            held_on: row.get()?,
            minute: row.int_or_none()?,
            venue: row.get()?,
            kept_by: row.get()?,
            recorder: row.get()?,
            on_paper: row.get()?,
            roll: row.get()?,
            reconvened_from: row.get()?,
            reason: row.get()?,
            opened_at: row.get()?,
            closed_at: row.get()?,
            caller: row.token_or_none()?,
            agreed: row.get()?,
            created_at: row.get()?,
            version: row.get()?,
        })
    }
}

impl Kept for Meeting {
    type Id = MeetingId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("place_id", |one| one.place.into()),
        open("matter_ids", |one| one.matters.iter().map(ToString::to_string).collect::<Vec<_>>().join(",").into()),
        fixed("body", |one| one.sort.body().map(Token::as_str).into()),
        fixed("mode", |one| one.sort.mode().map(Token::as_str).into()),
        fixed("form", |one| one.sort.form().map(Token::as_str).into()),
        open("state", |one| one.state.as_str().into()),
        fixed("title", |one| one.title.as_deref().into()),
        open("held_on", |one| one.held_on.into()),
        open("minute", |one| one.minute.into()),
        open("venue", |one| one.venue.as_deref().into()),
        open("kept_by", |one| one.kept_by.as_deref().into()),
        open("recorder", |one| one.recorder.as_deref().into()),
        open("on_paper", |one| one.on_paper.into()),
        open("roll_id", |one| one.roll.into()),
        fixed("reconvened_from_id", |one| one.reconvened_from.into()),
        open("reason", |one| one.reason.as_deref().into()),
        open("opened_at", |one| one.opened_at.into()),
        open("closed_at", |one| one.closed_at.into()),
        fixed("caller", |one| one.caller.map(Token::as_str).into()),
        open("agreed", |one| one.agreed.into()),
        fixed("created_at", |one| one.created_at.into()),
        fixed("version", |one| one.version.into()),
    ];
    const BESIDE: &[&str] = kept::LEVELS;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
    const MISPLACED: Option<&str> = kept::misplaced::<Self>();

    /// A second one that takes up the same failed meeting is a clash.
    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        kept::insert_at(tx, self, self.place)?;
        put_matters(tx, self)
    }

    fn change(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        kept::update(tx, self)?;
        tx.run(sql!("DELETE FROM meeting_matter WHERE county_id = $1 AND meeting_id = $2"), args![self.id])?;
        put_matters(tx, self)
    }

    /// A meeting filed under other matters than its row names reports none, so that the edit shows.
    fn facts_now(mut self, tx: &mut Tx<'_>, salts: kept::Salts<'_>) -> Result<Facts> {
        let hung: Vec<(MatterId,)> = tx.all(
        sql!(
            "SELECT matter_id FROM meeting_matter WHERE county_id = $1 AND meeting_id = $2 ORDER BY matter_id LIMIT 1000"
        ),
        args![self.id],
    )?;
        let mut own = self.matters.clone();
        own.sort_unstable();
        if !own.into_iter().eq(hung.into_iter().map(|(id,)| id)) {
            self.matters = Vec::new();
        }
        Ok(Entry::facts_again(&self, salts))
    }

    fn entail(&self, deed: &mut crate::Deed<'_, '_>, verb: civic::record::Verb) -> Result<()> {
        crate::decide::promise::source::follow_meeting(deed, self, verb)
    }

    fn touch(&self, tx: &mut Tx<'_>) -> Result<()> {
        wait::again_all::<Motion>(
            tx,
            sql!("SELECT id FROM motion WHERE county_id = $1 AND meeting_id = $2 LIMIT 10000"),
            self.id,
        )?;
        wait::again_all::<Point>(
            tx,
            sql!("SELECT id FROM point WHERE county_id = $1 AND meeting_id = $2 LIMIT 10000"),
            self.id,
        )
    }
}

fn put_matters(tx: &mut Tx<'_>, meeting: &Meeting) -> Result<()> {
    for matter in &meeting.matters {
        tx.run(
            sql!("INSERT INTO meeting_matter (county_id, meeting_id, matter_id) VALUES ($1, $2, $3)"),
            args![meeting.id, *matter],
        )?;
    }
    Ok(())
}

/// The next column as the ids of a meeting's matters.
pub(super) fn matters(row: &mut Reader<'_>) -> Result<Vec<MatterId>> {
    let text: String = row.get()?;
    let ids = text.split(',').filter(|id| !id.is_empty());
    ids.map(|id| Id::parse(id).ok_or_else(|| row.corrupt())).collect()
}

/// Holds on to a meeting being open while something is written into it (who came, a motion, a count). Several may write at the same
/// moment; whoever closes it at that moment finds that it changed and looks again.
pub fn while_open(tx: &mut Tx<'_>, id: MeetingId) -> Result<()> {
    tx.change(
        sql!("UPDATE meeting SET version = version + 1 WHERE county_id = $1 AND id = $2 AND state = $3"),
        args![id, MeetingState::Open.as_str()],
    )
}

/// The meeting that took up a failed one again, if one did.
pub fn successor(tx: &mut Tx<'_>, failed: MeetingId) -> Result<Option<Meeting>> {
    tx.optional(sql!(Meeting, "SELECT {} FROM meeting WHERE county_id = $1 AND reconvened_from_id = $2"), args![failed])
}

/// The meetings that hear a matter or one merged into it, in the order in which they were entered.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Meeting>> {
    tx.all(
        sql!(Meeting, "SELECT {} FROM meeting WHERE county_id = $1 AND id IN
                 (SELECT l.meeting_id FROM meeting_matter l JOIN matter m ON m.county_id = l.county_id AND m.id = l.matter_id
                  WHERE l.county_id = $1 AND (m.id = $2 OR m.merged_into = $2))
             ORDER BY id LIMIT 200"
        ),
        args![matter],
    )
}

/// The matters that a meeting hears, as they are now.
pub fn matters_of(tx: &mut Tx<'_>, id: MeetingId) -> Result<Vec<Matter>> {
    tx.all(
        sql!(
            Matter,
            "SELECT {m} FROM meeting_matter l JOIN matter m ON m.county_id = l.county_id AND m.id = l.matter_id
             WHERE l.county_id = $1 AND l.meeting_id = $2 ORDER BY m.id LIMIT 100"
        ),
        args![id],
    )
}

/// One line of a list of meetings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedMeeting {
    pub meeting: Meeting,
    pub place_name: String,
    /// The title of the first matter that it hears, where it hears one.
    pub matter_title: Option<String>,
}

impl FromRow for ListedMeeting {
    const TABLE: &'static str = "meeting";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self { meeting: Meeting::from_row(row)?, place_name: row.get()?, matter_title: row.get()? })
    }
}

/// Which meetings a list takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum When {
    /// Called for that day or later, or going on since it began; the next one first. Those put off have no day that holds.
    ToCome(Day),
    /// Over, put off, or called for a day before that one and never kept; the latest first.
    Past(Day),
}

/// Meetings of which people were told, after the line `after` (its day and id). Drafts are not among them, nor are meetings called off
/// before they had a day.
pub fn list(
    tx: &mut Tx<'_>,
    within: Within,
    when: When,
    after: Option<(Day, MeetingId)>,
    rows_max: u32,
) -> Result<Vec<ListedMeeting>> {
    let (first_day, first_id, today) = match when {
        When::ToCome(today) => (today.to_string(), Uuid::nil(), today),
        When::Past(today) => ("9999".to_owned(), Uuid::max(), today),
    };
    let (day, id) = after.map_or((first_day, first_id), |(day, id)| (day.to_string(), id.uuid()));
    let (convened, open) = (MeetingState::Convened.as_str(), MeetingState::Open.as_str());
    // A village and what lies in it is one index, the township and the county another.
    let (near, village, hamlet) = match within {
        Within::Village(village) => (true, village.uuid(), village.uuid()),
        Within::Near(hamlet, village) => (true, village.uuid(), hamlet.uuid()),
        Within::Township(_) | Within::County => (false, Uuid::nil(), Uuid::nil()),
    };
    let (whole, township) = match within {
        Within::Village(_) => (true, Uuid::nil()),
        Within::Near(..) => (false, Uuid::nil()),
        Within::Township(township) => (false, township.uuid()),
        Within::County => (true, Uuid::nil()),
    };
    match (when, near) {
        (When::ToCome(_), true) => tx.all(
            sql!(Meeting, "SELECT {e}, p.name, (SELECT MIN(m.title) FROM meeting_matter l JOIN matter m ON m.county_id = l.county_id AND m.id = l.matter_id
                      WHERE l.county_id = $1 AND l.meeting_id = e.id)
                 FROM meeting e JOIN place p ON p.county_id = e.county_id AND p.id = e.place_id
                 WHERE e.county_id = $1 AND e.village_id = $5 AND ($6 OR e.place_id IN ($5, $7)) AND e.held_on IS NOT NULL
                   AND e.state IN ('convened', 'open') AND (e.held_on, e.id) > ($2, $3)
                 ORDER BY e.held_on, e.id LIMIT $4"
            ),
            args![day, id, rows_max, village, whole, hamlet],
        ),
        (When::ToCome(_), false) => tx.all(
            sql!(Meeting, "SELECT {e}, p.name, (SELECT MIN(m.title) FROM meeting_matter l JOIN matter m ON m.county_id = l.county_id AND m.id = l.matter_id
                      WHERE l.county_id = $1 AND l.meeting_id = e.id)
                 FROM meeting e JOIN place p ON p.county_id = e.county_id AND p.id = e.place_id
                 WHERE e.county_id = $1 AND ($5 OR e.township_id = $6) AND e.held_on IS NOT NULL
                   AND e.state IN ('convened', 'open') AND (e.held_on, e.id) > ($2, $3)
                 ORDER BY e.held_on, e.id LIMIT $4"
            ),
            args![day, id, rows_max, whole, township],
        ),
        (When::Past(_), true) => tx.all(
            sql!(Meeting, "SELECT {e}, p.name, (SELECT MIN(m.title) FROM meeting_matter l JOIN matter m ON m.county_id = l.county_id AND m.id = l.matter_id
                      WHERE l.county_id = $1 AND l.meeting_id = e.id)
                 FROM meeting e JOIN place p ON p.county_id = e.county_id AND p.id = e.place_id
                 WHERE e.county_id = $1 AND e.village_id = $7 AND ($8 OR e.place_id IN ($7, $9)) AND e.held_on IS NOT NULL
                   AND e.state <> 'draft' AND (e.state NOT IN ($2, $3) OR e.held_on < $10) AND (e.held_on, e.id) < ($4, $5)
                 ORDER BY e.held_on DESC, e.id DESC LIMIT $6"
            ),
            args![convened, open, day, id, rows_max, village, whole, hamlet, today],
        ),
        (When::Past(_), false) if whole => tx.all(
            sql!(Meeting, "SELECT {e}, p.name, (SELECT MIN(m.title) FROM meeting_matter l JOIN matter m ON m.county_id = l.county_id AND m.id = l.matter_id
                      WHERE l.county_id = $1 AND l.meeting_id = e.id)
                 FROM meeting e JOIN place p ON p.county_id = e.county_id AND p.id = e.place_id
                 WHERE e.county_id = $1 AND e.held_on IS NOT NULL
                   AND e.state <> 'draft' AND (e.state NOT IN ($2, $3) OR e.held_on < $7) AND (e.held_on, e.id) < ($4, $5)
                 ORDER BY e.held_on DESC, e.id DESC LIMIT $6"
            ),
            args![convened, open, day, id, rows_max, today],
        ),
        (When::Past(_), false) => tx.all(
            sql!(Meeting, "SELECT {e}, p.name, (SELECT MIN(m.title) FROM meeting_matter l JOIN matter m ON m.county_id = l.county_id AND m.id = l.matter_id
                      WHERE l.county_id = $1 AND l.meeting_id = e.id)
                 FROM meeting e JOIN place p ON p.county_id = e.county_id AND p.id = e.place_id
                 WHERE e.county_id = $1 AND e.township_id = $8 AND e.held_on IS NOT NULL
                   AND e.state <> 'draft' AND (e.state NOT IN ($2, $3) OR e.held_on < $7) AND (e.held_on, e.id) < ($4, $5)
                 ORDER BY e.held_on DESC, e.id DESC LIMIT $6"
            ),
            args![convened, open, day, id, rows_max, today, township],
        ),
    }
}

/// Meetings of a village that are being prepared or were put off, for who prepares them.
pub fn in_hand(
    tx: &mut Tx<'_>,
    village: PlaceId,
    after: Option<MeetingId>,
    rows_max: u32,
) -> Result<Vec<ListedMeeting>> {
    tx.all(
        sql!(Meeting, "SELECT {e}, p.name, (SELECT MIN(m.title) FROM meeting_matter l JOIN matter m ON m.county_id = l.county_id AND m.id = l.matter_id
                  WHERE l.county_id = $1 AND l.meeting_id = e.id)
             FROM meeting e JOIN place p ON p.county_id = e.county_id AND p.id = e.place_id
             WHERE e.county_id = $1 AND e.village_id = $2 AND e.state IN ($5, $6) AND e.id > $3
             ORDER BY e.id LIMIT $4"
        ),
        args![
            village,
            after.map_or(Uuid::nil(), |id| id.uuid()),
            rows_max,
            MeetingState::Draft.as_str(),
            MeetingState::Postponed.as_str()
        ],
    )
}
