//! Periodic job that asks the follow-up questions that are due and deletes expired phone numbers.

use super::build_receipt_url;
use crate::{App, Error, Lang, Result};
use civic::id::FollowUpId;
use civic::intake::follow_up::FollowUp;
use civic::intake::referral::TicketId;
use store::UnitOfWork;
use store::intake::follow_up;
use store::people::county::County;

/// Brings a follow-up to today's state. Returns the number to which its question is due as a text message.
pub fn save_due_state(uow: &mut UnitOfWork<'_, '_>, subject: TicketId) -> Result<Option<String>> {
    let (report, today) = (follow_up::load_follow_up_context(uow.tx, subject)?, uow.today);
    let stored = follow_up::find_by_need_or_fault(uow.tx, subject)?;
    let before = stored.clone().unwrap_or_else(|| FollowUp::new(uow.new_id(), &report, today));
    let (after, phone) = before.advance_to_day(&report, today);

    if after != before {
        follow_up::save(uow, &after, stored.is_none())?;
    }
    Ok(phone)
}

fn advance_follow_up(uow: &mut UnitOfWork<'_, '_>, app: &App, subject: TicketId) -> Result<()> {
    if let Some(phone) = save_due_state(uow, subject)? {
        let (report, today) = (follow_up::load_follow_up_context(uow.tx, subject)?, uow.today);
        let (w, to) =
            (app.locale(Lang::Zh), app.absolute_url_for_tx_county(uow.tx, &build_receipt_url(subject, report.code))?);
        let message =
            crate::message::FOLLOW_UP_QUESTION.build_message(&w, &phone, [&w.format_day(&report.raised, &today), &to]);
        store::messages::enqueue(uow.tx, &message, uow.now, uow.chance)?;
    }
    Ok(())
}

/// Called daily by the worker. Safe to run twice, and writes only the follow-ups that change.
pub fn advance_follow_ups(app: &App, county: &County) -> Result<()> {
    let today = App::county_time_zone(county).local_day_of(app.now());
    for subject in app.db().read_blocking(county.id, move |tx| follow_up::list_tickets_to_check(tx, today))? {
        let changes = app.db().read_blocking(county.id, move |tx| {
            let report = follow_up::load_follow_up_context(tx, subject)?;
            let unwritten = FollowUp::new(FollowUpId::from(subject.uuid()), &report, today);
            let before = follow_up::find_by_need_or_fault(tx, subject)?.unwrap_or(unwritten);
            Ok::<_, Error>(before.advance_to_day(&report, today).0 != before)
        })?;
        if changes {
            let own = app.clone();
            app.try_periodic_job_step(county, move |uow| advance_follow_up(uow, &own, subject))?;
        }
    }
    Ok(())
}
