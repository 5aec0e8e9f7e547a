//! The list of practice bases, and the detail page with a base's services, the needs it serves and its meetings.

use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{BaseId, OrganisationId};
use civic::people::place::{format_full_place_name, list_place_ids};
use civic::people::practice_base::PracticeBase;
use civic::people::standing::{Action, Visibility};
use store::Tx;
use store::people::practice_base;
use web::parts::evidence_link::{self, EvidenceLinkView};
use web::parts::place::{EntityWithPlace, build_list_address, read_at_requested_place};
use web::pattern::{Cell, Column, Head, Link, List, ListQuery, ListWords, Views, move_to_place};
use web::pattern::{Record, TagKind};
use web::{FormState, Page, PageLayout, RequestContext};

pub(super) async fn list_bases(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let after =
        asked.value("after").rsplit_once('~').and_then(|(name, id)| Some((name.to_owned(), BaseId::parse(id)?)));
    let query = ListQuery::parse(&asked);
    let (ancestors, found) = read_at_requested_place(&ctx, &asked, move |tx, own, _| {
        let after = after.as_ref().map(|(name, id)| (name.as_str(), *id));
        query.load(
            tx,
            Views::NONE,
            after,
            &|row: &practice_base::ListedPracticeBase| row.base.name.clone(),
            |tx, (), after, rows_max| practice_base::list_within(tx, own.id, after, rows_max),
        )
    })
    .await?;

    let w = ctx.locale();
    let new = Link::new(build_list_address("/bases/new", &ancestors).href(), w.t("base-new"));
    let may_keep =
        ctx.is_allowed(Action::KeepOrganisation, &list_place_ids(&ancestors)) && ctx.is_link_target_active(&new.href);
    let head = Head { action: may_keep.then_some(new), ..Head::new(w.t("bases-title")) };

    let words = ListWords { search_hint: "finder-by-title", empty: "bases-none" };
    let mut list = List::new(&ctx, head, &build_list_address("/bases", &ancestors), words, found);
    list.set_cursor(|here, last| here.with("after", format!("{}~{}", last.base.name, last.base.id)));
    list.page.file_name = Some("bases".to_owned());
    list.page.add_places(&ancestors, move_to_place).await?;

    list.add_column(Column::title("column-title").exported_as("list-name"), |row| {
        Cell::new(&row.base.name).linked(format!("/bases/{}", row.base.id))
    });
    list.add_column(Column::fact("column-kind").exported_as("list-theme"), |row| w.enum_label(row.base.theme));
    list.add_column(Column::state("column-state").exported_as("list-state"), |row| w.enum_label(row.base.state));
    list.add_column(Column::fact("column-place").exported_as("list-place"), |row| row.place_name.clone());
    list.add_column(Column::detail("column-since").exported_as("list-since"), |row| row.base.since);
    list.respond(PageLayout::for_place(&ctx, &ancestors)).await
}

pub(super) type PracticeBaseWithPlace = EntityWithPlace<PracticeBase>;

/// Parses the id from the URL. An invalid id gives 404.
pub(super) fn parse_base_id(text: &str) -> Result<BaseId> {
    BaseId::parse(text).ok_or(Error::NotFound)
}

pub(super) fn load_base(tx: &mut Tx<'_>, id: BaseId) -> Result<PracticeBaseWithPlace> {
    let one = tx.get(id)?;
    let place = one.place;
    EntityWithPlace::load(tx, one, place)
}

#[derive(Template)]
#[template(path = "people/practice_base/base.html")]
struct PracticeBasePage {
    record: Record,
    layout: PageLayout,
    services: String,
    results: Option<String>,
    served: Vec<EvidenceLinkView>,
    met: Vec<EvidenceLinkView>,
}

pub(super) async fn show_base(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = parse_base_id(&id)?;
    let (w, today) = (ctx.locale(), ctx.today);
    let words = w.clone();
    let (loaded, host, partners, links) = ctx
        .read_transaction(move |tx| {
            let loaded = load_base(tx, id)?;
            let named = |tx: &mut Tx<'_>, id: OrganisationId| {
                tx.get(id).map(|one| Link::new(format!("/organisations/{}", one.id), one.name))
            };
            let host = named(tx, loaded.noun.host)?;
            let mut partners = Vec::new();
            for partner in &loaded.noun.partners {
                partners.push(named(tx, *partner)?);
            }
            let links = evidence_link::load_link_views(tx, &loaded.noun.links, &words, today)?;
            Ok((loaded, host, partners, links))
        })
        .await?;
    let path = loaded.place_path();
    ctx.authorise(&path, Visibility::Public)?;
    let one = &loaded.noun;
    let (met, served): (Vec<_>, Vec<_>) = links.into_iter().partition(|link| link.met);
    let at = loaded.ancestors.first().map(|p| p.code.to_string()).unwrap_or_default();
    let may_keep = ctx.is_allowed(Action::KeepOrganisation, &path) || ctx.is_acting_for_organisation(one.host);

    let mut record = Record::new(&one.name, &w);
    record.set_state(w.enum_label(one.state), TagKind::Ended);
    record.head.crumbs = vec![Link::new(format!("/bases?at={at}"), w.t("bases-title"))];
    record.head.facts = vec![w.t("base-is"), w.enum_label(one.theme)];
    record.add_fact("base-host", host.text.clone());
    record.add_fact("base-partners", w.join_names(&partners.iter().map(|partner| &partner.text).collect::<Vec<_>>()));
    record.add_fact("column-place", format_full_place_name(&loaded.ancestors));
    record.add_fact("column-since", w.format_day(&one.since, &today));
    record.offer_step(may_keep, format!("/bases/{id}/keep"), "base-keep");
    record.related = std::iter::once(host).chain(partners).collect();

    let page = PracticeBasePage {
        record,
        services: one.services.clone(),
        results: one.results.clone(),
        served,
        met,
        layout: loaded.page_layout(&ctx),
    };
    Page(page).render_ok()
}
