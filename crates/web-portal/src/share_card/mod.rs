//! Share cards for chat groups, one for each public page: a picture, a text to copy and Open Graph tags. A card
//! contains only the public URL, so nobody can tell who shared or opened it.

mod image;
mod inject;
mod invitation;
mod subject;

use crate::week;
use app::agenda::describe_pending_task;
use app::blocking::run_blocking;
use app::week::news::WeeklyNews;
use app::{Error, Result};
use askama::Template;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use civic::lifecycle::code::PublicNumber;
use civic::people::place::Place;
use civic::people::standing::{Action, Visibility};
use pdf::card::Card;
use pdf::document::Fonts;
use store::decide::promise;
use store::lifecycle::matter;
use store::people::place;
use web::parts::photo_pair::{PhotoPair, load_photo_pairs};
use web::{FormState, MenuEntry, Page, PageLayout, RequestContext, Route};

pub use inject::wrap_routes_with_share_markup;

pub fn routes() -> Vec<Route> {
    let declare = |page, image, entry, of: CardOf| {
        [
            Route::get(page, Action::ReadPublic, entry, move |ctx, asked| show_card(ctx, asked, of)),
            Route::get(image, Action::ReadPublic, entry, move |ctx, asked| download_card_image(ctx, asked, of)),
        ]
    };
    let cards = [
        declare("/p/{code}/week/card", "/p/{code}/week/card.jpg", MenuEntry::Notices, CardOf::Week),
        declare("/m/{number}/card", "/m/{number}/card.jpg", MenuEntry::Matters, CardOf::Matter),
        declare("/talks/{id}/card", "/talks/{id}/card.jpg", MenuEntry::Meetings, CardOf::Page),
        declare("/meetings/{id}/card", "/meetings/{id}/card.jpg", MenuEntry::Meetings, CardOf::Page),
        declare("/card", "/card.jpg", MenuEntry::Help, CardOf::Page),
    ];
    cards.into_iter().flatten().map(Route::with_page_caching).collect()
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum CardOf {
    Week,
    Matter,
    Page,
}

#[derive(Template)]
#[template(path = "share_card/tags.html")]
struct OpenGraphTags<'a> {
    title: &'a str,
    text: &'a str,
    url: String,
    image: String,
}

/// Renders the Open Graph tags of the page at `path`. Their image is the share card of the page at the path `of`.
pub(crate) fn render_og_tags(ctx: &RequestContext, path: &str, of: &str, title: &str, text: &str) -> Result<String> {
    let tags = OpenGraphTags {
        title,
        text,
        url: ctx.absolute_url_for(path),
        image: ctx.absolute_url_for(&format!("{of}/card.jpg")),
    };
    tags.render().map_err(|error| Error::Internal(error.to_string()))
}

/// Renders the Open Graph tags of the weekly news page.
pub(crate) fn render_week_og_tags(ctx: &RequestContext, week: &WeeklyNews) -> Result<String> {
    let one = ShareCardData::from_weekly_news(ctx, week, None);
    render_og_tags(ctx, &one.of, &one.of, &one.title, &one.lines.join(" "))
}

struct ShareCardData {
    title: String,
    lines: Vec<String>,
    /// The path that the QR code opens.
    to: String,
    /// The path prefix of the card's URL.
    of: String,
    /// The query string of the card's URL, with its `?`; usually empty.
    query: String,
    ancestors: Vec<Place>,
    pair: Option<PhotoPair>,
}

impl ShareCardData {
    /// URL of the card's page, or of its image if `ending` is ".jpg".
    fn share_card_href(&self, ending: &str) -> String {
        format!("{}/card{ending}{}", self.of, self.query)
    }

    fn render_open_graph_tags(&self, ctx: &RequestContext) -> Result<String> {
        let (url, image) = (ctx.absolute_url_for(&self.to), ctx.absolute_url_for(&self.share_card_href(".jpg")));
        Ok(OpenGraphTags { title: &self.title, text: &self.lines.join(" "), url, image }.render()?)
    }

    fn from_weekly_news(ctx: &RequestContext, week: &WeeklyNews, pair: Option<PhotoPair>) -> Self {
        let w = ctx.locale();
        let news = week
            .format_upcoming_events(&w)
            .into_iter()
            .take(3)
            .chain(week.format_outcomes_until(&w, ctx.today).into_iter().take(2));
        let mut lines: Vec<String> = news.map(|line| w.t1("week-loud-line", "text", line)).collect();
        if lines.is_empty() {
            lines.push(w.t("week-none"));
        }
        let of = format!("{}/week", week.home);
        Self {
            title: w.t1("week-of", "name", &week.name),
            lines,
            to: week.home.clone(),
            of,
            query: String::new(),
            ancestors: week.ancestors.clone(),
            pair,
        }
    }

