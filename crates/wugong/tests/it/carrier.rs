//! A county's own carrier, against scripted answers. The browser story `28-carriers` checks the signatures with the makers' SDKs.

use crate::harm_quiet_hours::answered_at;
use crate::page::Form;
use crate::town::{Town, towns};
use app::connections::templates::{CARRIER_TEMPLATES, CarrierTemplate};
use app::connections::{ServiceClient, ServiceError, ServiceRequest};
use civic::people::standing::StaffRole;
use serde_json::{Value, json};
use std::collections::VecDeque;
use std::sync::{Arc, Mutex};
use store::messages::TextMessage;

/// Gives its answers in turn. `null` is a time-out, and a call without an answer fails the test.
#[derive(Default)]
pub struct Script {
    answers: Mutex<VecDeque<Value>>,
    calls: Mutex<Vec<String>>,
}

impl ServiceClient for Script {
    fn list_origins(&self) -> Vec<String> {
        ["dysmsapi.aliyuncs.com", "sms.tencentcloudapi.com", "api.weixin.qq.com", "speech.test"]
            .map(|host| format!("https://{host}"))
            .into()
    }

    fn call(&self, request: &ServiceRequest) -> Result<(u16, Vec<u8>), ServiceError> {
        let call = format!(
            "{} {:?} {}",
            request.path,
            request.headers,
            String::from_utf8_lossy(request.body.as_deref().unwrap_or_default())
        );
        self.calls.lock().unwrap().push(call.clone());
        match self.answers.lock().unwrap().pop_front().unwrap_or_else(|| panic!("unexpected: {call}")) {
            Value::Null => Err(ServiceError::Unanswered("timeout".into())),
            json => Ok((200, json.to_string().into_bytes())),
        }
    }
}

impl Script {
    /// Runs `act`, which must use up the answers. Returns its result and the calls.
    pub fn during<T>(&self, answers: &[Value], act: impl FnOnce() -> T) -> (T, String) {
        *self.answers.lock().unwrap() = answers.to_vec().into();
        let (result, calls) = (act(), std::mem::take(&mut *self.calls.lock().unwrap()));
        assert_eq!(calls.len(), answers.len(), "{calls:?}");
        (result, calls.join("\n"))
    }

    /// One round of the worker, some minutes later.
    pub fn work(&self, town: &Town, minutes: i64, answers: &[Value]) -> String {
        town.wait_minutes(minutes);
        let transport =
            wugong::messages::route_by_county(Box::new(wugong::messages::FileTransport::new(&town.data)), "");
        self.during(answers, || wugong::work::Worker::new(town.app.clone()).run_due_jobs(&*transport).unwrap()).1
    }
}

pub fn with_script(story: impl Fn(&Town, &Script)) {
    for town in towns() {
        let script = Arc::new(Script::default());
        story(&town.with_services(script.clone()), &script);
    }
}

pub fn service_form(town: &Town, part: &str) -> Form {
    let page = town.staff(StaffRole::County, town.root).get(&format!("/operator/services?part={part}")).ok();
    page.form("/operator/services").set("secret", "hush-4711")
}

#[test]
fn a_fault_has_its_own_template_and_a_released_one_stands_in_on_sqlite() {
    let fault = CarrierTemplate::find_for_kind("digest.fault").unwrap();

    assert!(fault.text.contains("故障"));
    assert_eq!(fault.find_stand_in().map(|one| one.name), CarrierTemplate::find_for_kind("digest").map(|one| one.name));
}

pub fn set_up(town: &Town, part: &str) {
    let form = service_form(town, part).set("key_id", "K1").set("signature", "嘉禾民政");
    let form = if part == "tencent" { form.set("app_id", "1400") } else { form };
    assert!(!form.send().is(422).html().contains("hush-4711"));
    CARRIER_TEMPLATES
        .iter()
        .fold(form, |form, one| form.set(&format!("template-{}", one.name), &format!("T_{}", one.name)))
        .send()
        .is(303);
    assert!(town.tables_with("hush-4711").is_empty());
}

