//! Verifies a dossier (the archive of one matter) from its text files alone: the hash chain of its audit log entries,
//! each entity against its last entry, and results against the included rules.
//!
//! The archive reader separately checks the files' bytes against the checksum list.

use civic::build::award::{AwardInputs, NonAwardFunding, calculate_award};
use civic::build::workday::Workdays;
use civic::decide::motion::{CastVoteTotals, evaluate_vote};
use civic::decide::roll::VoteWeight;
use civic::hex::{decode_hex_exact, encode_hex};
use civic::money::Fen;
use civic::record::dossier::{ABOUT_FILE, AUDIT_LOG_FILE, ENTITIES_FILE, FILE_REFERENCE_FIELDS};
use civic::record::{EntityKind, ExportedEntry, text_digest};
use civic::rules::{Pack, Rule, RuleContent, RuleRef, ValueWithRuleRef};
use civic::token::StrEnum;
use serde_json::{Map, Value as Json};
use sha2::{Digest, Sha256};
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

/// The contents of a dossier's text files.
#[derive(Clone, Debug, Default)]
pub struct DossierTextFiles {
    /// Contents of `seal.json`.
    pub seal: String,
    /// Contents of `SHA256SUMS`.
    pub sums: String,
    /// Contents of `about.json`.
    pub about: String,
    /// Contents of `record.jsonl`.
    pub record: String,
    /// Contents of `things.jsonl`.
    pub things: String,
    /// The rule packs, by file name.
    pub rules: BTreeMap<String, String>,
}

/// An inconsistency found in a dossier.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DossierProblem {
    /// The audit log entry that covers the whole archive does not match its chain hash.
    Seal,
    /// The checksum list does not match the digest recorded in the audit log.
    Sums,
    /// A file does not match its checksum.
    Altered { part: String },
    /// A listed file is missing.
    Missing { part: String },
    /// A file is not in the checksum list.
    More { part: String },
    /// A line of a file cannot be parsed.
    Unreadable {
        part: &'static str,
        /// The 1-based line number.
        line: usize,
    },
    /// An audit log entry does not match its chain hash.
    Entry {
        /// The entry's sequence number.
        seq: i64,
        /// The entity type stated in the entry.
        noun: Option<EntityKind>,
    },
    /// The archive holds more or fewer audit log entries than were recorded when it was created.
    Entries { there: i64, sealed: i64 },
    /// A text does not match its digest in the audit log.
    Text {
        noun: EntityKind,
        id: Uuid,
        field: String,
        /// The beginning of the text as found.
        begins: String,
    },
    /// A number, date or state differs from its value in the audit log.
    Fact {
        noun: EntityKind,
        id: Uuid,
        field: String,
        /// The value found in the archive.
        there: String,
        sealed: String,
    },
    /// An entity has audit log entries but is missing from the archive.
    Gone { noun: EntityKind, id: Uuid },
    /// An entity has no audit log entry.
    Stray { noun: EntityKind, id: Uuid },
    /// The text of a cited rule is missing or different.
    Rule {
        /// The rule's pack, version and id.
        rule: String,
    },
    /// A recorded result differs from the result recomputed from its numbers and rule.
    Result {
        noun: EntityKind,
        id: Uuid,
        field: &'static str,
        /// The recorded value.
        there: String,
        follows: String,
    },
    /// An entity refers to a photo or paper that the archive does not list.
    File { id: String },
}

/// The result of verifying a dossier.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DossierVerificationReport {
    /// Number of audit log entries with a valid chain hash.
    pub entries: i64,
    /// Number of valid entries that are included only as digests.
    pub entries_withheld: i64,
    /// Number of texts that match their digest in the audit log.
    pub texts: i64,
    /// Number of texts included only as a digest, because they are personal or drafts.
    pub withheld: i64,
    /// Count of the numbers, dates and states that match their values in the audit log.
    pub facts: i64,
    /// Number of votes and awards whose recomputed result matches the recorded one.
    pub results: i64,
    /// The sequence number and chain hash of the audit log entry that covers the whole archive.
    pub seal: Option<(i64, String)>,
    pub faults: Vec<DossierProblem>,
}

