//! Loads the results of finished matters. Three statements serve twelve results.

use super::matter::{PlaceListScope, PlaceScopeSqlParams};
use crate::people::household::{build_contains_like_pattern, build_folded_like_pattern};
use crate::{FromRow, Result, RowReader, Tx, args, pad_id_list, sql};
use civic::build::workday::Workdays;
use civic::decide::promise::source::PromiseSource;
use civic::decide::promise::{Promise, PromiseState};
use civic::evaluate::survey::{count_satisfied, parse_rating_counts};
use civic::id::{CaseId, MatterId};
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::{Category, Matter};
use civic::lifecycle::result::{
    Funding, MatterResult, NamedGiver, NamedOrganisation, Outcome, PublishedCase, ResultPlace, Verdict,
    parse_household_count,
};
use civic::money::Fen;
use civic::people::place::shorten_place_name;
use civic::people::standing::StaffRole;
use civic::small_counts::publishable_ratio;
use civic::time::Day;
use civic::token::StrEnum;
use uuid::Uuid;

const MATTERS_PER_STATEMENT: usize = 12;

/// It sorts after every stored day.
const LAST_DAY: &str = "9999";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResultFilter {
    pub within: PlaceListScope,
    /// The first and the last day on which the matter may have ended.
    pub period: Option<(Day, Day)>,
    pub outcome: Option<Outcome>,
    pub category: Option<Category>,
    /// A part of the title or of the thing's name.
    pub words: String,
    /// Only matters with a published case.
    pub has_case: bool,
}

impl ResultFilter {
    pub const fn new(within: PlaceListScope) -> Self {
        Self { within, period: None, outcome: None, category: None, words: String::new(), has_case: false }
    }
}

/// `$scope` takes `$7` to `$9`. A village has its own index, so that its page does not grow with the county.
macro_rules! filtered {
    ($select:literal, $scope:literal, $end:literal) => {
        concat!(
            $select,
            " FROM matter m WHERE m.county_id = $1 AND m.outcome IS NOT NULL AND m.ended_on BETWEEN $2 AND $3
                AND (CAST($4 AS TEXT) IS NULL OR m.outcome = $4)
                AND (CAST($5 AS TEXT) IS NULL OR COALESCE(',' || m.categories || ',' LIKE '%,' || $5 || ',%', FALSE))
                AND (CAST($6 AS TEXT) IS NULL OR COALESCE(m.title || ' ' || COALESCE(m.result_name, '') LIKE $6 ESCAPE '!'
                    OR m.title || ' ' || COALESCE(m.result_name, '') LIKE $11 ESCAPE '!', FALSE))
                AND (NOT $10 OR m.id IN (SELECT c.matter_id FROM matter_case c WHERE c.county_id = $1 AND c.state = 'published')) AND ",
            $scope,
            $end
        )
    };
}

struct ScopedStatement {
    near: &'static str,
    wide: &'static str,
}

macro_rules! scoped {
    ($select:literal, $end:literal) => {
        ScopedStatement {
            near: filtered!($select, "m.village_id = $7 AND ($8 OR m.place_id IN ($7, $9))", $end),
            wide: filtered!($select, "($8 OR m.township_id IN ($7, $9))", $end),
        }
    };
}

fn fetch_filtered<T: FromRow>(
    tx: &mut Tx<'_>,
    statement: &ScopedStatement,
    filter: &ResultFilter,
    page: &[crate::Value],
) -> Result<Vec<T>> {
    let (text, scope) = match PlaceScopeSqlParams::from_scope(filter.within) {
        PlaceScopeSqlParams::Near(village, is_whole, hamlet) => {
            (statement.near, args![village, is_whole, hamlet].to_vec())
        }
        PlaceScopeSqlParams::Wide(is_whole, township) => (statement.wide, args![township, is_whole, township].to_vec()),
    };
    let (from, until) = filter.period.map_or_else(
        || ("0000".to_owned(), LAST_DAY.to_owned()),
        |(from, until)| (from.to_string(), until.to_string()),
    );
    let pattern = (!filter.words.is_empty()).then(|| build_contains_like_pattern(&filter.words));

    let mut values =
        args![from, until, filter.outcome.map(StrEnum::as_str), filter.category.map(StrEnum::as_str), pattern].to_vec();
    values.extend(scope);
    values.extend_from_slice(args![filter.has_case, build_folded_like_pattern(&filter.words)]);
    values.extend_from_slice(page);
    tx.fetch_all(text, &values)
}

