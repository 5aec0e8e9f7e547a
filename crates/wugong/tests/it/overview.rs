//! A place's board: figures beside their own past, delays by kind, and never a person or a ranking.

use crate::overview_figures::{check_figures, list_figures};
use crate::page::Visitor;
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;
use civic::programme::measure::Measure;
use civic::rules::DecisionBody;
use civic::token::StrEnum;
use std::collections::BTreeMap;
use wugong::work::Worker;

const COUNTY: &str = "/p/429990000000/overview";
const TOWNSHIP: &str = "/p/429990101000/overview";
const VILLAGE: &str = "/p/429990101201/overview";

pub fn refresh(town: &Town) -> usize {
    Worker::new(town.app.clone()).recompute_overview_totals().unwrap()
}

/// The number of the first figure whose address contains `part`.
pub fn read_figure(who: &Visitor, path: &str, part: &str) -> Option<i64> {
    let page = who.get(path).ok();
    check_figures(who, &page);
    list_figures(&page).into_iter().find(|(href, _)| href.contains(part)).map(|(_, count)| count)
}

/// The export's cells for 竹溪村, by their headings.
fn read_village_row(who: &Visitor, path: &str) -> BTreeMap<String, String> {
    let file = who.get(path).ok().html();
    let split = |line: &str| line.split(',').map(str::to_owned).collect::<Vec<_>>();
    let row = file.lines().find(|line| line.contains("竹溪村")).unwrap();
    split(file.lines().next().unwrap()).into_iter().zip(split(row)).collect()
}

