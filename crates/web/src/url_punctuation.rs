//! Repairs URLs that have the rest of a sentence attached. Chinese puts no space after a link, so chat apps treat `。`
//! and the following words as part of the URL.

use super::layout::local_path_or_root;
use axum::http::Uri;

/// Chinese punctuation after which the sentence may continue.
const CHINESE_PUNCTUATION: &str = "。，、；：！？（）【】《》「」『』“”‘’…—～．";
const WESTERN_PUNCTUATION: &str = ".,;:!)]>\"'\u{200b}";
/// Query parameters whose values are codes, so trailing text can be stripped. Other parameters may hold free text with
/// punctuation.
const CODE_VALUED_QUERY_PARAMS: [&str; 5] = ["at", "kind", "by", "as", "past"];

/// Returns the intended URL; `None` if there is nothing to cut off.
pub(super) fn find_url_without_trailing_text(uri: &Uri) -> Option<&str> {
    let whole = uri.path_and_query()?.as_str();
    let address = strip_trailing_text(uri.path()).or_else(|| {
        let (name, value) = uri.query()?.rsplit('&').next()?.split_once('=')?;
        let code = strip_trailing_text(value).filter(|_| CODE_VALUED_QUERY_PARAMS.contains(&name))?;
        whole.get(..whole.len() - value.len() + code.len())
    });
    // Some apps put a second slash before the path of a shared code.
    let address = address.or_else(|| whole.strip_prefix('/').filter(|rest| rest.starts_with('/')))?;

    // Do not repair API URLs: they never come from a sentence, so the client gets an error instead.
    (!address.starts_with("/api/")).then(|| local_path_or_root(address))
}

/// Strips trailing punctuation and what follows it from a percent-encoded path or code.
fn strip_trailing_text(text: &str) -> Option<&str> {
    let head = text
        .split(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '/' | '-' | '_' | '.'))
        .next()?
        .trim_end_matches('.');
    let (tail, _) = form_urlencoded::parse(text.strip_prefix(head)?.as_bytes()).next()?;
    let rest = tail.trim_start_matches(|c: char| c.is_whitespace() || WESTERN_PUNCTUATION.contains(c));
    let behind_mark = rest.len() < tail.len();
    let swallowed =
        rest.chars().next().map_or(behind_mark, |c| CHINESE_PUNCTUATION.contains(c) || (behind_mark && !c.is_ascii()));
    (swallowed && (head == "/" || head.ends_with(|c: char| c.is_ascii_alphanumeric()))).then_some(head)
}
