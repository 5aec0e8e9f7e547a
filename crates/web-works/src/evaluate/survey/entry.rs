//! A place enters a selection itself, and later sees its own marks.

use super::begin::{Host, list_hosts};
use super::load::{SurveyData, load_survey};
use super::verdicts::{describe_marks, describe_site_visit};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::lifecycle::matter::Matter;
use civic::people::standing::{StaffRole, Visibility};
use civic::record::AuditVerb;
use civic::stage::{Stage, StageState};
use civic::steps::Steps;
use std::collections::BTreeSet;
use store::lifecycle::matter;
use store::lifecycle::matter::ProgressFilter;
use surveys::refusal::SurveyRefusal;
use surveys::survey::{Subject, SubjectState, SurveyStep, SurveyTemplate, TEXT_CHARS_MAX};
use web::parts::photo_pair::load_photo_pairs;
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, idempotent_write};

const EVIDENCE_MAX: usize = 6;

#[derive(Template)]
#[template(path = "evaluate/survey/entry.html")]
struct EntryPage {
    layout: PageLayout,
    form: FormState,
    data: SurveyData,
    is_open: bool,
    matters: Vec<(String, String)>,
    /// What only this entrant is told.
    lines: Vec<String>,
    cases: Vec<ListItemLinkView>,
}

/// The user's township office or village committee, if the round is for such places and covers it.
async fn find_entrant(ctx: &RequestContext, data: &SurveyData) -> Result<Option<Host>> {
    let Some(jury) = data.survey.jury().ok().filter(|_| data.survey.template == SurveyTemplate::Selection) else {
        return Ok(None);
    };
    let role = if jury.is_for_villages { StaffRole::Committee } else { StaffRole::Township };
    Ok(list_hosts(ctx)
        .await?
        .into_iter()
        .find(|one| one.body.role == role && one.ancestors.iter().any(|above| above.id == data.survey.place)))
}

pub(super) async fn has_entry_page(ctx: &RequestContext, data: &SurveyData) -> Result<bool> {
    let one = &data.survey;
    Ok(find_entrant(ctx, data).await?.is_some_and(|own| {
        one.on(ctx.today).allows(SurveyStep::Enter) || one.subjects.iter().any(|it| it.place == own.body.place)
    }))
}

async fn load_for_entrant(ctx: &RequestContext, id: &str) -> Result<(SurveyData, Host, Vec<Matter>)> {
    let data = load_survey(ctx, id).await?;
    let entrant = find_entrant(ctx, &data).await?;
    ctx.authorise(entrant.as_ref().map(|own| own.body.place).as_slice(), Visibility::Public)?;
    let entrant = entrant.ok_or(Error::Forbidden)?;
    let (scope, kept) = (
        entrant.list_scope(),
        data.survey
            .subjects
            .iter()
            .find(|it| it.place == entrant.body.place)
            .map(|it| it.evidence.clone())
            .unwrap_or_default(),
    );
    let matters = ctx
        .read_transaction(move |tx| {
            let mut all = store::lifecycle::matter::list_by_ids(tx, &kept)?;
            for (far, rows_max) in [(ProgressFilter::In(Stage::Evaluate), 40), (ProgressFilter::Anywhere, 20)] {
                all.extend(
                    matter::list_public(tx, scope, far, None, None, rows_max)?.into_iter().map(|one| one.matter),
                );
            }
            let mut seen = BTreeSet::new();
            all.retain(|one| seen.insert(one.id));
            Ok(all)
        })
        .await?;
    Ok((data, entrant, matters))
}

