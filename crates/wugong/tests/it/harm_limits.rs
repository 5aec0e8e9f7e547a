//! Limits that hold for every form and every step of the worker (limits E7, E10, E11, AF2).
//!
//! The tests find forms and pages through the matrix, so a new one is covered by itself. `harm_limits.toml` holds the exceptions, each with its
//! reason.

use crate::matrix::{Scene, Way, ways};
use crate::page::{Form, Page};
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::rules::DecisionBody;
use std::collections::BTreeSet;
use wugong::work::{PeriodicWorkLastRunTimes, Worker};

/// The keys of one table of `harm_limits.toml`.
fn listed(table: &str) -> BTreeSet<String> {
    let text = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/harm_limits.toml")).unwrap();
    let all: toml::Table = toml::from_str(&text).unwrap();
    let table = all[table].as_table().unwrap();
    assert!(table.values().all(|reason| !reason.as_str().unwrap().is_empty()));
    table.keys().cloned().collect()
}

/// Expects exactly the findings that a table explains. A stale line fails too, so a test that has gone blind is noticed.
#[track_caller]
fn explained(table: &str, found: &BTreeSet<String>) {
    let listed = listed(table);
    let (new, stale): (Vec<_>, Vec<_>) = (found.difference(&listed).collect(), listed.difference(found).collect());
    assert!(
        new.is_empty() && stale.is_empty(),
        "[{table}] of harm_limits.toml lacks {new:#?}\nand has no use for {stale:#?}"
    );
}

