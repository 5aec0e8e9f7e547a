//! A formal meeting with several matters, and its minutes: amendments, what was said, observers, dissent, tellers, online members.

use crate::meeting::{address, call_form, lane, motion_form, open_call, say_it_is_building, topic};
use crate::page::{Form, Page, Visitor};
use crate::resolution::photo;
use crate::room::{come, count_form, doors, motion, opened};
use crate::town::{Town, on_both};
use civic::people::membership::MembershipKind;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;

/// Routes that need an open meeting.
pub const ROUTES: [&str; 6] = [
    "/meetings/{id}/notes",
    "/meetings/{id}/point",
    "/meetings/{id}/observer",
    "/meetings/{id}/dissenter",
    "/meetings/{id}/signed-paper",
    "/meetings/{id}/signed-page",
];

/// Gives an open meeting a point with voice and photo, and two signed pages. Answers their addresses.
pub fn scene(keeper: &Visitor, meeting: &str) -> [String; 3] {
    let notes = || keeper.get(&format!("{meeting}/notes")).ok();
    let point =
        notes().form_ending("/point").set("point", "管子要埋深一点").upload("photo", "a.jpg", "image/jpeg", &photo(3));
    point.upload("say", "v.wav", "audio/wav", &crate::need::sound()).send().is(303);
    for shade in [4, 5] {
        let paper = notes().form_ending("/signed-paper").set("paper", "sign_in");
        paper.upload("pages", "a.jpg", "image/jpeg", &photo(shade)).send().is(303);
    }
    let (voice, mut pages) = (notes().links("打开录音").remove(0), notes().links("签了名的签到表"));
    [voice.strip_suffix("/voice").unwrap().to_owned(), pages.remove(0), pages.remove(0)]
}

fn another(town: &Town, committee: &Visitor, title: &str) -> String {
    let number = town.public_matter(town.hamlet, title);
    crate::topic::make_topic(committee, &number);
    number
}

fn open(keeper: &Visitor, meeting: &str) {
    let room = keeper.get(&format!("{meeting}/roll")).ok();
    room.form_ending("/open").set("chair", "葛家老大").set("recorder", "柳会计").send().is(303);
}

/// The id of the motion to which a form led.
fn put(sent: Page) -> String {
    sent.is(303).location().rsplit_once("#m-").unwrap().1.to_owned()
}

fn form_of(keeper: &Visitor, meeting: &str, motion: &str, act: &str) -> Form {
    keeper.get(&format!("{meeting}/motions")).ok().form_ending(&format!("/{motion}/{act}"))
}

fn hands(form: Form, yes: &str, no: &str) -> Form {
    form.set("in_favour", yes).set("against", no).set("abstained", "0")
}

fn json(town: &Town, meeting: &str) -> serde_json::Value {
    serde_json::from_str(&town.visitor().get(&format!("/api/v1{meeting}")).ok().html()).unwrap()
}

