//! This module formats pending tasks (waits) as lines for residents' lists, and drops redundant tasks.

use crate::Locale;
use civic::time::Day;
use civic::token::StrEnum;
use civic::wait::PendingTaskKind;
use store::wait::ListedPendingTask;

/// A task counts as due soon if its due date is fewer than this many days away.
pub const DUE_SOON_DAYS: i32 = 7;
/// Maximum number of characters of a task's details in one line.
const TASK_DETAILS_CHARS_MAX: usize = 40;

/// Whether a task of this kind is an event on a given date, such as a meeting, rather than work with a deadline.
pub const fn is_dated_by_event(kind: PendingTaskKind) -> bool {
    matches!(
        kind,
        PendingTaskKind::AnnouncementRead
            | PendingTaskKind::MeetingCome
            | PendingTaskKind::ActivityCome
            | PendingTaskKind::RosterTurn
    )
}

/// The sentence that tells residents of a task, without a full stop. Pages, the loudspeaker and messages all use it.
pub fn describe_pending_task(one: &ListedPendingTask, w: &Locale, today: Day) -> String {
    let day = find_first_day(one).zip(one.due).map(|(first, last)| format_days(first, last, w, today));
    format_task_sentence(one, day, w)
}

pub fn format_days(first: Day, last: Day, w: &Locale, today: Day) -> String {
    let until = w.format_day(&last, &today);
    if first < last { w.t2("matter-span", "from", w.format_day(&first, &today), "until", until) } else { until }
}

/// The day on which an event begins. Only a turn on a roster can last several days.
pub fn find_first_day(one: &ListedPendingTask) -> Option<Day> {
    one.since.filter(|_| one.kind == PendingTaskKind::RosterTurn).or(one.due)
}

/// Like `describe_pending_task`, with the day already formatted, or without one.
pub fn format_task_sentence(one: &ListedPendingTask, day: Option<String>, w: &Locale) -> String {
    let whole = one.about.as_ref().or(one.title.as_ref()).map_or("", |text| text.trim_end_matches(['。', '.']));
    let what = civic::text::truncate(whole, TASK_DETAILS_CHARS_MAX);
    let key = match one.kind {
        PendingTaskKind::RosterTurn if one.took_part => "duty-own-turn".to_owned(),
        _ if one.took_part => "duty-took-part".to_owned(),
        kind => format!("duty-{}", kind.as_str()),
    };
    let [by, on] = ["duty-by", "duty-on"].map(|key| day.as_ref().map(|day| w.t1(key, "day", day)).unwrap_or_default());
    let who = crate::pending_task::format_responsible_body(one, w);
    w.translate_with_args(&key, &[("who", who.into()), ("what", what.into()), ("by", by.into()), ("on", on.into())])
}

/// Removes redundant pending tasks (waits). Keeps one vacant shift per roster and one of each set of identical staff
/// tasks, and drops staff-only deadlines that are not yet overdue.
pub fn drop_redundant_pending_tasks(waits: &[ListedPendingTask], today: Day) -> Vec<&ListedPendingTask> {
    let mut kept: Vec<&ListedPendingTask> = Vec::new();
    for one in waits {
        let same = |other: &&ListedPendingTask| match one.kind {
            _ if other.kind != one.kind => false,
            PendingTaskKind::RosterTurn => other.of == one.of && !other.took_part && !one.took_part,
            _ => {
                one.role.is_some()
                    && (&other.number, &other.title, &other.about) == (&one.number, &one.title, &one.about)
            }
        };
        let date = matches!(one.kind, PendingTaskKind::PostingEnd | PendingTaskKind::MeetingKeep)
            && one.due.is_some_and(|due| today <= due);
        if !date && !kept.iter().any(same) {
            kept.push(one);
        }
    }
    kept
}
