//! Surveys: created by the committee, answered by the invited residents, and counted after the last day.

mod manage;

use super::reopen_stage_if_done;
use app::evaluate::MatterWithPlace;
use app::evaluate::survey::{
    ItemResultView, build_result_rows, describe_response_rate, list_item_labels, list_rating_labels,
};
use app::{Error, Locale, OrRefuse, Result, cells};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::evaluate::survey::{self as law, ResponseChannel, SamplingFrame, Survey, SurveyForm, SurveyState};
use civic::id::{PlaceId, SurveyId};
use civic::people::place::format_full_place_name;
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::record::AuditVerb;
use civic::small_counts::{self};
use civic::stage::Stage;
use civic::token::StrEnum;
use store::evaluate::survey;
use store::lifecycle::matter;
use store::people::place;
use store::{Tx, UnauditedWriteReason};
use web::parts::matter::parse_date_fields;
use web::parts::pile::{QuestionnaireScanTarget, ScanBatchKind, ScanBatchTarget, print};
use web::small_counts::{PolledAudienceNotice, load_matter_with_audience};
use web::{
    ExportFormat, FormState, MenuEntry, Page, PageLayout, RequestContext, Route, export_list, idempotent_write,
    redirect_see_other,
};

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/survey", Action::KeepSurvey, MenuEntry::Matters, show_new_form),
        Route::post("/m/{number}/survey", Action::KeepSurvey, create_survey),
        Route::get("/surveys/{id}", Action::ReadPublic, MenuEntry::Consultations, show_survey),
        Route::get("/surveys/{id}/sheet", Action::ReadPublic, MenuEntry::Consultations, print_questionnaire),
        Route::get("/surveys/{id}/answer", Action::AnswerSurvey, MenuEntry::Consultations, show_answer_form),
        Route::post("/surveys/{id}/answer", Action::AnswerSurvey, submit_answer),
        Route::get("/surveys/{id}/keep", Action::KeepSurvey, MenuEntry::Consultations, manage::show_manage_page),
        Route::post("/surveys/{id}/paper", Action::KeepSurvey, manage::enter_paper_questionnaires),
        Route::post("/surveys/{id}/hand-out", Action::KeepSurvey, manage::record_questionnaire_handout),
        Route::post("/surveys/{id}/close", Action::KeepSurvey, manage::close_survey),
    ]
}

#[derive(Template)]
#[template(path = "evaluate/new.html")]
struct NewSurveyPage {
    circle: PolledAudienceNotice,
    v: PageLayout,
    f: FormState,
    number: String,
    title: String,
    frames: Vec<(String, String)>,
    standard: Vec<String>,
}

async fn build_new_survey_page(
    ctx: &RequestContext,
    about: &MatterWithPlace,
    f: FormState,
) -> Result<Page<NewSurveyPage>> {
    let w = ctx.locale();
    Ok(Page(NewSurveyPage {
        circle: PolledAudienceNotice::load(ctx, about, Action::KeepSurvey).await?,
        number: about.number(),
        title: about.title(),
        frames: SamplingFrame::ALL.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one))).collect(),
        standard: vec![w.t("survey-gain"), w.t("survey-happiness"), w.t("survey-security")],
        f,
        v: PageLayout::for_place(ctx, &about.line),
    }))
}

async fn show_new_form(ctx: RequestContext, Path(number): Path<String>, asked: FormState) -> Result<Response> {
    let (about, _) = load_matter_with_audience(&ctx, &number, &asked).await?;
    let f = FormState::empty(&ctx.app)
        .with_value("frame", SamplingFrame::Household.as_str())
        .with_value("from", ctx.today.to_string())
        .with_value("until", ctx.today.plus_days(10).to_string());
    build_new_survey_page(&ctx, &about, f).await?.render_ok()
}

