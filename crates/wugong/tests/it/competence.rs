//! Which body may decide: the questions, the refusal with its clause on every road, and the authorisation that is given once.
//! `bodies.rs` walks each body through a matter that it may decide.

use crate::bodies::{community, count, open, people, put, step, steps};
use crate::meeting::{address, call_form, motion_form, open_call};
use crate::page::{Form, Page, Visitor};
use crate::room::come;
use crate::town::{Town, on_both};
use civic::decide::competence::{DecidingBodyAnswerRound, DecidingBodyAnswers};
use civic::id::PlaceId;
use civic::people::membership::MembershipKind;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::rules::{DECISION_POWERS_2026_TOML, DecisionSubject, Pack, PackActivation, Rules, RulesError};

const AUTHORISATIONS: &str = "/p/429990101201/authorisations";
const ART_28: &str = "依据：村民委员会组织法第二十八条";
const GROUP: &str = "group_meeting.household";
const GROUP_BY_PERSON: &str = "group_meeting.person";
const RESIDENTS_REPS: &str = "residents_rep_meeting.person";
const ASSEMBLY: &str = "villagers_assembly.household";
const REPS: &str = "villagers_rep_meeting.person";
const COLLECTIVE: &str = "collective_assembly.person";
const OWNERS: &str = "owners_assembly.area";
const LOCAL_STEPS: [&str; 3] = ["branch", "two_committees", "members_meeting"];

/// The form, with the usual answer to each question that nobody has answered.
fn questions(who: &Visitor, number: &str) -> Form {
    let form = who.get(&format!("/m/{number}/body")).ok().form_ending("/body");
    [("affair", "construction"), ("reach", "hamlet"), ("levy", "0")].into_iter().fold(form, |form, (name, usual)| {
        if form.asks().contains(&name) && form.value(name).is_none() { form.set(name, usual) } else { form }
    })
}

/// Answers the first question and leaves the others as they stand.
pub fn answer(who: &Visitor, number: &str, affair: &str, reason: &str) -> Page {
    let form = questions(who, number).set("affair", affair).set("reason", reason);
    if form.asks().contains(&"owner") { form.set("owner", "village") } else { form }.send()
}

/// Enters an authorisation of 竹溪村.
pub fn authorise(who: &Visitor, affairs: &[&str], given_on: &str, until: &str) -> Page {
    let form = who.get(AUTHORISATIONS).ok().form_ending("/authorisations");
    let form = affairs.iter().fold(form, |form, affair| form.tick("affairs", affair));
    form.set("given_on", given_on).set("until", until).set("document", "村民会议记录本第12页").send()
}

pub fn topic(town: &Town, who: &Visitor, place: PlaceId, title: &str) -> String {
    let number = town.public_matter(place, title);
    crate::topic::make_topic(who, &number);
    number
}

/// The call form for a body. One that the form does not offer is forged, to see it refused.
pub fn call(who: &Visitor, number: &str, mode: &str, notice_on: &str, held_on: &str) -> Form {
    let convener = match mode {
        COLLECTIVE => "collective_board",
        OWNERS => "owners_committee",
        _ if mode.starts_with("residents") => "residents_committee",
        _ => "villagers_committee",
    };
    let form = open_call(who, number).form("/meetings/new");
    let form = form.set("notice_on", notice_on).set("held_on", held_on).set("venue", "村部");
    if !form.values("mode").contains(&mode) {
        return form.forge("mode", mode).forge("convener", convener);
    }

    let form = form.set("mode", mode).set("convener", convener);
    match mode {
        OWNERS => form.tick("also_told", "1"),
        COLLECTIVE => form.set("accounts_on", notice_on),
        _ => form,
    }
}

fn called(who: &Visitor, number: &str, mode: &str) -> Page {
    call(who, number, mode, "2026-04-12", "2026-04-30").send()
}

/// Asserts that the call is refused beside its field with these words. The form's own notes do not count.
#[track_caller]
pub fn refused(page: Page, words: &[&str]) {
    let page = page.is(422);
    let html = page.html();
    let said = html.split("<span class=\"err\"").nth(1).and_then(|rest| rest.split("</span>").next()).unwrap();
    for one in words {
        assert!(said.contains(one), "{one} is not in {said}");
    }
}

