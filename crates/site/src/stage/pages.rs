//! The page of a gate: what must be there before a stage begins.

use super::chain::{drawn, href};
use super::kind_options;
use crate::frame::{Error, Fields, OrRefuse, Page, Result, Route, View, Visit, once};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::code::PublicNumber;
use civic::decide::matter::Matter;
use civic::decide::resolution::Resolution;
use civic::id::PlaceId;
use civic::people::place::{Place, whole_name};
use civic::people::standing::{Action, Post, Visibility};
use civic::record::Verb;
use civic::stage::{
    self as law, Condition, KindRefusal, MatterKind, Passed, Progress, Stage, StageState, Waiver, WaiverForm,
};
use civic::token::Token;
use store::Tx;
use store::build::project;
use store::decide::{matter, resolution};
use store::effect::progress;
use store::people::place;
use store::stage as waivers;

/// The routes of gates and waivers.
pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/stages/{stage}", Action::ReadPublic, show),
        Route::post("/m/{number}/stages/{stage}/open", Action::OpenStage, open),
        Route::post("/m/{number}/stages/{stage}/waive", Action::Waive, waive),
        Route::post("/m/{number}/stages/{stage}/kind", Action::ChangeKind, change_kind),
    ]
}

struct Loaded {
    matter: Matter,
    line: Vec<Place>,
    progress: Progress,
    /// Also those that fell.
    resolutions: Vec<Resolution>,
    waivers: Vec<Waiver>,
}

impl Loaded {
    fn path(&self) -> Vec<PlaceId> {
        self.line.iter().map(|place| place.id).collect()
    }
}

fn load(tx: &mut Tx<'_>, number: &PublicNumber) -> Result<Loaded> {
    let matter = matter::by_number(tx, number)?;
    let line = place::line(tx, matter.place)?;
    let (progress, resolutions) = (progress(tx, matter.id)?, resolution::of_matter(tx, matter.id)?);
    let waivers = waivers::of_matter(tx, matter.id)?;
    Ok(Loaded { matter, line, progress, resolutions, waivers })
}

/// Loads a matter and the stage of the path, and asks whether the visit may do there what its route declared.
async fn entered(visit: &Visit, number: &str, stage: &str) -> Result<(Loaded, Stage, Option<Post>)> {
    let number = PublicNumber::parse(number).map_err(|_| Error::Hidden)?;
    let stage = Stage::parse(stage).filter(|stage| Stage::GATED.contains(stage)).ok_or(Error::Hidden)?;
    let loaded = visit.read(move |tx| load(tx, &number)).await?;
    let post = visit.may(&loaded.path(), Visibility::Public)?;
    Ok((loaded, stage, post))
}

struct ConditionView {
    say: String,
    missing: bool,
    note: String,
}

#[derive(Template)]
#[template(path = "stage/gate.html")]
struct GatePage {
    v: View,
    f: Fields,
    number: String,
    title: String,
    place: String,
    stage: &'static str,
    name: String,
    state: &'static str,
    state_words: String,
    conditions: Vec<ConditionView>,
    /// What can be waived, for who may.
    waivable: Vec<(String, String)>,
    waive: Option<String>,
    open: Option<String>,
    /// Whether only something that is missing keeps it from being opened.
    missing: bool,
    kind: String,
    /// The conditions that end the stage.
    ends: Vec<String>,
    /// The kinds that the reader may choose instead.
    kinds: Vec<(String, String)>,
    /// Whether the reader must ask the township for some kind.
    ask_township: bool,
    /// Address and label of the forms that meet a missing condition.
    ways: Vec<(String, String)>,
}

