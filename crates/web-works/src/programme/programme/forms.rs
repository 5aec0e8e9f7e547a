//! Forms for adding places to a programme, and for closing it.

use super::pages::ProgrammeWithPlace;
use crate::programme::programme::pages::load_authorised_programme;
use app::{OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::PlaceId;
use civic::people::place::Place;
use civic::programme::programme::ParticipatingPlace;
use civic::programme::work_plan::check_tasks_ended;
use civic::record::AuditVerb;
use store::people::place;
use store::programme::{programme, work_plan};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

#[derive(Template)]
#[template(path = "programme/programme/keep.html")]
struct ManageProgrammePage {
    layout: PageLayout,
    form: FormState,
    g: FormState,
    id: String,
    name: String,
    places: Vec<(String, String)>,
}

async fn list_eligible_places(ctx: &RequestContext, root: PlaceId) -> Result<Vec<Place>> {
    let today = ctx.today;
    ctx.read_transaction(move |tx| Ok(place::list_places_below(tx, root, today)?)).await
}

async fn build_manage_page(
    ctx: &RequestContext,
    loaded: &ProgrammeWithPlace,
    form: FormState,
    g: FormState,
) -> Result<Page<ManageProgrammePage>> {
    let one = &loaded.noun;
    let places = list_eligible_places(ctx, one.place).await?;
    Ok(Page(ManageProgrammePage {
        id: one.id.to_string(),
        name: one.name.clone(),
        places: places.iter().map(|p| (p.code.to_string(), p.name.clone())).collect(),
        form,
        g,
        layout: loaded.page_layout(ctx),
    }))
}

/// Shows the forms for adding a place and for closing the programme.
pub(super) async fn show_manage_page(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_programme(&ctx, &id).await?;
    let (form, g) = (FormState::empty(&ctx.app), FormState::empty(&ctx.app));
    build_manage_page(&ctx, &loaded, form, g).await?.render_ok()
}

pub(super) async fn add_participating_place(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_programme(&ctx, &id).await?;
    let w = ctx.locale();
    let places = list_eligible_places(&ctx, loaded.noun.place).await?;
    let ticked: Vec<_> =
        places.iter().filter(|one| form.has_value("at", &one.code.to_string())).map(|one| one.id).collect();

    if ticked.is_empty() {
        form.add_error("at", w.t("field-choose"));
    } else {
        let id = loaded.noun.id;
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            let others: Vec<ParticipatingPlace> =
                programme::list_brands(uow.tx, id)?.into_iter().map(|line| line.brand).collect();
            for at in ticked.iter().copied() {
                let joined = uow.get(id)?.add_participating_place(uow.new_id(), at, "", &others, uow.today).refuse()?;
                uow.insert(&joined, AuditVerb::Create)?;
            }
            Ok(super::plan::format_href(id))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "at", &ctx)? {
            return Ok(done);
        }
    }
    let g = FormState::empty(&ctx.app);
    build_manage_page(&ctx, &loaded, form, g).await?.render_unprocessable()
}

/// Closes the programme with its outcome.
pub(super) async fn close_programme(ctx: RequestContext, Path(id): Path<String>, mut g: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_programme(&ctx, &id).await?;
    let (id, outcome) = (loaded.noun.id, g.value("outcome").to_owned());
    let written = idempotent_write(&ctx, role, &g, move |uow| {
        let closed = uow.get(id)?.close(&outcome, uow.today).refuse()?;
        check_tasks_ended(&work_plan::list_by_programme(uow.tx, id)?, &work_plan::list_later_goals(uow.tx, &closed)?)
            .refuse()?;
        uow.update(&closed, AuditVerb::Close)?;
        Ok(format!("/programmes/{id}"))
    })
    .await;
    if let Some(done) = g.catch_refusal_as_field_error(written, "outcome", &ctx)? {
        return Ok(done);
    }
    let form = FormState::empty(&ctx.app);
    build_manage_page(&ctx, &loaded, form, g).await?.render_unprocessable()
}
