//! Keeps the last steps of staff, so that they can be taken back without code for their nouns.
//!
//! Foreign keys do not tell what rests on a row. So every later write that names one of a step's rows, its matter or
//! its book deletes the step with its copies.

mod delivery;
mod journal;
mod policy;
mod rows;
mod statement;
pub mod struck;
mod table;
mod take_back;

pub(crate) use journal::Journal;
pub use journal::StepLine;
pub use policy::{TablePolicy, find_stated_policy, find_table_policy};
pub use statement::is_readable_write;
pub use table::find_copied_shape;
pub use take_back::{TakenBack, find_obstacle, take_back};

use crate::encrypted::Binding;
use crate::{Error, FromRow, Result, RowReader, Tx, UnitOfWork, Value, args, pad_id_list, sql};
use civic::id::{OrganisationId, StepId};
use civic::revision::step::{Body, Step};
use civic::time::Timestamp;
use civic::token::StrEnum;
use journal::Copies;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

const NAMES_PER_STATEMENT: usize = 12;
/// A write that names more rows reads the county's watched ids first, which are fewer.
const BULK_NAMES_MIN: usize = 1000;

/// What the author's body sees of a step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepSummary {
    pub lines: Vec<StepLine>,
    /// The page to which the form led.
    pub landing: String,
    /// Only its input is left.
    pub is_taken_back: bool,
}

impl StepSummary {
    pub fn has_published(&self) -> bool {
        self.lines.iter().any(|line| !line.title.is_empty())
    }
}

/// What only the author sees.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepInput {
    pub address: String,
    pub fields: Vec<(String, String)>,
}

#[derive(Clone, Debug)]
pub struct KeptStep {
    pub step: Step,
    pub summary: StepSummary,
}

fn parse_json<T: DeserializeOwned>(text: &str) -> Result<T> {
    serde_json::from_str(text).map_err(|_| Error::Corrupt {
        table: "step",
        column: "copies".to_owned(),
        id: String::new(),
    })
}

fn encrypt_json(tx: &mut Tx<'_>, id: StepId, value: &impl Serialize) -> Result<String> {
    let text = serde_json::to_string(value)
        .map_err(|error| Error::Engine { code: "step".to_owned(), message: error.to_string() })?;
    tx.encrypt("step", Some(id.uuid()), &text)
}

fn decrypt_json<T: DeserializeOwned>(tx: &Tx<'_>, id: StepId, stored: String) -> Result<T> {
    parse_json(&tx.decrypt("step", Some(id.uuid()), stored)?)
}

/// Copies fit only the schema under which they were made.
fn count_migrations() -> i64 {
    i64::try_from(crate::migrate::migration_count()).unwrap_or_default()
}

impl FromRow for KeptStep {
    const TABLE: &'static str = "step";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let step = Step {
            id: row.get()?,
            place: row.get()?,
            body: Body { id: row.get()?, role: row.get_enum()? },
            owner: row.get()?,
            action: row.get_enum()?,
            second_post: row.get_enum_or_none()?,
            is_personal: row.get()?,
            at: row.get()?,
        };
        Ok(Self { step, summary: parse_json(&row.get_private(Binding::Row)?)? })
    }
}

impl UnitOfWork<'_, '_> {
    /// Copies the rows that are written from now on.
    pub fn begin_step(&mut self) {
        self.tx.journal = Some(Journal::default());
    }

    /// Begins the step anew, so that what is written already stays when it is taken back. The step then belongs to the
    /// page `landing`, and its input reopens the form that posts to `address`.
    pub fn restart_step(&mut self, landing: String, address: String) {
        let entries = self.written_audit_entries().len();
        self.tx.journal = Some(Journal::after_entries(entries, (landing, address)));
    }