/// The field values of an audit log entry or an entity, by field name.
type AuditFieldMap = Map<String, Json>;

/// The last audit log entry about an entity.
struct LastAuditEntryOfEntity {
    /// Only then may the entity be missing.
    is_struck: bool,
    turn: i64,
    facts: AuditFieldMap,
    holds: bool,
}

pub fn verify_dossier(parts: &DossierTextFiles) -> DossierVerificationReport {
    let mut report = DossierVerificationReport::default();
    let sealed = verify_seal(&parts.seal, &parts.sums, &mut report);
    let last = verify_audit_entry_chain(&parts.record, sealed, &mut report);
    let files = parse_file_ids(&parts.about, &mut report);
    let packs: Vec<Pack> = parts.rules.values().filter_map(|text| Pack::parse(text).ok()).collect();
    let things = verify_entities_against_audit_log(&parts.things, &last, &files, &mut report);
    for ((noun, id), last) in &last {
        if !things.contains(&(*noun, *id)) && !last.is_struck {
            report.faults.push(DossierProblem::Gone { noun: *noun, id: *id });
        }
        if last.holds {
            verify_vote_and_award_results(*noun, *id, &last.facts, &packs, &mut report);
        }
    }
    report
}

/// Verifies the audit log entry that covers the whole archive, and that it records the digest of this checksum list.
/// Returns the number of entries that it records.
fn verify_seal(seal: &str, sums: &str, report: &mut DossierVerificationReport) -> Option<i64> {
    let seal: Json = serde_json::from_str(seal).unwrap_or_default();
    let ours = seal
        .get("format")
        .and_then(Json::as_str)
        .is_some_and(|format| civic::record::dossier::SUPPORTED_DOSSIER_FORMATS.contains(&format));
    let line = seal.get("entry").and_then(ExportedEntry::from_json).filter(|line| ours && !line.is_withheld());
    let holds = |line: &ExportedEntry| {
        line.before.and_then(|before| line.expected_seal(before)) == line.hash && line.hash.is_some()
    };
    let Some(line) = line.filter(holds) else {
        report.faults.push(DossierProblem::Seal);
        return None;
    };
    report.seal = Some((line.seq, line.hash.map(|hash| hash.to_hex()).unwrap_or_default()));
    let facts = line.entry.get("facts");
    let noun = line.entry.get("noun").and_then(Json::as_str);
    let said = facts.and_then(|facts| facts.get("sums")).and_then(Json::as_str);
    if noun != Some(EntityKind::Dossier.as_str()) || said != Some(&encode_hex(&Sha256::digest(sums.as_bytes()))) {
        report.faults.push(DossierProblem::Sums);
    }
    facts.and_then(|facts| facts.get("entries")).and_then(Json::as_i64)
}

/// Parses a JSON Lines file into objects with their line numbers, and reports unreadable lines.
fn parse_json_lines(part: &'static str, text: &str, faults: &mut Vec<DossierProblem>) -> Vec<(usize, Json)> {
    let mut read = Vec::new();
    for (at, line) in text.lines().enumerate() {
        let line_no = at.saturating_add(1);
        match serde_json::from_str::<Json>(line) {
            Ok(value) if value.is_object() => read.push((line_no, value)),
            _ => faults.push(DossierProblem::Unreadable { part, line: line_no }),
        }
    }
    read
}

