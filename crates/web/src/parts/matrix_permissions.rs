//! Decides what a signed-in organisation may do, based on the responsibility matrix.

use crate::RequestContext;
use app::Result;
use civic::decide::promise::Promise;
use civic::decide::promise::source::PromiseSource;
use civic::id::{OrganisationId, PlaceId};
use civic::people::organisation::Organisation;
use civic::people::responsibility::ResponsibilityRole;
use civic::people::standing::{StaffRole, Visibility};
use store::people::responsibility;
use store::programme::work_plan;
use uuid::Uuid;

/// The responsibility roles that maintain a facility and repair a project's defects.
pub const MAINTENANCE_RESPONSIBILITY_ROLES: &[ResponsibilityRole] = &[ResponsibilityRole::Lead, ResponsibilityRole::Do];
/// The responsibility roles that may write in a works diary.
pub const DIARY_WRITER_ROLES: &[ResponsibilityRole] =
    &[ResponsibilityRole::Lead, ResponsibilityRole::Do, ResponsibilityRole::Check];
pub const LEAD_ROLES: &[ResponsibilityRole] = &[ResponsibilityRole::Lead];
pub const ADVISER_ROLES: &[ResponsibilityRole] = &[ResponsibilityRole::Advise];
/// The role of a monitoring group.
pub const MONITOR_ROLES: &[ResponsibilityRole] = &[ResponsibilityRole::Check];

/// Whether the user's organisation has one of `roles` today. Runs no query for other users.
pub async fn has_responsibility_role(
    ctx: &RequestContext,
    subject: Uuid,
    roles: &[ResponsibilityRole],
) -> Result<bool> {
    let Some(own) = ctx.acting_organisation().map(|own| own.id) else { return Ok(false) };
    let (roles, today) = (roles.to_vec(), ctx.today);
    ctx.read_transaction(move |tx| Ok(responsibility::holds_role(tx, own, subject, &roles, today)?)).await
}

/// Like `RequestContext::authorise` for the subject of a matrix, but also admits an organisation with a role that the
/// route names in `open_to_roles`.
pub async fn authorise_by_responsibility_role(
    ctx: &RequestContext,
    subject: Uuid,
    path: &[PlaceId],
    visibility: Visibility,
) -> Result<Option<StaffRole>> {
    let passes = match ctx.properties().roles {
        Some(roles) => has_responsibility_role(ctx, subject, roles).await?,
        None => false,
    };
    ctx.authorise_with_owning_organisation(
        ctx.acting_organisation().map(|own| own.id).filter(|_| passes),
        path,
        visibility,
    )
}

/// Whether the user's organisation may report progress on a promise, because it owns the task or leads the matter.
pub async fn can_report_promise_progress(ctx: &RequestContext, promise: &Promise) -> Result<bool> {
    match (promise.source, promise.matter) {
        _ if ctx.acting_organisation().is_none() => Ok(false),
        _ if promise.organisation.is_some_and(|id| ctx.is_acting_for_organisation(id)) => Ok(true),
        _ if promise.role == StaffRole::Organisation => Ok(false),
        (PromiseSource::Task(id), _) => {
            let owner = ctx.read_transaction(move |tx| Ok(tx.get(id)?.owner)).await?;
            Ok(owner.doer.organisation().is_some_and(|id| ctx.is_acting_for_organisation(id)))
        }
        (_, Some(matter)) => has_responsibility_role(ctx, matter.uuid(), &[ResponsibilityRole::Lead]).await,
        (_, None) => Ok(false),
    }
}

/// The user's association or council, if it is at work and `path` lies within its place.
pub fn find_organiser<'c>(ctx: &'c RequestContext, path: &[PlaceId]) -> Option<&'c Organisation> {
    ctx.acting_organisation().filter(|own| own.organises_residents_at(path))
}

/// The user's government office, while it carries a programme. It may then announce, survey and select, but calls no talk and raises no need.
pub async fn find_programme_office(ctx: &RequestContext) -> Result<Option<&Organisation>> {
    let Some(own) = ctx.acting_organisation().filter(|own| own.can_carry_programme()) else { return Ok(None) };
    let id = own.id;
    let today = ctx.today;

    let carries = ctx.read_transaction(move |tx| Ok(work_plan::carries_open_programme(tx, id, today)?)).await?;
    Ok(carries.then_some(own))
}

/// The user's organisation, if it may announce in its own place and below.
pub async fn find_announcer(ctx: &RequestContext) -> Result<Option<&Organisation>> {
    let organiser = ctx.acting_organisation().filter(|own| own.organises_residents_at(&[own.place]));
    Ok(organiser.or(find_programme_office(ctx).await?))
}

/// The user's organisation, if it may begin a survey.
pub async fn find_survey_host(ctx: &RequestContext) -> Result<Option<&Organisation>> {
    let by_kind = ctx.acting_organisation().filter(|own| own.kind.can_host_surveys());
    Ok(by_kind.or(find_programme_office(ctx).await?))
}

/// The user's organisation, if it may enter the activities of `host`: its own, or those of its branch.
pub fn find_activity_keeper(ctx: &RequestContext, host: &Organisation) -> Option<OrganisationId> {
    ctx.acting_organisation()
        .map(|own| own.id)
        .filter(|own| *own == host.id || (host.branch && host.parent == Some(*own)))
}
