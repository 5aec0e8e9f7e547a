//! The files of a counted vote quote its question and its options. After words were removed from these, the files are written anew.

use super::{pabulib, tally};
use civic::id::PollId;
use civic::record::Verb;
use count::budget::pabulib::read;
use store::Deed;
use store::decide::poll;
use store::people::place;
use store::{Error, Result};

/// Counts the same ballots again under the present words, and records the digest of the new file.
pub(crate) fn reworded(deed: &mut Deed<'_, '_>, id: PollId) -> Result<()> {
    let mut one = deed.get(id)?;
    let Some((old, stored)) = poll::file(deed.tx, id)? else { return Ok(()) };
    let corrupt = || Error::Corrupt { table: "poll_file", column: "ballots".to_owned(), id: id.to_string() };
    let election = read(old.as_bytes()).map_err(|_| corrupt())?.election;
    let mut ballots: Vec<Vec<usize>> = Vec::new();
    for ballot in &election.ballots {
        ballots.extend((0..ballot.many).map(|_| ballot.marks.iter().map(|mark| mark.project() + 1).collect()));
    }
    // Empty ballots are counted and not listed.
    ballots.resize(usize::try_from(election.voters).map_err(|_| corrupt())?, Vec::new());
    let file = pabulib::file(&one, &place::line(deed.tx, one.place)?, &ballots);
    if let Some(outcome) = &mut one.outcome {
        let result = tally::count_again(&file, outcome.lot.as_deref(), &stored).map_err(|_| corrupt())?;
        // A file that is not published has no digest.
        outcome.file = outcome.file.as_ref().map(|_| tally::digest(&file));
        poll::put_file(deed.tx, id, &file, &result)?;
        deed.change(&one, Verb::Erase)?;
    }
    Ok(())
}
