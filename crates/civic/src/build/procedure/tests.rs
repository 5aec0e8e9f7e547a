use super::limit::{self, CostLimitSource, ResolutionCost};
use super::split::SplitDetectionFields;
use super::tender::{ChooseOfferForm, ContractForm, OfferForm, TenderRefusal, TenderState};
use super::*;
use crate::build::project::tests::{id, planned};
use crate::lifecycle::matter::tests::day;
use crate::people::standing::StaffRole;
use crate::refusal::Refuse;
use crate::rules::{Pack, ThresholdFraction};
use crate::states;
use crate::token::StrEnum;

pub(crate) fn yuan(text: &str) -> Fen {
    Fen::parse_yuan(text).unwrap()
}
fn today() -> Day {
    day("2026-05-06")
}
/// Doorstep jobs up to 3,000 yuan, the township from 50,000, a tender from 100,000, the county from 200,000.
pub(crate) fn rule() -> ValueWithRuleRef<ProjectCostThresholds> {
    let value = ProjectCostThresholds {
        doorstep: Some(yuan("3000")),
        township: Some(yuan("5万")),
        county: Some(yuan("20万")),
        tender: Some(yuan("10万")),
        offers: 3,
        retention: Some(ThresholdFraction { num: 3, den: 100, strict: false }),
        together_days: 365,
        committee_quarter: None,
    };
    ValueWithRuleRef { value, rule: RuleRef { pack: "p".into(), version: 1, id: "t".into(), digest: [1; 32] } }
}
fn of(sum: &str, state: ProjectState) -> Project {
    let mut one = Project { state, begun_on: (state == ProjectState::Building).then(today), ..planned() };
    one.budget.lines.truncate(1);
    one.budget.lines[0].amount = Some(yuan(sum));
    one
}
fn publish(procedure: &ProjectProcedureContext, sum: &str) -> Result<RequiredProcedureSteps, ProcedureRefusal> {
    procedure.required_steps_for_budget_change(
        &of(sum, ProjectState::Draft),
        &of(sum, ProjectState::Planned),
        Some(&rule()),
        today(),
    )
}
fn change(
    procedure: &ProjectProcedureContext,
    state: ProjectState,
    from: &str,
    to: &str,
) -> Result<RequiredProcedureSteps, ProcedureRefusal> {
    procedure.required_steps_for_budget_change(&of(from, state), &of(to, state), Some(&rule()), today())
}
fn decided(sum: Option<&str>, option: Option<(u128, &str)>) -> ResolutionCost {
    ResolutionCost {
        matter: id(1),
        sum: sum.map(yuan),
        option: option.map(|(n, cost)| (id(n), yuan(cost))),
        posted: true,
    }
}
fn asked(sum: &str, needs_county: bool) -> Appraisal {
    Appraisal::from_request(
        id(7),
        &planned(),
        AppraisalRequest { sum: yuan(sum), needs_county, rule: rule().rule, reason: None },
        today(),
    )
}
fn approved(sum: &str) -> Appraisal {
    asked(sum, false).record_answer(&planned(), StaffRole::Township, (true, ""), today()).unwrap()
}
fn offer<'a>(bidder: &'a str, price: &'a str) -> OfferForm<'a> {
    OfferForm { bidder, price, days: "30", warranty: "12", received_on: Some(day("2026-05-01")), note: "" }
}
fn choice(offer: &str) -> ChooseOfferForm<'_> {
    ChooseOfferForm { offer, by: "村两委", on: Some(day("2026-05-02")), reason: "保修长" }
}
fn contract<'a>(sum: &'a str, retention: &'a str) -> ContractForm<'a> {
    let (signed_on, until) = (Some(day("2026-05-03")), Some(day("2026-06-30")));
    ContractForm { sum, signed_on, from: Some(today()), until, retention, months: "12" }
}
fn tender(prices: &[&str]) -> Tender {
    let open = Tender::open(id(8), &planned(), ValueWithRuleRef { value: 3, rule: rule().rule }, day("2026-04-30"));
    let add = |so_far: Tender, (price, bidder): (&&str, &str)| {
        so_far.add_offer(&planned(), &offer(bidder, price), today()).unwrap()
    };
    prices.iter().zip(["甲队", "乙队", "丙队"]).fold(open, add)
}
fn chosen() -> Tender {
    tender(&["14万", "14.5万", "16万"]).choose_offer(&planned(), &choice("2"), today()).unwrap()
}
fn sign(form: &ContractForm<'_>) -> Result<Tender, Vec<TenderRefusal>> {
    chosen().record_contract(&planned(), form, (Some(&rule().value), None), today())
}

