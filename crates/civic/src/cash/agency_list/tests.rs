//! Whatever the book had, a list's entries bring it to the agency's balance.

use super::*;
use crate::cash::movement::{AccountFundPair, Movement, MovementCause, MovementCauseKind};
use crate::time::Timestamp;
use proptest::prelude::*;
use uuid::Uuid;

fn april(day: i8) -> Day {
    Day::new(2026, 4, day).unwrap()
}

fn listed(day: Day, fen: i64, words: &str, item: Option<CashCategory>) -> ListedLine {
    ListedLine {
        day,
        amount: Fen::new(fen),
        is_reversal: false,
        words: words.to_owned(),
        payee: String::new(),
        voucher: String::new(),
        item,
    }
}

fn booked(item: CashCategory, fen: i64) -> Movement {
    let cell = Some(AccountFundPair { till: Uuid::nil().into(), purse: Uuid::nil().into() });
    Movement {
        id: Uuid::nil().into(),
        cashbook: Uuid::nil().into(),
        number: 1,
        voucher: 1,
        day: april(3),
        amount: Fen::new(fen.abs()),
        from: cell.filter(|_| fen < 0),
        to: cell.filter(|_| fen > 0),
        item,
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
    }
}

fn any_line() -> impl Strategy<Value = (CashCategory, i64)> {
    let items = CashCategory::ALL.iter().copied();
    let fitting = items.flat_map(|item| [-300, -100, 100, 300].map(|fen| (item, fen)));
    prop::sample::select(fitting.filter(|(item, fen)| item.fits_amount(Fen::new(*fen))).collect::<Vec<_>>())
}

proptest! {
    #[test]
    fn the_book_ends_with_the_agencys_balance_and_shows_no_private_line(
        lines in prop::collection::vec(any_line(), 1..12),
        own in prop::collection::vec(any_line(), 0..6),
        opening in 0..3_i64,
    ) {
        let journal = lines.iter().map(|(item, fen)| listed(april(9), *fen, "张三\t的", Some(*item))).collect();
        let list = AgencyList::cut_from_journal(Fen::new(1), journal, april(1)).unwrap();
        let movements: Vec<_> = own.iter().map(|(item, fen)| booked(*item, *fen)).collect();
        let entries = list.plan_entries(Month::from_day(april(1)), Fen::new(opening), &movements);

        let all = entries.iter().map(|entry| entry.amount.as_i64()).chain(own.iter().map(|(_, fen)| *fen));
        prop_assert_eq!(opening + all.sum::<i64>(), list.closing().as_i64());
        prop_assert!(entries.iter().all(|entry| !matches!(entry.kind, EntryKind::Line(_)) || !entry.item.is_public_as_sum()));
        prop_assert_eq!(AgencyList::parse_lines(&list.format_lines()).unwrap().len(), lines.len());
    }
}

#[test]
fn a_levy_that_was_banked_in_one_sum_makes_no_difference() {
    let list = AgencyList::cut_from_journal(Fen::new(0), vec![listed(april(9), 900, "一事一议筹资款", None)], april(1));
    let own = [300, 600].map(|fen| booked(CashCategory::Levy, fen));

    assert_eq!(list.unwrap().plan_entries(Month::from_day(april(1)), Fen::new(0), &own), []);
}

#[test]
fn no_preset_shows_words_whose_subject_is_unknown_or_a_person() {
    let preset = |fen, words| AgencyLine::from(listed(april(9), fen, words, None)).public_words;

    for words in ["看望周德发（肺癌）", "付熊三爹扫路钱", "周德发的钱", "给周德发住院费"] {
        assert_eq!(preset(-100, words), "", "{words}");
    }
    assert_eq!(
        [preset(-100, "付周德发维修费"), preset(-100, "村部电费"), preset(100, "收杜小毛租金")],
        ["维修费", "村部电费", "租金"]
    );
}

#[test]
fn a_line_that_was_hidden_or_given_other_words_is_marked() {
    let dinner = AgencyLine::from(listed(april(9), -100, "招待镇干部餐费", None));
    let worded = |words: &str| AgencyLine { public_words: words.to_owned(), ..dinner.clone() };

    assert!(!dinner.is_refiled() && !worded("招待餐费").is_reworded());
    assert!(worded("抗旱电费").is_reworded());
    assert!(AgencyLine { item: CashCategory::Welfare, ..dinner }.is_refiled());
}

#[test]
fn red_ink_lowers_its_own_total() {
    let red = ListedLine { is_reversal: true, ..listed(april(9), 860, "冲销电费", None) };
    let journal = vec![listed(april(8), -860, "电费", None), red, listed(april(9), -680, "电费", None)];
    let list = AgencyList::cut_from_journal(Fen::new(1000), journal, april(1)).unwrap();

    assert_eq!(
        (list.sum_came(), list.sum_went(), list.lines[1].item),
        (Fen::new(0), Fen::new(680), CashCategory::Utilities)
    );
}

#[test]
fn one_month_is_cut_from_a_longer_journal() {
    let journal = [-20, 5, 40].map(|days| listed(april(1).plus_days(days), -100, "电费", None)).to_vec();
    let list = AgencyList::cut_from_journal(Fen::new(1000), journal.clone(), april(1)).unwrap();

    assert_eq!(
        (list.opening, list.closing(), list.lines[0].item),
        (Fen::new(900), Fen::new(800), CashCategory::Utilities)
    );
    assert!(AgencyList::cut_from_journal(Fen::new(1000), journal, april(1).plus_days(91)).is_err());
}
