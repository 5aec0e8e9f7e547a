//! What became of the promises whose day is over. Their sources made them, so this reads them from the database.

use super::draw::Draw;
use super::when::When;
use anyhow::{Result, anyhow};
use civic::decide::promise::source::Source;
use civic::decide::promise::{Promise, Verdict};
use civic::id::CountyId;
use civic::record::{Actor, Verb};
use site::frame::{Error, OrRefuse};
use store::decide::matter::Within;
use store::decide::promise;
use store::decide::promise::list::{self, ListedPromise, Mark, Part};
use store::people::standing;
use store::{Db, Deed, Quiet, Tx};

/// Promises in one unit of work.
const PAGE: u32 = 500;

/// Committees keep most promises of their answers, raisers judge some, and residents remind of the rest.
pub(super) fn live(db: &Db, county: CountyId, seed: u64, when: &When) -> Result<()> {
    let mut after: Option<Mark> = None;
    loop {
        let (when, from) = (when.clone(), after.take());
        let written = db.write_now(county, move |tx| {
            let late = list::page(tx, Within::County, Part::Late, when.today, from.clone(), PAGE)?;
            for row in &late {
                fate(tx, row, seed, &when)?;
            }
            Ok::<_, Error>(tx.commit_quiet(Quiet::Nothing, late.last().map(|last| Mark::of(&last.promise))))
        });
        after = written.map_err(|error| anyhow!("the promises of the demo county: {error:?}"))?;
        if after.is_none() {
            return Ok(());
        }
    }
}

fn fate(tx: &mut Tx<'_>, row: &ListedPromise, seed: u64, when: &When) -> site::frame::Result<()> {
    let one: &Promise = &row.promise;
    // A unit of work may run twice, so chance begins anew with each promise.
    let draw = &mut Draw::new(seed ^ one.id.uuid().as_u64_pair().1);
    let Some(day) = one.due.filter(|_| one.source == Source::Answer && draw.yes(85)) else {
        return Ok((0..draw.between(0..=12)).try_for_each(|_| promise::remind(tx, one.id))?);
    };
    let verdict = draw.yes(60).then(|| if draw.yes(85) { Verdict::Done } else { Verdict::NotYet });
    let account = standing::at_place(tx, row.circle, one.post, 1)?.first().map(|held| held.account);
    let mut deed = Deed::new(tx, Actor { account, post: Some(one.post) }, when.at(day, 16, 0), day, draw);
    let done = deed.change(&one.done("照答复里说的办了，大家可以去看。", None, day).refuse()?, Verb::End)?;
    if let Some(verdict) = verdict {
        deed.actor = Actor::NOBODY;
        deed.change(&done.judged(verdict, day).refuse()?, verdict.verb())?;
    }
    Ok(())
}
