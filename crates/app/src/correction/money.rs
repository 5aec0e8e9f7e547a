//! Corrections of gifts, levies, bills and months. A correction reverses a booking and never edits it.

use super::{Field, OlderStep, Scene, save, write, write_one};
use crate::Result;
use crate::cash::month_end::agency::list_tie_choices;
use crate::error::OrRefuse;
use accounting::month_end::{MonthEnd, MonthEndState, SupervisionCheck, SupervisionVerdict};
use civic::build::contribution::ContributionState;
use civic::build::final_account::FinalAccountState;
use civic::cash::agency_list::Tie;
use civic::cash::bill::{BILL_LINE_CHARS_MAX, Bill, BillSubjectKind};
use civic::cash::levy::LevyState;
use civic::cash::movement::CashCategory;
use civic::id::{BillId, ContributionId, LevyId, MonthEndId};
use civic::id::{DoorstepId, ProjectId};
use civic::people::standing::Action;
use civic::revision::mistake::Mistake;
use civic::revision::mistake::Obstacle;
use civic::revision::value::TypedValue;
use civic::token::StrEnum;
use store::Tx;
use store::build::{claim, final_account};
use store::cash::bill::{self, BillChargeTarget};
use store::cash::levy;

pub(super) fn list_steps_of_gift(tx: &mut Tx<'_>, scene: &Scene) -> Result<Vec<OlderStep>> {
    let gift = tx.get(ContributionId::from(scene.origin.page))?;
    if gift.state != ContributionState::Confirmed {
        return Ok(Vec::new());
    }

    let entered = gift.undo_confirmation(
        &final_account::list_by_project(tx, gift.project)?,
        &claim::list_by_project(tx, gift.project)?,
    );
    let undo = entered.map(|entered| {
        write(move |uow, reason| {
            store::cash::follow::reverse_gift(uow, &entered)?.refuse()?;
            save(uow, &entered.cancel_with_reason(reason, uow.today).refuse()?)
        })
    });
    Ok(vec![scene.step(Mistake::GiftConfirmation, &gift, gift.state, undo)])
}

pub(super) fn list_steps_of_levy(tx: &mut Tx<'_>, scene: &Scene) -> Result<Vec<OlderStep>> {
    let one = tx.get(LevyId::from(scene.origin.page))?;
    let Some(works) = one.project.filter(|_| one.state == LevyState::Closed) else { return Ok(Vec::new()) };

    let undo = one.undo_close(&tx.get(works)?, &levy::list_by_matter(tx, one.matter)?);
    Ok(vec![scene.step(Mistake::LevyClose, &one, one.state, undo.map(write_one))])
}

/// A job or a category under which a bill can stand.
struct Charge {
    target: BillChargeTarget,
    item: CashCategory,
    title: String,
}

fn name_charge(
    tx: &mut Tx<'_>,
    scene: &Scene,
    target: BillChargeTarget,
    item: CashCategory,
) -> Result<(String, Charge)> {
    let w = &scene.zh;
    let (title, day) = match target {
        BillChargeTarget::Subject(BillSubjectKind::Job, id) => {
            tx.get(DoorstepId::from(id)).map(|job| (job.title, Some(job.opened_on)))?
        }
        BillChargeTarget::Project(id) => tx.get(id).map(|works| (works.plan.bare_title, works.published_on))?,
        _ => (w.enum_label(item), None),
    };

    let label = w.join_list(&[&title, &day.map(|day| w.format_full_day(&day)).unwrap_or_default()]);
    Ok((label, Charge { target, item, title }))
}

fn has_final_account(tx: &mut Tx<'_>, project: Option<ProjectId>) -> Result<bool> {
    let accounts = project.map(|id| final_account::list_by_project(tx, id)).transpose()?.unwrap_or_default();
    Ok(accounts.iter().any(|account| account.state != FinalAccountState::Refused))
}

fn list_charges(tx: &mut Tx<'_>, scene: &Scene, paid: &Bill) -> Result<Vec<(String, Charge)>> {
    let book = tx.get(paid.cashbook)?;
    let mut targets = Vec::new();

    for choice in list_tie_choices(tx, &book, &scene.zh)? {
        let target = match choice.clue.tie {
            Tie::Job(id) => BillChargeTarget::Subject(BillSubjectKind::Job, id.uuid()),
            Tie::Project(id) if !has_final_account(tx, Some(id))? => BillChargeTarget::Project(id),
            _ => continue,
        };
        targets.push((target, CashCategory::Works));
    }

    let categories = CashCategory::ALL.iter().filter(|item| item.can_be_refiled());
    targets.extend(categories.map(|item| (BillChargeTarget::Book, *item)));
    targets.into_iter().map(|(target, item)| name_charge(tx, scene, target, item)).collect()
}

