//! A fresh database on the Citus cluster whose coordinator `WUGONG_TEST_CITUS` names (`docs/operating/growing.md`).
//!
//! Citus passes neither `CREATE DATABASE` nor its own extension on to workers, and each database has its own list of nodes.
//! So this connects to every node that the named database lists, with the same user and password.

use postgres::{Client, Config, NoTls};
use std::sync::atomic::{AtomicU64, Ordering};

/// Dropped on every node with this value.
pub struct Database {
    /// Its address on the coordinator.
    pub url: String,
    name: String,
    /// The named database on each node, the coordinator first.
    nodes: Vec<Config>,
}

impl Database {
    /// `None` without the variable; `./x test` says so in its summary.
    pub fn fresh() -> Option<Self> {
        static NEXT: AtomicU64 = AtomicU64::new(0);
        let given = std::env::var("WUGONG_TEST_CITUS").ok().filter(|url| !url.is_empty())?;
        let coordinator: Config = given.parse().expect("WUGONG_TEST_CITUS is no address of PostgreSQL");
        let mut client = coordinator.connect(NoTls).expect("the coordinator in WUGONG_TEST_CITUS does not answer");
        let list = "SELECT nodename, nodeport, groupid = 0 FROM pg_dist_node WHERE isactive AND noderole = 'primary' ORDER BY groupid";
        let rows = client.query(list, &[]).expect("the database in WUGONG_TEST_CITUS needs the extension citus");
        let listed: Vec<(String, i32, bool)> = rows.iter().map(|row| (row.get(0), row.get(1), row.get(2))).collect();

        let mut nodes = vec![coordinator.clone()];
        for (host, port, _) in listed.iter().filter(|(.., is_coordinator)| !is_coordinator) {
            let mut worker = Config::new();
            worker.host(host).port(u16::try_from(*port).unwrap());
            worker.user(coordinator.get_user().expect("WUGONG_TEST_CITUS names no user"));
            worker.dbname(coordinator.get_dbname().expect("WUGONG_TEST_CITUS names no database"));
            if let Some(password) = coordinator.get_password() {
                worker.password(password);
            }
            nodes.push(worker);
        }
        let name = format!("wugong_test_{}_{}", std::process::id(), NEXT.fetch_add(1, Ordering::SeqCst));
        let (base, query) = given.split_at(given.find('?').unwrap_or(given.len()));
        let url = format!("{}/{name}{query}", base.rsplit_once('/').unwrap().0);
        let fresh = Self { url, name, nodes };

        let (name, shards) = (&fresh.name, fresh.nodes.len().max(3) - 1);
        for node in &fresh.nodes {
            let create = format!("CREATE DATABASE {name} TEMPLATE template0 ENCODING 'UTF8' LOCALE 'C'");
            node.connect(NoTls).unwrap().batch_execute(&create).unwrap();
            let mut inside = node.clone().dbname(name).connect(NoTls).unwrap();
            // One shard for each worker, and at least two: each further one costs every story as many tables again.
            inside.batch_execute(&format!("ALTER DATABASE {name} SET citus.shard_count = {shards}")).unwrap();
            inside.batch_execute("CREATE EXTENSION citus").unwrap();
        }
        let mut inside = Client::connect(&fresh.url, NoTls).unwrap();
        for (host, port, is_coordinator) in &listed {
            let function = if *is_coordinator { "citus_set_coordinator_host" } else { "citus_add_node" };
            inside.execute(&format!("SELECT {function}($1, $2)"), &[host, port]).unwrap();
        }
        Some(fresh)
    }
}

impl Drop for Database {
    fn drop(&mut self) {
        for mut client in self.nodes.iter().filter_map(|node| node.connect(NoTls).ok()) {
            let _ = client.batch_execute(&format!("DROP DATABASE IF EXISTS {} WITH (FORCE)", self.name));
        }
    }
}

