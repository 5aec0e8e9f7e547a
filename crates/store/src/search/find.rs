//! Queries the search index.
//!
//! A document matches if it has every query word. Title matches come first; within each group, newer documents come
//! first. This order is easy to explain, needs no statistics from either engine, and allows cursor pagination. Only if
//! nothing has every word are partial matches shown, those with the most words first.

use super::cut;
use super::texts::{build_place_terms, build_prefixed_term, id_to_term, mark};
use crate::people::place::read_short_name;
use crate::{Engine, FromRow, Result, RowReader, Tx, args, sql};
use civic::id::PlaceId;
use civic::public::SearchListingKind;
use civic::stage::Stage;
use civic::time::Day;
use civic::token::StrEnum;
use std::collections::BTreeMap;
use std::fmt::Write as _;
use uuid::Uuid;

/// The hit count is capped at this number.
pub const HITS_COUNTED_MAX: u32 = 1000;
/// Documents considered per word when falling back to partial matches.
const PARTIAL_MATCH_DOCUMENTS_PER_WORD_MAX: u32 = 40;
/// Each costs as much as a search of its own.
const PARTIAL_MATCH_WORDS_MAX: usize = 5;
/// For each wanted hit of a common word, PostgreSQL tests this many of the newest texts before it asks the index.
const NEWEST_TEXTS_PER_HIT: u32 = 15;

#[derive(Clone, Debug, Default)]
pub struct SearchQuery {
    /// The words from `cut::tokenise_query`.
    pub words: Vec<String>,
    /// Filters by kind of document.
    pub kind: Option<SearchListingKind>,
    /// Filters by place: the place and its ancestors, innermost first; empty for the whole county. Documents of the
    /// ancestors match too.
    pub path: Vec<PlaceId>,
    /// Filters by the stage of the document's matter.
    pub stage: Option<Stage>,
}

/// Pagination cursor: the position of a page's last hit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SearchCursor {
    /// Whether the last hit had every word in its title.
    pub titled: bool,
    pub seat: i64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SearchHit {
    pub kind: SearchListingKind,
    /// The id of the entity found.
    pub id: Uuid,
    /// The cursor for continuing after this hit.
    pub after: SearchCursor,
    /// The public reference number of the hit's matter or facility.
    pub number: Option<String>,
    /// The stage of the hit's matter.
    pub stage: Option<Stage>,
    pub day: Day,
    pub title: String,
    pub text: String,
    pub place_name: String,
    pub place_code: String,
    /// The parent entity. Some kinds are shown on their parent's page.
    pub parent: Option<Uuid>,
}

impl FromRow for SearchHit {
    const TABLE: &'static str = "search_text";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            kind: row.get_enum()?,
            id: row.get()?,
            after: SearchCursor { titled: false, seat: row.get()? },
            number: row.get()?,
            stage: row.get_enum_or_none()?,
            day: row.get()?,
            title: row.get()?,
            text: row.get()?,
            place_name: read_short_name(row)?,
            place_code: row.get()?,
            parent: row.get()?,
        })
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SearchResults {
    /// One page of hits.
    pub rows: Vec<SearchHit>,
    /// The total number of hits, capped at `HITS_COUNTED_MAX` + 1.
    pub n: i64,
    /// Whether these are partial matches, because nothing has all words. Partial matches are not paginated.
    pub some: bool,
}

/// A full-text match expression.
enum FullTextMatchExpr {
    Word(String),
    All(Vec<FullTextMatchExpr>),
    Any(Vec<FullTextMatchExpr>),
    Not(Box<FullTextMatchExpr>, Box<FullTextMatchExpr>),
}

impl FullTextMatchExpr {
    fn from_words(words: &[String], mark: Option<char>) -> Self {
        let one = |word: &str| Self::Word(mark.map_or_else(|| word.to_owned(), |mark| build_prefixed_term(mark, word)));
        Self::All(
            words.iter().map(|word| Self::Any(cut::expand_synonyms(word).into_iter().map(one).collect())).collect(),
        )
    }

    /// Writes the expression in the engine's syntax. Words contain only letters, digits and marks (see `cut`), so they
    /// need no escaping.
    fn write_query(&self, engine: Engine, out: &mut String) {
        let sqlite = engine == Engine::Sqlite;
        let list = |needs: &[Self], sign: &str, out: &mut String| {
            out.push('(');
            for (at, need) in needs.iter().enumerate() {
                if at > 0 {
                    out.push_str(sign);
                }
                need.write_query(engine, out);
            }
            out.push(')');
        };
        match self {
            Self::Word(word) => {
                let quote = if sqlite { '"' } else { '\'' };
                let _ = write!(out, "{quote}{word}{quote}");
            }
            Self::All(needs) => list(needs, if sqlite { " AND " } else { " & " }, out),
            Self::Any(needs) => list(needs, if sqlite { " OR " } else { " | " }, out),
            Self::Not(needs, but) => {
                out.push('(');
                needs.write_query(engine, out);
                out.push_str(if sqlite { " NOT " } else { " & !" });
                but.write_query(engine, out);
                out.push(')');
            }
        }
    }

