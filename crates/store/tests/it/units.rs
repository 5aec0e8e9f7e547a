//! Units of work: what is kept, who is answered what, and that a group of them is as good as each alone.

use crate::ground::{Ground, NOW, grounds, on_postgres, on_sqlite};
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, mpsc};
use std::time::Duration;
use store::{Db, DbOptions, Error, Result, Tx, UnauditedWriteReason, WriteOutcome, args, form_key};
use uuid::Uuid;

/// A write with one visible effect: the form key of that number.
fn keep(tx: &mut Tx<'_>, number: u128) -> Result<WriteOutcome<u128>> {
    form_key::insert_response(tx, "me", Uuid::from_u128(number), [1; 32], "/there", NOW)?;
    Ok(tx.commit_unaudited(UnauditedWriteReason::Nothing, number))
}

fn kept(ground: &Ground) -> i64 {
    ground
        .db
        .read_blocking(ground.county, |tx| tx.fetch_number("SELECT COUNT(*) FROM form_key WHERE county_id = $1", &[]))
        .unwrap()
}

fn runtime() -> tokio::runtime::Runtime {
    tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build().unwrap()
}

/// Holds the writer until the answer is dropped, so that what comes meanwhile waits together.
fn hold(ground: &Ground) -> mpsc::Sender<()> {
    let (release, released) = mpsc::channel::<()>();
    let (began, begun) = mpsc::channel();
    let (db, county) = (ground.db.clone(), ground.county);
    let released = std::sync::Mutex::new(released);
    std::thread::spawn(move || {
        db.write_blocking(county, move |tx| {
            // The unit runs a second time when a neighbour is refused after it wrote.
            let _ = began.send(());
            let _ = released.lock().unwrap().recv();
            Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
        })
    });
    begun.recv().unwrap();
    release
}

/// Lets the other side come to its queue.
fn settle() {
    std::thread::sleep(Duration::from_millis(150));
}

#[test]
fn the_writer_syncs_every_commit_and_readers_cannot_write_on_sqlite() {
    let ground = on_sqlite();
    let writer = |pragma: &'static str| {
        ground.db.run_on_shared_tables_blocking(true, move |tx| tx.fetch_number(pragma, &[])).unwrap()
    };
    assert_eq!(writer("PRAGMA synchronous"), 2, "FULL");
    assert_eq!(writer("PRAGMA foreign_keys"), 1);
    let mode = |tx: &mut Tx<'_>| tx.fetch_one::<(String,)>("PRAGMA journal_mode", &[]);
    assert_eq!(ground.db.run_on_shared_tables_blocking(true, mode).unwrap().0, "wal");
    assert_eq!(ground.db.run_on_shared_tables_blocking(false, mode).unwrap().0, "wal");
    assert_eq!(
        ground.db.run_on_shared_tables_blocking(false, |tx| tx.fetch_number("PRAGMA query_only", &[])).unwrap(),
        1
    );
}

#[test]
fn a_read_cannot_write() {
    for ground in grounds() {
        let refused = ground.db.read_blocking(ground.county, |tx| {
            form_key::insert_response(tx, "me", Uuid::from_u128(1), [1; 32], "/there", NOW)
        });
        assert!(refused.is_err(), "{}", ground.name);
        assert_eq!(kept(&ground), 0, "{}", ground.name);
    }
}

#[test]
#[ignore = "ci: needs PostgreSQL"]
fn a_write_that_another_program_overtakes_runs_again_and_sees_what_that_one_wrote() {
    let ground = on_postgres();
    ground.db.write_blocking(ground.county, |tx| keep(tx, 1)).unwrap();
    let url = ground.postgres.clone().unwrap();
    let runs = Arc::new(AtomicU32::new(0));
    let counted = runs.clone();
    let seen = ground.db.write_blocking(ground.county, move |tx| {
        let place =
            |tx: &mut Tx<'_>| tx.fetch_one::<(String,)>("SELECT answer FROM form_key WHERE county_id = $1", &[]);
        let before = place(tx)?.0;
        if counted.fetch_add(1, Ordering::SeqCst) == 0 {
            // Somebody who does not wait for the county's turn, such as a person at a console.
            crate::ground::postgres(&url).batch_execute("UPDATE form_key SET answer = '/elsewhere'").unwrap();
        }
        tx.execute("UPDATE form_key SET answer = answer || '/mine' WHERE county_id = $1", &[])?;
        Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Nothing, before))
    });
    assert_eq!((seen.unwrap().as_str(), runs.load(Ordering::SeqCst)), ("/elsewhere", 2));
    let kept: (String,) = ground
        .db
        .read_blocking(ground.county, |tx| tx.fetch_one("SELECT answer FROM form_key WHERE county_id = $1", &[]))
        .unwrap();
    assert_eq!(kept.0, "/elsewhere/mine");
}

