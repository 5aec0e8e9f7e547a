//! Extends the votes, surveys and conversations that were open in a restored backup.

use crate::entity::{Entity, load_by_id};
use crate::{Result, UnitOfWork, args, sql};
use civic::decide::conversation::Conversation;
use civic::decide::poll::Poll;
use civic::record::extension::LostDays;
use surveys::survey::Survey;
use uuid::Uuid;

pub fn extend_all(uow: &mut UnitOfWork<'_, '_>, lost: LostDays) -> Result<()> {
    let polls = sql!("SELECT id FROM poll WHERE county_id = $1 AND state = 'open' AND until_on >= $2 LIMIT 1000000");
    extend_each(uow, polls, lost, Poll::extend_after_restore)?;

    let surveys =
        sql!("SELECT id FROM survey WHERE county_id = $1 AND state = 'open' AND until_on >= $2 LIMIT 1000000");
    extend_each(uow, surveys, lost, Survey::extend_after_restore)?;

    let conversations =
        sql!("SELECT id FROM conversation WHERE county_id = $1 AND state = 'open' AND until_on >= $2 LIMIT 1000000");
    extend_each(uow, conversations, lost, Conversation::extend_after_restore)
}

fn extend_each<K: Entity + PartialEq>(
    uow: &mut UnitOfWork<'_, '_>,
    select_open: &'static str,
    lost: LostDays,
    extend: fn(&K, LostDays) -> Option<K>,
) -> Result<()> {
    let ids: Vec<(Uuid,)> = uow.tx.fetch_whole(select_open, args![lost.since])?;

    for (id,) in ids {
        let open: K = load_by_id(uow.tx, id.into())?;
        uow.follow(&open, |open| extend(open, lost))?;
    }
    Ok(())
}
