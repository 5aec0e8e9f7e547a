//! Waivers: the conditions before a stage that somebody let pass.

use crate::kept::{Field, Kept, fixed};
use crate::{Deed, FromRow, Reader, Result, Tx, args, sql};
use civic::id::{MatterId, PlaceId, WaiverId};
use civic::record::{Recorded, Verb};
use civic::stage::{Condition, Waiver};
use civic::time::Day;
use civic::token::Token;
use uuid::Uuid;

impl FromRow for Waiver {
    const TABLE: &'static str = "waiver";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            matter: row.get()?,
            stage: row.token()?,
            condition: row.token()?,
            name: row.get()?,
            post: row.token()?,
            reason: row.get()?,
            waived_on: row.get()?,
            recorded_at: row.get()?,
        })
    }
}

impl Kept for Waiver {
    type Id = WaiverId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.noun_id().into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("stage", |one| one.stage.as_str().into()),
        fixed("condition", |one| one.condition.as_str().into()),
        fixed("name", |one| one.name.as_str().into()),
        fixed("post", |one| one.post.as_str().into()),
        fixed("reason", |one| one.reason.as_str().into()),
        fixed("waived_on", |one| one.waived_on.into()),
        fixed("recorded_at", |one| one.recorded_at.into()),
    ];

    fn entail(&self, deed: &mut Deed<'_, '_>, verb: Verb) -> Result<()> {
        match (verb, self.condition) {
            (Verb::Waive, Condition::Promises) => deed.progressed(self.matter, self.condition),
            _ => Ok(()),
        }
    }
}

/// The waivers of a matter, in the order in which they were entered.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Waiver>> {
    tx.all(
        sql!(
            Waiver,
            "SELECT {} FROM waiver WHERE county_id = $1 AND matter_id = $2 ORDER BY recorded_at, id LIMIT 100"
        ),
        args![matter],
    )
}

/// One line of the register.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedStage {
    pub waiver: Waiver,
    /// The public number of its matter.
    pub number: String,
    /// The title of its matter.
    pub title: String,
    pub place_name: String,
}

impl FromRow for ListedStage {
    const TABLE: &'static str = "waiver";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self { waiver: Waiver::from_row(row)?, number: row.get()?, title: row.get()?, place_name: row.get()? })
    }
}

/// Which part of the register is asked for.
#[derive(Clone, Copy, Debug)]
pub struct Asked {
    /// Of matters at this place and below.
    pub place: PlaceId,
    /// Only this condition.
    pub condition: Option<Condition>,
    pub from: Option<Day>,
    pub until: Option<Day>,
    /// After this one of the page before.
    pub before: Option<WaiverId>,
}

/// The register, latest first.
pub fn register(tx: &mut Tx<'_>, asked: &Asked, max: u32) -> Result<Vec<ListedStage>> {
    // Ids sort by the time at which they were made, so that one key pages through the register.
    tx.all(
        sql!(
            Waiver,
            "SELECT {w}, m.number, m.title, p.name
             FROM waiver w
             JOIN matter m ON m.county_id = w.county_id AND m.id = w.matter_id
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
            asked.condition.map(Token::as_str),
            asked.from,
            asked.until
        ],
    )
}
