//! Options under a topic.

use crate::kept::{Field, Kept, fixed, open};
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::decide::option::TopicOption;
use civic::id::{MatterId, OptionId, TopicId};

impl FromRow for TopicOption {
    const TABLE: &'static str = "topic_option";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            topic: row.get()?,
            matter: row.get()?,
            position: row.int()?,
            title: row.get()?,
            cost: row.get()?,
            benefits: row.get()?,
            pays: row.get()?,
            upkeep: row.get()?,
            feasibility: row.get()?,
            created: row.get()?,
            withdrawn: row.get()?,
            version: row.get()?,
        })
    }
}

impl Kept for TopicOption {
    type Id = OptionId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("topic_id", |one| one.topic.into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("position", |one| one.position.into()),
        open("title", |one| one.title.as_str().into()),
        open("cost_fen", |one| one.cost.into()),
        open("benefits", |one| one.benefits.as_str().into()),
        open("pays", |one| one.pays.as_str().into()),
        open("upkeep", |one| one.upkeep.as_str().into()),
        open("feasibility", |one| one.feasibility.as_str().into()),
        fixed("created_on", |one| one.created.into()),
        open("withdrawn_on", |one| one.withdrawn.into()),
        fixed("version", |one| one.version.into()),
    ];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

/// The options of a topic in their order, withdrawn ones too.
pub fn of_topic(tx: &mut Tx<'_>, topic: TopicId) -> Result<Vec<TopicOption>> {
    tx.all(
        sql!(
            TopicOption,
            "SELECT {} FROM topic_option WHERE county_id = $1 AND topic_id = $2 ORDER BY position LIMIT 100"
        ),
        args![topic],
    )
}

/// The options of every topic of a matter.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<TopicOption>> {
    tx.all(
        sql!(
            TopicOption,
            "SELECT {} FROM topic_option WHERE county_id = $1 AND matter_id = $2 ORDER BY topic_id, position LIMIT 500"
        ),
        args![matter],
    )
}