/// The forms of the open stages with which the reader can meet a condition now.
fn ways(visit: &Visit, loaded: &Loaded, met: &[Condition], number: &str) -> Vec<(String, String)> {
    let (w, path, own) = (visit.w(), loaded.path(), &loaded.matter);
    let at = |tail: &str| format!("/m/{number}/{tail}");
    let owed = loaded
        .progress
        .resolved_promises()
        .filter(|one| one.can_be_done())
        .min_by_key(|one| !one.is_open())
        .map(|one| format!("/promises/{}/done", one.id));
    let survey = loaded.progress.surveys.is_empty().then(|| at("survey"));
    let all = [
        (Condition::Promises, Stage::Build, Action::OpenStage, owed, "gate-way-promise"),
        (Condition::Keeper, Stage::Manage, Action::KeepFacility, Some(at("facility")), "gate-way-keeper"),
        (Condition::Survey, Stage::Evaluate, Action::KeepSurvey, survey, "survey-make"),
        (Condition::Case, Stage::Share, Action::WriteCase, Some(at("case")), "case-write"),
    ];
    let mut ways = Vec::new();
    for (condition, stage, action, href, key) in all {
        let missing = own.kind.asks(condition) && !met.contains(&condition) && own.is_open(stage).is_ok();
        ways.extend(
            href.filter(|href| missing && visit.could(action, &path) && visit.leads_on(href))
                .map(|href| (href, w.t(key))),
        );
    }
    ways
}

async fn show(visit: Visit, Path((number, stage)): Path<(String, String)>) -> Result<Response> {
    let name = visit.signed.as_ref().and_then(|signed| signed.shown_name.clone());
    let f = Fields::empty(&visit.app).with("name", name.unwrap_or_default());
    page(&visit, &number, &stage, f).await
}

async fn page(visit: &Visit, number: &str, stage: &str, f: Fields) -> Result<Response> {
    let (loaded, stage, _) = entered(visit, number, stage).await?;
    let w = visit.w();
    let number = loaded.matter.number.as_ref().map(ToString::to_string).unwrap_or_default();
    let (kind, met) = (loaded.matter.kind, loaded.progress.met(&loaded.matter, visit.today));
    let gate = law::gate(kind, stage, &met, &loaded.waivers);
    let state = loaded.matter.stages.get(stage);
    let ahead = state == StageState::Ahead;
    let missing: Vec<Condition> =
        gate.iter().filter(|(_, passed)| *passed == Passed::Missing).map(|(condition, _)| *condition).collect();
    let conditions = gate
        .iter()
        .map(|(condition, passed)| ConditionView {
            say: w.token(*condition),
            missing: *passed == Passed::Missing,
            note: match passed {
                Passed::Holds => w.t("condition-holds"),
                Passed::Missing => match loaded.progress.tried_from(&loaded.matter) {
                    Some(from) if *condition == Condition::Tried => {
                        w.t1("condition-from", "day", w.day(&from, &visit.today))
                    }
                    _ => w.t("condition-missing"),
                },
                Passed::Waived(waiver) => {
                    let day = w.day(&waiver.waived_on, &visit.today);
                    w.t3("condition-waived", "day", day, "who", &waiver.name, "reason", &waiver.reason)
                }
            },
        })
        .collect();
    let path = loaded.path();
    let here = href(&number, stage);
    let again = !f.errors().is_empty();
    let by = if visit.could(Action::Waive, &path) { Post::Township } else { Post::Committee };
    let changes = visit.could(Action::ChangeKind, &path);
    let changed = |to: MatterKind| loaded.matter.of_kind(to, by, &loaded.resolutions, &loaded.progress.projects);
    let mut kinds = kind_options(&w);
    kinds.retain(|(word, _)| changes && MatterKind::parse(word).is_some_and(|to| changed(to).is_ok()));
    let page = GatePage {
        kind: w.t1("kind-is", "kind", w.token(kind)),
        ends: kind.ends(stage).unwrap_or_default().iter().map(|one| w.token(*one)).collect(),
        kinds,
        ways: ways(visit, &loaded, &met, &number),
        ask_township: changes && MatterKind::ALL.iter().any(|to| changed(*to) == Err(KindRefusal::Decided)),
        title: loaded.matter.title.clone().unwrap_or_default(),
        place: whole_name(&loaded.line),
        stage: stage.as_str(),
        name: w.token(stage),
        state: drawn(state),
        state_words: w.token(state),
        waivable: missing.iter().map(|one| (one.as_str().to_owned(), w.token(*one))).collect(),
        waive: (ahead && !missing.is_empty() && visit.could(Action::Waive, &path)).then(|| format!("{here}/waive")),
        open: (state != StageState::Open && (missing.is_empty() || !ahead) && visit.could(Action::OpenStage, &path))
            .then(|| format!("{here}/open")),
        missing: ahead && !missing.is_empty(),
        conditions,
        number,
        f,
        v: View::of(visit, &loaded.line),
    };
    if again { Page(page).again() } else { Page(page).ok() }
}

