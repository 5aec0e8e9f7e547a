//! The list of an organisation's time-limited accounts (terms), and the form for creating one.

use crate::organisation::authorise_keeper;
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{AccountId, OrganisationId, TermId};
use civic::people::account::create_staff_account;
use civic::people::organisation::{Organisation, OrganisationState};
use civic::people::resident::NAME_CHARS_MAX;
use civic::people::standing::{StaffRole, Visibility};
use civic::people::term as law;
use civic::record::AuditVerb;
use civic::time::Day;
use store::UnitOfWork;
use store::people::account;
use store::people::term::{self, TermWithHolder};
use web::parts::place::EntityWithPlace;
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, idempotent_write};

/// Number of random user names tried before the write fails.
const LOGIN_GENERATION_ATTEMPTS_MAX: usize = 100;

pub(super) struct NewAccountTermInput {
    pub(super) name: String,
    pub(super) from: Day,
    pub(super) until: Day,
}

/// If the organisation's kind allows no personal names, the account gets the organisation's name.
pub(super) fn parse_holder_name(
    form: &mut FormState,
    field: &str,
    organisation: &Organisation,
    w: &Locale,
) -> Option<String> {
    if organisation.kind.can_store_contact_person() {
        form.parse_single_line_text(field, NAME_CHARS_MAX, w)
    } else {
        Some(organisation.name.chars().take(NAME_CHARS_MAX).collect())
    }
}

impl NewAccountTermInput {
    /// Parses the fields of `people/term/parts.html`.
    pub(super) fn from_form(form: &mut FormState, organisation: &Organisation, w: &Locale) -> Option<Self> {
        let name = parse_holder_name(form, "name", organisation, w);
        let from = form.parse_day("from", w);
        let until = form.parse_day("until", w);
        Some(Self { name: name?, from: from?, until: until? })
    }

    /// Inserts the organisation's new account and its term (validity period).
    pub(super) fn insert_account_and_term(&self, uow: &mut UnitOfWork<'_, '_>, of: OrganisationId) -> Result<TermId> {
        let (organisation, others) = (uow.get(of)?, term::list_by_organisation(uow.tx, of)?);
        let id: AccountId = uow.new_id();
        let term =
            law::create_term_of_office(uow.new_id(), &organisation, id, (self.from, self.until), &others, uow.today)
                .refuse()?;
        let login = generate_free_login(uow)?;
        uow.insert(&create_staff_account(id, &login, &self.name, organisation.place, uow.today)?, AuditVerb::Create)?;
        uow.insert(&term, AuditVerb::Create)?;
        Ok(term.id)
    }
}

/// Generates a random user name. Nobody chooses it, so it names no person and cannot match a staff member's account.
fn generate_free_login(uow: &mut UnitOfWork<'_, '_>) -> Result<String> {
    for _ in 0..LOGIN_GENERATION_ATTEMPTS_MAX {
        let mut bytes = [0; 4];
        uow.chance.fill(&mut bytes);
        let login = format!("dw{:06}", u32::from_le_bytes(bytes) % 1_000_000);
        if account::find_by_login(uow.tx, &login)?.is_none() {
            return Ok(login);
        }
    }
    Err(Error::Store(store::Error::Clash))
}

/// The initial form state for a one-year term that begins on `from`.
pub(super) fn default_term_form(ctx: &RequestContext, from: Day) -> FormState {
    FormState::empty(&ctx.app).with_value("from", from.to_string()).with_value("until", from.plus_years(1).to_string())
}

struct AccountTermListData {
    placed: EntityWithPlace<Organisation>,
    holders: Vec<TermWithHolder>,
    role: Option<StaffRole>,
}

async fn load_authorised_terms(ctx: &RequestContext, id: &str) -> Result<AccountTermListData> {
    let id = OrganisationId::parse(id).ok_or(Error::NotFound)?;
    let (placed, holders) = ctx
        .read_transaction(move |tx| {
            let one = tx.get(id)?;
            let place = one.place;
            Ok((EntityWithPlace::load(tx, one, place)?, term::list_with_holders(tx, id)?))
        })
        .await?;
    let role = authorise_keeper(ctx, &placed, Visibility::Public)?;
    Ok(AccountTermListData { placed, holders, role })
}

#[derive(Template)]
#[template(path = "people/term/list.html")]
struct AccountTermListPage {
    layout: PageLayout,
    form: FormState,
    id: String,
    name: String,
    ended: bool,
    open: Vec<ListItemLinkView>,
    past: Vec<String>,
    gives: bool,
    named: bool,
}

fn build_account_term_list_page(
    ctx: &RequestContext,
    loaded: &AccountTermListData,
    form: FormState,
    ended: bool,
) -> Page<AccountTermListPage> {
    let (w, one) = (ctx.locale(), &loaded.placed.noun);
    let (past, open): (Vec<&TermWithHolder>, Vec<&TermWithHolder>) =
        loaded.holders.iter().partition(|holder| holder.term.is_over(ctx.today));
    let item = |holder: &TermWithHolder| ListItemLinkView {
        href: format!("/terms/{}", holder.term.id),
        name: holder.name.clone().unwrap_or_else(|| w.t("standing-closed")),
        text: w.join_list(&[
            holder.login.as_deref().unwrap_or_default(),
            &super::format_term_period(&holder.term, &w),
            &if holder.password_set { String::new() } else { w.t("term-no-password") },
        ]),
    };
    Page(AccountTermListPage {
        id: one.id.to_string(),
        name: one.name.clone(),
        ended,
        open: open.into_iter().map(item).collect(),
        past: past.iter().map(|holder| super::format_term_period(&holder.term, &w)).collect(),
        gives: one.state != OrganisationState::Dissolved,
        named: one.kind.can_store_contact_person(),
        form,
        layout: loaded.placed.page_layout(ctx),
    })
}

pub(super) async fn list_account_terms(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let loaded = load_authorised_terms(&ctx, &id).await?;
    build_account_term_list_page(&ctx, &loaded, default_term_form(&ctx, ctx.today), asked.has_value("ended", "1"))
        .render_ok()
}

pub(super) async fn create_account_term(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let loaded = load_authorised_terms(&ctx, &id).await?;
    let of = loaded.placed.noun.id;
    let Some(newcomer) = NewAccountTermInput::from_form(&mut form, &loaded.placed.noun, &ctx.locale()) else {
        return build_account_term_list_page(&ctx, &loaded, form, false).render_unprocessable();
    };
    let written = idempotent_write(&ctx, loaded.role, &form, move |uow| {
        Ok(format!("/terms/{}?done=given", newcomer.insert_account_and_term(uow, of)?))
    })
    .await;
    form.respond_or_redisplay_form(written, "until", &ctx, async |form| {
        Ok(build_account_term_list_page(&ctx, &loaded, form, false))
    })
    .await
}
