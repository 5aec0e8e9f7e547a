//! A matter with two resolutions goes back to a meeting only when neither stands. A recount and an objection have the same effect.

use crate::meeting::motion_form;
use crate::page::Visitor;
use crate::passed::Passed;
use crate::resolution::{object, plan, post, resolve, resolve_without_sum, resolved_and_posted, sweep};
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
    let page = who.get(&one.posting).ok().open("/objections/{id}").ok();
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
    for (overturn, label) in [(uphold as fn(&Town, &Visitor, &Posted), "待重议"), (recount, "作废")] {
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
                who.get(&path)
                    .ok()
                    .says("本页保留")
                    .omits("resolution-note-recorded")
                    .omits("work-kind-posting_object")
                    .omits("resolution-effective");
            }
            who.get("/postings").ok().shows("resolution-overturned");
            who.get(&format!("{}/answers", one.posting)).ok().shows("resolution-overturned");
            who.get(&format!("{}/object", one.posting)).ok().shows("resolution-overturned");
            let words =
                town.read(|tx| tx.fetch_one::<(String,)>("SELECT text FROM resolution WHERE county_id = $1", &[])).0;
            let query: String = words.bytes().map(|byte| format!("%{byte:02X}")).collect();
            who.get(&format!("/search?q={query}")).ok().shows("resolution-overturned");
            assert_eq!(town.verify().problems, []);
        });
    }
}

