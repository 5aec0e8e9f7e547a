//! Forms to create a panel, to volunteer, and to withdraw.

use super::manage::replace_dropout;
use super::{find_current_resident, load_authorised_panel};
use app::evaluate::MatterWithPlace;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::panel::{self as law, PanelForm, PanelRefusal, PanelStep, SEAT_COUNT_BOUNDS};
use civic::evaluate::survey::SamplingFrame;
use civic::id::PanelId;
use civic::people::standing::Visibility;
use civic::record::{Actor, AuditVerb};
use civic::steps::Steps;
use store::decide::panel;
use store::evaluate::survey;
use store::{Tx, UnauditedWriteReason};
use web::parts::matter::{load_authorised_matter, parse_date_fields};
use web::parts::organisation::parse_ticked_organisations;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other};

#[derive(Template)]
#[template(path = "decide/panel/new.html")]
struct NewPanelPage {
    layout: PageLayout,
    form: FormState,
    number: String,
    delegates: Vec<(String, String)>,
}

fn build_new_panel_page(
    ctx: &RequestContext,
    about: &MatterWithPlace,
    delegates: Vec<(String, String)>,
    form: FormState,
) -> Page<NewPanelPage> {
    Page(NewPanelPage {
        delegates,
        number: about.number(),
        form,
        layout: PageLayout::for_place(ctx, &about.ancestors).with_matter(&about.matter),
    })
}

pub(super) async fn show_panel_form(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let (about, _) = load_authorised_matter(&ctx, &number).await?;
    let form = FormState::empty(&ctx.app)
        .with_value("seats", "9")
        .with_value("until", ctx.today.plus_days(10).to_string())
        .with_value("draw_on", ctx.today.plus_days(15).to_string())
        .with_value("draw_by", ctx.locale().t("panel-draw-usual"));
    build_new_panel_page(&ctx, &about, load_delegate_options(&ctx, &about).await?, form).render_ok()
}

pub(super) async fn create_panel(
    ctx: RequestContext,
    Path(number): Path<String>,
    mut f: FormState,
) -> Result<Response> {
    let (about, role) = load_authorised_matter(&ctx, &number).await?;
    let w = ctx.locale();
    let (seats, given) =
        (f.parse_count("seats", SEAT_COUNT_BOUNDS.1.into(), &w), parse_date_fields(&mut f, ["until", "draw_on"], &w));
    let options = load_delegate_options(&ctx, &about).await?;
    let delegates = parse_ticked_organisations(&mut f, "delegates", &options, &w);
    if let (Some(seats), Some([until, draw_on]), true) = (seats, given, f.is_valid()) {
        let id = about.matter.id;
        let (sent, seats) = (f.clone(), u16::try_from(seats).unwrap_or(u16::MAX));
        let written = idempotent_write(&ctx, role, &f, move |uow| {
            let own = uow.get(id)?;
            let (title, task, draw_by) = (sent.value("title"), sent.value("task"), sent.value("draw_by"));
            let form = PanelForm { title, task, seats, until, draw_on, draw_by };
            let with = (uow.new_id(), uow.now, uow.today);
            let made = law::create_panel(&own, &form, with)?.seat_delegates(delegates.clone()).refuse()?;
            uow.insert(&made, AuditVerb::Create)?;
            uow.touch_matter_last_activity(own.id)?;
            Ok(format!("/panels/{}", made.id))
        })
        .await;
        if let Some(done) = f.catch_refusal_as_field_error(written, "until", &ctx)? {
            return Ok(done);
        }
    }
    build_new_panel_page(&ctx, &about, options, f).render_unprocessable()
}

/// Registers the current resident as a volunteer. Only the committee may know a panel's members, so no audit log entry
/// is written.
pub(super) async fn volunteer_for_panel(ctx: RequestContext, Path(id): Path<String>, _: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_panel(&ctx, &id).await?;
    let (own, today, who) = (loaded.panel.id, ctx.today, find_current_resident(&ctx).ok_or(Error::Forbidden)?);
    let act = move |tx: &mut Tx<'_>| {
        let one = tx.get(own)?;
        let asked = survey::find_respondent_id(tx, (one.place, SamplingFrame::Person), who, today)?.is_some();
        // Volunteering twice is not an error.
        match one.check_can_volunteer((asked, panel::find_volunteer(tx, own, who)?.is_some()), today) {
            Err(PanelRefusal::Joined) => {}
            may => {
                may.refuse()?;
                panel::insert_volunteer(tx, own, who)?;
            }
        }
        Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Turn, ()))
    };
    ctx.app.db().write(ctx.county.id, act).await?;
    Ok(redirect_see_other(&format!("{}?done=join", loaded.href())))
}

/// Withdraws the current resident from a panel, without asking why. Before the candidate lists are made, no record
/// remains. After the draw, the next candidate gets the seat, and the audit log entry has no actor.
pub(super) async fn leave_panel(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let own = PanelId::parse(&id).ok_or(Error::NotFound)?;
    let loaded = ctx.read_transaction(move |tx| Ok(super::load_panel(tx, own)?)).await?;
    ctx.authorise(&loaded.list_current_places(), Visibility::Public)?;

    let today = ctx.today;
    let who = find_current_resident(&ctx).ok_or(Error::Forbidden)?;
    let reader = ctx.clone();
    ctx.read_transaction(move |tx| web::parts::sign_in_age::check_sign_in_may_change_setting(tx, &reader)).await?;

    if loaded.panel.on(today).allows(PanelStep::Replace) {
        return idempotent_write(&ctx, None, &form, move |uow| {
            let number = panel::find_volunteer(uow.tx, own, who)?.and_then(|one| one.number).unwrap_or(0);
            uow.actor = Actor::ANONYMOUS_OR_SYSTEM;
            replace_dropout(uow, own, number)?;
            Ok(format!("/panels/{own}?done=leave"))
        })
        .await;
    }
    let act = move |tx: &mut Tx<'_>| {
        let one = tx.get(own)?;
        one.on(today).check_step(PanelStep::Withdraw).refuse()?;
        panel::delete_volunteer(tx, own, who)?;
        Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Turn, ()))
    };
    ctx.app.db().write(ctx.county.id, act).await?;
    Ok(redirect_see_other(&format!("{}?done=leave", loaded.href())))
}

async fn load_delegate_options(ctx: &RequestContext, about: &MatterWithPlace) -> Result<Vec<(String, String)>> {
    let (own, today) = (about.matter.clone(), ctx.today);
    ctx.read_transaction(move |tx| {
        Ok(panel::list_possible_delegates(tx, &own, today)?
            .into_iter()
            .map(|one| (one.id.to_string(), one.name))
            .collect())
    })
    .await
}
