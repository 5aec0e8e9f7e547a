//! One county is restored, moved and closed by the program itself, beside a running server.

use crate::kill::{Outside, Program, at_need, every_acknowledged_need_is_there_once, person, verifies};
use bench::http::{Connection, build_form_post_request, build_get_request};
use civic::id::NeedId;
use civic::people::household::Household;
use civic::people::resident;
use civic::record::AuditVerb;
use civic::retirement::{RetirableFeature, announce_retirement};
use civic::time::Day;
use sha2::{Digest, Sha256};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};
use store::cipher::StoredSecretCipher;
use store::cipher::derive_county_secret;
use store::custody::CountyHostingState;
use store::files::{FileKind, FileRow, FileStore};
use store::people::county::County;
use store::people::{county_setting, subscription};
use store::{Db, DbOptions, UnauditedWriteReason};
use uuid::Uuid;
use wugong::archive::BackupReader;

/// An empty database. Its owner is no superuser, unless `mighty`.
fn postgres(name: &str, mighty: bool) -> String {
    let server = testkit::engine::postgres_server();
    let name = format!("custody_{name}_{}", std::process::id());
    let mut client = postgres::Client::connect(&server, postgres::NoTls).unwrap();
    let might = if mighty { "SUPERUSER" } else { "" };
    client.batch_execute(&format!("CREATE ROLE {name} LOGIN PASSWORD 'test' {might}")).unwrap();
    client.batch_execute(&format!("CREATE DATABASE {name} OWNER {name}")).unwrap();
    let place = server.rsplit_once('/').unwrap().0.rsplit_once('@').unwrap().1;
    format!("postgres://{name}:test@{place}/{name}")
}

/// Runs a command that must end with `code`, and answers all that it said.
fn run(program: &Program, code: i32, arguments: &[&str]) -> String {
    let ended = program.command(arguments).output().unwrap();
    let said = String::from_utf8_lossy(&ended.stdout).into_owned() + &String::from_utf8_lossy(&ended.stderr);
    assert_eq!(ended.status.code(), Some(code), "{arguments:?}: {said}");
    said
}

fn file(program: &Program, name: &str) -> String {
    program.data.join(name).display().to_string()
}

fn open(program: &Program, code: &str) -> (Db, County) {
    let db = Db::open(&DbOptions { url: program.database.clone(), threads: 1 }).unwrap();
    installation::unlock_database(&db, &program.data.join("secret"));
    let county = installation::select_county(&db, Some(code)).unwrap();
    (db, county)
}

fn count(db: &Db, county: &County, sql: &'static str) -> i64 {
    db.read_blocking(county.id, move |tx| tx.fetch_number(sql, &[])).unwrap()
}

/// Status, location and body.
fn ask(program: &Program, request: &[u8]) -> (u16, String, String) {
    tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap().block_on(async {
        let mut connection = Connection::open(program.address).await.unwrap();
        let answer = connection.send(request).await.unwrap();
        let to = answer.header("location").unwrap_or_default().to_owned();
        (answer.status, to, String::from_utf8_lossy(&answer.body()).into_owned())
    })
}

/// The form of the need number `n`.
fn need(host: &str, village: &str, n: u8) -> Vec<u8> {
    let (key, what) = (Uuid::from_u64_pair(900, n.into()).to_string(), format!("路灯不亮，第{n}回说了"));
    let fields =
        [("form", key.as_str()), ("for", ""), ("at", village), ("what", &what), ("where", "村口"), ("reply", "slip")];
    build_form_post_request("/need", host, &format!("10.200.0.{n}"), &fields)
}

fn wait_for(what: &str, mut ready: impl FnMut() -> bool) {
    let began = Instant::now();
    while !ready() {
        assert!(began.elapsed() < Duration::from_secs(120), "never: {what}");
        std::thread::sleep(Duration::from_millis(50));
    }
}

fn rows(archive: &BackupReader, table: &str) -> u64 {
    archive.manifest.tables.iter().find(|one| one.name == table).unwrap().rows
}

/// Stores the first night of the installation, and answers its index.
fn night(program: &Program) -> String {
    let folder = file(program, "pieces");
    std::fs::create_dir(&folder).unwrap();
    run(program, 0, &["backup", &folder, "--pieces"]);
    let index = std::fs::read_dir(Path::new(&folder).join("nights")).unwrap().next().unwrap();
    index.unwrap().path().display().to_string()
}

