//! Storage of levies: queries by matter and project, totals, and what still blocks a final account.

pub mod due;
pub mod receipt;
pub mod relief;

use crate::entity::{Entity, entity_table};
use crate::lifecycle::matter_parts::matter_sql;
use crate::people::place::shorten_names;
use crate::{Result, RowReader, Tx, args, sql};
use civic::build::closing::ProjectClosingRefusal;
use civic::build::workday::Workdays;
use civic::cash::levy::{DueTotals, Levy, LevyPlan, LevyRate, LevyTotals, MoneyAndDays, SurplusDecision, SurplusUse};
use civic::cash::purse::FundKind;
use civic::decide::meeting::Meeting;
use civic::id::{LevyId, MatterId, PlaceId, ProjectId};
use civic::money::{Fen, sum_amounts};
use civic::time::Day;
use civic::token::StrEnum;
use civic::wait::PendingTaskParent;

fn read_rate(row: &mut RowReader<'_>) -> Result<LevyRate> {
    Ok(LevyRate { each: row.get()?, days: Workdays::from_quarter_days(row.get()?), both: row.get()? })
}

entity_table! {
    Levy in "levy", |row, one| {
        id: fixed,
        matter: fixed "matter_id",
        place: fixed "place_id",
        plan: {
            title: mutable = one.plan.bare_title.as_str(),
            aim: mutable as token = one.plan.aim.as_str(),
            nature: mutable as token = one.plan.nature.as_str(),
            spot: mutable = one.plan.spot.as_str(),
            scale: mutable = one.plan.scale.as_str(),
            upkeep: mutable = one.plan.upkeep.as_str(),
            each: mutable "each_fen" = one.plan.rate.each,
            each_quarters: mutable = one.plan.rate.days.to_quarter_days(),
            both: mutable "owes_both" = one.plan.rate.both,
            award_fen: mutable = one.plan.others[0],
            donation_fen: mutable = one.plan.others[1],
            collective_fen: mutable = one.plan.others[2],
            pooled_fen: mutable = one.plan.others[3],
            other_fen: mutable = one.plan.others[4],
            from: mutable "from_on" = one.plan.from,
            until: mutable "until_on" = one.plan.until,
            keeper: mutable = one.plan.keeper.as_str(),
            checkers: mutable = one.plan.checkers.as_str(),
            proposer: mutable as token = one.plan.proposer.as_str(),
            proposers: mutable as int = one.plan.proposers,
        } => LevyPlan {
            bare_title: title, aim, nature, spot, scale, upkeep,
            rate: LevyRate { each, days: Workdays::from_quarter_days(each_quarters), both },
            others: [award_fen, donation_fen, collective_fen, pooled_fen, other_fen],
            from, until, keeper, checkers, proposer, proposers,
        },
        sums: {
            households: mutable = one.sums.households,
            payers: mutable = one.sums.payers,
            labourers: mutable = one.sums.labourers,
            exempt: mutable = one.sums.exempt,
            money: mutable "levied_fen" = one.sums.owed.money,
            levied_quarters: mutable = one.sums.owed.days.to_quarter_days(),
        } => DueTotals {
            households, payers, labourers, exempt,
            owed: MoneyAndDays { money, days: Workdays::from_quarter_days(levied_quarters) },
        },
        changes: {
            changes: mutable -> String = one.serialise_amount_changes(),
        } => Levy::parse_amount_changes(&changes).ok_or_else(|| row.corrupt_error())?,
        state: mutable as token,
        rule: mutable "terms_rule" as rule,
        posted: {
            posted_on: mutable -> Option<_> = one.posted.map(|(on, _)| on),
            posted_until_on: mutable = one.posted.map(|(_, until)| until),
        } => posted_on.zip(posted_until_on),
        adopted: {
            resolution_id: mutable -> Option<_> = one.adopted.map(|(id, _)| id),
            adopted_on: mutable = one.adopted.map(|(_, on)| on),
        } => resolution_id.zip(adopted_on),
        agreed: {
            agreed: mutable = one.agreed.0,
            asked: mutable = one.agreed.1,
        } => (agreed, asked),
        reviewed: {
            reviewed_on: mutable -> Option<_> = one.reviewed.map(|(on, _)| on),
            answer_by_on: mutable = one.reviewed.map(|(_, due)| due),
        } => reviewed_on.zip(answer_by_on),
        approved: {
            approved_on: mutable -> Option<_> = one.approved.as_ref().map(|(on, _)| *on),
            document: mutable = one.approved.as_ref().map(|(_, document)| document),
        } => approved_on.zip(document),
        project: mutable "project_id",
        started_on: mutable,
        ended_on: mutable,
        reason: mutable,
        rest: {
            rest_use: mutable as token_or_none = one.rest.map(|rest| rest.use_of.as_str()),
            rest_fen: mutable -> Option<_> = one.rest.map(|rest| rest.amount),
            rest_resolution_id: mutable = one.rest.map(|rest| rest.resolution),
        } => rest_use.zip(rest_fen.zip(rest_resolution_id)).map(|(use_of, (amount, resolution))| SurplusDecision {
            use_of, amount, resolution,
        }),
        created_at: fixed,
        version: fixed,
        ground: fixed as token,
    }
}

impl Entity for Levy {
    type Id = LevyId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn cascade(&self, uow: &mut crate::UnitOfWork<'_, '_>, _: civic::record::AuditVerb) -> Result<()> {
        self.project.map_or(Ok(()), |id| super::rest::refresh_wind_up_by_id(uow.tx, id))
    }
}

