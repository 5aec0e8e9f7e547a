//! The list of practice bases, and the detail page with a base's services, the needs it serves and its meetings.

use app::list_limits::truncate_to_page;
use app::{Error, Result, cells};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{BaseId, OrganisationId, PlaceId};
use civic::people::place::format_full_place_name;
use civic::people::practice_base::PracticeBase;
use civic::people::standing::{Action, Visibility};
use store::Tx;
use store::people::practice_base;
use web::parts::evidence_link::{self, EvidenceLinkView};
use web::parts::place::{EntityWithPlace, read_at_requested_place};
use web::{ExportFormat, FormState, ListItemLinkView, Page, PageLayout, RequestContext, export_list, query_row_limit};

/// Number of practice bases per page.
const BASES_PER_PAGE: u32 = 30;

#[derive(Template)]
#[template(path = "people/practice_base/list.html")]
struct BaseListPage {
    layout: PageLayout,
    here: String,
    lines: Vec<ListItemLinkView>,
    first: Option<String>,
    next: Option<String>,
    new: Option<String>,
}

pub(super) async fn list_bases(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let after =
        asked.value("after").rsplit_once('~').and_then(|(name, id)| Some((name.to_owned(), BaseId::parse(id)?)));
    let (going_on, file) = (after.is_some(), ExportFormat::from_query(&asked));
    let (ancestors, mut lines) = read_at_requested_place(&ctx, &asked, move |tx, own, _| {
        let after = after.as_ref().map(|(name, id)| (name.as_str(), *id));
        Ok(practice_base::list_within(tx, own.id, after, query_row_limit(file, BASES_PER_PAGE))?)
    })
    .await?;
    let w = ctx.locale();
    if let Some(file) = file {
        let head = ["list-name", "list-theme", "list-state", "list-place", "list-since"];
        let rows = lines.into_iter().map(|line| {
            let one = line.base;
            cells![one.name, w.enum_label(one.theme), w.enum_label(one.state), line.place_name, one.since]
        });
        return export_list(&w, file, "bases", head, rows).await;
    }
    let at = ancestors.first().map(|p| p.code.to_string()).unwrap_or_default();
    let path: Vec<PlaceId> = ancestors.iter().map(|p| p.id).collect();
    let more = truncate_to_page(&mut lines, BASES_PER_PAGE);
    let here = format!("/bases?at={at}");
    let page = BaseListPage {
        first: going_on.then(|| here.clone()),
        next: lines.last().filter(|_| more).map(|last| {
            let mark = format!("{}~{}", last.base.name, last.base.id);
            let mark: String = form_urlencoded::byte_serialize(mark.as_bytes()).collect();
            format!("{here}&after={mark}")
        }),
        lines: lines
            .iter()
            .map(|line| ListItemLinkView {
                href: format!("/bases/{}", line.base.id),
                name: line.base.name.clone(),
                text: w.join_list(&[&line.place_name, &w.enum_label(line.base.theme), &w.enum_label(line.base.state)]),
            })
            .collect(),
        new: ctx
            .is_allowed(Action::KeepOrganisation, &path)
            .then(|| format!("/bases/new?at={at}"))
            .filter(|href| ctx.is_link_target_active(href)),
        here,
        layout: PageLayout::for_place(&ctx, &ancestors),
    };
    Page(page).render_ok()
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
    layout: PageLayout,
    name: String,
    meta: String,
    stands: String,
    place: String,
    host: (String, String),
    partners: Vec<(String, String)>,
    services: String,
    results: Option<String>,
    served: Vec<EvidenceLinkView>,
    met: Vec<EvidenceLinkView>,
    all: String,
    keep: Option<String>,
}

pub(super) async fn show_base(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = parse_base_id(&id)?;
    let (w, today) = (ctx.locale(), ctx.today);
    let words = w.clone();
    let (loaded, host, partners, links) = ctx
        .read_transaction(move |tx| {
            let loaded = load_base(tx, id)?;
            let named = |tx: &mut Tx<'_>, id: OrganisationId| {
                tx.get(id).map(|one| (format!("/organisations/{}", one.id), one.name))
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
    let page = PracticeBasePage {
        name: one.name.clone(),
        meta: w.join_list(&[&w.t("base-is"), &w.enum_label(one.theme)]),
        stands: w.t2("organisation-since", "state", w.enum_label(one.state), "day", w.format_day(&one.since, &today)),
        place: format_full_place_name(&loaded.ancestors),
        host,
        partners,
        services: one.services.clone(),
        results: one.results.clone(),
        served,
        met,
        all: format!("/bases?at={at}"),
        keep: (ctx.is_allowed(Action::KeepOrganisation, &path) || ctx.is_acting_for_organisation(loaded.noun.host))
            .then(|| format!("/bases/{id}/keep")),
        layout: loaded.page_layout(&ctx),
    };
    Page(page).render_ok()
}
