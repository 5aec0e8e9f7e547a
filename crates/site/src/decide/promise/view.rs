//! A promise in the reader's words, with the buttons that this reader gets. `decide/promise/parts.html` prints it.

use crate::frame::{Visit, W};
use civic::decide::need::Need;
use civic::decide::promise::{self as law, Promise, PromiseState};
use civic::few::Figure;
use civic::id::PlaceId;
use civic::people::standing::{Action, Post};
use civic::time::Day;

/// The body that acts.
pub(super) fn who(one: &Promise, w: &W) -> String {
    one.who.clone().unwrap_or_else(|| w.token(one.post))
}

/// The responsible body, the due day and the state, in one line. `day` formats a day.
pub(crate) fn standing(one: &Promise, w: &W, day: impl Fn(&Day) -> String) -> String {
    let dated = |key, on: Option<Day>| on.map(|on| w.t1(key, "day", day(&on))).unwrap_or_default();
    let due = one.due.map_or_else(|| w.t("promise-no-day"), |due| dated("promise-due", Some(due)));
    let over = one.due.zip(one.ended).map(|(due, ended)| due.until(ended)).filter(|days| *days > 0);
    let over = over.map(|days| w.t1("promise-came-late", "n", days)).unwrap_or_default();
    let state = match one.state {
        PromiseState::Open => {
            w.list(&[&dated("promise-disputed", one.disputed), &dated("promise-expected", one.expected)])
        }
        PromiseState::Done => w.list(&[&dated("promise-done-on", one.ended), &over]),
        PromiseState::Confirmed => w.list(&[&dated("promise-done-on", one.ended), &over, &w.token(one.state)]),
        PromiseState::GivenUp | PromiseState::Void => w.token(one.state),
    };
    w.list(&[&who(one, w), &due, &state])
}

/// The post in which the reader owes it. `path` holds the places whose standings reach it.
pub(crate) fn owing_post(one: &Promise, visit: &Visit, path: &[PlaceId]) -> Option<Post> {
    let standings = &visit.signed.as_ref()?.standings;
    standings.iter().find(|held| path.contains(&held.place) && one.owed_by(held.post)).map(|held| held.post)
}

/// [`Promise::confirmable`] for this reader.
pub(super) fn confirms(one: &Promise, visit: &Visit, slip: Option<&Need>) -> bool {
    one.confirmable(visit.signed.iter().flat_map(|signed| &signed.standings).map(|held| held.post), slip)
}

/// How often residents reminded the post, as far as it may be told; `None` if nobody did.
pub(super) fn reminders(count: i64, w: &W) -> Option<String> {
    match law::reminders_shown(count) {
        Some(0) => None,
        Some(shown) => Some(w.t1("promise-reminders", "n", shown)),
        None => Some(w.t1("promise-reminders-few", "least", Figure::Group.least())),
    }
}

/// One promise on a page.
#[derive(Default)]
pub(crate) struct PromiseView {
    pub href: String,
    pub what: String,
    pub standing: String,
    /// The days that are left or over.
    pub days: Option<String>,
    pub late: bool,
    pub note: Option<String>,
    pub photo: bool,
    pub confirmed: bool,
    /// Whether the reader may call it done.
    pub reports: bool,
    pub reminders: Option<String>,
    pub reminds: bool,
    pub reminded: bool,
    /// Whether a visitor could remind after signing in.
    pub signs_in: bool,
    /// Where the reader's verdict goes.
    pub verdict: Option<String>,
    /// Whether the verdict may be "done". Every raiser may say "not yet".
    pub confirms: bool,
    /// The key of its form.
    pub form: String,
}

impl PromiseView {
    /// As everybody reads it, with "done" for a reader who owes it at one of the places in `path`.
    pub(crate) fn of(one: &Promise, visit: &Visit, path: &[PlaceId]) -> Self {
        let (w, today) = (visit.w(), visit.today);
        let days = match one.due.map(|due| today.until(due)) {
            _ if !one.is_open() => None,
            Some(left) if left < 0 => Some(w.t1("days-over", "n", -left)),
            _ if one.late(today) => Some(w.token(law::Verdict::NotYet)),
            Some(0) => Some(w.t("need-clock-today")),
            left => left.map(|left| w.t1("days-left", "n", left)),
        };
        Self {
            href: format!("/promises/{}", one.id),
            what: one.title(),
            standing: standing(one, &w, |day| w.day(day, &today)),
            days,
            late: one.late(today),
            note: one.note.as_ref().map(|note| w.t1("promise-note-is", "note", note)),
            photo: one.photo.is_some(),
            confirmed: one.state == PromiseState::Confirmed,
            reports: one.can_be_done() && owing_post(one, visit, path).is_some(),
            ..Self::default()
        }
    }

    /// Adds the reminders of a late promise, and the button for the residents of `circle`.
    pub(super) fn reminding(self, one: &Promise, visit: &Visit, circle: PlaceId, count: i64) -> Self {
        if !self.late {
            return self;
        }
        let may = matches!(visit.own_resident(), Ok(Some(_))) && visit.could(Action::Remind, &[circle]);
        let reminded = may && visit.app.reminded().in_session(visit, one.id);
        Self {
            reminders: reminders(count, &visit.w()),
            reminds: may && !reminded,
            reminded,
            signs_in: visit.signed.is_none(),
            form: visit.form_key(),
            ..self
        }
    }

    /// Asks a raiser whether it is done, while the promise takes an answer. The raiser is signed in, or shows the `slip` of a need.
    pub(super) fn asking(self, one: &Promise, visit: &Visit, slip: Option<&Need>) -> Self {
        let action = match slip {
            Some(need) => format!("/s/{}/promises/{}", need.code.digits(), one.id),
            None => format!("/promises/{}/verdict", one.id),
        };
        Self {
            verdict: one.asks(visit.today).then_some(action),
            confirms: confirms(one, visit, slip),
            form: visit.form_key(),
            ..self
        }
    }
}
