//! Books confirmed money contributions, award payments and their refunds into the cash book. Idempotent: each is booked
//! once, however often it is saved.

use super::{BookingResult, balance, book_voucher, cashbook, movement, purse, till};
use crate::build::{claim, contribution};
use crate::{Error, Result, Tx, UnitOfWork};
use civic::build::claim::{Claim, ClaimState, Payment, PaymentKind, PaymentState};
use civic::build::contribution::{Contribution, ContributionContent, ContributionState, ReceivingAccountKind};
use civic::build::project::Project;
use civic::cash::CashRefusal;
use civic::cash::balance::Balances;
use civic::cash::cashbook::{Cashbook, LegalBody};
use civic::cash::follow::{IncomingOrReturnedMoney, build_voucher_lines};
use civic::cash::serving::BookSubject;

use civic::cash::movement::{CashCategory, MovementCause, MovementCauseKind, Voucher};
use civic::cash::purse::FundPurpose;
use civic::id::ProjectId;

use civic::token::StrEnum;

/// Maximum number of earlier contributions that are booked when an existing project is added to a cash book.
pub(super) const BACKFILLED_GIFTS_MAX: u32 = 10_000;

/// Returns the legal body whose cash book tracks an account; `None` for another organisation's account.
pub(super) const fn legal_body_for_account(account: ReceivingAccountKind) -> Option<LegalBody> {
    match account {
        ReceivingAccountKind::Collective => Some(LegalBody::Collective),
        ReceivingAccountKind::Township => Some(LegalBody::Committee),
        ReceivingAccountKind::Organisation => None,
    }
}

/// Finds the cash book that tracks a project's money in `account`.
fn find_book_for_account(
    tx: &mut Tx<'_>,
    project: ProjectId,
    account: ReceivingAccountKind,
) -> Result<Option<Cashbook>> {
    let Some(body) = legal_body_for_account(account) else { return Ok(None) };
    let project = tx.get(project)?;
    cashbook::find_serving(tx, BookSubject::from(&project).preferring(body))
}

/// Checks whether `account` belongs to a different cash book of the village than the project does. If so, returns the
/// body that keeps the project's book. A village with only one book never has this conflict.
pub(super) fn find_conflicting_legal_body(
    tx: &mut Tx<'_>,
    project: ProjectId,
    account: ReceivingAccountKind,
) -> Result<Option<LegalBody>> {
    let Some(body) = legal_body_for_account(account) else { return Ok(None) };
    let project = tx.get(project)?;
    let Some(own) =
        cashbook::find_serving(tx, BookSubject::from(&project).preferring(body))?.filter(|own| own.body != body)
    else {
        return Ok(None);
    };

    let other = cashbook::find_serving(tx, BookSubject::from(project.place).preferring(body))?;
    Ok(other.filter(|other| other.body == body).map(|_| own.body))
}

/// Refuses a contribution paid into an account of a different village cash book than the project's. Handlers call this
/// before recording that the money arrived.
pub fn check_gift_account(tx: &mut Tx<'_>, gift: &Contribution) -> BookingResult<()> {
    let Some((account, _)) = &gift.account else { return Ok(Ok(())) };
    Ok(find_conflicting_legal_body(tx, gift.project, *account)?
        .map_or(Ok(()), |body| Err(CashRefusal::OtherAccount { body })))
}

/// Refuses an award claim that names an account of a different village cash book than the project's. Handlers call this
/// before saving the claim.
pub fn check_claim_account(uow: &mut UnitOfWork<'_, '_>, claim: &Claim) -> BookingResult<()> {
    if let Some(body) = find_conflicting_legal_body(uow.tx, claim.project, claim.account)? {
        return Ok(Err(CashRefusal::OtherAccount { body }));
    }
    // A claim's account never changes, so assign the project to that account's cash book now, before a contribution
    // can assign it to the village's other book.
    if let Some(own) = find_book_for_account(uow.tx, claim.project, claim.account)?
        && cashbook::list_by_village(uow.tx, own.village)?.len() > 1
    {
        purse::get_or_create_fund(uow, own.id, FundPurpose::Award(claim.project))?;
    }
    Ok(Ok(()))
}

