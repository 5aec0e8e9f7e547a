//! Queries for matter lists whose filter matches few rows. Each uses a partial index, so it does not scan closed
//! matters.
//!
//! Each statement repeats its index's condition verbatim. The condition on the public number is written as an
//! expression, so that SQLite cannot choose the index of all public matters instead.

use super::matter::{ListedMatter, PlaceListScope, ProgressFilter};
use crate::{Result, Tx, args, sql};
use civic::id::PlaceId;
use civic::lifecycle::matter::{DecisionStageState, Matter};
use civic::stage::Stage;
use civic::token::StrEnum;
use uuid::Uuid;

/// One page of a list.
#[derive(Clone, Copy)]
pub(super) struct MatterPage<'a> {
    /// The accepted states, each between commas.
    pub(super) states: &'a str,
    pub(super) category: Option<&'a str>,
    pub(super) after_moved_at: i64,
    pub(super) after_id: Uuid,
    pub(super) rows_max: u32,
}

/// Like `matter::list_public`. Returns `None` if another index suits the list better.
pub(super) fn list_by_partial_index(
    tx: &mut Tx<'_>,
    within: PlaceListScope,
    far: ProgressFilter<'_>,
    page: MatterPage<'_>,
) -> Result<Option<Vec<ListedMatter>>> {
    let (township, village, hamlet) = match within {
        PlaceListScope::County => (None, None, None),
        PlaceListScope::Township(place) => (Some(place), None, None),
        PlaceListScope::Village(village) => (None, Some(village), None),
        PlaceListScope::Near(hamlet, village) => (None, Some(village), Some(hamlet)),
    };
    let is_current = |plans: &[DecisionStageState]| {
        !plans.contains(&DecisionStageState::Raised) && !plans.contains(&DecisionStageState::Closed)
    };

    let rows = match (far, village) {
        (ProgressFilter::Open | ProgressFilter::OpenIn(_) | ProgressFilter::Discussed, Some(village)) => {
            list_counted_in_village(tx, village, hamlet, page)
        }
        (ProgressFilter::Open | ProgressFilter::OpenIn(_) | ProgressFilter::Discussed, None) => {
            list_counted(tx, township, page)
        }
        (ProgressFilter::Plans(plans), Some(village)) if is_current(plans) => {
            list_current_in_village(tx, village, hamlet, page)
        }
        // The county-wide list for a single state has its own index.
        (ProgressFilter::Plans([_]), None) if township.is_none() => return Ok(None),
        (ProgressFilter::Plans(plans), None) if is_current(plans) => list_unclosed(tx, township, page),
        (ProgressFilter::In(stage), None) if stage != Stage::Decide => list_in_stage(tx, township, stage, page),
        _ => return Ok(None),
    };
    rows.map(Some)
}

/// Lists the matters that count in a stage, through the index `matter_in_stage`.
fn list_counted(tx: &mut Tx<'_>, township: Option<PlaceId>, page: MatterPage<'_>) -> Result<Vec<ListedMatter>> {
    tx.fetch_all(
        sql!(Matter, "SELECT {m}, m.moved_at, p.name FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             WHERE m.county_id = $1 AND m.open_stage IS NOT NULL AND (m.moved_at, m.id) < ($2, $3) AND ($4 OR m.township_id = $5)
               AND COALESCE(CAST($8 AS TEXT) LIKE '%,' || m.phase || ',%' OR CAST($8 AS TEXT) LIKE '%,' || m.open_stage || ',%'
                   OR CAST($8 AS TEXT) LIKE '%,' || m.plan || '.' || m.open_stage || ',%', FALSE)
               AND (CAST($7 AS TEXT) IS NULL OR COALESCE(',' || m.categories || ',' LIKE '%,' || $7 || ',%', FALSE))
             ORDER BY m.moved_at DESC, m.id DESC LIMIT $6"
        ),
        args![page.after_moved_at, page.after_id, township.is_none(), township, page.rows_max, page.category, page.states],
    )
}

