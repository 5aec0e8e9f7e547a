//! Sees every write of a transaction. During a step it copies each row before the row is written.

use super::policy::{TablePolicy, find_table_policy};
use super::statement::{Reach, find_reach, find_written_table};
use super::table::{Cells, Table, get_table, list_rows, to_cell};
use crate::{Entity, Result, Tx, Value};
use civic::id::{JobId, ResidentId};
use civic::record::{AuditEntry, AuditVerb, DossierTextVisibility};
use civic::token::StrEnum;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use uuid::Uuid;

/// A larger step is final, because its copies would no longer be few.
pub(super) const CHANGES_MAX: usize = 2000;
/// A row of the table can write a person, her household, two memberships and their digests.
const IMPORT_CHANGES_MAX: usize = 8 * civic::people::table::IMPORT_ROWS_MAX;
const TITLE_CHARS_MAX: usize = 40;

#[derive(Serialize, Deserialize)]
pub(super) struct RowChange {
    pub(super) table: String,
    pub(super) key: Cells,
    /// `None` if the statement made the row.
    pub(super) before: Option<Cells>,
}

#[derive(Serialize, Deserialize)]
pub(super) struct CountChange {
    pub(super) table: String,
    pub(super) key: Cells,
    pub(super) added: i64,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct EntityRef {
    pub(super) table: String,
    pub(super) id: Uuid,
}

/// What it takes to put everything back.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Copies {
    /// In the order of writing. Going backwards therefore breaks no key.
    pub(super) changes: Vec<RowChange>,
    pub(super) counts: Vec<CountChange>,
    /// The entities that got an entry.
    pub(super) entities: Vec<EntityRef>,
    /// The entities whose duties were derived anew.
    pub(super) dependants: BTreeSet<EntityRef>,
    pub(super) jobs: Vec<Uuid>,
    /// The jobs whose recipients could not be told again, because no copy of their numbers is kept.
    pub(super) announcements: Vec<Uuid>,
    pub(super) told: BTreeSet<Uuid>,
    /// By this, the same text would count as sent twice.
    pub(super) text_mark: Option<Uuid>,
    /// The kind of file that the step imported. Its remembered marks may be why the step is taken back.
    pub(super) upload_kind: Option<[u8; 32]>,
    /// Of the rows as the step left them.
    pub(super) digest: String,
}

/// One entry of a step, as its page names it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepLine {
    pub noun: String,
    pub verb: String,
    /// Empty unless the thing has a public text.
    pub title: String,
    /// The word in its column `state`, if the step changed that.
    pub new_state: Option<String>,
}

#[derive(Default)]
pub(crate) struct Journal {
    pub(super) copies: Copies,
    pub(super) lines: Vec<StepLine>,
    /// Counts the entries of tables that stay aside too.
    pub(super) entries: usize,
    pub(super) matters: BTreeSet<Uuid>,
    pub(super) is_roll_import: bool,
    /// The page and the form of a step that began in the middle of its write.
    pub(super) addresses: Option<(String, String)>,
    recorded: BTreeSet<EntityRef>,
}

impl Journal {
    pub(super) fn after_entries(entries: usize, addresses: (String, String)) -> Self {
        Self { entries, addresses: Some(addresses), ..Self::default() }
    }

    fn find_policy(&self, table: &str) -> TablePolicy {
        match find_table_policy(table) {
            TablePolicy::Roll if self.is_roll_import => TablePolicy::Copied,
            TablePolicy::Roll => TablePolicy::Final,
            policy => policy,
        }
    }

    /// Returns whether the write can be put back.
    fn copy_rows(&mut self, tx: &mut Tx<'_>, table: &'static Table, sql: &'static str, args: &[Value]) -> Result<bool> {
        let pick =
            |positions: &[usize]| -> Vec<Value> { positions.iter().filter_map(|at| args.get(*at).cloned()).collect() };
        let name = || table.name.to_owned();

        match (find_reach(sql), find_table_policy(table.name), args.last()) {
            (Some(Reach::Key { positions, .. }), TablePolicy::Counter, Some(Value::Int(added))) => {
                let key = pick(positions).iter().map(to_cell).collect();
                self.copies.counts.push(CountChange { table: name(), key, added: *added });
            }
            (None, ..) | (_, TablePolicy::Counter, _) => return Ok(false),

            (Some(Reach::Key { positions, may_exist }), ..) => {
                let key: Cells = pick(positions).iter().map(to_cell).collect();
                let before = if *may_exist { table.find_row(tx, &key)? } else { None };
                self.copies.changes.push(RowChange { table: name(), key, before });
            }
            (Some(Reach::Query { text, positions }), ..) => {
                for row in list_rows(tx, text, &pick(positions))? {
                    self.copies.changes.push(RowChange { table: name(), key: table.cut_key(&row), before: Some(row) });
                }
            }
        }
        Ok(self.copies.changes.len() <= if self.is_roll_import { IMPORT_CHANGES_MAX } else { CHANGES_MAX })
    }
}