async fn create_survey(ctx: RequestContext, Path(number): Path<String>, mut f: FormState) -> Result<Response> {
    let (about, post) = load_matter_with_audience(&ctx, &number, &f).await?;
    let circle = web::small_counts::polled_place_id(&about);
    let w = ctx.locale();
    let (frame, given) =
        (f.parse_enum::<SamplingFrame>("frame", &w), parse_date_fields(&mut f, ["agreed_on", "from", "until"], &w));
    if let (Some(frame), Some([agreed_on, from, until])) = (frame, given) {
        let id = about.matter.id;
        let rules = ctx.app.rules(ctx.county.id).await?;
        let limit = rules.rules_in_force_at(&about.place_and_ancestor_ids(), ctx.today).max_surveys_per_quarter();
        let typed = f.clone();
        let written = idempotent_write(&ctx, post, &f, move |uow| {
            let own = reopen_stage_if_done(uow, id, Stage::Evaluate)?;
            let form = SurveyForm {
                frame,
                agreed_on,
                agreed_by: typed.value("agreed_by"),
                from,
                until,
                own: typed.value("own"),
            };
            let counts = (
                survey::count_eligible_respondents(uow.tx, circle, frame, uow.today)?,
                survey::count_max_surveys_per_household(uow.tx, circle, law::quarter_bounds(from))?,
            );
            let with = (uow.new_id(), uow.now, uow.today);
            let made = law::create_survey(&own, &form, counts, limit.as_ref(), with)?;
            let made = Survey { place: circle, ..made };
            uow.insert(&made, AuditVerb::Create)?;
            uow.touch_matter_last_activity(own.id)?;
            Ok(format!("/surveys/{}", made.id))
        })
        .await;
        if let Some(done) = f.catch_refusal_as_field_error(written, "from", &ctx)? {
            return Ok(done);
        }
    }
    build_new_survey_page(&ctx, &about, f).await?.render_unprocessable()
}

struct SurveyData {
    survey: Survey,
    about: MatterWithPlace,
}

impl SurveyData {
    fn place_path(&self) -> Vec<PlaceId> {
        self.about.place_and_ancestor_ids()
    }
}

fn load_survey_data(tx: &mut Tx<'_>, id: SurveyId) -> Result<SurveyData> {
    let survey = tx.get(id)?;
    let matter = matter::get_following_merge(tx, survey.matter)?;
    let line = place::ancestors(tx, survey.place)?;
    Ok(SurveyData { survey, about: MatterWithPlace { matter, line } })
}

async fn load_authorised_survey(ctx: &RequestContext, id: &str) -> Result<(SurveyData, Option<StaffRole>)> {
    let id = SurveyId::parse(id).ok_or(Error::NotFound)?;
    let loaded = ctx.read_transaction(move |tx| load_survey_data(tx, id)).await?;
    let post = ctx.authorise(&loaded.place_path(), Visibility::Public)?;
    Ok((loaded, post))
}

#[derive(Template)]
#[template(path = "evaluate/survey.html")]
struct SurveyPage {
    v: PageLayout,
    number: String,
    title: String,
    place: String,
    said: String,
    facts: Vec<(String, String)>,
    items: Vec<String>,
    rows: Vec<ItemResultView>,
    heads: Vec<String>,
    here: String,
    answer: Option<String>,
    keep: Option<String>,
    sheet: Option<String>,
    root: Option<String>,
    thanks: bool,
}

