//! The page of one responsibility, with the forms for handing it over and ending it.

use super::view::build_office_options;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::ResponsibilityId;
use civic::people::organisation::Organisation;
use civic::people::standing::{StaffRole, Visibility};
use civic::record::AuditVerb;
use store::people::responsibility::{self, ResponsibilityWithOrganisation};
use web::parts::remit::parse_office_field;
use web::parts::responsibility::subject::{SubjectWithResponsibilities, load_subject};
use web::parts::responsibility::view::ResponsibilityView;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other};

struct ResponsibilityData {
    own: ResponsibilityWithOrganisation,
    about: SubjectWithResponsibilities,
    candidates: Vec<Organisation>,
    role: Option<StaffRole>,
}

async fn load_authorised_responsibility(ctx: &RequestContext, id: &str) -> Result<ResponsibilityData> {
    let id = ResponsibilityId::parse(id).ok_or(Error::NotFound)?;
    let (about, candidates) = ctx
        .read_transaction(move |tx| {
            let subject = tx.get(id)?.subject;
            let about = load_subject(tx, subject.kind, subject.id)?;
            let candidates = about.list_candidate_organisations(tx)?;
            Ok((about, candidates))
        })
        .await?;
    let role = ctx.authorise(&about.place_path(), Visibility::Public)?;
    let own = about.matrix.iter().find(|one| one.line.id == id).cloned().ok_or(Error::NotFound)?;
    Ok(ResponsibilityData { own, about, candidates, role })
}

#[derive(Template)]
#[template(path = "people/responsibility/line.html")]
struct ResponsibilityPage {
    layout: PageLayout,
    /// The state of the form that hands the responsibility over to another body.
    form: FormState,
    /// The form that ends the responsibility.
    g: FormState,
    back: String,
    title: String,
    line: ResponsibilityView,
    offices: Vec<(String, String)>,
}

fn build_responsibility_page(ctx: &RequestContext, loaded: &ResponsibilityData) -> ResponsibilityPage {
    let ResponsibilityData { own, about, candidates, .. } = loaded;
    ResponsibilityPage {
        layout: PageLayout::for_place(ctx, &about.ancestors),
        form: FormState::empty(&ctx.app).with_value("day", own.line.from.max(ctx.today).to_string()),
        g: FormState::empty(&ctx.app).with_value("day", ctx.today.to_string()),
        back: about.url(),
        title: ctx.locale().format_title(&about.title),
        line: ResponsibilityView::build(own, &about.matrix, &about.ancestors, ctx),
        offices: build_office_options(candidates, &about.ancestors, &ctx.locale()),
    }
}

pub(super) async fn show_responsibility(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let loaded = load_authorised_responsibility(&ctx, &id).await?;
    if !loaded.own.line.can_be_handed_over_or_ended(ctx.today) {
        return Ok(redirect_see_other(&loaded.about.url()));
    }
    Page(build_responsibility_page(&ctx, &loaded)).render_ok()
}

pub(super) async fn hand_over_responsibility(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let loaded = load_authorised_responsibility(&ctx, &id).await?;
    let office = parse_office_field(&mut form, &loaded.candidates, &ctx.locale()).map(|one| one.id);
    if let (Some(day), true) = (form.parse_day("day", &ctx.locale()), form.is_valid()) {
        let (id, here) = (loaded.own.line.id, loaded.about.url());
        let written = idempotent_write(&ctx, loaded.role, &form, move |uow| {
            let (line, body) = (uow.get(id)?, office.map(|id| uow.get(id)).transpose()?);
            let matrix = responsibility::list_by_subject(uow.tx, line.subject.id)?;
            let (ended, next) = line.hand_over(uow.new_id(), body.as_ref(), day, &matrix, uow.today).refuse()?;
            uow.update(&ended, AuditVerb::End)?;
            uow.insert(&next, AuditVerb::Create)?;
            Ok(format!("{here}?saved=1"))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "office", &ctx)? {
            return Ok(done);
        }
    }
    Page(ResponsibilityPage { form, ..build_responsibility_page(&ctx, &loaded) }).render_unprocessable()
}

pub(super) async fn end_responsibility(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut g: FormState,
) -> Result<Response> {
    let loaded = load_authorised_responsibility(&ctx, &id).await?;
    if let Some(day) = g.parse_day("day", &ctx.locale()) {
        let (id, here) = (loaded.own.line.id, loaded.about.url());
        let written = idempotent_write(&ctx, loaded.role, &g, move |uow| {
            let line = uow.get(id)?;
            let matrix = responsibility::list_by_subject(uow.tx, line.subject.id)?;
            let ended = line.end_without_successor(day, uow.today).refuse()?;
            uow.update(&ended, AuditVerb::End)?;
            if let Some(predecessor) = line.cancel_hand_over(&matrix, uow.today).filter(|_| ended.is_over(uow.today)) {
                uow.update(&predecessor, AuditVerb::Change)?;
            }
            Ok(format!("{here}?saved=1"))
        })
        .await;
        if let Some(done) = g.catch_refusal_as_field_error(written, "day", &ctx)? {
            return Ok(done);
        }
    }
    Page(ResponsibilityPage { g, ..build_responsibility_page(&ctx, &loaded) }).render_unprocessable()
}
