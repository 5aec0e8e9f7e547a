//! This module formats pending tasks (waits) as lines for residents' lists, and drops redundant tasks.

use crate::Locale;
use civic::time::Day;
use civic::wait::PendingTaskKind;
use store::wait::ListedPendingTask;

/// A task counts as due soon if its due date is fewer than this many days away.
pub const DUE_SOON_DAYS: i32 = 7;
/// Maximum number of characters of a task's details in one line.
const TASK_DETAILS_CHARS_MAX: usize = 28;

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

/// Formats a task's second line: `step`, its details, the responsible party, and the date.
pub fn describe_pending_task(one: &ListedPendingTask, step: &str, w: &Locale, today: Day) -> String {
    let format_days = |due: Day| match find_first_day(one).filter(|first| *first < due) {
        Some(first) => w.t2("matter-span", "from", w.format_day(&first, &today), "until", w.format_day(&due, &today)),
        None => w.format_day(&due, &today),
    };
    format_pending_task_line(one, step, one.due.map(format_days), w)
}

/// The day on which an event begins. Only a turn on a roster can last several days.
pub fn find_first_day(one: &ListedPendingTask) -> Option<Day> {
    one.since.filter(|_| one.kind == PendingTaskKind::RosterTurn).or(one.due)
}

pub fn format_pending_task_line(one: &ListedPendingTask, step: &str, day: Option<String>, w: &Locale) -> String {
    let promised = one.title.as_ref().filter(|own| {
        one.kind == PendingTaskKind::PromiseKeep && **own != crate::pending_task::format_task_subject_title(one, w)
    });
    let whole = one.about.as_ref().or(promised).map_or("", |text| text.trim_end_matches(['。', '.']));
    let short: String = whole
        .chars()
        .take(TASK_DETAILS_CHARS_MAX)
        .chain(whole.chars().nth(TASK_DETAILS_CHARS_MAX).map(|_| '…'))
        .collect();
    let (about, event) = (short.as_str(), is_dated_by_event(one.kind));
    let step =
        if one.took_part { w.t(if event { "agenda-your-turn" } else { "agenda-took-part" }) } else { step.to_owned() };
    let when = match (one.post, day) {
        (Some(_), Some(day)) => {
            w.t2("agenda-owes-by", "who", crate::pending_task::format_responsible_body(one, w), "day", day)
        }
        (Some(_), None) => w.t1("agenda-owes", "who", crate::pending_task::format_responsible_body(one, w)),
        (None, Some(day)) if event => return w.join_list(&[step.as_str(), &day, about]),
        (None, Some(day)) => w.t1("agenda-until", "day", day),
        (None, None) => String::new(),
    };
    w.join_list(&[step.as_str(), about, &when])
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
                one.post.is_some()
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
