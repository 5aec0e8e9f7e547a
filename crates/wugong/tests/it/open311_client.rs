//! The Open311 client, against a mock that answers as the published examples do, and against our own server. Both listen on loopback.

use crate::need::{code_of, filled, row};
use crate::need_work::{answer, page_of};
use crate::open311::{KEY, hotline, json, need_of, update};
use crate::page::{Form, Page, Visitor};
use crate::resolution::committee;
use crate::town::{HOST, Town, on_both};
use app::App;
use civic::id::OrganisationId;
use civic::intake::need::{Need, NeedState};
use civic::lifecycle::matter::Category;
use civic::people::organisation::OrganisationKind;
use civic::people::standing::StaffRole;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use store::agenda::BackgroundWork;
use store::intake::remit;
use web::{FormState, SESSION_COOKIE};
use wugong::open311::Open311Client;
use wugong::work::{MonotonicClock, WorkSchedule, Worker};

const THEIR_KEY: &str = "their-secret-xyz";
const WORDS: &str = "我屋里三天没来水";
const SERVICES: &str = "<services>
    <service><service_code>001</service_code><service_name>Cans left out 24x7</service_name><metadata>true</metadata>
        <type>realtime</type><keywords>lorem, ipsum, dolor</keywords><group>sanitation</group></service>
    <service><service_code>002</service_code><metadata>false</metadata><type>batch</type><group>street</group>
        <service_name>Construction plate shifted</service_name></service></services>";
const DEFINITION: &str = "<service_definition><service_code>001</service_code><attributes><attribute><variable>true</variable>
    <code>WHISHETN</code><datatype>singlevaluelist</datatype><required>false</required><datatype_description></datatype_description>
    <order>1</order><values><value><key>123</key><name>Ford</name></value></values></attribute></attributes></service_definition>";
const CREATED: &str = "<service_request_id>638344</service_request_id><service_notice>\n  Within 24 hours\n</service_notice><account_id/>";

fn requests(fields: &str) -> String {
    format!("<service_requests>\n  <request>{fields}</request>\n</service_requests>")
}

fn state(status: &str, notes: &str) -> String {
    requests(&format!(
        "<service_request_id>638344</service_request_id><status>{status}</status><status_notes>{notes}</status_notes>
         <service_code>006</service_code><description></description><requested_datetime>2010-04-14T06:37:38-08:00</requested_datetime>
         <address_id>545483</address_id><zipcode>94122</zipcode><lat>37.762221815</lat><long>-122.4651145</long>"
    ))
}

/// Serves a router on a free port until the town is dropped, and answers its origin.
fn listen(town: &Town, router: axum::Router) -> String {
    let listener = town.runtime.block_on(tokio::net::TcpListener::bind("127.0.0.1:0")).unwrap();
    let origin = format!("http://{}", listener.local_addr().unwrap());
    town.runtime.spawn(async move { axum::serve(listener, router).await });
    origin
}

/// Answers and calls, each by method and path under `/v2/`.
#[derive(Clone, Default)]
struct Mock {
    answers: Arc<Mutex<BTreeMap<String, (u16, String)>>>,
    calls: Arc<Mutex<Vec<(String, FormState)>>>,
}

impl Mock {
    fn start(town: &Town) -> (Self, String) {
        let mock = Self::default();
        mock.on("GET services.xml", 200, SERVICES).on("GET services/001.xml", 200, DEFINITION);
        mock.on("POST requests.xml", 201, &requests(CREATED)).on("GET requests/638344.xml", 200, &state("open", ""));
        let own = mock.clone();
        let handler = move |method: axum::http::Method,
                            uri: axum::http::Uri,
                            form: axum::Form<Vec<(String, String)>>| {
            let call = format!("{method} {}", uri.path().trim_start_matches("/v2/"));
            let find = |call: &str| own.answers.lock().unwrap().get(call).cloned();
            let keyed = find(&format!("{call}?api_key")).filter(|_| form.0.iter().any(|(name, _)| name == "api_key"));
            let (status, body) = keyed.or_else(|| find(&call)).unwrap_or((404, String::new()));
            own.calls.lock().unwrap().push((call, FormState::from_pairs(form.0)));
            let body = format!("<?xml version=\"1.0\" encoding=\"utf-8\"?>\n{body}");
            std::future::ready((axum::http::StatusCode::from_u16(status).unwrap(), [("location", "/v2/moved")], body))
        };
        (mock, listen(town, axum::Router::new().fallback(handler)))
    }

