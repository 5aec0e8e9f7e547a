//! Reads every statement of the store: both engines must know it, and it must stay within its county, so that the same schema can
//! be spread over several servers by county (Citus) without a change.

use crate::ground::{self, grounds};
use crate::source::{self, Statement};
use std::collections::{BTreeMap, BTreeSet};

/// Statements about the few things that belong to no county, each with the reason.
const SHARED: &[(&str, &str)] = &[
    ("INSERT INTO county ", "the county itself; its id is the county"),
    ("UPDATE county SET host ", "the county itself; its id is the county"),
    ("UPDATE county SET phone ", "the county itself; its id is the county"),
    ("UPDATE county SET signing_way ", "the county itself; its id is the county"),
    ("SELECT signing_way FROM county WHERE id = $1", "the county itself"),
    ("SELECT id, name, division_code, zone, host, phone, demo, created_at FROM county ORDER", "the list of counties"),
    (
        "SELECT id, name, division_code, zone, host, phone, demo, created_at FROM county WHERE id = $1",
        "the county itself",
    ),
    ("SELECT c.id FROM county c WHERE c.id = $1 AND NOT EXISTS", "the county itself"),
    ("SELECT COUNT(*) FROM county WHERE id <> $1 ", "no two counties have one code or one host name"),
    ("INSERT INTO county_version ", "the same"),
    (
        "SELECT county_id, state, host, address, note, wrapped_key, version FROM custody\n",
        "it goes with the list of counties",
    ),
    ("SELECT digest FROM schema_version ", "migrations belong to the database"),
    ("SELECT number, name, digest FROM schema_version ", "migrations belong to the database"),
    ("SELECT id FROM county ORDER BY id ", "a migration goes through every county"),
    ("SELECT number FROM schema_version ", "migrations belong to the database"),
    ("UPDATE schema_version ", "migrations belong to the database"),
    ("INSERT INTO schema_version ", "migrations belong to the database"),
    ("SELECT county_id, MIN(", "the worker's survey: when each county has work"),
    ("SELECT county_id, seq FROM entry_head ", "the same"),
    ("SELECT county_id, COUNT(CASE WHEN state = 'waiting' ", "metrics: one row of figures for each county"),
    ("SELECT county_id, MAX(at) FROM backup ", "the same"),
    ("SELECT county_id, report FROM diagnosis ", "the same"),
    ("SELECT h.county_id, (SELECT e.at ", "the same"),
    ("SELECT CAST(1 AS BIGINT) FROM county c JOIN file f ", "all counties share one folder of files"),
    ("INSERT INTO search_word ", "SQLite's index of words; its rows come from one county"),
];

/// Outer joins on parameters whose type in Rust is no `Option`.
const NEVER_NULL: &[&str] = &[
    "LEFT JOIN cash_cell c ON c.county_id = t.county_id AND c.cashbook_id = $2 AND c.purse_id = $3",
    "SELECT r.id, m.household_id, r.name, r.adult_from\n",
    "SELECT r.name, p.id, p.village_id, p.township_id, p.root_id, p.code, m.household_id FROM resident r\n",
];

fn shared(text: &str) -> bool {
    SHARED.iter().any(|(begins, _)| text.starts_with(begins))
}

/// The one engine that a statement is for. There is none but in the search, whose index each engine makes in its own way.
fn only(statement: &Statement) -> Option<&'static str> {
    let own = [("search_word", "sqlite"), ("tsquery", "postgres")];
    let found = own.iter().find(|(word, _)| statement.text.contains(word));
    found.filter(|_| statement.place.starts_with("search/")).map(|(_, engine)| *engine)
}

/// A report counts a whole county a few times a year, so these may walk. The bench measures them.
const FIGURES: &str = "programme/measures.rs";

/// All statements: those in `sql!` and those that the compiler puts together.
fn all() -> Vec<Statement> {
    let mut statements = source::statements();
    for noun in store::entity::describe_entities() {
        statements.extend(noun.statements.iter().map(|text| Statement {
            place: format!("impl Kept for {}", noun.name),
            text: (*text).to_owned(),
            method: if text.contains("ORDER BY") { "fetch_all" } else { "fetch_one" }.to_owned(),
        }));
    }
    statements.extend(store::moderation::list_generated_sql().into_iter().map(|text| Statement {
        place: "moderation/tables.rs".to_owned(),
        text: text.to_owned(),
        method: "fetch_all".to_owned(),
    }));
    statements.extend(store::wait::list_all_sql_statements().into_iter().map(|text| Statement {
        place: "wait/text.rs".to_owned(),
        text: text.to_owned(),
        method: "fetch_all".to_owned(),
    }));
    statements.extend(store::lifecycle::result::list_generated_sql().map(|text| Statement {
        place: "lifecycle/result.rs".to_owned(),
        text: text.to_owned(),
        method: "fetch_all".to_owned(),
    }));
    statements.extend(store::people::deed::STATEMENTS.map(|text| Statement {
        place: "people/deed.rs".to_owned(),
        text: text.to_owned(),
        method: "fetch_all".to_owned(),
    }));
    for figure in store::programme::measures::list_figure_statements() {
        statements.extend(
            figure.iter().zip(["fetch_one", "execute", "fetch_all", "fetch_all", "fetch_one", "fetch_all"]).map(
                |(text, method)| Statement {
                    place: FIGURES.to_owned(),
                    text: (*text).to_owned(),
                    method: method.to_owned(),
                },
            ),
        );
    }
    statements.extend(store::programme::measures::list_joined_statements().into_iter().map(|text| Statement {
        place: FIGURES.to_owned(),
        text: text.to_owned(),
        method: "fetch_all".to_owned(),
    }));
    assert!(statements.len() > 30, "only {} statements were found", statements.len());
    statements
}

/// On Citus 13.2, such a join silently leaves out a county that has a shard of its own.
#[test]
fn no_outer_join_starts_from_the_list_of_counties() {
    for literal in source::literals() {
        let words: Vec<&str> = literal.text.split_whitespace().collect();
        let mut rest = words.windows(2).skip_while(|two| *two != ["FROM", "county"]);
        assert!(!rest.any(|two| two == ["LEFT", "JOIN"]), "{}: {}", literal.file, literal.text);
    }
}

