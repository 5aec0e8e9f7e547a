//! What programs read: the same as visitors, described, with marks for what did not change, and nothing of anybody.

use crate::matrix::{Scene, pages_of_residents};
use crate::page::Page;
use crate::resolution::committee;
use crate::town::{Town, on_both};
use axum::body::Body;
use axum::http::Request;
use civic::people::standing::StaffRole;
use civic::rules::DecisionBody as Decides;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// Pages that everybody may read, with the answer that says the same to a program.
const TWINS: &[(&str, &str)] = &[
    ("/matrix/{kind}/{key}", "/api/v1/matrix/{kind}/{key}"),
    ("/", "/api/v1/places"),
    ("/p/{code}", "/api/v1/places/{code}"),
    ("/p/{code}/matters", "/api/v1/matters"),
    ("/p/{code}/results", "/api/v1/matters"),
    ("/p/{code}/stages/{stage}", "/api/v1/matters"),
    ("/m/{number}", "/api/v1/matters/{number}"),
    ("/m/{number}/stages/{stage}", "/api/v1/matters/{number}/gates"),
    ("/waivers", "/api/v1/waivers"),
    ("/meetings", "/api/v1/meetings"),
    ("/meetings/{id}", "/api/v1/meetings/{id}"),
    ("/talks/{id}", "/api/v1/meetings/{id}"),
    ("/resolutions", "/api/v1/resolutions"),
    ("/r/{id}", "/api/v1/resolutions/{id}"),
    ("/promises", "/api/v1/promises"),
    ("/promises/{id}", "/api/v1/promises/{id}"),
    ("/postings", "/api/v1/postings"),
    ("/postings/{id}", "/api/v1/postings/{id}"),
    ("/postings/{id}/answers", "/api/v1/postings/{id}"),
    ("/projects", "/api/v1/projects"),
    ("/projects/{id}", "/api/v1/projects/{id}"),
    ("/projects/{id}/book", "/api/v1/projects/{id}/book"),
    ("/projects/{id}/procedure", "/api/v1/projects/{id}/procedure"),
    ("/doorstep", "/api/v1/doorstep"),
    ("/doorstep/{id}", "/api/v1/doorstep/{id}"),
    ("/projects/{id}/works", "/api/v1/projects/{id}/works"),
    ("/projects/{id}/acceptance", "/api/v1/projects/{id}/acceptances"),
    ("/projects/{id}/award", "/api/v1/projects/{id}/claims"),
    ("/claims/{id}", "/api/v1/projects/{id}/claims"),
    ("/cashbooks", "/api/v1/cashbooks"),
    ("/cashbooks/{id}", "/api/v1/cashbooks/{id}"),
    ("/cashbooks/{id}/journal", "/api/v1/cashbooks/{id}/movements"),
    ("/cashbooks/{id}/bills", "/api/v1/cashbooks/{id}/bills"),
    ("/bills/{id}", "/api/v1/bills/{id}"),
    ("/movements/{id}", "/api/v1/movements/{id}"),
    ("/cashbooks/{id}/months", "/api/v1/cashbooks/{id}/months"),
    ("/month-ends/{id}/sheet", "/api/v1/month-ends/{id}/sheet"),
    ("/projects/{id}/account", "/api/v1/projects/{id}/accounts"),
    ("/final-accounts/{id}/answers", "/api/v1/projects/{id}/accounts"),
    ("/facilities", "/api/v1/facilities"),
    ("/f/{number}", "/api/v1/facilities/{number}"),
    ("/conventions/{id}", "/api/v1/facilities/{number}/conventions"),
    ("/rosters/{id}", "/api/v1/rosters/{id}"),
    ("/projects/{id}/milestones", "/api/v1/projects/{id}/milestones"),
    ("/f/{number}/upkeep", "/api/v1/facilities/{number}/upkeep"),
    ("/work-orders/{id}", "/api/v1/facilities/{number}/upkeep"),
    ("/bookables/{id}", "/api/v1/facilities/{number}/bookables"),
    ("/surveys/{id}", "/api/v1/surveys/{id}"),
    ("/rectifications/{id}", "/api/v1/rectifications/{id}"),
    ("/cases", "/api/v1/cases"),
    ("/cases/{id}", "/api/v1/cases/{id}"),
    ("/organisations", "/api/v1/organisations"),
    ("/organisations/{id}", "/api/v1/organisations/{id}"),
    ("/bases", "/api/v1/bases"),
    ("/bases/{id}", "/api/v1/bases/{id}"),
    ("/programmes", "/api/v1/programmes"),
    ("/programmes/{id}", "/api/v1/programmes/{id}"),
    ("/annual-reports", "/api/v1/annual-reports"),
    ("/annual-reports/{id}", "/api/v1/annual-reports/{id}"),
    ("/announcements", "/api/v1/announcements"),
    ("/announcements/{id}", "/api/v1/announcements/{id}"),
    ("/disclosures", "/api/v1/disclosures"),
    ("/record", "/api/v1/record"),
];

