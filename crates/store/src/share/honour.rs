//! Storage of honours (public thanks), listed by matter, by place or by resident.

use crate::entity::{Entity, entity_table};
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::id::{HonourId, MatterId, PlaceId, ResidentId};
use civic::share::honour::Honour;
use civic::token::StrEnum;

entity_table! {
    Honour in "honour", |row, one| {
        id: fixed,
        matter: fixed "matter_id",
        place: fixed "place_id",
        resident: mutable "resident_id",
        name: mutable,
        words: mutable,
        asked_on: fixed,
        consent: {
            consent: mutable as token_or_none = one.consent.map(|(consent, _)| consent.as_str()),
            on: mutable "consent_on" = one.consent.map(|(_, on)| on),
        } => consent.zip(on),
        until: mutable "until_on",
        state: mutable as token,
        created_at: fixed,
        version: fixed,
    }
}

impl Entity for Honour {
    type Id = HonourId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

/// Lists a matter's honours that await consent or are shown, oldest first.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Honour>> {
    tx.fetch_all(
        sql!(
            Honour,
            "SELECT {} FROM honour WHERE county_id = $1 AND matter_id = $2 AND state <> 'ended' ORDER BY id LIMIT 200"
        ),
        args![matter],
    )
}

/// Lists a resident's honours that await consent or are shown, newest first. A matter with an honour always has a
/// public number.
pub fn list_by_resident(tx: &mut Tx<'_>, who: ResidentId) -> Result<Vec<ListedHonour>> {
    tx.fetch_all(
        sql!(
            Honour,
            "SELECT {h}, m.number, m.title, ms.phase, ms.caveat, ms.open_stage
             FROM honour h JOIN matter m ON m.county_id = h.county_id AND m.id = h.matter_id
             JOIN matter ms ON ms.county_id = $1 AND ms.id = COALESCE(m.merged_into, m.id)
             WHERE h.county_id = $1 AND h.resident_id = $2 AND h.state <> 'ended' ORDER BY h.id DESC LIMIT 200"
        ),
        args![who],
    )
}

/// An honour with its matter's number and title.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedHonour {
    pub honour: Honour,
    /// The public number of the matter.
    pub number: String,
    /// The title of the matter.
    pub title: String,
    pub status: civic::lifecycle::status::MatterStatus,
}

impl FromRow for ListedHonour {
    const TABLE: &'static str = "honour";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            honour: Honour::from_row(row)?,
            number: row.get()?,
            title: row.get()?,
            status: crate::lifecycle::status::read_status(row)?,
        })
    }
}

/// Lists the shown honours of a place and its descendants, newest first, with ids below `before`.
pub fn list_for_honour_board(
    tx: &mut Tx<'_>,
    place: PlaceId,
    before: Option<HonourId>,
    rows_max: u32,
) -> Result<Vec<ListedHonour>> {
    tx.fetch_all(
        sql!(
            Honour,
            "SELECT {h}, m.number, m.title, ms.phase, ms.caveat, ms.open_stage FROM honour h
             JOIN place p ON p.county_id = h.county_id AND p.id = h.place_id
             JOIN matter m ON m.county_id = h.county_id AND m.id = h.matter_id
             JOIN matter ms ON ms.county_id = $1 AND ms.id = COALESCE(m.merged_into, m.id)
             WHERE h.county_id = $1 AND h.state = 'shown' AND h.id < $2 AND m.number IS NOT NULL AND m.title IS NOT NULL
                 AND (p.id = $3 OR p.village_id = $3 OR p.township_id = $3 OR p.root_id = $3)
             ORDER BY h.id DESC LIMIT $4"
        ),
        args![before.map_or_else(uuid::Uuid::max, |id| id.uuid()), place, rows_max],
    )
}
