use super::comparison::{AccountReconciliationInput, reconcile_account};
use super::*;
use civic::build::import::statement::{self, BankInterestOrFee};
use civic::cash::cashbook::LegalBody;
use civic::cash::movement::Movement;
use civic::id::Id;
use civic::time::Timestamp;

const HEAD: &str = "交易日期,收入金额,支出金额,余额,流水号,摘要\n";

fn id<T>(n: u128) -> Id<T> {
    Id::from(Uuid::from_u128(n))
}
fn day(text: &str) -> Day {
    Day::parse(&format!("2026-{text}")).unwrap()
}
fn yuan(n: i64) -> Fen {
    Fen::new(n * 100)
}
fn book() -> Cashbook {
    Cashbook {
        id: id(1),
        village: id(2),
        body: LegalBody::Committee,
        reporter: id(3),
        cash_limit: None,
        unchecked: None,
        drawn: None,
        signing: civic::cash::cashbook::SigningWay::Here,
        signing_since: None,
        ended_on: None,
        opened_on: day("02-01"),
        closed: Month::parse("2026-02"),
        created_at: Timestamp::from_millis(0),
        version: 1,
    }
}
fn bank() -> Till {
    let name = "农商银行".to_owned();
    Till { id: id(4), cashbook: id(1), kind: CashOrBankKind::Bank, name, digits: None, closed_on: None, version: 1 }
}
fn cell() -> AccountFundPair {
    AccountFundPair { till: id(4), purse: id(5) }
}
fn march() -> MonthEnd {
    start_month_end(id(6), &book())
}

/// A book that began March with 1,000 yuan. Each movement is a day of March and signed yuan.
fn ground(moved: &[(i8, i64)]) -> AccountReconciliationInput {
    let movement = |(number, &(on, change)): (i64, &(i8, i64))| Movement {
        id: id(100 + u128::from(number.unsigned_abs())),
        cashbook: id(1),
        number,
        voucher: number,
        day: Day::new(2026, 3, on).unwrap(),
        amount: yuan(change.abs()),
        from: (change < 0).then(cell),
        to: (change > 0).then(cell),
        item: if change < 0 { CashCategory::Works } else { CashCategory::Rent },
        cause: MovementCause::without_id(MovementCauseKind::Typed),
        project: None,
        facility: None,
        matter: None,
        words: None,
        reference: None,
        corrects: None,
        reverses: None,
        entered_by: None,
        recorded_at: Timestamp::from_millis(0),
    };
    AccountReconciliationInput {
        till: bank(),
        balance: yuan(1000 + moved.iter().map(|(_, change)| change).sum::<i64>()),
        movements: (1..).zip(moved).map(movement).collect(),
        carried: Vec::new(),
        opened_on: day("02-01"),
    }
}

fn read(text: &str) -> Result<BankStatement, Vec<&'static str>> {
    let table = civic::people::table::parse_table(text, statement::STATEMENT_COLUMNS).unwrap();
    statement::read_statement(&table, &|_| Default::default())
        .map_err(|faults| faults.iter().map(|one| one.key).collect())
}
fn sent(end: &MonthEnd, text: &str) -> Result<(MonthEnd, LineMergeCounts), MonthEndRefusal> {
    end.with_bank_export((&book(), &bank()), &read(text).unwrap(), false)
}
/// March with an export that begins at 1,000 yuan.
fn exported(lines: &[(i8, i64)]) -> MonthEnd {
    let mut balance = 1000_i64;
    let row = |(on, change): &(i8, i64)| {
        balance += change;
        format!("2026-03-{on:02},{},{},{balance},,\n", change.max(&0), (-change).max(0))
    };
    sent(&march(), &(HEAD.to_owned() + &lines.iter().map(row).collect::<String>())).unwrap().0
}
fn unmatched(end: &MonthEnd, ground: &AccountReconciliationInput) -> Vec<(DifferenceKind, i64)> {
    reconcile_account(end, ground).unmatched.iter().map(|one| (one.kind, one.amount.as_i64() / 100)).collect()
}
fn name(end: &MonthEnd, ground: &AccountReconciliationInput, kind: DifferenceKind, amount: &str) -> MonthEnd {
    let typed = DifferenceExplanationForm {
        kind: Some(kind),
        amount: amount.to_owned(),
        name: "在路上".to_owned(),
        line: None,
    };
    end.add_difference(&reconcile_account(end, ground), &typed).unwrap()
}
fn close(end: &MonthEnd, ground: &AccountReconciliationInput, on: &str) -> Result<MonthEnd, Vec<MonthEndRefusal>> {
    let closing = MonthClosing { on: day(on), by: Some(id(7)), totals: MonthEndTotals::default() };
    end.close(&book(), &[reconcile_account(end, ground)], closing).map(|(end, _)| end)
}
fn check(end: &MonthEnd, by: u128, verdict: SupervisionVerdict, remark: &str) -> Result<MonthEnd, MonthEndRefusal> {
    end.record_supervision_verdict(
        &book(),
        SupervisionCheck { on: day("04-03"), by: Some(id(by)), verdict, remark: Some(remark.to_owned()) },
    )
}

