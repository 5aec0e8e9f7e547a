//! Copies between nights: what they send, what they hold back, and what a lost machine costs.

use crate::kill::{Outside, Program, Server, person};
use crate::program::{Ended, Place};
use crate::public_log::ends;
use crate::resolution::committee;
use crate::revocation::run_in;
use crate::town::{Town, on_both};
use crate::{conversation, poll, survey};
use civic::rules::DecisionBody;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};
use uuid::Uuid;

/// A folder of backups, its key, and the second place.
struct Vault(Place);

impl Vault {
    fn new() -> Self {
        let vault = Self(Place::new());
        for folder in ["backups", "second"] {
            fs::create_dir(vault.0.file(folder)).unwrap();
        }
        fs::write(vault.0.file("backup.key"), wugong::backup_key::BackupKey::generate_text()).unwrap();
        vault
    }

    /// The arguments of `copy` or `nightly`.
    fn list_arguments(&self, command: &str) -> Vec<String> {
        let [backups, second, key] = ["backups", "second", "backup.key"].map(|name| self.0.file(name));
        [command, &backups, "--backup-mirror", &second, "--backup-key-file", &key].map(str::to_owned).into()
    }

    fn run_in(&self, town: &Town, command: &str) -> Ended {
        run_in(town, &self.list_arguments(command).iter().map(String::as_str).collect::<Vec<_>>())
    }

    fn run_beside(&self, program: &Program, command: &str) -> Ended {
        Ended::of(program.command(&[]).args(self.list_arguments(command)).env("LC_ALL", "C").output().unwrap())
    }

    fn restore_from_mirror(&self) -> (Place, String) {
        let place = Place::new();
        let restore = ["restore", &self.0.file("second"), "--backup-key-file", &self.0.file("backup.key")];
        let said = ends(place.run(&restore), 0, "restored");
        (place, said)
    }

    fn list_files(&self, folder: &str) -> BTreeMap<PathBuf, std::time::SystemTime> {
        fn walk(path: &Path, found: &mut BTreeMap<PathBuf, std::time::SystemTime>) {
            match fs::read_dir(path) {
                Ok(listing) => listing.for_each(|entry| walk(&entry.unwrap().path(), found)),
                Err(_) => drop(found.insert(path.to_owned(), path.metadata().unwrap().modified().unwrap())),
            }
        }

        let mut found = BTreeMap::new();
        walk(&self.0.0.join(folder), &mut found);
        found
    }

    fn count_copies(&self, folder: &str) -> usize {
        self.list_files(folder).keys().filter(|path| path.parent().unwrap().ends_with("copies")).count()
    }
}

#[test]
#[ignore = "ci: starts the program"]
fn two_copies_reveal_no_answer_and_a_restore_says_that_answers_are_the_nights() {
    on_both(|town| {
        let vault = Vault::new();
        let keeper = committee(town);
        let people = survey::households(town, 12);
        let passed = town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35);
        let asked = survey::made(town, &keeper, &passed.number);
        let vote = poll::made(&keeper, &town.public_matter(town.hamlet, "今年的钱先办哪几件"));
        let talk = conversation::made(&keeper, &town.public_matter(town.hamlet, "巷子里的水该怎么排"));
        let answer_all = |who, pick| {
            poll::vote(who, &vote, &[pick]).is(303);
            survey::answer(who, &asked, [5; 4]).is(303);
            conversation::say(who, &talk, "adp").is(303);
        };

        // So many ballots make a table that is stored by ranges. The other tables are stored whole.
        let id = civic::id::PollId::parse(vote.rsplit('/').next().unwrap()).unwrap();
        town.write(move |tx| {
            (0..520).try_for_each(|_| store::decide::poll::upsert_ballot(tx, id, Uuid::new_v4(), Some(&[1])))?;
            Ok(tx.commit_unaudited(store::UnauditedWriteReason::Secret, ()))
        });
        answer_all(&people[0], 1);
        town.seal();

        ends(vault.run_in(town, "copy"), 0, "Stored and mirrored");
        let at_night = crate::backup::rows(&town.url);
        let mirrored = vault.list_files("second");

        answer_all(&people[1], 2);
        poll::vote(&people[0], &vote, &[3]).is(303);
        poll::type_in(&keeper, &vote, "1 2");
        let now = crate::backup::rows(&town.url);
        let answered: BTreeSet<&String> = now.keys().filter(|table| now[*table] != at_night[*table]).collect();
        assert!(answered.len() >= 5, "{answered:?}");

        // Whichever tables an answer writes, the next copy is the same as the last.
        let said = vault.run_in(town, "copy");
        assert!(said.out.contains("Nothing has changed"), "{answered:?}: {said:?}");
        assert_eq!(vault.list_files("second"), mirrored);
        assert_eq!(crate::backup::rows(&town.url), now, "a copy writes no row");

        town.public_matter(town.hamlet, "村口的路灯不亮了");
        town.seal();
        ends(vault.run_in(town, "copy"), 0, "Stored and mirrored");
        let sent = vault.list_files("second");
        assert!(mirrored.iter().all(|(path, written)| sent[path] == *written), "only new files are sent");

        let (place, said) = vault.restore_from_mirror();
        assert!(said.contains("open votes and surveys"), "{said}");
        let restored = crate::backup::rows(&place.file("data/wugong.db"));
        assert!(restored["entry"].iter().any(|entry| entry.contains("answers_on")), "the pages say it from this entry");
        assert_eq!(restored["matter"], crate::backup::rows(&town.url)["matter"]);
        for table in answered {
            assert_eq!(restored[table], at_night[table], "{table}");
        }
    });
}

