//! The typed names, days, sums and links that the form 修改 corrects, and who must agree. Each runs its record's own rule.

use super::{RevisablePageKind, RevisionRefusal};
use crate::people::standing::StaffRole;
use crate::str_enum;
use crate::time::Day;

str_enum! {
    /// Stored revisions hold these tokens.
    pub enum TypedValue = "typed-value" {
        MatterPlace = "matter_place",
        NeedRaiser = "need_raiser",
        NeedDay = "need_day",
        NeedChannel = "need_channel",
        PrivateReply = "private_reply",
        MeetingChair = "meeting_chair",
        MeetingRecorder = "meeting_recorder",
        MeetingVenue = "meeting_venue",
        TalkSubject = "talk_subject",
        TalkPlace = "talk_place",
        TalkDay = "talk_day",
        TalkReadOut = "talk_read_out",
        CountTeller = "count_teller",
        CountScrutineer = "count_scrutineer",
        PointOwner = "point_owner",
        PointDue = "point_due",
        PromiseDue = "promise_due",
        JobDue = "job_due",
        ResolutionDeadline = "resolution_deadline",
        ResolutionFirstDay = "resolution_first_day",
        PostingDay = "posting_day",
        DiaryDay = "diary_day",
        ContractSum = "contract_sum",
        ContractRetention = "contract_retention",
        WorkOrderCost = "work_order_cost",
        BillCharge = "bill_charge",
        BillPayee = "bill_payee",
        VoucherNumber = "voucher_number",
        TaskGoal = "task_goal",
        TaskOwner = "task_owner",
        TaskDue = "task_due",
        TaskDocument = "task_document",
        TaskFunding = "task_funding",
        OrganisationName = "organisation_name",
        OrganisationContact = "organisation_contact",
        OrganisationDocument = "organisation_document",
        OrganisationKind = "organisation_kind",
        OrganisationParent = "organisation_parent",
        OrganisationPlace = "organisation_place",
    }
}

/// How a value is typed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValueInput {
    Line,
    Lines,
    Day,
    Sum,
    Choice,
}

/// How far the check of public texts reads a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValueReach {
    Public,
    /// Public, and may name a host or a volunteer who agreed.
    Host,
    /// Public, and there to name a person.
    Signed,
    /// It is no free text, or not public.
    Unchecked,
}

impl TypedValue {
    pub const fn page(self) -> RevisablePageKind {
        use RevisablePageKind as Page;

        match self {
            Self::MatterPlace => Page::Matter,
            Self::NeedRaiser | Self::NeedDay | Self::NeedChannel | Self::PrivateReply => Page::Need,
            Self::MeetingChair
            | Self::MeetingRecorder
            | Self::MeetingVenue
            | Self::TalkSubject
            | Self::TalkPlace
            | Self::TalkDay
            | Self::TalkReadOut
            | Self::CountTeller
            | Self::CountScrutineer
            | Self::PointOwner
            | Self::PointDue => Page::Talk,
            Self::PromiseDue => Page::Promise,
            Self::JobDue => Page::Doorstep,
            Self::ResolutionDeadline | Self::ResolutionFirstDay | Self::PostingDay => Page::Resolution,
            Self::DiaryDay => Page::Works,
            Self::ContractSum | Self::ContractRetention => Page::Project,
            Self::WorkOrderCost => Page::WorkOrder,
            Self::BillCharge | Self::BillPayee | Self::VoucherNumber => Page::Bill,
            Self::TaskGoal | Self::TaskOwner | Self::TaskDue | Self::TaskDocument | Self::TaskFunding => Page::Task,
            Self::OrganisationName
            | Self::OrganisationContact
            | Self::OrganisationDocument
            | Self::OrganisationKind
            | Self::OrganisationParent
            | Self::OrganisationPlace => Page::Organisation,
        }
    }

    pub const fn input(self) -> ValueInput {
        match self {
            Self::NeedDay
            | Self::TalkDay
            | Self::PointDue
            | Self::PromiseDue
            | Self::JobDue
            | Self::ResolutionDeadline
            | Self::ResolutionFirstDay
            | Self::PostingDay
            | Self::DiaryDay
            | Self::TaskDue => ValueInput::Day,
            Self::ContractSum | Self::ContractRetention | Self::WorkOrderCost => ValueInput::Sum,
            Self::MatterPlace
            | Self::TalkPlace
            | Self::NeedChannel
            | Self::TalkReadOut
            | Self::BillCharge
            | Self::TaskOwner
            | Self::OrganisationKind
            | Self::OrganisationParent
            | Self::OrganisationPlace => ValueInput::Choice,
            Self::PrivateReply => ValueInput::Lines,
            _ => ValueInput::Line,
        }
    }

    pub const fn reach(self) -> ValueReach {
        match self {
            Self::MeetingChair | Self::MeetingRecorder | Self::CountTeller | Self::CountScrutineer => {
                ValueReach::Signed
            }
            Self::MeetingVenue | Self::PointOwner => ValueReach::Host,
            _ if self.is_public() && matches!(self.input(), ValueInput::Line) => ValueReach::Public,
            _ => ValueReach::Unchecked,
        }
    }

    /// Supervision agrees where money or a vote is touched, and where a promised day moves later.
    pub const fn second_post(self) -> Option<StaffRole> {
        match self {
            Self::ResolutionDeadline
            | Self::ResolutionFirstDay
            | Self::ContractSum
            | Self::ContractRetention
            | Self::WorkOrderCost
            | Self::BillCharge
            | Self::PointDue
            | Self::PromiseDue
            | Self::JobDue => Some(StaffRole::Supervision),
            _ => None,
        }
    }

    /// `before` and `after` are the values as the history stores them. Days then sort as texts.
    pub fn needs_agreement(self, before: &str, after: &str) -> bool {
        let is_promised_day = matches!(self, Self::PointDue | Self::PromiseDue | Self::JobDue);
        self.second_post().is_some() && !(is_promised_day && (before.is_empty() || after < before))
    }

    /// Whether the matter's history and dossier may show it.
    pub const fn is_public(self) -> bool {
        !matches!(self.page(), RevisablePageKind::Need | RevisablePageKind::Bill)
    }
}

/// A deadline that has passed cannot move later.
pub fn check_keeps_lateness(before: Option<Day>, after: Day, today: Day) -> Result<Day, RevisionRefusal> {
    if before.is_some_and(|due| due < today && after > due) { Err(RevisionRefusal::HidesLateness) } else { Ok(after) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_later_promised_day_needs_supervision() {
        assert!(TypedValue::JobDue.needs_agreement("2026-04-20", "2026-05-01"));
        assert!(!TypedValue::JobDue.needs_agreement("2062-04-20", "2026-04-20"));
        assert!(!TypedValue::PointDue.needs_agreement("", "2026-04-20"));
        assert!(TypedValue::ResolutionDeadline.needs_agreement("2062-04-20", "2026-04-20"));
    }
}
