//! The one message a day that tells a member of staff of new work.

use crate::harm_quiet_hours::sent_at;
use crate::need::{code_of, filled, row};
use crate::page::{Form, Visitor};
use crate::town::{HOST, Town, on_both};
use crate::{bill, cash, need_work};
use civic::people::standing::StaffRole;
use wugong::work::Worker;

fn open_settings(who: &Visitor) -> Form {
    who.get("/mine").ok().open("/work/digest").ok().form("/work/digest")
}

fn queue_digests(town: &Town) {
    Worker::new(town.app.clone()).queue_digests().unwrap();
}

/// What a day brings. Nothing may come at night, and a worker that starts again at noon must add nothing.
fn receive(town: &Town, day: &str) -> Vec<String> {
    town.at(&format!("{day} 0:10"));
    queue_digests(town);
    assert_eq!(sent_at(town, &format!("{day} 0:11")), [""; 0]);

    let morning = sent_at(town, &format!("{day} 8:30"));
    queue_digests(town);
    assert_eq!(sent_at(town, &format!("{day} 12:00")), [""; 0]);

    morning
}

#[track_caller]
fn expect_counts(messages: &[String], counts: &str) {
    let whole = format!("您的待办里有{counts}：https://{HOST}/work");
    assert!(matches!(messages, [only] if only.ends_with(&whole)), "{messages:?}");
}

#[test]
fn whoever_asks_gets_one_count_a_day_while_a_new_need_waits() {
    on_both(|town| {
        let account = town.staff_account(StaffRole::Committee, town.village);
        let clerk = town.signed_in(account);
        let form = open_settings(&clerk);
        assert_eq!(form.value("daily"), None, "it is not preset");
        form.clone().tick("daily", "1").send().is(422).shows("digest-phone-missing");
        form.set("phone", "13900001234").tick("daily", "1").send().is(303);

        // A colleague gives a number without the tick, and another village has no need.
        open_settings(&town.staff(StaffRole::Committee, town.village)).set("phone", "13900002222").send().is(303);
        let neighbour = town.staff(StaffRole::Committee, town.village_2);
        open_settings(&neighbour).set("phone", "13900003333").tick("daily", "1").send().is(303);
        assert_eq!(receive(town, "2026-04-13"), [""; 0]);

        let needs =
            ["路灯不亮", "水沟堵了"].map(|what| row(town, code_of(&filled(&town.visitor(), what, "村口").send())));
        expect_counts(&receive(town, "2026-04-14"), "新反映2件，其他新任务0件，超期0件");

        // Reading changes nothing, and neither does saving the setting again.
        need_work::page_of(&clerk, &needs[0]).ok();
        open_settings(&clerk).untick("daily", "1").send().is(303);
        open_settings(&clerk).tick("daily", "1").send().is(303);
        queue_digests(town);
        assert_eq!(sent_at(town, "2026-04-14 13:00"), [""; 0]);
        expect_counts(&receive(town, "2026-04-15"), "新反映2件，其他新任务0件，超期0件");

        // A worker that first runs in the evening's quiet hours leaves that day out.
        town.at("2026-04-16 23:00");
        queue_digests(town);
        assert_eq!(sent_at(town, "2026-04-16 23:01"), [""; 0]);
        expect_counts(&receive(town, "2026-04-17"), "新反映2件，其他新任务0件，超期0件");

        for need in &needs {
            crate::need_work::promise_work(&clerk, need, "村口的事", "村口的事", "下周修。").is(303);
        }
        assert_eq!(receive(town, "2026-04-18"), [""; 0]);

        filled(&town.visitor(), "垃圾没人收", "村口").send().is(303);
        open_settings(&clerk).set("phone", "").send().is(303);
        assert_eq!(receive(town, "2026-04-19"), [""; 0]);
    });
}

#[test]
fn bills_and_late_work_share_the_days_one_message() {
    on_both(|town| {
        let book = cash::opened(town, "10000");
        let checker = town.staff(StaffRole::Supervision, town.village);
        open_settings(&checker).set("phone", "13900001234").tick("daily", "1").tick("bills", "1").send().is(303);

        let handler = town.staff(StaffRole::Committee, town.village);
        bill::sent(&bill::form(town, &handler, book.id, "", "300").set("witness", "任师傅"));
        assert_eq!(sent_at(town, "2026-04-12 10:00"), [""; 0]);
        expect_counts(&receive(town, "2026-04-13"), "新反映0件，其他新任务1件，超期0件");
        assert_eq!(receive(town, "2026-04-14"), [""; 0], "the bill is no longer new");

        open_settings(&checker).set("phone", "").send().is(303);
        open_settings(&handler).set("phone", "13900005678").tick("daily", "1").send().is(303);
        filled(&town.visitor(), "路灯不亮", "村口").send().is(303);
        expect_counts(&receive(town, "2026-04-28"), "新反映1件，其他新任务0件，超期1件");
    });
}
