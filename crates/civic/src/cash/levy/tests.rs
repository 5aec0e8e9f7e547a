use super::*;
use crate::build::project::ConstructionType;
use crate::decide::resolution::{Resolution, ResolutionState};
use crate::ground::Grounded;
use crate::id::Id;
use crate::rules::levy::LevyTerms;
use crate::rules::overlay::{EditableRuleSetting, LocalPackDraft};
use crate::rules::{
    BilingualText, NATIONAL_2026_TOML, NATIONAL_CALENDAR_TOML, Pack, PackActivation, Rules, RulesInForce,
    SourceReliability,
};
use crate::states;
use crate::token::StrEnum;
use proptest::prelude::*;
use std::collections::BTreeSet;

fn day(text: &str) -> Day {
    Day::parse(text).unwrap()
}

fn id<T>(n: u128) -> Id<T> {
    Uuid::from_u128(n).into()
}

fn yuan(n: i64) -> Fen {
    Fen::new(n * 100)
}

fn days(n: i64) -> Workdays {
    Workdays::from_quarter_days(n * 4)
}

fn county() -> LevyTerms {
    LevyTerms {
        cap_fen: 2000,
        cap_days: 10,
        day_fen: 4500,
        day_year: 2026,
        busy_months: vec![9],
        ..LevyTerms::default()
    }
}

fn rules(terms: LevyTerms) -> Rules {
    let label = BilingualText { zh: "省".to_owned(), en: "province".to_owned() };
    let (from, settings) = (day("2026-01-01"), vec![EditableRuleSetting::Levy(Box::new(terms))]);
    let draft = LocalPackDraft {
        title: label.clone(),
        jurisdiction: "x".to_owned(),
        source: label,
        evidence: SourceReliability::V1,
        from,
        settings,
    };
    let packs = [NATIONAL_2026_TOML, NATIONAL_CALENDAR_TOML, &draft.to_toml("form-levy", 1)]
        .map(|text| Pack::parse(text).unwrap());
    let activation = PackActivation { pack: "form-levy".to_owned(), version: 1, place: id(1), from, until: None };
    Rules::new(packs.to_vec(), vec![activation]).unwrap()
}

fn on<'r>(rules: &'r Rules, text: &str) -> RulesInForce<'r> {
    rules.rules_in_force_at(&[id(1)], day(text))
}

fn form() -> LevyPlanForm<'static> {
    LevyPlanForm {
        title: "路",
        aim: LevyPurpose::Road,
        nature: ConstructionType::New,
        spot: "西巷",
        scale: "180米",
        upkeep: "轮流扫",
        each: "15",
        each_days: "2",
        others: ["4.4万", "", "", "", ""],
        from: day("2026-04-01"),
        until: day("2026-08-31"),
        keeper: "柳会计",
        checkers: "葛守田",
        proposer: LevyProposerKind::Committee,
        proposers: 0,
        lawful: true,
    }
}

const VILLAGE: VillageHeadcount = VillageHeadcount { adults: 95, representatives: 20 };

/// Twelve households, each with a labourer and one other person.
fn levy(state: LevyState) -> (Levy, Vec<HouseholdLevyDue>) {
    let rules = rules(county());
    let mut one = Levy {
        id: id(2),
        matter: id(3),
        place: id(1),
        plan: parse_levy_plan(&form(), VILLAGE, &on(&rules, "2026-04-01")).unwrap(),
        sums: DueTotals::default(),
        changes: Vec::new(),
        state,
        rule: require_levy_terms(&on(&rules, "2026-04-01")).unwrap().rule,
        posted: Some((day("2026-04-01"), day("2026-04-08"))),
        adopted: None,
        agreed: (0, 0),
        reviewed: None,
        approved: Some((day("2026-05-06"), "8号".to_owned())),
        project: None,
        started_on: None,
        ended_on: None,
        reason: None,
        rest: None,
        created_at: Timestamp::from_millis(0),
        version: 1,
        ground: Ground::Holds,
    };
    let due = |n| {
        let heads = [true, false].map(|labourer| HouseholdMember {
            resident: id(n * 2 + u128::from(labourer)),
            labourer,
            exemption: None,
        });
        HouseholdLevyDue { heads: heads.to_vec(), ..HouseholdLevyDue::new(id(n), &one, id(n)) }
    };
    let dues: Vec<HouseholdLevyDue> = (100..112).map(due).collect();
    one.sums = DueTotals::from_dues(&dues, one.plan.rate);
    (one, dues)
}

