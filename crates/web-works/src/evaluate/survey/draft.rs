//! A field survey before it opens: pasted questions, their preview, and the plan.

use super::begin::{Host, find_matter_within};
use super::load::{SurveyData, load_for_host, load_survey};
use super::question_view::QuestionView;
use super::readings::{ReadingView, list_readings, read_corrections};
use app::blocking::run_blocking;
use app::evaluate::survey::localise_questionnaire;
use app::evaluate::survey::open_questionnaire;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::evaluate::survey::SamplingFrame;
use civic::id::PlaceId;
use civic::people::place::{Place, find_village};
use civic::record::AuditVerb;
use civic::refusal::TextFieldError;
use civic::rules::ValueWithRuleRef;
use paper::file_format::detect_format;
use store::evaluate::survey;
use store::people::place;
use surveys::import::{
    Corrections, Finding, FindingKind, Imported, PASTED_CHARS_MAX, asks_forbidden_data, parse_corrected_text,
    read_xlsform,
};
use surveys::survey::{Survey, SurveyState, SurveyTemplate, TITLE_CHARS_MAX};
use web::parts::matter::parse_date_fields;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

pub(super) const SAMPLE_SIZE_MAX: u32 = 9_999_999;
const OFFERED_VILLAGES_MAX: u32 = 2_000;

#[derive(Template)]
#[template(path = "evaluate/survey/paste.html")]
pub(super) struct PastePage {
    layout: PageLayout,
    form: FormState,
    places: Vec<(String, String)>,
}

/// A host asks its own place, or one just below.
async fn list_place_options(ctx: &RequestContext, host: &Host) -> Result<Vec<(String, String)>> {
    let (own, today) = (host.body.place, ctx.today);
    let below = ctx.read_transaction(move |tx| Ok(place::list_children(tx, own, today, "", 300)?)).await?;
    Ok(host.ancestors.first().into_iter().chain(&below).map(|one| (one.id.to_string(), one.name.clone())).collect())
}

pub(super) async fn build_paste_page(ctx: &RequestContext, host: &Host, form: FormState) -> Result<Page<PastePage>> {
    Ok(Page(PastePage {
        layout: PageLayout::for_place(ctx, &host.ancestors),
        form,
        places: list_place_options(ctx, host).await?,
    }))
}

/// Reads the file or the pasted text, and returns that text. Without both, the questions of `kept` stay.
async fn read_questions(
    form: &FormState,
    kept: Option<&Survey>,
    corrections: Corrections,
) -> Result<(Imported, String)> {
    let file = form.uploads("file").map(|one| one.bytes.clone()).find(|bytes| !bytes.is_empty());
    // Word ends lines with vertical tabs and pages with form feeds. Leading lines stay, so that line numbers match the field.
    let source = form.value("text").replace("\r\n", "\n").replace(['\r', '\u{b}', '\u{c}', '\u{2028}'], "\n");
    let pasted = civic::text::parse_optional_multiline_text(&source, PASTED_CHARS_MAX)
        .map_err(TextFieldError::for_field("text"))
        .refuse()?;
    let (mut imported, source) = match (file, pasted, kept) {
        (Some(_), Some(_), _) if kept.is_none_or(|one| one.details.source != source) => {
            return Err(Error::invalid("survey-text-or-file", Some("file")));
        }
        (Some(bytes), ..) => {
            run_blocking(move || match table::Book::read(&bytes, table::Limits::OFFICE) {
                Ok(book)
                    if table::is_workbook(&bytes)
                        && detect_format(&bytes).is_none_or(|format| format.name != "Word") =>
                {
                    Ok((read_xlsform(&book.sheets, asks_forbidden_data), String::new()))
                }
                Err(
                    table::Error::TooLarge
                    | table::Error::TooManyRows { .. }
                    | table::Error::TooManySheets { .. }
                    | table::Error::CellTooLong { .. },
                ) => Err(Error::invalid("survey-file-large", Some("file"))),
                Err(table::Error::OldOrLocked) => Err(Error::invalid("survey-file-old", Some("file"))),
                _ => Err(Error::invalid("survey-file-other", Some("file"))),
            })
            .await?
        }
        (_, Some(_), _) => {
            run_blocking(move || Ok::<_, Error>((parse_corrected_text(&source, corrections), source))).await?
        }
        (_, _, Some(one)) if one.details.source.is_empty() => {
            let (questionnaire, findings) = (one.questionnaire().into_owned(), one.details.findings.clone());
            (
                Imported {
                    title: one.title.clone().unwrap_or_default(),
                    questionnaire,
                    findings,
                    ..Imported::default()
                },
                String::new(),
            )
        }
        _ => return Err(Error::invalid("survey-paste-empty", Some("text"))),
    };
    if imported.findings.iter().any(|one| one.kind == FindingKind::MissingSheet) {
        return Err(Error::invalid("survey-finding-missing_sheet", Some("file")));
    }
    if !form.value("title").trim().is_empty() {
        form.value("title").clone_into(&mut imported.title);
    } else if imported.title.is_empty() {
        // A browser forgets the chosen file, so a missing title must not send the form back.
        imported.title = imported.questionnaire.questions.first().map_or("?", |one| one.label.as_str()).to_owned();
    }
    if form.value("title").trim().is_empty() {
        imported.title = civic::text::truncate(&imported.title, TITLE_CHARS_MAX - 1);
    }
    Ok((imported, source))
}