#[test]
fn two_hundred_writers_at_once_are_each_answered_once_and_share_commits() {
    for ground in grounds() {
        let before = ground.db.commit_count();
        let version = runtime().block_on(ground.db.data_version(ground.county));
        let runs = Arc::new(AtomicU32::new(0));
        let answers: Vec<u128> = runtime().block_on(async {
            let tasks: Vec<_> = (0..200_u128)
                .map(|number| {
                    let (db, county, runs) = (ground.db.clone(), ground.county, runs.clone());
                    tokio::spawn(async move {
                        // A caller that is told "busy" tries again; its form key makes that safe.
                        loop {
                            let runs = runs.clone();
                            let done = db.write(county, move |tx| {
                                runs.fetch_add(1, Ordering::SeqCst);
                                match form_key::get_idempotency_key_status(tx, "me", Uuid::from_u128(number), [1; 32])?
                                {
                                    form_key::IdempotencyKeyStatus::Fresh => keep(tx, number),
                                    _ => Ok(tx.commit_unaudited(UnauditedWriteReason::Nothing, number)),
                                }
                            });
                            match done.await {
                                Ok(number) => return number,
                                Err(Error::Busy) => {}
                                Err(error) => panic!("{error}"),
                            }
                        }
                    })
                })
                .collect();
            let mut answers = Vec::new();
            for task in tasks {
                answers.push(task.await.unwrap());
            }
            answers
        });
        assert_eq!(answers, (0..200).collect::<Vec<_>>(), "{}", ground.name);
        assert_eq!(kept(&ground), 200, "{}", ground.name);
        assert_ne!(runtime().block_on(ground.db.data_version(ground.county)), version, "{}", ground.name);
        let commits = ground.db.commit_count() - before;
        assert!(commits < 200, "{}: 200 writes, {commits} commits", ground.name);
        assert_eq!(runs.load(Ordering::SeqCst), 200, "{}: each ran once", ground.name);
    }
}

#[test]
fn writes_that_wait_together_are_one_commit() {
    for ground in grounds() {
        let release = hold(&ground);
        let before = ground.db.commit_count();
        let writers: Vec<_> = (0..50_u128)
            .map(|number| {
                let (db, county) = (ground.db.clone(), ground.county);
                std::thread::spawn(move || db.write_blocking(county, move |tx| keep(tx, number)))
            })
            .collect();
        settle();
        drop(release);
        for (number, writer) in writers.into_iter().enumerate() {
            assert_eq!(writer.join().unwrap().unwrap(), number as u128);
        }
        assert_eq!(
            ground.db.commit_count() - before,
            1,
            "{}: the fifty join the unit that held the writer",
            ground.name
        );
        assert_eq!(kept(&ground), 50);
    }
}

#[test]
fn a_refused_unit_and_one_that_panics_leave_their_neighbours_alone() {
    for ground in grounds() {
        let release = hold(&ground);
        let spawn = |number: u128| {
            let (db, county) = (ground.db.clone(), ground.county);
            std::thread::spawn(move || {
                db.write_blocking(county, move |tx| {
                    let done = keep(tx, number)?;
                    match number % 4 {
                        1 => Err(Error::Missing),
                        2 => panic!("a unit panics, which this test wants"),
                        _ => Ok(done),
                    }
                })
            })
        };
        let writers: Vec<_> = (0..12_u128).map(spawn).collect();
        settle();
        drop(release);
        for (number, writer) in writers.into_iter().enumerate() {
            let answer = writer.join().unwrap();
            match number % 4 {
                1 => assert_eq!(answer, Err(Error::Missing), "{}", ground.name),
                2 => assert!(matches!(answer, Err(Error::Engine { .. })), "{} {answer:?}", ground.name),
                _ => assert_eq!(answer, Ok(number as u128), "{}", ground.name),
            }
        }
        assert_eq!(kept(&ground), 6, "{}", ground.name);
        // The thread lives on.
        assert_eq!(ground.db.write_blocking(ground.county, |tx| keep(tx, 100)), Ok(100), "{}", ground.name);
    }
}

