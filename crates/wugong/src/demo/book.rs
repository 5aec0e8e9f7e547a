//! The generator's deeds. The book holds them until there are enough for one unit of work.

use super::draw::Draw;
use anyhow::{Result, anyhow};
use civic::decide::code::{PublicNumber, SlipCode};
use civic::decide::conversation::{Conversation, Statement};
use civic::decide::matter::Matter;
use civic::decide::meeting::Meeting;
use civic::decide::roll::Frozen;
use civic::effect::Effects;
use civic::id::{CountyId, Id, MatterId, MeetingId, PlaceId};
use civic::money::Fen;
use civic::people::consent::{Consent, ConsentKind};
use civic::people::place::Abbreviation;
use civic::record::{Actor, Recorded, Verb};
use civic::time::{Timestamp, Zone};
use site::frame::{Lang, W, Words};
use std::any::Any;
use std::collections::BTreeMap;
use std::fmt::Debug;
use std::mem::take;
use store::{Db, Deed, Error, Kept, Quiet, Tx};

type Step = Box<dyn Fn(&mut Tx<'_>) -> store::Result<()> + Send + Sync>;

/// Entries and rows of rolls that are enough for the first unit of work, so that the smallest demo takes more than one, and for each later one:
/// what many rows share is written once a unit.
const UNITS: [usize; 2] = [10_000, 40_000];

/// The steps of one transaction.
pub(super) struct Unit(Vec<Step>);

/// The book.
pub(super) struct Book {
    /// The chance of this county.
    pub(super) draw: Draw,
    steps: Vec<Step>,
    zone: Zone,
    /// Entries that the steps since the last unit will make.
    entries: usize,
    /// Rows that came with rolls since the last unit.
    rows: usize,
    /// Entries of the units that were handed over.
    before: usize,
    serials: BTreeMap<(Abbreviation, i16), u32>,
    messages: u32,
    /// Matters and meetings as they were noted last.
    matters: BTreeMap<MatterId, Matter>,
    meetings: BTreeMap<MeetingId, Meeting>,
    /// Residents who got a phone.
    pub(super) phones: i64,
    /// Projects that had their turn.
    pub(super) projects: usize,
    /// Receipts that were written.
    pub(super) receipts: u32,
    /// Awards that villages claimed: village, calendar year, how much.
    pub(super) awarded: Vec<(PlaceId, i16, Fen)>,
    /// What each village's assembly authorised its representatives to decide.
    pub(super) authorisations: BTreeMap<PlaceId, civic::decide::authorisation::Authorisation>,
    /// The sentences of the pages.
    words: W,
    /// Codes for the next slips. Without any, chance draws them.
    pub(super) slips: Vec<SlipCode>,
    /// Whether it tells past years. Then it remembers no matter, and every message arrives.
    past: bool,
}

impl Book {
    /// An empty book.
    pub(super) fn new(seed: u64) -> Self {
        Self {
            draw: Draw::new(seed),
            steps: Vec::new(),
            zone: Zone::china(),
            entries: 0,
            rows: 0,
            before: 0,
            serials: BTreeMap::new(),
            messages: 0,
            matters: BTreeMap::new(),
            meetings: BTreeMap::new(),
            phones: 0,
            projects: 0,
            receipts: 0,
            awarded: Vec::new(),
            authorisations: BTreeMap::new(),
            words: W::new(Words::load(), Lang::Zh),
            slips: Vec::new(),
            past: false,
        }
    }

    /// An empty book of past years. Its public numbers go on after these last serials.
    pub(super) fn of_past(seed: u64, serials: Vec<((Abbreviation, i16), u32)>) -> Self {
        Self { serials: serials.into_iter().collect(), past: true, ..Self::new(seed) }
    }

    /// The code of a new slip.
    pub(super) fn slip(&mut self) -> SlipCode {
        self.slips.pop().unwrap_or_else(|| SlipCode::fresh(&mut self.draw))
    }

    /// Tells a story of the past, and writes nothing of it if it fails.
    pub(super) fn attempt<T>(&mut self, tell: impl FnOnce(&mut Self) -> Result<T>) -> Result<T> {
        let (steps, entries, serials) = (self.steps.len(), self.entries, self.serials.clone());
        let told = tell(self);
        if told.is_err() {
            self.steps.truncate(steps);
            (self.entries, self.serials) = (entries, serials);
        }
        told
    }

    /// A fresh id for something that comes to be at that moment.
    pub(super) fn id<T>(&mut self, at: Timestamp) -> Id<T> {
        Id::fresh(at, &mut self.draw)
    }

    /// Notes a deed that makes one entry, about `noun`. A unit may run again, so each run starts from the same copy of the chance.
    pub(super) fn deed<N: Recorded + Clone + Send + Sync + 'static, T>(
        &mut self,
        noun: &N,
        actor: Actor,
        at: Timestamp,
        write: impl Fn(&mut Deed<'_, '_>, &N) -> store::Result<T> + Send + Sync + 'static,
    ) {
        self.note(noun);
        self.entries += 1;
        let (draw, today, noun) = (self.draw.reserve(noun, actor, at), self.zone.day(at), noun.clone());
        self.step(move |tx| write(&mut Deed::new(tx, actor, at, today, &mut draw.clone()), &noun).map(drop));
    }

    /// Notes something new.
    pub(super) fn put<N: Kept>(&mut self, noun: &N, verb: Verb, actor: Actor, at: Timestamp) {
        self.deed(noun, actor, at, move |deed, noun| deed.put(noun, verb));
    }

    /// Notes a conversation with its first statements.
    pub(super) fn said(&mut self, one: &Conversation, statements: &[Statement], actor: Actor, at: Timestamp) {
        let statements = statements.to_vec();
        self.deed(one, actor, at, move |deed, one| store::decide::conversation::put(deed, one, &statements));
    }

    /// Notes a change.
    pub(super) fn change<N: Kept>(&mut self, noun: &mut N, verb: Verb, actor: Actor, at: Timestamp) {
        self.change_by(noun, actor, at, move |deed, noun| deed.change(noun, verb));
    }

    /// Notes a change that `write` makes. The generator runs ahead of the store, so it gives `noun` its next version now.
    pub(super) fn change_by<N: Kept, T>(
        &mut self,
        noun: &mut N,
        actor: Actor,
        at: Timestamp,
        write: impl Fn(&mut Deed<'_, '_>, &N) -> store::Result<T> + Send + Sync + 'static,
    ) {
        self.deed(noun, actor, at, write);
        if let Some(version) = N::VERSION {
            *version(noun) += 1;
        }
    }

    /// Notes the effects of a rule and answers them with their next versions.
    pub(super) fn apply(&mut self, mut effects: Effects, actor: Actor, at: Timestamp) -> Effects {
        let (draw, today, written) = (self.draw.aside(), self.zone.day(at), effects.clone());
        self.step(move |tx| Deed::new(tx, actor, at, today, &mut draw.clone()).apply(&written));
        let Effects { project, matter, topics, facility } = &mut effects;
        self.applied(project, actor, at);
        self.applied(matter.as_mut().map(|(matter, _)| matter), actor, at);
        self.applied(topics, actor, at);
        self.applied(facility, actor, at);
        effects
    }

    /// Accounts for the entries, the chance and the versions of changes that another step writes.
    pub(super) fn applied<'n, N: Kept>(
        &mut self,
        nouns: impl IntoIterator<Item = &'n mut N>,
        actor: Actor,
        at: Timestamp,
    ) {
        for noun in nouns {
            self.change_by(noun, actor, at, |_, _| Ok(()));
        }
    }

    /// Tells a story that changes nothing else in the county: it has its own chance, and no later story links to it.
    pub(super) fn aside(&mut self, tell: impl FnOnce(&mut Self) -> Result<()>) -> Result<()> {
        let before = (self.draw.clone(), self.messages, take(&mut self.matters), take(&mut self.meetings));
        self.draw = self.draw.aside();
        tell(self)?;
        (self.draw, self.messages, self.matters, self.meetings) = before;
        Ok(())
    }

    /// Remembers what others may lead to.
    fn note(&mut self, noun: &dyn Any) {
        if self.past {
            return;
        }
        if let Some(matter) = noun.downcast_ref::<Matter>() {
            self.matters.insert(matter.id, matter.clone());
        } else if let Some(meeting) = noun.downcast_ref::<Meeting>() {
            self.meetings.insert(meeting.id, meeting.clone());
        }
    }

    /// Every matter as it was noted last, in the order in which they came up.
    pub(super) fn matters(&self) -> impl Iterator<Item = &Matter> {
        self.matters.values()
    }

    /// Every meeting as it was noted last.
    pub(super) fn meetings(&self) -> impl Iterator<Item = &Meeting> {
        self.meetings.values()
    }

    /// Notes a write that has no entry, such as a ballot.
    pub(super) fn step(&mut self, step: impl Fn(&mut Tx<'_>) -> store::Result<()> + Send + Sync + 'static) {
        self.steps.push(Box::new(step));
    }

    /// Notes a consent, with the sentence that stands beside its box on the page.
    pub(super) fn consent(&mut self, consent: &Consent, actor: Actor, at: Timestamp) {
        let wording = self.words.t(match consent.kind {
            ConsentKind::HelperActs => "need-consent-helper",
            ConsentKind::ShowSurname => "need-consent-surname",
            ConsentKind::KeepPhone => "need-consent-phone",
        });
        let w = &self.words;
        let wording = consent.errand.map_or(wording, |errand| {
            w.t2("helper-wording-lasting", "errand", w.token(errand), "way", w.token(consent.way))
        });
        self.deed(consent, actor, at, move |deed, consent| store::people::consent::put(deed, consent, &wording));
    }

    /// Notes a frozen roll with its rows.
    pub(super) fn roll(&mut self, frozen: &Frozen, actor: Actor, at: Timestamp) {
        let whole = frozen.clone();
        self.deed(&frozen.roll, actor, at, move |deed, _| store::decide::roll::put(deed, &whole));
    }

    /// The next public number of a place, in the store's series as well.
    pub(super) fn number(&mut self, abbreviation: &Abbreviation, year: i16) -> PublicNumber {
        let last = self.serials.entry((abbreviation.clone(), year)).or_default();
        *last = last.saturating_add(1);
        let number = PublicNumber { abbreviation: abbreviation.clone(), year, serial: *last };
        let drawn = number.clone();
        self.step(move |tx| {
            let serial = store::people::place::next_serial(tx, &drawn.abbreviation, drawn.year)?;
            if serial == drawn.serial { Ok(()) } else { Err(Error::Clash) }
        });
        number
    }

    /// Whether the next message is one that the network does not take: every fifth, from the second on.
    pub(super) fn message_fails(&mut self) -> bool {
        self.messages = self.messages.saturating_add(1);
        !self.past && self.messages % 5 == 2
    }

    /// How many entries there are so far.
    pub(super) fn entries(&self) -> usize {
        self.before + self.entries
    }

    /// Notes that the next step writes so many rows.
    pub(super) fn rows(&mut self, many: usize) {
        self.rows += many;
    }

    /// Hands over what was noted, once it is enough for a unit of work or nothing more comes.
    pub(super) fn unit(&mut self, last: bool) -> Option<Unit> {
        let [first, later] = UNITS;
        let enough = self.rows + self.entries >= if self.before == 0 { first } else { later };
        if self.entries == 0 || !(enough || last) {
            return None;
        }
        self.rows = 0;
        self.before += take(&mut self.entries);
        Some(Unit(take(&mut self.steps)))
    }
}

