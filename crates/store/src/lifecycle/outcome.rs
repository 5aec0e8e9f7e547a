//! Keeps a matter's derived columns `outcome`, `ended_on` and `cost_fen` true, and checks them.

use crate::build::{doorstep, final_account, project};
use crate::decide::promise;
use crate::intake::need;
use crate::record::verify::VerifyProblem;
use crate::{Db, Error, FromRow, Result, RowReader, Tx, UnauditedWriteReason, UnitOfWork, args, sql};
use civic::build::job::sum_spent;
use civic::id::{CountyId, MatterId};
use civic::lifecycle::result::{EndingFacts, Outcome};
use civic::money::Fen;
use civic::time::Day;
use civic::token::StrEnum;
use uuid::Uuid;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct OutcomeColumns {
    outcome: Option<String>,
    ended_on: Option<Day>,
    cost: Option<Fen>,
}

/// A matter that has an outcome, or may have one.
struct Candidate {
    id: MatterId,
    stored: OutcomeColumns,
}

impl FromRow for Candidate {
    const TABLE: &'static str = "matter";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            stored: OutcomeColumns { outcome: row.get()?, ended_on: row.get()?, cost: row.get()? },
        })
    }
}

/// Most writes concern matters that cannot have ended, and cost only this statement.
macro_rules! candidates {
    ($condition:literal) => {
        concat!(
            "SELECT m.id, m.outcome, m.ended_on, m.cost_fen FROM matter m WHERE m.county_id = $1 AND ",
            $condition,
            " AND (m.outcome IS NOT NULL OR (m.number IS NOT NULL AND (m.build = 'done'
                OR (SELECT 1 FROM need n WHERE n.county_id = $1 AND n.matter_id = m.id AND n.adoption = 'not_adopted' LIMIT 1) = 1
                OR (SELECT 1 FROM project j WHERE j.county_id = $1 AND j.matter_id = m.id AND j.state = 'stopped' LIMIT 1) = 1
                OR (SELECT 1 FROM matter f CROSS JOIN promise p WHERE f.county_id = $1 AND f.merged_into = m.id
                    AND p.county_id = $1 AND p.matter_id = f.id AND p.state = 'given_up' LIMIT 1) = 1
                OR (SELECT 1 FROM promise p WHERE p.county_id = $1 AND p.matter_id = m.id AND p.state = 'given_up' LIMIT 1) = 1)))
            ORDER BY m.id LIMIT 200"
        )
    };
}

pub(super) const OWN_CANDIDATES_SQL: &str =
    candidates!("m.id IN ($2, (SELECT o.merged_into FROM matter o WHERE o.county_id = $1 AND o.id = $2))");
pub(super) const NEXT_CANDIDATES_SQL: &str = candidates!("m.id > $2");

fn derive_columns(tx: &mut Tx<'_>, id: MatterId) -> Result<OutcomeColumns> {
    let facts = EndingFacts {
        needs: need::list_by_matter(tx, id)?,
        promises: promise::list_by_matter(tx, id)?,
        projects: project::list_by_matter(tx, id)?,
    };
    let Some(ending) = facts.derive_ending(&tx.get(id)?) else { return Ok(OutcomeColumns::default()) };

    let jobs = doorstep::list_by_matter(tx, id)?;
    let accounts = if facts.projects.is_empty() { Vec::new() } else { final_account::list_by_matter(tx, id)? };
    let bills = crate::cash::bill::list_by_works(tx, &jobs, &facts.projects)?;

    Ok(OutcomeColumns {
        outcome: Some(Outcome::as_str(ending.outcome).to_owned()),
        ended_on: Some(ending.on),
        cost: sum_spent(&accounts, &jobs, &bills),
    })
}

/// Covers the matter and the one that it was merged into.
fn store_outcome(tx: &mut Tx<'_>, id: MatterId) -> Result<()> {
    let candidates: Vec<Candidate> = tx.fetch_all(OWN_CANDIDATES_SQL, args![id])?;

    for candidate in candidates {
        let derived = derive_columns(tx, candidate.id)?;
        if derived != candidate.stored {
            tx.execute_one(
                sql!("UPDATE matter SET outcome = $3, ended_on = $4, cost_fen = $5 WHERE county_id = $1 AND id = $2"),
                args![candidate.id, derived.outcome.as_deref(), derived.ended_on, derived.cost],
            )?;
        }
    }
    Ok(())
}

impl UnitOfWork<'_, '_> {
    pub(super) fn derive_outcomes(&mut self) -> Result<()> {
        std::mem::take(&mut self.stale_outcomes).into_iter().try_for_each(|id| store_outcome(self.tx, id))
    }
}

/// Calls `found` for each matter with a stale outcome, in batches that each take one transaction.
fn scan(db: &Db, county: CountyId, mut found: impl FnMut(Vec<MatterId>) -> Result<()>) -> Result<()> {
    let mut next = Some(Uuid::nil());
    while let Some(after) = next {
        let batch = db.read_blocking(county, move |tx| {
            let candidates: Vec<Candidate> = tx.fetch_all(NEXT_CANDIDATES_SQL, args![after])?;
            tx.map_pipelined(&candidates, |tx, candidate| match derive_columns(tx, candidate.id) {
                // `verify` reports these by itself.
                Err(Error::Missing | Error::Corrupt { .. }) => Ok((candidate.id, false)),
                derived => Ok((candidate.id, derived? != candidate.stored)),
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

pub(crate) fn verify_outcomes(db: &Db, county: CountyId, problems: &mut Vec<VerifyProblem>) -> Result<()> {
    scan(db, county, |stale| {
        problems.extend(stale.into_iter().map(|id| VerifyProblem::Index { table: "outcome", id: id.uuid() }));
        Ok(())
    })
}

/// For an upgrade, and for generated data, whose steps do not each derive the outcomes.
pub fn rebuild_outcomes(db: &Db, county: CountyId) -> Result<()> {
    scan(db, county, |stale| {
        db.write_blocking(county, move |tx| {
            stale.iter().try_for_each(|id| store_outcome(tx, *id))?;
            Ok(tx.commit_unaudited(UnauditedWriteReason::Index, ()))
        })
    })
}
