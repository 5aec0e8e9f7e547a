//! Passes a bill's steps and doubts to the township.

use super::{lists, load_signer};
use crate::people::second_party;
use crate::{Error, Result, Tx, UnitOfWork, args, sql};
use civic::build::doorstep::{HouseholdWorksJob, HouseholdWorksState};
use civic::cash::bill::{Bill, BillHistoryEntryKind, BillSubjectKind, SignerRole};
use civic::id::{BillId, DoorstepId};
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;

/// Gives the next signature to the township if everybody who holds that post is paid by the bill or has signed it already.
pub(super) fn refer_if_nobody_is_left(uow: &mut UnitOfWork<'_, '_>, bill: Bill) -> Result<Bill> {
    match bill.next_signer_role() {
        Some(SignerRole::Checker) if !bill.is_checked_by_township() => refer_check_if_nobody_is_left(uow, bill),
        Some(SignerRole::Approver) if !bill.is_referred_to_township() => refer_approval_if_nobody_is_left(uow, bill),
        _ => Ok(bill),
    }
}

/// The note has no words, so a member who is appointed later may still approve.
fn refer_approval_if_nobody_is_left(uow: &mut UnitOfWork<'_, '_>, bill: Bill) -> Result<Bill> {
    let today = uow.today;
    if !second_party::has_township(uow.tx, bill.place, today)? {
        return Ok(bill);
    }

    let posts = second_party::load_posts(uow.tx, bill.place, today)?;
    for member in posts.list_accounts(StaffRole::Committee) {
        let signer = load_signer(uow.tx, member, bill.place, today)?;
        if bill.check_signer_may_sign(SignerRole::Approver, &signer).is_ok() {
            return Ok(bill);
        }
    }

    let role = uow.actor.role.ok_or(Error::Missing)?;
    Ok(bill.with_note(BillHistoryEntryKind::Referred, role, today))
}

fn refer_check_if_nobody_is_left(uow: &mut UnitOfWork<'_, '_>, bill: Bill) -> Result<Bill> {
    let today = uow.today;
    let posts = second_party::load_posts(uow.tx, bill.place, today)?;
    let checker = posts.name_second_party(StaffRole::Supervision, |account| {
        let signer = load_signer(uow.tx, account, bill.place, today)?;
        Ok::<_, Error>(bill.check_signer_may_sign(SignerRole::Checker, &signer).is_err())
    })?;

    // An empty post is filled first, which is a duty of its own.
    let is_referred =
        checker == Some(StaffRole::Township) && posts.list_accounts(StaffRole::Supervision).next().is_some();
    let role = uow.actor.role.ok_or(Error::Missing)?;
    Ok(if is_referred { bill.with_note(BillHistoryEntryKind::CheckReferred, role, today) } else { bill })
}

/// Loads the newest withdrawn bills with the same file, the same receipt, or the same payee and sum.
fn list_withdrawn_twins(tx: &mut Tx<'_>, bill: &Bill) -> Result<Vec<Bill>> {
    let mut ids: Vec<(BillId,)> = tx.fetch_all(
        sql!(
            "SELECT id FROM bill WHERE county_id = $1 AND cashbook_id = $2 AND state = 'withdrawn'
             AND (receipt_key = $3 OR payee_key = $4 AND amount_fen = $5 AND dated_on = $6) ORDER BY number DESC LIMIT 10"
        ),
        args![
            bill.cashbook,
            bill.says.receipt_fingerprint(bill.place),
            bill.says.payee_fingerprint(),
            bill.says.amount,
            bill.says.dated
        ],
    )?;

    for paper in &bill.papers {
        ids.extend(tx.fetch_all::<(BillId,)>(
            sql!(
                "SELECT b.id FROM file f CROSS JOIN bill_paper p CROSS JOIN bill b
                 WHERE f.county_id = $1 AND f.digest = $2 AND p.county_id = $1 AND p.file_id = f.id AND b.county_id = $1
                     AND b.id = p.bill_id AND b.state = 'withdrawn' AND b.place_id = $3 ORDER BY b.created_at DESC LIMIT 10"
            ),
            args![paper.digest, bill.place],
        )?);
    }

    ids.sort_unstable();
    ids.dedup();
    ids.into_iter().map(|(id,)| tx.get(id)).collect()
}

pub(super) fn inherit_from_withdrawn_twins(uow: &mut UnitOfWork<'_, '_>, bill: Bill) -> Result<Bill> {
    let twins = list_withdrawn_twins(uow.tx, &bill)?;
    let inherits = !twins.is_empty() && second_party::has_township(uow.tx, bill.place, uow.today)?;

    Ok(if inherits { bill.inherit_from(&twins) } else { bill })
}

/// Marks the bill for the township if it has just gained a noted yes that no outsider would see.
pub fn refer_unseen_consent(uow: &mut UnitOfWork<'_, '_>, before: &Bill, after: Bill) -> Result<Bill> {
    let is_referred =
        before.gains_unseen_consent(&after) && second_party::has_township(uow.tx, after.place, uow.today)?;

    Ok(if is_referred { after.with_note(BillHistoryEntryKind::Unseen, StaffRole::Committee, uow.today) } else { after })
}

/// Money that is paid for a job which was dropped is a doubt from the start.
pub(super) fn doubt_payment_for_dropped_job(uow: &mut UnitOfWork<'_, '_>, bill: Bill) -> Result<Bill> {
    let Some((BillSubjectKind::Job, id)) = bill.subject else { return Ok(bill) };
    let job = uow.get(DoorstepId::from(id))?;

    let doubted = bill.raise_doubt(StaffRole::Committee, job.note, uow.today);
    Ok(doubted.filter(|_| job.state == HouseholdWorksState::Dropped).unwrap_or(bill))
}

/// A paid job that is queried or dropped becomes the township's duty.
pub(crate) fn follow_job(uow: &mut UnitOfWork<'_, '_>, job: &HouseholdWorksJob, verb: AuditVerb) -> Result<()> {
    let today = uow.today;
    if verb == AuditVerb::Correct || matches!(job.state, HouseholdWorksState::Agreed | HouseholdWorksState::Done) {
        return Ok(());
    }

    for listed in lists::list_by_job_or_work_order(uow.tx, job.id.uuid())? {
        let bill = uow.get(listed.id)?;
        uow.follow(&bill, |bill| match job.state {
            HouseholdWorksState::Queried => bill.raise_doubt(StaffRole::Supervision, job.opinion.clone(), today),
            HouseholdWorksState::Dropped => bill.raise_doubt(StaffRole::Committee, job.note.clone(), today),
            _ => bill.lift_doubt_of_supervision(today),
        })?;
    }
    Ok(())
}
