//! Objections to a posted resolution, final account or levy plan. They are accepted on every channel until 24:00 of the
//! last day, and must be answered.

use super::convocation::write_rule_audit_field;
use super::posting::PublicNotice;
use crate::id::{FileId, FinalAccountId, LevyId, MatterId, ObjectionId, PostingId, ResidentId, SurveyId};
use crate::people::standing::StaffRole;
use crate::persons::{HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::public::{Public, SearchListing};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusals;
use crate::rules::{RuleRef, RulesInForce};
use crate::steps::Steps;
use crate::str_enum;
use crate::time::{Day, Timestamp};
use crate::wait::{
    PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskParent, PendingTaskVisibility, Waits,
};
use uuid::Uuid;

str_enum! {
    /// How an objection was received. All channels have the same effect.
    pub enum ObjectionChannel = "objection-channel" {
        /// Made in person, to a member of the village committee or the supervision committee.
        Said = "said",
        Phone = "phone",
        /// On paper.
        Paper = "paper",
        /// On this site.
        Web = "web",
        /// Submitted by a helper on the resident's behalf.
        Helper = "helper",
    }
    pub enum ObjectionState = "objection-state" {
        Waiting = "waiting",
        Answered = "answered",
    }
    pub enum ObjectionOutcome = "objection-outcome" {
        /// The objection led to a change.
        Changed = "changed",
        /// Nothing changes; the answer says why.
        Stays = "stays",
        /// The matter goes back to a meeting.
        ToMeeting = "to_meeting",
    }
}

/// Maximum length of an objection or its answer, in characters.
pub const OBJECTION_TEXT_CHARS_MAX: usize = 1_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ObjectionTarget {
    /// The public notice of a resolution.
    Posting(PostingId),
    /// The final account of a project.
    FinalAccount(FinalAccountId),
    /// The posted plan of a levy.
    Levy(LevyId),
    /// The posted result of a selection round, which has no matter.
    Selection(SurveyId),
}

impl ObjectionTarget {
    /// The possible outcomes. A final account or levy cannot go back to a meeting, because a vote cannot settle whether
    /// numbers are right.
    pub const fn allowed_outcomes(self) -> &'static [ObjectionOutcome] {
        match self {
            Self::Posting(_) => &[ObjectionOutcome::Changed, ObjectionOutcome::Stays, ObjectionOutcome::ToMeeting],
            Self::FinalAccount(_) | Self::Levy(_) | Self::Selection(_) => {
                &[ObjectionOutcome::Changed, ObjectionOutcome::Stays]
            }
        }
    }
}

/// A posted item and the period in which objections to it are accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ObjectionWindow {
    pub what: ObjectionTarget,
    pub matter: Option<MatterId>,
    pub posted_on: Day,
    /// The last day for objections, until 24:00.
    pub until: Day,
}

impl ObjectionWindow {
    pub fn accepts_objections_on(&self, day: Day) -> bool {
        self.posted_on <= day && day <= self.until
    }

    /// After the period only the committee's word dates an objection. A selection's host is an office already.
    pub fn needs_office_on(&self, entered_on: Day) -> bool {
        entered_on > self.until && self.matter.is_some()
    }
}

impl From<&PublicNotice> for ObjectionWindow {
    fn from(posting: &PublicNotice) -> Self {
        Self {
            what: ObjectionTarget::Posting(posting.id),
            matter: Some(posting.matter),
            posted_on: posting.posted_on,
            until: posting.objections_until,
        }
    }
}

/// An objection to a publicly posted item. Only the staff who answer it may know its author.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Objection {
    pub id: ObjectionId,
    pub matter: Option<MatterId>,
    pub against: ObjectionTarget,
    /// The objector, if signed in and willing to be named.
    pub resident: Option<ResidentId>,
    pub channel: ObjectionChannel,
    pub received_on: Day,
    /// The objection's text, at most `OBJECTION_TEXT_CHARS_MAX` characters. May be empty if there is a voice note.
    pub text: String,
    /// A voice note; private like the text.
    pub audio: Option<FileId>,
    /// The deadline for the answer, if a rule sets one.
    pub due_on: Option<Day>,
    /// The rule that sets the deadline for the answer.
    pub answer_rule: Option<RuleRef>,
    pub state: ObjectionState,
    pub outcome: Option<ObjectionOutcome>,
    pub answer: Option<String>,
    pub answered_on: Option<Day>,
    /// When the objection was entered into the system.
    pub recorded_at: Timestamp,
    /// The office that answers instead of the committee, because staff entered the objection after its period.
    pub decided_by: Option<StaffRole>,
    pub version: i64,
}

