use super::*;
use crate::id::Entropy;
use crate::lifecycle::matter::tests::{number, public, raised as raised_matter};
use crate::lifecycle::matter::{self, Category, DecisionStageState, create_matter_for_need as raise_matter};
use crate::people::consent::{ConsentInput, ConsentKind, ConsentMethod, give_consent};
use crate::record::{Actor, AuditEntry, AuditVerb};
use crate::refusal::Refuse;
use crate::states;
use crate::text;
use crate::time::Timestamp;
use crate::token::StrEnum;
use proptest::prelude::*;

pub(crate) use crate::lifecycle::matter::tests::day;

struct Counter(u8);
impl Entropy for Counter {
    fn fill(&mut self, bytes: &mut [u8]) {
        for byte in bytes {
            self.0 = self.0.wrapping_add(1);
            *byte = self.0;
        }
    }
}

const NOW: Timestamp = Timestamp::from_millis(1_775_000_000_000);
fn today() -> Day {
    day("2026-04-01")
}
fn account(n: u128) -> AccountId {
    AccountId::from(Uuid::from_u128(n))
}
fn resident() -> ResidentId {
    ResidentId::from(Uuid::from_u128(50))
}
fn need_id() -> NeedId {
    NeedId::from(Uuid::from_u128(60))
}
fn code() -> ReceiptCode {
    ReceiptCode::generate(&mut Counter(0))
}
fn intake() -> NewNeedInput<'static> {
    NewNeedInput {
        desk: GovernmentLevel::Village,
        photo: None,
        point: None,
        category: None,
        door: NeedEntryPoint::Need,
        what: "一下雨巷子就淹",
        audio: None,
        place: PlaceId::from(Uuid::from_u128(1000)),
        spot: "西巷口",
        who: NameDisclosure::Named,
        name: "葛长山",
        resident: Some(resident()),
        show_surname: true,
        help: None,
        reply: ReplyChannel::Slip,
        phone: "",
        affected: Some(AffectedHouseholds::Few),
        same_as: None,
        via: SubmissionChannel::Site,
        raised: None,
        survey: None,
    }
}
fn due() -> Option<ReplyDeadline> {
    Some(ReplyDeadline { day: day("2026-04-06"), rule: "demo-reply".into() })
}
fn raise_with(intake: &NewNeedInput<'_>) -> Result<Need, Vec<NeedRefusal>> {
    raise_need(need_id(), &raised_matter(1), code(), intake, due(), NOW, today())
}
fn need() -> Need {
    raise_with(&intake()).unwrap()
}
fn sort_form(sorting: TriageDecision) -> TriageForm<'static> {
    TriageForm {
        sorting,
        title: "西巷口下雨积水",
        public_text: "西巷口雨天积水，影响几户人家。",
        categories: &[Category::Drainage],
        pressing: &[PriorityReason::Worry, PriorityReason::Urgent, PriorityReason::Worry],
        owner: account(3),
        referred_to: "",
        handed: None,
    }
}
fn sorted(sorting: TriageDecision) -> (Need, Matter) {
    let form = TriageForm { referred_to: "镇水利站", ..sort_form(sorting) };
    triage_need(&need(), &raised_matter(1), &form, Some(number(17)), day("2026-04-02")).unwrap()
}
fn answer_form() -> AnswerForm<'static> {
    AnswerForm {
        reply: "疏通了沟，五月开会商量换大管。", adoption: Some(AdoptionDecision::Adopted), reason: ""
    }
}
pub(crate) fn answered_need() -> Need {
    let (need, matter) = sorted(TriageDecision::Project);
    answer_need(&need, &matter, &answer_form(), day("2026-04-05")).unwrap().0
}

#[test]
fn the_form_asks_at_most_five_things() {
    let everything = NewNeedInput {
        what: "",
        spot: "",
        name: "",
        phone: "12",
        reply: ReplyChannel::Sms,
        resident: None,
        ..intake()
    };
    let faults = raise_with(&everything).unwrap_err();
    let fields: Vec<_> = faults.iter().filter_map(Refuse::field).collect();
    assert_eq!(fields, ["what", "name", "phone"], "each fault beside its own field, all at once");
    assert_eq!(NEED_FORM_QUESTIONS.len(), 5);
}

