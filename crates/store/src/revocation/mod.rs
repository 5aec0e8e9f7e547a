//! Notes erasures and some acts that end access or publicity, and repeats them after a restore (docs/operating/moving-a-county.md).
//!
//! A note is written with its act, and counts how often that act happened. So a restored county knows which notes are
//! later than itself, whatever the clocks said. The worker copies the notes to `erased.log`.

mod tables;

use crate::entity::Entity;
use crate::{Error, Result, Tx, UnitOfWork, args, sql};
use civic::record::sha256_concat;
use civic::time::Day;
use serde_json::{Value as Json, json};
use tables::GRANTING_TABLES;
use uuid::Uuid;

/// The first schema in which every such act leaves a note.
pub const FIRST_SCHEMA: i64 = 475;

/// One line of `erased.log`, without its county.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RevocationNote {
    fields: Json,
    times: i64,
}

impl RevocationNote {
    /// `None` unless a table knows it.
    pub fn parse(text: &str) -> Option<Self> {
        let mut fields: Json = serde_json::from_str(text).ok()?;
        let times = fields.as_object_mut()?.remove("times").map_or(Some(1), |times| times.as_i64())?;

        Some(Self { fields, times }).filter(|note| note.count_targets() > 0)
    }

    pub fn to_line(&self) -> String {
        let mut fields = self.fields.clone();
        if let Some(fields) = fields.as_object_mut().filter(|_| self.table().is_some()) {
            fields.insert("times".to_owned(), self.times.into());
        }

        fields.to_string()
    }

    /// `None` for an erasure, which names its rows in fields of its own.
    pub fn table(&self) -> Option<&str> {
        self.fields.get("revoked")?.as_str()
    }

    pub fn digest(&self) -> [u8; 32] {
        sha256_concat(&[self.fields.to_string().as_bytes()]).0
    }

    /// An erasure of a resident also names the accounts that went with it.
    pub fn count_targets(&self) -> usize {
        self.list_targets().len()
    }

    fn list_targets(&self) -> Vec<(tables::Repeat, Target<'_>)> {
        let mut targets = Vec::new();

        for table in GRANTING_TABLES {
            let field = table.erasure_field.or_else(|| (self.table() == Some(table.name)).then_some("id"));
            let Some(named) = field.and_then(|field| self.fields.get(field)) else { continue };
            let named = named.as_array().map_or(std::slice::from_ref(named), Vec::as_slice);
            let ids = named.iter().filter_map(|id| Uuid::parse_str(id.as_str()?).ok());

            targets.extend(ids.map(|id| (table.repeat, Target { id, fields: &self.fields })));
        }

        targets
    }

    /// Returns how many of its targets changed. A row that came after the backup needs nothing.
    pub fn repeat(&self, uow: &mut UnitOfWork<'_, '_>) -> Result<usize> {
        let known = sql!("SELECT times FROM revocation WHERE county_id = $1 AND digest = $2");
        // A grant can be given anew, which an older note must not undo.
        if self.table().is_some() && uow.tx.fetch_number(known, args![self.digest()])? >= self.times {
            return Ok(0);
        }

        let mut changed = 0;
        for (repeat, target) in self.list_targets() {
            let before = uow.tx.revocations + uow.written_audit_entries().len();
            match repeat(uow, target) {
                Ok(()) | Err(Error::Missing) => {}
                Err(error) => return Err(error),
            }
            changed += usize::from(uow.tx.revocations + uow.written_audit_entries().len() > before);
        }

        uow.tx.execute(
            sql!("INSERT INTO revocation (county_id, digest, note, times, is_logged) VALUES ($1, $2, $3, $4, TRUE)
                ON CONFLICT (county_id, digest) DO UPDATE SET times = excluded.times WHERE revocation.times < excluded.times"),
            args![self.digest(), self.fields.to_string(), self.times],
        )?;
        Ok(changed)
    }
}

/// A row that a note names.
#[derive(Clone, Copy)]
struct Target<'n> {
    id: Uuid,
    fields: &'n Json,
}

