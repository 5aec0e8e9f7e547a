//! The bench's province in its shortest form. Its counts are checked here, and none of its times.

use crate::kill::Server;
use crate::program::Place;
use bench::province::counties::{self, AcknowledgedNeed};
use store::{Db, DbOptions};

#[test]
#[ignore = "slow: generates large counties"]
fn the_bench_grows_a_province_on_both_engines_and_fills_no_other_database_in_the_name_of_citus() {
    let (place, server) = (Place::new(), Server::start());
    let other = server.control("more");
    let quick = ["bench", "--only", "province", "--counties", "1,3", "--seconds", "1", "--rounds", "1"];
    let mut bench = place.command(&quick);
    bench.args(["--province-postgres", &server.url]).env("WUGONG_TEST_CITUS", &other);
    let out = String::from_utf8(bench.output().unwrap().stdout).unwrap();
    let parts: Vec<&str> = out.split("\nA province on ").skip(1).collect();
    let [sqlite, postgres, citus] = parts.as_slice() else { panic!("{out}") };
    for part in [sqlite, postgres] {
        // Three counties begin with 24 needs each. Twelve people add two in each of two rounds of two steps.
        assert!(part.contains(" 0 of 168 ") && part.contains("<= 1.25") && part.contains("each county"), "{out}");
    }
    assert!(postgres.contains("idle CPU ms/s, database") && !sqlite.contains(", database"), "{out}");
    assert!(postgres.contains("hits lost to another county") && !postgres.contains("not measured"), "{out}");
    assert!(citus.contains("not measured: the database lacks Citus"), "{out}");
    let other = Db::open(&DbOptions { url: other, threads: 1 }).unwrap();
    assert_eq!(store::migrate::list_pending(&other).unwrap().len(), store::migrate::migration_count());

    let refused = place.run(&["bench", "--only", "province", "--counties", "10,1"]);
    assert!(refused.code == 2 && refused.err.contains("rising numbers"), "{refused:?}");
}

#[test]
#[ignore = "slow: generates large counties"]
fn a_need_that_is_lost_doubled_or_in_another_county_is_counted_and_a_database_in_use_is_refused() {
    let place = Place::new();
    let file = place.file("wugong.db");
    let db = Db::open(&DbOptions { url: file.clone(), threads: 1 }).unwrap();
    store::migrate::migrate(&db, None, installation::now()).unwrap();
    let mut slips = Vec::new();
    let all = [0, 1].map(|number| counties::create_county(&db, number, 1, &mut slips).unwrap());
    let wrong = |change: fn(&mut Vec<AcknowledgedNeed>)| {
        let mut slips = slips.clone();
        change(&mut slips);
        counties::count_need_mismatches(&db, &all, 1, &slips).unwrap()
    };
    assert_eq!(wrong(|_| ()), 0);
    assert_eq!(wrong(|slips| slips.truncate(23)), 1, "a need that nobody was told of");
    assert_eq!(wrong(|slips| slips.push(slips[0].clone())), 1, "two answers for one need");
    assert_eq!(wrong(|slips| slips[0].county = 1), 2, "missing in one county, and too many in the other");
    assert_eq!(wrong(|slips| slips[0].what.push('了')), 2, "a slip that leads to other words");

    let refused = bench::province::prepare_database(&file, &place.0).map(drop).unwrap_err();
    assert!(refused.to_string().contains("name an empty one"), "{refused}");
}
