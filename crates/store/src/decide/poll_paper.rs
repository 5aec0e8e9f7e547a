//! The paper of a priority vote until it is counted: requests, the two tellers, their numbers and what they typed.

use crate::{FromRow, Reader, Result, Tx, args, sql, wait};
use civic::decide::poll::{Paper, read, written};
use civic::decide::poll_paper::{PaperCount, Papers, Request, Teller};
use civic::id::{AccountId, JobId, PollId};
use civic::time::Day;
use uuid::Uuid;

/// One way to tick, and how often the keeper and the checker typed it.
struct Typed(Vec<usize>, (i64, i64));
impl FromRow for Typed {
    const TABLE: &'static str = "poll_sheet";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let picks: String = row.get()?;
        Ok(Self(read(&picks).ok_or_else(|| row.corrupt())?, (row.get()?, row.get()?)))
    }
}

/// The paper of a vote.
pub fn get(tx: &mut Tx<'_>, poll: PollId) -> Result<Papers> {
    let (handed, denied) = tx.one(
        sql!("SELECT COUNT(*), COUNT(CASE WHEN objected THEN 1 END) FROM poll_ballot WHERE county_id = $1 AND poll_id = $2 AND picks IS NULL"),
        args![poll],
    )?;
    let seen = tx.optional(
        sql!("SELECT went_out, came_back, retyped FROM poll_paper WHERE county_id = $1 AND poll_id = $2"),
        args![poll],
    )?;
    let (out, back, retyped) = seen.unwrap_or((None, None, 0));
    let typed: Vec<Typed> = tx.all(
        sql!(
            "SELECT picks, COUNT(CASE WHEN NOT by_checker THEN 1 END), COUNT(CASE WHEN by_checker THEN 1 END) FROM poll_sheet
             WHERE county_id = $1 AND poll_id = $2 GROUP BY picks ORDER BY picks LIMIT 1000000"
        ),
        args![poll],
    )?;
    let count = PaperCount { handed, out, back, differing: 0, retyped, denied };
    Ok(Papers::new(count, typed.into_iter().map(|Typed(picks, both)| (picks, both)).collect()))
}

/// Keeps the checker's numbers, and how often typing started again.
pub fn put_count(tx: &mut Tx<'_>, poll: PollId, count: &PaperCount) -> Result<()> {
    tx.run(
        sql!(
            "INSERT INTO poll_paper (county_id, poll_id, went_out, came_back, retyped) VALUES ($1, $2, $3, $4, $5)
             ON CONFLICT (county_id, poll_id) DO UPDATE SET
                 went_out = EXCLUDED.went_out, came_back = EXCLUDED.came_back, retyped = EXCLUDED.retyped"
        ),
        args![poll, count.out, count.back, count.retyped],
    )?;
    wait::again(tx, poll)
}

/// Notes that a voter has a sheet, in place of any ballot. The checker has to count the box again.
pub fn hand_out(tx: &mut Tx<'_>, poll: PollId, voter: Uuid) -> Result<()> {
    super::poll::withdraw(tx, poll, voter)?;
    tx.run(sql!("UPDATE poll_paper SET came_back = NULL WHERE county_id = $1 AND poll_id = $2"), args![poll])?;
    super::poll::put_ballot(tx, poll, voter, None)?;
    wait::again(tx, poll)
}

/// Notes an account as a teller, and answers the part that it took first.
pub fn enlist(tx: &mut Tx<'_>, poll: PollId, account: AccountId, teller: Teller) -> Result<Teller> {
    let (checker,): (bool,) = tx.one(
        sql!(
            "INSERT INTO poll_teller (county_id, poll_id, account_id, checker) VALUES ($1, $2, $3, $4)
             ON CONFLICT (county_id, poll_id, account_id) DO UPDATE SET checker = poll_teller.checker RETURNING checker"
        ),
        args![poll, account, teller == Teller::Checker],
    )?;
    Ok(if checker { Teller::Checker } else { Teller::Keeper })
}

