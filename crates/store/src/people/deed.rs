//! The one query for what an organisation or an office did. Tasks, coverage, boards and reports all read it.
//!
//! A test fails on a table that names an organisation and is not read here, unless it gives a reason.

use crate::{FromRow, Result, RowReader, Tx, args};
use civic::id::{MatterId, OrganisationId, PlaceId};
use civic::people::deed::{Deed, ServedMatter};
use civic::people::doer::Doer;
use civic::people::place::shorten_place_name;
use civic::programme::evidence::EvidenceLink;
use civic::programme::programme::Programme;
use civic::programme::work_plan::Task;
use civic::time::Day;
use uuid::Uuid;

const PAGES_PER_STATEMENT: usize = 40;
const SUGGESTIONS_PER_KIND: i64 = 20;

/// One source of deeds, narrowed by the macro `$scope`. Without an organisation in `by`, the doer is the office of the place.
macro_rules! source {
    ($scope:ident, $kind:literal, from $from:literal, id $id:literal, page $page:literal, by $by:literal, at $at:literal, on $day:literal,
     for $matter:literal, shows $shows:literal, if $condition:literal) => {
        concat!(
            "SELECT '",
            $kind,
            "', ",
            $id,
            ", ",
            $page,
            ", ",
            $by,
            ", ",
            $at,
            ", ",
            $day,
            ", ",
            $matter,
            ", ",
            $shows,
            " FROM ",
            $from,
            " WHERE r.county_id = $1 AND ",
            $condition,
            " AND ",
            $scope!($by, $at, $page, $matter)
        )
    };
}

