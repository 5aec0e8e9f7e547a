//! Stores contributions. Lists are ordered by day, never by amount.

use crate::entity::{Entity, entity_table};
use crate::lifecycle::matter_parts::matter_sql;
use crate::{FromRow, Result, RowReader, RowWithExtraColumn, Tx, UnitOfWork, args, sql};
use civic::build::contribution::{
    Contribution, ContributionContent, ContributionKind, ContributionState, ContributionTotals, Giver, GiverKind,
};
use civic::build::project::BudgetResourceKind;
use civic::build::workday::Workdays;
use civic::id::{AccountId, ContributionId, Id, MatterId, ProjectId, ResidentId};
use civic::money::Fen;
use civic::time::Day;
use civic::title::Title;
use civic::token::StrEnum;
use uuid::Uuid;

entity_table! {
    Contribution in "contribution", |row, one| {
        id: fixed,
        project: fixed "project_id",
        matter: fixed "matter_id",
        contributed: {
            kind: fixed as token = one.contributed.kind().as_str(),
            amount: fixed "amount_fen" -> Option<Fen> = to_kind_specific_columns(&one.contributed).amount,
            task: fixed -> Option<String> = to_kind_specific_columns(&one.contributed).task,
            people: fixed as int_or_none = to_kind_specific_columns(&one.contributed).people,
            days: fixed "quarters" -> Option<i64> = to_kind_specific_columns(&one.contributed).quarters,
            item: fixed -> Option<String> = to_kind_specific_columns(&one.contributed).item,
            quantity: fixed -> Option<String> = to_kind_specific_columns(&one.contributed).quantity,
            sort: fixed as token_or_none = to_kind_specific_columns(&one.contributed).sort,
            tenure: fixed as token_or_none = to_kind_specific_columns(&one.contributed).tenure,
            worth: fixed "worth_fen" = to_kind_specific_columns(&one.contributed).worth,
            paper: mutable = to_kind_specific_columns(&one.contributed).paper,
        } => match kind {
            ContributionKind::Cash => amount.map(ContributionContent::Cash),
            ContributionKind::Labour => (|| {
                Some(ContributionContent::Labour { task: task?, people: people?, days: Workdays::from_quarter_days(days?) })
            })(),
            ContributionKind::Thing => (|| {
                Some(ContributionContent::Thing {
                    item: item?,
                    quantity: quantity?,
                    sort: sort?,
                    tenure: tenure?,
                    worth, paper,
                })
            })(),
        }
        .ok_or_else(|| row.corrupt_error())?,
        giver: {
            giver_kind: mutable as token = one.giver.kind().as_str(),
            resident: mutable "resident_id" -> Option<Id<_>> = to_donor_columns(&one.giver).0,
            household: mutable "household_id" -> Option<Id<_>> = to_donor_columns(&one.giver).1,
            name: mutable "giver_name" -> Option<String> = to_donor_columns(&one.giver).2,
        } => match giver_kind {
            GiverKind::Resident => resident.map(Giver::Resident),
            GiverKind::Household => household.map(Giver::Household),
            GiverKind::Organisation => name.map(Giver::Organisation),
            GiverKind::Unnamed => Some(Giver::Unnamed),
        }
        .ok_or_else(|| row.corrupt_error())?,
        named: mutable,
        channel: fixed as token,
        line: fixed,
        conditions: mutable,
        pledged_on: fixed,
        given_on: mutable,
        receipt: mutable,
        account: {
            account_kind: mutable as token_or_none = one.account.as_ref().map(|(kind, _)| kind.as_str()),
            account_name: mutable = one.account.as_ref().map(|(_, name)| name.as_str()),
        } => account_kind.zip(account_name),
        state: mutable as token,
        entered_by: mutable,
        confirmed_by: {
            confirmed_by: mutable -> Option<AccountId> = one.confirmed_by.map(|(account, _)| account),
            confirmed_post: mutable as token_or_none = one.confirmed_by.map(|(_, role)| role.as_str()),
        } => confirmed_by.zip(confirmed_post),
        confirmed_on: mutable,
        reason: mutable,
        ended_on: mutable,
        recorded_at: fixed,
        version: fixed,
    }
}

