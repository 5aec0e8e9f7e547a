//! The zip container of a Word file (ECMA-376, part 2).

use paper::archive::InMemoryZipArchive;

const RELATIONSHIPS: &str = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
const PACKAGE: &str = "http://schemas.openxmlformats.org/package/2006";
const WORD: &str = "http://schemas.openxmlformats.org/wordprocessingml/2006/main";
const MEDIA_TYPE: &str = "application/vnd.openxmlformats-officedocument.wordprocessingml";
const DEFAULT_TYPES: &str = r#"<Default Extension="png" ContentType="image/png"/><Default Extension="jpg" ContentType="image/jpeg"/>
    <Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>"#;
const SECTION: &str = r#"<w:sectPr><w:footerReference w:type="default" r:id="odd"/><w:footerReference w:type="even" r:id="even"/>
    <w:pgSz w:w="11906" w:h="16838"/>
    <w:pgMar w:top="2098" w:right="1474" w:bottom="1984" w:left="1587" w:header="851" w:footer="1134" w:gutter="0"/></w:sectPr>"#;
/// Word opens a file that names no mode as one of Word 2007, in compatibility mode.
const SETTINGS: &str = r#"<w:evenAndOddHeaders/><w:compat>
    <w:compatSetting w:name="compatibilityMode" w:uri="http://schemas.microsoft.com/office/word" w:val="15"/></w:compat>"#;
const PAGE_NUMBER: &str = r#"<w:r><w:t xml:space="preserve">— </w:t></w:r>
    <w:fldSimple w:instr="PAGE"><w:r><w:t>1</w:t></w:r></w:fldSimple><w:r><w:t xml:space="preserve"> —</w:t></w:r>"#;

fn format_relationship(id: &str, kind: &str, target: &str) -> String {
    format!(r#"<Relationship Id="{id}" Type="{RELATIONSHIPS}/{kind}" Target="{target}"/>"#)
}

/// `body` and `footer` are paragraphs. The body refers to the PNG or JPEG `images` as `image1`, `image2` and so on.
pub(super) fn write_package(body: &str, footer: &str, images: &[Vec<u8>]) -> std::io::Result<Vec<u8>> {
    let format_footer = |side: &str| {
        format!(r#"<w:p><w:pPr><w:pStyle w:val="Footer"/><w:jc w:val="{side}"/></w:pPr>{PAGE_NUMBER}</w:p>{footer}"#)
    };
    let parts = [
        ("document", "document.main", "document", format!("<w:body>{body}{SECTION}</w:body>")),
        ("styles", "styles", "styles", include_str!("styles.xml").to_owned()),
        ("settings", "settings", "settings", SETTINGS.to_owned()),
        ("odd", "footer", "ftr", format_footer("right")),
        ("even", "footer", "ftr", format_footer("left")),
    ];
    let mut zip = InMemoryZipArchive::default();
    let mut links: String =
        parts.iter().skip(1).map(|(name, kind, ..)| format_relationship(name, kind, &format!("{name}.xml"))).collect();
    let types = parts.each_ref().map(|(name, kind, ..)| {
        format!(r#"<Override PartName="/word/{name}.xml" ContentType="{MEDIA_TYPE}.{kind}+xml"/>"#)
    });
    let types = format!(r#"<Types xmlns="{PACKAGE}/content-types">{DEFAULT_TYPES}{}</Types>"#, types.concat());
    zip.add_entry("[Content_Types].xml", types.as_bytes(), true)?;
    for (name, _, root, content) in parts {
        let xml = format!(r#"<w:{root} xmlns:w="{WORD}" xmlns:r="{RELATIONSHIPS}">{content}</w:{root}>"#);
        zip.add_entry(&format!("word/{name}.xml"), xml.as_bytes(), true)?;
    }
    for (n, image) in (1..).zip(images) {
        let ending = if image.starts_with(b"\x89PNG") { "png" } else { "jpg" };
        links += &format_relationship(&format!("image{n}"), "image", &format!("media/{n}.{ending}"));
        zip.add_entry(&format!("word/media/{n}.{ending}"), image, false)?;
    }
    let main = format_relationship("main", "officeDocument", "word/document.xml");
    for (name, links) in [("_rels/.rels", main), ("word/_rels/document.xml.rels", links)] {
        zip.add_entry(
            name,
            format!(r#"<Relationships xmlns="{PACKAGE}/relationships">{links}</Relationships>"#).as_bytes(),
            true,
        )?;
    }
    zip.finish()
}
