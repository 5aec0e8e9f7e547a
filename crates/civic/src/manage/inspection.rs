//! Inspection notes: a visitor's report that a facility is in order or broken.
//!
//! Anybody can report through the QR code on the facility's sign, with or without a name. Only the staff who handle the
//! report see who made it; the answer is public. The facility's maintainers must answer by a deadline. States and
//! omissions: `docs/reference/upkeep.md`.

use super::facility::{Facility, FacilityRefusal};
use crate::decide::convocation::write_rule_audit_field;
use crate::id::{AccountId, FacilityId, FileId, InspectionId, MatterId, PlaceId, ResidentId};
use crate::intake::referral::{self, ReferralStep};
use crate::lifecycle::code::ReceiptCode;
use crate::persons::{HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::point::GeoPoint;
use crate::public::{Public, SearchListing};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::TextFieldError;
use crate::rules::{RuleRef, RulesInForce};
use crate::steps::Steps;
use crate::time::{Day, Timestamp};
use crate::wait::{PendingTask, PendingTaskKind, PendingTaskParent, Waits};
use crate::{refusals, str_enum, text};
use uuid::Uuid;

/// Maximum length of the report text and of the answer, in characters.
pub const REPORT_TEXT_CHARS_MAX: usize = 500;

str_enum! {
    /// The result of an inspection.
    pub enum InspectionFinding = "finding" {
        /// The facility is in order.
        Well = "well",
        /// Something is broken.
        Defect = "defect",
    }
    pub enum InspectionState = "inspection-state" {
        /// The facility was in order; no action is needed.
        Noted = "noted",
        /// A defect that has not been answered yet.
        Open = "open",
        /// Answered with how and when the defect will be repaired.
        Answered = "answered",
        /// The defect was repaired.
        Mended = "mended",
        /// Checked and dismissed with a reason: nothing is broken, or somebody else is responsible.
        Dismissed = "dismissed",
    }
}

/// A report that a facility is in order or broken.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Inspection {
    pub id: InspectionId,
    pub facility: FacilityId,
    /// The matter from which the facility resulted, if any.
    pub matter: Option<MatterId>,
    /// The facility's place.
    pub place: PlaceId,
    /// The code with which the reporter looks up the answer.
    pub code: ReceiptCode,
    pub finding: InspectionFinding,
    /// The reporter's own description.
    pub words: Option<String>,
    pub photo: Option<FileId>,
    /// The reporter's voice note, visible only to the staff who handle the report.
    pub audio: Option<FileId>,
    /// The defect's map location, visible only to the staff who handle the report.
    pub point: Option<GeoPoint>,
    /// The reporter, if known.
    pub resident: Option<ResidentId>,
    /// The helper who entered the report.
    pub helper: Option<AccountId>,
    pub noted_on: Day,
    /// The deadline for an answer, or the promised repair day.
    pub due_on: Option<Day>,
    /// The rule that set the deadline.
    pub due_rule: Option<RuleRef>,
    pub state: InspectionState,
    /// The public answer.
    pub answer: Option<String>,
    /// The day of the first answer.
    pub answered_on: Option<Day>,
    /// The day on which the defect was mended or dismissed.
    pub settled_on: Option<Day>,
    pub recorded_at: Timestamp,
    pub version: i64,
}

impl HasPersonalData for Inspection {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::new(
                PersonalDataKind::Inspection,
                "inspection.resident_id",
                RetentionPeriod::Request,
                "to show a report to its author",
            ),
            PersonalDataColumns::for_staff_accounts("inspection.helper_id", "which helper entered a report"),
        ]
    }
}

refusals! {
    /// Why an operation on an inspection note is refused.
    pub enum InspectionRefusal {
        /// A defect report has no text, voice note or photo.
        NothingSaid => Invalid("refusal-inspection-nothing-said").field("words"),
        /// The note's state does not allow the operation.
        State { state: InspectionState } => Conflict("refusal-inspection-state").values(state),
        /// The day is in the future.
        DayToCome => Invalid("refusal-inspection-day-to-come").field("day"),
        /// The day is before the report.
        TooEarly { day: Day } => Invalid("refusal-inspection-too-early").field("day").values(day),
        /// The promised repair day is in the past.
        PromisePast => Invalid("refusal-inspection-promise-past").field("promised"),
    } wraps {
        /// A text field failed validation.
        Text(TextFieldError),
        /// The facility's state does not allow the operation.
        Facility(FacilityRefusal),
    }
}

crate::steps! {
    InspectionStep for Inspection(note) -> InspectionRefusal;
    Answer(KeepFacility) | Settle(KeepFacility) | Refer(KeepFacility): if !note.is_open() => State { state: note.state };
    // A danger's clock measures the time until the first answer.
    MarkDanger(KeepFacility): if note.state != InspectionState::Open => State { state: note.state };
}

