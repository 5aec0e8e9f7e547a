//! Organisations that have their own accounts. Later scenarios look them up by login.

use super::corpus::body::LEADING_GROUP_NAME;
use super::timeline::COUNTY_CREATED_DAYS_AGO;
use super::world::CountyModel;
use super::write_queue::{ExpectAllowed, WriteQueue};
use anyhow::{Context, Result};
use civic::people::organisation::{self, Organisation, OrganisationForm, OrganisationKind, OrganisationState};
use civic::people::{account, term};
use civic::record::AuditVerb;

/// The login of the water station, which a demo visitor can play.
pub(super) const WATER_STATION_LOGIN: &str = "demo-office";
/// A demo visitor can play the chamber too.
pub(super) const CHAMBER_LOGIN: &str = "demo-association";
const LEADING_GROUP_LOGIN: &str = "demo-leading-group";
pub(super) const POWER_OFFICE_LOGIN: &str = "office-power";
pub(super) const ROAD_OFFICE_LOGIN: &str = "office-road";
pub(super) const SCHOOL_LOGIN: &str = "office-school";
pub(super) const COUNCIL_LOGIN: &str = "office-council";
pub(super) const VOLUNTEERS_LOGIN: &str = "office-volunteers";
pub(super) const FIRM_LOGIN: &str = "office-firm";
pub(super) const FIRM_NAME: &str = "官桥镇顺达工程队";

const DEMO_OFFICES: [(&str, OrganisationKind, &str); 10] = [
    (WATER_STATION_LOGIN, OrganisationKind::Utility, "官桥镇水管站"),
    (POWER_OFFICE_LOGIN, OrganisationKind::Utility, "官桥镇供电所"),
    (ROAD_OFFICE_LOGIN, OrganisationKind::Office, "官桥镇公路养护站"),
    (SCHOOL_LOGIN, OrganisationKind::School, "官桥镇中心小学"),
    (COUNCIL_LOGIN, OrganisationKind::VillagersCouncil, "柳塆理事会"),
    (VOLUNTEERS_LOGIN, OrganisationKind::VolunteerTeam, "竹溪村帮一把小队"),
    (FIRM_LOGIN, OrganisationKind::Firm, FIRM_NAME),
    (CHAMBER_LOGIN, OrganisationKind::Chamber, "官桥镇商会"),
    (LEADING_GROUP_LOGIN, OrganisationKind::LeadingGroup, LEADING_GROUP_NAME),
    ("demo-branch", OrganisationKind::Intellectuals, "官桥镇知联会分会"),
];

/// Creates the organisations that do not exist yet, and gives each an account with a term of office.
pub(super) fn create_office_accounts(book: &mut WriteQueue, world: &CountyModel) -> Result<()> {
    let town = world.townships.first().context("the main town")?;
    let day = world.when.days_ago(COUNTY_CREATED_DAYS_AGO.saturating_sub(3));
    let (at, actor) = (world.when.timestamp_capped_at_now(day, 15, 0), town.officer.to_audit_actor());
    for (number, (login, kind, name)) in (1..).zip(DEMO_OFFICES) {
        let one = match world.organisations.iter().find(|one| one.name == name) {
            Some(known) => known.clone(),
            None => {
                let contact = &format!("0729-000010{number}");
                let form = OrganisationForm { kind, name, place: town.place.id, parent: None, branch: false, contact };
                let new = organisation::create_organisation(book.new_id(at), &form, day).allowed("an office")?;
                let new = Organisation { state: OrganisationState::Running, ..new };
                book.queue_insert(&new, AuditVerb::Create, actor, at);
                new
            }
        };
        let account = account::create_staff_account(book.new_id(at), login, name, one.place, day)
            .allowed("an office's account")?;
        book.queue_insert(&account, AuditVerb::Create, actor, at);
        // The firm's account expires soon, so that the demo's work lists show the expiry reminder.
        let days = (
            day,
            if login == FIRM_LOGIN { world.when.today.plus_days(12) } else { day.plus_years(term::TERM_YEARS_MAX) },
        );
        let term = term::create_term_of_office(book.new_id(at), &one, account.id, days, &[], day).allowed("a term")?;
        book.queue_insert(&term, AuditVerb::Create, actor, at);
    }
    Ok(())
}