/// Pages that everybody may read and that have no such answer, by the reason.
const ALONE: &[(&str, &[&str])] = &[
    (
        "a form, and its rules stand beside its fields",
        &[
            "/need",
            "/look-up",
            "/f/{number}/report",
            "/postings/{id}/object",
            "/final-accounts/{id}/object",
            "/levies/{id}/object",
            "/surveys/{id}/object",
            "/announcements/{id}/ask",
            "/movements/{id}/ask",
        ],
    ),
    (
        "what somebody finds with the code of a slip",
        &["/s/{code}", "/s/{code}/slip", "/s/{code}/photo", "/q/{code}", "/reports/{code}", "/doubts/{code}"],
    ),
    ("a picture, to whose address the answer of its doorstep job leads", &["/doorstep/{id}/photo/{n}"]),
    ("a file as it was sent", &["/announcements/{id}/files/{file}"]),
    ("a request to take words down, and its slip", &["/removal", "/removal/{code}"]),
    ("the kit's own page, which holds no data", &["/kit/", "/kit/manifest.json", "/kit/worker.js", "/kit/{meeting}"]),
    (
        "a talk's page laid out for paper or the loudspeaker",
        &[
            "/talks/{id}/doors",
            "/talks/{id}/loud",
            "/talks/{id}/notice",
            "/talks/{id}/point/{point}/slip",
            "/talks/{id}/wall",
        ],
    ),
    (
        "its facts stand in the public record; the API has no answer for them yet",
        &["/m/{number}/body", "/p/{code}/authorisations"],
    ),
    (
        "a sheet for paper, or words to be read aloud, of something that has its answer",
        &[
            "/projects/{id}/pledge/print",
            "/acceptances/{id}/print",
            "/final-accounts/{id}/print",
            "/f/{number}/plate",
            "/conventions/{id}/print",
            "/surveys/{id}/sheet",
            "/polls/{id}/sheet",
            "/meetings/{id}/notice",
            "/postings/{id}/print",
            "/announcements/{id}/print",
            "/month-ends/{id}/print",
            "/announcements/{id}/loud",
            "/p/{code}/week",
            "/p/{code}/week/loud",
            "/p/{code}/loud",
            "/p/{code}/week/card",
            "/p/{code}/week/card.jpg",
            "/m/{number}/card",
            "/m/{number}/card.jpg",
            "/talks/{id}/card",
            "/talks/{id}/card.jpg",
            "/meetings/{id}/card",
            "/meetings/{id}/card.jpg",
            "/card",
            "/card.jpg",
        ],
    ),
    (
        "a picture, to whose address answers lead, or which its page shows",
        &["/works/{id}/photo/{n}", "/promises/{id}/photo", "/f/{number}/photo/{n}", "/m/{number}/photo/{n}"],
    ),
    ("what keeps forms on a phone without a network", &["/outbox", "/outbox/writer", "/worker.js"]),
    ("the way to the identity provider and back", &["/sign-in/provider", "/sign-in/provider/back"]),
    ("for people with a browser", &["/assets/{name}", "/set", "/stop", "/sign-in", "/staff-link/{token}", "/demo"]),
    (
        "a vote, whose ballots and result are files for programs",
        &["/polls/{id}", "/polls/{id}/recount", "/polls/{id}/ballots.pb", "/polls/{id}/result.json"],
    ),
    (
        "a lottery, whose lists are files for programs",
        &[
            "/panels/{id}",
            "/panels/{id}/recount",
            "/panels/{id}/book.json",
            "/panels/{id}/categories.csv",
            "/panels/{id}/respondents.csv",
            "/panels/{id}/print",
        ],
    ),
    (
        "a conversation, whose result is a file for programs",
        &["/conversations/{id}", "/conversations/{id}/result.json", "/conversations/{id}/map.svg"],
    ),
    ("earlier wordings of something that has its answer; dossiers hold those of matters", &["/history/{kind}/{key}"]),
    (
        "files for programs, in the formats of the signed log",
        &["/record/leaves", "/record/checkpoint", "/record/proof"],
    ),
    ("a calculator that holds no data; its method is specified", &["/sample"]),
    ("a form, or the way to one", &["/danger", "/m/{number}/we-too"]),
    ("the paper of a matrix that has its answer", &["/matrix/{kind}/{key}/print"]),
    ("draws what `matters.geojson` and the county's own files hold", &["/p/{code}/map"]),
    ("a choice of the matters and organisations that the lists have", &["/ideas", "/contacts"]),
    ("programs need no routing table: Open311 routes their tickets", &["/remits"]),
    (
        "Open311, which is for programs",
        &[
            "/open311/v2/{file}",
            "/open311/v2/requests/{file}",
            "/open311/v2/services/{file}",
            "/open311/v2/tokens/{file}",
        ],
    ),
    (
        "puts side by side what a matter's record holds",
        &["/m/{number}/findings", "/m/{number}/options", "/m/{number}/reach", "/ideas/{id}"],
    ),
    ("a document, which downloads as a file and links its records", &["/annual-reports/{id}/{figure}"]),
    ("a board for neighbours; what is delivered stands in the project's ledger", &["/offers", "/offers/{id}"]),
    (
        "a part of an organisation or a programme, which has its answer",
        &["/activities/{id}/details", "/programmes/{id}/matters"],
    ),
    (
        "their sums are in the record, and their money among the movements",
        &["/cashbooks/{id}/distributions", "/distributions/{id}", "/f/{number}/award", "/upkeep-awards/{id}"],
    ),
    ("links to other pages", &["/p/{code}/public", "/surveys", "/levies", "/brands"]),
    ("a print of what the survey's page shows", &["/surveys/{id}/answers"]),
    ("the manual", &["/help", "/help/{task}", "/help/pictures/{name}", "/p/{code}/leaflet"]),
    ("says how programs read", &["/open"]),
    ("the ways into WeChat and out of it", &["/sign-in/wechat", "/in-browser"]),
    ("notices about the site itself", &["/retirements", "/privacy"]),
    ("looks through what the lists have", &["/search"]),
    ("reckons what somebody types", &["/awards"]),
    (
        "a levy's sums are in the record, and its sources in the project's budget",
        &["/m/{number}/levies", "/levies/{id}", "/levies/{id}/sheet", "/levies/{id}/answers"],
    ),
    ("sums of what the lists have, as a file too", &["/p/{code}/overview", "/p/{code}/figures/{measure}", "/coverage"]),
    ("thanks by name, which whoever was thanked takes off the board with one press", &["/p/{code}/honours"]),
    ("rules are files that come with the program", &["/rules", "/rules/{pack}"]),
];

