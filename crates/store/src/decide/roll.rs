//! Stores rolls (the frozen lists of a meeting's eligible voters), and reads their candidates from households and
//! memberships.

use crate::entity::{self, Entity, entity_table};
use crate::{FromRow, Result, RowReader, Tx, UnitOfWork, args, sql};
use civic::decide::roll::{FrozenVoterRegister, PotentialVoter, VoteWeight, VoterRegister, VoterRegisterRow};
use civic::id::{HouseholdId, PlaceId, ResidentId, RollId};
use civic::people::household::is_bare_number;
use civic::people::membership::MembershipKind;
use civic::people::place::shorten_place_name;
use civic::record::AuditVerb;
use civic::record::{AuditEntry, AuditFields};
use civic::rules::VoteCountingMode;
use civic::time::Day;
use civic::token::StrEnum;
use std::collections::BTreeMap;
use uuid::Uuid;

/// Maximum number of memberships considered for one voter list. One more is read, so that the caller can detect an
/// excess.
pub const VOTER_CANDIDATES_MAX: usize = 100_000;
/// Rows written by one statement.
const ROWS_PER_INSERT: usize = 18;

entity_table! {
    VoterRegister in "roll", |row, one| {
        id: fixed,
        meeting: fixed "meeting_id",
        matters: joined "e.matter_ids" as matter_ids,
        mode: fixed as token,
        day: fixed,
        size: {
            units: fixed = one.size.units,
            area_cm2: fixed = one.size.area_cm2,
        } => VoteWeight { units, area_cm2 },
        digest: fixed as bytes,
        frozen_at: fixed,
    }
}

impl Entity for VoterRegister {
    type Id = RollId;
    const SELECT_BY_ID: &str = sql!(
        VoterRegister,
        "SELECT {r} FROM roll r JOIN meeting e ON e.county_id = r.county_id AND e.id = r.meeting_id
             WHERE r.county_id = $1 AND r.id = $2"
    );

    /// Recomputes the voter list's audit log fields. Reports a zero digest if the stored rows differ from the frozen
    /// ones, so that verification detects the edit.
    fn facts_now(mut self, tx: &mut Tx<'_>, salts: entity::SaltLookup<'_>) -> Result<AuditFields> {
        if !self.matches_frozen_rows(&list_voter_rows(tx, self.id)?) {
            self.digest = [0; 32];
        }
        Ok(AuditEntry::recompute_audit_fields(&self, salts))
    }
}

impl FromRow for VoterRegisterRow {
    const TABLE: &'static str = "roll_row";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { unit: row.get()?, weight: row.get()? })
    }
}

impl FromRow for PotentialVoter {
    const TABLE: &'static str = "membership";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            resident: row.get()?,
            household: row.get()?,
            adult_from: row.get()?,
            area_cm2: row.get()?,
            from: row.get()?,
            until: row.get()?,
        })
    }
}

/// Lists current and former members of `kind` at a place or below it, for freezing a meeting's voter list. Returns at
/// most `VOTER_CANDIDATES_MAX` + 1 rows.
pub fn list_candidates(tx: &mut Tx<'_>, place: PlaceId, kind: MembershipKind) -> Result<Vec<PotentialVoter>> {
    let rows_max = i64::try_from(VOTER_CANDIDATES_MAX).unwrap_or(i64::MAX).saturating_add(1);
    tx.fetch_all(
        sql!(
            "SELECT m.resident_id, m.household_id, r.adult_from, m.area_cm2, m.from_day, m.until_day
             FROM place p JOIN membership m ON m.county_id = p.county_id AND m.place_id = p.id
                 JOIN resident r ON r.county_id = m.county_id AND r.id = m.resident_id
             WHERE p.county_id = $1 AND p.village_id = (SELECT o.village_id FROM place o WHERE o.county_id = $1 AND o.id = $2)
             AND (p.id = $2 OR SUBSTR(p.code, 1, 12) = (SELECT o.code FROM place o WHERE o.county_id = $1 AND o.id = $2)
                  OR (p.village_id = $2 AND m.kind NOT IN ('collective', 'collective_rep')))
             AND m.kind = $3 ORDER BY m.id LIMIT $4"
        ),
        args![place, kind.as_str(), rows_max],
    )
}

