//! Programmes and what places make of them.

use crate::kept::{Field, Kept, fixed, open};
use crate::{FromRow, Reader, Result, Tx, args, sql, wait};
use civic::id::{LocalBrandId, ProgrammeId};
use civic::programme::programme::{LocalBrand, Programme};
use civic::programme::work_plan::Task;
use civic::time::Day;
use civic::token::Token;
use uuid::Uuid;

impl FromRow for Programme {
    const TABLE: &'static str = "programme";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            place: row.get()?,
            name: row.get()?,
            brand: row.get()?,
            goals: row.get()?,
            plan: row.get()?,
            from: row.get()?,
            until: row.get()?,
            state: row.token()?,
            outcome: row.get()?,
            closed: row.get()?,
            version: row.get()?,
        })
    }
}

impl Kept for Programme {
    type Id = ProgrammeId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("place_id", |one| one.place.into()),
        fixed("name", |one| one.name.as_str().into()),
        fixed("brand", |one| one.brand.as_str().into()),
        fixed("goals", |one| one.goals.as_str().into()),
        fixed("work_plan", |one| one.plan.as_str().into()),
        fixed("from_on", |one| one.from.into()),
        fixed("until_on", |one| one.until.into()),
        open("state", |one| one.state.as_str().into()),
        open("outcome", |one| one.outcome.as_deref().into()),
        open("closed_on", |one| one.closed.into()),
        fixed("version", |one| one.version.into()),
    ];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn entail(&self, deed: &mut crate::Deed<'_, '_>, verb: civic::record::Verb) -> Result<()> {
        crate::decide::promise::source::follow_programme(deed, self, verb)
    }

    fn touch(&self, tx: &mut Tx<'_>) -> Result<()> {
        wait::again_all::<Task>(
            tx,
            sql!("SELECT id FROM task WHERE county_id = $1 AND programme_id = $2 LIMIT 10000"),
            self.id,
        )
    }
}

impl FromRow for LocalBrand {
    const TABLE: &'static str = "local_brand";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            programme: row.get()?,
            place: row.get()?,
            text: row.get()?,
            joined: row.get()?,
            version: row.get()?,
        })
    }
}

impl Kept for LocalBrand {
    type Id = LocalBrandId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("programme_id", |one| one.programme.into()),
        fixed("place_id", |one| one.place.into()),
        fixed("text", |one| one.text.as_str().into()),
        fixed("joined_on", |one| one.joined.into()),
        fixed("version", |one| one.version.into()),
    ];
}

/// A programme with the name of the place that invites to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedProgramme {
    pub programme: Programme,
    pub place_name: String,
}

impl FromRow for ListedProgramme {
    const TABLE: &'static str = "programme";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let programme = Programme::from_row(row)?;
        Ok(Self { programme, place_name: row.get()? })
    }
}

/// The programmes of the county in a state, the newest first, after the line `after`.
pub fn list(
    tx: &mut Tx<'_>,
    state: civic::programme::programme::ProgrammeState,
    after: Option<(Day, ProgrammeId)>,
    rows_max: u32,
) -> Result<Vec<ListedProgramme>> {
    let (day, id) = after.map_or(("9999-12-31".to_owned(), Uuid::max()), |(day, id)| (day.to_string(), id.uuid()));
    tx.all(
        sql!(
            Programme,
            "SELECT {g}, p.name FROM programme g JOIN place p ON p.county_id = g.county_id AND p.id = g.place_id
             WHERE g.county_id = $1 AND g.state = $2 AND (g.from_on, g.id) < ($3, $4)
             ORDER BY g.from_on DESC, g.id DESC LIMIT $5"
        ),
        args![state.as_str(), day, id, rows_max],
    )
}

/// What a place makes of a programme, with its name and code.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrandLine {
    /// Its text.
    pub brand: LocalBrand,
    pub place_name: String,
    pub place_code: String,
}

impl FromRow for BrandLine {
    const TABLE: &'static str = "local_brand";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let brand = LocalBrand::from_row(row)?;
        Ok(Self { brand, place_name: row.get()?, place_code: row.get()? })
    }
}

/// The places that take part in a programme, in the order of their codes.
pub fn brands(tx: &mut Tx<'_>, programme: ProgrammeId) -> Result<Vec<BrandLine>> {
    tx.all(
        sql!(LocalBrand, "SELECT {b}, p.name, p.code FROM local_brand b JOIN place p ON p.county_id = b.county_id AND p.id = b.place_id
             WHERE b.county_id = $1 AND b.programme_id = $2 ORDER BY p.code LIMIT 500"
        ),
        args![programme],
    )
}
