//! How often what is kept of persons was opened, in numbers: for auditors, who see nobody's name and nobody's day.

use crate::frame::{Fields, IntoCell, ListFile, Page, Result, Route, View, Visit, post_name, whole_file};
use askama::Template;
use axum::response::Response;
use civic::people::opening::{KEPT_DAYS, Opened};
use civic::people::standing::{Action, Post};
use civic::token::Token;
use store::people::opening;

/// Days of a month.
const MONTH_DAYS: i32 = 30;

/// The routes of this part.
pub(super) fn routes() -> Vec<Route> {
    vec![Route::get("/openings", Action::ReadRecord, show)]
}

struct Row {
    what: String,
    post: String,
    /// In the last month, in the one before, and as long as notes are kept.
    times: [i64; 3],
}

#[derive(Template)]
#[template(path = "record/openings.html")]
struct OpeningsPage {
    v: View,
    rows: Vec<Row>,
    /// The heads of the columns of `times`.
    spans: [String; 3],
}

async fn show(visit: Visit, asked: Fields) -> Result<Response> {
    visit.may_anywhere()?;
    let today = visit.today;
    let spans = [(1 - MONTH_DAYS, 0), (1 - 2 * MONTH_DAYS, -MONTH_DAYS), (-KEPT_DAYS, 0)];
    let counts = visit
        .read(move |tx| {
            let of = |(from, until): (i32, i32)| opening::counts(tx, today.plus(from), today.plus(until));
            Ok(spans.map(of).into_iter().collect::<store::Result<Vec<_>>>()?)
        })
        .await?;
    let w = visit.w();
    // The last span holds every kind that the others have.
    let kinds = counts.last().into_iter().flatten();
    let rows: Vec<Row> = kinds
        .map(|(kind, post, _)| {
            let times = |at: usize| {
                let same = counts.get(at)?.iter().find(|(k, p, _)| k == kind && p == post);
                same.map(|(_, _, times)| *times)
            };
            Row {
                what: Opened::parse(kind).map(|kind| w.token(kind)).unwrap_or_default(),
                post: post_name(&w, Post::parse(post)),
                times: [0, 1, 2].map(|at| times(at).unwrap_or_default()),
            }
        })
        .collect();
    let spans = [
        w.t1("openings-all-days", "days", MONTH_DAYS),
        w.t1("openings-all-before", "days", MONTH_DAYS),
        w.t1("openings-all-days", "days", KEPT_DAYS),
    ];
    if let Some(file) = ListFile::asked(&asked) {
        let mut head = vec![w.t("openings-all-what"), w.t("openings-all-post")];
        head.extend(spans);
        let rows = rows.into_iter().map(|row| {
            let mut cells = vec![row.what.into_cell(), row.post.into_cell()];
            cells.extend(row.times.map(IntoCell::into_cell));
            cells
        });
        return whole_file(file, "openings", head, rows.collect()).await;
    }
    Page(OpeningsPage { v: View::new(&visit), rows, spans }).ok()
}
