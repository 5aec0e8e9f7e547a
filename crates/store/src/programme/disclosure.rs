//! Storage of villages' periodic disclosures, and the queries for a period's report.

use crate::decide::promise;
use crate::entity::{Entity, entity_table};
use crate::lifecycle::matter::PlaceListScope;
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::decide::promise::Promise;
use civic::id::{AnnouncementId, DisclosureId, MatterId, PlaceId};
use civic::money::{Fen, sum_amounts};
use civic::people::place::shorten_place_name;
use civic::programme::disclosure::{Disclosure, DisclosureKind, ReportingPeriod};
use civic::time::Day;
use civic::title::Title;
use uuid::Uuid;

/// Maximum number of lines per report section. More would not fit on the notice board.
const SECTION_LINES_MAX: u32 = 40;

entity_table! {
    Disclosure in "disclosure", |row, one| {
        id: fixed,
        village: fixed "village_id",
        kind: fixed as token,
        period: {
            from: fixed "from_on" = one.period.from,
            until: fixed "until_on" = one.period.until,
            due: fixed "due_on" = one.period.due,
        } => ReportingPeriod { from, until, due },
        rule: fixed as rule,
        state: mutable as token,
        announcement: mutable "announcement_id",
        disclosed: mutable "disclosed_on",
        hangs_until: mutable,
        posting_rule: mutable as rule_or_none,
        opened_at: fixed,
        version: fixed,
    }
}

impl Entity for Disclosure {
    type Id = DisclosureId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

/// Finds the disclosure that an announcement posted, if any.
pub fn find_by_announcement(tx: &mut Tx<'_>, id: AnnouncementId) -> Result<Option<Disclosure>> {
    tx.fetch_optional(
        sql!(Disclosure, "SELECT {} FROM disclosure WHERE county_id = $1 AND announcement_id = $2 LIMIT 1"),
        args![id],
    )
}

struct ExistingPeriodRow(DisclosureKind, Day);
impl FromRow for ExistingPeriodRow {
    const TABLE: &'static str = "disclosure";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self(row.get_enum()?, row.get()?))
    }
}

/// Lists the kind and period end of a village's existing disclosures, from `since` on.
pub fn list_existing_periods(tx: &mut Tx<'_>, village: PlaceId, since: Day) -> Result<Vec<(DisclosureKind, Day)>> {
    let rows: Vec<ExistingPeriodRow> = tx.fetch_all(
        sql!(
            "SELECT kind, until_on FROM disclosure WHERE county_id = $1 AND village_id = $2 AND until_on >= $3
             ORDER BY until_on, kind LIMIT 200"
        ),
        args![village, since],
    )?;
    Ok(rows.into_iter().map(|row| (row.0, row.1)).collect())
}

/// Lists the days from `since` on with confirmed income for a village's matters. A month with cash book transactions is
/// listed as its first day.
pub fn list_financial_activity_days(tx: &mut Tx<'_>, village: PlaceId, since: Day) -> Result<Vec<Day>> {
    let days: Vec<(Day,)> = tx.fetch_all(
        sql!(
            "SELECT c.given_on AS day FROM matter m JOIN contribution c ON c.county_id = m.county_id AND c.matter_id = m.id
             WHERE m.county_id = $1 AND m.village_id = $2 AND m.number IS NOT NULL AND c.state = 'confirmed' AND c.kind = 'cash'
                 AND c.given_on >= $3
             UNION
             SELECT y.paid_on FROM matter m JOIN payment y ON y.county_id = m.county_id AND y.matter_id = m.id
             WHERE m.county_id = $1 AND m.village_id = $2 AND m.number IS NOT NULL AND y.state = 'confirmed' AND y.paid_on >= $3
             UNION
             SELECT k.month || '-01' FROM cashbook b JOIN cash_cell k ON k.county_id = b.county_id AND k.cashbook_id = b.id
             WHERE b.county_id = $1 AND b.village_id IN (SELECT o.id FROM place o WHERE o.county_id = $1 AND o.village_id = $2)
                 AND k.month || '-01' >= $3
             ORDER BY day LIMIT 800"
        ),
        args![village, since],
    )?;
    Ok(days.into_iter().map(|(day,)| day).collect())
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedDisclosure {
    pub disclosure: Disclosure,
    pub village_name: String,
    pub official_place_name: String,
}

impl FromRow for ListedDisclosure {
    const TABLE: &'static str = "disclosure";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let official: String;
        Ok(Self {
            disclosure: Disclosure::from_row(row)?,
            village_name: {
                official = row.get()?;
                shorten_place_name(&official)
            },
            official_place_name: official,
        })
    }
}

