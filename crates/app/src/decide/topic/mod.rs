//! Opens a matter for discussion, and builds the timeline events of the steps before its decision.

use crate::{OrRefuse, Result};
use civic::decide::topic::{Topic, TopicForm, TopicState, create_draft_topic};
use civic::lifecycle::matter::Matter;
use civic::record::AuditVerb;
use store::UnitOfWork;
use store::decide::topic;

pub mod timeline;

/// Returns the matter's open topic, or publishes one under the matter's title.
pub fn get_or_open_topic(
    uow: &mut UnitOfWork<'_, '_>,
    matter: &Matter,
    background: &str,
    affected: &str,
) -> Result<Topic> {
    if let Some(open) = topic::list_by_matter(uow.tx, matter.id)?.into_iter().rfind(|one| one.state == TopicState::Open)
    {
        return Ok(open);
    }
    let form =
        TopicForm { title: matter.title.as_deref().unwrap_or_default(), background, affected_households: "", affected };
    let (open, moved) =
        create_draft_topic(uow.new_id(), matter, None, &form, uow.today)?.publish(matter, uow.today).refuse()?;
    uow.insert(&open, AuditVerb::Create)?;
    uow.update(&moved, AuditVerb::Change)?;
    Ok(open)
}
