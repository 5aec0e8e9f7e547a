//! The attic: the record reads the same wherever its entries lie, and `verify` names what was altered there.

use crate::ground::{Ground, NOW, chance, deed, grounds};
use civic::id::MatterId;
use civic::record::{Actor, AuditFieldWriter, AuditVerb, Auditable, EntityKind};
use civic::time::{CountyTimeZone, Timestamp};
use store::record::verify::{self, VerifyProblem};
use store::record::{dossier, entry, export, seal};
use store::{Error, UnauditedWriteReason, UnitOfWork, attic};
use uuid::Uuid;

const DAY_MS: i64 = 86_400_000;
const LATER: Timestamp = NOW.plus_millis(401 * DAY_MS);
const MATTER: Uuid = Uuid::from_u128(5);

struct Show(u128);
impl Auditable for Show {
    // A noun whose rows are not read again: these tests are about entries alone.
    const NOUN: EntityKind = EntityKind::File;
    fn noun_id(&self) -> Uuid {
        Uuid::from_u128(self.0)
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![MatterId::from(MATTER), MatterId::from(Uuid::from_u128(100 + self.0))]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_text_digest("phone", "13900000001");
        sheet.write_text_digest("reason", "怕水排到后墙");
    }
}

/// Writes and seals one entry for each of these nouns.
fn write(ground: &Ground, nouns: &'static [u128]) {
    for noun in nouns {
        ground
            .db
            .write_blocking(ground.county, move |tx| {
                deed(tx, |deed| deed.write_audit_entry(&Show(*noun), AuditVerb::Count))
            })
            .unwrap();
        ground.db.write_blocking(ground.county, seal::seal_pending).unwrap();
    }
}

fn moved(ground: &Ground, now: Timestamp, entries_max: u32) -> usize {
    ground.db.write_blocking(ground.county, move |tx| attic::archive_batch(tx, now, entries_max)).unwrap().entries
}

fn problems(ground: &Ground) -> Vec<VerifyProblem> {
    verify::verify_county(&ground.db, ground.county).unwrap().problems
}

fn by_hand(ground: &Ground, sql: &'static str) {
    let run = ground.db.write_blocking(ground.county, move |tx| {
        // SQLite counts no rows for a new table.
        assert!(tx.execute(sql, &[])? > 0 || sql.starts_with("CREATE"), "{sql}");
        Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
    });
    run.unwrap();
}

/// What the readers of the record answer.
fn told(ground: &Ground) -> String {
    let read = ground.db.read_blocking(ground.county, |tx| {
        let matter = MatterId::from(MATTER);
        let last = entry::find_last_entry(tx, EntityKind::File, Uuid::from_u128(1))?.unwrap();
        let timeline = entry::list_by_matter(tx, matter, None, 100)?;
        let page = entry::list_by_matter(tx, matter, Some((timeline[0].at, timeline[0].id)), 2)?;
        assert_eq!(page, timeline[1..3]);
        let lines = (export::export_county_lines(tx, 0, 100)?, export::export_county_lines(tx, 2, 4)?);
        let collected = (dossier::count_entries(tx, &[matter])?, dossier::collect_dossier_contents(tx, &[matter])?);
        let beside = (
            last.turn,
            last.load_remaining_salts(tx)?,
            last.load_matters(tx)?,
            entry::count_in_time_range(tx, Timestamp::from_millis(0), LATER)?,
        );
        Ok::<_, Error>(format!("{timeline:?} {lines:?} {collected:?} {beside:?}"))
    });
    format!("{} {:?}", read.unwrap(), verify::verify_county(&ground.db, ground.county).unwrap())
}

#[test]
fn the_record_reads_the_same_wherever_the_attic_ends() {
    for ground in grounds() {
        write(&ground, &[1, 2, 1, 1, 2]);
        let before = told(&ground);
        assert_eq!(moved(&ground, NOW.plus_millis(399 * DAY_MS), 100), 0, "{}: too young", ground.name);
        // The county's own entry is the first of six.
        for step in 1..=5 {
            assert_eq!(moved(&ground, LATER, 1), 1);
            assert_eq!(told(&ground), before, "{}: after {step}", ground.name);
        }
        assert_eq!(moved(&ground, LATER, 100), 0, "the last sealed entry stays");
        write(&ground, &[1]);
        let last = ground
            .db
            .read_blocking(ground.county, |tx| entry::find_last_entry(tx, EntityKind::File, Uuid::from_u128(1)));
        assert_eq!((last.unwrap().unwrap().turn, problems(&ground)), (4, Vec::new()), "{}", ground.name);
    }
}

#[test]
fn an_entry_from_the_far_future_does_not_block_the_attic() {
    for ground in grounds() {
        let ahead = NOW.plus_millis(9000 * DAY_MS);
        let written = ground.db.write_blocking(ground.county, move |tx| {
            let mut chance = chance(77);
            let mut deed = UnitOfWork::new(
                tx,
                Actor::ANONYMOUS_OR_SYSTEM,
                ahead,
                CountyTimeZone::china().local_day_of(ahead),
                &mut chance,
            );
            deed.write_audit_entry(&Show(9), AuditVerb::Count)?;
            deed.finish(())
        });
        written.unwrap();
        ground.db.write_blocking(ground.county, seal::seal_pending).unwrap();
        write(&ground, &[1, 2]);
        assert_eq!((moved(&ground, LATER, 100), problems(&ground)), (3, Vec::new()), "{}", ground.name);
    }
}

