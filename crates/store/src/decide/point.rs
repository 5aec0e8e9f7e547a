//! Queries for the discussion points raised at meetings.

use crate::entity::{Entity, entity_table};
use crate::lifecycle::matter_parts::matter_sql;
use crate::{Result, Tx, args, sql};
use civic::decide::point::DiscussionPoint;
use civic::id::{AccountId, MatterId, MeetingId, PointId};
use civic::intake::need::Need;
use civic::time::Timestamp;

entity_table! {
    DiscussionPoint in "point", |row, one| {
        id: fixed,
        meeting: fixed "meeting_id",
        matter: fixed "matter_id",
        text: mutable,
        motion: mutable "motion_id",
        voice: mutable "audio_id",
        photo: mutable "photo_id",
        became: mutable as token_or_none,
        need: mutable "need_id",
        taken_by: mutable,
        due_on: mutable,
        outcome: mutable as token_or_none,
        reason: mutable,
        withheld_text: mutable,
        withheld_by: mutable,
        raised_at: fixed,
        version: fixed,
        advice: mutable as token_or_none,
    }
}

impl Entity for DiscussionPoint {
    type Id = PointId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn cascade(&self, uow: &mut crate::UnitOfWork<'_, '_>, verb: civic::record::AuditVerb) -> Result<()> {
        crate::decide::promise::source::sync_promise_with_meeting_point(uow, self, verb)
    }
}

/// Lists a meeting's points in the order raised, without struck-out ones.
pub fn list_by_meeting(tx: &mut Tx<'_>, meeting: MeetingId) -> Result<Vec<DiscussionPoint>> {
    tx.fetch_all(
        sql!(
            DiscussionPoint,
            "SELECT {} FROM point WHERE county_id = $1 AND meeting_id = $2 AND (text <> '' OR audio_id IS NOT NULL OR withheld_text IS NOT NULL)
             ORDER BY raised_at, id LIMIT 3000"
        ),
        args![meeting],
    )
}

/// Lists the points about a matter or the matters merged into it, in the order raised.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<DiscussionPoint>> {
    tx.fetch_by_matter(
        matter_sql!(
            DiscussionPoint,
            "SELECT {} FROM point
             WHERE county_id = $1 AND matter_id = $2
                 AND (text <> '' OR audio_id IS NOT NULL OR withheld_text IS NOT NULL)
             ORDER BY raised_at, id LIMIT 1000"
        ),
        matter,
        |has| has.points,
    )
}

/// Lists the points that became needs of a matter, or of those merged into it. Their talk may be older than the matter.
pub fn list_raised_as_needs(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<DiscussionPoint>> {
    tx.fetch_whole(
        sql!(
            DiscussionPoint,
            "SELECT {p} FROM need n CROSS JOIN point p WHERE n.county_id = $1 AND n.state <> 'withdrawn'
                 AND n.matter_id IN (SELECT m.id FROM matter m WHERE m.county_id = $1 AND (m.id = $2 OR m.merged_into = $2))
                 AND p.county_id = $1 AND p.need_id = n.id ORDER BY p.raised_at, p.id LIMIT 10000"
        ),
        args![matter],
    )
}

/// Counts a meeting's points, including struck-out ones.
pub fn count_by_meeting(tx: &mut Tx<'_>, meeting: MeetingId) -> Result<i64> {
    tx.fetch_number(sql!("SELECT COUNT(*) FROM point WHERE county_id = $1 AND meeting_id = $2"), args![meeting])
}

/// Lists up to 100 points raised before `before` that still have a recording or photo.
pub fn list_with_media_raised_before(tx: &mut Tx<'_>, before: Timestamp) -> Result<Vec<DiscussionPoint>> {
    tx.fetch_all(
        sql!(
            DiscussionPoint,
            "SELECT {} FROM point WHERE county_id = $1 AND (audio_id IS NOT NULL OR photo_id IS NOT NULL) AND raised_at < $2
             ORDER BY raised_at, id LIMIT 100"
        ),
        args![before],
    )
}

/// Lists a meeting's points that the committee turned into options, each with the option's title.
pub fn list_option_titles(tx: &mut Tx<'_>, meeting: MeetingId) -> Result<Vec<(PointId, String)>> {
    tx.fetch_all(
        sql!(
            "SELECT p.id, o.title FROM point p JOIN idea i ON i.county_id = $1 AND i.need_id = p.need_id
                 JOIN topic_option o ON o.county_id = $1 AND o.id = i.option_id
             WHERE p.county_id = $1 AND p.meeting_id = $2 ORDER BY p.id LIMIT 500"
        ),
        args![meeting],
    )
}

/// Lists up to 100 points raised before `before` of which a part still waits for review.
pub fn list_withheld_raised_before(tx: &mut Tx<'_>, before: Timestamp) -> Result<Vec<DiscussionPoint>> {
    tx.fetch_all(
        sql!(
            DiscussionPoint,
            "SELECT {} FROM point WHERE county_id = $1 AND (withheld_text IS NOT NULL OR withheld_by IS NOT NULL) AND raised_at < $2
             ORDER BY raised_at, id LIMIT 100"
        ),
        args![before],
    )
}

/// Gives a recorded point the public words of the need that it became, so that nobody transcribes it twice.
pub fn fill_text_from_need(uow: &mut crate::UnitOfWork<'_, '_>, need: &civic::intake::need::Need) -> Result<()> {
    let Some(text) = need.public_text.as_ref().filter(|_| need.audio.is_some()) else { return Ok(()) };
    let point: Option<DiscussionPoint> = uow.tx.fetch_optional(
        sql!(DiscussionPoint, "SELECT {} FROM point WHERE county_id = $1 AND need_id = $2 LIMIT 1"),
        args![need.id],
    )?;
    let Some(point) = point.filter(|point| point.text.is_empty()) else { return Ok(()) };
    let text = text.chars().take(civic::decide::point::POINT_TEXT_CHARS_MAX).collect();
    uow.update(&DiscussionPoint { text, ..point }, civic::record::AuditVerb::Change).map(drop)
}

/// Lists the advice of the panels of a matter and of those merged into it.
pub fn list_advice(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<DiscussionPoint>> {
    tx.fetch_by_matter(
        matter_sql!(
            DiscussionPoint,
            "SELECT {} FROM point WHERE county_id = $1 AND advice IS NOT NULL AND matter_id = $2
             ORDER BY raised_at, id LIMIT 200"
        ),
        matter,
        |has| has.points,
    )
}

/// Notes which member of staff passed a point on as a need.
pub fn insert_keeper(tx: &mut Tx<'_>, point: PointId, account: AccountId) -> Result<()> {
    tx.execute_one(
        sql!("INSERT INTO point_keeper (county_id, point_id, account_id) VALUES ($1, $2, $3)"),
        args![point, account],
    )
}

pub fn is_keeper(tx: &mut Tx<'_>, point: PointId, account: AccountId) -> Result<bool> {
    Ok(tx.fetch_number(
        sql!("SELECT COUNT(*) FROM point_keeper WHERE county_id = $1 AND point_id = $2 AND account_id = $3"),
        args![point, account],
    )? > 0)
}

/// Lists the needs that a talk's points became.
pub fn list_needs(tx: &mut Tx<'_>, meeting: MeetingId) -> Result<Vec<Need>> {
    tx.fetch_all(
        sql!(
            Need,
            "SELECT {n} FROM point p CROSS JOIN need n WHERE p.county_id = $1 AND p.meeting_id = $2
             AND n.county_id = $1 AND n.id = p.need_id LIMIT 500"
        ),
        args![meeting],
    )
}
