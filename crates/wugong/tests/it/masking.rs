//! A resident's numbers are stored masked or encrypted, and what she erases is not sent afterwards.

use crate::harm_quiet_hours::sent_at;
use crate::need::{code_of, filled, row};
use crate::need_work::page_of;
use crate::page::Visitor;
use crate::program::Place;
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::intake::need::Need;
use civic::record::AuditVerb;
use std::io::{Cursor, Read};
use std::path::Path;
use wugong::messages::FileTransport;
use wugong::work::Worker;

pub const IDENTITY: &str = "11010519491231002X";
pub const STARS: &str = "******************";
const PHONE: &str = "13900004417";
const NOTICE: &str = "wording-number-masked";

fn sign_in(town: &Town, name: &str, phone: &str) -> Visitor {
    let resident = town.villager(town.hamlet, town.household(town.hamlet, name), name);
    town.session(town.phone(phone, &[resident]), Some(resident))
}

/// Raises a need, and has it answered by a text message.
fn get_answered(town: &Town, raiser: &Visitor, words: &str, phone: &str) -> Need {
    let sent = filled(raiser, words, "村口").set("reply", "sms").set("phone", phone).send().is(303);
    let need = row(town, code_of(&sent));

    crate::need_work::promise_work(&committee(town), &need, "村口的路灯", "灯坏了。", "明天换。").is(303);
    need
}

fn unpack(file: &[u8]) -> Vec<Vec<u8>> {
    let Ok(mut archive) = zip::ZipArchive::new(Cursor::new(file)) else { return vec![file.to_vec()] };

    let read_entry = |at| {
        let mut content = Vec::new();
        archive.by_index(at).unwrap().read_to_end(&mut content).unwrap();
        unpack(&content)
    };
    (0..zip::ZipArchive::new(Cursor::new(file)).unwrap().len()).flat_map(read_entry).collect()
}

/// Looks into archives too.
pub fn holds(file: &[u8], mark: &str) -> bool {
    unpack(file).iter().any(|content| String::from_utf8_lossy(content).contains(mark))
}

fn list_leaks(path: &Path, marks: &[&str]) -> Vec<String> {
    if path.is_dir() {
        return std::fs::read_dir(path).unwrap().flat_map(|entry| list_leaks(&entry.unwrap().path(), marks)).collect();
    }

    let file = std::fs::read(path).unwrap_or_default();
    marks.iter().filter(|mark| holds(&file, mark)).map(|mark| format!("{mark} in {}", path.display())).collect()
}

