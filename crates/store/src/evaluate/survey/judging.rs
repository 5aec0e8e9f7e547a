//! Who may judge and what, and the brands that selections gave.

use crate::entity::codec;
use crate::people::place::read_short_name;
use crate::people::place::shorten_names;
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::id::{AccountId, MatterId, OrganisationId, PlaceId, SurveyId};
use civic::people::place::Place;
use civic::time::Day;

/// Lists the staff of a place, of the places just below it and of the county: account, name and place.
pub fn list_staff_judges(tx: &mut Tx<'_>, place: PlaceId, today: Day) -> Result<Vec<(AccountId, String, String)>> {
    tx.fetch_all(
        sql!("SELECT a.id, a.name, MIN(p.name) FROM place p CROSS JOIN standing s CROSS JOIN account a
             WHERE p.county_id = $1 AND ($2 IN (p.id, p.parent_id) OR p.id = p.root_id) AND s.county_id = $1 AND s.place_id = p.id
             AND s.from_day <= $3 AND COALESCE(s.until_day, $3) >= $3 AND s.post <> 'auditor'
             AND a.county_id = $1 AND a.id = s.account_id AND a.state = 'active' AND a.name IS NOT NULL
             GROUP BY a.id, a.name ORDER BY MIN(p.code), a.id LIMIT 300"),
        args![place, today],
    ).map(|rows: Vec<(AccountId, String, String)>| shorten_names(rows, |row| &mut row.2))
}

/// Lists the organisations that can sign in today, the county's own first.
pub fn list_organisation_judges(tx: &mut Tx<'_>, today: Day) -> Result<Vec<(OrganisationId, String)>> {
    tx.fetch_all(
        sql!("SELECT o.id, o.name FROM place p CROSS JOIN organisation o WHERE p.county_id = $1 AND p.village_id IS NULL
             AND o.county_id = $1 AND o.place_id = p.id AND o.state <> 'dissolved' AND EXISTS (SELECT 1 FROM term t
             WHERE t.county_id = $1 AND t.organisation_id = o.id AND t.from_day <= $2 AND t.until_day >= $2) ORDER BY p.code, o.id LIMIT 300"),
        args![today],
    )
}

/// Lists the names of the staff at and below a place.
pub fn list_staff_names_within(tx: &mut Tx<'_>, place: PlaceId, today: Day) -> Result<Vec<String>> {
    let rows: Vec<(String,)> = tx.fetch_all(
        sql!("SELECT DISTINCT a.name FROM place p CROSS JOIN standing s CROSS JOIN account a WHERE p.county_id = $1
             AND $2 IN (p.id, p.village_id, p.township_id, p.root_id) AND s.county_id = $1 AND s.place_id = p.id
             AND COALESCE(s.until_day, $3) >= $3 AND a.county_id = $1 AND a.id = s.account_id AND a.name IS NOT NULL LIMIT 5000"),
        args![place, today],
    )?;
    Ok(rows.into_iter().map(|(name,)| name).collect())
}

/// A brand or feature that a selection gave to a place.
#[derive(Clone, Debug)]
pub struct Brand {
    pub survey: SurveyId,
    pub place: PlaceId,
    pub place_name: String,
    pub place_code: String,
    pub is_village: bool,
    pub name: String,
    pub evidence: Vec<MatterId>,
    pub description: String,
    /// The last day of its selection.
    pub chosen_on: Day,
}

impl FromRow for Brand {
    const TABLE: &'static str = "survey_subject";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            survey: row.get()?,
            place: row.get()?,
            place_name: read_short_name(row)?,
            place_code: row.get()?,
            is_village: row.get()?,
            name: row.get()?,
            evidence: codec::matter_ids::read(row)?,
            description: row.get()?,
            chosen_on: row.get()?,
        })
    }
}

/// Lists the brands at and below a place in code order (limit AF7).
pub fn list_brands(tx: &mut Tx<'_>, within: PlaceId) -> Result<Vec<Brand>> {
    let mut all: Vec<Brand> = tx.fetch_all(
        sql!(
            "SELECT b.survey_id, p.id, p.name, p.code, p.village_id IS NOT NULL, b.name, b.evidence, b.description, s.until_on
             FROM survey_subject b CROSS JOIN place p CROSS JOIN survey s
             WHERE b.county_id = $1 AND b.state = 'brand' AND p.county_id = $1 AND p.id = b.place_id
             AND s.county_id = $1 AND s.id = b.survey_id
             AND $2 IN (p.id, p.township_id, p.root_id) ORDER BY p.code, b.survey_id DESC LIMIT 5000"
        ),
        args![within],
    )?;

    // A brand that is chosen again stands once, with its latest year.
    let mut seen = std::collections::BTreeSet::new();
    all.retain(|brand| seen.insert((brand.place, brand.name.clone())));
    Ok(all)
}

/// Lists the places of a survey's subjects.
pub fn list_subject_places(tx: &mut Tx<'_>, survey: SurveyId) -> Result<Vec<Place>> {
    tx.fetch_all(
        sql!(
            Place,
            "SELECT {} FROM place WHERE county_id = $1 AND id IN (
             SELECT place_id FROM survey_subject WHERE county_id = $1 AND survey_id = $2) ORDER BY code LIMIT 1000"
        ),
        args![survey],
    )
}