#[test]
fn a_figure_equals_its_list_before_and_after_the_worker_has_counted() {
    on_both(|town| {
        let anybody = town.visitor();
        anybody.get(COUNTY).ok().shows("board-first").omits("board-delays").omits("board-last-year");

        for n in 1..=3 {
            crate::overview_agreement::publish_need(town, "429990101202", town.village_2, &format!("梨园第{n}件"));
            assert_eq!(read_figure(&anybody, COUNTY, "figures/needs"), Some(n));
            assert_eq!(
                read_figure(&anybody, &format!("{TOWNSHIP}?view=places"), "429990101202/figures/needs"),
                Some(n)
            );

            assert!(refresh(town) > 0);
            assert_eq!(refresh(town), 0, "what did not change is not written again");
            assert_eq!(read_figure(&anybody, COUNTY, "figures/needs"), Some(n));
        }

        let table = anybody
            .get(COUNTY)
            .ok()
            .hides("竹溪村")
            .choose("demo-text-town")
            .ok()
            .open("/p/{code}/overview?year=2026")
            .ok()
            .text();
        assert!(table.find("竹溪村").unwrap() < table.find("梨园村").unwrap(), "by code, though 梨园村 has more");
        anybody.get("/p/429990101201-H01/overview").is(303).follow().ok().says("竹溪村共同缔造概况");
        anybody.get("/p/429990000000").ok().open("/p/{code}/overview").ok().says("在办3件");
        anybody.get("/p/429990101999/overview").is(404);

        let wall = anybody.get(COUNTY).open("/p/{code}/overview?view=wall").ok().says("在办3件");
        assert!(wall.html().contains("projected") && wall.header("refresh").is_some());
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_board_whose_totals_are_current_counts_nothing_itself() {
    on_both(|town| {
        let officer = town.staff(StaffRole::County, town.root);
        let count_statements = || {
            officer.get(COUNTY).ok();
            town.statements(|| officer.get(COUNTY).ok()).1
        };
        town.public_matter(town.village, "第一件");
        refresh(town);
        let current = count_statements();

        town.seal();
        assert_eq!(count_statements(), current, "sealing changes no figure");
        town.public_matter(town.village, "第二件");
        assert_eq!(count_statements(), current + 4);
    });
}

#[test]
fn an_open_matter_counts_in_one_stage_on_every_page() {
    on_both(|town| {
        crate::project::building(town);
        town.public_matter(town.village_2, "梨园的事");
        let anybody = town.visitor();

        assert_eq!(read_figure(&anybody, COUNTY, "state=open_matters"), Some(2));
        for (stage, state, count) in [("decide", "deciding", 1), ("build", "building", 1), ("manage", "managing", 0)] {
            assert_eq!(read_figure(&anybody, COUNTY, &format!("state={state}")), Some(count));
            assert_eq!(read_figure(&anybody, "/p/429990000000", &format!("stages/{stage}")), Some(count));
        }
    });
}

#[test]
fn a_failed_matter_is_no_longer_open() {
    on_both(|town| {
        let (committee, _, project) = crate::project::building(town);
        committee.get(&format!("{project}/state")).ok().form_ending("/stop").set("reason", "路改线了").send().is(303);
        let anybody = town.visitor();
        town.public_matter(town.hamlet, "柳塆的事");

        for board in [COUNTY, TOWNSHIP, VILLAGE] {
            assert_eq!(read_figure(&anybody, board, "state=building"), Some(0));
            assert_eq!(read_figure(&anybody, &format!("{board}?view=places"), "state=open_matters"), Some(1));
        }
        anybody.get("/p/429990101201-H01/stages/build").ok().says("共建 0");
    });
}

#[test]
fn delays_go_by_kind_and_only_staff_learn_which_village_is_late() {
    on_both(|town| {
        town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35);
        town.staff_account(StaffRole::Committee, town.village);
        town.at("2026-04-13 9:00");
        refresh(town);
        let anybody = town.visitor();

        assert_eq!(read_figure(&anybody, TOWNSHIP, "overdue_steps"), Some(1));
        let list = anybody.get(TOWNSHIP).says("1件超期").open("/p/{code}/matters").ok().says("1件超期");
        check_figures(&anybody, &list);
        anybody.get(&format!("{TOWNSHIP}?view=places")).ok().omits("work-tab-over").hides("过期");

        let file = format!("{TOWNSHIP}?as=csv");
        let township = town.staff(StaffRole::Township, town.township);
        let public_row = read_village_row(&anybody, &file);
        assert_eq!([&public_row["等着办"], &public_row["过期"], &public_row["还没公开的反映"]], ["2", "", "少于5件"]);
        assert_eq!(read_village_row(&township, &file)["过期"], "1");
        assert!(anybody.get(&format!("{COUNTY}?as=xlsx")).ok().bytes.starts_with(b"PK"));

        let desk = township.get("/work").ok().says("有超期工作的地方").hides("梨园村");
        assert!(desk.links("竹溪村").contains(&"/work?tab=over&at=429990101201".to_owned()));
    });
}

#[test]
fn a_figure_of_private_needs_opens_its_list_for_staff_alone() {
    on_both(|town| {
        town.staff_account(StaffRole::Committee, town.village);
        crate::need::filled(&town.visitor(), "路灯不亮了", "村口").send().is(303);
        town.at("2026-09-01 9:00");

        for outsider in [town.visitor(), town.staff(StaffRole::Committee, town.village_2)] {
            assert_eq!(read_figure(&outsider, VILLAGE, "late_private_duties"), None);
            let definition = outsider
                .get(VILLAGE)
                .says("少于5件")
                .omits("board-longest-delay")
                .choose("annual-figure-late_private_duties")
                .ok();
            assert!(!definition.says("统计口径").says("少于5件").html().contains("data-row"));
        }

        let clerk = town.staff(StaffRole::Committee, town.village);
        assert_eq!(read_figure(&clerk, VILLAGE, "late_private_duties"), Some(1));
    });
}

#[test]
fn every_measure_has_a_page_that_takes_any_period() {
    on_both(|town| {
        crate::acceptance::finished(town);
        let anybody = town.visitor();

        for measure in Measure::ALL {
            for query in ["", "?from=2199-12-31&until=1900-01-01&page=99999", "?from=x&until=&page=-1&stage=x"] {
                let page = anybody.get(&format!("/p/429990101201-H01/figures/{}{query}", measure.as_str()));
                let page = if page.status.is_redirection() { page.follow() } else { page };
                page.ok();
            }
        }
        anybody.get("/p/429990101201/figures/nothing").is(404);
        anybody.get(&format!("/p/429990101201/figures/talks?organisation={}", town.village)).is(404);
    });
}

#[test]
fn a_year_later_a_place_stands_beside_its_own_past() {
    on_both(|town| {
        let (committee, supervision, _, project) = crate::acceptance::finished(town);
        let contribution = crate::contribution::entered(&committee, &project, "75000");
        supervision.get(&contribution).ok().form_ending("/confirm").send().is(303);
        town.at("2026-12-30 10:00");
        refresh(town);
        let anybody = town.visitor();

        town.at("2027-01-04 10:00");
        anybody.get(VILLAGE).ok().says("2026年全年");
        anybody.get("/p/429990101202/overview").ok().says("2027年1月").hides("2026年全年");
        assert_eq!(read_figure(&anybody, &format!("{VILLAGE}?view=places"), "given_money"), Some(7_500_000));

        town.at("2027-06-22 10:00");
        town.public_matter(town.village, "第二年的事");
        refresh(town);
        anybody.get(VILLAGE).ok().says("2027年1月到6月").click("2026年").ok().says("2026年全年");

        // A month's end stays as it was counted.
        assert_eq!(read_village_row(&anybody, &format!("{VILLAGE}?as=csv"))["公开的事项"], "2");
        assert_eq!(read_village_row(&anybody, &format!("{VILLAGE}?as=csv&year=2026"))["公开的事项"], "1");
        town.staff(StaffRole::County, town.root).get(COUNTY).ok().hides("葛").hides("熊桂香");
    });
}
