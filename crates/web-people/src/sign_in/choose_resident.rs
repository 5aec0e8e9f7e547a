//! The choice of resident after sign-in, when a phone serves several family members.

use app::{Error, Result};
use askama::Template;
use axum::response::Response;
use civic::id::ResidentId;
use civic::people::account::AccountRefusal;
use civic::people::standing::Visibility;
use store::UnauditedWriteReason;
use store::people::{account, session};
use web::{
    FormState, Page, PageLayout, RequestContext, SENT, SubmittedForm, local_path_or_root, redirect_see_other,
    render_pending_form,
};

#[derive(Template)]
#[template(path = "people/sign_in/who.html")]
struct ChooseResidentPage {
    layout: PageLayout,
    back: String,
    people: Vec<(String, String)>,
    /// The signed data of a form that the user submitted before signing in, kept so that it can be resubmitted
    /// afterwards.
    carried: String,
}

/// Renders the page for choosing a resident right after sign-in, passing along the form that the user submitted before
/// signing in.
pub(super) fn render_choice_with_pending_form(
    ctx: &RequestContext,
    token: &str,
    serves: &[(ResidentId, String)],
    carried: &str,
) -> Result<Response> {
    let people = serves.iter().map(|(id, name)| (id.to_string(), name.clone())).collect();
    let mut layout = PageLayout::new(ctx);
    layout.csrf = ctx.csrf_token_for_session(token);
    Page(ChooseResidentPage { layout, back: "/".to_owned(), people, carried: carried.to_owned() }).render_ok()
}

pub(super) async fn show_resident_choice(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (id, today) = (ctx.account()?, ctx.today);
    let serves = ctx.read_transaction(move |tx| Ok(account::list_linked_residents(tx, id, today)?)).await?;
    let back = local_path_or_root(fields.value("back"));
    if serves.is_empty() {
        return Ok(redirect_see_other(back));
    }
    let people = serves.into_iter().map(|(id, name)| (id.to_string(), name)).collect();
    Page(ChooseResidentPage { layout: PageLayout::new(&ctx), back: back.to_owned(), people, carried: String::new() })
        .render_ok()
}

pub(super) async fn select_resident(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let signed = ctx.signed.clone().ok_or(Error::SignIn)?;
    let resident = ResidentId::parse(fields.value("resident")).ok_or(Error::Malformed)?;
    let own = ctx.clone();
    ctx.app
        .db()
        .write(ctx.county.id, move |tx| {
            let account = tx.get(signed.account)?;
            let links = account::list_links_by_account(tx, signed.account)?;
            // Gives 404 for a resident who is not linked to the account.
            let chosen = account.select_acting_resident(resident, &links, own.today).map_err(|_| Error::NotFound)?;
            if store::restore::held_access::list_holders(tx, account.id.uuid())?.contains(&chosen.uuid()) {
                return Err(Error::from_refusals(&[AccountRefusal::AccessHeld]));
            }

            session::set_acting_resident(tx, signed.session.hash, Some(chosen), None)?;
            Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Session, ()))
        })
        .await?;
    match (SubmittedForm::from_signed_string(&ctx, fields.value(SENT)), ctx.session_token()) {
        (Some(sent), Some(token)) => render_pending_form(&ctx, token, &sent),
        _ => Ok(redirect_see_other(local_path_or_root(fields.value("back")))),
    }
}
