//! The Open311 server: a hotline's ticket comes in, and its answer goes back. `docs/reference/sources.md` credits the examples.

use crate::need_work::page_of;
use crate::page::{Page, Visitor};
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::id::{InboundRequestId, OrganisationId};
use civic::intake::need::{Need, NeedState};
use civic::intake::open311::partner::{Endpoint, PartnerService, hash_api_key};
use civic::lifecycle::matter::Category;
use civic::people::organisation::{OrganisationKind, OrganisationState};
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use serde_json::{Value, json};
use store::intake::open311::partner;
use store::intake::{need, remit};

pub const KEY: &str = "key-of-the-hotline";
const WORDS: &str = "来电人说屋后<水沟>堵了 & 发臭";
/// The fields of a request in the specification's example, in its order.
const FIELDS: &str = "service_request_id status status_notes service_name service_code description agency_responsible service_notice \
    requested_datetime updated_datetime expected_datetime address address_id zipcode lat long media_url";

/// A hotline with [`KEY`].
pub fn hotline(town: &Town) -> OrganisationId {
    let id = town.put_organisation(OrganisationKind::Office, "县热线", town.root);
    town.deed(move |deed| {
        let key = Some((hash_api_key(KEY), deed.today));
        partner::upsert_partner_settings(deed, id, |one| one.key = key)
    });
    id
}

/// For the matrix: a partner that shows every form, and the id of its ticket.
pub fn scene(town: &Town) -> (String, String) {
    let (id, village) = (hotline(town), town.village_2);
    town.deed(move |deed| {
        let offers = vec![PartnerService { code: "001".to_owned(), name: "道路".to_owned(), metadata: false }];
        let endpoint = Endpoint { address: "https://hotline.invalid/v2".to_owned(), offers, ..Endpoint::default() };
        partner::upsert_partner_settings(deed, id, |one| (one.fallback, one.endpoint) = (Some(village), Some(endpoint)))
    });
    (id.to_string(), sent(town, &[("address_string", "河边")]))
}

pub fn json(page: &Page) -> Value {
    assert_eq!(page.header("content-type"), Some("application/json; charset=utf-8"));
    serde_json::from_slice(&page.bytes).unwrap()
}

fn get(town: &Town, path: &str) -> Value {
    json(&town.visitor().get(&format!("/open311/v2/{path}")).ok())
}

/// The first value of a parameter counts, so `more` overrides the usual ones.
fn post(town: &Town, more: &[(&str, &str)]) -> Page {
    let usual =
        [("api_key", KEY), ("service_code", "drainage"), ("description", WORDS), ("address_string", "竹溪村柳塆7号")];
    town.visitor().call("/open311/v2/requests.json", &[more, &usual[..]].concat())
}

fn sent(town: &Town, more: &[(&str, &str)]) -> String {
    json(&post(town, more).ok())[0]["service_request_id"].as_str().unwrap().to_owned()
}

pub fn need_of(town: &Town, id: &str) -> Need {
    let id = InboundRequestId::parse(id).unwrap();
    town.read(move |tx| tx.get(id).and_then(|one| tx.get(one.need)))
}

fn own(town: &Town, id: &str) -> Value {
    get(town, &format!("requests/{id}.json?api_key={KEY}"))[0].clone()
}

pub fn update(town: &Town, id: &str, nth: &str, status: &str, text: &str) -> Page {
    let form =
        [("api_key", KEY), ("service_request_id", id), ("update_id", nth), ("status", status), ("description", text)];
    town.visitor().call("/open311/v2/servicerequestupdates.json", &form)
}

/// The names of the elements of an XML answer, in order.
fn elements(page: &Page) -> String {
    assert_eq!(page.header("content-type"), Some("text/xml; charset=utf-8"));
    let xml = page.html();
    let tags = xml.strip_prefix("<?xml version=\"1.0\" encoding=\"UTF-8\"?>").unwrap().split('<').skip(1);
    tags.filter(|tag| !tag.starts_with('/')).map(|tag| tag.split('>').next().unwrap()).collect::<Vec<_>>().join(" ")
}

