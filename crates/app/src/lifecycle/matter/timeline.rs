//! Builds a matter's timeline: events in date order and grouped by stage, each one sentence with expandable details.

use super::page_data::{MatterPageData, StageSelection, load_matter_page_data};
use crate::decide::meeting::timeline::{self as formal, TimelineFormatContext};
use crate::decide::resolution::timeline as resolved;
use crate::decide::topic::timeline::describe_adviser_note;
use crate::evaluate::timeline as judged;
use crate::intake::referral::trail::ReferralHistory;
use crate::manage::timeline as managed;
use crate::share::timeline as shared;
use crate::{App, Error, Locale, Result};
use civic::intake::need::Need;
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::Matter;
use civic::people::place::Place;
use civic::stage::{MatterKind, Stage, StageState};
use civic::time::Day;
use civic::token::StrEnum;
use store::people::county::County;

/// The key number of an event, with its unit.
#[derive(Clone, Debug, Default)]
pub struct EventHighlightNumber {
    pub n: String,
    pub unit: String,
}

#[derive(Clone, Debug)]
pub enum EventDetail {
    Text(String),
    /// A link to another page.
    Link {
        href: String,
        text: String,
    },
    Table {
        /// The caption, for screen readers.
        caption: String,
        head: Vec<String>,
        rows: Vec<Vec<String>>,
    },
}

#[derive(Clone, Debug)]
pub struct TimelineEvent {
    /// The HTML anchor, such as `n-<id>` or `meeting-<id>`.
    pub id: String,
    /// The day of the event.
    pub day: Day,
    /// The day, formatted for display.
    pub when: String,
    pub figure: EventHighlightNumber,
    /// A one-sentence description of the event.
    pub say: String,
    /// `wait` if the village committee must act next, and `act` if the user must.
    pub turn: &'static str,
    /// Whether the event is hidden in elder mode (the simplified large-type view).
    pub opt: bool,
    /// Whether the event stays in view when its stage is collapsed.
    pub is_pinned: bool,
    pub details: Vec<EventDetail>,
}

impl TimelineEvent {
    /// An empty event, to be completed with struct update syntax.
    pub fn on_day(day: Day, w: &Locale, today: Day) -> Self {
        Self {
            id: String::new(),
            day,
            when: w.format_day(&day, &today),
            figure: EventHighlightNumber::default(),
            say: String::new(),
            turn: "",
            opt: false,
            is_pinned: false,
            details: Vec::new(),
        }
    }
}

/// Adds the days by which the office has missed a deadline to an event's sentence.
pub(crate) fn append_days_overdue(say: String, missed: Option<Day>, w: &Locale, today: Day) -> String {
    match missed {
        Some(due) => w.t2("matter-event-overdue", "what", say, "over", w.t1("days-over", "n", due.days_until(today))),
        None => say,
    }
}

/// Sorts events by day, keeping the order within a day.
pub fn sort_by_day(mut events: Vec<TimelineEvent>) -> Vec<TimelineEvent> {
    events.sort_by_key(|event| event.day);
    events
}

/// A public matter with its events, grouped by stage.
pub struct MatterTimeline {
    pub matter: Matter,
    /// The matter's place and its ancestors, innermost first.
    pub ancestors: Vec<Place>,
    /// The public numbers of the matters merged into this one.
    pub under: Vec<PublicNumber>,
    pub trail: ReferralHistory,
    pub stages: Vec<(Stage, Vec<TimelineEvent>)>,
}

/// Like `load_timeline`, for callers that have already authorised the request or run as the operator. Returns 404 for a
/// merged matter.
pub async fn load_timeline_without_auth_check(
    app: &App,
    county: &County,
    number: &str,
    w: &Locale,
) -> Result<MatterTimeline> {
    let loaded =
        load_matter_page_data(app, county.id, number, StageSelection::All).await?.map_err(|_| Error::NotFound)?;
    let (rules, zone) = (app.rules(county.id).await?, App::county_time_zone(county));
    Ok(build_timeline(
        loaded,
        TimelineFormatContext { w, rules: &rules, today: zone.local_day_of(app.now()), zone: &zone },
    ))
}

