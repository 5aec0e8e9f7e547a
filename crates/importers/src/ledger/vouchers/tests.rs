use super::*;
use civic::cash::Month;
use civic::cash::balance::Balances;
use civic::cash::movement::MovementCause;
use civic::id::Id;
use civic::time::Timestamp;
use civic::token::StrEnum;
use proptest::prelude::*;
use uuid::Uuid;

const LEVY: u128 = 0;
const OWN: u128 = 1;
const AWARD: u128 = 2;

fn id<T>(n: u128) -> Id<T> {
    Id::from(Uuid::from_u128(n))
}
fn day(text: &str) -> Day {
    Day::parse(text).unwrap()
}
fn yuan(n: i64) -> Fen {
    Fen::new(n * 100)
}
/// Till 0 is the bank, till 1 the cash box.
fn cell(till: u128, purse: u128) -> Option<AccountFundPair> {
    Some(AccountFundPair { till: id(till), purse: id(purse) })
}

fn movement(
    on: Day,
    amount: Fen,
    (from, to): (Option<AccountFundPair>, Option<AccountFundPair>),
    item: CashCategory,
) -> Movement {
    Movement {
        id: id(1),
        cashbook: id(1),
        number: 1,
        voucher: 1,
        day: on,
        amount,
        from,
        to,
        item,
        cause: MovementCause::without_id(MovementCauseKind::Typed),
        project: from.or(to).filter(|cell| cell.purse != id(OWN)).map(|_| id(7)),
        facility: None,
        matter: None,
        words: None,
        reference: None,
        corrects: None,
        reverses: None,
        entered_by: None,
        recorded_at: Timestamp::from_millis(0),
    }
}

fn drafted(period: Period, works: ProjectAccountingData, movements: &[Movement], price: &str) -> DraftVouchers {
    let tills = BTreeMap::from([(id(0), CashOrBankKind::Bank), (id(1), CashOrBankKind::CashBox)]);
    let purses = [(LEVY, FundPurpose::Levy(id(7))), (OWN, FundPurpose::Own), (AWARD, FundPurpose::Award(id(7)))];
    let purses = purses.into_iter().map(|(n, earmark)| (id(n), earmark)).collect();
    let mut drafting = DraftVouchersBuilder::new(period, tills, purses, BTreeMap::from([(id(7), works)])).unwrap();
    movements.iter().for_each(|one| drafting.add_movement(one).unwrap());
    drafting.finish(WorkdayPrice::parse_optional(price, "文件").unwrap().as_ref()).unwrap()
}

/// A levy that is collected, spent and finished in one year, as debit, credit and yuan.
fn levied(
    year: i16,
    (levy, paid): (i64, &[i64]),
    (days, price): (i64, &str),
    is_asset: bool,
) -> Vec<(&'static str, &'static str, i64)> {
    let on = |month| Day::new(year, month, 1).unwrap();
    let mut movements = vec![movement(on(2), yuan(levy), (None, cell(0, LEVY)), CashCategory::Levy)];
    movements.extend(paid.iter().map(|sum| movement(on(3), yuan(*sum), (cell(0, LEVY), None), CashCategory::Works)));
    let works = ProjectAccountingData {
        accepted_on: Some(on(4)),
        is_asset,
        days: Workdays::from_quarter_days(days * 4),
        levies: vec![(on(1), yuan(levy))],
        levy_changes: Vec::new(),
    };
    let drafts = drafted(Period::year_to_date(on(12)), works, &movements, price);
    drafts.lines.iter().map(|line| (line.debit.code, line.credit.code, line.amount.as_i64() / 100)).collect()
}

#[test]
fn a_pump_house_becomes_an_asset_with_its_priced_work_and_the_levy_is_cleared() {
    for (year, building) in [(2023, "154"), (2024, "153")] {
        let expected = [
            ("113", "231", 13_800),
            ("102", "113", 13_800),
            (building, "102", 12_800),
            (building, "102", 1000),
            (building, "311", 15_000),
            ("151", building, 28_800),
            ("231", "311", 13_800),
        ];
        assert_eq!(levied(year, (13_800, &[12_800, 1000]), (1000, "15"), true), expected);
    }
}

#[test]
fn a_road_without_an_asset_is_an_expense_and_the_rest_of_its_levy_stays() {
    assert_eq!(
        levied(2026, (30_000, &[28_000]), (2000, "10"), false)[4..],
        [("514", "153", 48_000), ("231", "311", 28_000)]
    );
    assert_eq!(
        levied(2026, (30_000, &[28_000]), (2000, ""), false)[3..],
        [("514", "153", 28_000), ("231", "311", 28_000)]
    );
}

