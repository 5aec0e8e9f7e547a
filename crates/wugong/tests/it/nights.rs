//! Backups in pieces: a later night is small, every night restores, damage is named and mended, and a prune leaves nothing old behind.

use crate::backup::settings;
use crate::program::{Ended, Place};
use crate::town::{Town, on_both};
use civic::hex::encode_hex;
use civic::id::Id;
use civic::time::Timestamp;
use sha2::{Digest, Sha256};
use std::collections::BTreeSet;
use std::fs;
use std::io::{BufRead, BufReader, Read};
use std::os::unix::fs::PermissionsExt;
use std::os::unix::process::ExitStatusExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, SystemTime};
use uuid::Uuid;
use wugong::archive::BackupReader;
use wugong::nights::write::{IncrementalBackupOutcome, TABLES_CHUNKED_FROM_SCRATCH};

/// All files below a folder.
fn files(folder: &Path) -> BTreeSet<PathBuf> {
    let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    paths.flat_map(|path| if path.is_dir() { files(&path) } else { BTreeSet::from([path]) }).collect()
}

fn bytes(folder: &Path) -> u64 {
    files(folder).iter().map(|path| path.metadata().unwrap().len()).sum()
}

/// The pieces that hold this text.
pub fn holding(folder: &Place, wanted: &str) -> Vec<PathBuf> {
    let holds = |path: &PathBuf| {
        let mut content = Vec::new();
        flate2::read::GzDecoder::new(fs::File::open(path).unwrap()).read_to_end(&mut content).unwrap();
        String::from_utf8_lossy(&content).contains(wanted)
    };
    files(&folder.0.join("pieces")).into_iter().filter(holds).collect()
}

fn text(path: &Path) -> &str {
    path.to_str().unwrap()
}

fn name(night: &Path) -> &str {
    night.file_name().unwrap().to_str().unwrap()
}

#[track_caller]
fn ends(code: i32, ended: Ended) -> Ended {
    assert_eq!(ended.code, code, "{ended:?}");
    ended
}

fn days_ago(days: i64) -> Timestamp {
    installation::now().plus_seconds(-days * 86_400)
}

fn night_of(town: &Town, folder: &Place, days: i64) -> IncrementalBackupOutcome {
    wugong::nights::write::store_incremental_backup(&settings(&town.data, &town.url), &folder.0, days_ago(days), false)
        .unwrap()
}

/// A new county, and a folder with one night of it for each of these ages in days.
fn county_with_nights(ages: &[i64]) -> (Place, Place, Vec<PathBuf>) {
    let (place, folder) = (Place::new(), Place::new());
    place.county();
    let from = settings(&place.0.join("data"), &place.file("data/wugong.db"));
    let night = |days: &i64| {
        wugong::nights::write::store_incremental_backup(&from, &folder.0, days_ago(*days), false).unwrap().made.path
    };
    let nights = ages.iter().map(night).collect();
    (place, folder, nights)
}

/// Adds rows whose ids fall anywhere in their table's order.
fn scatter(town: &Town, numbers: std::ops::Range<u32>) {
    scatter_in(&town.db, town.county, numbers);
}

pub fn scatter_in(db: &store::Db, county: civic::id::CountyId, numbers: std::ops::Range<u32>) {
    db.write_blocking(county, move |tx| {
        for n in numbers.clone() {
            let chance: [u8; 32] = Sha256::digest(n.to_be_bytes()).into();
            let number = |at: usize| i64::from_be_bytes(chance[at..at + 8].try_into().unwrap()) & i64::MAX;
            let row = store::backup::Backup {
                id: Id::from(Uuid::from_slice(&chance[..16]).unwrap()),
                at: Timestamp::from_millis(n.into()),
                bytes_len: number(16),
                files_missing: 0,
                sealed: number(24),
            };
            store::backup::insert(tx, &row)?;
        }
        Ok::<_, store::Error>(tx.commit_unaudited(store::UnauditedWriteReason::Nothing, ()))
    })
    .unwrap();
}

