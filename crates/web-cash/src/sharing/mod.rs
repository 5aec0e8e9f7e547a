//! The pages for sharing a year's proceeds: the register of shares, the plan, and the payout.

use accounting::sharing::distribution::{Distribution, DistributionState};
use accounting::sharing::payout::{self, PayoutLine};
use app::cash::load::{CashbookWithPlace, load_cashbook_with_place};
use app::decide::resolution::objection_status::ObjectionStatus;
use app::{Error, Locale, Result};
use civic::cash::bill::{Bill, BillState};
use civic::decide::resolution::PaymentVerdict;
use civic::id::DistributionId;
use civic::people::standing::{Action, StaffRole, Visibility};
use web::{MenuEntry, RequestContext, Route, Texts, WayBack};
mod bank_answer;
mod list;
mod manage;
mod mine;
mod page;
mod register;
mod sheet;
mod steps;
mod tables;

pub use sheet::load_scan_target;

const DISTRIBUTION_TEXTS: Texts = Texts::public("charter reason")
    .private("result carried reserve_rate amount numbers reference")
    .in_templates("cash/sharing/manage");

pub(super) fn routes() -> Vec<Route> {
    let entry = MenuEntry::Sharing;
    vec![
        Route::get("/cashbooks/{id}/distributions", Action::ReadPublic, entry, list::list_distributions),
        Route::post("/cashbooks/{id}/distributions", Action::KeepCash, list::begin_distribution).no_public_text(),
        Route::get("/cashbooks/{id}/shares", Action::ReadCash, entry, tables::show_register),
        Route::get("/cashbooks/{id}/shares/import", Action::KeepCash, entry, register::show_import_form),
        Route::post("/cashbooks/{id}/shares/import", Action::KeepCash, register::import_register)
            .no_public_text()
            .with_table_upload(),
        Route::get("/distributions/{id}", Action::ReadPublic, entry, page::show_distribution),
        Route::get("/distributions/{id}/keep", Action::ReadCash, entry, manage::show_manage_page),
        Route::post("/distributions/{id}/keep", Action::KeepCash, steps::take_board_step)
            .way_back(WayBack::Final("way-back-own"))
            .texts(DISTRIBUTION_TEXTS),
        Route::post("/distributions/{id}/check", Action::CheckAccount, steps::check_plan).texts(DISTRIBUTION_TEXTS),
        Route::post("/distributions/{id}/review", Action::TakeBill, steps::take_township_step)
            .texts(DISTRIBUTION_TEXTS)
            .with_file_uploads(),
        Route::post("/distributions/{id}/answer", Action::KeepCash, bank_answer::record_answer)
            .way_back(WayBack::Final("way-back-own"))
            .no_public_text()
            .with_table_upload(),
        Route::get("/distributions/{id}/paper", Action::ReadCash, entry, manage::download_statement),
        Route::get("/distributions/{id}/lines", Action::ReadCash, entry, tables::show_lines),
        Route::get("/distributions/{id}/signatures", Action::KeepCash, entry, sheet::print_payout_sheet),
        Route::get("/mine/shares", Action::OwnThings, MenuEntry::Mine, mine::show_own_shares),
    ]
}

#[derive(Clone)]
struct DistributionData {
    one: Distribution,
    loaded: CashbookWithPlace,
    /// Unless it was withdrawn.
    bill: Option<Bill>,
    /// Whether a restore asks for a look at the bank before more is paid.
    awaits_bank: bool,
    matter: civic::lifecycle::matter::Matter,
    number: String,
    title: String,
    href: String,
    role: Option<StaffRole>,
    objections: Option<ObjectionStatus>,
    verdict: Option<PaymentVerdict>,
    other_motions: Vec<String>,
    /// How many certificates changed in the past year, and when last.
    changes: (i64, Option<civic::time::Day>),
}

impl DistributionData {
    fn allows(&self, ctx: &RequestContext, action: Action) -> bool {
        ctx.is_allowed(action, &self.loaded.place_and_ancestor_ids())
    }

    /// Whether the resolution fell before any money left. Once some members are paid, the others are owed the same.
    fn is_stopped(&self) -> bool {
        self.is_overturned() && self.one.is_decided_and_unpaid()
    }

    fn is_overturned(&self) -> bool {
        self.one.ground.is_overturned()
    }

    fn list_warnings(&self, w: &Locale) -> Vec<String> {
        let others = self.other_motions.iter().map(|text| w.t1("sharing-other-motion", "text", text));
        let stays_owed = self.is_overturned() && !self.is_stopped() && self.one.state == DistributionState::Paying;
        self.objections
            .map(|status| status.describe(w))
            .into_iter()
            .chain(stays_owed.then(|| w.t("sharing-stays-owed")))
            .chain(others)
            .collect()
    }

    fn is_payable(&self) -> bool {
        self.is_due() && !self.awaits_bank
    }

    fn is_due(&self) -> bool {
        self.one.check_may_pay(self.verdict).is_ok()
            && self.bill.as_ref().is_some_and(payout::is_payable)
            && self.one.lines.iter().any(PayoutLine::is_open)
    }
}

fn format_title(one: &Distribution, w: &Locale) -> String {
    w.t1("sharing-title", "year", one.year.to_string())
}

/// The complaint form. Only the township reads it, so an objection shows nobody's money and does not stop the payment.
pub(crate) fn build_objection_href(loaded: &CashbookWithPlace) -> String {
    format!(
        "/need?at={}&door=staff&about=distribution",
        loaded.ancestors.first().map(|place| place.code.to_string()).unwrap_or_default()
    )
}

async fn load_distribution(ctx: &RequestContext, id: &str) -> Result<DistributionData> {
    let (id, w, today) = (DistributionId::parse(id).ok_or(Error::NotFound)?, ctx.locale(), ctx.today);
    let data = ctx
        .read_transaction(move |tx| {
            let one = tx.get(id)?;
            let matter = tx.get(one.matter)?;
            let resolution = one.resolution.filter(|_| one.state != DistributionState::Withdrawn);
            let is_paid = one.state == DistributionState::Closed;
            let objections = resolution.map(|id| ObjectionStatus::load(tx, id, is_paid, today)).transpose()?.flatten();
            let bill = one.bill.map(|id| tx.get(id)).transpose()?.filter(|bill| bill.state != BillState::Withdrawn);
            let paying = bill.as_ref().filter(|bill| !is_paid && payout::is_payable(bill));
            let bank_refusal = paying.map(|bill| store::restore::bank_check::find_refusal(tx, bill)).transpose()?;

            Ok(DistributionData {
                awaits_bank: bank_refusal.flatten().is_some(),
                objections,
                verdict: app::cash::sharing::find_payment_verdict(tx, &one)?,
                other_motions: if one.is_public() {
                    app::cash::sharing::list_other_passed_motions(tx, &one)?
                } else {
                    Vec::new()
                },
                loaded: load_cashbook_with_place(tx, one.cashbook)?,
                bill,
                number: matter.number.as_ref().map(ToString::to_string).unwrap_or_default(),
                matter,
                title: format_title(&one, &w),
                href: format!("/distributions/{id}"),
                role: None,
                changes: store::cash::holding::count_changes(tx, one.cashbook, one.moved_on.plus_days(-366))?,
                one,
            })
        })
        .await?;
    Ok(DistributionData { role: ctx.authorise(&data.loaded.place_and_ancestor_ids(), Visibility::Public)?, ..data })
}
