//! The room of a formal meeting: who came for which household, hands counted, counted again, a tie, too few.

use crate::meeting::{address, call_form, lane, motion_form, topic};
use crate::page::{Form, Visitor};
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;

/// A group meeting of 柳塆, called, with its roll frozen; the day of the meeting has come and it is open. The keeper and its address.
pub fn opened(town: &Town, households: usize) -> (Visitor, String, String) {
    lane(town, households);
    let (committee, number) = topic(town);
    let called = call_form(&committee, &number, "2026-04-12", "2026-04-16").send().is(303);
    let meeting = address(&called);
    town.at("2026-04-16 19:30");
    let room = committee.get(&format!("{meeting}/roll")).ok();
    room.form_ending("/open").set("chair", "葛家老大").set("recorder", "柳会计").send().is(303);
    (committee, meeting, number)
}

/// The forms that mark units as come, in the order of the page.
pub fn doors(keeper: &Visitor, meeting: &str) -> Vec<Form> {
    let page = keeper.get(&format!("{meeting}/roll")).ok();
    page.forms().into_iter().filter(|f| f.action.ends_with("/attend")).collect()
}

/// So many households come.
pub fn come(keeper: &Visitor, meeting: &str, households: usize) {
    for door in doors(keeper, meeting).iter().take(households) {
        door.send().is(303);
    }
}

/// Puts the motion of the lane and answers the count form's action.
pub fn motion(keeper: &Visitor, meeting: &str) {
    motion_form(keeper, meeting, "construction")
        .set("text", "换大管，每户自愿出一半")
        .set("ballot_mode", "hands")
        .send()
        .is(303);
}

/// The count form of the only motion.
pub fn count_form(keeper: &Visitor, meeting: &str, hands: [&str; 3]) -> Form {
    let form = keeper.get(&format!("{meeting}/motions")).ok().form_ending("/count");
    let [yes, no, abstained] = hands;
    form.set("in_favour", yes)
        .set("against", no)
        .set("abstained", abstained)
        .set("teller", "熊家")
        .set("scrutineer", "杜家")
}