pub fn accepted() -> Value {
    json!({"Code": "OK", "BizId": "B1"})
}

fn listed(rows: &[Value]) -> Value {
    json!({"Code": "OK", "SmsSendDetailDTOs": {"SmsSendDetailDTO": rows}})
}

fn keeps_phone(town: &Town) -> bool {
    town.tables_with("13900001234").contains(&"need.phone".to_owned())
}

#[test]
fn an_answer_counts_as_sent_only_after_its_report_and_a_time_out_is_asked_about() {
    with_script(|town, script| {
        set_up(town, "aliyun");
        answered_at(town, "2026-04-13 9:00");
        assert!(script.work(town, 0, &[json!({"Code": "isv.BUSINESS_LIMIT_CONTROL"})]).contains("T_answer"));
        // The first silent attempt never arrived, and the second did.
        script.work(town, 1, &[Value::Null]);
        for _ in 0..2 {
            assert!(
                script
                    .work(town, 1, &[listed(&[json!({"OutId": "another", "SendStatus": 3})])])
                    .contains("QuerySendDetails")
            );
        }
        let call = script.work(town, 1, &[Value::Null]);
        let id = &call.split_once("OutId=").unwrap().1[..36];
        for status in [1, 3] {
            assert!(keeps_phone(town));
            assert!(
                script
                    .work(town, 5, &[listed(&[json!({"OutId": id, "SendStatus": status})])])
                    .contains("QuerySendDetails")
            );
        }
        script.work(town, 90, &[]);
        assert!(town.tables_with("13900001234").is_empty());
    });
}

#[test]
fn a_refusal_inside_200_and_a_missing_report_leave_the_answer_to_a_person() {
    with_script(|town, script| {
        set_up(town, "tencent");
        answered_at(town, "2026-04-13 9:00");
        let refusal =
            json!({"Response": {"SendStatusSet": [{"Code": "FailedOperation.InsufficientBalanceInSmsPackage"}]}});
        for minutes in [0, 1, 1, 1, 1, 1, 2, 3, 5, 9, 18, 35] {
            script.work(town, minutes, std::slice::from_ref(&refusal));
        }
        script.work(town, 60, &[]);

        answered_at(town, "2026-04-13 12:00");
        script.work(town, 0, &[Value::Null]);
        for minutes in [30, 480] {
            assert!(
                script.work(town, minutes, &[json!({"Response": {"PullSmsSendStatusSet": []}})]).contains("PullSms")
            );
        }
        script.work(town, 90, &[]);
        assert!(keeps_phone(town));
        town.staff(StaffRole::County, town.root)
            .get("/operator")
            .says("InsufficientBalance")
            .says("no delivery report");
    });
}

#[test]
fn alerts_climb_while_the_carrier_is_busy_and_all_go_out_when_it_is_back() {
    with_script(|town, script| {
        set_up(town, "aliyun");
        crate::danger::desks(town);
        crate::danger::wire(town, &town.visitor());
        for code in ["isp.SYSTEM_ERROR", "Throttling.User", "isv.BUSINESS_LIMIT_CONTROL"] {
            script.work(town, 0, &[json!({"Code": code})]);
        }

        let calls = script.work(town, 1, &[accepted(), accepted(), accepted()]);
        let phones: std::collections::BTreeSet<_> =
            calls.split("PhoneNumbers=").skip(1).map(|rest| &rest[..11]).collect();
        assert_eq!(phones.len(), 3);
    });
}

#[test]
fn no_variable_holds_a_link_or_passes_six_characters_and_times_stay_whole() {
    let names =
        ["code", "n", "place", "kind", "name", "venue", "task"].map(|name| (name, "见 https://a.cn/很长的一段话"));
    let parameters = names
        .into_iter()
        .chain([("when", "2027年12月29日周三19:30")])
        .map(|(name, value)| (name.to_owned(), value.to_owned()))
        .collect();
    let message = TextMessage { parameters, ..TextMessage::default() };
    for (_, value) in CARRIER_TEMPLATES.iter().flat_map(|one| one.fill_variables(&message, 6)) {
        assert!((1..=6).contains(&value.chars().count()) && !value.contains(['.', '/']), "{value}");
    }
    let filled = CarrierTemplate::find_for_kind("talk.formal").unwrap().fill_variables(&message, 6);
    assert_eq!(filled[1..3], [("day", "12月29日".to_owned()), ("clock", "19:30".to_owned())]);
    assert_eq!(civic::people::sign_in::PHONE_CODE_VALID_SECONDS, 600, "the registered template says ten minutes");
}

