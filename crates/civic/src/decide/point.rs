//! Discussion points raised at a meeting: the text, the responsible body, the due date and the outcome. The speaker is
//! never stored.

use super::meeting::{Meeting, MeetingState};
use crate::decide::conversation::FINDING_ANSWER_DAYS;
use crate::id::{FileId, MatterId, MeetingId, MotionId, NeedId, PointId};
use crate::public::{Public, SearchListing};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusals;
use crate::str_enum;
use crate::time::{Day, Timestamp};
use crate::wait::{PendingTask, PendingTaskKind, PendingTaskParent, PendingTaskVisibility, Waits};
use uuid::Uuid;

str_enum! {
    pub enum PanelAdvice = "panel-advice" {
        CommonGround = "common",
        /// At least one member objects.
        OpenDifference = "difference",
    }
    pub enum DiscussionPointOutcome = "point-outcome" {
        Adopted = "adopted",
        /// Not adopted, with a reason.
        NotAdopted = "not_adopted",
    }
    /// The kind of item that a discussion point was converted into. There is no variant for a promise, because the
    /// point's `taken_by` field records that.
    pub enum PointConvertedInto = "point-became" {
        /// Converted into a need (a request) for the committee.
        Need = "need",
        /// Converted into an idea for the point's matter. The idea becomes an option once the committee adds cost and
        /// upkeep.
        Option = "option",
        /// Converted into a statement in a conversation.
        Statement = "statement",
    }
}

/// Maximum length of a point, in characters.
pub const POINT_TEXT_CHARS_MAX: usize = 500;
/// Maximum number of points of one meeting, including struck-out ones.
pub const POINTS_PER_MEETING_MAX: i64 = 3_000;
pub const MEDIA_RETENTION_DAYS: i64 = 90;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DiscussionPoint {
    pub id: PointId,
    pub meeting: MeetingId,
    /// The matter that the point is about, if any.
    pub matter: Option<MatterId>,
    /// The point's text, at most `POINT_TEXT_CHARS_MAX` characters. Empty until an organiser transcribes the recording.
    pub text: String,
    /// The motion that the point is about, if any.
    pub motion: Option<MotionId>,
    /// The recording, visible only to organisers.
    pub voice: Option<FileId>,
    /// The photo, visible only to organisers.
    pub photo: Option<FileId>,
    pub became: Option<PointConvertedInto>,
    /// The anonymous need or idea created from the point.
    pub need: Option<NeedId>,
    /// The body or role that has accepted responsibility for the point, if any.
    pub taken_by: Option<String>,
    pub due_on: Option<Day>,
    pub outcome: Option<DiscussionPointOutcome>,
    /// Explains why the point was not adopted, or how it was adopted.
    pub reason: Option<String>,
    /// Words from a phone that the moderation check flagged. Only organisers read them, and `text` is empty meanwhile.
    pub withheld_text: Option<String>,
    /// The same for `taken_by`.
    pub withheld_by: Option<String>,
    pub raised_at: Timestamp,
    /// Set for a point of a panel, which the committee must answer.
    pub advice: Option<PanelAdvice>,
    pub version: i64,
}

refusals! {
    #[derive(Copy)]
    pub enum DiscussionPointRefusal {
        /// A panel's advice or an open difference has its answer already.
        Answered => Conflict("finding-answered"),
        /// An organisation's own talk promises for nobody else.
        PromisesForItself => Invalid("talk-promises-for-itself").field("taken_by"),
        /// The meeting was cancelled.
        Meeting { state: MeetingState } => Conflict("refusal-point-meeting").values(state),
        /// The matter is not on the meeting's agenda.
        Matter => Invalid("refusal-point-matter").field("matter"),
        /// The due date is before the meeting.
        Due { held_on: Day } => Invalid("refusal-point-due").field("due_on").values(day = held_on),
        /// Declining a point requires a reason.
        NoReason => Invalid("refusal-point-no-reason").field("reason"),
        /// The point already has an outcome.
        Settled => Conflict("refusal-point-settled"),
        /// The point has neither text nor a recording.
        NothingSaid => Invalid("refusal-point-nothing-said").field("point"),
        /// The meeting already has `POINTS_PER_MEETING_MAX` points.
        Full { max: i64 } => Conflict("refusal-point-full").values(max),
        /// The point can no longer be edited: the meeting is over, or the point has become a promise.
        Fixed => Conflict("refusal-point-fixed"),
        /// The point was already converted into a need, option or statement.
        PassedOn => Conflict("refusal-point-passed-on"),
        /// An informal meeting called by residents has reached its limit of points converted into needs or statements.
        PassedOnEnough { max: usize } => Conflict("refusal-point-passed-on-enough").values(max),
        /// The point's matter has no conversation that accepts statements.
        NoConversation => Conflict("refusal-point-no-conversation"),
        /// The text is empty or too long for a statement.
        NoStatement { max: i64 } => Invalid("refusal-point-no-statement").field("point").values(max),
        /// Somebody is already responsible for the point.
        Taken => Conflict("refusal-point-taken").field("taken_by"),
        SettledAsNeed => Invalid("point-settled-as-need").field("outcome"),
    }
}

