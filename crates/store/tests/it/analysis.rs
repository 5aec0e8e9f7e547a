//! The planner learns of tables that have grown, and nothing that would mislead it.

use crate::ground::{self, Ground, NOW, chance, grounds, on_postgres, on_sqlite};
use store::{Error, UnauditedWriteReason};

fn insert(ground: &Ground, seed: u64, rows: u32) {
    let put = ground.db.write_blocking(ground.county, move |tx| {
        let mut chance = chance(seed);
        for _ in 0..rows {
            store::jobs::enqueue(tx, "x", &"x".repeat(100), NOW, NOW, &mut chance)?;
        }
        Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Job, ()))
    });
    put.unwrap();
}

#[test]
#[ignore = "ci: needs PostgreSQL"]
fn an_analysis_on_postgresql_takes_grown_tables_and_leaves_tiny_ones() {
    let ground = on_postgres();
    let mut client = ground::postgres(ground.postgres.as_ref().unwrap());
    client.batch_execute("ALTER TABLE job SET (autovacuum_enabled = false)").unwrap();
    let mut known = || {
        store::refresh_planner_statistics(&ground.db);
        client.query_one("SELECT reltuples::BIGINT FROM pg_class WHERE relname = 'job'", &[]).unwrap().get::<_, i64>(0)
    };
    insert(&ground, 1, 5);
    assert!(known() <= 0);
    insert(&ground, 2, 495);
    assert_eq!(known(), 500);
    insert(&ground, 3, 100);
    assert_eq!(known(), 500, "it has not doubled");
    insert(&ground, 4, 600);
    assert_eq!(known(), 1_200);
}

#[test]
fn an_analysis_on_sqlite_brings_the_fixed_statistics_back_on_sqlite() {
    let ground = on_sqlite();
    let conn = rusqlite::Connection::open(ground.sqlite.as_ref().unwrap()).unwrap();
    let known = || -> String {
        conn.query_row("SELECT stat FROM sqlite_stat1 WHERE idx = 'job_due'", [], |row| row.get(0)).unwrap()
    };
    let fixed = known();
    insert(&ground, 1, 5);
    conn.execute_batch("ANALYZE job").unwrap();
    assert_ne!(known(), fixed);
    store::refresh_planner_statistics(&ground.db);
    assert_eq!(known(), fixed);
}

#[test]
fn a_thousand_new_rows_ask_for_an_analysis() {
    for ground in grounds() {
        let bell = ground.db.table_growth_signal();
        insert(&ground, 1, 500);
        assert!(bell.take_received_hints().is_empty(), "{}", ground.name);
        insert(&ground, 2, 500);
        assert!(!bell.take_received_hints().is_empty(), "{}", ground.name);
    }
}
