//! A facility's keeper is whoever holds its responsibility, and so gets its faults.

use crate::people::responsibility::{
    ResponsibilityWithOrganisation, find_doer, list_by_subject, list_with_organisations,
};
use crate::{Result, Tx, UnitOfWork, args, pad_id_list, sql};
use civic::id::{FacilityId, OrganisationId};
use civic::manage::facility::Facility;
use civic::people::organisation::Organisation;
use civic::people::responsibility::{
    Responsibility, ResponsibilityRefusal, ResponsibilityRole, ResponsibilitySubject, ResponsibilitySubjectKind,
    assign_role, find_facility_maintainer, was_kept_by_organisation,
};
use civic::record::AuditVerb;
use civic::time::Day;
use std::collections::BTreeMap;
use uuid::Uuid;

const FACILITIES_PER_STATEMENT: usize = 24;

fn list_by_facilities(tx: &mut Tx<'_>, ids: &[FacilityId]) -> Result<Vec<ResponsibilityWithOrganisation>> {
    let mut rows = Vec::new();
    for chunk in ids.chunks(FACILITIES_PER_STATEMENT) {
        rows.extend(tx.fetch_whole::<ResponsibilityWithOrganisation>(
            sql!(
                Responsibility,
                "SELECT {r}, o.name, o.contact FROM responsibility r LEFT JOIN organisation o ON o.county_id = r.county_id AND o.id = r.organisation_id
                 WHERE r.county_id = $1 AND r.about_id IN ($2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18,
                     $19, $20, $21, $22, $23, $24, $25) LIMIT 100000"
            ),
            &pad_id_list::<FACILITIES_PER_STATEMENT>(chunk),
        )?);
    }
    Ok(rows)
}

/// The responsibilities of some facilities, with the names of the organisations that hold them.
#[derive(Clone, Debug, Default)]
pub struct Keepers {
    matrices: BTreeMap<Uuid, Vec<Responsibility>>,
    names: BTreeMap<OrganisationId, String>,
}

impl Keepers {
    pub fn load<'f>(tx: &mut Tx<'_>, facilities: impl IntoIterator<Item = &'f Facility>) -> Result<Self> {
        let ids: Vec<_> = facilities.into_iter().map(|facility| facility.id).collect();
        let rows = match ids.as_slice() {
            // A facility's page reads its matrix anyway, and a request repeats no statement.
            [only] => list_with_organisations(tx, only.uuid())?,
            several => list_by_facilities(tx, several)?,
        };

        let mut keepers = Self::default();
        for ResponsibilityWithOrganisation { line, name, .. } in rows {
            keepers.names.extend(line.organisation.zip(name));
            keepers.matrices.entry(line.subject.id).or_default().push(line);
        }
        Ok(keepers)
    }

    /// `None` is the place's own office.
    pub fn find_name<'k>(&'k self, facility: &'k Facility, today: Day) -> Option<&'k str> {
        let matrix = self.matrices.get(&facility.id.uuid()).map_or(&[][..], Vec::as_slice);
        let typed = facility.sheet.typed_keeper.as_str();

        match find_facility_maintainer(matrix, today).and_then(|line| line.organisation) {
            Some(organisation) => self.names.get(&organisation).map(String::as_str),
            None => (!typed.is_empty() && !was_kept_by_organisation(matrix, today)).then_some(typed),
        }
    }
}

/// If the typed keeper is in the register, removes the name from the facility and returns that organisation.
pub fn take_named_organisation(tx: &mut Tx<'_>, facility: &mut Facility) -> Result<Option<Organisation>> {
    let named = find_doer(tx, facility.place, &facility.sheet.typed_keeper)?;
    if named.is_some() {
        facility.sheet.typed_keeper.clear();
    }
    Ok(named)
}

/// Gives the facility's duties to an organisation, or with `None` to the place's own office.
pub fn assign_keeper(
    uow: &mut UnitOfWork<'_, '_>,
    facility: &Facility,
    keeper: Option<&Organisation>,
) -> Result<std::result::Result<(), ResponsibilityRefusal>> {
    let matrix = list_by_subject(uow.tx, facility.id.uuid())?;
    let holder = find_facility_maintainer(&matrix, uow.today);
    if holder.and_then(|line| line.organisation) == keeper.map(|organisation| organisation.id) {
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
        Some(line) => line.hand_over(id, keeper, today, &matrix, today).map(|(ended, next)| (Some(ended), next)),
        None => {
            assign_role(id, subject, (ResponsibilityRole::Do, keeper), today, &matrix, today).map(|next| (None, next))
        }
    };

    let (ended, next) = match lines {
        Ok(lines) => lines,
        Err(refusal) => return Ok(Err(refusal)),
    };
    ended.map(|ended| uow.update(&ended, AuditVerb::End)).transpose()?;
    uow.insert(&next, AuditVerb::Create).map(Ok)
}

/// Earlier releases stored an organisation's name on the facility, and a change of it did not reach the responsibility.
/// Upgrades up to 100 facilities after `after`, and returns the next cursor.
pub fn upgrade_typed_keepers(uow: &mut UnitOfWork<'_, '_>, after: Uuid) -> Result<Option<Uuid>> {
    let page: Vec<(FacilityId,)> = uow.tx.fetch_all(
        sql!("SELECT id FROM facility WHERE county_id = $1 AND id > $2 ORDER BY id LIMIT 100"),
        args![after],
    )?;

    for (id,) in &page {
        let mut facility = uow.get(*id)?;
        let Some(named) = take_named_organisation(uow.tx, &mut facility)? else { continue };

        // An organisation that gets the faults already stays the keeper. So does a name that the matrix refuses.
        let is_settled = was_kept_by_organisation(&list_by_subject(uow.tx, id.uuid())?, uow.today);
        if is_settled || assign_keeper(uow, &facility, Some(&named))?.is_ok() {
            uow.update(&facility, AuditVerb::Correct)?;
        }
    }
    Ok(page.last().map(|(id,)| id.uuid()))
}
