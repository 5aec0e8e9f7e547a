//! This module loads a project and authorises the request for it.

use app::Result;
use civic::people::standing::StaffRole;
use web::RequestContext;
use web::parts::matrix_permissions;
use web::parts::project::{ProjectData, load_project_data, parse_project_id};

/// Loads the project with the id from the URL and authorises the route's action. Also returns the staff role that
/// allows it.
pub async fn load_authorised_project(ctx: &RequestContext, id: &str) -> Result<(ProjectData, Option<StaffRole>)> {
    let id = parse_project_id(id)?;
    let loaded = ctx.read_transaction(move |tx| load_project_data(tx, id)).await?;
    let role =
        matrix_permissions::authorise_by_responsibility_role(ctx, id.uuid(), &loaded.place_path(), loaded.visibility())
            .await?;
    Ok((loaded, role))
}
