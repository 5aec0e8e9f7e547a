//! Conversations: statements, what people say to them until the last day, and then the sums (docs/states/conversation.md).

use crate::kept::{self, Field, Kept, fixed, open};
use crate::{Deed, FromRow, Reader, Result, Tx, args, sql, wait};
use civic::decide::conversation::{Conversation, Outcome, Say, Statement, read, written};
use civic::id::{ConversationId, MatterId, PlaceId, ResidentId};
use civic::record::Verb;
use civic::time::Day;
use civic::token::Token;

impl FromRow for Conversation {
    const TABLE: &'static str = "conversation";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let mut one = Self {
            id: row.get()?,
            matter: row.get()?,
            place: row.get()?,
            title: row.get()?,
            until: row.get()?,
            state: row.token()?,
            created_at: row.get()?,
            version: row.get()?,
            outcome: None,
        };
        let (people, result, closed_on) =
            (row.get::<Option<i64>>()?, row.get::<Option<String>>()?, row.get::<Option<Day>>()?);
        if let (Some(people), Some(result), Some(closed_on)) = (people, result, closed_on) {
            one.outcome = Some(Outcome { people, result, closed_on });
        }
        Ok(one)
    }
}

impl Kept for Conversation {
    type Id = ConversationId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("place_id", |one| one.place.into()),
        fixed("title", |one| one.title.as_str().into()),
        fixed("until_on", |one| one.until.into()),
        open("state", |one| one.state.as_str().into()),
        fixed("created_at", |one| one.created_at.into()),
        fixed("version", |one| one.version.into()),
        open("people", |one| one.outcome.as_ref().map(|outcome| outcome.people).into()),
        open("result_digest", |one| one.outcome.as_ref().map(|outcome| outcome.result.clone()).into()),
        open("closed_on", |one| one.outcome.as_ref().map(|outcome| outcome.closed_on).into()),
    ];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

impl FromRow for Statement {
    const TABLE: &'static str = "statement";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let (position, text, state, fault) = (row.get()?, row.get()?, row.token()?, row.token_or_none()?);
        let sums: [Option<i64>; 3] = [row.get()?, row.get()?, row.get()?];
        let sums = match sums {
            [Some(agree), Some(disagree), Some(pass)] => Some([agree, disagree, pass]),
            _ => None,
        };
        Ok(Self { position, text, state, fault, sums })
    }
}

struct Answered(Vec<(i64, Say)>);
impl FromRow for Answered {
    const TABLE: &'static str = "conversation_answer";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let said: String = row.get()?;
        read(&said).map(Self).ok_or_else(|| row.corrupt())
    }
}

/// Writes a new conversation with its first statements.
pub fn put(deed: &mut Deed<'_, '_>, one: &Conversation, statements: &[Statement]) -> Result<()> {
    let tx = &mut *deed.tx;
    kept::insert(tx, one, &[])?;
    for statement in statements {
        add(tx, one.id, statement, None)?;
    }
    deed.follow(one, Verb::Create)
}

/// Adds a statement, with whoever wrote it until the conversation is over.
pub fn add(tx: &mut Tx<'_>, id: ConversationId, one: &Statement, writer: Option<ResidentId>) -> Result<()> {
    tx.run(
        sql!(
            "INSERT INTO statement (county_id, conversation_id, position, text, state, writer_id) VALUES ($1, $2, $3, $4, $5, $6)"
        ),
        args![id, one.position, one.text.as_str(), one.state.as_str(), writer],
    )?;
    wait::again(tx, id)
}

/// Writes what somebody found who looked at a statement that waits.
pub fn look(tx: &mut Tx<'_>, id: ConversationId, one: &Statement) -> Result<()> {
    tx.change(
        sql!(
            "UPDATE statement SET state = $4, fault = $5
             WHERE county_id = $1 AND conversation_id = $2 AND position = $3 AND state = 'waiting'"
        ),
        args![id, one.position, one.state.as_str(), one.fault.map(Token::as_str)],
    )?;
    wait::again(tx, id)
}

/// Its statements, in their order.
pub fn statements(tx: &mut Tx<'_>, id: ConversationId) -> Result<Vec<Statement>> {
    tx.all(
        sql!(
            "SELECT position, text, state, fault, agree, disagree, pass FROM statement
             WHERE county_id = $1 AND conversation_id = $2 ORDER BY position LIMIT 200"
        ),
        args![id],
    )
}

/// How many statements somebody added.
pub fn own(tx: &mut Tx<'_>, id: ConversationId, writer: ResidentId) -> Result<i64> {
    tx.number(
        sql!("SELECT COUNT(*) FROM statement WHERE county_id = $1 AND conversation_id = $2 AND writer_id = $3"),
        args![id, writer],
    )
}

