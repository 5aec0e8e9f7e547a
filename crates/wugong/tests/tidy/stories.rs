//! A story that hides a message by quoting it would pass, and test nothing, once that message is reworded.

use crate::{finds, none, tree};

const STORIES: &str = "crates/wugong/tests/it/";
/// Names that a hint uses as its example, and that the stories' shared county types.
const TYPED_BY_BUILDERS: [&str; 3] = ["葛", "葛家", "商会"];

fn list_quoted<'s>(source: &'s str, call: &'s str) -> impl Iterator<Item = &'s str> {
    source.split(call).skip(1).filter_map(|rest| Some(rest.split_once('"')?.0))
}

fn find_breaches(path: &str, source: &str, messages: &str) -> Vec<String> {
    let is_typed = |words: &str| {
        let expected = [".hides(\"", ".says(\""].into_iter().flat_map(|call| list_quoted(source, call));
        let times_expected: usize = expected.map(|quoted| quoted.matches(words).count()).sum();
        source.matches(words).count() > times_expected || TYPED_BY_BUILDERS.contains(&words)
    };

    list_quoted(source, ".hides(\"")
        .filter(|words| {
            words.chars().any(|c| c.is_alphabetic() && !c.is_ascii()) && messages.contains(words) && !is_typed(words)
        })
        .map(|words| format!("{path} hides {words}, which a message says: name its key with `omits`"))
        .collect()
}

#[test]
fn a_story_hides_only_what_it_typed() {
    let chinese = tree::texts(&["ftl"]).filter(|(file, _)| file.path.contains("/zh-CN/"));
    let messages: String = chinese.map(|(_, text)| text).collect();

    let stories = tree::texts(&["rs"]).filter(|(file, _)| file.in_any(&[STORIES]));
    none(&stories.flat_map(|(file, source)| find_breaches(&file.path, source, &messages)).collect::<Vec<_>>());
}

#[test]
fn a_quoted_message_is_found() {
    let story = r#"form.set("title", "修路"); page.says("已办结").hides("修路").hides("已办结").hides("西巷");"#;

    finds(&find_breaches("a.rs", story, "done = 已办结\nhint = 比如：修路"), &["a.rs hides 已办结"]);
}
