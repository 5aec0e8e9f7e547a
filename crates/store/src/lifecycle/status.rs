//! Keeps a matter's derived columns true, and checks them: its status, and its result's outcome, day and cost.

use super::matter_counts::move_count;
use super::matter_parts::{find_parts, load_if};
use crate::build::{doorstep, final_account, project};
use crate::decide::{meeting, objection, promise, topic};
use crate::evaluate::rectification;
use crate::intake::{need, referral};
use crate::record::verify::VerifyProblem;
use crate::{
    Db, Error, FromRow, Result, RowReader, Tx, UnauditedWriteReason, UnitOfWork, args, pad_id_list, sql, wait,
};
use civic::build::job::sum_spent;
use civic::id::{CountyId, MatterId};
use civic::intake::need::Need;
use civic::lifecycle::matter::Matter;
use civic::lifecycle::result::Outcome;
use civic::lifecycle::status::{MatterStatus, StatusFacts};
use civic::money::Fen;
use civic::time::Day;
use civic::token::StrEnum;
use std::collections::BTreeMap;
use uuid::Uuid;

const MATTERS_PER_TRANSACTION: u32 = 200;

/// Reads the columns `phase`, `caveat` and `open_stage`.
pub(crate) fn read_status(row: &mut RowReader<'_>) -> Result<MatterStatus> {
    Ok(MatterStatus { phase: row.get_enum()?, caveat: row.get_enum_or_none()?, stage: row.get_enum_or_none()? })
}

/// Like `read_status`, for the columns of an outer join.
pub(crate) fn read_optional_status(row: &mut RowReader<'_>) -> Result<Option<MatterStatus>> {
    let (phase, caveat, stage) = (row.get_enum_or_none()?, row.get_enum_or_none()?, row.get_enum_or_none()?);
    Ok(phase.map(|phase| MatterStatus { phase, caveat, stage }))
}

struct StatusRow(MatterId, MatterStatus);

impl FromRow for StatusRow {
    const TABLE: &'static str = "matter";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self(row.get()?, read_status(row)?))
    }
}

/// The statuses of these needs by their own matters' ids, also of private and merged ones.
pub fn load_by_needs(tx: &mut Tx<'_>, needs: &[Need]) -> Result<BTreeMap<MatterId, MatterStatus>> {
    load_by_ids(tx, &needs.iter().map(|need| need.matter).collect::<Vec<_>>())
}

pub fn load_by_ids(tx: &mut Tx<'_>, ids: &[MatterId]) -> Result<BTreeMap<MatterId, MatterStatus>> {
    let mut statuses = BTreeMap::new();

    for chunk in ids.chunks(24) {
        let rows: Vec<StatusRow> = tx.fetch_all(
            sql!(
                "SELECT m.id, s.phase, s.caveat, s.open_stage FROM matter m JOIN matter s ON s.county_id = $1 AND s.id = COALESCE(m.merged_into, m.id)
                 WHERE m.county_id = $1 AND m.id IN ($2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18, $19, $20,
                     $21, $22, $23, $24, $25) LIMIT 24"
            ),
            &pad_id_list::<24>(chunk),
        )?;
        statuses.extend(rows.into_iter().map(|StatusRow(id, status)| (id, status)));
    }
    Ok(statuses)
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct DerivedColumns {
    status: MatterStatus,
    outcome: Option<Outcome>,
    ended_on: Option<Day>,
    cost: Option<Fen>,
    is_confirmed: bool,
}

struct StoredMatter {
    matter: Matter,
    columns: DerivedColumns,
}

impl FromRow for StoredMatter {
    const TABLE: &'static str = "matter";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let matter = Matter::from_row(row)?;
        let columns = DerivedColumns {
            status: matter.status,
            outcome: row.get_enum_or_none()?,
            ended_on: row.get()?,
            cost: row.get()?,
            is_confirmed: row.get()?,
        };
        Ok(Self { matter, columns })
    }
}

fn find_stored(tx: &mut Tx<'_>, id: MatterId) -> Result<Option<StoredMatter>> {
    tx.fetch_optional(
        sql!(
            Matter,
            "SELECT {m}, m.outcome, m.ended_on, m.cost_fen, m.is_confirmed FROM matter m WHERE m.county_id = $1 AND m.id = $2"
        ),
        args![id],
    )
}

fn load_facts(tx: &mut Tx<'_>, matter: &Matter) -> Result<StatusFacts> {
    let id = matter.id;
    let has = find_parts(tx, id)?;
    let needs = need::list_by_matter(tx, id)?;
    let is_routed = needs.iter().any(|need| need.is_open() && !need.is_confidential());
    let last_referral = load_if(is_routed, || referral::find_last_step(tx, id.uuid()))?;

    Ok(StatusFacts {
        needs,
        promises: load_if(has.promises, || promise::list_by_matter(tx, id))?,
        projects: load_if(has.projects, || project::list_by_matter(tx, id))?,
        jobs: load_if(has.jobs, || doorstep::list_by_matter(tx, id))?,
        topics: load_if(has.topics, || topic::list_by_matter(tx, id))?,
        meetings: load_if(has.meetings, || meeting::list_by_matter(tx, id))?,
        objections: load_if(has.objections, || objection::list_by_matter(tx, id))?,
        rectifications: load_if(has.rectifications, || rectification::list_by_matter(tx, id))?,
        is_with_office: last_referral.is_some_and(|step| step.organisation.is_some()),
    })
}

