//! What the keeper of a vote does: hands out sheets of paper, types them in, counts, and draws by lot between equals.

use super::sheets::{self, SheetsView};
use super::{Loaded, loaded, pabulib, tally};
use crate::frame::{App, Error, Fields, OrRefuse, Page, Result, View, Visit, offload, once, once_quiet};
use crate::people::find::{self, FoundView};
use crate::people::notification::{tell, tell_once};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::poll::{Part, Poll, PollRefusal, PollState, Turnout};
use civic::decide::poll_paper::{Papers, Step, Teller};
use civic::id::ResidentId;
use civic::people::notification::Occasion;
use civic::people::place::Place;
use civic::record::Verb;
use civic::time::Day;
use store::Deed;
use store::Kept;
use store::decide::{caster, matter, poll, poll_paper};
use store::evaluate::survey;
use store::people::county::County;
use store::people::{account, place};
use store::{Quiet, Tx};

#[derive(Template)]
#[template(path = "decide/poll/keep.html")]
struct KeepPage {
    v: View,
    f: Fields,
    title: String,
    here: String,
    /// While it takes ballots.
    open: bool,
    /// While sheets can be typed in.
    sheets: bool,
    close: bool,
    tied: bool,
    paper: SheetsView,
    asked: String,
    searched: bool,
    people: Vec<FoundView>,
    done: bool,
}

async fn keep_page(visit: &Visit, loaded: &Loaded, asked: &str, f: Fields) -> Result<Page<KeepPage>> {
    let one = &loaded.poll;
    let (id, place, today) = (one.id, one.place, visit.today);
    let text = find::typed(asked);
    let searched = !text.is_empty();
    let (papers, found) =
        visit.read(move |tx| Ok((poll_paper::get(tx, id)?, find::people(tx, place, today, &text)?))).await?;
    visit.opened(found.iter().map(|one| one.id.uuid()));
    let running = one.state == PollState::Open;
    Ok(Page(KeepPage {
        title: one.title.clone(),
        here: loaded.here(),
        open: one.takes(today).is_ok(),
        sheets: running && one.from <= today,
        close: one.countable(today).is_ok(),
        tied: one.state == PollState::Tied,
        paper: SheetsView::new(&visit.w(), one, &papers),
        asked: asked.to_owned(),
        searched,
        people: found.into_iter().map(FoundView::from).collect(),
        done: f.is("done", "1"),
        f,
        v: View::of(visit, &loaded.about.line),
    }))
}

/// The page of whoever keeps it.
pub(super) async fn form(visit: Visit, Path(id): Path<String>, asked: Fields) -> Result<Response> {
    let (loaded, _) = loaded(&visit, &id).await?;
    let f = Fields::empty(&visit.app).with("done", asked.value("done"));
    keep_page(&visit, &loaded, asked.value("q"), f).await?.ok()
}

/// Hands a sheet to a resident, or asks the voter first if a ballot stands. Every try is told, so a keeper cannot find out unseen who voted.
fn hand_to(tx: &mut Tx<'_>, visit: &Visit, one: &Poll, who: ResidentId) -> Result<Step> {
    let today = visit.today;
    let voter = survey::taker(tx, (one.place, one.frame), who, today)?.ok_or(PollRefusal::NotAsked).refuse()?;
    let (part, _) = poll::ballot(tx, one.id, voter)?;
    one.hand_out((true, part), today).refuse()?;
    let cast = caster::get(tx, one.id.uuid(), voter)?;
    let (owner, phone) = cast.map_or((who, None), |cast| (cast.resident, cast.phone));
    let reachable = account::of_resident(tx, owner, today)?.iter().any(|account| Some(account.id) == phone);
    let step = match part {
        Part::Page => poll_paper::request(tx, one.id, voter)?.step(reachable, today, one.until),
        _ => Step::Hand,
    };
    match step {
        Step::Hand => {
            poll_paper::hand_out(tx, one.id, voter)?;
            for resident in [who, owner] {
                tell_once(tx, visit, resident, Occasion::Paper, &visit.path)?;
            }
        }
        Step::Ask => {
            let sent = tell(tx, visit, owner, Occasion::PaperAsked)?;
            if let Some((_, message)) = sent.into_iter().find(|(account, _)| Some(*account) == phone) {
                poll_paper::ask(tx, one.id, voter, message, today)?;
            }
        }
        Step::Stands => {
            tell_once(tx, visit, owner, Occasion::PaperRefused, &visit.path)?;
        }
        Step::Wait => {}
    }
    Ok(step)
}

