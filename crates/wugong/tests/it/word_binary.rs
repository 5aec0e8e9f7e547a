//! A `.doc` file is checked like a `.docx` file, and a clean one is taken.

use crate::attachment::announce;
use crate::town::Town;
use civic::people::standing::StaffRole;
use paper::word::UnseenContent::{Comments, DeletedText, EmbeddedFile, HiddenText, TrackedChanges};
use paper::word::{WordRefusal, clean_word_file};
use std::io::{Cursor, Read, Write};

const VANISH: &[u8] = b"\x3C\x08\x01";
const DELETED: &[u8] = b"\x00\x08\x01";
const HIDDEN_CHARACTER_STYLE: &[u8] = b"\x30\x4A\x03\x00";
const HIDDEN_PARAGRAPH_STYLE: &[u8] = b"\x02\x00";
const FAST_SAVED: u16 = 0x0004;
const ENCRYPTED: u16 = 0x0100;
const AUTHOR: &str = "杜梅";

fn utf16(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}

fn numbers(values: &[usize]) -> Vec<u8> {
    values.iter().flat_map(|&value| u32::try_from(value).unwrap().to_le_bytes()).collect()
}

fn block(content: &[u8]) -> Vec<u8> {
    [&numbers(&[content.len()])[..2], content].concat()
}

fn put(bytes: &mut [u8], at: usize, content: &[u8]) {
    bytes[at..at + content.len()].copy_from_slice(content);
}

/// Style 0 is plain, 1 hides paragraphs, 2 is based on 1, and 3 hides characters.
fn style_sheet() -> Vec<u8> {
    let style = |kind_and_base: u16, lists: &[&[u8]]| {
        let lists: Vec<u8> = lists.iter().flat_map(|list| block(list)).collect();
        block(&[&[0, 0], kind_and_base.to_le_bytes().as_slice(), &[0; 10], &lists].concat())
    };

    [
        block(&[4, 0, 10, 0]),
        style(0xFFF1, &[&[0, 0], &[]]),
        style(0x0001, &[&[1, 0], VANISH]),
        style(0x0011, &[&[2, 0], &[]]),
        style(0xFFF2, &[VANISH]),
    ]
    .concat()
}

/// A document of one paragraph, whose text has one format. The paragraph's mark has none.
#[derive(Clone, Copy, Debug)]
struct Doc {
    version: u16,
    flags: u16,
    text: &'static str,
    /// How many characters at the start belong to no piece.
    cut: usize,
    character_format: &'static [u8],
    paragraph_format: &'static [u8],
    piece_format: [u8; 2],
    comment_characters: usize,
    bookmark: &'static str,
    other_stream: &'static str,
    other_content: &'static [u8],
}

const CLEAN: Doc = Doc {
    version: 0xC1,
    flags: 0,
    text: "村民会议材料",
    cut: 0,
    character_format: &[],
    paragraph_format: &[0, 0],
    piece_format: [0, 0],
    comment_characters: 0,
    bookmark: "",
    other_stream: "/Data",
    other_content: b"other",
};

impl Doc {
    fn write(self) -> Vec<u8> {
        let text = utf16(&format!("{}\r", self.text));
        let end = 1024 + text.len();
        let mut stream = vec![0; 2560];

        put(&mut stream, 0, &[[0xEC, 0xA5], self.version.to_le_bytes()].concat());
        put(&mut stream, 10, &self.flags.to_le_bytes());
        put(&mut stream, 92, &numbers(&[self.comment_characters]));
        put(&mut stream, 1024, &text);

        put(&mut stream, 1536, &[numbers(&[1024, end - 2, end]), vec![100, 0]].concat());
        put(&mut stream, 1736, &[&numbers(&[self.character_format.len()])[..1], self.character_format].concat());
        stream[2047] = 2;

        put(&mut stream, 2048, &[numbers(&[1024, end]), vec![100]].concat());
        put(&mut stream, 2249, &[&numbers(&[self.paragraph_format.len() / 2])[..1], self.paragraph_format].concat());
        stream[2559] = 1;

        let descriptor = [vec![0, 0], numbers(&[1024 + 2 * self.cut]), self.piece_format.into()].concat();
        let pieces = [vec![2], numbers(&[16, 0, text.len() / 2 - self.cut]), descriptor].concat();
        let names = [vec![0xFF, 0xFF, 8, 0, 0, 0], vec![0; 12], utf16(&format!("\u{2}{AUTHOR}\0"))].concat();
        let mut table = Vec::new();

        for (index, structure) in [
            (1, style_sheet()),
            (12, numbers(&[1024, end, 3])),
            (13, numbers(&[1024, end, 4])),
            (21, utf16(self.bookmark)),
            (32, names.clone()),
            (33, pieces),
            (51, names.clone()),
            (71, names),
        ] {
            put(&mut stream, 154 + 8 * index, &numbers(&[table.len(), structure.len()]));
            table.extend(structure);
        }

        let mut file = cfb::CompoundFile::create_with_version(cfb::Version::V3, Cursor::new(Vec::new())).unwrap();
        file.create_storage("/ObjectPool").unwrap();
        for (name, content) in [
            ("/WordDocument", stream),
            ("/0Table", table),
            ("/\u{5}SummaryInformation", utf16(AUTHOR)),
            (self.other_stream, self.other_content.into()),
        ] {
            file.create_stream(name).unwrap().write_all(&content).unwrap();
        }
        file.into_inner().into_inner()
    }
}