const COUNT_SQL: ScopedStatement = scoped!("SELECT COUNT(*)", " LIMIT 1");
const IDS_SQL: ScopedStatement = scoped!(
    "SELECT m.id",
    " AND m.ended_on <= $12 AND (m.ended_on, m.number) < ($12, $13) ORDER BY m.ended_on DESC, m.number DESC LIMIT $14"
);

/// For the tests that check every statement.
#[doc(hidden)]
pub const fn list_generated_sql() -> [&'static str; 5] {
    [COUNT_SQL.near, COUNT_SQL.wide, IDS_SQL.near, IDS_SQL.wide, FACTS_SQL]
}

pub fn count(tx: &mut Tx<'_>, filter: &ResultFilter) -> Result<i64> {
    let rows: Vec<(i64,)> = fetch_filtered(tx, &COUNT_SQL, filter, &[])?;
    Ok(rows.first().map_or(0, |(count,)| *count))
}

/// The last row of a page. It holds the public number, because a matter's id is not public.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResultKey {
    pub ended_on: Day,
    pub number: PublicNumber,
}

/// The last ended first.
pub fn list_ids(
    tx: &mut Tx<'_>,
    filter: &ResultFilter,
    after: Option<&ResultKey>,
    rows_max: u32,
) -> Result<Vec<MatterId>> {
    let day = after.map_or_else(|| LAST_DAY.to_owned(), |key| key.ended_on.to_string());
    let number = after.map(|key| key.number.to_string()).unwrap_or_default();

    let rows: Vec<(MatterId,)> = fetch_filtered(tx, &IDS_SQL, filter, args![day, number, rows_max])?;
    Ok(rows.into_iter().map(|(id,)| id).collect())
}

/// The latest results.
pub fn list(tx: &mut Tx<'_>, filter: &ResultFilter, rows_max: u32) -> Result<Vec<MatterResult>> {
    let ids = list_ids(tx, filter, None, rows_max)?;
    load_by_ids(tx, &ids)
}

/// Keeps the order of `ids`, and leaves out the matters without a result.
pub fn load_by_ids(tx: &mut Tx<'_>, ids: &[MatterId]) -> Result<Vec<MatterResult>> {
    let mut results = Vec::new();
    for chunk in ids.chunks(MATTERS_PER_STATEMENT) {
        let padded = pad_id_list::<MATTERS_PER_STATEMENT>(chunk);
        let mut rows: Vec<ResultRow> = tx.fetch_all(RESULTS_SQL, &padded)?;
        let promises: Vec<WorkRow> = tx.fetch_all(PROMISES_SQL, &padded)?;
        let facts: Vec<FactRow> = tx.fetch_all(FACTS_SQL, &padded)?;

        rows.sort_by_key(|row| chunk.iter().position(|id| *id == row.result.matter.id));
        results.extend(rows.into_iter().map(|row| row.complete(&promises, &facts)));
    }
    Ok(results)
}

const RESULTS_SQL: &str = sql!(
    Matter,
    "SELECT {m}, m.outcome, m.ended_on, m.cost_fen, p.name,
        (SELECT t.name FROM place t WHERE t.county_id = $1 AND t.id = m.township_id),
        (SELECT v.name FROM place v WHERE v.county_id = $1 AND v.id = m.village_id),
        (SELECT b.households FROM benefit b WHERE b.county_id = $1 AND b.matter_id = m.id ORDER BY b.edition DESC LIMIT 1),
        (SELECT s.steps FROM survey s WHERE s.county_id = $1 AND s.matter_id = m.id AND s.template = 'satisfaction' AND s.steps IS NOT NULL
            ORDER BY s.id DESC LIMIT 1)
     FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
     WHERE m.county_id = $1 AND m.id IN ($2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13) AND m.outcome || '' <> '' LIMIT 12"
);

