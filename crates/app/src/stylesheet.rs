//! This module embeds the style sheet and names static assets by their digest.

use civic::hex::encode_hex;
use sha2::{Digest, Sha256};
use std::sync::OnceLock;

#[derive(rust_embed::RustEmbed)]
#[folder = "assets/"]
pub struct EmbeddedAssets;

pub struct Asset {
    pub bytes: Vec<u8>,
    pub name: String,
}

pub fn fingerprint_asset(name: &str, bytes: Option<Vec<u8>>) -> Option<Asset> {
    let bytes = bytes?;
    let digest: String = encode_hex(&Sha256::digest(&bytes)).chars().take(12).collect();
    let (stem, end) = name.rsplit_once('.')?;
    Some(Asset { bytes, name: format!("{stem}-{digest}.{end}") })
}

pub fn style_asset() -> Option<&'static Asset> {
    static STYLE: OnceLock<Option<Asset>> = OnceLock::new();
    STYLE.get_or_init(|| bundle_stylesheets("wugong.css", &["wugong.css", "shell.css", "pattern.css"])).as_ref()
}

/// The style of lists, boards, galleries and the desk.
pub fn office_style_asset() -> Option<&'static Asset> {
    static STYLE: OnceLock<Option<Asset>> = OnceLock::new();
    STYLE.get_or_init(|| bundle_stylesheets("office.css", &["office.css"])).as_ref()
}

/// Joins style sheets without their comments. No string in them holds a comment mark.
fn bundle_stylesheets(name: &str, sheets: &[&str]) -> Option<Asset> {
    let mut css = String::new();
    for sheet in sheets {
        let file = EmbeddedAssets::get(sheet)?;
        css.extend(String::from_utf8_lossy(&file.data).split("*/").filter_map(|part| part.split("/*").next()));
    }
    fingerprint_asset(name, Some(css.into_bytes()))
}

/// The text of the style sheet, for pages that are viewed without access to this site.
pub fn stylesheet_css() -> String {
    style_asset().map(|a| String::from_utf8_lossy(&a.bytes).into_owned()).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    #[test]
    fn no_two_components_share_a_class_name() {
        let (css, mut seen) = (super::stylesheet_css(), std::collections::BTreeSet::new());
        for (class, rule) in css.lines().filter_map(|line| line.strip_prefix('.')?.split_once('{')) {
            assert!(!rule.contains("display:") || seen.insert(class), ".{class} is laid out twice");
        }
        assert!(seen.contains("signed"));
    }
}
