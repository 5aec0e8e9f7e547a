//! Restores and moves. Each is a public entry of the audit log, and has no row of its own.

use super::packed_facts::FactsRow;
use crate::{Result, Tx, WriteOutcome, args, sql};
use civic::id::{Entropy, EntryId};
use civic::record::{AuditEntry, AuditVerb, EntityKind};
use civic::time::{Day, Timestamp};
use civic::token::StrEnum;
use serde_json::{Value as Json, json};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RestoreEntry {
    pub on: Day,
    pub backup_on: Day,
    /// Released programs noted only the day.
    pub backup_at: Option<Timestamp>,
    /// For a copy between nights: the day of the night whose open ballots and answers it holds.
    pub answers_on: Option<Day>,
    pub kind: RestoreKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RestoreKind {
    Move,
    /// Each later revocation was repeated.
    Restore,
    /// Access or consent that ended after the backup may be back.
    RestoreInDoubt,
}

pub fn insert(
    tx: &mut Tx<'_>,
    one: RestoreEntry,
    now: Timestamp,
    chance: &mut dyn Entropy,
) -> Result<WriteOutcome<()>> {
    let mut facts = std::collections::BTreeMap::from([
        ("backup_on", json!(one.backup_on)),
        ("moved", json!(one.kind == RestoreKind::Move)),
        ("on", json!(one.on)),
    ]);
    facts.extend((one.kind == RestoreKind::RestoreInDoubt).then_some(("in_doubt", json!(true))));
    facts.extend(one.backup_at.map(|at| ("backup_at", json!(at.floor_to_multiple(60_000).millis()))));
    facts.extend(one.answers_on.map(|day| ("answers_on", json!(day))));

    let entry = AuditEntry {
        id: EntryId::generate(now, chance),
        at: now,
        verb: AuditVerb::Create,
        noun: EntityKind::Restore,
        noun_id: tx.county().uuid(),
        role: None,
        actor: None,
        matters: Vec::new(),
        facts: json!(facts).to_string(),
        salts: Vec::new(),
    };
    super::entry::insert(tx, &entry).map(WriteOutcome)
}

/// The newest first.
pub fn list(tx: &mut Tx<'_>) -> Result<Vec<RestoreEntry>> {
    let county = tx.county();
    let rows: Vec<FactsRow> = tx.fetch_all(
        sql!(
            "SELECT facts, NULL, turn FROM entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3
             UNION ALL SELECT facts, packed_facts, turn FROM attic_entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3 ORDER BY turn DESC LIMIT 1000"
        ),
        args![EntityKind::Restore.as_str(), county],
    )?;
    let parse = |FactsRow(facts)| {
        let facts: Json = serde_json::from_str(&facts).ok()?;
        let day = |field: &str| Day::parse(facts.get(field)?.as_str()?);
        let kind = match (facts.get("moved")?.as_bool()?, facts.get("in_doubt")) {
            (true, _) => RestoreKind::Move,
            (false, None) => RestoreKind::Restore,
            (false, Some(_)) => RestoreKind::RestoreInDoubt,
        };
        let backup_at = facts.get("backup_at").and_then(Json::as_i64).map(Timestamp::from_millis);

        Some(RestoreEntry {
            on: day("on")?,
            backup_on: day("backup_on")?,
            backup_at,
            answers_on: day("answers_on"),
            kind,
        })
    };
    Ok(rows.into_iter().filter_map(parse).collect())
}

impl RestoreEntry {
    pub fn is_move(&self) -> bool {
        self.kind == RestoreKind::Move
    }
}

/// The restore of which people must still hear. One in doubt goes first, and is told for longer.
pub fn find_recent(tx: &mut Tx<'_>, today: Day) -> Result<Option<RestoreEntry>> {
    let all = list(tx)?;
    let find = |kind, days| all.iter().find(|one| one.kind == kind && one.on.days_until(today) < days).copied();

    Ok(find(RestoreKind::RestoreInDoubt, 90).or_else(|| find(RestoreKind::Restore, 30)))
}
