//! Queries for vote counts. A count is never changed; a recount adds a new one.

use crate::entity::{Entity, entity_table};
use crate::lifecycle::matter_parts::matter_sql;
use crate::{Result, Tx, args, sql};
use civic::decide::motion::{CastVoteTotals, MotionVoteCount, VoteCountInput};
use civic::decide::roll::VoteWeight;
use civic::id::{CountId, MatterId, MeetingId};

entity_table! {
    MotionVoteCount in "motion_count", |row, one| {
        id: fixed,
        motion: fixed "motion_id",
        meeting: fixed "meeting_id",
        matter: fixed "matter_id",
        turn: fixed as int,
        reason: fixed,
        corrects: fixed "corrects_id",
        roll: {
            units: fixed "roll_units" = one.roll.units,
            area_cm2: fixed "roll_area_cm2" = one.roll.area_cm2,
        } => VoteWeight { units, area_cm2 },
        came: {
            units: fixed "came_units" = one.came.units,
            area_cm2: fixed "came_area_cm2" = one.came.area_cm2,
        } => VoteWeight { units, area_cm2 },
        there: {
            units: fixed "there_units" = one.there.units,
            area_cm2: fixed "there_area_cm2" = one.there.area_cm2,
        } => VoteWeight { units, area_cm2 },
        recused: {
            units: fixed "recused_units" = one.recused.units,
            area_cm2: fixed "recused_area_cm2" = one.recused.area_cm2,
        } => VoteWeight { units, area_cm2 },
        counting: {
            in_favour: fixed = one.counting.tally.in_favour.units,
            in_favour_area_cm2: fixed = one.counting.tally.in_favour.area_cm2,
            against: fixed = one.counting.tally.against.units,
            against_area_cm2: fixed = one.counting.tally.against.area_cm2,
            abstained: fixed = one.counting.tally.abstained.units,
            abstained_area_cm2: fixed = one.counting.tally.abstained.area_cm2,
            invalid: fixed = one.counting.tally.invalid.units,
            invalid_area_cm2: fixed = one.counting.tally.invalid.area_cm2,
            teller: mutable = one.counting.teller.as_str(),
            scrutineer: mutable = one.counting.scrutineer.as_str(),
            on_paper_ballots: fixed = one.counting.on_paper_ballots,
            dissent: fixed = one.counting.dissent.as_deref(),
        } => VoteCountInput {
            tally: CastVoteTotals {
                in_favour: VoteWeight { units: in_favour, area_cm2: in_favour_area_cm2 },
                against: VoteWeight { units: against, area_cm2: against_area_cm2 },
                abstained: VoteWeight { units: abstained, area_cm2: abstained_area_cm2 },
                invalid: VoteWeight { units: invalid, area_cm2: invalid_area_cm2 },
            },
            teller, scrutineer, on_paper_ballots, dissent,
        },
        needed: {
            units: fixed "needed_units" = one.needed.units,
            area_cm2: fixed "needed_area_cm2" = one.needed.area_cm2,
        } => VoteWeight { units, area_cm2 },
        base_of: fixed as token,
        base: {
            units: fixed "base_units" = one.base.units,
            area_cm2: fixed "base_area_cm2" = one.base.area_cm2,
        } => VoteWeight { units, area_cm2 },
        needed_in_favour: {
            units: fixed "needed_in_favour" = one.needed_in_favour.units,
            area_cm2: fixed "needed_in_favour_area_cm2" = one.needed_in_favour.area_cm2,
        } => VoteWeight { units, area_cm2 },
        measure: fixed as token,
        outcome: fixed as token,
        quorum_rule: fixed as rule,
        decision_rule: fixed as rule,
        counted_on: fixed,
        recorded_at: fixed,
    }
}

impl Entity for MotionVoteCount {
    type Id = CountId;
}

/// Lists a meeting's counts, by motion and then oldest first.
pub fn list_by_meeting(tx: &mut Tx<'_>, meeting: MeetingId) -> Result<Vec<MotionVoteCount>> {
    tx.fetch_all(
        sql!(
            MotionVoteCount,
            "SELECT {} FROM motion_count WHERE county_id = $1 AND meeting_id = $2 ORDER BY motion_id, turn LIMIT 500"
        ),
        args![meeting],
    )
}

/// Lists the vote counts for a matter or the matters merged into it, by motion and then oldest first.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<MotionVoteCount>> {
    tx.fetch_by_matter(
        matter_sql!(
            MotionVoteCount,
            "SELECT {} FROM motion_count WHERE county_id = $1 AND matter_id = $2 ORDER BY motion_id, turn LIMIT 1000"
        ),
        matter,
        |has| has.motions,
    )
}
