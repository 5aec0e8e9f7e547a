//! The forms that draft a facility's upkeep agreement (convention), put it in force, and end it.

use super::pages::{ConventionData, describe_meeting, load_authorised_convention};
use crate::manage::facility::load_authorised_facility;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::meeting::{Meeting, MeetingState};
use civic::id::{ConventionId, MeetingId};
use civic::manage::convention::{
    self as law, ConventionStep, UpkeepAgreement, UpkeepAgreementForm, UpkeepAgreementTerms,
};
use civic::manage::facility::FacilityStep;
use civic::record::AuditVerb;
use civic::steps::Steps;
use civic::time::Day;
use store::Tx;
use store::decide::meeting;
use store::decide::resolution::find_ground_of_meeting;
use store::manage::convention;
use web::parts::facility::FacilityData;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other};

#[derive(Template)]
#[template(path = "manage/convention/form.html")]
struct ConventionFormPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    back: String,
    action: String,
    meetings: Vec<(String, String)>,
    /// Whether the new convention replaces another one.
    replaces: bool,
    /// URL that puts a saved draft in force.
    force: Option<String>,
}

/// A convention commits money and labour, so the decision of its meeting must hold.
fn try_putting_in_force(
    tx: &mut Tx<'_>,
    draft: &UpkeepAgreement,
    standing: &[UpkeepAgreement],
    today: Day,
) -> Result<UpkeepAgreement> {
    let adopted = draft.terms.meeting.map(|id| tx.get(id)).transpose()?;
    if let Some(meeting) = &adopted {
        find_ground_of_meeting(tx, meeting.id, draft.matter)?.check_holds().refuse()?;
    }
    Ok(draft.put_in_force(adopted.as_ref(), standing, today)?)
}

async fn list_obstacles(ctx: &RequestContext, draft: UpkeepAgreement) -> Result<Vec<String>> {
    let today = ctx.today;
    let tried = ctx.read_transaction(move |tx| {
        let standing = convention::list_by_facility(tx, draft.facility)?;
        try_putting_in_force(tx, &draft, &standing, today)
    });

    let refusals = match tried.await {
        Ok(_) => Vec::new(),
        Err(Error::Refused(refusal)) => vec![*refusal],
        Err(Error::Faults(refusals)) => refusals,
        Err(other) => return Err(other),
    };
    Ok(refusals.iter().map(|refusal| ctx.locale().refusal_message(refusal, &today)).collect())
}

/// Loads the closed meetings of the facility's matter.
async fn load_closed_meetings(ctx: &RequestContext, loaded: &FacilityData) -> Result<Vec<Meeting>> {
    let Some(id) = loaded.matter.as_ref().map(|one| one.id) else { return Ok(Vec::new()) };
    let all = ctx.read_transaction(move |tx| Ok(meeting::list_by_matter(tx, id)?)).await?;
    Ok(all.into_iter().filter(|one| one.state == MeetingState::Closed).collect())
}

async fn build_form_page(
    ctx: &RequestContext,
    loaded: &FacilityData,
    form: FormState,
    draft: Option<&UpkeepAgreement>,
) -> Result<Page<ConventionFormPage>> {
    let meetings = load_closed_meetings(ctx, loaded).await?;
    let w = ctx.locale();
    let mut choices = vec![("none".to_owned(), w.t("convention-no-meeting"))];
    choices.extend(meetings.iter().rev().map(|one| (one.id.to_string(), describe_meeting(one, &w, ctx.today))));
    Ok(Page(ConventionFormPage {
        layout: loaded.page_layout(ctx).barring_with_reasons(
            "adopt",
            match draft {
                Some(one) if form.is_valid() => list_obstacles(ctx, one.clone()).await?,
                _ => Vec::new(),
            },
        ),
        about: loaded.caption(&w),
        back: loaded.href(),
        action: match draft {
            Some(one) => format!("/conventions/{}/edit", one.id),
            None => format!("{}/convention", loaded.href()),
        },
        meetings: choices,
        replaces: draft.is_none() && !form.value("replaces").is_empty(),
        force: draft.map(|one| format!("/conventions/{}/force", one.id)),
        form,
    }))
}