impl Entity for Contribution {
    type Id = ContributionId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn cascade(&self, uow: &mut crate::UnitOfWork<'_, '_>, verb: civic::record::AuditVerb) -> Result<()> {
        if self.pledged_on.is_some() && self.state != ContributionState::Pledged {
            super::resource::follow_pledge(uow, self)?;
        }
        if self.confirmed_on.is_some() && crate::build::project::get_without_budget(uow.tx, self.project)?.has_ended() {
            crate::wait::refresh_pending_tasks(uow.tx, self.project)?;
        }
        // A change or erasure by the giver affects only their name, so the cash book must never block it.
        if matches!(verb, civic::record::AuditVerb::Change | civic::record::AuditVerb::Erase) {
            return crate::programme::narrative::erase_withdrawn_name(uow, self);
        }
        crate::cash::follow::convert_refusal_to_error(crate::cash::follow::book_gift(uow, self))
    }
}

/// The columns that depend on a contribution's kind.
struct KindSpecificColumns<'g> {
    amount: Option<Fen>,
    task: Option<&'g str>,
    people: Option<u32>,
    quarters: Option<i64>,
    item: Option<&'g str>,
    quantity: Option<&'g str>,
    sort: Option<&'static str>,
    tenure: Option<&'static str>,
    worth: Option<Fen>,
    paper: Option<&'g str>,
}

fn to_kind_specific_columns(contributed: &ContributionContent) -> KindSpecificColumns<'_> {
    let none = KindSpecificColumns {
        amount: None,
        task: None,
        people: None,
        quarters: None,
        item: None,
        quantity: None,
        sort: None,
        tenure: None,
        worth: None,
        paper: None,
    };
    match contributed {
        ContributionContent::Cash(amount) => KindSpecificColumns { amount: Some(*amount), ..none },
        ContributionContent::Labour { task, people, days } => KindSpecificColumns {
            task: Some(task),
            people: Some(*people),
            quarters: Some(days.to_quarter_days()),
            ..none
        },
        ContributionContent::Thing { item, quantity, sort, tenure, worth, paper } => KindSpecificColumns {
            item: Some(item),
            quantity: Some(quantity),
            sort: Some(sort.as_str()),
            tenure: Some(tenure.as_str()),
            worth: *worth,
            paper: paper.as_deref(),
            ..none
        },
    }
}

/// The giver's columns: resident id, household id, organisation name.
fn to_donor_columns(giver: &Giver) -> (Option<Uuid>, Option<Uuid>, Option<&str>) {
    match giver {
        Giver::Resident(id) => (Some(id.uuid()), None, None),
        Giver::Household(id) => (None, Some(id.uuid()), None),
        Giver::Organisation(name) => (None, None, Some(name)),
        Giver::Unnamed => (None, None, None),
    }
}

/// A contribution with its giver's name. The caller decides who may see the name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ContributionWithDonorName {
    pub contribution: Contribution,
    /// The resident's or organisation's name, or the household's label; `None` if there is none or it was erased.
    pub name: Option<String>,
}

impl FromRow for ContributionWithDonorName {
    const TABLE: &'static str = "contribution";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let contribution = Contribution::from_row(row)?;
        let (resident, household): (Option<String>, Option<String>) = (row.get()?, row.get()?);
        let name = match &contribution.giver {
            Giver::Organisation(name) => Some(name.clone()),
            _ => resident.or(household).filter(|name| !name.is_empty()),
        };
        Ok(Self { contribution, name })
    }
}

pub fn get_with_donor_name(tx: &mut Tx<'_>, id: ContributionId) -> Result<ContributionWithDonorName> {
    tx.fetch_one(
        sql!(
            Contribution,
            "SELECT {c}, r.name, h.label FROM contribution c
             LEFT JOIN resident r ON r.county_id = c.county_id AND r.id = c.resident_id
             LEFT JOIN household h ON h.county_id = c.county_id AND h.id = c.household_id
             WHERE c.county_id = $1 AND c.id = $2"
        ),
        args![id],
    )
}

/// Lists a page of a project's contributions of one kind (money, labour or goods), oldest first, after the cursor
/// `after`. Pledges and withdrawn entries are excluded.
pub fn list_ledger_page(
    tx: &mut Tx<'_>,
    project: ProjectId,
    kind: ContributionKind,
    after: Option<(Day, ContributionId)>,
    rows_max: u32,
) -> Result<Vec<ContributionWithDonorName>> {
    let (day, id) = after.map_or((String::new(), Uuid::nil()), |(day, id)| (day.to_string(), id.uuid()));
    tx.fetch_all(
        sql!(Contribution, "SELECT {c}, r.name, h.label FROM contribution c
             LEFT JOIN resident r ON r.county_id = c.county_id AND r.id = c.resident_id
             LEFT JOIN household h ON h.county_id = c.county_id AND h.id = c.household_id
             WHERE c.county_id = $1 AND c.project_id = $2 AND c.kind = $3 AND c.state IN ('entered', 'confirmed', 'returned')
                 AND (c.given_on, c.id) > ($4, $5)
             ORDER BY c.given_on, c.id LIMIT $6"
        ),
        args![project, kind.as_str(), day, id, rows_max],
    )
}

