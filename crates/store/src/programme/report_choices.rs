//! The results, bases and brands that a counted report could tell.

use crate::entity::codec;
use crate::people::place::read_short_name;
use crate::people::practice_base::ListedPracticeBase;
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::id::{MatterId, PlaceId, SurveyId};
use civic::lifecycle::matter::Category;
use civic::lifecycle::result::Outcome;
use civic::people::practice_base::PracticeBase;
use civic::programme::annual_report::{AnnualReport, first_day_of_year};
use civic::programme::narrative::ReportItem;
use civic::time::Day;
use civic::token::StrEnum;

const RESULTS_OFFERED_MAX: u32 = 2000;
const OTHERS_OFFERED_MAX: u32 = 500;

#[derive(Clone, Debug)]
pub struct ResultChoice {
    pub matter: MatterId,
    pub name: String,
    /// The township, or the county for a matter above the townships.
    pub area: PlaceId,
    pub village: Option<PlaceId>,
    pub place_name: String,
    pub category: Option<Category>,
    pub outcome: Outcome,
    pub ended_on: Day,
    pub has_name_or_case: bool,
}

impl FromRow for ResultChoice {
    const TABLE: &'static str = "matter";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            matter: row.get()?,
            name: row.get()?,
            area: row.get()?,
            village: row.get()?,
            place_name: read_short_name(row)?,
            category: row.get::<Option<String>>()?.and_then(|all| Category::parse(all.split(',').next()?)),
            outcome: row.get_enum()?,
            ended_on: row.get()?,
            has_name_or_case: row.get()?,
        })
    }
}

#[derive(Clone, Debug)]
pub struct BrandChoice {
    pub survey: SurveyId,
    pub place: PlaceId,
    pub place_name: String,
    pub is_village: bool,
    pub name: String,
    pub description: String,
    /// Why the judges chose it.
    pub reason: Option<String>,
    pub evidence: Vec<MatterId>,
}

impl BrandChoice {
    pub const fn told(&self) -> ReportItem {
        ReportItem::Brand(self.survey, self.place)
    }
}

impl FromRow for BrandChoice {
    const TABLE: &'static str = "survey_subject";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            survey: row.get()?,
            place: row.get()?,
            place_name: read_short_name(row)?,
            is_village: row.get()?,
            name: row.get()?,
            description: row.get()?,
            reason: row.get()?,
            evidence: codec::matter_ids::read(row)?,
        })
    }
}

#[derive(Clone, Debug, Default)]
pub struct ReportChoices {
    /// The last ended first.
    pub results: Vec<ResultChoice>,
    pub bases: Vec<ListedPracticeBase>,
    /// Townships' and then villages', in code order (limit AF7).
    pub brands: Vec<BrandChoice>,
}

impl ReportChoices {
    pub fn load(tx: &mut Tx<'_>, report: &AnnualReport) -> Result<Self> {
        let results = tx.fetch_all(
            sql!("SELECT m.id, COALESCE(m.result_name, m.title), COALESCE(m.township_id, m.place_id), m.village_id, p.name, m.categories, m.outcome, m.ended_on,
                     m.result_name IS NOT NULL OR EXISTS (SELECT 1 FROM matter_case c WHERE c.county_id = $1 AND c.matter_id = m.id)
                 FROM annual_report_row r CROSS JOIN matter m CROSS JOIN place p
                 WHERE r.county_id = $1 AND r.report_id = $2 AND r.figure IN ('results', 'failures') AND m.county_id = $1 AND m.id = r.record_id
                     AND m.outcome || '' <> '' AND p.county_id = $1 AND p.id = COALESCE(m.village_id, m.place_id)
                 ORDER BY m.ended_on DESC, m.id DESC LIMIT $3"),
            args![report.id, RESULTS_OFFERED_MAX],
        )?;

        let bases = tx.fetch_all(
            sql!(PracticeBase, "SELECT {b}, p.name FROM annual_report_row r CROSS JOIN practice_base b CROSS JOIN place p
                 WHERE r.county_id = $1 AND r.report_id = $2 AND r.figure = 'bases' AND b.county_id = $1 AND b.id = r.record_id
                     AND p.county_id = $1 AND p.id = b.place_id ORDER BY p.code, b.id LIMIT $3"),
            args![report.id, OTHERS_OFFERED_MAX],
        )?;

        // The county hosts a selection, so a township finds its brand by the place that won it.
        let brands = tx.fetch_all(
            sql!("SELECT s.id, p.id, p.name, p.village_id IS NOT NULL, b.name, b.description, b.reply, b.evidence
                 FROM survey_subject b CROSS JOIN survey s CROSS JOIN place p
                 WHERE b.county_id = $1 AND b.state = 'brand' AND s.county_id = $1 AND s.id = b.survey_id AND s.closed_on BETWEEN $3 AND $4
                     AND p.county_id = $1 AND p.id = b.place_id AND $2 IN (p.id, p.township_id, p.root_id, s.organisation_id)
                 ORDER BY 4, p.code, s.id LIMIT $5"),
            args![report.subject_id(), first_day_of_year(report.until), report.until, OTHERS_OFFERED_MAX],
        )?;

        Ok(Self { results, bases, brands })
    }

    pub fn offers(&self, told: ReportItem) -> bool {
        match told {
            ReportItem::Result(matter) => self.results.iter().any(|result| result.matter == matter),
            ReportItem::Base(id) => self.bases.iter().any(|listed| listed.base.id == id),
            ReportItem::Brand(..) => self.brands.iter().any(|brand| brand.told() == told),
        }
    }
}