fn find_obstacle_to_refiling(tx: &mut Tx<'_>, paid: &Bill) -> Result<Option<Obstacle>> {
    for payment in bill::list_payments(tx, paid)? {
        let earmark = payment.from.map(|cell| tx.get(cell.purse)).transpose()?.map(|purse| purse.earmark);
        if earmark.is_some_and(|earmark| earmark.project().is_some() || earmark.facility().is_some()) {
            return Ok(Some(Obstacle::Earmarked));
        }
        if !store::cash::movement::list_active_corrections(tx, payment.id)?.is_empty() {
            return Ok(Some(Obstacle::Refunded));
        }
    }
    Ok(has_final_account(tx, paid.project)?.then_some(Obstacle::Accounted))
}

fn build_charge_field(tx: &mut Tx<'_>, scene: &Scene, paid: &Bill) -> Result<Field> {
    let (label, former) = name_charge(tx, scene, BillChargeTarget::from_bill(paid), paid.says.item)?;
    let obstacle = find_obstacle_to_refiling(tx, paid)?;

    let field = Field::choice(
        TypedValue::BillCharge,
        paid,
        label,
        list_charges(tx, scene, paid)?,
        move |before, scene, charge| {
            let scene = scene.clone();
            Ok(write(move |uow, _| {
                let (mut after, breach) =
                    bill::draft_refiled_bill(uow, &scene.rules, &before, (charge.target, charge.item))?;
                // A copied bill without public words of its own is called after its job or category.
                if after.is_copied() && after.says.purpose == former.title {
                    after.says.purpose = charge.title.chars().take(BILL_LINE_CHARS_MAX).collect();
                }

                let breach = breach.map(|refusal| scene.zh.refusal_message(&refusal, &scene.today));
                Ok(bill::book_refiled_bill(uow, &before, after.with_breach(breach, scene.today))??)
            }))
        },
    );
    Ok(field.needing(Action::KeepCash).provided(obstacle.map_or(Ok(()), Err)))
}

/// An unpaid bill is written anew on its own page, and signed again.
pub(super) fn list_fields_of_bill(tx: &mut Tx<'_>, scene: &Scene) -> Result<Vec<Field>> {
    let one = tx.get(BillId::from(scene.origin.page))?;
    let mut fields = Vec::new();

    if one.paid.is_some() && !one.has_own_list() && one.says.item.can_be_refiled() {
        let payment = scene.zh.join_list(&[&one.says.payee, &scene.zh.format_money(&one.paid_or_requested_amount())]);
        fields.push(build_charge_field(tx, scene, &one)?);
        fields.push(Field::locked(TypedValue::BillPayee, &one, payment, Obstacle::Signed).needing(Action::KeepCash));
    }
    fields.extend(one.voucher.clone().map(|voucher| {
        Field::new(TypedValue::VoucherNumber, &one, voucher, |one, _, typed| {
            Ok(write_one(one.with_voucher(typed).refuse()?))
        })
    }));
    Ok(fields)
}

/// A doubt is never taken back: the township's finding answers it.
pub(super) fn list_steps_of_month(tx: &mut Tx<'_>, scene: &Scene) -> Result<Vec<OlderStep>> {
    let end = tx.get(MonthEndId::from(scene.origin.page))?;
    if end.check.as_ref().is_none_or(|check| check.verdict != SupervisionVerdict::Agreed) {
        return Ok(Vec::new());
    }

    let unchecked = MonthEnd { state: MonthEndState::Closed, ..end.clone() };
    let doubt = write(move |uow, reason| {
        let check = SupervisionCheck {
            on: uow.today,
            by: uow.actor.account,
            verdict: SupervisionVerdict::Doubted,
            remark: Some(reason.to_owned()),
        };
        let doubted = unchecked.record_supervision_verdict(&uow.get(unchecked.cashbook)?, check).refuse()?;
        save(uow, &doubted)
    });

    let item = scene.step(Mistake::MonthVerdict, &end, SupervisionVerdict::Agreed, Ok(doubt));
    Ok(vec![OlderStep { after: scene.zh.enum_label(SupervisionVerdict::Doubted), ..item }])
}
