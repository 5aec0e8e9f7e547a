//! Questions about announcements and cash book transactions. Anybody can ask anonymously on any channel, and answers
//! are public.
//!
//! The asker is not recorded. To get the answer, they keep the lookup code on their receipt or leave a callback number.

use super::announcement::Announcement;
use crate::cash::movement::Movement;
use crate::decide::convocation::write_rule_audit_field;
use crate::id::{AnnouncementId, FileId, MatterId, MovementId, PlaceId, QuestionId};
use crate::lifecycle::code::ReceiptCode;
use crate::persons::{HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::public::{Public, SearchListing};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::rules::{RuleRef, RulesInForce};
use crate::steps::Steps;
use crate::time::{Day, Timestamp};
use crate::wait::{
    PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskParent, PendingTaskVisibility, Waits,
};
use crate::{refusals, str_enum, text};
use uuid::Uuid;

pub const QUESTION_CHARS_MAX: usize = 500;
pub const ANSWER_CHARS_MAX: usize = 1_000;

str_enum! {
    /// The channel through which a question arrived. All channels are treated equally.
    pub enum QuestionChannel = "question-channel" {
        Web = "web",
        /// Through a helper.
        Helper = "helper",
        Phone = "phone",
        Paper = "paper",
        /// By word of mouth.
        Said = "said",
    }
    pub enum QuestionState = "question-state" {
        /// Waiting for its answer.
        Waiting = "waiting",
        /// Answered in public.
        Answered = "answered",
        /// Withdrawn before it was answered, by whoever holds the asker's receipt code.
        Withdrawn = "withdrawn",
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuestionSubject {
    Announcement(AnnouncementId),
    /// A cash book transaction, with the village that keeps the book.
    Line(MovementId, PlaceId),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    pub id: QuestionId,
    pub about: QuestionSubject,
    pub code: ReceiptCode,
    pub channel: QuestionChannel,
    pub received: Day,
    /// The asker's original text, visible to answering staff and to whoever holds the receipt code. Empty once erased,
    /// and may be empty if there is a voice note.
    pub text: String,
    /// A voice note, visible to answering staff.
    pub audio: Option<FileId>,
    /// A callback number, erased once the answer has been given by phone.
    pub phone: Option<String>,
    /// The deadline for the answer, from `announcement_answer_deadline`.
    pub due: Option<Day>,
    /// The rule that set the deadline.
    pub answer_rule: Option<RuleRef>,
    pub state: QuestionState,
    /// The anonymised public version of the question.
    pub public_text: Option<String>,
    pub answer: Option<String>,
    /// The day of the answer.
    pub answered: Option<Day>,
    /// The day on which the answer was given by phone.
    pub told: Option<Day>,
    pub recorded_at: Timestamp,
    pub version: i64,
}

impl HasPersonalData for Question {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::new(
                PersonalDataKind::Slip,
                "question.phone",
                RetentionPeriod::Request,
                "to call back; the number goes once the answer was told",
            )
            .shown_as_description_only(),
        ]
    }
}

refusals! {
    #[derive(Copy)]
    pub enum QuestionRefusal {
        /// Nobody answers a question that names them.
        HandlerNamed => Forbidden("named-staff-handler"),
        /// The telephone number is invalid.
        Phone => Invalid("refusal-question-phone").field("phone"),
        /// The date of receipt is in the future.
        DayToCome => Invalid("refusal-question-day-to-come").field("received"),
        /// The date of receipt is before the announcement or cash book transaction.
        TooEarly { published: Day } => Invalid("refusal-question-too-early").field("received").values(day = published),
        Answered => Conflict("refusal-question-answered"),
        Withdrawn => Conflict("refusal-question-withdrawn"),
        /// There is no callback number, or no answer yet.
        NothingToTell => Conflict("refusal-question-nothing-to-tell"),
    } wraps {
        Text(TextFieldError),
    }
}

crate::steps! {
    QuestionStep for Question(question) -> QuestionRefusal;
    Answer(Announce) | Withdraw(AskQuestion):
        if question.state == QuestionState::Answered => Answered,
        if question.state == QuestionState::Withdrawn => Withdrawn;
    Tell(Announce): if question.state != QuestionState::Answered || question.phone.is_none() => NothingToTell;
}

#[derive(Clone, Debug)]
pub struct QuestionInput {
    pub channel: QuestionChannel,
    /// The date of receipt: today for the site, or the actual day for other channels.
    pub received: Day,
    pub text: String,
    /// A voice note. If present, the text may be empty.
    pub audio: Option<FileId>,
    /// A number to call back; empty when there is none.
    pub phone: String,
}

/// Returns the standard answer deadline and its rule, the same as for a resident's request. Questions about cash book
/// transactions use it unchanged.
pub fn standard_answer_deadline(rules: &RulesInForce<'_>, received: Day) -> Option<(Day, Option<RuleRef>)> {
    rules.need_reply_period().map(|owed| (rules.period_end(received, owed.value), Some(owed.rule)))
}

/// Returns the answer deadline for a question about an announcement: the standard deadline, capped to fall before the
/// announced event. The rule is returned only if it set the deadline.
pub fn announcement_answer_deadline(
    about: &Announcement,
    rules: &RulesInForce<'_>,
    received: Day,
) -> Option<(Day, Option<RuleRef>)> {
    let by_rule = standard_answer_deadline(rules, received);
    by_rule
        .into_iter()
        .chain(about.question_answer_deadline(received).map(|day| (day, None)))
        .min_by_key(|(day, _)| *day)
}

/// Creates a question about an announcement, which is allowed even after it has expired. `rules` are those in force at
/// its place on the day of receipt.
pub fn create_announcement_question(
    announcement: &Announcement,
    asked: &QuestionInput,
    rules: &RulesInForce<'_>,
    code: ReceiptCode,
    id: QuestionId,
    today: Day,
    now: Timestamp,
) -> Result<Question, Vec<QuestionRefusal>> {
    let about = (QuestionSubject::Announcement(announcement.id), announcement.published);
    validate_and_build_question(
        about,
        asked,
        announcement_answer_deadline(announcement, rules, asked.received),
        (code, id),
        today,
        now,
    )
}

/// Creates a question about a transaction in a cash book of `village`, in an open or closed month.
pub fn create_cash_movement_question(
    (movement, village): (&Movement, PlaceId),
    asked: &QuestionInput,
    rules: &RulesInForce<'_>,
    ids: (ReceiptCode, QuestionId),
    today: Day,
    now: Timestamp,
) -> Result<Question, Vec<QuestionRefusal>> {
    let about = (QuestionSubject::Line(movement.id, village), movement.day);
    validate_and_build_question(about, asked, standard_answer_deadline(rules, asked.received), ids, today, now)
}

fn validate_and_build_question(
    (about, published): (QuestionSubject, Day),
    asked: &QuestionInput,
    owed: Option<(Day, Option<RuleRef>)>,
    (code, id): (ReceiptCode, QuestionId),
    today: Day,
    now: Timestamp,
) -> Result<Question, Vec<QuestionRefusal>> {
    let mut faults = ValidationErrors::<QuestionRefusal>::default();
    let text = match asked.audio {
        Some(_) => text::parse_optional_multiline_text(&asked.text, QUESTION_CHARS_MAX).map(Option::unwrap_or_default),
        None => text::parse_multiline_text(&asked.text, QUESTION_CHARS_MAX),
    };
    let text = faults.take_value_or_add_error(text.map_err(TextFieldError::for_field("text")));
    let phone = faults.take_value_or_add_error(match text::to_half_width(asked.phone.trim()).trim() {
        "" => Ok(None),
        typed => text::parse_phone(typed).map(Some).ok_or(QuestionRefusal::Phone),
    });
    if asked.received > today {
        faults.add(QuestionRefusal::DayToCome);
    } else if asked.received < published {
        faults.add(QuestionRefusal::TooEarly { published });
    }
    let (due, answer_rule) = owed.unzip();
    let question = (|| {
        Some(Question {
            id,
            about,
            code,
            channel: asked.channel,
            received: asked.received,
            text: text?,
            audio: asked.audio,
            phone: phone?,
            due,
            answer_rule: answer_rule.flatten(),
            state: QuestionState::Waiting,
            public_text: None,
            answer: None,
            answered: None,
            told: None,
            recorded_at: now,
            version: 1,
        })
    })();
    faults.into_result(question)
}

impl Question {
    /// Publishes the answer with `public_text`, the public version of the question. A late answer is accepted and shown
    /// as late.
    pub fn publish_answer(&self, public_text: &str, answer: &str, today: Day) -> Result<Self, Vec<QuestionRefusal>> {
        self.check_step(QuestionStep::Answer).map_err(|refusal| vec![refusal])?;
        let mut faults = ValidationErrors::<QuestionRefusal>::default();
        let public_text = faults.take_value_or_add_error(
            text::parse_multiline_text(public_text, QUESTION_CHARS_MAX)
                .map_err(TextFieldError::for_field("public_text")),
        );
        let answer = faults.take_value_or_add_error(
            text::parse_multiline_text(answer, ANSWER_CHARS_MAX).map_err(TextFieldError::for_field("answer")),
        );
        let answered = (|| {
            Some(Self {
                state: QuestionState::Answered,
                public_text: Some(public_text?),
                answer: Some(answer?),
                answered: Some(today),
                ..self.clone()
            })
        })();
        faults.into_result(answered)
    }

    /// Moves the answer deadline forward after a correction gave the announced event an earlier date. Returns `None` if
    /// nothing changes. A deadline is never postponed.
    pub fn bring_deadline_forward(&self, about: &Announcement, today: Day) -> Option<Self> {
        let day = about.question_answer_deadline(today).filter(|day| self.due.is_none_or(|due| *day < due))?;
        self.allows(QuestionStep::Answer).then(|| Self { due: Some(day), answer_rule: None, ..self.clone() })
    }

    /// Records that the answer was given by phone, and erases the number.
    pub fn record_answered_by_phone(&self, today: Day) -> Result<Self, QuestionRefusal> {
        self.check_step(QuestionStep::Tell)?;
        Ok(Self { phone: None, told: Some(today), ..self.clone() })
    }

    /// Withdraws an unanswered question, erasing its text, voice note and phone number. Allowed for whoever holds the
    /// receipt code.
    pub fn withdraw(&self) -> Result<Self, QuestionRefusal> {
        self.check_step(QuestionStep::Withdraw)?;
        // Lists every field instead of using `..`, so that adding a field fails to compile until somebody decides
        // whether to erase it.
        Ok(Self {
            state: QuestionState::Withdrawn,
            text: String::new(),
            audio: None,
            phone: None,
            id: self.id,
            about: self.about,
            code: self.code,
            channel: self.channel,
            received: self.received,
            due: self.due,
            answer_rule: self.answer_rule.clone(),
            public_text: self.public_text.clone(),
            answer: self.answer.clone(),
            answered: self.answered,
            told: self.told,
            recorded_at: self.recorded_at,
            version: self.version,
        })
    }

    /// Whether the deadline has passed without an answer.
    pub fn is_overdue(&self, today: Day) -> bool {
        self.state == QuestionState::Waiting && self.due.is_some_and(|due| due < today)
    }
    pub fn was_answered_late(&self) -> bool {
        matches!((self.answered, self.due), (Some(on), Some(due)) if on > due)
    }
    pub fn days_taken_to_answer(&self) -> Option<i32> {
        self.answered.map(|on| self.received.days_until(on))
    }
}

impl Waits for Question {
    type Known = PendingTaskParent;
    fn waits(&self, about: &PendingTaskParent) -> Vec<PendingTask> {
        let duty = |kind| {
            PendingTask::new_staff_task(kind, about.place)
                .with_addressee(PendingTaskAddressee::Office)
                .with_title(&about.title)
                .with_visibility(PendingTaskVisibility::Staff)
        };
        let answer = duty(PendingTaskKind::QuestionAnswer).with_due_day(self.due).with_pending_since_day(self.received);
        let tell = duty(PendingTaskKind::QuestionTell).with_pending_since_day(self.answered);

        Vec::from_iter(self.find_first_allowed([(QuestionStep::Answer, answer), (QuestionStep::Tell, tell)]))
    }
}

impl Auditable for Question {
    const NOUN: EntityKind = EntityKind::Question;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        // The lookup code and the phone number are left out of the audit log, since both identify the asker.
        match self.about {
            QuestionSubject::Announcement(id) => sheet.write_id("announcement", id),
            QuestionSubject::Line(movement, village) => {
                sheet.write_id("movement", movement);
                sheet.write_id("village", village);
            }
        }
        sheet.write_enum("channel", self.channel);
        sheet.write_day("received", self.received);
        sheet.write_text_digest("text", &self.text);
        if let Some(audio) = self.audio {
            sheet.write_text_digest("audio", &audio.to_string());
        }
        sheet.write_optional_day("due", self.due);
        write_rule_audit_field(sheet, "answer_rule", self.answer_rule.as_ref());
        sheet.write_enum("state", self.state);
        sheet.write_optional_text_digest("public_text", self.public_text.as_deref());
        sheet.write_optional_text_digest("answer", self.answer.as_deref());
        sheet.write_optional_day("answered", self.answered);
        sheet.write_optional_day("told", self.told);
        sheet.write_timestamp("recorded_at", self.recorded_at);
    }
}

