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

/// Generates the promises' outcomes: committees keep nearly all that they promised in answers and talks, residents
/// confirm some of those, and the rest get reminders.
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
            let showcase = store::people::account::find_by_login(tx, "demo-committee")?.ok_or(Error::NotFound)?.place;
            for row in &late {
                generate_promise_outcome(tx, row, row.circle == showcase, seed, &when)?;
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

/// The showcase village leaves its errands from talks, so that a visitor has late promises to remind of.
fn generate_promise_outcome(
    tx: &mut Tx<'_>,
    row: &ListedPromise,
    is_showcase: bool,
    seed: u64,
    when: &Timeline,
) -> app::Result<()> {
    let one: &Promise = &row.promise;
    // A transaction may be retried, so the random generator is seeded afresh for each promise.
    let draw = &mut SeededRng::new(seed ^ one.id.uuid().as_u64_pair().1);
    let is_kept = match one.source {
        PromiseSource::Answer => !is_showcase || draw.is_true_with_percent_chance(85),
        PromiseSource::Point(_) => !is_showcase && draw.is_true_with_percent_chance(96),
        _ => false,
    };
    let Some(day) = one.due.filter(|_| is_kept) else {
        return Ok((0..draw.random_int_in_range(0..=12)).try_for_each(|_| promise::increment_reminders(tx, one.id))?);
    };

    let is_answer = one.source == PromiseSource::Answer;
    let verdict = (is_answer && draw.is_true_with_percent_chance(60)).then_some(ResidentVerdictOnPromise::Done);
    let account = standing::list_by_place_and_role(tx, row.circle, one.role, 1)?.first().map(|held| held.account);
    let mut uow = UnitOfWork::new(
        tx,
        Actor { account, role: Some(one.role) },
        when.timestamp_capped_at_now(day, 16, 0),
        day,
        draw,
    );
    let done = uow.update(&one.mark_done("照说好的办了，大家可以去看。", None, day).refuse()?, AuditVerb::End)?;
    if let Some(verdict) = verdict {
        uow.actor = Actor::ANONYMOUS_OR_SYSTEM;
        uow.update(&done.record_verdict(verdict, None, day).refuse()?, verdict.audit_verb())?;
    }
    Ok(())
}
