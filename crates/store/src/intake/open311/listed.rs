//! Queries for the Open311 lists: public matters for everybody, and a partner's own tickets.

use crate::lifecycle::matter::read_point;
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::id::{InboundRequestId, MatterId, OrganisationId};
use civic::intake::complaint::GovernmentLevel;
use civic::intake::need::Need;
use civic::lifecycle::matter::Category;
use civic::point::GeoPoint;
use civic::time::{Day, Timestamp};
use civic::token;
use uuid::Uuid;

/// A need as an Open311 service request. The caller decides which fields may be exposed.
#[derive(Clone, Debug)]
pub struct ServiceRequestRow {
    pub need: Need,
    /// The id of the matter or of the ticket.
    pub id: Uuid,
    pub changed: Timestamp,
    /// A ticket's creation time and number of changes; `None` in the public list.
    pub ticket: Option<(Timestamp, i64)>,
    /// The number and title of the need's matter after merges, once it is public.
    pub number: Option<String>,
    pub title: Option<String>,
    pub categories: Vec<Category>,
    /// The matter's public point.
    pub point: Option<GeoPoint>,
    /// Whether the matter has a public "before" picture.
    pub pictured: bool,
    pub place_code: String,
    /// The names of the place, its village and its township.
    pub places: [Option<String>; 3],
    /// The office that is responsible or answered.
    pub office: Option<String>,
    /// The administrative level that answered, if a referral step records it.
    pub desk: Option<GovernmentLevel>,
}

impl FromRow for ServiceRequestRow {
    const TABLE: &'static str = "need";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let (need, id, changed) = (Need::from_row(row)?, row.get()?, row.get()?);
        let (at, changes): (Option<Timestamp>, Option<i64>) = (row.get()?, row.get()?);
        let (number, title) = (row.get()?, row.get()?);
        let categories: String = row.get()?;
        Ok(Self {
            need,
            id,
            changed,
            ticket: at.zip(changes),
            number,
            title,
            categories: token::parse_values(&categories).ok_or_else(|| row.corrupt_error())?,
            point: read_point(row)?,
            pictured: row.get::<Option<Uuid>>()?.is_some(),
            place_code: row.get()?,
            places: [row.get()?, row.get()?, row.get()?],
            office: row.get()?,
            desk: row.get_enum_or_none()?,
        })
    }
}

/// Selects service requests, from the most recently changed backwards. All bounds are inclusive.
#[derive(Clone, Copy, Debug)]
pub struct ServiceRequestRange {
    /// The partner whose tickets are read; `None` reads the public matters.
    pub partner: Option<OrganisationId>,
    pub changed_from: Timestamp,
    /// The change time and id of the first row.
    pub from: (Timestamp, Uuid),
    pub raised: (Day, Day),
    pub rows_max: u32,
}

