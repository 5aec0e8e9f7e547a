//! Lists from the chat group: who comes, who gives, who raised a hand.

use crate::meeting::{address, call_form, lane, open_call, topic};
use crate::page::{Form, Page, Visitor};
use crate::room;
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;

/// A list in which these of the lane say the same.
fn entries(people: std::ops::RangeInclusive<usize>, words: &str) -> String {
    people.map(|n| format!("{n}. 葛长{n} {words}\n")).collect()
}

fn form(page: &Page) -> Form {
    page.form_ending("/chat-list")
}

fn paste(who: &Visitor, at: &str, list: &str) -> Form {
    form(&who.get(&format!("{at}/chat-list")).ok()).set("list", &format!("#接龙\n请大家接龙\n例 葛长1 2人\n\n{list}"))
}

fn confirm(review: &Page) -> Page {
    form(review).press("step", "take")
}

/// The name of the `n`th field of a kind.
fn field(form: &Form, kind: &str, n: usize) -> String {
    form.asks().into_iter().filter(|name| name.starts_with(kind)).nth(n).unwrap().to_owned()
}

fn stored(town: &Town) -> String {
    let mut all = crate::week::Rows::default();
    store::copy::export_all(&town.url, &mut all).unwrap();
    format!("{:?}", all.0)
}

