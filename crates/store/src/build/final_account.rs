//! Stores final accounts (a project's closing financial statement) with their lines, and reads the project's totals
//! from its bookkeeping.

use super::project;
use crate::entity::{self, Entity, entity_table};
use crate::lifecycle::matter_parts::matter_sql;
use crate::{Error, FromRow, Result, RowReader, RowWithExtraColumn, Tx, UnitOfWork, args, sql, wait};
use civic::build::claim::confirmed_total;
use civic::build::closing::{self, ProjectClosingRefusal};
use civic::build::final_account::{
    ConfirmedProjectTotals, FinalAccount, FinalAccountState, IncomeLine, LISTED_GIFTS_IN_KIND_MAX, SpendingLine,
};
use civic::build::project::{Project, ProjectState};
use civic::build::spending::ProjectCashTotals;
use civic::build::workday::Workdays;
use civic::cash::movement::MovementCauseKind;
use civic::cash::planned_refund::PlannedRefund;
use civic::cash::purse::FundKind;
use civic::id::{AccountId, FinalAccountId, MatterId, ProjectId};
use civic::money::Fen;
use civic::record::AuditVerb;
use civic::time::Timestamp;
use civic::token::StrEnum;

entity_table! {
    FinalAccount in "final_account", |row, one| {
        id: fixed,
        project: fixed "project_id",
        matter: fixed "matter_id",
        rest_use: fixed,
        resolution: fixed "resolution_id",
        givers: fixed,
        state: mutable as token,
        entered_by: fixed,
        checked_by: {
            checked_by: mutable -> Option<AccountId> = one.checked_by.map(|(by, _)| by),
            checked_post: mutable as token_or_none = one.checked_by.map(|(_, role)| role.as_str()),
        } => checked_by.zip(checked_post),
        opinion: mutable,
        posted_on: mutable,
        posted_until: mutable,
        posting_rule: mutable as rule_or_none,
        objections_until: mutable "objections_until_on",
        objection_rule: mutable as rule_or_none,
        recorded_at: fixed,
        version: fixed,
        // The lines have their own tables; `load_children` fills them in.
        lines: {} => Vec::new(),
        income: {} => Vec::new(),
    }
}

impl Entity for FinalAccount {
    type Id = FinalAccountId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::insert(tx, self, &[])?;
        for (position, line) in (1_i64..).zip(&self.lines) {
            tx.execute(
                sql!(
                    "INSERT INTO final_account_line (county_id, final_account_id, position, name, planned_quantity, cover, planned_fen,
                         planned_quarters, quantity, amount_fen, quarters, voucher)
                     VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12)"
                ),
                args![
                    self.id,
                    position,
                    line.planned.name.as_str(),
                    line.planned.quantity.as_deref(),
                    line.planned.cover.as_str(),
                    line.planned.amount,
                    line.planned.days.map(Workdays::to_quarter_days),
                    line.quantity.as_deref(),
                    line.amount,
                    line.days.map(Workdays::to_quarter_days),
                    line.voucher.as_deref()
                ],
            )?;
        }
        for (position, row) in (1_i64..).zip(&self.income) {
            tx.execute(
                sql!(
                    "INSERT INTO final_account_income (county_id, final_account_id, position, kind, whose, planned_fen, planned_quarters,
                         amount_fen, quarters, things, from_books)
                     VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11)"
                ),
                args![
                    self.id,
                    position,
                    row.kind.as_str(),
                    row.whose.as_deref(),
                    row.planned,
                    row.planned_days.map(Workdays::to_quarter_days),
                    row.amount,
                    row.days.map(Workdays::to_quarter_days),
                    row.things.as_deref(),
                    row.from_books
                ],
            )?;
        }
        Ok(())
    }

    fn load_children(self, tx: &mut Tx<'_>) -> Result<Self> {
        load_spending_and_income_lines(tx, self.matter, vec![self])?.pop().ok_or(Error::Missing)
    }

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, _: AuditVerb) -> Result<()> {
        wait::refresh_pending_tasks(uow.tx, self.project)?;
        wait::refresh_child_pending_tasks::<Self>(
            uow.tx,
            sql!(
                "SELECT id FROM final_account WHERE county_id = $1 AND project_id = $2 AND state = 'disputed' LIMIT 10000"
            ),
            self.project,
        )
    }
}

impl FromRow for SpendingLine {
    const TABLE: &'static str = "final_account_line";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            planned: project::read_budget_line(row)?,
            quantity: row.get()?,
            amount: row.get()?,
            days: row.get_int_or_none::<i64>()?.map(Workdays::from_quarter_days),
            voucher: row.get()?,
        })
    }
}

impl FromRow for IncomeLine {
    const TABLE: &'static str = "final_account_income";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            kind: row.get_enum()?,
            whose: row.get()?,
            planned: row.get()?,
            planned_days: row.get_int_or_none::<i64>()?.map(Workdays::from_quarter_days),
            amount: row.get()?,
            days: row.get_int_or_none::<i64>()?.map(Workdays::from_quarter_days),
            things: row.get()?,
            from_books: row.get()?,
        })
    }
}

