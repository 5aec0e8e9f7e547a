//! Storage of purses (earmarked funds). A purse is created when it is first needed.

use crate::entity::{self, Entity, entity_table};
use crate::{FromRow, Result, RowReader, Tx, UnitOfWork, args, sql};
use civic::cash::purse::{FundPurpose, Purse};
use civic::id::{CashbookId, ProjectId, PurseId};
use civic::record::AuditVerb;
use civic::time::Timestamp;
use civic::token::StrEnum;

entity_table! {
    Purse in "purse", |row, one| {
        id: fixed,
        cashbook: fixed "cashbook_id",
        earmark: {
            kind: fixed as token = one.earmark.kind().as_str(),
            project_id: fixed = one.earmark.project(),
            facility_id: fixed = one.earmark.facility(),
        } => FundPurpose::from_kind(kind, project_id, facility_id).ok_or_else(|| row.corrupt_error())?,
    }
}

impl Entity for Purse {
    type Id = PurseId;
    const BESIDE: &[&str] = &["subject"];

    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::insert(tx, self, args![self.earmark.project_or_facility_id()])
    }
}

/// A fund with the title of its project or the name of its facility.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FundWithTitle {
    pub purse: Purse,
    /// The project's title or the facility's name; `None` if the fund has neither, or the project is still a draft.
    pub title: Option<civic::title::Title>,
}

impl FromRow for FundWithTitle {
    const TABLE: &'static str = "purse";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { purse: Purse::from_row(row)?, title: row.get_title_or_none()? })
    }
}

pub fn find_fund_by_earmark(tx: &mut Tx<'_>, book: CashbookId, earmark: FundPurpose) -> Result<Option<Purse>> {
    tx.fetch_optional(
        sql!(Purse, "SELECT {} FROM purse WHERE county_id = $1 AND cashbook_id = $2 AND kind = $3 AND subject = $4"),
        args![book, earmark.kind().as_str(), earmark.project_or_facility_id()],
    )
}

/// Returns the fund with this earmark, creating it if the cash book has none.
pub fn get_or_create_fund(uow: &mut UnitOfWork<'_, '_>, book: CashbookId, earmark: FundPurpose) -> Result<Purse> {
    if let Some(purse) = find_fund_by_earmark(uow.tx, book, earmark)? {
        return Ok(purse);
    }
    let purse = Purse { id: uow.new_id(), cashbook: book, earmark };
    uow.insert(&purse, AuditVerb::Create)?;
    Ok(purse)
}

/// Lists the funds of a cash book, oldest first.
pub fn list_by_book(tx: &mut Tx<'_>, book: CashbookId) -> Result<Vec<FundWithTitle>> {
    tx.fetch_whole(
        sql!(
            Purse,
            "SELECT {u}, COALESCE(p.title, f.name), p.ground FROM purse u
             LEFT JOIN project p ON p.county_id = u.county_id AND p.id = u.project_id AND p.published_on IS NOT NULL
             LEFT JOIN facility f ON f.county_id = u.county_id AND f.id = u.facility_id
             WHERE u.county_id = $1 AND u.cashbook_id = $2 ORDER BY u.id LIMIT 5000"
        ),
        args![book],
    )
}

/// Lists the funds of a project, oldest first.
pub fn list_by_project(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<Purse>> {
    tx.fetch_all(
        sql!(Purse, "SELECT {} FROM purse WHERE county_id = $1 AND subject = $2 ORDER BY id LIMIT 8"),
        args![project],
    )
}

/// The funds of the published projects and the facilities at one place.
pub fn list_by_place(tx: &mut Tx<'_>, book: CashbookId, place: civic::id::PlaceId) -> Result<Vec<FundWithTitle>> {
    tx.fetch_all(
        sql!(
            Purse,
            "SELECT {u}, COALESCE(p.title, f.name), p.ground FROM purse u
             LEFT JOIN project p ON p.county_id = u.county_id AND p.id = u.project_id AND p.published_on IS NOT NULL
             LEFT JOIN facility f ON f.county_id = u.county_id AND f.id = u.facility_id
             WHERE u.county_id = $1 AND u.cashbook_id = $2 AND COALESCE(p.place_id, f.place_id) = $3 ORDER BY u.id LIMIT 5000"
        ),
        args![book, place],
    )
}
