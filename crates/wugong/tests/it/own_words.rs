//! A town reads its own terms, and everyday words find help or a second reader.

use crate::harm_pillory::notice;
use crate::page::{Form, Page, Visitor};
use crate::search::look;
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;

pub fn pass_second_reader(town: &Town, form: &Form) {
    let asked = form.send().is(422).shows("wording-second-reader").forms();
    asked.into_iter().find(|form| !form.values("clearance").is_empty()).unwrap().press("clearance", "ask").is(303);

    let review = town.staff(StaffRole::Supervision, town.village).get("/work?next=1").follow().ok().forms().remove(0);

    review.set("outcome", "false_alarm").set("reason", "看过了").send().is(303);
}

#[test]
fn a_community_has_its_own_terms_and_law_and_typed_text_stays() {
    on_both(|town| {
        let street = town.put_place("429990001000", "东湖街道", "DH", Some(town.root));
        let community = town.put_place("429990001001", "桂园社区", "GY", Some(street));
        let clerk = town.staff(StaffRole::Committee, community);
        let number = town.public_matter(community, "工人新村的灯");

        let rural = regex::Regex::new(".{0,9}(村|塆|乡镇).{0,9}").unwrap();
        let public = [
            "/p/429990001001",
            "/p/429990001001/public",
            "/need?at=429990001001&door=need",
            "/disclosures?at=429990001001",
            &format!("/m/{number}"),
        ];
        let pages = public
            .map(|path| town.visitor().get(path))
            .into_iter()
            .chain(["/work", "/mine"].map(|path| clerk.get(path)));
        let need = town.visitor().get("/need?at=429990001001&door=need").need_form().set("what", "楼道的灯不亮");
        for page in pages.chain([town.visitor().get(need.send().location())]) {
            let text = page.text().replace("工人新村", "").replace("柳村官", "");
            assert_eq!(
                (page.status.as_u16(), rural.find(&text).map(|found| found.as_str())),
                (200, None),
                "{}",
                page.path
            );
        }

        clerk.get(&format!("/m/{number}")).says("工人新村的灯");
        clerk.get("/disclosures?at=429990001001").says("居务公开").says("城市居民委员会组织法第三十四条");
        let rules = clerk
            .get("/rules?at=429990001001")
            .shows("body-residents_assembly")
            .omits("body-villagers_assembly")
            .omits("body-group_meeting");
        rules.says("居委会都要及时公布").shows("rules-borrowed").omits("disclosure-general").hides("涉及村民利益");
        clerk
            .get("/rules?at=429990000000")
            .shows("body-villagers_assembly")
            .shows("body-residents_assembly")
            .omits("rules-borrowed");
        clerk.get("/rules?at=429990101201").shows("body-group_meeting").omits("body-residents_assembly");
        clerk.get("/disclosures?at=429990101201").says("村务公开").says("村民委员会组织法第三十五条");
    });
}

#[test]
fn a_search_without_a_match_shows_the_nearest_pages_and_whom_to_ask() {
    on_both(|town| {
        let page = town.visitor().get("/search").form("/search").set("q", "我家能分多少钱").send().ok();
        assert!(page.html().contains("/help/my-dividend"), "{}", page.text());
        page.open("/contacts").ok();
    });
}

#[test]
fn a_veiled_threat_waits_for_a_second_reader() {
    on_both(|town| {
        let clerk = town.staff(StaffRole::Committee, town.village);
        notice(&clerk, "明天有人来走访", "想说什么就说什么。").send().is(303);
        pass_second_reader(town, &notice(&clerk, "后天有人来走访", "谁多嘴我们都知道，到时候别怪我们。"));
        pass_second_reader(town, &notice(&clerk, "关于酒席的通知", "二组有人摆酒，二组的路不修了。"));
    });
}

#[test]
fn doors_stand_above_weak_results_and_residents_get_their_own_pages_on_sqlite() {
    let town = Town::on_sqlite();
    let search = |who: &Visitor, words| look(who, &[("q", words), ("at", "429990101201")]).ok();
    let has_doors_first = |page: &Page| page.html().find("id=\"doors\"") < page.html().find("id=\"functions\"");

    let weak = search(&town.visitor(), "想告村长");
    assert!(has_doors_first(&weak));
    assert_eq!(weak.open("/need?door").ok().need_form().value("concern"), Some("staff"));
    for door in ["说一件事", "有危险，马上报", "找人问一问"] {
        weak.click(door).ok();
    }
    assert!(!has_doors_first(&search(&town.visitor(), "我要举报")));

    let offers_staff_page = |page: Page| {
        let mut tasks = web::manual::list_pages().iter().filter(|task| !task.is_written_for(false));
        tasks.any(|task| page.links(&task.title).contains(&task.href()))
    };
    for question in ["奖补的钱去哪了", "反映了没人受理"] {
        assert!(!offers_staff_page(search(&town.visitor(), question)), "{question}");
        assert!(offers_staff_page(search(&town.staff(StaffRole::Committee, town.village), question)), "{question}");
    }
    assert!(offers_staff_page(search(&town.visitor(), "忘记密码")));
}