/// Loads the spending and income lines into the final accounts of a matter and its merged matters, using two queries.
fn load_spending_and_income_lines(
    tx: &mut Tx<'_>,
    matter: MatterId,
    mut read: Vec<FinalAccount>,
) -> Result<Vec<FinalAccount>> {
    if read.is_empty() {
        return Ok(read);
    }
    let lines: Vec<RowWithExtraColumn<SpendingLine, FinalAccountId>> = tx.fetch_by_matter(
        matter_sql!(
            "SELECT l.name, l.planned_quantity, l.cover, l.planned_fen, l.planned_quarters, l.quantity, l.amount_fen, l.quarters, l.voucher,
                 l.final_account_id
             FROM final_account f
                 JOIN final_account_line l ON l.county_id = f.county_id AND l.final_account_id = f.id
             WHERE f.county_id = $1 AND f.matter_id = $2 ORDER BY l.final_account_id, l.position LIMIT 6000"
        ),
        matter,
        |has| has.projects,
    )?;
    let income: Vec<RowWithExtraColumn<IncomeLine, FinalAccountId>> = tx.fetch_by_matter(
        matter_sql!(
            "SELECT l.kind, l.whose, l.planned_fen, l.planned_quarters, l.amount_fen, l.quarters, l.things, l.from_books, l.final_account_id
             FROM final_account f
                 JOIN final_account_income l ON l.county_id = f.county_id AND l.final_account_id = f.id
             WHERE f.county_id = $1 AND f.matter_id = $2 ORDER BY l.final_account_id, l.position LIMIT 6000"
        ),
        matter,
        |has| has.projects,
    )?;
    for RowWithExtraColumn(line, of) in lines {
        read.iter_mut().filter(|one| one.id == of).for_each(|one| one.lines.push(line.clone()));
    }
    for RowWithExtraColumn(row, of) in income {
        read.iter_mut().filter(|one| one.id == of).for_each(|one| one.income.push(row.clone()));
    }
    Ok(read)
}

