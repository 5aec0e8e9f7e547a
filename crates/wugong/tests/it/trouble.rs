//! What happens to an installation: its database is stopped and started while people send needs, its disk is full, it comes from the
//! release before. Nothing that was acknowledged is lost, what is wrong is said, and it goes on without a hand.

use crate::database_pool::EmptyDatabase;
use crate::kill::{Outside, Program, Server, every_acknowledged_need_is_there_once, person, under_load};
use crate::operation::{Answer, need, read, request};
use std::io::Write;
use std::net::{SocketAddr, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

fn ask(address: SocketAddr, method: &str, path: &str, body: &str) -> Answer {
    let mut stream = TcpStream::connect(address).unwrap();
    stream.write_all(request(method, path, &address.to_string(), &[("cookie", "lang=en")], body).as_bytes()).unwrap();
    read(stream)
}

#[test]
#[ignore = "outage: disturbs running servers"]
fn a_postgresql_stopped_and_started_under_load_loses_nothing_and_is_found_again() {
    let server = Server::start();
    let mut program = Program::install("stopped", Some(server.url.clone()));
    let mut said = 0;
    under_load(&mut program, 6, |program, _| {
        server.control("halt");
        let began = Instant::now();
        let page = ask(program.address, "GET", "/", "");
        // The page that says so does not come later than somebody would press again.
        assert!(began.elapsed() < Duration::from_secs(8), "{:?}", began.elapsed());
        assert_eq!(page.status, 503, "{}", page.body);
        assert!(page.body.contains("Busy, please wait") && page.body.contains("嘉禾县"), "{}", page.body);
        assert!(page.body.contains("nobody has been told") && page.body.contains("tel:119"), "{}", page.body);
        assert_eq!(ask(program.address, "GET", "/healthz", "").status, 200, "it lives");
        assert_eq!(ask(program.address, "GET", "/readyz", "").status, 503, "and can serve nobody");
        said += 1;
        server.control("again");
        let began = Instant::now();
        while ask(program.address, "GET", "/readyz", "").status != 200 {
            assert!(began.elapsed() < Duration::from_secs(30), "it does not find its way back");
            std::thread::sleep(Duration::from_millis(50));
        }
    });
    assert_eq!(said, 6);
}

/// Whether this machine lets a test have a disk of its own.
pub fn may_mount() -> Option<Vec<&'static str>> {
    [vec!["unshare", "-m"], vec!["unshare", "-r", "-m"]].into_iter().find(|way| {
        let mut command = Command::new(way[0]);
        command.args(&way[1..]).args(["sh", "-c", "mount -t tmpfs -o size=1m tmpfs /mnt"]);
        command.stderr(Stdio::null()).status().is_ok_and(|ended| ended.success())
    })
}

/// A program whose database lies on a small disk that only it and its children see.
struct Small {
    outside: PathBuf,
    /// Where that disk is.
    small: PathBuf,
    child: std::process::Child,
    server: u32,
    address: SocketAddr,
}

/// A server of PostgreSQL keeps its log elsewhere: without room for that it would stop, and nothing of ours could change it.
const SCRIPT: &str = r#"
mount -t tmpfs -o size="$SIZE" tmpfs "$SMALL" || exit 9
set -- --data "$DATA" --messages "$GATEWAY"
if [ -n "$PG" ]; then
  mkdir "$SMALL/space" && { chown postgres "$SMALL/space" || chown nobody "$SMALL/space"; } || exit 7
  "$PG" start "$OUT/postgres" >"$OUT/url.part" && mv "$OUT/url.part" "$OUT/url" || exit 6
fi
until [ -e "$OUT/database" ]; do sleep 0.1; done
[ -z "$PG" ] || set -- "$@" --database "$(cat "$OUT/database")"
cp -R "$OUT/made/." "$DATA" || exit 8
"$BIN" serve "$@" --listen "$LISTEN" --behind-proxy true --log-level warn >/dev/null 2>"$OUT/log" &
echo $! >"$OUT/pid.part" && mv "$OUT/pid.part" "$OUT/pid"
wait $!
echo "served $?"
"$BIN" verify "$@" --lang en
echo "verified $?"
"$BIN" backup "$OUT/after.zip" "$@"
echo "saved $?"
[ -z "$PG" ] || "$PG" stop "$OUT/postgres"
"#;

