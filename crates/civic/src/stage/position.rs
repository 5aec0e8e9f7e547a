//! The one stage in which an open matter counts. Stages overlap, so without this rule the five counts would not add up.

use super::{Stage, StageState, StageStates};
use crate::lifecycle::matter::DecisionStageState;

/// How far a public matter has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MatterPosition {
    pub plan: DecisionStageState,
    pub stages: StageStates,
    /// A failure leaves the stages as they were.
    pub has_failed: bool,
}

impl MatterPosition {
    /// The last stage that is open, or `None` if nothing is under way.
    pub fn open_stage(self) -> Option<Stage> {
        if self.has_failed {
            return None;
        }
        if self.stages == StageStates::NONE_STARTED {
            let has_ended = matches!(self.plan, DecisionStageState::Raised | DecisionStageState::Closed);
            return (!has_ended).then_some(Stage::Decide);
        }

        // Upkeep never ends, so it alone does not hold a matter open whose result is shared.
        let is_lasting_upkeep = |stage| stage == Stage::Manage && self.stages.share == StageState::Done;
        Stage::STAGES_WITH_ENTRY_CONDITIONS
            .into_iter()
            .rfind(|stage| self.stages.get(*stage) == StageState::Open && !is_lasting_upkeep(*stage))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use DecisionStageState::{Closed, Disclosed, Posted, Sorted};
    use StageState::{Ahead, Done, Open};

    #[test]
    fn a_matter_counts_in_its_last_open_stage_until_it_ends() {
        for (plan, [build, manage, evaluate, share], expected) in [
            (Sorted, [Ahead; 4], Some(Stage::Decide)),
            (Posted, [Ahead; 4], Some(Stage::Decide)),
            (Closed, [Ahead; 4], None),
            (Sorted, [Open, Ahead, Ahead, Ahead], Some(Stage::Build)),
            (Disclosed, [Done, Ahead, Ahead, Ahead], None),
            (Disclosed, [Done, Open, Open, Ahead], Some(Stage::Evaluate)),
            (Disclosed, [Done, Open, Done, Ahead], Some(Stage::Manage)),
            (Disclosed, [Done, Open, Done, Done], None),
            (Disclosed, [Open, Open, Done, Done], Some(Stage::Build)),
        ] {
            let stages = StageStates { build, manage, evaluate, share };
            let position = MatterPosition { plan, stages, has_failed: false };
            assert_eq!(position.open_stage(), expected, "{position:?}");
            assert_eq!(MatterPosition { has_failed: true, ..position }.open_stage(), None);
        }
    }
}
