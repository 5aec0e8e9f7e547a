//! An organisation's page, with its branches, what it did and its results, and the lists behind them.

use super::activity_list;
use super::own_affairs::{AffairSection, load_own_affairs};
use super::pages::{OrganisationWithPlace, load_organisation, parse_organisation_id};
use crate::responsibility::list_organisation_responsibilities;
use app::{Error, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::id::ResponsibilityId;
use civic::people::deed::{Deed, DeedKind};
use civic::people::place::format_full_place_name;
use civic::people::standing::{Action, Visibility};
use civic::time::Day;
use civic::token::StrEnum;
use store::people::deed;
use web::parts::deed::{
    build_deed_figure, build_figure, build_leaflets, build_results_page, build_results_part, choose_shown_results,
    link_whole_list, list_ended_matters, load_result_cards,
};
use web::parts::matrix_permissions::find_activity_keeper;
use web::pattern::{Board, BoardPage, Figure, Fold, Head, Leaflet, Leaflets, Link, Part, PartWidth, WholeList};
use web::{ExportFormat, FormState, Page, RequestContext};

const ROWS_SHOWN: usize = 5;
const DEEDS_LIST: &str = "deeds";
const RESPONSIBILITIES_LIST: &str = "answers";
pub(super) const BRANCHES_LIST: &str = "branches";

pub(super) async fn show_organisation(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let id = parse_organisation_id(&id)?;
    let loaded = ctx.read_transaction(move |tx| load_organisation(tx, id)).await?;
    ctx.authorise(&loaded.place_path(), Visibility::Public)?;

    // The fields `as`, `after` and `before` are older than `list`, and each belongs to one list.
    if asked.has_value("list", activity_list::LIST)
        || !asked.value("after").is_empty()
        || ExportFormat::from_query(&asked).is_some()
    {
        return activity_list::show_activities(&ctx, &loaded, &asked).await;
    }
    if asked.has_value("list", RESPONSIBILITIES_LIST) || !asked.value("before").is_empty() {
        return show_responsibilities(&ctx, &loaded, &asked).await;
    }

    let today = ctx.today;
    let earliest = Day::new(1949, 1, 1).unwrap_or(today);
    let deeds = ctx.read_transaction(move |tx| Ok(deed::list(tx, id.uuid(), earliest, today)?)).await?;

    match asked.value("list") {
        "" => show_board(&ctx, &loaded, &deeds).await,
        _ => show_list(&ctx, &loaded, &deeds, &asked).await,
    }
}

fn link_board(loaded: &OrganisationWithPlace) -> Link {
    Link::new(format!("/organisations/{}", loaded.noun.id), &loaded.noun.name)
}

async fn show_responsibilities(
    ctx: &RequestContext,
    loaded: &OrganisationWithPlace,
    asked: &FormState,
) -> Result<Response> {
    let (items, next) =
        list_organisation_responsibilities(ctx, loaded.noun.id, ResponsibilityId::parse(asked.value("before"))).await?;
    let body = Leaflets { rows: items.into_iter().map(Leaflet::from).collect() };

    let list = WholeList::new(link_board(loaded), RESPONSIBILITIES_LIST, ctx.locale().t("office-answers-for"), asked);
    Page(list.into_cursor_page(loaded.page_layout(ctx), &body, next)?).render_ok()
}

async fn show_list(
    ctx: &RequestContext,
    loaded: &OrganisationWithPlace,
    deeds: &[Deed],
    asked: &FormState,
) -> Result<Response> {
    let w = ctx.locale();
    let name = asked.value("list");
    let list = |title| WholeList::new(link_board(loaded), name, title, asked);

    let page = match DeedKind::parse(name) {
        Some(kind @ (DeedKind::Result | DeedKind::Failure)) => {
            build_results_page(ctx, loaded.page_layout(ctx), list(w.enum_label(kind)), &list_ended_matters(deeds, kind))
                .await?
        }
        Some(kind) => list(w.enum_label(kind))
            .into_leaflets_page(loaded.page_layout(ctx), build_leaflets(deeds, Some(kind), &w, ctx.today))?,
        None if name == DEEDS_LIST => list(w.t("organisation-deeds"))
            .into_leaflets_page(loaded.page_layout(ctx), build_leaflets(deeds, None, &w, ctx.today))?,
        None => {
            let section = load_own_affairs(ctx, &loaded.noun)
                .await?
                .into_iter()
                .find(|section| section.list == name)
                .ok_or(Error::NotFound)?;
            list(w.t(section.title_key)).into_leaflets_page(loaded.page_layout(ctx), section.rows)?
        }
    };
    Page(page).render_ok()
}

async fn load_head(ctx: &RequestContext, loaded: &OrganisationWithPlace) -> Result<Head> {
    let own = &loaded.noun;
    let id = own.id;
    let parent = own.parent;
    let parent = ctx.read_transaction(move |tx| Ok(parent.map(|id| tx.get(id)).transpose()?)).await?;

    let w = ctx.locale();
    let register = Link::new(format!("/organisations?at={}", loaded.place_code()), w.t("organisations-title"));
    let place = Some(format_full_place_name(&loaded.ancestors))
        .filter(|name| !name.is_empty())
        .unwrap_or_else(|| ctx.county.name.clone());
    let labelled = |key: &str, text: &Option<String>| {
        text.as_ref().map(|text| w.t2("survey-labelled", "label", w.t(key), "text", text))
    };
    let facts = [
        Some(w.enum_label(own.kind)),
        own.branch.then(|| w.t("organisation-branch")),
        Some(place),
        Some(w.t2("organisation-since", "state", w.enum_label(own.state), "day", w.format_day(&own.since, &ctx.today))),
        labelled("organisation-contact", &own.contact),
        own.document.clone(),
    ];

    let keeps = ctx.is_allowed(Action::KeepOrganisation, own.list_keeping_places(&loaded.place_path()));
    let reports = keeps || find_activity_keeper(ctx, own).is_some();
    let links = [
        (reports && own.can_hold_activities(), format!("/organisations/{id}/activity"), "activity-new"),
        (true, activity_list::format_href(id), "organisation-activities"),
        (keeps, format!("/organisations/{id}/keep"), "organisation-keep"),
        (keeps, format!("/organisations/{id}/terms"), "terms-title"),
    ];
    let offered = links.into_iter().filter(|(is_allowed, href, _)| *is_allowed && ctx.is_link_target_active(href));

    Ok(Head {
        crumbs: [register]
            .into_iter()
            .chain(parent.map(|parent| Link::new(format!("/organisations/{}", parent.id), parent.name)))
            .collect(),
        facts: facts.into_iter().flatten().collect(),
        folds: vec![Fold {
            label: w.t("board-more"),
            links: offered.map(|(_, href, key)| Link::new(href, w.t(key))).collect(),
        }],
        ..Head::new(&own.name)
    })
}

/// Offices and committees get no figures, so that nobody compares them (AF7).
fn build_figures(
    ctx: &RequestContext,
    loaded: &OrganisationWithPlace,
    deeds: &[Deed],
    sections: &[AffairSection],
) -> Vec<Figure> {
    if !loaded.noun.kind.is_association() {
        return Vec::new();
    }

    let w = ctx.locale();
    let here = link_board(loaded).href;
    let first = match sections.iter().find(|section| section.list == BRANCHES_LIST && !section.rows.is_empty()) {
        Some(branches) => build_figure(
            &here,
            BRANCHES_LIST,
            w.t(branches.title_key),
            branches.rows.len(),
            w.t("board-unit-organisations"),
        ),
        None => build_deed_figure(&here, deeds, DeedKind::Activity, &w),
    };

    let others =
        [DeedKind::Talk, DeedKind::Match, DeedKind::Result].map(|kind| build_deed_figure(&here, deeds, kind, &w));
    [first].into_iter().chain(others).collect()
}

async fn show_board(ctx: &RequestContext, loaded: &OrganisationWithPlace, deeds: &[Deed]) -> Result<Response> {
    let w = ctx.locale();
    let here = link_board(loaded).href;
    let mut sections = load_own_affairs(ctx, &loaded.noun).await?;
    let figures = build_figures(ctx, loaded, deeds, &sections);
    sections.insert(
        0,
        AffairSection {
            list: DEEDS_LIST,
            title_key: "organisation-deeds",
            rows: build_leaflets(deeds, None, &w, ctx.today),
        },
    );

    let mut parts = Vec::new();
    for AffairSection { list, title_key, mut rows } in sections.into_iter().filter(|section| !section.rows.is_empty()) {
        let count = rows.len();
        rows.truncate(ROWS_SHOWN);

        let part = Part::new(list, w.t(title_key), &Leaflets { rows })?.with_width(PartWidth::Half);
        parts.push(if count > ROWS_SHOWN { link_whole_list(part, &here, list, count, &w) } else { part });
    }

    let (responsibilities, _) = list_organisation_responsibilities(ctx, loaded.noun.id, None).await?;
    if !responsibilities.is_empty() {
        let all = (responsibilities.len() > ROWS_SHOWN)
            .then(|| Link::new(WholeList::format_href(&here, RESPONSIBILITIES_LIST), w.t("board-all")));
        let body = Leaflets { rows: responsibilities.into_iter().take(ROWS_SHOWN).map(Leaflet::from).collect() };
        let part = Part::new(RESPONSIBILITIES_LIST, w.t("office-answers-for"), &body)?.with_width(PartWidth::Half);
        parts.push(all.into_iter().fold(part, Part::with_link));
    }

    let done = list_ended_matters(deeds, DeedKind::Result);
    let failed = list_ended_matters(deeds, DeedKind::Failure);
    let cards = load_result_cards(ctx, choose_shown_results(&done, &failed)).await?;
    parts.extend(build_results_part(&here, cards, done.len(), failed.len(), &w)?);

    let board = Board { head: load_head(ctx, loaded).await?, figures, jump_label: w.t("board-jump-label"), parts };
    Page(BoardPage { layout: loaded.page_layout(ctx).with_office_style(), board }).render_ok()
}
