//! Residents: a name and a day of coming of age, and neither once the person's data was erased.

use crate::kept::{self, Field, Kept, fixed, open};
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::id::{HouseholdId, PlaceId, ResidentId};
use civic::people::membership::Membership;
use civic::people::resident::{Resident, long_adult};
use civic::time::{Day, Timestamp};
use uuid::Uuid;

use super::household::contains;

impl FromRow for Resident {
    const TABLE: &'static str = "resident";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let id = row.get()?;
        // An erased name reads as an empty one; the last entry of an erased person says the same.
        let name: Option<String> = row.get()?;
        Ok(Self { id, name: name.unwrap_or_default(), adult_from: row.get()?, version: row.get()? })
    }
}

impl Kept for Resident {
    type Id = ResidentId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        open("name", |one| one.name.as_str().into()),
        open("adult_from", |one| one.adult_from.into()),
        fixed("version", |one| one.version.into()),
    ];
    const BESIDE: &[&str] = &["name_sound"];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        kept::insert(tx, self, args![super::sound::of(&self.name)])
    }

    fn change(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        tx.change(
            sql!(
                "UPDATE resident SET name = $3, adult_from = $4, name_sound = $6, version = version + 1
                 WHERE county_id = $1 AND id = $2 AND version = $5 AND erased_at IS NULL"
            ),
            args![self.id, self.name.as_str(), self.adult_from, self.version, super::sound::of(&self.name)],
        )
    }
}

/// Gives a name its sound, where it was written before there was a column for it. Nothing that anybody said changes by it.
pub(crate) fn sounds(tx: &mut Tx<'_>, id: ResidentId, sound: &str) -> Result<()> {
    tx.run(
        sql!("UPDATE resident SET name_sound = $3 WHERE county_id = $1 AND id = $2 AND name IS NOT NULL"),
        args![id, sound],
    )?;
    Ok(())
}

/// Whether the person's data was erased.
pub fn erased(tx: &mut Tx<'_>, id: ResidentId) -> Result<bool> {
    Ok(tx.number(
        sql!("SELECT COUNT(*) FROM resident WHERE county_id = $1 AND id = $2 AND erased_at IS NOT NULL"),
        args![id],
    )? > 0)
}

/// Takes name and day away for good.
pub(super) fn erase(tx: &mut Tx<'_>, resident: &Resident, now: Timestamp) -> Result<()> {
    tx.change(
        sql!(
            "UPDATE resident SET name = NULL, name_sound = NULL, adult_from = $3, erased_at = $4, version = version + 1
             WHERE county_id = $1 AND id = $2 AND version = $5 AND erased_at IS NULL"
        ),
        args![resident.id, resident.adult_from, now, resident.version],
    )
}

/// Who belongs to no place since before `before` and has a name still, in the order of ids after `after`.
pub fn left(tx: &mut Tx<'_>, before: Day, after: Option<ResidentId>, rows_max: u32) -> Result<Vec<ResidentId>> {
    let rows: Vec<(ResidentId,)> = tx.all(
        sql!(
            "SELECT r.id FROM resident r WHERE r.county_id = $1 AND r.id > $3 AND r.erased_at IS NULL
                 AND EXISTS (SELECT 1 FROM membership m WHERE m.county_id = r.county_id AND m.resident_id = r.id)
                 AND NOT EXISTS (SELECT 1 FROM membership m WHERE m.county_id = r.county_id AND m.resident_id = r.id
                     AND (m.until_day IS NULL OR m.until_day >= $2))
             ORDER BY r.id LIMIT $4"
        ),
        args![before, after.map_or_else(Uuid::nil, ResidentId::uuid), rows_max],
    )?;
    Ok(rows.into_iter().map(|(id,)| id).collect())
}

/// Whose day of coming of age stands there and lies before `before`, in the order of ids after `after`.
pub fn grown(tx: &mut Tx<'_>, before: Day, after: Option<ResidentId>, rows_max: u32) -> Result<Vec<ResidentId>> {
    let rows: Vec<(ResidentId,)> = tx.all(
        sql!(
            "SELECT id FROM resident WHERE county_id = $1 AND id > $3 AND erased_at IS NULL AND adult_from < $2 AND adult_from > $4
             ORDER BY id LIMIT $5"
        ),
        args![before, after.map_or_else(Uuid::nil, ResidentId::uuid), long_adult(), rows_max],
    )?;
    Ok(rows.into_iter().map(|(id,)| id).collect())
}

/// Somebody with the place and the household in which the person is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    pub id: ResidentId,
    pub name: String,
    /// The hamlet.
    pub place: PlaceId,
    pub place_name: String,
    pub household: Option<HouseholdId>,
    /// How the household is called.
    pub label: Option<String>,
}

impl FromRow for Found {
    const TABLE: &'static str = "resident";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            name: row.get()?,
            place: row.get()?,
            place_name: row.get()?,
            household: row.get()?,
            label: row.get()?,
        })
    }
}

