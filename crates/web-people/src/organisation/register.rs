//! The register of organisations.

use app::{Locale, Result};
use askama::Template;
use axum::response::Response;
use civic::id::OrganisationId;
use civic::people::organisation::{Organisation, OrganisationKind, OrganisationState};
use civic::people::place::{Place, find_village, list_place_ids};
use civic::people::standing::{Action, Visibility};
use civic::token::StrEnum;
use store::people::organisation::{self, ListedOrganisation};
use web::parts::place::{build_list_address, read_at_requested_place};
use web::pattern::{Cell, Column, Head, Link, List, ListQuery, ListWords, TagKind, Views, move_to_place};
use web::{FormState, ListItemLinkView, PageLayout, RequestContext};

const WORDS: ListWords = ListWords { search_hint: "finder-by-title", empty: "organisations-none" };
const VIEWS: [Option<OrganisationState>; 6] = [
    None,
    Some(OrganisationState::Preparing),
    Some(OrganisationState::Established),
    Some(OrganisationState::Running),
    Some(OrganisationState::Dormant),
    Some(OrganisationState::Dissolved),
];
const NEAREST_ORGANISATIONS_MAX: u32 = 30;

pub(super) fn build_organisation_list_item(line: &ListedOrganisation, w: &Locale) -> ListItemLinkView {
    let one = &line.organisation;
    ListItemLinkView {
        href: format!("/organisations/{}", one.id),
        name: one.name.clone(),
        text: w.join_list(&[line.place_name.as_str(), &w.enum_label(one.kind), &w.enum_label(one.state)]),
    }
}

/// Under a hamlet's list: the organisations of its village, which are the nearest ones to contact.
#[derive(Template)]
#[template(path = "people/organisation/nearest.html")]
struct NearestOrganisations {
    heading: String,
    items: Vec<ListItemLinkView>,
}

/// Parses the pagination cursor: place code, name and id of the last row.
fn parse_cursor(text: &str) -> Option<(String, String, OrganisationId)> {
    let (code, rest) = text.split_once('~')?;
    let (name, id) = rest.rsplit_once('~')?;
    Some((code.to_owned(), name.to_owned(), OrganisationId::parse(id)?))
}

fn build_head(ctx: &RequestContext, ancestors: &[Place], place_name: &str) -> Head {
    let w = ctx.locale();
    let link_to = |path: &str, key: &str| Link::new(build_list_address(path, ancestors).href(), w.t(key));
    let new = link_to("/organisations/new", "organisation-new");
    let may_keep =
        ctx.is_allowed(Action::KeepOrganisation, &list_place_ids(ancestors)) && ctx.is_link_target_active(&new.href);

    let mut head =
        Head { action: may_keep.then_some(new), ..Head::new(w.t1("organisations-title-of", "place", place_name)) };
    head.add_more(
        [
            link_to("/bases", "bases-title"),
            link_to("/coverage", "coverage-title"),
            Link::new("/programmes", w.t("programmes-title")),
        ],
        &w,
    );
    head
}

fn build_nearest_item(organisation: &Organisation, w: &Locale) -> ListItemLinkView {
    let contact = organisation.contact.as_deref().unwrap_or_default();
    ListItemLinkView {
        href: format!("/organisations/{}", organisation.id),
        name: organisation.name.clone(),
        text: w.join_list(&[&w.enum_label(organisation.kind), &w.enum_label(organisation.state), contact]),
    }
}

pub(super) async fn list_organisations(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let kind = OrganisationKind::parse(asked.value("kind"));
    let state = OrganisationState::parse(asked.value("state"));
    let after = parse_cursor(asked.value("after"));
    let query = ListQuery::parse(&asked);
    let (ancestors, (found, nearest)) = read_at_requested_place(&ctx, &asked, move |tx, own, ancestors| {
        let after = after.as_ref().map(|(code, name, id)| (code.as_str(), name.as_str(), *id));
        let searched = |row: &ListedOrganisation| row.organisation.name.clone();
        let found =
            query.load(tx, Views { all: &VIEWS, open: state }, after, &searched, |tx, state, after, rows_max| {
                organisation::list(tx, own.id, kind, state, after, rows_max)
            })?;

        let village = find_village(ancestors).filter(|village| village.id != own.id);
        let nearest =
            village.map(|village| organisation::list_by_place(tx, village.id, None, NEAREST_ORGANISATIONS_MAX));
        Ok((found, nearest.transpose()?.unwrap_or_default()))
    })
    .await?;

    let w = ctx.locale();
    let layout = PageLayout::for_place(&ctx, &ancestors);
    let here = build_list_address("/organisations", &ancestors).with_token("kind", kind).with_token("state", state);
    let mut list = List::new(&ctx, build_head(&ctx, &ancestors, &layout.place), &here, WORDS, found);
    list.set_token_views("state", &VIEWS);
    list.set_cursor(|here, last| {
        here.with("after", format!("{}~{}~{}", last.place_code, last.organisation.name, last.organisation.id))
    });
    list.page.file_name = Some("organisations".to_owned());
    list.page.add_places(&ancestors, move_to_place).await?;
    list.page.add_filter("kind", "column-kind", w.enum_select_options(OrganisationKind::ALL));

    let items = nearest.iter().map(|organisation| build_nearest_item(organisation, &w)).collect();
    list.page.html_below = NearestOrganisations { heading: w.t("organisations-nearest"), items }.render()?;

    list.add_column(Column::title("column-title").exported_as("list-name"), |row| {
        Cell::new(&row.organisation.name).linked(format!("/organisations/{}", row.organisation.id))
    });
    list.add_column(Column::fact("column-kind").exported_as("list-kind"), |row| w.enum_label(row.organisation.kind));
    list.add_column(Column::state("column-state").exported_as("list-state"), |row| {
        let state = row.organisation.state;
        Cell::new(w.enum_label(state)).tagged(match state {
            OrganisationState::Established | OrganisationState::Running => TagKind::Ended,
            OrganisationState::Preparing => TagKind::Open,
            OrganisationState::Dormant | OrganisationState::Dissolved => TagKind::Idle,
        })
    });
    list.add_column(Column::fact("column-place").exported_as("list-place"), |row| row.place_name.clone());
    list.respond(layout).await
}
