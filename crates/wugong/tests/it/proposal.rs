//! Residents' proposals and petitions, which a village cannot bury.

use crate::meeting::{motion_form, open_call};
use crate::page::{Form, Visitor};
use crate::resolution::committee;
use crate::survey::{households, ids, settle};
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;

pub fn proposal_form(who: &Visitor, query: &str, title: &str) -> Form {
    let form = who.get(&format!("/ideas/new{query}")).ok().form("/ideas/new");
    form.clone().set("at", form.values("at").last().unwrap()).set("title", title).set("words", "每年收了多少，贴出来。")
}

fn review_form(who: &Visitor) -> Form {
    who.get("/work?kind=proposal_review").ok().open("/ideas/{id}/review").ok().form_ending("/review")
}

/// Sends a proposal and lets the supervision committee show it. Returns its slip and its page.
pub fn shown(town: &Town, form: &Form) -> (String, String) {
    let slip = form.send().is(303).location().to_owned();
    (
        slip,
        review_form(&town.staff(StaffRole::Supervision, town.village))
            .set("find", "show")
            .send()
            .is(303)
            .location()
            .to_owned(),
    )
}

pub fn pass_night(town: &Town) {
    town.at(&format!("{} 1:00", town.today().plus_days(1)));
    wugong::work::Worker::new(town.app.clone()).run_end_of_day_transitions().unwrap();
}

pub fn support(who: &Visitor, page: &str) {
    who.get(page).ok().form_ending("/support").send().is(303);
}

