//! The budget rows of a form. Each row has its own fields and errors, and a button adds more rows.

use app::Locale;
use civic::build::project::{
    self as law, BUDGET_LINES_MAX, Budget, BudgetLineForm, BudgetResourceKind, FUNDING_SOURCES_MAX, FundingSourceForm,
    FundingSourceKind, ProjectRefusal,
};
use civic::refusal::Refuse;
use civic::time::Day;
use civic::token::StrEnum;
use web::FormState;

/// The number of empty rows that the "add rows" button adds.
const ROWS_ADDED_PER_CLICK: usize = 4;

/// The field names of one budget line.
pub(super) struct BudgetLineFieldNames {
    pub n: usize,
    pub name: String,
    pub quantity: String,
    pub cover: String,
    pub amount: String,
}

/// The field names of one funding source.
pub(super) struct FundingSourceFieldNames {
    pub n: usize,
    pub kind: String,
    pub whose: String,
    pub amount: String,
    pub document: String,
}

/// The field names and select options for rendering the rows.
pub(super) struct BudgetRowsView {
    pub lines: Vec<BudgetLineFieldNames>,
    pub sources: Vec<FundingSourceFieldNames>,
    pub covers: Vec<(String, String)>,
    pub kinds: Vec<(String, String)>,
}

fn line_field_names(n: usize) -> BudgetLineFieldNames {
    let at = |part: &str| format!("line-{n}-{part}");
    BudgetLineFieldNames { n, name: at("name"), quantity: at("quantity"), cover: at("cover"), amount: at("amount") }
}

fn source_field_names(n: usize) -> FundingSourceFieldNames {
    let at = |part: &str| format!("source-{n}-{part}");
    FundingSourceFieldNames { n, kind: at("kind"), whose: at("whose"), amount: at("amount"), document: at("document") }
}

/// Returns how many budget line rows and funding source rows the form shows: those submitted, plus any that the "add
/// rows" button requested.
fn count_line_and_source_rows(form: &FormState) -> (usize, usize) {
    let sent = |name: &str, least: usize, max: usize| {
        let n = form.value(name).parse().unwrap_or(least);
        let n = if form.value("more") == name { n + ROWS_ADDED_PER_CLICK } else { n };
        n.clamp(least, max)
    };
    (sent("lines", ROWS_ADDED_PER_CLICK, BUDGET_LINES_MAX), sent("sources", 3, FUNDING_SOURCES_MAX))
}

impl BudgetRowsView {
    pub(super) fn new(form: &FormState, w: &Locale) -> Self {
        let (lines, sources) = count_line_and_source_rows(form);
        Self {
            lines: (1..=lines).map(line_field_names).collect(),
            sources: (1..=sources).map(source_field_names).collect(),
            covers: BudgetResourceKind::ALL.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one))).collect(),
            kinds: FundingSourceKind::ALL.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one))).collect(),
        }
    }
}

/// Fills a form with a budget, and adds two empty rows each for lines and sources.
pub(super) fn prefill_budget(mut form: FormState, budget: &Budget) -> FormState {
    for (n, line) in (1..).zip(&budget.lines) {
        let row = line_field_names(n);
        let amount = line.amount.map(|amount| amount.to_string()).or(line.days.map(|days| days.to_string()));
        form = form
            .with_value(&row.name, &line.name)
            .with_value(&row.quantity, line.quantity.as_deref().unwrap_or_default())
            .with_value(&row.cover, line.cover.as_str())
            .with_value(&row.amount, amount.unwrap_or_default());
    }
    for (n, source) in (1..).zip(&budget.sources) {
        let row = source_field_names(n);
        let amount = source.amount.map(|amount| amount.to_string()).or(source.days.map(|days| days.to_string()));
        form = form
            .with_value(&row.kind, source.kind.as_str())
            .with_value(&row.whose, source.whose.as_deref().or(source.things.as_deref()).unwrap_or_default())
            .with_value(&row.amount, amount.unwrap_or_default())
            .with_value(&row.document, source.document.as_deref().unwrap_or_default());
    }
    let lines = (budget.lines.len() + 2).to_string();
    let sources = (budget.sources.len() + 2).to_string();
    form.with_value("lines", lines).with_value("sources", sources)
}

/// Parses the rows, skipping empty ones. `None` if a row is invalid; its errors are attached to its fields.
pub(super) fn parse_budget_rows(form: &mut FormState, w: &Locale, today: &Day) -> Option<Budget> {
    let (lines, sources) = count_line_and_source_rows(form);
    let mut budget = Budget::default();
    let mut whole = true;
    for n in 1..=lines {
        let row = line_field_names(n);
        let (name, quantity, amount) = (form.value(&row.name), form.value(&row.quantity), form.value(&row.amount));
        if [name, quantity, amount].iter().all(|typed| typed.trim().is_empty()) {
            continue;
        }
        let Some(cover) = BudgetResourceKind::parse(form.value(&row.cover)) else {
            form.add_error(&row.cover, w.t("field-choose"));
            whole = false;
            continue;
        };
        match law::parse_budget_line(&BudgetLineForm { name, quantity, cover, amount }) {
            Ok(line) => budget.lines.push(line),
            Err(faults) => whole = attach_row_errors(form, &format!("line-{n}"), n, &faults, "name", (w, today)),
        }
    }
    for n in 1..=sources {
        let row = source_field_names(n);
        let (whose, amount, document) = (form.value(&row.whose), form.value(&row.amount), form.value(&row.document));
        if [whose, amount, document].iter().all(|typed| typed.trim().is_empty()) {
            continue;
        }
        let Some(kind) = FundingSourceKind::parse(form.value(&row.kind)) else {
            form.add_error(&row.kind, w.t("field-choose"));
            whole = false;
            continue;
        };
        match law::parse_funding_source(&FundingSourceForm { kind, whose, amount, document }) {
            Ok(source) => budget.sources.push(source),
            Err(faults) => whole = attach_row_errors(form, &format!("source-{n}"), n, &faults, "whose", (w, today)),
        }
    }
    whole.then_some(budget)
}

/// Attaches a row's errors to its fields. Always returns false, meaning that the budget is invalid.
fn attach_row_errors(
    form: &mut FormState,
    row: &str,
    n: usize,
    faults: &[ProjectRefusal],
    rest: &str,
    (w, today): (&Locale, &Day),
) -> bool {
    for fault in faults {
        let field = format!("{row}-{}", fault.field().unwrap_or(rest));
        form.add_error(&field, w.t2("project-row-wrong", "n", n, "text", w.refusal_message(fault, today)));
    }
    false
}