/// Defines the tables `part`, the matters in which an organisation had a part, and `deed`.
macro_rules! deeds {
    ($scope:ident) => {
        concat!(
            "act (kind, id, page, organisation_id, place_id, on_day, matter_id, title, detail) AS (",
            source!($scope, "activity", from "activity r", id "r.id", page "r.id", by "r.organisation_id", at "r.place_id", on "r.held_on",
                for "r.matter_id", shows "r.purpose, r.kind", if "r.state = 'held'"),
            " UNION ALL ",
            source!($scope, "talk", from "meeting r LEFT JOIN meeting_matter l ON l.county_id = $1 AND l.meeting_id = r.id", id "r.id", page "r.id",
                by "r.organisation_id", at "r.place_id", on "r.held_on", for "l.matter_id", shows "COALESCE(r.title, r.form_name), r.form",
                if "r.state || '' = 'closed'"),
            " UNION ALL ",
            source!($scope, "talk", from "promise r JOIN point t ON t.county_id = $1 AND t.id = r.source_id
                    JOIN meeting g ON g.county_id = $1 AND g.id = t.meeting_id", id "g.id", page "g.id",
                by "r.organisation_id", at "g.place_id", on "g.held_on", for "r.matter_id", shows "COALESCE(g.title, g.form_name), g.form",
                if "r.organisation_id IS NOT NULL AND r.state <> 'void' AND NOT r.is_private AND g.state || '' = 'closed'"),
            " UNION ALL ",
            source!($scope, "promise", from "promise r", id "r.id", page "r.id", by "r.organisation_id", at "r.place_id", on "r.ended_on",
                for "r.matter_id", shows "r.what, ''", if "r.state IN ('done', 'confirmed') AND r.source <> 'task' AND NOT r.is_private"),
            " UNION ALL ",
            source!($scope, "base", from "practice_base r JOIN practice_base_organisation l ON l.county_id = $1 AND l.base_id = r.id",
                id "r.id", page "r.id", by "l.organisation_id", at "r.place_id", on "r.since", for "NULL", shows "r.name, ''", if "r.state = 'running'"),
            " UNION ALL ",
            source!($scope, "match", from "resource r", id "r.id", page "r.id", by "r.organisation_id", at "r.place_id", on "r.agreed_on",
                for "r.matter_id", shows "r.description, r.trade", if "r.agreed_on IS NOT NULL AND (r.side = 'want' OR r.organisation_id IS NOT NULL)"),
            " UNION ALL ",
            source!($scope, "gift", from "contribution r JOIN organisation o ON o.county_id = $1 AND o.name = r.giver_name
                    JOIN project j ON j.county_id = $1 AND j.id = r.project_id", id "r.id", page "j.id", by "o.id", at "j.place_id", on "r.given_on",
                for "r.matter_id", shows "j.title, j.ground", if "r.state = 'confirmed' AND r.named AND r.resident_id IS NULL AND r.household_id IS NULL"),
            " UNION ALL ",
            source!($scope, "advice", from "option_note r JOIN matter m ON m.county_id = $1 AND m.id = r.matter_id", id "r.option_id", page "m.id",
                by "r.organisation_id", at "m.place_id", on "r.written_on", for "m.id", shows "m.title, ''", if "m.number IS NOT NULL"),
            " UNION ALL ",
            source!($scope, "survey", from "survey r", id "r.id", page "r.id", by "r.organisation_id", at "r.place_id", on "r.closed_on",
                for "r.matter_id", shows "r.title, ''", if "r.closed_on IS NOT NULL"),
            " UNION ALL ",
            source!($scope, "announcement", from "announcement r JOIN search_text t ON t.county_id = $1 AND t.kind = 'announcement' AND t.row_id = r.id",
                id "r.id", page "r.id", by "r.organisation_id", at "r.place_id", on "r.published_on", for "NULL", shows "r.title, ''", if "TRUE"),
            " UNION ALL ",
            source!($scope, "report", from "annual_report r", id "r.id", page "r.id", by "r.organisation_id", at "r.place_id", on "r.counted_on",
                for "NULL", shows "'', r.until_on", if "r.state <> 'draft'"),
            "), part (matter_id, organisation_id) AS (SELECT DISTINCT COALESCE(m.merged_into, m.id), x.organisation_id FROM (
                 SELECT matter_id, organisation_id FROM act
                 UNION SELECT r.matter_id, r.organisation_id FROM responsibility r WHERE r.county_id = $1 AND ",
            $scope!("r.organisation_id", "r.place_id", "r.matter_id", "r.matter_id"),
            " UNION SELECT r.matter_id, r.organisation_id FROM doorstep r WHERE r.county_id = $1 AND r.state <> 'dropped' AND ",
            $scope!("r.organisation_id", "r.place_id", "r.matter_id", "r.matter_id"),
            " UNION SELECT r.matter_id, r.organisation_id FROM milestone r JOIN project j ON j.county_id = $1 AND j.id = r.project_id
                     WHERE r.county_id = $1 AND r.state = 'checked' AND ",
            $scope!("r.organisation_id", "j.place_id", "r.matter_id", "r.matter_id"),
            " UNION SELECT r.matter_id, r.organisation_id FROM promise r
                     WHERE r.county_id = $1 AND r.organisation_id IS NOT NULL AND r.state = 'open' AND NOT r.is_private AND ",
            $scope!("r.organisation_id", "r.place_id", "r.matter_id", "r.matter_id"),
            ") x CROSS JOIN matter m WHERE x.organisation_id IS NOT NULL AND m.county_id = $1 AND m.id = x.matter_id),
             deed AS (SELECT kind, id, page, organisation_id, place_id, on_day, matter_id, title, detail FROM act WHERE on_day IS NOT NULL
                 UNION ALL SELECT CASE m.outcome WHEN 'done' THEN 'result' ELSE 'failure' END, m.id, m.id, x.organisation_id, m.place_id, m.ended_on, m.id,
                     COALESCE(m.result_name, m.title), ''
                 FROM part x CROSS JOIN matter m WHERE m.county_id = $1 AND m.id = x.matter_id AND m.outcome IS NOT NULL) "
        )
    };
}

/// Reads the deeds `d` with their names, the newest first and those of one record side by side.
macro_rules! rows {
    ($condition:expr) => {
        concat!(
            "SELECT d.kind, d.id, d.page, d.organisation_id, d.place_id, o.name, p.name, d.on_day, COALESCE(d.title, s.title, ''), COALESCE(d.detail, ''),
                 s.id, s.number, COALESCE(s.plan NOT IN ('raised', 'sorted'), FALSE)
             FROM deed d JOIN place p ON p.county_id = $1 AND p.id = d.place_id
                 LEFT JOIN organisation o ON o.county_id = $1 AND o.id = d.organisation_id
                 LEFT JOIN matter m ON m.county_id = $1 AND m.id = d.matter_id
                 LEFT JOIN matter s ON s.county_id = $1 AND s.id = COALESCE(m.merged_into, m.id) AND s.number IS NOT NULL
             WHERE ", $condition, " ORDER BY d.on_day DESC, d.id DESC, d.kind, d.organisation_id, s.id NULLS LAST LIMIT 500000"
        )
    };
}

