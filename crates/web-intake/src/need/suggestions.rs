//! Suggests the public title and text of a need. The handler reads and changes them before they are published.

use app::intake::proposal::{find_live_proposal, format_matter_title};
use civic::intake::need::Need;
use civic::lifecycle::matter::Category;
use civic::transcript::find_transcript;

const TITLE_CHARS_MAX: usize = 24;
const CLAUSE_ENDS: [char; 8] = ['，', '。', '；', '：', '！', '？', ',', '\n'];

/// The opening clauses of a text, without greetings. A title is public, so it ends before a clause that speaks of a person
/// or has a number, such as a house's. A later clause alone would lack its subject.
fn find_title(words: &str) -> String {
    let is_greeting = |clause: &&str| {
        clause.chars().count() < 4 || ["来电", "反映", "我是", "我叫"].iter().any(|word| clause.contains(word))
    };
    let is_impersonal =
        |clause: &&str| !clause.is_empty() && !clause.contains(|c: char| c.is_numeric() || "我俺你他她家".contains(c));
    let mut title = String::new();
    for clause in words.split(CLAUSE_ENDS).map(str::trim).skip_while(is_greeting).take_while(is_impersonal) {
        let names_trouble = title.contains(|c| "不没无缺坏堵漏断淹塌裂臭脏停破烂积满".contains(c));
        if names_trouble || title.chars().count() + clause.chars().count() > TITLE_CHARS_MAX {
            break;
        }
        title.extend([if title.is_empty() { "" } else { "，" }, clause]);
    }
    title
}

/// A transcript is in the handler's words already, so it need not be typed twice. What a resident typed is not offered.
pub(super) fn suggest_public_text(need: &Need) -> &str {
    let words = need.what.as_deref().and_then(find_transcript);
    words.filter(|words| app::intake::need::find_named_post(words, &[]).is_none()).unwrap_or_default()
}

/// A proposal keeps its own title.
pub(super) async fn load_suggested_title(ctx: &web::RequestContext, need: &Need) -> app::Result<String> {
    if need.door != civic::intake::need::NeedEntryPoint::Idea {
        return Ok(suggest_title(need));
    }
    let need = need.clone();
    ctx.read_transaction(move |tx| {
        Ok(find_live_proposal(tx, &need)?.map_or_else(|| suggest_title(&need), |one| format_matter_title(&one)))
    })
    .await
}

/// A clerk in a hurry publishes whatever is preset. So the raiser's words are offered only if they seem to be about a shared
/// thing, or if she wrote them as an idea.
fn suggest_title(need: &Need) -> String {
    let is_idea = need.door == civic::intake::need::NeedEntryPoint::Idea;
    if !is_idea && !suggest_category(need).is_some_and(Category::is_about_shared_things) {
        return String::new();
    }

    let words = need.what.as_deref().unwrap_or_default();
    find_title(find_transcript(words).unwrap_or(words))
}

/// An older need, or one that was only spoken, has no category yet.
pub(super) fn suggest_category(need: &Need) -> Option<Category> {
    need.category.or_else(|| civic::synonyms::guess_category(need.what.as_deref()?))
}