fn ask(town: &Town, path: &str, headers: &[(&str, &str)]) -> Page {
    let request = headers.iter().fold(Request::get(path), |request, (name, value)| request.header(*name, *value));
    town.visitor().ask(request, Body::empty())
}

pub fn json(town: &Town, path: &str) -> Value {
    let page = ask(town, path, &[]).is(200);
    assert_eq!(page.header("content-type"), Some("application/json"));
    serde_json::from_str(&page.html()).unwrap()
}

#[test]
fn the_description_names_every_route_and_is_held_by_a_snapshot() {
    let description = api::build_openapi();
    let described: BTreeSet<String> = description.paths.paths.keys().cloned().collect();
    let routes: BTreeSet<String> = site::routes()
        .iter()
        .map(|route| route.path.to_owned())
        .filter(|path| path.starts_with("/api/v1/") && path != "/api/v1/openapi.json")
        .collect();
    assert_eq!(described, routes);
    insta::assert_snapshot!(serde_json::to_string_pretty(&description).unwrap());
}

#[test]
fn every_public_page_has_its_answer_or_a_reason_to_have_none() {
    let answers: BTreeSet<&str> =
        site::routes().iter().map(|route| route.path).filter(|path| path.starts_with("/api/v1/")).collect();
    let for_programs =
        |path: &str| path.starts_with("/api/") || [".atom", ".ics", ".geojson"].iter().any(|end| path.ends_with(end));
    let public = pages_of_residents().filter(|(path, signed_in)| !signed_in && !for_programs(path));
    let pages: BTreeSet<&str> = public.map(|(path, _)| path).collect();
    let alone = ALONE.iter().flat_map(|(_, pages)| pages.iter().copied());
    let listed: Vec<&str> = TWINS.iter().map(|(page, _)| *page).chain(alone).collect();
    let known: BTreeSet<&str> = listed.iter().copied().collect();
    assert_eq!(known.len(), listed.len(), "a page stands there twice");
    let lacking: Vec<&&str> = pages.difference(&known).collect();
    assert!(lacking.is_empty(), "give these an answer under /api/v1, or say why they have none: {lacking:#?}");
    let stale: Vec<&&str> = known.difference(&pages).collect();
    assert!(stale.is_empty(), "no public pages any more: {stale:#?}");
    for (page, answer) in TWINS {
        assert!(answers.contains(answer), "{page}: there is no {answer}");
    }
}

