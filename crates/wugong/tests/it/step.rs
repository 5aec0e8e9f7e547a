//! The last step of staff is taken back.

use crate::bill::{self, step};
use crate::page::{Form, Page, Visitor};
use crate::resolution::committee;
use crate::stored_rows::StoredRows;
use crate::town::{Town, on_both};
use crate::wind_up::{Works, list_tasks};
use crate::{
    announcement, cash, contribution, doorstep, dossier, harm_pillory, need, need_work, organisation, programme,
    promise, talk,
};
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;

const LINK: &str = "记错了？撤回";

#[track_caller]
pub fn find_latest(who: &Visitor) -> String {
    who.get("/steps").ok().links("撤回“").into_iter().next().expect("a step")
}

#[track_caller]
fn open_form(who: &Visitor, step: &str) -> Form {
    who.get(step).ok().form(step).set("reason", "手滑了")
}

#[track_caller]
fn take_back(who: &Visitor) -> Page {
    let done = open_form(who, &find_latest(who)).send();
    if done.status.is_redirection() { done.follow() } else { done }.ok()
}

#[track_caller]
pub fn assert_closed(who: &Visitor, step: &str, why: &str) {
    who.get(step).ok().says(why).offers_no(step);
    who.force(step, &[("reason", "手滑了")]).is(422).says(why);
}

#[track_caller]
pub fn assert_round_trip(town: &Town, who: &Visitor, act: impl FnOnce()) {
    let before = StoredRows::read(town);
    act();
    assert!(!before.list_changed_tables(&StoredRows::read(town)).is_empty());

    take_back(who).says("已撤回");
    assert_eq!(before.list_changed_tables(&StoredRows::read(town)), [].into());
    assert_eq!(town.verify().problems, []);
}

fn count_copies(town: &Town) -> i64 {
    town.read(|tx| tx.fetch_number("SELECT COUNT(*) FROM step WHERE county_id = $1", &[]))
}

#[test]
fn the_steps_of_many_nouns_leave_no_row_and_no_duty_behind() {
    on_both(|town| {
        let clerk = committee(town);
        let cash = cash::opened(town, "5000");
        assert_round_trip(town, &clerk, || drop(announcement::announce(&clerk, "429990101201", "停水")));
        assert_round_trip(town, &clerk, || {
            drop(organisation::enter(&clerk, "429990101201", "villagers_council", "理事会"))
        });
        assert_round_trip(town, &clerk, || {
            talk::call_form(&clerk, "at=429990101201-H01").set("held_on", "2026-04-13").send().is(303);
        });
        assert_round_trip(town, &clerk, || {
            drop(bill::sent(&bill::form(town, &clerk, cash.id, "", "80").set("witness", "任师傅")))
        });

        let bill = bill::written(town, cash, "", "石矶砂石场", "90");
        let supervisor = town.staff(StaffRole::Supervision, town.village);
        assert_round_trip(town, &supervisor, || drop(step(&supervisor, &bill, "check").send().is(303)));
        assert_round_trip(town, &clerk, || {
            drop(step(&clerk, &bill, "withdraw").set("reason", "不买了").send().is(303))
        });

        let code = promise::raised(town, &town.visitor());
        let answer = promise::answer(town, code, "2026-05-01");
        let slip = || town.visitor().get(&format!("/s/{}", code.to_digit_string()));
        slip().omits("step-slip-notice");
        assert_round_trip(town, answer.visitor(), || drop(answer.send().is(303)));
        slip().shows("step-slip-notice");

        let raised = need::row(town, need::code_of(&need::filled(&town.visitor(), "路灯不亮", "村口").send()));
        assert_round_trip(town, &clerk, || {
            drop(crate::need_work::take_up(&clerk, &raised, "村口路灯", "路灯不亮").is(303))
        });

        crate::procedure::adopt(town, &[("doorstep", "3000")]);
        let held = doorstep::held(&clerk);
        doorstep::agree(&clerk, &held);
        let opening = doorstep::opening(&clerk, &held, "补台阶", "300").upload(
            "before",
            "a.jpg",
            "image/jpeg",
            &bill::photo(town),
        );
        assert_round_trip(town, &clerk, || drop(opening.send().is(303)));

        let (county, path) = programme::programme(town);
        let office = organisation::enter(&county, "429990000000", "office", "县共缔办");
        assert_round_trip(town, &county, || drop(programme::task_form(&county, &path, &office).send().is(303)));
    });
}

