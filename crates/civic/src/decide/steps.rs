//! The steps that meetings, resolutions and postings allow.

use super::meeting::{Meeting, MeetingState};
use super::resolution::{Resolution, ResolutionState};
use crate::decide::posting::PublicNotice;
use crate::people::standing::Action;
use crate::steps::Steps;
use crate::time::Day;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MeetingStep {
    Call,
    Postpone,
    Cancel,
    FailNotice,
    Freeze,
    Open,
    Attend,
    Close,
    RecordTalk,
    Reconvene,
    Resolve,
}

impl Steps for Meeting {
    type Step = MeetingStep;

    const STEPS: &'static [(MeetingStep, Action)] = &[
        (MeetingStep::Call, Action::Convene),
        (MeetingStep::Postpone, Action::Convene),
        (MeetingStep::Cancel, Action::Convene),
        (MeetingStep::FailNotice, Action::Convene),
        (MeetingStep::Freeze, Action::Convene),
        (MeetingStep::Reconvene, Action::Convene),
        (MeetingStep::Open, Action::KeepMeeting),
        (MeetingStep::Attend, Action::KeepMeeting),
        (MeetingStep::Close, Action::KeepMeeting),
        (MeetingStep::RecordTalk, Action::HoldTalk),
        (MeetingStep::Resolve, Action::Post),
    ];

    fn allows(&self, step: MeetingStep) -> bool {
        use MeetingState::{Closed, Convened, Draft, FailedNotice, FailedQuorum, Open, Postponed};

        match step {
            MeetingStep::Call | MeetingStep::Cancel => matches!(self.state, Draft | Convened | Postponed),
            MeetingStep::Postpone | MeetingStep::Freeze | MeetingStep::Open => self.state == Convened,
            MeetingStep::FailNotice => matches!(self.state, Convened | Open),
            MeetingStep::Attend | MeetingStep::Close => self.state == Open,
            MeetingStep::RecordTalk => matches!(self.state, Draft | Convened | Open | Postponed),
            MeetingStep::Reconvene => matches!(self.state, FailedQuorum | FailedNotice),
            MeetingStep::Resolve => matches!(self.state, Open | Closed),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ResolutionStep {
    Certify,
    Post,
    RuleOnPayments,
}

impl Steps for Resolution {
    type Step = ResolutionStep;

    const STEPS: &'static [(ResolutionStep, Action)] = &[
        (ResolutionStep::Certify, Action::KeepMeeting),
        (ResolutionStep::Post, Action::Post),
        (ResolutionStep::RuleOnPayments, Action::ReviewProject),
    ];

    fn allows(&self, step: ResolutionStep) -> bool {
        match step {
            ResolutionStep::Certify | ResolutionStep::Post => {
                self.state != ResolutionState::Void && self.ground.holds()
            }
            ResolutionStep::RuleOnPayments => !self.ground.holds(),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PostingStep {
    Object,
    RecordObjection,
    Correct,
}

/// A posting's steps depend on the day and on its resolution.
#[derive(Clone, Copy, Debug)]
pub struct PostingOnDay<'a> {
    pub posting: &'a PublicNotice,
    pub day: Day,
    /// A recount can still be disputed, but a resolution that goes back to the meeting leaves nothing to dispute.
    pub is_reopened: bool,
}

impl Steps for PostingOnDay<'_> {
    type Step = PostingStep;

    const STEPS: &'static [(PostingStep, Action)] = &[
        (PostingStep::Object, Action::ReadPublic),
        (PostingStep::RecordObjection, Action::RecordObjection),
        (PostingStep::Correct, Action::Post),
    ];

    fn allows(&self, step: PostingStep) -> bool {
        match step {
            PostingStep::Object => !self.is_reopened && self.posting.accepts_objections_on(self.day),
            PostingStep::RecordObjection | PostingStep::Correct => !self.is_reopened,
        }
    }
}
