//! This module loads and authorises the cash book that a URL names, and builds the URLs of movements (entries) and
//! of a village's money page.

use crate::RequestContext;
use app::cash::load::{CashbookWithPlace, load_cashbook_with_place};
use app::{Error, Result};
use civic::id::{CashbookId, MovementId};
use civic::people::standing::{StaffRole, Visibility};
use std::fmt::Display;

/// Loads the cash book with the id from the URL and authorises the route's action. Also returns the staff role that
/// allows it.
pub async fn load_authorised_cashbook(
    ctx: &RequestContext,
    id: &str,
) -> Result<(CashbookWithPlace, Option<StaffRole>)> {
    let id = CashbookId::parse(id).ok_or(Error::NotFound)?;
    let loaded = ctx.read_transaction(move |tx| load_cashbook_with_place(tx, id)).await?;
    let role = ctx.authorise(&loaded.place_and_ancestor_ids(), Visibility::Public)?;
    Ok((loaded, role))
}

/// URL of a movement's page.
pub fn fund_movement_href(id: MovementId) -> String {
    format!("/movements/{id}")
}

/// URL of the money page for the place with this code. It leads to the village's cash book, or says that there is none.
pub fn village_finances_href(code: impl Display) -> String {
    format!("/cashbooks?at={code}")
}
