//! The alarm needs nothing that can have failed. `trouble.rs` fills the disk.

use crate::kill::Program;
use crate::program::Ended;
use crate::public_log::ends;
use civic::record::Actor;
use std::path::Path;
use std::time::{Duration, Instant, SystemTime};
use store::{Db, DbOptions, UnitOfWork};

pub const DUTY_PHONE: &str = "13977009110";

pub fn set_duty_phone(database: &str, data: &Path) {
    let db = Db::open(&DbOptions { url: database.to_owned(), threads: 1 }).unwrap();
    db.set_secret(installation::load_or_create_secret(&data.join("secret")).unwrap());
    let county = installation::list_counties(&db).unwrap().remove(0).id;

    db.write_blocking(county, |tx| {
        let now = installation::now();
        let today = civic::time::CountyTimeZone::china().local_day_of(now);
        let root = store::people::place::get_root(tx)?.id.uuid();
        let mut chance = installation::OsEntropy;
        let mut uow = UnitOfWork::new(tx, Actor::ANONYMOUS_OR_SYSTEM, now, today, &mut chance);

        store::intake::duty_phone::upsert(&mut uow, root, Some(DUTY_PHONE.to_owned()), false)?;
        uow.finish(())
    })
    .unwrap();
    db.checkpoint_sqlite_wal().unwrap();
}

pub fn count_alarms(data: &Path) -> usize {
    let sent = std::fs::read_to_string(data.join("messages.log")).unwrap_or_default();
    sent.lines().filter(|line| line.contains("digest.fault")).count()
}

#[test]
#[ignore = "outage: disturbs running servers"]
fn the_timer_reports_a_stopped_server_without_its_database_and_once_an_hour() {
    let mut program = Program::install("alarm", None);
    set_duty_phone(&program.database, &program.data);
    let data = program.data.clone();
    let run = |program: &Program, command: &str| {
        Ended::of(program.command(&[command, data.to_str().unwrap()]).env("LC_ALL", "C").output().unwrap())
    };

    ends(run(&program, "copy"), 0, "backup_mirror is not set");
    program.start();
    let find_mark = || {
        let files = std::fs::read_dir(data.join("alarms")).into_iter().flatten().map(|file| file.unwrap().path());
        files.into_iter().find(|path| path.extension().is_some_and(|end| end == "sent"))
    };
    let began = Instant::now();
    while find_mark().is_none() {
        assert!(began.elapsed() < Duration::from_secs(60), "the server leaves no contact");
        std::thread::sleep(Duration::from_millis(20));
    }
    let mark = find_mark().unwrap();
    assert!(!std::fs::read_to_string(mark.with_extension("")).unwrap().contains(DUTY_PHONE));

    ends(run(&program, "copy"), 0, "");
    assert_eq!(count_alarms(&data), 0);

    program.kill();
    std::fs::remove_file(&program.database).unwrap();
    std::fs::remove_file(data.join("secret")).unwrap();
    for _ in 0..2 {
        ends(run(&program, "copy"), 1, &program.address.to_string());
        assert_eq!(count_alarms(&data), 1);
    }

    // The file of messages drops a repeated key, and a key lasts for the hour of the clock.
    std::fs::remove_file(data.join("messages.log")).unwrap();
    ends(run(&program, "copy"), 1, "");
    assert_eq!(count_alarms(&data), 0, "the mark outlives the process");

    std::fs::File::open(mark).unwrap().set_modified(SystemTime::now() - Duration::from_secs(3601)).unwrap();
    ends(run(&program, "nightly"), 1, &program.address.to_string());
    assert_eq!(count_alarms(&data), 1);
}

/// Starts a server, does `harm`, and waits for the duty phone's message. What `harm` returns lives until then.
fn expect_alarm<T>(name: &str, harm: impl FnOnce(&Program) -> T) {
    let mut program = Program::install(name, None);
    set_duty_phone(&program.database, &program.data);
    program.start();
    let ask_ready = || crate::operation::ask(&program.address.to_string(), "GET", "/readyz?write=1", &[], "").status;
    let wait_for = |what: &str, has_come: &dyn Fn() -> bool| {
        let began = Instant::now();
        while !has_come() {
            assert!(began.elapsed() < Duration::from_secs(120), "{name}: never {what}\n{}", program.log());
            std::thread::sleep(Duration::from_millis(100));
        }
    };

    wait_for("a contact", &|| std::fs::read_dir(program.data.join("alarms")).is_ok_and(|files| files.count() > 0));
    assert_eq!((ask_ready(), count_alarms(&program.data)), (200, 0));

    let _lasting = harm(&program);
    wait_for("a message", &|| count_alarms(&program.data) == 1);
    assert_eq!(ask_ready(), 503);
}

#[test]
#[ignore = "outage: disturbs running servers"]
fn a_server_that_cannot_save_tells_the_duty_phone_whatever_the_cause() {
    let run_sql = |program: &Program, statement: &str| {
        let database = rusqlite::Connection::open(&program.database).unwrap();
        database.execute_batch(statement).unwrap();
        database
    };

    std::thread::scope(|scope| {
        scope.spawn(|| expect_alarm("locked", |program| run_sql(program, "BEGIN IMMEDIATE")));
        scope.spawn(|| expect_alarm("deleted", |program| std::fs::remove_file(&program.database).unwrap()));
        scope.spawn(|| {
            expect_alarm("log", |program| std::fs::remove_file(format!("{}-wal", program.database)).unwrap())
        });
        scope.spawn(|| {
            expect_alarm("files", |program| {
                let files = program.data.join("files");
                std::fs::remove_dir_all(&files).and_then(|()| std::fs::write(&files, "")).unwrap();
            });
        });
        scope.spawn(|| {
            expect_alarm("forms", |program| {
                run_sql(program, "ALTER TABLE need RENAME TO mislaid");
                for form in 1..=3 {
                    let need = crate::operation::need(form, "the+lane+floods");
                    assert_eq!(
                        crate::operation::ask(&program.address.to_string(), "POST", "/need", &[], &need).status,
                        500
                    );
                }
            });
        });
    });
}