    fn on(&self, call: &str, status: u16, body: &str) -> &Self {
        self.answers.lock().unwrap().insert(call.to_owned(), (status, body.to_owned()));
        self
    }

    fn got(&self, call: &str) -> Vec<FormState> {
        self.calls.lock().unwrap().iter().filter(|(own, _)| own == call).map(|(_, form)| form.clone()).collect()
    }
}

/// An installation that may call one origin, and a water station that answers for water and roads.
struct Link<'t> {
    town: &'t Town,
    app: App,
    county: Visitor,
    station: OrganisationId,
}

impl<'t> Link<'t> {
    fn new(town: &'t Town, origin: &str) -> Self {
        let app = town.app_with(|setup| setup.open311 = Arc::new(Open311Client::new(vec![origin.to_owned()])));
        let county = Visitor::new(site::build_router(app.clone()), town.runtime.clone(), HOST);
        county.set_cookie(SESSION_COOKIE, &town.staff(StaffRole::County, town.root).cookie(SESSION_COOKIE).unwrap());
        let (station, township) =
            (town.put_organisation(OrganisationKind::Utility, "水管站", town.township), town.township);
        for category in [Category::Water, Category::Road] {
            town.deed(move |deed| remit::upsert_routing_rule(deed, township, category, Some(station)));
        }
        Self { town, app, county, station }
    }

    /// The same with the mock as the station's endpoint, and its service `code` for everything.
    fn mocked(town: &'t Town, code: &str, updates: &str) -> (Self, Mock) {
        let (mock, origin) = Mock::start(town);
        let link = Self::new(town, &origin);
        let form = link.endpoint(&format!("{origin}/v2/"));
        if updates.is_empty() { form.untick("updates", "1") } else { form.tick("updates", updates) }.send().is(303);
        link.page().says("Cans left out 24x7").form_ending("/codes").set("offer_other", code).send().is(303);
        (link, mock)
    }

    fn page(&self) -> Page {
        self.county.get(&format!("/partners/{}", self.station)).ok()
    }

    fn endpoint(&self, address: &str) -> Form {
        self.page()
            .form_ending("/endpoint")
            .set("address", address)
            .set("jurisdiction", "city.gov")
            .set("api_key", THEIR_KEY)
    }

    /// Lets minutes pass and runs the worker.
    fn after(&self, minutes: i64) -> usize {
        self.town.wait_minutes(minutes);
        Worker::new(self.app.clone()).sync_open311().unwrap()
    }

    /// A resident's need that the committee sorts to the station.
    fn referred(&self) -> Need {
        let form = filled(&self.town.visitor(), WORDS, "坡上第三家").set("name", "葛春兰");
        let need = row(self.town, code_of(&form.set("reply", "sms").set("phone", "13900001234").send().is(303)));
        let clerk = committee(self.town);
        crate::need_work::sort(&clerk, &need, "坡上停水").is(303);

        let form = clerk.get(&format!("/referrals/{}", need.id)).ok().form_ending("/hand-on");
        form.set("office", &self.station.to_string()).send().is(303);
        need
    }

    fn slip(&self, need: &Need) -> Page {
        self.town.visitor().get(&format!("/s/{}", need.code.to_digit_string())).ok()
    }
}

