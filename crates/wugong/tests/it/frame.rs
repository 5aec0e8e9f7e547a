//! What holds for every answer of the site: headers, language and look, forms from elsewhere, cookies from elsewhere, sizes.

use crate::page::Visitor;
use crate::town::{HOST, Town, on_both};
use app::Result;
use axum::body::Body;
use axum::http::Request;
use civic::people::standing::{Action, StaffRole, Visibility};
use web::{FormState, MenuEntry, RequestContext, Route, SESSION_COOKIE, assemble_router, assemble_router_with_timeout};

#[test]
fn the_program_says_that_it_is_well_under_any_name() {
    on_both(|town| {
        town.name_county(town.county, HOST);
        for host in [HOST, "127.0.0.1:8080", "nobody.test"] {
            let probe = town.visitor().at_host(host);
            probe.get("/healthz").ok().says("ok");
            probe.get("/readyz").ok().says("ok");
        }
        town.visitor().at_host("nobody.test").get("/").is(404);
    });
}

#[test]
fn a_second_county_is_never_taken_for_the_first() {
    on_both(|town| {
        town.name_county(town.county, HOST);
        // The command that makes a county waits until no server holds the first for the only one any more.
        town.wait_minutes(1);
        town.visitor().get("/").ok().says("嘉禾县");
        let other = town.visitor().at_host("other.test");
        other.get("/").is(404);
        town.put_county(town.id(), "云渡县", Some("other.test"));
        other.get("/nothing-here").is(404).says("云渡县").hides("嘉禾县");
        town.visitor().get("/").ok().says("嘉禾县");
    });
}

#[test]
fn what_the_web_library_refuses_by_itself_has_a_page_too() {
    on_both(|town| {
        for path in ["/p/%ff", "/m/%ff%fe", "/s/%c3%28", "/needs/%ff"] {
            town.visitor().get(path).is(400).shows("error-malformed-title").says("首页");
        }
    });
}

#[test]
fn a_head_is_answered_like_the_page_that_it_is_of() {
    on_both(|town| {
        let visitor = with_routes(town);
        let head = visitor.ask(Request::head("/own?x=1"), Body::empty()).is(303);
        assert_eq!(head.location(), "/sign-in?back=%2Fown%3Fx%3D1");
        town.visitor().ask(Request::head("/mine"), Body::empty()).is(303);
        town.visitor().ask(Request::head("/nothing-here"), Body::empty()).is(404);
    });
}

#[test]
fn over_https_a_browser_is_told_to_stay_there() {
    on_both(|town| {
        let header = town.visitor().get("/").header("strict-transport-security").map(str::to_owned);
        let https = town.app.setup().base_url.starts_with("https://");
        assert_eq!(header.as_deref(), https.then_some("max-age=31536000"));
        for base_url in ["https://wugong.example.cn", "http://127.0.0.1:8080"] {
            let visitor = Visitor::new(
                site::build_router(town.app_with(|setup| setup.base_url = base_url.to_owned())),
                town.runtime.clone(),
                HOST,
            );
            let told = ["/", "/healthz", "/nothing-here"]
                .map(|path| visitor.get(path).header("strict-transport-security").map(str::to_owned));
            assert_eq!(told.iter().all(|one| one.as_deref() == Some("max-age=31536000")), base_url.contains("https"));
            assert_eq!(told.iter().all(Option::is_none), !base_url.contains("https"));
        }
    });
}

#[test]
fn three_forms_that_fail_on_our_side_are_a_fault_until_one_is_saved_on_sqlite() {
    let town = crate::town::Town::on_sqlite();
    let anybody = town.visitor();
    let forms = ["沟堵了", "灯不亮", "路塌了", "水管漏"].map(|what| crate::need::filled(&anybody, what, "村口"));
    let database = rusqlite::Connection::open(&town.url).unwrap();

    database
        .execute_batch("CREATE TRIGGER broken BEFORE INSERT ON need BEGIN SELECT abs(-9223372036854775807 - 1); END")
        .unwrap();
    for (form, ready) in forms.iter().zip([200, 200, 503]) {
        form.clone().set("what", "").send().is(422);
        form.send().is(500);
        anybody.get("/readyz?write=1").is(ready);
    }

    database.execute_batch("DROP TRIGGER broken").unwrap();
    forms[3].send().is(303);
    anybody.get("/readyz?write=1").ok();
}