#[test]
fn answers_have_the_shapes_of_the_published_examples() {
    on_both(|town| {
        hotline(town);
        let shape = |path: &str| elements(&town.visitor().get(&format!("/open311/v2/{path}")).ok());
        let id = sent(town, &[("attribute[external_id]", "12345")]);
        assert_eq!(
            shape("discovery.xml"),
            "discovery changeset contact key_service endpoints endpoint specification url changeset type formats format format"
        );
        let services = shape("services.xml?jurisdiction_id=city.gov");
        assert!(services.starts_with(
            "services service service_code service_name description metadata type keywords group service "
        ));
        assert!(shape("services/road.xml").starts_with(
            "service_definition service_code attributes attribute variable code datatype required datatype_description order description \
             values value key name value"
        ));
        assert_eq!(shape(&format!("requests/{id}.xml?api_key={KEY}")), format!("service_requests request {FIELDS}"));
        assert_eq!(
            shape(&format!("tokens/12345.xml?api_key={KEY}")),
            "service_requests request service_request_id token"
        );
        assert_eq!(
            shape(&format!("servicerequestupdates.xml?api_key={KEY}")),
            "service_request_updates request_update update_id service_request_id status updated_datetime description media_url"
        );
        let refused = town.visitor().call("/open311/v2/requests.xml", &[("api_key", "xyz")]).is(403);
        assert_eq!(elements(&refused), "errors error code description");
        assert!(
            town.visitor()
                .get(&format!("/open311/v2/requests.xml?api_key={KEY}"))
                .html()
                .contains("&lt;水沟&gt;堵了 &amp;")
        );

        assert_eq!(get(town, "discovery.json")["endpoints"][0]["formats"], json!(["text/xml", "application/json"]));
        assert_eq!(get(town, "services.json")[0]["metadata"], true);
        let places = get(town, "services/road.json")["attributes"][0]["values"].clone();
        assert!(places.as_array().unwrap().contains(&json!({"key": "429990101201-H01", "name": "官桥镇竹溪村柳塆"})));
        assert_eq!(
            get(town, &format!("tokens/12345.json?api_key={KEY}")),
            json!([{"service_request_id": id, "token": "12345"}])
        );
    });
}

#[test]
fn the_published_post_is_taken_and_nothing_of_its_caller_is_kept() {
    on_both(|town| {
        let page = format!("/partners/{}", hotline(town));
        let example = [
            ("api_key", KEY),
            ("jurisdiction_id", "city.gov"),
            ("service_code", "road"),
            ("lat", "37.76524078"),
            ("long", "-122.4212043"),
            ("address_string", "1234 5th street"),
            ("email", "smit333@caller.invalid"),
            ("device_id", "tt222111"),
            ("account_id", "123456"),
            ("first_name", "john"),
            ("last_name", "smith"),
            ("phone", "13911111111"),
            ("description", "A sinkhole"),
            ("media_url", "http://photos.invalid/2212426634.jpg"),
            ("attribute[WHISPAWN]", "123456"),
            ("attribute[WHISDORN]", "COISL001"),
        ];
        let send = || town.visitor().call("/open311/v2/requests.xml", &example);
        send().is(400).says("attribute[place]");
        let county = town.staff(StaffRole::County, town.root);
        county.get(&page).ok().form_ending("/fallback").set("fallback", &town.village.to_string()).send().is(303);
        assert_eq!(elements(&send().ok()), "service_requests request service_request_id service_notice account_id");
        for mark in ["smit333", "tt222111", "john", "smith", "13911111111", "photos.invalid", "COISL001"] {
            assert_eq!(town.tables_with(mark), [""; 0], "{mark}");
        }
        committee(town).get("/needs").ok().click("A sinkhole").ok().says("县热线转来").shows("open311-not-located");
    });
}

#[test]
fn a_hotline_ticket_comes_in_and_goes_back_by_open311() {
    on_both(|town| {
        hotline(town);
        let (station, office) = town.office("水管站", town.township);
        let township = town.township;
        town.deed(move |deed| remit::upsert_routing_rule(deed, township, Category::Water, Some(station)));
        let ticket = [("service_code", "water"), ("attribute[external_id]", "QD-1")];
        let id = sent(town, &ticket);
        assert_eq!(sent(town, &ticket), id);
        let need = need_of(town, &id);
        assert_eq!((need.place, need.what.as_deref()), (town.hamlet, Some(WORDS)));
        let open = own(town, &id);
        assert_eq!(
            [&open["status"], &open["agency_responsible"], &open["expected_datetime"]],
            ["open", "水管站", "2026-04-17T15:59:59Z"]
        );
        assert_eq!(get(town, "requests.json"), json!([]));
        town.visitor().get(&format!("/open311/v2/requests/{id}.json")).is(404);
        town.visitor().get("/open311/v2/tokens/QD-1.json").is(404);

        let noted = json(&update(town, &id, "u1", "OPEN", "来电人又催了一次").ok());
        assert_eq!(json(&update(town, &id, "u1", "OPEN", "来电人又催了一次").ok()), noted);
        let reply = |text: &str| {
            let page = office.get(&format!("/referrals/{}", need.id)).ok().says("工单号：QD-1").says("又催了一次");
            page.form_ending("/answer").set("adoption", "adopted").set("reply", text).send().is(303);
        };
        town.at("2026-04-13 10:00");
        let since = format!("servicerequestupdates.json?api_key={KEY}&start_date=2026-04-13T09:00:00+08:00");
        assert_eq!(get(town, &since), json!([]));
        reply("沟通了。");
        let told = get(town, &since)[0].clone();
        assert_eq!(
            [&told["status"], &told["description"], &told["updated_datetime"]],
            ["CLOSED", "沟通了。", "2026-04-13T02:00:00Z"]
        );
        assert_eq!(own(town, &id)["status_notes"], "沟通了。");

        update(town, &id, "u2", "OPEN", "回访：还是堵").ok();
        let again = get(town, &since)[0].clone();
        assert!(again["status"] == "OPEN" && again["update_id"] != told["update_id"]);
        reply("换了管子。");
        town.at("2026-06-13 10:00");
        update(town, &id, "u3", "OPEN", "又堵了").is(400);

        let erased = need.id;
        town.deed(move |deed| deed.get(erased).and_then(|one| need::erase_personal_data(deed, &one)));
        assert_eq!((town.tables_with("又催了一次"), town.verify().problems), (vec![], vec![]));
    });
}

