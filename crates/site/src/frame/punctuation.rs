//! Links that swallowed the end of their sentence. Chinese puts no space behind a link, so chat programs take `。` and the next words into it.

use super::layout::own_path;
use axum::http::Uri;

/// Marks behind which the sentence may go on.
const CHINESE: &str = "。，、；：！？（）【】《》「」『』“”‘’…—～．";
const WESTERN: &str = ".,;:!)]>\"'\u{200b}";
/// Query parameters that hold a code. Others may hold a person's own words, with punctuation.
const CODES: [&str; 5] = ["at", "kind", "by", "as", "past"];

/// The address that was meant; `None` if this one has nothing to cut off.
pub(super) fn meant(uri: &Uri) -> Option<&str> {
    let whole = uri.path_and_query()?.as_str();
    let address = cut(uri.path()).or_else(|| {
        let (name, value) = uri.query()?.rsplit('&').next()?.split_once('=')?;
        let code = cut(value).filter(|_| CODES.contains(&name))?;
        whole.get(..whole.len() - value.len() + code.len())
    })?;
    // Programs do not write sentences; they are told of their mistake.
    (!address.starts_with("/api/")).then(|| own_path(address))
}

/// A percent-encoded path or code without the punctuation behind it.
fn cut(text: &str) -> Option<&str> {
    let head = text
        .split(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '/' | '-' | '_' | '.'))
        .next()?
        .trim_end_matches('.');
    let (tail, _) = form_urlencoded::parse(text.strip_prefix(head)?.as_bytes()).next()?;
    let rest = tail.trim_start_matches(|c: char| c.is_whitespace() || WESTERN.contains(c));
    let behind_mark = rest.len() < tail.len();
    let swallowed = rest.chars().next().map_or(behind_mark, |c| CHINESE.contains(c) || (behind_mark && !c.is_ascii()));
    (swallowed && (head == "/" || head.ends_with(|c: char| c.is_ascii_alphanumeric()))).then_some(head)
}