#[test]
fn over_https_every_cookie_is_secure_on_sqlite() {
    let town = crate::town::Town::on_sqlite();
    for (base_url, is_secure) in [("https://wugong.example.cn", true), ("http://127.0.0.1:8080", false)] {
        let router = site::build_router(town.app_with(|setup| setup.base_url = base_url.to_owned()));
        let visitor = Visitor::new(router, town.runtime.clone(), HOST);

        let slip = crate::need::filled(&visitor, base_url, "村口").send().is(303);
        for page in [slip, visitor.get("/set?lang=en&look=elder").is(303)] {
            let cookies: Vec<&str> =
                page.headers.get_all("set-cookie").iter().map(|line| line.to_str().unwrap()).collect();
            assert!(
                !cookies.is_empty() && cookies.iter().all(|line| line.contains("; Secure") == is_secure),
                "{cookies:?}"
            );
        }
    }
}

#[test]
fn a_page_is_read_while_the_use_of_its_session_cannot_be_noted() {
    on_both(|town| {
        let staff = town.staff(StaffRole::Committee, town.village);
        staff.get("/work").ok();
        // So long that the use is to be noted again.
        town.wait_minutes(12);
        match town.engine {
            "sqlite" => {
                let other = rusqlite::Connection::open(&town.url).unwrap();
                other.execute_batch("BEGIN IMMEDIATE").unwrap();
                staff.get("/work").ok();
                other.execute_batch("ROLLBACK").unwrap();
            }
            _ => {
                let mut other = postgres::Client::connect(&town.url, postgres::NoTls).unwrap();
                other.batch_execute("BEGIN; LOCK TABLE session IN EXCLUSIVE MODE").unwrap();
                staff.get("/work").ok();
                other.batch_execute("ROLLBACK").unwrap();
            }
        }
        staff.get("/work").ok();
    });
}

#[test]
fn only_a_page_that_asked_and_is_for_everybody_is_kept() {
    use std::sync::atomic::{AtomicUsize, Ordering};
    static TIMES: AtomicUsize = AtomicUsize::new(0);
    async fn forgetful(_: RequestContext) -> Result<String> {
        Ok(format!("nobody asked {}", TIMES.fetch_add(1, Ordering::SeqCst)))
    }
    async fn cookie(visit: RequestContext) -> Result<([(&'static str, &'static str); 1], String)> {
        visit.authorise(&[], Visibility::Public)?;
        Ok(([("set-cookie", "mine=1; Path=/")], format!("for one {}", TIMES.fetch_add(1, Ordering::SeqCst))))
    }
    async fn public(visit: RequestContext) -> Result<String> {
        visit.authorise(&[], Visibility::Public)?;
        Ok(format!("for all {}", TIMES.fetch_add(1, Ordering::SeqCst)))
    }
    on_both(|town| {
        let routes = vec![
            Route::get("/forgetful", Action::ReadPublic, MenuEntry::Help, forgetful).with_page_caching(),
            Route::get("/cookie", Action::ReadPublic, MenuEntry::Help, cookie).with_page_caching(),
            Route::get("/public", Action::ReadPublic, MenuEntry::Help, public).with_page_caching(),
        ];
        let visitor = Visitor::new(assemble_router(town.app.clone(), routes), town.runtime.clone(), HOST);
        visitor.get("/public").ok();

        for _ in 0..3 {
            visitor.get("/forgetful").is(404).hides("nobody asked");
        }
        assert_ne!(visitor.get("/cookie").ok().text(), visitor.get("/cookie").ok().text());
        // Where nothing tells that nobody wrote in between, nothing is kept.
        let kept = town.runtime.block_on(town.db.data_version(town.county)).is_some();
        assert_eq!(visitor.get("/public").ok().text() == visitor.get("/public").ok().text(), kept);
    });
}

