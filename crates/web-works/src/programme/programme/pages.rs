//! The list of programmes, and the loading of one.

use app::list_limits::truncate_to_page;
use app::{Error, Locale, Result, cells};
use askama::Template;
use axum::response::Response;
use civic::id::{PlaceId, ProgrammeId};
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::programme::programme::{Programme, ProgrammeState};
use civic::time::Day;
use store::Tx;
use store::programme::programme;
use web::parts::matrix_permissions::authorise_by_responsibility_role;
use web::parts::place::EntityWithPlace;
use web::{
    ExportFormat, FormState, ListItemLinkView, Page, PageLayout, RequestContext, export_list, query_row_limit,
    redirect_see_other,
};

const PROGRAMMES_PER_PAGE: u32 = 20;
/// Maximum number of open programmes listed. A county has only a few.
const OPEN_PROGRAMMES_MAX: u32 = 100;

fn build_item_view(line: &programme::ListedProgramme, w: &Locale, today: Day) -> ListItemLinkView {
    let one = &line.programme;
    ListItemLinkView {
        href: format!("/programmes/{}", one.id),
        name: one.name.clone(),
        text: w.join_list(&[&line.place_name, &format_period(one, w, today)]),
    }
}

pub(super) fn format_period(one: &Programme, w: &Locale, today: Day) -> String {
    w.t2(
        "programme-span",
        "from",
        w.format_day(&one.from, &today),
        "until",
        w.format_last_day(&one.from, &one.until, &today),
    )
}

#[derive(Template)]
#[template(path = "programme/programme/list.html")]
struct ProgrammeListPage {
    layout: PageLayout,
    open: Vec<ListItemLinkView>,
    closed: Vec<ListItemLinkView>,
    first: Option<String>,
    next: Option<String>,
    new: Option<String>,
}

pub(super) async fn list_programmes(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let after =
        asked.value("after").split_once('.').and_then(|(day, id)| Some((Day::parse(day)?, ProgrammeId::parse(id)?)));
    let (going_on, file) = (after.is_some(), ExportFormat::from_query(&asked));
    let (open, mut closed) = ctx
        .read_transaction(move |tx| {
            let open = match after {
                None => programme::list(tx, ProgrammeState::Open, None, query_row_limit(file, OPEN_PROGRAMMES_MAX))?,
                Some(_) => Vec::new(),
            };
            let closed =
                programme::list(tx, ProgrammeState::Closed, after, query_row_limit(file, PROGRAMMES_PER_PAGE))?;
            Ok((open, closed))
        })
        .await?;
    let (w, today) = (ctx.locale(), ctx.today);
    if let Some(file) = file {
        let head = ["list-name", "list-place", "list-from", "list-until", "list-state"];
        let rows = open.into_iter().chain(closed).map(|line| {
            let one = line.programme;
            cells![one.name, line.place_name, one.from, one.until, w.enum_label(one.state)]
        });
        return export_list(&w, file, "programmes", head, rows).await;
    }

    // Only the menu skips a list of one. The released address keeps its answer.
    let is_from_menu = asked.has_value("skip", "1");
    if let ([only], [], true) | ([], [only], true) = (open.as_slice(), closed.as_slice(), is_from_menu) {
        return Ok(redirect_see_other(&format!("/programmes/{}", only.programme.id)));
    }

    let more = truncate_to_page(&mut closed, PROGRAMMES_PER_PAGE);
    let anywhere: Vec<PlaceId> = ctx.principal().standings.iter().map(|s| s.place).collect();
    let page = ProgrammeListPage {
        first: going_on.then(|| "/programmes".to_owned()),
        next: closed
            .last()
            .filter(|_| more)
            .map(|last| format!("/programmes?after={}.{}", last.programme.from, last.programme.id)),
        open: open.iter().map(|line| build_item_view(line, &w, today)).collect(),
        closed: closed.iter().map(|line| build_item_view(line, &w, today)).collect(),
        new: ctx
            .is_allowed(Action::KeepProgramme, &anywhere)
            .then(|| "/programmes/new".to_owned())
            .filter(|href| ctx.is_link_target_active(href)),
        layout: PageLayout::new(&ctx),
    };
    Page(page).render_ok()
}

pub(super) type ProgrammeWithPlace = EntityWithPlace<Programme>;

/// Parses the id from the URL. An invalid id gives 404.
pub(super) fn parse_programme_id(text: &str) -> Result<ProgrammeId> {
    ProgrammeId::parse(text).ok_or(Error::NotFound)
}

pub(super) fn load_programme(tx: &mut Tx<'_>, id: ProgrammeId) -> Result<ProgrammeWithPlace> {
    let one = tx.get(id)?;
    let place = one.place;
    EntityWithPlace::load(tx, one, place)
}

/// Admits the leading group too, on the routes of its work plan.
pub(super) async fn load_authorised_programme(
    ctx: &RequestContext,
    id: &str,
) -> Result<(ProgrammeWithPlace, Option<StaffRole>)> {
    let id = parse_programme_id(id)?;
    let loaded = ctx.read_transaction(move |tx| load_programme(tx, id)).await?;
    let role = authorise_by_responsibility_role(ctx, id.uuid(), &loaded.place_path(), Visibility::Public).await?;
    Ok((loaded, role))
}
