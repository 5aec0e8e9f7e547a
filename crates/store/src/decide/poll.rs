//! Queries for priority votes: options, ballots until the count, and the resulting file (docs/reference/votes.md).

use crate::entity::{self, Entity, entity_table};
use crate::lifecycle::matter_parts::matter_sql;
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::decide::poll::{
    BALLOTS_TO_SHOW_RESULT_MIN, Poll, PollOption, PollOutcome, VoterParticipation, decode_selected_options,
    encode_selected_options,
};
use civic::decide::poll_paper::PaperBallotCounts;
use civic::id::{MatterId, PlaceId, PollId};
use civic::money::Fen;
use civic::record::extension::RestoreExtension;
use civic::small_counts::{PublishedCountKind, is_large_enough_to_publish};
use civic::time::{Day, Timestamp};
use uuid::Uuid;

entity_table! {
    Poll in "poll", |row, one| {
        id: fixed,
        matter: fixed "matter_id",
        place: fixed "place_id",
        title: fixed,
        budget: fixed "budget_fen",
        frame: fixed as token,
        invited: fixed,
        decided_by: fixed,
        from: fixed "from_on",
        until: mutable "until_on",
        extension: {
            planned_until: mutable -> Option<Day> = one.extension.map(|extension| extension.planned_until),
            lost_since: mutable -> Option<Day> = one.extension.map(|extension| extension.lost_since),
        } => planned_until.zip(lost_since).map(|(planned_until, lost_since)| RestoreExtension { planned_until, lost_since }),
        // Options are in their own table and loaded afterwards.
        options: {} => Vec::new(),
        sheets: mutable,
        state: mutable as token,
        created_at: fixed,
        version: fixed,
        outcome: {
            ballots: mutable -> Option<i64> = one.outcome.as_ref().and_then(|it| it.ballots),
            file: mutable "file_digest" = one.outcome.as_ref().and_then(|it| it.file.clone()),
            chosen: mutable -> Option<String> = one.outcome.as_ref().map(|it| encode_selected_options(&it.chosen)),
            lot: mutable = one.outcome.as_ref().and_then(|it| it.lot.clone()),
            closed_on: mutable = one.outcome.as_ref().map(|it| it.closed_on),
            paper_handed: mutable = one.outcome.as_ref().and_then(|it| it.paper).map(|it| it.handed),
            out: mutable "paper_out" = one.outcome.as_ref().and_then(|it| it.paper).and_then(|it| it.out),
            back: mutable "paper_back" = one.outcome.as_ref().and_then(|it| it.paper).and_then(|it| it.back),
            differing: mutable "paper_differing" -> Option<i64> =
                one.outcome.as_ref().and_then(|it| it.paper).map(|it| it.differing),
            retyped: mutable "paper_retyped" -> Option<i64> =
                one.outcome.as_ref().and_then(|it| it.paper).map(|it| it.retyped),
            denied: mutable "paper_denied" -> Option<i64> =
                one.outcome.as_ref().and_then(|it| it.paper).map(|it| it.denied),
        } => match (chosen, closed_on) {
            (Some(chosen), Some(closed_on)) => {
                let paper = match paper_handed {
                    Some(handed) => Some(PaperBallotCounts {
                        handed, out, back,
                        differing: differing.ok_or_else(|| row.corrupt_error())?,
                        retyped: retyped.ok_or_else(|| row.corrupt_error())?,
                        denied: denied.ok_or_else(|| row.corrupt_error())?,
                    }),
                    None => None,
                };
                let chosen = decode_selected_options(&chosen).ok_or_else(|| row.corrupt_error())?;
                let ballots = ballots.filter(|ballots| is_large_enough_to_publish(PublishedCountKind::Answers, *ballots));
                let file = ballots.and(file);
                Some(PollOutcome { ballots, file, paper, chosen, lot, closed_on })
            }
            _ => None,
        },
    }
}

