//! Lets the resident who reported a need confirm or dispute that the resulting promise was fulfilled, either signed in
//! or with their receipt code. Both ways write the same audit log entry.

use app::{Error, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::decide::promise::source::PromiseSource;
use civic::decide::promise::{Promise, PromiseRefusal, ResidentVerdictOnPromise};
use civic::id::{NeedId, PlaceId, PromiseId};
use civic::lifecycle::code::ReceiptCode;
use civic::people::standing::{AccessDecision, Action, StaffRole, Visibility, decide_access};
use civic::record::{Actor, AuditVerb};
use civic::token::StrEnum;
use store::intake::need;
use store::lifecycle::matter;
use store::people::{place, responsibility};
use store::{Tx, UnitOfWork};
use web::parts::matrix_permissions::LEAD_ROLES;
use web::parts::need::{ReceiptKind, find_receipt_kind_by_code};
use web::parts::promise::view::can_confirm_promise_done;
use web::parts::promise::{SlipPromises, load_authorised_promise, load_promise};
use web::parts::sign_in_age::SignInMethodLinkedSince;
use web::{FormState, RequestContext, idempotent_write};

pub(super) struct Speaker {
    /// A resident is recorded anonymously, and an office that set the task with its post.
    actor: Actor,
    need: Option<NeedId>,
    /// She raised nothing that this sign-in may open. Her no is a doubt, which has its own page.
    pub is_neighbour: bool,
}

/// Returns `None` if the user has neither set the task nor raised the matter, and is no neighbour of a small job.
pub(super) fn find_speaker(tx: &mut Tx<'_>, one: &Promise, ctx: &RequestContext) -> Result<Option<Speaker>> {
    let as_office = |role| Speaker { actor: ctx.audit_actor(role), need: None, is_neighbour: false };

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
            return Ok(Some(as_office(Some(StaffRole::Organisation))));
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
                AccessDecision::Yes(role) => Some(as_office(role)),
                _ => None,
            },
        );
    }
    let (Ok(Some(reader)), Some(about)) = (ctx.signed_in_resident_id(), one.matter) else { return Ok(None) };
    let living = matter::get_following_merge(tx, about)?;
    let age = SignInMethodLinkedSince::load(tx, ctx.signed.as_deref().ok_or(Error::SignIn)?, reader)?;
    let needs = need::list_by_matter(tx, living.id)?;
    let own = needs.iter().filter(|need| need.resident == Some(reader) && age.may_open_need(need));
    let need = own.map(|need| need.id).max_by_key(|need| one.objector == Some(*need));

    // The committee issues cards, so a sign-in that is newer than the promise may be its own.
    let lives_there = ctx.signed.as_ref().is_some_and(|signed| signed.home_place_ids().contains(&living.place));
    let is_neighbour = lives_there
        && living.is_small
        && one.is_work_of(&living, &needs)
        && age.may_have_written_row(one.id.uuid(), one.made);
    Ok((need.is_some() || is_neighbour).then_some(Speaker {
        actor: Actor::ANONYMOUS_OR_SYSTEM,
        need,
        is_neighbour: need.is_none(),
    }))
}

fn save_verdict(
    uow: &mut UnitOfWork<'_, '_>,
    one: &Promise,
    verdict: ResidentVerdictOnPromise,
    speaker: Option<NeedId>,
    may_confirm: bool,
) -> Result<()> {
    if verdict == ResidentVerdictOnPromise::Done && !may_confirm {
        return Err(PromiseRefusal::OwnWork).refuse();
    }
    let after = one.record_verdict(verdict, speaker, uow.today).refuse()?;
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
        let speaker = find_speaker(uow.tx, &one, &ctx)?.ok_or(Error::Forbidden)?;

        if speaker.is_neighbour && verdict == ResidentVerdictOnPromise::NotYet {
            return Err(Error::Forbidden);
        }

        uow.actor = speaker.actor;
        save_verdict(uow, &one, verdict, speaker.need, can_confirm_promise_done(&one, &ctx, None))?;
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

        save_verdict(uow, promise, verdict, Some(slip.need), can_confirm_promise_done(promise, &ctx, Some(&slip)))?;
        Ok(format!("/s/{}#promises", code.to_digit_string()))
    })
    .await
}

/// The post with which the user may rule on a no. Of two posts the higher counts, as a township cannot rule on itself.
pub(super) fn find_ruling_post(promise: &Promise, ctx: &RequestContext, path: &[PlaceId]) -> Option<StaffRole> {
    let posts = ctx.principal().standings;
    let mut roles = posts.iter().filter(|post| path.contains(&post.place)).map(|post| post.role);

    roles.find(|role| promise.can_be_ruled_on_by(*role)).filter(|_| ctx.is_allowed(Action::SettleDispute, path))
}

pub(super) async fn rule_on_no(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let placed = load_promise(&ctx, &id).await?;
    let held = ctx.authorise(&placed.place_path(), Visibility::Public)?;
    let post = find_ruling_post(&placed.noun, &ctx, &placed.place_path()).or(held).ok_or(Error::Forbidden)?;

    let id = placed.noun.id;
    let finding = ResidentVerdictOnPromise::parse(form.value("is")).ok_or(Error::Malformed)?;
    idempotent_write(&ctx, Some(post), &form, move |uow| {
        let ruled = uow.get(id)?.rule_on_no(finding, post, uow.today).refuse()?;
        uow.update(&ruled, AuditVerb::Answer)?;
        Ok(format!("/promises/{id}?saved=1"))
    })
    .await
}
