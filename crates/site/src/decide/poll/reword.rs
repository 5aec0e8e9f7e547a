//! The files of a counted vote quote its question and its options. After words were removed from these, the files are written anew.

use super::tally;
use civic::decide::poll::Poll;
use civic::id::PollId;
use count::budget::pabulib::read;
use store::decide::poll;
use store::{Error, Result, Tx};

/// Counts the same ballots again under the present words. Answers the vote with the digest of its new file.
pub(crate) fn reworded(tx: &mut Tx<'_>, id: PollId) -> Result<Poll> {
    let mut one = poll::get(tx, id)?;
    let Some((old, _)) = poll::file(tx, id)? else { return Ok(one) };
    let corrupt = || Error::Corrupt { table: "poll_file", column: "ballots".to_owned(), id: id.to_string() };
    let election = read(old.as_bytes()).map_err(|_| corrupt())?.election;
    let mut ballots: Vec<Vec<usize>> = Vec::new();
    for ballot in &election.ballots {
        ballots.extend((0..ballot.many).map(|_| ballot.marks.iter().map(|mark| mark.project + 1).collect()));
    }
    // Empty ballots are counted and not listed.
    ballots.resize(usize::try_from(election.voters).map_err(|_| corrupt())?, Vec::new());
    let file = tally::file(&one, &ballots);
    if let Some(outcome) = &mut one.outcome {
        let result = tally::count(&file, outcome.lot.as_deref()).map_err(|_| corrupt())?;
        // A file that is not published has no digest.
        outcome.file = outcome.file.as_ref().map(|_| tally::digest(&file));
        poll::put_file(tx, id, &file, &result)?;
        poll::change(tx, &one)?;
    }
    Ok(one)
}
