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
            add_key(&other_process, county, 2);
            db.data_version(county).await;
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
fn an_idle_connection_holds_no_lock() {
    let ground = crate::ground::on_postgres();
    let open = || Db::open(&DbOptions { url: ground.db.url().to_owned(), threads: 1 }).unwrap();
    let (db, operator, runtime) = (open(), open(), tokio::runtime::Runtime::new().unwrap());
    for _ in 0..50 {
        runtime.block_on(share_read_transaction(count_keys(&db, ground.county)));
        assert_eq!(operator.run_on_shared_tables_blocking(true, |tx| tx.execute("LOCK TABLE form_key", &[])), Ok(0));
    }
}