/// Creates a point. Also allowed after the meeting, to add what the minutes missed.
pub fn create_discussion_point(
    meeting: &Meeting,
    id: PointId,
    matter: Option<MatterId>,
    text: String,
    now: Timestamp,
) -> Result<DiscussionPoint, DiscussionPointRefusal> {
    if meeting.state == MeetingState::Cancelled {
        return Err(DiscussionPointRefusal::Meeting { state: meeting.state });
    }
    // If the meeting has only one matter, the point belongs to that matter by default.
    let matter = matter.or(match meeting.matters.as_slice() {
        [only] => Some(*only),
        _ => None,
    });
    if matter.is_some_and(|m| !meeting.matters.contains(&m)) {
        return Err(DiscussionPointRefusal::Matter);
    }
    Ok(DiscussionPoint {
        id,
        meeting: meeting.id,
        matter,
        text,
        motion: None,
        voice: None,
        photo: None,
        became: None,
        need: None,
        taken_by: None,
        due_on: None,
        outcome: None,
        reason: None,
        withheld_text: None,
        withheld_by: None,
        raised_at: now,
        version: 1,
        advice: None,
    })
}

/// Assigns a point to `taken_by`, with an optional due date.
pub fn assign_point_to_owner(
    point: &DiscussionPoint,
    meeting: &Meeting,
    taken_by: String,
    due_on: Option<Day>,
) -> Result<DiscussionPoint, DiscussionPointRefusal> {
    if point.outcome.is_some() {
        return Err(DiscussionPointRefusal::Settled);
    }
    if let (Some(due), Some(held_on)) = (due_on, meeting.held_on)
        && due < held_on
    {
        return Err(DiscussionPointRefusal::Due { held_on });
    }
    Ok(DiscussionPoint { taken_by: Some(taken_by), withheld_by: None, due_on, ..point.clone() })
}

/// Records a point's outcome.
pub fn record_point_outcome(
    point: &DiscussionPoint,
    outcome: DiscussionPointOutcome,
    reason: Option<String>,
) -> Result<DiscussionPoint, DiscussionPointRefusal> {
    if point.outcome.is_some() {
        return Err(DiscussionPointRefusal::Settled);
    }
    if outcome == DiscussionPointOutcome::NotAdopted && reason.as_deref().is_none_or(|r| r.trim().is_empty()) {
        return Err(DiscussionPointRefusal::NoReason);
    }
    Ok(DiscussionPoint { outcome: Some(outcome), reason, ..point.clone() })
}

/// Whether a discussion point may be edited without publishing the change: before its meeting is over, or while it
/// has no public text.
pub fn is_editable_without_revision(point: &DiscussionPoint, meeting: &Meeting) -> bool {
    let running = matches!(
        meeting.state,
        MeetingState::Draft | MeetingState::Convened | MeetingState::Open | MeetingState::Postponed
    );
    point.outcome.is_none()
        && if point.text.is_empty() { point.voice.is_some() || point.withheld_text.is_some() } else { running }
}

impl DiscussionPoint {
    /// Whether the point's only result is the answer to the need that it became.
    pub const fn is_settled_as_need(&self) -> bool {
        self.need.is_some() && self.taken_by.is_none()
    }

    pub fn is_unanswered_advice(&self) -> bool {
        self.advice.is_some() && self.taken_by.is_none() && self.outcome.is_none()
    }

    /// Clears the point's content. Lists omit points without text and recording.
    pub fn clear_content(&self) -> Self {
        // List every field instead of using `..`, so that a new field does not compile until it is explicitly erased
        // or kept.
        let kept = self.clone();
        Self {
            text: String::new(),
            voice: None,
            photo: None,
            taken_by: None,
            due_on: None,
            withheld_text: None,
            withheld_by: None,
            id: kept.id,
            meeting: kept.meeting,
            matter: kept.matter,
            motion: kept.motion,
            became: kept.became,
            need: kept.need,
            outcome: kept.outcome,
            reason: kept.reason,
            raised_at: kept.raised_at,
            version: kept.version,
            advice: None,
        }
    }

    /// Whether a part of the point waits for an organiser's review.
    pub fn awaits_review(&self) -> bool {
        self.outcome.is_none() && (self.withheld_text.is_some() || self.withheld_by.is_some())
    }

    /// Whether the point is past its due date without an outcome.
    pub fn is_overdue(&self, today: Day) -> bool {
        self.outcome.is_none() && self.due_on.is_some_and(|due| due < today)
    }

    pub fn check_has_own_outcome(&self) -> Result<(), DiscussionPointRefusal> {
        if self.is_settled_as_need() { Err(DiscussionPointRefusal::SettledAsNeed) } else { Ok(()) }
    }
}

