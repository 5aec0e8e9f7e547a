//! The worker moves old entries and closed matters to the attic. Exports, search and links still find them.

use crate::backup::settings;
use crate::need::{code_of, filled, row};
use crate::program::Place;
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::{self, Category, DecisionStageState, Matter};
use civic::people::standing::StaffRole;
use civic::record::{AuditVerb, EntityKind};
use store::record::verify::{self, VerifyProblem};
use store::record::{dossier, export, proof};
use store::{Db, DbOptions, UnauditedWriteReason, args};
use wugong::work::{PeriodicWorkLastRunTimes, Worker};

/// More than 400 days after a town begins.
const LATER: &str = "2027-06-01 9:00";
const IN_ATTIC: &str = "SELECT COUNT(*) FROM attic_entry WHERE county_id = $1";

fn count(town: &Town, sql: &'static str) -> i64 {
    town.read(move |tx| tx.fetch_number(sql, &[]))
}

fn by_number(town: &Town, number: &str) -> Matter {
    let number = PublicNumber::parse(number).unwrap();
    town.read(move |tx| store::lifecycle::matter::get_by_number(tx, &number))
}

fn change(town: &Town, changed: Matter, verb: AuditVerb) {
    town.deed(move |deed| deed.update(&changed, verb));
}

/// One call of the worker's rounds.
fn round(town: &Town) {
    Worker::new(town.app.clone()).seal_entries_and_run_periodic_work(&mut PeriodicWorkLastRunTimes::default()).unwrap();
}

#[test]
fn a_closed_matter_reads_the_same_from_the_attic_and_from_a_backup_of_it() {
    on_both(|town| {
        let code = code_of(&filled(&town.visitor(), "塘边的护栏断了", "塘边").send());
        let chair = committee(town);
        let form = crate::need_work::taking_up(&chair, &row(town, code), "塘边护栏断裂", "护栏断了一截。");
        form.set("outcome", "do").set("reply", "已经焊好。").tick("is_done", "1").send().is(303);
        let id = row(town, code).matter;
        let open = town.read(move |tx| tx.get(id));
        let number = open.number.as_ref().unwrap().to_string();
        change(town, open.close(0).unwrap(), AuditVerb::Close);
        town.seal();

        town.at(LATER);
        // The other work of a round comes first, so that only the attic lies between the two readings.
        let worker = Worker::new(town.app.clone());
        worker.run_end_of_day_transitions().unwrap();
        worker.delete_expired_rows_and_files().unwrap();
        worker.create_due_disclosures().unwrap();
        worker.escalate_overdue_needs_and_faults().unwrap();
        worker.send_follow_up_questions().unwrap();
        let reader = town.staff(StaffRole::Auditor, town.root);
        let until = town.verify().sealed;
        let record = move |db: &Db| {
            let read = db.read_blocking(town.county, move |tx| {
                let one = tx.get(id)?;
                let (taken, proved) = (
                    dossier::collect_dossier_contents(tx, &[id])?.unwrap(),
                    proof::build_row_proof(tx, &one)?.unwrap(),
                );
                assert!(taken.entries >= 3 && proved.differs.is_empty(), "{taken:?} {proved:?}");
                Ok::<_, store::Error>(format!("{:?} {taken:?} {proved:?}", export::export_county_lines(tx, 0, until)?))
            });
            read.unwrap()
        };
        let words: String = "护栏".bytes().map(|byte| format!("%{byte:02X}")).collect();
        let paths = [
            format!("/s/{}", code.to_digit_string()),
            format!("/m/{number}"),
            format!("/history/matter/{number}"),
            format!("/search?q={words}"),
        ];
        let pages = || paths.iter().map(|path| reader.get(path).ok().text()).collect::<Vec<String>>();
        let hot = || {
            [
                "SELECT COUNT(*) FROM entry WHERE county_id = $1",
                "SELECT COUNT(*) FROM entry_salt WHERE county_id = $1",
                "SELECT COUNT(*) FROM entry_matter WHERE county_id = $1",
                "SELECT COUNT(*) FROM look_alike_word WHERE county_id = $1",
            ]
            .map(|sql| count(town, sql))
        };
        let (seen, recorded, rows) = (pages(), record(&town.db), hot());
        assert!(seen[3].contains("护栏"), "{}", seen[3]);

        round(town);
        assert!(hot().iter().zip(rows).all(|(after, before)| *after < before), "{:?} after {rows:?}", hot());
        assert_eq!(pages(), seen);
        assert_eq!(record(&town.db), recorded);
        assert_eq!(town.verify().problems, []);
        let taken = crate::dossier::taken(town, &reader, &number);
        assert_eq!(crate::dossier::check(&taken).report.faults, []);

        let made =
            wugong::backup::create_backup(&settings(&town.data, &town.url), &town.data.join("copy.zip"), town.now())
                .unwrap();
        let data = town.data.join("restored");
        std::fs::create_dir(&data).unwrap();
        let url = data.join("wugong.db").display().to_string();
        let options = wugong::restore::Restore {
            file: made.path,
            erased: None,
            keep_altered: false,
            skip_damaged_files: false,
            lang: None,
        };
        wugong::restore::restore_archive(&settings(&data, &url), &options, &town.app.locale(app::Lang::En)).unwrap();
        let db = Db::open(&DbOptions { url, threads: 1 }).unwrap();
        let there = |sql: &'static str| db.read_blocking(town.county, move |tx| tx.fetch_number(sql, &[])).unwrap();
        assert_eq!(there(IN_ATTIC), count(town, IN_ATTIC));
        assert_eq!(there("SELECT COUNT(*) FROM matter WHERE county_id = $1 AND in_attic"), 1);
        let lines =
            |db: &Db| db.read_blocking(town.county, move |tx| export::export_county_lines(tx, 0, until)).unwrap();
        assert_eq!(lines(&db), lines(&town.db));
        assert_eq!(verify::verify_county(&db, town.county).unwrap().problems, []);
    });
}