#[test]
fn a_recogniser_drafts_for_the_handler_and_never_hears_a_complaint() {
    with_script(|town, script| {
        let form = || crate::voice::spoken(&town.visitor(), "/need?at=429990101201-H01&door=need");
        let raise =
            |form: Form| format!("/needs/{}", crate::need::row(town, crate::need::code_of(&form.send().is(303))).id);
        let (need, who) = (raise(form()), crate::resolution::committee(town));
        let draft = format!("{need}/voice?draft=1");
        who.get(&draft).is(204);
        service_form(town, "speech").set("origin", "https://speech.test").set("model", "small").send().is(303);
        assert!(who.get(&need).html().contains(&draft));
        let (page, call) = script.during(&[json!({"text": " 沟堵了<b>"})], || who.get(&draft).ok());
        assert_eq!(
            (page.html().as_str(), page.header("content-type")),
            ("沟堵了<b>", Some("text/plain; charset=utf-8"))
        );
        assert!(
            call.starts_with("/v1/audio/transcriptions")
                && call.contains("RIFF")
                && town.tables_with("沟堵了").is_empty()
        );
        assert_eq!(script.during(&[Value::Null], || who.get(&draft).ok()).0.html(), "");
        let township = town.staff(StaffRole::Township, town.township);
        let complaint = raise(form().set("concern", "staff")).replace("needs", "complaints");
        township.get(&format!("{complaint}/voice")).ok();
        script.during(&[], || township.get(&format!("{complaint}/voice?draft=1")).is(404));
    });
}

#[test]
fn a_request_for_consent_carries_its_code() {
    with_script(|town, script| {
        set_up(town, "aliyun");
        town.at("2026-04-13 9:00");
        let resident = town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "葛长山");
        town.phone("13900001234", &[resident]);
        let page = crate::resolution::committee(town).get(&format!("/roll/person/{resident}"));
        let asked = page.form_ending("/card").send().is(422);
        let (_, code) = town.messages().pop().unwrap().approval.unwrap();
        let call = script.work(town, 0, &[accepted()]);
        assert!(call.contains("approve_card") && call.contains(&code), "{call}");
        asked.form_ending("/card").set("approval", &code).send().omits("roll-approval-wrong");
    });
}

#[test]
fn no_alarm_is_offered_with_a_link_on_sqlite() {
    let w = app::Locale::new(app::locale::Translations::load(), app::Lang::Zh);
    let describe = |kind| {
        let template = CarrierTemplate::find_for_kind(kind).unwrap();
        app::connections::carrier::Carrier::Aliyun.describe_template(template, "https://wugong.test", &w)
    };

    assert!(describe("answer.text").contains("wugong.test") && describe("answer.text").contains("向运营商报备"));
    assert!(
        ["danger.new", "danger.many", "digest.fault"].into_iter().all(|kind| !describe(kind).contains("wugong.test"))
    );
}

#[test]
fn an_alert_without_a_report_is_not_called_failed() {
    with_script(|town, script| {
        set_up(town, "tencent");
        crate::danger::desks(town);
        let need = crate::danger::wire(town, &town.visitor());

        script.work(town, 0, &[json!({"Response": {"SendStatusSet": [{"Code": "Ok", "SerialNo": "1"}]}})]);
        script.work(town, 4, &[json!({"Response": {"PullSmsSendStatusSet": []}})]);
        town.visitor()
            .get(&format!("/s/{}", need.code.to_digit_string()))
            .says("不知道村委会收到")
            .says("给乡镇")
            .omits("danger-alert-failed");
    });
}
