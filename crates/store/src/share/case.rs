//! Storage of case studies. Each row is one edition.

use crate::entity::{Entity, entity_table};
use crate::lifecycle::matter::PlaceListScope;
use crate::people::household::{build_contains_like_pattern, build_folded_like_pattern};
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::id::{CaseId, MatterId, PlaceId};
use civic::people::place::shorten_place_name;
use civic::share::case::{CaseStudy, CaseStudyContent};
use uuid::Uuid;

entity_table! {
    CaseStudy in "matter_case", |row, one| {
        id: fixed,
        matter: fixed "matter_id",
        edition: fixed,
        story: {
            title: mutable = one.story.title.as_str(),
            problem: mutable = one.story.problem.as_str(),
            process: mutable = one.story.process.as_str(),
            money: mutable = one.story.money.as_str(),
            result: mutable = one.story.result.as_str(),
            failed: mutable = one.story.failed.as_str(),
            contact: mutable = one.story.contact.as_str(),
        } => CaseStudyContent { title, problem, process, money, result, failed, contact },
        reason: fixed,
        state: mutable as token,
        published_on: mutable,
        created_at: fixed,
        version: fixed,
    }
}

impl Entity for CaseStudy {
    type Id = CaseId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

/// Lists a matter's editions, oldest first, including a draft.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<CaseStudy>> {
    tx.fetch_all(
        sql!(
            CaseStudy,
            "SELECT {} FROM matter_case WHERE county_id = $1 AND matter_id = $2 ORDER BY edition LIMIT 100"
        ),
        args![matter],
    )
}

/// One row of the case study library.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedCaseStudy {
    pub case: CaseStudy,
    /// The public number of the case study's matter.
    pub number: String,
    pub place_name: String,
    pub official_place_name: String,
}

impl FromRow for ListedCaseStudy {
    const TABLE: &'static str = "matter_case";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let official: String;
        Ok(Self {
            case: CaseStudy::from_row(row)?,
            number: row.get()?,
            place_name: {
                official = row.get()?;
                shorten_place_name(&official)
            },
            official_place_name: official,
        })
    }
}

const fn find_scope_place(within: PlaceListScope) -> Option<PlaceId> {
    match within {
        PlaceListScope::County => None,
        PlaceListScope::Township(place) | PlaceListScope::Village(place) | PlaceListScope::Near(place, _) => {
            Some(place)
        }
    }
}

/// What `search_published_case_studies` finds on all its pages.
pub fn count_published_case_studies(
    tx: &mut Tx<'_>,
    within: PlaceListScope,
    category: Option<&str>,
    words: &str,
) -> Result<i64> {
    let place = find_scope_place(within);
    tx.fetch_number(
        sql!(
            "SELECT COUNT(*) FROM matter_case c
             JOIN matter m ON m.county_id = c.county_id AND m.id = c.matter_id
             JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             WHERE c.county_id = $1 AND c.state = 'published' AND m.number IS NOT NULL
                 AND ($2 OR $3 IN (p.id, p.village_id, p.township_id, p.root_id)) AND m.categories LIKE $4 ESCAPE '!'
                 AND (c.title LIKE $5 ESCAPE '!' OR c.problem LIKE $5 ESCAPE '!' OR c.result LIKE $5 ESCAPE '!' OR c.failed LIKE $5 ESCAPE '!'
                     OR c.title LIKE $6 ESCAPE '!' OR c.problem LIKE $6 ESCAPE '!' OR c.result LIKE $6 ESCAPE '!' OR c.failed LIKE $6 ESCAPE '!')"
        ),
        args![
            place.is_none(),
            place.map_or_else(Uuid::nil, |id| id.uuid()),
            build_contains_like_pattern(category.unwrap_or_default()),
            build_contains_like_pattern(words),
            build_folded_like_pattern(words)
        ],
    )
}

/// Searches the published cases, newest first, with ids below `before`. Filters by place (with its descendants),
/// category, and words in the title or texts.
pub fn search_published_case_studies(
    tx: &mut Tx<'_>,
    within: PlaceListScope,
    category: Option<&str>,
    words: &str,
    before: Option<CaseId>,
    rows_max: u32,
) -> Result<Vec<ListedCaseStudy>> {
    let place = find_scope_place(within);
    // Categories are stored comma-separated. No category is a substring of another, so LIKE is exact.
    tx.fetch_all(
        sql!(
            CaseStudy,
            "SELECT {c}, m.number, p.name FROM matter_case c
             JOIN matter m ON m.county_id = c.county_id AND m.id = c.matter_id
             JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             WHERE c.county_id = $1 AND c.state = 'published' AND c.id < $2 AND m.number IS NOT NULL
                 AND ($3 OR p.id = $4 OR p.village_id = $4 OR p.township_id = $4 OR p.root_id = $4)
                 AND m.categories LIKE $5 ESCAPE '!'
                 AND (c.title LIKE $6 ESCAPE '!' OR c.problem LIKE $6 ESCAPE '!' OR c.result LIKE $6 ESCAPE '!' OR c.failed LIKE $6 ESCAPE '!'
                     OR c.title LIKE $8 ESCAPE '!' OR c.problem LIKE $8 ESCAPE '!' OR c.result LIKE $8 ESCAPE '!' OR c.failed LIKE $8 ESCAPE '!')
             ORDER BY c.id DESC LIMIT $7"
        ),
        args![
            before.map_or_else(Uuid::max, |id| id.uuid()),
            place.is_none(),
            place.map_or_else(Uuid::nil, |id| id.uuid()),
            build_contains_like_pattern(category.unwrap_or_default()),
            build_contains_like_pattern(words),
            rows_max,
            build_folded_like_pattern(words)
        ],
    )
}
