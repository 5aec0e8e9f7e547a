//! What a restore leaves for people to check (docs/operating/moving-a-county.md).

pub mod bank_check;
pub mod held_access;
mod later_record;
pub mod open_votes;
pub mod public_parts;
pub mod taken_back;

pub use later_record::{Comparison, compare_with_later_record};

use crate::{Db, FromRow, Result, Tx};
use civic::id::CountyId;

/// Reads pages until one is empty. `read` gets the last row of the page before.
fn read_all_pages<T: FromRow + Clone + Send + 'static>(
    db: &Db,
    county: CountyId,
    read: impl Fn(&mut Tx<'_>, Option<&T>) -> Result<Vec<T>> + Clone + Send + 'static,
) -> Result<Vec<T>> {
    let mut rows: Vec<T> = Vec::new();

    loop {
        let last = rows.last().cloned();
        let read = read.clone();
        let page = db.read_blocking(county, move |tx| read(tx, last.as_ref()))?;
        if page.is_empty() {
            return Ok(rows);
        }
        rows.extend(page);
    }
}
