//! A drawn member or a facilitator notes what a panel found, and a member objects to a point.

use super::{PanelData, load_panel};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::panel::{Panel, PanelStep, check_room_for_advice};
use civic::decide::point::{DiscussionPoint, POINT_TEXT_CHARS_MAX, PanelAdvice};
use civic::id::{MatterId, PanelId};
use civic::intake::proposal::ProposalRefusal;
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::record::AuditVerb;
use civic::token::StrEnum;
use store::Tx;
use store::decide::point;
use store::people::organisation;
use web::parts::organisation::parse_ticked_organisations;
use web::parts::panel_member::{check_sign_in_predates_draw, find_own_panel_number};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

const POINTS_PER_SITTING: usize = 5;

async fn is_member(ctx: &RequestContext, one: &Panel) -> Result<bool> {
    let (reader, one) = (ctx.clone(), one.clone());
    ctx.read_transaction(move |tx| Ok(find_own_panel_number(tx, &reader, &one)?.is_some())).await
}

/// The committee receives the advice, so none of its members writes it down.
fn is_facilitator(ctx: &RequestContext, loaded: &PanelData) -> bool {
    let holds =
        |role| ctx.principal().standings.iter().any(|one| one.role == role && loaded.place_path().contains(&one.place));
    holds(StaffRole::Facilitator) && !holds(StaffRole::Committee)
}

/// Whether `load_for_keeper` lets the reader in.
pub(super) async fn may_record_advice(ctx: &RequestContext, loaded: &PanelData) -> Result<bool> {
    if !is_member(ctx, &loaded.panel).await? {
        return Ok(is_facilitator(ctx, loaded));
    }

    let (reader, panel) = (ctx.clone(), loaded.panel.clone());
    let refusal =
        ctx.read_transaction(move |tx| app::error::find_refusal(check_sign_in_predates_draw(tx, &reader, &panel)));
    Ok(refusal.await?.is_none())
}

pub(super) async fn load_delegates(ctx: &RequestContext, one: &Panel) -> Result<Vec<(String, String)>> {
    let ids = one.delegates.clone();
    ctx.read_transaction(move |tx| {
        Ok(organisation::list_names(tx, &ids)?.into_iter().map(|(id, name)| (id.to_string(), name)).collect())
    })
    .await
}

/// Returns the panel, the post, and the context to write with. A member writes without a name.
async fn load_for_keeper(ctx: &RequestContext, id: &str) -> Result<(PanelData, Option<StaffRole>, RequestContext)> {
    let id = PanelId::parse(id).ok_or(Error::NotFound)?;
    let loaded = ctx.read_transaction(move |tx| Ok(load_panel(tx, id)?)).await?;
    if is_member(ctx, &loaded.panel).await? {
        let reader = ctx.with_checked_action(Action::JoinPanel);
        reader.authorise(&loaded.list_current_places(), Visibility::Public)?;
        let one = loaded.panel.clone();
        ctx.read_transaction(move |tx| check_sign_in_predates_draw(tx, &reader, &one)).await?;
        return Ok((loaded, None, ctx.to_anonymous()));
    }
    let role = ctx.authorise(&loaded.place_path(), Visibility::Public)?;
    if is_facilitator(ctx, &loaded) { Ok((loaded, role, ctx.clone())) } else { Err(Error::Forbidden) }
}

#[derive(Template)]
#[template(path = "decide/panel/advice.html")]
struct AdvicePage {
    layout: PageLayout,
    form: FormState,
    one: Panel,
    delegates: Vec<(String, String)>,
    /// The names of each row's text and kind.
    rows: Vec<(String, String)>,
    kinds: Vec<(String, String)>,
    /// The points of common ground so far.
    common: Vec<DiscussionPoint>,
}

fn list_row_fields() -> Vec<(String, String)> {
    (0..POINTS_PER_SITTING).map(|n| (format!("point_{n}"), format!("advice_{n}"))).collect()
}

