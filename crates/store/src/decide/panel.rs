//! Queries for panels drawn by lot: volunteers and published files (docs/reference/votes.md).

use crate::entity::{Entity, entity_table};
use crate::lifecycle::matter_parts::matter_sql;
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::decide::panel::{
    Panel, PublishedCandidateLists, Volunteer, decode_member_replacements, encode_member_replacements,
};
use civic::id::{HouseholdId, MatterId, PanelId, PlaceId, ResidentId};
use civic::lifecycle::matter::Matter;
use civic::people::organisation::Organisation;
use civic::programme::evidence::{join_ids_with_commas, parse_comma_separated_ids};
use civic::time::Day;

entity_table! {
    Panel in "panel", |row, one| {
        id: fixed,
        matter: fixed "matter_id",
        place: fixed "place_id",
        title: fixed,
        task: fixed,
        seats: fixed as int,
        until: mutable "until_on",
        draw_on: mutable,
        draw_by: fixed,
        state: mutable as token,
        created_at: fixed,
        version: fixed,
        delegates: {
            delegate_ids: fixed -> String = join_ids_with_commas(&one.delegates),
        } => parse_comma_separated_ids(&delegate_ids).ok_or_else(|| row.corrupt_error())?,
        booked: {
            people: mutable = one.booked.as_ref().map(|it| it.people),
            book: mutable "book_digest" = one.booked.as_ref().map(|it| it.book.clone()),
            relaxed: mutable = one.booked.as_ref().map(|it| it.relaxed),
            on: mutable "booked_on" = one.booked.as_ref().map(|it| it.on),
        } => match (people, book, relaxed, on) {
            (Some(people), Some(book), Some(relaxed), Some(on)) => Some(PublishedCandidateLists { people, book, relaxed, on }),
            _ => None,
        },
        drawn: {
            ticket: mutable as int_or_none = one.drawn.map(|(number, _)| number),
            drawn_on: mutable = one.drawn.map(|(_, on)| on),
        } => ticket.zip(drawn_on),
        changes: {
            changes: mutable -> String = encode_member_replacements(&one.changes),
        } => decode_member_replacements(&changes).ok_or_else(|| row.corrupt_error())?,
    }
}

impl Entity for Panel {
    type Id = PanelId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

impl crate::wait::LoadWaitContext<Panel> for bool {
    fn load(tx: &mut Tx<'_>, one: &Panel) -> Result<Self> {
        let Some((_, drawn)) = one.drawn else { return Ok(false) };
        Ok(tx.fetch_number(
            sql!("SELECT COUNT(*) FROM meeting WHERE county_id = $1 AND held_on >= $2 AND panel_id = $3"),
            args![drawn, one.id],
        )? > 0)
    }
}

impl FromRow for Volunteer {
    const TABLE: &'static str = "panel_volunteer";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { resident: row.get()?, number: row.get()? })
    }
}

/// Lists the panels of a matter and of the matters merged into it, oldest first.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Panel>> {
    tx.fetch_by_matter(
        matter_sql!(Panel, "SELECT {} FROM panel WHERE county_id = $1 AND matter_id = $2 ORDER BY id LIMIT 50"),
        matter,
        |has| has.panels,
    )
}

/// Lists the id and title of the panels that accept volunteers on `today` at a place, above it or below it, earliest
/// deadline first.
pub fn list_accepting_volunteers(
    tx: &mut Tx<'_>,
    place: PlaceId,
    today: Day,
    rows_max: u32,
) -> Result<Vec<(PanelId, String)>> {
    tx.fetch_all(
        sql!(
            "SELECT v.id, v.title FROM place o CROSS JOIN place p CROSS JOIN panel v
             WHERE o.county_id = $1 AND o.id = $2 AND p.county_id = $1 AND v.county_id = $1 AND v.place_id = p.id
                 AND v.state = 'open' AND v.until_on >= $3
                 AND (p.id = o.id OR p.village_id = o.id OR p.township_id = o.id OR p.root_id = o.id
                     OR o.village_id = p.id OR o.township_id = p.id OR o.root_id = p.id)
             ORDER BY v.until_on, v.id LIMIT $4"
        ),
        args![place, today, rows_max],
    )
}

