//! Settles a project's awards with today's figures.

use super::figures::load_award_calculation_data;
use crate::parts::project::load_project_data;
use app::Result;
use civic::build::claim as law;
use civic::id::ProjectId;
use civic::record::AuditVerb;
use civic::rules::Rules;
use store::UnitOfWork;

/// Records a recalculation (settlement) for each of the project's award claims that today's figures change. Returns
/// whether any changed.
pub fn recalculate_project_claims(uow: &mut UnitOfWork<'_, '_>, rules: &Rules, project: ProjectId) -> Result<bool> {
    let loaded = load_project_data(uow.tx, project)?;
    let figures = load_award_calculation_data(uow.tx, &loaded, rules, None)?;
    let mut any = false;
    for (one, _, now) in figures.active_claims().filter(|(one, _, now)| now.requires_settlement_of(one)) {
        if let Some((after, settlement)) = law::settle_claim(one, now, (uow.new_id(), uow.now, uow.today)) {
            uow.insert(&settlement, AuditVerb::Create)?;
            uow.update(&after, AuditVerb::Correct)?;
            any = true;
        }
    }
    Ok(any)
}
