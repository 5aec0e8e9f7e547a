//! Remembers what a form showed, so that nobody overwrites, publishes or signs what she never saw.
//!
//! Values are compared instead of row versions, because a resident's tap or a cascade raises a version too.

use crate::FormState;
use crate::submitted_form::list_displayable_values;
use app::{Error, Locale, Result};
use sha2::{Digest, Sha256};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;

/// The hidden field with the digests.
pub const SHOWN_FIELD: &str = "shown";

/// The name under which the digest of what the page printed stands. No field has it.
const CONTENT: &str = "";
/// Long enough that nobody can prepare two texts with one digest.
const DIGEST_BYTES: usize = 16;

/// The digest of each stored value that a form showed. An empty value has none.
#[derive(Clone, Debug, Default)]
pub struct ShownDigests(BTreeMap<String, String>);

/// Ignores what a browser changes by itself: line ends, outer spaces, the order of ticks and unticked boxes.
fn digest_values<'v>(values: impl Iterator<Item = &'v str>) -> Option<String> {
    let filled: BTreeSet<_> =
        values.map(|value| value.trim().replace("\r\n", "\n")).filter(|value| !value.is_empty()).collect();

    (!filled.is_empty()).then(|| digest_content(&filled))
}

/// Has only letters, so that no check of a form takes it for somebody's number.
fn digest_content(content: &impl Debug) -> String {
    let digest = Sha256::digest(format!("{content:?}"));
    let nibbles = digest.iter().take(DIGEST_BYTES).flat_map(|byte| [byte >> 4, byte & 15]);

    nibbles.map(|nibble| char::from(b'a' + nibble)).collect()
}

/// The value of `SHOWN_FIELD` for one of many forms on a page, each of which signs another thing.
pub fn encode_shown_content(content: &impl Debug) -> String {
    FormState::default().showing_content(content).value(SHOWN_FIELD).to_owned()
}

impl ShownDigests {
    /// For a page whose forms edit different fields.
    #[must_use]
    pub fn only(mut self, names: &[&str]) -> Self {
        self.0.retain(|name, _| names.contains(&name.as_str()));
        self
    }

    /// Call it inside the write, with the values that the form would show now.
    pub fn check(&self, current: &FormState) -> Result<()> {
        let names: BTreeSet<_> = self.0.keys().chain(current.pairs().iter().map(|(name, _)| name)).collect();
        let changed: Vec<_> = names
            .into_iter()
            .filter(|name| *name != CONTENT && digest_values(current.all_values(name)).as_ref() != self.0.get(*name))
            .map(|name| (name.clone(), current.all_values(name).map(str::to_owned).collect()))
            .collect();

        if changed.is_empty() { Ok(()) } else { Err(Error::Changed(changed)) }
    }

    /// Call it inside the write, with what the page would print now.
    pub fn check_content(&self, current: &impl Debug) -> Result<()> {
        if self.has_content(current) { Ok(()) } else { Err(Error::Changed(Vec::new())) }
    }

    /// Like `check_content`, for a page that words its own refusal.
    pub fn has_content(&self, current: &impl Debug) -> bool {
        self.0.get(CONTENT) == Some(&digest_content(current))
    }

    fn note<'v>(&mut self, name: &str, values: impl Iterator<Item = &'v str>) {
        match digest_values(values) {
            Some(digest) => self.0.insert(name.to_owned(), digest),
            None => self.0.remove(name),
        };
    }
}

impl FormState {
    pub fn read_shown(&self) -> ShownDigests {
        ShownDigests(form_urlencoded::parse(self.value(SHOWN_FIELD).as_bytes()).into_owned().collect())
    }

    fn with_shown(self, shown: &ShownDigests) -> Self {
        let field = form_urlencoded::Serializer::new(String::new()).extend_pairs(&shown.0).finish();
        self.with_replaced_value(SHOWN_FIELD, field)
    }

    /// Fills the form with stored values, and notes them.
    #[must_use]
    pub fn showing(mut self, stored: &Self) -> Self {
        for (name, value) in stored.pairs() {
            self.push_value(name, value);
        }
        self.replacing(stored)
    }

    /// Notes stored values whose fields get other ones, such as those of an uploaded table.
    #[must_use]
    pub fn replacing(self, stored: &Self) -> Self {
        let mut shown = self.read_shown();
        for (name, _) in stored.pairs() {
            shown.note(name, stored.all_values(name));
        }
        self.with_shown(&shown)
    }

