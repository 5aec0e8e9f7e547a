//! `wugong sum-reports`: one Word file from the published reports of several counties. It has no figure by county (AF7).

use anyhow::{Context, Result, anyhow};
use app::Locale;
use app::programme::report::{Heading, Outline, format_period, format_title, join_spans, tell_sentence};
use civic::programme::measure::{AnnualReportSection, CountedFigure, Measure};
use civic::time::Day;
use civic::token::StrEnum;
use importers::report_file::{ReportFault, ReportFile, add_up};
use pdf::document::{DocumentPart, PrintableDocument};
use std::io::Write;
use std::path::PathBuf;

#[derive(clap::Args, Debug)]
pub struct SumReports {
    /// The name in the title, such as that of the city
    #[arg(long)]
    pub name: String,
    /// The Word file to write, which must not exist yet
    #[arg(long)]
    pub out: PathBuf,
    /// Each report's table of figures, or its JSON from the API
    #[arg(required = true)]
    pub files: Vec<PathBuf>,
    /// zh-CN or en
    #[arg(long, default_value = "zh-CN")]
    pub lang: String,
}

fn describe_fault(fault: ReportFault, w: &Locale) -> anyhow::Error {
    anyhow!(match fault {
        ReportFault::Foreign => w.t("city-fault-foreign"),
        ReportFault::Damaged(at) => w.t1("city-fault-damaged", "at", at),
        ReportFault::OtherPeriod => w.t("city-fault-period"),
        ReportFault::Overlaps(name) => w.t1("city-fault-overlap", "name", name),
        ReportFault::PlaceAndOrganisation => w.t("city-fault-mixed"),
    })
}

/// The sums, and then each report's own words.
fn tell_section(
    section: AnnualReportSection,
    reports: &[ReportFile],
    sums: &[CountedFigure],
    w: &Locale,
) -> Vec<String> {
    let told = join_spans(section.sentences().iter().flat_map(|measures| tell_sentence(measures, sums, "", w)));
    let mut paragraphs = match told.is_empty() {
        true if section == AnnualReportSection::Problems => vec![w.t("annual-no-problems")],
        true => Vec::new(),
        false => vec![told],
    };

    for report in reports {
        if section.tells(Measure::Brands) && !report.brands.is_empty() {
            paragraphs.push(w.t2("city-brands", "name", report.name(), "list", w.join_names(&report.brands)));
        }
        if section.tells(Measure::Cases) {
            paragraphs.extend(report.cases.iter().map(|case| w.t2("city-case", "name", report.name(), "text", case)));
        }
    }
    paragraphs
}

fn compose_body(reports: &[ReportFile], sums: &[CountedFigure], w: &Locale) -> Vec<DocumentPart> {
    let names: Vec<_> = reports.iter().map(ReportFile::name).collect();
    let mut parts = vec![DocumentPart::paragraph(w.t2(
        "city-included",
        "list",
        names.join(&w.t("annual-list-comma")),
        "n",
        names.len(),
    ))];
    parts
        .extend((sums.len() < Measure::list_reported().count()).then(|| DocumentPart::paragraph(w.t("city-left-out"))));

    let mut outline = Outline::default();
    for section in AnnualReportSection::ALL.iter().copied() {
        let paragraphs = tell_section(section, reports, sums, w);
        if paragraphs.is_empty() {
            continue;
        }

        parts.extend(outline.begin(section, w).into_iter().map(|heading| match heading {
            Heading::Part(text) => DocumentPart::Heading { text },
            Heading::Stage(text) => DocumentPart::Subheading { text },
        }));
        parts.extend(paragraphs.into_iter().map(DocumentPart::paragraph));
    }
    parts
}

/// Returns what to tell the user. It writes nothing unless every file is sound.
pub fn write_city_report(command: &SumReports, today: Day) -> Result<String> {
    let w = crate::cli::words(Some(&command.lang));

    let mut reports: Vec<ReportFile> = Vec::new();
    for path in &command.files {
        let bytes = std::fs::read(path).with_context(|| path.display().to_string())?;
        let read = ReportFile::read(&bytes)
            .and_then(|one| reports.iter().try_for_each(|other| one.check_adds_to(other)).map(|()| one));
        reports.push(read.map_err(|fault| describe_fault(fault, &w)).with_context(|| path.display().to_string())?);
    }
    reports.sort_by_key(|one| one.code);

    let until = reports.iter().map(|one| one.until).max().unwrap_or(today);
    let mut parts = compose_body(&reports, &add_up(&reports).map_err(|fault| describe_fault(fault, &w))?, &w);
    parts.push(DocumentPart::Closing { text: format!("{}\n{}", command.name, w.format_full_day(&today)) });

    let document = PrintableDocument {
        title: format_title(&command.name, until, &w),
        about: vec![format_period(until, &w)],
        parts,
        ..PrintableDocument::default()
    };
    let bytes = pdf::document::render_docx(&document)?;
    let out = command.out.display().to_string();
    std::fs::File::create_new(&command.out).and_then(|mut file| file.write_all(&bytes)).with_context(|| out.clone())?;
    Ok(w.t1("city-written", "file", out) + "\n")
}
