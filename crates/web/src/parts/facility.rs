//! This module loads a facility with its matter, project and place.

use crate::{PageLayout, RequestContext};
use app::{Locale, Result};
use civic::build::project::Project;
use civic::id::{FacilityId, PlaceId};
use civic::lifecycle::matter::Matter;
use civic::manage::facility::Facility;
use civic::people::place::Place;
use store::Tx;
use store::lifecycle::matter;
use store::people::place;

/// A facility with its matter, its project and its place.
pub struct FacilityData {
    pub facility: Facility,
    /// The facility's matter or, after a merge, the surviving matter.
    pub matter: Option<Matter>,
    /// The project that built the facility.
    pub project: Option<Project>,
    /// The facility's place and its ancestors, innermost first.
    pub ancestors: Vec<Place>,
}

impl FacilityData {
    /// Ids of the facility's place and its ancestors, for authorisation.
    pub fn place_path(&self) -> Vec<PlaceId> {
        self.ancestors.iter().map(|place| place.id).collect()
    }
    /// URL of the facility's page.
    pub fn href(&self) -> String {
        format!("/f/{}", self.facility.number)
    }
    /// Number and name, as shown above the heading of the facility's pages.
    pub fn caption(&self, w: &Locale) -> String {
        w.join_list(&[&self.facility.number.to_string(), &self.facility.sheet.name])
    }
    pub async fn load_keeper_name(&self, ctx: &RequestContext) -> Result<String> {
        let (facility, today, w) = (self.facility.clone(), ctx.today, ctx.locale());
        ctx.read_transaction(move |tx| app::manage::keeper::load_keeper_name(tx, &facility, today, &w)).await
    }
    /// The page layout data for the facility's place.
    pub fn page_layout(&self, ctx: &RequestContext) -> PageLayout {
        PageLayout::for_place(ctx, &self.ancestors)
    }
}

pub fn load_facility_data_by_id(tx: &mut Tx<'_>, id: FacilityId) -> Result<FacilityData> {
    let facility = tx.get(id)?;
    load_facility_related_data(tx, facility)
}

pub fn load_facility_related_data(tx: &mut Tx<'_>, facility: Facility) -> Result<FacilityData> {
    let matter = match facility.matter {
        None => None,
        Some(id) => Some(matter::get_following_merge(tx, id)?),
    };
    let project = facility.project.map(|id| tx.get(id)).transpose()?;
    let ancestors = place::ancestors(tx, facility.place)?;
    Ok(FacilityData { facility, matter, project, ancestors })
}
