//! Files a village's records under the village and township that answer for it today.
//!
//! Desks, permissions and lists all read the derived columns `village_id` and `township_id`. No recorded fact changes.

use super::place::get_lineage;
use crate::intake::need_count;
use crate::{Db, Result, Tx, UnauditedWriteReason, args, sql, wait};
use civic::id::{CountyId, MatterId, NeedId};
use civic::people::place::Place;

const REFILE_SQL: [&str; 8] = [
    sql!("UPDATE place SET village_id = $3, township_id = $4 WHERE county_id = $1 AND village_id = $2"),
    sql!("UPDATE matter SET village_id = $3, township_id = $4 WHERE county_id = $1 AND village_id = $2"),
    sql!("UPDATE need SET village_id = $3, township_id = $4 WHERE county_id = $1 AND village_id = $2"),
    sql!("UPDATE danger SET village_id = $3, township_id = $4 WHERE county_id = $1 AND village_id = $2"),
    sql!("UPDATE meeting SET village_id = $3, township_id = $4 WHERE county_id = $1 AND village_id = $2"),
    sql!("UPDATE resolution SET village_id = $3, township_id = $4 WHERE county_id = $1 AND village_id = $2"),
    sql!("UPDATE posting SET village_id = $3, township_id = $4 WHERE county_id = $1 AND village_id = $2"),
    sql!("UPDATE promise SET village_id = $3, township_id = $4 WHERE county_id = $1 AND village_id = $2"),
];

const REFILE_PEOPLE_SQL: [&str; 4] = [
    sql!("UPDATE household SET village_id = $3 WHERE county_id = $1 AND village_id = $2"),
    sql!("UPDATE departure SET village_id = $3 WHERE county_id = $1 AND village_id = $2"),
    sql!("UPDATE name_request SET village_id = $3 WHERE county_id = $1 AND village_id = $2"),
    sql!("UPDATE notification SET print_place_id = $3 WHERE county_id = $1 AND print_place_id = $2"),
];

fn adjust_counts(tx: &mut Tx<'_>, matters: &[(MatterId,)], needs: &[(NeedId,)], more: i64) -> Result<()> {
    for (id,) in matters {
        let one = tx.get(*id)?;
        crate::lifecycle::matter_counts::count_matter(tx, &one, more)?;
    }

    needs.iter().try_for_each(|(id,)| need_count::adjust_all_counts(tx, *id, more))
}

/// Does nothing unless `one` is a village with a new successor or township.
pub(super) fn refile_village(tx: &mut Tx<'_>, one: &Place) -> Result<()> {
    let before = get_lineage(tx, one.id)?;
    let successor = one.became.map(|id| get_lineage(tx, id)).transpose()?.filter(|to| to.village.is_some());
    let (village, township) = successor.map_or((before.village, one.parent), |to| (to.village, to.township));
    if before.village != Some(one.id) || (village, township) == (before.village, before.township) {
        return Ok(());
    }

    let matters = tx.fetch_whole(
        sql!(
            "SELECT id FROM matter WHERE county_id = $1 AND village_id = $2 AND number IS NOT NULL
             AND merged_into IS NULL LIMIT 1000000"
        ),
        args![one.id],
    )?;
    let needs = tx.fetch_whole(
        sql!("SELECT id FROM need WHERE county_id = $1 AND village_id = $2 LIMIT 1000000"),
        args![one.id],
    )?;
    adjust_counts(tx, &matters, &needs, -1)?;

    for statement in REFILE_SQL {
        tx.execute(statement, args![one.id, village, township])?;
    }
    for statement in REFILE_PEOPLE_SQL {
        tx.execute(statement, args![one.id, village])?;
    }
    tx.memos.lineage = None;

    adjust_counts(tx, &matters, &needs, 1)?;
    crate::search::refresh_village(tx, one.id)?;
    wait::refresh_tasks_of_place(tx, one.id)?;
    crate::cash::month_end::disclosure::refresh_disclosure_tasks(tx, one.id)?;
    village.map_or(Ok(()), |id| crate::cash::rest::refresh_stopped_works(tx, id))?;
    village.map_or(Ok(()), |id| wait::refresh_pending_tasks(tx, id))
}

/// For the villages that were merged before their successors got their records.
pub(crate) fn refile_ended_villages(db: &Db, county: CountyId) -> Result<()> {
    for one in
        db.read_blocking(county, super::place::list_all_including_ended)?.into_iter().filter(|one| one.became.is_some())
    {
        db.write_blocking(county, move |tx| {
            refile_village(tx, &one).map(|()| tx.commit_unaudited(UnauditedWriteReason::Index, ()))
        })?;
    }
    Ok(())
}
