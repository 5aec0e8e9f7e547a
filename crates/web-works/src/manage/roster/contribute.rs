//! The form in which a resident records a day worked on a roster as a labour contribution. It shows only the current
//! user's own days.

use super::pages::{format_shift_days, parse_roster_id};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::closing;
use civic::build::contribution::{Contribution, ContributionChannel, ContributionEntryMetadata};
use civic::id::{ResidentId, RosterId, SlotId};
use civic::manage::roster::{self as law, RosterRefusal, RosterShift};
use civic::people::standing::Visibility;
use civic::record::AuditVerb;
use civic::time::Day;
use store::build::{contribution, final_account};
use store::manage::roster;
use store::{RowWithExtraColumn, Tx};
use web::parts::roster::RosterContext;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// Maximum number of a resident's contributions to load. Higher than one person can make in the time for which a roster
/// sign-up is kept.
const OWN_CONTRIBUTIONS_MAX: u32 = 1000;

fn list_own_contributions(tx: &mut Tx<'_>, who: ResidentId) -> Result<Vec<Contribution>> {
    Ok(contribution::list_by_resident(tx, who, None, OWN_CONTRIBUTIONS_MAX)?
        .into_iter()
        .map(|RowWithExtraColumn(one, _)| one)
        .collect())
}

/// Lists the resident's shifts on a project's work roster that have begun and are not yet recorded as contributions.
fn list_shifts_without_contribution(
    tx: &mut Tx<'_>,
    (id, ground): (RosterId, &RosterContext),
    who: Option<ResidentId>,
    today: Day,
) -> Result<Vec<RosterShift>> {
    let (Some(project), Some(who)) = (ground.site.project(), who) else { return Ok(Vec::new()) };
    if final_account::find_closure(tx, project)?.is_some() {
        return Ok(Vec::new());
    }

    let (mut slots, gifts) =
        (roster::list_started_shifts_of_resident(tx, id, who, today)?, list_own_contributions(tx, who)?);
    slots.retain(|slot| !law::is_shift_recorded_as_contribution(project, slot, &gifts));
    Ok(slots)
}

#[derive(Template)]
#[template(path = "manage/roster/worked.html")]
struct ShiftContributionPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    href: String,
    /// URL of the project's list of contributions; set after a workday was recorded.
    book: Option<String>,
    slots: Vec<(String, String)>,
    lengths: Vec<(String, String)>,
}

async fn build_shift_contribution_page(
    ctx: &RequestContext,
    id: RosterId,
    form: FormState,
    saved: bool,
) -> Result<Page<ShiftContributionPage>> {
    let (who, today) = (super::pages::current_resident_id(ctx), ctx.today);
    let read = ctx.read_transaction(move |tx| {
        let site = tx.get(id)?.site;
        let ground = RosterContext::load(tx, site)?;
        Ok((list_shifts_without_contribution(tx, (id, &ground), who, today)?, ground))
    });
    let (slots, ground) = read.await?;
    ctx.authorise(&ground.place_path(), Visibility::Public)?;
    let w = ctx.locale();
    Ok(Page(ShiftContributionPage {
        about: ground.caption(&w),
        href: format!("/rosters/{id}"),
        book: ground.site.project().filter(|_| saved).map(|project| format!("/projects/{project}/book")),
        slots: slots
            .iter()
            .map(|slot| (slot.id.to_string(), w.join_list(&[&format_shift_days(slot, &w, today), &slot.task])))
            .collect(),
        lengths: vec![("1".to_owned(), w.t("roster-worked-whole")), ("0.5".to_owned(), w.t("roster-worked-half"))],
        form,
        layout: ground.page_layout(ctx),
    }))
}

pub(super) async fn show_shift_contribution_form(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    build_shift_contribution_page(
        &ctx,
        parse_roster_id(&id)?,
        FormState::empty(&ctx.app).with_value("days", "1"),
        asked.has_value("saved", "1"),
    )
    .await?
    .render_ok()
}

pub(super) async fn record_shift_as_contribution(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let id = parse_roster_id(&id)?;
    let path = ctx
        .read_transaction(move |tx| Ok(tx.get(id).and_then(|one| store::people::place::ancestor_ids(tx, one.place))?))
        .await?;
    ctx.authorise(&path, Visibility::Public)?;
    let resident = ctx.signed.as_deref().and_then(|signed| signed.resident.clone());
    let (Some(resident), Some(slot)) = (resident, SlotId::parse(form.value("slot"))) else {
        form.add_error("slot", ctx.locale().t("field-choose"));
        return build_shift_contribution_page(&ctx, id, form, false).await?.render_unprocessable();
    };
    let (length, named) = (form.value("days").to_owned(), form.has_value("named", "1"));
    let written = idempotent_write(&ctx, None, &form, move |uow| {
        let (one, slot) = (uow.get(id)?, uow.tx.find(slot)?.ok_or(Error::Malformed)?);
        let taken = roster::list_sign_ups(uow.tx, slot.id)?;
        let own = law::find_own_sign_up(&taken, resident.id).refuse()?;
        let project = uow.get(one.site.project().ok_or(RosterRefusal::NotWorked).refuse()?)?;
        closing::check_no_final_account_published(&final_account::list_by_project(uow.tx, project.id)?).refuse()?;
        // Do not record the giver's own account as the author, because that link would survive an erasure. It is not
        // needed: givers can never confirm their own gifts.
        let (by, channel) = if resident.own {
            (None, ContributionChannel::Web)
        } else {
            (uow.actor.account, ContributionChannel::Helper)
        };
        let with = ContributionEntryMetadata { id: uow.new_id(), by, channel, today: uow.today, now: uow.now };
        let gift = law::convert_shift_to_contribution(
            (&project, &one, &slot),
            (own, &list_own_contributions(uow.tx, resident.id)?),
            (&length, named),
            &with,
        )?;
        uow.insert(&gift, AuditVerb::Create)?;
        store::lifecycle::matter::touch_last_activity_by_resident(uow.tx, gift.matter, uow.now)?;
        Ok(format!("/rosters/{id}/worked?saved=1"))
    })
    .await;
    form.respond_or_redisplay_form(written, "slot", &ctx, |form| build_shift_contribution_page(&ctx, id, form, false))
        .await
}