fn derive_columns(tx: &mut Tx<'_>, matter: &Matter) -> Result<DerivedColumns> {
    // Readers follow a merged matter to its survivor.
    if matter.merged_into.is_some() {
        return Ok(DerivedColumns::default());
    }

    let facts = load_facts(tx, matter)?;
    let status = facts.derive_status(matter);
    let Some(ending) = facts.derive_ending(matter) else {
        return Ok(DerivedColumns { status, ..DerivedColumns::default() });
    };

    let accounts = load_if(!facts.projects.is_empty(), || final_account::list_by_matter(tx, matter.id))?;
    let bills = crate::cash::bill::list_by_works(tx, &facts.jobs, &facts.projects)?;
    let cost = sum_spent(&accounts, &facts.jobs, &bills);

    let is_confirmed = facts.is_confirmed(matter, ending, status);
    Ok(DerivedColumns { status, outcome: Some(ending.outcome), ended_on: Some(ending.on), cost, is_confirmed })
}

/// What is left to do after a matter's columns were stored.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Sequel {
    /// The matter that this one was merged into.
    survivor: Option<MatterId>,
    /// Whether its work has just ended, or begun again.
    has_turned: bool,
}

pub(super) fn store_columns(tx: &mut Tx<'_>, id: MatterId) -> Result<Sequel> {
    let Some(StoredMatter { matter, columns }) = find_stored(tx, id)? else { return Ok(Sequel::default()) };
    let derived = derive_columns(tx, &matter)?;
    if derived == columns {
        return Ok(Sequel { survivor: matter.merged_into, has_turned: false });
    }

    let DerivedColumns { status, outcome, ended_on, cost, is_confirmed } = derived;
    tx.execute_one(
        sql!(
            "UPDATE matter SET phase = $3, caveat = $4, open_stage = $5, outcome = $6, ended_on = $7, cost_fen = $8, is_confirmed = $9
             WHERE county_id = $1 AND id = $2"
        ),
        args![
            id,
            status.phase.as_str(),
            status.caveat.map(StrEnum::as_str),
            status.stage.map(StrEnum::as_str),
            outcome.map(StrEnum::as_str),
            ended_on,
            cost,
            is_confirmed
        ],
    )?;

    let after = Matter { status, ..matter.clone() };
    move_count(tx, Some(&matter), &after)?;
    if status.phase != matter.status.phase && after.is_public() {
        wait::replace_pending_tasks(tx, &after)?;
    }

    let has_work_ended = matter.status.phase.is_open() && !status.phase.is_open() && outcome.is_some();
    let is_reopened = !matter.status.phase.is_open() && status.phase.is_open();
    Ok(Sequel { survivor: matter.merged_into, has_turned: has_work_ended || is_reopened })
}

impl UnitOfWork<'_, '_> {
    pub(crate) fn derive_statuses(&mut self) -> Result<()> {
        while let Some(id) = self.stale_statuses.pop_first() {
            let sequel = store_columns(self.tx, id)?;
            self.stale_statuses.extend(sequel.survivor);
            self.turned_works.extend(sequel.has_turned.then_some(id));
        }
        Ok(())
    }
}

fn is_stale(tx: &mut Tx<'_>, id: MatterId) -> Result<bool> {
    let Some(stored) = find_stored(tx, id)? else { return Ok(false) };
    Ok(derive_columns(tx, &stored.matter)? != stored.columns)
}

/// Calls `found` for each matter with stale columns, in batches that each take one transaction.
fn scan(db: &Db, county: CountyId, mut found: impl FnMut(Vec<MatterId>) -> Result<()>) -> Result<()> {
    let mut next = Some(Uuid::nil());
    while let Some(after) = next {
        let batch = db.read_blocking(county, move |tx| {
            let ids = crate::entity::list_ids::<Matter>(tx, after, MATTERS_PER_TRANSACTION)?;
            tx.map_pipelined(&ids, |tx, &id| match is_stale(tx, id.into()) {
                // `verify` reports these by itself.
                Err(Error::Missing | Error::Corrupt { .. }) => Ok((MatterId::from(id), false)),
                checked => Ok((id.into(), checked?)),
            })
        })?;

        next = batch.last().map(|(id, _)| id.uuid());
        let stale: Vec<MatterId> = batch.into_iter().filter_map(|(id, is_stale)| is_stale.then_some(id)).collect();
        if !stale.is_empty() {
            found(stale)?;
        }
    }
    Ok(())
}

pub(crate) fn verify_statuses(db: &Db, county: CountyId, problems: &mut Vec<VerifyProblem>) -> Result<()> {
    scan(db, county, |stale| {
        problems.extend(stale.into_iter().map(|id| VerifyProblem::Index { table: "status", id: id.uuid() }));
        Ok(())
    })
}

/// For an upgrade, and for generated data, whose steps do not each derive the status.
pub fn rebuild_statuses(db: &Db, county: CountyId) -> Result<()> {
    scan(db, county, |stale| {
        db.write_blocking(county, move |tx| {
            stale.iter().try_for_each(|id| store_columns(tx, *id).map(drop))?;
            Ok(tx.commit_unaudited(UnauditedWriteReason::Index, ()))
        })
    })
}