/// Every route, and every form with its route. A form for anybody is also there as a signed-in resident sees it.
fn everything(town: &Town) -> (Vec<Way>, Vec<(&'static str, Form)>) {
    let ways = ways(town, &Scene::make(town));
    let resident = &ways.iter().find(|way| way.route == "/mine").unwrap().who;
    let mut all = Vec::new();
    for (route, forms) in crate::nonsense::forms(town, &ways) {
        for form in forms {
            if form.visitor().csrf().is_empty() && !route.starts_with("/sign-in") {
                let own = resident.get(&form.page.path).forms().into_iter().filter(|own| own.action == form.action);
                all.extend(own.map(|own| (route, own)));
            }
            all.push((route, form));
        }
    }
    assert!(all.len() > 150, "{} forms", all.len());
    (ways, all)
}

/// Whether a field is marked as one that must be filled in.
fn required(form: &Form, name: &str) -> bool {
    let html = form.page.html();
    html.split(&format!(" name=\"{name}\"")).skip(1).any(|rest| rest.split('>').next().unwrap().contains(" required"))
}

#[test]
#[ignore = "long: needs fonts"]
fn forms_name_their_purpose_ask_nothing_known_and_presume_no_consent() {
    on_both(|town| {
        // Finding the forms takes longer than the checks, so they share it.
        let (ways, forms) = everything(town);
        assert_no_form_asks_for_what_the_program_knows(&forms);
        assert_gateway_forms_and_private_downloads_name_their_purpose(town, &ways, &forms);
        assert_every_preset_choice_is_explained(&forms);
        // Last, because they send the forms.
        assert_no_form_presumes_or_demands_a_consent(town, &forms);
        assert_no_untouched_form_names_or_binds_anybody(town, &forms);
    });
}

fn assert_every_preset_choice_is_explained(forms: &[(&str, Form)]) {
    let mut found = BTreeSet::new();
    for (route, form) in forms {
        let preset =
            |name: &&str| form.values(name).len() > 1 && form.value(name).is_some_and(|value| !value.is_empty());
        // A row's field ends in the row's number or id.
        let stem = |name: &str| name.split(['-', '.']).next().unwrap().trim_end_matches(char::is_numeric).to_owned();
        found.extend(form.picked().into_iter().filter(preset).map(|name| format!("{route} {}", stem(name))));
    }
    explained("preset", &found);
}

/// Sends each form as somebody in a hurry does: with words where it demands them, and every choice as it came.
fn assert_no_untouched_form_names_or_binds_anybody(town: &Town, forms: &[(&str, Form)]) {
    let counts = || {
        [
            "SELECT COUNT(*) FROM consent WHERE county_id = $1",
            "SELECT COUNT(*) FROM need WHERE county_id = $1 AND (resident_id IS NOT NULL OR name IS NOT NULL)",
            "SELECT COUNT(*) FROM due WHERE county_id = $1 AND opinion IS NOT NULL",
            "SELECT COUNT(*) FROM motion_count WHERE county_id = $1",
        ]
        .map(|sql| town.read(move |tx| tx.fetch_number(sql, &[])))
    };
    let (mut found, mut accepted) = (BTreeSet::new(), 0);
    for (route, form) in forms.iter().filter(|(route, _)| !["/sign-out", "/demo/days"].contains(route)) {
        let wanted =
            |name: &&str| form.value(name) == Some("") && (required(form, name) || ["what", "text"].contains(name));
        let filled =
            form.typed().into_iter().filter(wanted).fold(form.clone(), |form, name| form.set(name, "沟要清一清"));
        let before = counts();
        accepted += usize::from(crate::nonsense::send(town, &filled).status.is_redirection());
        if counts().iter().zip(before).any(|(after, before)| *after > before) {
            found.insert((*route).to_owned());
        }
    }
    assert!(accepted > 50, "only {accepted} forms were accepted");
    explained("binds_untouched", &found);
}

fn assert_no_form_asks_for_what_the_program_knows(forms: &[(&str, Form)]) {
    let (known, mut found) = (listed("often_known"), BTreeSet::new());
    for (route, form) in forms.iter().filter(|(_, form)| !form.visitor().csrf().is_empty()) {
        let empty = form.typed().into_iter().filter(|name| known.contains(*name) && form.value(name) == Some(""));
        let no_choice =
            form.picked().into_iter().filter(|name| form.values(name).len() == 1 && form.value(name).is_none());
        found.extend(empty.chain(no_choice).map(|name| format!("{route} {name}")));
    }
    explained("not_known_here", &found);
}

fn assert_gateway_forms_and_private_downloads_name_their_purpose(town: &Town, ways: &[Way], forms: &[(&str, Form)]) {
    let mut found = BTreeSet::new();
    for (route, form) in forms {
        let reaches = form.asks().iter().any(|name| name.contains("phone") || name.contains("remind"));
        let text = form.page.text();
        if reaches && !(text.contains("短信服务商") && text.contains("只用来")) {
            found.insert((*route).to_owned());
        }
    }
    let opened = ways.iter().filter(|way| way.get).map(|way| way.who.get(&way.path));
    let mut pages: Vec<Page> =
        opened.map(|page| if page.status.is_redirection() { page.follow() } else { page }).collect();
    pages.extend(forms.iter().map(|(_, form)| Page::clone(&form.page)));
    pages.push(ways.iter().find(|way| way.route == "/record/export").unwrap().who.get("/record"));
    let (mut seen, mut downloads) = (BTreeSet::new(), 0);
    for page in pages.iter().filter(|page| !page.visitor.csrf().is_empty() && page.bytes.starts_with(b"<!doctype")) {
        // A PDF or a Word file is the page itself on paper.
        let own = |link: &String| {
            link.starts_with('/') && !link.starts_with("/set?") && !link.contains("as=pdf") && !link.contains("as=docx")
        };
        for link in page.links("").into_iter().filter(own).filter(|link| seen.insert(link.clone())) {
            let saved =
                page.visitor.get(&link).header("content-disposition").is_some_and(|how| how.starts_with("attachment"));
            if saved && !town.visitor().get(&link).status.is_success() {
                downloads += 1;
                if !page.text().contains("下载的用途") {
                    found.insert(format!("{} {link}", page.path));
                }
            }
        }
    }
    explained("without_purpose", &found);
    assert!(downloads >= 15, "{downloads} private downloads");
}

fn assert_no_form_presumes_or_demands_a_consent(town: &Town, forms: &[(&str, Form)]) {
    let mut found = BTreeSet::new();
    for (route, form) in forms.iter().filter(|(_, form)| !form.boxes().is_empty()) {
        let declined = form.boxes().into_iter().fold(form.clone(), |form, (name, value)| form.untick(name, value));
        let answer = declined.in_second_tab(town).send().html();
        for (name, _) in form.boxes() {
            if form.value(name).is_some() || required(form, name) || answer.contains(&format!("-{name}-e\"")) {
                found.insert(format!("{route} {name}"));
            }
        }
    }
    explained("ticked_or_demanded", &found);
}

#[test]
fn a_resident_who_withdraws_every_consent_is_answered_and_left_in_peace() {
    on_both(|town| {
        let own = town.resident(town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "葛长山"));
        // The form knows his number, and keeps it only if he asks for a message or a call.
        let form = |what: &str| crate::need::filled(&own, what, "村口");
        let row = |sent: &Page| crate::need::row(town, crate::need::code_of(sent));
        assert_eq!(row(&form("井盖松了").send()).phone, None);
        let sent = form("路灯不亮").set("reply", "sms").tick("show_surname", "1").send().is(303);
        assert!(row(&sent).phone.is_some());
        for _ in 0..2 {
            let withdraw = own.get("/mine/data").form("/mine/consent");
            withdraw.clone().press("consent", withdraw.values("consent")[0]).is(303);
        }
        let who = committee(town);
        crate::need_work::promise_work(&who, &row(&sent), "路灯不亮", "路灯不亮", "明天换。").is(303);
        let slip = sent.follow().ok().says("明天换");
        assert_eq!(town.messages(), []);
        for page in [slip, own.get("/mine").ok(), own.get("/mine/data").ok()] {
            // The box on the slip takes her matter out of public view, and is no consent.
            let asks = |form: &Form| form.boxes().iter().any(|(name, _)| *name != "own_affair");
            assert!(!page.forms().iter().any(asks), "{} asks again", page.path);
        }
        assert_eq!(form("水沟堵了").value("show_surname"), None);
    });
}

