//! A table written in any form reads back as the same rows. Other libraries write the files.

use crate::{COLUMNS, rows};
use csv::{QuoteStyle, Terminator};
use proptest::prelude::*;
use table::{Book, Limits, Table};

fn data() -> impl Strategy<Value = Vec<[String; 3]>> {
    let name = "[葛柳王][a-z长山一上𠮷,;，\t\n\" ]{0,6}[春秀兰]";
    prop::collection::vec((name, "[0-9]{0,3}", "[1-9](,[0-9]{3})?").prop_map(|(a, b, c)| [a, b, c]), 1..9)
}

fn order() -> impl Strategy<Value = Vec<usize>> {
    Just(vec![0, 1, 2, 3]).prop_shuffle()
}

/// The sheet as an office lays it out, and the row number of each record.
fn dressed(
    data: &[[String; 3]],
    order: &[usize],
    [title, gaps, repeat, footer, padded]: [bool; 5],
) -> (Vec<Vec<String>>, Vec<usize>) {
    let ordered = |cells: [&str; 4]| order.iter().map(|at| cells[*at].to_owned()).collect::<Vec<_>>();
    let lone = |text: &str| vec![text.to_owned()];
    let header = ordered(["姓　名", "户号（必填）", "AMOUNT ", "备注"]);
    let mut grid =
        if title { vec![lone("2026年, 捐款; 名单"), lone("填报单位：柳塆"), lone("")] } else { Vec::new() };
    let mut numbers = Vec::new();
    grid.push(header.clone());
    for [name, home, amount] in data {
        grid.push(ordered([name, home, amount, ""]));
        numbers.push(grid.len());
        grid.extend(gaps.then(|| lone("")));
        grid.extend(repeat.then(|| header.clone()));
    }
    if footer {
        grid.extend([ordered(["合 计", "", "9", ""]), lone("填表人：葛春"), lone("2026年4月1日")]);
    }
    if padded {
        grid.push(Vec::new());
        grid.iter_mut().for_each(|row| row.resize(7, String::new()));
    }
    (grid, numbers)
}

fn encoded(text: &str, encoding: usize) -> Vec<u8> {
    let text = if encoding < 2 { text.to_owned() } else { format!("\u{feff}{text}") };
    match encoding % 4 {
        0 => text.into_bytes(),
        1 => encoding_rs::GB18030.encode(&text).0.into_owned(),
        2 => text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        _ => text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
    }
}

/// Reads the file directly, and through the text that a person may correct.
fn reads_back(bytes: &[u8], data: &[[String; 3]], numbers: impl IntoIterator<Item = usize>) {
    let wanted: Vec<_> = numbers.into_iter().zip(data.iter().map(|row| row.each_ref().map(String::as_str))).collect();
    assert_eq!(rows(&crate::of_file(bytes)), wanted);
    let text = Book::read(bytes, Limits::OFFICE).unwrap().sheets[0].to_text(COLUMNS);
    let sent = text.replace("\r\n", "\n").replace('\n', "\r\n");
    assert_eq!(rows(&Table::read(&sent, COLUMNS, Limits::OFFICE).unwrap()), wanted);
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn delimited_text_reads_back(
        data in data(), order in order(), dress: [bool; 5], declared: bool, all_quoted: bool, sign in 0..3_usize, end in 0..3_usize, encoding in 0..8_usize,
    ) {
        let (grid, numbers) = dressed(&data, &order, dress);
        let sign = b",;\t"[sign];
        let start = if declared { format!("sep={}\r\n", char::from(sign)) } else { String::new() };
        let mut writer = csv::WriterBuilder::new()
            .flexible(true)
            .delimiter(sign)
            .terminator([Terminator::CRLF, Terminator::Any(b'\n'), Terminator::Any(b'\r')][end])
            .quote_style(if all_quoted { QuoteStyle::Always } else { QuoteStyle::Necessary })
            .from_writer(start.into_bytes());
        grid.iter().for_each(|row| writer.write_record(row).unwrap());
        let text = String::from_utf8(writer.into_inner().unwrap()).unwrap();
        reads_back(&encoded(&text, encoding), &data, numbers.into_iter().map(|number| number + usize::from(declared)));
    }

    #[test]
    fn no_text_panics(text in "(姓名|金额|合计|sep=|[,;，\t\r\n\"0-9eE+.:万十半元月(-]|\\PC){0,30}") {
        let _ = Table::read(&text, COLUMNS, Limits::OFFICE).map(|table| table.check_count("人"));
        let _ = (table::money(&text, "万元"), table::digits(&text), table::date_range(&text), table::foreign_number(&text));
    }
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::with_cases(24) })]

    #[test]
    fn a_workbook_reads_back_and_damage_does_not_panic(data in data(), order in order(), dress: [bool; 5], at: prop::sample::Index, byte: u8) {
        let (grid, numbers) = dressed(&data, &order, dress);
        let mut book = rust_xlsxwriter::Workbook::new();
        book.add_worksheet().write_row_matrix(0, 1, grid).unwrap();
        let mut bytes = book.save_to_buffer().unwrap();
        reads_back(&bytes, &data, numbers);
        *at.get_mut(&mut bytes) = byte;
        let _ = Book::read(&bytes, Limits::OFFICE);
    }
}
