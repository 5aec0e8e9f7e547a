//! Nobody leaves the roll for good on one officer's word.

use crate::page::Page;
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::id::ResidentId;
use civic::people::membership::{Membership, MembershipKind};
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use wugong::work::Worker;

/// The township gives the same verdict on all that waits.
pub fn decide_departures(town: &Town, verdict: &str) {
    let form = town.staff(StaffRole::Township, town.township).get("/departures").ok().form("/departures");
    let waiting = form.picked().into_iter().filter(|name| form.values(name).contains(&verdict));
    waiting.fold(form.clone(), |form, name| form.set(name, verdict)).send().is(303);
}

pub fn pass_forty_days(town: &Town) {
    town.wait_minutes(40 * 1440);
    Worker::new(town.app.clone()).delete_expired_rows_and_files().unwrap();
}

fn settle_member(town: &Town) -> ResidentId {
    let who = town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "柳建平");
    let home = town.read(move |tx| store::people::membership::list_by_resident(tx, who)).remove(0);
    let member = Membership { id: town.id(), kind: MembershipKind::Collective, ..home };
    town.deed(move |deed| deed.insert(&member, AuditVerb::Create));
    who
}

fn leave(town: &Town, who: ResidentId, why: &str) -> Page {
    let form =
        committee(town).get(&format!("/roll/person/{who}")).ok().form_ending("/leave").set("until", "2026-03-01");
    form.send().is(422);
    form.set("why", why).send().is(303).follow().ok()
}

fn list_open_kinds(town: &Town, who: ResidentId) -> Vec<MembershipKind> {
    let all = town.read(move |tx| store::people::membership::list_by_resident(tx, who));
    all.into_iter().filter(|one| one.until.is_none()).map(|one| one.kind).collect()
}

fn is_erased(town: &Town, who: ResidentId) -> bool {
    town.read(move |tx| store::people::resident::is_erased(tx, who))
}

