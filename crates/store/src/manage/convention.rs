//! Upkeep conventions.

use crate::kept::{Field, Kept, fixed, open};
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::id::{ConventionId, FacilityId, MatterId};
use civic::manage::convention::{Convention, Terms};
use civic::token::Token;

impl FromRow for Convention {
    const TABLE: &'static str = "convention";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            facility: row.get()?,
            matter: row.get()?,
            place: row.get()?,
            terms: Terms {
                parties: row.get()?,
                area: row.get()?,
                what: row.get()?,
                how_often: row.get()?,
                money: row.get()?,
                trouble: row.get()?,
                from: row.get()?,
                until: row.get()?,
                village_rules: row.get()?,
                filing: row.get()?,
                meeting: row.get()?,
                agreed_by: row.get()?,
            },
            replaces: row.get()?,
            reason: row.get()?,
            state: row.token()?,
            in_force_on: row.get()?,
            ended_on: row.get()?,
            ended_because: row.get()?,
            created_at: row.get()?,
            version: row.get()?,
        })
    }
}

impl Kept for Convention {
    type Id = ConventionId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("facility_id", |one| one.facility.into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("place_id", |one| one.place.into()),
        open("parties", |one| one.terms.parties.as_str().into()),
        open("area", |one| one.terms.area.as_str().into()),
        open("what", |one| one.terms.what.as_str().into()),
        open("how_often", |one| one.terms.how_often.as_str().into()),
        open("money", |one| one.terms.money.as_str().into()),
        open("trouble", |one| one.terms.trouble.as_str().into()),
        open("from_on", |one| one.terms.from.into()),
        open("until_on", |one| one.terms.until.into()),
        open("village_rules", |one| one.terms.village_rules.into()),
        open("filing", |one| one.terms.filing.as_deref().into()),
        open("meeting_id", |one| one.terms.meeting.into()),
        open("agreed_by", |one| one.terms.agreed_by.as_deref().into()),
        fixed("replaces_id", |one| one.replaces.into()),
        fixed("reason", |one| one.reason.as_deref().into()),
        open("state", |one| one.state.as_str().into()),
        open("in_force_on", |one| one.in_force_on.into()),
        open("ended_on", |one| one.ended_on.into()),
        open("ended_because", |one| one.ended_because.as_deref().into()),
        fixed("created_at", |one| one.created_at.into()),
        fixed("version", |one| one.version.into()),
    ];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

/// The conventions of a facility, latest first, drafts too.
pub fn of_facility(tx: &mut Tx<'_>, facility: FacilityId) -> Result<Vec<Convention>> {
    tx.all(
        sql!(
            Convention,
            "SELECT {} FROM convention WHERE county_id = $1 AND facility_id = $2 ORDER BY id DESC LIMIT 100"
        ),
        args![facility],
    )
}

/// The conventions about the facilities of a matter and of those merged into it, oldest first, drafts too.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Convention>> {
    tx.all(
        sql!(
            Convention,
            "SELECT {c} FROM matter m JOIN facility f ON f.county_id = m.county_id AND f.matter_id = m.id
                 JOIN convention c ON c.county_id = f.county_id AND c.facility_id = f.id
             WHERE m.county_id = $1 AND (m.id = $2 OR m.merged_into = $2) ORDER BY c.id LIMIT 100"
        ),
        args![matter],
    )
}
