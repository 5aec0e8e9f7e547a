//! Cash book entries (movements) that the committee types in by hand: income, and transfers inside the book. Spending
//! always needs a bill.

use super::CashRefusal;
use super::movement::{
    AccountFundPair, CashCategory, DESCRIPTION_CHARS_MAX, Movement, MovementCause, MovementCauseKind,
    MovementDirection, MovementDraft, REFERENCE_CHARS_MAX, validate_public_text_line,
};
use super::purse::{FundKind, Purse};
use crate::id::TillId;
use crate::money::Fen;
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::text;

/// The categories that the committee may enter by hand. Gifts, awards and levies are booked from their own entities.
pub const MANUAL_ENTRY_CATEGORIES: [CashCategory; 9] = [
    CashCategory::Rent,
    CashCategory::Enterprise,
    CashCategory::Subsidy,
    CashCategory::Interest,
    CashCategory::OtherIncome,
    CashCategory::Deposit,
    CashCategory::HeldForOthers,
    CashCategory::LandCompensation,
    CashCategory::Opening,
];

/// Raw form input for a manual movement.
#[derive(Clone, Copy, Debug)]
pub struct ManualMovementForm<'a> {
    /// The amount in yuan, as typed.
    pub amount: &'a str,
    pub words: &'a str,
    pub reference: &'a str,
}

/// Whether manually entered income may go into a fund (purse) of this kind.
pub const fn accepts_manual_income(kind: FundKind) -> bool {
    matches!(kind, FundKind::Own | FundKind::Public | FundKind::Upkeep | FundKind::Held | FundKind::Land)
}

/// Parses the form into the draft that `make` returns for its amount. If `said` is true, a public description is
/// required.
fn parse_manual_movement_draft(
    form: &ManualMovementForm<'_>,
    said: bool,
    make: impl FnOnce(Fen) -> Result<MovementDraft, CashRefusal>,
) -> Result<MovementDraft, Vec<CashRefusal>> {
    let mut faults = ValidationErrors::<CashRefusal>::default();
    let amount = Fen::parse_positive_yuan(form.amount);
    let draft = faults.take_value_or_add_error(amount.ok_or(CashRefusal::Amount).and_then(make));
    let words = if said || !form.words.trim().is_empty() {
        faults.take_value_or_add_error(validate_public_text_line(form.words, DESCRIPTION_CHARS_MAX, "words"))
    } else {
        None
    };
    let reference = faults.take_value_or_add_error(
        text::parse_optional_reference(form.reference, REFERENCE_CHARS_MAX)
            .map_err(TextFieldError::for_field("reference")),
    );
    let reference = reference.flatten().map(|text| text::to_half_width(&text));
    faults.into_result(draft.map(|draft| MovementDraft { words, reference, ..draft }))
}

/// Drafts a movement for income or an opening balance.
pub fn draft_income(
    form: &ManualMovementForm<'_>,
    item: CashCategory,
    till: TillId,
    purse: &Purse,
) -> Result<MovementDraft, Vec<CashRefusal>> {
    parse_manual_movement_draft(form, !matches!(item, CashCategory::Opening | CashCategory::Interest), |amount| {
        if !MANUAL_ENTRY_CATEGORIES.contains(&item) {
            return Err(CashRefusal::Choose { field: "item" });
        }
        if !accepts_manual_income(purse.earmark.kind()) {
            return Err(CashRefusal::Choose { field: "purse" });
        }
        purse.earmark.kind().check_takes_category(item)?;
        let cause = MovementCause::without_id(if item == CashCategory::Opening {
            MovementCauseKind::Opening
        } else {
            MovementCauseKind::Typed
        });
        Ok(MovementDraft::new_incoming(AccountFundPair { till, purse: purse.id }, amount, item, cause))
    })
}

/// Drafts money that a payee gave back. It returns to the fund that paid, and lowers spending instead of counting as income.
pub fn draft_refund(
    form: &ManualMovementForm<'_>,
    till: TillId,
    payment: &Movement,
    earlier: &[Movement],
) -> Result<MovementDraft, Vec<CashRefusal>> {
    parse_manual_movement_draft(form, true, |amount| {
        let purse = payment
            .from
            .filter(|_| payment.cause.kind == MovementCauseKind::Bill && payment.item != CashCategory::Dividend)
            .ok_or(CashRefusal::NoPayment)?
            .purse;
        let left = crate::build::award::remaining_amount(
            payment.amount,
            crate::money::sum_amounts(earlier.iter().map(|one| one.amount)),
        );
        if amount > left {
            return Err(CashRefusal::OverCorrected { left });
        }
        let draft = MovementDraft::new_incoming(
            AccountFundPair { till, purse },
            amount,
            payment.item,
            MovementCause::without_id(MovementCauseKind::Refund),
        );
        Ok(MovementDraft { corrects: Some(payment.id), project: payment.project, facility: payment.facility, ..draft })
    })
}

