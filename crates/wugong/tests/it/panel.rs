//! A panel drawn by lot: people say yes, a thousand numbered lists are published, a number that everybody sees chooses one, and a stranger can
//! check that everybody's chance was right.

use crate::page::Visitor;
use crate::resolution::committee;
use crate::survey::{households, ids, neighbours, settle};
use crate::town::{Town, on_both};
use civic::decide::panel::{PanelForm, create_panel};
use civic::record::AuditVerb;
use count::command::Command;
use count::said::Lang;

/// A panel of three that looks for people for ten days; its path.
pub fn made(who: &Visitor, number: &str) -> String {
    let form = who.get(&format!("/m/{number}/panel")).ok().form_ending("/panel");
    let form = form.set("title", "水沟评议小组").set("task", "看看水沟修得怎么样，开两次会").set("seats", "3");
    form.send().is(303).location().to_owned()
}

/// One whose lists are published; its path.
pub fn listed(town: &Town, who: &Visitor, number: &str) -> String {
    settle(town, 3);
    let (now, today) = (town.now(), town.today());
    let number = civic::lifecycle::code::PublicNumber::parse(number).unwrap();
    let id = town.id();
    town.deed(move |deed| {
        let matter = store::lifecycle::matter::get_by_number(deed.tx, &number)?;
        let form = PanelForm {
            title: "路灯评议小组",
            task: "看看路灯亮不亮",
            seats: 3,
            until: today.plus_days(-1),
            draw_on: today.plus_days(3),
            draw_by: "会上当众摸三个球",
        };
        let panel = create_panel(&matter, &form, (id, now, today.plus_days(-9))).unwrap();
        deed.insert(&panel, AuditVerb::Create)?;
        for who in neighbours(deed.tx, matter.place)? {
            store::decide::panel::insert_volunteer(deed.tx, id, who)?;
        }
        Ok(())
    });
    who.get(&format!("/panels/{id}/keep")).ok().form_ending("/lists").send().is(303).location().to_owned()
}

/// What somebody is told who checks the three files.
fn verified(town: &Town, panel: &str) -> (u8, String) {
    let names = ["book.json", "categories.csv", "respondents.csv"];
    let files = names.map(|name| (name, town.visitor().get(&format!("{panel}/{name}")).ok().html().into_bytes()));
    let read = |path: &str| {
        let found = files.iter().find(|(name, _)| *name == path);
        found.map(|(_, bytes)| bytes.clone()).ok_or_else(|| "no such file".to_owned())
    };
    let [book, categories, respondents] = names;
    let ended = Command::typed(["verify", book, categories, respondents]).unwrap().run(Lang::En, &read);
    (ended.code, ended.out + &ended.err)
}