    /// Loads the share card of the page named by the query parameter `of`, or else of the request path without its last
    /// segment.
    async fn load(ctx: &RequestContext, asked: &FormState, of: CardOf) -> Result<Self> {
        let name = ctx.path.split('/').nth(2).unwrap_or_default();
        if of == CardOf::Week {
            let (week, pair) = week::load_weekly_news(ctx, name).await?;
            return Ok(Self::from_weekly_news(ctx, &week, pair));
        }
        ctx.authorise(&[], Visibility::Public)?;
        if of == CardOf::Page {
            let above = ctx.path.rsplit_once('/').map(|(above, _)| above).filter(|above| !above.is_empty());
            let (of, w, today) = (above.unwrap_or(asked.value("of")).to_owned(), ctx.locale(), ctx.today);
            return ctx.read_transaction(move |tx| subject::load_card(tx, &of, &w, today)).await;
        }
        let (number, w, today) = (PublicNumber::parse(name).map_err(|_| Error::NotFound)?, ctx.locale(), ctx.today);
        ctx.read_transaction(move |tx| {
            let id = matter::get_by_number(tx, &number)?.merge_target_or_own_id();
            let one = tx.get(id)?;
            let to = format!("/m/{}", one.number.as_ref().ok_or(Error::NotFound)?);
            let built = app::build::timeline::load_build_stage_summary(tx, &one)?;
            let mut lines = vec![web_intake::matter_details::describe_matter(
                &one,
                &built,
                &promise::list_by_matter(tx, id)?,
                &w,
                today,
            )];
            if let Some(chance) = store::wait::list_by_matter(tx, id, today)?.iter().find(|wait| wait.role.is_none()) {
                lines.push(w.t1("week-loud-line", "text", describe_pending_task(chance, &w, today)));
            }
            let (ancestors, pair) =
                (place::ancestors(tx, one.place)?, load_photo_pairs(tx, std::slice::from_ref(&one))?.pop());
            Ok(Self { title: w.format_title(&one), lines, of: to.clone(), query: String::new(), to, ancestors, pair })
        })
        .await
    }
}

#[derive(Template)]
#[template(path = "share_card/card.html")]
struct CardPage {
    layout: PageLayout,
    tags: String,
    /// URL of the card's image; `None` if the server has no Chinese font, in which case the page offers only the text.
    src: Option<String>,
    title: String,
    text: String,
    back: String,
}

async fn show_card(ctx: RequestContext, asked: FormState, of: CardOf) -> Result<Response> {
    let one = ShareCardData::load(&ctx, &asked, of).await?;
    let folders = ctx.app.setup().fonts.clone();
    let drawn = run_blocking(move || Fonts::find_in_folders_cached(&folders)).await.is_ok();
    let page = CardPage {
        layout: PageLayout::for_place(&ctx, &one.ancestors),
        tags: one.render_open_graph_tags(&ctx)?,
        src: drawn.then(|| one.share_card_href(".jpg")),
        text: format!("{}\n{}\n{}", one.title, one.lines.join("\n"), ctx.absolute_url_for(&one.to)),
        title: one.title,
        back: one.to,
    };
    Page(page).render_ok()
}

async fn download_card_image(ctx: RequestContext, asked: FormState, of: CardOf) -> Result<Response> {
    let mut one = ShareCardData::load(&ctx, &asked, of).await?;
    let photo_digest = match one.pair.as_ref().and_then(PhotoPair::newest_file) {
        Some(id) => Some(ctx.read_transaction(move |tx| Ok(store::files::get(tx, id)?.digest)).await?),
        None => None,
    };
    let w = ctx.locale();
    one.lines.extend(ctx.app.setup().demo.then(|| w.t("demo-strip")));
    let card = Card {
        from: civic::people::place::format_full_place_name(&one.ancestors),
        note: w.t1("share-card-note", "day", w.format_full_day(&ctx.today)),
        to: ctx.absolute_url_for(&one.to),
        title: one.title,
        lines: one.lines,
    };
    let bytes = image::render_card_image(&ctx, card, photo_digest).await?;
    Ok(([(header::CONTENT_TYPE, "image/jpeg"), (header::CACHE_CONTROL, "no-cache")], bytes).into_response())
}