pub fn build_timeline(loaded: MatterPageData, said: TimelineFormatContext<'_>) -> MatterTimeline {
    let stages = Stage::ALL.iter().map(|stage| (*stage, build_stage_events(&loaded, *stage, said))).collect();
    let under = loaded.under.iter().filter_map(|merged| merged.number.clone()).collect();
    MatterTimeline { matter: loaded.matter, ancestors: loaded.ancestors, trail: loaded.trail, under, stages }
}

/// Builds the events of one stage, in date order. A stage that was not loaded has only its waivers.
pub fn build_stage_events(
    loaded: &MatterPageData,
    stage: Stage,
    said: TimelineFormatContext<'_>,
) -> Vec<TimelineEvent> {
    if !loaded.stages.contains(&stage) {
        return crate::stage::timeline::build_waiver_events(&loaded.waivers, stage, said.w, said.today);
    }
    let w = said.w;
    // For a matter without construction, the build stage consists of fulfilling the promises made in its resolutions.
    let carried = (loaded.matter.is_small || loaded.matter.kind != MatterKind::Works)
        && loaded.matter.stages.build != StageState::Ahead;
    let promises: Vec<_> = loaded
        .after
        .promises
        .iter()
        .filter(|one| carried && one.is_work_of(&loaded.matter, &loaded.needs))
        .cloned()
        .collect();
    let promised = crate::decide::promise::timeline::build_events(&promises, w, said.today);
    let mut events = match stage {
        Stage::Decide => build_decision_stage_events(loaded, said)
            .into_iter()
            .filter(|one| promised.iter().all(|other| other.id != one.id))
            .collect(),
        _ => {
            let mut events = crate::stage::timeline::build_waiver_events(&loaded.waivers, stage, w, said.today);
            match stage {
                Stage::Build => {
                    events.extend(promised);
                    events.extend(crate::build::timeline::build_events(&loaded.built, w, said.today));
                    events.extend(crate::build::timeline::build_objection_events(
                        &loaded.built,
                        &loaded.after.objections,
                        w,
                        said.today,
                    ));
                }
                Stage::Evaluate => events.extend(judged::build_events(&loaded.judged, w, (said.today, said.zone))),
                Stage::Share => events.extend(shared::build_events(&loaded.shared, w, said.today)),
                Stage::Manage => events.extend(managed::build_events(&loaded.managed, w, said.today)),
                Stage::Decide => {}
            }
            events
        }
    };
    events.extend(
        loaded
            .built
            .distribution
            .as_ref()
            .and_then(|one| crate::cash::sharing_timeline::build_event(one, stage, w, said.today)),
    );
    sort_by_day(events)
}

