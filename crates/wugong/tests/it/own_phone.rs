//! A village post stays signed in on her own phone, which then opens only her daily work.

use crate::matrix::{Scene, ways};
use crate::need::{code_of, filled, row, sound};
use crate::page::{Form, Page, Visitor};
use crate::sign_in_factor::{Member, PASSWORD, code, is_signed_in, second_step};
use crate::town::{HOST, Town, on_both};
use crate::{bill, cash, harm_helper, need_work};
use axum::body::Body;
use axum::http::Request;
use civic::intake::need::Need;
use civic::people::standing::StaffRole;
use store::people::standing;
use testkit::text::mask_varying_parts;

const STRIP: &str = "现在只能办日常的事。";
const HELPER_FORM: &str = "/need/help?at=429990101201-H01&door=need";
const DAY_MINUTES: i64 = 24 * 60;

fn fill_sign_in(browser: &Visitor, member: &Member) -> Form {
    let form = browser.get("/sign-in?by=staff").ok().form("/sign-in/staff");
    form.set("login", &member.login).set("password", PASSWORD)
}

fn sign_in_on_phone(town: &Town, member: &Member) -> Visitor {
    let phone = town.visitor();
    fill_sign_in(&phone, member).tick("own_phone", "1").send().is(303);
    phone
}

fn asks_for_password(page: &Page) -> bool {
    page.status == 401 || page.header("location").is_some_and(|to| to.starts_with("/sign-in?"))
}

fn opens_desk(phone: &Visitor) -> bool {
    phone.get("/work").status == 200
}

fn raise(town: &Town, what: &str) -> Need {
    row(town, code_of(&filled(&town.visitor(), what, "村口").send().is(303)))
}

fn raise_private_case(town: &Town, what: &str) -> Need {
    let need = raise(town, what);
    let form = need_work::page_of(&town.staff(StaffRole::Committee, town.village), &need).form_ending("/hand-over");

    form.set("sorting", "mediation").set("referred_to", "司法所").send().is(303);
    need
}

#[test]
fn fifteen_working_days_of_needs_take_one_sign_in() {
    on_both(|town| {
        let clerk = Member::new(town, StaffRole::Committee, town.village);
        let phone = town.visitor();
        let mut sign_ins = 0;

        for day in (0..19).filter(|day| day % 7 < 5) {
            town.at("2026-04-13 9:00");
            town.wait_minutes(day * DAY_MINUTES);
            if !opens_desk(&phone) {
                let form = fill_sign_in(&phone, &clerk);
                assert_eq!(form.value("own_phone"), None, "the tick is not preset");
                let signed = form.tick("own_phone", "1").send().is(303);
                assert!(signed.header("set-cookie").unwrap().contains("Max-Age=2592000"), "it outlives the browser");
                sign_ins += 1;
            }

            let what = format!("第{day}根杆上的灯不亮");
            phone.get("/work").ok().open("/need/help").ok();
            let form = phone.get(HELPER_FORM).ok();
            let form = form.need_form().set("what", &what).set("where", "村口").tick("helped", "1");
            let form = form.upload("say", "v.wav", "audio/wav", &sound());
            let sent = form.upload("photo", "a.jpg", "image/jpeg", &crate::resolution::photo(9)).send().is(303);
            let need = row(town, code_of(&sent));
            assert_eq!(need.helper, Some(clerk.id));

            phone.get("/work?next=1").is(303);
            phone.get("/needs").ok().says(&what);
            phone.get(&format!("/needs/{}/voice", need.id)).ok();
            phone.get(&format!("/needs/{}/photo", need.id)).ok();
            crate::need_work::promise_work(&phone, &need, &what, &what, "下个月换。").is(303).follow().ok();
        }

        assert_eq!(sign_ins, 1);
    });
}

/// The answer without the strip, and without what differs between any two requests.
fn describe_answer(page: &Page) -> String {
    let mut html = page.html();
    if let Some(start) = html.find("<div class=\"strip screen\" id=\"own-phone\">") {
        let length = html[start..].match_indices("</div>").nth(1).unwrap().0 + "</div>".len();
        html.replace_range(start..start + length, "");
    }

    let is_text = page.header("content-type").is_some_and(|kind| kind.starts_with("text/") || kind.contains("json"));
    let body = if is_text { html.split_whitespace().collect() } else { String::new() };
    mask_varying_parts(&format!("{} {:?} {body}", page.status, page.header("location")))
}

