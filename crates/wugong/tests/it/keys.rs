//! Lets a story name a sentence or a label by its key, so that a rewording changes no story.

use crate::page::Page;
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::LazyLock;

/// Each Chinese message. One that chooses between variants has a line for each.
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
        let mut key = "";
        for line in source.lines() {
            if line.starts_with(' ') {
                messages.entry(key.to_owned()).and_modify(|text| *text = format!("{text}\n{}", line.trim()));
            } else if let Some((name, text)) = line.split_once(" =") {
                key = name;
                messages.insert(key.to_owned(), text.trim().to_owned());
            }
        }
    }
}

#[track_caller]
fn find_message(key: &str) -> &'static str {
    find_variants(key).lines().next().unwrap()
}

#[track_caller]
fn find_variants(key: &str) -> &'static str {
    MESSAGES.get(key).unwrap_or_else(|| panic!("{key} is in no words file")).trim_start()
}

/// The words between a message's values.
fn list_fixed_parts(message: &str) -> impl DoubleEndedIterator<Item = &str> {
    message.split('{').map(|part| part.rsplit('}').next().unwrap().trim())
}

/// For a message without values, which would otherwise be found nowhere.
#[track_caller]
pub fn find_fixed_message(key: &str) -> &'static str {
    let message = find_message(key);
    assert!(!message.contains('{'), "{key} has values");
    message
}

/// Whether the text has the message's own words in their order, with anything in the place of its values.
fn contains_message(text: &str, message: &str) -> bool {
    list_fixed_parts(message).try_fold(text, |rest, part| Some(&rest[rest.find(part)? + part.len()..])).is_some()
}

impl Page {
    /// Expects the message with this key. Quote with `says` where a value or the wording is the point.
    #[track_caller]
    pub fn shows(self, key: &str) -> Self {
        let text = self.text();
        assert!(contains_message(&text, find_message(key)), "{} does not show {key}:\n{text}", self.path);
        self
    }

    /// Expects the message with this key nowhere, whatever its values. Its longest fixed part stands for it.
    #[track_caller]
    pub fn omits(mut self, key: &str) -> Self {
        for variant in find_variants(key).lines().filter(|line| !line.ends_with("->") && *line != "}") {
            let words = variant.trim_start_matches('*').strip_prefix('[').and_then(|rest| rest.split_once(']'));
            let parts = list_fixed_parts(words.map_or(variant, |(_, words)| words));
            self = self.hides(parts.rev().max_by_key(|part| part.chars().count()).unwrap());
        }
        self
    }

    /// Expects the message nowhere with these first values.
    #[track_caller]
    pub fn omits_filled(self, key: &str, values: &[&str]) -> Self {
        let mut parts = list_fixed_parts(find_message(key));
        let mut words = parts.next().unwrap().to_owned();
        for (value, part) in values.iter().zip(parts) {
            words = format!("{words}{value}{part}");
        }
        self.hides(&words)
    }

    /// Expects no button, link or tag that reads just this message. A sentence may contain it.
    #[track_caller]
    pub fn omits_label(self, key: &str) -> Self {
        self.hides(&format!(">{}<", find_fixed_message(key)))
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