fn list_common_ground(tx: &mut Tx<'_>, id: PanelId, matter: MatterId) -> Result<Vec<DiscussionPoint>> {
    let talks = store::decide::meeting::list_by_matter(tx, matter)?;
    let is_own = |one: &DiscussionPoint| {
        talks.iter().any(|talk| talk.id == one.meeting && talk.panel.is_some_and(|sitting| sitting.panel == id))
    };
    Ok(point::list_advice(tx, matter)?
        .into_iter()
        .filter(|one| one.advice == Some(PanelAdvice::CommonGround) && is_own(one))
        .collect())
}

async fn build_page(ctx: &RequestContext, loaded: &PanelData, form: FormState) -> Result<Page<AdvicePage>> {
    let (id, matter) = (loaded.panel.id, loaded.about.matter.id);
    Ok(Page(AdvicePage {
        layout: PageLayout::for_place(ctx, &loaded.about.ancestors),
        form,
        one: loaded.panel.clone(),
        delegates: load_delegates(ctx, &loaded.panel).await?,
        rows: list_row_fields(),
        kinds: ctx.locale().enum_select_options(PanelAdvice::ALL),
        common: ctx.read_transaction(move |tx| list_common_ground(tx, id, matter)).await?,
    }))
}

pub(super) async fn show_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, ..) = load_for_keeper(&ctx, &id).await?;
    build_page(&ctx, &loaded, FormState::empty(&ctx.app).with_value("held_on", ctx.today.to_string()))
        .await?
        .render_ok()
}

pub(super) async fn record_sitting(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let ((loaded, role, writer), w) = (load_for_keeper(&ctx, &id).await?, ctx.locale());
    let delegates =
        parse_ticked_organisations(&mut form, "delegates", &load_delegates(&ctx, &loaded.panel).await?, &w).len();
    let parse_row = |(text, kind): (String, String)| {
        Some((
            form.parse_optional_multiline_text(&text, POINT_TEXT_CHARS_MAX, &w)??,
            form.parse_enum::<PanelAdvice>(&kind, &w)?,
        ))
    };
    let points: Vec<_> = list_row_fields().into_iter().filter_map(parse_row).collect();
    if !form.has_value("agreed", "1") {
        form.add_error("agreed", w.t("panel-read-back-first"));
    }
    let (Some(day), Some(villagers), true) =
        (form.parse_day("held_on", &w), form.parse_count("villagers", loaded.panel.seats.into(), &w), form.is_valid())
    else {
        return build_page(&ctx, &loaded, form).await?.render_unprocessable();
    };
    let (id, matter, to) = (loaded.panel.id, loaded.about.matter.id, format!("/m/{}/findings", loaded.about.number()));
    let written = idempotent_write(&writer, role, &form, move |uow| {
        check_room_for_advice(point::list_advice(uow.tx, matter)?.len(), points.len()).refuse()?;
        let one = uow.get(id)?;
        app::decide::panel::save_sitting(uow, one.hold_sitting(villagers, delegates).refuse()?, day, &points)
            .map(|()| to.clone())
    })
    .await;
    form.respond_or_redisplay_form(written, "point_0", &ctx, |form| build_page(&ctx, &loaded, form)).await
}

pub(super) async fn object_to_point(
    ctx: RequestContext,
    Path((id, chosen)): Path<(String, String)>,
    form: FormState,
) -> Result<Response> {
    let (loaded, role, writer) = load_for_keeper(&ctx, &id).await?;
    loaded.panel.on(ctx.today).check_step(PanelStep::Sit).refuse()?;
    idempotent_write(&writer, role, &form, move |uow| {
        let one = list_common_ground(uow.tx, loaded.panel.id, loaded.about.matter.id)?
            .into_iter()
            .find(|one| one.id.to_string() == chosen)
            .ok_or(ProposalRefusal::Reviewed)
            .refuse()?;
        uow.update(&DiscussionPoint { advice: Some(PanelAdvice::OpenDifference), ..one }, AuditVerb::Object)?;
        Ok(format!("/m/{}/findings", loaded.about.number()))
    })
    .await
}
