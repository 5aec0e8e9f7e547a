//! Opens a village's cash book with its first bank account.

use app::cash::names::cashbook_href;
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::cashbook::LegalBody;
use civic::cash::movement::{AccountFundPair, CashCategory, MovementCause, MovementCauseKind, MovementDraft, Voucher};
use civic::cash::purse::FundPurpose;
use civic::cash::{CashRefusal, Month};
use civic::id::{AccountId, CashbookId, PlaceId};
use civic::money::Fen;
use civic::people::place::{Place, PlaceCode, PlaceLevel};
use civic::people::standing::{StaffRole, Visibility};
use civic::time::Day;
use civic::token::StrEnum;
use store::cash::{cashbook, purse};
use store::people::{place, standing};
use store::{Tx, UnitOfWork};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// The maximum number of staff appointments loaded for one village.
const LOADED_STAFF_APPOINTMENTS_MAX: u32 = 100;

/// Lists the accounts that may be a village's reporter (bookkeeping clerk), with their names. A reporter must not sit
/// on the supervision committee (财会〔2024〕28号).
pub(super) fn list_eligible_reporters(tx: &mut Tx<'_>, village: PlaceId, today: Day) -> Result<Vec<(String, String)>> {
    let village = store::people::place::get_answering(tx, village)?;
    let mut held = standing::list_with_holders(tx, village, today, LOADED_STAFF_APPOINTMENTS_MAX)?;
    held.retain(|one| one.standing.is_valid_on(today));
    let holds = |account, role| held.iter().any(|one| one.standing.account == account && one.standing.role == role);
    let fit = held.iter().filter(|one| {
        one.standing.role == StaffRole::Committee && !holds(one.standing.account, StaffRole::Supervision)
    });
    Ok(fit.filter_map(|one| Some((one.standing.account.to_string(), one.name.clone()?))).collect())
}

/// The account selected in the form as reporter (bookkeeping clerk), if it is eligible.
pub(super) fn parse_reporter_field(
    tx: &mut Tx<'_>,
    village: PlaceId,
    today: Day,
    form: &FormState,
) -> Result<AccountId> {
    let fit = list_eligible_reporters(tx, village, today)?.iter().any(|(id, _)| id == form.value("reporter"));
    AccountId::parse(form.value("reporter")).filter(|_| fit).ok_or(CashRefusal::Reporter).refuse()
}

/// Loads the village with the code from the URL and its ancestors, and authorises the request. Also returns the user's
/// staff role.
async fn load_authorised_village(ctx: &RequestContext, code: &str) -> Result<(Place, Vec<Place>, Option<StaffRole>)> {
    let (code, today) = (PlaceCode::parse(code).ok_or(Error::NotFound)?, ctx.today);
    let (own, ancestors) = ctx
        .read_transaction(move |tx| {
            let (own, ancestors) = place::get_place_and_ancestors(tx, code, today)?;
            Ok((own, ancestors))
        })
        .await?;
    let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
    let role = ctx.authorise(&path, Visibility::Public)?;
    if own.kind.level() == PlaceLevel::Village { Ok((own, ancestors, role)) } else { Err(Error::NotFound) }
}

/// The options of `cash/cashbook/open-fields.html`.
pub struct BookChoices {
    /// The village's legal bodies (committee, collective) that have no cash book yet.
    pub bodies: Vec<(String, String)>,
    pub reporters: Vec<(String, String)>,
}

impl BookChoices {
    pub async fn load(ctx: &RequestContext, village: &Place) -> Result<Self> {
        let id = village.id;
        let today = ctx.today;
        let (books, reporters) = ctx
            .read_transaction(move |tx| {
                Ok((cashbook::list_by_village(tx, id)?, list_eligible_reporters(tx, id, today)?))
            })
            .await?;

        let w = ctx.locale();
        let bodies = LegalBody::ALL.iter().filter(|body| books.iter().all(|book| book.body != **body));
        let name = |body: LegalBody| w.t2("cash-book-name", "village", &village.name, "body", w.enum_label(body));
        Ok(Self { bodies: bodies.map(|body| (body.as_str().to_owned(), name(*body))).collect(), reporters })
    }
}

