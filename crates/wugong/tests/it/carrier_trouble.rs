//! Whatever trouble a carrier has, an alert arrives once it ends, and the county learns of it by counts.

use crate::carrier::{service_form, set_up};
use crate::danger::{COUNTY, TOWNSHIP, VILLAGE, desks, wire};
use crate::need::{code_of, filled};
use crate::page::Page;
use crate::town::{Seeded, Town, towns};
use app::connections::{ServiceClient, ServiceError, ServiceRequest};
use civic::id::Entropy;
use civic::people::standing::StaffRole;
use civic::time::Timestamp;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpListener;
use std::sync::{Arc, Mutex, MutexGuard};
use wugong::messages::{FileTransport, GatewayTransport, MessageTransport, route_by_county};
use wugong::work::Worker;

#[derive(Clone, Copy, PartialEq)]
enum Weather {
    Fine,
    /// Any answer at all, and nothing arrives.
    Random,
    /// Every message is accepted, and its report says that it failed.
    Blocked,
    NoBalance,
    Unavailable,
}

struct Accepted {
    key: String,
    phone: String,
    arrives: bool,
    reported_at: Timestamp,
}

/// Answers as Aliyun, as Tencent Cloud or as a gateway.
struct MockState {
    now: Timestamp,
    weather: Weather,
    chance: Seeded,
    tried: Vec<String>,
    accepted: Vec<Accepted>,
    /// How many messages Tencent takes for one number.
    limit: Option<usize>,
    /// Messages to these phones wait in the network.
    switched_off: Vec<&'static str>,
    /// Messages to these are reported as failed.
    unreachable: Vec<&'static str>,
}

type Answer = Result<(u16, Vec<u8>), ServiceError>;

fn answer_json(json: &Value) -> Answer {
    Ok((200, json.to_string().into_bytes()))
}

impl MockState {
    fn new(now: Timestamp, chance: Seeded) -> Self {
        Self {
            now,
            weather: Weather::Fine,
            chance,
            tried: vec![],
            accepted: vec![],
            limit: None,
            switched_off: vec![],
            unreachable: vec![],
        }
    }

    fn count_accepted(&self, phone: &str) -> usize {
        self.accepted.iter().filter(|sent| sent.phone == phone).count()
    }

    fn is_reported(&self, sent: &Accepted) -> bool {
        sent.reported_at <= self.now && !self.switched_off.contains(&sent.phone.as_str())
    }

    /// The answer that a call gets instead of its own.
    fn draw_trouble(&mut self, is_tencent: bool) -> Option<Answer> {
        let refuse = |code: String| {
            answer_json(&if is_tencent {
                json!({"Response": {"Error": {"Code": code}}})
            } else {
                json!({"Code": code, "RequestId": "1"})
            })
        };
        let number = self.chance.below(300);

        match (self.weather, self.chance.below(8)) {
            (Weather::NoBalance, _) => Some(refuse("isv.AMOUNT_NOT_ENOUGH".into())),
            (Weather::Unavailable, _) => Some(Ok((503, Vec::new()))),
            (Weather::Random, 0) => Some(refuse(format!("Unknown{number}"))),
            (Weather::Random, 1) => Some(refuse(format!("isv.MOBILE_TEMPLATE_{number}"))),
            (Weather::Random, 2) => Some(Ok((300 + u16::try_from(number).unwrap(), b"<html>".to_vec()))),
            (Weather::Random, 3) => Some(Ok(([400, 422, 429, 503][usize::try_from(number % 4).unwrap()], Vec::new()))),
            (Weather::Random, 4) => Some(Err(ServiceError::Unanswered("timeout".into()))),
            (Weather::Random, 5) => Some(Err(ServiceError::Unreached("no route".into()))),
            _ => None,
        }
    }

    fn accept(&mut self, phone: &str, key: &str) {
        let delays = [0, 40, 170, 600, 1_000_000];
        let delay =
            if self.weather == Weather::Random { delays[usize::try_from(self.chance.below(5)).unwrap()] } else { 0 };

        self.accepted.push(Accepted {
            key: key.to_owned(),
            phone: phone.to_owned(),
            arrives: self.weather == Weather::Fine && !self.unreachable.contains(&phone),
            reported_at: self.now.plus_seconds(delay),
        });
    }

