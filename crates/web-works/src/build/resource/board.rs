//! The three lists of a township or the county: wants, offers and projects.

use super::{describe_party, find_area};
use app::build::resource::{describe_resource, format_units};
use app::{Locale, Result};
use axum::response::Response;
use civic::build::project::Project;
use civic::build::resource::Resource;
use civic::people::standing::Visibility;
use civic::time::Day;
use civic::token::StrEnum;
use store::build::resource::{self, ListedResource};
use web::parts::place::{build_list_address, read_at_requested_place};
use web::pattern::{Cell, Column, Head, Link, List, ListQuery, ListWords, RowCount};
use web::{FormState, ListItemLinkView, PageLayout, RequestContext};

const VIEWS: [(&str, &str); 4] =
    [("", "filter-all"), ("want", "resource-wants"), ("offer", "resource-offers"), ("projects", "resource-projects")];

/// A want, an offer or a running project.
#[derive(Default)]
struct BoardRow {
    /// The value of the query field `side` that lists it.
    side: &'static str,
    href: String,
    title: String,
    kind: String,
    party: String,
    agreed: Option<String>,
    until: Option<Day>,
}

fn build_item(one: &Resource, party: &str, ctx: &RequestContext) -> ListItemLinkView {
    let w = ctx.locale();
    let agreed = if one.agreed > 0 {
        w.t1("resource-agreed", "units", format_units(one.trade, one.agreed, &w))
    } else {
        String::new()
    };
    ListItemLinkView {
        href: format!("/offers/{}", one.id),
        name: describe_resource(one.trade, one.units, one.description.as_deref(), &w),
        text: w.join_list(&[party, &agreed, &w.t1("resource-until-day", "day", w.format_day(&one.until, &ctx.today))]),
    }
}

fn build_resource_row(listed: &ListedResource, w: &Locale) -> BoardRow {
    let resource = &listed.one;
    BoardRow {
        // A want that is met stands only in the whole list.
        side: if resource.is_met() { "" } else { resource.side.as_str() },
        href: format!("/offers/{}", resource.id),
        title: describe_resource(resource.trade, resource.units, resource.description.as_deref(), w),
        kind: if resource.is_met() { w.t("resource-met") } else { w.enum_label(resource.side) },
        party: describe_party(listed, w),
        agreed: (resource.agreed > 0).then(|| format_units(resource.trade, resource.agreed, w)),
        until: Some(resource.until),
    }
}

fn build_head(ctx: &RequestContext, area: &str) -> Head {
    let w = ctx.locale();
    let is_organisation = ctx.acting_organisation().is_some();
    let may_offer =
        is_organisation || ctx.principal().resident || ctx.signed.as_ref().is_none_or(|signed| signed.helped.is_some());
    let may_want = is_organisation || super::post::find_committee_place(ctx).is_some();

    let offer = may_offer.then(|| Link::new("/offers/new", w.t("offer-new")));
    let mut posts = offer.into_iter().chain(may_want.then(|| Link::new("/offers/want", w.t("want-new"))));
    let mut head =
        Head { action: posts.next(), button: posts.next(), ..Head::new(w.t1("resource-board", "place", area)) };
    head.facts = vec![w.t("resource-lead")];
    head.add_more(may_offer.then(|| Link::new("/offers/own", w.t("offer-own"))), &w);
    head
}

pub(super) async fn show_board(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let today = ctx.today;
    let (ancestors, (resources, projects)) = read_at_requested_place(&ctx, &asked, move |tx, _, ancestors| {
        let area = find_area(ancestors)?.id;
        Ok((resource::list_in_area(tx, area, (today, today))?, resource::list_running_projects(tx, area)?))
    })
    .await?;

    let w = ctx.locale();
    let projects = projects.into_iter().map(|(id, title, party)| BoardRow {
        side: "projects",
        href: format!("/projects/{id}"),
        kind: w.t("menu-entry-works"),
        title,
        party,
        ..BoardRow::default()
    });
    let resources = resources.iter().filter(|listed| listed.is_live).map(|listed| build_resource_row(listed, &w));
    let mut rows: Vec<BoardRow> = resources.chain(projects).collect();

    let side = VIEWS.iter().map(|(side, _)| *side).find(|side| asked.has_value("side", side)).unwrap_or_default();
    let is_in = |row: &BoardRow, side: &str| side.is_empty() || row.side == side;
    let counts = VIEWS.map(|(side, _)| RowCount::of_length(rows.iter().filter(|row| is_in(row, side)).count()));
    rows.retain(|row| is_in(row, side));
    let total = RowCount::of_length(rows.len());
    let found = ListQuery::parse(&asked).select(rows, &|row| row.title.clone());

    let area = find_area(&ancestors)?;
    let here = build_list_address("/offers", &ancestors).with("side", side);
    let words = ListWords { search_hint: "finder-by-title", empty: "resource-none" };
    let mut list = List::new(&ctx, build_head(&ctx, &area.name), &here, words, found.with_counts(total, counts.into()));
    list.set_views("side", VIEWS.map(|(side, key)| (side.to_owned(), w.t(key))).into());

    list.page.file_name = Some("offers".to_owned());
    list.add_column(Column::title("column-title").exported_as("list-title"), |row| {
        Cell::new(&row.title).linked(row.href.clone())
    });
    list.add_column(Column::SUBTITLE.exported_as("list-kind"), |row| row.kind.clone());
    list.add_column(Column::fact("column-party").exported_as("column-party"), |row| row.party.clone());
    list.add_column(Column::fact("column-agreed").exported_as("column-agreed"), |row| row.agreed.clone());
    list.add_column(Column::fact("column-until").exported_as("list-until"), |row| row.until);
    list.respond(PageLayout::for_place(&ctx, &ancestors)).await
}

/// Lists what a running project still lacks.
pub(crate) async fn list_project_wants(ctx: &RequestContext, project: &Project) -> Result<Vec<ListItemLinkView>> {
    let Some(id) = project.takes_help().then_some(project.id) else { return Ok(Vec::new()) };
    let wants = ctx.read_transaction(move |tx| Ok(resource::list_by_project(tx, id)?)).await?;
    Ok(wants.iter().filter(|one| one.count_units_left(ctx.today) > 0).map(|one| build_item(one, "", ctx)).collect())
}
