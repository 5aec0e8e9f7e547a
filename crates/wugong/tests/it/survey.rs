//! How a matter is judged and shared: a survey whose answers nobody finds, what is put right because of it, who has something of it, and its
//! case with what did not work.

use crate::page::Visitor;
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;
use civic::rules::DecisionBody;
use uuid::Uuid;

/// The township lets these conditions of a stage pass.
pub fn waive(town: &Town, number: &str, stage: &str, conditions: &[&str]) {
    let gate = format!("/m/{number}/stages/{stage}");
    let township = town.staff(StaffRole::Township, town.township);
    for condition in conditions {
        let form = township.get(&gate).ok().form(&format!("{gate}/waive")).set("condition", condition);
        form.set("name", "李国平 副镇长").set("reason", "去年就修好了").send().is(303);
    }
}

/// A survey of ten days that begins today; its path.
pub fn made(town: &Town, who: &Visitor, number: &str) -> String {
    waive(town, number, "evaluate", &["acceptance"]);
    begun(who, number)
}

/// The same in a stage that is open.
pub fn begun(who: &Visitor, number: &str) -> String {
    let form = who.get(&format!("/m/{number}/survey")).ok().form_ending("/survey");
    let form = form.set("own", "路好不好走").set("agreed_by", "柳塆塆会").set("agreed_on", "2026-04-01");
    let sent = form.set("frame", "household").send().is(303);
    sent.location().to_owned()
}

/// Something to be put right; its path.
pub fn noted(who: &Visitor, number: &str) -> String {
    let form = who.get(&format!("/m/{number}/rectify")).ok().form_ending("/rectify");
    let form = form.set("issue", "巷口盖板翘起来绊脚").set("cause", "survey").set("owner", "竹溪村委会");
    form.set("due", "2026-12-31").send().is(303).location().to_owned()
}

/// A published case; its path.
pub fn written(town: &Town, who: &Visitor, number: &str) -> String {
    waive(town, number, "share", &["acceptance", "account"]);
    published(who, number)
}

/// The same in a stage that is open.
pub fn published(who: &Visitor, number: &str) -> String {
    let form = || who.get(&format!("/m/{number}/case")).ok().form_ending("/case");
    let told = form().set("title", "西巷不淹了").set("problem", "一下雨就淹").set("process", "开了三次会");
    let told = told.set("money", "花了15万元").set("result", "不淹了").set("contact", "竹溪村委会");
    told.clone().set("failed", " ").send().is(422).says("请填写这一项");
    told.set("failed", "头一批沟盖板太薄，换过一回").send().is(303);
    let page = who.get(&format!("/m/{number}/case")).ok().shows("case-draft-kept");
    page.form_ending("/publish").send().is(303).location().to_owned()
}

/// So many households of the hamlet, each with somebody who signs in.
pub fn households(town: &Town, n: usize) -> Vec<Visitor> {
    let one = |at: usize| {
        let household = town.household(town.hamlet, &format!("南巷{at}号"));
        town.resident(town.villager(town.hamlet, household, &format!("柳春{at}")))
    };
    (1..=n).map(one).collect()
}

/// Lets so many more people move to the hamlet, each into a house of their own in a new street.
pub fn settle(town: &Town, n: usize) {
    let street = town.id::<()>().uuid().as_u64_pair().1;
    for at in 1..=n {
        let household = town.household(town.hamlet, &format!("{street:x}-{at}"));
        town.villager(town.hamlet, household, &format!("柳夏{at}"));
    }
}

/// People who live at a place, at most forty.
pub fn neighbours(tx: &mut store::Tx<'_>, place: civic::id::PlaceId) -> store::Result<Vec<civic::id::ResidentId>> {
    let sql = "SELECT DISTINCT resident_id, place_id FROM membership WHERE county_id = $1 ORDER BY resident_id";
    let all: Vec<(civic::id::ResidentId, civic::id::PlaceId)> = tx.fetch_all(sql, &[])?;
    Ok(all.into_iter().filter(|(_, at)| *at == place).map(|(who, _)| who).take(40).collect())
}

