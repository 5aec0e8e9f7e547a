//! The demo's county half: on any date it has a year that mostly succeeded, and the READMEs' addresses lead into it.

use crate::town::Town;
use civic::id::CountyId;
use demo::{DemoCountySize, generate_demo_county};
use std::collections::BTreeSet;
use store::files::FileStore;

const READMES: [&str; 2] = [include_str!("../../../../README.md"), include_str!("../../../../README.zh-CN.md")];

/// Each page of the year, and words that only a filled one says.
const YEAR_PAGES: [(&str, &str); 10] = [
    ("board", "青渡县"),
    ("programme", "同心聚力·共同缔造"),
    ("leading_group", "县委统战部"),
    ("branches", "知联会"),
    ("survey", "洗衣塘边缺少防护"),
    ("awards", "经济合作社"),
    ("bases", "中洲果园课堂"),
    ("brands", "渡口说事"),
    ("gallery", "村口水塘的护栏"),
    ("report", "现将有关情况总结如下"),
];

fn list_year_pages(text: &str) -> BTreeSet<&str> {
    let names = text.split("/demo?to=").skip(1);
    names.filter_map(|rest| rest.split(|c: char| !c.is_ascii_lowercase() && c != '_').next()).collect()
}

fn assert_year_pages_open(town: &Town) {
    let visitor = town.visitor().at_host("demo.test");
    for (name, words) in YEAR_PAGES {
        visitor.get(&format!("/demo?to={name}")).is(303).follow().ok().says(words);
    }
}

#[test]
fn both_readmes_lead_to_every_page_of_the_year() {
    for readme in READMES {
        assert_eq!(list_year_pages(readme), YEAR_PAGES.into_iter().map(|(name, _)| name).collect());
    }
}

#[test]
#[ignore = "ci: generates the demo"]
fn the_demos_door_leads_to_every_page_of_the_year() {
    let (town, _) = crate::demo::shared();
    let door = town.visitor().at_host("demo.test").get("/demo?to=nowhere").ok().html();

    assert_eq!(list_year_pages(&door), YEAR_PAGES.into_iter().map(|(name, _)| name).collect());
    assert_year_pages_open(town);
}

#[test]
fn a_county_without_the_demos_year_has_no_page_for_it() {
    let town = Town::on_sqlite();
    town.visitor().get("/demo").ok().omits("demo-county-year");
    town.visitor().get("/demo?to=programme").is(404);
}

/// `YEAR` in a condition stands for the days of the programme's year, and `TODAY` for today.
fn assert_year_is_full(town: &Town, county: CountyId, year: i16) {
    let count = |what: &str, table: &str, condition: &str| {
        let condition = condition
            .replace("YEAR", &format!("BETWEEN '{year}-01-01' AND '{year}-12-31'"))
            .replace("TODAY", &format!("'{}'", town.today()));
        let sql: &'static str = format!("SELECT {what} FROM {table} WHERE county_id = $1 AND {condition}").leak();
        town.db.read_blocking(county, move |tx| tx.fetch_number(sql, &[])).unwrap()
    };

    let done = "outcome = 'done' AND ended_on YEAR";
    for (what, table, condition, expected) in [
        ("COUNT(*)", "matter", done, 70..=200),
        ("COUNT(DISTINCT township_id)", "matter", done, 8..=8),
        ("COUNT(DISTINCT SUBSTR(ended_on, 1, 7))", "matter", done, 11..=12),
        // Stopped works, and needs that were refused in public.
        ("COUNT(*)", "matter", "outcome = 'failed' AND ended_on YEAR", 3..=16),
        ("COUNT(*)", "matter", "outcome = 'done' AND result_name IS NULL", 0..=0),
        ("COUNT(*)", "promise", "disputed_on IS NOT NULL", 1..=1),
        ("COUNT(*)", "promise", "state = 'open' AND due_on < TODAY", 1..=20),
        ("COUNT(*)", "task", "state = 'done' AND ended_on YEAR", 7..=8),
        ("COUNT(*)", "task", "state = 'open' AND due_on > TODAY", 3..=6),
        ("COUNT(*)", "programme", "state = 'open' AND from_on YEAR AND until_on > TODAY", 1..=1),
        ("COUNT(*)", "meeting", "organisation_id IS NOT NULL AND state = 'closed' AND held_on YEAR", 20..=80),
        ("COUNT(*)", "meeting", "organisation_id IS NOT NULL AND held_on > TODAY", 1..=3),
        ("COUNT(*)", "practice_base", "state = 'running' AND since YEAR", 3..=4),
        ("COUNT(*)", "survey_subject", "state = 'brand'", 10..=10),
        ("SUM(amount_fen) / 100", "payment", "state = 'confirmed' AND paid_on YEAR", 120_000..=400_000),
        ("COUNT(*)", "annual_report", "state = 'published' AND until_on YEAR", 1..=1),
    ] {
        let found = count(what, table, condition);
        assert!(expected.contains(&found), "{}: {what} of {table} where {condition}: {found}", town.today());
    }

    let mended = count("COUNT(*)", "inspection", "state = 'mended'");
    assert!(mended > 4 * count("COUNT(*)", "inspection", "state IN ('open', 'answered')"), "{mended}");
}

#[test]
#[ignore = "slow: generates many demos"]
fn on_any_date_the_demo_has_a_whole_year_that_mostly_succeeded() {
    let dates = [
        ("2027-01-01 08:00", 2026),
        ("2028-02-29 10:00", 2027),
        ("2029-07-15 23:50", 2028),
        ("2027-12-31 17:00", 2027),
    ];
    for ((moment, year), seed) in dates.into_iter().zip(11..) {
        let town = Town::on_sqlite();
        town.at(moment);
        let files = FileStore::open(&town.data.join("files")).unwrap();
        let made = generate_demo_county(&town.db, &files, seed, town.now(), DemoCountySize::MINIMAL, &mut |_| {});
        let county = made.unwrap().county;

        assert_eq!(store::record::verify::verify_county(&town.db, county).unwrap().problems, [], "{moment}");
        assert_year_is_full(&town, county, year);

        town.name_county(county, "demo.test");
        town.wait_minutes(1);
        assert_year_pages_open(&town);
    }
}