impl Entity for Poll {
    type Id = PollId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::insert(tx, self, &[])?;
        for (position, one) in (1_i64..).zip(&self.options) {
            tx.execute(
                sql!(
                    "INSERT INTO poll_option (county_id, poll_id, position, name, cost_fen, note, matter_id)
                     VALUES ($1, $2, $3, $4, $5, $6, $7)"
                ),
                args![self.id, position, one.name.as_str(), one.cost, one.note.as_deref(), one.matter],
            )?;
        }
        Ok(())
    }

    fn load_children(self, tx: &mut Tx<'_>) -> Result<Self> {
        let rows: Vec<(String, Fen, Option<String>, Option<MatterId>)> = tx.fetch_all(
        sql!(
            "SELECT name, cost_fen, note, matter_id FROM poll_option WHERE county_id = $1 AND poll_id = $2 ORDER BY position LIMIT 100"
        ),
        args![self.id],
    )?;
        let options = rows.into_iter().map(|(name, cost, note, matter)| PollOption { name, cost, note, matter });
        Ok(Poll { options: options.collect(), ..self })
    }
}

struct BallotChoicesRow(Vec<usize>);
impl FromRow for BallotChoicesRow {
    const TABLE: &'static str = "poll_ballot";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let picks: String = row.get()?;
        decode_selected_options(&picks).map(Self).ok_or_else(|| row.corrupt_error())
    }
}

/// Lists the priority votes of a matter and of the matters merged into it, oldest first, without their options.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Poll>> {
    tx.fetch_by_matter(
        matter_sql!(Poll, "SELECT {} FROM poll WHERE county_id = $1 AND matter_id = $2 ORDER BY id LIMIT 50"),
        matter,
        |has| has.polls,
    )
}

/// Lists the id and question of the votes open on `today` at a place, above it or below it, earliest deadline first.
pub fn list_open(tx: &mut Tx<'_>, place: PlaceId, today: Day, rows_max: u32) -> Result<Vec<(PollId, String)>> {
    tx.fetch_all(
        sql!(
            "SELECT v.id, v.title FROM place o CROSS JOIN place p CROSS JOIN poll v
             WHERE o.county_id = $1 AND o.id = $2 AND p.county_id = $1 AND v.county_id = $1 AND v.place_id = p.id
                 AND v.state = 'open' AND v.from_on <= $3 AND v.until_on >= $3
                 AND (p.id = o.id OR p.village_id = o.id OR p.township_id = o.id OR p.root_id = o.id
                     OR o.village_id = p.id OR o.township_id = p.id OR o.root_id = p.id)
             ORDER BY v.until_on, v.id LIMIT $4"
        ),
        args![place, today, rows_max],
    )
}

/// Lists the votes with a public result at a place, above it or below it, latest first.
pub fn list_with_results(tx: &mut Tx<'_>, place: PlaceId, rows_max: u32) -> Result<Vec<(PollId, String)>> {
    tx.fetch_all(
        sql!(
            "SELECT v.id, v.title FROM place o CROSS JOIN place p CROSS JOIN poll v
             WHERE o.county_id = $1 AND o.id = $2 AND p.county_id = $1 AND v.county_id = $1 AND v.place_id = p.id
                 AND v.state = 'closed' AND v.ballots >= $4
                 AND (p.id = o.id OR p.village_id = o.id OR p.township_id = o.id OR p.root_id = o.id
                     OR o.village_id = p.id OR o.township_id = p.id OR o.root_id = p.id)
             ORDER BY v.until_on DESC, v.id DESC LIMIT $3"
        ),
        args![place, rows_max, BALLOTS_TO_SHOW_RESULT_MIN],
    )
}

/// Lists the votes with a public result that ended on `since` or later, at one of the places of `path`.
pub fn list_fresh_results(tx: &mut Tx<'_>, path: &[PlaceId], since: Day) -> Result<Vec<(PollId, String)>> {
    let [own, parent, grandparent, root] = crate::pad_id_list(path);

    tx.fetch_all(
        sql!(
            "SELECT id, title FROM poll WHERE county_id = $1 AND place_id IN ($2, $3, $4, $5) AND state = 'closed'
                 AND until_on >= $6 AND ballots >= $7 ORDER BY until_on DESC, id DESC LIMIT 3"
        ),
        args![own, parent, grandparent, root, since, BALLOTS_TO_SHOW_RESULT_MIN],
    )
}

