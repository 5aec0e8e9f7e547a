//! The list of a place's public notices (postings), with current ones first.

use app::Result;
use axum::response::Response;
use civic::ground::Ground;
use civic::id::PostingId;
use civic::people::standing::Visibility;
use civic::time::Day;
use civic::title::Title;
use store::decide::posting::{self, ListedPosting};
use store::lifecycle::matter::PlaceListScope;
use web::parts::place::{build_list_address, parse_place_code_param, read_at_requested_or_own_place};
use web::pattern::{Cell, Column, Head, List, ListQuery, ListWords, PeriodView, TagKind, Views, move_to_place};
use web::{FormState, PageLayout, RequestContext};

const WORDS: ListWords = ListWords { search_hint: "finder-by-title-or-number", empty: "postings-none" };

/// The cursor begins with `o` among the open postings, and with `e` among the ended ones.
fn parse_cursor(text: &str) -> Option<(bool, (Day, PostingId))> {
    let (mark, rest) = text.split_once('.').filter(|(mark, _)| matches!(*mark, "o" | "e"))?;
    let (until, id) = rest.split_once('.')?;
    Some((mark == "o", (Day::parse(until)?, PostingId::parse(id)?)))
}

pub(super) async fn list_postings(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let view = PeriodView::parse(&asked);
    let after = parse_cursor(asked.value("after"));
    let query = ListQuery::parse(&asked);
    let today = ctx.today;
    let (ancestors, found) =
        read_at_requested_or_own_place(&ctx, parse_place_code_param(&asked)?, move |tx, ancestors| {
            let within = PlaceListScope::from_ancestors(ancestors);
            let searched = |row: &ListedPosting| {
                [&row.number, &row.title].map(|text| text.as_deref().unwrap_or_default()).join(" ")
            };
            query.load(
                tx,
                Views { all: &PeriodView::ALL, open: view },
                after,
                &searched,
                |tx, view, after, rows_max| {
                    view.list_rows(after, rows_max, |is_running, after, rows_max| {
                        let list = if is_running { posting::list_current } else { posting::list_ended };
                        list(tx, within, today, after, rows_max)
                    })
                },
            )
        })
        .await?;

    let w = ctx.locale();
    let here = view.add_to(&build_list_address("/postings", &ancestors));
    let mut list = List::new(&ctx, Head::new(w.t("postings-title")), &here, WORDS, found);
    list.set_views(PeriodView::FIELD, PeriodView::list_labels("postings-open", "postings-over", &w));
    list.set_cursor(|here, ListedPosting { posting, .. }| {
        here.with(
            "after",
            format!("{}.{}.{}", if posting.until < today { 'e' } else { 'o' }, posting.until, posting.id),
        )
    });
    list.page.file_name = Some("postings".to_owned());
    list.page.add_places(&ancestors, move_to_place).await?;

    list.add_column(Column::SUBTITLE.exported_as("list-number"), |row| row.number.clone());
    list.add_column(Column::title("column-matter").exported_as("list-title"), |row| {
        let ground = if row.is_overturned { Ground::Overturned } else { Ground::Holds };
        let title = w.format_title(&Title::new(row.title.clone().unwrap_or_default(), ground));
        Cell::new(row.title.as_ref()).shown_as(title).linked(format!("/postings/{}", row.posting.id))
    });
    list.add_column(Column::fact("column-place").exported_as("list-place"), |row| row.place_name.clone());
    list.add_column(Column::fact("column-period").exported_as("list-from"), |ListedPosting { posting, .. }| {
        let from = w.format_day(&posting.posted_on, &today);
        let until = w.format_last_day(&posting.posted_on, &posting.until, &today);
        Cell::new(posting.posted_on).shown_as(w.t2("posting-span", "from", from, "until", until))
    });
    list.add_column(Column::exported("list-until"), |row| row.posting.until);
    list.add_column(Column::state("column-state").exported_as("list-state"), |row| {
        match today.days_until(row.posting.until) {
            _ if row.is_overturned => Cell::new(w.t("resolution-overturned")).tagged(TagKind::Idle),
            ..0 => Cell::default().shown_as(w.t("postings-over")).tagged(TagKind::Ended),
            left => Cell::default().shown_as(w.format_days_left(left)).tagged(TagKind::Open),
        }
    });
    list.respond(PageLayout::for_place(&ctx, &ancestors)).await
}
