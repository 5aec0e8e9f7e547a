//! Forms in which the builders reschedule or drop a milestone, and the monitors inspect it.

use super::page::{MilestoneView, build_milestone_view};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::milestone::{Milestone, MilestoneRefusal, MilestoneStep};
use civic::build::works::has_works_diary;
use civic::id::MilestoneId;
use civic::people::standing::{Action, StaffRole};
use civic::record::AuditVerb;
use civic::steps::Steps;
use civic::time::Day;
use store::build::milestone::{self, MilestoneDetails};
use web::parts::matrix_permissions;
use web::parts::project::{ProjectData, load_project_data};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

struct MilestoneData {
    row: MilestoneDetails,
    loaded: ProjectData,
    role: Option<StaffRole>,
    /// Whether the page is the inspector's, and not the builder's.
    checks: bool,
}

async fn load_authorised_milestone(ctx: &RequestContext, id: &str) -> Result<MilestoneData> {
    let id = MilestoneId::parse(id).ok_or(Error::NotFound)?;
    let read = ctx.read_transaction(move |tx| {
        let project = tx.get(id)?.project;
        let row = milestone::list_details(tx, project)?.into_iter().find(|row| row.milestone.id == id);
        Ok((row.ok_or(Error::NotFound)?, load_project_data(tx, project)?))
    });
    let (row, loaded) = read.await?;
    let role = matrix_permissions::authorise_by_responsibility_role(
        ctx,
        loaded.project.id.uuid(),
        &loaded.place_path(),
        loaded.visibility(),
    )
    .await?;
    Ok(MilestoneData { row, loaded, role, checks: false })
}

#[derive(Template)]
#[template(path = "build/milestone/milestone.html")]
struct MilestonePage {
    layout: PageLayout,
    form: FormState,
    title: String,
    project: String,
    id: MilestoneId,
    one: MilestoneView,
    /// Whether the forms for rescheduling and dropping the milestone are shown.
    open: bool,
    has_diary: bool,
    /// The two verdict options of the inspection form; empty if that form is not shown.
    verdicts: Vec<(String, String)>,
}

fn build_milestone_page(ctx: &RequestContext, found: &MilestoneData, form: FormState) -> Page<MilestonePage> {
    let (w, one, checks) = (ctx.locale(), &found.row.milestone, found.checks);
    let verdicts =
        [("sound", "milestone-sound"), ("rework", "milestone-rework")].map(|(value, key)| (value.to_owned(), w.t(key)));
    Page(MilestonePage {
        title: w.format_title(&found.loaded.project),
        project: format!("/projects/{}", one.project),
        id: one.id,
        one: build_milestone_view(&found.row, &found.loaded.project, &w, ctx.today),
        has_diary: has_works_diary(&found.loaded.project) && !found.loaded.project.has_ended(),
        open: !checks && one.allows(MilestoneStep::MoveOrDrop),
        verdicts: if checks && one.allows(MilestoneStep::Check) { verdicts.into() } else { Vec::new() },
        form,
        layout: PageLayout::for_place(ctx, &found.loaded.ancestors),
    })
}

/// Applies `step` to the milestone. An error that names no field is shown at the field `fallback`.
async fn apply_transition<F>(
    ctx: &RequestContext,
    found: &MilestoneData,
    form: FormState,
    (verb, fallback): (AuditVerb, &str),
    step: F,
) -> Result<Response>
where
    F: Fn(&Milestone, Day) -> std::result::Result<Milestone, MilestoneRefusal> + Send + 'static,
{
    let id = found.row.milestone.id;
    let written = idempotent_write(ctx, found.role, &form, move |uow| {
        let after = step(&uow.get(id)?, uow.today).refuse()?;
        uow.update(&after, verb)?;
        uow.touch_matter_last_activity(after.matter)?;
        Ok(format!("/projects/{}/milestones#milestone-{id}", after.project))
    })
    .await;
    form.respond_or_redisplay_form(written, fallback, ctx, async |form| Ok(build_milestone_page(ctx, found, form)))
        .await
}

pub(super) async fn show_milestone(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    build_milestone_page(&ctx, &load_authorised_milestone(&ctx, &id).await?, FormState::empty(&ctx.app)).render_ok()
}

pub(super) async fn reschedule_milestone(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let found = load_authorised_milestone(&ctx, &id).await?;
    let Some(day) = form.parse_day("day", &ctx.locale()) else {
        return build_milestone_page(&ctx, &found, form).render_unprocessable();
    };
    let reason = form.value("reason").to_owned();
    apply_transition(&ctx, &found, form, (AuditVerb::Postpone, "reason"), move |one, today| {
        one.reschedule(day, &reason, today)
    })
    .await
}

pub(super) async fn cancel_milestone(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let (found, reason) = (load_authorised_milestone(&ctx, &id).await?, form.value("why").to_owned());
    apply_transition(&ctx, &found, form, (AuditVerb::Cancel, "why"), move |one, _| one.drop_from_plan(&reason)).await
}

pub(super) async fn show_inspection_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let found = MilestoneData { checks: true, ..load_authorised_milestone(&ctx, &id).await? };
    build_milestone_page(&ctx, &found, FormState::empty(&ctx.app)).render_ok()
}

pub(super) async fn inspect_milestone(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let found = MilestoneData { checks: true, ..load_authorised_milestone(&ctx, &id).await? };
    let builds = ctx.is_allowed(Action::KeepWorks, &found.loaded.place_path())
        || matrix_permissions::has_responsibility_role(
            &ctx,
            found.loaded.project.id.uuid(),
            matrix_permissions::MAINTENANCE_RESPONSIBILITY_ROLES,
        )
        .await?;
    let sound = form.has_value("verdict", "sound");
    if !sound && !form.has_value("verdict", "rework") {
        form.add_error("verdict", ctx.locale().t("field-choose"));
        form.parse_optional_multiline_text(
            "remark",
            civic::build::milestone::MILESTONE_REMARK_CHARS_MAX,
            &ctx.locale(),
        );
        return build_milestone_page(&ctx, &found, form).render_unprocessable();
    }
    let checker = ctx.acting_organisation().map(|own| own.id).filter(|_| found.role == Some(StaffRole::Organisation));
    let (remark, verb) = (form.value("remark").to_owned(), if sound { AuditVerb::Confirm } else { AuditVerb::Object });
    apply_transition(&ctx, &found, form, (verb, "verdict"), move |one, today| {
        if builds { Err(MilestoneRefusal::Own) } else { one.record_inspection(sound, &remark, checker, today) }
    })
    .await
}
