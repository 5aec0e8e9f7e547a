//! Storage of appointments: dated staff roles at a place.

use crate::entity::{Entity, entity_table};
use crate::{FromRow, Result, RowReader, Tx, args, sql, wait};
use civic::cash::cashbook::Cashbook;
use civic::id::{AccountId, PlaceId, StandingId};
use civic::people::second_party::NamedAppointment;
use civic::people::standing::{Appointment, StaffRole};
use civic::record::AuditVerb;
use civic::time::Day;
use civic::token::StrEnum;
use std::collections::BTreeMap;

const POSTS_PER_PLACE_MAX: u32 = 1000;

entity_table! {
    Appointment in "standing", |row, one| {
        id: fixed,
        account: fixed "account_id",
        place: fixed "place_id",
        organisation: fixed "organisation_id",
        role: fixed "post" as token,
        from: mutable "from_day",
        until: mutable "until_day",
        document: fixed,
        namesake_on: fixed,
    }
}

impl Entity for Appointment {
    type Id = StandingId;

    fn cascade(&self, uow: &mut crate::UnitOfWork<'_, '_>, _: AuditVerb) -> Result<()> {
        if self.role == StaffRole::Committee {
            let books = sql!(
                "SELECT b.id FROM place p CROSS JOIN cashbook b
                 WHERE p.county_id = $1 AND p.village_id = $2 AND b.county_id = $1 AND b.village_id = p.id LIMIT 100"
            );
            wait::refresh_child_pending_tasks::<Cashbook>(uow.tx, books, self.place)?;

            let supervisors = sql!(
                "SELECT id FROM standing WHERE county_id = $1 AND place_id = $2 AND post = 'supervision' LIMIT 1000"
            );
            wait::refresh_child_pending_tasks::<Self>(uow.tx, supervisors, self.place)?;
        }

        wait::refresh_pending_tasks(uow.tx, self.place)
    }
}

impl wait::LoadWaitContext<Appointment> for Vec<Appointment> {
    fn load(tx: &mut Tx<'_>, post: &Appointment) -> Result<Self> {
        if post.role != StaffRole::Supervision {
            return Ok(Self::new());
        }

        let holders = list_with_holders(tx, post.place, post.from, POSTS_PER_PLACE_MAX)?;
        let name = holders.iter().find(|held| held.standing.id == post.id).and_then(|held| held.name.as_deref());

        let seats = holders.iter().filter(|held| held.to_named().conflicts_with(NamedAppointment { post, name }));
        Ok(seats.map(|held| held.standing.clone()).collect())
    }
}

/// A holder of a post, as an office is asked about her.
pub struct Namesake {
    pub account: AccountId,
    pub role: StaffRole,
    pub place: PlaceId,
    pub place_name: String,
}

impl FromRow for Namesake {
    const TABLE: &'static str = "standing";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            account: row.get()?,
            role: row.get_enum()?,
            place: row.get()?,
            place_name: super::place::read_short_name(row)?,
        })
    }
}

/// Lists the posts under this name at, above and below a place that have not ended before `day`.
pub fn list_namesakes(tx: &mut Tx<'_>, name: &str, place: PlaceId, day: Day) -> Result<Vec<Namesake>> {
    let [own, parent, grandparent, root] = crate::pad_id_list(&super::place::ancestor_ids(tx, place)?);

    tx.fetch_all(
        sql!(
            "SELECT s.account_id, s.post, l.id, l.name FROM standing s JOIN account a ON a.county_id = s.county_id AND a.id = s.account_id
             JOIN place l ON l.county_id = s.county_id AND l.id = s.place_id
             WHERE s.county_id = $1 AND a.name = $2 AND COALESCE(s.until_day, $3) >= $3 AND s.place_id IN (
                 SELECT p.id FROM place p WHERE p.county_id = $1 AND p.id IN ($4, $5, $6, $7)
                 UNION ALL SELECT v.id FROM place v WHERE v.county_id = $1 AND v.village_id = $4
                 UNION ALL SELECT t.id FROM place t WHERE t.county_id = $1 AND t.township_id = $4
                 UNION ALL SELECT r.id FROM place r WHERE r.county_id = $1 AND r.root_id = $4)
             ORDER BY s.id LIMIT 20"
        ),
        args![name, day, own, parent, grandparent, root],
    )
}

