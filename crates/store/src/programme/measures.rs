//! One definition for each measure, from which its total, its months and its list follow.
//!
//! `r` is the record and `p` its place. `$2` is the place, organisation or matter, `$3` to `$4` the period,
//! and `$5` the report or nil.

use civic::overview::{EXPORTED_MEASURES, HEAD_MEASURES, LATE_RECORD_MEASURES, TABLE_MEASURES};
use civic::programme::annual_report::Measure;
use civic::token::StrEnum;
use std::collections::HashMap;
use std::sync::LazyLock;

pub(crate) struct FigureStatements {
    pub count: &'static str,
    /// The totals by village, township and month.
    pub monthly: &'static str,
    /// Stores the records' ids for report `$5` and figure `$6`.
    pub freeze: &'static str,
    /// Lists at most `$8` of those after the id `$7`, and says whether each would still be counted.
    pub list: &'static str,
    /// The number of records and their total, as they are today.
    pub size: &'static str,
    /// Lists the first `$6` of those records, the latest first.
    pub records: &'static str,
}

/// The column names the organisation or one of its branches.
macro_rules! own {
    ($column:literal) => {
        concat!(
            $column,
            " IN (SELECT id FROM organisation WHERE county_id = $1 AND (id = $2 OR (branch AND parent_id = $2)))"
        )
    };
}

/// The column names the matter `$2`, or one in which one of those has a role.
macro_rules! in_matter {
    ($column:literal) => {
        concat!(
            $column,
            " = $2 OR ",
            $column,
            " IN (SELECT matter_id FROM responsibility WHERE county_id = $1 AND ",
            own!("organisation_id"),
            ")"
        )
    };
}

macro_rules! in_task {
    () => {
        concat!(
            "r.id IN (SELECT task_id FROM task_organisation WHERE county_id = $1 AND ",
            own!("organisation_id"),
            ")"
        )
    };
}

/// A matter's status, as `MatterStatus::parse` reads it.
macro_rules! status_of {
    ($matter:literal) => {
        concat!(
            $matter,
            ".phase || ',' || COALESCE(",
            $matter,
            ".caveat, '') || ',' || COALESCE(",
            $matter,
            ".open_stage, '')"
        )
    };
}

/// `shows` gives the title and the id of the record's page, and `adds` what a record counts if not one.
macro_rules! figure {
    (from $from:expr, at $place:literal, on $day:literal, shows $shows:literal $(number $number:literal)?,
     $(tells $detail:expr,)? $(adds $amount:expr,)? if $condition:expr, own $own:expr) => {
        statements!(
            concat!(" FROM ", $from, " JOIN place p ON p.county_id = $1 AND p.id = ", $place),
            within!($own, $condition), "r.id", $day, concat!("COALESCE(", $($amount, ", ",)? "1, 1)"),
            concat!(
                "SELECT r.id, ", $day, ", ", $shows, ", COALESCE(", $($number, ", ",)? "'', ''), COALESCE(", $($detail, ", ",)? "'', ''), ",
                // Above the village, a hamlet's name says nothing. A report in the first layout keeps it.
                "COALESCE((SELECT v.name FROM place v JOIN annual_report a ON a.county_id = $1 AND a.id = $5
                    WHERE v.county_id = $1 AND v.id = p.village_id AND a.place_id <> v.id AND a.decide_text IS NOT NULL), p.name), ",
                "COALESCE(", within!($own, $condition), ", FALSE), k.amount FROM ", kept!(), " CROSS JOIN ", $from,
                " JOIN place p ON p.county_id = $1 AND p.id = ", $place, " WHERE r.county_id = $1 AND r.id = k.record_id ORDER BY r.id LIMIT $8"
            ),
            concat!(
                // The day is an expression, or SQLite reads the county's records in its order to save the sort.
                "SELECT r.id, ", $day, " || '', ", $shows, ", COALESCE(", $($number, ", ",)? "'', ''), COALESCE(", $($detail, ", ",)? "'', ''), ",
                village_name!(), ", TRUE, CAST(COALESCE(", $($amount, ", ",)? "1, 1) AS BIGINT) FROM ", $from,
                " JOIN place p ON p.county_id = $1 AND p.id = ", $place, " WHERE r.county_id = $1 AND ", within!($own, $condition),
                " ORDER BY 2 DESC, 1 DESC LIMIT $6"
            )
        )
    };
}