pub(super) fn is_booked_singly(tx: &mut Tx<'_>, cause: MovementCause) -> Result<bool> {
    Ok(movement::list_by_cause(tx, cause.id.unwrap_or_default())?.iter().any(|one| one.cause == cause))
}

fn is_booked(tx: &mut Tx<'_>, cause: MovementCause) -> Result<bool> {
    Ok(is_booked_singly(tx, cause)? || super::project_opening::is_in_opening(tx, cause)?)
}

fn book_money_event_once(
    uow: &mut UnitOfWork<'_, '_>,
    cashbook: &Cashbook,
    earmark: FundPurpose,
    event: &IncomingOrReturnedMoney<'_>,
) -> BookingResult<()> {
    if is_booked(uow.tx, event.cause)? {
        return Ok(Ok(()));
    }
    let purses = (
        purse::get_or_create_fund(uow, cashbook.id, earmark)?.id,
        purse::get_or_create_fund(uow, cashbook.id, FundPurpose::Own)?.id,
    );
    let tills = till::list_by_book(uow.tx, cashbook.id)?;
    // Load the balances only for a refund, since incoming money does not depend on them.
    let balances =
        if event.leaves { balance::load_current_balances(uow.tx, cashbook.id)? } else { Balances::default() };
    let lines = build_voucher_lines(event, cashbook, &tills, purses, &balances);
    let voucher = Voucher { cashbook: cashbook.id, day: cashbook.clamp_to_open_period(event.day), lines, hold: None };
    Ok(book_voucher(uow, &voucher)?.map(drop).map_err(|refusal| match refusal {
        CashRefusal::PurseShort { .. } | CashRefusal::CellShort { .. } if event.leaves => CashRefusal::CannotReturn,
        other => other,
    }))
}

pub fn find_book_holding_gift(tx: &mut Tx<'_>, gift: &Contribution) -> Result<Option<civic::id::CashbookId>> {
    let Some((account, _)) = &gift.account else { return Ok(None) };
    let is_in_book = is_booked(tx, MovementCause::with_id(MovementCauseKind::Gift, gift.id))?;

    Ok(find_book_for_account(tx, gift.project, *account)?.filter(|_| is_in_book).map(|book| book.id))
}

/// Books a confirmed money contribution and its refund. Handlers call this before saving either, so that they can show
/// a refusal.
pub fn book_gift(uow: &mut UnitOfWork<'_, '_>, gift: &Contribution) -> BookingResult<()> {
    let counts = matches!(gift.state, ContributionState::Confirmed | ContributionState::Returned);
    let (true, ContributionContent::Cash(amount), Some((account, name)), Some(day)) =
        (counts, &gift.contributed, &gift.account, gift.given_on)
    else {
        return Ok(Ok(()));
    };
    let Some(cashbook) = find_book_for_account(uow.tx, gift.project, *account)? else { return Ok(Ok(())) };
    let came = IncomingOrReturnedMoney {
        cause: MovementCause::with_id(MovementCauseKind::Gift, gift.id),
        item: CashCategory::Gift,
        amount: *amount,
        day,
        leaves: false,
        account: name,
        reference: gift.receipt.as_deref(),
    };
    if let Some(body) = find_conflicting_legal_body(uow.tx, gift.project, *account)?
        && !is_booked(uow.tx, came.cause)?
    {
        // The contribution went to an account of the village's other cash book. Refuse it, unless it was already
        // refunded and so never affected this book.
        return Ok(if gift.ended_on.is_some() { Ok(()) } else { Err(CashRefusal::GiftElsewhere { body }) });
    }
    let earmark = FundPurpose::Gifts(gift.project);
    match (book_money_event_once(uow, &cashbook, earmark, &came)?, gift.ended_on) {
        (Ok(()), Some(_))
            if is_booked_singly(uow.tx, MovementCause::with_id(MovementCauseKind::RestReturned, gift.id))? =>
        {
            Ok(Err(CashRefusal::CannotReturn))
        }
        (Ok(()), Some(ended)) => {
            let cause = MovementCause::with_id(MovementCauseKind::GiftReturned, gift.id);
            book_money_event_once(
                uow,
                &cashbook,
                earmark,
                &IncomingOrReturnedMoney { cause, day: ended.max(day), leaves: true, ..came },
            )
        }
        (booked, _) => Ok(booked),
    }
}