#[test]
fn a_referred_need_is_posted_once_and_the_closing_note_is_the_offices_answer() {
    on_both(|town| {
        let (link, mock) = Link::mocked(town, "001", "");
        town.villager(town.hamlet, town.household(town.hamlet, "坡上3号"), "杜长贵");
        let need = link.referred();
        link.slip(&need).says("正在送到水管站");
        assert_eq!((link.after(0), link.after(0), link.after(10)), (1, 0, 1));
        let [form] = &mock.got("POST requests.xml")[..] else { panic!("one POST") };
        assert_eq!(
            ["api_key", "jurisdiction_id", "service_code"].map(|name| form.value(name)),
            [THEIR_KEY, "city.gov", "001"]
        );
        let all = format!("{:?}", form.pairs());
        assert!(all.contains("坡上停水") && all.contains("4月17日") && all.contains("官桥镇竹溪村"), "{all}");
        for private in [WORDS, "第三家", "葛", "13900001234", &need.code.to_digit_string(), "attribute["] {
            assert!(!all.contains(private), "{private}");
        }
        let matter =
            link.slip(&need).says("已经送到水管站").says("工单号：638344").says("4月17日前答复").click("坡上停水");
        matter.ok().says("已经送到水管站").hides("638344");

        mock.on("GET requests/638344.xml", 200, &state("closed", "杜长贵家门口的阀门换好了 &amp; 通水了。"));
        assert_eq!((link.after(10), link.after(10)), (1, 0));
        link.slip(&need).says("水管站答复了").says("杜某家门口的阀门换好了").hides("杜长贵");
        assert!(town.messages().last().unwrap().text.starts_with("水管站"));
        link.page().hides(THEIR_KEY);
        assert_eq!((town.tables_with(THEIR_KEY), town.verify().problems), (vec![], vec![]));
    });
}

#[test]
fn a_queued_request_wakes_the_idle_thread_that_posts_it() {
    on_both(|town| {
        let (link, mock) = Link::mocked(town, "001", "");
        // This clock stands still, so no survey follows the first one. Only a hint can bring the request.
        let steady: MonotonicClock = Arc::new(|| 0_u64);
        let worker = Worker::new(link.app.clone());
        let mut requests = WorkSchedule::new(&worker, BackgroundWork::Exchange, steady);
        assert!(!worker.sync_next_county_open311(&mut requests));
        assert_eq!(town.statements(|| worker.sync_next_county_open311(&mut requests)), (false, 0));
        let (posted, ended) = std::sync::mpsc::channel();
        std::thread::spawn(move || {
            requests.wait_for_hint(Duration::from_secs(86_400));
            let _ = posted.send(worker.sync_next_county_open311(&mut requests));
        });
        link.referred();
        assert_eq!(ended.recv_timeout(Duration::from_secs(120)), Ok(true), "the thread wakes and finds work");
        assert_eq!(mock.got("POST requests.xml").len(), 1);
    });
}