fn resolution(on: &str) -> Resolution {
    Resolution {
        id: id(9),
        matter: id(3),
        place: id(1),
        meeting: id(9),
        motion: id(9),
        count: id(9),
        bare_text: String::new(),
        who_acts: String::new(),
        deadline: None,
        resolved_on: day(on),
        effective_on: day(on),
        sum: None,
        state: ResolutionState::Recorded,
        scans: Vec::new(),
        created_at: Timestamp::from_millis(0),
        version: 1,
        ground: Ground::Holds,
        ruling: None,
    }
}

fn agree(how: SignatureSource, on: &str) -> Option<HouseholdSignature> {
    Some(HouseholdSignature { opinion: HouseholdLevyOpinion::Agree, how, on: day(on), asked_by: None })
}

/// Adopts a posted levy of which the first `signed` households agreed on 10 April.
fn adopt(one: &Levy, signed: usize, voted_on: &str, represented: Option<u128>) -> Result<Levy, LevyRefusal> {
    let (_, mut dues) = levy(LevyState::Posted);
    dues.iter_mut().take(signed).for_each(|due| due.signature = agree(SignatureSource::Typed, "2026-04-10"));
    let represented: Option<BTreeSet<_>> = represented.map(|n| (100..100 + n).map(id).collect());
    let vote = AdoptionVote {
        resolution: &resolution(voted_on),
        path: &[id(1)],
        represented: represented.as_ref(),
        objections: &[],
    };
    one.adopt_by_resolution(&vote, &dues, &on(&rules(county()), voted_on))
}

#[test]
fn without_confirmed_caps_no_plan_is_read() {
    let rules = rules(county());
    assert_eq!(
        parse_levy_plan(&form(), VILLAGE, &rules.rules_in_force_at(&[], day("2026-04-01"))),
        Err(vec![LevyRefusal::NoCaps])
    );
    assert!(LevyTerms::default().validate().is_err(), "the program ships no caps");
    assert!(LevyTerms { men_until: 61, ..county() }.validate().is_err());
    assert!(LevyTerms { posting_days: 6, ..county() }.validate().is_err());
    assert!(LevyTerms { agree: [1, 1], ..county() }.validate().is_err());
    assert!(LevyTerms { day_year: 0, ..county() }.validate().is_err());
}

#[test]
fn a_plan_keeps_to_one_year_the_slack_season_and_enough_proposers() {
    let rules = rules(county());
    let faults =
        |form: LevyPlanForm<'_>| parse_levy_plan(&form, VILLAGE, &on(&rules, "2026-04-01")).err().unwrap_or_default();
    assert_eq!(levy(LevyState::Draft).0.plan.total_funding(yuan(180)), yuan(44_180));
    assert_eq!(faults(LevyPlanForm { until: day("2027-01-01"), ..form() }), [LevyRefusal::Period]);
    assert!(matches!(
        faults(LevyPlanForm { until: day("2026-09-01"), ..form() })[..],
        [LevyRefusal::Busy { month: 9, .. }]
    ));
    assert_eq!(faults(LevyPlanForm { until: day("2026-09-01"), each_days: "", ..form() }), []);
    assert_eq!(
        faults(LevyPlanForm { each: "", each_days: "0", lawful: false, ..form() }),
        [LevyRefusal::Nothing, LevyRefusal::Undeclared]
    );
    for (proposer, needed, all) in [(LevyProposerKind::Villagers, 10, 95), (LevyProposerKind::Representatives, 7, 20)] {
        assert_eq!(faults(LevyPlanForm { proposer, proposers: needed, ..form() }), []);
        assert_eq!(
            faults(LevyPlanForm { proposer, proposers: needed - 1, ..form() }),
            [LevyRefusal::Proposers { needed: needed.into(), all }]
        );
    }
}

