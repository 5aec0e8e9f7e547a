//! Activities of organisations.

use crate::entity::{Entity, entity_table};
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::id::{ActivityId, OrganisationId};
use civic::lifecycle::code::PublicNumber;
use civic::people::activity::{Activity, ActivityDetails, ActivityState};
use civic::people::place::shorten_place_name;
use civic::programme::evidence::{join_ids_with_commas, parse_comma_separated_ids};
use civic::time::Day;
use uuid::Uuid;

entity_table! {
    Activity in "activity", |row, one| {
        id: fixed,
        organisation: fixed "organisation_id",
        kind: fixed as token,
        held: fixed "held_on",
        place: fixed "place_id",
        purpose: fixed,
        open_to: fixed as token,
        matter: fixed "matter_id",
        organisations: mutable as int_or_none,
        people: mutable as int_or_none,
        state: mutable as token,
        reason: mutable,
        recorded_at: fixed,
        version: fixed,
        details: {
            minute: fixed as int_or_none = one.details.minute,
            venue: fixed = one.details.venue.clone(),
            invited_ids: fixed -> String = join_ids_with_commas(&one.details.invited),
            file_ids: fixed -> String = join_ids_with_commas(&one.details.files),
        } => ActivityDetails {
            minute,
            venue,
            invited: parse_comma_separated_ids(&invited_ids).ok_or_else(|| row.corrupt_error())?,
            files: parse_comma_separated_ids(&file_ids).ok_or_else(|| row.corrupt_error())?,
        },
    }
}

impl Entity for Activity {
    type Id = ActivityId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn cascade(&self, uow: &mut crate::UnitOfWork<'_, '_>, _: civic::record::AuditVerb) -> Result<()> {
        match self.state {
            ActivityState::Struck => crate::programme::involvement::remove_struck_evidence(uow, self),
            ActivityState::Held => super::organisation::mark_active(uow, self.organisation),
            ActivityState::Planned => Ok(()),
        }
    }
}

/// An activity with the names needed for a list row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedActivity {
    pub activity: Activity,
    pub place_name: String,
    /// Title and public number of the matter served, following a merge.
    pub matter: Option<(String, PublicNumber)>,
    pub matter_status: Option<civic::lifecycle::status::MatterStatus>,
    pub official_place_name: String,
}

impl FromRow for ListedActivity {
    const TABLE: &'static str = "activity";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let activity = Activity::from_row(row)?;
        let official_place_name: String = row.get()?;
        let place_name = shorten_place_name(&official_place_name);
        let (title, number): (Option<String>, Option<String>) = (row.get()?, row.get()?);
        let number = number.map(|n| PublicNumber::parse(&n).map_err(|_| row.corrupt_error())).transpose()?;
        let matter_status = crate::lifecycle::status::read_optional_status(row)?;
        Ok(Self { official_place_name, activity, place_name, matter: title.zip(number), matter_status })
    }
}

/// Lists an organisation's activities, newest first, after the cursor `after`.
pub fn list_by_organisation(
    tx: &mut Tx<'_>,
    organisation: OrganisationId,
    after: Option<(Day, ActivityId)>,
    rows_max: u32,
) -> Result<Vec<ListedActivity>> {
    let (day, id) = after.map_or(("9999-12-31".to_owned(), Uuid::max()), |(day, id)| (day.to_string(), id.uuid()));
    tx.fetch_all(
        sql!(
            Activity,
            "SELECT {a}, p.name, v.title, v.number, v.phase, v.caveat, v.open_stage
             FROM activity a JOIN place p ON p.county_id = a.county_id AND p.id = a.place_id
                 LEFT JOIN matter m ON m.county_id = a.county_id AND m.id = a.matter_id
                 LEFT JOIN matter v ON v.county_id = m.county_id AND v.id = COALESCE(m.merged_into, m.id)
             WHERE a.county_id = $1 AND a.organisation_id = $2 AND (a.held_on, a.id) < ($3, $4)
             ORDER BY a.held_on DESC, a.id DESC LIMIT $5"
        ),
        args![organisation, day, id, rows_max],
    )
}