pub(crate) fn find_last_staffed_day(tx: &mut Tx<'_>, place: PlaceId) -> Result<Option<Day>> {
    let ends: Vec<(Day,)> = tx.fetch_all(sql!("SELECT MAX(until_day) FROM standing WHERE county_id = $1 AND place_id = $2
             AND post IN ('committee', 'supervision', 'township') GROUP BY post HAVING COUNT(*) = COUNT(until_day) LIMIT 3"), args![place])?;

    Ok(ends.into_iter().map(|(day,)| day).min())
}

impl wait::LoadWaitContext<Cashbook> for Option<Day> {
    fn load(tx: &mut Tx<'_>, book: &Cashbook) -> Result<Self> {
        let (until,) = tx.fetch_one(sql!("SELECT CASE WHEN COUNT(*) = COUNT(s.until_day) THEN MAX(s.until_day) END FROM place p CROSS JOIN standing s
                 WHERE p.county_id = $1 AND p.id = $3 AND s.county_id = $1 AND s.account_id = $2
                 AND s.post = 'committee' AND s.place_id IN (p.id, p.village_id) LIMIT 1"), args![book.reporter, book.village])?;

        Ok(until)
    }
}

/// Lists all appointments of an account, including past ones, newest first.
pub fn list_all_by_account(tx: &mut Tx<'_>, account: AccountId) -> Result<Vec<Appointment>> {
    tx.fetch_all(
        sql!(
            Appointment,
            "SELECT {} FROM standing WHERE county_id = $1 AND account_id = $2 ORDER BY from_day DESC, id DESC LIMIT 200"
        ),
        args![account],
    )
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AppointmentWithHolder {
    pub standing: Appointment,
    /// The holder's name, or `None` once the account is closed.
    pub name: Option<String>,
    /// Whether the account has a password already.
    pub password_set: bool,
}

impl AppointmentWithHolder {
    pub fn to_named(&self) -> NamedAppointment<'_> {
        NamedAppointment { post: &self.standing, name: self.name.as_deref() }
    }
}

impl FromRow for AppointmentWithHolder {
    const TABLE: &'static str = "standing";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { standing: Appointment::from_row(row)?, name: row.get_name()?.into(), password_set: row.get()? })
    }
}

/// Lists the appointments at a place: current and future ones first, then past ones, each by role and newest first.
pub fn list_with_holders(
    tx: &mut Tx<'_>,
    place: PlaceId,
    day: Day,
    rows_max: u32,
) -> Result<Vec<AppointmentWithHolder>> {
    tx.fetch_all(
        sql!(Appointment, "SELECT {s}, a.name, a.password IS NOT NULL
             FROM standing s JOIN account a ON a.county_id = s.county_id AND a.id = s.account_id
             WHERE s.county_id = $1 AND s.place_id = $2
             ORDER BY CASE WHEN s.until_day IS NULL OR s.until_day >= $3 THEN 0 ELSE 1 END, s.post, s.from_day DESC, s.id LIMIT $4"
        ),
        args![place, day, rows_max],
    )
}

pub fn list_valid_by_account(tx: &mut Tx<'_>, account: AccountId, day: Day) -> Result<Vec<Appointment>> {
    tx.fetch_all(
        sql!(Appointment, "SELECT {} FROM standing WHERE county_id = $1 AND account_id = $2 AND from_day <= $3 AND (until_day IS NULL OR until_day >= $3)
             ORDER BY from_day, id LIMIT 50"
        ),
        args![account, day],
    )
}

/// Lists the appointments to one role at a place, including past ones, newest first.
pub fn list_by_place_and_role(
    tx: &mut Tx<'_>,
    place: PlaceId,
    role: StaffRole,
    rows_max: u32,
) -> Result<Vec<Appointment>> {
    tx.fetch_all(
        sql!(Appointment, "SELECT {} FROM standing WHERE county_id = $1 AND place_id = $2 AND post = $3 ORDER BY from_day DESC, id DESC LIMIT $4"
        ),
        args![place, role.as_str(), rows_max],
    )
}

/// Lists the places in `path` at which somebody has the role `role` on `day`.
pub fn list_places_with_role(tx: &mut Tx<'_>, path: &[PlaceId], role: StaffRole, day: Day) -> Result<Vec<PlaceId>> {
    let [a, b, c, d] = crate::pad_id_list(path);
    let rows: Vec<(PlaceId,)> = tx.fetch_all(
        sql!(
            "SELECT DISTINCT place_id FROM standing WHERE county_id = $1 AND place_id IN ($2, $3, $4, $5) AND post = $6
                 AND from_day <= $7 AND COALESCE(until_day, $7) >= $7 LIMIT 4"
        ),
        args![a, b, c, d, role.as_str(), day],
    )?;
    Ok(rows.into_iter().map(|(id,)| id).collect())
}

/// Returns the first day on which a village had a committee member with an account, or `None` if it has no member
/// today.
///
/// For each member, the later of the appointment's start and the account's creation counts, because an appointment can
/// date from an election years earlier.
pub fn find_first_committee_account_day(tx: &mut Tx<'_>, village: PlaceId, today: Day) -> Result<Option<Day>> {
    let (since, members): (Option<Day>, i64) = tx.fetch_one(
        sql!(
            "SELECT MIN(CASE WHEN s.from_day > a.created_on THEN s.from_day ELSE a.created_on END),
                 COUNT(CASE WHEN s.until_day IS NULL OR s.until_day >= $3 THEN 1 END)
             FROM standing s JOIN account a ON a.county_id = s.county_id AND a.id = s.account_id
             WHERE s.county_id = $1 AND s.place_id = $2 AND s.post = 'committee' AND s.from_day <= $3"
        ),
        args![village, today],
    )?;
    Ok(since.filter(|_| members > 0))
}

/// Lists the names of all who work for a village on `day`.
pub fn list_village_staff_names(tx: &mut Tx<'_>, village: PlaceId, day: Day) -> Result<Vec<String>> {
    Ok(list_staff_names(tx, Some(village), None, day)?.0)
}

/// Lists the names of all who hold a post at `place` itself on `day`.
pub fn list_staff_names_at(tx: &mut Tx<'_>, place: PlaceId, day: Day) -> Result<Vec<String>> {
    Ok(list_staff_names(tx, None, Some(place), day)?.1)
}

/// Lists the staff of a village with its hamlets, and that of one office outside it.
pub fn list_staff_names(
    tx: &mut Tx<'_>,
    village: Option<PlaceId>,
    office: Option<PlaceId>,
    day: Day,
) -> Result<(Vec<String>, Vec<String>)> {
    let rows: Vec<(PlaceId, String)> = tx.fetch_all(
        sql!(
            "SELECT s.place_id, a.name FROM standing s JOIN account a ON a.county_id = s.county_id AND a.id = s.account_id
             WHERE s.county_id = $1 AND s.place_id IN (SELECT p.id FROM place p WHERE p.county_id = $1 AND p.village_id = $2
                 UNION ALL SELECT o.id FROM place o WHERE o.county_id = $1 AND o.id = $3)
             AND s.from_day <= $4 AND COALESCE(s.until_day, $4) >= $4 AND a.name IS NOT NULL LIMIT 1000"
        ),
        args![village, office, day],
    )?;
    let pick = |is_office| {
        rows.iter().filter(|(at, _)| (Some(*at) == office) == is_office).map(|(_, name)| name.clone()).collect()
    };
    Ok((pick(false), pick(true)))
}

pub struct PostWithPlace {
    pub role: StaffRole,
    pub place_name: String,
    /// The place and its ancestors, innermost first.
    pub path: Vec<PlaceId>,
}

impl crate::FromRow for PostWithPlace {
    const TABLE: &'static str = "standing";
    fn from_row(row: &mut crate::RowReader<'_>) -> Result<Self> {
        let (role, place_name) = (row.get_enum()?, super::place::read_short_name(row)?);
        let mut path: Vec<PlaceId> =
            [Some(row.get()?), row.get()?, row.get()?, row.get()?].into_iter().flatten().collect();
        path.dedup();
        Ok(Self { role, place_name, path })
    }
}

/// The current and coming posts, wherever they are, of everybody who has one in a village or township.
pub fn list_posts_by_account(
    tx: &mut Tx<'_>,
    within: PlaceId,
    today: Day,
) -> Result<BTreeMap<AccountId, Vec<PostWithPlace>>> {
    // The limit is never reached: a post that was left out would escape the caller's check of rights.
    let rows = tx.fetch_all(
        sql!("SELECT s.post, l.name, l.id, l.village_id, l.township_id, l.root_id, s.account_id
             FROM standing s JOIN place l ON l.county_id = s.county_id AND l.id = s.place_id
             WHERE s.county_id = $1 AND COALESCE(s.until_day, $3) >= $3 AND s.account_id IN (SELECT x.account_id
                 FROM place p JOIN standing x ON x.county_id = p.county_id AND x.place_id = p.id
                 WHERE p.county_id = $1 AND (p.id = $2 OR p.township_id = $2 OR p.village_id = $2) AND COALESCE(x.until_day, $3) >= $3)
             ORDER BY s.from_day DESC, s.id DESC LIMIT 1000000"),
        args![within, today],
    )?;
    let mut posts = BTreeMap::<_, Vec<_>>::new();
    for crate::RowWithExtraColumn(role, account) in rows {
        posts.entry(account).or_default().push(role);
    }
    Ok(posts)
}

/// An appointment below the place at which somebody searches.
#[derive(Clone, Debug)]
pub struct HolderBelow {
    pub name: String,
    pub place_name: String,
    pub place_code: String,
}

/// Lists up to 20 holders of a post below `place` whose names contain `words`.
pub fn search_holders_below(tx: &mut Tx<'_>, place: PlaceId, words: &str, today: Day) -> Result<Vec<HolderBelow>> {
    let rows: Vec<(String, String, String)> = tx.fetch_all(
        sql!(
            "SELECT DISTINCT a.name, p.name, p.code FROM place p CROSS JOIN standing s CROSS JOIN account a
             WHERE p.county_id = $1 AND p.id <> $2 AND $2 IN (p.township_id, p.root_id)
                 AND s.county_id = $1 AND s.place_id = p.id AND (s.until_day IS NULL OR s.until_day >= $4)
                 AND a.county_id = $1 AND a.id = s.account_id AND a.name LIKE $3 ESCAPE '!'
             ORDER BY p.code, a.name LIMIT 20"
        ),
        args![place, super::household::build_contains_like_pattern(words), today],
    )?;
    Ok(rows.into_iter().map(|(name, place_name, place_code)| HolderBelow { name, place_name, place_code }).collect())
}
