//! Queues the demo generator's writes until there are enough for one transaction.

use super::rng::SeededRng;
use anyhow::{Result, anyhow};
use app::locale::Translations;
use app::{Lang, Locale};
use civic::decide::conversation::{Conversation, Statement};
use civic::decide::meeting::Meeting;
use civic::decide::roll::FrozenVoterRegister;
use civic::id::{CountyId, Id, MatterId, MeetingId, PlaceId};
use civic::lifecycle::code::{PublicNumber, ReceiptCode};
use civic::lifecycle::matter::Matter;
use civic::money::Fen;
use civic::people::consent::{Consent, ConsentKind};
use civic::people::place::PlaceAbbreviation;
use civic::record::{Actor, AuditVerb, Auditable};
use civic::time::{CountyTimeZone, Timestamp};
use std::any::Any;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;
use std::mem::take;
use store::{Db, Entity, Error, Tx, UnauditedWriteReason, UnitOfWork};

type WriteStep = Box<dyn Fn(&mut Tx<'_>) -> store::Result<()> + Send + Sync>;

/// The sizes of the first and of later write batches, counted in audit log entries plus rows of resident and voter
/// lists. The first is small, so that even the smallest demo takes several transactions. Later ones are larger, because
/// data that many rows share is written once per transaction.
const FIRST_AND_LATER_BATCH_SIZES: [usize; 2] = [10_000, 40_000];

/// The steps of one transaction.
pub(super) struct WriteBatch(Vec<WriteStep>);

/// The demo generator's queued writes and running state.
pub(super) struct WriteQueue {
    /// The county's seeded random generator.
    pub(super) draw: SeededRng,
    steps: Vec<WriteStep>,
    zone: CountyTimeZone,
    /// Number of audit log entries that the queued steps will create.
    entries: usize,
    /// The number of rows of resident and voter lists in the queued steps.
    rows: usize,
    /// The number of audit log entries in the batches already handed to the writer.
    before: usize,
    serials: BTreeMap<(PlaceAbbreviation, i16), u32>,
    messages: u32,
    /// The latest queued state of each matter; `meetings` does the same for meetings.
    matters: BTreeMap<MatterId, Matter>,
    meetings: BTreeMap<MeetingId, Meeting>,
    /// The number of residents who have been given a phone account so far.
    pub(super) phones: i64,
    /// Number of projects considered so far; selects how far the next one progresses.
    pub(super) projects: usize,
    pub(super) has_plan_for_tender: bool,
    /// Number of receipts written.
    pub(super) receipts: u32,
    /// Claimed awards: village, calendar year, amount.
    pub(super) awarded: Vec<(PlaceId, i16, Fen)>,
    /// What each village's assembly authorised its representatives to decide.
    pub(super) authorisations: BTreeMap<PlaceId, civic::decide::authorisation::Authorisation>,
    /// The matters for which the committee has said what is to be decided.
    pub(super) answered_matters: BTreeSet<MatterId>,
    /// The Chinese translations.
    words: Locale,
    /// Preset lookup codes for the next receipts (slips). When the list is empty, codes are random.
    pub(super) slips: Vec<ReceiptCode>,
    /// Whether past years are being generated. If so, matters are not remembered and no message fails.
    past: bool,
}

impl WriteQueue {
    pub(super) fn new(seed: u64) -> Self {
        Self {
            draw: SeededRng::new(seed),
            steps: Vec::new(),
            zone: CountyTimeZone::china(),
            entries: 0,
            rows: 0,
            before: 0,
            serials: BTreeMap::new(),
            messages: 0,
            matters: BTreeMap::new(),
            meetings: BTreeMap::new(),
            phones: 0,
            projects: 0,
            has_plan_for_tender: false,
            receipts: 0,
            awarded: Vec::new(),
            authorisations: BTreeMap::new(),
            answered_matters: BTreeSet::new(),
            words: Locale::new(Translations::load(), Lang::Zh),
            slips: Vec::new(),
            past: false,
        }
    }

    /// An empty queue for generating past years. Public matter numbers continue after the given serial numbers.
    pub(super) fn for_past_years(seed: u64, serials: Vec<((PlaceAbbreviation, i16), u32)>) -> Self {
        Self { serials: serials.into_iter().collect(), past: true, ..Self::new(seed) }
    }

    pub(super) fn next_receipt_code(&mut self) -> ReceiptCode {
        self.slips.pop().unwrap_or_else(|| ReceiptCode::generate(&mut self.draw))
    }

    /// Runs the closure `tell`, and discards the writes that it queued if it fails.
    pub(super) fn run_and_discard_writes_on_error<T>(
        &mut self,
        tell: impl FnOnce(&mut Self) -> Result<T>,
    ) -> Result<T> {
        let (steps, entries, serials) = (self.steps.len(), self.entries, self.serials.clone());
        let told = tell(self);
        if told.is_err() {
            self.steps.truncate(steps);
            (self.entries, self.serials) = (entries, serials);
        }
        told
    }

    /// A new id for something created at `at`.
    pub(super) fn new_id<T>(&mut self, at: Timestamp) -> Id<T> {
        Id::generate(at, &mut self.draw)
    }

    /// Queues a unit of work that creates one audit log entry about `noun`. A transaction may be retried, so each run
    /// starts from the same copy of the random generator.
    pub(super) fn queue_audited_write<N: Auditable + Clone + Send + Sync + 'static, T>(
        &mut self,
        noun: &N,
        actor: Actor,
        at: Timestamp,
        write: impl Fn(&mut UnitOfWork<'_, '_>, &N) -> store::Result<T> + Send + Sync + 'static,
    ) {
        self.remember_matter_or_meeting(noun);
        self.entries += 1;
        let (draw, today, noun) =
            (self.draw.reserve_values_for_audit_entry(noun, actor, at), self.zone.local_day_of(at), noun.clone());
        self.queue_unaudited_write(move |tx| {
            write(&mut UnitOfWork::new(tx, actor, at, today, &mut draw.clone()), &noun).map(drop)
        });
    }

    /// Queues an insert.
    pub(super) fn queue_insert<N: Entity>(&mut self, noun: &N, verb: AuditVerb, actor: Actor, at: Timestamp) {
        self.queue_audited_write(noun, actor, at, move |uow, noun| uow.insert(noun, verb));
    }

    /// Queues a conversation with its first statements.
    pub(super) fn queue_conversation(
        &mut self,
        one: &Conversation,
        statements: &[Statement],
        actor: Actor,
        at: Timestamp,
    ) {
        let statements = statements.to_vec();
        self.queue_audited_write(one, actor, at, move |uow, one| {
            store::decide::conversation::insert_with_statements(uow, one, &statements)
        });
    }

    /// Queues an update.
    pub(super) fn queue_update<N: Entity>(&mut self, noun: &mut N, verb: AuditVerb, actor: Actor, at: Timestamp) {
        self.queue_custom_update(noun, actor, at, move |uow, noun| uow.update(noun, verb));
    }

    /// Queues an update that the closure `write` performs. The write happens later, so the version of the entity `noun`
    /// is incremented here to keep the in-memory copy in step.
    pub(super) fn queue_custom_update<N: Entity, T>(
        &mut self,
        noun: &mut N,
        actor: Actor,
        at: Timestamp,
        write: impl Fn(&mut UnitOfWork<'_, '_>, &N) -> store::Result<T> + Send + Sync + 'static,
    ) {
        self.queue_audited_write(noun, actor, at, write);
        if let Some(version) = N::VERSION {
            *version(noun) += 1;
        }
    }

    /// Keeps the generator's copy in step with what the cascade of a queued write will store.
    pub(super) fn mirror<N: Entity + PartialEq>(
        &mut self,
        copy: &mut N,
        after: Option<N>,
        actor: Actor,
        at: Timestamp,
    ) {
        if let Some(after) = after.filter(|after| after != copy) {
            *copy = after;
            self.track_changes_of_other_step([copy], actor, at);
        }
    }

    /// Accounts for changes that another queued step writes: counts their audit log entries, consumes their random
    /// values and increments their versions.
    pub(super) fn track_changes_of_other_step<'n, N: Entity>(
        &mut self,
        nouns: impl IntoIterator<Item = &'n mut N>,
        actor: Actor,
        at: Timestamp,
    ) {
        for noun in nouns {
            self.queue_custom_update(noun, actor, at, |_, _| Ok(()));
        }
    }

    /// Runs the closure `tell` without affecting the rest of the county: it gets its own random generator, and no later
    /// scenario links to what it creates.
    pub(super) fn run_with_isolated_rng_and_state(&mut self, tell: impl FnOnce(&mut Self) -> Result<()>) -> Result<()> {
        let before = (self.draw.clone(), self.messages, take(&mut self.matters), take(&mut self.meetings));
        self.draw = self.draw.fork_without_advancing();
        tell(self)?;
        (self.draw, self.messages, self.matters, self.meetings) = before;
        Ok(())
    }

    /// Remembers matters and meetings, so that later scenarios can refer to them.
    fn remember_matter_or_meeting(&mut self, noun: &dyn Any) {
        if self.past {
            return;
        }
        if let Some(matter) = noun.downcast_ref::<Matter>() {
            self.matters.insert(matter.id, matter.clone());
        } else if let Some(meeting) = noun.downcast_ref::<Meeting>() {
            self.meetings.insert(meeting.id, meeting.clone());
        }
    }

    /// The latest state of every matter, in order of creation.
    pub(super) fn matters(&self) -> impl Iterator<Item = &Matter> {
        self.matters.values()
    }

    /// The latest state of every meeting.
    pub(super) fn meetings(&self) -> impl Iterator<Item = &Meeting> {
        self.meetings.values()
    }

    /// Queues a write that has no audit log entry, such as a ballot.
    pub(super) fn queue_unaudited_write(
        &mut self,
        step: impl Fn(&mut Tx<'_>) -> store::Result<()> + Send + Sync + 'static,
    ) {
        self.steps.push(Box::new(step));
    }

    /// Queues a consent, with the wording shown beside its checkbox.
    pub(super) fn queue_consent(&mut self, consent: &Consent, actor: Actor, at: Timestamp) {
        let wording = self.words.t(match consent.kind {
            ConsentKind::HelperActs => "need-consent-helper",
            ConsentKind::ShowSurname => "need-consent-surname",
            ConsentKind::KeepPhone => "need-consent-phone",
            ConsentKind::PublishMedia => "need-consent-media",
        });
        let w = &self.words;
        let wording = consent.errand.map_or(wording, |errand| {
            w.t2("helper-wording-lasting", "errand", w.enum_label(errand), "way", w.enum_label(consent.way))
        });
        self.queue_audited_write(consent, actor, at, move |uow, consent| {
            store::people::consent::insert(uow, consent, &wording)
        });
    }

    /// Queues a meeting's frozen list of eligible voters (roll), with its rows.
    pub(super) fn queue_frozen_voter_list(&mut self, frozen: &FrozenVoterRegister, actor: Actor, at: Timestamp) {
        let whole = frozen.clone();
        self.queue_audited_write(&frozen.roll, actor, at, move |uow, _| {
            store::decide::roll::insert_frozen_voter_list(uow, &whole)
        });
    }

    /// Allocates a place's next public matter number, and queues the same increment of the store's counter.
    pub(super) fn next_public_number(&mut self, abbreviation: &PlaceAbbreviation, year: i16) -> PublicNumber {
        let last = self.serials.entry((abbreviation.clone(), year)).or_default();
        *last = last.saturating_add(1);
        let number = PublicNumber { abbreviation: abbreviation.clone(), year, serial: *last };
        let drawn = number.clone();
        self.queue_unaudited_write(move |tx| {
            let serial =
                store::people::number_series::allocate_public_number_serial(tx, &drawn.abbreviation, drawn.year)?;
            if serial == drawn.serial { Ok(()) } else { Err(Error::Clash) }
        });
        number
    }

    /// Whether the next message fails to be delivered: every fifth does, starting with the second.
    pub(super) fn should_next_message_fail(&mut self) -> bool {
        self.messages = self.messages.saturating_add(1);
        !self.past && self.messages % 5 == 2
    }

    pub(super) fn audit_entry_count(&self) -> usize {
        self.before + self.entries
    }

    /// Counts `many` more rows towards the batch size.
    pub(super) fn count_rows_towards_batch_size(&mut self, many: usize) {
        self.rows += many;
    }

    /// Takes the queued steps once they fill a batch, or if `last` is set.
    pub(super) fn take_batch(&mut self, last: bool) -> Option<WriteBatch> {
        let [first, later] = FIRST_AND_LATER_BATCH_SIZES;
        let enough = self.rows + self.entries >= if self.before == 0 { first } else { later };
        if self.entries == 0 || !(enough || last) {
            return None;
        }
        self.rows = 0;
        self.before += take(&mut self.entries);
        Some(WriteBatch(take(&mut self.steps)))
    }
}