#[test]
fn a_later_answer_cannot_say_that_an_overturned_resolution_stays() {
    on_both(|town| {
        let (who, first, _) = two(town);
        object(&town.visitor(), &first.posting, "钱数也不对").is(303);
        let correction = who.get(&format!("{}/correct", first.posting)).ok().form_ending("/correct");
        uphold(town, &who, &first);
        correction.set("reason", "错字").set("substantial", "yes").send().is(422).shows("resolution-note-reopened");
        let forms = who.get(&first.posting).ok().omits("posting-object-until").open("/objections/{id}").ok().forms();
        let form = forms
            .into_iter()
            .find(|form| form.action.starts_with("/objections/"))
            .unwrap()
            .set("answer", "开会时一起说。");

        assert!(!who.get(&form.action).html().contains("value=\"stays\""));
        form.clone().forge("outcome", "stays").send().is(422).shows("resolution-overturned");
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
fn an_award_rests_only_on_the_resolution_that_its_project_cites() {
    for overturn in [uphold as fn(&Town, &Visitor, &Posted), recount] {
        on_both(|town| {
            let (who, passed, resolution, posting) = resolved_and_posted(town);
            let first = Posted { passed, resolution, posting };
            let project =
                crate::project::publish(&who, &crate::project::draft(&who, &first.passed.number, "嘉财农〔2026〕8号"));
            let same_day = resolve(&who, &town.passed_too(&first.passed));
            let award = || who.get(&format!("{project}/award")).ok();
            let count_tasks = || {
                town.read(|tx| {
                    tx.fetch_number("SELECT COUNT(*) FROM wait WHERE county_id = $1 AND noun = 'project'", &[])
                })
            };
            let tasks = count_tasks();
            award().omits("award-requirement-resolution");
            let change = who.get(&project).open("/projects/{id}/change").ok().form_ending("/change");
            overturn(town, &who, &first);
            who.get(&project).ok().omits("project-order-title");
            let cut = change.set("reason", "改短了").set("approved_by", "村委会").set("line-1-amount", "1000");
            cut.send().is(422).shows("project-overturned");
            assert!(tasks > 1 && count_tasks() == 1);
            who.get("/work").ok().shows("work-kind-project_decide_again");
            for path in [
                format!("/m/{}", first.passed.number),
                format!("/m/{}/card", first.passed.number),
                format!("{project}/book"),
                format!("{project}/bridge"),
            ] {
                who.get(&path).ok().shows("ground-overturned");
            }
            assert_eq!(town.verify().problems, []);
            who.get(&format!("{project}/pledge")).ok().shows("resolution-overturned");
            let state = || who.get(&project).ok().open("/projects/{id}/state").ok();
            state().shows("resolution-overturned").omits("project-replace");
            town.at("2026-04-25 21:00");
            town.passed_again(&first.passed, town.today(), "西巷的路照修。");
            let form = who.get(&format!("/m/{}/resolve", first.passed.number)).ok().form_ending("/resolve");
            form.set("who_acts", "村委会").set("sum", "").send().is(303);
            state().omits("project-replace");
            town.passed_again(&first.passed, town.today(), "西巷的路照修，最多花1000元。");
            let form = who.get(&format!("/m/{}/resolve", first.passed.number)).ok().form_ending("/resolve");
            let low = form.set("who_acts", "村委会").set("sum", "1000").send().is(303);
            post(&who, &low.location()[..39], "2026-04-25");
            state()
                .form_ending("/resolution")
                .set("resolution", &low.location()[3..39])
                .send()
                .is(422)
                .shows("project-replace-above");
            let later = resolve(&who, &town.passed_again(&first.passed, town.today(), crate::passed::MOTION));
            post(&who, &later, "2026-04-25");
            award().shows("award-requirement-resolution");
            let id = civic::id::ProjectId::parse(project.trim_start_matches("/projects/")).unwrap();
            let (matter, today) = (first.passed.matter, town.today());
            let check_begin = || {
                town.read(move |tx| {
                    Ok(store::build::procedure::load_project_procedure(tx, matter, Some(id))?
                        .check_works_may_begin(&tx.get(id)?, today))
                })
            };
            assert_eq!(check_begin(), Err(civic::build::procedure::ProcedureRefusal::Overturned));
            let raise = who
                .get(&format!("{project}/change"))
                .ok()
                .form_ending("/change")
                .set("reason", "涨价了")
                .set("approved_by", "村委会");
            raise.set("line-1-amount", "160000").send().is(422).shows("resolution-overturned");
            let (form, second_tab) = (state().form_ending("/resolution"), state().form_ending("/resolution"));
            form.send().is(422);
            for wrong in [&same_day, &first.resolution] {
                form.clone().forge("resolution", &wrong[3..]).send().is(422);
            }
            form.set("resolution", &later[3..]).send().is(303).follow().omits("resolution-overturned");
            award().omits("award-requirement-resolution");
            assert_eq!(count_tasks(), tasks);
            who.get(&format!("/m/{}", first.passed.number))
                .ok()
                .omits("matter-now-overturned")
                .omits("matter-next-overturned");
            assert_eq!(check_begin(), Ok(()));
            second_tab.set("resolution", &later[3..]).send().is(422).says("不用换");
            assert_eq!(town.verify().problems, []);
        });
    }
}

#[test]
fn one_form_resolves_certifies_and_posts_all_motions_of_a_meeting_or_none() {
    on_both(|town| {
        let (who, meeting, number) = crate::room::opened(town, 12);
        crate::room::come(&who, &meeting, 10);
        for words in ["修西巷的路", "装两盏路灯"] {
            motion_form(&who, &meeting, "construction").set("text", words).send().is(303);
            let forms = who.get(&format!("{meeting}/motions")).ok().forms();
            let count = forms.into_iter().rfind(|form| form.action.ends_with("/count")).unwrap();
            let count = count.set("in_favour", "9").set("against", "1").set("abstained", "0");
            count.set("teller", "熊家").set("scrutineer", "杜家").send().is(303);
        }
        who.get(&meeting).ok().open("/meetings/{id}/roll").ok().form_ending("/close").send().is(303);
        let parsed = civic::lifecycle::code::PublicNumber::parse(&number).unwrap();
        let matter = town.read(move |tx| store::lifecycle::matter::get_by_number(tx, &parsed)).id;
        let resolutions = || town.read(move |tx| store::decide::resolution::list_by_matter(tx, matter));
        let form = who.get(&meeting).ok().open("/meetings/{id}/resolve").ok().form_ending("/resolve");
        form.send().is(422).shows("resolve-all-empty");
        let form = form.set("who_acts0", "村委会").set("who_acts1", "村委会").set("hangs_at", "村部公开栏");
        let form = form.upload("photo", "a.jpg", "image/jpeg", &crate::resolution::photo(1));
        for (name, wrong) in [("who_acts1", "村委会，每户交一百元"), ("deadline1", "2020-01-01")] {
            assert!(form.clone().forge(name, wrong).send().is(422).html().contains(&format!("href=\"#f-{name}\"")));
            assert_eq!(resolutions().len(), 0);
        }
        form.send().is(303);
        assert_eq!(form.send().is(303).follow().ok().html().matches("/print").count(), 2);
        assert_eq!(resolutions().iter().map(|one| one.scans.len()).collect::<Vec<_>>(), [1, 1]);
        assert!(
            who.get(&format!("/m/{number}"))
                .ok()
                .shows("plan-state-posted")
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
        let form = motion_form(&who, &meeting, "construction");
        form.clone().set("option", form.values("option")[1]).send().is(303).follow().ok().says("元。谁出钱：");
    });
}

#[test]
fn a_later_resolution_follows_a_finished_posting_and_is_posted_in_its_turn() {
    on_both(|town| {
        let (who, first, _) = crate::project::building(town);
        let later = town.passed_again(&first, town.today(), "路边再栽一排树");
        let resolution = resolve_without_sum(&who, &later);
        assert_eq!(plan(town, &first), DecisionStageState::Decided);
        assert_eq!(crate::wind_up::list_tasks(&who, "post").len(), 1);

        post(&who, &resolution, "2026-05-06");
        town.at("2026-05-22 9:00");
        sweep(town);
        assert_eq!(plan(town, &first), DecisionStageState::Disclosed);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_later_resolution_that_falls_before_its_posting_does_not_hold_the_matter_up() {
    on_both(|town| {
        let (who, first, _) = crate::project::building(town);
        let later = town.passed_again(&first, town.today(), "路边再栽一排树");
        resolve_without_sum(&who, &later);

        town.recounted(&later, 10, "数错了");
        sweep(town);
        assert_eq!(plan(town, &first), DecisionStageState::Disclosed);
        assert_eq!(town.verify().problems, []);
    });
}
