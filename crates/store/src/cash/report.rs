//! Queries for the rows of the report forms, for a place and its descendants.

use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::build::project::FundingSourceKind;
use civic::build::workday::Workdays;
use civic::cash::period::Period;
use civic::cash::report::{AwardReportRow, FundingBySource, TownshipVillageHamletNames};
use civic::id::{PlaceId, ProjectId};
use civic::money::Fen;
use civic::people::place::shorten_place_name;
use std::collections::HashMap;

/// Maximum number of income rows, and of donated goods, that one report reads.
const REPORT_DETAIL_ROWS_MAX: u32 = 500_000;

fn read_place_names(row: &mut RowReader<'_>) -> Result<TownshipVillageHamletNames> {
    let names: [Option<String>; 3] = [row.get()?, row.get()?, row.get()?];
    Ok(names.map(|name| shorten_place_name(&name.unwrap_or_default())))
}

impl FromRow for AwardReportRow {
    const TABLE: &'static str = "claim";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let place = read_place_names(row)?;
        let (title, scale): (String, String) = (row.get()?, row.get()?);
        Ok(Self {
            place,
            works: format!("{title} {scale}"),
            progress: row.get_enum()?,
            award: row.get()?,
            state: row.get_enum()?,
        })
    }
}

/// The claims of the period that were not refused, in the order of the places' codes.
pub fn list_awards(tx: &mut Tx<'_>, place: PlaceId, period: Period, rows_max: u32) -> Result<Vec<AwardReportRow>> {
    tx.fetch_all(
        sql!(
            "SELECT t.name, v.name, CASE WHEN l.id <> l.village_id THEN l.name END, p.title, p.scale, p.state,
             COALESCE(c.settled_fen, c.award_fen), c.state
             FROM place l JOIN project p ON p.county_id = l.county_id AND p.place_id = l.id
                 JOIN claim c ON c.county_id = p.county_id AND c.project_id = p.id
                 LEFT JOIN place t ON t.county_id = l.county_id AND t.id = l.township_id
                 LEFT JOIN place v ON v.county_id = l.county_id AND v.id = l.village_id
             WHERE l.county_id = $1 AND (l.id = $2 OR l.village_id = $2 OR l.township_id = $2 OR l.root_id = $2)
                 AND c.state <> 'refused' AND c.claimed_on >= $3 AND c.claimed_on <= $4
             ORDER BY l.code, c.id LIMIT $5"
        ),
        args![place, period.from, period.until, rows_max],
    )
}

/// A finished project with its funding sources.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FundingReportRow {
    pub project: ProjectId,
    pub place: TownshipVillageHamletNames,
    pub title: String,
    pub sources: FundingBySource,
}

impl FromRow for FundingReportRow {
    const TABLE: &'static str = "final_account";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let (project, place, title) = (row.get()?, read_place_names(row)?, row.get()?);
        Ok(Self { project, place, title, sources: FundingBySource { award: row.get()?, ..FundingBySource::default() } })
    }
}

struct ProjectIncomeRow(ProjectId, FundingSourceKind, Option<Fen>, Option<i64>);

impl FromRow for ProjectIncomeRow {
    const TABLE: &'static str = "final_account_income";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self(row.get()?, row.get_enum()?, row.get()?, row.get()?))
    }
}

/// Lists the projects whose checked final account was posted in the period, by place code. Awards count as paid to
/// date, because retention money arrives after the final account.
pub fn list_project_funding(
    tx: &mut Tx<'_>,
    place: PlaceId,
    period: Period,
    rows_max: u32,
) -> Result<Vec<FundingReportRow>> {
    let mut projects: Vec<FundingReportRow> = tx.fetch_all(
        sql!(
            "SELECT p.id, t.name, v.name, CASE WHEN l.id <> l.village_id THEN l.name END, p.title,
                 (SELECT COALESCE(CAST(SUM(CASE WHEN y.kind = 'back' THEN -y.amount_fen ELSE y.amount_fen END) AS BIGINT), 0) FROM payment y
                  WHERE y.county_id = $1 AND y.project_id = p.id AND y.state = 'confirmed')
             FROM place l JOIN project p ON p.county_id = l.county_id AND p.place_id = l.id
                 JOIN final_account f ON f.county_id = p.county_id AND f.project_id = p.id
                 LEFT JOIN place t ON t.county_id = l.county_id AND t.id = l.township_id
                 LEFT JOIN place v ON v.county_id = l.county_id AND v.id = l.village_id
             WHERE l.county_id = $1 AND (l.id = $2 OR l.village_id = $2 OR l.township_id = $2 OR l.root_id = $2)
                 AND f.state || '' = 'checked' AND f.posted_on >= $3 AND f.posted_on <= $4
             ORDER BY l.code, p.id LIMIT $5"
        ),
        args![place, period.from, period.until, rows_max],
    )?;
    let income: Vec<ProjectIncomeRow> = tx.fetch_all(
        sql!(
            "SELECT p.id, i.kind, i.amount_fen, i.quarters
             FROM place l CROSS JOIN project p
                 JOIN final_account f ON f.county_id = p.county_id AND f.project_id = p.id
                 CROSS JOIN final_account_income i
             WHERE i.county_id = $1 AND i.final_account_id = f.id AND p.county_id = $1 AND p.place_id = l.id
                 AND l.county_id = $1 AND (l.id = $2 OR l.village_id = $2 OR l.township_id = $2 OR l.root_id = $2)
                 AND f.state || '' = 'checked' AND f.posted_on >= $3 AND f.posted_on <= $4 AND i.kind <> 'fiscal_award'
             ORDER BY p.id, i.position LIMIT $5"
        ),
        args![place, period.from, period.until, REPORT_DETAIL_ROWS_MAX],
    )?;
    let things: Vec<(ProjectId, Option<Fen>, String)> = tx.fetch_all(
        sql!(
            "SELECT p.id, g.worth_fen, g.quantity
             FROM place l JOIN project p ON p.county_id = l.county_id AND p.place_id = l.id
                 JOIN final_account f ON f.county_id = p.county_id AND f.project_id = p.id
                 JOIN contribution g ON g.county_id = p.county_id AND g.project_id = p.id AND g.kind = 'thing'
             WHERE l.county_id = $1 AND (l.id = $2 OR l.village_id = $2 OR l.township_id = $2 OR l.root_id = $2)
                 AND f.state || '' = 'checked' AND f.posted_on >= $3 AND f.posted_on <= $4 AND g.state = 'confirmed' AND g.tenure = 'given'
             ORDER BY p.id, g.id LIMIT $5"
        ),
        args![place, period.from, period.until, REPORT_DETAIL_ROWS_MAX],
    )?;
    let mut sources: HashMap<ProjectId, &mut FundingBySource> =
        projects.iter_mut().map(|one| (one.project, &mut one.sources)).collect();
    for ProjectIncomeRow(project, kind, amount, quarters) in income {
        if let Some(own) = sources.get_mut(&project) {
            own.add_income(kind, amount.unwrap_or_default(), Workdays::from_quarter_days(quarters.unwrap_or(0)));
        }
    }
    for (project, worth, quantity) in things {
        if let Some(own) = sources.get_mut(&project) {
            own.add_donated_goods(worth, &quantity);
        }
    }
    Ok(projects)
}
