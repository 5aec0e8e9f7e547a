use super::super::project::tests::{id, planned};
use super::*;
use crate::build::award::calculate_award;
use crate::ground::Grounded;
use crate::lifecycle::matter::tests::day;
use crate::refusal::Refuse;
use crate::rules::ThresholdFraction;
use crate::rules::award::{
    AwardCalculationBase, AwardInstalment, AwardRetention, AwardScheme, InstalmentPaymentTrigger,
};
use crate::states;
use crate::token::StrEnum;
use proptest::prelude::*;

const OFFICER: u128 = 9;

fn yuan(yuan: i64) -> Fen {
    Fen::new(yuan * 100)
}
fn officer() -> (AccountId, StaffRole) {
    (id(OFFICER), StaffRole::Township)
}
const fn of(num: u32, den: u32) -> ThresholdFraction {
    ThresholdFraction { num, den, strict: false }
}
/// Three tenths when works begin, thirteen twentieths after the acceptance, one twentieth a year later.
fn scheme() -> AwardScheme {
    let part = |trigger, share| AwardInstalment { trigger, share };
    AwardScheme {
        requires: vec![AwardRequirement::Acceptance],
        instalments: vec![
            part(InstalmentPaymentTrigger::Begin, of(3, 10)),
            part(InstalmentPaymentTrigger::Acceptance, of(13, 20)),
        ],
        retention: Some(AwardRetention { share: of(1, 20), months: 12 }),
        ..crate::build::award::tests::scheme(AwardCalculationBase::SelfRaised)
    }
}
fn rule() -> RuleRef {
    RuleRef { pack: "demo".to_owned(), version: 1, id: "X-award".to_owned(), digest: [7; 32] }
}
fn known() -> AwardInputs {
    AwardInputs {
        cash: yuan(75_000),
        planned: yuan(150_000),
        there: vec![AwardRequirement::Acceptance],
        ..AwardInputs::default()
    }
}
fn form() -> ClaimForm<'static> {
    ClaimForm { account: Some(ReceivingAccountKind::Collective), account_name: "竹溪村集体" }
}
fn with(n: u128) -> (ClaimId, Option<AccountId>, Timestamp, Day) {
    (id(n), Some(id(7)), Timestamp::from_millis(0), day("2026-07-01"))
}
fn try_claim(known: &AwardInputs, form: &ClaimForm<'_>, before: &[Claim]) -> Result<Claim, Vec<ClaimRefusal>> {
    let project = Project { state: ProjectState::Accepted, published_on: Some(day("2026-05-01")), ..planned() };
    let reckoned = calculate_award(&scheme(), known);
    create_claim((&project.in_force().unwrap(), id(3)), (&rule(), &reckoned, known), form, before, with(40))
}
fn claimed() -> Claim {
    try_claim(&known(), &form(), &[]).unwrap()
}
fn approved() -> Claim {
    claimed().on_ground(Ground::Holds).approve(officer(), "", day("2026-07-02")).unwrap()
}
fn money(amount: &str) -> PaymentForm<'_> {
    PaymentForm {
        kind: PaymentKind::Paid,
        amount,
        day: Some(day("2026-07-03")),
        office: "镇财政所",
        voucher: "记账12号",
        corrects: None,
        reason: "",
    }
}
fn try_pay(claim: &Claim, form: &PaymentForm<'_>, before: &[Payment]) -> Result<Payment, Vec<ClaimRefusal>> {
    let due = award_payable_by_today(
        &scheme(),
        claim.award,
        Some(day("2026-05-10")),
        Some(day("2026-06-22")),
        day("2026-07-05"),
    );
    let by = (id(50), Some(id(OFFICER)), Timestamp::from_millis(0), day("2026-07-05"));
    create_payment(claim, form, before, due, by)
}
fn seen(one: Payment) -> Payment {
    one.confirm((id(8), StaffRole::Supervision), day("2026-07-06")).unwrap()
}

