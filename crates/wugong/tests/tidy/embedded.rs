//! An installed program has no checkout. Each crate therefore embeds only committed files of its own folder, and reads none at run time.

use crate::public::before_tests;
use crate::text::{self, Kind};
use crate::{finds, none, tree};

/// Code that takes the next literal as a path, and whether that path starts at the crate's folder instead of the source file's.
const EMBEDS: [(&str, bool); 5] = [
    ("include_str!(", false),
    ("include_bytes!(", false),
    ("include!(", false),
    ("#[path =", false),
    ("#[folder =", true),
];

/// `target` as a path from the repository's root. None if it is absolute or leaves the crate that holds `source`.
fn within_crate(source: &str, target: &str, from_crate: bool) -> Option<String> {
    let mut parts: Vec<&str> = source.split('/').collect();
    parts.truncate(if from_crate { 2 } else { parts.len() - 1 });
    for part in target.split('/') {
        match part {
            ".." if parts.len() == 2 => return None,
            ".." => parts.truncate(parts.len() - 1),
            "." => {}
            _ => parts.push(part),
        }
    }
    (!target.starts_with('/')).then(|| parts.join("/"))
}

fn breaches(path: &str, source: &str, committed: &[&str]) -> Vec<String> {
    let mut found = Vec::new();
    let mut from_crate = None;
    for piece in text::rust(before_tests(source)) {
        let mut breach = |what: &str| found.push(format!("{path}:{}: {what}", piece.line));
        match piece.kind {
            Kind::Comment => {}
            Kind::Code if piece.text.contains("#[allow_missing") => breach("a build without these files must fail"),
            Kind::Code => {
                from_crate =
                    EMBEDS.iter().find(|embed| piece.text.contains(embed.0)).map(|embed| embed.1).or(from_crate);
            }
            Kind::Literal => match from_crate.take().map(|from_crate| within_crate(path, &piece.text, from_crate)) {
                _ if piece.text.contains("CARGO_MANIFEST_") => {
                    breach("reads the checkout, which an installation lacks")
                }
                // The manual is also read in the repository, so it lives with the documents.
                Some(None) if piece.text == "../../docs/manual/" => {}
                Some(None) => breach("embeds a file outside its crate"),
                Some(Some(target)) if !committed.iter().any(|file| file.starts_with(target.as_str())) => {
                    breach("embeds a file that a fresh clone lacks");
                }
                _ => {}
            },
        }
    }
    found
}

#[test]
fn programs_need_only_the_committed_files_of_their_crates() {
    let committed: Vec<&str> = tree::files().iter().map(|file| file.path.as_str()).collect();
    let is_program =
        |path: &str| matches!(path.split('/').nth(2), Some("src" | "bin" | "build.rs")) && !path.contains("/tests");
    let sources = tree::texts(&["rs"]).filter(|(file, _)| is_program(&file.path));
    none(&sources.flat_map(|(file, source)| breaches(&file.path, source, &committed)).collect::<Vec<_>>());
}

#[test]
fn files_outside_a_crate_are_found() {
    let sample = r#"include_str!(concat!("../rules/", $name));
        include_bytes!(
            "../../../docs/a.md");
        #[folder = "../b/rules"]
        #[folder = "dist/"]
        #[allow_missing = true]
        read(env!("CARGO_MANIFEST_DIR"));
        #[folder = "rules/"] // include_str!("/a")
        #[cfg(test)]
        mod tests {
            include_str!("../../../docs/a.md");
        }"#;
    let found = breaches("c/a/src/l.rs", sample, &["c/a/rules/a.toml", "c/b/rules/b.toml", "docs/a.md"]);
    finds(&found, &["c/a/src/l.rs:3:", "c/a/src/l.rs:4:", "c/a/src/l.rs:5:", "c/a/src/l.rs:6:", "c/a/src/l.rs:7:"]);
}