/// Every answer that a program finds from the description on, by its address.
fn walk(town: &Town) -> BTreeMap<String, String> {
    let first = ["openapi.json", "meetings?past=1", "postings?over=1", "announcements?over=1"]
        .map(|end| format!("/api/v1/{end}"));
    let mut known = BTreeSet::from(first.clone());
    let mut waiting: Vec<(String, String)> = first.map(|path| (path, "nothing".to_owned())).into();
    let mut found = BTreeMap::new();
    while let Some((path, from)) = waiting.pop() {
        let answer = ask(town, &path, &[]);
        assert_eq!(answer.status, 200, "{path}, where {from} leads");
        let text = answer.html();
        for onward in text.split('"').filter(|part| part.starts_with("/api/v1/") && !part.contains('{')) {
            if known.insert(onward.to_owned()) {
                waiting.push((onward.to_owned(), path.clone()));
            }
        }
        found.insert(path, text);
    }
    found
}

/// A project that still takes contributions. The scene's own has posted its final account.
pub fn second_project(town: &Town, scene: &Scene) -> String {
    let (who, first) = (committee(town), json(town, &format!("/api/v1{}", scene.project)));
    crate::project::publish(&who, &crate::project::draft(&who, first["matter"].as_str().unwrap(), ""))
}

/// Whether an address is of that route.
fn is_of(path: &str, route: &str) -> bool {
    let (path, route): (Vec<&str>, Vec<&str>) =
        (path.split('?').next().unwrap().split('/').collect(), route.split('/').collect());
    path.len() == route.len() && route.iter().zip(&path).all(|(part, own)| part.starts_with('{') || part == own)
}