/// Lists a project's pledges that have not arrived and its unconfirmed entries, in the order they were recorded.
pub fn list_pending(tx: &mut Tx<'_>, project: ProjectId, rows_max: u32) -> Result<Vec<ContributionWithDonorName>> {
    tx.fetch_all(
        sql!(
            Contribution,
            "SELECT {c}, r.name, h.label FROM contribution c
             LEFT JOIN resident r ON r.county_id = c.county_id AND r.id = c.resident_id
             LEFT JOIN household h ON h.county_id = c.county_id AND h.id = c.household_id
             WHERE c.county_id = $1 AND c.project_id = $2 AND c.state IN ('pledged', 'entered') ORDER BY c.id LIMIT $3"
        ),
        args![project, rows_max],
    )
}

/// Lists a project's contributions in every state, ordered by kind and day.
pub fn list_by_project(tx: &mut Tx<'_>, project: ProjectId, rows_max: u32) -> Result<Vec<ContributionWithDonorName>> {
    tx.fetch_all(
        sql!(
            Contribution,
            "SELECT {c}, r.name, h.label FROM contribution c
             LEFT JOIN resident r ON r.county_id = c.county_id AND r.id = c.resident_id
             LEFT JOIN household h ON h.county_id = c.county_id AND h.id = c.household_id
             WHERE c.county_id = $1 AND c.project_id = $2 ORDER BY c.kind, c.given_on, c.id LIMIT $3"
        ),
        args![project, rows_max],
    )
}

/// Lists a resident's contributions with their project titles, newest first, after the cursor `after`. For viewing and
/// exporting one's own data.
pub fn list_by_resident(
    tx: &mut Tx<'_>,
    resident: ResidentId,
    after: Option<ContributionId>,
    rows_max: u32,
) -> Result<Vec<RowWithExtraColumn<Contribution, Title>>> {
    tx.fetch_all(
        sql!(Contribution, "SELECT {c}, p.title, p.ground FROM contribution c JOIN project p ON p.county_id = c.county_id AND p.id = c.project_id
             WHERE c.county_id = $1 AND c.resident_id = $2 AND c.id < $3 ORDER BY c.id DESC LIMIT $4"
        ),
        args![resident, after.map_or(Uuid::max(), |id| id.uuid()), rows_max],
    )
}

/// The totals of a project's contributions, by kind (money, labour or goods) and state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LedgerSums(Vec<(ContributionKind, ContributionState, ContributionTotals)>);

impl LedgerSums {
    /// The total of the contributions of one kind in one state.
    pub fn sum_for(&self, kind: ContributionKind, state: ContributionState) -> ContributionTotals {
        self.0
            .iter()
            .find(|(k, s, _)| *k == kind && *s == state)
            .map_or(ContributionTotals::default(), |(_, _, sum)| *sum)
    }
}

struct LedgerSumRow(ContributionKind, ContributionState, ContributionTotals);

impl FromRow for LedgerSumRow {
    const TABLE: &'static str = "contribution";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let (kind, state) = (row.get_enum()?, row.get_enum()?);
        let sum = ContributionTotals {
            entries: row.get()?,
            money: row.get()?,
            days: Workdays::from_quarter_days(row.get()?),
            people: row.get()?,
        };
        Ok(Self(kind, state, sum))
    }
}

pub fn sum_by_project(tx: &mut Tx<'_>, project: ProjectId) -> Result<LedgerSums> {
    let rows: Vec<LedgerSumRow> = tx.fetch_all(
        sql!(
            "SELECT kind, state, COUNT(*), COALESCE(CAST(SUM(amount_fen) AS BIGINT), 0), COALESCE(CAST(SUM(quarters) AS BIGINT), 0),
                 COALESCE(CAST(SUM(people) AS BIGINT), 0)
             FROM contribution WHERE county_id = $1 AND project_id = $2 GROUP BY kind, state LIMIT 20"
        ),
        args![project],
    )?;
    Ok(LedgerSums(rows.into_iter().map(|LedgerSumRow(kind, state, sum)| (kind, state, sum)).collect()))
}

