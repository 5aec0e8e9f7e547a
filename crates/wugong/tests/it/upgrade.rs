//! A record with seals of the old kind is upgraded: small results go, the chain holds, and nothing that was altered is made good.

use crate::harm_few::{backup, judged, survey, texts};
use crate::harm_record::{export, met, names_nobody, shows_every_count};
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::id::{AttendanceId, ConversationId, MotionId, PollId, RectificationId, RollId};
use civic::people::standing::StaffRole;
use civic::record::{AuditEntry, AuditVerb, EntityKind, SealHash, SealScheme, compute_seal};
use serde_json::Value as Json;
use store::record::entry::StoredEntry;
use store::record::verify::VerifyProblem;
use store::{UnauditedWriteReason, args};
use surveys::survey::{Survey, SurveyOutcome, SurveyState};
use wugong::verify;

/// The sums of five answers, and the digest of four ballots.
const SMALL: [&str; 2] = ["1,0,0,1,3", "digest-of-four-ballots"];

fn by_hand(town: &Town, sql: &'static str) {
    town.write(move |tx| {
        assert!(tx.execute(sql, &[])? > 0, "{sql}");
        Ok(tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
    });
}

/// A meeting and four small results, as the release 673d950 recorded them; the numbers of their two matters.
fn old(town: &Town) -> [String; 2] {
    let meeting = met(town);
    let who = committee(town);
    let number = judged(town, town.hamlet);

    let outcome =
        SurveyOutcome { answered: 5, items: vec![[1, 0, 0, 1, 3]; 4], root: "ab".into(), closed_on: town.today() };
    let closed = Survey { state: SurveyState::Closed, outcome: Some(outcome), ..survey(town, &number) };
    let made = [
        crate::poll::made(&who, &number),
        crate::conversation::made(&who, &number),
        crate::survey::noted(&who, &number),
    ];
    let [poll, talk, repair] = made.map(|path| path.rsplit('/').next().unwrap().parse::<uuid::Uuid>().unwrap());
    by_hand(town, "UPDATE poll SET state = 'closed', chosen = '', closed_on = until_on WHERE county_id = $1");
    by_hand(
        town,
        "UPDATE conversation SET state = 'closed', people = 3, result_digest = '', closed_on = until_on WHERE county_id = $1",
    );
    by_hand(town, "UPDATE rectification SET content = 4, asked = 5 WHERE county_id = $1");
    town.deed(move |deed| {
        let (poll, talk) = (deed.get(PollId::from(poll))?, deed.get(ConversationId::from(talk))?);
        let repair = deed.get(RectificationId::from(repair))?;
        deed.update(&closed, AuditVerb::Close)?;
        deed.update(&poll, AuditVerb::Close)?;
        deed.update(&talk, AuditVerb::Close)?;
        deed.update(&repair, AuditVerb::Change)
    });
    town.seal();
    by_hand(
        town,
        "DELETE FROM entry_salt WHERE county_id = $1 AND field IN ('unit', 'resident', 'digest', 'recused_digest')
         AND entry_id IN (SELECT id FROM entry WHERE noun IN ('attendance', 'roll', 'motion'))",
    );
    town.write(|tx| {
        let all = "SELECT id, at, turn, verb, noun, noun_id, post, actor, facts, seq, hash_kind, hash FROM entry WHERE county_id = $1 ORDER BY seq";
        let mut hash = SealHash::GENESIS_HASH;
        for stored in tx.fetch_all::<StoredEntry>(all, &[])? {
            let (mut entry, seq, turn) = (stored.entry.clone(), stored.seq, stored.turn);
            let (id, salts) = (entry.noun_id, stored.load_remaining_salts(tx)?);
            let salt = |field: &str| salts.iter().find(|(known, _)| known == field).map(|(_, salt)| *salt);
            entry.facts = match entry.noun {
                EntityKind::Attendance => AuditEntry::recompute_audit_fields(&tx.get(AttendanceId::from(id))?, &salt).canonical_json(),
                EntityKind::Roll => AuditEntry::recompute_audit_fields(&tx.get(RollId::from(id))?, &salt).canonical_json(),
                EntityKind::Motion => AuditEntry::recompute_audit_fields(&tx.get(MotionId::from(id))?, &salt).canonical_json(),
                EntityKind::Poll if turn == 2 => {
                    let mut facts: Json = serde_json::from_str(&entry.facts).unwrap();
                    facts["ballots"] = 4.into();
                    facts["file"] = SMALL[1].into();
                    facts.to_string()
                }
                _ => entry.facts,
            };
            entry.matters = stored.load_matters(tx)?;
            hash = compute_seal(SealScheme::Sha256, hash, seq.unwrap(), turn, &entry.canonical_json(), None);
            let sealed = "UPDATE entry SET facts = $3, hash = $4, hash_kind = 'sha256' WHERE county_id = $1 AND id = $2";
            tx.execute_one(sealed, args![entry.id, entry.facts.as_str(), hash.0])?;
        }
        tx.execute_one("UPDATE entry_head SET hash = $2 WHERE county_id = $1", args![hash.0])?;
        Ok(tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
    });
    [meeting, number]
}

fn migrate(town: &Town) {
    assert_eq!(store::migrate::list_pending(&town.db).unwrap(), ["0140_withheld"]);
    store::migrate::migrate(&town.db, None, town.now()).unwrap();
    assert!(store::migrate::list_pending(&town.db).unwrap().is_empty());
}

#[test]
#[ignore = "ci: starts the program"]
fn old_small_results_leave_the_database_and_the_chain_still_holds() {
    on_both(|town| {
        let numbers = old(town);
        let head = town.verify().head.unwrap();
        assert!(SMALL.iter().all(|small| !town.tables_with(small).is_empty()));
        migrate(town);
        let report = town.verify();
        assert_eq!((report.problems, report.cleared), (vec![], 4));

        let auditor = town.staff(StaffRole::Auditor, town.root);
        let mut out = export(town, &auditor);
        assert!(out.contains(&head), "a seal that somebody wrote down keeps its place");
        for number in numbers {
            let path = crate::dossier::taken(town, &auditor, &number);
            assert_eq!(verify::dossier::verify_dossier_file(&path).unwrap().report.faults, []);
            out.extend(texts(&path).into_values());
        }
        names_nobody(town, &out);
        out.extend(backup(town).into_values().map(|text| text.replace('\\', "")));
        for small in SMALL.into_iter().chain(["\"asked\":5", "\"people\":3", "\"answered\":5"]) {
            assert!(!out.contains(small), "{small}");
        }
        shows_every_count(town);

        // A forger edits the count, seals it anew, and withholds the next entry, which would give that away.
        let mut lines: Vec<Json> =
            export(town, &auditor).lines().map(|line| serde_json::from_str(line).unwrap()).collect();
        let at = lines.iter().position(|line| line["entry"]["noun"] == "count").unwrap();
        lines[at]["entry"]["facts"]["in_favour"] = 1.into();
        let [before, count] = [at - 1, at].map(|at| civic::record::ExportedEntry::from_json(&lines[at]).unwrap());
        lines[at]["hash"] = count.expected_seal(before.hash.unwrap()).unwrap().to_hex().into();
        lines[at + 1]["entry"] = Json::Null;
        lines[at + 1]["withheld"] = true.into();
        let forged = lines.iter().map(Json::to_string).collect::<Vec<_>>().join("\n");
        let anchor = lines.iter().find(|line| line["entry"]["noun"] == "anchor").unwrap()["seq"].as_i64().unwrap();
        assert_eq!(verify::verify_audit_log_export(forged.as_bytes()).unwrap().broken, [anchor]);

        // The anchor vouches only for what the upgrade cleared.
        by_hand(town, "UPDATE entry SET facts = '{}' WHERE county_id = $1 AND noun = 'meeting' AND turn = 1");
        assert!(town.verify().problems.contains(&VerifyProblem::Chain { seq: anchor }));
    });
}

#[test]
fn old_seals_go_to_the_attic_only_after_the_upgrade_and_verify_there() {
    on_both(|town| {
        old(town);
        let moved = || {
            store::attic::archive_all_due(&town.db, town.county, town.now().plus_seconds(600 * 86_400)).unwrap().entries
        };
        assert_eq!(moved(), 0);
        migrate(town);
        let lines = || town.read(|tx| store::record::export::export_county_lines(tx, 0, i64::MAX));
        let before = (town.verify(), lines());
        assert_eq!((i64::try_from(moved()).unwrap(), before.0.cleared), (before.0.sealed - 1, 4));
        assert_eq!((town.verify(), lines()), before);
        assert!(store::migrate::list_pending(&town.db).unwrap().is_empty());
    });
}

#[test]
fn the_upgrade_does_not_make_good_what_was_altered_before() {
    on_both(|town| {
        old(town);
        by_hand(town, "UPDATE survey SET invited = 6 WHERE county_id = $1");
        by_hand(town, "UPDATE entry SET post = 'auditor' WHERE county_id = $1 AND noun = 'conversation' AND turn = 2");
        let mut before = town.verify().problems;
        // The row of the vote has been through its own migration already.
        before.retain(|problem| !matches!(problem, VerifyProblem::Altered { noun: EntityKind::Poll, .. }));
        migrate(town);
        assert_eq!((before.len(), town.verify().problems), (2, before));
        let file = town.staff(StaffRole::Auditor, town.root).get("/record/export").ok().html();
        assert!(!file.contains(SMALL[0]) && !verify::verify_audit_log_export(file.as_bytes()).unwrap().is_intact());
    });
}
