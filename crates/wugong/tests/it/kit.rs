//! The kit's server: phones take a meeting, send their jottings in any order, and a person enters them.

use crate::meeting::{address, call_form, lane, leaves, topic};
use crate::page::{Form, Page, Visitor};
use crate::town::{Town, on_both};
use axum::body::Body;
use axum::http::Request;
use civic::decide::meeting::{Meeting, MeetingState};
use civic::hex::encode_hex;
use civic::id::MeetingId;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use store::decide::{attendance, motion_count, point};

/// A phone with a kit.
pub struct Phone<'t> {
    town: &'t Town,
    pub pack: Value,
    noted: Vec<Value>,
    /// How many milliseconds its clock is ahead.
    ahead: i64,
}

fn json_of(page: &Page) -> Value {
    serde_json::from_str(&page.html()).unwrap()
}

impl<'t> Phone<'t> {
    pub fn takes(town: &'t Town, keeper: &Visitor, at: &str, ahead: i64) -> Self {
        let now = (town.now().millis() + ahead).to_string();
        let pack = json_of(&keeper.call(&format!("{at}/kit"), &[("csrf", &keeper.csrf()), ("now", &now)]).ok());
        Self { town, pack, noted: Vec::new(), ahead }
    }

    fn text(&self, name: &str) -> &str {
        self.pack[name].as_str().unwrap()
    }

    pub fn notes(&mut self, mut one: Value) -> &mut Self {
        (one["v"], one["n"], one["id"]) =
            (json!(1), json!(self.noted.len() + 1), json!(self.town.id::<()>().to_string()));
        one["at"] = json!(self.town.now().millis() + self.ahead);
        self.noted.push(one);
        self
    }

    pub fn marks(&mut self, rows: std::ops::Range<usize>) -> &mut Self {
        for row in rows {
            self.notes(json!({ "what": "came", "unit": self.pack["units"][row][0], "who": null }));
        }
        self
    }

    pub fn says(&mut self, text: &str) -> String {
        let key = self.town.id::<()>().to_string();
        self.notes(json!({ "what": "point", "point": key, "text": text }));
        key
    }

    pub fn counts(&mut self, in_favour: i64, against: i64) -> &mut Self {
        let known = self.noted.iter().find(|one| one["what"] == "motion").map(|one| one["motion"].clone());
        let key = known.unwrap_or_else(|| {
            let (key, matter) = (json!(self.town.id::<()>().to_string()), &self.pack["matters"][0]["id"]);
            self.notes(json!({ "what": "motion", "motion": key, "text": "换大管", "matter": matter, "item": "general", "mode": "hands" }));
            key
        });
        let tally =
            json!({ "in_favour": [in_favour, 0], "against": [against, 0], "abstained": [0, 0], "invalid": [0, 0] });
        self.notes(json!({ "what": "count", "motion": key, "tally": tally, "teller": "熊家", "scrutineer": "杜家" }))
    }

    pub fn ends(&mut self, what: &str) -> &mut Self {
        self.notes(json!({ "what": what, "agreed": true }))
    }

    fn posts(&self, part: &str, pass: &str, body: Vec<u8>) -> Page {
        let request =
            Request::post(format!("/kit/{}/{part}", self.text("kit"))).header("authorization", format!("Kit {pass}"));
        self.town.visitor().ask(request, Body::from(body))
    }

    fn sends_these(&self, jottings: &[Value]) -> Page {
        let sent =
            json!({ "now": self.town.now().millis() + self.ahead, "last": self.noted.len(), "jottings": jottings });
        self.posts("jottings", self.text("pass"), sent.to_string().into_bytes())
    }

    pub fn sends(&self) -> Value {
        self.noted.chunks(200).fold(Value::Null, |_, part| json_of(&self.sends_these(part).ok()))
    }
}

