//! A talk's life: it is called, held, read back and hung on the wall.

use crate::harm_helper::person;
use crate::harm_quiet_hours::sent_at;
use crate::need::sound;
use crate::page::{Form, Page, Visitor};
use crate::papers::{file_of, pages};
use crate::resolution::photo;
use crate::topic::make_topic;
use crate::town::{Town, on_both};
use civic::people::organisation::OrganisationKind;
use civic::people::standing::StaffRole;
use wugong::work::Worker;

const HAMLET: &str = "429990101201-H01";

pub fn call_form(who: &Visitor, query: &str) -> Form {
    who.get(&format!("/talks/call?{query}")).ok().form("/talks/call").set("venue", "葛家院子")
}

fn page_of(sent: Page) -> String {
    sent.is(303).location().split('?').next().unwrap().to_owned()
}

fn note(who: &Visitor, talk: &str, text: &str) -> Form {
    who.get(&format!("{talk}/note")).ok().form_ending("/point").set("point", text)
}

/// The page of the point that a form has just noted.
fn point_of(talk: &str, sent: Page) -> String {
    format!("{talk}/point/{}", sent.is(303).location().split(['=', '&']).nth(1).unwrap())
}

fn ending(who: &Visitor, talk: &str) -> Form {
    who.get(&format!("{talk}/end")).ok().form_ending("/end")
}

fn count(town: &Town, statement: &'static str) -> i64 {
    town.read(move |tx| tx.fetch_number(statement, &[]))
}

fn sweep(town: &Town, moment: &str) {
    town.at(moment);
    Worker::new(town.app.clone()).run_end_of_day_transitions().unwrap();
}

/// A talk that is called for tomorrow, and its first point with a recording and a photo: their pages.
pub fn called(town: &Town, keeper: &Visitor) -> (String, String) {
    let form = call_form(keeper, &format!("at={HAMLET}")).set("held_on", &town.today().plus_days(1).to_string());
    let talk = page_of(form.send());
    let said = note(keeper, &talk, "塘边滑").upload("say", "a.wav", "audio/wav", &sound());
    let point = point_of(&talk, said.upload("photo", "a.jpg", "image/jpeg", &photo(5)).send());
    (talk, point)
}

