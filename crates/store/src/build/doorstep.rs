//! Stores doorstep jobs (small construction jobs that need no formal meeting), and lists them by informal meeting,
//! matter or place.

use crate::cash::{bill, cashbook};
use crate::entity::{Entity, entity_table};
use crate::lifecycle::matter_parts::matter_sql;
use crate::wait::LoadWaitContext;
use crate::{Error, Result, RowWithExtraColumn, Tx, UnitOfWork, args, sql};
use civic::build::doorstep::sum_left_for_committees;
use civic::build::doorstep::{HouseholdWorksJob, HouseholdWorksRefusal, HouseholdWorksState};
use civic::build::job::sum_recent_jobs;
use civic::cash::bill::{Bill, NewBillContext};
use civic::cash::cashbook::LegalBody;
use civic::decide::point::DiscussionPointOutcome;
use civic::id::{DoorstepId, MatterId, MeetingId, PlaceId};
use civic::money::Fen;
use civic::public::filter_public_entities;
use civic::record::AuditVerb;
use civic::rules::thresholds::ProjectCostThresholds;
use civic::time::{Day, quarter_bounds};
use uuid::Uuid;

entity_table! {
    HouseholdWorksJob in "doorstep", |row, one| {
        id: fixed,
        place: fixed "place_id",
        talk: fixed "meeting_id",
        matter: fixed "matter_id",
        title: mutable,
        spot: mutable,
        doer: mutable,
        estimate: fixed "estimate_fen",
        cap: fixed "cap_fen",
        rule: fixed as rule,
        opened_on: fixed,
        due: mutable "due_on",
        state: mutable as token,
        before: mutable "before_photo_id",
        after: mutable "after_photo_id",
        ended_on: mutable,
        cost: mutable "cost_fen",
        note: mutable,
        looked_on: mutable,
        opinion: mutable,
        version: fixed,
        organisation: mutable "organisation_id",
    }
}

impl Entity for HouseholdWorksJob {
    type Id = DoorstepId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, verb: AuditVerb) -> Result<()> {
        bill::follow_job(uow, self, verb)?;
        crate::decide::promise::source::sync_promise_with_job(uow, self, verb)
    }
}

impl LoadWaitContext<HouseholdWorksJob> for bool {
    fn load(tx: &mut Tx<'_>, one: &HouseholdWorksJob) -> Result<Self> {
        if one.ended_on.is_none() {
            return Ok(false);
        }
        let Some(book) = cashbook::find_serving(tx, one)? else { return Ok(false) };

        Ok(one.owes_bill(&bill::list_by_job_or_work_order(tx, one.id.uuid())?, &book))
    }
}

/// A new book can begin on an earlier day, and then lacks the bills of the jobs since.
pub(crate) fn refresh_bill_duties(tx: &mut Tx<'_>, village: PlaceId) -> Result<()> {
    crate::wait::refresh_child_pending_tasks::<HouseholdWorksJob>(
        tx,
        sql!(
            "SELECT d.id FROM place l JOIN doorstep d ON d.county_id = l.county_id AND d.place_id = l.id
             WHERE l.county_id = $1 AND (l.id = $2 OR l.village_id = $2) AND d.ended_on IS NOT NULL ORDER BY d.id DESC LIMIT 1000"
        ),
        village,
    )
}

/// Lists the small jobs approved at an informal meeting, oldest first.
pub fn list_by_informal_meeting(tx: &mut Tx<'_>, talk: MeetingId) -> Result<Vec<HouseholdWorksJob>> {
    tx.fetch_all(
        sql!(
            HouseholdWorksJob,
            "SELECT {} FROM doorstep WHERE county_id = $1 AND meeting_id = $2 ORDER BY id LIMIT 20"
        ),
        args![talk],
    )
}

/// What the two committees of a village may still spend this quarter. `total` is the county's limit.
pub fn load_left_for_committees(tx: &mut Tx<'_>, village: PlaceId, total: Fen, today: Day) -> Result<Fen> {
    let jobs: Vec<HouseholdWorksJob> = tx.fetch_whole(
        sql!(
            HouseholdWorksJob,
            "SELECT {d} FROM place l JOIN doorstep d ON d.county_id = l.county_id AND d.place_id = l.id
             WHERE l.county_id = $1 AND (l.id = $2 OR l.village_id = $2) AND d.meeting_id IS NULL AND d.opened_on >= $3 LIMIT 10000"
        ),
        args![village, quarter_bounds(today).0],
    )?;
    Ok(sum_left_for_committees(total, &jobs, &list_bills_of_dropped(tx, &jobs)?))
}

