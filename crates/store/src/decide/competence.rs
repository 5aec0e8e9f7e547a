//! Queries for the answers that determine which body decides a matter.

use super::{authorisation, prior_step};
use crate::entity::{Entity, entity_table};
use crate::lifecycle::matter;
use crate::people::place;
use crate::{Result, Tx, args, sql};
use civic::decide::competence::{DecidingBodyAnswerRound, DecidingBodyAnswers, DecidingBodyContext};
use civic::id::{CompetenceId, MatterId};
use civic::people::place::find_village;
use civic::token::StrEnum;

entity_table! {
    DecidingBodyAnswerRound in "competence", |row, one| {
        id: fixed,
        matter: fixed "matter_id",
        round: fixed as int,
        answers: {
            affair: fixed as token = one.answers.affair.as_str(),
            whole_village: fixed = one.answers.whole_village,
            levy: fixed = one.answers.levy,
        } => DecidingBodyAnswers { affair, whole_village, levy },
        reason: fixed,
        answered_on: fixed,
    }
}

impl Entity for DecidingBodyAnswerRound {
    type Id = CompetenceId;
}

/// Lists the sets of answers that determine which body decides a matter, oldest first, without those of matters merged
/// into it.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<DecidingBodyAnswerRound>> {
    tx.fetch_all(
        sql!(
            DecidingBodyAnswerRound,
            "SELECT {} FROM competence WHERE county_id = $1 AND matter_id = $2 ORDER BY round LIMIT 100"
        ),
        args![matter],
    )
}

/// Loads the data that determines which body decides a matter, or the matter it was merged into. Leaves `memberless`
/// empty.
pub fn load_context(tx: &mut Tx<'_>, id: MatterId) -> Result<DecidingBodyContext> {
    let matter = matter::get_following_merge(tx, id)?;
    let ancestors = place::ancestors(tx, matter.place)?;
    Ok(DecidingBodyContext {
        joined: matter::list_merged_into(tx, matter.id)?.iter().any(|merged| merged.place != matter.place),
        rounds: list_by_matter(tx, matter.id)?,
        authorisations: match find_village(&ancestors) {
            Some(village) => authorisation::list_by_village(tx, village.id)?,
            None => Vec::new(),
        },
        steps: prior_step::list_by_matter(tx, matter.id)?,
        memberless: Vec::new(),
        matter,
        ancestors,
    })
}
