//! The form that begins a matter's satisfaction survey.

use crate::gate::{ShutGate, find_shut_gate};
use app::evaluate::MatterWithPlace;
use app::evaluate::survey::open_questionnaire;
use app::{OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::sample::SAMPLE_SIZE_MAX;
use civic::evaluate::survey::SamplingFrame;
use civic::people::standing::Action;
use civic::stage::Stage;
use civic::token::StrEnum;
use store::evaluate::survey;
use surveys::satisfaction::{SurveyForm, draft_satisfaction_survey};
use surveys::survey::Survey;
use web::parts::matter::parse_date_fields;
use web::small_counts::{PolledAudienceNotice, load_matter_with_audience};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};
#[derive(Template)]
#[template(path = "evaluate/new.html")]
struct NewSurveyPage {
    gate: Option<ShutGate>,
    circle: PolledAudienceNotice,
    layout: PageLayout,
    form: FormState,
    number: String,
    frames: Vec<(String, String)>,
    standard: Vec<String>,
}

async fn build_new_survey_page(
    ctx: &RequestContext,
    about: &MatterWithPlace,
    form: FormState,
) -> Result<Page<NewSurveyPage>> {
    let w = ctx.locale();
    Ok(Page(NewSurveyPage {
        gate: find_shut_gate(ctx, about, Stage::Evaluate, &form).await?,
        circle: PolledAudienceNotice::load(ctx, about, Action::KeepSurvey).await?,
        number: about.number(),
        frames: SamplingFrame::ALL.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one))).collect(),
        standard: vec![w.t("survey-gain"), w.t("survey-happiness"), w.t("survey-security")],
        form,
        layout: PageLayout::for_place(ctx, &about.ancestors).with_matter(&about.matter),
    }))
}

pub(super) async fn show_new_form(
    ctx: RequestContext,
    Path(number): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (about, _) = load_matter_with_audience(&ctx, &number, &asked).await?;
    let form = FormState::empty(&ctx.app)
        .with_value("frame", SamplingFrame::Household.as_str())
        .with_value("from", ctx.today.to_string())
        .with_value("until", ctx.today.plus_days(10).to_string());
    build_new_survey_page(&ctx, &about, form).await?.render_ok()
}

pub(super) async fn create_survey(
    ctx: RequestContext,
    Path(number): Path<String>,
    mut f: FormState,
) -> Result<Response> {
    let (about, role) = load_matter_with_audience(&ctx, &number, &f).await?;
    let circle = web::small_counts::polled_place_id(&about);
    let w = ctx.locale();
    let (frame, given) =
        (f.parse_enum::<SamplingFrame>("frame", &w), parse_date_fields(&mut f, ["agreed_on", "from", "until"], &w));
    if let (Some(frame), Some([agreed_on, from, until]), Some(size)) =
        (frame, given, f.parse_optional_count("size", SAMPLE_SIZE_MAX, &w))
    {
        let id = about.matter.id;
        let rules = ctx.app.rules(ctx.county.id).await?;
        let limit = rules.rules_in_force_at(&about.place_and_ancestor_ids(), ctx.today).max_surveys_per_quarter();
        let typed = f.clone();
        let zh = ctx.locale().with_language(app::Lang::Zh);
        let ticked = ["survey-belonging", "survey-achievement"]
            .iter()
            .filter(|_| f.has_value("belonging", "1"))
            .map(|key| zh.t(key));
        let items = ticked.chain([f.value("own").to_owned()]).collect::<Vec<_>>().join("\n");

        let written = idempotent_write(&ctx, role, &f, move |uow| {
            let own = uow.enter_stage(id, Stage::Evaluate)?.refuse()?;
            let form = SurveyForm { frame, agreed_on, agreed_by: typed.value("agreed_by"), from, until, own: &items };
            let counts = (
                survey::count_eligible_respondents(uow.tx, circle, frame, uow.today)?,
                survey::count_max_surveys_per_household(uow.tx, circle, civic::time::quarter_bounds(from))?,
            );
            let with = (uow.new_id(), uow.now, uow.today);
            let made = draft_satisfaction_survey(&own, &form, counts, limit.as_ref(), with)?;
            let made = Survey { place: circle, ..made };
            size.map_or(Ok(()), |_| made.check_can_be_sampled()).refuse()?;
            open_questionnaire(uow, made.clone(), size.map(|n| (n, typed.value("lot_method"))), limit.as_ref())?;
            Ok(format!("/surveys/{}", made.id))
        })
        .await;
        if let Some(done) = f.catch_refusal_as_field_error(written, "from", &ctx)? {
            return Ok(done);
        }
    }
    build_new_survey_page(&ctx, &about, f).await?.render_unprocessable()
}
