//! This module builds the view models of a responsibility matrix and renders its section on a subject's page.

use super::subject::matrix_url;
use crate::RequestContext;
use app::{Locale, Result};
use askama::Template;
use civic::id::{PlaceId, ResponsibilityId};
use civic::people::place::{Place, PlaceLevel};
use civic::people::responsibility::{Responsibility, ResponsibilityRole, ResponsibilitySubjectKind};
use civic::people::standing::Action;
use civic::token::StrEnum;
use store::lifecycle::matter_parts::{find_parts, load_if};
use store::people::responsibility::{self, ResponsibilityWithOrganisation};
use uuid::Uuid;

/// Returns the name of the body that represents a place. `ancestors` is the place and its ancestors.
pub fn place_governing_body_name(ancestors: &[Place], w: &Locale) -> String {
    w.t(match ancestors.first().map(|place| place.kind.level()) {
        Some(PlaceLevel::County) => "referral-party-county",
        Some(PlaceLevel::Township) => "referral-party-township",
        _ => "referral-party-village",
    })
}

pub fn format_period(one: &Responsibility, w: &Locale) -> String {
    let from = w.format_full_day(&one.from);
    match one.until {
        None => w.t1("data-since", "from", from),
        Some(until) if until < one.from => w.t1("matrix-no-day", "from", from),
        Some(until) => w.t2("data-from-until", "from", from, "until", w.format_full_day(&until)),
    }
}

pub struct ResponsibilityView {
    pub id: ResponsibilityId,
    pub role: String,
    pub name: String,
    /// Link to the organisation's page.
    pub href: Option<String>,
    pub contact: String,
    /// The responsibility's period and its previous holder, as one text.
    pub days: String,
    /// Whether the responsibility begins in the future.
    pub coming: bool,
    pub vacant: bool,
}

impl ResponsibilityView {
    pub fn build(
        one: &ResponsibilityWithOrganisation,
        matrix: &[ResponsibilityWithOrganisation],
        ancestors: &[Place],
        ctx: &RequestContext,
    ) -> Self {
        let w = ctx.locale();
        let name = |of: &ResponsibilityWithOrganisation| {
            of.name.clone().unwrap_or_else(|| place_governing_body_name(ancestors, &w))
        };
        let before = matrix.iter().find(|other| Some(other.line.id) == one.line.follows);
        let follows = before.map(|before| w.t1("matrix-follows", "who", name(before))).unwrap_or_default();
        let contact = match one.line.organisation {
            Some(_) => one.contact.clone(),
            None => ancestors.iter().find_map(|place| place.phone.clone()),
        };
        Self {
            id: one.line.id,
            role: w.enum_label(one.line.role),
            name: name(one),
            href: one.line.organisation.map(|id| format!("/organisations/{id}")),
            contact: contact.filter(|_| !one.line.is_over(ctx.today)).unwrap_or_default(),
            days: w.join_list(&[&format_period(&one.line, &w), &follows]),
            coming: !one.line.vacant && one.line.from > ctx.today,
            vacant: one.line.vacant,
        }
    }

    /// The responsible body's name, with a note if it does not hold the role today.
    pub fn display_name(&self, w: &Locale) -> String {
        match (self.vacant, self.coming) {
            (true, _) => w.t1("matrix-vacant", "who", &self.name),
            (_, true) => w.t1("matrix-coming", "who", &self.name),
            _ => self.name.clone(),
        }
    }
}

/// Groups the open responsibilities by role, oldest first.
pub fn group_by_role(
    matrix: &[ResponsibilityWithOrganisation],
    ancestors: &[Place],
    ctx: &RequestContext,
) -> Vec<(ResponsibilityRole, Vec<ResponsibilityView>)> {
    let mut open: Vec<&ResponsibilityWithOrganisation> =
        matrix.iter().filter(|one| one.line.can_be_handed_over_or_ended(ctx.today)).collect();
    open.sort_by_key(|one| (one.line.from, one.line.id));
    let of = |role: ResponsibilityRole| {
        open.iter()
            .filter(|one| one.line.role == role)
            .map(|one| ResponsibilityView::build(one, matrix, ancestors, ctx))
            .collect()
    };
    ResponsibilityRole::ALL.iter().map(|role| (*role, of(*role))).collect()
}

#[derive(Template)]
#[template(path = "people/responsibility/section.html")]
struct MatrixSection {
    w: Locale,
    href: String,
    roles: Vec<(String, Vec<String>)>,
}

/// Renders the matrix section of a subject's page. An empty matrix is shown only to users who may edit it.
pub async fn render_matrix_section(
    ctx: &RequestContext,
    (kind, id): (ResponsibilitySubjectKind, Uuid),
    key: &str,
    ancestors: &[Place],
) -> Result<String> {
    let matrix = ctx
        .read_transaction(move |tx| {
            let may_have = kind != ResponsibilitySubjectKind::Matter || find_parts(tx, id.into())?.responsibilities;
            Ok(load_if(may_have, || responsibility::list_with_organisations(tx, id))?)
        })
        .await?;
    let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
    if matrix.is_empty() && !ctx.is_allowed(Action::KeepMatrix, &path) {
        return Ok(String::new());
    }
    let w = ctx.locale();
    let roles = group_by_role(&matrix, ancestors, ctx).into_iter().filter(|(_, lines)| !lines.is_empty());
    let roles = roles
        .map(|(role, lines)| (w.enum_label(role), lines.iter().map(|one| one.display_name(&w)).collect()))
        .collect();
    Ok(MatrixSection { href: matrix_url(kind, key), roles, w }.render()?)
}