#[test]
fn each_code_exempts_from_its_part_and_a_labourer_pays_only_where_the_rule_says_so() {
    let cases = [
        (true, None, false, (0, 2)),
        (true, None, true, (15, 2)),
        (false, None, false, (15, 0)),
        (true, Some(LevyExemptionCode::A), true, (0, 0)),
        (true, Some(LevyExemptionCode::B), false, (0, 0)),
        (true, Some(LevyExemptionCode::B), true, (15, 0)),
        (true, Some(LevyExemptionCode::C), true, (0, 2)),
        (false, Some(LevyExemptionCode::C), false, (0, 0)),
    ];
    for (labourer, exemption, both, (money, work)) in cases {
        let owed = HouseholdMember { resident: id(1), labourer, exemption }.amount_owed(LevyRate {
            each: yuan(15),
            days: days(2),
            both,
        });
        assert_eq!(owed, MoneyAndDays { money: yuan(money), days: days(work) }, "{labourer} {exemption:?} {both}");
    }
    let (one, mut dues) = levy(LevyState::Draft);
    assert_eq!(
        (one.sums.payers, one.sums.labourers, one.sums.owed),
        (12, 12, MoneyAndDays { money: yuan(180), days: days(24) })
    );
    for (n, shown) in [(4, None), (5, Some(5))] {
        dues.iter_mut().take(n).for_each(|due| due.heads[1].exemption = Some(LevyExemptionCode::A));
        assert_eq!(DueTotals::from_dues(&dues, one.plan.rate).exempt, shown);
    }
}

#[test]
fn the_caps_hold_for_each_person_over_all_levies_of_the_year() {
    let ((one, dues), rules) = (levy(LevyState::Draft), rules(county()));
    let [labourer, payer] = dues[3].heads[..] else { panic!("two people") };
    let beside = |head, each, work| {
        check_yearly_caps_per_person(
            one.plan.rate,
            &dues,
            &[(head, LevyRate { each: Fen::new(each), days: Workdays::from_quarter_days(work), both: false })],
            &on(&rules, "2026-04-01"),
        )
    };
    assert_eq!(beside(payer, 500, 0), Ok(()));
    assert!(matches!(beside(payer, 501, 0), Err(LevyRefusal::MoneyCap { free, .. }) if free == Fen::new(1499)));
    assert_eq!(beside(labourer, 2000, 32), Ok(()));
    assert!(matches!(beside(labourer, 0, 33), Err(LevyRefusal::DaysCap { .. })));
    assert_eq!(
        beside(HouseholdMember { resident: id(7), ..payer }, 2000, 0),
        Ok(()),
        "another village's person takes no room"
    );
}

