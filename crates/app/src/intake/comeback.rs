//! Reopens a need whose raiser disputes its private answer.

use crate::{OrRefuse, Result};
use civic::id::NeedId;
use civic::intake::need::{ComebackForm, ReplyDeadline};
use civic::intake::referral::TicketId;
use civic::record::AuditVerb;
use civic::rules::Rules;
use store::UnitOfWork;
use store::people::place;

pub fn bring_need_back(uow: &mut UnitOfWork<'_, '_>, rules: &Rules, id: NeedId, form: &ComebackForm<'_>) -> Result<()> {
    let before = uow.get(id)?;
    let due = ReplyDeadline::from_rules(rules, &place::ancestor_ids(uow.tx, before.place)?, uow.today);

    let after = before.come_back(form, due, uow.today).refuse()?;
    uow.update(&after, AuditVerb::Object)?;

    // A partner's office that answered it is asked again, unless the township now owes the answer.
    if !before.is_open() && after.lowest_desk() == before.lowest_desk() {
        store::intake::open311::outbound::enqueue_request(uow, TicketId::Need(id))?;
    }
    Ok(())
}
