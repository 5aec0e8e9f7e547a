//! A conversation about a matter: residents agree, disagree or pass on short statements. It shows consensus and
//! differences (`count::opinion`) and decides nothing.
//!
//! Answers are confidential, as in a priority vote. Until the last day they are linked to the resident, so that they
//! can be changed; afterwards only totals are kept. States and limits: `docs/reference/votes.md`.

use crate::id::{ConversationId, DifferenceId, MatterId, PlaceId};
use crate::lifecycle::matter::Matter;
use crate::people::standing::StaffRole;
use crate::persons::{ErasurePolicy, HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::extension::{LostDays, RestoreExtension};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::small_counts::{self, PublishedCountKind};
use crate::steps::Steps;
use crate::time::{Day, Timestamp};
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility, Waits};
use crate::{refusals, str_enum, text};
use uuid::Uuid;

/// Maximum length of the question, in characters.
pub const CONVERSATION_TITLE_CHARS_MAX: usize = 40;
/// Maximum length of a statement, in characters; enough for one thought.
pub const STATEMENT_CHARS_MAX: usize = 80;
/// Minimum number of initial statements, and maximum total.
pub const STATEMENT_COUNT_BOUNDS: (usize, usize) = (3, 60);
pub const STATEMENTS_PER_PERSON_MAX: i64 = 3;
/// Maximum duration of a conversation, in days.
pub const CONVERSATION_DAYS_MAX: i32 = 60;

/// A later statement would reach too few people.
const LAST_DAYS_WITHOUT_NEW_STATEMENTS: i32 = 3;
/// How long the committee has to answer an open difference or a panel's advice.
pub const FINDING_ANSWER_DAYS: i32 = 15;

str_enum! {
    pub enum ConversationState = "conversation-state" {
        /// Accepts answers until the last day.
        Open = "open",
        /// The result is stored, and individual answers have been deleted.
        Closed = "closed",
    }
    /// Whether a statement is shown to others.
    pub enum StatementState = "statement-state" {
        /// Awaiting review by the committee.
        Waiting = "waiting",
        /// Open for answers.
        Shown = "shown",
        /// Declined because it breaks a rule of the conversation.
        Declined = "declined",
    }
    /// Why a statement is declined. These rules are shown on the page, and no other reason is allowed.
    pub enum StatementDeclineReason = "statement-fault" {
        /// Duplicates another statement.
        Twice = "twice",
        /// The statement contains more than one idea.
        Several = "several",
        /// Names or insults somebody.
        Person = "person",
        /// Off topic.
        Elsewhere = "elsewhere",
    }
    /// A resident's response to a statement.
    pub enum StatementStance = "say" {
        Agree = "agree",
        Disagree = "disagree",
        /// The resident is undecided.
        Pass = "pass",
    }
}

/// The numbers of residents who agreed with, disagreed with and passed on a statement.
pub type StanceCounts = [i64; 3];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Statement {
    /// Position in the conversation, starting at 1.
    pub position: i64,
    pub text: String,
    pub state: StatementState,
    /// Why the statement was declined.
    pub fault: Option<StatementDeclineReason>,
    /// The totals, once the conversation is closed and enough people answered.
    pub sums: Option<StanceCounts>,
    /// Set for an open difference, which the committee must answer.
    pub difference: Option<DifferenceId>,
    /// The committee's reason for leaving that difference open (存异).
    pub stays_open: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConversationOutcome {
    /// The number of participants; zero if there were too few to publish.
    pub people: i64,
    /// SHA-256 of the opinion analysis result.
    pub result: String,
    pub closed_on: Day,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conversation {
    pub id: ConversationId,
    pub matter: MatterId,
    /// The place whose residents are asked.
    pub place: PlaceId,
    /// The question under discussion.
    pub title: String,
    /// Last day to answer.
    pub until: Day,
    pub extension: Option<RestoreExtension>,
    pub state: ConversationState,
    pub outcome: Option<ConversationOutcome>,
    pub created_at: Timestamp,
    pub version: i64,
}

impl HasPersonalData for Conversation {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::new(
                PersonalDataKind::Answers,
                "conversation_answer.resident_id",
                RetentionPeriod::Counted,
                "to let each person answer once, and to mark a hamlet as heard",
            )
            .with_erasure_policy(ErasurePolicy::Stays),
            PersonalDataColumns::new(
                PersonalDataKind::Statement,
                "statement.writer_id",
                RetentionPeriod::Counted,
                "to hold each person to three statements",
            ),
        ]
    }
}

