//! The committee writes, publishes and corrects a case study.

use super::{case_library, case_page};
use crate::gate::{ShutGate, find_shut_gate};
use app::evaluate::MatterWithPlace;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::people::standing::Action;
use civic::record::{AuditVerb, EntityKind};
use civic::share::case::{self as law, CaseStep, CaseStudyForm};
use civic::stage::{Stage, StageCondition};
use civic::steps::Steps;
use store::share::case;
use web::parts::matrix_permissions::LEAD_ROLES;
use web::parts::matter::load_authorised_matter;
use web::{
    FormState, Mark, MenuEntry, Page, PageLayout, RequestContext, Route, StoredText, Texts, WayBack, idempotent_write,
};

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/case", Action::WriteCase, MenuEntry::Matters, show_case_study_form)
            .open_to_roles(LEAD_ROLES),
        Route::post("/m/{number}/case", Action::WriteCase, save_case_study).texts(super::benefit::SHARING_TEXTS),
        Route::post("/m/{number}/case/publish", Action::WriteCase, publish_case_study)
            .way_back(WayBack::Final("way-back-published"))
            .texts(Texts::stored(StoredText::Draft(EntityKind::Case))),
        Route::get("/cases", Action::ReadPublic, MenuEntry::Cases, case_library::list_case_studies)
            .marked(Mark::FirstPage),
        Route::get("/cases/{id}", Action::ReadPublic, MenuEntry::Cases, case_page::show_case_study),
        Route::get("/cases/{id}/copy", Action::KeepFacility, MenuEntry::Cases, super::case_copy::show_copy_choices),
    ]
}

#[derive(Template)]
#[template(path = "share/case-form.html")]
struct CaseStudyFormPage {
    gate: Option<ShutGate>,
    layout: PageLayout,
    form: FormState,
    number: String,
    /// Whether the form corrects a published edition.
    corrects: bool,
    /// URL that publishes the draft, if there is one.
    publish: Option<String>,
}

async fn build_form_page(
    ctx: &RequestContext,
    about: &MatterWithPlace,
    form: Option<FormState>,
) -> Result<Page<CaseStudyFormPage>> {
    let id = about.matter.id;
    let editions = ctx.read_transaction(move |tx| Ok(case::list_by_matter(tx, id)?)).await?;
    let last = editions.last();
    let blank = FormState::empty(&ctx.app);
    let gate = find_shut_gate(ctx, about, Stage::Share, form.as_ref().unwrap_or(&blank)).await?;
    let opened = blank.showing(&list_story_values(last));
    let form = match form {
        Some(form) => form.completed_from(&opened),
        None if last.is_none() && gate.is_none() => super::case_draft::prefill_from_records(ctx, about).await?,
        None => opened,
    };

    Ok(Page(CaseStudyFormPage {
        gate,
        number: about.number(),
        corrects: last.is_some_and(|case| case.allows(CaseStep::Correct)),
        publish: last
            .filter(|case| case.allows(CaseStep::Publish) && ctx.acting_organisation().is_none())
            .map(|_| format!("/m/{}/case/publish", about.number())),
        form,
        layout: PageLayout::for_place(ctx, &about.ancestors).with_matter(&about.matter),
    }))
}

async fn show_case_study_form(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let (about, _) = load_authorised_matter(&ctx, &number).await?;
    build_form_page(&ctx, &about, None).await?.render_ok()
}

/// Creates a draft, edits it, or corrects the published edition, depending on what exists.
async fn save_case_study(ctx: RequestContext, Path(number): Path<String>, mut f: FormState) -> Result<Response> {
    let (about, role) = load_authorised_matter(&ctx, &number).await?;
    let form = CaseStudyForm {
        title: f.value("title"),
        problem: f.value("problem"),
        process: f.value("process"),
        money: f.value("money"),
        result: f.value("result"),
        failed: f.value("failed"),
        contact: f.value("contact"),
    };
    let w = ctx.locale();
    match law::parse_case_content(&form) {
        Err(faults) => f.add_refusal_errors(&faults, "title", &w, &ctx.today),
        Ok(story) => {
            let id = about.matter.id;
            let (typed, to) = (f.clone(), format!("/m/{}/case", about.number()));
            let written = idempotent_write(&ctx, role, &f, move |uow| {
                let own = uow.enter_stage(id, Stage::Share)?.refuse()?;
                let there = case::list_by_matter(uow.tx, id)?;
                law::check_author(role, there.last()).refuse()?;
                typed.read_shown().check(&list_story_values(there.last()))?;

                let fresh = uow.new_id();
                match there.last() {
                    None => {
                        let begun = law::create_draft(&own, &there, story.clone(), (fresh, uow.now)).refuse()?;
                        uow.insert(&begun, AuditVerb::Create)?;
                        Ok(to.clone())
                    }
                    Some(last) if last.allows(CaseStep::Edit) => {
                        let edited = last.edit(story.clone()).refuse()?;
                        uow.update(&edited, AuditVerb::Change)?;
                        Ok(to.clone())
                    }
                    Some(last) if last.story == story => Err(Error::invalid("form-unchanged", Some("form"))),
                    Some(last) => {
                        let with = (fresh, uow.now, uow.today);
                        let (old, new) =
                            last.correct_published_edition(story.clone(), typed.value("reason"), with).refuse()?;
                        uow.update(&old, AuditVerb::Change)?;
                        uow.insert(&new, AuditVerb::Correct)?;
                        uow.touch_matter_last_activity(id)?;
                        Ok(format!("/cases/{}", new.id))
                    }
                }
            })
            .await;
            if let Some(done) = f.catch_refusal_as_field_error(written, "title", &ctx)? {
                return Ok(done);
            }
        }
    }
    build_form_page(&ctx, &about, Some(f)).await?.render_unprocessable()
}

/// Publishes the draft, which completes the matter's last stage.
async fn publish_case_study(ctx: RequestContext, Path(number): Path<String>, form: FormState) -> Result<Response> {
    let (about, role) = load_authorised_matter(&ctx, &number).await?;
    let (id, shown) = (about.matter.id, form.read_shown());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let there = case::list_by_matter(uow.tx, id)?;
        let last = there.last().ok_or_else(|| Error::refused(&law::CaseStudyRefusal::NotDraft))?;
        let public = last.publish(uow.today).refuse()?;
        shown.check(&list_story_values(Some(last)))?;

        uow.update(&public, AuditVerb::Post)?;
        uow.touch_matter_last_activity(id)?;
        uow.complete_stages_awaiting_condition(id, StageCondition::Case)?;
        Ok(format!("/cases/{}", public.id))
    })
    .await;
    form.respond_or_redisplay_form(written, "title", &ctx, |form| build_form_page(&ctx, &about, Some(form))).await
}

fn list_story_values(case: Option<&law::CaseStudy>) -> FormState {
    let Some(story) = case.map(|case| &case.story) else { return FormState::default() };

    FormState::default()
        .with_value("title", &story.title)
        .with_value("problem", &story.problem)
        .with_value("process", &story.process)
        .with_value("money", &story.money)
        .with_value("result", &story.result)
        .with_value("failed", &story.failed)
        .with_value("contact", &story.contact)
}
