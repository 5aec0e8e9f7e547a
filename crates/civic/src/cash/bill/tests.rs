use super::*;
use crate::cash::movement::CashCategory;
use crate::id::Id;
use crate::refusal::Refuse;
use crate::rules::spending::SpendingRule;
use crate::rules::{EXAMPLE_PACKS, Pack, RuleContent};
use crate::states;

fn id<T>(n: u128) -> Id<T> {
    Id::from(Uuid::from_u128(n))
}
fn day(text: &str) -> Day {
    Day::parse(text).unwrap()
}
fn today() -> Day {
    day("2026-04-20")
}
fn by() -> (StaffRole, Day) {
    (StaffRole::Committee, today())
}
fn yuan(text: &str) -> Fen {
    Fen::parse_yuan(text).unwrap()
}
fn qunfeng() -> SpendingRule {
    let pack = Pack::parse(EXAMPLE_PACKS.iter().find(|(file, _)| file.starts_with("qunfeng")).unwrap().1).unwrap();
    let RuleContent::Spending(rule) = &pack.rules[0].value else { panic!("another kind of rule") };
    rule.as_ref().clone()
}
fn signer(n: u128, name: &str) -> Signer {
    Signer { account: id(n), name: name.to_owned(), household: Vec::new() }
}
fn ground() -> NewBillContext {
    NewBillContext {
        cashbook: id(1),
        place: id(2),
        closed: Some(day("2026-03-31")),
        purses: vec![(id(3), yuan("10万"))],
        title: None,
        open: true,
        matter: None,
        project: Some(id(4)),
        facility: None,
        item: Some(CashCategory::Works),
        lines: vec!["碎石".to_owned()],
        resolution: None,
        subject: None,
        way: ApprovalPath::Full,
        left: None,
    }
}
fn form(amount: &str) -> BillForm {
    BillForm {
        purpose: "碎石120方".to_owned(),
        payee: "石矶砂石场".to_owned(),
        amount: amount.to_owned(),
        day: Some(today()),
        purse: Some(id(3)),
        ..BillForm::default()
    }
}
fn written(n: u8, form: &BillForm, twins: &PossibleDuplicateBills) -> Result<Bill, Vec<BillRefusal>> {
    let (says, papers) =
        (form.validate(&ground(), today())?, vec![BillAttachment { file: id(n.into()), digest: [n; 32] }]);
    let with = (id(n.into()), n.into(), Timestamp::from_millis(0), today());
    create_bill((form, says, papers), (&ground(), twins, BillSigningOrder::CheckFirst), &signer(1, "葛大勇"), with)
}
fn bill(n: u8, amount: &str) -> Bill {
    written(n, &form(amount), &PossibleDuplicateBills::default()).unwrap()
}
/// Signs where the county has no rule.
fn sign(bill: &Bill, role: SignerRole, who: &Signer) -> Result<Bill, BillRefusal> {
    bill.sign((role, who), (&bill.required_review(&SpendingRule::default(), &[]), None, false), today())
}
fn next(bill: &Bill) -> Result<Bill, BillRefusal> {
    let role = bill.next_signer_role().unwrap_or(SignerRole::Witness);
    let n = SignerRole::ALL.iter().position(|one| *one == role).unwrap();
    sign(bill, role, &signer(10 + u128::try_from(n).unwrap(), "任小兰"))
}
fn steps(bill: Bill, n: usize) -> Bill {
    (0..n).fold(bill, |bill, _| next(&bill).unwrap())
}
fn paying(amount: &str) -> BillPaymentForm {
    BillPaymentForm { amount: amount.to_owned(), day: Some(today()), till: id(5), reference: "ZZ1".to_owned() }
}
fn pay(bill: &Bill, amount: &str, cash: bool) -> Result<Bill, Vec<BillRefusal>> {
    bill.pay(&paying(amount), (&qunfeng(), cash), today())
}