refusals! {
    /// Why creating, answering, adding to or closing a conversation is refused.
    pub enum ConversationRefusal {
        /// Too few initial statements, or too many in total.
        Statements => Invalid("refusal-conversation-statements").field("statements").values(least = STATEMENT_COUNT_BOUNDS.0, most = STATEMENT_COUNT_BOUNDS.1),
        /// The deadline is in the past or too far in the future.
        Days => Invalid("refusal-conversation-days").field("until"),
        /// The deadline for answers has passed.
        Over { until: Day } => Conflict("refusal-conversation-over").values(day = until),
        /// The respondent is under age or does not belong to the place.
        NotAsked => Forbidden("refusal-conversation-not-asked"),
        /// No statement was answered.
        Nothing => Invalid("refusal-conversation-nothing"),
        /// This person has already added the maximum number of statements.
        Enough => Conflict("refusal-conversation-enough").field("text").values(n = STATEMENTS_PER_PERSON_MAX),
        /// The statement was already reviewed.
        Looked => Conflict("refusal-conversation-looked"),
        TooLate => Conflict("refusal-conversation-too-late").field("text"),
        /// The conversation runs until its last day; no interim result is shown.
        Running { until: Day } => Conflict("refusal-conversation-running").values(day = until),
        CommitteeFirst => Invalid("conversation-committee-first").field("find"),
    } wraps {
        /// A text field is invalid.
        Text(TextFieldError),
    }
}

crate::steps! {
    ConversationStep for ConversationOnDay = Conversation::on(conversation, today: Day) -> ConversationRefusal;
    Answer(JoinConversation) | Review(KeepConversation):
        if conversation.state != ConversationState::Open || today > conversation.until => Over { until: conversation.until };
    Suggest(JoinConversation) needs Answer:
        if (0..LAST_DAYS_WITHOUT_NEW_STATEMENTS).contains(&today.days_until(conversation.until)) => TooLate;
    Close(Operate):
        if conversation.state != ConversationState::Open => Over { until: conversation.until },
        if today <= conversation.until => Running { until: conversation.until };
}

/// Creates a conversation with its initial statements, one per line.
pub fn create_conversation(
    matter: &Matter,
    (title, lines, until): (&str, &str, Day),
    (id, now, today): (ConversationId, Timestamp, Day),
) -> Result<(Conversation, Vec<Statement>), Vec<ConversationRefusal>> {
    let mut faults = ValidationErrors::<ConversationRefusal>::default();
    let title = faults.take_value_or_add_error(
        text::parse_line(title, CONVERSATION_TITLE_CHARS_MAX).map_err(TextFieldError::for_field("title")),
    );
    let typed = lines.lines().filter(|line| !line.trim().is_empty());
    let texts: Vec<Option<String>> = typed
        .map(|line| {
            faults.take_value_or_add_error(
                text::parse_line(line, STATEMENT_CHARS_MAX).map_err(TextFieldError::for_field("statements")),
            )
        })
        .collect();
    if !(STATEMENT_COUNT_BOUNDS.0..=STATEMENT_COUNT_BOUNDS.1).contains(&texts.len()) {
        faults.add(ConversationRefusal::Statements);
    }
    if until < today || today.days_until(until) > CONVERSATION_DAYS_MAX {
        faults.add(ConversationRefusal::Days);
    }
    let made = (|| {
        let shown = |(position, text)| Statement {
            position,
            text,
            state: StatementState::Shown,
            fault: None,
            sums: None,
            difference: None,
            stays_open: None,
        };
        let statements = (1..).zip(texts.into_iter().collect::<Option<Vec<String>>>()?).map(shown).collect();
        let conversation = Conversation {
            id,
            matter: matter.id,
            place: matter.place,
            title: title?,
            until,
            extension: None,
            state: ConversationState::Open,
            outcome: None,
            created_at: now,
            version: 1,
        };
        Some((conversation, statements))
    })();
    faults.into_result(made)
}

