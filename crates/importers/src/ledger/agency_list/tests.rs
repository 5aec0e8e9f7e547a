use super::*;
use civic::people::table::parse_table;

const HEAD: &str = "日期,凭证号,摘要,收入,支出,余额\n";

fn target() -> JournalTarget {
    JournalTarget {
        from: Day::new(2026, 4, 1).unwrap(),
        today: Day::new(2026, 5, 6).unwrap(),
        opening: Fen::new(10_000),
        previous_lines: Vec::new(),
        village: "竹溪村".to_owned(),
    }
}

fn read_with(text: &str, review: &mut TableReview, target: &JournalTarget) -> Result<JournalMonth, Vec<RowError>> {
    read_journal(&parse_table(text, AGENCY_COLUMNS).unwrap(), review, &|_| [String::new(), String::new()], target)
}

fn list_yuan(month: &JournalMonth) -> (i64, Vec<i64>) {
    (month.opening.as_i64() / 100, month.lines.iter().map(|line| line.amount.as_i64() / 100).collect())
}

/// The opening balance and the lines in yuan, or the first fault.
fn read(text: &str) -> Result<(i64, Vec<i64>), (usize, &'static str)> {
    let month = read_with(text, &mut TableReview::default(), &target());
    month.map(|month| list_yuan(&month)).map_err(|faults| (faults[0].row, faults[0].key))
}

/// Reads the text again, with this answer to each question.
fn answer(text: &str, answer: &str) -> JournalMonth {
    let mut asked = TableReview::default();
    assert!(read_with(text, &mut asked, &target()).is_err(), "{text}");

    let answers = asked.questions.into_keys().map(|field| (field, answer.to_owned())).collect();
    read_with(text, &mut TableReview { answers, ..TableReview::default() }, &target()).unwrap()
}

#[test]
fn layouts_of_one_journal_give_the_same_lines() {
    let layouts = [
        "日期,摘要,收入,支出,余额\n2026-04-02,租金,50,,150\n2026-04-09,电费,,20,130",
        "月,日,摘要,收入,支出,余额\n4,2,租金,50,,150\n,9,电费,,20,130",
        "2026年,,摘要,收入,支出,余额\n月,日,,,,\n4,2,租金,50,,150\n4,9,电费,,20,130",
        "日期,摘要,收入,支出,余额\n2026-04-09,电费,,20,130\n2026-04-02,租金,50,,150\n,合计,50,20,130",
        "日期,摘要,收入,支出,余额\n2026-04-01,上月结转,100,,100\n4月2日,租金,50,,\n4/9,电费,-20,,130\n,合计,130,,130",
        "日期,摘要,收入,支出,余额\n26.4.2,租金并付电费,50,20,130\n,本月合计,50,20,",
        "日期,摘要,收入,支出,余额\n4月28日,租金,50,,150\n4月3日,电费,,20,130",
        "日期,摘要,收入,支出,余额\n4月2日,租金,50,,150\n,三月电费合计,,20,130",
        "日期,摘要,收入,支出,余额\n4月2日,租金,50,,150\n,过次页,950,800,150\n,承前页,950,800,150\n4月9日,电费,,20,130\n\
         4月30日,本月发生额及余额,50,20,130",
        "日期,摘要,收支,金额,余额\n4月2日,租金,收,50,150\n4月9日,电费,支,20,130",
        "日期,摘要,金额,余额\n4月2日,租金,50,150\n4月9日,电费,-20,130",
        "日期,摘要,收入,支出\n,上月结余,100,\n2日,租金,50,\n9日,电费,,20\n,本月结余,130,",
        "竹溪村2026年4月财务公开表\n期初余额：100元\n日期,摘要,收入,支出\n4月2日,租金,50,\n4月9日,电费,,20\n合计,,50,20",
        "竹溪村银行存款日记账\n凭证日期,凭证号,摘要,借方,贷方,方向,余额\n,,期初余额,,,借,100\n2026/4/2,记1,租金,50,,借,150\n\
         2026/4/9,记2,电费,,20,借,130\n,,本月合计,50,20,借,130\n,,本年累计,950,820,借,130\n制表：任会计,,,审核：柳主任",
        "账户,日期,摘要,收入,支出,余额\n银行,4月9日,电费,,20,100\n银行,4月2日,租金,50,,120\n现金,,期初余额,,,30",
        "账户,日期,摘要,收入,支出,余额\n银行,4月9日,租金,50,,\n银行,4月2日,电费,,20,100\n现金,,期初余额,,,30",
        "账户,日期,摘要,收入,支出,余额\n银行,4月2日,租金,50,,120\n现金,4月9日,电费,,20,10",
        "日期,摘要,收入,支出,余额\n,期初余额,,,70\n4月2日,租金,50,,120\n库存现金日记账\n日期,摘要,收入,支出,余额\n4月9日,电费,,20,10",
        "日期,摘要,库存现金,,,银行存款,,\n,,收入,支出,余额,收入,支出,余额\n,期初余额,,,30,,,70\n4月2日,租金,50,,80,,,70\n\
         4月9日,电费,,,80,,20,50\n,本月合计,50,,80,,20,50",
        "日期,摘要,收入,支出,余额\n3月30日,水费,,5,100\n,本月合计,,5,100\n4月2日,租金,50,,150\n4月9日,电费,,20,130\n\
         ,本月合计,50,20,130\n5月2日,纸,,3,127",
    ];
    for layout in layouts {
        assert_eq!(read(layout), Ok((100, vec![50, -20])), "{layout}");
    }
}