/// Lists the disclosures of a village, township or county, latest period first, after the cursor `after`.
///
/// Omits unposted disclosures whose deadline passed before any committee member had an account. Older releases created
/// such rows.
pub fn list(
    tx: &mut Tx<'_>,
    within: PlaceListScope,
    after: Option<(Day, DisclosureId)>,
    rows_max: u32,
) -> Result<Vec<ListedDisclosure>> {
    let (day, id) = after.map_or(("9999".to_owned(), Uuid::max()), |(day, id)| (day.to_string(), id.uuid()));
    match within {
        // A hamlet has no disclosures of its own and shows its village's.
        PlaceListScope::Village(village) | PlaceListScope::Near(_, village) => tx.fetch_all(
            sql!(
                Disclosure,
                "SELECT {d}, p.name FROM disclosure d JOIN place p ON p.county_id = d.county_id AND p.id = d.village_id
                 WHERE d.county_id = $1 AND d.village_id IN (SELECT o.id FROM place o WHERE o.county_id = $1 AND o.village_id = $5)
                     AND (d.until_on, d.id) < ($2, $3)
                     AND (d.state <> 'owed' OR EXISTS (SELECT 1 FROM standing s JOIN account a ON a.county_id = $1 AND a.id = s.account_id
                         WHERE s.county_id = $1 AND s.place_id = d.village_id AND s.post = 'committee' AND s.from_day <= d.due_on AND a.created_on <= d.due_on))
                 ORDER BY d.until_on DESC, d.id DESC LIMIT $4"
            ),
            args![day, id, rows_max, village],
        ),
        PlaceListScope::Township(township) => tx.fetch_all(
            sql!(
                Disclosure,
                "SELECT {d}, p.name FROM place p JOIN disclosure d ON d.county_id = p.county_id AND d.village_id = p.id
                 WHERE p.county_id = $1 AND p.parent_id = $5 AND (d.until_on, d.id) < ($2, $3)
                     AND (d.state <> 'owed' OR EXISTS (SELECT 1 FROM standing s JOIN account a ON a.county_id = $1 AND a.id = s.account_id
                         WHERE s.county_id = $1 AND s.place_id = d.village_id AND s.post = 'committee' AND s.from_day <= d.due_on AND a.created_on <= d.due_on))
                 ORDER BY d.until_on DESC, d.id DESC LIMIT $4"
            ),
            args![day, id, rows_max, township],
        ),
        PlaceListScope::County => tx.fetch_all(
            sql!(
                Disclosure,
                "SELECT {d}, p.name FROM disclosure d JOIN place p ON p.county_id = d.county_id AND p.id = d.village_id
                 WHERE d.county_id = $1 AND (d.until_on, d.id) < ($2, $3)
                     AND (d.state <> 'owed' OR EXISTS (SELECT 1 FROM standing s JOIN account a ON a.county_id = $1 AND a.id = s.account_id
                         WHERE s.county_id = $1 AND s.place_id = d.village_id AND s.post = 'committee' AND s.from_day <= d.due_on AND a.created_on <= d.due_on))
                 ORDER BY d.until_on DESC, d.id DESC LIMIT $4"
            ),
            args![day, id, rows_max],
        ),
    }
}

/// A resolution, with its matter's number and title.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResolutionSummary {
    /// The public number of its matter.
    pub number: String,
    pub title: Title,
    pub on: Day,
}
impl FromRow for ResolutionSummary {
    const TABLE: &'static str = "resolution";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { number: row.get()?, title: read_title(row)?, on: row.get()? })
    }
}

