//! Exports bills as a spreadsheet. The accounting agency uploads it again with its voucher numbers, to book many bills
//! at once.

use super::compare::{CellDifference, compare_upload_with_grid};
use super::pages::{describe_difference, detect_locale, detect_period};
use super::sheets::new_grid_with_header;
use super::tables::check_row_limit;
use app::cash::export::bills::{BILL_COLUMNS, VOUCHER_COLUMN_INDEX, build_row};
use app::cash::export::labels::CashbookExportLabels;
use app::cash::load::CashbookWithPlace;
use app::{Error, Locale, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::cash::bill::Bill;
use civic::cash::period::Period;
use civic::id::CashbookId;
use civic::people::table::{RowError, unmarked};
use civic::record::AuditVerb;
use paper::sheet::{CellContent, SheetGrid};
use store::Tx;
use store::cash::bill;
use table::Table;
use web::parts::cashbook::load_authorised_cashbook;
use web::parts::import_upload::ImportPageConfig;
use web::{FormState, RequestContext, idempotent_write, read_table_upload};

/// The number of bills read per query.
const BILLS_PER_QUERY: u32 = 2000;
const INVOICE_DATE_COLUMN_INDEX: usize = 1;
const STATE_COLUMN_INDEX: usize = 16;

/// Lists the bills whose invoice date is in the period, ordered by number.
fn list_bills_invoiced_in_period(tx: &mut Tx<'_>, book: CashbookId, period: Period) -> Result<Vec<Bill>> {
    let (mut all, mut after) = (Vec::new(), Some(0));
    while let Some(number) = after {
        let page = bill::list_page(tx, book, number, BILLS_PER_QUERY)?;
        after = page.last().map(|last| last.number);
        all.extend(page.into_iter().filter(|one| period.contains(one.says.dated)));
        all = check_row_limit(all)?;
    }
    Ok(all)
}

fn build_grid(bills: &[Bill], labels: &CashbookExportLabels, period: Period) -> SheetGrid {
    let mut grid = new_grid_with_header(labels, "export-bills", Some(period), BILL_COLUMNS);
    for one in bills {
        grid.push_data_row(build_row(one, labels).map(CellContent::Value));
    }
    grid.push_column_totals(&labels.w.t("export-total"), &[4, 5]);
    grid
}

pub(super) fn load_bills_grid(tx: &mut Tx<'_>, labels: &CashbookExportLabels, period: Period) -> Result<SheetGrid> {
    Ok(build_grid(&list_bills_invoiced_in_period(tx, labels.book_id(), period)?, labels, period))
}

/// The changes that importing the accounting agency's spreadsheet would make. The plan may be applied only if `faults`
/// is empty.
#[derive(Default)]
struct VoucherImportPlan {
    /// The bills with their new voucher numbers.
    taken: Vec<Bill>,
    /// The rows that change nothing.
    known: Vec<usize>,
    faults: Vec<String>,
}

impl VoucherImportPlan {
    /// Builds the plan from an uploaded table. Only an empty voucher number may be filled in. A bill's state is not
    /// compared, because an earlier import may have changed it.
    fn from_table(tx: &mut Tx<'_>, ctx: &RequestContext, book: CashbookId, table: &Table) -> Result<Self> {
        let (w, period) = (ctx.locale(), detect_period(table, Some(INVOICE_DATE_COLUMN_INDEX), ctx.today));
        let (labels, bills) = (
            CashbookExportLabels::load_for_book(tx, book, &detect_locale(table, &w))?,
            list_bills_invoiced_in_period(tx, book, period)?,
        );
        let comparison = compare_upload_with_grid(table, &build_grid(&bills, &labels, period), 1);
        let mut plan = Self::default();
        plan.faults.extend(comparison.unknown.iter().map(|row| w.t1("bills-import-unknown", "row", row.number)));
        for known in comparison.known {
            let fills = |one: &&CellDifference| one.column == VOUCHER_COLUMN_INDEX && one.held.is_empty();
            let counts = |one: &&CellDifference| {
                one.column != STATE_COLUMN_INDEX && !(one.column == VOUCHER_COLUMN_INDEX && one.found.is_empty())
            };
            let changed = known.differences.iter().filter(counts).find(|one| !fills(one));
            match (changed, known.differences.iter().find(fills).zip(bills.get(known.at))) {
                (Some(changed), _) => plan.faults.push(describe_difference(table, known.row, changed, &w)),
                (None, Some((voucher, bill))) => {
                    match tx.get(bill.id)?.record_agency_booking(unmarked(&voucher.found), ctx.today) {
                        Ok(taken) => plan.taken.push(taken),
                        Err(no) => plan.faults.push(w.t2(
                            "ledger-rows",
                            "rows",
                            known.row.number,
                            "text",
                            w.refusal_message(&no, &ctx.today),
                        )),
                    }
                }
                (None, None) => plan.known.push(known.row.number),
            }
        }
        plan.faults.truncate(50);
        Ok(plan)
    }

    /// The form value that confirms this import plan: the numbers of the bills that it changes, as ranges.
    fn confirmation_value(&self) -> String {
        table::row_ranges(self.taken.iter().filter_map(|one| usize::try_from(one.number).ok()))
    }
}

fn build_import_pages<'a>(loaded: &'a CashbookWithPlace, w: &Locale) -> ImportPageConfig<'a> {
    ImportPageConfig::new(
        ["bills-import", "bills-import-text", "compare-hint"],
        (super::export_files_url(loaded.book.id), loaded.name(w)),
        &loaded.ancestors,
    )
}

