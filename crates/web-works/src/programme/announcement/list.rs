//! The list of announcements for a place, and the few shown on its home page.

use app::list_limits::truncate_to_page;
use app::{Locale, Result, cells};
use askama::Template;
use axum::response::Response;
use civic::id::{AnnouncementId, PlaceId};
use civic::people::standing::{Action, Visibility};
use civic::programme::announcement::Announcement;
use civic::time::Day;
use store::Tx;
use store::people::place;
use store::programme::announcement::{self, CurrentOrPastFilter, ListedAnnouncement};
use web::parts::place::parse_place_code_param;
use web::{ExportFormat, FormState, Page, PageLayout, RequestContext, export_list, query_row_limit};

const ANNOUNCEMENTS_PER_PAGE: u32 = 20;
/// Maximum number of current announcements listed for a place.
const CURRENT_ANNOUNCEMENTS_MAX: u32 = 100;
/// Number of announcements on a place's home page.
const HOME_ANNOUNCEMENTS_MAX: u32 = 3;

/// An announcement in a list or on a place's home page.
#[derive(Clone, Debug)]
pub struct AnnouncementItemView {
    pub href: String,
    pub title: String,
    /// The issuing place and the dates.
    pub text: String,
    /// Text with the number of unanswered questions, or empty.
    pub waits: String,
    /// Whether any question is overdue.
    pub over: bool,
}

/// Lists the newest current announcements for a place's home page.
pub fn list_home_announcements(
    tx: &mut Tx<'_>,
    path: &[PlaceId],
    today: Day,
) -> store::Result<Vec<ListedAnnouncement>> {
    announcement::list_by_place_and_ancestors(tx, path, CurrentOrPastFilter::Now, today, None, HOME_ANNOUNCEMENTS_MAX)
}

/// Formats the event day with its weekday. `None` for an announcement that was ended.
pub(super) fn format_event_day(one: &Announcement, w: &Locale, today: Day) -> Option<String> {
    let day = one.happens.filter(|_| one.ended.is_none())?;
    Some(w.t2("announcement-happens-on", "day", w.format_day(&day, &today), "week", w.weekday(&day)))
}

impl AnnouncementItemView {
    pub fn new(line: &ListedAnnouncement, w: &Locale, today: Day) -> Self {
        let one = &line.announcement;
        let until = match one.ended {
            Some(day) => w.t1("announcement-ended-on", "day", w.format_day(&day, &today)),
            None => w.t1("announcement-until", "day", w.format_day(&one.until, &today)),
        };
        Self {
            href: format!("/announcements/{}", one.id),
            title: one.title.clone(),
            text: match format_event_day(one, w, today) {
                Some(day) => w.join_list(&[day.as_str(), &line.place_name]),
                None => w.join_list(&[line.place_name.as_str(), &w.format_day(&one.published, &today), &until]),
            },
            waits: match (line.overdue, line.waiting) {
                (0, 0) => String::new(),
                (0, n) => w.t1("announcement-waiting", "n", n),
                (n, _) => w.t1("announcement-overdue", "n", n),
            },
            over: line.overdue > 0,
        }
    }
}

#[derive(Template)]
#[template(path = "programme/announcement/list.html")]
struct AnnouncementListPage {
    layout: PageLayout,
    here: String,
    now: Vec<AnnouncementItemView>,
    past: Vec<AnnouncementItemView>,
    going_on: bool,
    first: Option<String>,
    next: Option<String>,
    new: Option<String>,
}

/// Parses the pagination cursor of the past announcements.
fn parse_cursor(text: &str) -> Option<(Day, AnnouncementId)> {
    let (day, id) = text.split_once('.')?;
    Some((Day::parse(day)?, AnnouncementId::parse(id)?))
}

pub(super) async fn list_announcements(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let code = parse_place_code_param(&asked)?;
    let own = find_own_place(&ctx);
    let after = parse_cursor(asked.value("after"));
    let (today, file) = (ctx.today, ExportFormat::from_query(&asked));
    let (ancestors, now, mut past) = ctx
        .read_transaction(move |tx| {
            let id = match (code, own) {
                (Some(code), _) => place::get_by_code(tx, code, today)?.id,
                (None, Some(own)) => own,
                (None, None) => place::get_root(tx)?.id,
            };
            let ancestors = place::ancestors(tx, id)?;
            let path: Vec<PlaceId> = ancestors.iter().map(|p| p.id).collect();
            let now = match after {
                None => announcement::list_by_place_and_ancestors(
                    tx,
                    &path,
                    CurrentOrPastFilter::Now,
                    today,
                    None,
                    query_row_limit(file, CURRENT_ANNOUNCEMENTS_MAX),
                )?,
                Some(_) => Vec::new(),
            };
            let past = announcement::list_by_place_and_ancestors(
                tx,
                &path,
                CurrentOrPastFilter::Past,
                today,
                after,
                query_row_limit(file, ANNOUNCEMENTS_PER_PAGE),
            )?;
            Ok((ancestors, now, past))
        })
        .await?;
    let w = ctx.locale();
    if let Some(file) = file {
        let head = ["list-title", "list-place", "list-from", "list-until", "list-questions"];
        let rows = now.into_iter().chain(past).map(|line| {
            let one = line.announcement;
            cells![one.title, line.place_name, one.published, one.ended.unwrap_or(one.until), line.waiting]
        });
        return export_list(&w, file, "announcements", head, rows).await;
    }
    let code = ancestors.first().map(|p| p.code.to_string()).unwrap_or_default();
    let more = truncate_to_page(&mut past, ANNOUNCEMENTS_PER_PAGE);
    let anywhere: Vec<PlaceId> = ctx.principal().standings.iter().map(|s| s.place).collect();
    let here = format!("/announcements?at={code}");
    let page = AnnouncementListPage {
        now: now.iter().map(|line| AnnouncementItemView::new(line, &w, today)).collect(),
        past: past.iter().map(|line| AnnouncementItemView::new(line, &w, today)).collect(),
        going_on: after.is_some(),
        first: after.map(|_| here.clone()),
        next: past.last().filter(|_| more).map(|last| {
            let one = &last.announcement;
            format!("{here}&after={}.{}", one.published, one.id)
        }),
        here,
        new: ctx
            .is_allowed(Action::Announce, &anywhere)
            .then(|| "/announcements/new".to_owned())
            .filter(|href| ctx.is_link_target_active(href)),
        layout: PageLayout::for_place(&ctx, &ancestors),
    };
    Page(page).render_ok()
}

/// Returns the user's home or work place, if any.
fn find_own_place(ctx: &RequestContext) -> Option<PlaceId> {
    let signed = ctx.signed.as_deref()?;
    let home = signed.resident.as_ref().and_then(|r| r.home.first().copied());
    home.or_else(|| signed.standings.first().map(|s| s.place))
}
