//! Forms for creating and editing a practice base and changing its state.

use super::pages::{PracticeBaseWithPlace, load_base, parse_base_id};
use crate::organisation::{PlaceChoices, authorise_chosen_place, load_place_choices};
use app::Locale;
use app::{OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{OrganisationId, PlaceId};
use civic::people::practice_base::{
    self as law, PracticeBaseForm, PracticeBaseState, PracticeBaseStep, PracticeBaseTheme,
};
use civic::people::standing::{StaffRole, Visibility};
use civic::programme::evidence::EvidenceLink;
use civic::record::AuditVerb;
use civic::steps::Steps;
use civic::time::Day;
use civic::token::StrEnum;
use store::people::organisation;
use web::parts::evidence_link;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// Maximum number of organisations offered per query.
const ORGANISATION_OPTIONS_MAX: u32 = 200;

/// Lists the organisations that can host a practice base or be its partner: those at county level and those within the
/// place's township.
async fn load_organisation_options(ctx: &RequestContext, path: &[PlaceId]) -> Result<Vec<(String, String)>> {
    let path = path.to_vec();
    ctx.read_transaction(move |tx| {
        let mut found = Vec::new();
        // List county-level organisations first, then all within the township, so that a village can also choose those
        // of neighbouring villages.
        let (root, near) = (path.last().copied(), path.iter().rev().nth(1).or(path.first()).copied());
        if let Some(root) = root {
            for one in organisation::list_by_place(tx, root, None, ORGANISATION_OPTIONS_MAX)? {
                found.push((one.id.to_string(), one.name));
            }
        }
        if let Some(near) = near.filter(|near| Some(*near) != root) {
            for line in organisation::list(tx, near, None, None, None, ORGANISATION_OPTIONS_MAX)? {
                found.push((line.organisation.id.to_string(), line.organisation.name));
            }
        }
        Ok(found)
    })
    .await
}

async fn parse_base_form(ctx: &RequestContext, form: &mut FormState) -> Result<Option<PracticeBaseForm>> {
    let w = ctx.locale();
    let theme = form.parse_enum::<PracticeBaseTheme>("theme", &w);
    let partners: Option<Vec<OrganisationId>> = form.all_values("partners").map(OrganisationId::parse).collect();
    let links: Option<Vec<EvidenceLink>> = evidence_link::parse_links_field(ctx, form, "links").await?;
    let (Some(theme), Some(partners), Some(links)) = (theme, partners, links) else { return Ok(None) };
    Ok(Some(PracticeBaseForm {
        name: form.value("name").to_owned(),
        theme,
        partners,
        services: form.value("services").to_owned(),
        results: form.value("results").to_owned(),
        links,
    }))
}

#[derive(Template)]
#[template(path = "people/practice_base/new.html")]
struct NewBasePage {
    layout: PageLayout,
    form: FormState,
    places: Vec<(String, String)>,
    themes: Vec<(String, String)>,
    organisations: Vec<(String, String)>,
    back: String,
}

async fn build_new_practice_base_page(
    ctx: &RequestContext,
    ground: &PlaceChoices,
    form: FormState,
) -> Result<Page<NewBasePage>> {
    let w = ctx.locale();
    let path: Vec<PlaceId> = ground.ancestors.iter().map(|p| p.id).collect();
    let at = ground.ancestors.first().map(|p| p.code.to_string()).unwrap_or_default();
    Ok(Page(NewBasePage {
        places: ground.places.iter().map(|p| (p.code.to_string(), p.name.clone())).collect(),
        themes: PracticeBaseTheme::ALL.iter().map(|t| (t.as_str().to_owned(), w.enum_label(*t))).collect(),
        organisations: load_organisation_options(ctx, &path).await?,
        back: format!("/bases?at={at}"),
        form,
        layout: PageLayout::for_place(ctx, &ground.ancestors),
    }))
}

pub(super) async fn show_create_form(ctx: RequestContext, asked: FormState) -> Result<Response> {
    let ground = load_place_choices(&ctx, asked.value("at")).await?;
    let at = ground.ancestors.first().map(|p| p.code.to_string()).unwrap_or_default();
    build_new_practice_base_page(
        &ctx,
        &ground,
        FormState::empty(&ctx.app).with_value("within", &at).with_value("at", at),
    )
    .await?
    .render_ok()
}

/// Creates a practice base in the `Preparing` state.
pub(super) async fn new(ctx: RequestContext, mut f: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let w = ctx.locale();
    let chosen = authorise_chosen_place(&ctx, &mut f).await?;
    let host = OrganisationId::parse(f.value("host"));
    if host.is_none() {
        f.add_error("host", w.t("field-choose"));
    }
    let form = parse_base_form(&ctx, &mut f).await?;
    if let (Some((at, role)), Some(host), Some(form)) = (chosen, host, form) {
        let written = idempotent_write(&ctx, role, &f, move |uow| {
            let host = uow.get(host)?;
            let id = uow.new_id();
            let made = law::create_practice_base(id, at.id, &host, &form, uow.today)?;
            uow.insert(&made, AuditVerb::Create)?;
            Ok(format!("/bases/{id}"))
        })
        .await;
        if let Some(done) = f.catch_refusal_as_field_error(written, "name", &ctx)? {
            return Ok(done);
        }
    }
    let ground = load_place_choices(&ctx, f.value("within")).await?;
    build_new_practice_base_page(&ctx, &ground, f).await?.render_unprocessable()
}

#[derive(Template)]
#[template(path = "people/practice_base/keep.html")]
struct ManageBasePage {
    layout: PageLayout,
    form: FormState,
    g: FormState,
    id: String,
    name: String,
    now: String,
    states: Vec<(String, String)>,
    themes: Vec<(String, String)>,
    organisations: Vec<(String, String)>,
    lacks_links: bool,
    ended: bool,
}

async fn build_manage_page(
    ctx: &RequestContext,
    loaded: &PracticeBaseWithPlace,
    form: FormState,
    g: FormState,
) -> Result<Page<ManageBasePage>> {
    let w = ctx.locale();
    let one = &loaded.noun;

    Ok(Page(ManageBasePage {
        id: one.id.to_string(),
        name: one.name.clone(),
        now: w.t2("organisation-since", "state", w.enum_label(one.state), "day", w.format_day(&one.since, &ctx.today)),
        states: PracticeBaseState::ALL
            .iter()
            .filter(|to| one.transition_to(**to, ctx.today, ctx.today).is_ok())
            .map(|s| (s.as_str().to_owned(), w.t(&format!("base-to-{}", s.as_str()))))
            .collect(),
        themes: PracticeBaseTheme::ALL.iter().map(|t| (t.as_str().to_owned(), w.enum_label(*t))).collect(),
        organisations: load_organisation_options(ctx, &loaded.place_path()).await?,
        lacks_links: one.check_step(PracticeBaseStep::Run) == Err(law::PracticeBaseRefusal::ServesNobody),
        ended: !one.allows(PracticeBaseStep::Edit),
        form,
        g,
        layout: loaded.page_layout(ctx),
    }))
}

fn load_base_values(tx: &mut store::Tx<'_>, base: &law::PracticeBase, w: &Locale, today: Day) -> Result<FormState> {
    let links = evidence_link::load_link_views(tx, &base.links, w, today)?;
    let form = FormState::default()
        .with_value("name", base.name.as_str())
        .with_value("theme", base.theme.as_str())
        .with_value("services", base.services.as_str())
        .with_value("results", base.results.clone().unwrap_or_default())
        .with_value("links", evidence_link::format_links_field(&links));

    Ok(base.partners.iter().fold(form, |form, partner| form.with_value("partners", partner.to_string())))
}

async fn default_edit_form(ctx: &RequestContext, loaded: &PracticeBaseWithPlace) -> Result<FormState> {
    let (base, w, today) = (loaded.noun.clone(), ctx.locale(), ctx.today);
    let stored = ctx.read_transaction(move |tx| load_base_values(tx, &base, &w, today)).await?;

    Ok(FormState::empty(&ctx.app).showing(&stored))
}

fn default_state_change_form(ctx: &RequestContext) -> FormState {
    FormState::empty(&ctx.app).with_value("since", ctx.today.to_string())
}

/// Shows the forms for editing a practice base and for changing its state.
pub(super) async fn show_manage_page(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_base_for_keeper(&ctx, &id).await?;
    let (form, g) = (default_edit_form(&ctx, &loaded).await?, default_state_change_form(&ctx));
    build_manage_page(&ctx, &loaded, form, g).await?.render_ok()
}

pub(super) async fn update_base(ctx: RequestContext, Path(id): Path<String>, mut f: FormState) -> Result<Response> {
    let (loaded, role) = load_base_for_keeper(&ctx, &id).await?;
    if let Some(form) = parse_base_form(&ctx, &mut f).await? {
        let (id, shown, w) = (loaded.noun.id, f.read_shown(), ctx.locale());
        let written = idempotent_write(&ctx, role, &f, move |uow| {
            let old = uow.get(id)?;
            let new = old.update(&form)?;
            shown.check(&load_base_values(uow.tx, &old, &w, uow.today)?)?;

            uow.update(&new, AuditVerb::Change)?;
            Ok(format!("/bases/{id}"))
        })
        .await;
        if let Some(done) = f.catch_refusal_as_field_error(written, "name", &ctx)? {
            return Ok(done);
        }
    }
    let g = default_state_change_form(&ctx);
    build_manage_page(&ctx, &loaded, f, g).await?.render_unprocessable()
}

/// Starts, pauses or ends a practice base.
pub(super) async fn change_practice_base_state(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut g: FormState,
) -> Result<Response> {
    let (loaded, role) = load_base_for_keeper(&ctx, &id).await?;
    let w = ctx.locale();
    let to = g.parse_enum::<PracticeBaseState>("state", &w);
    let since = g.parse_day("since", &w);
    if let (Some(to), Some(since)) = (to, since) {
        let id = loaded.noun.id;
        let written = idempotent_write(&ctx, role, &g, move |uow| {
            let new = uow.get(id)?.transition_to(to, since, uow.today).refuse()?;
            uow.update(&new, AuditVerb::Change)?;
            Ok(format!("/bases/{id}"))
        })
        .await;
        if let Some(done) = g.catch_refusal_as_field_error(written, "state", &ctx)? {
            return Ok(done);
        }
    }
    let form = default_edit_form(&ctx, &loaded).await?;
    build_manage_page(&ctx, &loaded, form, g).await?.render_unprocessable()
}

/// Admits the host beside the staff of the place.
async fn load_base_for_keeper(ctx: &RequestContext, id: &str) -> Result<(PracticeBaseWithPlace, Option<StaffRole>)> {
    let id = parse_base_id(id)?;
    let loaded = ctx.read_transaction(move |tx| load_base(tx, id)).await?;
    let role =
        ctx.authorise_with_owning_organisation(Some(loaded.noun.host), &loaded.place_path(), Visibility::Public)?;
    Ok((loaded, role))
}
