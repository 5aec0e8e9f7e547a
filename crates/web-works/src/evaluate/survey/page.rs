//! A survey's public page: what the reader can do, the result, and the method.

use super::load::{SurveyData, load_public_survey};
use super::question_view::QuestionView;
use super::verdicts::list_criteria;
use super::{collectors, entry, export, results, score, staff_entries, verdicts, words};
use app::evaluate::survey::Respondent;
use app::evaluate::survey::describe_response_rate;
use app::{Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::people::place::format_full_place_name;
use civic::people::standing::Action;
use civic::record::EntityKind;
use civic::steps::Steps;
use civic::time::Day;
use surveys::survey::{Survey, SurveyState, SurveyStep, SurveyTemplate};
use web::parts::restore_notice::{describe_extension, describe_extension_on_page};
use web::pattern::{Record, RecordSubject, TagKind};
use web::{ExportFormat, FormState, Page, PageLayout, RequestContext, redirect_see_other};

#[derive(Template)]
#[template(path = "evaluate/survey/survey.html")]
pub(super) struct SurveyPage {
    record: Record,
    layout: PageLayout,
    form: FormState,
    data: SurveyData,
    status: Vec<String>,
    /// Before the count.
    questions: Vec<QuestionView>,
    /// The HTML of the shares, or of the verdicts.
    result: String,
    facts: Vec<(String, String)>,
    files: Vec<(String, String)>,
    is_withheld: bool,
    can_recount: bool,
    can_release_roll: bool,
    can_check_entries: bool,
    own_entry: Option<staff_entries::OwnEntry>,
}

async fn find_own_household(ctx: &RequestContext, data: &SurveyData) -> Result<Option<Option<Respondent>>> {
    let (Ok(who), Some(_)) = (ctx.require_acting_resident_id(), &data.survey.details.sampling) else { return Ok(None) };
    let (one, today) = (data.survey.clone(), ctx.today);
    ctx.read_transaction(move |tx| Respondent::find_for_resident(tx, &one, who, today).map(Some)).await
}

/// `None` unless a resident reads a survey with a frozen roll.
pub(super) async fn is_asked(ctx: &RequestContext, data: &SurveyData) -> Result<Option<bool>> {
    Ok(find_own_household(ctx, data).await?.map(|own| own.is_some_and(|it| it.is_asked)))
}

/// The method, for the page and the workbook.
pub(super) fn list_facts(data: &SurveyData, w: &Locale) -> Vec<(String, String)> {
    let (one, details, mut facts) = (&data.survey, &data.survey.details, Vec::new());
    let mut add = |key: &str, text: String| facts.extend((!text.is_empty()).then(|| (w.t(key), text)));
    add(
        if one.title.is_some() { "survey-host" } else { "survey-agreed" },
        w.t2("survey-agreed-is", "who", &one.agreed_by, "day", w.format_full_day(&one.agreed_on)),
    );
    add(
        "survey-days",
        w.t2("survey-span", "from", w.format_full_day(&one.from), "until", w.format_full_day(&one.until)),
    );
    if let Some(extension) = details.extension {
        add("restore-extended-label", describe_extension(extension, one.until, w));
    }
    if !details.chosen_villages.is_empty() {
        let areas: Vec<String> = data.list_area_options().into_iter().map(|(_, name)| name).collect();
        add("survey-villages", w.join_names(&areas));
    }
    if one.template.has_questionnaire() {
        add("survey-who", w.t2("survey-who-is", "n", one.invited, "frame", w.enum_label(one.frame)));
        add("survey-deleted", w.format_full_day(&one.delete_on));
    }
    if let Some(jury) = &details.jury {
        let join = |all: Vec<String>| w.join_list(&all.iter().map(String::as_str).collect::<Vec<_>>());
        add("survey-criteria", join(list_criteria(jury, w)));
        add("survey-judges", join(jury.judges.iter().map(|judge| judge.name.clone()).collect()));
        add("survey-entries-until", jury.entries_until.map(|day| w.format_full_day(&day)).unwrap_or_default());
        add("survey-places", jury.places.map(|n| n.to_string()).unwrap_or_default());
        if one.template != SurveyTemplate::ThirdParty {
            add("survey-method", w.t1("survey-method-jury", "bar", jury.bar));
        }
    }
    add("survey-lot-method", details.lot_method.clone());
    if !details.lot_text.is_empty() {
        add("survey-lot-text", w.t1("survey-lot-typed", "text", &details.lot_text));
    }
    if let Some(sampling) = details.sampling.as_ref().filter(|it| it.spared > 0) {
        add("survey-spared", w.t1("survey-spared-is", "n", sampling.spared));
    }
    if let Some(done) = details.published.as_ref().filter(|_| details.sampling.is_some()).map(|it| it.fieldwork) {
        let counts = [
            ("paper", done.paper),
            ("door", done.at_door),
            ("refused", done.refused),
            ("absent", done.absent),
            ("vanished", done.vanished),
        ];
        add(
            "survey-fieldwork",
            w.translate_with_args("survey-fieldwork-is", &counts.map(|(name, n)| (name, n.into()))),
        );
    }
    if one.is_sample() {
        add("survey-method", w.t("survey-method-sample"));
        for (area, (_, name)) in one.list_areas().into_iter().zip(data.list_area_options()) {
            let numbers: Vec<String> = area.drawn.iter().map(u32::to_string).collect();
            facts.push((
                name,
                w.t3(
                    "survey-area-drawn",
                    "all",
                    area.households,
                    "n",
                    area.size,
                    "numbers",
                    civic::text::truncate(&numbers.join(" "), 1000),
                ),
            ));
        }
    }
    facts
}

/// Named scores are never public (limit AF7), so then only an auditor can recount.
fn withholds_marks(ctx: &RequestContext, data: &SurveyData) -> bool {
    !data.is_held_by(ctx, civic::people::standing::StaffRole::Auditor) && data.survey.would_marks_name_an_entry()
}

fn describe_status(one: &Survey, w: &Locale, today: Day) -> String {
    let dated = |key, day: Day| w.t1(key, "day", w.format_day(&day, &today));
    match (one.state, one.template) {
        (SurveyState::Open, SurveyTemplate::Appraisal) => dated("survey-appraisal-on", one.until),
        (SurveyState::Open, SurveyTemplate::ThirdParty) if one.until < today => {
            dated("survey-report-missing", one.until)
        }
        (SurveyState::Open, _) if one.until < today => dated("door-count", one.until),
        (SurveyState::Open, _) if one.awaits_draw() => dated("survey-draw-on", one.from),
        (SurveyState::Open, _) if today < one.from => dated("door-not-yet", one.from),
        (SurveyState::Open, _) if today < one.first_judging_day() => {
            dated("survey-entries-open", one.first_judging_day().plus_days(-1))
        }
        (SurveyState::Open, other) if !other.has_questionnaire() => dated("survey-judging-until", one.until),
        _ => describe_response_rate(one, w),
    }
}

pub(super) async fn build_survey_page(
    ctx: &RequestContext,
    data: &SurveyData,
    form: FormState,
) -> Result<Page<SurveyPage>> {
    let (w, one, here) = (ctx.locale(), &data.survey, data.url());
    let (own, has_questions, is_open) =
        (find_own_household(ctx, data).await?, one.template.has_questionnaire(), one.state == SurveyState::Open);
    let is_left_out = is_open && own.is_some_and(|found| found.is_none_or(|it| !it.is_asked));
    let mut status = vec![describe_status(one, &w, ctx.today)];
    status.extend(one.details.extension.map(|extension| describe_extension_on_page(ctx, extension, one.until)));
    if let Some(home) = own.flatten().filter(|_| one.is_sample()) {
        status.push(w.t2(
            "survey-own-number",
            "area",
            data.list_area_options().into_iter().nth(home.area).unwrap_or_default().1,
            "n",
            home.number,
        ));
        status.extend((home.is_asked && !one.details.lot_text.is_empty()).then(|| w.t("survey-own-drawn")));
    }
    status.extend(is_left_out.then(|| w.t("survey-own-left-out")));
    status.extend(
        one.details
            .published
            .as_ref()
            .filter(|it| it.fieldwork.twice > 0)
            .map(|it| w.t1("survey-twice", "n", it.fieldwork.twice)),
    );
    let vanished = one.details.published.as_ref().map(|it| it.fieldwork.vanished).filter(|n| *n > 0);
    status.extend(vanished.map(|n| w.t2("survey-vanished", "all", one.invited, "n", n)));
    let own_entry = staff_entries::find_own_entry(ctx, data).await?;
    let can_answer = !is_left_out
        && own_entry.as_ref().is_none_or(|entry| !entry.blocks_answer)
        && !form.has_value("answered", "1")
        && one.on(ctx.today).allows(SurveyStep::Answer)
        && ctx.should_show_button(Action::AnswerSurvey, &data.place_path());
    let has_host_step = has_questions || is_open || one.awaits_confirmation() || !one.list_entries_to_post().is_empty();
    let collects = !data.is_hosted_by(ctx)
        && one.on(ctx.today).allows(SurveyStep::TypeSheets)
        && collectors::find_own_path(ctx, one).await?.is_some();
    let appoints = one.takes_collectors() && collectors::find_appointing_place(ctx, data).is_some();
    let appointed = collectors::describe_collectors(ctx, &one.details.collectors).await?;

    let offered = [
        (can_answer, format!("{here}/answer"), "survey-answer"),
        (is_left_out, "/need".to_owned(), "survey-raise-need"),
        (!score::list_usable_seats(ctx, data).await?.is_empty(), format!("{here}/score"), "survey-score"),
        (entry::has_entry_page(ctx, data).await?, format!("{here}/entry"), "survey-entry"),
        (
            one.state == SurveyState::Closed
                && one.public_outcome().is_some()
                && words::find_readable(ctx, data).contains(&true),
            format!("{here}/words"),
            "survey-remarks",
        ),
        (
            data.is_hosted_by(ctx) && has_host_step,
            format!("{here}/keep"),
            if has_questions { "survey-keep" } else { "survey-host-steps" },
        ),
        (collects, format!("{here}/visit"), "survey-visit"),
        (appoints, format!("{here}/collectors"), "survey-collectors"),
        (has_questions && is_open && ctx.today <= one.until, format!("{here}/sheet"), "survey-sheet"),
    ];
    let is_withheld = withholds_marks(ctx, data);
    let mut files = export::list_file_links(data, is_withheld, &w);
    if one.template == SurveyTemplate::Field && data.is_hosted_by(ctx) {
        files.push((format!("/surveys/new?template=field&copy={}", one.id), w.t("survey-repeat")));
    }

    let mut record = Record::new(data.title(), &w);
    record.set_state(w.enum_label(one.state), TagKind::open_if(is_open));
    record.head.facts = vec![w.enum_label(one.template), format_full_place_name(&data.ancestors)];
    for (is_offered, href, key) in offered {
        record.offer_step(is_offered, href, key);
    }
    if let Some(number) = data.matter_number() {
        record.add_related(format!("/m/{number}"), "resolution-chain");
    }
    record.load_next_step(ctx, RecordSubject { noun: EntityKind::Survey, id: one.id.uuid(), matter: None }).await?;

    let mut facts = list_facts(data, &w);
    facts.extend(appointed.into_iter().map(|(_, text)| (w.t("survey-collector"), text)));
    record.promote_facts(&mut facts, &["survey-host", "survey-days", "survey-who"]);

    Ok(Page(SurveyPage {
        record,
        is_withheld,
        can_recount: files.iter().any(|(href, _)| href.ends_with("=result")),
        can_check_entries: staff_entries::can_check_entries(ctx, data),
        own_entry,
        can_release_roll: super::visit::can_release_roll(ctx, data),
        layout: data.layout(ctx),
        data: data.clone(),
        status,
        files,
        questions: if one.public_outcome().is_none() { QuestionView::list_as_printed(one, &w) } else { Vec::new() },
        result: if has_questions {
            results::render_results(ctx, data).await?
        } else {
            verdicts::render_verdicts(ctx, data, &form).await?
        },
        facts,
        form,
    }))
}

pub(super) async fn show_survey(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let data = load_public_survey(&ctx, &id).await?;
    match (ExportFormat::from_query(&asked), asked.value("file")) {
        (None, "") if data.survey.state == SurveyState::Draft => {
            Ok(redirect_see_other(&format!("{}/keep", data.url())))
        }
        (None, "") => {
            let form = ["answered", "objected", "entry"]
                .iter()
                .fold(FormState::empty(&ctx.app), |form, name| form.with_value(name, asked.value(name)));
            build_survey_page(&ctx, &data, form).await?.render_ok()
        }
        (_, "input" | "result") if withholds_marks(&ctx, &data) => Err(app::Error::NotFound),
        (format, name) => export::download_file(&data, format, name, &ctx.locale()).await,
    }
}