impl Unit {
    /// Writes all of it in one unit of work, the `turn`-th from 1.
    pub(super) fn write(self, db: &Db, county: CountyId, turn: u32) -> Result<()> {
        db.write_now(county, move |tx| {
            if turn == 1 {
                tx.much(true)?;
            }
            store::search::together(tx, |tx| {
                for (at, step) in self.0.iter().enumerate() {
                    step(tx)?;
                    if turn == 1 && at == 1000 {
                        tx.learn()?;
                    }
                }
                Ok(())
            })?;
            // The more there is, the longer what was learnt holds.
            if turn.is_power_of_two() {
                tx.learn()?;
            }
            // Each deed wrote its own entry.
            Ok(tx.commit_quiet(Quiet::Nothing, ()))
        })
        .map_err(|error: Error| anyhow!("writing the demo county: {error}"))
    }
}

/// A refusal where the generator expected none: a rule says no to what it wanted to make up.
pub(super) trait Allowed<T> {
    /// The value, or what was refused.
    fn allowed(self, what: &str) -> Result<T>;
}
impl<T, R: Debug> Allowed<T> for Result<T, R> {
    fn allowed(self, what: &str) -> Result<T> {
        self.map_err(|refusal| anyhow!("{what}: {refusal:?}"))
    }
}
