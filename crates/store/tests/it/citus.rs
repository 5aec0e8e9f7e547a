//! The way onto Citus, as far as plain PostgreSQL can show it: the statements in their order, and what becomes of its errors.
//! None of this runs Citus. The stories do, where `WUGONG_TEST_CITUS` names a cluster.

use crate::ground::{self, Ground, NOW, on_postgres};
use civic::id::CountyId;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use store::NodeAccess;
use store::agenda::BackgroundWork;
use store::migrate::{self, Migration};
use store::{Error, UnauditedWriteReason};

const KEYS: &str =
    "SELECT format('ALTER TABLE %s ADD CONSTRAINT %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid))
    FROM pg_constraint WHERE contype = 'f' ORDER BY 1";
const OF_COUNTIES: &str = "SELECT quote_ident(table_name) FROM information_schema.key_column_usage
    WHERE table_schema = 'public' AND constraint_name LIKE '%pkey' AND column_name = 'county_id' ORDER BY 1";

fn client(ground: &Ground) -> postgres::Client {
    ground::postgres(ground.postgres.as_ref().unwrap())
}

fn texts(client: &mut postgres::Client, query: &str) -> Vec<String> {
    let mut found: Vec<String> = client.query(query, &[]).unwrap().iter().map(|row| row.get(0)).collect();
    found.sort();
    found
}

#[test]
#[ignore = "ci: needs PostgreSQL"]
fn the_distribution_drops_keys_spreads_counties_copies_the_rest_and_adds_the_keys_again() {
    let ground = on_postgres();
    let mut client = client(&ground);
    let statements = migrate::distribution(ground.db.url()).unwrap();
    let marks = [
        " DROP CONSTRAINT ",
        "create_distributed_table",
        "create_reference_table",
        "truncate_local",
        " ADD CONSTRAINT ",
    ];
    let steps: Vec<usize> =
        statements.iter().map(|one| marks.iter().position(|mark| one.contains(mark)).unwrap()).collect();
    assert!(steps.is_sorted(), "{statements:#?}");
    let of = |step: usize| statements.iter().filter(|one| one.contains(marks[step])).cloned().collect::<Vec<_>>();

    let (keys, mut added) = (texts(&mut client, KEYS), of(4));
    added.sort();
    assert_eq!((of(0).len(), &added), (keys.len(), &keys));
    let call = |table: &str, beside: &str| {
        format!("SELECT create_distributed_table('{table}', 'county_id', colocate_with => '{beside}')")
    };
    let mut spread = of(1);
    assert_eq!(spread.remove(0), call("entry", "none"));
    spread.sort();
    let others = texts(&mut client, OF_COUNTIES).into_iter().filter(|table| table != "entry");
    let mut expected: Vec<String> = others.map(|table| call(&table, "entry")).collect();
    expected.sort();
    assert!(expected.len() > 100);
    assert_eq!(spread, expected);
    assert!(of(2).contains(&"SELECT create_reference_table('county')".to_owned()));
    let tables = texts(&mut client, "SELECT tablename::text FROM pg_tables WHERE schemaname = 'public'");
    assert_eq!(of(1).len() + of(2).len(), tables.len() - 1, "only schema_version stays local");
    let emptied = |table: &str| of(3).iter().any(|one| one.contains(&format!("('{table}')")));
    assert!(emptied("entry") && emptied("county") && !emptied("need"), "{:?}", of(3));
}