#[test]
fn a_claim_freezes_what_it_was_reckoned_from_and_a_scheme_gives_once() {
    let one = claimed();
    assert_eq!((one.award, one.known.clone()), (yuan(75_000), known()));
    let again = try_claim(&known(), &form(), std::slice::from_ref(&one)).unwrap_err();
    assert_eq!(again, [ClaimRefusal::Before { on: day("2026-07-01") }]);
    // After a refusal it may be claimed again; the same scheme in a later version is still the same scheme.
    let no = one.on_ground(Ground::Holds).reject(officer(), "缺票据", day("2026-07-02")).unwrap();
    assert!(try_claim(&known(), &form(), &[no]).is_ok());
    let older = Claim { scheme: RuleRef { version: 9, ..rule() }, ..one };
    assert!(try_claim(&known(), &form(), &[older]).is_err());
}

#[test]
fn each_condition_of_the_scheme_is_refused_in_its_own_words() {
    let bare = AwardInputs { there: Vec::new(), ..known() };
    let keys: Vec<_> = try_claim(&bare, &form(), &[]).unwrap_err().iter().map(Refuse::key).collect();
    assert_eq!(keys, ["refusal-claim-acceptance"]);
    let nothing = AwardInputs { cash: Fen::default(), ..known() };
    assert_eq!(
        try_claim(&nothing, &form(), &[]).unwrap_err(),
        [ClaimRefusal::Gap(UnmetCondition::Base(AwardCalculationBase::SelfRaised))]
    );
    let all = [
        UnmetCondition::Requirement(AwardRequirement::Resolution),
        UnmetCondition::Requirement(AwardRequirement::Acceptance),
        UnmetCondition::Requirement(AwardRequirement::Upkeep),
        UnmetCondition::Requirement(AwardRequirement::Diary),
        UnmetCondition::Base(AwardCalculationBase::Flat),
        UnmetCondition::SelfRaised,
        UnmetCondition::Participation,
        UnmetCondition::Satisfaction,
        UnmetCondition::Threshold,
    ];
    let mut keys: Vec<_> = all.iter().map(|gap| ClaimRefusal::Gap(*gap).key()).collect();
    keys.sort_unstable();
    keys.dedup();
    assert_eq!(keys.len(), all.len());
    let person = ClaimForm { account: None, account_name: "6222 0212 3456 7890" };
    let fields: Vec<_> = try_claim(&known(), &person, &[]).unwrap_err().iter().filter_map(Refuse::field).collect();
    assert_eq!(fields, ["account", "account_name"]);
}

#[test]
fn whoever_claims_does_not_approve_and_whoever_pays_does_not_confirm() {
    let own = claimed().on_ground(Ground::Holds).approve((id(7), StaffRole::Township), "", day("2026-07-02"));
    assert_eq!(own, Err(ClaimRefusal::ClaimedByYou));
    let one = try_pay(&approved(), &money("1000"), &[]).unwrap();
    assert_eq!(one.confirm((id(OFFICER), StaffRole::Committee), day("2026-07-06")), Err(ClaimRefusal::EnteredByYou));
    assert_eq!(seen(one).state, PaymentState::Confirmed);
}

#[test]
fn where_the_scheme_asks_for_two_offices_the_township_looks_first_and_the_county_decides() {
    let today = day("2026-07-02");
    let (township, county) = (officer(), (id(10), StaffRole::County));
    let one = Claim { township_first: true, ..claimed() };
    assert_eq!(one.on_ground(Ground::Holds).approve(county, "", today), Err(ClaimRefusal::TownshipFirst));
    assert_eq!(one.on_ground(Ground::Holds).record_township_review(id(7), "", today), Err(ClaimRefusal::ClaimedByYou));
    assert!(
        one.on_ground(Ground::Holds).reject(township, "缺票据", today).is_ok()
            && one.on_ground(Ground::Holds).reject(county, "缺票据", today).is_ok()
    );
    let seen = one.on_ground(Ground::Holds).record_township_review(township.0, "现场看过", today).unwrap();
    assert_eq!(seen.on_ground(Ground::Holds).approve(township, "", today), Err(ClaimRefusal::CountyDecides));
    assert_eq!(
        seen.on_ground(Ground::Holds).approve((township.0, StaffRole::County), "", today),
        Err(ClaimRefusal::ReviewedByYou)
    );
    assert_eq!(seen.on_ground(Ground::Holds).approve(county, "", today).unwrap().state, ClaimState::Approved);
    // Where one office decides there is nothing to look at first.
    assert!(
        claimed().on_ground(Ground::Holds).record_township_review(township.0, "", today).is_err()
            && claimed().on_ground(Ground::Holds).approve(township, "", today).is_ok()
    );
}

