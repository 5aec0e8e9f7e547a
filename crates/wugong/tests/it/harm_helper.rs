//! A resident who accepts help: the helper does one errand, reads nothing, changes no choice, and the resident is told.

use crate::page::{Form, Page, Visitor};
use crate::poll::vote;
use crate::resolution::committee;
use crate::survey::ids;
use crate::town::{Town, on_both};
use civic::id::ResidentId;
use civic::people::consent::{ConsentInput, ConsentKind, ConsentMethod, give_consent};
use civic::people::errand::DelegatedTask;
use civic::people::standing::{Action, StaffRole};
use civic::token::StrEnum;

/// Somebody who lives alone in the hamlet.
pub fn person(town: &Town, name: &str) -> ResidentId {
    town.villager(town.hamlet, town.household(town.hamlet, name), name)
}

fn consent_form(helper: &Visitor, who: ResidentId, errand: &str) -> Form {
    let path = format!("/helper/{who}");
    helper
        .get(&path)
        .ok()
        .form(&path)
        .set("errand", errand)
        .set("agreed", if errand == "survey" { "signed" } else { "spoken" })
}

/// The helper notes a consent for one errand.
pub fn help(helper: &Visitor, who: ResidentId, errand: &str) {
    consent_form(helper, who, errand).send().is(303);
}

/// Sends a form that no page offered.
#[track_caller]
pub fn send(town: &Town, who: &Visitor, path: &str, field: (&str, &str)) -> Page {
    who.post(path, &[("csrf", &who.csrf()), ("form", &town.id::<()>().to_string()), field])
}

/// The first tick that the ballot page shows.
pub fn ticked(who: &Visitor, poll: &str) -> Option<String> {
    who.get(&format!("{poll}/ballot")).ok().forms().iter().find_map(|form| form.value("pick").map(str::to_owned))
}

/// How many waiting messages hold these words.
pub fn told(town: &Town, words: &str) -> usize {
    town.messages().iter().filter(|message| message.text.contains(words)).count()
}

/// A resident with a phone, a helper, and the number of a matter.
fn scene(town: &Town) -> (ResidentId, Visitor, Visitor, String) {
    town.at("2026-04-20 9:00");
    let who = person(town, "葛长山");
    (
        who,
        town.resident(who),
        town.staff(StaffRole::Facilitator, town.village),
        town.public_matter(town.hamlet, "先办哪几件"),
    )
}

