//! A project's contribution book: three ledgers side by side, whose totals are never added together.
//! Givers are named only with their consent, and entries are ordered by day.

use super::labels::{
    describe_contributed_item, format_amount, format_confirmed_by, format_entry_footnote, public_giver_label,
};
use crate::build::project::{LedgerRow, amount_to_bar_length};
use app::list_limits::truncate_to_page;
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::award::remaining_amount;
use civic::build::claim::confirmed_total;
use civic::build::contribution::{ContributionContent, ContributionKind, ContributionState, ContributionTotals};
use civic::build::project::{Budget, BudgetResourceKind, FundingSourceKind};
use civic::build::workday::Workdays;
use civic::id::ContributionId;
use civic::money::{Fen, sum_amounts};
use civic::people::standing::Action;
use civic::time::Day;
use civic::token::StrEnum;
use paper::chart::{self, BarChart, BarChartRow, BarFill};
use pdf::document::{ColumnLayout, DocumentPart, PrintableDocument};
use store::build::claim;
use store::build::contribution::{self, ContributionWithDonorName, LedgerSums};
use web::parts::place::format_letterhead;
use web::parts::project::{ProjectData, load_project_data, parse_project_id};
use web::{ExportFormat, FormState, Page, PageLayout, RequestContext, render_pdf, wants_pdf};

/// The maximum rows per ledger on the overview page of all three ledgers.
const PREVIEW_ROWS_MAX: u32 = 20;
/// The page size of a single ledger.
const LEDGER_PAGE_ROWS_MAX: u32 = 100;
/// The maximum rows of a printed ledger. A longer ledger must be printed from a spreadsheet.
const PRINTED_LEDGER_ROWS_MAX: u32 = 5000;

struct LedgerEntryView {
    id: ContributionId,
    day: String,
    when: String,
    what: String,
    note: String,
    n: String,
    waits: bool,
}

struct LedgerView {
    kind: &'static str,
    stamp: String,
    title: String,
    /// A sentence about the unconfirmed entries, which no total includes.
    waiting: Option<String>,
    pledged: Option<String>,
    returned: Option<String>,
    rows: Vec<LedgerEntryView>,
    head: [String; 3],
    sum: Option<(String, String)>,
    lines: Vec<(LedgerRow, String)>,
    more: Option<String>,
    pdf: String,
    here: String,
    none: String,
}

#[derive(Template)]
#[template(path = "build/contribution/book.html")]
struct ContributionBookPage {
    layout: PageLayout,
    title: String,
    project: String,
    done: Option<String>,
    /// The three separate totals of money, labour and goods, each with its unit. There is no grand total.
    three: Vec<(String, String, String, String)>,
    progress: Vec<LedgerProgress>,
    ledgers: Vec<LedgerView>,
    /// URL and text for the confirmed award payments, which are project money that no resident gave.
    award: Option<(String, String)>,
    pledge: Option<String>,
    print: String,
    keep: Option<String>,
    first: Option<String>,
    after: Option<String>,
}

/// A ledger's total and its unit.
fn ledger_total_and_unit(kind: ContributionKind, sum: &ContributionTotals, w: &Locale) -> (String, String) {
    match kind {
        ContributionKind::Cash => (sum.money.to_string(), w.t("project-yuan")),
        ContributionKind::Labour => (sum.days.to_string(), w.t("gift-unit-days")),
        ContributionKind::Thing => (sum.entries.to_string(), w.t("gift-unit-things")),
    }
}

fn format_sum(kind: ContributionKind, sum: &ContributionTotals, w: &Locale) -> String {
    let (n, unit) = ledger_total_and_unit(kind, sum, w);
    w.t2("gift-measured", "n", n, "unit", unit)
}

