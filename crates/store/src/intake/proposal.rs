//! Queries for proposals and their support. Support writes no record entry, because its time could identify the resident.

use crate::lifecycle::matter;
use crate::lifecycle::matter_parts::matter_sql;
use crate::wait::LoadWaitContext;
use crate::{Result, Tx, UnitOfWork, args, sql};
use civic::decide::meeting::{Meeting, MeetingState};
use civic::id::{HouseholdId, IdeaId, MatterId, PlaceId, ResidentId, WeTooId};
use civic::intake::idea::IdeaLinks;
use civic::intake::need::Need;
use civic::intake::proposal::{Proposal, ProposalKind};
use civic::record::AuditVerb;
use civic::rules::DecisionBody;
use civic::time::Day;
use uuid::Uuid;

/// An assembly that is called for a later day leaves the duty open.
const PETITION_ASSEMBLY_DAYS_MAX: i32 = 30;

/// Whether the proposal stands as an option, or the petition's assembly is called.
pub fn is_taken_up(tx: &mut Tx<'_>, one: &IdeaLinks) -> Result<bool> {
    Ok(match (one.proposal.as_ref().map(|it| (it.kind, it.meeting)), one.option) {
        (Some((ProposalKind::Petition, meeting)), _) => meeting.is_some(),
        (Some(_), Some(option)) => tx.get(option)?.is_active(),
        _ => false,
    })
}

impl LoadWaitContext<IdeaLinks> for bool {
    fn load(tx: &mut Tx<'_>, one: &IdeaLinks) -> Result<Self> {
        is_taken_up(tx, one)
    }
}

pub fn save(uow: &mut UnitOfWork<'_, '_>, idea: &IdeaLinks, after: Proposal, verb: AuditVerb) -> Result<()> {
    uow.update(&IdeaLinks { proposal: Some(after), ..idea.clone() }, verb).map(drop)
}

pub fn erase_words(uow: &mut UnitOfWork<'_, '_>, need: &Need) -> Result<()> {
    let Some(idea) = super::idea::find_by_need(uow.tx, need.id)? else { return Ok(()) };
    let Some(erased) = idea.proposal.as_ref().and_then(|proposal| proposal.erase_with_need(need.state)) else {
        return Ok(());
    };

    delete_all_support(uow.tx, idea.id)?;
    uow.save_erased_entity(&IdeaLinks { proposal: Some(erased), ..idea }).map(drop)
}

/// An assembly on a petition's matter answers the petition, unless it is called off or fails.
pub(crate) fn sync_petitions_with_meeting(uow: &mut UnitOfWork<'_, '_>, meeting: &Meeting) -> Result<()> {
    if !matches!(meeting.sort.deciding_body(), Some(DecisionBody::VillagersAssembly | DecisionBody::ResidentsAssembly))
    {
        return Ok(());
    }
    for (idea, one) in list_backed(uow.tx, meeting.place)?.into_iter().filter(|(_, one)| one.checked.is_some()) {
        let matter = idea.given_for.map(|id| matter::get_following_merge(uow.tx, id)).transpose()?;
        let is_on_agenda = matter.as_ref().is_some_and(|own| meeting.matters.contains(&own.id))
            || idea.given_for.is_some_and(|id| meeting.matters.contains(&id));
        let is_own = one.meeting == Some(meeting.id);
        let is_about = |id: MatterId| Some(id) == idea.given_for || matter.as_ref().is_some_and(|own| own.id == id);
        // An assembly that ends without a motion or a note on the demand has not answered it.
        let is_dealt_with = is_own
            && meeting.state == MeetingState::Closed
            && (crate::decide::motion::list_by_meeting(uow.tx, meeting.id)?.iter().any(|put| is_about(put.matter))
                || crate::decide::point::list_by_meeting(uow.tx, meeting.id)?
                    .iter()
                    .any(|noted| noted.matter.is_none_or(is_about)));
        let is_soon = meeting.held_on <= Some(uow.today.plus_days(PETITION_ASSEMBLY_DAYS_MAX));
        let answers = is_on_agenda && ((meeting.is_convened_or_open() && is_soon) || is_dealt_with);
        if (is_own && !answers) || (answers && one.meeting.is_none()) {
            save(uow, &idea, Proposal { meeting: answers.then_some(meeting.id), ..one }, AuditVerb::Convene)?;
        }
    }
    Ok(())
}

