//! Lets a story name a sentence or a label by its key, so that a rewording changes no story.

use crate::page::Page;
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::LazyLock;

/// The first line of each Chinese message.
static MESSAGES: LazyLock<BTreeMap<String, String>> = LazyLock::new(|| {
    let mut messages = BTreeMap::new();
    read_folder(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../app/words/zh-CN"), &mut messages);
    messages
});

fn read_folder(folder: &Path, messages: &mut BTreeMap<String, String>) {
    for path in std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
        if path.is_dir() {
            read_folder(&path, messages);
            continue;
        }

        let source = std::fs::read_to_string(path).unwrap();
        let pairs = source.lines().filter_map(|line| line.split_once(" = "));
        messages.extend(pairs.map(|(key, text)| (key.to_owned(), text.trim().to_owned())));
    }
}

#[track_caller]
fn find_message(key: &str) -> &'static str {
    MESSAGES.get(key).unwrap_or_else(|| panic!("{key} is in no words file"))
}

/// For a message without values, which would otherwise be found nowhere.
#[track_caller]
fn find_fixed_message(key: &str) -> &'static str {
    let message = find_message(key);
    assert!(!message.contains('{'), "{key} has values");
    message
}

/// Whether the text has the message's own words in their order, with anything in the place of its values.
fn contains_message(text: &str, message: &str) -> bool {
    let mut parts = message.split('{').map(|part| part.rsplit('}').next().unwrap().trim());
    parts.try_fold(text, |rest, part| Some(&rest[rest.find(part)? + part.len()..])).is_some()
}

impl Page {
    /// Expects the message with this key. Quote with `says` where a value or the wording is the point.
    #[track_caller]
    pub fn shows(self, key: &str) -> Self {
        let text = self.text();
        assert!(contains_message(&text, find_message(key)), "{} does not show {key}:\n{text}", self.path);
        self
    }

    /// Expects the message with this key nowhere.
    #[track_caller]
    pub fn omits(self, key: &str) -> Self {
        self.hides(find_fixed_message(key))
    }

    /// Follows the link with this message, where several links lead to one route.
    #[track_caller]
    pub fn choose(&self, key: &str) -> Self {
        self.click(find_fixed_message(key))
    }
}

#[test]
fn a_message_is_found_with_any_values_but_only_whole_and_in_order() {
    let message = "第{ $row }行：{ $found }太长。";

    assert!(contains_message("注意 第12行：柳塆太长。", message));
    assert!(!contains_message("第12行：柳塆", message));
    assert!(!contains_message("太长。第12行：", message));
}
