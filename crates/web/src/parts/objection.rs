//! This module builds the public view of objections (number, date and answer, never text or author) and the
//! confirmation shown after one is submitted.

use crate::FormState;
use app::Locale;
use civic::decide::objection::{Objection, ObjectionStep};
use civic::steps::Steps;
use civic::time::Day;

/// The public view of one objection.
pub struct ObjectionView {
    pub anchor: String,
    pub title: String,
    /// A sentence saying that the objection's answer is still due; empty once it is answered.
    pub owed: String,
    pub left: String,
    pub over: bool,
    pub outcome: Option<String>,
    pub answer: Option<String>,
    pub answered: Option<String>,
    pub handle: Option<String>,
}

/// Builds the public views of the objections. `handles` is true if the user may answer them.
pub fn build_objection_views(objections: &[Objection], w: &Locale, today: Day, handles: bool) -> Vec<ObjectionView> {
    objections
        .iter()
        .enumerate()
        .map(|(at, one)| {
            let waits = one.allows(ObjectionStep::Answer);
            let over = one.is_overdue(today);
            let left = one.due_on.filter(|_| waits).map(|due| today.days_until(due));
            let answered = one.answered_on.map(|on| {
                let key = if one.was_answered_late() { "objection-answered-late" } else { "objection-answered-on" };
                w.t2(key, "day", w.format_day(&on, &today), "n", one.days_taken_to_answer().unwrap_or(0))
            });
            ObjectionView {
                anchor: format!("o-{}", one.id.public_alias()),
                title: w.t2("objection-number", "n", at + 1, "day", w.format_day(&one.received_on, &today)),
                owed: match one.due_on.filter(|_| waits) {
                    _ if waits && one.decided_by.is_some() => w.t("objection-owed-above"),
                    Some(due) => w.t1("objection-owed-by", "day", w.format_day(&due, &today)),
                    None if waits => w.t("objection-owed"),
                    None => String::new(),
                },
                left: left.map(|days| w.format_days_left(days)).unwrap_or_default(),
                over,
                outcome: one.outcome.map(|outcome| w.enum_label(outcome)),
                answer: one.answer.clone(),
                answered,
                handle: (handles && waits && one.decided_by.is_none()).then(|| format!("/objections/{}", one.id)),
            }
        })
        .collect()
}

/// The confirmation shown after an objection was submitted, with its number.
pub fn format_objection_confirmation(
    asked: &FormState,
    objections: &[Objection],
    w: &Locale,
    today: Day,
) -> Option<String> {
    let id = asked.value("objected");
    if id == "yes" {
        return Some(w.t("objection-arrived-unnamed"));
    }
    let (at, one) = objections.iter().enumerate().find(|(_, one)| one.id.to_string() == id)?;
    Some(match one.due_on.filter(|_| one.decided_by.is_none()) {
        Some(due) => w.t2("objection-arrived-due", "n", at + 1, "day", w.format_day(&due, &today)),
        None => w.t1("objection-arrived", "n", at + 1),
    })
}
