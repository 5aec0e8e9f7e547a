//! The download page of a cash book, and the comparison of a re-uploaded table with the book.

use super::compare::{CellDifference, compare_upload_with_grid};
use super::tables::{EXPORT_TABLES, ExportTable};
use super::{drafts, params, sheets, write_journal_csv};
use app::cash::export::labels::CashbookExportLabels;
use app::cash::load::CashbookWithPlace;
use app::{Error, Lang, Locale, Result};
use askama::Template;
use axum::body::Bytes;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::Month;
use civic::cash::day_price::WorkdayPrice;
use civic::cash::period::Period;
use civic::money::Fen;
use civic::people::standing::Action;
use civic::people::table::mask_long_numbers;
use civic::time::Day;
use table::{Row, Table};
use web::parts::cashbook::load_authorised_cashbook;
use web::parts::import_upload::{ImportPageConfig, ReportSection};
use web::{
    ExportFormat, FormState, Page, PageLayout, RequestContext, export_sheets_with_formulas, read_table_upload,
    stream_download,
};

struct ExportTableView {
    name: &'static str,
    title: String,
    text: String,
    /// Links to the table's import and comparison pages, as (URL, label).
    links: Vec<(String, String)>,
}

#[derive(Template)]
#[template(path = "cash/export/files.html")]
struct ExportFilesPage {
    layout: PageLayout,
    form: FormState,
    book: (String, String),
    action: String,
    tables: Vec<ExportTableView>,
    links: Vec<(String, String)>,
}

fn build_files_page(ctx: &RequestContext, loaded: &CashbookWithPlace, form: FormState) -> Page<ExportFilesPage> {
    let (w, book, path) =
        (ctx.locale(), app::cash::names::cashbook_href(loaded.book.id), loaded.place_and_ancestor_ids());
    let link = |action: Action, href: String, key: &str| ctx.is_allowed(action, &path).then(|| (href, w.t(key)));
    let view = |kind: &ExportTable| {
        let own = match kind.name {
            "journal" => link(Action::KeepCash, format!("{book}/import"), "journal-import"),
            "bills" => link(Action::TakeBill, format!("{book}/voucher-numbers"), "bills-import"),
            _ => None,
        };
        let links = own
            .into_iter()
            .chain(link(Action::ReadCash, format!("{book}/compare/{}", kind.name), "compare-title"))
            .collect();
        ExportTableView {
            name: kind.name,
            title: w.t(&kind.title_key()),
            text: w.t(&format!("export-{}-text", kind.name)),
            links,
        }
    };
    let at = loaded.ancestors.first().map(|place| place.code.to_string()).unwrap_or_default();
    let links = [
        link(Action::ReadCash, format!("/cash-reports?at={at}"), "report-title"),
        link(Action::ReadRecord, format!("/audit-bundles?at={at}"), "audit-bundle-title"),
    ];
    Page(ExportFilesPage {
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
        form,
        action: super::export_files_url(loaded.book.id),
        tables: EXPORT_TABLES.iter().map(view).collect(),
        links: links.into_iter().flatten().collect(),
        book: (book.clone(), loaded.name(&w)),
    })
}

/// Streams the journal as CSV while the client downloads it.
fn stream_journal_csv(ctx: &RequestContext, loaded: &CashbookWithPlace, period: Period, name: &str) -> Response {
    let (send, response) = stream_download(&format!("{name}.csv"), "text/csv; charset=utf-8");
    let (reader, book) = (ctx.clone(), loaded.book.id);
    tokio::task::spawn_blocking(move || {
        let put = |text: String| {
            send.blocking_send(Ok(Bytes::from(text))).map_err(|_| std::io::Error::other("the reader left"))
        };
        if write_journal_csv(reader.app.db(), reader.county.id, book, period, &reader.locale(), put).is_err() {
            let _ = send.blocking_send(Err(std::io::Error::other("the journal cannot be read")));
        }
    });
    response
}

