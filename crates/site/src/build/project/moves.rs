//! What moves a project on: published, begun, finished, given up.

use super::load::{Loaded, entered};
use crate::frame::{Fields, OrRefuse, Page, Result, View, Visit, once};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::project::{Project, ProjectState};
use civic::decide::matter::Matter;
use civic::record::Verb;
use civic::stage::{Stage, StageState};

#[derive(Template)]
#[template(path = "build/project/state.html")]
struct StatePage {
    v: View,
    f: Fields,
    about: String,
    title: String,
    back: String,
    state: String,
    begin: Option<String>,
    /// Where the gate stands that is not open yet.
    gate: Option<String>,
    built: Option<String>,
    stop: Option<String>,
    /// The draft's form, when publishing it was refused.
    edit: Option<String>,
}

fn state_page(visit: &Visit, loaded: &Loaded, f: Fields) -> Page<StatePage> {
    let w = visit.w();
    let one = &loaded.project;
    let at = |part: &str| format!("/projects/{}/{part}", one.id);
    let open = loaded.matter.stages.get(Stage::Build) == StageState::Open;
    let planned = one.state == ProjectState::Planned;
    Page(StatePage {
        about: loaded.about(&w),
        title: one.plan.title.clone(),
        back: format!("/projects/{}", one.id),
        state: w.token(one.state),
        begin: (planned && open).then(|| at("begin")),
        gate: (planned && !open).then(|| format!("/m/{}/stages/build", loaded.number())),
        built: (one.state == ProjectState::Building).then(|| at("built")),
        stop: matches!(one.state, ProjectState::Planned | ProjectState::Building | ProjectState::Built)
            .then(|| at("stop")),
        edit: (one.state == ProjectState::Draft).then(|| at("edit")),
        f,
        v: View::of(visit, &loaded.line),
    })
}

/// Where the project stands, and what can come next.
pub(super) async fn state_form(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = entered(&visit, &id).await?;
    let f = Fields::empty(&visit.app).with("day", visit.today.to_string());
    state_page(&visit, &loaded, f).ok()
}

/// Runs a move and comes back to the project's page, or says beside its form why not.
async fn moved<F>(visit: &Visit, id: &str, f: Fields, verb: Verb, step: F) -> Result<Response>
where
    F: Fn(&mut store::Tx<'_>, &Project, &Matter) -> Result<Project> + Send + 'static,
{
    let (loaded, post) = entered(visit, id).await?;
    let id = loaded.project.id;
    let living = loaded.matter.id;
    let written = once(visit, post, &f, move |deed| {
        let before = deed.get(id)?;
        let own = deed.get(living)?;
        let after = step(deed.tx, &before, &own)?;
        deed.change(&after, verb)?;
        deed.moved(living)?;
        Ok(format!("/projects/{id}"))
    })
    .await;
    f.or_again(written, "day", visit, async |f| Ok(state_page(visit, &loaded, f))).await
}

/// Publishes the plan.
pub(super) async fn publish(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    let today = visit.today;
    moved(&visit, &id, f, Verb::Post, move |tx, before, own| {
        civic::build::project::only_works(own).refuse()?;
        let cause = store::effect::standing(tx, own.id)?.into_iter().find(|one| Some(one.id) == before.resolution);
        let waivers = store::stage::of_matter(tx, own.id)?;
        Ok(before.published(cause.as_ref(), &waivers, today)?)
    })
    .await
}

/// Begins the works.
pub(super) async fn begin(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let Some(on) = f.day("day", &visit.w()) else { return wrong(&visit, &id, f).await };
    let today = visit.today;
    moved(&visit, &id, f, Verb::Open, move |_, before, own| before.begun(own, on, today).refuse()).await
}

/// Says that the works are finished.
pub(super) async fn built(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let Some(on) = f.day("day", &visit.w()) else { return wrong(&visit, &id, f).await };
    let today = visit.today;
    moved(&visit, &id, f, Verb::Close, move |_, before, _| before.finished(on, today).refuse()).await
}

/// Gives it up, with the reason.
pub(super) async fn stop(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    let today = visit.today;
    let reason = f.value("reason").to_owned();
    moved(&visit, &id, f, Verb::End, move |_, before, _| before.stopped(&reason, today).refuse()).await
}

async fn wrong(visit: &Visit, id: &str, f: Fields) -> Result<Response> {
    let (loaded, _) = entered(visit, id).await?;
    state_page(visit, &loaded, f).again()
}
