//! Inside WeChat: sign-in, messages, and the way to the phone's browser.

use crate::carrier::{Script, accepted, service_form, set_up, with_script};
use crate::harm_quiet_hours::answered_at;
use crate::page::{Page, Visitor};
use crate::town::on_both;
use serde_json::{Value, json};
use store::messages::TextMessage;

fn open_inside(who: &Visitor, path: &str) -> Page {
    who.ask(
        axum::http::Request::get(path)
            .header("user-agent", "Mozilla/5.0 MicroMessenger/8.0")
            .header("accept", "text/html"),
        axum::body::Body::empty(),
    )
}

fn come_back(script: &Script, left: &Page, answer: Value) -> Page {
    let state =
        left.location().split_once("&scope=snsapi_base&state=").unwrap().1.strip_suffix("#wechat_redirect").unwrap();
    left.visitor.get("/sign-in/wechat?code=C&state=another").is(403);
    script.during(&[answer], || left.visitor.get(&format!("/sign-in/wechat?code=C&state={state}"))).0
}

#[test]
fn a_resident_agrees_signs_in_gets_messages_with_a_fallback_and_unlinks() {
    with_script(|town, script| {
        open_inside(&town.visitor(), "/sign-in").omits("wechat-sign-in");
        set_up(town, "aliyun");
        let form = service_form(town, "wechat")
            .set("app_id", "wx1")
            .set("verification", "MP_verify_Ab12.txt")
            .set("template", "T1");
        form.clone().set("keywords", "amount1").send().is(422);
        form.set("keywords", "{{thing1.DATA}} time2").send().is(303);
        assert_eq!(town.visitor().get("/MP_verify_Ab12.txt").ok().html(), "Ab12");
        town.visitor().get("/MP_verify_Other.txt").is(404);
        let resident = town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "葛长山");
        let (own, person) =
            (town.session(town.phone("13900001234", &[resident]), Some(resident)), || json!({"openid": "oGe-77"}));
        let sign_in = |who: &Visitor, answer| {
            come_back(script, &open_inside(who, "/sign-in?back=/mine").open("/sign-in/wechat"), answer)
        };
        sign_in(&own, person()).is(403).shows("wechat-unknown");
        open_inside(&crate::resolution::committee(town), "/mine/wechat").omits("wechat-agree");
        come_back(script, &open_inside(&own, "/mine/wechat").open("/sign-in/wechat"), person()).is(303);
        let wife = town.resident(town.villager(town.hamlet, town.household(town.hamlet, "西巷4号"), "李秀英"));
        come_back(script, &open_inside(&wife, "/mine/wechat").open("/sign-in/wechat"), person()).shows("wechat-taken");
        own.get("/mine/data").shows("holding-wechat");
        assert!(town.tables_with("oGe-77").is_empty());
        let phone = town.visitor();
        for answer in [json!({"errcode": 40163}), json!({"openid": "oGe-77", "is_snapshotuser": 1})] {
            sign_in(&phone, answer).is(403);
        }
        sign_in(&phone, person()).is(303).follow().says("葛长山");

        let (token, code) = (|| json!({"access_token": "A"}), |code: i32| json!({"errcode": code}));
        answered_at(town, "2026-04-13 9:00");
        let first = script.work(town, 0, &[token(), Value::Null]);
        assert!(
            first.contains("oGe-77") && first.contains("\"url\":\"https://") && first.contains("2026年4月13日"),
            "{first}"
        );
        let second = script.work(town, 1, &[token(), code(42001), token(), code(0), accepted()]);
        assert!(second.contains(&first) && second.contains("SendSms"), "the same id, and a text as well");
        script.work(town, 1, &[json!({"Code": "OK", "SmsSendDetailDTOs": {"SmsSendDetailDTO": [{"SendStatus": 3}]}})]);
        answered_at(town, "2026-04-13 10:00");
        assert!(script.work(town, 0, &[token(), code(43004), accepted()]).contains("SendSms"));

        own.get("/mine/wechat").form("/mine/wechat").send().is(303);
        phone.get("/mine/data").is(303);
        sign_in(&phone, person()).is(403);
    });
}

#[test]
fn readers_who_refuse_messages_are_no_fault_of_the_account() {
    with_script(|town, script| {
        let form = service_form(town, "wechat").set("app_id", "wx1").set("template", "T1");
        form.set("keywords", "thing1").send().is(303);
        town.at("2026-04-13 9:00");

        let phones = ["13900001231", "13900001232", "13900001233"];
        for phone in phones {
            let resident = town.villager(town.hamlet, town.household(town.hamlet, &phone[8..]), "葛长山");
            let reader = town.session(town.phone(phone, &[resident]), Some(resident));
            let left = open_inside(&reader, "/mine/wechat").open("/sign-in/wechat");
            come_back(script, &left, json!({"openid": phone})).is(303);
        }

        for (code, is_fault) in [(43101, false), (43004, false), (48001, true)] {
            for phone in phones {
                let parameters = [("to".to_owned(), "https://wugong.test/mine".to_owned())].into();
                let news =
                    TextMessage { to: phone.into(), kind: "matter".into(), parameters, ..TextMessage::default() };
                let (now, chance) = (town.now(), town.chance());
                town.write(move |tx| {
                    store::messages::enqueue(tx, &news, now, &mut chance.clone())?;
                    Ok(tx.commit_unaudited(store::UnauditedWriteReason::Job, ()))
                });
                script.work(town, 0, &[json!({"access_token": "A"}), json!({"errcode": code})]);
            }
            assert_eq!(town.read(store::operating::list_faults).len(), usize::from(is_fault), "{code}");
        }
    });
}

#[test]
fn a_private_download_or_page_reaches_the_browser_for_five_minutes_without_the_session() {
    on_both(|town| {
        town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "葛长山");
        let (who, browser) = (crate::resolution::committee(town), town.visitor());
        let file =
            who.get("/roll?village=429990101201").links("").into_iter().find(|link| link.contains("csv")).unwrap();
        let page = open_inside(&who, "/in-browser?to=/roll%3Fvillage=429990101201").location().to_owned();
        for path in [file, page] {
            let link = open_inside(&who, &path).is(303).location().to_owned();
            open_inside(&who, &link).ok().says("右上角");
            let copy = browser.get(&link).ok().html();
            assert!(copy.contains("西巷3号") && !copy.contains(&who.csrf()) && browser.csrf().is_empty());
            town.wait_minutes(5);
            browser.get(&link).is(422).shows("counted-late");
            browser.get(&format!("{link}0")).is(422);
        }
    });
}