/// Errands from talks and tasks are not the matter's work.
const PROMISES_SQL: &str = sql!(
    Promise,
    "SELECT {p}, COALESCE(m.merged_into, m.id), o.name FROM matter m CROSS JOIN promise p
     LEFT JOIN organisation o ON o.county_id = p.county_id AND o.id = p.organisation_id
     WHERE m.county_id = $1 AND m.id IN (
            SELECT id FROM matter WHERE county_id = $1 AND id IN ($2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13)
            UNION ALL SELECT id FROM matter WHERE county_id = $1 AND merged_into IN ($2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13))
         AND p.county_id = $1 AND p.matter_id = m.id AND NOT p.is_private AND p.state <> 'void' AND p.source IN ('answer', 'resolution', 'job')
     ORDER BY COALESCE(p.ended_on, '') DESC, p.id DESC LIMIT 2000"
);

/// One part of `FACTS_SQL`. `$columns` are the kind, an id, two texts and two numbers.
macro_rules! facts {
    ($columns:literal, $from:literal, $condition:literal) => {
        concat!(
            "SELECT m.id, ",
            $columns,
            " FROM matter m CROSS JOIN ",
            $from,
            " WHERE m.county_id = $1 AND m.id IN ($2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13)
                AND r.county_id = $1 AND r.matter_id = m.id AND ",
            $condition
        )
    };
}

const FACTS_SQL: &str = concat!(
    facts!(
        "'project_' || r.state, r.id, r.title, COALESCE(r.stopped_because, r.scale), CAST(0 AS BIGINT), CAST(0 AS BIGINT)",
        "project r",
        "r.published_on IS NOT NULL"
    ),
    " UNION ALL ",
    facts!("'refusal', m.id, '', r.reason, 0, 0", "need r", "m.outcome = 'failed' AND r.adoption = 'not_adopted' AND r.reason IS NOT NULL"),
    " UNION ALL ",
    facts!("'dropped_job', r.id, '', r.note, 0, 0", "doorstep r", "m.outcome = 'failed' AND r.state = 'dropped' AND r.note IS NOT NULL"),
    " UNION ALL ",
    facts!("'facility', r.id, r.name, '', 0, 0", "facility r", "r.state <> 'removed'"),
    " UNION ALL ",
    facts!("'case', r.id, r.title, r.result, 0, 0", "matter_case r", "r.state || '' = 'published'"),
    " UNION ALL ",
    facts!("'thanked', r.id, r.name, '', 0, 0", "honour r", "r.state = 'shown' AND r.name IS NOT NULL"),
    " UNION ALL ",
    facts!(
        "CASE WHEN r.subject = 'facility' THEN 'keeper_' ELSE 'role_' END || r.role, o.id, o.name, '', 0, 0",
        "responsibility r JOIN organisation o ON o.county_id = r.county_id AND o.id = r.organisation_id",
        "(r.until_day IS NULL OR (r.subject <> 'facility' AND r.until_day >= m.ended_on)) AND (r.subject = 'facility' OR r.from_day <= m.ended_on)"
    ),
    " UNION ALL ",
    facts!(
        "'organisation_gift', r.id, CASE WHEN r.named THEN COALESCE(r.giver_name, '') ELSE '' END, COALESCE(r.item, r.task, ''),
            COALESCE(r.amount_fen, 0), COALESCE(r.quarters, 0)",
        "contribution r",
        "r.state = 'confirmed' AND r.giver_kind = 'organisation'"
    ),
    " UNION ALL ",
    facts!(
        "'residents', m.id, '', '', COALESCE(CAST(SUM(r.amount_fen) AS BIGINT), 0), COALESCE(CAST(SUM(r.quarters) AS BIGINT), 0)",
        "contribution r",
        "r.state = 'confirmed' AND r.giver_kind <> 'organisation' GROUP BY m.id"
    ),
    " UNION ALL ",
    facts!(
        "'residents', m.id, '', '', COALESCE(CAST(SUM(c.amount_fen) AS BIGINT), 0), COALESCE(CAST(SUM(c.quarters) AS BIGINT), 0)",
        "levy r CROSS JOIN receipt c",
        "c.county_id = $1 AND c.levy_id = r.id AND c.state = 'confirmed' GROUP BY m.id"
    ),
    " UNION ALL ",
    facts!(
        "'awards', m.id, '', '', CAST(SUM(CASE WHEN r.kind = 'back' THEN -r.amount_fen ELSE r.amount_fen END) AS BIGINT), 0",
        "payment r",
        "r.state || '' = 'confirmed' GROUP BY m.id"
    ),
    " ORDER BY 4, 3 LIMIT 20000"
);

