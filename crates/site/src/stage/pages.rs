//! The page of a gate: what must be there before a stage begins.

use super::chain::{drawn, href};
use super::met;
use crate::frame::{Error, Fields, OrRefuse, Page, Result, Route, View, Visit, once};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::code::PublicNumber;
use civic::decide::matter::Matter;
use civic::id::PlaceId;
use civic::people::place::{Place, whole_name};
use civic::people::standing::{Action, Post, Visibility};
use civic::record::Verb;
use civic::stage::{self as law, Condition, Passed, Stage, StageState, Waiver, WaiverForm};
use civic::token::Token;
use store::Tx;
use store::decide::matter;
use store::people::place;
use store::stage as waivers;

/// The routes of gates and waivers.
pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/stages/{stage}", Action::ReadPublic, show),
        Route::post("/m/{number}/stages/{stage}/open", Action::OpenStage, open),
        Route::post("/m/{number}/stages/{stage}/waive", Action::Waive, waive),
    ]
}

struct Loaded {
    matter: Matter,
    line: Vec<Place>,
    met: Vec<Condition>,
    waivers: Vec<Waiver>,
}

impl Loaded {
    fn path(&self) -> Vec<PlaceId> {
        self.line.iter().map(|place| place.id).collect()
    }
}

fn load(tx: &mut Tx<'_>, number: &PublicNumber, today: civic::time::Day) -> Result<Loaded> {
    let matter = matter::by_number(tx, number)?;
    let line = place::line(tx, matter.place)?;
    let met = met(tx, &matter, today)?;
    let waivers = waivers::of_matter(tx, matter.id)?;
    Ok(Loaded { matter, line, met, waivers })
}

/// Loads a matter and the stage of the path, and asks whether the visit may do there what its route declared.
async fn entered(visit: &Visit, number: &str, stage: &str) -> Result<(Loaded, Stage, Option<Post>)> {
    let number = PublicNumber::parse(number).map_err(|_| Error::Hidden)?;
    let stage = Stage::parse(stage).filter(|stage| Stage::GATED.contains(stage)).ok_or(Error::Hidden)?;
    let today = visit.today;
    let loaded = visit.read(move |tx| load(tx, &number, today)).await?;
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
    let gate = law::gate(stage, &loaded.met, &loaded.waivers);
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
                Passed::Missing => w.t("condition-missing"),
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
    let page = GatePage {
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
        let met = met(deed.tx, &own, deed.today)?;
        let opened = own.opened(at, &met, &waivers::of_matter(deed.tx, id)?).refuse()?;
        deed.change(&opened, Verb::Open)?;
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
        let (met, before) = (met(deed.tx, &own, deed.today)?, waivers::of_matter(deed.tx, id)?);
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
