//! A printable sheet with the password set-up links of all new officers of a township, to cut up and hand out.

use super::{PlaceAppointmentsContext, load_authorised_place};
use crate::password_slips::{PasswordSlip, render_slips};
use app::{Error, Result};
use askama::Template;
use axum::response::Response;
use civic::id::{AccountId, PlaceId};
use civic::people::place::{Place, PlaceLevel};
use civic::people::standing::{Action, StaffRole, can_grant_role};
use std::collections::BTreeSet;
use store::people::{password_link, standing};
use store::{Tx, UnauditedWriteReason};
use web::parts::place::requested_or_own_place_code;
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, staff_role_label};

/// Maximum number of accounts on one sheet. A township with more prints village by village.
pub(super) const ACCOUNTS_PER_SHEET_MAX: u32 = 1000;

/// An officer without a password.
struct OfficerWithoutPassword {
    account: AccountId,
    /// The place and role of each appointment.
    posts: String,
    /// Whether a password link issued earlier is still valid.
    linked: bool,
}

/// Lists the officers at and below a place for whom the user may create a link. A link gives access to all of an
/// account's roles, so the user must be able to grant them all.
fn list_staff_needing_password_link(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    at: PlaceId,
    giver: StaffRole,
) -> Result<Vec<OfficerWithoutPassword>> {
    let (w, own) = (ctx.locale(), ctx.account()?);
    let (mut held, mut found) = (standing::list_posts_by_account(tx, at, ctx.today)?, Vec::new());
    for (account, linked) in
        password_link::list_accounts_without_password(tx, at, ctx.today, ctx.now, ACCOUNTS_PER_SHEET_MAX)?
    {
        let (mut posts, mut allowed) = (Vec::new(), account != own);
        for one in held.remove(&account).ok_or(Error::NotFound)? {
            allowed &= can_grant_role(giver, one.role) && ctx.is_allowed(Action::GrantStanding, &one.path);
            posts.push(format!("{} {}", one.place_name, staff_role_label(&w, Some(one.role))));
        }
        if allowed {
            found.push(OfficerWithoutPassword { account, posts: posts.join(&w.t("comma")), linked });
        }
    }
    Ok(found)
}

#[derive(Template)]
#[template(path = "people/standing/links.html")]
struct PasswordLinksFormPage {
    layout: PageLayout,
    form: FormState,
    code: String,
    /// A sentence giving the number of officers without a password, and how many of those have a link.
    counts: String,
    /// Whether the form was submitted but no officer needed a password link.
    nobody: bool,
    /// Links to the same page for each township; filled only on the county's page.
    below: Vec<ListItemLinkView>,
}

async fn render_password_links_form(
    ctx: &RequestContext,
    seat: &PlaceAppointmentsContext,
    nobody: bool,
) -> Result<Response> {
    let (own, at, giver) = (ctx.clone(), seat.own.id, seat.giver);
    let all = ctx.read_transaction(move |tx| list_staff_needing_password_link(tx, &own, at, giver)).await?;
    let item = |one: &Place| ListItemLinkView {
        href: format!("/standings/links?at={}", one.code),
        name: one.name.clone(),
        text: String::new(),
    };
    let page = PasswordLinksFormPage {
        layout: PageLayout::for_place(ctx, &seat.ancestors),
        form: FormState::empty(&ctx.app),
        code: seat.own.code.to_string(),
        counts: ctx.locale().t2("links-counts", "n", all.len(), "linked", all.iter().filter(|one| one.linked).count()),
        nobody,
        below: seat.below.iter().filter(|one| one.kind.level() == PlaceLevel::Township).map(item).collect(),
    };
    Page(page).render_ok()
}

pub(super) async fn show_password_links_form(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let seat =
        load_authorised_place(&ctx, &requested_or_own_place_code(&ctx, Action::GrantStanding, &asked).await?).await?;
    render_password_links_form(&ctx, &seat, false).await
}

/// Selects the officers without a password who get a slip.
pub(super) enum SlipRecipients {
    /// All at and below the page's place. Links that still work are kept, unless `renews` is set.
    Everybody { renews: bool },
    /// Those with these places and names who have no link yet.
    Listed(Vec<(PlaceId, String)>),
}

fn list_recipients(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    at: PlaceId,
    giver: StaffRole,
    recipients: &SlipRecipients,
) -> Result<Vec<OfficerWithoutPassword>> {
    let listed = match recipients {
        SlipRecipients::Listed(listed) => listed,
        SlipRecipients::Everybody { renews } => {
            let mut officers = list_staff_needing_password_link(tx, ctx, at, giver)?;
            officers.retain(|officer| *renews || !officer.linked);
            return Ok(officers);
        }
    };

    let mut seen_places = BTreeSet::new();
    let mut seen_accounts = BTreeSet::new();
    let mut officers = Vec::new();
    for (place, _) in listed.iter().filter(|(place, _)| seen_places.insert(*place)) {
        for officer in list_staff_needing_password_link(tx, ctx, *place, giver)? {
            let account = tx.get(officer.account)?;
            let is_listed = listed.iter().any(|(own, name)| own == place && account.name.as_ref() == Some(name));
            if is_listed && !officer.linked && seen_accounts.insert(officer.account) {
                officers.push(officer);
            }
        }
    }
    Ok(officers)
}

pub(super) async fn print_password_links(ctx: RequestContext, form: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let seat = load_authorised_place(&ctx, form.value("at")).await?;
    print_slips(&ctx, &seat, SlipRecipients::Everybody { renews: form.has_value("renew", "1") }).await
}

/// Creates the password links and shows them once.
pub(super) async fn print_slips(
    ctx: &RequestContext,
    seat: &PlaceAppointmentsContext,
    recipients: SlipRecipients,
) -> Result<Response> {
    let (own, at, giver) = (ctx.clone(), seat.own.id, seat.giver);
    let slips = ctx
        .write_transaction(Some(giver), UnauditedWriteReason::Code, move |uow| {
            let mut slips = Vec::new();
            for one in list_recipients(uow.tx, &own, at, giver, &recipients)? {
                slips.push(PasswordSlip::issue(uow, &own, one.account, one.posts)?);
            }
            Ok(slips)
        })
        .await?;
    if slips.is_empty() {
        return render_password_links_form(ctx, seat, true).await;
    }
    render_slips(ctx, &seat.ancestors, slips, format!("/standings?at={}", seat.own.code)).await
}