type ProposalRows = Vec<(IdeaLinks, Proposal)>;

fn pair_with_proposals(ideas: Vec<IdeaLinks>) -> ProposalRows {
    ideas.into_iter().filter_map(|idea| idea.proposal.clone().map(|one| (idea, one))).collect()
}

/// Lists the shown proposals of a place, of those below it and of its village, newest first.
pub fn list_shown(tx: &mut Tx<'_>, place: PlaceId, before: Option<IdeaId>, rows_max: u32) -> Result<ProposalRows> {
    tx.fetch_all(
        sql!(
            IdeaLinks,
            "SELECT {i} FROM place p JOIN idea i ON i.county_id = $1 AND i.place_id = p.id WHERE p.county_id = $1 AND i.state = 'shown' AND i.id < $3
               AND (p.id = $2 OR p.village_id = $2 OR p.township_id = $2 OR p.root_id = $2
                   OR p.id = (SELECT village_id FROM place WHERE county_id = $1 AND id = $2))
             ORDER BY i.id DESC LIMIT $4"
        ),
        args![place, before.map_or(Uuid::max(), IdeaId::uuid), rows_max],
    ).map(pair_with_proposals)
}

/// Counts the proposals that wait, and those that were declined. Today's new ones are left out, so that the number dates no private act.
pub fn count_unshown(tx: &mut Tx<'_>, place: PlaceId, today: Day) -> Result<(i64, i64)> {
    tx.fetch_one(
        sql!(
            "SELECT COUNT(CASE WHEN i.state = 'waiting' AND (i.since < $3 OR i.desk <> 'village') THEN 1 END),
               COUNT(CASE WHEN i.state = 'declined' THEN i.fault END)
             FROM place p JOIN idea i ON i.county_id = $1 AND i.place_id = p.id WHERE p.county_id = $1
               AND (p.id = $2 OR p.village_id = $2 OR p.township_id = $2 OR p.root_id = $2)"
        ),
        args![place, today],
    )
}

/// Lists the shown proposals for a matter and for those merged into it, by day.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<ProposalRows> {
    tx.fetch_by_matter(
        matter_sql!(
            IdeaLinks,
            "SELECT {} FROM idea WHERE county_id = $1 AND state = 'shown' AND matter_id = $2
             ORDER BY since, id LIMIT 100"
        ),
        matter,
        |has| has.ideas,
    )
    .map(pair_with_proposals)
}

pub fn list_variants(tx: &mut Tx<'_>, place: PlaceId, of: IdeaId) -> Result<ProposalRows> {
    tx.fetch_all(
        sql!(
            IdeaLinks,
            "SELECT {} FROM idea WHERE county_id = $1 AND place_id = $2 AND varies_id = $3 AND state = 'shown'
               ORDER BY since, id LIMIT 50"
        ),
        args![place, of],
    )
    .map(pair_with_proposals)
}

/// Lists the backed proposals of a hamlet, or of a village with its hamlets.
pub fn list_backed(tx: &mut Tx<'_>, place: PlaceId) -> Result<ProposalRows> {
    tx.fetch_all(
        sql!(
            IdeaLinks,
            "SELECT {} FROM idea WHERE county_id = $1 AND backed_on IS NOT NULL AND place_id IN (
               SELECT id FROM place WHERE county_id = $1 AND id = $2 UNION ALL SELECT id FROM place WHERE county_id = $1 AND parent_id = $2)
             ORDER BY backed_on DESC, id LIMIT 200"
        ),
        args![place],
    ).map(pair_with_proposals)
}