struct FactRow {
    matter: MatterId,
    kind: String,
    id: Uuid,
    name: String,
    detail: String,
    money: Fen,
    quarter_days: i64,
}

impl FromRow for FactRow {
    const TABLE: &'static str = "matter";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            matter: row.get()?,
            kind: row.get()?,
            id: row.get()?,
            name: row.get()?,
            detail: row.get()?,
            money: row.get()?,
            quarter_days: row.get()?,
        })
    }
}

struct WorkRow {
    promise: Promise,
    matter: MatterId,
    organisation_name: Option<String>,
}

impl FromRow for WorkRow {
    const TABLE: &'static str = "promise";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { promise: Promise::from_row(row)?, matter: row.get()?, organisation_name: row.get()? })
    }
}

/// A result with what its matter's row says.
struct ResultRow {
    result: MatterResult,
}

impl FromRow for ResultRow {
    const TABLE: &'static str = "matter";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let matter = Matter::from_row(row)?;
        let outcome = row.get_enum()?;
        let ended_on = row.get()?;
        let cost = row.get()?;

        let mut read_place = || row.get::<Option<String>>().map(|name| name.as_deref().map(shorten_place_name));
        let place =
            ResultPlace { own: read_place()?.unwrap_or_default(), township: read_place()?, village: read_place()? };

        let counted: Option<i64> = row.get()?;
        let households = counted.or_else(|| parse_household_count(matter.beneficiaries.as_deref()?));

        let steps: Option<String> = row.get()?;
        let ratio = steps.and_then(|steps| publishable_ratio(count_satisfied(*parse_rating_counts(&steps)?.first()?)));

        let result = MatterResult {
            thing: matter.result_name.clone(),
            matter,
            outcome,
            is_refusal: false,
            ended_on,
            place,
            account: None,
            doers: Vec::new(),
            advisers: Vec::new(),
            responsible_role: StaffRole::Committee,
            keepers: Vec::new(),
            givers: Vec::new(),
            thanked: Vec::new(),
            cost,
            funding: Funding::default(),
            households,
            verdict: ratio.map_or(Verdict::Unjudged, |(satisfied, answers)| Verdict::Surveyed { satisfied, answers }),
            case: None,
        };
        Ok(Self { result })
    }
}

impl ResultRow {
    fn complete(self, promises: &[WorkRow], facts: &[FactRow]) -> MatterResult {
        let mut result = self.result;
        let id = result.matter.id;
        let promises: Vec<&WorkRow> = promises.iter().filter(|row| row.matter == id).collect();
        let facts: Vec<&FactRow> = facts.iter().filter(|row| row.matter == id).collect();

        name_and_describe(&mut result, &promises, &facts);
        add_verdicts(&mut result, &promises);
        add_parties(&mut result, &promises, &facts);
        add_funding(&mut result, &facts);
        result
    }
}

fn of_kind<'a>(facts: &'a [&FactRow], kind: &'a str) -> impl Iterator<Item = &'a FactRow> {
    facts.iter().copied().filter(move |fact| fact.kind == kind)
}

/// The promises that ended as the matter did, the last first.
fn list_ended_alike<'a>(outcome: Outcome, promises: &'a [&WorkRow]) -> impl Iterator<Item = &'a WorkRow> {
    promises.iter().copied().filter(move |row| match outcome {
        Outcome::Done => row.promise.is_fulfilled(),
        Outcome::Failed => row.promise.state == PromiseState::GivenUp,
    })
}