/// Verifies each audit log entry's hash and its link to the previous entry. Returns each entity's last entry.
fn verify_audit_entry_chain(
    text: &str,
    sealed: Option<i64>,
    report: &mut DossierVerificationReport,
) -> BTreeMap<(EntityKind, Uuid), LastAuditEntryOfEntity> {
    let mut last: BTreeMap<(EntityKind, Uuid), LastAuditEntryOfEntity> = BTreeMap::new();
    let (mut there, mut before) = (0, None);
    for (at, value) in parse_json_lines(AUDIT_LOG_FILE, text, &mut report.faults) {
        there += 1;
        let word = |name: &str| value.get("entry").and_then(|entry| entry.get(name)).and_then(Json::as_str);
        let noun = word("noun").and_then(EntityKind::parse);
        let Some(line) = ExportedEntry::from_json(&value) else {
            report.faults.push(DossierProblem::Unreadable { part: AUDIT_LOG_FILE, line: at });
            continue;
        };
        let own = line.hash.is_some() && line.before.and_then(|before| line.expected_seal(before)) == line.hash;
        // Sequence numbers must increase, and consecutive entries must be chained.
        let chained = before.is_none_or(|(seq, hash)| line.seq > seq && (line.seq != seq + 1 || line.before == hash));
        // A withheld vote count is an error, because a dossier always includes vote counts in full.
        let holds = own && chained && !(line.is_withheld() && line.mark.is_some());
        if holds {
            report.entries_withheld += i64::from(line.is_withheld());
            report.entries += 1;
        } else {
            report.faults.push(DossierProblem::Entry { seq: line.seq, noun });
        }
        before = Some((line.seq, line.hash));
        let id = word("noun_id").and_then(|id| Uuid::parse_str(id).ok());
        if let (Some(noun), Some(id)) = (noun, id)
            && last.get(&(noun, id)).is_none_or(|known| known.turn < line.turn)
        {
            let facts = line.entry.get("facts").and_then(Json::as_object).cloned().unwrap_or_default();
            let is_struck = word("verb") == Some(civic::record::AuditVerb::Strike.as_str());
            last.insert((noun, id), LastAuditEntryOfEntity { turn: line.turn, facts, holds, is_struck });
        }
    }
    if let Some(sealed) = sealed.filter(|sealed| *sealed != there) {
        report.faults.push(DossierProblem::Entries { there, sealed });
    }
    last
}

/// Returns the ids of the photos and papers that the archive lists.
fn parse_file_ids(about: &str, report: &mut DossierVerificationReport) -> BTreeSet<String> {
    let Ok(about) = serde_json::from_str::<Json>(about) else {
        report.faults.push(DossierProblem::Unreadable { part: ABOUT_FILE, line: 1 });
        return BTreeSet::new();
    };
    let files = about.get("files").and_then(Json::as_array).cloned().unwrap_or_default();
    files.iter().filter_map(|file| file.get("id").and_then(Json::as_str).map(str::to_owned)).collect()
}

/// Compares each entity with its last audit log entry, and returns the entities present in the archive.
fn verify_entities_against_audit_log(
    text: &str,
    last: &BTreeMap<(EntityKind, Uuid), LastAuditEntryOfEntity>,
    files: &BTreeSet<String>,
    report: &mut DossierVerificationReport,
) -> BTreeSet<(EntityKind, Uuid)> {
    let mut there = BTreeSet::new();
    for (at, value) in parse_json_lines(ENTITIES_FILE, text, &mut report.faults) {
        let word = |name: &str| value.get(name).and_then(Json::as_str);
        let noun = word("noun").and_then(EntityKind::parse);
        let id = word("id").and_then(|id| Uuid::parse_str(id).ok());
        let (Some(noun), Some(id)) = (noun, id) else {
            report.faults.push(DossierProblem::Unreadable { part: ENTITIES_FILE, line: at });
            continue;
        };
        there.insert((noun, id));
        // A facility or promise may be withheld: a dossier omits a facility's last audit log entry if a fault report
        // caused it, and a promise's if a resident's verdict did.
        if matches!(noun, EntityKind::Facility | EntityKind::Promise)
            && value.get("withheld").is_some()
            && value.get("facts").or(value.get("texts")).is_none()
        {
            continue;
        }
        let Some(last) = last.get(&(noun, id)).filter(|last| !last.is_struck) else {
            report.faults.push(DossierProblem::Stray { noun, id });
            continue;
        };
        // Compare only against a valid entry. An edited entry is already reported, and its differences would repeat
        // that error.
        if last.holds {
            let said = |name: &str| value.get(name).and_then(Json::as_object).cloned().unwrap_or_default();
            compare_entity_with_sealed_fields((noun, id), &said("facts"), &said("texts"), &last.facts, report);
        }
        let named =
            FILE_REFERENCE_FIELDS.iter().filter_map(|(field, _)| last.facts.get(*field)).filter_map(Json::as_str);
        for file in named.flat_map(str::split_whitespace).filter(|file| !files.contains(*file)) {
            report.faults.push(DossierProblem::File { id: file.to_owned() });
        }
    }
    there
}

