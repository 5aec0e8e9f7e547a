//! A programme's work plan: its goals, all its tasks by month with their evidence, and the places that take part.

use super::pages::{ProgrammeWithPlace, format_period};
use app::export::IntoCell;
use app::{Locale, Result, cells};
use askama::Template;
use axum::response::Response;
use civic::id::{ProgrammeId, TaskId};
use civic::people::doer::Doer;
use civic::people::responsibility::ResponsibilitySubjectKind;
use civic::people::standing::{Action, StaffRole};
use civic::programme::programme::{Programme, ProgrammeStep};
use civic::programme::work_plan::{Task, TaskOwner, TaskState, TaskStep};
use civic::steps::Steps;
use civic::time::Day;
use store::Tx;
use store::programme::work_plan::TaskNames;
use store::programme::{evidence, programme, work_plan};
use web::parts::evidence_link::{self, EvidenceLinkView};
use web::parts::matrix_permissions::{LEAD_ROLES, has_responsibility_role};
use web::parts::responsibility::view::render_matrix_section;
use web::pattern::WholeList;
use web::{ExportFormat, Page, PageLayout, RequestContext, export_list};

/// Its name among the lists behind the programme's board.
pub(super) const LIST: &str = "tasks";

pub(super) fn format_href(id: ProgrammeId) -> String {
    WholeList::format_href(&format!("/programmes/{id}"), LIST)
}

struct PlaceBrandTextView {
    href: String,
    place: String,
    text: String,
}

struct TaskView {
    id: TaskId,
    goal: String,
    state: String,
    owner: (String, String),
    helpers: Vec<(String, String)>,
    due: String,
    left: Option<String>,
    late: bool,
    rests: String,
    reason: Option<String>,
    evidence: Vec<EvidenceLinkView>,
    promise: Option<String>,
    keep: Option<String>,
}

/// The tasks due in one month of the roadmap.
struct RoadmapMonthView {
    title: String,
    tasks: Vec<TaskView>,
}

#[derive(Template)]
#[template(path = "programme/programme/plan.html")]
struct PlanPage {
    layout: PageLayout,
    name: String,
    meta: String,
    goals: String,
    plan: String,
    brands: Vec<PlaceBrandTextView>,
    road: Vec<RoadmapMonthView>,
    here: String,
    task: Option<String>,
    matrix: String,
}

pub(super) async fn show_plan(
    ctx: &RequestContext,
    loaded: &ProgrammeWithPlace,
    file: Option<ExportFormat>,
) -> Result<Response> {
    let id = loaded.noun.id;
    let own = loaded.noun.clone();
    let (w, today) = (ctx.locale(), ctx.today);
    let words = w.clone();
    let (brands, tasks, names, promises) = ctx
        .read_transaction(move |tx| {
            let brands = list_places_with_brands(tx, &own)?;
            let tasks = work_plan::list_by_programme(tx, id)?;
            let links: Vec<_> = tasks.iter().flat_map(|task| task.evidence.iter().copied()).collect();
            let known = evidence::resolve_links(tx, &links)?;
            let names = TaskNames::load(tx, &tasks)?;
            let tasks: Vec<_> = tasks
                .into_iter()
                .map(|task| {
                    let evidence = evidence_link::build_link_views(&known, &task.evidence, &words, today);
                    (task, evidence)
                })
                .collect();

            Ok((brands, tasks, names, store::decide::promise::list_ids_by_programme(tx, id)?))
        })
        .await?;
    let path = loaded.place_path();
    if let Some(file) = file {
        return export_tasks(&w, file, &loaded.noun, tasks.into_iter().map(|(task, _)| task).collect(), &names).await;
    }
    let one = &loaded.noun;
    let is_open = one.allows(ProgrammeStep::Plan);
    let keeps = ctx.may_take(one, ProgrammeStep::Plan, &path);
    let plans = keeps || (is_open && has_responsibility_role(ctx, id.uuid(), LEAD_ROLES).await?);
    let above = list_doers_above(ctx, one).await?;

    let mut road: Vec<(i16, i8, RoadmapMonthView)> = Vec::new();
    for (task, evidence) in tasks {
        let (year, month) = (task.due.year(), task.due.month());
        let promise = promises.iter().find(|(of, _)| *of == task.id).map(|(_, id)| format!("/promises/{id}"));
        let is_doer =
            task.helpers.iter().chain(&task.owner.doer.organisation()).any(|id| ctx.is_acting_for_organisation(*id))
                || ctx.is_allowed(Action::KeepOrganisation, task.owner.doer.office().as_slice())
                || (task.owner.is_for_each && above.contains(&task.owner.doer));

        let mut view = build_task_view(&task, evidence, promise, &names, &w, today, plans || (is_doer && is_open));
        if one.closed.is_some() && task.state == TaskState::Open {
            view = TaskView { state: w.t("task-unfinished"), left: None, late: false, ..view };
        }

        match road.last_mut().filter(|(y, m, _)| (*y, *m) == (year, month)) {
            Some((_, _, last)) => last.tasks.push(view),
            None => {
                let title = w.t2("programme-month", "year", i64::from(year), "month", i64::from(month));
                road.push((year, month, RoadmapMonthView { title, tasks: vec![view] }));
            }
        }
    }
    let page = PlanPage {
        name: one.name.clone(),
        meta: w.join_list(&[
            &loaded.ancestors.first().map(|p| p.name.clone()).unwrap_or_default(),
            &format_period(one, &w, today),
        ]),
        goals: one.goals.clone(),
        plan: w.t1("programme-plan-is", "plan", &one.plan),
        brands: brands
            .iter()
            .map(|line| PlaceBrandTextView {
                href: format!("/p/{}", line.place_code),
                place: line.place_name.clone(),
                text: line.brand.text.clone(),
            })
            .collect(),
        road: road.into_iter().map(|(_, _, month)| month).collect(),
        here: format!("/programmes/{id}"),
        matrix: render_matrix_section(
            ctx,
            (ResponsibilitySubjectKind::Programme, id.uuid()),
            &id.to_string(),
            &loaded.ancestors,
        )
        .await?,
        task: plans.then(|| format!("/programmes/{id}/task")).filter(|href| ctx.is_link_target_active(href)),
        layout: loaded.page_layout(ctx),
    };
    Page(page).render_ok()
}