#[test]
fn the_committee_may_ask_only_where_an_office_was_asked_or_a_larger_sum_would_need_one() {
    use ProjectState::{Building, Built, Planned};
    let up_to = |most| ProjectProcedureContext {
        limit: limit::compute_cost_limit(&[decided(Some(most), None)], None),
        ..ProjectProcedureContext::default()
    };
    let may = |procedure: &ProjectProcedureContext, state| {
        procedure.can_request_appraisal(&of("4万", state), Some(&rule().value), today())
    };
    assert!(may(&up_to("5万"), Building) && !may(&up_to("49999.99"), Building));
    assert!(!may(&up_to("5万"), Planned), "the change order asks by itself");
    assert!(!up_to("5万").can_request_appraisal(&of("4万", Building), None, today()));
    let before = ProjectProcedureContext { appraisals: vec![asked("4万", false)], ..up_to("4万") };
    assert!(may(&before, Planned) && !may(&before, Built));
}

#[test]
fn each_threshold_includes_its_number() {
    let due = |sum| {
        let due = publish(&ProjectProcedureContext::default(), sum).unwrap();
        (due.appraisal.map(|request| request.needs_county), due.tender.is_some())
    };
    let sums = ["49999.99", "50000", "99999.99", "100000", "199999.99", "200000"];
    let (township, county) = (Some(false), Some(true));
    let expected =
        [(None, false), (township, false), (township, false), (township, true), (township, true), (county, true)];
    assert_eq!(sums.map(due), expected);
}

#[test]
fn a_pack_with_thresholds_out_of_order_is_refused() {
    let text = crate::rules::DEMO_THRESHOLDS_TOML;
    assert!(Pack::parse(text).is_ok());
    for (old, new) in [
        ("county_fen = 30000000", "county_fen = 400000"),
        ("doorstep_fen = 300000", "doorstep_fen = 20000000"),
        ("offers = 3", "offers = 1"),
        ("den = 100", "den = 0"),
    ] {
        assert!(Pack::parse(&text.replace(old, new)).is_err(), "{new}");
    }
}

#[test]
fn the_limit_is_the_named_sum_or_else_an_estimate_and_a_tenth() {
    let limit = |decisions: &[ResolutionCost], first: Option<&str>| {
        limit::compute_cost_limit(decisions, first.map(yuan)).map(|one| (one.most, one.basis))
    };
    let (bare, shed, named) =
        (decided(None, None), decided(None, Some((2, "2万"))), decided(Some("15万"), Some((3, "14万"))));
    assert_eq!(limit(&[bare], None), None);
    assert_eq!(limit(&[bare], Some("2万")), Some((yuan("22000"), CostLimitSource::FirstBudget)));
    assert_eq!(limit(&[shed, shed], Some("1万")), Some((yuan("22000"), CostLimitSource::Chosen)));
    assert_eq!(limit(&[shed, named, bare], None), Some((yuan("15万"), CostLimitSource::Named)));
    assert_eq!(limit(&[named, shed], None), Some((yuan("172000"), CostLimitSource::Chosen)));
    assert_eq!(
        limit(&[named, ResolutionCost { matter: id(9), ..named }], None),
        Some((yuan("30万"), CostLimitSource::Named))
    );
    let raise = decided(Some("18万"), None);
    assert_eq!(limit(&[named, raise], Some("15万")), Some((yuan("18万"), CostLimitSource::Named)));
    assert_eq!(
        limit(&[named, ResolutionCost { posted: false, ..raise }], Some("15万")),
        Some((yuan("15万"), CostLimitSource::Named))
    );
}

