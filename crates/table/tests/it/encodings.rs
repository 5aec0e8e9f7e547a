//! Bytes become text.

use encoding_rs::{GBK, WINDOWS_1252};
use table::{Book, Error, Limits, decode};

/// A hundred invented names, a fifth of them with a character that GB 2312 lacks.
fn list_names() -> Vec<String> {
    let surnames = "王李张刘陈杨黄赵吴周徐孙马朱胡郭何林罗郑".chars();
    let given_names =
        ["伟", "秀英", "建国", "桂兰", "喆", "芳", "志强", "玉梅", "军", "堃", "小平", "德华", "丽", "长山", "玥"];

    let names = surnames.cycle().enumerate().map(|(at, surname)| format!("{surname}{}", given_names[at / 3 % 15]));
    names.take(100).collect()
}

/// Two hundred tables under this heading: half with one name, and half with two.
fn list_misread_tables(heading: &str) -> Vec<String> {
    let names = list_names();
    let pairs = names.iter().zip(names.iter().rev()).map(|(first, second)| format!("{first},1\r\n{second},2\r\n"));
    let rows = names.iter().map(|name| format!("{name},1\r\n")).chain(pairs);

    let tables = rows.map(|rows| format!("{heading}{rows}"));
    tables.filter(|text| decode(&GBK.encode(text).0).ok().as_deref() != Some(text)).collect()
}

#[test]
fn tiny_tables_in_gbk_are_read_rightly() {
    assert_eq!(list_misread_tables("姓名,户号\r\n"), [""; 0]);

    // One short name alone can be valid UTF-8 by chance.
    assert_eq!(list_misread_tables("name,household\r\n"), ["name,household\r\n郑志强,1\r\n"]);
}

#[test]
fn a_western_code_page_is_read_as_what_it_is() {
    let text = "name\nMüller, Jörg\nWeiß, Käthe";
    assert_eq!(decode(&WINDOWS_1252.encode(text).0).as_deref(), Ok(text));
}

#[test]
fn malformed_bytes_are_refused_with_their_line() {
    let cut = ["姓名,金额\n葛春,3\n".as_bytes(), b"\xe8\x91"].concat();
    assert_eq!(decode(&cut), Err(Error::Encoding { line: 3 }));

    let marked = ["\u{feff}姓名,金额\n".as_bytes(), &GBK.encode("葛春,3\n").0].concat();
    assert_eq!(decode(&marked), Err(Error::Encoding { line: 2 }));

    let long = ["葛春,3\n".repeat(5000).as_bytes(), &GBK.encode("柳兰,4\n").0].concat();
    assert_eq!(decode(&long), Err(Error::Encoding { line: 5001 }));
}

#[test]
fn a_photo_and_utf16_without_its_mark_are_no_tables() {
    let wide: Vec<u8> = "姓名,金额\r\n葛春,3\r\n".encode_utf16().flat_map(u16::to_le_bytes).collect();

    for bytes in [&wide[..], b"\xff\xd8\xff\xe0\0\x10JFIF\0\x01", b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR"] {
        assert!(matches!(Book::read(bytes, Limits::OFFICE), Err(Error::Encoding { .. } | Error::Broken)), "{bytes:?}");
    }
}

#[test]
fn a_roll_and_a_journal_read_the_same_in_every_ordinary_saving() {
    let roll = "户号,姓名,与户主关系,出生年\n007,葛长山,户主,1956\n007,柳堃,孙女,2015\n";
    let journal = "日期,凭证号,摘要,借方,贷方,余额\n2026-04-03,记-001,收水塘承包款,18000.00,,21500.50\n2026-04-09,记-002,付修路灯款,,280.00,21220.50\n";
    let read = |bytes: &[u8]| Book::read(bytes, Limits::OFFICE).unwrap().sheets.remove(0).rows;

    for text in [roll, journal] {
        let windows = text.replace('\n', "\r\n");
        let unicode_text = format!("\u{feff}{}", windows.replace(',', "\t"));
        let savings = [
            format!("\u{feff}{windows}").into_bytes(),
            GBK.encode(&windows).0.into_owned(),
            GBK.encode(&windows.replace(',', "\t")).0.into_owned(),
            unicode_text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            unicode_text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        ];

        let expected = read(text.as_bytes());
        assert_eq!(expected.len(), 3);
        for bytes in savings {
            assert_eq!(read(&bytes), expected);
        }
    }
}
