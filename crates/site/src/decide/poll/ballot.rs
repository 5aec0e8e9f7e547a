//! A voter's ballot: cast, changed, withdrawn, and kept against paper.

use super::pages::{OptionView, options, said};
use super::{Loaded, loaded};
use crate::decide::caster::Casting;
use crate::frame::{Error, Fields, OrRefuse, Page, Result, View, Visit, see_other};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::poll::{Part, Poll, PollRefusal};
use civic::evaluate::survey::Frame;
use store::decide::{poll, poll_paper};
use store::evaluate::survey;
use store::{Quiet, Tx};
use uuid::Uuid;

/// What the page says about the ballot that stands. A helper gets the default, whatever stands.
#[derive(Default)]
struct Before {
    picks: Vec<usize>,
    /// Keys of sentences.
    notes: Vec<&'static str>,
    /// The key of the button that objects.
    object: Option<&'static str>,
    withdraw: bool,
    /// Whether a new ballot would be refused.
    locked: bool,
    /// Whether a sheet of paper was handed out in its place.
    paper: bool,
}

#[derive(Template)]
#[template(path = "decide/poll/ballot.html")]
struct BallotPage {
    v: View,
    f: Fields,
    title: String,
    said: String,
    lead: String,
    decided: String,
    options: Vec<OptionView>,
    here: String,
    before: Before,
    person: bool,
    open: bool,
}

impl BallotPage {
    fn ticked(&self, n: &usize) -> bool {
        let n = n.to_string();
        self.f.all("pick").any(|pick| pick == n)
    }
}

fn ballot_page(visit: &Visit, loaded: &Loaded, before: Before, f: Fields) -> Page<BallotPage> {
    let w = visit.w();
    let one = &loaded.poll;
    let open = one.takes(visit.today).is_ok();
    Page(BallotPage {
        title: one.title.clone(),
        said: if open {
            w.t1("poll-until-day", "day", w.day(&one.until, &visit.today))
        } else {
            said(one, &w, visit.today)
        },
        lead: w.t1("poll-money", "money", w.money(&one.budget)),
        decided: w.t1("poll-decided", "who", &one.decided_by),
        options: options(one, &w),
        here: loaded.here(),
        before,
        open,
        person: one.frame == Frame::Person,
        f,
        v: View::of(visit, &loaded.about.line),
    })
}

/// The household or person for whom the visitor votes.
fn voter(tx: &mut Tx<'_>, visit: &Visit, one: &Poll) -> Result<Option<Uuid>> {
    Ok(survey::taker(tx, (one.place, one.frame), visit.resident()?, visit.today)?)
}

fn before(tx: &mut Tx<'_>, visit: &Visit, one: &Poll) -> Result<Before> {
    let mut before = Before::default();
    let Some(voter) = voter(tx, visit, one)?.filter(|_| visit.own_resident().is_ok()) else { return Ok(before) };
    let ((part, picks), request) = (poll::ballot(tx, one.id, voter)?, poll_paper::request(tx, one.id, voter)?);
    match part {
        Part::None => {}
        Part::Paper => {
            (before.locked, before.paper) = (true, true);
            before.notes.push(if request.objected { "poll-denied" } else { "refusal-poll-on-paper" });
            before.object = (!request.objected).then_some("poll-deny");
        }
        Part::Page => {
            let (casting, open) =
                (Casting::of(tx, visit, (one.id.uuid(), one.from), voter)?, one.takes(visit.today).is_ok());
            (before.locked, before.withdraw) = (!casting.replaces(), open && casting.replaces());
            if casting.reads() {
                before.picks = picks;
                before.notes.push("poll-before");
            } else {
                before.notes.push(if before.locked { "refusal-caster-another" } else { "poll-before-hidden" });
            }
            if request.objected {
                before.notes.push("poll-objected");
            } else if open && request.asked_on.is_some() {
                before.notes.push("poll-asked");
                before.object = Some("poll-object");
            }
        }
    }
    Ok(before)
}