/// Lists the jobs of a matter and of the matters merged into it, oldest first.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<HouseholdWorksJob>> {
    tx.fetch_by_matter(
        matter_sql!(
            HouseholdWorksJob,
            "SELECT {} FROM doorstep WHERE county_id = $1 AND matter_id = $2 ORDER BY id LIMIT 50"
        ),
        matter,
        |has| has.jobs,
    )
}

/// Lists the jobs of a place and its descendants, each with its place name, latest first, after the cursor `after`.
pub fn list_by_place(
    tx: &mut Tx<'_>,
    place: PlaceId,
    after: Option<DoorstepId>,
    rows_max: u32,
) -> Result<Vec<RowWithExtraColumn<HouseholdWorksJob, String>>> {
    tx.fetch_all(
        sql!(
            HouseholdWorksJob,
            "SELECT {d}, l.name FROM place l JOIN doorstep d ON d.county_id = l.county_id AND d.place_id = l.id
             WHERE l.county_id = $1 AND (l.id = $2 OR l.village_id = $2 OR l.township_id = $2 OR l.root_id = $2) AND d.id < $3
             ORDER BY d.id DESC LIMIT $4"
        ),
        args![place, after.map_or(Uuid::max(), DoorstepId::uuid), rows_max],
    )
}

/// Extends `base` with the data needed to write a bill for a small job; `Error::Missing` unless the book of `base`
/// serves the job.
pub(crate) fn load_bill_context(tx: &mut Tx<'_>, id: DoorstepId, base: NewBillContext) -> Result<NewBillContext> {
    let job = tx.get(id)?;
    let book = tx.get(base.cashbook)?;
    if !cashbook::serves(tx, &book, &job)? {
        return Err(Error::Missing);
    }

    Ok(job.bill_approval_context(&bill::list_by_job_or_work_order(tx, id.uuid())?, &book, base))
}

pub fn list_bills_of_dropped(tx: &mut Tx<'_>, jobs: &[HouseholdWorksJob]) -> Result<Vec<Bill>> {
    let dropped: Vec<_> = jobs.iter().filter(|job| job.state == HouseholdWorksState::Dropped).cloned().collect();
    bill::list_by_works(tx, &dropped, &[])
}

/// Saves a new job for the organisation that it names, unless its matter's jobs together pass the cap.
pub fn insert_job(
    uow: &mut UnitOfWork<'_, '_>,
    mut job: HouseholdWorksJob,
    rule: Option<&ProjectCostThresholds>,
) -> Result<std::result::Result<DoorstepId, HouseholdWorksRefusal>> {
    if job.talk.is_none() && cashbook::find_serving(uow.tx, &job)?.is_some_and(|book| book.body != LegalBody::Committee)
    {
        return Ok(Err(HouseholdWorksRefusal::NoCommitteeBook));
    }

    if let Some((matter, rule)) = job.matter.zip(rule) {
        let living = uow.get(matter)?.merge_target_or_own_id();
        let others = list_by_matter(uow.tx, living)?;
        let bills = list_bills_of_dropped(uow.tx, &others)?;

        if let Err(refusal) = job.check_cap_with(sum_recent_jobs(&others, &bills, rule, uow.today)) {
            return Ok(Err(refusal));
        }
        uow.touch_matter_last_activity(living)?;
    }

    job.organisation = crate::people::responsibility::find_doer(uow.tx, job.place, &job.doer)?.map(|one| one.id);
    uow.insert(&job, AuditVerb::Create)?;
    Ok(Ok(job.id))
}

/// The public points of a talk that were not turned down.
pub fn list_agreed_notes(tx: &mut Tx<'_>, talk: MeetingId) -> Result<Vec<String>> {
    let mut points = filter_public_entities(crate::decide::point::list_by_meeting(tx, talk)?);
    points.retain(|one| !one.text.is_empty() && one.outcome != Some(DiscussionPointOutcome::NotAdopted));
    Ok(points.into_iter().map(|one| one.text).collect())
}
