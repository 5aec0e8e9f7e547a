//! Text messages while the gateway is down, and the requests that a gateway gets.

use crate::harm_helper::{help, person};
use crate::harm_quiet_hours::{answered_at, sent_at};
use crate::town::{Town, on_both};
use crate::work::{gateway, send};
use civic::id::JobId;
use civic::people::standing::StaffRole;
use installation::settings::{Flags, Settings};
use serde_json::json;
use store::messages::TextMessage;
use wugong::messages::{FileTransport, GatewayTransport, MessageTransport, SendFailure};
use wugong::work::{JobOutcomeCounts, Worker};

const PHONE: &str = "13900001234";

struct Down;

impl MessageTransport for Down {
    fn send(&self, _: JobId, _: &TextMessage) -> Result<(), SendFailure> {
        Err("out of order".to_owned().into())
    }
}

fn round(town: &Town, port: &dyn MessageTransport) -> JobOutcomeCounts {
    Worker::new(town.app.clone()).run_due_jobs(port).unwrap()
}

/// The gateway refuses every message that is due.
pub fn refuse(town: &Town) {
    round(town, &Down);
}

/// Seconds until the next try; `None` if no message waits.
fn pause(town: &Town) -> Option<i64> {
    let sql = "SELECT due_at FROM job WHERE county_id = $1 AND state = 'waiting' AND kind = 'message.send' ORDER BY due_at LIMIT 1";
    let due: Option<(i64,)> = town.read(move |tx| tx.fetch_optional(sql, &[]));
    due.map(|(at,)| (at - town.now().millis() + 999) / 1000)
}

/// Refuses until every message is given up, and answers the pauses.
fn outage(town: &Town) -> Vec<i64> {
    let next = || {
        refuse(town);
        pause(town).inspect(|seconds| town.put_clock(town.now().plus_seconds(*seconds)))
    };
    std::iter::from_fn(next).take(500).collect()
}

fn ask_for_code(town: &Town) {
    town.visitor().get("/sign-in").form("/sign-in/phone").set("phone", PHONE).send().ok();
}

