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