impl Conversation {
    /// `None` if the restore lost none of its days.
    pub fn extend_after_restore(&self, lost: LostDays) -> Option<Self> {
        let (until, extension) = lost.extend(self.id.creation_day(), self.until, self.extension)?;
        (self.state == ConversationState::Open).then(|| Self { until, extension: Some(extension), ..self.clone() })
    }

    /// Merges new answers into a resident's earlier ones, replacing those for the same statement. `asked` says whether
    /// the resident is eligible; `shown` lists the positions that can be answered.
    pub fn merge_answers(
        &self,
        before: &[(i64, StatementStance)],
        said: &[(i64, StatementStance)],
        (asked, shown): (bool, &[i64]),
        today: Day,
    ) -> Result<Vec<(i64, StatementStance)>, ConversationRefusal> {
        self.on(today).check_step(ConversationStep::Answer)?;
        if !asked {
            return Err(ConversationRefusal::NotAsked);
        }
        let said: Vec<(i64, StatementStance)> =
            said.iter().copied().filter(|(position, _)| shown.contains(position)).collect();
        if said.is_empty() {
            return Err(ConversationRefusal::Nothing);
        }
        let kept = before.iter().copied().filter(|(position, _)| said.iter().all(|(new, _)| new != position));
        let mut all: Vec<(i64, StatementStance)> = kept.chain(said.iter().copied()).collect();
        all.sort_unstable();
        all.dedup_by_key(|(position, _)| *position);
        Ok(all)
    }

    /// `all` counts the conversation's statements, and `own` those of the resident.
    pub fn check_can_suggest(&self, all: i64, own: i64, today: Day) -> Result<(), ConversationRefusal> {
        self.on(today).check_step(ConversationStep::Suggest)?;
        if own >= STATEMENTS_PER_PERSON_MAX {
            return Err(ConversationRefusal::Enough);
        }
        if usize::try_from(all).unwrap_or(usize::MAX) >= STATEMENT_COUNT_BOUNDS.1 {
            return Err(ConversationRefusal::Statements);
        }
        Ok(())
    }

    /// Adds a resident's statement, which then awaits the committee's review. `all` is the total number of statements,
    /// and `own` the number added by this resident.
    pub fn add_statement(
        &self,
        typed: &str,
        (asked, all, own): (bool, i64, i64),
        today: Day,
    ) -> Result<Statement, ConversationRefusal> {
        self.on(today).check_step(ConversationStep::Answer)?;
        if !asked {
            return Err(ConversationRefusal::NotAsked);
        }
        self.check_can_suggest(all, own, today)?;
        let text = text::parse_line(typed, STATEMENT_CHARS_MAX).map_err(TextFieldError::for_field("text"))?;
        Ok(Statement {
            position: all + 1,
            text,
            state: StatementState::Waiting,
            fault: None,
            sums: None,
            difference: None,
            stays_open: None,
        })
    }

    /// Closes the conversation. Allowed only after its last day.
    pub fn close(&self, people: i64, result: String, today: Day) -> Result<Self, ConversationRefusal> {
        self.on(today).check_step(ConversationStep::Close)?;

        let outcome = ConversationOutcome { people: small_counts::zero_if_too_few(people), result, closed_on: today };
        Ok(Self { state: ConversationState::Closed, outcome: Some(outcome), ..self.clone() })
    }

    /// The outcome, once the conversation is closed and enough people took part to publish it.
    pub fn public_outcome(&self) -> Option<&ConversationOutcome> {
        self.outcome
            .as_ref()
            .filter(|outcome| small_counts::is_large_enough_to_publish(PublishedCountKind::Answers, outcome.people))
    }
}

impl Statement {
    /// Approves the statement, or declines it if `fault` names a broken rule.
    pub fn approve_or_decline(&self, fault: Option<StatementDeclineReason>) -> Result<Self, ConversationRefusal> {
        if self.state != StatementState::Waiting {
            return Err(ConversationRefusal::Looked);
        }
        let state = if fault.is_none() { StatementState::Shown } else { StatementState::Declined };
        Ok(Self { state, fault, ..self.clone() })
    }

    /// A refusal takes two bodies. `judged` is what this one found, and `confirms` whether it is the second.
    pub fn await_second_body(&self, judged: Self, declines: bool, confirms: bool) -> Result<Self, ConversationRefusal> {
        match (declines, confirms) {
            (true, true) if self.fault.is_none() => Err(ConversationRefusal::CommitteeFirst),
            (true, false) => Ok(Self { state: StatementState::Waiting, ..judged }),
            _ => Ok(judged),
        }
    }
}