#[test]
fn a_band_includes_its_lowest_sum() {
    for (amount, nth) in [("0.01", 0), ("4,999.99", 0), ("5,000.00", 1), ("49,999.99", 1), ("5万", 2)] {
        let review = bill(1, amount).required_review(&qunfeng(), &[]);
        assert_eq!((review.nth, review.split, review.band.resolution), (nth, false, nth == 2), "{amount}");
    }
}

#[test]
fn three_bills_of_2000_for_one_payee_and_project_lie_in_the_second_band() {
    let (rule, third) = (qunfeng(), bill(3, "2000"));
    let respelt = BillForm { payee: "石矶 砂石场。".to_owned(), ..form("2000") };
    let others = [bill(1, "2000"), written(2, &respelt, &PossibleDuplicateBills::default()).unwrap(), third.clone()];
    let review = third.required_review(&rule, &others);
    assert_eq!((review.together, review.nth, review.split), (yuan("6000"), 1, true));
    let first = others[0].clone();
    let dated = |days: i32| Bill {
        project: None,
        says: BillInvoiceDetails { dated: today().plus_days(-days), ..first.says.clone() },
        ..first.clone()
    };
    assert!(
        third.is_summed_with_for_approval(&dated(90), &rule) && !third.is_summed_with_for_approval(&dated(91), &rule)
    );
    assert!(!third.is_summed_with_for_approval(&Bill { project: Some(id(9)), ..first.clone() }, &rule));
    assert!(!third.is_summed_with_for_approval(&first.withdraw("不买了", by()).unwrap(), &rule));
    let says = BillInvoiceDetails { payee: "另一家".to_owned(), item: CashCategory::Works, ..third.says.clone() };
    assert!(
        Bill { project: None, says, ..third.clone() }.is_summed_with_for_approval(&dated(1), &rule),
        "the same works"
    );
    let short = Bill { way: ApprovalPath::Short, ..third };
    assert_eq!(short.required_review(&rule, &[]).band.bodies, []);
    assert_eq!(short.required_review(&rule, &others).band, review.band, "splitting closes the short way");
}

#[test]
fn the_approver_waits_for_the_bodies_and_the_resolution_of_the_band() {
    let (checked, sum) = (steps(bill(1, "5万"), 2), yuan("5万"));
    let review = checked.required_review(&qunfeng(), &[]);
    let approve = |bill: &Bill, resolved| {
        bill.sign((SignerRole::Approver, &signer(7, "孟春霞")), (&review, None, resolved), today())
    };
    assert_eq!(approve(&checked, true), Err(BillRefusal::Body { body: ReviewingBody::TwoCommittees, sum }));
    let agree = |bodies: &[ReviewingBody]| {
        checked.record_reviewing_body_consents(&review, (bodies, Some(today()), "记录本第12页"), by())
    };
    assert_eq!(agree(&[ReviewingBody::Council]), Err(BillRefusal::NoBody));
    let agreed = agree(ReviewingBody::ALL).unwrap();
    assert_eq!(approve(&agreed, false), Err(BillRefusal::Resolution { sum }));
    assert_eq!(approve(&agreed, true).unwrap().state, BillState::Approved);
    let anew = agreed.replace_with_revision(bill(1, "6万"), StaffRole::Committee).unwrap();
    assert_eq!((anew.bodies_yet_to_consent(&review).len(), anew.next_signer_role()), (2, Some(SignerRole::Witness)));
}

