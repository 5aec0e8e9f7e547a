//! The older steps that staff can still take back, and who must agree.

use super::value::TypedValue;
use super::{RevisablePageKind, Revision, RevisionKind, RevisionRefusal};
use crate::id::AccountId;
use crate::people::second_party::took_part;
use crate::people::standing::StaffRole;
use crate::str_enum;
use crate::token::StrEnum;

str_enum! {
    pub enum Mistake = "mistake" {
        NeedSorting = "need_sorting",
        NeedMerge = "need_merge",
        NeedAnswer = "need_answer",
        PromiseEnd = "promise_end",
        PointOutcome = "point_outcome",
        ObjectionOutcome = "objection_outcome",
        ProjectStop = "project_stop",
        ProjectFinish = "project_finish",
        JobFinish = "job_finish",
        GiftConfirmation = "gift_confirmation",
        LevyClose = "levy_close",
        MonthVerdict = "month_verdict",
    }

    /// What rests on a step or a value, and locks it. Its sentence names the lawful way on.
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
        Voted = "voted",
        Settled = "settled",
        Signed = "signed",
        Earmarked = "earmarked",
        Refunded = "refunded",
        ResidentsOwn = "residents_own",
        Contested = "contested",
        Merged = "merged",
        InUse = "in_use",
        BuiltOn = "built_on",
    }
}

impl Mistake {
    pub const fn page(self) -> RevisablePageKind {
        match self {
            Self::NeedSorting | Self::NeedMerge | Self::NeedAnswer => RevisablePageKind::Need,
            Self::PromiseEnd => RevisablePageKind::Promise,
            Self::PointOutcome => RevisablePageKind::Talk,
            Self::ObjectionOutcome => RevisablePageKind::Resolution,
            Self::ProjectStop | Self::ProjectFinish => RevisablePageKind::Project,
            Self::JobFinish => RevisablePageKind::Doorstep,
            Self::GiftConfirmation => RevisablePageKind::Gift,
            Self::LevyClose => RevisablePageKind::Levy,
            Self::MonthVerdict => RevisablePageKind::MonthEnd,
        }
    }

    /// Supervision agrees where money or a vote is touched. The township does where a resident objected or gave.
    pub const fn second_post(self) -> Option<StaffRole> {
        match self {
            Self::NeedSorting
            | Self::NeedMerge
            | Self::NeedAnswer
            | Self::PromiseEnd
            | Self::PointOutcome
            | Self::JobFinish
            | Self::MonthVerdict => None,
            Self::ProjectFinish | Self::ProjectStop | Self::LevyClose => Some(StaffRole::Supervision),
            Self::ObjectionOutcome | Self::GiftConfirmation => Some(StaffRole::Township),
        }
    }

    /// Whether the matter's history and dossier may show it.
    pub const fn is_public(self) -> bool {
        !matches!(self, Self::NeedSorting | Self::NeedMerge)
    }
}

impl Revision {
    pub const fn has_changed_something(&self) -> bool {
        !matches!(self.kind, RevisionKind::Asked | RevisionKind::Declined)
    }

    pub fn mistake(&self) -> Option<Mistake> {
        Mistake::parse(self.field.as_deref()?)
    }

    pub fn typed_value(&self) -> Option<TypedValue> {
        TypedValue::parse(self.field.as_deref()?)
    }

    /// The kind of page on which a value or an older step was corrected.
    pub fn find_page_kind(&self) -> Option<RevisablePageKind> {
        self.mistake().map(Mistake::page).or(self.typed_value().map(TypedValue::page))
    }

    pub fn is_public(&self) -> bool {
        self.mistake().is_none_or(Mistake::is_public) && self.typed_value().is_none_or(TypedValue::is_public)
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