#[test]
fn every_route_that_does_not_opt_in_treats_the_phone_as_a_visitors_on_sqlite() {
    let town = &Town::on_sqlite();
    let scene = Scene::make(town);
    let clerk = Member::new(town, StaffRole::Committee, town.village);
    // Posts that would open more must add nothing.
    town.appoint(clerk.id, StaffRole::Supervision, town.village);
    town.appoint(clerk.id, StaffRole::County, town.root);
    let phone = sign_in_on_phone(town, &clerk);
    let ways = ways(town, &scene);
    town.wait_minutes(3 * 60);

    let visitor = town.visitor();
    let mut wrong = Vec::new();
    for route in site::routes().iter().filter(|route| route.own_phone_reason.is_none()) {
        let is_page = route.method == "GET";
        let samples: Vec<_> = ways.iter().filter(|way| way.route == route.path && way.get == is_page).collect();
        assert!(!samples.is_empty(), "{} has no sample", route.path);

        for way in samples {
            let ask = |who: &Visitor| {
                if is_page { who.get(&way.path) } else { who.call(&way.path, &[("csrf", &phone.csrf())]) }
            };
            let hers = ask(&phone);
            let anybodys = ask(&visitor);

            // The sign-in's own pages know her user name.
            let is_same = if route.path.starts_with("/sign-in") {
                hers.status == anybodys.status
            } else {
                describe_answer(&hers) == describe_answer(&anybodys)
            };
            if !is_same {
                wrong.push(format!("{} {}: {} and {}", route.method, way.path, hers.status, anybodys.status));
            }
        }
    }

    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    phone.get("/work").ok().says(STRIP);
}

#[test]
fn whoever_finds_the_phone_reads_no_complaint_private_case_or_money() {
    on_both(|town| {
        let book = cash::opened(town, "10000");
        let clerk = Member::new(town, StaffRole::Committee, town.village);
        town.appoint(clerk.id, StaffRole::Supervision, town.village);
        town.appoint(clerk.id, StaffRole::Township, town.township);
        let phone = sign_in_on_phone(town, &clerk);

        raise(town, "路灯不亮");
        let case = raise_private_case(town, "两兄弟争宅基地");
        let complaint = filled(&town.visitor(), "组长多分了地", "").about_staff(town).send().is(303);
        let complaint = row(town, code_of(&complaint));
        let handler = town.staff(StaffRole::Committee, town.village);
        bill::sent(&bill::form(town, &handler, book.id, "", "317").set("witness", "任师傅"));
        let whole = phone.get("/work").ok().hides(STRIP).says("317元");
        assert_eq!(whole.links("我的全部待办").len(), 2);
        need_work::page_of(&phone, &case).ok().says("争宅基地");

        town.wait_minutes(3 * 60);
        let desk = phone.get("/work").ok().says("路灯不亮").hides("317元").hides("争宅基地");
        assert_eq!(desk.links("我的全部待办").len(), 1, "her township post adds nothing");
        assert!(!desk.html().contains(&case.id.to_string()));
        assert!(asks_for_password(&phone.get("/work?kind=bill_check")));
        assert!(asks_for_password(&phone.get("/needs?as=csv")));
        assert!(asks_for_password(&phone.get(&format!("/complaints/{}", complaint.id))));

        for route in site::routes().iter().filter(|route| route.path.starts_with("/needs/{id}")) {
            for need in [&case, &complaint] {
                let path = route.path.replace("{id}", &need.id.to_string());
                let page = if route.method == "GET" {
                    phone.get(&path)
                } else {
                    phone.post(&path, &[("csrf", &phone.csrf())])
                };
                let is_hidden = need.is_complaint() && page.status == 404;
                assert!(is_hidden || asks_for_password(&page), "{} {}: {}", route.method, route.path, page.status);
            }
        }
    });
}