#[test]
fn from_the_description_a_program_finds_everything_public_and_nothing_of_anybody() {
    on_both(|town| {
        let scene = Scene::make(town);
        let sample = |path, draft| scene.path(path, draft).unwrap();
        // Nobody may send many forms in a few minutes.
        town.wait_minutes(11);
        let (who, second) = (committee(town), town.staff(StaffRole::Supervision, town.village));
        let villager = |house: &str, name: &str| town.villager(town.hamlet, town.household(town.hamlet, house), name);
        let (unnamed, _) = (villager("北巷1号", "陈秀英"), villager("北巷2号", "柳春生"));
        let project = second_project(town, &scene);
        let contribution = |name: &str| {
            let form = crate::contribution::receipted(crate::contribution::paper(&who, &project, "cash"));
            form.set("amount", "500").set("giver_kind", "resident").set("giver", name)
        };
        for form in [contribution("陈秀英"), contribution("柳春生").tick("named", "1")] {
            crate::contribution::confirm(&second, form.send().is(303).location());
        }
        let roster = sample("/rosters/{id}", false);
        town.resident(unnamed).get(&roster).ok().form_ending("/take").send().is(303);

        let found = walk(town);
        let lacking: Vec<&str> = site::routes()
            .iter()
            .map(|route| route.path)
            .filter(|route| route.starts_with("/api/v1/") && !found.keys().any(|path| is_of(path, route)))
            .collect();
        assert_eq!(lacking, [""; 0], "no answer leads there");
        let read = |path: &str| -> Value { serde_json::from_str(&found[path]).unwrap() };
        for list in [
            "/api/v1/organisations",
            "/api/v1/bases",
            "/api/v1/resolutions",
            "/api/v1/waivers",
            "/api/v1/projects",
            "/api/v1/projects/{id}/works",
            "/api/v1/projects/{id}/acceptances",
            "/api/v1/projects/{id}/claims",
            "/api/v1/projects/{id}/accounts",
            "/api/v1/facilities/{number}/conventions",
            "/api/v1/organisations/{id}/activities",
            "/api/v1/programmes",
            "/api/v1/announcements/{id}/questions",
            "/api/v1/disclosures",
        ] {
            let items = read(&sample(list, false))["items"].as_array().unwrap().len();
            assert!(items > 0, "{list} is empty");
        }

        // A name stands where its giver wants it to be read, and nowhere else.
        let saying = |words: &str| -> Vec<&str> {
            found.iter().filter(|(_, text)| text.contains(words)).map(|(path, _)| path.as_str()).collect()
        };
        let book = format!("/api/v1{project}/book");
        assert_eq!(saying("陈秀英"), [""; 0], "who gave quietly and takes a turn");
        assert_eq!(saying("柳春生"), [book.as_str()]);
        assert_eq!(read(&book)["items"].as_array().unwrap().len(), 2);
        let turns = read(&format!("/api/v1{roster}"))["turns"].clone();
        let taken = |turn: &Value| (turn["people"].as_i64(), turn["missing"].as_i64()) == (Some(2), Some(1));
        assert!(turns.as_array().unwrap().iter().any(taken), "{turns}");
        // What somebody asked is read once it was answered, in the words of the answer.
        assert_eq!(saying("停到几时"), [""; 0]);

        for draft in ["/meetings/{id}", "/projects/{id}", "/conventions/{id}"].map(|path| sample(path, true)) {
            assert_eq!(saying(draft.rsplit('/').next().unwrap()), [""; 0], "{draft} is a draft");
            ask(town, &format!("/api/v1{draft}"), &[]).is(404);
            who.get(&format!("/api/v1{draft}")).is(404);
        }

        // Pages shorten an official name, and every answer for programs keeps it.
        town.write(|tx| {
            tx.execute("UPDATE place SET name = name || '麻岭村委会' WHERE county_id = $1", &[])?;
            Ok(tx.commit_unaudited(store::UnauditedWriteReason::Nothing, ()))
        });
        town.wait_minutes(11);
        let mut renamed = walk(town);
        assert!(renamed["/api/v1/matters"].contains("麻岭村委会"));
        // A report's cases are sentences for people.
        renamed.retain(|_, text| {
            text.split("\"cases\":[\"案例").next().unwrap().replace("麻岭村委会", "").contains("麻岭村")
        });
        assert!(renamed.is_empty(), "{renamed:#?}");
    });
}

