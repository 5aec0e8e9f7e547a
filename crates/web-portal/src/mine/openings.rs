//! The page that shows who accessed the user's data: day, staff role and kind of data, never a name.

use app::Result;
use askama::Template;
use axum::response::Response;
use civic::people::opening::ACCESS_LOG_RETENTION_DAYS;
use civic::people::standing::Visibility;
use std::collections::BTreeMap;
use store::people::opening::{self, AccessLogRow};
use store::persons::distinct_data_kinds;
use web::parts::own_data::{current_account_and_resident, load_own_visible_rows};
use web::{Page, PageLayout, RequestContext, staff_role_label};

/// Maximum number of lines on the page.
const ACCESS_LOG_LINES_MAX: usize = 200;
/// Maximum number of rows read per kind of data.
const ROWS_PER_DATA_KIND_MAX: u32 = 400;

struct AccessLogLineView {
    day: String,
    when: String,
    what: String,
}

#[derive(Template)]
#[template(path = "people/mine/openings.html")]
struct AccessLogPage {
    layout: PageLayout,
    lines: Vec<AccessLogLineView>,
    kept_days: i32,
}

pub(super) async fn show_access_log(ctx: RequestContext) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (_, who) = current_account_and_resident(&ctx)?;
    let own = ctx.clone();
    let seen = match who {
        None => Vec::new(),
        Some(who) => {
            ctx.read_transaction(move |tx| {
                let kinds: Vec<_> = distinct_data_kinds().into_iter().filter(|one| one.opened).collect();
                let rows = load_own_visible_rows(tx, &own, &kinds)?;
                let ids: Vec<_> = rows
                    .needs
                    .iter()
                    .map(|need| need.id.uuid())
                    .chain(rows.found.iter().map(|(_, row)| row.id))
                    .collect();
                let mut seen = Vec::new();
                for kind in &kinds {
                    seen.extend(opening::list_by_data_kind(tx, kind.holding, who, &ids, ROWS_PER_DATA_KIND_MAX)?);
                }
                Ok(seen)
            })
            .await?
        }
    };
    Page(AccessLogPage {
        lines: build_access_log_views(&ctx, seen),
        kept_days: ACCESS_LOG_RETENTION_DAYS,
        layout: PageLayout::new(&ctx),
    })
    .render_ok()
}

/// Groups accesses by day, role and kind, with a count, newest first.
fn build_access_log_views(ctx: &RequestContext, seen: Vec<AccessLogRow>) -> Vec<AccessLogLineView> {
    let w = ctx.locale();
    let mut days = BTreeMap::new();
    for one in seen {
        *days.entry((one.day, one.role, one.kind)).or_insert(0_i64) += one.times;
    }
    days.into_iter()
        .rev()
        .take(ACCESS_LOG_LINES_MAX)
        .map(|((day, role, kind), times)| AccessLogLineView {
            day: day.to_string(),
            when: w.format_full_day(&day),
            what: w.translate_with_args(
                "openings-line",
                &[
                    ("post", staff_role_label(&w, Some(role)).into()),
                    ("what", w.enum_label(kind).into()),
                    ("times", times.into()),
                ],
            ),
        })
        .collect()
}
