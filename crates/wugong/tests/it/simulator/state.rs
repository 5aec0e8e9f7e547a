//! A story's data just before one of its forms. States are cached beside the build, and made anew when the program changes.

use super::answers::Answers;
use super::index::Start;
use super::plan::draw;
use super::recorder;
use crate::page::{Form, Upload, Visitor};
use crate::town::{Scene, Town};
use civic::time::{CountyTimeZone, Day, Timestamp};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::fs::File;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::Command;
use uuid::Uuid;

const REQUEST_FILE: &str = "request.json";

#[derive(Serialize, Deserialize)]
pub struct SentForm {
    pub action: String,
    /// They tell apart the forms of one page that have the same action.
    pub hidden: Vec<(String, String)>,
    pub answers: Answers,
    pub files: Vec<Upload>,
}

/// The request that the story made next, and the town in which it made it.
#[derive(Serialize, Deserialize)]
pub struct Request {
    pub start: Option<Start>,
    pub nouns: i64,
    county: [u8; 16],
    places: [[u8; 16]; 6],
    is_demo: bool,
    millis: i64,
    pub host: String,
    cookies: Vec<(String, String)>,
    pub page: String,
    /// The last is the recorded one. Those before it are previews that lead to it.
    pub forms: Vec<SentForm>,
}

pub struct State {
    request: Request,
    files: Vec<(String, Vec<u8>)>,
}

fn folder() -> PathBuf {
    Path::new(env!("CARGO_TARGET_TMPDIR")).join("simulator")
}

fn locate(start: &Start) -> PathBuf {
    let name = format!("{start:?}");
    folder().join(format!("{:08x}{:08x}.zip", draw(0, &name), draw(1, &name)))
}

fn read_folder(root: &Path, prefix: &str) -> Vec<(String, Vec<u8>)> {
    let read = |entry: std::fs::DirEntry| {
        let name = format!("{prefix}{}", entry.file_name().display());
        match std::fs::read(entry.path()) {
            Ok(bytes) => vec![(name, bytes)],
            Err(_) => read_folder(root, &format!("{name}/")),
        }
    };
    root.join(prefix).read_dir().into_iter().flatten().flatten().flat_map(read).collect()
}

impl SentForm {
    fn read(form: &Form, today: Day) -> Self {
        Self {
            action: form.action.clone(),
            hidden: form.hidden().into_iter().map(|(name, value)| (name.to_owned(), value.to_owned())).collect(),
            answers: Answers::read(form, today),
            files: form.files.clone(),
        }
    }
}

impl State {
    /// Gives `None` while the story keeps its database busy.
    pub fn capture(scene: &Scene, form: &Form) -> Option<Self> {
        let database = rusqlite::Connection::open(scene.app.db().url()).ok()?;
        let is_busy: bool = database.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |row| row.get(0)).ok()?;
        if is_busy {
            return None;
        }

        let now = scene.app.now();
        let today = CountyTimeZone::china().local_day_of(now);
        let mut forms = vec![SentForm::read(form, today)];
        let mut page = &form.page;
        while let Some(earlier) = &page.answers {
            if page.status.is_success() {
                forms.insert(0, SentForm::read(earlier, today));
            }
            page = &earlier.page;
        }

        let request = Request {
            start: None,
            nouns: recorder::count_nouns(scene),
            county: scene.county.uuid().into_bytes(),
            places: scene.places.map(|place| place.uuid().into_bytes()),
            is_demo: scene.app.setup().demo,
            millis: now.millis(),
            host: form.visitor().host().to_owned(),
            cookies: form.visitor().cookies(),
            page: page.path.clone(),
            forms,
        };
        Some(Self { request, files: read_folder(&scene.app.setup().data, "") })
    }

    pub fn save(mut self, start: &Start) {
        self.request.start = Some(start.clone());
        self.files.retain(|(name, _)| !name.ends_with("-shm") && !name.ends_with("-wal"));
        self.files.push((REQUEST_FILE.to_owned(), serde_json::to_vec(&self.request).unwrap()));

        let mut archive = zip::ZipWriter::new(std::io::Cursor::new(Vec::new()));
        for (name, bytes) in &self.files {
            archive.start_file(name, zip::write::SimpleFileOptions::default().compression_level(Some(1))).unwrap();
            archive.write_all(bytes).unwrap();
        }
        std::fs::write(locate(start), archive.finish().unwrap().into_inner()).unwrap();
    }
}

impl Request {
    fn read(archive: &mut zip::ZipArchive<File>) -> Self {
        serde_json::from_reader(std::io::BufReader::new(archive.by_name(REQUEST_FILE).unwrap())).unwrap()
    }