/// Loads the levy data that its dependent entities need for their pending tasks.
pub(crate) fn load_pending_task_parent(tx: &mut Tx<'_>, id: LevyId) -> Result<PendingTaskParent> {
    tx.fetch_one(
        sql!(
            "SELECT place_id, CAST(NULL AS TEXT), CAST(NULL AS TEXT), TRUE FROM levy WHERE county_id = $1 AND id = $2"
        ),
        args![id],
    )
}

/// Lists the levies of a matter and of matters merged into it, oldest first, including drafts.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Levy>> {
    tx.fetch_by_matter(
        matter_sql!(Levy, "SELECT {} FROM levy WHERE county_id = $1 AND matter_id = $2 ORDER BY id LIMIT 200"),
        matter,
        |has| has.levies,
    )
}

/// The levies that collect or collected for a project, oldest first.
pub fn list_by_project(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<Levy>> {
    tx.fetch_whole(
        sql!(Levy, "SELECT {} FROM levy WHERE county_id = $1 AND project_id = $2 ORDER BY id LIMIT 10000"),
        args![project],
    )
}

/// The sums of all levies of a project; zeros if it has none.
pub fn sum_by_project(tx: &mut Tx<'_>, project: ProjectId) -> Result<LevyTotals> {
    let (levies, mut owed, mut came) =
        (list_by_project(tx, project)?, MoneyAndDays::default(), MoneyAndDays::default());
    for one in &levies {
        (owed, came) = (owed.plus(one.sums.owed), came.plus(receipt::sum_confirmed_money_and_days(tx, one.id)?));
    }

    let sum_surplus = |use_of| {
        let decisions = levies.iter().filter_map(|levy| levy.rest);
        sum_amounts(decisions.filter(|rest| rest.use_of == use_of).map(|rest| rest.amount))
    };
    let [returned, left_to_village] = [SurplusUse::Back, SurplusUse::Village].map(sum_surplus);
    let paid = Fen::new(came.money.as_i64().saturating_sub(returned.plus(left_to_village).as_i64()));

    Ok(LevyTotals { levied: owed.money, paid, returned, left_to_village, days_levied: owed.days, days_done: came.days })
}

/// The balance of the fund shared by a project's levies.
pub fn get_levy_fund_balance(tx: &mut Tx<'_>, project: ProjectId) -> Result<Fen> {
    let purses = super::purse::list_by_project(tx, project)?;
    match purses.iter().find(|purse| purse.earmark.kind() == FundKind::Levy) {
        Some(purse) => Ok(super::balance::load_current_balances(tx, purse.cashbook)?.fund_balance(purse.id)),
        None => Ok(Fen::default()),
    }
}

/// Lists the levy-related reasons why a project's final account cannot be posted.
pub fn list_closing_blockers(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<ProjectClosingRefusal>> {
    let levies = list_by_project(tx, project)?;
    if levies.iter().any(Levy::is_in_progress) {
        return Ok(vec![ProjectClosingRefusal::LevyOpen]);
    }
    let money = if levies.is_empty() { Fen::default() } else { get_levy_fund_balance(tx, project)? };
    Ok((money > Fen::default()).then_some(ProjectClosingRefusal::LevyRest { money }).into_iter().collect())
}

/// Lists the 50 latest formal meetings of a village and its hamlets held on or after `from`.
pub fn list_recent_meetings(tx: &mut Tx<'_>, village: PlaceId, from: Day) -> Result<Vec<Meeting>> {
    tx.fetch_all(
        sql!(
            Meeting,
            "SELECT {} FROM meeting WHERE county_id = $1 AND village_id = $2 AND held_on IS NOT NULL AND held_on >= $3
                 AND body IS NOT NULL AND state IN ('open', 'closed') ORDER BY held_on DESC, id DESC LIMIT 50"
        ),
        args![village, from],
    )
}

/// Lists the titles of the levies and collections that run in a village, without the name of their place.
pub fn list_running_collections(tx: &mut Tx<'_>, village: civic::id::PlaceId) -> Result<Vec<String>> {
    let found: Vec<(String,)> = tx.fetch_all(
        sql!(
            "SELECT REPLACE(l.title, p.name, '') FROM place p JOIN levy l ON l.county_id = p.county_id AND l.place_id = p.id
             WHERE p.county_id = $1 AND p.village_id = $2 AND l.state NOT IN ('draft', 'closed', 'ended')
             UNION SELECT REPLACE(j.title, p.name, '') FROM place p JOIN project j ON j.county_id = p.county_id AND j.place_id = p.id
                 JOIN contribution c ON c.county_id = j.county_id AND c.project_id = j.id
             WHERE p.county_id = $1 AND p.village_id = $2 AND c.kind = 'cash' AND c.state = 'pledged' LIMIT 100"
        ),
        args![village],
    )?;
    Ok(shorten_names(found.into_iter().map(|(title,)| title).collect(), |name| name))
}

/// Lists the levies at and below a place whose plan was made public, newest first, each with its place's name.
pub fn list_public_within_place(
    tx: &mut Tx<'_>,
    place: civic::id::PlaceId,
    before: Option<civic::id::LevyId>,
    rows_max: u32,
) -> Result<Vec<crate::RowWithExtraColumn<Levy, String>>> {
    let rows = tx.fetch_all(
        sql!(
            Levy,
            "SELECT {l}, p.name FROM levy l JOIN place p ON p.county_id = l.county_id AND p.id = l.place_id
             WHERE l.county_id = $1 AND l.id < $3 AND l.posted_on IS NOT NULL
               AND (p.id = $2 OR p.village_id = $2 OR p.township_id = $2 OR p.root_id = $2) ORDER BY l.id DESC LIMIT $4"
        ),
        args![place, before.map_or(uuid::Uuid::max(), |id| id.uuid()), rows_max],
    )?;
    Ok(shorten_names(rows, |row| &mut row.1))
}
