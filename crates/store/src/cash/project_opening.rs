//! Takes a project into a cash book that opened after it. What it received and spent before is part of the opening
//! balance, and so of no month's income or spending.

use super::follow::{
    BACKFILLED_GIFTS_MAX, book_remaining_money, find_conflicting_legal_body, is_booked_singly, legal_body_for_account,
};
use super::{BookingResult, book_voucher, movement, purse, till, unchecked};
use crate::build::{claim, contribution};
use crate::{FromRow, Result, RowReader, Tx, UnitOfWork, args, sql};
use civic::build::award::remaining_amount;
use civic::build::claim::{PaymentKind, PaymentState};
use civic::build::contribution::{ContributionContent, ContributionState, ReceivingAccountKind};
use civic::build::project::Project;
use civic::cash::CashRefusal;
use civic::cash::bridge::repaid_opening_advance;
use civic::cash::cashbook::Cashbook;
use civic::cash::follow::find_account_by_typed_name;
use civic::cash::movement::{
    AccountFundPair, CashCategory, Movement, MovementCause, MovementCauseKind, MovementDraft, Voucher,
};
use civic::cash::purse::FundPurpose;
use civic::id::{CashbookId, PlaceId, ProjectId};
use civic::money::Fen;
use civic::time::Day;
use civic::token::StrEnum;
use std::collections::BTreeMap;

/// A confirmed gift or award payment, or its return with a negative amount.
struct ProjectReceipt {
    cause: MovementCause,
    earmark: FundPurpose,
    account: (ReceivingAccountKind, String),
    day: Day,
    fen: i64,
}

/// What the committee says about the time before the book.
#[derive(Clone, Copy, Default)]
pub struct ProjectOpeningInput {
    pub spent: Fen,
    /// The village's money in `spent` that the award is to repay. Needed only if gifts and awards do not cover `spent`.
    pub advanced: Option<Fen>,
    pub is_outside_opening: bool,
}

pub(super) fn is_in_opening(tx: &mut Tx<'_>, cause: MovementCause) -> Result<bool> {
    let count = sql!("SELECT COUNT(*) FROM opening_cause WHERE county_id = $1 AND cause_id = $2 AND cause = $3");
    Ok(tx.fetch_number(count, args![cause.id, cause.kind.as_str()])? > 0)
}

/// A published project that runs, has no final account yet, or must still return gifts that are in no book.
pub struct UnsettledProject {
    /// Without its budget.
    pub project: Project,
    /// The sum of its confirmed cash gifts.
    pub gifts: Option<Fen>,
    /// False if its place came with a merger.
    pub is_own: bool,
    has_account: bool,
}

impl FromRow for UnsettledProject {
    const TABLE: &'static str = "project";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { project: Project::from_row(row)?, gifts: row.get()?, is_own: row.get()?, has_account: row.get()? })
    }
}

/// Lists those of a village and of the villages merged with it, newest first.
pub fn list_unsettled_projects(tx: &mut Tx<'_>, village: PlaceId) -> Result<Vec<UnsettledProject>> {
    let rows: Vec<UnsettledProject> = tx.fetch_whole(
        sql!(Project, "SELECT {p}, (SELECT CAST(SUM(c.amount_fen) AS BIGINT) FROM contribution c
                 WHERE c.county_id = $1 AND c.project_id = p.id AND c.kind = 'cash' AND c.state = 'confirmed'), SUBSTR(l.code, 1, 12) = o.code,
                 EXISTS (SELECT 1 FROM final_account f WHERE f.county_id = $1 AND f.project_id = p.id AND f.state <> 'refused')
             FROM place o CROSS JOIN place l CROSS JOIN project p WHERE o.county_id = $1 AND o.id = $2
                 AND l.county_id = $1 AND l.village_id = o.village_id AND p.county_id = $1 AND p.place_id = l.id AND p.state <> 'draft'
                 AND (p.state NOT IN ('accepted', 'stopped')
                 OR (p.state = 'stopped' AND NOT EXISTS (SELECT 1 FROM purse u WHERE u.county_id = $1 AND u.subject = p.id))
                 OR NOT EXISTS (SELECT 1 FROM final_account f WHERE f.county_id = $1 AND f.project_id = p.id AND f.state <> 'refused'))
             ORDER BY p.id DESC LIMIT 10000"),
        args![village],
    )?;

    let mut unsettled = Vec::new();
    for row in rows {
        let is_closed = row.has_account && row.project.has_ended();
        if !is_closed || (row.gifts.is_some() && super::rest::find_unbooked_rest(tx, &row.project)?.is_some()) {
            unsettled.push(row);
        }
    }
    Ok(unsettled)
}