/// Adds sheets that one of the two typed.
pub fn put_sheets(tx: &mut Tx<'_>, poll: PollId, teller: Teller, sheets: &[Paper]) -> Result<()> {
    for sheet in sheets {
        tx.run(
            sql!("INSERT INTO poll_sheet (county_id, id, poll_id, picks, by_checker) VALUES ($1, $2, $3, $4, $5)"),
            args![sheet.id, poll, written(&sheet.picks), teller == Teller::Checker],
        )?;
    }
    wait::again(tx, poll)
}

/// Deletes what one of the two typed, and says how many sheets that were.
pub fn clear_sheets(tx: &mut Tx<'_>, poll: PollId, teller: Teller) -> Result<u64> {
    let sheets = tx.run(
        sql!("DELETE FROM poll_sheet WHERE county_id = $1 AND poll_id = $2 AND by_checker = $3"),
        args![poll, teller == Teller::Checker],
    )?;
    wait::again(tx, poll)?;
    Ok(sheets)
}

/// The request to replace a voter's ballot by paper.
pub fn request(tx: &mut Tx<'_>, poll: PollId, voter: Uuid) -> Result<Request> {
    let row: Option<(Option<Day>, bool, bool)> = tx.optional(
        sql!(
            "SELECT CASE WHEN j.state <> 'failed' THEN b.asked_on END, COALESCE(j.state, '') = 'done', b.objected FROM poll_ballot b
             LEFT JOIN job j ON j.county_id = b.county_id AND j.id = b.message_id
             WHERE b.county_id = $1 AND b.poll_id = $2 AND b.voter_id = $3"
        ),
        args![poll, voter],
    )?;
    Ok(row.map(|(asked_on, sent, objected)| Request { asked_on, sent, objected }).unwrap_or_default())
}

/// Notes the message that asks the voter.
pub fn ask(tx: &mut Tx<'_>, poll: PollId, voter: Uuid, message: JobId, today: Day) -> Result<()> {
    tx.change(
        sql!("UPDATE poll_ballot SET asked_on = $4, message_id = $5 WHERE county_id = $1 AND poll_id = $2 AND voter_id = $3"),
        args![poll, voter, today, message],
    )
}

/// Starts the time to object anew if this delayed message asked a voter.
pub fn asked_late(tx: &mut Tx<'_>, message: JobId, today: Day) -> Result<()> {
    tx.run(
        sql!("UPDATE poll_ballot SET asked_on = $3 WHERE county_id = $1 AND message_id = $2"),
        args![message, today],
    )?;
    Ok(())
}

/// Notes that a voter objects to a request or to a sheet in their name. Answers `false` if there is neither.
pub fn object(tx: &mut Tx<'_>, poll: PollId, voter: Uuid) -> Result<bool> {
    let rows = tx.run(
        sql!(
            "UPDATE poll_ballot SET objected = TRUE
             WHERE county_id = $1 AND poll_id = $2 AND voter_id = $3 AND (asked_on IS NOT NULL OR picks IS NULL)"
        ),
        args![poll, voter],
    )?;
    Ok(rows == 1)
}

/// The votes in which a resident can still object to paper, with their questions.
pub fn asking(tx: &mut Tx<'_>, resident: civic::id::ResidentId, today: Day) -> Result<Vec<(PollId, String)>> {
    tx.all(
        sql!(
            "SELECT v.id, v.title FROM caster c
             JOIN poll_ballot b ON b.county_id = c.county_id AND b.poll_id = c.subject_id AND b.voter_id = c.voter_id
             JOIN poll v ON v.county_id = b.county_id AND v.id = b.poll_id
             WHERE c.county_id = $1 AND c.resident_id = $2 AND b.asked_on IS NOT NULL AND NOT b.objected AND v.until_on >= $3
             ORDER BY v.until_on, v.id LIMIT 20"
        ),
        args![resident, today],
    )
}
