//! A facility is inspected, mended and paid for, and its room is booked.

use crate::harm_helper::person;
use crate::manage::{fault, old, report};
use crate::page::{Form, Visitor};
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;
use wugong::work::Worker;

fn planned(who: &Visitor, facility: &str) -> String {
    let form = who.get(&format!("{facility}/inspection-plan")).ok().form_ending("/inspection-plan");
    form.set("what", "盖板松不松").send().is(303).follow().ok().links("登记巡查").remove(0)
}

/// Gives the order of the form at `path`, due in three days; its page.
pub fn ordered(town: &Town, who: &Visitor, path: &str, what: &str) -> String {
    let form = who.get(path).ok().form_ending("/work-order").set("what", what).set("doer", "村施工队");
    let sent = form.set("day", &town.today().plus_days(3).to_string()).send().is(303);
    format!("/work-orders/{}", sent.location().split("#order-").nth(1).unwrap())
}

fn offered(who: &Visitor, facility: &str) -> String {
    let form = who.get(&format!("{facility}/bookable")).ok().form_ending("/bookable");
    form.set("name", "议事室").set("keeper", "村委会值班员").send().is(303).location().to_owned()
}

/// The form that books a room some days from today.
pub fn wish(town: &Town, who: &Visitor, room: &str, days: i32, (from, until): (&str, &str)) -> Form {
    let form = who.get(room).ok().form_ending("/book").set("day", &town.today().plus_days(days).to_string());
    form.set("from", from).set("until", until)
}

/// For the scene: a line of the plan, an open order, and a room with a booking. Answers the beginnings of routes with their samples.
pub fn laid(town: &Town, who: &Visitor, facility: &str) -> Vec<(&'static str, String)> {
    let room = offered(who, facility);
    wish(town, who, &room, 60, ("09:00", "11:00")).send().is(303);
    let order = ordered(town, who, &format!("{facility}/work-order"), "补刷警示漆");
    vec![("/inspection-plans/{id}", planned(who, facility)), ("/work-orders/{id}", order), ("/bookables/{id}", room)]
}