    fn answer_as_aliyun(&mut self, query: &str) -> Answer {
        let get = |name| form_urlencoded::parse(query.as_bytes()).find(|(key, _)| key == name).map(|(_, value)| value);
        self.tried.extend(get("PhoneNumbers").map(String::from));
        if let Some(trouble) = self.draw_trouble(false) {
            return trouble;
        }

        if let Some((phone, key)) = get("PhoneNumbers").zip(get("OutId")) {
            self.accept(&phone, &key);
            return answer_json(&json!({"Code": "OK", "BizId": key}));
        }
        let rows =
            self.accepted.iter().filter(|sent| get("BizId").is_some_and(|serial| serial == sent.key)).map(|sent| {
                let status = if self.is_reported(sent) { 2 + i64::from(sent.arrives) } else { 1 };
                json!({"SendStatus": status, "ErrCode": "PORT_NOT_REGISTERED"})
            });
        answer_json(&json!({"Code": "OK", "SmsSendDetailDTOs": {"SmsSendDetailDTO": rows.collect::<Vec<_>>()}}))
    }

    fn answer_as_tencent(&mut self, body: &Value) -> Answer {
        let phone = body["PhoneNumberSet"][0].as_str().map(|phone| &phone[3..]);
        self.tried.extend(phone.map(String::from));
        if let Some(trouble) = self.draw_trouble(true) {
            return trouble;
        }

        if let Some((phone, key)) = phone.zip(body["SessionContext"].as_str()) {
            if self.limit.is_some_and(|limit| self.count_accepted(phone) >= limit) {
                let refusal = json!({"Code": "LimitExceeded.PhoneNumberDailyLimit"});
                return answer_json(&json!({"Response": {"SendStatusSet": [refusal]}}));
            }

            self.accept(phone, key);
            return answer_json(&json!({"Response": {"SendStatusSet": [{"Code": "Ok", "SerialNo": key}]}}));
        }
        let rows = self.accepted.iter().filter(|sent| self.is_reported(sent)).map(|sent| {
            json!({"SerialNo": sent.key, "ReportStatus": if sent.arrives { "SUCCESS" } else { "FAIL" }, "Description": "MK:0012"})
        });
        answer_json(&json!({"Response": {"PullSmsSendStatusSet": rows.collect::<Vec<_>>()}}))
    }

    /// A gateway gives no reports, so a message that it accepts counts as delivered.
    fn answer_as_gateway(&mut self, body: &Value) -> Answer {
        let phone = body["to"].as_str().unwrap();
        self.tried.push(phone.to_owned());
        if self.weather != Weather::Fine {
            return self.draw_trouble(false).unwrap_or_else(|| answer_json(&json!({"ok": false})));
        }

        self.accept(phone, body["id"].as_str().unwrap());
        answer_json(&json!({}))
    }
}

struct MockCarrier(Mutex<MockState>);

impl ServiceClient for MockCarrier {
    fn list_origins(&self) -> Vec<String> {
        vec!["https://dysmsapi.aliyuncs.com".into(), "https://sms.tencentcloudapi.com".into()]
    }

    fn call(&self, request: &ServiceRequest) -> Answer {
        let mut state = self.0.lock().unwrap();
        match request.path.split_once('?') {
            Some((_, query)) => state.answer_as_aliyun(query),
            None => state.answer_as_tencent(&serde_json::from_slice(request.body.as_ref().unwrap()).unwrap()),
        }
    }
}

/// Serves the mock over HTTP, and returns its address. Silence is a connection that closes.
fn serve_as_gateway(mock: Arc<MockCarrier>) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}/send", listener.local_addr().unwrap());

    std::thread::spawn(move || {
        for stream in listener.incoming() {
            let mut reader = BufReader::new(stream.unwrap());
            let head: Vec<_> = (&mut reader).lines().map(Result::unwrap).take_while(|line| !line.is_empty()).collect();
            let length =
                head.iter().find_map(|line| line.to_lowercase().strip_prefix("content-length: ")?.parse().ok());
            let mut body = vec![0; length.unwrap()];
            reader.read_exact(&mut body).unwrap();

            let answer = mock.0.lock().unwrap().answer_as_gateway(&serde_json::from_slice(&body).unwrap());
            if let Ok((status, body)) = answer {
                let head = format!("HTTP/1.1 {status} X\r\nconnection: close\r\nretry-after: 7200\r\n\r\n");
                reader.get_mut().write_all(&[head.as_bytes(), &body].concat()).unwrap();
            }
        }
    });
    url
}

