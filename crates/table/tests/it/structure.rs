//! Headers, totals, and tables that are refused.

use crate::{COLUMNS, rows};
use table::{Error, Limits, Mismatch, Table};

fn read(text: &str) -> Table {
    Table::read(text, COLUMNS, Limits::OFFICE).unwrap()
}

#[test]
fn each_broken_table_has_its_own_cause() {
    for (text, error) in [
        (" \n,,\n", Error::Empty),
        ("名单\n姓名,年龄\n葛春,3", Error::Missing { row: 2, names: vec!["金额".into()] }),
        ("姓名,金额,金额\n葛春,3,4", Error::Doubled { row: 1, column: 3, name: "金额".into() }),
        ("姓名,葛春,柳兰\n金额,3,4", Error::Turned),
        ("姓名,金额\n葛春,3\n金额,姓名\n4,柳兰", Error::SecondTable { row: 3 }),
        ("姓名,金额\n\"葛春,3\n柳兰,4", Error::OpenQuote { row: 2 }),
        ("姓名,金额,备注\n葛春,3,\n柳兰,12,500,", Error::SplitNumber { row: 3, column: 2, found: "12,500".into() }),
    ] {
        assert_eq!(Table::read(text, COLUMNS, Limits::OFFICE), Err(error), "{text}");
    }
}

#[test]
fn headers_are_found_as_offices_write_them() {
    assert_eq!(rows(&read("户主姓名，户号，姓名，金额\n葛山，7，葛春，3")), [(2, ["葛春", "7", "3"])]);
    assert_eq!(rows(&read("户主,成员,金额\n姓名,姓名,\n葛山,葛春,3")), [(3, ["葛春", "葛山", "3"])]);
    assert_eq!(rows(&read("姓名,关系,金额\n葛山,户主,3")), [(2, ["葛山", "", "3"])]);
    assert_eq!(rows(&read("```csv\n姓名,户号,金额\n葛春\u{200e},=\"007\",3\n```")), [(3, ["葛春", "007", "3"])]);
    for text in ["姓名,金额(万元)\n葛春,3", "单位：万元\n姓名,金额（必填）\n葛春,3", "姓名,金额\n,（万元）\n葛春,3"]
    {
        assert_eq!((read(text).unit(2), read(text).rows.len()), ("万元", 1), "{text}");
    }
}

#[test]
fn totals_notice_a_missing_row() {
    let text = "姓名,金额\n葛春,3\n一组小计,3\n柳兰,4\n王秀,5\n合计：3人,12\n";
    let checks = |text: &str| (read(text).check_sum(2, |cell| table::whole(cell).ok()), read(text).check_count("人"));
    assert_eq!(checks(text), (None, None));
    let wrong = |stated, found| Some(Mismatch { row: 5, stated, found });
    assert_eq!(checks(&text.replace("柳兰,4\n", "")), (wrong(12, 8), wrong(3, 2)));
}

#[test]
fn records_that_resemble_a_footer_stay_records() {
    assert_eq!(read("姓名,金额,备注\n葛春,3,合计两次\nTotal Energies,4\n会计：柳兰,5\n小计,12\n王秀").rows.len(), 4);
}

#[test]
fn limits_count_only_what_is_filled() {
    let limits = Limits { rows: 2, cells: 6, ..Limits::OFFICE };
    let padded = format!("姓名,金额,,,,,,\n{}葛春,3,,,,,,\n", ",,,,,,,\n".repeat(50));
    assert_eq!(rows(&Table::read(&padded, COLUMNS, limits).unwrap()), [(52, ["葛春", "", "3"])]);
    assert_eq!(Table::read(&(padded + "柳兰,4"), COLUMNS, limits), Err(Error::TooManyRows { max: 2 }));
}

#[test]
fn equal_faults_become_one_group() {
    assert_eq!(
        table::group([(2, 'b'), (3, 'a'), (4, 'b')], |fault| fault.1),
        [vec![(2, 'b'), (4, 'b')], vec![(3, 'a')]]
    );
    assert_eq!(table::row_ranges((2..98).chain([104])), "2–97, 104");
    assert_eq!([26, 27, 703].map(|column| table::cell_name(5, column)), ["Z5", "AA5", "AAA5"]);
}

#[test]
fn a_unit_applies_however_it_is_written_and_only_to_its_own_figures() {
    for head in ["姓名,金额【万元】", "姓名,金额（单位万元）", "姓名,金额（含税，万元）", "单位：万\n姓名,金额"]
    {
        assert_eq!(read(&format!("{head}\n葛春,3")).unit(2), "万元", "{head}");
    }
    assert_eq!(read("总投资（万元）,12\n姓名,金额\n葛春,3").unit(2), "");
    assert_eq!(table::money("3千", "万元"), Err(table::NumberError::Ambiguous));
    assert_eq!(read("姓名,金额\n葛春,3\n村主任：何川,200元").rows.len(), 2);
}
