//! Storage and steps of departures. Each step is recorded as an entry of its resident.

use super::{account, card, erasure, membership, place, resident, session};
use crate::{Error, FromRow, Result, RowReader, Tx, UnitOfWork, args, sql};
use civic::id::{PlaceId, ResidentId};
use civic::people::account::AccountKind;
use civic::people::card::{Card, SignInCardState};
use civic::people::departure::{Departure, DepartureKind, DepartureReason};
use civic::people::household::Household;
use civic::people::membership::{Membership, MembershipKind};
use civic::people::place::find_village;
use civic::people::resident::{Resident, ResidentRefusal, placeholder_adulthood_date};
use civic::record::AuditVerb;
use civic::time::Day;
use civic::token::StrEnum;

impl FromRow for Departure {
    const TABLE: &'static str = "departure";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            resident: row.get()?,
            village: row.get()?,
            kind: row.get_enum()?,
            until: row.get()?,
            entered_on: row.get()?,
            is_disputed: row.get()?,
            is_confirmed: row.get()?,
        })
    }
}

pub struct ListedDeparture {
    pub departure: Departure,
    pub name: Option<String>,
    pub village_name: String,
    pub household: Option<String>,
    pub has_lost_collective: bool,
}

impl FromRow for ListedDeparture {
    const TABLE: &'static str = "departure";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            departure: Departure::from_row(row)?,
            name: row.get_name()?.into(),
            village_name: place::read_short_name(row)?,
            household: row.get()?,
            has_lost_collective: row.get()?,
        })
    }
}

pub fn find(tx: &mut Tx<'_>, who: ResidentId) -> Result<Option<Departure>> {
    tx.fetch_optional(
        sql!(
            "SELECT resident_id, village_id, kind, until_day, entered_on, disputed, confirmed FROM departure
              WHERE county_id = $1 AND resident_id = $2"
        ),
        args![who],
    )
}

/// What she can answer. An earlier start takes nothing from her.
pub fn find_for_resident(tx: &mut Tx<'_>, who: ResidentId) -> Result<Option<Departure>> {
    Ok(find(tx, who)?.filter(|entry| entry.kind != DepartureKind::EarlierStart))
}

