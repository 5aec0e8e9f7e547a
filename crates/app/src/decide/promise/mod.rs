//! This module formats a promise's status line, and backfills promises for data that predates them.

pub mod settle;
pub(crate) mod timeline;

use crate::{App, Locale, Result};
use civic::decide::promise::{Promise, PromiseState};
use civic::time::Day;
use store::people::county::County;
use uuid::Uuid;

/// After a software upgrade, creates the missing promises for a county's open resolutions, meeting points and tasks.
/// Blocking and idempotent.
pub fn backfill_promises(app: &App, county: &County) -> Result<()> {
    let mut next = Some(Uuid::nil());
    while let Some(after) = next {
        next = app.write_as_system(county, move |uow| {
            Ok(store::decide::promise::source::backfill_missing_promises(uow, after)?)
        })?;
    }
    Ok(())
}

pub fn responsible_body_name(one: &Promise, w: &Locale) -> String {
    one.who.clone().unwrap_or_else(|| w.enum_label(one.role))
}

/// What has become of a promise. Empty while there is nothing to tell. `day` formats a day.
pub fn format_progress(one: &Promise, w: &Locale, day: impl Fn(&Day) -> String) -> String {
    let dated = |key, on: Option<Day>| on.map(|on| w.t1(key, "day", day(&on))).unwrap_or_default();
    let over = one.due.zip(one.ended).map(|(due, ended)| due.days_until(ended)).filter(|days| *days > 0);
    let over = over.map(|days| w.t1("promise-came-late", "n", days)).unwrap_or_default();
    let state = match one.state {
        PromiseState::Open => {
            w.join_list(&[&dated("promise-disputed", one.disputed), &dated("promise-expected", one.expected)])
        }
        PromiseState::Done => w.join_list(&[&dated("promise-done-on", one.ended), &over]),
        PromiseState::Confirmed => {
            w.join_list(&[&dated("promise-done-on", one.ended), &over, &w.enum_label(one.state)])
        }
        PromiseState::GivenUp | PromiseState::Void => w.enum_label(one.state),
    };
    let no = dated("promise-no-stands", one.disputed.filter(|_| one.has_standing_no() && !one.is_open()));
    let doubt = dated("promise-doubt-stands", one.doubted.filter(|_| one.is_doubted()));
    w.join_list(&[&state, &no, &doubt, &dated("promise-no-lifted", one.lifted)])
}

/// The responsible body, the due day and the progress, in one line.
pub fn format_status_line(one: &Promise, w: &Locale, day: impl Fn(&Day) -> String) -> String {
    let due = one.due.map_or_else(|| w.t("promise-no-day"), |due| w.t1("promise-due", "day", day(&due)));
    let state = format_progress(one, w, day);
    let doer = w.t1("promise-doer", "who", responsible_body_name(one, w));
    let progress = if state.is_empty() { state } else { w.t1("promise-progress", "state", state) };

    w.join_list(&[&doer, &due, &progress])
}
