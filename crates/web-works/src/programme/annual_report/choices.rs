//! The ticks of a report's form. They belong to the edition that the hidden field `ticks_of` names.

use super::ReportSubject;
use app::{Locale, Result};
use civic::id::AnnualReportId;
use civic::lifecycle::result::Outcome;
use civic::programme::annual_report::AnnualReport;
use civic::programme::narrative::ReportItem;
use store::programme::report_choices::ReportChoices;
use web::{FormState, RequestContext};

pub(super) struct Choice {
    pub value: String,
    pub label: String,
    pub note: String,
}

pub(super) struct ChoiceGroup {
    pub caption: String,
    pub choices: Vec<Choice>,
}

pub(super) struct ChoicesView {
    pub ticked: Vec<Choice>,
    pub others: Vec<ChoiceGroup>,
}

/// A draft keeps the ticks that the form showed. `None` leaves a new edition the choice of its own months.
pub(super) fn read_ticks(form: &FormState, edition: &AnnualReport) -> Option<Vec<ReportItem>> {
    let stored = edition.told.as_ref().filter(|_| form.has_value("ticks_of", &edition.id.to_string()))?;
    let ticked: Vec<_> = form.all_values("told").filter_map(ReportItem::parse).collect();

    let has_changed = ticked.len() != stored.len() || stored.iter().any(|told| !ticked.contains(told));
    if has_changed { Some(ticked) } else { (!edition.is_public()).then(|| stored.clone()) }
}

/// The results month by month, then the bases and the brands.
fn list_groups(offered: &ReportChoices, w: &Locale) -> Vec<ChoiceGroup> {
    let choice = |told: ReportItem, label: &str, note: &[&str]| Choice {
        value: told.to_string(),
        label: label.to_owned(),
        note: w.join_list(note),
    };

    let mut groups = Vec::new();
    for results in offered.results.chunk_by(|result, next| result.ended_on.month() == next.ended_on.month()).rev() {
        let Some(month) = results.first().map(|result| w.format_month_range(&result.ended_on, &result.ended_on)) else {
            continue;
        };
        let choices = results.iter().rev().map(|result| {
            let outcome = if result.outcome == Outcome::Failed { w.enum_label(result.outcome) } else { String::new() };
            choice(ReportItem::Result(result.matter), &result.name, &[&result.place_name, &month, &outcome])
        });
        groups
            .push(ChoiceGroup { choices: choices.collect(), caption: w.t1("annual-choices-results", "month", &month) });
    }

    let base = w.t("annual-choices-bases");
    let bases = offered
        .bases
        .iter()
        .map(|listed| choice(ReportItem::Base(listed.base.id), &listed.base.name, &[&listed.place_name, &base]));
    groups.push(ChoiceGroup { choices: bases.collect(), caption: base });

    let brand = w.t("annual-choices-brands");
    let brands = offered.brands.iter().map(|won| choice(won.told(), &won.name, &[&won.place_name, &brand]));
    groups.push(ChoiceGroup { choices: brands.collect(), caption: brand });
    groups
}

impl ChoicesView {
    /// `None` if there is nothing to tick.
    pub async fn load(ctx: &RequestContext, subjects: &[ReportSubject], form: &FormState) -> Result<Option<Self>> {
        let Some(id) = AnnualReportId::parse(form.value("ticks_of")) else { return Ok(None) };
        let own: Vec<_> = subjects.iter().map(|subject| subject.key).collect();

        let offered = ctx
            .read_transaction(move |tx| {
                let edition = tx.find(id)?.filter(|edition| own.contains(&(edition.place, edition.organisation)));
                Ok(edition.map(|edition| ReportChoices::load(tx, &edition)).transpose()?.unwrap_or_default())
            })
            .await?;

        let mut view = Self { ticked: Vec::new(), others: Vec::new() };
        for ChoiceGroup { caption, choices } in list_groups(&offered, &ctx.locale()) {
            let (ticked, choices): (Vec<_>, Vec<_>) =
                choices.into_iter().partition(|choice| form.has_value("told", &choice.value));
            view.ticked.extend(ticked);
            view.others.extend((!choices.is_empty()).then_some(ChoiceGroup { caption, choices }));
        }
        Ok((!view.ticked.is_empty() || !view.others.is_empty()).then_some(view))
    }
}