/// A group meeting of so many households on the evening of its day, with its roll; a keeper and its address.
fn called(town: &Town, households: usize) -> (Visitor, String) {
    lane(town, households);
    let (committee, number) = topic(town);
    let called = call_form(&committee, &number, "2026-04-12", "2026-04-16").send().is(303);
    town.at("2026-04-16 19:30");
    (town.staff(StaffRole::Committee, town.village), address(&called))
}

pub fn join(keeper: &Visitor, meeting: &str) -> Page {
    keeper.get(&format!("{meeting}/join")).ok()
}

/// The page's form, with these values for its differences in their order.
fn settled(page: &Page, values: &[&str]) -> Form {
    let html = page.html();
    let keys: Vec<&str> = html.split("id=\"f-d-").skip(1).map(|rest| rest.split('"').next().unwrap()).collect();
    assert_eq!(keys.len(), values.len(), "{}", page.text());
    keys.iter().zip(values).fold(page.form_ending("/join"), |form, (key, value)| form.set(&format!("d-{key}"), value))
}

/// The meeting, how many came, the votes in favour of each count, and the points.
fn stands(town: &Town, address: &str) -> (Meeting, usize, Vec<i64>, Vec<String>) {
    assert_eq!(town.verify().problems, []);
    let id = MeetingId::parse(address.rsplit('/').next().unwrap()).unwrap();
    town.read(move |tx| {
        let meeting = tx.get(id)?;
        let came =
            meeting.roll.map(|roll| attendance::list_by_voter_list(tx, roll)).transpose()?.unwrap_or_default().len();
        let mut counts = motion_count::list_by_meeting(tx, id)?;
        counts.sort_by_key(|one| one.turn);
        let votes = counts.iter().map(|one| one.counting.tally.in_favour.units).collect();
        Ok((meeting, came, votes, point::list_by_meeting(tx, id)?.into_iter().map(|one| one.text).collect()))
    })
}

#[test]
fn the_phone_that_counted_sends_first_and_a_valid_vote_stays_valid() {
    on_both(|town| {
        let (keeper, meeting) = called(town, 9);
        let mut table = Phone::takes(town, &keeper, &meeting, 0);
        let mut door = Phone::takes(town, &town.staff(StaffRole::Facilitator, town.village), &meeting, -5 * 3_600_000);
        assert_eq!((&table.pack["needed"][0], &table.pack["units"][1][1]), (&json!(6), &json!("西巷2号")));
        table.notes(json!({ "what": "open", "chair": "葛家老大", "recorder": "柳会计" })).marks(0..4);
        door.marks(3..8);
        town.wait_minutes(20);
        table.says("管子要埋深一点");
        table.counts(7, 1).ends("close");
        door.counts(6, 2).ends("done");
        table.sends();
        assert!(keeper.get("/work").ok().html().contains(&format!("{meeting}/join")));
        let early = join(&keeper, &meeting).shows("kit-ask-silent").says("只记了").form_ending("/join");
        early.send().is(422);
        assert_eq!(stands(town, &meeting).0.state, MeetingState::Convened, "arriving is not entering");
        assert_eq!(door.sends(), door.sends());
        let form = settled(&join(&keeper, &meeting).says("赞成6，反对2").says("签到8笔"), &["7.0-1.0-0.0-0.0"]);
        assert_eq!(form.send().is(303).location(), meeting);
        form.send().is(303);
        let (held, came, counts, points) = stands(town, &meeting);
        assert_eq!(
            (held.state, came, counts, points),
            (MeetingState::Closed, 8, vec![6, 7], vec!["管子要埋深一点".to_owned()])
        );
        assert_eq!(held.opened_at, Some(town.now().plus_seconds(-20 * 60)));
        assert_eq!(door.sends()["entered"], true);
        town.visitor().get(&meeting).ok().shows("outcome-passed").says("2部手机");

        // What comes afterwards is an addition.
        door.marks(8..9).counts(8, 0).says("井盖也要换");
        door.sends();
        let refused = settled(&join(&keeper, &meeting), &["8.0-0.0-0.0-0.0"]).send().is(422).says("西巷9号到了");
        let form = refused.form_ending("/join").tick("out", "step refusal-attendance-not-open");
        form.send().is(422).shows("kit-join-reason-needed");
        form.set("reason", "散会以后才到").send().is(303);
        let (_, came, counts, points) = stands(town, &meeting);
        assert_eq!((came, counts, points.len()), (8, vec![6, 7, 8], 2));
    });
}

