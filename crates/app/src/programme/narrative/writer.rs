//! What every part of a report is written with: its records, its language, and its quotes.

use super::{Paragraph, Wording};
use crate::programme::report::format_title;
use crate::{Locale, Result};
use civic::id::{MatterId, OrganisationId, PlaceId};
use civic::people::organisation::{Organisation, OrganisationKind, OrganisationState};
use civic::programme::annual_report::{AnnualReport, AnnualReportSection, Measure};
use civic::programme::narrative::{Narrative, ReportItem};
use civic::time::Day;
use civic::token::StrEnum;
use std::collections::{BTreeMap, BTreeSet};
use store::Tx;
use store::people::{organisation, place};
use store::programme::annual_report::{self, FigureRecord};
use store::programme::report_choices::ReportChoices;
use uuid::Uuid;

const ORGANISATIONS_READ_MAX: u32 = 10_000;

/// The name in a report's title, and the body that signs it.
pub struct Author {
    pub name: String,
    pub office: String,
}

pub fn find_author(tx: &mut Tx<'_>, report: &AnnualReport) -> Result<Author> {
    if let Some(id) = report.organisation {
        let name = tx.get(id)?.name;
        return Ok(Author { office: name.clone(), name });
    }

    let name = tx.get(report.place)?.name;
    let register = store::people::responsibility::list_register_at(tx, report.place)?;
    let office =
        [OrganisationKind::VillagersCommittee, OrganisationKind::ResidentsCommittee, OrganisationKind::LeadingGroup]
            .iter()
            .find_map(|kind| register.iter().find(|body| body.place == report.place && body.kind == *kind))
            .map_or_else(|| name.clone(), |body| body.name.clone());
    Ok(Author { name, office })
}

pub struct Writer<'a, 't> {
    pub(super) tx: &'a mut Tx<'t>,
    pub(super) report: &'a AnnualReport,
    pub(super) w: &'a Locale,
    /// `None` for an earlier layout, which shows texts as they read today.
    narrative: Option<&'a mut Narrative>,
    /// In the order of the places' codes.
    pub(super) register: Vec<Organisation>,
    /// The typed accounts that it has told. A set phrase that several records share is told once.
    pub(super) accounts: BTreeSet<String>,
}

impl<'a, 't> Writer<'a, 't> {
    pub const fn for_earlier_layout(tx: &'a mut Tx<'t>, report: &'a AnnualReport, w: &'a Locale) -> Self {
        Self { tx, report, w, narrative: None, register: Vec::new(), accounts: BTreeSet::new() }
    }

    pub(super) fn keeping_quotes(
        tx: &'a mut Tx<'t>,
        report: &'a AnnualReport,
        w: &'a Locale,
        narrative: &'a mut Narrative,
    ) -> Result<Self> {
        let county = place::get_root(tx)?.id;
        let mut register = Vec::new();
        for state in [None, Some(OrganisationState::Dissolved)] {
            let listed = organisation::list(tx, county, None, state, None, ORGANISATIONS_READ_MAX)?;
            register.extend(listed.into_iter().map(|row| row.organisation));
        }

        Ok(Self { tx, report, w, narrative: Some(narrative), register, accounts: BTreeSet::new() })
    }

    pub(super) const fn keeps_quotes(&self) -> bool {
        self.narrative.is_some()
    }

    /// Every typed text enters a report through here. `place` is that of the record that holds it.
    pub(super) fn quote_of_matter(&mut self, place: PlaceId, matter: Option<MatterId>, text: &str) -> String {
        self.narrative.as_mut().map_or_else(|| text.to_owned(), |narrative| narrative.quote(place, matter, text))
    }

    pub(super) fn quote(&mut self, place: PlaceId, text: &str) -> String {
        self.quote_of_matter(place, None, text)
    }

    /// Quotes the name of an organisation. That of a place is no typed text.
    pub(super) fn quote_name(&mut self, name: &str) -> String {
        let named = self.register.iter().filter(|body| name.starts_with(&body.name)).max_by_key(|body| body.name.len());
        let Some((place, own)) = named.map(|body| (body.place, body.name.clone())) else { return name.to_owned() };

        self.quote(place, &own) + name.strip_prefix(&own).unwrap_or_default()
    }

    pub(super) fn name_organisations(&mut self, ids: impl IntoIterator<Item = OrganisationId>) -> String {
        let find = |id| self.register.iter().find(|body| body.id == id).map(|body| (body.place, body.name.clone()));
        let found: Vec<_> = ids.into_iter().filter_map(find).collect();

        let names: Vec<_> = found.iter().map(|(place, name)| self.quote(*place, name)).collect();
        self.w.join_names(&names)
    }

    /// GB/T 15834 puts no mark between quotations.
    pub(super) fn join_quoted(&self, quotes: &[String]) -> String {
        let marked: Vec<_> = quotes.iter().map(|quote| self.w.t1("annual-marks", "text", quote)).collect();
        self.w.join_names(&marked).replace("”、“", "”“")
    }

    pub(super) fn say(&self, key: &str, values: &[(&str, &str)]) -> String {
        let values: Vec<_> = values.iter().map(|(name, value)| (*name, (*value).into())).collect();
        self.w.translate_with_args(key, &values)
    }

    /// Makes a sentence of the clauses that are not empty.
    pub(super) fn sentence(&self, clauses: &[String]) -> String {
        let mut text = self.w.join_list(&clauses.iter().map(String::as_str).collect::<Vec<_>>());
        if let Some(first) = text.get_mut(..1) {
            first.make_ascii_uppercase();
        }
        if text.is_empty() { text } else { text + &self.w.t("annual-sentence-end") }
    }

    pub(super) fn name_month(&self, day: Day) -> String {
        match self.w.lang {
            crate::Lang::Zh if day.year() == self.report.until.year() => {
                self.w.t1("place-month", "n", i64::from(day.month()))
            }
            crate::Lang::Zh | crate::Lang::En => self.w.format_month_range(&day, &day),
        }
    }

    pub(super) fn is_ticked(&self, told: ReportItem) -> bool {
        self.report.told.as_ref().is_some_and(|ticked| ticked.contains(&told))
    }

    pub(super) fn list_records(&mut self, measure: Measure, rows_max: u32) -> Result<Vec<FigureRecord>> {
        if self.report.count(measure) == 0 {
            return Ok(Vec::new());
        }
        Ok(annual_report::list_records(self.tx, self.report, measure, Uuid::nil(), rows_max)?)
    }

    pub(super) fn write(mut self, choices: &ReportChoices) -> Result<Wording> {
        let author = find_author(self.tx, self.report)?;
        let name = self.quote_name(&author.name);

        let mut sections = BTreeMap::new();
        for section in AnnualReportSection::ALL.iter().copied() {
            let mut paragraphs: Vec<Paragraph> = self.tell_section(section, choices)?;
            paragraphs.retain(|paragraph| !paragraph.text().is_empty());
            sections.insert(section.as_str().to_owned(), paragraphs);
        }

        Ok(Wording {
            title: format_title(&name, self.report.until, self.w),
            office: self.quote_name(&author.office),
            summary: self.tell_summary(&name)?,
            sections,
            brands: choices.brands.iter().map(|brand| self.name_brand(brand)).collect(),
            figures: self.compose_figures(),
            annexes: self.compose_annexes()?,
        })
    }
}
