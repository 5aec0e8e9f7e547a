//! Month-end pages: reconciling the accounts, closing the month, the supervision committee's check, and the public
//! statement.

mod agency;
mod forms;
mod list;
mod page;
mod pairs;
pub(crate) mod sheet;
mod till;

use accounting::month_end::comparison::AccountReconciliation;
use accounting::month_end::{MonthEnd, MonthEndStep, SupervisionVerdict};
use app::cash::load::CashbookWithPlace;
use app::{Error, Locale, Result};
use civic::cash::till::CashOrBankKind;
use civic::id::{MonthEndId, TillId};
use civic::money::Fen;
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::steps::Steps;
use civic::time::Day;
use store::cash::month_end;
use web::{MenuEntry, RequestContext, Route, Texts, WayBack};

const MONTH_END_TEXTS: Texts = Texts::public("remark finding name words")
    .private("amount")
    .in_templates("cash/month_end/month cash/month_end/settle");

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/cashbooks/{id}/months", Action::ReadPublic, MenuEntry::Months, list::list_months)
            .with_page_caching(),
        Route::get("/month-ends/{id}", Action::ReadCash, MenuEntry::Months, page::show_month),
        Route::post("/month-ends/{id}/close", Action::KeepCash, page::close_month)
            .way_back(WayBack::FinalForOthers("way-back-month"))
            .no_public_text(),
        Route::post("/month-ends/{id}/check", Action::CheckAccount, page::record_verdict).texts(MONTH_END_TEXTS),
        Route::get("/month-ends/{id}/list", Action::UploadAgencyList, MenuEntry::Months, agency::show_upload_form),
        Route::post("/month-ends/{id}/list", Action::UploadAgencyList, agency::upload_list)
            .no_public_text()
            .with_table_upload(),
        Route::post("/month-ends/{id}/totals", Action::OverseeCash, agency::confirm_totals)
            .way_back(WayBack::FinalForOthers("way-back-agency"))
            .no_public_text(),
        Route::post("/month-ends/{id}/ties", Action::KeepCash, agency::tie_lines)
            .way_back(WayBack::FinalForOthers("way-back-agency"))
            .texts(Texts::public("words-# copy-#").in_templates("cash/month_end/agency"))
            .with_fields_for_each_row(),
        Route::get("/month-ends/{id}/sheet", Action::ReadPublic, MenuEntry::Months, sheet::show_sheet)
            .with_page_caching(),
        Route::get("/month-ends/{id}/print", Action::ReadPublic, MenuEntry::Months, sheet::print_sheet)
            .with_page_caching(),
        Route::get(
            "/month-ends/{id}/tills/{till}",
            Action::ReadCash,
            MenuEntry::Months,
            till::show_account_reconciliation,
        ),
        Route::post("/month-ends/{id}/tills/{till}/balance", Action::KeepCash, till::save_closing_balance)
            .no_public_text(),
        Route::post("/month-ends/{id}/tills/{till}/export", Action::KeepCash, till::import_bank_export)
            .no_public_text()
            .with_table_upload(),
        Route::post("/month-ends/{id}/tills/{till}/drop", Action::KeepCash, till::remove_explained_difference)
            .no_public_text(),
        Route::get(
            "/month-ends/{id}/tills/{till}/name",
            Action::KeepCash,
            MenuEntry::Months,
            forms::show_difference_form,
        ),
        Route::post("/month-ends/{id}/tills/{till}/name", Action::KeepCash, forms::add_difference)
            .texts(MONTH_END_TEXTS),
        Route::get(
            "/month-ends/{id}/tills/{till}/book",
            Action::KeepCash,
            MenuEntry::Months,
            forms::show_missing_bank_line_form,
        ),
        Route::post("/month-ends/{id}/tills/{till}/book", Action::KeepCash, forms::book_missing_bank_line)
            .texts(MONTH_END_TEXTS),
        Route::post("/month-ends/{id}/tills/{till}/pair", Action::KeepCash, pairs::decide_pair).no_public_text(),
        Route::post("/month-ends/{id}/review", Action::OverseeCash, page::record_review).texts(MONTH_END_TEXTS),
    ]
}

pub fn month_end_href(id: MonthEndId) -> String {
    format!("/month-ends/{id}")
}

fn account_reconciliation_href(id: MonthEndId, till: TillId) -> String {
    format!("/month-ends/{id}/tills/{till}")
}