/// Notes that a household or a person has a sheet of paper, so that nobody votes twice. It makes no entry: entries would count the sheets.
pub(super) async fn hand_out(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    let (loaded, _) = loaded(&visit, &id).await?;
    let (own, id) = (visit.clone(), loaded.poll.id);
    let who = ResidentId::parse(f.value("resident")).ok_or(Error::Malformed)?;
    let written = once_quiet(&visit, &f, Quiet::Secret, move |tx: &mut Tx<'_>| {
        let one = sheets::enlisted(tx, &own, id, Teller::Keeper)?;
        // The version rises, so that a count that began earlier clashes.
        one.change(tx, own.now)?;
        let done = match hand_to(tx, &own, &one, who)? {
            Step::Hand => "1",
            Step::Ask | Step::Wait => "wait",
            Step::Stands => "stands",
        };
        Ok(format!("/polls/{id}/keep?done={done}"))
    })
    .await;
    answered(&visit, &loaded, f, (written, "resident")).await
}

/// The answer, or the page again with what is wrong beside its field.
async fn answered(
    visit: &Visit,
    loaded: &Loaded,
    f: Fields,
    (written, field): (Result<Response>, &str),
) -> Result<Response> {
    f.or_again(written, field, visit, |f| keep_page(visit, loaded, "", f)).await
}

/// Types in sheets of paper.
pub(super) async fn typed_in(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    let (loaded, post) = loaded(&visit, &id).await?;
    let written = sheets::type_in(&visit, post, loaded.poll.id, Teller::Keeper, &f).await;
    answered(&visit, &loaded, f, (written, "sheets")).await
}

/// A count that waits to be written down.
#[derive(Clone)]
struct Counted {
    one: Poll,
    turnout: Turnout,
    file: String,
    result: String,
    found: std::result::Result<Vec<usize>, Vec<usize>>,
}

impl Counted {
    /// Counts the ballots of a vote. A county's take a while: never on the thread that writes.
    fn of(one: Poll, line: &[Place], pages: &[Vec<usize>], papers: &Papers) -> Result<Self> {
        let sheets = papers.agreed();
        let mut ballots = [pages, &sheets].concat();
        // In the order of what they say, so that nothing tells how a ballot came or whose it is.
        ballots.sort_unstable();
        let file = pabulib::file(&one, line, &ballots);
        let [pages, sheets] = [pages.len(), sheets.len()].map(|n| i64::try_from(n).unwrap_or(i64::MAX));
        let turnout = Turnout { pages, sheets, file: tally::digest(&file), paper: papers.count };
        let result = tally::count(&file, None)?;
        let answer = tally::told(&result)?;
        let found = match answer.undecided.as_slice() {
            [] => Ok(tally::places(&answer.selected)),
            equal => Err(tally::places(equal)),
        };
        Ok(Self { one, turnout, file, result, found })
    }

    /// The vote with what came of it.
    fn closed(&self, today: Day) -> Result<Poll> {
        self.one.counted(self.turnout.clone(), self.found.clone(), today).refuse()
    }

    /// Writes it down, and parts names and ballots for good. The version is the one read before counting: a sheet that came in meanwhile
    /// is a clash.
    fn write(&self, deed: &mut Deed<'_, '_>) -> Result<()> {
        let own = self.one.id;
        let closed = self.closed(deed.today)?;
        deed.change(&closed, Verb::Close)?;
        poll::part(deed.tx, own)?;
        if closed.published() || closed.state == PollState::Tied {
            poll::put_file(deed.tx, own, &self.file, &self.result)?;
        }
        let living = matter::living(deed.tx, closed.matter)?.id;
        deed.moved(living)?;
        Ok(())
    }
}

