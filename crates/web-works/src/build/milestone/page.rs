//! The public page of a project's progress, and the form on it that plans a milestone.

use crate::build::project::load_authorised_project;
use app::{Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::milestone::{self as law, Milestone, MilestoneState, MilestoneStep};
use civic::build::project::Project;
use civic::manage::roster::{Roster, RosterState};
use civic::people::responsibility::{ResponsibilityRole, ResponsibilitySubjectKind};
use civic::people::standing::Action;
use civic::record::AuditVerb;
use civic::steps::Steps;
use civic::time::Day;
use store::RowWithExtraColumn;
use store::build::milestone::{self, MilestoneDetails};
use store::manage::roster;
use web::parts::matrix_permissions;
use web::parts::milestone::describe_progress;
use web::parts::project::{ProjectData, load_project_data, parse_project_id};
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, idempotent_write};

/// The localised view of a milestone.
pub(super) struct MilestoneView {
    pub(super) id: String,
    pub(super) what: String,
    pub(super) state: String,
    /// Label for the days overdue.
    pub(super) late: Option<String>,
    pub(super) notes: Vec<String>,
    /// URL and description of each photo.
    pub(super) photos: Vec<(String, String)>,
    pub(super) links: Vec<(String, String)>,
}

pub(super) fn build_milestone_view(row: &MilestoneDetails, project: &Project, w: &Locale, today: Day) -> MilestoneView {
    let one = &row.milestone;
    let day = |day: Day| w.format_day(&day, &today);
    let is_awaited = one.state == MilestoneState::Planned && project.ground.holds();
    let mut notes: Vec<String> = row.progress.iter().filter(|text| !text.is_empty()).cloned().collect();
    if one.planned_on != one.due_on {
        notes.push(w.t1("milestone-first-planned", "day", day(one.planned_on)));
    }
    notes.extend(one.reason.clone());
    if let Some(on) = one.checked_on {
        let who = row.checker.clone().unwrap_or_else(|| w.t("milestone-monitors"));
        let key = if one.state == MilestoneState::Checked { "milestone-found-sound" } else { "milestone-found-rework" };
        notes.push(
            w.t3(key, "who", who, "day", day(on), "remark", one.remark.as_deref().unwrap_or_default())
                .trim_end()
                .to_owned(),
        );
    }
    let photo =
        |n: i64| Some((format!("/works/{}/photo/{n}", one.note?), w.t2("facility-photo", "name", &one.what, "n", n)));
    MilestoneView {
        id: format!("milestone-{}", one.id),
        what: one.what.clone(),
        state: match one.reached_on {
            Some(on) => w.join_list(&[&day(on), &w.enum_label(one.state)]),
            None if is_awaited => w.t1("milestone-due", "day", day(one.due_on)),
            None => w.enum_label(one.state),
        },
        late: (is_awaited && project.ended_on.is_none() && one.due_on < today)
            .then(|| w.t1("days-over", "n", one.due_on.days_until(today))),
        notes,
        photos: (1..=row.photos).filter_map(photo).collect(),
        links: Vec::new(),
    }
}

fn build_roster_item(
    RowWithExtraColumn(one, lacking): &RowWithExtraColumn<Roster, i64>,
    w: &Locale,
) -> ListItemLinkView {
    let text = match (one.state, *lacking) {
        (RosterState::Closed, _) => w.enum_label(one.state),
        (RosterState::Open, 0) => w.t("roster-nobody-missing"),
        (RosterState::Open, n) => w.t1("roster-missing", "n", n),
    };
    ListItemLinkView { href: format!("/rosters/{}", one.id), name: one.title.clone(), text }
}

#[derive(Template)]
#[template(path = "build/milestone/list.html")]
struct MilestoneListPage {
    layout: PageLayout,
    form: FormState,
    title: String,
    project: String,
    headway: Option<String>,
    steps: Vec<MilestoneView>,
    plans: bool,
    rosters: Vec<ListItemLinkView>,
    calls: bool,
    monitors: Vec<ListItemLinkView>,
    /// URL of the project's responsibility matrix, shown to staff who can appoint a monitoring group there.
    matrix: Option<String>,
}

