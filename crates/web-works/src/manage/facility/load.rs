//! This module loads a facility, or a record that belongs to one, from the URL and authorises access to it.

use app::{Error, Result};
use civic::id::FacilityId;
use civic::lifecycle::code::PublicNumber;
use civic::people::standing::{StaffRole, Visibility};
use store::Tx;
use store::manage::facility;
use web::RequestContext;
use web::parts::facility::{FacilityData, load_facility_data_by_id, load_facility_related_data};
use web::parts::matrix_permissions;

/// Parses a public number from a URL; 404 if it is invalid.
pub fn parse_facility_number(text: &str) -> Result<PublicNumber> {
    PublicNumber::parse(text).map_err(|_| Error::NotFound)
}

pub fn load_facility_by_number(tx: &mut Tx<'_>, number: &PublicNumber) -> Result<FacilityData> {
    let facility = facility::get_by_number(tx, number)?;
    load_facility_related_data(tx, facility)
}

/// Loads the facility with the number from the URL and authorises the route's action. Also returns the staff role that
/// allows it.
pub async fn load_authorised_facility(ctx: &RequestContext, number: &str) -> Result<(FacilityData, Option<StaffRole>)> {
    let number = parse_facility_number(number)?;
    let loaded = ctx.read_transaction(move |tx| load_facility_by_number(tx, &number)).await?;
    let role = matrix_permissions::authorise_by_responsibility_role(
        ctx,
        loaded.facility.id.uuid(),
        &loaded.place_path(),
        Visibility::Public,
    )
    .await?;
    Ok((loaded, role))
}

/// Loads an entity together with its facility and authorises the route's action. Also returns the staff role that
/// allows it.
pub(crate) async fn load_authorised_with_facility<I>(
    ctx: &RequestContext,
    id: I,
    of: fn(&I::Of) -> FacilityId,
) -> Result<(I::Of, FacilityData, Option<StaffRole>)>
where
    I: store::EntityKey + Copy + Send + Sync + 'static,
{
    let read = ctx.read_transaction(move |tx| {
        let one = tx.get(id)?;
        Ok((load_facility_data_by_id(tx, of(&one))?, one))
    });
    let (loaded, one) = read.await?;
    let role = matrix_permissions::authorise_by_responsibility_role(
        ctx,
        loaded.facility.id.uuid(),
        &loaded.place_path(),
        Visibility::Public,
    )
    .await?;
    Ok((one, loaded, role))
}