#[test]
#[ignore = "ci: needs fonts"]
fn a_talk_about_two_matters_is_called_held_read_back_and_hung_on_the_wall() {
    on_both(|town| {
        let [drain, pond] = ["西巷一下雨就淹", "塘边没有护栏"].map(|title| town.public_matter(town.hamlet, title));
        let (committee, keeper) =
            (town.staff(StaffRole::Committee, town.village), town.staff(StaffRole::Facilitator, town.village));
        make_topic(&committee, &drain);
        let form = keeper.get(&format!("/m/{drain}")).click("发起屋场会").ok().form("/talks/call");
        form.clone().send().is(422);
        form.clone().set("venue", "葛家院子").set("held_on", "2026-04-11").send().is(422).says("4月11日");
        form.clone().set("venue", "葛家院子").set("held_on", "2026-08-01").send().is(422).says("60天");
        form.clone().set("venue", "葛家院子").set("time", "6:00").send().is(422).says("已经过了");
        let talk = page_of(form.set("venue", "葛家院子").tick("about", &pond).send());
        let anybody = town.visitor();
        anybody.get(&format!("/p/{HAMLET}")).ok().says("19:30 葛家院子");
        for paper in ["notice", "loud", "doors"] {
            anybody.get(&format!("{talk}/{paper}")).ok().says("葛家院子").says("19:30").says("塘边没有护栏");
        }
        anybody.get(&format!("{talk}/wall")).is(303);

        let wrong = point_of(&talk, note(&keeper, &talk, "沟要挖浅").send());
        anybody.get(&talk).ok().says("正在开");
        let struck = point_of(&talk, note(&keeper, &talk, "这句不该记").send());
        note(&keeper, &talk, "先拉道绳子").set("kind", "promise").send().is(422).says("请填写承办人");
        let promise = note(&keeper, &talk, "先拉道绳子").set("kind", "promise").set("taken_by", "村委会");
        let promise = point_of(&talk, promise.set("due_on", "2026-04-18").send());
        keeper.get(&wrong).form_ending("/correct").set("point", "沟要挖深").send().is(303);
        keeper.get(&promise).form_ending("/correct").set("due_on", "2026-04-20").send().is(303);
        keeper.get(&struck).form_ending("/strike").send().is(303);
        assert_eq!(town.tables_with("这句不该记"), Vec::<String>::new());
        assert_eq!(count(town, "SELECT COUNT(*) FROM promise WHERE county_id = $1"), 0);

        let late = keeper.get(&wrong).form_ending("/correct").set("point", "散会以后偷偷改");
        ending(&keeper, &talk).set("kept_by", "小熊").press("agreed", "1").is(303);
        late.send().is(422).says("已经定下了");
        let wall = anybody.get(&talk).click("会议纪要").ok().says("大家说对").says("沟要挖深").hides("沟要挖浅");
        wall.says("村委会").says("先拉道绳子").says("4月20日").says("小熊记");
        for paper in ["notice", "wall"] {
            assert_eq!(pages(file_of(&anybody.get(&format!("{talk}/{paper}")))), 1);
        }
        anybody.get(&format!("/promises?at={HAMLET}")).ok().says("先拉道绳子").says("4月20日");
        anybody.get(&format!("/m/{drain}")).ok().shows("plan-state-deliberated").hides("要开屋场会");
        town.put_organisation(civic::people::organisation::OrganisationKind::Office, "水利站", town.village);
        keeper.get(&wrong).form_ending("/correct").set("taken_by", "水利站").send().is(303);
        anybody.get(&format!("/promises?at={HAMLET}")).ok().says("沟要挖深");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_point_becomes_a_need_an_option_or_a_statement_in_one_tap() {
    on_both(|town| {
        let number = town.public_matter(town.hamlet, "西巷一下雨就淹");
        let committee = town.staff(StaffRole::Committee, town.village);
        make_topic(&committee, &number);
        let conversation = crate::conversation::made(&committee, &number);
        let talk = page_of(call_form(&committee, &format!("matter={number}")).send());

        let slip =
            note(&committee, &talk, "路灯也坏了两盏").set("kind", "need").send().is(303).follow().links("打印查询条");
        assert!(slip[0].starts_with("/s/"), "{slip:?}");
        town.visitor().get(&slip[0]).ok().says("路灯也坏了两盏");
        committee.get("/needs").ok().says("路灯也坏了两盏");

        let idea = point_of(&talk, note(&committee, &talk, "用竹管引水").send());
        let pass = || committee.get(&format!("{talk}/note")).form(&format!("{idea}/pass"));
        let (first, second) = (pass(), pass());
        first.press("kind", "option").is(303);
        second.press("kind", "need").is(422).shows("refusal-point-passed-on");
        committee.get("/needs").ok().hides("用竹管引水");
        note(&committee, &talk, "埋铁管，花900元").set("kind", "option").send().is(303);
        let option = committee
            .get(&format!("/m/{number}/prepare"))
            .says("用竹管引水")
            .click("埋铁管")
            .ok()
            .form_ending("/option");
        let option = option.set("benefits", "西巷").set("pays", "村里").set("upkeep", "各家");
        option.set("feasibility", "行得通").send().is(303);
        town.visitor().get(&format!("/m/{number}/options")).ok().says("埋铁管").says("900元");
        town.visitor().get(&format!("{idea}/slip")).ok().says("用竹管引水").says("第2条");

        note(&committee, &talk, &"长".repeat(81)).set("kind", "statement").send().is(422).says("最多80个字");
        note(&committee, &talk, "宁可慢点也要修结实").set("kind", "statement").send().is(303);
        committee.get(&format!("{conversation}/keep")).ok().says("宁可慢点也要修结实");
        assert_eq!(count(town, "SELECT COUNT(*) FROM point WHERE county_id = $1"), 4);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_recording_alone_is_a_point_that_only_keepers_hear_and_that_goes_after_ninety_days() {
    on_both(|town| {
        let keeper = town.staff(StaffRole::Facilitator, town.village);
        let talk = page_of(call_form(&keeper, &format!("at={HAMLET}")).send());
        note(&keeper, &talk, "").send().is(422).shows("refusal-point-nothing-said");
        note(&keeper, &talk, "").upload("say", "a.wav", "audio/wav", b"no sound").send().is(422);
        let spoken = note(&keeper, &talk, "").upload("say", "a.wav", "audio/wav", &sound());
        let point = point_of(&talk, spoken.upload("photo", "a.jpg", "image/jpeg", &photo(5)).send());
        ending(&keeper, &talk).set("kept_by", "小熊").press("agreed", "0").is(303);
        town.visitor().get(&talk).ok().shows("point-unwritten").omits("talk-agree");
        for file in ["voice", "photo"] {
            let path = format!("{point}/{file}");
            keeper.get(&path).ok();
            town.resident(person(town, file)).get(&path).is(403);
            town.staff(StaffRole::Township, town.township).get(&path).is(403);
        }
        keeper.get(&point).form_ending("/correct").set("point", "洗衣裳要留个门").send().is(303);
        let files = || count(town, "SELECT COUNT(*) FROM file WHERE county_id = $1");
        sweep(town, "2026-07-11 8:59");
        assert_eq!(files(), 2);
        sweep(town, "2026-07-11 9:01");
        assert_eq!(files(), 0);
        town.visitor().get(&format!("{talk}/wall")).ok().says("洗衣裳要留个门");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn subscribed_households_are_invited_once_and_by_day_and_the_keeper_learns_how_many_need_a_knock() {
    on_both(|town| {
        for (n, name) in ["甲", "乙", "丙", "丁", "戊", "己", "庚"].into_iter().enumerate() {
            let own = town.resident(person(town, name));
            if n < 6 {
                own.get("/messages").form("/messages").set("phone", &format!("1390000432{}", n.max(1))).send().is(303);
            }
        }
        // This household subscribed before the form named invitations.
        town.write(|tx| {
            let phone = tx.encrypt("subscription", None, "13900004325")?;
            tx.execute(
                "UPDATE subscription SET invited = FALSE WHERE county_id = $1 AND phone = $2",
                store::args![phone],
            )?;
            Ok(tx.commit_unaudited(store::UnauditedWriteReason::Preference, ()))
        });
        town.at("2026-04-12 23:00");
        let keeper = town.staff(StaffRole::Facilitator, town.village);
        let talk = page_of(call_form(&keeper, &format!("at={HAMLET}")).send());
        keeper.get(&talk).ok().says("7户，5户会收到短信，其余2户");
        town.visitor().get(&talk).ok().omits("talk-reach");
        assert_eq!(sent_at(town, "2026-04-12 23:30"), Vec::<String>::new());
        keeper.get(&format!("{talk}/call")).form_ending("/call").set("venue", "晒谷场").send().is(303);
        town.visitor().get("/stop").form("/stop").set("phone", "13900004324").send().is(303);
        let texts = sent_at(town, "2026-04-13 9:00");
        assert!(
            texts.len() == 3 && texts.iter().all(|text| text.contains("19:30，请到晒谷场") && text.contains(&talk)),
            "{texts:?}"
        );

        let keeper = town.staff(StaffRole::Facilitator, town.village);
        let off = |way| {
            keeper.get(&format!("{talk}/off")).form_ending("/off").set("way", way).set("reason", "下雨").send().is(303)
        };
        off("postpone");
        let texts = sent_at(town, "2026-04-13 9:10");
        assert!(texts.len() == 3 && texts[0].contains("改期"), "{texts:?}");
        off("cancel");
        assert_eq!(sent_at(town, "2026-04-13 9:20"), Vec::<String>::new());
        town.visitor().get(&format!("{talk}/notice")).ok().says("已取消：下雨").omits("talk-come");
        note(&keeper, &talk, "还是来了").send().is(422);
    });
}

#[test]
fn a_resident_calls_and_keeps_a_talk_unnamed_and_cannot_promise_for_the_committee() {
    on_both(|town| {
        let (she, he) = (town.resident(person(town, "李秀英")), town.resident(person(town, "葛长山")));
        let committee = town.staff(StaffRole::Committee, town.village);
        let form =
            she.get("/").menu(&["事情", "会议"]).open("/talks/call").ok().form("/talks/call").set("venue", "晒谷场");
        form.clone().set("subject", "说说葛长山占路的事").send().is(422);
        let talk = page_of(form.set("subject", "说说垃圾桶").send());
        he.get(&format!("{talk}/note")).is(403);
        he.get(&talk).ok().omits("talk-hold");
        she.get("/talks/call?at=429990101000").is(403);
        note(&she, &talk, "多放两个桶").set("taken_by", "村委会").set("due_on", "2026-04-13").send().is(303);
        ending(&she, &talk).press("agreed", "1").is(303);
        for page in [talk.clone(), format!("{talk}/wall"), format!("/api/v1/meetings/{}", &talk["/talks/".len()..])] {
            committee.get(&page).ok().says("多放两个桶").hides("李秀英");
        }
        committee.get(&talk).shows("talk-caller-residents");
        committee.get("/work").ok().hides("多放两个桶");
        assert_eq!(count(town, "SELECT COUNT(*) FROM promise WHERE county_id = $1"), 0);
        let signed = "SELECT COUNT(*) FROM entry e JOIN entry_salt s ON s.county_id = $1 AND s.entry_id = e.id
                      WHERE e.county_id = $1 AND e.noun IN ('meeting', 'point') AND s.field = 'actor'";
        assert_eq!(count(town, signed), 0);

        let afterwards = she.get("/talks/new").ok().form("/talks/new").set("held_on", "2026-04-10");
        afterwards.set("point_0", "前天坐着说的").send().is(303).follow().ok().says("2026年4月10日");
        call_form(&she, "").send().is(303);
        call_form(&she, "").set("subject", "第四回").send().is(422).says("最多同时发起3次会");
        call_form(&he, "").send().is(422).shows("refusal-talk-often");
        call_form(&committee, &format!("at={HAMLET}")).send().is(303);

        town.at("2026-05-13 9:00");
        Worker::new(town.app.clone()).delete_expired_rows_and_files().unwrap();
        assert_eq!(count(town, "SELECT COUNT(*) FROM talk_host WHERE county_id = $1"), 0);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_council_keeps_the_talks_that_it_called_and_no_others() {
    on_both(|town| {
        let council = town.put_organisation(OrganisationKind::VillagersCouncil, "柳塆理事会", town.hamlet);
        let council = town.signed_in(town.term_account(council));
        let talk = page_of(call_form(&council, "").send());
        note(&council, &talk, "清一次沟").set("taken_by", "柳塆理事会").send().is(303);
        ending(&council, &talk)
            .set("kept_by", "理事长")
            .press("agreed", "1")
            .is(303)
            .follow()
            .shows("talk-caller-organisation");
        council.get("/talks/call?at=429990101201").is(403);
        let (other, _) = called(town, &town.staff(StaffRole::Facilitator, town.village));
        council.get(&format!("{other}/note")).is(403);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_talk_that_nobody_ended_is_held_by_its_points_or_lapses() {
    on_both(|town| {
        let [drain, pond] = ["西巷一下雨就淹", "塘边没有护栏"].map(|title| town.public_matter(town.hamlet, title));
        let committee = town.staff(StaffRole::Committee, town.village);
        make_topic(&committee, &drain);
        let [held, empty] =
            [&drain, &pond].map(|number| page_of(call_form(&committee, &format!("matter={number}")).send()));
        note(&committee, &held, "沟要挖深").send().is(303);
        let anybody = town.visitor();
        sweep(town, "2026-04-13 8:00");
        anybody.get(&held).shows("talk-is-unended");
        anybody.get(&format!("/m/{pond}")).shows("talk-unrecorded").hides("要开屋场会");
        sweep(town, "2026-04-13 9:01");
        anybody.get(&held).says("开完了").omits("talk-is-agreed");
        anybody.get(&format!("/m/{drain}")).shows("plan-state-deliberated");
        ending(&town.staff(StaffRole::Committee, town.village), &held)
            .set("kept_by", "小熊")
            .press("agreed", "1")
            .is(303);
        anybody.get(&held).says("2026年4月12日").says("大家说对").says("记录人 小熊");
        sweep(town, "2026-06-12 9:00");
        anybody.get(&empty).says("已取消：约的日子过了60天");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_yard_bears_its_hosts_name_after_one_tap_and_he_is_told() {
    on_both(|town| {
        let host = town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "柳建平");
        let keeper = town.staff(StaffRole::Facilitator, town.village);
        let stopped = call_form(&keeper, "").set("venue", "柳建平家稻场").send().is(422);
        let agrees = |form: &Form| form.buttons().contains(&("named_agreed", "1"));
        let talk = page_of(stopped.forms().into_iter().find(agrees).unwrap().press("named_agreed", "1"));
        town.visitor().get(&talk).ok().says("柳建平家稻场");
        town.resident(host).get("/mine").ok().shows("notification-deed-named");
        note(&keeper, &talk, "不能罚款，罚款不合法").send().is(303);
        let blamed = note(&keeper, &talk, "柳建平最懒").forge("named_agreed", "1").send().is(422);
        assert!(!blamed.forms().iter().any(agrees));
    });
}

#[test]
fn one_transcript_fills_the_title_the_public_words_and_the_point() {
    on_both(|town| {
        let clerk = town.staff(StaffRole::Committee, town.village);
        let (talk, _) = called(town, &clerk);
        note(&clerk, &talk, "").upload("say", "b.wav", "audio/wav", &sound()).set("kind", "need").send().is(303);
        let form = clerk.get("/work").ok().open("/needs/{id}").ok().form_ending("/transcript");
        let form = form.set("heard", "村口的路灯不亮，晚上看不见。").send().is(303).follow().form_ending("/sort");
        assert_eq!(form.value("title"), Some("村口的路灯不亮"));
        form.set("outcome", "do").send().is(303);
        clerk.get(&format!("{talk}/note")).ok().says("晚上看不见").omits("transcript-hint");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_point_that_became_a_need_keeps_its_slip_and_has_one_answer() {
    on_both(|town| {
        let (keeper, clerk) =
            (town.staff(StaffRole::Facilitator, town.village), town.staff(StaffRole::Committee, town.village));
        let (talk, _) = called(town, &keeper);
        note(&keeper, &talk, "路灯坏了两盏").set("kind", "need").send().is(303);
        let point = format!(
            "{talk}/point/{}",
            crate::survey::ids(town, "SELECT point_id FROM point_keeper WHERE county_id = $1")[0]
        );
        keeper.get(&format!("{point}/slip")).is(303).follow().shows("need-look-up-send");
        clerk.get(&format!("{point}/slip")).ok().omits("need-code");
        let form = clerk.get(&point).open("/needs/{id}").form_ending("/sort");
        form.set("outcome", "do").set("reply", "周五换灯泡").send().is(303);
        town.visitor().get(&talk).ok().says("周五换灯泡");
        let (csrf, key) = (keeper.csrf(), town.id::<()>().to_string());
        keeper
            .post(&point, &[("csrf", &csrf), ("form", &key), ("outcome", "not_adopted"), ("reason", "没有经费")])
            .is(422)
            .shows("point-settled-as-need");
    });
}

#[test]
fn the_desk_lists_todays_meetings_by_their_hour() {
    on_both(|town| {
        town.at("2026-04-12 7:00");
        let keeper = town.staff(StaffRole::Committee, town.village);
        for hour in ["20:00", "19:00", "19:30"] {
            call_form(&keeper, &format!("at={HAMLET}")).set("held_on", "2026-04-12").set("hour", hour).send().is(303);
        }
        let desk = keeper.get("/work").ok();
        assert!(["19:00 葛家", "19:30 葛家", "20:00 葛家"].map(|text| desk.html().find(text).unwrap()).is_sorted());
    });
}

#[test]
fn a_point_about_something_else_stays_off_the_only_matter() {
    on_both(|town| {
        let keeper = town.staff(StaffRole::Committee, town.village);
        let number = town.public_matter(town.hamlet, "弯道装反光镜");

        let past = keeper.get(&format!("/talks/new?matter={number}")).ok().form("/talks/new");
        let past = past.set("point_0", "镜子装在坡顶").set("taken_by_0", "村委会").set("kept_by", "网格员");
        let talk =
            page_of(past.set("point_1", "打扫公厕").set("taken_by_1", "村委会").tick("matter_1", "aside").send());
        note(&keeper, &talk, "修剪树枝").set("matter", "aside").set("taken_by", "村委会").send().is(303);
        note(&keeper, &talk, "镜子选大号").set("taken_by", "村委会").send().is(303);

        town.visitor().get(&talk).ok().says("打扫公厕").says("修剪树枝");
        assert_eq!(count(town, "SELECT COUNT(*) FROM point WHERE county_id = $1 AND matter_id IS NULL"), 2);
        assert_eq!(count(town, "SELECT COUNT(*) FROM promise WHERE county_id = $1 AND matter_id IS NULL"), 2);
        town.visitor().get(&format!("/m/{number}")).ok().says("镜子选大号").hides("打扫公厕").hides("修剪树枝");
        assert_eq!(town.verify().problems, []);
    });
}
