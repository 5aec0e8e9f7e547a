//! Shows what taking a step back will do, and does it. Where a second post must agree, the same page asks it.

use super::step_list::describe_lines;
use app::{Error, Lang, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::http::StatusCode;
use axum::response::Response;
use civic::id::{PlaceId, StepId};
use civic::people::notification::ActionOnBehalfKind;
use civic::people::place::{Place, find_village};
use civic::people::second_party::took_part;
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::record::{AuditVerb, EntityKind};
use civic::revision::step::{Step, StepRefusal};
use civic::revision::{REASON_CHARS_MAX, Revision, RevisionKind};
use civic::rules::Rules;
use std::sync::{Arc, Mutex};
use store::step::{self, KeptStep, StepInput, TakenBack};
use store::{Tx, UnitOfWork};
use web::parts::notification::notify_resident;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

#[derive(Template)]
#[template(path = "revision/step.html")]
struct StepPage {
    layout: PageLayout,
    form: FormState,
    id: StepId,
    when: String,
    lines: Vec<String>,
    landing: Option<String>,
    /// Only for the author.
    typed: Vec<String>,
    second_post: Option<StaffRole>,
    request: Option<Revision>,
    /// Empty unless the reader answers the request.
    verdicts: Vec<(String, String)>,
}

#[derive(Template)]
#[template(path = "revision/step_done.html")]
struct StepDonePage {
    layout: PageLayout,
    form: FormState,
    input: StepInput,
}

/// A step as one reader may see it.
struct StepScene {
    kept: Option<KeptStep>,
    obstacle: Option<StepRefusal>,
    request: Option<Revision>,
    /// The post in which the reader answers the request.
    answers_as: Option<StaffRole>,
    /// Empty unless the reader may see the step or its request.
    places: Vec<Place>,
}

fn to_path(places: &[Place]) -> Vec<PlaceId> {
    places.iter().map(|place| place.id).collect()
}

impl StepScene {
    fn load(tx: &mut Tx<'_>, ctx: &RequestContext, rules: &Rules, id: StepId) -> Result<Self> {
        let kept = step::find(tx, id, ctx.now)?;
        let request = store::revision::list_asked(tx, id.uuid())?.pop();
        let place = kept.as_ref().map(|kept| kept.step.place).or(request.as_ref().map(|request| request.place));
        let places = place.map(|place| store::people::place::ancestors(tx, place)).transpose()?.unwrap_or_default();
        let path = to_path(&places);

        let posts = ctx.principal().standings;
        let answers_as = request.as_ref().and_then(|request| {
            let holds = |role: &StaffRole| posts.iter().any(|post| post.role == *role && path.contains(&post.place));
            request.awaited_post().filter(holds).filter(|_| !took_part(ctx.account().ok(), [request.asked_by]))
        });

        let is_own = |step: &Step| {
            let is_permitted = step.body.role == StaffRole::Organisation || ctx.is_allowed(step.action, &path);
            is_permitted && step.is_open_to(&ctx.list_bodies(), &ctx.idempotency_key_owner())
        };
        let kept = kept.filter(|kept| answers_as.is_some() || is_own(&kept.step));
        let obstacle = match &kept {
            Some(KeptStep { step, summary }) => {
                // The second post's delay does not count against the author.
                let asked_on = request.as_ref().map_or(ctx.today, |request| request.on);
                let (made_on, in_force) = (ctx.zone.local_day_of(step.at), rules.rules_in_force_at(&path, ctx.today));
                let stale = Step::check_publication_is_fresh(&in_force, made_on, asked_on).err();

                step::find_obstacle(tx, step, made_on, ctx.today)?.or(stale.filter(|_| summary.has_published()))
            }
            None if store::revision::is_step_taken_back(tx, id)? => Some(StepRefusal::Done),
            None => Some(StepRefusal::Closed),
        };

        let is_known = kept.is_some() || answers_as.is_some();
        let places = if is_known { places } else { Vec::new() };
        Ok(Self { request: request.filter(|_| is_known), kept, obstacle, answers_as, places })
    }

    /// Also tells the check of public texts where the reason is written.
    async fn load_authorised(ctx: &RequestContext, id: StepId) -> Result<Self> {
        ctx.authorise_any_body()?;

        let (reader, rules) = (ctx.clone(), ctx.app.rules(ctx.county.id).await?);
        let scene = ctx.read_transaction(move |tx| Self::load(tx, &reader, &rules, id)).await?;
        let path = to_path(&scene.places);
        if ctx.is_allowed(Action::Revise, &path) {
            ctx.authorise(&path, Visibility::Public)?;
        }
        Ok(scene)
    }

    fn require_open_step(&self) -> Result<&KeptStep> {
        self.obstacle.clone().map_or(self.kept.as_ref().ok_or(StepRefusal::Closed), Err).refuse()
    }
}

pub(super) async fn show_step(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = StepId::parse(&id).ok_or(Error::NotFound)?;
    render_step(&ctx, id, FormState::empty(&ctx.app)).await
}

async fn render_step(ctx: &RequestContext, id: StepId, form: FormState) -> Result<Response> {
    let scene = StepScene::load_authorised(ctx, id).await?;
    let owner = ctx.idempotency_key_owner();
    let input = ctx.read_transaction(move |tx| Ok(step::find_input(tx, id, &owner)?)).await?;

    let layout = PageLayout::for_place(ctx, &scene.places);
    if let Some(input) = input.clone().filter(|_| scene.kept.as_ref().is_some_and(|kept| kept.summary.is_taken_back)) {
        return Page(StepDonePage { layout, form: FormState::empty(&ctx.app), input }).render_ok();
    }

    let w = ctx.locale();
    let verdicts = [("agree", "revision-agree"), ("decline", "revision-decline")];
    let verdicts =
        verdicts.into_iter().skip(usize::from(scene.obstacle.is_some())).filter(|_| scene.answers_as.is_some());
    let status = if form.is_valid() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };

    let kept = scene.kept.as_ref();
    let page = StepPage {
        layout: match kept {
            Some(kept) => {
                layout.barring("undo", &scene.obstacle).leading_on("undo", build_edit_href(kept), "revision-edit")
            }
            None => layout.barring("undo", &scene.obstacle),
        },
        form,
        id,
        when: kept.map(|kept| w.format_timestamp(&kept.step.at, &ctx.zone, &ctx.today)).unwrap_or_default(),
        lines: kept.map(|kept| describe_lines(&kept.summary, &w)).unwrap_or_default(),
        landing: kept.map(|kept| kept.summary.landing.clone()),
        typed: input.filter(|_| kept.is_some()).map(|input| list_typed(&input)).unwrap_or_default(),
        second_post: kept.and_then(|kept| kept.step.second_post),
        verdicts: verdicts.map(|(value, key)| (value.to_owned(), w.t(key))).collect(),
        request: scene.request.clone(),
    };
    Page(page).render_with_status(status)
}