#[test]
fn broken_sendings_lose_and_double_nothing_at_an_assembly_of_500() {
    on_both(|town| {
        let (keeper, meeting) = called(town, 500);
        let mut phone = Phone::takes(town, &keeper, &meeting, 0);
        phone.marks(0..500).counts(400, 100).ends("close");
        assert_eq!(json_of(&phone.sends_these(&phone.noted[100..250]).ok())["upto"], 0);
        assert_eq!(json_of(&phone.sends_these(&phone.noted[..120]).ok())["upto"], 250);
        join(&keeper, &meeting).says("记了503笔，到了250笔");
        phone.posts("jottings", phone.text("pass"), b"{\"jottings\":[{\"n\":251,".to_vec()).is(400);
        assert_eq!(phone.sends()["upto"], 503);
        settled(&join(&keeper, &meeting).shows("kit-join-title-agreed"), &[]).send().is(303);
        let (held, came, counts, _) = stands(town, &meeting);
        assert_eq!((held.state, came, counts), (MeetingState::Closed, 500, vec![400]));
    });
}

#[test]
fn a_pass_opens_its_own_letterbox_until_it_ends() {
    on_both(|town| {
        let (keeper, meeting) = called(town, 3);
        let (mut one, other) = (Phone::takes(town, &keeper, &meeting, 0), Phone::takes(town, &keeper, "/talks", 0));
        crate::opening::write_down(town);
        let opened = "SELECT COUNT(DISTINCT o.subject_id) FROM opening o JOIN household h ON h.county_id = $1 AND h.id = o.subject_id WHERE o.county_id = $1";
        assert_eq!(town.read(move |tx| tx.fetch_number(opened, &[])), 3, "each household on the phone can learn of it");
        let again =
            [("csrf", keeper.csrf()), ("kit", one.text("kit").to_owned()), ("pass", one.text("pass").to_owned())];
        let again =
            keeper.call(&format!("{meeting}/kit"), &again.each_ref().map(|(name, value)| (*name, value.as_str())));
        assert_eq!(json_of(&again.ok())["kit"], one.pack["kit"]);
        one.says("一句话");
        for pass in [other.text("pass"), "", "zz"] {
            one.posts("jottings", pass, b"{\"jottings\":[]}".to_vec()).is(404);
        }
        one.sends_these(&[json!({ "n": 10_001 })]).is(400);
        town.at("2026-05-16 23:00");
        one.sends();
        town.at("2026-05-17 0:10");
        one.sends_these(&[]).is(404);
    });
}

#[test]
fn a_dead_battery_a_lost_phone_and_a_changed_clock_each_end_in_one_question() {
    on_both(|town| {
        let (keeper, meeting) = called(town, 6);
        let (mut table, mut door) =
            (Phone::takes(town, &keeper, &meeting, 0), Phone::takes(town, &keeper, &meeting, 0));
        table.marks(0..5).counts(5, 0);
        door.marks(5..6);
        town.wait_minutes(30);
        table.ahead = -3 * 3_600_000;
        table.sends();
        let page = join(&keeper, &meeting);
        page.forms().into_iter().find(|form| form.value("kit") == Some(door.text("kit"))).unwrap().send().is(303);
        assert_eq!(door.sends()["lost"], true);
        let page = join(&keeper, &meeting)
            .shows("kit-ask-unfinished")
            .shows("kit-ask-clock")
            .says("报丢以后又送来1笔")
            .shows("kit-ask-unclosed");
        let form = settled(&page, &["go_on", "unknown", "leave_out", "close"]);
        form.send().is(422).form_ending("/join").set("reason", "手机没找回来").send().is(303);
        let (held, came, counts, _) = stands(town, &meeting);
        assert_eq!(
            (held.state, held.on_paper, held.opened_at, came, counts),
            (MeetingState::Closed, true, None, 5, vec![5])
        );
        join(&keeper, &meeting).says("手机没找回来");
    });
}

