//! Only `web::set_cookie` sets a cookie, so that none lacks `Secure` under https.

use crate::{finds, none, tree};

fn breaches(path: &str, text: &str) -> Vec<String> {
    let code = (1..).zip(text.lines()).take_while(|(_, line)| *line != "#[cfg(test)]");
    let names_header = |line: &str| line.contains("SET_COOKIE") || line.to_ascii_lowercase().contains("\"set-cookie\"");

    code.filter(|(_, line)| names_header(line) && !line.contains(".get_all("))
        .map(|(at, _)| format!("{path}:{at}: sets a cookie by hand; call web::set_cookie"))
        .collect()
}

#[test]
fn one_function_sets_every_cookie() {
    let is_served = |path: &str| tree::is_in_site(path) || path.starts_with("crates/wugong/src/");
    let files =
        tree::texts(&["rs"]).filter(|(file, _)| is_served(&file.path) && file.path != "crates/web/src/cookies.rs");
    none(&files.flat_map(|(file, text)| breaches(&file.path, text)).collect::<Vec<_>>());
}

#[test]
fn a_cookie_that_is_set_by_hand_is_found() {
    let sample =
        "headers.append(header::SET_COOKIE, value);\nheaders.get_all(header::SET_COOKIE);\n[(\"Set-Cookie\", value)]";
    finds(&breaches("a.rs", sample), &["a.rs:1", "a.rs:3"]);
}
