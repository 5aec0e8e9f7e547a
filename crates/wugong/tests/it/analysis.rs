//! The commands that fill a database analyse it, and so does the worker. Only PostgreSQL's statistics follow the rows.

use crate::kill::{Program, Server};
use crate::standby::until;
use installation::OsEntropy;
use postgres::{Client, NoTls};
use store::{Error, UnauditedWriteReason};

fn analysed(client: &mut Client, table: &str) -> bool {
    !client.query("SELECT 1 FROM pg_stats WHERE tablename::text = $1", &[&table]).unwrap().is_empty()
}

fn run(program: &Program, arguments: &[&str]) {
    let ended = program.command(arguments).output().unwrap();
    assert!(ended.status.success(), "{arguments:?}: {}", String::from_utf8_lossy(&ended.stderr));
}

#[test]
#[ignore = "ci: starts the program"]
fn create_migrate_restore_and_a_thousand_new_rows_each_bring_an_analysis() {
    let (place, server) = (crate::program::Place::new(), Server::start());
    let mut client = Client::connect(&server.url, NoTls).unwrap();
    client.batch_execute("ALTER SYSTEM SET autovacuum = off").unwrap();
    client.batch_execute("SELECT pg_reload_conf()").unwrap();
    let forget = "DELETE FROM pg_statistic WHERE starelid = 'entry'::regclass";
    let address = crate::program::free_address();
    let mut program = Program { data: place.0.join("first"), database: server.url.clone(), address, child: None };

    // An analysis leaves tiny tables alone, so the record needs some hundred entries.
    let (places, archive) = (place.file("places.csv"), place.file("backup.zip"));
    let villages: Vec<String> = (201..=500).map(|n| format!("429990101{n},第{n}村")).collect();
    let list = format!("code,name\n429990000000,嘉禾县\n429990101000,官桥镇\n{}\n", villages.join("\n"));
    std::fs::write(&places, list).unwrap();
    run(
        &program,
        &["county", "create", "--name", "嘉禾县", "--code", "429990", "--officer", "何平", "--places", &places],
    );
    assert!(analysed(&mut client, "entry"), "after county create");

    client.batch_execute(forget).unwrap();
    assert!(!analysed(&mut client, "entry"));
    run(&program, &["migrate"]);
    assert!(analysed(&mut client, "entry"), "after migrate");

    run(&program, &["backup", &archive]);
    let restored = Program { data: place.0.join("second"), database: server.control("more"), address, child: None };
    run(&restored, &["restore", &archive]);
    assert!(analysed(&mut Client::connect(&restored.database, NoTls).unwrap(), "entry"), "after restore");

    // A worker also looks once at its start. That look must be over, or it would find the new rows without their hint.
    client.batch_execute(forget).unwrap();
    program.start();
    until("the worker's first analysis", || analysed(&mut client, "entry"));
    assert!(!analysed(&mut client, "job"));
    let db = installation::open_database(&crate::backup::settings(&program.data, &program.database)).unwrap();
    let (county, now) = (installation::select_county(&db, None).unwrap().id, installation::now());
    let written = db.write_blocking(county, move |tx| {
        for _ in 0..1_000 {
            store::jobs::enqueue(tx, "later", &"x".repeat(100), now.plus_seconds(86_400), now, &mut OsEntropy)?;
        }
        Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Job, ()))
    });
    written.unwrap();
    until("the analysis after a thousand rows", || analysed(&mut client, "job"));
}