#[test]
fn a_roll_that_was_corrected_and_a_post_that_ended_hold_nothing_back() {
    on_both(|town| {
        let households = lane(town, 6);
        let (committee, number) = topic(town);
        let meeting = address(&call_form(&committee, &number, "2026-04-12", "2026-04-16").send().is(303));
        let freeze = || committee.get(&format!("{meeting}/freeze")).ok().form_ending("/freeze").send().is(303);
        freeze();
        let account = town.staff_account(StaffRole::Facilitator, town.village);
        let mut phone = Phone::takes(town, &town.signed_in(account), &meeting, 0);
        leaves(town, households[5].1, "2026-04-12");
        freeze();
        town.deed(move |deed| {
            let mut held = store::people::standing::list_all_by_account(deed.tx, account)?.remove(0);
            held.until = Some(deed.today.plus_days(3));
            deed.update(&held, AuditVerb::End).map(drop)
        });
        town.at("2026-04-16 19:30");
        phone.marks(0..6).counts(5, 0).ends("close").sends();
        let page = join(&town.staff(StaffRole::Committee, town.village), &meeting)
            .says("4月15日就不当这个职了")
            .says("已经不在册：西巷6号");
        settled(&page, &["vouch", "go_on"]).send().is(303);
        let (held, came, ..) = stands(town, &meeting);
        assert_eq!((held.state, came), (MeetingState::Closed, 5));
    });
}

#[test]
fn a_trial_on_the_day_before_does_not_stand_in_the_way_of_the_meeting() {
    on_both(|town| {
        let (_, meeting) = called(town, 3);
        town.at("2026-04-15 10:00");
        let keeper = town.staff(StaffRole::Committee, town.village);
        let mut trial = Phone::takes(town, &keeper, &meeting, 0);
        trial.marks(0..1).says("试一试");
        trial.ends("done").sends();
        settled(&join(&keeper, &meeting).says("通知的是4月16日"), &["as_talk", "close", "close"]).send().is(303);
        assert_eq!(trial.sends()["entered"], true);
        town.at("2026-04-16 19:30");
        let keeper = town.staff(StaffRole::Committee, town.village);
        Phone::takes(town, &keeper, &meeting, 0).marks(0..3).counts(3, 0).ends("close").sends();
        settled(&join(&keeper, &meeting), &[]).send().is(303);
        let (held, came, counts, points) = stands(town, &meeting);
        assert_eq!((held.state, came, counts, points.len()), (MeetingState::Closed, 3, vec![3], 0));
    });
}

#[test]
fn of_a_meeting_that_was_called_off_only_the_points_stay() {
    on_both(|town| {
        let (keeper, meeting) = called(town, 3);
        let mut phone = Phone::takes(town, &keeper, &meeting, 0);
        keeper
            .get(&format!("{meeting}/off"))
            .ok()
            .form_ending("/off")
            .set("way", "cancel")
            .set("reason", "下雨")
            .send()
            .is(303);
        phone.marks(0..3).says("沟要先清");
        phone.counts(3, 0).ends("close").sends();
        let talk = settled(&join(&keeper, &meeting).shows("kit-ask-off-hint"), &["as_talk"])
            .send()
            .is(303)
            .location()
            .to_owned();
        phone.says("还有井盖");
        phone.sends();
        assert_eq!(settled(&join(&keeper, &meeting), &["not_agreed"]).send().is(303).location(), talk);
        assert!(!stands(town, &talk).0.agreed, "nobody read the late point back");
        let (held, came, counts, _) = stands(town, &meeting);
        assert_eq!((held.state, came, counts.len()), (MeetingState::Cancelled, 0, 0));
        assert_eq!(stands(town, &talk).3, ["沟要先清", "还有井盖"]);
    });
}

