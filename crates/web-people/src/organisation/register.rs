//! The register of organisations: counts by kind and child place, followed by the list.

use app::list_limits::truncate_to_page;
use app::{Locale, Result};
use askama::Template;
use axum::response::Response;
use civic::id::{OrganisationId, PlaceId};
use civic::people::organisation::{OrganisationKind, OrganisationState};
use civic::people::place::find_village;
use civic::people::standing::{Action, Visibility};
use civic::token::StrEnum;
use store::people::organisation::{self, ListedOrganisation};
use store::people::place;
use web::parts::place::read_at_requested_place;
use web::{ExportFormat, FormState, ListItemLinkView, Page, PageLayout, RequestContext, export_list, query_row_limit};

/// Number of organisations per page.
const ORGANISATIONS_PER_PAGE: u32 = 30;
/// Maximum number of child places counted.
const CHILD_PLACES_MAX: u32 = 200;

pub(super) fn build_organisation_list_item(line: &ListedOrganisation, w: &Locale) -> ListItemLinkView {
    let one = &line.organisation;
    ListItemLinkView {
        href: format!("/organisations/{}", one.id),
        name: one.name.clone(),
        text: w.join_list(&[line.place_name.as_str(), &w.enum_label(one.kind), &w.enum_label(one.state)]),
    }
}

/// A filter link of the register, with its count.
struct FilterLinkView {
    href: String,
    name: String,
    n: i64,
    here: bool,
}

#[derive(Template)]
#[template(path = "people/organisation/register.html")]
struct OrganisationListPage {
    layout: PageLayout,
    total: i64,
    branches: i64,
    kinds: Vec<FilterLinkView>,
    places: Vec<FilterLinkView>,
    at: String,
    kind: String,
    state: String,
    states: Vec<(String, String)>,
    here: String,
    lines: Vec<ListItemLinkView>,
    /// On a hamlet's page: the organisations of its village, which are the nearest ones to contact.
    nearest: Vec<ListItemLinkView>,
    first: Option<String>,
    next: Option<String>,
    new: Option<String>,
    coverage: String,
}

/// Parses the pagination cursor: place code, name and id of the last row.
fn parse_cursor(text: &str) -> Option<(String, String, OrganisationId)> {
    let (code, rest) = text.split_once('~')?;
    let (name, id) = rest.rsplit_once('~')?;
    Some((code.to_owned(), name.to_owned(), OrganisationId::parse(id)?))
}

pub(super) async fn list_organisations(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let kind = OrganisationKind::parse(asked.value("kind"));
    let state = OrganisationState::parse(asked.value("state"));
    let after = parse_cursor(asked.value("after"));
    let (today, going_on) = (ctx.today, after.is_some());
    let file = ExportFormat::from_query(&asked);
    let (ancestors, (tally, below, mut lines, nearest)) =
        read_at_requested_place(&ctx, &asked, move |tx, own, ancestors| {
            let tally = organisation::count_by_kind(tx, own.id, own.kind.level())?;
            let below = place::list_children(tx, own.id, today, "", CHILD_PLACES_MAX)?;
            let after = after.as_ref().map(|(code, name, id)| (code.as_str(), name.as_str(), *id));
            let lines =
                organisation::list(tx, own.id, kind, state, after, query_row_limit(file, ORGANISATIONS_PER_PAGE))?;
            let village = find_village(ancestors).filter(|village| village.id != own.id);
            let nearest = match village {
                Some(village) => organisation::list_by_place(tx, village.id, None, ORGANISATIONS_PER_PAGE)?,
                None => Vec::new(),
            };
            Ok((tally, below, lines, nearest))
        })
        .await?;
    let w = ctx.locale();
    if let Some(file) = file {
        let head = ["list-name", "list-kind", "list-state", "list-place"];
        let rows = lines.into_iter().map(|line| {
            let (kind, state) = (w.enum_label(line.organisation.kind), w.enum_label(line.organisation.state));
            [line.organisation.name, kind, state, line.place_name]
        });
        return export_list(&w, file, "organisations", head, rows).await;
    }
    let at = ancestors.first().map(|p| p.code.to_string()).unwrap_or_default();
    let path: Vec<PlaceId> = ancestors.iter().map(|p| p.id).collect();
    let more = truncate_to_page(&mut lines, ORGANISATIONS_PER_PAGE);
    let (kind_word, state_word) =
        (kind.map(StrEnum::as_str).unwrap_or_default(), state.map(StrEnum::as_str).unwrap_or_default());
    let here = format!("/organisations?at={at}&kind={kind_word}&state={state_word}");
    let of_kind = |kind: OrganisationKind| tally.iter().filter(|t| t.kind == kind).map(|t| t.n).sum::<i64>();
    let page = OrganisationListPage {
        here: here.clone(),
        total: tally.iter().map(|t| t.n).sum(),
        branches: tally.iter().filter(|t| t.branch).map(|t| t.n).sum(),
        kinds: OrganisationKind::ALL
            .iter()
            .map(|k| (*k, of_kind(*k)))
            .filter(|(_, n)| *n > 0)
            .map(|(k, n)| FilterLinkView {
                href: format!("/organisations?at={at}&kind={}", k.as_str()),
                name: w.enum_label(k),
                n,
                here: Some(k) == kind,
            })
            .collect(),
        places: below
            .iter()
            .map(|place| FilterLinkView {
                href: format!("/organisations?at={}&kind={kind_word}&state={state_word}", place.code),
                name: place.name.clone(),
                n: tally.iter().filter(|t| t.place == Some(place.id)).map(|t| t.n).sum(),
                here: false,
            })
            .collect(),
        states: std::iter::once((String::new(), w.t("organisations-state-all")))
            .chain(OrganisationState::ALL.iter().map(|s| (s.as_str().to_owned(), w.enum_label(*s))))
            .collect(),
        kind: kind_word.to_owned(),
        state: state_word.to_owned(),
        first: going_on.then(|| here.clone()),
        next: lines.last().filter(|_| more).map(|last| {
            let one = &last.organisation;
            let mark = format!("{}~{}~{}", last.place_code, one.name, one.id);
            let mark: String = form_urlencoded::byte_serialize(mark.as_bytes()).collect();
            format!("{here}&after={mark}")
        }),
        nearest: nearest
            .iter()
            .map(|one| ListItemLinkView {
                href: format!("/organisations/{}", one.id),
                name: one.name.clone(),
                text: w.join_list(&[
                    &w.enum_label(one.kind),
                    &w.enum_label(one.state),
                    one.contact.as_deref().unwrap_or_default(),
                ]),
            })
            .collect(),
        lines: lines.iter().map(|line| build_organisation_list_item(line, &w)).collect(),
        new: ctx
            .is_allowed(Action::KeepOrganisation, &path)
            .then(|| format!("/organisations/new?at={at}"))
            .filter(|href| ctx.is_link_target_active(href)),
        coverage: format!("/coverage?at={at}"),
        at,
        layout: PageLayout::for_place(&ctx, &ancestors),
    };
    Page(page).render_ok()
}