macro_rules! by_doers {
    ($by:literal, $at:literal, $page:literal, $matter:literal) => {
        concat!($by, " IN (SELECT id FROM doer)")
    };
}

/// `$5` is the programme's place, whose office acts in every task.
macro_rules! by_doers_or_in_area {
    ($by:literal, $at:literal, $page:literal, $matter:literal) => {
        concat!(
            "(",
            $by,
            " IN (SELECT id FROM doer) OR ",
            $at,
            " IN (SELECT id FROM area) OR (",
            $by,
            " IS NULL AND ",
            $at,
            " = $5))"
        )
    };
}

macro_rules! on_pages {
    ($by:literal, $at:literal, $page:literal, $matter:literal) => {
        concat!(
            $page,
            " IN ($2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18, $19, $20, $21,
                 $22, $23, $24, $25, $26, $27, $28, $29, $30, $31, $32, $33, $34, $35, $36, $37, $38, $39, $40, $41)"
        )
    };
}

macro_rules! for_matter {
    ($by:literal, $at:literal, $page:literal, $matter:literal) => {
        concat!($matter, " IN (SELECT id FROM deed_matter)")
    };
}

const OF_SUBJECT: &str = concat!(
    "WITH doer AS (SELECT o.id, o.id = $2 OR o.parent_id = $2 OR $2 IN (p.id, p.village_id, p.township_id, p.root_id) AS is_own
         FROM organisation o CROSS JOIN place p WHERE o.county_id = $1 AND p.county_id = $1 AND p.id = o.place_id
             AND (o.id = $2 OR (o.branch AND o.parent_id = $2) OR (o.kind IN ('chamber', 'intellectuals', 'new_strata', 'worthies')
                 AND EXISTS (SELECT 1 FROM place WHERE county_id = $1 AND id = $2)))), ",
    deeds!(by_doers),
    rows!(
        "d.on_day <= $4 AND (d.on_day >= $3 OR d.kind = 'base')
         AND (d.organisation_id IN (SELECT id FROM doer WHERE is_own) OR $2 IN (p.id, p.village_id, p.township_id))"
    )
);

const ON_PAGES: &str = concat!("WITH ", deeds!(on_pages), rows!("d.id = d.page"));

const PARTS_IN_MATTER: &str = concat!(
    "WITH deed_matter AS (SELECT id FROM matter WHERE county_id = $1 AND id = $2 UNION SELECT id FROM matter WHERE county_id = $1 AND merged_into = $2), ",
    deeds!(for_matter),
    "SELECT organisation_id FROM part LIMIT 10000"
);

/// The places of `area` are those of `TaskCircle::places`, with all below them.
const FOR_TASK: &str = concat!(
    "WITH doer AS (SELECT organisation_id AS id FROM task_organisation WHERE county_id = $1 AND task_id = $2
             UNION SELECT o.id FROM task_organisation l CROSS JOIN organisation o
                 WHERE l.county_id = $1 AND l.task_id = $2 AND o.county_id = $1 AND o.parent_id = l.organisation_id
             UNION SELECT organisation_id FROM responsibility WHERE county_id = $1 AND about_id = $3 AND role = 'lead'),
         joined AS (SELECT place_id AS id FROM local_brand WHERE county_id = $1 AND programme_id = $3),
         area AS (SELECT id FROM place WHERE county_id = $1 AND ($6 IN (id, village_id, township_id, root_id)
             OR id IN (SELECT id FROM joined) OR village_id IN (SELECT id FROM joined) OR township_id IN (SELECT id FROM joined))), ",
    deeds!(by_doers_or_in_area),
    ", served AS (SELECT id FROM matter WHERE county_id = $1 AND programme_id = $3
             UNION SELECT matter_id FROM part
             UNION SELECT id FROM matter WHERE county_id = $1 AND created_on >= $4 AND created_on < '9999' AND number IS NOT NULL
                 AND merged_into IS NULL AND place_id IN (SELECT id FROM area)),
         found (kind, id, is_first) AS (SELECT kind, page, COALESCE(organisation_id IN (SELECT id FROM doer), FALSE) FROM deed
                 WHERE id = page AND kind NOT IN ('result', 'failure') AND (on_day >= $4 OR kind = 'base')
             UNION ALL SELECT 'organisation', id, COALESCE(id IN (SELECT id FROM doer), FALSE) FROM organisation
                 WHERE county_id = $1 AND state IN ('established', 'running') AND since >= $4
                     AND (id IN (SELECT id FROM doer) OR place_id IN (SELECT id FROM area))
             UNION ALL SELECT kind, row_id, TRUE FROM search_text WHERE county_id = $1 AND kind IN ('case', 'claim', 'final_account') AND on_day >= $4
                 AND matter_id IN (SELECT id FROM served)
             UNION ALL SELECT 'matter', m.id, COALESCE(m.outcome = 'done', FALSE) FROM served s CROSS JOIN matter m
                 WHERE m.county_id = $1 AND m.id = s.id AND COALESCE(m.ended_on, $4) >= $4)
     SELECT n.kind, n.id FROM (SELECT kind, id, ROW_NUMBER() OVER (PARTITION BY kind ORDER BY COUNT(CASE WHEN is_first THEN 1 END) > 0 DESC, id DESC) AS nth
         FROM found GROUP BY kind, id) n
     WHERE n.nth <= $7 ORDER BY n.kind DESC, n.nth LIMIT 1000"
);