impl Small {
    fn start(way: &[&str], engine: &str, gateway: &str) -> Self {
        let outside = std::env::temp_dir().join(format!("wugong-full-{engine}-{}", std::process::id()));
        let _ = std::fs::remove_dir_all(&outside);
        let (data, on_postgres) = (outside.join("data"), engine == "postgres");
        std::fs::create_dir_all(&data).unwrap();
        let small = if on_postgres { outside.join("small") } else { data.clone() };
        std::fs::create_dir_all(&small).unwrap();
        let pg = std::env::var("WUGONG_TEST_PG_CTL").expect("WUGONG_TEST_PG_CTL is not set: run ./x test --all WORD");
        let address = crate::program::free_address();
        let child = Command::new(way[0])
            .args(&way[1..])
            .args(["sh", "-c", SCRIPT])
            .env("DATA", &data)
            .env("OUT", &outside)
            .env("SMALL", &small)
            .env("SIZE", if on_postgres { "80m" } else { "24m" })
            .env("PG", if on_postgres { pg.as_str() } else { "" })
            .env("BIN", env!("CARGO_BIN_EXE_wugong"))
            .env("GATEWAY", gateway)
            .env("LISTEN", address.to_string())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let began = Instant::now();
        let until = |ready: &dyn Fn() -> bool| {
            while !ready() {
                assert!(began.elapsed() < Duration::from_secs(60), "it does not start on {engine}");
                std::thread::sleep(Duration::from_millis(20));
            }
        };
        let mut database = None;
        if on_postgres {
            until(&|| outside.join("url").exists());
            let url = std::fs::read_to_string(outside.join("url")).unwrap().trim().to_owned();
            let mut client = postgres::Client::connect(&url, postgres::NoTls).unwrap();
            let space = small.join("space");
            client.batch_execute(&format!("CREATE TABLESPACE small LOCATION '{}'", space.display())).unwrap();
            client.batch_execute("CREATE DATABASE small TABLESPACE small").unwrap();
            database = Some(format!("{}/small", url.rsplit_once('/').unwrap().0));
        }

        let made = Program::install(&format!("full-{engine}"), database);
        crate::alarm::set_duty_phone(&made.database, &made.data);
        std::fs::rename(&made.data, outside.join("made")).unwrap();
        std::fs::write(outside.join("part"), &made.database).unwrap();
        std::fs::rename(outside.join("part"), outside.join("database")).unwrap();

        until(&|| outside.join("pid").exists() && TcpStream::connect(address).is_ok());
        let server: u32 = std::fs::read_to_string(outside.join("pid")).unwrap().trim().parse().unwrap();
        Self { outside, small, child, server, address }
    }

    /// On the disk as the server sees it.
    fn filler(&self) -> PathBuf {
        PathBuf::from(format!("/proc/{}/root{}/filler", self.server, self.small.display()))
    }

    fn fill(&self) {
        let mut file = std::fs::OpenOptions::new().create(true).append(true).open(self.filler()).unwrap();
        let block = [0_u8; 4096];
        while file.write_all(&block).is_ok() {}
    }

    fn make_room(&self) {
        std::fs::remove_file(self.filler()).unwrap();
    }

    /// Stops it in order; answers what the script said, and what was on the disk, brought out by a backup.
    fn stop(mut self) -> (String, Program) {
        assert!(Command::new("kill").args(["-TERM", &self.server.to_string()]).status().unwrap().success());
        let mut said = String::new();
        std::io::Read::read_to_string(&mut self.child.stdout.take().unwrap(), &mut said).unwrap();
        self.child.wait().unwrap();
        let data = std::env::temp_dir().join(format!("wugong-full-after-{}-{}", self.server, std::process::id()));
        let _ = std::fs::remove_dir_all(&data);
        let database = data.join("wugong.db").display().to_string();
        let program = Program { data, database, address: self.address, child: None };
        std::fs::create_dir_all(&program.data).unwrap();
        let archive = self.outside.join("after.zip").display().to_string();
        let back = program.command(&["restore", &archive]).output().unwrap();
        assert!(back.status.success(), "{said}{}", String::from_utf8_lossy(&back.stderr));
        (said, program)
    }
}

