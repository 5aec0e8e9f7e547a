//! This module formats pending tasks (waits) as lines for residents' lists, and drops redundant tasks.

use crate::Locale;
use civic::time::Day;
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

/// A task and its labelled fields, without a last full stop. Pages, the loudspeaker and messages all use it.
pub fn describe_pending_task(one: &ListedPendingTask, w: &Locale, today: Day) -> String {
    let day = find_first_day(one).zip(one.due).map(|(first, last)| format_days(first, last, w, today));
    format_task_fields(one, day, w)
}

pub fn format_days(first: Day, last: Day, w: &Locale, today: Day) -> String {
    let until = w.format_day(&last, &today);
    if first < last { w.t2("matter-span", "from", w.format_day(&first, &today), "until", until) } else { until }
}

/// The day on which an event begins. Only a turn on a roster can last several days.
pub fn find_first_day(one: &ListedPendingTask) -> Option<Day> {
    one.since.filter(|_| one.kind == PendingTaskKind::RosterTurn).or(one.due)
}

/// Whether a task's line quotes its details, without which nobody knows what is meant. Details of other kinds may be private.
const fn quotes_details(kind: PendingTaskKind) -> bool {
    use PendingTaskKind as K;
    matches!(
        kind,
        K::DefectMend
            | K::DefectRecheck
            | K::Rectify
            | K::RectifyRecheck
            | K::WorkOrderDo
            | K::MilestoneReach
            | K::MilestoneCheck
            | K::PointSettle
            | K::PromiseKeep
            | K::MeetingCome
            | K::RosterTurn
    )
}

/// The task's name on the desks, with details that its title does not give already.
fn format_task_step(task: &ListedPendingTask, w: &Locale) -> String {
    let step = if task.took_part { w.t("duty-own-turn") } else { w.enum_label(task.kind) };
    let subject = crate::pending_task::format_task_subject_title(task, w);
    let details = task.about.clone().or_else(|| task.title.as_ref().map(|title| w.format_title(title)));
    let Some(details) = details.filter(|details| quotes_details(task.kind) && *details != subject) else {
        return step;
    };

    let details = civic::text::truncate(details.trim_end_matches(['。', '.']), TASK_DETAILS_CHARS_MAX);
    w.t2("duty-with-details", "step", step, "what", details)
}

/// Like `describe_pending_task`, with the day already formatted, or without one.
pub fn format_task_fields(task: &ListedPendingTask, day: Option<String>, w: &Locale) -> String {
    if task.took_part && task.kind != PendingTaskKind::RosterTurn {
        return w.t("duty-took-part");
    }

    let mut line = format_task_step(task, w);
    let who = crate::pending_task::format_responsible_body(task, w);
    if !who.is_empty() {
        line = w.t2("duty-with-body", "line", line, "who", who);
    }

    let key = if is_dated_by_event(task.kind) { "duty-with-day" } else { "duty-with-deadline" };
    match day {
        Some(day) => w.t2(key, "line", line, "day", day),
        None => line,
    }
}

/// Removes redundant pending tasks (waits). Keeps one vacant shift per roster and one of each set of identical staff
/// tasks, and drops staff-only deadlines that are not yet overdue.
pub fn drop_redundant_pending_tasks(waits: &[ListedPendingTask], today: Day) -> Vec<&ListedPendingTask> {
    let mut kept: Vec<&ListedPendingTask> = Vec::new();
    for one in waits {
        let same = |other: &&ListedPendingTask| match one.kind {
            _ if other.kind != one.kind => false,
            PendingTaskKind::RosterTurn => other.of == one.of && !other.took_part && !one.took_part,
            // Two of her needs can have been merged into one matter.
            PendingTaskKind::PromiseJudge => other.of == one.of,
            _ => {
                one.role.is_some()
                    && (&other.number, &other.title, &other.about) == (&one.number, &one.title, &one.about)
            }
        };
        let date = one.kind == PendingTaskKind::MeetingKeep && one.due.is_some_and(|due| today <= due);
        if !date && !kept.iter().any(same) {
            kept.push(one);
        }
    }
    kept
}
