//! Queries for ideas: their links, the published ideas of a place, and the open topics to which one can be added as an
//! option.

use crate::entity::{Entity, entity_table};
use crate::{FromRow, Result, RowReader, Tx, UnitOfWork, args, sql};
use civic::decide::topic::Topic;
use civic::id::{IdeaId, MatterId, NeedId, OptionId, PlaceId};
use civic::intake::idea::{IdeaLinks, IdeaOutcome};
use civic::intake::need::Need;
use civic::intake::proposal::Proposal;
use civic::record::{Actor, AuditVerb};
use civic::time::Day;
use civic::token::StrEnum;
use uuid::Uuid;

entity_table! {
    IdeaLinks in "idea", |row, one| {
        id: fixed,
        need: fixed "need_id",
        given_for: mutable "matter_id",
        option: mutable "option_id",
        version: fixed,
        proposal: {
            place: mutable "place_id" -> Option<PlaceId> = one.proposal.as_ref().map(|it| it.place),
            kind: fixed as token_or_none = one.proposal.as_ref().map(|it| it.kind.as_str()),
            title: mutable -> Option<String> = one.proposal.as_ref().map(|it| it.title.clone()),
            words: mutable -> Option<String> = one.proposal.as_ref().map(|it| it.words.clone()),
            varies: fixed "varies_id" = one.proposal.as_ref().and_then(|it| it.varies),
            state: mutable as token_or_none = one.proposal.as_ref().map(|it| it.state.as_str()),
            desk: mutable as token_or_none = one.proposal.as_ref().map(|it| it.desk.as_str()),
            since: mutable -> Option<Day> = one.proposal.as_ref().map(|it| it.since),
            fault: mutable as token_or_none = one.proposal.as_ref().and_then(|it| it.fault).map(StrEnum::as_str),
            twin: mutable "twin_id" = one.proposal.as_ref().and_then(|it| it.twin),
            support: mutable -> Option<i64> = one.proposal.as_ref().map(|it| it.support),
            backed: mutable "backed_on" = one.proposal.as_ref().and_then(|it| it.backed),
            checked_on: mutable -> Option<Day> = one.proposal.as_ref().and_then(|it| it.checked).map(|(day, _)| day),
            entitled: mutable = one.proposal.as_ref().and_then(|it| it.checked).map(|(_, all)| all),
            struck: mutable -> Option<i64> = one.proposal.as_ref().map(|it| it.struck),
            meeting: mutable "meeting_id" = one.proposal.as_ref().and_then(|it| it.meeting),
        } => place.and_then(|place| Some(Proposal {
            place, kind: kind?, title: title?, words: words?, varies, state: state?, desk: desk?, since: since?, fault, twin,
            support: support?, backed, checked: checked_on.zip(entitled), struck: struck?, meeting,
        })),
    }
}

