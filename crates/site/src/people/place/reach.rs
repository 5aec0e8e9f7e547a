//! Where pages about places below one's own begin, and how far up they lead: by the posts that somebody holds.

use crate::frame::{Error, Fields, Result, Visit};
use civic::id::PlaceId;
use civic::people::place::Place;
use civic::people::standing::{Action, posts};
use store::Tx;

/// The code of the place that an address asks for with `at`, or else of one where a post of the reader is for an action.
pub async fn asked_or_own(visit: &Visit, action: Action, asked: &Fields) -> Result<String> {
    let own = visit.asker().standings.into_iter().find(|s| posts(action).contains(&s.post));
    Ok(match (asked.value("at"), own) {
        ("", Some(standing)) => {
            let read = move |tx: &mut Tx<'_>| tx.get(standing.place).map_err(Error::from);
            visit.read(read).await?.code.to_string()
        }
        (code, _) => code.to_owned(),
    })
}

/// The places above the first of a line, innermost first, that a post of the reader for an action reaches as well.
pub fn reached_above<'l>(visit: &Visit, action: Action, line: &'l [Place]) -> Vec<&'l Place> {
    let standings = visit.asker().standings;
    let reach = |p: &&Place| {
        let path: Vec<PlaceId> = line.iter().skip_while(|q| q.id != p.id).map(|q| q.id).collect();
        standings.iter().any(|s| posts(action).contains(&s.post) && path.contains(&s.place))
    };
    line.iter().skip(1).filter(reach).collect()
}
