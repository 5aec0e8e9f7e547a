//! The bench's ten years of history, with a few hundred matters.

use crate::program::Place;
use crate::town::on_both_unshared;
use demo::{DemoCountySize, generate_demo_county};
use std::cell::RefCell;
use store::Engine;
use store::files::FileStore;

#[test]
#[ignore = "slow: generates large counties"]
fn ten_years_of_history_verify_owe_nothing_and_are_found_by_search_and_link() {
    let heads = RefCell::new(Vec::new());
    on_both_unshared(|town| {
        town.at("2026-11-24 15:40");
        let files = FileStore::open(&town.data.join("files")).unwrap();
        let (size, mut said) = (DemoCountySize { history: 300, ..DemoCountySize::MINIMAL }, String::new());
        let made =
            generate_demo_county(&town.db, &files, 7, town.now(), size, &mut |line| said.push_str(line)).unwrap();
        assert!(!said.contains("refused"), "{said}");
        let report = store::record::verify::verify_county(&town.db, made.county).unwrap();
        assert_eq!(report.problems, []);
        assert_eq!((report.waiting, usize::try_from(report.sealed).unwrap()), (0, made.entries));
        heads.borrow_mut().push(report.head.clone());

        let number =
            |sql: &'static str| town.db.read_blocking(made.county, move |tx| tx.fetch_number(sql, &[])).unwrap();
        // The demo's own small jobs reach back into the same months, and so do its programme's works and failures.
        let old = "SELECT COUNT(*) FROM matter WHERE county_id = $1 AND created_on < '2026-08-20' AND NOT is_small";
        assert!((300..321).contains(&number(old)), "{}", number(old));
        let years = "SELECT COUNT(DISTINCT SUBSTR(created_on, 1, 4)) FROM matter WHERE county_id = $1";
        assert_eq!(number(years), 11);
        let villages =
            "SELECT COUNT(DISTINCT village_id) FROM matter WHERE county_id = $1 AND created_on < '2026-01-01'";
        assert_eq!(usize::try_from(number(villages)).unwrap(), made.villages);
        let built = "SELECT COUNT(*) FROM project p JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
                     WHERE p.county_id = $1 AND p.state = 'accepted' AND m.created_on < '2026-01-01'";
        assert!(number(built) > 0);
        let owed = "SELECT COUNT(*) FROM wait w JOIN matter m ON m.county_id = w.county_id AND m.id = w.matter_id
                    WHERE w.county_id = $1 AND w.post IS NOT NULL AND w.until_on >= '2026-11-24' AND m.created_on < '2026-01-01'";
        assert_eq!(number(owed), 0, "old matters stand on work lists");

        let hot = number("SELECT COUNT(*) FROM entry WHERE county_id = $1");
        assert!(hot < report.sealed && number("SELECT COUNT(*) FROM matter WHERE county_id = $1 AND in_attic") > 0);
        assert_eq!(
            store::attic::archive_all_due(&town.db, made.county, town.now()).unwrap(),
            store::attic::ArchiveCounts::default()
        );

        // The oldest story is one that was built.
        let oldest = "SELECT number, title FROM matter WHERE county_id = $1 AND number IS NOT NULL ORDER BY created_on, id LIMIT 1";
        let (public, title) =
            town.db.read_blocking(made.county, move |tx| tx.fetch_one::<(String, String)>(oldest, &[])).unwrap();
        assert!(public.contains("-2016-"), "{public}");
        town.name_county(made.county, "demo.test");
        town.wait_minutes(1);
        let visitor = town.visitor().at_host("demo.test");
        visitor.get(&format!("/m/{public}")).ok().says(&title);
        let words: String = title.bytes().map(|byte| format!("%{byte:02X}")).collect();
        let found = visitor.get(&format!("/search?q={words}")).ok().html();
        assert!(found.contains(&format!("/m/{public}")), "{title}: {found}");

        let largest = store::about::list_largest_tables(town.db.url(), 10).unwrap();
        assert!(largest.len() == 10 && largest.is_sorted_by(|a, b| a.bytes >= b.bytes), "{largest:?}");
        // On a cluster the rows lie in shards, which this does not see.
        let entries = largest.iter().find(|one| one.table == "attic_entry");
        let all = town
            .db
            .run_on_shared_tables_blocking(false, |tx| tx.fetch_number("SELECT COUNT(*) FROM attic_entry", &[]))
            .unwrap();
        assert!(entries.map_or(town.db.engine() == Engine::Postgres, |one| one.rows == all), "{largest:?}");

        crate::night_ranges::assert_night_follows(town, || {
            let later = town.now().plus_seconds(90 * 86_400);
            assert!(store::attic::archive_all_due(&town.db, made.county, later).unwrap().entries > 0);
            town.name_county(town.county, "town.test");
            town.wait_minutes(1);
            crate::need::filled(&town.visitor().at_host("town.test"), "路灯不亮", "村口").send().is(303);
            town.seal();
        });
    });
    assert!(heads.borrow().windows(2).all(|two| two[0] == two[1]), "one seed made two histories");
}

#[test]
#[ignore = "slow: generates large counties"]
fn the_bench_refuses_options_that_do_not_go_with_a_history() {
    let place = Place::new();
    for (more, says) in [(["--only", "book"], "`writes` or `backup`"), (["--history-engine", "postgres"], "--postgres")]
    {
        let refused = place.run(&[["bench", "--history", "400"].as_slice(), &more].concat());
        assert!(refused.code == 2 && refused.err.contains(says), "{refused:?}");
    }
}