/// The contributions to one matter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ContributionSummary {
    /// The public number of the matter.
    pub number: String,
    pub title: Title,
    /// Money contributed.
    pub cash: Fen,
    /// Labour contributed, in quarter days.
    pub quarters: i64,
    /// Number of goods contributed.
    pub things: i64,
}
impl FromRow for ContributionSummary {
    const TABLE: &'static str = "contribution";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            number: row.get()?,
            title: read_title(row)?,
            cash: Fen::new(row.get()?),
            quarters: row.get()?,
            things: row.get()?,
        })
    }
}

/// An amount of money for one matter: a paid award, or the spending in a project's final financial statement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MatterAmount {
    /// The public number of the matter.
    pub number: String,
    pub title: Title,
    pub amount: Fen,
}
impl FromRow for MatterAmount {
    const TABLE: &'static str = "payment";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { number: row.get()?, title: read_title(row)?, amount: Fen::new(row.get()?) })
    }
}

fn read_title(row: &mut RowReader<'_>) -> Result<Title> {
    Ok(Title { bare: row.get()?, ground: row.get_enum()? })
}

/// A matter that had a promise running in the period.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HandledMatter {
    pub id: MatterId,
    pub number: String,
    pub title: String,
    /// Since the matter began. `None` if no cost is known.
    pub spent: Option<Fen>,
}

impl FromRow for HandledMatter {
    const TABLE: &'static str = "matter";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let (id, number, title) = (row.get()?, row.get()?, row.get()?);
        let costs: [Option<Fen>; 3] = [row.get()?, row.get()?, row.get()?];

        let spent = costs.iter().any(Option::is_some).then(|| sum_amounts(costs.into_iter().flatten()));
        Ok(Self { id, number, title, spent })
    }
}

/// The three sums are those of `civic::build::job::sum_spent`: checked accounts, paid bills of other projects, and jobs.
/// A merged matter keeps its own line and cost.
fn list_handled_matters(tx: &mut Tx<'_>, village: PlaceId, period: ReportingPeriod) -> Result<Vec<HandledMatter>> {
    tx.fetch_all(
        sql!(
            "SELECT m.id, m.number, COALESCE(m.title, ''),
                 (SELECT CAST(SUM(l.amount_fen) AS BIGINT) FROM final_account f
                      JOIN final_account_line l ON l.county_id = f.county_id AND l.final_account_id = f.id
                  WHERE f.county_id = $1 AND f.matter_id = m.id AND f.state || '' = 'checked'),
                 (SELECT CAST(SUM(b.paid_fen) AS BIGINT) FROM project j JOIN bill b ON b.county_id = j.county_id AND b.project_id = j.id
                  WHERE j.county_id = $1 AND j.matter_id = m.id
                      AND NOT EXISTS (SELECT 1 FROM final_account f WHERE f.county_id = $1 AND f.project_id = j.id AND f.state = 'checked')),
                 (SELECT CAST(SUM(COALESCE(
                      (SELECT CAST(SUM(b.paid_fen) AS BIGINT) FROM bill b WHERE b.county_id = $1 AND b.subject_id = d.id), d.cost_fen)) AS BIGINT)
                  FROM doorstep d WHERE d.county_id = $1 AND d.matter_id = m.id)
             FROM matter m WHERE m.county_id = $1 AND m.number IS NOT NULL AND m.id IN (
                 SELECT p.matter_id FROM promise p WHERE p.county_id = $1 AND p.village_id = $2 AND p.made_on <= $4
                     AND (p.ended_on IS NULL OR p.ended_on >= $3) AND p.state <> 'void')
             ORDER BY m.number || '' LIMIT 1000"
        ),
        args![village, period.from, period.until],
    )
}

/// The data for a village's disclosure of one period.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DisclosurePeriodData {
    /// Number of matters that became public in the period.
    pub raised: i64,
    /// Resolutions, in date order.
    pub decided: Vec<ResolutionSummary>,
    /// The promises due in the period, in their current state.
    pub promises: Vec<Promise>,
    pub matters: Vec<HandledMatter>,
    /// Contributions, by matter.
    pub given: Vec<ContributionSummary>,
    /// Awards paid, net of repayments.
    pub awards: Vec<MatterAmount>,
    /// Posted final accounts, with their spending.
    pub accounts: Vec<MatterAmount>,
}