#[test]
#[ignore = "ci: starts the program"]
fn a_night_with_scattered_new_rows_is_small_and_another_reader_puts_it_together() {
    on_both(|town| {
        let (folder, out) = (Place::new(), Place::new());
        scatter(town, 0..12_000);
        night_of(town, &folder, 2);
        let first = bytes(&folder.0);
        scatter(town, 12_000..12_120);
        let stored = night_of(town, &folder, 1);
        let second = bytes(&folder.0) - first;
        assert!(second * 10 < first, "one row in a hundred is new: {second} bytes after {first}");
        assert_eq!(stored.written, second);
        assert!(stored.made.path.metadata().unwrap().len() < 8192, "the index is small");

        scatter(town, 12_120..12_150);
        let night = night_of(town, &folder, 0).made.path;
        let script = concat!(env!("CARGO_MANIFEST_DIR"), "/../../e2e/formats/night.py");
        let theirs = Command::new("python3").args([script, text(&night), &out.file("theirs.zip")]).output();
        let said = ends(0, Ended::of(theirs.expect("python3 is installed"))).out;
        assert!(said.contains("at most 3 tiers"), "{said}");
        ends(0, out.run(&["nights", "archive", text(&night), &out.file("ours.zip")]));
        ends(2, out.run(&["nights", "archive", text(&night), &out.file("ours.zip")]));
        let [theirs, ours] = ["theirs.zip", "ours.zip"].map(|name| {
            let mut reader = BackupReader::open(&out.0.join(name)).unwrap();
            reader.verify_parts().unwrap();
            reader.manifest
        });
        assert_eq!(theirs, ours);
        let rows = |table: &str| ours.tables.iter().find(|of| of.name == table).map(|of| of.rows);
        assert_eq!(rows("backup"), Some(12_152), "with the notes of two nights");
        assert!(TABLES_CHUNKED_FROM_SCRATCH.into_iter().all(|table| rows(table).is_some()));
    });
}

#[test]
#[ignore = "ci: starts the program"]
fn any_night_restores_and_an_erased_name_is_gone_after_the_days() {
    on_both(|town| {
        let home = town.household(town.hamlet, "西巷3号");
        let who = town.villager(town.hamlet, home, "葛长山");
        town.villager(town.hamlet, home, "葛小山");
        town.phone("13900001234", &[who]);
        let digest = town.app.setup().files.save(b"a picture").unwrap();
        let photo = store::files::FileRow {
            id: town.id(),
            digest,
            media_type: "image/png".into(),
            bytes_len: 9,
            kind: store::files::FileKind::Scan,
            created_at: town.now(),
        };
        town.write(move |tx| {
            store::files::insert(tx, &photo)?;
            Ok(tx.commit_unaudited(store::UnauditedWriteReason::Nothing, ()))
        });
        town.seal();
        let folder = Place::new();
        let old = night_of(town, &folder, 31).made.path;
        town.resident(who).get("/mine/erase").form("/mine/erase").set("what", "all").tick("sure", "1").send().is(303);
        wugong::work::Worker::new(town.app.clone())
            .run_due_jobs(&wugong::messages::FileTransport::new(&town.data))
            .unwrap();
        town.seal();
        let new = night_of(town, &folder, 29).made.path;

        let restored_name = |night: &Path| {
            let place = Place::new();
            ends(0, place.run(&["restore", text(night)]));
            assert!(!place.0.join("data/night.restoring").exists());
            let photo = place.0.join("data/files").join(&encode_hex(&digest)[..2]).join(&encode_hex(&digest)[2..]);
            assert_eq!(fs::read(photo).unwrap(), b"a picture");
            let db = store::Db::open(&store::DbOptions { url: place.file("data/wugong.db"), threads: 1 }).unwrap();
            db.read_blocking(town.county, move |tx| tx.get(who)).unwrap().name
        };
        assert_eq!(restored_name(&old), "葛长山");
        assert!(!holding(&folder, "葛长山").is_empty());
        ends(0, folder.run(&["prune-backups", text(&folder.0), "--keep", "1"]));
        assert!(!old.exists());
        assert_eq!(holding(&folder, "葛长山"), Vec::<PathBuf>::new());
        assert_eq!(restored_name(&new), "");
    });
}