#[test]
fn a_struck_bill_says_so_keeps_its_number_and_reopens_for_its_author_alone() {
    on_both(|town| {
        let cash = cash::opened(town, "5000");
        let clerk = committee(town);
        let write = || bill::form(town, &clerk, cash.id, "", "4000").set("witness", "任师傅").send().is(303);

        let saved = write().follow();
        let form = saved.click(LINK).says("4000").form_ending(&find_latest(&clerk));
        let done = form.set("reason", "多写了一个零").send().ok();
        clerk.get(&saved.path).is(404).says("已作废").says("多写了一个零");
        town.visitor().get(&saved.path).is(404).says("已作废").hides("多写了一个零");
        town.staff(StaffRole::Supervision, town.village).get("/steps").says("多写了一个零");
        assert_eq!(count_copies(town), 0);

        let reopened = done.form_ending("/bills/new").send().is(422).shows("step-reopened").form_ending("/bills/new");
        assert_eq!(reopened.value("amount"), Some("4000"));

        let second = bill::id_of(write().location());
        assert_eq!(town.read(move |tx| tx.get(second)).number, 2);

        let colleague = committee(town);
        colleague.get(&find_latest(&colleague)).hides("4000");
        take_back(&colleague).offers_no("/bills/new");
    });
}

#[test]
fn a_step_is_closed_to_other_bodies_by_a_later_entry_and_after_thirty_days() {
    on_both(|town| {
        let cash = cash::opened(town, "5000");
        let clerk = committee(town);
        let bill = bill::written(town, cash, "", "石矶砂石场", "90");
        let writing = find_latest(&clerk);

        let supervisor = town.staff(StaffRole::Supervision, town.village);
        step(&supervisor, &bill, "check").set("reason", "不该报").press("step", "back").is(303);
        let refusal = find_latest(&supervisor);
        assert_closed(&clerk, &writing, "不能撤回");

        let others = [
            clerk.clone(),
            town.staff(StaffRole::Supervision, town.village),
            town.staff(StaffRole::Township, town.township),
        ];
        for other in others {
            assert_closed(&other, &refusal, "不能撤回");
            other.get("/steps").shows("steps-none");
        }
        open_form(&supervisor, &refusal);

        announcement::announce(&clerk, "429990101201", "停水");
        let notice = find_latest(&clerk);
        town.at("2026-05-13 12:00");
        assert_closed(&committee(town), &notice, "不能撤回");
    });
}

#[test]
fn a_promise_that_has_fallen_due_cannot_be_taken_back() {
    on_both(|town| {
        let answer = promise::answer(town, promise::raised(town, &town.visitor()), "2026-04-20");
        answer.send().is(303);

        town.at("2026-04-28 9:00");
        let clerk = committee(town);
        assert_closed(&clerk, &find_latest(&clerk), "已经逾期");
    });
}