fn build_decision_stage_events(loaded: &MatterPageData, said: TimelineFormatContext<'_>) -> Vec<TimelineEvent> {
    let (w, today) = (said.w, said.today);
    let mut events = Vec::new();
    for one in &loaded.needs {
        let Some(public) = one.public_view(&loaded.matter, today) else { continue };
        let who = match &public.surname {
            Some(surname) => w.t1("matter-raised-by", "name", surname),
            None => w.t("matter-raised-by-somebody"),
        };
        let text = public.text.map(str::to_owned).or_else(|| loaded.matter.title.clone()).unwrap_or_default();
        let merged = loaded.under.iter().any(|m| m.id == one.matter);
        let mut details = Vec::new();
        if public.helped {
            details.push(EventDetail::Text(w.t("matter-raised-with-help")));
        }
        details.extend(public.via.map(|via| EventDetail::Text(w.t1("matter-raised-via", "via", w.enum_label(via)))));
        if let Some(affected) = public.affected {
            details.push(EventDetail::Text(w.t1("matter-affected", "who", w.enum_label(affected))));
        }
        if merged && !crate::intake::proposal::is_left_to_meeting(one) {
            details.push(EventDetail::Text(w.t("matter-merged-credit")));
        }
        events.push(TimelineEvent {
            id: format!("need-{}", one.id.public_alias()),
            say: w.t2("matter-said", "who", who, "text", text),
            figure: EventHighlightNumber { n: "1".to_owned(), unit: w.t("matter-unit-raised") },
            turn: if one.is_open() { "wait" } else { "" },
            opt: merged,
            details,
            ..TimelineEvent::on_day(one.raised, w, today)
        });
        if let (Some(day), Some(reply)) = (one.answered, public.reply) {
            // The same answer to several residents is shown as one event.
            let alike = |other: &&Need| {
                (other.answered, &other.reply, other.adoption, &other.reason)
                    == (one.answered, &one.reply, one.adoption, &one.reason)
            };
            let together: Vec<&Need> = loaded.needs.iter().filter(alike).collect();
            if together.first().is_some_and(|first| first.id != one.id) {
                continue;
            }
            let mut details = vec![EventDetail::Text(reply.to_owned())];
            if let Some(reason) = public.reason {
                details.push(EventDetail::Text(w.t1("matter-reason", "text", reason)));
            }
            let who = loaded.trail.answerer_name(day, w);
            let say = match crate::intake::need::format_adoption(one, w) {
                Some(adoption) if together.len() > 1 => {
                    w.t3("matter-answered-many", "who", who, "n", together.len(), "what", adoption)
                }
                Some(adoption) => w.t2("matter-answered-as", "who", who, "what", adoption),
                None => w.t1("matter-answered", "who", who),
            };
            events.push(TimelineEvent {
                id: format!("answer-{}", one.id.public_alias()),
                say,
                details,
                ..TimelineEvent::on_day(day, w, today)
            });
        }
    }
    for one in &loaded.topics {
        let day = one.opened.unwrap_or(one.created);
        let dropped = one.reason.as_ref().zip(one.ended).map(|(reason, ended)| TimelineEvent {
            id: format!("topic-dropped-{}", one.id),
            say: w.t1("matter-topic-dropped", "reason", reason),
            is_pinned: true,
            ..TimelineEvent::on_day(ended, w, today)
        });
        if dropped.is_some() && one.opened == one.ended {
            events.extend(dropped);
            continue;
        }

        let mut details = vec![EventDetail::Text(one.background.clone())];
        let rows: Vec<Vec<String>> = loaded
            .options
            .iter()
            .filter(|o| o.topic == one.id)
            .map(|o| {
                vec![
                    o.title.clone(),
                    w.format_money(&o.cost),
                    o.benefits.clone(),
                    o.pays.clone(),
                    o.upkeep.clone(),
                    o.notes
                        .iter()
                        .fold(o.feasibility.clone(), |text, note| format!("{text} {}", describe_adviser_note(note, w))),
                ]
            })
            .collect();
        let n = rows.len();
        if n > 0 {
            let head = ["title", "cost", "benefits", "pays", "upkeep", "feasibility"]
                .iter()
                .map(|k| w.t(&format!("option-{k}")))
                .collect();
            details.push(EventDetail::Table { caption: w.t("matter-options"), head, rows });
        }
        events.push(TimelineEvent {
            id: format!("topic-{}", one.id),
            say: w.t1("matter-topic-opened", "title", &one.title),
            figure: if n > 0 {
                EventHighlightNumber { n: n.to_string(), unit: w.t("matter-unit-options") }
            } else {
                EventHighlightNumber::default()
            },
            details,
            ..TimelineEvent::on_day(day, w, today)
        });
        events.extend(dropped);
    }
    events.extend(crate::decide::competence::build_events(&loaded.rounds, w, today));
    events.extend(crate::decide::topic::timeline::build_pre_decision_step_events(&loaded.steps, w, today));
    events.extend(crate::decide::talk::timeline::build_informal_meeting_events(
        &loaded.meetings,
        &loaded.points,
        w,
        today,
    ));
    events.extend(crate::decide::conversation::timeline::build_events(&loaded.conversations, w, (today, said.zone)));
    events.extend(crate::decide::poll::timeline::build_events(&loaded.polls, w, today));
    events.extend(crate::decide::panel::timeline::build_events(&loaded.panels, w, (today, said.zone)));
    events.extend(formal::build_events(&loaded.meetings, &loaded.hung, said));
    events.extend(resolved::build_events(&loaded.after, w, today));
    events
}