/// A write that takes its place in the group.
type Numbered = fn(&mut Tx<'_>, u128) -> Result<WriteOutcome<u128>>;

/// Runs these units as one group, in their order. Answers whether each was kept and how often it ran.
fn as_group(ground: &Ground, units: &[Numbered]) -> Vec<(bool, u32)> {
    let release = hold(ground);
    let sent: Vec<_> = (0..)
        .zip(units.iter().copied())
        .map(|(number, unit)| {
            let runs = Arc::new(AtomicU32::new(0));
            let counted = runs.clone();
            let answer = ground.db.write(ground.county, move |tx| {
                counted.fetch_add(1, Ordering::SeqCst);
                unit(tx, number)
            });
            // On PostgreSQL another thread puts the unit into its line.
            settle();
            (answer, runs)
        })
        .collect();
    drop(release);
    let runtime = runtime();
    sent.into_iter().map(|(answer, runs)| (runtime.block_on(answer).is_ok(), runs.load(Ordering::SeqCst))).collect()
}

#[test]
fn a_group_runs_again_only_after_a_refusal_that_wrote_and_never_repeats_a_long_unit() {
    fn early(tx: &mut Tx<'_>, _: u128) -> Result<WriteOutcome<u128>> {
        tx.fetch_number("SELECT COUNT(*) FROM form_key WHERE county_id = $1", &[]).and(Err(Error::Missing))
    }
    fn late(tx: &mut Tx<'_>, number: u128) -> Result<WriteOutcome<u128>> {
        keep(tx, number).and(Err(Error::Missing))
    }
    fn returning(tx: &mut Tx<'_>, _: u128) -> Result<WriteOutcome<u128>> {
        tx.fetch_all::<(String,)>("DELETE FROM form_key WHERE county_id = $1 RETURNING answer", &[])
            .and(Err(Error::Missing))
    }
    fn long(tx: &mut Tx<'_>, number: u128) -> Result<WriteOutcome<u128>> {
        (0..1000).try_for_each(|_| form_key::get_idempotency_key_status(tx, "me", Uuid::nil(), [1; 32]).map(drop))?;
        keep(tx, number)
    }
    for ground in grounds() {
        let kept_and_cleared = || {
            let clear = |tx: &mut Tx<'_>| {
                let rows = tx.execute("DELETE FROM form_key WHERE county_id = $1", &[])?;
                Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Nothing, rows))
            };
            ground.db.write_blocking(ground.county, clear).unwrap()
        };
        assert_eq!(as_group(&ground, &[keep, early, keep]), [(true, 1), (false, 1), (true, 1)], "{}", ground.name);
        assert_eq!(kept_and_cleared(), 2, "{}", ground.name);
        let ran = as_group(&ground, &[keep, returning, late, keep]);
        assert_eq!(ran, [(true, 2), (false, 1), (false, 1), (true, 1)], "{}", ground.name);
        assert_eq!(kept_and_cleared(), 2, "{}", ground.name);
        assert_eq!(as_group(&ground, &[long, late]), [(true, 1), (false, 1)], "{}", ground.name);
        assert_eq!(kept_and_cleared(), 1, "{}", ground.name);
    }
}

#[test]
fn a_clash_in_the_last_statement_fails_its_own_unit_anywhere_in_a_group() {
    fn clash(tx: &mut Tx<'_>, number: u128) -> Result<WriteOutcome<u128>> {
        keep(tx, number).and_then(|_| keep(tx, number))
    }
    fn read_first(tx: &mut Tx<'_>, number: u128) -> Result<WriteOutcome<u128>> {
        tx.fetch_number("SELECT COUNT(*) FROM form_key WHERE county_id = $1", &[]).and_then(|_| keep(tx, number))
    }
    for at in 0..3 {
        for ground in grounds() {
            let mut units: [Numbered; 3] = [read_first; 3];
            units[at] = clash;
            let ran = as_group(&ground, &units);
            assert!(ran.iter().enumerate().all(|(n, (kept, runs))| *kept == (n != at) && *runs <= 2), "{ran:?}");
            assert_eq!(kept(&ground), 2, "{}", ground.name);
        }
    }
}