/// Restores a whole backup into a new installation, with the newest `erased.log`. Answers it and what the command said.
fn restored(program: &Program, archive: &str) -> (Program, String) {
    let data = program.data.join("restored");
    let database = data.join("wugong.db").display().to_string();
    let new = Program { data, database, address: program.address, child: None };
    let said = run(&new, 0, &["restore", archive, "--erased", &file(program, "erased.log")]);
    (new, said)
}

fn by_hand(db: &Db, county: &County, sql: &'static str) {
    assert_eq!(installation::write_as_operator(db, county, move |deed| deed.tx.execute(sql, &[])), Ok(1), "{sql}");
}

/// A weekly message and a reminder, so far ahead that no worker takes them.
fn messages_to_come(db: &Db, county: &County) {
    installation::write_as_operator(db, county, |deed| {
        let (root, from) = (store::people::place::get_root(deed.tx)?.id, deed.today);
        let place = store::people::place::list_villages(deed.tx, root, from, "", 1)?[0].id;
        let home =
            Household { id: deed.new_id(), place, label: "西巷3号".to_owned(), from, until: None, version: 1 };
        let who = resident::create_resident(deed.new_id(), "葛长山", Day::new(1970, 1, 1).unwrap(), from).unwrap();
        deed.insert(&home, AuditVerb::Create)?;
        deed.insert(&who, AuditVerb::Create)?;
        subscription::subscribe(deed.tx, home.id, who.id, "13900001234", from.plus_days(30))?;
        let due = deed.now.plus_seconds(86_400);
        store::jobs::enqueue(deed.tx, store::manage::roster::SHIFT_REMINDER_JOB_KIND, "{}", due, deed.now, deed.chance)
            .map(drop)
    })
    .unwrap();
}

/// Setting it calls nobody, and these stories send no message.
const GATEWAY: &str = "https://sms.invalid/send";
const FIRST: &str = "429990000000";
const VILLAGE: &str = "429990101201";
const NEEDS: &str = "SELECT COUNT(*) FROM need WHERE county_id = $1";

/// Backs up with `backup`, lets the county go on, and restores it. `meanwhile` begins just before the restore.
fn back_to_yesterday(program: &Program, (code, host): (&str, &str), backup: &[&str], meanwhile: impl FnOnce()) {
    let (village, archive) = (format!("{}101201", &code[..6]), file(program, "yesterday.zip"));
    let (db, county) = open(program, code);
    let (status, slip, _) = ask(program, &need(host, &village, 1));
    assert_eq!(status, 303);
    let (first,): (NeedId,) =
        db.read_blocking(county.id, |tx| tx.fetch_one("SELECT id FROM need WHERE county_id = $1", &[])).unwrap();
    let passed_slip = ask(program, &need(host, &village, 4)).1;
    messages_to_come(&db, &county);
    run(program, 0, &[backup, &[archive.as_str()]].concat());
    let source = if backup == ["backup"] { night(program) } else { archive.clone() };
    by_hand(&db, &county, "UPDATE subscription SET next_on = '2099-01-04' WHERE county_id = $1");
    by_hand(&db, &county, "UPDATE job SET state = 'done' WHERE county_id = $1 AND kind = 'roster.remind'");
    run(program, 0, &["county", "gateway", GATEWAY, "--county", &code[..6]]);
    by_hand(&db, &county, "UPDATE county_setting SET sealed_services = 'accounts' WHERE county_id = $1");
    let read_settings = || crate::backup::rows(&program.database).remove("county_setting").unwrap();
    let settings = read_settings();
    run(program, 2, &["county", "backup", &archive, "--county", code]);
    let (status, lost_slip, _) = ask(program, &need(host, &village, 2));
    assert_eq!(status, 303);
    let pass = format!("{}/pass", passed_slip.split('?').next().unwrap());
    let fields = [("desk", "county"), ("form", "0198c0de-0000-4000-8000-000000000001")];
    assert_eq!(ask(program, &bench::http::build_form_post_request(&pass, host, "192.0.2.1", &fields)).0, 303);
    installation::write_as_operator(&db, &county, move |deed| {
        let need = deed.get(first)?;
        assert!(need.erase_personal_data() != need);
        store::people::erasure::erase_need(deed, &need)
    })
    .unwrap();

    let (bytes, cut) = (std::fs::read(&archive).unwrap(), file(program, "cut.zip"));
    std::fs::write(&cut, &bytes[..bytes.len() / 2]).unwrap();
    run(program, 5, &["county", "restore", &cut, "--county", code]);
    run(program, 2, &["county", "move-in", &archive, "--county", code]);
    assert_eq!(count(&db, &county, NEEDS), 3);

    meanwhile();
    let safety = file(program, "safety.zip");
    let said = run(program, 0, &["county", "restore", &source, "--county", &code[..6], "--safety", &safety]);
    assert!(said.contains("/taken-back: 2.") && said.contains("releases them: 0."), "{said}");
    for listed in [
        "SELECT COUNT(*) FROM taken_back WHERE county_id = $1 AND noun = 'need' AND post = 'committee'",
        "SELECT COUNT(*) FROM taken_back WHERE county_id = $1 AND noun = 'need' AND post = 'county' AND NOT is_gone",
    ] {
        assert_eq!(count(&db, &county, listed), 1, "{listed}");
    }
    let (status, _, page) = ask(program, &build_get_request(&lost_slip, host));
    assert!(status == 404 && page.contains("恢复"), "{page}");

    assert_eq!(db.read_blocking(county.id, county_setting::find_sms_gateway).unwrap().unwrap().url, GATEWAY);
    assert!(settings.concat().contains("accounts"));
    assert_eq!(read_settings(), settings, "every column comes from the live county");
    for sent in [
        "SELECT COUNT(*) FROM need WHERE county_id = $1 AND desk = 'county'",
        "SELECT COUNT(*) FROM subscription WHERE county_id = $1 AND next_on = '2099-01-04'",
        "SELECT COUNT(*) FROM job WHERE county_id = $1 AND kind = 'roster.remind' AND state = 'done'",
    ] {
        assert_eq!(count(&db, &county, sent), 1, "{sent}");
    }
    assert_eq!(count(&db, &county, NEEDS), 2);
    let back = db.read_blocking(county.id, move |tx| tx.get(first)).unwrap();
    assert!(back.erase_personal_data() == back, "the erasure was repeated");
    assert_eq!(ask(program, &need(host, &village, 1)).1, slip, "the key is the same");
    assert_eq!(ask(program, &need(host, &village, 3)).0, 303, "it takes writes at once");
    let mut kept = BackupReader::open(Path::new(&safety)).unwrap();
    assert_eq!((kept.manifest.counties.len(), rows(&kept, "county"), rows(&kept, "need")), (1, 1, 3));
    assert_ne!(kept.read_part("beside/secret").unwrap(), std::fs::read(file(program, "secret")).unwrap());
}

