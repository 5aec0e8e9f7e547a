//! One list of all the ways in which residents are asked: polls, conversations, panels and surveys.

use crate::people::place::read_short_name;
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::id::PlaceId;
use civic::record::EntityKind;
use civic::time::Day;
use uuid::Uuid;

#[derive(Clone, Debug)]
pub struct ListedConsultation {
    pub id: Uuid,
    pub kind: EntityKind,
    /// A satisfaction survey has no title of its own, and takes its matter's.
    pub title: String,
    pub until: Day,
    pub place_name: String,
    /// The token of its own kind of state.
    pub state: String,
}

impl FromRow for ListedConsultation {
    const TABLE: &'static str = "survey";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            kind: row.get_enum()?,
            title: row.get()?,
            until: row.get()?,
            place_name: read_short_name(row)?,
            state: row.get()?,
        })
    }
}

/// Lists the consultations at, below and above a place, newest first.
pub fn list_within_place(
    tx: &mut Tx<'_>,
    place: PlaceId,
    before: Option<Uuid>,
    rows_max: u32,
) -> Result<Vec<ListedConsultation>> {
    tx.fetch_all(
        sql!(
            "WITH near AS (SELECT p.id, p.name FROM place o CROSS JOIN place p WHERE o.county_id = $1 AND o.id = $2 AND p.county_id = $1
                 AND (p.id = $2 OR p.village_id = $2 OR p.township_id = $2 OR p.root_id = $2 OR p.id = o.township_id OR p.id = o.root_id))
             SELECT c.id, c.kind, COALESCE(c.title, m.title, ''), c.until_on, c.name, c.state FROM (
                 SELECT v.id, 'poll' AS kind, v.title, v.until_on, v.matter_id, p.name, v.state FROM near p CROSS JOIN poll v
                     WHERE v.county_id = $1 AND v.place_id = p.id AND v.id < $3
                 UNION ALL SELECT v.id, 'conversation', v.title, v.until_on, v.matter_id, p.name, v.state FROM near p CROSS JOIN conversation v
                     WHERE v.county_id = $1 AND v.place_id = p.id AND v.id < $3
                 UNION ALL SELECT v.id, 'panel', v.title, v.until_on, v.matter_id, p.name, v.state FROM near p CROSS JOIN panel v
                     WHERE v.county_id = $1 AND v.place_id = p.id AND v.id < $3
                 UNION ALL SELECT v.id, 'survey', v.title, v.until_on, v.matter_id, p.name, v.state FROM near p CROSS JOIN survey v
                     WHERE v.county_id = $1 AND v.place_id = p.id AND v.id < $3 AND v.state <> 'draft'
             ) c LEFT JOIN matter m ON m.county_id = $1 AND m.id = c.matter_id
             ORDER BY c.id DESC LIMIT $4"
        ),
        args![place, before.unwrap_or(Uuid::max()), rows_max],
    )
}
