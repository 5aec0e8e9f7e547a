//! The form for manually entered cash book transactions: income, a transfer between accounts, or a transfer between
//! funds.

use app::cash::load::CashbookWithPlace;
use app::cash::names::{account_display_name, cashbook_href, fund_display_name};
use app::{OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::project::ProjectState;
use civic::cash::CashRefusal;
use civic::cash::cashbook::Cashbook;
use civic::cash::movement::{AccountFundPair, CashCategory, MovementDraft, Voucher};
use civic::cash::purse::{FundKind, FundPurpose, Purse};
use civic::cash::typed::{self as law, FundTransferReason, ManualMovementForm};
use civic::id::{FacilityId, ProjectId, PurseId, TillId};
use civic::money::Fen;
use civic::text;
use civic::time::Day;
use civic::title::{Title, Titled};
use civic::token::StrEnum;
use store::build::{final_account, project};
use store::cash::purse::{self, FundWithTitle};
use store::cash::{balance, cashbook, movement, till};
use store::manage::facility;
use store::{Tx, UnitOfWork};
use uuid::Uuid;
use web::parts::cashbook::{fund_movement_href, load_authorised_cashbook};
use web::{FormState, NavLink, Page, PageLayout, RequestContext, idempotent_write};

/// The maximum number of projects or facilities loaded for one village.
const PROJECTS_OR_FACILITIES_LOADED_MAX: u32 = 200;

/// The values of the `kind` field, one for each form.
const MOVEMENT_FORM_KINDS: [&str; 4] = ["in", "tills", "purses", "refund"];

fn parse_form_kind(form: &FormState) -> &'static str {
    MOVEMENT_FORM_KINDS.into_iter().find(|kind| form.has_value("kind", kind)).unwrap_or("in")
}

/// Encodes a fund's purpose (earmark) as a select option value. The fund need not exist yet.
fn earmark_to_option_value(earmark: FundPurpose) -> String {
    let (kind, subject) = (earmark.kind().as_str(), earmark.project_or_facility_id());
    if subject.is_nil() { kind.to_owned() } else { format!("{kind}.{subject}") }
}

/// Lists the book's existing funds, then the funds that a manual entry may create.
fn list_fund_choices(tx: &mut Tx<'_>, book: &Cashbook) -> Result<Vec<FundWithTitle>> {
    let mut all = purse::list_by_book(tx, book.id)?;
    all.sort_by_key(|named| named.purse.earmark.kind());
    let mut more = vec![(FundPurpose::Public(None), None), (FundPurpose::Held, None), (FundPurpose::Land, None)];
    let village = store::people::place::get_answering(tx, book.village)?;
    let served = cashbook::list_served_places(tx, book)?;

    for one in project::list_by_place(tx, village, None, None, None, PROJECTS_OR_FACILITIES_LOADED_MAX)?
        .into_iter()
        .map(|row| row.project)
    {
        let inside = (served.contains(&(one.place, true)) && book.was_created_before_project(&one))
            || all.iter().any(|named| named.purse.earmark.project() == Some(one.id));
        if inside && one.state != ProjectState::Stopped {
            more.push((FundPurpose::Public(Some(one.id)), Some(one.to_title())));
        }
    }
    for row in facility::list_by_place(tx, village, None, None, None, PROJECTS_OR_FACILITIES_LOADED_MAX)? {
        if served.iter().any(|(place, _)| *place == row.facility.place) {
            more.push((FundPurpose::Upkeep(row.facility.id), Some(Title::without_ground(row.facility.sheet.name))));
        }
    }
    more.retain(|(earmark, _)| all.iter().all(|named| named.purse.earmark != *earmark));
    let unmade = |earmark| Purse { id: PurseId::from(Uuid::nil()), cashbook: book.id, earmark };
    all.extend(more.into_iter().map(|(earmark, title)| FundWithTitle { purse: unmade(earmark), title }));
    Ok(all)
}

