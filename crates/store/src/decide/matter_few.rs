//! Lists that show few of a place's matters. Each reads a partial index, so it passes over no merely closed matter.
//!
//! A statement repeats the condition of its index word for word. Its condition on the number is an expression, so that SQLite cannot take
//! the index of all public matters instead.

use super::matter::{Far, ListedMatter, Within};
use crate::{Result, Tx, args, sql};
use civic::decide::matter::{Matter, PlanState};
use civic::id::PlaceId;
use civic::stage::Stage;
use civic::token::Token;
use uuid::Uuid;

/// As [`super::matter::list`], before the time and the id `after`. `None` where another index serves the list better.
pub(super) fn list(
    tx: &mut Tx<'_>,
    within: Within,
    far: Far<'_>,
    category: Option<&str>,
    after: (i64, Uuid),
    rows_max: u32,
) -> Result<Option<Vec<ListedMatter>>> {
    let current = match far {
        Far::Plans(plans) => !plans.contains(&PlanState::Raised) && !plans.contains(&PlanState::Closed),
        _ => far == Far::AtWork,
    };
    let township = match within {
        Within::County => None,
        Within::Township(place) => Some(place),
        Within::Village(_) | Within::Near(..) if !current => return Ok(None),
        Within::Village(village) => return in_village(tx, (village, None), far, category, after, rows_max).map(Some),
        Within::Near(hamlet, village) => {
            return in_village(tx, (village, Some(hamlet)), far, category, after, rows_max).map(Some);
        }
    };
    match far {
        Far::Anywhere | Far::In(Stage::Decide) => Ok(None),
        // The county has an index by state.
        Far::Plans([_]) if township.is_none() => Ok(None),
        Far::Plans(_) if !current => Ok(None),
        Far::Plans(_) => unclosed(tx, township, &far.words(), category, after, rows_max).map(Some),
        Far::In(stage) => staged(tx, township, stage, category, after, rows_max).map(Some),
        Far::AtWork => at_work(tx, township, category, after, rows_max).map(Some),
    }
}

/// From the index `matter_current`. With a hamlet, only its own matters and those of the whole village.
fn in_village(
    tx: &mut Tx<'_>,
    (village, hamlet): (PlaceId, Option<PlaceId>),
    far: Far<'_>,
    category: Option<&str>,
    (at, id): (i64, Uuid),
    rows_max: u32,
) -> Result<Vec<ListedMatter>> {
    tx.all(
        sql!(Matter, "SELECT {m}, m.moved_at, p.name FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             WHERE m.county_id = $1 AND m.village_id = $4 AND (m.moved_at, m.id) < ($2, $3)
               AND (m.plan NOT IN ('raised', 'closed') OR 'open' IN (m.build, m.manage, m.evaluate, m.share))
               AND (CAST($8 AS TEXT) LIKE '%,' || m.plan || ',%' OR ($9 AND 'open' IN (m.build, m.manage, m.evaluate, m.share)))
               AND (m.place_id = m.village_id OR m.place_id = COALESCE($5, m.place_id)) AND COALESCE(m.number, '') <> '' AND m.merged_into IS NULL
               AND (CAST($7 AS TEXT) IS NULL OR ',' || m.categories || ',' LIKE '%,' || $7 || ',%')
             ORDER BY m.moved_at DESC, m.id DESC LIMIT $6"
        ),
        args![at, id, village, hamlet, rows_max, category, far.words(), far == Far::AtWork],
    )
}

/// From the index `matter_unclosed`. `plans` has a comma before and after each state.
fn unclosed(
    tx: &mut Tx<'_>,
    township: Option<PlaceId>,
    plans: &str,
    category: Option<&str>,
    (at, id): (i64, Uuid),
    rows_max: u32,
) -> Result<Vec<ListedMatter>> {
    tx.all(
        sql!(Matter, "SELECT {m}, m.moved_at, p.name FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             WHERE m.county_id = $1 AND m.plan NOT IN ('raised', 'closed') AND (m.moved_at, m.id) < ($2, $3) AND ($4 OR m.township_id = $5)
               AND CAST($8 AS TEXT) LIKE '%,' || m.plan || ',%' AND COALESCE(m.number, '') <> '' AND m.merged_into IS NULL
               AND (CAST($7 AS TEXT) IS NULL OR ',' || m.categories || ',' LIKE '%,' || $7 || ',%')
             ORDER BY m.moved_at DESC, m.id DESC LIMIT $6"
        ),
        args![at, id, township.is_none(), township, rows_max, category, plans],
    )
}

/// From the index `matter_staged`, for a stage after the first.
fn staged(
    tx: &mut Tx<'_>,
    township: Option<PlaceId>,
    stage: Stage,
    category: Option<&str>,
    (at, id): (i64, Uuid),
    rows_max: u32,
) -> Result<Vec<ListedMatter>> {
    tx.all(
        sql!(Matter, "SELECT {m}, m.moved_at, p.name FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             WHERE m.county_id = $1
               AND (m.build IN ('open', 'done') OR m.manage IN ('open', 'done') OR m.evaluate IN ('open', 'done') OR m.share IN ('open', 'done'))
               AND CASE CAST($8 AS TEXT) WHEN 'build' THEN m.build WHEN 'manage' THEN m.manage WHEN 'evaluate' THEN m.evaluate
                   WHEN 'share' THEN m.share END IN ('open', 'done')
               AND (m.moved_at, m.id) < ($2, $3) AND ($4 OR m.township_id = $5) AND COALESCE(m.number, '') <> '' AND m.merged_into IS NULL
               AND (CAST($7 AS TEXT) IS NULL OR ',' || m.categories || ',' LIKE '%,' || $7 || ',%')
             ORDER BY m.moved_at DESC, m.id DESC LIMIT $6"
        ),
        args![at, id, township.is_none(), township, rows_max, category, stage.as_str()],
    )
}

/// From the index `matter_at_work`.
fn at_work(
    tx: &mut Tx<'_>,
    township: Option<PlaceId>,
    category: Option<&str>,
    (at, id): (i64, Uuid),
    rows_max: u32,
) -> Result<Vec<ListedMatter>> {
    tx.all(
        sql!(Matter, "SELECT {m}, m.moved_at, p.name FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             WHERE m.county_id = $1 AND (m.build = 'open' OR m.manage = 'open' OR m.evaluate = 'open' OR m.share = 'open')
               AND COALESCE(m.number, '') <> '' AND m.merged_into IS NULL AND (m.moved_at, m.id) < ($2, $3) AND ($4 OR m.township_id = $5)
               AND (CAST($7 AS TEXT) IS NULL OR ',' || m.categories || ',' LIKE '%,' || $7 || ',%')
             ORDER BY m.moved_at DESC, m.id DESC LIMIT $6"
        ),
        args![at, id, township.is_none(), township, rows_max, category],
    )
}
