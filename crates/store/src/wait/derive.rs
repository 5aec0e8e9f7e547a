//! Turns a noun's waits into rows.

use super::{FIRST_DAY, LAST_DAY, Load};
use crate::kept::{self, Kept};
use crate::{Key, Result, Tx, Value, args, sql};
use civic::id::PlaceId;
use civic::people::standing::Post;
use civic::time::Day;
use civic::token::Token;
use civic::wait::{Audience, Wait, Whom};
use uuid::Uuid;

/// The longest chain of ended places that is followed.
const SUCCESSORS_MAX: usize = 16;

/// A place with the levels above it.
#[derive(Clone, Copy)]
struct Filed {
    place: PlaceId,
    township: Option<PlaceId>,
    village: Option<PlaceId>,
    /// For an ended place: what it became, or else its parent.
    successor: Option<PlaceId>,
}

impl Filed {
    fn read(tx: &mut Tx<'_>, place: PlaceId) -> Result<Self> {
        let (township, village, successor) = tx.one(
            sql!(
                "SELECT township_id, village_id, CASE WHEN valid_until IS NOT NULL THEN COALESCE(became_id, parent_id) END
                 FROM place WHERE county_id = $1 AND id = $2"
            ),
            args![place],
        )?;
        Ok(Self { place, township, village, successor })
    }

    fn living(mut self, tx: &mut Tx<'_>) -> Result<Self> {
        for _ in 0..SUCCESSORS_MAX {
            let Some(next) = self.successor else { break };
            self = Self::read(tx, next)?;
        }
        Ok(self)
    }

    const fn office(self) -> Post {
        match (self.village, self.township) {
            (Some(_), _) => Post::Committee,
            (None, Some(_)) => Post::Township,
            (None, None) => Post::County,
        }
    }
}

/// The columns `post` and `whom_id`.
fn addressed(wait: &Wait, own: Filed) -> (Option<Post>, Option<Uuid>) {
    match wait.whom {
        Whom::Post(post) => (Some(post), None),
        Whom::Office => (Some(own.office()), None),
        Whom::Organisation(id) => (Some(own.office()), Some(id.uuid())),
        Whom::Account(id) => (Some(own.office()), Some(id.uuid())),
        Whom::Person(id) => (None, Some(id.uuid())),
        Whom::Household(id) => (None, Some(id.uuid())),
        Whom::Everybody => (None, Some(wait.place.uuid())),
        Whom::Program => (None, None),
    }
}

/// The rows that a noun should have, in the order of the table's columns.
pub(super) fn rows<K: Kept>(tx: &mut Tx<'_>, one: &K) -> Result<Vec<Vec<Value>>> {
    let day = |day: Option<Day>, none: &str| day.map_or_else(|| none.to_owned(), |day| day.to_string());
    let (mut rows, mut last) = (Vec::new(), None::<Filed>);
    for (nth, wait) in (0_i64..).zip(one.waits(&K::Known::load(tx, one)?)) {
        let mut own = last.filter(|last| last.place == wait.place).map_or_else(|| Filed::read(tx, wait.place), Ok)?;
        last = Some(own);
        let filed = match wait.audience {
            Audience::Public | Audience::Staff => own.living(tx)?,
            // A successor's committee must not learn of private cases.
            Audience::Committee => own,
            Audience::Addressee => {
                own.place = own.village.unwrap_or(own.place);
                own
            }
        };
        let (post, whom) = addressed(&wait, own);
        let row: &[Value] = args![
            one.noun_id(),
            nth,
            K::NOUN.as_str(),
            wait.kind.as_str(),
            wait.kind.bearing().as_str(),
            wait.audience.as_str(),
            post.map(Token::as_str),
            whom,
            wait.barred,
            own.place,
            filed.place,
            filed.township,
            filed.village,
            wait.matter,
            wait.page.unwrap_or(one.noun_id()),
            wait.title,
            wait.about,
            wait.amount,
            wait.urgent,
            wait.since,
            day(wait.from, FIRST_DAY),
            day(wait.due, LAST_DAY),
            day(wait.until, LAST_DAY)
        ];
        rows.push(row.to_vec());
    }
    Ok(rows)
}

/// Writes the waits of a noun that has none. Without a DELETE, concurrent new nouns do not conflict on PostgreSQL.
pub(crate) fn insert<K: Kept>(tx: &mut Tx<'_>, one: &K) -> Result<()> {
    let rows = rows(tx, one)?;
    write(tx, &rows)
}

pub(super) fn write(tx: &mut Tx<'_>, rows: &[Vec<Value>]) -> Result<()> {
    for row in rows {
        tx.change(
            sql!(
                "INSERT INTO wait (county_id, noun_id, nth, noun, kind, bearing, audience, post, whom_id, barred_id, origin_id, place_id, township_id,
                     village_id, matter_id, page_id, title, about, amount_fen, urgent, since_on, from_on, due_on, until_on)
                 VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18, $19, $20, $21, $22, $23, $24)"
            ),
            row,
        )?;
    }
    Ok(())
}

pub(super) fn delete(tx: &mut Tx<'_>, id: Uuid) -> Result<()> {
    tx.run(sql!("DELETE FROM wait WHERE county_id = $1 AND noun_id = $2"), args![id]).map(drop)
}

/// Replaces the waits of a noun.
pub(crate) fn replace<K: Kept>(tx: &mut Tx<'_>, one: &K) -> Result<()> {
    if K::NEVER {
        return Ok(());
    }
    delete(tx, one.noun_id())?;
    insert(tx, one)
}

/// Derives a noun's waits again. Call it after a write to any row that the noun's [`Load`] reads.
pub(crate) fn again<I: Key>(tx: &mut Tx<'_>, id: I) -> Result<()> {
    let one = tx.get(id)?;
    replace(tx, &one)
}

/// [`again`] for each `K` whose id the statement `ids` answers for `parent`.
pub(crate) fn again_all<K: Kept>(tx: &mut Tx<'_>, ids: &'static str, parent: impl Into<Value>) -> Result<()> {
    for (id,) in tx.all::<(Uuid,)>(ids, &[parent.into()])? {
        let one = kept::read::<K>(tx, id.into())?;
        replace(tx, &one)?;
    }
    Ok(())
}

/// Files the waits of an ended place under its successor.
pub(crate) fn refile(tx: &mut Tx<'_>, ended: PlaceId) -> Result<()> {
    let to = Filed::read(tx, ended)?.living(tx)?;
    tx.run(
        sql!("UPDATE wait SET place_id = $3, township_id = $4, village_id = $5 WHERE county_id = $1 AND place_id = $2 AND audience IN ('public', 'staff')"),
        args![ended, to.place, to.township, to.village],
    )
    .map(drop)
}
