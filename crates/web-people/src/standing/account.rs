//! The page of a staff account: correcting its name, creating a password link, resetting its factors,
//! signing its phones out, and closing it once all appointments have ended.

use super::format_period;
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{AccountId, PlaceId};
use civic::people::account::{Account, AccountKind, AccountStep};
use civic::people::credential::{Credential, CredentialKind, CredentialRefusal};
use civic::people::sign_in::PASSWORD_LINK_VALID_SECONDS;
use civic::people::standing::{Action, Appointment, AppointmentRefusal, StaffRole, Visibility, can_grant_role};
use civic::steps::Steps;
use civic::token::StrEnum;
use store::UnauditedWriteReason;
use store::people::{credential, erasure, password_link, place, standing};
use web::ListItemLinkView;
use web::pattern::{Link, Record};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other, staff_role_label};

struct StaffAccountData {
    account: Account,
    standings: Vec<(Appointment, String)>,
    credentials: Vec<Credential>,
    path: Vec<PlaceId>,
    giver: StaffRole,
    /// Set if the account holds a post that the user could not give.
    obstacle: Option<AppointmentRefusal>,
}

/// Loads a staff account at a place where the user grants roles. If `hands_on` is set, the user must be able to grant
/// all the account's current roles, since a new password gives access to them all.
async fn load_authorised_staff(ctx: &RequestContext, id: &str, hands_on: bool) -> Result<StaffAccountData> {
    ctx.account()?;
    let id = AccountId::parse(id).ok_or(Error::NotFound)?;
    let (account, standings, credentials, path) = ctx
        .read_transaction(move |tx| {
            let account = tx.get(id)?;
            if account.kind != AccountKind::Staff || store::people::term::find_by_account(tx, id)?.is_some() {
                return Err(Error::NotFound);
            }
            let mut standings = Vec::new();
            for one in standing::list_all_by_account(tx, id)? {
                let place = tx.get(one.place)?;
                let path = place::ancestor_ids(tx, one.place)?;
                standings.push((one, place.name, path));
            }
            let path = place::ancestor_ids(tx, account.place)?;
            Ok((account, standings, credential::list_active(tx, id)?, path))
        })
        .await?;

    // An account stays filed where it began, but the office that holds its post today manages it.
    let is_open = |post: &Appointment| post.until.is_none_or(|until| ctx.today <= until);
    let mut open_paths = standings.iter().filter(|(post, ..)| is_open(post)).map(|(.., path)| path);
    let path = open_paths.find(|path| ctx.is_allowed(Action::GrantStanding, path)).cloned().unwrap_or(path);

    let giver = ctx.authorise(&path, Visibility::Draft)?.ok_or(Error::Forbidden)?;

    let obstacle = standings
        .iter()
        .filter(|(post, ..)| is_open(post))
        .any(|(post, _, path)| !ctx.is_allowed(Action::GrantStanding, path) || !can_grant_role(giver, post.role))
        .then_some(AppointmentRefusal::NotGiven);
    if let Some(refusal) = obstacle.as_ref().filter(|_| hands_on) {
        return Err(Error::refused(refusal));
    }

    let standings = standings.into_iter().map(|(s, name, _)| (s, name)).collect();
    Ok(StaffAccountData { account, standings, credentials, path, giver, obstacle })
}

#[derive(Template)]
#[template(path = "people/standing/account.html")]
struct AccountPage {
    record: Record,
    layout: PageLayout,
    form: FormState,
    id: String,
    closed: bool,
    password_set: bool,
    in_office: bool,
    posts: Vec<ListItemLinkView>,
    /// The password link, shown only in the response that created it.
    link: Option<String>,
    link_days: i64,
    qr: Option<String>,
    /// The kinds of credential that the account has, as display text; empty if it has none.
    credentials: String,
    own: bool,
    was_reset: bool,
    /// Whether it holds a post that can stay signed in. The page never tells whether it does: that would be a check-in.
    has_village_post: bool,
    was_signed_out: bool,
}

fn build_account_page(
    ctx: &RequestContext,
    staff: &StaffAccountData,
    form: FormState,
    link: Option<String>,
) -> Result<AccountPage> {
    let w = ctx.locale();
    let posts = staff
        .standings
        .iter()
        .map(|(standing, place)| ListItemLinkView {
            href: String::new(),
            name: format!("{place} {}", staff_role_label(&w, Some(standing.role))),
            text: w.join_list(&[&format_period(&w, standing), standing.document.as_deref().unwrap_or_default()]),
        })
        .collect();
    let qr = link.as_ref().map(|l| paper::qr::render_svg(l, &w.t("standing-link-qr"))).transpose();
    let held = |kind: &&CredentialKind| staff.credentials.iter().any(|one| one.kind == **kind);
    let kinds: Vec<String> = CredentialKind::ALL.iter().filter(held).map(|kind| w.enum_label(*kind)).collect();

    let mut record = Record::new(staff.account.name.clone().unwrap_or_else(|| w.t("standing-closed")), &w);
    record.head.crumbs = vec![Link::new("/standings", w.t("standing-title"))];
    record.add_fact("standing-login", staff.account.login.clone());

    Ok(AccountPage {
        layout: PageLayout::new(ctx).barring("access", &staff.obstacle),
        record,
        credentials: kinds.join(&w.t("comma")),
        own: ctx.account()? == staff.account.id,
        was_reset: form.has_value("done", "reset"),
        has_village_post: staff.standings.iter().any(|(post, _)| can_grant_role(StaffRole::Township, post.role)),
        was_signed_out: form.has_value("done", "phone"),
        form: form.completed_from(&FormState::default().showing(&list_name_values(&staff.account))),
        id: staff.account.id.to_string(),
        closed: !staff.account.allows(AccountStep::Close),
        password_set: staff.account.password.is_some(),
        in_office: has_open_appointment(ctx, staff),
        posts,
        link,
        link_days: PASSWORD_LINK_VALID_SECONDS / 86_400,
        qr: qr.map_err(|e| Error::Internal(e.to_string()))?,
    })
}

