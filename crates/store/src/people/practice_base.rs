//! Practice bases.

use crate::kept::{self, Field, Kept, fixed, open};
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::id::{BaseId, OrganisationId, PlaceId};
use civic::people::practice_base::PracticeBase;
use civic::programme::evidence;
use civic::time::Timestamp;
use civic::token::Token;
use uuid::Uuid;

impl FromRow for PracticeBase {
    const TABLE: &'static str = "practice_base";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let (id, place, name, theme, host) = (row.get()?, row.get()?, row.get()?, row.token()?, row.get()?);
        let partners: String = row.get()?;
        let partners = evidence::split_ids(&partners).ok_or_else(|| row.corrupt())?;
        let (services, results) = (row.get()?, row.get()?);
        let links: String = row.get()?;
        let links = evidence::split(&links).ok_or_else(|| row.corrupt())?;
        Ok(Self {
            id,
            place,
            name,
            theme,
            host,
            partners,
            services,
            results,
            links,
            state: row.token()?,
            since: row.get()?,
            version: row.get()?,
        })
    }
}

impl Kept for PracticeBase {
    type Id = BaseId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("place_id", |one| one.place.into()),
        open("name", |one| one.name.as_str().into()),
        open("theme", |one| one.theme.as_str().into()),
        fixed("host_id", |one| one.host.into()),
        open("partner_ids", |one| evidence::join_ids(&one.partners).into()),
        open("services", |one| one.services.as_str().into()),
        open("results", |one| one.results.as_deref().into()),
        open("links", |one| evidence::join(&one.links).into()),
        open("state", |one| one.state.as_str().into()),
        open("since", |one| one.since.into()),
        fixed("version", |one| one.version.into()),
    ];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        kept::insert(tx, self, &[])?;
        lead_back(tx, self)
    }

    fn change(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        kept::update(tx, self)?;
        tx.run(sql!("DELETE FROM practice_base_organisation WHERE county_id = $1 AND base_id = $2"), args![self.id])?;
        lead_back(tx, self)
    }
}

fn lead_back(tx: &mut Tx<'_>, one: &PracticeBase) -> Result<()> {
    for organisation in std::iter::once(&one.host).chain(&one.partners) {
        tx.run(
            sql!("INSERT INTO practice_base_organisation (county_id, base_id, organisation_id) VALUES ($1, $2, $3)"),
            args![one.id, *organisation],
        )?;
    }
    Ok(())
}

/// A base with the name of its place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedPracticeBase {
    pub base: PracticeBase,
    pub place_name: String,
}

impl FromRow for ListedPracticeBase {
    const TABLE: &'static str = "practice_base";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let base = PracticeBase::from_row(row)?;
        Ok(Self { base, place_name: row.get()? })
    }
}

/// The bases at a place and below, by place and name, after `after` (name and id).
pub fn within(
    tx: &mut Tx<'_>,
    place: PlaceId,
    after: Option<(&str, BaseId)>,
    rows_max: u32,
) -> Result<Vec<ListedPracticeBase>> {
    let (name, id) = after.map_or(("", Uuid::nil()), |(name, id)| (name, id.uuid()));
    tx.all(
        sql!(
            PracticeBase,
            "SELECT {b}, p.name FROM practice_base b JOIN place p ON p.county_id = b.county_id AND p.id = b.place_id
             WHERE b.county_id = $1 AND (p.id = $2 OR p.village_id = $2 OR p.township_id = $2 OR p.root_id = $2)
                 AND (b.name, b.id) > ($3, $4)
             ORDER BY b.name, b.id LIMIT $5"
        ),
        args![place, name, id, rows_max],
    )
}

/// The bases that an organisation keeps or takes part in.
pub fn of_organisation(tx: &mut Tx<'_>, organisation: OrganisationId) -> Result<Vec<ListedPracticeBase>> {
    tx.all(
        sql!(PracticeBase, "SELECT {b}, p.name FROM practice_base_organisation l JOIN practice_base b ON b.county_id = l.county_id AND b.id = l.base_id
                 JOIN place p ON p.county_id = b.county_id AND p.id = b.place_id
             WHERE l.county_id = $1 AND l.organisation_id = $2 ORDER BY b.name, b.id LIMIT 50"
        ),
        args![organisation],
    )
}
