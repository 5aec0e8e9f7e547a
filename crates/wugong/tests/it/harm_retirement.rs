//! Nothing that residents rely on disappears without notice, and their rights outlast it (limit AF10).

use crate::matrix::{Scene, ways};
use crate::page::Form;
use crate::program::Place;
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::people::standing::{Action, StaffRole};
use civic::retirement::RetirableFeature;
use civic::token::StrEnum;
use std::collections::BTreeMap;
use std::sync::LazyLock;

static RETIRABLE: LazyLock<BTreeMap<&str, RetirableFeature>> = LazyLock::new(|| {
    let properties = web::collect_properties(&site::routes());
    properties.into_iter().filter_map(|(route, own)| Some((route, own.retires_with?))).collect()
});

const KEEP: &str = "/operator/retirements";

/// The county's form for a notice whose last day is so many days ahead.
pub fn notice(town: &Town, function: &str, days: i32) -> Form {
    let form = town.staff(StaffRole::County, town.root).get(KEEP).ok().form(KEEP).set("function", function);
    form.set("until", &town.today().plus_days(days).to_string())
        .set("reason", "并入省里的平台")
        .set("alternative", "请到镇便民中心办理")
}

fn call_off(town: &Town) {
    town.staff(StaffRole::County, town.root).get(KEEP).ok().form_ending("/call-off").send().is(303);
}

