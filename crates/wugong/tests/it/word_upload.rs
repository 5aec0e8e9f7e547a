//! A Word file goes out with nothing but what its pages show.

use crate::attachment::{announce, word_file};
use crate::town::Town;
use civic::people::standing::StaffRole;
use paper::word::UnseenContent::{Comments, EmbeddedFile, HiddenText, TrackedChanges};
use paper::word::{WordRefusal, clean_word_file};
use std::io::{Cursor, Write};

const HIDDEN: &str = "<w:p><w:r><w:rPr><w:vanish/></w:rPr><w:t>13900000001</w:t></w:r></w:p>";
const DELETED: &str = r#"<w:p><w:del w:author="杜梅"><w:r><w:delText>何川</w:delText></w:r></w:del></w:p>"#;
const COMMENT: &str = r#"<w:comment w:id="0" w:author="杜梅"><w:p><w:r><w:t>他家别发</w:t></w:r></w:p></w:comment>"#;
const HIDDEN_STYLES: &str = r#"<w:style w:styleId="a"><w:rPr><w:vanish/></w:rPr></w:style>
    <w:style w:styleId="b"><w:basedOn w:val="a"/></w:style>"#;

fn add_parts(parts: &[(&str, String)]) -> Vec<u8> {
    let mut archive = zip::ZipWriter::new_append(Cursor::new(word_file())).unwrap();

    for (name, content) in parts {
        archive.start_file(name, zip::write::SimpleFileOptions::default()).unwrap();
        archive.write_all(content.as_bytes()).unwrap();
    }
    archive.finish().unwrap().into_inner()
}

fn wrap(content: &str) -> String {
    format!(r#"<w:part xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">{content}</w:part>"#)
}

fn read_part(file: &[u8], name: &str) -> String {
    std::io::read_to_string(zip::ZipArchive::new(Cursor::new(file)).unwrap().by_name(name).unwrap()).unwrap()
}

#[test]
fn unseen_content_is_found_in_any_part_and_formatting_alone_is_none() {
    let text = "<w:t>何川</w:t>";
    let styled = |properties: &str| format!("<w:p><w:r><w:rPr>{properties}</w:rPr>{text}</w:r></w:p>");
    let cases = [
        (HIDDEN.to_owned(), Some(HiddenText)),
        (format!("<w:r><w:pict><w:txbxContent>{HIDDEN}</w:txbxContent></w:pict></w:r>"), Some(HiddenText)),
        (styled(r#"<w:rStyle w:val="b"/>"#), Some(HiddenText)),
        (format!(r#"<w:p><w:pPr><w:pStyle w:val="a"/></w:pPr><w:r>{text}</w:r></w:p>"#), Some(HiddenText)),
        ("<w:docDefaults><w:rPr><w:vanish/></w:rPr></w:docDefaults>".to_owned(), Some(HiddenText)),
        (DELETED.to_owned(), Some(TrackedChanges)),
        (styled(r#"<w:rPrChange w:author="杜梅"/>"#), Some(TrackedChanges)),
        (COMMENT.to_owned(), Some(Comments)),
        ("<w:altChunk/>".to_owned(), Some(EmbeddedFile)),
        (styled(r#"<w:vanish w:val="0"/><w:webHidden/>"#), None),
        (format!("<w:p><w:pPr><w:rPr><w:vanish/></w:rPr></w:pPr><w:r>{text}</w:r></w:p>"), None),
    ];

    for part in ["word/header1.xml", "word/footnotes.xml", "word/glossary/document.xml"] {
        for (content, unseen) in &cases {
            let file = add_parts(&[(part, wrap(content)), ("word/glossary/styles.xml", wrap(HIDDEN_STYLES))]);
            assert_eq!(clean_word_file(&file).err(), unseen.map(|it| WordRefusal::Unseen([it].into())), "{content}");
        }
    }
}

#[test]
fn a_word_file_is_refused_with_each_cause_or_loses_its_authors_on_sqlite() {
    let town = Town::on_sqlite();
    let author = town.staff(StaffRole::County, town.root);

    let all = add_parts(&[("word/header1.xml", wrap(&[HIDDEN, DELETED, COMMENT].concat()))]);
    announce(&author, &all)
        .is(422)
        .shows("upload-hidden-text")
        .shows("upload-tracked-changes")
        .shows("upload-comments")
        .says("材料见附件");
    announce(&author, &add_parts(&[("word/embeddings/a.xlsx", "PK".into())])).is(422).shows("upload-embedded-file");
    announce(&author, &add_parts(&[("word/header1.xml", "<a>".repeat(1000))])).is(422).says("查不出");

    let properties = r#"<cp:coreProperties xmlns:cp="c"><creator>杜梅</creator></cp:coreProperties>"#;
    let signed = add_parts(&[("docProps/core.xml", properties.into())]);
    let page = announce(&author, &signed).is(303).follow().open("/announcements/{id}/files");
    let download = author.get(&page.links("下载附件1").remove(0)).ok();

    assert_eq!(read_part(&download.bytes, "docProps/core.xml"), r#"<cp:coreProperties xmlns:cp="c"/>"#);
    assert_eq!(read_part(&download.bytes, "word/document.xml"), read_part(&signed, "word/document.xml"));
    let name = "filename*=UTF-8''%E5%9F%B9%E8%AE%AD%E6%9D%90%E6%96%99.docx";
    assert!(download.header("content-disposition").unwrap().ends_with(name));
}

#[test]
fn a_written_file_has_chinese_quotation_marks_and_no_compatibility_mode() {
    let render = |title: &str| {
        pdf::document::render_docx(&pdf::document::PrintableDocument { title: title.into(), ..Default::default() })
            .unwrap()
    };

    assert!(read_part(&render("“五共”报告"), "word/document.xml").contains(r#"w:hint="eastAsia""#));
    assert!(!read_part(&render("The “report”"), "word/document.xml").contains("w:hint"));
    assert!(read_part(&render(""), "word/settings.xml").contains("compatibilityMode"));
}