#[test]
fn an_answer_is_tried_for_a_day_and_then_waits_for_a_person() {
    on_both(|town| {
        answered_at(town, "2026-04-12 9:00");
        let page = || town.staff(StaffRole::County, town.root).get("/operator").ok();
        let village = town.village;
        let to_deliver = || town.read(move |tx| store::intake::answer::list_undelivered(tx, village, None, 9)).len();
        refuse(town);
        page().says("有1条还没发出去");
        assert_eq!(to_deliver(), 0);
        let pauses = outage(town);
        assert!(pauses[..12].windows(2).all(|two| two[0] < two[1]), "{pauses:?}");
        assert_eq!(pauses.iter().sum::<i64>() / 3600, 24, "{pauses:?}");
        page().says("答复：1条").says("out of order").hides(PHONE).hides("明天换").omits("operator-messages-delayed");
        assert_eq!(to_deliver(), 1);
        assert!(!town.tables_with(PHONE).contains(&"job.payload".to_owned()));
        town.at("2026-05-13 9:00");
        Worker::new(town.app.clone()).delete_expired_rows_and_files().unwrap();
        page().hides("答复：1条");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_message_that_waited_days_for_a_worker_gets_more_than_one_try() {
    on_both(|town| {
        answered_at(town, "2026-04-12 9:00");
        town.at("2026-04-15 9:00");
        refuse(town);
        assert_eq!(sent_at(town, "2026-04-15 9:01").len(), 1);
    });
}

#[test]
fn a_failed_notification_becomes_a_printed_note() {
    on_both(|town| {
        let who = person(town, "陈秀英");
        town.phone(PHONE, &[who]);
        let helper = town.staff(StaffRole::Facilitator, town.village);
        help(&helper, who, "speak");
        let form = helper.get("/need/help?at=429990101201-H01&door=need").ok().need_form();
        form.set("what", "路灯不亮").set("where", "村口").set("reply", "slip").set("who", "named").send().is(303);
        let notes = || town.staff(StaffRole::Supervision, town.village).get("/notifications").ok();
        refuse(town);
        notes().hides("陈秀英");
        outage(town);
        notes().says("陈秀英");
        town.staff(StaffRole::County, town.root).get("/operator").says("给本人的告知").hides("陈秀英");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_expired_or_replaced_code_is_never_sent() {
    on_both(|town| {
        let file = FileTransport::for_demo(&town.data, "");
        ask_for_code(town);
        let pauses = outage(town);
        assert!((570..600).contains(&pauses.iter().sum::<i64>()), "{pauses:?}");
        ask_for_code(town);
        town.wait_minutes(10);
        assert_eq!(round(town, &file), JobOutcomeCounts { done: 0, failed: 1 });
        ask_for_code(town);
        refuse(town);
        town.wait_minutes(2);
        ask_for_code(town);
        let code = town.code();
        assert_eq!(round(town, &file), JobOutcomeCounts { done: 1, failed: 1 });
        let sent = std::fs::read_to_string(town.data.join(FileTransport::MESSAGES_FILE_NAME)).unwrap();
        assert!(sent.lines().count() == 1 && sent.contains(&code), "{sent}");
    });
}

#[test]
fn retry_after_counts_in_seconds_and_as_a_date() {
    on_both(|town| {
        let (url, _) = gateway(&[
            "429 Slow\r\nRetry-After: 120",
            "503 Away\r\nDate: Sun, 12 Apr 2026 01:00:00 GMT\r\nRetry-After: Sun, 12 Apr 2026 03:00:00 GMT",
            "503 Away\r\nRetry-After: soon",
            "503 Away\r\nRetry-After: Thu, 01 Jan 2015 00:00:00 GMT",
            "429 Slow\r\nRetry-After: 18446744073709551615",
        ]);
        town.at("2026-04-12 9:00");
        send(town, PHONE);
        for seconds in [Some(120), Some(7200), Some(8), Some(16), None] {
            assert_eq!(round(town, &GatewayTransport::new(&url, "")).failed, 1);
            assert_eq!(pause(town), seconds);
            town.put_clock(town.now().plus_seconds(seconds.unwrap_or(0)));
        }
    });
}

#[test]
fn a_gateway_gets_kind_parameters_and_signature_beside_the_released_fields_on_sqlite() {
    let town = Town::on_sqlite();
    for (setting, signature, start) in
        [(None, "五共", "【五共】"), (Some("【嘉禾县】"), "嘉禾县", "【嘉禾县】"), (Some(""), "", "")]
    {
        let (url, asked) = gateway(&["200 OK"]);
        let flags = Flags { messages: Some(url), messages_signature: setting.map(str::to_owned), ..Flags::default() };
        let port =
            wugong::messages::build_transport(&Settings::from_sources(&flags, &Default::default(), None).unwrap());
        town.wait_minutes(2);
        ask_for_code(&town);
        let code = town.code();
        assert_eq!(round(&town, &*port).done, 1);
        let body: serde_json::Value = serde_json::from_str(asked.lock().unwrap()[0].lines().last().unwrap()).unwrap();
        let expected = json!({
            "id": body["id"].as_str().unwrap(), "to": PHONE, "text": format!("{start}验证码{code}，10分钟内有效。别告诉别人。"),
            "kind": "code", "language": "zh-CN", "parameters": { "code": code, "minutes": "10" }, "signature": signature,
        });
        assert_eq!(body, expected);
    }
    let old = TextMessage::parse(r#"{"to":"13900001234","text":"【五共】您好"}"#).unwrap();
    assert_eq!((old.kind.as_str(), old.text.as_str()), ("text", "您好"));
}

#[test]
fn the_manual_shows_every_template_as_it_is_sent() {
    let manual =
        std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/operating/messages.md")).unwrap();
    let w = app::Locale::new(app::locale::Translations::load(), app::Lang::Zh);
    let kinds: Vec<&str> = include_str!("../../../app/src/message.rs").split("pub const ").skip(1).collect();
    assert!(kinds.len() >= 10);
    for kind in kinds {
        let texts: Vec<&str> = kind.split(';').next().unwrap().split('"').skip(1).step_by(2).collect();
        let values: Vec<_> =
            texts[2..].iter().map(|name| (*name, app::locale::MessageArg::Text(format!("${{{name}}}")))).collect();
        let row = format!("| `{}` | `{}` |", texts[0], w.translate_with_args(texts[1], &values));
        assert!(manual.contains(&row), "{row}");
        assert!(w.t(&format!("operator-instead-{}", texts[0].split('.').next().unwrap())).ends_with('。'), "{row}");
    }
}
