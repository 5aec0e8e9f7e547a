//! Compares a restored county with a later state of it: the live county, or a newer night.

use super::taken_back::{self, TakenBackRow};
use super::{held_access, public_parts};
use crate::entity::whereabouts;
use crate::people::{number_series, place};
use crate::record::entry::LiveOrArchivedRow;
use crate::record::{author, export};
use crate::{Db, Error, FromRow, Result, RowReader, Tx, UnauditedWriteReason, args, sql};
use civic::id::{CountyId, EntryId, MatterId, MembershipId, OrganisationId, PlaceId};
use civic::intake::complaint::GovernmentLevel;
use civic::people::place::Place;
use civic::people::standing::{StaffRole, role_representing_place_level};
use civic::record::public_parts::PublicParts;
use civic::record::taken_back::{ChangedThing, OpenFacts, TakenBackSection, counting_level};
use civic::record::{AuditVerb, EntityKind};
use civic::time::{CountyTimeZone, Day};
use civic::token::StrEnum;
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

const ENTRIES_PER_PAGE: i64 = 500;
const THINGS_PER_TRANSACTION: usize = 200;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Comparison {
    pub listed_things: usize,
    pub held_persons: usize,
}

/// Writes the desks' lists and the holds into `restored`, and lets its public numbers go on after those of `later`.
/// Call it after all acts are repeated. `later` must have sealed all its entries.
pub fn compare_with_later_record(
    later: &Db,
    restored: &Db,
    county: CountyId,
    zone: &CountyTimeZone,
    today: Day,
) -> Result<Comparison> {
    let lost = list_lost_things(later, restored, county, zone)?;
    let mut rows = Vec::new();
    for batch in lost.chunks(THINGS_PER_TRANSACTION) {
        let mut batch = batch.to_vec();
        let shown_later = read_each(later, county, &batch, LostThing::load_public_parts)?;
        let shown_now = read_each(restored, county, &batch, LostThing::load_public_parts)?;
        for ((thing, now), later) in batch.iter_mut().zip(shown_now).zip(shown_later) {
            thing.public_again = now.without(&later);
        }

        let list_rows = move |thing: &LostThing, tx: &mut Tx<'_>| thing.list_rows(tx, today);
        let found = read_each(later, county, &batch, list_rows)?;

        // A step that was taken back left no row in the later county.
        let is_only_restored = |(thing, rows): &(LostThing, &Vec<_>)| rows.is_empty() && !thing.public_again.is_empty();
        let undone: Vec<_> = batch.into_iter().zip(&found).filter(is_only_restored).map(|(thing, _)| thing).collect();
        rows.extend(found.into_iter().chain(read_each(restored, county, &undone, list_rows)?).flatten());
    }

    // The later record lacks what an earlier restore took back.
    rows.extend(taken_back::list_all(later, county)?.into_iter().map(|row| PlacedRow { path: vec![row.place], row }));
    let series = later.read_blocking(county, number_series::list_all)?;

    let listed_things = restored.write_blocking(county, move |tx| {
        taken_back::delete_all(tx)?;
        let mut listed = BTreeSet::new();
        for placed in &rows {
            if !has_recent_entry(tx, placed.row.entry)? {
                placed.insert(tx)?;
                listed.insert((placed.row.noun.as_str(), placed.row.noun_id));
            }
        }

        series.iter().try_for_each(|series| number_series::raise_to(tx, series))?;
        Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Custody, listed.len()))
    })?;

    Ok(Comparison { listed_things, held_persons: held_access::hold_ended_access(later, restored, county, today)? })
}

fn read_each<T: Send + 'static>(
    db: &Db,
    county: CountyId,
    things: &[LostThing],
    read: impl Fn(&LostThing, &mut Tx<'_>) -> Result<T> + Send + 'static,
) -> Result<Vec<T>> {
    let things = things.to_vec();
    db.read_blocking(county, move |tx| things.iter().map(|thing| read(thing, tx)).collect())
}

fn has_recent_entry(tx: &mut Tx<'_>, id: EntryId) -> Result<bool> {
    Ok(tx.fetch_number(sql!("SELECT COUNT(*) FROM entry WHERE county_id = $1 AND id = $2"), args![id])? > 0)
}

struct Turn {
    entry: EntryId,
    verb: AuditVerb,
    post: Option<StaffRole>,
    seq: Option<i64>,
}

impl FromRow for Turn {
    const TABLE: &'static str = "entry";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { entry: row.get()?, verb: row.get_enum()?, post: row.get_enum_or_none()?, seq: row.get()? })
    }
}

