//! A conversation over a matter: short statements, to each of which people say agree, disagree or pass. It shows what everybody
//! agrees on and where views differ (`count::opinion`), and decides nothing.
//!
//! Answers are confidential like those of a priority vote: until the last day they stand beside whose they are, so that they can be changed;
//! then only sums stay. States and what is left out: `docs/states/conversation.md`.

use crate::decide::matter::Matter;
use crate::few::{self, Figure};
use crate::id::{ConversationId, MatterId, PlaceId};
use crate::persons::{Erasure, Holding, Mention, Persons, Until};
use crate::public::{Heading, Kind, Listing, Public};
use crate::record::{Noun, Recorded, Sheet, Shown};
use crate::refusal::{Faults, TextFault};
use crate::refusals;
use crate::text;
use crate::time::{Day, Timestamp};
use crate::tokens;
use crate::wait::{Audience, Wait, Waits, Whom, WorkKind};
use uuid::Uuid;

/// The longest question, in characters.
pub const TITLE_MAX: usize = 40;
/// The longest statement, in characters: one thought.
pub const STATEMENT_MAX: usize = 80;
/// The fewest statements to begin with, and the most of all.
pub const STATEMENTS: (usize, usize) = (3, 60);
/// The most statements that one person adds.
pub const OWN_MAX: i64 = 3;
/// The longest time, in days.
pub const DAYS_MAX: i32 = 60;

tokens! {
    /// How far a conversation is.
    pub enum ConversationState = "conversation-state" {
        /// It takes answers until its last day.
        Open = "open",
        /// It has its result; who said what was deleted.
        Closed = "closed",
    }
    /// Whether a statement is shown to others.
    pub enum StatementState = "statement-state" {
        /// Somebody wrote it, and the committee has yet to look at it.
        Waiting = "waiting",
        /// Everybody can answer it.
        Shown = "shown",
        /// It does not follow the rules of the conversation.
        Declined = "declined",
    }
    /// Why a statement is not shown. These are the rules, and they stand on the page: nothing else is a reason.
    pub enum Fault = "statement-fault" {
        /// It stands there already, in other words.
        Twice = "twice",
        /// It holds several thoughts.
        Several = "several",
        /// It names or insults somebody.
        Person = "person",
        /// It is about something else.
        Elsewhere = "elsewhere",
    }
    /// What somebody says to a statement.
    pub enum Say = "say" {
        /// Yes.
        Agree = "agree",
        /// No.
        Disagree = "disagree",
        /// Hard to say.
        Pass = "pass",
    }
}

/// How many agreed, disagreed and passed.
pub type Sums = [i64; 3];

/// A statement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Statement {
    /// Its place, from 1.
    pub position: i64,
    pub text: String,
    /// Whether it is shown.
    pub state: StatementState,
    /// Why it is not, if it is not.
    pub fault: Option<Fault>,
    /// What people said to it, once the conversation is over and enough did.
    pub sums: Option<Sums>,
}

/// What came of a conversation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// How many took part; zero where too few did.
    pub people: i64,
    /// SHA-256 of the result.
    pub result: String,
    /// On which day it was over.
    pub closed_on: Day,
}

/// A conversation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conversation {
    pub id: ConversationId,
    /// The matter that it is over.
    pub matter: MatterId,
    /// Whose people are asked.
    pub place: PlaceId,
    /// Its question.
    pub title: String,
    /// Last day to answer.
    pub until: Day,
    pub state: ConversationState,
    /// What came of it.
    pub outcome: Option<Outcome>,
    pub created_at: Timestamp,
    pub version: i64,
}

impl Persons for Conversation {
    fn persons() -> Vec<Mention> {
        vec![
            Mention::new(
                Holding::Answers,
                "conversation_answer.resident_id",
                Until::Counted,
                "to let each person answer once",
            )
            .erasure(Erasure::Stays),
            Mention::new(
                Holding::Statement,
                "statement.writer_id",
                Until::Counted,
                "to hold each person to three statements",
            ),
        ]
    }
}

