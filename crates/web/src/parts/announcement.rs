//! This module builds the public view of a question about an announcement.

use app::Locale;
use civic::programme::question::{Question, QuestionStep};
use civic::steps::Steps;
use civic::time::Day;

/// The public view of a question.
pub struct QuestionView {
    pub anchor: String,
    pub came: String,
    pub text: Option<String>,
    pub answer: Option<String>,
    pub answered: Option<String>,
    pub owed: Option<String>,
    pub left: Option<String>,
    pub over: bool,
    pub handle: Option<String>,
}

/// Builds the public view of a question. If the user may answer it (`handles`), the view includes a link to the answer
/// form.
pub fn build_question_view(one: &Question, w: &Locale, today: Day, handles: bool) -> QuestionView {
    let waits = one.allows(QuestionStep::Answer);
    let over = one.is_overdue(today);
    let due = one.due.filter(|_| waits);
    QuestionView {
        anchor: format!("q-{}", one.id.public_alias()),
        came: w.t1("question-came", "day", w.format_day(&one.received, &today)),
        text: one.public_text.clone(),
        answer: one.answer.clone(),
        answered: one.answered.map(|on| {
            let key = if one.was_answered_late() { "question-answered-late" } else { "question-answered-on" };
            w.t2(key, "day", w.format_day(&on, &today), "n", one.days_taken_to_answer().unwrap_or(0))
        }),
        owed: waits.then(|| match due {
            Some(due) => w.t1("question-owed-by", "day", w.format_day(&due, &today)),
            None => w.t("question-owed"),
        }),
        left: due.map(|due| w.format_days_left(today.days_until(due))),
        over,
        handle: (handles && (waits || one.allows(QuestionStep::Tell))).then(|| format!("/questions/{}", one.id)),
    }
}
