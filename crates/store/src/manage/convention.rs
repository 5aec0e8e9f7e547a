//! Stores upkeep conventions, the users' agreements on maintaining a facility.

use crate::entity::{Entity, entity_table};
use crate::lifecycle::matter_parts::matter_sql;
use crate::{Result, Tx, args, sql};
use civic::id::{ConventionId, FacilityId, MatterId};
use civic::manage::convention::{UpkeepAgreement, UpkeepAgreementTerms};

entity_table! {
    UpkeepAgreement in "convention", |row, one| {
        id: fixed,
        facility: fixed "facility_id",
        matter: fixed "matter_id",
        place: fixed "place_id",
        terms: {
            parties: mutable = one.terms.parties.as_str(),
            area: mutable = one.terms.area.as_str(),
            what: mutable = one.terms.what.as_str(),
            how_often: mutable = one.terms.how_often.as_str(),
            money: mutable = one.terms.money.as_str(),
            trouble: mutable = one.terms.trouble.as_str(),
            from: mutable "from_on" = one.terms.from,
            until: mutable "until_on" = one.terms.until,
            village_rules: mutable = one.terms.village_rules,
            filing: mutable = one.terms.filing.as_deref(),
            meeting: mutable "meeting_id" = one.terms.meeting,
            agreed_by: mutable = one.terms.agreed_by.as_deref(),
        } => UpkeepAgreementTerms {
            parties, area, what, how_often, money, trouble, from, until, village_rules, filing, meeting, agreed_by,
        },
        replaces: mutable "replaces_id",
        reason: fixed,
        state: mutable as token,
        in_force_on: mutable,
        ended_on: mutable,
        ended_because: mutable,
        created_at: fixed,
        version: fixed,
    }
}

impl Entity for UpkeepAgreement {
    type Id = ConventionId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

/// Lists a facility's conventions, latest first, including drafts.
pub fn list_by_facility(tx: &mut Tx<'_>, facility: FacilityId) -> Result<Vec<UpkeepAgreement>> {
    tx.fetch_all(
        sql!(
            UpkeepAgreement,
            "SELECT {} FROM convention WHERE county_id = $1 AND facility_id = $2 ORDER BY id DESC LIMIT 100"
        ),
        args![facility],
    )
}

/// Lists the conventions for the facilities of a matter and its merged matters, oldest first, including drafts.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<UpkeepAgreement>> {
    tx.fetch_by_matter(
        matter_sql!(
            UpkeepAgreement,
            "SELECT {c} FROM facility f
                 JOIN convention c ON c.county_id = f.county_id AND c.facility_id = f.id
             WHERE f.county_id = $1 AND f.matter_id = $2 ORDER BY c.id LIMIT 100"
        ),
        matter,
        |has| has.facilities,
    )
}
