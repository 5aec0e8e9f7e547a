//! Levies: those of a matter and of a project, their sums, and what they leave open at the end.

pub mod due;
pub mod receipt;
pub mod relief;

use crate::decide::convocation::rule_or_none;
use crate::kept::{Field, Kept, fixed, open};
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::build::closing::ClosingRefusal;
use civic::build::workday::Workdays;
use civic::cash::levy::{Levy, Owed, Plan, Rate, Rest, Sums, Totals};
use civic::cash::purse::PurseKind;
use civic::id::{LevyId, MatterId, MeetingId, PlaceId, ProjectId, ResolutionId};
use civic::money::{Fen, total};
use civic::time::Day;
use civic::token::Token;
use civic::wait::Parent;

fn owed(row: &mut Reader<'_>) -> Result<Owed> {
    Ok(Owed { money: row.get()?, days: Workdays::quarters(row.get()?) })
}

fn rate(row: &mut Reader<'_>) -> Result<Rate> {
    Ok(Rate { each: row.get()?, days: Workdays::quarters(row.get()?), both: row.get()? })
}

/// Two columns that are both filled or both empty.
fn pair<A, B>(row: &mut Reader<'_>) -> Result<Option<(A, B)>>
where
    Option<A>: crate::Column,
    Option<B>: crate::Column,
{
    let (first, second): (Option<A>, Option<B>) = (row.get()?, row.get()?);
    Ok(first.zip(second))
}

impl FromRow for Levy {
    const TABLE: &'static str = "levy";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            matter: row.get()?,
            place: row.get()?,
            plan: Plan {
                title: row.get()?,
                aim: row.token()?,
                nature: row.token()?,
                spot: row.get()?,
                scale: row.get()?,
                upkeep: row.get()?,
                rate: rate(row)?,
                others: [row.get()?, row.get()?, row.get()?, row.get()?, row.get()?],
                from: row.get()?,
                until: row.get()?,
                keeper: row.get()?,
                checkers: row.get()?,
                proposer: row.token()?,
                proposers: row.int()?,
            },
            sums: Sums {
                households: row.get()?,
                payers: row.get()?,
                labourers: row.get()?,
                exempt: row.get()?,
                owed: owed(row)?,
            },
            changes: {
                let text: String = row.get()?;
                Levy::read_changes(&text).ok_or_else(|| row.corrupt())?
            },
            state: row.token()?,
            rule: rule_or_none(row)?.ok_or_else(|| row.corrupt())?,
            posted: pair(row)?,
            adopted: pair(row)?,
            agreed: (row.get()?, row.get()?),
            reviewed: pair(row)?,
            approved: pair(row)?,
            project: row.get()?,
            started_on: row.get()?,
            ended_on: row.get()?,
            reason: row.get()?,
            rest: row.token_or_none()?.zip(pair(row)?).map(|(use_of, (amount, resolution))| Rest {
                use_of,
                amount,
                resolution,
            }),
            created_at: row.get()?,
            version: row.get()?,
        })
    }
}

impl Kept for Levy {
    type Id = LevyId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("place_id", |one| one.place.into()),
        open("title", |one| one.plan.title.as_str().into()),
        open("aim", |one| one.plan.aim.as_str().into()),
        open("nature", |one| one.plan.nature.as_str().into()),
        open("spot", |one| one.plan.spot.as_str().into()),
        open("scale", |one| one.plan.scale.as_str().into()),
        open("upkeep", |one| one.plan.upkeep.as_str().into()),
        open("each_fen", |one| one.plan.rate.each.into()),
        open("each_quarters", |one| one.plan.rate.days.in_quarters().into()),
        open("owes_both", |one| one.plan.rate.both.into()),
        open("award_fen", |one| one.plan.others[0].into()),
        open("donation_fen", |one| one.plan.others[1].into()),
        open("collective_fen", |one| one.plan.others[2].into()),
        open("pooled_fen", |one| one.plan.others[3].into()),
        open("other_fen", |one| one.plan.others[4].into()),
        open("from_on", |one| one.plan.from.into()),
        open("until_on", |one| one.plan.until.into()),
        open("keeper", |one| one.plan.keeper.as_str().into()),
        open("checkers", |one| one.plan.checkers.as_str().into()),
        open("proposer", |one| one.plan.proposer.as_str().into()),
        open("proposers", |one| one.plan.proposers.into()),
        open("households", |one| one.sums.households.into()),
        open("payers", |one| one.sums.payers.into()),
        open("labourers", |one| one.sums.labourers.into()),
        open("exempt", |one| one.sums.exempt.into()),
        open("levied_fen", |one| one.sums.owed.money.into()),
        open("levied_quarters", |one| one.sums.owed.days.in_quarters().into()),
        open("changes", |one| one.changes_text().into()),
        open("state", |one| one.state.as_str().into()),
        open("terms_rule", |one| one.rule.to_string().into()),
        open("posted_on", |one| one.posted.map(|(on, _)| on).into()),
        open("posted_until_on", |one| one.posted.map(|(_, until)| until).into()),
        open("resolution_id", |one| one.adopted.map(|(id, _)| id).into()),
        open("adopted_on", |one| one.adopted.map(|(_, on)| on).into()),
        open("agreed", |one| one.agreed.0.into()),
        open("asked", |one| one.agreed.1.into()),
        open("reviewed_on", |one| one.reviewed.map(|(on, _)| on).into()),
        open("answer_by_on", |one| one.reviewed.map(|(_, due)| due).into()),
        open("approved_on", |one| one.approved.as_ref().map(|(on, _)| *on).into()),
        open("document", |one| one.approved.as_ref().map(|(_, document)| document).into()),
        open("project_id", |one| one.project.into()),
        open("started_on", |one| one.started_on.into()),
        open("ended_on", |one| one.ended_on.into()),
        open("reason", |one| one.reason.as_deref().into()),
        open("rest_use", |one| one.rest.map(|rest| rest.use_of.as_str()).into()),
        open("rest_fen", |one| one.rest.map(|rest| rest.amount).into()),
        open("rest_resolution_id", |one| one.rest.map(|rest| rest.resolution).into()),
        fixed("created_at", |one| one.created_at.into()),
        fixed("version", |one| one.version.into()),
    ];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