impl Public for Question {
    fn public(&self) -> Option<SearchListing> {
        let Some(asked) = self.public_text.as_ref().filter(|_| self.state == QuestionState::Answered) else {
            return (self.state != QuestionState::Withdrawn).then_some(SearchListing::UNINDEXED);
        };
        match self.about {
            QuestionSubject::Announcement(id) => Some(
                SearchListing::new_part_of_parent(id)
                    .with_searchable_texts([asked])
                    .with_searchable_texts(&self.answer),
            ),
            // Cash book transactions are not indexed for search.
            QuestionSubject::Line(..) => Some(SearchListing::UNINDEXED),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::announcement::tests::{announced, day, now};
    use super::*;
    use crate::id::Entropy;
    use crate::rules::{DEMO_LOCAL_PACK_TOML, NATIONAL_2026_TOML, Pack, PackActivation, Rules};
    use crate::states;
    use crate::token::StrEnum;

    struct Fixed;
    impl Entropy for Fixed {
        fn fill(&mut self, bytes: &mut [u8]) {
            bytes.fill(7);
        }
    }

    fn rules() -> Rules {
        let packs = [NATIONAL_2026_TOML, DEMO_LOCAL_PACK_TOML].map(|text| Pack::parse(text).unwrap()).to_vec();
        let place = announced().place;
        let activation =
            PackActivation { pack: "demo-county".into(), version: 1, place, from: day("2026-01-01"), until: None };
        Rules::new(packs, vec![activation]).unwrap()
    }

    fn asked(received: &str, today: &str, phone: &str) -> Result<Question, Vec<QuestionRefusal>> {
        let asked = QuestionInput {
            channel: QuestionChannel::Paper,
            received: day(received),
            text: "停水那天学校怎么办？".into(),
            audio: None,
            phone: phone.into(),
        };
        let (rules, announcement) = (rules(), announced());
        let force = rules.rules_in_force_at(&[announcement.place], asked.received);
        let code = ReceiptCode::generate(&mut Fixed);
        create_announcement_question(
            &announcement,
            &asked,
            &force,
            code,
            QuestionId::from(Uuid::from_u128(9)),
            day(today),
            now(),
        )
    }

    #[test]
    fn a_question_is_taken_from_the_day_of_the_announcement_on_and_has_a_last_day() {
        let question = asked("2026-04-13", "2026-04-20", "").unwrap();
        assert_eq!(question.due, Some(day("2026-04-20")), "the 18th is a Saturday");
        assert_eq!(
            asked("2026-04-11", "2026-04-13", "").unwrap_err(),
            [QuestionRefusal::TooEarly { published: day("2026-04-12") }]
        );
        assert_eq!(asked("2026-04-14", "2026-04-13", "").unwrap_err(), [QuestionRefusal::DayToCome]);
        assert_eq!(asked("2026-04-13", "2026-04-13", "12").unwrap_err(), [QuestionRefusal::Phone]);
    }

    #[test]
    fn the_offices_side_is_overdue_from_the_day_after_and_a_late_answer_is_seen() {
        let question = asked("2026-04-13", "2026-04-13", "").unwrap();
        assert!(!question.is_overdue(day("2026-04-20")) && question.is_overdue(day("2026-04-21")));
        let late = question.publish_answer("学校怎么办？", "送水车去学校。", day("2026-04-22")).unwrap();
        assert!(late.was_answered_late() && !late.is_overdue(day("2026-04-30")));
        assert_eq!(late.days_taken_to_answer(), Some(9));
        assert_eq!(late.publish_answer("x", "y", day("2026-04-22")).unwrap_err(), [QuestionRefusal::Answered]);
    }

    #[test]
    fn the_number_goes_once_the_answer_was_told_or_the_question_was_taken_back() {
        let question = asked("2026-04-13", "2026-04-13", "139 0000 0000").unwrap();
        assert_eq!(question.record_answered_by_phone(day("2026-04-14")), Err(QuestionRefusal::NothingToTell));
        let answered = question.publish_answer("学校怎么办？", "送水车去学校。", day("2026-04-14")).unwrap();
        let told = answered.record_answered_by_phone(day("2026-04-14")).unwrap();
        assert_eq!((told.phone.as_ref(), told.told), (None, Some(day("2026-04-14"))));
        assert_eq!(told.record_answered_by_phone(day("2026-04-15")), Err(QuestionRefusal::NothingToTell));
        let gone = question.withdraw().unwrap();
        assert_eq!((gone.text.as_str(), gone.phone), ("", None));
        assert_eq!(answered.withdraw(), Err(QuestionRefusal::Answered));
    }

    #[test]
    fn neither_code_nor_number_stands_in_the_record() {
        let question = asked("2026-04-13", "2026-04-13", "13900000000").unwrap();
        let mut salts = |_: &'static str| Some([7u8; 16]);
        let mut sheet = AuditFieldWriter::new(&mut salts);
        question.facts(&mut sheet);
        let said = sheet.finish().canonical_json();
        assert!(!said.contains(&question.code.to_digit_string()) && !said.contains("13900000000"));
    }

    #[test]
    fn the_diagram_draws_what_a_question_can_do() {
        let first = asked("2026-04-13", "2026-04-13", "").unwrap();
        let at = |state| Question { state, ..first.clone() };
        let steps = states::collect_transitions(
            QuestionState::ALL,
            &[&|s| at(s).publish_answer("问", "答", day("2026-04-14")).map(|one| one.state).map_err(drop), &|s| {
                at(s).withdraw().map(|one| one.state).map_err(drop)
            }],
        );
        let page = include_str!("../../../../docs/reference/postings.md");
        states::assert_matches_diagram(page, "question", QuestionState::ALL, &[first.state], steps);
    }
}
