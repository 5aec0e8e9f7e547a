//! The list of a place's public notices (postings), with current ones first.

use app::{Locale, Result, cells};
use askama::Template;
use axum::response::Response;
use civic::ground::Ground;
use civic::id::{PlaceId, PostingId};
use civic::people::place::{Place, PlaceCode};
use civic::people::standing::Visibility;
use civic::time::Day;
use civic::title::Title;
use store::Tx;
use store::decide::posting::{self, ListedPosting};
use store::lifecycle::matter::PlaceListScope;
use store::people::place;
use web::parts::place::parse_place_code_param;
use web::{ExportFormat, FormState, Page, PageLayout, RequestContext, export_list, query_row_limit};

const POSTINGS_PER_PAGE: u32 = 20;

/// The pagination cursor, within either the current or the ended postings.
#[derive(Clone, Copy)]
struct PostingCursor {
    open: bool,
    until: Day,
    id: PostingId,
}

impl PostingCursor {
    fn parse(text: &str) -> Option<Self> {
        let mut parts = text.split('.');
        let open = match parts.next()? {
            "o" => true,
            "e" => false,
            _ => return None,
        };
        let (until, id) = (Day::parse(parts.next()?)?, PostingId::parse(parts.next()?)?);
        parts.next().is_none().then_some(Self { open, until, id })
    }
}

struct PostingRowView {
    href: String,
    title: String,
    number: String,
    place: String,
    span: String,
    left: Option<String>,
}

#[derive(Template)]
#[template(path = "decide/posting/list.html")]
struct PostingListPage {
    layout: PageLayout,
    here: String,
    open: Vec<PostingRowView>,
    over: Vec<PostingRowView>,
    first: Option<String>,
    next: Option<String>,
    going_on: bool,
}

/// Loads the list's place with its ancestors: the requested place, else the user's own, else the county.
fn load_list_place(
    tx: &mut Tx<'_>,
    code: Option<PlaceCode>,
    own: Option<PlaceId>,
    today: Day,
) -> store::Result<Vec<Place>> {
    let id = match (code, own) {
        (Some(code), _) => place::get_by_code(tx, code, today)?.id,
        (None, Some(own)) => own,
        (None, None) => place::get_root(tx)?.id,
    };
    place::ancestors(tx, id)
}

pub(super) async fn list_postings(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let code = parse_place_code_param(&asked)?;
    let signed = ctx.signed.as_deref();
    let own = signed.and_then(|s| s.resident.as_ref()).and_then(|r| r.home.first().copied());
    let own = own.or_else(|| signed.and_then(|s| s.standings.first()).map(|s| s.place));
    let after = PostingCursor::parse(asked.value("after"));
    let today = ctx.today;
    let file = ExportFormat::from_query(&asked);
    let (ancestors, open, over) = ctx
        .read_transaction(move |tx| {
            let ancestors = load_list_place(tx, code, own, today)?;
            let within = PlaceListScope::from_ancestors(&ancestors);
            let from = |open: bool| after.filter(|a| a.open == open).map(|a| (a.until, a.id));
            if file.is_some() {
                // Current postings first, as on the page.
                let mut all = posting::list_current(tx, within, today, None, query_row_limit(file, 0))?;
                all.extend(posting::list_ended(tx, within, today, None, query_row_limit(file, 0))?);
                return Ok((ancestors, all, Vec::new()));
            }
            // Current postings are listed first, so there are none left once the cursor has reached the ended
            // postings.
            let open = match after {
                Some(PostingCursor { open: false, .. }) => Vec::new(),
                _ => posting::list_current(tx, within, today, from(true), POSTINGS_PER_PAGE + 1)?,
            };
            let over = posting::list_ended(tx, within, today, from(false), POSTINGS_PER_PAGE + 1)?;
            Ok((ancestors, open, over))
        })
        .await?;
    let w = ctx.locale();
    if let Some(file) = file {
        let head = ["list-number", "list-title", "list-place", "list-from", "list-until", "list-state"];
        let rows = open.into_iter().map(|line| {
            cells![
                line.number,
                line.title,
                line.place_name,
                line.posting.posted_on,
                line.posting.until,
                line.is_overturned.then(|| w.t("resolution-overturned"))
            ]
        });
        return export_list(&w, file, "postings", head, rows).await;
    }
    let code = ancestors.first().map(|p| p.code.to_string()).unwrap_or_default();
    let max = usize::try_from(POSTINGS_PER_PAGE).unwrap_or(usize::MAX);
    let (shown_open, shown_over, last) = take_page_rows(&open, &over, max);
    let view = |line: &ListedPosting| build_row_view(line, &w, today);
    let page = PostingListPage {
        here: format!("/postings?at={code}"),
        open: shown_open.iter().map(view).collect(),
        over: shown_over.iter().map(view).collect(),
        first: after.map(|_| format!("/postings?at={code}")),
        next: last
            .map(|(mark, line)| format!("/postings?at={code}&after={mark}.{}.{}", line.posting.until, line.posting.id)),
        going_on: after.is_some(),
        layout: PageLayout::for_place(&ctx, &ancestors),
    };
    Page(page).render_ok()
}

/// Takes at most `max` postings, current ones first. If more follow, also returns the last one taken.
fn take_page_rows<'a>(
    open: &'a [ListedPosting],
    over: &'a [ListedPosting],
    max: usize,
) -> (&'a [ListedPosting], &'a [ListedPosting], Option<(char, &'a ListedPosting)>) {
    let shown_open = open.get(..max.min(open.len())).unwrap_or_default();
    let room = max.saturating_sub(shown_open.len());
    let shown_over = over.get(..room.min(over.len())).unwrap_or_default();
    let more = open.len() > shown_open.len() || over.len() > shown_over.len();
    let last = match (shown_over.last(), shown_open.last()) {
        (Some(ancestors), _) => Some(('e', ancestors)),
        (None, Some(ancestors)) => Some(('o', ancestors)),
        (None, None) => None,
    };
    (shown_open, shown_over, last.filter(|_| more))
}

fn build_row_view(line: &ListedPosting, w: &Locale, today: Day) -> PostingRowView {
    let posting = &line.posting;
    let left = today.days_until(posting.until);
    let ground = if line.is_overturned { Ground::Overturned } else { Ground::Holds };
    PostingRowView {
        href: format!("/postings/{}", posting.id),
        title: w.format_title(&Title::new(line.title.clone().unwrap_or_default(), ground)),
        number: line.number.clone().unwrap_or_default(),
        place: line.place_name.clone(),
        span: w.t2(
            "posting-span",
            "from",
            w.format_day(&posting.posted_on, &today),
            "until",
            w.format_last_day(&posting.posted_on, &posting.until, &today),
        ),
        left: (ground.holds() && left >= 0).then(|| w.format_days_left(left)),
    }
}