pub fn list_in_range(tx: &mut Tx<'_>, range: &ServiceRequestRange) -> Result<Vec<ServiceRequestRow>> {
    let ServiceRequestRange { changed_from, from: (changed, id), raised: (first, last), rows_max, .. } = *range;
    let Some(partner) = range.partner else {
        return tx.fetch_all(
            sql!(
                Need,
                "SELECT {n}, m.id, m.moved_at, CAST(NULL AS BIGINT), CAST(NULL AS BIGINT), m.number, m.title, m.categories, m.lon, m.lat,
                     m.before_photo_id, p.code, p.name, v.name, t.name, g.name, CASE WHEN r.step IN ('answered', 'repaired') THEN r.from_desk END
                 FROM matter m CROSS JOIN need n JOIN place p ON p.county_id = $1 AND p.id = m.place_id
                     LEFT JOIN place v ON v.county_id = $1 AND v.id = p.village_id LEFT JOIN place t ON t.county_id = $1 AND t.id = p.township_id
                     LEFT JOIN referral r ON r.county_id = $1 AND r.about_id = m.id
                         AND r.nth = (SELECT MAX(x.nth) FROM referral x WHERE x.county_id = $1 AND x.about_id = m.id)
                     LEFT JOIN organisation g ON g.county_id = $1
                         AND g.id = CASE WHEN r.step IN ('answered', 'repaired') THEN r.from_organisation_id ELSE r.organisation_id END
                 WHERE m.county_id = $1 AND m.number IS NOT NULL AND m.merged_into IS NULL AND m.moved_at >= $2 AND (m.moved_at, m.id) <= ($3, $4)
                     AND n.county_id = $1 AND n.matter_id = m.id AND n.raised_on BETWEEN $5 AND $6
                 ORDER BY m.moved_at DESC, m.id DESC LIMIT $7"
            ),
            args![changed_from, changed, id, first, last, rows_max],
        );
    };
    tx.fetch_all(
        sql!(
            Need,
            "SELECT {n}, i.id, i.changed_at, i.at, i.changes, m.number, m.title, i.category, m.lon, m.lat,
                 m.before_photo_id, p.code, p.name, v.name, t.name, g.name, CASE WHEN r.step IN ('answered', 'repaired') THEN r.from_desk END
             FROM inbound_request i CROSS JOIN need n JOIN matter o ON o.county_id = $1 AND o.id = n.matter_id
                 JOIN matter m ON m.county_id = $1 AND m.id = COALESCE(o.merged_into, o.id) JOIN place p ON p.county_id = $1 AND p.id = n.place_id
                 LEFT JOIN place v ON v.county_id = $1 AND v.id = p.village_id LEFT JOIN place t ON t.county_id = $1 AND t.id = p.township_id
                 LEFT JOIN referral r ON r.county_id = $1 AND r.about_id = m.id
                     AND r.nth = (SELECT MAX(x.nth) FROM referral x WHERE x.county_id = $1 AND x.about_id = m.id)
                 LEFT JOIN organisation g ON g.county_id = $1
                     AND g.id = CASE WHEN r.step IN ('answered', 'repaired') THEN r.from_organisation_id ELSE r.organisation_id END
             WHERE i.county_id = $1 AND i.organisation_id = $8 AND i.changed_at >= $2 AND (i.changed_at, i.id) <= ($3, $4)
                 AND n.county_id = $1 AND n.id = i.need_id AND n.raised_on BETWEEN $5 AND $6
             ORDER BY i.changed_at DESC, i.id DESC LIMIT $7"
        ),
        args![changed_from, changed, id, first, last, rows_max, partner],
    )
}

fn find_by_cursor(
    tx: &mut Tx<'_>,
    partner: Option<OrganisationId>,
    from: (Timestamp, Uuid),
    today: Day,
) -> Result<Option<ServiceRequestRow>> {
    let raised = (today.plus_years(-100), today.plus_years(100));
    let rows = list_in_range(tx, &ServiceRequestRange { partner, changed_from: from.0, from, raised, rows_max: 1 })?;
    Ok(rows.into_iter().find(|one| one.id == from.1))
}

/// Finds the Open311 service request for an unmerged public matter; `None` if the matter did not begin with a need.
pub fn find_by_matter(tx: &mut Tx<'_>, id: MatterId, today: Day) -> Result<Option<ServiceRequestRow>> {
    let (changed,): (Timestamp,) =
        tx.fetch_one(sql!("SELECT moved_at FROM matter WHERE county_id = $1 AND id = $2"), args![id])?;
    find_by_cursor(tx, None, (changed, id.uuid()), today)
}

/// Finds the Open311 service request for a partner's ticket; `None` if the partner has no such ticket.
pub fn find_by_ticket(
    tx: &mut Tx<'_>,
    partner: OrganisationId,
    id: InboundRequestId,
    today: Day,
) -> Result<Option<ServiceRequestRow>> {
    let changed: Option<(Timestamp,)> =
        tx.fetch_optional(sql!("SELECT changed_at FROM inbound_request WHERE county_id = $1 AND id = $2"), args![id])?;
    changed.map_or(Ok(None), |(changed,)| find_by_cursor(tx, Some(partner), (changed, id.uuid()), today))
}