#[test]
fn a_ticket_finds_its_place_and_loses_no_word() {
    on_both(|town| {
        hotline(town);
        let twin = town.put_place("429990101202-H07", "柳塆", "", Some(town.village_2));
        let other = town.village_2;
        let name = town.read(move |tx| tx.get(other)).name;
        let place = |more: &[(&str, &str)]| need_of(town, &sent(town, more)).place;
        assert_eq!(place(&[("address_string", &format!("官桥镇 {name} 柳塆"))]), twin);
        assert_eq!(place(&[("address_string", "竹溪村村口")]), town.village);
        assert_eq!(place(&[("attribute[place]", "429990101202-H07")]), twin);
        assert_eq!(place(&[("address_id", "429990101201")]), town.village);
        assert_eq!(place(&[("address_id", "545483")]), town.hamlet);
        post(town, &[("address_string", "柳塆")]).is(400);
        post(town, &[("attribute[place]", "429990101000")]).is(400);

        let form =
            crate::manage::told(committee(town).get("/p/429990101201-H01/facility").ok().form_ending("/facility"));
        form.set("without", "早年修的").set("at", "113.9123, 29.97").set("datum", "wgs84").send().is(303);
        assert_eq!(place(&[("address_string", ""), ("lat", "29.975000000000001"), ("long", "113.91")]), town.hamlet);
        post(town, &[("address_string", ""), ("lat", "29.99"), ("long", "113.91")]).is(400);

        let long = "堵".repeat(3995) + "最后五个字";
        page_of(&committee(town), &need_of(town, &sent(town, &[("description", &long)]))).ok().says("最后五个字");
        post(town, &[("description", &(long + "。"))]).is(400).says("description");
    });
}

#[test]
fn without_a_key_only_public_matters_are_listed_and_the_filters_hold() {
    on_both(|town| {
        hotline(town);
        let keeper = committee(town);
        let [first, second, _unsorted] =
            [0; 3].map(|_| need_of(town, &sent(town, &[("lat", "29.97"), ("long", "113.91")])));
        crate::need_work::sort(&keeper, &first, "屋后排水").is(303);
        town.wait_minutes(5);
        crate::need_work::promise_work(&keeper, &second, "巷口排水", "巷口的沟要清。", "清好了。").is(303);
        let all = town.visitor().get("/open311/v2/requests.json").ok().hides("发臭").hides("7号").hides("113.91");
        let all = json(&all);
        assert_eq!([&all[0]["status_notes"], &all[0]["description"]], ["清好了。", "巷口排水\n巷口的沟要清。"]);
        assert_eq!(all[0]["requested_datetime"], "2026-04-11T16:00:00Z");
        let number = all[1]["service_request_id"].as_str().unwrap();
        assert_eq!(get(town, &format!("requests/{number}.json"))[0], all[1]);
        assert_eq!(get(town, "servicerequestupdates.json")[0]["status"], "CLOSED");
        for (query, rows) in [
            ("status=&service_code=", 2),
            ("status=open", 1),
            ("status=open,closed&service_code=road,drainage", 2),
            ("service_code=road", 0),
            ("start_date=2010-05-24T00:00:00Z&end_date=2010-06-24T00:00:00Z&status=open&jurisdiction_id=city.gov", 0),
            ("start_date=2026-04-12T01:00:00Z", 2),
            ("end_date=2026-04-11T15:59:59Z", 0),
            (&format!("service_request_id={number},none&status=closed"), 1),
            (&format!("api_key={KEY}"), 3),
            (&format!("api_key={KEY}&start_date=2026-04-12T15:00:00Z"), 0),
        ] {
            assert_eq!(get(town, &format!("requests.json?{query}")).as_array().unwrap().len(), rows, "{query}");
        }
    });
}