/// The opposites of the project's opening lines that still stand.
fn draft_reversals(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<MovementDraft>> {
    let mut all = movement::list_by_cause(tx, project.uuid())?;
    let reversed: Vec<_> = all.iter().filter_map(|one| one.reverses).collect();
    all.retain(|one| one.cause.is_project_opening() && one.reverses.is_none() && !reversed.contains(&one.id));
    Ok(all.iter().map(Movement::draft_reversal).collect())
}

/// Like `add_begun_project_to_book`, for a project that has spent nothing and whose money the opening balance includes.
pub fn add_project_to_book(uow: &mut UnitOfWork<'_, '_>, book: CashbookId, project: &Project) -> BookingResult<()> {
    let book = uow.get(book)?;
    add_begun_project_to_book(uow, &book, project, ProjectOpeningInput::default())
}

/// Books one opening voucher for the time before the book, and later gifts and awards singly. The voucher replaces
/// an earlier one, and the supervision committee checks it afterwards.
/// After a refusal the caller must roll back.
pub fn add_begun_project_to_book(
    uow: &mut UnitOfWork<'_, '_>,
    book: &Cashbook,
    project: &Project,
    ProjectOpeningInput { spent, advanced, is_outside_opening }: ProjectOpeningInput,
) -> BookingResult<()> {
    purse::get_or_create_fund(uow, book.id, FundPurpose::Gifts(project.id))?;
    let own = AccountFundPair {
        till: till::main(uow.tx, book.id)?.id,
        purse: purse::get_or_create_fund(uow, book.id, FundPurpose::Own)?.id,
    };
    let (tills, mut received) = (till::list_by_book(uow.tx, book.id)?, BTreeMap::new());
    for one in list_receipts(uow.tx, project.id)?.into_iter().filter(|one| one.day < book.opened_on) {
        let (kind, name) = one.account;
        if legal_body_for_account(kind).is_none()
            || find_conflicting_legal_body(uow.tx, project.id, kind)?.is_some()
            || is_booked_singly(uow.tx, one.cause)?
        {
            continue;
        }
        uow.tx.execute(
            sql!("INSERT INTO opening_cause (county_id, cause_id, cause) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING"),
            args![one.cause.id, one.cause.kind.as_str()],
        )?;
        let till = find_account_by_typed_name(&name, &tills).map_or(own.till, |till| till.id);
        *received
            .entry(AccountFundPair { till, purse: purse::get_or_create_fund(uow, book.id, one.earmark)?.id })
            .or_default() += one.fen;
    }
    let uncovered = remaining_amount(spent, Fen::new(received.values().map(|fen: &i64| fen.max(&0)).sum()));
    let advanced = match advanced {
        Some(sum) if sum <= uncovered => sum,
        None if uncovered == Fen::default() => Fen::default(),
        _ => return Ok(Err(CashRefusal::Advanced { uncovered })),
    };
    let mut lines = draft_reversals(uow.tx, project.id)?;
    let mut new =
        draft_opening_lines(project.id, own, &received, spent.as_i64() - advanced.as_i64(), is_outside_opening);
    // What the award has repaid beyond a corrected advance goes back to its fund.
    let moved = advanced.max(repaid_opening_advance(&super::sums::sum_by_project(uow.tx, project.id)?));
    if moved > Fen::default() {
        let award = AccountFundPair {
            purse: purse::get_or_create_fund(uow, book.id, FundPurpose::Award(project.id))?.id,
            ..own
        };
        let cause = MovementCause::with_id(MovementCauseKind::Opening, project.id);
        new.extend([
            MovementDraft::new_incoming(own, advanced, CashCategory::Opening, cause),
            MovementDraft::new_transfer(own, award, moved, cause),
            MovementDraft::new_outgoing(award, advanced, CashCategory::Opening, cause),
        ]);
    }
    new.retain(|line| line.amount > Fen::default());
    let is_unchanged = lines.len() == new.len()
        && new
            .iter()
            .all(|one| lines.iter().any(|old| (old.to, old.from, old.amount) == (one.from, one.to, one.amount)));
    lines.extend(new);
    // Money comes in first, so that only the final balances can refuse the voucher.
    lines.sort_by_key(|line| (line.to.is_none(), line.from.is_some()));
    if !is_unchanged {
        match book_voucher(uow, &Voucher { cashbook: book.id, day: book.first_open_day(), lines, hold: None })? {
            Ok(booked) => unchecked::note_booked(uow, &booked)?,
            Err(refusal) => return Ok(Err(refusal)),
        }
    }
    book_remaining_money(uow, project)
}

/// The spending comes from gifts and awards first. The own money gives up what is left of those, unless the opening
/// balance never included it.
fn draft_opening_lines(
    project: ProjectId,
    own: AccountFundPair,
    received: &BTreeMap<AccountFundPair, i64>,
    spent: i64,
    is_outside_opening: bool,
) -> Vec<MovementDraft> {
    let cause = MovementCause::with_id(MovementCauseKind::Opening, project);
    let take_out = |cell, fen| MovementDraft::new_outgoing(cell, Fen::new(fen), CashCategory::Opening, cause);
    let (mut lines, mut rest) = (Vec::new(), spent);
    for (&cell, &fen) in received {
        let part = rest.min(fen.max(0));
        rest -= part;
        lines.push(MovementDraft::new_incoming(cell, Fen::new(fen), CashCategory::Opening, cause));
        lines.push(take_out(cell, part));
        lines.extend((!is_outside_opening).then(|| take_out(AccountFundPair { purse: own.purse, ..cell }, fen - part)));
    }
    lines.push(MovementDraft::new_incoming(own, Fen::new(rest), CashCategory::Opening, cause));
    lines.push(MovementDraft { project: Some(project), ..take_out(own, rest) });

    lines
}

fn list_receipts(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<ProjectReceipt>> {
    let mut all = Vec::new();
    for gift in
        contribution::list_by_project(tx, project, BACKFILLED_GIFTS_MAX)?.into_iter().map(|one| one.contribution)
    {
        if let (
            ContributionState::Confirmed | ContributionState::Returned,
            ContributionContent::Cash(amount),
            Some(account),
            Some(given),
        ) = (gift.state, gift.contributed, gift.account, gift.given_on)
        {
            let receipt = |kind, day, fen| ProjectReceipt {
                cause: MovementCause::with_id(kind, gift.id),
                earmark: FundPurpose::Gifts(project),
                account: account.clone(),
                day,
                fen,
            };
            all.push(receipt(MovementCauseKind::Gift, given, amount.as_i64()));
            all.extend(
                gift.ended_on.map(|ended| receipt(MovementCauseKind::GiftReturned, ended.max(given), -amount.as_i64())),
            );
        }
    }
    for one in claim::list_project_payments(tx, project)?.into_iter().filter(|one| one.state == PaymentState::Confirmed)
    {
        let (kind, sign) = if one.kind == PaymentKind::Back {
            (MovementCauseKind::AwardTakenBack, -1)
        } else {
            (MovementCauseKind::AwardPayment, 1)
        };
        let claim = tx.get(one.claim)?;
        all.push(ProjectReceipt {
            cause: MovementCause::with_id(kind, one.id),
            earmark: FundPurpose::Award(project),
            account: (claim.account, claim.account_name),
            day: one.paid_on,
            fen: sign * one.amount.as_i64(),
        });
    }
    Ok(all)
}
