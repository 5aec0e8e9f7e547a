//! The pages of the demo county's year. Their ids differ from demo to demo, so `/demo?to=NAME` finds each.

use app::{Error, Result};
use civic::people::organisation::OrganisationKind;
use civic::programme::evidence::EvidenceLink;
use civic::programme::programme::{Programme, ProgrammeState};
use civic::public::SearchListingKind;
use store::Tx;
use store::people::{organisation, place};
use store::programme::{annual_report, programme, work_plan};
use uuid::Uuid;

civic::str_enum! {
    pub enum YearPage = "demo-year" {
        Board = "board",
        Programme = "programme",
        LeadingGroup = "leading_group",
        Branches = "branches",
        Survey = "survey",
        Awards = "awards",
        Bases = "bases",
        Brands = "brands",
        Gallery = "gallery",
        Report = "report",
    }
}

/// A visitor may have added programmes or closed one.
fn load_first_programme(tx: &mut Tx<'_>) -> Result<Programme> {
    let mut listed = programme::list(tx, ProgrammeState::Open, None, 100)?;
    listed.extend(programme::list(tx, ProgrammeState::Closed, None, 100)?);
    listed.into_iter().map(|row| row.programme).min_by_key(|programme| programme.id).ok_or(Error::NotFound)
}

/// The first record of this kind that the programme's tasks show.
fn find_evidence(tx: &mut Tx<'_>, kind: SearchListingKind) -> Result<Uuid> {
    let programme = load_first_programme(tx)?;
    let mut tasks = work_plan::list_by_programme(tx, programme.id)?;
    tasks.sort_by_key(|task| task.due);

    let find_id = |link| match link {
        EvidenceLink::Listed(own, id) if own == kind => Some(id),
        _ => None,
    };
    tasks.into_iter().flat_map(|task| task.evidence).find_map(find_id).ok_or(Error::NotFound)
}

pub(super) fn find_address(tx: &mut Tx<'_>, page: YearPage) -> Result<String> {
    let county = place::get_root(tx)?;

    Ok(match page {
        YearPage::Board => format!("/p/{}/overview", county.code),
        YearPage::Programme => format!("/programmes/{}", load_first_programme(tx)?.id),
        YearPage::LeadingGroup => {
            let mut seated = organisation::list_by_place(tx, county.id, None, 100)?.into_iter();
            let group = seated.find(|own| own.kind == OrganisationKind::LeadingGroup).ok_or(Error::NotFound)?;
            format!("/organisations/{}", group.id)
        }
        YearPage::Branches => format!("/programmes/{}#net", load_first_programme(tx)?.id),
        YearPage::Survey => format!("/surveys/{}", find_evidence(tx, SearchListingKind::Survey)?),
        YearPage::Awards => format!("/claims/{}", find_evidence(tx, SearchListingKind::Claim)?),
        YearPage::Bases => "/bases".to_owned(),
        YearPage::Brands => format!("/brands?at={}", county.code),
        YearPage::Gallery => format!("/p/{}/results", county.code),
        YearPage::Report => {
            let mut reports = annual_report::list_by_place(tx, county.id)?.into_iter().map(|row| row.0);
            let report = reports.find(|own| own.is_public() && own.organisation.is_none()).ok_or(Error::NotFound)?;
            format!("/annual-reports/{}", report.id)
        }
    })
}
