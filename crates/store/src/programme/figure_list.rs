//! The records that a measure counts today, for any place or organisation and period.

use super::annual_report::FigureRecord;
use super::measures::{find_statements, narrow_to_village};
use crate::{Result, Tx, args};
use civic::overview::Period;
use civic::programme::measure::Measure;
use uuid::Uuid;

#[derive(Clone, Copy, Debug)]
pub struct FigureQuery {
    pub measure: Measure,
    /// A place or an organisation.
    pub subject: Uuid,
    /// Whether the subject is a village or a hamlet.
    pub is_within_village: bool,
    pub period: Period,
    pub rows_max: u32,
}

#[derive(Clone, Debug)]
pub struct FigureList {
    /// The first `rows_max` records.
    pub records: Vec<FigureRecord>,
    pub record_count: i64,
    /// What the amounts of all records add up to.
    pub total: i64,
    /// The exact count of the measure's unlisted part.
    pub unlisted: i64,
}

/// `None` for a measure without a list.
pub fn load(tx: &mut Tx<'_>, query: FigureQuery) -> Result<Option<FigureList>> {
    let Some(statements) = find_statements(query.measure).filter(|_| !query.measure.is_private()) else {
        return Ok(None);
    };
    let Period { from, until } = query.period;
    let narrow = |statement| if query.is_within_village { narrow_to_village(statement) } else { statement };
    let mut count = |size| tx.fetch_one::<(i64, i64)>(narrow(size), args![query.subject, from, until, Uuid::nil()]);

    let (record_count, total) = count(statements.size)?;
    let unlisted = match query.measure.unlisted_part().and_then(find_statements) {
        Some(part) => count(part.size)?.1,
        None => 0,
    };

    let records =
        tx.fetch_all(narrow(statements.records), args![query.subject, from, until, Uuid::nil(), query.rows_max])?;
    Ok(Some(FigureList { records, record_count, total, unlisted }))
}
