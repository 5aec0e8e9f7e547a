//! One line of a work list: about what, until when, what to do, who may, one button.

use crate::frame::{Visit, W};
use crate::wait;
use civic::decide::work::{Turn, WorkKind};
use civic::people::standing::{Action, Post, posts};
use store::decide::work::{Holder, ListedWork};
use store::wait::ListedWait;

/// The characters of a text that a line quotes.
const QUOTED_MAX: usize = 30;
/// The most people that a line names.
const NAMED_MAX: usize = 4;

pub(super) struct LineView {
    pub(super) turn: &'static str,
    pub(super) due: String,
    pub(super) over: bool,
    pub(super) urgent: bool,
    pub(super) title: String,
    pub(super) about: String,
    pub(super) href: Option<String>,
    pub(super) button: String,
    pub(super) number: String,
    pub(super) place: String,
    pub(super) what: String,
    pub(super) who: String,
    pub(super) only_me: bool,
}

impl LineView {
    /// The raiser's words, if this reader may read them.
    pub(super) fn words<'l>(line: &'l ListedWork, visit: &Visit) -> Option<&'l str> {
        line.words.as_deref().filter(|_| !line.key.others && visit.could(Action::ReadNeeds, &line.wait.path))
    }

    /// `holders` are the staff among whom the second person is named.
    pub(super) fn of(line: &ListedWork, holders: &[Holder], visit: &Visit) -> Self {
        let (one, w, mine) = (&line.wait, visit.w(), !line.key.others);
        let title = wait::title(one, &w);
        let place = match &line.village_name {
            Some(village) => w.t2("work-place", "village", village, "name", &one.place_name),
            None => one.place_name.clone(),
        };
        let named = line.organisation.clone().or_else(|| second_persons(one, holders, visit));
        Self {
            turn: match one.kind.turn(mine, one.due, visit.today) {
                _ if mine && one.urgent => "act",
                Turn::Mine => "act",
                Turn::Theirs => "wait",
                Turn::Calm => "",
            },
            due: match one.due.map(|due| visit.today.until(due)) {
                None => w.t("work-due-none"),
                Some(0) => w.t("work-due-today"),
                Some(days) if days < 0 => w.t1("work-due-over", "n", days.abs()),
                Some(days) => w.t1("work-due-left", "n", days),
            },
            over: one.is_late(visit.today),
            urgent: one.urgent,
            about: about(line, &title, &place, visit),
            title,
            href: wait::href(one, visit),
            button: if mine { wait::button(one, visit) } else { w.t("wait-go-see") },
            number: one.number.clone().unwrap_or_default(),
            place,
            what: wait::what(one, &w),
            only_me: mine && named.is_none(),
            who: named.unwrap_or_else(|| if mine { w.t("work-who-me") } else { wait::who(one, &w) }),
        }
    }
}

fn quoted(text: &str, w: &W) -> String {
    let short: String = text.chars().take(QUOTED_MAX).collect();
    w.t1("work-quoted", "words", if short.len() < text.len() { format!("{short}…") } else { short })
}

/// The details that tell a line from others with the same title.
fn about(line: &ListedWork, title: &str, place: &str, visit: &Visit) -> String {
    let (one, w) = (&line.wait, visit.w());
    let gift = one.kind == WorkKind::GiftConfirm;
    // An unconfirmed gift concerns only the people who keep the book.
    let open = !gift || visit.could(Action::KeepBook, &one.path);
    let words = LineView::words(line, visit)
        .or(one.about.as_deref())
        .or(one.title.as_deref().filter(|own| *own != title))
        .filter(|_| open);
    let parts =
        [
            Some(place.to_owned()),
            one.amount.filter(|_| open).map(|amount| w.money(&amount)),
            words.map(|words| {
                if gift && one.amount.is_some() { w.t1("work-receipt", "number", words) } else { quoted(words, &w) }
            }),
            one.since.filter(|day| *day <= visit.today).map(|day| w.t1("work-since", "day", w.day(&day, &visit.today))),
            one.barred.filter(|barred| visit.account().is_ok_and(|me| me == *barred)).map(|_| w.t("work-barred")),
        ];
    w.list(&parts.iter().flatten().map(String::as_str).collect::<Vec<_>>())
}

/// The people who may confirm: those of the village, or else those of the offices above.
fn second_persons(one: &ListedWait, holders: &[Holder], visit: &Visit) -> Option<String> {
    let (barred, w) = (one.barred.filter(|_| one.kind != WorkKind::TextClear)?, visit.w());
    let here: Vec<&Holder> = holders.iter().filter(|holder| one.path.contains(&holder.place)).collect();
    let in_village = |post: Post| matches!(post, Post::Committee | Post::Supervision);
    // The county's list does not load the staff of every village.
    if one.post.is_some_and(in_village) && !here.iter().any(|holder| in_village(holder.post)) {
        return None;
    }
    let mut may: Vec<&Holder> = here
        .into_iter()
        .filter(|holder| holder.account != barred && posts(one.kind.action()).contains(&holder.post))
        .collect();
    if may.iter().any(|holder| in_village(holder.post)) {
        may.retain(|holder| in_village(holder.post));
    }
    may.dedup_by_key(|holder| holder.account);
    let me = visit.account().ok();
    may.sort_by_key(|holder| Some(holder.account) != me);
    let names = may
        .iter()
        .take(NAMED_MAX)
        .map(|holder| if Some(holder.account) == me { w.t("work-who-me") } else { holder.name.clone() });
    names.reduce(|first, second| w.t2("work-who-or", "first", first, "second", second))
}
