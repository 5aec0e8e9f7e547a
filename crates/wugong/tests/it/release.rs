//! Files that released commits wrote still open and verify, and their public links still answer.
//!
//! `release-0124/`, of `673d950`, holds one invented county with a sample of every noun: its backup, and in `published.zip` a dossier, the exported record,
//! the certificates of a vote and of a panel, and a list of links. A vote, a survey and a conversation there ended with too few answers.
//! `data.tar.xz` is the data folder of that county, for `x.d/package-test`.

use crate::crawl::Seen;
use crate::harm_time::{TIMES, UNNAMED, none_shows};
use crate::program::Place;
use crate::public_log::ends;
use crate::town::Town;
use civic::people::standing::StaffRole;
use civic::time::{Day, Timestamp};
use count::command::Command;
use count::said::Lang;
use std::io::Read;
use wugong::city_report::{SumReports, write_city_report};

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/release-0124");

fn published(name: &str) -> Vec<u8> {
    let mut zip = zip::ZipArchive::new(std::fs::File::open(format!("{FOLDER}/published.zip")).unwrap()).unwrap();
    let mut bytes = Vec::new();
    zip.by_name(name).unwrap().read_to_end(&mut bytes).unwrap();
    bytes
}

#[track_caller]
fn runs(place: &Place, args: &[&str]) {
    let ended = place.run(args);
    assert_eq!(ended.code, 0, "{args:?}: {ended:?}");
}

#[test]
#[ignore = "ci: starts the program"]
fn the_dossier_the_record_and_the_certificates_of_the_release_verify() {
    let place = Place::new();
    let [dossier, record] = ["dossier.zip", "record.jsonl"].map(|name| {
        std::fs::write(place.file(name), published(name)).unwrap();
        place.file(name)
    });
    runs(&place, &["verify", &record]);
    runs(&place, &["verify", &dossier, "--record", &record]);
    let vote = Command::typed(["verify", "result.json", "ballots.pb"]);
    let panel = Command::typed(["verify", "book.json", "categories.csv", "respondents.csv"]);
    for command in [vote, panel] {
        let ended = command.unwrap().run(Lang::En, &|name: &str| Ok(published(name)));
        assert_eq!(ended.code, 0, "{}{}", ended.out, ended.err);
    }
}

#[test]
#[ignore = "ci: starts the program"]
fn a_backup_of_the_release_is_restored_without_what_must_not_lie_there() {
    crate::trouble::on_empty("release", |engine, place, url| {
        runs(place, &["restore", &format!("{FOLDER}/backup.zip"), "--database", url]);
        runs(place, &["verify", "--database", url]);
        let db = store::Db::open(&store::DbOptions { url: url.to_owned(), threads: 1 }).unwrap();
        let county = db.run_on_shared_tables_blocking(false, store::people::county::list_all).unwrap().remove(0).id;
        let times: Vec<(Timestamp,)> = db.read_blocking(county, |tx| tx.fetch_all(TIMES, &[])).unwrap();
        assert!(!times.is_empty() && times.iter().all(|(at,)| *at == at.floor_to_hour()), "{engine}: {times:?}");
        let matched =
            "SELECT COUNT(*) FROM matter m JOIN objection o ON o.recorded_at = m.moved_at WHERE m.county_id = $1";
        assert_eq!(db.read_blocking(county, move |tx| tx.fetch_number(matched, &[])), Ok(0), "{engine}");

        let server = place.serve(&["serve", "--no-worker", "--database", url]);
        let sql = "SELECT number FROM matter WHERE county_id = $1 AND number IS NOT NULL";
        let numbers: Vec<(String,)> = db.read_blocking(county, move |tx| tx.fetch_all(sql, &[])).unwrap();
        let matters = numbers.iter().flat_map(|(n,)| {
            [format!("/m/{n}"), format!("/m/{n}?all=1"), format!("/m/{n}/feed.atom"), format!("/api/v1/matters/{n}")]
        });
        let links = String::from_utf8(published("links.txt")).unwrap();
        let open = |path: String| {
            let (status, body) = server.get(&path);
            assert_eq!(status, 200, "{engine}: {path}");
            Seen { route: "", path, body }
        };
        let seen: Vec<Seen> = links.lines().map(str::to_owned).chain(matters).map(open).collect();
        // The ids of these old rows hold the millisecond.
        let unnamed: Vec<(uuid::Uuid,)> = db.read_blocking(county, |tx| tx.fetch_all(UNNAMED, &[])).unwrap();
        none_shows(&seen, &unnamed.into_iter().map(|(id,)| id).collect::<Vec<_>>());
    });
}