/// A month-end closing with its cash book and the reconciliation results for some of its accounts.
struct MonthEndData<T> {
    end: MonthEnd,
    loaded: CashbookWithPlace,
    compared: T,
}

impl<T> MonthEndData<T> {
    /// Whether the current user may change the month, which must be open.
    fn can_edit(&self, ctx: &RequestContext) -> bool {
        self.end.allows(MonthEndStep::Reconcile)
            && ctx.is_allowed(Action::KeepCash, &self.loaded.place_and_ancestor_ids())
    }
}

/// Loads a month-end closing and runs `compare` on it. Authorises the request first, because comparing reads many rows.
async fn load_authorised_month<T: Send + 'static>(
    ctx: &RequestContext,
    id: &str,
    compare: impl Fn(&mut store::Tx<'_>, &MonthEnd) -> store::Result<T> + Send + 'static,
) -> Result<(MonthEndData<T>, Option<StaffRole>)> {
    let id = MonthEndId::parse(id).ok_or(Error::NotFound)?;
    let (end, loaded) = ctx
        .read_transaction(move |tx| {
            let end = tx.get(id)?;
            let loaded = app::cash::load::load_cashbook_with_place(tx, end.cashbook)?;
            Ok((end, loaded))
        })
        .await?;
    let role = ctx.authorise(&loaded.place_and_ancestor_ids(), Visibility::Public)?;
    let own = end.clone();
    let compared = ctx.read_transaction(move |tx| Ok(compare(tx, &own)?)).await?;
    Ok((MonthEndData { end, loaded, compared }, role))
}

/// Like `load_authorised_month`, for a single account. Returns 404 for an account of another cash book.
async fn load_authorised_reconciliation(
    ctx: &RequestContext,
    (id, till): &(String, String),
) -> Result<(MonthEndData<AccountReconciliation>, Option<StaffRole>)> {
    let till = TillId::parse(till).ok_or(Error::NotFound)?;
    load_authorised_month(ctx, id, move |tx, end| month_end::reconcile_one_account(tx, end, till)).await
}

/// The state of a month in a few words.
fn describe_state(end: &MonthEnd, w: &Locale, today: Day) -> String {
    match &end.check {
        Some(check) if check.verdict == SupervisionVerdict::Doubted => w.t("month-doubted"),
        _ if today <= end.month.last_day() => w.t("month-running"),
        _ => w.enum_label(end.state),
    }
}

/// The reconciliation table of an account (till): from the stated balance, through the explained differences, to the
/// book's balance.
struct ReconciliationView {
    name: String,
    href: String,
    stated: (String, String),
    /// For each difference: index within the month, name, kind and day, signed amount.
    differences: Vec<(usize, String, String, String)>,
    /// The part of the balance difference that is still unexplained, with its sign.
    gap: Option<String>,
    book: String,
    matched: Option<String>,
    /// Warnings for the person who checks the month.
    alarms: Vec<String>,
}

fn format_signed_amount(amount: Fen) -> String {
    format!("{}{}", if amount.as_i64() < 0 { '−' } else { '+' }, Fen::new(amount.as_i64().abs()))
}

fn build_reconciliation_view(
    end: &MonthEnd,
    found: &AccountReconciliation,
    w: &Locale,
    today: Day,
) -> ReconciliationView {
    let (till, none) = (&found.till, || w.t("month-no-figure"));
    let label = w.t(if till.kind == CashOrBankKind::Bank { "month-bank-says" } else { "month-counted" });
    let differences = end.differences_for_account(till.id).map(|(at, one)| {
        (
            at,
            one.name.clone(),
            w.join_list(&[&w.enum_label(one.kind), &w.format_day(&one.day, &today)]),
            format_signed_amount(one.balance_adjustment()),
        )
    });
    let lines = end.statement_for_account(till.id).map_or(0, |one| one.lines.len());
    ReconciliationView {
        name: app::cash::names::account_display_name(w, till),
        href: account_reconciliation_href(end.id, till.id),
        stated: (label, found.stated.map_or_else(none, |sum| sum.to_string())),
        differences: differences.collect(),
        gap: (found.gap != Fen::default()).then(|| format_signed_amount(found.gap)),
        book: found.book.to_string(),
        alarms: pairs::list_alarms(end, found, w, today),
        matched: (lines > 0).then(|| match found.matched {
            Some(n) if n == lines => w.t1("month-all-matched", "n", lines),
            Some(n) => w.t2("month-some-matched", "n", lines, "matched", n),
            None => w.t("month-too-large"),
        }),
    }
}