#[test]
fn a_voice_note_is_enough() {
    let spoken = NewNeedInput { what: " ", audio: Some(FileId::from(Uuid::from_u128(8))), ..intake() };
    assert_eq!(raise_with(&spoken).unwrap().what, None);
    let faults = raise_with(&NewNeedInput { what: "", ..intake() }).unwrap_err();
    assert_eq!(faults, [NeedRefusal::NothingSaid]);
}

#[test]
fn who_stays_unnamed_leaves_no_name_behind() {
    let need = raise_with(&NewNeedInput { who: NameDisclosure::Anonymous, ..intake() }).unwrap();
    assert_eq!((need.name, need.resident, need.show_surname), (None, None, false));
    let need = raise_with(&NewNeedInput { who: NameDisclosure::Surname, ..intake() }).unwrap();
    assert_eq!(need.name.as_deref(), Some("葛"));
}

#[test]
fn a_phone_number_is_kept_only_where_the_answer_needs_it() {
    let by_message =
        NewNeedInput { reply: ReplyChannel::Sms, phone: "１３９ ００００ １２３４", ..intake() };
    assert_eq!(raise_with(&by_message).unwrap().phone.as_deref(), Some("13900001234"));
    let by_slip = NewNeedInput { phone: "13900001234", ..intake() };
    assert_eq!(raise_with(&by_slip).unwrap().phone, None);
    let wrong = NewNeedInput { reply: ReplyChannel::Phone, phone: "12345", ..intake() };
    assert_eq!(raise_with(&wrong).unwrap_err(), [NeedRefusal::Phone]);
}

#[test]
fn an_answer_on_the_site_needs_somebody_who_is_signed_in() {
    let by_site = NewNeedInput { reply: ReplyChannel::Site, ..intake() };
    assert!(raise_with(&by_site).is_ok());
    for nobody in
        [NewNeedInput { resident: None, ..by_site.clone() }, NewNeedInput { who: NameDisclosure::Anonymous, ..by_site }]
    {
        assert_eq!(raise_with(&nobody).unwrap_err(), [NeedRefusal::ReplyOnSite]);
    }
}

#[test]
fn an_answer_that_is_carried_round_has_to_find_somebody() {
    let carried = NewNeedInput { reply: ReplyChannel::PrintedList, ..intake() };
    assert!(raise_with(&carried).is_ok());
    assert_eq!(
        raise_with(&NewNeedInput { who: NameDisclosure::Anonymous, ..carried }).unwrap_err(),
        [NeedRefusal::ReplyUnnamed]
    );
}

#[test]
fn the_raiser_may_say_what_it_is_the_same_as_and_take_it_back_until_somebody_has_looked() {
    let said = need().mark_possible_duplicate_of(&public(7)).unwrap();
    assert_eq!((said.same_as, said.state), (Some(public(7).id), NeedState::Raised));
    assert!(
        need().mark_possible_duplicate_of(&raised_matter(2)).is_err(),
        "nobody outside knows of a matter that is not public"
    );
    let gone = said.withdraw().unwrap();
    assert_eq!((gone.state, gone.what, gone.same_as), (NeedState::Withdrawn, None, None));
    let (looked_at, _) = sorted(TriageDecision::Project);
    assert_eq!(looked_at.withdraw(), Err(NeedRefusal::State { at: NeedState::Sorted }));
    assert!(looked_at.mark_possible_duplicate_of(&public(7)).is_err());
}

