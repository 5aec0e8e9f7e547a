//! Thanks: written by the committee, shown when whoever is thanked agrees, gone with one press.

use crate::evaluate::{About, about};
use crate::frame::{App, Error, Fields, OrRefuse, Page, Result, Route, View, Visit, W, cut, once, once_quiet};
use crate::people::notification::tell;
use crate::people::place::brand;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{HonourId, ResidentId};
use civic::people::notification::Occasion;
use civic::people::place::{Place, PlaceCode, village_of};
use civic::people::standing::{Action, Visibility};
use civic::record::Verb;
use civic::share::honour::{self as law, Consent, Honour, HonourRefusal, HonourState};
use civic::text;
use civic::time::Day;
use store::people::county::County;
use store::people::{place, resident};
use store::share::{honour, honour_pause};
use store::{Deed, Tx};

/// Thanks on one page of a board.
const LINES_MAX: u32 = 20;

/// The routes of thanks.
pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/honour", Action::WriteCase, form),
        Route::post("/m/{number}/honour", Action::WriteCase, ask),
        Route::post("/m/{number}/honour/{id}/agreed", Action::WriteCase, agreed),
        Route::post("/m/{number}/honour/{id}/remove", Action::WriteCase, remove),
        Route::get("/p/{code}/honours", Action::ReadPublic, board).kept(),
        Route::get("/mine/honours", Action::OwnThings, mine),
        Route::post("/mine/honours/allow", Action::OwnThings, mine_allow),
        Route::post("/mine/honours/{id}/agree", Action::OwnThings, mine_agree),
        Route::post("/mine/honours/{id}/remove", Action::OwnThings, mine_remove),
    ]
}

struct HonourView {
    id: String,
    name: String,
    words: String,
    state: String,
    /// The matter, where the page is not about one.
    about: Option<(String, String)>,
    /// Where a yes goes, while it waits.
    agree: Option<String>,
    remove: String,
}

fn view(one: &Honour, w: &W, today: Day, here: &str, agree: &str) -> HonourView {
    let at = format!("{here}/{}", one.id);
    let day = |key: &str, day: Option<Day>| w.t1(key, "day", day.map(|day| w.day(&day, &today)).unwrap_or_default());
    HonourView {
        id: one.id.to_string(),
        name: one.name.clone().unwrap_or_default(),
        words: one.words.clone().unwrap_or_default(),
        state: match one.state {
            HonourState::Asked => day("honour-waits-until", one.until),
            HonourState::Shown | HonourState::Ended => day("honour-shown-until", one.until),
        },
        about: None,
        agree: (one.state == HonourState::Asked).then(|| format!("{at}/{agree}")),
        remove: format!("{at}/remove"),
    }
}

#[derive(Template)]
#[template(path = "share/honour-form.html")]
struct FormPage {
    v: View,
    f: Fields,
    /// Of the thanks that `f` is about; `f` where it is about new ones.
    at: String,
    /// For the forms of all other thanks.
    fresh: Fields,
    number: String,
    title: String,
    there: Vec<HonourView>,
    wholes: Vec<(String, String)>,
    /// Whether new thanks can be written.
    runs: bool,
}

impl FormPage {
    /// What was typed into the form of one thanks.
    fn own(&self, one: &HonourView) -> &Fields {
        if one.id == self.at { &self.f } else { &self.fresh }
    }
}

async fn page(visit: &Visit, about: &About, f: Fields, at: Option<HonourId>) -> Result<Page<FormPage>> {
    let id = about.matter.id;
    let there = visit.read(move |tx| Ok(honour::of_matter(tx, id)?)).await?;
    visit.opened(there.iter().filter_map(|one| one.resident).map(|id| id.uuid()));
    let (w, today, number) = (visit.w(), visit.today, about.number());
    let here = format!("/m/{number}/honour");
    Ok(Page(FormPage {
        there: there.iter().map(|one| view(one, &w, today, &here, "agreed")).collect(),
        wholes: ["resident", "organisation"]
            .map(|whom| (whom.to_owned(), w.t(&format!("honour-whom-{whom}"))))
            .to_vec(),
        title: about.title(),
        number,
        f,
        at: at.map_or_else(|| "f".to_owned(), |id| id.to_string()),
        fresh: fresh(visit),
        runs: visit.runs(civic::retirement::Function::Honour),
        v: View::of(visit, &about.line),
    }))
}

fn fresh(visit: &Visit) -> Fields {
    Fields::empty(&visit.app).with("day", visit.today.to_string()).with("whom", "resident")
}