/// Books a confirmed award payment or clawback. Handlers call this before saving, so that they can show a refusal.
pub fn book_award_payment(uow: &mut UnitOfWork<'_, '_>, payment: &Payment) -> BookingResult<()> {
    if payment.state != PaymentState::Confirmed {
        return Ok(Ok(()));
    }
    let claim = uow.get(payment.claim)?;
    let Some(cashbook) = find_book_for_account(uow.tx, payment.project, claim.account)? else { return Ok(Ok(())) };
    let leaves = payment.kind == PaymentKind::Back;
    let event = IncomingOrReturnedMoney {
        cause: MovementCause::with_id(
            if leaves { MovementCauseKind::AwardTakenBack } else { MovementCauseKind::AwardPayment },
            payment.id,
        ),
        item: CashCategory::Award,
        amount: payment.amount,
        day: payment.paid_on,
        leaves,
        account: &claim.account_name,
        reference: Some(&payment.voucher),
    };
    book_money_event_once(uow, &cashbook, FundPurpose::Award(payment.project), &event)
}

/// Turns a refusal into an error, for `Entity::cascade`, which cannot return refusals. The whole write then fails
/// instead of leaving the cash book inconsistent.
pub(crate) fn convert_refusal_to_error(booked: BookingResult<()>) -> Result<()> {
    booked?.map_err(|_| Error::Clash)
}

/// Finds the cash book for a project that predates it: the book of the account that received its last contribution, or
/// else the village's first book.
pub fn find_default_book(tx: &mut Tx<'_>, project: &Project) -> Result<Option<Cashbook>> {
    let body = contribution::find_last_receiving_account(tx, project.id)?
        .and_then(|(kind, _)| legal_body_for_account(ReceivingAccountKind::parse(&kind)?));
    cashbook::find_serving(tx, BookSubject::from(project.place).preferring(body.unwrap_or(LegalBody::Committee)))
}

/// Books the contributions and awards that the project's opening voucher does not cover.
pub(super) fn book_remaining_money(uow: &mut UnitOfWork<'_, '_>, project: &Project) -> BookingResult<()> {
    for one in claim::list_by_project(uow.tx, project.id)? {
        if one.state != ClaimState::Refused && find_conflicting_legal_body(uow.tx, project.id, one.account)?.is_some() {
            return Ok(Err(CashRefusal::MoneyElsewhere));
        }
    }
    for shown in contribution::list_by_project(uow.tx, project.id, BACKFILLED_GIFTS_MAX)? {
        match book_gift(uow, &shown.contribution)? {
            Ok(()) => {}
            Err(CashRefusal::GiftElsewhere { .. }) => return Ok(Err(CashRefusal::MoneyElsewhere)),
            Err(refusal) => return Ok(Err(refusal)),
        }
    }
    for one in claim::list_matter_payments(uow.tx, project.matter)?.iter().filter(|one| one.project == project.id) {
        if let Err(refusal) = book_award_payment(uow, one)? {
            return Ok(Err(refusal));
        }
    }
    Ok(Ok(()))
}

/// Reverses a gift that never came as it was entered.
pub fn reverse_gift(uow: &mut UnitOfWork<'_, '_>, gift: &Contribution) -> BookingResult<()> {
    let cause = MovementCause::with_id(MovementCauseKind::Gift, gift.id);
    if super::project_opening::is_in_opening(uow.tx, cause)? {
        return Ok(Err(CashRefusal::CannotReturn));
    }

    let Some(booked) = movement::list_by_cause(uow.tx, gift.id.uuid())?.into_iter().find(|one| one.cause == cause)
    else {
        return Ok(Ok(()));
    };
    let day = uow.get(booked.cashbook)?.clamp_to_open_period(booked.day);
    Ok(super::reverse_voucher(uow, booked.id, day, None)?.map(drop))
}