/// Those whose tasks for each township or branch are the user's too.
async fn list_doers_above(ctx: &RequestContext, of: &Programme) -> Result<Vec<Doer>> {
    let own = ctx.acting_organisation().map(|own| own.id);
    let own = ctx.read_transaction(move |tx| Ok(own.map(|id| tx.get(id)).transpose()?)).await?;
    let parent = own.filter(|own| own.branch).and_then(|own| own.parent).map(Doer::Organisation);
    let is_township = ctx.principal().standings.iter().any(|post| post.role == StaffRole::Township);

    Ok(parent.into_iter().chain(is_township.then_some(Doer::Office(of.place))).collect())
}

fn build_task_view(
    task: &Task,
    evidence: Vec<EvidenceLinkView>,
    promise: Option<String>,
    names: &TaskNames,
    w: &Locale,
    today: Day,
    keeps: bool,
) -> TaskView {
    let named = |owner: TaskOwner| {
        let href = names
            .find_office(owner)
            .map_or_else(|| format!("/organisations/{}", owner.doer.uuid()), |place| format!("/p/{}", place.code));
        (href, names.name(owner))
    };
    let late = task.is_overdue(today);
    let open = task.allows(TaskStep::Show);
    TaskView {
        id: task.id,
        goal: task.goal.clone(),
        state: match task.ended {
            Some(day) => w.join_list(&[&w.enum_label(task.state), &w.format_day(&day, &today)]),
            None => w.enum_label(task.state),
        },
        owner: named(task.owner),
        helpers: task.helpers.iter().map(|id| named((*id).into())).collect(),
        due: super::task::describe_deadline(task.deadline(), w, today),
        left: (open && !task.is_standing).then(|| w.format_days_left(today.days_until(task.due))),
        late,
        rests: match &task.funding {
            Some(funding) => w.t2("task-rests-funded", "document", &task.document, "funding", funding),
            None => w.t1("task-rests", "document", &task.document),
        },
        reason: task.reason.as_ref().map(|reason| w.t1("task-dropped-because", "reason", reason)),
        evidence,
        promise,
        keep: (keeps && open).then(|| format!("/tasks/{}", task.id)),
    }
}

/// A brand that a selection chose replaces one that was typed.
fn list_places_with_brands(tx: &mut Tx<'_>, of: &Programme) -> Result<Vec<programme::ListedLocalBrand>> {
    let mut places = programme::list_brands(tx, of.id)?;

    // A place's latest brand comes first, and so is written last.
    for chosen in store::evaluate::survey::list_brands(tx, of.place)?.into_iter().rev() {
        if let Some(listed) = places.iter_mut().find(|one| one.brand.place == chosen.place) {
            listed.brand.text = chosen.name;
        }
    }
    Ok(places)
}

/// Each row names the programme too, so that the file reads back as a draft whichever rows are deleted.
async fn export_tasks(
    w: &Locale,
    file: ExportFormat,
    of: &Programme,
    tasks: Vec<Task>,
    names: &TaskNames,
) -> Result<Response> {
    let head = [
        "heading-task-goal",
        "heading-task-owner",
        "heading-task-helpers",
        "list-due",
        "list-state",
        "list-ended",
        "task-document",
        "heading-task-funding",
        "programme-column-name",
        "programme-column-brand",
        "programme-column-goals",
        "programme-column-plan",
        "programme-column-from",
        "programme-column-until",
    ];

    let rows = tasks.into_iter().map(|task| {
        let helpers = names.name_helpers(&task);
        let helpers = w.join_names(&helpers);
        let due = if task.is_standing { w.t("task-standing").into_cell() } else { task.due.into_cell() };

        cells![
            task.goal,
            names.name(task.owner),
            helpers,
            due,
            w.enum_label(task.state),
            task.ended,
            task.document,
            task.funding,
            of.name.clone(),
            of.brand.clone(),
            of.goals.clone(),
            of.plan.clone(),
            of.from,
            of.until
        ]
    });
    export_list(w, file, "tasks", head, rows).await
}
