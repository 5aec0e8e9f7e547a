//! The database writes that correct, assign and delete the discussion points of a meeting.

use app::{Error, OrRefuse, Result};
use civic::decide::meeting::Meeting;
use civic::decide::point::{self as law, DiscussionPoint, DiscussionPointRefusal};
use civic::decide::promise::source::PromiseSource;
use civic::decide::talk;
use civic::id::PointId;
use civic::record::AuditVerb;
use civic::time::Day;
use store::decide::{point, promise};
use store::{UnitOfWork, files};

/// Returns the discussion point's meeting. Fails if the point can no longer be edited directly, only through a public
/// revision.
fn load_meeting_if_point_editable(uow: &mut UnitOfWork<'_, '_>, one: &DiscussionPoint) -> Result<Meeting> {
    let meeting = uow.get(one.meeting)?;
    let promised = promise::find_by_source(uow.tx, PromiseSource::Point(one.id))?.is_some();
    if promised || !law::is_editable_without_revision(one, &meeting) {
        return Err(Error::refused(&DiscussionPointRefusal::Fixed));
    }
    Ok(meeting)
}

/// Corrects a point before its meeting ends, or adds the transcript of a recording at any time. The point keeps its
/// files.
pub fn correct_point(
    uow: &mut UnitOfWork<'_, '_>,
    id: PointId,
    text: String,
    taken_by: Option<String>,
    due_on: Option<Day>,
) -> Result<DiscussionPoint> {
    let before = uow.get(id)?;
    let meeting = load_meeting_if_point_editable(uow, &before)?;
    if text.is_empty() && before.voice.is_none() {
        return Err(Error::refused(&DiscussionPointRefusal::NothingSaid));
    }
    let mut after =
        DiscussionPoint { text, withheld_text: None, withheld_by: None, taken_by: None, due_on: None, ..before };
    if let Some(by) = taken_by {
        after = law::assign_point_to_owner(&after, &meeting, by, due_on).refuse()?;
    }
    Ok(uow.update(&after, AuditVerb::Correct)?)
}

/// Assigns a discussion point to a responsible body, if it has none yet. If the meeting has ended, the point becomes a
/// promise at once.
pub fn assign_discussion_point(
    uow: &mut UnitOfWork<'_, '_>,
    id: PointId,
    taken_by: String,
    due_on: Option<Day>,
) -> Result<DiscussionPoint> {
    let before = uow.get(id)?;
    if before.taken_by.is_some() {
        return Err(Error::refused(&DiscussionPointRefusal::Taken));
    }
    let after = law::assign_point_to_owner(&before, &uow.get(before.meeting)?, taken_by, due_on).refuse()?;
    Ok(uow.update(&after, AuditVerb::Change)?)
}

/// Deletes a point before its meeting ends, erasing its text and files.
pub fn delete_discussion_point(uow: &mut UnitOfWork<'_, '_>, id: PointId) -> Result<()> {
    let one = uow.get(id)?;
    let meeting = load_meeting_if_point_editable(uow, &one)?;
    uow.save_erased_entity(&one.clear_content())?;
    for file in one.voice.into_iter().chain(one.photo) {
        files::delete(uow.tx, file)?;
    }
    if let Some(announced) = talk::revert_to_convened(&meeting)
        && point::list_by_meeting(uow.tx, meeting.id)?.is_empty()
    {
        uow.update(&announced, AuditVerb::Change)?;
    }
    Ok(())
}
