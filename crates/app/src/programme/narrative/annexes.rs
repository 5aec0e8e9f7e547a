//! The report's tables. Each ends at `ANNEX_ROWS_MAX` rows, which bounds the report's memory.

use super::{Writer, format_figure_url};
use crate::lifecycle::matter::format_status;
use crate::programme::report::{self, format_record_title};
use crate::small_counts::too_few_responses_label;
use crate::{Locale, Result};
use Measure as F;
use civic::build::project::{FundingSourceKind, ProjectState};
use civic::evaluate::survey::parse_rating_counts;
use civic::id::{MatterId, ProjectId, ResourceId, SurveyId};
use civic::money::Fen;
use civic::programme::annual_report::{AnnualReportSection, Measure};
use civic::programme::work_plan::TaskState;
use civic::token::StrEnum;
use pdf::document::ColumnLayout;
use pdf::document::ColumnLayout::{Text, Wide};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use store::RowWithExtraColumn;
use store::programme::annual_report::{self, FigureRecord};
use store::programme::work_plan::TaskNames;

const ANNEX_ROWS_MAX: u32 = 200;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct AnnexTable {
    #[serde(skip)]
    pub label: String,
    pub caption: String,
    /// Whether each column after the rows' numbers takes a double share of the width.
    wide: Vec<bool>,
    pub head: Vec<String>,
    pub rows: Vec<Vec<String>>,
    /// In the table of figures, the list behind each row.
    pub links: Vec<String>,
}

impl AnnexTable {
    pub fn list_columns(&self) -> Vec<ColumnLayout> {
        [ColumnLayout::Narrow]
            .into_iter()
            .chain(self.wide.iter().map(|is_wide| if *is_wide { Wide } else { Text }))
            .collect()
    }
}

/// Numbers the rows, and says in the caption if they are fewer than `all`.
pub fn build_table(
    key: &str,
    columns: &[(&str, ColumnLayout)],
    rows: Vec<Vec<String>>,
    all: i64,
    w: &Locale,
) -> AnnexTable {
    let caption = if usize::try_from(all).is_ok_and(|all| all > rows.len()) {
        w.t3("annual-first-rows", "title", w.t(key), "n", rows.len(), "all", all)
    } else {
        w.t(key)
    };

    AnnexTable {
        label: String::new(),
        caption,
        wide: columns.iter().map(|(_, layout)| *layout == Wide).collect(),
        head: [w.t("annual-number")].into_iter().chain(columns.iter().map(|(key, _)| w.t(key))).collect(),
        rows: rows.into_iter().zip(1..).map(|(row, n): (_, u32)| [vec![n.to_string()], row].concat()).collect(),
        links: Vec::new(),
    }
}

pub fn describe_satisfaction(survey: &FigureRecord, w: &Locale) -> Option<String> {
    report::tell_satisfaction(&parse_rating_counts(&survey.detail)?, w)
}

impl Writer<'_, '_> {
    fn quote_title(&mut self, measure: Measure, record: &FigureRecord) -> Result<String> {
        let title = format_record_title(measure, record, self.w);
        if !self.keeps_quotes() {
            return Ok(title);
        }

        let (place, matter) = match measure {
            F::Offers => {
                let offer = self.tx.get(ResourceId::from(record.id))?;
                let description = self.quote(offer.place, &record.detail);
                let what =
                    crate::build::resource::describe_resource(offer.trade, offer.units, Some(&description), self.w);
                let offerer = self.name_organisations(offer.organisation);
                return Ok(self.w.join_list(&[&what, &offerer]));
            }
            F::Projects => (self.tx.get(ProjectId::from(record.id))?.place, None),
            F::Satisfaction => (self.tx.get(SurveyId::from(record.id))?.place, None),
            _ => self.tx.get(MatterId::from(record.id)).map(|matter| (matter.place, Some(matter.id)))?,
        };
        Ok(self.quote_of_matter(place, matter, &title))
    }

    pub fn compose_ledger(&mut self) -> Result<AnnexTable> {
        let of = self.report;
        let w = self.w;
        let ledger = annual_report::list_ledger(self.tx, of.id, ANNEX_ROWS_MAX)?;
        let (tasks, figures): (Vec<_>, Vec<_>) =
            ledger.into_iter().map(|RowWithExtraColumn(task, figure)| (task, figure)).unzip();
        let names = TaskNames::load(self.tx, &tasks)?;

        let is_over = of.paragraphs.is_some() && of.until < of.counted_on;
        let first_day_in_time = of.until.plus_days(is_over.into());
        let mut rows = Vec::new();
        for (task, figure) in tasks.into_iter().zip(figures) {
            let state = match F::parse(&figure) {
                Some(F::TasksDone) => w.enum_label(TaskState::Done),
                Some(F::DroppedTasks) => w.enum_label(TaskState::Dropped),
                _ if task.due < first_day_in_time && !task.is_standing => w.t("annual-task-late"),
                _ => w.enum_label(TaskState::Open),
            };
            let due = if task.is_standing { w.t("task-standing") } else { w.format_day(&task.due, &of.until) };
            let mut helpers = names.name_helpers(&task);
            helpers.sort();
            let helpers: Vec<_> = helpers.iter().map(|name| self.quote_name(name)).collect();

            let place = if self.keeps_quotes() { self.tx.get(task.programme)?.place } else { of.place };
            let owner = self.quote_name(&names.name(task.owner));
            rows.push(vec![
                self.quote(place, &task.goal),
                owner,
                helpers.join(&w.t("comma")),
                due,
                state,
                self.quote(place, &task.document),
            ]);
        }

        let columns = [
            ("annual-task", Wide),
            ("annual-owner", Text),
            ("annual-helpers", Text),
            ("annual-due", Text),
            ("annual-state", Text),
            ("annual-document", Text),
        ];
        let all = of.count(F::TasksDone) + of.count(F::DroppedTasks) + of.count(F::OpenTasks);
        Ok(build_table("annual-ledger", &columns, rows, all, w))
    }