/// Sums a project's confirmed contributions per budget line. Contributions to the project as a whole are excluded.
///
/// Lines are identified by name and `BudgetResourceKind`, not by position, because a change order may have moved a line since
/// the contribution was recorded.
pub fn sum_by_budget_line(
    tx: &mut Tx<'_>,
    project: ProjectId,
) -> Result<Vec<(String, BudgetResourceKind, ContributionTotals)>> {
    struct OfLine(String, BudgetResourceKind, ContributionTotals);
    impl FromRow for OfLine {
        const TABLE: &'static str = "contribution";
        fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
            let (line, cover) = (row.get()?, row.get_enum()?);
            let sum = ContributionTotals {
                entries: row.get()?,
                money: row.get()?,
                days: Workdays::from_quarter_days(row.get()?),
                people: row.get()?,
            };
            Ok(Self(line, cover, sum))
        }
    }
    let rows: Vec<OfLine> = tx.fetch_all(
        sql!(
            "SELECT l.name, l.cover, COUNT(*), COALESCE(CAST(SUM(c.amount_fen) AS BIGINT), 0),
                 COALESCE(CAST(SUM(c.quarters) AS BIGINT), 0), COALESCE(CAST(SUM(c.people) AS BIGINT), 0)
             FROM contribution c JOIN project_line l ON l.county_id = c.county_id AND l.project_id = c.project_id
                 AND l.position = c.line AND l.edition = 1 + (SELECT COUNT(*) FROM change_order o
                     WHERE o.county_id = $1 AND o.project_id = c.project_id AND o.recorded_at <= c.recorded_at)
             WHERE c.county_id = $1 AND c.project_id = $2 AND c.state = 'confirmed'
             GROUP BY l.name, l.cover LIMIT 200"
        ),
        args![project],
    )?;
    Ok(rows.into_iter().map(|OfLine(line, cover, sum)| (line, cover, sum)).collect())
}

/// Sums the confirmed contributions per project and kind, for the timeline of a matter and of the matters merged into
/// it.
pub fn sum_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<ProjectLedgerSum>> {
    tx.fetch_by_matter(
        matter_sql!(
            "SELECT c.project_id, c.kind, MIN(c.given_on), MAX(c.given_on), COUNT(*), COALESCE(CAST(SUM(c.amount_fen) AS BIGINT), 0),
                 COALESCE(CAST(SUM(c.quarters) AS BIGINT), 0), COALESCE(CAST(SUM(c.people) AS BIGINT), 0)
             FROM contribution c
             WHERE c.county_id = $1 AND c.matter_id = $2 AND c.state = 'confirmed'
             GROUP BY c.project_id, c.kind ORDER BY c.project_id, c.kind LIMIT 150"
        ),
        matter,
        |has| has.projects,
    )
}

/// The total of one project's confirmed contributions of one kind (money, labour or goods).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProjectLedgerSum {
    pub project: ProjectId,
    pub kind: ContributionKind,
    /// The day of the first contribution.
    pub from: Day,
    /// The day of the last contribution.
    pub until: Day,
    pub sum: ContributionTotals,
}

impl FromRow for ProjectLedgerSum {
    const TABLE: &'static str = "contribution";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            project: row.get()?,
            kind: row.get_enum()?,
            from: row.get()?,
            until: row.get()?,
            sum: ContributionTotals {
                entries: row.get()?,
                money: row.get()?,
                days: Workdays::from_quarter_days(row.get()?),
                people: row.get()?,
            },
        })
    }
}

/// Erases who gave a contribution and the conditions attached to it. The contribution itself stays and still counts.
pub fn erase_donor_and_conditions(uow: &mut UnitOfWork<'_, '_>, one: &Contribution) -> Result<Contribution> {
    uow.save_with_erased_fields(&one.anonymise(), &["giver", "conditions"])
}

/// Kind and name of the account that received a project's latest money contribution.
pub fn find_last_receiving_account(tx: &mut Tx<'_>, project: ProjectId) -> Result<Option<(String, String)>> {
    tx.fetch_optional(
        sql!(
            "SELECT account_kind, account_name FROM contribution
             WHERE county_id = $1 AND project_id = $2 AND kind = 'cash' AND state IN ('entered', 'confirmed')
                 AND account_kind IS NOT NULL AND account_name IS NOT NULL
             ORDER BY given_on DESC, id DESC LIMIT 1"
        ),
        args![project],
    )
}
