//! Lists the resolutions of a place with their states, latest first.

use app::Result;
use app::decide::resolution::status::ResolutionStatus;
use axum::response::Response;
use civic::id::ResolutionId;
use civic::people::standing::Visibility;
use civic::time::Day;
use civic::title::Title;
use store::decide::resolution::{self, ListedResolution};
use store::lifecycle::matter::PlaceListScope;
use web::parts::place::{build_list_address, read_at_requested_place};
use web::pattern::{Cell, Column, Head, List, ListQuery, ListWords, TagKind, Views, move_to_place};
use web::{FormState, PageLayout, RequestContext};

const WORDS: ListWords = ListWords { search_hint: "finder-by-title-or-number", empty: "resolutions-none" };

pub(super) const fn choose_tag_kind(status: ResolutionStatus) -> TagKind {
    match status {
        ResolutionStatus::Recorded => TagKind::Open,
        ResolutionStatus::Certified => TagKind::Ended,
        ResolutionStatus::Void | ResolutionStatus::Reopened => TagKind::Idle,
    }
}

pub(super) async fn list_resolutions(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let after =
        asked.value("after").split_once('.').and_then(|(day, id)| Some((Day::parse(day)?, ResolutionId::parse(id)?)));
    let query = ListQuery::parse(&asked);
    let (ancestors, found) = read_at_requested_place(&ctx, &asked, move |tx, _, ancestors| {
        let within = PlaceListScope::from_ancestors(ancestors);
        let searched = |row: &ListedResolution| format!("{} {}", row.number, row.title);
        query.load(tx, Views::NONE, after, &searched, |tx, (), after, rows_max| {
            resolution::list_by_place(tx, within, after, rows_max)
        })
    })
    .await?;

    let w = ctx.locale();
    let layout = PageLayout::for_place(&ctx, &ancestors);
    let head = Head::new(w.t1("resolutions-of", "name", &layout.place));
    let mut list = List::new(&ctx, head, &build_list_address("/resolutions", &ancestors), WORDS, found);
    list.set_cursor(|here, last| here.with("after", format!("{}.{}", last.resolution.resolved_on, last.resolution.id)));
    list.page.file_name = Some("resolutions".to_owned());
    list.page.add_places(&ancestors, move_to_place).await?;

    list.add_column(Column::SUBTITLE.exported_as("list-number"), |row| row.number.clone());
    list.add_column(Column::title("column-matter").exported_as("list-title"), |row| {
        let title = w.format_title(&Title::new(&row.title, row.resolution.ground));
        Cell::new(&row.title).shown_as(title).linked(format!("/r/{}", row.resolution.id))
    });
    list.add_column(Column::fact("column-place").exported_as("list-place"), |row| row.place_name.clone());
    list.add_column(Column::fact("column-resolved").exported_as("list-resolved"), |row| row.resolution.resolved_on);
    list.add_column(Column::exported("list-resolution"), |row| w.format_title(&row.resolution));
    list.add_column(Column::state("column-state").exported_as("list-state"), |row| {
        let status = ResolutionStatus::new(&row.resolution);
        Cell::new(status.format_label(&w)).tagged(choose_tag_kind(status))
    });
    list.add_column(Column::detail("column-doer").exported_as("resolution-who-acts"), |row| {
        row.resolution.who_acts.clone()
    });
    list.add_column(Column::exported("list-due"), |row| row.resolution.deadline);
    list.respond(layout).await
}