/// Form input for an inspection note.
#[derive(Clone, Copy, Debug)]
pub struct InspectionForm<'a> {
    pub finding: InspectionFinding,
    pub words: &'a str,
    pub photo: Option<FileId>,
    /// The reporter's voice note, visible only to the staff who handle the report.
    pub audio: Option<FileId>,
    /// The defect's map location, visible only to the staff who handle the report.
    pub point: Option<GeoPoint>,
    pub resident: Option<ResidentId>,
    /// The helper who enters the report.
    pub helper: Option<AccountId>,
}

/// Creates an inspection note, and returns it with the updated facility. A defect gets the same answer deadline as a
/// need, if the county has such a rule.
pub fn create_inspection(
    facility: &Facility,
    form: &InspectionForm<'_>,
    rules: &RulesInForce<'_>,
    (id, code, today, now): (InspectionId, ReceiptCode, Day, Timestamp),
) -> Result<(Inspection, Facility), InspectionRefusal> {
    let words = text::parse_optional_multiline_text(form.words, REPORT_TEXT_CHARS_MAX)
        .map_err(TextFieldError::for_field("words"))?;
    let defect = form.finding == InspectionFinding::Defect;
    if defect && words.is_none() && form.photo.is_none() && form.audio.is_none() {
        return Err(InspectionRefusal::NothingSaid);
    }
    let after = facility.mark_faulty()?;
    let (due_on, due_rule) = match rules.need_reply_period() {
        Some(reply) if defect => (Some(rules.period_end(today, reply.value)), Some(reply.rule)),
        _ => (None, None),
    };
    let one = Inspection {
        id,
        facility: facility.id,
        matter: facility.matter,
        place: facility.place,
        code,
        finding: form.finding,
        words,
        photo: form.photo,
        audio: form.audio,
        point: form.point,
        resident: form.resident,
        helper: form.helper,
        noted_on: today,
        due_on,
        due_rule,
        state: if defect { InspectionState::Open } else { InspectionState::Noted },
        answer: None,
        answered_on: None,
        settled_on: None,
        recorded_at: now,
        version: 1,
    };
    Ok((one, if defect { after } else { facility.clone() }))
}

impl Inspection {
    /// Whether the note is a defect that is neither mended nor dismissed.
    pub fn is_open(&self) -> bool {
        matches!(self.state, InspectionState::Open | InspectionState::Answered)
    }

    /// Records how and by which day the defect will be mended. A second answer replaces the first, which stays in the
    /// audit log.
    pub fn record_answer(&self, answer: &str, promised: Option<Day>, today: Day) -> Result<Self, InspectionRefusal> {
        self.check_step(InspectionStep::Answer)?;
        let answer =
            text::parse_multiline_text(answer, REPORT_TEXT_CHARS_MAX).map_err(TextFieldError::for_field("answer"))?;
        if promised.is_some_and(|day| day < today) {
            return Err(InspectionRefusal::PromisePast);
        }
        Ok(Self {
            state: InspectionState::Answered,
            answer: Some(answer),
            answered_on: self.answered_on.or(Some(today)),
            due_on: promised,
            due_rule: None,
            ..self.clone()
        })
    }

    /// Nobody is coming for `work` after all, so a report that was answered with it waits for a new answer. Its day stays.
    pub fn withdraw_answer(&self, work: &str) -> Option<Self> {
        let names_work = self.answer.as_ref().is_some_and(|answer| answer.contains(work));
        let reopened = Self { state: InspectionState::Open, answer: None, answered_on: None, ..self.clone() };

        (self.state == InspectionState::Answered && names_work).then_some(reopened)
    }

    /// Records that the defect was mended on the day `on`.
    pub fn mark_repaired(&self, answer: &str, on: Day, today: Day) -> Result<Self, InspectionRefusal> {
        self.close_with_state(InspectionState::Mended, answer, on, today)
    }

    /// Dismisses the report with a reason: there is nothing to mend here.
    pub fn dismiss(&self, reason: &str, today: Day) -> Result<Self, InspectionRefusal> {
        self.close_with_state(InspectionState::Dismissed, reason, today, today)
    }

    fn close_with_state(
        &self,
        state: InspectionState,
        answer: &str,
        on: Day,
        today: Day,
    ) -> Result<Self, InspectionRefusal> {
        self.check_step(InspectionStep::Settle)?;
        let answer =
            text::parse_multiline_text(answer, REPORT_TEXT_CHARS_MAX).map_err(TextFieldError::for_field("answer"))?;
        if on > today {
            return Err(InspectionRefusal::DayToCome);
        }
        if on < self.noted_on {
            return Err(InspectionRefusal::TooEarly { day: self.noted_on });
        }
        Ok(Self {
            state,
            answer: Some(answer),
            answered_on: self.answered_on.or(Some(today)),
            settled_on: Some(on),
            due_on: None,
            due_rule: None,
            ..self.clone()
        })
    }

