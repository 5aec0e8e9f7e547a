//! The duties that a board shows as delays, and the open matters that have one. `within` is a county, township or village.

use super::{ListedPendingTask, text};
use crate::lifecycle::status::read_status;
use crate::people::place::read_short_name;
use crate::{FromRow, Result, RowReader, Tx, args};
use civic::id::PlaceId;
use civic::lifecycle::status::MatterStatus;
use civic::people::place::PlaceLevel;
use civic::programme::measure::Measure;
use civic::time::Day;
use civic::token::StrEnum;

/// The delays of one kind in one village, or directly in a township or the county.
pub(crate) struct DelayCount {
    pub(crate) village: Option<PlaceId>,
    pub(crate) township: Option<PlaceId>,
    pub(crate) measure: Measure,
    pub(crate) n: i64,
    pub(crate) first_due: Option<Day>,
}

impl FromRow for DelayCount {
    const TABLE: &'static str = "wait";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            village: row.get()?,
            township: row.get()?,
            measure: row.get_enum()?,
            n: row.get()?,
            first_due: row.get()?,
        })
    }
}

fn choose_sql(level: PlaceLevel) -> text::DelaySql {
    if level >= PlaceLevel::Village { text::VILLAGE_DELAY_SQL } else { text::WIDE_DELAY_SQL }
}

pub(crate) fn count_delays(tx: &mut Tx<'_>, within: PlaceId, level: PlaceLevel, today: Day) -> Result<Vec<DelayCount>> {
    tx.fetch_whole(choose_sql(level).counts, args![today, within])
}

/// Lists the delays of one of `DELAY_MEASURES`, the earliest deadline first.
pub fn list_delays(
    tx: &mut Tx<'_>,
    within: PlaceId,
    level: PlaceLevel,
    measure: Measure,
    today: Day,
) -> Result<Vec<ListedPendingTask>> {
    tx.fetch_whole(choose_sql(level).list, args![today, within, measure.as_str()])
}

/// A public matter with an overdue public duty.
#[derive(Clone, Debug)]
pub struct LateMatter {
    pub village: Option<PlaceId>,
    pub township: Option<PlaceId>,
    pub status: MatterStatus,
    pub number: String,
    pub title: Option<String>,
    pub place_name: String,
    pub first_due: Day,
}

impl FromRow for LateMatter {
    const TABLE: &'static str = "matter";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            village: row.get()?,
            township: row.get()?,
            status: read_status(row)?,
            number: row.get()?,
            title: row.get()?,
            place_name: read_short_name(row)?,
            first_due: row.get()?,
        })
    }
}

/// Lists the open matters that are late, the earliest deadline first.
pub fn list_late_matters(tx: &mut Tx<'_>, within: PlaceId, level: PlaceLevel, today: Day) -> Result<Vec<LateMatter>> {
    let mut matters: Vec<LateMatter> = tx.fetch_whole(choose_sql(level).late_matters, args![today, within])?;
    matters.retain(|matter| matter.status.stage.is_some());
    Ok(matters)
}
