//! Lists the projects of a place.

use app::Result;
use axum::response::Response;
use civic::build::project::{Project, ProjectState};
use civic::id::{MatterId, ProjectId};
use civic::people::place::find_village;
use civic::people::standing::Visibility;
use civic::stage::Stage;
use civic::token::StrEnum;
use store::build::project::{self, ListedProject};
use store::lifecycle::matter;
use web::parts::photo_pair::{choose_face, load_photo_pairs};
use web::parts::place::{build_list_address, read_at_requested_place};
use web::parts::project::format_project_state;
use web::pattern::{Cell, Column, Head, Link, List, ListQuery, ListWords, TagKind, Views, move_to_place};
use web::{FormState, PageLayout, RequestContext};

const WORDS: ListWords = ListWords { search_hint: "finder-by-title-or-number", empty: "projects-none" };
const VIEWS: [Option<ProjectState>; 6] = [
    None,
    Some(ProjectState::Planned),
    Some(ProjectState::Building),
    Some(ProjectState::Built),
    Some(ProjectState::Accepted),
    Some(ProjectState::Stopped),
];

pub(super) fn choose_tag_kind(project: &Project) -> TagKind {
    match project.state {
        _ if !project.ground.holds() => TagKind::Idle,
        ProjectState::Draft | ProjectState::Stopped => TagKind::Idle,
        ProjectState::Planned | ProjectState::Building | ProjectState::Built => TagKind::Open,
        ProjectState::Accepted => TagKind::Ended,
    }
}

/// Lists the published projects of a place and its descendants.
pub(super) async fn list_projects(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let state = ProjectState::parse(asked.value("state"));
    let after = ProjectId::parse(asked.value("after"));
    let query = ListQuery::parse(&asked);
    let (ancestors, (found, photos)) = read_at_requested_place(&ctx, &asked, move |tx, own, ancestors| {
        let village = find_village(ancestors).map(|village| village.id);
        let searched = |row: &ListedProject| format!("{} {}", row.number, row.project.plan.bare_title);
        let found =
            query.load(tx, Views { all: &VIEWS, open: state }, after, &searched, |tx, state, after, rows_max| {
                project::list_by_place(tx, own.id, village, state, after, rows_max)
            })?;

        let shown: Vec<MatterId> =
            found.rows.iter().filter(|_| !found.is_export()).map(|row| row.project.matter).collect();
        let matters = matter::list_by_ids(tx, &shown)?;
        Ok((found, load_photo_pairs(tx, &matters)?))
    })
    .await?;

    let w = ctx.locale();
    let layout = PageLayout::for_place(&ctx, &ancestors);
    let mut head = Head::new(w.t1("projects-of", "name", &layout.place));
    head.add_more([Link::new(build_list_address("/doorstep", &ancestors).href(), w.t("doorstep-list-title"))], &w);

    let here = build_list_address("/projects", &ancestors).with_token("state", state);
    let mut list = List::new(&ctx, head, &here, WORDS, found);
    list.set_token_views("state", &VIEWS);
    list.set_cursor(|here, last| here.with("after", last.project.id));
    list.page.file_name = Some("projects".to_owned());
    list.page.add_places(&ancestors, move_to_place).await?;

    list.add_column(Column::SUBTITLE.exported_as("list-number"), |row| row.number.clone());
    list.add_column(Column::title("column-title").exported_as("list-name"), |ListedProject { project, .. }| {
        let title = Cell::new(&project.plan.bare_title).shown_as(w.format_title(project));
        title.linked(format!("/projects/{}", project.id)).with_face(choose_face(&photos, project.matter, Stage::Build))
    });
    list.add_column(Column::fact("column-place").exported_as("list-place"), |row| row.place_name.clone());
    list.add_column(Column::state("column-state").exported_as("list-state"), |row| {
        Cell::new(format_project_state(&row.project, &w)).tagged(choose_tag_kind(&row.project))
    });
    list.add_column(Column::detail("column-lead").exported_as("heading-project-lead"), |row| {
        Cell::new(row.project.plan.lead.clone())
    });
    list.add_column(Column::exported("list-from"), |row| row.project.plan.from);
    list.add_column(Column::detail("column-planned-end").exported_as("list-until"), |row| row.project.plan.until);
    list.add_column(Column::figure("column-budget").exported_as("list-money"), |row| row.money);
    list.respond(layout).await
}