#[test]
#[ignore = "ci: needs PostgreSQL"]
fn migrate_distributes_once_and_a_later_table_follows_before_a_key_leads_to_it() {
    let ground = on_postgres();
    let mut client = client(&ground);
    let keys = texts(&mut client, KEYS);
    client.batch_execute(include_str!("stand_in.sql")).unwrap();
    let spread = "SELECT logicalrelid::text FROM stand_in.pg_dist_partition WHERE partmethod = 'h'";

    let server = migrate::acquire_server_presence_lock(&ground.db).unwrap();
    let refused = migrate::migrate(&ground.db, None, NOW).unwrap_err().to_string();
    assert!(refused.contains("distributing the tables cannot run beside a server"), "{refused}");
    drop(server);
    for steps in [1, 0] {
        assert_eq!(migrate::migrate(&ground.db, None, NOW), Ok(steps));
    }
    assert_eq!(texts(&mut client, KEYS), keys);
    assert_eq!(texts(&mut client, spread), texts(&mut client, OF_COUNTIES));

    let text = "-- Stop all servers: it's a test; nothing more.
        CREATE TABLE later (county_id UUID NOT NULL REFERENCES county (id), id UUID NOT NULL, PRIMARY KEY (county_id, id),
            FOREIGN KEY (county_id, id) REFERENCES entry (county_id, id));
        ALTER TABLE job ADD COLUMN later_id UUID;
        ALTER TABLE job ADD FOREIGN KEY (county_id, later_id) REFERENCES later (county_id, id);";
    assert_eq!(
        migrate::migrate_with_extra_migrations(
            &ground.db,
            None,
            &[Migration { number: 9001, name: "9001_later", text }],
            NOW
        ),
        Ok(1)
    );
    assert!(texts(&mut client, spread).contains(&"later".to_owned()));
    assert_eq!(texts(&mut client, KEYS).len(), keys.len() + 3);
    assert_eq!(migrate::distribution(ground.db.url()), Ok(Vec::new()));
}