#[test]
fn the_phones_list_of_needs_leaves_private_cases_out() {
    on_both(|town| {
        let phone = sign_in_on_phone(town, &Member::new(town, StaffRole::Committee, town.village));
        raise_private_case(town, "两兄弟争宅基地");
        phone.get("/needs").ok().says("争宅基地");

        town.wait_minutes(3 * 60);
        phone.get("/needs").ok().hides("争宅基地");
    });
}

#[test]
fn the_phone_helps_no_resident_and_its_outbox_sends_only_needs() {
    on_both(|town| {
        let phone = sign_in_on_phone(town, &Member::new(town, StaffRole::Committee, town.village));
        let resident = harm_helper::person(town, "葛长山");
        let form = phone.get(&format!("/helper/{resident}")).ok().form_ending(&resident.to_string());
        form.set("errand", "speak").set("agreed", "spoken").send().is(303);
        phone.get(HELPER_FORM).ok().says("葛长山");

        town.wait_minutes(3 * 60);
        let form = phone.get(HELPER_FORM).ok().hides("葛长山").need_form();
        let need = form.set("what", "路灯不亮").set("where", "村口").tick("helped", "1");

        let session: serde_json::Value = serde_json::from_slice(&phone.get("/outbox/writer").ok().bytes).unwrap();
        let send_later = |path: &str| {
            let request = Request::post(path)
                .header("content-type", "application/x-www-form-urlencoded")
                .header("sec-fetch-site", "same-origin")
                .header("x-outbox", format!("1;{}", session["writer"].as_str().unwrap()));
            phone.ask(request, Body::from(need.query()))
        };
        send_later("/talks/call").is(401);
        assert_eq!(row(town, code_of(&send_later("/need/help").is(204))).resident, None);
    });
}

#[test]
fn password_and_second_factor_lead_on_to_the_page_and_keep_what_was_typed() {
    on_both(|town| {
        let clerk = Member::new(town, StaffRole::Committee, town.village);
        let (key, _) = clerk.add_app(town);
        let phone = town.visitor();
        let pass_second_step = |page: Page| second_step(&page.ok()).set("code", &code(town, &key, 0)).send();
        town.wait_minutes(1);
        pass_second_step(fill_sign_in(&phone, &clerk).tick("own_phone", "1").send()).is(303);

        town.wait_minutes(3 * 60);
        let before = phone.cookie(web::SESSION_COOKIE).unwrap();
        let form = phone.get("/work/digest").follow().ok().shows("sign-in-again").form("/sign-in/staff");
        assert_eq!(form.asks(), ["password"]);
        form.clone().set("password", "不是这个密码").send().is(422);
        let asked = form.set("password", PASSWORD).send();
        assert!(!is_signed_in(&phone), "the password alone opens nothing");
        let typed = pass_second_step(asked).follow().ok().hides(STRIP).form("/work/digest").set("phone", "13900001234");

        let copy = town.visitor();
        copy.set_cookie(web::SESSION_COOKIE, &before);
        assert!(!opens_desk(&copy), "the former cookie is void");

        town.wait_minutes(3 * 60);
        assert!(opens_desk(&phone), "it still stays signed in");
        let form = typed.send().is(401).says("13900001234").form("/sign-in").send().ok().form("/sign-in/staff");
        pass_second_step(form.set("password", PASSWORD).send()).ok().form("/work/digest").send().is(303);
        assert_eq!(phone.get("/work/digest").form("/work/digest").value("phone"), Some("13900001234"));
    });
}