#[test]
fn a_motion_passes_when_over_half_of_those_who_came_raise_their_hands() {
    on_both(|town| {
        let (keeper, meeting, number) = opened(town, 48);
        come(&keeper, &meeting, 20);
        keeper.get(&format!("{meeting}/roll")).ok().says("到了20户").says("还差12户");
        come(&keeper, &meeting, 19);
        keeper.get(&format!("{meeting}/roll")).ok().says("到了39户").says("够了");
        motion(&keeper, &meeting);
        let many = count_form(&keeper, &meeting, ["３９", "1", "0"]).set("dissent", "怕水排到后墙").send().is(422);
        let many = many.says("比在场的39还多");
        assert_eq!(many.form_ending("/count").value("dissent"), Some("怕水排到后墙"), "what was typed is still there");
        let count = count_form(&keeper, &meeting, ["35", "2", "2"]).set("dissent", "怕水排到后墙");
        count.send().is(303);
        count.send().is(303);
        let page = keeper.get(&format!("{meeting}/motions")).ok();
        page.shows("outcome-passed").says("35户").says("怕水排到后墙");
        keeper.get(&format!("{meeting}/roll")).ok().form_ending("/close").send().is(303);
        town.visitor().get(&format!("/m/{number}")).ok().shows("plan-state-deliberated");
        town.visitor().get(&meeting).ok().hides("葛长");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn nobody_but_an_adult_of_the_household_stands_in_for_it() {
    on_both(|town| {
        let (keeper, meeting, _) = opened(town, 5);
        let doors = doors(&keeper, &meeting);
        let neighbour = doors[1].values("resident")[1].to_owned();
        let refused = doors[0].clone().forge("resident", &neighbour).send().is(422);
        refused.shows("refusal-attendance-not-of-household");
        doors[0].send().is(303);
        let again = doors[0].clone().in_second_tab(town).send();
        again.is(422).shows("refusal-attendance-already-there");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn as_many_for_as_against_is_not_passed_and_a_recount_puts_it_right_with_its_reason() {
    on_both(|town| {
        let (keeper, meeting, _) = opened(town, 6);
        come(&keeper, &meeting, 6);
        motion(&keeper, &meeting);
        count_form(&keeper, &meeting, ["3", "3", "0"]).send().is(303);
        keeper.get(&format!("{meeting}/motions")).ok().shows("outcome-not_passed");
        count_form(&keeper, &meeting, ["4", "2", "0"]).send().is(422).shows("refusal-motion-no-reason");
        count_form(&keeper, &meeting, ["3", "3", "0"])
            .set("reason", "再数一遍")
            .send()
            .is(422)
            .shows("refusal-motion-same-numbers");
        count_form(&keeper, &meeting, ["4", "2", "0"]).set("reason", "后排漏数一只手").send().is(303);
        let page = keeper.get(&format!("{meeting}/motions")).ok();
        page.shows("outcome-passed").says("后排漏数一只手").says("3户");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_household_that_is_concerned_stands_back_and_still_counts_as_come() {
    on_both(|town| {
        let (keeper, meeting, _) = opened(town, 6);
        come(&keeper, &meeting, 6);
        motion(&keeper, &meeting);
        keeper.get(&format!("{meeting}/motions")).ok().form_ending("/recuse").send().is(303);
        count_form(&keeper, &meeting, ["6", "0", "0"]).send().is(422).says("回避");
        count_form(&keeper, &meeting, ["5", "0", "0"]).send().is(303);
        keeper.get(&format!("{meeting}/motions")).ok().shows("outcome-passed");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_meeting_to_which_too_few_came_decided_nothing_and_is_taken_up_again() {
    on_both(|town| {
        let (keeper, meeting, number) = opened(town, 6);
        come(&keeper, &meeting, 3);
        motion(&keeper, &meeting);
        let close = keeper.get(&format!("{meeting}/roll")).ok().form_ending("/close");
        close.send().is(303);
        keeper.get(&meeting).ok().form_ending("/reconvene").send().is(303);
        town.visitor().get(&format!("/m/{number}")).ok().omits("plan-state-deliberated");
        // The first one's roll takes nobody any more.
        let late = keeper.get(&format!("{meeting}/roll")).ok();
        assert!(late.forms().iter().all(|f| !f.action.ends_with("/attend")));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn two_officers_who_close_a_meeting_close_it_once() {
    on_both(|town| {
        let (keeper, meeting, _) = opened(town, 6);
        come(&keeper, &meeting, 6);
        let other = town.staff(StaffRole::Committee, town.village);
        let page = format!("{meeting}/roll");
        let forms = [keeper.get(&page).ok().form_ending("/close"), other.get(&page).ok().form_ending("/close")];
        let gate = std::sync::Barrier::new(2);
        let answers: Vec<u16> = std::thread::scope(|scope| {
            let at_once = |form: &Form| {
                gate.wait();
                form.send().status.as_u16()
            };
            let threads: Vec<_> = forms.iter().map(|form| scope.spawn(move || at_once(form))).collect();
            threads.into_iter().map(|t| t.join().unwrap()).collect()
        });
        let mut sorted = answers.clone();
        sorted.sort_unstable();
        assert_eq!(sorted, [303, 409], "{answers:?}");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn nonsense_in_the_room_is_said_beside_its_field_and_nothing_typed_is_lost() {
    on_both(|town| {
        lane(town, 6);
        let (keeper, number) = topic(town);
        let called = call_form(&keeper, &number, "2026-04-12", "2026-04-16").send().is(303);
        let meeting = address(&called);
        let (room, motions) = (format!("{meeting}/roll"), format!("{meeting}/motions"));
        // Before its day it does not begin.
        keeper.get(&room).ok().says("4月16日才开，还不能开始").offers_no("/open");
        let names = [("chair", "葛家老大"), ("recorder", "柳会计")];
        keeper.force(&format!("{meeting}/open"), &names).is(422).says("4月16日才开，还不能开始");
        town.at("2026-04-16 19:30");
        let open = keeper.get(&room).ok().form_ending("/open");
        let wrong = open.clone().set("chair", &"长".repeat(81)).set("recorder", "柳\u{202e}会计").send().is(422);
        let wrong = wrong.says("个字").says("把字倒过来");
        assert_eq!(wrong.form_ending("/open").value("chair"), Some("长".repeat(81).as_str()));
        let open = open.set("chair", "葛家老大🙂").set("recorder", "柳会计");
        // Pressed twice, it opens once, and both presses lead to the same place.
        assert_eq!(open.send().is(303).location(), open.send().is(303).location());
        come(&keeper, &meeting, 6);

        let put = || motion_form(&keeper, &meeting, "construction").set("ballot_mode", "hands");
        put().send().is(422).says("请填写这一项");
        put().set("text", "换\u{0}大管").send().is(422).says("看不见的符号");
        put()
            .set("text", "换\u{202e}大管")
            .set("mover", &"长".repeat(200))
            .send()
            .is(422)
            .says("把字倒过来")
            .says("个字");
        let long = "修".repeat(5_000);
        let wrong = put().set("text", &long).send().is(422).says("个字");
        assert_eq!(wrong.form_ending("/motions").value("text"), Some(long.as_str()), "a long text is not cut");
        let form = put().set("text", "换大管🚰，每户出一半");
        assert_eq!(form.send().is(303).location(), form.send().is(303).location(), "put twice it is one motion");
        let other = form.clone().set("text", "换小管，每户出三成").send().is(409);
        other.says("换小管，每户出三成");
        let page = keeper.get(&motions).ok().says("换大管🚰，每户出一半").hides("换小管");
        assert_eq!(page.forms().iter().filter(|form| form.action.ends_with("/count")).count(), 1);

        for typed in ["", "两三", "-1", "1.5", "99999999999999999999", "1,5", "3元"] {
            let wrong = count_form(&keeper, &meeting, ["3", typed, "0"]).set("dissent", "怕水").send().is(422);
            let form = wrong.says("0到").form_ending("/count");
            assert_eq!((form.value("against"), form.value("dissent")), (Some(typed), Some("怕水")), "{typed:?}");
        }
        let wrong = count_form(&keeper, &meeting, ["3", "3", "0"])
            .set("teller", "熊\u{202e}家")
            .set("dissent", &"怕".repeat(5_000))
            .send()
            .is(422);
        wrong.says("把字倒过来").says("个字");
        let count = count_form(&keeper, &meeting, ["４", "２", "０"]);
        count.send().is(303);
        count.send().is(303);
        count.clone().set("in_favour", "5").set("against", "1").send().is(409);
        keeper.get(&motions).ok().says("4户").hides("第2次数票");

        // What no page of ours sends: an id that is none, a household of elsewhere, somebody of elsewhere.
        let door = town.id::<()>().to_string();
        for (unit, resident) in [("x\u{0}", door.as_str()), (door.as_str(), door.as_str())] {
            let csrf = keeper.csrf();
            let fields = [("form", town.id::<()>().to_string()), ("csrf", csrf)];
            let mut fields: Vec<(&str, &str)> = fields.iter().map(|(n, v)| (*n, v.as_str())).collect();
            fields.extend([("unit", unit), ("resident", resident)]);
            let answer = keeper.post(&format!("{meeting}/attend"), &fields);
            assert!(answer.status.is_client_error(), "{unit:?}: {}", answer.status);
        }
        for query in ["q=%00", "q=%E2%80%AE&show=x", "after=%00", "show=missing&after=x", "q=%F0%9F%92%A7"] {
            keeper.get(&format!("{room}?{query}")).ok();
        }

        // Closed twice with one form: the same answer. Closed again by somebody whose page is old: the room as it is, and why.
        let (one, old) = (keeper.get(&room).ok().form_ending("/close"), keeper.get(&room).ok().form_ending("/close"));
        assert_eq!(one.send().is(303).location(), one.send().is(303).location());
        old.send().is(409).says("会议当前状态为“已结束”");
        let late = count_form(&keeper, &meeting, ["4", "2", "0"]).set("reason", "再数\u{0}").send().is(422);
        late.says("看不见的符号");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_keeper_sees_who_is_still_missing_and_stays_on_the_page_where_a_household_was_marked() {
    on_both(|town| {
        let (keeper, meeting, _) = opened(town, 65);
        let room = format!("{meeting}/roll");
        come(&keeper, &meeting, 2);
        let missing = keeper.get(&room).ok().says("未到 63").says("已到 2").open("/meetings/{id}/roll?show").ok();
        let missing = missing.says("西巷3号").hides("西巷1号<");
        keeper.get(&format!("{room}?show=came")).ok().says("西巷1号").omits("roll-label-hint");
        // The sixty-third household of the missing stands on the second page, and marking it leads back there.
        let second = missing.open("/meetings/{id}/roll?after").ok().says("西巷65号");
        let door = second.forms().into_iter().find(|form| form.action.ends_with("/attend")).unwrap();
        let back = door.send().is(303).location().to_owned();
        assert!(back.contains("show=missing") && back.contains("after="), "{back}");
        keeper.get(&back).ok().says("未到 62");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn who_stands_back_after_the_count_or_a_motion_withdrawn_twice_is_told_why_not() {
    on_both(|town| {
        let (keeper, meeting, _) = opened(town, 6);
        come(&keeper, &meeting, 6);
        motion(&keeper, &meeting);
        let page = keeper.get(&format!("{meeting}/motions")).ok();
        let (recuse, withdraw) = (page.form_ending("/recuse"), page.form_ending("/withdraw"));
        count_form(&keeper, &meeting, ["4", "2", "0"]).send().is(303);
        recuse.send().is(409).says("这一条的状态为“已表决”").says("换大管");
        withdraw.send().is(409).says("这一条的状态为“已表决”").says("换大管");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn households_of_one_label_in_two_hamlets_are_told_apart_at_the_door_and_on_paper() {
    on_both(|town| {
        for (place, name) in [(town.hamlet_2, "王小河"), (town.hamlet, "王大山"), (town.hamlet, "王大海")] {
            let label = if name == "王大海" { "西巷2号" } else { "王家" };
            let home = town.household(place, label);
            town.villager(place, home, name);
        }
        let (keeper, number) = topic(town);
        let call = call_form(&keeper, &number, "2026-04-12", "2026-04-23").set("mode", "villagers_assembly.household");
        let called = call.send().is(303);
        let meeting = address(&called);
        town.at("2026-04-23 19:30");
        keeper.get(&format!("{meeting}/sign-in")).ok().says("1 柳塆 王家 2 柳塆 西巷2号 3 石埠 王家");
        let room = keeper.get(&format!("{meeting}/roll")).ok().says("石埠 王家");
        room.form_ending("/open").set("chair", "葛家老大").set("recorder", "柳会计").send().is(303);
        come(&keeper, &meeting, 3);
        motion(&keeper, &meeting);
        // Who stands back is found in the order of the list at the door.
        keeper.get(&format!("{meeting}/motions")).ok().says("柳塆 王家 柳塆 西巷2号 石埠 王家");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_numbered_household_has_its_heads_name_at_the_roll_call_and_nowhere_in_public() {
    on_both(|town| {
        let (keeper, number) = topic(town);
        let roll =
            "塆,户号,姓名,与户主关系,年龄\n柳塆,013,禾立秋,户主,45\n柳塆,013,禾满仓,父,70\n柳塆,014,谷雨生,户主,50";
        let preview = crate::people_tables::form(&keeper).set("table", roll);
        crate::people_tables::take(preview.set("extent", "additions").send());

        let called = call_form(&keeper, &number, "2026-04-12", "2026-04-16").send().is(303);
        let meeting = address(&called);
        town.at("2026-04-16 19:30");
        let room = keeper.get(&format!("{meeting}/roll")).ok();
        room.form_ending("/open").set("chair", "葛家老大").set("recorder", "柳会计").send().is(303);
        come(&keeper, &meeting, 2);
        motion(&keeper, &meeting);

        for page in ["roll", "sign-in", "motions"] {
            keeper.get(&format!("{meeting}/{page}")).ok().says("013（禾立秋）").says("014（谷雨生）");
        }
        for page in ["", "/minutes", "/roll", "/sign-in", "/motions"] {
            town.visitor().get(&format!("{meeting}{page}")).hides("禾立秋");
        }
    });
}

#[test]
fn a_household_that_was_marked_by_mistake_no_longer_counts() {
    on_both(|town| {
        let (keeper, meeting, _) = opened(town, 6);
        come(&keeper, &meeting, 3);

        let room = keeper.get(&format!("{meeting}/roll")).ok().says("到了3户");
        let mark = room.forms().into_iter().find(|form| form.action.contains("/attendance/")).unwrap();
        mark.press("what", "mistaken").is(303).follow().says("到了2户");
    });
}