/// Drafts a transfer between two accounts (tills) within one fund (purse).
pub fn draft_account_transfer(
    form: &ManualMovementForm<'_>,
    from: AccountFundPair,
    to: TillId,
) -> Result<MovementDraft, Vec<CashRefusal>> {
    parse_manual_movement_draft(form, false, |amount| {
        Ok(MovementDraft::new_transfer(
            from,
            AccountFundPair { till: to, ..from },
            amount,
            MovementCause::without_id(MovementCauseKind::Typed),
        ))
    })
}

/// The justification for moving money between funds (purses).
#[derive(Clone, Copy, Debug)]
pub enum FundTransferReason<'a> {
    /// A discretionary transfer. `accounted` is whether the source fund's project has a checked final account.
    Choice { accounted: bool },
    /// Corrects the movement `old`, which was booked to the wrong fund. `naming` holds its earlier corrections that
    /// were not reversed.
    Mistake { old: &'a Movement, naming: &'a [Movement] },
}

/// Drafts a transfer between funds (purses). Earmarked money may be used only for its purpose (财农〔2021〕121号 art.
/// 16), so only three cases are allowed: own money set aside for upkeep, leftover gifts after the final account,
/// and the correction of a specified movement.
pub fn draft_fund_transfer(
    form: &ManualMovementForm<'_>,
    till: TillId,
    (from, to): (&Purse, &Purse),
    because: FundTransferReason<'_>,
) -> Result<MovementDraft, Vec<CashRefusal>> {
    let transfer = |amount, cause| {
        MovementDraft::new_transfer(
            AccountFundPair { till, purse: from.id },
            AccountFundPair { till, purse: to.id },
            amount,
            MovementCause::without_id(cause),
        )
    };
    parse_manual_movement_draft(form, true, |amount| match because {
        _ if from.id == to.id => Err(CashRefusal::Ends),
        _ if [from, to].iter().any(|one| one.earmark.kind() == FundKind::Held) => Err(CashRefusal::HeldApart),
        _ if [from, to].iter().any(|one| one.earmark.kind() == FundKind::Distribution) => {
            Err(CashRefusal::DividendApart)
        }
        _ if matches!(from.earmark.kind(), FundKind::Reserve | FundKind::Land) => Err(CashRefusal::Earmarked),
        FundTransferReason::Choice { accounted } => match (from.earmark.kind(), to.earmark.kind()) {
            (FundKind::Own, FundKind::Upkeep) => Ok(transfer(amount, MovementCauseKind::Typed)),
            (FundKind::Gifts, FundKind::Own | FundKind::Upkeep) if accounted => {
                Ok(transfer(amount, MovementCauseKind::Typed))
            }
            _ => Err(CashRefusal::Earmarked),
        },
        FundTransferReason::Mistake { old, naming } => {
            // Spending booked to the wrong fund is repaid to that fund. Income booked to the wrong fund is moved out
            // of it.
            let wrong = match (old.direction(), old.from, old.to) {
                // Spending can be moved to a project's fund only if it was spent on that project.
                (MovementDirection::Out, Some(cell), _) => {
                    cell.purse == to.id && from.earmark.project().is_none_or(|id| old.project == Some(id))
                }
                // Income booked to a project cannot be corrected by a transfer, because it would still count for that
                // project. It must be reversed and entered again.
                (MovementDirection::In, _, Some(cell)) => {
                    cell.purse == from.id
                        && old.cause.is_manually_reversible()
                        && old.cause.kind != MovementCauseKind::Refund
                        && old.project.is_none()
                }
                _ => false,
            };
            if !wrong {
                return Err(CashRefusal::NoMovement);
            }
            let left =
                Fen::new(naming.iter().fold(old.amount.as_i64(), |left, one| left.saturating_sub(one.amount.as_i64())));
            if amount > left {
                return Err(CashRefusal::OverCorrected { left });
            }
            let (project, facility) = (old.project, old.facility);
            Ok(MovementDraft {
                corrects: Some(old.id),
                project,
                facility,
                ..transfer(amount, MovementCauseKind::Correction)
            })
        }
    })
}

/// Refuses a draft whose reference is already booked for money in the same direction. `same` holds the movements with
/// that reference.
pub fn check_reference_not_booked(draft: &MovementDraft, same: &[Movement]) -> Result<(), CashRefusal> {
    let tills = |from: Option<AccountFundPair>, to: Option<AccountFundPair>| {
        (from.map(|cell| cell.till), to.map(|cell| cell.till))
    };
    // One bank transaction may be split between funds, so the same reference alone is not a duplicate.
    let twice = |one: &&Movement| {
        tills(one.from, one.to) == tills(draft.from, draft.to) && (one.to == draft.to || one.amount == draft.amount)
    };
    same.iter().find(twice).map_or(Ok(()), |one| Err(CashRefusal::Twice { number: one.number }))
}

/// Checks that the committee may reverse a movement by hand. `reversed` is whether it is already reversed.
pub fn check_reversible(movement: &Movement, reversed: bool) -> Result<(), CashRefusal> {
    if movement.reverses.is_some() {
        return Err(CashRefusal::OfReversal);
    }
    if reversed {
        return Err(CashRefusal::Reversed);
    }
    if movement.cause.is_manually_reversible() { Ok(()) } else { Err(CashRefusal::NotTyped) }
}