fn build_entry_view(shown: &ContributionWithDonorName, w: &Locale, today: Day) -> LedgerEntryView {
    let one = &shown.contribution;
    let day = one.day_for_sorting();
    let by = public_giver_label(shown, w);
    let (what, under) = match &one.contributed {
        ContributionContent::Cash(_) => (by, format_entry_footnote(one, w)),
        _ => (describe_contributed_item(&one.contributed, w), w.join_list(&[&by, &format_entry_footnote(one, w)])),
    };
    LedgerEntryView {
        id: one.id,
        day: day.map(|day| day.to_string()).unwrap_or_default(),
        when: day.map(|day| w.format_day(&day, &today)).unwrap_or_default(),
        what,
        note: under,
        n: match &one.contributed {
            ContributionContent::Cash(amount) => amount.to_string(),
            ContributionContent::Labour { days, .. } => days.to_string(),
            ContributionContent::Thing { .. } => format_amount(&one.contributed, w),
        },
        waits: one.state == ContributionState::Entered,
    }
}

fn build_budget_line_rows(
    kind: ContributionKind,
    budget: &Budget,
    meant: &[(String, BudgetResourceKind, ContributionTotals)],
    w: &Locale,
) -> Vec<(LedgerRow, String)> {
    let cover = match kind {
        ContributionKind::Cash => BudgetResourceKind::Money,
        ContributionKind::Labour => BudgetResourceKind::Labour,
        ContributionKind::Thing => BudgetResourceKind::Things,
    };
    let lines = budget.lines.iter().filter(|line| line.cover == cover);
    lines
        .map(|line| {
            let number = line.amount.map(|n| n.to_string()).or(line.days.map(|n| n.to_string()));
            let row = LedgerRow {
                name: line.name.clone(),
                note: line.quantity.clone().unwrap_or_default(),
                n: number.unwrap_or_default(),
            };
            let given = meant
                .iter()
                .find(|(of, by, _)| *of == line.name && *by == cover)
                .map(|(_, _, sum)| ledger_total_and_unit(kind, sum, w).0);
            (row, given.unwrap_or_else(|| w.t("project-order-none")))
        })
        .collect()
}

struct ContributionBookData {
    award: Fen,
    /// What the givers have got back of the project's rest.
    returned: Fen,
    sums: LedgerSums,
    meant: Vec<(String, BudgetResourceKind, ContributionTotals)>,
    pages: Vec<(ContributionKind, Vec<ContributionWithDonorName>)>,
}

impl ContributionBookData {
    /// The money that was given and has not gone back.
    fn kept_money(&self) -> Fen {
        remaining_amount(self.sums.sum_for(ContributionKind::Cash, ContributionState::Confirmed).money, self.returned)
    }

    /// Only the total is public. A single refund would show who refused another use of the rest.
    fn describe_returned(&self, kind: ContributionKind, w: &Locale) -> Option<String> {
        (kind == ContributionKind::Cash && self.returned > Fen::default()).then(|| {
            w.t2("book-returned", "money", w.format_money(&self.returned), "kept", w.format_money(&self.kept_money()))
        })
    }
}

fn build_ledger_view(
    kind: ContributionKind,
    rows: &[ContributionWithDonorName],
    read: &ContributionBookData,
    budget: &Budget,
    w: &Locale,
    today: Day,
) -> LedgerView {
    let confirmed = read.sums.sum_for(kind, ContributionState::Confirmed);
    let waiting = read.sums.sum_for(kind, ContributionState::Entered);
    let pledged = read.sums.sum_for(kind, ContributionState::Pledged);
    let key = kind.as_str();
    let (n, unit) = ledger_total_and_unit(kind, &confirmed, w);
    LedgerView {
        kind: key,
        stamp: w.t(match kind {
            ContributionKind::Cash => "project-money",
            ContributionKind::Labour => "project-labour",
            ContributionKind::Thing => "project-things",
        }),
        title: if n == "0" { w.enum_label(kind) } else { w.t2(&format!("book-title-{key}"), "n", &n, "unit", &unit) },
        waiting: (waiting.entries > 0)
            .then(|| w.t2("book-waiting", "n", waiting.entries, "sum", format_sum(kind, &waiting, w))),
        pledged: (pledged.entries > 0)
            .then(|| w.t2("book-pledged", "n", pledged.entries, "sum", format_sum(kind, &pledged, w))),
        returned: read.describe_returned(kind, w),
        rows: rows.iter().map(|one| build_entry_view(one, w, today)).collect(),
        head: [w.t("book-day"), w.t(&format!("book-what-{key}")), w.t(&format!("book-n-{key}"))],
        sum: match kind {
            ContributionKind::Cash => Some((w.t("book-sum"), n)),
            ContributionKind::Labour => Some((w.t1("book-sum-people", "n", confirmed.people), n)),
            // Gifts in kind are different goods, so they have no total.
            ContributionKind::Thing => None,
        },
        lines: build_budget_line_rows(kind, budget, &read.meant, w),
        more: None,
        pdf: String::new(),
        here: String::new(),
        none: w.t(&format!("book-none-{key}")),
    }
}