#[test]
fn stopped_works_go_on_only_when_supervision_agrees() {
    on_both(|town| {
        let works = Works::plan(town);
        let clerk = committee(town);
        let supervisor = town.staff(StaffRole::Supervision, town.village);
        let before = StoredRows::read(town);
        works.stop();

        let stop = find_latest(&clerk);
        take_back(&clerk).shows("step-asked").offers_no(&stop);
        clerk.force(&stop, &[("verdict", "agree")]).is(422);
        assert!(before.list_changed_tables(&StoredRows::read(town)).contains("project"));

        let link = &testkit::html::find_links(&list_tasks(&supervisor, "correction_agree")[0], "")[0];
        let form = supervisor.get(link).follow().says("手滑了").form(&stop);
        form.set("verdict", "agree").send().is(303);
        assert_eq!(before.list_changed_tables(&StoredRows::read(town)), [].into());
        assert!(list_tasks(&supervisor, "correction_agree").is_empty());

        clerk.get(&stop).shows("refusal-step-done");
        clerk.get("/steps").omits("step-name-again");
        works.clerk.get("/steps").open("/steps/{id}").form_ending("/stop").send().is(422).shows("step-reopened");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn booked_money_and_a_residents_words_leave_no_copies_and_an_erasure_deletes_them() {
    on_both(|town| {
        let cash = cash::opened(town, "5000");
        bill::paid(town, cash.id, "", bill::own(town, cash), "90");
        let code = need_work::helped(town);
        assert_eq!(count_copies(town), 0);

        let clerk = committee(town);
        crate::need_work::take_up(&clerk, &need::row(town, code), "村口路灯", "路灯不亮").is(303);
        assert_eq!(count_copies(town), 1);

        let stored: Vec<(String,)> =
            town.read(|tx| tx.fetch_all("SELECT summary || copies || input FROM step WHERE county_id = $1", &[]));
        assert!(!stored[0].0.contains("路灯"));

        // Whatever a copy names can be erased, although the step does not rest on it.
        let place = need::row(town, code).place;
        town.deed(move |deed| deed.tx.get(place).and_then(|row| deed.update(&row, AuditVerb::Erase)));
        assert_eq!(count_copies(town), 0);
    });
}

#[test]
fn a_request_for_removal_changes_no_answer_and_a_granted_one_deletes_all_copies() {
    on_both(|town| {
        let clerk = committee(town);
        let notice = announcement::announce(&clerk, "429990101201", "停水");
        harm_pillory::request(&town.visitor(), &notice, "停水").says("已收到");
        take_back(&clerk);

        let (request,): (uuid::Uuid,) =
            town.read(|tx| tx.fetch_one("SELECT id FROM removal WHERE county_id = $1", &[]));
        town.staff(StaffRole::Township, town.township).get(&format!("/removals/{request}")).ok();

        announcement::announce(&clerk, "429990101201", "停电");
        let other = announcement::announce(&clerk, "429990101201", "周六清沟");
        crate::take_down::take_down(town, &other, "周六清沟");
        assert_eq!(count_copies(town), 0);
    });
}

#[test]
fn a_giver_is_told_again_and_the_dossier_of_her_struck_gift_verifies() {
    on_both(|town| {
        let works = Works::plan(town);
        let giver = town.villager(town.hamlet, town.household(town.hamlet, "南巷9号"), "陈秀英");
        let clerk = committee(town);
        let gift = contribution::receipted(contribution::paper(&clerk, &works.path, "cash")).set("amount", "500");
        gift.set("giver_kind", "resident").set("giver", "陈秀英").send().is(303);

        let step = find_latest(&clerk);
        take_back(&clerk);
        town.staff(StaffRole::Supervision, town.village).get(&step).form(&step).set("verdict", "agree").send().is(303);
        town.resident(giver).get("/mine").shows("notification-deed-taken_back");
        town.visitor().get(&format!("/history/matter/{}", works.number)).says("手滑了").says("同意");

        let archive = dossier::taken(town, &town.staff(StaffRole::Auditor, town.root), &works.number);
        assert!(String::from_utf8_lossy(&dossier::parts(&archive)["record.jsonl"]).contains("\"strike\""));
        assert_eq!(dossier::check(&archive).report.faults, []);
    });
}

#[test]
fn a_row_may_be_missing_only_after_it_was_struck() {
    on_both(|town| {
        announcement::announce(&committee(town), "429990101201", "停水");
        town.write(|tx| {
            tx.execute("DELETE FROM announcement WHERE county_id = $1", &[])?;
            Ok(tx.commit_unaudited(store::UnauditedWriteReason::Nothing, ()))
        });

        assert!(matches!(town.verify().problems[..], [store::record::verify::VerifyProblem::Gone { .. }]));
        assert_closed(&committee(town), &find_latest(&committee(town)), "不能撤回");
    });
}