#[test]
fn a_fault_goes_by_token_and_is_closed_by_an_update() {
    on_both(|town| {
        let (link, mock) = Link::mocked(town, "002", "1");
        mock.on("POST requests.xml", 200, &requests("<token>12345</token>"));
        mock.on("GET tokens/12345.xml", 200, &requests("<service_request_id/><token>12345</token>"));
        let report = crate::manage::report(&town.visitor(), &crate::manage::old(town).1, "我家门口塌了一块");
        assert_eq!((link.after(0), link.after(1)), (1, 1));
        let sent = mock.got("POST requests.xml")[0].value("description").to_owned();
        assert!(sent.contains("西巷水泥路") && sent.contains("/referrals/") && !sent.contains("我家门口"), "{sent}");
        link.page().shows("outbound-state-accepted");
        mock.on(
            "GET tokens/12345.xml",
            200,
            &requests("<service_request_id>638344</service_request_id><token>12345</token>"),
        );
        link.after(10);
        let update = |id, status, minute, text| {
            format!(
                "<request_update><update_id>{minute}</update_id><service_request_id>{id}</service_request_id><status>{status}</status>
                 <updated_datetime>2026-04-12T13:{minute}:00+08:00</updated_datetime><description>{text}</description></request_update>"
            )
        };
        let all = [
            update(638344, "FIXED", 20, "路补好了。"),
            update(638344, "IN_PROGRESS", 10, "在补"),
            update(7, "CLOSED", 30, "别的"),
        ];
        mock.on(
            "GET servicerequestupdates.xml",
            200,
            &format!("<service_request_updates>{}</service_request_updates>", all.concat()),
        );
        mock.on("GET requests/638344.xml", 404, "");
        link.after(10);
        town.visitor().get(&report).ok().says("路补好了").says("水管站报告已修好");

        town.wait_minutes(14 * 24 * 60);
        Worker::new(town.app.clone()).send_follow_up_questions().unwrap();
        let form = town.visitor().get(&report).ok().form_ending("/mended");
        let (name, no) = form.buttons().last().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).unwrap();
        form.press(&name, &no).is(303);
        link.after(0);
        assert!(mock.got("POST requests.xml")[1].value("description").contains("还没办好"));
    });
}

#[test]
fn a_failure_shows_to_staff_and_a_post_that_arrived_is_not_repeated() {
    on_both(|town| {
        let (link, mock) = Link::mocked(town, "001", "");
        let error =
            format!("<errors><error><code>403</code><description>Bad key {THEIR_KEY}</description></error></errors>");
        mock.on("POST requests.xml", 403, &error);
        let need = link.referred();
        assert_eq!((link.after(0), link.after(0)), (1, 0));
        link.county.get("/partners").says("1件出了问题");
        link.page().shows("endpoint-problem-key").says("HTTP 403 Bad key ****");
        let keeper = committee(town);
        page_of(&keeper, &need).ok().says("还没能送到水管站");
        keeper.get("/work?tab=all").ok().says("坡上停水");

        // The server stores the second POST and then fails.
        mock.on("POST requests.xml", 500, "");
        link.after(1);
        let stored = mock.got("POST requests.xml")[1].value("description").to_owned();
        mock.on("GET requests.xml", 200, &requests(&format!("{CREATED}<description>{stored}</description>")));
        link.after(1);
        assert_eq!(mock.got("POST requests.xml").len(), 2);
        link.slip(&need).says("工单号：638344");

        mock.on("GET requests/638344.xml", 200, &state("closed", ""));
        link.after(10);
        link.slip(&need).says("水管站转给村委会").shows("open311-no-note").says("村委会应在4月17日前答复");
    });
}

#[test]
fn a_page_makes_the_server_call_only_a_listed_origin_and_takes_only_open311() {
    on_both(|town| {
        let ((mock, origin), (other, elsewhere)) = (Mock::start(town), Mock::start(town));
        let link = Link::new(town, &origin);
        link.endpoint(&format!("{elsewhere}/v2")).send().is(422).shows("endpoint-problem-not_allowed").hides(THEIR_KEY);
        let large = format!("<services>{}</services>", " ".repeat(5 << 20));
        for (status, body, says) in
            [(302, "", "转到别的地址"), (200, "<html/>", "不是Open311"), (200, large.as_str(), "太大")]
        {
            mock.on("GET services.xml", status, body);
            link.endpoint(&format!("{origin}/v2")).send().is(422).says(says);
        }
        assert!(mock.got("GET moved").is_empty() && other.calls.lock().unwrap().is_empty());

        mock.on("GET services.xml", 200, SERVICES).on("GET b/services.xml", 200, SERVICES);
        link.endpoint(&format!("{origin}/v2")).send().is(303);
        link.referred();
        link.after(0);
        link.page().shows("endpoint-problem-no_code");
        // A new address does not get the old key.
        link.endpoint(&format!("{origin}/v2/b")).set("api_key", "").send().is(303);
        assert_eq!(mock.got("GET b/services.xml")[0].value("api_key"), "");
        // The town's own settings allow no origin.
        Worker::new(town.app.clone()).sync_open311().unwrap();
        link.page().shows("endpoint-problem-not_allowed").form_ending("/disconnect").send().is(303);
        assert_eq!((link.after(0), link.after(60), mock.got("POST requests.xml").len()), (1, 0, 0));
    });
}