#[test]
fn a_second_phase_and_change_orders_count_against_the_same_decision() {
    let limit = limit::compute_cost_limit(&[decided(None, None)], Some(yuan("2万")));
    let beside =
        |state| ProjectProcedureContext {
            limit, others: vec![of("2万", state)], ..ProjectProcedureContext::default()
        };
    let above = |total| Err(ProcedureRefusal::Above { total: yuan(total), most: yuan("22000") });
    assert_eq!(publish(&beside(ProjectState::Accepted), "900万"), above("902万"));
    assert_eq!(publish(&beside(ProjectState::Accepted), "2000"), Ok(RequiredProcedureSteps::default()));
    assert_eq!(publish(&beside(ProjectState::Stopped), "22000"), Ok(RequiredProcedureSteps::default()));
    let alone = ProjectProcedureContext { limit, ..ProjectProcedureContext::default() };
    assert_eq!(change(&alone, ProjectState::Building, "21500", "22000"), Ok(RequiredProcedureSteps::default()));
    assert_eq!(change(&alone, ProjectState::Building, "22000", "22000.01"), above("22000.01"));
    // A stored project above its limit can shrink and begin.
    assert_eq!(change(&alone, ProjectState::Planned, "30万", "29万"), Ok(RequiredProcedureSteps::default()));
    assert_eq!(alone.check_works_may_begin(&of("29万", ProjectState::Planned), today()), Ok(()));
    assert!(
        ProjectProcedureContext { named: true, ..alone }
            .check_works_may_begin(&of("29万", ProjectState::Planned), today())
            .is_err()
    );
}

#[test]
fn phases_of_one_matter_reach_a_threshold_together() {
    let first = |on| Project { published_on: Some(day(on)), ..of("4万", ProjectState::Accepted) };
    let after = |on| {
        publish(&ProjectProcedureContext { others: vec![first(on)], ..ProjectProcedureContext::default() }, "1万")
            .unwrap()
            .appraisal
            .is_some()
    };
    assert_eq!(["2025-04-30", "2025-04-29"].map(after), [true, false]);
}

#[test]
fn parts_of_one_job_look_alike() {
    let piece = |title, spot| SplitDetectionFields { title, spot, on: today() };
    let alike = |one: SplitDetectionFields<'_>| piece("西巷路一期", "西巷口").is_similar_to(&one, &rule().value);
    assert!(alike(piece("西巷路（第2段）", "祠堂前")) && alike(piece("路灯", "西巷 口")));
    assert!(
        !alike(piece("东巷路一期", "东巷口"))
            && !alike(SplitDetectionFields { on: day("2024-01-01"), ..piece("西巷路", "西巷口") })
    );
    assert!(piece("Lane, phase II", "a").is_similar_to(&piece("lane part 1", "b"), &rule().value));
    assert!(!piece("一期", "a").is_similar_to(&piece("二期", "b"), &rule().value));
}