fn find_public_title<K: Entity>(entity: &K) -> Option<String> {
    let DossierTextVisibility::Texts(shown) = entity.shown() else { return None };
    let texts = AuditEntry::current_text_fields(entity);
    let find = |name: &&str| texts.iter().find(|(field, text)| field == name && !text.is_empty());

    shown.iter().find_map(find).map(|(_, text)| civic::text::truncate(text, TITLE_CHARS_MAX))
}

impl Tx<'_> {
    /// Call it before every statement but a plain `SELECT`.
    pub(crate) fn note_write(&mut self, sql: &'static str, args: &[Value]) -> Result<()> {
        let Some(name) = find_written_table(sql) else {
            if self.journal.is_some()
                && sql.split([' ', '(', '\n']).any(|word| matches!(word, "INSERT" | "UPDATE" | "DELETE"))
            {
                self.journal = None;
            }
            return Ok(());
        };

        let policy = self.journal.as_ref().map_or_else(|| find_table_policy(name), |journal| journal.find_policy(name));
        if policy.builds_on_named_rows() {
            self.named_ids.extend(args.iter().filter_map(|arg| if let Value::Id(id) = arg { Some(*id) } else { None }));
        }

        if !matches!(policy, TablePolicy::Aside | TablePolicy::Final | TablePolicy::Hidden)
            && let Some(mut journal) = self.journal.take()
            && let Ok(table) = get_table(name)
            && journal.copy_rows(self, table, sql, args)?
        {
            self.journal = Some(journal);
        }
        Ok(())
    }

    /// Call it after a statement that has written or returned a row. One that met no row makes no step final.
    pub(crate) fn note_rows_written(&mut self, sql: &str) {
        let policy = self.journal.as_ref().and_then(|journal| Some(journal.find_policy(find_written_table(sql)?)));
        if matches!(policy, Some(TablePolicy::Final | TablePolicy::Hidden)) {
            self.journal = None;
        }
    }

    /// Call it before the import's first write.
    pub(crate) fn note_roll_import(&mut self) {
        if let Some(journal) = &mut self.journal {
            journal.is_roll_import = true;
        }
    }

    /// Ends the way back of the step that wrote this row, although no statement names it.
    pub(crate) fn note_reliance(&mut self, id: Uuid) {
        self.named_ids.insert(id);
    }

    pub(crate) fn note_entry<K: Entity>(&mut self, entity: &K, verb: AuditVerb) -> Result<()> {
        let policy = find_table_policy(K::TABLE);
        if policy.builds_on_named_rows() {
            self.named_ids.extend(entity.matters().iter().map(|matter| matter.uuid()).chain([entity.noun_id()]));
        }
        if verb == AuditVerb::Erase {
            self.journal = None;
            return super::delete_naming(self, entity.noun_id());
        }

        let Some(journal) = &mut self.journal else { return Ok(()) };
        journal.entries += 1;
        let written = EntityRef { table: K::TABLE.to_owned(), id: entity.noun_id() };

        if policy != TablePolicy::Aside && journal.recorded.insert(written.clone()) {
            journal.copies.entities.push(written);
            journal.matters.extend(entity.matters().iter().map(|matter| matter.uuid()));
            journal.lines.push(StepLine {
                noun: K::NOUN.as_str().to_owned(),
                verb: verb.as_str().to_owned(),
                title: find_public_title(entity).unwrap_or_default(),
                new_state: None,
            });
        }
        Ok(())
    }

    pub(crate) fn note_dependant<K: Entity>(&mut self, entity: &K) {
        if let Some(journal) = &mut self.journal {
            journal.copies.dependants.insert(EntityRef { table: K::TABLE.to_owned(), id: entity.noun_id() });
        }
    }

    pub(crate) fn note_job(&mut self, job: JobId) {
        if let Some(journal) = &mut self.journal {
            journal.copies.jobs.push(job.uuid());
        }
    }

    pub(crate) fn note_announcement(&mut self, job: JobId) {
        if let Some(journal) = &mut self.journal {
            journal.copies.announcements.push(job.uuid());
        }
    }

    pub(crate) fn note_text_mark(&mut self, mark: Uuid) {
        if let Some(journal) = &mut self.journal {
            journal.copies.text_mark = Some(mark);
        }
    }

    pub(crate) fn note_upload_kind(&mut self, digest: [u8; 32]) {
        if let Some(journal) = &mut self.journal {
            journal.copies.upload_kind = Some(digest);
        }
    }

    pub(crate) fn note_told(&mut self, resident: ResidentId) {
        if let Some(journal) = &mut self.journal {
            journal.copies.told.insert(resident.uuid());
        }
    }
}