/// Answers a survey of one item of its own.
pub fn answer(who: &Visitor, survey: &str, picks: [u8; 4]) -> crate::page::Page {
    let mut form = who.get(&format!("{survey}/answer")).ok().says("不记名").form_ending("/answer");
    for (n, pick) in (1..).zip(picks) {
        form = form.set(&format!("pick-{n}"), &pick.to_string());
    }
    form.send()
}

/// The running sums of a survey with one area.
pub fn sums(town: &Town, survey: &str) -> surveys::tally::AnswerSums {
    let id = civic::id::SurveyId::parse(survey.rsplit('/').next().unwrap()).unwrap();
    town.read(move |tx| store::evaluate::survey::load_tally(tx, id)).areas.remove(&0).unwrap_or_default().sums
}

/// A first column of ids.
pub fn ids(town: &Town, sql: &'static str) -> Vec<Uuid> {
    town.read(move |tx| tx.fetch_all::<(Uuid,)>(sql, &[])).into_iter().map(|(id,)| id).collect()
}

#[test]
fn a_household_answers_on_the_phone_or_on_paper_and_never_on_both() {
    on_both(|town| {
        let passed = town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35);
        let (keeper, people) = (committee(town), households(town, 12));
        let survey = made(town, &keeper, &passed.number);
        let note = |name: &str| {
            let found = keeper.get(&format!("{survey}/keep")).ok().form_ending("/keep").set("q", name).send().ok();
            found.form_ending("/hand-out").send().is(303).follow().ok()
        };
        answer(&people[1], &survey, [5; 4]).is(303);
        note("柳春2").shows("survey-hand-answered").says("已登记0份");
        note("柳春3").says("已登记1份");
        note("柳春3").shows("survey-hand-has").says("已登记1份");
        assert_eq!(["没发成", "领了一份纸质问卷"].map(|words| crate::harm_helper::told(town, words)), [1, 1]);
        people[2].get(&format!("{survey}/answer")).follow().shows("survey-own-entered");
        people[2]
            .post(&format!("{survey}/answer"), &[("csrf", &people[2].csrf()), ("pick-1", "5")])
            .is(422)
            .shows("refusal-survey-has-sheet");
        let typed =
            |lines| keeper.get(&format!("{survey}/keep")).ok().form_ending("/paper").set("sheets", lines).send();
        typed("1111\n2222").is(422).says("多了1份");
        typed("1111").is(303).follow().says("已录入1份");
        typed("2222").is(422).says("多了1份");
        assert_eq!(sums(town, &survey).sheets, 2);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_survey_is_answered_without_names_and_shown_from_ten_answers_on() {
    on_both(|town| {
        let passed = town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35);
        let who = committee(town);
        let people = households(town, 12);
        // Nothing is judged before it is there.
        let path = format!("/m/{}/survey", passed.number);
        who.get(&path).ok().says("还缺1个条件").offers_no("/survey");
        let early = [
            ("frame", "household"),
            ("agreed_by", "塆会"),
            ("agreed_on", "2026-04-01"),
            ("from", "2026-05-01"),
            ("until", "2026-05-10"),
        ];
        who.force(&path, &early).is(422).says("还缺1个条件");
        town.at("2026-04-20 9:00");
        let survey = made(town, &who, &passed.number);
        town.visitor().get(&format!("/m/{}", passed.number)).ok().shows("survey-say-asked");

        // Who lives elsewhere is not asked, and who is nobody yet is asked to sign in.
        let elsewhere = town.household(town.village_2, "外村1号");
        let stranger = town.resident(town.villager(town.village_2, elsewhere, "石大山"));
        stranger.get(&format!("{survey}/answer")).is(403);
        town.visitor().get(&format!("{survey}/answer")).is(303);
        let first = &people[0];
        first
            .get(&format!("{survey}/answer"))
            .ok()
            .form_ending("/answer")
            .send()
            .is(422)
            .shows("refusal-survey-nothing");
        let left_open = people[9].get(&format!("{survey}/answer")).ok().form_ending("/answer");
        for one in &people[..8] {
            answer(one, &survey, [5, 4, 4, 2]).is(303);
        }
        first.get(&format!("{survey}?answered=1")).ok().says("收到了").shows("survey-not-counted");
        // Final once cast, and once a household.
        answer(first, &survey, [1, 1, 1, 1]).is(422).shows("refusal-survey-answered");
        town.visitor().get(&survey).ok().omits("counted-answered");
        // On paper: the same answer, typed in as sheets.
        town.visitor().get(&format!("{survey}/sheet")).ok().shows("survey-paper-box").says("路好不好走");
        let paper = || who.get(&format!("{survey}/keep")).ok().form_ending("/paper");
        paper().set("sheets", "5544\n559").send().is(422).says("第2行无法识别");
        let batch = paper().set("sheets", "5 5 4 4\n３３３０").set("words", "路灯还暗");
        batch.send().is(303);
        batch.send().is(303);
        paper().set("sheets", &"5555\n".repeat(150)).send().is(422).shows("refusal-survey-too-many");
        let hand = [("csrf", who.csrf()), ("form", town.id::<()>().to_string())];
        let hand = hand.each_ref().map(|(name, value)| (*name, value.as_str()));
        who.post(&format!("{survey}/close"), &hand).is(422).shows("refusal-survey-running");

        town.at("2026-05-01 9:00");
        who.get(&format!("{survey}/words")).ok().hides("路灯还暗");
        left_open.set("pick-1", "5").send().is(422).says("已经截止了");
        who.get(&format!("{survey}/keep")).ok().form_ending("/close").send().is(303);
        let shown = town.visitor().get(&survey).ok().says("收回10份").says("答这题的10份里有9份");
        let page = shown.says("答的不到10人").hides("一共9人").hides("路灯还暗").html();
        // A band of ten cells, nine of them filled.
        assert!(page.contains("viewBox=\"0 0 100 8\"") && page.contains("h90v8"), "{page}");
        who.get(&format!("{survey}/keep")).ok().open("/surveys/{id}/words").says("路灯还暗");
        // Nothing is left to be put right: the stage is done.
        town.visitor().get(&format!("/m/{}/stages/evaluate", passed.number)).ok().says("已完成");
        assert_eq!(town.verify().problems, []);

        // On their day the remarks go; the sums stay.
        town.at("2026-08-15 9:00");
        wugong::work::Worker::new(town.app.clone()).run_end_of_day_transitions().unwrap();
        assert_eq!(town.tables_with("路灯还暗"), [""; 0]);
        assert!(ids(town, "SELECT taker_id FROM survey_part WHERE county_id = $1").is_empty());
        town.visitor().get(&survey).ok().says("收回10份");
        committee(town).get(&format!("{survey}/words")).ok().hides("路灯还暗");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn no_row_entry_or_order_leads_from_an_answer_to_who_gave_it() {
    on_both(|town| {
        let passed = town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35);
        let who = committee(town);
        let people = households(town, 9);
        let survey = made(town, &who, &passed.number);
        let traces = || {
            let forms = ids(town, "SELECT form FROM form_key WHERE county_id = $1 ORDER BY form");
            let entries = ids(town, "SELECT id FROM entry WHERE county_id = $1 ORDER BY id");
            (forms, entries)
        };
        let before = traces();
        for (one, picks) in people.iter().zip([[1; 4], [2; 4], [3; 4], [4; 4], [5; 4], [1; 4], [2; 4], [3; 4], [4; 4]])
        {
            answer(one, &survey, picks).is(303);
        }
        assert_eq!(traces(), before, "an answer leaves neither a form's row nor an entry");

        // One row holds all counters, and who took part stands apart.
        assert!(ids(town, "SELECT id FROM survey_choice WHERE county_id = $1").is_empty());
        assert_eq!(ids(town, "SELECT survey_id FROM survey_tally WHERE county_id = $1").len(), 1);
        assert_eq!(town.tables_with("[2,2,2,2,1]"), ["survey_tally.sums"]);
        let takers = ids(town, "SELECT taker_id FROM survey_part WHERE county_id = $1");
        assert!(
            takers.len() == 9 && !town.tables_with(&takers[0].to_string()).contains(&"survey_tally.sums".to_owned())
        );
        town.at("2026-05-20 9:00");
        who.get(&format!("{survey}/keep")).ok().form_ending("/close").send().is(303);
        // Nine are too few to be shown.
        town.visitor().get(&survey).ok().says("人数太少").omits("survey-share");
        assert_eq!(town.tables_with("2,2,2,2,1"), [""; 0]);
    });
}

#[test]
fn what_is_wrong_is_put_right_and_looked_at_by_somebody_else() {
    on_both(|town| {
        let passed = town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35);
        let who = committee(town);
        households(town, 3);
        let survey = made(town, &who, &passed.number);
        let empty = who.get(&format!("/m/{}/rectify", passed.number)).ok().form_ending("/rectify");
        empty.set("due", "2020-01-01").send().is(422).says("不能早于今天");
        let one = noted(&who, &passed.number);
        town.at("2026-05-20 9:00");
        who.get(&format!("{survey}/keep")).ok().form_ending("/close").send().is(303);
        let stage = format!("/m/{}/stages/evaluate", passed.number);
        town.visitor().get(&stage).ok().omits("stage-state-done");
        who.get(&one).ok().form_ending("/done").set("evidence", "换了两块盖板").send().is(303);
        // Whoever did it has no form to look again, and is refused when sending one all the same.
        let own = who.get(&one).ok();
        assert!(own.forms().iter().all(|form| !form.action.ends_with("/recheck")));
        let hand = [
            ("csrf", who.csrf()),
            ("form", town.id::<()>().to_string()),
            ("finding", "好".to_owned()),
            ("right", "yes".to_owned()),
        ];
        let hand = hand.each_ref().map(|(name, value)| (*name, value.as_str()));
        who.post(&format!("{one}/recheck"), &hand).is(403);
        let other = town.staff(StaffRole::Supervision, town.village);
        let look = || other.get(&one).ok().form_ending("/recheck");
        look()
            .set("finding", "好")
            .set("right", "yes")
            .set("asked", "2")
            .set("content", "3")
            .send()
            .is(422)
            .shows("refusal-rectification-numbers");
        look().set("finding", "还有一块翘").set("right", "no").send().is(303);
        town.visitor().get(&one).ok().says("待整改").shows("rectification-reopened");
        who.get(&one).ok().form_ending("/done").set("evidence", "又换了一块").send().is(303);
        look().set("finding", "踩上去不动").set("right", "yes").set("asked", "3").set("content", "3").send().is(303);
        town.visitor().get(&one).ok().says("复查合格").says("答的不到10人");
        town.visitor().get(&stage).ok().says("已完成");
        // One that nobody does turns amber after its day; noting it opens the stage again.
        let late = noted(&who, &passed.number);
        town.visitor().get(&stage).ok().says("进行中");
        town.at("2027-01-01 9:00");
        town.visitor().get(&late).ok().shows("rectification-late");
        town.visitor().get(&stage).ok().says("（已超1天）");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn who_has_something_of_it_stands_in_counts_and_the_case_says_what_did_not_work() {
    on_both(|town| {
        let passed = town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35);
        let who = committee(town);
        let case = written(town, &who, &passed.number);
        let matter = format!("/m/{}", passed.number);
        town.visitor().get(&case).ok().shows("case-lesson").says("头一批沟盖板太薄");
        town.visitor().get(&matter).ok().says("写成了案例：西巷不淹了");
        town.visitor().get(&format!("{matter}/stages/share")).ok().says("已完成");
        town.visitor().get("/cases?q=%E6%B2%9F%E7%9B%96%E6%9D%BF").ok().says("西巷不淹了");
        town.visitor().get("/cases?q=溝蓋板").ok().says("西巷不淹了");
        town.visitor().get("/cases?q=%E6%B2%A1%E6%9C%89%E7%9A%84").ok().shows("error-missing-title");
        town.visitor().get("/cases?at=429990101201").ok().says("西巷不淹了");

        let count = || who.get(&format!("{matter}/benefit")).ok().form_ending("/benefit");
        let count = |elderly: &str| {
            let form = count().set("households", "46").set("persons", "171").set("elderly", elderly);
            form.set("disabled", "3").set("gave_nothing", "9").set("basis", "按户册数的")
        };
        town.villager(town.hamlet, town.household(town.hamlet, "塘边"), "江远城");
        count("38").send().is(422).shows("benefit-above-roll");
        crate::bodies::people(town, town.hamlet_2, civic::people::membership::MembershipKind::Villager, 171);
        count("172").send().is(422).shows("refusal-benefit-more-than-all");
        count("38").send().is(303);
        let shown = town.visitor().get(&matter).ok().shows("benefit-gave-nothing").shows("benefit-few").says("38");
        shown.omits("benefit-say-corrected");
        count("40").send().is(422);
        count("40").set("reason", "漏了两位").send().is(303);
        town.visitor().get(&matter).ok().shows("benefit-say-corrected").says("漏了两位");

        // A correction is another edition; the one before can still be read.
        let form = who.get(&format!("{matter}/case")).ok().form_ending("/case");
        let corrected = form.set("money", "花了15万2千元");
        corrected.send().is(422);
        let next = corrected.set("reason", "花费写错了").send().is(303);
        town.visitor().get(next.location()).ok().says("花费写错了").says("15万2千元").says("第1版");
        town.visitor().get(&case).ok().shows("case-state-corrected");

        let word = town.visitor().get(next.location()).open("/cases/{id}?as=docx").ok();
        assert!(crate::annual_report::read_word(&word.bytes).contains("花了15万2千元"));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn typed_sheets_never_outnumber_the_households_and_supervision_checks_them() {
    for types_anew in [false, true] {
        on_both(|town| {
            let keeper = committee(town);
            let people = households(town, 12);
            let survey = made(town, &keeper, &town.public_matter(town.hamlet, "修沟"));
            let manage = || keeper.get(&format!("{survey}/keep")).ok();
            let type_sheets = |n| manage().form_ending("/paper").set("sheets", &"5 5 5 5\n".repeat(n)).send().is(303);

            type_sheets(12);
            answer(&people[0], &survey, [1; 4]).is(303);
            if types_anew {
                manage().says("多了1份").form_ending("/retype").send().is(303);
                type_sheets(11);
            }
            town.at("2026-04-23 9:00");
            let result =
                manage().form_ending("/close").send().follow().ok().hides("13份").shows("survey-entries-unchecked");
            result.says(if types_anew { "其中11份由村委会代录" } else { "12份纸卷没有算" });

            let supervisor = town.staff(StaffRole::Supervision, town.village);
            supervisor.get("/work?kind=survey_check&tab=all").says("修沟");
            supervisor
                .get(&survey)
                .form_ending("/confirm")
                .set("agrees", "false")
                .send()
                .follow()
                .shows("survey-entries-differ");
            assert_eq!(town.verify().problems, []);
        });
    }
}

#[test]
fn a_spoken_answer_waits_for_the_phone_which_can_dispute_a_signed_one() {
    on_both(|town| {
        settle(town, 12);
        let who = town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "柳建平");
        let own = town.resident(who);
        let helper = committee(town);
        let survey = made(town, &helper, &town.public_matter(town.hamlet, "修沟"));
        let ask = format!("/helper/{who}");
        let consent = |way| helper.get(&ask).form(&ask).set("errand", "survey").set("agreed", way).send();

        crate::harm_do::approve(town, consent("spoken"), &ask).is(303);
        consent("signed").is(303);
        answer(&helper, &survey, [5; 4]).is(303);
        own.get(&format!("{survey}/answer")).follow().form_ending("/dispute").send().is(303);

        town.at("2026-04-23 9:00");
        committee(town)
            .get(&format!("{survey}/keep"))
            .form_ending("/close")
            .send()
            .follow()
            .says("有1份本人说不是自己答的");
    });
}

#[test]
fn one_tick_asks_about_belonging_and_achievement() {
    on_both(|town| {
        let who = town.staff(StaffRole::Committee, town.village);
        let number = town.public_matter(town.hamlet, "西巷排水");
        let people = households(town, 12);
        waive(town, &number, "evaluate", &["acceptance"]);

        let form = who.get(&format!("/m/{number}/survey")).form_ending("/survey").tick("belonging", "1");
        let sent =
            form.set("agreed_by", "柳塆塆会").set("agreed_on", "2026-04-01").set("frame", "household").send().is(303);
        people[0].get(&format!("{}/answer", sent.location())).shows("survey-belonging").shows("survey-achievement");
    });
}
