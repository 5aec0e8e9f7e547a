//! Hand-overs, and the rows that they pass on.

use crate::entity::{Entity, entity_table};
use crate::{EntityKey, FromRow, Result, RowReader, Tx, args, sql};
use civic::decide::promise::Promise;
use civic::id::{
    AnnouncementId, BaseId, HandOverId, HouseholdId, IdeaId, MatterId, MembershipId, NeedId, OrganisationId, PlaceId,
    PromiseId, TaskId,
};
use civic::intake::idea::IdeaLinks;
use civic::intake::need::Need;
use civic::lifecycle::matter::Matter;
use civic::manage::facility::Facility;
use civic::money::Fen;
use civic::people::hand_over::{HandOver, HandOverPapers};
use civic::people::household::Household;
use civic::people::membership::Membership;
use civic::people::organisation::Organisation;
use civic::people::practice_base::PracticeBase;
use civic::programme::announcement::Announcement;
use civic::programme::work_plan::Task;
use civic::time::Day;
use civic::wait::PendingTaskKind;
use uuid::Uuid;

entity_table! {
    HandOver in "hand_over", |row, one| {
        id: fixed,
        kind: fixed as token,
        place: fixed "place_id",
        giver: fixed,
        successor: fixed,
        papers: {
            day: mutable "handed_on" = one.papers.day,
            document: fixed = one.papers.document.as_str(),
            consent: fixed = one.papers.consent.as_deref(),
        } => HandOverPapers { day, document, consent },
        list: mutable,
        remark: mutable,
        progress: mutable as token,
    }
}

impl Entity for HandOver {
    type Id = HandOverId;
}

/// Lists the latest hand-overs of a place, and of a village's hamlets.
pub fn list_by_place(tx: &mut Tx<'_>, place: PlaceId) -> Result<Vec<HandOver>> {
    tx.fetch_all(sql!(HandOver, "SELECT {} FROM hand_over WHERE county_id = $1 AND place_id IN
             (SELECT p.id FROM place p WHERE p.county_id = $1 AND (p.id = $2 OR p.village_id = $2)) ORDER BY id DESC LIMIT 500"), args![place])
}

/// A task that all staff may know of.
pub struct OpenTask {
    pub kind: PendingTaskKind,
    pub place: PlaceId,
    pub is_duty: bool,
    pub number: Option<String>,
    pub amount: Option<Fen>,
    pub title: Option<String>,
    pub due: Option<Day>,
}

impl FromRow for OpenTask {
    const TABLE: &'static str = "wait";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            kind: row.get_enum()?,
            place: row.get()?,
            is_duty: row.get()?,
            number: row.get()?,
            amount: row.get()?,
            title: row.get()?,
            due: row.get()?,
        })
    }
}

