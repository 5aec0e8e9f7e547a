//! Upkeep conventions: what the users of a facility agreed to do for it, how often and with what money.
//!
//! A convention is an agreement and punishes nobody. Text that threatens fines, loss of welfare or shaming is refused,
//! citing the phrase and the law (see `moderation`). A convention in force never changes: a correction replaces it with
//! a new one and gives a reason. Both stay readable.
//!
//! States and omissions: `docs/reference/upkeep.md`.

use super::facility::Facility;
use crate::decide::meeting::{Meeting, MeetingKind, MeetingState};
use crate::id::{ConventionId, FacilityId, MatterId, MeetingId, PlaceId};
use crate::manage::facility::FacilityStep;
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::refusals;
use crate::rules::DecisionBody;
use crate::steps::Steps;
use crate::str_enum;
use crate::text;
use crate::time::{Day, Timestamp};
use crate::wait::{
    PendingTask, PendingTaskKind, PendingTaskParent, PendingTaskVisibility, UPCOMING_WINDOW_DAYS, Waits,
};
use uuid::Uuid;

/// Maximum length of a single-line field, in characters.
pub const AGREEMENT_LINE_CHARS_MAX: usize = 120;
/// Maximum length of a multi-line field, in characters.
pub const AGREEMENT_TEXT_CHARS_MAX: usize = 1_000;

str_enum! {
    pub enum UpkeepAgreementState = "convention-state" {
        /// Being written; visible to the committee only.
        Draft = "draft",
        /// Agreed and in force.
        InForce = "in_force",
        /// Ended, or replaced by another convention.
        Ended = "ended",
    }
}

/// The content of a facility's upkeep agreement (convention).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UpkeepAgreementTerms {
    /// The parties to the agreement.
    pub parties: String,
    /// The area that the convention covers.
    pub area: String,
    /// The upkeep tasks.
    pub what: String,
    pub how_often: String,
    /// How the upkeep is funded.
    pub money: String,
    /// How disputes are settled.
    pub trouble: String,
    pub from: Day,
    /// The last day; `None` if open-ended.
    pub until: Option<Day>,
    /// Whether the agreement is part of the village's official bylaws (village rules).
    pub village_rules: bool,
    /// The number under which the village rules were filed with the township.
    pub filing: Option<String>,
    /// The meeting that adopted the convention.
    pub meeting: Option<MeetingId>,
    /// The people who agreed, if no meeting adopted the convention.
    pub agreed_by: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UpkeepAgreement {
    pub id: ConventionId,
    pub facility: FacilityId,
    /// The matter from which the facility resulted, if any.
    pub matter: Option<MatterId>,
    /// The facility's place.
    pub place: PlaceId,
    pub terms: UpkeepAgreementTerms,
    /// The convention that this one replaces.
    pub replaces: Option<ConventionId>,
    /// Why this agreement replaces the earlier one.
    pub reason: Option<String>,
    pub state: UpkeepAgreementState,
    /// The day on which the convention came into force.
    pub in_force_on: Option<Day>,
    pub ended_on: Option<Day>,
    pub ended_because: Option<String>,
    pub created_at: Timestamp,
    pub version: i64,
}

refusals! {
    /// Why an operation on a convention is refused.
    pub enum UpkeepAgreementRefusal {
        /// The first day is missing.
        DayMissing => Invalid("field-day-empty").field("from"),
        /// The last day is before the first.
        Ends { from: Day } => Invalid("refusal-convention-ends").field("until").values(from),
        /// The terms name neither a meeting nor the people who agreed.
        NobodyAgreed => Conflict("refusal-convention-nobody-agreed").field("meeting"),
        /// The meeting is not closed, or does not deal with the facility's matter.
        Meeting => Invalid("refusal-convention-meeting").field("meeting"),
        /// The agreement is part of the village rules, which only the villagers' assembly may adopt.
        RulesAssembly => Conflict("refusal-convention-rules-assembly").field("meeting"),
        /// The agreement is part of the village rules, but the number under which they were filed with the township is
        /// missing.
        RulesFiling => Conflict("refusal-convention-rules-filing").field("filing"),
        /// The convention's state does not allow the operation.
        State { state: UpkeepAgreementState } => Conflict("refusal-convention-state").values(state),
        /// The convention to be replaced is not in force.
        Replaced => Conflict("refusal-convention-replaced"),
        /// The facility already has an agreement in force; a new one must be entered as its replacement.
        Another => Conflict("refusal-convention-another"),
        /// The facility was removed.
        Gone => Conflict("refusal-convention-gone"),
    } wraps {
        /// A text field failed validation.
        Text(TextFieldError),
    }
}