#[test]
fn four_different_people_sign_in_the_order_of_the_county() {
    let (handler, witness, third) = (signer(1, "葛大勇"), signer(2, "任小兰"), signer(3, "潘丽琴"));
    let fresh = bill(1, "800");
    assert_eq!(sign(&fresh, SignerRole::Witness, &handler), Err(BillRefusal::Twice { role: SignerRole::Handler }));
    assert_eq!(sign(&fresh, SignerRole::Checker, &third), Err(BillRefusal::Turn { role: SignerRole::Witness }));
    let seen = sign(&fresh, SignerRole::Witness, &witness).unwrap();
    assert_eq!(sign(&seen, SignerRole::Checker, &witness), Err(BillRefusal::Twice { role: SignerRole::Witness }));
    assert_eq!(sign(&seen, SignerRole::Approver, &third), Err(BillRefusal::Turn { role: SignerRole::Checker }));
    let approved = sign(&Bill { order: BillSigningOrder::ApproveFirst, ..seen }, SignerRole::Approver, &third).unwrap();
    assert_eq!(approved.state, BillState::Signing);
    assert_eq!(sign(&approved, SignerRole::Checker, &third), Err(BillRefusal::Twice { role: SignerRole::Approver }));
    assert!(approved.link_resolution(id(8)).is_err(), "the approver signed for another resolution");
    assert_eq!(next(&approved).unwrap().state, BillState::Approved);
    let on_paper = |name: &str| {
        written(1, &BillForm { witness: name.to_owned(), ..form("800") }, &PossibleDuplicateBills::default())
    };
    assert_eq!(on_paper("葛 大勇"), Err(vec![BillRefusal::Witness]));
    assert_eq!(
        sign(&on_paper("潘丽琴").unwrap(), SignerRole::Checker, &third),
        Err(BillRefusal::Twice { role: SignerRole::Witness })
    );
}

#[test]
fn nobody_signs_for_money_to_the_own_household() {
    let approver = Signer { household: vec!["葛小军".to_owned()], ..signer(7, "孟春霞") };
    for (payee, person, own) in [
        ("", "孟春霞", true),
        ("", "葛 小军", true),
        ("", "柳春生、葛小军", true),
        ("葛小军五金店", "", true),
        ("", "葛小军民", false),
        ("春霞砂石场", "", false),
    ] {
        let typed = BillForm { payee: payee.to_owned(), person: person.to_owned(), ..form("800") };
        let checked = steps(written(1, &typed, &PossibleDuplicateBills::default()).unwrap(), 2);
        assert_eq!(
            sign(&checked, SignerRole::Approver, &approver).err(),
            own.then_some(BillRefusal::Own),
            "{payee}{person}"
        );
    }
}

#[test]
fn every_fault_of_the_form_stands_beside_its_field() {
    let fields = |form: BillForm| -> Vec<&str> {
        form.validate(&ground(), today()).err().unwrap_or_default().iter().filter_map(Refuse::field).collect()
    };
    assert_eq!(fields(BillForm::default()), ["purpose", "payee", "amount", "day", "purse"]);
    assert_eq!(fields(form("100000.01")), ["amount"]);
    assert!(fields(form("10万")).is_empty());
    assert_eq!(
        fields(BillForm {
            person: "柳春生".to_owned(), whole: "7".to_owned(), line: "水泥".to_owned(), ..form("8")
        }),
        ["payee", "whole", "line"]
    );
    assert_eq!(fields(BillForm { day: Some(today().plus_days(1)), ..form("8") }), ["day"]);
    assert_eq!(fields(BillForm { day: Some(day("2026-03-31")), ..form("8") }), ["late"]);
    assert!(fields(BillForm { day: Some(day("2026-03-31")), late: true, ..form("8") }).is_empty());
    assert!(fields(BillForm { day: Some(day("2026-04-01")), ..form("8") }).is_empty());
    let limited = NewBillContext { left: Some(yuan("7")), ..ground() };
    assert_eq!(form("8").validate(&limited, today()), Err(vec![BillRefusal::Limit { left: yuan("7") }]));
}

#[test]
fn a_short_number_names_a_receipt_only_with_its_payee_and_village() {
    let key = |payee: &str, receipt: &str, place| {
        BillInvoiceDetails { payee: payee.to_owned(), receipt: Some(receipt.to_owned()), ..bill(1, "8").says }
            .receipt_fingerprint(id(place))
    };
    assert_eq!(key("甲", "No. ００４２", 1), key("甲", "42", 1));
    assert!(key("甲", "42", 1) != key("乙", "42", 1) && key("甲", "42", 1) != key("甲", "42", 2));
    assert_eq!(key("甲", "2642 2000 0001 2345 6789", 1), key("乙", "26422000000123456789", 2));
    assert_eq!(key("甲", "--", 1), None);
}