#[test]
fn a_blank_talk_comes_by_file_with_its_photo_and_passes_the_check_of_public_text() {
    on_both(|town| {
        let keeper = town.staff(StaffRole::Facilitator, town.village);
        let mut phone = Phone::takes(town, &keeper, "/talks", 0);
        let meeting = format!("/meetings/{}", phone.pack["meeting"]["id"].as_str().unwrap());
        let (photo, junk) = (include_bytes!("sideways.jpg").to_vec(), b"no sound".to_vec());
        let digest = |bytes: &[u8]| encode_hex(&Sha256::digest(bytes));
        phone.notes(json!({ "what": "open", "chair": "小孟", "form": "evening" }));
        let key = phone.says("塘边的灯坏了，有事打13812345678");
        phone.notes(json!({ "what": "file", "kind": "photo", "sha256": digest(&photo), "of": key }));
        phone.notes(json!({ "what": "file", "kind": "voice", "sha256": digest(&junk), "of": key })).ends("close");
        let files = json!({ digest(&photo): data_encoding::BASE64.encode(&photo) });
        let file = json!({ "v": 1, "kit": phone.text("kit"), "pass": phone.text("pass"), "last": 5, "jottings": phone.noted, "files": files });
        let upload = |bytes: &[u8]| {
            join(&keeper, &meeting)
                .form_ending("/lifebelt")
                .upload("lifebelt", "kit.json", "application/json", bytes)
                .send()
        };
        upload(&photo).is(422).shows("kit-lifebelt-none");
        upload(file.to_string().as_bytes()).is(303);
        assert_eq!(phone.sends()["files"], json!([digest(&photo)]));
        phone.posts(&format!("files/{}", digest(&photo)), phone.text("pass"), photo.clone()).ok();
        phone.posts(&format!("files/{}", digest(&photo)), phone.text("pass"), junk.clone()).is(400);
        assert!(
            json_of(&phone.posts(&format!("files/{}", digest(&junk)), phone.text("pass"), junk).is(422))["error"]
                .is_string()
        );

        let talk = settled(&join(&keeper, &meeting), &["leave_out"])
            .send()
            .form_ending("/join")
            .set("reason", "录音坏了")
            .press("do", "enter")
            .is(303)
            .location()
            .to_owned();
        let form = join(&keeper, &meeting).click("13812345678").ok().form_ending("/correct");
        form.send().is(422);
        form.set("point", "塘边的灯坏了").send().is(303);
        town.visitor().get(&talk).ok().shows("talk-form-evening").says("塘边的灯坏了").hides("13812345678");
        let id = stands(town, &talk).0.id;
        assert!(town.read(move |tx| point::list_by_meeting(tx, id))[0].photo.is_some());
        let later = town.today().plus_days(31);
        let forget = move |tx: &mut store::Tx<'_>| {
            store::decide::kit::delete_expired_texts_and_files(tx, later)
                .map(|gone| tx.commit_unaudited(store::UnauditedWriteReason::Jottings, gone))
        };
        assert_eq!(town.write(forget), 5);
    });
}

/// A talk that is called for today; a keeper and its address as a meeting.
fn called_talk(town: &Town) -> (Visitor, String) {
    let keeper = town.staff(StaffRole::Committee, town.village);
    let form = keeper.get("/talks/call").ok().form("/talks/call").set("venue", "晒谷场");
    let talk = address(&form.send().is(303)).replace("/talks/", "/meetings/");
    (keeper, talk)
}

#[test]
fn a_talk_without_a_difference_enters_by_itself() {
    on_both(|town| {
        let (keeper, talk) = called_talk(town);
        Phone::takes(town, &keeper, &talk, 0);
        let mut phone = Phone::takes(town, &keeper, &talk, 0);
        phone.says("塘要清");
        assert_eq!(phone.sends()["entered"], false);
        assert_eq!(phone.ends("close").sends()["entered"], true);
        assert_eq!(stands(town, &talk).3, ["塘要清"]);
    });
}

