//! Sorts pending tasks into the lists that residents see: on the home page, on their personal page, on a matter's page
//! and on the notice board.

use crate::parts::own_data::load_own_visible_rows;
use crate::{PageLayout, RequestContext, pending_task};
use app::Result;
use app::agenda::{
    DUE_SOON_DAYS, describe_pending_task, drop_redundant_pending_tasks, find_first_day, format_task_fields,
    is_dated_by_event,
};
use civic::id::PlaceId;
use civic::persons::PersonalDataKind;
use civic::time::Day;
use civic::wait::{PendingTaskKind, PendingTaskVisibility};
use store::Tx;
use store::wait::ListedPendingTask;

/// The kinds of personal data that reveal that a resident took part in a vote, survey or similar.
const PARTICIPATION_DATA_KINDS: [PersonalDataKind; 5] = [
    PersonalDataKind::Ballot,
    PersonalDataKind::Answers,
    PersonalDataKind::Caster,
    PersonalDataKind::Volunteer,
    PersonalDataKind::Survey,
];

impl PageLayout {
    /// The number of tasks that a list shows before the rest is collapsed.
    pub fn tasks_shown_before_collapse(&self, limit: impl std::borrow::Borrow<usize>) -> usize {
        if self.elder { 1.min(*limit.borrow()) } else { *limit.borrow() }
    }
}

/// One pending task as localised display text.
#[derive(Default)]
pub struct PendingTaskView {
    /// The URL of the task's page; empty if the user cannot open one.
    pub href: String,
    pub title: String,
    /// The task with its labelled fields.
    pub text: String,
    /// Like `text` without the day, for a table that has a date column.
    pub undated: String,
    /// Whether the task's date (`due`) is a deadline, and not the day of an event.
    pub deadline: bool,
    /// The days left or overdue; empty for an event or a distant day.
    pub left: String,
    pub late: bool,
    /// Whether the user signed up for this turn or has taken part.
    pub took_part: bool,
    pub button: String,
    pub due: Option<Day>,
    pub first_day: Option<Day>,
}

impl PendingTaskView {
    pub fn from_pending_task(one: &ListedPendingTask, ctx: &RequestContext) -> Self {
        let (w, today) = (ctx.locale(), ctx.today);
        let left = match one.due.filter(|_| !is_dated_by_event(one.kind)).map(|due| today.days_until(due)) {
            Some(days) if days <= 2 * DUE_SOON_DAYS => w.format_days_left(days),
            _ => String::new(),
        };
        Self {
            href: pending_task::href_for_user(one, ctx).unwrap_or_default(),
            title: app::pending_task::format_task_subject_title(one, &w),
            text: describe_pending_task(one, &w, today),
            undated: format_task_fields(one, None, &w),
            deadline: !is_dated_by_event(one.kind),
            left,
            took_part: one.took_part,
            late: one.is_overdue(today),
            button: pending_task::button_label(one, ctx),
            due: one.due,
            first_day: find_first_day(one),
        }
    }
}

/// The events of one day.
pub struct AgendaDayView {
    pub stamp: String,
    pub lines: Vec<PendingTaskView>,
}

impl AgendaDayView {
    /// Adds `line` to the last entry of `days`, or starts a new entry if the date label `stamp` differs.
    pub fn push_line(days: &mut Vec<Self>, stamp: String, line: PendingTaskView) {
        match days.last_mut() {
            Some(day) if day.stamp == stamp => day.lines.push(line),
            _ => days.push(Self { stamp, lines: vec![line] }),
        }
    }
}

