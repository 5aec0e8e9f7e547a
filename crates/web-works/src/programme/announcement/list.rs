//! The list of announcements for a place, and the few shown on its home page.

use app::{Locale, Result};
use axum::response::Response;
use civic::id::{AnnouncementId, PlaceId};
use civic::people::place::list_place_ids;
use civic::people::standing::{Action, Visibility};
use civic::programme::announcement::Announcement;
use civic::time::Day;
use store::Tx;
use store::programme::announcement::{self, CurrentOrPastFilter, ListedAnnouncement};
use web::parts::place::{build_list_address, parse_place_code_param, read_at_requested_or_own_place};
use web::pattern::{Cell, Column, Head, Link, List, ListQuery, ListWords, PeriodView, TagKind, Views};
use web::{FormState, PageLayout, RequestContext};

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

/// Parses the cursor. That of a current announcement begins with `now.`.
fn parse_cursor(text: &str) -> Option<(bool, (Day, AnnouncementId))> {
    let current = text.strip_prefix("now.");
    let (day, id) = current.unwrap_or(text).split_once('.')?;
    Some((current.is_some(), (Day::parse(day)?, AnnouncementId::parse(id)?)))
}

pub(super) async fn list_announcements(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let view = PeriodView::parse(&asked);
    let after = parse_cursor(asked.value("after"));
    let query = ListQuery::parse(&asked);
    let today = ctx.today;
    let (ancestors, found) =
        read_at_requested_or_own_place(&ctx, parse_place_code_param(&asked)?, move |tx, ancestors| {
            let path = list_place_ids(ancestors);
            let searched = |row: &ListedAnnouncement| row.announcement.title.clone();
            query.load(
                tx,
                Views { all: &PeriodView::ALL, open: view },
                after,
                &searched,
                |tx, view, after, rows_max| {
                    view.list_rows(after, rows_max, |is_running, after, rows_max| {
                        let filter = if is_running { CurrentOrPastFilter::Now } else { CurrentOrPastFilter::Past };
                        announcement::list_by_place_and_ancestors(tx, &path, filter, today, after, rows_max)
                    })
                },
            )
        })
        .await?;

    let w = ctx.locale();
    let own_places: Vec<PlaceId> = ctx.principal().standings.iter().map(|post| post.place).collect();
    let new = Link::new("/announcements/new", w.t("announcement-new"));
    let may_announce = ctx.is_allowed(Action::Announce, &own_places) && ctx.is_link_target_active(&new.href);
    let head = Head { action: may_announce.then_some(new), ..Head::new(w.t("announcements-title")) };

    let words = ListWords { search_hint: "finder-by-title", empty: "announcements-none" };
    let mut list = List::new(&ctx, head, &view.add_to(&build_list_address("/announcements", &ancestors)), words, found);
    list.set_views(PeriodView::FIELD, PeriodView::list_labels("announcements-now", "announcements-past", &w));
    list.set_cursor(|here, ListedAnnouncement { announcement: last, .. }| {
        let mark = if last.ended.is_none() && last.until >= today { "now." } else { "" };
        here.with("after", format!("{mark}{}.{}", last.published, last.id))
    });
    list.page.file_name = Some("announcements".to_owned());

    list.add_column(
        Column::title("column-title").exported_as("list-title"),
        |ListedAnnouncement { announcement, .. }| {
            let title = Cell::new(&announcement.title).linked(format!("/announcements/{}", announcement.id));
            title.with_note(format_event_day(announcement, &w, today).unwrap_or_default())
        },
    );
    list.add_column(Column::fact("column-party").exported_as("list-place"), |row| row.place_name.clone());
    list.add_column(Column::fact("column-published").exported_as("list-from"), |row| row.announcement.published);
    list.add_column(Column::detail("column-until").exported_as("list-until"), |row| {
        row.announcement.ended.unwrap_or(row.announcement.until)
    });
    list.add_column(Column::state("column-questions").exported_as("list-questions"), |row| {
        let item = AnnouncementItemView::new(row, &w, today);
        Cell::new(row.waiting).shown_as(item.waits).tagged(if item.over { TagKind::Late } else { TagKind::Open })
    });
    list.respond(PageLayout::for_place(&ctx, &ancestors)).await
}
