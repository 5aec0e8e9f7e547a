//! Looking for people by name, for whoever acts for them or notes what they said.

use civic::id::PlaceId;
use civic::people::place::village_of;
use civic::time::Day;
use store::Tx;
use store::people::{household, place, resident};

/// People shown for one search of a village.
pub const FOUND_MAX: u32 = 20;

/// Somebody who was found, to be chosen by a button.
pub struct FoundView {
    /// The id of the resident.
    pub id: String,
    pub name: String,
    /// Hamlet and house.
    pub home: String,
}

impl From<resident::Found> for FoundView {
    fn from(one: resident::Found) -> Self {
        let home = [Some(one.place_name), one.label].into_iter().flatten().collect::<Vec<_>>().join(" ");
        Self { id: one.id.to_string(), name: one.name, home }
    }
}

/// What somebody typed to look for a name; empty where it is none.
pub fn typed(text: &str) -> String {
    civic::text::line(text, household::SEARCH_MAX).unwrap_or_default()
}

/// The villages of some places: that of a hamlet, or all within a township.
pub fn villages(tx: &mut Tx<'_>, places: &[PlaceId], today: Day) -> store::Result<Vec<PlaceId>> {
    let mut found = Vec::new();
    for id in places {
        let line = place::line(tx, *id)?;
        match village_of(&line) {
            Some(village) => found.push(village.id),
            None => found.extend(place::villages(tx, *id, today, "", 50)?.iter().map(|v| v.id)),
        }
    }
    found.dedup();
    Ok(found)
}

/// The people in the villages of a place whose names fit a text; nobody where it is empty.
pub fn people(tx: &mut Tx<'_>, at: PlaceId, today: Day, text: &str) -> store::Result<Vec<resident::Found>> {
    let mut found = Vec::new();
    if !text.is_empty() {
        for village in villages(tx, &[at], today)? {
            found.extend(resident::search(tx, village, today, text, FOUND_MAX)?);
        }
    }
    Ok(found)
}