/// Loads the data for a disclosure. Only entries confirmed by a second person count.
pub fn load_period_report(tx: &mut Tx<'_>, village: PlaceId, period: ReportingPeriod) -> Result<DisclosurePeriodData> {
    let village = crate::people::place::get_answering(tx, village)?;
    let within = args![village, period.from, period.until, SECTION_LINES_MAX];
    Ok(DisclosurePeriodData {
        raised: tx.fetch_number(
            sql!(
                "SELECT COUNT(*) FROM matter WHERE county_id = $1 AND village_id = $2 AND number IS NOT NULL AND merged_into IS NULL
                     AND created_on >= $3 AND created_on <= $4"
            ),
            args![village, period.from, period.until],
        )?,
        decided: tx.fetch_all(
            sql!(
                "SELECT m.number, COALESCE(m.title, ''), COALESCE((SELECT MIN(j.ground) FROM project j WHERE j.county_id = $1 AND j.matter_id = m.id
                     AND j.resolution_id = r.id AND j.published_on IS NOT NULL), 'holds'), r.resolved_on FROM resolution r
                     JOIN matter m ON m.county_id = r.county_id AND m.id = r.matter_id
                 WHERE r.county_id = $1 AND r.village_id = $2 AND r.resolved_on >= $3 AND r.resolved_on <= $4 AND r.ground = 'holds'
                     AND m.number IS NOT NULL
                 ORDER BY r.resolved_on, r.id LIMIT $5"
            ),
            within,
        )?,
        promises: promise::list::list_by_period(tx, village, period)?,
        matters: list_handled_matters(tx, village, period)?,
        given: tx.fetch_all(
            sql!(
                "SELECT m.number, COALESCE(m.title, ''), m.ground, COALESCE(CAST(SUM(c.amount_fen) AS BIGINT), 0),
                     COALESCE(CAST(SUM(c.quarters) AS BIGINT), 0), COUNT(c.item)
                 FROM matter m JOIN contribution c ON c.county_id = m.county_id AND c.matter_id = m.id
                 WHERE m.county_id = $1 AND m.village_id = $2 AND m.number IS NOT NULL AND c.state = 'confirmed' AND c.given_on >= $3
                     AND c.given_on <= $4
                 GROUP BY m.number, m.title, m.ground ORDER BY m.number LIMIT $5"
            ),
            within,
        )?,
        awards: tx.fetch_all(
            sql!(
                "SELECT m.number || '', COALESCE(m.title, ''), m.ground,
                     CAST(SUM(CASE WHEN y.kind = 'back' THEN -y.amount_fen ELSE y.amount_fen END) AS BIGINT)
                 FROM matter m JOIN payment y ON y.county_id = m.county_id AND y.matter_id = m.id
                 WHERE m.county_id = $1 AND m.village_id = $2 AND m.number IS NOT NULL AND y.state || '' = 'confirmed' AND y.paid_on >= $3
                     AND y.paid_on <= $4
                 GROUP BY 1, 2, 3 ORDER BY 1 LIMIT $5"
            ),
            within,
        )?,
        accounts: tx.fetch_all(
            sql!(
                "SELECT m.number || '', COALESCE(m.title, ''), m.ground, COALESCE(CAST(SUM(l.amount_fen) AS BIGINT), 0)
                 FROM matter m JOIN final_account f ON f.county_id = m.county_id AND f.matter_id = m.id
                     JOIN final_account_line l ON l.county_id = f.county_id AND l.final_account_id = f.id
                 WHERE m.county_id = $1 AND m.village_id = $2 AND m.number IS NOT NULL AND f.state || '' = 'checked' AND f.posted_on >= $3
                     AND f.posted_on <= $4
                 GROUP BY 1, 2, 3 ORDER BY 1 LIMIT $5"
            ),
            within,
        )?,
    })
}