    /// The browser that sent the form.
    pub fn sender(&self, town: &Town) -> Visitor {
        let visitor = town.visitor().at_host(&self.host);
        self.cookies.iter().for_each(|(name, value)| visitor.set_cookie(name, value));
        visitor
    }
}

pub fn open(start: &Start) -> (Town, Request) {
    let mut archive = zip::ZipArchive::new(File::open(locate(start)).unwrap()).unwrap();
    let request = Request::read(&mut archive);
    let data = Town::folder();
    archive.extract(&data).unwrap();

    let places = request.places.map(|place| Uuid::from_bytes(place).into());
    let town = Town::restore(data, Uuid::from_bytes(request.county).into(), places, request.is_demo);
    town.put_clock(Timestamp::from_millis(request.millis));
    (town, request)
}

pub fn forget(start: &Start) {
    std::fs::remove_file(locate(start)).unwrap();
}

pub fn list_cached() -> Vec<Request> {
    let paths = folder().read_dir().unwrap().map(|entry| entry.unwrap().path());
    let archives = paths.filter(|path| path.extension().is_some_and(|extension| extension == "zip"));

    archives.map(|path| Request::read(&mut zip::ZipArchive::new(File::open(path).unwrap()).unwrap())).collect()
}

/// Empties the cache if another build of the program has filled it.
fn prepare_cache() {
    let built = format!("{:?}", std::fs::metadata(env!("CARGO_BIN_EXE_wugong")).unwrap().modified().unwrap());
    let stamp = folder().join("program");

    if std::fs::read_to_string(&stamp).ok().as_ref() != Some(&built) && super::read_option("OLD_STATES").is_none() {
        let _ = std::fs::remove_dir_all(folder());
        std::fs::create_dir_all(folder()).unwrap();
        std::fs::write(stamp, built).unwrap();
    }
}

/// Runs stories in a second process, on SQLite alone. One that fails has still saved its earlier states, and stands in `stories.log`.
fn run_stories<'n>(wanted: &BTreeSet<&Start>, names: impl IntoIterator<Item = &'n str>) {
    let file = folder().join("wanted.json");
    std::fs::write(&file, serde_json::to_vec(wanted).unwrap()).unwrap();

    // With a single thread, the harness would not name it after the story.
    let threads = format!("--test-threads={}", super::count_cores() + 1);
    let mut stories = Command::new(std::env::current_exe().unwrap());
    stories
        .args([&threads, "--exact", "--include-ignored"])
        .args(names)
        .env(recorder::WANTED_VARIABLE, file)
        .stdout(File::create(folder().join("stories.log")).unwrap());
    for name in ["WUGONG_TEST_POSTGRES", "WUGONG_TEST_CITUS", "WUGONG_TEST_SEED"] {
        stories.env_remove(name);
    }
    stories.status().unwrap();
}

/// Replays the stories of those starts that are not in the cache.
pub fn replay<'s>(starts: impl IntoIterator<Item = &'s Start>) {
    prepare_cache();
    let wanted: BTreeSet<_> = starts.into_iter().filter(|start| !locate(start).exists()).collect();
    if wanted.is_empty() {
        return;
    }

    let stories: BTreeSet<_> = wanted.iter().map(|start| &*start.story).collect();
    run_stories(&wanted, stories);

    let lost: Vec<_> = wanted.iter().filter(|start| !locate(start).exists()).collect();
    assert!(lost.is_empty(), "these stories no longer reach their step; run ./x simulate --index: {lost:#?}");
}

/// Runs the quick stories and those that only need fonts, and caches the candidates for a new index.
pub fn record_candidates() {
    let _ = std::fs::remove_dir_all(folder());
    prepare_cache();

    let mut list = Command::new(std::env::current_exe().unwrap());
    let listing = list
        .args(["-Z", "unstable-options", "--list", "--format", "json"])
        .env("RUSTC_BOOTSTRAP", "1")
        .output()
        .unwrap();
    let tests =
        serde_json::Deserializer::from_slice(&listing.stdout).into_iter::<serde_json::Value>().map(Result::unwrap);
    let usable: Vec<_> =
        tests.filter(|test| test["ignore"] == false || test["ignore_message"] == "ci: needs fonts").collect();

    // These draw their steps by lot, or send few forms for their time.
    let skipped = ["crowd::", "months::", "cash_history::", "cash_contest::", "matrix::", "nonsense::", "simulator::"];
    let stories = usable
        .iter()
        .filter_map(|test| test["name"].as_str())
        .filter(|name| !skipped.iter().any(|start| name.starts_with(start)));
    run_stories(&BTreeSet::new(), stories);
}