#[test]
#[ignore = "ci: starts the program"]
fn one_county_goes_back_to_a_backup_of_all_while_another_writes() {
    let mut program = Program::install("custody-two", Some(postgres("two", false)));
    run(&program, 0, &["county", "host", "127.0.0.1"]);
    let places = file(&program, "places.csv");
    std::fs::write(&places, include_str!("../../../../docs/operating/places-example.csv").replace("429990", "429991"))
        .unwrap();
    let second =
        ["--name", "嘉禾县", "--code", "429991", "--officer", "何平", "--host", "b.example.cn", "--places", &places];
    run(&program, 0, &[&["county", "create"][..], &second[..]].concat());
    program.start();
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build().unwrap();
    let (outside, mut writer) = (Arc::new(Outside::default()), None);
    back_to_yesterday(&program, ("429991000000", "b.example.cn"), &["backup"], || {
        writer = Some(runtime.spawn(person(program.address, 0, outside.clone())));
    });
    outside.stop.store(true, Ordering::SeqCst);
    runtime.block_on(writer.unwrap()).unwrap();
    assert!(outside.count.load(Ordering::SeqCst) > 0);
    assert_eq!(outside.again.load(Ordering::SeqCst), 0, "the other county was never refused");
    every_acknowledged_need_is_there_once(&program, &outside);
    program.kill();
    verifies(&program);
}

#[test]
#[ignore = "ci: starts the program"]
fn the_only_county_goes_back_to_its_own_archive_while_its_server_runs() {
    let mut program = Program::install("custody-one", None);
    program.start();
    back_to_yesterday(&program, (FIRST, "a.example.cn"), &["county", "backup"], || {});
    program.kill();
    verifies(&program);
}