    /// Returns whether the step can be taken back. A final one leaves no copies.
    pub fn keep_step(&mut self, step: &Step, landing: &str, input: &StepInput) -> Result<bool> {
        let entries = self.written_audit_entries().len();
        let journal = self.tx.journal.take().filter(|journal| journal.entries == entries && !journal.lines.is_empty());
        let Some(mut journal) = journal else { return Ok(false) };

        let rows = rows::load_written_rows(self.tx, &journal.copies)?;
        if !rows.iter().all(rows::WrittenRow::can_be_put_back) {
            return Ok(false);
        }

        let mut watched = journal.matters.clone();
        // Watch only new rows. Otherwise the clerk could tell from a closed step that a known resident has acted.
        let is_watched = |row: &&rows::WrittenRow<'_>| !journal.is_roll_import || row.is_new_entity();
        watched.extend(rows.iter().filter(is_watched).flat_map(rows::WrittenRow::list_watched_ids));
        let named = rows.iter().flat_map(rows::WrittenRow::list_ids).map(|(_, id)| id);
        let named = named.chain(journal.copies.told.iter().copied()).chain(watched.iter().copied());
        let names: BTreeMap<_, _> = named.map(|id| (id, watched.contains(&id))).collect();

        // An update does not name its book, which only the copies show.
        let books = rows.iter().flat_map(rows::WrittenRow::list_ids).filter(|(column, _)| *column == "cashbook_id");
        self.tx.named_ids.extend(books.map(|(_, id)| id));
        self.tx.close_steps()?;

        let (landing, address) =
            journal.addresses.take().unwrap_or_else(|| (landing.to_owned(), input.address.clone()));
        // An import is one line, and its table stays nowhere: it names children and days of birth.
        let input =
            &StepInput { address, fields: if journal.is_roll_import { Vec::new() } else { input.fields.clone() } };
        if journal.is_roll_import {
            journal.lines.truncate(1);
        }

        for (line, entity) in journal.lines.iter_mut().zip(&journal.copies.entities) {
            line.new_state = rows.iter().find_map(|row| row.find_new_state(entity));
        }
        journal.copies.digest = rows::compute_digest(&rows);

        let summary = StepSummary { lines: journal.lines, landing, is_taken_back: false };
        insert(self.tx, step, &summary, &journal.copies, input)?;
        insert_names(self.tx, step, names)?;
        Ok(true)
    }

    /// The author is away when a second post agrees, so her input waits for her under a new id. No copy stays. It goes once
    /// she or anybody else has written there again, so call it after this write's last change.
    pub fn keep_input(&mut self, kept: &KeptStep, taken: &TakenBack, input: &StepInput) -> Result<()> {
        let step = Step { id: self.new_id(), is_personal: true, ..kept.step.clone() };
        let summary = StepSummary { is_taken_back: true, ..kept.summary.clone() };

        self.tx.close_steps()?;
        insert(self.tx, &step, &summary, &Copies::default(), input)?;
        insert_names(self.tx, &step, taken.named.iter().map(|id| (*id, taken.watched.contains(id))).collect())
    }
}

/// Each id with whether it is watched.
fn insert_names(tx: &mut Tx<'_>, step: &Step, names: BTreeMap<Uuid, bool>) -> Result<()> {
    for (id, is_watched) in names {
        tx.execute(
            sql!(
                "INSERT INTO step_name (county_id, named_id, step_id, is_watched, made_at) VALUES ($1, $2, $3, $4, $5)"
            ),
            args![id, step.id, is_watched, step.at],
        )?;
    }
    Ok(())
}

fn insert(tx: &mut Tx<'_>, step: &Step, summary: &StepSummary, copies: &Copies, input: &StepInput) -> Result<()> {
    let summary = encrypt_json(tx, step.id, summary)?;
    let copies = encrypt_json(tx, step.id, copies)?;
    let input = encrypt_json(tx, step.id, input)?;

    tx.execute_one(
        sql!(
            "INSERT INTO step (county_id, id, place_id, body_id, post, owner, action, second_post, is_personal, migrations, made_at,
                 summary, copies, input)
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14)"
        ),
        args![
            step.id,
            step.place,
            step.body.id,
            step.body.role.as_str(),
            &step.owner,
            step.action.as_str(),
            step.second_post.map(StrEnum::as_str),
            step.is_personal,
            count_migrations(),
            step.at,
            summary,
            copies,
            input
        ],
    )
}

impl Tx<'_> {
    /// Deletes the steps on whose rows this transaction has built.
    pub(crate) fn close_steps(&mut self) -> Result<()> {
        let mut named = std::mem::take(&mut self.named_ids);
        if named.len() >= BULK_NAMES_MIN {
            let watched: Vec<(Uuid,)> = self.fetch_whole(
                sql!("SELECT named_id FROM step_name WHERE county_id = $1 AND is_watched LIMIT 10000000"),
                &[],
            )?;
            named = watched.into_iter().map(|(id,)| id).filter(|id| named.contains(id)).collect::<BTreeSet<_>>();
        }

        for ids in Vec::from_iter(named).chunks(NAMES_PER_STATEMENT) {
            let ids: [Value; NAMES_PER_STATEMENT] = pad_id_list(ids);
            self.execute_deferred(
                sql!(
                    "DELETE FROM step WHERE county_id = $1 AND id IN (SELECT step_id FROM step_name WHERE county_id = $1 AND is_watched
                         AND named_id IN ($2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13) LIMIT 1000000)"
                ),
                &ids,
            )?;
        }
        Ok(())
    }
}

