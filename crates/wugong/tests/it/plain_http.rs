//! Signing in without TLS: it works on the server's own machine and in a demo, and says why not elsewhere.

use crate::page::{Page, Visitor};
use crate::town::{Town, on_both};
use axum::body::Body;
use axum::http::Request;
use civic::people::standing::StaffRole;
use web::SESSION_COOKIE;

const HTTP: &str = "http://0.0.0.0:8080";
const HTTPS: &str = "https://wugong.example.cn";

fn browser(town: &Town, base_url: &str, demo: bool, host: &str) -> Visitor {
    let app = town.app_with(|setup| (setup.base_url, setup.demo) = (base_url.to_owned(), demo));
    Visitor::new(site::build_router(app), town.runtime.clone(), host)
}

fn send(who: &Visitor, origin: &str, path: &str) -> Page {
    let request =
        Request::post(path).header("origin", origin).header("content-type", "application/x-www-form-urlencoded");
    who.ask(request, Body::from("password=shuitang-2026-bian&again=shuitang-2026-bian"))
}

/// A one-time link for a new member of the committee.
fn link(town: &Town) -> String {
    let account = town.staff_account(StaffRole::Committee, town.village);
    let page = town.staff(StaffRole::County, town.root).get(&format!("/standings/account/{account}")).ok();
    crate::people_standing::staff_link(&page.form_ending("/link").send().ok())
}

#[test]
fn an_office_network_is_told_why_and_keeps_its_link() {
    on_both(|town| {
        let link = link(town);
        for (base_url, host) in [(HTTP, "wugong.lan"), (HTTP, "192.168.1.9:8080"), (HTTPS, "localhost.lan")] {
            let (clerk, origin) = (browser(town, base_url, false, host), format!("http://{host}"));
            let open = |from: &str| clerk.ask(Request::get("/sign-in").header("referer", from), Body::empty());
            open(&origin).is(403).shows("error-plain-http-text");
            open("http://portal.example/").ok();
            for path in [link.as_str(), "/sign-in/staff", "/sign-in/card", "/sign-in/phone"] {
                send(&clerk, &origin, path).is(403).shows("error-plain-http-title");
            }
        }
        let clerk = browser(town, HTTP, false, "wugong.lan");
        send(&clerk, "https://wugong.lan", &link).is(303);
        assert_eq!(clerk.cookie("wugong"), None);
        clerk.get("/work").ok();
    });
}

#[test]
fn a_browser_that_drops_secure_cookies_signs_in_locally_and_to_a_demo() {
    on_both(|town| {
        for (demo, host) in [(false, "127.0.0.1:8080"), (false, "localhost"), (false, "[::1]"), (true, "wugong.lan")] {
            let safari = browser(town, HTTP, demo, host);
            send(&safari, &format!("http://{host}"), &link(town)).is(303);
            safari.set_cookie(SESSION_COOKIE, "");
            safari.get("/work").ok();
            // A neighbouring site could plant this cookie, so other installations ignore it.
            for other in [browser(town, HTTPS, demo, host), browser(town, HTTP, false, "wugong.lan")] {
                other.set_cookie("wugong", &safari.cookie("wugong").unwrap());
                other.get("/work").is(303);
            }
        }
    });
}