fn moves(name: &str, from: Option<String>, to: Option<String>) {
    let mut old = Program::install(name, from);
    old.start();
    let (db, county) = open(&old, FIRST);
    let (status, slip, _) = ask(&old, &need("old.example.cn", VILLAGE, 1));
    assert_eq!(status, 303);
    run(&old, 2, &["county", "redirect", "https://new.example.cn"]);
    let (before, archive) = (file(&old, "before.zip"), file(&old, "move.zip"));
    run(&old, 0, &["backup", &before]);
    let photo = "INSERT INTO pile_photo (county_id, about_id, id, reading, fingerprint, until_on) VALUES ($1, $1, $1, '{}', $2, '2099-01-04')";
    installation::write_as_operator(&db, &county, move |deed| deed.tx.execute(photo, store::args![[0_u8; 32]]))
        .unwrap();
    assert!(run(&old, 2, &["county", "move-out", &archive]).contains("confirm or delete"));
    by_hand(&db, &county, "DELETE FROM pile_photo WHERE county_id = $1");
    installation::write_as_operator(&db, &county, |deed| {
        let (digest, media_type) = (Sha256::digest(b"a picture").into(), "image/png".into());
        let away =
            FileRow { id: deed.new_id(), digest, media_type, bytes_len: 9, kind: FileKind::Scan, created_at: deed.now };
        store::files::insert(deed.tx, &away)
    })
    .unwrap();

    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build().unwrap();
    let outside = Arc::new(Outside::default());
    runtime.spawn(person(old.address, 0, outside.clone()));
    wait_for("a need", || outside.count.load(Ordering::SeqCst) > 0);
    assert!(run(&old, 1, &["county", "move-out", &archive]).contains("repeat this command"));
    wait_for("a refusal", || outside.again.load(Ordering::SeqCst) > 0);
    drop(runtime);
    let late = db
        .write_blocking(county.id, |tx| Ok::<_, store::Error>(tx.commit_unaudited(UnauditedWriteReason::Nothing, ())));
    assert_eq!(late, Err(store::Error::Busy), "the store itself refuses");
    assert_eq!(ask(&old, &build_get_request("/", "old.example.cn")).0, 200, "public pages stay until the redirect");
    let lacking = file(&old, "lacking.zip");
    std::fs::copy(&archive, &lacking).unwrap();
    FileStore::open(&old.data.join("files")).unwrap().save(b"a picture").unwrap();
    run(&old, 0, &["county", "move-out", &archive]);
    assert!(BackupReader::open(Path::new(&archive)).unwrap().manifest.missing.is_empty());
    run(&old, 2, &["county", "move-out", &archive]);
    for [command, value] in [["quiet-hours", "22-6"], ["host", "c.example.cn"]] {
        assert!(run(&old, 1, &["county", command, value]).contains("has moved out"));
    }
    assert!(run(&old, 2, &["county", "move-in", &before]).contains("fewer sealed entries"));

    let data = old.data.join("new");
    let database = to.unwrap_or_else(|| data.join("wugong.db").display().to_string());
    let mut new = Program { data, database, address: crate::program::free_address(), child: None };
    run(&new, 0, &["county", "move-in", &archive]);
    assert_ne!(std::fs::read(file(&new, "secret")).unwrap(), std::fs::read(file(&old, "secret")).unwrap());
    verifies(&new);
    let (there, _) = open(&new, FIRST);
    let forms: Vec<(Uuid,)> = there
        .read_blocking(county.id, |tx| tx.fetch_all("SELECT form FROM form_key WHERE county_id = $1", &[]))
        .unwrap();
    for form in outside.acknowledged.lock().unwrap().keys() {
        assert!(forms.contains(&(at_need(*form).0,)), "an acknowledged need was lost");
    }
    assert_eq!(count(&there, &county, NEEDS), count(&db, &county, NEEDS));
    new.start();
    // Only the county's old key opens the answer that the form got at the old installation.
    assert_eq!(ask(&new, &need("new.example.cn", VILLAGE, 1)).1, slip);
    assert_eq!(ask(&new, &build_get_request(&slip, "new.example.cn")).0, 200);
    new.kill();
    let lost = file(&new, "lost");
    run(&new, 2, &["county", "gateway", GATEWAY, "--secret-file", &lost]);
    assert!(!Path::new(&lost).exists(), "no secret is made for a gateway");
    run(&new, 0, &["county", "gateway", GATEWAY]);
    let key = derive_county_secret(&std::fs::read(file(&old, "secret")).unwrap().try_into().unwrap(), county.id);
    let sealed = there.read_blocking(county.id, county_setting::find_sms_gateway).unwrap().unwrap().sealed_secret;
    assert!(
        StoredSecretCipher::GATEWAY_SECRET.decrypt(&key, GATEWAY, &sealed).is_some(),
        "the worker opens it with the county's old key"
    );

    assert!(run(&old, 2, &["county", "forget", &archive]).contains("county redirect"));
    assert!(run(&old, 2, &["county", "redirect", &format!("http://{}", old.address)]).contains("lead to itself"));
    let own = ["county", "redirect", "https://old.example.cn:443", "--base-url", "https://old.example.cn"];
    assert!(run(&old, 2, &own).contains("lead to itself"));
    run(&old, 2, &["county", "resume"]);
    run(&old, 0, &["county", "redirect", "https://new.example.cn"]);
    let leads_on = || {
        let (status, to, _) = ask(&old, &build_get_request(&slip, "old.example.cn"));
        assert_eq!((status, to), (308, format!("https://new.example.cn{slip}")));
    };
    leads_on();
    for (unfit, why) in [(&night(&old), "is a night"), (&before, "was made before"), (&lacking, "lacks 1 files")] {
        assert!(run(&old, 2, &["county", "forget", unfit]).contains(why), "{why}");
    }
    assert_eq!(
        count(&db, &county, "SELECT COUNT(*) FROM backup WHERE county_id = $1"),
        1,
        "none is noted after the move"
    );
    let copies = [
        format!("replaced/county-{FIRST}-1.zip"),
        format!("county-{}.restoring/county.db", county.id),
        "replaced/county-429991000000-1.zip".to_owned(),
    ];
    let copies = copies.map(|name| old.data.join(name));
    for path in &copies {
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, "rows").unwrap();
    }
    assert!(run(&old, 0, &["county", "forget", &archive]).contains("wugong-backup.timer"));
    run(&old, 0, &["county", "redirect", "https://right.example.cn"]);
    assert_eq!(copies.map(|path| path.exists()), [false, false, true]);
    let (again, said) = restored(&old, &before);
    assert!(said.contains("is moved to https://right.example.cn. Its rows are not here."), "{said}");
    assert!(!run(&again, 0, &["county", "list"]).contains(FIRST));
    assert!(installation::list_counties(&db).unwrap().is_empty());
    assert_eq!(count(&db, &county, NEEDS), 0);
    old.kill();
    old.start();
    assert_eq!(ask(&old, &build_get_request("/m/1?a=b", "old.example.cn")).1, "https://right.example.cn/m/1?a=b");
}

