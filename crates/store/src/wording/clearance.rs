//! Held texts and the clearances of their alarms.

use crate::kept::{Field, Kept, fixed, open};
use crate::{Beside, Deed, FromRow, Reader, Result, Tx, args, sql, wait};
use civic::id::{AccountId, ClearanceId, HeldTextId, PlaceId, ResidentId};
use civic::time::Day;
use civic::token::Token;
use civic::wording::Harm;
use civic::wording::clearance::{Clearance, HeldText};

impl FromRow for HeldText {
    const TABLE: &'static str = "held_text";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            place: row.get()?,
            author: row.get()?,
            text: row.get()?,
            form: row.get()?,
            asked: row.get()?,
        })
    }
}

impl FromRow for Clearance {
    const TABLE: &'static str = "clearance";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            held: row.get()?,
            place: row.get()?,
            harm: row.token()?,
            resident: row.get()?,
            sentence: row.get()?,
            state: row.token()?,
            reason: row.get()?,
            version: row.get()?,
        })
    }
}

impl Kept for Clearance {
    type Id = ClearanceId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        open("held_id", |one| one.held.into()),
        fixed("place_id", |one| one.place.into()),
        fixed("harm", |one| one.harm.as_str().into()),
        open("resident_id", |one| one.resident.into()),
        open("sentence", |one| one.sentence.as_str().into()),
        open("state", |one| one.state.as_str().into()),
        open("reason", |one| one.reason.as_deref().into()),
        fixed("version", |one| one.version.into()),
    ];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn touch(&self, tx: &mut Tx<'_>) -> Result<()> {
        // The first clearance holds the author's line. A new one may have displaced it.
        wait::again_all::<Self>(
            tx,
            sql!("SELECT id FROM clearance WHERE county_id = $1 AND held_id = $2 ORDER BY id LIMIT 2"),
            self.held,
        )
    }
}

/// Writes a held text, or the newer form of one that is there.
pub fn hold(tx: &mut Tx<'_>, one: &HeldText) -> Result<()> {
    tx.change(
        sql!(
            "INSERT INTO held_text (county_id, id, place_id, author_id, text, form, asked_on) VALUES ($1, $2, $3, $4, $5, $6, $7)
             ON CONFLICT (county_id, id) DO UPDATE SET form = excluded.form"
        ),
        args![one.id, one.place, one.author, &one.text, one.form.as_deref(), one.asked],
    )?;
    of_held(tx, one.id)?.iter().try_for_each(|clearance| wait::replace(tx, clearance))
}

/// A held text by its id.
pub fn held(tx: &mut Tx<'_>, id: HeldTextId) -> Result<HeldText> {
    tx.one(
        sql!("SELECT id, place_id, author_id, text, form, asked_on FROM held_text WHERE county_id = $1 AND id = $2"),
        args![id],
    )
}

/// The texts of an author that are neither sent nor given up, newest first.
pub fn held_of(tx: &mut Tx<'_>, author: AccountId) -> Result<Vec<HeldText>> {
    tx.all(
        sql!(
            "SELECT id, place_id, author_id, text, form, asked_on FROM held_text
             WHERE county_id = $1 AND author_id = $2 AND form IS NOT NULL ORDER BY asked_on DESC, id LIMIT 50"
        ),
        args![author],
    )
}

/// Every text that is kept at a place.
pub(super) fn held_at(tx: &mut Tx<'_>, place: PlaceId) -> Result<Vec<(HeldTextId, String)>> {
    tx.all(
        sql!("SELECT id, text FROM held_text WHERE county_id = $1 AND place_id = $2 ORDER BY asked_on DESC LIMIT 2000"),
        args![place],
    )
}

/// Some of the texts that were held before a day.
pub fn held_before(tx: &mut Tx<'_>, day: Day) -> Result<Vec<(HeldTextId,)>> {
    tx.all(
        sql!("SELECT id FROM held_text WHERE county_id = $1 AND asked_on < $2 ORDER BY asked_on LIMIT 1000"),
        args![day],
    )
}

/// The clearances of one text.
pub fn of_held(tx: &mut Tx<'_>, held: HeldTextId) -> Result<Vec<Clearance>> {
    tx.all(
        sql!(Clearance, "SELECT {} FROM clearance WHERE county_id = $1 AND held_id = $2 ORDER BY id LIMIT 1000"),
        args![held],
    )
}

/// The answered clearances of one sentence at a place, each with its whole text.
pub fn of_sentence(
    tx: &mut Tx<'_>,
    place: PlaceId,
    harm: Harm,
    sentence: &str,
) -> Result<Vec<Beside<Clearance, String>>> {
    tx.all(
        sql!(Clearance, "SELECT {c}, h.text FROM clearance c JOIN held_text h ON h.county_id = c.county_id AND h.id = c.held_id
             WHERE c.county_id = $1 AND c.place_id = $2 AND c.harm = $3 AND c.sentence = $4 AND c.state <> 'waiting' LIMIT 500"
        ),
        args![place, harm.as_str(), sentence],
    )
}

/// The clearances that name a resident, newest first, each with its whole text.
pub fn of_resident(tx: &mut Tx<'_>, resident: ResidentId, rows_max: u32) -> Result<Vec<Beside<Clearance, String>>> {
    tx.all(
        sql!(
            Clearance,
            "SELECT {c}, h.text FROM clearance c JOIN held_text h ON h.county_id = c.county_id AND h.id = c.held_id
             WHERE c.county_id = $1 AND c.resident_id = $2 ORDER BY h.asked_on DESC, c.id LIMIT $3"
        ),
        args![resident, rows_max],
    )
}

/// How many sentences wait for a resident's answer.
pub fn waiting_for(tx: &mut Tx<'_>, resident: ResidentId) -> Result<i64> {
    tx.number(
        sql!(
            "SELECT COUNT(*) FROM clearance c JOIN held_text h ON h.county_id = c.county_id AND h.id = c.held_id
             WHERE c.county_id = $1 AND c.resident_id = $2 AND c.state = 'waiting' AND h.form IS NOT NULL"
        ),
        args![resident],
    )
}

/// Everybody who is named in a text that also names this resident.
pub fn named_with(tx: &mut Tx<'_>, resident: ResidentId) -> Result<Vec<(ResidentId, String)>> {
    tx.all(
        sql!(
            "SELECT id, name FROM resident WHERE county_id = $1 AND name IS NOT NULL AND id IN
                 (SELECT o.resident_id FROM clearance o WHERE o.county_id = $1 AND o.held_id IN
                     (SELECT c.held_id FROM clearance c WHERE c.county_id = $1 AND c.resident_id = $2))
             LIMIT 5000"
        ),
        args![resident],
    )
}

/// Erases a held text. Its clearances keep their outcome and lose sentence and person.
pub fn erase(deed: &mut Deed<'_, '_>, held: HeldTextId) -> Result<()> {
    for gone in of_held(deed.tx, held)?.iter().map(Clearance::erased) {
        deed.erase(&gone)?;
    }
    deed.tx.run(sql!("DELETE FROM held_text WHERE county_id = $1 AND id = $2"), args![held])?;
    Ok(())
}

/// Erases every held text that names a resident.
pub(crate) fn erase_resident(deed: &mut Deed<'_, '_>, resident: ResidentId) -> Result<()> {
    for held in of_resident(deed.tx, resident, 10_000)?.into_iter().filter_map(|Beside(one, _)| one.held) {
        erase(deed, held)?;
    }
    Ok(())
}
