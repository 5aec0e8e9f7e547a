//! This module holds the levy writes that edit, reopen, close and settle a levy, void receipts and decide relief.
//! The caller must check authorisation first.

use app::cash::levy::operations::{
    compute_totals_and_check_caps, count_to_i64, get_book_and_project, load_village_headcount, refresh_totals,
    save_levy_state_change, sync_dues_with_household_register,
};
use app::cash::levy::{LevyWithMatterAndPlace, load_levy_with_matter_and_place};
use app::{Locale, OrRefuse, Result};
use civic::cash::bill::{Bill, BillRefusal, BillSubjectKind, RefundLine};
use civic::cash::levy::{
    self as law, HouseholdLevyDue, Levy, LevyPlanForm, LevyState, Receipt, SurplusDecision, SurplusUse,
};
use civic::cash::movement::{AccountFundPair, CashCategory, MovementCause, MovementCauseKind, MovementDraft, Voucher};
use civic::cash::purse::FundPurpose;
use civic::decide::resolution::Resolution;
use civic::id::{LevyId, PlaceId, ProjectId, ResolutionId};
use civic::money::Fen;
use civic::record::AuditVerb;
use civic::rules::Rules;
use store::cash::bill::{self, RefundDraft};
use store::cash::levy::{self, due, receipt, relief};
use store::cash::{balance, movement, purse, till};
use store::people::place;
use store::{Tx, UnitOfWork};

/// Replaces the plan of a draft.
pub(super) fn update_draft(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    id: LevyId,
    form: &LevyPlanForm<'_>,
) -> Result<()> {
    let mut loaded = load_levy_with_matter_and_place(uow.tx, id)?;
    loaded.levy.check_state(&[LevyState::Draft]).refuse()?;
    let counted = load_village_headcount(uow.tx, loaded.levy.place, loaded.village_id(), uow.today)?;
    loaded.levy.plan =
        law::parse_levy_plan(form, counted, &rules.rules_in_force_at(&loaded.place_and_ancestor_ids(), uow.today))?;
    let dues = sync_dues_with_household_register(uow, &loaded.levy)?;
    let summed = compute_totals_and_check_caps(uow, rules, &loaded, &dues)?;
    uow.update(&summed, AuditVerb::Change)?;
    Ok(())
}

/// Withdraws all pending relief requests of a levy.
fn withdraw_pending_reliefs(uow: &mut UnitOfWork<'_, '_>, id: LevyId) -> Result<()> {
    for store::RowWithExtraColumn(one, _) in relief::list_pending(uow.tx, id)? {
        uow.update(&one.withdraw().refuse()?, AuditVerb::Cancel)?;
    }
    Ok(())
}

/// Returns a posted plan to draft. Signatures and pending requests concerned the old plan, so they are dropped.
pub(super) fn return_plan_to_draft(uow: &mut UnitOfWork<'_, '_>, id: LevyId, reason: &str) -> Result<()> {
    let loaded = load_levy_with_matter_and_place(uow.tx, id)?;
    let amended = loaded.levy.return_to_draft(reason).refuse()?;
    for one in due::list_by_levy(uow.tx, id)?.into_iter().filter(|one| one.signature.is_some()) {
        uow.update(&HouseholdLevyDue { signature: None, ..one }, AuditVerb::Change)?;
    }
    withdraw_pending_reliefs(uow, id)?;
    save_levy_state_change(uow, &loaded, &amended, AuditVerb::Correct)
}

/// Ends a levy as withdrawn or refused. Nobody owed anything yet, so the households' labourer flags, exemptions and
/// signatures are erased.
pub(super) fn withdraw_or_refuse_levy(uow: &mut UnitOfWork<'_, '_>, id: LevyId, reason: &str) -> Result<()> {
    let loaded = load_levy_with_matter_and_place(uow.tx, id)?;
    let ended = loaded.levy.end_before_collection(reason, uow.today).refuse()?;
    withdraw_pending_reliefs(uow, id)?;
    for one in due::list_by_levy(uow.tx, id)? {
        uow.save_erased_entity(&one.clear_personal_data())?;
    }
    save_levy_state_change(uow, &loaded, &ended, AuditVerb::End)
}

/// Voids a receipt, and reverses its cash book entry if it has one.
pub(super) fn void_receipt(uow: &mut UnitOfWork<'_, '_>, one: &Receipt, reason: &str) -> Result<()> {
    let levy = uow.get(one.levy)?;
    uow.update(&one.mark_void(&levy, reason).refuse()?, AuditVerb::Cancel)?;
    for booked in movement::list_by_cause(uow.tx, one.id.uuid())? {
        let today = uow.today;
        store::cash::reverse_voucher(uow, booked.id, today, None)?.refuse()?;
    }
    Ok(())
}

/// Saves a meeting's decision on a relief request, and refreshes the levy's totals.
pub(super) fn save_relief_decision(
    uow: &mut UnitOfWork<'_, '_>,
    one: &Levy,
    (request, due): (law::LevyReliefRequest, HouseholdLevyDue),
) -> Result<()> {
    uow.update(&request, AuditVerb::Answer)?;
    uow.update(&due, AuditVerb::Change)?;
    refresh_totals(uow, one)
}