/// Encodes answers as text: `1a 4d 7p`.
pub fn encode_answers(said: &[(i64, StatementStance)]) -> String {
    let letter = |say: StatementStance| match say {
        StatementStance::Agree => 'a',
        StatementStance::Disagree => 'd',
        StatementStance::Pass => 'p',
    };
    said.iter().map(|(position, say)| format!("{position}{}", letter(*say))).collect::<Vec<_>>().join(" ")
}

/// The inverse of `encode_answers`.
pub fn decode_answers(text: &str) -> Option<Vec<(i64, StatementStance)>> {
    let one = |part: &str| {
        let say = match part.chars().next_back()? {
            'a' => StatementStance::Agree,
            'd' => StatementStance::Disagree,
            'p' => StatementStance::Pass,
            _ => return None,
        };
        Some((part.get(..part.len().checked_sub(1)?)?.parse().ok()?, say))
    };
    text.split(' ').filter(|part| !part.is_empty()).map(one).collect()
}

/// What still waits among a conversation's statements.
#[derive(Clone, Copy, Debug, Default)]
pub struct StatementBacklog {
    pub unread: bool,
    /// The committee wants to refuse one, which the supervision committee must confirm.
    pub refused: bool,
    pub unanswered_difference: bool,
}

impl Waits for Conversation {
    type Known = StatementBacklog;
    fn waits(&self, backlog: &StatementBacklog) -> Vec<PendingTask> {
        if !self.on(self.until).allows(ConversationStep::Answer) {
            return PendingTask::new_staff_task(PendingTaskKind::FindingAnswer, self.place)
                .with_matter(self.matter)
                .with_title(&self.title)
                .with_due_day(self.until.plus_days(FINDING_ANSWER_DAYS))
                .into_vec_if(backlog.unanswered_difference);
        }
        let mut waits = vec![
            PendingTask::new_participation_opportunity(
                PendingTaskKind::ConversationJoin,
                PendingTaskAddressee::Everybody,
                self.place,
                self.until,
            )
            .with_matter(self.matter)
            .with_title(&self.title),
            PendingTask::new_background_worker_task(self.place, self.until.plus_days(1)),
        ];
        let look = PendingTask::new_staff_task(PendingTaskKind::StatementLook, self.place)
            .with_matter(self.matter)
            .with_visibility(PendingTaskVisibility::Staff)
            .with_title(&self.title);
        let look = look.with_due_day(self.until).with_last_shown_day(self.until);
        let confirm = PendingTask { kind: PendingTaskKind::StatementConfirm, ..look.clone() }
            .with_addressee(PendingTaskAddressee::Post(StaffRole::Supervision));
        // The committee's silence must not do what its refusal alone cannot.
        let confirm = if backlog.refused {
            confirm
        } else {
            confirm.with_first_shown_day(self.until.plus_days(-2 * LAST_DAYS_WITHOUT_NEW_STATEMENTS))
        };
        waits.extend(look.into_vec_if(backlog.unread));
        waits.extend(confirm.into_vec_if(backlog.refused || backlog.unread));
        waits
    }
}

impl Auditable for Conversation {
    const NOUN: EntityKind = EntityKind::Conversation;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("place", self.place);
        sheet.write_text_digest("title", &self.title);
        sheet.write_day("until", self.until);
        if let Some(extension) = self.extension {
            extension.write_facts(sheet);
        }
        sheet.write_enum("state", self.state);
        if let Some(outcome) = &self.outcome {
            sheet.write_int("people", outcome.people);
            sheet.write_unsalted_str("result", &outcome.result);
            sheet.write_day("closed_on", outcome.closed_on);
        }
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["title"])
    }
}