#[test]
fn a_bridged_award_is_cleared_when_it_repays_the_bridge() {
    let movements = [
        movement(day("2026-02-01"), yuan(600), (cell(0, OWN), cell(0, AWARD)), CashCategory::Transfer),
        movement(day("2026-02-02"), yuan(600), (cell(0, AWARD), None), CashCategory::Works),
        movement(day("2026-05-01"), yuan(600), (None, cell(0, AWARD)), CashCategory::Award),
        movement(day("2026-05-02"), yuan(600), (cell(0, AWARD), cell(0, OWN)), CashCategory::Transfer),
    ];
    let works = ProjectAccountingData { accepted_on: Some(day("2026-03-01")), ..ProjectAccountingData::default() };
    let drafts = drafted(Period::year_to_date(day("2026-12-31")), works, &movements, "");
    let lines: Vec<_> = drafts.lines.iter().map(|line| (line.day.month(), line.debit.code, line.credit.code)).collect();
    assert_eq!(lines, [(2, "153", "102"), (3, "514", "153"), (5, "102", "241"), (5, "241", "311")]);
}

#[test]
fn a_later_relief_has_its_own_draft_and_leaves_the_earlier_month_alone() {
    let adopted =
        ProjectAccountingData { levies: vec![(day("2026-04-30"), yuan(175))], ..ProjectAccountingData::default() };
    let relieved = ProjectAccountingData { levy_changes: vec![(day("2026-05-03"), yuan(-15))], ..adopted.clone() };
    let lines = |works: &ProjectAccountingData, until: &str| {
        drafted(Period::year_to_date(day(until)), works.clone(), &[], "").lines
    };
    assert_eq!(lines(&relieved, "2026-04-30"), lines(&adopted, "2026-04-30"));
    let all = lines(&relieved, "2026-05-31");
    let all: Vec<_> = all.iter().map(|line| (line.day, line.debit.code, line.credit.code, line.amount)).collect();
    assert_eq!(all, [(day("2026-04-30"), "113", "231", yuan(175)), (day("2026-05-03"), "231", "113", yuan(15))]);
}

#[test]
fn a_ledger_has_one_year() {
    let period = Period { from: day("2023-12-01"), until: day("2024-01-31") };
    assert_eq!(
        DraftVouchersBuilder::new(period, BTreeMap::new(), BTreeMap::new(), BTreeMap::new()).err(),
        Some(DraftVouchersRefusal::TwoYears)
    );
}

proptest! {
    #[test]
    fn the_cells_of_a_till_sum_to_its_account_in_the_drafts(
        history in prop::collection::vec((0..730_i32, 1..1_000_000_i64, 0..CashCategory::ALL.len(), any::<bool>(), 0..2_u128, 0..3_u128), 0..60),
        (first, length) in (0..365_i32, 0..365_i32),
        year in 2023..2025_i16,
    ) {
        let made = |&(days, fen, item, yes, till, purse): &(i32, i64, usize, bool, u128, u128)| {
            let (item, own) = (CashCategory::ALL[item], cell(till, purse));
            let ends = match (item, yes) {
                (CashCategory::Transfer, true) => (own, cell(1 - till, purse)),
                (CashCategory::Transfer, false) => (own, cell(till, (purse + 1) % 3)),
                (_, true) => (None, own),
                (_, false) => (own, None),
            };
            let mut one = movement(day("2023-01-01").plus_days(days), Fen::new(fen), ends, item);
            one.cause.kind = if fen % 5 == 0 { MovementCauseKind::LevyRest } else { MovementCauseKind::Typed };
            one
        };
        let movements: Vec<Movement> = history.iter().map(made).collect();
        let from = Day::new(year, 1, 1).unwrap().plus_days(first);
        let period = Period { from, until: from.plus_days(length).min(Day::new(year, 12, 31).unwrap()) };
        let mut balances = Balances::default();
        for one in movements.iter().filter(|one| one.day <= period.until) {
            one.from.into_iter().for_each(|cell| balances.add_balance_change(cell, Month::from_day(one.day), Fen::new(-one.amount.as_i64())));
            one.to.into_iter().for_each(|cell| balances.add_balance_change(cell, Month::from_day(one.day), one.amount));
        }
        let works = ProjectAccountingData { accepted_on: Some(day("2023-09-01")), days: Workdays::from_quarter_days(41), ..ProjectAccountingData::default() };
        let drafts = drafted(period, works, &movements, "45");
        let of = |code: &str| -> i64 {
            let brought = drafts.brought.iter().filter(|(account, _)| account.code == code).map(|(_, one)| one.balance);
            let sign = |line: &DraftVoucherLine| i64::from(line.debit.code == code) - i64::from(line.credit.code == code);
            brought.chain(drafts.lines.iter().map(|line| sign(line) * line.amount.as_i64())).sum()
        };
        prop_assert_eq!((of("102"), of("101")), (balances.account_balance(id(0)).as_i64(), balances.account_balance(id(1)).as_i64()));
        prop_assert_eq!(of("101") + of("102"), balances.total().as_i64());
        prop_assert_eq!(drafts.brought.values().map(|one| one.balance).sum::<i64>(), 0);
    }
}