/// What the fields of `cash/cashbook/open-fields.html` say.
pub struct BookOpening {
    body: LegalBody,
    day: Day,
    amount: Fen,
    typed: FormState,
}

impl BookOpening {
    pub fn prefill_form(ctx: &RequestContext) -> Result<FormState> {
        let form = FormState::empty(&ctx.app).with_value("day", Month::from_day(ctx.today).first_day().to_string());
        Ok(form.with_value("reporter", ctx.account()?.to_string()))
    }

    /// Whether anything is typed into the fields that are not prefilled.
    pub fn is_begun(form: &FormState) -> bool {
        ["name", "digits", "amount"].into_iter().any(|field| !form.value(field).trim().is_empty())
    }

    /// Returns `None` with the errors in the form.
    pub fn parse(form: &mut FormState, w: &Locale) -> Option<Self> {
        let body = form.parse_enum::<LegalBody>("body", w);
        let day = form.parse_day("day", w);
        let amount = Fen::parse_yuan(form.value("amount"));
        if amount.is_none() {
            form.add_error("amount", w.t("cash-open-amount-wrong"));
        }

        Some(Self { body: body?, day: day?, amount: amount?, typed: form.clone() })
    }

    /// Opens the cash book, and books the bank account's opening balance as the organisation's own money.
    pub fn open(&self, uow: &mut UnitOfWork<'_, '_>, village: PlaceId) -> Result<CashbookId> {
        let reporter = parse_reporter_field(uow.tx, village, uow.today, &self.typed)?;
        // Limit how far back the book can start: every month since then must be closed in turn, so a typo in the year
        // could not be undone.
        let earliest = Month::from_day(uow.today.plus_years(-1)).first_day();
        if self.day < earliest {
            return Err(Error::refused(&CashRefusal::BeforeOpening { day: earliest }));
        }

        let bank = (self.typed.value("name"), self.typed.value("digits"));
        let (book, till) = cashbook::open(uow, village, self.body, reporter, self.day, bank)?.refuse()?;

        if self.amount > Fen::default() {
            let cell =
                AccountFundPair { till: till.id, purse: purse::get_or_create_fund(uow, book.id, FundPurpose::Own)?.id };
            let line = MovementDraft::new_incoming(
                cell,
                self.amount,
                CashCategory::Opening,
                MovementCause::without_id(MovementCauseKind::Opening),
            );
            store::cash::book_voucher(uow, &Voucher::from_single_movement(book.id, self.day, line))?.refuse()?;
        }
        Ok(book.id)
    }
}

#[derive(Template)]
#[template(path = "cash/cashbook/open.html")]
struct OpenCashbookFormPage {
    layout: PageLayout,
    form: FormState,
    code: String,
    choices: BookChoices,
}

async fn build_form_page(
    ctx: &RequestContext,
    own: &Place,
    ancestors: &[Place],
    form: FormState,
) -> Result<Page<OpenCashbookFormPage>> {
    Ok(Page(OpenCashbookFormPage {
        layout: PageLayout::for_place(ctx, ancestors),
        form,
        code: own.code.to_string(),
        choices: BookChoices::load(ctx, own).await?,
    }))
}

pub(super) async fn show_open_cashbook_form(ctx: RequestContext, Path(code): Path<String>) -> Result<Response> {
    let (own, ancestors, _) = load_authorised_village(&ctx, &code).await?;
    build_form_page(&ctx, &own, &ancestors, BookOpening::prefill_form(&ctx)?).await?.render_ok()
}

pub(super) async fn open_cashbook(
    ctx: RequestContext,
    Path(code): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (own, ancestors, role) = load_authorised_village(&ctx, &code).await?;
    let Some(opening) = BookOpening::parse(&mut form, &ctx.locale()) else {
        return build_form_page(&ctx, &own, &ancestors, form).await?.render_unprocessable();
    };

    let village = own.id;
    let written = idempotent_write(&ctx, role, &form, move |uow| opening.open(uow, village).map(cashbook_href)).await;
    form.respond_or_redisplay_form(written, "name", &ctx, |form| build_form_page(&ctx, &own, &ancestors, form)).await
}