/// Writes a meeting's frozen voter list with all its rows.
pub fn insert_frozen_voter_list(uow: &mut UnitOfWork<'_, '_>, frozen: &FrozenVoterRegister) -> Result<()> {
    let tx = &mut *uow.tx;
    let roll = &frozen.roll;
    let place = tx.get(roll.meeting)?.place;
    crate::people::roll_import::rely_on_last_import(tx, place)?;
    entity::insert(tx, roll, &[])?;
    let (chunks, remainder) = frozen.rows.as_chunks::<ROWS_PER_INSERT>();
    for chunk in chunks {
        let mut values = vec![crate::Value::from(roll.id)];
        for row in chunk {
            values.push(row.unit.into());
            values.push(row.weight.into());
        }
        tx.execute(
            sql!(
                "INSERT INTO roll_row (county_id, roll_id, unit_id, weight) VALUES ($1, $2, $3, $4), ($1, $2, $5, $6), ($1, $2, $7, $8),
                 ($1, $2, $9, $10), ($1, $2, $11, $12), ($1, $2, $13, $14), ($1, $2, $15, $16), ($1, $2, $17, $18), ($1, $2, $19, $20),
                 ($1, $2, $21, $22), ($1, $2, $23, $24), ($1, $2, $25, $26), ($1, $2, $27, $28), ($1, $2, $29, $30), ($1, $2, $31, $32),
                 ($1, $2, $33, $34), ($1, $2, $35, $36), ($1, $2, $37, $38)"
            ),
            &values,
        )?;
    }
    for row in remainder {
        tx.execute(
            sql!("INSERT INTO roll_row (county_id, roll_id, unit_id, weight) VALUES ($1, $2, $3, $4)"),
            args![roll.id, row.unit, row.weight],
        )?;
    }
    uow.audit_and_cascade_update(roll, AuditVerb::Freeze)
}

/// Lists all rows of a meeting's voter list, ordered by person or household id. A list has at most `DOWNLOADABLE_VOTERS_MAX`
/// rows.
pub fn list_voter_rows(tx: &mut Tx<'_>, roll: RollId) -> Result<Vec<VoterRegisterRow>> {
    tx.fetch_whole(
        sql!("SELECT unit_id, weight FROM roll_row WHERE county_id = $1 AND roll_id = $2 ORDER BY unit_id LIMIT 30001"),
        args![roll],
    )
}

pub fn find_voter_row(tx: &mut Tx<'_>, roll: RollId, unit: Uuid) -> Result<Option<VoterRegisterRow>> {
    tx.fetch_optional(
        sql!("SELECT unit_id, weight FROM roll_row WHERE county_id = $1 AND roll_id = $2 AND unit_id = $3"),
        args![roll, unit],
    )
}

/// A row of a meeting's voter list with the household's label or the resident's name. Only for staff who manage the
/// meeting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamedVoterRow {
    pub unit: Uuid,
    pub weight: i64,
    /// The label or name; `None` once erased.
    pub name: Option<String>,
    /// The home place, usually a hamlet. Two households of one village may share a label.
    pub home: Option<String>,
}

impl FromRow for NamedVoterRow {
    const TABLE: &'static str = "roll_row";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            unit: row.get()?,
            weight: row.get()?,
            name: row.get_name()?.into(),
            home: row.get::<Option<String>>()?.as_deref().map(shorten_place_name),
        })
    }
}

/// Lists every row of a meeting's voter list with its name. Callers sort the rows for display.
pub fn list_named_voter_rows(tx: &mut Tx<'_>, roll: RollId, mode: VoteCountingMode) -> Result<Vec<NamedVoterRow>> {
    match mode {
        VoteCountingMode::Household => tx.fetch_all(
            sql!(
                "SELECT w.unit_id, w.weight, h.label, p.name FROM roll_row w
                     LEFT JOIN household h ON h.county_id = w.county_id AND h.id = w.unit_id
                     LEFT JOIN place p ON p.county_id = h.county_id AND p.id = h.place_id
                 WHERE w.county_id = $1 AND w.roll_id = $2 ORDER BY w.unit_id LIMIT 30001"
            ),
            args![roll],
        ),
        VoteCountingMode::Person | VoteCountingMode::Area => tx.fetch_all(
            sql!(
                // A resident may be listed in both a hamlet and its village; the longest code is the most specific
                // place.
                "SELECT w.unit_id, w.weight, r.name,
                     (SELECT p.name FROM membership m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
                      WHERE m.county_id = $1 AND m.resident_id = w.unit_id AND m.from_day <= o.day
                          AND (m.until_day IS NULL OR m.until_day >= o.day) ORDER BY LENGTH(p.code) DESC, m.id LIMIT 1)
                 FROM roll_row w JOIN roll o ON o.county_id = w.county_id AND o.id = w.roll_id
                     LEFT JOIN resident r ON r.county_id = w.county_id AND r.id = w.unit_id
                 WHERE w.county_id = $1 AND w.roll_id = $2 ORDER BY w.unit_id LIMIT 30001"
            ),
            args![roll],
        ),
    }
}

