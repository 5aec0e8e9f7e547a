//! Signing in with the code of a printed card.

use super::{
    FirstSignInStepOutcome, SignInMethod, SignInPage, complete_first_step, parse_session_lifetime,
    record_attempt_within_limits,
};
use app::{Error, OrRefuse, Result};
use axum::response::Response;
use civic::people::account::create_account_for_sign_in_card;
use civic::people::card::{SignInCardCode, SignInCardRefusal};
use civic::people::standing::Visibility;
use civic::record::{Actor, AuditVerb};
use store::UnauditedWriteReason;
use store::people::{account, card, place, signed};
use web::{FormState, Page, RequestContext};

enum CardSignInOutcome {
    In(FirstSignInStepOutcome),
    Refused(SignInCardRefusal),
    TooMany,
}

/// Signs in with the single-use code of a printed card. No helper or consent is needed.
pub(super) async fn sign_in_with_card(ctx: RequestContext, mut fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let w = ctx.locale();
    let code = match SignInCardCode::parse(fields.value("card")) {
        Ok(code) => code,
        Err(refusal) => {
            fields.add_refusal_error(&refusal, "card", &w, &ctx.today);
            return Page(SignInPage::load(&ctx, fields, SignInMethod::Card).await?).render_unprocessable();
        }
    };
    let own = ctx.clone();
    let hash = code.hash(&ctx.app.code_hashing_secret(ctx.county.id));
    let (back, lasting) = (fields.value("back").to_owned(), parse_session_lifetime(&fields));
    let opened = ctx
        .write_transaction(None, UnauditedWriteReason::Limit, move |uow| {
            if !record_attempt_within_limits(uow.tx, &own, &[(format!("card-try:{}", own.client), 10, 60)])? {
                return Ok(CardSignInOutcome::TooMany);
            }
            let Some(found) = card::find_by_hash(uow.tx, hash)? else {
                return Ok(CardSignInOutcome::Refused(SignInCardRefusal::Unknown));
            };
            let before = card::find_account_created_by_card(uow.tx, found.resident)?;
            let id = before.unwrap_or_else(|| uow.new_id());
            let used = match found.redeem(id, uow.today) {
                Ok(used) => used,
                Err(refusal) => return Ok(CardSignInOutcome::Refused(refusal)),
            };
            // Refuse before the card is used up.
            for key in [found.id.uuid(), id.uuid()] {
                if !store::restore::held_access::list_holders(uow.tx, key)?.is_empty() {
                    return Ok(CardSignInOutcome::Refused(SignInCardRefusal::Held));
                }
            }

            uow.actor = Actor { account: Some(id), role: None };
            if before.is_none() {
                let home = signed::find_name_and_home(uow.tx, found.resident, uow.today)?;
                let home = home.and_then(|(_, home)| home.first().copied());
                let home = match home {
                    Some(home) => home,
                    None => place::get_root(uow.tx)?.id,
                };
                let new = create_account_for_sign_in_card(id, home, uow.today);
                let link = new.link_resident(found.resident, &[], uow.today).refuse()?;
                uow.insert(&new, AuditVerb::Create)?;
                account::upsert_resident_link(uow.tx, &link)?;
            }
            uow.update(&used, AuditVerb::Activate)?;
            // All of a resident's cards open one account, and the committee may hold a session of an earlier card.
            store::people::session::delete_by_account(uow.tx, id, None)?;
            web::parts::notification::notify_card_use(uow.tx, &own, found.resident)?;
            let signed = complete_first_step(uow.tx, &own, id, lasting, &back, uow.chance)?;
            Ok(CardSignInOutcome::In(signed))
        })
        .await?;
    match opened {
        CardSignInOutcome::TooMany => Err(Error::TooMany),
        CardSignInOutcome::In(signed) => signed.to_response(&ctx, &fields),
        CardSignInOutcome::Refused(refusal) => {
            fields.add_refusal_error(&refusal, "card", &w, &ctx.today);
            Page(SignInPage::load(&ctx, fields, SignInMethod::Card).await?).render_unprocessable()
        }
    }
}
