//! A purse is an earmarked fund in a cash book: it says what the money is for. Each purpose has its own purse.

use super::CashRefusal;
use super::movement::CashCategory;
use crate::id::{CashbookId, FacilityId, MatterId, ProjectId, PurseId};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::str_enum;
use crate::wait::never_waits;
use uuid::Uuid;

str_enum! {
    pub enum FundKind = "purse" {
        /// The organisation's own money.
        Own = "own",
        /// Gifts to a project.
        Gifts = "gifts",
        /// A project's government award, and the organisation's own money advanced until it arrives.
        Award = "award",
        /// The levy of a project.
        Levy = "levy",
        /// Other public money.
        Public = "public",
        /// Money for the upkeep of a facility.
        Upkeep = "upkeep",
        /// Deposits and money held for others.
        Held = "held",
/// The reserve (公积公益金) that distributions set apart.
Reserve = "reserve",
/// Decided for the members, and not paid yet.
Distribution = "distribution",
/// Compensation for land, which is no proceeds.
Land = "land",
    }
}

impl FundKind {
    /// Keeps other people's money and the village's apart.
    pub fn check_takes_category(self, item: CashCategory) -> Result<(), CashRefusal> {
        let is_held = matches!(item, CashCategory::Deposit | CashCategory::HeldForOthers | CashCategory::HeldPaidOut);
        match (self, item) {
            (Self::Distribution, _) | (_, CashCategory::Dividend) => Err(CashRefusal::DividendApart),
            (_, CashCategory::Opening)
            | (Self::Land, CashCategory::LandCompensation)
            | (Self::Reserve, CashCategory::Works | CashCategory::Upkeep | CashCategory::Welfare) => Ok(()),
            (_, CashCategory::LandCompensation) => Err(CashRefusal::LandApart),
            (Self::Reserve, _) => Err(CashRefusal::ReserveApart),
            _ if is_held != (self == Self::Held) => Err(CashRefusal::HeldApart),
            (Self::Own, _) => Ok(()),
            (_, CashCategory::Receptions)
            | (Self::Land, CashCategory::Pay | CashCategory::Office | CashCategory::Meetings) => {
                Err(CashRefusal::NotFromEarmark)
            }
            _ => Ok(()),
        }
    }
}

/// The purpose of a fund (purse). A cash book has at most one fund for each earmark.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum FundPurpose {
    /// The organisation's own money.
    Own,
    /// Gifts to a project.
    Gifts(ProjectId),
    /// The award of a project.
    Award(ProjectId),
    /// The levy of a project.
    Levy(ProjectId),
    /// Other public money, for one project or for none.
    Public(Option<ProjectId>),
    /// The upkeep of a facility.
    Upkeep(FacilityId),
    Held,
    Reserve,
    Distribution,
    Land,
}

impl FundPurpose {
    /// Builds the earmark for a kind of fund; `None` if that kind needs a project or facility and none is given.
    pub fn from_kind(kind: FundKind, project: Option<ProjectId>, facility: Option<FacilityId>) -> Option<Self> {
        match kind {
            FundKind::Own => Some(Self::Own),
            FundKind::Held => Some(Self::Held),
            FundKind::Reserve => Some(Self::Reserve),
            FundKind::Distribution => Some(Self::Distribution),
            FundKind::Land => Some(Self::Land),
            FundKind::Gifts => project.map(Self::Gifts),
            FundKind::Award => project.map(Self::Award),
            FundKind::Levy => project.map(Self::Levy),
            FundKind::Public => Some(Self::Public(project)),
            FundKind::Upkeep => facility.map(Self::Upkeep),
        }
    }
    pub const fn kind(self) -> FundKind {
        match self {
            Self::Own => FundKind::Own,
            Self::Held => FundKind::Held,
            Self::Reserve => FundKind::Reserve,
            Self::Distribution => FundKind::Distribution,
            Self::Land => FundKind::Land,
            Self::Gifts(_) => FundKind::Gifts,
            Self::Award(_) => FundKind::Award,
            Self::Levy(_) => FundKind::Levy,
            Self::Public(_) => FundKind::Public,
            Self::Upkeep(_) => FundKind::Upkeep,
        }
    }
    /// The project that the money is for.
    pub const fn project(self) -> Option<ProjectId> {
        match self {
            Self::Gifts(id) | Self::Award(id) | Self::Levy(id) => Some(id),
            Self::Public(id) => id,
            Self::Own | Self::Upkeep(_) | Self::Held | Self::Reserve | Self::Distribution | Self::Land => None,
        }
    }
    /// The facility that the money is for.
    pub const fn facility(self) -> Option<FacilityId> {
        match self {
            Self::Upkeep(id) => Some(id),
            _ => None,
        }
    }
    /// The id of the project or facility, or the nil UUID.
    pub fn project_or_facility_id(self) -> Uuid {
        self.project().map(ProjectId::uuid).or(self.facility().map(FacilityId::uuid)).unwrap_or_default()
    }
}

/// An earmarked fund of a cash book. Immutable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Purse {
    pub id: PurseId,
    pub cashbook: CashbookId,
    pub earmark: FundPurpose,
}

never_waits!(Purse);

impl Auditable for Purse {
    const NOUN: EntityKind = EntityKind::Purse;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("cashbook", self.cashbook);
        sheet.write_enum("kind", self.earmark.kind());
        sheet.write_optional_id("project", self.earmark.project());
        sheet.write_optional_id("facility", self.earmark.facility());
    }
}
