//! This module builds the localised view of a promise, with the current user's buttons. `decide/promise/parts.html`
//! renders it.

use super::SlipPromises;
use crate::RequestContext;
use app::Locale;
use app::decide::promise::format_status_line;
use civic::decide::promise::{self as law, Promise, PromiseState, PromiseStep};
use civic::id::PlaceId;
use civic::people::standing::{Action, StaffRole};
use civic::small_counts::PublishedCountKind;
use civic::steps::Steps;

/// The staff role in which the current user is responsible for fulfilling the promise. Only appointments at a place in
/// `path` count.
pub fn find_role_responsible_for_promise(one: &Promise, ctx: &RequestContext, path: &[PlaceId]) -> Option<StaffRole> {
    let standings = &ctx.signed.as_ref()?.standings;
    standings
        .iter()
        .find(|held| path.contains(&held.place) && one.can_be_reported_on_by(held.role))
        .map(|held| held.role)
}

/// Whether the current user may confirm that the promise is done.
pub fn can_confirm_promise_done(promise: &Promise, ctx: &RequestContext, slip: Option<&SlipPromises>) -> bool {
    let is_doer = ctx.acting_organisation().is_some_and(|own| promise.organisation == Some(own.id));
    let posts = ctx.signed.iter().flat_map(|signed| &signed.standings).map(|held| held.role);

    !is_doer
        && match slip {
            Some(slip) => slip.is_first_hand && promise.can_be_confirmed_by(slip.posts.iter().copied()),
            None => promise.can_be_confirmed_by(posts),
        }
}

/// The label for the reminder count, with small counts suppressed; `None` if there are no reminders.
pub fn format_reminder_count(count: i64, w: &Locale) -> Option<String> {
    match law::public_reminder_count(count) {
        Some(0) => None,
        Some(shown) => Some(w.t1("promise-reminders", "n", shown)),
        None => Some(w.t1("promise-reminders-few", "least", PublishedCountKind::Group.min_group_size())),
    }
}

#[derive(Default)]
pub struct PromiseView {
    pub href: String,
    /// Whether `href` and its photo are closed to the reader.
    pub has_no_page: bool,
    pub asks_only_no: bool,
    pub what: String,
    /// The promised words, where `what` is the matter's title.
    pub detail: Option<String>,
    pub standing: String,
    /// Label for the days remaining or overdue.
    pub days: Option<String>,
    pub late: bool,
    pub note: Option<String>,
    pub photo: bool,
    pub confirmed: bool,
    /// Whether the current user may report the promise as done.
    pub reports: bool,
    pub reminders: Option<String>,
    pub reminds: bool,
    pub reminded: bool,
    /// Whether to offer signing in, because the visitor could then send a reminder.
    pub signs_in: bool,
    /// The action URL of the form for confirming or disputing that the promise is done.
    pub verdict: Option<String>,
    /// Whether the user may confirm that the promise is done. Any resident who raised the matter may dispute it.
    pub confirms: bool,
    /// Whether she speaks as a neighbour, whose no has a page of its own.
    pub doubts: bool,
    /// The form's idempotency key.
    pub form: String,
}

impl PromiseView {
    /// Builds the public view of a promise. It has the "done" button if the current user is responsible for the promise
    /// at a place in `path`.
    pub fn new(one: &Promise, ctx: &RequestContext, path: &[PlaceId]) -> Self {
        let (w, today) = (ctx.locale(), ctx.today);
        let days = match one.due.map(|due| today.days_until(due)) {
            _ if !one.is_open() => None,
            Some(left) if left < 0 => Some(w.t1("days-over", "n", -left)),
            _ if one.is_late(today) => Some(w.enum_label(law::ResidentVerdictOnPromise::NotYet)),
            left => left.map(|left| w.format_days_left(left)),
        };
        Self {
            href: format!("/promises/{}", one.id),
            what: w.format_title(one),
            standing: format_status_line(one, &w, |day| w.format_day(day, &today)),
            days,
            late: one.is_late(today),
            note: one.note.as_ref().map(|note| w.t1("promise-note-is", "note", note)),
            photo: one.photo.is_some(),
            // Whoever said no can still lift it after another has said yes.
            confirmed: one.state == PromiseState::Confirmed && !one.has_standing_no(),
            reports: one.on(ctx.today).allows(PromiseStep::MarkDone)
                && find_role_responsible_for_promise(one, ctx, path).is_some(),
            ..Self::default()
        }
    }

    /// Adds a late promise's reminder count, and the reminder button for residents of the place `circle`.
    pub fn with_reminders(self, one: &Promise, ctx: &RequestContext, circle: PlaceId, count: i64) -> Self {
        if !self.late {
            return self;
        }
        let may = matches!(ctx.signed_in_resident_id(), Ok(Some(_))) && ctx.is_allowed(Action::Remind, &[circle]);
        let reminded =
            may && ctx.app.get_or_init_extension::<super::ReminderSenderTracker>().has_reminded_in_session(ctx, one.id);
        Self {
            reminders: format_reminder_count(count, &ctx.locale()),
            reminds: may && !reminded,
            reminded,
            signs_in: ctx.signed.is_none(),
            form: ctx.new_idempotency_key(),
            ..self
        }
    }

    /// Adds the form for confirming or disputing that the promise is done, while that is still possible. `slip` is the
    /// one that the resident presented, if any.
    pub fn with_verdict_form(self, one: &Promise, ctx: &RequestContext, slip: Option<&SlipPromises>) -> Self {
        let action = match slip {
            Some(slip) => format!("/s/{}/promises/{}", slip.code.to_digit_string(), one.id),
            None => format!("/promises/{}/verdict", one.id),
        };
        Self {
            verdict: one.on(ctx.today).allows(PromiseStep::Judge).then_some(action),
            confirms: can_confirm_promise_done(one, ctx, slip),
            form: ctx.new_idempotency_key(),
            ..self
        }
    }
}