pub(super) async fn show_import_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_cashbook(&ctx, &id).await?;
    build_import_pages(&loaded, &ctx.locale()).show_form(&ctx, FormState::empty(&ctx.app))
}

fn render_preview(
    ctx: &RequestContext,
    loaded: &CashbookWithPlace,
    plan: VoucherImportPlan,
    form: FormState,
) -> Result<Response> {
    let w = ctx.locale();
    if !plan.faults.is_empty() {
        return build_import_pages(loaded, &w).show_errors(ctx, form, plan.faults);
    }
    let mut summary = vec![if plan.taken.is_empty() {
        w.t("ledger-import-same")
    } else {
        w.t1("bills-import-new", "n", plan.taken.len())
    }];
    summary.extend(
        (!plan.known.is_empty())
            .then(|| w.t1("bills-import-known", "rows", table::row_ranges(plan.known.iter().copied()))),
    );
    let line = |one: &Bill| {
        let text = w.t3(
            "bills-import-line",
            "n",
            one.number,
            "purpose",
            &one.says.purpose,
            "voucher",
            one.voucher.clone().unwrap_or_default(),
        );
        (String::new(), text)
    };
    let sections = vec![(w.t("export-bills"), plan.taken.iter().map(line).collect())];
    let confirm = if plan.taken.is_empty() { Vec::new() } else { vec![("take".to_owned(), plan.confirmation_value())] };
    build_import_pages(loaded, &w).show_report(ctx, form, summary, sections, confirm)
}

/// Responds with the preview, or imports if the form confirms a preview.
pub(super) async fn submit_import(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_cashbook(&ctx, &id).await?;
    let (w, text) = (ctx.locale(), read_table_upload(&ctx, &mut form, BILL_COLUMNS).await?);
    let table =
        match web::parts::import_upload::parse_upload(&ctx, text, BILL_COLUMNS, |table, _| Ok(table.clone())).await? {
            Ok(_) if form.has_value("back", "1") => return build_import_pages(&loaded, &w).show_form(&ctx, form),
            Ok(table) => table,
            Err(faults) => return build_import_pages(&loaded, &w).show_errors(&ctx, form, faults),
        };
    let (sender, book, take) = (ctx.clone(), loaded.book.id, form.confirmation("take").to_owned());
    let answer = if take.is_empty() {
        let plan = ctx.read_transaction(move |tx| VoucherImportPlan::from_table(tx, &sender, book, &table)).await;
        plan.and_then(|plan| render_preview(&ctx, &loaded, plan, form.clone()))
    } else {
        idempotent_write(&ctx, role, &form, move |uow| {
            let plan = VoucherImportPlan::from_table(uow.tx, &sender, book, &table)?;
            if plan.confirmation_value() != take || !plan.faults.is_empty() {
                return Err(Error::refused(&RowError::new(0, 0, "ledger-import-changed", "")));
            }
            for one in &plan.taken {
                uow.update(one, AuditVerb::Confirm)?;
            }
            Ok(app::cash::bill::bill_list_url(book))
        })
        .await
    };
    super::respond_or_show_errors(answer, build_import_pages(&loaded, &w), &ctx, form)
}