#[test]
#[ignore = "ci: needs fonts"]
fn several_matters_share_one_notice_and_one_roll_and_each_gets_its_own_decision() {
    on_both(|town| {
        lane(town, 6);
        let (keeper, drain) = topic(town);
        let (lamps, shed) = (another(town, &keeper, "东头没有路灯"), another(town, &keeper, "晒场要搭棚"));
        let choose = keeper.get("/meetings").ok().choose("meetings-call").ok().form("/meetings/new");
        choose.send().is(422).says("请选择会议议题");
        let call =
            say_it_is_building(choose.tick("matter", &drain).tick("matter", &shed).send().ok()).form("/meetings/new");
        let call = call.set("mode", "group_meeting.household").set("convener", "villagers_committee");
        let called =
            call.set("title", "四月的小组会").set("held_on", "2026-04-18").set("venue", "葛家院子").send().is(303);
        let meeting = address(&called);
        let visitor = town.visitor();
        visitor.get(&format!("{meeting}/notice")).ok().says("表决：西巷一下雨就淹").says("表决：晒场要搭棚");

        // Three full days are left: the lamps come, the shed goes, and the roll stays.
        town.at("2026-04-14 9:00");
        let agenda = || keeper.get(&meeting).ok().choose("meeting-step-agenda").ok();
        agenda().form_ending("/agenda").send().is(422).says("议题没有变化");
        let asked = agenda().form_ending("/agenda").tick("matter", &lamps).send().ok().shows("competence-affair-hint");
        assert!(say_it_is_building(asked).form_ending("/agenda").sent().contains(&("matter", lamps.as_str())));
        let stale = agenda().form_ending("/agenda").tick("matter", &lamps).send().ok().form_ending("/agenda");
        let seen = agenda().form_ending("/agenda").tick("matter", &lamps).untick("matter", &shed).send().ok();
        seen.form_ending("/agenda").send().is(303);
        let notice = visitor.get(&format!("{meeting}/notice")).ok().says("4月14日通知").says("应到6户");
        notice.says("表决：东头没有路灯").hides("晒场");
        visitor.get(&meeting).ok().says("4月14日改过议程");
        visitor.get(&format!("/m/{shed}")).ok().hides("通知4月18日");
        town.at("2026-04-15 9:00");
        agenda().says("须提前3天通知");
        stale.send().is(422).says("须提前3天通知");

        town.at("2026-04-18 19:30");
        open(&keeper, &meeting);
        come(&keeper, &meeting, 6);
        let form = || motion_form(&keeper, &meeting, "construction").set("ballot_mode", "hands");
        form().set("text", "换大管").send().is(422);
        let about = |title: &str| {
            let page = keeper.get(&format!("{meeting}/motions")).ok().html();
            page.split(&format!("\">{title}</option>")).next().unwrap().rsplit('"').next().unwrap().to_owned()
        };
        let pipe = put(form().set("matter", &about("西巷一下雨就淹")).set("text", "换大管").send());
        let count = hands(form_of(&keeper, &meeting, &pipe, "count"), "5", "1").set("teller", "陈国平");
        count.clone().set("scrutineer", "陈\u{3000}国 平").send().is(422).says("不能是同一个人");
        count.set("scrutineer", "杜家").send().is(303);
        let light = put(form().set("matter", &about("东头没有路灯")).set("text", "装六盏灯").send());
        let count = form_of(&keeper, &meeting, &light, "count");
        assert_eq!((count.value("teller"), count.value("scrutineer")), (Some("陈国平"), Some("杜家")));
        hands(count, "6", "0").send().is(303);
        keeper.get(&format!("{meeting}/roll")).ok().form_ending("/close").send().is(303);

        for (n, (number, own, other)) in
            [(&drain, "换大管", "装六盏灯"), (&lamps, "装六盏灯", "换大管")].into_iter().enumerate()
        {
            let form = keeper.get(&format!("/m/{number}/resolve")).ok().hides(other).form_ending("/resolve");
            let made = form.set("who_acts", "村委会").send().is(303);
            let resolution = made.location().split('?').next().unwrap().to_owned();
            let posting = crate::resolution::post(&keeper, &resolution, "2026-04-18");
            visitor.get(&posting).ok().says(own).hides(other);
            let chain = visitor.get(&format!("/m/{number}")).ok().says("通知4月18日开村民小组会议");
            chain.says(&format!("定了：{own}")).hides(&format!("定了：{other}"));
            assert!(json(town, &meeting)["motions"][n]["matter"].as_str().unwrap().ends_with(number.as_str()));
        }
        let minutes =
            keeper.get(&format!("{meeting}/minutes")).ok().says("议的事：东头没有路灯").says("决议：装六盏灯");
        assert!(crate::papers::file_of(&minutes).ok().bytes.starts_with(b"%PDF-"));
        // Each dossier proves its own vote. The added matter's has the roll, though that was fixed before it came.
        let auditor = town.staff(StaffRole::Auditor, town.root);
        for (number, votes) in [(&drain, 1), (&lamps, 1), (&shed, 0)] {
            let path = crate::dossier::taken(town, &auditor, number);
            let report = crate::dossier::check(&path).report;
            assert_eq!((report.faults, report.results), (vec![], votes), "{number}");
            let parts = crate::dossier::parts(&path);
            assert!(parts.values().any(|part| String::from_utf8_lossy(part).contains("frozen_at")), "{number}");
        }
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_subscribed_household_hears_that_a_meeting_is_called_and_put_off() {
    use crate::harm_quiet_hours::sent_at;
    on_both(|town| {
        let own = town.resident(lane(town, 2)[0].1);
        own.get("/messages").form("/messages").set("phone", "13900004321").send().is(303);
        let (keeper, number) = topic(town);
        call_form(&keeper, &number, "2026-04-01", "2026-04-05").tick("on_paper", "1").send().is(303);
        let meeting = address(&call_form(&keeper, &number, "2026-04-12", "2026-04-18").send().is(303));
        let texts = sent_at(town, "2026-04-13 9:00");
        assert!(
            texts.len() == 1 && texts[0].contains("在葛家院子开村民小组会议") && texts[0].contains(&meeting),
            "{texts:?}"
        );
        let off = keeper.get(&format!("{meeting}/off")).ok().form_ending("/off");
        off.set("way", "postpone").set("reason", "下雨").send().is(303);
        let texts = sent_at(town, "2026-04-13 9:10");
        assert!(texts.len() == 1 && texts[0].contains("改期"), "{texts:?}");
    });
}

#[test]
fn a_hamlets_meeting_does_not_take_a_matter_of_another_hamlet() {
    on_both(|town| {
        let (keeper, number) = topic(town);
        let far = town.public_matter(town.hamlet_2, "石埠的桥");
        let both = open_call(&keeper, &format!("{number}&matter={far}")).form("/meetings/new");
        assert!(both.values("mode").iter().all(|mode| !mode.starts_with("group_meeting")));
        let meeting = address(&call_form(&keeper, &number, "2026-04-12", "2026-04-20").send().is(303));
        let form = keeper.get(&format!("{meeting}/agenda")).ok().hides("石埠的桥").form_ending("/agenda");
        form.forge("matter", &far).send().is(422).shows("refusal-agenda-elsewhere");
    });
}

#[test]
fn ballots_bear_the_last_amendment_even_if_an_earlier_one_is_recounted() {
    on_both(|town| {
        let (keeper, meeting, _) = opened(town, 6);
        come(&keeper, &meeting, 6);
        let form = motion_form(&keeper, &meeting, "construction");
        let main = put(form.set("text", "每户200元").set("ballot_mode", "secret").send());
        let count = |id: &str, yes| {
            let form = hands(form_of(&keeper, &meeting, id, "count"), yes, "0").tick("on_paper_ballots", "1");
            form.set("teller", "熊家").set("scrutineer", "杜家")
        };
        let amendments = ["每户300元", "每户500元"].map(|text| {
            let id =
                put(form_of(&keeper, &meeting, &main, "amend").set("affair", "construction").set("text", text).send());
            count(&id, "5").send().is(303);
            id
        });
        count(&amendments[0], "6").set("reason", "漏数一票").send().is(303);
        for sheet in [format!("{meeting}/motion/{main}/ballot"), format!("{meeting}/tally")] {
            keeper.get(&sheet).ok().says("每户500元").hides("每户200元");
        }
        keeper.get(&format!("{meeting}/notes")).ok().form_ending("/point").set("point", "管子埋深些").send().is(303);
        let history = keeper.get(&meeting.replace("/meetings/", "/history/talk/")).ok();
        assert!(history.open("/history/{kind}/{key}/edit").ok().html().contains("管子埋深些"));
    });
}

#[test]
fn an_amendment_is_voted_on_first_and_changes_the_text_that_is_resolved() {
    on_both(|town| {
        let (keeper, meeting, number) = opened(town, 6);
        come(&keeper, &meeting, 6);
        let form = motion_form(&keeper, &meeting, "construction").set("text", "每户出一半").set("ballot_mode", "hands");
        let main = put(form.send());
        let count = |id: &str, yes, no| {
            hands(form_of(&keeper, &meeting, id, "count"), yes, no).set("teller", "熊家").set("scrutineer", "杜家")
        };
        let early = count(&main, "6", "0");
        let amend = || form_of(&keeper, &meeting, &main, "amend").set("affair", "construction");
        amend().send().is(422).shows("refusal-motion-unchanged");
        amend()
            .set("text", "每户出三成")
            .set("mover", "王五")
            .set("seconder", "王 五")
            .send()
            .is(422)
            .says("不能是提议人");
        let third = put(amend().set("text", "每户出三成").set("mover", "王五").set("seconder", "赵六").send());
        early.send().is(422).shows("refusal-motion-amendment-first");
        count(&third, "4", "2").send().is(303);
        assert_eq!(amend().value("text"), Some("每户出三成"));
        // A recount before the vote on the motion takes the change back, and another one restores it.
        count(&third, "3", "3").set("reason", "多数了一只手").send().is(303);
        assert_eq!(amend().value("text"), Some("每户出一半"));
        count(&third, "5", "1").set("reason", "后排没有数到").send().is(303);
        let nothing = put(amend().set("text", "都不出").send());
        count(&nothing, "1", "5").send().is(303);
        count(&main, "6", "0").send().is(303);
        // Withdrawing a motion takes its amendment off the table too.
        let form = motion_form(&keeper, &meeting, "construction").set("text", "明天动工");
        let other = put(form.set("ballot_mode", "hands").send());
        put(form_of(&keeper, &meeting, &other, "amend").set("affair", "construction").set("text", "后天动工").send());
        form_of(&keeper, &meeting, &other, "withdraw").send().is(303);
        keeper.get(&format!("{meeting}/roll")).ok().form_ending("/close").send().is(303);

        let resolve =
            keeper.get(&format!("/m/{number}/resolve")).ok().form_ending("/resolve").set("who_acts", "村委会");
        assert_eq!(resolve.values("motion"), [main.as_str()]);
        assert!(resolve.page.text().contains("每户出三成"));
        resolve.clone().forge("motion", &third).send().is(422).shows("refusal-resolution-amendment");
        resolve.send().is(303);
        let chain = town.visitor().get(&format!("/m/{number}")).ok().says("定了：每户出三成");
        chain.says("不同意改成：都不出").hides("定了：每户出一半");
        town.visitor().get(&meeting).ok().says("原来提的：每户出一半").hides("王五");
        keeper.get(&format!("{meeting}/minutes")).ok().says("对第1条的修改意见").says("王五提，赵六附议");
        let motions = &json(town, &meeting)["motions"];
        assert_eq!((&motions[0]["amended"], &motions[1]["amends"]), (&"每户出三成".into(), &main.as_str().into()));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_minutes_hold_what_was_said_observers_dissent_and_signed_papers_and_only_keepers_see_names() {
    on_both(|town| {
        let (keeper, meeting, _) = opened(town, 6);
        come(&keeper, &meeting, 6);
        motion(&keeper, &meeting);
        let notes = || keeper.get(&format!("{meeting}/notes")).ok();
        notes().form_ending("/point").send().is(422).shows("refusal-point-nothing-said");
        notes().form_ending("/point").set("point", "管子要埋深一点").send().is(303);
        let spoken =
            notes().form_ending("/point").set("about", "").upload("say", "v.wav", "audio/wav", &crate::need::sound());
        spoken.send().is(303);
        let voice = notes().shows("notes-untyped").links("打开录音").remove(0);
        keeper.get(&voice).ok();
        notes().form(voice.strip_suffix("/voice").unwrap()).set("point", "下回早点通知").send().is(303);
        notes().form_ending("/observer").set("observer", "镇政府王干事").send().is(303);
        notes().form_ending("/observer").set("observer", "镇政府 王干事").send().is(422).shows("refusal-annex-twice");

        count_form(&keeper, &meeting, ["5", "1", "0"]).send().is(303);
        let dissent = |name: &str| notes().form_ending("/dissenter").set("dissenter", name);
        dissent("杜老三").send().is(422).shows("refusal-annex-not-asked");
        dissent("杜老三").tick("own_wish", "1").send().is(303);
        dissent("杜老四").tick("own_wish", "1").send().is(422).shows("refusal-annex-more-than-against");
        let form = motion_form(&keeper, &meeting, "construction");
        let secret = put(form.set("text", "请外村的人来修").set("ballot_mode", "secret").send());
        hands(form_of(&keeper, &meeting, &secret, "count"), "4", "2").tick("on_paper_ballots", "1").send().is(303);
        assert!(!dissent("杜老四").values("against").contains(&secret.as_str()));
        dissent("杜老四").tick("own_wish", "1").forge("against", &secret).send().is(422).shows("refusal-annex-secret");
        keeper.get(&format!("{meeting}/roll")).ok().form_ending("/close").send().is(303);

        let paper = || notes().form_ending("/signed-paper").set("paper", "minutes");
        paper().upload("pages", "a.jpg", "image/jpeg", b"no picture").send().is(422);
        paper().upload("pages", "a.jpg", "image/jpeg", &photo(9)).send().is(303);
        let signed = notes().links("签了名的会议记录").remove(0);
        assert_eq!(keeper.get(&signed).ok().header("content-type"), Some("image/jpeg"));
        let minutes =
            keeper.get(&format!("{meeting}/minutes")).ok().says("村民委员会组织法第三十二条").shows("minutes-quorum");
        let minutes =
            minutes.says("镇政府王干事").says("会上说的话 1. 下回早点通知").says("大家说： 1. 管子要埋深一点");
        minutes.says("自己要求记名的：杜老三").says("签了名的会议记录，照片1张").omits("minutes-heard");

        let visitor = town.visitor();
        visitor.get(&meeting).ok().says("管子要埋深一点").says("下回早点通知").hides("杜老三").hides("王干事");
        assert!(!json(town, &meeting).to_string().contains("杜老三"));
        for private in [&voice, &signed] {
            visitor.get(private).is(303);
        }
        for _ in 0..3 {
            notes().form_ending("/strike").send().is(303);
        }
        keeper.get(&format!("{meeting}/minutes")).ok().hides("杜老三").hides("照片1张");
        keeper.get(&signed).is(404);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn members_of_a_collective_take_part_online_and_are_shown_apart() {
    on_both(|town| {
        for (household, resident) in lane(town, 3) {
            let member = town.membership(resident, MembershipKind::Collective, town.village, household);
            town.deed(move |deed| deed.insert(&member, AuditVerb::Create));
        }
        let number = town.public_matter(town.village, "集体的鱼塘发包");
        let keeper = town.staff(StaffRole::Committee, town.village);
        crate::competence::answer(&keeper, &number, "collective_property", "鱼塘是集体的").is(303);
        let form = open_call(&keeper, &number).form("/meetings/new");
        let form = form.set("mode", "collective_assembly.person").set("convener", "collective_board");
        let called = form.set("held_on", "2026-04-23").set("venue", "村部").send().is(303);
        let meeting = address(&called);
        town.at("2026-04-23 19:30");
        open(&keeper, &meeting);
        come(&keeper, &meeting, 1);
        keeper.get(&format!("{meeting}/roll")).ok().says("还差1人");
        doors(&keeper, &meeting)
            .remove(0)
            .press("presence", "online")
            .is(303)
            .follow()
            .ok()
            .says("够了")
            .says("到了，线上参会");
        for (who, page) in [(&keeper, "/roll"), (&keeper, "/minutes"), (&town.visitor(), "")] {
            who.get(&format!("{meeting}{page}")).ok().says("到场1人，网上到会1人");
        }
        assert_eq!(json(town, &meeting)["online"]["units"], 1);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_door_guesses_nobody_refuses_online_with_the_clause_and_takes_a_signed_page_in_one_tap() {
    on_both(|town| {
        for (label, names) in [("东巷1号", ["王大山", "王小山"]), ("李秀英家", ["李大爷", "李秀英"])]
        {
            let home = town.household(town.hamlet, label);
            for name in names {
                town.villager(town.hamlet, home, name);
            }
        }
        let (keeper, meeting, _) = opened(town, 31);
        let doors = doors(&keeper, &meeting);
        assert!(doors[0].buttons().is_empty());
        let online = doors[0].clone().forge("presence", "online").send().is(422);
        online.says("不能在网上到会。依据：村民委员会组织法第三十二条");
        doors[0].send().is(303).follow().ok().says("家里的成年人到了");
        let named = doors[1].values("resident")[1];
        let id = civic::id::ResidentId::parse(named).unwrap();
        let name = town.read(move |tx| tx.get(id)).name;
        doors[1].clone().set("resident", named).send().is(303).follow().ok().says(&format!("{name}到了"));

        let first =
            keeper.get(&format!("{meeting}/roll")).ok().open("/meetings/{id}/signed-page").ok().says("第1页，共2页");
        let form = first.says("30 西巷28号").hides("西巷29号").hides("东巷1号").form_ending("/signed-page");
        let absent = form.values("unit")[0].to_owned();
        form.send().is(422).says("请清点");
        form.clone().set("signatures", "27").send().is(422).shows("signed-page-differs");
        let form = form.untick("unit", &absent).set("signatures", "27");
        let second = form.send().is(303).follow().ok().says("第2页").says("到了29户");
        form.send().is(303);
        second.form_ending("/signed-page").set("signatures", "3").send().is(303).follow().ok().says("到了32户");
        keeper.get(&format!("{meeting}/roll?show=missing")).ok().says("未到 1").says("西巷1号");
        keeper.get(&format!("{meeting}/signed-page?page=99")).ok().says("第2页已全部签到");
        assert_eq!(town.verify().problems, []);
    });
}