#[test]
fn a_program_walks_from_the_county_to_what_happened_to_a_matter() {
    on_both(|town| {
        let passed = town.passed(Decides::GroupMeeting, "2026-04-12", 35);
        let who = committee(town);
        crate::resolution::resolve(&who, &passed);
        let project = crate::project::publish(&who, &crate::project::draft(&who, &passed.number, ""));
        let draft = crate::project::draft(&who, &passed.number, "");
        crate::contribution::entered(&who, &project, "75000");
        let (_, facility) = crate::manage::old(town);

        let county = json(town, "/api/v1/places");
        let township = county["parts"][0]["code"].as_str().unwrap();
        let village = json(town, &format!("/api/v1/places/{township}"))["parts"][0]["code"].clone();
        assert_eq!(village, "429990101201");
        let list = json(town, "/api/v1/matters?at=429990101201&stage=decide");
        let line =
            list["items"].as_array().unwrap().iter().find(|one| one["number"] == passed.number.as_str()).unwrap();
        let one = json(town, line["href"].as_str().unwrap());
        assert_eq!((&one["number"], &one["place"]), (&line["number"], &Value::from("429990101201-H01")));
        let said: Vec<&str> =
            one["events"].as_array().unwrap().iter().map(|event| event["say"].as_str().unwrap()).collect();
        assert!(said.iter().any(|say| say.contains("立项")) || said.len() > 3, "{said:?}");
        let described = json(town, one["projects"][0].as_str().unwrap());
        assert_eq!(described["matter"], one["number"]);
        assert_eq!(
            described["lines"].as_array().unwrap().iter().filter_map(|line| line["fen"].as_i64()).sum::<i64>(),
            15_000_000
        );
        // Entered and not confirmed by a second person: nothing has come yet.
        assert_eq!(described["confirmed"]["money_fen"], 0);
        assert_eq!(one["projects"].as_array().unwrap().len(), 1, "a draft is nobody's");
        let hidden = draft.trim_end_matches("/edit").replace("/projects/", "/api/v1/projects/");
        ask(town, &hidden, &[]).is(404);
        who.get(&hidden).is(404);
        let register = json(town, "/api/v1/facilities");
        assert_eq!(register["items"][0]["number"].as_str().unwrap(), facility.trim_start_matches("/f/"));
    });
}

#[test]
fn a_wrong_question_is_answered_with_a_problem_and_not_with_everything() {
    on_both(|town| {
        for (path, status) in [
            ("/api/v1/matters?stage=building", 400),
            ("/api/v1/matters?category=%27%3B--", 400),
            ("/api/v1/matters?after=yesterday", 400),
            ("/api/v1/matters?at=429990101299", 404),
            ("/api/v1/matters?at=here", 400),
            ("/api/v1/postings?over=2", 400),
            ("/api/v1/matters/ZX-2026-999", 404),
            ("/api/v1/matters/%00", 404),
            ("/api/v1/projects/1", 404),
            ("/api/v1/public?kind=honour", 400),
            ("/api/v1/public?after=x", 400),
            ("/api/v1/nothing", 404),
            ("/api/v1/cases?after=x", 400),
            ("/api/v1/meetings?past=2", 400),
            ("/api/v1/projects?state=lost", 400),
            ("/api/v1/waivers?from=yesterday", 400),
            ("/api/v1/organisations?after=x", 400),
            ("/api/v1/announcements/1/questions", 404),
        ] {
            let page = ask(town, path, &[]).is(status);
            assert_eq!(page.header("content-type"), Some("application/problem+json"), "{path}");
            let problem: Value = serde_json::from_str(&page.html()).unwrap();
            assert_eq!(problem["status"], status, "{path}");
            assert!(problem["title"].as_str().is_some_and(|title| !title.is_empty()));
        }
        ask(town, "/p/nowhere/feed.atom", &[]).is(404);
        ask(town, "/rosters/x/turns.ics", &[]).is(404);
    });
}