#[test]
fn a_need_that_became_a_complaint_before_the_worker_came_never_leaves() {
    on_both(|town| {
        let (link, mock) = Link::mocked(town, "001", "1");
        let need = row(town, code_of(&filled(&town.visitor(), WORDS, "坡上").send().is(303)));
        let keeper = committee(town);
        let hand = keeper.get(&format!("/referrals/{}", need.id)).ok().form_ending("/hand-on");
        hand.set("office", &link.station.to_string()).send().is(303);
        page_of(&keeper, &need).ok().form_ending("/pass").set("desk", "township").send().is(303);
        assert_eq!((link.after(0), link.after(60), mock.got("POST requests.xml").len()), (1, 0, 0));
    });
}

#[test]
fn our_client_and_our_server_understand_each_other() {
    on_both(|town| {
        // The station's system is this same installation, in which we are the partner "hotline".
        hotline(town);
        let origin = listen(town, site::build_router(town.app.clone()));
        let link = Link::new(town, &origin);
        link.endpoint(&format!("{origin}/open311/v2")).set("api_key", KEY).tick("updates", "1").send().is(303);
        let tickets = || json(&town.visitor().get(&format!("/open311/v2/requests.json?status=open&api_key={KEY}")));
        let copy = || need_of(town, tickets()[0]["service_request_id"].as_str().unwrap());
        let keeper = committee(town);

        let need = link.referred();
        assert_eq!((link.after(0), link.after(0)), (1, 0));
        let there = copy();
        assert_eq!(there.place, need.place);
        crate::need_work::promise_work(&keeper, &there, "停水", "查水泵。", "水泵换好了。").is(303);
        link.after(10);
        link.slip(&need).says("水管站答复了").says("水泵换好了");

        // The committee answers first, so the request is recalled.
        let need = link.referred();
        link.after(0);
        let there = copy();
        answer(&keeper, &need, "村里自己修了。").is(303);
        link.after(10);
        assert_eq!((row(town, there.code).state, tickets()), (NeedState::Withdrawn, serde_json::json!([])));
    });
}

#[test]
fn an_office_closes_its_request_by_posting_an_update() {
    on_both(|town| {
        let (link, mock) = Link::mocked(town, "001", "");
        mock.on("GET services/001.xml", 200, &DEFINITION.replace("WHISHETN", "external_id"));
        mock.on("POST requests.xml", 200, "<service_requests/>");
        let (need, station) = (link.referred(), link.station);
        link.after(0);
        link.slip(&need).shows("open311-no-news");
        town.deed(move |deed| {
            let key = Some((civic::intake::open311::partner::hash_api_key(KEY), deed.today));
            store::intake::open311::partner::upsert_partner_settings(deed, station, |one| one.key = key)
        });
        let id = mock.got("POST requests.xml")[0].value("attribute[external_id]").to_owned();
        for _ in 0..2 {
            update(town, &id, "9", "NO_FURTHER_ACTION", "是计划停水，明天恢复。").ok();
        }
        link.slip(&need).says("水管站答复了").says("明天恢复").shows("open311-declined");
    });
}

#[test]
fn a_server_that_refuses_the_key_on_reads_is_asked_without_it() {
    on_both(|town| {
        let (mock, origin) = Mock::start(town);
        mock.on("GET services.xml?api_key", 400, "").on("GET services/001.xml?api_key", 400, "");
        let link = Link::new(town, &origin);
        link.endpoint(&format!("{origin}/v2/")).send().is(303);
        link.page().says("Cans left out 24x7");
    });
}