async fn export_table(
    ctx: &RequestContext,
    loaded: &CashbookWithPlace,
    table: &str,
    period: Period,
    price: Option<WorkdayPrice>,
) -> Result<Response> {
    let code = loaded.ancestors.first().map(|place| place.code.to_string()).unwrap_or_default();
    let (name, book, w) = (format!("{table}-{code}-{}", period.until), loaded.book.id, ctx.locale());
    let grids = match (table, ExportTable::find_by_name(table)) {
        ("journal-csv", _) => return Ok(stream_journal_csv(ctx, loaded, period, &name.replace("-csv", ""))),
        ("drafts", _) => {
            let read = ctx.read_transaction(move |tx| {
                let labels = CashbookExportLabels::load_for_book(tx, book, &w)?;
                drafts::build_voucher_and_ledger_grids(tx, &labels, period, price.as_ref())
            });
            read.await?
        }
        (_, Some(kind)) => {
            let read = ctx.read_transaction(move |tx| {
                let labels = CashbookExportLabels::load_for_book(tx, book, &w)?;
                let cross =
                    (kind.name == "balances").then(|| sheets::build_balance_matrix(tx, &labels, period)).transpose()?;
                Ok(cross.into_iter().chain([(kind.grid)(tx, &labels, period)?]).collect::<Vec<_>>())
            });
            read.await?
        }
        (_, None) => return Err(Error::NotFound),
    };
    export_sheets_with_formulas(ExportFormat::Workbook, &name, grids).await
}

/// Shows the download page, or sends the file named by the `table` parameter.
pub(super) async fn show_or_download_exports(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_cashbook(&ctx, &id).await?;
    let mut form = params::with_default_period(&ctx, form);
    let table = form.value("table").to_owned();
    if table.is_empty() {
        return build_files_page(&ctx, &loaded, form).render_ok();
    }
    let period = params::parse_period(&ctx, &mut form);
    let price = if table == "drafts" { params::parse_workday_price(&ctx, &mut form) } else { None };
    if let Some(period) = period.filter(|_| form.is_valid()) {
        let made = export_table(&ctx, &loaded, &table, period, price).await;
        if let Some(made) = form.catch_refusal_as_field_error(made, "until", &ctx)? {
            return Ok(made);
        }
    }
    build_files_page(&ctx, &loaded, form).render_unprocessable()
}

/// Returns the locale in which the table was exported: English if its header is all ASCII.
pub(super) fn detect_locale(table: &Table, w: &Locale) -> Locale {
    let is_english = table.header.row.filled().all(|name| name.is_ascii());
    if is_english == (w.lang == Lang::En) { w.clone() } else { w.other_language_locale() }
}

/// Returns the period covered by the days, months or years in a column, or the year to date if it has none.
pub(super) fn detect_period(table: &Table, column: Option<usize>, today: Day) -> Period {
    let days = |text: &str| {
        let year = || text.parse().ok().and_then(|year| Day::new(year, 1, 1).zip(Day::new(year, 12, 31)));
        let month = || Month::parse(text).map(|month| (month.first_day(), month.last_day()));
        let day =
            || table::date(text).ok().and_then(|date| Day::new(date.year, date.month, date.day)).map(|day| (day, day));
        year().or_else(day).or_else(month)
    };
    let all = table.rows.iter().filter_map(|row| days(table.text(row, column?)));
    let span = all.reduce(|(from, until), (first, last)| (from.min(first), until.max(last)));
    span.map_or_else(|| Period::year_to_date(today), |(from, until)| Period { from, until })
}

pub(super) fn describe_difference(table: &Table, row: &Row, one: &CellDifference, w: &Locale) -> String {
    let cell = table.cell(row, one.column).map(|cell| cell.name()).unwrap_or_default();
    w.t3("compare-differs", "cell", cell, "found", mask_long_numbers(&one.found), "held", &one.held)
}

fn build_compare_form<'a>(loaded: &'a CashbookWithPlace, kind: &ExportTable, w: &Locale) -> ImportPageConfig<'a> {
    let back = (super::export_files_url(loaded.book.id), w.join_list(&[&loaded.name(w), &w.t(&kind.title_key())]));
    ImportPageConfig::new(["compare-title", "compare-text", "compare-hint"], back, &loaded.ancestors)
}

