//! PostgreSQL databases that stories use one after another.
//!
//! Copying a database, preparing its statements and dropping it costs three times as much as an ordinary story. So a finished story's
//! database gets the template's rows back, and keeps its connection for the next story.

use postgres::{Client, NoTls};
use std::io::{Read, Write};
use std::sync::Mutex;
use store::{Db, DbOptions};

/// Deleted rows stay in the files and slow the statements down, so a database that has grown by this much is dropped.
const GROWTH_BYTES_MAX: i64 = 12 << 20;
const USED_TABLES: &str = "SELECT oid::regclass::text FROM pg_class
    WHERE relkind = 'r' AND relnamespace = 'public'::regnamespace AND pg_relation_size(oid) > 0";
/// A digest of the schema and of the planner's statistics, and the size in bytes.
const SHAPE: &str = "SELECT md5(string_agg(concat_ws(' ', relname, relnatts, reltuples), ' ' ORDER BY relname)),
    SUM(pg_relation_size(oid))::bigint FROM pg_class WHERE relnamespace = 'public'::regnamespace";

static IDLE: Mutex<Vec<Database>> = Mutex::new(Vec::new());

struct Database {
    server: String,
    name: String,
    db: Db,
    client: Client,
    initial_shape: (String, i64),
    /// Each table of the template that has rows, with the rows as `COPY` writes them.
    initial_rows: Vec<(String, Vec<u8>)>,
}

/// A database in the state of its template. It returns to the pool when this is dropped.
pub struct Lease(Mutex<Option<Database>>);

impl Lease {
    /// Takes an idle database. If there is none, `create` copies the template and returns the copy's name.
    pub fn take(server: &str, threads: usize, create: impl FnOnce() -> String) -> Self {
        let idle = IDLE.lock().unwrap().pop();
        Self(Mutex::new(Some(idle.unwrap_or_else(|| Database::open(server, create(), threads)))))
    }

    pub fn db(&self) -> Db {
        self.0.lock().unwrap().as_ref().unwrap().db.clone()
    }
}

impl Drop for Lease {
    fn drop(&mut self) {
        let mut database = self.0.get_mut().unwrap().take().unwrap();
        if !std::thread::panicking() && database.is_reusable() {
            database.restore_rows();
            IDLE.lock().unwrap().push(database);
        } else {
            drop_database(&database.server, &database.name);
        }
    }
}

impl Database {
    fn open(server: &str, name: String, threads: usize) -> Self {
        let url = crate::town::address(server, &name);
        let mut client = Client::connect(&url, NoTls).unwrap();
        // A replica checks no foreign keys, so the order of the tables does not matter.
        client.batch_execute("SET session_replication_role = replica").unwrap();
        let mut initial_rows = Vec::new();
        for table in list_used_tables(&mut client) {
            let mut rows = Vec::new();
            client.copy_out(&format!("COPY {table} TO STDOUT")).unwrap().read_to_end(&mut rows).unwrap();
            initial_rows.push((table, rows));
        }
        let (db, initial_shape) = (Db::open(&DbOptions { url, threads }).unwrap(), read_shape(&mut client).unwrap());
        Self { server: server.to_owned(), name, db, client, initial_shape, initial_rows }
    }

    /// Whether nothing of the last story can write any more, and it changed only rows.
    fn is_reusable(&mut self) -> bool {
        let (digest, bytes) = &self.initial_shape;
        self.db.is_last_handle()
            // It waits behind whatever the story left in the queue.
            && self.db.run_on_shared_tables_blocking(false, |_| Ok::<_, store::Error>(())).is_ok()
            && read_shape(&mut self.client).is_some_and(|now| now.0 == *digest && now.1 - bytes < GROWTH_BYTES_MAX)
    }

    fn restore_rows(&mut self) {
        let deletes: String =
            list_used_tables(&mut self.client).iter().map(|table| format!("DELETE FROM {table};")).collect();
        self.client.batch_execute(&deletes).unwrap();
        for (table, rows) in &self.initial_rows {
            let mut writer = self.client.copy_in(&format!("COPY {table} FROM STDIN")).unwrap();
            writer.write_all(rows).unwrap();
            writer.finish().unwrap();
        }
    }
}

fn list_used_tables(client: &mut Client) -> Vec<String> {
    client.query(USED_TABLES, &[]).unwrap().iter().map(|row| row.get(0)).collect()
}

fn read_shape(client: &mut Client) -> Option<(String, i64)> {
    client.query_one(SHAPE, &[]).ok().map(|row| (row.get(0), row.get(1)))
}

/// Keeps the server from vacuuming and analysing the template's copies, so that a story meets the same plans and order of rows in each run.
pub fn disable_autovacuum(url: &str) {
    let mut client = Client::connect(url, NoTls).unwrap();
    let tables = client.query("SELECT tablename::text FROM pg_tables WHERE schemaname = 'public'", &[]).unwrap();
    let alter =
        |row: &postgres::Row| format!("ALTER TABLE \"{}\" SET (autovacuum_enabled = off);", row.get::<_, &str>(0));
    client.batch_execute(&tables.iter().map(alter).collect::<String>()).unwrap();
}

pub fn drop_database(server: &str, name: &str) {
    if let Ok(mut client) = Client::connect(server, NoTls) {
        let _ = client.batch_execute(&format!("DROP DATABASE {name} WITH (FORCE)"));
    }
}

/// An empty database that is dropped with this value.
pub struct EmptyDatabase {
    server: String,
    name: String,
    pub url: String,
}

impl EmptyDatabase {
    /// `options` are those of `CREATE DATABASE`.
    pub fn create(server: &str, purpose: &str, options: &str) -> Self {
        let name = format!("{purpose}_{}", std::process::id());
        Client::connect(server, NoTls).unwrap().batch_execute(&format!("CREATE DATABASE {name} {options}")).unwrap();
        Self { url: crate::town::address(server, &name), server: server.to_owned(), name }
    }
}

impl Drop for EmptyDatabase {
    fn drop(&mut self) {
        drop_database(&self.server, &self.name);
    }
}