/// Lists those that a township or the county can decide: the disputed ones, the waiting ones, and then the confirmed
/// deaths whose names are not erased yet.
pub fn list_for_second_party(tx: &mut Tx<'_>, within: PlaceId, rows_max: u32) -> Result<Vec<ListedDeparture>> {
    tx.fetch_all(
        sql!("SELECT d.resident_id, d.village_id, d.kind, d.until_day, d.entered_on, d.disputed, d.confirmed, r.name, p.name,
              (SELECT h.label FROM membership m JOIN household h ON h.county_id = m.county_id AND h.id = m.household_id
               WHERE m.county_id = $1 AND m.resident_id = d.resident_id ORDER BY m.from_day DESC, m.id LIMIT 1),
              EXISTS (SELECT 1 FROM membership m WHERE m.county_id = $1 AND m.resident_id = d.resident_id
               AND m.kind = 'collective' AND m.until_day >= d.until_day)
              FROM place p CROSS JOIN departure d CROSS JOIN resident r
              WHERE p.county_id = $1 AND $2 IN (p.township_id, p.root_id) AND d.county_id = $1 AND d.village_id = p.id
              AND (NOT d.confirmed OR d.kind = 'died') AND r.county_id = $1 AND r.id = d.resident_id
              ORDER BY d.confirmed, d.disputed DESC, d.entered_on, d.resident_id LIMIT $3"),
        args![within, rows_max],
    )
}

fn save(tx: &mut Tx<'_>, one: &Departure) -> Result<()> {
    tx.execute_one(
        sql!("INSERT INTO departure (county_id, resident_id, village_id, kind, until_day, entered_on, disputed, confirmed)
              VALUES ($1, $2, $3, $4, $5, $6, $7, $8) ON CONFLICT (county_id, resident_id) DO UPDATE SET kind = excluded.kind,
              until_day = excluded.until_day, entered_on = excluded.entered_on, disputed = excluded.disputed,
              confirmed = excluded.confirmed"),
        args![one.resident, one.village, one.kind.as_str(), one.until, one.entered_on, one.is_disputed, one.is_confirmed],
    )?;
    crate::wait::refresh_pending_tasks(tx, one.village)
}

pub(crate) fn delete(tx: &mut Tx<'_>, who: ResidentId) -> Result<()> {
    let villages: Vec<(PlaceId,)> = tx.fetch_all(
        sql!("DELETE FROM departure WHERE county_id = $1 AND resident_id = $2 RETURNING village_id"),
        args![who],
    )?;
    villages.into_iter().try_for_each(|(village,)| crate::wait::refresh_pending_tasks(tx, village))
}

pub(super) fn record_step(uow: &mut UnitOfWork<'_, '_>, who: ResidentId, verb: AuditVerb) -> Result<()> {
    let person = uow.get(who)?;
    uow.update(&person, verb).map(drop)
}

pub fn open(uow: &mut UnitOfWork<'_, '_>, last: &Membership, kind: DepartureKind, until: Day) -> Result<()> {
    let village = find_village(&place::ancestors(uow.tx, last.place)?).map_or(last.place, |village| village.id);
    let new = Departure {
        resident: last.resident,
        village,
        kind,
        until,
        entered_on: uow.today,
        is_disputed: false,
        is_confirmed: false,
    };

    // A person has one entry, and a new one must not hide that she has lost her vote.
    let mut earlier = find(uow.tx, last.resident)?.filter(|earlier| earlier.kind != DepartureKind::EarlierStart);
    if let Some(minor) = earlier.take_if(|earlier| earlier.kind == DepartureKind::Minor) {
        restore(uow, &minor, |_| true)?;
    }

    let joined = new.continue_from(earlier);
    if joined.is_stopped() {
        restore(uow, &joined, |_| true)?;
    }
    save(uow.tx, &joined)
}

/// Saves a person's corrected name or age. An adult who becomes a minor loses her vote, so the township checks that.
pub fn correct_resident(
    uow: &mut UnitOfWork<'_, '_>,
    right: &Resident,
) -> Result<std::result::Result<(), ResidentRefusal>> {
    let before = uow.get(right.id)?;
    let is_adult = right.is_adult_on(uow.today);
    if before.adult_from == right.adult_from || (is_adult && before.is_adult_on(uow.today)) {
        return uow.update(right, AuditVerb::Correct).map(|_| Ok(()));
    }

    let waiting = find(uow.tx, right.id)?.filter(|earlier| !earlier.is_confirmed);
    let loses_vote = before.is_adult_on(uow.today);
    if loses_vote && waiting.is_some() {
        return Ok(Err(ResidentRefusal::EntryWaits));
    }
    uow.update(right, AuditVerb::Correct)?;

    let waits_as_minor = waiting.is_some_and(|earlier| earlier.kind == DepartureKind::Minor);
    let memberships = membership::list_by_resident(uow.tx, right.id)?;
    let current = memberships.iter().find(|held| held.until.is_none());

    if waits_as_minor {
        delete(uow.tx, right.id)?;
    }
    if let Some(current) = current.filter(|_| loses_vote || (waits_as_minor && !is_adult)) {
        open(uow, current, DepartureKind::Minor, right.adult_from)?;
    }
    Ok(Ok(()))
}

fn set_adulthood(uow: &mut UnitOfWork<'_, '_>, who: ResidentId, adult_from: Day) -> Result<()> {
    let person = Resident { adult_from, ..uow.get(who)? };
    uow.update(&person, AuditVerb::Correct).map(drop)
}

/// Opens a departure if the end of this membership amounts to one.
pub fn open_after_end(uow: &mut UnitOfWork<'_, '_>, ended: &Membership) -> Result<()> {
    let all = membership::list_by_resident(uow.tx, ended.resident)?;
    DepartureKind::after_end_of(ended, &all)
        .zip(ended.until)
        .map_or(Ok(()), |(kind, until)| open(uow, ended, kind, until))
}

/// Asks the township about an erasure that the resident's own phone has not confirmed.
pub fn ask_township(uow: &mut UnitOfWork<'_, '_>, who: ResidentId, kind: DepartureKind) -> Result<()> {
    let all = membership::list_by_resident(uow.tx, who)?;
    let last = all.first().ok_or(Error::Missing)?;
    let until = last.until.filter(|_| kind != DepartureKind::Erasure).unwrap_or(uow.today);

    open(uow, last, kind, until)?;
    record_step(uow, who, AuditVerb::Change)
}

fn restore(uow: &mut UnitOfWork<'_, '_>, one: &Departure, is_restored: impl Fn(MembershipKind) -> bool) -> Result<()> {
    // We keep no birthday of an adult.
    if let Some(day) = placeholder_adulthood_date().filter(|_| one.kind == DepartureKind::Minor) {
        return set_adulthood(uow, one.resident, day);
    }

    let all = membership::list_by_resident(uow.tx, one.resident)?;
    for restored in one.restore_memberships(&all).iter().filter(|restored| is_restored(restored.kind)) {
        let is_seat = matches!(restored.kind, MembershipKind::Representative | MembershipKind::CollectiveRep);
        let until = if is_seat { crate::record::author::find_term_before_end(uow.tx, restored.id)? } else { None };
        uow.update(&Membership { until, ..restored.clone() }, AuditVerb::Open)?;

        let home = restored.household.map(|id| uow.get(id)).transpose()?;
        if let Some(home) = home.filter(|home| home.until.is_some()) {
            uow.update(&Household { until: None, ..home }, AuditVerb::Open)?;
        }
    }
    Ok(())
}

/// "I still live here": the resident is back on the roll until the township rules.
pub fn dispute(uow: &mut UnitOfWork<'_, '_>, one: &Departure) -> Result<()> {
    restore(uow, one, |_| true)?;
    save(uow.tx, &Departure { is_disputed: true, is_confirmed: false, ..one.clone() })?;
    record_step(uow, one.resident, AuditVerb::Object)
}

pub fn cancel(uow: &mut UnitOfWork<'_, '_>, one: &Departure) -> Result<()> {
    restore(uow, one, |_| true)?;
    delete(uow.tx, one.resident)?;
    record_step(uow, one.resident, AuditVerb::Cancel)
}

/// Confirms that the resident has only moved, and gives back what moving does not end.
pub fn confirm_as_move(uow: &mut UnitOfWork<'_, '_>, one: &Departure) -> Result<()> {
    restore(uow, one, |kind| !DepartureReason::Moved.ends(kind))?;

    let has_membership = membership::list_by_resident(uow.tx, one.resident)?
        .iter()
        .any(|own| own.until.is_none() && !own.kind.is_residence());
    confirm(
        uow,
        &Departure { kind: if has_membership { DepartureKind::Moved } else { DepartureKind::Removed }, ..one.clone() },
    )
}

pub fn confirm(uow: &mut UnitOfWork<'_, '_>, one: &Departure) -> Result<()> {
    // An erased resident takes no further entry, so the village's stands for the review.
    if resident::is_erased(uow.tx, one.resident)? {
        delete(uow.tx, one.resident)?;
        let village = uow.get(one.village)?;
        return uow.update(&village, AuditVerb::Confirm).map(drop);
    }

    if one.kind == DepartureKind::Erasure {
        return erase_for_staff(uow, one.resident);
    }

    if one.kind == DepartureKind::EarlierStart {
        super::first_day::set(uow, one.resident, one.until)?.map_err(|_| Error::Clash)?;
        delete(uow.tx, one.resident)?;
        return record_step(uow, one.resident, AuditVerb::Confirm);
    }

    if one.kind == DepartureKind::Minor {
        set_adulthood(uow, one.resident, one.until)?;
        delete(uow.tx, one.resident)?;
        return record_step(uow, one.resident, AuditVerb::Confirm);
    }

    // Only a dispute has reopened anything.
    for open in membership::list_by_resident(uow.tx, one.resident)? {
        if one.is_disputed && open.until.is_none() && one.kind.ends(open.kind) {
            uow.update(&Membership { until: Some(uow.today.max(open.from)), ..open }, AuditVerb::Confirm)?;
        }
    }

    if matches!(one.kind, DepartureKind::Died | DepartureKind::Removed) {
        crate::manage::roster::free_turns(uow.tx, one.resident, uow.today)?;
        crate::manage::booking::free_bookings(uow.tx, one.resident, uow.now)?;
    }

    if one.kind == DepartureKind::Died {
        end_sign_ins(uow, one.resident)?;
    }

    save(uow.tx, &Departure { is_confirmed: true, ..one.clone() })?;
    record_step(uow, one.resident, AuditVerb::Confirm)
}

/// A phone that a family shares stays signed in for the others.
fn end_sign_ins(uow: &mut UnitOfWork<'_, '_>, who: ResidentId) -> Result<()> {
    for card in card::list_by_resident(uow.tx, who)?.into_iter().filter(|card| card.state == SignInCardState::Issued) {
        uow.update(&Card { state: SignInCardState::Replaced, ..card }, AuditVerb::End)?;
    }

    let today = uow.today;
    for link in account::list_links_by_resident(uow.tx, who)?.iter().filter(|link| link.is_valid_on(today)) {
        account::update_resident_link(uow.tx, &link.end_immediately(today))?;
        if account::list_linked_residents(uow.tx, link.account, today)?.is_empty() {
            session::delete_by_account(uow.tx, link.account, None)?;
        }
    }
    Ok(())
}

/// Staff must not be able to erase a complaint about themselves.
pub fn erase_for_staff(uow: &mut UnitOfWork<'_, '_>, who: ResidentId) -> Result<()> {
    crate::intake::need::detach_open_complaints(uow, who)?;
    erasure::erase_resident(uow, who)
}

/// Whether a phone can confirm for the resident.
pub fn has_own_phone(tx: &mut Tx<'_>, who: ResidentId, today: Day) -> Result<bool> {
    let has_phone = super::account::list_by_resident(tx, who, today)?.iter().any(|account| account.phone.is_some());
    Ok(has_phone && !has_attached_phone(tx, who, today)?)
}

/// A phone that staff attached may be in their own hands, until a second body has delivered its printed note and the
/// resident has had time to object.
pub fn has_attached_phone(tx: &mut Tx<'_>, who: ResidentId, today: Day) -> Result<bool> {
    let undelivered = tx.fetch_number(
        sql!(
            "SELECT COUNT(*) FROM notification
              WHERE county_id = $1 AND resident_id = $2 AND kind = 'phone' AND print_place_id IS NOT NULL"
        ),
        args![who],
    )?;

    Ok(undelivered > 0 || super::notification::has_recently_attached_phone(tx, who, today)?)
}

pub fn can_confirm_own(tx: &mut Tx<'_>, one: &Departure, by: AccountKind, today: Day) -> Result<bool> {
    let is_open = !one.is_confirmed
        && !one.is_disputed
        && matches!(one.kind, DepartureKind::Moved | DepartureKind::Removed | DepartureKind::Died);
    Ok(is_open && by == AccountKind::Phone && has_own_phone(tx, one.resident, today)?)
}