pub fn find_volunteer(tx: &mut Tx<'_>, panel: PanelId, resident: ResidentId) -> Result<Option<Volunteer>> {
    let rows: Vec<Volunteer> = tx.fetch_all(
        sql!(
            "SELECT resident_id, number FROM panel_volunteer WHERE county_id = $1 AND panel_id = $2 AND resident_id = $3 LIMIT 1"
        ),
        args![panel, resident],
    )?;
    Ok(rows.into_iter().next())
}

pub fn count_volunteers(tx: &mut Tx<'_>, panel: PanelId) -> Result<i64> {
    tx.fetch_number(sql!("SELECT COUNT(*) FROM panel_volunteer WHERE county_id = $1 AND panel_id = $2"), args![panel])
}

pub fn insert_volunteer(tx: &mut Tx<'_>, panel: PanelId, resident: ResidentId) -> Result<()> {
    tx.execute(
        sql!("INSERT INTO panel_volunteer (county_id, panel_id, resident_id) VALUES ($1, $2, $3)"),
        args![panel, resident],
    )?;
    Ok(())
}

pub fn delete_volunteer(tx: &mut Tx<'_>, panel: PanelId, resident: ResidentId) -> Result<()> {
    tx.revoke_rows(
        sql!("DELETE FROM panel_volunteer WHERE county_id = $1 AND panel_id = $2 AND resident_id = $3 RETURNING resident_id"),
        args![panel, resident],
    )
    .map(drop)
}

pub fn delete_all_volunteers(tx: &mut Tx<'_>, panel: PanelId) -> Result<()> {
    tx.execute(sql!("DELETE FROM panel_volunteer WHERE county_id = $1 AND panel_id = $2"), args![panel])?;
    Ok(())
}

/// Where a resident lives: the place of the membership, with its village and township.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HomeLocation {
    pub place: PlaceId,
    pub village: Option<PlaceId>,
    pub township: Option<PlaceId>,
}

/// A volunteer with the data that the lottery needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PanelCandidate {
    pub resident: ResidentId,
    pub household: Option<HouseholdId>,
    pub at: HomeLocation,
}

struct CandidateRow(PanelCandidate);
impl FromRow for CandidateRow {
    const TABLE: &'static str = "membership";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let (resident, household) = (row.get()?, row.get()?);
        Ok(Self(PanelCandidate {
            resident,
            household,
            at: HomeLocation { place: row.get()?, village: row.get()?, township: row.get()? },
        }))
    }
}

/// Lists the volunteers who still belong to the panel's place on `today`, without duplicates, by id.
pub fn list_candidates(tx: &mut Tx<'_>, panel: &Panel, today: Day) -> Result<Vec<PanelCandidate>> {
    let rows: Vec<CandidateRow> = tx.fetch_all(
        sql!(
            "SELECT v.resident_id, m.household_id, p.id, p.village_id, p.township_id
             FROM panel_volunteer v
             JOIN membership m ON m.county_id = v.county_id AND m.resident_id = v.resident_id
             JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             WHERE v.county_id = $1 AND v.panel_id = $2 AND (p.id = $3 OR p.village_id = $3 OR p.township_id = $3 OR p.root_id = $3)
                 AND m.from_day <= $4 AND (m.until_day IS NULL OR m.until_day >= $4)
             ORDER BY v.resident_id, m.id LIMIT 20000"
        ),
        args![panel.id, panel.place, today],
    )?;
    let mut found: Vec<PanelCandidate> = rows.into_iter().map(|CandidateRow(one)| one).collect();
    found.dedup_by_key(|one| one.resident);
    Ok(found)
}

struct AdultCountRow(HomeLocation, i64);
impl FromRow for AdultCountRow {
    const TABLE: &'static str = "membership";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self(HomeLocation { place: row.get()?, village: row.get()?, township: row.get()? }, row.get()?))
    }
}