#[test]
fn a_matter_in_the_attic_is_no_look_alike_until_it_is_taken_up_again() {
    on_both(|town| {
        let [rail, lamp] = ["塘边护栏断裂", "三组路灯维修"].map(|title| town.public_matter(town.hamlet, title));
        change(town, by_number(town, &rail).close(0).unwrap(), AuditVerb::Close);
        let typing =
            |what: &str| town.visitor().call("/needs/alike", &[("at", "429990101201-H01"), ("what", what)]).ok();
        town.at("2027-05-01 9:00");
        round(town);
        typing("栏杆断了一截").says(&rail);

        town.at(LATER);
        round(town);
        typing("栏杆断了一截").hides(&rail);
        typing("柳塆三队晚上黑黢黢的").says(&lamp);
        // Neither the check nor the rebuild asks a clock.
        store::search::rebuild_index(&town.db, town.county).unwrap();
        typing("栏杆断了一截").hides(&rail);
        assert_eq!(town.verify().problems, []);

        change(town, by_number(town, &rail).advance_to_state(DecisionStageState::Topic).unwrap(), AuditVerb::Change);
        typing("栏杆断了一截").says(&rail);
        assert_eq!(town.verify().problems, []);
        let id = by_number(town, &rail).id.uuid();
        assert_eq!(
            town.read(move |tx| store::record::entry::find_last_entry(tx, EntityKind::Matter, id)).unwrap().turn,
            3
        );
    });
}

#[test]
fn a_resident_who_erases_everything_leaves_no_salt_in_the_attic() {
    on_both(|town| {
        let house = town.household(town.hamlet, "北巷7号");
        let who = town.villager(town.hamlet, house, "魏长庚");
        town.public_matter(town.hamlet, "三组路灯维修");
        town.seal();
        town.at(LATER);
        let browser = town.resident(who);
        round(town);
        let salted = || {
            let sql = "SELECT salts FROM attic_entry WHERE county_id = $1 AND noun = 'resident' AND noun_id = $2";
            let (salts,): (Vec<u8>,) = town.read(move |tx| tx.fetch_one(sql, args![who]));
            salts.windows(5).any(|bytes| bytes == b"name\0")
        };
        assert!(salted());
        browser.get("/mine/erase").form("/mine/erase").set("what", "all").tick("sure", "1").send().is(303);
        assert!(!salted());
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_worker_goes_on_until_nothing_is_left_for_the_attic_and_every_row_is_still_checked() {
    on_both(|town| {
        // More rows than one batch moves, and than `verify` reads at once.
        let many: Vec<Matter> =
            (0..520).map(|_| matter::create_matter_for_need(town.id(), town.hamlet, town.today())).collect();
        let (first, last) = (many[0].clone(), many[519].id);
        town.deed(move |deed| many.iter().try_for_each(|one| deed.insert(one, AuditVerb::Create)));
        town.seal();
        town.at(LATER);
        change(town, first.with_category(Category::Road), AuditVerb::Change);
        let (worker, mut looked) = (Worker::new(town.app.clone()), PeriodicWorkLastRunTimes::default());
        worker.run_due_periodic_work(&mut looked, &|| true).unwrap();
        assert_eq!(count(town, IN_ATTIC), 0, "it was told to stop");
        worker.seal_entries_and_run_periodic_work(&mut looked).unwrap();
        assert_eq!(count(town, IN_ATTIC), i64::from(store::attic::ARCHIVE_BATCH_ENTRIES_MAX));
        worker.seal_entries_and_run_periodic_work(&mut looked).unwrap();
        assert_eq!(count(town, "SELECT COUNT(*) FROM attic_entry WHERE county_id = $1 AND noun = 'matter'"), 520);
        assert_eq!(
            town.statements(|| worker.run_due_periodic_work(&mut looked, &|| false).unwrap()).1,
            0,
            "it rests again"
        );

        town.write(move |tx| {
            tx.execute_one("UPDATE matter SET categories = 'water' WHERE county_id = $1 AND id = $2", args![last])?;
            Ok(tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
        });
        let report = town.verify();
        assert!(
            matches!(&report.problems[..], [VerifyProblem::Altered { id, .. }] if *id == last.uuid()),
            "{report:?}"
        );
        assert!(report.rows > 520, "{report:?}");
    });
}

#[test]
#[ignore = "ci: starts the program"]
fn the_command_moves_what_is_due_to_the_attic_and_counts_it() {
    on_both(|town| {
        // The command reads the machine's clock, for which this day is long past.
        town.at("2024-01-10 9:00");
        let number = town.public_matter(town.hamlet, "塘边护栏断裂");
        change(town, by_number(town, &number).close(0).unwrap(), AuditVerb::Close);
        town.seal();
        let place = Place::new();
        std::os::unix::fs::symlink(&town.data, place.0.join("data")).unwrap();
        let run = || place.run(&["record", "attic", "--database", &town.url]);
        let (first, again) = (run(), run());
        let said = format!("{} entries and 1 closed matters", count(town, IN_ATTIC));
        assert!(first.code == 0 && first.out.contains(&said), "{first:?}");
        assert!(again.code == 0 && again.out.contains(": 0 entries and 0 closed matters"), "{again:?}");
        if town.engine == "sqlite" {
            assert!(first.out.contains("given back"), "{first:?}");
            assert_eq!(
                town.db.run_on_shared_tables_blocking(false, |tx| tx.fetch_number("PRAGMA freelist_count", &[])),
                Ok(0)
            );
        }
        assert_eq!(town.verify().problems, []);
    });
}