#[test]
#[ignore = "ci: needs PostgreSQL"]
fn a_lost_race_is_run_again_and_a_commit_of_unknown_outcome_never() {
    let ground = on_postgres();
    let mut client = client(&ground);
    let warning =
        |code: &str| format!("RAISE WARNING 'worker' USING ERRCODE = '{code}'; RAISE WARNING 'failed to commit';");
    let internal = Err(Error::Engine { code: "XX000".to_owned(), message: "refused".to_owned() });
    // When it fails, what the server says first, its error, how often; then the answer and the runs.
    let cases = [
        ("DEFERRED", warning("40001"), "XX000", 1, Ok(()), 2),
        ("DEFERRED", warning("08006"), "XX000", 1, Err(Error::Busy), 1),
        ("DEFERRED", warning("40001") + &warning("08006"), "XX000", 1, Err(Error::Busy), 1),
        ("DEFERRED", String::new(), "XX000", 1, Err(Error::Busy), 1),
        ("DEFERRED", String::new(), "08006", 1, Err(Error::Busy), 1),
        ("IMMEDIATE", String::new(), "08006", 1, Err(Error::Busy), 1),
        ("IMMEDIATE", String::new(), "XX000", 1, Ok(()), 2),
        ("IMMEDIATE", String::new(), "40001", 5, Ok(()), 6),
        ("IMMEDIATE", String::new(), "XX000", 9, internal, 3),
    ];
    client.batch_execute("CREATE TABLE x (county_id UUID); CREATE SEQUENCE tries").unwrap();
    for (when, first, code, times, answer, runs) in cases {
        let fails = format!(
            "DELETE FROM x; ALTER SEQUENCE tries RESTART; DROP FUNCTION IF EXISTS fails CASCADE;
             CREATE FUNCTION fails() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                 IF nextval('tries') <= {times} THEN {first} RAISE 'refused' USING ERRCODE = '{code}'; END IF; RETURN NULL; END $$;
             CREATE CONSTRAINT TRIGGER fails AFTER INSERT ON x DEFERRABLE INITIALLY {when} FOR EACH ROW EXECUTE FUNCTION fails()"
        );
        client.batch_execute(&fails).unwrap();
        let ran = Arc::new(AtomicU32::new(0));
        let counted = ran.clone();
        let written: store::Result<()> = ground.db.write_blocking(ground.county, move |tx| {
            counted.fetch_add(1, Ordering::SeqCst);
            tx.execute("INSERT INTO x (county_id) VALUES ($1)", &[])?;
            Ok(tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
        });
        let rows = texts(&mut client, "SELECT county_id::text FROM x").len();
        let expected = (usize::from(answer.is_ok()), answer, runs);
        assert_eq!((rows, written, ran.load(Ordering::SeqCst)), expected, "{when} {first} {code}");
    }
}

fn insert_numbers(
    db: &store::Db,
    county: CountyId,
    numbers: impl Fn() -> Vec<i64> + Send + 'static,
) -> store::Result<()> {
    db.write_blocking(county, move |tx| {
        for n in numbers() {
            tx.execute("INSERT INTO x (county_id, n) VALUES ($1, $2)", store::args![n])?;
        }
        Ok(tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
    })
}

#[test]
#[ignore = "ci: needs PostgreSQL"]
fn inserts_share_a_round_trip_and_change_only_their_countys_version() {
    let ground = on_postgres();
    client(&ground).batch_execute("CREATE TABLE x (county_id UUID, n BIGINT PRIMARY KEY)").unwrap();
    let db = store::Db::open(&store::DbOptions { url: ground.db.url().to_owned(), threads: 1 }).unwrap();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let version = || runtime.block_on(db.data_version(ground.county)).unwrap();
    let before = version();
    for n in [-1, -2] {
        insert_numbers(&db, uuid::Uuid::max().into(), move || vec![n]).unwrap();
    }
    assert_eq!(insert_numbers(&db, ground.county, || vec![1, 2, 1, 3]), Err(Error::Clash));
    assert_eq!(version(), before);
    let trips = db.round_trip_count();
    insert_numbers(&db, ground.county, || (0..100).collect()).unwrap();
    // Begin, rows and commit. The locks of this write and the last are released after their answers.
    assert!((3..=5).contains(&(db.round_trip_count() - trips)));
    assert_ne!(version(), before);
    assert_eq!(texts(&mut client(&ground), "SELECT COUNT(*)::text FROM x"), ["102"]);
}

/// While a shard moves, two servers can hold a county's lock on two nodes.
#[test]
#[ignore = "ci: needs PostgreSQL"]
fn a_write_runs_again_if_another_passed_the_lock_and_then_meets_its_fence() {
    let ground = on_postgres();
    client(&ground).batch_execute("CREATE TABLE x (county_id UUID, n BIGINT PRIMARY KEY)").unwrap();
    let pause = "INSERT INTO custody (county_id, state, version) SELECT id, 'paused', 1 FROM county";
    for (meanwhile, answer) in [("", Ok(())), (pause, Err(Error::Busy))] {
        let (url, runs) = (ground.db.url().to_owned(), AtomicU32::new(0));
        let written = insert_numbers(&ground.db, ground.county, move || {
            let run = runs.fetch_add(1, Ordering::SeqCst);
            if run == 0 {
                ground::postgres(&url)
                    .batch_execute(&format!("UPDATE county_version SET stamp = gen_random_uuid(); {meanwhile}"))
                    .unwrap();
            }
            vec![run.into()]
        });
        assert_eq!((written, texts(&mut client(&ground), "SELECT n::text FROM x")), (answer, vec!["1".to_owned()]));
    }
}

#[test]
#[ignore = "ci: needs PostgreSQL"]
fn a_county_on_a_lost_node_is_refused_and_left_out_of_every_statement_over_all_counties() {
    let ground = on_postgres();
    let other = uuid::Uuid::max();
    let cluster = format!(
        "INSERT INTO county (id, name, division_code, zone, demo, created_at) VALUES ('{other}', 'b', '1', 'UTC', FALSE, 0);
         {}", include_str!("lost_worker.sql").replace(":county", &ground.county.to_string())
    );
    client(&ground).batch_execute(&cluster).unwrap();
    let db = store::Db::open(&store::DbOptions { url: ground.db.url().to_owned(), threads: 1 }).unwrap();
    let nodes: Vec<_> = db.list_cluster_nodes().into_iter().map(|node| (node.access, node.counties)).collect();
    assert_eq!(nodes, [(NodeAccess::ThroughCoordinator, vec![other.into()]), (NodeAccess::Away, vec![ground.county])]);
    assert_eq!(db.read_blocking(ground.county, store::custody::get_hosting_status), Err(Error::Busy));
    assert_eq!(migrate::list_pending(&db), Ok(Vec::new()));
    let hosted = db.run_on_shared_tables_blocking(false, store::custody::list_all).unwrap();
    assert_eq!((hosted[0].county, hosted[0].state), (ground.county, store::custody::CountyHostingState::Paused));
    let metrics = db.run_on_shared_tables_blocking(false, |tx| store::metrics::load_county_metrics(tx, NOW)).unwrap();
    assert_eq!(metrics.into_keys().collect::<Vec<_>>(), [other.into()]);
    let survey = |db: &store::Db, work| {
        db.run_on_shared_tables_blocking(false, move |tx| store::agenda::list_counties_with_pending_work(tx, work))
            .unwrap()
            .len()
    };
    assert_eq!(survey(&ground.db, BackgroundWork::Seal), 1);
    assert_eq!(
        [BackgroundWork::Seal, BackgroundWork::Jobs, BackgroundWork::Alerts, BackgroundWork::Exchange]
            .map(|work| survey(&db, work)),
        [0; 4]
    );
    for one in crate::source::statements()
        .iter()
        .filter(|one| one.text.starts_with("SELECT county_id") && !one.text.contains("county_id = $1"))
    {
        assert!(one.text.contains("/* reachable: "), "{} would fail while a node is away", one.place);
    }
}

#[test]
#[ignore = "ci: needs PostgreSQL"]
fn of_two_counties_that_are_created_at_once_with_one_code_one_sees_the_other() {
    let ground = on_postgres();
    let both_began = Arc::new(std::sync::Barrier::new(2));
    let threads = [7, 8].map(|n| {
        let (db, both_began, first_run) = (ground.db.clone(), both_began.clone(), std::sync::Once::new());
        std::thread::spawn(move || {
            db.write_blocking(uuid::Uuid::from_u128(n << 20).into(), move |tx| {
                store::custody::get_hosting_status(tx)?;
                first_run.call_once(|| { both_began.wait(); });
                let is_taken = store::people::county::is_code_or_host_taken(tx, "1", None)?;
                tx.execute("INSERT INTO county (id, name, division_code, zone, demo, created_at) VALUES ($1, 'b', '1', 'UTC', FALSE, 0)", &[])?;
                Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Nothing, is_taken))
            })
        })
    });
    let [one, other] = threads.map(|thread| thread.join().unwrap().unwrap());
    assert_ne!(one, other);
}

#[test]
#[ignore = "ci: needs PostgreSQL"]
fn citus_gets_custom_plans_unless_the_database_has_its_own_setting() {
    let ground = on_postgres();
    let mode = || {
        let db = store::Db::open(&store::DbOptions { url: ground.db.url().to_owned(), threads: 1 }).unwrap();
        let sql = "SELECT current_setting('plan_cache_mode')";
        db.run_on_shared_tables_blocking(false, |tx| tx.fetch_one::<(String,)>(sql, &[])).unwrap().0
    };
    let mut client = client(&ground);
    assert_ne!(mode(), "force_custom_plan");
    client.batch_execute("CREATE TABLE pg_dist_node ()").unwrap();
    assert_eq!(mode(), "force_custom_plan");
    let name = texts(&mut client, "SELECT current_database()::TEXT").remove(0);
    client.batch_execute(&format!("ALTER DATABASE {name} SET plan_cache_mode = auto")).unwrap();
    assert_eq!(mode(), "auto");
    client.batch_execute(&format!("ALTER DATABASE {name} SET citus.version = '13.2.2'")).unwrap();
    assert_eq!(mode(), "force_custom_plan", "this release is known to leak");
}
