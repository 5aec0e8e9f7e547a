//! The demo county in years for which no days off are announced.

use crate::town::Town;
use civic::rules::DeadlinePeriod;
use demo::{DemoCountySize, generate_demo_county};
use store::files::FileStore;

#[test]
#[ignore = "long: generates the demo"]
fn a_demo_made_in_2045_counts_working_days_by_a_provisional_calendar_also_a_year_later() {
    let town = Town::on_sqlite();
    town.at("2045-03-14 15:40");
    let files = FileStore::open(&town.data.join("files")).unwrap();
    let county =
        generate_demo_county(&town.db, &files, 7, town.now(), DemoCountySize::MINIMAL, &mut |_| {}).unwrap().county;
    assert_eq!(store::record::verify::verify_county(&town.db, county).unwrap().problems, []);
    town.name_county(county, "demo.test");
    town.name_county(town.county, crate::town::HOST);
    town.wait_minutes(1);
    let root = town.db.read_blocking(county, store::people::place::get_root).unwrap().id;
    for moment in ["2045-03-14 16:00", "2046-03-15 16:00"] {
        town.at(moment);
        let title = format!("{}年放假安排（演示用，暂定）", town.today().year());
        town.visitor().at_host("demo.test").get("/rules").ok().click(&title).ok().says("不是正式安排");
        let rules = town.runtime.block_on(town.app.rules(county)).unwrap();
        let period = DeadlinePeriod { days: 20, working: true, forward: false };
        assert!(
            rules.is_calendar_provisional(
                rules.rules_in_force_at(&[root], town.today()).period_end(town.today(), period)
            )
        );
    }
    town.visitor().get("/rules").ok().hides("演示用，暂定");
}
