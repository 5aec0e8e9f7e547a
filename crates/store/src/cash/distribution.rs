//! Distributions of a year's proceeds.

use crate::entity::{Entity, entity_table};
use crate::wait::LoadWaitContext;
use crate::{Error, Result, Tx, UnitOfWork, args, sql};
use accounting::sharing::distribution::{Distribution, DistributionStep};
use accounting::sharing::holding::Holding;
use accounting::sharing::payout::{format_lines, parse_lines};
use accounting::sharing::plan::{Plan, PlanTerms, YearResult};
use civic::id::{DistributionId, MatterId, PlaceId};
use civic::money::Fen;
use civic::record::AuditVerb;
use civic::steps::Steps;
use civic::time::Day;
use std::collections::BTreeMap;

entity_table! {
    Distribution in "distribution", |row, one| {
        id: fixed,
        cashbook: fixed "cashbook_id",
        village: fixed "place_id",
        matter: fixed "matter_id",
        year: fixed,
        state: mutable as token,
        moved_on: mutable,
        result: {
            result: mutable "result_fen" -> Option<Fen> = one.result.map(|it| it.result),
            carried: mutable "carried_fen" = one.result.map(|it| it.carried),
            paper: mutable "file_id" = one.result.map(|it| it.paper),
        } => result.zip(carried).zip(paper).map(|((result, carried), paper)| YearResult { result, carried, paper }),
        plan: {
            reserve_rate: mutable = one.plan.as_ref().map_or(0, |it| it.terms.reserve_rate),
            amount: mutable "amount_fen" = one.plan.as_ref().map(|it| it.terms.amount).unwrap_or_default(),
            is_per_share: mutable = one.plan.as_ref().is_some_and(|it| it.terms.is_per_share),
            key_day: mutable -> Option<Day> = one.plan.as_ref().map(|it| it.terms.key_day),
            charter: mutable = one.plan.as_ref().and_then(|it| it.terms.charter.as_deref()),
            shares: mutable = one.plan.as_ref().map_or(0, |it| it.shares),
            reserve: mutable "reserve_fen" = one.plan.as_ref().map(|it| it.reserve).unwrap_or_default(),
            total: mutable "total_fen" = one.plan.as_ref().map(|it| it.total).unwrap_or_default(),
        } => key_day.map(|key_day| Plan { terms: PlanTerms { reserve_rate, amount, is_per_share, key_day, charter }, shares, reserve, total }),
        lines: { lines: mutable -> String = format_lines(&one.lines), } => parse_lines(&lines).ok_or_else(|| row.corrupt_error())?,
        shown: {
            shown_on: mutable -> Option<Day> = one.shown.map(|(day, _)| day),
            decidable_on: mutable = one.shown.map(|(_, day)| day),
        } => shown_on.zip(decidable_on),
        resolution: mutable "resolution_id",
        filed_on: mutable,
        bill: mutable "bill_id",
        reason: mutable,
        version: fixed,
        ground: fixed as token,
    }
}

impl Entity for Distribution {
    type Id = DistributionId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, _: AuditVerb) -> Result<()> {
        self.resolution
            .filter(|_| !self.ground.holds())
            .map_or(Ok(()), |id| crate::wait::refresh_pending_tasks(uow.tx, id))
    }
}

impl LoadWaitContext<Distribution> for bool {
    fn load(tx: &mut Tx<'_>, distribution: &Distribution) -> Result<Self> {
        Ok(distribution.allows(DistributionStep::NameHeir)
            && distribution.has_line_for_heir(&super::holding::list_by_book(tx, distribution.cashbook, None)?))
    }
}

/// Lists the distributions of both books of a village, newest first.
pub fn list_by_village(tx: &mut Tx<'_>, village: PlaceId) -> Result<Vec<Distribution>> {
    tx.fetch_all(
        sql!(
            Distribution,
            "SELECT {} FROM distribution WHERE county_id = $1 AND place_id = $2 ORDER BY year DESC, id DESC LIMIT 100"
        ),
        args![village],
    )
}

/// Finds the distribution of a matter, or of one that was merged into it, unless it is withdrawn.
pub fn find_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Option<Distribution>> {
    tx.fetch_optional(
        sql!(
            Distribution,
            "SELECT {} FROM distribution WHERE county_id = $1 AND state <> 'withdrawn' AND matter_id IN
             (SELECT m.id FROM matter m WHERE m.county_id = $1 AND (m.id = $2 OR m.merged_into = $2)) LIMIT 1"
        ),
        args![matter],
    )
}

/// Lists each line's holding, in the order of the lines.
pub fn list_holdings(tx: &mut Tx<'_>, one: &Distribution) -> Result<Vec<Holding>> {
    let mut all: BTreeMap<_, _> =
        super::holding::list_by_book(tx, one.cashbook, None)?.into_iter().map(|it| (it.id, it)).collect();
    one.lines.iter().map(|line| all.remove(&line.holding).ok_or(Error::Missing)).collect()
}

/// Lists the village's undecided allocations that have no distribution: id, number and title.
pub fn list_open_matters(tx: &mut Tx<'_>, village: PlaceId) -> Result<Vec<(MatterId, String, String)>> {
    tx.fetch_all(
        sql!("SELECT m.id, m.number, m.title FROM matter m WHERE m.county_id = $1
             AND m.place_id IN (SELECT p.id FROM place p WHERE p.county_id = $1 AND (p.id = $2 OR p.village_id = $2)
                 AND SUBSTR(p.code, 1, 12) = (SELECT o.code FROM place o WHERE o.county_id = $1 AND o.id = $2))
             AND m.kind = 'allocation' AND m.number IS NOT NULL
             AND m.merged_into IS NULL AND m.plan || '' IN ('sorted', 'answered', 'topic', 'deliberated') AND NOT EXISTS
             (SELECT 1 FROM distribution d WHERE d.county_id = $1 AND d.matter_id = m.id AND d.state <> 'withdrawn') LIMIT 50"),
        args![village],
    )
}

/// Sums what bills have paid on a resolution.
pub fn sum_paid_on_resolution(tx: &mut Tx<'_>, id: civic::id::ResolutionId) -> Result<Fen> {
    tx.fetch_number(
        sql!("SELECT COALESCE(CAST(SUM(paid_fen) AS BIGINT), 0) FROM bill WHERE county_id = $1 AND resolution_id = $2"),
        args![id],
    )
    .map(Fen::new)
}