crate::steps! {
    ConventionStep for UpkeepAgreement(agreement) -> UpkeepAgreementRefusal;
    Edit(KeepFacility) | Adopt(KeepFacility):
        if agreement.state != UpkeepAgreementState::Draft => State { state: agreement.state };
    Replace(KeepFacility) | End(KeepFacility):
        if agreement.state != UpkeepAgreementState::InForce => State { state: agreement.state };
}

/// Form input for a convention.
#[derive(Clone, Copy, Debug)]
pub struct UpkeepAgreementForm<'a> {
    /// The parties to the agreement.
    pub parties: &'a str,
    /// The area that the convention covers.
    pub area: &'a str,
    /// The upkeep tasks.
    pub what: &'a str,
    pub how_often: &'a str,
    /// How the upkeep is funded.
    pub money: &'a str,
    /// How disputes are settled.
    pub trouble: &'a str,
    pub from: Option<Day>,
    pub until: Option<Day>,
    /// Whether the convention is part of the village rules.
    pub village_rules: bool,
    /// The filing number of the village rules.
    pub filing: &'a str,
    /// The meeting that adopted the convention, if any.
    pub meeting: Option<&'a Meeting>,
    /// The people who agreed, if no meeting adopted the convention.
    pub agreed_by: &'a str,
}

/// Validates the form. `matter` is the facility's matter; only its meetings can adopt the convention.
pub fn parse_upkeep_agreement_terms(
    form: &UpkeepAgreementForm<'_>,
    matter: Option<MatterId>,
) -> Result<UpkeepAgreementTerms, Vec<UpkeepAgreementRefusal>> {
    let mut faults = ValidationErrors::<UpkeepAgreementRefusal>::default();
    let mut taken = |field: &'static str, text: Result<String, text::TextError>| -> Option<String> {
        faults.take_value_or_add_error(text.map_err(TextFieldError::for_field(field)))
    };
    let parties = taken("parties", text::parse_multiline_text(form.parties, AGREEMENT_TEXT_CHARS_MAX));
    let area = taken("area", text::parse_line(form.area, AGREEMENT_LINE_CHARS_MAX));
    let what = taken("what", text::parse_multiline_text(form.what, AGREEMENT_TEXT_CHARS_MAX));
    let how_often = taken("how_often", text::parse_line(form.how_often, AGREEMENT_LINE_CHARS_MAX));
    let money = taken("money", text::parse_multiline_text(form.money, AGREEMENT_TEXT_CHARS_MAX));
    let trouble = taken("trouble", text::parse_multiline_text(form.trouble, AGREEMENT_TEXT_CHARS_MAX));
    let filing = faults.take_value_or_add_error(
        text::parse_optional_reference(form.filing, AGREEMENT_LINE_CHARS_MAX)
            .map_err(TextFieldError::for_field("filing")),
    );
    let agreed_by = faults.take_value_or_add_error(
        text::parse_optional_line(form.agreed_by, AGREEMENT_LINE_CHARS_MAX)
            .map_err(TextFieldError::for_field("agreed_by")),
    );
    if let (Some(from), Some(until)) = (form.from, form.until)
        && until < from
    {
        faults.add(UpkeepAgreementRefusal::Ends { from });
    }
    if form.from.is_none() {
        faults.add(UpkeepAgreementRefusal::DayMissing);
    }
    let held = |meeting: &Meeting| {
        meeting.state == MeetingState::Closed && matter.is_some_and(|matter| meeting.matters.contains(&matter))
    };
    if form.meeting.is_some_and(|meeting| !held(meeting)) {
        faults.add(UpkeepAgreementRefusal::Meeting);
    }
    let terms = (|| {
        Some(UpkeepAgreementTerms {
            parties: parties?,
            area: area?,
            what: what?,
            how_often: how_often?,
            money: money?,
            trouble: trouble?,
            from: form.from?,
            until: form.until,
            village_rules: form.village_rules,
            filing: filing?,
            meeting: form.meeting.map(|meeting| meeting.id),
            agreed_by: agreed_by?,
        })
    })();
    faults.into_result(terms)
}

