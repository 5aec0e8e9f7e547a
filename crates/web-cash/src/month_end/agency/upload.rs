//! The upload of the agency's journal.

use crate::month_end::{MonthEndData, load_authorised_month, month_end_href};
use accounting::month_end::MonthEnd;
use app::cash::month_end::agency::save_list;
use app::cash::names::month_name;
use app::table_errors::describe_row_errors;
use app::{Lang, Locale, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::cash::agency_list::{AgencyLine, AgencyList, ListSource};
use civic::money::Fen;
use civic::people::place::find_village;
use civic::people::table::RowError;
use civic::record::AuditVerb;
use importers::ledger::agency_list::{
    AGENCY_COLUMNS, JournalMonth, JournalTarget, LeftOutReason, LeftOutRows, read_journal,
};
use std::sync::mpsc;
use store::Tx;
use store::cash::month_end;
use web::parts::import_upload::{ImportPageConfig, labels_in_both_languages};
use web::{FormState, RequestContext, idempotent_write, read_reviewed_table_upload, redirect_see_other};

/// The grid's own remarks pass through the browser, and quote headings and the names of sheets.
const GRID_REMARKS_CHARS_MAX: usize = 2000;

impl<T> MonthEndData<T> {
    fn build_upload_pages(&self, ctx: &RequestContext) -> ImportPageConfig<'_> {
        let locale = ctx.locale();
        let title = locale.join_list(&[&self.loaded.name(&locale), &month_name(&locale, self.end.month)]);
        let (about, button) = match self.name_source(ctx) {
            ListSource::Township => ("agency-upload-text-township", "agency-upload-go-township"),
            ListSource::Village => ("agency-upload-text", "agency-upload-go"),
        };

        let words = ["agency-upload", about, "agency-upload-hint"];
        ImportPageConfig {
            button,
            ..ImportPageConfig::new(words, (month_end_href(self.end.id), title), &self.loaded.ancestors)
        }
    }
}

pub(in crate::month_end) async fn show_upload_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (found, _) = load_authorised_month(&ctx, &id, |_, _| Ok(())).await?;
    if found.end.check_may_upload(&found.loaded.book, found.name_source(&ctx), ctx.today).is_err() {
        return Ok(redirect_see_other(&month_end_href(found.end.id)));
    }

    found.build_upload_pages(&ctx).show_form(&ctx, FormState::empty(&ctx.app))
}

/// Totals and balances are named without their figures, which the township must take from its own book.
fn describe_left_out(reason: LeftOutReason, rows: &LeftOutRows, locale: &Locale) -> String {
    let numbers = locale.join_names(&table::list_row_ranges(rows.numbers.iter().copied()));
    let with_sums = |key| {
        locale.t3(
            key,
            "rows",
            &numbers,
            "came",
            locale.format_money(&rows.came),
            "went",
            locale.format_money(&rows.went),
        )
    };

    match reason {
        LeftOutReason::Earlier => with_sums("agency-left-out-earlier"),
        LeftOutReason::Later => with_sums("agency-left-out-later"),
        LeftOutReason::Total => locale.t1("agency-left-out-total", "rows", &numbers),
        LeftOutReason::Balance => locale.t1("agency-left-out-balance", "rows", &numbers),
        LeftOutReason::Text => locale.t1("agency-left-out-text", "rows", &numbers),
    }
}

fn build_list(month: JournalMonth, grid_remarks: &str, locale: &Locale) -> AgencyList {
    let grid_remarks: String = grid_remarks.chars().take(GRID_REMARKS_CHARS_MAX).collect();
    let sentences = month.left_out.iter().map(|(reason, rows)| describe_left_out(*reason, rows, locale));
    let sentences = sentences.chain(grid_remarks.lines().map(table::visible).filter(|remark| !remark.is_empty()));

    let left_out = sentences.collect::<Vec<_>>().join("\n");
    AgencyList { lines: month.lines, left_out, ..AgencyList::without_lines(month.opening) }
}

fn load_opening_and_previous_lines(tx: &mut Tx<'_>, end: &MonthEnd) -> store::Result<(Fen, Vec<AgencyLine>)> {
    let previous = month_end::find_by_month(tx, end.cashbook, end.month.previous())?;
    let lines = previous.and_then(|previous| previous.agency).map(|list| list.lines).unwrap_or_default();

    Ok((month_end::load_opening(tx, end)?, lines))
}

/// An error without faults means that the form has its own, or an open question.
async fn read_upload(
    ctx: &RequestContext,
    form: &mut FormState,
    target: JournalTarget,
) -> Result<std::result::Result<JournalMonth, Vec<RowError>>> {
    let locale = ctx.locale();
    let owner = ctx.authorised_place().map(|id| id.uuid()).unwrap_or_default();

    // The journal is read during the grid's review, because only the proof finds what must be asked.
    let (sender, receiver) = mpsc::channel();
    let text = read_reviewed_table_upload(ctx, form, AGENCY_COLUMNS, owner, move |table, review| {
        let words = |key: &str| labels_in_both_languages(&locale, key);
        _ = sender.send(read_journal(table, review, &words, &target));
    })
    .await?;

    Ok(text.and(receiver.try_recv().ok()).unwrap_or(Err(Vec::new())))
}

/// Needs no preview: the month's page shows the list, and another upload replaces it.
pub(in crate::month_end) async fn upload_list(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (found, role) = load_authorised_month(&ctx, &id, load_opening_and_previous_lines).await?;
    let locale = ctx.locale();
    let pages = found.build_upload_pages(&ctx);

    let (opening, previous_lines) = found.compared.clone();
    let target = JournalTarget {
        from: found.loaded.book.opened_on.max(found.end.month.first_day()),
        today: ctx.today,
        opening,
        previous_lines,
        village: find_village(&found.loaded.ancestors).map(|village| village.name.clone()).unwrap_or_default(),
    };
    let list = match read_upload(&ctx, &mut form, target).await? {
        Ok(month) => build_list(month, form.value("table_note"), &locale),
        Err(faults) => return pages.show_errors(&ctx, form, describe_row_errors(&locale, &faults, &ctx.today)),
    };

    let id = found.end.id;
    let source = found.name_source(&ctx);
    let rules = ctx.app.rules(ctx.county.id).await?;
    let zh = ctx.app.locale(Lang::Zh);

    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let end = uow.get(id)?;
        end.check_may_upload(&uow.get(end.cashbook)?, source, uow.today).refuse()?;

        let opening = month_end::load_opening(uow.tx, &end)?;
        let list = end.take_uploaded_list(list.clone(), opening, source, uow.today);
        save_list(uow, &rules, &zh, (end, AuditVerb::Import), list)?;
        Ok(month_end_href(id))
    })
    .await;
    crate::export::respond_or_show_errors(written, pages, &ctx, form)
}
