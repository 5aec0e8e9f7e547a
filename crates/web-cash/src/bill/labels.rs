//! This module formats the heading of a bill's note and truncates long text.

use app::Locale;
use civic::cash::bill::BillHistoryEntry;
use civic::time::Day;

/// A note's day, author and kind, without its text.
pub(super) fn format_note_heading(w: &Locale, note: &BillHistoryEntry, today: Day) -> String {
    let who = note.body.map_or_else(|| w.enum_label(note.post), |body| w.enum_label(body));
    w.join_list(&[&w.format_day(&note.on, &today), &who, &w.enum_label(note.kind)])
}

/// Truncates a text to 40 characters.
pub(super) fn truncate_text(text: &str) -> String {
    civic::text::truncate(text, 40)
}