#[test]
fn language_and_look_stay_with_the_visitor() {
    on_both(|town| {
        let visitor = town.visitor();
        visitor.get("/nothing-here").is(404).shows("error-missing-title");
        visitor.get("/set?lang=en&back=/healthz").is(303);
        visitor.get("/nothing-here").is(404).says("Not found");
        assert_eq!(visitor.get("/set?look=elder&back=//elsewhere.example").location(), "/");
        assert_eq!(visitor.get("/set?look=elder&back=https://elsewhere.example/").location(), "/");
        assert_eq!(visitor.get("/set?look=elder&back=/%5Celsewhere.example").location(), "/");
        assert_eq!(visitor.cookie("look").as_deref(), Some("elder"));
    });
}

#[test]
fn every_answer_carries_the_headers_that_protect_its_reader() {
    on_both(|town| {
        let visitor = town.visitor();
        let style = visitor.get("/").html();
        let style = style.split('"').find(|part| part.ends_with(".css")).unwrap().to_owned();
        for path in ["/", "/record", "/record/export", "/nothing-here", "/set", "/healthz", &style] {
            let page = visitor.get(path);
            let policy = page.header("content-security-policy").unwrap_or_else(|| panic!("{path} has no policy"));
            for part in [
                "default-src 'none'",
                "script-src 'self'",
                "style-src 'self'",
                "frame-ancestors 'none'",
                "base-uri 'none'",
            ] {
                assert!(policy.contains(part), "{path}: {policy}");
            }
            assert!(!policy.contains("unsafe"), "{path}: {policy}");
            assert_eq!(page.header("x-content-type-options"), Some("nosniff"), "{path}");
            assert_eq!(page.header("x-frame-options"), Some("DENY"), "{path}");
            assert_eq!(page.header("referrer-policy"), Some("same-origin"), "{path}");
            assert!(page.header("permissions-policy").is_some(), "{path}");
            assert!(page.header("x-request-id").is_some(), "{path}");
            let kept = page.header("cache-control").unwrap();
            assert_eq!(kept.contains("immutable"), path == style, "{path}: {kept}");
            // What the policy forbids would be broken on the page: nothing inline, nothing from elsewhere.
            if page.header("content-type").is_none_or(|kind| !kind.starts_with("text/html")) {
                continue;
            }
            let html = page.html();
            assert!(!html.contains(" style=\"") && !html.contains("<script>") && !html.contains(" onclick"), "{path}");
            assert!(!html.contains("src=\"http") && !html.contains("href=\"http"), "{path} leads to another origin");
        }
    });
}

/// The site with a few routes of this test in place of its own.
fn with_routes(town: &Town) -> Visitor {
    async fn forgetful(_: RequestContext) -> Result<&'static str> {
        Ok("a page that nobody was asked about")
    }
    async fn forgetful_form(_: RequestContext, _: FormState) -> Result<axum::response::Redirect> {
        Ok(axum::response::Redirect::to("/"))
    }
    async fn form(visit: RequestContext, fields: FormState) -> Result<String> {
        visit.authorise_at_any_place()?;
        Ok(format!("got {}", fields.value("text")))
    }
    async fn own(visit: RequestContext) -> Result<&'static str> {
        visit.authorise(&[], Visibility::Public)?;
        Ok("mine")
    }
    let routes = vec![
        Route::get("/forgetful", Action::ReadPublic, MenuEntry::Help, forgetful),
        Route::post("/forgetful", Action::EnterSite, forgetful_form).no_public_text(),
        Route::post("/form", Action::HandleNeeds, form).no_public_text(),
        Route::get("/own", Action::OwnThings, MenuEntry::Help, own),
        Route::get("/api/own", Action::OwnThings, MenuEntry::Help, own),
    ];
    Visitor::new(assemble_router(town.app.clone(), routes), town.runtime.clone(), HOST)
}

/// The same routes for a visitor who holds a post.
fn committee(town: &Town) -> Visitor {
    let visitor = with_routes(town);
    let signed_in = town.staff(StaffRole::Committee, town.village);
    visitor.set_cookie(SESSION_COOKIE, &signed_in.cookie(SESSION_COOKIE).unwrap());
    visitor
}