    pub fn list_dated_records(&mut self, key: &str, measure: Measure) -> Result<AnnexTable> {
        let mut rows = Vec::new();
        for record in self.list_records(measure, ANNEX_ROWS_MAX)? {
            let day = record.day.map(|day| self.w.format_day(&day, &self.report.until));
            rows.push(vec![self.quote_title(measure, &record)?, record.place_name, day.unwrap_or_default()]);
        }

        let columns = [("list-what", Wide), ("list-place", Text), ("list-day", Text)];
        Ok(build_table(key, &columns, rows, self.report.count(measure), self.w))
    }

    /// The themes of field surveys, which the caller gives, and then the public matters.
    pub fn compose_needs(&mut self, mut rows: Vec<Vec<String>>) -> Result<AnnexTable> {
        let room = ANNEX_ROWS_MAX.saturating_sub(u32::try_from(rows.len()).unwrap_or(0));
        for record in self.list_records(F::Matters, room)? {
            let state = record.find_status(F::Matters).map(|status| format_status(status, self.w)).unwrap_or_default();
            rows.push(vec![self.quote_title(F::Matters, &record)?, record.place_name, state]);
        }

        let columns = [("annual-content", Wide), ("annual-place", Text), ("annual-result", Text)];
        let all = self.report.count(F::SurveyThemes) + self.report.count(F::Matters);
        Ok(build_table("annual-needs", &columns, rows, all, self.w))
    }

    pub fn compose_projects(&mut self) -> Result<AnnexTable> {
        let w = self.w;
        let describe = |detail: &str| {
            let mut parts = detail.split(',');
            let state = ProjectState::parse(parts.next()?)?;
            let budget = Fen::new(parts.next()?.parse().ok()?);
            let sources: BTreeSet<_> = parts.next()?.split(' ').filter_map(FundingSourceKind::parse).collect();
            let sources: Vec<_> = sources.into_iter().map(|kind| w.enum_label(kind)).collect();

            Some(vec![w.format_money(&budget), sources.join(&w.t("annual-list-comma")), w.enum_label(state)])
        };

        let mut rows = Vec::new();
        for record in self.list_records(F::Projects, ANNEX_ROWS_MAX)? {
            if let Some(cells) = describe(&record.detail) {
                rows.push([vec![self.quote_title(F::Projects, &record)?, record.place_name], cells].concat());
            }
        }

        let columns = [
            ("annual-content", Wide),
            ("annual-place", Text),
            ("annual-budget", Text),
            ("annual-sources", Wide),
            ("annual-state", Text),
        ];
        Ok(build_table("resource-projects", &columns, rows, self.report.count(F::Projects), w))
    }

    pub fn compose_satisfaction(&mut self) -> Result<AnnexTable> {
        let mut rows = Vec::new();
        for record in self.list_records(F::Satisfaction, ANNEX_ROWS_MAX)? {
            let answers = describe_satisfaction(&record, self.w).unwrap_or_else(|| too_few_responses_label(self.w));
            rows.push(vec![self.quote_title(F::Satisfaction, &record)?, answers]);
        }

        let columns = [("annual-content", Wide), ("annual-result", Wide)];
        Ok(build_table("annual-satisfaction", &columns, rows, self.report.count(F::Satisfaction), self.w))
    }

    /// Every figure that is not zero, section by section. The year before has a column only if it has a figure.
    pub(super) fn compose_figures(&self) -> AnnexTable {
        let w = self.w;
        let has_past = self.report.figures.iter().any(|counted| counted.before != 0);
        let measures = AnnualReportSection::ALL
            .iter()
            .flat_map(|section| section.sentences())
            .flat_map(|sentence| sentence.iter());

        let mut rows = Vec::new();
        let mut links = Vec::new();
        let figures =
            measures.filter_map(|measure| self.report.figures.iter().find(|counted| counted.figure == *measure));
        for counted in figures.filter(|counted| counted.n != 0 || counted.before != 0) {
            let measure = counted.figure;
            let name =
                w.try_translate(&format!("annual-row-{}", measure.as_str())).unwrap_or_else(|| w.enum_label(measure));
            let before =
                if counted.before == 0 { String::new() } else { report::format_amount(measure, counted.before, w) };

            rows.push(
                [name, report::format_amount(measure, counted.n, w)]
                    .into_iter()
                    .chain(has_past.then_some(before))
                    .collect(),
            );
            links.push(format_figure_url(self.report, measure));
        }

        let mut columns = vec![("annual-column-name", Wide), ("annual-column-value", Text)];
        columns.extend(has_past.then_some(("annual-column-before", Text)));
        AnnexTable { links, ..build_table("annual-figures", &columns, rows, 0, w) }
    }

    pub(super) fn compose_annexes(&mut self) -> Result<Vec<AnnexTable>> {
        let themes = self.list_theme_rows()?;

        Ok(vec![
            self.compose_ledger()?,
            self.compose_needs(themes)?,
            self.list_dated_records("resource-offers", F::Offers)?,
            self.compose_projects()?,
            self.compose_satisfaction()?,
        ])
    }
}
