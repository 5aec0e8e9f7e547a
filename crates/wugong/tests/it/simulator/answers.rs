//! The values that somebody gave in a form, kept so that they fit the same form on another day and for another thing.

use crate::page::Form;
use civic::time::Day;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Longer texts are tables, which fit only their own state.
const PORTABLE_CHARS_MAX: usize = 120;
const ANY_ID: &str = "{id}";

/// The values of each field. `@3` is three days from today.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Answers(pub BTreeMap<String, Vec<String>>);

fn mask_ids(text: &str) -> String {
    testkit::text::find_uuids(text).iter().fold(text.to_owned(), |text, (_, id)| text.replace(&id.to_string(), ANY_ID))
}

pub fn write_day(value: &str, today: Day) -> String {
    match Day::parse(value) {
        Some(day) if day.to_string() == value => format!("@{}", today.days_until(day)),
        _ => value.to_owned(),
    }
}

fn read_day(value: &str, today: Day) -> String {
    match value.strip_prefix('@').and_then(|days| days.parse().ok()) {
        Some(days) => today.plus_days(days).to_string(),
        None => value.to_owned(),
    }
}

impl Answers {
    /// Reads the fields that were filled in, also before a refusal showed the form again.
    pub fn read(form: &Form, today: Day) -> Self {
        let attempts = std::iter::successors(Some(form), |form| {
            form.page.answers.as_deref().filter(|_| form.page.status.is_client_error())
        });
        let sent = form.sent();
        let list_values = |name: &str| {
            sent.iter().filter(|(own, _)| *own == name).map(|(_, value)| write_day(value, today)).collect()
        };

        Self(attempts.flat_map(|form| &form.touched).map(|name| (name.clone(), list_values(name))).collect())
    }

    /// Leaves out what belongs to one state alone.
    pub fn to_portable(&self) -> Self {
        let mask = |values: &[String]| {
            let mut masked: Vec<_> = values.iter().map(|value| mask_ids(value)).collect();
            masked.dedup();
            masked
        };
        let masked = self.0.iter().map(|(name, values)| (mask_ids(name), mask(values)));

        Self(masked.filter(|(_, values)| values.concat().chars().count() <= PORTABLE_CHARS_MAX).collect())
    }

    pub fn set(&mut self, name: &str, value: &str) {
        self.0.insert(name.to_owned(), vec![value.to_owned()]);
    }

    pub fn get(&self, name: &str) -> Option<&[String]> {
        self.0.get(name).or_else(|| self.0.get(&mask_ids(name))).map(Vec::as_slice)
    }

    /// Gives each value that the form offers. A thing of another state stands for any thing: the first choice, or all boxes.
    pub fn apply(&self, blank: &Form, today: Day) -> Form {
        let mut form = blank.clone();
        for name in blank.asks() {
            let Some(values) = self.get(name) else { continue };
            let values: Vec<_> = values.iter().map(|value| read_day(value, today)).collect();
            let fits = |offered: &str| values.iter().any(|value| value == offered || *value == mask_ids(offered));

            form = form.set_each(name, &values);
            if blank.picked().contains(&name)
                && let Some(choice) = blank.values(name).into_iter().find(|offered| fits(offered))
            {
                form = form.set(name, choice);
            }
            for (_, offered) in blank.boxes().into_iter().filter(|(own, _)| *own == name) {
                form = if fits(offered) { form.tick(name, offered) } else { form.untick(name, offered) };
            }
        }

        let is_pressed = |(name, value): &(&str, &str)| {
            self.get(name).is_some_and(|values| values.iter().any(|own| own == value || *own == mask_ids(value)))
        };
        let buttons = blank.buttons();
        let usual = buttons.first().copied().filter(|_| !blank.has_plain_button());
        match buttons.iter().copied().find(is_pressed).or(usual) {
            Some((name, value)) => form.pressed(name, value),
            None => form,
        }
    }
}