/// What comes of ballots without a page: the vote with its result, the file of ballots, and what the count said.
/// `line` is the vote's place and those above it, innermost first.
pub fn reckoned(one: &Poll, line: &[Place], ballots: &[Vec<usize>], today: Day) -> Result<(Poll, String, String)> {
    let counted = Counted::of(one.clone(), line, ballots, &Papers::default())?;
    Ok((counted.closed(today)?, counted.file, counted.result))
}

/// Counts it.
pub(super) async fn close(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let (loaded, post) = loaded(&visit, &id).await?;
    let today = visit.today;
    let (one, own) = (loaded.poll.clone(), loaded.poll.id);
    let papers = visit.read(move |tx| Ok(poll_paper::get(tx, own)?)).await?;
    if let Err(refusal) = one.countable(today).and_then(|()| papers.settled()) {
        f.refuse(&refusal, "sheets", &visit.w(), &today);
        return keep_page(&visit, &loaded, "", f).await?.again();
    }
    let ballots = visit.read(move |tx| Ok(poll::ballots(tx, own)?)).await?;
    let line = loaded.about.line.clone();
    let counted = offload(move || Counted::of(one, &line, &ballots, &papers)).await?;
    let written = once(&visit, post, &f, move |deed| {
        counted.write(deed)?;
        Ok(format!("/polls/{own}"))
    })
    .await;
    answered(&visit, &loaded, f, (written, "sheets")).await
}

/// Counts what nobody counted in time, so that names and ballots part; says how many votes.
pub fn sweep(app: &App, county: &County) -> Result<usize> {
    let mut done = 0;
    for id in crate::wait::to_sweep::<Poll>(app, county)? {
        let read =
            move |tx: &mut Tx<'_>| Ok::<_, Error>((tx.get(id)?, poll::ballots(tx, id)?, poll_paper::get(tx, id)?));
        let (one, ballots, papers) = app.db().read_now(county.id, read)?;
        let at = one.place;
        let line = app.db().read_now(county.id, move |tx: &mut Tx<'_>| place::line(tx, at).map_err(Error::from))?;
        let counted = Counted::of(one, &line, &ballots, &papers)?;
        done += usize::from(app.step(county, move |deed| counted.write(deed))?);
    }
    Ok(done)
}

/// Counts again with a number that everybody saw drawn.
pub(super) async fn lot(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let (loaded, post) = loaded(&visit, &id).await?;
    let today = visit.today;
    let (one, own) = (loaded.poll.clone(), loaded.poll.id);
    let drawn = match one.lot(f.value("lot")) {
        Ok(drawn) => drawn,
        Err(refusal) => {
            f.refuse(&refusal, "lot", &visit.w(), &today);
            return keep_page(&visit, &loaded, "", f).await?.again();
        }
    };
    let files = visit.read(move |tx| Ok(poll::file(tx, own)?)).await?;
    let (file, _) = files.ok_or(Error::Hidden)?;
    let (ballots, by) = (file.clone(), drawn.clone());
    let result = offload(move || tally::count(&ballots, Some(&by))).await?;
    let chosen = tally::places(&tally::told(&result)?.selected);
    let written = once(&visit, post, &f, move |deed| {
        let closed = one.drawn(drawn.clone(), chosen.clone()).refuse()?;
        deed.change(&closed, Verb::Close)?;
        if closed.published() {
            poll::put_file(deed.tx, own, &file, &result)?;
        } else {
            poll::forget_file(deed.tx, own)?;
        }
        let living = matter::living(deed.tx, closed.matter)?.id;
        deed.moved(living)?;
        Ok(format!("/polls/{own}"))
    })
    .await;
    answered(&visit, &loaded, f, (written, "lot")).await
}
