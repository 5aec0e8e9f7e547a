//! Tells counted figures in sentences, for a report, a city's sum of reports and a case.

use super::narrative::{Paragraph, Wording};
use crate::{Locale, Result};
use civic::build::resource::Trade;
use civic::build::workday::Workdays;
use civic::decide::meeting::InformalMeetingFormat;
use civic::evaluate::survey::{RatingCounts, count_satisfied};
use civic::id::CaseId;
use civic::money::Fen;
use civic::people::activity::ActivityKind;
use civic::people::organisation::OrganisationKind;
use civic::programme::annual_report::{AnnualReport, first_day_of_year};
use civic::programme::measure::{AnnualReportSection, CountedFigure, Measure, Unit};
use civic::share::case::CaseStudy;
use civic::synonyms::Subject;
use civic::time::Day;
use civic::token::StrEnum;
use importers::report_file::ReportFile;
use store::Tx;
use store::programme::annual_report::FigureRecord;
use uuid::Uuid;

pub use importers::report_file::FORMAT;

const SUBJECTS_TOLD_MAX: usize = 5;
/// How many cases a report from before schema 0486 tells, and how much of each part.
const CASES_TOLD_MAX: u32 = 3;
const CASE_PART_CHARS_MAX: usize = 150;

/// A piece of a paragraph. One with a measure opens that measure's records.
pub type Span = (String, Option<Measure>);

pub fn format_title(name: &str, until: Day, w: &Locale) -> String {
    let year = until.year().to_string();
    match until.month() {
        12 => w.t2("annual-title", "name", name, "year", year),
        month => w.t3("annual-title-part", "name", name, "year", year, "month", i64::from(month)),
    }
}

pub fn format_period(until: Day, w: &Locale) -> String {
    w.t2("annual-period", "from", w.format_full_day(&first_day_of_year(until)), "until", w.format_full_day(&until))
}

/// Numbers the headings of the sections that a report has, and keeps them in their order.
#[derive(Default)]
pub struct Outline {
    parts: usize,
    stages: usize,
}

pub enum Heading {
    Part(String),
    Stage(String),
}

impl Outline {
    fn begin_part(&mut self, key: &str, w: &Locale) -> Heading {
        self.parts += 1;
        Heading::Part(w.t2("annual-part", "n", self.parts, "text", w.t(key)))
    }

    pub fn begin(&mut self, section: AnnualReportSection, w: &Locale) -> Vec<Heading> {
        let key = format!("annual-heading-{}", section.as_str());
        if section >= AnnualReportSection::Problems {
            return vec![self.begin_part(&key, w)];
        }

        let work = (self.stages == 0).then(|| self.begin_part("annual-heading-work", w));
        self.stages += 1;
        work.into_iter().chain([Heading::Stage(w.t2("annual-stage", "n", self.stages, "text", w.t(&key)))]).collect()
    }
}

pub fn format_amount(measure: Measure, n: i64, w: &Locale) -> String {
    match measure.unit() {
        Unit::Count => n.to_string(),
        Unit::Fen => w.format_money(&Fen::new(n)),
        Unit::QuarterDays => w.t1("project-days", "days", Workdays::from_quarter_days(n).to_string()),
    }
}

pub fn format_clause(measure: Measure, n: i64, w: &Locale) -> String {
    if n == 0
        && let Some(none) = w.try_translate(&format!("annual-none-{}", measure.as_str()))
    {
        return none;
    }

    w.t1(&format!("annual-clause-{}", measure.as_str()), "n", format_amount(measure, n, w))
}

pub fn format_record_title(figure: Measure, record: &FigureRecord, w: &Locale) -> String {
    let title = record.title.as_deref().and_then(|title| match figure {
        Measure::Offers | Measure::Wants => {
            // The trade, the units, and an offering organisation's name.
            let mut parts = title.splitn(3, ' ');
            let what = crate::build::resource::describe_resource(
                Trade::parse(parts.next()?)?,
                parts.next()?.parse().ok()?,
                Some(&record.detail),
                w,
            );
            Some(w.join_list(&[&what, parts.next().unwrap_or_default()]))
        }
        Measure::Agreements => Trade::parse(title).map(|trade| w.enum_label(trade)),
        Measure::CoverageNeeded | Measure::CoverageMet | Measure::CoverageGaps => {
            OrganisationKind::parse(title).map(|kind| w.enum_label(kind))
        }
        _ => Some(title.replace('\n', " ")),
    });
    title.unwrap_or_else(|| w.enum_label(figure))
}

pub fn describe_method(of: &AnnualReport, measure: Measure, w: &Locale) -> String {
    let earlier =
        w.try_translate(&format!("annual-first-method-{}", measure.as_str())).filter(|_| of.paragraphs.is_none());
    let own = earlier.unwrap_or_else(|| w.t(&format!("annual-method-{}", measure.as_str())));

    if measure.is_lower_bound() { w.t1("annual-lower-bound", "what", own) } else { own }
}