/// Returns how a voter has taken part, and their picks if they voted online.
pub fn get_participation(tx: &mut Tx<'_>, poll: PollId, voter: Uuid) -> Result<(VoterParticipation, Vec<usize>)> {
    let rows: Vec<(Option<String>,)> = tx.fetch_all(
        sql!("SELECT picks FROM poll_ballot WHERE county_id = $1 AND poll_id = $2 AND voter_id = $3 LIMIT 1"),
        args![poll, voter],
    )?;
    Ok(match rows.into_iter().next() {
        None => (VoterParticipation::None, Vec::new()),
        Some((None,)) => (VoterParticipation::Paper, Vec::new()),
        Some((Some(picks),)) => (VoterParticipation::Page, decode_selected_options(&picks).unwrap_or_default()),
    })
}

/// Stores a voter's picks, replacing earlier ones. `None` marks a paper ballot.
pub fn upsert_ballot(tx: &mut Tx<'_>, poll: PollId, voter: Uuid, picks: Option<&[usize]>) -> Result<()> {
    tx.execute(
        sql!(
            "INSERT INTO poll_ballot (county_id, poll_id, voter_id, picks) VALUES ($1, $2, $3, $4)
             ON CONFLICT (county_id, poll_id, voter_id) DO UPDATE SET picks = EXCLUDED.picks"
        ),
        args![poll, voter, picks.map(encode_selected_options)],
    )?;
    Ok(())
}

pub fn delete_ballot(tx: &mut Tx<'_>, poll: PollId, voter: Uuid) -> Result<()> {
    tx.execute(
        sql!("DELETE FROM poll_ballot WHERE county_id = $1 AND poll_id = $2 AND voter_id = $3"),
        args![poll, voter],
    )?;
    super::caster::delete(tx, poll.uuid(), voter)
}

/// Lists the online ballots, sorted by content so that the order does not reveal whose they are.
pub fn list_online_ballots(tx: &mut Tx<'_>, poll: PollId) -> Result<Vec<Vec<usize>>> {
    let all: Vec<BallotChoicesRow> = tx.fetch_all(
        sql!(
            "SELECT picks FROM poll_ballot WHERE county_id = $1 AND poll_id = $2 AND picks IS NOT NULL ORDER BY picks LIMIT 1000000"
        ),
        args![poll],
    )?;
    Ok(all.into_iter().map(|BallotChoicesRow(picks)| picks).collect())
}

/// Deletes every row that links a voter to a ballot.
pub fn delete_voter_links(tx: &mut Tx<'_>, poll: PollId) -> Result<()> {
    tx.execute(sql!("DELETE FROM poll_ballot WHERE county_id = $1 AND poll_id = $2"), args![poll])?;
    super::caster::delete_by_vote_or_conversation(tx, poll.uuid())?;
    crate::pile::delete_all_scan_data(tx, poll.uuid())?;
    tx.execute(sql!("DELETE FROM poll_teller WHERE county_id = $1 AND poll_id = $2"), args![poll])?;
    tx.execute(sql!("DELETE FROM poll_paper WHERE county_id = $1 AND poll_id = $2"), args![poll])?;
    tx.execute(sql!("DELETE FROM poll_sheet WHERE county_id = $1 AND poll_id = $2"), args![poll])?;
    Ok(())
}

/// Stores the ballots file and its result, replacing earlier ones.
pub fn upsert_ballots_and_result_files(tx: &mut Tx<'_>, poll: PollId, ballots: &str, result: &str) -> Result<()> {
    tx.execute(
        sql!(
            "INSERT INTO poll_file (county_id, poll_id, ballots, result) VALUES ($1, $2, $3, $4)
             ON CONFLICT (county_id, poll_id) DO UPDATE SET ballots = EXCLUDED.ballots, result = EXCLUDED.result"
        ),
        args![poll, ballots, result],
    )?;
    Ok(())
}

/// Deletes files that were stored only for a tie-break.
pub fn delete_tie_break_files(tx: &mut Tx<'_>, poll: PollId) -> Result<()> {
    tx.execute(sql!("DELETE FROM poll_file WHERE county_id = $1 AND poll_id = $2"), args![poll])?;
    Ok(())
}

/// Finds the ballots file and its result; `None` before the count or if too few voted.
pub fn find_ballots_and_result_files(tx: &mut Tx<'_>, poll: PollId) -> Result<Option<(String, String)>> {
    let rows: Vec<(String, String)> = tx.fetch_all(
        sql!("SELECT ballots, result FROM poll_file WHERE county_id = $1 AND poll_id = $2 LIMIT 1"),
        args![poll],
    )?;
    Ok(rows.into_iter().next())
}
