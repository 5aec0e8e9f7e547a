//! Converts a discussion point into a need, an idea for an option, or a conversation statement.

use crate::{Error, OrRefuse, Result};
use civic::decide::conversation::{Conversation, ConversationStep, STATEMENT_CHARS_MAX};
use civic::decide::point::{DiscussionPoint, DiscussionPointRefusal, PointConvertedInto};
use civic::decide::talk::{InformalMeetingHostKind, POINTS_CONVERTED_PER_MEETING_MAX};
use civic::id::{FileId, MatterId, PointId};
use civic::intake::need::{BACKDATE_DAYS_MAX, Need, NeedEntryPoint, NewNeedInput, ReplyDeadline, SubmissionChannel};
use civic::lifecycle::code::ReceiptCode;
use civic::record::AuditVerb;
use civic::steps::Steps;
use civic::time::Day;
use store::decide::{conversation, point};
use store::files::{self, FileRow};
use store::intake::{idea, need};
use store::lifecycle::matter;
use store::{Tx, UnitOfWork};

/// Finds the matter's conversation that accepts statements today.
pub fn find_open_conversation(tx: &mut Tx<'_>, matter: MatterId, today: Day) -> Result<Option<Conversation>> {
    let living = matter::get_following_merge(tx, matter)?;
    Ok(conversation::list_by_matter(tx, living.id)?
        .into_iter()
        .rfind(|one| one.on(today).allows(ConversationStep::Answer)))
}

/// Converts a discussion point into a need, an idea or a conversation statement. A need or an idea is created
/// anonymously, and its receipt code is returned.
pub fn convert_discussion_point(
    uow: &mut UnitOfWork<'_, '_>,
    id: PointId,
    became: PointConvertedInto,
    due: Option<ReplyDeadline>,
) -> Result<Option<ReceiptCode>> {
    let one = uow.get(id)?;
    if one.became.is_some() {
        return Err(Error::refused(&DiscussionPointRefusal::PassedOn));
    }
    if one.withheld_text.is_some() {
        return Err(Error::refused(&DiscussionPointRefusal::NothingSaid));
    }
    let host = uow.get(one.meeting)?.caller;
    if host == Some(InformalMeetingHostKind::Residents)
        && point::list_by_meeting(uow.tx, one.meeting)?.iter().filter(|other| other.became.is_some()).count()
            >= POINTS_CONVERTED_PER_MEETING_MAX
    {
        return Err(Error::refused(&DiscussionPointRefusal::PassedOnEnough { max: POINTS_CONVERTED_PER_MEETING_MAX }));
    }
    let raised = match became {
        PointConvertedInto::Need => Some(raise_need_from_point(uow, &one, NeedEntryPoint::Need, due)?),
        // The committee's own talk about a matter has delivered the proposal already.
        PointConvertedInto::Option if host.is_none() && one.matter.is_some() && !one.text.is_empty() => None,
        PointConvertedInto::Option => Some(raise_need_from_point(uow, &one, NeedEntryPoint::Idea, due)?),
        PointConvertedInto::Statement => add_point_as_conversation_statement(uow, &one).map(|()| None)?,
    };
    uow.update(
        &DiscussionPoint { became: Some(became), need: raised.as_ref().map(|need| need.id), ..one },
        AuditVerb::Change,
    )?;
    Ok(raised.map(|need| need.code))
}

/// Inserts a second file row for the same stored content, because a need's files and a point's files expire at
/// different times.
fn copy_file_row(uow: &mut UnitOfWork<'_, '_>, file: Option<FileId>) -> Result<Option<FileId>> {
    let Some(file) = file else { return Ok(None) };
    let copy = FileRow { id: uow.new_id(), ..files::get(uow.tx, file)? };
    files::insert(uow.tx, &copy)?;
    Ok(Some(copy.id))
}

fn raise_need_from_point(
    uow: &mut UnitOfWork<'_, '_>,
    one: &DiscussionPoint,
    door: NeedEntryPoint,
    due: Option<ReplyDeadline>,
) -> Result<Need> {
    let (talk, today, id) = (uow.get(one.meeting)?, uow.today, uow.new_id());
    let intake = NewNeedInput {
        // The recording is not needed if the point has text.
        audio: copy_file_row(uow, one.voice.filter(|_| one.text.is_empty()))?,
        photo: copy_file_row(uow, one.photo)?,
        door,
        via: SubmissionChannel::Meeting,
        raised: talk.held_on.filter(|day| (today.plus_days(-BACKDATE_DAYS_MAX)..=today).contains(day)),
        ..NewNeedInput::new(talk.place, &one.text)
    };
    let raised = need::insert_with_matter(uow, id, &intake, due)??;
    if let Some(matter) = one.matter.filter(|_| door == NeedEntryPoint::Idea) {
        let living = matter::get_following_merge(uow.tx, matter)?;
        idea::link_to_matter(uow, raised.id, living.id)?;
    }
    Ok(raised)
}

/// Adds the point as a statement, which awaits the committee's review like any other.
fn add_point_as_conversation_statement(uow: &mut UnitOfWork<'_, '_>, one: &DiscussionPoint) -> Result<()> {
    let found = one.matter.map(|matter| find_open_conversation(uow.tx, matter, uow.today)).transpose()?.flatten();
    let found = found.ok_or(DiscussionPointRefusal::NoConversation).refuse()?;
    let long = DiscussionPointRefusal::NoStatement { max: i64::try_from(STATEMENT_CHARS_MAX).unwrap_or(i64::MAX) };
    let text = civic::text::parse_line(&one.text.replace('\n', " "), STATEMENT_CHARS_MAX).map_err(|_| long).refuse()?;
    let all = i64::try_from(conversation::list_statements(uow.tx, found.id)?.len()).unwrap_or(i64::MAX);
    let statement = found.add_statement(&text, (true, all, 0), uow.today).refuse()?;
    Ok(conversation::insert_statement(uow.tx, found.id, &statement, None)?)
}