impl Waits for DiscussionPoint {
    type Known = PendingTaskParent;
    fn waits(&self, meeting: &PendingTaskParent) -> Vec<PendingTask> {
        if self.awaits_review() {
            let task = PendingTask::new_staff_task(PendingTaskKind::KitEnter, meeting.place).with_page(self.meeting);
            return task
                .with_visibility(PendingTaskVisibility::Staff)
                .with_pending_since_day(meeting.day)
                .into_vec_if(meeting.open);
        }
        if self.is_unanswered_advice() {
            return vec![
                PendingTask::new_staff_task(PendingTaskKind::FindingAnswer, meeting.place)
                    .with_matter(self.matter)
                    .with_detail(&self.text)
                    .with_due_day(meeting.day.map(|day| day.plus_days(FINDING_ANSWER_DAYS))),
            ];
        }
        PendingTask::new_staff_task(PendingTaskKind::PointSettle, meeting.place)
            .with_matter(self.matter)
            .with_page(self.meeting)
            .with_title(&meeting.title)
            .with_detail(&self.text)
            .with_due_day(self.due_on)
            .with_pending_since_day(meeting.day)
            .into_vec_if(self.outcome.is_none() && self.due_on.is_some() && !self.text.is_empty() && meeting.open)
    }
}

impl Auditable for DiscussionPoint {
    const NOUN: EntityKind = EntityKind::Point;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.matter.into_iter().collect()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("meeting", self.meeting);
        sheet.write_optional_id("matter", self.matter);
        sheet.write_text_digest("text", &self.text);
        sheet.write_optional_text_digest("taken_by", self.taken_by.as_deref());
        sheet.write_optional_day("due_on", self.due_on);
        sheet.write_optional_enum("outcome", self.outcome);
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
        sheet.write_timestamp("raised_at", self.raised_at);
        if let Some(motion) = self.motion {
            sheet.write_id("motion", motion);
        }
        if let Some(became) = self.became {
            sheet.write_enum("became", became);
        }
        for (field, text) in [("withheld_text", &self.withheld_text), ("withheld_by", &self.withheld_by)] {
            if let Some(text) = text {
                sheet.write_text_digest(field, text);
            }
        }
        // Log these private ids only as salted hashes, because exports include this whole audit log entry.
        let private = [("voice", self.voice.map(|id| id.uuid())), ("photo", self.photo.map(|id| id.uuid()))];
        for (field, id) in private.into_iter().chain([("need", self.need.map(|id| id.uuid()))]) {
            if let Some(id) = id {
                sheet.write_text_digest(field, &id.to_string());
            }
        }
        if let Some(advice) = self.advice {
            sheet.write_enum("advice", advice);
        }
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["text", "taken_by", "reason"])
    }
}

impl Public for DiscussionPoint {
    fn public(&self) -> Option<SearchListing> {
        Some(
            SearchListing::new_part_of_parent(self.meeting)
                .with_searchable_texts([&self.text])
                .with_searchable_texts(&self.reason),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::super::trial::{draft_informal_yard_meeting, fixed_now, parse_day, test_id};
    use super::*;

    fn point() -> DiscussionPoint {
        create_discussion_point(&draft_informal_yard_meeting(), test_id(1), None, "水往哪里排".into(), fixed_now())
            .unwrap()
    }

    #[test]
    fn a_point_at_a_talk_about_one_matter_belongs_to_that_matter() {
        assert_eq!(point().matter, Some(test_id(20)));
        let other = create_discussion_point(
            &draft_informal_yard_meeting(),
            test_id(1),
            Some(test_id(21)),
            "水往哪里排".into(),
            fixed_now(),
        );
        assert_eq!(other, Err(DiscussionPointRefusal::Matter));
    }

    #[test]
    fn somebody_takes_a_point_by_a_day_and_it_is_overdue_the_day_after() {
        let held = Meeting { held_on: Some(parse_day("2026-03-20")), ..draft_informal_yard_meeting() };
        let early = assign_point_to_owner(&point(), &held, "水利站".into(), Some(parse_day("2026-03-19")));
        assert_eq!(early, Err(DiscussionPointRefusal::Due { held_on: parse_day("2026-03-20") }));
        let taken = assign_point_to_owner(&point(), &held, "水利站".into(), Some(parse_day("2026-03-27"))).unwrap();
        assert!(!taken.is_overdue(parse_day("2026-03-27")));
        assert!(taken.is_overdue(parse_day("2026-03-28")));
        assert!(
            !record_point_outcome(&taken, DiscussionPointOutcome::Adopted, None)
                .unwrap()
                .is_overdue(parse_day("2026-03-28"))
        );
    }

    #[test]
    fn a_point_is_not_turned_down_without_a_reason_nor_settled_twice() {
        let blank = record_point_outcome(&point(), DiscussionPointOutcome::NotAdopted, Some("  ".into()));
        assert_eq!(blank, Err(DiscussionPointRefusal::NoReason));
        let settled = record_point_outcome(&point(), DiscussionPointOutcome::NotAdopted, Some("巷窄".into())).unwrap();
        assert_eq!(
            record_point_outcome(&settled, DiscussionPointOutcome::Adopted, None),
            Err(DiscussionPointRefusal::Settled)
        );
        assert_eq!(
            assign_point_to_owner(&settled, &draft_informal_yard_meeting(), "理事会".into(), None),
            Err(DiscussionPointRefusal::Settled)
        );
    }
}
