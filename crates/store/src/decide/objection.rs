//! Queries for objections. The author and text are visible only to the objector and to the staff who answer.

use crate::entity::{Entity, entity_table};
use crate::lifecycle::matter_parts::matter_sql;
use crate::{Result, Tx, UnitOfWork, args, sql};
use civic::decide::objection::{Objection, ObjectionOutcome, ObjectionTarget};
use civic::id::{FinalAccountId, LevyId, MatterId, ObjectionId, PostingId, ProjectId, ResidentId, SurveyId};
use civic::record::AuditVerb;
use civic::token::StrEnum;
use uuid::Uuid;

entity_table! {
    Objection in "objection", |row, one| {
        id: fixed,
        matter: fixed "matter_id",
        against: {
            posting_id: fixed = split_target_columns(one.against).0,
            final_account_id: fixed = split_target_columns(one.against).1,
            levy_id: fixed = split_target_columns(one.against).2,
            survey_id: fixed = split_target_columns(one.against).3,
        } => match (posting_id, final_account_id, levy_id, survey_id) {
            (Some(posting), None, None, None) => ObjectionTarget::Posting(posting),
            (None, Some(account), None, None) => ObjectionTarget::FinalAccount(account),
            (None, None, Some(levy), None) => ObjectionTarget::Levy(levy),
            (None, None, None, Some(survey)) => ObjectionTarget::Selection(survey),
            _ => return Err(row.corrupt_error()),
        },
        resident: mutable "resident_id",
        channel: fixed as token,
        received_on: fixed,
        text: mutable,
        audio: mutable "audio_id",
        due_on: fixed,
        answer_rule: fixed as rule_or_none,
        state: mutable as token,
        outcome: mutable as token_or_none,
        answer: mutable,
        answered_on: mutable,
        recorded_at: fixed,
        decided_by: fixed as token_or_none,
        version: fixed,
    }
}

impl Entity for Objection {
    type Id = ObjectionId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn cascade(&self, uow: &mut UnitOfWork<'_, '_>, verb: civic::record::AuditVerb) -> Result<()> {
        if let (ObjectionTarget::Posting(id), Some(matter)) = (self.against, self.matter) {
            if self.outcome.is_some() {
                uow.follow_grounds(matter)?;
            }
            crate::wait::refresh_pending_tasks(uow.tx, id)?;
        }

        crate::decide::promise::source::sync_promise_with_objection(uow, self, verb)?;

        match (verb, self.outcome, self.matter) {
            (AuditVerb::Answer, Some(ObjectionOutcome::ToMeeting), Some(matter)) => {
                super::resolution::follow_fallen_resolution(uow, matter)
            }
            _ => Ok(()),
        }
    }
}

/// The foreign key columns for an objection's target; exactly one is set.
const fn split_target_columns(
    against: ObjectionTarget,
) -> (Option<PostingId>, Option<FinalAccountId>, Option<LevyId>, Option<SurveyId>) {
    match against {
        ObjectionTarget::Posting(id) => (Some(id), None, None, None),
        ObjectionTarget::FinalAccount(id) => (None, Some(id), None, None),
        ObjectionTarget::Levy(id) => (None, None, Some(id), None),
        ObjectionTarget::Selection(id) => (None, None, None, Some(id)),
    }
}

/// Lists the objections to one target in creation order. An objection's position is the public number of its answer.
pub fn list_by_target(tx: &mut Tx<'_>, what: ObjectionTarget) -> Result<Vec<Objection>> {
    match what {
        ObjectionTarget::Posting(id) => tx.fetch_all(
            sql!(Objection, "SELECT {} FROM objection WHERE county_id = $1 AND posting_id = $2 ORDER BY id LIMIT 500"),
            args![id],
        ),
        ObjectionTarget::Levy(id) => tx.fetch_all(
            sql!(Objection, "SELECT {} FROM objection WHERE county_id = $1 AND levy_id = $2 ORDER BY id LIMIT 500"),
            args![id],
        ),
        ObjectionTarget::Selection(id) => tx.fetch_all(
            sql!(Objection, "SELECT {} FROM objection WHERE county_id = $1 AND survey_id = $2 ORDER BY id LIMIT 500"),
            args![id],
        ),
        ObjectionTarget::FinalAccount(id) => tx.fetch_all(
            sql!(
                Objection,
                "SELECT {} FROM objection WHERE county_id = $1 AND final_account_id = $2 ORDER BY id LIMIT 500"
            ),
            args![id],
        ),
    }
}

/// Lists the objections to all final accounts of a project, in creation order.
pub fn list_by_project_final_accounts(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<Objection>> {
    tx.fetch_all(
        sql!(Objection, "SELECT {o} FROM final_account f JOIN objection o ON o.county_id = f.county_id AND o.final_account_id = f.id
             WHERE f.county_id = $1 AND f.project_id = $2 ORDER BY o.id LIMIT 2000"
        ),
        args![project],
    )
}

/// Lists the objections about a matter and the matters merged into it, in creation order.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Objection>> {
    tx.fetch_by_matter(
        matter_sql!(
            Objection,
            "SELECT {} FROM objection WHERE county_id = $1 AND matter_id = $2 ORDER BY id LIMIT 500"
        ),
        matter,
        |has| has.objections,
    )
}

/// Lists a resident's named objections, newest first, starting after the id `after`. Used to show and export their own
/// data.
pub fn list_by_resident(
    tx: &mut Tx<'_>,
    resident: ResidentId,
    after: Option<ObjectionId>,
    rows_max: u32,
) -> Result<Vec<Objection>> {
    tx.fetch_all(
        sql!(
            Objection,
            "SELECT {} FROM objection WHERE county_id = $1 AND resident_id = $2 AND id < $3 ORDER BY id DESC LIMIT $4"
        ),
        args![resident, after.map_or(Uuid::max(), |id| id.uuid()), rows_max],
    )
}

/// Erases the objector, text and voice note. The objection itself and the committee's answer are kept.
pub fn erase_personal_data(uow: &mut UnitOfWork<'_, '_>, one: &Objection) -> Result<Objection> {
    // Lists every field instead of using `..`, so that adding a field fails to compile until somebody decides whether
    // to erase it.
    let kept = one.clone();
    let left = Objection {
        text: String::new(),
        audio: None,
        resident: None,
        id: kept.id,
        matter: kept.matter,
        against: kept.against,
        channel: kept.channel,
        received_on: kept.received_on,
        due_on: kept.due_on,
        answer_rule: kept.answer_rule,
        state: kept.state,
        outcome: kept.outcome,
        answer: kept.answer,
        answered_on: kept.answered_on,
        recorded_at: kept.recorded_at,
        decided_by: kept.decided_by,
        version: kept.version,
    };
    let left = uow.save_with_erased_fields(&left, &["text", "audio"])?;
    if let Some(audio) = one.audio {
        crate::files::delete(uow.tx, audio)?;
    }
    Ok(left)
}

/// Anybody can object, so a rule must not look for these among a matter's first objections only.
pub(crate) fn list_sent_to_meeting(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Objection>> {
    tx.fetch_whole(sql!(Objection, "SELECT {o} FROM matter m CROSS JOIN objection o WHERE m.county_id = $1 AND (m.id = $2 OR m.merged_into = $2)
                 AND o.county_id = $1 AND o.matter_id = m.id AND o.outcome = $3 LIMIT 10000"), args![matter, ObjectionOutcome::ToMeeting.as_str()])
}
