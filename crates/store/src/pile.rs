//! Tick sheets as they were printed, the photos of them that wait, and second counts. `about` is a roll, a motion, a poll or a survey.

use crate::{Error, FromRow, Reader, Result, Tx, args, sql};
use civic::pile::{Photo, Reading, SecondCount};
use civic::time::Day;
use uuid::Uuid;

/// One printed page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TickSheet {
    pub code: String,
    pub about: Uuid,
    /// The meeting of a roll; otherwise the same as `about`.
    pub within: Uuid,
    /// From 1.
    pub page: u32,
    /// Where its boxes were printed, as the reader's JSON.
    pub layout: String,
    /// [`civic::pile::Spot::item`] of each row or box.
    pub items: Vec<usize>,
}

impl FromRow for TickSheet {
    const TABLE: &'static str = "tick_sheet";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            code: row.get()?,
            about: row.get()?,
            within: row.get()?,
            page: row.int()?,
            layout: row.get()?,
            items: serde_json::from_str(&row.get::<String>()?).map_err(|_| row.corrupt())?,
        })
    }
}

impl FromRow for Photo {
    const TABLE: &'static str = "pile_photo";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            reading: serde_json::from_str(&row.get::<String>()?).map_err(|_| row.corrupt())?,
            fingerprint: row.get()?,
        })
    }
}

impl FromRow for SecondCount {
    const TABLE: &'static str = "second_count";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self { sheets: row.get()?, sums: serde_json::from_str(&row.get::<String>()?).map_err(|_| row.corrupt())? })
    }
}

/// A part of a photo, as JPEG files.
#[derive(Clone, Debug)]
pub struct Cut {
    pub id: Uuid,
    pub boxes: Vec<u8>,
    /// Empty unless it is a sign-in row.
    pub signature: Vec<u8>,
}

fn json(made: serde_json::Result<String>) -> Result<String> {
    made.map_err(|error| Error::Engine { code: "json".to_owned(), message: error.to_string() })
}

/// Stores a printed page, unless it was printed before.
pub fn put_sheet(tx: &mut Tx<'_>, one: &TickSheet) -> Result<()> {
    tx.run(
        sql!(
            "INSERT INTO tick_sheet (county_id, code, about_id, within_id, page, layout, items, confirmed)
             VALUES ($1, $2, $3, $4, $5, $6, $7, FALSE) ON CONFLICT (county_id, code) DO NOTHING"
        ),
        args![&one.code, one.about, one.within, one.page, &one.layout, json(serde_json::to_string(&one.items))?],
    )?;
    Ok(())
}

/// The printed page with that code.
pub fn sheet(tx: &mut Tx<'_>, code: &str) -> Result<Option<TickSheet>> {
    tx.optional(
        sql!(
            "SELECT code, about_id, within_id, page, layout, items FROM tick_sheet WHERE county_id = $1 AND code = $2"
        ),
        args![code],
    )
}

/// The printed pages: code, page number, and whether a photo of it was confirmed.
pub fn printed(tx: &mut Tx<'_>, about: Uuid) -> Result<Vec<(String, i64, bool)>> {
    tx.all(
        sql!("SELECT code, page, confirmed FROM tick_sheet WHERE county_id = $1 AND about_id = $2 ORDER BY page, code LIMIT 5000"),
        args![about],
    )
}

/// Notes that a photo of a sign-in page was confirmed.
pub fn confirm_page(tx: &mut Tx<'_>, about: Uuid, page: u32) -> Result<()> {
    tx.run(
        sql!("UPDATE tick_sheet SET confirmed = TRUE WHERE county_id = $1 AND about_id = $2 AND page = $3"),
        args![about, page],
    )?;
    Ok(())
}

/// The photos that wait, in the order of their ids.
pub fn photos(tx: &mut Tx<'_>, about: Uuid) -> Result<Vec<Photo>> {
    tx.all(
        sql!(
            "SELECT id, reading, fingerprint FROM pile_photo WHERE county_id = $1 AND about_id = $2 AND reading IS NOT NULL
             ORDER BY id LIMIT 1000"
        ),
        args![about],
    )
}

/// How many photos of the county wait for a person, and the last day on which one is kept; `None` if none waits.
pub fn waiting(tx: &mut Tx<'_>, today: Day) -> Result<Option<(i64, Day)>> {
    let (photos, until): (i64, Option<Day>) = tx.one(
        sql!("SELECT COUNT(*), MAX(until_on) FROM pile_photo WHERE county_id = $1 AND until_on >= $2 AND reading IS NOT NULL"),
        args![today],
    )?;
    Ok(until.map(|day| (photos, day)))
}

/// Whether a photo with that id waits or was entered.
pub fn knows(tx: &mut Tx<'_>, about: Uuid, id: Uuid) -> Result<bool> {
    let statement = sql!("SELECT COUNT(*) FROM pile_photo WHERE county_id = $1 AND about_id = $2 AND id = $3");
    Ok(tx.number(statement, args![about, id])? > 0)
}

/// Writes all waiting photos anew in the order of their ids, so that neither a row's place nor its day says when it came.
pub fn shuffle(tx: &mut Tx<'_>, about: Uuid, mut all: Vec<Photo>, until: Day) -> Result<()> {
    all.sort_by_key(|photo| photo.id);
    tx.run(
        sql!("DELETE FROM pile_photo WHERE county_id = $1 AND about_id = $2 AND reading IS NOT NULL"),
        args![about],
    )?;
    for Photo { id, reading, fingerprint } in all {
        tx.run(
            sql!("INSERT INTO pile_photo (county_id, about_id, id, reading, fingerprint, until_on) VALUES ($1, $2, $3, $4, $5, $6)"),
            args![about, id, json(serde_json::to_string(&reading))?, fingerprint, until],
        )?;
    }
    Ok(())
}

