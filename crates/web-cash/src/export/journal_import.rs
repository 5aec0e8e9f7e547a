//! Imports a journal from a spreadsheet: a preview, then one write.

use super::tables::{SHEET_ROWS_MAX, check_row_limit};
use app::cash::export::labels::CashbookExportLabels;
use app::cash::load::CashbookWithPlace;
use app::cash::names::{account_display_name, cashbook_href, fund_table_name};
use app::table_errors::describe_row_errors;
use app::{Error, Locale, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::cash::booking::BookingContext;
use civic::cash::movement::Voucher;
use civic::cash::period::Period;
use civic::id::CashbookId;
use civic::people::table::RowError;
use civic::refusal::Refuse;
use importers::ledger::journal::{self as law, JOURNAL_COLUMNS, JournalImportPlan, JournalRow, TargetCashbook};
use std::collections::{BTreeMap, BTreeSet};
use store::cash::{balance, export, movement};
use store::{Tx, UnitOfWork};
use table::plain;
use web::parts::cashbook::load_authorised_cashbook;
use web::parts::import_upload::{ImportPageConfig, ImportTotal};
use web::{FormState, RequestContext, idempotent_write, read_table_upload};

fn build_import_pages<'a>(loaded: &'a CashbookWithPlace, w: &Locale) -> ImportPageConfig<'a> {
    let words = ["journal-import", "journal-import-text", "journal-import-hint"];
    ImportPageConfig::new(words, (super::export_files_url(loaded.book.id), loaded.name(w)), &loaded.ancestors)
}

pub(super) async fn show_import_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_cashbook(&ctx, &id).await?;
    build_import_pages(&loaded, &ctx.locale()).show_form(&ctx, FormState::empty(&ctx.app))
}

/// A parsed journal spreadsheet.
struct JournalImport {
    ctx: RequestContext,
    book: CashbookId,
    rows: Vec<JournalRow>,
    /// For each expected column, its number in the file.
    columns: Vec<usize>,
}

impl JournalImport {
    /// Loads the movements that the rows may match: those of their days, and any others with their numbers or
    /// references.
    fn load_candidate_movements(&self, tx: &mut Tx<'_>) -> Result<Vec<civic::cash::movement::Movement>> {
        let days = || self.rows.iter().map(|row| row.day);
        let Some((from, until)) = days().min().zip(days().max()) else { return Ok(Vec::new()) };
        let mut all =
            check_row_limit(export::list_movements(tx, self.book, Period { from, until }, 0, SHEET_ROWS_MAX + 1)?)?;
        let there: BTreeSet<i64> = all.iter().map(|one| one.number).collect();
        for row in self.rows.iter().filter(|row| row.number.is_none_or(|number| !there.contains(&number))) {
            all.extend(row.number.map(|number| movement::find_by_number(tx, self.book, number)).transpose()?.flatten());
            if let Some(reference) = row.reference.as_deref().filter(|reference| !reference.is_empty()) {
                all.extend(movement::list_by_reference(tx, self.book, reference)?);
            }
        }
        Ok(all)
    }

    fn build_plan(&self, tx: &mut Tx<'_>) -> Result<(JournalImportPlan, CashbookExportLabels)> {
        let (ctx, w) = (&self.ctx, self.ctx.locale());
        let labels = CashbookExportLabels::load_for_book(tx, self.book, &w)?;
        let (tills, purses, other) = (labels.tills.values(), labels.purses.values(), w.other_language_locale());
        let ground = BookingContext {
            book: labels.loaded.book.clone(),
            tills: tills.clone().cloned().collect(),
            purses: purses.clone().map(|one| one.purse.clone()).collect(),
            balances: balance::load_current_balances(tx, self.book)?,
            last: movement::get_last_number(tx, self.book)?,
            named: Vec::new(),
            hold: None,
        };
        let book = TargetCashbook {
            ground,
            tills: tills
                .flat_map(|one| {
                    [account_display_name(&w, one), account_display_name(&other, one), one.name.clone()]
                        .map(|name| (one.id, plain(&name)))
                })
                .collect(),
            purses: purses
                .flat_map(|one| [&w, &other].map(|w| (one.purse.id, plain(&fund_table_name(w, one)))))
                .collect(),
            movements: self.load_candidate_movements(tx)?,
        };
        let mut plan = law::plan_import(&self.rows, &book, (ctx.now, ctx.today), &mut ctx.app.entropy());
        plan.balance_before = book.ground.balances.total();
        for fault in &mut plan.faults {
            fault.column =
                fault.column.checked_sub(1).and_then(|wanted| self.columns.get(wanted)).copied().unwrap_or(0);
        }
        Ok((plan, labels))
    }

    fn apply_import(&self, uow: &mut UnitOfWork<'_, '_>, form: &FormState) -> Result<String> {
        let (plan, _) = self.build_plan(uow.tx)?;
        let previewed = confirmation_fields(&plan).iter().all(|(name, value)| form.value(name) == value.as_str());
        if !previewed || plan.new.is_empty() || !plan.faults.is_empty() || !plan.refusals.is_empty() {
            return Err(Error::refused(&RowError::new(0, 0, "ledger-import-changed", "")));
        }
        for (_, voucher) in &plan.new {
            store::cash::cashbook::book_typed_voucher(uow, voucher)?.map_err(|no| Error::refused(&no))?;
        }
        Ok(cashbook_href(self.book))
    }
}