#[test]
#[ignore = "ci: starts the program"]
fn a_damaged_piece_is_named_with_its_nights_and_the_next_backup_writes_it_anew() {
    let (place, folder, nights) = county_with_nights(&[3, 2]);
    let (root, other) = (text(&folder.0), Place::new());
    let listed = ends(0, place.run(&["nights", "list", root])).out;
    assert_eq!(listed.lines().map(|line| PathBuf::from(line.split("  ").next().unwrap())).collect::<Vec<_>>(), nights);
    let piece = holding(&folder, "竹溪村").remove(0);
    let sound = fs::read(&piece).unwrap();
    let mut flipped = sound.clone();
    flipped[sound.len() / 2] ^= 0x10;
    for damage in [Some(flipped), Some(Vec::new()), None] {
        match damage {
            Some(bytes) => fs::write(&piece, bytes).unwrap(),
            None => fs::remove_file(&piece).unwrap(),
        }
        let said = ends(5, place.run(&["nights", "check", root])).out;
        let line = said.lines().find(|line| line.contains(text(&piece))).unwrap();
        assert!(nights.iter().all(|night| line.contains(name(night))), "{said}");
        assert!(ends(5, other.run(&["restore", text(&nights[0])])).err.contains(name(&piece)));
        ends(5, other.run(&["nights", "archive", text(&nights[0]), &other.file("night.zip")]));
        assert_eq!(files(&other.0), BTreeSet::new());
        let said = ends(0, place.run(&["backup", root, "--pieces"])).out;
        assert!(said.contains(text(&piece)) && said.contains("written anew"), "{said}");
        ends(0, place.run(&["nights", "check", root]));
    }
    for path in files(&folder.0) {
        assert_eq!(path.metadata().unwrap().permissions().mode() & 0o777, 0o600, "{path:?}");
        let parent = path.parent().unwrap();
        assert!(parent == folder.0 || parent.metadata().unwrap().permissions().mode() & 0o777 == 0o700, "{path:?}");
    }
    let doctor = place.run(&["doctor", "--listen", "127.0.0.1:0"]).out;
    assert!(doctor.contains("嘉禾县: 0 hours ago"), "{doctor}");

    assert!(ends(0, other.run(&["restore", root])).out.contains(".night"), "a folder stands for its newest night");
    ends(2, place.run(&["restore", text(&nights[0])]));
    ends(2, place.run(&["nights", "check", text(&other.0)]));
    ends(1, place.run(&["backup", &other.file("not-mounted"), "--pieces"]));
}

#[test]
#[ignore = "ci: starts the program"]
fn a_clock_that_jumps_a_year_ahead_leaves_six_of_the_good_nights() {
    let (place, folder, nights) = county_with_nights(&[372, 371, 370, 369, 368, 367, 366, 0, 0]);
    ends(0, place.run(&["prune-backups", text(&folder.0), "--days", "30"]));

    // The two backups of the wrong day count as one.
    assert_eq!(Vec::from_iter(files(&folder.0.join("nights"))), nights[1..]);
    ends(0, place.run(&["nights", "check", text(&folder.0)]));
}

#[test]
#[ignore = "ci: starts the program"]
fn an_old_archive_from_before_an_upgrade_goes_once_a_later_night_is_whole() {
    let (place, folder, _) = county_with_nights(&[50]);
    let archives = [100, 40, 3].map(|days: u64| {
        let path = folder.0.join(format!("before-upgrade-{days}.zip"));
        let written = std::time::SystemTime::now() - std::time::Duration::from_secs(days * 86_400);
        std::fs::File::create(&path).unwrap().set_modified(written).unwrap();
        path
    });
    let prune = || {
        ends(0, place.run(&["prune-backups", text(&folder.0), "--days", "30"]));
        archives.each_ref().map(|path| path.exists())
    };

    assert_eq!(prune(), [false, true, true]);
    ends(0, place.run(&["backup", text(&folder.0), "--pieces"]));
    assert_eq!(prune(), [false, false, true]);
}