#[test]
fn works_under_way_get_the_approval_before_the_larger_budget() {
    let building = of("6万", ProjectState::Building);
    let first = ProjectProcedureContext { appraisals: vec![approved("6万")], ..ProjectProcedureContext::default() };
    assert!(matches!(change(&first, ProjectState::Building, "6万", "7万"), Err(ProcedureRefusal::AskFirst { .. })));
    assert!(change(&first, ProjectState::Planned, "6万", "7万").unwrap().appraisal.is_some());
    let ask = |sum| {
        first.request_appraisal(&building, (sum, "加长"), Some(&rule()), today()).map(|request| request.needs_county)
    };
    assert_eq!([ask("7万"), ask("20万"), ask("6万")], [Ok(false), Ok(true), Err(ProcedureRefusal::NotNeeded)]);
    assert_eq!(ask("5万"), Err(ProcedureRefusal::Sum { least: yuan("6万") }));
    let second = ProjectProcedureContext {
        appraisals: vec![approved("6万"), approved("12万")],
        ..ProjectProcedureContext::default()
    };
    assert_eq!(change(&second, ProjectState::Building, "6万", "12万"), Ok(RequiredProcedureSteps::default()));
    // Without a threshold for the township, growing into a tender still needs it.
    let only_tender = ValueWithRuleRef { value: ProjectCostThresholds { township: None, ..rule().value }, ..rule() };
    let grown = ProjectProcedureContext::default().required_steps_for_budget_change(
        &building,
        &of("10万", ProjectState::Building),
        Some(&only_tender),
        today(),
    );
    assert!(matches!(grown, Err(ProcedureRefusal::AskFirst { .. })));
}

#[test]
fn works_begin_after_approval_and_contract() {
    let begin = |appraisal: Appraisal, tender: Tender, on| {
        ProjectProcedureContext {
            appraisals: vec![appraisal],
            tender: Some(tender),
            ..ProjectProcedureContext::default()
        }
        .check_works_may_begin(&planned(), day(on))
    };
    let signed = || sign(&contract("14.5万", "")).unwrap();
    assert!(matches!(begin(asked("15万", false), signed(), "2026-05-06"), Err(ProcedureRefusal::Unapproved { .. })));
    assert!(matches!(begin(approved("14万"), signed(), "2026-05-06"), Err(ProcedureRefusal::Unapproved { .. })));
    assert_eq!(begin(approved("15万"), chosen(), "2026-05-06"), Err(ProcedureRefusal::NoContract));
    assert_eq!(begin(approved("15万"), signed(), "2026-05-05"), Err(ProcedureRefusal::TooEarly { day: today() }));
    assert_eq!(begin(approved("15万"), signed(), "2026-05-06"), Ok(()));
    let bound = ProjectProcedureContext { tender: Some(signed()), ..ProjectProcedureContext::default() };
    assert_eq!(
        change(&bound, ProjectState::Building, "15万", "14万"),
        Err(ProcedureRefusal::BelowContract { sum: yuan("14.5万") })
    );
}

#[test]
fn a_choice_needs_enough_different_bidders_and_fits_the_budget() {
    let keys = |faults: Vec<TenderRefusal>| faults.iter().map(Refuse::key).collect::<Vec<_>>();
    let two = tender(&["14万", "14.5万"]);
    assert_eq!(two.add_offer(&planned(), &offer("甲 队", "13万"), today()), Err(vec![TenderRefusal::Twice]));
    assert_eq!(keys(two.choose_offer(&planned(), &choice("1"), today()).unwrap_err()), ["refusal-tender-few"]);
    assert!(
        two.allow_fewer_offers(&planned(), "只有两家肯来")
            .unwrap()
            .choose_offer(&planned(), &choice("1"), today())
            .is_ok()
    );
    let three = tender(&["14万", "14.5万", "16万"]);
    assert_eq!(
        keys(three.choose_offer(&planned(), &choice("3"), today()).unwrap_err()),
        ["refusal-tender-above-budget"]
    );
    assert_eq!((three.disclosed, chosen().disclosed), (false, true));
    assert!(chosen().cancel_offer(&planned(), "1", "不要了").is_err(), "the cheaper offer stays beside the choice");
    let again = chosen().cancel_offer(&planned(), "2", "不肯签").unwrap();
    assert!(again.disclosed && again.needs_more_offers() && again.choice.is_none());
}