/// Creates a draft for a facility. `before` is the convention in force that the draft will replace, with the reason.
pub fn create_draft_agreement(
    facility: &Facility,
    terms: UpkeepAgreementTerms,
    before: Option<(&UpkeepAgreement, &str)>,
    (id, now): (ConventionId, Timestamp),
) -> Result<UpkeepAgreement, UpkeepAgreementRefusal> {
    if !facility.allows(FacilityStep::Arrange) {
        return Err(UpkeepAgreementRefusal::Gone);
    }
    let (replaces, reason) = match before {
        None => (None, None),
        Some((before, reason)) => {
            if !before.allows(ConventionStep::Replace) || before.facility != facility.id {
                return Err(UpkeepAgreementRefusal::Replaced);
            }
            (
                Some(before.id),
                Some(
                    text::parse_multiline_text(reason, AGREEMENT_TEXT_CHARS_MAX)
                        .map_err(TextFieldError::for_field("reason"))?,
                ),
            )
        }
    };
    Ok(UpkeepAgreement {
        id,
        facility: facility.id,
        matter: facility.matter,
        place: facility.place,
        terms,
        replaces,
        reason,
        state: UpkeepAgreementState::Draft,
        in_force_on: None,
        ended_on: None,
        ended_because: None,
        created_at: now,
        version: 1,
    })
}

impl UpkeepAgreement {
    /// Replaces the terms of a draft.
    pub fn edit_terms(&self, terms: UpkeepAgreementTerms) -> Result<Self, UpkeepAgreementRefusal> {
        self.check_step(ConventionStep::Edit)?;
        Ok(Self { terms, ..self.clone() })
    }

    /// Puts a draft in force. `meeting` is the meeting named in the terms, and `standing` lists the facility's
    /// conventions. A correction replaces the one in force today, if any; the caller ends that with `mark_replaced`.
    pub fn put_in_force(
        &self,
        meeting: Option<&Meeting>,
        standing: &[UpkeepAgreement],
        today: Day,
    ) -> Result<Self, Vec<UpkeepAgreementRefusal>> {
        let mut faults = ValidationErrors::<UpkeepAgreementRefusal>::default();
        faults.take_value_or_add_error(self.check_step(ConventionStep::Adopt));
        if self.terms.meeting.is_none() && self.terms.agreed_by.is_none() {
            faults.add(UpkeepAgreementRefusal::NobodyAgreed);
        }
        if self.terms.village_rules {
            // Village rules are made by the villagers' assembly and filed with the township (Organic Law of Villagers' Committees art. 31).
            let assembly = |one: &Meeting| match one.sort {
                MeetingKind::Formal { body, .. } => {
                    matches!(body, DecisionBody::VillagersAssembly | DecisionBody::ResidentsAssembly)
                }
                MeetingKind::Talk { .. } => false,
            };
            if !meeting.is_some_and(assembly) {
                faults.add(UpkeepAgreementRefusal::RulesAssembly);
            }
            if self.terms.filing.is_none() {
                faults.add(UpkeepAgreementRefusal::RulesFiling);
            }
        }

        let in_force = standing.iter().find(|other| other.state == UpkeepAgreementState::InForce).map(|other| other.id);
        if in_force.is_some() && self.replaces.is_none() {
            faults.add(UpkeepAgreementRefusal::Another);
        }
        faults.into_result(Some(Self {
            state: UpkeepAgreementState::InForce,
            in_force_on: Some(today),
            replaces: in_force.or(self.replaces),
            ..self.clone()
        }))
    }

    /// Ends the convention because `by` replaces it.
    pub fn mark_replaced(&self, by: &UpkeepAgreement, today: Day) -> Result<Self, UpkeepAgreementRefusal> {
        self.check_step(ConventionStep::Replace)?;
        if by.replaces != Some(self.id) {
            return Err(UpkeepAgreementRefusal::Replaced);
        }
        Ok(Self {
            state: UpkeepAgreementState::Ended,
            ended_on: Some(today),
            ended_because: by.reason.clone(),
            ..self.clone()
        })
    }

    /// Ends the convention with a reason.
    pub fn end(&self, reason: &str, today: Day) -> Result<Self, UpkeepAgreementRefusal> {
        self.check_step(ConventionStep::End)?;
        let reason = text::parse_multiline_text(reason, AGREEMENT_TEXT_CHARS_MAX)
            .map_err(TextFieldError::for_field("reason"))?;
        Ok(Self {
            state: UpkeepAgreementState::Ended,
            ended_on: Some(today),
            ended_because: Some(reason),
            ..self.clone()
        })
    }

    /// Whether the convention is visible to everybody.
    pub fn is_public(&self) -> bool {
        self.state != UpkeepAgreementState::Draft
    }
}