impl HasPersonalData for Objection {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::new(
                PersonalDataKind::Objection,
                "objection.resident_id",
                RetentionPeriod::Request,
                "to answer an author who gave a name",
            )
            .with_access_log(),
        ]
    }
}

refusals! {
    #[derive(Copy)]
    pub enum ObjectionRefusal {
        /// The objection was received after the last day.
        TooLate { until: Day, received_on: Day } => Invalid("refusal-objection-too-late").field("received_on")
            .values(until, received = received_on),
        /// The objection was received before the item was posted.
        TooEarly { posted_on: Day } => Invalid("refusal-objection-too-early").field("received_on").values(day = posted_on),
        /// The date is in the future.
        DayToCome => Invalid("refusal-objection-day-to-come").field("received_on"),
        /// The objection has already been answered.
        Answered => Conflict("refusal-objection-answered"),
        /// This outcome is not allowed for the objection's target.
        NoOutcome => Invalid("refusal-objection-no-outcome").field("outcome"),
        /// The answer is dated before the objection.
        BeforeReceived { received_on: Day } => Invalid("refusal-objection-before-received").field("answered_on").values(day = received_on),
        Named => Invalid("named-staff-handler"),
        AlreadyReopened => Invalid("objection-already-reopened").field("outcome"),
    }
}