/// Builds the form fields that confirm an import plan. Each row's description gets its own field, because the
/// moderation check reads form fields.
fn confirmation_fields(plan: &JournalImportPlan) -> BTreeMap<String, String> {
    let words = plan
        .new
        .iter()
        .filter_map(|(row, voucher)| Some((format!("words-{row}"), voucher.lines.first()?.words.clone()?)));
    words.chain([("take".to_owned(), table::row_ranges(plan.new.iter().map(|(row, _)| *row)))]).collect()
}

fn build_preview_row(row: usize, voucher: &Voucher, labels: &CashbookExportLabels) -> (String, String) {
    let w = &labels.w;
    let parts = voucher.lines.iter().flat_map(|one| {
        let ([till, purse], [to_till, _]) =
            (labels.account_and_fund_labels(one.from.or(one.to)), labels.account_and_fund_labels(one.from.and(one.to)));
        [
            w.format_full_day(&voucher.day),
            w.enum_label(one.item),
            w.format_money(&one.amount),
            one.words.clone().unwrap_or_default(),
            purse,
            till,
            to_till,
        ]
    });
    let parts: Vec<String> = parts.collect();
    (
        String::new(),
        w.t2("ledger-rows", "rows", row, "text", w.join_list(&parts.iter().map(String::as_str).collect::<Vec<_>>())),
    )
}

fn render_preview(
    ctx: &RequestContext,
    loaded: &CashbookWithPlace,
    (plan, labels): &(JournalImportPlan, CashbookExportLabels),
    form: FormState,
) -> Result<Response> {
    let w = ctx.locale();
    let mut faults = describe_row_errors(&w, &plan.faults, &ctx.today);
    let said = plan.refusals.iter().map(|(row, refusal)| {
        let column =
            refusal.field().and_then(|field| w.try_translate(&format!("journal-column-{field}"))).unwrap_or_default();
        (*row, w.join_list(&[&column, &w.refusal_message(refusal, &ctx.today)]))
    });
    for group in table::group(said, |(_, text)| text.clone()) {
        let rows = table::row_ranges(group.iter().map(|(row, _)| *row));
        faults.extend(group.first().map(|(_, text)| w.t2("ledger-rows", "rows", &rows, "text", text)));
    }
    if !faults.is_empty() {
        return build_import_pages(loaded, &w).show_errors(ctx, form, faults);
    }
    let mut summary = vec![if plan.new.is_empty() {
        w.t("ledger-import-same")
    } else {
        w.t1("journal-import-new", "n", plan.new.len())
    }];
    summary.extend(
        (!plan.known.is_empty())
            .then(|| w.t1("ledger-import-known", "rows", table::row_ranges(plan.known.iter().copied()))),
    );
    let sections = vec![(
        w.t("ledger-import-new"),
        plan.new.iter().map(|(row, voucher)| build_preview_row(*row, voucher, labels)).collect(),
    )];
    let confirm = if plan.new.is_empty() { Vec::new() } else { confirmation_fields(plan).into_iter().collect() };
    let balance = ImportTotal {
        label: w.t("import-total-balance"),
        before: w.format_money(&plan.balance_before),
        after: w.format_money(&plan.compute_balance_after()),
    };
    build_import_pages(loaded, &w).with_totals([balance]).show_report(ctx, form, summary, sections, confirm)
}

/// Responds with the preview, or imports if the form confirms a preview.
pub(super) async fn submit_import(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_cashbook(&ctx, &id).await?;
    let (w, text) = (ctx.locale(), read_table_upload(&ctx, &mut form, JOURNAL_COLUMNS).await?);
    let read = web::parts::import_upload::parse_upload(&ctx, text, JOURNAL_COLUMNS, |table, words| {
        let mut table = table.clone();
        app::cash::names::renew_fund_names(&mut table);
        Ok((law::read_rows(&table, words)?, table.header.columns.iter().map(|at| at.map_or(0, |at| at + 1)).collect()))
    });
    let (mut rows, columns) = match read.await? {
        Ok(_) if form.has_value("back", "1") => return build_import_pages(&loaded, &w).show_form(&ctx, form),
        Ok(read) => read,
        Err(faults) => return build_import_pages(&loaded, &w).show_errors(&ctx, form, faults),
    };
    // If the user rewrote a row's description after the moderation check flagged it, use the form's text instead of
    // the spreadsheet's.
    for row in rows.iter_mut().filter(|_| !form.table_step.is_redrawn) {
        if let Some(sent) = form.all_values(&format!("words-{}", row.row)).next() {
            row.words = Some(sent.to_owned());
        }
    }
    let (import, sent) = (JournalImport { ctx: ctx.clone(), book: loaded.book.id, rows, columns }, form.clone());
    let answer = if form.confirmation("take").is_empty() {
        let planned = ctx.read_transaction(move |tx| import.build_plan(tx)).await;
        planned.and_then(|planned| render_preview(&ctx, &loaded, &planned, sent))
    } else {
        idempotent_write(&ctx, role, &form, move |uow| import.apply_import(uow, &sent)).await
    };
    super::respond_or_show_errors(answer, build_import_pages(&loaded, &w), &ctx, form)
}
