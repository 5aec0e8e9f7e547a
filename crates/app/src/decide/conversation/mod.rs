//! This module loads a conversation (residents' votes on short statements), describes its state, and closes
//! conversations that are past their last day.

pub mod analysis;
mod map;
pub mod timeline;
pub mod verdict;

use crate::evaluate::MatterWithPlace;
use crate::{App, Error, Locale, OrRefuse, Result};
use civic::decide::conversation::{Conversation, Statement};
use civic::id::{ConversationId, PlaceId};
use civic::record::AuditVerb;
use civic::time::Day;
use store::decide::conversation;
use store::lifecycle::matter;
use store::people::county::County;
use store::people::place;
use store::{Tx, UnitOfWork};

/// A conversation with its statements, its matter and its place.
pub struct ConversationWithStatements {
    pub one: Conversation,
    pub statements: Vec<Statement>,
    pub about: MatterWithPlace,
}

impl ConversationWithStatements {
    pub fn place_and_ancestor_ids(&self) -> Vec<PlaceId> {
        self.about.place_and_ancestor_ids()
    }
    pub fn href(&self) -> String {
        format!("/conversations/{}", self.one.id)
    }
}

pub fn load_conversation(tx: &mut Tx<'_>, id: ConversationId) -> store::Result<ConversationWithStatements> {
    let one = tx.get(id)?;
    let matter = matter::get_following_merge(tx, one.matter)?;
    let ancestors = place::ancestors(tx, one.place)?;
    Ok(ConversationWithStatements {
        statements: conversation::list_statements(tx, id)?,
        one,
        about: MatterWithPlace { matter, ancestors },
    })
}

pub fn describe_conversation_state(one: &Conversation, w: &Locale, today: Day) -> String {
    match (&one.outcome, one.public_outcome()) {
        (None, _) if one.until < today => w.t1("door-count", "day", w.format_day(&one.until, &today)),
        (None, _) => w.t1("conversation-say-open", "day", w.format_day(&one.until, &today)),
        (Some(_), Some(outcome)) => w.t1("conversation-say-closed", "n", outcome.people),
        (Some(_), None) => {
            w.t1("conversation-say-few", "least", civic::small_counts::PublishedCountKind::Answers.min_group_size())
        }
    }
}

/// Closes conversations past their last day, keeping only the totals and the opinion map. Returns how many were closed.
pub fn close_due_conversations(app: &App, county: &County) -> Result<usize> {
    let mut done = 0;
    for id in crate::pending_task::list_entity_ids_due_today::<Conversation>(app, county)? {
        let read = move |tx: &mut Tx<'_>| {
            Ok::<_, Error>((load_conversation(tx, id)?, conversation::list_anonymous_answers(tx, id)?))
        };
        let (loaded, answers) = app.db().read_blocking(county.id, read)?;
        let reckoned = map::compute_conversation_totals(&loaded.statements, &answers)?;
        let groups =
            Some(reckoned.result.as_str()).filter(|text| !text.is_empty()).map(analysis::parse_analysis).transpose()?;
        let step = move |uow: &mut UnitOfWork<'_, '_>| {
            let closed = loaded.one.close(reckoned.people, reckoned.digest.clone(), uow.today).refuse()?;
            for (position, sums) in &reckoned.sums {
                if verdict::judge_statement(*position, *sums, groups.as_ref())
                    == verdict::StatementVerdict::OpenDifference
                {
                    let difference = uow.new_id();
                    conversation::mark_difference(uow.tx, (id, *position), difference, None)?;
                }
            }
            uow.update(&closed, AuditVerb::Close)?;
            conversation::anonymise_answers(uow.tx, id, &reckoned.sums)?;
            if !reckoned.result.is_empty() {
                conversation::insert_result(uow.tx, id, &reckoned.result, &reckoned.picture)?;
            }
            let living = matter::get_following_merge(uow.tx, closed.matter)?.id;
            uow.touch_matter_last_activity(living)?;
            Ok(())
        };
        done += usize::from(app.try_periodic_job_step(county, step)?);
    }
    Ok(done)
}
