//! The place that the committee chooses for a matter while it triages the need.

use app::Result;
use civic::id::PlaceId;
use civic::people::place::{Place, find_village};
use civic::people::standing::Action;
use civic::time::Day;
use store::Tx;
use store::people::place;
use web::{FormState, RequestContext};

const HAMLET_OPTIONS_MAX: u32 = 200;

/// Lists the need's own place, then its village and the other hamlets. `ancestors` is the need's place and its ancestors.
pub(super) fn list_candidate_places(tx: &mut Tx<'_>, ancestors: &[Place], today: Day) -> Result<Vec<Place>> {
    let Some(own) = ancestors.first() else { return Ok(Vec::new()) };
    let mut all = vec![own.clone()];
    if let Some(village) = find_village(ancestors) {
        let hamlets = place::list_children(tx, village.id, today, "", HAMLET_OPTIONS_MAX)?;
        all.extend(std::iter::once(village.clone()).chain(hamlets).filter(|one| one.id != own.id));
    }
    Ok(all)
}

/// Keeps the places to which the user may assign a matter. Staff whose role covers only one hamlet cannot move a matter
/// out of it.
fn filter_permitted_places<'p>(ctx: &RequestContext, places: &'p [Place], ancestors: &[Place]) -> &'p [Place] {
    let village = find_village(ancestors).map(|one| one.id);
    let path: Vec<PlaceId> = ancestors.iter().map(|one| one.id).skip_while(|id| Some(*id) != village).collect();
    if ctx.is_allowed(Action::HandleNeeds, &path) { places } else { places.get(..1).unwrap_or_default() }
}

pub(super) fn build_place_options(
    ctx: &RequestContext,
    places: &[Place],
    ancestors: &[Place],
) -> Vec<(String, String)> {
    let (w, village) = (ctx.locale(), find_village(ancestors).map(|one| one.id));
    let name =
        |one: &Place| if Some(one.id) == village { w.t1("filing-whole", "name", &one.name) } else { one.name.clone() };
    filter_permitted_places(ctx, places, ancestors).iter().map(|one| (one.code.to_string(), name(one))).collect()
}

/// Parses `place`, which defaults to the need's place. Adds a field error and returns `None` if it was not offered.
pub(super) fn parse_place(
    ctx: &RequestContext,
    form: &mut FormState,
    places: &[Place],
    ancestors: &[Place],
) -> Option<PlaceId> {
    let code = form.value("place");
    let chosen = filter_permitted_places(ctx, places, ancestors)
        .iter()
        .find(|place| code.is_empty() || place.code.to_string() == code);

    if chosen.is_none() {
        form.add_error("place", ctx.locale().t("field-choose"));
    }
    chosen.map(|place| place.id)
}
