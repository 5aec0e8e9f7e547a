//! The one form that names successor, day and document, below the list of what is open.

use crate::organisation::load_kept_organisation;
use app::people::hand_over as passing;
use app::{Error, Lang, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{OrganisationId, PlaceId};
use civic::people::hand_over::{
    HandOver, HandOverKind, HandOverPapers, HandOverProgress, HandOverRefusal, PAPER_CHARS_MAX, check_may_merge,
};
use civic::people::organisation::Organisation;
use civic::people::place::{Place, PlaceDependentCounts, PlaceLevel};
use civic::people::standing::{StaffRole, Visibility, can_manage_places};
use civic::record::AuditVerb;
use civic::time::Day;
use civic::token::StrEnum;
use store::people::second_party::find_office_above;
use store::people::{household, place, standing};
use store::{Tx, UnitOfWork};
use web::parts::place::EntityWithPlace;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

#[derive(Template)]
#[template(path = "people/hand_over/form.html")]
struct HandOverPage {
    layout: PageLayout,
    form: FormState,
    action: String,
    name: String,
    lines: Vec<String>,
    successors: Vec<(String, String)>,
    /// The keys of the sentences that say what will happen.
    effects: &'static [&'static str],
    needs_consent: bool,
    running: Vec<String>,
}

/// Ends an empty place without a successor.
const NOBODY: &str = "none";

fn parse_papers(form: &mut FormState, needs_consent: bool, w: &Locale) -> Option<HandOverPapers> {
    let day = form.parse_day("day", w);
    let document = form.parse_single_line_text("document", PAPER_CHARS_MAX, w);
    let consent = if needs_consent { Some(form.parse_single_line_text("consent", PAPER_CHARS_MAX, w)?) } else { None };

    Some(HandOverPapers { day: day?, document: document?, consent })
}

fn save(uow: &mut UnitOfWork<'_, '_>, one: &HandOver) -> Result<String> {
    uow.insert(one, AuditVerb::Create)?;
    Ok(super::format_href(one.id))
}

/// The place comes with the ancestors of its parent, whose office decides.
async fn load_place(ctx: &RequestContext, id: &str) -> Result<(EntityWithPlace<Place>, StaffRole)> {
    let id = PlaceId::parse(id).ok_or(Error::NotFound)?;
    let loaded = ctx
        .read_transaction(move |tx| {
            let one = tx.get(id)?;
            let parent = one.parent.ok_or(Error::NotFound)?;
            EntityWithPlace::load(tx, one, parent)
        })
        .await?;

    let role = ctx.authorise(&loaded.place_path(), Visibility::Draft)?;
    let role = role.filter(|role| can_manage_places(*role, loaded.noun.kind.level())).ok_or(Error::Forbidden)?;
    Ok((loaded, role))
}

fn count_dependants(tx: &mut Tx<'_>, id: PlaceId, today: Day) -> Result<PlaceDependentCounts> {
    let posts = standing::list_with_holders(tx, id, today, 100)?;

    Ok(PlaceDependentCounts {
        places: place::list_children(tx, id, today, "", 100)?.iter().map(|_| 1).sum(),
        households: household::count_by_place(tx, id, today)?,
        posts: posts.iter().map(|one| i64::from(one.standing.until.is_none_or(|until| today < until))).sum(),
    })
}

fn find_obstacle(tx: &mut Tx<'_>, id: PlaceId, role: StaffRole, today: Day) -> Result<Option<HandOverRefusal>> {
    let households = household::count_by_place(tx, id, today)?;
    Ok(check_may_merge(role, households, find_office_above(tx, id, today)?).err())
}

async fn build_place_page(
    ctx: &RequestContext,
    loaded: &EntityWithPlace<Place>,
    role: StaffRole,
    form: FormState,
) -> Result<Page<HandOverPage>> {
    let one = loaded.noun.clone();
    let parents = loaded.place_path();
    let w = ctx.locale();
    let today = ctx.today;

    let (lines, running, successors) = ctx
        .read_transaction(move |tx| {
            let mut successors = Vec::new();
            for parent in parents.iter().take(2) {
                for to in place::list_children_including_ended(tx, *parent)? {
                    let label = |kind: HandOverKind| {
                        w.t1(&format!("succession-to-{}", kind.as_str()), "place", to.name.as_str())
                    };
                    successors.extend(one.find_hand_over_kind(&to).map(|kind| (to.id.to_string(), label(kind))));
                }
            }

            if one.end(today, None, count_dependants(tx, one.id, today)?).is_ok() {
                successors.push((NOBODY.to_owned(), w.t("places-became-none")));
            }
            let is_listed = one.kind.level() != PlaceLevel::Township;
            let lines = if is_listed { passing::place::list_what_is_open(tx, &one, today, &w)? } else { Vec::new() };
            Ok((lines, passing::place::describe_running_votes(tx, &one, today, &w)?, successors))
        })
        .await?;

    let id = loaded.noun.id;
    let obstacle = ctx.read_transaction(move |tx| find_obstacle(tx, id, role, today)).await?;

    let needs_consent = loaded.noun.kind.level() == PlaceLevel::Village;
    let effects: &[_] = if needs_consent {
        &["succession-effect-village", "way-back-place"]
    } else {
        &["succession-effect-hamlet", "way-back-place"]
    };
    Ok(Page(HandOverPage {
        layout: loaded.page_layout(ctx).barring("hand-over", &obstacle),
        form,
        action: ctx.path.clone(),
        name: loaded.noun.name.clone(),
        lines,
        successors,
        effects,
        needs_consent,
        running,
    }))
}

