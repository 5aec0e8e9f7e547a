//! Parses the flat records of an Open311 XML response. The parser streams, so deep nesting uses no stack, and it
//! expands no DTD entities.

use civic::intake::open311::EXTERNAL_ID_CHARS_MAX;
use civic::text;
use quick_xml::events::Event;
use std::collections::BTreeMap;

/// Maximum number of records read from one response.
const XML_RECORDS_MAX: usize = 5000;

/// The texts of an element's children, by name.
#[derive(Clone, Debug, Default)]
pub(super) struct XmlRecord(BTreeMap<String, String>);

impl XmlRecord {
    /// The trimmed text of the child element `name`; empty if the child is missing.
    pub(super) fn child_text(&self, name: &str) -> &str {
        self.0.get(name).map_or("", |text| text.trim())
    }

    /// The child's text, if it is valid as an id, token or code.
    pub(super) fn parse_id_field(&self, name: &str) -> Option<String> {
        text::parse_reference(self.child_text(name), EXTERNAL_ID_CHARS_MAX).ok()
    }
}

/// Parses every `item` element. Returns `None` if the document is malformed or has another root.
pub(super) fn parse_records(xml: &str, root: &str, item: &str) -> Option<Vec<XmlRecord>> {
    let mut reader = quick_xml::Reader::from_str(xml);
    reader.config_mut().expand_empty_elements = true;
    let (mut found, mut depth) = (Vec::new(), 0_usize);
    // Parser state: the current `item` element (its depth and record), and the name of the child element being read.
    let (mut open, mut child): (Option<(usize, XmlRecord)>, String) = (None, String::new());
    loop {
        let text = match reader.read_event().ok()? {
            Event::Start(element) => {
                let local = element.local_name();
                let name: &str = local.as_ref();
                depth += 1;
                match &open {
                    _ if depth == 1 && name != root => return None,
                    None if name == item => open = Some((depth, XmlRecord::default())),
                    Some((at, _)) if depth == at + 1 => name.clone_into(&mut child),
                    _ => {}
                }
                continue;
            }
            Event::End(_) => {
                found.extend(open.take_if(|(at, _)| *at == depth).map(|(_, record)| record));
                depth = depth.checked_sub(1)?;
                if depth == 0 || found.len() == XML_RECORDS_MAX {
                    return Some(found);
                }
                continue;
            }
            Event::Text(text) => text.xml10_content().into_owned(),
            Event::CData(text) => text.xml10_content().into_owned(),
            Event::GeneralRef(name) => quick_xml::escape::unescape(&format!("&{};", &*name)).ok()?.into_owned(),
            Event::Eof => return None,
            _ => continue,
        };
        if let Some((_, record)) = open.as_mut().filter(|(at, _)| depth == *at + 1) {
            record.0.entry(child.clone()).or_default().push_str(&text);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn escapes_are_read_and_broken_documents_are_refused() {
        let found =
            parse_records("\u{feff}<r><i><a> x &amp; &#20462;<![CDATA[<b>]]><n>deep</n></a><e/></i><i/></r>", "r", "i")
                .unwrap();
        assert_eq!((found.len(), found[0].child_text("a"), found[0].parse_id_field("e")), (2, "x & 修<b>", None));
        for broken in ["", "<html></html>", "<r><i></r>", "<r><i/>", "<!DOCTYPE r [<!ENTITY e \"x\">]><r>&e;</r>"] {
            assert!(parse_records(broken, "r", "i").is_none(), "{broken}");
        }
        assert!(parse_records(&"<r>".repeat(300_000), "r", "i").is_none());
    }
}