pub(super) fn close_collection(uow: &mut UnitOfWork<'_, '_>, id: LevyId) -> Result<()> {
    let loaded = load_levy_with_matter_and_place(uow.tx, id)?;
    // Nothing is owed any more, so no meeting needs to decide on relief.
    if loaded.levy.is_halted() {
        withdraw_pending_reliefs(uow, id)?;
    }
    let waiting = count_waiting(uow.tx, &loaded.levy)?;
    let closed = loaded.levy.close_collection(waiting, uow.today).refuse()?;
    save_levy_state_change(uow, &loaded, &closed, AuditVerb::Close)
}

/// All levies of a project share one fund, so the deciding meeting must represent the households of every one of them.
fn list_places_of_all_payers(
    tx: &mut Tx<'_>,
    loaded: &LevyWithMatterAndPlace,
    project: ProjectId,
) -> Result<Vec<PlaceId>> {
    let mut path = loaded.place_and_ancestor_ids();
    for other in levy::list_by_project(tx, project)? {
        let above = place::ancestor_ids(tx, other.place)?;
        path.retain(|at| above.contains(at));
    }
    Ok(path)
}

/// Lists the resolutions that `use_surplus` accepts.
pub(super) fn list_surplus_resolutions(
    tx: &mut Tx<'_>,
    loaded: &LevyWithMatterAndPlace,
    project: ProjectId,
) -> Result<Vec<Resolution>> {
    let works = tx.get(project)?;
    let path = list_places_of_all_payers(tx, loaded, project)?;

    let mut resolutions = store::effect::list_valid_resolutions(tx, loaded.matter.id)?;
    resolutions.retain(|resolution| loaded.levy.may_decide_surplus(&works, resolution, &path));
    Ok(resolutions)
}

/// Moves the levy's surplus as a meeting decided, or returns the unsigned bill that gives it back.
pub(super) fn use_surplus(
    uow: &mut UnitOfWork<'_, '_>,
    (rules, zh): (&Rules, &Locale),
    id: LevyId,
    use_of: SurplusUse,
    resolution: ResolutionId,
) -> Result<Option<Bill>> {
    let loaded = load_levy_with_matter_and_place(uow.tx, id)?;
    let (book, project) = get_book_and_project(uow.tx, &loaded.levy)?;
    for other in levy::list_by_project(uow.tx, project)? {
        other.check_state(&[LevyState::Closed]).refuse()?;
    }

    let resolutions = store::effect::list_valid_resolutions(uow.tx, loaded.matter.id)?;
    let path = list_places_of_all_payers(uow.tx, &loaded, project)?;
    let (from, balances) = (
        purse::get_or_create_fund(uow, book.id, FundPurpose::Levy(project))?.id,
        balance::load_current_balances(uow.tx, book.id)?,
    );
    let decision = SurplusDecision { use_of, amount: balances.fund_balance(from), resolution };
    let settled = loaded.levy.settle_surplus(&uow.get(project)?, decision, &resolutions, &path).refuse()?;

    if use_of == SurplusUse::Back {
        let draft = RefundDraft {
            subject: (BillSubjectKind::Refund, project.uuid()),
            matter: loaded.matter.id,
            purse: from,
            item: CashCategory::Levy,
            resolution: Some(resolution),
            purpose: zh.t("bill-refund-levy"),
            payee: zh.t("bill-refund-payers"),
            lines: vec![RefundLine { source: id.uuid(), amount: decision.amount }],
        };
        return Ok(Some(bill::insert_refund_bill(uow, rules, draft)??));
    }

    if let Some(refund) = bill::find_unpaid_refund(uow.tx, project.uuid(), CashCategory::Levy)? {
        return Err(BillRefusal::RefundPending { number: refund.number }).refuse();
    }
    let own = purse::get_or_create_fund(uow, book.id, FundPurpose::Own)?.id;
    let cause = MovementCause::with_id(MovementCauseKind::LevyRest, id);

    let cells =
        till::list_by_book(uow.tx, book.id)?.into_iter().map(|till| AccountFundPair { till: till.id, purse: from });
    let line = |cell: AccountFundPair| {
        let amount = balances.account_and_fund_balance(cell);
        MovementDraft::new_transfer(cell, AccountFundPair { purse: own, ..cell }, amount, cause)
    };
    let lines = cells.filter(|cell| balances.account_and_fund_balance(*cell) > Fen::default()).map(line).collect();

    let voucher = Voucher { cashbook: book.id, day: uow.today, lines, hold: None };
    store::cash::book_voucher(uow, &voucher)?.refuse()?;
    save_levy_state_change(uow, &loaded, &settled, AuditVerb::Resolve).map(|()| None)
}

/// Counts the receipts and requests that must be settled before the collection closes.
pub(super) fn count_waiting(tx: &mut Tx<'_>, levy: &Levy) -> Result<i64> {
    if levy.state != LevyState::Collecting {
        return Ok(0);
    }

    let requests = if levy.is_halted() { 0 } else { relief::list_pending(tx, levy.id)?.len() };
    Ok(receipt::count_unconfirmed(tx, levy.id)? + count_to_i64(requests))
}
