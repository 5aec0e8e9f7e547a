//! Damaged workbooks end in an error or within the limits, and never in a panic.

use crate::exports::{ODS, PAGE, XLS, XLSB, XML_2003, write_bare_sheet};
use proptest::prelude::*;
use proptest::sample::Index;
use proptest::test_runner::{Config, RngSeed, TestRunner};
use std::cell::Cell;
use std::io::{Cursor, Read as _, Write as _};
use table::{Book, Error, Limits};

const LIMITS: Limits = Limits { bytes: 200_000, rows: 100, cells: 1000 };

fn find_error(bytes: impl AsRef<[u8]>) -> Option<Error> {
    Book::read(bytes.as_ref(), LIMITS).err()
}

/// Changes a file, or one part of an archive, whose checksum would otherwise keep the damage from the reader.
pub fn change_part(bytes: &[u8], path: &str, change: impl Fn(&mut Vec<u8>)) -> Vec<u8> {
    if path.is_empty() {
        let mut bytes = bytes.to_vec();
        change(&mut bytes);
        return bytes;
    }
    let (mut old, mut new) =
        (zip::ZipArchive::new(Cursor::new(bytes)).unwrap(), zip::ZipWriter::new(Cursor::new(Vec::new())));
    let mut content = Vec::new();
    old.by_name(path).unwrap().read_to_end(&mut content).unwrap();
    change(&mut content);
    new.start_file(path, zip::write::SimpleFileOptions::default().compression_method(zip::CompressionMethod::Stored))
        .unwrap();
    new.write_all(&content).unwrap();
    for at in 0..old.len() {
        let part = old.by_index_raw(at).unwrap();
        if part.name_raw() != path.as_bytes() {
            new.raw_copy_file(part).unwrap();
        }
    }
    new.finish().unwrap().into_inner()
}

/// The number of the sector that a field of the header of `XLS` names.
fn find_sector(field: usize) -> usize {
    XLS[field].into()
}

#[test]
fn claimed_sizes_and_circles_take_no_memory() {
    let (directory, links, mut circle) = (find_sector(48), find_sector(76), XLS.to_vec());
    circle.copy_within(48..52, 512 * (links + 1) + 4 * directory);
    assert_eq!(find_error(circle), Some(Error::Broken));
    let corners =
        [(0x200, &[0xff; 14][..]), (0x27e, b"\0\0\0\0\0\0\x06\0\0\0"), (0x27e, b"\xff\xff\xff\0\0\0\x06\0\0\0")];
    assert_eq!(find_error(write_bare_sheet(&corners)), None);
    let long_record = change_part(XLSB, "xl/styles.bin", |part| *part = b"\x2c\xff\xff\xff\x7f".into());
    assert_eq!(find_error(long_record), Some(Error::Broken));
    for (text, error) in [("", Error::Empty), ("x", Error::TooLarge), ("<s c='9999999999'/>", Error::TooLarge)] {
        let content = format!(
            "<spreadsheet><table><table-row number-rows-repeated='9999999999'>\
             <table-cell number-columns-repeated='9999999999'><p>{text}</p></table-cell></table-row></table></spreadsheet>"
        );
        assert_eq!(find_error(change_part(ODS, "content.xml", |part| *part = content.clone().into())), Some(error));
    }
    let spans = format!("<table>{}{}", "<td rowspan=99999>".repeat(1000), "<tr>".repeat(1000));
    assert_eq!(find_error(spans), Some(Error::TooLarge));
    assert_eq!(find_error("<table><td>".repeat(1000)), Some(Error::Broken));
}

#[test]
fn only_a_password_is_called_a_password() {
    let rename_stream = |name: &str| {
        let (mut bytes, at) = (XLS.to_vec(), 512 * (find_sector(48) + 1) + 128);
        bytes.splice(at..at + 2 * name.len(), name.bytes().flat_map(|letter| [letter, 0]));
        bytes
    };
    let locked_ods = change_part(ODS, "META-INF/manifest.xml", |part| part.extend(b"<manifest:encryption-data/>"));
    for bytes in [rename_stream("EncryptedPackage"), write_bare_sheet(&[(0x2f, &[0; 6])]), locked_ods] {
        assert_eq!(find_error(bytes), Some(Error::OldOrLocked));
    }
    for bytes in
        [&rename_stream("WordDocument"), &XLS[..XLS.len() / 2], XML_2003.trim_end_matches("</Workbook>").as_bytes()]
    {
        assert_eq!(find_error(bytes), Some(Error::Broken));
    }
}

fn damage(bytes: &mut Vec<u8>, (kind, at, from, byte): (u8, Index, Index, u8)) {
    const PIECES: [&str; 10] =
        ["<", "\"", "&#", "<table>", "</table>", "<tr>", "<td rowspan=3>", "99999999999", "/>", "村"];
    let (at, from) = (at.index(bytes.len()), from.index(bytes.len()));
    let piece: Vec<u8> = bytes[from..].iter().take(byte.into()).copied().collect();
    match kind {
        0 => _ = bytes.splice(at..at, piece),
        1 => _ = bytes.splice(at..at, PIECES[usize::from(byte) % PIECES.len()].bytes()),
        2 => _ = bytes.drain(from + 1..from + piece.len().max(1)),
        3 => bytes[at..].iter_mut().take(4).for_each(|old| *old = 0xff),
        4 => bytes[at] = bytes[from],
        _ => bytes[at] = byte,
    }
}

/// For a longer run, set `PROPTEST_CASES`.
#[test]
fn random_damage_causes_no_panic() {
    // `Book::read` turns a panic into `Broken`, so only a hook sees it.
    thread_local!(static PANICKED: Cell<bool> = const { Cell::new(false) });
    let report = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |panic| {
        PANICKED.set(true);
        report(panic);
    }));
    // Without other letters, most damage passes the check of the encoding.
    let [page, xml] = [PAGE, XML_2003].map(|text| text.replace(|c: char| !c.is_ascii(), "x"));
    let mut files =
        vec![(XLS, ""), (&XLS[512..], ""), (page.as_bytes(), ""), (xml.as_bytes(), ""), (ODS, "content.xml")];
    files.push((crate::word::DOCX, "word/document.xml"));
    files.extend(
        ["xl/workbook.bin", "xl/styles.bin", "xl/sharedStrings.bin", "xl/worksheets/sheet1.bin"]
            .map(|path| (XLSB, path)),
    );
    let changes = prop::collection::vec((0..6_u8, any::<Index>(), any::<Index>(), any::<u8>()), 1..6);
    let config = Config { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Config::default() };
    let check = |changes: Vec<_>| {
        for (bytes, path) in &files {
            let bytes = change_part(bytes, path, |part| changes.iter().for_each(|change| damage(part, *change)));
            let book = Book::read(&bytes, LIMITS).unwrap_or_default();
            prop_assert!(!PANICKED.take(), "{path}");
            let cells: usize = book.sheets.iter().flat_map(|sheet| &sheet.rows).map(|row| row.cells.len()).sum();
            prop_assert!(cells <= LIMITS.cells);
        }
        Ok(())
    };
    TestRunner::new(config).run(&changes, check).unwrap();
}
