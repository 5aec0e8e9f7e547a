//! The forms of a referral: answering, forwarding, and marking as a danger.

use super::access::{AuthorisedTicket, load_authorised_ticket};
use super::page::build_referral_page;
use app::intake::need::{check_handler_is_not_named, check_text_does_not_name_handler, is_account_named_in_text};
use app::intake::outcome::{Filing, file_need};
use app::intake::referral::answer::{answer_need_and_notify, save_fault_report_answer};
use app::intake::referral::commitment::{Commitment, promise_what_was_adopted};
use app::{Error, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::id::{InspectionId, NeedId};
use civic::intake::danger::HazardKind;
use civic::intake::need::{AdoptionDecision, AnswerForm, NeedOutcome, NeedRefusal, TriageDecision};
use civic::intake::referral::ReferralRefusal;
use civic::lifecycle::picture::BeforeOrAfter;
use civic::manage::inspection::InspectionState;
use civic::record::AuditVerb;
use civic::token::StrEnum;
use store::UnitOfWork;
use store::files::FileKind;
use store::intake::danger;
use store::intake::referral::{self, TicketId};
use store::lifecycle::picture;
use web::parts::remit::parse_office_field;
use web::{FormState, RequestContext, idempotent_write, save_photos};

/// The states that an answer can give a fault.
pub(super) const FAULT_ANSWER_STATES: [InspectionState; 3] =
    [InspectionState::Mended, InspectionState::Answered, InspectionState::Dismissed];

/// Runs the referral action `step`. The responsible body is checked inside the transaction, because another body may
/// have acted since the page was loaded.
pub(super) async fn run_referral_step<F>(
    ctx: &RequestContext,
    held: &AuthorisedTicket,
    mut form: FormState,
    done: &'static str,
    step: F,
) -> Result<Response>
where
    F: Fn(&mut UnitOfWork<'_, '_>) -> Result<()> + Send + 'static,
{
    let (about, party) = (held.about, held.party);
    let outlasts_answer = matches!(done, "progress" | "lowered") && held.reports_progress;
    let passes_judgement = done == "lowered"
        || (done == "handed" && !matches!(form.value("why").trim(), "" | "不归我们修"))
        || (done == "progress" && !matches!(form.value("note").trim(), "" | "修好了"));
    let acts = held.ticket.can_be_handled_by(party) || outlasts_answer;
    if acts && !form.is_valid() {
        return build_referral_page(ctx, held, form)?.render_unprocessable();
    }
    let written = idempotent_write(ctx, held.role, &form, move |uow| {
        let mut ticket = referral::load_ticket(uow.tx, about)?;
        ticket.open |=
            outlasts_answer && danger::find_by_need_or_fault(uow.tx, about.uuid())?.is_some_and(|one| one.is_open());
        if !ticket.open {
            return Err(Error::refused(&ReferralRefusal::Closed));
        }
        if !acts || !ticket.can_be_handled_by(party) {
            return Err(Error::Forbidden);
        }
        match about {
            TicketId::Need(id) => {
                let need = uow.get(id)?;
                check_handler_is_not_named(uow, &need)?;
            }
            TicketId::Fault(id) => {
                let words = uow.get(id)?.words.unwrap_or_default();
                check_text_does_not_name_handler(uow, &words)?;
                if passes_judgement && is_account_named_in_text(uow.tx, uow.actor.account, &words, uow.today)? {
                    return Err(Error::refused(&NeedRefusal::OwnWordsOnFault));
                }
            }
        }
        step(uow)?;
        Ok(format!("/referrals/{}?done={done}", about.uuid()))
    })
    .await;
    if !acts {
        return written;
    }
    match form.catch_refusal_as_field_error(written, "form", ctx)? {
        Some(done) => Ok(done),
        None => build_referral_page(ctx, held, form)?.render_unprocessable(),
    }
}

pub(super) async fn submit_answer(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let held = load_authorised_ticket(&ctx, &id).await?;
    match held.about {
        TicketId::Need(id) => submit_need_answer(&ctx, &held, id, form).await,
        TicketId::Fault(id) => submit_fault_answer(&ctx, &held, id, form).await,
    }
}

async fn submit_need_answer(
    ctx: &RequestContext,
    held: &AuthorisedTicket,
    id: NeedId,
    mut f: FormState,
) -> Result<Response> {
    let after = save_photos(ctx, &mut f, "photo", (0, 1)).await?;
    let due = f.parse_optional_day("due", &ctx.locale()).flatten();
    let adoption = AdoptionDecision::parse(f.value("adoption"));
    if adoption.is_none() && !f.has_value("adoption", NeedOutcome::Answered.as_str()) {
        f.add_refusal_error(&NeedRefusal::AdoptionMissing, "adoption", &ctx.locale(), &ctx.today);
    }

    let app = ctx.app.clone();
    let typed = f.clone();
    let party = held.party;
    run_referral_step(ctx, held, f, "answered", move |uow| {
        let need = uow.get(id)?;
        let publishes = need.must_become_public();
        if publishes {
            let is_refused = adoption.ok_or(NeedRefusal::AdoptionMissing).refuse()? == AdoptionDecision::NotAdopted;
            let sorting = if is_refused { TriageDecision::Explained } else { TriageDecision::AtOnce };
            let filing = Filing {
                title: typed.value("title").to_owned(),
                categories: Vec::from_iter(need.category),
                ..Filing::default()
            };
            file_need(uow, &need, sorting, &filing)?;
        }

        let form = AnswerForm { reply: typed.value("reply"), adoption, reason: typed.value("reason") };
        let matter = answer_need_and_notify(uow, &app, party, id, &form)?;
        if let Some(photo) = after.first() {
            let file = photo.insert_row(uow.tx, FileKind::Photo, uow.now, uow.chance)?;
            picture::publish_before_or_after_photo(uow, matter.id, BeforeOrAfter::After, file)?.refuse()?;
        }

        let doer = party.organisation();
        if doer.is_some() || publishes {
            let is_done = typed.has_value("is_done", "1") || !after.is_empty();
            promise_what_was_adopted(
                uow,
                &app,
                id,
                &matter,
                &Commitment { doer, due, is_done, result_name: typed.value("result_name") },
            )?;
        }
        Ok(())
    })
    .await
}

async fn submit_fault_answer(
    ctx: &RequestContext,
    held: &AuthorisedTicket,
    id: InspectionId,
    mut form: FormState,
) -> Result<Response> {
    let outcome = FAULT_ANSWER_STATES.into_iter().find(|one| form.has_value("outcome", one.as_str()));
    // A repair that is not done yet needs a promised date, or it would have no deadline.
    let promised =
        if outcome == Some(InspectionState::Answered) { form.parse_day("promised", &ctx.locale()) } else { None };
    if outcome.is_none() {
        form.add_error("outcome", ctx.locale().t("field-choose"));
    }
    let (text, party) = (form.value("answer").to_owned(), held.party);
    run_referral_step(ctx, held, form, "answered", move |uow| {
        let (old, today) = (uow.get(id)?, uow.today);
        let (after, verb) = match outcome {
            Some(InspectionState::Mended) => (old.mark_repaired(&text, today, today), AuditVerb::Close),
            Some(InspectionState::Dismissed) => (old.dismiss(&text, today), AuditVerb::Close),
            _ => (old.record_answer(&text, promised, today), AuditVerb::Answer),
        };
        save_fault_report_answer(uow, party, &after.refuse()?, verb)
    })
    .await
}

pub(super) async fn submit_forwarding(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let held = load_authorised_ticket(&ctx, &id).await?;
    let to = parse_office_field(&mut form, &held.offices, &ctx.locale()).map(|office| office.id);
    let (about, party, why) = (held.about, held.party, form.value("why").to_owned());
    run_referral_step(&ctx, &held, form, "handed", move |uow| {
        referral::forward_ticket(uow, about, party, to, &why)?.refuse().map(drop)
    })
    .await
}

/// Marks the ticket as a danger. The hazard `none` turns a danger back into a plain need or fault.
pub(super) async fn set_ticket_hazard(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let held = load_authorised_ticket(&ctx, &id).await?;
    let hazard =
        if form.has_value("hazard", "none") { None } else { form.parse_enum::<HazardKind>("hazard", &ctx.locale()) };
    let (about, party, zone) = (held.about, held.party, ctx.zone.clone());
    let rules = ctx.app.rules(ctx.county.id).await?;
    run_referral_step(&ctx, &held, form, if hazard.is_some() { "marked" } else { "lowered" }, move |uow| match hazard {
        Some(hazard) => danger::mark_as_danger(uow, about, hazard, &rules, &zone)?.refuse(),
        None => danger::downgrade_danger(uow, about, party, &rules)?.refuse(),
    })
    .await
}