#[test]
fn a_contract_stays_within_its_offer_and_the_rule_on_retention() {
    assert_eq!(sign(&contract("145000.01", "")), Err(vec![TenderRefusal::AboveOffer { most: yuan("14.5万") }]));
    assert_eq!(sign(&contract("14.5万", "4350.01")), Err(vec![TenderRefusal::Retention { most: yuan("4350") }]));
    assert!(sign(&ContractForm { months: "", ..contract("14.5万", "4350") }).is_err());
    assert!(sign(&ContractForm { signed_on: Some(day("2026-05-01")), ..contract("14.5万", "") }).is_err());
    let signed = sign(&contract("14.5万", "4350")).unwrap().contract.unwrap();
    assert_eq!(signed.retention_due_day(day("2026-07-01")), day("2027-07-01"));
}

#[test]
fn the_diagram_draws_what_an_appraisal_can_do() {
    let at = |state, county| Appraisal { state, ..asked("20万", county) };
    let answer = |state, county, by, agrees| {
        at(state, county).record_answer(&planned(), by, (agrees, "意见"), today()).map(|one| one.state).map_err(|_| ())
    };
    let steps = states::collect_transitions(
        AppraisalState::ALL,
        &[
            &|s| answer(s, false, StaffRole::Township, true),
            &|s| answer(s, true, StaffRole::Township, true),
            &|s| answer(s, true, StaffRole::Township, false),
            &|s| answer(s, true, StaffRole::County, true),
            &|s| answer(s, true, StaffRole::County, false),
            &|s| at(s, true).mark_replaced().map(|one| one.state).ok_or(()),
        ],
    );
    let page = include_str!("../../../../../docs/reference/procedure.md");
    states::assert_matches_diagram(page, "appraisal", AppraisalState::ALL, &[AppraisalState::Township], steps);
    assert!(asked("20万", true).record_answer(&planned(), StaffRole::Township, (false, " "), today()).is_err());
}

#[test]
fn the_diagram_draws_what_a_tender_can_do() {
    let at = |state| Tender { state, ..chosen() };
    let state = |one: Option<Tender>| one.map(|one| one.state).ok_or(());
    let steps = states::collect_transitions(
        TenderState::ALL,
        &[
            &|s| state(at(s).add_offer(&planned(), &offer("丁队", "13万"), today()).ok()),
            &|s| state(at(s).cancel_offer(&planned(), "2", "不肯签").ok()),
            &|s| state(at(s).choose_offer(&planned(), &choice("1"), today()).ok()),
            &|s| state(at(s).record_contract(&planned(), &contract("14万", ""), (None, None), today()).ok()),
            &|s| {
                let signed =
                    chosen().record_contract(&planned(), &contract("14万", ""), (None, None), today()).unwrap();
                let one = if s == TenderState::Signed { signed } else { at(s) };
                state(one.end_contract(&planned(), &[], "0", "人走了", today()).ok())
            },
        ],
    );
    let page = include_str!("../../../../../docs/reference/procedure.md");
    states::assert_matches_diagram(page, "tender", TenderState::ALL, &[TenderState::Open], steps);
}

#[test]
fn bills_wait_for_the_approval_and_stay_within_budget_and_resolution() {
    let one = of("10万", ProjectState::Planned);
    let with = |appraisals| ProjectProcedureContext { appraisals, ..ProjectProcedureContext::default() };
    assert!(with(vec![approved("10万")]).accepts_bills(&one));
    assert!(!with(vec![asked("10万", false)]).accepts_bills(&one));
    assert!(!with(vec![approved("10万"), asked("10万", true)]).accepts_bills(&one), "the county was asked since");
    assert!(
        !ProjectProcedureContext { tender: Some(tender(&[])), ..ProjectProcedureContext::default() }
            .accepts_bills(&one)
    );
    let left = |sum| {
        let limit = limit::compute_cost_limit(&[decided(Some(sum), None)], None);
        ProjectProcedureContext { limit, ..ProjectProcedureContext::default() }
            .remaining_billable_amount(&one, yuan("9万"))
    };
    assert_eq!(["10万", "10.5万", "50万"].map(left), ["1万", "1.5万", "2万"].map(yuan));
}