#[test]
fn pages_of_a_list_go_on_by_key_without_a_gap_or_a_double() {
    on_both(|town| {
        let numbers: BTreeSet<String> =
            (0..53).map(|n| town.public_matter(town.hamlet, &format!("第{n}盏灯不亮"))).collect();
        let (mut found, mut path) = (Vec::new(), Some("/api/v1/matters?at=429990101201".to_owned()));
        while let Some(next) = path {
            let page = json(town, &next);
            found
                .extend(page["items"].as_array().unwrap().iter().map(|one| one["number"].as_str().unwrap().to_owned()));
            path = page["next"].as_str().map(str::to_owned);
        }
        assert_eq!(found.len(), 53);
        assert_eq!(found.into_iter().collect::<BTreeSet<_>>(), numbers);
    });
}

#[test]
fn what_did_not_change_is_not_sent_again() {
    on_both(|town| {
        let number = town.public_matter(town.hamlet, "巷口的灯不亮");
        for path in [
            "/api/v1/matters".to_owned(),
            format!("/api/v1/matters/{number}"),
            "/p/429990101201/feed.atom".to_owned(),
            "/p/429990101201/meetings.ics".to_owned(),
            "/p/429990101201/matters.geojson".to_owned(),
        ] {
            let first = ask(town, &path, &[]).is(200);
            let mark = first.header("etag").unwrap().to_owned();
            assert_eq!(first.header("access-control-allow-origin"), Some("*"));
            let again = ask(town, &path, &[("if-none-match", &mark)]).is(304);
            assert_eq!((again.html().as_str(), again.header("etag")), ("", Some(mark.as_str())), "{path}");
            ask(town, &path, &[("if-none-match", "W/\"other\"")]).is(200);
        }
        let before = ask(town, "/api/v1/matters", &[]).header("etag").unwrap().to_owned();
        town.public_matter(town.hamlet, "塘埂漏水");
        ask(town, "/api/v1/matters", &[("if-none-match", &before)]).is(200);
    });
}