impl Public for Conversation {
    fn public(&self) -> Option<SearchListing> {
        Some(
            SearchResultHeading::new(SearchListingKind::Conversation, self.id.creation_day())
                .with_title(&self.title)
                .with_place(self.place)
                .into_child_listing(self.matter),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lifecycle::matter::tests::{day, public};
    use crate::states;
    use crate::token::StrEnum;

    const LINES: &str = "路要先修\n\n水沟比路急\n钱不够就分两年";

    fn made(lines: &str, until: &str) -> Result<(Conversation, Vec<Statement>), Vec<ConversationRefusal>> {
        let with = (ConversationId::from(Uuid::from_u128(1)), Timestamp::from_millis(0), day("2026-08-01"));
        create_conversation(&public(1), ("先修什么", lines, day(until)), with)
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
        let answer = |before: &[(i64, StatementStance)], said: &[(i64, StatementStance)], asked, on: &str| {
            conversation().merge_answers(before, said, (asked, &[1, 2, 3]), day(on))
        };
        let first =
            answer(&[], &[(2, StatementStance::Agree), (1, StatementStance::Pass)], true, "2026-08-10").unwrap();
        assert_eq!(first, [(1, StatementStance::Pass), (2, StatementStance::Agree)]);
        let then =
            answer(&first, &[(2, StatementStance::Disagree), (9, StatementStance::Agree)], true, "2026-08-10").unwrap();
        assert_eq!(
            then,
            [(1, StatementStance::Pass), (2, StatementStance::Disagree)],
            "what is not shown is not answered"
        );
        assert_eq!(answer(&[], &[(9, StatementStance::Agree)], true, "2026-08-10"), Err(ConversationRefusal::Nothing));
        assert_eq!(
            answer(&[], &[(1, StatementStance::Agree)], false, "2026-08-10"),
            Err(ConversationRefusal::NotAsked)
        );
        let over = ConversationRefusal::Over { until: day("2026-08-10") };
        assert_eq!(answer(&[], &[(1, StatementStance::Agree)], true, "2026-08-11"), Err(over));
        assert_eq!(decode_answers(&encode_answers(&then)), Some(then));
        assert_eq!(decode_answers("1x"), None);
        assert_eq!(decode_answers(""), Some(Vec::new()));
    }

    #[test]
    fn what_somebody_adds_is_looked_at_by_the_rules_once() {
        let add = |who| conversation().add_statement("先修桥", who, day("2026-08-02"));
        let one = add((true, 3, 0)).unwrap();
        assert_eq!((one.position, one.state), (4, StatementState::Waiting));
        assert_eq!(add((true, 3, 3)), Err(ConversationRefusal::Enough));
        assert_eq!(add((false, 3, 0)), Err(ConversationRefusal::NotAsked));
        assert_eq!(add((true, 60, 0)), Err(ConversationRefusal::Statements));
        let shown = one.approve_or_decline(None).unwrap();
        assert_eq!(shown.state, StatementState::Shown);
        assert_eq!(shown.approve_or_decline(Some(StatementDeclineReason::Twice)), Err(ConversationRefusal::Looked));
        assert_eq!(
            one.approve_or_decline(Some(StatementDeclineReason::Person)).unwrap().state,
            StatementState::Declined
        );
    }

    #[test]
    fn the_diagram_draws_what_a_conversation_can_do() {
        let at = |state| Conversation { state, ..conversation() };
        let close = |state| at(state).close(40, "ab".into(), day("2026-08-11")).map(|one| one.state);
        let steps = states::collect_transitions(ConversationState::ALL, &[&close]);
        let page = include_str!("../../../../docs/reference/votes.md");
        states::assert_matches_diagram(page, "conversation", ConversationState::ALL, &[ConversationState::Open], steps);
        let early = conversation().close(40, "ab".into(), day("2026-08-10")).unwrap_err();
        assert_eq!(early, ConversationRefusal::Running { until: day("2026-08-10") });
        let few = conversation().close(9, "ab".into(), day("2026-08-11")).unwrap();
        assert!(few.public_outcome().is_none());
        let waiting = Statement { state: StatementState::Waiting, ..made(LINES, "2026-08-10").unwrap().1.remove(0) };
        let look =
            |fault| move |state| Statement { state, ..waiting.clone() }.approve_or_decline(fault).map(|one| one.state);
        let (good, bad) = (look.clone()(None), look(Some(StatementDeclineReason::Several)));
        let steps = states::collect_transitions(StatementState::ALL, &[&good, &bad]);
        let begins = [StatementState::Waiting, StatementState::Shown];
        states::assert_matches_diagram(page, "conversation-2", StatementState::ALL, &begins, steps);
    }
}
