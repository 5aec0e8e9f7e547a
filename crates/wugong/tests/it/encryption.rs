//! What a thief finds in a dump of the database and in a backup.

use crate::program::{Ended, Place};
use crate::public_log::ends;
use crate::town::on_both;
use std::io::Read;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The tables of a dump in which the pattern occurs.
pub fn find_in_dump(url: &str, pattern: &str) -> Vec<String> {
    let pattern = regex::Regex::new(pattern).unwrap();
    crate::backup::rows(url)
        .into_iter()
        .filter(|(_, rows)| rows.iter().any(|row| pattern.is_match(row)))
        .map(|(table, _)| table)
        .collect()
}

/// The encrypted columns that hold these words, so that tests of erasure see through the cipher.
pub fn find_encrypted(town: &crate::town::Town, words: &str) -> Vec<String> {
    macro_rules! columns {
        ($($table:literal $id:literal: $($column:literal)*;)*) => {
            [$($(($table, $column, concat!("SELECT ", $id, ", ", $column, " FROM ", $table, " WHERE county_id = $1 AND ", $column, " <> ''")),)*)*]
        };
    }
    let columns = columns! {
        "need" "id": "code" "phone" "what" "spot" "reply" "reason"; "question" "id": "code" "phone"; "inspection" "id": "code";
        "removal" "id": "code"; "follow_up" "id": "phone"; "account" "id": "phone"; "duty_phone" "id": "phone"; "job" "id": "payload";
        "digest_phone" "county_id": "phone"; "subscription" "county_id": "phone"; "matter_follower" "county_id": "phone";
        "phone_code" "county_id": "phone";
    };
    let words = words.to_owned();
    town.read(move |tx| {
        let mut found = Vec::new();
        for (table, column, sql) in columns {
            for (id, stored) in tx.fetch_all::<(uuid::Uuid, String)>(sql, &[])? {
                let text = tx.decrypt(table, None, stored.clone()).or_else(|_| tx.decrypt(table, Some(id), stored))?;
                found.extend(text.contains(&words).then(|| format!("{table}.{column}")));
            }
        }
        Ok(found)
    })
}

/// A mobile number, a slip code, or the bare salt of either, with which its digest could be guessed.
pub const PRIVATE: &str = r#"\b1[3-9]\d{9}\b|"code", Text\("\d{8,11}"|"field", Text\("(code|phone)""#;

#[test]
#[ignore = "ci: starts the program"]
fn a_dump_holds_no_private_number_no_slip_code_and_no_complaint() {
    on_both(|town| {
        crate::persons::used_everything(town);
        let (complaint, sorted) =
            (crate::harm_complaint::at_township(town), crate::harm_complaint::at_village(town, "legal_channel"));
        town.visitor().get("/sign-in").form("/sign-in/phone").set("phone", "13900007777").send();
        crate::need::filled(&town.visitor(), "他侄子占了路", "村口").send().is(303);
        let code = complaint.code.to_digit_string();
        assert_eq!(find_in_dump(&town.url, &format!("{PRIVATE}|侄子|{code}")), [""; 0]);
        let titles = "SELECT COUNT(*) FROM wait WHERE county_id = $1 AND (title LIKE '%侄子%' OR about LIKE '%侄子%')";
        assert_eq!(town.read(move |tx| tx.fetch_number(titles, &[])), 0);
        town.visitor().get(&format!("/s/{code}")).ok();
        assert_eq!(town.verify().problems, []);

        // Without the secret nothing starts, and no new one takes its place.
        store::encrypted::encrypt_older_rows(&town.db, town.county).unwrap();
        let elsewhere = Place::new();
        ends(
            elsewhere.run(&["work", "--database", &town.url]),
            1,
            "does not exist. Name the servers' secret with --secret-file",
        );
        assert!(!elsewhere.0.join("data/secret").exists());
        for (length, cause) in [(31, "32 bytes, not 31"), (32, "holds another secret")] {
            std::fs::write(elsewhere.0.join("other"), vec![0xa5; length]).unwrap();
            for (command, code) in [("work", 1), ("doctor", 1), ("migrate", i32::from(length == 32))] {
                ends(
                    elsewhere.run(&[command, "--database", &town.url, "--secret-file", &elsewhere.file("other")]),
                    code,
                    cause,
                );
            }
        }
        let other = elsewhere.file("other");
        std::fs::set_permissions(&other, std::os::unix::fs::PermissionsExt::from_mode(0o644)).unwrap();
        ends(
            elsewhere.run(&["doctor", "--database", &town.url, "--secret-file", &other]),
            1,
            &format!("can read {other}"),
        );
        // A server can get this far with a wrong secret while the county's node is away.
        let db = store::Db::open(&store::DbOptions { url: town.url.clone(), threads: 1 }).unwrap();
        let router = site::build_router(town.app_with(|setup| setup.db = db.clone()));
        db.set_secret([0xa5; 32]);
        crate::page::Visitor::new(router, town.runtime.clone(), "probe.test").get("/readyz").is(503).says("secret");
        ends(elsewhere.run(&["backup", &elsewhere.file("a.zip"), "--database", &town.url]), 1, "none is made");
        ends(elsewhere.run(&["verify", "--database", &town.url]), 0, "were not compared");

        let moved = "UPDATE need SET what = (SELECT o.what FROM need o WHERE o.county_id = $1 AND o.id = $2) WHERE county_id = $1 AND id = $3";
        let read = town.db.write_blocking(town.county, move |tx| {
            tx.execute_one(moved, store::args![complaint.id, sorted.id])?;
            tx.get(sorted.id).map(|need| tx.commit_unaudited(store::UnauditedWriteReason::Nothing, need))
        });
        assert!(matches!(read, Err(store::Error::Corrupt { .. })), "a value opens only in its own row");
    });
}

