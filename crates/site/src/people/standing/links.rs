//! One sheet with the password links of all new officers of a township, to cut up and hand out.

use super::{Seat, seat};
use crate::frame::{App, Error, Fields, ItemView, Page, Result, View, Visit, offload, post_name};
use crate::people::place::asked_or_own;
use askama::Template;
use axum::response::Response;
use civic::id::{AccountId, PlaceId};
use civic::people::place::{Level, Place};
use civic::people::sign_in::LINK_SECONDS;
use civic::people::standing::{Action, Post, gives};
use store::people::{password_link, place, standing};
use store::{Quiet, Tx};

/// Accounts on one sheet. A township with more prints village by village.
const ACCOUNTS_MAX: u32 = 1000;

/// An officer without a password.
struct Officer {
    account: AccountId,
    /// Place and name of each post.
    posts: String,
    /// Whether an earlier link still works.
    linked: bool,
}

/// The officers at and below a place for whom the reader may make a link. A link opens all posts of an account, so the reader must be able to give them all.
fn officers(tx: &mut Tx<'_>, visit: &Visit, at: PlaceId, giver: Post) -> Result<Vec<Officer>> {
    let (w, own) = (visit.w(), visit.account()?);
    let mut found = Vec::new();
    for (account, linked) in password_link::wanted(tx, at, visit.today, visit.now, ACCOUNTS_MAX)? {
        let (mut posts, mut allowed) = (Vec::new(), account != own);
        for one in standing::all_of_account(tx, account)?
            .iter()
            .filter(|one| one.until.is_none_or(|until| visit.today <= until))
        {
            let line = place::line(tx, one.place)?;
            let path: Vec<PlaceId> = line.iter().map(|place| place.id).collect();
            allowed &= gives(giver, one.post) && visit.could(Action::GrantStanding, &path);
            posts.extend(line.first().map(|place| format!("{} {}", place.name, post_name(&w, Some(one.post)))));
        }
        if allowed {
            found.push(Officer { account, posts: posts.join(&w.t("comma")), linked });
        }
    }
    Ok(found)
}

#[derive(Template)]
#[template(path = "people/standing/links.html")]
struct AskPage {
    v: View,
    f: Fields,
    code: String,
    /// How many have no password, and how many of them have a link.
    counts: String,
    /// Whether a press found nobody to print.
    nobody: bool,
    /// The townships, on the county's page.
    below: Vec<ItemView>,
}

struct Slip {
    name: String,
    login: String,
    posts: String,
    link: String,
    qr: String,
}

#[derive(Template)]
#[template(path = "people/standing/slips.html")]
struct SlipsPage {
    v: View,
    back: String,
    how: String,
    slips: Vec<Slip>,
}

async fn ask_page(visit: &Visit, seat: &Seat, nobody: bool) -> Result<Response> {
    let (own, at, giver) = (visit.clone(), seat.own.id, seat.giver);
    let all = visit.read(move |tx| officers(tx, &own, at, giver)).await?;
    let item = |one: &Place| ItemView {
        href: format!("/standings/links?at={}", one.code),
        name: one.name.clone(),
        text: String::new(),
    };
    let page = AskPage {
        v: View::of(visit, &seat.line),
        f: Fields::empty(&visit.app),
        code: seat.own.code.to_string(),
        counts: visit.w().t2("links-counts", "n", all.len(), "linked", all.iter().filter(|one| one.linked).count()),
        nobody,
        below: seat.below.iter().filter(|one| one.kind.level() == Level::Township).map(item).collect(),
    };
    Page(page).ok()
}

pub(super) async fn ask(visit: Visit, asked: Fields) -> Result<Response> {
    visit.may_anywhere()?;
    let seat = seat(&visit, &asked_or_own(&visit, Action::GrantStanding, &asked).await?).await?;
    ask_page(&visit, &seat, false).await
}

/// Makes the links and shows them once. Links that still work are kept, unless the box `renew` is ticked.
pub(super) async fn print(visit: Visit, f: Fields) -> Result<Response> {
    visit.may_anywhere()?;
    let seat = seat(&visit, f.value("at")).await?;
    let (own, at, giver, renew) = (visit.clone(), seat.own.id, seat.giver, f.is("renew", "1"));
    let mut slips = visit
        .deed(Some(giver), Quiet::Code, move |deed| {
            let mut slips = Vec::new();
            for one in officers(deed.tx, &own, at, giver)?.into_iter().filter(|one| renew || !one.linked) {
                let account = deed.get(one.account)?;
                let token = password_link::issue(deed.tx, account.id, deed.now, deed.chance)?;
                slips.push(Slip {
                    name: account.name.unwrap_or_default(),
                    login: account.login.unwrap_or_default(),
                    posts: one.posts,
                    link: own.address(&format!("/staff-link/{token}")),
                    qr: String::new(),
                });
            }
            Ok(slips)
        })
        .await?;
    if slips.is_empty() {
        return ask_page(&visit, &seat, true).await;
    }
    let label = visit.w().t("standing-link-qr");
    let slips = offload(move || {
        for slip in &mut slips {
            slip.qr = paper::qr::svg(&slip.link, &label).map_err(|error| Error::Broken(error.to_string()))?;
        }
        Ok::<_, Error>(slips)
    })
    .await?;
    let w = visit.w();
    let until = w.moment(&visit.now.plus_millis(LINK_SECONDS * 1000), &App::zone(&visit.county), &visit.today);
    let (v, back) = (View::of(&visit, &seat.line).sheet("sheet rows"), format!("/standings?at={}", seat.own.code));
    Page(SlipsPage { v, back, how: w.t1("links-how", "until", until), slips }).ok()
}