/// Tables that name an organisation and yet show nothing that it did, each with the reason.
const NO_DEEDS: &[(&str, &str)] = &[
    ("standing term talk_host remit partner", "they give access or route work"),
    (
        "need referral danger alert inbound_request outbound_request",
        "they can be private; the promise and the result that follow count",
    ),
    ("task task_organisation", "a plan is no evidence of itself"),
];

#[test]
fn every_table_that_names_an_organisation_counts_among_its_deeds_or_says_why_not() {
    let ground = ground::on_sqlite();
    let conn = rusqlite::Connection::open(ground.sqlite.as_ref().unwrap()).unwrap();
    let mut asked =
        conn.prepare("SELECT t.name FROM sqlite_master t, pragma_table_info(t.name) c WHERE t.type = 'table' AND c.name = 'organisation_id'").unwrap();
    let tables: Vec<String> = asked.query_map([], |row| row.get(0)).unwrap().map(Result::unwrap).collect();

    let read = tokens(store::people::deed::STATEMENTS[0]);
    let is_excused = |table: &str| NO_DEEDS.iter().any(|(names, _)| names.split(' ').any(|name| name == table));
    let forgotten: Vec<_> = tables.iter().filter(|table| !read.contains(table) && !is_excused(table)).collect();
    assert!(tables.len() > 15 && forgotten.is_empty(), "{forgotten:?}");
}

#[test]
fn a_step_can_tell_the_rows_of_every_write_that_does_not_make_it_final() {
    use store::step::{TablePolicy, find_table_policy, is_readable_write};

    let is_copied = |text: &str| {
        let words: Vec<_> = text.split_whitespace().take(3).collect();
        let (["UPDATE", table, _] | ["INSERT" | "DELETE", _, table]) = words[..] else { return false };
        !matches!(find_table_policy(table), TablePolicy::Final | TablePolicy::Hidden | TablePolicy::Aside)
    };

    let writes: Vec<_> = all().into_iter().filter(|statement| is_copied(&statement.text)).collect();
    let unread: Vec<_> =
        writes.iter().filter(|write| !is_readable_write(&write.text)).map(|write| &write.place).collect();
    // A report's figures are copied from other tables, so its text does not show their keys.
    assert!(writes.len() > 200 && unread.iter().all(|place| place.starts_with("programme/")), "{unread:#?}");
}

/// Behind a `WITH`, a write would not end the way back of the steps that it builds on.
#[test]
fn every_write_begins_with_its_table() {
    let is_verb = |word: &str| matches!(word, "INSERT" | "UPDATE" | "DELETE");
    let hides_write = |text: &str| text.starts_with("WITH") && text.split([' ', '(', '\n']).any(is_verb);

    let hidden: Vec<_> = all().into_iter().filter(|found| hides_write(&found.text)).map(|found| found.place).collect();
    assert!(hidden.is_empty(), "{hidden:#?}");
}

#[test]
fn every_statement_stands_in_the_macro_that_marks_it() {
    let found = source::outside(&source::literals());
    assert!(found.is_empty(), "outside of sql!:\n{}", found.join("\n"));
}