pub(super) async fn create_draft(ctx: &RequestContext, host: &Host, form: FormState) -> Result<Response> {
    let written = async {
        let chosen = list_place_options(ctx, host).await?.into_iter().find(|(id, _)| form.has_value("place", id));
        let place = chosen
            .and_then(|(id, _)| PlaceId::parse(&id))
            .ok_or_else(|| Error::invalid("field-choose", Some("place")))?;
        let earlier =
            if form.value("copy").is_empty() { None } else { Some(load_survey(ctx, form.value("copy")).await?.survey) };
        let earlier = earlier.filter(|one| one.template == SurveyTemplate::Field && one.state != SurveyState::Draft);
        let ((imported, source), body, number) = (
            read_questions(&form, earlier.as_ref(), Corrections::new()).await?,
            host.body.clone(),
            form.value("matter").trim().to_owned(),
        );
        idempotent_write(ctx, Some(body.role), &form, move |uow| {
            let matter = if number.is_empty() { None } else { Some(find_matter_within(uow.tx, &number, place)?.id) };
            let empty = Survey::new_draft(SurveyTemplate::Field, &body, (uow.new_id(), uow.now, uow.today));
            let draft = Survey { place, matter, ..empty }.with_questions(&imported, &source).refuse()?;
            uow.insert(&draft, AuditVerb::Create)?;
            Ok(format!("/surveys/{}/keep", draft.id))
        })
        .await
    }
    .await;
    form.respond_or_redisplay_form(written, "text", ctx, |form| build_paste_page(ctx, host, form)).await
}

#[derive(Template)]
#[template(path = "evaluate/survey/draft.html")]
pub(super) struct DraftPage {
    layout: PageLayout,
    form: FormState,
    data: SurveyData,
    /// What keeps the survey from opening, and what was left out or guessed.
    faults: Vec<String>,
    warnings: Vec<String>,
    questions: Vec<QuestionView>,
    readings: Vec<ReadingView>,
    summary: String,
    coverages: Vec<(String, String)>,
    advice: String,
    villages: Vec<(String, String)>,
}

/// The villages among which a survey of a township or a county can choose.
async fn list_villages(ctx: &RequestContext, data: &SurveyData) -> Result<Vec<Place>> {
    if find_village(&data.ancestors).is_some() {
        return Ok(Vec::new());
    }

    let within = data.survey.place;
    let today = ctx.today;
    ctx.read_transaction(move |tx| Ok(place::list_villages(tx, within, today, "", OFFERED_VILLAGES_MAX)?)).await
}

async fn load_survey_limit(ctx: &RequestContext, data: &SurveyData) -> Result<Option<ValueWithRuleRef<u16>>> {
    Ok(ctx.app.rules(ctx.county.id).await?.rules_in_force_at(&data.place_path(), ctx.today).max_surveys_per_quarter())
}

