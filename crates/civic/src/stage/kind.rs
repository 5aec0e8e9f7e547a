//! The kinds of matter, and the conditions that `rules/stages.toml` sets for each.

use super::{Condition, Stage, StageRefusal, StageState, Stages, here};
use crate::build::project::{Project, ProjectState};
use crate::decide::matter::Matter;
use crate::decide::resolution::Resolution;
use crate::people::standing::Post;
use crate::token::Token;
use crate::{refusals, tokens};
use serde::Deserialize;
use std::collections::BTreeMap;
use std::sync::LazyLock;

tokens! {
    /// The kind of result that a matter has. It selects the conditions of the stages.
    pub enum MatterKind = "matter-kind" {
        /// Something is built. Only works have projects, gifts, awards and an acceptance.
        Works = "works",
        /// Something is offered regularly.
        Service = "service",
        /// Residents agree on how to behave.
        Rule = "rule",
        /// Something is divided among residents.
        Allocation = "allocation",
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct KindRules {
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
    opens: Conditions,
    ends: Option<Conditions>,
}

#[derive(Deserialize)]
#[serde(try_from = "Vec<String>")]
struct Conditions(Vec<Condition>);

impl TryFrom<Vec<String>> for Conditions {
    type Error = String;
    fn try_from(words: Vec<String>) -> Result<Self, String> {
        words.into_iter().map(|word| Condition::parse(&word).ok_or(word)).collect::<Result<_, _>>().map(Self)
    }
}

static RULES: LazyLock<BTreeMap<String, KindRules>> =
    LazyLock::new(|| toml::from_str(include_str!("../../rules/stages.toml")).unwrap_or_default());

impl MatterKind {
    fn rules(self, stage: Stage) -> Option<&'static StageRules> {
        let rules = RULES.get(self.as_str())?;
        match stage {
            Stage::Decide => None,
            Stage::Build => Some(&rules.build),
            Stage::Manage => Some(&rules.manage),
            Stage::Evaluate => Some(&rules.evaluate),
            Stage::Share => Some(&rules.share),
        }
    }

    /// The conditions of a stage's gate. A gate that the table lacks asks for all conditions, so it stays shut.
    pub fn opens(self, stage: Stage) -> &'static [Condition] {
        match self.rules(stage) {
            Some(rules) => &rules.opens.0,
            None if stage == Stage::Decide => &[],
            None => Condition::ALL,
        }
    }

    /// The conditions that end a stage; `None` if the stage stays open.
    pub fn ends(self, stage: Stage) -> Option<&'static [Condition]> {
        Some(&self.rules(stage)?.ends.as_ref()?.0)
    }

    /// Whether any of its stages opens or ends with `condition`.
    pub fn asks(self, condition: Condition) -> bool {
        Stage::GATED.into_iter().any(|stage| {
            self.opens(stage).contains(&condition) || self.ends(stage).unwrap_or_default().contains(&condition)
        })
    }

    /// The days of [`Condition::Tried`].
    pub fn trial_days(self) -> u16 {
        RULES.get(self.as_str()).map_or(0, |rules| rules.trial_days)
    }
}

impl Condition {
    /// Whether any gate asks for it. Only such a condition can be waived.
    pub fn is_gate(self) -> bool {
        MatterKind::ALL.iter().any(|kind| Stage::GATED.iter().any(|stage| kind.opens(*stage).contains(&self)))
    }
}

refusals! {
    /// Why a matter keeps its kind.
    pub enum KindRefusal {
        /// It has this kind already.
        Same => Invalid("refusal-kind-same").field("kind"),
        /// A matter with a published project is works.
        Project => Conflict("refusal-kind-project").field("kind"),
        /// After a resolution, only township or county can drop the conditions of its kind.
        Decided => Conflict("refusal-kind-decided").field("kind"),
        /// Its last stage is done.
        Shared => Conflict("refusal-kind-shared").field("kind"),
    } wraps {
        /// The matter was merged or is not public.
        Stage(StageRefusal) where _ => field(None),
    }
}

impl Matter {
    /// The matter after `by` corrected its kind. The later stages start again, so it passes every gate of the new kind.
    pub fn of_kind(
        &self,
        kind: MatterKind,
        by: Post,
        resolutions: &[Resolution],
        projects: &[Project],
    ) -> Result<Self, KindRefusal> {
        here(self)?;
        if kind == self.kind {
            return Err(KindRefusal::Same);
        }
        if projects.iter().any(|one| one.state == ProjectState::Planned || one.begun_on.is_some()) {
            return Err(KindRefusal::Project);
        }
        if self.stages.share == StageState::Done {
            return Err(KindRefusal::Shared);
        }
        let decided = !resolutions.is_empty() || self.stages != Stages::AHEAD;
        if decided && kind != MatterKind::Works && !matches!(by, Post::Township | Post::County) {
            return Err(KindRefusal::Decided);
        }
        Ok(Self { kind, stages: Stages::AHEAD, ..self.clone() })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_kind_has_every_gate_and_only_works_are_asked_about_works() {
        let of_works = [Condition::Funding, Condition::Acceptance, Condition::Account, Condition::Mended];
        assert_eq!(RULES.len(), MatterKind::ALL.len());
        for kind in MatterKind::ALL {
            for stage in Stage::GATED {
                assert!(!kind.rules(stage).unwrap().opens.0.is_empty());
                let mut all = kind.opens(stage).iter().chain(kind.ends(stage).unwrap_or_default());
                assert_eq!(all.any(|one| of_works.contains(one)), *kind == MatterKind::Works, "{kind:?} {stage:?}");
            }
        }
    }
}