    /// Whether the report's deadline has passed, in which case pages show a warning against the facility's maintainers.
    pub fn is_overdue(&self, today: Day) -> bool {
        self.is_open() && self.due_on.is_some_and(|due| due < today)
    }

    /// Removes the reporter, the helper and the report's private content.
    pub fn erase_personal_data(&self) -> Self {
        // List every field instead of using `..`, so that a new field does not compile until it is explicitly erased
        // or kept.
        let kept = self.clone();
        Self {
            words: None,
            photo: None,
            audio: None,
            point: None,
            resident: None,
            helper: None,
            id: kept.id,
            facility: kept.facility,
            matter: kept.matter,
            place: kept.place,
            code: kept.code,
            finding: kept.finding,
            noted_on: kept.noted_on,
            due_on: kept.due_on,
            due_rule: kept.due_rule,
            state: kept.state,
            answer: kept.answer,
            answered_on: kept.answered_on,
            settled_on: kept.settled_on,
            recorded_at: kept.recorded_at,
            version: kept.version,
        }
    }
}

impl Waits for Inspection {
    type Known = (PendingTaskParent, Option<ReferralStep>);
    fn waits(&self, (facility, last): &Self::Known) -> Vec<PendingTask> {
        let duties = PendingTask::new_staff_task(PendingTaskKind::FaultMend, self.place)
            .with_matter(self.matter)
            .with_title(&facility.title)
            .with_detail(&self.answer)
            .with_due_day(self.due_on)
            .with_pending_since_day(self.noted_on)
            .into_vec_if(self.allows(InspectionStep::Settle));
        referral::assign_pending_tasks_to_office(duties, last.as_ref())
    }
}

impl Auditable for Inspection {
    const NOUN: EntityKind = EntityKind::Inspection;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.matter.into_iter().collect()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        // The reporter never appears in the audit log, not even as an id.
        sheet.write_id("facility", self.facility);
        sheet.write_id("place", self.place);
        sheet.write_text_digest("code", &self.code.to_digit_string());
        sheet.write_enum("finding", self.finding);
        sheet.write_optional_text_digest("words", self.words.as_deref());
        sheet.write_optional_id("photo", self.photo);
        if let Some(audio) = self.audio {
            sheet.write_text_digest("audio", &audio.to_string());
        }
        if let Some(point) = self.point {
            sheet.write_text_digest("point", &point.to_string());
        }
        sheet.write_day("noted_on", self.noted_on);
        sheet.write_optional_day("due_on", self.due_on);
        write_rule_audit_field(sheet, "due_rule", self.due_rule.as_ref());
        sheet.write_enum("state", self.state);
        sheet.write_optional_text_digest("answer", self.answer.as_deref());
        sheet.write_optional_day("answered_on", self.answered_on);
        sheet.write_optional_day("settled_on", self.settled_on);
        sheet.write_timestamp("recorded_at", self.recorded_at);
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["answer"])
    }
}

impl Public for Inspection {
    fn public(&self) -> Option<SearchListing> {
        Some(SearchListing::new_part_of_parent(self.facility).with_searchable_texts([self.answer.as_ref()?]))
    }
}

#[cfg(test)]
pub(super) mod tests {
    use super::super::facility::FacilityState;
    use super::super::facility::tests::old;
    use super::*;
    use crate::decide::trial::{demo_rules_on, fixed_now, national_rules_on, parse_day, test_id};
    use crate::states;
    use crate::token::StrEnum;

