//! Queries for conversations: statements, individual answers until the last day, and totals afterwards
//! (docs/reference/votes.md).

use crate::entity::{self, Entity, entity_table};
use crate::lifecycle::matter_parts::matter_sql;
use crate::{FromRow, Result, RowReader, Tx, UnitOfWork, args, sql, wait};
use civic::decide::conversation::{
    Conversation, ConversationOutcome, Statement, StatementStance, decode_answers, encode_answers,
};
use civic::id::{ConversationId, DifferenceId, MatterId, PlaceId, ResidentId};
use civic::record::AuditVerb;
use civic::record::extension::RestoreExtension;
use civic::time::Day;
use civic::token::StrEnum;
use std::collections::BTreeMap;

entity_table! {
    Conversation in "conversation", |row, one| {
        id: fixed,
        matter: fixed "matter_id",
        place: fixed "place_id",
        title: fixed,
        until: mutable "until_on",
        extension: {
            planned_until: mutable -> Option<Day> = one.extension.map(|extension| extension.planned_until),
            lost_since: mutable -> Option<Day> = one.extension.map(|extension| extension.lost_since),
        } => planned_until.zip(lost_since).map(|(planned_until, lost_since)| RestoreExtension { planned_until, lost_since }),
        state: mutable as token,
        created_at: fixed,
        version: fixed,
        outcome: {
            people: mutable = one.outcome.as_ref().map(|outcome| outcome.people),
            result: mutable "result_digest" = one.outcome.as_ref().map(|outcome| outcome.result.clone()),
            closed_on: mutable = one.outcome.as_ref().map(|outcome| outcome.closed_on),
        } => match (people, result, closed_on) {
            (Some(people), Some(result), Some(closed_on)) => Some(ConversationOutcome { people, result, closed_on }),
            _ => None,
        },
    }
}

impl Entity for Conversation {
    type Id = ConversationId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

impl FromRow for Statement {
    const TABLE: &'static str = "statement";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let (position, text, state, fault) = (row.get()?, row.get()?, row.get_enum()?, row.get_enum_or_none()?);
        let sums: [Option<i64>; 3] = [row.get()?, row.get()?, row.get()?];
        let sums = match sums {
            [Some(agree), Some(disagree), Some(pass)] => Some([agree, disagree, pass]),
            _ => None,
        };
        Ok(Self { position, text, state, fault, sums, difference: row.get()?, stays_open: row.get()? })
    }
}

struct AnswerRow(Vec<(i64, StatementStance)>);
impl FromRow for AnswerRow {
    const TABLE: &'static str = "conversation_answer";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let said: String = row.get()?;
        decode_answers(&said).map(Self).ok_or_else(|| row.corrupt_error())
    }
}

pub fn insert_with_statements(
    uow: &mut UnitOfWork<'_, '_>,
    one: &Conversation,
    statements: &[Statement],
) -> Result<()> {
    let tx = &mut *uow.tx;
    entity::insert(tx, one, &[])?;
    for statement in statements {
        insert_statement(tx, one.id, statement, None)?;
    }
    uow.audit_and_cascade_update(one, AuditVerb::Create)
}

/// Inserts a statement. Its author is stored until the conversation closes.
pub fn insert_statement(
    tx: &mut Tx<'_>,
    id: ConversationId,
    one: &Statement,
    writer: Option<ResidentId>,
) -> Result<()> {
    tx.execute(
        sql!(
            "INSERT INTO statement (county_id, conversation_id, position, text, state, writer_id) VALUES ($1, $2, $3, $4, $5, $6)"
        ),
        args![id, one.position, one.text.as_str(), one.state.as_str(), writer],
    )?;
    wait::refresh_pending_tasks(tx, id)
}

/// Stores the review result of a pending statement.
pub fn update_statement_review_result(tx: &mut Tx<'_>, id: ConversationId, one: &Statement) -> Result<()> {
    tx.execute_one(
        sql!(
            "UPDATE statement SET state = $4, fault = $5
             WHERE county_id = $1 AND conversation_id = $2 AND position = $3 AND state = 'waiting'"
        ),
        args![id, one.position, one.state.as_str(), one.fault.map(StrEnum::as_str)],
    )?;
    wait::refresh_pending_tasks(tx, id)
}

pub fn list_statements(tx: &mut Tx<'_>, id: ConversationId) -> Result<Vec<Statement>> {
    tx.fetch_all(
        sql!(
            "SELECT position, text, state, fault, agree, disagree, pass, difference_id, stays_open FROM statement
             WHERE county_id = $1 AND conversation_id = $2 ORDER BY position LIMIT 200"
        ),
        args![id],
    )
}

pub fn count_statements_by_writer(tx: &mut Tx<'_>, id: ConversationId, writer: ResidentId) -> Result<i64> {
    tx.fetch_number(
        sql!("SELECT COUNT(*) FROM statement WHERE county_id = $1 AND conversation_id = $2 AND writer_id = $3"),
        args![id, writer],
    )
}

/// Lists the conversations of a matter and of the matters merged into it, oldest first.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Conversation>> {
    tx.fetch_by_matter(
        matter_sql!(
            Conversation,
            "SELECT {} FROM conversation WHERE county_id = $1 AND matter_id = $2 ORDER BY id LIMIT 50"
        ),
        matter,
        |has| has.conversations,
    )
}