impl Waits for UpkeepAgreement {
    type Known = PendingTaskParent;
    fn waits(&self, facility: &PendingTaskParent) -> Vec<PendingTask> {
        let duty =
            |kind| PendingTask::new_staff_task(kind, self.place).with_matter(self.matter).with_title(&facility.title);
        match self.terms.until {
            _ if self.allows(ConventionStep::Adopt) => duty(PendingTaskKind::ConventionAdopt)
                .with_visibility(PendingTaskVisibility::Committee)
                .into_vec_if(facility.open),
            Some(until) if self.allows(ConventionStep::End) => {
                vec![
                    duty(PendingTaskKind::ConventionEnd)
                        .with_first_shown_day(until.plus_days(-UPCOMING_WINDOW_DAYS))
                        .with_due_day(until)
                        .with_pending_since_day(self.in_force_on),
                ]
            }
            _ => Vec::new(),
        }
    }
}

impl Auditable for UpkeepAgreement {
    const NOUN: EntityKind = EntityKind::Convention;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.matter.into_iter().collect()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        let terms = &self.terms;
        sheet.write_id("facility", self.facility);
        sheet.write_id("place", self.place);
        sheet.write_text_digest("parties", &terms.parties);
        sheet.write_text_digest("area", &terms.area);
        sheet.write_text_digest("what", &terms.what);
        sheet.write_text_digest("how_often", &terms.how_often);
        sheet.write_text_digest("money", &terms.money);
        sheet.write_text_digest("trouble", &terms.trouble);
        sheet.write_day("from", terms.from);
        sheet.write_optional_day("until", terms.until);
        sheet.write_bool("village_rules", terms.village_rules);
        sheet.write_optional_text_digest("filing", terms.filing.as_deref());
        sheet.write_optional_id("meeting", terms.meeting);
        sheet.write_optional_text_digest("agreed_by", terms.agreed_by.as_deref());
        sheet.write_optional_id("replaces", self.replaces);
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
        sheet.write_enum("state", self.state);
        sheet.write_optional_day("in_force_on", self.in_force_on);
        sheet.write_optional_day("ended_on", self.ended_on);
        sheet.write_optional_text_digest("ended_because", self.ended_because.as_deref());
    }
    fn shown(&self) -> DossierTextVisibility {
        match self.state {
            UpkeepAgreementState::Draft => DossierTextVisibility::Draft,
            _ => DossierTextVisibility::Texts(&[
                "parties",
                "area",
                "what",
                "how_often",
                "money",
                "trouble",
                "filing",
                "agreed_by",
                "reason",
                "ended_because",
            ]),
        }
    }
}

impl Public for UpkeepAgreement {
    fn public(&self) -> Option<SearchListing> {
        let UpkeepAgreementTerms { area, what, how_often, money, trouble, .. } = &self.terms;
        let heading = SearchResultHeading::new(SearchListingKind::Convention, self.in_force_on?);
        self.is_public().then(|| {
            heading.into_child_listing(self.facility).with_searchable_texts([area, what, how_often, money, trouble])
        })
    }
}

#[cfg(test)]
mod tests {
    use super::super::facility::tests::old;
    use super::*;
    use crate::decide::trial::{draft_formal_meeting, fixed_now, test_id};
    use crate::lifecycle::matter::tests::day;
    use crate::refusal::Refuse;
    use crate::rules::VoteCountingMode;
    use crate::states;
    use crate::token::StrEnum;

