//! Lists the resolutions of a place with their states, latest first.

use app::decide::resolution::status::ResolutionStatus;
use app::list_limits::truncate_to_page;
use app::{Result, cells};
use askama::Template;
use axum::response::Response;
use civic::id::ResolutionId;
use civic::people::standing::Visibility;
use civic::time::Day;
use civic::title::Title;
use store::decide::resolution;
use store::lifecycle::matter::PlaceListScope;
use web::parts::place::read_at_requested_place;
use web::{ExportFormat, FormState, ListItemLinkView, Page, PageLayout, RequestContext, export_list, query_row_limit};

const RESOLUTIONS_PER_PAGE: u32 = 20;

#[derive(Template)]
#[template(path = "decide/resolution/list.html")]
struct ResolutionListPage {
    layout: PageLayout,
    here: String,
    lines: Vec<ListItemLinkView>,
    after: Option<String>,
    first: Option<String>,
}

pub(super) async fn list_resolutions(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let after =
        asked.value("after").split_once('.').and_then(|(day, id)| Some((Day::parse(day)?, ResolutionId::parse(id)?)));
    let (today, file) = (ctx.today, ExportFormat::from_query(&asked));
    let (ancestors, mut rows) = read_at_requested_place(&ctx, &asked, move |tx, _, ancestors| {
        Ok(resolution::list_by_place(
            tx,
            PlaceListScope::from_ancestors(ancestors),
            after,
            query_row_limit(file, RESOLUTIONS_PER_PAGE),
        )?)
    })
    .await?;
    let w = ctx.locale();
    if let Some(file) = file {
        let head = [
            "list-number",
            "list-title",
            "list-place",
            "list-resolved",
            "list-resolution",
            "list-state",
            "resolution-who-acts",
            "list-due",
        ];
        let rows = rows.into_iter().map(|line| {
            let one = line.resolution;
            let state = ResolutionStatus::new(&one).format_label(&w);
            cells![
                line.number,
                line.title,
                line.place_name,
                one.resolved_on,
                w.format_title(&one),
                state,
                one.who_acts,
                one.deadline
            ]
        });
        return export_list(&w, file, "resolutions", head, rows).await;
    }
    let here = format!("/resolutions?at={}", ancestors.first().map(|place| place.code.to_string()).unwrap_or_default());
    let more = truncate_to_page(&mut rows, RESOLUTIONS_PER_PAGE);
    let last = rows.last().filter(|_| more).map(|last| &last.resolution);
    let page = ResolutionListPage {
        after: last.map(|last| format!("{here}&after={}.{}", last.resolved_on, last.id)),
        first: after.map(|_| here.clone()),
        lines: rows
            .iter()
            .map(|line| {
                let one = &line.resolution;
                ListItemLinkView {
                    href: format!("/r/{}", one.id),
                    name: w.format_title(&Title::new(&line.title, one.ground)),
                    text: w.join_list(&[
                        &line.number,
                        &w.format_day(&one.resolved_on, &today),
                        &line.place_name,
                        &ResolutionStatus::new(one).format_label(&w),
                    ]),
                }
            })
            .collect(),
        here,
        layout: PageLayout::for_place(&ctx, &ancestors),
    };
    Page(page).render_ok()
}