/// Deletes every step whose copies name the erased row.
fn delete_naming(tx: &mut Tx<'_>, erased: Uuid) -> Result<()> {
    let spared = tx.spared_step.map_or_else(Uuid::nil, StepId::uuid);
    tx.execute_deferred(
        sql!(
            "DELETE FROM step WHERE county_id = $1 AND id IN
              (SELECT step_id FROM step_name WHERE county_id = $1 AND named_id = $2 AND step_id <> $3 LIMIT 1000000)"
        ),
        args![erased, spared],
    )?;
    tx.execute_deferred(
        sql!("DELETE FROM step_name WHERE county_id = $1 AND named_id = $2 AND step_id <> $3"),
        args![erased, spared],
    )
}

/// An organisation's permission comes from its responsibilities, which no step names.
pub(crate) fn delete_by_organisation(tx: &mut Tx<'_>, id: OrganisationId) -> Result<()> {
    tx.execute_deferred(sql!("DELETE FROM step WHERE county_id = $1 AND body_id = $2"), args![id])
}

/// A removed sentence may stand in any copy, where no search finds it.
pub(crate) fn delete_all(tx: &mut Tx<'_>) -> Result<()> {
    tx.execute(sql!("DELETE FROM step WHERE county_id = $1"), &[]).map(drop)
}

pub fn delete_expired(tx: &mut Tx<'_>, now: Timestamp, rows_max: u32) -> Result<u64> {
    let steps = tx.execute(
        sql!(
            "DELETE FROM step WHERE county_id = $1 AND id IN
             (SELECT id FROM step WHERE county_id = $1 AND made_at < $2 ORDER BY made_at LIMIT $3)"
        ),
        args![Step::oldest_kept_at(now), rows_max],
    )?;

    // SQLite looks up a pair by its key only if the list itself has no LIMIT.
    let names = tx.execute(
        sql!(
            "DELETE FROM step_name WHERE county_id = $1 AND (named_id, step_id) IN
             (SELECT named_id, step_id FROM
              (SELECT named_id, step_id FROM step_name WHERE county_id = $1 AND made_at < $2 ORDER BY made_at LIMIT $3) oldest)"
        ),
        args![Step::oldest_kept_at(now), rows_max],
    )?;

    Ok(steps + names)
}

pub fn find(tx: &mut Tx<'_>, id: StepId, now: Timestamp) -> Result<Option<KeptStep>> {
    tx.fetch_optional(
        sql!(
            "SELECT id, place_id, body_id, post, owner, action, second_post, is_personal, made_at, summary FROM step
             WHERE county_id = $1 AND id = $2 AND made_at >= $3 AND migrations = $4"
        ),
        args![id, Step::oldest_kept_at(now), count_migrations()],
    )
}

/// Lists a body's steps before `before`, the latest first. The personal steps of others take no place among them.
pub fn list_by_body(
    tx: &mut Tx<'_>,
    body: Body,
    owner: &str,
    before: Option<StepId>,
    now: Timestamp,
    rows_max: u32,
) -> Result<Vec<KeptStep>> {
    tx.fetch_all(
        sql!(
            "SELECT id, place_id, body_id, post, owner, action, second_post, is_personal, made_at, summary FROM step
             WHERE county_id = $1 AND body_id = $2 AND post = $3 AND id < $4 AND made_at >= $5 AND migrations = $6
                 AND (owner = $7 OR NOT is_personal)
             ORDER BY id DESC LIMIT $8"
        ),
        args![
            body.id,
            body.role.as_str(),
            before.map_or_else(Uuid::max, |id| id.uuid()),
            Step::oldest_kept_at(now),
            count_migrations(),
            owner,
            rows_max
        ],
    )
}

/// Lists the steps of all bodies that rest on a thing. Only its latest can be among them, with some that added to it.
pub fn list_by_thing(tx: &mut Tx<'_>, thing: Uuid, now: Timestamp) -> Result<Vec<KeptStep>> {
    tx.fetch_all(
        sql!(
            "SELECT s.id, s.place_id, s.body_id, s.post, s.owner, s.action, s.second_post, s.is_personal, s.made_at, s.summary
             FROM step_name n JOIN step s ON s.county_id = n.county_id AND s.id = n.step_id
             WHERE n.county_id = $1 AND n.named_id = $2 AND s.made_at >= $3 AND s.migrations = $4 ORDER BY n.step_id DESC LIMIT 20"
        ),
        args![thing, Step::oldest_kept_at(now), count_migrations()],
    )
}

/// `None` for anybody but the author.
pub fn find_input(tx: &mut Tx<'_>, id: StepId, owner: &str) -> Result<Option<StepInput>> {
    let stored: Option<(String,)> = tx.fetch_optional(
        sql!("SELECT input FROM step WHERE county_id = $1 AND id = $2 AND owner = $3"),
        args![id, owner],
    )?;

    stored.map(|(input,)| decrypt_json(tx, id, input)).transpose()
}