/// A town with three duty phones, which sends through the mock.
struct Story {
    town: Town,
    mock: Arc<MockCarrier>,
    transport: Box<dyn MessageTransport>,
}

impl Story {
    /// The county has had the carrier's limit for its duty phones lifted.
    fn new(town: Town, carrier: &str) -> Self {
        let story = Self::with_default_limit(town, carrier);
        if carrier != "gateway" {
            service_form(&story.town, carrier).tick("exempt", "1").send().is(303);
        }

        story.state().limit = None;
        story
    }

    fn with_default_limit(town: Town, carrier: &str) -> Self {
        let state = MockState { limit: Some(2), ..MockState::new(town.now(), Seeded::new(0)) };
        let mock = Arc::new(MockCarrier(Mutex::new(state)));
        let town = town.with_services(mock.clone());
        town.at("2026-04-13 9:00");
        desks(&town);

        let usual: Box<dyn MessageTransport> = if carrier == "gateway" {
            Box::new(GatewayTransport::new(&serve_as_gateway(mock.clone()), ""))
        } else {
            set_up(&town, carrier);
            Box::new(FileTransport::new(&town.data))
        };
        Self { town, mock, transport: route_by_county(usual, "") }
    }

    fn state(&self) -> MutexGuard<'_, MockState> {
        self.mock.0.lock().unwrap()
    }

    /// Runs the worker so many times, with a pause after each.
    fn work(&self, weather: Weather, rounds: i64, pause_seconds: i64) {
        self.state().weather = weather;
        for _ in 0..rounds {
            self.state().now = self.town.now();
            Worker::new(self.town.app.clone()).run_due_jobs(&*self.transport).unwrap();
            self.town.put_clock(self.town.now().plus_seconds(pause_seconds));
        }
    }

    fn has_reached(&self, phone: &str) -> bool {
        self.state().accepted.iter().any(|sent| sent.arrives && sent.phone == phone)
    }

    fn list_tried(&self) -> BTreeSet<String> {
        self.state().tried.iter().cloned().collect()
    }

    fn report_wire(&self) -> String {
        format!("/s/{}", wire(&self.town, &self.town.visitor()).code.to_digit_string())
    }

    /// A complaint about the village, which only the township may hear of.
    fn report_private_danger(&self) -> String {
        let code = code_of(&filled(&self.town.visitor(), "有人上门吓唬我", "").set("concern", "staff").send().is(303));
        let slip = format!("/s/{}", code.to_digit_string());

        self.town.visitor().get(&slip).form_ending("/danger").send().is(303);
        slip
    }

    fn desk(&self) -> Page {
        self.town.staff(StaffRole::County, self.town.root).get("/work").ok()
    }

    fn answer_by_text(&self, phone: &str) {
        let form = filled(&self.town.visitor(), &format!("{}号路灯不亮", &phone[9..]), "村口");
        let need = crate::need::row(&self.town, code_of(&form.set("reply", "sms").set("phone", phone).send()));

        let committee = self.town.staff(StaffRole::Committee, self.town.village);
        crate::need_work::promise_work(&committee, &need, "路灯不亮", "路灯不亮", "明天换。").is(303);
    }

    fn assert_no_fault(&self) {
        assert_eq!(self.town.read(store::operating::list_faults), []);
        self.town.visitor().get("/sign-in").omits("texts-broken");
    }

    fn ask_for_code(&self, phone: &str) -> Page {
        self.town.visitor().get("/sign-in").form("/sign-in/phone").set("phone", phone).send().ok()
    }
}