crate::steps! {
    ObjectionStep for Objection(objection) -> ObjectionRefusal;
    Answer(AnswerObjection): if objection.state == ObjectionState::Answered => Answered;
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ObjectionInput {
    /// The objector, if signed in and willing to be named.
    pub resident: Option<ResidentId>,
    pub channel: ObjectionChannel,
    /// Today for an objection made on the site; the actual date for one received on paper or orally.
    pub received_on: Day,
    pub text: String,
    pub audio: Option<FileId>,
}

/// Creates an objection. It is in time if received by 24:00 of the last day, whenever it is entered. `rules` are those
/// in force on the day of receipt.
pub fn create_objection(
    hanging: impl Into<ObjectionWindow>,
    objected: ObjectionInput,
    rules: &RulesInForce<'_>,
    today: Day,
    id: ObjectionId,
    now: Timestamp,
) -> Result<Objection, ObjectionRefusal> {
    let ObjectionInput { resident, channel, received_on, text, audio } = objected;
    let ObjectionWindow { what: against, matter, posted_on, until } = hanging.into();
    if received_on > today {
        return Err(ObjectionRefusal::DayToCome);
    }
    if received_on < posted_on {
        return Err(ObjectionRefusal::TooEarly { posted_on });
    }
    if received_on > until {
        return Err(ObjectionRefusal::TooLate { until, received_on });
    }
    let (due_on, answer_rule) = match rules.objection_answer_period() {
        Some(answer) => (Some(rules.period_end(received_on, answer.value)), Some(answer.rule)),
        None => (None, None),
    };
    Ok(Objection {
        id,
        matter,
        against,
        resident,
        channel,
        received_on,
        text,
        audio,
        due_on,
        answer_rule,
        state: ObjectionState::Waiting,
        outcome: None,
        answer: None,
        answered_on: None,
        recorded_at: now,
        decided_by: None,
        version: 1,
    })
}

/// Answers an objection. A late answer is accepted, and shown as late.
pub fn answer_objection(
    objection: &Objection,
    text: String,
    outcome: ObjectionOutcome,
    on: Day,
    today: Day,
) -> Result<Objection, ObjectionRefusal> {
    objection.check_step(ObjectionStep::Answer)?;
    if !objection.against.allowed_outcomes().contains(&outcome) {
        return Err(ObjectionRefusal::NoOutcome);
    }
    if on > today {
        return Err(ObjectionRefusal::DayToCome);
    }
    if on < objection.received_on {
        return Err(ObjectionRefusal::BeforeReceived { received_on: objection.received_on });
    }
    Ok(Objection {
        state: ObjectionState::Answered,
        outcome: Some(outcome),
        answer: Some(text),
        answered_on: Some(on),
        ..objection.clone()
    })
}

impl Objection {
    /// Whether the objection is unanswered past its deadline, which the committee sees in amber.
    pub fn is_overdue(&self, today: Day) -> bool {
        self.state == ObjectionState::Waiting && self.due_on.is_some_and(|due| due < today)
    }
    pub fn was_answered_late(&self) -> bool {
        matches!((self.answered_on, self.due_on), (Some(on), Some(due)) if on > due)
    }
    pub fn days_taken_to_answer(&self) -> Option<i32> {
        self.answered_on.map(|on| self.received_on.days_until(on))
    }

    /// An officer named in the objection may only uphold it. For a posting, that means calling a new meeting.
    pub fn check_outcome(
        &self,
        outcome: ObjectionOutcome,
        names_answerer: bool,
        is_reopened: bool,
    ) -> Result<(), ObjectionRefusal> {
        let is_posting = matches!(self.against, ObjectionTarget::Posting(_));
        if names_answerer
            && (outcome == ObjectionOutcome::Stays || (is_posting && outcome == ObjectionOutcome::Changed))
        {
            return Err(ObjectionRefusal::Named);
        }
        if is_posting && is_reopened { Err(ObjectionRefusal::AlreadyReopened) } else { Ok(()) }
    }
}

impl Waits for Objection {
    type Known = PendingTaskParent;
    fn waits(&self, posted: &PendingTaskParent) -> Vec<PendingTask> {
        let task = match (self.against, self.decided_by) {
            (_, Some(office)) => PendingTask::new_staff_task(PendingTaskKind::ObjectionLate, posted.place)
                .with_addressee(PendingTaskAddressee::Post(office)),
            (ObjectionTarget::Selection(_), _) => {
                PendingTask::new_staff_task(PendingTaskKind::SelectionObjection, posted.place)
                    .with_addressee(PendingTaskAddressee::Office)
                    .with_visibility(PendingTaskVisibility::Staff)
                    .with_title(posted.title.as_ref())
            }
            _ => PendingTask::new_staff_task(PendingTaskKind::ObjectionAnswer, posted.place),
        };
        task.with_matter(self.matter)
            .with_due_day(self.due_on)
            .with_pending_since_day(self.received_on)
            .into_vec_if(self.allows(ObjectionStep::Answer))
    }
}

impl Auditable for Objection {
    const NOUN: EntityKind = EntityKind::Objection;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.matter.into_iter().collect()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        // The audit log never identifies the objector, not even by id.
        sheet.write_optional_id("matter", self.matter);
        match self.against {
            ObjectionTarget::Posting(id) => sheet.write_id("posting", id),
            ObjectionTarget::FinalAccount(id) => sheet.write_id("final_account", id),
            ObjectionTarget::Levy(id) => sheet.write_id("levy", id),
            ObjectionTarget::Selection(id) => sheet.write_id("survey", id),
        }
        sheet.write_enum("channel", self.channel);
        sheet.write_day("received_on", self.received_on);
        sheet.write_text_digest("text", &self.text);
        if let Some(audio) = self.audio {
            sheet.write_text_digest("audio", &audio.to_string());
        }
        sheet.write_optional_day("due_on", self.due_on);
        write_rule_audit_field(sheet, "answer_rule", self.answer_rule.as_ref());
        sheet.write_enum("state", self.state);
        sheet.write_optional_enum("outcome", self.outcome);
        sheet.write_optional_text_digest("answer", self.answer.as_deref());
        sheet.write_optional_day("answered_on", self.answered_on);
        sheet.write_timestamp("recorded_at", self.recorded_at);
        if let Some(office) = self.decided_by {
            sheet.write_enum("decided_by", office);
        }
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["answer"])
    }
}