    /// Notes what the page prints beside the form. Call it each time that the page is built.
    #[must_use]
    pub fn showing_content(self, content: &impl Debug) -> Self {
        let mut shown = self.read_shown();
        shown.0.insert(CONTENT.to_owned(), digest_content(content));
        self.with_shown(&shown)
    }

    /// The values of one form of a page.
    #[must_use]
    pub fn select_fields(&self, names: &[&str]) -> Self {
        Self::from_pairs(self.pairs().iter().filter(|(name, _)| names.contains(&name.as_str())).cloned().collect())
    }

    /// Whether the field was sent with another value than the form showed.
    pub fn has_edited(&self, name: &str) -> bool {
        self.all_values(name).next().is_some()
            && digest_values(self.all_values(name)).as_ref() != self.read_shown().0.get(name)
    }

    /// After one form of a page was refused, gives the page's other fields their first values back.
    #[must_use]
    pub fn completed_from(mut self, opened: &Self) -> Self {
        let sent: BTreeSet<_> = self.pairs().iter().map(|(name, _)| name.clone()).collect();
        let missing = opened.pairs().iter().filter(|(name, _)| !sent.contains(name) && name != SHOWN_FIELD);

        let mut shown = self.read_shown();
        let shown_now = opened.read_shown();
        shown.0.retain(|name, _| sent.contains(name) || name == CONTENT);
        shown.0.extend(shown_now.0.into_iter().filter(|(name, _)| !sent.contains(name)));

        for (name, value) in missing {
            self.push_value(name, value);
        }
        self.with_shown(&shown)
    }

    /// A field that she left alone takes today's value. One that she typed keeps her input, and names today's value.
    pub(crate) fn merge_changes(&mut self, changed: Vec<(String, Vec<String>)>, w: &Locale) {
        let mut shown = self.read_shown();
        self.add_error("form", w.t("error-changed-text"));
        self.current_choice_mark = w.t("field-current-choice");

        for (name, values) in changed {
            let is_untouched = digest_values(self.all_values(&name)).as_ref() == shown.0.get(&name);
            let pairs: Vec<_> = values.iter().map(|value| (name.clone(), value.clone())).collect();
            shown.note(&name, values.iter().map(String::as_str));

            match list_displayable_values(&pairs).as_slice() {
                [value] => self.add_error(&name, w.t1("field-changed-to", "value", *value)),
                _ if is_untouched => {}
                _ if !shown.0.contains_key(&name) => self.add_error(&name, w.t("field-emptied")),
                _ => self.add_error(&name, w.t("field-changed")),
            }

            if is_untouched {
                self.remove_field(&name);
                values.iter().for_each(|value| self.push_value(&name, value));
            }
            self.current_choices.extend(pairs);
        }
        *self = std::mem::take(self).with_shown(&shown);
    }

    /// Returns a suffix for the option that somebody else has just saved, and an empty text for any other.
    pub fn mark_current_choice(&self, name: &str, option: &str) -> &str {
        let is_current = self.current_choices.iter().any(|(field, value)| field == name && value == option);
        if is_current { &self.current_choice_mark } else { "" }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn form(pairs: &[(&str, &str)]) -> FormState {
        FormState::from_pairs(pairs.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect())
    }

    fn list_changed(shown: &ShownDigests, current: &FormState) -> Vec<String> {
        match shown.check(current) {
            Err(Error::Changed(fields)) => fields.into_iter().map(|(name, _)| name).collect(),
            _ => Vec::new(),
        }
    }

    #[test]
    fn only_a_value_that_reads_differently_has_changed() {
        let stored = form(&[("text", "甲\n乙"), ("tick", "a"), ("tick", "b"), ("note", ""), ("row_2", "水泥")]);
        let shown = FormState::default().showing(&stored).showing_content(&7).read_shown();

        let same = form(&[("text", " 甲\r\n乙 "), ("tick", "b"), ("tick", "a"), ("row_2", "水泥")]);
        assert_eq!(list_changed(&shown, &same), [""; 0]);

        let other = form(&[("text", "甲\n乙"), ("tick", "a"), ("note", "新的")]);
        assert_eq!(list_changed(&shown, &other), ["note", "row_2", "tick"]);
        assert_eq!(list_changed(&shown.clone().only(&["text"]), &form(&[("text", "甲\n乙")])), [""; 0]);

        assert!(shown.check_content(&7).is_ok() && shown.check_content(&8).is_err());
    }

    #[test]
    fn a_form_that_does_not_say_what_it_showed_overwrites_nothing() {
        let silent = FormState::default().read_shown();

        assert_eq!(list_changed(&silent, &form(&[("text", "甲"), ("note", "")])), ["text"]);
        assert!(silent.check_content(&7).is_err());
    }
}