#[test]
fn a_function_ends_after_public_notice_and_can_be_brought_back() {
    on_both(|town| {
        let number = town.public_matter(town.hamlet, "今年的钱先办哪几件");
        let home = town.household(town.hamlet, "西巷0号");
        let resident = town.resident(town.villager(town.hamlet, home, "葛长山"));
        let (matter, new) = (format!("/m/{number}"), format!("/m/{number}/poll"));
        // A second server process of the same database has seen the page before the notice.
        let other = crate::page::Visitor::new(
            site::build_router(town.app_with(|_| {})),
            town.runtime.clone(),
            crate::town::HOST,
        );
        other.get(&matter).ok().omits("retirement-read");
        notice(town, "poll", 29).send().is(422).says("5月12日").says("并入省里的平台");
        notice(town, "poll", 366).send().is(422);
        notice(town, "installation", 59).send().is(422);
        notice(town, "poll", 30).forge("function", "need").send().is(422);
        notice(town, "poll", 30).send().is(303);
        notice(town, "poll", 40).send().is(422).says("已经公告过了");
        resident
            .get("/mine")
            .says("用到2026年5月12日为止")
            .choose("retirement-read")
            .says("并入省里的平台")
            .says("镇便民中心");
        other.get(&matter).ok();
        town.wait_minutes(1);
        other.get(&matter).says("用到2026年5月12日为止");

        town.at("2026-05-12 23:59");
        let who = committee(town);
        let late = who.get(&new).ok().form(&new).set("title", "写了半天的题目");
        town.at("2026-05-13 0:00");
        late.send().is(409).says("已经停用").says("镇便民中心").says("写了半天的题目");
        who.get(&matter).ok().hides(&new).omits("retirement-read");
        who.get(&format!("{matter}/panel")).ok();
        call_off(town);
        who.get(&new).ok();
        town.visitor().get("/retirements").says("不停了");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn each_retirement_closes_only_its_beginnings_and_every_public_page_stays() {
    on_both(|town| {
        let scene = Scene::make(town);
        let ways = ways(town, &scene);
        let answers = || -> Vec<(u16, bool)> {
            let asked = ways.iter().filter(|way| way.get).map(|way| way.who.get(&way.path));
            asked.map(|page| (page.status.as_u16(), page.html().contains("已经停用，不能再开新的"))).collect()
        };
        let (before, now) = (answers(), town.now());
        for function in RetirableFeature::ALL {
            // The notice was given months ago, so that everything in the scene is still under way.
            town.at("2026-01-05 9:00");
            notice(town, function.as_str(), 60).send().is(303);
            town.put_clock(now);
            for (route, begins) in &*RETIRABLE {
                let way = ways.iter().find(|way| !way.get && way.route == *route).unwrap();
                let closed =
                    way.who.call(&way.path, &[("csrf", &way.who.csrf())]).html().contains("已经停用，不能再开新的");
                assert_eq!(
                    closed,
                    [*begins, RetirableFeature::Installation].contains(function),
                    "{function:?} {route}"
                );
            }
            assert!(RETIRABLE.values().any(|begins| begins == function), "{function:?} closes nothing");
            if *function != RetirableFeature::Installation {
                call_off(town);
            }
        }
        for ((way, before), after) in ways.iter().filter(|way| way.get).zip(before).zip(answers()) {
            assert!(before == after || RETIRABLE.contains_key(way.route), "{}", way.route);
        }
    });
}

#[test]
fn no_route_of_residents_can_be_retired() {
    use civic::people::standing::{AccessDecision, Principal, Visibility, decide_access};
    let home = vec![civic::id::Id::from(uuid::Uuid::nil())];
    let resident = Principal { signed_in: true, resident: true, home: home.clone(), ..Principal::default() };
    let today = civic::time::Day::new(2026, 4, 12).unwrap();
    let serves =
        [Action::HelpRaise, Action::HandleNeeds, Action::RecordObjection, Action::AnswerObjection, Action::ReadRecord];
    for route in site::routes().iter().filter(|route| RETIRABLE.contains_key(route.path)) {
        let own =
            matches!(decide_access(&resident, route.action, &home, Visibility::Public, today), AccessDecision::Yes(_));
        assert!(!own && !serves.contains(&route.action), "{}", route.path);
    }
}

#[test]
fn after_the_closing_a_resident_still_complains_takes_his_data_and_erases_it() {
    on_both(|town| {
        let id = town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "葛长山");
        notice(town, "installation", 60).send().is(303);
        town.at("2026-06-12 9:00");
        let (own, who) = (town.resident(id), committee(town));
        own.get("/mine").says("整个网站已经停用");
        who.get("/announcements/new").is(409);
        let sent = crate::need::filled(&own, "路灯不亮", "村口").send().is(303);
        let need = crate::need::row(town, crate::need::code_of(&sent));
        crate::need_work::promise_work(&who, &need, "路灯不亮", "路灯不亮", "明天换。").is(303);
        own.get("/mine/export?as=text").ok().says("葛长山").says("明天换");
        own.get("/mine/erase").form("/mine/erase").set("what", "all").tick("sure", "1").send().is(303);
        assert_eq!(town.tables_with("葛长山"), [""; 0]);
    });
}

#[test]
fn a_function_unused_for_a_year_is_proposed_and_never_retired_by_the_program() {
    on_both(|town| {
        town.at("2026-06-01 9:00");
        let (who, facility) = crate::manage::old(town);
        crate::manage::roster(town, &who, &facility, "2");
        let page = |moment: &str, path: &str| {
            town.at(moment);
            town.staff(StaffRole::County, town.root).get(path).ok()
        };
        page("2027-04-12 9:00", KEEP).says("没有闲置满一年的功能");
        page("2027-04-13 9:00", KEEP)
            .says("抽签小组：2026年4月12日以后没用过")
            .omits("case-copy-roster")
            .hides(&format!("{}：", crate::keys::find_fixed_message("function-installation")));
        page("2027-06-02 9:00", KEEP).says("轮值表：2026年6月1日以后没用过").omits("demo-text-village");
        page("2027-06-02 9:00", "/operator").says("有7项功能一年没用过");
        wugong::work::Worker::new(town.app.clone())
            .seal_entries_and_run_periodic_work(&mut Default::default())
            .unwrap();
        committee(town).get(&format!("{facility}/roster")).ok();
    });
}

#[test]
#[ignore = "long: starts the program"]
fn the_export_restores_and_its_public_pages_open_without_the_program() {
    on_both(|town| {
        let number = town.public_matter(town.hamlet, "西巷排水沟");
        town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "葛长山");
        crate::need::filled(&town.visitor(), "没有公开的原话", "村口").send().is(303);
        notice(town, "installation", 60).send().is(303);
        let place = Place::new();
        installation::read_or_create_key_file(&place.0.join("data/secret"), &crate::town::SECRET).unwrap();
        let export = || place.run(&["export", &place.file("out"), "--database", &town.url]);
        let ended = export();
        assert_eq!(ended.code, 0, "{ended:?}");
        assert_eq!(export().code, 2, "nothing is overwritten");
        assert_eq!(place.run(&["verify", &place.file("out/record-429990000000.jsonl")]).code, 0);
        let restored = Place::new().run(&["restore", &place.file("out/backup.zip")]);
        assert_eq!(restored.code, 0, "{restored:?}");

        let folder = place.0.join("out/public-429990000000");
        let read = |name: &str| String::from_utf8_lossy(&std::fs::read(folder.join(name)).unwrap()).into_owned();
        let list = read("addresses.tsv");
        let files: std::collections::BTreeMap<&str, &str> =
            list.lines().map(|line| line.split_once('\t').unwrap()).collect();
        assert!(read(files[format!("/m/{number}").as_str()]).contains("西巷排水沟"));
        assert!(read(files["/retirements"]).contains("镇便民中心") && read("index.html").contains(".css\""));

        let of_village = files.keys().filter(|address| address.contains("429990101201") && !address.contains("-H"));
        let of_village = Vec::from_iter(of_village);
        assert!((10..100).contains(&of_village.len()), "{of_village:#?}");

        for (address, name) in files.iter().filter(|(_, name)| name.ends_with(".html")) {
            let page = read(name);
            for absent in ["葛长山", "没有公开的原话", "<form", "<script"] {
                assert!(!page.contains(absent), "{address}: {absent}");
            }
            for link in page.split(" href=\"").skip(1).map(|rest| rest.split(['"', '#']).next().unwrap()) {
                assert!(link.is_empty() || link.contains(':') || folder.join(link).is_file(), "{address}: {link}");
            }
        }
    });
}
