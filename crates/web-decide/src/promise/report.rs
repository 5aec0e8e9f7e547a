//! The forms on which the responsible staff report a promise as done, postponed or given up.

use super::page::format_promise_day_and_source;
use app::decide::promise::settle::settle_promises;
use app::error::find_refusal;
use app::{Error, Lang, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::doorstep::HouseholdWorksJob;
use civic::decide::promise::source::PromiseSource;
use civic::decide::promise::{PROMISE_NOTE_CHARS_MAX, Promise, PromiseStep};
use civic::id::NeedId;
use civic::lifecycle::matter::Matter;
use civic::people::standing::{StaffRole, Visibility};
use civic::record::AuditVerb;
use civic::steps::Steps;
use store::files::FileKind;
use store::intake::need;
use store::{Tx, UnitOfWork};
use web::parts::job_result::JobResultFields;
use web::parts::matrix_permissions;
use web::parts::place::EntityWithPlace;
use web::parts::promise::settle::{OtherPromises, load_other_promises, read_ticked_promises};
use web::parts::promise::view::{PromiseView, find_role_responsible_for_promise};
use web::parts::promise::{find_matter_done_by, load_promise};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other, save_photos};

#[derive(Template)]
#[template(path = "decide/promise/report.html")]
struct PromiseReportPage {
    layout: PageLayout,
    /// The form state shared by the page's three forms, which have no field in common.
    form: FormState,
    origin: String,
    promise: PromiseView,
    gives_up: bool,
    postpones: bool,
    hands_back: bool,
    reports: bool,
    /// The task behind the promise, which needs evidence first.
    task: Option<civic::id::TaskId>,
    result: Option<JobResultFields>,
    others: OtherPromises,
    /// The form "we will do it", for a yes that may still need money.
    job_href: Option<String>,
    need: Option<NeedId>,
}

pub(super) fn can_hand_back(one: &Promise, ctx: &RequestContext) -> bool {
    (one.is_open() || !one.is_reported_on_its_job())
        && one.on(ctx.today).allows(PromiseStep::HandBack)
        && ctx.acting_organisation().is_some_and(|own| one.was_given_to(own.id))
}

/// A task needs its evidence, and an allocation its payment.
fn check_may_be_done(tx: &mut Tx<'_>, promise: &Promise) -> Result<()> {
    match promise.source {
        PromiseSource::Task(task) => tx.get(task)?.check_has_evidence().refuse(),
        PromiseSource::Resolution(id) => app::cash::sharing::check_allocation_is_paid(tx, id),
        _ => Ok(()),
    }
}

/// A promise, with the current user's staff role that is responsible for fulfilling it.
struct PromiseWithResponsibleRole {
    placed: EntityWithPlace<Promise>,
    role: StaffRole,
    /// The small matter that this promise does.
    matter: Option<Matter>,
    result: Option<JobResultFields>,
    others: OtherPromises,
    /// The need behind a private promise, whose title says nothing.
    need: Option<NeedId>,
    /// Why it cannot be reported as done yet.
    obstacle: Option<app::error::RefusalMessage>,
}

