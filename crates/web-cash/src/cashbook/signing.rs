//! The county says where bills are signed, for its new books and for those that it has.

use app::{OrRefuse, Result};
use askama::Template;
use axum::response::Response;
use civic::cash::cashbook::SigningWay;
use civic::record::AuditVerb;
use civic::token::StrEnum;
use store::UnitOfWork;
use store::cash::cashbook;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

const BOOKS_PER_BATCH: u32 = 200;

#[derive(Template)]
#[template(path = "cash/cashbook/signing.html")]
struct SigningPage {
    layout: PageLayout,
    form: FormState,
    ways: Vec<(String, String)>,
    is_saved: bool,
}

fn list_signing_values(way: Option<SigningWay>) -> FormState {
    FormState::default().with_value("way", way.map(StrEnum::as_str).unwrap_or_default())
}

fn build_page(ctx: &RequestContext, form: FormState, is_saved: bool) -> Page<SigningPage> {
    let ways = ctx.locale().enum_select_options(SigningWay::ALL);
    Page(SigningPage { layout: PageLayout::new(ctx), form, ways, is_saved })
}

pub(super) async fn show_signing(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let way = ctx.read_transaction(|tx| Ok(cashbook::find_county_signing(tx)?)).await?;

    let form = FormState::empty(&ctx.app).showing(&list_signing_values(way));
    build_page(&ctx, form, asked.has_value("saved", "1")).render_ok()
}

fn change_all_books(uow: &mut UnitOfWork<'_, '_>, way: SigningWay) -> Result<()> {
    let mut after = None;
    loop {
        let books = cashbook::list_page(uow.tx, after, BOOKS_PER_BATCH)?;
        let Some(last) = books.last() else { return Ok(()) };
        after = Some(last.id);

        for book in books.iter().filter(|book| book.signing != way && book.ended_on.is_none()) {
            uow.update(&book.change_signing(way, uow.today).refuse()?, AuditVerb::Change)?;
        }
    }
}

pub(super) async fn save_signing(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let role = ctx.authorise_at_any_place()?;
    let Some(way) = form.parse_enum::<SigningWay>("way", &ctx.locale()) else {
        return build_page(&ctx, form, false).render_unprocessable();
    };

    let includes_stored = form.has_value("stored", "1");
    let shown = form.read_shown();
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        shown.check(&list_signing_values(cashbook::find_county_signing(uow.tx)?))?;

        cashbook::set_county_signing(uow, way)?;
        if includes_stored {
            change_all_books(uow, way)?;
        }
        Ok("/bill-signing?saved=1".to_owned())
    })
    .await;
    form.respond_or_redisplay_form(written, "stored", &ctx, async |form| Ok(build_page(&ctx, form, false))).await
}
