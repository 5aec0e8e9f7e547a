//! The list of what villages disclosed and still owe: everybody sees both.

use super::title;
use crate::frame::{Fields, ListFile, Page, Result, View, Visit, W, cells, cut, list_file, rows_to_read};
use crate::people::place::read_at;
use crate::record::{DutyView, duties};
use askama::Template;
use axum::response::Response;
use civic::id::DisclosureId;
use civic::people::place::Level;
use civic::people::standing::{Action, Visibility};
use civic::rules::Concern;
use civic::time::Day;
use store::decide::matter::Within;
use store::programme::disclosure::{self, ListedDisclosure};

/// Disclosures on one page.
const LINES_MAX: u32 = 20;

struct LineView {
    name: String,
    /// The sheet, or for who may write it its form.
    href: Option<String>,
    text: String,
    late: Option<String>,
}

#[derive(Template)]
#[template(path = "programme/disclosure/list.html")]
struct ListPage {
    v: View,
    here: String,
    lines: Vec<LineView>,
    after: Option<String>,
    first: Option<String>,
    duties: Vec<DutyView>,
}

fn line_view(line: &ListedDisclosure, w: &W, today: Day, named: bool, writes: bool) -> LineView {
    let one = &line.disclosure;
    let village = if named { line.village_name.as_str() } else { "" };
    let stands = match one.disclosed {
        Some(on) if one.came_late() => w.t1("disclosure-disclosed-late", "day", w.day(&on, &today)),
        Some(on) => w.t1("disclosure-disclosed", "day", w.day(&on, &today)),
        None => w.t1("disclosure-due", "day", w.day(&one.period.due, &today)),
    };
    LineView {
        name: title(w, one.kind, one.period),
        href: match one.announcement {
            Some(by) => Some(format!("/announcements/{by}")),
            None => writes.then(|| format!("/disclosures/{}/hang-out", one.id)),
        },
        text: w.list(&[village, &stands]),
        late: one.late(today).then(|| w.t1("days-over", "n", one.period.due.until(today))),
    }
}

/// The list.
pub(super) async fn list(visit: Visit, asked: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let after =
        asked.value("after").split_once('.').and_then(|(day, id)| Some((Day::parse(day)?, DisclosureId::parse(id)?)));
    let (today, file) = (visit.today, ListFile::asked(&asked));
    let (line, mut rows) = read_at(&visit, &asked, move |tx, _, line| {
        Ok(disclosure::list(tx, Within::of(line), after, rows_to_read(file, LINES_MAX))?)
    })
    .await?;
    let w = visit.w();
    if let Some(file) = file {
        let head = ["list-title", "list-place", "list-from", "list-until", "list-due", "list-disclosed", "list-state"];
        let rows = rows.into_iter().map(|line| {
            let one = line.disclosure;
            let (name, period, state) = (title(&w, one.kind, one.period), one.period, w.token(one.state));
            cells![name, line.village_name, period.from, period.until, period.due, one.disclosed, state]
        });
        return list_file(&w, file, "disclosures", head, rows).await;
    }
    let here = format!("/disclosures?at={}", line.first().map(|place| place.code.to_string()).unwrap_or_default());
    let more = cut(&mut rows, LINES_MAX);
    let last = rows.last().filter(|_| more).map(|last| &last.disclosure);
    let near = line.first().is_some_and(|own| matches!(own.kind.level(), Level::Village | Level::Hamlet));
    let path: Vec<_> = line.iter().map(|place| place.id).collect();
    let writes = near && visit.could(Action::Post, &path);
    let rules = visit.app.rules(visit.county.id).await?;
    let page = ListPage {
        after: last.map(|last| format!("{here}&after={}.{}", last.period.until, last.id)),
        first: after.map(|_| here.clone()),
        duties: duties(&w, &rules, &rules.on(&path, today), Concern::Disclosure, None),
        lines: rows.iter().map(|line| line_view(line, &w, today, !near, writes)).collect(),
        here,
        v: View::of(&visit, &line),
    };
    Page(page).ok()
}
