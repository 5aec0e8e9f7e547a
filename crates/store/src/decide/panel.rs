//! Panels drawn by lot: who said yes, and what was published (docs/states/panel.md).

use crate::kept::{Field, Kept, fixed, open};
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::decide::panel::{Booked, Panel, Volunteer, changes_from, changes_text};
use civic::id::{HouseholdId, MatterId, PanelId, PlaceId, ResidentId};
use civic::time::Day;
use civic::token::Token;

impl FromRow for Panel {
    const TABLE: &'static str = "panel";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let mut panel = Self {
            id: row.get()?,
            matter: row.get()?,
            place: row.get()?,
            title: row.get()?,
            task: row.get()?,
            seats: row.int()?,
            until: row.get()?,
            draw_on: row.get()?,
            draw_by: row.get()?,
            state: row.token()?,
            created_at: row.get()?,
            version: row.get()?,
            booked: None,
            drawn: None,
            changes: Vec::new(),
        };
        let (people, book) = (row.get::<Option<i64>>()?, row.get::<Option<String>>()?);
        let (relaxed, on) = (row.get::<Option<bool>>()?, row.get::<Option<Day>>()?);
        if let (Some(people), Some(book), Some(relaxed), Some(on)) = (people, book, relaxed, on) {
            panel.booked = Some(Booked { people, book, relaxed, on });
        }
        panel.drawn = row.int_or_none()?.zip(row.get::<Option<Day>>()?);
        panel.changes = changes_from(&row.get::<String>()?).ok_or_else(|| row.corrupt())?;
        Ok(panel)
    }
}

impl Kept for Panel {
    type Id = PanelId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("place_id", |one| one.place.into()),
        fixed("title", |one| one.title.as_str().into()),
        fixed("task", |one| one.task.as_str().into()),
        fixed("seats", |one| one.seats.into()),
        open("until_on", |one| one.until.into()),
        open("draw_on", |one| one.draw_on.into()),
        fixed("draw_by", |one| one.draw_by.as_str().into()),
        open("state", |one| one.state.as_str().into()),
        fixed("created_at", |one| one.created_at.into()),
        fixed("version", |one| one.version.into()),
        open("people", |one| one.booked.as_ref().map(|it| it.people).into()),
        open("book_digest", |one| one.booked.as_ref().map(|it| it.book.clone()).into()),
        open("relaxed", |one| one.booked.as_ref().map(|it| it.relaxed).into()),
        open("booked_on", |one| one.booked.as_ref().map(|it| it.on).into()),
        open("ticket", |one| one.drawn.map(|(number, _)| number).into()),
        open("drawn_on", |one| one.drawn.map(|(_, on)| on).into()),
        open("changes", |one| changes_text(&one.changes).into()),
    ];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

impl FromRow for Volunteer {
    const TABLE: &'static str = "panel_volunteer";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self { resident: row.get()?, number: row.get()? })
    }
}

/// The panels of a matter and of those merged into it, oldest first.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Panel>> {
    tx.all(
        sql!(
            Panel,
            "SELECT {v} FROM panel v JOIN matter m ON m.county_id = v.county_id AND m.id = v.matter_id
             WHERE v.county_id = $1 AND (m.id = $2 OR m.merged_into = $2) ORDER BY v.id LIMIT 50"
        ),
        args![matter],
    )
}

/// Panels that look for people on a day and reach a place, with their names; those that end first come first.
pub fn asking(tx: &mut Tx<'_>, place: PlaceId, today: Day, rows_max: u32) -> Result<Vec<(PanelId, String)>> {
    tx.all(
        sql!(
            "SELECT v.id, v.title FROM panel v
             JOIN place p ON p.county_id = v.county_id AND p.id = v.place_id
             JOIN place o ON o.county_id = v.county_id AND o.id = $2
             WHERE v.county_id = $1 AND v.state = 'open' AND v.until_on >= $3
                 AND (p.id = o.id OR p.village_id = o.id OR p.township_id = o.id OR p.root_id = o.id
                     OR o.village_id = p.id OR o.township_id = p.id OR o.root_id = p.id)
             ORDER BY v.until_on, v.id LIMIT $4"
        ),
        args![place, today, rows_max],
    )
}

/// Somebody who said yes, if they did.
pub fn volunteer(tx: &mut Tx<'_>, panel: PanelId, resident: ResidentId) -> Result<Option<Volunteer>> {
    let rows: Vec<Volunteer> = tx.all(
        sql!(
            "SELECT resident_id, number FROM panel_volunteer WHERE county_id = $1 AND panel_id = $2 AND resident_id = $3 LIMIT 1"
        ),
        args![panel, resident],
    )?;
    Ok(rows.into_iter().next())
}