#[test]
fn one_paper_is_paid_once_or_in_parts_of_its_sum() {
    let (first, place) = (bill(1, "600"), "竹溪村".to_owned());
    let of_file = |bill: &Bill| PossibleDuplicateBills {
        of_file: vec![(bill.clone(), place.clone())],
        ..PossibleDuplicateBills::default()
    };
    let part = |amount: &str| BillForm { whole: "1000".to_owned(), ..form(amount) };
    let same = Err(vec![BillRefusal::SameFile { number: 1, place: place.clone() }]);
    assert_eq!(written(2, &form("400"), &of_file(&first)), same);
    assert_eq!(written(2, &part("400"), &of_file(&first)), same, "the first bill was no part");
    assert!(written(1, &form("500"), &of_file(&first)).is_ok(), "a bill is no twin of itself");
    let first_part = written(1, &part("600"), &PossibleDuplicateBills::default()).unwrap();
    assert!(written(2, &part("400"), &of_file(&first_part)).is_ok());
    assert_eq!(written(2, &part("400.01"), &of_file(&first_part)), Err(vec![BillRefusal::Parts { left: yuan("400") }]));
    let mut retained = bill(1, "1000");
    retained.paid =
        Some(BillPayment { amount: yuan("950"), on: today(), till: id(9), reference: None, movement: id(9) });
    assert!(written(2, &part("50"), &of_file(&retained)).is_ok(), "the rest of a paper that was paid in part");
    assert_eq!(written(2, &part("51"), &of_file(&retained)), Err(vec![BillRefusal::Parts { left: yuan("50") }]));
    let says = BillInvoiceDetails { personal: true, payee: "张三等5人".to_owned(), ..retained.says };
    assert!(
        says.is_payable_to("张三") && !BillInvoiceDetails { payee: "张三丰".to_owned(), ..says }.is_payable_to("张三")
    );
    let of_day = PossibleDuplicateBills { of_day: vec![first], ..PossibleDuplicateBills::default() };
    assert_eq!(written(2, &form("600"), &of_day), Err(vec![BillRefusal::SameBill { number: 1 }]));
    assert!(written(2, &BillForm { another: true, ..form("600") }, &of_day).is_ok());
}

#[test]
fn cash_ends_at_the_limit_and_nobody_pays_more_than_was_approved() {
    let approved = steps(bill(1, "1000"), 3);
    assert!(pay(&approved, "999.99", true).is_ok() && pay(&approved, "1000", false).is_ok());
    assert_eq!(pay(&approved, "1000", true), Err(vec![BillRefusal::TransferOnly { from: yuan("1000") }]));
    assert_eq!(pay(&approved, "1000.01", false), Err(vec![BillRefusal::Above { approved: yuan("1000") }]));
    let bare = BillPaymentForm { reference: String::new(), ..paying("900") };
    assert!(approved.pay(&bare, (&qunfeng(), true), today()).is_ok());
    assert_eq!(approved.pay(&bare, (&qunfeng(), false), today()).unwrap_err()[0].field(), Some("reference"));
    let early = BillPaymentForm { day: Some(today().plus_days(-1)), ..paying("900") };
    assert_eq!(approved.pay(&early, (&qunfeng(), false), today()), Err(vec![BillRefusal::Early { day: today() }]));
}

#[test]
fn on_the_short_way_supervision_checks_before_the_payment_or_else_before_the_agency() {
    let unchecked = steps(Bill { way: ApprovalPath::Short, ..bill(1, "800") }, 2);
    for state in [BillState::Signing, BillState::Approved] {
        let refusal = BillRefusal::State { state: BillState::Signing };
        assert_eq!(pay(&Bill { state, ..unchecked.clone() }, "800", false), Err(vec![refusal]));
    }

    // Earlier releases paid first.
    let paid = Bill { checker: None, ..pay(&next(&unchecked).unwrap(), "800", false).unwrap() };
    assert_eq!(paid.waits(&())[0].kind, PendingTaskKind::BillCheck);
    assert_eq!(paid.submit_to_accounting_agency(1, today()), Err(BillRefusal::Unchecked { number: 1 }));
    let bounced = Bill { bundle: Some(1), ..paid.clone() }.reverse_payment("退票", by()).unwrap();
    assert_eq!(bounced.bundle, Some(1), "the number of a bundle is never given twice");
    assert_eq!(
        next(&paid).unwrap().submit_to_accounting_agency(1, today()).unwrap().waits(&())[0].kind,
        PendingTaskKind::BillTake
    );
}

