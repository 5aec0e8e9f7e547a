//! A conversation: people say agree, disagree or pass, add thoughts of their own, and see afterwards what all agree on. Who said what is gone then.

use crate::page::Visitor;
use crate::resolution::committee;
use crate::survey::{households, ids, neighbours, settle};
use crate::town::{Town, on_both};

const LINES: &str = "水沟要先修\n钱不够就分两年\n路可以晚一点\n每户都出一点工\n晚上施工不好";

/// A conversation of ten days; its path.
pub fn made(who: &Visitor, number: &str) -> String {
    let form = who.get(&format!("/m/{number}/conversation")).ok().form_ending("/conversation");
    form.set("title", "巷子里的水该怎么排").set("statements", LINES).send().is(303).location().to_owned()
}

/// Says something to each statement of the page: `a`, `d`, `p`, or nothing.
pub fn say(who: &Visitor, one: &str, said: &str) -> crate::page::Page {
    let mut form = who.get(&format!("{one}/answer")).ok().form_ending("/answer");
    for (position, letter) in (1..).zip(said.chars()) {
        let word = match letter {
            'a' => "agree",
            'd' => "disagree",
            'p' => "pass",
            _ => continue,
        };
        form = form.set(&format!("say-{position}"), word);
    }
    form.send()
}

fn over(town: &Town, one: &str) -> crate::page::Page {
    town.at(&format!("{} 1:00", town.today().plus_days(11)));
    wugong::work::Worker::new(town.app.clone()).run_end_of_day_transitions().unwrap();
    assert!(ids(town, "SELECT resident_id FROM conversation_answer WHERE county_id = $1").is_empty());
    let writers: Vec<(i64,)> = town
        .read(|tx| tx.fetch_all("SELECT COUNT(*) FROM statement WHERE county_id = $1 AND writer_id IS NOT NULL", &[]));
    assert_eq!(writers, [(0,)]);
    town.visitor().get(one).ok()
}

#[test]
fn people_say_what_they_think_and_only_sums_stay() {
    on_both(|town| {
        let number = town.public_matter(town.hamlet, "西巷一下雨就淹");
        let who = committee(town);
        let people = households(town, 12);
        let form = who.get(&format!("/m/{number}/conversation")).ok().form_ending("/conversation");
        form.set("title", "怎么排水").set("statements", "只有一句").send().is(422).says("开头至少3句");
        let one = made(&who, &number);
        people[0].get("/p/429990101201-H01/stages/decide").ok().says("说说看法：巷子里的水该怎么排");

        say(&people[0], &one, "").is(422).shows("refusal-conversation-nothing");
        for person in &people {
            say(person, &one, "aapd").is(303);
        }
        // A later word takes the place of an earlier one.
        say(&people[0], &one, "d").is(303);
        town.visitor().get(&one).ok().shows("conversation-say-open").omits("conversation-sums");

        // Somebody adds a thought, and the committee looks at it by the rules.
        let add = |text: &str| people[1].get(&format!("{one}/answer")).ok().form_ending("/statement").set("text", text);
        add("从后山绕一条沟").send().is(303);
        add("柳老三家不讲理").send().is(303);
        add(&"长".repeat(81)).send().is(422);
        town.visitor().get(&one).ok().hides("从后山绕一条沟");
        let look = |text: &str, find: &str| {
            let page = who.get(&format!("{one}/keep")).ok().says(text);
            page.form_ending("/look").set("find", find).send().is(303);
        };
        look("从后山绕一条沟", "show");
        look("柳老三家不讲理", "person");
        town.visitor().get(&one).ok().omits("statement-fault-person");
        let second =
            town.staff(civic::people::standing::StaffRole::Supervision, town.village).get(&format!("{one}/refusals"));
        second.shows("conversation-refused-by-committee").form_ending("/refusals").set("find", "person").send().is(303);
        town.visitor().get(&one).ok().says("从后山绕一条沟").hides("柳老三").says("点了人名，或者骂人：1句");
        let left_open = add("又加一句");
        add("再加一句").send().is(303);
        people[1].get(&format!("{one}/answer")).ok().says("每人最多加3句").offers_no("/statement");
        left_open.send().is(422).says("每人最多加3句");

        people[2].get(&format!("{one}/answer")).form_ending("/statement").set("text", "先公开账").send().is(303);
        town.at(&format!("{} 9:00", town.today().plus_days(5)));
        let unread = town
            .staff(civic::people::standing::StaffRole::Supervision, town.village)
            .get("/work")
            .open("/conversations/{id}/refusals")
            .form_ending("/refusals");
        unread.clone().set("find", "person").send().is(422);
        unread.set("find", "show").send().is(303);
        let shown =
            over(town, &one).says("没有问到大家：1句").says("12人说了看法").says("11人同意，1人不同意，0人说不准");
        shown.says("12人同意，0人不同意");
        town.visitor().get(&format!("/m/{number}")).ok().says("大家怎么看：巷子里的水该怎么排");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn of_many_people_there_is_a_map_and_of_few_nothing() {
    on_both(|town| {
        let number = town.public_matter(town.hamlet, "西巷一下雨就淹");
        let who = committee(town);
        let (few, many) = (made(&who, &number), made(&who, &number));
        for (at, person) in households(town, 32).iter().enumerate() {
            say(person, &many, if at % 2 == 0 { "aadda" } else { "aaadd" }).is(303);
            if at < 9 {
                say(person, &few, "aaaaa").is(303);
            }
        }
        let shown = over(town, &many)
            .says("32人说了看法")
            .says("大多数人同意的：2句")
            .says("看法不一的：2句")
            .says("水沟要先修");
        assert!(shown.html().contains("/map.svg\""));
        town.visitor().get(&few).ok().says("说看法的不到10人").omits("conversation-sums");
        let result = town.visitor().get(&format!("{many}/result.json")).ok().html();
        assert!(result.contains("wugong.opinion/1"), "{result}");
        let picture = town.visitor().get(&format!("{many}/map.svg")).ok();
        assert_eq!(picture.header("content-type"), Some("image/svg+xml"));
        assert_eq!(town.verify().problems, []);
    });
}

/// One that is over, with its map; its path.
pub fn mapped(town: &Town, number: &str) -> String {
    use civic::decide::conversation::{StatementStance, create_conversation};

    settle(town, 32);
    let (now, today) = (town.now(), town.today());
    let number = civic::lifecycle::code::PublicNumber::parse(number).unwrap();
    let id = town.id();
    town.deed(move |deed| {
        let matter = store::lifecycle::matter::get_by_number(deed.tx, &number)?;
        let form = ("去年怎么排的水", LINES, today.plus_days(-1));
        let (one, statements) = create_conversation(&matter, form, (id, now, today.plus_days(-9))).unwrap();
        store::decide::conversation::insert_with_statements(deed, &one, &statements)?;
        let said = |at: usize, n: usize| {
            (i64::try_from(n).unwrap(), [StatementStance::Agree, StatementStance::Pass][(at + n) % 2])
        };
        for (at, who) in neighbours(deed.tx, matter.place)?.into_iter().enumerate() {
            let said: Vec<(i64, StatementStance)> = (1..=5).map(|n| said(at, n)).collect();
            store::decide::conversation::upsert_answers(deed.tx, id, who, &said)?;
        }
        Ok(())
    });
    wugong::work::Worker::new(town.app.clone()).run_end_of_day_transitions().unwrap();
    format!("/conversations/{id}")
}