impl Entity for IdeaLinks {
    type Id = IdeaId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

/// Links a new idea to the matter for which it was submitted. The audit log entry does not identify the resident.
pub fn link_to_matter(uow: &mut UnitOfWork<'_, '_>, need: NeedId, matter: MatterId) -> Result<()> {
    let idea = IdeaLinks { id: uow.new_id(), need, given_for: Some(matter), option: None, version: 1, proposal: None };
    let actor = std::mem::replace(&mut uow.actor, Actor::ANONYMOUS_OR_SYSTEM);
    uow.insert(&idea, AuditVerb::Create)?;
    uow.actor = actor;
    Ok(())
}

pub fn find_by_need(tx: &mut Tx<'_>, need: NeedId) -> Result<Option<IdeaLinks>> {
    tx.fetch_optional(sql!(IdeaLinks, "SELECT {} FROM idea WHERE county_id = $1 AND need_id = $2"), args![need])
}

pub fn link_to_option(uow: &mut UnitOfWork<'_, '_>, need: NeedId, option: OptionId) -> Result<()> {
    if let Some(old) = find_by_need(uow.tx, need)? {
        return uow.update(&IdeaLinks { option: Some(option), ..old }, AuditVerb::Change).map(drop);
    }
    let new = IdeaLinks { id: uow.new_id(), need, given_for: None, option: Some(option), version: 1, proposal: None };
    uow.insert(&new, AuditVerb::Create)
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamedMatter {
    pub number: String,
    pub title: String,
    /// For a merged matter, that of its survivor.
    pub status: civic::lifecycle::status::MatterStatus,
}

/// The option that an idea became.
#[derive(Clone, Debug)]
pub struct OptionCreatedFromIdea {
    pub title: String,
    /// The matter of the option's topic.
    pub matter: NamedMatter,
    pub fate: IdeaOutcome,
}

/// An idea with its links. Show the need publicly only if `Need::is_public`.
#[derive(Clone, Debug)]
pub struct ListedIdea {
    pub need: Need,
    /// The idea's own matter, once the committee has published it.
    pub own: Option<NamedMatter>,
    pub given_for: Option<NamedMatter>,
    pub became: Option<OptionCreatedFromIdea>,
}

fn read_named_matter(row: &mut RowReader<'_>) -> Result<Option<NamedMatter>> {
    let (number, title): (Option<String>, Option<String>) = (row.get()?, row.get()?);
    let status = crate::lifecycle::status::read_optional_status(row)?;
    Ok(number.zip(title).zip(status).map(|((number, title), status)| NamedMatter { number, title, status }))
}

impl FromRow for ListedIdea {
    const TABLE: &'static str = "need";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let (need, own, given_for, matter) =
            (Need::from_row(row)?, read_named_matter(row)?, read_named_matter(row)?, read_named_matter(row)?);
        let (title, withdrawn): (Option<String>, Option<Day>) = (row.get()?, row.get()?);
        let (topic, chosen, any): (_, i64, i64) = (row.get_enum_or_none()?, row.get()?, row.get()?);
        let fate = topic.map(|topic| IdeaOutcome::from_topic_state(withdrawn.is_some(), topic, chosen > 0, any > 0));
        let votes: i64 = row.get()?;
        let fate =
            fate.map(|fate| if fate == IdeaOutcome::PassedOver && votes == 0 { IdeaOutcome::NotPut } else { fate });
        let became =
            title.zip(matter).zip(fate).map(|((title, matter), fate)| OptionCreatedFromIdea { title, matter, fate });
        Ok(Self { need, own, given_for, became })
    }
}

/// Lists up to 100 ideas: those that became options first, then published ones, each group newest first. `key` is the
/// id of:
/// - a need: that idea;
/// - a resident: their ideas;
/// - a matter: its own idea, those submitted for it, and those that became its options.
pub fn list_related_ideas(tx: &mut Tx<'_>, key: Uuid) -> Result<Vec<ListedIdea>> {
    tx.fetch_all(
        sql!(
            Need,
            "SELECT {n}, m.number, m.title, ms.phase, ms.caveat, ms.open_stage, g.number, g.title, gs.phase, gs.caveat, gs.open_stage,
                 b.number, b.title, bs.phase, bs.caveat, bs.open_stage, o.title, o.withdrawn_on, t.state,
                 (SELECT COUNT(*) FROM motion x WHERE x.county_id = $1 AND x.matter_id = o.matter_id AND x.outcome = 'passed' AND x.option_id = o.id),
                 (SELECT COUNT(x.option_id) FROM motion x WHERE x.county_id = $1 AND x.matter_id = o.matter_id AND x.outcome = 'passed'
                 AND x.topic_id = o.topic_id),
                 (SELECT COUNT(x.outcome) FROM motion x WHERE x.county_id = $1 AND x.matter_id = o.matter_id AND x.option_id = o.id)
             FROM need n LEFT JOIN matter m ON m.county_id = $1 AND m.id = n.matter_id LEFT JOIN idea i ON i.county_id = $1 AND i.need_id = n.id
                 LEFT JOIN matter g ON g.county_id = $1 AND g.id = i.matter_id LEFT JOIN topic_option o ON o.county_id = $1 AND o.id = i.option_id
                 LEFT JOIN topic t ON t.county_id = $1 AND t.id = o.topic_id LEFT JOIN matter b ON b.county_id = $1 AND b.id = o.matter_id
                 LEFT JOIN matter ms ON ms.county_id = $1 AND ms.id = COALESCE(m.merged_into, m.id)
                 LEFT JOIN matter gs ON gs.county_id = $1 AND gs.id = COALESCE(g.merged_into, g.id)
                 LEFT JOIN matter bs ON bs.county_id = $1 AND bs.id = COALESCE(b.merged_into, b.id)
             WHERE n.county_id = $1 AND n.id IN (SELECT id FROM need WHERE county_id = $1 AND id = $2 AND door = 'idea'
                 UNION ALL SELECT id FROM need WHERE county_id = $1 AND resident_id = $2 AND door = 'idea'
                 UNION ALL SELECT id FROM need WHERE county_id = $1 AND matter_id = $2 AND door = 'idea'
                 UNION ALL SELECT need_id FROM idea WHERE county_id = $1 AND matter_id = $2
                 UNION ALL SELECT need_id FROM idea WHERE county_id = $1 AND option_id IN (SELECT id FROM topic_option WHERE county_id = $1 AND matter_id = $2))
             ORDER BY CASE WHEN o.id IS NOT NULL THEN 0 WHEN m.number IS NOT NULL THEN 1 ELSE 2 END, n.id DESC LIMIT 100"
        ),
        args![key],
    )
}

/// Lists the published ideas in a place and below, newest first, starting after the idea whose own matter is `after`.
pub fn list_published(
    tx: &mut Tx<'_>,
    place: PlaceId,
    after: Option<MatterId>,
    rows_max: u32,
) -> Result<Vec<ListedIdea>> {
    tx.fetch_all(
        sql!(
            Need,
            "SELECT {n}, m.number, m.title, ms.phase, ms.caveat, ms.open_stage, g.number, g.title, gs.phase, gs.caveat, gs.open_stage,
                 b.number, b.title, bs.phase, bs.caveat, bs.open_stage, o.title, o.withdrawn_on, t.state,
                 (SELECT COUNT(*) FROM motion x WHERE x.county_id = $1 AND x.matter_id = o.matter_id AND x.outcome = 'passed' AND x.option_id = o.id),
                 (SELECT COUNT(x.option_id) FROM motion x WHERE x.county_id = $1 AND x.matter_id = o.matter_id AND x.outcome = 'passed'
                 AND x.topic_id = o.topic_id),
                 (SELECT COUNT(x.outcome) FROM motion x WHERE x.county_id = $1 AND x.matter_id = o.matter_id AND x.option_id = o.id)
             FROM need n LEFT JOIN matter m ON m.county_id = $1 AND m.id = n.matter_id LEFT JOIN place p ON p.county_id = $1 AND p.id = m.place_id
                 LEFT JOIN idea i ON i.county_id = $1 AND i.need_id = n.id
                 LEFT JOIN matter g ON g.county_id = $1 AND g.id = i.matter_id LEFT JOIN topic_option o ON o.county_id = $1 AND o.id = i.option_id
                 LEFT JOIN topic t ON t.county_id = $1 AND t.id = o.topic_id LEFT JOIN matter b ON b.county_id = $1 AND b.id = o.matter_id
                 LEFT JOIN matter ms ON ms.county_id = $1 AND ms.id = COALESCE(m.merged_into, m.id)
                 LEFT JOIN matter gs ON gs.county_id = $1 AND gs.id = COALESCE(g.merged_into, g.id)
                 LEFT JOIN matter bs ON bs.county_id = $1 AND bs.id = COALESCE(b.merged_into, b.id)
             WHERE n.county_id = $1 AND n.door = 'idea' AND n.matter_id < $3 AND n.desk = 'village' AND m.number IS NOT NULL
                 AND $2 IN (p.id, p.village_id, p.township_id, p.root_id)
             ORDER BY n.matter_id DESC LIMIT $4"
        ),
        args![place, after.map_or(Uuid::max(), |id| id.uuid()), rows_max],
    )
}

/// Up to 100 open topics of a village and its hamlets, newest first.
pub fn list_open_topics(tx: &mut Tx<'_>, village: PlaceId) -> Result<Vec<Topic>> {
    tx.fetch_all(
        sql!(
            Topic,
            "SELECT {} FROM topic WHERE county_id = $1 AND state = 'open'
                 AND matter_id IN (SELECT id FROM matter WHERE county_id = $1 AND village_id = $2 AND number IS NOT NULL AND merged_into IS NULL)
             ORDER BY opened_on DESC, id LIMIT 100"
        ),
        args![village],
    )
}