/// `of` is a hamlet, a village or an organisation.
pub fn list_open_tasks(tx: &mut Tx<'_>, of: Uuid, today: Day) -> Result<Vec<OpenTask>> {
    tx.fetch_whole(sql!("SELECT w.kind, w.place_id, w.post IS NOT NULL AND w.bearing <> 'idle' AND (w.from_on <= $3 OR w.noun = 'survey'),
             m.number, w.amount_fen, w.title, NULLIF(w.due_on, '9999-12-31')
             FROM wait w LEFT JOIN matter m ON m.county_id = w.county_id AND m.id = w.matter_id
             WHERE w.county_id = $1 AND $2 IN (w.place_id, w.village_id, w.whom_id) AND w.until_on >= $3
             AND w.audience IN ('public', 'staff') LIMIT 100000"), args![of, today])
}

fn load_each<I: EntityKey>(tx: &mut Tx<'_>, ids: Vec<(I,)>) -> Result<Vec<I::Of>> {
    ids.into_iter().map(|(id,)| tx.get(id)).collect()
}

pub fn list_households(tx: &mut Tx<'_>, place: PlaceId) -> Result<Vec<Household>> {
    let ids: Vec<(HouseholdId,)> = tx.fetch_whole(
        sql!("SELECT id FROM household WHERE county_id = $1 AND place_id = $2 AND until_day IS NULL LIMIT 100000"),
        args![place],
    )?;
    load_each(tx, ids)
}

pub fn list_memberships(tx: &mut Tx<'_>, place: PlaceId) -> Result<Vec<Membership>> {
    let ids: Vec<(MembershipId,)> = tx.fetch_whole(
        sql!("SELECT id FROM membership WHERE county_id = $1 AND place_id = $2 LIMIT 100000"),
        args![place],
    )?;
    load_each(tx, ids)
}

pub fn list_living_matters(tx: &mut Tx<'_>, place: PlaceId) -> Result<Vec<Matter>> {
    let ids: Vec<(MatterId,)> = tx.fetch_whole(
        sql!(
            "SELECT id FROM matter WHERE county_id = $1 AND place_id = $2 AND number IS NOT NULL AND NOT in_attic
             ORDER BY moved_at, id LIMIT 100000"
        ),
        args![place],
    )?;
    load_each(tx, ids)
}

/// Lists the needs whose own words the village or the township can read.
pub fn list_readable_needs(tx: &mut Tx<'_>, village: PlaceId) -> Result<Vec<Need>> {
    let ids: Vec<(NeedId,)> = tx.fetch_whole(
        sql!(
            "SELECT id FROM need WHERE county_id = $1 AND village_id = $2
             AND desk <> 'county' AND what IS NOT NULL LIMIT 100000"
        ),
        args![village],
    )?;
    load_each(tx, ids)
}

pub fn list_bases(tx: &mut Tx<'_>, of: OrganisationId) -> Result<Vec<PracticeBase>> {
    let ids: Vec<(BaseId,)> = tx.fetch_whole(
        sql!(
            "SELECT base_id FROM practice_base_organisation WHERE county_id = $1 AND organisation_id = $2 LIMIT 100000"
        ),
        args![of],
    )?;
    load_each(tx, ids)
}

pub fn list_tasks(tx: &mut Tx<'_>, of: OrganisationId) -> Result<Vec<Task>> {
    let ids: Vec<(TaskId,)> = tx.fetch_whole(
        sql!("SELECT task_id FROM task_organisation WHERE county_id = $1 AND organisation_id = $2 LIMIT 100000"),
        args![of],
    )?;
    load_each(tx, ids)
}

pub fn list_open_promises(tx: &mut Tx<'_>, of: OrganisationId) -> Result<Vec<Promise>> {
    let ids: Vec<(PromiseId,)> = tx.fetch_whole(
        sql!("SELECT id FROM promise WHERE county_id = $1 AND organisation_id = $2 AND state = 'open' LIMIT 100000"),
        args![of],
    )?;
    load_each(tx, ids)
}

pub fn list_branches(tx: &mut Tx<'_>, of: OrganisationId) -> Result<Vec<Organisation>> {
    let ids: Vec<(OrganisationId,)> = tx.fetch_whole(
        sql!(
            "SELECT id FROM organisation WHERE county_id = $1 AND parent_id = $2 AND state <> 'dissolved' LIMIT 100000"
        ),
        args![of],
    )?;
    load_each(tx, ids)
}

pub fn count_households(tx: &mut Tx<'_>, within: PlaceId) -> Result<i64> {
    tx.fetch_number(
        sql!(
            "SELECT COUNT(*) FROM household WHERE county_id = $1 AND until_day IS NULL AND place_id IN
             (SELECT p.id FROM place p WHERE p.county_id = $1 AND (p.id = $2 OR p.village_id = $2))"
        ),
        args![within],
    )
}

/// Without their child rows.
pub fn list_facilities(tx: &mut Tx<'_>, within: PlaceId) -> Result<Vec<Facility>> {
    tx.fetch_whole(
        sql!(
            Facility,
            "SELECT {f} FROM place p CROSS JOIN facility f
             WHERE p.county_id = $1 AND (p.id = $2 OR p.village_id = $2)
             AND f.county_id = $1 AND f.place_id = p.id AND f.state <> 'removed' ORDER BY f.number LIMIT 100000"
        ),
        args![within],
    )
}

pub fn list_announcements(tx: &mut Tx<'_>, place: PlaceId) -> Result<Vec<Announcement>> {
    let ids: Vec<(AnnouncementId,)> = tx.fetch_whole(
        sql!("SELECT id FROM announcement WHERE county_id = $1 AND place_id = $2 LIMIT 100000"),
        args![place],
    )?;
    load_each(tx, ids)
}

pub fn list_proposals(tx: &mut Tx<'_>, place: PlaceId) -> Result<Vec<IdeaLinks>> {
    let ids: Vec<(IdeaId,)> =
        tx.fetch_whole(sql!("SELECT id FROM idea WHERE county_id = $1 AND place_id = $2 LIMIT 100000"), args![place])?;
    load_each(tx, ids)
}

pub fn list_organisations(tx: &mut Tx<'_>, place: PlaceId) -> Result<Vec<Organisation>> {
    let ids: Vec<(OrganisationId,)> = tx.fetch_whole(
        sql!("SELECT id FROM organisation WHERE county_id = $1 AND place_id = $2 LIMIT 100000"),
        args![place],
    )?;
    load_each(tx, ids)
}
