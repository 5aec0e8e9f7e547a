//! The forms of a partner's page.

use super::client::Client;
use super::pages::{Loaded, code_field, load, page, problem};
use crate::frame::{Error, Fields, Result, Sealed, Visit, offload, once};
use axum::extract::Path;
use axum::response::Response;
use civic::decide::matter::Category;
use civic::decide::open311::outbound::Problem;
use civic::decide::open311::partner::{Endpoint, LINE_MAX, Partner, digest};
use civic::hex::hex;
use civic::id::PlaceId;
use civic::people::sign_in::keyed;
use civic::token::Token;
use std::collections::BTreeMap;
use store::decide::open311::{outbound, partner};

/// Changes the partner once, and lets the worker try its requests again.
async fn save<F>(visit: &Visit, loaded: &Loaded, f: &Fields, done: &'static str, change: F) -> Result<Response>
where
    F: Fn(&mut Partner) + Send + 'static,
{
    if !f.ok() {
        return page(visit, loaded, f.clone()).again();
    }
    let id = loaded.organisation.id;
    once(visit, loaded.post, f, move |deed| {
        partner::edit(deed, id, &change)?;
        outbound::wake(deed.tx, id, deed.now)?;
        Ok(format!("/partners/{id}?done={done}"))
    })
    .await
}

/// Shows the key in the answer itself, so that no address and no row holds it.
pub(super) async fn issue(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    let (loaded, today) = (load(&visit, &id).await?, visit.today);
    // The key follows from the form and the session. A form that is sent twice therefore shows the key that is in force.
    let (form, session) = (f.key().ok_or(Error::Malformed)?, visit.session_token().ok_or(Error::SignIn)?);
    let parts: [&[u8]; 3] = [form.as_bytes(), session.as_bytes(), visit.path.as_bytes()];
    let key = hex(&keyed(&visit.app.code_secret(visit.county.id), "wugong.open311-key.1", &parts));
    let stored = digest(&key);
    let written = stored.clone();
    let done = save(&visit, &loaded, &f, "saved", move |one| one.key = Some((written.clone(), today))).await?;
    let loaded = load(&visit, &id).await?;
    if loaded.partner.as_ref().and_then(|one| one.key.as_ref()).is_none_or(|(now, _)| *now != stored) {
        return Ok(done);
    }
    let mut page = page(&visit, &loaded, Fields::empty(&visit.app));
    page.0.key = Some(key);
    page.ok()
}

pub(super) async fn revoke(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    save(&visit, &load(&visit, &id).await?, &f, "revoked", |one| one.key = None).await
}

pub(super) async fn fallback(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let loaded = load(&visit, &id).await?;
    let village = loaded.villages.iter().find(|(id, _)| f.is("fallback", id)).and_then(|(id, _)| PlaceId::parse(id));
    if village.is_none() && !f.value("fallback").is_empty() {
        f.wrong("fallback", visit.w().t("field-choose"));
    }
    save(&visit, &loaded, &f, "saved", move |one| one.fallback = village).await
}

/// Saves an endpoint only if its service list can be read.
pub(super) async fn connect(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let (loaded, w) = (load(&visit, &id).await?, visit.w());
    let address = f.line("address", LINE_MAX, &w).map(|address| address.trim_end_matches('/').to_owned());
    let jurisdiction = f.line_or_none("jurisdiction", LINE_MAX, &w).flatten().unwrap_or_default();
    let key = f.line_or_none("api_key", LINE_MAX, &w).flatten();
    let Some(address) = address.filter(|_| f.ok()) else { return page(&visit, &loaded, f).again() };
    // The old key and codes belong to the old address.
    let old = loaded.endpoint().filter(|old| old.address == address).cloned().unwrap_or_default();
    let (app, county) = (visit.app.clone(), visit.county.id);
    let sealed = |key: String| {
        Sealed::PARTNER
            .seal(&app.code_secret(county), &address, &key, &mut app.chance())
            .ok_or_else(|| Error::Broken("a key cannot be encrypted".to_owned()))
    };
    let sealed_key = key.map(sealed).transpose()?.or_else(|| old.sealed_key.clone());
    let endpoint = Endpoint { address, jurisdiction, sealed_key, updates: f.is("updates", "1"), ..old };
    let read = offload(move || {
        let offers = Client::new(&app, county, &endpoint).and_then(|client| client.offers());
        Ok::<_, Error>(offers.map(|offers| endpoint.with_offers(offers)))
    });
    match read.await? {
        Ok(endpoint) => save(&visit, &loaded, &f, "connected", move |one| one.endpoint = Some(endpoint.clone())).await,
        Err(failure) => {
            let field = if failure.problem == Problem::Key { "api_key" } else { "address" };
            f.wrong(field, problem(failure.problem, failure.detail.as_deref(), &w));
            page(&visit, &loaded, f).again()
        }
    }
}

pub(super) async fn codes(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let loaded = load(&visit, &id).await?;
    let mut codes = BTreeMap::new();
    for category in Category::ALL.iter().copied() {
        let field = code_field(category);
        let code = f.value(&field).to_owned();
        if loaded.endpoint().is_some_and(|one| one.offers.iter().any(|offer| offer.code == code)) {
            codes.insert(category.as_str().to_owned(), code);
        } else if !code.is_empty() {
            f.wrong(&field, visit.w().t("field-choose"));
        }
    }
    save(&visit, &loaded, &f, "saved", move |one| {
        if let Some(endpoint) = &mut one.endpoint {
            endpoint.codes.clone_from(&codes);
        }
    })
    .await
}

pub(super) async fn disconnect(visit: Visit, Path(id): Path<String>, f: Fields) -> Result<Response> {
    save(&visit, &load(&visit, &id).await?, &f, "disconnected", |one| one.endpoint = None).await
}