#[test]
fn my_helper_neither_sees_nor_changes_what_i_chose() {
    on_both(|town| {
        let (me, own, helper, number) = scene(town);
        let keeper = committee(town);
        let poll = crate::poll::made(&keeper, &number);
        help(&helper, me, "ballot");
        let blank = helper.get(&format!("{poll}/ballot")).ok().text();
        vote(&own, &poll, &[2]).is(303);
        assert_eq!((helper.get(&format!("{poll}/ballot")).text(), ticked(&helper, &poll)), (blank, None));
        vote(&helper, &poll, &[5]).is(422).shows("refusal-caster-another");
        send(town, &helper, &format!("{poll}/withdraw"), ("pick", "")).is(403);
        assert_eq!(ticked(&own, &poll).as_deref(), Some("2"));

        let talk = crate::conversation::made(&keeper, &number);
        let first = |who: &Visitor| {
            who.get(&format!("{talk}/answer")).ok().form_ending("/answer").value("say-1").map(str::to_owned)
        };
        crate::conversation::say(&own, &talk, "d").is(303);
        help(&helper, me, "conversation");
        crate::conversation::say(&helper, &talk, "a").is(422).shows("refusal-caster-another");
        assert_eq!((first(&helper), first(&own)), (None, Some("disagree".into())));

        crate::survey::settle(town, 12);
        let survey = crate::survey::made(
            town,
            &keeper,
            &town.passed(civic::rules::DecisionBody::GroupMeeting, "2026-04-12", 35).number,
        );
        crate::survey::answer(&own, &survey, [1, 1, 1, 1]).is(303);
        help(&helper, me, "survey");
        crate::survey::answer(&helper, &survey, [5, 5, 5, 5]).is(422);
        keeper.get(&format!("{survey}/keep")).ok().form_ending("/paper").set("sheets", "5555").send().is(303);
        assert_eq!(
            crate::survey::sums(town, &survey).counters["gain"].boxes,
            [1, 0, 0, 0, 1],
            "paper displaces no answer"
        );
        assert_eq!(told(town, "没交成"), 3);
        own.get("/mine").ok().says("柳村官想替您交票");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn my_consent_ends_with_its_errand_and_i_am_told() {
    on_both(|town| {
        let (me, own, helper, number) = scene(town);
        let poll = crate::poll::made(&committee(town), &number);
        consent_form(&helper, me, "ballot").tick("lasting", "1").send().is(422).shows("refusal-consent-not-lasting");
        help(&helper, me, "ballot");
        town.wait_minutes(60);
        helper.get(&format!("{poll}/ballot")).is(403);
        help(&helper, me, "ballot");
        vote(&helper, &poll, &[5]).is(303);
        send(town, &helper, &format!("{poll}/ballot"), ("pick", "4")).is(409).shows("refusal-consent-errand-over");
        helper.get(&poll).ok().omits("acting-for");
        assert_eq!(told(town, "柳村官替您交了一张票"), 1);
        for page in ["/mine", "/mine/data", "/mine/export"] {
            own.get(page).ok().shows("notification-deed-ballot");
        }
        vote(&own, &poll, &[1]).is(303);

        // A conversation of two pages is one errand.
        let form = committee(town).get(&format!("/m/{number}/conversation")).form_ending("/conversation");
        let lines: Vec<_> = (1..=7).map(|n| format!("第{n}条沟要清")).collect();
        let talk = form.set("title", "清沟").set("statements", &lines.join("\n")).send().is(303);
        help(&helper, me, "conversation");
        let second = crate::conversation::say(&helper, talk.location(), "aa").is(303).follow().ok();
        second.form_ending("/answer").set("say-7", "agree").send().is(303).follow().omits("acting-for");
        assert_eq!(told(town, "替您说了看法"), 1);

        own.get("/mine/erase").form("/mine/erase").set("what", "all").tick("sure", "1").send().is(303);
        let left = "SELECT resident_id FROM notification WHERE county_id = $1 UNION SELECT resident_id FROM caster WHERE county_id = $1";
        assert!(ids(town, left).is_empty());
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_consent_opens_no_route_of_another_errand_and_none_of_my_things() {
    on_both(|town| {
        let (me, own, helper, _) = scene(town);
        own.get("/need?door=need")
            .ok()
            .need_form()
            .set("who", "named")
            .set("what", "巷子没人扫")
            .set("where", "西巷")
            .send()
            .is(303);
        for errand in DelegatedTask::ALL {
            help(&helper, me, errand.as_str());
            for route in site::routes() {
                let path = route.path.replace(['{', '}'], "");
                let ask = || {
                    if route.method == "GET" { helper.get(&path) } else { send(town, &helper, &path, ("pick", "1")) }
                };
                let nobodys = path.starts_with("/helper") || route.path.contains("{code}");
                if !nobodys && DelegatedTask::from_action(route.action).is_some_and(|other| other != *errand) {
                    ask().is(403).shows("refusal-consent-other-errand");
                } else if route.action == Action::OwnThings && route.method == "GET" {
                    let page = ask().hides("巷子没人扫");
                    assert!(!path.starts_with("/mine/") || page.status == 403, "{path}");
                }
            }
        }
    });
}

#[test]
fn my_old_consent_that_named_nothing_allows_nothing() {
    on_both(|town| {
        let (me, own, _, number) = scene(town);
        let poll = crate::poll::made(&committee(town), &number);
        let account = town.staff_account(StaffRole::Facilitator, town.village);
        let helper = town.signed_in(account);
        let given = ConsentInput {
            kind: ConsentKind::HelperActs,
            resident: Some(me),
            need: None,
            helper: Some(account),
            way: ConsentMethod::Spoken,
        };
        let old = give_consent(town.id(), given, town.now()).unwrap();
        town.deed(move |deed| {
            store::people::consent::insert(deed, &old, "替我办事")?;
            deed.tx.execute(
                "UPDATE session SET helping_id = $2 WHERE county_id = $1 AND account_id = $3",
                store::args![me, account],
            )
        });
        helper.get(&format!("{poll}/ballot")).is(403);
        send(town, &helper, &format!("/helper/{me}"), ("agreed", "")).is(422);
        own.get("/mine/data").ok().shows("resource-ended");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn without_a_phone_i_get_a_note_and_nothing_leads_from_my_unnamed_words_to_me() {
    on_both(|town| {
        let (me, helper) = (person(town, "陈秀英"), town.staff(StaffRole::Facilitator, town.village));
        let raise = |who: &str| {
            help(&helper, me, "speak");
            let form = helper.get("/need/help?at=429990101201-H01&door=need").ok().need_form();
            let form = form.set("what", "路灯不亮").set("where", "村口").set("reply", "slip").set("who", who);
            assert_eq!(
                form.send().is(303).location(),
                form.send().is(303).location(),
                "a double tap gets the same slip"
            );
            helper.get("/mine").ok().omits("acting-for");
        };
        raise("anonymous");
        let traces = "SELECT id FROM consent WHERE county_id = $1 AND resident_id IS NOT NULL
            UNION SELECT id FROM notification WHERE county_id = $1
            UNION SELECT helping_id FROM session WHERE county_id = $1 AND helping_id IS NOT NULL
            UNION SELECT s.entry_id FROM entry_salt s JOIN entry e ON e.id = s.entry_id
                WHERE s.county_id = $1 AND e.noun = 'consent' AND s.field = 'resident'";
        assert!(ids(town, traces).is_empty());

        raise("named");
        helper.get("/notifications").is(403);
        let second = town.staff(StaffRole::Supervision, town.village);
        let list = second.get("/work").ok().open("/notifications").ok();
        second.get("/notifications/print").ok().says("陈秀英").says("柳村官替您说了一件事").hides("路灯");
        let form = list.form("/notifications");
        let note = form.values("note")[0].to_owned();
        let stranger = town.staff(StaffRole::Supervision, town.village_2);
        stranger
            .call(
                "/notifications",
                &[("csrf", &stranger.csrf()), ("form", &town.id::<()>().to_string()), ("note", &note)],
            )
            .follow()
            .ok()
            .hides("陈秀英");
        form.send().is(422).says("陈秀英");
        form.tick("note", &note).send().is(303).follow().says("没有要送的");
        town.at(&format!("{} 9:00", town.today().plus_days(181)));
        wugong::work::Worker::new(town.app.clone()).delete_expired_rows_and_files().unwrap();
        assert!(ids(town, "SELECT id FROM notification WHERE county_id = $1").is_empty());
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn i_am_told_when_the_committee_notes_my_word() {
    on_both(|town| {
        let (me, _, _, number) = scene(town);
        crate::survey::settle(town, 12);
        let keeper = committee(town);
        let panel = crate::panel::made(&keeper, &number);
        let name = town.read(move |tx| tx.get(me)).name;
        let search = keeper.get(&format!("{panel}/keep")).ok().form_ending("/keep").set("q", &name).send().ok();
        search.form_ending("/volunteer").send().is(303);
        crate::harm_do::approve(
            town,
            keeper.insist(&format!("/roll/person/{me}"), &format!("/roll/person/{me}/erase"), &[("wished", "1")]),
            "/erase",
        )
        .is(303);
        assert_eq!((told(town, "抽签小组"), told(town, "删除个人信息")), (1, 1));
    });
}
