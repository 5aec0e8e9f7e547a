//! Whatever the book had, a list's entries bring it to the agency's balance.

use super::*;
use crate::cash::Month;
use crate::cash::movement::{AccountFundPair, Movement, MovementCause, MovementCauseKind};
use crate::time::Timestamp;
use CashCategory::*;
use proptest::prelude::*;
use uuid::Uuid;

fn april(day: i8) -> Day {
    Day::new(2026, 4, day).unwrap()
}

fn line(fen: i64, words: &str) -> AgencyLine {
    AgencyLine { words: words.to_owned(), ..AgencyLine::new(april(9), Fen::new(fen), false) }
}

fn red(fen: i64, words: &str) -> AgencyLine {
    AgencyLine { is_reversal: true, ..line(fen, words) }
}

fn filed(fen: i64, words: &str, item: CashCategory) -> AgencyLine {
    AgencyLine { item: Some(item), ..line(fen, words) }
}

fn list(lines: Vec<AgencyLine>) -> AgencyList {
    AgencyList { lines, ..AgencyList::without_lines(Fen::new(0)) }
}

fn preset(lines: Vec<AgencyLine>) -> AgencyList {
    list(lines).with_presets(&KnownEntries::default(), &[])
}

fn plan(list: &AgencyList, known: &KnownEntries) -> Vec<(CashCategory, i64)> {
    let entries = list.plan_entries(Month::from_day(april(1)), known);
    entries.iter().map(|entry| (entry.item, entry.amount.as_i64())).collect()
}

