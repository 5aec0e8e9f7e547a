//! What was paid of an award: written down by the office that paid, confirmed by the village that received it. Nothing is paid here.

use super::claim::{Found, due, found, show_page};
use super::known::figures;
use super::settle::settle;
use crate::build::project::load;
use crate::frame::{Error, Fields, OrRefuse, Page, Result, View, Visit, once};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::award::left;
use civic::build::claim::{self as law, ClaimRefusal, Payment, PaymentForm, PaymentKind, PaymentState};
use civic::id::AccountId;
use civic::people::standing::Post;
use civic::record::Verb;
use civic::time::Day;
use civic::token::Token;
use store::build::claim;

#[derive(Template)]
#[template(path = "build/award/pay.html")]
struct PayPage {
    v: View,
    f: Fields,
    about: String,
    title: String,
    back: String,
    action: String,
    due: String,
    kinds: Vec<(String, String)>,
    entries: Vec<(String, String)>,
}

fn pay_page(visit: &Visit, found: &Found, f: Fields) -> Page<PayPage> {
    let w = visit.w();
    let id = found.claim.id;
    let rest =
        left(due(found.scheme.as_ref(), found.award(), &found.loaded.project, visit.today), law::used(&found.payments));
    let rest = found.uncovered.map_or(rest, |most| most.min(rest));
    let paid = |one: &&Payment| one.kind == PaymentKind::Paid && one.state == PaymentState::Confirmed;
    Page(PayPage {
        about: found.loaded.about(&w),
        title: found.loaded.project.plan.title.clone(),
        back: format!("/claims/{id}"),
        action: format!("/claims/{id}/pay"),
        due: w.t1("payment-due", "money", w.money(&rest)),
        kinds: PaymentKind::ALL.iter().map(|one| (one.as_str().to_owned(), w.token(*one))).collect(),
        entries: found
            .payments
            .iter()
            .filter(paid)
            .map(|one| {
                let words = w.t2("payment-entry", "n", one.position, "money", w.money(&one.amount));
                (one.position.to_string(), words)
            })
            .collect(),
        f,
        v: View::of(visit, &found.loaded.line),
    })
}

/// The form for what was paid.
pub(super) async fn new_form(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let found = found(&visit, &id).await?;
    visit.may(&found.loaded.path(), found.loaded.visibility())?;
    let over = left(law::entered(&found.payments), found.award());
    let f = Fields::empty(&visit.app).with("day", visit.today.to_string());
    let f = match over.fen() {
        0 => f.with("kind", PaymentKind::Paid.as_str()),
        _ => f.with("kind", PaymentKind::Back.as_str()).with("amount", over.to_string()),
    };
    pay_page(&visit, &found, f).ok()
}

/// Writes it down.
pub(super) async fn create(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let found = found(&visit, &id).await?;
    let post = visit.may(&found.loaded.path(), found.loaded.visibility())?;
    let w = visit.w();
    if let Some(kind) = f.token::<PaymentKind>("kind", &w) {
        let (typed, id, of) = (f.clone(), found.claim.id, found.claim.project);
        let (scheme, rules) = (found.scheme.clone(), found.rules.clone());
        let written = once(&visit, post, &f, move |deed| {
            settle(deed, &rules, of)?;
            let (one, project) = (deed.get(id)?, deed.get(of)?);
            let due = due(scheme.as_ref(), one.current(), &project, deed.today);
            let before = claim::payments(deed.tx, id)?;
            let form = PaymentForm {
                kind,
                amount: typed.value("amount"),
                day: Day::parse(typed.value("day")),
                office: typed.value("office"),
                voucher: typed.value("voucher"),
                corrects: typed.value("corrects").parse().ok(),
                reason: typed.value("reason"),
            };
            let with = (deed.id(), deed.actor.account, deed.now, deed.today);
            let made = law::pay(&one, &form, &before, due, with)?;
            let loaded = load(deed.tx, of)?;
            let now = figures(deed.tx, &loaded, &rules, None)?.known;
            made.within_cost(&now, &claim::payments_of_project(deed.tx, of)?).refuse()?;
            deed.put(&made, Verb::Create)?;
            deed.moved(made.matter)?;
            Ok(format!("/claims/{id}"))
        })
        .await;
        if let Some(done) = f.accepted(written, "amount", &visit)? {
            return Ok(done);
        }
    }
    pay_page(&visit, &found, f).again()
}

async fn judged<F>(visit: &Visit, id: &str, mut f: Fields, verb: Verb, step: F) -> Result<Response>
where
    F: Fn(&Payment, (AccountId, Post), Day) -> std::result::Result<Payment, ClaimRefusal> + Send + 'static,
{
    let found = found(visit, id).await?;
    let post = visit.may(&found.loaded.path(), found.loaded.visibility())?;
    let by = (visit.account()?, post.ok_or(Error::Forbidden)?);
    let position: Option<i64> = f.value("position").parse().ok();
    let entry = found.payments.iter().find(|one| Some(one.position) == position).map(|one| one.id);
    let of = found.claim.id;
    let written = once(visit, post, &f, move |deed| {
        let before = deed.get(entry.ok_or(ClaimRefusal::NoEntry).refuse()?)?;
        let after = step(&before, by, deed.today).refuse()?;
        store::cash::follow::payment(deed, &after)?.refuse()?;
        deed.change(&after, verb)?;
        deed.moved(after.matter)?;
        Ok(format!("/claims/{of}"))
    })
    .await;
    match f.accepted(written, "because", visit)? {
        Some(done) => Ok(done),
        None => show_page(visit, &found, f),
    }
}

/// Somebody of the village saw it on the account.
pub(super) async fn confirm(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    judged(&visit, &id, f, Verb::Certify, Payment::confirmed).await
}

/// Somebody of the village did not find it so.
pub(super) async fn dispute(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    let reason = f.value("because").to_owned();
    judged(&visit, &id, f, Verb::End, move |one, by, today| one.refused(by, &reason, today)).await
}