#[test]
fn erasure_reaches_the_salts_in_the_attic_and_no_others() {
    for ground in grounds() {
        write(&ground, &[1, 1, 2, 3]);
        assert_eq!(moved(&ground, LATER, 100), 4);
        let fields = |noun: u128| -> Vec<String> {
            let last = move |tx: &mut store::Tx<'_>| {
                entry::find_last_entry(tx, EntityKind::File, Uuid::from_u128(noun))?.unwrap().load_remaining_salts(tx)
            };
            ground.db.read_blocking(ground.county, last).unwrap().into_iter().map(|(field, _)| field).collect()
        };
        let erase = |field: Option<&'static str>| {
            let erased = ground.db.write_blocking(ground.county, move |tx| {
                let erased = match field {
                    Some(field) => entry::erase_field_salt(tx, EntityKind::File, Uuid::from_u128(1), field)?,
                    None => entry::erase_salts(tx, EntityKind::File, Uuid::from_u128(1))?,
                };
                Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Nothing, erased))
            });
            erased.unwrap()
        };
        assert_eq!((erase(Some("phone")), fields(1)), (2, vec!["reason".to_owned()]), "{}", ground.name);
        assert_eq!((erase(None), erase(None), fields(1)), (2, 0, Vec::new()), "{}", ground.name);
        assert_eq!(fields(2), ["phone", "reason"]);
        assert_eq!(problems(&ground), []);
    }
}

#[test]
fn a_changed_a_missing_and_an_added_row_of_the_attic_are_named() {
    for ground in grounds() {
        write(&ground, &[1, 2, 3, 4, 5, 6, 7, 8, 9]);
        by_hand(&ground, "UPDATE entry SET verb = 'invent' WHERE county_id = $1 AND seq = 2");
        assert_eq!(moved(&ground, LATER, 100), 9);
        assert!(problems(&ground).contains(&VerifyProblem::Chain { seq: 2 }), "moving makes nothing good");
        for (sql, expected) in [
            ("UPDATE attic_entry SET at = at + 1 WHERE county_id = $1 AND seq = 3", VerifyProblem::Chain { seq: 3 }),
            ("DELETE FROM attic_matter WHERE county_id = $1 AND seq = 4", VerifyProblem::Chain { seq: 4 }),
            ("DELETE FROM attic_entry WHERE county_id = $1 AND seq = 4", VerifyProblem::Gap { seq: 4 }),
            (
                "INSERT INTO attic_matter (county_id, seq, matter_id) SELECT county_id, seq, id FROM attic_entry WHERE county_id = $1 AND seq = 6",
                VerifyProblem::Chain { seq: 6 },
            ),
            ("UPDATE attic_entry SET salts = SUBSTR(salts, 1, 9) WHERE county_id = $1 AND seq = 7", VerifyProblem::Chain { seq: 7 }),
            (
                "INSERT INTO attic_entry SELECT county_id, id, at, turn, verb, noun, noun_id, post, actor, facts, -1, hash_kind, hash, SUBSTR(hash, 1, 0),
                     NULL FROM entry WHERE county_id = $1",
                VerifyProblem::Chain { seq: -1 },
            ),
            ("UPDATE attic_entry SET packed_facts = SUBSTR(packed_facts, 1, 5) WHERE county_id = $1 AND seq = 8", VerifyProblem::Chain { seq: 8 }),
            ("UPDATE attic_entry SET facts = '{}' WHERE county_id = $1 AND seq = 9", VerifyProblem::Chain { seq: 9 }),
            // The number of the hot entry, a second time.
            ("UPDATE attic_entry SET seq = 10 WHERE county_id = $1 AND seq = -1", VerifyProblem::Gap { seq: 11 }),
        ] {
            assert!(!problems(&ground).contains(&expected), "{}: before {sql}", ground.name);
            by_hand(&ground, sql);
            assert!(problems(&ground).contains(&expected), "{}: {sql}", ground.name);
        }
    }
}

#[test]
fn plain_facts_of_an_older_attic_verify_and_are_packed_on_request() {
    for ground in grounds() {
        write(&ground, &[1, 2, 3]);
        by_hand(&ground, "CREATE TABLE plain AS SELECT seq, facts FROM entry WHERE county_id = $1");
        assert_eq!(moved(&ground, LATER, 100), 3);
        let count_packed = || {
            ground.db.read_blocking(ground.county, |tx| {
                tx.fetch_number("SELECT COUNT(packed_facts) FROM attic_entry WHERE county_id = $1", &[])
            })
        };
        assert_eq!(count_packed(), Ok(3));
        let before = problems(&ground);
        by_hand(
            &ground,
            "UPDATE attic_entry SET packed_facts = NULL, facts = (SELECT facts FROM plain WHERE seq = attic_entry.seq) WHERE county_id = $1",
        );
        assert_eq!((count_packed(), &problems(&ground)), (Ok(0), &before));
        store::attic::archive_all_due(&ground.db, ground.county, LATER).unwrap();
        assert_eq!((count_packed(), problems(&ground)), (Ok(3), before));
    }
}