/// A ledger's progress towards its goal: a bar chart and its numbers.
struct LedgerProgress {
    kind: ContributionKind,
    svg: String,
    what: String,
    /// The planned, confirmed, unconfirmed and pledged amounts.
    numbers: [String; 4],
}

/// Builds one progress chart each for money and work. A ledger without a planned amount gets none.
fn build_progress_charts(budget: &Budget, sums: &LedgerSums, w: &Locale) -> Vec<LedgerProgress> {
    let of = |kind: ContributionKind| {
        let wanted = budget.sources.iter().filter(|one| match kind {
            ContributionKind::Cash => one.kind == FundingSourceKind::ResidentCash,
            _ => one.kind == FundingSourceKind::ResidentLabour,
        });
        let (mut money, mut days) = (Fen::default(), Workdays::default());
        for one in wanted {
            money = money.plus(one.amount.unwrap_or_default());
            days = days.plus(one.days.unwrap_or_default());
        }
        let goal = ContributionTotals { money, days, ..ContributionTotals::default() };
        let state = |state| sums.sum_for(kind, state);
        let all = [
            goal,
            state(ContributionState::Confirmed),
            state(ContributionState::Entered),
            state(ContributionState::Pledged),
        ];
        let n = |sum: &ContributionTotals| match kind {
            ContributionKind::Cash => amount_to_bar_length(sum.money.as_i64()),
            _ => amount_to_bar_length(sum.days.to_quarter_days()),
        };
        let [sought, confirmed, waiting, promised] = all.each_ref().map(n);
        let numbers = all.each_ref().map(|sum| format_sum(kind, sum, w));
        let what = w.t(if kind == ContributionKind::Cash { "project-money" } else { "project-labour" });
        let title = w.t1("book-progress", "what", &what);
        let [goal_said, there, ..] = &numbers;
        let figure = w.t2("book-progress-of", "there", there, "all", goal_said);
        let row = BarChartRow {
            label: what.clone(),
            figure: figure.clone(),
            of: sought,
            parts: vec![(confirmed, BarFill::Full), (waiting.saturating_add(promised), BarFill::Half)],
        };
        let drawn = BarChart {
            description: format!("{what} {figure}"),
            title,
            groups: vec![(String::new(), vec![row])],
            legend: vec![
                (BarFill::Full, w.t("book-progress-there")),
                (BarFill::Half, w.t("book-progress-waits")),
                (BarFill::Empty, w.t("book-progress-sought")),
            ],
        };
        (sought > 0).then(|| LedgerProgress { kind, svg: chart::render_bar_chart(&drawn), what, numbers })
    };
    [ContributionKind::Cash, ContributionKind::Labour].into_iter().filter_map(of).collect()
}

/// Builds a ledger's table: header, column layout and rows.
fn build_ledger_table(
    kind: ContributionKind,
    rows: &[ContributionWithDonorName],
    w: &Locale,
    today: Day,
) -> (Vec<String>, Vec<ColumnLayout>, Vec<Vec<String>>) {
    let key = kind.as_str();
    let mut head = vec![w.t("heading-book-day"), w.t("ledger-who")];
    let mut columns = vec![ColumnLayout::Narrow, ColumnLayout::Text];
    if kind != ContributionKind::Cash {
        head.push(w.t(&format!("book-what-{key}")));
        columns.push(ColumnLayout::Wide);
    }
    head.extend([w.t(&format!("book-n-{key}")), w.t("ledger-note"), w.t("ledger-checked")]);
    columns.extend([ColumnLayout::Number, ColumnLayout::Text, ColumnLayout::Text]);
    let rows = rows.iter().map(|shown| {
        let one = &shown.contribution;
        let entry = build_entry_view(shown, w, today);
        let mut row = vec![entry.day, public_giver_label(shown, w)];
        if kind != ContributionKind::Cash {
            row.push(describe_contributed_item(&one.contributed, w));
        }
        row.extend([entry.n, format_entry_footnote(one, w), format_confirmed_by(one, w)]);
        row
    });
    (head, columns, rows.collect())
}