#[test]
fn bad_calls_get_the_specifications_errors() {
    on_both(|town| {
        hotline(town);
        for (path, status) in [
            ("requests.json?status=lost", 400),
            ("requests.json?start_date=soon", 400),
            ("requests.json?start_date=2026-01-01T00:00:00Z&end_date=2026-06-01T00:00:00Z", 400),
            ("requests.json?service_code=001", 404),
            ("requests.json?api_key=xyz", 403),
            ("services/affairs.json", 404),
            ("requests/%00.json", 404),
            (&format!("tokens/%00.json?api_key={KEY}"), 404),
            ("nothing.json", 404),
        ] {
            assert_eq!(
                json(&town.visitor().get(&format!("/open311/v2/{path}")).is(status))[0]["code"],
                status,
                "{path}"
            );
        }
        for (name, value, status) in [
            ("api_key", "", 403),
            ("service_code", "", 400),
            ("service_code", "affairs", 404),
            ("address_string", "", 400),
            ("lat", "29.97", 400),
            ("description", "堵\u{0}了", 400),
        ] {
            let error = json(&post(town, &[(name, value)]).is(status));
            assert!(error[0]["description"].as_str().unwrap().starts_with(name), "{error}");
        }
        assert_eq!(get(town, &format!("requests.json?api_key={KEY}")), json!([]));
    });
}

#[test]
fn a_ticket_that_becomes_a_dispute_tells_its_sender_nothing_more() {
    on_both(|town| {
        hotline(town);
        let (keeper, id) = (committee(town), sent(town, &[]));
        let need = need_of(town, &id);
        let form = page_of(&keeper, &need).ok().form_ending("/hand-over");
        form.set("sorting", "mediation").set("referred_to", "司法所").send().is(303);
        let told = own(town, &id);
        assert!(told["status"] == "closed" && told["description"].is_null() && told["agency_responsible"].is_null());
        town.wait_minutes(60);
        page_of(&keeper, &need).ok().shows("open311-came-withheld");
        page_of(&keeper, &need).ok().form_ending("/answer").set("reply", "两家谈好了。").send().is(303);
        assert_eq!(own(town, &id), told);
        update(town, &id, "u1", "OPEN", "再问一下").is(400);

        let withdrawn = sent(town, &[]);
        update(town, &withdrawn, "u2", "CLOSED", "来电人撤回").ok();
        assert_eq!(need_of(town, &withdrawn).state, NeedState::Withdrawn);
    });
}

fn issue(county: &Visitor, id: OrganisationId) -> String {
    let form = county.get(&format!("/partners?organisation={id}")).follow().ok().form_ending("/key");
    let key = |page: Page| page.ok().html().split_once("id=\"key\">").unwrap().1[..64].to_owned();
    assert_eq!(key(form.send()), key(form.send()));
    key(form.send())
}

#[test]
fn a_key_is_shown_once_opens_only_its_own_tickets_and_can_be_revoked() {
    on_both(|town| {
        hotline(town);
        let (ticket, county) = (sent(town, &[]), town.staff(StaffRole::County, town.root));
        let utility = town.put_organisation(OrganisationKind::Utility, "供电所", town.township);
        let ask = |key: &str| town.visitor().get(&format!("/open311/v2/requests.json?api_key={key}"));
        let first = issue(&county, utility);
        let page = county.get("/partners").ok().open("/partners/{id}").ok().hides(&first);
        assert_eq!(
            (town.tables_with(&first), town.tables_with(&hash_api_key(&first))),
            (vec![], vec!["partner.key_digest".to_owned()])
        );
        assert_eq!(json(&ask(&first).ok()), json!([]));
        town.visitor().get(&format!("/open311/v2/requests/{ticket}.json?api_key={first}")).is(404);
        let foreign = [("api_key", first.as_str()), ("service_request_id", &ticket), ("status", "CLOSED")];
        town.visitor().call("/open311/v2/servicerequestupdates.json", &foreign).is(404);

        page.form_ending("/revoke").send().is(303);
        ask(&first).is(403);
        let second = issue(&county, utility);
        ask(&second).ok();
        town.deed(move |deed| {
            let gone = deed.get(utility)?.transition_to(OrganisationState::Dissolved, deed.today, deed.today).unwrap();
            deed.update(&gone, AuditVerb::Change)
        });
        ask(&second).is(403);
    });
}
