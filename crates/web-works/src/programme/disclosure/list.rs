//! The public list of villages' posted and outstanding disclosures.

use app::programme::disclosure::format_disclosure_title;
use app::{Locale, Result};
use askama::Template;
use axum::response::Response;
use civic::id::DisclosureId;
use civic::people::place::{find_village, list_place_ids};
use civic::people::standing::{Action, Visibility};
use civic::programme::disclosure::{Disclosure, DisclosureStep};
use civic::rules::DutyTopic;
use civic::steps::Steps;
use civic::time::Day;
use store::lifecycle::matter::PlaceListScope;
use store::programme::disclosure::{self, ListedDisclosure};
use web::parts::duty::{LegalDutyView, build_legal_duty_views};
use web::parts::place::{build_list_address, read_at_requested_place};
use web::pattern::{Cell, Column, Head, List, ListQuery, ListWords, TagKind, Views, move_to_place};
use web::{FormState, PageLayout, RequestContext};

const WORDS: ListWords = ListWords { search_hint: "finder-by-title", empty: "disclosures-none" };

#[derive(Template)]
#[template(path = "programme/disclosure/duties.html")]
struct DisclosureDuties<'a> {
    layout: &'a PageLayout,
    duties: Vec<LegalDutyView>,
}

fn build_state_cell(disclosure: &Disclosure, w: &Locale, today: Day) -> Cell {
    let cell = Cell::new(w.enum_label(disclosure.state));
    match disclosure.disclosed {
        Some(on) => {
            let key = if disclosure.was_posted_late() { "disclosure-disclosed-late" } else { "disclosure-disclosed" };
            cell.shown_as(w.t1(key, "day", w.format_day(&on, &today))).tagged(TagKind::Ended)
        }
        None if disclosure.is_overdue(today) => {
            cell.shown_as(w.t1("days-over", "n", disclosure.period.due.days_until(today))).tagged(TagKind::Late)
        }
        None => cell.tagged(TagKind::Open),
    }
}

pub(super) async fn list_disclosures(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let after =
        asked.value("after").split_once('.').and_then(|(day, id)| Some((Day::parse(day)?, DisclosureId::parse(id)?)));
    let query = ListQuery::parse(&asked);
    let w = ctx.locale();
    let (ancestors, found) = read_at_requested_place(&ctx, &asked, move |tx, _, ancestors| {
        let within = PlaceListScope::from_ancestors(ancestors);
        let searched = |row: &ListedDisclosure| {
            format!("{} {}", row.village_name, format_disclosure_title(&w, row.disclosure.kind, row.disclosure.period))
        };
        query.load(tx, Views::NONE, after, &searched, |tx, (), after, rows_max| {
            disclosure::list(tx, within, after, rows_max)
        })
    })
    .await?;

    let w = ctx.locale();
    let today = ctx.today;
    let layout = PageLayout::for_place(&ctx, &ancestors);
    let head = Head::new(w.t1("disclosures-of", "name", &layout.place));
    let mut list = List::new(&ctx, head, &build_list_address("/disclosures", &ancestors), WORDS, found);
    list.set_cursor(|here, last| {
        here.with("after", format!("{}.{}", last.disclosure.period.until, last.disclosure.id))
    });
    list.page.file_name = Some("disclosures".to_owned());
    list.page.add_places(&ancestors, move_to_place).await?;

    let path = list_place_ids(&ancestors);
    let rules = ctx.app.rules(ctx.county.id).await?;
    let duties =
        build_legal_duty_views(&w, &rules, &rules.rules_in_force_at(&path, today), DutyTopic::Disclosure, None);
    list.page.html_below = DisclosureDuties { layout: &layout, duties }.render()?;

    let may_post = find_village(&ancestors).is_some() && ctx.is_allowed(Action::Post, &path);
    list.add_column(
        Column::title("column-title").exported_as("list-title"),
        |ListedDisclosure { disclosure, .. }| {
            let href = match disclosure.announcement {
                Some(id) => Some(format!("/announcements/{id}")),
                None => (may_post && disclosure.allows(DisclosureStep::Post))
                    .then(|| format!("/disclosures/{}/hang-out", disclosure.id)),
            };
            Cell::new(format_disclosure_title(&w, disclosure.kind, disclosure.period)).linked(href)
        },
    );
    list.add_column(Column::fact("column-place").exported_as("list-place"), |row| row.village_name.clone());
    list.add_column(Column::exported("list-from"), |row| row.disclosure.period.from);
    list.add_column(Column::exported("list-until"), |row| row.disclosure.period.until);
    list.add_column(Column::fact("column-due").exported_as("list-due"), |row| row.disclosure.period.due);
    list.add_column(Column::exported("list-disclosed"), |row| row.disclosure.disclosed);
    list.add_column(Column::state("column-state").exported_as("list-state"), |row| {
        build_state_cell(&row.disclosure, &w, today)
    });
    list.respond(layout).await
}