#[test]
fn a_backed_proposal_becomes_an_option_that_the_committee_cannot_withdraw() {
    on_both(|town| {
        let (people, staff, anybody) = (households(town, 10), committee(town), town.visitor());
        settle(town, 45);
        let (slip, page) = shown(town, &proposal_form(&people[0], "", "公开水塘承包款"));
        let need = format!("/needs/{}", ids(town, "SELECT need_id FROM idea WHERE county_id = $1")[0]);
        staff.get(&need).ok().hides("柳春1").offers_no("/hand-over");
        staff
            .force(&format!("{need}/hand-over"), &[("sorting", "mediation"), ("referred_to", "调解委员会")])
            .shows("proposal-stays");
        crate::need_work::take_up(
            &staff,
            &crate::need::row(town, civic::lifecycle::code::ReceiptCode::parse(&slip[3..15]).unwrap()),
            "感谢村委会",
            "承包款不必公布",
        )
        .is(422)
        .says("照抄");
        assert_eq!(staff.get(&need).form_ending("/sort").value("title"), Some("公开水塘承包款"));
        let (csrf, other) = (staff.csrf(), town.public_matter(town.hamlet, "修广播"));
        for step in ["merge", "pass"] {
            let (path, key) = (format!("{need}/{step}"), town.id::<()>().to_string());
            assert!(!staff.get(&need).html().contains(&path));
            staff
                .post(&path, &[("form", &key), ("csrf", &csrf), ("number", &other), ("desk", "township")])
                .shows("proposal-stays");
        }
        people[..4].iter().for_each(|who| support(who, &page));
        pass_night(town);
        people[4..9].iter().for_each(|who| support(who, &page));
        crate::resolution::sweep(town);
        anybody.get(&page).ok().shows("proposal-few-option").says("支持满10户");
        let stranger =
            town.resident(town.villager(town.village_2, town.household(town.village_2, "外村1号"), "石大山"));
        stranger.post(&format!("{page}/support"), &[("csrf", &stranger.csrf())]).is(403);
        pass_night(town);
        anybody.get(&page).ok().says("至少5户").omits("proposal-backed-option");
        support(&people[9], &page);
        pass_night(town);
        people[9].get(&page).form_ending("/support").press("back", "1").is(303);
        pass_night(town);
        anybody.get(&page).ok().says("至少5户").says("4月30日前把它列为方案");
        open_call(&staff, &town.public_matter(town.village, "修桥")).shows("proposal-missing");
        let form =
            staff.get("/work?kind=proposal_take_up").click("公开水塘承包款").form_ending("/option").set("cost", "0");
        let options = ["benefits", "pays", "upkeep", "feasibility"]
            .iter()
            .fold(form, |form, name| form.set(name, "村集体"))
            .send()
            .is(303)
            .follow()
            .shows("option-is-proposed")
            .omits("proposal-count-option");
        let twin =
            staff.get(&options.path.replace("options", "prepare")).omits("option-withdraw").form_ending("/option");
        twin.set("option_title", "公开水塘承包款。").send().is(422).shows("refusal-option-proposal-title");
        let option = ids(town, "SELECT option_id FROM idea WHERE county_id = $1")[0];
        let withdraw = options.path.replace("options", &format!("option/{option}/withdraw"));
        staff
            .post(&withdraw, &[("form", &town.id::<()>().to_string()), ("csrf", &csrf)])
            .shows("refusal-proposal-backed");
        staff
            .get(&options.path.replace("options", "prepare"))
            .form_ending("/topic")
            .set("title", "不必公开")
            .send()
            .is(422)
            .shows("proposal-not-correctable");
        anybody
            .get(&slip)
            .ok()
            .shows("proposal-show")
            .omits("proposal-pass")
            .says("已经列为方案")
            .omits("idea-slip-raised");
        let (_, variant) = shown(
            town,
            &proposal_form(&people[1], &page.replace("/ideas/", "?varies="), "每季度公开一次")
                .set("words", "每季度贴一次。"),
        );
        anybody.get(&variant).shows("proposal-few-option").says("公开水塘承包款");
        anybody.get(&page).says("每季度公开一次");
        town.at("2026-10-09 9:00");
        pass_night(town);
        assert!(ids(town, "SELECT id FROM idea_support WHERE county_id = $1").is_empty());
        pass_night(town);
        anybody.get(&page).ok().says("至少5户");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn only_the_township_declines_and_the_author_appeals_once() {
    on_both(|town| {
        let (author, anybody) = (households(town, 1).remove(0), town.visitor());
        town.villager(town.hamlet, town.household(town.hamlet, "北巷1号"), "喻红霞");
        let form = || proposal_form(&author, "", "公开水塘承包款");
        form().set("words", &"长".repeat(301)).send().is(422);

        form().set("words", "村主任不公开").tick("named", "1").send().is(422).shows("proposal-names-staff");
        form().set("words", "村主任不公开").send().is(422).open("/need?door=staff").ok();
        let slip = form().set("words", "喻红霞包的塘").send().is(303).location().to_owned();
        let (supervision, township) =
            (town.staff(StaffRole::Supervision, town.village), town.staff(StaffRole::Township, town.township));
        let review = review_form(&supervision);
        review.clone().forge("find", "person").send().is(403);
        review.clone().forge("find", "show").send().is(422);
        anybody.get(review.action.trim_end_matches("/review")).is(404);
        town.at("2026-04-17 9:00");
        assert!(!township.get("/work").html().contains(&review.action));
        town.at("2026-04-18 9:00");
        anybody.get("/ideas?at=429990101201").says("1条等着公开").hides("承包款");
        let decline = township.get("/work").open("/ideas/{id}/review").form_ending("/review");
        decline.clone().set("find", "twice").send().is(422).shows("refusal-proposal-no-twin");
        decline.set("find", "person").send().is(303);
        anybody.get(&slip).shows("statement-fault-person").form_ending("/appeal").send().is(303);
        township.get(&review.action).shows("refusal-proposal-level");
        review_form(&town.staff(StaffRole::County, town.root)).set("find", "person").send().is(303);
        anybody.get(&slip).shows("proposal-declined").omits("proposal-appeal");
        let forms = [(); 3].map(|()| form().set("title", "停发招待费"));
        assert_eq!(forms.map(|form| form.send().status.as_u16()), [303, 303, 422]);
        assert!(
            author
                .get("/ideas/new")
                .shows("proposal-enough-today")
                .forms()
                .iter()
                .all(|form| form.action != "/ideas/new")
        );
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_checked_petition_obliges_the_committee_which_sees_only_the_number() {
    on_both(|town| {
        let (people, staff, township) =
            (households(town, 3), committee(town), town.staff(StaffRole::Township, town.township));
        settle(town, 15);
        let (_, page) = shown(town, &proposal_form(&people[0], "?kind=petition", "水塘重新发包"));
        let list = format!("{page}/signatures");
        support(&people[0], &page);
        pass_night(town);
        township.get(&list).is(303);
        people[1..].iter().for_each(|who| support(who, &page));
        pass_night(town);
        staff.get(&list).is(403);
        let count_accesses = || {
            crate::opening::write_down(town);
            town.read(|tx| tx.fetch_number("SELECT COUNT(*) FROM opening WHERE county_id = $1", &[]))
        };
        let before = count_accesses();
        let check = township.get(&list).ok().says("柳春2").form(&list);
        assert_eq!(count_accesses(), before + 1);
        check.clone().tick("struck", check.boxes()[0].1).send().is(303);
        assert!(ids(town, "SELECT id FROM idea_support WHERE county_id = $1").is_empty());
        staff.get(&page).says("18名成年村民里，2人联名").says("去掉了1个").hides("柳春");
        let call = staff
            .get("/work?kind=petition_convene")
            .click("水塘重新发包")
            .form_ending("/option")
            .send()
            .is(303)
            .follow();
        let question = call.form_ending("/body").set("affair", "other").set("reason", "只议要不要请成员大会再议");
        let call = question.send().is(303).follow();
        let form = call
            .form("/meetings/new")
            .set("mode", "villagers_assembly.person")
            .set("convener", "villagers_committee")
            .set("notice_on", "2026-04-14")
            .set("held_on", "2026-04-28")
            .set("minute", "19:30")
            .set("venue", "村部");
        assert_eq!(form.value("petition_asked"), Some("2"));
        let far = form.clone().set("held_on", "2026-12-20").send().is(303);
        town.visitor().get(&page).says("应在");
        town.visitor().get(&format!("{}/notice", crate::meeting::address(&far))).says("2位村民联名");
        form.in_second_tab(town).send().is(303);
        town.visitor().get(&page).shows("petition-called").omits("proposal-backed-petition");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_meeting_votes_on_the_proposers_own_words() {
    on_both(|town| {
        let (staff, meeting, number) = crate::room::opened(town, 6);
        let (slip, page) =
            shown(town, &proposal_form(&households(town, 1)[0], &format!("?about={number}"), "先修排水沟"));
        let form = staff.get(&format!("{page}/option")).form_ending("/option").set("cost", "900");
        ["benefits", "pays", "upkeep", "feasibility"]
            .iter()
            .fold(form, |form, name| form.set(name, "村集体"))
            .send()
            .is(303);
        crate::room::come(&staff, &meeting, 6);
        let option = ids(town, "SELECT id FROM topic_option WHERE county_id = $1 AND is_proposed")[0].to_string();
        let motion = motion_form(&staff, &meeting, "construction").set("option", &option);
        motion.clone().set("text", "不修了").send().is(422).shows("proposal-vote-own-words");
        motion
            .set("text", "")
            .send()
            .is(303)
            .follow()
            .says("贴出来。）。村委会估算最多花900元")
            .shows("proposal-motion-verbatim")
            .omits("proposal-motion-typed")
            .hides("谁出钱：村集体");
        crate::room::count_form(&staff, &meeting, ["6", "0", "0"]).send().is(303);
        town.visitor().get(&slip).says("先修排水沟");
        motion_form(&staff, &meeting, "construction").set("text", "村民的提 议：每户交钱").send().is(303);
        town.visitor().get(&meeting).shows("proposal-motion-typed");
    });
}

#[test]
fn a_meeting_that_decides_a_matter_votes_on_its_backed_proposal_too() {
    on_both(|town| {
        let people = households(town, 5);
        let number = crate::meeting::topic(town).1;
        let (slip, page) = shown(town, &proposal_form(&people[0], &format!("?about={number}"), "公开水塘承包款"));
        people.iter().for_each(|who| support(who, &page));
        pass_night(town);
        let staff = committee(town);
        let called = crate::meeting::call_form(&staff, &number, &town.today().to_string(), "2026-04-26").send().is(303);
        let meeting = crate::meeting::address(&called);
        town.visitor().get(&meeting).shows("proposal-missing");
        town.at("2026-04-26 19:30");
        let room = || staff.get(&format!("{meeting}/roll")).ok();
        room().form_ending("/open").set("chair", "葛家老大").set("recorder", "柳会计").send().is(303);
        crate::room::come(&staff, &meeting, 5);
        let close = room().form_ending("/close");
        let motions = staff.get(&format!("{meeting}/motions")).shows("proposal-list-first");
        assert!(motions.forms().iter().all(|form| !form.action.ends_with("/motions")));
        let form = staff.get(&format!("{page}/option")).ok().form_ending("/option").set("cost", "0");
        ["benefits", "pays", "upkeep", "feasibility"]
            .iter()
            .fold(form, |form, name| form.set(name, "村集体"))
            .send()
            .is(303);
        assert_eq!(ids(town, "SELECT id FROM matter WHERE county_id = $1 AND merged_into IS NULL").len(), 1);
        town.visitor().get(&slip).says("已经列为方案").omits_label("adoption-adopted");
        town.visitor().get(&format!("{meeting}/notice")).ok().shows("proposal-unvoted");
        crate::room::motion(&staff, &meeting);
        crate::room::count_form(&staff, &meeting, ["5", "0", "0"]).send().is(303);
        assert!(room().shows("proposal-vote-first").forms().iter().all(|form| !form.action.ends_with("/close")));
        close.send().is(409).shows("proposal-vote-first");
        assert_eq!(town.verify().problems, []);
        let option = ids(town, "SELECT option_id FROM idea WHERE county_id = $1")[0].to_string();
        let form = motion_form(&staff, &meeting, "construction").set("option", &option);
        form.set("ballot_mode", "hands").send().is(303);
        let forms = staff.get(&format!("{meeting}/motions")).forms();
        let form = forms.into_iter().rfind(|form| form.action.ends_with("/count")).unwrap();
        form.set("in_favour", "1")
            .set("against", "4")
            .set("abstained", "0")
            .set("teller", "熊家")
            .set("scrutineer", "杜家")
            .send()
            .is(303);
        room().form_ending("/close").send().is(303);
    });
}

#[test]
fn a_backed_proposal_that_the_committee_ignores_reaches_the_township_and_the_report() {
    on_both(|town| {
        let people = households(town, 5);
        let (_, page) = shown(town, &proposal_form(&people[0], "", "公开水塘承包款"));
        people.iter().for_each(|who| support(who, &page));
        pass_night(town);
        town.staff(StaffRole::Township, town.township).get("/work").hides("公开水塘承包款");
        town.at("2026-05-02 9:00");
        town.staff(StaffRole::Township, town.township).get("/work").click("公开水塘承包款").says("已经过期4天");
        crate::annual_report::report_form(&committee(town)).send().is(303).follow().says("还没办的提议、联名1条");
    });
}

#[test]
fn no_word_refuses_a_critic_and_the_reviewer_masks_private_persons() {
    on_both(|town| {
        let people = households(town, 4);
        town.staff(StaffRole::Committee, town.village);
        let home = town.household(town.hamlet, "西巷3号");
        for name in ["柳建平", "柳村官"] {
            town.villager(town.hamlet, home, name);
        }
        let propose = |at: usize, words: &str| {
            let form = proposal_form(&people[at], "", "请改一改").set("words", words);
            let names_staff = words.contains("柳村官");
            if names_staff { form.send().is(422).form(&form.action).tick("anyway", "1") } else { form }
        };

        for (at, words) in
            ["柳村官乱罚款，应该把钱退给大家", "卫生评比搞红黑榜伤人，建议取消", "村里说不交钱就停水，这样做合法吗"]
                .into_iter()
                .enumerate()
        {
            town.visitor().get(&shown(town, &propose(at, words)).1).ok().says(words);
        }

        propose(3, "柳建平被罚款，低保金也被扣了，电话13900001234").send().is(303);
        let review = review_form(&town.staff(StaffRole::Supervision, town.village));
        assert!(review.page.text().contains("请留意“柳建平”") && !review.values("find").contains(&"show"));
        review.clone().forge("find", "show").send().is(422);
        review.set("find", "mask").send().is(303).follow().says("柳某被罚款").hides("13900001234");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn withdrawing_a_shown_proposal_takes_down_its_words_and_its_support() {
    on_both(|town| {
        let (people, anybody) = (households(town, 5), town.visitor());
        settle(town, 45);
        let (slip, page) = shown(town, &proposal_form(&people[0], "", "巷口装反光镜"));
        people.iter().for_each(|who| support(who, &page));
        pass_night(town);
        committee(town).get("/work?kind=proposal_take_up").ok().says("巷口装反光镜");

        let withdrawal = anybody.get(&slip).ok().form_ending("/withdraw").tick("sure", "1");
        withdrawal.send().is(303).follow().shows("need-withdrawn").omits("proposal-is-shown");
        pass_night(town);

        anybody.get(&page).is(404);
        anybody.get("/ideas?at=429990101201").ok().hides("反光镜");
        committee(town).get("/work").ok().hides("反光镜");
        assert!(ids(town, "SELECT id FROM idea_support WHERE county_id = $1").is_empty());
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_answer_before_the_review_publishes_no_word_of_a_proposal() {
    on_both(|town| {
        let (author, anybody) = (households(town, 1).remove(0), town.visitor());
        proposal_form(&author, "", "把懒汉的鸡赶走").send().is(303);
        let need = format!("/needs/{}", ids(town, "SELECT need_id FROM idea WHERE county_id = $1")[0]);

        let answer = committee(town).get(&need).ok().form_ending("/sort").set("outcome", "discuss");
        let answer = answer.set("reply", "下次屋场会商量。").tick("category", "other");
        answer.clone().set("title", "把懒汉的鸡赶走").send().is(422).shows("proposal-unreviewed");
        answer.clone().set("public_text", "每年收了多少，贴出来。").send().is(422).shows("proposal-unreviewed");
        answer.send().is(303);
        anybody.get("/m/ZX-2026-001").ok().says("一条村民提议").hides("懒汉").hides("贴出来");

        review_form(&town.staff(StaffRole::Supervision, town.village)).set("find", "show").send().is(303);
        anybody.get("/m/ZX-2026-001").ok().says("把懒汉的鸡赶走").omits("proposal-list-first");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_refused_proposal_shows_the_reason_and_its_matter() {
    on_both(|town| {
        let people = households(town, 1);
        let (slip, page) = shown(town, &proposal_form(&people[0], "", "塘边栽树"));
        let need = crate::need::row(town, civic::lifecycle::code::ReceiptCode::parse(&slip[3..15]).unwrap());

        let form = crate::need_work::outcome_form(&committee(town), &need).set("outcome", "refused");
        assert_eq!(form.values("outcome"), ["do", "discuss", "refused"]);
        form.set("reply", "树根会把坎撑裂").send().is(303);
        town.visitor().get(&page).ok().says("树根会把坎撑裂").open("/m/{number}").ok().shows("status-declined");
    });
}
