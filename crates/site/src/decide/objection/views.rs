//! Objections as everybody reads them: a number, a day, the answer; never their words or who made them. And the answers on paper.

use super::hung::{Hangs, found};
use crate::decide::matter::chain::{Detail, Event, Figure};
use crate::frame::{Fields, Page, Result, View, Visit, W};
use crate::people::place::organ;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::objection::{Objection, ObjectionState};
use civic::time::Day;
use store::decide::objection;

/// One objection, as everybody sees it.
pub struct ObjectionView {
    pub(crate) anchor: String,
    pub(crate) title: String,
    /// What the committee owes; empty once answered.
    pub(crate) owed: String,
    pub(crate) left: String,
    pub(crate) over: bool,
    pub(crate) outcome: Option<String>,
    pub(crate) answer: Option<String>,
    pub(crate) answered: Option<String>,
    pub(crate) handle: Option<String>,
}

/// The objections to one thing in the reader's words; `handles` says whether the reader may answer them.
pub fn objection_views(objections: &[Objection], w: &W, today: Day, handles: bool) -> Vec<ObjectionView> {
    objections
        .iter()
        .enumerate()
        .map(|(at, one)| {
            let waits = one.state == ObjectionState::Waiting;
            let over = one.overdue(today);
            let left = one.due_on.filter(|_| waits).map(|due| today.until(due));
            let answered = one.answered_on.map(|on| {
                let key = if one.answered_late() { "objection-answered-late" } else { "objection-answered-on" };
                w.t2(key, "day", w.day(&on, &today), "n", one.answered_in_days().unwrap_or(0))
            });
            ObjectionView {
                anchor: format!("o-{}", one.id.alias()),
                title: w.t2("objection-number", "n", at + 1, "day", w.day(&one.received_on, &today)),
                owed: match one.due_on.filter(|_| waits) {
                    Some(due) => w.t1("objection-owed-by", "day", w.day(&due, &today)),
                    None if waits => w.t("objection-owed"),
                    None => String::new(),
                },
                left: left
                    .map(|days| w.t1(if over { "days-over" } else { "days-left" }, "n", days.abs()))
                    .unwrap_or_default(),
                over,
                outcome: one.outcome.map(|outcome| w.token(outcome)),
                answer: one.answer.clone(),
                answered,
                handle: (handles && waits).then(|| format!("/objections/{}", one.id)),
            }
        })
        .collect()
}

/// What has just been done: an objection arrived, under this number.
pub fn arrived(asked: &Fields, objections: &[Objection], w: &W, today: Day) -> Option<String> {
    let id = asked.value("objected");
    if id == "yes" {
        return Some(w.t("objection-arrived-unnamed"));
    }
    let (at, one) = objections.iter().enumerate().find(|(_, one)| one.id.to_string() == id)?;
    Some(match one.due_on {
        Some(due) => w.t2("objection-arrived-due", "n", at + 1, "day", w.day(&due, &today)),
        None => w.t1("objection-arrived", "n", at + 1),
    })
}

/// An objection and its answer in the chain of their matter. `page` shows what was objected to.
pub fn events(one: &Objection, page: &str, w: &W, today: Day) -> Vec<Event> {
    let mut events = Vec::new();
    let waits = one.state == ObjectionState::Waiting;
    events.push(Event {
        id: format!("objection-{}", one.id.alias()),
        day: one.received_on,
        when: w.day(&one.received_on, &today),
        figure: Figure { n: "1".to_owned(), unit: w.t("objection-unit") },
        say: match one.due_on.filter(|_| waits) {
            Some(due) => w.t1("objection-say-due", "day", w.day(&due, &today)),
            None => w.t("objection-say"),
        },
        turn: if waits { "wait" } else { "" },
        opt: false,
        details: vec![Detail::Link { href: format!("{page}#o-{}", one.id.alias()), text: w.t("objection-read") }],
    });
    if let (Some(on), Some(answer), Some(outcome)) = (one.answered_on, &one.answer, one.outcome) {
        events.push(Event {
            id: format!("objection-answer-{}", one.id.alias()),
            day: on,
            when: w.day(&on, &today),
            figure: Figure::default(),
            say: w.t1("objection-say-answered", "what", w.token(outcome)),
            turn: "",
            opt: false,
            details: vec![Detail::Text(answer.clone())],
        });
    }
    events
}

#[derive(Template)]
#[template(path = "decide/objection/answers.html")]
struct AnswersPage {
    v: View,
    back: String,
    organ: String,
    title: String,
    number: String,
    answers: Vec<ObjectionView>,
}

/// The answers to objections, to hang beside the sheet: who objected on paper reads the answer on paper.
pub(super) async fn answers<T: Hangs>(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let (hung, _) = found::<T>(&visit, &id).await?;
    let what = hung.hanging.what;
    let objections = visit.read(move |tx| Ok(objection::against(tx, what)?)).await?;
    let w = visit.w();
    // The numbers are those of the page, so the unanswered are left out only after they were counted.
    let views = objection_views(&objections, &w, visit.today, false);
    let answers = views
        .into_iter()
        .zip(&objections)
        .filter(|(_, one)| one.state == ObjectionState::Answered)
        .map(|(view, _)| view)
        .collect();
    let page = AnswersPage {
        back: hung.page(),
        organ: organ(&hung.line),
        title: hung.matter.title.clone().unwrap_or_default(),
        number: hung.number(),
        answers,
        v: View::new(&visit).sheet("sheet rows"),
    };
    Page(page).ok()
}
