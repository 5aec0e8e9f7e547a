//! Commands in an operator's shell: as root, in the wrong folder, after a wrong clock, at night.

use crate::program::{Ended, Place};
use crate::public_log::ends;
use crate::trouble::{may_mount, on_empty};
use civic::health::Check;
use civic::token::StrEnum;
use std::fs;
use std::os::unix::fs::{MetadataExt, PermissionsExt};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, SystemTime};
use wugong::health::{Occasion, check_health};

/// A backup with a photo.
const ARCHIVE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/release-0007.zip");

fn below(folder: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).into_iter().flatten().map(|entry| entry.unwrap().path());
    paths.flat_map(|path| below(&path).into_iter().chain([path])).collect()
}

#[track_caller]
fn well(ended: Ended) -> Ended {
    assert_eq!(ended.code, 0, "{ended:?}");
    ended
}

#[test]
#[ignore = "ci: starts the program"]
fn no_command_makes_a_database_unasked_or_succeeds_without_a_county() {
    on_empty("unasked", |engine, place, url| {
        fs::remove_dir(place.file("data")).unwrap();
        let run = |line: &str| {
            let args: Vec<&str> = line.split(' ').chain(["--database", url, "--listen", "127.0.0.1:0"]).collect();
            Ended::of(place.command(&args).current_dir(&place.0).output().unwrap())
        };
        let refused = |line: &str, code: i32| {
            let ended = run(line);
            assert!(
                ended.code == code && ended.err.contains("no county here. Make a county"),
                "{engine}, {line}: {ended:?}"
            );
            assert!(ended.err.contains(url) && !ended.err.contains("older"), "{engine}, {line}: {ended:?}");
        };
        let lines =
            ["verify", "jobs", "export out", "erase-again", "record export out", "county link a", "county phone"];
        for line in lines.into_iter().chain(["serve", "work", "county list"]) {
            refused(line, 4);
        }
        refused("backup out", 1);
        let mut bare = std::process::Command::new(env!("CARGO_BIN_EXE_wugong"));
        bare.args(["migrate", "--settings", "/dev/null"]).env_clear().current_dir(&place.0);
        assert_eq!(Ended::of(bare.output().unwrap()).code, 4, "no setting names a database");
        assert!(!run("doctor").out.contains("migrate"), "{engine}");
        assert_eq!(below(&place.0), Vec::<PathBuf>::new(), "{engine}");
        let prepared = run("migrate");
        assert!(prepared.code == 0 && prepared.err.contains("Make a county"), "{engine}: {prepared:?}");
        for line in lines {
            refused(line, 1);
        }
    });
}

