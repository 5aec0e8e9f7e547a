//! Topics.

use crate::kept::{Field, Kept, fixed, open};
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::decide::topic::Topic;
use civic::id::{MatterId, TopicId};
use civic::token::Token;

impl FromRow for Topic {
    const TABLE: &'static str = "topic";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            matter: row.get()?,
            need: row.get()?,
            place: row.get()?,
            title: row.get()?,
            background: row.get()?,
            affected_households: row.int_or_none()?,
            affected: row.get()?,
            state: row.token()?,
            created: row.get()?,
            opened: row.get()?,
            ended: row.get()?,
            reason: row.get()?,
            version: row.get()?,
        })
    }
}

impl Kept for Topic {
    type Id = TopicId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("need_id", |one| one.need.into()),
        fixed("place_id", |one| one.place.into()),
        open("title", |one| one.title.as_str().into()),
        open("background", |one| one.background.as_str().into()),
        open("affected_households", |one| one.affected_households.into()),
        open("affected", |one| one.affected.as_str().into()),
        open("state", |one| one.state.as_str().into()),
        fixed("created_on", |one| one.created.into()),
        open("opened_on", |one| one.opened.into()),
        open("ended_on", |one| one.ended.into()),
        open("reason", |one| one.reason.as_deref().into()),
        fixed("version", |one| one.version.into()),
    ];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

/// The topics of a matter, oldest first.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Topic>> {
    tx.all(
        sql!(Topic, "SELECT {} FROM topic WHERE county_id = $1 AND matter_id = $2 ORDER BY id LIMIT 100"),
        args![matter],
    )
}
