//! A matter with two resolutions goes back to a meeting only when neither stands. A recount and an objection have the same effect.

use crate::page::Visitor;
use crate::passed::Passed;
use crate::resolution::{object, plan, post, resolve, resolved_and_posted, sweep};
use crate::town::{Town, on_both};
use civic::decide::topic::TopicState;
use civic::lifecycle::matter::DecisionStageState;

struct Posted {
    passed: Passed,
    resolution: String,
    posting: String,
}

fn two(town: &Town) -> (Visitor, Posted, Posted) {
    let (who, passed, resolution, posting) = resolved_and_posted(town);
    let first = Posted { passed, resolution, posting };
    let passed = town.passed_too(&first.passed);
    let resolution = resolve(&who, &passed);
    let posting = post(&who, &resolution, "2026-04-13");
    (who, first, Posted { passed, resolution, posting })
}

fn uphold(town: &Town, who: &Visitor, one: &Posted) {
    object(&town.visitor(), &one.posting, "没有通知东头的人").is(303);
    let page = who.get(&one.posting).ok().click("去答复").ok();
    let form = page.forms().into_iter().find(|form| form.action.starts_with("/objections/")).unwrap();
    form.set("outcome", "to_meeting").set("answer", "通知确实漏了，再开一次会。").send().is(303);
}

fn recount(town: &Town, _: &Visitor, one: &Posted) {
    town.recounted(&one.passed, 10, "数错了");
}

#[test]
fn the_matter_goes_back_when_the_second_resolution_falls_and_not_before() {
    let ways: [fn(&Town, &Visitor, &Posted); 2] = [uphold, recount];
    for (first_falls, second_falls) in ways.into_iter().flat_map(|first| ways.map(|second| (first, second))) {
        on_both(|town| {
            let (who, first, second) = two(town);
            let id = first.passed.matter;
            let states = || {
                (plan(town, &first.passed), town.read(move |tx| store::decide::topic::list_by_matter(tx, id))[0].state)
            };
            first_falls(town, &who, &first);
            assert_eq!(states(), (DecisionStageState::Posted, TopicState::Decided));
            second_falls(town, &who, &second);
            assert_eq!(states(), (DecisionStageState::Deliberated, TopicState::Open));
            assert_eq!(town.verify().problems, []);
        });
    }
}

#[test]
fn no_page_vouches_for_an_overturned_resolution() {
    for (overturn, label) in [(uphold as fn(&Town, &Visitor, &Posted), "要重新议"), (recount, "作废")] {
        on_both(|town| {
            let (who, passed, resolution, posting) = resolved_and_posted(town);
            let one = Posted { passed, resolution, posting };
            let pages = [
                one.resolution.clone(),
                one.posting.clone(),
                format!("{}/print", one.posting),
                format!("/m/{}", one.passed.number),
            ];
            let check_api = |overturned: bool| {
                for path in ["/api/v1/resolutions".to_owned(), one.resolution.replace("/r/", "/api/v1/resolutions/")] {
                    let json = String::from_utf8(who.get(&path).bytes).unwrap();
                    assert!(json.contains(&format!("\"overturned\":{overturned}")), "{json}");
                }
            };
            check_api(false);
            who.get("/resolutions").ok().hides(label);
            overturn(town, &who, &one);
            check_api(true);
            who.get("/resolutions").ok().says(label);
            for path in pages {
                who.get(&path).ok().says("这一页留着").hides("照样有效").hides("有意见请在").hides("起算");
            }
            who.get("/postings").ok().says("作废");
            let words =
                town.read(|tx| tx.fetch_one::<(String,)>("SELECT text FROM resolution WHERE county_id = $1", &[])).0;
            let query: String = words.bytes().map(|byte| format!("%{byte:02X}")).collect();
            who.get(&format!("/search?q={query}")).ok().says("作废");
            assert_eq!(town.verify().problems, []);
        });
    }
}