pub(super) async fn show_for_place(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, role) = load_place(&ctx, &id).await?;
    build_place_page(&ctx, &loaded, role, FormState::empty(&ctx.app)).await?.render_ok()
}

fn end_empty_place(uow: &mut UnitOfWork<'_, '_>, one: &Place) -> Result<()> {
    let ended = one.end(uow.today, None, count_dependants(uow.tx, one.id, uow.today)?).refuse()?;
    Ok(uow.update(&ended, AuditVerb::End).map(drop)?)
}

pub(super) async fn submit_for_place(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_place(&ctx, &id).await?;

    let has_papers = !form.has_value("became", NOBODY);
    let papers = if has_papers {
        parse_papers(&mut form, loaded.noun.kind.level() == PlaceLevel::Village, &ctx.locale())
    } else {
        None
    };
    if !form.is_valid() {
        return build_place_page(&ctx, &loaded, role, form).await?.render_unprocessable();
    }

    let id = loaded.noun.id;
    let became = form.value("became").to_owned();
    let back = format!("/places?at={}&done=1", loaded.place_code());
    let zh = ctx.app.locale(Lang::Zh);

    let written = idempotent_write(&ctx, Some(role), &form, move |uow| {
        let one = uow.get(id)?;
        let Some(papers) = papers.clone() else { return end_empty_place(uow, &one).map(|()| back.clone()) };
        let to = uow.get(PlaceId::parse(&became).ok_or(HandOverRefusal::Successor).refuse()?)?;
        papers.check_day(one.valid_from, uow.today).refuse()?;
        find_obstacle(uow.tx, id, role, uow.today)?.map_or(Ok(()), Err).refuse()?;

        let list = passing::place::list_what_is_open(uow.tx, &one, uow.today, &zh)?.join("\n");
        let kind = passing::place::hand_over(uow, &one, &to)?;
        let done = HandOver {
            id: uow.new_id(),
            kind,
            place: id,
            giver: one.name,
            successor: to.name,
            papers,
            list,
            remark: None,
            progress: HandOverProgress::Done,
        };
        save(uow, &done)
    })
    .await;

    form.respond_or_redisplay_form(written, "became", &ctx, |form| build_place_page(&ctx, &loaded, role, form)).await
}

async fn build_organisation_page(
    ctx: &RequestContext,
    loaded: &EntityWithPlace<Organisation>,
    form: FormState,
) -> Result<Page<HandOverPage>> {
    let one = loaded.noun.clone();
    let w = ctx.locale();
    let today = ctx.today;

    let (lines, successors) = ctx
        .read_transaction(move |tx| {
            let successors =
                passing::organisation::list_successors(tx, &one)?.into_iter().map(|to| (to.id.to_string(), to.name));
            Ok((passing::organisation::list_what_is_open(tx, one.id, today, &w)?, successors.collect()))
        })
        .await?;

    Ok(Page(HandOverPage {
        layout: loaded.page_layout(ctx),
        form,
        action: ctx.path.clone(),
        name: loaded.noun.name.clone(),
        lines,
        successors,
        effects: &["succession-effect-organisation"],
        needs_consent: false,
        running: Vec::new(),
    }))
}

pub(super) async fn show_for_organisation(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_kept_organisation(&ctx, &id).await?;
    let parent = loaded.noun.parent.map(|id| id.to_string()).unwrap_or_default();

    build_organisation_page(&ctx, &loaded, FormState::empty(&ctx.app).with_value("became", parent)).await?.render_ok()
}

pub(super) async fn submit_for_organisation(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_kept_organisation(&ctx, &id).await?;
    let Some(papers) = parse_papers(&mut form, false, &ctx.locale()).filter(|_| form.is_valid()) else {
        return build_organisation_page(&ctx, &loaded, form).await?.render_unprocessable();
    };

    let id = loaded.noun.id;
    let became = OrganisationId::parse(form.value("became"));
    let zh = ctx.app.locale(Lang::Zh);

    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let one = uow.get(id)?;
        let to = became
            .map(|id| uow.get(id))
            .transpose()?
            .filter(|to| to.can_succeed(&one))
            .ok_or(HandOverRefusal::Successor)
            .refuse()?;
        papers.check_day(one.since, uow.today).refuse()?;

        let list = passing::organisation::list_what_is_open(uow.tx, id, uow.today, &zh)?.join("\n");
        passing::organisation::hand_over(uow, &one, &to, papers.day)?;
        let done = HandOver {
            id: uow.new_id(),
            kind: HandOverKind::Organisation,
            place: one.place,
            giver: one.name,
            successor: to.name,
            papers: papers.clone(),
            list,
            remark: None,
            progress: HandOverProgress::Done,
        };
        save(uow, &done)
    })
    .await;

    form.respond_or_redisplay_form(written, "became", &ctx, |form| build_organisation_page(&ctx, &loaded, form)).await
}