refusals! {
    /// Why a conversation is not made, answered, added to or closed.
    pub enum ConversationRefusal {
        /// Too few statements to begin with, or too many altogether.
        Statements => Invalid("refusal-conversation-statements").field("statements").values(least = STATEMENTS.0, most = STATEMENTS.1),
        /// The last day is past or too far away.
        Days => Invalid("refusal-conversation-days").field("until"),
        /// Its last day is over.
        Over { until: Day } => Conflict("refusal-conversation-over").values(day = until),
        /// The respondent is under age or does not belong to the place.
        NotAsked => Forbidden("refusal-conversation-not-asked"),
        /// Nothing was said to any statement.
        Nothing => Invalid("refusal-conversation-nothing"),
        /// Somebody added enough.
        Enough => Conflict("refusal-conversation-enough").field("text").values(n = OWN_MAX),
        /// The statement was looked at already.
        Looked => Conflict("refusal-conversation-looked"),
        /// It runs until its last day: nobody sees how it stands before.
        Running { until: Day } => Conflict("refusal-conversation-running").values(day = until),
    } wraps {
        /// A text is not taken.
        Text(TextFault),
    }
}

/// Makes a conversation with its first statements, one a line.
pub fn make(
    matter: &Matter,
    (title, lines, until): (&str, &str, Day),
    (id, now, today): (ConversationId, Timestamp, Day),
) -> Result<(Conversation, Vec<Statement>), Vec<ConversationRefusal>> {
    let mut faults = Faults::<ConversationRefusal>::default();
    let title = faults.take(text::line(title, TITLE_MAX).map_err(TextFault::at("title")));
    let typed = lines.lines().filter(|line| !line.trim().is_empty());
    let texts: Vec<Option<String>> =
        typed.map(|line| faults.take(text::line(line, STATEMENT_MAX).map_err(TextFault::at("statements")))).collect();
    if !(STATEMENTS.0..=STATEMENTS.1).contains(&texts.len()) {
        faults.add(ConversationRefusal::Statements);
    }
    if until < today || today.until(until) > DAYS_MAX {
        faults.add(ConversationRefusal::Days);
    }
    let made = (|| {
        let shown =
            |(position, text)| Statement { position, text, state: StatementState::Shown, fault: None, sums: None };
        let statements = (1..).zip(texts.into_iter().collect::<Option<Vec<String>>>()?).map(shown).collect();
        let conversation = Conversation {
            id,
            matter: matter.id,
            place: matter.place,
            title: title?,
            until,
            state: ConversationState::Open,
            outcome: None,
            created_at: now,
            version: 1,
        };
        Some((conversation, statements))
    })();
    faults.finish(made)
}

impl Conversation {
    /// Whether it takes answers on a day.
    pub fn takes(&self, today: Day) -> Result<(), ConversationRefusal> {
        match self.state {
            ConversationState::Open if today <= self.until => Ok(()),
            _ => Err(ConversationRefusal::Over { until: self.until }),
        }
    }

    /// What somebody says, together with what they said before: a later word takes the place of an earlier one. `asked` is whether they are
    /// among those asked, `shown` which statements can be answered.
    pub fn answer(
        &self,
        before: &[(i64, Say)],
        said: &[(i64, Say)],
        (asked, shown): (bool, &[i64]),
        today: Day,
    ) -> Result<Vec<(i64, Say)>, ConversationRefusal> {
        self.takes(today)?;
        if !asked {
            return Err(ConversationRefusal::NotAsked);
        }
        let said: Vec<(i64, Say)> = said.iter().copied().filter(|(position, _)| shown.contains(position)).collect();
        if said.is_empty() {
            return Err(ConversationRefusal::Nothing);
        }
        let kept = before.iter().copied().filter(|(position, _)| said.iter().all(|(new, _)| new != position));
        let mut all: Vec<(i64, Say)> = kept.chain(said.iter().copied()).collect();
        all.sort_unstable();
        all.dedup_by_key(|(position, _)| *position);
        Ok(all)
    }

    /// Somebody adds a statement; the committee looks at it by the rules on the page. `all` is how many there are, `own` how many of them this
    /// person added.
    pub fn add(
        &self,
        typed: &str,
        (asked, all, own): (bool, i64, i64),
        today: Day,
    ) -> Result<Statement, ConversationRefusal> {
        self.takes(today)?;
        if !asked {
            return Err(ConversationRefusal::NotAsked);
        }
        if own >= OWN_MAX {
            return Err(ConversationRefusal::Enough);
        }
        if usize::try_from(all).unwrap_or(usize::MAX) >= STATEMENTS.1 {
            return Err(ConversationRefusal::Statements);
        }
        let text = text::line(typed, STATEMENT_MAX).map_err(TextFault::at("text"))?;
        Ok(Statement { position: all + 1, text, state: StatementState::Waiting, fault: None, sums: None })
    }