async fn show_survey(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_survey(&ctx, &id).await?;
    let (w, today, path) = (ctx.locale(), ctx.today, loaded.place_path());
    let one = &loaded.survey;
    if let Some(file) = ExportFormat::from_query(&asked) {
        return download_results(&w, one, file).await;
    }
    let span = w.t2("survey-span", "from", w.format_day(&one.from, &today), "until", w.format_day(&one.until, &today));
    let agreed = w.t2("survey-agreed-is", "who", &one.agreed_by, "day", w.format_day(&one.agreed_on, &today));
    let facts = vec![
        (w.t("survey-who"), w.t2("survey-who-is", "n", one.invited, "frame", w.enum_label(one.frame))),
        (w.t("survey-days"), span),
        (w.t("survey-agreed"), agreed),
        (w.t("survey-deleted"), w.format_day(&one.delete_on, &today)),
    ];
    let open = one.check_accepts_answers(today).is_ok();
    let page = SurveyPage {
        number: loaded.about.number(),
        title: loaded.about.title(),
        place: format_full_place_name(&loaded.about.line),
        said: match one.state {
            SurveyState::Open if one.until < today => w.t1("door-count", "day", w.format_day(&one.until, &today)),
            SurveyState::Open if today < one.from => w.t1("door-not-yet", "day", w.format_day(&one.from, &today)),
            _ => describe_response_rate(one, &w),
        },
        facts,
        items: list_item_labels(one, &w),
        rows: build_result_rows(one, &w),
        heads: list_rating_labels(&w),
        here: format!("/surveys/{}", one.id),
        answer: (open && ctx.should_show_button(Action::AnswerSurvey, &path))
            .then(|| format!("/surveys/{}/answer", one.id)),
        keep: ctx.is_allowed(Action::KeepSurvey, &path).then(|| format!("/surveys/{}/keep", one.id)),
        sheet: (one.state == SurveyState::Open && today <= one.until).then(|| format!("/surveys/{}/sheet", one.id)),
        root: one.public_outcome().map(|outcome| outcome.root.clone()),
        thanks: asked.has_value("answered", "1"),
        v: PageLayout::for_place(&ctx, &loaded.about.line),
    };
    Page(page).render_ok()
}

/// Exports the result: rating counts per item, and the numbers who answered and were asked. Suppressed numbers are left
/// out.
async fn download_results(w: &Locale, one: &Survey, file: ExportFormat) -> Result<Response> {
    let steps = ["survey-step-1", "survey-step-2", "survey-step-3", "survey-step-4", "survey-step-5"];
    let [first, second, third, fourth, fifth] = steps;
    let head = ["survey-item", first, second, third, fourth, fifth, "list-answered-n", "list-asked-n"];
    let counted = one.public_outcome().map(|outcome| (outcome.answered, outcome.items.as_slice())).unwrap_or_default();
    let rows = list_item_labels(one, w).into_iter().zip(counted.1).map(|(name, picks)| {
        let [first, second, third, fourth, fifth] =
            small_counts::publishable_counts(*picks).map(|picks| picks.map(Some)).unwrap_or_default();
        cells![name, first, second, third, fourth, fifth, counted.0, one.invited]
    });
    export_list(w, file, "survey", head, rows).await
}

/// Prints the questionnaire. Every copy is the same.
async fn print_questionnaire(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_survey(&ctx, &id).await?;
    let (w, one) = (ctx.locale(), &loaded.survey);
    let head = print::ScannableSheetHeader {
        about: one.id.uuid(),
        within: one.id.uuid(),
        file: "survey",
        back: format!("/surveys/{}", one.id),
        sheet: w.t("survey-title"),
        organ: format_full_place_name(&loaded.about.line),
        title: loaded.about.title(),
        note: w.t("survey-paper-how"),
        foot: w.t1("survey-paper-box", "day", w.format_full_day(&one.until)),
    };
    print::render_scannable_sheet(
        &ctx,
        &asked,
        head,
        crate::tick_sheet::layout_questionnaire(&w, &list_item_labels(one, &w), &list_rating_labels(&w)),
    )
    .await
}

