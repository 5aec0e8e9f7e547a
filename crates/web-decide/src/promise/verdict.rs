//! Lets the resident who reported a need confirm or dispute that the resulting promise was fulfilled, either signed in
//! or with their receipt code. Both ways write the same audit log entry.

use app::{Error, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::decide::promise::source::PromiseSource;
use civic::decide::promise::{Promise, PromiseRefusal, ResidentVerdictOnPromise};
use civic::id::PromiseId;
use civic::lifecycle::code::ReceiptCode;
use civic::people::standing::{AccessDecision, Action, StaffRole, Visibility, decide_access};
use civic::record::Actor;
use civic::token::StrEnum;
use store::intake::need;
use store::lifecycle::matter;
use store::people::{place, responsibility};
use store::{Tx, UnitOfWork};
use web::parts::matrix_permissions::LEAD_ROLES;
use web::parts::need::{ReceiptKind, find_receipt_kind_by_code};
use web::parts::promise::view::can_confirm_promise_done;
use web::parts::promise::{SlipPromises, load_authorised_promise};
use web::parts::sign_in_age::SignInMethodLinkedSince;
use web::{FormState, RequestContext, idempotent_write};

/// Returns the audit log actor for confirming or disputing a promise; `None` if the current user is neither a
/// raiser nor a neighbour of a small job. A resident is recorded anonymously; an office that set the task is recorded with its staff
/// role.
pub(super) fn find_verdict_actor(tx: &mut Tx<'_>, one: &Promise, ctx: &RequestContext) -> Result<Option<Actor>> {
    if let PromiseSource::Task(task) = one.source {
        let programme = tx.get(task)?.programme;
        let programme = tx.get(programme)?;
        if programme.closed.is_some() {
            return Ok(None);
        }
        if let Some(own) = ctx.acting_organisation()
            && responsibility::holds_role(tx, own.id, programme.id.uuid(), LEAD_ROLES, ctx.today)?
            && tx.get(task)?.owner.doer.organisation() != Some(own.id)
        {
            return Ok(Some(ctx.audit_actor(Some(StaffRole::Organisation))));
        }
        let at = programme.place;
        return Ok(
            match decide_access(
                &ctx.principal(),
                Action::KeepProgramme,
                &place::ancestor_ids(tx, at)?,
                Visibility::Public,
                ctx.today,
            ) {
                AccessDecision::Yes(role) => Some(ctx.audit_actor(role)),
                _ => None,
            },
        );
    }
    let (Ok(Some(reader)), Some(about)) = (ctx.signed_in_resident_id(), one.matter) else { return Ok(None) };
    let living = matter::get_following_merge(tx, about)?;
    let age = SignInMethodLinkedSince::load(tx, ctx.signed.as_deref().ok_or(Error::SignIn)?, reader)?;
    let needs = need::list_by_matter(tx, living.id)?;
    let is_raiser = needs.iter().any(|need| need.resident == Some(reader) && age.may_open_need(need));

    // The committee issues cards, so a sign-in that is newer than the promise may be its own.
    let lives_there = ctx.signed.as_ref().is_some_and(|signed| signed.home_place_ids().contains(&living.place));
    let is_neighbour = lives_there
        && living.is_small
        && one.is_work_of(&living, &needs)
        && age.may_have_written_row(one.id.uuid(), one.made);
    Ok((is_raiser || is_neighbour).then_some(Actor::ANONYMOUS_OR_SYSTEM))
}

fn save_verdict(
    uow: &mut UnitOfWork<'_, '_>,
    one: &Promise,
    verdict: ResidentVerdictOnPromise,
    may_confirm: bool,
) -> Result<()> {
    if verdict == ResidentVerdictOnPromise::Done && !may_confirm {
        return Err(PromiseRefusal::OwnWork).refuse();
    }
    let after = one.record_verdict(verdict, uow.today).refuse()?;
    uow.update(&after, verdict.audit_verb())?;
    if let Some(about) = one.matter {
        matter::touch_last_activity_by_resident(uow.tx, about, uow.now)?;
    }
    Ok(())
}

pub(super) async fn submit_verdict_signed_in(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let id = load_authorised_promise(&ctx, &id).await?.noun.id;
    let verdict = ResidentVerdictOnPromise::parse(form.value("is")).ok_or(Error::Malformed)?;
    idempotent_write(&ctx.to_anonymous(), None, &form, move |uow| {
        let one = uow.get(id)?;
        uow.actor = find_verdict_actor(uow.tx, &one, &ctx)?.ok_or(Error::Forbidden)?;
        save_verdict(uow, &one, verdict, can_confirm_promise_done(&one, &ctx, None))?;
        Ok(format!("/promises/{id}?saved=1"))
    })
    .await
}

pub(super) async fn submit_verdict_by_receipt_code(
    ctx: RequestContext,
    Path((code, id)): Path<(String, String)>,
    form: FormState,
) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (code, id) = ReceiptCode::parse(&code).ok().zip(PromiseId::parse(&id)).ok_or(Error::NotFound)?;
    let verdict = ResidentVerdictOnPromise::parse(form.value("is")).ok_or(Error::Malformed)?;
    if find_receipt_kind_by_code(&ctx, code).await? != Some(ReceiptKind::Need) {
        return Err(Error::NotFound);
    }
    idempotent_write(&ctx.to_anonymous(), None, &form, move |uow| {
        let slip = SlipPromises::load(uow.tx, &ctx, code)?;
        let promise = slip.promises.iter().find(|promise| promise.id == id).ok_or(Error::NotFound)?;

        save_verdict(uow, promise, verdict, can_confirm_promise_done(promise, &ctx, Some(&slip)))?;
        Ok(format!("/s/{}#promises", code.to_digit_string()))
    })
    .await
}
