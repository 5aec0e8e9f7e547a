//! The reads of one request share a transaction, and never keep a connection from anybody.

use crate::ground::{NOW, grounds};
use civic::id::CountyId;
use store::{Db, DbOptions, Error, UnauditedWriteReason, form_key, share_read_transaction};

async fn count_keys(db: &Db, county: CountyId) -> i64 {
    db.read(county, |tx| tx.fetch_number("SELECT COUNT(*) FROM form_key WHERE county_id = $1", &[])).await.unwrap()
}

/// Writes from another thread, without letting the request wait.
fn add_key(db: &Db, county: CountyId, n: u128) {
    let write = move |tx: &mut store::Tx<'_>| {
        form_key::insert_response(tx, "me", uuid::Uuid::from_u128(n), [1; 32], "/", NOW)?;
        Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
    };
    std::thread::scope(|scope| scope.spawn(|| db.write_blocking(county, write)).join().unwrap()).unwrap();
}

#[test]
fn a_request_reads_one_snapshot_until_it_waits_or_its_process_writes() {
    for ground in grounds() {
        let open = || Db::open(&DbOptions { url: ground.db.url().to_owned(), threads: 2 }).unwrap();
        let (db, other_process, county) = (open(), open(), ground.county);
        tokio::runtime::Runtime::new().unwrap().block_on(share_read_transaction(async {
            assert_eq!([count_keys(&db, county).await, count_keys(&db, county).await], [0, 0]);
            assert_eq!((db.read_transaction_count(), db.statement_count()), (1, 1));
            add_key(&db, county, 1);
            assert_eq!(count_keys(&db, county).await, 1);
            assert_eq!(count_keys(&db, uuid::Uuid::max().into()).await, 0);
            assert_eq!(count_keys(&db, county).await, 1);
            let before = db.data_version(county).await.unwrap();
            assert_eq!(db.data_version(county).await.unwrap(), before);
            count_keys(&db, county).await;
            add_key(&other_process, county, 2);
            assert_ne!(db.data_version(county).await.unwrap(), before);
            assert_eq!(count_keys(&db, county).await, 2, "no older than the version that a cached page gets");
            add_key(&other_process, county, 3);
            tokio::task::yield_now().await;
            assert_eq!(count_keys(&db, county).await, 3);
            let broken =
                db.read(county, |tx| tx.fetch_number("SELECT nothing_here FROM form_key WHERE county_id = $1", &[]));
            assert_eq!(count_keys(&db, county).await, 3, "a failed read spoils no other");
            assert!(matches!(broken.await, Err(Error::Engine { .. })));
        }));
    }
}

#[test]
fn more_requests_than_connections_can_wait_for_each_other() {
    for ground in grounds() {
        let db = Db::open(&DbOptions { url: ground.db.url().to_owned(), threads: 1 }).unwrap();
        let (all_have_read, county) = (std::sync::Arc::new(tokio::sync::Barrier::new(64)), ground.county);
        tokio::runtime::Runtime::new().unwrap().block_on(async {
            let requests: tokio::task::JoinSet<_> = std::iter::repeat_n((db, all_have_read), 64)
                .map(|(db, all_have_read)| {
                    share_read_transaction(async move {
                        count_keys(&db, county).await;
                        all_have_read.wait().await;
                        count_keys(&db, county).await
                    })
                })
                .collect();
            assert_eq!(requests.join_all().await, [0; 64]);
        });
    }
}

/// An open read would keep a migration or a restore from its tables.
#[test]
#[ignore = "ci: needs PostgreSQL"]
fn an_idle_connection_holds_no_lock() {
    let ground = crate::ground::on_postgres();
    let open = || Db::open(&DbOptions { url: ground.db.url().to_owned(), threads: 1 }).unwrap();
    let (db, operator, runtime) = (open(), open(), tokio::runtime::Runtime::new().unwrap());
    for _ in 0..50 {
        runtime.block_on(share_read_transaction(count_keys(&db, ground.county)));
        assert_eq!(operator.run_on_shared_tables_blocking(true, |tx| tx.execute("LOCK TABLE form_key", &[])), Ok(0));
    }
}

#[test]
fn independent_queries_share_a_round_trip_and_only_true_rows_count() {
    const ADD: &str = "SELECT COUNT(*) + $2 FROM form_key WHERE county_id = $1";
    fn add_one(tx: &mut store::Tx<'_>, n: i64) -> store::Result<i64> {
        tx.fetch_number(ADD, &[n.into()])
    }
    for ground in grounds() {
        let (db, county) =
            (Db::open(&DbOptions { url: ground.db.url().to_owned(), threads: 1 }).unwrap(), ground.county);
        add_key(&db, county, 1);
        let runtime = tokio::runtime::Runtime::new().unwrap();
        let read = |load: fn(&mut store::Tx<'_>) -> store::Result<i64>| {
            runtime.block_on(share_read_transaction(async { db.read(county, move |tx| tx.pipeline_reads(load)).await }))
        };
        assert_eq!(read(|tx| (0..20).try_fold(0, |n, _| add_one(tx, n))), Ok(20), "a chain longer than the dry runs");
        assert_eq!(read(|tx| tx.pipeline_reads(|tx| Ok(tx.fetch_one::<(i64,)>(ADD, &[4.into()])?.0))), Ok(5));
        let broken = read(|tx| Ok(add_one(tx, 1)? + add_one(tx, i64::MAX)? + add_one(tx, 2)?));
        assert!(broken.is_err(), "{broken:?}");
        let wide = || read(|tx| (0..200).map(|n| add_one(tx, n)).sum());
        let (_, before) = (wide(), db.round_trip_count());
        assert_eq!(wide(), Ok(20_100));
        assert_eq!(db.round_trip_count() - before, u64::from(ground.postgres.is_some()));
    }
}

#[test]
fn one_statement_finds_the_empty_lists_and_changes_no_result() {
    fn load(tx: &mut store::Tx<'_>) -> store::Result<Vec<Vec<(i64,)>>> {
        let sql = "SELECT CAST($3 AS BIGINT) FROM form_key WHERE county_id = $1 AND $2 LIMIT 9";
        (0..30_i64).map(|n| tx.fetch_all(sql, &[(n % 10 == 7).into(), n.into()])).collect()
    }
    for ground in grounds() {
        let (db, county) = (&ground.db, ground.county);
        add_key(db, county, 1);
        let (expected, before) = (db.read_blocking(county, load).unwrap(), db.statement_count());
        let read = async { db.read(county, |tx| tx.cache_empty_results(load).and_then(|()| load(tx))).await };
        assert_eq!(tokio::runtime::Runtime::new().unwrap().block_on(share_read_transaction(read)).unwrap(), expected);
        assert_eq!((expected.concat(), db.statement_count() - before), (vec![(7,), (17,), (27,)], 4));
    }
}

#[test]
#[ignore = "ci: needs PostgreSQL"]
fn no_statement_starts_parallel_workers() {
    for ground in grounds().into_iter().filter(|ground| ground.postgres.is_some()) {
        let sql = "SELECT CAST(current_setting('max_parallel_workers_per_gather') AS BIGINT)";
        assert_eq!(ground.db.run_on_shared_tables_blocking(false, move |tx| tx.fetch_one(sql, &[])), Ok((0_i64,)));
    }
}
