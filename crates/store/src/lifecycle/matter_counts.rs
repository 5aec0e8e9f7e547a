//! The precomputed numbers of public matters, by place and state.

use super::matter::{PlaceListScope, ProgressFilter, get_township_and_village, read_stages};
use crate::{FromRow, Result, RowReader, RowWithExtraColumn, Tx, args, sql};
use civic::id::PlaceId;
use civic::lifecycle::matter::{DISCUSSION_STATES, DecisionStageState, Matter};
use civic::lifecycle::status::Phase;
use civic::stage::{Stage, StageState, StageStates};
use civic::token::StrEnum;
use std::collections::BTreeMap;

/// The states by which matters are counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct CountKey {
    plan: DecisionStageState,
    stages: StageStates,
    phase: Phase,
    stage: Option<Stage>,
}

impl CountKey {
    /// `None` if no list shows the matter.
    fn of_matter(matter: &Matter) -> Option<Self> {
        let Matter { plan, stages, status, .. } = *matter;
        let is_listed = matter.is_public() && matter.merged_into.is_none();
        is_listed.then_some(Self { plan, stages, phase: status.phase, stage: status.stage })
    }

    fn passes(self, filter: ProgressFilter<'_>) -> bool {
        match filter {
            ProgressFilter::Anywhere | ProgressFilter::In(Stage::Decide) => true,
            ProgressFilter::Plans(plans) => plans.contains(&self.plan),
            ProgressFilter::Discussed => DISCUSSION_STATES.contains(&self.plan) && self.stage == Some(Stage::Decide),
            ProgressFilter::Finished => self.phase == Phase::Completed,
            ProgressFilter::In(stage) => self.stages.get(stage) != StageState::Ahead,
            ProgressFilter::Open => self.phase.is_open(),
            ProgressFilter::OpenIn(stage) => self.stage == Some(stage),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct CountRow {
    key: CountKey,
    n: i64,
}

impl FromRow for CountRow {
    const TABLE: &'static str = "status_count";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let key = CountKey {
            plan: row.get_enum()?,
            stages: read_stages(row)?,
            phase: row.get_enum()?,
            stage: row.get_enum_or_none()?,
        };
        Ok(Self { key, n: row.get()? })
    }
}

/// The number of public matters in each combination of states.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MatterCounts(Vec<CountRow>);

impl MatterCounts {
    pub fn count_matching(&self, filter: ProgressFilter<'_>) -> i64 {
        self.0.iter().filter(|row| row.key.passes(filter)).map(|row| row.n).sum()
    }
}

/// Takes a matter from the count of its old states and place, if it had any, to that of its new ones.
pub(super) fn move_count(tx: &mut Tx<'_>, before: Option<&Matter>, after: &Matter) -> Result<()> {
    let locate = |matter: &Matter| CountKey::of_matter(matter).map(|key| (matter.place, key));
    let (from, to) = (before.and_then(locate), locate(after));

    for (counted, change) in [(from, -1), (to, 1)] {
        if let Some((place, key)) = counted.filter(|_| from != to) {
            add_to_count(tx, place, key, change)?;
        }
    }
    Ok(())
}

/// Takes a matter out of its counts, or adds it, while its place gets other ancestors.
pub(crate) fn count_matter(tx: &mut Tx<'_>, matter: &Matter, change: i64) -> Result<()> {
    CountKey::of_matter(matter).map_or(Ok(()), |key| add_to_count(tx, matter.place, key, change))
}

/// Counts at the place and at all its ancestors.
fn add_to_count(tx: &mut Tx<'_>, place: PlaceId, key: CountKey, change: i64) -> Result<()> {
    let (township, village) = get_township_and_village(tx, place)?;
    let above = [Some(tx.county().uuid()), township.map(|id| id.uuid()), village.map(|id| id.uuid())];
    let above = above.into_iter().flatten().map(|within| (within, true));

    for (within, whole) in above.chain([(place.uuid(), false)]) {
        tx.execute(
            sql!(
                "INSERT INTO status_count (county_id, within_id, whole, plan, build, manage, evaluate, share, phase, open_stage, n)
                 VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11)
                 ON CONFLICT (county_id, within_id, whole, plan, build, manage, evaluate, share, phase, open_stage)
                 DO UPDATE SET n = status_count.n + excluded.n"
            ),
            args![
                within,
                whole,
                key.plan.as_str(),
                key.stages.build.as_str(),
                key.stages.manage.as_str(),
                key.stages.evaluate.as_str(),
                key.stages.share.as_str(),
                key.phase.as_str(),
                key.stage.map(StrEnum::as_str).unwrap_or_default(),
                change
            ],
        )?;
    }
    Ok(())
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

    let rows = tx.fetch_whole(
        sql!(
            "SELECT plan, build, manage, evaluate, share, phase, NULLIF(open_stage, ''), n FROM status_count
             WHERE county_id = $1 AND within_id IN ($2, $3) AND whole = $4 AND n > 0 LIMIT 5000"
        ),
        args![own, village.unwrap_or(own), is_whole],
    )?;
    Ok(MatterCounts(rows))
}

/// Like `count_by_state`, for each township or village directly below `parent`.
pub fn count_by_child(tx: &mut Tx<'_>, parent: PlaceId) -> Result<BTreeMap<PlaceId, MatterCounts>> {
    let rows: Vec<RowWithExtraColumn<CountRow, PlaceId>> = tx.fetch_whole(
        sql!(
            "SELECT c.plan, c.build, c.manage, c.evaluate, c.share, c.phase, NULLIF(c.open_stage, ''), c.n, p.id FROM place p CROSS JOIN status_count c
             WHERE p.county_id = $1 AND p.parent_id = $2 AND c.county_id = $1 AND c.within_id = p.id AND c.whole AND c.n > 0 LIMIT 200000"
        ),
        args![parent],
    )?;

    let mut counts = BTreeMap::<PlaceId, MatterCounts>::new();
    for RowWithExtraColumn(row, place) in rows {
        counts.entry(place).or_default().0.push(row);
    }
    Ok(counts)
}
