//! The kinds of matter, and the conditions that `rules/stages.toml` sets for each.

use super::{Stage, StageCondition, StageRefusal, StageState, StageStates, StageStep};
use crate::build::project::{Project, ProjectState};
use crate::decide::resolution::Resolution;
use crate::lifecycle::matter::Matter;
use crate::people::standing::StaffRole;
use crate::token::StrEnum;
use crate::{refusals, str_enum};
use serde::Deserialize;
use std::collections::BTreeMap;
use std::sync::LazyLock;

str_enum! {
    /// The kind of result that a matter has. It selects the conditions for opening and ending each stage.
    pub enum MatterKind = "matter-kind" {
        /// Construction work. Only this kind has projects, contributions, awards and an acceptance inspection.
        Works = "works",
        /// A service that is offered regularly.
        Service = "service",
        /// Residents agree on how to behave.
        Rule = "rule",
        /// Something is divided among residents.
        Allocation = "allocation",
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct MatterKindRules {
    #[serde(default)]
    trial_days: u16,
    build: StageRules,
    manage: StageRules,
    evaluate: StageRules,
    share: StageRules,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct StageRules {
    opens: ConditionList,
    ends: Option<ConditionList>,
}

#[derive(Deserialize)]
#[serde(try_from = "Vec<String>")]
struct ConditionList(Vec<StageCondition>);

impl TryFrom<Vec<String>> for ConditionList {
    type Error = String;
    fn try_from(words: Vec<String>) -> Result<Self, String> {
        words.into_iter().map(|word| StageCondition::parse(&word).ok_or(word)).collect::<Result<_, _>>().map(Self)
    }
}

static STAGE_RULES_BY_KIND: LazyLock<BTreeMap<String, MatterKindRules>> =
    LazyLock::new(|| toml::from_str(include_str!("../../rules/stages.toml")).unwrap_or_default());

impl MatterKind {
    fn stage_rules(self, stage: Stage) -> Option<&'static StageRules> {
        let rules = STAGE_RULES_BY_KIND.get(self.as_str())?;
        match stage {
            Stage::Decide => None,
            Stage::Build => Some(&rules.build),
            Stage::Manage => Some(&rules.manage),
            Stage::Evaluate => Some(&rules.evaluate),
            Stage::Share => Some(&rules.share),
        }
    }

    /// The conditions that open a stage. A stage that is missing from `rules/stages.toml` requires all conditions, so
    /// it stays closed.
    pub fn opening_conditions(self, stage: Stage) -> &'static [StageCondition] {
        match self.stage_rules(stage) {
            Some(rules) => &rules.opens.0,
            None if stage == Stage::Decide => &[],
            None => StageCondition::ALL,
        }
    }

    /// The conditions that end a stage; `None` if the stage stays open.
    pub fn ending_conditions(self, stage: Stage) -> Option<&'static [StageCondition]> {
        Some(&self.stage_rules(stage)?.ends.as_ref()?.0)
    }

    /// Whether any stage of this kind opens or ends with `condition`.
    pub fn uses_condition(self, condition: StageCondition) -> bool {
        Stage::STAGES_WITH_ENTRY_CONDITIONS.into_iter().any(|stage| {
            self.opening_conditions(stage).contains(&condition)
                || self.ending_conditions(stage).unwrap_or_default().contains(&condition)
        })
    }

    /// The days for which a resolution must be in force before `StageCondition::Tried` holds.
    pub fn trial_period_days(self) -> u16 {
        STAGE_RULES_BY_KIND.get(self.as_str()).map_or(0, |rules| rules.trial_days)
    }
}

impl StageCondition {
    /// Whether this condition is required for opening any stage. Only such conditions can be waived.
    pub fn is_opening_condition(self) -> bool {
        MatterKind::ALL.iter().any(|kind| {
            Stage::STAGES_WITH_ENTRY_CONDITIONS.iter().any(|stage| kind.opening_conditions(*stage).contains(&self))
        })
    }
}

refusals! {
    /// Why a matter's kind cannot be changed.
    pub enum ChangeKindRefusal {
        /// The matter already has this kind.
        Same => Invalid("refusal-kind-same").field("kind"),
        /// A matter with a published project must remain `Works`.
        Project => Conflict("refusal-kind-project").field("kind"),
        /// Once a matter has a resolution, only the township or county may change it to a kind other than `Works`.
        Decided => Conflict("refusal-kind-decided").field("kind"),
        /// The matter's last stage is done.
        Shared => Conflict("refusal-kind-shared").field("kind"),
    } wraps {
        /// The matter was merged or is not public.
        Stage(StageRefusal) where _ => field(None),
    }
}

impl Matter {
    /// Changes the matter's kind, acting in the staff role `by`. All stages after the first are reset, so the matter
    /// must meet every entry condition of the new kind.
    pub fn change_kind(
        &self,
        kind: MatterKind,
        by: StaffRole,
        resolutions: &[Resolution],
        projects: &[Project],
    ) -> Result<Self, ChangeKindRefusal> {
        self.in_stage(Stage::Decide).check_step(StageStep::ChangeKind)?;
        if kind == self.kind {
            return Err(ChangeKindRefusal::Same);
        }
        if projects.iter().any(|one| one.state == ProjectState::Planned || one.begun_on.is_some()) {
            return Err(ChangeKindRefusal::Project);
        }
        if self.stages.share == StageState::Done {
            return Err(ChangeKindRefusal::Shared);
        }
        let decided = !resolutions.is_empty() || (self.stages != StageStates::NONE_STARTED && !self.is_small);
        if decided && kind != MatterKind::Works && !matches!(by, StaffRole::Township | StaffRole::County) {
            return Err(ChangeKindRefusal::Decided);
        }
        Ok(Self { kind, stages: StageStates::NONE_STARTED, ..self.clone() })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_kind_has_every_gate_and_only_works_are_asked_about_works() {
        let of_works =
            [StageCondition::Funding, StageCondition::Acceptance, StageCondition::Account, StageCondition::Mended];
        assert_eq!(STAGE_RULES_BY_KIND.len(), MatterKind::ALL.len());
        for kind in MatterKind::ALL {
            for stage in Stage::STAGES_WITH_ENTRY_CONDITIONS {
                assert!(!kind.stage_rules(stage).unwrap().opens.0.is_empty());
                let mut all =
                    kind.opening_conditions(stage).iter().chain(kind.ending_conditions(stage).unwrap_or_default());
                assert_eq!(all.any(|one| of_works.contains(one)), *kind == MatterKind::Works, "{kind:?} {stage:?}");
            }
        }
    }
}