/// The newest first.
fn list_turns(tx: &mut Tx<'_>, noun: EntityKind, id: Uuid) -> Result<Vec<Turn>> {
    tx.fetch_all(
        sql!(
            "SELECT id, verb, post, seq, turn FROM entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3
             UNION ALL SELECT id, verb, post, seq, turn FROM attic_entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3
             ORDER BY turn DESC LIMIT 1000"
        ),
        args![noun.as_str(), id],
    )
}

/// A thing with entries that the restored county lacks.
#[derive(Clone)]
struct LostThing {
    noun: EntityKind,
    id: Uuid,
    newest_entry: EntryId,
    newest_seq: i64,
    is_gone: bool,
    /// From its newest lost entry that is not withheld.
    shown: Option<(OpenFacts, Day)>,
    public_again: PublicParts,
}

/// Walks back through the later record, until it meets an entry that both have sealed under the same number.
fn list_lost_things(later: &Db, restored: &Db, county: CountyId, zone: &CountyTimeZone) -> Result<Vec<LostThing>> {
    let mut things = BTreeMap::new();
    let mut until = later.read_blocking(county, export::find_chain_head)?.map_or(0, |(seq, _)| seq);

    'walk: while until > 0 {
        for LiveOrArchivedRow(stored) in later.read_blocking(county, move |tx| list_entries_back_from(tx, until))? {
            let entry = stored.entry;
            let kept = restored.read_blocking(county, move |tx| list_turns(tx, entry.noun, entry.noun_id))?;
            match kept.iter().find(|turn| turn.entry == entry.id) {
                Some(turn) if turn.seq == stored.seq => break 'walk,
                Some(_) => continue,
                None => {}
            }

            // The restore has repeated this erasure, or has nothing to erase.
            if entry.verb == AuditVerb::Erase && kept.first().is_none_or(|turn| turn.verb == AuditVerb::Erase) {
                continue;
            }

            // An imported row has no entry of its own, so only its table shows that it is there.
            let find_row = move |tx: &mut Tx<'_>| whereabouts::find_place(tx, entry.noun, entry.noun_id);
            let is_gone = kept.is_empty() && restored.read_blocking(county, find_row)?.is_none();

            let thing = things.entry((entry.noun.as_str(), entry.noun_id)).or_insert(LostThing {
                noun: entry.noun,
                id: entry.noun_id,
                newest_entry: entry.id,
                newest_seq: stored.seq.unwrap_or_default(),
                is_gone,
                shown: None,
                public_again: PublicParts::default(),
            });
            thing.shown =
                thing.shown.or_else(|| OpenFacts::from_entry(&entry).map(|facts| (facts, zone.local_day_of(entry.at))));
        }
        until -= ENTRIES_PER_PAGE;
    }

    Ok(things.into_values().collect())
}

fn list_entries_back_from(tx: &mut Tx<'_>, until: i64) -> Result<Vec<LiveOrArchivedRow>> {
    tx.fetch_all(
        sql!(
            "SELECT id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash, NULL, NULL
             FROM entry WHERE county_id = $1 AND seq > $2 AND seq <= $3
             UNION ALL SELECT id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash, salts, packed_facts
             FROM attic_entry WHERE county_id = $1 AND seq > $2 AND seq <= $3 ORDER BY seq DESC LIMIT $4"
        ),
        args![until - ENTRIES_PER_PAGE, until, ENTRIES_PER_PAGE],
    )
}

/// A row with its place and the places above, because the restored county may lack the first.
struct PlacedRow {
    row: TakenBackRow,
    path: Vec<PlaceId>,
}

impl PlacedRow {
    fn insert(&self, tx: &mut Tx<'_>) -> Result<()> {
        for place in self.path.iter().copied() {
            if tx.find(place)?.is_some() {
                return taken_back::insert(tx, &TakenBackRow { place, ..self.row.clone() });
            }
        }

        let place = place::get_root(tx)?.id;
        taken_back::insert(tx, &TakenBackRow { place, ..self.row.clone() })
    }
}

impl LostThing {
    fn load_public_parts(&self, tx: &mut Tx<'_>) -> Result<PublicParts> {
        public_parts::load(tx, self.noun, self.id)
    }