#[test]
fn nothing_of_a_unit_is_kept_after_a_statement_failed_in_it_whatever_it_answers() {
    for ground in grounds() {
        ground.db.write_blocking(ground.county, |tx| keep(tx, 1)).unwrap();
        let answer = ground.db.write_blocking(ground.county, |tx| {
            form_key::insert_response(tx, "me", Uuid::from_u128(2), [1; 32], "/there", NOW)?;
            // The error is swallowed: PostgreSQL has given the transaction up, SQLite would go on.
            let _ = form_key::insert_response(tx, "me", Uuid::from_u128(1), [1; 32], "/there", NOW);
            Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
        });
        assert_eq!(answer, Err(Error::Clash), "{}", ground.name);
        assert_eq!(kept(&ground), 1, "{}", ground.name);
    }
}

#[test]
fn when_the_transaction_is_lost_nobody_of_its_group_is_told_that_it_was_kept_on_sqlite() {
    let ground = on_sqlite();
    let release = hold(&ground);
    let spawn = |number: u128| {
        let (db, county) = (ground.db.clone(), ground.county);
        let writer = std::thread::spawn(move || {
            db.write_blocking(county, move |tx| {
                let done = keep(tx, number)?;
                if number == 1 {
                    // As SQLite does by itself when the disk is full: the whole transaction is rolled back.
                    tx.execute(
                        "INSERT OR ROLLBACK INTO county (id, name, division_code, zone, demo, created_at)
                         VALUES ($1, '', '', '', FALSE, 0)",
                        &[],
                    )?;
                }
                Ok::<_, Error>(done)
            })
        });
        std::thread::sleep(Duration::from_millis(50));
        writer
    };
    let writers: Vec<_> = (0..3).map(spawn).collect();
    drop(release);
    let answers: Vec<_> = writers.into_iter().map(|writer| writer.join().unwrap()).collect();
    let told = answers.iter().filter(|answer| answer.is_ok()).count();
    assert_eq!(kept(&ground), told as i64, "{answers:?}");
    assert_eq!(answers[0], Err(Error::Busy), "it was in the group before");
    assert_eq!(answers[1], Err(Error::Clash));
    assert_eq!(answers[2], Ok(2), "it came after and has a transaction of its own");
}

#[test]
fn a_full_disk_refuses_writes_and_keeps_what_was_acknowledged_on_sqlite() {
    let ground = on_sqlite();
    ground.db.write_blocking(ground.county, |tx| keep(tx, 1)).unwrap();
    let pages = ground.db.run_on_shared_tables_blocking(true, |tx| tx.fetch_number("PRAGMA page_count", &[])).unwrap();
    let limit: &'static str = Box::leak(format!("PRAGMA max_page_count = {}", pages + 20).into_boxed_str());
    ground.db.run_on_shared_tables_blocking(true, move |tx| tx.fetch_number(limit, &[])).unwrap();
    let large = "水".repeat(2000);
    let mut acknowledged = 1;
    let mut refused = None;
    for number in 2..200_u128 {
        let large = large.clone();
        let answer = ground.db.write_blocking(ground.county, move |tx| {
            form_key::insert_response(tx, "me", Uuid::from_u128(number), [1; 32], &large, NOW)?;
            Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
        });
        match answer {
            Ok(()) => acknowledged += 1,
            Err(error) => {
                refused = Some(error);
                break;
            }
        }
    }
    assert_eq!(refused, Some(Error::Full));
    assert_eq!(kept(&ground), acknowledged);
    ground
        .db
        .run_on_shared_tables_blocking(true, |tx| tx.fetch_number("PRAGMA max_page_count = 1000000", &[]))
        .unwrap();
    assert_eq!(
        ground.db.write_blocking(ground.county, |tx| keep(tx, 500)),
        Ok(500),
        "room again, and it goes on by itself"
    );
}