#[test]
#[ignore = "ci: starts the program"]
fn a_prune_keeps_the_newest_whole_night_and_what_an_unreadable_one_may_need() {
    let (place, folder, nights) = county_with_nights(&[50, 45, 40]);
    let root = text(&folder.0);
    let prune = |code: i32, days: &str| ends(code, place.run(&["prune-backups", root, "--days", days, "--keep", "1"]));
    let archive = |name: &str, days: u64| {
        ends(0, place.run(&["nights", "archive", text(&nights[1]), &folder.file(name)]));
        let written = SystemTime::now() - Duration::from_secs(days * 86_400);
        fs::File::open(folder.file(name)).unwrap().set_modified(written).unwrap();
        folder.0.join(name)
    };
    let index = fs::read(&nights[2]).unwrap();
    fs::write(&nights[2], &index[..index.len() - 70]).unwrap();
    let pieces = files(&folder.0.join("pieces"));
    assert!(prune(1, "48").err.contains(name(&nights[2])));
    assert!(!nights[0].exists());
    assert_eq!(files(&folder.0.join("pieces")), pieces);

    let older = archive("wugong-older.zip", 46);
    prune(0, "30");
    assert_eq!(files(&folder.0.join("nights")), BTreeSet::from([nights[1].clone()]));
    assert!(!older.exists(), "a whole night is newer");
    assert!(files(&folder.0.join("pieces")).len() < pieces.len());
    ends(0, place.run(&["nights", "check", root]));

    let undated = ["before-migrate.night", "wugong-keep.night", "wugong-2099-01-04-013000Z.night"];
    let undated = undated.map(|name| nights[1].with_file_name(name));
    for path in &undated {
        fs::copy(&nights[1], path).unwrap();
    }
    let said = prune(1, "30").err;
    assert!(nights[1].exists());
    for path in &undated {
        assert!(said.contains(name(path)), "{said}");
        fs::remove_file(path).expect("it stayed");
    }
    let (aside, pieces) = (folder.file("aside"), files(&folder.0.join("pieces")));
    fs::rename(&nights[1], &aside).unwrap();
    assert!(prune(1, "30").err.contains("holds no index"));
    assert_eq!(files(&folder.0.join("pieces")), pieces);
    fs::rename(&aside, &nights[1]).unwrap();
    let inner = folder.file("nights");
    assert!(ends(2, place.run(&["prune-backups", &inner])).err.contains("folder above"));
    assert!(ends(2, place.run(&["nights", "list", &inner])).err.contains("folder above"));

    let newer = archive("wugong-newer.zip", 44);
    prune(0, "30");
    assert!(newer.exists(), "it is the newest backup");
    fs::remove_file(holding(&folder, "竹溪村").remove(0)).unwrap();
    assert!(prune(1, "30").err.contains("no night is whole"));
    assert!(nights[1].exists() && newer.exists());
}

#[test]
#[ignore = "ci: starts the program"]
fn a_backup_that_cannot_write_or_is_killed_leaves_the_older_nights_whole() {
    let (place, folder, nights) = county_with_nights(&[1]);
    let root = text(&folder.0);
    // The last part is then too long for the limit below, however it is compressed.
    let long: String = (0..10_000_u32).map(|n| encode_hex(&Sha256::digest(n.to_be_bytes())) + "\n").collect();
    fs::write(place.file("data/erased.log"), long).unwrap();
    // At the limit of a file's size the system kills the program. If it ignores that signal, the write fails as on a full disk.
    let limited = |first: &str| {
        let line = format!("{first} ulimit -c 0; ulimit -f 256; exec \"$@\"");
        let mut command = Command::new("/bin/sh");
        command.env_clear().args(["-c", &line, "sh", env!("CARGO_BIN_EXE_wugong"), "backup", root, "--pieces"]);
        command.args(["--data", &place.file("data"), "--settings", "/dev/null"]).output().unwrap()
    };
    let before = files(&folder.0);
    assert!(ends(1, Ended::of(limited("trap '' XFSZ;"))).err.contains("cannot be written"));
    assert_eq!(files(&folder.0), before);

    assert!(limited("").status.signal().is_some());
    assert_eq!(files(&folder.0.join("nights")).into_iter().collect::<Vec<_>>(), nights);
    ends(0, place.run(&["nights", "check", root]));
    ends(0, place.run(&["prune-backups", root]));
    assert_eq!(files(&folder.0), before);
    ends(0, place.run(&["backup", root, "--pieces"]));
}

#[test]
#[ignore = "ci: starts the program"]
fn a_backup_and_a_prune_wait_for_a_reader_and_for_each_other() {
    let (place, folder, nights) = county_with_nights(&[50, 40]);
    let root = text(&folder.0);
    let lock = fs::File::open(folder.file("lock")).unwrap();
    lock.lock_shared().unwrap();
    let before = files(&folder.0);
    let waiting = [&["prune-backups", root, "--keep", "1"][..], &["backup", root, "--pieces"]].map(|args| {
        let mut child = place.command(args).stdout(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap();
        let mut lines = BufReader::new(child.stderr.as_mut().unwrap()).lines();
        assert!(lines.any(|line| line.unwrap().starts_with("Waiting for another command")));
        child
    });
    ends(0, place.run(&["nights", "check", root]));
    assert_eq!(files(&folder.0), before);
    lock.unlock().unwrap();
    for child in waiting {
        ends(0, Ended::of(child.wait_with_output().unwrap()));
    }
    assert!(!nights[0].exists());
    ends(0, place.run(&["nights", "check", root]));
}