/// Lists the id and question of the conversations open on `today` at a place, above it or below it, earliest deadline
/// first.
pub fn list_open_conversations(
    tx: &mut Tx<'_>,
    place: PlaceId,
    today: Day,
    rows_max: u32,
) -> Result<Vec<(ConversationId, String)>> {
    tx.fetch_all(
        sql!(
            "SELECT v.id, v.title FROM place o CROSS JOIN place p CROSS JOIN conversation v
             WHERE o.county_id = $1 AND o.id = $2 AND p.county_id = $1 AND v.county_id = $1 AND v.place_id = p.id
                 AND v.state = 'open' AND v.until_on >= $3
                 AND (p.id = o.id OR p.village_id = o.id OR p.township_id = o.id OR p.root_id = o.id
                     OR o.village_id = p.id OR o.township_id = p.id OR o.root_id = p.id)
             ORDER BY v.until_on, v.id LIMIT $4"
        ),
        args![place, today, rows_max],
    )
}

pub fn list_resident_answers(
    tx: &mut Tx<'_>,
    id: ConversationId,
    resident: ResidentId,
) -> Result<Vec<(i64, StatementStance)>> {
    let rows: Vec<AnswerRow> = tx.fetch_all(
        sql!(
            "SELECT said FROM conversation_answer WHERE county_id = $1 AND conversation_id = $2 AND resident_id = $3 LIMIT 1"
        ),
        args![id, resident],
    )?;
    Ok(rows.into_iter().next().map(|AnswerRow(said)| said).unwrap_or_default())
}

pub fn upsert_answers(
    tx: &mut Tx<'_>,
    id: ConversationId,
    resident: ResidentId,
    said: &[(i64, StatementStance)],
) -> Result<()> {
    tx.execute(
        sql!(
            "INSERT INTO conversation_answer (county_id, conversation_id, resident_id, said) VALUES ($1, $2, $3, $4)
             ON CONFLICT (county_id, conversation_id, resident_id) DO UPDATE SET said = EXCLUDED.said"
        ),
        args![id, resident, encode_answers(said)],
    )?;
    Ok(())
}

/// Lists all participants' answers, sorted by content so that the order does not reveal whose they are.
pub fn list_anonymous_answers(tx: &mut Tx<'_>, id: ConversationId) -> Result<Vec<Vec<(i64, StatementStance)>>> {
    let rows: Vec<AnswerRow> = tx.fetch_all(
        sql!("SELECT said FROM conversation_answer WHERE county_id = $1 AND conversation_id = $2 ORDER BY said LIMIT 500000"),
        args![id],
    )?;
    Ok(rows.into_iter().map(|AnswerRow(said)| said).collect())
}

/// Stores each statement's totals, then deletes the individual answers and the statements' authors.
pub fn anonymise_answers(tx: &mut Tx<'_>, id: ConversationId, sums: &[(i64, [i64; 3])]) -> Result<()> {
    for (position, [agree, disagree, pass]) in sums {
        tx.execute(
            sql!(
                "UPDATE statement SET agree = $4, disagree = $5, pass = $6
                 WHERE county_id = $1 AND conversation_id = $2 AND position = $3"
            ),
            args![id, *position, *agree, *disagree, *pass],
        )?;
    }
    tx.execute(sql!("UPDATE statement SET writer_id = NULL WHERE county_id = $1 AND conversation_id = $2"), args![id])?;
    super::caster::delete_by_vote_or_conversation(tx, id.uuid())?;
    tx.execute(sql!("DELETE FROM conversation_answer WHERE county_id = $1 AND conversation_id = $2"), args![id])?;
    Ok(())
}

/// Stores the result JSON and its SVG map.
pub fn insert_result(tx: &mut Tx<'_>, id: ConversationId, result: &str, picture: &str) -> Result<()> {
    tx.execute(
        sql!("INSERT INTO conversation_file (county_id, conversation_id, result, picture) VALUES ($1, $2, $3, $4)"),
        args![id, result, picture],
    )?;
    Ok(())
}

/// Finds the result JSON and its SVG map; `None` if too few took part.
pub fn find_result(tx: &mut Tx<'_>, id: ConversationId) -> Result<Option<(String, String)>> {
    let rows: Vec<(String, String)> = tx.fetch_all(
        sql!("SELECT result, picture FROM conversation_file WHERE county_id = $1 AND conversation_id = $2 LIMIT 1"),
        args![id],
    )?;
    Ok(rows.into_iter().next())
}

/// Marks a statement as an open difference, with the committee's reason if it stays open.
pub fn mark_difference(
    tx: &mut Tx<'_>,
    (id, position): (ConversationId, i64),
    difference: DifferenceId,
    stays_open: Option<&str>,
) -> Result<()> {
    tx.execute_one(
        sql!(
            "UPDATE statement SET difference_id = $4, stays_open = $5 WHERE county_id = $1 AND conversation_id = $2
               AND position = $3"
        ),
        args![id, position, difference, stays_open],
    )
}

/// Counts how often each statement was answered, among at most 500 people.
pub fn count_answers_by_position(tx: &mut Tx<'_>, id: ConversationId) -> Result<BTreeMap<i64, usize>> {
    let rows: Vec<AnswerRow> = tx.fetch_all(
        sql!(
            "SELECT said FROM conversation_answer WHERE county_id = $1 AND conversation_id = $2
               ORDER BY resident_id LIMIT 500"
        ),
        args![id],
    )?;
    let mut counts = BTreeMap::new();
    for (position, _) in rows.into_iter().flat_map(|AnswerRow(said)| said) {
        *counts.entry(position).or_default() += 1;
    }
    Ok(counts)
}