/// Lists the proposals that were shown on or after `from`, that still have rows of support, or that stayed
/// shown after their withdrawal.
pub fn list_ids_to_count(tx: &mut Tx<'_>, from: Day) -> Result<Vec<(IdeaId,)>> {
    tx.fetch_all(
        sql!(
            "SELECT id FROM idea WHERE county_id = $1 AND place_id IS NOT NULL AND support > 0 AND since >= $2
             UNION SELECT i.id FROM idea i JOIN need n ON n.county_id = $1 AND n.id = i.need_id
               WHERE i.county_id = $1 AND i.place_id IS NOT NULL AND i.state = 'shown' AND n.state = 'withdrawn'
             UNION SELECT idea_id FROM idea_support WHERE county_id = $1 LIMIT 20000"
        ),
        args![from],
    )
}

pub fn insert_support(
    tx: &mut Tx<'_>,
    id: WeTooId,
    idea: IdeaId,
    (who, home): (ResidentId, HouseholdId),
    today: Day,
) -> Result<()> {
    tx.execute(
        sql!(
            "INSERT INTO idea_support (county_id, idea_id, resident_id, household_id, id, said_on) VALUES ($1, $2, $3, $4, $5, $6)"
        ),
        args![idea, who, home, id, today],
    ).map(drop)
}

pub const SUPPORT_ROWS_MAX: u16 = 50;

/// Each sign-in has its own row. With a shared one, a new card could tell from its button whether the resident had signed.
pub fn list_support_ids(tx: &mut Tx<'_>, idea: IdeaId, who: ResidentId) -> Result<Vec<(Uuid,)>> {
    tx.fetch_all(
        sql!(
            "SELECT id FROM idea_support WHERE county_id = $1 AND idea_id = $2
               AND resident_id = $3 LIMIT $4"
        ),
        args![idea, who, i64::from(SUPPORT_ROWS_MAX)],
    )
}

pub fn delete_support_row(tx: &mut Tx<'_>, idea: IdeaId, id: Uuid) -> Result<()> {
    tx.revoke_rows(
        sql!("DELETE FROM idea_support WHERE county_id = $1 AND idea_id = $2 AND id = $3 RETURNING id"),
        args![idea, id],
    )
    .map(drop)
}

pub fn delete_support(tx: &mut Tx<'_>, idea: IdeaId, who: ResidentId) -> Result<()> {
    tx.revoke_rows(
        sql!("DELETE FROM idea_support WHERE county_id = $1 AND idea_id = $2 AND resident_id = $3 RETURNING id"),
        args![idea, who],
    )
    .map(drop)
}

pub fn delete_all_support(tx: &mut Tx<'_>, idea: IdeaId) -> Result<()> {
    tx.execute(sql!("DELETE FROM idea_support WHERE county_id = $1 AND idea_id = $2"), args![idea]).map(drop)
}

/// Counts the households and the persons that gave their support before `day`.
pub fn count_support(tx: &mut Tx<'_>, idea: IdeaId, day: Day) -> Result<(i64, i64)> {
    tx.fetch_one(
        sql!(
            "SELECT COUNT(DISTINCT household_id), COUNT(DISTINCT resident_id) FROM idea_support WHERE county_id = $1 AND idea_id = $2
               AND said_on < $3"
        ),
        args![idea, day],
    )
}

/// Lists who signed a petition, with name and household. It gives nothing for other proposals, whose support nobody may list.
pub fn list_signers(tx: &mut Tx<'_>, idea: IdeaId) -> Result<Vec<(ResidentId, Option<String>, String)>> {
    tx.fetch_all(
        sql!(
            "SELECT DISTINCT r.id, r.name, h.label FROM idea_support s JOIN idea i ON i.county_id = $1 AND i.id = s.idea_id
               JOIN resident r ON r.county_id = $1 AND r.id = s.resident_id JOIN household h ON h.county_id = $1 AND h.id = s.household_id
             WHERE s.county_id = $1 AND s.idea_id = $2 AND i.kind = 'petition' ORDER BY h.label, r.id LIMIT 20000"
        ),
        args![idea],
    )
}