pub fn name_kind(measure: Measure, kind: &str, w: &Locale) -> Option<String> {
    match measure {
        Measure::Matters => Subject::parse(kind).map(|subject| w.name_subject(Some(subject))),
        Measure::Talks => InformalMeetingFormat::parse(kind).map(|form| w.enum_label(form)),
        _ => ActivityKind::parse(kind).map(|kind| w.enum_label(kind)),
    }
}

fn tell_kinds(counted: &CountedFigure, w: &Locale) -> Option<String> {
    // A subject that came up once is not among those raised most.
    let least = if counted.figure == Measure::Matters { 2 } else { 1 };
    let mut kinds: Vec<_> = counted.kinds.iter().filter(|(_, n)| **n >= least).collect();
    kinds.sort_by_key(|(_, n)| std::cmp::Reverse(**n));

    let (sentence, item, most) = match counted.figure {
        Measure::Matters => ("annual-subjects", "annual-subject-count", SUBJECTS_TOLD_MAX),
        _ => ("annual-kinds", "annual-kind-count", usize::MAX),
    };
    let items: Vec<_> = kinds
        .into_iter()
        .filter_map(|(kind, n)| Some(w.t2(item, "name", name_kind(counted.figure, kind, w)?, "n", *n)))
        .take(most)
        .collect();
    items.first().map(|_| w.t1(sentence, "list", items.join(&w.t("annual-list-comma"))))
}

/// One sentence about `measures`, or nothing if all are zero. `examples` goes before its full stop.
pub fn tell_sentence(measures: &[Measure], figures: &[CountedFigure], examples: &str, w: &Locale) -> Vec<Span> {
    let find = |measure: Measure| figures.iter().find(|one| one.figure == measure);
    let is_told = |one: &&CountedFigure| {
        one.n != 0 || one.before != 0 || one.figure.whole().and_then(find).is_some_and(|whole| whole.n > 0)
    };
    let told: Vec<_> = measures.iter().copied().filter_map(find).filter(is_told).collect();

    let mut spans: Vec<Span> = Vec::new();
    for one in &told {
        let mut clause = format_clause(one.figure, one.n, w);
        if let Some(first) = clause.get_mut(..1).filter(|_| spans.is_empty()) {
            first.make_ascii_uppercase();
        }

        spans.extend(spans.first().map(|_| (w.t("comma"), None)));
        spans.push((clause, Some(one.figure)));
        spans.extend(
            (one.before != 0).then(|| (w.t1("annual-before", "n", format_amount(one.figure, one.before, w)), None)),
        );
    }

    let kinds: String = told.iter().filter_map(|one| tell_kinds(one, w)).collect();
    spans.extend(told.first().map(|_| (format!("{kinds}{examples}{}", w.t("annual-sentence-end")), None)));
    spans
}

pub fn join_spans(spans: impl IntoIterator<Item = Span>) -> String {
    spans.into_iter().map(|(text, _)| text).collect()
}

/// How many found that a matter did them good. Matters are never averaged.
pub fn tell_satisfaction(items: &[RatingCounts], w: &Locale) -> Option<String> {
    let (content, all) = civic::small_counts::publishable_ratio(count_satisfied(*items.first()?))?;
    Some(w.t2("annual-satisfied", "all", all, "n", content))
}

/// The report's first cases, each with a paragraph that also says what failed (AF12).
pub fn tell_cases(tx: &mut Tx<'_>, of: &AnnualReport, w: &Locale) -> Result<Vec<(CaseStudy, String)>> {
    let shorten = |text: &str| {
        civic::text::truncate(&text.replace('\n', ""), CASE_PART_CHARS_MAX).trim_end_matches(['。', '.']).to_owned()
    };

    let mut told = Vec::new();
    for record in store::programme::annual_report::list_records(tx, of, Measure::Cases, Uuid::nil(), CASES_TOLD_MAX)? {
        let one = tx.get(CaseId::from(record.id))?;
        let parts = [
            ("place", &record.place_name),
            ("title", &one.story.title),
            ("result", &one.story.result),
            ("failed", &one.story.failed),
        ];
        let text = w.translate_with_args("annual-case", &parts.map(|(name, text)| (name, shorten(text).into())));
        told.push((one, text));
    }
    Ok(told)
}

/// What a published report hands on, in the API and as a table.
pub fn load_report_file(tx: &mut Tx<'_>, of: &AnnualReport, w: &Locale) -> Result<ReportFile> {
    let place = tx.get(of.place)?;
    let (cases, brands) = match Wording::read(of, w)? {
        Some(wording) => {
            let results = wording.list_all_paragraphs().filter(|paragraph| paragraph.is_handed_on);
            (results.map(Paragraph::text).collect(), wording.brands.clone())
        }
        None => (tell_cases(tx, of, w)?.into_iter().map(|(_, text)| text).collect(), Vec::new()),
    };

    Ok(ReportFile {
        place: place.official_name().to_owned(),
        code: place.code,
        organisation: of.organisation.map(|id| tx.get(id)).transpose()?.map(|one| one.name),
        until: of.until,
        figures: of.list_all_figures(),
        cases,
        brands,
    })
}
