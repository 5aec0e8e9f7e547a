//! Keeps a facility's keeper and the body that gets its faults the same, whichever of the two is changed.

use crate::people::responsibility::{find_doer, list_by_subject};
use crate::{Result, Tx, UnitOfWork, args, sql};
use civic::id::FacilityId;
use civic::manage::facility::Facility;
use civic::people::responsibility::{
    Responsibility, ResponsibilityRefusal, ResponsibilityRole, ResponsibilitySubject, ResponsibilitySubjectKind,
    assign_role, find_facility_maintainer,
};
use civic::record::AuditVerb;
use civic::time::Day;

/// The worker may have been stopped on the day itself.
const HAND_OVER_DAYS_CHECKED: i32 = 30;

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

/// The facility with the name of whoever gets its faults today. `None` if it names that body already.
fn rename_keeper(tx: &mut Tx<'_>, id: FacilityId, today: Day) -> Result<Option<Facility>> {
    let mut facility = tx.get(id)?;
    let matrix = list_by_subject(tx, id.uuid())?;
    let holder = find_facility_maintainer(&matrix, today).and_then(|line| line.organisation);
    let named = find_doer(tx, facility.place, &facility.sheet.manager)?;
    if holder == named.map(|organisation| organisation.id) {
        return Ok(None);
    }

    facility.sheet.manager = match holder {
        Some(id) => tx.get(id)?.name,
        None => COMMITTEE_NAME.to_owned(),
    };
    Ok(Some(facility))
}

pub fn update_keeper_name(uow: &mut UnitOfWork<'_, '_>, id: FacilityId) -> Result<()> {
    rename_keeper(uow.tx, id, uow.today)?.map_or(Ok(()), |renamed| uow.update(&renamed, AuditVerb::Change).map(drop))
}

/// Call it after a change of this responsibility.
pub fn name_responsible_keeper(uow: &mut UnitOfWork<'_, '_>, line: &Responsibility) -> Result<()> {
    let is_keeping = line.subject.kind == ResponsibilitySubjectKind::Facility && line.role == ResponsibilityRole::Do;
    if is_keeping { update_keeper_name(uow, line.subject.id.into()) } else { Ok(()) }
}

/// Lists the facilities that still name their old keeper after a hand-over that was arranged ahead.
pub fn list_handed_over(tx: &mut Tx<'_>, today: Day) -> Result<Vec<FacilityId>> {
    let changed: Vec<(FacilityId,)> = tx.fetch_whole(
        sql!(
            "SELECT DISTINCT about_id FROM responsibility WHERE county_id = $1 AND subject = 'facility' AND role = 'do'
                 AND (from_day BETWEEN $2 AND $3 OR until_day BETWEEN $2 AND $3) LIMIT 100000"
        ),
        args![today.plus_days(-HAND_OVER_DAYS_CHECKED), today],
    )?;

    let mut stale = Vec::new();
    for (id,) in changed {
        stale.extend(rename_keeper(tx, id, today)?.map(|_| id));
    }
    Ok(stale)
}