#[test]
fn feeds_calendars_and_maps_say_what_the_pages_say() {
    on_both(|town| {
        town.public_matter(town.hamlet, "<b>灯</b> & \"桩\"不亮");
        town.at("2026-04-16 9:00");
        let (caller, number) = crate::meeting::topic(town);
        let called = crate::meeting::call_form(&caller, &number, "2026-04-16", "2026-04-20").send().is(303);
        let feed = ask(town, "/p/429990101201/feed.atom", &[]).is(200);
        assert_eq!(feed.header("content-type"), Some("application/atom+xml; charset=utf-8"));
        let feed = feed.html();
        assert!(feed.contains("&#60;b&#62;灯&#60;/b&#62; &#38; ") && !feed.contains("<b>灯"), "{feed}");
        assert_eq!(feed.matches("<entry>").count(), feed.matches("</entry>").count());
        let of_matter = ask(town, &format!("/m/{number}/feed.atom"), &[]).is(200).html();
        assert!(of_matter.contains(&format!("/m/{number}#")), "{of_matter}");

        let calendar = ask(town, "/p/429990101201/meetings.ics", &[]).is(200);
        assert_eq!(calendar.header("content-type"), Some("text/calendar; charset=utf-8"));
        let calendar = calendar.html();
        assert!(calendar.starts_with("BEGIN:VCALENDAR\r\n") && calendar.ends_with("END:VCALENDAR\r\n"));
        assert!(calendar.contains("DTSTART:20260420T") && calendar.lines().all(|line| line.len() <= 75), "{calendar}");

        // One meeting is the same event in a file of its own, to be put into one's own calendar.
        let meeting = called.location().split('/').take(3).collect::<Vec<_>>().join("/");
        let own = ask(town, &meeting, &[]).is(200).open("/meetings/{id}/calendar.ics").ok().html();
        assert_eq!(own.matches("BEGIN:VEVENT").count(), 1);
        let event = |text: &str| text.lines().find(|line| line.starts_with("UID:")).map(str::to_owned).unwrap();
        assert!(calendar.contains(&event(&own)), "{own}");

        let who = committee(town);
        let (_, facility) = crate::manage::old(town);
        let map = |kind: &str| -> Value {
            serde_json::from_str(&ask(town, &format!("/p/429990101201/{kind}.geojson"), &[]).is(200).html()).unwrap()
        };
        assert_eq!(map("facilities")["features"][0]["geometry"], Value::Null);
        let edit = || who.get(&format!("{facility}/edit")).ok().form_ending("/edit");
        edit().set("at", "巷口").send().is(422).shows("refusal-facility-at");
        edit().set("at", "113.9123，29.97").send().is(422).says("请选择一项");
        // Copied from a map app it is put back to where it stands, some hundred metres away.
        edit().set("at", "113.9123，29.97").set("datum", "gcj02").send().is(303);
        let moved = map("facilities")["features"][0]["geometry"]["coordinates"][0].as_f64().unwrap();
        assert!((0.003..0.01).contains(&(113.9123 - moved)), "{moved}");
        town.visitor().get(&facility).ok().shows("facility-at-is");
        edit().set("at", "113.9123，29.97").set("datum", "wgs84").send().is(303);
        let map = map("facilities");
        assert_eq!(map["features"][0]["geometry"]["coordinates"], serde_json::json!([113.9123, 29.97]));
        assert_eq!(map["type"], "FeatureCollection");

        // A long map comes in pages, and together they are the whole.
        for kind in ["matters", "facilities"] {
            let whole = ask(town, &format!("/p/429990101201/{kind}.geojson"), &[]).is(200).html();
            let whole: Value = serde_json::from_str(&whole).unwrap();
            assert_eq!(whole["links"], serde_json::json!([]));
            let mut found = Vec::new();
            let mut page = format!("/p/429990101201/{kind}.geojson?limit=1");
            loop {
                let map: Value = serde_json::from_str(&ask(town, &page, &[]).is(200).html()).unwrap();
                let features = map["features"].as_array().unwrap();
                assert_eq!(features.len(), 1);
                found.extend(features.iter().cloned());
                let Some(link) = map["links"].get(0) else { break };
                assert_eq!(link["rel"], "next");
                let href = link["href"].as_str().unwrap();
                page = href[href.find("/p/").unwrap()..].to_owned();
            }
            assert_eq!(found, *whole["features"].as_array().unwrap(), "{kind}");
            for wrong in ["limit=0", "limit=2001", "limit=x", "after=x"] {
                ask(town, &format!("/p/429990101201/{kind}.geojson?{wrong}"), &[]).is(400);
            }
        }

        // A reader of feeds finds all of it from the address of the page.
        for (path, least) in [
            ("/p/429990101201".to_owned(), 4),
            ("/p/429990101201/matters".to_owned(), 2),
            (format!("/m/{number}"), 2),
            ("/meetings?at=429990101201".to_owned(), 1),
            (meeting, 1),
            ("/facilities?at=429990101201".to_owned(), 2),
            (facility.clone(), 1),
            ("/postings?at=429990101201".to_owned(), 1),
            ("/cases".to_owned(), 1),
        ] {
            let html = ask(town, &path, &[]).is(200).html();
            let found: Vec<(&str, &str)> = html
                .split("<link rel=\"alternate\" type=\"")
                .skip(1)
                .filter_map(|rest| rest.split('>').next()?.strip_suffix('"')?.split_once("\" href=\""))
                .collect();
            assert!(found.len() >= least, "{path}: {found:?}");
            for (kind, href) in found {
                let answer = ask(town, href, &[]).is(200);
                assert!(answer.header("content-type").unwrap().starts_with(kind), "{href}");
            }
        }
        assert!(!ask(town, "/m/ZX-2026-999", &[]).is(404).html().contains("rel=\"alternate\""));

        // A roster's calendar says how many are missing and never who comes.
        let page = crate::manage::roster(town, &who, &facility, "2");
        let household = town.household(town.hamlet, "南巷7号");
        let one = town.resident(town.villager(town.hamlet, household, "陈秀英"));
        one.get(&page).ok().form_ending("/take").send().is(303);
        let turns = ask(town, &format!("{page}/turns.ics"), &[]).is(200).html();
        assert!(turns.contains("还差1个") && !turns.contains("秀英"), "{turns}");
        town.visitor().get("/open").ok().says("/api/v1/matters").says("feed.atom");
    });
}