#[test]
fn of_those_who_come_only_the_number_of_households_is_kept() {
    on_both(|town| {
        let homes = lane(town, 9);
        town.villager(town.hamlet, homes[0].0, "刘桂香");
        let namesake = town.villager(town.hamlet, homes[6].0, "李明");
        town.villager(town.hamlet, homes[7].0, "李明");
        let (keeper, number) = topic(town);
        let meeting = address(&call_form(&keeper, &number, "2026-04-12", "2026-04-16").send().is(303));
        assert_eq!(keeper.get(&meeting).ok().links("粘贴群接龙"), [format!("{meeting}/chat-list")]);
        paste(&keeper, &meeting, "").set("list", "#接龙").send().is(422).says("没有找到接龙的人");

        let list = format!("{}6、刘桂香🌹 13800138000\n⑦李明\n8. 岁月静好\n9. 留贵香\n", entries(1..=5, "2人"));
        let review = paste(&keeper, &meeting, &list).send().ok().says("5户要来").says("待确认（3条）");
        let review = review.says("前面算过了").hides("葛长9").hides("西巷6号");
        town.visitor().get(&meeting).ok().omits("sounding-coming").omits("chat-list-paste");
        let asked = form(&review);
        let (who, name) = (field(&asked, "who-", 0), field(&asked, "name-", 1));
        assert_eq!(asked.value(&who), None, "a namesake is never guessed");
        assert!(asked.values(&field(&asked, "who-", 1)).len() > 1, "a name that sounds the same is offered");
        let wrong = asked.set(&who, &namesake.to_string()).set(&name, "没这个人").press("step", "take").is(422);
        let answered = form(&wrong.says("名册上没有")).set(&name, "西巷6号");
        answered.clone().set("list", &entries(1..=9, "")).press("step", "take").is(422).says("刚才有变动");
        answered.press("step", "take").is(303);
        town.visitor().get(&meeting).ok().says("有7户说要来").hides("葛长").hides("李明");

        let grown = format!("{list}#接龙\n{}", entries(1..=9, "2人"));
        confirm(&paste(&keeper, &meeting, &grown).send().ok()).is(303);
        town.visitor().get(&meeting).ok().says("有9户说要来");
        let all = stored(town);
        assert!(all.contains("刘桂香") && !all.contains("岁月静好") && !all.contains("13800138000"));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn at_an_open_meeting_the_keeper_confirms_attendances_and_a_grown_list_doubles_none() {
    on_both(|town| {
        let (keeper, meeting, _) = room::opened(town, 8);
        let review = paste(&keeper, &meeting, &format!("{}5. 葛长5家\n6. 葛长6 请假", entries(1..=4, ""))).send().ok();
        assert_eq!(form(&review).values("use"), ["there"], "this body has no online part");
        let absent = field(&form(&review), "out-", 0);
        form(&review).tick(&absent, "1").press("step", "take").is(303).follow().ok().says("到了4户");
        let again =
            paste(&keeper, &meeting, &entries(2..=7, "")).send().ok().says("新记到会2户").shows("chat-fate-known");
        confirm(&again).is(303).follow().ok().says("到了6户");
        confirm(&paste(&keeper, &meeting, &entries(2..=7, "")).send().ok()).is(422).shows("refusal-chat-list-nothing");
        paste(&keeper, &meeting, "1. 葛长8").forge("use", "online").send().is(422);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_sounding_is_kept_as_sums_decides_nothing_and_is_refused_for_a_secret_vote() {
    on_both(|town| {
        let (keeper, meeting, number) = room::opened(town, 12);
        let (matter, anybody) = (format!("/m/{number}"), town.visitor());
        let list = format!("{}{}12. 葛长12 不反对", entries(1..=9, "同意"), entries(10..=11, "不同意"));
        let pasted = paste(&keeper, &matter, &list);
        pasted.send().is(422);
        let option = pasted.values("use")[1].to_owned();
        let review = form(&pasted.set("use", &option).send().ok());
        review.clone().set(&field(&review, "said-", 0), "abstain").press("step", "take").is(303);
        anybody.get(&matter).ok().says("赞成9户，反对2户，弃权1户").shows("sounding-advisory").hides("葛长");
        let few = paste(&keeper, &matter, &entries(1..=9, "")).set("use", "sounding").tick("bare", "1");
        confirm(&few.send().ok().says("赞成9户")).is(303).follow().ok().says("不足10户");

        room::come(&keeper, &meeting, 12);
        room::motion(&keeper, &meeting);
        let motions = || keeper.get(&format!("{meeting}/motions")).ok();
        let at = motions().form_ending("/count").action.replace("/count", "");
        assert_eq!(motions().links("粘贴群接龙"), [format!("{at}/chat-list")]);
        paste(&keeper, &at, &list).forge("use", "voting").send().is(422);
        confirm(&paste(&keeper, &at, &list).send().ok()).is(303).follow().ok().says("赞成9户，反对2户，弃权0户");
        assert_eq!(motions().form_ending("/count").value("in_favour").unwrap_or_default(), "");

        let put = motions()
            .form_ending("/motions")
            .set("affair", "other")
            .set("text", "请谁来管账")
            .set("ballot_mode", "secret")
            .send()
            .is(303);
        let secret = format!("{meeting}/motion/{}/chat-list", put.location().rsplit_once("#m-").unwrap().1);
        assert_eq!(motions().links("粘贴群接龙").len(), 1);
        assert!(keeper.get(&secret).ok().says("无记名").forms().iter().all(|form| form.action != secret));
        keeper.post(&secret, &[("csrf", &keeper.csrf()), ("list", &list), ("step", "take")]).is(422).says("无记名");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn members_of_a_collective_take_part_online_and_their_hands_go_to_the_tellers() {
    on_both(|town| {
        lane(town, 6);
        let keeper = town.staff(StaffRole::Committee, town.village);
        let members: Vec<String> = (1..=6).map(|n| format!("葛长{n}，西巷{n}号")).collect();
        let listed = keeper.get("/roll/members?village=429990101201&as=collective").ok().form("/roll/members");
        listed.set("from", "2026-01-01").set("people", &members.join("\n")).send().is(303);
        let number = town.public_matter(town.village, "鱼塘发包");
        crate::topic::make_topic(&keeper, &number);
        crate::competence::answer(&keeper, &number, "collective_property", "鱼塘是集体的").is(303);
        let call = open_call(&keeper, &number).form("/meetings/new");
        let call = call.set("mode", "collective_assembly.person").set("convener", "collective_board");
        let call = call.set("notice_on", "2026-04-12").set("held_on", "2026-04-24").set("minute", "19:30");
        let called = call.set("venue", "村部").send().is(303);
        let meeting = address(&called);
        town.at("2026-04-24 19:30");
        let keeper = town.staff(StaffRole::Committee, town.village);
        let room = keeper.get(&format!("{meeting}/roll")).ok();
        room.form_ending("/open").set("chair", "葛家老大").set("recorder", "柳会计").send().is(303);

        confirm(&paste(&keeper, &meeting, &entries(1..=2, "")).set("use", "there").send().ok()).is(303);
        let online = paste(&keeper, &meeting, &format!("{}6. 葛长6家", entries(3..=5, ""))).set("use", "online");
        confirm(&online.send().ok().says("新记到会3人").says("待确认（1条）")).is(303);
        crate::bodies::put(&keeper, &meeting);
        let count = || keeper.get(&format!("{meeting}/motions")).ok().form_ending("/count");
        let list = format!("{}5. 葛长5 反对\n6. 葛长6 同意", entries(2..=4, "同意"));
        let review = paste(&keeper, &count().action.replace("/count", ""), &list).set("use", "voting").send().ok();
        let tellers = confirm(&review.shows("chat-fate-no_voice")).is(303).follow().ok().form_ending("/count");
        assert_eq!(
            ["in_favour", "against", "abstained"].map(|name| tellers.value(name)),
            [Some("2"), Some("1"), Some("0")]
        );
        assert_eq!(count().value("in_favour").unwrap_or_default(), "", "nothing is counted before the tellers sign");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn pledges_enter_the_book_once_without_names_and_one_taken_back_stays_away() {
    on_both(|town| {
        let (keeper, _, project) = crate::project::building(town);
        let people = ["王建国", "张三", "李四", "赵六"]
            .map(|name| town.villager(town.hamlet, town.household(town.hamlet, &format!("后街{name}屋")), name));
        let book = format!("{project}/book");
        assert_eq!(keeper.get(&book).ok().links("粘贴群接龙"), [format!("{project}/chat-list")]);
        let list = "1. 王建国 五百元 出工两天\n2. 张三家 ２００元\n3. 李四 水泥10包\n4. 赵六 一点心意\n";
        let asked = form(&paste(&keeper, &project, list).send().ok().says("资金700元，出工2天，物资1样"));
        let said = field(&asked, "said-", 0);
        asked.clone().set(&said, "随意").press("step", "take").is(422).shows("chat-list-said-unknown");
        let taken = asked.set(&said, "50").pressed("step", "take");
        taken.send().is(303);
        taken.send().is(303);
        let entries = || {
            let id = civic::id::ProjectId::parse(project.rsplit('/').next().unwrap()).unwrap();
            town.read(move |tx| store::build::contribution::list_by_project(tx, id, 100))
        };
        assert_eq!(entries().len(), 5);
        assert!(entries().iter().all(|one| !one.contribution.named && one.contribution.given_on.is_none()));
        town.visitor().get(&book).ok().says("750元").hides("王建国").hides("张三");

        town.resident(people[2]).get("/mine/gifts").ok().form_ending("/take-back").send().is(303);
        let grown = format!("{}5. 赵六 3个工", list.replace("２００", "300"));
        let review = paste(&keeper, &project, &grown)
            .send()
            .ok()
            .says("资金0元，出工3天，物资0样")
            .shows("chat-fate-other_in_book");
        confirm(&review).is(303);
        assert_eq!(entries().len(), 6);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn somebody_who_is_away_is_not_counted_as_present() {
    on_both(|town| {
        let (keeper, meeting, _) = room::opened(town, 8);
        let list = "1. 葛长1\n2. 葛长2 在广东打工\n3. 葛长3 已退出\n4. 葛长4 下次";
        paste(&keeper, &meeting, list).send().ok().says("新记到会1户");
    });
}

#[test]
fn money_that_somebody_advanced_is_no_pledge() {
    on_both(|town| {
        let (keeper, _, project) = crate::project::building(town);
        for name in ["王建国", "张三"] {
            town.villager(town.hamlet, town.household(town.hamlet, &format!("后街{name}屋")), name);
        }
        paste(&keeper, &project, "1. 王建国 500元\n2. 张三 垫付300元").send().ok().says("资金500元");
    });
}
