//! The place and the kind that the committee chooses for a matter while it sorts the need.

use crate::frame::{Fields, Result, Visit};
use civic::id::PlaceId;
use civic::people::place::{Place, village_of};
use civic::people::standing::Action;
use civic::stage::MatterKind;
use civic::time::Day;
use store::Tx;
use store::people::place;

const HAMLETS_MAX: u32 = 200;

/// The need's own place, then its village and the other hamlets. `line` is the need's place and those above.
pub(super) fn places(tx: &mut Tx<'_>, line: &[Place], today: Day) -> Result<Vec<Place>> {
    let Some(own) = line.first() else { return Ok(Vec::new()) };
    let mut all = vec![own.clone()];
    if let Some(village) = village_of(line) {
        let hamlets = place::children(tx, village.id, today, "", HAMLETS_MAX)?;
        all.extend(std::iter::once(village.clone()).chain(hamlets).filter(|one| one.id != own.id));
    }
    Ok(all)
}

/// A post that reaches one hamlet only cannot move a matter out of it.
fn reached<'p>(visit: &Visit, places: &'p [Place], line: &[Place]) -> &'p [Place] {
    let village = village_of(line).map(|one| one.id);
    let path: Vec<PlaceId> = line.iter().map(|one| one.id).skip_while(|id| Some(*id) != village).collect();
    if visit.could(Action::HandleNeeds, &path) { places } else { places.get(..1).unwrap_or_default() }
}

/// The options of the field `place`.
pub(super) fn options(visit: &Visit, places: &[Place], line: &[Place]) -> Vec<(String, String)> {
    let (w, village) = (visit.w(), village_of(line).map(|one| one.id));
    let name =
        |one: &Place| if Some(one.id) == village { w.t1("filing-whole", "name", &one.name) } else { one.name.clone() };
    reached(visit, places, line).iter().map(|one| (one.code.to_string(), name(one))).collect()
}

/// Reads `place` and `kind`; `None` with an error beside the field. Without them the matter is works at the need's place.
pub(super) fn chosen(visit: &Visit, f: &mut Fields, places: &[Place], line: &[Place]) -> Option<(PlaceId, MatterKind)> {
    let w = visit.w();
    let code = f.value("place").to_owned();
    let at = reached(visit, places, line).iter().find(|one| code.is_empty() || one.code.to_string() == code);
    if at.is_none() {
        f.wrong("place", w.t("field-choose"));
    }
    let kind = if f.value("kind").is_empty() { Some(MatterKind::Works) } else { f.token("kind", &w) };
    Some((at?.id, kind?))
}