#[test]
fn a_helper_needs_the_persons_consent() {
    let helper = account(4);
    let given = ConsentInput {
        kind: ConsentKind::HelperActs,
        resident: None,
        need: Some(need_id()),
        helper: Some(helper),
        way: ConsentMethod::Spoken,
    };
    let consent = give_consent(ConsentId::from(Uuid::from_u128(9)), given, NOW).unwrap();
    let helped = NewNeedInput {
        resident: None,
        help: Some((helper, Some(&consent))),
        via: SubmissionChannel::Visit,
        ..intake()
    };
    let need = raise_with(&helped).unwrap();
    assert_eq!((need.helper, need.consent), (Some(helper), Some(consent.id)));

    let withdrawn = consent.withdraw(NOW).unwrap();
    for none in [None, Some(&withdrawn)] {
        let without = NewNeedInput { help: Some((helper, none)), ..helped.clone() };
        assert_eq!(raise_with(&without).unwrap_err(), [NeedRefusal::NoConsent]);
    }
    let other = NewNeedInput { help: Some((account(5), Some(&consent))), ..helped };
    assert_eq!(raise_with(&other).unwrap_err(), [NeedRefusal::NoConsent]);
}

#[test]
fn paper_of_last_week_keeps_its_day_and_tomorrow_is_none() {
    let paper = NewNeedInput { raised: Some(day("2026-03-25")), via: SubmissionChannel::Paper, ..intake() };
    assert_eq!(raise_with(&paper).unwrap().raised, day("2026-03-25"));
    for wrong in ["2026-04-02", "2025-03-30"] {
        let faults = raise_with(&NewNeedInput { raised: Some(day(wrong)), ..intake() }).unwrap_err();
        assert_eq!(faults.len(), 1, "{wrong}");
    }
}

#[test]
fn the_reply_clock_counts_down_to_its_last_day_and_then_turns_amber() {
    let need = need();
    assert_eq!(need.reply_deadline_status(day("2026-04-01")), ReplyDeadlineStatus::Left(5));
    assert_eq!(need.reply_deadline_status(day("2026-04-06")), ReplyDeadlineStatus::Left(0));
    assert_eq!(need.reply_deadline_status(day("2026-04-08")), ReplyDeadlineStatus::Overdue(2));
    assert_eq!(
        answered_need().reply_deadline_status(day("2026-05-01")),
        ReplyDeadlineStatus::Answered(day("2026-04-05"))
    );
    assert_eq!(Need { due: None, ..need }.reply_deadline_status(day("2026-05-01")), ReplyDeadlineStatus::None);
}

#[test]
fn before_sorting_a_slip_shows_state_and_clock_and_nobody_else_anything() {
    let need = need();
    let matter = raised_matter(1);
    let seen = need.receipt_holder_view(&matter, today());
    assert_eq!((seen.state, seen.clock), (NeedState::Raised, ReplyDeadlineStatus::Left(5)));
    assert_eq!((seen.reply, seen.matter), (None, None));
    assert_eq!(need.public_view(&matter, today()), None);
}

#[test]
fn after_sorting_everybody_reads_the_committees_text_and_never_the_raisers() {
    let (need, matter) = sorted(TriageDecision::Project);
    let seen = need.public_view(&matter, today()).unwrap();
    assert_eq!(seen.surname.as_deref(), Some("葛"));
    assert_eq!(seen.text, Some("西巷口雨天积水，影响几户人家。"));
    let shown = format!("{seen:?}");
    for hidden in ["葛长山", "一下雨巷子就淹", "西巷口\""] {
        assert!(!shown.contains(hidden), "{hidden}");
    }
    assert_eq!(need.receipt_holder_view(&matter, today()).matter, Some(&matter));
    assert_eq!(need.without_surname().public_view(&matter, today()).unwrap().surname, None);
    assert_eq!(need.pressing, [PriorityReason::Urgent, PriorityReason::Worry]);
}

#[test]
fn a_dispute_and_a_complaint_never_become_public() {
    for sorting in [TriageDecision::Mediation, TriageDecision::LegalChannel] {
        let (need, matter) = sorted(sorting);
        assert!(matter.is_private() && matter.title.is_none() && need.public_text.is_none());
        let (need, matter) = answer_need(&need, &matter, &answer_form(), day("2026-04-05")).unwrap();
        assert_eq!(need.public_view(&matter, today()), None);
        let seen = need.receipt_holder_view(&matter, today());
        assert_eq!((seen.matter, seen.adoption), (None, None));
        assert!(seen.reply.is_some(), "the answer reaches who holds the slip");
        assert!(matter::merge_matters(&raised_matter(2), &matter, &[]).is_err());
    }
}

