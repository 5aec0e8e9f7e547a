//! An office's progress on a need or a fault: received, on the way, repaired. Only the last one ends a danger.

use super::access::{load_authorised_ticket, load_ticket_details};
use super::forms::run_referral_step;
use app::decide::promise::settle::settle_promises;
use app::intake::referral::answer::{answer_need_and_notify, save_fault_report_answer};
use app::{App, Error, Lang, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::id::PromiseId;
use civic::intake::need::{AdoptionDecision, AnswerForm};
use civic::intake::referral::{HandlingParty, ReferralStep, ReferralStepKind, TicketId};
use civic::lifecycle::code::ReceiptCode;
use civic::people::standing::Visibility;
use civic::record::AuditVerb;
use civic::token::StrEnum;
use store::UnitOfWork;
use store::files::FileKind;
use store::intake::{danger, need, referral};
use store::manage::inspection;
use web::parts::need::{ReceiptKind, find_receipt_kind_by_code};
use web::parts::promise::settle::read_ticked_promises;
use web::{FormState, RequestContext, save_photos, serve_private_photo};

const PROGRESS_STEPS: [ReferralStepKind; 3] =
    [ReferralStepKind::Received, ReferralStepKind::OnTheWay, ReferralStepKind::Repaired];

fn settle_ticket(
    uow: &mut UnitOfWork<'_, '_>,
    app: &App,
    about: TicketId,
    by: HandlingParty,
    ticked: &[PromiseId],
) -> Result<()> {
    let reply = app.locale(Lang::Zh).t("referral-outcome-mended");
    match about {
        TicketId::Need(id) => {
            if uow.get(id)?.is_open() {
                let form = AnswerForm { reply: &reply, adoption: Some(AdoptionDecision::Adopted), reason: "" };
                answer_need_and_notify(uow, app, by, id, &form)?;
            }

            let matter = uow.get(id)?.matter;
            settle_promises(uow, matter, ticked, uow.today)?;

            Ok(danger::end_dangers_of_need(uow, id)?)
        }
        TicketId::Fault(id) => {
            let repaired = uow.get(id)?.mark_repaired(&reply, uow.today, uow.today).refuse()?;
            save_fault_report_answer(uow, by, &repaired, AuditVerb::Close)
        }
    }
}

pub(super) async fn submit_progress(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let held = load_authorised_ticket(&ctx, &id).await?;
    let kind = PROGRESS_STEPS.into_iter().find(|kind| form.has_value("step", kind.as_str()));
    let photo = save_photos(&ctx, &mut form, "work_photo", (0, 1)).await?.pop();
    // This step cannot be undone, so a stray tap must not take it.
    if kind == Some(ReferralStepKind::Repaired) && photo.is_none() && form.value("note").trim().is_empty() {
        form.add_error("note", ctx.locale().t("referral-repaired-how"));
    }
    let (app, about, party, note) = (ctx.app.clone(), held.about, held.party, form.value("note").to_owned());
    let ticked = read_ticked_promises(&form);
    run_referral_step(&ctx, &held, form, "progress", move |uow| {
        let kind = kind.ok_or_else(|| Error::invalid("field-choose", None))?;
        if kind == ReferralStepKind::Repaired {
            settle_ticket(uow, &app, about, party, &ticked)?;
        }
        let step = referral::load_ticket(uow.tx, about)?
            .record_progress(uow.new_id(), party, kind, &note, uow.today)
            .refuse()?;
        let photo =
            photo.as_ref().map(|one| one.insert_row(uow.tx, FileKind::Photo, uow.now, uow.chance)).transpose()?;
        Ok(uow.insert(&ReferralStep { photo, ..step }, AuditVerb::Create)?)
    })
    .await
}

/// Serves a step's photo to whoever has the code of the need's or the fault's slip.
pub(super) async fn download_photo_by_receipt_code(
    ctx: RequestContext,
    Path(code): Path<String>,
    query: FormState,
) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let code = ReceiptCode::parse(&code).map_err(|_| Error::NotFound)?;
    let is_need = find_receipt_kind_by_code(&ctx, code).await?.ok_or(Error::NotFound)? == ReceiptKind::Need;
    if query.value("step").is_empty() {
        return Ok(web::redirect_see_other(&format!(
            "/{}/{}",
            if is_need { "s" } else { "reports" },
            code.to_digit_string()
        )));
    }
    let read = ctx.read_transaction(move |tx| {
        let about = if is_need {
            TicketId::Need(need::get_by_receipt_code(tx, code)?.id)
        } else {
            TicketId::Fault(inspection::get_by_code(tx, code)?.id)
        };
        load_ticket_details(tx, about)
    });
    serve_private_photo(&ctx, read.await?.trail.find_photo(query.value("step")), &query).await
}