    fn to_query_string(&self, engine: Engine) -> String {
        let mut out = String::new();
        self.write_query(engine, &mut out);
        out
    }
}

impl SearchQuery {
    /// The filters that apply besides the query words. SQLite skips the county: its file holds one county, and a term
    /// that every document has is the most expensive to match.
    fn build_filters(&self, engine: Engine, county: Uuid) -> Vec<FullTextMatchExpr> {
        let mut needs = Vec::new();
        if engine == Engine::Postgres {
            needs.push(FullTextMatchExpr::Word(build_prefixed_term(mark::COUNTY_TERM_PREFIX, id_to_term(county))));
        }
        needs.extend(
            self.kind.map(|kind| FullTextMatchExpr::Word(build_prefixed_term(mark::KIND_TERM_PREFIX, kind.as_str()))),
        );
        needs.extend(
            self.stage
                .map(|stage| FullTextMatchExpr::Word(build_prefixed_term(mark::STAGE_TERM_PREFIX, stage.as_str()))),
        );
        if let Some((under, above)) = build_place_terms(&self.path) {
            needs.push(FullTextMatchExpr::Any(above.into_iter().chain([under]).map(FullTextMatchExpr::Word).collect()));
        }
        needs
    }

    fn build_expr(&self, tx: &Tx<'_>, words: FullTextMatchExpr) -> FullTextMatchExpr {
        let mut needs = self.build_filters(tx.engine(), tx.county().uuid());
        needs.push(words);
        FullTextMatchExpr::All(needs)
    }
}

/// Returns the page of hits that follows `after`.
pub fn find_hits(
    tx: &mut Tx<'_>,
    asked: &SearchQuery,
    after: Option<SearchCursor>,
    rows_max: u32,
) -> Result<SearchResults> {
    if asked.words.is_empty() {
        return Ok(SearchResults::default());
    }
    let all = || FullTextMatchExpr::from_words(&asked.words, None);
    let titled = || FullTextMatchExpr::from_words(&asked.words, Some(mark::TITLE_TERM_PREFIX));
    let n = count_matches(tx, &asked.build_expr(tx, all()))?;
    if n == 0 {
        return if asked.words.len() > 1 && after.is_none() {
            find_partial_matches(tx, asked, rows_max)
        } else {
            Ok(SearchResults::default())
        };
    }
    let (mut rows, is_common) = (Vec::new(), n > HITS_COUNTED_MAX.into());
    if after.is_none_or(|after| after.titled) {
        let from = after.map_or(i64::MAX, |after| after.seat);
        rows = list_matches(tx, &asked.build_expr(tx, titled()), from, rows_max, is_common)?;
        for row in &mut rows {
            row.after.titled = true;
        }
    }
    let missing = rows_max.saturating_sub(u32::try_from(rows.len()).unwrap_or(u32::MAX));
    if missing > 0 {
        let rest = FullTextMatchExpr::Not(Box::new(all()), Box::new(titled()));
        let from = after.filter(|after| !after.titled).map_or(i64::MAX, |after| after.seat);
        rows.extend(list_matches(tx, &asked.build_expr(tx, rest), from, missing, is_common)?);
    }
    Ok(SearchResults { rows, n, some: false })
}

/// Documents that have some of the words: most words first, then newest. Only the newest documents of each word are
/// considered.
fn find_partial_matches(tx: &mut Tx<'_>, asked: &SearchQuery, rows_max: u32) -> Result<SearchResults> {
    // A single character is too unspecific for partial matching.
    let has_longer_word = asked.words.iter().any(|word| word.chars().count() > 1);
    let mut words: Vec<&String> =
        asked.words.iter().filter(|word| word.chars().count() > 1 || !has_longer_word).collect();
    words.retain(|word| !civic::synonyms::is_filler(word));
    words.sort_by_key(|word| (civic::synonyms::guess_category(word).is_none(), std::cmp::Reverse(word.len())));

    let mut found: BTreeMap<i64, SearchHit> = BTreeMap::new();
    for &word in words.iter().take(PARTIAL_MATCH_WORDS_MAX) {
        let expr = asked.build_expr(tx, FullTextMatchExpr::from_words(std::slice::from_ref(word), None));
        let is_common = tx.engine() == Engine::Postgres && count_matches(tx, &expr)? > HITS_COUNTED_MAX.into();
        for hit in list_matches(tx, &expr, i64::MAX, PARTIAL_MATCH_DOCUMENTS_PER_WORD_MAX, is_common)? {
            found.insert(hit.after.seat, hit);
        }
    }

    let mut rows: Vec<SearchHit> = found.into_values().rev().collect();
    rows.sort_by_cached_key(|hit| {
        let text = civic::spelling::fold_spelling(&format!("{} {}", hit.title, hit.text));
        std::cmp::Reverse(
            words.iter().filter(|word| cut::expand_synonyms(word).iter().any(|one| text.contains(one))).count(),
        )
    });
    rows.truncate(usize::try_from(rows_max).unwrap_or(usize::MAX));

    Ok(SearchResults { n: i64::try_from(rows.len()).unwrap_or(i64::MAX), some: !rows.is_empty(), rows })
}

