//! The level above checks the cards and accounts that a restore keeps out.

use app::list_limits::truncate_to_page;
use app::{Error, Result};
use askama::Template;
use axum::response::Response;
use civic::people::standing::{Action, StaffRole, roles_permitted_for_action};
use store::Tx;
use store::restore::held_access::{self, HeldPerson};
use uuid::Uuid;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

const PERSONS_PER_PAGE: u32 = 50;

#[derive(Template)]
#[template(path = "people/roll/held-access.html")]
struct HeldAccessPage {
    layout: PageLayout,
    form: FormState,
    persons: Vec<HeldPerson>,
    first: Option<String>,
    next: Option<String>,
}

/// Lists those whom the user's posts reach, with the post that reaches each.
fn list_reached(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    after: Uuid,
    rows_max: u32,
) -> Result<Vec<(HeldPerson, StaffRole)>> {
    let roles = roles_permitted_for_action(Action::ConfirmDeparture);
    let mut rows = Vec::new();

    for post in ctx.principal().standings.iter().filter(|post| roles.contains(&post.role)) {
        let below = held_access::list_below(tx, post.place, after, rows_max)?;
        rows.extend(below.into_iter().map(|person| (person, post.role)));
    }

    rows.sort_by_key(|(person, _)| person.holder);
    rows.dedup_by_key(|(person, _)| person.holder);
    Ok(rows)
}

/// Somebody who keeps a village's roll is not the level above it.
fn is_above(ctx: &RequestContext, person: &HeldPerson) -> bool {
    person.village.is_none_or(|village| !ctx.is_allowed(Action::KeepRoll, &[village]))
}

pub(super) async fn list_held_persons(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let after = Uuid::try_parse(asked.value("after")).unwrap_or_default();
    let own = ctx.clone();
    let mut rows = ctx.read_transaction(move |tx| list_reached(tx, &own, after, PERSONS_PER_PAGE + 1)).await?;

    let has_more = truncate_to_page(&mut rows, PERSONS_PER_PAGE);
    let next = rows.last().filter(|_| has_more).map(|(last, _)| format!("/held-access?after={}", last.holder));
    let persons: Vec<_> = rows.into_iter().map(|(person, _)| person).filter(|person| is_above(&ctx, person)).collect();
    ctx.set_access_log_subjects(persons.iter().map(|person| person.holder));

    Page(HeldAccessPage {
        layout: PageLayout::new(&ctx),
        form: FormState::empty(&ctx.app).with_value("done", asked.value("done")),
        persons,
        first: (!after.is_nil()).then(|| "/held-access".to_owned()),
        next,
    })
    .render_ok()
}

pub(super) async fn release_person(ctx: RequestContext, form: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let holder = Uuid::try_parse(form.value("holder")).map_err(|_| Error::NotFound)?;
    let own = ctx.clone();

    idempotent_write(&ctx, None, &form, move |uow| {
        let just_before = Uuid::from_u128(holder.as_u128().saturating_sub(1));
        let (_, role) = list_reached(uow.tx, &own, just_before, 1)?
            .into_iter()
            .find(|(person, _)| person.holder == holder && is_above(&own, person))
            .ok_or(Error::NotFound)?;

        uow.actor = own.audit_actor(Some(role));
        held_access::release(uow, holder)?;
        Ok("/held-access?done=1".to_owned())
    })
    .await
}
