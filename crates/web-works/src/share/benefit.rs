//! The form for the numbers of people who benefit from a matter. They are published at once, and a correction creates a
//! new version.

use crate::gate::{ShutGate, find_shut_gate};
use app::evaluate::MatterWithPlace;
use app::{OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::people::standing::Action;
use civic::record::AuditVerb;
use civic::share::benefit::{self as law, BeneficiaryCountsForm};
use civic::stage::Stage;
use store::share::benefit;
use web::parts::matter::load_authorised_matter;
use web::{FormState, MenuEntry, Page, PageLayout, RequestContext, Route, Texts, idempotent_write};

/// The largest count that the form accepts.
const BENEFICIARY_COUNT_MAX: u32 = 9_999_999;

pub(super) const SHARING_TEXTS: Texts =
    Texts::public("basis source title problem process money result failed contact reason")
        .private("income")
        .in_templates("share/benefit share/case-form");

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/benefit", Action::WriteCase, MenuEntry::Matters, show_benefit_form),
        Route::post("/m/{number}/benefit", Action::WriteCase, publish_benefit).texts(SHARING_TEXTS),
    ]
}

#[derive(Template)]
#[template(path = "share/benefit.html")]
struct BenefitFormPage {
    gate: Option<ShutGate>,
    layout: PageLayout,
    form: FormState,
    number: String,
    corrects: bool,
    places: Vec<(String, String)>,
}

async fn build_form_page(
    ctx: &RequestContext,
    about: &MatterWithPlace,
    form: FormState,
) -> Result<Page<BenefitFormPage>> {
    let id = about.matter.id;
    let before = ctx.read_transaction(move |tx| Ok(benefit::list_by_matter(tx, id)?)).await?;
    Ok(Page(BenefitFormPage {
        gate: find_shut_gate(ctx, about, Stage::Share, &form).await?,
        number: about.number(),
        places: count_roll(ctx, about)
            .await?
            .into_iter()
            .map(|(id, name, homes, people)| {
                (id.to_string(), ctx.locale().t3("benefit-place", "name", name, "homes", homes, "people", people))
            })
            .collect(),
        corrects: !before.is_empty(),
        form,
        layout: PageLayout::for_place(ctx, &about.ancestors).with_matter(&about.matter),
    }))
}

async fn show_benefit_form(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let (about, _) = load_authorised_matter(&ctx, &number).await?;
    let form = FormState::empty(&ctx.app);
    build_form_page(&ctx, &about, form).await?.render_ok()
}

async fn publish_benefit(ctx: RequestContext, Path(number): Path<String>, mut f: FormState) -> Result<Response> {
    let (about, role) = load_authorised_matter(&ctx, &number).await?;
    let w = ctx.locale();
    let roll = count_roll(&ctx, &about).await?;
    let ([households, persons], coverage) = parse_reach(&mut f, &roll, &w);
    let (gave_nothing, industry) =
        (f.parse_count("gave_nothing", BENEFICIARY_COUNT_MAX, &w).map(i64::from), parse_industry(&mut f, &w));
    // An empty field means "not counted", not zero.
    let [elderly, children, disabled] = ["elderly", "children", "disabled"]
        .map(|name| f.parse_optional_count(name, BENEFICIARY_COUNT_MAX, &w).flatten().map(i64::from));
    if let (Some(households), Some(persons), Some(gave_nothing), true) =
        (households, persons, gave_nothing, f.is_valid())
    {
        let id = about.matter.id;
        let (typed, to) = (f.clone(), format!("/m/{}#share", about.number()));
        let written = idempotent_write(&ctx, role, &f, move |uow| {
            let own = uow.enter_stage(id, Stage::Share)?.refuse()?;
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
            let one = law::BeneficiaryCounts {
                coverage: coverage.clone(),
                industry: industry.clone(),
                ..law::publish_beneficiary_counts(&own, before.last(), &form, with)?
            };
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

async fn count_roll(ctx: &RequestContext, about: &MatterWithPlace) -> Result<Vec<benefit::PlaceCount>> {
    let (village, today) =
        (civic::people::place::find_village(&about.ancestors).map_or(about.matter.place, |it| it.id), ctx.today);
    ctx.read_transaction(move |tx| Ok(benefit::count_roll_by_place(tx, village, today)?)).await
}

/// Counts the households and persons of the ticked places. Typed numbers can only be lower. Without a tick, the village is their limit.
fn parse_reach(
    form: &mut FormState,
    roll: &[benefit::PlaceCount],
    w: &app::Locale,
) -> ([Option<i64>; 2], Option<(String, i64)>) {
    let ticked: Vec<_> = roll.iter().filter(|(id, ..)| form.has_value("places", &id.to_string())).cloned().collect();
    let sum =
        |all: &[benefit::PlaceCount]| all.iter().fold([0, 0], |[a, b], (_, _, homes, people)| [a + homes, b + people]);
    let [homes, people] = sum(if ticked.is_empty() { roll } else { &ticked });
    let is_typed = roll.is_empty() || ["households", "persons"].iter().any(|name| !form.value(name).trim().is_empty());
    if !is_typed && ticked.is_empty() {
        form.add_error("places", w.t("field-choose"));
    }
    let counts @ [reached, _] = [("households", homes), ("persons", people)].map(|(name, most)| {
        let n = if is_typed { form.parse_count(name, BENEFICIARY_COUNT_MAX, w)?.into() } else { most };
        if n > most && !roll.is_empty() {
            form.add_error(name, w.t1("benefit-above-roll", "n", most));
        }
        Some(n)
    });
    let names: Vec<&str> = ticked.iter().map(|(_, name, ..)| name.as_str()).collect();
    (counts, reached.filter(|_| !roll.is_empty()).map(|n| (names.join("、"), sum(roll)[0] - n)))
}

fn parse_industry(form: &mut FormState, w: &app::Locale) -> Option<law::IndustryFigures> {
    let jobs = form.parse_optional_count("jobs", BENEFICIARY_COUNT_MAX, w).flatten().map(i64::from);
    let income = civic::money::Fen::parse_yuan(form.value("income"));
    if income.is_none() && !form.value("income").trim().is_empty() {
        form.add_error("income", w.t("refusal-bill-amount"));
    }
    let is_stated = jobs.is_some() || income.is_some() || !form.value("source").trim().is_empty();
    if (1..4).contains(&form.value("source").trim().chars().count()) {
        form.add_error("source", w.t("benefit-source-short"));
    }
    is_stated
        .then(|| form.parse_single_line_text("source", law::COUNTING_BASIS_CHARS_MAX, w))?
        .map(|source| law::IndustryFigures { jobs, income, source })
}
