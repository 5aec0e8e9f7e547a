//! This module serves the page and the print view of a month's public sheet, which avoids accounting jargon.

use super::month_end_href;
use accounting::month_end::{MonthEndState, MonthEndTotals};
use app::cash::month_end::monthly_statement_url;
use app::cash::month_end::sheet::{MonthlyStatementData, format_line_amount, load_monthly_statement};
use app::cash::names::month_name;
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::MonthEndId;
use civic::money::Fen;
use civic::people::standing::{Action, Visibility};
use civic::programme::question::QuestionSubject;
use store::cash::month_end::sheet::MonthlyReportLine;
use web::parts::announcement::{QuestionView, build_question_view};
use web::parts::cashbook::fund_movement_href;
use web::parts::signed_receipt::{SignedReceipt, load_signed_receipt};
use web::{FormState, Page, PageLayout, RequestContext};

const SHEET_LINES_PER_PAGE: u32 = 50;
/// Maximum number of lines in a printed monthly statement. For scale, one village posted 139 lines for a quarter.
const PRINT_LINES_MAX: u32 = 500;
/// The maximum number of lines that fit on one sheet of paper in large type.
const LINES_PER_PAPER_SHEET_MAX: usize = 10;

struct SheetLineView {
    href: Option<String>,
    ask: String,
    title: String,
    purse: String,
    amount: String,
    text: String,
    questions: Vec<QuestionView>,
}

/// View data shared by the page and the print view.
struct MonthSheetView {
    name: String,
    title: String,
    here: String,
    /// Label and amount of the opening and the closing balance.
    opening: (String, String),
    closing: (String, String),
    sums: String,
    lines: Vec<SheetLineView>,
    next: Option<i64>,
    kept_for: String,
    closed: String,
    verdict: String,
    checked: bool,
    differences: Vec<String>,
    corrections: Vec<(String, String)>,
    corrections_cut: bool,
}

fn build_line_view(ctx: &RequestContext, sheet: &MonthlyStatementData, line: &MonthlyReportLine) -> SheetLineView {
    let (w, one) = (ctx.locale(), &line.movement);
    let (title, purse) = sheet.line_title_and_fund_name(&w, line);
    let signers = sheet.papers.get(&one.id).map(|paper| paper.signers.as_slice()).unwrap_or_default();
    let signed: Vec<String> =
        signers.iter().map(|(role, name)| w.t2("month-signed", "role", w.t(role), "name", name)).collect();
    let signed = w.join_list(&signed.iter().map(String::as_str).collect::<Vec<_>>());
    let text = match line.summed {
        Some(n) => w.t1("month-line-count", "n", n),
        None => w.join_list(&[
            &w.t1("cash-number", "n", one.number),
            &w.format_day(&one.day, &sheet.end.month.first_day()),
            &signed,
            &sheet.papers.get(&one.id).and_then(|paper| paper.describe_late_approval(&w)).unwrap_or_default(),
        ]),
    };
    let handles = ctx.is_allowed(Action::Announce, &sheet.loaded.place_and_ancestor_ids());
    let asked = sheet.questions.iter().rev().filter(|it| it.about == QuestionSubject::Line(one.id, sheet.end.village));
    SheetLineView {
        href: line.summed.is_none().then(|| fund_movement_href(one.id)),
        ask: format!("{}/ask", fund_movement_href(one.id)),
        amount: format_line_amount(&w, line),
        questions: asked.map(|it| build_question_view(it, &w, ctx.today, handles)).collect(),
        title,
        purse,
        text,
    }
}

fn build_sheet_view(ctx: &RequestContext, sheet: &MonthlyStatementData) -> MonthSheetView {
    let (w, end, totals) = (ctx.locale(), &sheet.end, sheet.totals);
    let mut lines: Vec<&MonthlyReportLine> = sheet.lines.iter().collect();
    lines.sort_by_key(|line| line.movement.item.category_group());
    let year = sheet.months.iter().filter(|it| it.month.year() == end.month.year() && it.month <= end.month);
    let year: Vec<MonthEndTotals> = year.filter_map(|it| Some(it.closing?.totals)).collect();
    let so_far =
        |of: fn(&MonthEndTotals) -> Fen| w.format_money(&Fen::new(year.iter().map(|it| of(it).as_i64()).sum()));
    let mut sums = vec![
        w.t2("month-sums", "came", w.format_money(&totals.came), "went", w.format_money(&totals.went)),
        w.t2("month-year", "came", so_far(|it| it.came), "went", so_far(|it| it.went)),
    ];
    // An older project's money joins the opening balance of the month in which it comes in.
    let before =
        sheet.months.iter().filter(|it| it.month < end.month).max_by_key(|it| it.month).and_then(|it| it.closing);
    sums.extend(before.map(|it| it.totals.closing).filter(|last| *last != totals.opening).map(|last| {
        w.t2(
            if end.agency.is_some() { "agency-opening-changed" } else { "month-opening-changed" },
            "last",
            w.format_money(&last),
            "change",
            w.format_money(&Fen::new(totals.opening.as_i64() - last.as_i64())),
        )
    }));
    let differences = end.differences.iter().map(|one| {
        let hidden = one.movement.is_some_and(|id| sheet.withheld.contains(&id));
        w.join_list(&[
            &one.name,
            &if hidden { String::new() } else { w.format_money(&one.amount) },
            &w.enum_label(one.kind),
        ])
    });
    let ([closer, _], closed) = (&sheet.names, end.closing.map(|it| w.format_full_day(&it.on)).unwrap_or_default());
    MonthSheetView {
        name: sheet.loaded.name(&w),
        title: w.t1("month-sheet-title", "month", month_name(&w, end.month)),
        here: monthly_statement_url(end.id),
        opening: (w.t("month-opening"), w.format_money(&totals.opening)),
        closing: (w.t("month-closing"), w.format_money(&totals.closing)),
        sums: sums.join(if w.lang == app::Lang::Zh { "" } else { " " }),
        lines: lines.into_iter().map(|line| build_line_view(ctx, sheet, line)).collect(),
        next: sheet.next,
        kept_for: sheet.describe_fund_balances(&w),
        closed: match end.agency.as_ref().and_then(|list| list.confirmed_on) {
            Some(day) => w.t1("agency-confirmed-on", "day", w.format_full_day(&day)),
            None => w.t2("month-closed-by", "name", closer.clone().unwrap_or_default(), "day", closed),
        },
        verdict: sheet.describe_verdict(&w),
        checked: end.state == MonthEndState::Checked,
        differences: differences.collect(),
        corrections: sheet.corrections.iter().map(|one| sheet.describe_correction(&w, one)).collect(),
        corrections_cut: sheet.corrections_cut,
    }
}

