//! Tells the followers of a matter, at most once a day, that it has moved on.

use crate::{App, Error, Lang, Result};
use civic::lifecycle::matter::Matter;
use civic::revision::RevisablePageKind;
use civic::time::Day;
use civic::wait::PendingTaskKind;
use store::lifecycle::matter;
use store::people::county::County;
use store::people::follower::{self, Follower};
use store::{Tx, UnauditedWriteReason, messages};

/// The rest waits for the worker's next run, so that sign-in codes do not queue behind these messages.
const TRANSACTIONS_PER_RUN_MAX: usize = 10;

const REVISIONS_READ_MAX: u32 = 100;

/// The matter's latest correction, its state and its next public step, in Chinese. Turns and inspections recur, and are no news.
pub fn describe_progress(tx: &mut Tx<'_>, app: &App, matter: &Matter, today: Day) -> Result<String> {
    let (w, tasks) = (app.locale(Lang::Zh), store::wait::list_by_matter(tx, matter.id, today)?);
    let mut tasks = crate::agenda::drop_redundant_pending_tasks(&tasks, today).into_iter();
    let next = tasks.find(|task| !matches!(task.kind, PendingTaskKind::RosterTurn | PendingTaskKind::InspectionDue));
    // Relative to its own day a date has no year, so New Year changes no sentence.
    let next = next.map(|task| crate::agenda::describe_pending_task(task, &w, task.due.unwrap_or(today)));

    let revisions =
        store::revision::list_by_page(tx, RevisablePageKind::Matter, matter.id.uuid(), None, REVISIONS_READ_MAX)?;
    let corrected = revisions.iter().filter(|one| one.has_changed_something()).find_map(|one| {
        let what = match one.typed_value() {
            Some(value) => w.enum_label(value),
            None if one.is_about_step() => w.t("step-taken-back"),
            None => w.enum_label(one.mistake()?),
        };
        Some(w.t2("follow-corrected", "day", w.format_day(&one.on, &one.on), "what", what))
    });

    Ok(w.join_list(&[
        &corrected.unwrap_or_default(),
        &super::format_status(matter.status, &w),
        &next.unwrap_or_default(),
    ]))
}

/// Returns whether a message was queued.
fn notify_follower(tx: &mut Tx<'_>, app: &App, one: Follower, today: Day) -> Result<bool> {
    let matter = matter::get_following_merge(tx, one.matter)?;
    follower::delete(tx, one.account, one.matter)?;
    let (Some(number), Some(title)) = (&matter.number, &matter.title) else { return Ok(false) };
    let told = describe_progress(tx, app, &matter, today)?;
    let has_moved = told != one.told;
    if has_moved {
        let (to, stop) = (
            app.absolute_url_for_tx_county(tx, &format!("/m/{number}"))?,
            app.absolute_url_for_tx_county(tx, "/stop")?,
        );
        let message = crate::message::MATTER_PROGRESS.build_message(
            &app.locale(Lang::Zh),
            &one.phone,
            [title, &told, &to, &stop],
        );
        messages::enqueue(tx, &message, app.now(), &mut app.entropy())?;
    }
    if matter.status.phase.is_open() {
        follower::upsert(tx, &Follower { matter: matter.id, told, ..one }, today)?;
    }
    Ok(has_moved)
}

/// Returns the number of messages.
pub fn queue_progress_messages(app: &App, county: &County) -> Result<usize> {
    let (today, mut sent) = (App::county_time_zone(county).local_day_of(app.now()), 0);
    for _ in 0..TRANSACTIONS_PER_RUN_MAX {
        if app.db().read_blocking(county.id, move |tx| follower::list_due(tx, today))?.is_empty() {
            break;
        }
        let own = app.clone();
        sent += app.db().write_blocking(county.id, move |tx| {
            let mut queued = 0;
            for one in follower::list_due(tx, today)? {
                queued += usize::from(notify_follower(tx, &own, one, today)?);
            }
            Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Job, queued))
        })?;
    }
    Ok(sent)
}