#[test]
fn an_identity_number_is_masked_before_it_is_stored_and_the_page_says_so() {
    on_both(|town| {
        let sent = filled(&town.visitor(), &format!("我的低保没到账，身份证{IDENTITY}"), "村口").send().is(303);
        sent.follow().ok().shows(NOTICE);
        assert_eq!(row(town, code_of(&sent)).what.unwrap(), format!("我的低保没到账，身份证{STARS}"));

        // A refused form, another field, and another way to write it.
        filled(&town.visitor(), "", "110105 19491231 002x").send().is(422).shows(NOTICE).hides("19491231");

        let notice = crate::harm_pillory::notice(&committee(town), "失物招领", &format!("捡到证件{IDENTITY}。"));
        notice.send().is(303).follow().ok().shows(NOTICE).says(STARS);
        assert_eq!(town.tables_with(IDENTITY), [""; 0]);

        // Its check character is wrong.
        let sent = filled(&town.visitor(), "电表号110105194912310021不走字", "村口").send().is(303);
        sent.follow().ok().omits(NOTICE);
        assert!(row(town, code_of(&sent)).what.unwrap().contains("110105194912310021"));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_number_that_an_earlier_release_stored_is_masked_when_shown() {
    on_both(|town| {
        let need = row(town, code_of(&filled(&town.visitor(), "低保没到账", "村口").send()));
        let stored = Need { what: Some(format!("低保没到账，{IDENTITY}")), ..need.clone() };
        town.deed(move |deed| deed.update(&stored, AuditVerb::Change));

        for page in [committee(town).get("/needs"), page_of(&committee(town), &need)] {
            assert!(!page.ok().says(STARS).html().contains(IDENTITY));
        }

        town.public_matter(town.village, &format!("补办{IDENTITY}"));
        for format in ["", "?as=csv", "?as=xlsx"] {
            let list = committee(town).get(&format!("/p/429990101201/matters{format}")).ok();
            assert!(holds(&list.bytes, STARS) && !holds(&list.bytes, IDENTITY), "{format}");
        }

        assert!(row(town, need.code).what.unwrap().contains(IDENTITY));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_reference_that_looks_like_an_identity_number_is_left_alone() {
    on_both(|town| {
        let keeper = committee(town);
        let opening = keeper.get("/p/429990101201/cashbook").ok().form_ending("/cashbook").set("body", "committee");
        let opened = opening.set("name", "农商银行").set("digits", "6688").set("amount", "100").send().is(303);

        let income = keeper.get(&format!("{}/enter?kind=in", opened.location())).ok().form_ending("/enter");
        let income = income.set("words", "门面租金").set("reference", IDENTITY);
        assert_eq!(income.send().is(422).form_ending("/enter").value("reference"), Some(IDENTITY));

        let booked = income.set("amount", "1200").send().is(303);
        keeper.get(booked.location()).ok().says(IDENTITY).omits(NOTICE);
    });
}

#[test]
fn an_erasure_deletes_the_messages_that_wait_for_the_morning() {
    on_both(|town| {
        town.at("2026-04-12 22:00");
        let resident = sign_in(town, "葛长山", PHONE);
        get_answered(town, &resident, "路灯不亮", PHONE);
        get_answered(town, &resident, "井盖松了", "13900004418");
        let neighbours = get_answered(town, &town.visitor(), "树倒了", "13900004420");
        assert_eq!(town.messages().len(), 3);

        resident.get("/mine/erase").form("/mine/erase").set("what", "all").tick("sure", "1").send().is(303);

        let sent = sent_at(town, "2026-04-13 8:00");
        assert!(matches!(&sent[..], [text] if text.contains(&neighbours.code.to_digit_string())), "{sent:?}");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn closing_an_account_deletes_what_waits_for_its_phone() {
    on_both(|town| {
        town.at("2026-04-12 22:00");
        let resident = sign_in(town, "葛长山", PHONE);
        get_answered(town, &resident, "路灯不亮", PHONE);
        assert_eq!(town.messages().len(), 1);

        resident.get("/mine/erase").form("/mine/erase").set("what", "account").tick("sure", "1").send().is(303);
        assert_eq!(sent_at(town, "2026-04-13 8:00"), [""; 0]);
    });
}

#[test]
fn no_file_holds_a_residents_numbers_in_clear_while_her_need_is_handled() {
    let town = Town::on_sqlite();
    let resident = sign_in(&town, "葛长山", PHONE);
    let words = format!("{PHONE}找我，路灯不亮，身份证{IDENTITY}");
    let need = get_answered(&town, &resident, &words, PHONE);
    let code = need.code.to_digit_string();
    crate::announcement::ask(
        &resident,
        crate::harm_pillory::notice(&committee(&town), "周六清沟", "带上铁锹。").send().is(303).location(),
        &format!("我的身份证是{IDENTITY}，能报名吗"),
    );

    for day in ["2026-04-13 9:00", "2026-04-27 9:00"] {
        town.at(day);
        let worker = Worker::new(town.app.clone());
        worker.send_follow_up_questions().unwrap();
        worker.run_due_jobs(&FileTransport::new(&town.data)).unwrap();
    }
    town.seal();

    assert!(town.data.join(FileTransport::MESSAGES_FILE_NAME).exists());
    assert_ne!(list_leaks(&town.data, &["村口的路灯"]), [""; 0], "the search reads the database");
    assert_eq!(list_leaks(&town.data, &[PHONE, IDENTITY, &code, &need.code.to_string()]), [""; 0]);
}

#[test]
#[ignore = "ci: starts the program"]
fn no_file_of_a_default_data_folder_holds_a_residents_numbers_in_clear() {
    let place = Place::new();
    place.county();
    let server = place.serve(&["serve"]);

    let form = form_urlencoded::Serializer::new(String::new())
        .extend_pairs([("form", "01900000-0000-4000-8000-000000000001"), ("at", "429990101201")])
        .extend_pairs([("concern", "ordinary"), ("where", "村口"), ("reply", "phone"), ("phone", PHONE)])
        .append_pair("what", &format!("{PHONE}找我，低保没到账，身份证{IDENTITY}"))
        .finish();
    let sent = crate::operation::ask(&server.address, "POST", "/need", &[], &form);
    assert_eq!(sent.status, 303, "{}", sent.body);

    let code = regex::Regex::new(r"/s/(\d+)").unwrap().captures(&sent.head).unwrap()[1].to_owned();
    assert_eq!(server.get(&format!("/s/{code}")).0, 200);
    assert_eq!(server.post("/sign-in/phone", &format!("phone={PHONE}")).0, 200);
    assert_eq!(place.run(&["backup", &place.file("data/backup.zip")]).code, 0);

    // The write-ahead log goes when the server ends.
    let marks = [PHONE, IDENTITY, &code];
    assert_ne!(list_leaks(&place.0, &["竹溪村"]), [""; 0], "the search reads the database");
    assert_eq!(list_leaks(&place.0, &marks), [""; 0]);

    server.signal("-TERM");
    let (_, log) = server.ended();
    assert_eq!(list_leaks(&place.0, &marks), [""; 0]);
    assert!(marks.iter().all(|mark| !log.contains(mark)), "{log}");
}