#[test]
fn a_month_stays_open_until_its_gap_is_named() {
    let ground =
        AccountReconciliationInput { balance: Fen::new(1_234_567 + 800_000 - 321_050), ..ground(&[(31, 100)]) };
    let till = bank().name;
    assert_eq!(close(&march(), &ground, "04-01"), Err(vec![MonthEndRefusal::Unstated { till: till.clone() }]));
    assert!(march().with_closing_balance(id(4), yuan(1), day("03-30")).is_err());
    let end = march().with_closing_balance(id(4), Fen::new(1_703_517), day("03-31")).unwrap();
    assert_eq!(close(&end, &ground, "04-01"), Err(vec![MonthEndRefusal::Gap { till, gap: yuan(100) }]));
    assert_eq!(unmatched(&end, &ground), [(DifferenceKind::NotPaidIn, 100)], "the likely cause");
    assert!(close(&name(&end, &ground, DifferenceKind::NotPaidOut, "100"), &ground, "04-01").is_err());
    let end = name(&end, &ground, DifferenceKind::NotPaidIn, "100");
    assert_eq!(end.differences[0].movement, Some(id(101)));
    assert_eq!(close(&end, &ground, "03-31"), Err(vec![MonthEndRefusal::NotOver { last: day("03-31") }]));
    let closed = close(&end, &ground, "04-01").unwrap();
    assert_eq!(closed.remove_difference(0), Err(MonthEndRefusal::Closed));
    assert_eq!(closed.with_closing_balance(id(4), yuan(1), day("04-02")), Err(MonthEndRefusal::Closed));
}

#[test]
fn a_line_in_two_exports_counts_once_and_two_equal_lines_both_count() {
    let rows = ["02-27,50,,1000,,", "03-05,,200,800,,", "03-05,200,,1000,,", "03-05,,200,800,,", "03-09,,200,600,,"];
    let text = |rows: &[&str]| rows.iter().fold(HEAD.to_owned(), |all, row| format!("{all}2026-{row}\n"));
    let (whole, merged) = sent(&march(), &text(&rows)).unwrap();
    assert_eq!((merged, whole.tills[0].balance), (LineMergeCounts { new: 4, known: 0, outside: 1 }, Some(yuan(600))));
    for (first, second, known) in [(0..4, 1..5, 3), (1..5, 0..3, 2), (0..5, 0..5, 4), (4..5, 0..4, 0)] {
        let (end, merged) = sent(&sent(&march(), &text(&rows[first])).unwrap().0, &text(&rows[second])).unwrap();
        assert_eq!((&end, merged.known), (&whole, known));
    }
    let bare = "日期,金额\n2026-03-05,-200\n2026-03-05,-200\n";
    assert_eq!(sent(&whole, bare).unwrap(), (whole.clone(), LineMergeCounts { new: 0, known: 2, outside: 0 }));
    let (twice, _) = sent(&sent(&march(), bare).unwrap().0, bare).unwrap();
    assert_eq!((twice.tills[0].lines.len(), twice.tills[0].balance), (2, None));
    let serial = |n: &str| format!("日期,金额,流水号\n2026-03-05,-200,{n}\n");
    let first = sent(&march(), &serial("A1")).unwrap().0;
    assert_eq!(["a1", "A2"].map(|n| sent(&first, &serial(n)).unwrap().1.new), [0, 1]);
    let lines = &first.tills[0].lines;
    assert_eq!(bank_line::parse_lines(&bank_line::serialise_lines(lines)).as_ref(), Some(lines));
    assert_eq!(bank_line::parse_lines("2026-03-05 -200 x  \n"), None);
}

