//! Stores the year's report, and counts its figures in the database, so that the server need not load the records.

use super::measures::{FUNDING_MEASURES, MONTHLY_OF_FUNDING, MonthlyFigure, find_statements};
use crate::entity::{Entity, entity_table};
use crate::people::place::read_short_name;
use crate::record::packed_facts::FactsRow;
use crate::{FromRow, Result, RowReader, RowWithExtraColumn, Tx, UnitOfWork, args, sql};
use civic::id::{AnnualReportId, OrganisationId, PlaceId};
use civic::lifecycle::status::MatterStatus;
use civic::overview::{FigureReader, Period};
use civic::people::deed::DeedKind;
use civic::programme::annual_report::{
    AnnualReport, CountedFigure, Measure, decode_figures, encode_figures, first_day_of_year,
};
use civic::programme::narrative::{Narrative, ReportItem};
use civic::programme::work_plan::Task;
use civic::record::{AuditVerb, EntityKind};
use civic::time::Day;
use civic::token::StrEnum;
use std::collections::BTreeSet;
use uuid::Uuid;

entity_table! {
    AnnualReport in "annual_report", |row, one| {
        id: fixed,
        place: fixed "place_id",
        organisation: fixed "organisation_id",
        until: mutable "until_on",
        edition: fixed,
        state: mutable as token,
        opening: mutable,
        problems: mutable,
        next_steps: mutable,
        paragraphs: {
            organisation_text: mutable -> Option<String> = one.find_paragraph(0).map(str::to_owned),
            decide_text: mutable -> Option<String> = one.find_paragraph(1).map(str::to_owned),
            build_text: mutable -> Option<String> = one.find_paragraph(2).map(str::to_owned),
            manage_text: mutable -> Option<String> = one.find_paragraph(3).map(str::to_owned),
            evaluate_text: mutable -> Option<String> = one.find_paragraph(4).map(str::to_owned),
            share_text: mutable -> Option<String> = one.find_paragraph(5).map(str::to_owned),
        } => Some([organisation_text, decide_text, build_text, manage_text, evaluate_text, share_text])
            .filter(|all| all.iter().any(Option::is_some))
            .map(|all| all.map(Option::unwrap_or_default)),
        told: {
            told: mutable -> Option<String> = one.told.as_deref().map(ReportItem::join),
        } => match told {
            Some(text) => Some(ReportItem::parse_list(&text).ok_or_else(|| row.corrupt_error())?),
            None => None,
        },
        narrative: {} => Narrative::default(),
        reason: mutable,
        figures: {
            figures: mutable -> String = encode_figures(&one.figures),
        } => decode_figures(&figures).ok_or_else(|| row.corrupt_error())?,
        counted_on: mutable,
        version: fixed,
    }
}

impl Entity for AnnualReport {
    type Id = AnnualReportId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn load_children(self, tx: &mut Tx<'_>) -> Result<Self> {
        if self.told.is_none() {
            return Ok(self);
        }
        Ok(Self { narrative: super::narrative::load(tx, self.id)?, ..self })
    }
}

/// Counts every figure anew, and keeps the ids of its records. `save_counted` must follow.
pub fn count_anew(uow: &mut UnitOfWork<'_, '_>, report: AnnualReport) -> Result<AnnualReport> {
    if uow.tx.find(report.id)?.is_none() {
        uow.insert(&report, AuditVerb::Create)?;
    }

    // A promise for the period's last day is late only once that day is over, so its query reads this.
    uow.tx.execute_one(
        sql!("UPDATE annual_report SET counted_on = $3 WHERE county_id = $1 AND id = $2"),
        args![report.id, uow.today],
    )?;

    let figures = uow.tx.scan_without_caching(|tx| count_figures(tx, &report))?;
    let paragraphs = Some(report.paragraphs.clone().unwrap_or_default());
    Ok(AnnualReport { figures, paragraphs, counted_on: uow.today, ..report })
}

/// Saves a counted report with its narrative.
pub fn save_counted(uow: &mut UnitOfWork<'_, '_>, report: &AnnualReport, verb: AuditVerb) -> Result<AnnualReport> {
    super::narrative::replace(uow.tx, report.id, &report.narrative)?;
    uow.update(report, verb)
}

