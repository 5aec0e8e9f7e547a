//! The tables of Word documents. `../files/write_plan.py` writes the file.

use crate::damage::change_part;
use table::{Area, Book, Error, Limits, Sheet};

pub const DOCX: &[u8] = include_bytes!("../files/python-docx.docx");

fn list_rows(sheet: &Sheet) -> Vec<String> {
    sheet.rows.iter().map(|row| row.cells.join("|")).collect()
}

fn read_body(body: &str, limits: Limits) -> Result<Book, Error> {
    let document = format!("<w:document><w:body>{body}</w:body></w:document>");
    Book::read(&change_part(DOCX, "word/document.xml", |part| *part = document.clone().into()), limits)
}

#[test]
fn each_table_is_a_sheet_with_what_the_page_shows() {
    let book = Book::read(DOCX, Limits::OFFICE).unwrap();
    let [tasks, contacts] = book.sheets.as_slice() else { panic!("{book:?}") };

    assert_eq!([&tasks.name, &contacts.name], ["附件1 任务清单", "附件2 联络单位"]);
    assert_eq!(
        list_rows(tasks),
        [
            "2026年重点任务",
            "序号|工作任务|牵头单位|完成\n时限",
            "1|建好18个分会|县知联会|6月底前",
            "2|举办骨干培训|县知联会|二季度",
            "3|开展大调研|各镇|5月底前",
            "4|开展综合评选|领导小组|年底前",
        ]
    );
    assert_eq!(
        tasks.merged,
        [Area { top: 1, left: 1, bottom: 1, right: 4 }, Area { top: 3, left: 3, bottom: 4, right: 3 }]
    );
    assert_eq!(list_rows(contacts), ["单位|科室", "A&B <协会>|一科\n二科", "旧单位"]);
    assert_eq!([tasks.struck_rows.as_slice(), &contacts.struck_rows], [&[][..], &[3]]);
}

#[test]
fn a_document_without_a_whole_table_is_refused() {
    let cut = change_part(DOCX, "word/document.xml", |part| part.truncate(part.len() / 2));

    assert_eq!(read_body("<w:p><w:r><w:t>通知</w:t></w:r></w:p>", Limits::OFFICE), Err(Error::Empty));
    assert_eq!(Book::read(&cut, Limits::OFFICE), Err(Error::Broken));
}

#[test]
fn a_document_is_held_to_the_limits() {
    let limits = Limits { bytes: 200_000, rows: 100, cells: 1000 };
    let cell = |format: &str| format!("<tc><tcPr>{format}</tcPr><p><r><t>x</t></r></p></tc>");
    let read_rows = |rows: String| read_body(&format!("<tbl>{rows}</tbl>"), limits).err();

    assert_eq!(read_rows(format!("<tr>{}</tr>", cell("")).repeat(101)), Some(Error::TooManyRows { max: 100 }));
    assert_eq!(read_rows(format!("<tr>{}{}</tr>", cell("<gridSpan val='9999'/>"), cell(""))), Some(Error::TooLarge));
    assert_eq!(read_rows(format!("<tr>{}</tr>", "<tc/>".repeat(10_000))), Some(Error::TooLarge));
    assert_eq!(read_rows("<tr><tc><tbl>".repeat(10_000)), Some(Error::Broken));

    let unpacks_to_more = Limits { bytes: DOCX.len(), ..limits };
    assert_eq!(Book::read(DOCX, unpacks_to_more), Err(Error::TooLarge));
}
