//! The page of one term: its password link, its last day, its hand-over and its end.

use super::give::{Newcomer, proposed};
use crate::frame::{Error, Fields, OrRefuse, Page, Result, View, Visit, once};
use crate::people::place::Placed;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::TermId;
use civic::people::account::{Account, AccountState};
use civic::people::organisation::Organisation;
use civic::people::sign_in::LINK_SECONDS;
use civic::people::standing::{Post, Visibility};
use civic::people::term::{Term, TermRefusal};
use civic::record::Verb;
use store::Quiet;
use store::people::password_link;

struct Loaded {
    term: Term,
    account: Account,
    placed: Placed<Organisation>,
    post: Option<Post>,
}

async fn entered(visit: &Visit, id: &str) -> Result<Loaded> {
    let id = TermId::parse(id).ok_or(Error::Hidden)?;
    let (term, account, placed) = visit
        .read(move |tx| {
            let term = tx.get(id)?;
            let (account, organisation) = (tx.get(term.account)?, tx.get(term.organisation)?);
            let placed = Placed::at(tx, organisation, term.place)?;
            Ok((term, account, placed))
        })
        .await?;
    let post = visit.may(&placed.path(), Visibility::Draft)?;
    Ok(Loaded { term, account, placed, post })
}

#[derive(Template)]
#[template(path = "people/term/term.html")]
struct TermPage {
    v: View,
    /// The hand-over.
    f: Fields,
    /// The last day.
    g: Fields,
    /// The key of the end.
    h: Fields,
    note: Option<String>,
    id: String,
    back: String,
    organisation: String,
    name: String,
    login: Option<String>,
    days: String,
    open: bool,
    named: bool,
    password_set: bool,
    /// The link and its QR code, only in the answer to the press.
    link: Option<(String, String)>,
    link_days: i64,
}

fn page(visit: &Visit, loaded: &Loaded) -> TermPage {
    let Loaded { term, account, placed, .. } = loaded;
    let w = visit.w();
    TermPage {
        v: placed.view(visit),
        f: proposed(visit, visit.today),
        g: Fields::empty(&visit.app).with("until", term.until.to_string()),
        h: Fields::empty(&visit.app),
        note: None,
        id: term.id.to_string(),
        back: format!("/organisations/{}/terms", term.organisation),
        organisation: placed.noun.name.clone(),
        name: account.name.clone().unwrap_or_else(|| w.t("standing-closed")),
        login: account.login.clone().filter(|_| account.state == AccountState::Active),
        days: super::days(term, &w),
        open: !term.is_over(visit.today),
        named: placed.noun.kind.may_name_persons(),
        password_set: account.password.is_some(),
        link: None,
        link_days: LINK_SECONDS / 86_400,
    }
}

pub(super) async fn show(visit: Visit, Path(id): Path<String>, asked: Fields) -> Result<Response> {
    let loaded = entered(&visit, &id).await?;
    let done = ["given", "changed", "handed"].into_iter().find(|word| asked.is("done", word));
    let note = done.map(|word| visit.w().t(&format!("term-done-{word}")));
    Page(TermPage { note, ..page(&visit, &loaded) }).ok()
}

/// Makes a one-time link and voids the earlier ones. [`Fields`] is taken for its token alone.
pub(super) async fn link(visit: Visit, Path(id): Path<String>, _: Fields) -> Result<Response> {
    let loaded = entered(&visit, &id).await?;
    if loaded.term.is_over(visit.today) || loaded.account.state != AccountState::Active {
        return Err(Error::refused(&TermRefusal::Over));
    }
    let account = loaded.account.id;
    let token = visit
        .deed(loaded.post, Quiet::Code, move |deed| Ok(password_link::issue(deed.tx, account, deed.now, deed.chance)?))
        .await?;
    let link = visit.address(&format!("/staff-link/{token}"));
    let qr = paper::qr::svg(&link, &visit.w().t("standing-link-qr")).map_err(|e| Error::Broken(e.to_string()))?;
    Page(TermPage { link: Some((link, qr)), ..page(&visit, &loaded) }).ok()
}

pub(super) async fn until(visit: Visit, Path(id): Path<String>, mut g: Fields) -> Result<Response> {
    let loaded = entered(&visit, &id).await?;
    if let Some(day) = g.day("until", &visit.w()) {
        let id = loaded.term.id;
        let written = once(&visit, loaded.post, &g, move |deed| {
            let term = deed.get(id)?.lasting(day, deed.today).refuse()?;
            deed.change(&term, Verb::Change)?;
            Ok(format!("/terms/{id}?done=changed"))
        })
        .await;
        if let Some(done) = g.accepted(written, "until", &visit)? {
            return Ok(done);
        }
    }
    Page(TermPage { g, ..page(&visit, &loaded) }).again()
}

pub(super) async fn hand_over(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let loaded = entered(&visit, &id).await?;
    if let Some(newcomer) = Newcomer::read(&mut f, &loaded.placed.noun, &visit.w()) {
        let id = loaded.term.id;
        let written = once(&visit, loaded.post, &f, move |deed| {
            let term = deed.get(id)?.ended_before(newcomer.from, deed.today).refuse()?;
            deed.change(&term, if term.closed { Verb::End } else { Verb::Change })?;
            Ok(format!("/terms/{}?done=handed", newcomer.begin(deed, term.organisation)?))
        })
        .await;
        if let Some(done) = f.accepted(written, "from", &visit)? {
            return Ok(done);
        }
    }
    Page(TermPage { f, ..page(&visit, &loaded) }).again()
}

pub(super) async fn end(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    let loaded = entered(&visit, &id).await?;
    let id = loaded.term.id;
    once(&visit, loaded.post, &f, move |deed| {
        let term = deed.get(id)?.ended_before(deed.today, deed.today).refuse()?;
        deed.change(&term, Verb::End)?;
        Ok(format!("/organisations/{}/terms?ended=1", term.organisation))
    })
    .await
}