async fn form(visit: Visit, Path(number): Path<String>) -> Result<Response> {
    let (about, _) = about(&visit, &number).await?;
    page(&visit, &about, fresh(&visit), None).await?.ok()
}

/// Somebody on the roll of the matter's village by the whole name. Of two of the same name nobody can be chosen by it.
fn named(tx: &mut Tx<'_>, line: &[Place], typed: &str, today: Day) -> Result<Option<ResidentId>> {
    let refused = |refusal: HonourRefusal| Error::faults(&[refusal]);
    // What is no name at all is said by the rules of the noun, with the other faults.
    let Ok(name) = text::line(typed, law::NAME_MAX) else { return Ok(None) };
    let village = village_of(line).map(|place| place.id).ok_or_else(|| refused(HonourRefusal::Nobody))?;
    match resident::of_name(tx, village, today, &name)?.as_slice() {
        [one] => law::may_ask(honour_pause::get(tx, *one)?, today).map(|()| Some(*one)).map_err(refused),
        [] => Err(refused(HonourRefusal::Nobody)),
        _ => Err(refused(HonourRefusal::Several)),
    }
}

async fn ask(visit: Visit, Path(number): Path<String>, mut f: Fields) -> Result<Response> {
    let (about, post) = about(&visit, &number).await?;
    let on_roll = f.value("whom") == "resident";
    if !on_roll && f.value("whom") != "organisation" {
        f.wrong("whom", visit.w().t("field-choose"));
        return page(&visit, &about, f, None).await?.again();
    }
    let (id, line, typed) = (about.matter.id, about.line.clone(), f.clone());
    let written = once(&visit, post, &f, move |deed| {
        let (name, words) = (typed.value("name"), typed.value("words"));
        let who = if on_roll { named(deed.tx, &line, name, deed.today)? } else { None };
        let one = law::ask(&deed.get(id)?, who, (name, words), (deed.id(), deed.now, deed.today))?;
        deed.put(&one, Verb::Create)?;
        Ok(format!("/m/{number}/honour"))
    })
    .await;
    f.or_again(written, "name", &visit, |f| page(&visit, &about, f, None)).await
}

/// Shows thanks to which the thanked person agreed on that day.
fn show(deed: &mut Deed<'_, '_>, one: &Honour, consent: Consent, on: Day) -> Result<()> {
    deed.change(&one.agreed(consent, on, deed.today).refuse()?, Verb::Post)?;
    Ok(deed.moved(one.matter)?)
}

/// Erases thanks. The committee cannot ask that resident again during the pause.
fn take_down(deed: &mut Deed<'_, '_>, one: &Honour) -> Result<()> {
    deed.erase(&one.removed().refuse()?)?;
    if let Some(who) = one.resident {
        honour_pause::put(deed.tx, who, deed.today.period_end(law::PAUSE_DAYS))?;
    }
    Ok(deed.moved(one.matter)?)
}

/// One step of the committee. Thanks of another matter do not exist here.
async fn step<F>(visit: &Visit, number: String, id: &str, f: Fields, step: F) -> Result<Response>
where
    F: Fn(&mut Deed<'_, '_>, &Honour) -> Result<()> + Send + 'static,
{
    let (about, post) = about(visit, &number).await?;
    let (id, matter) = (HonourId::parse(id).ok_or(Error::Hidden)?, about.matter.id);
    let written = once(visit, post, &f, move |deed| {
        let one = Some(deed.get(id)?).filter(|one| one.matter == matter).ok_or(Error::Hidden)?;
        step(deed, &one)?;
        Ok(format!("/m/{number}/honour"))
    })
    .await;
    f.or_again(written, "day", visit, |f| page(visit, &about, f, Some(id))).await
}

/// The thanked person said yes to somebody of the committee.
async fn agreed(visit: Visit, Path((number, id)): Path<(String, String)>, mut f: Fields) -> Result<Response> {
    let Some(on) = f.day("day", &visit.w()) else {
        let (about, _) = about(&visit, &number).await?;
        return page(&visit, &about, f, HonourId::parse(&id)).await?.again();
    };
    let own = visit.clone();
    step(&visit, number, &id, f, move |deed, one| {
        if let Some(who) = one.resident {
            tell(deed.tx, &own, who, Occasion::Honour)?;
        }
        show(deed, one, Consent::Spoken, on)
    })
    .await
}