fn form_of(visitor: &Visitor, origin: &str, body: &str) -> u16 {
    let mut request = Request::post("/form").header("content-type", "application/x-www-form-urlencoded");
    if !origin.is_empty() {
        request = request.header("origin", origin);
    }
    visitor.ask(request, Body::from(body.to_owned())).status.as_u16()
}

#[test]
#[should_panic(expected = "the route /twice is declared with both")]
fn a_page_and_its_form_that_declare_different_things_stop_the_start() {
    let page = Route::get("/twice", Action::ReadPublic, MenuEntry::Help, async |_: RequestContext| Ok("page"));
    let form = Route::post("/twice", Action::EnterSite, async |_: RequestContext| Ok("form")).no_public_text();

    web::collect_properties(&[page.never_logged(), form.logged_as(civic::people::opening::AccessedDataKind::Roll)]);
}

#[test]
fn a_page_that_answers_without_asking_whether_it_may_is_closed() {
    on_both(|town| {
        let visitor = with_routes(town);
        visitor.get("/forgetful").is(404).hides("nobody was asked");
        visitor.post("/forgetful", &[]).is(404);
    });
}

#[test]
fn who_is_not_signed_in_is_led_to_the_sign_in_and_back() {
    on_both(|town| {
        let visitor = with_routes(town);
        assert_eq!(visitor.get("/own?x=1").is(303).location(), "/sign-in?back=%2Fown%3Fx%3D1");
        let problem = visitor.get("/api/own").is(401);
        assert_eq!(problem.header("content-type"), Some("application/problem+json"));
        visitor.post("/form", &[]).is(401);
        committee(town).get("/own").ok();
    });
}

#[test]
fn a_form_that_no_page_of_ours_sent_is_refused() {
    on_both(|town| {
        let visitor = committee(town);
        let right = format!("text=a&csrf={}", visitor.csrf());
        let here = format!("https://{HOST}");
        assert_eq!(form_of(&visitor, &here, &right), 200);
        // What sends no origin at all is no browser of ours that carries a cookie by accident; who withholds it has the token.
        assert_eq!(form_of(&visitor, "", &right), 200);
        assert_eq!(form_of(&visitor, "null", &right), 200);
        assert_eq!(form_of(&visitor, "null", "text=a"), 403);
        assert_eq!(form_of(&with_routes(town), "null", "text=a"), 403, "without a session there is no token to go by");
        assert_eq!(form_of(&with_routes(town), "", "text=a"), 401, "an old phone comes as far as the sign-in");
        let metadata = |site: &str| {
            let request = Request::post("/form").header("content-type", "application/x-www-form-urlencoded");
            let request = request.header("sec-fetch-site", site).header("origin", "null");
            visitor.ask(request, Body::from(right.clone())).status.as_u16()
        };
        assert_eq!((metadata("same-origin"), metadata("cross-site"), metadata("same-site")), (200, 403, 403));
        for elsewhere in
            ["https://evil.example", "https://wugong.test.evil.example", "https://evil.example/wugong.test"]
        {
            assert_eq!(form_of(&visitor, elsewhere, &right), 403, "{elsewhere}");
        }
        for wrong in ["text=a", "text=a&csrf=", "text=a&csrf=0123", &format!("text=a&csrf={}", committee(town).csrf())]
        {
            assert_eq!(form_of(&visitor, &here, wrong), 403, "{wrong}");
        }
        // The same in a form with files.
        let parts =
            |token: &str| format!("--b\r\nContent-Disposition: form-data; name=\"csrf\"\r\n\r\n{token}\r\n--b--\r\n");
        let send = |token: &str| {
            let request = Request::post("/form").header("content-type", "multipart/form-data; boundary=b");
            visitor.ask(request, Body::from(parts(token))).status.as_u16()
        };
        assert_eq!((send(&visitor.csrf()), send("x")), (200, 403));
    });
}