#[test]
fn a_talk_that_is_held_early_dates_its_promise_on_that_day() {
    on_both(|town| {
        let keeper = town.staff(StaffRole::Committee, town.village);
        let call =
            keeper.get("/talks/call").ok().form("/talks/call").set("venue", "晒谷场").set("evening", "2026-04-14");
        let talk = address(&call.send().is(303)).replace("/talks/", "/meetings/");

        let mut phone = Phone::takes(town, &keeper, &talk, 0);
        phone.notes(json!({ "what": "point", "point": town.id::<()>().to_string(), "text": "塘要清", "by": "村委会" }));
        assert_eq!(phone.ends("close").sends()["entered"], true);

        let made: (civic::time::Day,) =
            town.read(|tx| tx.fetch_one("SELECT made_on FROM promise WHERE county_id = $1", &[]));
        assert_eq!(made.0, town.today());
    });
}

#[test]
fn only_the_doubtful_point_waits_and_its_volunteer_agrees_in_one_tap() {
    on_both(|town| {
        town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "柳建平");
        let (keeper, meeting) = called_talk(town);
        let mut phone = Phone::takes(town, &keeper, &meeting, 0);
        phone.says("不能罚款，罚款不合法");
        phone.says("柳建平家的水费还没交");
        phone.notes(json!({ "what": "point", "point": town.id::<()>().to_string(), "text": "塘要清", "by": "柳建平" }));
        assert_eq!(phone.ends("close").sends()["entered"], true);
        let talk = meeting.replace("/meetings/", "/talks/");
        let public = || town.visitor().get(&talk).ok();
        public().says("罚款不合法").says("塘要清").shows("point-withheld").hides("柳建平");
        for path in [format!("/api/v1{meeting}"), "/search?q=水费".to_owned()] {
            town.visitor().get(&path).hides("柳建平");
        }

        assert!(keeper.get("/work").ok().html().contains(&format!("{meeting}/join")));
        let waiting = join(&keeper, &meeting).says("水费还没交");
        let stopped = waiting.click("塘要清").ok().form_ending("/correct").send().is(422);
        let consent = stopped.forms().into_iter().find(|form| form.buttons().contains(&("named_agreed", "1")));
        consent.unwrap().press("named_agreed", "1").is(303);
        public().says("柳建平").hides("水费");

        town.at("2026-07-20 9:00");
        crate::resolution::sweep(town);
        assert_eq!(stands(town, &talk).3.len(), 2);
    });
}

#[test]
fn a_late_phones_yes_does_not_overrule_a_no_that_was_entered() {
    on_both(|town| {
        let (keeper, talk) = called_talk(town);
        let (mut one, mut late) = (Phone::takes(town, &keeper, &talk, 0), Phone::takes(town, &keeper, &talk, 0));
        one.says("路灯要修");
        assert_eq!(one.notes(json!({ "what": "close", "agreed": false })).sends()["entered"], true);
        late.says("塘要清");
        assert_eq!(late.ends("close").sends()["entered"], false);
        settled(&join(&keeper, &talk).shows("kit-ask-agreed"), &["not_agreed"]).send().is(303);
        assert!(!stands(town, &talk).0.agreed);
    });
}

#[test]
fn one_phones_yes_does_not_overrule_the_other_phones_no() {
    on_both(|town| {
        let (keeper, talk) = called_talk(town);
        let (mut one, mut other) = (Phone::takes(town, &keeper, &talk, 0), Phone::takes(town, &keeper, &talk, 0));
        one.says("塘要清");
        assert_eq!(one.ends("close").sends()["entered"], true);
        let agreed = town.app.locale(app::Lang::Zh).t("talk-is-agreed");
        let public = || town.visitor().get(&talk.replace("/meetings/", "/talks/")).ok();
        public().says(&agreed);
        other.says("路灯要修");
        assert_eq!(other.notes(json!({ "what": "close", "agreed": false })).sends()["entered"], false);
        public().hides(&agreed);
        let page = join(&keeper, &talk).shows("kit-ask-agreed");
        page.form_ending("/join").send().is(422);
        settled(&page, &["not_agreed"]).send().is(303);
        assert_eq!((stands(town, &talk).3.len(), stands(town, &talk).0.agreed), (2, false));
    });
}

