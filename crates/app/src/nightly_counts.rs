//! Counts private acts once a day. A number that moved at once would tell an onlooker who had just acted.

use crate::decide::reach::mark_heard_hamlets;
use crate::intake::proposal::count_proposal_support;
use crate::{App, Error, Result};
use civic::intake::proposal::PROPOSAL_SUPPORT_DAYS;
use civic::programme::annual_report::first_day_of_year;
use civic::record::Actor;
use store::intake::proposal;
use store::people::county::County;
use store::{UnauditedWriteReason, UnitOfWork};

fn write_summary<T: Send + 'static>(
    app: &App,
    county: &County,
    step: impl Fn(&mut UnitOfWork<'_, '_>) -> Result<T> + Send + 'static,
) -> Result<T> {
    let (own, now) = (app.clone(), app.now());
    let today = App::county_time_zone(county).local_day_of(now);
    app.db().write_blocking(county.id, move |tx| {
        let mut chance = own.entropy();
        let mut uow = UnitOfWork::new(tx, Actor::ANONYMOUS_OR_SYSTEM, now, today, &mut chance);
        let value = step(&mut uow)?;
        Ok(if uow.written_audit_entries().is_empty() {
            uow.finish_unaudited(UnauditedWriteReason::Summary, value)
        } else {
            uow.finish(value)?
        })
    })
}

/// Counts the support of proposals, the reach of matters, and once a month the households of each stage. Only the day's
/// first call does anything. It must come before votes and conversations are closed, which deletes who took part.
pub fn run_nightly_counts(app: &App, county: &County) -> Result<()> {
    let zone = App::county_time_zone(county);
    let today = zone.local_day_of(app.now());
    let (midnight, new_year) = (zone.start_of_day(today), zone.start_of_day(first_day_of_year(today.plus_days(-1))));
    if !write_summary(app, county, move |uow| {
        Ok(store::limit::try_consume_attempt(uow.tx, "nightly-counts", midnight, 1, 1)?)
    })? {
        return Ok(());
    }
    let (proposals, matters, villages) = app.db().read_blocking(county.id, move |tx| {
        Ok::<_, Error>((
            proposal::list_ids_to_count(tx, today.plus_days(-PROPOSAL_SUPPORT_DAYS))?,
            store::decide::reach::list_discussed_matters(tx)?,
            store::programme::stage_households::list_uncounted_villages(tx, today)?,
        ))
    })?;
    let own = app.clone();
    let rules = std::sync::Arc::new(app.db().read_blocking(county.id, move |tx| own.load_rules_uncached(tx))?);
    // One failure must not keep the others from being counted today.
    let mut result = Ok(());
    for (id,) in proposals {
        let rules = rules.clone();
        result = result.and(write_summary(app, county, move |uow| count_proposal_support(uow, &rules, id)));
    }
    for (id,) in matters {
        result = result.and(write_summary(app, county, move |uow| mark_heard_hamlets(uow.tx, id, today)));
    }
    for (id,) in villages {
        result = result.and(write_summary(app, county, move |uow| {
            Ok(store::programme::stage_households::count_village(uow.tx, id, today, (new_year, midnight))?)
        }));
    }
    result
}