/// A household with these people.
fn household(heads: Vec<HouseholdMember>) -> HouseholdLevyDue {
    let (less, instead) = (MoneyAndDays::default(), Fen::default());
    HouseholdLevyDue {
        id: id(4),
        levy: id(2),
        matter: id(3),
        household: id(4),
        heads,
        signature: None,
        signer: None,
        less,
        instead,
        version: 1,
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    /// A levy is its fen, its quarters of a day, whether labourers pay too, and for each of four people whether it asks them and with which marks.
    #[test]
    fn a_levy_is_taken_exactly_if_it_leaves_everybody_within_the_caps_of_the_year(
        levies in prop::collection::vec(
            (0..=1200_i64, 0..=24_i64, any::<bool>(), prop::collection::vec(prop::option::of((any::<bool>(), 0..6_usize)), 4)),
            1..12,
        ),
    ) {
        const CODES: [Option<LevyExemptionCode>; 6] = [Some(LevyExemptionCode::A), Some(LevyExemptionCode::B), Some(LevyExemptionCode::C), None, None, None];
        let rules = rules(LevyTerms { both: true, ..county() });
        let in_force = on(&rules, "2026-04-01");
        // The fen and quarters of each person in the levies that were taken.
        let (mut year, mut elsewhere) = ([(0_i64, 0_i64); 4], Vec::new());
        for (fen, quarters, both, people) in levies {
            let (mut after, mut heads) = (year, Vec::new());
            for ((n, marks), sums) in (10_u128..).zip(people).zip(&mut after) {
                let Some((labourer, code)) = marks else { continue };
                let called = labourer && quarters > 0;
                sums.0 += if code == 0 || code == 2 || (called && !both) { 0 } else { fen };
                sums.1 += if code == 0 || code == 1 || !called { 0 } else { quarters };
                heads.push(HouseholdMember { resident: id(n), labourer, exemption: CODES[code] });
            }
            let rate = LevyRate { each: Fen::new(fen), days: Workdays::from_quarter_days(quarters), both };
            let dues: Vec<HouseholdLevyDue> = heads.chunks(2).map(|two| household(two.to_vec())).collect();
            let taken = check_yearly_caps_per_person(rate, &dues, &elsewhere, &in_force).is_ok();
            prop_assert_eq!(taken, after.iter().all(|(fen, quarters)| *fen <= 2000 && *quarters <= 40));
            if taken {
                year = after;
                elsewhere.extend(heads.into_iter().map(|head| (head, rate)));
            }
        }
        // Whatever was drawn, each person can be asked for the rest of both caps and for nothing more.
        for (n, (fen, quarters)) in (10_u128..).zip(year) {
            let dues = [household(vec![HouseholdMember { resident: id(n), labourer: true, exemption: None }])];
            let beyond = |more_fen: i64, more_quarters: i64| {
                let (each, days) = (Fen::new(2000 - fen + more_fen), Workdays::from_quarter_days(40 - quarters + more_quarters));
                check_yearly_caps_per_person(LevyRate { each, days, both: true }, &dues, &elsewhere, &in_force)
            };
            prop_assert_eq!(beyond(0, 0), Ok(()));
            let money = matches!(beyond(1, 0), Err(LevyRefusal::MoneyCap { free, .. }) if free.as_i64() == 2000 - fen);
            let labour = matches!(beyond(0, 1), Err(LevyRefusal::DaysCap { .. }));
            prop_assert!(money && labour);
        }
    }
}

#[test]
fn the_vote_follows_the_posting_and_needs_more_than_half_of_the_households() {
    let (one, _) = levy(LevyState::Posted);
    assert_eq!(adopt(&one, 12, "2026-04-08", None), Err(LevyRefusal::VotedEarly { until: day("2026-04-08") }));
    assert!(
        matches!(adopt(&one, 12, "2026-04-09", None), Err(LevyRefusal::Signatures { .. })),
        "signed after the vote"
    );
    assert!(matches!(adopt(&one, 6, "2026-04-10", None), Err(LevyRefusal::Signatures { needed: 7, .. })));
    assert_eq!(adopt(&one, 7, "2026-04-10", None).unwrap().agreed, (7, 12));
    assert!(matches!(adopt(&one, 12, "2026-04-10", Some(7)), Err(LevyRefusal::Represented { have: 7, needed: 8, .. })));
    assert!(matches!(adopt(&one, 4, "2026-04-10", Some(8)), Err(LevyRefusal::Signatures { needed: 5, .. })));
    assert_eq!(adopt(&one, 5, "2026-04-10", Some(8)).unwrap().agreed, (0, 0), "eight are too few to show");
}

#[test]
fn the_countys_clock_counts_working_days() {
    let reviewed = levy(LevyState::Adopted).0.record_township_review(&on(&rules(county()), "2026-04-17")).unwrap();
    assert_eq!(reviewed.reviewed, Some((day("2026-04-17"), day("2026-04-28"))));
}

#[test]
fn staff_cannot_touch_a_households_own_signature_nor_add_a_labourer_after_the_posting() {
    let ((one, dues), today) = (levy(LevyState::Posted), day("2026-04-05"));
    let typed = dues[0].set_signature(&one, agree(SignatureSource::Typed, "2026-04-01"), today).unwrap();
    let own = typed.set_signature(&one, agree(SignatureSource::Own, "2026-04-05"), today).unwrap();
    assert_eq!(
        own.set_signature(&one, agree(SignatureSource::Photo, "2026-04-05"), today),
        Err(LevyRefusal::SignedOwn)
    );
    assert_eq!(own.set_signature(&one, None, today), Err(LevyRefusal::SignedOwn));
    assert!(typed.set_signature(&one, agree(SignatureSource::Typed, "2026-03-31"), today).is_err());
    let mark = |head, paid| {
        own.set_labourer_and_exemption_flags(
            &one,
            &[head],
            MoneyAndDays { money: yuan(paid), ..MoneyAndDays::default() },
            &county(),
        )
    };
    let payer = own.heads[1];
    assert_eq!(mark(HouseholdMember { labourer: true, ..payer }, 0), Err(LevyRefusal::Raised));
    assert_eq!(mark(HouseholdMember { labourer: false, ..own.heads[0] }, 0), Err(LevyRefusal::Raised));
    assert_eq!(
        mark(HouseholdMember { exemption: Some(LevyExemptionCode::C), ..payer }, 0),
        Err(LevyRefusal::Exemption)
    );
    assert_eq!(
        mark(HouseholdMember { exemption: Some(LevyExemptionCode::A), ..payer }, 1),
        Err(LevyRefusal::BelowPaid)
    );
}

#[test]
fn money_in_place_of_labour_needs_the_households_request_and_the_years_price() {
    let (one, dues) = levy(LevyState::Collecting);
    let ask = |typed, own, terms: LevyTerms| {
        LevyReliefRequest::new_request(
            (&one, &dues[0], &[], MoneyAndDays::default()),
            (LevyReliefKind::Instead, typed),
            (own, None),
            &terms,
            (id(5), day("2026-05-07")),
        )
    };
    assert_eq!(ask("1.5", true, county()).unwrap().instead, Fen::new(6750));
    assert_eq!(ask("1.5", false, county()), Err(LevyRefusal::NoRequest));
    assert_eq!(ask("1.5", true, LevyTerms { day_year: 2025, ..county() }), Err(LevyRefusal::NoPrice { year: 2026 }));
    assert!(matches!(ask("2.25", true, county()), Err(LevyRefusal::ReliefDaysOver { .. })));
    let mut due = HouseholdLevyDue {
        less: MoneyAndDays { days: days(2), ..MoneyAndDays::default() },
        instead: yuan(90),
        ..dues[0].clone()
    };
    assert_eq!(due.total_owed(one.plan.rate), MoneyAndDays { money: yuan(105), days: days(0) });
    due.heads[0].exemption = Some(LevyExemptionCode::B);
    assert_eq!(due.total_owed(one.plan.rate).money, yuan(15), "the money goes with the days that it stood for");
}

#[test]
fn a_receipt_needs_its_paper_and_a_second_person_and_never_exceeds_the_due() {
    let (one, dues) = levy(LevyState::Collecting);
    let form = ReceiptForm {
        amount: "10",
        till: Some(id(4)),
        number: "No. ００１２",
        task: "",
        on: day("2026-05-06"),
        photo: Some(id(6)),
    };
    let enter = |form: ReceiptForm<'_>, before: &[Receipt]| {
        Receipt::from_form((&one.in_force().unwrap(), &dues[0], before), &form, (id(5), id(7), day("2026-05-07")))
    };
    let first = enter(form, &[]).unwrap();
    assert_eq!(first.number(), Some("0012"));
    assert_eq!(enter(ReceiptForm { photo: None, ..form }, &[]), Err(vec![LevyRefusal::NoPhoto]));
    assert!(enter(ReceiptForm { on: day("2026-05-05"), ..form }, &[]).is_err(), "before the approval");
    assert_eq!(enter(form, std::slice::from_ref(&first)), Err(vec![LevyRefusal::MoneyOver { open: yuan(5) }]));
    assert!(enter(form, &[first.mark_void(&one, "写错了").unwrap()]).is_ok());
    assert_eq!(first.confirm(id(7)), Err(LevyRefusal::EnteredByYou));
    assert_eq!(first.confirm(id(8)).unwrap().confirm(id(9)), Err(LevyRefusal::Settled));
}