/// A sum whose list goes by matter, so that it shows no single household's gift or payment.
macro_rules! sum_by_matter {
    (from $from:literal, on $day:literal, adds $amount:literal, if $condition:expr) => {
        statements!(
            concat!(" FROM ", $from, " JOIN matter m ON m.county_id = $1 AND m.id = r.matter_id JOIN place p ON p.county_id = $1 AND p.id = m.place_id"),
            within!(in_matter!("m.id"), concat!($condition, " AND ", $day, " BETWEEN $3 AND $4")), "m.id", $day, $amount,
            concat!(
                "SELECT m.id, CAST(NULL AS TEXT), s.title, s.id, COALESCE(s.number, ''), ", status_of!("s"), ", p.name, CAST($3 AS TEXT) <= $4
             AND m.id <> $2, k.amount FROM ", kept!(),
                " CROSS JOIN matter m JOIN matter s ON s.county_id = $1 AND s.id = COALESCE(m.merged_into, m.id)
                 JOIN place p ON p.county_id = $1 AND p.id = m.place_id WHERE m.county_id = $1 AND m.id = k.record_id ORDER BY m.id LIMIT $8"
            ),
            concat!(
                "SELECT m.id, CAST(NULL AS TEXT), s.title, s.id, COALESCE(s.number, ''), ", status_of!("s"), ", ", village_name!(), ", TRUE, k.amount
                 FROM (SELECT m.id AS id, CAST(SUM(", $amount, ") AS BIGINT) AS amount FROM ", $from,
                " JOIN matter m ON m.county_id = $1 AND m.id = r.matter_id JOIN place p ON p.county_id = $1 AND p.id = m.place_id
                     WHERE r.county_id = $1 AND ", within!(in_matter!("m.id"), concat!($condition, " AND ", $day, " BETWEEN $3 AND $4")), " GROUP BY m.id) k
                 CROSS JOIN matter m JOIN matter s ON s.county_id = $1 AND s.id = COALESCE(m.merged_into, m.id)
                 JOIN place p ON p.county_id = $1 AND p.id = m.place_id WHERE m.county_id = $1 AND m.id = k.id ORDER BY m.id DESC LIMIT $6"
            )
        )
    };
}

/// PostgreSQL needs types for `$3` and `$5` also where the condition does not use them.
macro_rules! within {
    ($own:expr, $condition:expr) => {
        concat!(
            "CAST($3 AS TEXT) <= $4 AND p.id <> $5 AND ($2 IN (p.id, p.village_id, p.township_id, p.root_id) OR ",
            $own,
            ") AND ",
            $condition
        )
    };
}

/// Outside its village, a hamlet's name says nothing.
macro_rules! village_name {
    () => {
        "COALESCE((SELECT v.name FROM place v WHERE v.county_id = $1 AND v.id = p.village_id AND v.id <> $2), p.name)"
    };
}

macro_rules! kept {
    () => {
        "(SELECT record_id, amount FROM annual_report_row
          WHERE county_id = $1 AND report_id = $5 AND figure = $6 AND record_id > $7 ORDER BY record_id LIMIT $8) k"
    };
}

macro_rules! statements {
    ($from:expr, $condition:expr, $record:literal, $day:literal, $amount:expr, $list:expr, $records:expr) => {
        FigureStatements {
            count: concat!(
                "SELECT COALESCE(CAST(SUM(",
                $amount,
                ") AS BIGINT), 0)",
                $from,
                " WHERE r.county_id = $1 AND ",
                $condition
            ),
            monthly: concat!(
                "SELECT p.village_id, p.township_id, SUBSTR(",
                $day,
                ", 1, 7) AS in_month, CAST(SUM(",
                $amount,
                ") AS BIGINT) AS n",
                $from,
                " WHERE r.county_id = $1 AND ",
                $condition,
                " GROUP BY 1, 2, 3 LIMIT 1000000"
            ),
            freeze: concat!(
                "INSERT INTO annual_report_row (county_id, report_id, figure, record_id, amount)
                 SELECT a.county_id, a.id, CAST($6 AS TEXT), ",
                $record,
                ", CAST(SUM(",
                $amount,
                ") AS BIGINT)",
                $from,
                " JOIN annual_report a ON a.county_id = $1 AND a.id = $5 WHERE r.county_id = $1 AND ",
                $condition,
                " GROUP BY a.county_id, a.id, ",
                $record
            ),
            list: $list,
            size: concat!(
                "SELECT COUNT(DISTINCT ",
                $record,
                "), COALESCE(CAST(SUM(",
                $amount,
                ") AS BIGINT), 0)",
                $from,
                " WHERE r.county_id = $1 AND ",
                $condition
            ),
            records: $records,
        }
    };
}

/// Only a report looks up what stood at the period's end. Without one, organisations and bases count as they stand today.
macro_rules! in_report {
    () => {
        "EXISTS (SELECT 1 FROM annual_report WHERE county_id = $1 AND id = $5)"
    };
}

