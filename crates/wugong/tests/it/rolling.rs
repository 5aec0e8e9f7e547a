//! An upgrade without stopping. The program before is the binary, under the load of 32 people. The program after is this test: the
//! same store with further migrations, which writes into what they add. So the test does not depend on the last real migration.

use crate::kill::{Program, Server, under_load, verifies};
use store::migrate::{self, Migration};
use store::{Db, Error, Options, Quiet};
use wugong::installation::now;

const LATER: [Migration; 5] = [
    Migration {
        number: 9001,
        name: "9001_need",
        text: "-- Only adds.\nALTER TABLE need ADD COLUMN later BIGINT NOT NULL DEFAULT 0;",
    },
    Migration { number: 9002, name: "9002_entry", text: "-- Only adds.\nALTER TABLE entry ADD COLUMN later TEXT;" },
    Migration { number: 9003, name: "9003_wait", text: "-- Only adds.\nALTER TABLE wait ADD COLUMN later TEXT;" },
    Migration {
        number: 9004,
        name: "9004_index",
        text: "-- Only adds.\nCREATE INDEX need_later ON need (county_id, later);",
    },
    Migration {
        number: 9005,
        name: "9005_table",
        text:
            "-- Only adds.\nCREATE TABLE later (county_id UUID NOT NULL, id UUID NOT NULL, PRIMARY KEY (county_id, id),
                   FOREIGN KEY (county_id, id) REFERENCES need (county_id, id));",
    },
];
const STOPS: Migration =
    Migration { number: 9006, name: "9006_stops", text: "-- Stop all servers: a table goes.\nDROP TABLE later;" };

/// The program after takes up the needs that it has not seen yet, and says how many.
fn take_up(db: &Db) -> u64 {
    let county = db.shared_now(false, store::people::county::ids).unwrap()[0];
    let written = db.write_now(county, |tx| {
        tx.run(
            "INSERT INTO later (county_id, id) SELECT county_id, id FROM need WHERE county_id = $1 AND later = 0",
            &[],
        )?;
        let rows = tx.run("UPDATE need SET later = 1 WHERE county_id = $1 AND later = 0", &[])?;
        Ok::<_, Error>(tx.commit_quiet(Quiet::Nothing, rows))
    });
    written.unwrap()
}

fn upgraded_under_load(mut before: Program) {
    let after = Db::open(&Options { url: before.database.clone(), threads: 1 }).unwrap();
    let with_stop = [LATER.as_slice(), &[STOPS]].concat();
    let archive = before.data.join("by-the-program-before.zip");
    let mut taken = 0;
    // Needs are acknowledged before and after each round. Any answer but "saved" or "try again" fails the test.
    under_load(&mut before, 2, |before, round| {
        if round == 0 {
            let refused = migrate::with_later(&after, &with_stop, now()).unwrap_err().to_string();
            assert!(refused.contains("Stop all servers"), "{refused}");
            assert_eq!(migrate::with_later(&after, &LATER, now()), Ok(LATER.len()));
        }
        let new = take_up(&after);
        assert!(new > 0, "the program before goes on with the statements that it had prepared");
        taken += new;
        if round == 1 {
            let saved = before.command(&["backup", archive.to_str().unwrap()]).output().unwrap();
            assert!(saved.status.success(), "{}", String::from_utf8_lossy(&saved.stderr));
            before.kill();
            before.start();
        }
    });
    let manifest = wugong::archive::Reader::open(&archive).unwrap().manifest;
    assert_eq!(manifest.schema.last().unwrap().1, "9005_table");
    assert_eq!(manifest.tables.iter().find(|table| table.name == "later").unwrap().rows, taken);
    take_up(&after);
    verifies(&before);

    // No server runs any more.
    assert_eq!(migrate::with_later(&after, &with_stop, now()), Ok(1));
    let refused = before.command(&["serve"]).output().unwrap();
    assert_eq!(refused.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&refused.stderr).contains("newer program"));
}

#[test]
fn the_programs_before_and_after_a_migration_write_at_once_on_sqlite() {
    upgraded_under_load(Program::install("rolling-sqlite", None));
}

#[test]
fn the_programs_before_and_after_a_migration_write_at_once_on_postgresql() {
    let server = Server::start();
    upgraded_under_load(Program::install("rolling-postgres", Some(server.url.clone())));
}
