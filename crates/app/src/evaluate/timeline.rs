//! Builds the timeline events of a matter's evaluation stage.

use super::survey::{describe_response_rate, summarise_rated_items};
use crate::Locale;
use crate::lifecycle::matter::timeline::{EventDetail, EventHighlightNumber, TimelineEvent, append_days_overdue};
use civic::evaluate::rectification::{Rectification, RectificationState};
use civic::id::MatterId;
use civic::steps::Steps;
use civic::time::{CountyTimeZone, Day};
use store::Tx;
use store::evaluate::{rectification, survey};
use store::lifecycle::matter_parts::{MatterParts, load_if};
use surveys::survey::{Survey, SurveyStep};

/// A matter's surveys and corrective actions (rectifications).
#[derive(Clone, Debug, Default)]
pub struct SurveysAndRectifications {
    pub surveys: Vec<Survey>,
    pub rectifications: Vec<Rectification>,
}

/// Loads the surveys and rectifications of a matter and of matters merged into it.
pub fn load_evaluation(tx: &mut Tx<'_>, matter: MatterId, has: MatterParts) -> store::Result<SurveysAndRectifications> {
    Ok(SurveysAndRectifications {
        surveys: load_if(has.surveys, || survey::list_by_matter(tx, matter))?,
        rectifications: load_if(has.rectifications, || rectification::list_by_matter(tx, matter))?,
    })
}

/// Builds the timeline events of the surveys and rectifications.
pub fn build_events(
    judged: &SurveysAndRectifications,
    w: &Locale,
    (today, zone): (Day, &CountyTimeZone),
) -> Vec<TimelineEvent> {
    let mut events = Vec::new();
    for one in &judged.surveys {
        let href = format!("/surveys/{}", one.id);
        let runs = one.on(today).allows(SurveyStep::Answer);
        events.push(TimelineEvent {
            id: format!("survey-{}", one.id),
            say: one.title.clone().unwrap_or_else(|| {
                w.t3(
                    "survey-say-asked",
                    "n",
                    one.invited,
                    "frame",
                    w.enum_label(one.frame),
                    "until",
                    w.format_day(&one.until, &today),
                )
            }),
            turn: if runs { "act" } else { "" },
            details: vec![EventDetail::Link { href: href.clone(), text: w.t("survey-read") }],
            ..TimelineEvent::on_day(one.from, w, today)
        });
        let Some(outcome) = &one.outcome else { continue };
        let mut details = vec![EventDetail::Text(describe_response_rate(one, w))];
        if one.public_outcome().is_some_and(|shown| !shown.items.is_empty()) {
            let head = vec![w.t("survey-item"), w.t("survey-content")];
            let rows = summarise_rated_items(one, w);
            details.push(EventDetail::Table { caption: w.t("survey-result"), head, rows });
        }
        details.push(EventDetail::Link { href, text: w.t("survey-read") });
        events.push(TimelineEvent {
            id: format!("survey-result-{}", one.id),
            say: one
                .title
                .as_ref()
                .map_or_else(|| w.t("survey-say-counted"), |title| w.t1("survey-say-result", "title", title)),
            figure: one
                .public_outcome()
                .map(|shown| EventHighlightNumber { n: shown.answered.to_string(), unit: w.t("survey-answers") })
                .unwrap_or_default(),
            details,
            ..TimelineEvent::on_day(outcome.closed_on, w, today)
        });
    }
    for one in &judged.rectifications {
        let waits = one.state != RectificationState::Closed;
        let day =
            one.rechecked_on.filter(|_| !waits).or(one.done_on).unwrap_or_else(|| zone.local_day_of(one.created_at));
        events.push(TimelineEvent {
            id: format!("rectification-{}", one.id),
            say: append_days_overdue(
                w.t2("rectification-say", "issue", &one.issue, "state", w.enum_label(one.state)),
                one.is_late(today).then_some(one.due),
                w,
                today,
            ),
            turn: if waits { "wait" } else { "" },
            details: vec![
                EventDetail::Text(w.t2(
                    "rectification-who",
                    "owner",
                    &one.owner,
                    "day",
                    w.format_day(&one.due, &today),
                )),
                EventDetail::Link { href: format!("/rectifications/{}", one.id), text: w.t("rectification-read") },
            ],
            ..TimelineEvent::on_day(day, w, today)
        });
    }
    events
}
