//! This module resolves the place that a request is about and builds its header and letterhead. It also wraps
//! entities that belong to a place, such as programmes and announcements.

use crate::pattern::Address;
use crate::{FormState, PageLayout, RequestContext};
use app::{Error, Result};
use civic::id::PlaceId;
use civic::people::place::{Place, PlaceCode, PlaceLevel};
use civic::people::standing::{Action, StaffRole, Visibility, roles_permitted_for_action};
use store::Tx;
use store::people::place;

/// A public entity with its place and that place's ancestors.
pub struct EntityWithPlace<T> {
    /// The entity.
    pub noun: T,
    /// The place and its ancestors, innermost first.
    pub ancestors: Vec<Place>,
}

impl<T> EntityWithPlace<T> {
    /// Loads the ancestors of `place` and attaches them to the entity.
    pub fn load(tx: &mut Tx<'_>, noun: T, place: PlaceId) -> Result<Self> {
        Ok(Self { noun, ancestors: place::ancestors(tx, place)? })
    }
    /// The ids of the place and its ancestors, for authorisation.
    pub fn place_path(&self) -> Vec<PlaceId> {
        self.ancestors.iter().map(|place| place.id).collect()
    }
    pub fn place_code(&self) -> String {
        self.ancestors.first().map(|place| place.code.to_string()).unwrap_or_default()
    }
    pub fn place_name(&self) -> String {
        self.ancestors.first().map(|place| place.name.clone()).unwrap_or_default()
    }

    pub fn official_place_name(&self) -> String {
        self.ancestors.first().map(|place| place.official_name().to_owned()).unwrap_or_default()
    }
    /// Builds the page layout with this place's header.
    pub fn page_layout(&self, ctx: &RequestContext) -> PageLayout {
        let brand = build_place_header(&self.ancestors);
        PageLayout::new(ctx).with_place_header_and_phone(&brand)
    }
}