#[test]
fn an_export_of_another_month_or_with_days_missing_is_refused() {
    let end = exported(&[(5, -200)]);
    let apart = sent(&end, &format!("{HEAD}2026-03-20,,10,500,,\n"));
    assert_eq!(apart, Err(MonthEndRefusal::Apart { day: day("03-20") }));
    let other = sent(&end, &format!("{HEAD}2026-04-20,,10,500,,\n"));
    assert_eq!(other, Err(MonthEndRefusal::OtherMonth { from: day("04-20"), until: day("04-20") }));
}

#[test]
fn debit_read_as_money_in_is_noticed() {
    for rows in ["2026-03-05,200,,800,,\n2026-03-06,,50,850,,\n", "2026-03-05,200,,800,,\n2026-03-06,200,,600,,\n"] {
        assert_eq!(read(&format!("{HEAD}{rows}")), Err(vec!["ledger-row-turned"]));
    }
    let (end, ground) = (exported(&[(5, -200)]), ground(&[(5, 200)]));
    assert_eq!(reconcile_account(&end, &ground).unmatched.iter().filter(|one| one.turned).count(), 2);
    let typed = march().with_closing_balance(id(4), yuan(800), day("04-01")).unwrap();
    assert!(reconcile_account(&typed, &ground).unmatched[0].turned);
}

#[test]
fn lines_match_by_day_by_sum_and_by_serial_number_and_a_reversal_cancels() {
    let agrees =
        |lines: &[(i8, i64)], ground: AccountReconciliationInput| close(&exported(lines), &ground, "04-01").is_ok();
    assert!(agrees(&[(6, -200), (8, -70)], ground(&[(7, -70), (8, -200)])));
    for (lines, book, guess) in [
        (&[(6, -200), (28, -70)], &[(7, -70), (8, -200)][..], "three weeks apart"),
        (&[(2, 5), (20, 60)], &[(2, 5), (4, 10), (6, 20), (9, 30)], "three receipts, one deposit"),
        (&[(6, -30), (7, -40)], &[(6, -70)], "one payment, two transfers"),
    ] {
        assert!(!agrees(lines, ground(book)), "{guess}");
        let found = reconcile_account(&exported(lines), &ground(book));
        let keys = found.pairs[0].list_keys();
        let keys: Vec<&str> = keys.iter().map(String::as_str).collect();
        let confirmed = exported(lines).decide_pair(&found, &keys, true, (id(9), day("04-01"))).unwrap();
        assert!(close(&confirmed, &ground(book), "04-01").is_ok(), "{guess}");
    }
    let mut again = ground(&[(5, -100), (6, 100), (7, -100)]);
    assert!(!agrees(&[(5, -100)], again.clone()), "two lines that add up to nothing still need their names");
    again.movements[1].reverses = Some(id(101));
    assert!(agrees(&[(5, -100)], again));

    let mut two = ground(&[(5, -100), (9, -100)]);
    two.movements[1].reference = Some("00 77".to_owned());
    let end = sent(&march(), &format!("{HEAD}2026-03-05,,100,900,77,\n")).unwrap().0;
    assert_eq!(reconcile_account(&end, &two).unmatched[0].movement, Some(id(101)));
}

#[test]
fn a_difference_is_carried_until_the_other_side_has_it() {
    let carried = |kind, amount| ExplainedDifference {
        till: id(4),
        kind,
        amount: yuan(amount),
        day: day("02-02"),
        movement: None,
        name: "电费".to_owned(),
    };
    let carried = vec![carried(DifferenceKind::NotPaidOut, 40), carried(DifferenceKind::OutNotBooked, 9)];
    let waiting = AccountReconciliationInput { carried: carried.clone(), ..ground(&[(5, 1)]) };
    assert_eq!(
        unmatched(&exported(&[(5, 1)]), &waiting),
        [(DifferenceKind::NotPaidOut, 40), (DifferenceKind::OutNotBooked, 9)]
    );
    assert!(
        unmatched(&exported(&[(25, -40)]), &AccountReconciliationInput { carried, ..ground(&[(20, -9)]) }).is_empty()
    );
}