async fn build_list_page(
    ctx: &RequestContext,
    loaded: &ProjectData,
    form: FormState,
) -> Result<Page<MilestoneListPage>> {
    let (id, today, w, path) = (loaded.project.id, ctx.today, ctx.locale(), loaded.place_path());
    let read = ctx.read_transaction(move |tx| {
        Ok((
            milestone::list_details(tx, id)?,
            roster::list_by_project(tx, id, today)?,
            store::people::responsibility::list_with_organisations(tx, id.uuid())?,
        ))
    });
    let (rows, rosters, matrix) = read.await?;
    let organises = matrix_permissions::has_responsibility_role(
        ctx,
        id.uuid(),
        matrix_permissions::MAINTENANCE_RESPONSIBILITY_ROLES,
    )
    .await?;
    let builds = organises || ctx.is_allowed(Action::KeepWorks, &path);
    let checks = !builds
        && (ctx.is_allowed(Action::ConfirmWorks, &path)
            || matrix_permissions::has_responsibility_role(ctx, id.uuid(), matrix_permissions::MONITOR_ROLES).await?);
    let (project, running) = (format!("/projects/{id}"), loaded.project.ended_on.is_none());
    let step = |row: &MilestoneDetails| {
        let (mut view, own) = (build_milestone_view(row, &loaded.project, &w, today), row.milestone.id);
        if builds && running && row.milestone.allows(MilestoneStep::MoveOrDrop) {
            view.links.push((format!("/milestones/{own}"), w.t("milestone-handle")));
        }
        if checks && row.milestone.allows(MilestoneStep::Check) {
            view.links.push((format!("/milestones/{own}/check"), w.t("milestone-check")));
        }
        view
    };
    let monitors = matrix
        .iter()
        .filter(|one| one.line.role == ResponsibilityRole::Check && one.line.is_valid_on(today))
        .filter_map(|one| {
            let href = format!("/organisations/{}", one.line.organisation?);
            Some(ListItemLinkView { href, name: one.name.clone()?, text: one.contact.clone().unwrap_or_default() })
        });
    let milestones: Vec<Milestone> = rows.iter().map(|row| row.milestone.clone()).collect();
    let at_work = loaded.project.takes_help();
    Ok(Page(MilestoneListPage {
        title: w.format_title(&loaded.project),
        headway: law::compute_progress(&milestones, id)
            .filter(|_| loaded.project.ground.holds())
            .map(|headway| describe_progress(&headway, &w)),
        steps: rows.iter().map(step).collect(),
        plans: builds && at_work,
        rosters: rosters.iter().map(|row| build_roster_item(row, &w)).collect(),
        calls: at_work
            && (organises || ctx.is_allowed(Action::PlanProject, &path))
            && ctx.is_link_target_active(&format!("{project}/roster")),
        monitors: monitors.collect(),
        matrix: ctx.is_allowed(Action::KeepMatrix, &path).then(|| {
            web::parts::responsibility::subject::matrix_url(ResponsibilitySubjectKind::Project, &id.to_string())
        }),
        project,
        form,
        layout: PageLayout::for_place(ctx, &loaded.ancestors).with_matter(&loaded.matter),
    }))
}

pub(super) async fn list_milestones(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    // Authorise this as a plain read. The form that creates a milestone posts to the same URL, and its stricter roles
    // must not apply here.
    let id = parse_project_id(&id)?;
    let loaded = ctx.read_transaction(move |tx| load_project_data(tx, id)).await?;
    ctx.authorise(&loaded.place_path(), loaded.visibility())?;
    build_list_page(&ctx, &loaded, FormState::empty(&ctx.app)).await?.render_ok()
}

pub(super) async fn create_milestone(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_project(&ctx, &id).await?;
    let Some(day) = form.parse_day("day", &ctx.locale()) else {
        return build_list_page(&ctx, &loaded, form).await?.render_unprocessable();
    };
    let (id, what) = (loaded.project.id, form.value("what").to_owned());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let (project, others) = (uow.get(id)?, milestone::list_by_project(uow.tx, id)?);
        let one = law::plan_milestone(&project, &others, (&what, day), (uow.new_id(), uow.today))?;
        uow.insert(&one, AuditVerb::Create)?;
        Ok(format!("/projects/{id}/milestones#milestone-{}", one.id))
    })
    .await;
    form.respond_or_redisplay_form(written, "what", &ctx, |form| build_list_page(&ctx, &loaded, form)).await
}