fn build_page(
    ctx: &RequestContext,
    data: &SurveyData,
    entrant: &Host,
    matters: &[Matter],
    mut form: FormState,
) -> Page<EntryPage> {
    let (w, mut lines, mut cases) = (ctx.locale(), Vec::new(), Vec::new());
    if let Some((at, own)) = data.survey.subjects.iter().enumerate().find(|(_, it)| it.place == entrant.body.place) {
        lines.push(w.t2("survey-entry-own", "name", &own.name, "letters", &own.letters));
        lines.extend(describe_site_visit(own, &w).into_iter().chain(describe_marks(&data.survey, at, &w)));
        if form.is_valid() {
            form = form.showing(&list_entry_values(Some(own)));
        }
        let shown = matters.iter().filter(|one| own.state == SubjectState::Brand && own.evidence.contains(&one.id));
        cases.extend(shown.filter_map(|one| {
            // A village writes its cases itself, once the matter is shared.
            let can_write = entrant.body.role == StaffRole::Committee && one.stages.share != StageState::Ahead;
            let (end, key) = if can_write { ("/case", "survey-case-draft") } else { ("", "survey-case-later") };
            Some(ListItemLinkView {
                href: format!("/m/{}{end}", one.number.as_ref()?),
                name: one.title.clone()?,
                text: w.t(key),
            })
        }));
    }
    let matters = matters
        .iter()
        .filter_map(|one| Some((one.id.to_string(), format!("{} {}", one.title.as_ref()?, one.number.as_ref()?))))
        .collect();
    Page(EntryPage {
        layout: data.layout(ctx),
        form,
        data: data.clone(),
        is_open: data.survey.on(ctx.today).allows(SurveyStep::Enter),
        matters,
        lines,
        cases,
    })
}

pub(super) async fn show_entry(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (data, entrant, matters) = load_for_entrant(&ctx, &id).await?;
    build_page(&ctx, &data, &entrant, &matters, FormState::empty(&ctx.app)).render_ok()
}

pub(super) async fn save_entry(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let ((data, entrant, matters), w) = (load_for_entrant(&ctx, &id).await?, ctx.locale());
    let ticked: Vec<Matter> =
        matters.iter().filter(|one| form.has_value("evidence", &one.id.to_string())).cloned().collect();
    if !(1..=EVIDENCE_MAX).contains(&ticked.len()) {
        form.add_error("evidence", w.t1("survey-evidence-count", "max", EVIDENCE_MAX));
    }
    for field in ["name", "description"] {
        if surveys::jury::names_score_or_place(form.value(field)) {
            form.add_error(field, w.t("survey-entry-no-score"));
        }
    }
    let texts =
        form.parse_single_line_text("name", 30, &w).zip(form.parse_multiline_text("description", TEXT_CHARS_MAX, &w));
    let Some((name, description)) = texts.filter(|_| form.is_valid()) else {
        return build_page(&ctx, &data, &entrant, &matters, form).render_unprocessable();
    };
    let (id, entry) = (data.survey.id, Subject { description, ..Subject::new(entrant.body.place, name) });
    let shown = form.read_shown();

    let written = idempotent_write(&ctx, Some(entrant.body.role), &form, move |uow| {
        // The first matter gives the picture.
        let (pairs, mut evidence) =
            (load_photo_pairs(uow.tx, &ticked)?, ticked.iter().map(|one| one.id).collect::<Vec<_>>());
        pairs.first().ok_or(SurveyRefusal::NoPhoto).refuse()?;
        evidence.sort_by_key(|own| pairs.iter().all(|pair| pair.matter != *own));

        let survey = uow.get(id)?;
        let stored = list_entry_values(survey.subjects.iter().find(|subject| subject.place == entry.place));
        let typed = Subject { evidence, ..entry.clone() };
        let is_unchanged = shown.check(&list_entry_values(Some(&typed))).is_ok();

        let entered = survey.enter(typed, uow.today, uow.chance).refuse()?;
        shown.check(&stored)?;
        if is_unchanged {
            return Err(Error::invalid("form-unchanged", Some("form")));
        }

        uow.update(&entered, AuditVerb::Change)?;
        Ok(format!("/surveys/{id}/entry"))
    })
    .await;
    form.respond_or_redisplay_form(written, "name", &ctx, async |form| {
        Ok(build_page(&ctx, &data, &entrant, &matters, form))
    })
    .await
}

fn list_entry_values(entry: Option<&Subject>) -> FormState {
    let Some(entry) = entry else { return FormState::default() };
    let texts = FormState::default().with_value("name", &entry.name).with_value("description", &entry.description);

    entry.evidence.iter().fold(texts, |form, id| form.with_value("evidence", id.to_string()))
}
