//! The precomputed numbers of public matters, by place and state.

use super::matter::{PlaceListScope, ProgressFilter, read_stages};
use crate::{FromRow, Result, RowReader, RowWithExtraColumn, Tx, args, sql};
use civic::id::PlaceId;
use civic::lifecycle::matter::DISCUSSION_STATES;
use civic::stage::{MatterPosition, Stage, StageState, StageStates};
use civic::token::StrEnum;
use std::collections::{BTreeMap, BTreeSet};

/// Reads the columns `plan` to `share`, and whether the matter failed.
pub(crate) fn read_position(row: &mut RowReader<'_>) -> Result<MatterPosition> {
    Ok(MatterPosition { plan: row.get_enum()?, stages: read_stages(row)?, has_failed: row.get()? })
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct PositionCount {
    position: MatterPosition,
    n: i64,
}

impl FromRow for PositionCount {
    const TABLE: &'static str = "matter_count";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { position: read_position(row)?, n: row.get()? })
    }
}

/// The number of public matters in each position.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MatterCounts(Vec<PositionCount>);

impl MatterCounts {
    /// `matter_count` knows no outcome, so a failed matter is taken from the count of those with its states.
    fn add(&mut self, count: PositionCount) {
        self.0.push(count);
        if count.position.has_failed {
            self.0
                .push(PositionCount { position: MatterPosition { has_failed: false, ..count.position }, n: -count.n });
        }
    }

    fn list_matching(&self, filter: ProgressFilter<'_>) -> impl Iterator<Item = &PositionCount> {
        self.0.iter().filter(move |PositionCount { position, .. }| match filter {
            ProgressFilter::Anywhere | ProgressFilter::In(Stage::Decide) => true,
            ProgressFilter::Plans(plans) => plans.contains(&position.plan),
            ProgressFilter::Discussed => {
                DISCUSSION_STATES.contains(&position.plan) && position.stages.build == StageState::Ahead
            }
            ProgressFilter::Finished => position.stages.build == StageState::Done,
            ProgressFilter::In(stage) => matches!(position.stages.get(stage), StageState::Open | StageState::Done),
            ProgressFilter::Open => position.open_stage().is_some(),
            ProgressFilter::OpenIn(stage) => position.open_stage() == Some(stage),
        })
    }

    pub fn count_matching(&self, filter: ProgressFilter<'_>) -> i64 {
        self.list_matching(filter).map(|count| count.n).sum()
    }

    /// The positions that pass the filter, as `matter_few` spells them. So no statement repeats the rule of `civic`.
    pub(super) fn spell_matching(&self, filter: ProgressFilter<'_>) -> String {
        let spell = |PositionCount { position, .. }: &PositionCount| {
            let StageStates { build, manage, evaluate, share } = position.stages;
            let states = [build, manage, evaluate, share].map(StrEnum::as_str).concat();
            format!("{}{states}{},", position.plan.as_str(), if position.has_failed { "failed" } else { "" })
        };
        self.list_matching(filter).map(spell).collect::<BTreeSet<_>>().into_iter().collect()
    }
}

/// Counts the public matters in a scope by state. The counts are precomputed, so a county with twenty thousand matters
/// is as fast as a village.
pub fn count_by_state(tx: &mut Tx<'_>, within: PlaceListScope) -> Result<MatterCounts> {
    let own = match within {
        PlaceListScope::County => tx.county().uuid(),
        PlaceListScope::Township(place) | PlaceListScope::Village(place) | PlaceListScope::Near(place, _) => {
            place.uuid()
        }
    };
    let village = match within {
        PlaceListScope::County | PlaceListScope::Township(_) => None,
        PlaceListScope::Village(village) | PlaceListScope::Near(_, village) => Some(village.uuid()),
    };
    let is_whole = !matches!(within, PlaceListScope::Near(..));

    let rows: Vec<PositionCount> = tx.fetch_whole(
        sql!(
            "SELECT plan, build, manage, evaluate, share, FALSE, n FROM matter_count
                 WHERE county_id = $1 AND within_id IN ($2, $3) AND whole = $4 AND n > 0
             UNION ALL SELECT plan, build, manage, evaluate, share, TRUE, COUNT(*) FROM matter
                 WHERE county_id = $1 AND outcome = 'failed' AND village_id = $3 AND ($4 OR place_id IN ($2, $3)) GROUP BY 1, 2, 3, 4, 5
             UNION ALL SELECT plan, build, manage, evaluate, share, TRUE, COUNT(*) FROM matter
                 WHERE county_id = $1 AND outcome = 'failed' AND $5 AND $2 IN (county_id, township_id) GROUP BY 1, 2, 3, 4, 5
             LIMIT 5000"
        ),
        args![own, village.unwrap_or(own), is_whole, village.is_none()],
    )?;

    let mut counts = MatterCounts::default();
    for row in rows {
        counts.add(row);
    }
    Ok(counts)
}

/// Like `count_by_state`, for each township or village directly below `parent`.
pub fn count_by_child(tx: &mut Tx<'_>, parent: PlaceId) -> Result<BTreeMap<PlaceId, MatterCounts>> {
    let rows: Vec<RowWithExtraColumn<PositionCount, PlaceId>> = tx.fetch_whole(
        sql!(
            "SELECT c.plan, c.build, c.manage, c.evaluate, c.share, FALSE, c.n, p.id FROM place p CROSS JOIN matter_count c
                 WHERE p.county_id = $1 AND p.parent_id = $2 AND c.county_id = $1 AND c.within_id = p.id AND c.whole AND c.n > 0
             UNION ALL SELECT m.plan, m.build, m.manage, m.evaluate, m.share, TRUE, COUNT(*), p.id FROM matter m CROSS JOIN place p
                 WHERE m.county_id = $1 AND m.outcome = 'failed' AND p.county_id = $1 AND p.id IN (m.village_id, m.township_id) AND p.parent_id = $2
                 GROUP BY 1, 2, 3, 4, 5, 8
             LIMIT 200000"
        ),
        args![parent],
    )?;

    let mut counts = BTreeMap::<PlaceId, MatterCounts>::new();
    for RowWithExtraColumn(row, place) in rows {
        counts.entry(place).or_default().add(row);
    }
    Ok(counts)
}
