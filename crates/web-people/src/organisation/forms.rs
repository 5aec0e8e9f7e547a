//! Forms for creating an organisation and changing its state.

use super::pages::{OrganisationWithPlace, load_organisation, parse_organisation_id};
use app::people::hand_over::organisation::has_open_work;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{OrganisationId, PlaceId};
use civic::people::organisation::{
    self as law, Organisation, OrganisationForm, OrganisationKind, OrganisationRefusal, OrganisationState,
};
use civic::people::place::{Place, PlaceCode};
use civic::people::standing::{StaffRole, Visibility};
use civic::record::AuditVerb;
use civic::token::StrEnum;
use store::Tx;
use store::people::{organisation, place};
use web::parts::place::EntityWithPlace;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// Maximum number of places offered in the form.
const PLACE_OPTIONS_MAX: u32 = 200;

/// The place options of a form. `ancestors` holds the requested (or the user's own) place and its ancestors; `places` holds
/// that place and its children.
pub(crate) struct PlaceChoices {
    pub(crate) ancestors: Vec<Place>,
    pub(crate) places: Vec<Place>,
}

/// Loads and authorises the place choices. Defaults to the user's own place.
pub(crate) async fn load_place_choices(ctx: &RequestContext, typed: &str) -> Result<PlaceChoices> {
    ctx.authorise_at_any_place()?;
    let own = ctx.principal().standings.first().map(|s| s.place);
    let (code, today) = (PlaceCode::parse(typed), ctx.today);
    let ground = ctx
        .read_transaction(move |tx| {
            let id = match (code, own) {
                (Some(code), _) => place::get_by_code(tx, code, today)?.id,
                (None, Some(own)) => own,
                (None, None) => place::get_root(tx)?.id,
            };
            let ancestors = place::ancestors(tx, id)?;
            let mut places = ancestors.first().cloned().into_iter().collect::<Vec<_>>();
            places.extend(place::list_children(tx, id, today, "", PLACE_OPTIONS_MAX)?);
            Ok(PlaceChoices { ancestors, places })
        })
        .await?;
    let path: Vec<PlaceId> = ground.ancestors.iter().map(|p| p.id).collect();
    ctx.authorise(&path, Visibility::Public)?;
    Ok(ground)
}

#[derive(Template)]
#[template(path = "people/organisation/new.html")]
struct NewOrganisationPage {
    layout: PageLayout,
    form: FormState,
    kinds: Vec<(String, String)>,
    places: Vec<(String, String)>,
    parents: Vec<(String, String)>,
    back: String,
}

async fn build_new_organisation_page(
    ctx: &RequestContext,
    ground: &PlaceChoices,
    form: FormState,
) -> Result<Page<NewOrganisationPage>> {
    let associations = ctx.read_transaction(|tx| Ok(organisation::list_top_level_associations(tx)?)).await?;
    let w = ctx.locale();
    let at = ground.ancestors.first().map(|p| p.code.to_string()).unwrap_or_default();
    Ok(Page(NewOrganisationPage {
        kinds: OrganisationKind::ALL.iter().map(|k| (k.as_str().to_owned(), w.enum_label(*k))).collect(),
        places: ground.places.iter().map(|p| (p.code.to_string(), p.name.clone())).collect(),
        parents: std::iter::once((String::new(), w.t("organisation-parent-none")))
            .chain(associations.iter().map(|o| (o.id.to_string(), o.name.clone())))
            .collect(),
        back: format!("/organisations?at={at}"),
        form,
        layout: PageLayout::for_place(ctx, &ground.ancestors),
    }))
}

pub(super) async fn show_create_form(ctx: RequestContext, asked: FormState) -> Result<Response> {
    let ground = load_place_choices(&ctx, asked.value("at")).await?;
    let at = ground.ancestors.first().map(|p| p.code.to_string()).unwrap_or_default();
    build_new_organisation_page(
        &ctx,
        &ground,
        FormState::empty(&ctx.app).with_value("within", &at).with_value("at", at),
    )
    .await?
    .render_ok()
}

/// Loads the place chosen in the form, and the role in which the user may act there.
pub(crate) async fn authorise_chosen_place(
    ctx: &RequestContext,
    form: &mut FormState,
) -> Result<Option<(Place, Option<StaffRole>)>> {
    let Some(code) = PlaceCode::parse(form.value("at")) else {
        form.add_error("at", ctx.locale().t("field-choose"));
        return Ok(None);
    };
    let today = ctx.today;
    let (own, path) = ctx
        .read_transaction(move |tx| {
            let own = place::get_by_code(tx, code, today)?;
            let path = place::ancestor_ids(tx, own.id)?;
            Ok((own, path))
        })
        .await?;
    let role = ctx.authorise(&path, Visibility::Public)?;
    Ok(Some((own, role)))
}

fn load_parent_organisation(tx: &mut Tx<'_>, typed: &str) -> Result<Option<Organisation>> {
    match typed {
        "" => Ok(None),
        id => Ok(Some(tx.get(OrganisationId::parse(id).ok_or(Error::Malformed)?)?)),
    }
}

