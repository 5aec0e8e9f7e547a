//! The contacts page: the staff roles and organisations responsible for a place and its ancestors, with contact
//! details. It names no person.

use app::Result;
use askama::Template;
use axum::response::Response;
use civic::id::PlaceId;
use civic::intake::remit::{RoutingRule, find_nearest_routing_rule};
use civic::lifecycle::matter::Category;
use civic::people::organisation::{Organisation, OrganisationKind, OrganisationState};
use civic::people::place::{Place, PlaceLevel};
use civic::people::standing::{StaffRole, Visibility, staff_roles_at_place_level};
use civic::token::StrEnum;
use store::intake::remit;
use store::people::standing;
use web::parts::place::read_at_requested_place;
use web::{FormState, Page, PageLayout, RequestContext};

/// Maximum number of organisations on the contacts page. The register of organisations lists the rest.
const LISTED_ORGANISATIONS_MAX: usize = 40;

struct ContactView {
    name: String,
    href: Option<String>,
    /// The topics for which this contact is responsible.
    about: String,
    contact: Option<String>,
    /// The contact as a number that a phone can dial.
    number: Option<String>,
}

impl ContactView {
    fn new(name: String, href: Option<String>, about: String, contact: Option<String>) -> Self {
        let dials = |text: &&String| text.len() >= 5 && text.chars().all(|c| c.is_ascii_digit() || c == '-');
        Self { name, href, about, number: contact.as_ref().filter(dials).cloned(), contact }
    }
}

#[derive(Template)]
#[template(path = "people/place/contacts.html")]
struct ContactsPage {
    layout: PageLayout,
    title: String,
    at: String,
    parts: Vec<(String, Vec<ContactView>)>,
}

/// Builds the contact entry for a staff role, using the phone of the office at the role's place. The supervision
/// committee never uses that phone, only its own contact details, because it oversees the office.
fn build_staff_role_contact(
    ctx: &RequestContext,
    ancestors: &[Place],
    (place, role): (&Place, StaffRole),
    offices: &[Organisation],
) -> ContactView {
    let supervises = |one: &&Organisation| one.place == place.id && one.kind == OrganisationKind::SupervisionCommittee;
    let contact = match role {
        StaffRole::Supervision => offices.iter().find(supervises).and_then(|one| one.contact.clone()),
        StaffRole::County => ctx.county.phone.clone(),
        StaffRole::Township => None,
        _ => ancestors.iter().find_map(|place| place.phone.clone()),
    };
    let w = ctx.locale();
    let name = w.t1(&format!("contacts-{}", role.as_str()), "place", &place.name);
    ContactView::new(name, None, w.t(&format!("contacts-{}-about", role.as_str())), contact)
}

/// Lists the contacts of the organisations to which needs are routed, then of other active organisations that have a
/// contact, nearest first.
fn build_office_contacts(
    ctx: &RequestContext,
    path: &[PlaceId],
    offices: &[Organisation],
    table: &[RoutingRule],
) -> Vec<ContactView> {
    let w = ctx.locale();
    let mut listed = Vec::new();
    for one in offices.iter().filter(|one| one.kind != OrganisationKind::SupervisionCommittee) {
        let own = |category: &&Category| {
            find_nearest_routing_rule(table, **category, path).is_some_and(|row| row.organisation == Some(one.id))
        };
        let remits: Vec<String> = Category::ALL.iter().filter(own).map(|category| w.enum_label(*category)).collect();
        let at_work = !matches!(one.state, OrganisationState::Preparing | OrganisationState::Dormant);
        if !remits.is_empty() || (at_work && one.contact.is_some()) {
            listed.push((one, remits));
        }
    }
    listed.sort_by_key(|(one, remits)| (remits.is_empty(), path.iter().position(|place| *place == one.place)));
    let view = |(one, remits): (&Organisation, Vec<String>)| {
        let about = if remits.is_empty() {
            w.enum_label(one.kind)
        } else {
            w.t1("contacts-remits", "what", remits.join(&w.t("remits-between")))
        };
        ContactView::new(one.name.clone(), Some(format!("/organisations/{}", one.id)), about, one.contact.clone())
    };
    listed.into_iter().take(LISTED_ORGANISATIONS_MAX).map(view).collect()
}

pub(super) async fn show_contacts(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let today = ctx.today;
    let (ancestors, (offices, table, helped, path)) = read_at_requested_place(&ctx, &asked, move |tx, _, ancestors| {
        let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
        let helped = standing::list_places_with_role(tx, &path, StaffRole::Facilitator, today)?;
        Ok((remit::list_referable_offices(tx, &path)?, remit::list_routing_rules_for_places(tx, &path)?, helped, path))
    })
    .await?;
    let mut posts = Vec::new();
    for place in &ancestors {
        let shown = |role: &&StaffRole| match role {
            StaffRole::Facilitator => helped.contains(&place.id) && place.kind.level() != PlaceLevel::Township,
            _ => **role != StaffRole::Auditor,
        };
        let own = staff_roles_at_place_level(place.kind.level()).iter().filter(shown);
        posts.extend(own.map(|role| build_staff_role_contact(&ctx, &ancestors, (place, *role), &offices)));
    }
    let w = ctx.locale();
    let (name, at) = ancestors.first().map(|own| (own.name.clone(), own.code.to_string())).unwrap_or_default();
    let mut parts = vec![
        (w.t("contacts-posts"), posts),
        (w.t("contacts-offices"), build_office_contacts(&ctx, &path, &offices, &table)),
    ];
    parts.retain(|(_, lines)| !lines.is_empty());
    Page(ContactsPage {
        title: w.t1("contacts-title", "place", name),
        at,
        parts,
        layout: PageLayout::for_place(&ctx, &ancestors),
    })
    .render_ok()
}