impl Public for Objection {
    fn public(&self) -> Option<SearchListing> {
        let part = match self.against {
            ObjectionTarget::Posting(id) => SearchListing::new_part_of_parent(id),
            ObjectionTarget::FinalAccount(id) => SearchListing::new_part_of_parent(id),
            ObjectionTarget::Levy(_) => SearchListing::new_part_of_parent(self.matter?),
            ObjectionTarget::Selection(id) => SearchListing::new_part_of_parent(id),
        };
        Some(part.with_searchable_texts([self.answer.as_ref()?]))
    }
}

#[cfg(test)]
mod tests {
    use super::super::posting;
    use super::super::trial::{self, demo_rules_on, fixed_now, national_rules_on, parse_day, test_id};
    use super::*;
    use crate::refusal::{RefusalMessageValue, Refuse};
    use crate::states;
    use crate::token::StrEnum;

    fn posted() -> PublicNotice {
        let on = "2026-04-13";
        let hung =
            posting::PublicNoticeInput { text: "决议".into(), hangs_at: "祠堂".into(), posted_on: parse_day(on) };
        posting::post_resolution_notice(
            &trial::sample_resolution(),
            hung,
            &demo_rules_on(on),
            parse_day(on),
            test_id(90),
            fixed_now(),
        )
        .unwrap()
    }

    fn objected(on: Day) -> ObjectionInput {
        ObjectionInput {
            audio: None,
            resident: None,
            channel: ObjectionChannel::Paper,
            received_on: on,
            text: "水往我家后墙排".into(),
        }
    }

    fn came(on: &str, today: &str) -> Result<Objection, ObjectionRefusal> {
        create_objection(
            &posted(),
            objected(parse_day(on)),
            &demo_rules_on(on),
            parse_day(today),
            test_id(100),
            fixed_now(),
        )
    }

    #[test]
    fn an_objection_is_taken_to_the_end_of_the_last_day_and_not_after() {
        for after in -3..=30 {
            let on = parse_day("2026-04-13").plus_days(after);
            let taken =
                create_objection(&posted(), objected(on), &demo_rules_on("2026-04-13"), on, test_id(100), fixed_now());
            assert_eq!(taken.is_ok(), (0..=15).contains(&after), "{on}");
        }
        let refusal = came("2026-04-29", "2026-04-29").unwrap_err();
        assert_eq!(
            refusal.values(),
            [
                ("until", RefusalMessageValue::Day(parse_day("2026-04-28"))),
                ("received", RefusalMessageValue::Day(parse_day("2026-04-29")))
            ]
        );
        assert_eq!(
            came("2026-04-12", "2026-04-13"),
            Err(ObjectionRefusal::TooEarly { posted_on: parse_day("2026-04-13") })
        );
    }

    #[test]
    fn a_paper_that_came_in_time_counts_when_it_is_entered_later() {
        assert!(came("2026-04-28", "2026-05-20").is_ok());
        assert_eq!(came("2026-04-28", "2026-04-27"), Err(ObjectionRefusal::DayToCome));
    }

    #[test]
    fn the_last_day_for_an_answer_moves_past_days_off() {
        assert_eq!(came("2026-04-15", "2026-04-15").unwrap().due_on, Some(parse_day("2026-04-20")));
        // 27 April + 5 = 2 May, in the Labour Day holiday; people work again on Wednesday the 6th.
        assert_eq!(came("2026-04-27", "2026-04-27").unwrap().due_on, Some(parse_day("2026-05-06")));
        let national = create_objection(
            &posted(),
            objected(parse_day("2026-04-15")),
            &national_rules_on("2026-04-15"),
            parse_day("2026-04-15"),
            test_id(100),
            fixed_now(),
        );
        assert_eq!(national.unwrap().due_on, None);
    }