#[test]
#[ignore = "ci: starts the program"]
fn a_county_moves_from_sqlite_to_postgresql_and_its_links_lead_on() {
    moves("custody-up", None, Some(postgres("up", true)));
}

#[test]
#[ignore = "ci: starts the program"]
fn a_county_moves_from_postgresql_to_sqlite_and_its_links_lead_on() {
    moves("custody-down", Some(postgres("down", true)), None);
}

fn closes(name: &str, database: Option<String>) {
    let mut program = Program::install(name, database);
    program.start();
    assert_eq!(ask(&program, &build_get_request("/", "a.example.cn")).0, 200);
    let folder = file(&program, "handed");
    assert!(run(&program, 2, &["county", "close", &folder]).contains("/operator/retirements"));
    let (db, county) = open(&program, FIRST);
    installation::write_as_operator(&db, &county, |deed| {
        let (ids, texts) =
            ((deed.new_id(), store::people::place::get_root(deed.tx)?.id), ("并入省里的平台", "请到镇便民中心"));
        let notice = announce_retirement(
            ids,
            RetirableFeature::Installation,
            deed.today.plus_days(-2),
            texts,
            &[],
            deed.today.plus_days(-90),
        );
        deed.insert(&notice.unwrap(), AuditVerb::Post)
    })
    .unwrap();
    // This archive has the last seal, as one from before a secret ballot has.
    while db.read_blocking(county.id, store::record::seal::has_unsealed_entries).unwrap() {
        db.write_blocking(county.id, store::record::seal::seal_pending).unwrap();
    }
    let early = file(&program, "early.zip");
    run(&program, 0, &["county", "backup", &early]);
    run(&program, 0, &["county", "close", &folder]);
    assert!(run(&program, 2, &["county", "forget", &early]).contains("was made before"));
    assert!(run(&program, 1, &["county", "phone", "12345"]).contains("has closed"));
    let gone = || ask(&program, &build_get_request("/", "a.example.cn"));
    assert!(gone().0 == 410 && gone().2.contains("镇便民中心"));
    assert!(Path::new(&folder).join(format!("public-{FIRST}/index.html")).exists());
    run(&program, 0, &["verify", &format!("{folder}/record-{FIRST}.jsonl")]);
    // The archive of one county is a backup like any other.
    let data = program.data.join("later");
    let later =
        Program { database: data.join("wugong.db").display().to_string(), data, address: program.address, child: None };
    run(&later, 0, &["restore", &format!("{folder}/backup.zip")]);
    assert_eq!(
        wugong::custody::read_county_hosting_state(&open(&later, FIRST).0, county.id),
        Ok(CountyHostingState::Open)
    );
    let closed = file(&program, "closed.zip");
    run(&program, 0, &["backup", &closed]);
    run(&program, 0, &["county", "resume", "--take-back"]);
    assert_eq!(wugong::custody::read_county_hosting_state(&db, county.id), Ok(CountyHostingState::Open));
    let (again, _) = restored(&program, &closed);
    assert_eq!(
        wugong::custody::read_county_hosting_state(&open(&again, FIRST).0, county.id),
        Ok(CountyHostingState::Open),
        "the return was repeated"
    );
}

