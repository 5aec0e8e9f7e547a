//! The pages of a corrective action (rectification): create it, report it done, and have a second person recheck it.

use crate::gate::{ShutGate, find_shut_gate};
use app::evaluate::MatterWithPlace;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::evaluate::rectification::{
    self as law, Rectification, RectificationCause, RectificationForm, RectificationStep,
};
use civic::id::{RectificationId, SurveyId};
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::record::AuditVerb;
use civic::stage::{MatterKind, Stage, StageCondition};
use civic::token::StrEnum;
use store::evaluate::survey;
use store::lifecycle::matter;
use store::people::place;
use web::parts::matter::{load_authorised_matter, parse_date_fields};
use web::{FormState, Mark, MenuEntry, Page, PageLayout, RequestContext, Route, Texts, idempotent_write};

/// Maximum number of people that can be entered as having been asked in a follow-up poll.
const FOLLOW_UP_POLL_PEOPLE_MAX: u32 = 9_999;

pub(super) const RECTIFICATION_TEXTS: Texts =
    Texts::public("own lot_method agreed_by issue owner evidence finding").in_templates("evaluate/new evaluate/rectif");

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/rectify", Action::KeepSurvey, MenuEntry::Matters, show_new_form)
            .marked(Mark::AsksForDoer),
        Route::post("/m/{number}/rectify", Action::KeepSurvey, create_rectification).texts(RECTIFICATION_TEXTS),
        Route::get("/rectifications/{id}", Action::ReadPublic, MenuEntry::Consultations, show_rectification),
        Route::post("/rectifications/{id}/done", Action::KeepSurvey, report_rectification_done)
            .texts(RECTIFICATION_TEXTS),
        Route::post("/rectifications/{id}/recheck", Action::Recheck, recheck_rectification).texts(RECTIFICATION_TEXTS),
    ]
}

#[derive(Template)]
#[template(path = "evaluate/rectify.html")]
struct NewRectificationPage {
    gate: Option<ShutGate>,
    layout: PageLayout,
    form: FormState,
    number: String,
    causes: Vec<(String, String)>,
}

async fn build_new_rectification_page(
    ctx: &RequestContext,
    about: &MatterWithPlace,
    form: FormState,
) -> Result<Page<NewRectificationPage>> {
    let w = ctx.locale();
    Ok(Page(NewRectificationPage {
        gate: find_shut_gate(ctx, about, Stage::Evaluate, &form).await?,
        number: about.number(),
        causes: RectificationCause::ALL
            .iter()
            .filter(|one| **one != RectificationCause::Acceptance || about.matter.kind == MatterKind::Works)
            .map(|one| (one.as_str().to_owned(), w.enum_label(*one)))
            .collect(),
        form,
        layout: PageLayout::for_place(ctx, &about.ancestors).with_matter(&about.matter),
    }))
}

async fn show_new_form(ctx: RequestContext, Path(number): Path<String>, asked: FormState) -> Result<Response> {
    let (about, _) = load_authorised_matter(&ctx, &number).await?;
    let form = FormState::empty(&ctx.app)
        .with_value("cause", RectificationCause::Survey.as_str())
        .with_value("survey", asked.value("survey"));
    build_new_rectification_page(&ctx, &about, form).await?.render_ok()
}

async fn create_rectification(ctx: RequestContext, Path(number): Path<String>, mut f: FormState) -> Result<Response> {
    let (about, role) = load_authorised_matter(&ctx, &number).await?;
    let w = ctx.locale();
    let (cause, given) = (f.parse_enum::<RectificationCause>("cause", &w), parse_date_fields(&mut f, ["due"], &w));
    if let (Some(cause), Some([due])) = (cause, given) {
        let id = about.matter.id;
        let typed = f.clone();
        let written = idempotent_write(&ctx, role, &f, move |uow| {
            let own = uow.enter_stage(id, Stage::Evaluate)?.refuse()?;
            // Ignore a survey id that belongs to another matter.
            let wished = SurveyId::parse(typed.value("survey")).filter(|_| cause == RectificationCause::Survey);
            let survey =
                survey::list_by_matter(uow.tx, id)?.into_iter().map(|one| one.id).find(|one| Some(*one) == wished);
            let form =
                RectificationForm { cause, survey, issue: typed.value("issue"), owner: typed.value("owner"), due };
            let with = (uow.new_id(), uow.now, uow.today);
            let noted = law::create_rectification(&own, &form, with)?;
            uow.insert(&noted, AuditVerb::Create)?;
            uow.touch_matter_last_activity(own.id)?;
            Ok(format!("/rectifications/{}", noted.id))
        })
        .await;
        if let Some(done) = f.catch_refusal_as_field_error(written, "issue", &ctx)? {
            return Ok(done);
        }
    }
    build_new_rectification_page(&ctx, &about, f).await?.render_unprocessable()
}

struct RectificationData {
    one: Rectification,
    about: MatterWithPlace,
}