fn check_that_alerts_arrive(carrier: &str) {
    let story = Story::new(Town::on_sqlite(), carrier);

    for seed in crate::lot::seeds(&Vec::from_iter(0..12)).0 {
        let mut chance = Seeded::new(seed);
        let rounds = 1 + i64::try_from(chance.below(20)).unwrap();
        let pause = [1, 7, 45, 200][usize::try_from(chance.below(4)).unwrap()];
        let is_private = seed % 4 == 3;
        let case = format!("{carrier}, seed {seed}: {rounds} rounds of {pause} s");
        *story.state() = MockState::new(story.town.now(), chance);

        let slip = if is_private { story.report_private_danger() } else { story.report_wire() };
        let first = if is_private { TOWNSHIP } else { VILLAGE };
        story.work(Weather::Random, rounds, pause);

        // The longest wait is eight hours for a report, and then one pause between two messages.
        let has_arrived = (0..40).any(|round| {
            story.work(Weather::Fine, 1, if round < 20 { 60 } else { 1800 });
            story.has_reached(first)
        });
        assert!(has_arrived, "{case}");

        story.work(Weather::Fine, 2, 60);
        assert!(story.list_tried().contains(TOWNSHIP), "{case}: it did not climb");
        assert!(!is_private || story.list_tried().len() == 1, "{case}: it left its desk");

        story
            .town
            .visitor()
            .get(&slip)
            .shows("danger-alert-sent")
            .form_ending("/withdraw")
            .tick("sure", "1")
            .send()
            .is(303);
        let tried = story.state().tried.len();
        story.work(Weather::Fine, 3, 8 * 3600);
        assert_eq!(story.state().tried.len(), tried, "{case}: it outlived its danger");
    }
    assert_eq!(story.town.verify().problems, []);
}

#[test]
fn an_alert_arrives_after_any_trouble_of_aliyun_on_sqlite() {
    check_that_alerts_arrive("aliyun");
}

#[test]
fn an_alert_arrives_after_any_trouble_of_tencent_on_sqlite() {
    check_that_alerts_arrive("tencent");
}

#[test]
fn an_alert_arrives_after_any_trouble_of_a_gateway_on_sqlite() {
    check_that_alerts_arrive("gateway");
}

#[test]
fn after_a_503_the_next_number_is_tried_at_once_and_the_first_again_soon() {
    for town in towns() {
        let story = Story::new(town, "aliyun");
        story.report_wire();

        story.work(Weather::Unavailable, 1, 0);
        story.work(Weather::Fine, 2, 5);
        assert!(story.has_reached(TOWNSHIP) && !story.has_reached(VILLAGE));

        story.work(Weather::Fine, 1, 0);
        assert!(story.has_reached(VILLAGE) && !story.list_tried().contains(COUNTY));
    }
}

#[test]
fn an_empty_balance_is_a_fault_at_once_and_the_alert_goes_out_after_the_top_up() {
    for town in towns() {
        let story = Story::new(town, "tencent");
        story.report_wire();

        story.work(Weather::NoBalance, 1, 30);
        story.desk().shows("work-kind-operating_mend");
        story.town.visitor().get("/sign-in").says("有故障");

        // Longer than the attempts of one message last.
        story.work(Weather::NoBalance, 70, 30);
        story.work(Weather::Fine, 2, 30);
        assert!([VILLAGE, TOWNSHIP, COUNTY].iter().all(|phone| story.has_reached(phone)));
        story.desk().omits("work-kind-operating_mend");
        story.town.visitor().get("/sign-in").omits("texts-broken");
    }
}

#[test]
fn repeats_have_new_keys_keep_the_daily_bound_and_end_with_their_time_on_sqlite() {
    let story = Story::new(Town::on_sqlite(), "aliyun");
    let slip = story.report_private_danger();

    story.work(Weather::Blocked, 24 * 12, 300);
    let keys: BTreeSet<_> = story.state().accepted.iter().map(|sent| sent.key.clone()).collect();
    assert_eq!(keys.len(), story.state().accepted.len());
    assert!((50..=105).contains(&keys.len()), "{}", keys.len());
    assert_eq!(story.town.visitor().get(&slip).text().matches("没发成").count(), 1);

    story.work(Weather::Blocked, 6, 3600);
    story.work(Weather::Fine, 3, 3600);
    assert!(!story.has_reached(TOWNSHIP));
}

#[test]
fn typed_numbers_make_a_task_and_only_the_countys_own_number_makes_the_warning() {
    for town in towns() {
        let story = Story::new(town, "aliyun");
        let fail_code = |phone| {
            story.ask_for_code(phone).says("已发到");
            story.work(Weather::Blocked, 2, 61);
        };

        ["13700000001", "13700000001", "13700000002"].into_iter().for_each(fail_code);
        story.desk().omits("work-kind-operating_mend");

        // The county's number works, so visitors have only typed bad ones.
        fail_code("13700000003");
        story.desk().shows("work-kind-operating_mend");
        story.work(Weather::Fine, 2, 61);
        assert!(story.has_reached(COUNTY));
        ["13700000004", "13700000005", "13700000006", "13700000007"].into_iter().for_each(fail_code);
        assert_eq!(story.state().tried.iter().filter(|phone| *phone == COUNTY).count(), 1);

        // On the next day the carrier blocks everything.
        story.town.wait_minutes(24 * 60);
        fail_code("13700000008");
        story.work(Weather::Blocked, 2, 61);
        story.town.staff(StaffRole::County, story.town.root).get("/operator").says("PORT_NOT_REGISTERED");
        story.ask_for_code("13700000009").says("有故障").omits("sign-in-code-sent");

        story.work(Weather::Fine, 2, 61);
        story.desk().omits("work-kind-operating_mend");
        story.town.visitor().get("/sign-in").omits("texts-broken");
    }
}

