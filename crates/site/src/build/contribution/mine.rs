//! What somebody gave, for that person: a promise is taken back and a name is hidden again with one press.

use super::words::{amount, note, what};
use crate::frame::{Error, Fields, ItemView, OrRefuse, Page, Result, View, Visit, cut, once};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::contribution::{Contribution, ContributionState, Giver};
use civic::id::{ContributionId, ResidentId};
use civic::people::standing::Visibility;
use civic::record::Verb;
use store::build::contribution;
use store::decide::matter;
use store::{Beside, Tx};

/// Contributions on the page.
const ROWS_MAX: u32 = 100;

struct ContributionView {
    what: String,
    project: String,
    href: String,
    state: String,
    named: bool,
    name: String,
    take_back: Option<String>,
}

#[derive(Template)]
#[template(path = "build/contribution/mine.html")]
struct MinePage {
    v: View,
    f: Fields,
    contributions: Vec<ContributionView>,
    full: bool,
}

/// A resident's contributions, at most `rows_max`, as lines of "my things".
pub fn own_lines(tx: &mut Tx<'_>, visit: &Visit, who: ResidentId, rows_max: u32) -> Result<Vec<ItemView>> {
    let w = visit.w();
    let line = |Beside(one, project): Beside<Contribution, String>| ItemView {
        href: format!("/projects/{}/book", one.project),
        name: w.list(&[&project, &amount(&one.contributed, &w)]),
        text: w.list(&[&one.day().map(|day| w.day(&day, &visit.today)).unwrap_or_default(), &w.token(one.state)]),
    };
    Ok(contribution::of_resident(tx, who, None, rows_max)?.into_iter().map(line).collect())
}

async fn page(visit: &Visit, f: Fields) -> Result<Page<MinePage>> {
    let who = visit.own_resident()?;
    let mut rows = match who {
        None => Vec::new(),
        Some(who) => visit.read(move |tx| Ok(contribution::of_resident(tx, who, None, ROWS_MAX + 1)?)).await?,
    };
    let full = cut(&mut rows, ROWS_MAX);
    let (w, today) = (visit.w(), visit.today);
    let contributions = rows
        .into_iter()
        .map(|Beside(one, project)| {
            let day = one.day().map(|day| w.day(&day, &today)).unwrap_or_default();
            ContributionView {
                what: w.list(&[&day, &what(&one.contributed, &w), &amount(&one.contributed, &w)]),
                href: format!("/projects/{}/book", one.project),
                state: w.list(&[&w.token(one.state), &note(&one, &w)]),
                named: one.named,
                name: format!("/mine/gifts/{}/name", one.id),
                take_back: (one.state == ContributionState::Pledged)
                    .then(|| format!("/mine/gifts/{}/take-back", one.id)),
                project,
            }
        })
        .collect();
    Ok(Page(MinePage { contributions, full, f, v: View::new(visit) }))
}

/// The list.
pub(super) async fn list(visit: Visit) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    page(&visit, Fields::empty(&visit.app)).await?.ok()
}

async fn step<F>(visit: &Visit, id: &str, f: Fields, verb: Verb, move_on: F) -> Result<Response>
where
    F: Fn(&Contribution) -> Result<Contribution> + Send + 'static,
{
    visit.may(&[], Visibility::Public)?;
    let who = visit.own_resident()?.ok_or(Error::Hidden)?;
    let id = ContributionId::parse(id).ok_or(Error::Hidden)?;
    let written = once(visit, None, &f, move |deed| {
        let before = deed.get(id)?;
        // That there is another person's contribution of this id nobody learns here.
        if before.giver != Giver::Resident(who) {
            return Err(Error::Hidden);
        }
        let after = move_on(&before)?;
        deed.change(&after, verb)?;
        matter::moved_by_resident(deed.tx, after.matter, deed.now)?;
        Ok("/mine/gifts".to_owned())
    })
    .await;
    f.or_again(written, "gift", visit, |f| page(visit, f)).await
}

/// Takes a promise back.
pub(super) async fn take_back(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    let today = visit.today;
    step(&visit, &id, f, Verb::End, move |before| before.taken_back(today).refuse()).await
}

/// Shows or hides the own name.
pub(super) async fn name(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    let named = f.is("named", "1");
    step(&visit, &id, f, Verb::Change, move |before| before.named(named).refuse()).await
}