impl WriteBatch {
    /// Writes the batch in one transaction. `turn` is its 1-based number.
    pub(super) fn write_in_one_transaction(self, db: &Db, county: CountyId, turn: u32) -> Result<()> {
        db.write_blocking(county, move |tx| {
            if turn == 1 {
                tx.set_bulk_write_mode(true)?;
            }
            store::search::with_deferred_indexing(tx, |tx| {
                for (at, step) in self.0.iter().enumerate() {
                    step(tx)?;
                    if turn == 1 && at == 1000 {
                        tx.analyse_tables()?;
                    }
                }
                Ok(())
            })?;
            // Refresh planner statistics at doubling intervals: the more data, the longer they stay valid.
            if turn.is_power_of_two() {
                tx.analyse_tables()?;
            }
            // Each unit of work has already written its own audit log entry.
            Ok(tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
        })
        .map_err(|error: Error| anyhow!("writing the demo county: {error}"))
    }
}

/// Turns a domain refusal, which the generator never expects, into an error.
pub(super) trait ExpectAllowed<T> {
    /// Returns the value, or an error that names `what` was refused.
    fn allowed(self, what: &str) -> Result<T>;
}
impl<T, R: Debug> ExpectAllowed<T> for Result<T, R> {
    fn allowed(self, what: &str) -> Result<T> {
        self.map_err(|refusal| anyhow!("{what}: {refusal:?}"))
    }
}