#[test]
fn an_alert_that_the_network_holds_climbs_and_leaves_the_days_second_message_to_the_next_danger() {
    for town in towns() {
        let story = Story::with_default_limit(town, "tencent");
        story.town.staff(StaffRole::County, story.town.root).get("/operator/services?part=tencent").says("发2条通知");
        story.state().switched_off = vec![VILLAGE];
        let slip = story.report_wire();

        story.work(Weather::Fine, 8, 60);
        assert!(story.has_reached(TOWNSHIP) && story.state().count_accepted(VILLAGE) == 1);
        story.town.visitor().get(&slip).says("不知道村委会收到");
        story.assert_no_fault();

        story.state().switched_off.clear();
        story.report_wire();
        story.work(Weather::Fine, 4, 60);
        assert!(story.state().count_accepted(VILLAGE) == 2 && !story.list_tried().contains(COUNTY));
        story.town.visitor().get(&slip).hides("不知道村委会收到");
        story.assert_no_fault();
    }
}

#[test]
fn a_failed_alert_is_not_repeated_at_the_cost_of_the_next_danger_on_sqlite() {
    let story = Story::with_default_limit(Town::on_sqlite(), "tencent");
    story.state().unreachable = vec![VILLAGE];
    story.report_wire();

    story.work(Weather::Fine, 6, 240);
    assert!(story.has_reached(TOWNSHIP) && story.state().count_accepted(VILLAGE) == 1);

    story.state().unreachable.clear();
    story.report_wire();
    story.work(Weather::Fine, 2, 60);
    assert!(story.has_reached(VILLAGE));
    story.assert_no_fault();
}

#[test]
fn repeats_to_one_dead_phone_make_no_fault_and_delay_no_new_danger_on_sqlite() {
    let story = Story::new(Town::on_sqlite(), "aliyun");
    story.state().unreachable = vec![VILLAGE];
    story.report_wire();

    let is_throttled = (0..60).any(|_| {
        story.work(Weather::Fine, 1, 100);
        story.state().count_accepted(VILLAGE) == 11
    });
    assert!(is_throttled);
    story.work(Weather::Fine, 1, 0);
    story.assert_no_fault();

    story.report_wire();
    story.work(Weather::Fine, 1, 0);
    assert_eq!(story.state().count_accepted(VILLAGE), 12);
}

const ANSWERED_PHONES: [&str; 5] = ["13700000001", "13700000002", "13700000003", "13700000004", "13700000005"];

#[test]
fn phones_that_are_switched_off_make_no_fault_however_their_reports_end() {
    for town in towns() {
        let story = Story::new(town, "aliyun");

        for ends_as_failure in [false, true] {
            story.state().switched_off = ANSWERED_PHONES[2..].to_vec();
            story.state().unreachable = ANSWERED_PHONES[2..].to_vec();
            ANSWERED_PHONES.into_iter().for_each(|phone| story.answer_by_text(phone));
            story.work(Weather::Fine, 2, 60);

            if ends_as_failure {
                story.state().switched_off.clear();
            }
            story.work(Weather::Fine, 4, 6 * 3600);
            story.assert_no_fault();
        }

        assert_eq!(story.town.read(|tx| store::messages::list_failed(tx, 10)).len(), 6);
        assert!(!story.list_tried().contains(COUNTY));
    }
}

#[test]
fn a_carrier_that_reports_on_nothing_is_still_a_fault_on_sqlite() {
    let story = Story::new(Town::on_sqlite(), "aliyun");
    story.state().switched_off = vec![VILLAGE, TOWNSHIP, COUNTY];
    story.report_wire();

    story.work(Weather::Fine, 16, 60);
    story.desk().shows("work-kind-operating_mend");
}
