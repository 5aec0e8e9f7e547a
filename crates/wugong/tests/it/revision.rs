//! Public texts and photos are corrected with history.

use crate::meeting::motion_form;
use crate::page::{Form, Page, Visitor};
use crate::resolution::photo;
use crate::town::{Town, on_both};
use crate::{announcement, harm_pillory, manage, need, project, topic, works};
use civic::intake::need::Need;
use civic::people::standing::StaffRole;

/// The history of a page, as its writer reaches it.
fn history(who: &Visitor, page: &str) -> Page {
    let page = who.get(page).ok();
    // A diary's notes have links of their own, above that of the frame.
    who.get(page.links("前后对照").first().or(page.links("去更正").first()).unwrap()).ok()
}

pub fn correction(who: &Visitor, page: &str, item: &str) -> Form {
    history(who, page).click(item).ok().form_ending("/correct").set("reason", "抄错了")
}

pub fn open_edit_form(who: &Visitor, page: &str) -> Form {
    history(who, page).open("/history/{kind}/{key}/edit").ok().form_ending("/edit").set("reason", "抄错了")
}

/// The name of the first field whose label or value holds `words`.
#[track_caller]
pub fn name_field(form: &Form, words: &str) -> String {
    let html = form.page.html();
    let read_label = |name: &str| {
        let (_, rest) = html.split_once(&format!("<label for=\"f-{name}\">"))?;
        rest.split("</label>").next()
    };
    let is_meant =
        |name: &&str| [read_label(name), form.value(name)].into_iter().flatten().any(|text| text.contains(words));

    form.asks()
        .into_iter()
        .find(is_meant)
        .unwrap_or_else(|| panic!("no field {words}: {}", form.page.text()))
        .to_owned()
}

/// The form 修改 of a page, with one field changed.
#[track_caller]
pub fn edit(who: &Visitor, page: &str, field: &str, value: &str) -> Form {
    let form = open_edit_form(who, page);
    let name = name_field(&form, field);
    form.set(&name, value)
}

/// An answered need: the committee, the need and its matter's page.
fn answered(town: &Town) -> (Visitor, Need, String) {
    let who = town.staff(StaffRole::Committee, town.village);
    let one = need::row(town, need::code_of(&need::filled(&town.visitor(), "沟堵了", "村口").send()));
    crate::need_work::promise_work(&who, &one, "石桥清淤", "桥下的沟堵了。", "下周去清。").is(303);
    let id = one.matter;
    (who, one, format!("/m/{}", town.read(move |tx| tx.get(id)).number.unwrap()))
}

/// Corrects each of the `texts` that a page offers, and finds it on the page and in the history.
fn correct_all(town: &Town, who: &Visitor, page: &str, texts: usize) {
    town.visitor().get(page).ok().omits("revision-link-read").omits("revision-link-write");
    let opened = open_edit_form(who, page);
    let names: Vec<_> =
        opened.typed().into_iter().filter(|name| !name.starts_with("value_") && *name != "reason").collect();
    assert!(names.len() >= texts, "{page}: {}", names.len());
    for (n, name) in names.into_iter().enumerate() {
        let mark = format!("Q{n}Q");
        let form = open_edit_form(who, page).set(name, &mark);
        assert_eq!(form.send().is(303).location(), form.send().is(303).location());
        let read = town.visitor().get(page).ok();
        // Only the dossier says whom a topic affects.
        assert!(
            read.text().contains(&mark) || form.page.html().contains(&format!("{name}\">议题：涉及范围")),
            "{page} lacks {mark}"
        );
        let shown = read.open("/history/{kind}/{key}").ok().says("抄错了").omits("revision-choose");
        let count = |after: String| shown.html().matches(&after).count();
        assert_eq!(count(format!("<ins>{mark}</ins>")) + count(format!("→ {mark}")), 1, "{page}");
    }
    assert_eq!(town.verify().problems, []);
}

#[test]
fn every_text_of_a_matter_and_a_talk_is_corrected() {
    on_both(|town| {
        let (who, one, page) = answered(town);
        topic::make_topic(&who, &page[3..]);
        assert!(!history(&who, &page).html().contains(&one.id.to_string()));
        correct_all(town, &who, &page, 16);
        correct_all(town, &who, &topic::hold_talk(&who, &page[3..]), 2);
        for title in ["一", "二", "三"] {
            edit(&who, &page, "事项：标题", title).send().is(303);
        }
        history(&town.staff(StaffRole::Committee, town.village), &page)
            .hides("石桥清淤")
            .open("/history/{kind}/{key}")
            .says("石桥清淤");
    });
}