/// `schema-0447.zip` is the same county, migrated to schema 0447 and saved there.
#[test]
#[ignore = "ci: starts the program"]
fn a_backup_of_schema_0447_is_restored_and_verifies() {
    crate::trouble::on_empty("schema_0447", |_, place, url| {
        runs(place, &["restore", concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/schema-0447.zip"), "--database", url]);
        runs(place, &["verify", "--database", url]);
        assert_eq!(crate::encryption::find_in_dump(url, crate::encryption::PRIVATE), [""; 0]);
    });
}

/// Commit `4bc8a7e9` wrote `release-0447.zip`: a night and an export of a small county with one complaint.
#[test]
#[ignore = "ci: starts the program"]
fn a_released_night_is_encrypted_as_it_is_restored_and_its_slip_survives_a_move() {
    crate::trouble::on_empty("night_0447", |_, place, url| {
        zip::ZipArchive::new(std::fs::File::open("tests/it/release-0447.zip").unwrap())
            .unwrap()
            .extract(&place.0)
            .unwrap();
        runs(place, &["verify", &place.file("record.jsonl")]);
        runs(place, &["restore", &place.file("backups/nights/wugong-2026-12-29-220045Z.night"), "--database", url]);
        assert_eq!(
            crate::encryption::find_in_dump(url, &format!("{}|侄子|880545081512", crate::encryption::PRIVATE)),
            [""; 0]
        );
        runs(place, &["county", "backup", &place.file("county.zip"), "--database", url]);
        let elsewhere = Place::new();
        runs(&elsewhere, &["county", "move-in", &place.file("county.zip")]);
        for (place, url) in [(place, url), (&elsewhere, &elsewhere.file("data/wugong.db"))] {
            runs(place, &["verify", "--database", url]);
            assert_eq!(place.serve(&["serve", "--no-worker", "--database", url]).get("/s/880545081512").0, 200);
        }
    });
}

/// `schema-0466.zip` is the county of `release-0007.zip` with its private columns encrypted. Every later migration meets it.
#[test]
#[ignore = "ci: starts the program"]
fn an_encrypted_county_of_an_older_schema_is_restored_moved_in_and_migrated() {
    const ARCHIVE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/schema-0466.zip");
    let other = Place::new();
    runs(&other, &["county", "move-in", ARCHIVE]);
    let file = rusqlite::Connection::open(other.file("data/wugong.db")).unwrap();
    let county: uuid::Uuid = file.query_row("SELECT id FROM county", [], |row| row.get(0)).unwrap();
    let leftover = other.0.join(format!("data/county-{county}.restoring"));
    std::fs::create_dir(&leftover).unwrap();
    runs(&other, &["county", "resume"]);
    assert!(!leftover.exists(), "a killed restore's copy is deleted");
    // Without this row the county looks like a release's, which would take any secret.
    file.execute("DELETE FROM key_check", []).unwrap();
    std::fs::write(other.file("wrong"), [1; 32]).unwrap();
    crate::public_log::ends(other.run(&["migrate", "--secret-file", &other.file("wrong")]), 0, "different secrets");
    assert_eq!(
        file.query_row("SELECT COUNT(*) FROM key_check", [], |row| row.get(0)),
        Ok(0),
        "neither secret binds the database"
    );
    crate::trouble::on_empty("encrypted", |_, place, url| {
        runs(place, &["restore", ARCHIVE, "--database", url]);
        let db = store::Db::open(&store::DbOptions { url: url.to_owned(), threads: 1 }).unwrap();
        // This is how a migration asks for new tasks.
        db.run_on_shared_tables_blocking(true, |tx| {
            tx.execute("INSERT INTO wait_unfilled (county_id) SELECT id FROM county", &[])
        })
        .unwrap();
        crate::public_log::ends(Place::new().run(&["migrate", "--database", url]), 1, "nothing was changed");

        let logs = ["data/messages.log", "data/other.log"].map(|name| place.0.join(name));
        logs.iter().for_each(|log| std::fs::write(log, r#"{"to":"13900001234"}"#).unwrap());
        crate::public_log::ends(place.run(&["migrate", "--database", url]), 0, "brought up to date");
        assert_eq!(logs.map(|log| log.exists()), [false, true]);
        runs(place, &["verify", "--database", url]);
    });
}

/// Commit `820bc91e` wrote these files from the county of `release-0124`. The archive and `night-2.zip` hold packed facts.
/// `beside.zip` has the county's keys, a proof file, a receipt, and a witness's policy, leaves and data folder.
const RELEASE_0468: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/release-0468");

fn unpack_0468(name: &str) -> Place {
    let place = Place::new();
    let file = std::fs::File::open(format!("{RELEASE_0468}/{name}")).unwrap();
    zip::ZipArchive::new(file).unwrap().extract(&place.0).unwrap();
    place
}

#[test]
#[ignore = "ci: starts the program"]
fn the_encrypted_archive_and_nights_of_820bc91e_are_restored_and_match_the_witness() {
    let folders = ["night-2.zip", "night-3.zip"].map(unpack_0468);
    let nights = folders.iter().map(|folder| {
        let night = std::fs::read_dir(folder.file("backups/nights")).unwrap().next().unwrap();
        night.unwrap().path().display().to_string()
    });

    for backup in nights.chain([format!("{RELEASE_0468}/archive.zip.age")]) {
        crate::trouble::on_empty("release_0468", |_, place, url| {
            let beside = unpack_0468("beside.zip");
            let [keys, policy, leaves] = ["keys", "policy.txt", "leaves.txt"].map(|name| beside.file(name));
            let run = |args: &[&str]| place.run(&[args, &["--database", url, "--keys", &keys]].concat());

            ends(run(&["restore", &backup]), 0, "The backup is restored");
            ends(run(&["verify", "--trust", &policy, "--leaves", &leaves]), 0, "Nothing was changed");
            ends(run(&["log", "status"]), 0, "key wugong/429990/f9059095+dcc93cdb+");
        });
    }
}

#[test]
#[ignore = "ci: starts the program"]
fn the_proof_and_the_receipt_of_820bc91e_verify_and_its_witness_goes_on() {
    let city = unpack_0468("beside.zip");
    let read = |name: &str| std::fs::read_to_string(city.file(name)).unwrap();
    let [proof, policy] = ["proof.json", "policy.txt"].map(|name| city.file(name));

    ends(city.run(&["verify", &proof, "--trust", &policy]), 0, "The proof holds");
    runs(&city, &["verify", read("receipt.txt").trim(), "--trust", &policy, "--proof", &proof]);

    std::fs::write(&proof, read("proof.json").replace("180米", "190米")).unwrap();
    assert_eq!(city.run(&["verify", &proof, "--trust", &policy]).code, 3);

    let witness = city.serve(&["serve", "--migrate", "--no-worker"]);
    assert_eq!(witness.get("/witness/policy"), (200, read("policy.txt")));
    assert_eq!(witness.get("/witness/leaves?origin=wugong/429990/f9059095"), (200, read("leaves.txt")));
}

/// Commit `06a37b19` wrote these files from one village on 2 October 2026. `slips.txt` has the code of each need.
/// The logins are `officer`, `township`, `clerk`, `chair` and `supervisor`.
/// After the backup, a need was withdrawn and the chair changed her password. Only `erased.log` knows that.
fn locate_0475(name: &str) -> String {
    format!("{}/tests/it/release-0475/{name}", env!("CARGO_MANIFEST_DIR"))
}

/// What each need's slip must go on saying.
const SLIPS_0475: [(&str, &str); 17] = [
    ("raised", "晒场边的护栏松了"),
    ("withdrawn", "已撤回"),
    ("withdrawn-later", "已撤回"),
    ("sorted", "村道要加宽"),
    ("affair", "带上材料到村委会填表"),
    ("advice", "也可以到村委会交"),
    ("promised", "明天来掏"),
    ("kept", "办好了"),
    ("at-the-door", "已经挪走了"),
    ("refused", "村里没有这笔钱"),
    ("government", "已经转给电信所"),
    ("mediation", "镇司法所"),
    ("legal-channel", "镇纪委"),
    ("complaint", "官桥镇"),
    ("job", "办好了"),
    ("merged", "塘边修台阶"),
    ("danger", "还没修好"),
];

#[test]
#[ignore = "ci: starts the program"]
fn the_backup_of_06a37b19_is_restored_with_its_log_and_its_slips_and_links_answer() {
    let slips = std::fs::read_to_string(locate_0475("slips.txt")).unwrap();
    let codes: std::collections::BTreeMap<_, _> = slips.lines().filter_map(|line| line.split_once(' ')).collect();
    let links = std::fs::read_to_string(locate_0475("links.txt")).unwrap();

    crate::trouble::on_empty("release_0475", |engine, place, url| {
        let restore =
            ["restore", &locate_0475("backup.zip"), "--erased", &locate_0475("erased.log"), "--database", url];
        let said = ends(place.run(&restore), 0, "The backup is restored");
        assert!(!said.contains("erase-again"), "{engine}: the log is whole: {said}");
        ends(place.run(&["verify", "--database", url]), 0, "Nothing was changed");

        let db = store::Db::open(&store::DbOptions { url: url.to_owned(), threads: 1 }).unwrap();
        let county = installation::select_county(&db, None).unwrap().id;
        let sql = "SELECT login FROM account WHERE county_id = $1 AND password IS NULL";
        let locked_out: Vec<(String,)> = db.read_blocking(county, move |tx| tx.fetch_all(sql, &[])).unwrap();
        assert_eq!(locked_out, [("chair".to_owned(),)], "{engine}");

        let server = place.serve(&["serve", "--no-worker", "--database", url]);
        let expect = |path: &str, words: &str| {
            let (status, body) = server.get(path);
            assert!(status == 200 && body.contains(words), "{engine}: {path} ({status}) lacks {words}: {body}");
        };
        for (need, words) in SLIPS_0475 {
            expect(&format!("/s/{}", codes[need]), words);
        }
        for (link, words) in links.lines().filter_map(|line| line.split_once(' ')) {
            expect(link, words);
        }
        drop(server);

        // The worker gives stored answers' promises their titles. The posted disclosure stays as it was.
        let server = place.serve(&["serve", "--database", url]);
        let sql = "SELECT COUNT(*) FROM promise p JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
            WHERE p.county_id = $1 AND p.source = 'answer' AND p.what <> m.title";
        let has_replies = || db.read_blocking(county, move |tx| tx.fetch_number(sql, &[])).unwrap() > 0;
        for _ in (0..300).take_while(|_| has_replies()) {
            std::thread::sleep(std::time::Duration::from_millis(100));
        }
        assert!(!has_replies(), "{engine}");
        for (link, words) in links.lines().filter_map(|line| line.split_once(' ')) {
            assert!(server.get(link).1.contains(words), "{engine}: {link}");
        }
        drop(server);
        ends(place.run(&["verify", "--database", url]), 0, "Nothing was changed");
    });
}

#[test]
fn the_report_of_06a37b19_is_summed_from_its_json_and_from_its_table() {
    let place = Place::new();
    let sum = |name: &str| {
        let command = SumReports {
            name: "江城市".to_owned(),
            out: place.0.join(format!("{name}.docx")),
            files: vec![locate_0475(name).into()],
            lang: "zh-CN".to_owned(),
        };
        write_city_report(&command, Day::new(2027, 1, 4).unwrap()).unwrap();
        crate::annual_report::read_word(&std::fs::read(&command.out).unwrap())
    };

    let word = sum("report.json");
    assert!(word.contains("公开事项10件") && word.contains("屋场会1次"), "{word}");
    assert_eq!(sum("report.xlsx"), word);
}

#[test]
fn the_programme_table_of_06a37b19_gives_the_following_programme_on_sqlite() {
    let town = Town::on_sqlite();
    town.at("2027-01-10 9:00");
    let table = std::fs::read(locate_0475("programme.xlsx")).unwrap();

    let form = town.staff(StaffRole::County, town.root).get("/programmes/import").ok().form("/programmes/import");
    let draft = form.upload("file", "programme.xlsx", "application/zip", &table).send().ok().form("/programmes/new");
    draft.send().is(303).follow().ok().says("同心行动").says("开展大调研").says("常开屋场会").shows("task-standing");
}

/// Commit `9f6e041d` wrote these files from one village whose book is on paper. November 2026 is checked.
/// In `backup.zip` December is tied. The township then confirmed it, which only the five-minute copy in `copy.zip` knows.
fn locate_0492(name: &str) -> String {
    format!("{}/tests/it/release-0492/{name}", env!("CARGO_MANIFEST_DIR"))
}

const NOVEMBER_0492: &str = "/month-ends/515b0000-0000-802b-9928-16fd4e53b61d";
const DECEMBER_0492: &str = "/month-ends/515b0000-0000-8046-af51-58f3455d65b6";

#[test]
#[ignore = "ci: starts the program"]
fn the_backup_and_the_copy_of_9f6e041d_are_restored_with_their_book_on_paper() {
    let folder = Place::new();
    zip::ZipArchive::new(std::fs::File::open(locate_0492("copy.zip")).unwrap()).unwrap().extract(&folder.0).unwrap();
    let key = folder.file("keys/backup.key");

    for (backup, closed_count) in [(locate_0492("backup.zip"), 1), (folder.file("backups"), 2)] {
        crate::trouble::on_empty("release_0492", |engine, place, url| {
            runs(place, &["restore", &backup, "--backup-key-file", &key, "--database", url]);
            ends(place.run(&["verify", "--database", url]), 0, "Nothing was changed");

            let db = store::Db::open(&store::DbOptions { url: url.to_owned(), threads: 1 }).unwrap();
            let county = installation::select_county(&db, None).unwrap().id;
            let sql = "SELECT COUNT(*) FROM month_end WHERE county_id = $1 AND closed_on IS NOT NULL";
            assert_eq!(db.read_blocking(county, move |tx| tx.fetch_number(sql, &[])), Ok(closed_count), "{engine}");

            let server = place.serve(&["serve", "--no-worker", "--database", url]);
            let (status, sheet) = server.get(&format!("{NOVEMBER_0492}/sheet"));
            assert!(status == 200 && sheet.contains("水渠维修") && sheet.contains("52,340"), "{engine}: {sheet}");
        });
    }
}

#[test]
#[ignore = "ci: starts the program"]
fn a_month_that_9f6e041d_left_open_keeps_its_ties_and_is_asked_about_its_red_ink() {
    let place = Place::new();
    runs(&place, &["restore", &locate_0492("backup.zip")]);

    let file = rusqlite::Connection::open(place.file("data/wugong.db")).unwrap();
    let find_id = |sql: &str| file.query_row(sql, [], |row| row.get::<_, uuid::Uuid>(0)).unwrap();
    let places = ["000000", "101000", "101201", "101201-H01", "101201-H02", "101202"]
        .map(|code| find_id(&format!("SELECT id FROM place WHERE code = '429990{code}'")).into());

    let town = Town::restore(place.0.join("data"), find_id("SELECT id FROM county").into(), places, false);
    town.at("2027-01-10 9:00");
    let totals = town.staff(StaffRole::Township, town.township).get(DECEMBER_0492).form_ending("/totals");
    totals.set("went", "930").set("closing", "51410").send().is(303).follow().shows("agency-partly-tied");

    let ties = town.staff(StaffRole::Committee, town.village).get(DECEMBER_0492).form_ending("/ties");
    assert_eq!(ties.value("copy-1"), Some("打印费"));
    let month = ties.set("link-3", "line:1").send().is(303).follow();
    month.open("/month-ends/{id}/sheet").says("支出810元").says("51,410元");
}