#[test]
#[ignore = "ci: starts the program"]
fn a_night_replaces_the_copies_and_a_mirror_that_has_gone_is_a_fault() {
    let vault = Vault::new();
    let program = Program::install("copies", None);
    crate::alarm::set_duty_phone(&program.database, &program.data);
    let run = |command| vault.run_beside(&program, command);
    let change = |number| assert!(program.command(&["county", "phone", number]).output().unwrap().status.success());

    // A link into another file system stands for a second disk. The test's own folders can lie in memory or not.
    let second = vault.0.0.join("second");
    let find_device = |path: &Path| std::os::unix::fs::MetadataExt::dev(&path.metadata().unwrap());
    let mut candidates = ["/dev/shm", "/tmp", "/var/tmp"].into_iter().map(Path::new);
    let other = candidates.find(|path| find_device(path) != find_device(&second)).unwrap();
    let disk = Place(other.join(format!("wugong-second-{}", std::process::id())));
    fs::create_dir(&disk.0).unwrap();
    let mount = || fs::remove_dir(&second).and_then(|()| std::os::unix::fs::symlink(&disk.0, &second)).unwrap();
    mount();

    ends(run("copy"), 0, "Stored and mirrored");
    change("0729-0000001");
    ends(run("copy"), 0, "Stored and mirrored");
    assert_eq!(vault.count_copies("second"), 2);

    // A mirror that was emptied gets everything again, although nothing has changed here.
    fs::remove_dir_all(fs::read_dir(&disk.0).unwrap().next().unwrap().unwrap().path()).unwrap();
    ends(run("copy"), 0, "Nothing has changed");
    vault.restore_from_mirror();

    fs::remove_dir_all(fs::read_dir(&disk.0).unwrap().next().unwrap().unwrap().path().join("pieces")).unwrap();
    ends(run("copy"), 0, "Nothing has changed");
    vault.restore_from_mirror();

    // Runs that are all left out keep the timer's note fresh, and the mirror old.
    let note = program.data.join("copies.json");
    let fresh = fs::read_to_string(&note).unwrap();
    let mut old: serde_json::Value = serde_json::from_str(&fresh).unwrap();
    old["mirrored_at"] = (installation::now().millis() - 4 * 3_600_000).into();
    fs::write(&note, old.to_string()).unwrap();
    let mirror = ["--backup-mirror", second.to_str().unwrap()];
    let doctor = program.command(&[&["doctor"][..], &mirror].concat()).output().unwrap();
    assert!(String::from_utf8_lossy(&doctor.stdout).contains("every run was left out"), "{doctor:?}");
    fs::write(&note, fresh).unwrap();

    fs::remove_file(&second).and_then(|()| fs::create_dir(&second)).unwrap();
    for failures in 1..=3 {
        ends(run("copy"), 1, "probably not mounted");
        assert_eq!(crate::alarm::count_alarms(&program.data), usize::from(failures == 3));
    }
    ends(run("nightly"), 1, "probably not mounted");
    assert!(vault.list_files("second").is_empty(), "nothing lands on the first disk");

    mount();
    change("0729-0000002");
    ends(run("copy"), 0, "Stored and mirrored");
    assert!(run("nightly").out.contains("the mirror holds the state of 0 minutes ago"));
    assert_eq!([vault.count_copies("backups"), vault.count_copies("second")], [0, 0]);
}