    /// Ends it, after its last day.
    pub fn closed(&self, people: i64, result: String, today: Day) -> Result<Self, ConversationRefusal> {
        match self.state {
            ConversationState::Closed => Err(ConversationRefusal::Over { until: self.until }),
            ConversationState::Open if today <= self.until => Err(ConversationRefusal::Running { until: self.until }),
            ConversationState::Open => {
                let outcome = Some(Outcome { people: few::kept(people), result, closed_on: today });
                Ok(Self { state: ConversationState::Closed, outcome, ..self.clone() })
            }
        }
    }

    /// What everybody may see of it: nothing before it is over, and nothing of too few.
    pub fn shown(&self) -> Option<&Outcome> {
        self.outcome.as_ref().filter(|outcome| few::enough(Figure::Answers, outcome.people))
    }
}

impl Statement {
    /// Looks at it by the rules: nothing wrong, or which rule it breaks.
    pub fn looked_at(&self, fault: Option<Fault>) -> Result<Self, ConversationRefusal> {
        if self.state != StatementState::Waiting {
            return Err(ConversationRefusal::Looked);
        }
        let state = if fault.is_none() { StatementState::Shown } else { StatementState::Declined };
        Ok(Self { state, fault, ..self.clone() })
    }
}

/// Answers as one text: `1a 4d 7p`.
pub fn written(said: &[(i64, Say)]) -> String {
    let letter = |say: Say| match say {
        Say::Agree => 'a',
        Say::Disagree => 'd',
        Say::Pass => 'p',
    };
    said.iter().map(|(position, say)| format!("{position}{}", letter(*say))).collect::<Vec<_>>().join(" ")
}

/// Reads what [`written`] wrote.
pub fn read(text: &str) -> Option<Vec<(i64, Say)>> {
    let one = |part: &str| {
        let say = match part.chars().next_back()? {
            'a' => Say::Agree,
            'd' => Say::Disagree,
            'p' => Say::Pass,
            _ => return None,
        };
        Some((part.get(..part.len().checked_sub(1)?)?.parse().ok()?, say))
    };
    text.split(' ').filter(|part| !part.is_empty()).map(one).collect()
}

impl Waits for Conversation {
    /// Whether a statement waits to be looked at.
    type Known = bool;
    fn waits(&self, unread: &bool) -> Vec<Wait> {
        if self.state == ConversationState::Closed {
            return Vec::new();
        }
        let mut waits = vec![
            Wait::chance(WorkKind::ConversationJoin, Whom::Everybody, self.place, self.until)
                .of(self.matter)
                .titled(&self.title),
            Wait::sweep(self.place, self.until.plus(1)),
        ];
        let look = Wait::duty(WorkKind::StatementLook, self.place)
            .of(self.matter)
            .seen_by(Audience::Staff)
            .titled(&self.title);
        waits.extend(look.by(self.until).until(self.until).when(*unread));
        waits
    }
}

impl Recorded for Conversation {
    const NOUN: Noun = Noun::Conversation;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut Sheet<'_>) {
        sheet.id("place", self.place);
        sheet.text("title", &self.title);
        sheet.day("until", self.until);
        sheet.token("state", self.state);
        if let Some(outcome) = &self.outcome {
            sheet.int("people", outcome.people);
            sheet.word("result", &outcome.result);
            sheet.day("closed_on", outcome.closed_on);
        }
    }
    fn shown(&self) -> Shown {
        Shown::Texts(&["title"])
    }
}

