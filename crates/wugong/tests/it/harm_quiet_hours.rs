//! A resident is not woken by a message, and loses none (limit AF14).

use crate::page::Visitor;
use crate::town::{Town, on_both};
use civic::id::JobId;
use civic::people::standing::StaffRole;
use std::sync::Mutex;
use store::messages::TextMessage;
use wugong::messages::MessageTransport;
use wugong::work::Worker;

const PHONE: &str = "13900001234";

/// A gateway that keeps what it gets, or is out of order.
#[derive(Default)]
struct Gateway {
    got: Mutex<Vec<String>>,
    broken: bool,
}

impl MessageTransport for Gateway {
    fn send(&self, _: JobId, message: &TextMessage) -> Result<(), wugong::messages::SendFailure> {
        self.got.lock().unwrap().push(message.text.clone());
        if self.broken { Err("out of order".to_owned().into()) } else { Ok(()) }
    }
}

/// The texts that leave at a moment.
pub fn sent_at(town: &Town, moment: &str) -> Vec<String> {
    town.at(moment);
    let gateway = Gateway::default();
    assert_eq!(Worker::new(town.app.clone()).run_due_jobs(&gateway).unwrap().failed, 0);
    gateway.got.into_inner().unwrap()
}

/// The committee answers a need whose author asked for a text message.
pub fn answered_at(town: &Town, moment: &str) {
    town.at(moment);
    let form = crate::need::filled(&town.visitor(), "路灯不亮", "村口").set("reply", "sms").set("phone", PHONE);
    let need = crate::need::row(town, crate::need::code_of(&form.send()));
    let committee = town.staff(StaffRole::Committee, town.village);
    crate::need_work::promise_work(&committee, &need, "路灯不亮", "路灯不亮", "明天换。").is(303);
}

fn resident(town: &Town) -> Visitor {
    let who = town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "葛长山");
    town.session(town.phone(PHONE, &[who]), Some(who))
}

fn tries(town: &Town) -> i64 {
    town.read(|tx| tx.fetch_number("SELECT MAX(attempts) FROM job WHERE county_id = $1 AND kind = 'message.send'", &[]))
}

#[test]
fn an_answer_written_at_night_arrives_in_the_morning_and_a_code_at_once() {
    on_both(|town| {
        answered_at(town, "2026-04-12 21:00");
        for moment in ["2026-04-12 21:00", "2026-04-13 0:00", "2026-04-13 6:59"] {
            assert_eq!(sent_at(town, moment), [""; 0], "{moment}");
        }
        let now = town.now();
        let open = town.read(move |tx| store::jobs::get_backlog(tx, now));
        assert_eq!((tries(town), open.failed, open.late), (0, 0, None), "waiting is no failure and no delay");
        town.visitor().get("/sign-in").form("/sign-in/phone").set("phone", PHONE).send().ok();
        let code = town.code();
        assert!(matches!(&sent_at(town, "2026-04-13 6:59")[..], [text] if text.contains(&code)));
        assert_eq!(sent_at(town, "2026-04-13 7:15").len(), 1);
        assert_eq!(sent_at(town, "2026-04-13 9:00").len(), 0);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_second_try_waits_for_the_morning_and_no_message_expires_by_waiting() {
    on_both(|town| {
        answered_at(town, "2026-04-12 20:59");
        let broken = Gateway { broken: true, ..Gateway::default() };
        for _ in 0..10 {
            Worker::new(town.app.clone()).run_due_jobs(&broken).unwrap();
            town.wait_minutes(30);
        }
        assert_eq!((broken.got.lock().unwrap().len(), tries(town)), (1, 1));
        let (now, chance) = (town.now(), town.chance());
        town.write(move |tx| {
            for (hours, text) in [(2, "urgent"), (20, "patient")] {
                let message =
                    TextMessage { until: Some(now.plus_seconds(hours * 3600)), ..crate::work::plain(PHONE, text) };
                store::messages::enqueue(tx, &message, now, &mut chance.clone())?;
            }
            Ok(tx.commit_unaudited(store::UnauditedWriteReason::Job, ()))
        });
        assert_eq!(sent_at(town, "2026-04-13 2:00"), ["urgent"]);
        assert_eq!(sent_at(town, "2026-04-13 7:15").len(), 2);
    });
}

#[test]
fn a_night_worker_sets_his_own_hours_and_they_go_with_his_account() {
    on_both(|town| {
        let own = resident(town);
        let form = || own.get("/mine").open("/mine/quiet").ok().form("/mine/quiet");
        own.get("/mine/quiet").says("晚上9点到上午7点");
        let refused = form().set("from", "8").set("until", "1").send().is(422).says("最长16个小时");
        assert_eq!(refused.form("/mine/quiet").value("from"), Some("8"));
        form().forge("from", "24").send().is(422);
        form().set("from", "8").set("until", "16").send().follow().says("上午8点到下午4点");
        answered_at(town, "2026-04-12 10:00");
        assert_eq!(sent_at(town, "2026-04-12 15:59").len(), 0);
        assert_eq!(sent_at(town, "2026-04-12 23:00").len(), 1);
        own.get("/mine/data").says("上午8点到下午4点");
        let taken: serde_json::Value = serde_json::from_slice(&own.get("/mine/export?as=json").bytes).unwrap();
        assert_eq!(taken["quiet_hours"], serde_json::json!([8, 16]));
        form().set("until", "8").send().follow().says("什么时候都可以");
        answered_at(town, "2026-04-13 8:00");
        assert_eq!(sent_at(town, "2026-04-13 8:00").len(), 1);
        own.get("/mine/erase").form("/mine/erase").set("what", "account").tick("sure", "1").send().is(303);
        assert_eq!(town.read(|tx| tx.fetch_number("SELECT COUNT(*) FROM quiet_hours WHERE county_id = $1", &[])), 0);
    });
}