impl Drop for Small {
    fn drop(&mut self) {
        let _ = Command::new("kill").args(["-9", &self.server.to_string()]).stderr(Stdio::null()).status();
        let _ = self.child.kill();
        let _ = self.child.wait();
        let postgres = self.outside.join("postgres");
        if postgres.join("data").exists() {
            let pg = std::env::var("WUGONG_TEST_PG_CTL").unwrap_or_default();
            let _ = Command::new(pg).arg("kill9").arg(&postgres).status();
        }
        let _ = std::fs::remove_dir_all(&self.outside);
    }
}

#[test]
#[ignore = "outage: disturbs running servers"]
fn a_full_disk_is_said_loses_nothing_and_is_over_when_there_is_room() {
    let Some(way) = may_mount() else {
        eprintln!("SKIPPED: this machine lets nobody mount, not even in a namespace of one's own");
        return;
    };
    // Whoever may mount only as somebody of their own making cannot become the user that PostgreSQL asks for.
    let engines: &[&str] = if way.contains(&"-r") { &["sqlite"] } else { &["sqlite", "postgres"] };
    engines.iter().for_each(|engine| full(&way, engine));
}

fn full(way: &[&str], engine: &str) {
    eprintln!("on {engine}");
    let (gateway, texts) = crate::work::gateway(&["200 OK", "200 OK"]);
    let small = Small::start(way, engine, &gateway);
    let address = small.address;
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build().unwrap();
    let outside = Arc::new(Outside::default());
    let people: Vec<_> = (0..8).map(|number| runtime.spawn(person(address, number, outside.clone()))).collect();
    let count = || outside.count.load(Ordering::SeqCst);
    let until = |what: &str, ready: &dyn Fn() -> bool| {
        let began = Instant::now();
        while !ready() {
            assert!(people.iter().all(|person| !person.is_finished()), "{what}: somebody gave up");
            assert!(began.elapsed() < Duration::from_secs(100), "never: {what}");
            std::thread::sleep(Duration::from_millis(10));
        }
    };
    for round in 0..2 {
        let so_far = count();
        until("needs are acknowledged", &|| count() >= so_far + 40);
        small.fill();
        let refused = outside.again.load(Ordering::SeqCst);
        until("needs are refused", &|| outside.again.load(Ordering::SeqCst) >= refused + 8);
        // What was typed comes back with the page that says so; reading goes on.
        // A little may still find its place where something was before.
        let refused = (0..20).find_map(|turn| {
            let form = 0x7700 + 100 * round + turn;
            let page = ask(address, "POST", "/need", &need(form, "the+lane+floods+again"));
            if page.status != 303 {
                return Some(page);
            }
            let to = page.header("location").unwrap().to_owned();
            outside.acknowledged.lock().unwrap().insert(uuid::Uuid::from_u128(form), to);
            small.fill();
            None
        });
        let page = refused.expect("somebody is told that there is no room");
        assert_eq!(page.status, 503, "{}", page.body);
        assert!(page.body.contains("There is no room left to save it"), "{}", page.body);
        assert!(page.body.contains("the lane floods again"), "{}", page.body);
        for path in ["/", "/p/429990101201", "/record", "/need", "/danger", "/readyz"] {
            assert_eq!(ask(address, "GET", path, "").status, 200, "{path}");
        }
        assert_eq!(ask(address, "GET", "/readyz?write=1", "").status, 503);
        until("the duty phone gets a text", &|| !texts.lock().unwrap().is_empty());
        small.make_room();
    }
    let so_far = count();
    until("needs are acknowledged again", &|| count() >= so_far + 40);
    outside.stop.store(true, Ordering::SeqCst);
    runtime.block_on(async {
        for person in people {
            person.await.unwrap();
        }
    });

    let began = Instant::now();
    while ask(address, "GET", "/readyz?write=1", "").status != 200 {
        assert!(began.elapsed() < Duration::from_secs(100), "it never says that it saves again");
        std::thread::sleep(Duration::from_millis(200));
    }
    let texts = texts.lock().unwrap().clone();
    assert!(texts.len() == 1 && texts[0].contains(crate::alarm::DUTY_PHONE), "one text for both times: {texts:?}");

    let (said, after) = small.stop();
    for says in ["served 0", "Nothing was changed.", "verified 0", "saved 0"] {
        assert!(said.contains(says), "{says}: {said}");
    }
    every_acknowledged_need_is_there_once(&after, &outside);
}

