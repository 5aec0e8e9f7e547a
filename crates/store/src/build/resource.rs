//! Offers and wants.

use crate::UnitOfWork;
use crate::entity::{Entity, entity_table};
use crate::people::place::read_short_name;
use crate::people::place::shorten_names;
use crate::wait::{self, LoadWaitContext};
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::build::contribution::{Contribution, ContributionState};
use civic::build::resource::{
    Introduction, IntroductionState, Resource, ResourceSide, decode_introductions, encode_introductions,
};
use civic::id::{ContributionId, OrganisationId};
use civic::id::{PlaceId, ProjectId, ResidentId, ResourceId};
use civic::lifecycle::matter::Matter;
use civic::programme::evidence::{join_ids_with_commas, parse_comma_separated_ids};
use civic::record::AuditVerb;
use civic::time::Day;
use civic::title::Title;

entity_table! {
    Resource in "resource", |row, one| {
        id: fixed,
        side: fixed as token,
        trade: fixed as token,
        units: fixed,
        description: fixed,
        place: fixed "place_id",
        places: {
            place_ids: mutable -> String = join_ids_with_commas(&one.places),
        } => parse_comma_separated_ids(&place_ids).ok_or_else(|| row.corrupt_error())?,
        organisation: fixed "organisation_id",
        resident: mutable "resident_id",
        helper_digest: mutable,
        matter: fixed "matter_id",
        project: fixed "project_id",
        line: fixed,
        base: fixed "base_id",
        posted: fixed "posted_on",
        until: mutable "until_on",
        agreed: mutable,
        agreed_on: mutable,
        introductions: {
            introductions: mutable -> String = encode_introductions(&one.introductions),
        } => decode_introductions(&introductions).ok_or_else(|| row.corrupt_error())?,
        version: fixed,
    }
}

impl Entity for Resource {
    type Id = ResourceId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, _: AuditVerb) -> Result<()> {
        let mut delivered = self.introductions.iter().filter(|one| one.state == IntroductionState::Delivered);
        delivered.try_for_each(|one| wait::refresh_pending_tasks(uow.tx, one.want))
    }
}

impl LoadWaitContext<Resource> for i64 {
    fn load(tx: &mut Tx<'_>, want: &Resource) -> Result<Self> {
        if want.agreed_on.is_none() || want.side == ResourceSide::Offer {
            return Ok(0);
        }

        if let Some(project) = want.project {
            let confirmed = sql!(
                "SELECT COALESCE(CAST(SUM(p.units) AS BIGINT), 0) FROM contribution c CROSS JOIN resource_pledge p
                 WHERE c.county_id = $1 AND c.project_id = $2 AND c.state IN ('confirmed', 'returned')
                 AND p.county_id = $1 AND p.contribution_id = c.id AND p.want_id = $3"
            );
            return tx.fetch_number(confirmed, args![project, want.id]);
        }

        // A withdrawn offer ends on the day before.
        let offers: Vec<Resource> = tx.fetch_whole(
            sql!(
                Resource,
                "SELECT {} FROM resource WHERE county_id = $1 AND until_on >= $2 AND introductions LIKE $3 LIMIT 10000"
            ),
            args![want.posted.plus_days(-1), format!("%{}%", want.id)],
        )?;
        let introductions = offers.iter().flat_map(|offer| &offer.introductions);
        Ok(introductions
            .filter(|one| one.want == want.id && one.state == IntroductionState::Delivered)
            .map(|one| one.units)
            .sum())
    }
}

#[derive(Clone, Debug)]
pub struct ListedResource {
    pub one: Resource,
    /// The title of what a want is for, or the offering organisation's name.
    pub title: Option<Title>,
    pub place_name: String,
    /// The place and its ancestors.
    pub path: Vec<PlaceId>,
    /// False once its project has ended or its organisation is dissolved.
    pub is_live: bool,
}

impl FromRow for ListedResource {
    const TABLE: &'static str = "resource";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let (one, title, place_name) = (Resource::from_row(row)?, row.get_title_or_none()?, read_short_name(row)?);
        let path = [Some(one.place), row.get()?, row.get()?, row.get()?].into_iter().flatten().collect();
        Ok(Self { one, title, place_name, path, is_live: row.get()? })
    }
}