#[test]
fn a_later_answer_cannot_say_that_an_overturned_resolution_stays() {
    on_both(|town| {
        let (who, first, _) = two(town);
        object(&town.visitor(), &first.posting, "钱数也不对").is(303);
        uphold(town, &who, &first);
        let forms = who.get(&first.posting).ok().hides("有异议，").click("去答复").ok().forms();
        let form = forms
            .into_iter()
            .find(|form| form.action.starts_with("/objections/"))
            .unwrap()
            .set("answer", "开会时一起说。");
        form.clone().set("outcome", "stays").send().is(422).says("已经不算数了");
        form.set("outcome", "to_meeting").send().is(303);
    });
}

#[test]
fn the_standing_resolution_is_disclosed_and_no_project_rests_on_the_fallen_one() {
    on_both(|town| {
        let (who, first, second) = two(town);
        uphold(town, &who, &first);
        town.at("2026-04-29 9:00");
        assert_eq!(sweep(town), 1);
        let page = who.get(&format!("/m/{}/project", first.passed.number)).ok();
        let form = crate::project::road(crate::project::said(page.form_ending("/project")), "青农财〔2026〕15号");
        form.clone().forge("resolution", first.resolution.trim_start_matches("/r/")).send().is(422);
        form.set("resolution", second.resolution.trim_start_matches("/r/")).send().is(303);
    });
}

#[test]
fn one_form_resolves_certifies_and_posts_all_motions_of_a_meeting_or_none() {
    on_both(|town| {
        let (who, meeting, number) = crate::room::opened(town, 12);
        crate::room::come(&who, &meeting, 10);
        for words in ["修西巷的路", "装两盏路灯"] {
            let forms = who.get(&format!("{meeting}/motions")).ok().forms();
            forms
                .into_iter()
                .rfind(|form| form.value("ballot_mode").is_some())
                .unwrap()
                .set("text", words)
                .send()
                .is(303);
            let forms = who.get(&format!("{meeting}/motions")).ok().forms();
            let count = forms.into_iter().rfind(|form| form.action.ends_with("/count")).unwrap();
            let count = count.set("in_favour", "9").set("against", "1").set("abstained", "0");
            count.set("teller", "熊家").set("scrutineer", "杜家").send().is(303);
        }
        who.get(&meeting).ok().click("散会").ok().form_ending("/close").send().is(303);
        let parsed = civic::lifecycle::code::PublicNumber::parse(&number).unwrap();
        let matter = town.read(move |tx| store::lifecycle::matter::get_by_number(tx, &parsed)).id;
        let resolutions = || town.read(move |tx| store::decide::resolution::list_by_matter(tx, matter));
        let form = who.get(&meeting).ok().click("写决议、贴公示").ok().form_ending("/resolve");
        form.send().is(422).says("至少给一条");
        let form = form.set("who_acts0", "村委会").set("who_acts1", "理事会").set("hangs_at", "村部公开栏");
        let form = form.upload("photo", "a.jpg", "image/jpeg", &crate::resolution::photo(1));
        for (name, wrong) in [("who_acts1", "村委会，每户交一百元"), ("deadline1", "2020-01-01")] {
            assert!(form.clone().set(name, wrong).send().is(422).html().contains(&format!("href=\"#f-{name}\"")));
            assert_eq!(resolutions().len(), 0);
        }
        form.send().is(303);
        assert_eq!(form.send().is(303).follow().ok().html().matches("/print").count(), 2);
        assert_eq!(resolutions().iter().map(|one| one.scans.len()).collect::<Vec<_>>(), [1, 1]);
        assert!(
            who.get(&format!("/m/{number}"))
                .ok()
                .says("决议贴出来了")
                .html()
                .contains("会上定的：修西巷的路\n装两盏路灯")
        );
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_chosen_option_words_its_motion() {
    on_both(|town| {
        let (who, meeting, _) = crate::room::opened(town, 12);
        crate::room::come(&who, &meeting, 10);
        let form = who.get(&format!("{meeting}/motions")).ok().form_ending("/motions");
        form.clone().set("option", form.values("option")[1]).send().is(303).follow().ok().says("元。谁出钱：");
    });
}
