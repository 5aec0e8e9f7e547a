//! A Word file goes out with nothing but what its pages show.

use crate::attachment::{announce, word_file};
use crate::masking::{IDENTITY, STARS, holds};
use crate::town::Town;
use civic::people::standing::StaffRole;
use paper::word::UnseenContent::{Comments, CroppedPicture, EmbeddedFile, HiddenText, TrackedChanges};
use paper::word::{WordRefusal, clean_word_file};
use std::io::{Cursor, Read, Write};

const HIDDEN: &str = "<w:p><w:r><w:rPr><w:vanish/></w:rPr><w:t>13900000001</w:t></w:r></w:p>";
const DELETED: &str = r#"<w:p><w:del w:author="杜梅"><w:r><w:delText>何川</w:delText></w:r></w:del></w:p>"#;
const COMMENT: &str = r#"<w:comment w:id="0" w:author="杜梅"><w:p><w:r><w:t>他家别发</w:t></w:r></w:p></w:comment>"#;
const HIDDEN_STYLES: &str = r#"<w:style w:styleId="a"><w:rPr><w:vanish/></w:rPr></w:style>
    <w:style w:styleId="b"><w:basedOn w:val="a"/></w:style>"#;

fn add_parts(parts: &[(&str, String)]) -> Vec<u8> {
    add_bytes(&Vec::from_iter(parts.iter().map(|(name, content)| (*name, content.as_bytes()))))
}

fn add_bytes(parts: &[(&str, &[u8])]) -> Vec<u8> {
    let mut archive = zip::ZipWriter::new_append(Cursor::new(word_file())).unwrap();

    for (name, content) in parts {
        archive.start_file(name, zip::write::SimpleFileOptions::default()).unwrap();
        archive.write_all(content).unwrap();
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
        (r#"<a:srcRect r="50000"/>"#.to_owned(), Some(CroppedPicture)),
        (r#"<a:fillRect b="-20%"/>"#.to_owned(), Some(CroppedPicture)),
        (r#"<v:imagedata croptop="9000f"/>"#.to_owned(), Some(CroppedPicture)),
        (r#"<a:srcRect/><a:srcRect l="-3000" t="1"/><a:fillRect/>"#.to_owned(), None),
        (styled(r#"<w:vanish w:val="0"/><w:webHidden/>"#), None),
        (format!("<w:p><w:pPr><w:rPr><w:vanish/></w:rPr></w:pPr><w:r>{text}</w:r></w:p>"), None),
    ];

    for part in ["word/header1.xml", "word/footnotes.xml", "word/glossary/document.xml"] {
        for (content, unseen) in &cases {
            let file = add_parts(&[(part, wrap(content)), ("word/glossary/styles.xml", wrap(HIDDEN_STYLES))]);
            assert_eq!(
                clean_word_file(&file, &str::to_owned).err(),
                unseen.map(|it| WordRefusal::Unseen([it].into())),
                "{content}"
            );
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

#[test]
fn the_whole_text_of_a_word_file_is_checked_like_typed_text_on_sqlite() {
    let town = Town::on_sqlite();
    let author = crate::resolution::committee(&town);
    town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "葛长山");
    let in_header = |content: &str| add_parts(&[("word/header1.xml", wrap(content))]);

    let white = r#"<w:p><w:r><w:rPr><w:color w:val="FFFFFF"/></w:rPr><w:t>1391234</w:t></w:r><w:r><w:t>567&#56;</w:t></w:r></w:p>"#;
    for (content, harm) in [
        (white, "harm-phone"),
        ("<w:tr><w:tc><w:p><w:r><w:t>葛长山</w:t></w:r></w:p></w:tc></w:tr>", "harm-name"),
        (r#"<wp:docPr descr="不扫地的罚款50元"/>"#, "harm-fine"),
    ] {
        announce(&author, &in_header(content)).is(422).shows(harm).shows("wording-in-file").omits("wording-masked-go");
    }

    // The stopped page sends the receipt of the stored file, unless another is chosen.
    let stopped = announce(&author, &in_header(white)).is(422).form("/announcements/new");
    stopped.send().is(422).shows("harm-phone");

    let parted = "<w:p><w:r><w:t>证号1101051949</w:t></w:r><w:r><w:t>1231002X &amp; 完</w:t></w:r></w:p>";
    let saved = stopped.upload("files", "a.docx", "application/octet-stream", &in_header(parted)).send().is(303);
    let page = saved.follow().shows("wording-number-masked").open("/announcements/{id}/files");
    let download = author.get(&page.links("下载附件1").remove(0)).ok();

    let text = paper::word::read_word_text(&download.bytes).unwrap();
    assert!(text.contains(&format!("证号{STARS} & 完")) && !text.contains(IDENTITY), "{text}");
}

#[test]
fn a_picture_in_a_word_file_keeps_only_its_pixels_or_is_refused_on_sqlite() {
    const PLACE: &str = "29 58 12 N 113 54 37 E";
    let town = Town::on_sqlite();
    let author = town.staff(StaffRole::County, town.root);

    let encode = |format| {
        let mut picture = Cursor::new(Vec::new());
        image::RgbImage::new(40, 20).write_to(&mut picture, format).unwrap();
        [picture.get_ref(), PLACE.as_bytes()].concat()
    };
    let pictures = [("word/media/a.jpeg", image::ImageFormat::Jpeg), ("word/b.png", image::ImageFormat::Png)];
    let thumbnail =
        r#"<Relationships><Relationship Type="a/metadata/thumbnail" Target="b"/><Relationship/></Relationships>"#;
    let file = add_bytes(&[
        (pictures[0].0, &encode(pictures[0].1)),
        (pictures[1].0, &encode(pictures[1].1)),
        ("docProps/thumbnail.wmf", PLACE.as_bytes()),
        ("_rels/other.rels", thumbnail.as_bytes()),
    ]);

    let page = announce(&author, &file).is(303).follow().open("/announcements/{id}/files");
    let download = author.get(&page.links("下载附件1").remove(0)).ok();
    assert!(holds(&file, PLACE) && !holds(&download.bytes, PLACE));
    assert_eq!(read_part(&download.bytes, "_rels/other.rels"), "<Relationships><Relationship/></Relationships>");

    for (name, format) in pictures {
        let mut picture = Vec::new();
        let mut archive = zip::ZipArchive::new(Cursor::new(&download.bytes)).unwrap();
        archive.by_name(name).unwrap().read_to_end(&mut picture).unwrap();
        assert_eq!(image::load_from_memory_with_format(&picture, format).unwrap().width(), 40);
    }

    let cropped = add_parts(&[("word/header1.xml", wrap(r#"<a:srcRect r="50000"/>"#))]);
    announce(&author, &cropped).is(422).shows("upload-cropped-picture");
    announce(&author, &add_bytes(&[("word/media/a.tiff", b"II*\0")])).is(422).shows("upload-foreign-picture");
}

#[test]
fn a_file_of_another_program_is_read_and_refused_only_for_what_it_hides() {
    let file = include_bytes!("../../../table/tests/files/python-docx.docx");

    assert_eq!(clean_word_file(file, &str::to_owned), Err(WordRefusal::Unseen([HiddenText, TrackedChanges].into())));
    assert!(paper::word::read_word_text(file).unwrap().lines().any(|line| line == "同心行动工作方案"));
}
