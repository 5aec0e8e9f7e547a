//! The matters that belong to a programme.

use crate::programme::programme::pages::{ProgrammeWithPlace, load_authorised_programme};
use app::list_limits::{to_length, truncate_to_page};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::MatterId;
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::Matter;
use civic::people::standing::Action;
use civic::programme::programme::{Programme, ProgrammeStep};
use civic::record::AuditVerb;
use civic::steps::Steps;
use store::lifecycle::matter;
use store::lifecycle::matter::{PlaceListScope, ProgressFilter};
use store::people::place;
use web::parts::matrix_permissions::{LEAD_ROLES, has_responsibility_role};
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, idempotent_write};

const MATTERS_PER_PAGE: u32 = 20;
const CHOICES_MAX: u32 = 100;

#[derive(Template)]
#[template(path = "programme/programme/matters.html")]
struct ProgrammeMattersPage {
    layout: PageLayout,
    form: FormState,
    one: Programme,
    items: Vec<ListItemLinkView>,
    next: Option<MatterId>,
    plans: bool,
    /// The latest matters that could join, and those of this page that somebody added.
    choices: Vec<(String, String)>,
    joined: Vec<(String, String)>,
}

async fn build_page(
    ctx: &RequestContext,
    loaded: &ProgrammeWithPlace,
    before: Option<MatterId>,
    form: FormState,
) -> Result<Page<ProgrammeMattersPage>> {
    let (one, id, w) = (loaded.noun.clone(), loaded.noun.id, ctx.locale());
    let own = one.clone();
    let belonging = ctx.read_transaction(move |tx| Ok(store::programme::programme::list_matters(tx, &own)?)).await?;
    let older = belonging.iter().map(|matter| matter.id).filter(|id| before.is_none_or(|before| *id < before));
    let shown: Vec<_> = older.take(to_length(MATTERS_PER_PAGE) + 1).collect();
    let mut matters = ctx.read_transaction(move |tx| Ok(matter::list_by_ids(tx, &shown)?)).await?;
    let more = truncate_to_page(&mut matters, MATTERS_PER_PAGE);
    let next = matters.last().filter(|_| more).map(|last| last.id);
    let to_item = |one: Matter| {
        let number = one.number?.to_string();
        let text = w.join_list(&[&number, &app::lifecycle::matter::format_status(one.status, &w)]);
        Some(ListItemLinkView { href: format!("/m/{number}"), name: one.title?, text })
    };
    let plans = one.allows(ProgrammeStep::Plan)
        && (ctx.is_allowed(Action::KeepProgramme, &loaded.place_path())
            || has_responsibility_role(ctx, id.uuid(), LEAD_ROLES).await?);

    let within = PlaceListScope::from_ancestors(&loaded.ancestors);
    let rows_max = if plans { CHOICES_MAX } else { 0 };
    let latest = ctx
        .read_transaction(move |tx| {
            Ok(matter::list_public(tx, within, ProgressFilter::Anywhere, None, None, rows_max)?)
        })
        .await?;
    let to_option = |one: &Matter, place: &str| {
        Some((one.number.as_ref()?.to_string(), w.join_list(&[one.title.as_ref()?, place])))
    };

    Ok(Page(ProgrammeMattersPage {
        choices: latest
            .iter()
            .filter(|listed| belonging.iter().all(|matter| matter.id != listed.matter.id))
            .filter_map(|one| to_option(&one.matter, &one.place_name))
            .collect(),
        joined: matters
            .iter()
            .filter(|matter| matter.programme == Some(id))
            .filter_map(|one| to_option(one, ""))
            .collect(),
        layout: loaded.page_layout(ctx),
        form,
        one,
        items: matters.into_iter().filter_map(to_item).collect(),
        next,
        plans,
    }))
}

pub(super) async fn list_matters(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_programme(&ctx, &id).await?;
    build_page(&ctx, &loaded, MatterId::parse(asked.value("before")), FormState::empty(&ctx.app)).await?.render_ok()
}

pub(super) async fn add_or_remove_matter(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_programme(&ctx, &id).await?;
    let id = loaded.noun.id;
    let removes = form.has_value("remove", "1");
    let typed =
        form.all_values("ticked").chain(form.all_values("number")).map(str::trim).filter(|text| !text.is_empty());
    let numbers: Vec<_> = typed.map(|text| PublicNumber::parse(text).ok()).collect();

    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let programme = uow.get(id)?;
        programme.check_step(ProgrammeStep::Plan).refuse()?;
        if numbers.is_empty() {
            return Err(Error::invalid("field-choose", None));
        }

        for number in &numbers {
            let one = match number.as_ref().map(|number| matter::get_by_number(uow.tx, number)) {
                None | Some(Err(store::Error::Missing)) => return Err(Error::invalid("activity-matter-unknown", None)),
                Some(found) => found?,
            };
            let current = one.programme.map(|id| uow.get(id)).transpose()?;
            programme.check_takes_matter(current.as_ref(), &place::ancestor_ids(uow.tx, one.place)?).refuse()?;

            let joined = if removes { one.programme.filter(|own| *own != id) } else { Some(id) };
            uow.update(&Matter { programme: joined, ..one }, AuditVerb::Change)?;
        }
        Ok(format!("/programmes/{id}/matters"))
    })
    .await;
    form.respond_or_redisplay_form(written, "number", &ctx, |form| build_page(&ctx, &loaded, None, form)).await
}
