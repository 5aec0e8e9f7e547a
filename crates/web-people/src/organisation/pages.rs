//! Loads an organisation for its pages.

use app::{Error, Result};
use civic::id::OrganisationId;
use civic::people::organisation::Organisation;
use store::Tx;
use web::parts::place::EntityWithPlace;

pub(super) type OrganisationWithPlace = EntityWithPlace<Organisation>;

pub(super) fn load_organisation(tx: &mut Tx<'_>, id: OrganisationId) -> Result<OrganisationWithPlace> {
    let one = tx.get(id)?;
    let place = one.place;
    EntityWithPlace::load(tx, one, place)
}

/// Parses the id from the URL. An invalid id gives 404.
pub(super) fn parse_organisation_id(text: &str) -> Result<OrganisationId> {
    OrganisationId::parse(text).ok_or(Error::NotFound)
}
