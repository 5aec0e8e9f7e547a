//! Takes a household's affair out of public view, and finds it afterwards.

use super::matter_parts::{MatterParts, find_parts};
use crate::decide::promise;
use crate::intake::{need, we_too};
use crate::{Result, Tx, UnitOfWork, args, sql};
use civic::id::MatterId;
use civic::intake::need::{Need, NeedEntryPoint};
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::Matter;
use civic::lifecycle::privacy::PrivacyRefusal;
use civic::record::AuditVerb;
use civic::stage::MatterKind;

/// Every part counts as common business, unless it leaves public view with its matter.
fn has_common_business(parts: MatterParts) -> bool {
    let own = MatterParts {
        promises: false,
        revisions: false,
        // These have no page but the matter's.
        supporters: false,
        responsibilities: false,
        personal_tasks: false,
        ..parts
    };
    own != MatterParts::default()
}

/// Says why a matter cannot leave public view. Five households that said "we too" stop its raiser and the committee, but
/// not the township.
pub fn check_may_become_private(
    tx: &mut Tx<'_>,
    matter: &Matter,
    raisers_need: Option<&Need>,
) -> Result<std::result::Result<(), PrivacyRefusal>> {
    if !matter.is_public() {
        return Ok(Err(PrivacyRefusal::NotPublic));
    }

    let parts = find_parts(tx, matter.id)?;
    let needs = match raisers_need {
        Some(need) => vec![need.clone()],
        None => need::list_by_matter(tx, matter.id)?,
    };

    let has_neighbours = raisers_need.is_some() && parts.supporters && we_too::has_visible_support(tx, matter.id)?;
    let is_shared = parts.merged || matter.merged_into.is_some() || has_neighbours;
    let ([need], false) = (needs.as_slice(), is_shared) else { return Ok(Err(PrivacyRefusal::NotOneHousehold)) };

    // A proposal has public pages of its own, and a distribution is no part of its matter.
    let is_proposal = need.door == NeedEntryPoint::Idea && crate::intake::idea::find_by_need(tx, need.id)?.is_some();
    let is_common = has_common_business(parts) || is_proposal || matter.kind == MatterKind::Allocation;
    Ok(if is_common { Err(PrivacyRefusal::CommonBusiness) } else { Ok(()) })
}

/// Writes nothing for a matter that is not public, so a restore can repeat it.
pub fn make_private(uow: &mut UnitOfWork<'_, '_>, id: MatterId) -> Result<()> {
    let Ok(matter) = uow.get(id)?.make_private() else { return Ok(()) };
    let matter = uow.update(&matter, AuditVerb::Change)?;
    crate::revision::erase_history(uow, id.uuid())?;
    crate::programme::narrative::erase_matter(uow, id)?;

    for need in need::list_created_with_matter(uow.tx, id)? {
        uow.update(&need.make_private(), AuditVerb::Change)?;
        crate::revision::erase_history(uow, need.id.uuid())?;
    }

    promise::source::sync_promises_with_matter(uow, &matter, AuditVerb::Change)?;
    for promise in promise::list_by_matter(uow.tx, id)? {
        crate::revision::erase_history(uow, promise.id.uuid())?;
    }

    crate::revocation::note_row(uow.tx, "matter", id.uuid())
}

/// Whether this was the number of a matter that left public view.
pub fn is_private_number(tx: &mut Tx<'_>, number: &PublicNumber) -> Result<bool> {
    let statement = sql!("SELECT COUNT(*) FROM matter WHERE county_id = $1 AND private_number = $2");
    Ok(tx.fetch_number(statement, args![number.to_string()])? > 0)
}

/// The matters of a township that left public view, each with its place's name, latest first.
pub fn list_by_township(
    tx: &mut Tx<'_>,
    township: civic::id::PlaceId,
    rows_max: u32,
) -> Result<Vec<crate::RowWithExtraColumn<Matter, String>>> {
    tx.fetch_all(
        sql!(
            Matter,
            "SELECT {m}, p.name FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             WHERE m.county_id = $1 AND m.township_id = $2 AND m.private_number IS NOT NULL
             ORDER BY m.moved_at DESC, m.id DESC LIMIT $3"
        ),
        args![township, rows_max],
    )
}