    const TODAY: &str = "2026-07-06";
    fn form(finding: InspectionFinding, words: &'static str) -> InspectionForm<'static> {
        InspectionForm { finding, words, photo: None, audio: None, point: None, resident: None, helper: None }
    }
    fn with() -> (InspectionId, ReceiptCode, Day, Timestamp) {
        (test_id(120), ReceiptCode::parse("000000000000").unwrap_or_else(|_| code()), parse_day(TODAY), fixed_now())
    }
    fn code() -> ReceiptCode {
        struct Zero;
        impl crate::id::Entropy for Zero {
            fn fill(&mut self, bytes: &mut [u8]) {
                bytes.fill(1);
            }
        }
        ReceiptCode::generate(&mut Zero)
    }
    pub(crate) fn defect() -> Inspection {
        create_inspection(&old(), &form(InspectionFinding::Defect, "边沟盖板断了一块"), &demo_rules_on(TODAY), with())
            .unwrap()
            .0
    }
    fn at(state: InspectionState) -> Inspection {
        Inspection { state, ..defect() }
    }

    #[test]
    fn a_defect_makes_the_facility_faulty_and_is_owed_an_answer_by_the_countys_rule() {
        let (one, after) =
            create_inspection(&old(), &form(InspectionFinding::Defect, "边沟盖板断了"), &demo_rules_on(TODAY), with())
                .unwrap();
        assert_eq!((one.state, after.state), (InspectionState::Open, FacilityState::Faulty));
        assert!(one.due_on.is_some() && one.due_rule.is_some());
        assert!(!one.is_overdue(one.due_on.unwrap()) && one.is_overdue(one.due_on.unwrap().plus_days(1)));
        // National law knows no such day.
        let (bare, _) =
            create_inspection(&old(), &form(InspectionFinding::Defect, "断了"), &national_rules_on(TODAY), with())
                .unwrap();
        assert_eq!((bare.due_on, bare.due_rule), (None, None));
        let said = create_inspection(&old(), &form(InspectionFinding::Defect, " "), &demo_rules_on(TODAY), with())
            .unwrap_err();
        assert_eq!(said, InspectionRefusal::NothingSaid);
        let photo = InspectionForm { photo: Some(test_id(5)), ..form(InspectionFinding::Defect, "") };
        assert!(create_inspection(&old(), &photo, &demo_rules_on(TODAY), with()).is_ok());
    }

    #[test]
    fn all_is_well_changes_nothing_and_asks_for_no_words() {
        let (one, after) =
            create_inspection(&old(), &form(InspectionFinding::Well, ""), &demo_rules_on(TODAY), with()).unwrap();
        assert_eq!((one.state, one.due_on, after), (InspectionState::Noted, None, old()));
        assert!(one.record_answer("好", None, parse_day(TODAY)).is_err());
    }

    #[test]
    fn what_is_gone_is_not_reported_as_broken() {
        let gone = old().mark_removed("并入新路").unwrap();
        assert!(
            create_inspection(&gone, &form(InspectionFinding::Defect, "断了"), &demo_rules_on(TODAY), with()).is_err()
        );
    }

    #[test]
    fn an_answer_promises_a_day_and_mending_has_its_own() {
        let one = defect();
        let refused = one.record_answer("换盖板", Some(parse_day("2026-07-05")), parse_day(TODAY)).unwrap_err();
        assert_eq!(refused, InspectionRefusal::PromisePast);
        let said = one.record_answer("换盖板", Some(parse_day("2026-07-20")), parse_day(TODAY)).unwrap();
        assert_eq!((said.due_on, said.due_rule.clone()), (Some(parse_day("2026-07-20")), None));
        assert!(!said.is_overdue(parse_day("2026-07-20")) && said.is_overdue(parse_day("2026-07-21")));
        let early = said.mark_repaired("换好了", parse_day("2026-07-05"), parse_day("2026-07-21")).unwrap_err();
        assert_eq!(early, InspectionRefusal::TooEarly { day: parse_day(TODAY) });
        assert_eq!(
            said.mark_repaired("换好了", parse_day("2026-07-22"), parse_day("2026-07-21")),
            Err(InspectionRefusal::DayToCome)
        );
        let done = said.mark_repaired("换好了", parse_day("2026-07-19"), parse_day("2026-07-21")).unwrap();
        assert_eq!((done.answered_on, done.settled_on), (Some(parse_day(TODAY)), Some(parse_day("2026-07-19"))));
        assert!(!done.is_open() && !done.is_overdue(parse_day("2027-01-01")));
    }

    #[test]
    fn the_record_does_not_say_who_it_was() {
        let named = Inspection { resident: Some(test_id(7)), helper: Some(test_id(8)), ..defect() };
        let facts = |one: &Inspection| {
            crate::record::AuditEntry::recompute_audit_fields(one, &|_| Some([0; 16])).canonical_json()
        };
        assert_eq!(facts(&named), facts(&defect()));
        assert_eq!((named.erase_personal_data().resident, named.erase_personal_data().words), (None, None));
    }

    #[test]
    fn the_diagram_draws_what_a_note_can_do() {
        let on = parse_day(TODAY);
        let one = |result: Result<Inspection, InspectionRefusal>| result.map(|one| one.state).map_err(|_| ());
        let steps = states::collect_transitions(
            InspectionState::ALL,
            &[
                &|s| one(at(s).record_answer("换盖板", None, on)),
                &|s| one(at(s).mark_repaired("换好了", on, on)),
                &|s| one(at(s).dismiss("看过了，没有断", on)),
            ],
        );
        let page = include_str!("../../../../docs/reference/upkeep.md");
        let begins = [InspectionState::Noted, InspectionState::Open];
        states::assert_matches_diagram(page, "inspection", InspectionState::ALL, &begins, steps);
    }
}
