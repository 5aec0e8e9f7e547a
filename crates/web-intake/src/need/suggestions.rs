//! Suggests the public title and text of a need. The handler reads and changes them before they are published.

use civic::intake::need::Need;
use civic::transcript::find_transcript;

const CLAUSE_ENDS: [char; 8] = ['，', '。', '；', '：', '！', '？', ',', '\n'];

/// The first clause of the resident's words that names a trouble. A title is public, so a clause that speaks of a person or
/// has a number, such as a house's, is passed over.
fn find_trouble_clause(words: &str) -> &str {
    let is_fit = |clause: &&str| {
        (5..=20).contains(&clause.chars().count())
            && clause.contains(|c| "不没无缺坏堵漏断淹塌裂臭脏停破烂积".contains(c))
            && !clause.contains(|c: char| c.is_numeric() || "我俺你他她家".contains(c))
    };
    words.split(CLAUSE_ENDS).map(str::trim).find(is_fit).unwrap_or_default()
}

/// A transcript is in the handler's words already, so it need not be typed twice. What a resident typed is not offered.
pub(super) fn suggest_public_text(need: &Need) -> &str {
    let words = need.what.as_deref().and_then(find_transcript);
    words.filter(|words| app::intake::need::find_named_post(words, &[]).is_none()).unwrap_or_default()
}

pub(super) fn suggest_title(need: &Need) -> String {
    let first = suggest_public_text(need).split(CLAUSE_ENDS).next().unwrap_or_default();
    let words = need.what.as_deref().unwrap_or_default();
    let trouble = find_trouble_clause(find_transcript(words).unwrap_or(words));
    if trouble.is_empty() { first } else { trouble }.chars().take(20).collect()
}