/// How many said yes.
pub fn people(tx: &mut Tx<'_>, panel: PanelId) -> Result<i64> {
    tx.number(sql!("SELECT COUNT(*) FROM panel_volunteer WHERE county_id = $1 AND panel_id = $2"), args![panel])
}

/// Notes that somebody said yes.
pub fn join(tx: &mut Tx<'_>, panel: PanelId, resident: ResidentId) -> Result<()> {
    tx.run(
        sql!("INSERT INTO panel_volunteer (county_id, panel_id, resident_id) VALUES ($1, $2, $3)"),
        args![panel, resident],
    )?;
    Ok(())
}

/// Forgets that somebody said yes.
pub fn leave(tx: &mut Tx<'_>, panel: PanelId, resident: ResidentId) -> Result<()> {
    tx.run(
        sql!("DELETE FROM panel_volunteer WHERE county_id = $1 AND panel_id = $2 AND resident_id = $3"),
        args![panel, resident],
    )?;
    Ok(())
}

/// Forgets everybody who said yes.
pub fn clear(tx: &mut Tx<'_>, panel: PanelId) -> Result<()> {
    tx.run(sql!("DELETE FROM panel_volunteer WHERE county_id = $1 AND panel_id = $2"), args![panel])?;
    Ok(())
}

/// Where somebody lives, as a panel sees it: the place of the membership and the two above it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct At {
    pub place: PlaceId,
    pub village: Option<PlaceId>,
    pub township: Option<PlaceId>,
}

/// Somebody who said yes, as the lottery needs them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Candidate {
    pub resident: ResidentId,
    /// The household, if any.
    pub household: Option<HouseholdId>,
    /// Where they live.
    pub at: At,
}

struct Lives(Candidate);
impl FromRow for Lives {
    const TABLE: &'static str = "membership";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let (resident, household) = (row.get()?, row.get()?);
        Ok(Self(Candidate {
            resident,
            household,
            at: At { place: row.get()?, village: row.get()?, township: row.get()? },
        }))
    }
}

/// Who said yes and still belongs to the place on a day, each once, in the order of their ids.
pub fn candidates(tx: &mut Tx<'_>, panel: &Panel, today: Day) -> Result<Vec<Candidate>> {
    let rows: Vec<Lives> = tx.all(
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
    let mut found: Vec<Candidate> = rows.into_iter().map(|Lives(one)| one).collect();
    found.dedup_by_key(|one| one.resident);
    Ok(found)
}

struct Many(At, i64);
impl FromRow for Many {
    const TABLE: &'static str = "membership";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self(At { place: row.get()?, village: row.get()?, township: row.get()? }, row.get()?))
    }
}

/// How many people of age live in each place below one, for the mixture of a panel.
pub fn adults(tx: &mut Tx<'_>, place: PlaceId, today: Day) -> Result<Vec<(At, i64)>> {
    let rows: Vec<Many> = tx.all(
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
    Ok(rows.into_iter().map(|Many(at, n)| (at, n)).collect())
}

/// Gives those on the lists their numbers.
pub fn number(tx: &mut Tx<'_>, panel: PanelId, numbered: &[(ResidentId, i64)]) -> Result<()> {
    for (resident, number) in numbered {
        tx.run(
            sql!("UPDATE panel_volunteer SET number = $4 WHERE county_id = $1 AND panel_id = $2 AND resident_id = $3"),
            args![panel, *resident, *number],
        )?;
    }
    Ok(())
}

/// Somebody on the lists, for whoever tells those who were drawn: number, who, name, home.
pub type Listed = (i64, ResidentId, Option<String>, String);

/// Everybody on the lists.
pub fn named(tx: &mut Tx<'_>, panel: PanelId) -> Result<Vec<Listed>> {
    tx.all(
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

/// Keeps what was published.
pub fn put_file(tx: &mut Tx<'_>, panel: PanelId, [categories, respondents, book]: [&str; 3]) -> Result<()> {
    tx.run(
        sql!("INSERT INTO panel_file (county_id, panel_id, categories, respondents, book) VALUES ($1, $2, $3, $4, $5)"),
        args![panel, categories, respondents, book],
    )?;
    Ok(())
}

/// What was published: quotas, people without names, lists.
pub fn file(tx: &mut Tx<'_>, panel: PanelId) -> Result<Option<[String; 3]>> {
    let rows: Vec<(String, String, String)> = tx.all(
        sql!("SELECT categories, respondents, book FROM panel_file WHERE county_id = $1 AND panel_id = $2 LIMIT 1"),
        args![panel],
    )?;
    Ok(rows.into_iter().next().map(|(categories, respondents, book)| [categories, respondents, book]))
}
