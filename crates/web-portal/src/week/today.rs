//! Today's loudspeaker text for a place: upcoming events and current announcements.

use super::news::load_weekly_news;
use app::Result;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::PlaceId;
use civic::programme::announcement::split_sentences;
use store::programme::announcement::{self, CurrentOrPastFilter};
use web::{Page, PageLayout, RequestContext};

/// An event is announced over the loudspeaker on its day and on this many days before.
const ANNOUNCE_AHEAD_DAYS: i32 = 3;
const ANNOUNCED_EVENTS_MAX: usize = 8;
/// Maximum announcements read out, newest first.
const ANNOUNCEMENTS_MAX: u32 = 8;

#[derive(Template)]
#[template(path = "week/today.html")]
struct DailyLoudspeakerScriptPage {
    layout: PageLayout,
    title: String,
    /// Each news item as a list of sentences.
    pieces: Vec<Vec<String>>,
}

pub(super) async fn show_daily_loudspeaker_script(ctx: RequestContext, Path(code): Path<String>) -> Result<Response> {
    let (week, _) = load_weekly_news(&ctx, &code).await?;
    let (w, today) = (ctx.locale(), ctx.today);
    let path: Vec<PlaceId> = week.ancestors.iter().map(|place| place.id).collect();
    let announced = ctx
        .read_transaction(move |tx| {
            Ok(announcement::list_by_place_and_ancestors(
                tx,
                &path,
                CurrentOrPastFilter::Now,
                today,
                None,
                ANNOUNCEMENTS_MAX,
            )?)
        })
        .await?;
    let mut pieces: Vec<Vec<String>> = Vec::new();
    let events = week.format_events_within_days(&w, ANNOUNCE_AHEAD_DAYS);
    if !events.is_empty() {
        let lines = events.into_iter().take(ANNOUNCED_EVENTS_MAX).map(|line| w.t1("week-loud-line", "text", line));
        pieces.push(std::iter::once(w.t("loud-today-begin")).chain(lines).collect());
    }
    for one in announced.iter().map(|listed| &listed.announcement).filter(|one| one.ended.is_none()) {
        let said = split_sentences(&one.plain).into_iter().map(str::to_owned);
        pieces.push(std::iter::once(w.t1("announcement-loud-begin", "title", &one.title)).chain(said).collect());
    }
    let title = w.join_list(&[&week.name, &w.format_full_day(&today)]);
    Page(DailyLoudspeakerScriptPage {
        layout: PageLayout::for_place(&ctx, &week.ancestors).with_print_style("sheet"),
        title,
        pieces,
    })
    .render_ok()
}