fn count_matches(tx: &mut Tx<'_>, need: &FullTextMatchExpr) -> Result<i64> {
    let engine = tx.engine();
    let (need, max) = (need.to_query_string(engine), HITS_COUNTED_MAX + 1);
    match engine {
        Engine::Sqlite => tx.fetch_number(
            sql!(
                "SELECT COUNT(*) FROM (SELECT w.rowid FROM search_word w WHERE w.search_word MATCH $2 LIMIT $3) AS found
                 WHERE EXISTS (SELECT 1 FROM search_text t WHERE t.county_id = $1)"
            ),
            args![need, max],
        ),
        // The subquery hides the words from the planner; see `list_matches_on_postgres`.
        Engine::Postgres => tx.fetch_number(
            sql!(
                "SELECT COUNT(*) FROM (SELECT t.seat FROM search_text t WHERE t.county_id = $1
                 AND array_to_tsvector(string_to_array(t.words, ' ')) @@ (SELECT CAST(CAST($2 AS TEXT) AS tsquery)) LIMIT $3) AS found"
            ),
            args![need, max],
        ),
    }
}

/// The newest matching documents whose sort key (`seat`) is less than `below`.
fn list_matches(
    tx: &mut Tx<'_>,
    need: &FullTextMatchExpr,
    below: i64,
    rows_max: u32,
    is_common: bool,
) -> Result<Vec<SearchHit>> {
    let engine = tx.engine();
    let need = need.to_query_string(engine);
    match engine {
        Engine::Sqlite => tx.fetch_all(
            sql!(
                "SELECT t.kind, t.row_id, t.seat, t.number, t.stage, t.on_day, t.title, t.text, p.name, p.code, t.parent_id
                 FROM search_word w CROSS JOIN search_text t ON t.county_id = $1 AND t.seat = w.rowid
                 JOIN place p ON p.county_id = t.county_id AND p.id = t.place_id
                 WHERE w.search_word MATCH $2 AND w.rowid < $3 ORDER BY w.rowid DESC LIMIT $4"
            ),
            args![need, below, rows_max],
        ),
        Engine::Postgres => list_matches_on_postgres(tx, &need, below, rows_max, is_common),
    }
}

/// The planner thinks that testing a text is cheap and that each synonym adds hits, so it would test all texts for a rare word.
/// A subquery hides the words from it, and `+ 0` the index of `seat`.
fn list_matches_on_postgres(
    tx: &mut Tx<'_>,
    query: &str,
    below: i64,
    rows_max: u32,
    is_common: bool,
) -> Result<Vec<SearchHit>> {
    // The index of words has no order, so it must fetch every hit.
    if is_common {
        let newest = tx.fetch_all(
            sql!(
                "SELECT t.kind, t.row_id, t.seat, t.number, t.stage, t.on_day, t.title, t.text, p.name, p.code, t.parent_id FROM (
                     SELECT * FROM (SELECT * FROM search_text WHERE county_id = $1 AND seat < $3 ORDER BY seat DESC LIMIT $5) n
                     WHERE array_to_tsvector(string_to_array(words, ' ')) @@ (SELECT CAST(CAST($2 AS TEXT) AS tsquery))
                     ORDER BY seat DESC LIMIT $4) t
                 JOIN place p ON p.county_id = $1 AND p.id = t.place_id ORDER BY t.seat DESC LIMIT $4"
            ),
            args![query, below, rows_max, rows_max.saturating_mul(NEWEST_TEXTS_PER_HIT)],
        )?;
        if u32::try_from(newest.len()) == Ok(rows_max) {
            return Ok(newest);
        }
    }
    tx.fetch_all(
        sql!(
            "SELECT t.kind, t.row_id, t.seat, t.number, t.stage, t.on_day, t.title, t.text, p.name, p.code, t.parent_id FROM (
                 SELECT * FROM search_text WHERE county_id = $1 AND seat + 0 < $3
                 AND array_to_tsvector(string_to_array(words, ' ')) @@ (SELECT CAST(CAST($2 AS TEXT) AS tsquery))
                 ORDER BY seat + 0 DESC LIMIT $4) t
             JOIN place p ON p.county_id = $1 AND p.id = t.place_id ORDER BY t.seat DESC LIMIT $4"
        ),
        args![query, below, rows_max],
    )
}