    #[test]
    fn nobody_is_kept_from_objecting_because_the_days_off_of_a_year_are_not_known() {
        let on = parse_day("2027-12-28");
        let posting =
            PublicNotice { posted_on: on, until: on.plus_days(15), objections_until: on.plus_days(15), ..posted() };
        let taken =
            create_objection(&posting, objected(on), &demo_rules_on("2027-12-28"), on, test_id(100), fixed_now())
                .unwrap();
        assert_eq!(taken.due_on, Some(parse_day("2028-01-03")), "2 January is a Sunday");
    }

    #[test]
    fn the_committees_side_is_overdue_from_the_day_after() {
        let objection = came("2026-04-15", "2026-04-15").unwrap();
        assert!(!objection.is_overdue(parse_day("2026-04-20")));
        assert!(objection.is_overdue(parse_day("2026-04-21")));
        let late = answer_objection(
            &objection,
            "加暗沟".into(),
            ObjectionOutcome::Changed,
            parse_day("2026-04-22"),
            parse_day("2026-04-22"),
        )
        .unwrap();
        assert!(late.was_answered_late() && !late.is_overdue(parse_day("2026-04-30")));
        assert_eq!(late.days_taken_to_answer(), Some(7));
        let in_time = answer_objection(
            &objection,
            "加暗沟".into(),
            ObjectionOutcome::Changed,
            parse_day("2026-04-19"),
            parse_day("2026-04-22"),
        )
        .unwrap();
        assert!(!in_time.was_answered_late());
    }

    #[test]
    fn an_objection_is_answered_once_and_not_before_it_came() {
        let objection = came("2026-04-15", "2026-04-15").unwrap();
        let give = |objection: &Objection, on: &str| {
            answer_objection(
                objection,
                "加暗沟".into(),
                ObjectionOutcome::Stays,
                parse_day(on),
                parse_day("2026-04-19"),
            )
        };
        let answered = give(&objection, "2026-04-19").unwrap();
        assert_eq!(give(&answered, "2026-04-19"), Err(ObjectionRefusal::Answered));
        assert_eq!(
            give(&objection, "2026-04-14"),
            Err(ObjectionRefusal::BeforeReceived { received_on: parse_day("2026-04-15") })
        );
        assert_eq!(give(&objection, "2026-04-20"), Err(ObjectionRefusal::DayToCome));
    }

    #[test]
    fn no_meeting_votes_on_whether_a_number_is_right() {
        let hanging =
            ObjectionWindow { what: ObjectionTarget::FinalAccount(test_id(5)), ..ObjectionWindow::from(&posted()) };
        let on = parse_day("2026-04-15");
        let objection =
            create_objection(hanging, objected(on), &demo_rules_on("2026-04-15"), on, test_id(100), fixed_now())
                .unwrap();
        assert_eq!(
            (objection.against, objection.due_on),
            (ObjectionTarget::FinalAccount(test_id(5)), Some(parse_day("2026-04-20")))
        );
        let give = |outcome| answer_objection(&objection, "票3少算了".into(), outcome, on, on);
        assert_eq!(give(ObjectionOutcome::ToMeeting), Err(ObjectionRefusal::NoOutcome));
        assert!(give(ObjectionOutcome::Changed).is_ok() && give(ObjectionOutcome::Stays).is_ok());
    }

    #[test]
    fn who_objected_stands_in_no_record() {
        let objection = Objection { resident: Some(test_id(7)), ..came("2026-04-15", "2026-04-15").unwrap() };
        let mut salts = |_: &'static str| Some([7u8; 16]);
        let mut sheet = AuditFieldWriter::new(&mut salts);
        objection.facts(&mut sheet);
        assert!(!sheet.finish().canonical_json().contains("00000007"));
    }

    #[test]
    fn the_diagram_draws_what_an_objection_can_do() {
        let first = came("2026-04-15", "2026-04-15").unwrap();
        let on = parse_day("2026-04-16");
        let at = |state| Objection { state, ..first.clone() };
        let steps = states::collect_transitions(
            ObjectionState::ALL,
            &[&|s| answer_objection(&at(s), "改".into(), ObjectionOutcome::Changed, on, on).map(|one| one.state)],
        );
        let page = include_str!("../../../../docs/reference/postings.md");
        states::assert_matches_diagram(page, "objection", ObjectionState::ALL, &[first.state], steps);
    }
}
