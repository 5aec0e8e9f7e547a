//! The form for the numbers of people who benefit from a matter. They are published at once, and a correction creates a
//! new version.

use app::Result;
use app::evaluate::MatterWithPlace;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::people::standing::Action;
use civic::record::AuditVerb;
use civic::share::benefit::{self as law, BeneficiaryCountsForm};
use store::share::benefit;
use web::parts::matter::load_authorised_matter;
use web::{FormState, MenuEntry, Page, PageLayout, RequestContext, Route, idempotent_write};

/// The largest count that the form accepts.
const BENEFICIARY_COUNT_MAX: u32 = 9_999_999;

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/benefit", Action::WriteCase, MenuEntry::Matters, show_benefit_form),
        Route::post("/m/{number}/benefit", Action::WriteCase, publish_benefit),
    ]
}

#[derive(Template)]
#[template(path = "share/benefit.html")]
struct BenefitFormPage {
    v: PageLayout,
    f: FormState,
    number: String,
    title: String,
    corrects: bool,
}

async fn build_form_page(ctx: &RequestContext, about: &MatterWithPlace, f: FormState) -> Result<Page<BenefitFormPage>> {
    let id = about.matter.id;
    let before = ctx.read_transaction(move |tx| Ok(benefit::list_by_matter(tx, id)?)).await?;
    Ok(Page(BenefitFormPage {
        number: about.number(),
        title: about.title(),
        corrects: !before.is_empty(),
        f,
        v: PageLayout::for_place(ctx, &about.line),
    }))
}

async fn show_benefit_form(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let (about, _) = load_authorised_matter(&ctx, &number).await?;
    let f = FormState::empty(&ctx.app);
    build_form_page(&ctx, &about, f).await?.render_ok()
}

async fn publish_benefit(ctx: RequestContext, Path(number): Path<String>, mut f: FormState) -> Result<Response> {
    let (about, post) = load_authorised_matter(&ctx, &number).await?;
    let w = ctx.locale();
    let [households, persons, gave_nothing] = ["households", "persons", "gave_nothing"]
        .map(|name| f.parse_count(name, BENEFICIARY_COUNT_MAX, &w).map(i64::from));
    // An empty field means "not counted", not zero.
    let [elderly, children, disabled] = ["elderly", "children", "disabled"]
        .map(|name| f.parse_optional_count(name, BENEFICIARY_COUNT_MAX, &w).flatten().map(i64::from));
    if let (Some(households), Some(persons), Some(gave_nothing), true) =
        (households, persons, gave_nothing, f.is_valid())
    {
        let id = about.matter.id;
        let (typed, to) = (f.clone(), format!("/m/{}#share", about.number()));
        let written = idempotent_write(&ctx, post, &f, move |uow| {
            let own = uow.get(id)?;
            let before = benefit::list_by_matter(uow.tx, id)?;
            let form = BeneficiaryCountsForm {
                households,
                persons,
                elderly,
                children,
                disabled,
                gave_nothing,
                basis: typed.value("basis"),
                reason: typed.value("reason"),
            };
            let with = (uow.new_id(), uow.now, uow.today);
            let one = law::publish_beneficiary_counts(&own, before.last(), &form, with)?;
            uow.insert(&one, if before.is_empty() { AuditVerb::Create } else { AuditVerb::Correct })?;
            uow.touch_matter_last_activity(id)?;
            Ok(to.clone())
        })
        .await;
        if let Some(done) = f.catch_refusal_as_field_error(written, "basis", &ctx)? {
            return Ok(done);
        }
    }
    build_form_page(&ctx, &about, f).await?.render_unprocessable()
}
