//! The steps that meetings, resolutions and postings allow.

use super::meeting::MeetingState::{Closed, Convened, Draft, FailedNotice, FailedQuorum, Open, Postponed};
use super::meeting::{Meeting, MeetingRefusal};
use super::resolution::{Resolution, ResolutionRefusal, ResolutionState};
use crate::decide::posting::PublicNotice;
use crate::people::standing::Action;
use crate::steps::Steps;
use crate::time::Day;

crate::steps! {
    MeetingStep for Meeting(meeting) -> MeetingRefusal;
    Call(Convene) | Cancel(Convene): if !matches!(meeting.state, Draft | Convened | Postponed) => State { state: meeting.state };
    Postpone(Convene) | Freeze(Convene) | Open(KeepMeeting): if meeting.state != Convened => State { state: meeting.state };
    FailNotice(Convene): if !matches!(meeting.state, Convened | Open) => State { state: meeting.state };
    Reconvene(Convene): if !matches!(meeting.state, FailedQuorum | FailedNotice) => State { state: meeting.state };
    Attend(KeepMeeting) | Close(KeepMeeting): if meeting.state != Open => State { state: meeting.state };
    RecordTalk(HoldTalk): if !matches!(meeting.state, Draft | Convened | Open | Postponed) => State { state: meeting.state };
    Resolve(Post): if !matches!(meeting.state, Open | Closed) => State { state: meeting.state };
}

crate::steps! {
    ResolutionStep for Resolution(resolution) -> ResolutionRefusal;
    Certify(KeepMeeting) | Post(Post): if resolution.state == ResolutionState::Void || !resolution.ground.holds() => Void;
    RuleOnPayments(ReviewProject): if resolution.ground.holds() => Stands;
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