#[test]
#[ignore = "long: starts the program"]
fn a_county_closes_after_its_notice_and_hands_everything_over() {
    std::thread::scope(|scope| {
        scope.spawn(|| closes("custody-close-sqlite", None));
        closes("custody-close-postgres", Some(postgres("close", false)));
    });
}

#[test]
#[ignore = "ci: starts the program"]
fn damage_in_a_night_blocks_only_the_county_that_it_belongs_to_and_files_can_be_left_out() {
    let program = Program::install("custody-damage", Some(postgres("damage", true)));
    installation::load_or_create_secret(&program.data.join("secret")).unwrap();
    run(&program, 0, &["county", "host", "127.0.0.1"]);
    let (db, first) = open(&program, FIRST);
    let other = bench::province::counties::create_county(&db, 0, 1, &mut Vec::new()).unwrap();
    let files = FileStore::open(&program.data.join("files")).unwrap();
    let digest = files.save(b"a picture").unwrap();
    installation::write_as_operator(&db, &other, move |deed| {
        let row = FileRow {
            id: deed.new_id(),
            digest,
            media_type: "image/png".into(),
            bytes_len: 9,
            kind: FileKind::Scan,
            created_at: deed.now,
        };
        store::files::insert(deed.tx, &row)
    })
    .unwrap();
    let folder = crate::program::Place::new();
    // Rows that come later and fall between the others make upper tiers.
    for numbers in [0..3000, 3000..3100, 3100..3120] {
        [&first, &other].iter().for_each(|county| crate::nights::scatter_in(&db, county.id, numbers.clone()));
        run(&program, 0, &["backup", &folder.file(""), "--pieces"]);
    }
    let night = std::fs::read_dir(folder.0.join("nights"))
        .unwrap()
        .map(|one| one.unwrap().path().display().to_string())
        .max()
        .unwrap();
    let with_rows = crate::nights::holding(&folder, &format!("[\"{}\",\"80", other.id));
    std::fs::write(crate::nights::holding(&folder, "a picture").remove(0), "cut").unwrap();
    std::fs::remove_dir_all(program.data.join("files")).unwrap();

    let listed = format!("damaged in the backup: files/{:02x}/", digest[0]);
    let empty = crate::program::Place::new();
    let refused = empty.run(&["restore", &night]);
    assert!(refused.code == 5 && refused.err.contains("--skip-damaged-files"), "{refused:?}");
    let done = empty.run(&["restore", &night, "--skip-damaged-files"]);
    assert!(done.code == 0 && done.out.contains(&listed), "{done:?}");
    let restore_other = ["county", "restore", &night, "--county", &other.division_code, "--skip-damaged-files"];
    assert!(run(&program, 0, &restore_other).contains(&listed));

    for piece in with_rows {
        let text = std::io::read_to_string(flate2::read::GzDecoder::new(std::fs::File::open(&piece).unwrap())).unwrap();
        if text.starts_with('[') && text.lines().count() > 20 && !text.contains(&first.id.to_string()) {
            std::fs::remove_file(piece).unwrap();
        }
    }
    assert!(run(&program, 5, &restore_other).contains("is missing"));
    assert_eq!(wugong::custody::read_county_hosting_state(&db, other.id), Ok(CountyHostingState::Open));
    run(&program, 0, &["county", "restore", &night, "--county", FIRST]);
    assert_eq!(
        count(&db, &first, "SELECT COUNT(*) FROM backup WHERE county_id = $1"),
        3123,
        "with three nights' notes"
    );
}