impl FromRow for Deed {
    const TABLE: &'static str = "organisation";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let kind = row.get_enum()?;
        let id = row.get()?;
        let page = row.get()?;
        let organisation = row.get()?;
        let place = row.get()?;
        let organisation_name: Option<String> = row.get()?;
        let place_name = shorten_place_name(&row.get::<String>()?);

        Ok(Self {
            kind,
            id,
            page,
            doer: Doer::new(organisation, place),
            doer_name: organisation_name.unwrap_or_else(|| place_name.clone()),
            place,
            place_name,
            day: row.get()?,
            title: row.get()?,
            detail: row.get()?,
            matter: read_served_matter(row)?,
        })
    }
}

fn read_served_matter(row: &mut RowReader<'_>) -> Result<Option<ServedMatter>> {
    let id: Option<MatterId> = row.get()?;
    let number: Option<String> = row.get()?;
    let is_answered = row.get()?;

    Ok(id.zip(number).map(|(id, number)| ServedMatter { id, number, is_answered }))
}

/// A talk on several matters comes once for each of them.
fn drop_repeats(mut deeds: Vec<Deed>) -> Vec<Deed> {
    deeds.dedup_by_key(|deed| (deed.kind, deed.id, deed.doer));
    deeds
}

/// Lists the deeds of a period, newest first. `subject` is an organisation, which includes its branches, or a place.
/// A place stands for the associations seated in it, and for what other associations did there.
pub fn list(tx: &mut Tx<'_>, subject: Uuid, from: Day, until: Day) -> Result<Vec<Deed>> {
    tx.fetch_whole(OF_SUBJECT, args![subject, from, until]).map(drop_repeats)
}

/// Lists the deeds that these records are themselves, whoever did them.
pub fn list_by_records(tx: &mut Tx<'_>, ids: &[Uuid]) -> Result<Vec<Deed>> {
    let mut deeds = Vec::new();
    for batch in ids.chunks(PAGES_PER_STATEMENT) {
        deeds.extend(drop_repeats(tx.fetch_whole(ON_PAGES, &crate::pad_id_list::<PAGES_PER_STATEMENT>(batch))?));
    }

    deeds.retain(|deed| ids.contains(&deed.id));
    Ok(deeds)
}

/// Lists the organisations that have or had a part in a matter.
pub fn list_organisations_in_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<OrganisationId>> {
    let rows: Vec<(OrganisationId,)> = tx.fetch_whole(PARTS_IN_MATTER, args![matter])?;
    Ok(rows.into_iter().map(|(id,)| id).collect())
}

/// Lists the latest records of each kind that count for a task. All work at and below `governed` counts.
pub(crate) fn list_for_task(
    tx: &mut Tx<'_>,
    task: &Task,
    programme: &Programme,
    governed: Option<PlaceId>,
) -> Result<Vec<EvidenceLink>> {
    let rows: Vec<(String, Uuid)> = tx.fetch_all(
        FOR_TASK,
        args![task.id, programme.id, programme.from, programme.place, governed, SUGGESTIONS_PER_KIND],
    )?;

    Ok(rows.iter().filter_map(|(kind, id)| EvidenceLink::parse(&format!("{kind}:{id}"))).collect())
}

/// For the tests that check every statement.
#[doc(hidden)]
pub const STATEMENTS: [&str; 4] = [OF_SUBJECT, ON_PAGES, PARTS_IN_MATTER, FOR_TASK];