/// A levy as the parent of a wait.
pub(crate) fn parent(tx: &mut Tx<'_>, id: LevyId) -> Result<Parent> {
    tx.one(
        sql!(
            "SELECT place_id, CAST(NULL AS TEXT), CAST(NULL AS TEXT), TRUE FROM levy WHERE county_id = $1 AND id = $2"
        ),
        args![id],
    )
}

/// The levies of a matter and of those merged into it, oldest first, drafts too.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Levy>> {
    tx.all(
        sql!(
            Levy,
            "SELECT {l} FROM levy l JOIN matter m ON m.county_id = l.county_id AND m.id = l.matter_id
             WHERE l.county_id = $1 AND (m.id = $2 OR m.merged_into = $2) ORDER BY l.id LIMIT 200"
        ),
        args![matter],
    )
}

/// The levies that collect or collected for a project, oldest first.
pub fn of_project(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<Levy>> {
    tx.all(
        sql!(Levy, "SELECT {} FROM levy WHERE county_id = $1 AND project_id = $2 ORDER BY id LIMIT 200"),
        args![project],
    )
}

/// The sums of all levies of a project; zeros if it has none.
pub fn totals(tx: &mut Tx<'_>, project: ProjectId) -> Result<Totals> {
    let (levies, mut owed, mut came) = (of_project(tx, project)?, Owed::default(), Owed::default());
    for one in &levies {
        (owed, came) = (owed.plus(one.sums.owed), came.plus(receipt::confirmed(tx, one.id)?));
    }
    let rests = total(levies.iter().filter_map(|one| one.rest).map(|rest| rest.amount));
    let paid = Fen::new(came.money.fen().saturating_sub(rests.fen()));
    Ok(Totals { levied: owed.money, paid, days_levied: owed.days, days_done: came.days })
}

/// The money in the purse of a project's levies.
pub fn in_purse(tx: &mut Tx<'_>, project: ProjectId) -> Result<Fen> {
    let purses = super::purse::of_project(tx, project)?;
    match purses.iter().find(|purse| purse.earmark.kind() == PurseKind::Levy) {
        Some(purse) => Ok(super::balance::now(tx, purse.cashbook)?.purse(purse.id)),
        None => Ok(Fen::default()),
    }
}

/// The reasons for which its levies keep a project's final account from being posted.
pub fn gaps(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<ClosingRefusal>> {
    let levies = of_project(tx, project)?;
    if levies.iter().any(Levy::is_running) {
        return Ok(vec![ClosingRefusal::LevyOpen]);
    }
    let money = if levies.is_empty() { Fen::default() } else { in_purse(tx, project)? };
    Ok((money > Fen::default()).then_some(ClosingRefusal::LevyRest { money }).into_iter().collect())
}

/// The 50 latest formal meetings of a village and its hamlets that were held from a day on: id, day and title.
pub fn meetings(tx: &mut Tx<'_>, village: PlaceId, from: Day) -> Result<Vec<(MeetingId, Day, Option<String>)>> {
    tx.all(
        sql!(
            "SELECT id, held_on, title FROM meeting WHERE county_id = $1 AND village_id = $2 AND held_on IS NOT NULL AND held_on >= $3
                 AND body IS NOT NULL AND state IN ('open', 'closed') ORDER BY held_on DESC, id DESC LIMIT 50"
        ),
        args![village, from],
    )
}

/// The 50 latest resolutions of a village and its hamlets that hold, from a day on: id, day and text.
pub fn resolutions(tx: &mut Tx<'_>, village: PlaceId, from: Day) -> Result<Vec<(ResolutionId, Day, String)>> {
    tx.all(
        sql!(
            "SELECT id, resolved_on, text FROM resolution WHERE county_id = $1 AND village_id = $2 AND resolved_on >= $3
                 AND state <> 'void' ORDER BY resolved_on DESC, id DESC LIMIT 50"
        ),
        args![village, from],
    )
}