/// Like `list_named_voter_rows`, with a name beside each household that has only a number, and a household beside
/// each namesake. Never for a public page.
///
/// The roll stores no head of household. Registers list the head first, so this takes the first adult who was entered.
pub fn list_roll_call_rows(tx: &mut Tx<'_>, roll: RollId, mode: VoteCountingMode) -> Result<Vec<NamedVoterRow>> {
    let mut rows = list_named_voter_rows(tx, roll, mode)?;
    if mode != VoteCountingMode::Household {
        add_households_to_namesakes(tx, roll, &mut rows)?;
        return Ok(rows);
    }

    let has_only_number = |row: &NamedVoterRow| row.name.as_deref().is_some_and(is_bare_number);
    if !rows.iter().any(has_only_number) {
        return Ok(rows);
    }

    let adults: Vec<(Uuid, String)> = tx.fetch_all(
        sql!(
            "SELECT w.unit_id, r.name FROM roll_row w JOIN roll o ON o.county_id = w.county_id AND o.id = w.roll_id
                 JOIN membership m ON m.county_id = w.county_id AND m.household_id = w.unit_id
                 JOIN resident r ON r.county_id = m.county_id AND r.id = m.resident_id
             WHERE w.county_id = $1 AND w.roll_id = $2 AND r.name IS NOT NULL AND r.adult_from <= o.day
                 AND m.from_day <= o.day AND (m.until_day IS NULL OR m.until_day >= o.day)
             ORDER BY r.id LIMIT 200000"
        ),
        args![roll],
    )?;
    let mut heads = BTreeMap::new();
    for (household, name) in adults {
        heads.entry(household).or_insert(name);
    }

    for row in rows.iter_mut().filter(|row| has_only_number(row)) {
        if let Some((label, head)) = row.name.as_mut().zip(heads.get(&row.unit)) {
            *label = format!("{label}（{head}）");
        }
    }
    Ok(rows)
}

fn add_households_to_namesakes(tx: &mut Tx<'_>, roll: RollId, rows: &mut [NamedVoterRow]) -> Result<()> {
    let mut counts = BTreeMap::<_, usize>::new();
    for row in rows.iter().filter(|row| row.name.is_some()) {
        *counts.entry((row.home.clone(), row.name.clone())).or_default() += 1;
    }
    counts.retain(|_, count| *count > 1);
    if counts.is_empty() {
        return Ok(());
    }

    let labels: Vec<(Uuid, String)> = tx.fetch_all(
        sql!(
            "SELECT w.unit_id, h.label FROM roll_row w JOIN roll o ON o.county_id = w.county_id AND o.id = w.roll_id
                 JOIN membership m ON m.county_id = w.county_id AND m.resident_id = w.unit_id
                 JOIN household h ON h.county_id = m.county_id AND h.id = m.household_id
             WHERE w.county_id = $1 AND w.roll_id = $2 AND m.from_day <= o.day AND (m.until_day IS NULL OR m.until_day >= o.day)
             ORDER BY m.id LIMIT 200000"
        ),
        args![roll],
    )?;
    let labels = BTreeMap::from_iter(labels);

    for row in rows.iter_mut().filter(|row| counts.contains_key(&(row.home.clone(), row.name.clone()))) {
        if let Some((name, label)) = row.name.as_mut().zip(labels.get(&row.unit)) {
            *name = format!("{name}（{label}）");
        }
    }
    Ok(())
}

/// A resident who could attend a meeting, with the day they come of age.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PossibleAttendee {
    pub resident: ResidentId,
    /// The household from the membership valid on that day.
    pub household: Option<HouseholdId>,
    /// The resident's name; `None` once erased.
    pub name: Option<String>,
    pub adult_from: Day,
}

