//! The form in which the committee adds money to a facility's upkeep fund (purse), or returns some to the village.
//! Spending from the fund always needs a bill.

use crate::manage::facility::load_authorised_facility;
use app::{OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::CashRefusal;
use civic::cash::movement::{AccountFundPair, CashCategory, MovementCause, MovementCauseKind, MovementDraft, Voucher};
use civic::cash::purse::FundPurpose;
use civic::money::Fen;
use store::cash::{cashbook, purse, till};
use web::parts::facility::FacilityData;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// The kinds of upkeep money movement that the form offers, as (value, translation key).
const TRANSACTION_KIND_OPTIONS: [(&str, &str); 4] = [
    ("aside", "upkeep-money-aside"),
    ("subsidy", "upkeep-money-subsidy"),
    ("rent", "upkeep-money-rent"),
    ("back", "upkeep-money-back"),
];

#[derive(Template)]
#[template(path = "manage/upkeep/money.html")]
struct UpkeepTransactionPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    href: String,
    ways: Vec<(String, String)>,
}

fn build_upkeep_transaction_page(
    ctx: &RequestContext,
    loaded: &FacilityData,
    form: FormState,
) -> Page<UpkeepTransactionPage> {
    let w = ctx.locale();
    let ways = TRANSACTION_KIND_OPTIONS.iter().map(|(value, key)| ((*value).to_owned(), w.t(key))).collect();
    Page(UpkeepTransactionPage {
        about: loaded.caption(&w),
        href: loaded.href(),
        ways,
        form,
        layout: loaded.page_layout(ctx),
    })
}

pub(super) async fn show_upkeep_transaction_form(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_facility(&ctx, &number).await?;
    build_upkeep_transaction_page(
        &ctx,
        &loaded,
        FormState::empty(&ctx.app).with_value("way", "aside").with_value("day", ctx.today.to_string()),
    )
    .render_ok()
}

pub(super) async fn record_upkeep_transaction(
    ctx: RequestContext,
    Path(number): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let ((loaded, role), w) = (load_authorised_facility(&ctx, &number).await?, ctx.locale());
    let way = TRANSACTION_KIND_OPTIONS.iter().map(|(value, _)| *value).find(|value| form.has_value("way", value));
    let amount = Fen::parse_yuan(form.value("amount")).filter(|amount| *amount > Fen::default());
    if way.is_none() {
        form.add_error("way", w.t("field-choose"));
    }
    if amount.is_none() {
        form.add_error("amount", w.t("upkeep-money-no-amount"));
    }
    let (Some(way), Some(amount), Some(day)) = (way, amount, form.parse_day("day", &w)) else {
        return build_upkeep_transaction_page(&ctx, &loaded, form).render_unprocessable();
    };
    let (id, href) = (loaded.facility.id, loaded.href());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let facility = uow.get(id)?;
        let book = cashbook::find_serving(uow.tx, &facility)?.ok_or(CashRefusal::NoBook).refuse()?.id;
        let till = till::main(uow.tx, book)?.id;
        let own = AccountFundPair { till, purse: purse::get_or_create_fund(uow, book, FundPurpose::Own)?.id };
        let upkeep = AccountFundPair { till, purse: purse::get_or_create_fund(uow, book, FundPurpose::Upkeep(id))?.id };
        // Mark income as manually entered, so that it can be reversed in the cash book. A transfer needs no such mark,
        // because the opposite transfer undoes it.
        let (typed, moved) = (
            MovementCause::without_id(MovementCauseKind::Typed),
            MovementCause::with_id(MovementCauseKind::Upkeep, id),
        );
        let draft = match way {
            "aside" => MovementDraft::new_transfer(own, upkeep, amount, moved),
            "back" => MovementDraft::new_transfer(upkeep, own, amount, moved),
            "rent" => MovementDraft::new_incoming(upkeep, amount, CashCategory::Rent, typed),
            _ => MovementDraft::new_incoming(upkeep, amount, CashCategory::Subsidy, typed),
        };
        store::cash::book_voucher(
            uow,
            &Voucher::from_single_movement(book, day, MovementDraft { facility: Some(id), ..draft }),
        )?
        .refuse()?;
        Ok(format!("{href}/upkeep?year={}#account", day.year()))
    })
    .await;
    form.respond_or_redisplay_form(written, "amount", &ctx, async |form| {
        Ok(build_upkeep_transaction_page(&ctx, &loaded, form))
    })
    .await
}