/// Returns the fund selected in `field`, creating it if it is missing and its project or facility belongs to this book.
fn find_or_create_fund(
    uow: &mut UnitOfWork<'_, '_>,
    book: &Cashbook,
    form: &FormState,
    field: &'static str,
) -> Result<Purse> {
    let (kind, subject) = form.value(field).split_once('.').unwrap_or((form.value(field), ""));
    let earmark = FundKind::parse(kind)
        .and_then(|kind| FundPurpose::from_kind(kind, ProjectId::parse(subject), FacilityId::parse(subject)));
    let earmark = earmark.ok_or(CashRefusal::Choose { field }).refuse()?;
    if let Some(purse) = purse::find_fund_by_earmark(uow.tx, book.id, earmark)? {
        return Ok(purse);
    }
    let ours = match (earmark.project(), earmark.facility()) {
        (Some(id), _) => match uow.tx.find(id)?.filter(|one| one.is_public()) {
            Some(project) => cashbook::serves(uow.tx, book, &project)?,
            None => false,
        },
        (_, Some(id)) => match uow.tx.find(id)? {
            Some(facility) => cashbook::serves(uow.tx, book, &facility)?,
            None => false,
        },
        _ => true,
    };
    ours.then_some(()).ok_or(CashRefusal::OtherBook { field }).refuse()?;
    Ok(purse::get_or_create_fund(uow, book.id, earmark)?)
}

fn parse_account_field(form: &FormState, field: &'static str) -> Result<TillId> {
    TillId::parse(form.value(field)).ok_or(CashRefusal::Choose { field }).refuse()
}

fn build_fund_transfer_draft(
    uow: &mut UnitOfWork<'_, '_>,
    book: &Cashbook,
    f: &FormState,
    form: &ManualMovementForm<'_>,
) -> Result<MovementDraft> {
    let (till, from) = (parse_account_field(f, "till")?, find_or_create_fund(uow, book, f, "purse")?);
    let to = find_or_create_fund(uow, book, f, "to")?;
    if f.value("corrects").trim().is_empty() {
        let accounted = match from.earmark.project().map(|id| uow.get(id)).transpose()? {
            Some(project) => final_account::list_by_project(uow.tx, project.id)?
                .iter()
                .any(|one| one.releases_gifts(&project, uow.today)),
            None => false,
        };
        return Ok(law::draft_fund_transfer(form, till, (&from, &to), FundTransferReason::Choice { accounted })?);
    }
    let number = text::parse_count(f.value("corrects"), u32::MAX).map_or(0, i64::from);
    let old = movement::find_by_number(uow.tx, book.id, number)?.ok_or(CashRefusal::NoMovement).refuse()?;
    let naming = movement::list_active_corrections(uow.tx, old.id)?;
    Ok(law::draft_fund_transfer(form, till, (&from, &to), FundTransferReason::Mistake { old: &old, naming: &naming })?)
}

fn build_movement_draft(uow: &mut UnitOfWork<'_, '_>, book: &Cashbook, f: &FormState) -> Result<MovementDraft> {
    let form =
        ManualMovementForm { amount: f.value("amount"), words: f.value("words"), reference: f.value("reference") };
    match parse_form_kind(f) {
        "purses" => build_fund_transfer_draft(uow, book, f, &form),
        "refund" => {
            let number = text::parse_count(f.value("corrects"), u32::MAX).map_or(0, i64::from);
            let payment = movement::find_by_number(uow.tx, book.id, number)?.ok_or(CashRefusal::NoPayment).refuse()?;
            Ok(law::draft_refund(
                &form,
                parse_account_field(f, "till")?,
                &payment,
                &movement::list_active_corrections(uow.tx, payment.id)?,
            )?)
        }
        "tills" => {
            let from = AccountFundPair {
                till: parse_account_field(f, "till")?,
                purse: find_or_create_fund(uow, book, f, "purse")?.id,
            };
            Ok(law::draft_account_transfer(&form, from, parse_account_field(f, "to")?)?)
        }
        _ => {
            let item = CashCategory::parse(f.value("item")).ok_or(CashRefusal::Choose { field: "item" }).refuse()?;
            Ok(law::draft_income(
                &form,
                item,
                parse_account_field(f, "till")?,
                &find_or_create_fund(uow, book, f, "purse")?,
            )?)
        }
    }
}

#[derive(Template)]
#[template(path = "cash/cashbook/enter.html")]
struct MovementFormPage {
    layout: PageLayout,
    form: FormState,
    name: String,
    book: String,
    title: String,
    kind: &'static str,
    kinds: Vec<NavLink>,
    items: Vec<(String, String)>,
    tills: Vec<(String, String)>,
    /// The select options for the `purse` (fund) field.
    purses: Vec<(String, String)>,
    /// The select options for the `to` field: accounts or funds.
    targets: Vec<(String, String)>,
}

