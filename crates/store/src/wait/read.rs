//! Reads pending tasks for residents' pages and for the background worker. Work lists are in
//! [`crate::lifecycle::work`].

use super::text;
use crate::lifecycle::status::read_optional_status;
use crate::people::place::read_short_name;
use crate::{Entity, FromRow, Result, RowReader, Tx, args, sql};
use civic::id::{AccountId, MatterId, OrganisationId, PlaceId, ResidentId};
use civic::lifecycle::status::MatterStatus;
use civic::money::Fen;
use civic::people::standing::StaffRole;
use civic::time::Day;
use civic::title::Title;
use civic::token::StrEnum;
use civic::wait::{PendingTaskKind, PendingTaskVisibility};
use uuid::Uuid;

/// A pending task as loaded for pages. `web::pending_task` provides its label, URL and button.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedPendingTask {
    /// Id of the entity. Do not expose it: needs, objections, questions and faults appear in public under an alias.
    pub id: Uuid,
    pub kind: PendingTaskKind,
    pub audience: PendingTaskVisibility,
    /// The responsible staff role; `None` for an opportunity to take part.
    pub role: Option<StaffRole>,
    /// The id in the URL of the task's page.
    pub of: Uuid,
    /// The task's deadline, or the day of an event.
    pub due: Option<Day>,
    pub since: Option<Day>,
    /// The title of the project, vote, meeting, facility or announcement.
    pub title: Option<Title>,
    pub about: Option<String>,
    pub amount: Option<Fen>,
    pub urgent: bool,
    pub barred: Option<AccountId>,
    /// Who does the work, where a referral, a promise or a resolution names somebody.
    pub office: Option<String>,
    /// The public number of the task's matter, or of the matter that it was merged into.
    pub number: Option<String>,
    pub matter_title: Option<Title>,
    pub is_small_matter: bool,
    pub matter_status: Option<MatterStatus>,
    pub place_name: String,
    /// The division code of the task's place. A hamlet's code is its village's code, a hyphen and its own suffix.
    pub place_code: String,
    /// The entity's place and its ancestors, innermost first.
    pub path: Vec<PlaceId>,
    /// Whether the user or their household took part. Only `list_for_home_page` computes it, and it is not stored.
    pub took_part: bool,
}

impl ListedPendingTask {
    /// Whether this is a staff task whose deadline has passed.
    pub fn is_overdue(&self, today: Day) -> bool {
        self.role.is_some() && self.due.is_some_and(|due| due < today)
    }
}

impl FromRow for ListedPendingTask {
    const TABLE: &'static str = "wait";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let mut one = Self {
            id: row.get()?,
            kind: row.get_enum()?,
            audience: row.get_enum()?,
            role: row.get_enum_or_none()?,
            of: row.get()?,
            due: row.get()?,
            since: row.get()?,
            title: row.get_title_or_none()?,
            about: row.get()?,
            amount: row.get()?,
            urgent: row.get()?,
            barred: row.get()?,
            office: row.get()?,
            number: row.get()?,
            matter_title: row.get_title_or_none()?,
            is_small_matter: row.get()?,
            matter_status: read_optional_status(row)?,
            place_name: read_short_name(row)?,
            place_code: row.get()?,
            path: [row.get::<Option<PlaceId>>()?, row.get()?, row.get()?, row.get()?].into_iter().flatten().collect(),
            took_part: row.get()?,
        };
        one.path.dedup();
        Ok(one)
    }
}

/// Loads all pending tasks for a home page in one statement, nearest day first:
/// - up to 60 opportunities to take part: of `place`, its ancestors, a village's hamlets, and `resident` or their
///   household;
/// - up to 30 public staff tasks with a deadline, in that village or hamlet.
///
/// For a resident, pass their own hamlet. A full roster shift is shown only to the people signed up for it.
pub fn list_for_home_page(
    tx: &mut Tx<'_>,
    place: PlaceId,
    resident: Option<ResidentId>,
    today: Day,
) -> Result<Vec<ListedPendingTask>> {
    tx.fetch_all(text::HOME_PAGE_TASKS_SQL, args![today, place, resident])
}

/// Like `list_for_home_page`, for an anonymous visitor or a notice board.
pub fn list_by_place(tx: &mut Tx<'_>, place: PlaceId, today: Day) -> Result<Vec<ListedPendingTask>> {
    list_for_home_page(tx, place, None, today)
}

/// Up to 100 public opportunities and duties of a public matter and the matters merged into it, nearest day first.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId, today: Day) -> Result<Vec<ListedPendingTask>> {
    tx.fetch_all(text::MATTER_TASKS_SQL, args![today, matter])
}

/// Up to 100 duties about one thing, of every audience, nearest day first.
pub fn list_by_thing(
    tx: &mut Tx<'_>,
    id: Uuid,
    matter: Option<MatterId>,
    today: Day,
) -> Result<Vec<ListedPendingTask>> {
    tx.fetch_all(text::THING_TASKS_SQL, args![today, id, matter])
}

/// Lists an organisation's pending tasks, urgent ones first and then by deadline. `account` adds the user's texts that
/// moderation is holding back. `after` is the cursor: urgency, deadline and id of the previous page's last row.
pub fn list_by_organisation(
    tx: &mut Tx<'_>,
    (organisation, account): (OrganisationId, AccountId),
    today: Day,
    after: Option<(bool, Option<Day>, Uuid)>,
    rows_max: u32,
) -> Result<Vec<ListedPendingTask>> {
    let (usual, due, id) = after.map_or((false, String::new(), Uuid::nil()), |(urgent, due, id)| {
        (!urgent, due.map_or_else(|| super::MAX_DATE_SENTINEL.to_owned(), |day| day.to_string()), id)
    });
    tx.fetch_all(text::ORGANISATION_TASKS_SQL, args![today, organisation, account, usual, due, id, rows_max])
}

/// Ids of up to 500 entities of type `K` that the background worker must move to their next state, oldest first.
pub fn list_due_for_background_worker<K: Entity<Id: From<Uuid>>>(tx: &mut Tx<'_>, today: Day) -> Result<Vec<K::Id>> {
    let rows: Vec<(Uuid,)> = tx.fetch_all(
        sql!("SELECT noun_id FROM wait WHERE county_id = $1 AND kind = 'sweep' AND noun = $2 AND from_on <= $3 ORDER BY from_on LIMIT 500"),
        args![K::NOUN.as_str(), today],
    )?;
    Ok(rows.into_iter().map(|(id,)| id.into()).collect())
}

/// Counts of pending staff tasks for one village, township or county.
pub(crate) struct PendingStaffTaskCounts {
    pub(crate) village: Option<PlaceId>,
    pub(crate) township: Option<PlaceId>,
    /// Whether these are needs that are not public yet.
    pub(crate) unsorted: bool,
    pub(crate) all: i64,
    pub(crate) late: i64,
}

impl FromRow for PendingStaffTaskCounts {
    const TABLE: &'static str = "wait";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { village: row.get()?, township: row.get()?, unsorted: row.get()?, all: row.get()?, late: row.get()? })
    }
}

/// Counts a county's pending staff tasks by place. Drafts, private cases and complaints are left out.
pub(crate) fn count_pending_staff_tasks(tx: &mut Tx<'_>, today: Day) -> Result<Vec<PendingStaffTaskCounts>> {
    tx.fetch_all(text::PENDING_TASK_COUNTS_SQL, args![today])
}