async fn load_book_and_table(
    ctx: &RequestContext,
    (id, table): &(String, String),
) -> Result<(CashbookWithPlace, &'static ExportTable)> {
    let (loaded, _) = load_authorised_cashbook(ctx, id).await?;
    let kind = ExportTable::find_by_name(table).ok_or(Error::NotFound)?;
    Ok((loaded, kind))
}

pub(super) async fn show_compare_form(ctx: RequestContext, Path(path): Path<(String, String)>) -> Result<Response> {
    let (loaded, kind) = load_book_and_table(&ctx, &path).await?;
    build_compare_form(&loaded, kind, &ctx.locale()).show_form(&ctx, FormState::empty(&ctx.app))
}

/// Returns a message for each total that does not equal the sum of its rows.
fn list_wrong_totals(table: &Table, kind: &ExportTable, w: &Locale) -> Vec<String> {
    let summed = kind.columns.iter().enumerate().filter(|(_, column)| column.once);
    let wrong = summed.filter_map(|(at, _)| {
        Some((table.header.index(at)?, table.check_sum(at, |text| table::money(text, table.unit(at)).ok())?))
    });
    // The journal's total leaves out the opening balance.
    let labels = [w, &w.other_language_locale()].map(|w| w.enum_label(civic::cash::movement::CashCategory::Opening));
    let opening = || table.rows.iter().filter(|row| row.cells.iter().any(|cell| labels.contains(cell)));
    wrong
        .filter(|(at, one)| {
            opening().filter_map(|row| table::money(row.get(*at), "").ok()).fold(one.stated, i64::saturating_add)
                != one.found
        })
        .map(|(at, one)| {
            w.t3("ledger-row-sum", "row", one.row, "column", at + 1, "found", Fen::new(one.found).to_string())
        })
        .collect()
}

/// Reports every difference between an uploaded table and the cash book. Writes nothing.
pub(super) async fn compare_upload(
    ctx: RequestContext,
    Path(path): Path<(String, String)>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, kind) = load_book_and_table(&ctx, &path).await?;
    let (w, text) = (ctx.locale(), read_table_upload(&ctx, &mut form, kind.columns).await?);
    let mut table =
        match web::parts::import_upload::parse_upload(&ctx, text, kind.columns, |table, _| Ok(table.clone())).await? {
            Ok(table) => table,
            Err(faults) => return build_compare_form(&loaded, kind, &w).show_errors(&ctx, form, faults),
        };
    app::cash::names::renew_fund_names(&mut table);
    let (book, words, period) =
        (loaded.book.id, detect_locale(&table, &w), detect_period(&table, kind.when, ctx.today));
    let grid = ctx.read_transaction(move |tx| {
        let labels = CashbookExportLabels::load_for_book(tx, book, &words)?;
        (kind.grid)(tx, &labels, period)
    });
    let answer = grid.await.and_then(|grid| {
        let found = compare_upload_with_grid(&table, &grid, kind.keys);
        let changed = found
            .known
            .iter()
            .flat_map(|known| known.differences.iter().map(|one| describe_difference(&table, known.row, one, &w)));
        let unknown = found
            .unknown
            .iter()
            .map(|row| w.t2("ledger-rows", "rows", row.number, "text", mask_long_numbers(&row.text())));
        let lists = [
            ("compare-changed", changed.chain(list_wrong_totals(&table, kind, &w)).collect()),
            ("compare-unknown", unknown.collect()),
            ("compare-missing", found.missing),
        ];
        let section = |(key, lines): (&str, Vec<String>)| {
            (w.t(key), lines.into_iter().map(|line| (String::new(), line)).collect())
        };
        let sections: Vec<ReportSection> = lists.into_iter().map(section).collect();
        let differences: usize = sections.iter().map(|(_, lines)| lines.len()).sum();
        let same = found.known.iter().filter(|known| known.differences.is_empty()).count();
        let summary = if differences == 0 {
            w.t1("compare-same", "n", same)
        } else {
            w.t2("compare-other", "same", same, "n", differences)
        };
        build_compare_form(&loaded, kind, &w).show_report(&ctx, form.clone(), vec![summary], sections, Vec::new())
    });
    super::respond_or_show_errors(answer, build_compare_form(&loaded, kind, &w), &ctx, form)
}