fn compare_entity_with_sealed_fields(
    (noun, id): (EntityKind, Uuid),
    facts: &AuditFieldMap,
    texts: &AuditFieldMap,
    sealed: &AuditFieldMap,
    report: &mut DossierVerificationReport,
) {
    let fields: BTreeSet<&String> = facts.keys().chain(texts.keys()).chain(sealed.keys()).collect();
    // Skip the field that names the acting organisation: only the audit log entry has it, not the entity.
    for field in fields.into_iter().filter(|field| *field != civic::record::ACTING_ORGANISATION_FIELD) {
        let sealed = sealed.get(field);
        if let Some(text) = texts.get(field) {
            let part = |name: &str| text.get(name).and_then(Json::as_str).unwrap_or_default();
            let digest = decode_hex_exact(part("salt")).map(|salt| text_digest(&salt, part("text")));
            let digest = digest.map(|digest| format!("sha256:{}", encode_hex(&digest)));
            if digest.is_some() && digest.as_deref() == sealed.and_then(Json::as_str) {
                report.texts += 1;
            } else {
                let begins = part("text").chars().take(20).collect();
                report.faults.push(DossierProblem::Text { noun, id, field: field.clone(), begins });
            }
            continue;
        }
        let there = facts.get(field);
        if there != sealed {
            let said = |value: Option<&Json>| match value {
                Some(Json::String(word)) => word.clone(),
                Some(value) => value.to_string(),
                None => String::new(),
            };
            let (there, sealed) = (said(there), said(sealed));
            report.faults.push(DossierProblem::Fact { noun, id, field: field.clone(), there, sealed });
        } else if sealed.and_then(Json::as_str).is_some_and(|word| word.starts_with("sha256:")) {
            report.withheld += 1;
        } else {
            report.facts += 1;
        }
    }
}

/// Finds a cited rule in the included packs.
fn find_cited_rule<'p>(packs: &'p [Pack], word: &str) -> Option<(RuleRef, &'p Rule)> {
    let found = RuleRef::parse(word)?;
    let pack = packs.iter().find(|pack| {
        (pack.name.as_str(), pack.version, pack.digest) == (found.pack.as_str(), found.version, found.digest)
    })?;
    Some((found.clone(), pack.rules.iter().find(|rule| rule.id == found.id)?))
}

/// Recomputes vote results and awards from the numbers in the audit log and the rules they cite.
fn verify_vote_and_award_results(
    noun: EntityKind,
    id: Uuid,
    facts: &AuditFieldMap,
    packs: &[Pack],
    report: &mut DossierVerificationReport,
) {
    // Every cited rule must be included, even if there is nothing to recompute.
    let mut known = true;
    for word in facts.values().filter_map(Json::as_str).filter(|word| RuleRef::parse(word).is_some()) {
        if find_cited_rule(packs, word).is_none() {
            known = false;
            let short = word.rsplit_once('/').map_or(word, |(short, _)| short).to_owned();
            report.faults.push(DossierProblem::Rule { rule: short });
        }
    }
    let follows = match noun {
        _ if !known => None,
        EntityKind::Count => recompute_vote(facts, packs),
        EntityKind::Claim | EntityKind::Settlement => recompute_award(facts, packs),
        _ => None,
    };
    let Some(follows) = follows else { return };
    let before = report.faults.len();
    for (field, follows) in follows {
        if facts.get(field) != Some(&follows) {
            let said = |value: &Json| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
            let there = facts.get(field).map(said).unwrap_or_default();
            report.faults.push(DossierProblem::Result { noun, id, field, there, follows: said(&follows) });
        }
    }
    report.results += i64::from(report.faults.len() == before);
}