/// The ballot. Only the sign-in that cast it sees the earlier ticks.
pub(super) async fn form(visit: Visit, Path(id): Path<String>, asked: Fields) -> Result<Response> {
    let (loaded, _) = loaded(&visit, &id).await?;
    let (reader, one) = (visit.clone(), loaded.poll.clone());
    let mut before = visit.read(move |tx| before(tx, &reader, &one)).await?;
    // A voter can still say that a sheet in their name never reached them. Nothing else is left to do outside the days of the vote.
    if loaded.poll.takes(visit.today).is_err() && !before.paper {
        return Ok(see_other(&loaded.here()));
    }
    if before.notes.is_empty() && asked.is("done", "1") {
        before.notes.push("poll-withdrawn");
    }
    let f = before.picks.iter().fold(Fields::empty(&visit.app), |f, pick| f.with("pick", pick.to_string()));
    ballot_page(&visit, &loaded, before, f).ok()
}

/// A change to the ballot of a voter, who took part in that way before.
type Change = fn(&mut Tx<'_>, (&Visit, &Fields), &Poll, (Uuid, Part)) -> Result<()>;

/// Writes a change. No key of the form is kept, since it would tie the ticks to a session for longer than the vote does.
async fn write(visit: Visit, id: &str, mut f: Fields, to: &str, change: Change) -> Result<Response> {
    let (loaded, _) = loaded(&visit, id).await?;
    let (own, sent, id) = (visit.clone(), f.clone(), loaded.poll.id);
    let unit = move |tx: &mut Tx<'_>| {
        let one = tx.get(id)?;
        let voter = voter(tx, &own, &one)?.ok_or(PollRefusal::NotAsked).refuse()?;
        let (part, _) = poll::ballot(tx, id, voter)?;
        change(tx, (&own, &sent), &one, (voter, part))?;
        Ok::<_, Error>(tx.commit_quiet(Quiet::Secret, ()))
    };
    let Err(error) = visit.app.db().write(visit.county.id, unit).await else {
        return Ok(see_other(&format!("{}{to}", loaded.here())));
    };
    f.take(error, "pick", &visit.w(), &visit.today)?;
    ballot_page(&visit, &loaded, Before::default(), f).again()
}

/// Takes a ballot, or another one in its place.
pub(super) async fn cast(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    write(visit, &id, f, "?voted=1", |tx, (visit, f), one, (voter, part)| {
        let picks = f.all("pick").map(|pick| pick.parse().unwrap_or(0)).collect();
        let picks = one.cast(picks, (true, part), visit.today).refuse()?;
        Casting::of(tx, visit, (one.id.uuid(), one.from), voter)?.take(tx, visit, part == Part::Page)?;
        poll::put_ballot(tx, one.id, voter, Some(&picks))?;
        // Voting again after a request for paper objects to it.
        poll_paper::object(tx, one.id, voter)?;
        Ok(())
    })
    .await
}

/// Withdraws a ballot. A helper cannot.
pub(super) async fn withdraw(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    write(visit, &id, f, "/ballot?done=1", |tx, (visit, _), one, (voter, part)| {
        visit.own_resident()?;
        one.takes(visit.today).refuse()?;
        if part == Part::Paper {
            return Err(Error::refused(&PollRefusal::OnPaper));
        }
        Casting::of(tx, visit, (one.id.uuid(), one.from), voter)?.take(tx, visit, part == Part::Page)?;
        Ok(poll::withdraw(tx, one.id, voter)?)
    })
    .await
}

/// Objects to a request for paper, or says that a sheet never arrived.
pub(super) async fn object(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    write(visit, &id, f, "/ballot", |tx, (visit, _), one, (voter, _)| {
        visit.own_resident()?;
        if poll_paper::object(tx, one.id, voter)? { Ok(()) } else { Err(Error::refused(&PollRefusal::NoBallot)) }
    })
    .await
}