/// People of a village on a day whose name, or whose household's label, holds `text`, or whose name sounds like it; at most `rows_max`. Whose
/// whole name it is stands first, so that nobody is taken for a member of the household by whose head it is known.
pub fn search(tx: &mut Tx<'_>, village: PlaceId, day: Day, text: &str, rows_max: u32) -> Result<Vec<Found>> {
    tx.all(
        sql!(
            "SELECT DISTINCT r.id, r.name, p.id, p.name, m.household_id, h.label,
                 CASE WHEN r.name = $7 THEN 0 WHEN r.name LIKE $4 ESCAPE '!' THEN 1 ELSE 2 END AS far
             FROM membership m JOIN resident r ON r.county_id = m.county_id AND r.id = m.resident_id
             JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             LEFT JOIN household h ON h.county_id = m.county_id AND h.id = m.household_id
             WHERE m.county_id = $1 AND p.village_id = $2 AND m.from_day <= $3 AND (m.until_day IS NULL OR m.until_day >= $3)
                 AND r.name IS NOT NULL AND (r.name LIKE $4 ESCAPE '!' OR h.label LIKE $4 ESCAPE '!' OR r.name_sound LIKE $6)
             ORDER BY far, r.name, r.id LIMIT $5"
        ),
        args![village, day, contains(text), rows_max, super::sound::pattern(text), text],
    )
}

/// People of a village on a day whose name people see as `name`; at most `rows_max`.
pub fn named(tx: &mut Tx<'_>, village: PlaceId, day: Day, name: &str, rows_max: u32) -> Result<Vec<Found>> {
    let near = like(tx, village, day, &super::household::resembling(name))?;
    let same = near.into_iter().filter(|one| civic::text::same(&one.name, name));
    Ok(same.take(usize::try_from(rows_max).unwrap_or(usize::MAX)).collect())
}

fn like(tx: &mut Tx<'_>, village: PlaceId, day: Day, pattern: &str) -> Result<Vec<Found>> {
    tx.all(
        sql!(
            "SELECT DISTINCT r.id, r.name, p.id, p.name, m.household_id, h.label
             FROM membership m JOIN resident r ON r.county_id = m.county_id AND r.id = m.resident_id
             JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             LEFT JOIN household h ON h.county_id = m.county_id AND h.id = m.household_id
             WHERE m.county_id = $1 AND p.village_id = $2 AND m.from_day <= $3 AND (m.until_day IS NULL OR m.until_day >= $3)
                 AND r.name LIKE $4
             ORDER BY r.name, r.id LIMIT 40000"
        ),
        args![village, day, pattern],
    )
}

/// People of a village on a day who have one of these names, as people see them.
pub fn named_any(tx: &mut Tx<'_>, village: PlaceId, day: Day, names: &[&str]) -> Result<Vec<Found>> {
    let names: std::collections::BTreeSet<String> = names.iter().copied().map(civic::text::plain).collect();
    let mut all = like(tx, village, day, if names.is_empty() { "" } else { "%" })?;
    all.retain(|one| names.contains(&civic::text::plain(&one.name)));
    Ok(all)
}

/// Who has exactly this name on a village's roll on `day`: each person once, however many memberships. More than one where a name does
/// not say who it is.
pub fn of_name(tx: &mut Tx<'_>, village: PlaceId, day: Day, name: &str) -> Result<Vec<ResidentId>> {
    // Sorted by person, so that memberships of one stand beside each other.
    let mut who: Vec<ResidentId> = named(tx, village, day, name, 5)?.into_iter().map(|found| found.id).collect();
    who.dedup();
    Ok(who)
}

/// Somebody of a household with the membership by which the person belongs to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    pub resident: Resident,
    /// As what.
    pub membership: Membership,
}

impl FromRow for Member {
    const TABLE: &'static str = "resident";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self { resident: Resident::from_row(row)?, membership: Membership::from_row(row)? })
    }
}

/// Everybody of a household, those who left too, by name.
pub fn of_household(tx: &mut Tx<'_>, household: HouseholdId) -> Result<Vec<Member>> {
    tx.all(
        sql!(Resident, "SELECT {r}, m.id, m.resident_id, m.kind, m.place_id, m.household_id, m.area_cm2, m.from_day, m.until_day, m.basis,
                 m.represents, m.version
             FROM membership m JOIN resident r ON r.county_id = m.county_id AND r.id = m.resident_id
             WHERE m.county_id = $1 AND m.household_id = $2 ORDER BY r.name, r.id, m.from_day, m.id LIMIT 200"
        ),
        args![household],
    )
}

/// Everybody who is on the roll of a village on `day` as `kind`, after the membership `after`: for taking in a roll and for freezing
/// one.
pub fn on_roll(
    tx: &mut Tx<'_>,
    village: PlaceId,
    kind: civic::people::membership::MembershipKind,
    day: Day,
    after: Option<civic::id::MembershipId>,
    rows_max: u32,
) -> Result<Vec<Member>> {
    use civic::token::Token;
    tx.all(
        sql!(Resident, "SELECT {r}, m.id, m.resident_id, m.kind, m.place_id, m.household_id, m.area_cm2, m.from_day, m.until_day, m.basis,
                 m.represents, m.version
             FROM membership m JOIN resident r ON r.county_id = m.county_id AND r.id = m.resident_id
             JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             WHERE m.county_id = $1 AND p.village_id = $2 AND m.kind = $3 AND m.from_day <= $4
                 AND (m.until_day IS NULL OR m.until_day >= $4) AND m.id > $5
             ORDER BY m.id LIMIT $6"
        ),
        args![village, kind.as_str(), day, after.map_or_else(uuid::Uuid::nil, |id| id.uuid()), rows_max],
    )
}
