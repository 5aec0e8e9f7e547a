//! Queries for the answers that determine which body decides a matter.

use super::{authorisation, prior_step};
use crate::entity::{Entity, entity_table};
use crate::lifecycle::matter;
use crate::people::place;
use crate::{Result, Tx, UnitOfWork, args, sql};
use civic::decide::competence::{DecidingBodyAnswerRound, DecidingBodyAnswers, DecidingBodyContext};
use civic::id::{CompetenceId, MatterId, PlaceId};
use civic::people::place::find_village;
use civic::record::AuditVerb;
use civic::stage::MatterKind;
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

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, _: AuditVerb) -> Result<()> {
        file_with_those_who_decide(uow, self.matter)
    }
}

/// After a merger, a collective's business belongs to the village that it came from, and all else to the successor.
pub fn file_with_those_who_decide(uow: &mut UnitOfWork<'_, '_>, id: MatterId) -> Result<()> {
    let one = uow.get(id)?;
    let is_collective = list_by_matter(uow.tx, id)?
        .last()
        .map_or(one.kind == MatterKind::Allocation, |round| round.answers.concerns_collective());

    let origin: Option<(PlaceId,)> = uow.tx.fetch_optional(
        sql!(
            "SELECT v.id FROM place p CROSS JOIN place v WHERE p.county_id = $1 AND p.id = $2
             AND v.county_id = $1 AND v.village_id = p.village_id AND v.kind <> 'hamlet' AND v.id <> v.village_id
             AND (v.code = SUBSTR(p.code, 1, 12) OR (p.id = p.village_id AND v.abbreviation = $3)) LIMIT 1"
        ),
        args![one.place, one.number.as_ref().map(|number| number.abbreviation.as_str())],
    )?;

    let right = origin
        .filter(|_| is_collective)
        .map_or_else(|| place::get_answering(uow.tx, one.place), |(village,)| Ok(village))?;
    let stays_in_village = place::get_lineage(uow.tx, right)?.village == place::get_lineage(uow.tx, one.place)?.village;
    if right != one.place && stays_in_village { matter::move_to(uow, &one, right, AuditVerb::Change) } else { Ok(()) }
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
        motion_affair: None,
        matter,
        ancestors,
    })
}