#[test]
fn it_is_paid_in_parts_as_they_come_due_and_never_more_than_the_award() {
    let claim = approved();
    // 95 of 100 are due before the year after the acceptance is over.
    let late = try_pay(&claim, &money("75000"), &[]).unwrap_err();
    assert_eq!(late, [ClaimRefusal::NotDue { due: yuan(71_250) }]);
    let more = try_pay(&claim, &money("75000.01"), &[]).unwrap_err();
    assert_eq!(more, [ClaimRefusal::TooMuch { left: yuan(75_000) }]);
    let first = seen(try_pay(&claim, &money("22500"), &[]).unwrap());
    let second = try_pay(&claim, &money("48750"), std::slice::from_ref(&first)).unwrap();
    // What waits for its second person takes its room already.
    let both = [first, second];
    assert!(try_pay(&claim, &money("0.01"), &both).is_err());
    assert_eq!((confirmed_total(&both), undisputed_payments_total(&both)), (yuan(22_500), yuan(71_250)));
    let (began, accepted) = (Some(day("2026-05-10")), Some(day("2026-06-22")));
    let on = |text| award_payable_by_today(&scheme(), claim.award, began, accepted, day(text));
    assert_eq!((on("2027-06-21"), on("2027-06-22")), (yuan(71_250), yuan(75_000)));
    assert_eq!(award_payable_by_today(&scheme(), claim.award, began, None, day("2026-06-01")), yuan(22_500));
    assert_eq!(award_payable_by_today(&scheme(), claim.award, None, None, day("2026-06-01")), Fen::default());
}

#[test]
fn a_wrong_entry_is_put_right_by_a_further_one() {
    let claim = approved();
    let wrong = seen(try_pay(&claim, &money("22500"), &[]).unwrap());
    let back = PaymentForm { kind: PaymentKind::Back, corrects: Some(1), reason: "多记了500", ..money("500") };
    let put_right = seen(try_pay(&claim, &back, std::slice::from_ref(&wrong)).unwrap());
    let all = [wrong.clone(), put_right];
    assert_eq!(confirmed_total(&all), yuan(22_000));
    let rest = PaymentForm { amount: "22000.01", ..back };
    assert_eq!(try_pay(&claim, &rest, &all).unwrap_err(), [ClaimRefusal::NotPaid { paid: yuan(22_000) }]);
    let none = PaymentForm { corrects: Some(2), reason: "", ..back };
    let refused = try_pay(&claim, &none, &all).unwrap_err();
    let fields: Vec<_> = refused.iter().filter_map(Refuse::field).collect();
    assert_eq!(fields, ["corrects", "reason"]);
}

#[test]
fn a_return_makes_room_for_a_payment_only_once_it_is_confirmed() {
    let claim = Claim { settled: Some(yuan(1_000)), ..approved() };
    let whole = seen(try_pay(&claim, &money("1000"), &[]).unwrap());
    let back = PaymentForm { kind: PaymentKind::Back, corrects: Some(1), reason: "多记了500", ..money("500") };
    let waiting = try_pay(&claim, &back, std::slice::from_ref(&whole)).unwrap();
    // If the village disputed the return after a further payment, it would have 1,500 yuan of an award of 1,000.
    let early = try_pay(&claim, &money("500"), &[whole.clone(), waiting.clone()]);
    assert_eq!(early.unwrap_err(), [ClaimRefusal::TooMuch { left: yuan(0) }]);
    assert!(try_pay(&claim, &money("500"), &[whole, seen(waiting)]).is_ok());
}

