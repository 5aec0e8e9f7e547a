//! Saves what a report "done" says about its matter.

use crate::intake::need::allocate_public_number;
use crate::{Error, OrRefuse, Result};
use civic::evaluate::survey::SamplingFrame;
use civic::id::{MatterId, PlaceId, ProjectId};
use civic::lifecycle::matter::Matter;
use civic::lifecycle::result::parse_household_count;
use civic::manage::facility::{Facility, FacilityDetails, FacilityKind, FacilityOrigin, UpkeepMode, register_facility};
use civic::people::place::find_village;
use civic::record::AuditVerb;
use civic::share::benefit::BeneficiaryCountsRefusal;
use store::UnitOfWork;
use store::evaluate::survey::count_eligible_respondents;
use store::lifecycle::matter;
use store::people::place;

// Stored texts are Chinese, whatever language the clerk reads.
const NOT_ENTERED: &str = "未登记";

pub struct JobResult {
    pub matter: MatterId,
    /// The name of the job, which a facility takes if the thing has none.
    pub title: String,
    pub name: Option<String>,
    pub keeper: Option<String>,
    pub beneficiaries: Option<String>,
}

/// Refuses a line such as 5000户 in a village with fewer households. A village without a roll has no limit.
pub fn check_beneficiaries_fit_roll(uow: &mut UnitOfWork<'_, '_>, at: PlaceId, line: &str) -> Result<()> {
    let Some(households) = parse_household_count(line) else { return Ok(()) };
    let village = find_village(&place::ancestors(uow.tx, at)?).map_or(at, |village| village.id);
    let roll = count_eligible_respondents(uow.tx, village, SamplingFrame::Household, uow.today)?;

    if roll > 0 && households > roll { Err(BeneficiaryCountsRefusal::AboveRoll { roll }).refuse() } else { Ok(()) }
}

impl JobResult {
    pub fn save(&self, uow: &mut UnitOfWork<'_, '_>, project: Option<ProjectId>) -> Result<()> {
        let mut matter = matter::get_following_merge(uow.tx, self.matter)?;
        self.beneficiaries.iter().try_for_each(|line| check_beneficiaries_fit_roll(uow, matter.place, line))?;

        if self.name.is_some() || self.beneficiaries.is_some() {
            let beneficiaries = self.beneficiaries.clone().or(matter.beneficiaries.clone());
            matter =
                uow.update(&Matter { beneficiaries, ..matter.with_result_name(self.name.clone()) }, AuditVerb::Change)?;
        }

        self.keeper.as_ref().map_or(Ok(()), |keeper| self.register_with_keeper(uow, &matter, project, keeper))
    }

    /// What the report does not say stands as "not entered", until somebody edits the facility.
    fn register_with_keeper(
        &self,
        uow: &mut UnitOfWork<'_, '_>,
        matter: &Matter,
        project: Option<ProjectId>,
        keeper: &str,
    ) -> Result<()> {
        let ancestors = place::ancestors(uow.tx, matter.place)?;
        let unknown = || NOT_ENTERED.to_owned();
        let details = FacilityDetails {
            name: self.name.clone().unwrap_or_else(|| self.title.clone()),
            kind: FacilityKind::Other,
            spot: ancestors.first().map_or_else(unknown, |place| place.name.clone()),
            owner: unknown(),
            user: matter.beneficiaries.clone().unwrap_or_else(unknown),
            typed_keeper: keeper.to_owned(),
            contact: find_village(&ancestors)
                .and_then(|village| village.phone.clone())
                .unwrap_or_else(|| keeper.to_owned()),
            standard: unknown(),
            mode: UpkeepMode::SelfManaged,
            yearly_cost: None,
            cost_source: None,
            warranty_until: None,
            at: None,
        };

        let number = allocate_public_number(uow.tx, &ancestors, uow.today)?.ok_or(Error::NotFound)?;
        let facility =
            register_facility(FacilityOrigin::Job(matter, project), details, (uow.new_id(), number, uow.today))
                .refuse()?;
        insert_facility_with_keeper(uow, &facility)
    }
}

/// A keeper from the register gets the facility's duties and rights.
pub fn insert_facility_with_keeper(uow: &mut UnitOfWork<'_, '_>, facility: &Facility) -> Result<()> {
    let mut facility = facility.clone();
    let keeper = store::manage::keeper::take_named_organisation(uow.tx, &mut facility)?;

    uow.insert(&facility, AuditVerb::Create)?;
    store::manage::keeper::assign_keeper(uow, &facility, keeper.as_ref())?.refuse()
}