async fn build_form_page(
    ctx: &RequestContext,
    loaded: &CashbookWithPlace,
    mut form: FormState,
) -> Result<Page<MovementFormPage>> {
    let (book, w, kind) = (loaded.book.clone(), ctx.locale(), parse_form_kind(&form));
    let (tills, all, balances) = ctx
        .read_transaction(move |tx| {
            Ok((
                till::list_by_book(tx, book.id)?,
                list_fund_choices(tx, &book)?,
                balance::load_current_balances(tx, book.id)?,
            ))
        })
        .await?;
    let tills = tills.iter().filter(|one| one.is_open());
    let tills: Vec<(String, String)> = tills.map(|one| (one.id.to_string(), account_display_name(&w, one))).collect();
    let choice = |named: &FundWithTitle| (earmark_to_option_value(named.purse.earmark), fund_display_name(&w, named));
    let offered = |named: &&FundWithTitle| match kind {
        "in" => law::accepts_manual_income(named.purse.earmark.kind()),
        _ => named.purse.earmark == FundPurpose::Own || balances.fund_balance(named.purse.id) > Fen::default(),
    };
    if let ("tills", Some((second, _))) = (kind, tills.get(1)) {
        form = form.with_value("to", second.clone());
    }
    let (book, title) = (cashbook_href(loaded.book.id), |kind: &str| w.t(&format!("cash-enter-{kind}")));
    let link =
        |one: &'static str| NavLink { href: format!("{book}/enter?kind={one}"), text: title(one), here: one == kind };
    let items = law::MANUAL_ENTRY_CATEGORIES
        .into_iter()
        .filter(|item| *item != CashCategory::Opening || loaded.book.closed.is_none());
    Ok(Page(MovementFormPage {
        name: loaded.name(&w),
        title: title(kind),
        kinds: MOVEMENT_FORM_KINDS.into_iter().map(link).collect(),
        items: items.map(|item| (item.as_str().to_owned(), w.enum_label(item))).collect(),
        purses: all.iter().filter(offered).map(choice).collect(),
        targets: if kind == "tills" { tills.clone() } else { all.iter().map(choice).collect() },
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
        tills,
        book,
        kind,
        form,
    }))
}

/// Shows the form. A movement's page links here with the number of the movement to correct.
pub(super) async fn show_movement_form(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_cashbook(&ctx, &id).await?;
    let form =
        FormState::empty(&ctx.app).with_value("kind", parse_form_kind(&asked)).with_value("day", ctx.today.to_string());
    let form = asked.all_values("purse").fold(form, |form, purse| form.with_value("purse", purse));
    let corrects = text::parse_count(asked.value("corrects"), u32::MAX).map(|number| number.to_string());
    build_form_page(&ctx, &loaded, form.with_value("corrects", corrects.unwrap_or_default())).await?.render_ok()
}

pub(super) async fn create_movement(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_cashbook(&ctx, &id).await?;
    let day: Option<Day> = form.parse_day("day", &ctx.locale());
    let Some(day) = day else { return build_form_page(&ctx, &loaded, form).await?.render_unprocessable() };
    let (book, typed) = (loaded.book.clone(), form.clone());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let line = build_movement_draft(uow, &book, &typed)?;
        if let Some(reference) = &line.reference {
            law::check_reference_not_booked(&line, &movement::list_by_reference(uow.tx, book.id, reference)?)
                .refuse()?;
        }
        let day = if line.item == CashCategory::Opening { book.opened_on } else { day };
        let booked = cashbook::book_typed_voucher(uow, &Voucher::from_single_movement(book.id, day, line))?.refuse()?;
        Ok(booked
            .first()
            .map_or_else(|| cashbook_href(book.id), |one| format!("{}?done=1", fund_movement_href(one.id))))
    })
    .await;
    let fallback = if parse_form_kind(&form) == "purses" { "corrects" } else { "till" };
    form.respond_or_redisplay_form(written, fallback, &ctx, |form| build_form_page(&ctx, &loaded, form)).await
}