#[test]
fn a_full_queue_says_busy_at_once_and_what_waited_is_done_on_sqlite() {
    let ground = on_sqlite();
    let release = hold(&ground);
    let (answered, busy): (Vec<_>, Vec<_>) = runtime().block_on(async {
        let tasks: Vec<_> = (0..4200_u128)
            .map(|number| {
                let (db, county) = (ground.db.clone(), ground.county);
                tokio::spawn(async move { db.write(county, move |tx| keep(tx, number)).await })
            })
            .collect();
        tokio::time::sleep(Duration::from_millis(500)).await;
        let early = tasks.iter().filter(|task| task.is_finished()).count();
        assert_eq!(early, 4200 - 4096, "those for whom there is no room are told before the writer is free");
        drop(release);
        let mut answers = Vec::new();
        for task in tasks {
            answers.push(task.await.unwrap());
        }
        answers.into_iter().partition(|answer: &Result<u128>| answer.is_ok())
    });
    assert!(busy.iter().all(|answer| *answer == Err(Error::Busy)));
    assert_eq!((answered.len(), busy.len()), (4096, 104));
    assert_eq!(kept(&ground), 4096);
}

#[test]
fn a_unit_whose_caller_left_before_it_began_is_not_run_on_sqlite() {
    let ground = on_sqlite();
    let release = hold(&ground);
    runtime().block_on(async {
        let (db, county) = (ground.db.clone(), ground.county);
        let leaves = db.write(county, |tx| keep(tx, 1));
        assert!(tokio::time::timeout(Duration::from_millis(50), leaves).await.is_err());
        let stays = tokio::spawn(async move { db.write(county, |tx| keep(tx, 2)).await });
        tokio::time::sleep(Duration::from_millis(50)).await;
        drop(release);
        assert_eq!(stays.await.unwrap(), Ok(2));
    });
    assert_eq!(kept(&ground), 1);
}

#[test]
#[ignore = "ci: needs PostgreSQL"]
fn reading_and_then_writing_loses_no_change_between_thirty_two_at_once() {
    let ground = on_postgres();
    let county = ground.county;
    ground
        .db
        .write_blocking(county, |tx| {
            tx.execute("INSERT INTO rate_limit (county_id, subject, window_at, used) VALUES ($1, 'n', 0, 0)", &[])?;
            Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Limit, ()))
        })
        .unwrap();
    let busy = Arc::new(AtomicU32::new(0));
    runtime().block_on(async {
        let tasks: Vec<_> = (0..32)
            .map(|_| {
                let (db, busy) = (ground.db.clone(), busy.clone());
                tokio::spawn(async move {
                    for _ in 0..5 {
                        loop {
                            let added = db.write(county, |tx| {
                                let used = tx.fetch_number(
                                    "SELECT used FROM rate_limit WHERE county_id = $1 AND subject = 'n'",
                                    &[],
                                )?;
                                tx.execute(
                                    "UPDATE rate_limit SET used = $2 WHERE county_id = $1 AND subject = 'n'",
                                    args![used + 1],
                                )?;
                                Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Limit, ()))
                            });
                            match added.await {
                                Ok(()) => break,
                                Err(Error::Busy) => busy.fetch_add(1, Ordering::SeqCst),
                                Err(error) => panic!("{error}"),
                            };
                        }
                    }
                })
            })
            .collect();
        for task in tasks {
            task.await.unwrap();
        }
    });
    let used = ground
        .db
        .read_blocking(county, |tx| {
            tx.fetch_number("SELECT used FROM rate_limit WHERE county_id = $1 AND subject = 'n'", &[])
        })
        .unwrap();
    assert_eq!(used, 160, "{} callers were told to try again", busy.load(Ordering::SeqCst));
    println!("160 increments of one row, {} answers of busy", busy.load(Ordering::SeqCst));
}

