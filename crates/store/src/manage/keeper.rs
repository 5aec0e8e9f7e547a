//! Keeps a facility's keeper and the body that gets its faults the same, whichever of the two is changed.

use crate::people::responsibility::{find_doer, list_by_subject};
use crate::{Result, UnitOfWork};
use civic::id::FacilityId;
use civic::manage::facility::Facility;
use civic::people::responsibility::{
    Responsibility, ResponsibilityRefusal, ResponsibilityRole, ResponsibilitySubject, ResponsibilitySubjectKind,
    assign_role, find_facility_maintainer,
};
use civic::record::AuditVerb;

// Stored texts are Chinese, whatever language the clerk reads.
const COMMITTEE_NAME: &str = "村（居）委会";

/// Gives the facility's duties to the keeper that it names. The committee stands in for one outside the register.
pub fn assign_named_keeper(
    uow: &mut UnitOfWork<'_, '_>,
    facility: &Facility,
) -> Result<std::result::Result<(), ResponsibilityRefusal>> {
    let keeper = find_doer(uow.tx, facility.place, &facility.sheet.manager)?;
    let matrix = list_by_subject(uow.tx, facility.id.uuid())?;
    let holder = find_facility_maintainer(&matrix, uow.today);
    if holder.and_then(|line| line.organisation) == keeper.as_ref().map(|organisation| organisation.id) {
        return Ok(Ok(()));
    }

    let (id, today) = (uow.new_id(), uow.today);
    let subject = ResponsibilitySubject {
        kind: ResponsibilitySubjectKind::Facility,
        id: facility.id.uuid(),
        place: facility.place,
        matter: facility.matter,
    };
    let lines = match holder.filter(|line| line.role == ResponsibilityRole::Do) {
        Some(line) => {
            line.hand_over(id, keeper.as_ref(), today, &matrix, today).map(|(ended, next)| (Some(ended), next))
        }
        None => assign_role(id, subject, (ResponsibilityRole::Do, keeper.as_ref()), today, &matrix, today)
            .map(|next| (None, next)),
    };

    let (ended, next) = match lines {
        Ok(lines) => lines,
        Err(refusal) => return Ok(Err(refusal)),
    };
    ended.map(|ended| uow.update(&ended, AuditVerb::End)).transpose()?;
    uow.insert(&next, AuditVerb::Create).map(Ok)
}

/// Names on the facility whoever gets its faults today. Call it after a change of its responsibilities.
pub fn name_responsible_keeper(uow: &mut UnitOfWork<'_, '_>, line: &Responsibility) -> Result<()> {
    if line.subject.kind != ResponsibilitySubjectKind::Facility || line.role != ResponsibilityRole::Do {
        return Ok(());
    }

    let facility = uow.get(FacilityId::from(line.subject.id))?;
    let matrix = list_by_subject(uow.tx, line.subject.id)?;
    let holder = find_facility_maintainer(&matrix, uow.today).and_then(|line| line.organisation);
    let named = find_doer(uow.tx, facility.place, &facility.sheet.manager)?;
    if holder == named.map(|organisation| organisation.id) {
        return Ok(());
    }

    let mut renamed = facility;
    renamed.sheet.manager = match holder {
        Some(id) => uow.get(id)?.name,
        None => COMMITTEE_NAME.to_owned(),
    };
    uow.update(&renamed, AuditVerb::Change).map(drop)
}