#[test]
fn moving_ends_residence_alone_and_a_death_erases_only_after_the_townships_word() {
    on_both(|town| {
        let who = settle_member(town);
        leave(town, who, "moved");
        assert_eq!(list_open_kinds(town, who), [MembershipKind::Collective]);
        decide_departures(town, "confirm");

        leave(town, who, "died");
        pass_forty_days(town);
        assert_eq!((list_open_kinds(town, who), is_erased(town, who)), (vec![], false));
        town.staff(StaffRole::Township, town.township).get("/work").ok().shows("work-kind-departure_confirm");

        decide_departures(town, "confirm");
        pass_forty_days(town);
        assert!(is_erased(town, who));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn i_still_live_here_restores_the_resident_until_the_township_rules() {
    on_both(|town| {
        let who = settle_member(town);
        let own = town.resident(who);
        leave(town, who, "died").form_ending("/stay").send().is(303);
        assert_eq!(list_open_kinds(town, who).len(), 2);

        leave(town, who, "died");
        own.get("/mine")
            .ok()
            .shows("departure-kind-died")
            .form("/mine/departure")
            .press("answer", "stay")
            .follow()
            .shows("departure-stopped");
        committee(town).get(&format!("/roll/person/{who}")).form_ending("/leave").set("why", "died").send().is(422);
        let without_him = "塆,户名,姓名,是否成年\n柳塆,东巷1号,柳冬生,成年\n";
        crate::people_roll::import(&committee(town), without_him, "whole")
            .ok()
            .form("/roll/import/take")
            .send()
            .is(303);
        assert_eq!(list_open_kinds(town, who).len(), 2);

        town.staff(StaffRole::Township, town.township).get("/departures").shows("departure-disputed");
        decide_departures(town, "confirm");
        assert_eq!(list_open_kinds(town, who), []);
        own.get("/mine").is(303);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_confirmed_death_ends_the_sign_ins_and_only_the_township_reverses_it() {
    on_both(|town| {
        let who = settle_member(town);
        let page = leave(town, who, "died");
        let card = crate::harm_do::sign_in_by_card(town, &town.card(who));
        let protest = card.get("/mine").ok().form("/mine/departure");

        decide_departures(town, "confirm");
        protest.press("answer", "stay");
        card.get("/mine").is(303);
        for end in ["/stay", "/card"] {
            page.form_ending(end).send().shows("departure-death-confirmed");
            committee(town).get(&format!("/roll/person/{who}")).ok().offers_no(end);
        }
        assert_eq!(list_open_kinds(town, who), []);

        decide_departures(town, "cancel");
        assert_eq!(list_open_kinds(town, who).len(), 2);
        crate::harm_do::sign_in_by_card(town, &town.card(who)).get("/mine").ok().says("柳建平");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn issuing_a_new_card_signs_the_old_one_out_at_once() {
    on_both(|town| {
        let who = settle_member(town);
        let lost = crate::harm_do::sign_in_by_card(town, &town.card(who));
        let neighbour = town.villager(town.hamlet, town.household(town.hamlet, "西巷4号"), "葛冬生");
        let neighbour = crate::harm_do::sign_in_by_card(town, &town.card(neighbour));
        lost.get("/mine").ok();

        committee(town).get(&format!("/roll/person/{who}")).ok().form_ending("/card").send().ok();
        lost.get("/mine").is(303);
        neighbour.get("/mine").ok();
    });
}

#[test]
fn neither_staff_nor_their_card_erase_somebody_without_a_phone() {
    on_both(|town| {
        let who = settle_member(town);
        let card = crate::harm_do::sign_in_by_card(town, &town.card(who));
        card.get("/mine/erase").ok().form("/mine/erase").set("what", "all").tick("sure", "1").send().is(303);
        decide_departures(town, "cancel");

        let head = town.staff_account(StaffRole::Committee, town.village);
        town.appoint(head, StaffRole::Township, town.township);
        let head = town.signed_in(head);
        head.get(&format!("/roll/person/{who}")).form_ending("/erase").tick("wished", "1").send().is(303);
        head.get("/departures").ok().hides("柳建平");
        assert!(!is_erased(town, who));

        decide_departures(town, "confirm");
        assert!(is_erased(town, who));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_migration_lists_a_membership_that_an_earlier_departure_ended() {
    on_both(|town| {
        let who = settle_member(town);
        let migration = include_str!("../../../store/schema/0469_second_parties.sql");
        let statement = migration[migration.find("INSERT INTO departure").unwrap()..].split(';').next().unwrap();
        let statement: &str = statement.replacen("WHERE", "WHERE m.county_id = $1 AND", 1).leak();
        town.deed(move |deed| {
            for one in store::people::membership::list_by_resident(deed.tx, who)? {
                deed.update(&one.end(deed.today).unwrap(), AuditVerb::End)?;
            }
            deed.tx.execute(statement, &[])
        });

        decide_departures(town, "moved");
        assert_eq!(list_open_kinds(town, who), [MembershipKind::Collective]);
    });
}

#[test]
fn a_phone_whose_note_nobody_delivered_erases_nobody() {
    on_both(|town| {
        let who = settle_member(town);
        committee(town)
            .get(&format!("/roll/person/{who}"))
            .form_ending("/phone")
            .set("phone", "13977005678")
            .send()
            .is(303);
        pass_forty_days(town);

        let account = town.read(|tx| store::people::account::find_by_phone(tx, "13977005678")).unwrap();
        town.session(account.id, Some(who))
            .get("/mine/erase")
            .form("/mine/erase")
            .set("what", "all")
            .tick("sure", "1")
            .send()
            .is(303);
        assert!(!is_erased(town, who));
    });
}

#[test]
fn a_member_can_dispute_the_end_of_his_membership() {
    on_both(|town| {
        let who = settle_member(town);
        let members = committee(town).get("/roll/members?village=429990101201&as=collective").ok();
        members.form_ending("/end").set("until", "2026-03-01").send().is(303);

        town.resident(who)
            .get("/mine")
            .shows("departure-still-member")
            .form("/mine/departure")
            .press("answer", "stay")
            .is(303);
        assert_eq!(list_open_kinds(town, who).len(), 2);
        decide_departures(town, "confirm");
        assert_eq!(list_open_kinds(town, who), [MembershipKind::Villager]);
    });
}

#[test]
fn a_confirmed_death_frees_the_coming_turns_and_bookings() {
    on_both(|town| {
        let (keeper, facility) = crate::manage::old(town);
        let roster = crate::manage::roster(town, &keeper, &facility, "1");
        let offer = keeper.get(&format!("{facility}/bookable")).form_ending("/bookable");
        let room = offer.set("name", "议事室").set("keeper", "理事会").set("contact", "村部").send().is(303);
        let room = room.location().split('?').next().unwrap();

        let resident = settle_member(town);
        let visitor = town.resident(resident);
        crate::manage::turn(&visitor.get(&roster), "/take").send().is(303);
        let booking = visitor.get(room).form_ending("/book").set("day", "2026-04-20");
        booking.set("from", "14:00").set("until", "16:00").send().is(303);

        let count = |sql| crate::survey::ids(town, sql).len();
        let held = || {
            ["SELECT id FROM sign_up WHERE county_id = $1", "SELECT id FROM booking WHERE county_id = $1"].map(count)
        };
        leave(town, resident, "died");
        assert_eq!(held(), [1, 1], "one officer's word frees nothing");

        decide_departures(town, "confirm");
        assert_eq!(held(), [0, 0]);
    });
}

#[test]
fn after_a_meeting_only_the_township_puts_somebody_on_the_roll_of_an_earlier_day() {
    on_both(|town| {
        let (clerk, home) = (committee(town), town.household(town.hamlet, "北巷9号"));
        let add = |name: &str| {
            let form = clerk.get(&format!("/roll/household/{home}")).ok().form_ending("/person");
            form.set("name", name).set("from", "2025-01-05").send().is(303).follow().ok()
        };
        let first_day = |name: &'static str| {
            let members = town.read(move |tx| store::people::resident::list_by_household(tx, home));
            members.into_iter().find(|member| member.resident.name == name).unwrap().membership.from.to_string()
        };

        town.staff(StaffRole::Township, town.township);
        add("桑立春").omits("roll-done-asked");
        assert_eq!(first_day("桑立春"), "2025-01-05");

        town.at("2026-04-12 21:00");
        town.passed(civic::rules::DecisionBody::GroupMeeting, "2026-04-12", 35);
        let page = add("桑雨水").shows("roll-done-asked");
        decide_departures(town, "refuse");
        assert_eq!(first_day("桑雨水"), "2026-04-12");

        page.form_ending("/since").set("since", "2025-06-01").send().is(303);
        assert_eq!(first_day("桑雨水"), "2026-04-12");
        decide_departures(town, "confirm");
        assert_eq!(first_day("桑雨水"), "2025-06-01");

        let table = "塆,户名,姓名,是否成年,迁入日期\n柳塆,北巷9号,桑惊蛰,成年,2024-09-01\n";
        let preview = crate::people_roll::import(&clerk, table, "additions").ok().says("导入不再提前在册日期");
        preview.form("/roll/import/take").send().is(303);
        assert_eq!(first_day("桑惊蛰"), "2026-04-12");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_death_before_the_day_of_entry_takes_its_real_day() {
    on_both(|town| {
        let home = town.household(town.hamlet, "北巷9号");
        let form = committee(town).get(&format!("/roll/household/{home}")).ok().form_ending("/person");
        form.set("name", "桑立春").send().is(303);
        let who = town.read(move |tx| store::people::resident::list_by_household(tx, home)).remove(0).resident.id;

        leave(town, who, "died").says("2026年3月1日");
        let ended = town.read(move |tx| store::people::membership::list_by_resident(tx, who)).remove(0);
        assert_eq!(ended.until.unwrap().to_string(), "2026-03-01");
        assert_eq!(town.verify().problems, []);
    });
}