#[test]
fn every_text_of_a_project_a_diary_an_announcement_and_a_facility_is_corrected() {
    on_both(|town| {
        let notice = announcement::announce(&town.staff(StaffRole::Committee, town.village), "429990101201", "停水");
        let (who, _, project) = project::building(town);
        works::laid(town, &project);
        for (page, texts) in [(format!("{project}/works"), 1), (project, 6), (notice, 1), (manage::old(town).1, 7)] {
            correct_all(town, &who, &page, texts);
        }
    });
}

#[test]
fn search_follows_a_correction_and_a_bad_one_is_refused() {
    on_both(|town| {
        let (who, _, page) = answered(town);
        let form = || open_edit_form(&who, &page);
        let title = &name_field(&form(), "事项：标题");
        form().send().is(422).shows("refusal-revision-same");
        let wrong = form()
            .set(title, &"桥".repeat(41))
            .set("reason", "")
            .send()
            .is(422)
            .says("最多40个字")
            .says("请填写这一项");
        assert_eq!(wrong.form_ending("/edit").value(title).unwrap(), "桥".repeat(41));
        form().set(title, "打13700002222").send().is(422);
        form().set(title, "涵洞").set("reason", "打13700002222").send().is(422);
        for other in
            [town.staff(StaffRole::Facilitator, town.village), town.staff(StaffRole::Committee, town.village_2)]
        {
            other.get(&form().action).is(403);
        }
        history(&who, &page).shows("revision-none");
        form().set(title, "涵洞疏通").send().follow().shows("revision-done");
        town.visitor().get("/search?q=涵洞").ok().says("疏通");
        assert!(!town.visitor().get("/search?q=石桥").ok().html().contains(&page));
    });
}

#[test]
fn the_history_masks_names_can_be_taken_down_and_goes_with_an_erasure() {
    on_both(|town| {
        let (who, one, page) = answered(town);
        edit(&who, &page, "事项：标题", "涵洞疏通").send().is(303);
        harm_pillory::request(&town.visitor(), &history(&who, &page).path, "石桥清淤");
        harm_pillory::grant(&town.staff(StaffRole::Township, town.township));
        history(&who, &page).says("此句已撤下").hides("石桥");

        // The name passed the check, because its bearer came onto the roll later.
        let notice = announcement::announce(&who, "429990101201", "葛长山门口停水");
        town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "葛长山");
        edit(&who, &notice, "通知：", "西巷停水").send().follow().says("门口").hides("长山");

        edit(&who, &page, "反映：公开的内容", "Q").send().follow().says("桥下的沟堵了");
        let id = one.id;
        town.deed(move |deed| {
            let one = deed.get(id)?;
            store::people::erasure::erase_need(deed, &one)
        });
        history(&who, &page).shows("revision-erased");
        assert_eq!((town.tables_with("桥下的沟堵了"), town.verify().problems), (vec![], vec![]));
    });
}

#[test]
fn the_forms_of_topics_and_facilities_write_history_too() {
    on_both(|town| {
        let (who, number) = crate::meeting::topic(town);
        who.get(&format!("/m/{number}/prepare")).form_ending("/topic").set("affected", "Q").send().is(303);
        town.visitor().get(&format!("/history/matter/{number}")).says("西巷两边的人家");
        let (who, facility) = manage::old(town);
        who.get(&format!("{facility}/edit")).form_ending("/edit").set("spot", "Q").send().is(303);
        town.visitor().get(&facility).open("/history/{kind}/{key}").says("设施：地点");
    });
}

