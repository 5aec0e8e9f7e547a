//! The page of a responsibility matrix, with its history and the form for assigning a role.

use super::subject::subject_url;
use super::view::{build_history_views, build_office_options};
use app::{OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::people::organisation::Organisation;
use civic::people::responsibility::{self as law, ResponsibilityRole};
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::record::AuditVerb;
use civic::token::StrEnum;
use store::people::responsibility;
use web::parts::remit::parse_office_field;
use web::parts::responsibility::subject::{SubjectWithResponsibilities, load_subject_by_key};
use web::parts::responsibility::view::{ResponsibilityView, group_by_role};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

struct ResponsibilityMatrixData {
    about: SubjectWithResponsibilities,
    /// The organisations that can be assigned a role; `None` if the user may not edit the matrix.
    candidates: Option<Vec<Organisation>>,
    role: Option<StaffRole>,
}

async fn load_authorised_matrix(
    ctx: &RequestContext,
    (kind, key): (String, String),
) -> Result<ResponsibilityMatrixData> {
    let reader = ctx.clone();
    let (about, candidates) = ctx
        .read_transaction(move |tx| {
            let about = load_subject_by_key(tx, &kind, &key)?;
            let edits = reader.is_allowed(Action::KeepMatrix, &about.place_path());
            let candidates = edits.then(|| about.list_candidate_organisations(tx)).transpose()?;
            Ok((about, candidates))
        })
        .await?;
    let role = ctx.authorise(&about.place_path(), Visibility::Public)?;
    Ok(ResponsibilityMatrixData { about, candidates, role })
}

#[derive(Template)]
#[template(path = "people/responsibility/matrix.html")]
struct MatrixPage {
    layout: PageLayout,
    form: FormState,
    saved: bool,
    here: String,
    back: String,
    title: String,
    /// A sentence that explains what the assigned roles mean in practice for this kind of subject (matter, project or
    /// facility).
    effect: String,
    /// Each role's name, meaning and responsibilities.
    roles: Vec<(String, String, Vec<ResponsibilityView>)>,
    past: Vec<ResponsibilityView>,
    edits: bool,
    choices: Vec<(String, String)>,
    offices: Vec<(String, String)>,
}

fn build_matrix_page(
    ctx: &RequestContext,
    loaded: &ResponsibilityMatrixData,
    form: FormState,
    saved: bool,
) -> Page<MatrixPage> {
    let (w, about) = (ctx.locale(), &loaded.about);
    let meaning = |role: ResponsibilityRole| w.t(&format!("matrix-means-{}", role.as_str()));
    let roles = group_by_role(&about.matrix, &about.ancestors, ctx);
    Page(MatrixPage {
        saved,
        here: about.url(),
        back: subject_url(about.subject.kind, &about.key),
        title: w.format_title(&about.title),
        effect: w.t(&format!("matrix-effect-{}", about.subject.kind.as_str())),
        roles: roles.into_iter().map(|(role, lines)| (w.enum_label(role), meaning(role), lines)).collect(),
        past: build_history_views(&about.matrix, &about.ancestors, ctx),
        edits: loaded.candidates.is_some(),
        choices: ResponsibilityRole::ALL.iter().map(|role| (role.as_str().to_owned(), w.enum_label(*role))).collect(),
        offices: build_office_options(loaded.candidates.as_deref().unwrap_or_default(), &about.ancestors, &w),
        form,
        layout: PageLayout::for_place(ctx, &about.ancestors).with_matter(&about.matter),
    })
}

pub(super) async fn show_matrix(
    ctx: RequestContext,
    Path(address): Path<(String, String)>,
    asked: FormState,
) -> Result<Response> {
    let loaded = load_authorised_matrix(&ctx, address).await?;
    let form = FormState::empty(&ctx.app).with_value("day", ctx.today.to_string());
    build_matrix_page(&ctx, &loaded, form, asked.has_value("saved", "1")).render_ok()
}

pub(super) async fn create_responsibility(
    ctx: RequestContext,
    Path(address): Path<(String, String)>,
    mut form: FormState,
) -> Result<Response> {
    let loaded = load_authorised_matrix(&ctx, address).await?;
    let w = ctx.locale();
    let role = form.parse_enum::<ResponsibilityRole>("role", &w);
    let office = parse_office_field(&mut form, loaded.candidates.as_deref().unwrap_or_default(), &w).map(|one| one.id);
    let (Some(role), Some(day), true) = (role, form.parse_day("day", &w), form.is_valid()) else {
        return build_matrix_page(&ctx, &loaded, form, false).render_unprocessable();
    };
    let (subject, here) = (loaded.about.subject, loaded.about.url());
    let written = idempotent_write(&ctx, loaded.role, &form, move |uow| {
        let (body, matrix) =
            (office.map(|id| uow.get(id)).transpose()?, responsibility::list_by_subject(uow.tx, subject.id)?);
        let line = law::assign_role(uow.new_id(), subject, (role, body.as_ref()), day, &matrix, uow.today).refuse()?;
        uow.insert(&line, AuditVerb::Create)?;
        Ok(format!("{here}?saved=1"))
    })
    .await;
    form.respond_or_redisplay_form(written, "office", &ctx, async |form| {
        Ok(build_matrix_page(&ctx, &loaded, form, false))
    })
    .await
}