impl FromRow for PossibleAttendee {
    const TABLE: &'static str = "membership";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { resident: row.get()?, household: row.get()?, name: row.get_name()?.into(), adult_from: row.get()? })
    }
}

/// Lists the members of `kind` at a place or below it on `day`, for recording attendance. Includes minors, so that the
/// page can say why they cannot act as a proxy.
pub fn list_members(tx: &mut Tx<'_>, place: PlaceId, kind: MembershipKind, day: Day) -> Result<Vec<PossibleAttendee>> {
    let rows_max = i64::try_from(VOTER_CANDIDATES_MAX).unwrap_or(i64::MAX);
    tx.fetch_all(
        sql!(
            "SELECT m.resident_id, m.household_id, r.name, r.adult_from
             FROM place p JOIN membership m ON m.county_id = p.county_id AND m.place_id = p.id
                 JOIN resident r ON r.county_id = m.county_id AND r.id = m.resident_id
             WHERE p.county_id = $1 AND p.village_id = (SELECT o.village_id FROM place o WHERE o.county_id = $1 AND o.id = $2)
             AND (p.id = $2 OR SUBSTR(p.code, 1, 12) = (SELECT o.code FROM place o WHERE o.county_id = $1 AND o.id = $2)
                  OR (p.village_id = $2 AND m.kind NOT IN ('collective', 'collective_rep')))
             AND m.kind = $3 AND m.from_day <= $4
                 AND (m.until_day IS NULL OR m.until_day >= $4)
             ORDER BY r.adult_from, m.id LIMIT $5"
        ),
        args![place, kind.as_str(), day, rows_max],
    )
}

/// Finds a resident anywhere in the county, with the household of their membership of `kind` on `day`. The person may
/// be from another place, and the refusal must be able to say so.
pub fn find_member(
    tx: &mut Tx<'_>,
    resident: ResidentId,
    kind: MembershipKind,
    day: Day,
) -> Result<Option<PossibleAttendee>> {
    tx.fetch_optional(
        sql!(
            "SELECT r.id, m.household_id, r.name, r.adult_from
             FROM resident r LEFT JOIN membership m ON m.county_id = r.county_id AND m.resident_id = r.id AND m.kind = $3
                 AND m.from_day <= $4 AND (m.until_day IS NULL OR m.until_day >= $4)
             WHERE r.county_id = $1 AND r.id = $2 ORDER BY m.from_day DESC, m.id LIMIT 1"
        ),
        args![resident, kind.as_str(), day],
    )
}

/// Lists the labels of all households at a place or below it, to show which ones a meeting's voter list excludes.
pub fn list_household_labels(tx: &mut Tx<'_>, place: PlaceId) -> Result<Vec<(Uuid, String)>> {
    tx.fetch_all(
        sql!(
            "SELECT h.id, h.label FROM place p JOIN household h ON h.county_id = p.county_id AND h.place_id = p.id
             WHERE p.county_id = $1 AND p.village_id = (SELECT o.village_id FROM place o WHERE o.county_id = $1 AND o.id = $2)
             AND ($2 IN (p.id, p.village_id) OR SUBSTR(p.code, 1, 12) = (SELECT o.code FROM place o WHERE o.county_id = $1 AND o.id = $2))
             ORDER BY h.label, h.id LIMIT 30001"
        ),
        args![place],
    )
}

/// Lists everybody who is or was on the roll of the place's village, each with the name and the household's label.
/// A person's latest household comes last.
pub fn list_person_labels(tx: &mut Tx<'_>, place: PlaceId) -> Result<Vec<(Uuid, String)>> {
    tx.fetch_all(
        sql!(
            "SELECT r.id, r.name || COALESCE('（' || h.label || '）', '')
             FROM place p JOIN membership m ON m.county_id = p.county_id AND m.place_id = p.id
                 JOIN resident r ON r.county_id = m.county_id AND r.id = m.resident_id
                 LEFT JOIN household h ON h.county_id = m.county_id AND h.id = m.household_id
             WHERE p.county_id = $1 AND p.village_id = (SELECT o.village_id FROM place o WHERE o.county_id = $1 AND o.id = $2)
                 AND r.name IS NOT NULL ORDER BY m.from_day, m.id LIMIT 200000"
        ),
        args![place],
    )
}
