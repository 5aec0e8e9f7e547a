//! Handlers for the forms on the admin page of an Open311 partner (an organisation whose system exchanges requests with
//! this one).

use super::pages::{
    PartnerData, build_partner_page, describe_endpoint_problem, list_partner_values, load_partner,
    service_code_field_name,
};
use app::blocking::run_blocking;
use app::intake::open311::client::Open311Client;
use app::{Error, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::hex::encode_hex;
use civic::id::PlaceId;
use civic::intake::open311::outbound::EndpointProblem;
use civic::intake::open311::partner::{ENDPOINT_SETTING_CHARS_MAX, Endpoint, Partner, hash_api_key};
use civic::lifecycle::matter::Category;
use civic::people::sign_in::hmac_length_prefixed_parts;
use civic::token::StrEnum;
use std::collections::BTreeMap;
use store::cipher::StoredSecretCipher;
use store::intake::open311::{outbound, partner};
use web::{FormState, RequestContext, idempotent_write};

/// Applies `change` to the Open311 partner idempotently, and schedules the requests waiting to be sent to it for a
/// retry.
async fn apply_partner_change<F>(
    ctx: &RequestContext,
    loaded: &PartnerData,
    form: &FormState,
    done: &'static str,
    change: F,
) -> Result<Response>
where
    F: Fn(&mut Partner) + Send + 'static,
{
    if !form.is_valid() {
        return build_partner_page(ctx, loaded, form.clone()).render_unprocessable();
    }
    let (id, sent) = (loaded.organisation.id, form.clone());
    let written = idempotent_write(ctx, loaded.role, form, move |uow| {
        let stored = list_partner_values(partner::find_by_organisation(uow.tx, id)?.as_ref());
        let is_sent = |name: &str| sent.all_values(if name == "updates" { "address" } else { name }).next().is_some();
        let names: Vec<&str> = stored.pairs().iter().map(|(name, _)| name.as_str()).chain(["updates"]).collect();
        let edited: Vec<&str> = names.into_iter().filter(|name| is_sent(name)).collect();
        sent.read_shown().only(&edited).check(&stored.select_fields(&edited))?;

        partner::upsert_partner_settings(uow, id, &change)?;
        outbound::schedule_immediate_retry(uow.tx, id, uow.now)?;
        Ok(format!("/partners/{id}?done={done}"))
    })
    .await;

    let redisplay = async |form| Ok(build_partner_page(ctx, loaded, form));
    form.clone().respond_or_redisplay_form(written, "form", ctx, redisplay).await
}

/// Issues a new API key and shows it directly in the response, so that it appears in no URL and no database row.
pub(super) async fn issue_partner_api_key(
    ctx: RequestContext,
    Path(id): Path<String>,
    f: FormState,
) -> Result<Response> {
    let (loaded, today) = (load_partner(&ctx, &id).await?, ctx.today);
    // Derive the API key from the form's idempotency key and the session, so that a resubmitted form shows the same,
    // valid key.
    let (form, session) = (f.key().ok_or(Error::Malformed)?, ctx.session_token().ok_or(Error::SignIn)?);
    let parts: [&[u8]; 3] = [form.as_bytes(), session.as_bytes(), ctx.path.as_bytes()];
    let key = encode_hex(&hmac_length_prefixed_parts(
        &ctx.app.code_hashing_secret(ctx.county.id),
        "wugong.open311-key.1",
        &parts,
    ));
    let stored = hash_api_key(&key);
    let written = stored.clone();
    let done =
        apply_partner_change(&ctx, &loaded, &f, "saved", move |one| one.key = Some((written.clone(), today))).await?;
    let loaded = load_partner(&ctx, &id).await?;
    if loaded.partner.as_ref().and_then(|one| one.key.as_ref()).is_none_or(|(now, _)| *now != stored) {
        return Ok(done);
    }
    let mut page = build_partner_page(&ctx, &loaded, FormState::empty(&ctx.app));
    page.0.key = Some(key);
    page.render_ok()
}

pub(super) async fn revoke_partner_api_key(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    apply_partner_change(&ctx, &load_partner(&ctx, &id).await?, &form, "revoked", |one| one.key = None).await
}

pub(super) async fn set_fallback_village(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let loaded = load_partner(&ctx, &id).await?;
    let village =
        loaded.villages.iter().find(|(id, _)| form.has_value("fallback", id)).and_then(|(id, _)| PlaceId::parse(id));
    if village.is_none() && !form.value("fallback").is_empty() {
        form.add_error("fallback", ctx.locale().t("field-choose"));
    }
    apply_partner_change(&ctx, &loaded, &form, "saved", move |one| one.fallback = village).await
}

/// Saves the address of the partner's Open311 server, but only if its service list can be fetched.
pub(super) async fn connect_endpoint(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, w) = (load_partner(&ctx, &id).await?, ctx.locale());
    let address = form
        .parse_single_line_text("address", ENDPOINT_SETTING_CHARS_MAX, &w)
        .map(|address| address.trim_end_matches('/').to_owned());
    let jurisdiction = form
        .parse_optional_single_line_text("jurisdiction", ENDPOINT_SETTING_CHARS_MAX, &w)
        .flatten()
        .unwrap_or_default();
    let key = form.parse_optional_single_line_text("api_key", ENDPOINT_SETTING_CHARS_MAX, &w).flatten();
    let Some(address) = address.filter(|_| form.is_valid()) else {
        return build_partner_page(&ctx, &loaded, form).render_unprocessable();
    };
    // The stored key and service codes are kept only if the address is unchanged.
    let old = loaded.endpoint().filter(|old| old.address == address).cloned().unwrap_or_default();
    let (app, county) = (ctx.app.clone(), ctx.county.id);
    let sealed = |key: String| {
        StoredSecretCipher::PARTNER_API_KEY
            .encrypt(&app.code_hashing_secret(county), &address, &key, &mut app.entropy())
            .ok_or_else(|| Error::Internal("a key cannot be encrypted".to_owned()))
    };
    let sealed_key = key.map(sealed).transpose()?.or_else(|| old.sealed_key.clone());
    let endpoint = Endpoint { address, jurisdiction, sealed_key, updates: form.has_value("updates", "1"), ..old };
    let read = run_blocking(move || {
        let offers = Open311Client::new(&app, county, &endpoint).and_then(|client| client.fetch_services());
        Ok::<_, Error>(offers.map(|offers| endpoint.with_services(offers)))
    });
    match read.await? {
        Ok(endpoint) => {
            apply_partner_change(&ctx, &loaded, &form, "connected", move |one| one.endpoint = Some(endpoint.clone()))
                .await
        }
        Err(failure) => {
            let field = if failure.problem == EndpointProblem::Key { "api_key" } else { "address" };
            form.add_error(field, describe_endpoint_problem(failure.problem, failure.detail.as_deref(), &w));
            build_partner_page(&ctx, &loaded, form).render_unprocessable()
        }
    }
}

pub(super) async fn save_service_codes(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let loaded = load_partner(&ctx, &id).await?;
    let mut codes = BTreeMap::new();
    for category in Category::ALL.iter().copied() {
        let field = service_code_field_name(category);
        let code = form.value(&field).to_owned();
        if loaded.endpoint().is_some_and(|one| one.offers.iter().any(|offer| offer.code == code)) {
            codes.insert(category.as_str().to_owned(), code);
        } else if !code.is_empty() {
            form.add_error(&field, ctx.locale().t("field-choose"));
        }
    }
    apply_partner_change(&ctx, &loaded, &form, "saved", move |one| {
        if let Some(endpoint) = &mut one.endpoint {
            endpoint.codes.clone_from(&codes);
        }
    })
    .await
}

pub(super) async fn disconnect_endpoint(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    apply_partner_change(&ctx, &load_partner(&ctx, &id).await?, &form, "disconnected", |one| one.endpoint = None).await
}
