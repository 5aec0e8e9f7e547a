//! The sheet for the notice board. It shows the public waits of a place, no matter who prints it.

use crate::agenda::{Agenda, DayView, NEAR_DAYS, WaitView};
use crate::frame::{Error, Page, Result, View, Visit, address};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::people::place::{PlaceCode, whole_name};
use civic::people::standing::Visibility;
use store::people::place;

/// With more lines than this, the sheet is set smaller.
const LARGE_MAX: usize = 4;

/// A table of the sheet. Lines of one day share its heading.
struct PartView {
    title: String,
    days: Vec<DayView>,
    /// The number of lines left out.
    more: usize,
}

#[derive(Template)]
#[template(path = "people/place/week.html")]
struct WeekPage {
    v: View,
    head: String,
    parts: Vec<PartView>,
    much: bool,
    replace: String,
    qr: String,
}

pub(super) async fn sheet(visit: Visit, Path(code): Path<String>) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let (code, today) = (PlaceCode::parse(&code).ok_or(Error::Hidden)?, visit.today);
    let (line, waits) = visit
        .read(move |tx| {
            let own = place::by_code(tx, code, today)?;
            Ok((place::line(tx, own.id)?, store::wait::of_place(tx, own.id, today)?))
        })
        .await?;
    let w = visit.w();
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
    let parts: Vec<PartView> = [("week-soon", soon, 6), ("week-asked", asked, 3), ("agenda-owed-label", owed, 3)]
        .into_iter()
        .filter(|(_, lines, _)| !lines.is_empty())
        .map(|(key, lines, max)| PartView {
            title: w.t(key),
            more: lines.len().saturating_sub(max),
            days: by_day(lines, max),
        })
        .collect();
    let span = w.t2("matter-span", "from", w.full_day(&today), "until", w.day(&today.plus(NEAR_DAYS - 1), &today));
    let qr = paper::qr::svg(&address(&visit.app, &format!("/p/{code}")), &w.t("week-qr"));
    let page = WeekPage {
        head: w.list(&[&whole_name(&line), &span]),
        much: parts.iter().flat_map(|part| &part.days).map(|day| day.lines.len()).sum::<usize>() > LARGE_MAX,
        parts,
        replace: w.t1("week-replace", "day", w.day(&today.plus(NEAR_DAYS), &today)),
        qr: qr.map_err(|error| Error::Broken(error.to_string()))?,
        v: View::of(&visit, &line).sheet("sheet"),
    };
    Page(page).ok()
}
