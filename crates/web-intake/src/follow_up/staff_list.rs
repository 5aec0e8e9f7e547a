//! The follow-up questions that the committee asks by phone or in person. The printed list omits phone numbers.

use super::verdict;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::response::Response;
use civic::decide::promise::ResidentVerdictOnPromise;
use civic::id::{FollowUpId, PlaceId};
use civic::intake::follow_up::FollowUpRefusal;
use civic::people::place::{Place, PlaceCode};
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::token::StrEnum;
use store::intake::follow_up;
use store::people::place;
use web::parts::place::requested_or_own_place_code;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

struct FollowUpRow {
    id: String,
    form: String,
    who: String,
    what: String,
    phone: Option<String>,
}

#[derive(Template)]
#[template(path = "intake/follow_up/carry.html")]
struct FollowUpListPage {
    layout: PageLayout,
    done: bool,
    at: String,
    rows: Vec<FollowUpRow>,
}

/// Returns the requested place, its ancestors, and the user's staff role there.
async fn load_authorised_place(
    ctx: &RequestContext,
    asked: &FormState,
) -> Result<(Place, Vec<Place>, Option<StaffRole>)> {
    ctx.authorise_at_any_place()?;
    let code = PlaceCode::parse(&requested_or_own_place_code(ctx, Action::HandleNeeds, asked).await?)
        .ok_or(Error::NotFound)?;
    let today = ctx.today;
    let ancestors = ctx.read_transaction(move |tx| Ok(place::get_with_ancestors_by_code(tx, code, today)?)).await?;
    let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
    let role = ctx.authorise(&path, Visibility::Draft)?;
    Ok((ancestors.first().cloned().ok_or(Error::NotFound)?, ancestors, role))
}

pub(super) async fn list_follow_ups(ctx: RequestContext, asked: FormState) -> Result<Response> {
    let (own, ancestors, _) = load_authorised_place(&ctx, &asked).await?;
    let (id, today) = (own.id, ctx.today);
    let all = ctx.read_transaction(move |tx| Ok(follow_up::list_manual_follow_ups(tx, id, today)?)).await?;
    ctx.set_access_log_subjects(all.iter().map(|one| one.follow_up.subject.uuid()));
    let w = ctx.locale();
    let row = |one: follow_up::ManualFollowUp| FollowUpRow {
        id: one.follow_up.id.to_string(),
        form: ctx.new_idempotency_key(),
        who: w.join_list(&[&one.name.unwrap_or_default(), &one.place_name]),
        what: w.join_list(&[
            &one.title.unwrap_or_default(),
            &w.t1("answers-raised", "day", w.format_day(&one.raised, &today)),
        ]),
        phone: one.follow_up.phone,
    };
    let rows = all.into_iter().map(row).collect();
    Page(FollowUpListPage {
        layout: PageLayout::for_place(&ctx, &ancestors),
        done: asked.has_value("done", "1"),
        at: own.code.to_string(),
        rows,
    })
    .render_ok()
}

/// Records the answer that a resident gave to the committee.
pub(super) async fn record_verdict_for_resident(ctx: RequestContext, form: FormState) -> Result<Response> {
    let (own, _, role) = load_authorised_place(&ctx, &form).await?;
    let (id, said) = FollowUpId::parse(form.value("one"))
        .zip(ResidentVerdictOnPromise::parse(form.value("is")))
        .ok_or(Error::Malformed)?;
    let rules = ctx.app.rules(ctx.county.id).await?;
    idempotent_write(&ctx, role, &form, move |uow| {
        let all = follow_up::list_manual_follow_ups(uow.tx, own.id, uow.today)?;
        let one = all.iter().find(|one| one.follow_up.id == id).ok_or(FollowUpRefusal::NotNow).refuse()?;
        verdict::save_verdict(uow, &rules, &one.follow_up, said, true)?;
        Ok(format!("/follow-ups?at={}&done=1", own.code))
    })
    .await
}
