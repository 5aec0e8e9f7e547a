//! Turns the closing note of a partner's system into the office's answer.

use crate::intake::referral::answer::{answer_need_and_notify, save_fault_report_answer};
use crate::{App, Lang, OrRefuse, Result};
use civic::id::OrganisationId;
use civic::intake::need::{AdoptionDecision, AnswerForm, REPLY_CHARS_MAX};
use civic::intake::open311::{REQUEST_DESCRIPTION_CHARS_MAX, RemoteStatus, sanitise_text};
use civic::intake::referral::{HandlingParty, REFERRAL_REASON_CHARS_MAX, TicketId};
use civic::manage::inspection::REPORT_TEXT_CHARS_MAX;
use civic::moderation::{find_harmful_content, mask_harmful_content};
use civic::people::place::find_village;
use civic::people::standing::StaffRole;
use civic::record::{Actor, AuditVerb};
use store::UnitOfWork;
use store::intake::referral;
use store::moderation::known;
use store::people::place;

/// Saves a partner's closing note as the office's answer, or returns the ticket to the committee if the note is not an
/// answer. Does nothing if the status is open or another body is responsible.
pub fn apply_partner_closing_note(
    uow: &mut UnitOfWork<'_, '_>,
    app: &App,
    (about, office): (TicketId, OrganisationId),
    status: RemoteStatus,
    note: &str,
) -> Result<()> {
    let (ticket, by) = (referral::load_ticket(uow.tx, about)?, HandlingParty::Organisation(office));
    if status == RemoteStatus::Open || !ticket.can_be_handled_by(by) {
        return Ok(());
    }
    uow.actor = Actor { account: None, role: Some(StaffRole::Organisation) };
    let (zh, ancestors) = (app.locale(Lang::Zh), place::ancestors(uow.tx, ticket.place)?);
    // The note may become public and has no author to correct it, so mask whatever moderation would reject on a form.
    let note = sanitise_text(note, REQUEST_DESCRIPTION_CHARS_MAX);
    let known = find_village(&ancestors)
        .map(|village| known::load_known_residents(uow.tx, village, &note))
        .transpose()?
        .unwrap_or_default();
    let mut note = mask_harmful_content(&note, &find_harmful_content(&note, &known));
    if note.is_empty() && status == RemoteStatus::Fixed {
        note = zh.t("open311-fixed");
    }
    if note.is_empty() || status == RemoteStatus::Returned {
        let reason =
            if note.is_empty() { zh.t("open311-no-note") } else { sanitise_text(&note, REFERRAL_REASON_CHARS_MAX) };
        return referral::forward_ticket(uow, about, by, None, &reason)?.refuse().map(drop);
    }
    let declined = status == RemoteStatus::Declined;
    match about {
        TicketId::Need(id) => {
            let reason = if declined { zh.t("open311-declined") } else { String::new() };
            let adoption = Some(if declined { AdoptionDecision::NotAdopted } else { AdoptionDecision::Adopted });
            answer_need_and_notify(
                uow,
                app,
                by,
                id,
                &AnswerForm { reply: &sanitise_text(&note, REPLY_CHARS_MAX), adoption, reason: &reason },
            )?;
            if status == RemoteStatus::Fixed {
                store::intake::danger::end_dangers_of_need(uow, id)?;
            }
            Ok(())
        }
        TicketId::Fault(id) => {
            let (fault, note, today) = (uow.get(id)?, sanitise_text(&note, REPORT_TEXT_CHARS_MAX), uow.today);
            let after = if declined { fault.dismiss(&note, today) } else { fault.mark_repaired(&note, today, today) };
            save_fault_report_answer(uow, by, &after.refuse()?, AuditVerb::Close)
        }
    }
}
