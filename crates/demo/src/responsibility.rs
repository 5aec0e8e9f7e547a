//! The responsibility matrices of the demo's "flooded lane" matter, its project, and some facilities of its village.

use super::offices::{COUNCIL_LOGIN, FIRM_LOGIN, VOLUNTEERS_LOGIN, WATER_STATION_LOGIN};
use super::referral::{find_staff_actor, get_office_by_login};
use super::rng::SeededRng;
use super::timeline::Timeline;
use anyhow::{Result, anyhow};
use app::{Error, OrRefuse};
use civic::id::CountyId;
use civic::lifecycle::code::PublicNumber;
use civic::manage::facility::FacilityKind;
use civic::people::organisation::{Organisation, OrganisationKind};
use civic::people::place::find_village;
use civic::people::responsibility::{
    self as law, Responsibility, ResponsibilityRole, ResponsibilitySubject, ResponsibilitySubjectKind,
};
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use store::build::project;
use store::lifecycle::matter;
use store::manage::facility;
use store::people::{organisation, place, responsibility};
use store::{Db, UnitOfWork};

pub(super) fn assign_role(
    uow: &mut UnitOfWork<'_, '_>,
    subject: ResponsibilitySubject,
    role: ResponsibilityRole,
    body: Option<&Organisation>,
) -> Result<Responsibility, Error> {
    let matrix = responsibility::list_by_subject(uow.tx, subject.id)?;
    let line = law::assign_role(uow.new_id(), subject, (role, body), uow.today, &matrix, uow.today).refuse()?;
    uow.insert(&line, AuditVerb::Create)?;
    Ok(line)
}

/// Writes the demo's responsibility matrices (who is responsible for what). One facility was handed over three days
/// ago.
pub(super) fn generate_responsibility_matrices(
    db: &Db,
    county: CountyId,
    lane: &PublicNumber,
    seed: u64,
    when: &Timeline,
) -> Result<()> {
    let (lane, when) = (lane.clone(), when.clone());
    let written = db.write_blocking(county, move |tx| {
        let (draw, day) = (&mut SeededRng::new(seed ^ 0x0290), when.days_ago(10));
        let own = matter::get_by_number(tx, &lane)?;
        let village = find_village(&place::ancestors(tx, own.place)?).cloned().ok_or(Error::NotFound)?;
        let committee = find_staff_actor(tx, &village, StaffRole::Committee)?;
        let uow = &mut UnitOfWork::new(tx, committee, when.timestamp_capped_at_now(day, 10, 0), day, draw);
        let mut watchers = organisation::list_by_place(uow.tx, village.id, None, 100)?.into_iter();
        let watcher = watchers.find(|one| one.kind == OrganisationKind::SupervisionCommittee).ok_or(Error::NotFound)?;
        let (council, water) =
            (get_office_by_login(uow, COUNCIL_LOGIN)?, get_office_by_login(uow, WATER_STATION_LOGIN)?);

        let mut works = vec![(ResponsibilitySubjectKind::Matter, own.id.uuid(), council.clone())];
        for one in project::list_by_matter(uow.tx, own.id)?.iter().filter(|one| one.is_public()) {
            works.push((ResponsibilitySubjectKind::Project, one.id.uuid(), get_office_by_login(uow, FIRM_LOGIN)?));
        }
        for (kind, id, doer) in works {
            let subject = ResponsibilitySubject { kind, id, place: own.place, matter: Some(own.id) };
            assign_role(uow, subject, ResponsibilityRole::Lead, None)?;
            for (role, body) in [
                (ResponsibilityRole::Do, &doer),
                (ResponsibilityRole::Advise, &water),
                (ResponsibilityRole::Check, &watcher),
            ] {
                assign_role(uow, subject, role, Some(body))?;
            }
        }

        let mut kept = Vec::new();
        for (nth, row) in facility::list_by_place(uow.tx, village.id, None, None, None, 100)?.into_iter().enumerate() {
            let one = row.facility;
            let subject = ResponsibilitySubject {
                kind: ResponsibilitySubjectKind::Facility,
                id: one.id.uuid(),
                place: one.place,
                matter: one.matter,
            };
            let keeper = match one.sheet.kind {
                _ if one.entered_on > day => continue,
                FacilityKind::Water | FacilityKind::Drain => &water,
                _ if one.place == council.place || nth == 0 => &council,
                _ => continue,
            };
            assign_role(uow, subject, ResponsibilityRole::Check, None)?;
            kept.push(assign_role(uow, subject, ResponsibilityRole::Do, Some(keeper))?);
        }
        if let Some(line) = kept.iter().find(|line| line.organisation == Some(council.id)) {
            (uow.today, uow.now) = (when.days_ago(3), when.timestamp_capped_at_now(when.days_ago(3), 10, 0));
            let (team, matrix) = (
                get_office_by_login(uow, VOLUNTEERS_LOGIN)?,
                responsibility::list_by_subject(uow.tx, line.subject.id)?,
            );
            let (ended, next) = line.hand_over(uow.new_id(), Some(&team), uow.today, &matrix, uow.today).refuse()?;
            uow.update(&ended, AuditVerb::End)?;
            uow.insert(&next, AuditVerb::Create)?;
        }
        Ok::<_, Error>(uow.tx.commit_unaudited(store::UnauditedWriteReason::Nothing, ()))
    });
    written.map_err(|error| anyhow!("the responsibilities of the demo county: {error:?}"))
}
