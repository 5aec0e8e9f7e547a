//! The agenda of a formal meeting. All its matters share one notice, one voter list (roll) and one sign-in sheet
//! (docs/reference/meetings.md).

use super::convocation::{self, MeetingNotice, MeetingNoticeInput, MeetingNoticeRefusal};
use super::meeting::{Meeting, MeetingState};
use crate::id::{ConvocationId, MatterId};
use crate::refusals;
use crate::rules::{RuleRef, RulesInForce};
use crate::time::{Day, Timestamp};

/// Maximum number of matters on one agenda.
pub const AGENDA_MATTERS_MAX: usize = 10;

refusals! {
    pub enum AgendaRefusal {
        Empty => Invalid("refusal-meeting-no-matter").field("matter"),
        /// More than `AGENDA_MATTERS_MAX` matters were chosen.
        TooMany { max: usize } => Invalid("refusal-agenda-too-many").field("matter").values(max),
        /// The meeting's body is not responsible for the place of this matter.
        Elsewhere { title: String } => Invalid("refusal-agenda-elsewhere").field("matter").values(title),
        /// The chosen matters equal the current agenda.
        Same => Invalid("refusal-agenda-same").field("matter"),
        /// The agenda can no longer change: the meeting has begun, has ended, or is dated in the past.
        Fixed => Conflict("refusal-agenda-fixed").field("matter"),
        /// A new notice issued today would miss the required notice period.
        TooLate { days: u16, rule: RuleRef } => Invalid("refusal-agenda-too-late").field("matter").values(days).rule(rule),
    } wraps {
        /// `convocation::convene_meeting` refused the new notice.
        Convocation(MeetingNoticeRefusal),
    }
}

/// Removes duplicates, keeping the order. Refuses an empty or too long agenda.
pub fn validate_agenda_matters(chosen: &[MatterId]) -> Result<Vec<MatterId>, AgendaRefusal> {
    let mut matters = Vec::new();
    for one in chosen {
        if !matters.contains(one) {
            matters.push(*one);
        }
        if matters.len() > AGENDA_MATTERS_MAX {
            return Err(AgendaRefusal::TooMany { max: AGENDA_MATTERS_MAX });
        }
    }
    if matters.is_empty() { Err(AgendaRefusal::Empty) } else { Ok(matters) }
}

/// Checks that the agenda can still be changed under today's `rules`.
///
/// People decide from the notice whether to come, so a change needs the full notice period. The exception for special
/// cases does not shorten it.
pub fn check_agenda_changeable(meeting: &Meeting, rules: &RulesInForce<'_>, today: Day) -> Result<(), AgendaRefusal> {
    let held_on = match (meeting.state, meeting.held_on) {
        (MeetingState::Draft | MeetingState::Postponed, _) => return Ok(()),
        (MeetingState::Convened, Some(day)) if day >= today && !meeting.on_paper => day,
        _ => return Err(AgendaRefusal::Fixed),
    };
    match meeting.sort.deciding_body().and_then(|body| rules.notice_period(body)) {
        Some(notice) if held_on < today.earliest_day_after_notice(notice.value.days) => {
            Err(AgendaRefusal::TooLate { days: notice.value.days, rule: notice.rule })
        }
        _ => Ok(()),
    }
}

/// Returns the meeting with a new agenda. Its date and voter list (roll) are unchanged.
pub fn change_agenda(
    meeting: &Meeting,
    chosen: &[MatterId],
    rules: &RulesInForce<'_>,
    today: Day,
) -> Result<Meeting, AgendaRefusal> {
    check_agenda_changeable(meeting, rules, today)?;
    let matters = validate_agenda_matters(chosen)?;
    if matters.len() == meeting.matters.len() && matters.iter().all(|one| meeting.matters.contains(one)) {
        return Err(AgendaRefusal::Same);
    }
    Ok(Meeting { matters, ..meeting.clone() })
}

/// Builds a notice, dated today, that announces the new agenda. Everything else is copied from the `last` notice.
pub fn reissue_notice(
    changed: &Meeting,
    last: &MeetingNotice,
    agenda: String,
    rules: &RulesInForce<'_>,
    (id, today, now): (ConvocationId, Day, Timestamp),
) -> Result<MeetingNotice, AgendaRefusal> {
    let call = MeetingNoticeInput { notice_on: today, ad_hoc_reason: None, agenda, ..last.call.clone() };
    let uncalled = Meeting { state: MeetingState::Draft, ..changed.clone() };
    let called = convocation::convene_meeting(&uncalled, call, rules, today, id, now);
    called.map(|(_, made)| made).map_err(AgendaRefusal::Convocation)
}
