//! Thanks: those of a matter, of a place's board, of a person.

use crate::kept::{Field, Kept, fixed, open};
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::id::{HonourId, MatterId, PlaceId, ResidentId};
use civic::share::honour::{Consent, Honour};
use civic::time::Day;
use civic::token::Token;

impl FromRow for Honour {
    const TABLE: &'static str = "honour";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            matter: row.get()?,
            place: row.get()?,
            resident: row.get()?,
            name: row.get()?,
            words: row.get()?,
            asked_on: row.get()?,
            consent: {
                let (consent, on): (Option<Consent>, Option<Day>) = (row.token_or_none()?, row.get()?);
                consent.zip(on)
            },
            until: row.get()?,
            state: row.token()?,
            created_at: row.get()?,
            version: row.get()?,
        })
    }
}

impl Kept for Honour {
    type Id = HonourId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("place_id", |one| one.place.into()),
        open("resident_id", |one| one.resident.into()),
        open("name", |one| one.name.as_deref().into()),
        open("words", |one| one.words.as_deref().into()),
        fixed("asked_on", |one| one.asked_on.into()),
        open("consent", |one| one.consent.map(|(consent, _)| consent.as_str()).into()),
        open("consent_on", |one| one.consent.map(|(_, on)| on).into()),
        open("until_on", |one| one.until.into()),
        open("state", |one| one.state.as_str().into()),
        fixed("created_at", |one| one.created_at.into()),
        fixed("version", |one| one.version.into()),
    ];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

/// Those of a matter that wait or are shown, oldest first.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Honour>> {
    tx.all(
        sql!(
            Honour,
            "SELECT {} FROM honour WHERE county_id = $1 AND matter_id = $2 AND state <> 'ended' ORDER BY id LIMIT 200"
        ),
        args![matter],
    )
}

/// Those of a person that wait or are shown, latest first. Whatever is thanked for has its public number.
pub fn of_resident(tx: &mut Tx<'_>, who: ResidentId) -> Result<Vec<ListedHonour>> {
    tx.all(
        sql!(Honour, "SELECT {h}, m.number, m.title FROM honour h JOIN matter m ON m.county_id = h.county_id AND m.id = h.matter_id
             WHERE h.county_id = $1 AND h.resident_id = $2 AND h.state <> 'ended' ORDER BY h.id DESC LIMIT 200"
        ),
        args![who],
    )
}

/// Thanks with the matter that they are about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedHonour {
    /// The thanks.
    pub honour: Honour,
    /// The public number of the matter.
    pub number: String,
    /// The title of the matter.
    pub title: String,
}

impl FromRow for ListedHonour {
    const TABLE: &'static str = "honour";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self { honour: Honour::from_row(row)?, number: row.get()?, title: row.get()? })
    }
}

/// The board of a place and what is below it, the latest first, from `before` on (exclusive).
pub fn board(tx: &mut Tx<'_>, place: PlaceId, before: Option<HonourId>, rows_max: u32) -> Result<Vec<ListedHonour>> {
    tx.all(
        sql!(
            Honour,
            "SELECT {h}, m.number, m.title FROM honour h
             JOIN place p ON p.county_id = h.county_id AND p.id = h.place_id
             JOIN matter m ON m.county_id = h.county_id AND m.id = h.matter_id
             WHERE h.county_id = $1 AND h.state = 'shown' AND h.id < $2 AND m.number IS NOT NULL AND m.title IS NOT NULL
                 AND (p.id = $3 OR p.village_id = $3 OR p.township_id = $3 OR p.root_id = $3)
             ORDER BY h.id DESC LIMIT $4"
        ),
        args![before.map_or_else(uuid::Uuid::max, |id| id.uuid()), place, rows_max],
    )
}