#[test]
fn what_belongs_to_the_government_says_to_whom_it_goes() {
    let faults =
        triage_need(&need(), &raised_matter(1), &sort_form(TriageDecision::Government), Some(number(17)), today())
            .unwrap_err();
    assert_eq!(faults, [NeedRefusal::ReferredToMissing]);
    assert_eq!(sorted(TriageDecision::Government).0.referred_to.as_deref(), Some("镇水利站"));
}

#[test]
fn a_need_is_sorted_once_and_answered_once() {
    let (need, matter) = sorted(TriageDecision::AtOnce);
    let again = triage_need(&need, &matter, &sort_form(TriageDecision::AtOnce), Some(number(18)), today()).unwrap_err();
    assert_eq!(again.first().map(Refuse::key), Some("refusal-need-state"));
    let (need, matter) = answer_need(&need, &matter, &answer_form(), today()).unwrap();
    assert_eq!(matter.plan, DecisionStageState::Answered);
    assert_eq!(answer_need(&need, &matter, &answer_form(), today()).unwrap_err(), [NeedRefusal::AlreadyAnswered]);
    let raised = raise_matter(matter.id, matter.place, today());
    assert!(
        answer_need(&super::tests::need(), &raised, &answer_form(), today())
            .unwrap_err()
            .contains(&NeedRefusal::NotSorted)
    );
}

#[test]
fn whoever_is_told_no_is_told_why() {
    let (need, matter) = sorted(TriageDecision::Project);
    let no = AnswerForm { adoption: Some(AdoptionDecision::NotAdopted), ..answer_form() };
    assert_eq!(answer_need(&need, &matter, &no, today()).unwrap_err(), [NeedRefusal::ReasonMissing]);
    let silent = AnswerForm { adoption: None, reply: "", ..answer_form() };
    let faults = answer_need(&need, &matter, &silent, today()).unwrap_err();
    assert_eq!(faults.iter().filter_map(Refuse::field).collect::<Vec<_>>(), ["reply", "adoption"]);
    assert!(answer_need(&need, &matter, &AnswerForm { reason: "今年没钱", ..no }, today()).is_ok());
}

#[test]
fn a_merged_need_keeps_its_slip_and_gets_the_answer_of_the_survivor() {
    let (survivor_need, survivor) = sorted(TriageDecision::Project);
    let survivor = Matter { id: public(7).id, ..survivor };
    let merge = matter::merge_matters(&raised_matter(1), &survivor, &[]).unwrap();
    let need = need().mark_merged().unwrap();
    assert_eq!((need.state, need.code), (NeedState::Merged, survivor_need.code));
    assert!(need.is_open());
    assert_eq!(need.receipt_holder_view(&survivor, today()).matter, Some(&survivor));
    assert_eq!(need.public_view(&survivor, today()).unwrap().surname.as_deref(), Some("葛"), "still credited");
    let (need, living) = answer_need(&need, &merge.survivor, &answer_form(), today()).unwrap();
    assert_eq!(living.id, survivor.id);
    assert_eq!(need.receipt_holder_view(&living, today()).reply, Some(answer_form().reply));
    assert_eq!(need.mark_merged().unwrap(), need, "an answered need keeps its answer when its matter is merged later");
}

#[test]
fn erasing_leaves_what_the_committee_wrote_and_nothing_of_the_person() {
    let erased = answered_need().erase_personal_data();
    assert!(erased.what.is_none() && erased.name.is_none() && erased.resident.is_none() && erased.phone.is_none());
    assert!(erased.reply.is_some() && erased.public_text.is_some());
    assert_eq!(need().erase_personal_data().state, NeedState::Withdrawn);
    assert!(!need().erase_personal_data().is_open());
}