/// The organisations that existed at the period's end. A report counts them first.
macro_rules! existing {
    () => {
        concat!(
            "(SELECT record_id FROM annual_report_row WHERE county_id = $1 AND report_id = $5 AND figure = 'organisations'
              UNION ALL SELECT id FROM organisation WHERE county_id = $1 AND kind <> 'office' AND state IN ('established', 'running') AND NOT ",
            in_report!(),
            ")"
        )
    };
}

/// Where the matter `r` stood at the period's end.
macro_rules! matter_is {
    (answered) => {
        "EXISTS (SELECT 1 FROM need n WHERE n.county_id = $1 AND n.matter_id = r.id AND n.answered_on || '' <= $4)"
    };
    (decided) => {
        "EXISTS (SELECT 1 FROM resolution d WHERE d.county_id = $1 AND d.matter_id = r.id AND d.ground = 'holds' AND d.resolved_on || '' <= $4)"
    };
    (done) => {
        "COALESCE(r.outcome = 'done' AND r.ended_on <= $4, FALSE)"
    };
}

macro_rules! matters {
    ($condition:expr) => {
        figure!(from "matter r", at "r.place_id", on "r.created_on", shows "r.title, r.id" number "r.number",
            tells status_of!("r"),
            if concat!("r.number IS NOT NULL AND r.merged_into IS NULL AND r.created_on BETWEEN $3 AND $4 AND ", $condition), own in_matter!("r.id"))
    };
}

