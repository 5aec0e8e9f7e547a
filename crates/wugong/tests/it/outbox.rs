//! The server's half of the outbox: a form that waited on a phone counts once, and only for the person who wrote it.

use crate::harm_helper::{help, person};
use crate::page::{Page, Visitor};
use crate::resolution::{committee, resolved_and_posted};
use crate::town::on_both;
use axum::body::Body;
use axum::http::Request;
use civic::people::errand::DelegatedTask;
use civic::people::standing::{Action, StaffRole};
use civic::token::StrEnum;

const KEY: &str = "6f1c1f0e-5b7a-4c53-9d3e-0a4b8f6c2d11";

/// The writer and the form token of a browser.
fn writer(who: &Visitor) -> (String, String) {
    let said: serde_json::Value = serde_json::from_slice(&who.get("/outbox/writer").ok().bytes).unwrap();
    (said["writer"].as_str().unwrap().to_owned(), said["csrf"].as_str().unwrap().to_owned())
}

/// Sends an objection as the script does: with the token of now, and the writer of then.
fn send(who: &Visitor, posting: &str, wrote: &str, key: &str) -> Page {
    let mark = format!("1;{wrote}");
    let request = Request::post(format!("{posting}/object"))
        .header("content-type", "application/x-www-form-urlencoded")
        .header("sec-fetch-site", "same-origin")
        .header("x-outbox", &mark);
    let page = who.ask(request, Body::from(format!("form={key}&csrf={}&who=named&text=no", writer(who).1)));
    assert_eq!(page.header("x-outbox"), Some(mark.as_str()));
    page
}

#[test]
fn a_form_that_waited_counts_once_and_only_for_its_writer() {
    on_both(|town| {
        let (_, _, _, posting) = resolved_and_posted(town);
        let home = town.household(town.hamlet, "南巷9号");
        let [she, he] = ["葛婆婆", "葛长山"].map(|name| town.resident(town.villager(town.hamlet, home, name)));
        let (wrote, token) = writer(&she);
        assert!(she.get(&posting).ok().html().contains(&format!("data-writer=\"{wrote}\"")));
        assert_eq!(writer(&town.visitor()), (String::new(), String::new()));
        for other in [&he, &town.visitor()] {
            send(other, &posting, &wrote, KEY).is(403);
        }
        send(&she, &posting, "", KEY).is(403);
        town.visitor().get(&posting).ok().hides("第1条");

        let first = send(&she, &posting, &wrote, KEY).is(204);
        assert!(first.header("location").unwrap().starts_with(&format!("{posting}?objected=")));
        // The answer was lost, the session ended, and the last day passed.
        town.at("2026-04-29 9:00");
        let (account, resident) = town.read(|tx| {
            let sql = "SELECT s.account_id, s.resident_id FROM session s JOIN objection o ON o.county_id = $1
                       AND o.resident_id = s.resident_id WHERE s.county_id = $1";
            tx.fetch_one(sql, &[])
        });
        let again = town.session(account, Some(resident));
        assert!(writer(&again).0 == wrote && writer(&again).1 != token);
        assert_eq!(send(&again, &posting, &wrote, KEY).is(204).header("location"), first.header("location"));
        send(&again, &posting, &wrote, &KEY.replace('6', "7")).is(422).shows("refusal-objection-too-late");
        town.visitor().get(&posting).ok().says("第1条").hides("第2条");
    });
}

#[test]
fn a_helper_learns_that_a_letter_arrived_without_sending_it_again() {
    on_both(|town| {
        let (_, _, _, posting) = resolved_and_posted(town);
        let (helper, she) = (town.staff(StaffRole::Facilitator, town.village), person(town, "葛婆婆"));
        let arrived = |who: &Visitor, key: &str| {
            let request = Request::get("/outbox/writer").header("x-outbox-key", format!("{key} {posting}/object?a=1"));
            let said: serde_json::Value = serde_json::from_slice(&who.ask(request, Body::empty()).ok().bytes).unwrap();
            said["arrived"].as_str().map(str::to_owned)
        };
        help(&helper, she, DelegatedTask::from_action(Action::Object).unwrap().as_str());
        assert_eq!(arrived(&helper, KEY), None);
        let first = send(&helper, &posting, &writer(&helper).0, KEY).is(204);
        assert!(!writer(&helper).0.contains('+'), "the consent is over");
        assert_eq!(arrived(&helper, KEY).as_deref(), first.header("location"));
        assert_eq!(arrived(&committee(town), KEY), None);
        helper.ask(Request::get("/outbox/writer").header("x-outbox-key", "no key"), Body::empty()).is(400);
    });
}

#[test]
fn the_offline_page_is_the_same_for_every_reader() {
    on_both(|town| {
        let she = town.resident(town.villager(town.hamlet, town.household(town.hamlet, "南巷9号"), "葛婆婆"));
        let path = "/outbox?copy=1&lang=en&look=elder+dense+%22";
        let html = town.visitor().get(path).ok().says("No network just now").html();
        assert!(html.contains("<html lang=\"en\" class=\"elder\">") && html.contains("data-offline=\"GET\""));
        assert_eq!(she.get(path).ok().html(), html);
        assert_eq!(she.get("/worker.js").ok().header("cache-control"), Some("public, max-age=3600"));
    });
}