#[test]
fn the_diagram_draws_what_a_bill_can_do() {
    let short = Bill { way: ApprovalPath::Short, ..bill(1, "800") };
    let mut found = Vec::new();
    for sample in [bill(1, "800"), steps(bill(1, "800"), 2), steps(bill(1, "800"), 3), steps(short, 2)] {
        let at = |state| Bill { state, ..sample.clone() };
        let state = |bill: Bill| bill.state;
        found.extend(states::collect_transitions(
            BillState::ALL,
            &[
                &|from| next(&at(from)).map(state),
                &|from| {
                    at(from)
                        .decline_to_sign(at(from).next_signer_role().unwrap_or(SignerRole::Witness), "不对", by())
                        .map(state)
                },
                &|from| at(from).replace_with_revision(bill(1, "700"), StaffRole::Committee).map(state),
                &|from| at(from).withdraw("不买了", by()).map(state),
                &|from| pay(&at(from), "800", false).map(state).map_err(|mut all| all.remove(0)),
                &|from| at(from).reverse_payment("退票", by()).map(state),
                &|from| at(from).submit_to_accounting_agency(1, today()).map(state),
                &|from| at(from).record_agency_booking("记字第3号", today()).map(state),
                &|from| at(from).return_from_accounting_agency("缺发票", by()).map(state),
                &|from| {
                    at(from).answer_returned_bill("补上了", (&[], &PossibleDuplicateBills::default()), by()).map(state)
                },
            ],
        ));
    }
    let page = include_str!("../../../../../docs/reference/bills.md");
    states::assert_matches_diagram(page, "bill", BillState::ALL, &[BillState::Signing], found);
}

#[test]
fn bills_to_the_contractor_are_compared_with_the_contract_its_changes_and_its_retention() {
    let signed_on = day("2026-03-01");
    let contract = crate::build::procedure::tender::Contract {
        sum: yuan("10000"),
        signed_on,
        from: signed_on,
        until: today(),
        retention: yuan("300"),
        months: 1,
    };
    let with = ContractPaymentContext { contract, contractor: "石矶 砂石场", orders: &[], accepted_on: None };
    let mut stranger = bill(3, "5000");
    stranger.says.payee = "别家".to_owned();
    let bills = [bill(1, "9000"), stranger.clone(), Bill { state: BillState::Withdrawn, ..bill(4, "5000") }];
    let over =
        |amount: &str, with: &ContractPaymentContext<'_>| bill(2, amount).contract_overrun(&bills, with, today());
    assert_eq!(over("700", &with), None);
    assert_eq!(
        over("700.01", &with),
        Some(ContractOverrun { billed: yuan("9700.01"), most: yuan("9700"), held: yuan("300") })
    );
    assert_eq!(stranger.contract_overrun(&[bill(1, "20000")], &with, today()), None);

    let most = |with: ContractPaymentContext<'_>| over("9000", &with).unwrap().most;
    assert_eq!(most(ContractPaymentContext { accepted_on: Some(day("2026-03-21")), ..with }), yuan("9700"));
    assert_eq!(most(ContractPaymentContext { accepted_on: Some(day("2026-03-20")), ..with }), yuan("10000"));
    let orders = [(signed_on, yuan("9000"), yuan("12000")), (day("2026-04-01"), yuan("12000"), yuan("12500"))];
    assert_eq!(most(ContractPaymentContext { orders: &orders, ..with }), yuan("10200"));
    assert_eq!(
        most(ContractPaymentContext { orders: &[(today(), yuan("12000"), yuan("10000"))], ..with }),
        yuan("9700")
    );
}