/// A county that the release before made over HTTP, from nothing to its first resolution, and backed up: schema up to
/// `0007_representative`, entries as that release wrote them. `slip` leads to its need.
const BEFORE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/release-0007.zip");

/// Brings it into a database of that engine, at the schema that it was made under.
fn as_it_was(url: &str) -> store::Db {
    let mut reader = wugong::archive::BackupReader::open(Path::new(BEFORE)).unwrap();
    reader.verify_parts().unwrap();
    let numbers: Vec<i64> = reader.manifest.schema.iter().map(|(number, _)| *number).collect();
    assert_eq!(numbers, [1, 2, 3, 4, 5, 6, 7], "as the release before left it");
    let db = store::Db::open(&store::DbOptions { url: url.to_owned(), threads: 2 }).unwrap();
    store::migrate::apply_selected_migrations(&db, &numbers, installation::now()).unwrap();
    let rows = store::copy::import_all(url, &mut reader).unwrap();
    assert!(rows > 200, "{rows} rows");
    db
}

fn upgraded(engine: &str, place: &crate::program::Place, url: &str) {
    let db = as_it_was(url);
    assert!(!store::migrate::list_pending(&db).unwrap().is_empty(), "{engine}: there is something to do");
    let county = db.run_on_shared_tables_blocking(false, store::people::county::list_all).unwrap().remove(0).id;
    let number = |sql: &'static str| db.read_blocking(county, move |tx| tx.fetch_number(sql, &[])).unwrap();
    let count = || {
        [
            number("SELECT COUNT(*) FROM entry WHERE county_id = $1 AND noun <> 'anchor'"),
            number("SELECT COUNT(*) FROM need WHERE county_id = $1"),
            number("SELECT COUNT(*) FROM resident WHERE county_id = $1"),
            number("SELECT COUNT(*) FROM resolution WHERE county_id = $1"),
        ]
    };
    let before = count();
    // The program says what to do, a backup is made first, and then it is brought up to date.
    let refused = place.run(&["serve", "--database", url]);
    assert_eq!(refused.code, 4, "{engine}: {refused:?}");
    let saved = place.run(&["backup", &place.file("before.zip"), "--database", url]);
    assert_eq!(saved.code, 1, "{engine}: its photo is not beside this database: {saved:?}");
    assert!(saved.err.contains("files were not to be had"), "{engine}: {saved:?}");
    let migrated = place.run(&["migrate", "--database", url]);
    assert!(migrated.code == 0 && migrated.out.contains("was brought up to date"), "{engine}: {migrated:?}");
    assert_eq!(count(), before, "{engine}: nothing came or went");
    let verified = place.run(&["verify", "--database", url, "--lang", "en"]);
    assert!(verified.code == 0 && verified.out.contains("Nothing was changed."), "{engine}: {verified:?}");

    // The secret came with it, so its slip opens; and every page that a visitor reaches from the home page is there.
    let mut reader = wugong::archive::BackupReader::open(Path::new(BEFORE)).unwrap();
    std::fs::write(place.0.join("data/secret"), reader.read_part("beside/secret").unwrap()).unwrap();
    let server = place.serve(&["serve", "--database", url]);
    let mut seen = std::collections::BTreeSet::new();
    let mut next = vec!["/".to_owned(), "/meetings".to_owned(), "/postings".to_owned(), "/waivers".to_owned()];
    while let Some(path) = next.pop() {
        if seen.len() >= 120 || !seen.insert(path.clone()) {
            continue;
        }
        let (status, page) = server.get(&path);
        assert!(status == 200 || status == 303, "{engine}: {path} answers {status}");
        for link in page.split("href=\"/").skip(1).filter_map(|rest| rest.split(['"', '#']).next()) {
            let inside = ["p/", "m/", "r/", "meetings", "postings", "record", "rules"]
                .iter()
                .any(|start| link.starts_with(start));
            if inside && !link.contains("export") {
                next.push(format!("/{}", link.replace("&amp;", "&").replace("&#38;", "&")));
            }
        }
        // The lists of places would use up the budget.
        next.sort_by_key(|path| ["/m/", "/r/", "/meetings/", "/postings/"].iter().any(|kind| path.starts_with(kind)));
    }
    for kind in ["/m/", "/r/", "/meetings/", "/postings/", "/p/"] {
        assert!(seen.iter().any(|path| path.starts_with(kind)), "{engine}: no page of {kind} was reached: {seen:?}");
    }
    server.signal("-TERM");
    assert_eq!(server.ended().0, 0);
    // What was written since (the sealing of the day) still adds up.
    assert_eq!(place.run(&["verify", "--database", url]).code, 0, "{engine}");
}