fn read_stream(file: &[u8], name: &str) -> Vec<u8> {
    let mut content = Vec::new();
    let mut container = cfb::CompoundFile::open_strict(Cursor::new(file)).unwrap();
    container.open_stream(name).unwrap().read_to_end(&mut content).unwrap();

    content
}

#[test]
fn unseen_content_is_found_and_formatting_alone_is_none() {
    let hidden = Doc { character_format: VANISH, ..CLEAN };
    let in_hidden_style = Doc { paragraph_format: HIDDEN_PARAGRAPH_STYLE, ..CLEAN };

    for (doc, unseen) in [
        (CLEAN, None),
        (hidden, Some(HiddenText)),
        (in_hidden_style, Some(HiddenText)),
        (Doc { character_format: HIDDEN_CHARACTER_STYLE, ..CLEAN }, Some(HiddenText)),
        (Doc { piece_format: [0x5C << 1, 1], ..CLEAN }, Some(HiddenText)),
        (Doc { text: "\u{13}REF a\u{14}何川\u{15}", ..hidden }, Some(HiddenText)),
        (Doc { text: "\u{13}XE 何川\u{15}", ..hidden }, None),
        (Doc { text: "\u{1}", ..hidden }, Some(HiddenText)),
        (Doc { text: "\u{1}", bookmark: "_PictureBullets", ..hidden }, None),
        (Doc { text: "\r \r", ..hidden }, None),
        (Doc { character_format: b"\x3C\x08\x81", ..in_hidden_style }, None),
        (Doc { character_format: DELETED, ..CLEAN }, Some(TrackedChanges)),
        (Doc { paragraph_format: b"\0\0\x6F\xC6\x07\x01\0\0\0\0\0\0", ..CLEAN }, Some(TrackedChanges)),
        (Doc { character_format: b"\x01\x08\x00", ..CLEAN }, None),
        (Doc { comment_characters: 3, ..CLEAN }, Some(Comments)),
        (Doc { other_stream: "/ObjectPool/Package", ..CLEAN }, Some(EmbeddedFile)),
        (Doc { flags: FAST_SAVED, cut: 2, ..CLEAN }, Some(DeletedText)),
        (Doc { flags: FAST_SAVED, ..CLEAN }, None),
    ] {
        assert_eq!(
            clean_word_file(&doc.write(), &str::to_owned).err(),
            unseen.map(|it| WordRefusal::Unseen([it].into())),
            "{doc:?}"
        );
    }
}

#[test]
fn damage_never_panics_and_a_cut_file_is_unreadable() {
    let file = CLEAN.write();
    assert_eq!(clean_word_file(&file[..file.len() / 2], &str::to_owned), Err(WordRefusal::Unreadable));

    for at in (0..file.len()).filter(|&at| !matches!(file[at], 0 | 0xFF)) {
        let mut damaged = file.clone();
        damaged[at] = !file[at];

        if let Ok(cleaned) = clean_word_file(&damaged, &str::to_owned) {
            assert!(cleaned.bytes.len() <= 2 * file.len(), "{at}");
        }
    }
}

#[test]
fn a_doc_file_is_refused_with_its_cause_or_loses_its_authors_on_sqlite() {
    let town = Town::on_sqlite();
    let author = town.staff(StaffRole::County, town.root);

    for (doc, cause) in [
        (Doc { character_format: VANISH, ..CLEAN }, "隐藏文字"),
        (Doc { flags: FAST_SAVED, cut: 2, ..CLEAN }, "以前删除的字"),
        (Doc { other_stream: "/_VBA_PROJECT", ..CLEAN }, "带宏"),
        (Doc { flags: ENCRYPTED, ..CLEAN }, "加了密码"),
        (Doc { version: 0x68, ..CLEAN }, "比Word 97还旧"),
        (Doc { text: "\u{13}何川", ..CLEAN }, "有一部分读不了"),
        (Doc { other_content: b"\xA0\x46\x1D\xF0 a JPEG record", ..CLEAN }, "文件里有图片"),
        (Doc { other_content: b"\x10\x6E\x1E\xF0 a PNG record with two ids", ..CLEAN }, "文件里有图片"),
    ] {
        announce(&author, &doc.write()).is(422).says(cause).says("材料见附件");
    }

    announce(&author, &Doc { text: "请打13912345678", ..CLEAN }.write()).is(422).shows("harm-phone");

    let file = CLEAN.write();
    let page = announce(&author, &file).is(303).follow().open("/announcements/{id}/files");
    let download = author.get(&page.links("下载附件1").remove(0)).ok();
    let names_author = |bytes: &[u8]| bytes.windows(4).any(|window| window == utf16(AUTHOR));

    assert!(download.header("content-disposition").unwrap().ends_with(".doc"));
    assert!(names_author(&file) && !names_author(&download.bytes));
    assert_eq!(read_stream(&download.bytes, "WordDocument"), read_stream(&file, "WordDocument"));
    assert_eq!(read_stream(&download.bytes, "Data"), b"other");
}

#[test]
fn an_identity_number_is_masked_where_it_stands() {
    let file = Doc { text: "何川\u{7}11010519491231002X\u{7}\u{7}完", ..CLEAN }.write();
    let cleaned = clean_word_file(&file, &civic::text::mask_identity_numbers).unwrap();

    assert_eq!(cleaned.text, "何川，******************，\n完\n");
    assert_eq!(paper::word::read_word_text(&cleaned.bytes).unwrap(), cleaned.text);
}