fn list_term_values(terms: &UpkeepAgreementTerms) -> FormState {
    FormState::default()
        .with_value("parties", &terms.parties)
        .with_value("area", &terms.area)
        .with_value("what", &terms.what)
        .with_value("how_often", &terms.how_often)
        .with_value("money", &terms.money)
        .with_value("trouble", &terms.trouble)
        .with_value("from", terms.from.to_string())
        .with_value("until", terms.until.map(|day| day.to_string()).unwrap_or_default())
        .with_value("village_rules", if terms.village_rules { "1" } else { "" })
        .with_value("filing", terms.filing.clone().unwrap_or_default())
        .with_value("meeting", terms.meeting.map_or("none".to_owned(), |id| id.to_string()))
        .with_value("agreed_by", terms.agreed_by.clone().unwrap_or_default())
}

/// Validates the form and returns the terms, or attaches the errors to their fields.
async fn parse_terms_form(
    ctx: &RequestContext,
    loaded: &FacilityData,
    f: &mut FormState,
) -> Result<Option<UpkeepAgreementTerms>> {
    let (w, today) = (ctx.locale(), ctx.today);
    let (from, until) = (f.parse_optional_day("from", &w).flatten(), f.parse_optional_day("until", &w).flatten());
    let chosen = MeetingId::parse(f.value("meeting"));
    let meetings = load_closed_meetings(ctx, loaded).await?;
    let meeting = meetings.iter().find(|one| Some(one.id) == chosen);
    if chosen.is_some() && meeting.is_none() {
        f.add_error("meeting", w.t("field-choose"));
    }
    let form = UpkeepAgreementForm {
        parties: f.value("parties"),
        area: f.value("area"),
        what: f.value("what"),
        how_often: f.value("how_often"),
        money: f.value("money"),
        trouble: f.value("trouble"),
        from,
        until,
        village_rules: f.has_value("village_rules", "1"),
        filing: f.value("filing"),
        meeting,
        agreed_by: f.value("agreed_by"),
    };
    // A meeting on a matter that was merged into this one counts as this matter's meeting.
    let own = meeting.and_then(|one| one.matters.first().copied()).or(loaded.matter.as_ref().map(|one| one.id));
    match law::parse_upkeep_agreement_terms(&form, own) {
        Ok(terms) => Ok(f.is_valid().then_some(terms)),
        Err(faults) => {
            for fault in &faults {
                // An unparsable date already has its error message.
                let said = civic::refusal::Refuse::field(fault).is_some_and(|field| f.error_for(field).is_some());
                if !said {
                    f.add_refusal_error(fault, "what", &w, &today);
                }
            }
            Ok(None)
        }
    }
}

/// Shows the form for a new convention, or for one that replaces another.
pub(super) async fn show_new_form(
    ctx: RequestContext,
    Path(number): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_facility(&ctx, &number).await?;
    if !loaded.facility.allows(FacilityStep::Arrange) {
        return Ok(redirect_see_other(&loaded.href()));
    }
    let mut form = FormState::empty(&ctx.app);
    match ConventionId::parse(asked.value("replaces")) {
        Some(id) => {
            let before = ctx.read_transaction(move |tx| Ok(tx.get(id)?)).await?;
            if before.facility != loaded.facility.id {
                return Err(Error::NotFound);
            }
            form = form.with_value("replaces", id.to_string()).completed_from(&list_term_values(&before.terms));
        }
        None => {
            let sheet = &loaded.facility.sheet;
            form = form
                .with_value("parties", &sheet.user)
                .with_value("area", &sheet.spot)
                .with_value("what", &sheet.standard);
            form = form.with_value("from", ctx.today.to_string()).with_value("meeting", "none");
        }
    }
    // Parties, money and the meeting that agreed are the other village's own.
    if let Some(id) = ConventionId::parse(asked.value("copy")) {
        let model = Some(ctx.read_transaction(move |tx| Ok(tx.get(id)?)).await?)
            .filter(|one| one.in_force_on.is_some())
            .ok_or(Error::NotFound)?
            .terms;
        form = form
            .with_replaced_value("what", model.what)
            .with_replaced_value("how_often", model.how_often)
            .with_replaced_value("trouble", model.trouble);
    }
    build_form_page(&ctx, &loaded, form, None).await?.render_ok()
}

pub(super) async fn create_convention(
    ctx: RequestContext,
    Path(number): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_facility(&ctx, &number).await?;
    let again = |form| build_form_page(&ctx, &loaded, form, None);
    let Some(terms) = parse_terms_form(&ctx, &loaded, &mut form).await? else {
        return again(form).await?.render_unprocessable();
    };
    let id = loaded.facility.id;
    let replaces = ConventionId::parse(form.value("replaces"));
    let reason = form.value("reason").to_owned();
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let about = uow.get(id)?;
        let before = replaces.map(|id| uow.get(id)).transpose()?;
        let before = before.as_ref().map(|one| (one, reason.as_str()));
        let made = law::create_draft_agreement(&about, terms.clone(), before, (uow.new_id(), uow.now)).refuse()?;
        uow.insert(&made, AuditVerb::Create)?;
        Ok(format!("/conventions/{}/edit?kept=1", made.id))
    })
    .await;
    form.respond_or_redisplay_form(written, "what", &ctx, again).await
}