fn list_files(path: &Path) -> Vec<PathBuf> {
    std::fs::read_dir(path)
        .map_or_else(|_| vec![path.to_owned()], |all| all.flat_map(|one| list_files(&one.unwrap().path())).collect())
}

#[test]
#[ignore = "ci: starts the program"]
fn backups_are_age_files_and_a_lost_key_does_not_go_unnoticed() {
    crate::trouble::on_empty("age", |_, place, url| {
        let (keys, key, folder) = (place.file("keys"), place.file("keys/backup.key"), place.file("backups"));
        let run = |args: &[&str]| place.run(&[args, &["--keys", &keys, "--database", url]].concat());
        let confirm = |typed: &str| {
            std::fs::write(place.file("typed"), typed).unwrap();
            let typed = std::fs::File::open(place.file("typed")).unwrap();
            Ended::of(place.command(&["keys", "confirm", "--keys", &keys]).stdin(typed).output().unwrap())
        };
        ends(run(&["restore", "tests/it/release-0007.zip"]), 0, "is restored");
        ends(run(&["log", "sync"]), 0, "no witness");
        assert!(place.0.join("keys/secret").exists() && !place.0.join("data/secret").exists());
        assert!(run(&["doctor"]).out.contains("in clear"));
        std::fs::create_dir(&folder).unwrap();
        ends(run(&["backup", &folder, "--pieces"]), 0, "the secret are in it");
        let (plain, nights) = (list_files(folder.as_ref()), place.0.join("backups/nights"));
        std::fs::rename(&list_files(&nights)[0], nights.join("wugong-2020-01-01-000000Z.night")).unwrap();

        ends(run(&["keys", "create"]), 0, "paper");
        ends(run(&["backup", &folder]), 0, "nothing opens this backup");
        let paper = run(&["keys", "print"]).out;
        ends(confirm(&paper[..paper.len() - 2]), 2, "wrong or missing");
        ends(confirm(&wugong::backup_key::BackupKey::generate_text()), 2, "another key");
        ends(confirm(&paper.to_lowercase()), 0, "right key");
        ends(run(&["backup", &folder, "--pieces"]), 0, "encrypted");
        assert_eq!(ends(run(&["nights", "check", &folder]), 0, "").matches("is whole").count(), 2);
        assert!(run(&["doctor"]).out.contains("it opens"));
        ends(place.run(&["prune-backups", &folder]), 1, "nothing is deleted");
        ends(run(&["prune-backups", &folder, "--keep", "1"]), 0, "Old nights deleted: 1");

        let (mut opened, signing_key) =
            (String::new(), std::fs::read_to_string(place.file("keys/signing.key")).unwrap());
        for file in list_files(folder.as_ref()).into_iter().filter(|file| !file.ends_with("lock")) {
            assert!(!plain.contains(&file) || file.starts_with(&nights), "{file:?} has a name that can be guessed");
            let age = Command::new("age").args(["-d", "-i", &key]).arg(&file).output().unwrap();
            assert!(age.status.success(), "{file:?}");
            if file.extension().is_none() {
                let _ = flate2::read::GzDecoder::new(age.stdout.as_slice()).read_to_string(&mut opened);
                continue;
            }
            let (file, other) = (file.to_str().unwrap(), Place::new());
            ends(other.run(&["restore", file]), 5, "--backup-key-file");
            ends(other.run(&["restore", file, "--backup-key-file", &key]), 0, "is restored");
            if file.ends_with(".zip.age") {
                std::fs::write(other.file("plain.zip"), age.stdout).unwrap();
                ends(
                    Ended::of(
                        Command::new("python3")
                            .args(["-m", "zipfile", "-t", &other.file("plain.zip")])
                            .output()
                            .unwrap(),
                    ),
                    0,
                    "Done",
                );
            }
        }
        assert!(
            opened.contains("beside/secret") && opened.contains(signing_key.trim()) && !opened.contains("AGE-SECRET")
        );

        std::fs::remove_file(&key).unwrap();
        ends(run(&["backup", &folder, "--pieces"]), 1, "now there is no key");
        ends(run(&["keys", "create"]), 0, "earlier key");
        ends(run(&["doctor"]), 1, "for another key");
        std::fs::remove_file(&key).unwrap();
        ends(confirm(&paper), 0, "right key");
        ends(run(&["nights", "check", &folder]), 0, "is whole");
    });
}
