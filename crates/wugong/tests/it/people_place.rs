//! Places below one's own: added, named, ended, with the roll that follows them.

use crate::page::{Form, Page};
use crate::town::on_both;
use civic::people::standing::StaffRole;

const VILLAGE: &str = "/places?at=429990101201";

/// The form that renames (`/name`) or ends (`/end`) the place of that name.
fn form_of(page: &Page, name: &str, ending: &str) -> Form {
    let naming = page.forms().into_iter().find(|form| form.value("name") == Some(name)).unwrap();
    page.form(&naming.action.replace("/name", ending))
}

#[test]
fn a_forgotten_hamlet_is_added_by_the_village_and_its_people_are_taken_in() {
    on_both(|town| {
        let committee = town.staff(StaffRole::Committee, town.village);
        let page = committee.get("/roll?village=429990101201").ok().open("/places?at").ok();
        let page = page.says("竹溪村的下级区划").shows("demo-text-hamlet").says("石埠");
        let add = page.form("/places");
        add.clone().set("name", " ").send().is(422).says("请填写这一项");
        add.clone().set("name", "石埠").send().is(422).shows("refusal-place-name-taken");
        let done = add.set("name", "桥头塆").send().is(303).follow().ok().says("已保存").says("桥头塆");
        done.says("429990101201-H03");
        town.visitor().get("/p/429990101201-H03").ok().says("桥头塆");
        let roll = committee.get("/roll/import?village=429990101201").ok().form("/roll/import");
        let taken =
            roll.set("table", "塆,户名,姓名,是否成年\n桥头塆,桥头塆1号,何满秀,成年\n").set("extent", "whole").send();
        taken.ok().says("何满秀");
        assert!(town.verify().problems.is_empty());
    });
}

#[test]
fn a_hamlet_is_renamed_and_merged_and_old_links_lead_on() {
    on_both(|town| {
        town.household(town.hamlet, "柳塆1号");
        let committee = town.staff(StaffRole::Committee, town.village);
        let page = committee.get(VILLAGE).ok();
        form_of(&page, "石埠", "/name").set("name", "石埠头").send().is(303).follow().ok().says("石埠头");
        // Somebody lives in one of them.
        let end = |place| committee.get(&format!("/places/{place}/end")).ok().form_ending("/end");
        end(town.hamlet).forge("became", "none").send().is(422).says("1户在册");
        end(town.hamlet_2)
            .set("became", &town.hamlet.to_string())
            .set("day", "2026-04-12")
            .set("document", "村民会议决议")
            .send()
            .is(303);
        town.at("2026-04-13 9:00");
        committee.get(VILLAGE).ok().hides("石埠头");
        let old = town.visitor().get("/p/429990101201-H02").ok();
        old.shows("demo-text-hamlet");
        assert!(town.verify().problems.is_empty());
    });
}

#[test]
fn a_place_with_an_official_code_is_the_countys() {
    on_both(|town| {
        let township = town.staff(StaffRole::Township, town.township);
        let page = township.get("/places").ok().says("官桥镇的下级区划").shows("places-lead-county");
        assert!(page.forms().iter().all(|form| form.action != "/places"));
        page.open("/places?at").ok().shows("places-add");
        township.get("/places?at=429990000000").is(404);
        let county = town.staff(StaffRole::County, town.root);
        let add = county.get("/places?at=429990101000").ok().form("/places").set("name", "桥头社区");
        for (code, letters, sentence) in [
            ("", "", "12位区划代码"),
            ("429990102001", "", "不属于本地的下级区划"),
            ("429990101201", "", "已经有地方用了"),
            ("429990101001", "zx", "已经用了这几个字母"),
            ("429990101001", "1", "2到6个英文字母"),
        ] {
            let again = add.clone().set("code", code).set("letters", letters).send().is(422).says(sentence);
            assert_eq!(again.form("/places").value("name"), Some("桥头社区"));
        }
        let done = add.set("code", "429990101001").set("letters", "QT").send().is(303).follow().ok();
        done.says("桥头社区").says("QT");
        for post in [StaffRole::Facilitator, StaffRole::Supervision] {
            town.staff(post, town.village).get("/places").is(403);
        }
        assert!(town.verify().problems.is_empty());
    });
}