    /// An entry without a row of its own, such as an earlier restore, gives none.
    fn list_rows(&self, tx: &mut Tx<'_>, today: Day) -> Result<Vec<PlacedRow>> {
        let Some(own_place) = whereabouts::find_place(tx, self.noun, self.id)? else { return Ok(Vec::new()) };
        let ancestors = place::ancestors(tx, own_place)?;
        let organisation = self.find_keeping_organisation(tx)?;
        let mut keepers = self.list_keepers(tx)?;
        keepers.extend(organisation.map(|_| StaffRole::Organisation));

        let thing = ChangedThing {
            noun: self.noun,
            is_public_again: !self.public_again.is_empty(),
            open_facts: self.shown.map(|(facts, _)| facts),
            keepers,
            complaint_desk: self.find_complaint_desk(tx)?,
            office: ancestors
                .iter()
                .find_map(|place| role_representing_place_level(place.kind.level()))
                .unwrap_or(StaffRole::County),
        };

        let mut rows = Vec::new();
        for (post, section) in thing.list_desks() {
            let mut row = TakenBackRow {
                post,
                section,
                noun_id: self.id,
                noun: self.noun,
                entry: self.newest_entry,
                place: own_place,
                is_gone: self.is_gone,
                changed_on: None,
                number: None,
                amount: None,
                listed_on: today,
                page: None,
                keeper: organisation.filter(|_| post == StaffRole::Organisation),
                public_parts: PublicParts::default(),
            };

            if section == TakenBackSection::PublicAgain {
                row.public_parts = self.public_again.clone();
            }
            if section == TakenBackSection::PublicAgain || self.shown.is_some() {
                row.page = public_parts::find_page(tx, self.noun, self.id)?;
            }
            if let Some((facts, day)) = self.shown {
                row.changed_on = Some(day);
                row.amount = facts.amount;
                row.number = crate::search::find_document(tx, self.id)?.and_then(|document| document.number);
            }
            if section == TakenBackSection::Roll && self.noun == EntityKind::Membership {
                row.noun = EntityKind::Resident;
                row.noun_id = tx.get(MembershipId::from(self.id))?.resident.uuid();
            }

            rows.push(PlacedRow { row, path: list_shown_places(&ancestors, post, section) });
        }
        Ok(rows)
    }

    fn find_keeping_organisation(&self, tx: &mut Tx<'_>) -> Result<Option<OrganisationId>> {
        if self.public_again.is_empty() {
            return Ok(None);
        }
        if self.noun == EntityKind::Organisation {
            return Ok(Some(self.id.into()));
        }

        let owner = whereabouts::find_reference(tx, self.noun, self.id, "organisation")?.map(OrganisationId::from);
        Ok(author::find_keeping_organisation(tx, self.noun, self.id)?.or(owner))
    }

    fn list_keepers(&self, tx: &mut Tx<'_>) -> Result<BTreeSet<StaffRole>> {
        let waiting: Vec<(Option<String>,)> = tx.fetch_all(
            sql!("SELECT post FROM wait WHERE county_id = $1 AND noun_id = $2 AND whom_id IS NULL LIMIT 1000"),
            args![self.id],
        )?;
        let writers = list_turns(tx, self.noun, self.id)?.into_iter().filter_map(|turn| turn.post);

        Ok(waiting.into_iter().filter_map(|(post,)| StaffRole::parse(&post?)).chain(writers).collect())
    }

    fn find_complaint_desk(&self, tx: &mut Tx<'_>) -> Result<Option<StaffRole>> {
        let matters: Vec<(MatterId,)> = tx.fetch_all(
            sql!(
                "SELECT matter_id FROM entry_matter WHERE county_id = $1 AND entry_id = $2
                 UNION ALL SELECT matter_id FROM attic_matter WHERE county_id = $1 AND seq = $3 LIMIT 1000"
            ),
            args![self.newest_entry, self.newest_seq],
        )?;

        for (matter,) in matters {
            let desks: Vec<(String,)> = tx.fetch_all(
                sql!("SELECT desk FROM need WHERE county_id = $1 AND matter_id = $2 LIMIT 1000"),
                args![matter],
            )?;
            let mut desks = desks.iter().filter_map(|(desk,)| GovernmentLevel::parse(desk));

            if let Some(desk) = desks.find(|desk| *desk != GovernmentLevel::Village) {
                return Ok(Some(desk.staff_role()));
            }
        }
        Ok(None)
    }
}

fn list_shown_places(ancestors: &[Place], post: StaffRole, section: TakenBackSection) -> Vec<PlaceId> {
    let counted_at = ancestors.iter().position(|place| place.kind.level() == counting_level(post));
    let hidden = counted_at.filter(|_| section == TakenBackSection::Withheld).unwrap_or_default();

    ancestors.iter().skip(hidden).map(|place| place.id).collect()
}