fn name_and_describe(result: &mut MatterResult, promises: &[&WorkRow], facts: &[&FactRow]) {
    let project_kind = if result.outcome == Outcome::Done { "project_accepted" } else { "project_stopped" };
    let project = of_kind(facts, project_kind).next();
    let ended = || list_ended_alike(result.outcome, promises).map(|row| &row.promise);

    let jobs = ended().filter(|promise| matches!(promise.source, PromiseSource::Job(_))).map(Promise::title);
    let mut names = project.into_iter().chain(of_kind(facts, "facility")).map(|fact| fact.name.clone()).chain(jobs);
    let thing = result.thing.clone().or_else(|| names.find(|name| name != result.title()));

    // The size of a small job's project only repeats its name.
    let from_project = project
        .filter(|_| result.outcome == Outcome::Failed || !result.matter.is_small)
        .map(|fact| fact.detail.clone());
    let account = from_project.or_else(|| ended().find_map(|promise| promise.note.clone()));
    // A dropped job keeps its reason itself, and a refusal has neither project nor promise.
    let reason = of_kind(facts, "dropped_job").chain(of_kind(facts, "refusal")).next();
    let account = account.or_else(|| reason.map(|fact| fact.detail.clone()));

    result.is_refusal = result.outcome == Outcome::Failed && project.is_none() && ended().next().is_none();
    result.thing = thing;
    result.account = account;
    result.case = of_kind(facts, "case").next().map(|fact| PublishedCase {
        id: CaseId::from(fact.id),
        title: fact.name.clone(),
        result: fact.detail.clone(),
    });
}

fn add_verdicts(result: &mut MatterResult, promises: &[&WorkRow]) {
    // Praise for an earlier job says nothing about a later one.
    let mut latest = list_ended_alike(Outcome::Done, promises).filter(|row| row.promise.ended >= Some(result.ended_on));
    if result.verdict == Verdict::Unjudged && latest.any(|row| row.promise.state == PromiseState::Confirmed) {
        result.verdict = Verdict::Confirmed;
    }
}

fn add_parties(result: &mut MatterResult, promises: &[&WorkRow], facts: &[&FactRow]) {
    let named = |kind: &'static str| {
        of_kind(facts, kind).map(|fact| NamedOrganisation { id: fact.id.into(), name: fact.name.clone() })
    };
    let by_name = |mut organisations: Vec<NamedOrganisation>| {
        organisations.sort_by(|a, b| (&a.name, a.id).cmp(&(&b.name, b.id)));
        organisations.dedup();
        organisations
    };

    let ended = || list_ended_alike(result.outcome, promises);
    let promised = ended().filter_map(|row| {
        Some(NamedOrganisation { id: row.promise.organisation?, name: row.organisation_name.clone()? })
    });
    let doers = by_name(named("role_lead").chain(named("role_do")).chain(promised).collect());
    let role = ended().next().map_or(StaffRole::Committee, |row| row.promise.role);

    result.doers = doers;
    result.responsible_role = role;
    result.advisers = by_name(named("role_advise").collect());
    result.keepers = by_name(named("keeper_do").collect());
    result.thanked = of_kind(facts, "thanked").map(|fact| fact.name.clone()).collect();
    result.thanked.dedup();
}

fn add_funding(result: &mut MatterResult, facts: &[&FactRow]) {
    let sum = |kind: &'static str| civic::money::sum_amounts(of_kind(facts, kind).map(|fact| fact.money));
    result.funding = Funding {
        from_residents: sum("residents"),
        from_organisations: sum("organisation_gift"),
        awards: sum("awards"),
        labour: Workdays::from_quarter_days(facts.iter().map(|fact| fact.quarter_days).sum()),
    };

    // The facts come in the order of their names, so one giver's gifts stand together.
    let gifts: Vec<&FactRow> = of_kind(facts, "organisation_gift").filter(|gift| !gift.name.is_empty()).collect();
    let describe = |gifts: &[&FactRow]| NamedGiver {
        name: gifts.first().map(|gift| gift.name.clone()).unwrap_or_default(),
        money: civic::money::sum_amounts(gifts.iter().map(|gift| gift.money)),
        in_kind: gifts.iter().map(|gift| gift.detail.clone()).filter(|what| !what.is_empty()).collect(),
    };
    result.givers = gifts.chunk_by(|a, b| a.name == b.name).map(describe).collect();
}
