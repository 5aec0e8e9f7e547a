//! The weekly news as a notice board sheet and as loudspeaker text.

use super::news::load_weekly_news;
use crate::share_card;
use app::agenda::DUE_SOON_DAYS;
use app::week::news::{WeeklyNews, WeeklyOutcomeItem};
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::people::place::format_full_place_name;
use web::agenda::{Agenda, AgendaDayView, PendingTaskView};
use web::{Page, PageLayout, RequestContext};

/// With more lines than this, the sheet uses smaller type.
const LARGE_TYPE_LINES_MAX: usize = 4;
const SHEET_OUTCOMES_MAX: usize = 2;
/// Maximum lines per section of the loudspeaker text.
const LOUDSPEAKER_LINES_MAX: usize = 4;

/// A section of the sheet. Lines of the same day share a heading.
struct SectionView {
    title: String,
    days: Vec<AgendaDayView>,
    /// The number of the section's lines that were left out to fit the sheet.
    more: usize,
}

#[derive(Template)]
#[template(path = "week/sheet.html")]
struct WeeklyNewsSheetPage {
    layout: PageLayout,
    head: String,
    title: String,
    tags: String,
    outcomes: Vec<WeeklyOutcomeItem>,
    /// The title of the matter in the pictures.
    pictured: String,
    pictures: String,
    parts: Vec<SectionView>,
    much: bool,
    replace: String,
    qr: String,
}

pub(super) async fn show_weekly_news_sheet(ctx: RequestContext, Path(code): Path<String>) -> Result<Response> {
    let (week, pair) = load_weekly_news(&ctx, &code).await?;
    let (w, today) = (ctx.locale(), ctx.today);
    let tags = share_card::render_week_og_tags(&ctx, &week)?;
    let WeeklyNews { ancestors, name, home, waits, mut outcomes, .. } = week;
    outcomes.truncate(SHEET_OUTCOMES_MAX);
    let Agenda { events, mut asked, open, owed, .. } = Agenda::from_pending_tasks(&waits, &[], &ctx);
    asked.extend(open);
    let day_of = |one: &PendingTaskView| match one.due {
        Some(day) if one.deadline => w.t1("agenda-until", "day", w.format_day(&day, &today)),
        Some(day) => format!("{} {}", w.format_day(&day, &today), w.weekday(&day)),
        None => String::new(),
    };
    let by_day = |lines: Vec<PendingTaskView>, max: usize| {
        let mut days: Vec<AgendaDayView> = Vec::new();
        for one in lines.into_iter().take(max) {
            AgendaDayView::push_line(&mut days, day_of(&one), one);
        }
        days
    };
    // The number in each tuple is how many lines of that section fit on the sheet.
    let parts: Vec<SectionView> = [("week-soon", events, 4), ("week-asked", asked, 3), ("agenda-owed-label", owed, 2)]
        .into_iter()
        .filter(|(_, lines, _)| !lines.is_empty())
        .map(|(key, lines, max)| SectionView {
            title: w.t(key),
            more: lines.len().saturating_sub(max),
            days: by_day(lines, max),
        })
        .collect();
    let span = w.t2(
        "matter-span",
        "from",
        w.format_full_day(&today),
        "until",
        w.format_day(&today.plus_days(DUE_SOON_DAYS - 1), &today),
    );
    let qr = paper::qr::render_svg(&ctx.absolute_url_for(&home), &w.t("week-qr"));
    let page = WeeklyNewsSheetPage {
        head: w.join_list(&[&format_full_place_name(&ancestors), &span]),
        title: w.t1("week-of", "name", name),
        tags,
        much: pair.is_some()
            || outcomes.len() + parts.iter().flat_map(|part| &part.days).map(|day| day.lines.len()).sum::<usize>()
                > LARGE_TYPE_LINES_MAX,
        parts,
        outcomes,
        pictured: pair.as_ref().map(|pair| pair.title.clone()).unwrap_or_default(),
        pictures: pair.map(|pair| pair.render_html(&w, today)).transpose()?.unwrap_or_default(),
        replace: w.t1("week-replace", "day", w.format_day(&today.plus_days(DUE_SOON_DAYS), &today)),
        qr: qr.map_err(|error| Error::Internal(error.to_string()))?,
        layout: PageLayout::for_place(&ctx, &ancestors).with_print_style("sheet"),
    };
    Page(page).render_ok()
}

#[derive(Template)]
#[template(path = "week/loud.html")]
struct LoudspeakerScriptPage {
    layout: PageLayout,
    title: String,
    sentences: Vec<String>,
}

pub(super) async fn show_weekly_loudspeaker_script(ctx: RequestContext, Path(code): Path<String>) -> Result<Response> {
    let (week, _) = load_weekly_news(&ctx, &code).await?;
    let w = ctx.locale();
    let mut sentences = vec![w.t1("week-loud-begin", "name", &week.name)];
    for (key, lines) in [
        ("week-loud-open", week.format_upcoming_events(&w)),
        ("week-loud-became", week.format_outcomes_until(&w, ctx.today)),
        ("week-loud-late", week.format_overdue_duties(&w)),
    ] {
        sentences.extend((!lines.is_empty()).then(|| w.t(key)));
        sentences
            .extend(lines.into_iter().take(LOUDSPEAKER_LINES_MAX).map(|line| w.t1("week-loud-line", "text", line)));
    }
    if sentences.len() == 1 {
        sentences.push(w.t("week-none"));
    }
    Page(LoudspeakerScriptPage {
        layout: PageLayout::for_place(&ctx, &week.ancestors).with_print_style("sheet"),
        title: w.t1("week-of", "name", &week.name),
        sentences,
    })
    .render_ok()
}
