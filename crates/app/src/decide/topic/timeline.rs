//! Builds a matter's timeline events for the steps taken before its decision.

use crate::Locale;
use crate::lifecycle::matter::timeline::{EventDetail, EventHighlightNumber, TimelineEvent};
use civic::decide::option::AdviserNote;
use civic::decide::prior_step::PriorStep;
use civic::time::Day;

/// One event for each step that was taken before the decision.
pub fn build_pre_decision_step_events(steps: &[PriorStep], w: &Locale, today: Day) -> Vec<TimelineEvent> {
    steps
        .iter()
        .map(|step| {
            let taken = &step.taken;
            let figure = match taken.in_favour {
                Some(n) => EventHighlightNumber { n: n.to_string(), unit: w.t("step-unit-in-favour") },
                None => EventHighlightNumber::default(),
            };
            let mut details = Vec::new();
            if let (Some(eligible), Some(present)) = (taken.eligible, taken.present) {
                details.push(EventDetail::Text(w.t2("step-counts", "eligible", eligible, "present", present)));
            }
            if let (Some(yes), Some(no)) = (taken.in_favour, taken.against) {
                details.push(EventDetail::Text(w.t2("step-votes", "yes", yes, "no", no)));
            }
            if let Some(document) = &taken.document {
                details.push(EventDetail::Text(w.t1("step-document", "text", document)));
            }
            TimelineEvent {
                id: format!("step-{}", step.id),
                say: w.t1("step-said", "body", w.enum_label(taken.body)),
                figure,
                opt: true,
                details,
                ..TimelineEvent::on_day(taken.on, w, today)
            }
        })
        .collect()
}

pub fn describe_adviser_note(note: &AdviserNote, w: &Locale) -> String {
    w.t3("option-note", "name", &note.name, "verdict", w.enum_label(note.verdict), "text", &note.text)
}