#[test]
fn december_and_january_need_no_year() {
    let january = JournalTarget { from: Day::new(2026, 1, 1).unwrap(), ..target() };
    let text = format!("{HEAD}12月30日,,水费,,5,100\n1月4日,,电费,,20,80");

    let month = read_with(&text, &mut TableReview::default(), &january).unwrap();
    assert_eq!((list_yuan(&month), month.lines[0].day.year()), ((100, vec![-20]), 2026));
}

#[test]
fn a_row_with_equal_sides_gives_two_lines() {
    let rows = "4月2日,,电费,,20,80\n,,代收代付医保款,700,700,80\n,,本月合计,700,720,80";
    assert_eq!(read(&format!("{HEAD}{rows}")), Ok((100, vec![-20, 700, -700])));
}

#[test]
fn a_row_that_the_file_does_not_prove_stops_the_reading() {
    let first = "2026-04-02,,租金,50,,150\n";
    let cases = [
        ("2026-04-09,,电费,,20,100\n2026-04-10,,纸,,5,95", (3, "agency-row-balance")),
        ("2026-04-09,,电费,,20,150\n2026-04-10,,纸,,5,145", (3, "agency-row-balance")),
        ("2026-04-09,,冲销电费,,20,170\n2026-04-10,,纸,,5,165", (3, "agency-row-opposite")),
        ("2026-04-09,,电费,,20,130\n2026-04-10,,纸,,5,", (4, "agency-row-no-balance")),
        ("2026-04-09,,电费,,20,130\n,,本月合计,50,25,130", (4, "agency-row-total-went")),
        ("2026-04-09,,电费,,20,130\n,,合计,750,720,130", (4, "agency-row-total-came")),
        ("2026-04-31,,电费,,20,130", (3, "ledger-row-day")),
    ];
    for (rows, fault) in cases {
        assert_eq!(read(&format!("{HEAD}{first}{rows}")), Err(fault), "{rows}");
    }
}

#[test]
fn a_stray_date_stops_the_reading_until_somebody_answers() {
    let cases = [
        ("4月2日,,租金,50,,150\n2025-04-09,,电费,,20,130\n4月12日,,纸,,5,125", 3, "agency-ask-enclosed"),
        ("4月2日,,租金,50,,150\n4月9日,,电费,,20,130\n3月12日,,纸,,5,125", 4, "agency-ask-far"),
        ("4月2日,,租金,50,,150\n4月9日,,电费,,20,130\n2027-04-12,,纸,,5,125", 4, "agency-ask-far"),
        ("2025-04-02,,租金,50,,150\n4月9日,,电费,,20,130\n4月12日,,纸,,5,125", 2, "agency-ask-far"),
        ("3月2日,,租金,50,,150\n4月9日,,电费,,20,130\n4月12日,,纸,,5,125", 2, "agency-ask-unbooked"),
        (
            "4月2日,,租金,50,,150\n4月9日,,电费,,20,130\n5月2日,,纸,,5,125\n,,本月合计,50,25,125",
            4,
            "agency-ask-follower",
        ),
    ];
    for (rows, row, key) in cases {
        let text = format!("{HEAD}{rows}");
        assert_eq!(read(&text), Err((row, key)), "{rows}");

        let month = answer(&text, "move");
        assert_eq!(list_yuan(&month), (100, vec![50, -20, -5]), "{rows}");
        assert!(month.lines.iter().all(|line| Month::from_day(line.day) == target().month()));
    }

    let earlier = answer(&format!("{HEAD}3月2日,,租金,50,,150\n4月9日,,电费,,20,130"), "stay");
    assert_eq!(list_yuan(&earlier), (150, vec![-20]));
}