/// Loads the monthly statement with the id from the URL. Until the month is checked, only users who may read the cash
/// book's documents can see it.
async fn load_authorised_sheet(
    ctx: &RequestContext,
    id: &str,
    asked: &FormState,
    rows_max: u32,
) -> Result<MonthlyStatementData> {
    let (id, after) = (MonthEndId::parse(id).ok_or(Error::NotFound)?, asked.value("after").parse().unwrap_or(0));
    let sheet = ctx.read_transaction(move |tx| load_monthly_statement(tx, id, after, rows_max)).await?;
    ctx.authorise(&sheet.loaded.place_and_ancestor_ids(), Visibility::Public)?;
    if sheet.end.state == MonthEndState::Checked || crate::load::can_read_payment_documents(&sheet.loaded, ctx) {
        Ok(sheet)
    } else {
        Err(Error::NotFound)
    }
}

#[derive(Template)]
#[template(path = "cash/month_end/sheet.html")]
struct MonthSheetPage {
    layout: PageLayout,
    s: MonthSheetView,
    months: String,
    print: String,
    workings: Option<String>,
    first: Option<String>,
    next: Option<String>,
    id: MonthEndId,
}

/// Shows a month's sheet as a web page, with residents' questions beside each line.
pub(super) async fn show_sheet(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let sheet = load_authorised_sheet(&ctx, &id, &asked, SHEET_LINES_PER_PAGE).await?;
    let (id, loaded) = (sheet.end.id, &sheet.loaded);
    Page(MonthSheetPage {
        id,
        layout: PageLayout::for_place(&ctx, &loaded.ancestors),
        s: build_sheet_view(&ctx, &sheet),
        months: format!("{}/months", app::cash::names::cashbook_href(loaded.book.id)),
        print: format!("{}/print", month_end_href(id)),
        workings: crate::load::can_read_payment_documents(loaded, &ctx).then(|| month_end_href(id)),
        first: (!asked.value("after").is_empty()).then(|| monthly_statement_url(id)),
        next: sheet.next.map(|after| format!("{}?after={after}", monthly_statement_url(id))),
    })
    .render_ok()
}

#[derive(Template)]
#[template(path = "cash/month_end/print.html")]
struct MonthSheetPrintPage {
    layout: PageLayout,
    s: MonthSheetView,
    long: bool,
    ask: String,
    qr: String,
    signed: Option<SignedReceipt>,
}

/// Renders the sheet for printing and posting on the notice board.
pub(super) async fn print_sheet(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let sheet = load_authorised_sheet(&ctx, &id, &asked, PRINT_LINES_MAX).await?;
    let (w, s, [_, checker]) = (ctx.locale(), build_sheet_view(&ctx, &sheet), &sheet.names);
    let qr = paper::qr::render_svg(&ctx.absolute_url_for(&s.here), &w.t("month-qr"))
        .map_err(|error| Error::Internal(error.to_string()))?;
    let long = s.lines.len() + s.differences.len() + s.corrections.len() + 2 * sheet.questions.len()
        > LINES_PER_PAPER_SHEET_MAX;
    let layout = PageLayout::for_place(&ctx, &sheet.loaded.ancestors).with_print_style(if long {
        "sheet rows"
    } else {
        "sheet"
    });
    Page(MonthSheetPrintPage {
        signed: load_signed_receipt(
            &ctx,
            civic::record::EntityKind::MonthEnd,
            sheet.end.id.uuid(),
            &sheet.loaded.ancestors,
        )
        .await,
        layout,
        s,
        long,
        ask: w.t1("month-ask-in-person", "name", checker.clone().unwrap_or_default()),
        qr,
    })
    .render_ok()
}