/// The conversations of a matter and of those merged into it, oldest first.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Conversation>> {
    tx.all(
        sql!(
            Conversation,
            "SELECT {v} FROM conversation v JOIN matter m ON m.county_id = v.county_id AND m.id = v.matter_id
             WHERE v.county_id = $1 AND (m.id = $2 OR m.merged_into = $2) ORDER BY v.id LIMIT 50"
        ),
        args![matter],
    )
}

/// Conversations that take answers on a day and reach a place, with their questions; those that end first come first.
pub fn asking(tx: &mut Tx<'_>, place: PlaceId, today: Day, rows_max: u32) -> Result<Vec<(ConversationId, String)>> {
    tx.all(
        sql!(
            "SELECT v.id, v.title FROM conversation v
             JOIN place p ON p.county_id = v.county_id AND p.id = v.place_id
             JOIN place o ON o.county_id = v.county_id AND o.id = $2
             WHERE v.county_id = $1 AND v.state = 'open' AND v.until_on >= $3
                 AND (p.id = o.id OR p.village_id = o.id OR p.township_id = o.id OR p.root_id = o.id
                     OR o.village_id = p.id OR o.township_id = p.id OR o.root_id = p.id)
             ORDER BY v.until_on, v.id LIMIT $4"
        ),
        args![place, today, rows_max],
    )
}

/// What somebody said until now.
pub fn answer(tx: &mut Tx<'_>, id: ConversationId, resident: ResidentId) -> Result<Vec<(i64, Say)>> {
    let rows: Vec<Answered> = tx.all(
        sql!(
            "SELECT said FROM conversation_answer WHERE county_id = $1 AND conversation_id = $2 AND resident_id = $3 LIMIT 1"
        ),
        args![id, resident],
    )?;
    Ok(rows.into_iter().next().map(|Answered(said)| said).unwrap_or_default())
}

/// Notes what somebody says, in the place of what they said before.
pub fn put_answer(tx: &mut Tx<'_>, id: ConversationId, resident: ResidentId, said: &[(i64, Say)]) -> Result<()> {
    tx.run(
        sql!(
            "INSERT INTO conversation_answer (county_id, conversation_id, resident_id, said) VALUES ($1, $2, $3, $4)
             ON CONFLICT (county_id, conversation_id, resident_id) DO UPDATE SET said = EXCLUDED.said"
        ),
        args![id, resident, written(said)],
    )?;
    Ok(())
}

/// What everybody said, in the order of what it is: nothing of it tells whose it is.
pub fn answers(tx: &mut Tx<'_>, id: ConversationId) -> Result<Vec<Vec<(i64, Say)>>> {
    let rows: Vec<Answered> = tx.all(
        sql!("SELECT said FROM conversation_answer WHERE county_id = $1 AND conversation_id = $2 ORDER BY said LIMIT 500000"),
        args![id],
    )?;
    Ok(rows.into_iter().map(|Answered(said)| said).collect())
}

/// Writes the sums of each statement, and forgets who said and who wrote what.
pub fn part(tx: &mut Tx<'_>, id: ConversationId, sums: &[(i64, [i64; 3])]) -> Result<()> {
    for (position, [agree, disagree, pass]) in sums {
        tx.run(
            sql!(
                "UPDATE statement SET agree = $4, disagree = $5, pass = $6
                 WHERE county_id = $1 AND conversation_id = $2 AND position = $3"
            ),
            args![id, *position, *agree, *disagree, *pass],
        )?;
    }
    tx.run(sql!("UPDATE statement SET writer_id = NULL WHERE county_id = $1 AND conversation_id = $2"), args![id])?;
    super::caster::part(tx, id.uuid())?;
    tx.run(sql!("DELETE FROM conversation_answer WHERE county_id = $1 AND conversation_id = $2"), args![id])?;
    Ok(())
}

/// Keeps the result and its picture.
pub fn put_file(tx: &mut Tx<'_>, id: ConversationId, result: &str, picture: &str) -> Result<()> {
    tx.run(
        sql!("INSERT INTO conversation_file (county_id, conversation_id, result, picture) VALUES ($1, $2, $3, $4)"),
        args![id, result, picture],
    )?;
    Ok(())
}

/// The result and its picture; nothing where too few took part.
pub fn file(tx: &mut Tx<'_>, id: ConversationId) -> Result<Option<(String, String)>> {
    let rows: Vec<(String, String)> = tx.all(
        sql!("SELECT result, picture FROM conversation_file WHERE county_id = $1 AND conversation_id = $2 LIMIT 1"),
        args![id],
    )?;
    Ok(rows.into_iter().next())
}