#[test]
fn a_villages_matter_goes_to_its_assembly_and_to_no_other_body() {
    on_both(|town| {
        let who = town.staff(StaffRole::Committee, town.village);
        let number = topic(town, &who, town.village, "全村的路灯");
        let page = town.visitor().get(&format!("/m/{number}")).ok().open("/m/{number}/body").ok();
        page.shows("competence-assumed")
            .says("竹溪村的村民会议")
            .says("尚未登记：党支部提议")
            .omits("competence-questions");
        let form = open_call(&who, &number).says("可以决定：规划和建设").says(ART_28);
        assert_eq!(form.form("/meetings/new").value("mode"), Some(ASSEMBLY));

        refused(called(&who, &number, COLLECTIVE), &["成员大会不能定", number.as_str(), "要由村民会议定", ART_28]);
        refused(called(&who, &number, REPS), &["没有村民会议对“规划和建设”的授权", ART_28]);
        let paper = call(&who, &number, COLLECTIVE, "2026-03-20", "2026-04-05").tick("on_paper", "1");
        refused(paper.send(), &["成员大会不能定", ART_28]);
        let english = call(&who, &number, COLLECTIVE, "2026-04-12", "2026-04-30");
        who.set_cookie("lang", "en");
        refused(english.send(), &["may not decide", "Committees (2025), art. 28"]);
        who.set_cookie("lang", "zh-CN");
        called(&who, &number, ASSEMBLY).is(303);

        // No authorisation covers a village rule.
        authorise(&who, &["construction", "other"], "2026-01-10", "2026-12-31").is(303);
        let rules = topic(town, &who, town.village, "红白事从简");
        answer(&who, &rules, "rules", "").is(303);
        refused(called(&who, &rules, REPS), &["村民代表会议不能定", "第三十一条"]);
        called(&who, &rules, ASSEMBLY).is(303);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn answers_lead_to_the_group_the_assembly_or_the_collective_and_every_correction_is_public() {
    on_both(|town| {
        let who = town.staff(StaffRole::Committee, town.village);
        let number = topic(town, &who, town.hamlet, "塘边的空地");
        let form = open_call(&who, &number).form("/meetings/new");
        assert_eq!(form.value("mode"), Some(GROUP));
        questions(&who, &number).set("reach", "village").set("reason", "别的组也用").send().is(303);
        refused(called(&who, &number, GROUP), &["村民小组会议不能定", "不在这个会里的人", ART_28]);
        refused(questions(&who, &number).send(), &["与现有内容相同"]);
        refused(answer(&who, &number, "collective_property", ""), &["请填写理由"]);
        refused(questions(&who, &number).forge("affair", "common_parts").set("reason", "试").send(), &["选"]);
        let both = questions(&who, &number).set("affair", "collective_property").set("levy", "1").set("reason", "试");
        refused(both.set("owner", "village").send(), &["请分成两件事"]);
        crate::bodies::people(town, town.hamlet, civic::people::membership::MembershipKind::Collective, 1);

        answer(&who, &number, "collective_property", "空地是集体的，要租出去").is(303);
        for mode in [GROUP, ASSEMBLY, REPS] {
            refused(called(&who, &number, mode), &["要由成员大会定", "农村集体经济组织法第二十七条"]);
        }
        called(&who, &number, COLLECTIVE).is(303);
        let anybody = town.visitor();
        anybody.get(&format!("/m/{number}/body")).ok().says("空地是集体的，要租出去").shows("affair-construction");
        anybody.get(&format!("/m/{number}")).ok().says("已更正事项性质：集体的财产和成员权益");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_hamlet_leases_its_own_pond_and_nobody_is_sent_to_a_body_without_members() {
    on_both(|town| {
        let who = town.staff(StaffRole::Committee, town.village);
        let number = topic(town, &who, town.hamlet, "门口塘出租");
        let pond = || questions(&who, &number).set("affair", "collective_property").set("reason", "塘要租出去");
        refused(pond().send(), &["请先选择财产归属"]);

        let page = pond().set("owner", "village").send().is(303).follow();
        let page = page.shows("competence-none").says("没有人能参加成员大会").hides("要由成员大会定");
        page.open("/roll/members").ok();
        let call = open_call(&who, &number).shows("refusal-body-nobody");
        assert!(call.forms().iter().all(|form| !form.action.starts_with("/meetings/new")));

        pond()
            .set("owner", "hamlet")
            .send()
            .is(303)
            .follow()
            .says("本组自己的财产")
            .says("第二百六十二条")
            .omits("body-collective_assembly");
        refused(called(&who, &number, ASSEMBLY), &["要由村民小组会议定"]);
        refused(called(&who, &number, GROUP), &["要一人一票", "农村集体经济组织法第二十七条、第六十四条"]);
        called(&who, &number, GROUP_BY_PERSON).is(303);
        assert_eq!(town.verify().problems, []);
    });
}

fn say_that_the_hamlet_owns_it(who: &Visitor, number: &str) {
    let form = questions(who, number).set("affair", "collective_property").set("owner", "hamlet");
    form.set("reason", "塘是本组的").send().is(303);
}

/// Sends the call, and opens the meeting on its day with so many present.
pub fn hold(town: &Town, who: &Visitor, call: Form, present: usize) -> String {
    let day = call.value("held_on").unwrap().to_owned();
    let sent = call.send().is(303);
    let meeting = address(&sent);

    town.at(&format!("{day} 19:30"));
    open(who, &meeting);
    come(who, &meeting, present);
    meeting
}

pub fn resolve(who: &Visitor, number: &str) -> Page {
    who.get(&format!("/m/{number}/resolve")).ok().form_ending("/resolve").pick_like("who_acts", "委会").send()
}

#[test]
fn a_hamlets_pond_needs_ten_days_of_notice_and_32_of_its_48_members() {
    on_both(|town| {
        people(town, town.hamlet, MembershipKind::Villager, 48);
        let who = town.staff(StaffRole::Committee, town.village);
        let number = topic(town, &who, town.hamlet, "门口塘出租");
        say_that_the_hamlet_owns_it(&who, &number);

        let on = |day: &str| call(&who, &number, GROUP_BY_PERSON, "2026-04-12", day);
        refused(on("2026-04-22").send(), &["4月23日"]);
        let meeting = hold(town, &who, on("2026-04-23"), 32);
        put(&who, &meeting);
        count(&who, &meeting, [31, 1, 0]).send().is(303);
        who.get(&format!("{meeting}/motions")).ok().shows("outcome-not_passed");

        count(&who, &meeting, [32, 0, 0]).set("reason", "漏数一只手").send().is(303);
        town.visitor().get(&meeting).ok().says("R-VG-2-decision").hides("R-VG-1-decision");
        resolve(&who, &number).is(303).follow().ok().says("R-VG-2-decision");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_late_answer_cannot_pass_a_hamlets_pond_with_the_notice_and_majority_of_a_small_matter() {
    on_both(|town| {
        people(town, town.hamlet, MembershipKind::Villager, 6);
        let who = town.staff(StaffRole::Committee, town.village);
        let number = topic(town, &who, town.hamlet, "门口塘怎么用");
        let meeting = hold(town, &who, call(&who, &number, GROUP_BY_PERSON, "2026-04-12", "2026-04-16"), 4);

        // The answer was careless, and the motion says what the title does not.
        let lease = motion_form(&who, &meeting, "construction").set("ballot_mode", "hands");
        refused(lease.set("text", "把塘租给养殖户三年").send(), &["租给", "决策权限"]);

        put(&who, &meeting);
        count(&who, &meeting, [3, 1, 0]).send().is(303);

        let resolution = who.get(&format!("/m/{number}/resolve")).form_ending("/resolve").set("who_acts", "村委会");
        say_that_the_hamlet_owns_it(&who, &number);
        refused(resolution.send(), &["按一般的事算的票"]);
        let motion = motion_form(&who, &meeting, "construction");
        refused(motion.set("text", "出租").set("ballot_mode", "hands").send(), &["要提前10天通知"]);
    });
}

#[test]
fn a_pond_that_was_leased_under_the_released_packs_keeps_its_rules() {
    on_both(|town| {
        people(town, town.hamlet, MembershipKind::Villager, 6);
        let who = town.staff(StaffRole::Committee, town.village);
        let number = topic(town, &who, town.hamlet, "门口塘怎么用");
        let meeting = hold(town, &who, call(&who, &number, GROUP_BY_PERSON, "2026-04-12", "2026-04-16"), 4);
        put(&who, &meeting);
        count(&who, &meeting, [3, 1, 0]).send().is(303);
        let resolution = resolve(&who, &number).is(303).location().to_owned();

        // A released program stored this answer beside such a count, which no form does any more.
        let number = civic::lifecycle::code::PublicNumber::parse(&number).unwrap();
        let round = DecidingBodyAnswerRound {
            id: town.id(),
            matter: town.read(move |tx| store::lifecycle::matter::get_by_number(tx, &number)).id,
            round: 2,
            answers: DecidingBodyAnswers { affair: DecisionSubject::HamletProperty, whole_village: false, levy: false },
            reason: Some("塘是本组的".to_owned()),
            answered_on: town.today(),
        };
        town.deed(move |deed| deed.insert(&round, AuditVerb::Create));
        who.get(&format!("{meeting}/roll")).ok().form_ending("/close").send().is(303);

        for path in [&resolution, &meeting] {
            town.visitor().get(path).ok().says("R-VG-1-decision").hides("R-VG-2");
        }
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_community_authorises_its_representatives_and_its_page_vouches_only_for_entered_steps() {
    on_both(|town| {
        let at = community(town);
        people(town, at.hamlet, MembershipKind::Resident, 3);
        let who = town.staff(StaffRole::Committee, at.village);
        let list = who.get("/roll/members?village=429990101001&as=representative").ok().form("/roll/members");
        list.set("people", "葛长1\n葛长2\n葛长3").set("from", "2026-01-01").send().is(303);
        let number = topic(town, &who, at.village, "养犬公约");
        answer(&who, &number, "rules", "").is(303);

        let pages = [format!("/m/{number}/body"), format!("/m/{number}/prepare")];
        for path in &pages {
            who.get(path)
                .ok()
                .says("要先经党组织研究讨论。这一步没有人登记")
                .says("第三十条")
                .omits("prepare-steps-whole");
        }
        refused(called(&who, &number, RESIDENTS_REPS), &["没有居民会议对", "城市居民委员会组织法第三十条"]);

        let form = who.get(&pages[0]).ok().click("居民会议的授权").ok().form_ending("/authorisations");
        let form = form.tick("affairs", "rules").set("given_on", "2026-01-10").set("until", "2026-12-31");
        form.set("document", "居民会议记录本").send().is(303);
        let meeting = hold(town, &who, call(&who, &number, RESIDENTS_REPS, "2026-04-12", "2026-04-13"), 3);
        put(&who, &meeting);
        count(&who, &meeting, [3, 0, 0]).send().is(303);

        // The study is named, and holds nothing up.
        let other = topic(town, &who, at.village, "广场的灯");
        step(&who, &other, "first_study", town.today());
        who.get(&format!("/m/{other}/body")).ok().says("已登记：4月13日，党组织研究讨论").omits("step-important");
        resolve(&who, &number).is(303).follow().ok().says("居民会议授权代表会议").omits("step-body-first_study");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_hamlets_own_job_is_asked_for_no_first_study_on_sqlite() {
    let town = Town::on_sqlite();
    let who = town.staff(StaffRole::Committee, town.village);
    let number = topic(&town, &who, town.hamlet, "西巷的沟");
    who.get(&format!("/m/{number}/prepare")).ok().omits("step-important");
}

#[test]
fn owners_decide_their_common_parts_and_residents_everything_else() {
    on_both(|town| {
        let at = community(town);
        let who = town.staff(StaffRole::Committee, at.village);
        let number = topic(town, &who, at.village, "门口的广场");
        refused(called(&who, &number, OWNERS), &["业主大会不能定", "要由居民会议定", "城市居民委员会组织法"]);
        answer(&who, &number, "rules", "要订的是公约").is(303);
        called(&who, &number, "residents_assembly.person").is(303);
        answer(&who, &number, "common_parts", "广场在小区里面").is(303);
        crate::bodies::people(town, at.village, civic::people::membership::MembershipKind::Owner, 1);
        refused(called(&who, &number, "residents_assembly.household"), &["要由业主大会定", "民法典第二百七十八条"]);
        called(&who, &number, OWNERS).is(303);
    });
}

#[test]
fn a_correction_stops_the_new_call_the_motion_and_the_resolution_of_the_wrong_body() {
    on_both(|town| {
        people(town, town.hamlet, MembershipKind::Villager, 6);
        let who = town.staff(StaffRole::Committee, town.village);
        let number = topic(town, &who, town.hamlet, "进村的路");
        let reach = |reach: &str| questions(&who, &number).set("reach", reach).set("reason", "问过了").send().is(303);
        let wrong = ["村民小组会议不能定", ART_28];

        let short = || call_form(&who, &number, "2026-04-08", "2026-04-09").tick("on_paper", "1").tick("short", "1");
        let failed = address(&short().send().is(303));
        let form = who.get(&failed).ok().form_ending("/reconvene");
        let reconvene = || form.send();
        reach("village");
        who.get(&failed).hides("/reconvene");
        reconvene().is(409).says(wrong[0]).says(wrong[1]);
        reach("hamlet");
        let again = reconvene().is(303).follow().ok().form_ending("/call");
        let again = again.set("notice_on", "2026-04-12").set("held_on", "2026-04-16").set("venue", "村部");
        let again = again.set("convener", "villagers_committee");
        reach("village");
        refused(again.clone().send(), &wrong);
        reach("hamlet");
        let sent = again.send().is(303);
        let meeting = address(&sent);
        town.at("2026-04-16 19:30");
        open(&who, &meeting);
        come(&who, &meeting, 6);

        let motion = motion_form(&who, &meeting, "construction");
        reach("village");
        let page = motion.set("text", "修路").set("ballot_mode", "hands").send().is(422).offers_no("/motions");
        wrong.iter().fold(page, |page, words| page.says(words));
        reach("hamlet");
        put(&who, &meeting);
        count(&who, &meeting, [6, 0, 0]).send().is(303);
        who.get(&format!("{meeting}/roll")).ok().form_ending("/close").send().is(303);

        let resolve =
            || who.get(&format!("/m/{number}/resolve")).ok().form_ending("/resolve").set("who_acts", "村委会");
        let early = resolve();
        reach("village");
        who.get(&format!("/m/{number}/resolve")).offers_no("/resolve").says(wrong[0]);
        refused(early.send(), &wrong);
        reach("hamlet");
        let late = questions(&who, &number).set("reach", "village").set("reason", "想改");
        resolve().send().is(303);
        late.send().is(409).shows("refusal-competence-settled");
        who.get(&format!("/m/{number}/body")).ok().shows("competence-settled").omits("competence-questions");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn each_matter_of_a_meeting_is_checked_and_the_refusal_names_the_one_that_does_not_belong() {
    on_both(|town| {
        let who = town.staff(StaffRole::Committee, town.village);
        let own = topic(town, &who, town.hamlet, "西巷的沟");
        for (place, lawful) in [(town.village, "村民会议"), (town.hamlet_2, "村民小组会议")] {
            let other = topic(town, &who, place, "别处的路");
            let matters = [&own, &other].map(|number| {
                let number = civic::lifecycle::code::PublicNumber::parse(number).unwrap();
                town.read(move |tx| store::lifecycle::matter::get_by_number(tx, &number)).id
            });
            let sort = (civic::rules::DecisionBody::GroupMeeting, civic::rules::VoteCountingMode::Household);
            let title = "两件事".to_owned();
            let draft = civic::decide::meeting::draft_formal_meeting(
                town.id(),
                town.hamlet,
                matters.to_vec(),
                sort,
                title,
                false,
                town.now(),
            );
            let draft = draft.unwrap();
            let path = format!("/meetings/{}/call", draft.id);
            town.deed(move |deed| deed.insert(&draft, AuditVerb::Create));
            let page = who.get(&path).ok().offers_no("/call");
            page.says(&other).says(&format!("要由他们的{lawful}定")).says("依据：村民委员会组织法");
        }
    });
}

#[test]
fn one_authorisation_covers_every_matter_within_its_scope_and_days_until_it_is_withdrawn() {
    on_both(|town| {
        people(town, town.hamlet, MembershipKind::Villager, 6);
        let who = town.staff(StaffRole::Committee, town.village);
        let list = who.get("/roll/members?village=429990101201&as=representative").ok().form("/roll/members");
        let lines: Vec<String> = (1..=6).map(|n| format!("葛长{n}，西巷{n}号，西巷{n}号")).collect();
        list.set("people", &lines.join("\n")).set("from", "2026-01-01").send().is(303);
        let [road, lamps, levy] = ["修路", "装灯", "修桥"].map(|title| topic(town, &who, town.village, title));
        questions(&who, &levy).set("levy", "1").send().is(303);

        refused(authorise(&who, &[], "2026-01-10", "2026-12-31"), &["至少勾选一项"]);
        refused(authorise(&who, &["other"], "2026-04-13", "2026-12-31"), &["还没到"]);
        refused(authorise(&who, &["other"], "2026-01-10", "2026-01-09"), &["不能早于"]);
        let form = who.get(AUTHORISATIONS).ok().form_ending("/authorisations").forge("affairs", "rules");
        let form = form.set("given_on", "2026-01-10").set("until", "2026-12-31").set("document", "记录本");
        refused(form.send(), &["不能交给代表会议定"]);
        authorise(&who, &["construction"], "2026-01-10", "2026-04-30").is(303);
        town.visitor()
            .get(AUTHORISATIONS)
            .ok()
            .shows("authorisation-holds")
            .says("第12页")
            .omits("authorisation-withdraw");

        refused(call(&who, &road, REPS, "2026-04-12", "2026-05-01").send(), &["5月1日没有村民会议", ART_28]);
        refused(called(&who, &levy, REPS), &["对“筹资筹劳”的授权"]);
        let later = called(&who, &lamps, REPS).is(303);
        let sent = call(&who, &road, REPS, "2026-04-12", "2026-04-16").send().is(303);
        let meeting = address(&sent);
        steps(&who, &road, &LOCAL_STEPS, town.today());
        town.at("2026-04-16 19:30");
        open(&who, &meeting);
        come(&who, &meeting, 6);
        put(&who, &meeting);
        count(&who, &meeting, [6, 0, 0]).send().is(303);
        let form = who.get(&format!("/m/{road}/resolve")).ok().form_ending("/resolve");
        let resolution = form.set("who_acts", "村委会").send().is(303).location().to_owned();

        let withdraw = who.get(AUTHORISATIONS).ok().form_ending("/withdraw").set("reason", "村民会议收回了");
        refused(withdraw.clone().set("withdrawn_on", "2026-01-09").send(), &["不能早于"]);
        withdraw.send().is(303).follow().ok().says("4月16日已撤回").says("村民会议收回了");
        town.visitor().get(&resolution).ok().shows("step-body-authorisation");
        refused(call(&who, &road, REPS, "2026-04-16", "2026-04-25").send(), &["没有村民会议", ART_28]);
        town.at("2026-04-30 19:30");
        let (who, later) = (town.staff(StaffRole::Committee, town.village), address(&later));
        open(&who, &later);
        who.get(&format!("{later}/motions"))
            .ok()
            .shows("refusal-body-not-authorised")
            .says(ART_28)
            .offers_no("/motions");
        // The assembly can still authorise one matter alone.
        step(&who, &lamps, "authorisation", town.today());
        put(&who, &later);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_step_of_one_sitting_is_entered_once_for_several_matters() {
    on_both(|town| {
        let who = town.staff(StaffRole::Committee, town.village);
        let [road, lamps, pond] = ["修路", "装灯", "清塘"].map(|title| topic(town, &who, town.village, title));
        let elsewhere = topic(town, &town.staff(StaffRole::Committee, town.village_2), town.village_2, "别村的事");
        let id = |number: &str| {
            let number = civic::lifecycle::code::PublicNumber::parse(number).unwrap();
            town.read(move |tx| store::lifecycle::matter::get_by_number(tx, &number)).id.to_string()
        };
        let prepare = |number: &str| who.get(&format!("/m/{number}/prepare")).ok();
        let form = prepare(&road).hides("别村的事").form_ending("/step").set("body", "branch");
        form.clone().forge("also", &id(&elsewhere)).send().is(422);
        form.tick("also", &id(&lamps)).send().is(303);
        prepare(&road).omits_filled("step-lack-not-taken", &["党支部提议"]);
        prepare(&lamps).omits_filled("step-lack-not-taken", &["党支部提议"]);
        prepare(&pond).says("尚未登记：党支部提议");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_local_pack_may_take_an_affair_from_a_body_and_cannot_add_one_on_sqlite() {
    let town = Town::on_sqlite();
    let with = |affairs: &str| {
        let local = format!(
            r#"pack = "local"
version = 1
sort = "overlay"
jurisdiction = "here"
title = {{ zh = "本县", en = "Local" }}
[[rule]]
id = "X-reps"
kind = "competence"
scope = {{ body = "villagers_rep_meeting" }}
value = {{ affairs = [{affairs}] }}
unit = "none"
valid_from = "2026-01-01"
source = {{ zh = "本县办法", en = "County measures" }}
evidence = "D""#
        );
        let packs = [DECISION_POWERS_2026_TOML, local.as_str()].map(|text| Pack::parse(text).unwrap()).to_vec();
        let from = town.today();
        Rules::new(
            packs,
            vec![PackActivation { pack: "local".into(), version: 1, place: town.village, from, until: None }],
        )
    };
    assert!(matches!(with(r#""construction", "rules""#), Err(RulesError::Weaker { .. })));
    let rules = with(r#""construction""#).unwrap();
    let (body, affair) = (civic::rules::DecisionBody::VillagersReps, DecisionSubject::Construction);
    assert_eq!(
        rules.rules_in_force_at(&[town.village], town.today()).decidable_subjects(body, affair).unwrap().value,
        [affair]
    );
}
