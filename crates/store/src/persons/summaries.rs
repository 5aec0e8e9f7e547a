//! Reads the summaries of a resident's rows from many tables in one statement.

use super::found::{PersonalRowSummary, ROWS_PER_KIND_MAX, find_state_key};
use crate::{Result, RowWithExtraColumn, Tx, args, sql};
use civic::build::contribution::ContributionKind;
use civic::build::resource::Trade;
use civic::decide::attendance::AttendanceState;
use civic::decide::objection::ObjectionState;
use civic::id::ResidentId;
use civic::persons::{MyDataPageVisibility, PersonalDataColumns, PersonalDataKind};
use civic::share::honour::HonourState;
use civic::token::StrEnum;
use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

/// A query for the columns of a `PersonalRowSummary`. `$2` is the resident, and `$3` the most rows.
pub(super) struct SummaryQuery {
    sql: &'static str,
    /// Reads the fifth column, if there is one.
    find_state_key: Option<fn(&PersonalRowSummary, &str) -> Result<String>>,
}

impl SummaryQuery {
    fn new(sql: &'static str) -> Self {
        Self { sql, find_state_key: None }
    }

    fn with_state<T: StrEnum>(sql: &'static str) -> Self {
        Self { sql, find_state_key: Some(find_state_key::<T>) }
    }
}

/// The last column is the position of the row's query.
fn build_union_sql(queries: &[(PersonalDataColumns, SummaryQuery)]) -> &'static str {
    // Prepared statements are cached by `&'static str`. The callers ask for a few fixed sets of kinds, and each is leaked once.
    static SQL_BY_KINDS: Mutex<BTreeMap<Vec<PersonalDataKind>, &'static str>> = Mutex::new(BTreeMap::new());
    let mut known = SQL_BY_KINDS.lock().unwrap_or_else(PoisonError::into_inner);
    known.entry(queries.iter().map(|(kind, _)| kind.holding).collect()).or_insert_with(|| {
        let (mut tables, mut branches) = (Vec::new(), Vec::new());
        for (at, (_, query)) in queries.iter().enumerate() {
            let (column, state) = if query.find_state_key.is_some() { (", state", "state") } else { ("", "''") };
            tables.push(format!("q{at} (id, begun, title, words{column}) AS ({})", query.sql));
            branches.push(format!("SELECT id, CAST(begun AS TEXT) AS begun, title, words, {state} AS state, CAST({at} AS BIGINT) AS nth FROM q{at}"));
        }
        // The driver takes a statement for a read only if it begins with `SELECT`.
        format!("SELECT * FROM (WITH {} {}) u ORDER BY begun DESC, id", tables.join(", "), branches.join(" UNION ALL ")).leak()
    })
}

/// Lists the rows of those `kinds` that have a `SummaryQuery`, newest first within each kind.
pub(super) fn list_by_resident(
    tx: &mut Tx<'_>,
    kinds: &[PersonalDataColumns],
    who: ResidentId,
) -> Result<Vec<(PersonalDataColumns, PersonalRowSummary)>> {
    let shown = kinds.iter().filter(|kind| kind.sight != MyDataPageVisibility::Described);
    let queries: Vec<_> = shown.filter_map(|kind| Some((*kind, find_query(kind.holding)?))).collect();
    if queries.is_empty() {
        return Ok(Vec::new());
    }
    let rows: Vec<RowWithExtraColumn<RowWithExtraColumn<PersonalRowSummary, String>, i64>> =
        tx.fetch_all(build_union_sql(&queries), args![who, ROWS_PER_KIND_MAX])?;
    let mut found = Vec::new();
    for (at, (kind, query)) in (0..).zip(&queries) {
        for RowWithExtraColumn(RowWithExtraColumn(row, stored), _) in rows.iter().filter(|row| row.1 == at) {
            let state = query.find_state_key.map(|find| find(row, stored)).transpose()?;
            found.push((*kind, PersonalRowSummary { state, ..row.clone() }));
        }
    }
    Ok(found)
}

