//! A stage's page for a place: what the stage is, what a resident can do in it now, and the matters in it.

use crate::lifecycle::matter::{MatterRowView, build_matter_rows, export_matter_list};
use app::list_limits::truncate_to_page;
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::project::{ProjectState, ProjectStep};
use civic::id::{ConversationId, MatterId, PanelId, PollId, ProjectId, RosterId, SurveyId};
use civic::people::place::{Place, PlaceCode, PlaceLevel, find_village};
use civic::people::standing::{Action, Visibility};
use civic::stage::Stage;
use civic::steps::Steps;
use civic::time::{Day, Timestamp};
use civic::token::StrEnum;
use store::Tx;
use store::build::project;
use store::decide::{conversation, panel, poll};
use store::evaluate::survey;
use store::lifecycle::matter::{self, PlaceListScope, ProgressFilter};
use store::manage::{facility, roster};
use store::people::place;
use web::parts::place::build_place_header;
use web::{ExportFormat, FormState, MenuEntry, Page, PageLayout, RequestContext, Route, query_row_limit};

/// Maximum number of open surveys, polls, panels or conversations linked.
const OPEN_ACTIVITY_LINKS_MAX: u32 = 10;
/// Maximum number of poll results linked.
const POLL_RESULTS_MAX: u32 = 3;
/// Maximum number of linked projects per state, and of rosters and facilities.
const LINKS_PER_GROUP_MAX: u32 = 5;
const MATTERS_PER_PAGE: u32 = 20;

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/p/{code}/stages/{stage}", Action::ReadPublic, MenuEntry::Matters, show_place_stage)
            .with_page_caching(),
    ]
}

struct ActionLink {
    href: String,
    text: String,
}

#[derive(Template)]
#[template(path = "stage/place.html")]
struct StagePage {
    layout: PageLayout,
    stage: &'static str,
    name: String,
    what: String,
    /// Navigation links to the stages.
    others: Vec<(&'static str, String, String)>,
    ways: Vec<ActionLink>,
    note: String,
    lines: Vec<MatterRowView>,
    here: String,
    after: Option<String>,
    first: Option<String>,
}

async fn show_place_stage(
    ctx: RequestContext,
    Path((code, stage)): Path<(String, String)>,
    fields: FormState,
) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let code = PlaceCode::parse(&code).ok_or(Error::NotFound)?;
    let stage = Stage::parse(&stage).ok_or(Error::NotFound)?;
    let after = fields
        .value("after")
        .split_once('.')
        .and_then(|(at, id)| Some((Timestamp::from_millis(at.parse().ok()?), MatterId::parse(id)?)));
    let (today, file) = (ctx.today, ExportFormat::from_query(&fields));
    let (ancestors, mut rows, open) = ctx
        .read_transaction(move |tx| {
            let ancestors = place::get_with_ancestors_by_code(tx, code, today)?;
            let rows = matter::list_public(
                tx,
                PlaceListScope::from_ancestors(&ancestors),
                ProgressFilter::OpenIn(stage),
                None,
                after,
                query_row_limit(file, MATTERS_PER_PAGE),
            )?;
            let open = load_open_activities(tx, stage, &ancestors, today)?;
            Ok((ancestors, rows, open))
        })
        .await?;
    if let Some(file) = file {
        return export_matter_list(&ctx, file, rows).await;
    }
    let w = ctx.locale();
    let own = ancestors.first().ok_or(Error::NotFound)?;
    let near = matches!(own.kind.level(), PlaceLevel::Village | PlaceLevel::Hamlet);
    let brand = build_place_header(&ancestors);
    let here = format!("{}/stages/{}", brand.href, stage.as_str());
    let more = truncate_to_page(&mut rows, MATTERS_PER_PAGE);
    let next = rows.last().filter(|_| more);
    let layout = PageLayout::new(&ctx).with_place_header_and_phone(&brand);
    let page = StagePage {
        stage: stage.as_str(),
        name: w.enum_label(stage),
        what: w.t(&format!("stage-what-{}", stage.as_str())),
        others: Stage::ALL
            .iter()
            .map(|one| (one.as_str(), w.enum_label(*one), format!("{}/stages/{}", brand.href, one.as_str())))
            .collect(),
        ways: build_action_links(&layout, stage, &own.code.to_string(), near, &open),
        note: w.t(&format!("stage-note-{}", stage.as_str())),
        lines: build_matter_rows(&rows, &ctx),
        after: next.map(|last| format!("{here}?after={}.{}", last.moved_at.millis(), last.matter.id.public_alias())),
        first: after.map(|_| here.clone()),
        here,
        layout,
    };
    Page(page).render_ok()
}

/// The activities of a stage that residents can currently take part in, each with its name.
#[derive(Default)]
struct OpenActivities {
    /// Projects that accept contributions.
    projects: Vec<(ProjectId, String)>,
    /// The facilities to link to, as (public number, name).
    facilities: Vec<(String, String)>,
    /// Duty rosters with unfilled shifts, and the number of people still needed.
    rosters: Vec<(RosterId, String, i64)>,
    /// Priority votes that are open.
    polls: Vec<(PollId, String)>,
    /// Priority votes with a result.
    told: Vec<(PollId, String)>,
    /// Conversations that are open.
    conversations: Vec<(ConversationId, String)>,
    /// Panels that are recruiting.
    panels: Vec<(PanelId, String)>,
    /// Surveys that are open.
    surveys: Vec<(SurveyId, String)>,
}