/// One record behind a figure, as it reads today.
#[derive(Clone, Debug)]
pub struct FigureRecord {
    pub id: Uuid,
    pub day: Option<Day>,
    pub title: Option<String>,
    pub page: Uuid,
    /// Empty unless the page goes by a number.
    pub number: String,
    /// What the measure `tells` of it.
    pub detail: String,
    pub place_name: String,
    pub still_counts: bool,
    pub amount: i64,
}

impl FigureRecord {
    /// The status of the matter that it stands for in this measure's list.
    pub fn find_status(&self, measure: Measure) -> Option<MatterStatus> {
        MatterStatus::parse(&self.detail).filter(|_| measure.lists_matters())
    }
}

impl FromRow for FigureRecord {
    const TABLE: &'static str = "annual_report_row";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            day: row.get()?,
            title: row.get()?,
            page: row.get()?,
            number: row.get()?,
            detail: row.get()?,
            place_name: read_short_name(row)?,
            still_counts: row.get()?,
            amount: row.get()?,
        })
    }
}

pub fn list_records(
    tx: &mut Tx<'_>,
    of: &AnnualReport,
    figure: Measure,
    after: Uuid,
    rows_max: u32,
) -> Result<Vec<FigureRecord>> {
    let Some(statements) = find_statements(figure) else { return Ok(Vec::new()) };
    tx.fetch_all(
        statements.list,
        args![of.subject_id(), figure.first_day(of.until), of.until, of.id, figure.as_str(), after, rows_max],
    )
}

/// Lists the tasks of a report's ledger by deadline, each with the figure in which the report counted it.
pub fn list_ledger(
    tx: &mut Tx<'_>,
    id: AnnualReportId,
    rows_max: u32,
) -> Result<Vec<RowWithExtraColumn<Task, String>>> {
    tx.fetch_all(
        sql!(
            Task,
            "SELECT {t}, r.figure FROM annual_report_row r JOIN task t ON t.county_id = $1 AND t.id = r.record_id
             WHERE r.county_id = $1 AND r.report_id = $2 AND r.figure IN ('tasks_done', 'dropped_tasks', 'open_tasks') ORDER BY t.due_on, t.id LIMIT $3"
        ),
        args![id, rows_max],
    )
}

/// Lists the reports of a place and of the organisations seated there, newest first, each with its organisation's name.
pub fn list_by_place(tx: &mut Tx<'_>, place: PlaceId) -> Result<Vec<RowWithExtraColumn<AnnualReport, Option<String>>>> {
    tx.fetch_all(
        sql!(
            AnnualReport,
            "SELECT {r}, o.name FROM annual_report r LEFT JOIN organisation o ON o.county_id = r.county_id AND o.id = r.organisation_id
             WHERE r.county_id = $1 AND r.place_id = $2 ORDER BY r.id DESC LIMIT 500"
        ),
        args![place],
    )
}

/// Lists the editions of one subject and year, the first one first.
pub fn list_editions(
    tx: &mut Tx<'_>,
    (place, organisation): (PlaceId, Option<OrganisationId>),
    year: i16,
) -> Result<Vec<AnnualReport>> {
    let mut all: Vec<_> = list_by_place(tx, place)?
        .into_iter()
        .map(|row| row.0)
        .filter(|one| one.organisation == organisation && one.until.year() == year)
        .collect();
    all.sort_by_key(|one| one.edition);
    Ok(all)
}

pub fn count_figure(tx: &mut Tx<'_>, figure: Measure, subject: Uuid, from: Day, until: Day) -> Result<i64> {
    find_statements(figure)
        .map_or(Ok(0), |statements| tx.fetch_number(statements.count, args![subject, from, until, Uuid::nil()]))
}

/// Counts all of `FUNDING_MEASURES` in one statement.
pub fn count_funding(tx: &mut Tx<'_>, subject: Uuid, from: Day, until: Day) -> Result<[CountedFigure; 6]> {
    let rows: Vec<MonthlyFigure> =
        tx.fetch_whole(MONTHLY_OF_FUNDING.as_str(), args![subject, from, until, Uuid::nil()])?;

    Ok(FUNDING_MEASURES.map(|measure| {
        let months = rows.iter().filter(|row| row.measure == measure);
        CountedFigure::new(measure, months.map(|row| row.value).fold(0, i64::saturating_add))
    }))
}