#[test]
fn two_wordings_of_one_motion_are_asked_about_with_their_counts_and_no_preset() {
    on_both(|town| {
        let (keeper, meeting) = called(town, 9);
        let (mut one, mut other) = (Phone::takes(town, &keeper, &meeting, 0), Phone::takes(town, &keeper, &meeting, 0));
        one.notes(json!({ "what": "open", "chair": "熊家" })).marks(0..9).counts(8, 1).ends("close").sends();
        let (key, matter) = (town.id::<()>().to_string(), other.pack["matters"][0]["id"].clone());
        other.notes(json!({ "what": "motion", "motion": key, "text": "排水那事，照老陈讲的办", "matter": matter, "item": "general", "mode": "hands" }));
        other.counts(7, 1).ends("done").sends();
        join(&keeper, &meeting).says("赞成8").says("赞成7").form_ending("/join").send().is(422).says("请选择一项");
        settled(&join(&keeper, &meeting), &["same_later"]).send().is(422).says("照老陈讲的办");
    });
}

#[test]
fn a_point_that_a_phone_marked_as_a_need_reaches_the_committee() {
    on_both(|town| {
        let (keeper, talk) = called_talk(town);
        let mut phone = Phone::takes(town, &keeper, &talk, 0);
        phone.says("今天人来得齐");
        phone.notes(
            json!({ "what": "point", "point": town.id::<()>().to_string(), "text": "塘要清", "became": "need" }),
        );
        assert_eq!(phone.ends("close").sends()["entered"], true);
        crate::resolution::committee(town).get("/needs/sort").ok().says("塘要清").hides("今天人来得齐");
        let id = civic::id::MeetingId::parse(talk.rsplit('/').next().unwrap()).unwrap();
        let points = town.read(move |tx| store::decide::point::list_by_meeting(tx, id));
        let slip = format!("/talks/{id}/point/{}/slip", points.iter().find(|one| one.need.is_some()).unwrap().id);
        keeper.get(&slip).is(303).follow().shows("need-slip-hold");
        town.visitor().get(&slip).ok().omits("need-slip-hold");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_phone_does_not_vouch_for_a_point_that_was_noted_online() {
    on_both(|town| {
        let (keeper, talk) = called_talk(town);
        let mut phone = Phone::takes(town, &keeper, &talk, 0);
        keeper
            .get(&format!("{talk}/note").replace("meetings", "talks"))
            .ok()
            .form_ending("/point")
            .set("point", "塘要清")
            .send()
            .is(303);
        phone.says("路灯要修");
        assert_eq!(phone.ends("close").sends()["entered"], false);
        town.at("2026-05-10 9:00");
        crate::resolution::sweep(town);
        let keeper = crate::resolution::committee(town);
        settled(&join(&keeper, &talk).shows("kit-ask-agreed"), &["not_agreed"]).send().is(303);
        assert!(!stands(town, &talk).0.agreed);
    });
}

#[test]
fn a_point_that_is_added_after_the_read_back_ends_the_claim_that_all_agreed() {
    on_both(|town| {
        let (keeper, talk) = called_talk(town);
        let talk = talk.replace("meetings", "talks");
        let note = |text: &str| {
            keeper.get(&format!("{talk}/note")).ok().form_ending("/point").set("point", text).send().is(303)
        };
        note("水沟要清");
        keeper.get(&format!("{talk}/end")).ok().form_ending("/end").press("agreed", "1").is(303);
        town.visitor().get(&talk).ok().says("大家说对");
        note("水沟不用清了");
        town.visitor().get(&talk).ok().omits("kit-page-agreed");
    });
}