#[test]
fn a_county_cannot_reach_the_rows_of_another() {
    for ground in grounds() {
        ground.db.write_blocking(ground.county, |tx| keep(tx, 1)).unwrap();
        let other = civic::id::CountyId::from(Uuid::from_u128(77));
        let seen = ground
            .db
            .read_blocking(other, |tx| form_key::get_idempotency_key_status(tx, "me", Uuid::from_u128(1), [1; 32]));
        assert_eq!(seen, Ok(form_key::IdempotencyKeyStatus::Fresh), "{}", ground.name);
        let forgotten = ground.db.write_blocking(other, |tx| {
            let rows = form_key::delete_old_idempotency_keys(tx, NOW.plus_millis(1), 100)?;
            Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Nothing, rows))
        });
        assert_eq!(forgotten, Ok(0), "{}", ground.name);
        // A county that nobody made can write nothing at all.
        assert_eq!(ground.db.write_blocking(other, |tx| keep(tx, 2)), Err(Error::Clash), "{}", ground.name);
    }
}

#[test]
fn the_stamp_of_the_data_changes_with_every_acknowledged_write_of_any_program() {
    for ground in grounds() {
        let file = ground.sqlite.as_ref().map(|file| file.display().to_string());
        let url = file.or_else(|| ground.postgres.clone()).unwrap();
        let other = Db::open(&DbOptions { url, threads: 1 }).unwrap();
        let runtime = runtime();
        let stamp = || {
            (0..100).find_map(|_| {
                std::thread::sleep(Duration::from_millis(5));
                runtime.block_on(ground.db.data_version(ground.county))
            })
        };
        let mut seen = vec![stamp().expect("a database at rest has a stamp")];
        for number in 0..40_u128 {
            // Right after a write there is none, or another one; never one from before.
            if number % 2 == 0 {
                other.write_blocking(ground.county, move |tx| keep(tx, number)).unwrap();
            } else {
                ground.db.write_blocking(ground.county, move |tx| keep(tx, number)).unwrap();
            }
            let after = runtime.block_on(ground.db.data_version(ground.county));
            assert!(!after.is_some_and(|after| seen.contains(&after)), "{} {number}", ground.name);
            if number % 10 == 0 {
                seen.push(stamp().expect("it is at rest again"));
            }
        }

        let stays = (0..50).any(|_| {
            let last = stamp();
            last.is_some() && last == stamp()
        });
        assert!(stays, "{}: at rest it stays", ground.name);
    }
}

#[test]
#[ignore = "ci: needs PostgreSQL"]
fn writes_of_two_server_processes_stand_in_one_line_and_none_is_thrown_back() {
    let ground = on_postgres();
    let other = Db::open(&DbOptions { url: ground.postgres.clone().unwrap(), threads: 3 }).unwrap();
    let runs = Arc::new(AtomicU32::new(0));
    let before = ground.db.commit_count() + other.commit_count();
    runtime().block_on(async {
        let tasks: Vec<_> = (0..400_u128)
            .map(|number| {
                let db = if number % 2 == 0 { ground.db.clone() } else { other.clone() };
                let (county, runs) = (ground.county, runs.clone());
                tokio::spawn(async move {
                    db.write(county, move |tx| {
                        runs.fetch_add(1, Ordering::SeqCst);
                        // What every write of a page does: it looks for its own key and for a row that all of them count in.
                        form_key::get_idempotency_key_status(tx, "me", Uuid::from_u128(number), [1; 32])?;
                        store::limit::try_consume_attempt(tx, "all", NOW, 600_000, 1_000_000)?;
                        keep(tx, number)
                    })
                    .await
                })
            })
            .collect();
        for (number, task) in tasks.into_iter().enumerate() {
            assert_eq!(task.await.unwrap(), Ok(number as u128));
        }
    });
    assert_eq!(kept(&ground), 400);
    assert_eq!(runs.load(Ordering::SeqCst), 400, "each ran once");
    let commits = ground.db.commit_count() + other.commit_count() - before;
    assert!(commits < 400, "400 writes, {commits} commits");
}

#[test]
#[ignore = "ci: needs PostgreSQL"]
fn the_writes_of_a_county_do_not_wait_for_those_of_another() {
    let ground = on_postgres();
    let release = hold(&ground);
    let other = civic::id::CountyId::from(Uuid::from_u128(77));
    // That county does not exist, which its write is told without waiting for the first one.
    assert_eq!(ground.db.write_blocking(other, |tx| keep(tx, 2)), Err(Error::Clash));
    drop(release);
}