#[test]
#[ignore = "ci: starts the program"]
fn a_folder_that_another_machine_lacks_is_made() {
    let vault = Vault::new();
    let program = Program::install("remote", None);
    installation::load_or_create_secret(&program.data.join("secret")).unwrap();

    // In place of ssh, this runs rsync's other half in the second place.
    let shell = vault.0.file("shell");
    fs::write(&shell, format!("cd '{}' && shift && exec \"$@\"", vault.0.file("second"))).unwrap();
    let mut command = program.command(&["copy", &vault.0.file("backups"), "--backup-mirror", "host:wugong"]);
    command.args(["--backup-key-file", &vault.0.file("backup.key")]).env("RSYNC_RSH", format!("sh {shell}"));

    ends(Ended::of(command.output().unwrap()), 0, "");
    assert_eq!(vault.count_copies("second/wugong"), 1);
}

#[test]
#[ignore = "outage: disturbs running servers"]
fn a_machine_that_is_lost_during_writes_costs_only_what_came_after_the_last_copy() {
    let server = Server::start();

    for database in [None, Some(server.url.clone())] {
        let vault = Vault::new();
        let mut program = Program::install("lost", database);
        program.start();

        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build().unwrap();
        let outside = Arc::new(Outside::default());
        for number in 0..2 {
            runtime.spawn(person(program.address, number, outside.clone()));
        }
        let wait_for_more = || {
            let wanted = outside.count.load(Ordering::SeqCst) + 20;
            let began = Instant::now();
            while outside.count.load(Ordering::SeqCst) < wanted {
                assert!(began.elapsed() < Duration::from_secs(100), "nothing is acknowledged");
                std::thread::sleep(Duration::from_millis(5));
            }
        };
        let list_acknowledged = || -> BTreeSet<Uuid> {
            outside.acknowledged.lock().unwrap().keys().map(|form| crate::kill::at_need(*form).0).collect()
        };

        let mut before_last_copy = BTreeSet::new();
        for _ in 0..2 {
            wait_for_more();
            before_last_copy = list_acknowledged();
            ends(vault.run_beside(&program, "copy"), 0, "Stored and mirrored");
        }
        wait_for_more();
        program.kill();
        runtime.shutdown_background();

        let engine = if program.database.starts_with("postgres") { "PostgreSQL" } else { "SQLite" };
        drop(program);
        fs::remove_dir_all(vault.0.file("backups")).unwrap();

        let (place, _) = vault.restore_from_mirror();
        let db = store::Db::open(&store::DbOptions { url: place.file("data/wugong.db"), threads: 1 }).unwrap();
        installation::unlock_database(&db, &place.0.join("data/secret"));
        let county = installation::list_counties(&db).unwrap().remove(0).id;
        let forms = db
            .read_blocking(county, |tx| tx.fetch_all::<(Uuid,)>("SELECT form FROM form_key WHERE county_id = $1", &[]));
        let kept: BTreeSet<Uuid> = forms.unwrap().into_iter().map(|(form,)| form).collect();
        let needs =
            db.read_blocking(county, |tx| tx.fetch_number("SELECT COUNT(*) FROM need WHERE county_id = $1", &[]));
        assert_eq!(usize::try_from(needs.unwrap()).unwrap(), kept.len());

        let health = place.run(&["doctor", "--listen", "127.0.0.1:0"]).out;
        assert!(health.lines().any(|line| line.starts_with("good") && line.contains(" 0 hours ago")), "{health}");

        let acknowledged = list_acknowledged();
        let missing = acknowledged.difference(&kept).count();
        println!(
            "{engine}: {} needs acknowledged, {} before the last copy, {missing} missing",
            acknowledged.len(),
            before_last_copy.len()
        );
        assert!(kept.is_superset(&before_last_copy), "{engine}");
        assert!(missing >= 20, "the needs after the copy cannot be there");
    }
}
