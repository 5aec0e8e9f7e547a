//! Reads the figures of published reports, as a table or as the API's JSON, and adds them up for a city.

use civic::money::Fen;
use civic::people::place::PlaceCode;
use civic::programme::measure::{CountedFigure, Measure, Unit};
use civic::time::Day;
use civic::token::StrEnum;
use serde::Deserialize;
use std::collections::BTreeMap;
use table::{Book, Column, Limits, Table};

pub const FORMAT: &str = "wugong.report.1";
/// The measure of a table's row that holds a case. The last row has `FORMAT` there, so that a cut file is noticed.
pub const CASE_ROW: &str = "case";
/// The measure of a row that names a brand. Earlier releases skip it.
pub const BRAND_ROW: &str = "brand";

const COLUMNS: &[Column] = &[
    Column::needed(&["地方", "place"]),
    Column::needed(&["区划代码", "code"]),
    Column::optional(&["组织", "organisation"]),
    Column::needed(&["截止日期", "until"]),
    Column::needed(&["指标代码", "measure"]),
    Column::needed(&["数值", "value"]),
    Column::needed(&["上年同期", "before"]),
    Column::needed(&["说明", "text"]),
];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReportFile {
    pub place: String,
    pub code: PlaceCode,
    pub organisation: Option<String>,
    pub until: Day,
    pub figures: Vec<CountedFigure>,
    pub cases: Vec<String>,
    /// Each with its place. A report from before schema 0486 names none.
    pub brands: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReportFault {
    Foreign,
    /// Names the measure or the part that is missing or unreadable.
    Damaged(String),
    OtherPeriod,
    Overlaps(String),
    PlaceAndOrganisation,
}

fn damaged(at: &str) -> ReportFault {
    ReportFault::Damaged(at.to_owned())
}

#[derive(Deserialize)]
struct JsonFigure {
    measure: String,
    value: i64,
    before: i64,
    kinds: BTreeMap<String, i64>,
}

#[derive(Deserialize)]
struct JsonReport {
    place: String,
    code: String,
    organisation: Option<String>,
    until: Day,
    figures: Vec<JsonFigure>,
    cases: Vec<String>,
    #[serde(default)]
    brands: Vec<String>,
}

fn read_json(bytes: &[u8]) -> Result<ReportFile, ReportFault> {
    let json: serde_json::Value = serde_json::from_slice(bytes).map_err(|_| damaged("JSON"))?;
    if json.get("format").is_none_or(|format| format != FORMAT) {
        return Err(ReportFault::Foreign);
    }

    let JsonReport { place, code, organisation, until, figures, cases, brands } =
        serde_json::from_value(json).map_err(|_| damaged("JSON"))?;
    let read = |one: JsonFigure| {
        Some(CountedFigure {
            figure: Measure::parse(&one.measure)?,
            n: one.value,
            before: one.before,
            kinds: one.kinds,
        })
    };
    Ok(ReportFile {
        place,
        code: PlaceCode::parse(&code).ok_or_else(|| damaged(&code))?,
        organisation,
        until,
        figures: figures.into_iter().filter_map(read).collect(),
        cases,
        brands,
    })
}

/// A table has yuan and days, both with at most two decimals.
pub const fn hundredths_per_unit(measure: Measure) -> i64 {
    match measure.unit() {
        Unit::Count => 100,
        Unit::Fen => 1,
        Unit::QuarterDays => 25,
    }
}

fn parse_amount(measure: Measure, text: &str) -> Option<i64> {
    let (sign, digits) = text.strip_prefix('-').map_or((1, text), |rest| (-1, rest));
    let hundredths = Fen::parse_yuan(digits)?.as_i64();

    (hundredths % hundredths_per_unit(measure) == 0).then(|| sign * hundredths / hundredths_per_unit(measure))
}

fn read_table(bytes: &[u8]) -> Result<ReportFile, ReportFault> {
    let is_cut_zip = bytes.starts_with(b"PK") && !bytes.windows(4).any(|mark| mark == b"PK\x05\x06");
    let book = Book::read(bytes, Limits::OFFICE)
        .map_err(|_| if is_cut_zip { damaged("ZIP") } else { ReportFault::Foreign })?;
    let table =
        book.choose(None, COLUMNS).and_then(|sheet| Table::find(sheet, COLUMNS)).map_err(|_| ReportFault::Foreign)?;
    let rows: Vec<[&str; 8]> = table.rows.iter().map(|row| std::array::from_fn(|at| table.text(row, at))).collect();

    let Some(&[place, code, organisation, until, FORMAT, ..]) = rows.last() else { return Err(damaged(FORMAT)) };
    let mut file = ReportFile {
        place: place.to_owned(),
        code: PlaceCode::parse(code).ok_or_else(|| damaged(code))?,
        organisation: Some(organisation.to_owned()).filter(|name| !name.is_empty()),
        until: crate::roll::age::parse_day(until).ok_or_else(|| damaged(until))?,
        figures: Vec::new(),
        cases: Vec::new(),
        brands: Vec::new(),
    };

    for [.., name, value, before, text] in rows {
        file.cases.extend((name == CASE_ROW).then(|| text.to_owned()));
        file.brands.extend((name == BRAND_ROW).then(|| text.to_owned()));
        let (measure, kind) = name.split_once(':').unwrap_or((name, ""));
        let Some(figure) = Measure::parse(measure) else { continue };
        let parse = |text| parse_amount(figure, text).ok_or_else(|| damaged(name));

        if kind.is_empty() {
            file.figures.push(CountedFigure { before: parse(before)?, ..CountedFigure::new(figure, parse(value)?) });
        } else {
            file.figures
                .last_mut()
                .filter(|last| last.figure == figure)
                .ok_or_else(|| damaged(name))?
                .kinds
                .insert(kind.to_owned(), parse(value)?);
        }
    }
    Ok(file)
}

impl ReportFile {
    /// Skips the measures of a later release.
    pub fn read(bytes: &[u8]) -> Result<Self, ReportFault> {
        let file = if bytes.trim_ascii_start().starts_with(b"{") { read_json(bytes) } else { read_table(bytes) }?;

        // A file must hold every measure of its release.
        let layouts: [fn(Measure) -> bool; 3] =
            [Measure::is_in_first_layout, Measure::is_in_second_layout, Measure::is_in_third_layout];
        let layout = layouts.into_iter().find(|has| file.figures.iter().all(|counted| has(counted.figure)));
        let is_sound = |measure: &Measure| {
            let mut own = file.figures.iter().filter(|one| one.figure == *measure);
            own.next().is_some_and(|one| one.n >= 0 || *measure == Measure::Awards) && own.next().is_none()
        };
        let unsound = Measure::list_reported()
            .filter(|measure| layout.is_none_or(|has| has(*measure)))
            .find(|one| !is_sound(one));
        unsound.map_or(Ok(file), |measure| Err(damaged(measure.as_str())))
    }

    pub fn name(&self) -> &str {
        self.organisation.as_ref().unwrap_or(&self.place)
    }

    pub fn check_adds_to(&self, other: &Self) -> Result<(), ReportFault> {
        let covers = |above: &Self, below: &Self| {
            let code = above.code.to_string();
            below.code.to_string().starts_with(code.trim_end_matches("000"))
        };

        if (self.until.year(), self.until.month()) != (other.until.year(), other.until.month()) {
            Err(ReportFault::OtherPeriod)
        } else if self.organisation.is_some() != other.organisation.is_some() {
            Err(ReportFault::PlaceAndOrganisation)
        } else if covers(self, other) || covers(other, self) {
            Err(ReportFault::Overlaps(other.name().to_owned()))
        } else {
            Ok(())
        }
    }
}

/// Adds up the measures that every report has.
pub fn add_up(files: &[ReportFile]) -> Result<Vec<CountedFigure>, ReportFault> {
    let add = |mut sum: CountedFigure, one: &&CountedFigure| {
        sum.n = sum.n.checked_add(one.n)?;
        sum.before = sum.before.checked_add(one.before)?;
        for (kind, n) in &one.kinds {
            let own = sum.kinds.entry(kind.clone()).or_default();
            *own = own.checked_add(*n)?;
        }
        Some(sum)
    };

    let mut sums = Vec::new();
    for measure in Measure::list_reported() {
        let parts: Option<Vec<_>> =
            files.iter().map(|file| file.figures.iter().find(|one| one.figure == measure)).collect();
        if let Some(parts) = parts {
            sums.push(
                parts.iter().try_fold(CountedFigure::new(measure, 0), add).ok_or_else(|| damaged(measure.as_str()))?,
            );
        }
    }

    // A report of the first layout has no kinds, so theirs would be partial.
    if sums.iter().all(|sum| sum.figure.is_in_first_layout()) {
        sums.iter_mut().for_each(|sum| sum.kinds.clear());
    }
    Ok(sums)
}