#[test]
fn a_resident_who_declines_public_thanks_is_not_asked_again() {
    on_both(|town| {
        let number = town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35).number;
        crate::survey::waive(town, &number, "share", &["acceptance", "account"]);
        let id = town.villager(town.hamlet, town.household(town.hamlet, "南巷9号"), "柳春生");
        let (own, at) = (town.resident(id), format!("/m/{number}/honour"));
        let ask = || committee(town).get(&at).form(&at).set("name", "柳春生").set("words", "帮着抬石头").send();
        let pauses = || town.read(|tx| tx.fetch_number("SELECT COUNT(*) FROM honour_pause WHERE county_id = $1", &[]));
        ask().is(303);
        own.get("/mine/honours").form_ending("/remove").send().is(303);
        ask().is(422).says("不能再问");
        own.get("/mine/data").says("不再问您");
        own.get("/mine/honours").hides("抬石头").form("/mine/honours/allow").send().is(303);
        // A no that he tells the committee counts the same.
        ask().follow().form_ending("/remove").send().is(303);
        let last = town.today().plus_days(365);
        town.at(&last.to_string());
        ask().is(422);
        town.at(&last.plus_days(1).to_string());
        Worker::new(town.app.clone()).delete_expired_rows_and_files().unwrap();
        assert_eq!(pauses(), 0);
        ask().follow().form_ending("/remove").send().is(303);
        town.resident(id).get("/mine/erase").form("/mine/erase").set("what", "all").tick("sure", "1").send().is(303);
        assert_eq!(pauses(), 0);
    });
}

#[test]
#[ignore = "long: needs fonts"]
fn left_alone_for_years_the_program_decides_nothing_about_a_person() {
    on_both(|town| {
        everything(town);
        town.seal();
        let head = town.read(|tx| tx.fetch_number("SELECT seq FROM entry_head WHERE county_id = $1", &[]));
        let waiting = || {
            [
                "SELECT COUNT(*) FROM account WHERE county_id = $1 AND state = 'waiting'",
                "SELECT COUNT(*) FROM name_request WHERE county_id = $1",
                "SELECT COUNT(*) FROM need WHERE county_id = $1 AND state IN ('raised', 'sorted')",
                "SELECT COUNT(*) FROM objection WHERE county_id = $1 AND state = 'waiting'",
                "SELECT COUNT(*) FROM claim WHERE county_id = $1 AND state = 'claimed'",
            ]
            .map(|sql| town.read(move |tx| tx.fetch_number(sql, &[])))
        };
        let before = waiting();
        assert!(!before.contains(&0), "{before:?}");
        let (worker, mut last) = (Worker::new(town.app.clone()), PeriodicWorkLastRunTimes::default());
        for days in [1, 10, 30, 90, 365, 730] {
            town.wait_minutes(days * 24 * 60);
            worker.seal_entries_and_run_periodic_work(&mut last).unwrap();
            worker.run_due_jobs(&wugong::messages::FileTransport::new(&town.data)).unwrap();
        }
        assert_eq!(waiting(), before, "every request still waits for a person");
        // No row changed without an entry, so the entries are everything that the program did.
        assert_eq!(town.verify().problems, []);
        let sql = "SELECT DISTINCT noun || ' ' || verb FROM entry WHERE county_id = $1 AND seq > $2
                   UNION SELECT noun || ' ' || verb FROM attic_entry WHERE county_id = $1 AND seq > $2";
        let did: Vec<(String,)> = town.read(move |tx| tx.fetch_all(sql, store::args![head]));
        explained("done_by_the_program", &did.into_iter().map(|(step,)| step).collect());
    });
}