#[test]
fn the_parts_of_a_rest_add_up_to_the_fen() {
    let (paid, mut before, mut parts) = ([1500, 0, 4500, 1, 3000, 777], 0, 0);
    for own in paid {
        let part =
            share_of_surplus(Fen::new(2001), (Fen::new(before), Fen::new(own), Fen::new(paid.iter().sum()))).as_i64();
        assert!((part * 9778 - own * 2001).abs() < 9778);
        (before, parts) = (before + own, parts + part);
    }
    assert_eq!(parts, 2001);
}

#[test]
fn the_diagram_draws_what_a_levy_can_do() {
    use crate::build::project::{Budget, Project, ProjectPlan as Works, ProjectPurpose, ProjectState};
    let (rules, today, at) = (rules(county()), day("2026-04-20"), |state| levy(state).0);
    let (text, in_force) = (String::new, on(&rules, "2026-04-20"));
    let plan = Works {
        bare_title: text(),
        what: text(),
        spot: text(),
        lead: text(),
        partners: None,
        nature: ConstructionType::New,
        purpose: ProjectPurpose::Public,
        scale: text(),
        from: today,
        until: today,
        upkeep: None,
        safety: None,
        result: None,
    };
    let project = Project {
        id: id(4),
        matter: id(3),
        place: id(1),
        resolution: None,
        plan,
        budget: Budget::default(),
        edition: 1,
        state: ProjectState::Planned,
        stopped_because: None,
        published_on: None,
        begun_on: None,
        built_on: None,
        ended_on: None,
        created_at: Timestamp::from_millis(0),
        version: 1,
        ground: Ground::Holds,
    };
    let steps = states::collect_transitions(
        LevyState::ALL,
        &[
            &|from| at(from).publish_plan(&in_force).map(|one| one.state),
            &|from| at(from).return_to_draft("x").map(|one| one.state),
            &|from| adopt(&at(from), 12, "2026-04-10", None).map(|one| one.state),
            &|from| at(from).record_township_review(&in_force).map(|one| one.state),
            &|from| at(from).approve("x", today).map(|one| one.state),
            &|from| at(from).start_collection(&project.in_force().unwrap(), today).map(|one| one.state),
            &|from| at(from).close_collection(0, today).map(|one| one.state),
            &|from| at(from).end_before_collection("x", today).map(|one| one.state),
        ],
    );
    states::assert_matches_diagram(
        include_str!("../../../../../docs/reference/levies.md"),
        "levy",
        LevyState::ALL,
        &[LevyState::Draft],
        steps,
    );
}