async fn load_authorised_rectification(
    ctx: &RequestContext,
    id: &str,
) -> Result<(RectificationData, Option<StaffRole>)> {
    let id = RectificationId::parse(id).ok_or(Error::NotFound)?;
    let loaded = ctx
        .read_transaction(move |tx| {
            let one = tx.get(id)?;
            let matter = matter::get_following_merge(tx, one.matter)?;
            let ancestors = place::ancestors(tx, matter.place)?;
            Ok(RectificationData { one, about: MatterWithPlace { matter, ancestors } })
        })
        .await?;
    let role = ctx.authorise(&loaded.about.place_and_ancestor_ids(), Visibility::Public)?;
    Ok((loaded, role))
}

#[derive(Template)]
#[template(path = "evaluate/rectification.html")]
struct RectificationPage {
    layout: PageLayout,
    form: FormState,
    state: String,
    late: bool,
    issue: String,
    facts: Vec<(String, String)>,
    done: Option<String>,
    recheck: Option<String>,
}

fn build_detail_page(ctx: &RequestContext, loaded: &RectificationData, form: FormState) -> Page<RectificationPage> {
    let (w, today, one, path) = (ctx.locale(), ctx.today, &loaded.one, loaded.about.place_and_ancestor_ids());
    let mut facts = vec![
        (w.t("rectification-cause"), w.enum_label(one.cause)),
        (w.t("rectification-owner"), one.owner.clone()),
        (w.t("rectification-due"), w.format_day(&one.due, &today)),
    ];
    if let (Some(evidence), Some(day)) = (&one.evidence, one.done_on) {
        facts.push((w.t1("rectification-done-on", "day", w.format_day(&day, &today)), evidence.clone()));
    }
    if let (Some(finding), Some(day)) = (&one.finding, one.rechecked_on) {
        facts.push((w.t1("rectification-rechecked-on", "day", w.format_day(&day, &today)), finding.clone()));
    }
    if let Some(said) = one.asked_again {
        let shown =
            civic::small_counts::publishable_ratio(said).map(|(n, all)| w.t2("survey-content-of", "n", n, "all", all));
        facts.push((
            w.t("rectification-asked-again"),
            shown.unwrap_or_else(|| app::small_counts::too_few_responses_label(&w)),
        ));
    }
    if one.reopened > 0 {
        facts.push((w.t("rectification-reopened"), w.t1("rectification-times", "n", one.reopened)));
    }
    // Hide the recheck form from the user who reported the fix, as it would be refused.
    let own = one.done_by.is_some() && ctx.signed.as_ref().map(|signed| signed.account) == one.done_by;
    Page(RectificationPage {
        state: w.enum_label(one.state),
        late: one.is_late(today),
        issue: one.issue.clone(),
        facts,
        done: ctx.may_take(one, RectificationStep::Report, &path).then(|| format!("/rectifications/{}/done", one.id)),
        recheck: (!own && ctx.may_take(one, RectificationStep::Recheck, &path))
            .then(|| format!("/rectifications/{}/recheck", one.id)),
        form,
        layout: PageLayout::for_place(ctx, &loaded.about.ancestors).with_matter(&loaded.about.matter),
    })
}

async fn show_rectification(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_rectification(&ctx, &id).await?;
    let form = FormState::empty(&ctx.app);
    build_detail_page(&ctx, &loaded, form).render_ok()
}

/// Records that the problem was fixed.
async fn report_rectification_done(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_rectification(&ctx, &id).await?;
    let account = ctx.account()?;
    let (own, living) = (loaded.one.id, loaded.about.matter.id);
    let typed = form.clone();
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let done = uow.get(own)?.mark_done(typed.value("evidence"), account, uow.today).refuse()?;
        uow.update(&done, AuditVerb::Change)?;
        uow.touch_matter_last_activity(living)?;
        Ok(format!("/rectifications/{own}"))
    })
    .await;
    form.respond_or_redisplay_form(written, "evidence", &ctx, async |form| Ok(build_detail_page(&ctx, &loaded, form)))
        .await
}

/// Records the recheck, which closes or reopens the rectification.
async fn recheck_rectification(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_rectification(&ctx, &id).await?;
    let w = ctx.locale();
    let mut number =
        |name: &str| form.parse_optional_count(name, FOLLOW_UP_POLL_PEOPLE_MAX, &w).flatten().map(i64::from);
    let asked_again = number("content").zip(number("asked"));
    let right = match form.value("right") {
        "yes" => Some(true),
        "no" => Some(false),
        _ => None,
    };
    if right.is_none() {
        form.add_error("right", w.t("field-choose"));
    }
    if let (Some(right), true) = (right, form.is_valid()) {
        let account = ctx.account()?;
        let (own, living) = (loaded.one.id, loaded.about.matter.id);
        let typed = form.clone();
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            let found = (typed.value("finding"), asked_again, right);
            let checked = uow.get(own)?.record_recheck(found, account, uow.today).refuse()?;
            uow.update(&checked, AuditVerb::Change)?;
            uow.touch_matter_last_activity(living)?;
            uow.complete_stages_awaiting_condition(living, StageCondition::Rectified)?;
            Ok(format!("/rectifications/{own}"))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "finding", &ctx)? {
            return Ok(done);
        }
    }
    build_detail_page(&ctx, &loaded, form).render_unprocessable()
}