#[test]
fn both_engines_know_every_statement() {
    let mut wrong = Vec::new();
    for ground in grounds() {
        let mut sqlite = ground.sqlite.as_ref().map(|path| rusqlite::Connection::open(path).unwrap());
        let mut postgres = ground.postgres.as_ref().map(|url| ground::postgres(url));
        for statement in all() {
            let engine = if sqlite.is_some() { "sqlite" } else { "postgres" };
            if only(&statement).is_some_and(|only| only != engine) {
                continue;
            }
            let refused = if let Some(conn) = &mut sqlite {
                conn.prepare(&statement.text).err().map(|e| e.to_string())
            } else {
                let prepared = postgres.as_mut().unwrap().prepare(&statement.text);
                prepared.err().map(|e| e.as_db_error().map_or_else(|| e.to_string(), |e| e.message().to_owned()))
            };
            wrong.extend(
                refused.map(|why| format!("{} on {}: {why}\n    {}", statement.place, ground.name, statement.text)),
            );
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Statements that walk through a whole county on SQLite, each with the reason.
const WALKS: &[(&str, &str)] = &[
    ("SELECT named_id FROM step_name ", "a bulk write reads the names of 30 days once"),
    ("DELETE FROM step WHERE county_id = $1", "a removal is rare, and deletes the steps of 30 days"),
    ("SELECT id, kind, code FROM place ", "it walks the places, at most once a minute"),
    ("SELECT report FROM diagnosis ", "a county has one row"),
    ("SELECT operator_name, ", "the same"),
    ("UPDATE operating_fault SET is_told ", "a county has a few faults"),
    ("SELECT COUNT(*) FROM operating_fault ", "a county has a few faults"),
    ("SELECT note, times FROM revocation WHERE county_id = $1 AND NOT", "an index holds the unlogged notes alone"),
    (
        "DELETE FROM idea_support WHERE county_id = $1 AND id =",
        "after a restore, for each support withdrawn since the backup",
    ),
    ("DELETE FROM we_too WHERE county_id = $1 AND id =", "the same"),
    ("SELECT w.kind, w.place_id, ", "once for a hand-over, over the open tasks"),
    ("SELECT DISTINCT noun, noun_id FROM wait ", "the same"),
    ("UPDATE matter SET village_id ", "once when a village is merged or moved"),
    ("UPDATE danger SET village_id ", "the same"),
    ("UPDATE meeting SET village_id ", "the same"),
    ("SELECT t.id FROM ", "verify looks at every row"),
    ("SELECT t.id, FALSE, ", "verify looks at every row"),
    ("SELECT COUNT(*) FROM (SELECT id FROM promise ", "it counts one range of an index, a thousand rows at most"),
    ("SELECT j.id, j.title, p.name FROM place p ", "it walks the places, and reads the projects of those that fit"),
    ("SELECT a.id, a.name, MIN(p.name) FROM place p ", "it walks the places, when a jury is chosen"),
    ("SELECT DISTINCT a.name, p.name, p.code FROM place p ", "it walks the places, when an officer searches the posts"),
    ("SELECT DISTINCT a.name FROM place p ", "it walks the places, when a survey's remarks are routed"),
    ("SELECT x.household_id, COUNT(*) FROM place p ", "it walks the places, when a survey opens"),
    ("SELECT h.id, p.id, p.village_id, p.township_id FROM place p ", "the same"),
    ("SELECT DISTINCT x.area, ", "it walks the places, to find a collector's areas"),
    ("WITH doer AS ", "it walks the register and the small tables of deeds, and scans its own lists"),
    ("WITH act (", "it scans its own list of the deeds of some records"),
    ("WITH deed_matter AS ", "some hundred rows a year, when a task gets evidence"),
    ("SELECT v.figure, ", "it walks the places, once for a report"),
    ("SELECT p.id FROM place p WHERE p.county_id = $1 AND p.id = p.village_id", "once a night"),
    (
        "SELECT id FROM idea WHERE county_id = $1 AND place_id IS NOT NULL",
        "once a night, over rows that live for 180 days",
    ),
    ("SELECT reference FROM movement ", "only for a page that shows a number that is to be masked"),
    ("WITH came AS ", "it scans its own list for one matter"),
    ("WITH people AS ", "it scans its own list for one village"),
    ("WITH covered AS ", "once for an export, which reads the whole record"),
    ("WITH right_one AS ", "verify looks at every place"),
    ("SELECT COUNT(*) FROM entry WHERE county_id = $1 AND seq IS NULL", "an index holds those that wait alone"),
    (
        "SELECT a.id, a.pack, a.pack_version, a.place_id, a.from_day, a.until_day, a.reason, p.name",
        "a county puts a few dozen packs into force in ten years",
    ),
    ("SELECT DISTINCT t.", "a removal reads every text of a place; it is rare, and requests are limited"),
    ("WITH RECURSIVE letter ", "it walks through a text, and finds names by an index"),
    (
        "SELECT CAST(1 AS BIGINT) FROM entry WHERE county_id = $1 AND seq IS NULL",
        "an index holds only the unsealed entries",
    ),
    ("SELECT id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash FROM entry", "the same"),
    ("SELECT at FROM entry WHERE county_id = $1 AND seq IS NULL", "the same"),
    ("SELECT entry_id, matter_id FROM entry_matter WHERE county_id = $1 AND entry_id IN", "the same"),
    (
        "SELECT id, at, bytes_len, files_missing, sealed FROM backup",
        "in the order of its index, and no more than asked for",
    ),
    ("SELECT seq, hash FROM entry_head ", "one row a county"),
    ("SELECT state FROM custody ", "one row a county"),
    ("SELECT county_id, state, host, address, note, wrapped_key, version FROM custody WHERE", "one row a county"),
    ("UPDATE entry_head ", "one row a county"),
    ("SELECT digest FROM key_check ", "one row a county"),
    ("SELECT state FROM log_state ", "one row a county"),
    ("SELECT day, last_seq, leaf FROM log_day ", "one row a day, and the tree needs all"),
    ("DELETE FROM log_day ", "the operator resumes or restarts the log"),
    ("DELETE FROM phone_code WHERE county_id = $1 AND LENGTH", "once, when the county is encrypted"),
    ("SELECT noun_id, id, seq, NULL FROM (", "it merges two pages of an index"),
    ("SELECT id, kind, since, version FROM factor_rule ", "one row a county"),
    ("SELECT r.id, r.kind, r.since, r.version FROM factor_rule ", "one row a county"),
    ("SELECT id FROM factor_rule ", "one row a county"),
    ("UPDATE factor_rule ", "one row a county"),
    (
        "SELECT a.id, a.kind, a.login, a.name, a.phone, a.password, a.place_id, a.state, a.created_on, a.closed_on, a.version, s.hash",
        "`factor_rule`",
    ),
    ("SELECT gateway, sealed_secret, signature FROM county_setting ", "one row a county"),
    ("SELECT quiet_from, quiet_until FROM county_setting ", "one row a county"),
    (
        "SELECT gateway, sealed_secret, signature, quiet_from, quiet_until, sealed_services FROM county_setting ",
        "one row a county",
    ),
    ("SELECT noun, noun_id, at FROM (", "a bounded number of the newest entries, once a day"),
    ("SELECT trusted_day FROM county_setting ", "one row a county"),
    ("SELECT part, template, problem, since_on FROM operating_fault ", "at most one row for each template"),
    ("SELECT d.resident_id, d.village_id, d.kind, ", "the places of a township or of the county"),
    ("DELETE FROM county_setting ", "one row a county"),
    ("SELECT sealed_services FROM county_setting ", "one row a county"),
    ("DELETE FROM wechat_link WHERE county_id = $1", "once, when the county changes its WeChat account"),
    (
        "SELECT id, pack, pack_version, place_id, from_day, until_day, reason FROM rule_activation",
        "few, and all of them are read",
    ),
    ("SELECT id, pack, pack_version, toml FROM overlay", "the same"),
    ("SELECT COUNT(*), MAX(at) FROM (SELECT at FROM entry ", "only `wugong doctor` asks"),
    ("SELECT turn, at FROM (", "it scans its own two rows: a noun's last entry in each table"),
    (
        "SELECT id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash, NULL, NULL FROM (",
        "the same",
    ),
    ("UPDATE poll_ballot SET asked_on = $3 ", "only for a message that a gateway delayed past midnight"),
    ("SELECT state, COUNT(*) FROM job ", "for the operator; done jobs are forgotten"),
    ("DELETE FROM rate_limit ", "once a day, for those that are forgotten"),
    ("DELETE FROM password_link ", "the same"),
    ("DELETE FROM session ", "the same"),
    ("SELECT w.noun_id, w.kind, ", "it scans the page that an index chose; the test of waits below checks that"),
    ("SELECT COUNT(*), COUNT(CASE WHEN w.due_on ", "the same"),
    ("WITH reader AS ", "the same"),
    ("WITH own AS ", "the same"),
    ("SELECT w.village_id, w.township_id, ", "the worker sums all duties for the overview"),
    ("SELECT COUNT(*) FROM wait_unfilled ", "one row a county"),
    ("DELETE FROM wait_unfilled ", "one row a county"),
    ("WITH recount AS ", "verify counts every need again"),
    (
        "SELECT id FROM place WHERE county_id = $1 AND abbreviation",
        "places are some thousand rows, and one is named a few times a year",
    ),
    ("SELECT l.kind, g.place_id, ", "it scans its own result: the pieces of one window, found by index"),
    (
        "SELECT p.name FROM place p WHERE p.county_id = $1 AND p.kind IN",
        "after an upload of outlines, for the places that lack one",
    ),
    ("SELECT MAX(CASE WHEN o.what ", "two tables have one row a county, and an index holds the unsealed entries alone"),
    ("WITH named AS ", "places and organisations are some hundred rows"),
    ("SELECT t.village_id, t.township_id, t.phase, ", "it scans its own result: the matters of one range of duties"),
    ("SELECT COALESCE(n.category, 'other'), ", "places are some hundred rows, and their needs are found by index"),
    ("SELECT o.place_id, o.month, ", "places are some hundred rows, and their sums are found by key"),
    ("SELECT id FROM entry WHERE county_id = $1 ORDER BY id DESC LIMIT 1", "the last row of the key"),
    (
        "SELECT id, kind, code, name, abbreviation, parent_id, valid_from, valid_until, became_id, phone, declines_cashbook, \
         version FROM place WHERE county_id = $1 ORDER",
        "an import of places is compared with all of them",
    ),
    ("SELECT seq, hash FROM (SELECT seq, hash FROM entry ", "the last row of each of two keys"),
    ("SELECT c.noun, c.id FROM (", "it scans its own result: the reports of some weeks, each found by index"),
    ("SELECT m.id, NULLIF(m.place_id, m.village_id), m.lon, m.lat, a.gist FROM (", "it scans its own 60 results"),
    (
        "SELECT m.id, m.place_id, m.title, m.number, m.categories, m.kind, m.plan, m.build, m.manage, m.evaluate, m.share, m.merged_into, \
         m.created_on, m.lon, m.lat, m.before_photo_id, m.before_on, m.before_need_id, m.after_photo_id, m.after_on, m.version, m.programme_id, \
         m.is_small, m.ground, m.beneficiaries, m.result_name, m.phase, m.caveat, m.open_stage, m.private_number, \
         m.moved_at, p.name \
         FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id\n                 WHERE m.county_id = $1 AND COALESCE(",
        "the newest matters with pictures, in the order of their index",
    ),
    ("SELECT (SELECT COUNT(*) FROM appraisal ", "it scans its own one row"),
    (
        "SELECT m.id, m.cashbook_id, m.number, m.voucher, m.moved_on, m.amount_fen, m.from_till_id, m.from_purse_id, m.to_till_id, \
         m.to_purse_id, m.item, m.cause, m.cause_id, m.project_id, m.facility_id, m.matter_id, m.words, m.reference, m.corrects_id, \
         m.reverses_id, m.entered_by, m.recorded_at, g.total",
        "it scans its own result: one row for each purse of a month",
    ),
    ("INSERT INTO bank_check ", "once, in a restore"),
    ("DELETE FROM held_access WHERE county_id = $1", "the same"),
    ("DELETE FROM taken_back WHERE county_id = $1", "the same"),
    ("SELECT MAX(sent_at), ", "one row for each template"),
    ("INSERT INTO roll_row ", "the rows are in the statement"),
    ("SELECT COUNT(*) FROM (SELECT w.rowid FROM search_word ", "the index of words is asked, and each hit is one row"),
    ("SELECT t.kind, t.row_id, t.seat, ", "the same"),
    ("DELETE FROM search_word ", "the row by its number"),
];

#[test]
fn no_statement_walks_through_a_whole_county_but_those_that_say_why_on_sqlite() {
    let ground = ground::on_sqlite();
    let conn = rusqlite::Connection::open(ground.sqlite.as_ref().unwrap()).unwrap();
    // As the store opens its own: the way does not hang on what is bound.
    conn.set_db_config(rusqlite::config::DbConfig::SQLITE_DBCONFIG_ENABLE_QPSG, true).unwrap();
    let mut wrong = Vec::new();
    let mut excused = BTreeSet::new();
    for statement in all().iter().filter(|statement| !shared(&statement.text) && only(statement) != Some("postgres")) {
        let mut explained = conn.prepare(&format!("EXPLAIN QUERY PLAN {}", statement.text)).unwrap();
        let mut steps = explained.raw_query();
        while let Some(step) = steps.next().unwrap() {
            let step: String = step.get(3).unwrap();
            // What belongs to one matter must not be looked for among all that have a state.
            let of_matter = statement.text.contains("merged_into = $2") && step.ends_with("(county_id=? AND state=?)");
            if statement.place == FIGURES
                || !of_matter && !step.ends_with("(county_id=?)") && !step.starts_with("SCAN ")
            {
                continue;
            }
            match WALKS.iter().find(|(begins, _)| statement.text.starts_with(begins)) {
                Some((begins, _)) => drop(excused.insert(*begins)),
                None => wrong.push(format!("{step}\n    {}: {}", statement.place, statement.text)),
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    let all: BTreeSet<&str> = WALKS.iter().map(|(begins, _)| *begins).collect();
    assert_eq!(excused, all, "an excuse that nobody needs");
}

#[test]
fn lists_of_waits_use_the_index_of_their_level_and_count_without_sorting_on_sqlite() {
    let ground = ground::on_sqlite();
    let conn = rusqlite::Connection::open(ground.sqlite.as_ref().unwrap()).unwrap();
    conn.set_db_config(rusqlite::config::DbConfig::SQLITE_DBCONFIG_ENABLE_QPSG, true).unwrap();
    let indexes = [
        ("WHERE $3 AND", "wait_county"),
        ("w.township_id = $3", "wait_township"),
        ("w.village_id = $3 AND w.post", "wait_village"),
        ("w.urgent = TRUE", "wait_urgent"),
        ("WITH reader", "wait_public"),
        ("w.post = $3", "wait_office"),
        ("WITH reader", "wait_whom"),
        ("WITH family", "wait_matter"),
        ("WITH own", "wait_whom"),
    ];
    for (mark, index) in indexes {
        let texts: Vec<&str> =
            store::wait::list_all_sql_statements().into_iter().filter(|text| text.contains(mark)).collect();
        assert!(!texts.is_empty(), "{mark}");
        for text in texts {
            let mut explained = conn.prepare(&format!("EXPLAIN QUERY PLAN {text}")).unwrap();
            let steps: Vec<String> = explained.raw_query().mapped(|step| step.get(3)).map(Result::unwrap).collect();
            let plan = steps.join("\n");
            assert!(plan.contains(index) && !plan.contains("(county_id=?)"), "{mark}:\n{plan}");
            assert_eq!(plan.contains("_no_needs"), text.contains("w.kind NOT IN ('need_sort'"), "{mark}:\n{plan}");
            // A page by day sorts only the lines that it chose.
            let sorts = plan.matches("ORDER BY").count();
            assert!(!text.starts_with("SELECT COUNT") || sorts == 0, "{mark}: {plan}");
            assert!(!text.contains("w.due_on > $16") || sorts <= 1, "{mark}: {plan}");
        }
    }
}

#[test]
fn statements_over_years_of_history_read_one_range_of_an_index_on_sqlite() {
    let ground = ground::on_sqlite();
    let conn = rusqlite::Connection::open(ground.sqlite.as_ref().unwrap()).unwrap();
    conn.set_db_config(rusqlite::config::DbConfig::SQLITE_DBCONFIG_ENABLE_QPSG, true).unwrap();
    // A figure of one village or matter starts from its subject instead. `page_growth.rs` measures those.
    let mut statements = all();
    statements.retain(|statement| {
        !["$5 AND p.id IN", "$5 AND m.id = $2"].iter().any(|narrowed| statement.text.contains(narrowed))
    });
    for (mark, range) in [
        (
            "AND r.merged_into IS NULL AND r.created_on BETWEEN $3 AND $4 AND TRUE GROUP",
            "matter_created (county_id=? AND created_on>?",
        ),
        (
            "AND r.outcome IS NOT NULL AND r.ended_on BETWEEN $3 AND $4 GROUP",
            "matter_ended (county_id=? AND ended_on>?",
        ),
        ("AS BIGINT) FROM contribution r JOIN matter", "contribution_given (county_id=? AND given_on>?"),
        ("SUBSTR(r.noted_on, 1, 7)", "inspection_noted (county_id=? AND noted_on>?"),
        ("n.state IN ($3, ", "need_township (county_id=? AND township_id=? AND state=?"),
        ("h.door, h.category, h.n", "heard_count_1 (county_id=? AND year=?"),
        ("FROM need_count c", "need_township (county_id=? AND township_id=? AND state=?"),
        ("n.village_id = $2 AND n.state = $3", "need_ended_village (county_id=? AND village_id=? AND state=? AND id<?"),
        (
            "n.township_id = $2 AND n.state = $3",
            "need_ended_township (county_id=? AND township_id=? AND state=? AND id<?",
        ),
        ("m.plan NOT IN ('raised', 'closed') AND (m.moved_at", "matter_unclosed (county_id=? AND (moved_at,id)<"),
        (
            "AND (m.plan NOT IN ('raised', 'closed') OR 'open' IN",
            "matter_current (county_id=? AND village_id=? AND (moved_at,id)<",
        ),
        ("AND n.id >= $3 AND o.county_id", "need_resident (county_id=? AND resident_id=? AND id>?"),
        ("WHEN 'build' THEN m.build", "matter_staged (county_id=? AND (moved_at,id)<"),
        ("CROSS JOIN overview o", "overview_1 (county_id=? AND place_id=? AND month>?"),
        ("($9 OR n.id = $7)", "need_private (county_id=? AND raised_on>?"),
        ("$1 AND m.open_stage IS NOT NULL", "matter_in_stage (county_id=? AND (moved_at,id)<"),
        ("$4 AND m.open_stage IS NOT NULL", "matter_village_in_stage (county_id=? AND village_id=? AND (moved_at,id)<"),
        ("SELECT venue FROM meeting", "meeting_village (county_id=? AND village_id=?"),
        ("e.noun = 'works'", "autoindex_entry_2 (county_id=? AND noun=? AND noun_id=?)"),
        ("e.noun = 'works'", "attic_entry_2 (county_id=? AND noun=? AND noun_id=?)"),
    ] {
        let found: Vec<&Statement> = statements.iter().filter(|statement| statement.text.contains(mark)).collect();
        assert!(!found.is_empty(), "{mark}");
        for statement in found {
            let mut explained = conn.prepare(&format!("EXPLAIN QUERY PLAN {}", statement.text)).unwrap();
            let steps: Vec<String> = explained.raw_query().mapped(|step| step.get(3)).map(Result::unwrap).collect();
            assert!(steps.iter().any(|step| step.contains(range)), "{}: {steps:#?}", statement.place);
        }
    }
}

#[test]
#[ignore = "ci: needs PostgreSQL"]
fn every_statement_stays_in_its_county_and_within_bounds() {
    let schema = Schema::read();
    let mut wrong = Vec::new();
    for statement in all().iter().filter(|statement| !shared(&statement.text)) {
        let breaches = schema.breaches(&statement.text, &statement.method);
        wrong.extend(breaches.iter().map(|breach| format!("{}: {breach}\n    {}", statement.place, statement.text)));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    let statements = all();
    for part in NEVER_NULL {
        assert_eq!(statements.iter().filter(|statement| statement.text.contains(part)).count(), 1, "{part}");
    }
    for (begins, _) in SHARED {
        assert!(all().iter().any(|statement| statement.text.starts_with(begins)), "nothing begins like this: {begins}");
    }
}

/// Statements that read the hot tables of the record without the attic: the file, a part of the text, and the reason.
const HOT_ONLY: &[(&str, &str, &str)] = &[
    ("", "seq IS NULL", "only sealed entries move"),
    ("attic.rs", "", "it moves them"),
    ("record/upgrade.rs", "", "nothing moves before the upgrade"),
    ("record/entry.rs", "SELECT at FROM entry WHERE county_id = $1 AND seq = $2", "the last sealed entry stays"),
    ("metrics.rs", "e.seq = h.seq", "the same"),
    ("serial.rs", "ORDER BY id DESC LIMIT 1", "it asks for the newest entry"),
    (
        "record/entry.rs",
        "actor, facts FROM entry WHERE county_id = $1 AND id = $2",
        "the probe of a write wants no row",
    ),
    ("record/entry.rs", "SELECT matter_id FROM entry_matter", "`Stored` knows where its entry lies"),
    ("record/salts.rs", "SELECT field, salt FROM entry_salt", "the same"),
    ("restore/later_record.rs", "SELECT COUNT(*) FROM entry", "a list ends long before its entries move"),
    ("record/salts.rs", "UPDATE entry_salt", "packed salts are written beside it"),
    ("record/verify.rs", "SELECT e.seq, m.matter_id", "`attic_matter` has the numbers itself"),
    ("record/salts.rs", "DELETE FROM entry_salt", "`erase_packed` follows"),
    ("record/verify.rs", "SELECT seq, hash, id, noun_id, ", "it is merged with a page of the attic"),
];

/// Whether a statement reads or changes a hot table of the record, and does not look into the attic.
fn forgets_the_attic(text: &str) -> bool {
    let tokens = tokens(text);
    let names = |tables: &[&str]| {
        let lead = |word: &str| ["FROM", "JOIN", "UPDATE", ","].contains(&word);
        tokens.windows(2).any(|two| lead(&two[0]) && tables.contains(&two[1].as_str()))
    };
    (names(&["entry", "entry_salt"]) && !names(&["attic_entry"]))
        || (names(&["entry_matter"]) && !names(&["attic_matter"]))
}

#[test]
fn a_statement_that_reads_the_record_also_reads_the_attic() {
    assert!(forgets_the_attic("SELECT 1 FROM matter m, entry e"));
    assert!(forgets_the_attic("SELECT 1 FROM attic_entry a JOIN entry_matter m"));
    assert!(!forgets_the_attic("SELECT 1 FROM entry UNION ALL SELECT 1 FROM attic_entry"));
    let (mut wrong, mut excused) = (Vec::new(), BTreeSet::new());
    for Statement { place, text, .. } in all().into_iter().filter(|statement| forgets_the_attic(&statement.text)) {
        match HOT_ONLY.iter().position(|(file, part, _)| place.starts_with(file) && text.contains(part)) {
            Some(at) => drop(excused.insert(at)),
            None => wrong.push(format!("{place}: old entries lie in `attic_entry` and `attic_matter`\n    {text}")),
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert_eq!(excused.len(), HOT_ONLY.len(), "an excuse that nobody needs");
}

#[test]
#[ignore = "ci: needs PostgreSQL"]
fn breaches_in_statements_are_found() {
    let schema = Schema {
        tables: BTreeSet::from(["a".to_owned(), "b".to_owned()]),
        keys: BTreeMap::from([("a".to_owned(), vec![vec!["county_id".to_owned(), "id".to_owned()]])]),
    };
    let find = |method: &str, text: &str, expected: &[&str]| {
        let found = schema.breaches(text, method);
        let fits = found.len() == expected.len() && found.iter().zip(expected).all(|(f, e)| f.contains(e));
        assert!(fits, "{text}\nfound {found:?}\nexpected {expected:?}");
    };
    find("fetch_one", "SELECT n FROM a WHERE county_id = $1 AND id = $2", &[]);
    find("fetch_one", "SELECT COUNT(*) FROM a WHERE county_id = $1", &[]);
    find(
        "fetch_all",
        "SELECT n FROM a JOIN b ON b.county_id = a.county_id AND b.id = a.b_id WHERE a.county_id = $1 LIMIT $2",
        &[],
    );
    find("execute", "UPDATE a SET n = $3 WHERE county_id = $1 AND id = $2", &[]);
    find(
        "execute",
        "INSERT INTO a (county_id, id) VALUES ($1, $2) ON CONFLICT (county_id, id) DO UPDATE SET n = excluded.n",
        &[],
    );
    find("execute", "INSERT INTO a (county_id, id) SELECT county_id, id FROM b WHERE county_id = $1 AND n = $2", &[]);
    find("fetch_all", "SELECT n FROM a WHERE county_id = $1 AND id = $2", &[]);
    find("fetch_all", "SELECT n FROM a WHERE county_id = $1 AND n = $2", &["no LIMIT"]);
    find("fetch_one", "SELECT n FROM a WHERE county_id = $1 AND n = $2 ORDER BY n", &["no LIMIT"]);
    find("fetch_all", "SELECT n FROM a WHERE county_id = $1 AND n = $2 ORDER BY n LIMIT 5 OFFSET 10", &["OFFSET"]);
    let correlated =
        "SELECT (SELECT MAX(b.n) FROM a b WHERE b.county_id = a.county_id) FROM a WHERE a.county_id = $1 LIMIT 5";
    find("fetch_all", correlated, &["every shard"]);
    find("fetch_all", "SELECT n, COUNT(*) FROM a WHERE county_id = $1 GROUP BY n", &["no LIMIT"]);
    find("fetch_all", "SELECT n FROM a WHERE n = $1 LIMIT 5", &["county_id = $1", "tied"]);
    find("fetch_all", "SELECT n FROM a, b WHERE a.county_id = $1 AND a.id = b.id LIMIT 5", &["tied"]);
    find("fetch_all", "SELECT n FROM a JOIN b ON a.id = b.id WHERE a.county_id = $1 LIMIT 5", &["tied"]);
    find("execute", "DELETE FROM a WHERE county_id = $1 AND id IN (SELECT id FROM b)", &["tied"]);
    find("execute", "UPDATE a SET county_id = $2 WHERE county_id = $1", &["moves a row"]);
    find("execute", "INSERT INTO a (id, county_id) VALUES ($1, $2)", &["first column"]);
    find("execute", "INSERT INTO a (county_id, id) VALUES ($2, $1)", &["first value"]);
    find(
        "execute",
        "INSERT INTO a (county_id, id) VALUES ($1, (SELECT MAX(id) FROM b WHERE county_id = $1))",
        &["SELECT inside VALUES"],
    );
    find("fetch_one", "SELECT now() FROM a WHERE county_id = $1 AND id = $2", &["NOW"]);
    find("fetch_one", "SELECT n FROM a WHERE county_id = $1 AND id = $2 FOR UPDATE", &["FOR UPDATE"]);
    find("fetch_one", "SELECT CAST(n AS UUID) FROM a WHERE county_id = $1 AND id = $2", &["CAST"]);
    let joined = |on: &str| {
        format!("SELECT n FROM a LEFT JOIN b ON b.county_id = $1 AND {on} WHERE a.county_id = $1 AND a.n = $2 LIMIT $4")
    };
    find("fetch_all", &joined("b.id = $3"), &["outer join"]);
    find("fetch_all", &joined("(b.n, b.id) > (a.n, $3)"), &["outer join"]);
    find("fetch_all", &joined("b.id = a.id"), &[]);
    find("fetch_all", &joined("b.n = (SELECT MAX(n) FROM b WHERE county_id = $1 AND id = $3)"), &[]);
    find("fetch_one", "SELECT * FROM a WHERE county_id = $1 AND id = $2", &["every column"]);
    find("fetch_all", "SELECT n * 2 FROM (SELECT a.* FROM a WHERE county_id = $1) x LIMIT 5", &[]);
    find("fetch_one", "SELECT SUM(n) FROM a WHERE county_id = $1", &["SUM"]);
    find("fetch_one", "SELECT CAST(SUM(n) AS BIGINT) FROM a WHERE county_id = $1", &[]);
}

/// What the rules must know of the schema.
struct Schema {
    tables: BTreeSet<String>,
    /// The columns of every unique key by table.
    keys: BTreeMap<String, Vec<Vec<String>>>,
}

impl Schema {
    fn read() -> Self {
        let ground = ground::on_postgres();
        let mut client = ground::postgres(ground.postgres.as_ref().unwrap());
        let rows = client
            .query(
                "SELECT t.relname, array_agg(a.attname::text ORDER BY k.at) FROM pg_index i
                 JOIN pg_class t ON t.oid = i.indrelid JOIN pg_namespace n ON n.oid = t.relnamespace AND n.nspname = 'public'
                 CROSS JOIN LATERAL unnest(i.indkey) WITH ORDINALITY AS k (attnum, at)
                 JOIN pg_attribute a ON a.attrelid = t.oid AND a.attnum = k.attnum
                 -- A key over what is there (WHERE x IS NOT NULL) holds for whoever asks x = $2.
                 WHERE i.indisunique AND (i.indpred IS NULL OR pg_get_expr(i.indpred, i.indrelid) ~ '^\\([a-z_]+ IS NOT NULL\\)$')
                 GROUP BY t.relname, i.indexrelid",
                &[],
            )
            .unwrap();
        let mut schema = Self { tables: BTreeSet::new(), keys: BTreeMap::new() };
        for row in rows {
            let (table, columns): (String, Vec<String>) = (row.get(0), row.get(1));
            schema.tables.insert(table.clone());
            schema.keys.entry(table).or_default().push(columns);
        }
        assert!(schema.tables.len() > 5);
        schema
    }

    /// What is wrong with a statement.
    fn breaches(&self, text: &str, method: &str) -> Vec<String> {
        let tokens = tokens(text);
        let mut found = Vec::new();
        let word = |at: usize| tokens.get(at).map_or("", String::as_str);
        let upper: Vec<String> = tokens.iter().map(|t| t.to_uppercase()).collect();
        let has = |w: &str| upper.iter().any(|u| u == w);
        for banned in [
            "NOW",
            "RANDOM",
            "CURRENT_TIMESTAMP",
            "CURRENT_DATE",
            "CURRENT_TIME",
            "CLOCK_TIMESTAMP",
            "GEN_RANDOM_UUID",
            "NEXTVAL",
            "CURRVAL",
            "ROLLUP",
            "CUBE",
            "RANDOMBLOB",
            "UNIXEPOCH",
        ] {
            if has(banned) {
                found.push(format!("{banned}: time and chance are arguments, and every node must agree"));
            }
        }
        for at in 0..upper.len() {
            match upper[at].as_str() {
                "FOR" if ["UPDATE", "SHARE", "NO", "KEY"].contains(&upper.get(at + 1).map_or("", String::as_str)) => {
                    found.push("FOR UPDATE: a change of state compares and sets".to_owned());
                }
                "AS" if ["UUID", "BYTEA", "BOOLEAN"].contains(&upper.get(at + 1).map_or("", String::as_str)) => {
                    found.push(format!("CAST to {}: SQLite makes a number of it", upper[at + 1]));
                }
                "SUM" if word(at + 1) == "(" && !(at >= 2 && upper[at - 2] == "CAST" && word(at - 1) == "(") => {
                    found.push("SUM without CAST: PostgreSQL makes NUMERIC of it".to_owned());
                }
                "SET" if word(at + 1) == "county_id" => {
                    found.push("moves a row to another county".to_owned());
                }
                _ => {}
            }
        }
        let insert = upper.first().is_some_and(|first| first == "INSERT");
        if insert {
            if word(3) != "(" || word(4) != "county_id" {
                found.push("county_id is not the first column".to_owned());
            }
            match upper.iter().position(|t| t == "VALUES") {
                Some(at) if word(at + 1) != "(" || word(at + 2) != "$1" => {
                    found.push("$1 is not the first value".to_owned());
                }
                Some(_) if has("SELECT") => found.push("a SELECT inside VALUES, which Citus refuses".to_owned()),
                _ => {}
            }
        }
        let ties = (0..tokens.len()).filter(|at| word(*at) == "county_id" && word(at + 1) == "=").count();
        let using = (0..tokens.len()).filter(|at| upper[*at] == "USING" && word(at + 2) == "county_id").count();
        if (!insert || has("SELECT"))
            && !(0..tokens.len()).any(|at| word(at) == "county_id" && word(at + 1) == "=" && word(at + 2) == "$1")
        {
            found.push("it does not say county_id = $1".to_owned());
        }
        let named = self.named(&tokens, &upper);
        if named.len() > ties + using {
            found.push(format!("{} tables, of which {} are tied to the county", named.len(), ties + using));
        }
        if has("SELECT")
            && !insert
            && !has("LIMIT")
            && !["execute", "execute_one"].contains(&method)
            && !self.single(&tokens, &upper)
        {
            found.push("a list with no LIMIT that is neither an aggregate nor a row by its key".to_owned());
        }
        if joins_on_parameter(&upper) && !NEVER_NULL.iter().any(|part| text.contains(part)) {
            found.push("an outer join on a parameter: with NULL, Citus loses the county of that table".to_owned());
        }
        if has_scalar_subquery_without_county(&upper) {
            found.push("a subquery for one value without county_id = $1: Citus asks every shard".to_owned());
        }
        if answers_every_column(&upper) {
            found.push("it answers every column: a new one would break it in a running program".to_owned());
        }
        if has("OFFSET") {
            found.push("an OFFSET: pages go on from the key of the last row".to_owned());
        }
        found
    }

    /// The tables that a statement reads or changes, once for each time they are named; the one it inserts into left out.
    fn named(&self, tokens: &[String], upper: &[String]) -> Vec<String> {
        let mut named = Vec::new();
        for (at, word) in upper.iter().enumerate() {
            if !["FROM", "JOIN", "UPDATE"].contains(&word.as_str()) {
                continue;
            }
            let mut next = at + 1;
            while let Some(table) = tokens.get(next).filter(|t| self.tables.contains(*t)) {
                named.push(table.clone());
                // `FROM a, b` and `FROM a x, b y`
                next = match (tokens.get(next + 1).map(String::as_str), tokens.get(next + 2).map(String::as_str)) {
                    (Some(","), _) => next + 2,
                    (_, Some(",")) => next + 3,
                    _ => break,
                };
            }
        }
        named
    }

    /// Does the statement answer one row by its nature: an aggregate without groups, or a row by a unique key?
    fn single(&self, tokens: &[String], upper: &[String]) -> bool {
        let from = upper.iter().position(|t| t == "FROM").unwrap_or(upper.len());
        let aggregate = ["COUNT", "MAX", "MIN", "SUM", "EXISTS"];
        if upper[..from].iter().any(|t| aggregate.contains(&t.as_str())) && !upper.iter().any(|t| t == "GROUP") {
            return true;
        }
        let Some(table) = tokens.get(from + 1) else { return false };
        let given: BTreeSet<&str> = tokens
            .windows(3)
            .filter(|w| w[1] == "=" && (w[2].starts_with('$') || w[2].starts_with('\'')))
            .map(|w| w[0].as_str())
            .collect();
        !upper.iter().any(|t| t == "OR")
            && self.keys.get(table).is_some_and(|keys| {
                keys.iter().any(|columns| columns.iter().all(|column| given.contains(column.as_str())))
            })
    }
}

/// Whether the condition of an outer join holds a parameter besides the county, outside of subqueries. With NULL the planner folds
/// the whole condition to FALSE, and its tie to the county with it.
fn joins_on_parameter(upper: &[String]) -> bool {
    // For the statement and each open bracket: whether it is inside such a condition.
    let (mut outside, mut inside) = (Vec::new(), false);
    for (at, token) in upper.iter().enumerate() {
        match token.as_str() {
            "(" => outside.push(inside),
            ")" => inside = outside.pop().unwrap_or_default(),
            "JOIN" => inside = ["LEFT", "RIGHT", "FULL", "OUTER"].contains(&upper[at - 1].as_str()),
            "SELECT" | "WHERE" | "GROUP" | "ORDER" | "LIMIT" => inside = false,
            word if inside && word.starts_with('$') && word != "$1" => return true,
            _ => {}
        }
    }
    false
}

/// Whether `*` stands among the columns that the statement answers. PostgreSQL refuses a prepared statement whose columns changed.
fn answers_every_column(upper: &[String]) -> bool {
    let mut depth = 0;
    upper.windows(2).any(|pair| {
        depth += i32::from(pair[0] == "(") - i32::from(pair[0] == ")");
        depth == 0 && pair[1] == "*" && ["SELECT", "DISTINCT", "RETURNING", ".", ","].contains(&pair[0].as_str())
    })
}

/// Words, numbers, texts and signs. `a.b` falls into three, so that a column can be looked at without its alias.
fn tokens(sql: &str) -> Vec<String> {
    let mut found = Vec::new();
    let mut rest = sql.trim_start();
    while let Some(first) = rest.chars().next() {
        let word = |c: char| c.is_alphanumeric() || c == '_';
        let taken = match first {
            '\'' => rest[1..].find('\'').map_or(rest.len(), |at| at + 2),
            '$' => 1 + rest[1..].find(|c: char| !c.is_ascii_digit()).unwrap_or(rest.len() - 1),
            c if word(c) => rest.find(|c| !word(c)).unwrap_or(rest.len()),
            c => c.len_utf8(),
        };
        found.push(rest[..taken].to_owned());
        rest = rest[taken..].trim_start();
    }
    found
}

fn has_scalar_subquery_without_county(upper: &[String]) -> bool {
    let is_scalar = |at: &usize| {
        upper[*at..=at + 1] == ["(", "SELECT"]
            && !["EXISTS", "IN", "FROM", "JOIN", "AS"].contains(&upper[at - 1].as_str())
    };
    (1..upper.len().saturating_sub(1)).filter(is_scalar).any(|at| {
        let mut depth = 0;
        let inside: Vec<_> = upper[at..]
            .iter()
            .map(String::as_str)
            .take_while(|token| {
                depth += i32::from(*token == "(") - i32::from(*token == ")");
                depth > 0
            })
            .collect();
        inside.contains(&"COUNTY_ID") && !inside.contains(&"$1")
    })
}