#[test]
fn who_said_yes_is_drawn_by_a_number_that_everybody_saw() {
    on_both(|town| {
        let number = town.public_matter(town.hamlet, "西巷排水沟");
        let who = committee(town);
        let people = households(town, 8);
        let form = || who.get(&format!("/m/{number}/panel")).ok().form_ending("/panel");
        let typed = form().set("title", "评议小组").set("task", "看看");
        typed.clone().set("seats", "2").send().is(422).says("最少3人");
        typed.set("draw_on", &town.today().to_string()).send().is(422).says("至少隔一天");
        let panel = made(&who, &number);
        people[0].get("/p/429990101201-H01/stages/decide").ok().says("愿意参加吗：水沟评议小组");
        town.visitor().get(&format!("/m/{number}")).ok().says("抽签小组：水沟评议小组");

        // People say yes and step back; who lives elsewhere is not asked.
        let press = |one: &Visitor, end: &str| one.get(&panel).ok().form_ending(end).send();
        for one in &people[..7] {
            press(one, "/join").is(303);
        }
        press(&people[6], "/leave").is(303);
        people[0].get(&panel).ok().shows("roster-mine").omits("panel-join");
        let elsewhere = town.household(town.village_2, "外村1号");
        town.resident(town.villager(town.village_2, elsewhere, "石大山")).get(&panel).ok().omits("panel-join");
        // By word of mouth: the committee notes it.
        let found = who.get(&format!("{panel}/keep?q=柳春8")).ok();
        found.form_ending("/volunteer").send().is(303);
        found.form_ending("/volunteer").send().is(303);
        who.get(&format!("{panel}/keep?q=柳春8"))
            .ok()
            .form_ending("/volunteer")
            .send()
            .is(422)
            .shows("refusal-panel-joined");
        who.get(&format!("{panel}/keep")).ok().says("报名7人");

        // Lists come after the last day and before the draw.
        let hand = [("csrf", who.csrf()), ("form", town.id::<()>().to_string())];
        let hand = hand.each_ref().map(|(name, value)| (*name, value.as_str()));
        who.post(&format!("{panel}/lists"), &hand).is(422).shows("refusal-panel-running");
        let last = town.today().plus_days(10);
        town.at(&format!("{} 9:00", last.plus_days(1)));
        let who = committee(town);
        who.get(&format!("{panel}/keep")).ok().form_ending("/lists").send().is(303);
        let (code, said) = verified(town, &panel);
        assert_eq!(code, 0, "{said}");
        let table = town.visitor().get(&format!("{panel}/respondents.csv")).ok().html();
        assert!(table.lines().count() == 8 && !table.contains("柳春"), "{table}");
        people[0].get(&panel).ok().says("您是").says("一共1000张名单");
        // The same lists hang out on paper.
        let paper = town
            .visitor()
            .get(&panel)
            .ok()
            .open("/panels/{id}/print")
            .ok()
            .shows("panel-sheet-text")
            .hides("柳春")
            .html();
        let (list, book) =
            (paper.split("<dt>417</dt><dd>").nth(1), town.visitor().get(&format!("{panel}/book.json")).ok());
        let book: serde_json::Value = serde_json::from_str(&book.html()).unwrap();
        let mut named: Vec<u32> =
            book["panels"][417].as_array().unwrap().iter().map(|id| id.as_str().unwrap().parse().unwrap()).collect();
        named.sort_unstable();
        let named: Vec<String> = named.iter().map(u32::to_string).collect();
        assert!(
            list.unwrap().starts_with(&format!("{}</dd>", named.join(" "))) && paper.matches("<dt>").count() == 1000
        );

        // The number is drawn on its day.
        let draw = |typed: &str| who.insist(&format!("{panel}/keep"), &format!("{panel}/draw"), &[("number", typed)]);
        draw("417").is(422).shows("refusal-panel-not-today");
        town.at(&format!("{} 20:00", last.plus_days(5)));
        draw("41").is(422).shows("refusal-panel-number");
        draw("417").is(303);
        town.visitor().get(&panel).ok().says("摸到417号").shows("panel-drawn-note").hides("柳春");
        who.get(&format!("{panel}/keep")).ok().shows("panel-tell").says("柳春");
        assert_eq!(town.verify().problems, []);
        // Whoever was looked up, and whoever was told, sees that their name was read.
        crate::opening::write_down(town);
        people[7].get("/mine/openings").ok().shows("opened-other");
        // A form that comes back stands on its page again, with the names.
        let times = "SELECT CAST(SUM(times) AS BIGINT) FROM opening WHERE county_id = $1";
        let openings = || town.read(move |tx| tx.fetch_number(times, &[]));
        let before = openings();
        draw("417").is(422).says("柳春");
        crate::opening::write_down(town);
        assert!(openings() > before, "whoever sent it read the names");

        // Somebody cannot come after all: the next by the lists does, and nobody chooses who.
        let gone = || who.get(&format!("{panel}/keep")).ok().form_ending("/gone");
        gone().send().is(422).shows("panel-gone-ask");
        gone().tick("asked", "1").forge("gone", "999").send().is(422).shows("refusal-panel-no-seat");
        let change = gone().tick("asked", "1");
        change.clone().send().is(303);
        change.send().is(303);
        let changed = |n| assert_eq!(town.visitor().get(&panel).ok().html().matches("号来不了").count(), n);
        changed(1);
        // Or they say so themselves, and no entry says whose words it was.
        let drawn = people.iter().find(|one| one.get(&panel).ok().html().contains("号，抽中了")).unwrap();
        drawn.get(&panel).ok().form_ending("/leave").send().is(303);
        drawn.get(&panel).ok().shows("panel-number-not-drawn").omits_label("panel-leave");
        changed(2);
        assert_eq!(town.verify().problems, []);

        // Long after, nobody knows any more who said yes.
        town.at(&format!("{} 9:00", last.plus_days(5 + 91)));
        wugong::work::Worker::new(town.app.clone()).run_end_of_day_transitions().unwrap();
        assert!(ids(town, "SELECT resident_id FROM panel_volunteer WHERE county_id = $1").is_empty());
        town.visitor().get(&panel).ok().says("摸到417号");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn lists_that_missed_the_day_of_the_draw_wait_for_new_days() {
    on_both(|town| {
        let number = town.public_matter(town.hamlet, "西巷排水沟");
        let keep = format!("{}/keep", made(&committee(town), &number));
        let today = town.today().plus_days(30);
        town.at(&format!("{today} 9:00"));

        let who = committee(town);
        who.get("/work?kind=panel_list").says("水沟评议小组");
        let page = who.get(&keep).ok().shows("panel-lists-too-late").omits("panel-lists-go");
        page.form_ending("/put-off")
            .set("until", &today.to_string())
            .set("draw_on", &today.plus_days(3).to_string())
            .send()
            .is(303);

        who.get(&keep).ok().omits("panel-lists-too-late");
        who.get("/work?kind=panel_list").hides("水沟评议小组");
    });
}

#[test]
fn too_few_people_wait_for_more() {
    on_both(|town| {
        let number = town.public_matter(town.hamlet, "西巷排水沟");
        let panel = made(&committee(town), &number);
        for one in &households(town, 2) {
            one.get(&panel).ok().form_ending("/join").send().is(303);
        }
        let last = town.today().plus_days(10);
        town.at(&format!("{} 9:00", last.plus_days(1)));
        let who = committee(town);
        who.get(&format!("{panel}/keep")).ok().form_ending("/lists").send().is(422).says("不足3人");
        let later = who.get(&format!("{panel}/keep")).ok().form_ending("/put-off");
        let later = later.set("until", &last.plus_days(20).to_string()).set("draw_on", &last.plus_days(25).to_string());
        later.send().is(303);
        town.visitor().get(&panel).ok().says("报名到");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_chance_is_told_by_the_hamlet_whose_seats_decide_it() {
    on_both(|town| {
        let number = town.public_matter(town.village, "村口路灯");
        let panel = made(&committee(town), &number);
        // Of four in one hamlet one says yes, of four in the other all do: the one has the seat that is theirs, the others share theirs.
        let people = |hamlet, name: &str| -> Vec<Visitor> {
            let one = |at: usize| {
                let household = town.household(hamlet, &format!("{at}号"));
                town.resident(town.villager(hamlet, household, &format!("{name}{at}")))
            };
            (1..=4).map(one).collect()
        };
        let (few, many) = (people(town.hamlet, "柳春"), people(town.hamlet_2, "石夏"));
        for one in few.iter().take(1).chain(&many) {
            one.get(&panel).ok().form_ending("/join").send().is(303);
        }
        town.at(&format!("{} 9:00", town.today().plus_days(11)));
        committee(town).get(&format!("{panel}/keep")).ok().form_ending("/lists").send().is(303);
        few[0].get(&panel).ok().shows("panel-tickets-all").hides("000，");
        many[0]
            .get(&panel)
            .ok()
            .says("您在其中500张上")
            .says("名额说明：柳塆有1人报名，至少占1个名额，其余名额分给其他地方。");
    });
}