/// Tells a story on an empty database of each engine, with a place beside it.
pub fn on_empty(name: &str, story: impl Fn(&str, &crate::program::Place, &str)) {
    let place = crate::program::Place::new();
    std::fs::create_dir_all(place.0.join("data")).unwrap();
    story("sqlite", &place, &place.file("data/wugong.db"));

    let server = testkit::engine::postgres_server();
    let database = EmptyDatabase::create(&server, name, "");
    let place = crate::program::Place::new();
    std::fs::create_dir_all(place.0.join("data")).unwrap();
    story("postgres", &place, &database.url);
}

#[test]
#[ignore = "outage: disturbs running servers"]
fn a_database_of_the_release_before_is_brought_up_to_date_with_everything_in_it() {
    on_empty("upgrade", upgraded);
}

/// SQLite writes that table anew, since it cannot make a column optional.
#[test]
#[ignore = "outage: disturbs running servers"]
fn an_objection_of_the_release_before_stays_with_its_posting() {
    on_empty("objection", |engine, _, url| {
        let db = as_it_was(url);
        let county = db.run_on_shared_tables_blocking(false, store::people::county::list_all).unwrap().remove(0).id;
        db.write_blocking(county, |tx| {
            tx.execute(
                "INSERT INTO objection (county_id, id, matter_id, posting_id, channel, received_on, text, state, recorded_at, version)
                 SELECT county_id, id, matter_id, id, 'paper', posted_on, '沟要往东挖', 'waiting', created_at, 1 FROM posting
                 WHERE county_id = $1",
                &[],
            )?;
            Ok::<_, store::Error>(tx.commit_unaudited(store::UnauditedWriteReason::Nothing, ()))
        })
        .unwrap();
        store::migrate::migrate(&db, None, installation::now()).unwrap();
        let found = db.read_blocking(county, |tx| {
            let posting: Option<(uuid::Uuid,)> =
                tx.fetch_optional("SELECT id FROM posting WHERE county_id = $1", &[])?;
            let posting = civic::id::Id::from(posting.unwrap().0);
            store::decide::objection::list_by_target(tx, civic::decide::objection::ObjectionTarget::Posting(posting))
        });
        let found: Vec<String> = found.unwrap().into_iter().map(|one| one.text).collect();
        assert_eq!(found, ["沟要往东挖"], "{engine}");
    });
}

#[test]
#[ignore = "outage: disturbs running servers"]
fn a_backup_of_the_release_before_restores_into_this_one() {
    let place = crate::program::Place::new();
    let back = place.run(&["restore", BEFORE, "--lang", "en"]);
    assert!(back.code == 0 && back.out.contains("Nothing was changed."), "{back:?}");
    let server = place.serve(&["serve"]);
    assert_eq!(server.get("/").0, 200);
}