/// The committee takes thanks down at the thanked person's word.
async fn remove(visit: Visit, Path((number, id)): Path<(String, String)>, f: Fields) -> Result<Response> {
    step(&visit, number, &id, f, take_down).await
}

#[derive(Template)]
#[template(path = "share/honour-mine.html")]
struct MinePage {
    v: View,
    f: Fields,
    there: Vec<HonourView>,
    pause: Option<String>,
}

async fn mine_page(visit: &Visit, f: Fields) -> Result<Page<MinePage>> {
    let (rows, pause) = match visit.own_resident()? {
        None => (Vec::new(), None),
        Some(who) => visit.read(move |tx| Ok((honour::of_resident(tx, who)?, honour_pause::get(tx, who)?))).await?,
    };
    let (w, today) = (visit.w(), visit.today);
    let there = rows
        .into_iter()
        .map(|line| HonourView {
            about: Some((format!("/m/{}", line.number), line.title)),
            ..view(&line.honour, &w, today, "/mine/honours", "agree")
        })
        .collect();
    let pause = pause.map(|until| w.t1("honour-pause", "day", w.full_day(&until)));
    Ok(Page(MinePage { there, pause, f, v: View::new(visit) }))
}

async fn mine(visit: Visit) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    mine_page(&visit, Fields::empty(&visit.app)).await?.ok()
}

/// One step of the thanked resident. Thanks to another person do not exist here.
async fn mine_step(visit: &Visit, id: &str, f: Fields, step: fn(&mut Deed, &Honour) -> Result<()>) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let (who, id) = visit.own_resident()?.zip(HonourId::parse(id)).ok_or(Error::Hidden)?;
    let written = once(visit, None, &f, move |deed| {
        let one = Some(deed.get(id)?).filter(|one| one.resident == Some(who)).ok_or(Error::Hidden)?;
        step(deed, &one)?;
        Ok("/mine/honours".to_owned())
    })
    .await;
    f.or_again(written, "honour", visit, |f| mine_page(visit, f)).await
}

async fn mine_agree(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    mine_step(&visit, &id, f, |deed, one| show(deed, one, Consent::Own, deed.today)).await
}

async fn mine_remove(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    mine_step(&visit, &id, f, take_down).await
}

/// The resident ends the pause and may be asked again.
async fn mine_allow(visit: Visit, f: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let who = visit.own_resident()?.ok_or(Error::Hidden)?;
    once_quiet(&visit, &f, store::Quiet::Preference, move |tx| {
        honour_pause::erase(tx, who)?;
        Ok("/mine/honours".to_owned())
    })
    .await
}

struct LineView {
    name: String,
    words: String,
    href: String,
    title: String,
}

#[derive(Template)]
#[template(path = "share/honours.html")]
struct BoardPage {
    v: View,
    place: String,
    lines: Vec<LineView>,
    after: Option<String>,
    first: Option<String>,
}

/// The board of a place, the latest first: in the order of days and in no other.
async fn board(visit: Visit, Path(code): Path<String>, asked: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let code = PlaceCode::parse(&code).ok_or(Error::Hidden)?;
    let before = HonourId::parse(asked.value("before"));
    let today = visit.today;
    let (line, mut rows) = visit
        .read(move |tx| {
            let own = place::by_code(tx, code, today)?;
            let rows = honour::board(tx, own.id, before, LINES_MAX + 1)?;
            Ok((place::line(tx, own.id)?, rows))
        })
        .await?;
    let more = cut(&mut rows, LINES_MAX);
    let brand = brand(&line);
    let here = format!("{}/honours", brand.href);
    let page = BoardPage {
        place: line.first().map(|place| place.name.clone()).unwrap_or_default(),
        after: rows.last().filter(|_| more).map(|last| format!("{here}?before={}", last.honour.id)),
        first: before.map(|_| here),
        lines: rows
            .into_iter()
            .map(|line| LineView {
                name: line.honour.name.unwrap_or_default(),
                words: line.honour.words.unwrap_or_default(),
                href: format!("/m/{}", line.number),
                title: line.title,
            })
            .collect(),
        v: View::new(&visit).under(&brand),
    };
    Page(page).ok()
}

/// Ends thanks whose last day is over; says how many.
pub fn sweep(app: &App, county: &County) -> Result<usize> {
    let mut ended = 0;
    for id in crate::wait::to_sweep::<Honour>(app, county)? {
        ended += usize::from(app.step(county, move |deed| {
            let over = deed.get(id)?.over(deed.today).refuse()?;
            Ok(deed.erase(&over)?)
        })?);
    }
    Ok(ended)
}