pub(super) async fn build_draft_page(
    ctx: &RequestContext,
    data: &SurveyData,
    mut form: FormState,
) -> Result<Page<DraftPage>> {
    let (w, details, place, today) = (ctx.locale(), &data.survey.details, data.survey.place, ctx.today);
    let describe = |one: &Finding| match one.row {
        0 => w.enum_label(one.kind),
        row => w.t3(
            if details.source.is_empty() { "survey-at-row" } else { "survey-at-line" },
            "row",
            row,
            "name",
            &one.name,
            "what",
            w.enum_label(one.kind),
        ),
    };
    let [faults, mut warnings] = [true, false].map(|blocks| {
        details.findings.iter().filter(|one| one.kind.blocks() == blocks).map(describe).collect::<Vec<_>>()
    });
    let questionnaire = localise_questionnaire(&data.survey, &w);
    let printed = questionnaire.split_into_printed_pages();
    let unprinted =
        questionnaire.questions.iter().enumerate().filter(|(at, _)| !printed.iter().any(|page| page.contains(at)));
    warnings.extend(
        unprinted.map(|(_, one)| w.t1("survey-unprinted", "name", civic::text::truncate(one.label.as_str(), 40))),
    );
    let all = ctx
        .read_transaction(move |tx| Ok(survey::count_eligible_respondents(tx, place, SamplingFrame::Household, today)?))
        .await?;
    let size = count::survey::sample::suggest_size(all.try_into().unwrap_or_default());
    let presets = [
        ("title", data.title()),
        ("text", details.source.clone()),
        ("size", size.to_string()),
        ("from", today.plus_days(1).to_string()),
        ("until", today.plus_days(14).to_string()),
    ];
    let villages = list_villages(ctx, data).await?;

    if form.is_valid() {
        form = form.replacing(&list_source_values(&data.survey));
    }
    form = form.showing_content(&data.survey.questionnaire());

    Ok(Page(DraftPage {
        villages: villages.into_iter().map(|village| (village.id.to_string(), village.name)).collect(),
        readings: list_readings(details, &mut form, &w),
        layout: data.layout(ctx),
        form: presets.into_iter().fold(form, |form, (name, value)| {
            if form.all_values(name).next().is_some() { form } else { form.with_value(name, value) }
        }),
        data: data.clone(),
        faults,
        warnings,
        questions: QuestionView::list_as_printed(&data.survey, &w),
        summary: w.t3(
            "survey-draft-summary",
            "n",
            questionnaire.count_questions(),
            "pages",
            questionnaire.split_into_pages().len(),
            "sheets",
            printed.len(),
        ),
        coverages: vec![
            ("all".to_owned(), w.t("survey-coverage-all")),
            ("sample".to_owned(), w.t("survey-coverage-sample")),
        ],
        advice: match all {
            0 => w.t("refusal-survey-nobody-there"),
            _ if i64::from(size) == all => w.t1("survey-suggest-all", "all", all),
            _ => w.t2("survey-suggest-size", "all", all, "n", size),
        },
    }))
}

pub(super) async fn replace_questions(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (data, role) = load_for_host(&ctx, &id).await?;
    let corrections = read_corrections(&mut form, data.survey.details.corrections.clone(), &ctx.locale());
    if !form.is_valid() {
        return build_draft_page(&ctx, &data, form).await?.render_unprocessable();
    }

    let written = async {
        let (id, (imported, source)) = (data.survey.id, read_questions(&form, Some(&data.survey), corrections).await?);
        let shown = form.read_shown();

        idempotent_write(&ctx, role, &form, move |uow| {
            let before = uow.get(id)?;
            let draft = before.clone().with_questions(&imported, &source).refuse()?;
            shown.check(&list_source_values(&before))?;
            shown.check_content(&before.questionnaire())?;

            uow.update(&draft, AuditVerb::Change)?;
            Ok(format!("/surveys/{id}/keep"))
        })
        .await
    }
    .await;
    form.respond_or_redisplay_form(written, "text", &ctx, |form| build_draft_page(&ctx, &data, form)).await
}

pub(super) async fn open_survey(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let ((data, role), w) = (load_for_host(&ctx, &id).await?, ctx.locale());
    let size = if form.has_value("coverage", "sample") { form.parse_count("size", SAMPLE_SIZE_MAX, &w) } else { None };
    if !matches!(form.value("coverage"), "all" | "sample") {
        form.add_error("coverage", w.t("field-choose"));
    }
    let Some([from, until]) = parse_date_fields(&mut form, ["from", "until"], &w).filter(|_| form.is_valid()) else {
        return build_draft_page(&ctx, &data, form).await?.render_unprocessable();
    };
    let (id, limit, method) =
        (data.survey.id, load_survey_limit(&ctx, &data).await?, form.value("lot_method").to_owned());
    let offered = list_villages(&ctx, &data).await?.into_iter().map(|village| village.id);
    let chosen: Vec<PlaceId> = offered.filter(|id| form.has_value("villages", &id.to_string())).collect();

    let shown = form.read_shown();

    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let before = uow.get(id)?;
        let mut draft = before.clone().with_days(from, until, uow.today).refuse()?;
        draft.details.chosen_villages.clone_from(&chosen);
        open_questionnaire(uow, draft, size.map(|n| (n, method.as_str())), limit.as_ref())?;

        shown.check_content(&before.questionnaire())?;
        Ok(format!("/surveys/{id}"))
    })
    .await;
    form.respond_or_redisplay_form(written, "coverage", &ctx, |form| build_draft_page(&ctx, &data, form)).await
}

fn list_source_values(draft: &Survey) -> FormState {
    FormState::default()
        .with_value("title", draft.title.clone().unwrap_or_default())
        .with_value("text", &draft.details.source)
}
