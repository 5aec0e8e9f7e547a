//! Queries for meetings and their links to matters.

use crate::entity::{self, Entity, entity_table};
use crate::lifecycle::matter::PlaceListScope;
use crate::lifecycle::matter_parts::matter_sql;
use crate::{FromRow, Result, RowReader, Tx, args, sql, wait};
use civic::decide::meeting::{Meeting, MeetingKind, MeetingState};
use civic::decide::motion::Motion;
use civic::decide::panel::PanelSitting;
use civic::decide::point::DiscussionPoint;
use civic::id::{Id, MatterId, MeetingId, PanelId, PlaceId};
use civic::lifecycle::matter::Matter;
use civic::people::place::shorten_place_name;
use civic::record::{AuditEntry, AuditFields, AuditVerb};
use civic::time::{Day, Timestamp};
use civic::token::StrEnum;
use uuid::Uuid;

entity_table! {
    Meeting in "meeting", |row, one| {
        id: fixed,
        place: mutable "place_id",
        matters: mutable "matter_ids" as matter_ids,
        sort: {
            body: fixed as token_or_none = one.sort.deciding_body().map(StrEnum::as_str),
            mode: fixed as token_or_none = one.sort.counting_mode().map(StrEnum::as_str),
            form: fixed as token_or_none = one.sort.informal_format().map(StrEnum::as_str),
        } => MeetingKind::from_parts(body, mode, form).ok_or_else(|| row.corrupt_error())?,
        state: mutable as token,
        title: mutable,
        held_on: mutable,
        minute: mutable as int_or_none,
        venue: mutable,
        kept_by: mutable,
        recorder: mutable,
        on_paper: mutable,
        roll: mutable "roll_id",
        reconvened_from: fixed "reconvened_from_id",
        reason: mutable,
        opened_at: mutable,
        closed_at: mutable,
        caller: fixed as token_or_none,
        agreed: mutable,
        created_at: fixed,
        version: fixed,
        panel: {
            panel_id: fixed -> Option<PanelId> = one.panel.map(|it| it.panel),
            panel_villagers: fixed as int_or_none = one.panel.map(|it| it.villagers),
            panel_delegates: fixed as int_or_none = one.panel.map(|it| it.delegates),
        } => panel_id.and_then(|panel| Some(PanelSitting { panel, villagers: panel_villagers?, delegates: panel_delegates? })),
        organisation: fixed "organisation_id",
        form_name: mutable,
    }
}

impl Entity for Meeting {
    type Id = MeetingId;
    const BESIDE: &[&str] = entity::TOWNSHIP_AND_VILLAGE_COLUMNS;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
    const MISPLACED: Option<&str> = entity::wrong_place_ids_query::<Self>();

    /// Inserts the meeting. Reconvening the same failed meeting twice fails with a conflict error.
    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::insert_with_township_and_village(tx, self, self.place)?;
        insert_matter_links(tx, self)
    }

    fn change(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::update(tx, self)?;
        tx.execute(sql!("DELETE FROM meeting_matter WHERE county_id = $1 AND meeting_id = $2"), args![self.id])?;
        insert_matter_links(tx, self)
    }

    /// Recomputes the meeting's audit log fields. Reports no matters if the `meeting_matter` table disagrees with the
    /// meeting's own list, so that verification detects the edit.
    fn facts_now(mut self, tx: &mut Tx<'_>, salts: entity::SaltLookup<'_>) -> Result<AuditFields> {
        let hung: Vec<(MatterId,)> = tx.fetch_all(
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
        Ok(AuditEntry::recompute_audit_fields(&self, salts))
    }

    fn cascade(&self, uow: &mut crate::UnitOfWork<'_, '_>, verb: civic::record::AuditVerb) -> Result<()> {
        self.panel.iter().try_for_each(|sitting| wait::refresh_pending_tasks(uow.tx, sitting.panel))?;
        wait::refresh_child_pending_tasks::<Motion>(
            uow.tx,
            sql!("SELECT id FROM motion WHERE county_id = $1 AND meeting_id = $2 LIMIT 10000"),
            self.id,
        )?;
        wait::refresh_child_pending_tasks::<DiscussionPoint>(
            uow.tx,
            sql!("SELECT id FROM point WHERE county_id = $1 AND meeting_id = $2 LIMIT 10000"),
            self.id,
        )?;

        crate::intake::proposal::sync_petitions_with_meeting(uow, self)?;
        crate::decide::promise::source::sync_promise_with_meeting(uow, self, verb)?;

        if let Some(host) = self.organisation.filter(|_| self.state == MeetingState::Closed) {
            crate::people::organisation::mark_active(uow, host)?;
        }

        if matches!(verb, AuditVerb::Create | AuditVerb::Close) && civic::decide::talk::should_advance_matters(self) {
            for matter in &self.matters {
                uow.follow_matter(*matter, Matter::mark_discussed)?;

                let living = crate::lifecycle::matter::get_following_merge(uow.tx, *matter)?;
                uow.touch_matter_last_activity(living.id)?;
            }
        }
        Ok(())
    }
}

