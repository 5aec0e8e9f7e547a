//! Clearances: a text that the check stopped is held until each alarm is settled, by the named person or by a second person.

use super::{Harm, letters, sentences};
use crate::id::{AccountId, ClearanceId, HeldTextId, MatterId, PlaceId, ResidentId};
use crate::people::place::Level;
use crate::people::standing::Post;
use crate::persons::{Erasure, Holding, Mention, Persons, Until};
use crate::record::{Noun, Recorded, Sheet};
use crate::refusal::TextFault;
use crate::refusals;
use crate::time::Day;
use crate::wait::{Audience, Wait, Waits, Whom, WorkKind};
use crate::{text, tokens};
use std::collections::BTreeSet;
use uuid::Uuid;

/// For how many days a held text and the sentences of its clearances are kept.
pub const KEPT_DAYS: i32 = 90;
/// The most alarms of one text for which people are asked.
pub const ALARMS_MAX: usize = 50;
/// The longest reason, in characters.
pub const REASON_MAX: usize = 200;

tokens! {
    /// How far an alarm is settled.
    pub enum ClearanceState = "clearance-state" {
        /// Nobody has answered.
        Waiting = "waiting",
        /// The named person said yes.
        Agreed = "agreed",
        /// The named person said no. Nobody else can change that.
        Declined = "declined",
        /// The person said yes to the second person, face to face or on paper.
        Heard = "heard",
        /// The second person found that the sentence harms nobody.
        FalseAlarm = "false_alarm",
        /// The second person found that the check was right.
        Upheld = "upheld",
    }
}

/// A form that waits for its clearances. It is a draft and makes no entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HeldText {
    pub id: HeldTextId,
    /// The village, or the township or county for their own texts.
    pub place: PlaceId,
    /// The account that wrote it.
    pub author: AccountId,
    /// Everything in it that would become public.
    pub text: String,
    /// The form as the site will send it again; `None` once it is sent.
    pub form: Option<String>,
    /// The day on which the author asked.
    pub asked: Day,
}

/// One alarm of a held text, and how it was settled.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Clearance {
    pub id: ClearanceId,
    /// Its text; `None` once that is erased.
    pub held: Option<HeldTextId>,
    /// The place of its text.
    pub place: PlaceId,
    /// What was found.
    pub harm: Harm,
    /// The named person.
    pub resident: Option<ResidentId>,
    /// The sentence; empty once erased.
    pub sentence: String,
    /// How far it is settled.
    pub state: ClearanceState,
    /// The second person's reason.
    pub reason: Option<String>,
    pub version: i64,
}

impl Persons for Clearance {
    fn persons() -> Vec<Mention> {
        vec![
            Mention::new(
                Holding::Clearance,
                "clearance.resident_id",
                Until::Days(KEPT_DAYS),
                "to ask the named person",
            )
            .erasure(Erasure::WithName)
            .any_sign_in(),
        ]
    }
}

refusals! {
    /// Why an alarm is not settled so.
    #[derive(Copy)]
    pub enum ClearanceRefusal {
        /// The author cannot be the second person.
        Own => Forbidden("refusal-clearance-own"),
        /// Only the township or the county says that a sentence is no penalty.
        Above => Forbidden("refusal-clearance-above"),
        /// A second person cannot give this outcome.
        Outcome => Invalid("field-choose"),
        /// It is settled already.
        Settled => Conflict("refusal-clearance-settled"),
    } wraps {
        /// The reason is not taken.
        Text(TextFault),
    }
}

impl ClearanceState {
    /// Whether the sentence may be published.
    pub const fn clears(self) -> bool {
        matches!(self, Self::Agreed | Self::Heard | Self::FalseAlarm)
    }
}