#[test]
fn wording_that_went_to_a_vote_stays() {
    on_both(|town| {
        crate::meeting::lane(town, 3);
        let (who, number) = crate::meeting::topic(town);
        let page = format!("/m/{number}");
        let early = ["议题：议题名称", topic::OPTIONS[0][0]].map(|item| edit(&who, &page, item, "Q"));
        let called = crate::meeting::call_form(&who, &number, "2026-04-01", "2026-04-05").tick("on_paper", "1").send();
        let meeting = crate::meeting::address(&called);
        who.get(&format!("{meeting}/roll"))
            .form_ending("/open")
            .set("chair", "组长")
            .set("recorder", "会计")
            .send()
            .is(303);
        let parsed = civic::lifecycle::code::PublicNumber::parse(&number).unwrap();
        let options = town.read(move |tx| {
            let id = store::lifecycle::matter::get_by_number(tx, &parsed)?.id;
            store::decide::option::list_by_matter(tx, id)
        });
        let topic = who.get(&format!("{page}/prepare")).form_ending("/topic");
        let put = motion_form(&who, &meeting, "construction");
        put.set("option", &options[0].id.to_string()).set("text", "照第一种办法修").send().is(303);
        for form in early {
            form.send().is(422).shows("obstacle-voted");
        }
        who.get(&format!("{page}/prepare")).shows("refusal-revision-voted");
        topic.set("title", "Q").send().is(422).shows("refusal-revision-voted");
        let locked =
            history(&who, &page).shows("revision-none").open("/history/{kind}/{key}/edit").shows("obstacle-voted");
        assert!(locked.form_ending("/edit").sent().iter().all(|(_, value)| *value != topic::OPTIONS[0][0]));
    });
}

#[test]
fn a_photo_is_replaced_or_withdrawn_and_then_no_longer_served() {
    on_both(|town| {
        let (who, _, project) = project::building(town);
        let (note, facility) = (works::laid(town, &project), manage::old(town).1);
        let add = who.get(&format!("{facility}/edit")).form_ending("/photos");
        add.upload("photo", "a.jpg", "image/jpeg", &photo(1)).send().is(303);
        for (page, owner) in [(format!("{project}/works"), note), (facility.clone(), facility)] {
            let (form, served) =
                (|| correction(&who, &page, "第1张照片"), || town.visitor().get(&format!("{owner}/photo/1")));
            let old = served().ok().bytes;
            form().send().is(422);
            form().set("how", "replaced").send().is(422);
            form().set("how", "replaced").upload("photo", "b.jpg", "image/jpeg", &photo(5)).send().is(303);
            assert_ne!(served().ok().bytes, old);
            let withdraw = form().set("how", "withdrawn");
            withdraw.send().is(303);
            withdraw.send().follow().shows("revision-kind-replaced").shows("revision-kind-withdrawn");
            served().is(404);
        }
        assert_eq!(
            town.read(|tx| tx.fetch_number("SELECT COUNT(*) FROM file WHERE county_id = $1 AND kind = 'photo'", &[])),
            0
        );
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_log_of_erasures_withdraws_a_restored_photo_again() {
    on_both(|town| {
        let (who, _, project) = project::building(town);
        let note = works::laid(town, &project);
        let form = correction(&who, &format!("{project}/works"), "第1张照片");
        let log = town.data.join("photo.log");
        std::fs::write(
            &log,
            format!("{} {}\n", town.county, serde_json::json!({ "accounts": [], "photo": form.value("item") })),
        )
        .unwrap();
        let replay = || wugong::erase_again::replay_erasures(&town.db, &log).ok().map(|done| done.erased);
        assert_eq!((replay(), replay()), (Some(1), Some(0)));
        town.visitor().get(&format!("{note}/photo/1")).is(404);
    });
}

#[test]
fn a_promise_follows_its_matters_corrected_title_and_its_report_is_corrected() {
    on_both(|town| {
        let (who, page) = (town.staff(StaffRole::Committee, town.village), crate::promise::late(town));
        crate::promise::done(&who, &page).upload("photo", "a.jpg", "image/jpeg", &photo(3)).send().is(303);
        correct_all(town, &who, &page, 1);
        correction(&who, &page, "第1张照片").set("how", "withdrawn").send().is(303);
        who.get(&format!("{page}/photo")).is(404);
        edit(&who, &who.get(&page).links("巷口的坑")[0], "标题", "西巷口的坑").send().is(303);
        town.visitor().get(&page).says("西巷口的坑").hides("两车");
        assert!(town.visitor().get(&format!("/api/v1{page}")).ok().html().contains(r#""what":"西巷口的坑""#));
        assert_eq!(town.verify().problems, []);
    });
}