impl PromiseWithResponsibleRole {
    async fn load_authorised(ctx: &RequestContext, id: &str) -> Result<Self> {
        let placed = load_promise(ctx, id).await?;
        let owes = matrix_permissions::can_report_promise_progress(ctx, &placed.noun).await?;
        let holder = ctx.acting_organisation().map(|own| own.id).filter(|_| owes);
        let role =
            ctx.authorise_with_owning_organisation(holder, &placed.place_path(), Visibility::Public)?.filter(|_| owes);
        let role = role
            .or_else(|| find_role_responsible_for_promise(&placed.noun, ctx, &placed.place_path()))
            .ok_or(Error::Forbidden)?;

        let one = placed.noun.clone();
        let (matter, obstacle) = ctx
            .read_transaction(move |tx| {
                Ok((find_matter_done_by(tx, &one)?, find_refusal(check_may_be_done(tx, &one))?))
            })
            .await?;
        let result = match &matter {
            Some(matter) => Some(JobResultFields::load(ctx, matter).await?),
            None => None,
        };

        // An errand, or a yes that only leads to a meeting, is not the matter's result.
        let is_result =
            matter.is_some() || matches!(placed.noun.source, PromiseSource::Resolution(_) | PromiseSource::Job(_));
        let mut others = load_other_promises(ctx, placed.noun.matter.filter(|_| is_result)).await?;
        others.retain(|(other, _)| *other != placed.noun.id.to_string());

        let need = match placed.noun.matter.filter(|_| placed.noun.is_private && role == StaffRole::Committee) {
            Some(id) => {
                ctx.read_transaction(move |tx| Ok(need::list_by_matter(tx, id)?.first().map(|need| need.id))).await?
            }
            None => None,
        };

        Ok(Self { placed, role, matter, result, others, need, obstacle })
    }

    fn made_it(&self) -> bool {
        self.role != StaffRole::Organisation || self.placed.noun.role == StaffRole::Organisation
    }

    fn build_page(&self, ctx: &RequestContext, form: FormState) -> Page<PromiseReportPage> {
        let one = &self.placed.noun;
        // A form that was refused stays, so that its error has a place.
        let offers = |step, field| {
            (one.on(ctx.today).allows(step) || form.error_for(field).is_some()) && !one.is_reported_on_its_job()
        };
        let reports = offers(PromiseStep::MarkDone, "note");
        let postpones = offers(PromiseStep::Postpone, "why");
        let gives_up = offers(PromiseStep::GiveUp, "reason") && self.made_it();

        Page(PromiseReportPage {
            layout: self.placed.page_layout(ctx).barring("done", self.obstacle.as_ref().filter(|_| reports)),
            form,
            origin: format_promise_day_and_source(one, ctx),
            promise: PromiseView::new(one, ctx, &[]),
            gives_up,
            task: if let PromiseSource::Task(id) = one.source { Some(id) } else { None },
            hands_back: can_hand_back(one, ctx),
            result: self.result.clone(),
            others: self.others.clone(),
            need: self.need,
            job_href: self
                .matter
                .as_ref()
                .filter(|_| one.source == PromiseSource::Answer && self.role == StaffRole::Committee)
                .and_then(|matter| Some(format!("/m/{}/job", matter.number.as_ref()?))),
            reports,
            postpones,
        })
    }

    /// Saves the promise that `step` returns, or shows the form again. An error without a field is shown at `field`.
    async fn save_progress_report<F>(
        &self,
        ctx: &RequestContext,
        mut form: FormState,
        field: &str,
        step: F,
    ) -> Result<Response>
    where
        F: Fn(&mut UnitOfWork<'_, '_>, &Promise, &FormState) -> Result<Promise> + Send + 'static,
    {
        if form.is_valid() {
            let (id, typed) = (self.placed.noun.id, form.clone());
            let written = idempotent_write(ctx, Some(self.role), &form, move |uow| {
                let before = uow.get(id)?;
                let after = step(uow, &before, &typed)?;
                before.check_report(&after).refuse()?;

                uow.update(&after, if after.is_open() { AuditVerb::Postpone } else { AuditVerb::End })?;
                if let Some(matter) = after.matter {
                    uow.touch_matter_last_activity(matter)?;
                }
                Ok(format!("/promises/{id}?saved=1"))
            })
            .await;
            if let Some(done) = form.catch_refusal_as_field_error(written, field, ctx)? {
                return Ok(done);
            }
        }
        self.build_page(ctx, form).render_unprocessable()
    }
}