/// Like `list_counted`, through the index `matter_village_in_stage`.
fn list_counted_in_village(
    tx: &mut Tx<'_>,
    village: PlaceId,
    hamlet: Option<PlaceId>,
    page: MatterPage<'_>,
) -> Result<Vec<ListedMatter>> {
    tx.fetch_all(
        sql!(Matter, "SELECT {m}, m.moved_at, p.name FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             WHERE m.county_id = $1 AND m.village_id = $4 AND m.open_stage IS NOT NULL AND (m.moved_at, m.id) < ($2, $3)
               AND COALESCE(CAST($8 AS TEXT) LIKE '%,' || m.phase || ',%' OR CAST($8 AS TEXT) LIKE '%,' || m.open_stage || ',%'
                   OR CAST($8 AS TEXT) LIKE '%,' || m.plan || '.' || m.open_stage || ',%', FALSE)
               AND (m.place_id = m.village_id OR m.place_id = COALESCE($5, m.place_id))
               AND (CAST($7 AS TEXT) IS NULL OR COALESCE(',' || m.categories || ',' LIKE '%,' || $7 || ',%', FALSE))
             ORDER BY m.moved_at DESC, m.id DESC LIMIT $6"
        ),
        args![page.after_moved_at, page.after_id, village, hamlet, page.rows_max, page.category, page.states],
    )
}

/// Lists a village's matters through the index `matter_current`. Given a hamlet, lists only its own matters and the
/// village-wide ones.
fn list_current_in_village(
    tx: &mut Tx<'_>,
    village: PlaceId,
    hamlet: Option<PlaceId>,
    page: MatterPage<'_>,
) -> Result<Vec<ListedMatter>> {
    tx.fetch_all(
        sql!(Matter, "SELECT {m}, m.moved_at, p.name FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             WHERE m.county_id = $1 AND m.village_id = $4 AND (m.moved_at, m.id) < ($2, $3)
               AND (m.plan NOT IN ('raised', 'closed') OR 'open' IN (m.build, m.manage, m.evaluate, m.share))
               AND COALESCE(CAST($8 AS TEXT) LIKE '%,' || m.plan || ',%', FALSE)
               AND (m.place_id = m.village_id OR m.place_id = COALESCE($5, m.place_id)) AND COALESCE(m.number, '') <> '' AND m.merged_into IS NULL
               AND (CAST($7 AS TEXT) IS NULL OR COALESCE(',' || m.categories || ',' LIKE '%,' || $7 || ',%', FALSE))
             ORDER BY m.moved_at DESC, m.id DESC LIMIT $6"
        ),
        args![page.after_moved_at, page.after_id, village, hamlet, page.rows_max, page.category, page.states],
    )
}

/// Lists unclosed matters through the index `matter_unclosed`.
fn list_unclosed(tx: &mut Tx<'_>, township: Option<PlaceId>, page: MatterPage<'_>) -> Result<Vec<ListedMatter>> {
    tx.fetch_all(
        sql!(Matter, "SELECT {m}, m.moved_at, p.name FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             WHERE m.county_id = $1 AND m.plan NOT IN ('raised', 'closed') AND (m.moved_at, m.id) < ($2, $3) AND ($4 OR m.township_id = $5)
               AND COALESCE(CAST($8 AS TEXT) LIKE '%,' || m.plan || ',%', FALSE)
                   AND COALESCE(m.number, '') <> '' AND m.merged_into IS NULL
               AND (CAST($7 AS TEXT) IS NULL OR COALESCE(',' || m.categories || ',' LIKE '%,' || $7 || ',%', FALSE))
             ORDER BY m.moved_at DESC, m.id DESC LIMIT $6"
        ),
        args![page.after_moved_at, page.after_id, township.is_none(), township, page.rows_max, page.category, page.states],
    )
}

/// Lists the matters in a stage after the first, through the index `matter_staged`.
fn list_in_stage(
    tx: &mut Tx<'_>,
    township: Option<PlaceId>,
    stage: Stage,
    page: MatterPage<'_>,
) -> Result<Vec<ListedMatter>> {
    tx.fetch_all(
        sql!(Matter, "SELECT {m}, m.moved_at, p.name FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             WHERE m.county_id = $1
               AND (m.build IN ('open', 'done') OR m.manage IN ('open', 'done') OR m.evaluate IN ('open', 'done') OR m.share IN ('open', 'done'))
               AND CASE CAST($8 AS TEXT) WHEN 'build' THEN m.build WHEN 'manage' THEN m.manage WHEN 'evaluate' THEN m.evaluate
                   WHEN 'share' THEN m.share END IN ('open', 'done')
               AND (m.moved_at, m.id) < ($2, $3) AND ($4 OR m.township_id = $5) AND COALESCE(m.number, '') <> '' AND m.merged_into IS NULL
               AND (CAST($7 AS TEXT) IS NULL OR COALESCE(',' || m.categories || ',' LIKE '%,' || $7 || ',%', FALSE))
             ORDER BY m.moved_at DESC, m.id DESC LIMIT $6"
        ),
        args![page.after_moved_at, page.after_id, township.is_none(), township, page.rows_max, page.category, stage.as_str()],
    )
}