/// Opens the stage.
async fn open(visit: Visit, Path((number, stage)): Path<(String, String)>, mut fields: Fields) -> Result<Response> {
    let (loaded, at, post) = entered(&visit, &number, &stage).await?;
    let id = loaded.matter.id;
    let to = format!("/m/{number}#{}", at.as_str());
    let done = once(&visit, post, &fields, move |deed| {
        let own = deed.get(id)?;
        let met = progress(deed.tx, id)?.met(&own, deed.today);
        let opened = own.opened(at, &met, &waivers::of_matter(deed.tx, id)?).refuse()?;
        deed.change(&opened, Verb::Open)?;
        // The work of a stage may be finished before it first opens.
        if let (StageState::Ahead, Some([end, ..])) = (own.stages.get(at), own.kind.ends(at)) {
            deed.progressed(id, *end)?;
        }
        Ok(to.clone())
    })
    .await;
    match fields.accepted(done, "condition", &visit)? {
        Some(done) => Ok(done),
        None => page(&visit, &number, &stage, fields).await,
    }
}

/// Lets a condition pass.
async fn waive(visit: Visit, Path((number, stage)): Path<(String, String)>, mut fields: Fields) -> Result<Response> {
    let (loaded, at, post) = entered(&visit, &number, &stage).await?;
    let w = visit.w();
    let Some(condition) = fields.token::<Condition>("condition", &w) else {
        return page(&visit, &number, &stage, fields).await;
    };
    let post = post.ok_or(Error::Hidden)?;
    let id = loaded.matter.id;
    let to = href(&number, at);
    let typed = fields.clone();
    let done = once(&visit, Some(post), &fields, move |deed| {
        let own = deed.get(id)?;
        let (met, before) = (progress(deed.tx, id)?.met(&own, deed.today), waivers::of_matter(deed.tx, id)?);
        let form = WaiverForm { stage: at, condition, name: typed.value("name"), reason: typed.value("reason") };
        let with = (deed.id(), post, deed.now, deed.today);
        let waiver = law::waive(&own, &form, &met, &before, with)?;
        deed.put(&waiver, Verb::Waive)?;
        deed.moved(id)?;
        Ok(to.clone())
    })
    .await;
    match fields.accepted(done, "condition", &visit)? {
        Some(done) => Ok(done),
        None => page(&visit, &number, &stage, fields).await,
    }
}

/// Corrects the kind of the matter.
async fn change_kind(
    visit: Visit,
    Path((number, stage)): Path<(String, String)>,
    mut fields: Fields,
) -> Result<Response> {
    let (loaded, _, post) = entered(&visit, &number, &stage).await?;
    if let Some(kind) = fields.token::<MatterKind>("kind", &visit.w()) {
        let (id, by, to) = (loaded.matter.id, post.ok_or(Error::Hidden)?, href(&number, Stage::Build));
        let done = once(&visit, post, &fields, move |deed| {
            let (resolutions, projects) = (resolution::of_matter(deed.tx, id)?, project::of_matter(deed.tx, id)?);
            let changed = deed.get(id)?.of_kind(kind, by, &resolutions, &projects).refuse()?;
            deed.change(&changed, Verb::Sort)?;
            Ok(to.clone())
        })
        .await;
        if let Some(done) = fields.accepted(done, "kind", &visit)? {
            return Ok(done);
        }
    }
    page(&visit, &number, &stage, fields).await
}
