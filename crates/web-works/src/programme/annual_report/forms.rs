//! Drafts and publishes a report.

use super::choices::{ChoicesView, read_ticks};
use super::{ReportSubject, list_own_subjects, load_report};
use app::programme::narrative::count_and_save;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::people::standing::{StaffRole, Visibility};
use civic::programme::annual_report::{
    AnnualReport, PARAGRAPH_FIELDS, choose_period_end, first_day_of_month, parse_period_end,
};
use civic::record::AuditVerb;
use civic::share::case::CaseStudyState;
use civic::time::Day;
use store::programme::annual_report;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

#[derive(Template)]
#[template(path = "programme/annual_report/form.html")]
struct ReportFormPage {
    layout: PageLayout,
    form: FormState,
    subjects: Vec<(String, String)>,
    months: Vec<(String, String)>,
    /// `None` until a first draft has counted what there is to tell.
    choices: Option<ChoicesView>,
}

fn format_month(day: Day) -> String {
    format!("{}-{:02}", day.year(), day.month())
}

async fn build_page(ctx: &RequestContext, subjects: &[ReportSubject], form: FormState) -> Result<Page<ReportFormPage>> {
    let choices = ChoicesView::load(ctx, subjects, &form).await?;
    let w = ctx.locale();
    let months = (1..=36).rev().map(|n| first_day_of_month(ctx.today).plus_years(-3).plus_months(n)).map(|day| {
        (format_month(day), w.t2("annual-months", "year", day.year().to_string(), "month", i64::from(day.month())))
    });
    Ok(Page(ReportFormPage {
        layout: PageLayout::new(ctx),
        form,
        subjects: subjects.iter().map(|one| (one.form_value(), one.name.clone())).collect(),
        months: months.collect(),
        choices,
    }))
}

fn authorise_author(ctx: &RequestContext, subject: Option<&ReportSubject>) -> Result<Option<StaffRole>> {
    ctx.authorise_with_owning_organisation(
        subject.and(ctx.acting_organisation()).map(|own| own.id),
        subject.map(|one| one.key.0).as_slice(),
        Visibility::Public,
    )
}

/// What the form shows of the edition that it continues.
pub(super) fn list_edition_values(edition: &AnnualReport) -> FormState {
    let mut form = FormState::default()
        .with_value("opening", &edition.opening)
        .with_value("problems", &edition.problems)
        .with_value("next_steps", &edition.next_steps);

    for (name, text) in PARAGRAPH_FIELDS.iter().zip(edition.paragraphs.iter().flatten()) {
        form.push_value(name, text);
    }
    if let Some(told) = &edition.told {
        form.push_value("ticks_of", &edition.id.to_string());
        told.iter().for_each(|ticked| form.push_value("told", &ticked.to_string()));
    }

    if edition.is_public() {
        return form;
    }
    form.with_value("month", format_month(edition.until))
        .with_value("reason", edition.reason.clone().unwrap_or_default())
}

/// Begins with the texts of the edition that the link names, or else of this year's last one, so that saving loses none.
pub(super) async fn show_form(ctx: RequestContext, asked: FormState) -> Result<Response> {
    let subjects = list_own_subjects(&ctx).await?;
    authorise_author(&ctx, subjects.first())?;
    let until = choose_period_end(ctx.today);
    let (key, year) = match asked.value("from") {
        "" => (subjects.last().ok_or(Error::Forbidden)?.key, until.year()),
        id => load_report(&ctx, id)
            .await
            .and_then(|(loaded, own)| Ok((own.ok_or(Error::Forbidden)?.key, loaded.noun.until.year())))?,
    };
    let mut form = FormState::empty(&ctx.app);
    let mut month = until;

    let last = ctx.read_transaction(move |tx| Ok(annual_report::list_editions(tx, key, year)?.pop())).await?;
    if let Some(edition) = last {
        // A new edition of the running year reaches up to today.
        if !edition.is_public() || year != until.year() {
            month = edition.until;
        }
        form = form.showing(&list_edition_values(&edition)).with_value("subject", edition.subject_id().to_string());
    }

    let form = form.with_replaced_value("month", format_month(month));
    build_page(&ctx, &subjects, form).await?.render_ok()
}

pub(super) async fn save_draft(ctx: RequestContext, form: FormState) -> Result<Response> {
    let subjects = list_own_subjects(&ctx).await?;
    let chosen = subjects.iter().find(|one| form.has_value("subject", &one.form_value()));
    let (role, key, typed) =
        (authorise_author(&ctx, chosen.or(subjects.first()))?, chosen.map(|one| one.key), form.clone());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let (key, until) = (
            key.ok_or_else(|| Error::invalid("field-choose", None))?,
            parse_period_end(typed.value("month"), uow.today).refuse()?,
        );
        let mut editions = annual_report::list_editions(uow.tx, key, until.year())?;
        AnnualReport::check_next_edition(&editions, until, typed.value("reason")).refuse()?;
        let last = editions.pop();
        let mut draft = AnnualReport::continue_or_begin(last.as_ref(), uow.new_id(), key, until)
            .with_texts(|name| typed.value(name))?;

        if let Some(edition) = &last {
            typed.read_shown().check(&list_edition_values(edition))?;
        }
        if let Some(told) = last.and_then(|edition| read_ticks(&typed, &edition)) {
            draft = draft.with_told(told).refuse()?;
        }
        Ok(format!("/annual-reports/{}", count_and_save(uow, draft, AuditVerb::Change)?.id))
    })
    .await;
    form.respond_or_redisplay_form(written, "subject", &ctx, async |form| build_page(&ctx, &subjects, form).await).await
}

pub(super) async fn publish_report(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let (loaded, own) = load_report(&ctx, &id).await?;
    let (id, role) = (loaded.noun.id, authorise_author(&ctx, own.as_ref().filter(|own| own.may_publish))?);
    let shown = form.read_shown();

    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let draft = uow.get(id)?;
        let public = draft.clone().publish().refuse()?;
        shown.check_content(&list_edition_values(&draft).pairs())?;

        let earlier = annual_report::list_editions(uow.tx, (public.place, public.organisation), public.until.year())?;
        count_and_save(uow, public, AuditVerb::Post)?;
        for listed in earlier.iter().filter(|edition| edition.state == CaseStudyState::Published) {
            // A listed report lacks its narrative, which the record covers.
            let whole = uow.get(listed.id)?;
            uow.update(&AnnualReport { state: CaseStudyState::Corrected, ..whole }, AuditVerb::Correct)?;
        }
        Ok(format!("/annual-reports/{id}"))
    })
    .await;
    form.respond_or_redisplay_form(written, "form", &ctx, |form| {
        super::pages::build_report_page(&ctx, loaded, own, form)
    })
    .await
}
