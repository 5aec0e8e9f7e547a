//! The week on the notice board and as text for the loudspeaker.

use super::news::{Outcome, Week, load};
use crate::agenda::{Agenda, DayView, NEAR_DAYS, WaitView};
use crate::frame::{Error, Page, Result, View, Visit};
use crate::share_card;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::people::place::whole_name;

/// With more lines than this, the sheet is set smaller.
const LARGE_MAX: usize = 4;
/// Outcomes on the sheet.
const OUTCOMES_MAX: usize = 2;
/// Lines of each part that the loudspeaker reads.
const LOUD_MAX: usize = 4;

/// A table of the sheet. Lines of one day share its heading.
struct PartView {
    title: String,
    days: Vec<DayView>,
    /// The number of lines left out.
    more: usize,
}

#[derive(Template)]
#[template(path = "week/sheet.html")]
struct WeekPage {
    v: View,
    head: String,
    title: String,
    tags: String,
    outcomes: Vec<Outcome>,
    /// The title of the matter in the pictures.
    pictured: String,
    pictures: String,
    parts: Vec<PartView>,
    much: bool,
    replace: String,
    qr: String,
}

pub(super) async fn sheet(visit: Visit, Path(code): Path<String>) -> Result<Response> {
    let (week, pair) = load(&visit, &code).await?;
    let (w, today) = (visit.w(), visit.today);
    let tags = share_card::week_tags(&visit, &week)?;
    let Week { line, name, home, waits, mut outcomes, .. } = week;
    outcomes.truncate(OUTCOMES_MAX);
    let Agenda { soon, later, mut asked, open, owed, .. } = Agenda::of(&waits, &[], &visit);
    asked.extend(open);
    let soon: Vec<WaitView> = soon.into_iter().flat_map(|day| day.lines).chain(later).collect();
    let day_of = |one: &WaitView| match one.due {
        Some(day) if one.deadline => w.t1("agenda-until", "day", w.day(&day, &today)),
        Some(day) => format!("{} {}", w.day(&day, &today), w.weekday(&day)),
        None => String::new(),
    };
    let by_day = |lines: Vec<WaitView>, max: usize| {
        let mut days: Vec<DayView> = Vec::new();
        for one in lines.into_iter().take(max) {
            DayView::add(&mut days, day_of(&one), one);
        }
        days
    };
    // So many lines of each part fit on one sheet.
    let parts: Vec<PartView> = [("week-soon", soon, 4), ("week-asked", asked, 3), ("agenda-owed-label", owed, 2)]
        .into_iter()
        .filter(|(_, lines, _)| !lines.is_empty())
        .map(|(key, lines, max)| PartView {
            title: w.t(key),
            more: lines.len().saturating_sub(max),
            days: by_day(lines, max),
        })
        .collect();
    let span = w.t2("matter-span", "from", w.full_day(&today), "until", w.day(&today.plus(NEAR_DAYS - 1), &today));
    let qr = paper::qr::svg(&visit.address(&home), &w.t("week-qr"));
    let page = WeekPage {
        head: w.list(&[&whole_name(&line), &span]),
        title: w.t1("week-of", "name", name),
        tags,
        much: pair.is_some()
            || outcomes.len() + parts.iter().flat_map(|part| &part.days).map(|day| day.lines.len()).sum::<usize>()
                > LARGE_MAX,
        parts,
        outcomes,
        pictured: pair.as_ref().map(|pair| pair.title.clone()).unwrap_or_default(),
        pictures: pair.map(|pair| pair.html(&w, today)).transpose()?.unwrap_or_default(),
        replace: w.t1("week-replace", "day", w.day(&today.plus(NEAR_DAYS), &today)),
        qr: qr.map_err(|error| Error::Broken(error.to_string()))?,
        v: View::of(&visit, &line).sheet("sheet"),
    };
    Page(page).ok()
}

#[derive(Template)]
#[template(path = "week/loud.html")]
struct LoudPage {
    v: View,
    title: String,
    sentences: Vec<String>,
}

pub(super) async fn loud(visit: Visit, Path(code): Path<String>) -> Result<Response> {
    let (week, _) = load(&visit, &code).await?;
    let w = visit.w();
    let mut sentences = vec![w.t1("week-loud-begin", "name", &week.name)];
    for (key, lines) in [
        ("week-loud-open", week.open(&w)),
        ("week-loud-became", week.became(&w, visit.today)),
        ("week-loud-late", week.late(&w)),
    ] {
        sentences.extend((!lines.is_empty()).then(|| w.t(key)));
        sentences.extend(lines.into_iter().take(LOUD_MAX).map(|line| w.t1("week-loud-line", "text", line)));
    }
    if sentences.len() == 1 {
        sentences.push(w.t("week-none"));
    }
    Page(LoudPage {
        v: View::of(&visit, &week.line).sheet("sheet"),
        title: w.t1("week-of", "name", &week.name),
        sentences,
    })
    .ok()
}
