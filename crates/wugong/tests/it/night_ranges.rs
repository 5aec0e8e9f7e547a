//! A night skips the rows and files that no write has touched, and misses nothing.

use crate::backup::settings;
use crate::nights::holding;
use crate::program::Place;
use crate::town::{Town, on_both};
use wugong::archive::BackupReader;
use wugong::nights::write::{IncrementalBackupOutcome, store_incremental_backup};

/// 2026-04-02, early in a month.
const START: civic::time::Timestamp = civic::time::Timestamp::from_millis(1_775_100_000_000);

fn store_night(town: &Town, folder: &Place, day: i64, read_all: bool) -> IncrementalBackupOutcome {
    store_incremental_backup(&settings(&town.data, &town.url), &folder.0, START.plus_seconds(day * 86_400), read_all)
        .unwrap()
}

/// Compares the night after `write` with an archive, which reads every row.
pub fn assert_night_follows(town: &Town, write: impl FnOnce()) {
    let folder = Place::new();
    store_night(town, &folder, 0, false);
    write();
    let night = store_night(town, &folder, 1, false);
    assert!(night.skipped_rows > 0);
    wugong::backup::create_backup(&settings(&town.data, &town.url), &folder.0.join("all.zip"), START).unwrap();
    assert_eq!(
        folder.run(&["nights", "archive", night.made.path.to_str().unwrap(), &folder.file("night.zip")]).code,
        0
    );
    let [all, stored] = ["all.zip", "night.zip"].map(|name| BackupReader::open(&folder.0.join(name)).unwrap().manifest);
    assert_eq!(all.parts.len(), stored.parts.len());
    let differing = all.parts.iter().zip(&stored.parts).filter(|(one, other)| one != other);
    // Only the archive has the note of that night.
    assert_eq!(differing.map(|(part, _)| &part.name).collect::<Vec<_>>(), ["tables/backup.jsonl"]);
}

fn execute(town: &Town, sql: &'static str, n: i64) {
    town.write(move |tx| {
        tx.execute(sql, &[(n * 16).into()])?;
        Ok(tx.commit_unaudited(store::UnauditedWriteReason::Nothing, ()))
    });
}

#[test]
#[ignore = "ci: starts the program"]
fn a_night_reads_only_written_ranges_and_everything_after_damage_or_in_a_new_month() {
    on_both(|town| {
        let folder = Place::new();
        let skipped = |day| store_night(town, &folder, day, false).skipped_rows;
        // Three ranges of 1,024 rows.
        town.write(|tx| {
            let insert = "INSERT INTO attic_entry (county_id, seq, id, at, turn, verb, noun, noun_id, facts, salts, hash_kind, hash)
                VALUES ($1, $2, $3, 0, 1, '', '', $3, 'marked', $4, '', $4)";
            for n in 1024..4096_u32 {
                tx.execute(insert, &[(n * 16).into(), uuid::Uuid::from_u128(n.into()).into(), vec![0_u8].into()])?;
            }
            Ok(tx.commit_unaudited(store::UnauditedWriteReason::Nothing, ()))
        });
        assert_eq!([skipped(0), skipped(1)], [0, 3072]);
        for (sql, unread) in [
            ("UPDATE attic_entry SET turn = 2 WHERE county_id = $1 AND seq = $2", 2048),
            ("UPDATE attic_entry SET turn = 3 WHERE county_id = $1 AND seq <= $2", 0),
            ("DELETE FROM attic_entry WHERE county_id = $1 AND seq <= $2 RETURNING seq", 2048),
        ] {
            execute(town, sql, 1025);
            assert_eq!(skipped(2), unread, "{sql}");
        }
        // Another folder's night stamps the range anew, which must not hide the write from this folder.
        execute(town, "DELETE FROM attic_entry WHERE county_id = $1 AND seq = $2", 1026);
        store_night(town, &Place::new(), 3, false);
        assert_eq!(skipped(3), 2048);

        let piece = holding(&folder, &uuid::Uuid::from_u128(4000).to_string()).remove(0);
        std::fs::remove_file(&piece).unwrap();
        let night = store_night(town, &folder, 4, false);
        assert_eq!(night.mended, [piece.as_path()]);
        let archive = ["nights", "archive", night.made.path.to_str().unwrap(), &folder.file("night.zip")];
        let root = folder.0.to_str().unwrap();
        for (command, code) in [(&["nights", "check", root][..], 5), (&archive, 5), (&["prune-backups", root], 1)] {
            let mut bytes = std::fs::read(&piece).unwrap();
            bytes[100] ^= 0x10;
            std::fs::write(&piece, bytes).unwrap();
            assert_eq!(folder.run(command).code, code);
            assert_eq!(store_night(town, &folder, 4, false).mended, [piece.as_path()]);
        }
        assert_eq!(store_night(town, &folder, 5, true).skipped_rows, 0);
        assert_eq!([skipped(6), skipped(31)], [3069, 0]);
    });
}

#[test]
#[ignore = "ci: starts the program"]
fn a_night_reads_only_the_new_ones_of_many_files() {
    let (town, folder) = (Town::on_sqlite(), Place::new());
    let add_file = |n: u8| {
        let row = store::files::FileRow {
            id: town.id(),
            digest: town.app.setup().files.save(&[n]).unwrap(),
            media_type: "image/png".into(),
            bytes_len: 1,
            kind: store::files::FileKind::Scan,
            created_at: town.now(),
        };
        town.write(move |tx| {
            store::files::insert(tx, &row).map(|_| tx.commit_unaudited(store::UnauditedWriteReason::Nothing, ()))
        });
    };
    (0..200).for_each(add_file);
    store_night(&town, &folder, 0, false);
    std::fs::remove_dir_all(town.data.join("files")).unwrap();
    store::files::FileStore::open(&town.data.join("files")).unwrap();
    add_file(200);
    let night = store_night(&town, &folder, 1, false).made;
    assert_eq!((night.files, night.missing.len()), (201, 0));
    assert_eq!(Place::new().run(&["restore", night.path.to_str().unwrap()]).code, 0);
    assert_eq!(store_night(&town, &folder, 2, true).made.missing.len(), 200);
}

#[test]
fn a_table_that_changes_without_a_statement_or_outlives_its_county_is_always_read_on_sqlite() {
    let sql = "SELECT name FROM pragma_table_list t WHERE type = 'table' AND name NOT LIKE 'sqlite_%' AND (
        NOT EXISTS (SELECT 1 FROM pragma_foreign_key_list(t.name))
        OR EXISTS (SELECT 1 FROM pragma_foreign_key_list(t.name) WHERE on_delete <> 'NO ACTION' OR on_update <> 'NO ACTION'))";
    let tables = Town::on_sqlite()
        .db
        .run_on_shared_tables_blocking(false, move |tx| tx.fetch_all::<(String,)>(sql, &[]))
        .unwrap();
    assert!(!tables.is_empty());
    for (table,) in tables {
        assert!(
            store::copy::ALWAYS_READ_TABLES.iter().chain(store::copy::SKIPPED_TABLES).any(|(name, _)| *name == table),
            "{table}"
        );
    }
}