#[test]
fn a_fault_gets_a_work_order_with_its_cost_and_a_no_from_its_reporter_opens_it_again() {
    on_both(|town| {
        let ((who, facility), anybody) = (old(town), town.visitor());
        let upkeep = format!("{facility}/upkeep");
        let slip = report(&anybody, &facility, "盖板断了一块");
        let give = who.get(&fault(&who, &facility)).ok().links("派工").remove(0);
        let order = ordered(town, &who, &give, "换盖板");
        anybody.get(&slip).ok().says("已经派人去做：换盖板");
        let again = who.get(&give).ok().form_ending("/work-order").set("what", "再换").set("doer", "别人");
        again.set("day", &town.today().to_string()).send().is(422).shows("refusal-work-order-ordered");
        // The report's own line is the one duty.
        assert!(!who.get("/work").ok().html().contains(&order));
        let done =
            |cost: &str| who.get(&order).ok().form_ending("/done").set("result", "换了新盖板").set("cost", cost).send();
        done("").is(422).shows("work-order-cost-hint").says("换了新盖板");
        done("180.5").is(303);
        anybody
            .get(&upkeep)
            .ok()
            .says("村施工队")
            .says("费用180.50元")
            .says("600元")
            .hides("盖板断了一块")
            .omits("upkeep-carried");
        assert!(anybody.get(&format!("{upkeep}?as=csv")).ok().html().contains("180.50"));

        town.at(&format!("{} 9:00", town.today().plus_days(14)));
        Worker::new(town.app.clone()).send_follow_up_questions().unwrap();
        anybody.get(&slip).ok().form_ending("/mended").press("is", "not").is(303);
        anybody.get(&upkeep).ok().shows("work-order-back");

        // The keeping organisation inspects and orders by itself. A defect that it finds is a fault like any other.
        let (council, keeper) = town.office("柳塆理事会", town.village);
        keeper.get(&format!("{facility}/work-order")).is(403);
        crate::responsibility::assign(&who, &facility, "do", council).is(303);
        let (line, paint) =
            (planned(&keeper, &facility), ordered(town, &keeper, &format!("{facility}/work-order"), "补漆"));
        let list = || keeper.get("/work/organisation").ok().html();
        assert!(list().contains(&line) && list().contains(&paint));
        let look = |finding: &str, words: &str| {
            keeper.get(&line).ok().form_ending("/done").set("finding", finding).set("words", words).send()
        };
        look("defect", "").is(422);
        look("well", "").is(303).follow().ok().says("上次");
        look("defect", "栏杆松了").is(303);
        assert_eq!(who.get(&facility).ok().links("处理报修").len(), 2);
        keeper.get(&paint).ok().form_ending("/cancel").set("reason", "等天晴").send().is(303);
        assert!(!list().contains(&line) && !list().contains(&paint));
        keeper
            .get(&line)
            .ok()
            .form_ending("/end")
            .send()
            .is(303)
            .follow()
            .ok()
            .shows("inspection-plan-none")
            .says("等天晴");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_facility_has_its_own_money_and_carries_it_into_the_next_year() {
    on_both(|town| {
        let ((who, facility), anybody) = (old(town), town.visitor());
        let cash = crate::cash::opened(town, "1000");
        let put = |way: &str, amount: &str| {
            let form = who.get(&format!("{facility}/upkeep")).ok().open("/f/{number}/money").ok().form_ending("/money");
            form.set("way", way).set("amount", amount).send()
        };
        put("aside", "0").is(422).says("大于0");
        assert_ne!(put("aside", "1000.01").status, 303);
        for (way, amount) in [("aside", "600"), ("subsidy", "200"), ("back", "50")] {
            put(way, amount).is(303);
        }
        assert_ne!(put("back", "751").status, 303);
        let id = town
            .read(|tx| tx.fetch_one::<(civic::id::FacilityId,)>("SELECT id FROM facility WHERE county_id = $1", &[]))
            .0;
        let order = ordered(town, &who, &format!("{facility}/work-order"), "换盖板");
        anybody.get(&order).ok().says("村施工队").omits("work-order-result");
        let done = who.get(&order).ok().form_ending("/done").set("result", "换好了").set("cost", "180").send().is(303);
        done.follow().ok().says("还有180元没有报账").open("/cashbooks/{id}/bills/new").ok().says("换盖板");
        let earmark = civic::cash::purse::FundPurpose::Upkeep(id);
        let purse = town.read(move |tx| store::cash::purse::find_fund_by_earmark(tx, cash.id, earmark)).unwrap().id;
        let bill = crate::bill::paid(town, cash.id, &order.replace("/work-orders/", "work_order="), purse, "180");
        who.get(&order).ok().omits("work-order-unbilled");
        assert!(
            anybody
                .get(&format!("{facility}/upkeep"))
                .ok()
                .open("/work-orders/{id}")
                .ok()
                .html()
                .contains(&bill.to_string())
        );
        let account = |year: i16| {
            let answer = crate::open::json(
                town,
                &format!("{}/upkeep?year={year}", facility.replace("/f/", "/api/v1/facilities/")),
            );
            ["carried", "came", "spent", "left"]
                .map(|name| answer["account"][format!("{name}_fen")].as_i64().unwrap() / 100)
        };
        assert_eq!(account(2026), [0, 750, 180, 570]);
        town.at("2027-01-05 9:00");
        assert_eq!(account(2027), [570, 0, 0, 570]);
        let page =
            anybody.get(&format!("{facility}/upkeep")).ok().says("2027年管护收支").says("570元").hides("收600元");
        page.click("2026年管护收支").ok().says("收入600元").says("用180元");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_room_is_booked_once_by_many_at_once_and_its_calendar_names_nobody() {
    on_both(|town| {
        let (who, facility) = old(town);
        let room = offered(&who, &facility);
        let names = ["葛长山", "陈秀英", "柳春生", "石秋生", "杜三林", "孟冬青"];
        let people = names.map(|name| town.resident(person(town, name)));
        let stranger = town.resident(town.villager(town.village_2, town.household(town.village_2, "河东1号"), "何东"));
        let entries = || town.read(|tx| tx.fetch_number("SELECT COUNT(*) FROM entry WHERE county_id = $1", &[]));
        let before = entries();
        let forms =
            people.each_ref().map(|one| wish(town, one, &room, 1, ("14:00", "16:00")).set("purpose", "商量办寿酒"));
        let answers = std::thread::scope(|scope| {
            forms
                .each_ref()
                .map(|form| scope.spawn(|| form.send().status.as_u16()))
                .map(|thread| thread.join().unwrap())
        });
        assert!(
            answers.iter().filter(|status| **status == 303).count() == 1 && answers.iter().all(|status| *status < 500),
            "{answers:?}"
        );
        let won = answers.iter().position(|status| *status == 303).unwrap();
        let (winner, other) = (&people[won], &people[(won + 1) % people.len()]);
        wish(town, other, &room, 1, ("15:30", "17:00"))
            .set("purpose", "排练")
            .send()
            .shows("refusal-booking-taken")
            .says("14:00到16:00");
        wish(town, other, &room, 1, ("16:00", "22:00")).send().is(422).says("8:00到21:00");
        wish(town, other, &room, 1, ("傍晚", "18:00")).send().is(422).shows("booking-no-time");
        wish(town, other, &room, 1, ("16:00", "18:00"))
            .send()
            .is(303)
            .follow()
            .ok()
            .shows("booking-state-booked")
            .hides("商量办寿酒");
        for reader in [&town.visitor(), &who] {
            reader.get(&room).ok().says("14:00到16:00").says("村委会值班员").hides(names[won]).hides("商量办寿酒");
        }
        // Nobody withdraws another's booking, and a resident of another village books nothing.
        let leave = winner.get(&room).ok().form_ending("/leave");
        let (id, key) = (leave.buttons()[0].1.to_owned(), town.id::<()>().to_string());
        other.post(&leave.action, &[("csrf", &other.csrf()), ("form", &key), ("booking", &id)]).is(404);
        wish(town, &stranger, &room, 2, ("09:00", "10:00")).send().is(403);

        let keep = format!("{room}/keep");
        let line =
            |nth: usize| who.get(&keep).ok().forms().into_iter().filter(|form| form.action == keep).nth(nth).unwrap();
        who.get(&keep).ok().says(names[won]).says("商量办寿酒");
        line(0).press("is", "out").is(303);
        line(1).press("is", "out").shows("refusal-booking-key-away");
        town.visitor().get(&room).ok().shows("booking-key-away");
        leave.press("booking", &id).is(409);
        line(0).press("is", "back").is(303);
        line(0).press("is", "off").is(303);
        other.get("/mine").ok().shows("booking-state-called_off");
        let gone = other.get(&room).ok().omits("booking-state-booked").form_ending("/leave");
        let id = gone.buttons()[0].1.to_owned();
        gone.press("booking", &id).is(303);
        assert_eq!(entries(), before);

        // An organisation that keeps the key reads no name. A closed calendar takes nothing, and old bookings go.
        wish(town, winner, &room, 3, ("09:00", "10:00")).set("purpose", "商量办寿酒").send().is(303);
        let (council, keeper) = town.office("柳塆理事会", town.village);
        crate::responsibility::assign(&who, &facility, "do", council).is(303);
        keeper.get(&keep).ok().says("一位村民").hides(names[won]).hides("商量办寿酒");
        town.staff(StaffRole::Township, town.township).get(&keep).is(403);
        let late = wish(town, other, &room, 4, ("09:00", "10:00"));
        keeper.get(&format!("{room}/edit")).ok().form_ending("/edit").tick("shut", "1").send().is(303);
        late.send().shows("refusal-booking-shut");
        for (days, gone) in [(90, 0), (95, 2)] {
            let now = town.now().plus_seconds(days * 86_400);
            let forget = town.write(move |tx| {
                store::manage::booking::delete_expired(tx, now, 100)
                    .map(|n| tx.commit_unaudited(store::UnauditedWriteReason::Booking, n))
            });
            assert_eq!(forget, gone);
        }
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn another_village_copies_a_roster_and_a_plan_from_a_case_as_a_draft() {
    on_both(|town| {
        let (who, number, facility) = crate::manage::road(town);
        crate::manage::roster(town, &who, &facility, "2");
        planned(&who, &facility);
        crate::survey::waive(town, &number, "share", &["acceptance", "account"]);
        assert!(who.get(&format!("/m/{number}/case")).form_ending("/case").value("process").unwrap().contains('1'));
        let (case, other) = (
            crate::survey::published(&who, &number),
            town.staff(civic::people::standing::StaffRole::Committee, town.village_2),
        );
        crate::manage::told(other.get("/p/429990101202/facility").ok().form_ending("/facility"))
            .set("without", "早就有了")
            .send()
            .is(303);
        let choice = other
            .get(&other.get(&case).links("").into_iter().find(|href| href.ends_with("/copy")).unwrap())
            .form_ending("/copy");
        for (model, (end, name, copied)) in choice
            .values("model")
            .into_iter()
            .zip([("/roster", "title", "西巷扫路"), ("/inspection-plan", "what", "盖板松不松")])
        {
            let page = choice
                .clone()
                .set("model", model)
                .set("facility", choice.values("facility").last().unwrap())
                .send()
                .is(303)
                .follow();
            assert_eq!(page.form_ending(end).value(name), Some(copied));
        }
        assert_eq!(choice.values("model").len(), 2);
        assert_eq!(crate::survey::ids(town, "SELECT id FROM roster WHERE county_id = $1").len(), 1);
    });
}