/// Loads the stage's open activities at the first place of `ancestors`.
fn load_open_activities(
    tx: &mut Tx<'_>,
    stage: Stage,
    ancestors: &[Place],
    today: Day,
) -> store::Result<OpenActivities> {
    let mut open = OpenActivities::default();
    let Some(own) = ancestors.first().map(|place| place.id) else { return Ok(open) };
    match stage {
        Stage::Build => {
            let village = find_village(ancestors).map(|village| village.id);
            for state in [ProjectState::Building, ProjectState::Planned] {
                let listed = project::list_by_place(tx, own, village, Some(state), None, LINKS_PER_GROUP_MAX)?;
                let wanted = listed.into_iter().filter(|one| one.project.allows(ProjectStep::Pledge));
                open.projects.extend(wanted.map(|one| (one.project.id, one.project.plan.bare_title)));
            }
        }
        Stage::Manage => {
            // Roster shifts are offered only at village level and below, where people live.
            if let Some(village) = find_village(ancestors) {
                open.rosters = roster::list_rosters_with_vacancies(tx, village.id, own, today, LINKS_PER_GROUP_MAX)?;
            }
            let listed = facility::list_by_place(tx, own, None, None, None, LINKS_PER_GROUP_MAX)?
                .into_iter()
                .map(|line| line.facility);
            open.facilities.extend(listed.map(|one| (one.number.to_string(), one.sheet.name)));
        }
        Stage::Evaluate => open.surveys = survey::list_open_for_place(tx, own, today, OPEN_ACTIVITY_LINKS_MAX)?,
        Stage::Decide => {
            open.polls = poll::list_open(tx, own, today, OPEN_ACTIVITY_LINKS_MAX)?;
            open.told = poll::list_with_results(tx, own, POLL_RESULTS_MAX)?;
            open.panels = panel::list_accepting_volunteers(tx, own, today, OPEN_ACTIVITY_LINKS_MAX)?;
            open.conversations = conversation::list_open_conversations(tx, own, today, OPEN_ACTIVITY_LINKS_MAX)?;
        }
        Stage::Share => {}
    }
    Ok(open)
}

/// Links to what a resident can do in a stage, then to related lists. Actions on a single matter are on that matter's
/// page.
fn build_action_links(
    layout: &PageLayout,
    stage: Stage,
    code: &str,
    near: bool,
    open: &OpenActivities,
) -> Vec<ActionLink> {
    let way = |href: String, key: &str| ActionLink { href, text: layout.t(key) };
    let raise = || near.then(|| way(format!("/need?at={code}"), "place-raise"));
    let mut ways = Vec::new();
    match stage {
        Stage::Decide => {
            ways.extend(open.polls.iter().map(|(id, title)| ActionLink {
                href: format!("/polls/{id}"),
                text: layout.w.t1("poll-vote-about", "title", title),
            }));
            ways.extend(open.conversations.iter().map(|(id, title)| ActionLink {
                href: format!("/conversations/{id}"),
                text: layout.w.t1("conversation-answer-about", "title", title),
            }));
            ways.extend(open.panels.iter().map(|(id, title)| ActionLink {
                href: format!("/panels/{id}"),
                text: layout.w.t1("panel-join-about", "title", title),
            }));
            ways.extend(raise());
            ways.extend(open.told.iter().map(|(id, title)| ActionLink {
                href: format!("/polls/{id}"),
                text: layout.w.t1("poll-told-about", "title", title),
            }));
            ways.push(way(format!("/meetings?at={code}"), "place-meetings-all"));
            ways.push(way(format!("/resolutions?at={code}"), "resolutions-title"));
            ways.push(way(format!("/promises?at={code}"), "promises-title"));
            ways.push(way(format!("/postings?at={code}"), "postings-title"));
            ways.push(way("/look-up".to_owned(), "nav-look-up"));
        }
        Stage::Build => {
            ways.extend(open.projects.iter().map(|(id, name)| ActionLink {
                href: format!("/projects/{id}/pledge"),
                text: layout.w.t1("stage-way-pledge", "name", name),
            }));
            // With no projects, offer to raise a need instead.
            ways.extend(raise().filter(|_| open.projects.is_empty()));
            ways.push(way(format!("/projects?at={code}"), "projects-title"));
            ways.push(way(format!("/doorstep?at={code}"), "doorstep-list-title"));
        }
        Stage::Manage => {
            ways.extend(open.rosters.iter().map(|(id, name, n)| ActionLink {
                href: format!("/rosters/{id}"),
                text: layout.w.t2("stage-way-turn", "name", name, "n", *n),
            }));
            ways.extend(open.facilities.iter().map(|(number, name)| ActionLink {
                href: format!("/f/{number}/report"),
                text: layout.w.t1("stage-way-report", "name", name),
            }));
            ways.extend(raise().filter(|_| open.facilities.is_empty()));
            ways.push(way(format!("/facilities?at={code}"), "facility-list-title"));
        }
        Stage::Evaluate => {
            ways.extend(open.surveys.iter().map(|(id, title)| ActionLink {
                href: format!("/surveys/{id}"),
                text: layout.w.t1("survey-answer-about", "title", title),
            }));
            ways.push(way(layout.opinion.clone(), "need-opinion-title"));
        }
        Stage::Share => {
            ways.push(way(layout.opinion.clone(), "stage-way-say"));
            ways.push(way("/mine/honours".to_owned(), "mine-honours"));
            ways.push(way(format!("/p/{code}/results"), "stage-way-results"));
            ways.push(way(format!("/cases?at={code}"), "cases-title"));
            ways.push(way(format!("/p/{code}/honours"), "honours-title"));
        }
    }
    ways
}
