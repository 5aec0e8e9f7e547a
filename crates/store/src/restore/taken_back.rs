//! The rows of the desks' lists of what a restore took back. They hold nobody's words or name.

use super::read_all_pages;
use crate::{Db, FromRow, Result, RowReader, Tx, args, sql};
use civic::id::{CountyId, EntryId, OrganisationId, PlaceId};
use civic::money::Fen;
use civic::people::standing::{Appointment, StaffRole};
use civic::record::EntityKind;
use civic::record::public_parts::PublicParts;
use civic::record::taken_back::{TAKEN_BACK_RETENTION_DAYS, TakenBackSection};
use civic::time::Day;
use civic::token::StrEnum;
use uuid::Uuid;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TakenBackRow {
    pub post: StaffRole,
    pub section: TakenBackSection,
    pub noun_id: Uuid,
    pub noun: EntityKind,
    pub entry: EntryId,
    pub place: PlaceId,
    /// Otherwise the thing stays, and has lost its later steps.
    pub is_gone: bool,
    pub changed_on: Option<Day>,
    /// The public number of its matter or facility.
    pub number: Option<String>,
    pub amount: Option<Fen>,
    pub listed_on: Day,
    /// The thing whose public page shows it.
    pub page: Option<Uuid>,
    /// Whose desk it is, if the post is an organisation's.
    pub keeper: Option<OrganisationId>,
    /// What the restore has made public again.
    pub public_parts: PublicParts,
}

impl FromRow for TakenBackRow {
    const TABLE: &'static str = "taken_back";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            post: row.get_enum()?,
            section: TakenBackSection::from_rank(row.get()?).ok_or_else(|| row.corrupt_error())?,
            noun_id: row.get()?,
            noun: row.get_enum()?,
            entry: row.get()?,
            place: row.get()?,
            is_gone: row.get()?,
            changed_on: row.get()?,
            number: row.get()?,
            amount: row.get::<Option<i64>>()?.map(Fen::new),
            listed_on: row.get()?,
            page: row.get()?,
            keeper: row.get()?,
            public_parts: PublicParts::parse_column(&row.get::<String>()?).ok_or_else(|| row.corrupt_error())?,
        })
    }
}

/// The position of a row in a desk's list. The default lies before all rows.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct TakenBackCursor {
    pub rank: i64,
    pub noun_id: Uuid,
    pub noun: &'static str,
}

impl Default for TakenBackCursor {
    fn default() -> Self {
        Self { rank: TakenBackSection::PublicAgain.rank(), noun_id: Uuid::nil(), noun: "" }
    }
}

impl TakenBackRow {
    pub fn to_cursor(&self) -> TakenBackCursor {
        TakenBackCursor { rank: self.section.rank(), noun_id: self.noun_id, noun: self.noun.as_str() }
    }
}

/// The first row of a thing stays, so insert the newest first.
pub(super) fn insert(tx: &mut Tx<'_>, row: &TakenBackRow) -> Result<()> {
    tx.execute(
        sql!(
            "INSERT INTO taken_back (county_id, post, section, noun_id, noun, entry_id, place_id, is_gone, changed_on, number,
                 amount_fen, listed_on, page_id, keeper_id, public_parts)
             VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15) ON CONFLICT DO NOTHING"
        ),
        args![
            row.post.as_str(),
            row.section.rank(),
            row.noun_id,
            row.noun.as_str(),
            row.entry,
            row.place,
            row.is_gone,
            row.changed_on,
            row.number.as_deref(),
            row.amount.map(Fen::as_i64),
            row.listed_on,
            row.page,
            row.keeper,
            row.public_parts.to_column()
        ],
    )
    .map(drop)
}

pub(super) fn delete_all(tx: &mut Tx<'_>) -> Result<u64> {
    tx.execute(sql!("DELETE FROM taken_back WHERE county_id = $1"), &[])
}

