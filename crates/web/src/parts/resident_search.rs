//! Resident search by name, for staff who act for residents or record their input.

use civic::id::PlaceId;
use civic::people::place::find_village;
use civic::time::Day;
use store::Tx;
use store::people::{household, place, resident};

/// Maximum number of search results per village.
pub const RESIDENT_MATCHES_MAX: u32 = 20;

/// A search result, selectable by a button.
pub struct ResidentMatchView {
    /// The id of the resident.
    pub id: String,
    pub name: String,
    /// The resident's hamlet and household.
    pub home: String,
}

impl From<resident::ResidentMatch> for ResidentMatchView {
    fn from(one: resident::ResidentMatch) -> Self {
        let home = [Some(one.place_name), one.label].into_iter().flatten().collect::<Vec<_>>().join(" ");
        Self { id: one.id.to_string(), name: one.name, home }
    }
}

/// Normalises a search text. Invalid input becomes empty.
pub fn parse_search_text(text: &str) -> String {
    civic::text::parse_line(text, household::SEARCH_CHARS_MAX).unwrap_or_default()
}

/// Resolves places to villages: a hamlet to its village, and a township to all its villages.
pub fn resolve_places_to_villages(tx: &mut Tx<'_>, places: &[PlaceId], today: Day) -> store::Result<Vec<PlaceId>> {
    let mut found = Vec::new();
    for id in places {
        let ancestors = place::ancestors(tx, *id)?;
        match find_village(&ancestors) {
            Some(village) => found.push(village.id),
            None => found.extend(place::list_villages(tx, *id, today, "", 50)?.iter().map(|v| v.id)),
        }
    }
    found.dedup();
    Ok(found)
}

/// Searches the villages of a place for residents. An empty text finds nobody.
pub fn search_residents(
    tx: &mut Tx<'_>,
    at: PlaceId,
    today: Day,
    text: &str,
) -> store::Result<Vec<resident::ResidentMatch>> {
    let mut found = Vec::new();
    if !text.is_empty() {
        for village in resolve_places_to_villages(tx, &[at], today)? {
            found.extend(resident::search_in_village(tx, village, today, text, RESIDENT_MATCHES_MAX)?);
        }
    }
    Ok(found)
}