/// Stores what a person settled on a photo.
pub fn settle(tx: &mut Tx<'_>, about: Uuid, id: Uuid, reading: &Reading) -> Result<()> {
    tx.change(
        sql!("UPDATE pile_photo SET reading = $4 WHERE county_id = $1 AND about_id = $2 AND id = $3"),
        args![about, id, json(serde_json::to_string(reading))?],
    )
}

/// Stores a cut-out of a photo.
pub fn put_cut(tx: &mut Tx<'_>, about: Uuid, photo: Uuid, cut: &Cut) -> Result<()> {
    tx.change(
        sql!(
            "INSERT INTO pile_cut (county_id, about_id, photo_id, id, boxes, signature) VALUES ($1, $2, $3, $4, $5, $6)"
        ),
        args![about, photo, cut.id, cut.boxes.as_slice(), cut.signature.as_slice()],
    )
}

/// The cut-outs of a photo.
pub fn cuts(tx: &mut Tx<'_>, about: Uuid, photo: Uuid) -> Result<Vec<Cut>> {
    let rows: Vec<(Uuid, Vec<u8>, Vec<u8>)> = tx.all(
        sql!("SELECT id, boxes, signature FROM pile_cut WHERE county_id = $1 AND about_id = $2 AND photo_id = $3 ORDER BY id LIMIT 400"),
        args![about, photo],
    )?;
    Ok(rows.into_iter().map(|(id, boxes, signature)| Cut { id, boxes, signature }).collect())
}

/// Deletes a photo and its cut-outs.
pub fn remove(tx: &mut Tx<'_>, about: Uuid, photo: Uuid) -> Result<()> {
    tx.run(sql!("DELETE FROM pile_cut WHERE county_id = $1 AND about_id = $2 AND photo_id = $3"), args![about, photo])?;
    tx.run(sql!("DELETE FROM pile_photo WHERE county_id = $1 AND about_id = $2 AND id = $3"), args![about, photo])?;
    Ok(())
}

/// Deletes every photo that waits, and the cut-outs.
pub fn clear(tx: &mut Tx<'_>, about: Uuid) -> Result<()> {
    tx.run(sql!("DELETE FROM pile_cut WHERE county_id = $1 AND about_id = $2"), args![about])?;
    tx.run(
        sql!("DELETE FROM pile_photo WHERE county_id = $1 AND about_id = $2 AND reading IS NOT NULL"),
        args![about],
    )?;
    Ok(())
}

/// As [`clear`], but ids and pen strokes stay until `until` or [`forget`], so that the same sheets are found when they come again.
pub fn entered(tx: &mut Tx<'_>, about: Uuid, until: Day) -> Result<()> {
    tx.run(
        sql!("UPDATE pile_photo SET reading = NULL, until_on = $3 WHERE county_id = $1 AND about_id = $2"),
        args![about, until],
    )?;
    clear(tx, about)
}

/// The pen strokes of at most 5,000 sheets that were entered.
pub fn entered_strokes(tx: &mut Tx<'_>, about: Uuid) -> Result<Vec<Vec<u8>>> {
    let rows: Vec<(Vec<u8>,)> = tx.all(
        sql!("SELECT fingerprint FROM pile_photo WHERE county_id = $1 AND about_id = $2 AND reading IS NULL ORDER BY id LIMIT 5000"),
        args![about],
    )?;
    Ok(rows.into_iter().map(|(strokes,)| strokes).collect())
}

/// At most 5,000 photos that have passed their last day, each as `about` and id.
pub fn expired(tx: &mut Tx<'_>, today: Day) -> Result<Vec<(Uuid, Uuid)>> {
    tx.all(
        sql!("SELECT about_id, id FROM pile_photo WHERE county_id = $1 AND until_on < $2 ORDER BY until_on LIMIT 5000"),
        args![today],
    )
}

/// Deletes the photos that [`expired`] finds, and their cut-outs.
pub fn sweep(tx: &mut Tx<'_>, today: Day) -> Result<()> {
    expired(tx, today)?.into_iter().try_for_each(|(about, photo)| remove(tx, about, photo))
}

/// The confirmed second count of a motion or a poll.
pub fn second_count(tx: &mut Tx<'_>, about: Uuid) -> Result<Option<SecondCount>> {
    tx.optional(sql!("SELECT sheets, sums FROM second_count WHERE county_id = $1 AND about_id = $2"), args![about])
}

/// Stores a second count in place of an earlier one.
pub fn put_second_count(tx: &mut Tx<'_>, about: Uuid, count: &SecondCount) -> Result<()> {
    tx.change(
        sql!(
            "INSERT INTO second_count (county_id, about_id, sheets, sums) VALUES ($1, $2, $3, $4)
             ON CONFLICT (county_id, about_id) DO UPDATE SET sheets = EXCLUDED.sheets, sums = EXCLUDED.sums"
        ),
        args![about, count.sheets, json(serde_json::to_string(&count.sums))?],
    )
}

/// Deletes photos, pen strokes and second count. Beside a poll's result, the sums of its paper would give away the few ballots that came by phone.
pub fn forget(tx: &mut Tx<'_>, about: Uuid) -> Result<()> {
    tx.run(sql!("DELETE FROM second_count WHERE county_id = $1 AND about_id = $2"), args![about])?;
    clear(tx, about)?;
    tx.run(sql!("DELETE FROM pile_photo WHERE county_id = $1 AND about_id = $2"), args![about])?;
    Ok(())
}