pub fn list_all(db: &Db, county: CountyId) -> Result<Vec<TakenBackRow>> {
    read_all_pages(db, county, |tx, last: Option<&TakenBackRow>| {
        let post = last.map_or("", |row| row.post.as_str());
        let after = last.map(TakenBackRow::to_cursor).unwrap_or_default();

        tx.fetch_all(
            sql!(
                "SELECT post, section, noun_id, noun, entry_id, place_id, is_gone, changed_on, number, amount_fen, listed_on,
                     page_id, keeper_id, public_parts
                 FROM taken_back WHERE county_id = $1 AND (post, section, noun_id, noun) > ($2, $3, $4, $5)
                 ORDER BY post, section, noun_id, noun LIMIT 5000"
            ),
            args![post, after.rank, after.noun_id, after.noun],
        )
    })
}

/// Lists a desk's rows, without the withheld ones.
pub fn list_shown(
    tx: &mut Tx<'_>,
    desk: &Appointment,
    after: &TakenBackCursor,
    rows_max: u32,
) -> Result<Vec<TakenBackRow>> {
    tx.fetch_all(
        sql!(
            "SELECT t.post, t.section, t.noun_id, t.noun, t.entry_id, t.place_id, t.is_gone, t.changed_on, t.number, t.amount_fen,
                 t.listed_on, t.page_id, t.keeper_id, t.public_parts
             FROM taken_back t JOIN place p ON p.county_id = t.county_id AND p.id = t.place_id
             WHERE t.county_id = $1 AND t.post = $2 AND $3 IN (p.id, p.village_id, p.township_id, p.root_id)
                 AND (t.section, t.noun_id, t.noun) > ($4, $5, $6) AND t.section < $7
             ORDER BY t.section, t.noun_id, t.noun LIMIT $8"
        ),
        args![
            desk.role.as_str(),
            desk.place,
            after.rank,
            after.noun_id,
            after.noun,
            TakenBackSection::Withheld.rank(),
            rows_max
        ],
    )
}

/// An organisation hears only of what is public again.
pub fn list_by_organisation(tx: &mut Tx<'_>, keeper: OrganisationId, rows_max: u32) -> Result<Vec<TakenBackRow>> {
    tx.fetch_all(
        sql!(
            "SELECT post, section, noun_id, noun, entry_id, place_id, is_gone, changed_on, number, amount_fen, listed_on,
                 page_id, keeper_id, public_parts
             FROM taken_back WHERE county_id = $1 AND post = 'organisation' AND keeper_id = $2
             ORDER BY section, noun_id, noun LIMIT $3"
        ),
        args![keeper, rows_max],
    )
}

pub struct WithheldCount {
    pub noun: EntityKind,
    pub is_gone: bool,
    pub count: i64,
}

impl FromRow for WithheldCount {
    const TABLE: &'static str = "taken_back";

    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { noun: row.get_enum()?, is_gone: row.get()?, count: row.get()? })
    }
}

pub fn count_withheld(tx: &mut Tx<'_>, desk: &Appointment) -> Result<Vec<WithheldCount>> {
    tx.fetch_all(
        sql!(
            "SELECT t.noun, t.is_gone, COUNT(*) FROM taken_back t JOIN place p ON p.county_id = t.county_id AND p.id = t.place_id
             WHERE t.county_id = $1 AND t.post = $2 AND t.section = $4 AND $3 IN (p.id, p.village_id, p.township_id, p.root_id)
             GROUP BY t.noun, t.is_gone ORDER BY t.noun, t.is_gone LIMIT 1000"
        ),
        args![desk.role.as_str(), desk.place, TakenBackSection::Withheld.rank()],
    )
}

pub fn delete_expired(tx: &mut Tx<'_>, today: Day) -> Result<u64> {
    tx.execute(
        sql!("DELETE FROM taken_back WHERE county_id = $1 AND listed_on < $2"),
        args![today.plus_days(-TAKEN_BACK_RETENTION_DAYS)],
    )
}
