//! Generates outcomes for the demo's overdue promises. The store creates promises by itself, for example from answers
//! and resolutions, so they are read from the database.

use super::rng::SeededRng;
use super::timeline::Timeline;
use anyhow::{Result, anyhow};
use app::{Error, OrRefuse};
use civic::decide::promise::source::PromiseSource;
use civic::decide::promise::{Promise, ResidentVerdictOnPromise};
use civic::id::CountyId;
use civic::record::{Actor, AuditVerb};
use store::decide::promise;
use store::decide::promise::list::{self, ListedPromise, PromiseCursor, PromiseListSection};
use store::lifecycle::matter::PlaceListScope;
use store::people::standing;
use store::{Db, Tx, UnauditedWriteReason, UnitOfWork};

/// The number of promises handled per transaction.
const PROMISES_PER_TRANSACTION: u32 = 500;

/// Generates the promises' outcomes: committees keep most promises made in answers, residents judge some of those, and
/// the rest get reminders.
pub(super) fn generate_promise_outcomes(db: &Db, county: CountyId, seed: u64, when: &Timeline) -> Result<()> {
    let mut after: Option<PromiseCursor> = None;
    loop {
        let (when, from) = (when.clone(), after.take());
        let written = db.write_blocking(county, move |tx| {
            let late = list::list_page(
                tx,
                PlaceListScope::County,
                PromiseListSection::Late,
                when.today,
                from.clone(),
                PROMISES_PER_TRANSACTION,
            )?;
            for row in &late {
                generate_promise_outcome(tx, row, seed, &when)?;
            }
            Ok::<_, Error>(tx.commit_unaudited(
                UnauditedWriteReason::Nothing,
                late.last().map(|last| PromiseCursor::from_last_promise(&last.promise)),
            ))
        });
        after = written.map_err(|error| anyhow!("the promises of the demo county: {error:?}"))?;
        if after.is_none() {
            return Ok(());
        }
    }
}

fn generate_promise_outcome(tx: &mut Tx<'_>, row: &ListedPromise, seed: u64, when: &Timeline) -> app::Result<()> {
    let one: &Promise = &row.promise;
    // A transaction may be retried, so the random generator is seeded afresh for each promise.
    let draw = &mut SeededRng::new(seed ^ one.id.uuid().as_u64_pair().1);
    let Some(day) = one.due.filter(|_| one.source == PromiseSource::Answer && draw.is_true_with_percent_chance(85))
    else {
        return Ok((0..draw.random_int_in_range(0..=12)).try_for_each(|_| promise::increment_reminders(tx, one.id))?);
    };
    let verdict = draw.is_true_with_percent_chance(60).then(|| {
        if draw.is_true_with_percent_chance(85) {
            ResidentVerdictOnPromise::Done
        } else {
            ResidentVerdictOnPromise::NotYet
        }
    });
    let account = standing::list_by_place_and_role(tx, row.circle, one.role, 1)?.first().map(|held| held.account);
    let mut uow = UnitOfWork::new(
        tx,
        Actor { account, role: Some(one.role) },
        when.timestamp_capped_at_now(day, 16, 0),
        day,
        draw,
    );
    let done = uow.update(&one.mark_done("照答复里说的办了，大家可以去看。", None, day).refuse()?, AuditVerb::End)?;
    if let Some(verdict) = verdict {
        uow.actor = Actor::ANONYMOUS_OR_SYSTEM;
        uow.update(&done.record_verdict(verdict, day).refuse()?, verdict.audit_verb())?;
    }
    Ok(())
}
