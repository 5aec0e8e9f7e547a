//! The counters of public numbers. Gaps are possible, duplicates are not.

use crate::{Error, FromRow, Result, RowReader, Tx, args, sql};
use civic::people::place::PlaceAbbreviation;

/// No place has these letters. Their row holds the serial after which a new series of that year begins.
const UNBEGUN: &str = "";

/// Allocates the next serial for public numbers with this prefix and year.
pub fn allocate_public_number_serial(tx: &mut Tx<'_>, abbreviation: &PlaceAbbreviation, year: i16) -> Result<u32> {
    let mut serial = advance(tx, abbreviation.as_str(), year, 1)?;

    if serial == 1 {
        let skipped = tx.fetch_number(
            sql!("SELECT last FROM number_series WHERE county_id = $1 AND abbreviation = $2 AND year = $3"),
            args![UNBEGUN, i32::from(year)],
        )?;
        if skipped > 0 {
            serial = advance(tx, abbreviation.as_str(), year, skipped)?;
        }
    }

    u32::try_from(serial).map_err(|_| Error::Clash)
}

fn advance(tx: &mut Tx<'_>, abbreviation: &str, year: i16, step: i64) -> Result<i64> {
    let (last,) = tx.fetch_one(
        sql!(
            "INSERT INTO number_series (county_id, abbreviation, year, last) VALUES ($1, $2, $3, $4)
             ON CONFLICT (county_id, abbreviation, year) DO UPDATE SET last = number_series.last + excluded.last
             RETURNING last"
        ),
        args![abbreviation, i32::from(year), step],
    )?;
    Ok(last)
}

/// Skips serials in every series of a year, also in those that have not begun.
pub fn skip_ahead(tx: &mut Tx<'_>, year: i16, serials: i64) -> Result<()> {
    tx.execute(
        sql!("UPDATE number_series SET last = last + $4 WHERE county_id = $1 AND abbreviation > $2 AND year = $3"),
        args![UNBEGUN, i32::from(year), serials],
    )?;
    advance(tx, UNBEGUN, year, serials).map(drop)
}

pub(crate) struct NumberSeries {
    abbreviation: String,
    year: i64,
    last: i64,
}

impl FromRow for NumberSeries {
    const TABLE: &'static str = "number_series";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { abbreviation: row.get()?, year: row.get()?, last: row.get()? })
    }
}

pub(crate) fn list_all(tx: &mut Tx<'_>) -> Result<Vec<NumberSeries>> {
    tx.fetch_whole(
        sql!(
            "SELECT abbreviation, year, last FROM number_series WHERE county_id = $1 AND abbreviation >= $2
             ORDER BY abbreviation, year LIMIT 1000000"
        ),
        args![UNBEGUN],
    )
}

/// Lets a series go on after `later`. One that begins here starts no lower than any other new series.
pub(crate) fn raise_to(tx: &mut Tx<'_>, later: &NumberSeries) -> Result<()> {
    let last = tx.fetch_number(
        sql!("SELECT COALESCE(MAX(last), 0) FROM number_series WHERE county_id = $1 AND abbreviation IN ($2, $3) AND year = $4"),
        args![UNBEGUN, later.abbreviation.as_str(), later.year],
    )?;

    tx.execute(
        sql!(
            "INSERT INTO number_series (county_id, abbreviation, year, last) VALUES ($1, $2, $3, $4)
             ON CONFLICT (county_id, abbreviation, year) DO UPDATE SET last = excluded.last"
        ),
        args![later.abbreviation.as_str(), later.year, last.max(later.last)],
    )
    .map(drop)
}