#[test]
fn she_the_township_a_new_password_an_ended_post_and_thirty_days_each_end_it() {
    on_both(|town| {
        let township = town.staff(StaffRole::Township, town.township);
        let expect_end = |end: &dyn Fn(&Member, &Visitor)| {
            let clerk = Member::new(town, StaffRole::Committee, town.village);
            let phone = sign_in_on_phone(town, &clerk);
            town.wait_minutes(DAY_MINUTES);
            assert!(opens_desk(&phone));

            end(&clerk, &phone);
            town.wait_minutes(DAY_MINUTES);
            assert!(asks_for_password(&phone.get("/work")));
        };

        expect_end(&|_, phone| drop(phone.get("/work").form("/sign-out").send().is(303)));
        expect_end(&|clerk, _| {
            clerk.password_in(&clerk.browser).is(303);
            let page = clerk.browser.get("/mine").ok().open("/own-phone").ok().says("手机：1部");
            page.form("/own-phone").send().follow().ok().says("手机：0部");
        });
        expect_end(&|clerk, _| {
            let page = township.get(&format!("/standings/account/{}", clerk.id)).ok();
            page.form_ending("/own-phone").send().follow().ok().shows("own-phone-ended");
        });
        expect_end(&|_, phone| {
            let form = phone.get("/password").follow().form("/sign-in/staff").set("password", PASSWORD);
            let form = form.send().follow().ok().form("/password").set("old", PASSWORD);
            form.set("password", "门前三棵柳树去年发了芽").set("again", "门前三棵柳树去年发了芽").send().is(303);
        });
        expect_end(&|clerk, _| {
            let id = clerk.id;
            let post = town.read(move |tx| standing::list_all_by_account(tx, id)).remove(0);
            let form = township.get("/standings?at=429990101201").ok().form(&format!("/standings/{}/end", post.id));
            form.set("until", &town.today().to_string()).send().is(303);
        });
        expect_end(&|_, phone| {
            town.wait_minutes(28 * DAY_MINUTES);
            assert!(opens_desk(phone));
        });
    });
}

#[test]
fn it_takes_the_tick_a_village_post_and_a_county_without_an_idle_time() {
    on_both(|town| {
        let clerk = Member::new(town, StaffRole::Committee, town.village);
        let unticked = town.visitor();
        fill_sign_in(&unticked, &clerk).send().is(303);
        let higher = [StaffRole::Township, StaffRole::Facilitator]
            .map(|post| sign_in_on_phone(town, &Member::new(town, post, town.township)));
        let phone = sign_in_on_phone(town, &clerk);

        let strict = site::build_router(town.app_with(|setup| setup.staff_access.idle_minutes = Some(20)));
        let [new, older] = [(); 2].map(|()| Visitor::new(strict.clone(), town.runtime.clone(), HOST));
        new.get("/sign-in?by=staff").ok().omits("own-phone-tick");
        let signed = fill_sign_in(&new, &clerk).smuggle("own_phone", "1").send().is(303);
        assert!(!signed.header("set-cookie").unwrap().contains("Max-Age"));
        older.set_cookie(web::SESSION_COOKIE, &phone.cookie(web::SESSION_COOKIE).unwrap());

        town.wait_minutes(3 * 60);
        assert!(opens_desk(&phone));
        for browser in [&unticked, &new, &older].into_iter().chain(&higher) {
            assert!(asks_for_password(&browser.get("/work")));
        }
    });
}

#[test]
fn the_phone_posts_a_notice_notes_a_talk_and_reports_a_job_without_its_cost() {
    on_both(|town| {
        crate::procedure::adopt(town, &[("doorstep", "3000"), ("township", "50000")]);
        let phone = sign_in_on_phone(town, &Member::new(town, StaffRole::Committee, town.village));
        let talk = crate::doorstep::held(&phone);
        crate::doorstep::agree(&phone, &talk);
        let opening = crate::doorstep::opening(&phone, &talk, "补台阶", "800");
        let job = opening.upload("before", "a.jpg", "image/jpeg", &crate::resolution::photo(1)).send().is(303);

        town.wait_minutes(3 * 60);
        crate::announcement::announce(&phone, "429990101201", "停水");
        crate::doorstep::held(&phone);
        assert!(asks_for_password(&phone.get("/talks/call")));
        assert!(asks_for_password(&phone.get("/needs?q=路灯")));

        let report = || {
            let form = phone.get(job.location()).ok().form_ending("/done");
            form.upload("after", "b.jpg", "image/jpeg", &crate::resolution::photo(2))
        };
        assert!(asks_for_password(&report().set("cost", "800").send()));

        // With a book, the cost comes later, on the bill.
        cash::opened(town, "10000");
        assert!(!report().asks().contains(&"amount"));
        report().send().is(303).follow().ok().says(STRIP);
    });
}