pub(super) async fn show_edit_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (found, _) = load_authorised_convention(&ctx, &id).await?;
    if !found.one.allows(ConventionStep::Edit) {
        return Ok(redirect_see_other(&format!("/conventions/{}", found.one.id)));
    }
    let form = FormState::empty(&ctx.app).showing(&list_term_values(&found.one.terms));
    build_form_page(&ctx, &found.loaded, form, Some(&found.one)).await?.render_ok()
}

pub(super) async fn update_draft(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let (found, role) = load_authorised_convention(&ctx, &id).await?;
    let again = |form| build_form_page(&ctx, &found.loaded, form, Some(&found.one));
    let Some(terms) = parse_terms_form(&ctx, &found.loaded, &mut form).await? else {
        return again(form).await?.render_unprocessable();
    };
    let (id, shown) = (found.one.id, form.read_shown());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let before = uow.get(id)?;
        let edited = before.edit_terms(terms.clone()).refuse()?;
        shown.check(&list_term_values(&before.terms))?;

        uow.update(&edited, AuditVerb::Change)?;
        Ok(format!("/conventions/{id}/edit?kept=1"))
    })
    .await;
    form.respond_or_redisplay_form(written, "what", &ctx, again).await
}

/// Puts a draft in force, and ends the convention that it replaces.
pub(super) async fn activate_convention(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (found, role) = load_authorised_convention(&ctx, &id).await?;
    let (id, shown) = (found.one.id, form.read_shown());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let draft = uow.get(id)?;
        let standing = convention::list_by_facility(uow.tx, draft.facility)?;
        let made = try_putting_in_force(uow.tx, &draft, &standing, uow.today)?;
        shown.check(&list_term_values(&draft.terms))?;

        if let Some(before) = standing.iter().find(|other| other.allows(ConventionStep::Replace)) {
            uow.update(&before.mark_replaced(&made, uow.today).refuse()?, AuditVerb::End)?;
        }
        uow.update(&made, AuditVerb::Activate)?;
        if let Some(id) = made.matter {
            uow.touch_matter_last_activity(id)?;
        }
        Ok(format!("/conventions/{id}"))
    })
    .await;
    if let Some(done) = form.catch_refusal_as_field_error(written, "meeting", &ctx)? {
        return Ok(done);
    }

    let form = form.completed_from(&FormState::default().showing(&list_term_values(&found.one.terms)));
    build_form_page(&ctx, &found.loaded, form, Some(&found.one)).await?.render_unprocessable()
}

#[derive(Template)]
#[template(path = "manage/convention/end.html")]
struct EndConventionPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    back: String,
    action: String,
    area: String,
}

fn build_end_convention_page(ctx: &RequestContext, found: &ConventionData, form: FormState) -> Page<EndConventionPage> {
    let id = found.one.id;
    Page(EndConventionPage {
        about: found.loaded.caption(&ctx.locale()),
        back: format!("/conventions/{id}"),
        action: format!("/conventions/{id}/end"),
        area: found.one.terms.area.clone(),
        form,
        layout: found.loaded.page_layout(ctx),
    })
}

pub(super) async fn show_end_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (found, _) = load_authorised_convention(&ctx, &id).await?;
    if !found.one.allows(ConventionStep::End) {
        return Ok(redirect_see_other(&format!("/conventions/{id}")));
    }
    build_end_convention_page(&ctx, &found, FormState::empty(&ctx.app)).render_ok()
}

/// Ends a convention with a reason.
pub(super) async fn end_convention(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let (found, role) = load_authorised_convention(&ctx, &id).await?;
    let id = found.one.id;
    let reason = form.value("reason").to_owned();
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let ended = uow.get(id)?.end(&reason, uow.today).refuse()?;
        uow.update(&ended, AuditVerb::End)?;
        Ok(format!("/conventions/{id}"))
    })
    .await;
    form.respond_or_redisplay_form(written, "reason", &ctx, async |form| {
        Ok(build_end_convention_page(&ctx, &found, form))
    })
    .await
}