#[test]
fn a_payment_names_its_day_its_office_and_its_voucher() {
    let bare = PaymentForm { day: None, office: " ", voucher: "6222021234567890", ..money("0") };
    let refused = try_pay(&approved(), &bare, &[]).unwrap_err();
    let fields: Vec<_> = refused.iter().filter_map(Refuse::field).collect();
    assert_eq!(fields, ["amount", "day", "office", "voucher"]);
    let early = PaymentForm { day: Some(day("2026-07-01")), ..money("1") };
    assert_eq!(try_pay(&approved(), &early, &[]).unwrap_err(), [ClaimRefusal::TooEarly { day: day("2026-07-02") }]);
    let ahead = PaymentForm { day: Some(day("2026-07-06")), ..money("1") };
    assert_eq!(try_pay(&approved(), &ahead, &[]).unwrap_err(), [ClaimRefusal::DayToCome]);
    let soon = try_pay(&claimed(), &money("1"), &[]).unwrap_err();
    assert_eq!(soon, [ClaimRefusal::State { state: ClaimState::Claimed }]);
}

fn costing(cost: i64) -> AwardInputs {
    let others = Some(crate::build::award::NonAwardFunding { money: yuan(75_000), awards: Fen::default() });
    AwardInputs { cost: Some(yuan(cost)), others, ..known() }
}

#[test]
fn a_settlement_follows_the_cost_up_to_the_claim_and_older_claims_come_first() {
    let ruled = ValueWithRuleRef { value: scheme(), rule: rule() };
    let second = Claim { id: id(41), award: yuan(10_000), ..claimed() };
    let refused = Claim { state: ClaimState::Refused, ..claimed() };
    let all = [refused, approved(), second].map(|one| (one, ruled.clone()));
    let awards = |cost| {
        recalculate_claims(&all, &costing(cost))
            .into_iter()
            .map(|now| now.map(|now| now.award.as_i64() / 100))
            .collect::<Vec<_>>()
    };
    assert_eq!(awards(900_000), [None, Some(75_000), Some(10_000)]);
    assert_eq!(awards(154_000), [None, Some(75_000), Some(4_000)]);
    assert_eq!(awards(140_000), [None, Some(65_000), Some(0)]);

    let now = recalculate_claims(&all, &costing(140_000)).remove(1).unwrap();
    let with = (id(60), Timestamp::from_millis(0), day("2026-07-04"));
    let (settled, _) = settle_claim(&approved(), &now, with).unwrap();
    assert_eq!(
        (settled.award, settled.settled_or_claimed_award(), settled.provisional),
        (yuan(75_000), yuan(65_000), false)
    );
    assert_eq!(settle_claim(&settled, &now, with), None);
    assert_eq!(try_pay(&settled, &money("65000.01"), &[]).unwrap_err(), [ClaimRefusal::TooMuch { left: yuan(65_000) }]);
    let project = PendingTaskParent { place: id(3), title: None, day: Some(day("2026-06-22")), open: true };
    let waits = |one: &Claim| {
        one.waits(&(project.clone(), (Ground::Holds, yuan(71_250))))
            .into_iter()
            .map(|wait| (wait.kind, wait.amount))
            .collect::<Vec<_>>()
    };
    assert_eq!(waits(&approved()), [(PendingTaskKind::ClaimSettle, None)]);
    assert_eq!(waits(&settled), [(PendingTaskKind::AwardReturn, Some(yuan(6_250)))]);
}

