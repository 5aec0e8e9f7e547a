//! The account of somebody who holds posts: a one-time link for its password, resetting its factors, closing it when every post is over.

use super::time;
use crate::frame::{Error, Fields, Page, Result, View, Visit, once, post_name};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{AccountId, PlaceId};
use civic::people::account::{Account, AccountKind, AccountState};
use civic::people::credential::{Credential, CredentialKind, CredentialRefusal};
use civic::people::sign_in::LINK_SECONDS;
use civic::people::standing::{Post, Standing, StandingRefusal, Visibility, gives};
use civic::token::Token;
use store::Quiet;
use store::people::erasure;
use store::people::{credential, password_link, place, standing};

struct Staff {
    account: Account,
    standings: Vec<(Standing, String)>,
    credentials: Vec<Credential>,
    path: Vec<PlaceId>,
    giver: Post,
}

/// The account, where the reader gives posts. Whoever cannot give every post that it holds now does not lay hands on it: a new
/// password would open them all.
async fn staff(visit: &Visit, id: &str, hands_on: bool) -> Result<Staff> {
    visit.account()?;
    let id = AccountId::parse(id).ok_or(Error::Hidden)?;
    let (account, standings, credentials, path) = visit
        .read(move |tx| {
            let account = tx.get(id)?;
            if account.kind != AccountKind::Staff || store::people::term::of_account(tx, id)?.is_some() {
                return Err(Error::Hidden);
            }
            let mut standings = Vec::new();
            for one in standing::all_of_account(tx, id)? {
                let place = tx.get(one.place)?;
                let path = place::path(tx, one.place)?;
                standings.push((one, place.name, path));
            }
            let path = place::path(tx, account.place)?;
            Ok((account, standings, credential::of_account(tx, id)?, path))
        })
        .await?;
    let giver = visit.may(&path, Visibility::Draft)?.ok_or(Error::Forbidden)?;
    if hands_on {
        let now = standings.iter().filter(|(s, ..)| s.until.is_none_or(|until| visit.today <= until));
        for (one, _, path) in now {
            let reaches = visit.may(path, Visibility::Draft).is_ok();
            if !reaches || !gives(giver, one.post) {
                return Err(Error::refused(&StandingRefusal::NotGiven));
            }
        }
    }
    let standings = standings.into_iter().map(|(s, name, _)| (s, name)).collect();
    Ok(Staff { account, standings, credentials, path, giver })
}

struct PostView {
    post: String,
    place: String,
    time: String,
    document: String,
}

#[derive(Template)]
#[template(path = "people/standing/account.html")]
struct AccountPage {
    v: View,
    f: Fields,
    id: String,
    name: String,
    login: String,
    closed: bool,
    password_set: bool,
    in_office: bool,
    posts: Vec<PostView>,
    /// The link, on the answer of the press alone.
    link: Option<String>,
    link_days: i64,
    qr: Option<String>,
    /// The kinds of its credentials; empty without any.
    credentials: String,
    own: bool,
    was_reset: bool,
}

fn page(visit: &Visit, staff: &Staff, f: Fields, link: Option<String>) -> Result<AccountPage> {
    let w = visit.w();
    let posts = staff
        .standings
        .iter()
        .map(|(s, place)| PostView {
            post: post_name(&w, Some(s.post)),
            place: place.clone(),
            time: time(&w, s),
            document: s.document.clone().unwrap_or_default(),
        })
        .collect();
    let qr = link.as_ref().map(|l| paper::qr::svg(l, &w.t("standing-link-qr"))).transpose();
    let held = |kind: &&CredentialKind| staff.credentials.iter().any(|one| one.kind == **kind);
    let kinds: Vec<String> = CredentialKind::ALL.iter().filter(held).map(|kind| w.token(*kind)).collect();
    Ok(AccountPage {
        credentials: kinds.join(&w.t("comma")),
        own: visit.account()? == staff.account.id,
        was_reset: f.is("done", "reset"),
        v: View::new(visit),
        f,
        id: staff.account.id.to_string(),
        name: staff.account.name.clone().unwrap_or_else(|| w.t("standing-closed")),
        login: staff.account.login.clone().unwrap_or_default(),
        closed: staff.account.state == AccountState::Closed,
        password_set: staff.account.password.is_some(),
        in_office: in_office(visit, staff),
        posts,
        link,
        link_days: LINK_SECONDS / 86_400,
        qr: qr.map_err(|e| Error::Broken(e.to_string()))?,
    })
}

/// Whether a post holds today or begins later.
fn in_office(visit: &Visit, staff: &Staff) -> bool {
    staff.standings.iter().any(|(s, _)| s.until.is_none_or(|until| visit.today <= until))
}

pub(super) async fn show(visit: Visit, Path(id): Path<String>, asked: Fields) -> Result<Response> {
    let staff = staff(&visit, &id, false).await?;
    Page(page(&visit, &staff, Fields::empty(&visit.app).with("done", asked.value("done")), None)?).ok()
}

/// Makes a one-time link; one that was made before opens nothing any more. Another press makes another link, so no form key is
/// needed; [`Fields`] is taken for its token alone.
pub(super) async fn link(visit: Visit, Path(id): Path<String>, _: Fields) -> Result<Response> {
    let staff = staff(&visit, &id, true).await?;
    if staff.account.state != AccountState::Active {
        return Err(Error::Hidden);
    }
    let (own, id) = (visit.clone(), staff.account.id);
    let token = visit
        .app
        .db()
        .write(visit.county.id, move |tx| {
            let token = password_link::issue(tx, id, own.now, &mut own.app.chance())?;
            Ok::<_, Error>(tx.commit_quiet(Quiet::Code, token))
        })
        .await?;
    let link = visit.address(&format!("/staff-link/{token}"));
    Page(page(&visit, &staff, Fields::empty(&visit.app), Some(link))?).ok()
}

/// Ends the account's credentials and sessions. Who may make a link for its password may do this.
pub(super) async fn reset(visit: Visit, Path(id): Path<String>, fields: Fields) -> Result<Response> {
    let staff = staff(&visit, &id, true).await?;
    let id = staff.account.id;
    if visit.account()? == id {
        return Err(Error::refused(&CredentialRefusal::OwnReset));
    }
    once(&visit, Some(staff.giver), &fields, move |deed| match credential::reset(deed, id)? {
        0 => Err(Error::Store(store::Error::Clash)),
        _ => Ok(format!("/standings/account/{id}?done=reset")),
    })
    .await
}

/// Closes an account whose posts are over: name and password go.
pub(super) async fn close(visit: Visit, Path(id): Path<String>, mut fields: Fields) -> Result<Response> {
    let staff = staff(&visit, &id, true).await?;
    if in_office(&visit, &staff) {
        fields.wrong("close", visit.w().t("standing-close-in-office"));
        return Page(page(&visit, &staff, fields, None)?).again();
    }
    let code = {
        let first = staff.path.first().copied().ok_or(Error::Hidden)?;
        visit.read(move |tx| Ok(tx.get(first)?)).await?.code
    };
    let (id, giver) = (staff.account.id, staff.giver);
    once(&visit, Some(giver), &fields, move |deed| {
        erasure::account(deed, id)?;
        if deed.written().is_empty() {
            return Err(Error::Store(store::Error::Clash));
        }
        Ok(format!("/standings?at={code}&done=1"))
    })
    .await
}