#[test]
#[ignore = "ci: starts the program"]
fn a_bare_command_finds_the_settings_and_secrets_of_the_service() {
    let Some(way) = may_mount() else { return eprintln!("SKIPPED: this machine allows no mount namespace") };
    let (service, shell) = (Place::new(), Place::new());
    service.county();
    fs::create_dir_all(service.file("etc/wugong")).unwrap();
    fs::write(service.file("etc/wugong/settings.toml"), format!("data = {:?}\n", service.file("data"))).unwrap();
    // Only this one command sees the folder as /etc.
    let run = |args: &[&str]| {
        let mut command = Command::new(way[0]);
        command.args(&way[1..]).args(["sh", "-c", r#"mount -n --bind "$0" /etc && exec "$@""#, &service.file("etc")]);
        Ended::of(command.arg(env!("CARGO_BIN_EXE_wugong")).args(args).current_dir(&shell.0).output().unwrap())
    };
    for args in [&["migrate"][..], &["verify"], &["backup", &service.file("one.zip")]] {
        assert_eq!(well(run(args)).err, format!("Database: {}\n", service.file("data/wugong.db")));
    }
    let secrets = "# The database\nWUGONG_DATABASE=\"postgres://w:hush@db.invalid/w?password=hush\"\nOTHER=1\n";
    fs::write(service.file("etc/wugong/secrets"), secrets).unwrap();
    let own = service.file("data/");
    for (more, applies) in [(vec![], true), (vec!["--data", own.as_str()], true), (vec!["--data", "copy"], false)] {
        let said = well(run(&[vec!["settings", "--explain"], more.clone()].concat())).out;
        assert!(said.contains("db.invalid") == applies && !said.contains("hush"), "{more:?}: {said}");
    }
    assert!(!well(run(&["settings", "--explain", "--database", "copy.db"])).out.contains(&service.file("data")));
    fs::write(service.file("etc/wugong/settings.toml"), "data =").unwrap();
    assert_eq!(run(&["verify"]).code, 2);
    assert_eq!(below(&shell.0), Vec::<PathBuf>::new());
}

/// A place whose empty data folder belongs to a service's user, if the test runs as root.
fn of_a_service() -> (Place, bool) {
    let place = Place::new();
    fs::create_dir(place.file("data")).unwrap();
    let root = std::os::unix::fs::chown(place.file("data"), Some(4711), Some(4712)).is_ok();
    (place, root)
}

#[track_caller]
fn private_to_the_owner(place: &Place) {
    let folder = fs::metadata(place.file("data")).unwrap();
    let all = below(&place.0.join("data"));
    assert!(all.len() >= 3, "{all:?}");
    for path in all {
        let of = path.metadata().unwrap();
        let mode = if of.is_dir() { 0o700 } else { 0o600 };
        assert_eq!((of.uid(), of.gid(), of.mode() & 0o777), (folder.uid(), folder.gid(), mode), "{path:?}");
    }
}

#[test]
#[ignore = "ci: starts the program"]
fn restored_files_get_the_owner_of_their_folder_and_mode_600() {
    let ((place, _), home) = (of_a_service(), Place::new());
    fs::set_permissions(&home.0, fs::Permissions::from_mode(0o700)).unwrap();
    fs::copy(ARCHIVE, home.file("old.zip")).unwrap();
    well(place.run(&["restore", &home.file("old.zip")]));
    private_to_the_owner(&place);
    well(place.run(&["backup", &home.file("new.zip")]));
}

#[test]
#[ignore = "ci: starts the program"]
fn no_command_of_root_leaves_a_file_that_the_service_cannot_use() {
    let (place, true) = of_a_service() else { return eprintln!("SKIPPED: it needs root") };
    place.county();
    drop(place.serve(&["serve"]));
    for args in [&["migrate"][..], &["verify"], &["county", "link", "officer"], &["backup", &place.file("data")]] {
        well(place.run(args));
        private_to_the_owner(&place);
    }
    well(place.run(&["backup", &place.file("data"), "--pieces"]));
    fs::remove_file(place.file("data/lock")).unwrap();
    well(place.run(&["prune-backups", &place.file("data")]));
    let night = below(&place.0.join("data/nights")).remove(0);
    well(place.run(&["nights", "archive", night.to_str().unwrap(), &place.file("data/night.zip")]));
    private_to_the_owner(&place);
    std::os::unix::fs::chown(place.file("data/secret"), Some(0), None).unwrap();
    assert!(place.run(&["doctor", "--listen", "127.0.0.1:0"]).out.contains("secret belongs to root"));
}

#[test]
#[ignore = "ci: starts the program"]
fn old_backups_go_although_a_photo_is_damaged_and_the_last_one_stays() {
    let (place, nights) = (Place::new(), Place::new());
    let folder = nights.file("");
    well(place.run(&["restore", ARCHIVE]));
    let ago = |days: u64| SystemTime::now() - Duration::from_secs(days * 86_400);
    for (name, days) in [("wugong-a.zip", 50), ("wugong-b.zip", 31), (".wugong-c.zip.7.part", 40), ("before.zip", 90)] {
        fs::copy(ARCHIVE, nights.file(name)).unwrap();
        fs::File::open(nights.file(name)).unwrap().set_modified(ago(days)).unwrap();
    }
    fs::File::create(nights.file("wugong-broken.zip")).unwrap().set_modified(ago(29)).unwrap();
    assert!(well(place.run(&["prune-backups", &folder, "--keep", "1"])).out.ends_with(": 2.\n"));
    assert!(nights.0.join("wugong-b.zip").exists(), "it is the only readable backup");
    fs::write(below(&place.0.join("data/files")).iter().find(|path| path.is_file()).unwrap(), "damaged").unwrap();
    // The unit's own command prunes although its night failed.
    let unit = fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../deploy/wugong-backup.service")).unwrap();
    let line =
        unit.lines().find(|line| line.starts_with("ExecStart=")).unwrap().replace("/var/backups/wugong", &folder);
    assert_eq!(place.run(&line.split(' ').skip(1).collect::<Vec<_>>()).code, 1, "{line}");
    assert!(nights.0.join("wugong-b.zip").exists(), "one night is too few");
    well(place.run(&["prune-backups", &folder, "--keep", "1"]));
    assert!(!nights.0.join("wugong-b.zip").exists());
    assert_eq!(below(&nights.0.join("nights")).len(), 1);
    assert!(nights.0.join("before.zip").exists() && nights.0.join("wugong-broken.zip").exists());
    assert_eq!(place.run(&["prune-backups", &folder, "--days", "0"]).code, 2);
}

#[test]
fn the_doctor_names_a_wrong_clock_first_also_after_it_was_set_right() {
    crate::town::on_both(|town| {
        let flags = installation::settings::Flags {
            data: Some(town.data.display().to_string()),
            database: Some(town.url.clone()),
            listen: Some("127.0.0.1:0".to_owned()),
            ..Default::default()
        };
        let settings = installation::settings::Settings::from_sources(&flags, &Default::default(), None).unwrap();
        let write_at = |days: i64| {
            town.put_clock(installation::now().plus_seconds(days * 86_400));
            town.public_matter(town.hamlet, "路灯不亮");
            town.seal();
        };
        let first = |grade: &str, says: &str| {
            let all = check_health(&settings, installation::now(), Occasion::Doctor);
            let clock: Vec<_> = all.iter().take_while(|one| one.check == Check::Clock).collect();
            assert!(clock.iter().any(|one| one.grade.as_str() == grade && one.found.en.contains(says)), "{all:?}");
            assert!(all[clock.len()..].iter().all(|one| one.check != Check::Clock), "{all:?}");
        };
        // The town's record ends months before this machine's day, as if the clock had jumped.
        first("look", "no entry for over a month");
        write_at(0);
        first("look", "no entry for over a month");
        write_at(500);
        write_at(0);
        first("wrong", "from the future");
    });
}

#[test]
#[ignore = "long: starts the program"]
fn a_demo_keeps_its_chosen_date_and_none_of_the_memory_that_making_it_took() {
    let place = Place::new();
    let made = place
        .serve(&["demo", "--size", "small", "--matters", "1", "--fresh", "--now", "2026-11-10T02:00:00Z"])
        .memory();
    let server = place.serve(&["demo"]);
    let found = server.memory();
    assert!(made < found + (30 << 20), "{made} bytes against {found}");
    assert!(server.get("/").1.contains("datetime=\"2026-11-10\""));
    drop(server);

    ends(place.run(&["demo", "--port", "0", "--now", "2026-12-01T02:00:00Z"]), 2, "Add --fresh");
    ends(place.run(&["demo", "--port", "0", "--fresh", "--now", "2020-01-01T02:00:00Z"]), 2, "from 2026-04-07 on");
    ends(place.run(&["serve", "--listen", "127.0.0.1:0"]), 2, "`wugong demo` serves it");
    ends(place.run(&["backup", &place.file("")]), 0, "wugong-2026-11-10-");
}