impl Target<'_> {
    fn read<T>(self, field: &str, parse: impl Fn(&str) -> Option<T>) -> Result<T> {
        self.fields.get(field).and_then(Json::as_str).and_then(parse).ok_or_else(|| self.corrupt_error(field))
    }

    fn corrupt_error(self, field: &str) -> Error {
        Error::Corrupt { table: "revocation", column: field.to_owned(), id: self.id.to_string() }
    }
}

/// `fields` stay for good, so they must hold only ids and days.
pub fn insert(tx: &mut Tx<'_>, fields: Json) -> Result<()> {
    let note = RevocationNote { fields, times: 1 };
    if note.count_targets() == 0 {
        return Err(Error::Engine { code: "revocation".to_owned(), message: "no table repeats this note".to_owned() });
    }

    tx.revocations += 1;
    tx.execute_deferred(
        sql!(
            "INSERT INTO revocation (county_id, digest, note, times, is_logged) VALUES ($1, $2, $3, 1, FALSE)
            ON CONFLICT (county_id, digest) DO UPDATE SET times = revocation.times + 1, is_logged = FALSE"
        ),
        args![note.digest(), note.fields.to_string()],
    )
}

pub(crate) fn note_row(tx: &mut Tx<'_>, table: &str, id: Uuid) -> Result<()> {
    insert(tx, json!({ "id": id.to_string(), "revoked": table }))
}

pub(crate) fn note_entity(tx: &mut Tx<'_>, table: &str, id: Uuid, on: Day) -> Result<()> {
    insert(tx, json!({ "id": id.to_string(), "on": on, "revoked": table }))
}

impl Tx<'_> {
    /// Runs a `DELETE FROM` a granting table, notes each id that it returns, and returns their number.
    pub(crate) fn revoke_rows(&mut self, statement: &'static str, args: &[crate::Value]) -> Result<usize> {
        let table = statement.split_whitespace().nth(2).unwrap_or_default();
        let rows: Vec<(Uuid,)> = self.fetch_all(statement, args)?;

        rows.iter().try_for_each(|(id,)| note_row(self, table, *id))?;
        Ok(rows.len())
    }
}

/// Call it before `after` is stored.
pub(crate) fn note_if_revoked<K: Entity>(uow: &mut UnitOfWork<'_, '_>, after: &K) -> Result<()> {
    let watch = GRANTING_TABLES.iter().filter(|table| table.name == K::TABLE).find_map(|table| table.watch);
    watch.map_or(Ok(()), |watch| watch(uow, after))
}

impl crate::FromRow for RevocationNote {
    const TABLE: &'static str = "revocation";

    fn from_row(row: &mut crate::RowReader<'_>) -> Result<Self> {
        let fields = serde_json::from_str(&row.get::<String>()?).map_err(|_| row.corrupt_error_at_last_column())?;
        Ok(Self { fields, times: row.get()? })
    }
}

pub fn list_after(tx: &mut Tx<'_>, digest: [u8; 32]) -> Result<Vec<RevocationNote>> {
    tx.fetch_all(
        sql!("SELECT note, times FROM revocation WHERE county_id = $1 AND digest > $2 ORDER BY digest LIMIT 1000"),
        args![digest],
    )
}

pub fn list_unlogged(tx: &mut Tx<'_>) -> Result<Vec<RevocationNote>> {
    tx.fetch_all(
        sql!("SELECT note, times FROM revocation WHERE county_id = $1 AND NOT is_logged ORDER BY digest LIMIT 1000"),
        &[],
    )
}

pub fn mark_logged(tx: &mut Tx<'_>, note: &RevocationNote) -> Result<()> {
    tx.execute_deferred(
        sql!("UPDATE revocation SET is_logged = TRUE WHERE county_id = $1 AND digest = $2 AND times = $3"),
        args![note.digest(), note.times],
    )
}