/// A household's row counts for a resident who belonged to the household at the time.
pub(super) fn find_query(kind: PersonalDataKind) -> Option<SummaryQuery> {
    Some(match kind {
        PersonalDataKind::Objection => SummaryQuery::with_state::<ObjectionState>(
            sql!(
                "SELECT o.id, o.received_on, t.title, o.text, o.state FROM objection o
                 LEFT JOIN matter t ON t.county_id = $1 AND t.id = o.matter_id
                 WHERE o.county_id = $1 AND o.resident_id = $2 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
        ),
        PersonalDataKind::Support => SummaryQuery::new(
            sql!(
                "SELECT s.id, s.said_on, i.title, CAST(NULL AS TEXT) FROM idea_support s JOIN idea i ON i.county_id = $1 AND i.id = s.idea_id
                 WHERE s.county_id = $1 AND s.resident_id = $2 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
        ),
        PersonalDataKind::Offer => SummaryQuery::with_state::<Trade>(
            sql!(
                "SELECT id, posted_on, CAST(NULL AS TEXT), CAST(NULL AS TEXT), trade FROM resource
                 WHERE county_id = $1 AND resident_id = $2 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
        ),
        PersonalDataKind::WeToo => SummaryQuery::new(
            sql!(
                "SELECT w.id, w.said_on, t.title, CAST(NULL AS TEXT) FROM we_too w JOIN matter t ON t.county_id = $1 AND t.id = w.matter_id
                 WHERE w.county_id = $1 AND w.resident_id = $2 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
        ),
        PersonalDataKind::Booking => SummaryQuery::with_state::<civic::manage::booking::BookingState>(
            sql!(
                "SELECT b.id, b.from_at, k.name, b.purpose, b.state FROM booking b JOIN bookable k ON k.county_id = $1 AND k.id = b.bookable_id
                 WHERE b.county_id = $1 AND b.resident_id = $2 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
        ),
        PersonalDataKind::VisitNote => SummaryQuery::new(
            sql!(
                "SELECT id, noted_on, CAST(NULL AS TEXT), words FROM visit_note WHERE county_id = $1 AND resident_id = $2
                 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
        ),
        PersonalDataKind::Roll => SummaryQuery::new(
            sql!(
                "SELECT DISTINCT r.id, r.day, e.title, CAST(NULL AS TEXT)
                 FROM membership m JOIN roll_row w ON w.county_id = $1 AND w.unit_id IN (m.resident_id, m.household_id)
                 JOIN roll r ON r.county_id = $1 AND r.id = w.roll_id JOIN meeting e ON e.county_id = $1 AND e.id = r.meeting_id
                 WHERE m.county_id = $1 AND m.resident_id = $2
                     AND (w.unit_id = $2 OR m.from_day <= r.day AND (m.until_day IS NULL OR m.until_day >= r.day))
                 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
        ),
        PersonalDataKind::Attendance => SummaryQuery::with_state::<AttendanceState>(
            sql!(
                "SELECT a.id, r.day, e.title, CAST(NULL AS TEXT), a.state FROM attendance a
                 JOIN roll r ON r.county_id = $1 AND r.id = a.roll_id JOIN meeting e ON e.county_id = $1 AND e.id = a.meeting_id
                 WHERE a.county_id = $1 AND a.resident_id = $2 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
        ),
        PersonalDataKind::Represented => SummaryQuery::with_state::<AttendanceState>(
            sql!(
                "SELECT DISTINCT a.id, r.day, e.title, CAST(NULL AS TEXT), a.state
                 FROM membership m JOIN roll_row w ON w.county_id = $1 AND w.unit_id IN (m.resident_id, m.household_id)
                 JOIN attendance a ON a.county_id = $1 AND a.roll_id = w.roll_id AND a.unit_id = w.unit_id
                     AND (a.resident_id IS NULL OR a.resident_id <> $2)
                 JOIN roll r ON r.county_id = $1 AND r.id = w.roll_id JOIN meeting e ON e.county_id = $1 AND e.id = r.meeting_id
                 WHERE m.county_id = $1 AND m.resident_id = $2
                     AND (w.unit_id = $2 OR m.from_day <= r.day AND (m.until_day IS NULL OR m.until_day >= r.day))
                 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
        ),
        PersonalDataKind::Recusal => SummaryQuery::new(
            sql!(
                "SELECT DISTINCT o.id, o.put_at, e.title, o.text
                 FROM membership m JOIN motion_recusal u ON u.county_id = $1 AND u.unit_id IN (m.resident_id, m.household_id)
                 JOIN motion o ON o.county_id = $1 AND o.id = u.motion_id JOIN meeting e ON e.county_id = $1 AND e.id = o.meeting_id
                 WHERE m.county_id = $1 AND m.resident_id = $2
                     AND (u.unit_id = $2 OR m.from_day <= e.held_on AND (m.until_day IS NULL OR m.until_day >= e.held_on))
                 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
        ),
        PersonalDataKind::Ballot => SummaryQuery::new(
            sql!(
                "SELECT p.id, p.from_on, p.title, CAST(NULL AS TEXT) FROM poll p WHERE p.county_id = $1 AND p.state = 'open' AND EXISTS (
                 SELECT 1 FROM poll_ballot b WHERE b.county_id = $1 AND b.poll_id = p.id AND b.voter_id IN (
                     SELECT CASE WHEN p.frame = 'household' THEN m.household_id ELSE m.resident_id END FROM membership m
                     WHERE m.county_id = $1 AND m.resident_id = $2 AND (m.until_day IS NULL OR m.until_day >= p.from_on)))
                 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
        ),
        PersonalDataKind::Answers => SummaryQuery::new(
            sql!(
                "SELECT c.id, c.created_at, c.title, CAST(NULL AS TEXT) FROM conversation c WHERE c.county_id = $1 AND c.state = 'open'
                 AND EXISTS (SELECT 1 FROM conversation_answer a WHERE a.county_id = $1 AND a.conversation_id = c.id AND a.resident_id = $2)
                 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
        ),
        PersonalDataKind::Statement => SummaryQuery::new(
            sql!(
                "SELECT c.id, c.created_at, c.title, CAST(NULL AS TEXT) FROM statement s
                 JOIN conversation c ON c.county_id = $1 AND c.id = s.conversation_id
                 WHERE s.county_id = $1 AND s.writer_id = $2 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
        ),
        PersonalDataKind::Volunteer => SummaryQuery::new(
            sql!(
                "SELECT p.id, p.created_at, p.title, CAST(v.number AS TEXT) FROM panel_volunteer v
                 JOIN panel p ON p.county_id = $1 AND p.id = v.panel_id
                 WHERE v.county_id = $1 AND v.resident_id = $2 AND v.number IS NULL ORDER BY 2 DESC, 1 LIMIT $3"
            ),
        ),
        PersonalDataKind::Lot => SummaryQuery::new(
            sql!(
                "SELECT p.id, p.created_at, p.title, CAST(v.number AS TEXT) FROM panel_volunteer v
                 JOIN panel p ON p.county_id = $1 AND p.id = v.panel_id
                 WHERE v.county_id = $1 AND v.resident_id = $2 AND v.number IS NOT NULL ORDER BY 2 DESC, 1 LIMIT $3"
            ),
        ),
        PersonalDataKind::Survey => SummaryQuery::new(
            sql!(
                "SELECT DISTINCT s.id, s.from_on, COALESCE(s.title, t.title), CAST(NULL AS TEXT)
                 FROM membership m JOIN survey_part p ON p.county_id = $1 AND p.taker_id IN (m.resident_id, m.household_id)
                 JOIN survey s ON s.county_id = $1 AND s.id = p.survey_id LEFT JOIN matter t ON t.county_id = $1 AND t.id = s.matter_id
                 WHERE m.county_id = $1 AND m.resident_id = $2
                     AND (p.taker_id = $2 OR m.from_day <= s.until_on AND (m.until_day IS NULL OR m.until_day >= s.from_on))
                 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
        ),
        PersonalDataKind::SurveyNumber => SummaryQuery::new(
            sql!(
                "SELECT DISTINCT s.id, s.from_on, COALESCE(s.title, t.title), CAST(h.number AS TEXT)
                 FROM membership m JOIN survey_household h ON h.county_id = $1 AND h.household_id = m.household_id
                 JOIN survey s ON s.county_id = $1 AND s.id = h.survey_id LEFT JOIN matter t ON t.county_id = $1 AND t.id = s.matter_id
                 WHERE m.county_id = $1 AND m.resident_id = $2 AND m.from_day <= s.until_on AND (m.until_day IS NULL OR m.until_day >= s.agreed_on)
                 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
        ),
        PersonalDataKind::HouseholdContribution => SummaryQuery::with_state::<ContributionKind>(
            sql!(
                "SELECT DISTINCT c.id, c.recorded_at, p.title, COALESCE(c.task, c.item), c.kind
                 FROM membership m JOIN contribution c ON c.county_id = $1 AND c.household_id = m.household_id
                 JOIN project p ON p.county_id = $1 AND p.id = c.project_id
                 WHERE m.county_id = $1 AND m.resident_id = $2 AND m.from_day <= COALESCE(c.given_on, c.pledged_on)
                     AND (m.until_day IS NULL OR m.until_day >= COALESCE(c.given_on, c.pledged_on)) ORDER BY 2 DESC, 1 LIMIT $3"
            ),
        ),
        PersonalDataKind::Levy => SummaryQuery::with_state::<civic::cash::levy::LevyState>(
            sql!(
                "SELECT d.id, l.created_at, l.title, UPPER(h.exemption), l.state FROM due_head h
                 JOIN due d ON d.county_id = $1 AND d.id = h.due_id JOIN levy l ON l.county_id = $1 AND l.id = d.levy_id
                 WHERE h.county_id = $1 AND h.resident_id = $2 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
        ),
        PersonalDataKind::HouseholdLevy => SummaryQuery::with_state::<civic::cash::levy::HouseholdLevyOpinion>(
            sql!(
                "SELECT d.id, d.signed_on, l.title, CAST(NULL AS TEXT), d.opinion FROM due_head h
                 JOIN due d ON d.county_id = $1 AND d.id = h.due_id JOIN levy l ON l.county_id = $1 AND l.id = d.levy_id
                 WHERE h.county_id = $1 AND h.resident_id = $2 AND d.opinion IS NOT NULL ORDER BY 2 DESC, 1 LIMIT $3"
            ),
        ),
        // Only today's household: whoever has left it no longer reads its certificate.
        PersonalDataKind::Shares => SummaryQuery::new(
            sql!(
                "SELECT DISTINCT h.id, h.from_day, h.number, h.holder FROM membership m CROSS JOIN holding h
                 WHERE m.county_id = $1 AND m.resident_id = $2 AND m.until_day IS NULL
                 AND h.county_id = $1 AND h.household_id = m.household_id ORDER BY 2 DESC, 1 LIMIT $3"
            ),
        ),
        PersonalDataKind::Honour => SummaryQuery::with_state::<HonourState>(
            sql!(
                "SELECT h.id, h.asked_on, t.title, h.words, h.state FROM honour h
                 JOIN matter t ON t.county_id = $1 AND t.id = h.matter_id
                 WHERE h.county_id = $1 AND h.resident_id = $2 ORDER BY 2 DESC, 1 LIMIT $3"
            ),
        ),
        _ => return None,
    })
}