/// Shows the forms for reporting on a promise, or redirects to the promise's page if nothing is left to fulfil.
pub(super) async fn show_report_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let owed = PromiseWithResponsibleRole::load_authorised(&ctx, &id).await?;
    if let PromiseSource::Job(Some(job)) = owed.placed.noun.source
        && owed.placed.noun.is_reported_on_its_job()
        && !can_hand_back(&owed.placed.noun, &ctx)
    {
        return Ok(redirect_see_other(&format!("/doorstep/{job}")));
    }
    if !owed.placed.noun.on(ctx.today).allows(PromiseStep::MarkDone) && !can_hand_back(&owed.placed.noun, &ctx) {
        return Ok(redirect_see_other(&format!("/promises/{}", owed.placed.noun.id)));
    }
    owed.build_page(&ctx, FormState::empty(&ctx.app)).render_ok()
}

pub(super) async fn report_promise_done(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let owed = PromiseWithResponsibleRole::load_authorised(&ctx, &id).await?;
    let photo = save_photos(&ctx, &mut form, "photo", (0, 1)).await?.pop();
    let result = owed.result.clone().map(|fields| fields.parse(&ctx, &mut form, &owed.placed.noun.title()));

    let mut ticked = read_ticked_promises(&form);
    ticked.retain(|id| owed.others.iter().any(|(offered, _)| *offered == id.to_string()));

    owed.save_progress_report(&ctx, form, "note", move |uow, one, form| {
        let file =
            photo.as_ref().map(|photo| photo.insert_row(uow.tx, FileKind::Photo, uow.now, uow.chance)).transpose()?;
        check_may_be_done(uow.tx, one)?;
        if let Some(result) = &result {
            result.save(uow, None)?;
        }
        if let Some(matter) = one.matter {
            settle_promises(uow, matter, &ticked, uow.today)?;
        }

        one.mark_done(form.value("note"), file, uow.today).refuse()
    })
    .await
}

pub(super) async fn postpone_promise(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let owed = PromiseWithResponsibleRole::load_authorised(&ctx, &id).await?;
    let Some(day) = form.parse_day("due", &ctx.locale()) else {
        return owed.build_page(&ctx, form).render_unprocessable();
    };
    owed.save_progress_report(&ctx, form, "why", move |uow, one, form| {
        Ok(one.announce_delay(day, form.value("why"), uow.today)?)
    })
    .await
}

pub(super) async fn give_up_promise(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let owed = PromiseWithResponsibleRole::load_authorised(&ctx, &id).await?;
    // Only the staff role that made a promise may give it up.
    if !owed.made_it() {
        return Err(Error::Forbidden);
    }
    owed.save_progress_report(&ctx, form, "reason", |uow, one, form| {
        one.abandon(form.value("reason"), uow.today).refuse()
    })
    .await
}

pub(super) async fn hand_promise_back(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let owed = PromiseWithResponsibleRole::load_authorised(&ctx, &id).await?;
    let own = ctx.acting_organisation().filter(|own| owed.placed.noun.was_given_to(own.id)).ok_or(Error::Forbidden)?;
    let reason = form.parse_single_line_text("reason", PROMISE_NOTE_CHARS_MAX, &ctx.locale()).unwrap_or_default();
    let holder = ctx.locale().with_language(Lang::Zh).t("promise-back-with-committee");
    let note = ctx.locale().with_language(Lang::Zh).t2("promise-handed-back", "name", &own.name, "reason", reason);
    owed.save_progress_report(&ctx, form, "reason", move |uow, one, _| {
        // The talk's page must not go on saying that the organisation will do it.
        if let PromiseSource::Point(id) = one.source {
            let mut point = uow.get(id)?;
            (point.taken_by, point.outcome, point.reason) = (Some(holder.clone()), None, None);
            uow.update(&point, AuditVerb::Change)?;
        }
        if let PromiseSource::Job(Some(id)) = one.source {
            let job = HouseholdWorksJob { doer: holder.clone(), organisation: None, ..uow.get(id)? };
            uow.update(&job, AuditVerb::Change)?;
        }
        one.hand_back(note.clone(), uow.today).refuse()
    })
    .await
}
