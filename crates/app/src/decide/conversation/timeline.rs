//! Timeline events for a matter's conversations.

use super::describe_conversation_state;
use crate::Locale;
use crate::lifecycle::matter::timeline::{EventDetail, EventHighlightNumber, TimelineEvent};
use civic::decide::conversation::{Conversation, ConversationStep};
use civic::steps::Steps;
use civic::time::{CountyTimeZone, Day};

/// Builds one event for each conversation, open or closed.
pub fn build_events(
    conversations: &[Conversation],
    w: &Locale,
    (today, zone): (Day, &CountyTimeZone),
) -> Vec<TimelineEvent> {
    let one = |one: &Conversation| {
        let day = one.outcome.as_ref().map_or_else(|| zone.local_day_of(one.created_at), |outcome| outcome.closed_on);
        let figure = one
            .public_outcome()
            .map(|outcome| EventHighlightNumber { n: outcome.people.to_string(), unit: w.t("panel-unit") });
        TimelineEvent {
            id: format!("conversation-{}", one.id),
            say: w.t1("conversation-say", "title", &one.title),
            figure: figure.unwrap_or_default(),
            turn: if one.on(today).allows(ConversationStep::Answer) { "act" } else { "" },
            details: vec![
                EventDetail::Text(describe_conversation_state(one, w, today)),
                EventDetail::Link { href: format!("/conversations/{}", one.id), text: w.t("conversation-read") },
            ],
            ..TimelineEvent::on_day(day, w, today)
        }
    };
    conversations.iter().map(one).collect()
}
