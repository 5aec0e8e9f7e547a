//! Points raised at meetings.

use crate::kept::{Field, Kept, fixed, open};
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::decide::point::Point;
use civic::id::{MatterId, MeetingId, PointId};
use civic::token::Token;

impl FromRow for Point {
    const TABLE: &'static str = "point";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            meeting: row.get()?,
            matter: row.get()?,
            text: row.get()?,
            taken_by: row.get()?,
            due_on: row.get()?,
            outcome: row.token_or_none()?,
            reason: row.get()?,
            raised_at: row.get()?,
            version: row.get()?,
        })
    }
}

impl Kept for Point {
    type Id = PointId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("meeting_id", |one| one.meeting.into()),
        fixed("matter_id", |one| one.matter.into()),
        open("text", |one| one.text.as_str().into()),
        open("taken_by", |one| one.taken_by.as_deref().into()),
        open("due_on", |one| one.due_on.into()),
        open("outcome", |one| one.outcome.map(Token::as_str).into()),
        open("reason", |one| one.reason.as_deref().into()),
        fixed("raised_at", |one| one.raised_at.into()),
        fixed("version", |one| one.version.into()),
    ];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn entail(&self, deed: &mut crate::Deed<'_, '_>, verb: civic::record::Verb) -> Result<()> {
        crate::decide::promise::source::follow_point(deed, self, verb)
    }
}

/// The points of a meeting in the order in which they were entered.
pub fn of_meeting(tx: &mut Tx<'_>, meeting: MeetingId) -> Result<Vec<Point>> {
    tx.all(
        sql!(Point, "SELECT {} FROM point WHERE county_id = $1 AND meeting_id = $2 ORDER BY id LIMIT 500"),
        args![meeting],
    )
}

/// The points about a matter or one merged into it, by meeting, in the order in which they were entered.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Point>> {
    tx.all(
        sql!(
            Point,
            "SELECT {t} FROM point t JOIN matter m ON m.county_id = t.county_id AND m.id = t.matter_id
             WHERE t.county_id = $1 AND (m.id = $2 OR m.merged_into = $2) ORDER BY t.id LIMIT 1000"
        ),
        args![matter],
    )
}
