//! Lists the projects of a place.

use app::list_limits::truncate_to_page;
use app::{Result, cells};
use askama::Template;
use axum::response::Response;
use civic::build::project::ProjectState;
use civic::id::ProjectId;
use civic::people::place::find_village;
use civic::people::standing::Visibility;
use civic::token::StrEnum;
use store::build::project;
use web::parts::place::read_at_requested_place;
use web::parts::project::format_project_state;
use web::{ExportFormat, FormState, ListItemLinkView, Page, PageLayout, RequestContext, export_list, query_row_limit};

const PROJECTS_PER_PAGE: u32 = 30;

#[derive(Template)]
#[template(path = "build/project/list.html")]
struct ProjectListPage {
    layout: PageLayout,
    at: String,
    state: String,
    states: Vec<(String, String)>,
    here: String,
    lines: Vec<ListItemLinkView>,
    after: Option<String>,
    first: Option<String>,
}

/// Lists the published projects of a place and its descendants.
pub(super) async fn list_projects(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let state = ProjectState::parse(asked.value("state"));
    let after = ProjectId::parse(asked.value("after"));
    let file = ExportFormat::from_query(&asked);
    let (ancestors, mut rows) = read_at_requested_place(&ctx, &asked, move |tx, own, ancestors| {
        let village = find_village(ancestors).map(|village| village.id);
        Ok(project::list_by_place(tx, own.id, village, state, after, query_row_limit(file, PROJECTS_PER_PAGE))?)
    })
    .await?;
    let w = ctx.locale();
    if let Some(file) = file {
        let head = [
            "list-number",
            "list-name",
            "list-place",
            "list-state",
            "heading-project-lead",
            "list-from",
            "list-until",
            "list-money",
        ];
        let rows = rows.into_iter().map(|line| {
            let (state, plan) = (format_project_state(&line.project, &w), line.project.plan);
            cells![line.number, plan.bare_title, line.place_name, state, plan.lead, plan.from, plan.until, line.money]
        });
        return export_list(&w, file, "projects", head, rows).await;
    }
    let at = ancestors.first().map(|place| place.code.to_string()).unwrap_or_default();
    let state = state.map(StrEnum::as_str).unwrap_or_default().to_owned();
    let here = format!("/projects?at={at}&state={state}");
    let more = truncate_to_page(&mut rows, PROJECTS_PER_PAGE);
    let states = ProjectState::ALL.iter().filter(|one| **one != ProjectState::Draft);
    let page = ProjectListPage {
        after: rows.last().filter(|_| more).map(|last| format!("{here}&after={}", last.project.id)),
        first: after.map(|_| here.clone()),
        lines: rows
            .into_iter()
            .map(|line| {
                let money = line.money.map(|money| w.format_money(&money)).unwrap_or_default();
                let state = line.project.ground.holds().then(|| w.enum_label(line.project.state));
                ListItemLinkView {
                    href: format!("/projects/{}", line.project.id),
                    text: w.join_list(&[&line.number, &state.unwrap_or_default(), &line.place_name, &money]),
                    name: w.format_title(&line.project),
                }
            })
            .collect(),
        states: states.map(|one| (one.as_str().to_owned(), w.enum_label(*one))).collect(),
        state,
        here,
        at,
        layout: PageLayout::for_place(&ctx, &ancestors),
    };
    Page(page).render_ok()
}