/// Recomputed values, by field name.
type RecomputedFields = Vec<(&'static str, Json)>;

/// Whether a count's result follows from its figures, under the rules that it cites.
pub fn is_vote_result_correct(facts: &AuditFieldMap, packs: &[Pack]) -> bool {
    recompute_vote(facts, packs).is_some_and(|all| all.iter().all(|(field, value)| facts.get(*field) == Some(value)))
}

fn recompute_vote(facts: &AuditFieldMap, packs: &[Pack]) -> Option<RecomputedFields> {
    let number = |field: &str| facts.get(field).and_then(Json::as_i64).unwrap_or_default();
    let weight = |field: &str| VoteWeight { units: number(field), area_cm2: number(&format!("{field}_area_cm2")) };
    let cited = |field: &str| find_cited_rule(packs, facts.get(field).and_then(Json::as_str)?);
    let ((quorum_rule, quorum), (decision_rule, decision)) = (cited("quorum_rule")?, cited("decision_rule")?);
    let (RuleContent::Quorum(quorum), RuleContent::Decision(decision)) = (&quorum.value, &decision.value) else {
        return None;
    };
    let tally = CastVoteTotals {
        in_favour: weight("in_favour"),
        against: weight("against"),
        abstained: weight("abstained"),
        invalid: weight("invalid"),
    };
    let judged = evaluate_vote(
        weight("roll"),
        weight("came"),
        weight("there"),
        &tally,
        &ValueWithRuleRef { value: *quorum, rule: quorum_rule },
        &ValueWithRuleRef { value: *decision, rule: decision_rule },
    );
    Some(vec![
        ("needed", judged.needed.units.into()),
        ("needed_area_cm2", judged.needed.area_cm2.into()),
        ("base", judged.base.units.into()),
        ("needed_in_favour", judged.needed_in_favour.units.into()),
        ("needed_in_favour_area_cm2", judged.needed_in_favour.area_cm2.into()),
        ("outcome", judged.outcome.as_str().into()),
    ])
}

fn recompute_award(facts: &AuditFieldMap, packs: &[Pack]) -> Option<RecomputedFields> {
    let number = |field: &str| facts.get(field).and_then(Json::as_i64);
    let money = |field: &str| Fen::new(number(field).unwrap_or_default());
    let small = |field: &str| number(field).and_then(|n| u32::try_from(n).ok());
    let (_, scheme) = find_cited_rule(packs, facts.get("scheme").and_then(Json::as_str)?)?;
    let RuleContent::AwardScheme(scheme) = &scheme.value else { return None };
    let known = AwardInputs {
        cash: money("cash"),
        labour: Workdays::from_quarter_days(number("quarters").unwrap_or_default()),
        cost: number("cost").map(Fen::new),
        planned: money("planned"),
        people: small("people"),
        households: small("households"),
        levy: number("levy").map(Fen::new).zip(number("levy_quarters").map(Workdays::from_quarter_days)),
        others: number("other_money")
            .map(|_| NonAwardFunding { money: money("other_money"), awards: money("other_awards") }),
        came: number("came").zip(number("roll")),
        content: small("content").zip(small("asked")),
        there: AwardInputs::parse_requirements(facts.get("there").and_then(Json::as_str).unwrap_or_default())?,
        village_has: money("village_has"),
        all_have: money("all_have"),
    };
    let reckoned = calculate_award(scheme, &known);
    if let Some(claimed) = number("claimed") {
        return Some(vec![("award", reckoned.award_capped_at_claimed_amount(Fen::new(claimed)).as_i64().into())]);
    }
    Some(vec![("base", reckoned.base.as_i64().into()), ("award", reckoned.award.as_i64().into())])
}