#[test]
fn a_change_of_the_sum_keeps_its_day_once_collection_has_begun() {
    let owing = |fen| DueTotals {
        owed: MoneyAndDays { money: Fen::new(fen), ..MoneyAndDays::default() },
        ..DueTotals::default()
    };
    let approved =
        Levy { started_on: None, ..levy(LevyState::Approved).0 }.with_due_totals(owing(9000), day("2026-04-20"));
    let started = Levy { started_on: Some(day("2026-04-30")), ..approved };
    let changes = [(8500, "2026-05-03"), (7000, "2026-05-03"), (7000, "2026-05-09"), (11_500, "2026-06-01")];
    let changed = changes.into_iter().fold(started, |one, (fen, on)| one.with_due_totals(owing(fen), day(on)));
    assert_eq!(changed.changes, [(day("2026-05-03"), Fen::new(-2000)), (day("2026-06-01"), Fen::new(4500))]);
    assert_eq!(changed.collection_start_day_and_amount(), Some((day("2026-04-30"), Fen::new(9000))));
    assert_eq!(Levy::parse_amount_changes(&changed.serialise_amount_changes()), Some(changed.changes));
}

#[test]
fn no_number_of_paper_signatures_lets_the_committee_tell_a_lone_online_opinion() {
    let (rules, resolution) = (rules(county()), resolution("2026-04-10"));
    let vote = AdoptionVote { resolution: &resolution, path: &[id(1)], represented: None, objections: &[] };
    let in_force = on(&rules, "2026-04-10");
    for paper in 0..12 {
        let [yes, no] = [HouseholdLevyOpinion::Agree, HouseholdLevyOpinion::Disagree].map(|opinion| {
            let (one, mut dues) = levy(LevyState::Posted);
            dues.iter_mut().take(paper).for_each(|due| due.signature = agree(SignatureSource::Typed, "2026-04-10"));
            dues[11].signature =
                agree(SignatureSource::Own, "2026-04-10").map(|own| HouseholdSignature { opinion, ..own });
            (
                one.adopt_by_resolution(&vote, &dues, &in_force),
                one.check_withheld_signatures(&vote, &dues, &in_force).is_ok(),
            )
        });
        assert_eq!(yes.0, no.0);
        assert_eq!((yes.1, no.1), (paper >= 6, paper >= 7), "the township gets the true count");
    }
}
