//! The days, sums, places and steps that staff can put right, and who must agree.

use super::{RevisablePageKind, Revision, RevisionKind, RevisionRefusal};
use crate::id::AccountId;
use crate::people::second_party::took_part;
use crate::people::standing::StaffRole;
use crate::str_enum;
use crate::token::StrEnum;

str_enum! {
    pub enum Mistake = "mistake" {
        MatterPlace = "matter_place",
        NeedSorting = "need_sorting",
        NeedMerge = "need_merge",
        NeedAnswer = "need_answer",
        PromiseEnd = "promise_end",
        PointOutcome = "point_outcome",
        ResolutionDeadline = "resolution_deadline",
        ResolutionFirstDay = "resolution_first_day",
        PostingDay = "posting_day",
        ObjectionOutcome = "objection_outcome",
        ProjectStop = "project_stop",
        ProjectFinish = "project_finish",
        DiaryDay = "diary_day",
        ContractSum = "contract_sum",
        ContractRetention = "contract_retention",
        GiftConfirmation = "gift_confirmation",
        LevyClose = "levy_close",
        WorkOrderCost = "work_order_cost",
        VoucherNumber = "voucher_number",
        MonthVerdict = "month_verdict",
    }

    /// What rests on a step and closes its way back. Its sentence names the lawful way on.
    pub enum Obstacle = "obstacle" {
        Decided = "decided",
        Answered = "answered",
        Promised = "promised",
        Confirmed = "confirmed",
        Inspected = "inspected",
        Accounted = "accounted",
        Replaced = "replaced",
        Billed = "billed",
        Ended = "ended",
        Begun = "begun",
    }
}

/// What a correction asks for besides its reason. A step is only taken back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MistakeInput {
    Step,
    Day,
    Sum,
    Line,
    Place,
}

impl Mistake {
    pub const fn page(self) -> RevisablePageKind {
        match self {
            Self::MatterPlace => RevisablePageKind::Matter,
            Self::NeedSorting | Self::NeedMerge | Self::NeedAnswer => RevisablePageKind::Need,
            Self::PromiseEnd => RevisablePageKind::Promise,
            Self::PointOutcome => RevisablePageKind::Talk,
            Self::ResolutionDeadline | Self::ResolutionFirstDay | Self::PostingDay | Self::ObjectionOutcome => {
                RevisablePageKind::Resolution
            }
            Self::ProjectStop | Self::ProjectFinish | Self::ContractSum | Self::ContractRetention => {
                RevisablePageKind::Project
            }
            Self::DiaryDay => RevisablePageKind::Works,
            Self::GiftConfirmation => RevisablePageKind::Gift,
            Self::LevyClose => RevisablePageKind::Levy,
            Self::WorkOrderCost => RevisablePageKind::WorkOrder,
            Self::VoucherNumber => RevisablePageKind::Bill,
            Self::MonthVerdict => RevisablePageKind::MonthEnd,
        }
    }

    pub const fn input(self) -> MistakeInput {
        match self {
            Self::MatterPlace => MistakeInput::Place,
            Self::NeedSorting
            | Self::NeedMerge
            | Self::NeedAnswer
            | Self::PromiseEnd
            | Self::PointOutcome
            | Self::ObjectionOutcome
            | Self::ProjectStop
            | Self::ProjectFinish
            | Self::GiftConfirmation
            | Self::LevyClose
            | Self::MonthVerdict => MistakeInput::Step,
            Self::ResolutionDeadline | Self::ResolutionFirstDay | Self::PostingDay | Self::DiaryDay => {
                MistakeInput::Day
            }
            Self::ContractSum | Self::ContractRetention | Self::WorkOrderCost => MistakeInput::Sum,
            Self::VoucherNumber => MistakeInput::Line,
        }
    }

    /// Supervision agrees where money or a vote is touched. The township does where a resident objected or gave.
    pub const fn second_post(self) -> Option<StaffRole> {
        match self {
            Self::MatterPlace
            | Self::NeedSorting
            | Self::NeedMerge
            | Self::NeedAnswer
            | Self::PromiseEnd
            | Self::PointOutcome
            | Self::PostingDay
            | Self::DiaryDay
            | Self::VoucherNumber
            | Self::MonthVerdict => None,
            Self::ResolutionDeadline
            | Self::ResolutionFirstDay
            | Self::ProjectFinish
            | Self::ProjectStop
            | Self::ContractSum
            | Self::ContractRetention
            | Self::LevyClose
            | Self::WorkOrderCost => Some(StaffRole::Supervision),
            Self::ObjectionOutcome | Self::GiftConfirmation => Some(StaffRole::Township),
        }
    }

    /// Whether the matter's history and dossier may show it.
    pub const fn is_public(self) -> bool {
        !matches!(self, Self::NeedSorting | Self::NeedMerge | Self::VoucherNumber)
    }
}

impl Revision {
    pub const fn has_changed_something(&self) -> bool {
        !matches!(self.kind, RevisionKind::Asked | RevisionKind::Declined)
    }

    pub fn mistake(&self) -> Option<Mistake> {
        Mistake::parse(self.field.as_deref()?)
    }

    pub fn awaited_post(&self) -> Option<StaffRole> {
        self.second_post().filter(|_| self.kind == RevisionKind::Asked)
    }

    /// The second post's word. Somebody who holds both posts is still one person.
    pub fn decide(&self, by: AccountId, agrees: bool) -> Result<Self, RevisionRefusal> {
        self.awaited_post().ok_or(RevisionRefusal::Outdated)?;
        if took_part(by, [self.asked_by]) {
            return Err(RevisionRefusal::OwnRequest);
        }

        Ok(Self { kind: if agrees { RevisionKind::Corrected } else { RevisionKind::Declined }, ..self.clone() })
    }
}