/// Counts the adults in each place within `place`, for a panel's quotas.
pub fn count_adults_by_place(tx: &mut Tx<'_>, place: PlaceId, today: Day) -> Result<Vec<(HomeLocation, i64)>> {
    let rows: Vec<AdultCountRow> = tx.fetch_all(
        sql!(
            "SELECT p.id, p.village_id, p.township_id, COUNT(DISTINCT m.resident_id) FROM membership m
             JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             JOIN resident r ON r.county_id = m.county_id AND r.id = m.resident_id
             WHERE m.county_id = $1 AND (p.id = $2 OR p.village_id = $2 OR p.township_id = $2 OR p.root_id = $2)
                 AND r.adult_from <= $3 AND m.from_day <= $3 AND (m.until_day IS NULL OR m.until_day >= $3)
             GROUP BY p.id, p.village_id, p.township_id ORDER BY p.id LIMIT 20000"
        ),
        args![place, today],
    )?;
    Ok(rows.into_iter().map(|AdultCountRow(at, n)| (at, n)).collect())
}

/// Stores the number that identifies each volunteer on the candidate lists.
pub fn assign_volunteer_numbers(tx: &mut Tx<'_>, panel: PanelId, numbered: &[(ResidentId, i64)]) -> Result<()> {
    for (resident, number) in numbered {
        tx.execute(
            sql!("UPDATE panel_volunteer SET number = $4 WHERE county_id = $1 AND panel_id = $2 AND resident_id = $3"),
            args![panel, *resident, *number],
        )?;
    }
    Ok(())
}

/// A numbered volunteer as (number, resident, name, home place), used to notify the people who were drawn.
pub type NumberedVolunteer = (i64, ResidentId, Option<String>, String);

pub fn list_numbered_volunteers(tx: &mut Tx<'_>, panel: PanelId) -> Result<Vec<NumberedVolunteer>> {
    tx.fetch_all(
        sql!(
            "SELECT v.number, r.id, r.name, MIN(p.name) FROM panel_volunteer v
             JOIN resident r ON r.county_id = v.county_id AND r.id = v.resident_id
             JOIN membership m ON m.county_id = v.county_id AND m.resident_id = v.resident_id
             JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             WHERE v.county_id = $1 AND v.panel_id = $2 AND v.number IS NOT NULL
             GROUP BY v.number, r.id, r.name ORDER BY v.number LIMIT 20000"
        ),
        args![panel],
    )
}

pub fn insert_published_files(
    tx: &mut Tx<'_>,
    panel: PanelId,
    [categories, respondents, book]: [&str; 3],
) -> Result<()> {
    tx.execute(
        sql!("INSERT INTO panel_file (county_id, panel_id, categories, respondents, book) VALUES ($1, $2, $3, $4, $5)"),
        args![panel, categories, respondents, book],
    )?;
    Ok(())
}

/// Finds the published files: quotas, anonymous volunteers, and candidate lists.
pub fn find_published_files(tx: &mut Tx<'_>, panel: PanelId) -> Result<Option<[String; 3]>> {
    let rows: Vec<(String, String, String)> = tx.fetch_all(
        sql!("SELECT categories, respondents, book FROM panel_file WHERE county_id = $1 AND panel_id = $2 LIMIT 1"),
        args![panel],
    )?;
    Ok(rows.into_iter().next().map(|(categories, respondents, book)| [categories, respondents, book]))
}

/// Lists the organisations of the register that neither do a matter's work nor give to it.
pub fn list_possible_delegates(tx: &mut Tx<'_>, about: &Matter, today: Day) -> Result<Vec<Organisation>> {
    let interested: Vec<(Option<String>,)> = tx.fetch_all(
        sql!(
            "SELECT o.name FROM responsibility r JOIN organisation o ON o.county_id = $1 AND o.id = r.organisation_id
             WHERE r.county_id = $1 AND r.role = 'do' AND COALESCE(r.until_day, '9999') >= $3 AND r.about_id IN (
               SELECT id FROM matter WHERE county_id = $1 AND id = $2 UNION ALL SELECT id FROM project WHERE county_id = $1 AND matter_id = $2)
             UNION SELECT giver_name FROM contribution WHERE county_id = $1 AND matter_id = $2 AND state NOT IN ('withdrawn', 'returned') LIMIT 2000"
        ),
        args![about.id, today],
    )?;
    let mut all = crate::people::responsibility::list_register_at(tx, about.place)?;
    let givers = crate::build::resource::list_giving_organisations(tx, about)?;
    all.retain(|one| !givers.contains(&one.id) && interested.iter().all(|(name,)| name.as_ref() != Some(&one.name)));
    Ok(all)
}
