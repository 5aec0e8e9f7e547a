//! Writes what a year's report tells, at the moment of its count (`docs/reference/annual-report.md`).

mod annexes;
mod associations;
mod preset;
mod results;
mod sections;
mod surveys;
mod writer;

pub use annexes::{AnnexTable, build_table, describe_satisfaction};
pub use writer::{Writer, find_author};

use super::report::Span;
use crate::locale::Translations;
use crate::{Error, Lang, Locale, Result};
use civic::id::{FileId, MatterId};
use civic::people::vocabulary::Vocabulary;
use civic::programme::annual_report::{AnnualReport, AnnualReportSection, Measure};
use civic::programme::narrative::Narrative;
use civic::record::AuditVerb;
use civic::token::StrEnum;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use store::UnitOfWork;
use store::programme::annual_report;
use store::programme::report_choices::ReportChoices;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Phrase {
    pub text: String,
    pub href: Option<String>,
}

fn format_figure_url(report: &AnnualReport, measure: Measure) -> String {
    format!("/annual-reports/{}/{}", report.id, measure.as_str())
}

impl Phrase {
    pub fn link_figure(report: &AnnualReport, (text, measure): Span) -> Self {
        Self { text, href: measure.map(|measure| format_figure_url(report, measure)) }
    }
}

impl From<String> for Phrase {
    fn from(text: String) -> Self {
        Self { text, href: None }
    }
}

/// Stands for the photo of a result, which is read when the report is, so that a withdrawn one is gone.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PhotoPlace {
    pub matter: MatterId,
    /// The matter's own photo at the count. One that is added later is not the report's.
    pub file: Option<FileId>,
    pub caption: String,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Paragraph {
    pub phrases: Vec<Phrase>,
    pub photo: Option<PhotoPlace>,
    /// Whether it tells a result, and so goes into the file for the city.
    pub is_handed_on: bool,
}

impl From<String> for Paragraph {
    fn from(text: String) -> Self {
        Self { phrases: vec![text.into()], ..Self::default() }
    }
}

impl Paragraph {
    pub fn text(&self) -> String {
        self.phrases.iter().map(|phrase| phrase.text.as_str()).collect()
    }
}

/// One language of a report. It is stored as JSON, so a new field needs a default.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Wording {
    pub title: String,
    pub office: String,
    /// What the year came to.
    pub summary: String,
    /// By the token of each section.
    sections: BTreeMap<String, Vec<Paragraph>>,
    pub brands: Vec<String>,
    pub figures: AnnexTable,
    pub annexes: Vec<AnnexTable>,
}

impl Wording {
    /// Fills in the quotes, and leaves out what tells of a matter that is no longer public. `None` for a report of an earlier layout.
    pub fn read(report: &AnnualReport, w: &Locale) -> Result<Option<Self>> {
        if report.told.is_none() {
            return Ok(None);
        }
        let mut languages: BTreeMap<String, Self> =
            serde_json::from_str(&report.narrative.wording).map_err(|error| Error::Internal(error.to_string()))?;
        let mut wording = languages.remove(w.lang.tag()).ok_or(Error::NotFound)?;

        let unnamed = w.t("annual-giver-unnamed");
        let fill = |text: &mut String| report.narrative.fill(text, &unnamed).map(|filled| *text = filled).is_some();

        for text in [&mut wording.title, &mut wording.office, &mut wording.summary] {
            fill(text);
        }
        wording.brands.retain_mut(fill);
        for paragraphs in wording.sections.values_mut() {
            paragraphs.retain_mut(|paragraph| {
                let caption = paragraph.photo.iter_mut().map(|photo| &mut photo.caption);
                paragraph.phrases.iter_mut().map(|phrase| &mut phrase.text).chain(caption).all(fill)
            });
        }
        for table in &mut wording.annexes {
            table.rows.retain_mut(|row| row.iter_mut().all(fill));
        }
        wording.annexes.retain(|table| !table.rows.is_empty());
        Ok(Some(wording))
    }

    pub fn list_paragraphs(&self, section: AnnualReportSection) -> &[Paragraph] {
        self.sections.get(section.as_str()).map_or(&[], Vec::as_slice)
    }

    pub fn list_all_paragraphs(&self) -> impl Iterator<Item = &Paragraph> {
        AnnualReportSection::ALL.iter().flat_map(|section| self.list_paragraphs(*section))
    }
}

/// Counts every figure anew, tells what is ticked, and saves the report. A report without ticks gets the preset.
pub fn count_and_save(uow: &mut UnitOfWork<'_, '_>, report: AnnualReport, verb: AuditVerb) -> Result<AnnualReport> {
    let mut report = annual_report::count_anew(uow, report)?;
    let choices = ReportChoices::load(uow.tx, &report)?;
    let mut told = match report.told.take() {
        Some(ticked) => ticked,
        None => preset::choose(uow.tx, &choices)?,
    };
    told.retain(|ticked| choices.offers(*ticked));
    report.told = Some(told);

    let vocabulary = Vocabulary::of(&store::people::place::ancestors(uow.tx, report.place)?);
    let mut narrative = Narrative::default();
    let mut languages = BTreeMap::new();
    for lang in [Lang::Zh, Lang::En] {
        let w = Locale::new(Translations::load(), lang);
        w.set_vocabulary(vocabulary);
        languages.insert(lang.tag(), Writer::keeping_quotes(uow.tx, &report, &w, &mut narrative)?.write(&choices)?);
    }

    narrative.wording = serde_json::to_string(&languages).map_err(|error| Error::Internal(error.to_string()))?;
    report.narrative = narrative;
    Ok(annual_report::save_counted(uow, &report, verb)?)
}