#[test]
fn no_payment_takes_the_awards_of_a_project_above_its_cost_while_another_claim_is_overpaid() {
    let (older, newer) = (approved(), Claim { id: id(41), ..approved() });
    for (first, second) in [(&newer, &older), (&older, &newer)] {
        let early = seen(try_pay(first, &money("10000"), &[]).unwrap());
        // Then the cost falls, and leaves 65,000 yuan for both claims.
        let now = costing(140_000);
        let fits = |amount: &str, all: &[Payment]| {
            try_pay(second, &money(amount), &[]).unwrap().check_within_unfunded_cost(&now, all)
        };
        let (held, over) = (std::slice::from_ref(&early), Err(ClaimRefusal::OverCost { left: yuan(55_000) }));
        assert_eq!(fits("55000", held), Ok(()));
        assert_eq!(fits("55000.01", held), over);

        let back = PaymentForm { kind: PaymentKind::Back, corrects: Some(1), reason: "造价低了", ..money("10000") };
        let back = try_pay(first, &back, held).unwrap();
        assert_eq!(back.check_within_unfunded_cost(&costing(75_000), held), Ok(()), "a return needs no room");
        assert_eq!(fits("65000", &[early.clone(), back.clone()]), over);
        assert_eq!(fits("65000", &[early, seen(back)]), Ok(()));
    }
}

#[test]
fn a_project_that_other_money_covers_gets_nothing_and_a_second_scheme_must_combine() {
    assert_eq!(try_claim(&costing(6_000), &form(), &[]).unwrap_err(), [ClaimRefusal::NoRoom]);
    let other = ValueWithRuleRef { value: scheme(), rule: RuleRef { pack: "other".to_owned(), ..rule() } };
    let first = |state| [(Claim { state, ..claimed() }, ValueWithRuleRef { value: scheme(), rule: rule() })];
    assert_eq!(
        check_schemes_combinable(&other, &first(ClaimState::Claimed)),
        Err(ClaimRefusal::Apart { document: "文".to_owned() })
    );
    assert_eq!(check_schemes_combinable(&other, &first(ClaimState::Refused)), Ok(()));
}

proptest! {
    #[test]
    fn what_is_paid_stays_between_nothing_and_the_award_whatever_is_entered(
        steps in prop::collection::vec((1_i64..4_000_000, 0_u8..3, 1_i64..6), 0..25),
    ) {
        let claim = approved();
        let mut all: Vec<Payment> = Vec::new();
        for (amount, what, corrects) in steps {
            let typed = format!("{}.{:02}", amount / 100, amount % 100);
            let back = PaymentForm { kind: PaymentKind::Back, corrects: Some(corrects), reason: "改", ..money(&typed) };
            let form = if what == 0 { back } else { money(&typed) };
            if let Ok(one) = try_pay(&claim, &form, &all) {
                all.push(match what {
                    2 => one.dispute((id(8), StaffRole::Committee), "没到账", day("2026-07-06")).unwrap(),
                    _ => seen(one),
                });
            }
            prop_assert!(confirmed_total(&all) >= Fen::default() && confirmed_total(&all) <= claim.award);
        }
    }
}

#[test]
fn the_diagrams_draw_what_claims_and_payments_can_do() {
    let page = include_str!("../../../../../docs/reference/awards.md");
    let today = day("2026-07-08");
    let county = (id(10), StaffRole::County);
    let steps = states::collect_transitions(
        ClaimState::ALL,
        &[
            &|s| {
                Claim { state: s, ..claimed() }.on_ground(Ground::Holds).approve(county, "", today).map(|one| one.state)
            },
            &|s| {
                Claim { state: s, ..claimed() }
                    .on_ground(Ground::Holds)
                    .reject(county, "缺票据", today)
                    .map(|one| one.state)
            },
            &|s| {
                let one = Claim { state: s, township_first: true, ..claimed() };
                one.on_ground(Ground::Holds).record_township_review(id(OFFICER), "", today).map(|one| one.state)
            },
        ],
    );
    states::assert_matches_diagram(page, "claim", ClaimState::ALL, &[ClaimState::Claimed], steps);
    let entered = try_pay(&approved(), &money("1"), &[]).unwrap();
    let at = |state| Payment { state, ..entered.clone() };
    let second = (id(8), StaffRole::Supervision);
    let steps = states::collect_transitions(
        PaymentState::ALL,
        &[&|s| at(s).confirm(second, today).map(|one| one.state), &|s| {
            at(s).dispute(second, "没到账", today).map(|one| one.state)
        }],
    );
    states::assert_matches_diagram(page, "claim-2", PaymentState::ALL, &[PaymentState::Entered], steps);
}