fn insert_matter_links(tx: &mut Tx<'_>, meeting: &Meeting) -> Result<()> {
    for matter in &meeting.matters {
        tx.execute(
            sql!("INSERT INTO meeting_matter (county_id, meeting_id, matter_id) VALUES ($1, $2, $3)"),
            args![meeting.id, *matter],
        )?;
    }
    Ok(())
}

/// Reads the next column as a comma-separated list of matter ids.
pub(crate) fn read_matter_ids(row: &mut RowReader<'_>) -> Result<Vec<MatterId>> {
    let text: String = row.get()?;
    let ids = text.split(',').filter(|id| !id.is_empty());
    ids.map(|id| Id::parse(id).ok_or_else(|| row.corrupt_error())).collect()
}

/// Ensures that the meeting is still open while an attendance, motion or count is written. It increments the version,
/// so concurrent writers succeed but a concurrent close sees the change and retries.
pub fn lock_meeting_if_open(tx: &mut Tx<'_>, id: MeetingId) -> Result<()> {
    tx.execute_one(
        sql!("UPDATE meeting SET version = version + 1 WHERE county_id = $1 AND id = $2 AND state = $3"),
        args![id, MeetingState::Open.as_str()],
    )
}

/// Finds the meeting that reconvened a failed one.
pub fn find_reconvened_meeting(tx: &mut Tx<'_>, failed: MeetingId) -> Result<Option<Meeting>> {
    tx.fetch_optional(
        sql!(Meeting, "SELECT {} FROM meeting WHERE county_id = $1 AND reconvened_from_id = $2"),
        args![failed],
    )
}

/// Lists the meetings about a matter or the matters merged into it, in creation order.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Meeting>> {
    tx.fetch_by_matter(
        matter_sql!(
            Meeting,
            "SELECT {} FROM meeting WHERE county_id = $1 AND id IN
                 (SELECT l.meeting_id FROM meeting_matter l
                  WHERE l.county_id = $1 AND l.matter_id = $2)
             ORDER BY id LIMIT 200"
        ),
        matter,
        |has| has.meetings,
    )
}

pub fn list_agenda_matters(tx: &mut Tx<'_>, id: MeetingId) -> Result<Vec<Matter>> {
    tx.fetch_all(
        sql!(
            Matter,
            "SELECT {m} FROM meeting_matter l JOIN matter m ON m.county_id = l.county_id AND m.id = l.matter_id
             WHERE l.county_id = $1 AND l.meeting_id = $2 ORDER BY m.id LIMIT 100"
        ),
        args![id],
    )
}

/// One row of a list of meetings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedMeeting {
    pub meeting: Meeting,
    pub place_name: String,
    /// The title of one agenda matter (the first in sort order), if any.
    pub matter_title: Option<String>,
    pub official_place_name: String,
}

