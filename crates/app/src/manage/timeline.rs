//! Builds the timeline events of a matter's management (upkeep) stage.

use crate::Locale;
use crate::lifecycle::matter::timeline::{EventDetail, TimelineEvent, append_days_overdue};
use civic::id::MatterId;
use civic::manage::convention::UpkeepAgreement;
use civic::manage::facility::Facility;
use civic::manage::inspection::Inspection;
use civic::manage::roster::Roster;
use civic::public::filter_public_entities;
use civic::time::Day;
use store::Tx;
use store::manage::keeper::Keepers;
use store::manage::{convention, facility, inspection, roster};

/// A matter's facilities with their upkeep agreements (conventions), rosters and fault reports.
#[derive(Clone, Debug, Default)]
pub struct FacilityUpkeepRecords {
    pub facilities: Vec<Facility>,
    pub keepers: Keepers,
    /// The facilities' upkeep agreements.
    pub conventions: Vec<UpkeepAgreement>,
    pub rosters: Vec<Roster>,
    pub faults: Vec<Inspection>,
}

/// Loads the upkeep data of a matter and of matters merged into it.
pub fn load_facility_upkeep_records(tx: &mut Tx<'_>, matter: MatterId) -> store::Result<FacilityUpkeepRecords> {
    let facilities = filter_public_entities(facility::list_by_matter(tx, matter)?);
    if facilities.is_empty() {
        return Ok(FacilityUpkeepRecords::default());
    }
    Ok(FacilityUpkeepRecords {
        keepers: Keepers::load(tx, &facilities)?,
        facilities,
        conventions: filter_public_entities(convention::list_by_matter(tx, matter)?),
        rosters: filter_public_entities(roster::list_by_matter(tx, matter)?),
        faults: inspection::list_defects_by_matter(tx, matter)?,
    })
}

/// Builds the timeline events of the facilities, their upkeep agreements and fault reports.
pub fn build_events(managed: &FacilityUpkeepRecords, w: &Locale, today: Day) -> Vec<TimelineEvent> {
    let mut events = Vec::new();
    let mut add = |id: String, day: Day, say: String, turn: &'static str, details: Vec<EventDetail>| {
        events.push(TimelineEvent { id, say, turn, details, ..TimelineEvent::on_day(day, w, today) });
    };
    for one in &managed.facilities {
        let link = |text: &str| EventDetail::Link { href: format!("/f/{}", one.number), text: w.t(text) };
        let keeper = super::keeper::format_keeper(&managed.keepers, one, today, w);
        let mut details = vec![EventDetail::Text(w.t1("facility-kept-by", "who", keeper)), link("facility-read")];
        for roster in managed.rosters.iter().filter(|roster| roster.site.facility() == Some(one.id)) {
            details.push(EventDetail::Link { href: format!("/rosters/{}", roster.id), text: roster.title.clone() });
        }
        let say = w.t2("facility-say-entered", "name", &one.sheet.name, "number", one.number.to_string());
        add(format!("facility-{}", one.id), one.entered_on, say, "", details);
        for agreed in managed.conventions.iter().filter(|agreed| agreed.facility == one.id) {
            let Some(on) = agreed.in_force_on else { continue };
            let details = vec![
                EventDetail::Text(agreed.terms.what.clone()),
                EventDetail::Link { href: format!("/conventions/{}", agreed.id), text: w.t("convention-read") },
            ];
            let key = if agreed.replaces.is_some() { "convention-say-corrected" } else { "convention-say" };
            add(format!("convention-{}", agreed.id), on, w.t1(key, "name", &one.sheet.name), "", details);
        }
        for fault in managed.faults.iter().filter(|fault| fault.facility == one.id) {
            let turn = if fault.is_open() { "wait" } else { "" };
            let mut details: Vec<EventDetail> =
                fault.answer.iter().map(|text| EventDetail::Text(text.clone())).collect();
            details.push(EventDetail::Link {
                href: format!("/f/{}#fault-{}", one.number, fault.id.public_alias()),
                text: w.t("inspection-read"),
            });
            let id = format!("fault-{}", fault.id.public_alias());
            let missed = fault.due_on.filter(|_| fault.is_overdue(today));
            let say = append_days_overdue(w.t1("inspection-say", "name", &one.sheet.name), missed, w, today);
            add(id, fault.noted_on, say, turn, details);
            if let Some(on) = fault.settled_on {
                let say = w.t1(
                    if fault.state == civic::manage::inspection::InspectionState::Mended {
                        "inspection-say-done"
                    } else {
                        "inspection-say-nothing"
                    },
                    "name",
                    &one.sheet.name,
                );
                add(format!("fault-done-{}", fault.id.public_alias()), on, say, "", Vec::new());
            }
        }
    }
    events
}
