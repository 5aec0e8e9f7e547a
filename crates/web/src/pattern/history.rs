//! The history at the side of a record: which post did what, and on which day.

use crate::RequestContext;
use app::Locale;
use civic::record::{AuditVerb, EntityKind};
use civic::token::StrEnum;
use store::record::entry::EntityWrite;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HistoryLine {
    pub text: String,
    pub facts: Vec<String>,
}

fn read_state(write: &EntityWrite) -> Option<String> {
    let facts: serde_json::Value = serde_json::from_str(&write.facts).ok()?;
    Some(facts.get("state")?.as_str()?.to_owned())
}

/// A write is named by the state that it led to, or else by its verb.
fn name_write(noun: EntityKind, write: &EntityWrite, earlier: Option<&EntityWrite>, w: &Locale) -> Option<String> {
    let state = read_state(write);
    if state.as_deref() == Some("draft") {
        return None;
    }

    let is_step = !matches!(write.verb, AuditVerb::Correct | AuditVerb::Undo | AuditVerb::Strike);
    let new_state = state.filter(|state| is_step && earlier.and_then(read_state).as_ref() != Some(state));
    let label = new_state.and_then(|state| w.try_translate(&format!("{}-state-{state}", noun.as_str())));
    let verb = w.enum_label(write.verb);
    Some(match label {
        Some(label) if write.verb == AuditVerb::Create => w.join_list(&[&verb, &label]),
        label => label.unwrap_or(verb),
    })
}

/// `writes` are newest first. A resident's own writes are left out, because their days could tell who she is.
pub(super) fn build_history(ctx: &RequestContext, noun: EntityKind, writes: &[EntityWrite]) -> Vec<HistoryLine> {
    let w = ctx.locale();
    let build = |(at, write): (usize, &EntityWrite)| {
        let post = w.enum_label(write.role?);
        let day = w.format_day(&ctx.zone.local_day_of(write.at), &ctx.today);
        Some(HistoryLine { text: name_write(noun, write, writes.get(at + 1), &w)?, facts: vec![day, post] })
    };

    let mut lines: Vec<HistoryLine> = writes.iter().enumerate().filter_map(build).collect();
    lines.dedup();
    lines
}