impl FromRow for ListedMeeting {
    const TABLE: &'static str = "meeting";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let official: String;
        Ok(Self {
            meeting: Meeting::from_row(row)?,
            place_name: {
                official = row.get()?;
                shorten_place_name(&official)
            },
            official_place_name: official,
            matter_title: row.get()?,
        })
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UpcomingOrPastFilter {
    /// Convened or open meetings from this day on, soonest first. Excludes postponed ones, which have no valid date.
    ToCome(Day),
    /// Meetings that are over or postponed, or were scheduled before this day and never recorded; latest first.
    Past(Day),
}

/// Lists announced meetings, starting after the cursor `after`. Excludes drafts and meetings cancelled before they had
/// a date.
pub fn list_announced(
    tx: &mut Tx<'_>,
    within: PlaceListScope,
    when: UpcomingOrPastFilter,
    after: Option<(Day, MeetingId)>,
    rows_max: u32,
) -> Result<Vec<ListedMeeting>> {
    let (first_day, first_id, today) = match when {
        UpcomingOrPastFilter::ToCome(today) => (today.to_string(), Uuid::nil(), today),
        UpcomingOrPastFilter::Past(today) => ("9999".to_owned(), Uuid::max(), today),
    };
    let (day, id) = after.map_or((first_day, first_id), |(day, id)| (day.to_string(), id.uuid()));
    let (convened, open) = (MeetingState::Convened.as_str(), MeetingState::Open.as_str());
    // Villages and hamlets use one index, townships and the county another.
    let (near, village, hamlet) = match within {
        PlaceListScope::Village(village) => (true, village.uuid(), village.uuid()),
        PlaceListScope::Near(hamlet, village) => (true, village.uuid(), hamlet.uuid()),
        PlaceListScope::Township(_) | PlaceListScope::County => (false, Uuid::nil(), Uuid::nil()),
    };
    let (whole, township) = match within {
        PlaceListScope::Village(_) => (true, Uuid::nil()),
        PlaceListScope::Near(..) => (false, Uuid::nil()),
        PlaceListScope::Township(township) => (false, township.uuid()),
        PlaceListScope::County => (true, Uuid::nil()),
    };
    match (when, near) {
        (UpcomingOrPastFilter::ToCome(_), true) => tx.fetch_all(
            sql!(Meeting, "SELECT {e}, p.name, (SELECT MIN(m.title) FROM meeting_matter l JOIN matter m ON m.county_id = l.county_id AND m.id = l.matter_id
                      WHERE l.county_id = $1 AND l.meeting_id = e.id)
                 FROM meeting e JOIN place p ON p.county_id = e.county_id AND p.id = e.place_id
                 WHERE e.county_id = $1 AND e.village_id = $5 AND ($6 OR e.place_id IN ($5, $7)
                     OR e.place_id IN (SELECT o.id FROM place o WHERE o.county_id = $1 AND o.village_id = $5 AND o.became_id IN ($5, $7)))
                 AND e.held_on IS NOT NULL
                   AND e.state IN ('convened', 'open') AND (e.held_on, e.id) > ($2, $3)
                 ORDER BY e.held_on, e.id LIMIT $4"
            ),
            args![day, id, rows_max, village, whole, hamlet],
        ),
        (UpcomingOrPastFilter::ToCome(_), false) => tx.fetch_all(
            sql!(Meeting, "SELECT {e}, p.name, (SELECT MIN(m.title) FROM meeting_matter l JOIN matter m ON m.county_id = l.county_id AND m.id = l.matter_id
                      WHERE l.county_id = $1 AND l.meeting_id = e.id)
                 FROM meeting e JOIN place p ON p.county_id = e.county_id AND p.id = e.place_id
                 WHERE e.county_id = $1 AND ($5 OR e.township_id = $6) AND e.held_on IS NOT NULL
                   AND e.state IN ('convened', 'open') AND (e.held_on, e.id) > ($2, $3)
                 ORDER BY e.held_on, e.id LIMIT $4"
            ),
            args![day, id, rows_max, whole, township],
        ),
        (UpcomingOrPastFilter::Past(_), true) => tx.fetch_all(
            sql!(Meeting, "SELECT {e}, p.name, (SELECT MIN(m.title) FROM meeting_matter l JOIN matter m ON m.county_id = l.county_id AND m.id = l.matter_id
                      WHERE l.county_id = $1 AND l.meeting_id = e.id)
                 FROM meeting e JOIN place p ON p.county_id = e.county_id AND p.id = e.place_id
                 WHERE e.county_id = $1 AND e.village_id = $7 AND ($8 OR e.place_id IN ($7, $9)
                     OR e.place_id IN (SELECT o.id FROM place o WHERE o.county_id = $1 AND o.village_id = $7 AND o.became_id IN ($7, $9)))
                 AND e.held_on IS NOT NULL
                   AND e.state <> 'draft' AND (e.state NOT IN ($2, $3) OR e.held_on < $10) AND (e.held_on, e.id) < ($4, $5)
                 ORDER BY e.held_on DESC, e.id DESC LIMIT $6"
            ),
            args![convened, open, day, id, rows_max, village, whole, hamlet, today],
        ),
        (UpcomingOrPastFilter::Past(_), false) if whole => tx.fetch_all(
            sql!(Meeting, "SELECT {e}, p.name, (SELECT MIN(m.title) FROM meeting_matter l JOIN matter m ON m.county_id = l.county_id AND m.id = l.matter_id
                      WHERE l.county_id = $1 AND l.meeting_id = e.id)
                 FROM meeting e JOIN place p ON p.county_id = e.county_id AND p.id = e.place_id
                 WHERE e.county_id = $1 AND e.held_on IS NOT NULL
                   AND e.state <> 'draft' AND (e.state NOT IN ($2, $3) OR e.held_on < $7) AND (e.held_on, e.id) < ($4, $5)
                 ORDER BY e.held_on DESC, e.id DESC LIMIT $6"
            ),
            args![convened, open, day, id, rows_max, today],
        ),
        (UpcomingOrPastFilter::Past(_), false) => tx.fetch_all(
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

/// Lists a village's draft and postponed meetings, for their organisers.
pub fn list_draft_and_postponed(
    tx: &mut Tx<'_>,
    village: PlaceId,
    after: Option<MeetingId>,
    rows_max: u32,
) -> Result<Vec<ListedMeeting>> {
    tx.fetch_all(
        sql!(Meeting, "SELECT {e}, p.name, (SELECT MIN(m.title) FROM meeting_matter l JOIN matter m ON m.county_id = l.county_id AND m.id = l.matter_id
                  WHERE l.county_id = $1 AND l.meeting_id = e.id)
             FROM place p CROSS JOIN meeting e
             WHERE p.county_id = $1 AND p.village_id = $2 AND e.county_id = $1 AND e.place_id = p.id AND e.state IN ($5, $6) AND e.id > $3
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

/// The public numbers of the matters on a meeting's agenda.
pub fn list_matter_numbers(tx: &mut Tx<'_>, meeting: MeetingId) -> Result<Vec<(String,)>> {
    tx.fetch_all(
        sql!(
            "SELECT m.number FROM meeting_matter a JOIN matter m ON m.county_id = a.county_id AND m.id = a.matter_id
             WHERE a.county_id = $1 AND a.meeting_id = $2 AND m.number IS NOT NULL ORDER BY m.number LIMIT 100"
        ),
        args![meeting],
    )
}