/// After its way back has closed, a step's values can still be corrected.
fn build_edit_href(kept: &KeptStep) -> String {
    let landing = kept.summary.landing.split(['?', '#']).next().unwrap_or_default();
    web::parts::revision::build_corrections_href(landing)
}

fn list_typed(input: &StepInput) -> Vec<String> {
    let values = web::list_displayable_values(&input.fields).into_iter();

    let mut typed: Vec<_> =
        values.filter(|value| !value.starts_with('/') && *value != "0").map(str::to_owned).collect();
    typed.dedup();
    typed
}

/// The history's line for a step that was taken back. A village's posts file it under the village, where supervision reads it.
fn build_revision(
    uow: &mut UnitOfWork<'_, '_>,
    ctx: &RequestContext,
    kept: &KeptStep,
    reason: &str,
) -> Result<Revision> {
    let places = store::people::place::ancestors(uow.tx, kept.step.place)?;
    let zh = ctx.app.locale(Lang::Zh);

    Ok(Revision {
        id: uow.new_id(),
        place: find_village(&places).map_or(kept.step.place, |village| village.id),
        matter: None,
        page: kept.step.id.uuid(),
        noun: EntityKind::Revision,
        subject: kept.step.id.uuid(),
        field: Some(kept.step.revision_field()),
        kind: RevisionKind::Corrected,
        before: Some(super::step_list::name_step(&kept.summary, &zh)),
        after: Some(zh.t("revision-taken-back")),
        reason: Some(reason.to_owned()),
        on: uow.today,
        role: Some(kept.step.body.role),
        asked_by: None,
    })
}