/// Loads the survey to which a batch of scanned questionnaires belongs.
pub async fn load_questionnaire_scan_target(ctx: &RequestContext, id: &str) -> Result<ScanBatchTarget> {
    let (loaded, post) = load_authorised_survey(ctx, id).await?;
    let (w, one, id) = (ctx.locale(), &loaded.survey, loaded.survey.id);
    Ok(ScanBatchTarget {
        about: id.uuid(),
        within: id.uuid(),
        title: loaded.about.title(),
        here: format!("/surveys/{id}/photos"),
        sheet: format!("/surveys/{id}/sheet"),
        by_hand: format!("/surveys/{id}/keep"),
        shut: one.check_accepts_paper_sheets(ctx.today).err().map(|refusal| w.refusal_message(&refusal, &ctx.today)),
        kind: ScanBatchKind::Questionnaires(QuestionnaireScanTarget {
            survey: id,
            items: list_item_labels(one, &w),
            steps: list_rating_labels(&w),
        }),
        line: loaded.about.line.clone(),
        post,
    })
}

#[derive(Template)]
#[template(path = "evaluate/answer.html")]
struct SurveyAnswerPage {
    v: PageLayout,
    f: FormState,
    title: String,
    action: String,
    sheet: String,
    items: Vec<(String, String)>,
    steps: Vec<(String, String)>,
    until: String,
}

fn build_answer_page(ctx: &RequestContext, loaded: &SurveyData, f: FormState) -> Page<SurveyAnswerPage> {
    let w = ctx.locale();
    let id = loaded.survey.id;
    Page(SurveyAnswerPage {
        title: loaded.about.title(),
        action: format!("/surveys/{id}/answer"),
        sheet: format!("/surveys/{id}/sheet"),
        items: (1..).map(|n: usize| format!("pick-{n}")).zip(list_item_labels(&loaded.survey, &w)).collect(),
        steps: ["5", "4", "3", "2", "1"]
            .map(str::to_owned)
            .into_iter()
            .zip(list_rating_labels(&w).into_iter().rev())
            .collect(),
        until: w.format_day(&loaded.survey.until, &ctx.today),
        f,
        v: PageLayout::for_place(ctx, &loaded.about.line),
    })
}

async fn show_answer_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_survey(&ctx, &id).await?;
    if loaded.survey.check_accepts_answers(ctx.today).is_err() {
        return Ok(redirect_see_other(&format!("/surveys/{}", loaded.survey.id)));
    }
    let f = FormState::empty(&ctx.app);
    build_answer_page(&ctx, &loaded, f).render_ok()
}

/// Saves an answer. No idempotency row is stored, since it would link the answer to a session and a time. A repeated
/// submission is refused because the respondent has already taken part.
async fn submit_answer(ctx: RequestContext, Path(id): Path<String>, f: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_survey(&ctx, &id).await?;
    let picks: Vec<u8> = (1..=loaded.survey.question_count())
        .map(|n| f.value(&format!("pick-{n}")).parse::<u8>().unwrap_or(0))
        .collect();
    let (who, own, words) = (ctx.require_acting_resident_id()?, loaded.survey.id, f.value("words").to_owned());
    let written = ctx.write_transaction(None, UnauditedWriteReason::Secret, move |uow| {
        let one = uow.get(own)?;
        let taker = survey::find_respondent_id(uow.tx, (one.place, one.frame), who, uow.today)?;
        let before = match taker {
            Some(taker) => survey::find_participation(uow.tx, own, taker)?,
            None => None,
        };
        let cast = one.validate_online_answer(picks.clone(), &words, (taker.is_some(), before), uow.today, uow.chance);
        let (choice, remark) = cast.refuse()?;
        if let Some(taker) = taker {
            survey::insert_participation(uow.tx, own, taker, ResponseChannel::Phone)?;
        }
        survey::insert_and_shuffle_responses(uow.tx, own, vec![choice], remark.into_iter().collect())?;
        Ok(redirect_see_other(&format!("/surveys/{own}?answered=1")))
    });
    f.respond_or_redisplay_form(written.await, "pick-1", &ctx, async |f| Ok(build_answer_page(&ctx, &loaded, f))).await
}