/// The state that the audit log gives an organisation or a base on `day`.
fn find_state_on(tx: &mut Tx<'_>, noun: EntityKind, id: Uuid, day: Day) -> Result<Option<String>> {
    let entries: Vec<RowWithExtraColumn<FactsRow, i64>> = tx.fetch_whole(
        sql!("SELECT facts, NULL, turn FROM entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3
             UNION ALL SELECT facts, packed_facts, turn FROM attic_entry WHERE county_id = $1 AND noun = $2 AND noun_id = $3
             ORDER BY turn DESC LIMIT 10000"),
        args![noun.as_str(), id],
    )?;

    Ok(entries.iter().find_map(|RowWithExtraColumn(FactsRow(facts), _)| {
        let facts: serde_json::Value = serde_json::from_str(facts).ok()?;
        let word = |name: &str| facts.get(name)?.as_str();
        Day::parse(word("since")?).filter(|since| *since <= day).and(word("state")).map(str::to_owned)
    }))
}

/// Of the records whose state began after the period, drops those that were not at work at its end.
fn drop_later_records(tx: &mut Tx<'_>, of: &AnnualReport, figure: Measure, noun: EntityKind) -> Result<()> {
    for record in list_records(tx, of, figure, Uuid::nil(), u32::MAX)?.iter().filter(|one| one.day > Some(of.until)) {
        if !matches!(find_state_on(tx, noun, record.id, of.until)?.as_deref(), Some("established" | "running")) {
            tx.execute(
                sql!("DELETE FROM annual_report_row WHERE county_id = $1 AND report_id = $2 AND figure = $3 AND record_id = $4"),
                args![of.id, figure.as_str(), record.id],
            )?;
        }
    }
    Ok(())
}

fn count_kinds(tx: &mut Tx<'_>, of: &AnnualReport, figure: Measure) -> Result<Vec<(String, i64)>> {
    match figure {
        Measure::Matters => {
            let counts = crate::intake::heard::scan_subjects(tx, of.id.uuid(), figure.first_day(of.until), of.until)?;
            Ok(counts.into_iter().filter_map(|(subject, count)| Some((subject?.key().to_owned(), count.raised))).collect())
        }
        Measure::Talks => tx.fetch_whole(
            sql!("SELECT g.form, COUNT(*) FROM annual_report_row r CROSS JOIN meeting g
                 WHERE r.county_id = $1 AND r.report_id = $2 AND r.figure = 'talks' AND g.county_id = $1 AND g.id = r.record_id GROUP BY 1 LIMIT 100"),
            args![of.id]),
        Measure::Activities => tx.fetch_whole(
            sql!("SELECT a.kind, COUNT(*) FROM annual_report_row r CROSS JOIN activity a
                 WHERE r.county_id = $1 AND r.report_id = $2 AND r.figure = 'activities' AND a.county_id = $1 AND a.id = r.record_id GROUP BY 1 LIMIT 100"),
            args![of.id]),
        _ => Ok(Vec::new()),
    }
}

/// These needs are private, so a small number is not even stored.
fn count_unsorted_needs(tx: &mut Tx<'_>, of: &AnnualReport) -> Result<i64> {
    let n = tx.fetch_number(
        sql!("SELECT COUNT(*) FROM need n CROSS JOIN place p
             WHERE n.county_id = $1 AND n.raised_on < $3 AND n.desk = 'village' AND (n.state = 'raised' OR n.sorted_on > $4)
                 AND n.id IN (SELECT id FROM need WHERE county_id = $1 AND state IN ('raised', 'sorted', 'merged')
                     UNION ALL SELECT id FROM need WHERE county_id = $1 AND answered_on > $4)
                 AND p.county_id = $1 AND p.id = n.place_id AND $2 IN (p.village_id, p.township_id, p.root_id)"),
        args![of.subject_id(), Measure::UnsortedNeeds.first_day(of.until), of.until],
    )?;
    Ok(civic::small_counts::publishable_group_size(n).unwrap_or(1))
}

/// A report is public, so a small number of private needs is not even stored.
fn count_unlisted(tx: &mut Tx<'_>, of: &AnnualReport, figure: Measure, period: Period) -> Result<i64> {
    let Some(part) = figure.unlisted_part() else { return Ok(0) };
    Ok(FigureReader::Public.count_shown(count_figure(tx, part, of.subject_id(), period.from, period.until)?))
}

/// Keeps the measure's records, and counts them.
fn freeze_figure(tx: &mut Tx<'_>, of: &AnnualReport, figure: Measure, freeze: &'static str) -> Result<CountedFigure> {
    let from = figure.first_day(of.until);
    tx.execute(freeze, args![of.subject_id(), from, of.until, of.id, figure.as_str()])?;
    match figure {
        Measure::Organisations => drop_later_records(tx, of, figure, EntityKind::Organisation)?,
        Measure::Bases => drop_later_records(tx, of, figure, EntityKind::PracticeBase)?,
        _ => {}
    }

    let listed = tx.fetch_number(
        sql!("SELECT COALESCE(CAST(SUM(amount) AS BIGINT), 0) FROM annual_report_row WHERE county_id = $1 AND report_id = $2 AND figure = $3"),
        args![of.id, figure.as_str()],
    )?;
    let period = Period { from, until: of.until };
    let n = listed + count_unlisted(tx, of, figure, period)?;

    let earlier = period.year_before();
    // An organisation's parts in matters are noted for this period only.
    let rests_on_parts = of.organisation.is_some() && matches!(figure, Measure::Results | Measure::Spent);
    let before = if figure.is_comparable() && !rests_on_parts {
        count_figure(tx, figure, of.subject_id(), earlier.from, earlier.until)?
            + count_unlisted(tx, of, figure, earlier)?
    } else {
        0
    };

    Ok(CountedFigure { figure, n, before, kinds: count_kinds(tx, of, figure)?.into_iter().collect() })
}

/// Notes the ended matters in which the organisation had a part, for its results, failures and spending to count.
fn keep_parts_in_matters(tx: &mut Tx<'_>, report: &AnnualReport, organisation: OrganisationId) -> Result<()> {
    let deeds = crate::people::deed::list(tx, organisation.uuid(), first_day_of_year(report.until), report.until)?;
    let ended = deeds.iter().filter(|deed| matches!(deed.kind, DeedKind::Result | DeedKind::Failure));

    for matter in ended.map(|deed| deed.id).collect::<BTreeSet<_>>() {
        tx.execute_one(
            sql!("INSERT INTO annual_report_row (county_id, report_id, figure, record_id, amount) VALUES ($1, $2, 'part', $3, 1)"),
            args![report.id, matter],
        )?;
    }
    Ok(())
}

fn count_figures(tx: &mut Tx<'_>, one: &AnnualReport) -> Result<Vec<CountedFigure>> {
    tx.execute(sql!("DELETE FROM annual_report_row WHERE county_id = $1 AND report_id = $2"), args![one.id])?;
    if let Some(organisation) = one.organisation {
        keep_parts_in_matters(tx, one, organisation)?;
    }
    let households =
        super::stage_households::sum_highest_counts(tx, one.subject_id(), first_day_of_year(one.until), one.until)?;

    let mut figures = Vec::new();
    for figure in Measure::list_reported() {
        figures.push(match find_statements(figure) {
            Some(statements) => freeze_figure(tx, one, figure, statements.freeze)?,
            None if figure == Measure::UnsortedNeeds => CountedFigure::new(figure, count_unsorted_needs(tx, one)?),
            None => CountedFigure::new(
                figure,
                households.iter().find(|(own, _)| own == figure.as_str()).map_or(0, |(_, n)| *n),
            ),
        });
    }

    // The figure of needs marks the layout, and a result says how much of it is confirmed even if that is nothing.
    let has_results = figures.iter().any(|counted| counted.figure == Measure::Results && counted.n > 0);
    let is_kept = |measure| measure == Measure::Needs || (measure == Measure::ConfirmedResults && has_results);
    figures.retain(|counted| counted.n != 0 || counted.before != 0 || is_kept(counted.figure));
    Ok(figures)
}