/// Creates an organisation in the `Preparing` state.
pub(super) async fn new(ctx: RequestContext, mut f: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let w = ctx.locale();
    let chosen = authorise_chosen_place(&ctx, &mut f).await?;
    let kind = f.parse_enum::<OrganisationKind>("kind", &w);
    if let (Some((place, role)), Some(kind)) = (chosen, kind) {
        let (name, contact) = (f.value("name").to_owned(), f.value("contact").to_owned());
        let document = f.value("document").to_owned();
        let (parent, branch) = (f.value("parent").to_owned(), f.has_value("branch", "1"));
        let written = idempotent_write(&ctx, role, &f, move |uow| {
            let parent = load_parent_organisation(uow.tx, &parent)?;
            let form = OrganisationForm {
                kind,
                name: &name,
                place: place.id,
                parent: parent.as_ref(),
                branch,
                contact: &contact,
            };
            let id = uow.new_id();
            let made = law::create_organisation(id, &form, uow.today)?.with_document(&document).refuse()?;
            app::correction::check_organisation_name_is_free(uow.tx, &made)?;
            uow.insert(&made, AuditVerb::Create)?;
            Ok(format!("/organisations/{id}"))
        })
        .await;
        if let Some(done) = f.catch_refusal_as_field_error(written, "name", &ctx)? {
            return Ok(done);
        }
    }
    let ground = load_place_choices(&ctx, f.value("within")).await?;
    build_new_organisation_page(&ctx, &ground, f).await?.render_unprocessable()
}

#[derive(Template)]
#[template(path = "people/organisation/keep.html")]
struct ManageOrganisationPage {
    layout: PageLayout,
    g: FormState,
    name: String,
    now: String,
    id: String,
    states: Vec<(String, String)>,
    has_open_work: bool,
}

async fn build_manage_page(
    ctx: &RequestContext,
    loaded: &OrganisationWithPlace,
    g: FormState,
) -> Result<Page<ManageOrganisationPage>> {
    let id = loaded.noun.id;
    let has_open_work = ctx.read_transaction(move |tx| has_open_work(tx, id)).await?;

    let w = ctx.locale();
    let one = &loaded.noun;
    let next = OrganisationState::ALL.iter().filter(|to| one.transition_to(**to, ctx.today, ctx.today).is_ok());
    let next = next.filter(|to| one.mark_active().is_none_or(|active| active.state != **to));
    let next = next.filter(|to| **to != OrganisationState::Dissolved || !has_open_work);
    Ok(Page(ManageOrganisationPage {
        has_open_work,
        name: one.name.clone(),
        now: w.t2("organisation-since", "state", w.enum_label(one.state), "day", w.format_day(&one.since, &ctx.today)),
        id: one.id.to_string(),
        states: next.map(|s| (s.as_str().to_owned(), w.t(&format!("organisation-to-{}", s.as_str())))).collect(),
        g,
        layout: loaded.page_layout(ctx),
    }))
}

fn default_state_change_form(ctx: &RequestContext) -> FormState {
    FormState::empty(&ctx.app).with_value("since", ctx.today.to_string())
}

/// Authorises a change of the organisation's entry or of its accounts.
pub(crate) fn authorise_keeper(
    ctx: &RequestContext,
    loaded: &EntityWithPlace<Organisation>,
    visibility: Visibility,
) -> Result<Option<StaffRole>> {
    ctx.authorise(loaded.noun.list_keeping_places(&loaded.place_path()), visibility)
}

pub(crate) async fn load_kept_organisation(
    ctx: &RequestContext,
    id: &str,
) -> Result<(EntityWithPlace<Organisation>, Option<StaffRole>)> {
    let id = parse_organisation_id(id)?;
    let loaded = ctx.read_transaction(move |tx| load_organisation(tx, id)).await?;

    let role = authorise_keeper(ctx, &loaded, Visibility::Public)?;
    Ok((loaded, role))
}

/// Shows the form for changing its state.
pub(super) async fn show_manage_page(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_kept_organisation(&ctx, &id).await?;
    build_manage_page(&ctx, &loaded, default_state_change_form(&ctx)).await?.render_ok()
}

pub(super) async fn change_organisation_state(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut g: FormState,
) -> Result<Response> {
    let (loaded, role) = load_kept_organisation(&ctx, &id).await?;
    let w = ctx.locale();
    let to = g.parse_enum::<OrganisationState>("state", &w);
    let since = g.parse_day("since", &w);
    if let (Some(to), Some(since)) = (to, since)
        && g.is_valid()
    {
        let id = loaded.noun.id;
        let written = idempotent_write(&ctx, role, &g, move |uow| {
            let new = uow.get(id)?.transition_to(to, since, uow.today).refuse()?;
            if to == OrganisationState::Dissolved && has_open_work(uow.tx, id)? {
                return Err(OrganisationRefusal::WorkIsOpen).refuse();
            }

            uow.update(&new, AuditVerb::Change)?;
            Ok(format!("/organisations/{id}"))
        })
        .await;
        if let Some(done) = g.catch_refusal_as_field_error(written, "state", &ctx)? {
            return Ok(done);
        }
    }
    build_manage_page(&ctx, &loaded, g).await?.render_unprocessable()
}
