//! Moves a matter's stages when their facts are written.

use super::matter;
use crate::build::{acceptance, final_account, procedure, project};
use crate::effect::{load_matter_progress, load_progress_for};
use crate::lifecycle::matter_parts::{find_parts, load_if};
use crate::stage::list_waivers_by_matter;
use crate::{Result, Tx, UnitOfWork, args, sql};
use civic::build::final_account::{FinalAccountForm, create_account};
use civic::build::project::{Project, ProjectState};
use civic::id::MatterId;
use civic::lifecycle::matter::{DISCUSSION_STATES, DecisionStageState, Matter};
use civic::record::{Actor, AuditVerb, EntityKind};
use civic::stage::{MatterKind, Stage, StageRefusal, StageState};
use civic::time::{Day, Timestamp};

/// Writing one of these can change what `MatterProgress::derive_stages` gives.
pub(crate) const FACT_NOUNS: [EntityKind; 7] = [
    EntityKind::Promise,
    EntityKind::Doorstep,
    EntityKind::Project,
    EntityKind::Appraisal,
    EntityKind::Facility,
    EntityKind::Benefit,
    EntityKind::Waiver,
];

/// Returns the matter with `stage` open, or what its gate still lacks. Writes nothing.
pub fn check_gate(
    tx: &mut Tx<'_>,
    matter: &Matter,
    stage: Stage,
    today: Day,
) -> Result<std::result::Result<Matter, StageRefusal>> {
    Ok(match matter.stages.get(stage) {
        StageState::Open => Ok(matter.clone()),
        StageState::Done => matter.open_stage(stage, &[], &[]),
        StageState::Ahead => {
            let progress = load_progress_for(tx, matter.id, matter.kind.opening_conditions(stage))?;
            let waivers = load_if(find_parts(tx, matter.id)?.waivers, || list_waivers_by_matter(tx, matter.id))?;
            matter.open_stage(stage, &progress.met_conditions(matter, today), &waivers)
        }
    })
}

impl UnitOfWork<'_, '_> {
    /// Opens a stage for the fact that the caller is about to write. Further work reopens any stage but the last.
    pub fn enter_stage(&mut self, id: MatterId, stage: Stage) -> Result<std::result::Result<Matter, StageRefusal>> {
        let matter = self.get(id)?;
        if stage == Stage::Share && matter.stages.share == StageState::Done {
            return Ok(Ok(matter));
        }

        match check_gate(self.tx, &matter, stage, self.today)? {
            Ok(opened) if opened != matter => self.update(&opened, AuditVerb::Open).map(Ok),
            checked => Ok(checked),
        }
    }

    /// A vote puts the gates back. A matter with a project keeps its way until that needs an approval or offers.
    pub fn leave_short_way_after_vote(&mut self, id: MatterId) -> Result<()> {
        if project::list_by_matter(self.tx, id)?.iter().any(Project::is_public) {
            return Ok(());
        }

        let left = self.get(id)?.leave_short_way(&[]);
        self.update(&left, AuditVerb::Change).map(drop)
    }

    /// Brings the stages and statuses up to date with what this unit of work wrote.
    pub fn derive_stages(&mut self) -> Result<()> {
        for id in std::mem::take(&mut self.stale_stages) {
            let before = matter::get_following_merge(self.tx, id)?;
            let is_voted_works = before.kind == MatterKind::Works
                && !DISCUSSION_STATES.contains(&before.plan)
                && before.plan != DecisionStageState::Closed;
            if !before.is_public() || (is_voted_works && !before.is_small) {
                continue;
            }

            let mut progress = load_matter_progress(self.tx, before.id)?;
            for one in &progress.projects {
                let steps = procedure::load_appraisals_and_tender(self.tx, one.id)?;
                progress.has_outgrown_band |= !steps.appraisals.is_empty() || steps.tender.is_some();
            }

            let has_waivers = find_parts(self.tx, before.id)?.waivers;
            let waivers = load_if(has_waivers, || list_waivers_by_matter(self.tx, before.id))?;
            let after = progress.derive_stages(&before, &waivers, self.today);
            if after != before {
                self.save_derived_stages(&after)?;
            }

            let lacks_account = |one: &&Project| {
                one.state == ProjectState::Accepted && progress.accounts.iter().all(|account| account.project != one.id)
            };
            for one in progress.projects.iter().filter(|one| after.is_small && lacks_account(one)) {
                self.prepare_final_account(one)?;
            }
        }
        self.stale_stages.clear();
        self.derive_statuses()
    }

    fn save_derived_stages(&mut self, matter: &Matter) -> Result<()> {
        if self.actor.role.is_some() {
            return self.update(matter, AuditVerb::Change).map(drop);
        }

        // The matter's entries and its last activity are public, and the minute of a verdict could point at a resident.
        let (moved_at,): (Timestamp,) = self
            .tx
            .fetch_one(sql!("SELECT moved_at FROM matter WHERE county_id = $1 AND id = $2"), args![matter.id])?;
        let now = self.now;
        self.now = now.floor_to_day();
        self.update(matter, AuditVerb::Change)?;
        self.now = now;
        matter::touch_last_activity(self.tx, matter.id, moved_at)
    }

    /// Enters the account once the cash book shows the accepted cost. One that needs a person's word stays the committee's duty.
    fn prepare_final_account(&mut self, project: &Project) -> Result<()> {
        let books = final_account::load_confirmed_project_totals(self.tx, project.id)?;
        let spent = books.cash.as_ref().map(|cash| cash.spent);
        let passed = acceptance::list_by_project(self.tx, project.id)?.into_iter().rfind(|one| one.passed_on.is_some());
        let Some(passed) = passed.filter(|one| spent == Some(one.actual_cost())) else { return Ok(()) };

        let form = FinalAccountForm { income: Vec::new(), lines: Vec::new(), rest_use: "", returns_rest: false };
        match create_account(project, &books, &form, None, &[], (self.new_id(), passed.entered_by, self.now)) {
            Ok(account) if final_account::list_mismatches_with_books(self.tx, &account, project)?.is_empty() => {
                // The one who confirmed the acceptance will check this account, and must not stand as its author.
                let actor = std::mem::replace(&mut self.actor, Actor::ANONYMOUS_OR_SYSTEM);
                self.insert(&account, AuditVerb::Create)?;
                self.actor = actor;
                Ok(())
            }
            _ => Ok(()),
        }
    }
}
