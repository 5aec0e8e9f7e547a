//! A card for somebody without a phone: its code stands on the answer of the press and nowhere else.

use super::person::person;
use crate::frame::{Error, Fields, Page, Result, View, Visit, form_digest, form_key_at, see_other};
use crate::people::notification::tell;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::people::card::{CardCode, issue};
use civic::people::notification::Occasion;
use civic::record::Verb;
use store::people::card;
use store::{Quiet, form_key};

#[derive(Template)]
#[template(path = "people/roll/card.html")]
struct CardPage {
    v: View,
    name: String,
    place: String,
    code: String,
    until: String,
    back: String,
    qr: String,
    address: String,
}

pub(super) async fn issue_card(visit: Visit, Path(id): Path<String>, fields: Fields) -> Result<Response> {
    let (person, post) = person(&visit, &id).await?;
    if person.resident.name.is_empty() {
        return Err(Error::Hidden);
    }
    let key = form_key_at(&visit.path, &fields)?;
    let digest = form_digest(&visit.path, &fields);
    let code = CardCode::fresh(&mut visit.app.chance());
    let (own, id, secret, kept) =
        (visit.clone(), person.resident.id, visit.app.code_secret(visit.county.id), code.clone());
    let back = format!("/roll/person/{id}");
    let to = back.clone();
    // As `once`, but the first answer is a page with a code that is kept nowhere: a second press is told to ask for another card.
    let issued = visit
        .deed(post, Quiet::Nothing, move |deed| {
            let owner = own.form_owner();
            if form_key::seen(deed.tx, &owner, key, digest)? != form_key::Seen::Fresh {
                return Ok(None);
            }
            form_key::keep(deed.tx, &owner, key, digest, &to, deed.now)?;
            let before = card::of_resident(deed.tx, id)?;
            let (new, replaced) = issue(deed.id(), id, &kept, &secret, &before, deed.today);
            for old in &replaced {
                deed.change(old, Verb::End)?;
            }
            deed.put(&new, Verb::Create)?;
            tell(deed.tx, &own, id, Occasion::Card)?;
            Ok(Some(new.until))
        })
        .await?;
    let Some(until) = issued else { return Ok(see_other(&format!("{back}?done=card"))) };
    let w = visit.w();
    let to = visit.address("/sign-in?by=card");
    let qr = paper::qr::svg(&to, &w.t("card-qr")).map_err(|e| Error::Broken(e.to_string()))?;
    let v = View::of(&visit, &person.line).sheet("sheet ticket");
    let page = CardPage {
        name: person.resident.name.clone(),
        place: person.path_name(),
        code: code.to_string().replace('-', " "),
        until: w.full_day(&until),
        back,
        qr,
        address: to.split_once("://").map_or(to.clone(), |(_, rest)| rest.to_owned()),
        v,
    };
    Page(page).ok()
}