#[test]
fn late_vouchers_between_the_months_own_rows_are_asked_about() {
    let rows = "4月2日,,租金,50,,150\n3月7日,,纸,,1,149\n3月8日,,笔,,2,147\n3月9日,,墨,,3,144\n4月9日,,电费,,20,124";
    assert_eq!(list_yuan(&answer(&format!("{HEAD}{rows}"), "move")), (100, vec![50, -1, -2, -3, -20]));
}

#[test]
fn rows_that_the_months_total_includes_are_asked_about() {
    let rows = "4月2日,,租金,50,,150\n4月3日,,纸,,1,149\n5月1日,,笔,,2,147\n5月2日,,墨,,3,144\n,,本月合计,50,6,144";
    assert_eq!(read(&format!("{HEAD}{rows}")), Err((4, "agency-ask-counted")));
}

#[test]
fn a_day_that_may_have_lost_its_zero_is_asked_about() {
    let text = format!("{HEAD}4.5,,租金,50,,150\n4.1,,电费,,20,130");
    let mut asked = TableReview::default();
    read_with(&text, &mut asked, &target()).unwrap();

    let answers = asked.questions.into_keys().map(|field| (field, "4-10".to_owned())).collect();
    let month = read_with(&text, &mut TableReview { answers, ..TableReview::default() }, &target()).unwrap();
    assert_eq!(month.lines[1].day, Day::new(2026, 4, 10).unwrap());

    let mut unasked = TableReview::default();
    read_with(&text.replace("4.5", "4.20"), &mut unasked, &target()).unwrap();
    assert!(unasked.questions.is_empty());
}

#[test]
fn an_earlier_row_with_equal_sides_is_doubted_unless_the_month_before_has_it() {
    let text = format!("{HEAD}3月28日,,代收代付,700,700,100\n4月9日,,电费,,20,80");
    assert_eq!(read(&text), Err((2, "agency-ask-unbooked")));

    let copied = |fen| AgencyLine::new(Day::new(2026, 3, 28).unwrap(), Fen::new(fen), false);
    let target = JournalTarget { previous_lines: vec![copied(70_000), copied(-70_000)], ..target() };
    assert_eq!(list_yuan(&read_with(&text, &mut TableReview::default(), &target).unwrap()), (100, vec![-20]));
}

#[test]
fn a_row_that_leaves_the_balance_unchanged_is_offered_as_a_total() {
    let text = format!("{HEAD}4月2日,,租金,50,,150\n,,以上各笔,50,,150\n4月9日,,电费,,20,130");

    assert_eq!(read(&text), Err((3, "agency-ask-total")));
    assert_eq!(list_yuan(&answer(&text, "skip")), (100, vec![50, -20]));
}

#[test]
fn every_row_is_a_line_or_is_named_as_left_out() {
    let rows = ",,期初余额,,,105\n3月30日,,水费,,5,100\n4月2日,,租金,50,,150\n,,本月合计,50,,150\n5月2日,,纸,,3,147\n制表：任会计";
    let month = read_with(&format!("{HEAD}{rows}"), &mut TableReview::default(), &target()).unwrap();

    let named: Vec<_> =
        month.left_out.iter().map(|(reason, rows)| (*reason, Vec::from_iter(rows.numbers.clone()))).collect();
    let expected = [
        (LeftOutReason::Earlier, vec![3]),
        (LeftOutReason::Later, vec![6]),
        (LeftOutReason::Total, vec![5]),
        (LeftOutReason::Balance, vec![2]),
        (LeftOutReason::Text, vec![7]),
    ];
    assert_eq!(named, expected);
    assert_eq!(month.left_out[&LeftOutReason::Later].went, Fen::new(300));
}

#[test]
fn a_title_that_names_another_village_or_period_is_asked_about() {
    let is_asked = |title: &str| {
        let mut review = TableReview::default();
        read_with(&format!("{title}\n{HEAD}4月2日,,租金,50,,150"), &mut review, &target()).unwrap();
        !review.questions.is_empty()
    };

    for title in ["石鼓村现金日记账", "竹溪村2025年度日记账", "竹溪村2026年3月日记账"] {
        assert!(is_asked(title), "{title}");
    }
    for title in ["官桥镇竹溪村2026年1-6月日记账", "农村集体经济组织日记账", "2026年4月,打印日期：2026年5月3日"]
    {
        assert!(!is_asked(title), "{title}");
    }
}
