//! Stores waivers of the conditions for opening a matter's stages.

use crate::entity::{Entity, entity_table};
use crate::{FromRow, Result, RowReader, Tx, UnitOfWork, args, sql};
use civic::id::{MatterId, PlaceId, WaiverId};
use civic::people::place::shorten_place_name;
use civic::record::AuditVerb;
use civic::stage::{StageCondition, StageConditionWaiver};
use civic::time::Day;
use civic::token::StrEnum;
use uuid::Uuid;

entity_table! {
    StageConditionWaiver in "waiver", |row, one| {
        id: fixed,
        matter: fixed "matter_id",
        stage: fixed as token,
        condition: fixed as token,
        name: fixed,
        role: fixed "post" as token,
        reason: fixed,
        waived_on: fixed,
        recorded_at: fixed,
    }
}

impl Entity for StageConditionWaiver {
    type Id = WaiverId;

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, verb: AuditVerb) -> Result<()> {
        match (verb, self.condition) {
            (AuditVerb::Waive, StageCondition::Promises) => {
                uow.complete_stages_awaiting_condition(self.matter, self.condition)
            }
            _ => Ok(()),
        }
    }
}

/// The waivers of a matter, in the order in which they were entered.
pub fn list_waivers_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<StageConditionWaiver>> {
    tx.fetch_all(
        sql!(
            StageConditionWaiver,
            "SELECT {} FROM waiver WHERE county_id = $1 AND matter_id = $2 ORDER BY recorded_at, id LIMIT 100"
        ),
        args![matter],
    )
}

/// One row of the waiver register.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WaiverListRow {
    pub waiver: StageConditionWaiver,
    /// The public number of its matter.
    pub number: String,
    /// The title of its matter.
    pub title: String,
    pub status: civic::lifecycle::status::MatterStatus,
    pub place_name: String,
    pub official_place_name: String,
}

impl FromRow for WaiverListRow {
    const TABLE: &'static str = "waiver";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let official: String;
        Ok(Self {
            waiver: StageConditionWaiver::from_row(row)?,
            number: row.get()?,
            title: row.get()?,
            status: crate::lifecycle::status::read_status(row)?,
            place_name: {
                official = row.get()?;
                shorten_place_name(&official)
            },
            official_place_name: official,
        })
    }
}

#[derive(Clone, Copy, Debug)]
pub struct WaiverFilter {
    /// Only matters at this place or below.
    pub place: PlaceId,
    /// Only this condition.
    pub condition: Option<StageCondition>,
    pub from: Option<Day>,
    pub until: Option<Day>,
    /// Pagination cursor: the last waiver of the previous page.
    pub before: Option<WaiverId>,
}

/// Lists the waiver register, latest first.
pub fn list_waivers(tx: &mut Tx<'_>, asked: &WaiverFilter, max: u32) -> Result<Vec<WaiverListRow>> {
    // Ids sort by creation time, so the id alone serves as the cursor.
    tx.fetch_all(
        sql!(
            StageConditionWaiver,
            "SELECT {w}, m.number, m.title, ms.phase, ms.caveat, ms.open_stage, p.name
             FROM waiver w
             JOIN matter m ON m.county_id = w.county_id AND m.id = w.matter_id
             JOIN matter ms ON ms.county_id = $1 AND ms.id = COALESCE(m.merged_into, m.id)
             JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
             WHERE w.county_id = $1 AND w.id < $2 AND m.number IS NOT NULL
                 AND (p.id = $4 OR p.village_id = $4 OR p.township_id = $4 OR p.root_id = $4)
                 AND (CAST($5 AS TEXT) IS NULL OR w.condition = $5) AND (CAST($6 AS TEXT) IS NULL OR w.waived_on >= $6)
                 AND (CAST($7 AS TEXT) IS NULL OR w.waived_on <= $7)
             ORDER BY w.id DESC LIMIT $3"
        ),
        args![
            asked.before.unwrap_or(WaiverId::from(Uuid::max())),
            max,
            asked.place,
            asked.condition.map(StrEnum::as_str),
            asked.from,
            asked.until
        ],
    )
}