/// Lists the offers and wants of a township or the county, with the county's own, that were open between `from` and `until`.
pub fn list_in_area(tx: &mut Tx<'_>, area: PlaceId, (from, until): (Day, Day)) -> Result<Vec<ListedResource>> {
    tx.fetch_all(
        sql!(
            Resource,
            "SELECT {r}, COALESCE(j.title, b.name, m.title, o.name), j.ground, p.name, p.village_id, p.township_id, p.root_id,
               COALESCE(j.state, 'planned') IN ('planned', 'building') AND COALESCE(j.ground, 'holds') = 'holds' AND COALESCE(o.state, '') <> 'dissolved'
             FROM resource r JOIN place p ON p.county_id = r.county_id AND p.id = r.place_id
               LEFT JOIN project j ON j.county_id = r.county_id AND j.id = r.project_id
               LEFT JOIN practice_base b ON b.county_id = r.county_id AND b.id = r.base_id
               LEFT JOIN matter m ON m.county_id = r.county_id AND m.id = r.matter_id
               LEFT JOIN organisation o ON o.county_id = r.county_id AND o.id = r.organisation_id
             WHERE r.county_id = $1 AND r.until_on >= $3 AND r.posted_on <= $4 AND ($2 IN (p.id, p.township_id, p.root_id) OR p.parent_id IS NULL)
             ORDER BY r.until_on, r.id LIMIT 3000"
        ),
        args![area, from, until],
    )
}

pub fn list_by_resident(tx: &mut Tx<'_>, who: ResidentId) -> Result<Vec<Resource>> {
    tx.fetch_all(
        sql!(Resource, "SELECT {} FROM resource WHERE county_id = $1 AND resident_id = $2 ORDER BY id LIMIT 200"),
        args![who],
    )
}

pub fn list_by_project(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<Resource>> {
    tx.fetch_all(
        sql!(Resource, "SELECT {} FROM resource WHERE county_id = $1 AND project_id = $2 ORDER BY id DESC LIMIT 50"),
        args![project],
    )
}

/// Lists the planned and running projects within a place, newest first.
pub fn list_running_projects(tx: &mut Tx<'_>, within: PlaceId) -> Result<Vec<(ProjectId, String, String)>> {
    tx.fetch_all(
        sql!(
            "SELECT j.id, j.title, p.name FROM place p CROSS JOIN project j WHERE j.county_id = $1 AND j.place_id = p.id
               AND p.county_id = $1 AND $2 IN (p.id, p.village_id, p.township_id, p.root_id) AND j.state IN ('planned', 'building')
                 AND j.ground = 'holds' ORDER BY j.id DESC LIMIT 3000"
        ),
        args![within],
    ).map(|rows: Vec<(ProjectId, String, String)>| shorten_names(rows, |row| &mut row.2))
}

pub fn link_pledge(
    tx: &mut Tx<'_>,
    pledge: ContributionId,
    (offer, want): (ResourceId, ResourceId),
    units: i64,
) -> Result<()> {
    tx.execute(
        sql!(
            "INSERT INTO resource_pledge (county_id, contribution_id, offer_id, want_id, units)
               VALUES ($1, $2, $3, $4, $5)"
        ),
        args![pledge, offer, want, units],
    )
    .map(drop)
}

pub fn release_units(uow: &mut UnitOfWork<'_, '_>, (offer, want): (ResourceId, ResourceId), units: i64) -> Result<()> {
    for id in [offer, want] {
        let after = uow.get(id)?.release_units(want, units);
        uow.update(&after, AuditVerb::Change)?;
    }
    Ok(())
}

/// Lets a want follow a pledge that an agreement made. The units of a withdrawn one go back on the lists.
pub(super) fn follow_pledge(uow: &mut UnitOfWork<'_, '_>, pledge: &Contribution) -> Result<()> {
    let found: Option<(ResourceId, ResourceId, i64)> = uow.tx.fetch_optional(
        sql!("SELECT offer_id, want_id, units FROM resource_pledge WHERE county_id = $1 AND contribution_id = $2"),
        args![pledge.id],
    )?;
    let Some((offer, want, units)) = found else { return Ok(()) };
    if pledge.state != ContributionState::Withdrawn {
        return wait::refresh_pending_tasks(uow.tx, want);
    }

    uow.tx
        .execute(sql!("DELETE FROM resource_pledge WHERE county_id = $1 AND contribution_id = $2"), args![pledge.id])?;
    release_units(uow, (offer, want), units)
}

/// Lists the organisations that agreed to bring something to a matter.
pub(crate) fn list_giving_organisations(tx: &mut Tx<'_>, about: &Matter) -> Result<Vec<OrganisationId>> {
    let all: Vec<Resource> = tx.fetch_all(
        sql!(
            Resource,
            "SELECT {} FROM resource WHERE county_id = $1 AND until_on >= $3 AND agreed > 0
             AND (matter_id = $2 OR organisation_id IS NOT NULL) LIMIT 5000"
        ),
        args![about.id, about.created],
    )?;
    let wants: Vec<ResourceId> = all.iter().filter(|one| one.matter == Some(about.id)).map(|one| one.id).collect();
    let gives = |one: &Introduction| {
        wants.contains(&one.want) && matches!(one.state, IntroductionState::Agreed | IntroductionState::Delivered)
    };
    Ok(all
        .iter()
        .filter(|offer| offer.introductions.iter().any(gives))
        .filter_map(|offer| offer.organisation)
        .collect())
}
