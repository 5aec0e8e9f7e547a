//! Handlers for the "evaluate together" stage: a matter's surveys and corrective actions (rectifications).

mod rectification;
mod survey;

use app::{OrRefuse, Result};
use civic::id::MatterId;
use civic::lifecycle::matter::Matter;
use civic::record::AuditVerb;
use civic::stage::{Stage, StageState};
use store::UnitOfWork;
use web::Route;

pub(crate) use survey::list_counted_opinions;
pub use survey::{load_place_brands, load_questionnaire_scan_target};

pub fn routes() -> Vec<Route> {
    let mut routes = survey::routes();
    routes.extend(rectification::routes());
    routes
}

/// Reopens a stage that was done, because more work is added. A stage in any other state is left unchanged.
pub(crate) fn reopen_stage_if_done(uow: &mut UnitOfWork<'_, '_>, id: MatterId, stage: Stage) -> Result<Matter> {
    let own = uow.get(id)?;
    if own.stages.get(stage) != StageState::Done {
        return Ok(own);
    }
    Ok(uow.update(&own.open_stage(stage, &[], &[]).refuse()?, AuditVerb::Open)?)
}
