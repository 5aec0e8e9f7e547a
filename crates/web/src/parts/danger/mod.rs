//! This module provides the phone numbers to call about a danger at a place, and the form options for kinds of
//! hazard.

pub mod clock;
pub mod left_out;
pub mod list;

use app::{Locale, Result};
use civic::id::PlaceId;
use civic::intake::danger::HazardKind;
use civic::intake::remit::find_nearest_routing_rule;
use civic::people::place::Place;
use civic::token::StrEnum;
use store::Tx;
use store::intake::{duty_phone, remit};

/// A phone number and the name of the body that answers it.
#[derive(Clone, Debug)]
pub struct EmergencyNumber {
    pub who: String,
    pub phone: String,
    /// The hazards routed to this office; empty for a place's own number.
    hazards: Vec<HazardKind>,
}

impl EmergencyNumber {
    pub fn hazard_labels(&self, w: &Locale) -> String {
        let kinds: Vec<String> = self.hazards.iter().map(|one| w.enum_label(*one)).collect();
        kinds.join(&w.t("remits-between"))
    }

    pub(super) fn covers_hazard(&self, hazard: HazardKind) -> bool {
        self.hazards.is_empty() || self.hazards.contains(&hazard)
    }
}

/// Lists the number of the nearest place that has one, then the offices' numbers. A place's public duty phone is
/// preferred to its office number. `ancestors` is the place and its ancestors.
pub fn load_emergency_numbers(tx: &mut Tx<'_>, ancestors: &[Place]) -> Result<Vec<EmergencyNumber>> {
    let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
    let (public, table) =
        (duty_phone::list_public_phones_for_places(tx, &path)?, remit::list_routing_rules_for_places(tx, &path)?);
    let own = ancestors.iter().find_map(|place| {
        let duty = public.iter().find(|(body, ..)| *body == place.id.uuid()).map(|(_, phone, _)| phone);
        Some(EmergencyNumber {
            who: place.name.clone(),
            phone: duty.or(place.phone.as_ref())?.clone(),
            hazards: Vec::new(),
        })
    });
    let office_for = |hazard: HazardKind| {
        Some(find_nearest_routing_rule(&table, hazard.routing_category(), &path)?.organisation?.uuid())
    };
    let mut offices = Vec::new();
    for (body, phone, name) in &public {
        let all = <HazardKind as civic::token::StrEnum>::ALL.iter().copied();
        let hazards: Vec<HazardKind> = all.filter(|one| office_for(*one) == Some(*body)).collect();
        if let Some(who) = name.clone().filter(|_| !hazards.is_empty()) {
            offices.push(EmergencyNumber { who, phone: phone.clone(), hazards });
        }
    }
    offices.sort_by_key(|one| one.hazards.first().copied());
    Ok(own.into_iter().chain(offices).collect())
}

/// The options of the `hazard` field. `first` is the translation key of an optional empty first option.
pub fn list_hazard_options(w: &Locale, first: Option<&str>) -> Vec<(String, String)> {
    let kinds = HazardKind::ALL.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one)));
    first.map(|key| (String::new(), w.t(key))).into_iter().chain(kinds).collect()
}