    fn form() -> UpkeepAgreementForm<'static> {
        UpkeepAgreementForm {
            parties: "西巷12户",
            area: "西巷口到祠堂的路和边沟",
            what: "扫路，清边沟",
            how_often: "每周一次，雨季前清沟一次",
            money: "扫把水泥由村集体出，一年600元以内",
            trouble: "先由理事会调解，谈不拢请村调解委员会",
            from: Some(day("2026-07-01")),
            until: Some(day("2028-06-30")),
            village_rules: false,
            filing: "",
            meeting: None,
            agreed_by: "西巷12户在祠堂当面说定",
        }
    }
    fn written() -> UpkeepAgreement {
        create_draft_agreement(
            &old(),
            parse_upkeep_agreement_terms(&form(), None).unwrap(),
            None,
            (test_id(80), fixed_now()),
        )
        .unwrap()
    }
    fn at(state: UpkeepAgreementState) -> UpkeepAgreement {
        UpkeepAgreement { state, ..written() }
    }

    #[test]
    fn somebody_has_to_have_agreed() {
        let nobody = parse_upkeep_agreement_terms(&UpkeepAgreementForm { agreed_by: " ", ..form() }, None).unwrap();
        let refused = create_draft_agreement(&old(), nobody, None, (test_id(81), fixed_now())).unwrap().put_in_force(
            None,
            &[],
            day("2026-07-01"),
        );
        assert_eq!(refused.unwrap_err(), [UpkeepAgreementRefusal::NobodyAgreed]);
        assert!(written().put_in_force(None, &[], day("2026-07-01")).is_ok());
    }

    #[test]
    fn village_rules_need_the_assembly_and_their_filing() {
        let today = day("2026-07-01");
        let rules = UpkeepAgreementForm { village_rules: true, ..form() };
        let one = create_draft_agreement(
            &old(),
            parse_upkeep_agreement_terms(&rules, None).unwrap(),
            None,
            (test_id(82), fixed_now()),
        )
        .unwrap();
        let refused = one.put_in_force(None, &[], today).unwrap_err();
        assert_eq!(refused, [UpkeepAgreementRefusal::RulesAssembly, UpkeepAgreementRefusal::RulesFiling]);
        let meeting =
            |body| Meeting { state: MeetingState::Closed, ..draft_formal_meeting(body, VoteCountingMode::Household) };
        let (group, assembly) = (meeting(DecisionBody::GroupMeeting), meeting(DecisionBody::VillagersAssembly));
        let matter = Some(test_id(20));
        for (adopted, well) in [(&group, false), (&assembly, true)] {
            let form = UpkeepAgreementForm { meeting: Some(adopted), filing: "官政备〔2026〕3号", ..rules };
            let one = create_draft_agreement(
                &old(),
                parse_upkeep_agreement_terms(&form, matter).unwrap(),
                None,
                (test_id(82), fixed_now()),
            )
            .unwrap();
            assert_eq!(one.put_in_force(Some(adopted), &[], today).is_ok(), well);
        }
        let called = draft_formal_meeting(DecisionBody::VillagersAssembly, VoteCountingMode::Household);
        let refused = parse_upkeep_agreement_terms(&UpkeepAgreementForm { meeting: Some(&called), ..form() }, matter)
            .unwrap_err();
        assert_eq!(refused, [UpkeepAgreementRefusal::Meeting], "it was not held yet");
        let refused = parse_upkeep_agreement_terms(
            &UpkeepAgreementForm { meeting: Some(&assembly), ..form() },
            Some(test_id(21)),
        )
        .unwrap_err();
        assert_eq!(refused, [UpkeepAgreementRefusal::Meeting], "it was about something else");
    }

    #[test]
    fn what_is_in_force_is_corrected_by_another_one_with_its_reason_and_both_stay() {
        let today = day("2026-09-01");
        let first = written().put_in_force(None, &[], day("2026-07-01")).unwrap();
        let terms =
            || parse_upkeep_agreement_terms(&UpkeepAgreementForm { how_often: "每月两次", ..form() }, None).unwrap();
        let passing = create_draft_agreement(&old(), terms(), None, (test_id(83), fixed_now())).unwrap();
        let standing = [first.clone()];
        assert_eq!(passing.put_in_force(None, &standing, today).unwrap_err(), [UpkeepAgreementRefusal::Another]);
        let silent =
            create_draft_agreement(&old(), terms(), Some((&first, " ")), (test_id(83), fixed_now())).unwrap_err();
        assert_eq!(silent.field(), Some("reason"));
        let next =
            create_draft_agreement(&old(), terms(), Some((&first, "夏天长草快")), (test_id(83), fixed_now())).unwrap();
        let next = next.put_in_force(None, &standing, today).unwrap();
        let gone = first.mark_replaced(&next, today).unwrap();
        assert_eq!((gone.state, gone.ended_because.as_deref()), (UpkeepAgreementState::Ended, Some("夏天长草快")));
        assert_eq!(gone.terms, first.terms);
        assert!(create_draft_agreement(&old(), terms(), Some((&gone, "再来")), (test_id(84), fixed_now())).is_err());
    }

    #[test]
    fn the_diagram_draws_what_a_convention_can_do() {
        let on = day("2026-07-01");
        let one = |result: Result<UpkeepAgreement, UpkeepAgreementRefusal>| result.map(|one| one.state).map_err(|_| ());
        let next = UpkeepAgreement { id: test_id(85), replaces: Some(test_id(80)), ..written() };
        let steps = states::collect_transitions(
            UpkeepAgreementState::ALL,
            &[
                &|s| one(at(s).edit_terms(written().terms)),
                &|s| at(s).put_in_force(None, &[], on).map(|one| one.state).map_err(|_| ()),
                &|s| one(at(s).mark_replaced(&next, on)),
                &|s| one(at(s).end("路改道了", on)),
            ],
        );
        let page = include_str!("../../../../docs/reference/upkeep.md");
        states::assert_matches_diagram(
            page,
            "convention",
            UpkeepAgreementState::ALL,
            &[UpkeepAgreementState::Draft],
            steps,
        );
    }
}