fn list_without_lines(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<FinalAccount>> {
    tx.fetch_all(
        sql!(
            FinalAccount,
            "SELECT {} FROM final_account WHERE county_id = $1 AND project_id = $2 ORDER BY id LIMIT 30"
        ),
        args![project],
    )
}

/// The final accounts of a project, oldest first.
pub fn list_by_project(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<FinalAccount>> {
    let read = list_without_lines(tx, project)?;
    match read.first().map(|one| one.matter) {
        Some(matter) => load_spending_and_income_lines(tx, matter, read),
        None => Ok(read),
    }
}

/// Why nothing more can be entered for a project, if its final account is posted.
pub fn find_closure(tx: &mut Tx<'_>, project: ProjectId) -> Result<Option<ProjectClosingRefusal>> {
    Ok(closing::check_no_final_account_published(&list_without_lines(tx, project)?).err())
}

/// Lists the final accounts of a matter and of the matters merged into it, with their lines, for the timeline and the
/// stage gates.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<FinalAccount>> {
    let read: Vec<FinalAccount> = tx.fetch_by_matter(
        matter_sql!(
            FinalAccount,
            "SELECT {} FROM final_account WHERE county_id = $1 AND matter_id = $2 ORDER BY id LIMIT 100"
        ),
        matter,
        |has| has.projects,
    )?;
    load_spending_and_income_lines(tx, matter, read)
}

/// Loads a project's totals from its confirmed entries.
pub fn load_confirmed_project_totals(tx: &mut Tx<'_>, project: ProjectId) -> Result<ConfirmedProjectTotals> {
    load_totals_after_refund(tx, project, None)
}

/// Loads a project's totals as they will be once `refund` is paid.
pub fn load_totals_after_refund(
    tx: &mut Tx<'_>,
    project: ProjectId,
    refund: Option<&PlannedRefund>,
) -> Result<ConfirmedProjectTotals> {
    let (residents, organisations, quarters, gifts_in_kind): (Fen, Fen, i64, i64) = tx.fetch_one(
        sql!(
            "SELECT COALESCE(CAST(SUM(CASE WHEN kind = 'cash' AND giver_kind <> 'organisation' THEN amount_fen ELSE 0 END) AS BIGINT), 0),
                 COALESCE(CAST(SUM(CASE WHEN kind = 'cash' AND giver_kind = 'organisation' THEN amount_fen ELSE 0 END) AS BIGINT), 0),
                 COALESCE(CAST(SUM(CASE WHEN kind = 'labour' THEN quarters ELSE 0 END) AS BIGINT), 0), COUNT(CASE WHEN kind = 'thing' THEN 1 END)
             FROM contribution WHERE county_id = $1 AND project_id = $2 AND state = 'confirmed'"
        ),
        args![project],
    )?;
    let things: Vec<(String, String)> = if gifts_in_kind == 0 {
        Vec::new()
    } else {
        tx.fetch_all(
        sql!(
            "SELECT item, quantity FROM contribution
             WHERE county_id = $1 AND project_id = $2 AND state = 'confirmed' AND kind = 'thing' ORDER BY given_on, id LIMIT $3"
        ),
        args![project, i64::try_from(LISTED_GIFTS_IN_KIND_MAX).unwrap_or(i64::MAX)],
    )?
    };
    let awards = confirmed_total(&super::claim::list_project_payments(tx, project)?);
    let mut totals = ConfirmedProjectTotals {
        levy: crate::cash::levy::sum_by_project(tx, project)?,
        residents,
        organisations,
        awards,
        cash: None,
        days: Workdays::from_quarter_days(quarters),
        things: things.into_iter().map(|(item, quantity)| format!("{item}{quantity}")).collect(),
    };
    if let Some(refund) = refund {
        refund.deduct_from(&mut totals);
    }

    let confirmed = civic::money::sum_amounts([totals.residents, totals.organisations, totals.awards]);
    Ok(ConfirmedProjectTotals { cash: load_project_cash_totals(tx, project, confirmed, refund)?, ..totals })
}

/// Loads a project's totals from its cash book transactions.
///
/// Returns `None` without a cash book, or if the book received less than `confirmed`, the sum of contributions and
/// awards: the rest went to another organisation's account, so the book lacks part of the spending.
fn load_project_cash_totals(
    tx: &mut Tx<'_>,
    project: ProjectId,
    confirmed: Fen,
    refund: Option<&PlannedRefund>,
) -> Result<Option<ProjectCashTotals>> {
    let built = tx.get(project)?;
    if crate::cash::cashbook::find_serving(tx, &built)?.is_none() {
        return Ok(None);
    }
    // The account states the rest, so giving that back does not outdate it. A levy's totals already leave its surplus
    // out, so a transfer of it to the village must not lower the village's own part as well.
    let mut sums = crate::cash::planned_refund::sum_movements_after(tx, project, refund)?;
    sums.0.retain(|sum| !matches!(sum.cause, MovementCauseKind::RestReturned | MovementCauseKind::LevyRest));
    if civic::money::sum_amounts([sums.income_of_fund_kind(FundKind::Gifts), sums.income_of_fund_kind(FundKind::Award)])
        < confirmed
    {
        return Ok(None);
    }
    let owed = crate::cash::debt::sum_by_project(tx, project)?;
    let totals = ProjectCashTotals {
        owed,
        ..ProjectCashTotals::from_sums(&sums, crate::cash::bill::sum_paid_by_budget_line(tx, project)?)
    };
    Ok(Some(if built.state == ProjectState::Stopped { totals.after_stop(&sums) } else { totals }))
}

/// Counts a project's contributions, award payments and opening lines that await a second person's confirmation.
pub fn count_unconfirmed_income_entries(tx: &mut Tx<'_>, project: ProjectId) -> Result<i64> {
    tx.fetch_number(
        sql!(
            "SELECT COUNT(*) + (SELECT COUNT(*) FROM payment p WHERE p.county_id = $1 AND p.project_id = $2 AND p.state = 'entered')
                 + (SELECT COUNT(*) FROM movement m CROSS JOIN cashbook b WHERE m.county_id = $1 AND m.cause_id = $2 AND m.cause = 'opening'
                     AND b.county_id = $1 AND b.id = m.cashbook_id AND m.number >= b.unchecked_number
                     AND m.project_id IS NOT NULL AND m.from_purse_id IS NOT NULL AND m.reverses_id IS NULL
                     AND NOT EXISTS (SELECT 1 FROM movement r WHERE r.county_id = $1 AND r.reverses_id = m.id))
             FROM contribution WHERE county_id = $1 AND project_id = $2 AND state = 'entered'"
        ),
        args![project],
    )
}

/// Lists the reasons why a final account does not match the project's current bookkeeping. Empty unless its state is
/// `Entered` or `Checked`.
pub fn list_mismatches_with_books(
    tx: &mut Tx<'_>,
    one: &FinalAccount,
    project: &Project,
) -> Result<Vec<ProjectClosingRefusal>> {
    if !matches!(one.state, FinalAccountState::Entered | FinalAccountState::Checked) {
        return Ok(Vec::new());
    }
    // Unpaid bills block the final account: the award is computed from it, so a missing bill would cost the village
    // money.
    let n = if one.state == FinalAccountState::Entered { crate::cash::bill::count_unpaid(tx, project.id)? } else { 0 };
    if n > 0 {
        return Ok(vec![ProjectClosingRefusal::Unpaid { n }]);
    }
    if project.state == ProjectState::Stopped
        && let Some(tender) = super::tender::find_by_project(tx, project.id)?
        && (tender.contract.is_some() || crate::cash::debt::sum_by_project(tx, project.id)? > Fen::default())
    {
        return Ok(vec![ProjectClosingRefusal::ContractOpen]);
    }

    let gaps = closing::list_final_account_mismatches(
        one,
        project,
        &load_confirmed_project_totals(tx, project.id)?,
        count_unconfirmed_income_entries(tx, project.id)?,
    );
    Ok([gaps, crate::cash::levy::list_closing_blockers(tx, project.id)?].concat())
}
