//! Books vouchers: saves the cash book transactions (movements) that the `civic` crate creates from them.

use super::{BookingResult, balance, ground, movement};
use crate::UnitOfWork;
use civic::cash::booking as law;
use civic::cash::movement::{Movement, MovementDraft, Voucher};
use civic::id::MovementId;
use civic::record::AuditVerb;
use civic::time::Day;
use std::collections::{BTreeMap, BTreeSet};

/// Books a voucher atomically, closes the reservation of money that it pays, and updates the stored balances. A refusal
/// writes nothing.
pub fn book_voucher(uow: &mut UnitOfWork<'_, '_>, voucher: &Voucher) -> BookingResult<Vec<Movement>> {
    let ground = ground::load_voucher_context(uow.tx, voucher)?;
    let mut booking = match law::book_voucher(&ground, voucher, (uow.actor.account, uow.now, uow.today), uow.chance) {
        Ok(booking) => booking,
        Err(refusal) => return Ok(Err(refusal)),
    };
    if let Some(hold) = &booking.hold {
        uow.update(hold, AuditVerb::End)?;
    }
    let mut projects = BTreeMap::new();
    for project in booking.movements.iter().filter_map(|one| one.project).collect::<BTreeSet<_>>() {
        projects.insert(project, uow.get(project)?);
    }
    for one in &mut booking.movements {
        one.matter = one.project.and_then(|project| Some(projects.get(&project)?.matter));
        let verb = if one.reverses.or(one.corrects).is_some() { AuditVerb::Correct } else { AuditVerb::Create };
        uow.register_new_id(one.id);
        uow.insert(one, verb)?;
    }
    balance::apply_movements(uow.tx, &booking.movements)?;
    projects.values().try_for_each(|one| super::rest::refresh_wind_up(uow.tx, one))?;
    Ok(Ok(booking.movements))
}

/// Reverses a movement's whole voucher, and any corrections of its movements, by booking opposite movements dated
/// `day`. `words` is the public reason.
pub fn reverse_voucher(
    uow: &mut UnitOfWork<'_, '_>,
    id: MovementId,
    day: Day,
    words: Option<String>,
) -> BookingResult<Vec<Movement>> {
    let (old, mut lines) = (uow.get(id)?, Vec::new());
    let voucher = movement::list_by_voucher(uow.tx, old.cashbook, old.voucher)?;
    // The voucher of a refiled bill also holds the reversal of its first payment, which stays.
    for one in voucher.iter().rev().filter(|one| one.reverses.is_none() || old.reverses.is_some()) {
        let mut mirrors: Vec<MovementDraft> =
            movement::list_active_corrections(uow.tx, one.id)?.iter().map(Movement::draft_reversal).collect();
        // Order the reversals so that money is in place before it moves on: reverse a payment out of the book before
        // its corrections, and any other movement after them.
        mirrors.insert(if one.to.is_none() { 0 } else { mirrors.len() }, one.draft_reversal());
        lines.extend(mirrors);
    }
    lines.iter_mut().for_each(|line| line.words.clone_from(&words));
    let voucher = Voucher { cashbook: old.cashbook, day, lines, hold: None };
    book_voucher(uow, &voucher)
}