impl Public for Conversation {
    fn public(&self) -> Option<Listing> {
        Some(Heading::new(Kind::Conversation, self.id.day()).titled(&self.title).at(self.place).under(self.matter))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::decide::matter::tests::{day, public};
    use crate::states;
    use crate::token::Token;

    const LINES: &str = "路要先修\n\n水沟比路急\n钱不够就分两年";

    fn made(lines: &str, until: &str) -> Result<(Conversation, Vec<Statement>), Vec<ConversationRefusal>> {
        let with = (ConversationId::from(Uuid::from_u128(1)), Timestamp::from_millis(0), day("2026-08-01"));
        make(&public(1), ("先修什么", lines, day(until)), with)
    }
    fn conversation() -> Conversation {
        made(LINES, "2026-08-10").unwrap().0
    }

    #[test]
    fn a_conversation_begins_with_a_few_thoughts() {
        let (_, statements) = made(LINES, "2026-08-10").unwrap();
        assert_eq!(statements.iter().map(|one| one.position).collect::<Vec<_>>(), [1, 2, 3]);
        assert!(statements.iter().all(|one| one.state == StatementState::Shown));
        assert_eq!(made("路要先修", "2026-08-10").unwrap_err(), [ConversationRefusal::Statements]);
        assert_eq!(made(LINES, "2026-07-31").unwrap_err(), [ConversationRefusal::Days]);
        assert!(made(&format!("{LINES}\n{}", "长".repeat(81)), "2026-08-10").is_err());
    }

    #[test]
    fn a_later_word_takes_the_place_of_an_earlier_one() {
        let answer = |before: &[(i64, Say)], said: &[(i64, Say)], asked, on: &str| {
            conversation().answer(before, said, (asked, &[1, 2, 3]), day(on))
        };
        let first = answer(&[], &[(2, Say::Agree), (1, Say::Pass)], true, "2026-08-10").unwrap();
        assert_eq!(first, [(1, Say::Pass), (2, Say::Agree)]);
        let then = answer(&first, &[(2, Say::Disagree), (9, Say::Agree)], true, "2026-08-10").unwrap();
        assert_eq!(then, [(1, Say::Pass), (2, Say::Disagree)], "what is not shown is not answered");
        assert_eq!(answer(&[], &[(9, Say::Agree)], true, "2026-08-10"), Err(ConversationRefusal::Nothing));
        assert_eq!(answer(&[], &[(1, Say::Agree)], false, "2026-08-10"), Err(ConversationRefusal::NotAsked));
        let over = ConversationRefusal::Over { until: day("2026-08-10") };
        assert_eq!(answer(&[], &[(1, Say::Agree)], true, "2026-08-11"), Err(over));
        assert_eq!(read(&written(&then)), Some(then));
        assert_eq!(read("1x"), None);
        assert_eq!(read(""), Some(Vec::new()));
    }

    #[test]
    fn what_somebody_adds_is_looked_at_by_the_rules_once() {
        let add = |who| conversation().add("先修桥", who, day("2026-08-02"));
        let one = add((true, 3, 0)).unwrap();
        assert_eq!((one.position, one.state), (4, StatementState::Waiting));
        assert_eq!(add((true, 3, 3)), Err(ConversationRefusal::Enough));
        assert_eq!(add((false, 3, 0)), Err(ConversationRefusal::NotAsked));
        assert_eq!(add((true, 60, 0)), Err(ConversationRefusal::Statements));
        let shown = one.looked_at(None).unwrap();
        assert_eq!(shown.state, StatementState::Shown);
        assert_eq!(shown.looked_at(Some(Fault::Twice)), Err(ConversationRefusal::Looked));
        assert_eq!(one.looked_at(Some(Fault::Person)).unwrap().state, StatementState::Declined);
    }

    #[test]
    fn the_diagram_draws_what_a_conversation_can_do() {
        let at = |state| Conversation { state, ..conversation() };
        let close = |state| at(state).closed(40, "ab".into(), day("2026-08-11")).map(|one| one.state);
        let steps = states::steps(ConversationState::ALL, &[&close]);
        let page = include_str!("../../../../docs/states/conversation.md");
        states::same(page, 0, ConversationState::ALL, &[ConversationState::Open], steps);
        let early = conversation().closed(40, "ab".into(), day("2026-08-10")).unwrap_err();
        assert_eq!(early, ConversationRefusal::Running { until: day("2026-08-10") });
        let few = conversation().closed(9, "ab".into(), day("2026-08-11")).unwrap();
        assert!(few.shown().is_none());
        let waiting = Statement { state: StatementState::Waiting, ..made(LINES, "2026-08-10").unwrap().1.remove(0) };
        let look = |fault| move |state| Statement { state, ..waiting.clone() }.looked_at(fault).map(|one| one.state);
        let (good, bad) = (look.clone()(None), look(Some(Fault::Several)));
        let steps = states::steps(StatementState::ALL, &[&good, &bad]);
        let begins = [StatementState::Waiting, StatementState::Shown];
        states::same(page, 1, StatementState::ALL, &begins, steps);
    }
}
