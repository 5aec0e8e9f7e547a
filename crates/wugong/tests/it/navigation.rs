//! The menu, the desk and the manual.

use crate::crawl::ROUTES;
use crate::need::{code_of, filled, row};
use crate::page::Page;
use crate::resolution::committee;
use crate::town::on_both;
use civic::people::standing::StaffRole;
use civic::rules::DecisionBody;
use civic::token::StrEnum;
use web::MenuEntry;

const HAMLET: &str = "429990101201-H01";

/// The URLs in the page's `nav` element of that class.
fn list_nav_links(page: &Page, class: &str) -> Vec<String> {
    let html = page.html();
    let nav = html.split(&format!("<nav class=\"{class}")).nth(1).and_then(|rest| rest.split("</nav>").next());
    nav.unwrap_or_default().split("href=\"").skip(1).map(|rest| rest.split('"').next().unwrap().to_owned()).collect()
}

#[test]
fn in_an_empty_county_every_link_of_every_menu_opens_and_marks_its_section() {
    on_both(|town| {
        let posts = [
            (StaffRole::Committee, town.village),
            (StaffRole::Facilitator, town.hamlet),
            (StaffRole::Supervision, town.village),
            (StaffRole::Township, town.township),
            (StaffRole::County, town.root),
            (StaffRole::Auditor, town.root),
        ];
        let resident = town.resident(town.villager(town.hamlet, town.household(town.hamlet, "南巷1号"), "葛长山"));
        for who in posts.map(|(post, place)| town.staff(post, place)).iter().chain([&resident, &town.visitor()]) {
            let open = |href: &str| {
                let page = who.get(href);
                let page = if page.status.is_redirection() { page.follow() } else { page }.ok();
                assert!(page.html().contains("aria-current=\"true\""), "{href}");
                page
            };
            let sections = list_nav_links(&who.get("/help").ok(), "menu");
            assert!((5..=7).contains(&sections.len()), "{sections:?}");
            for section in sections {
                let entries = list_nav_links(&open(&section), "entries");
                assert!(
                    entries.len() <= 7
                        && entries.iter().all(|href| !href.contains("/bills") && !href.contains("/levies"))
                );
                for entry in entries {
                    let help = open(&entry).choose("menu-entry-frame").ok();
                    assert!(help.path.starts_with("/help/") || help.html().contains("help-panel"), "{entry}");
                }
            }
        }
    });
}

#[test]
fn a_page_of_the_county_keeps_a_villagers_menu_in_the_village() {
    on_both(|town| {
        let visitor = town.visitor();
        visitor.get(&format!("/p/{HAMLET}")).ok();
        for path in ["/awards", "/programmes", "/help"] {
            assert!(
                list_nav_links(&visitor.get(path).ok(), "menu").contains(&format!("/p/{HAMLET}/matters")),
                "{path}"
            );
        }
        assert!(list_nav_links(&town.visitor().get("/help").ok(), "menu").iter().all(|href| !href.contains(HAMLET)));
    });
}

#[test]
fn the_lists_of_consultations_and_levies_hold_what_is_public_in_the_village() {
    on_both(|town| {
        crate::survey::households(town, 12);
        let (keeper, number) = (committee(town), town.public_matter(town.hamlet, "装路灯"));
        let made = [
            crate::poll::made(&keeper, &number),
            crate::conversation::made(&keeper, &number),
            crate::panel::made(&keeper, &number),
            crate::survey::made(town, &keeper, &number),
        ];
        let list = |path: &str, code: &str| town.visitor().get(&format!("{path}?at={code}")).ok().html();
        for href in made {
            assert!(list("/surveys", HAMLET).contains(&href) && !list("/surveys", "429990101202").contains(&href));
        }
        crate::levy::confirm_caps(town);
        let levy = crate::levy::drafted(crate::levy::plan(&keeper, &town.public_matter(town.hamlet, "修桥"), "15"));
        assert!(!list("/levies", HAMLET).contains(&levy));
        crate::levy::keep(&keeper, &levy, "post").send().is(303);
        assert!(list("/levies", HAMLET).contains(&levy) && list("/cashbooks", HAMLET).contains("/levies?at="));
    });
}

