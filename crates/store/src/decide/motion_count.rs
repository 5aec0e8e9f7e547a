//! Counts of hands. A count is never changed: a recount is another one.

use super::convocation::{rule, rule_word};
use crate::kept::{Field, Kept, fixed};
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::decide::motion::{Count, Counting, Tally};
use civic::decide::roll::Weight;
use civic::id::{CountId, MatterId, MeetingId};
use civic::token::Token;

fn weight(row: &mut Reader<'_>) -> Result<Weight> {
    Ok(Weight { units: row.get()?, area_cm2: row.get()? })
}

impl FromRow for Count {
    const TABLE: &'static str = "motion_count";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            motion: row.get()?,
            meeting: row.get()?,
            matter: row.get()?,
            turn: row.int()?,
            reason: row.get()?,
            corrects: row.get()?,
            roll: weight(row)?,
            came: weight(row)?,
            there: weight(row)?,
            recused: weight(row)?,
            counting: Counting {
                tally: Tally {
                    in_favour: weight(row)?,
                    against: weight(row)?,
                    abstained: weight(row)?,
                    invalid: weight(row)?,
                },
                teller: row.get()?,
                scrutineer: row.get()?,
                on_paper_ballots: row.get()?,
                dissent: row.get()?,
            },
            needed: weight(row)?,
            base_of: row.token()?,
            base: weight(row)?,
            needed_in_favour: weight(row)?,
            measure: row.token()?,
            outcome: row.token()?,
            quorum_rule: rule(row)?,
            decision_rule: rule(row)?,
            counted_on: row.get()?,
            recorded_at: row.get()?,
        })
    }
}

impl Kept for Count {
    type Id = CountId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("motion_id", |one| one.motion.into()),
        fixed("meeting_id", |one| one.meeting.into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("turn", |one| one.turn.into()),
        fixed("reason", |one| one.reason.as_deref().into()),
        fixed("corrects_id", |one| one.corrects.into()),
        fixed("roll_units", |one| one.roll.units.into()),
        fixed("roll_area_cm2", |one| one.roll.area_cm2.into()),
        fixed("came_units", |one| one.came.units.into()),
        fixed("came_area_cm2", |one| one.came.area_cm2.into()),
        fixed("there_units", |one| one.there.units.into()),
        fixed("there_area_cm2", |one| one.there.area_cm2.into()),
        fixed("recused_units", |one| one.recused.units.into()),
        fixed("recused_area_cm2", |one| one.recused.area_cm2.into()),
        fixed("in_favour", |one| one.counting.tally.in_favour.units.into()),
        fixed("in_favour_area_cm2", |one| one.counting.tally.in_favour.area_cm2.into()),
        fixed("against", |one| one.counting.tally.against.units.into()),
        fixed("against_area_cm2", |one| one.counting.tally.against.area_cm2.into()),
        fixed("abstained", |one| one.counting.tally.abstained.units.into()),
        fixed("abstained_area_cm2", |one| one.counting.tally.abstained.area_cm2.into()),
        fixed("invalid", |one| one.counting.tally.invalid.units.into()),
        fixed("invalid_area_cm2", |one| one.counting.tally.invalid.area_cm2.into()),
        fixed("teller", |one| one.counting.teller.as_str().into()),
        fixed("scrutineer", |one| one.counting.scrutineer.as_str().into()),
        fixed("on_paper_ballots", |one| one.counting.on_paper_ballots.into()),
        fixed("dissent", |one| one.counting.dissent.as_deref().into()),
        fixed("needed_units", |one| one.needed.units.into()),
        fixed("needed_area_cm2", |one| one.needed.area_cm2.into()),
        fixed("base_of", |one| one.base_of.as_str().into()),
        fixed("base_units", |one| one.base.units.into()),
        fixed("base_area_cm2", |one| one.base.area_cm2.into()),
        fixed("needed_in_favour", |one| one.needed_in_favour.units.into()),
        fixed("needed_in_favour_area_cm2", |one| one.needed_in_favour.area_cm2.into()),
        fixed("measure", |one| one.measure.as_str().into()),
        fixed("outcome", |one| one.outcome.as_str().into()),
        fixed("quorum_rule", |one| rule_word(Some(&one.quorum_rule)).into()),
        fixed("decision_rule", |one| rule_word(Some(&one.decision_rule)).into()),
        fixed("counted_on", |one| one.counted_on.into()),
        fixed("recorded_at", |one| one.recorded_at.into()),
    ];
}

/// Every count of a meeting: by motion, the first count first.
pub fn of_meeting(tx: &mut Tx<'_>, meeting: MeetingId) -> Result<Vec<Count>> {
    tx.all(
        sql!(
            Count,
            "SELECT {} FROM motion_count WHERE county_id = $1 AND meeting_id = $2 ORDER BY motion_id, turn LIMIT 500"
        ),
        args![meeting],
    )
}

/// Every count about a matter or one merged into it: by motion, the first count first.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Count>> {
    tx.all(
        sql!(
            Count,
            "SELECT {c} FROM motion_count c JOIN matter m ON m.county_id = c.county_id AND m.id = c.matter_id
             WHERE c.county_id = $1 AND (m.id = $2 OR m.merged_into = $2) ORDER BY c.motion_id, c.turn LIMIT 1000"
        ),
        args![matter],
    )
}
