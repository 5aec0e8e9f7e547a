//! Shared parts of the contribution forms: one contribution of one kind, for one budget line or for the whole project.

use app::Locale;
use civic::build::contribution::{ContributionForm, ContributionKind, GivenOrLent, InKindGiftKind};
use civic::build::project::{BudgetResourceKind, Project};
use civic::token::StrEnum;
use web::FormState;

/// The select options of the form for one kind of contribution.
pub(super) struct ContributionFormOptions {
    /// The kind of contribution: `cash`, `labour` or `thing` (goods).
    pub kind: &'static str,
    pub name: String,
    /// The budget lines to choose from; empty if the budget has none of this kind.
    pub lines: Vec<(String, String)>,
    pub sorts: Vec<(String, String)>,
    /// Select options for whether goods are given or only lent.
    pub tenures: Vec<(String, String)>,
}

impl ContributionFormOptions {
    pub(super) fn new(project: &Project, kind: ContributionKind, w: &Locale) -> Self {
        let cover = match kind {
            ContributionKind::Cash => BudgetResourceKind::Money,
            ContributionKind::Labour => BudgetResourceKind::Labour,
            ContributionKind::Thing => BudgetResourceKind::Things,
        };
        let mut lines: Vec<(String, String)> = (1..)
            .zip(&project.budget.lines)
            .filter(|(_, line)| line.cover == cover)
            .map(|(n, line): (i64, _)| (n.to_string(), line.name.clone()))
            .collect();
        if !lines.is_empty() {
            lines.insert(0, (String::new(), w.t("gift-line-whole")));
        }
        Self {
            kind: kind.as_str(),
            name: w.enum_label(kind),
            lines,
            sorts: InKindGiftKind::ALL.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one))).collect(),
            tenures: GivenOrLent::ALL.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one))).collect(),
        }
    }
}

/// Converts the submitted fields to the domain's `ContributionForm`.
pub(super) fn read_contribution_form(form: &FormState, kind: ContributionKind) -> ContributionForm<'_> {
    let line = form.value("line").trim();
    ContributionForm {
        kind,
        amount: form.value("amount"),
        task: form.value("task"),
        people: form.value("people"),
        days: form.value("days"),
        item: form.value("item"),
        quantity: form.value("quantity"),
        sort: InKindGiftKind::parse(form.value("sort")),
        tenure: GivenOrLent::parse(form.value("tenure")),
        worth: form.value("worth"),
        paper: form.value("paper"),
        // Map a non-numeric value to budget line 0, so that validation reports an unknown line.
        line: (!line.is_empty()).then(|| line.parse().unwrap_or(0)),
        conditions: form.value("conditions"),
    }
}
