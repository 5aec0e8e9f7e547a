//! 撤回: a step that its record's own rule can still take back after later writes.

use super::{Change, Scene, Write, decisions, money, needs, works};
use crate::Result;
use crate::error::OrRefuse;
use civic::id::Id;
use civic::record::EntityKind;
use civic::revision::mistake::{Mistake, Obstacle};
use civic::revision::{RevisablePageKind, Revision, RevisionRefusal};
use civic::token::StrEnum;
use store::entity::Entity;
use store::{Tx, UnitOfWork};
use uuid::Uuid;

pub struct OlderStep {
    pub mistake: Mistake,
    pub before: String,
    /// What it goes back to.
    pub(super) after: String,
    /// Tells apart several of a kind on one page.
    pub about: String,
    pub(super) noun: EntityKind,
    pub(super) subject: Uuid,
    pub(super) undo: std::result::Result<Write, Obstacle>,
}

impl Scene {
    pub(super) fn step<K: Entity>(
        &self,
        mistake: Mistake,
        of: &K,
        before: impl StrEnum,
        undo: std::result::Result<Write, Obstacle>,
    ) -> OlderStep {
        OlderStep {
            mistake,
            before: self.zh.enum_label(before),
            after: self.zh.t("revision-taken-back"),
            about: String::new(),
            noun: K::NOUN,
            subject: of.noun_id(),
            undo,
        }
    }

    pub fn list_steps(&self, tx: &mut Tx<'_>, kind: RevisablePageKind) -> Result<Vec<OlderStep>> {
        match kind {
            RevisablePageKind::Need => needs::list_steps(tx, self),
            RevisablePageKind::Promise => decisions::list_steps_of_promise(tx, self),
            RevisablePageKind::Talk => decisions::list_steps_of_talk(tx, self),
            RevisablePageKind::Resolution => decisions::list_steps_of_resolution(tx, self),
            RevisablePageKind::Project => works::list_steps_of_project(tx, self),
            RevisablePageKind::Doorstep => works::list_steps_of_job(tx, self),
            RevisablePageKind::Gift => money::list_steps_of_gift(tx, self),
            RevisablePageKind::Levy => money::list_steps_of_levy(tx, self),
            RevisablePageKind::MonthEnd => money::list_steps_of_month(tx, self),
            _ => Ok(Vec::new()),
        }
    }

    pub fn take_back(&self, uow: &mut UnitOfWork<'_, '_>, step: OlderStep, reason: &str) -> Result<Revision> {
        let change = Change {
            noun: step.noun,
            subject: step.subject,
            token: step.mistake.as_str(),
            before: step.before.clone(),
            after: step.after.clone(),
            is_public: step.mistake.is_public(),
            needs_agreement: step.mistake.second_post().is_some(),
        };
        self.write_or_ask(uow, change, step.check()?, reason)
    }
}

impl OlderStep {
    pub(super) fn is_subject_of(&self, asked: &Revision) -> bool {
        asked.subject == self.subject
            && asked.mistake() == Some(self.mistake)
            && asked.before.as_ref() == Some(&self.before)
    }

    pub(super) fn check(self) -> Result<Write> {
        self.undo.map_err(|obstacle| RevisionRefusal::Closed { obstacle }).refuse()
    }

    pub fn obstacle(&self) -> Option<Obstacle> {
        self.undo.as_ref().err().copied()
    }

    pub fn form_key(&self) -> String {
        format!("{}.{}", Id::<()>::from(self.subject).public_alias(), self.mistake.as_str())
    }
}
