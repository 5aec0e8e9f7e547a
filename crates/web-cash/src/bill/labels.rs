//! This module formats the heading of a bill's note and truncates long text.

use app::Locale;
use civic::cash::bill::{BillHistoryEntry, BillHistoryEntryKind as Kind};
use civic::time::Day;

/// A note's day, author and kind, without its text.
pub(super) fn format_note_heading(w: &Locale, note: &BillHistoryEntry, today: Day) -> String {
    let who = match note.body {
        Some(body) => w.enum_label(body),
        None if note.kind == Kind::OverLimit => String::new(),
        // An automatic referral has no author.
        None if matches!(note.kind, Kind::Referred | Kind::CheckReferred | Kind::Unseen) && note.words.is_none() => {
            String::new()
        }
        None => w.enum_label(note.role),
    };
    w.join_list(&[&w.format_day(&note.on, &today), &who, &w.enum_label(note.kind)])
}

/// Truncates a text to 40 characters.
pub(super) fn truncate_text(text: &str) -> String {
    civic::text::truncate(text, 40)
}
