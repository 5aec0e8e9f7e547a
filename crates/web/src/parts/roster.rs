//! Loads the data that roster pages need about the roster's facility or project.

use crate::parts::{facility, project};
use crate::{PageLayout, RequestContext};
use app::{Locale, Result};
use civic::id::PlaceId;
use civic::manage::roster::RosterSite;
use civic::people::place::Place;
use civic::title::{Title, Titled};
use store::Tx;

pub struct RosterContext {
    pub site: RosterSite,
    /// URL of the page that lists the rosters of the facility or project.
    pub href: String,
    /// The public number of the facility, or of the project's matter.
    number: String,
    name: Title,
    pub spot: String,
    /// The place of the facility or project and its ancestors, innermost first.
    pub ancestors: Vec<Place>,
}

impl RosterContext {
    pub fn load(tx: &mut Tx<'_>, site: RosterSite) -> Result<Self> {
        match site {
            RosterSite::Facility(id) => facility::load_facility_data_by_id(tx, id).map(Self::from_facility),
            RosterSite::Project(id) => project::load_project_data(tx, id).map(Self::from_project),
        }
    }

    pub fn from_facility(loaded: facility::FacilityData) -> Self {
        let (href, one) = (loaded.href(), loaded.facility);
        let (site, number) = (RosterSite::Facility(one.id), one.number.to_string());
        Self {
            site,
            href,
            number,
            name: Title::without_ground(one.sheet.name),
            spot: one.sheet.spot,
            ancestors: loaded.ancestors,
        }
    }

    pub fn from_project(loaded: project::ProjectData) -> Self {
        let (number, one) = (loaded.matter_number(), loaded.project);
        let (site, href) = (RosterSite::Project(one.id), format!("/projects/{}/milestones", one.id));
        Self { site, href, number, name: one.to_title(), spot: one.plan.spot, ancestors: loaded.ancestors }
    }

    pub fn is_for_project(&self) -> bool {
        self.site.project().is_some()
    }
    pub fn place_path(&self) -> Vec<PlaceId> {
        self.ancestors.iter().map(|place| place.id).collect()
    }
    pub fn caption(&self, w: &Locale) -> String {
        w.join_list(&[&self.number, &w.format_title(&self.name)])
    }
    pub fn page_layout(&self, ctx: &RequestContext) -> PageLayout {
        PageLayout::for_place(ctx, &self.ancestors)
    }
}
