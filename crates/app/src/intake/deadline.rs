//! Gives a deadline to the needs that came before their county adopted one.

use crate::{App, Error, Result};
use civic::id::{NeedId, PlaceId};
use civic::intake::need::{Need, ReplyDeadline};
use civic::record::AuditVerb;
use std::collections::BTreeMap;
use store::people::county::County;
use store::people::place;

/// The period begins today, because nobody can be late for a rule that did not exist. Returns the number of needs.
pub fn set_missing_deadlines(app: &App, county: &County) -> Result<usize> {
    let today = App::county_time_zone(county).local_day_of(app.now());
    let own = app.clone();
    let deadlines = app.db().read_blocking(county.id, move |tx| {
        let mut by_place: BTreeMap<PlaceId, Vec<NeedId>> = BTreeMap::new();
        for (need, place) in store::intake::need::list_without_deadline(tx)? {
            by_place.entry(place).or_default().push(need);
        }
        if by_place.is_empty() {
            return Ok(Vec::new());
        }

        let rules = own.load_rules_uncached(tx)?;
        let mut deadlines = Vec::new();
        for (at, needs) in by_place {
            let Some(due) = ReplyDeadline::from_rules(&rules, &place::ancestor_ids(tx, at)?, today) else { continue };
            deadlines.extend(needs.into_iter().map(|need| (need, due.clone())));
        }
        Ok::<_, Error>(deadlines)
    })?;

    let mut done = 0;
    for (id, due) in deadlines {
        done += usize::from(app.try_periodic_job_step(county, move |uow| {
            let need = Some(uow.get(id)?).filter(Need::lacks_deadline).ok_or(store::Error::Clash)?;
            Ok(uow.update(&Need { due: Some(due.clone()), ..need }, AuditVerb::Change)?)
        })?);
    }
    Ok(done)
}