/// Also returns the author's input, fit to be sent again.
fn take_back(
    uow: &mut UnitOfWork<'_, '_>,
    ctx: &RequestContext,
    kept: &KeptStep,
    reason: &str,
) -> Result<(TakenBack, Option<StepInput>)> {
    let input = step::find_input(uow.tx, kept.step.id, &kept.step.owner)?.filter(|input| !list_typed(input).is_empty());
    let revision = build_revision(uow, ctx, kept, reason)?;
    let taken = step::take_back(uow, &kept.step, revision)?;

    for resident in &taken.told {
        notify_resident(uow.tx, ctx, *resident, ActionOnBehalfKind::TakenBack)?;
    }
    Ok((taken, input))
}

fn answer_request(uow: &mut UnitOfWork<'_, '_>, ctx: &RequestContext, scene: &StepScene, verdict: &str) -> Result<()> {
    if !["agree", "decline"].contains(&verdict) {
        return Err(Error::invalid("field-choose", Some("verdict")));
    }

    let request = scene.request.as_ref().ok_or(StepRefusal::Closed).refuse()?;
    let answered = request.decide(ctx.account()?, verdict == "agree").refuse()?;
    uow.update(&answered, AuditVerb::Confirm)?;

    if answered.kind == RevisionKind::Corrected {
        let kept = scene.require_open_step()?;
        let (taken, input) = take_back(uow, ctx, kept, request.reason.as_deref().unwrap_or_default())?;
        input.map(|input| uow.keep_input(kept, &taken, &input)).transpose()?;
    }
    Ok(())
}

/// Returns the old input once the step is taken back, if the user is its author.
fn take_back_or_ask(
    uow: &mut UnitOfWork<'_, '_>,
    ctx: &RequestContext,
    scene: &StepScene,
    reason: &str,
) -> Result<Option<StepInput>> {
    let kept = scene.require_open_step()?;

    if kept.step.second_post.is_some() {
        if let Some(earlier) = scene.request.clone() {
            uow.update(&Revision { kind: RevisionKind::Declined, ..earlier }, AuditVerb::End)?;
        }

        // It names no matter, because a later entry there would end the way back.
        let request = Revision {
            kind: RevisionKind::Asked,
            asked_by: uow.actor.account,
            ..build_revision(uow, ctx, kept, reason)?
        };
        uow.insert(&request, AuditVerb::Create)?;
        return Ok(None);
    }

    let (_, input) = take_back(uow, ctx, kept, reason)?;
    Ok(input.filter(|_| kept.step.owner == ctx.idempotency_key_owner()))
}

pub(super) async fn submit_step(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let id = StepId::parse(&id).ok_or(Error::NotFound)?;
    let scene = StepScene::load_authorised(&ctx, id).await?;
    let role = scene.answers_as.or(scene.kept.as_ref().map(|kept| kept.step.body.role));

    let reason = match scene.answers_as {
        Some(_) => Some(String::new()),
        None => form.parse_single_line_text("reason", REASON_CHARS_MAX, &ctx.locale()),
    };
    let Some(reason) = reason else { return render_step(&ctx, id, form).await };

    // The input leaves the database with its step, and lives on only in this answer.
    let reopened = Arc::new(Mutex::new(None));
    let slot = reopened.clone();
    let verdict = form.value("verdict").to_owned();
    let (writer, rules) = (ctx.clone(), ctx.app.rules(ctx.county.id).await?);

    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let scene = StepScene::load(uow.tx, &writer, &rules, id)?;
        if scene.answers_as.is_some() {
            return answer_request(uow, &writer, &scene, &verdict).map(|()| "/work".to_owned());
        }

        let input = take_back_or_ask(uow, &writer, &scene, &reason)?;
        if let Ok(mut slot) = slot.lock() {
            *slot = input;
        }
        let has_asked = scene.kept.is_some_and(|kept| kept.step.second_post.is_some());
        Ok(if has_asked { format!("/steps/{id}") } else { "/steps?done=1".to_owned() })
    })
    .await;

    let Some(response) = form.catch_refusal_as_field_error(written, "reason", &ctx)? else {
        return render_step(&ctx, id, form).await;
    };
    match reopened.lock().ok().and_then(|mut slot| slot.take()).filter(|_| response.status().is_redirection()) {
        Some(input) => Page(StepDonePage {
            layout: PageLayout::for_place(&ctx, &scene.places),
            form: FormState::empty(&ctx.app),
            input,
        })
        .render_ok(),
        None => Ok(response),
    }
}
