//! The list of a place's promises: first those whose fulfilment the current user is asked to confirm, then the late,
//! upcoming, fulfilled and dropped ones.

use app::list_limits::truncate_to_page;
use app::{Locale, Result, cells};
use askama::Template;
use axum::response::Response;
use civic::decide::promise::{PromiseState, PromiseStep};
use civic::people::place::find_village;
use civic::people::standing::Visibility;
use civic::steps::Steps;
use civic::token::StrEnum;
use store::decide::promise;
use store::decide::promise::list::{
    self as rows, COUNTED_PROMISES_MAX, ListedPromise, PromiseCursor, PromiseListSection,
};
use store::lifecycle::matter::PlaceListScope;
use web::parts::place::read_at_requested_place;
use web::parts::promise::view::{self, PromiseView};
use web::{ExportFormat, FormState, Page, PageLayout, RequestContext, export_list, query_row_limit};

/// Rows per section on the first page.
const SECTION_PREVIEW_ROWS_MAX: u32 = 6;
/// Rows per page when one section is shown alone.
const PROMISES_PER_PAGE: u32 = 20;

struct PromiseSectionView {
    id: &'static str,
    name: String,
    /// The localised number of promises in the section.
    count: String,
    late: bool,
    coming: bool,
    lines: Vec<PromiseView>,
    more: Option<String>,
}

#[derive(Template)]
#[template(path = "decide/promise/list.html")]
struct PromiseListPage {
    layout: PageLayout,
    here: String,
    whole: bool,
    asked: Vec<PromiseView>,
    parts: Vec<PromiseSectionView>,
}

/// Lists the promises of the place given by the query parameter `at`. The parameters `part` and `after` select one
/// section and a page of it.
pub(super) async fn list_promises(ctx: RequestContext, query: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (w, today, file) = (ctx.locale(), ctx.today, ExportFormat::from_query(&query));
    let only = PromiseListSection::parse(query.value("part"));
    let after = only.and(PromiseCursor::parse(query.value("after")));
    let lines_max = if only.is_some() { PROMISES_PER_PAGE } else { SECTION_PREVIEW_ROWS_MAX };
    let raiser = ctx.signed_in_resident_id().ok().flatten().filter(|_| only.is_none());
    let reader = ctx.clone();
    let (ancestors, (parts, asked)) = read_at_requested_place(&ctx, &query, move |tx, _, ancestors| {
        let mut parts = Vec::new();
        for &part in PromiseListSection::ALL.iter().filter(|part| only.is_none_or(|only| only == **part)) {
            let page = rows::list_page(
                tx,
                PlaceListScope::from_ancestors(ancestors),
                part,
                today,
                after.clone(),
                query_row_limit(file, lines_max),
            )?;
            if !page.is_empty() {
                parts.push((part, rows::count(tx, PlaceListScope::from_ancestors(ancestors), part, today)?, page));
            }
        }

        // One question at a time, so that the late promises are not pushed off the screen.
        for one in raiser
            .map(|raiser| promise::list_fulfilled_for_resident_matters(tx, raiser))
            .transpose()?
            .unwrap_or_default()
        {
            if one.state == PromiseState::Done
                && one.on(today).allows(PromiseStep::Judge)
                && super::verdict::find_speaker(tx, &one, &reader)?.is_some()
            {
                return Ok((parts, Some(one)));
            }
        }
        Ok((parts, None))
    })
    .await?;
    if let Some(file) = file {
        return export_promises(&w, file, parts.into_iter().flat_map(|(_, _, page)| page).collect()).await;
    }
    let here = format!("/promises?at={}", ancestors.first().map(|place| place.code.to_string()).unwrap_or_default());
    let line_view = |row: &ListedPromise| {
        let one = &row.promise;
        let view =
            PromiseView::new(one, &ctx, &[one.place, row.circle]).with_reminders(one, &ctx, row.circle, row.reminders);
        let place = if find_village(&ancestors).is_some() { "" } else { row.circle_name.as_str() };
        let title = row.matter_title.clone().unwrap_or_else(|| view.what.clone());
        PromiseView {
            standing: w.join_list(&[place, &view.standing]),
            detail: (title != view.what).then(|| view.what.clone()),
            what: title,
            ..view
        }
    };
    let part_view = |(part, count, mut page): (PromiseListSection, i64, Vec<ListedPromise>)| {
        let more = truncate_to_page(&mut page, lines_max);
        let last = page.last().filter(|_| more);
        PromiseSectionView {
            id: part.as_str(),
            name: w.enum_label(part),
            count: w.t2(
                if count < COUNTED_PROMISES_MAX { "promises-count" } else { "promises-count-many" },
                "part",
                w.enum_label(part),
                "n",
                count,
            ),
            late: part == PromiseListSection::Late,
            coming: part == PromiseListSection::Coming,
            more: last.map(|last| {
                format!("{here}&part={}&after={}", part.as_str(), PromiseCursor::from_last_promise(&last.promise))
            }),
            lines: page.iter().map(line_view).collect(),
        }
    };

    let page = PromiseListPage {
        asked: asked.iter().map(|one| PromiseView::new(one, &ctx, &[]).with_verdict_form(one, &ctx, None)).collect(),
        parts: parts.into_iter().map(part_view).collect(),
        whole: only.is_none(),
        here,
        layout: PageLayout::for_place(&ctx, &ancestors),
    };
    Page(page).render_ok()
}

async fn export_promises(w: &Locale, file: ExportFormat, all: Vec<ListedPromise>) -> Result<Response> {
    let head = [
        "list-what",
        "list-place",
        "resolution-who-acts",
        "list-due",
        "list-state",
        "list-ended",
        "fact-note",
        "promise-remind",
    ];
    let lines = all.into_iter().map(|row| {
        let (one, reminders) = (row.promise, view::format_reminder_count(row.reminders, w));
        let who = app::decide::promise::responsible_body_name(&one, w);
        cells![
            w.format_title(&one.to_whole_title()),
            row.circle_name,
            who,
            one.due,
            w.enum_label(one.state),
            one.ended,
            one.note,
            reminders
        ]
    });
    export_list(w, file, "promises", head, lines).await
}
