//! A unit of work is one action of one actor. It writes each entity's row, its audit entry and everything derived from
//! it in one transaction.

use crate::people::term;
use crate::record::entry;
use crate::{Entity, EntityKey, Error, Result, Tx, UnauditedWriteReason, WriteOutcome};
use civic::id::{Entropy, Id, MatterId};
use civic::lifecycle::matter::Matter;
use civic::people::standing::StaffRole;
use civic::record::{Actor, AuditEntry, AuditVerb, Auditable, EntityKind, WithActingOrganisation};
use civic::time::{Day, Timestamp};
use std::collections::BTreeSet;
use uuid::Uuid;

/// After this many audit entries a unit of work is a bulk write, and PostgreSQL needs fresh statistics.
const BULK_WRITE_MIN_ENTRIES: usize = 1000;

/// A unit of work: one audited action. Forms, periodic jobs, imports, the worker and the demo all write through it.
///
/// Private writes, such as ballots, use `tx` directly. They are not `Auditable`, so no audit entry can name them.
pub struct UnitOfWork<'t, 'c> {
    pub tx: &'t mut Tx<'c>,
    /// Set this to `Actor::ANONYMOUS_OR_SYSTEM` before a write that must not be traceable to an account.
    pub actor: Actor,
    pub now: Timestamp,
    /// The day of `now` in the county's time zone.
    pub today: Day,
    /// The source of ids and salts.
    pub chance: &'t mut dyn Entropy,
    /// Set it before writing a job or a resolution that does only a part of what an answer promised. That yes then stays open.
    pub is_partial_work: bool,
    written: Vec<(EntityKind, AuditVerb, Uuid)>,
    /// Ids from `new_id` that no audit entry names yet, so their first entry needs no lookup.
    unused_ids: BTreeSet<Uuid>,
    /// Matters whose facts changed. Their stages follow at the end, when no caller holds an older version of the matter.
    pub(crate) stale_stages: BTreeSet<MatterId>,
    /// Matters that an entry names. Their statuses follow after the stages.
    pub(crate) stale_statuses: BTreeSet<MatterId>,
    /// Matters whose work this unit of work has ended or reopened. The caller does the same to their needs.
    pub turned_works: Vec<MatterId>,
}

impl<'t, 'c> UnitOfWork<'t, 'c> {
    /// Begins a unit of work. Create it inside the transaction's closure, because the closure may run again.
    pub fn new(tx: &'t mut Tx<'c>, actor: Actor, now: Timestamp, today: Day, chance: &'t mut dyn Entropy) -> Self {
        Self {
            tx,
            actor,
            now,
            today,
            chance,
            is_partial_work: false,
            written: Vec::new(),
            unused_ids: BTreeSet::new(),
            stale_stages: BTreeSet::new(),
            stale_statuses: BTreeSet::new(),
            turned_works: Vec::new(),
        }
    }

    pub fn new_id<T>(&mut self) -> Id<T> {
        let id = Id::generate(self.now, self.chance);
        self.unused_ids.insert(id.uuid());
        id
    }

    /// Declares an id that a rule has just drawn from `chance`, like one of `new_id`.
    pub(crate) fn register_new_id<T>(&mut self, id: Id<T>) {
        self.unused_ids.insert(id.uuid());
    }

    /// Loads an entity by id, like `Tx::get`.
    pub fn get<I: EntityKey>(&mut self, id: I) -> Result<I::Of> {
        self.tx.get(id)
    }

    /// Inserts a new entity; `Error::Clash` if one of its unique keys is taken.
    pub fn insert<K: Entity>(&mut self, one: &K, verb: AuditVerb) -> Result<()> {
        one.put(self.tx, self.now)?;
        self.tx.note_entry(one, verb)?;
        self.write_derived_rows(one, true)?;
        self.write_audit_entry(one, verb)?;
        one.cascade(self, verb)
    }

    /// Updates an entity and returns it with its new version; `Error::Clash` if somebody changed it since it was read.
    pub fn update<K: Entity>(&mut self, one: &K, verb: AuditVerb) -> Result<K> {
        crate::revocation::note_if_revoked(self, one)?;
        one.change(self.tx, self.now)?;
        self.audit_and_cascade_update(one, verb)?;
        let mut after = one.clone();
        if let Some(version) = K::VERSION {
            *version(&mut after) += 1;
        }
        Ok(after)
    }

    /// Saves what `rule` makes of a dependant. Returns whether that changed it.
    pub fn follow<K: Entity + PartialEq>(&mut self, dependant: &K, rule: impl FnOnce(&K) -> Option<K>) -> Result<bool> {
        let after = rule(dependant).filter(|after| after != dependant);
        after.map_or(Ok(false), |after| self.update(&after, AuditVerb::Change).map(|_| true))
    }

