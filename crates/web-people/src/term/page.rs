//! The page of one time-limited account (term) of an organisation, with forms to create its password link, change its
//! last day, hand it over and end it.

use super::create::{NewAccountTermInput, default_term_form};
use crate::organisation::authorise_keeper;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::TermId;
use civic::people::account::{Account, AccountStep};
use civic::people::organisation::Organisation;
use civic::people::sign_in::PASSWORD_LINK_VALID_SECONDS;
use civic::people::standing::{StaffRole, Visibility};
use civic::people::term::{TermOfOffice, TermOfOfficeRefusal};
use civic::record::AuditVerb;
use civic::steps::Steps;
use store::UnauditedWriteReason;
use store::people::password_link;
use web::parts::place::EntityWithPlace;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

struct AccountTermData {
    term: TermOfOffice,
    account: Account,
    placed: EntityWithPlace<Organisation>,
    role: Option<StaffRole>,
}

async fn load_authorised_term(ctx: &RequestContext, id: &str) -> Result<AccountTermData> {
    let id = TermId::parse(id).ok_or(Error::NotFound)?;
    let (term, account, placed) = ctx
        .read_transaction(move |tx| {
            let term = tx.get(id)?;
            let (account, organisation) = (tx.get(term.account)?, tx.get(term.organisation)?);
            let placed = EntityWithPlace::load(tx, organisation, term.place)?;
            Ok((term, account, placed))
        })
        .await?;
    let role = authorise_keeper(ctx, &placed, Visibility::Draft)?;
    Ok(AccountTermData { term, account, placed, role })
}

#[derive(Template)]
#[template(path = "people/term/term.html")]
struct AccountTermPage {
    layout: PageLayout,
    /// The state of the form that hands the term over to a successor.
    form: FormState,
    /// The state of the form that changes the term's last day.
    g: FormState,
    /// The form that ends the term. Holds only its idempotency key.
    h: FormState,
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
    /// The password link and its QR code, shown only in the response that created them.
    link: Option<(String, String)>,
    link_days: i64,
}

fn build_account_term_page(ctx: &RequestContext, loaded: &AccountTermData) -> AccountTermPage {
    let AccountTermData { term, account, placed, .. } = loaded;
    let w = ctx.locale();
    AccountTermPage {
        layout: placed.page_layout(ctx),
        form: default_term_form(ctx, ctx.today),
        g: FormState::empty(&ctx.app).showing(&list_term_values(term.until)),
        h: FormState::empty(&ctx.app),
        note: None,
        id: term.id.to_string(),
        back: format!("/organisations/{}/terms", term.organisation),
        organisation: placed.noun.name.clone(),
        name: account.name.clone().unwrap_or_else(|| w.t("standing-closed")),
        login: account.login.clone().filter(|_| account.allows(AccountStep::Act)),
        days: super::format_term_period(term, &w),
        open: !term.is_over(ctx.today),
        named: placed.noun.kind.can_store_contact_person(),
        password_set: account.password.is_some(),
        link: None,
        link_days: PASSWORD_LINK_VALID_SECONDS / 86_400,
    }
}

pub(super) async fn show_account_term(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let loaded = load_authorised_term(&ctx, &id).await?;
    let done = ["given", "changed", "handed"].into_iter().find(|word| asked.has_value("done", word));
    let note = done.map(|word| ctx.locale().t(&format!("term-done-{word}")));
    Page(AccountTermPage { note, ..build_account_term_page(&ctx, &loaded) }).render_ok()
}

/// Creates a one-time link and invalidates earlier ones. `FormState` is extracted only to check the form token.
pub(super) async fn issue_password_link(ctx: RequestContext, Path(id): Path<String>, _: FormState) -> Result<Response> {
    let loaded = load_authorised_term(&ctx, &id).await?;
    if loaded.term.is_over(ctx.today) || !loaded.account.allows(AccountStep::Act) {
        return Err(Error::refused(&TermOfOfficeRefusal::Over));
    }
    let account = loaded.account.id;
    let token = ctx
        .write_transaction(loaded.role, UnauditedWriteReason::Code, move |uow| {
            Ok(password_link::issue_link(uow.tx, account, uow.now, uow.chance)?)
        })
        .await?;
    let link = ctx.absolute_url_for(&format!("/staff-link/{token}"));
    let qr = paper::qr::render_svg(&link, &ctx.locale().t("standing-link-qr"))
        .map_err(|e| Error::Internal(e.to_string()))?;
    Page(AccountTermPage { link: Some((link, qr)), ..build_account_term_page(&ctx, &loaded) }).render_ok()
}

pub(super) async fn update_term_end_date(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut g: FormState,
) -> Result<Response> {
    let loaded = load_authorised_term(&ctx, &id).await?;
    if let Some(day) = g.parse_day("until", &ctx.locale()) {
        let (id, shown) = (loaded.term.id, g.read_shown());
        let written = idempotent_write(&ctx, loaded.role, &g, move |uow| {
            let before = uow.get(id)?;
            let term = before.change_last_day(day, uow.today).refuse()?;
            shown.check(&list_term_values(before.until))?;

            uow.update(&term, AuditVerb::Change)?;
            Ok(format!("/terms/{id}?done=changed"))
        })
        .await;
        if let Some(done) = g.catch_refusal_as_field_error(written, "until", &ctx)? {
            return Ok(done);
        }
    }
    Page(AccountTermPage { g, ..build_account_term_page(&ctx, &loaded) }).render_unprocessable()
}

pub(super) async fn hand_over_account_term(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let loaded = load_authorised_term(&ctx, &id).await?;
    if let Some(newcomer) = NewAccountTermInput::from_form(&mut form, &loaded.placed.noun, &ctx.locale()) {
        let id = loaded.term.id;
        let written = idempotent_write(&ctx, loaded.role, &form, move |uow| {
            let term = uow.get(id)?.end_before_day(newcomer.from, uow.today).refuse()?;
            uow.update(&term, if term.closed { AuditVerb::End } else { AuditVerb::Change })?;
            Ok(format!("/terms/{}?done=handed", newcomer.insert_account_and_term(uow, term.organisation)?))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "from", &ctx)? {
            return Ok(done);
        }
    }
    Page(AccountTermPage { form, ..build_account_term_page(&ctx, &loaded) }).render_unprocessable()
}

pub(super) async fn end_account_term(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let loaded = load_authorised_term(&ctx, &id).await?;
    let id = loaded.term.id;
    idempotent_write(&ctx, loaded.role, &form, move |uow| {
        let term = uow.get(id)?.end_before_day(uow.today, uow.today).refuse()?;
        uow.update(&term, AuditVerb::End)?;
        Ok(format!("/organisations/{}/terms?ended=1", term.organisation))
    })
    .await
}

fn list_term_values(until: civic::time::Day) -> FormState {
    FormState::default().with_value("until", until.to_string())
}
