//! Cases: a row is an edition.

use crate::decide::matter::Within;
use crate::kept::{Field, Kept, fixed, open};
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::id::{CaseId, MatterId};
use civic::share::case::{Case, Story};
use civic::token::Token;
use uuid::Uuid;

impl FromRow for Case {
    const TABLE: &'static str = "matter_case";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            matter: row.get()?,
            edition: row.get()?,
            story: Story {
                title: row.get()?,
                problem: row.get()?,
                process: row.get()?,
                money: row.get()?,
                result: row.get()?,
                failed: row.get()?,
                contact: row.get()?,
            },
            reason: row.get()?,
            state: row.token()?,
            published_on: row.get()?,
            created_at: row.get()?,
            version: row.get()?,
        })
    }
}

impl Kept for Case {
    type Id = CaseId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("edition", |one| one.edition.into()),
        open("title", |one| one.story.title.as_str().into()),
        open("problem", |one| one.story.problem.as_str().into()),
        open("process", |one| one.story.process.as_str().into()),
        open("money", |one| one.story.money.as_str().into()),
        open("result", |one| one.story.result.as_str().into()),
        open("failed", |one| one.story.failed.as_str().into()),
        open("contact", |one| one.story.contact.as_str().into()),
        fixed("reason", |one| one.reason.as_deref().into()),
        open("state", |one| one.state.as_str().into()),
        open("published_on", |one| one.published_on.into()),
        fixed("created_at", |one| one.created_at.into()),
        fixed("version", |one| one.version.into()),
    ];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

/// The editions of a matter, oldest first, a draft too.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Case>> {
    tx.all(
        sql!(Case, "SELECT {} FROM matter_case WHERE county_id = $1 AND matter_id = $2 ORDER BY edition LIMIT 100"),
        args![matter],
    )
}

/// One line of the library.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedCase {
    pub case: Case,
    /// The public number of its matter.
    pub number: String,
    pub place_name: String,
}

impl FromRow for ListedCase {
    const TABLE: &'static str = "matter_case";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self { case: Case::from_row(row)?, number: row.get()?, place_name: row.get()? })
    }
}

/// The library, latest first, from `before` on (exclusive): of a place and what is below it, about something, with words in its title or
/// its texts.
pub fn library(
    tx: &mut Tx<'_>,
    within: Within,
    category: Option<&str>,
    words: &str,
    before: Option<CaseId>,
    rows_max: u32,
) -> Result<Vec<ListedCase>> {
    let place = match within {
        Within::County => None,
        Within::Township(place) | Within::Village(place) | Within::Near(place, _) => Some(place),
    };
    // Categories stand as words with commas between them; no word is a part of another one.
    tx.all(
        sql!(
            Case,
            "SELECT {c}, m.number, p.name FROM matter_case c
             JOIN matter m ON m.county_id = c.county_id AND m.id = c.matter_id
             JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             WHERE c.county_id = $1 AND c.state = 'published' AND c.id < $2 AND m.number IS NOT NULL
                 AND ($3 OR p.id = $4 OR p.village_id = $4 OR p.township_id = $4 OR p.root_id = $4)
                 AND m.categories LIKE $5 ESCAPE '!'
                 AND (c.title LIKE $6 ESCAPE '!' OR c.problem LIKE $6 ESCAPE '!' OR c.result LIKE $6 ESCAPE '!'
                     OR c.failed LIKE $6 ESCAPE '!')
             ORDER BY c.id DESC LIMIT $7"
        ),
        args![
            before.map_or_else(Uuid::max, |id| id.uuid()),
            place.is_none(),
            place.map_or_else(Uuid::nil, |id| id.uuid()),
            crate::people::household::contains(category.unwrap_or_default()),
            crate::people::household::contains(words),
            rows_max
        ],
    )
}