#[test]
fn only_a_line_of_the_export_is_booked_and_no_large_fee() {
    let end = sent(&march(), &format!("{HEAD}2026-03-21,3,,1003,,季度结息\n2026-03-22,,600,403,,王某\n")).unwrap().0;
    let found = reconcile_account(&end, &ground(&[]));
    assert_eq!([found.unmatched[0].nature, found.unmatched[1].nature], [Some(BankInterestOrFee::Interest), None]);
    let typed = |item, amount: &str, on| MissingBankLineForm {
        item: Some(item),
        amount: amount.to_owned(),
        day: day(on),
        words: String::new(),
    };
    let refused =
        |typed: MissingBankLineForm| end.draft_missing_bank_line(&found, cell(), &typed).unwrap_err().remove(0);
    assert_eq!(refused(typed(CashCategory::Interest, "4", "03-21")), MonthEndRefusal::NoLine);
    assert_eq!(refused(typed(CashCategory::BankFee, "3", "03-21")), MonthEndRefusal::NoLine);
    assert_eq!(refused(typed(CashCategory::BankFee, "600", "03-22")), MonthEndRefusal::Fee);
    assert_eq!(refused(typed(CashCategory::Gift, "3", "03-21")), MonthEndRefusal::Item);
    assert!(matches!(refused(typed(CashCategory::Interest, "3", "04-01")), MonthEndRefusal::Outside { .. }));
    let named = name(&end, &ground(&[]), DifferenceKind::InNotBooked, "3");
    let (next, draft) = named
        .draft_missing_bank_line(
            &reconcile_account(&named, &ground(&[])),
            cell(),
            &typed(CashCategory::Interest, "3", "03-21"),
        )
        .unwrap();
    assert_eq!((next, draft.to, draft.amount), (end.clone(), Some(cell()), yuan(3)));
}

#[test]
fn another_person_checks_and_the_diagram_draws_what_a_month_can_do() {
    let open = march().with_closing_balance(id(4), yuan(1000), day("04-01")).unwrap();
    let closed = close(&open, &ground(&[]), "04-01").unwrap();
    for own in [3, 7] {
        assert_eq!(check(&closed, own, SupervisionVerdict::Agreed, ""), Err(MonthEndRefusal::OwnWork));
    }
    assert!(check(&closed, 8, SupervisionVerdict::Doubted, " ").is_err());
    let checked = check(&closed, 8, SupervisionVerdict::Doubted, "第2笔没有票").unwrap();
    let at = |state| [&open, &closed, &checked].into_iter().find(|one| one.state == state).unwrap();
    let steps = list_transitions(
        MonthEndState::ALL,
        &[&|s| close(at(s), &ground(&[]), "04-01").map(|one| one.state).map_err(drop), &|s| {
            check(at(s), 8, SupervisionVerdict::Agreed, "").map(|one| one.state).map_err(drop)
        }],
    );
    let page = include_str!("../../../../docs/reference/month-end.md");
    let diagram = page.split("<!-- diagram: month_end -->").nth(1).unwrap().split("```").nth(1).unwrap();
    let drawn = diagram.lines().filter_map(|line| line.split(':').next()?.trim().split_once(" --> "));
    assert_eq!(steps, drawn.filter(|(from, to)| *from != "[*]" && *to != "[*]").collect());
}

fn list_transitions<T: civic::token::StrEnum, R>(
    all: &[T],
    steps: &[&dyn Fn(T) -> Result<T, R>],
) -> std::collections::BTreeSet<(&'static str, &'static str)> {
    all.iter()
        .flat_map(|from| steps.iter().filter_map(|step| Some((from.as_str(), step(*from).ok()?.as_str()))))
        .collect()
}