impl Clearance {
    /// The outcomes among which a second person chooses.
    pub const fn outcomes(&self) -> &'static [ClearanceState] {
        use ClearanceState::{FalseAlarm, Heard, Upheld};
        if self.harm.is_penalty() { &[Upheld, FalseAlarm] } else { &[Upheld, FalseAlarm, Heard] }
    }

    /// Whether this account in this post can be the second person now.
    pub fn open_to(&self, held: &HeldText, (account, post): (AccountId, Post)) -> Result<(), ClearanceRefusal> {
        if account == held.author {
            Err(ClearanceRefusal::Own)
        } else if self.state != ClearanceState::Waiting {
            Err(ClearanceRefusal::Settled)
        } else if self.harm.is_penalty() && !matches!(post, Post::Township | Post::County) {
            Err(ClearanceRefusal::Above)
        } else {
            Ok(())
        }
    }

    /// A second person settles it, with a reason.
    pub fn settled(
        &self,
        held: &HeldText,
        by: (AccountId, Post),
        state: ClearanceState,
        reason: &str,
    ) -> Result<Self, ClearanceRefusal> {
        self.open_to(held, by)?;
        if !self.outcomes().contains(&state) {
            return Err(ClearanceRefusal::Outcome);
        }
        let reason = text::line(reason, REASON_MAX).map_err(TextFault::at("reason")).map_err(ClearanceRefusal::Text)?;
        Ok(Self { state, reason: Some(reason), ..self.clone() })
    }

    /// The named person answers. That answer replaces every earlier one, also a second person's.
    #[must_use]
    pub fn answered(&self, yes: bool) -> Self {
        Self { state: if yes { ClearanceState::Agreed } else { ClearanceState::Declined }, ..self.clone() }
    }

    /// Without sentence and person. A reason about a name goes too, since it tends to repeat the name.
    #[must_use]
    pub fn erased(&self) -> Self {
        let reason = self.reason.clone().filter(|_| self.harm != Harm::Name);
        Self { held: None, resident: None, sentence: String::new(), reason, ..self.clone() }
    }
}

/// Whether an alarm in `text` is settled. `earlier` are the clearances of the same sentence, harm and person, each with its whole text.
///
/// A false alarm holds for its sentence wherever that is repeated. A yes holds only while nothing is added to the text that was agreed:
/// a name given for thanks cannot be put under another heading.
pub fn cleared(earlier: &[(ClearanceState, String)], text: &str) -> bool {
    let said = |text: &str| sentences(text).map(letters).collect::<BTreeSet<_>>();
    let holds = |(state, seen): &(ClearanceState, String)| {
        *state == ClearanceState::FalseAlarm || (state.clears() && said(text).is_subset(&said(seen)))
    };
    first_state(earlier) != ClearanceState::Declined && earlier.iter().any(holds)
}

/// The state in which a new clearance begins: a person who said no to a sentence is not asked again (limit E7).
pub fn first_state(earlier: &[(ClearanceState, String)]) -> ClearanceState {
    let declined = earlier.iter().any(|(state, _)| *state == ClearanceState::Declined);
    if declined { ClearanceState::Declined } else { ClearanceState::Waiting }
}

impl Waits for Clearance {
    type Known = Option<Unsent>;
    fn waits(&self, unsent: &Option<Unsent>) -> Vec<Wait> {
        let Some(text) = unsent else { return Vec::new() };
        let duty = |kind| Wait::duty(kind, self.place).seen_by(Audience::Addressee).since(text.asked);
        if self.state != ClearanceState::Waiting {
            return duty(WorkKind::TextSend).to(Whom::Account(text.author)).when(text.settled);
        }
        let second = match text.level {
            Level::County => Post::County,
            Level::Village if !self.harm.is_penalty() => Post::Supervision,
            _ => Post::Township,
        };
        let agree = self
            .resident
            .map(|who| Wait::chance(WorkKind::TextAgree, Whom::Person(who), self.place, text.asked.plus(KEPT_DAYS)));
        agree.into_iter().chain([duty(WorkKind::TextClear).to(Whom::Post(second)).not_by(Some(text.author))]).collect()
    }
}

/// The held text of a clearance, until its author sends or drops it.
#[derive(Clone, Copy, Debug)]
pub struct Unsent {
    pub author: AccountId,
    pub asked: Day,
    /// The level of its place.
    pub level: Level,
    /// Whether every alarm has an answer that the author may know. Set for the text's first clearance only, so the author gets one line.
    pub settled: bool,
}

impl Recorded for Clearance {
    const NOUN: Noun = Noun::Clearance;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut Sheet<'_>) {
        sheet.id("place", self.place);
        sheet.token("harm", self.harm);
        sheet.token("state", self.state);
        sheet.text("sentence", &self.sentence);
        sheet.text_or_none("resident", self.resident.map(|id| id.to_string()).as_deref());
        sheet.text_or_none("reason", self.reason.as_deref());
    }
}
