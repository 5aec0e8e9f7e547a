//! Migrations beside running servers. The later migrations are the tests' own, so the list of the program may grow.

use crate::ground::{self, NOW, grounds, on_postgres};
use std::time::Duration;
use store::migrate::{self, Migration};

const ADDS: Migration =
    Migration { number: 9001, name: "9001_adds", text: "-- Only adds.\nALTER TABLE job ADD COLUMN later BIGINT;" };
const STOPS: Migration = Migration {
    number: 9002,
    name: "9002_stops",
    text: "-- Stop all servers: a column goes.\nALTER TABLE job DROP COLUMN later;",
};

#[test]
fn the_database_says_whether_an_older_program_may_still_use_it() {
    for ground in grounds() {
        let db = &ground.db;
        let server = migrate::acquire_server_presence_lock(db).unwrap();
        let refused = migrate::migrate_with_extra_migrations(db, None, &[ADDS, STOPS], NOW).unwrap_err().to_string();
        assert!(refused.contains("9002_stops") && refused.contains("Stop all servers"), "{}: {refused}", ground.name);
        assert_eq!(
            migrate::migrate_with_extra_migrations(db, None, &[ADDS], NOW),
            Ok(1),
            "the refused run applied nothing"
        );
        assert_eq!((migrate::list_pending(db), migrate::migrate(db, None, NOW)), (Ok(Vec::new()), Ok(0)));

        drop(server);
        assert_eq!(migrate::migrate_with_extra_migrations(db, None, &[ADDS, STOPS], NOW), Ok(1));
        for refusal in [migrate::list_pending(db).map(drop), migrate::acquire_server_presence_lock(db).map(drop)] {
            assert!(refusal.unwrap_err().to_string().contains("newer program: it knows 9002_stops"));
        }
    }
}

#[test]
#[ignore = "ci: needs PostgreSQL"]
fn writers_pass_a_migration_that_waits_for_its_table() {
    let index = Migration {
        number: 9002,
        name: "9002_index",
        text: "-- Only adds.\nCREATE INDEX job_later ON job (county_id, later);",
    };
    let ground = on_postgres();
    let url = ground.postgres.as_ref().unwrap();
    let (mut long, mut writer) = (ground::postgres(url), ground::postgres(url));
    // Behind a migration that waited for good, the write would fail here instead of hanging.
    writer.batch_execute("SET lock_timeout = '8s'").unwrap();
    let waits = "SELECT 1 FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'";
    // A backup holds the first lock, and a long write the second.
    for (later, lock) in [(vec![ADDS], "ACCESS SHARE"), (vec![ADDS, index], "ROW EXCLUSIVE")] {
        long.batch_execute(&format!("BEGIN; LOCK job IN {lock} MODE")).unwrap();
        let db = ground.db.clone();
        let migrating = std::thread::spawn(move || migrate::migrate_with_extra_migrations(&db, None, &later, NOW));
        while writer.query(waits, &[]).unwrap().is_empty() {
            assert!(!migrating.is_finished(), "it did not wait for {lock}");
            std::thread::sleep(Duration::from_millis(10));
        }
        writer.batch_execute("UPDATE job SET attempts = attempts").unwrap();
        assert!(!migrating.is_finished());
        long.batch_execute("COMMIT").unwrap();
        assert_eq!(migrating.join().unwrap(), Ok(1));
    }
    let valid = writer.query_one("SELECT indisvalid FROM pg_index WHERE indexrelid = 'job_later'::regclass", &[]);
    assert!(valid.unwrap().get::<_, bool>(0));
}