#[test]
#[ignore = "ci: needs PostgreSQL"]
fn a_connection_does_not_grow_with_the_statements_that_it_runs() {
    for town in crate::town::towns().iter().filter(|town| town.url.starts_with("postgres")) {
        // A new pool knows the county's node at once. A write, because a read may not repeat a statement.
        let db = store::Db::open(&store::DbOptions { url: town.url.clone(), threads: 1 }).unwrap();
        let grown = db.write_blocking(town.county, |tx| {
            let mut run_and_measure = |runs| {
                for _ in 0..runs {
                    tx.fetch_number("SELECT COUNT(*) FROM matter WHERE county_id = $1", &[])?;
                }
                tx.fetch_number(
                    "SELECT SUM(total_bytes)::BIGINT FROM pg_backend_memory_contexts WHERE $1::UUID IS NOT NULL",
                    &[],
                )
            };
            let (warm, later) = (run_and_measure(20)?, run_and_measure(300)?);
            Ok::<_, store::Error>(tx.commit_unaudited(store::UnauditedWriteReason::Nothing, later - warm))
        });
        assert!(grown.as_ref().is_ok_and(|bytes| *bytes < 2_000_000), "{grown:?} bytes on {}", town.url);
    }
}

#[test]
#[ignore = "ci: needs PostgreSQL"]
fn an_analysis_reaches_the_shards() {
    let Some(database) = Database::fresh() else { return eprintln!("SKIPPED: WUGONG_TEST_CITUS names no cluster") };
    let mut client = Client::connect(&database.url, NoTls).unwrap();
    let fill = "CREATE TABLE county (id BIGINT) WITH (autovacuum_enabled = false); SELECT create_distributed_table('county', 'id');
        INSERT INTO county SELECT 1 FROM generate_series(1, 5000)";
    client.batch_execute(fill).unwrap();
    store::refresh_planner_statistics(
        &store::Db::open(&store::DbOptions { url: database.url.clone(), threads: 1 }).unwrap(),
    );
    let known = "SELECT MAX(result::BIGINT) FROM run_command_on_shards('county', 'SELECT reltuples FROM pg_class WHERE oid = %L::regclass')";
    assert_eq!(client.query_one(known, &[]).unwrap().get::<_, i64>(0), 5000);
}

/// Plain PostgreSQL plays a coordinator here, with a second county on a worker that does not answer.
#[test]
#[ignore = "ci: starts the program"]
fn no_secret_is_made_or_bound_while_a_node_is_away() {
    use crate::public_log::ends;
    let town = crate::town::Town::on_postgres();
    let (mut client, other) = (Client::connect(&town.url, NoTls).unwrap(), uuid::Uuid::max());
    let cluster = format!(
        "DELETE FROM key_check;
         INSERT INTO county (id, name, division_code, zone, demo, created_at) VALUES ('{other}', 'b', '1', 'UTC', FALSE, 0);
         {}", include_str!("../../../store/tests/it/lost_worker.sql").replace(":county", &other.to_string())
    );
    client.batch_execute(&cluster).unwrap();
    let place = crate::program::Place::new();
    ends(place.run(&["work", "--database", &town.url]), 1, "no new one is made while a node is away");
    assert!(!place.0.join("data/secret").exists());
    ends(place.run(&["doctor", "--database", &town.url]), 1, "secret does not exist");

    installation::read_or_create_key_file(&place.0.join("data/secret"), &[7; 32]).unwrap();
    ends(place.run(&["migrate", "--database", &town.url]), 0, "a node is away");
    ends(place.run(&["doctor", "--database", &town.url]), 1, "not checked for the counties whose node is away");
    assert_eq!(client.query("SELECT 1 FROM key_check", &[]).unwrap().len(), 0);
    client.batch_execute("DROP VIEW pg_dist_node, pg_dist_partition").unwrap();
    ends(place.run(&["migrate", "--database", &town.url]), 0, "Private columns depend on the secret");
    assert_eq!(client.query("SELECT 1 FROM key_check", &[]).unwrap().len(), 2);
}