fn list_name_values(account: &Account) -> FormState {
    FormState::default().with_value("name", account.name.clone().unwrap_or_default())
}

fn has_open_appointment(ctx: &RequestContext, staff: &StaffAccountData) -> bool {
    staff.standings.iter().any(|(s, _)| s.until.is_none_or(|until| ctx.today <= until))
}

pub(super) async fn show_staff_account(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let staff = load_authorised_staff(&ctx, &id, false).await?;
    Page(build_account_page(&ctx, &staff, FormState::empty(&ctx.app).with_value("done", asked.value("done")), None)?)
        .render_ok()
}

/// Creates a one-time link, which invalidates earlier ones. Each submission makes a new link, so no idempotency key is
/// needed. `FormState` is extracted only to check the form token.
pub(super) async fn issue_password_link(ctx: RequestContext, Path(id): Path<String>, _: FormState) -> Result<Response> {
    let staff = load_authorised_staff(&ctx, &id, true).await?;
    if !staff.account.allows(AccountStep::UsePassword) {
        return Err(Error::NotFound);
    }
    let (own, id) = (ctx.clone(), staff.account.id);
    let token = ctx
        .app
        .db()
        .write(ctx.county.id, move |tx| {
            let token = password_link::issue_link(tx, id, own.now, &mut own.app.entropy())?;
            Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Code, token))
        })
        .await?;
    let link = ctx.absolute_url_for(&format!("/staff-link/{token}"));
    Page(build_account_page(&ctx, &staff, FormState::empty(&ctx.app), Some(link))?).render_ok()
}

/// Nobody renames herself, because the checks on payees and complaints know her by her name.
pub(super) async fn correct_staff_name(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let staff = load_authorised_staff(&ctx, &id, true).await?;
    let id = staff.account.id;
    if ctx.account()? == id || !staff.account.allows(AccountStep::Close) {
        return Err(Error::Forbidden);
    }
    let Some(name) = form.parse_single_line_text("name", civic::people::resident::NAME_CHARS_MAX, &ctx.locale()) else {
        return Page(build_account_page(&ctx, &staff, form, None)?).render_unprocessable();
    };

    let shown = form.read_shown();
    let written = idempotent_write(&ctx, Some(staff.giver), &form, move |uow| {
        let before = uow.get(id)?;
        shown.check(&list_name_values(&before))?;
        if before.name.as_ref() == Some(&name) {
            return Err(Error::refused_at(&civic::revision::RevisionRefusal::Same, "name"));
        }
        uow.update(&Account { name: Some(name.clone()), ..before }, civic::record::AuditVerb::Correct)?;

        // Which posts clash follows from their holders' names.
        for post in standing::list_all_by_account(uow.tx, id)? {
            uow.update(&post, civic::record::AuditVerb::Correct)?;
        }
        Ok(format!("/standings/account/{id}"))
    })
    .await;
    let redisplay = async |form| Ok(Page(build_account_page(&ctx, &staff, form, None)?));
    form.respond_or_redisplay_form(written, "name", &ctx, redisplay).await
}

/// Ends the account's credentials and sessions. Allowed for anyone who may create its password link.
pub(super) async fn reset_staff_factors(
    ctx: RequestContext,
    Path(id): Path<String>,
    fields: FormState,
) -> Result<Response> {
    let staff = load_authorised_staff(&ctx, &id, true).await?;
    let id = staff.account.id;
    if ctx.account()? == id {
        return Err(Error::refused(&CredentialRefusal::OwnReset));
    }
    idempotent_write(&ctx, Some(staff.giver), &fields, move |uow| match credential::reset_all_credentials(uow, id)? {
        0 => Err(Error::Store(store::Error::Clash)),
        _ => Ok(format!("/standings/account/{id}?done=reset")),
    })
    .await
}

/// Ends the account's sign-ins on phones. That gives the officer nothing, so the account's other posts do not matter.
/// `FormState` is extracted only to check the form token.
pub(super) async fn sign_out_staff_phones(
    ctx: RequestContext,
    Path(id): Path<String>,
    _: FormState,
) -> Result<Response> {
    let id = load_authorised_staff(&ctx, &id, false).await?.account.id;

    crate::sign_in::end_on_own_phones(&ctx, id).await?;
    Ok(redirect_see_other(&format!("/standings/account/{id}?done=phone")))
}

/// Closes an account whose appointments have all ended, erasing its name and password.
pub(super) async fn close_staff_account(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut fields: FormState,
) -> Result<Response> {
    let staff = load_authorised_staff(&ctx, &id, true).await?;
    if has_open_appointment(&ctx, &staff) {
        fields.add_error("close", ctx.locale().t("standing-close-in-office"));
        return Page(build_account_page(&ctx, &staff, fields, None)?).render_unprocessable();
    }
    let code = {
        let first = staff.path.first().copied().ok_or(Error::NotFound)?;
        ctx.read_transaction(move |tx| Ok(tx.get(first)?)).await?.code
    };
    let (id, giver) = (staff.account.id, staff.giver);
    idempotent_write(&ctx, Some(giver), &fields, move |uow| {
        erasure::close_account(uow, id)?;
        if uow.written_audit_entries().is_empty() {
            return Err(Error::Store(store::Error::Clash));
        }
        Ok(format!("/standings?at={code}&done=1"))
    })
    .await
}