fn movement(number: u128, item: CashCategory, fen: i64) -> Movement {
    let cell = Some(AccountFundPair { till: Uuid::nil().into(), purse: Uuid::nil().into() });
    Movement {
        id: Uuid::from_u128(number).into(),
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

fn book_of(movements: &[(CashCategory, i64)]) -> KnownEntries {
    let booked = (1..).zip(movements).map(|(number, (item, fen))| movement(number, *item, *fen)).collect();
    KnownEntries { booked, ..KnownEntries::default() }
}

fn any_line() -> impl Strategy<Value = (CashCategory, i64)> {
    let items = CashCategory::ALL.iter().copied();
    let fitting = items.flat_map(|item| [-300, -100, 100, 300].map(|fen| (item, fen)));
    prop::sample::select(fitting.filter(|(item, fen)| item.fits_amount(Fen::new(*fen))).collect::<Vec<_>>())
}

proptest! {
    #[test]
    fn the_book_ends_with_the_agencys_balance_whatever_the_clerk_answers(
        lines in prop::collection::vec((any_line(), any::<bool>(), any::<prop::sample::Index>()), 1..12),
        movements in prop::collection::vec(any_line(), 0..6),
        opening in 0..3_i64,
    ) {
        let known = KnownEntries { opening: Fen::new(opening), ..book_of(&movements) };
        let written = lines.iter().map(|((item, fen), is_reversal, _)| AgencyLine {
            is_reversal: *is_reversal,
            ..filed(if *is_reversal { -fen } else { *fen }, "张三\t的", *item)
        });

        let mut list = list(written.collect());
        for (position, (.., answer)) in lines.iter().enumerate() {
            let options = list.list_link_options(position, &known);
            list.lines[position].link = (!options.is_empty()).then(|| *answer.get(&options));
        }
        while let Some((position, _)) = list.list_faults(&known).first() {
            list.lines[*position].link = Some(LineLink::Separate);
        }

        let entries = list.plan_entries(Month::from_day(april(1)), &known);
        let all = entries.iter().map(|entry| entry.amount.as_i64()).chain(movements.iter().map(|(_, fen)| *fen));
        prop_assert_eq!(opening + all.sum::<i64>(), list.closing().as_i64());
        prop_assert!(entries.iter().all(|entry| !matches!(entry.kind, EntryKind::Line(_)) || !entry.item.is_public_as_sum()));
        prop_assert_eq!(AgencyList::parse_lines(&list.format_lines()).unwrap(), list.lines);
    }
}

#[test]
fn a_line_of_schema_0492_is_written_back_as_it_was() {
    let stored = ["2026-04-09", "-86000", "black", "utilities", "chosen", "", "记3", "", "电费", ""].join("\u{1f}");
    assert_eq!(list(AgencyList::parse_lines(&stored).unwrap()).format_lines(), stored);
}

#[test]
fn a_levy_that_was_banked_in_one_sum_makes_no_difference() {
    let known = book_of(&[(Levy, 300), (Levy, 600)]);
    let list = preset(vec![line(900, "一事一议筹资款")]);

    assert_eq!((list.list_faults(&known), plan(&list, &known)), (vec![], vec![]));
}

#[test]
fn a_category_is_preset_only_where_one_fits_the_words_and_the_side() {
    let cases = [
        (100, "一事一议奖补到账", Some(Award)),
        (-100, "一事一议水渠施工费", Some(Works)),
        (-100, "捐赠芳名榜制作", None),
        (-100, "烟叶站购煤", None),
        (-100, "二月误工补贴", Some(LostTime)),
        (-100, "保洁员工资", None),
        (-100, "抽水机电费及维修", None),
        (-100, "买扫帚", None),
    ];
    for (fen, words, item) in cases {
        assert_eq!(preset(vec![line(fen, words)]).lines[0].item, item, "{words}");
    }

    let with_subject = |words| AgencyLine { subject: "管理费用-办公费".to_owned(), ..line(-100, words) };
    let lines = preset(vec![with_subject("买扫帚"), with_subject("就餐")]).lines;
    assert_eq!((lines[0].item, lines[1].item), (Some(Office), None));
}

#[test]
fn no_preset_publishes_the_agencys_words() {
    let stored_preset =
        AgencyLine { public_words: "垫付周德发打印费".to_owned(), ..line(-100, "垫付周德发打印费") };
    assert_eq!(preset(vec![stored_preset]).lines[0].public_words, "");
}

#[test]
fn an_equal_amount_asks_and_matches_nothing() {
    let known = book_of(&[(Works, -3200)]);
    let mut list = list(vec![line(-3200, "招待客商")]).with_presets(&known, &[]);
    assert_eq!(list.list_faults(&known), [(0, LineFault::Unanswered)]);

    list.lines[0].link = Some(LineLink::Separate);
    assert_eq!(plan(&list, &known), [(Works, 3200), (Receptions, -3200)]);

    list.lines[0].link = Some(LineLink::Booked(known.booked[0].id));
    assert_eq!(plan(&list, &known), []);

    list.lines.push(list.lines[0].clone());
    assert_eq!(list.list_faults(&known), [(1, LineFault::LinkTaken)]);
}

#[test]
fn red_ink_is_preset_by_its_words_and_taken_off_its_line() {
    let lines =
        vec![line(-860, "电费"), line(-860, "招待费"), red(860, "冲销电费"), line(-680, "电费"), red(80, "更正")];
    let mut list = preset(lines);
    let known = KnownEntries::default();

    assert_eq!(list.lines[2].link, Some(LineLink::ReversesLine(0)));
    assert_eq!(list.list_faults(&known), [(4, LineFault::Unanswered)]);
    assert_eq!((list.sum_came(), list.sum_went()), (Fen::new(0), Fen::new(1460)));

    list.lines[4].link = Some(LineLink::ReversesLine(0));
    assert!(list.list_faults(&known).contains(&(4, LineFault::ReversedTooMuch)));

    list.lines[4].link = Some(LineLink::ReversesLine(3));
    assert_eq!(plan(&list, &known), [(Receptions, -860), (Utilities, -600)]);
    assert!(list.is_link_unfounded(&list.lines[4], &known) && !list.is_link_unfounded(&list.lines[2], &known));
}

#[test]
fn red_ink_is_offered_no_line_that_its_words_contradict() {
    let list = preset(vec![line(-2500, "招待餐费"), line(-9000, "付修渠工程款"), red(2500, "冲多记的修渠工程")]);
    let options = list.list_link_options(2, &KnownEntries::default());
    assert_eq!(options, [LineLink::ReversesLine(1), LineLink::Separate]);

    let linked = AgencyLine { link: Some(options[0]), ..list.lines[2].clone() };
    assert!(!list.is_link_unfounded(&linked, &KnownEntries::default()));
}

#[test]
fn a_correction_on_the_opposite_side_is_asked_about_and_lowers_what_it_corrects() {
    let mut list = preset(vec![line(-900, "付泵站电费"), line(600, "退回多付的泵站电费"), line(70, "收回借款")]);
    let known = KnownEntries::default();
    assert_eq!(list.list_faults(&known), [(1, LineFault::Unanswered), (2, LineFault::NoCategory)]);

    list.lines[1].link = Some(LineLink::ReversesLine(0));
    assert_eq!(plan(&list, &known), [(Utilities, -300)]);
    assert_eq!((list.sum_came(), list.sum_went()), (Fen::new(70), Fen::new(300)));
}

#[test]
fn cash_that_is_drawn_is_neither_income_nor_spending() {
    let mut list = preset(vec![line(-5000, "提现"), line(5000, "提现"), line(-300, "电费"), line(300, "收杂项")]);
    assert_eq!((list.sum_came(), list.sum_went()), (Fen::new(300), Fen::new(300)));
    assert_eq!(list.list_faults(&KnownEntries::default()), [(3, LineFault::NoCategory)]);

    for went in [300, 5300] {
        assert!(list.clone().confirm(Some(Fen::new(went)), Some(Fen::new(0)), april(30)).is_ok());
    }

    assert!(!list.list_categories(&list.lines[2]).contains(&Transfer), "its words name a purpose");
    list.lines[3].item = Some(Transfer);
    assert!(list.is_refiled(&list.lines[3]) && !list.is_refiled(&list.lines[0]));
    assert!(list.list_faults(&KnownEntries::default()).contains(&(3, LineFault::TransferUnpaired)));
}

#[test]
fn a_line_that_was_hidden_or_given_other_words_is_marked() {
    let dinner = filed(-100, "招待镇干部餐费", Receptions);
    let worded = |words: &str| AgencyLine { public_words: words.to_owned(), ..dinner.clone() };
    let list = list(Vec::new());

    assert!(!list.is_refiled(&dinner) && !worded("招待餐费").is_reworded());
    assert!(worded("抗旱电费").is_reworded());
    assert!(list.is_refiled(&AgencyLine { item: Some(Welfare), ..dinner }));
    assert!(list.is_refiled(&filed(-100, "购烟酒慰问施工队", Welfare)));
}

#[test]
fn small_private_lines_count_together() {
    let aid = |count| list(vec![filed(-200_000, "救助", Welfare); count]).list_large_private_sums();
    assert_eq!((aid(2), aid(3)), (vec![], vec![(Welfare, Fen::new(600_000))]));
}

#[test]
fn a_second_upload_keeps_the_ties_of_unchanged_lines() {
    let reversal = AgencyLine { link: Some(LineLink::ReversesLine(0)), ..red(40, "更正") };
    let tied = list(Vec::new()).with_tied_lines(vec![filed(-100, "扫帚", Office), reversal], april(30));

    let same = list(vec![line(-100, "扫帚"), red(40, "更正")]).keep_ties_of(&tied);
    assert_eq!(same, tied);

    let longer = list(vec![line(-70, "电费"), line(-100, "扫帚"), red(40, "更正")]).keep_ties_of(&tied);
    let longer = longer.with_presets(&KnownEntries::default(), &[]);
    assert_eq!((longer.tied_on, longer.lines[2].link), (None, Some(LineLink::ReversesLine(1))));
    assert_eq!(plan(&longer, &KnownEntries::default()), [(Utilities, -70), (Office, -60)]);
}
