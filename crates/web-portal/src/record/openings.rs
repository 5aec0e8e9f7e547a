//! Access log statistics for auditors: how often personal data was opened, without names or dates.

use app::Result;
use app::export::IntoCell;
use askama::Template;
use axum::response::Response;
use civic::people::opening::{ACCESS_LOG_RETENTION_DAYS, AccessedDataKind};
use civic::people::standing::{Action, StaffRole};
use civic::token::StrEnum;
use store::people::opening;
use web::{
    ExportFormat, FormState, MenuEntry, Page, PageLayout, RequestContext, Route, export_whole_table, staff_role_label,
};

const DAYS_PER_MONTH: i32 = 30;

pub(super) fn routes() -> Vec<Route> {
    vec![Route::get("/openings", Action::ReadRecord, MenuEntry::Record, show_access_counts)]
}

struct AccessCountRow {
    what: String,
    post: String,
    /// Access counts for the last month, the month before, and the whole retention period.
    times: [i64; 3],
}

#[derive(Template)]
#[template(path = "record/openings.html")]
struct AccessCountsPage {
    layout: PageLayout,
    rows: Vec<AccessCountRow>,
    /// Column headings for `times`.
    spans: [String; 3],
}

async fn show_access_counts(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let today = ctx.today;
    let spans = [(1 - DAYS_PER_MONTH, 0), (1 - 2 * DAYS_PER_MONTH, -DAYS_PER_MONTH), (-ACCESS_LOG_RETENTION_DAYS, 0)];
    let counts = ctx
        .read_transaction(move |tx| {
            let of = |(from, until): (i32, i32)| {
                opening::count_by_kind_and_role(tx, today.plus_days(from), today.plus_days(until))
            };
            Ok(spans.map(of).into_iter().collect::<store::Result<Vec<_>>>()?)
        })
        .await?;
    let w = ctx.locale();
    // Take the kinds of access from the last time span, which includes the other two.
    let kinds = counts.last().into_iter().flatten();
    let rows: Vec<AccessCountRow> = kinds
        .map(|(kind, post, _)| {
            let times = |at: usize| {
                let same = counts.get(at)?.iter().find(|(k, p, _)| k == kind && p == post);
                same.map(|(_, _, times)| *times)
            };
            AccessCountRow {
                what: AccessedDataKind::parse(kind).map(|kind| w.enum_label(kind)).unwrap_or_default(),
                post: staff_role_label(&w, StaffRole::parse(post)),
                times: [0, 1, 2].map(|at| times(at).unwrap_or_default()),
            }
        })
        .collect();
    let spans = [
        w.t1("openings-all-days", "days", DAYS_PER_MONTH),
        w.t1("openings-all-before", "days", DAYS_PER_MONTH),
        w.t1("openings-all-days", "days", ACCESS_LOG_RETENTION_DAYS),
    ];
    if let Some(file) = ExportFormat::from_query(&asked) {
        let mut head = vec![w.t("openings-all-what"), w.t("openings-all-post")];
        head.extend(spans);
        let rows = rows.into_iter().map(|row| {
            let mut cells = vec![row.what.into_cell(), row.post.into_cell()];
            cells.extend(row.times.map(IntoCell::into_cell));
            cells
        });
        return export_whole_table(file, "openings", head, rows.collect()).await;
    }
    Page(AccessCountsPage { layout: PageLayout::new(&ctx), rows, spans }).render_ok()
}
