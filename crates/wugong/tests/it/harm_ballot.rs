//! A voter against the people who run the vote: they cannot read, delete or replace the ballot, and two of them count the paper.

use crate::harm_helper::{person, send, ticked, told};
use crate::page::Visitor;
use crate::poll::{check, close, hand_out, made, type_in, vote};
use crate::resolution::committee;
use crate::survey::{households, ids, settle};
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;

fn days_later(town: &Town, days: i32) {
    town.at(&format!("{} 9:00", town.today().plus_days(days)));
}

/// A vote that begins on the next day.
fn poll(town: &Town) -> String {
    settle(town, 10);
    days_later(town, 1);
    made(&committee(town), &town.public_matter(town.hamlet, "先办哪几件"))
}

/// Hands sheets to so many new households.
fn sheets(town: &Town, poll: &str, n: usize) {
    let keeper = committee(town);
    for at in 0..n {
        let name = format!("石秋{at}");
        let who = person(town, &name);
        let search = keeper.get(&format!("{poll}/keep")).ok().form_ending("/keep").set("q", &name).send().ok();
        let found = search.forms().into_iter().find(|form| form.value("resident") == Some(&who.to_string())).unwrap();
        found.send().is(303);
    }
}

/// The gateway takes every waiting message.
fn deliver(town: &Town) {
    let now = town.now();
    town.write(move |tx| {
        for job in store::jobs::list_due(tx, now, 100)? {
            store::jobs::mark_done(tx, job.id)?;
        }
        Ok(tx.commit_unaudited(store::UnauditedWriteReason::Job, ()))
    });
}