/// Builds the printable sheet of a whole ledger. Givers are named as on the public page.
fn build_printable_ledger(
    kind: ContributionKind,
    rows: &[ContributionWithDonorName],
    read: &ContributionBookData,
    loaded: &ProjectData,
    w: &Locale,
    today: Day,
) -> PrintableDocument {
    let sums = &read.sums;
    let confirmed = sums.sum_for(kind, ContributionState::Confirmed);
    let waiting = sums.sum_for(kind, ContributionState::Entered);
    let (n, unit) = ledger_total_and_unit(kind, &confirmed, w);
    let key = kind.as_str();
    let (head, columns, rows) = build_ledger_table(kind, rows, w, today);
    let mut parts = vec![
        DocumentPart::bold_paragraph(w.t2(&format!("book-title-{key}"), "n", &n, "unit", &unit)),
        DocumentPart::Table { caption: String::new(), columns, head, rows, sum: Vec::new(), tall: 0 },
    ];
    parts.extend(read.describe_returned(kind, w).map(DocumentPart::bold_paragraph));
    // Include the progress chart, because people who read the printout on the notice board do not see the web page.
    let far = build_progress_charts(&loaded.project.budget, sums, w).into_iter().filter(|one| one.kind == kind);
    parts.extend(far.map(|one| DocumentPart::Picture {
        svg: one.svg,
        alt: w.t1("book-progress", "what", one.what),
        width: 60,
    }));
    if waiting.entries > 0 {
        parts.push(DocumentPart::paragraph(w.t2(
            "book-waiting",
            "n",
            waiting.entries,
            "sum",
            format_sum(kind, &waiting, w),
        )));
    }
    parts.push(DocumentPart::paragraph(w.t("project-three-apart")));
    parts.push(DocumentPart::paragraph(w.t("book-names")));
    parts.push(DocumentPart::Signs {
        words: ["pledge-sheet-taker", "pledge-sheet-second", "book-day"].map(|k| w.t(k)).to_vec(),
    });
    let title = w.t(&format!("ledger-sheet-{key}"));
    PrintableDocument {
        name: format!("{title} {}", loaded.matter_number()),
        organ: format_letterhead(&loaded.ancestors),
        title,
        about: vec![format!("{} {}", loaded.matter_number(), w.format_title(&loaded.project))],
        parts,
        ..PrintableDocument::default()
    }
}

/// Parses a pagination cursor: the day and id of the last row.
fn parse_cursor(text: &str) -> Option<(Day, ContributionId)> {
    let (day, id) = text.split_once('.')?;
    Some((Day::parse(day)?, ContributionId::parse(id)?))
}

