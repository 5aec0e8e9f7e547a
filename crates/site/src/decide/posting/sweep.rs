//! The daily step: a matter whose postings ran their full days, with every objection answered, stands disclosed.

use crate::frame::{App, Error, OrRefuse, Result};
use civic::decide::posting::disclose;
use civic::id::MatterId;
use civic::record::Verb;
use store::decide::{objection, posting, resolution};
use store::people::county::County;

/// Matters looked at in one turn; the rest follows with the next.
const MATTERS_MAX: u32 = 500;

/// Moves every matter of a county on that is due, and says how many. Safe to run twice and from several processes: a matter that moved
/// meanwhile is left alone. Called by the worker on a thread of its own.
pub fn sweep(app: &App, county: &County) -> Result<usize> {
    let today = App::zone(county).day(app.now());
    let mut after: Option<MatterId> = None;
    let mut moved = 0;
    loop {
        let due: Vec<MatterId> = app.db().read_now(county.id, move |tx| {
            posting::due_to_disclose(tx, today, after, MATTERS_MAX).map_err(Error::from)
        })?;
        let Some(last) = due.last() else { return Ok(moved) };
        after = Some(*last);
        for id in due {
            let disclosed = app.step(county, move |deed| {
                let before = deed.get(id)?;
                let postings = posting::of_matter(deed.tx, id)?;
                let resolutions = resolution::of_matter(deed.tx, id)?;
                let objections = objection::of_matter(deed.tx, id)?;
                let disclosed = disclose(&before, &resolutions, &postings, &objections, deed.today).refuse()?;
                deed.change(&disclosed, Verb::Change)?;
                Ok(())
            })?;
            moved += usize::from(disclosed);
        }
    }
}