#[test]
fn neither_words_nor_name_nor_code_nor_raiser_stand_in_the_record() {
    let need = answered_need();
    let entry =
        AuditEntry::from_entity_write(&need, AuditVerb::Answer, Actor::ANONYMOUS_OR_SYSTEM, NOW, &mut Counter(0))
            .canonical_json();
    assert!(entry.is_ascii());
    for hidden in [need.code.to_digit_string(), resident().to_string(), account(3).to_string()] {
        assert!(!entry.contains(&hidden));
    }
    assert!(entry.contains("\"due\":\"2026-04-06\"") && entry.contains("\"state\":\"answered\""));
}

proptest! {
    #[test]
    fn whatever_is_typed_gives_a_need_or_a_fault_beside_a_field(
        what in ".{0,40}", spot in ".{0,80}", name in ".{0,50}", phone in ".{0,14}",
        who in prop::sample::select(NameDisclosure::ALL), reply in prop::sample::select(ReplyChannel::ALL),
    ) {
        let typed = NewNeedInput { what: &what, spot: &spot, name: &name, phone: &phone, who, reply, ..intake() };
        match raise_with(&typed) {
            Ok(need) => {
                prop_assert!(need.what.is_some() || need.audio.is_some());
                prop_assert_eq!(Ok(need.spot), text::parse_optional_line(&spot, LOCATION_TEXT_CHARS_MAX));
                prop_assert_eq!(who == NameDisclosure::Anonymous, need.name.is_none() && need.resident.is_none());
                prop_assert_eq!(need.phone.is_some(), matches!(reply, ReplyChannel::Sms | ReplyChannel::Phone));
            }
            Err(faults) => {
                prop_assert!(!faults.is_empty());
                prop_assert!(faults.iter().all(|fault| fault.field().is_some()));
            }
        }
    }

    #[test]
    fn no_way_of_steps_shows_a_private_need(
        sorting in prop::sample::select(TriageDecision::ALL), steps in prop::collection::vec(0_u8..5, 0..12)
    ) {
        let (mut need, mut matter) = sorted(sorting);
        for step in steps {
            match step {
                0 => if let Ok(both) = answer_need(&need, &matter, &answer_form(), today()) { (need, matter) = both },
                1 => if let Ok(next) = need.mark_merged() { need = next },
                2 => need = need.without_phone(),
                3 => if let Ok(next) = matter.advance_to_state(DecisionStageState::Topic) { matter = next },
                _ => if let Ok(next) = matter.close(usize::from(need.is_open())) { matter = next },
            }
            prop_assert_eq!(need.public_view(&matter, today()).is_some(), sorting.is_public());
        }
    }
}

#[test]
fn the_diagram_draws_what_a_need_can_do() {
    let at = |state| Need { state, sorting: None, ..need() };
    let steps = states::collect_transitions(
        NeedState::ALL,
        &[
            &|s| {
                triage_need(&at(s), &raised_matter(1), &sort_form(TriageDecision::Project), Some(number(17)), today())
                    .map(|(need, _)| need.state)
                    .map_err(drop)
            },
            &|s| answer_need(&at(s), &public(1), &answer_form(), today()).map(|(need, _)| need.state).map_err(drop),
            &|s| {
                let private = Need { sorting: Some(TriageDecision::Mediation), ..at(s) };
                let private = if s == NeedState::Withdrawn { private.erase_personal_data() } else { private };
                let passed =
                    crate::intake::complaint::escalate_need(&private, GovernmentLevel::Township, None, today());
                passed.ok().map(|need| need.state).filter(|to| *to != s).ok_or(())
            },
            // One that has its answer or was merged before stays as it is.
            &|s| {
                at(s)
                    .mark_merged()
                    .map_err(drop)
                    .and_then(|need| if need.state == s { Err(()) } else { Ok(need.state) })
            },
            &|s| at(s).withdraw().map(|need| need.state).map_err(drop),
            &|s| Some(at(s).erase_personal_data().state).filter(|to| *to != s).ok_or(()),
        ],
    );
    let page = include_str!("../../../../../docs/reference/needs.md");
    states::assert_matches_diagram(page, "need", NeedState::ALL, &[NeedState::Raised], steps);
}