/// The pending tasks of a place, grouped into lists, each with the nearest day first.
#[derive(Default)]
pub struct Agenda {
    /// The meetings, announced events and the user's own roster shifts.
    pub events: Vec<PendingTaskView>,
    /// Tasks addressed to the user or the user's household.
    pub asked: Vec<PendingTaskView>,
    /// Tasks open to anybody. Donations and roster shifts are voluntary, so they are never in `asked`.
    pub open: Vec<PendingTaskView>,
    /// Tasks that are still running and in which the user has already taken part.
    pub answered: Vec<PendingTaskView>,
    /// Public duties that are overdue or due soon, and answers still owed to residents.
    pub owed: Vec<PendingTaskView>,
}

/// Loads a place's pending tasks in one query. Whether the resident already took part is shown only to sessions that
/// may also see it under "my data", because the committee can issue itself a resident's sign-in card. A helper sees the
/// same tasks as an anonymous visitor.
pub fn load_place_pending_tasks(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    place: PlaceId,
) -> Result<Vec<ListedPendingTask>> {
    let resident = ctx.signed.as_deref().and_then(|signed| signed.resident.as_ref());
    let mut waits =
        store::wait::list_for_home_page(tx, place, resident.filter(|one| one.own).map(|one| one.id), ctx.today)?;
    // These requests have the id of the resident's need or offer, and would reveal it.
    crate::parts::sign_in_age::retain_rows_of_sign_in(tx, ctx, &mut waits, |one| {
        matches!(one.kind, PendingTaskKind::PromiseJudge | PendingTaskKind::OfferAnswer).then_some(one.id)
    })?;
    let private = |one: &ListedPendingTask| one.took_part && one.kind != PendingTaskKind::RosterTurn;
    if waits.iter().any(private) {
        let mut kinds = store::persons::distinct_data_kinds();
        kinds.retain(|kind| PARTICIPATION_DATA_KINDS.contains(&kind.holding));
        let shown = load_own_visible_rows(tx, ctx, &kinds)?.found;
        for one in waits.iter_mut().filter(|one| private(one)) {
            one.took_part = shown.iter().any(|(_, row)| row.id == one.id);
        }
    }
    Ok(waits)
}

impl Agenda {
    /// Groups `waits`, which must be sorted by day, into the agenda's lists. `home` is the user's place with its
    /// ancestors; empty for the public view.
    pub fn from_pending_tasks(waits: &[ListedPendingTask], home: &[PlaceId], ctx: &RequestContext) -> Self {
        let today = ctx.today;
        let mut agenda = Self::default();
        let mut waits = drop_redundant_pending_tasks(waits, today);
        // Sort the requests to confirm promises last: one person can have many, and they must not push a vote into the
        // collapsed part of the list.
        waits.sort_by_key(|one| one.kind == PendingTaskKind::PromiseJudge);
        for one in waits {
            let near = one.due.is_some_and(|due| (0..DUE_SOON_DAYS).contains(&today.days_until(due)));
            let elsewhere = !home.is_empty() && one.path.first().is_some_and(|place| !home.contains(place));
            let list = match one.kind {
                kind if one.role.is_some() && (near || one.is_overdue(today) || kind.owes_an_answer()) => {
                    &mut agenda.owed
                }
                _ if one.role.is_some() => continue,
                _ if one.audience == PendingTaskVisibility::Addressee => &mut agenda.asked,
                PendingTaskKind::AnnouncementRead if !near => continue,
                PendingTaskKind::Pledge => &mut agenda.open,
                PendingTaskKind::ActivityCome if !near => &mut agenda.open,
                PendingTaskKind::RosterTurn if !one.took_part => &mut agenda.open,
                kind if is_dated_by_event(kind) => &mut agenda.events,
                _ if one.took_part => &mut agenda.answered,
                _ if elsewhere => &mut agenda.open,
                _ => &mut agenda.asked,
            };

            let mut line = PendingTaskView::from_pending_task(one, ctx);
            if let Some(status) = one.matter_status.filter(|_| one.role.is_some()) {
                let w = ctx.locale();
                line.text = w.join_list(&[&app::lifecycle::matter::format_status(status, &w), &line.text]);
            }
            list.push(line);
        }
        agenda
    }
}
