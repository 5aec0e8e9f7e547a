//! Compares the table with what the nouns say: `verify` reports the differences, and [`fill`] mends them.

use super::derive;
use crate::kept::{self, Kept, Raw};
use crate::{Db, Error, Quiet, Result, Tx, Value, args, sql};
use civic::id::CountyId;
use civic::record::Noun;
use civic::token::Token;
use std::collections::BTreeSet;
use uuid::Uuid;

/// Nouns in one unit of work.
const PAGE: u32 = 500;

/// One kept noun, without its type.
#[derive(Clone, Copy)]
struct Source {
    noun: Noun,
    never: bool,
    ids: fn(&mut Tx<'_>, Uuid, u32) -> Result<Vec<Uuid>>,
    rows: fn(&mut Tx<'_>, Uuid) -> Result<Vec<Vec<Value>>>,
}

impl Source {
    fn of<K: Kept>() -> Self {
        Self {
            noun: K::NOUN,
            never: K::NEVER,
            ids: kept::ids::<K>,
            rows: |tx, id| kept::read::<K>(tx, id.into()).and_then(|one| derive::rows(tx, &one)),
        }
    }

    fn all() -> impl Iterator<Item = Self> {
        kept::nouns::every!(Source::of).into_iter().filter(|source| !source.never)
    }
}

/// The rows that a noun should have. A missing or unreadable noun has none; `verify` names it elsewhere.
fn expected(tx: &mut Tx<'_>, noun: Option<Noun>, id: Uuid) -> Result<Vec<Vec<Value>>> {
    match Source::all().find(|source| Some(source.noun) == noun).map(|source| (source.rows)(tx, id)) {
        None | Some(Err(Error::Missing | Error::Corrupt { .. })) => Ok(Vec::new()),
        Some(rows) => rows,
    }
}

fn differs(tx: &mut Tx<'_>, noun: Option<Noun>, id: Uuid) -> Result<bool> {
    let held: Vec<Raw> = tx.all(
        sql!(
            "SELECT noun_id, nth, noun, kind, bearing, audience, post, whom_id, barred_id, origin_id, place_id, township_id, village_id,
                 matter_id, page_id, title, about, amount_fen, urgent, since_on, from_on, due_on, until_on
             FROM wait WHERE county_id = $1 AND noun_id = $2 ORDER BY nth LIMIT 1000"
        ),
        args![id],
    )?;
    let held = held.into_iter().map(|Raw(row)| row);
    Ok(held.ne(expected(tx, noun, id)?.into_iter().map(|row| row.into_iter().map(Value::plain).collect::<Vec<_>>())))
}

/// One page of the ids of `source`. Without a source it reads the table itself, which finds rows that no noun accounts for.
fn page(tx: &mut Tx<'_>, source: Option<Source>, after: Uuid) -> Result<Vec<(Option<Noun>, Uuid)>> {
    if let Some(source) = source {
        return Ok((source.ids)(tx, after, PAGE)?.into_iter().map(|id| (Some(source.noun), id)).collect());
    }
    let rows: Vec<(String, Uuid)> = tx.all(
        sql!("SELECT noun, noun_id FROM wait WHERE county_id = $1 AND noun_id > $2 ORDER BY noun_id LIMIT $3"),
        args![after, PAGE],
    )?;
    Ok(rows.into_iter().map(|(noun, id)| (Noun::parse(&noun), id)).collect())
}

/// Calls `found` with each page of nouns whose rows differ.
fn walk(db: &Db, county: CountyId, mut found: impl FnMut(Vec<(Option<Noun>, Uuid)>) -> Result<()>) -> Result<()> {
    for source in [None].into_iter().chain(Source::all().map(Some)) {
        let mut next = Some(Uuid::nil());
        while let Some(after) = next {
            let (last, wrong) = db.read_now(county, move |tx| {
                let (mut last, mut wrong) = (None, Vec::new());
                for (noun, id) in page(tx, source, after)? {
                    if last.replace(id) != Some(id) && differs(tx, noun, id)? {
                        wrong.push((noun, id));
                    }
                }
                Ok::<_, Error>((last, wrong))
            })?;
            next = last;
            if !wrong.is_empty() {
                found(wrong)?;
            }
        }
    }
    Ok(())
}

/// The ids of the nouns whose rows are missing, wrong or left over.
pub(crate) fn differing(db: &Db, county: CountyId) -> Result<BTreeSet<Uuid>> {
    let mut ids = BTreeSet::new();
    walk(db, county, |wrong| {
        ids.extend(wrong.into_iter().map(|(_, id)| id));
        Ok(())
    })?;
    Ok(ids)
}

/// Brings a county's waits up to date, page by page. It is safe to repeat and to run beside a server.
pub fn fill(db: &Db, county: CountyId) -> Result<()> {
    walk(db, county, |wrong| {
        db.write_now(county, move |tx| {
            for (noun, id) in &wrong {
                derive::delete(tx, *id)?;
                let rows = expected(tx, *noun, *id)?;
                derive::write(tx, &rows)?;
            }
            Ok(tx.commit_quiet(Quiet::Index, ()))
        })
    })?;
    db.write_now(county, |tx| {
        tx.run(sql!("DELETE FROM wait_unfilled WHERE county_id = $1"), &[])?;
        Ok(tx.commit_quiet(Quiet::Index, ()))
    })
}

/// The counties for which a migration has asked for [`fill`].
pub(crate) fn unfilled(db: &Db) -> Result<Vec<CountyId>> {
    let mut due = Vec::new();
    for county in db.shared_now(false, crate::people::county::ids)? {
        if db.read_now(county, |tx| tx.number(sql!("SELECT COUNT(*) FROM wait_unfilled WHERE county_id = $1"), &[]))?
            > 0
        {
            due.push(county);
        }
    }
    Ok(due)
}