#[test]
fn the_desk_has_one_row_for_a_matter_and_one_form_sorts_and_answers_a_need() {
    on_both(|town| {
        town.at("2026-04-12 21:00");
        town.passed_too(&town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35));
        let need = row(
            town,
            code_of(&filled(&town.visitor(), "来电人反映，村口的路灯不亮，我家老人不敢出门", "").send().is(303)),
        );
        town.at("2026-04-30 9:00");
        let clerk = committee(town);
        let desk = clerk.get("/work").ok().says("还有1步").omits("desk-next");
        assert_eq!(desk.html().matches("<b>西巷水泥路</b>").count(), 1);
        assert_eq!(clerk.get("/work?next=1").location(), format!("/needs/{}", need.id));
        let form = desk.open("/needs/{id}").ok().form_ending("/sort");
        assert_eq!(form.value("title"), Some("村口的路灯不亮"));
        let form = form.set("public_text", "村口的路灯坏了。").set("reply", "周五换灯泡。");
        let refused = form.send().is(422).form_ending("/sort");
        assert_eq!(row(town, need.code), need);
        let saved = refused.set("outcome", "do").send().is(303).follow().ok().says("已答复");
        assert_eq!(row(town, need.code).reply.as_deref(), Some("周五换灯泡。"));
        assert!(!saved.open("/work").location().contains(&need.id.to_string()));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_empty_desk_names_the_next_step_of_setting_up() {
    on_both(|town| {
        let township = town.staff(StaffRole::Township, town.township);
        township
            .get("/work")
            .ok()
            .open("/duty-phones")
            .ok()
            .form("/duty-phones")
            .set("phone", "13900000003")
            .send()
            .is(303);
        township.get("/work").ok().says("竹溪村还没有人任职").open("/standings").ok();
        let clerk = committee(town);
        township.get("/work").ok().hides("竹溪村还没有人任职");
        clerk.get("/work").ok().open("/roll/import").ok();
        town.household(town.hamlet, "南巷1号");
        clerk.get("/work").ok().open("/p/{code}/start").ok().form_ending("/start").tick("no_book", "1").send().is(303);
        clerk
            .get("/work")
            .ok()
            .open("/places/phone")
            .ok()
            .form("/places/phone")
            .set("office", "0715-6300000")
            .send()
            .is(303);
        clerk
            .get("/work")
            .ok()
            .open("/duty-phones")
            .ok()
            .form("/duty-phones")
            .set("phone", "13900001234")
            .send()
            .is(303);
        clerk.get("/work").ok().open("/p/{code}/leaflet").ok().says("0715-6300000").leads("/p/429990101201");
    });
}

#[test]
fn search_finds_the_help_for_everyday_words() {
    on_both(|town| {
        for (query, answer) in [("投诉", "乡镇"), ("我要举报", "乡镇"), ("报修", "设施")] {
            let found = town.visitor().get("/help").ok().form("/search").set("q", query).send().ok();
            found.hides("href=\"/complaints").open("/help/{task}").ok().says(answer);
        }
    });
}

#[test]
fn the_manual_names_real_pages_and_covers_every_menu_entry() {
    let pages = web::manual::list_pages();
    for page in pages {
        for named in &page.routes {
            assert!(ROUTES.iter().any(|route| route.path == named), "{}: {named}", page.slug);
        }
    }
    let files = std::fs::read_dir("../../docs/manual").unwrap().filter(|file| file.as_ref().unwrap().path().is_file());
    assert_eq!(pages.len() + 1, files.count(), "a page lacks its front matter, or its line in README.md");
    for entry in MenuEntry::ALL {
        assert!(pages.iter().any(|page| page.entries.contains(entry)), "{entry:?}");
    }
}

#[test]
fn one_form_triages_several_needs_and_leaves_out_dangers_and_accusations() {
    on_both(|town| {
        let clerk = committee(town);
        let raise = |words| row(town, code_of(&filled(&town.visitor(), words, "").send().is(303)));
        let needs = ["村口的路灯不亮", "西巷的水沟堵了", "东头的路面破了", "柳主任不办事", "电线冒火花"].map(raise);
        let form = clerk.get("/needs/sort").ok().hides("不办事").hides("冒火花").form("/needs/sort");
        form.send().is(422).shows("needs-batch-none-chosen");
        let field = |name: &str, n: usize| format!("{name}-{}", needs[n].id.uuid().as_u128());
        let form = form.set(&field("sorting", 0), "at_once").set(&field("sorting", 1), "at_once");
        form.clone().set(&field("title", 1), "不交钱的罚款一百元").send().is(422);
        assert_eq!(row(town, needs[0].code), needs[0]);
        form.set(&field("title", 2), "不交钱的罚款一百元")
            .send()
            .is(303)
            .follow()
            .ok()
            .says("东头的路面破了")
            .hides("水沟堵了");
        town.visitor().get("/p/429990101201/matters").ok().says("村口的路灯不亮").says("西巷的水沟堵了");
        clerk.get("/work?tab=all&section=matters").ok().says("水沟堵了");
        clerk.get("/work?tab=all&section=money").ok().hides("水沟堵了");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn seals_are_tabs_help_opens_beside_a_page_and_a_newcomer_reads_what_the_site_is() {
    on_both(|town| {
        let (clerk, passed) = crate::project::resolved(town);
        let visitor = town.visitor();
        let matter = visitor.get(&format!("/m/{}", passed.number)).ok().shows("place-intro");
        matter
            .open("/m/{number}/stages/{stage}")
            .ok()
            .says("会上定的：")
            .choose("stage-evaluate")
            .ok()
            .omits("matter-outcome-decided");
        visitor.get("/p/429990101201").ok();
        visitor.get(&matter.path).ok().omits("place-intro");
        clerk
            .get("/work")
            .ok()
            .choose("menu-entry-frame")
            .ok()
            .shows("help-more")
            .open("/work")
            .ok()
            .omits("help-more");
    });
}

#[test]
fn a_suggested_title_keeps_its_subject_and_names_nobody() {
    on_both(|town| {
        for (words, title) in [
            ("垃圾桶满了，没有人来收", "垃圾桶满了"),
            ("喂，我是李四。村口那盏路灯，晚上不亮，很黑", "村口那盏路灯，晚上不亮"),
            ("我家门口的灯，冬天看不见", ""),
        ] {
            let need = row(town, code_of(&filled(&town.visitor(), words, "").send().is(303)));
            assert_eq!(
                committee(town).get(&format!("/needs/{}", need.id)).form_ending("/sort").value("title"),
                Some(title)
            );
        }
    });
}

#[test]
fn an_address_with_two_slashes_leads_to_its_page_and_never_to_another_host() {
    let town = crate::town::Town::on_sqlite();
    let visitor = town.visitor();

    assert_eq!(visitor.get("//help?at=429990101201").is(303).location(), "/help?at=429990101201");
    assert_eq!(visitor.get("///\\example.org/").is(303).location(), "/");
}