/// Complaints, disputes and withdrawn needs count nowhere. `m` is the need's matter after merges.
macro_rules! needs {
    (is_public $is_public:literal, own $own:expr) => {
        figure!(from "need r JOIN matter o ON o.county_id = $1 AND o.id = r.matter_id
                JOIN matter m ON m.county_id = $1 AND m.id = COALESCE(o.merged_into, o.id)",
            at "r.place_id", on "r.raised_on", shows "m.title, m.id" number "m.number", tells status_of!("m"),
            if concat!("r.raised_on BETWEEN $3 AND $4 AND r.desk = 'village' AND r.state <> 'withdrawn'
                AND COALESCE(r.sorting, '') NOT IN ('mediation', 'legal_channel')
                AND (m.number IS NOT NULL AND COALESCE(r.sorting, '') <> 'household') = ", $is_public), own $own)
    };
}

macro_rules! results {
    (adds $amount:literal, if $condition:literal) => {
        figure!(from "matter r", at "r.place_id", on "r.ended_on", shows "COALESCE(r.result_name, r.title), r.id" number "r.number",
            tells status_of!("r"), adds $amount,
            if concat!($condition, " AND r.outcome IS NOT NULL AND r.ended_on BETWEEN $3 AND $4"),
            own concat!(in_matter!("r.id"), " OR r.id IN (SELECT record_id FROM annual_report_row
                WHERE county_id = $1 AND report_id = $5 AND figure = 'part')"))
    };
}

/// The judgements that an association is needed. `$exists` precedes the query for it.
macro_rules! coverage {
    ($exists:literal) => {
        figure!(from "should_build r", at "r.place_id", on "r.judged_on", shows "r.kind, r.id" number "p.code",
            if concat!("r.should AND r.judged_on <= $4 AND NOT EXISTS (SELECT 1 FROM should_build n
                    WHERE n.county_id = $1 AND n.place_id = r.place_id AND n.kind = r.kind AND n.id > r.id AND n.judged_on <= $4)
                AND (", $exists, " (SELECT 1 FROM organisation o WHERE o.county_id = $1 AND o.place_id = r.place_id AND o.kind = r.kind
                    AND ((o.state = 'dormant' AND o.since <= $4) OR o.id IN ", existing!(), ")))"), own "1 = 0")
    };
}

macro_rules! surveys {
    (adds $amount:literal, if $condition:literal) => {
        figure!(from "survey r LEFT JOIN matter m ON m.county_id = $1 AND m.id = r.matter_id", at "r.place_id", on "r.closed_on",
            shows "COALESCE(r.title, m.title), r.id", tells "r.steps", adds $amount,
            if concat!($condition, " AND ", $amount, " > 0 AND r.closed_on BETWEEN $3
             AND $4"), own concat!(own!("r.organisation_id"), " OR ", in_matter!("m.id")))
    };
}

/// The state is an expression, so that SQLite takes the index of days.
macro_rules! faults {
    ($states:literal) => {
        figure!(from "inspection r JOIN facility f ON f.county_id = $1 AND f.id = r.facility_id", at "r.place_id", on "r.noted_on",
            shows "f.name, f.id" number "f.number", if concat!("r.state || '' IN ", $states, " AND r.noted_on BETWEEN $3
             AND $4"), own in_matter!("f.matter_id"))
    };
}

macro_rules! facilities {
    (on $day:literal, if $condition:literal) => {
        figure!(from "facility r", at "r.place_id", on $day, shows "r.name, r.id" number "r.number", if $condition,
            own in_matter!("r.matter_id"))
    };
}

/// `None` for the measures without a list, and for those that count matters by their stage or duties.
/// Where a state changed after the period, `annual_report` asks the audit log.
pub(crate) const fn find_statements(figure: Measure) -> Option<FigureStatements> {
    use Measure as F;
    Some(match figure {
        F::Organisations => figure!(from "organisation r", at "r.place_id",
            on "r.since", shows "r.name, r.id",
            if concat!("r.kind <> 'office' AND (r.state IN ('established', 'running') OR (r.since > $4 AND ", in_report!(), "))"),
            own own!("r.id")),
        F::Branches => figure!(from "organisation r", at "r.place_id",
            on "r.since", shows "r.name, r.id", if concat!("r.branch AND r.id <> $2 AND r.id IN ", existing!()),
            own own!("r.id")),
        F::Programmes => figure!(from "programme r", at "r.place_id",
            on "r.from_on", shows "r.name, r.id", if "r.from_on <= $4 AND COALESCE(r.closed_on, r.until_on) >= $3",
            own concat!("r.id IN (SELECT programme_id FROM task WHERE county_id = $1 AND ", own!("owner_id"), ")")),
        F::Bases => figure!(from "practice_base r", at "r.place_id",
            on "r.since", shows "r.name, r.id", if concat!("(r.state = 'running' OR (r.since > $4 AND ", in_report!(), "))"),
            own own!("r.host_id")),
        F::Activities => figure!(from "activity r", at "r.place_id",
            on "r.held_on", shows "r.purpose, r.id", if "r.state = 'held' AND r.held_on BETWEEN $3 AND $4",
            own own!("r.organisation_id")),
        F::TasksDone => {
            figure!(from "task r JOIN programme g ON g.county_id = $1 AND g.id = r.programme_id", at "g.place_id",
            on "r.ended_on", shows "r.goal, g.id", if "r.state = 'done' AND r.ended_on BETWEEN $3 AND $4",
            own in_task!())
        }
        F::Needs => needs!(is_public "TRUE", own in_matter!("m.id")),
        F::PrivateNeeds => needs!(is_public "FALSE", own "1 = 0"),
        F::Matters => matters!("TRUE"),
        F::MattersAnswered => matters!(matter_is!(answered)),
        F::MattersDecided => matters!(matter_is!(decided)),
        F::MattersDone => matters!(matter_is!(done)),
        F::Results => results!(adds "1", if "r.outcome = 'done'"),
        F::ConfirmedResults => results!(adds "1", if "r.is_confirmed"),
        F::Failures => results!(adds "1", if "r.outcome = 'failed'"),
        F::Spent => results!(adds "r.cost_fen", if "r.outcome = 'done' AND r.cost_fen > 0"),
        F::Talks => figure!(from "meeting r", at "r.place_id",
            on "r.held_on", shows "COALESCE(r.title, (SELECT MIN(m.title) FROM meeting_matter l JOIN matter m ON m.county_id = $1 AND m.id = l.matter_id
               WHERE l.county_id = $1 AND l.meeting_id = r.id), r.form_name, r.venue), r.id",
            if "r.form IS NOT NULL AND r.state = 'closed' AND r.held_on BETWEEN $3 AND $4",
            own own!("r.organisation_id")),
        F::Proposals => figure!(from "idea r", at "r.place_id",
            on "r.since", shows "r.title, r.id", if "r.state = 'shown' AND r.since BETWEEN $3 AND $4",
            own in_matter!("r.matter_id")),
        F::AdvisedOptions => {
            figure!(from "topic_option r JOIN matter m ON m.county_id = $1 AND m.id = r.matter_id", at "m.place_id",
            on "r.created_on", shows "r.title, r.id" number "m.number",
            if "r.id IN (SELECT option_id FROM option_note WHERE county_id = $1 AND written_on BETWEEN $3 AND $4)",
            own in_matter!("m.id"))
        }
        F::PanelAdvice => {
            figure!(from "point r JOIN meeting g ON g.county_id = $1 AND g.id = r.meeting_id", at "g.place_id",
            on "g.held_on", shows "r.text, g.id", if "r.advice IS NOT NULL AND g.held_on BETWEEN $3 AND $4",
            own in_matter!("r.matter_id"))
        }
        F::Resolutions => figure!(from "resolution r", at "r.place_id",
            on "r.resolved_on", shows "r.text, r.id", if "r.ground = 'holds' AND r.resolved_on BETWEEN $3 AND $4",
            own in_matter!("r.matter_id")),
        F::Projects => figure!(from "project r", at "r.place_id",
            on "r.published_on", shows "r.title, r.id",
            tells "CASE WHEN r.ended_on <= $4 THEN r.state WHEN r.built_on <= $4 THEN 'built'
                WHEN r.begun_on <= $4 THEN 'building' ELSE 'planned' END
                || ',' || CAST(COALESCE((SELECT CAST(SUM(l.amount_fen) AS BIGINT) FROM project_line l
                    WHERE l.county_id = $1 AND l.project_id = r.id AND l.edition = r.edition), 0) AS TEXT)
                || ',' || COALESCE((SELECT STRING_AGG(s.kind, ' ') FROM project_source s
                    WHERE s.county_id = $1 AND s.project_id = r.id AND s.edition = r.edition), '')",
            if "r.published_on BETWEEN $3 AND $4",
            own in_matter!("r.matter_id")),
        F::ProjectsAccepted => figure!(from "project r", at "r.place_id",
            on "r.ended_on", shows "r.title, r.id", if "r.state = 'accepted' AND r.ended_on BETWEEN $3 AND $4",
            own in_matter!("r.matter_id")),
        F::Offers => {
            figure!(from "resource r LEFT JOIN organisation o ON o.county_id = $1 AND o.id = r.organisation_id", at "r.place_id",
            on "r.posted_on", shows "r.trade || ' ' || CAST(r.units AS TEXT) || ' ' || COALESCE(o.name, ''), r.id",
            tells "r.description", if "r.side = 'offer' AND r.posted_on BETWEEN $3 AND $4",
            own own!("r.organisation_id"))
        }
        F::Wants => figure!(from "resource r", at "r.place_id",
            on "r.posted_on", shows "r.trade || ' ' || CAST(r.units AS TEXT), r.id", tells "r.description",
            if "r.side = 'want' AND r.posted_on BETWEEN $3 AND $4",
            own own!("r.organisation_id")),
        F::Agreements => figure!(from "resource r", at "r.place_id",
            on "r.agreed_on", shows "r.trade, r.id", if "(r.side = 'want' OR $2 NOT IN (p.id, p.root_id)) AND r.agreed_on BETWEEN $3 AND $4",
            own own!("r.organisation_id")),
        F::Deliveries => {
            figure!(from "contribution r JOIN project j ON j.county_id = $1 AND j.id = r.project_id", at "j.place_id",
            on "r.given_on", shows "COALESCE(r.item, r.task), j.id", if "r.state = 'confirmed' AND r.kind <> 'cash' AND r.given_on BETWEEN $3 AND $4",
            own concat!("r.named AND r.giver_name IN (SELECT name FROM organisation WHERE county_id = $1 AND ", own!("id"), ")"))
        }
        F::Facilities => figure!(from "facility r", at "r.place_id",
            on "r.entered_on", shows "r.name, r.id" number "r.number", tells "r.kept_by", if "r.entered_on BETWEEN $3 AND $4",
            own in_matter!("r.matter_id")),
        F::Surveys => surveys!(adds "1", if "r.template <> 'selection'"),
        F::SurveySheets => surveys!(adds "r.answered", if "r.template = 'field'"),
        F::SurveyThemes => {
            surveys!(adds "(SELECT COUNT(*) FROM survey_theme t WHERE t.county_id = $1 AND t.survey_id = r.id)", if "r.template = 'field'")
        }
        F::Satisfaction => surveys!(adds "1", if "r.template = 'satisfaction' AND r.answered >= 10"),
        F::SatisfactionAsked => surveys!(adds "r.invited", if "r.template = 'satisfaction' AND r.answered >= 10"),
        F::SatisfactionAnswers => surveys!(adds "r.answered", if "r.template = 'satisfaction' AND r.answered >= 10"),
        F::Brands => {
            surveys!(adds "(SELECT COUNT(*) FROM survey_subject b WHERE b.county_id = $1 AND b.survey_id = r.id AND b.state = 'brand')",
            if "r.template = 'selection'")
        }
        F::Faults => faults!("('open', 'answered', 'mended')"),
        F::FaultsMended => faults!("('mended')"),
        F::UnmendedFaults => faults!("('open', 'answered')"),
        F::GivenMoney => {
            sum_by_matter!(from "contribution r", on "r.given_on", adds "r.amount_fen", if "r.state = 'confirmed' AND r.amount_fen > 0")
        }
        F::GivenLabour => {
            sum_by_matter!(from "contribution r", on "r.given_on", adds "r.quarters", if "r.state = 'confirmed' AND r.quarters > 0")
        }
        F::GivenThings => {
            sum_by_matter!(from "contribution r", on "r.given_on", adds "1", if "r.state = 'confirmed' AND r.item IS NOT NULL")
        }
        F::LeviedMoney => {
            sum_by_matter!(from "receipt r", on "r.given_on", adds "r.amount_fen", if "r.state = 'confirmed' AND r.amount_fen > 0")
        }
        F::LeviedLabour => {
            sum_by_matter!(from "receipt r", on "r.given_on", adds "r.quarters", if "r.state = 'confirmed' AND r.quarters > 0")
        }
        F::Awards => {
            sum_by_matter!(from "payment r", on "r.paid_on", adds "CASE WHEN r.kind = 'back' THEN -r.amount_fen ELSE r.amount_fen END",
            if "r.state || '' = 'confirmed'")
        }
        F::Waivers => sum_by_matter!(from "waiver r", on "r.waived_on", adds "1", if "TRUE"),
        F::Jobs => {
            sum_by_matter!(from "benefit r", on "r.published_on", adds "r.jobs", if "r.jobs > 0 AND NOT EXISTS (SELECT 1 FROM benefit n
            WHERE n.county_id = $1 AND n.matter_id = r.matter_id AND n.edition > r.edition AND n.published_on <= $4)")
        }
        F::ActiveBranches => figure!(from "organisation r", at "r.place_id", on "r.since", shows "r.name, r.id",
            if concat!("r.branch AND r.id <> $2 AND r.id IN ", existing!(), " AND r.id IN (
                SELECT organisation_id FROM activity WHERE county_id = $1 AND state = 'held' AND held_on BETWEEN $3 AND $4
                UNION SELECT organisation_id FROM meeting WHERE county_id = $1 AND state = 'closed' AND held_on BETWEEN $3 AND $4)"), own own!("r.id")),
        F::ProposalsAdopted => figure!(from "idea r", at "r.place_id", on "r.since", shows "r.title, r.id",
            if "r.state = 'shown' AND r.since BETWEEN $3 AND $4 AND EXISTS (SELECT 1 FROM resolution d
                JOIN motion o ON o.county_id = $1 AND o.id = d.motion_id
                WHERE d.county_id = $1 AND d.matter_id = r.matter_id AND o.option_id = r.option_id AND d.ground = 'holds' AND d.resolved_on <= $4)",
            own in_matter!("r.matter_id")),
        // Two ranges of indexes give the needs that waited. An OR can read the needs of all years.
        F::UnansweredNeeds => figure!(from "need r JOIN matter o ON o.county_id = $1 AND o.id = r.matter_id
            JOIN matter m ON m.county_id = $1
             AND m.id = COALESCE(o.merged_into, o.id)", at "m.place_id", on "r.raised_on", shows "m.title, m.id" number "m.number",
            tells status_of!("m"), if "m.number IS NOT NULL AND r.desk = 'village' AND r.raised_on < $3 AND r.sorted_on <= $4
                AND r.id IN (SELECT id FROM need WHERE county_id = $1 AND state IN ('sorted', 'merged')
                    UNION ALL SELECT id FROM need WHERE county_id = $1 AND answered_on > $4)", own in_matter!("m.id")),
        F::Cases => {
            figure!(from "matter_case r JOIN matter m ON m.county_id = $1 AND m.id = r.matter_id", at "m.place_id",
            on "r.published_on", shows "r.title, r.id", if "r.state = 'published' AND r.published_on BETWEEN $3 AND $4",
            own in_matter!("m.id"))
        }
        // Two ranges of an index give those that are late today, and those that ended after the period.
        // A task that runs as long as its programme is not late for ending with the period.
        F::LatePromises => {
            figure!(from "promise r", at "r.place_id", on "COALESCE(r.due_on, r.disputed_on)", shows "r.what, r.id",
            if "r.id IN (SELECT id FROM promise WHERE county_id = $1 AND shelf IN ('open', 'private') AND shelf_on <= $4
                    UNION ALL SELECT id FROM promise WHERE county_id = $1 AND shelf IN ('kept', 'dropped', 'private') AND shelf_on > $4)
                AND (r.state <> 'void' OR (r.source = 'task' AND r.ended_on > $4)) AND COALESCE(r.ended_on, '9999') > $4
                AND (r.due_on < $4 OR r.disputed_on <= $4
                    OR (r.due_on = $4 AND (SELECT counted_on FROM annual_report WHERE county_id = $1 AND id = $5) > $4
                        AND NOT EXISTS (SELECT 1 FROM task t WHERE t.county_id = $1 AND t.id = r.source_id AND t.is_standing)))",
            own concat!(own!("r.organisation_id"), " OR r.source_id IN (SELECT id FROM task WHERE county_id = $1 AND ", own!("owner_id"), ")"))
        }
        F::WaitingProposals => figure!(from "idea r", at "r.place_id",
            on "r.backed_on", shows "r.title, r.id", if "r.state = 'shown' AND r.backed_on <= $4 AND r.option_id IS NULL AND r.meeting_id IS NULL",
            own "1 = 0"),
        F::StoppedProjects => figure!(from "project r", at "r.place_id",
            on "r.ended_on", shows "r.title, r.id", if "((r.state = 'stopped' AND r.ended_on BETWEEN $3 AND $4)
                OR (r.ground = 'overturned' AND r.ended_on IS NULL AND r.published_on <= $4))",

            own in_matter!("r.matter_id")),
        F::AbandonedPromises => figure!(from "promise r", at "r.place_id",
            on "r.ended_on", shows "r.what, r.id", if "r.state = 'given_up' AND r.ended_on BETWEEN $3 AND $4",
            own own!("r.organisation_id")),
        F::DroppedTasks => {
            figure!(from "task r JOIN programme g ON g.county_id = $1 AND g.id = r.programme_id", at "g.place_id",
            on "r.ended_on", shows "r.goal, g.id", if "r.state = 'dropped' AND r.ended_on BETWEEN $3 AND $4",
            own in_task!())
        }
        F::SplitConversations => figure!(from "conversation r", at "r.place_id",
            on "r.closed_on", shows "r.title, r.id", if "r.closed_on BETWEEN $3 AND $4 AND EXISTS (SELECT 1 FROM statement s WHERE s.county_id = $1
               AND s.conversation_id = r.id
               AND (s.difference_id IS NOT NULL OR (s.agree + s.disagree >= 10 AND 3 * s.agree >= s.disagree AND 3 * s.disagree >= s.agree)))",
            own in_matter!("r.matter_id")),
        F::PanelDifferences => {
            figure!(from "point r JOIN meeting g ON g.county_id = $1 AND g.id = r.meeting_id", at "g.place_id",
            on "g.held_on", shows "r.text, g.id", if "r.advice = 'difference' AND g.held_on BETWEEN $3 AND $4",
            own in_matter!("r.matter_id"))
        }
        F::UnansweredAdvice => {
            figure!(from "point r JOIN meeting g ON g.county_id = $1 AND g.id = r.meeting_id", at "g.place_id",
            on "g.held_on", shows "r.text, g.id", if "r.advice IS NOT NULL AND r.taken_by IS NULL AND r.outcome IS NULL AND g.held_on BETWEEN $3 AND $4",
            own "1 = 0")
        }
        F::CoverageNeeded => coverage!("TRUE OR EXISTS"),
        F::CoverageMet => coverage!("EXISTS"),
        F::CoverageGaps => coverage!("NOT EXISTS"),
        F::OpenTasks => {
            figure!(from "task r JOIN programme g ON g.county_id = $1 AND g.id = r.programme_id", at "g.place_id",
            on "r.due_on", shows "r.goal, g.id", if "g.from_on <= $4 AND COALESCE(r.ended_on, g.closed_on, '9999') > $4",
            own in_task!())
        }
        F::StandingFacilities => facilities!(on "r.entered_on", if "r.state <> 'removed'"),
        F::BrokenFacilities => facilities!(
            on "COALESCE((SELECT MIN(i.noted_on) FROM inspection i WHERE i.county_id = $1 AND i.facility_id = r.id AND i.state IN ('open', 'answered')),
                r.entered_on)",
            if "r.state = 'faulty'"
        ),
        F::PublicMatters
        | F::OpenMatters
        | F::Deciding
        | F::Building
        | F::Managing
        | F::Evaluating
        | F::Sharing
        | F::FinishedMatters
        | F::LateMatters
        | F::Duties
        | F::LateDuties
        | F::PrivateDuties
        | F::LatePrivateDuties
        | F::WaitingClaims
        | F::OverdueAnswers
        | F::OverdueSteps
        | F::UnsortedNeeds
        | F::DecideHouseholds
        | F::BuildHouseholds
        | F::ManageHouseholds
        | F::EvaluateHouseholds
        | F::ShareHouseholds => {
            return None;
        }
    })
}

/// One statement for the monthly totals of several measures and of their unlisted parts. Each row ends with its measure's token.
fn join_monthly(measures: impl IntoIterator<Item = Measure>) -> String {
    join_narrowed(
        measures.into_iter().flat_map(|measure| [Some(measure), measure.unlisted_part()]).flatten(),
        str::to_owned,
    )
}

/// A measure that sums by matter names its matter, so that an index can serve.
fn narrow_to_matter(monthly: &str) -> String {
    let sums_by_matter = monthly.contains(concat!("root_id) OR ", in_matter!("m.id")));
    if sums_by_matter { monthly.replace("p.id <> $5 AND", "p.id <> $5 AND m.id = $2 AND") } else { monthly.to_owned() }
}

/// A row of the statements that join several measures.
pub(crate) struct MonthlyFigure {
    /// The village and the township.
    pub area: [Option<civic::id::PlaceId>; 2],
    pub month: String,
    pub value: i64,
    pub measure: Measure,
}

impl crate::FromRow for MonthlyFigure {
    const TABLE: &'static str = "place";
    fn from_row(row: &mut crate::RowReader<'_>) -> crate::Result<Self> {
        Ok(Self { area: [row.get()?, row.get()?], month: row.get()?, value: row.get()?, measure: row.get_enum()? })
    }
}

fn join_narrowed(measures: impl IntoIterator<Item = Measure>, narrow: fn(&str) -> String) -> String {
    let select = |measure: Measure| {
        let monthly = narrow(find_statements(measure)?.monthly);
        Some(format!(
            "SELECT t.village_id, t.township_id, t.in_month, t.n, CAST('{}' AS TEXT) FROM ({monthly}) t",
            measure.as_str()
        ))
    };
    measures.into_iter().filter_map(select).collect::<Vec<_>>().join(" UNION ALL ") + " LIMIT 1000000"
}

/// What paid for a matter's works.
pub const FUNDING_MEASURES: [Measure; 6] = [
    Measure::GivenMoney,
    Measure::GivenLabour,
    Measure::GivenThings,
    Measure::LeviedMoney,
    Measure::LeviedLabour,
    Measure::Awards,
];

pub(crate) static MONTHLY_OF_FUNDING: LazyLock<String> =
    LazyLock::new(|| join_narrowed(FUNDING_MEASURES, narrow_to_matter));
pub(crate) static MONTHLY_OF_HEAD: LazyLock<String> =
    LazyLock::new(|| join_monthly(HEAD_MEASURES.into_iter().chain([Measure::ConfirmedResults])));
pub(crate) static MONTHLY_OF_LATE_RECORDS: LazyLock<String> = LazyLock::new(|| join_monthly(LATE_RECORD_MEASURES));
pub(crate) static MONTHLY_OF_TABLE: LazyLock<String> = LazyLock::new(|| join_monthly(TABLE_MEASURES));
pub(crate) static MONTHLY_OF_EXPORT: LazyLock<String> = LazyLock::new(|| {
    join_monthly(EXPORTED_MEASURES.into_iter().map(|(measure, _)| measure).chain([Measure::LatePromises]))
});

/// Adds a condition that the subject implies and that an index can serve. `within!` alone makes SQLite read the county's period.
fn narrow_each(statements: impl Iterator<Item = &'static str>, condition: &str) -> HashMap<&'static str, String> {
    let narrowed = format!("p.id <> $5 AND {condition} AND");
    statements.map(|statement| (statement, statement.replace("p.id <> $5 AND", &narrowed))).collect()
}

fn list_all() -> impl Iterator<Item = FigureStatements> {
    Measure::ALL.iter().copied().filter_map(find_statements)
}

fn list_board_statements() -> [&'static str; 4] {
    [&MONTHLY_OF_HEAD, &MONTHLY_OF_LATE_RECORDS, &MONTHLY_OF_TABLE, &MONTHLY_OF_EXPORT]
        .map(|statement| statement.as_str())
}

/// The same statement for a subject that is a village or a hamlet.
pub(crate) fn narrow_to_village(statement: &'static str) -> &'static str {
    static NARROWED: LazyLock<HashMap<&str, String>> = LazyLock::new(|| {
        let lists = list_all().flat_map(|figure| [figure.size, figure.records]);
        narrow_each(
            lists.chain(list_board_statements()),
            "p.id IN (SELECT id FROM place WHERE county_id = $1 AND (id = $2 OR village_id = $2))",
        )
    });
    NARROWED.get(statement).map_or(statement, String::as_str)
}

/// For the tests that check every statement.
#[doc(hidden)]
pub fn list_joined_statements() -> Vec<&'static str> {
    let boards = list_board_statements();
    [boards, boards.map(narrow_to_village)].concat().into_iter().chain([MONTHLY_OF_FUNDING.as_str()]).collect()
}

/// For the tests that check every statement.
#[doc(hidden)]
pub fn list_figure_statements() -> Vec<[&'static str; 6]> {
    let wide = list_all()
        .map(|figure| [figure.count, figure.freeze, figure.list, figure.monthly, figure.size, figure.records]);
    wide.flat_map(|all| [all, all.map(narrow_to_village)]).collect()
}