#[test]
fn what_is_too_large_or_makes_no_sense_is_refused_with_a_page() {
    on_both(|town| {
        let visitor = committee(town);
        let token = visitor.csrf();
        let here = format!("https://{HOST}");
        let long = format!("csrf={token}&text={}", "a".repeat(300 * 1024));
        assert_eq!(form_of(&visitor, &here, &long), 413);
        let many = format!("csrf={token}{}", "&x=1".repeat(500));
        assert_eq!(form_of(&visitor, &here, &many), 413);
        let request = Request::post("/form").header("content-type", "multipart/form-data; boundary=b");
        let mut bytes = format!(
            "--b\r\nContent-Disposition: form-data; name=\"csrf\"\r\n\r\n{token}\r\n\
             --b\r\nContent-Disposition: form-data; name=\"photo\"; filename=\"a.jpg\"\r\n\r\n"
        )
        .into_bytes();
        bytes.resize(25 * 1024 * 1024, b'x');
        bytes.extend(b"\r\n--b--\r\n");
        visitor.ask(request, Body::from(bytes)).is(413).shows("error-too-large-title");
        for broken in ["multipart/form-data", "multipart/form-data; boundary=c"] {
            let request = Request::post("/form").header("content-type", broken);
            let status = visitor.ask(request, Body::from("--b\r\nx")).status.as_u16();
            assert!(matches!(status, 400 | 403), "{broken}: {status}");
        }
        let request = Request::post("/form").header("content-type", "application/x-www-form-urlencoded");
        let bytes = [b"csrf=", token.as_bytes(), b"&text=%00%ff%zz\xff\xfe"].concat();
        let status = visitor.ask(request, Body::from(bytes)).status.as_u16();
        assert_eq!(status, 200, "bytes that are no text reach the form, whose fields then say what is wrong");
    });
}

#[test]
fn what_goes_wrong_in_a_handler_is_answered_with_a_page() {
    async fn broken(visit: RequestContext) -> Result<&'static str> {
        visit.authorise(&[], Visibility::Public)?;
        panic!("a fault of the program")
    }
    async fn slow(visit: RequestContext) -> Result<&'static str> {
        visit.authorise(&[], Visibility::Public)?;
        tokio::time::sleep(std::time::Duration::from_secs(60)).await;
        Ok("at last")
    }
    on_both(|town| {
        let routes = vec![
            Route::get("/broken", Action::ReadPublic, MenuEntry::Help, broken),
            Route::get("/slow", Action::ReadPublic, MenuEntry::Help, slow),
        ];
        let patience = std::time::Duration::from_millis(50);
        let router = assemble_router_with_timeout(town.app.clone(), routes, patience);
        let visitor = Visitor::new(router, town.runtime.clone(), HOST);
        visitor.get("/broken").is(500).shows("error-broken-title").hides("a fault of the program");
        visitor.get("/slow").is(408).shows("error-too-slow-title");
    });
}

#[test]
fn a_cookie_that_nobody_gave_out_opens_nothing() {
    on_both(|town| {
        let visitor = with_routes(town);
        for cookie in [&"0".repeat(64), "", "x", &"z".repeat(64), &"0".repeat(5000), "a b;c"] {
            visitor.set_cookie(SESSION_COOKIE, cookie);
            assert!(visitor.get("/own").is(303).location().starts_with("/sign-in"), "{cookie}");
        }
    });
}

#[test]
fn a_standing_that_has_ended_opens_nothing_any_more() {
    on_both(|town| {
        let visitor = town.staff(StaffRole::Auditor, town.root);
        visitor.get("/record/export").ok();
        let account = town.read(|tx| {
            tx.fetch_optional::<(civic::id::StandingId,)>("SELECT id FROM standing WHERE county_id = $1 LIMIT 1", &[])
        });
        let standing = account.unwrap().0;
        let yesterday = town.today().plus_days(-1);
        town.deed(move |deed| {
            let ended = civic::people::standing::Appointment { until: Some(yesterday), ..deed.get(standing)? };
            deed.update(&ended, civic::record::AuditVerb::End)
        });
        visitor.get("/record/export").is(403);
    });
}