    pub fn follow_matter(&mut self, id: MatterId, rule: impl FnOnce(&Matter) -> Option<Matter>) -> Result<bool> {
        let living = crate::lifecycle::matter::get_following_merge(self.tx, id)?;
        self.follow(&living, rule)
    }

    /// Updates an entity from which personal data was removed. The salts of its earlier texts are deleted, so nobody
    /// can guess the texts from their digests.
    pub fn save_erased_entity<K: Entity>(&mut self, left: &K) -> Result<K> {
        entry::erase_salts(self.tx, K::NOUN, left.noun_id())?;
        self.update(left, AuditVerb::Erase)
    }

    /// Like `erase`, but for only some of the entity's audited fields. The other fields can still be verified against
    /// their earlier audit entries.
    pub fn save_with_erased_fields<K: Entity>(&mut self, left: &K, fields: &[&str]) -> Result<K> {
        for field in fields {
            entry::erase_field_salt(self.tx, K::NOUN, left.noun_id(), field)?;
        }
        self.update(left, AuditVerb::Erase)
    }

    /// Moves a matter to the top of lists and feeds. Callers do this explicitly, because saving a draft must not be
    /// visible there.
    pub fn touch_matter_last_activity(&mut self, matter: MatterId) -> Result<()> {
        crate::lifecycle::matter::touch_last_activity(self.tx, matter, self.now)
    }

    /// Writes the audit entry, derived rows and cascades of an entity whose own rows are already written.
    pub(crate) fn audit_and_cascade_update<K: Entity>(&mut self, one: &K, verb: AuditVerb) -> Result<()> {
        self.tx.note_entry(one, verb)?;
        self.write_derived_rows(one, false)?;
        self.write_audit_entry(one, verb)?;
        one.cascade(self, verb)
    }

    /// Writes the rows derived from an entity. A `new` entity has no derived rows yet, so the lookup of old ones is
    /// skipped.
    fn write_derived_rows<K: Entity>(&mut self, one: &K, new: bool) -> Result<()> {
        if new {
            crate::wait::insert_pending_tasks(self.tx, one)
        } else {
            crate::wait::replace_pending_tasks(self.tx, one)
        }?;

        crate::search::sync_entity_to_search_index(self.tx, one, new)
    }

    /// Writes the audit entry immediately, so that a later erasure in the same unit of work finds its salts.
    #[doc(hidden)]
    pub fn write_audit_entry<R: Auditable>(&mut self, one: &R, verb: AuditVerb) -> Result<()> {
        let account = self.actor.account.filter(|_| self.actor.role == Some(StaffRole::Organisation));
        let made = match account.map(|id| term::find_by_account(self.tx, id)).transpose()?.flatten() {
            Some(term) => AuditEntry::from_entity_write(
                &WithActingOrganisation(one, term.organisation),
                verb,
                self.actor,
                self.now,
                self.chance,
            ),
            None => AuditEntry::from_entity_write(one, verb, self.actor, self.now, self.chance),
        };
        let is_new = self.unused_ids.remove(&made.noun_id);
        if is_new {
            entry::insert_as_turn(self.tx, &made, 1, made.at)?;
        } else {
            entry::insert(self.tx, &made)?;
        }
        if crate::lifecycle::stages::FACT_NOUNS.contains(&R::NOUN) {
            self.stale_stages.extend(&made.matters);
        }
        // Raising a need is the most frequent write, and its matter is inserted with the right status.
        if !(is_new && matches!(R::NOUN, EntityKind::Need | EntityKind::Matter)) {
            self.stale_statuses.extend(&made.matters);
        }
        self.written.push((R::NOUN, verb, one.noun_id()));
        if self.written.len() == BULK_WRITE_MIN_ENTRIES { self.tx.analyse_tables() } else { Ok(()) }
    }

    /// Entity type, verb and id of each audit entry so far, in order.
    pub fn written_audit_entries(&self) -> &[(EntityKind, AuditVerb, Uuid)] {
        &self.written
    }

    /// Ends the write. Fails if no audit entry was written.
    pub fn finish<T>(mut self, value: T) -> Result<WriteOutcome<T>> {
        self.derive_statuses()?;
        if self.written.is_empty() {
            return Err(Error::Engine { code: "record".to_owned(), message: "a write without an entry".to_owned() });
        }
        Ok(WriteOutcome(value))
    }

    /// Ends a write that may have no audit entry, for the reason `why`.
    pub fn finish_unaudited<T>(self, why: UnauditedWriteReason, value: T) -> WriteOutcome<T> {
        self.tx.commit_unaudited(why, value)
    }
}
