//! A stage's address opens its view of the list of matters, under what residents can take part in now.

use crate::lifecycle::matter::list::{build_matter_list, find_state_filter_of_stage};
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::project::{ProjectState, ProjectStep};
use civic::id::{ConversationId, PanelId, PollId, ProjectId, RosterId, SurveyId};
use civic::people::place::{Place, find_village};
use civic::people::standing::{Action, Visibility};
use civic::stage::Stage;
use civic::steps::Steps;
use civic::time::Day;
use civic::token::StrEnum;
use store::Tx;
use store::build::project;
use store::decide::{conversation, panel, poll};
use store::evaluate::survey;
use store::manage::{facility, roster};
use web::pattern::Link;
use web::{FormState, MenuEntry, PageLayout, RequestContext, Route};

/// Maximum number of open surveys, polls, panels or conversations linked.
const OPEN_ACTIVITY_LINKS_MAX: u32 = 10;
/// Maximum number of poll results linked.
const POLL_RESULTS_MAX: u32 = 3;
/// Maximum number of linked projects per state, and of rosters and facilities.
const LINKS_PER_GROUP_MAX: u32 = 5;

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/p/{code}/stages/{stage}", Action::ReadPublic, MenuEntry::Matters, show_place_stage)
            .with_page_caching(),
    ]
}

#[derive(Template)]
#[template(path = "stage/place.html")]
struct StageOffers {
    heading: String,
    links: Vec<Link>,
}

async fn show_place_stage(
    ctx: RequestContext,
    Path((code, stage)): Path<(String, String)>,
    asked: FormState,
) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let stage = Stage::parse(&stage).ok_or(Error::NotFound)?;
    let (ancestors, mut list) = build_matter_list(&ctx, &code, find_state_filter_of_stage(stage), &asked).await?;

    let today = ctx.today;
    let path = ancestors.clone();
    let open = ctx.read_transaction(move |tx| Ok(load_open_activities(tx, stage, &path, today)?)).await?;

    let layout = PageLayout::for_place(&ctx, &ancestors);
    let w = &layout.w;
    let head = &mut list.page.head;
    head.title = w.enum_label(stage);
    head.facts = vec![w.t(&format!("stage-what-{}", stage.as_str()))];
    head.action = find_village(&ancestors).map(|_| Link::new(format!("/need?at={code}"), w.t("place-raise")));
    head.add_more(list_further_pages(&layout, stage, &code), w);

    list.page.html_above = StageOffers { heading: w.t("stage-ways"), links: open.list_links(w) }.render()?;
    list.respond(layout).await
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

impl OpenActivities {
    fn list_links(&self, w: &Locale) -> Vec<Link> {
        let titled = |href: String, key: &str, title: &String| Link::new(href, w.t1(key, "title", title));
        let named = |href: String, key: &str, name: &String| Link::new(href, w.t1(key, "name", name));

        let mut links = Vec::new();
        links.extend(self.polls.iter().map(|(id, title)| titled(format!("/polls/{id}"), "poll-vote-about", title)));
        links.extend(
            self.conversations
                .iter()
                .map(|(id, title)| titled(format!("/conversations/{id}"), "conversation-answer-about", title)),
        );
        links.extend(self.panels.iter().map(|(id, title)| titled(format!("/panels/{id}"), "panel-join-about", title)));
        links.extend(self.told.iter().map(|(id, title)| titled(format!("/polls/{id}"), "poll-told-about", title)));
        links.extend(
            self.projects.iter().map(|(id, name)| named(format!("/projects/{id}/pledge"), "stage-way-pledge", name)),
        );
        links.extend(
            self.rosters.iter().map(|(id, name, n)| {
                Link::new(format!("/rosters/{id}"), w.t2("stage-way-turn", "name", name, "n", *n))
            }),
        );
        links.extend(
            self.facilities.iter().map(|(number, name)| named(format!("/f/{number}/report"), "stage-way-report", name)),
        );
        links.extend(
            self.surveys.iter().map(|(id, title)| titled(format!("/surveys/{id}"), "survey-answer-about", title)),
        );
        links
    }
}

fn list_further_pages(layout: &PageLayout, stage: Stage, code: &str) -> Vec<Link> {
    let opinion = layout.opinion.as_str();
    let pages: &[(&str, &str)] = match stage {
        Stage::Decide => &[
            ("/meetings?at={code}", "place-meetings-all"),
            ("/resolutions?at={code}", "resolutions-title"),
            ("/promises?at={code}", "promises-title"),
            ("/postings?at={code}", "postings-title"),
            ("/look-up", "nav-look-up"),
        ],
        Stage::Build => &[("/projects?at={code}", "projects-title"), ("/doorstep?at={code}", "doorstep-list-title")],
        Stage::Manage => &[("/facilities?at={code}", "facility-list-title")],
        Stage::Evaluate => &[(opinion, "need-opinion-title")],
        Stage::Share => &[
            (opinion, "stage-way-say"),
            ("/mine/honours", "mine-honours"),
            ("/p/{code}/results", "stage-way-results"),
            ("/cases?at={code}", "cases-title"),
            ("/p/{code}/honours", "honours-title"),
        ],
    };
    pages.iter().map(|(pattern, key)| Link::new(pattern.replace("{code}", code), layout.t(key))).collect()
}