/// Loads the entity from the URL and checks the route's declared action at its place.
pub async fn load_authorised_entity<T, I>(
    ctx: &RequestContext,
    id: I,
    load: fn(&mut Tx<'_>, I) -> Result<EntityWithPlace<T>>,
) -> Result<(EntityWithPlace<T>, Option<StaffRole>)>
where
    T: Send + 'static,
    I: Copy + Send + 'static,
{
    let placed = ctx.read_transaction(move |tx| load(tx, id)).await?;
    let role = ctx.authorise(&placed.place_path(), Visibility::Public)?;
    Ok((placed, role))
}

/// Parses the `at` query parameter. Returns `None` if it is absent.
pub fn parse_place_code_param(asked: &FormState) -> Result<Option<PlaceCode>> {
    match asked.value("at") {
        "" => Ok(None),
        code => Ok(Some(PlaceCode::parse(code).ok_or(Error::NotFound)?)),
    }
}

/// Runs `read` for the place named by `at`, or else the county. `read` receives the place and its ancestor list,
/// innermost first. Returns that list with the result.
pub async fn read_at_requested_place<T, F>(ctx: &RequestContext, asked: &FormState, read: F) -> Result<(Vec<Place>, T)>
where
    T: Send + 'static,
    F: Fn(&mut Tx<'_>, &Place, &[Place]) -> Result<T> + Send + 'static,
{
    let (code, today) = (parse_place_code_param(asked)?, ctx.today);
    ctx.read_transaction(move |tx| {
        let ancestors = match code {
            Some(code) => place::get_with_ancestors_by_code(tx, code, today)?,
            None => vec![place::get_root(tx)?],
        };
        let read = read(tx, ancestors.first().ok_or(store::Error::Missing)?, &ancestors)?;
        Ok((ancestors, read))
    })
    .await
}

/// A place's details for the page header.
#[derive(Clone, Debug)]
pub struct PlaceHeader {
    pub name: String,
    /// The ancestors' names, up to the township.
    pub above: String,
    pub href: String,
    /// The village's telephone number.
    pub phone: Option<String>,
}

/// Builds the page header from a place and its ancestors, innermost first.
pub fn build_place_header(ancestors: &[Place]) -> PlaceHeader {
    let name = ancestors.first().map(|p| p.name.clone()).unwrap_or_default();
    // Outermost place first, without the county: 官桥镇竹溪村.
    let above: String = ancestors
        .iter()
        .skip(1)
        .rev()
        .filter(|p| p.kind.level() != PlaceLevel::County || ancestors.len() == 2)
        .map(|p| p.name.as_str())
        .collect();
    let href = ancestors.first().map(|p| format!("/p/{}", p.code)).unwrap_or_else(|| "/".to_owned());
    PlaceHeader { name, above, href, phone: ancestors.iter().find_map(|p| p.phone.clone()) }
}

/// Lists the distinct places at which the user holds a staff role that the filter `fits` accepts.
pub async fn list_own_appointment_places(
    ctx: &RequestContext,
    fits: fn(&Place, StaffRole) -> bool,
) -> Result<Vec<Place>> {
    let held: Vec<(PlaceId, StaffRole)> = ctx.principal().standings.iter().map(|s| (s.place, s.role)).collect();
    ctx.read_transaction(move |tx| {
        let mut places: Vec<Place> = Vec::new();
        for (id, role) in &held {
            let one = tx.get(*id)?;
            if fits(&one, *role) && places.iter().all(|known| known.id != one.id) {
                places.push(one);
            }
        }
        Ok(places)
    })
    .await
}

/// Formats the village and hamlet names for the letterhead of a printed sheet.
pub fn format_letterhead(ancestors: &[Place]) -> String {
    let near = ancestors.iter().rev().filter(|p| matches!(p.kind.level(), PlaceLevel::Village | PlaceLevel::Hamlet));
    near.map(|p| p.name.as_str()).collect::<Vec<_>>().join(" ")
}

/// Returns the place code from the query parameter `at`, or else the code of a place where the user's role allows
/// `action`.
pub async fn requested_or_own_place_code(ctx: &RequestContext, action: Action, asked: &FormState) -> Result<String> {
    let own = ctx.principal().standings.into_iter().find(|s| roles_permitted_for_action(action).contains(&s.role));
    Ok(match (asked.value("at"), own) {
        ("", Some(standing)) => {
            let read = move |tx: &mut Tx<'_>| tx.get(standing.place).map_err(Error::from);
            ctx.read_transaction(read).await?.code.to_string()
        }
        (code, _) => code.to_owned(),
    })
}

/// Like `read_at_requested_place`, but without `at` a signed-in reader gets the place where she lives or works.
pub async fn read_at_requested_or_own_place<T, F>(
    ctx: &RequestContext,
    code: Option<PlaceCode>,
    read: F,
) -> Result<(Vec<Place>, T)>
where
    T: Send + 'static,
    F: Fn(&mut Tx<'_>, &[Place]) -> Result<T> + Send + 'static,
{
    let signed = ctx.signed.as_deref();
    let home = signed.and_then(|signed| signed.resident.as_ref()?.home.first().copied());
    let own = home.or_else(|| Some(signed?.standings.first()?.place));
    let today = ctx.today;

    ctx.read_transaction(move |tx| {
        let ancestors = match (code, own) {
            (Some(code), _) => place::get_with_ancestors_by_code(tx, code, today)?,
            (None, Some(own)) => place::ancestors(tx, own)?,
            (None, None) => vec![place::get_root(tx)?],
        };
        let read = read(tx, &ancestors)?;
        Ok((ancestors, read))
    })
    .await
}

/// The address of a list whose query field `at` names its place, the first of `ancestors`.
pub fn build_list_address(path: &str, ancestors: &[Place]) -> Address {
    Address::new(path).with("at", ancestors.first().map(|place| place.code.to_string()).unwrap_or_default())
}
