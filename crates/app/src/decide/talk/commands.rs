//! This module adds discussion points to a meeting and ends a talk (informal meeting). Pages, the kit (offline meeting
//! app) and the minutes of formal meetings share these writes.

use crate::{Error, OrRefuse, Result};
use civic::decide::meeting::Meeting;
use civic::decide::point::{self as law, DiscussionPoint, DiscussionPointRefusal, POINTS_PER_MEETING_MAX};
use civic::decide::talk;
use civic::id::{FileId, MatterId, MeetingId, MotionId};
use civic::record::AuditVerb;
use civic::time::{Day, Timestamp};
use store::UnitOfWork;
use store::decide::point;

/// The input for one discussion point of a meeting. The caller has checked the length of its texts.
#[derive(Clone, Debug, Default)]
pub struct DiscussionPointInput {
    /// The text of the point; may be empty if there is a voice recording.
    pub text: String,
    /// The matter that the point is about. `None` means the motion's matter, or the meeting's only matter.
    pub matter: Option<MatterId>,
    /// Whether the point is about none of the meeting's matters, even if there is only one.
    pub is_aside: bool,
    /// The motion of a formal meeting that the point refers to.
    pub motion: Option<MotionId>,
    pub taken_by: Option<String>,
    /// The due date; ignored without `taken_by`.
    pub due_on: Option<Day>,
    /// The voice recording. Its file row must be used by this point only; see the `media` module.
    pub voice: Option<FileId>,
    /// The photo. Its file row must be used by this point only.
    pub photo: Option<FileId>,
    /// When the point was made; `None` means now.
    pub at: Option<Timestamp>,
    /// Whether `text` waits for an organiser's review instead of becoming public.
    pub withhold_text: bool,
    /// The same for `taken_by`.
    pub withhold_by: bool,
}

/// Adds a discussion point to an informal or formal meeting. An announced informal meeting is opened by the first point
/// made on or after its date. Reloads the meeting, so `meeting` may be stale. May change the meeting's version.
pub fn add_discussion_point(
    uow: &mut UnitOfWork<'_, '_>,
    meeting: &Meeting,
    said: DiscussionPointInput,
) -> Result<DiscussionPoint> {
    let mut meeting = uow.get(meeting.id)?;
    if said.text.is_empty() && said.voice.is_none() {
        return Err(Error::refused(&DiscussionPointRefusal::NothingSaid));
    }
    if point::count_by_meeting(uow.tx, meeting.id)? >= POINTS_PER_MEETING_MAX {
        return Err(Error::refused(&DiscussionPointRefusal::Full { max: POINTS_PER_MEETING_MAX }));
    }
    let motion = said.motion.map(|id| uow.get(id)).transpose()?;
    if motion.as_ref().is_some_and(|motion| motion.meeting != meeting.id) {
        return Err(Error::refused(&DiscussionPointRefusal::Matter));
    }
    if let Some(open) = talk::open_meeting_on_first_point(&meeting, uow.today, uow.now) {
        meeting = uow.update(&open, AuditVerb::Open)?;
    }
    let (matter, at) = (motion.map(|motion| motion.matter).or(said.matter), said.at.unwrap_or(uow.now).min(uow.now));
    let bare = law::create_discussion_point(&meeting, uow.new_id(), matter, said.text, at).refuse()?;
    let matter = bare.matter.filter(|_| !said.is_aside);
    let mut one = DiscussionPoint { matter, motion: said.motion, voice: said.voice, photo: said.photo, ..bare };
    if let Some(by) = said.taken_by {
        if let Some(host) = meeting.organisation
            && !uow.get(host)?.is_called(&by)
        {
            return Err(DiscussionPointRefusal::PromisesForItself).refuse();
        }
        one = law::assign_point_to_owner(&one, &meeting, by, said.due_on).refuse()?;
    }
    if said.withhold_text {
        one.withheld_text = Some(std::mem::take(&mut one.text));
    }
    if said.withhold_by {
        one.withheld_by = one.taken_by.take();
    }
    uow.insert(&one, AuditVerb::Create)?;
    Ok(one)
}

/// Ends an informal meeting (talk) that was held on `day`. Its assigned discussion points become promises, and its
/// matters advance. `agreed` means the attendees approved the points read back to them.
///
/// Fails for a cancelled talk and for one without points. An already closed talk only gains the approval and, if
/// missing, the organiser's name.
pub fn end_informal_meeting(
    uow: &mut UnitOfWork<'_, '_>,
    id: MeetingId,
    day: Day,
    kept_by: impl Into<Option<String>>,
    agreed: bool,
) -> Result<Meeting> {
    let (before, points) = (uow.get(id)?, point::list_by_meeting(uow.tx, id)?.len());
    let ended = talk::close_informal_meeting(&before, day, kept_by.into(), agreed, points, uow.today).refuse()?;
    Ok(uow.update(&ended, AuditVerb::Close)?)
}