pub(super) async fn show_contribution_book(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let id = parse_project_id(&id)?;
    let only = ContributionKind::parse(asked.value("ledger"));
    let from = parse_cursor(asked.value("after"));
    let file = ExportFormat::from_query(&asked);
    let whole = only.filter(|_| wants_pdf(&asked) || file.is_some());
    let max = match (whole, only) {
        (Some(_), _) => PRINTED_LEDGER_ROWS_MAX,
        (None, Some(_)) => LEDGER_PAGE_ROWS_MAX,
        (None, None) => PREVIEW_ROWS_MAX,
    };
    let (loaded, mut read) = ctx
        .read_transaction(move |tx| {
            let loaded = load_project_data(tx, id)?;
            let kinds = ContributionKind::ALL.iter().filter(|kind| only.is_none_or(|only| only == **kind));
            let mut pages = Vec::new();
            for kind in kinds {
                let after = from.filter(|_| only.is_some());
                pages.push((*kind, contribution::list_ledger_page(tx, id, *kind, after, max + 1)?));
            }
            let award = confirmed_total(&claim::list_project_payments(tx, id)?);
            let read = ContributionBookData {
                award,
                returned: sum_amounts(store::cash::rest::sum_returned_by_gift(tx, id)?.into_values()),
                sums: contribution::sum_by_project(tx, id)?,
                meant: contribution::sum_by_budget_line(tx, id)?,
                pages,
            };
            Ok((loaded, read))
        })
        .await?;
    let path = loaded.place_path();
    ctx.authorise(&path, loaded.visibility())?;
    let (w, today) = (ctx.locale(), ctx.today);
    let pages = std::mem::take(&mut read.pages);
    if let Some(kind) = whole {
        let mut rows = pages.into_iter().flat_map(|(_, rows)| rows).collect::<Vec<ContributionWithDonorName>>();
        if truncate_to_page(&mut rows, max) {
            return Err(Error::Paper(pdf::document::PdfError::TooLong));
        }
        if let Some(file) = file {
            return super::export::export_ledger(&w, file, kind, &rows, ctx.is_allowed(Action::KeepBook, &path)).await;
        }
        return render_pdf(&ctx, kind.as_str(), build_printable_ledger(kind, &rows, &read, &loaded, &w, today)).await;
    }
    let mut after = None;
    let mut ledgers = Vec::new();
    for (kind, mut rows) in pages {
        let more = truncate_to_page(&mut rows, max);
        let mut one = build_ledger_view(kind, &rows, &read, &loaded.project.budget, &w, today);
        if !rows.is_empty() {
            one.pdf = format!("/projects/{id}/book?ledger={}&as=pdf", kind.as_str());
            one.here = format!("/projects/{id}/book?ledger={}", kind.as_str());
        }
        if more || (only.is_some() && from.is_some()) {
            one.sum = one.sum.map(|(words, total)| (w.t1("book-sum-with-unlisted", "sum", words), total));
        }
        if more && only.is_none() {
            one.more = Some(format!("/projects/{id}/book?ledger={}", kind.as_str()));
        }
        if more && only.is_some() {
            let last = rows.last().map(|last| &last.contribution);
            after = last.and_then(|last| {
                let day = last.given_on?;
                Some(format!("/projects/{id}/book?ledger={}&after={day}.{}", kind.as_str(), last.id))
            });
        }
        ledgers.push(one);
    }
    let three = [ContributionKind::Cash, ContributionKind::Labour, ContributionKind::Thing].map(|kind| {
        let (n, unit) = ledger_total_and_unit(kind, &read.sums.sum_for(kind, ContributionState::Confirmed), &w);
        let key = kind.as_str();
        let stamp = match kind {
            ContributionKind::Cash => "project-money",
            ContributionKind::Labour => "project-labour",
            ContributionKind::Thing => "project-things",
        };
        if kind == ContributionKind::Cash && read.returned > Fen::default() {
            let caption = w.t1("book-three-kept", "money", w.format_money(&read.returned));
            return (w.t(stamp), read.kept_money().to_string(), unit, caption);
        }
        (w.t(stamp), n, unit, w.t(&format!("book-three-{key}")))
    });
    let page = ContributionBookPage {
        title: w.t1("book-title", "title", w.format_title(&loaded.project)),
        project: format!("/projects/{id}"),
        done: (asked.value("pledged") == "1").then(|| w.t("pledge-done")),
        three: three.into_iter().collect(),
        progress: build_progress_charts(&loaded.project.budget, &read.sums, &w),
        ledgers,
        award: (read.award > Fen::default()).then(|| {
            (format!("/projects/{id}/award"), w.t1("project-award-paid", "money", w.format_money(&read.award)))
        }),
        pledge: loaded.project.takes_help().then(|| format!("/projects/{id}/pledge")),
        print: format!("/projects/{id}/pledge/print"),
        keep: ctx.is_allowed(Action::KeepBook, &path).then(|| format!("/projects/{id}/gifts")),
        first: only.map(|_| format!("/projects/{id}/book")),
        after,
        layout: PageLayout::for_place(&ctx, &loaded.ancestors).with_matter(&loaded.matter),
    };
    Page(page).render_ok()
}