#[test]
fn paper_replaces_my_phone_ballot_only_if_i_was_asked_and_did_not_object() {
    on_both(|town| {
        let people = households(town, 3);
        let poll = poll(town);
        let list = || committee(town).get(&format!("{poll}/keep?q=柳春")).ok().text();
        let before = list();
        for one in &people {
            vote(one, &poll, &[2]).is(303);
        }
        assert_eq!(list(), before, "the keeper's page does not say who voted");
        let paper = |name: &str| hand_out(&committee(town), &poll, name).is(303).follow();
        for name in ["柳春1", "柳春2", "柳春2"] {
            paper(name).shows("poll-hand-wait");
        }
        assert_eq!(told(town, "换成纸票"), 2);
        deliver(town);
        paper("柳春3").shows("poll-hand-wait");
        people[0].get("/mine").open("/polls/{id}/ballot").form_ending("/object").send().is(303).follow().says("照样算");
        days_later(town, 2);
        paper("柳春2").shows("poll-hand-wait");
        days_later(town, 1);
        paper("柳春1").says("不能发");
        paper("柳春2").says("发出1张");
        // The third message never left.
        paper("柳春3").shows("poll-hand-wait");
        assert_eq!(people.iter().map(|one| ticked(one, &poll).is_some()).collect::<Vec<_>>(), [true, false, true]);
        people[1].get("/mine").shows("notification-deed-paper");
        people[1].get(&format!("{poll}/ballot")).form_ending("/object").send().is(303);
        town.staff(StaffRole::Supervision, town.village)
            .get(&poll)
            .open("/polls/{id}/check")
            .shows("poll-paper-denied")
            .hides("柳春");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_delayed_message_does_not_shorten_my_time_to_object() {
    on_both(|town| {
        let people = households(town, 1);
        let poll = poll(town);
        vote(&people[0], &poll, &[2]).is(303);
        let paper = || hand_out(&committee(town), &poll, "柳春1").is(303).follow();
        paper().shows("poll-hand-wait");
        crate::messages::refuse(town);
        days_later(town, 1);
        assert_eq!(crate::harm_quiet_hours::sent_at(town, &format!("{} 12:00", town.today())).len(), 1);
        days_later(town, 2);
        paper().shows("poll-hand-wait");
        days_later(town, 1);
        paper().says("发出1张");
    });
}

#[test]
fn a_new_card_a_new_phone_and_my_own_household_neither_see_nor_change_my_ballot() {
    on_both(|town| {
        let home = town.household(town.hamlet, "西巷3号");
        let [me, son] = ["葛长山", "葛小山"].map(|name| town.villager(town.hamlet, home, name));
        let (own, son) = (town.session(town.phone("13900001111", &[me]), Some(me)), town.resident(son));
        let poll = poll(town);
        let by_card = || {
            let visitor = town.visitor();
            visitor.get("/sign-in?by=card").form("/sign-in/card").set("card", &town.card(me)).send().is(303);
            visitor
        };
        let kept_from = |other: &Visitor| {
            assert_eq!(ticked(other, &poll), None);
            for path in ["ballot", "withdraw"] {
                send(town, other, &format!("{poll}/{path}"), ("pick", "5")).is(422).shows("refusal-caster-another");
            }
        };
        // A second card does not open the ballot of the first. A card that votes first does not lock my phone out.
        let card = by_card();
        vote(&card, &poll, &[5]).is(303);
        let second = by_card();
        kept_from(&second);
        vote(&own, &poll, &[2]).is(303);
        card.get(&format!("{poll}/ballot")).is(303);
        kept_from(&second);
        kept_from(&son);

        let keeper = committee(town);
        let page = keeper.get(&format!("/roll/person/{me}")).ok();
        crate::harm_do::approve(town, page.form_ending("/card").send(), "/card").ok();
        town.wait_minutes(1);
        crate::harm_do::approve(town, page.form_ending("/phone").set("phone", "13900002222").send(), "/phone").is(303);
        for words in ["登录卡", "新手机号"] {
            assert!(town.messages().iter().any(|one| one.to == "13900001111" && one.text.contains(words)), "{words}");
        }
        let other_phone = town.visitor();
        crate::people_sign_in::sign_in(town, &other_phone, "13900002222").is(303);
        kept_from(&other_phone);
        hand_out(&keeper, &poll, "葛小山").follow().says("不能发");
        town.staff(StaffRole::Supervision, town.village)
            .get("/notifications/print")
            .says("葛长山")
            .shows("notification-deed-paper_refused");
        assert_eq!(ids(town, "SELECT voter_id FROM poll_ballot WHERE county_id = $1 AND picks = '2'").len(), 1);
    });
}

#[test]
fn my_sheet_counts_as_two_people_read_it() {
    on_both(|town| {
        let people = households(town, 10);
        let poll = poll(town);
        for one in &people {
            vote(one, &poll, &[1]).is(303);
        }
        sheets(town, &poll, 3);
        days_later(town, 11);
        close(town, &poll).is(422).shows("refusal-poll-unchecked");

        // Holding both posts does not make two people.
        let account = town.staff_account(StaffRole::Committee, town.village);
        let first = town.read(move |tx| store::people::standing::list_all_by_account(tx, account)).remove(0);
        let second = civic::people::standing::Appointment { id: town.id(), role: StaffRole::Supervision, ..first };
        town.deed(move |deed| deed.insert(&second, AuditVerb::Create));
        let keeper = town.signed_in(account);
        type_in(&keeper, &poll, "5\n2 3\n0").is(303);
        assert!(!keeper.get("/work").html().contains(&format!("{poll}/check")));
        keeper.get(&format!("{poll}/check")).is(403);

        let checker = town.staff(StaffRole::Supervision, town.village);
        assert!(checker.get("/work").html().contains(&format!("{poll}/check")));
        let form = checker
            .get(&format!("{poll}/check"))
            .ok()
            .omits("poll-paper-differing")
            .omits("poll-differing")
            .form_ending("/witness")
            .set("went_out", "3");
        form.send().is(422).shows("poll-present-missing");

        check(town, &poll, "3 2\n0\n4").follow().says("有1张两个人录得不一样").shows("poll-differing");
        close(town, &poll).is(422).shows("poll-differing");
        keeper
            .get(&format!("{poll}/keep"))
            .form_ending("/sheets")
            .set("sheets", "4\n2 3\n0")
            .tick("anew", "1")
            .send()
            .is(303);
        close(town, &poll).is(303);
        town.visitor()
            .get(&poll)
            .ok()
            .says("手机上交的10张")
            .says("纸票2张")
            .says("发出3张")
            .says("收回3张")
            .says("重录过1次");
        let left = "SELECT voter_id FROM caster WHERE county_id = $1 UNION SELECT account_id FROM poll_teller WHERE county_id = $1";
        assert!(ids(town, left).is_empty());
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn sheets_that_only_the_keeper_typed_do_not_count_when_time_runs_out() {
    on_both(|town| {
        let people = households(town, 10);
        let poll = poll(town);
        for one in &people {
            vote(one, &poll, &[1]).is(303);
        }
        sheets(town, &poll, 2);
        type_in(&committee(town), &poll, "5\n5").is(303);
        days_later(town, 25);
        wugong::work::Worker::new(town.app.clone()).run_end_of_day_transitions().unwrap();
        town.visitor()
            .get(&poll)
            .ok()
            .says("都是手机上交的")
            .says("有2张两个人录得不一样")
            .shows("poll-paper-unwitnessed");
    });
}

#[test]
fn the_typists_cannot_subtract_the_paper_and_read_my_ballot() {
    // Too few in all, enough with one thing ahead, and enough with a tie.
    for (east, west) in [(1, 2), (7, 2), (4, 5)] {
        on_both(|town| {
            let people = households(town, 10);
            let number = town.public_matter(town.hamlet, "先办哪几件");
            let poll = crate::poll::asked(&committee(town), &number, "东头路灯，10000\n西头路灯，10000", "10000");
            vote(&people[0], &poll, &[1]).is(303);
            sheets(town, &poll, east + west);
            days_later(town, 11);
            let lines = "1\n".repeat(east) + &"2\n".repeat(west);
            type_in(&committee(town), &poll, &lines).is(303);
            check(town, &poll, &lines);
            close(town, &poll).is(303);
            for file in ["ballots.pb", "result.json", "recount"] {
                town.visitor().get(&format!("{poll}/{file}")).is(404);
            }
            if west == 5 {
                committee(town).insist(&format!("{poll}/keep"), &format!("{poll}/lot"), &[("lot", "417")]).is(303);
            }
            let facts: Vec<(String,)> =
                town.read(|tx| tx.fetch_all("SELECT facts FROM entry WHERE county_id = $1 AND noun = 'poll'", &[]));
            let recorded = |words: &str| facts.iter().any(|(facts,)| facts.contains(words));
            let page = town.visitor().get(&poll).ok().omits("poll-bought");
            if east == 1 {
                page.says("收到的票不足10张").omits("poll-ways");
                town.visitor().get(&format!("/m/{number}")).ok().omits("poll-ballots");
                assert!(!recorded("ballots") && !recorded("paper") && !recorded("\"sheets\":3"));
                assert_eq!(
                    ids(town, "SELECT id FROM poll WHERE county_id = $1 AND ballots IS NULL AND sheets = 0").len(),
                    1
                );
            } else {
                page.shows("poll-stamp-in-label").says("手机上交的1张").shows("poll-few-pages");
            }
            let kept = "SELECT poll_id FROM poll_file WHERE county_id = $1 UNION SELECT id FROM poll WHERE file_digest IS NOT NULL";
            assert!(!recorded("\"file\"") && ids(town, kept).is_empty());
            assert_eq!(town.verify().problems, []);
        });
    }
}
