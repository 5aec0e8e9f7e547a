//! The five stages of a matter and their entry conditions (gates). A stage opens when its conditions are met or were
//! waived; a waiver needs a name and a reason and stays public permanently. Stages overlap: a road is built, maintained
//! and evaluated at the same time.
//!
//! States and omissions: `docs/reference/matters.md`.

mod derivation;
mod kind;
mod progress;

use crate::id::{MatterId, WaiverId};
use crate::lifecycle::matter::{DecisionStageState, Matter};
use crate::people::standing::StaffRole;
use crate::persons::{HasPersonalData, PersonalDataColumns};
use crate::public::{Public, SearchListing};
use crate::record::{AuditFieldWriter, AuditVerb, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{RefusalMessageValue, TextFieldError, ValidationErrors};
use crate::time::{Day, Timestamp};
use crate::token::StrEnum;
use crate::wait::never_waits;
use crate::{refusals, str_enum, text};
use uuid::Uuid;

pub(crate) use derivation::has_yes_to_work;
pub use kind::{ChangeKindRefusal, MatterKind};
pub use progress::MatterProgress;

/// Maximum length of the name on a waiver, in characters.
pub const WAIVER_NAME_CHARS_MAX: usize = 30;
/// Maximum length of a waiver's reason, in characters.
pub const WAIVER_REASON_CHARS_MAX: usize = 300;

str_enum! {
    /// The stages of a matter.
    pub enum Stage = "stage" {
        /// Residents raise needs, meet and pass resolutions.
        Decide = "decide",
        /// Residents plan projects, contribute and carry out the works.
        Build = "build",
        /// Residents maintain the facilities.
        Manage = "manage",
        /// Residents evaluate the result, and problems are fixed.
        Evaluate = "evaluate",
        /// The benefits, case studies and honours are published.
        Share = "share",
    }
    /// A matter's state in one of the four stages after the first.
    pub enum StageState = "stage-state" {
        /// Not started.
        Ahead = "ahead",
        /// In progress.
        Open = "open",
        Done = "done",
    }
    /// A condition for opening or ending a stage. `rules/stages.toml` says which stage needs which.
    pub enum StageCondition = "condition" {
        /// A resolution is valid and in force.
        Resolution = "resolution",
        /// The resolution was posted for the required days and counts as disclosed.
        Notice = "notice",
        /// Every budget line has a funding source.
        Funding = "funding",
        /// The works passed their acceptance inspection.
        Acceptance = "acceptance",
        /// The project's final financial statement is or was posted publicly.
        Account = "account",
        /// Every defect of the works was fixed and rechecked.
        Mended = "mended",
        /// The stage *build* was opened.
        Begun = "begun",
        /// The promises made in the matter's resolutions are kept.
        Promises = "promises",
        /// The facility register says who runs the service and whom to call.
        Keeper = "keeper",
        /// The latest resolution has been in force for the trial period.
        Tried = "tried",
        /// Every need and objection has been answered.
        Answered = "answered",
        /// A survey was counted, and none is running.
        Survey = "survey",
        /// No corrective action is open.
        Rectified = "rectified",
        /// The case study is published.
        Case = "case",
    }
}

impl Stage {
    /// The stages that have entry conditions, in order.
    pub const STAGES_WITH_ENTRY_CONDITIONS: [Self; 4] = [Self::Build, Self::Manage, Self::Evaluate, Self::Share];
}

/// A matter's state in each stage after the first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StageStates {
    pub build: StageState,
    pub manage: StageState,
    pub evaluate: StageState,
    pub share: StageState,
}

impl StageStates {
    /// No stage has started.
    pub const NONE_STARTED: Self = Self {
        build: StageState::Ahead,
        manage: StageState::Ahead,
        evaluate: StageState::Ahead,
        share: StageState::Ahead,
    };

    /// The state of a stage. The first stage, `Decide`, always counts as open here; its real state is in
    /// `Matter::plan`.
    pub const fn get(self, stage: Stage) -> StageState {
        match stage {
            Stage::Decide => StageState::Open,
            Stage::Build => self.build,
            Stage::Manage => self.manage,
            Stage::Evaluate => self.evaluate,
            Stage::Share => self.share,
        }
    }

    /// The matter's current stage: the last open stage, or else the last finished stage. `None` while the matter is
    /// only in the first stage.
    pub fn current_stage(self) -> Option<Stage> {
        let furthest = |state| Stage::STAGES_WITH_ENTRY_CONDITIONS.into_iter().rfind(|stage| self.get(*stage) == state);
        furthest(StageState::Open).or_else(|| furthest(StageState::Done))
    }

    const fn with_state(self, stage: Stage, state: StageState) -> Self {
        match stage {
            Stage::Decide => self,
            Stage::Build => Self { build: state, ..self },
            Stage::Manage => Self { manage: state, ..self },
            Stage::Evaluate => Self { evaluate: state, ..self },
            Stage::Share => Self { share: state, ..self },
        }
    }
}

/// An office's waiver of a stage's entry condition, with a name and a reason. It is immutable, irrevocable and listed
/// in the public register.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StageConditionWaiver {
    pub id: WaiverId,
    pub matter: MatterId,
    /// The stage whose entry condition is waived.
    pub stage: Stage,
    pub condition: StageCondition,
    /// Name and function of the responsible office holder, at most `WAIVER_NAME_CHARS_MAX` characters.
    pub name: String,
    /// The staff role in which the waiver was entered.
    pub role: StaffRole,
    /// The reason for the waiver, at most `WAIVER_REASON_CHARS_MAX` characters.
    pub reason: String,
    pub waived_on: Day,
    pub recorded_at: Timestamp,
}

impl HasPersonalData for StageConditionWaiver {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![PersonalDataColumns::for_names_in_public_documents("waiver.name", "who answers for a waiver; public")]
    }
}

refusals! {
    /// Why a stage cannot be opened or a condition cannot be waived.
    pub enum StageRefusal {
        /// The matter was merged into another, or is not public.
        NotHere => Conflict("refusal-stage-not-here"),
        /// The stage is open already.
        IsOpen => Conflict("refusal-stage-is-open"),
        /// The stage is not open, so it cannot be marked as done.
        NotOpen => Conflict("refusal-stage-not-open"),
        /// Some conditions are neither met nor waived.
        Missing { conditions: Vec<StageCondition> } => Conflict("refusal-stage-missing")
            .values(first = RefusalMessageValue::Word(conditions.first().map(|first| first.key()).unwrap_or_default()), n = conditions.len()),
        /// This is not an entry condition of that stage.
        NotAsked => Invalid("refusal-stage-not-asked").field("condition"),
        /// The condition holds, so there is nothing to waive.
        Holds => Conflict("refusal-stage-holds").field("condition"),
        /// The condition is already waived.
        Waived { on: Day } => Conflict("refusal-stage-waived").field("condition").values(day = on),
    } wraps {
        Text(TextFieldError),
    }
}

crate::steps! {
    StageStep for MatterInStage = Matter::in_stage(matter, stage: Stage) -> StageRefusal;
    Open(OpenStage):
        if !matter.has_stages() => NotHere,
        if matter.stages.get(stage) == StageState::Open => IsOpen;
    Waive(Waive):
        if !matter.has_stages() => NotHere,
        if matter.stages.get(stage) != StageState::Ahead => IsOpen;
    Work(OpenStage):
        if !matter.has_stages() => NotHere,
        if matter.stages.get(stage) != StageState::Open => NotOpen;
    ChangeKind(ChangeKind): if !matter.has_stages() => NotHere;
    Finish(OpenStage) needs Work: if stage == Stage::Decide => NotOpen;
}

/// Lists each entry condition of a stage with its status: met, waived or missing.
pub fn evaluate_entry_conditions<'w>(
    kind: MatterKind,
    stage: Stage,
    met: &[StageCondition],
    waivers: &'w [StageConditionWaiver],
) -> Vec<(StageCondition, ConditionStatus<'w>)> {
    let passed = |condition: StageCondition| {
        if met.contains(&condition) {
            return ConditionStatus::Holds;
        }
        match waivers.iter().find(|waiver| waiver.stage == stage && waiver.condition == condition) {
            Some(waiver) => ConditionStatus::Waived(waiver),
            None => ConditionStatus::Missing,
        }
    };
    kind.opening_conditions(stage).iter().map(|condition| (*condition, passed(*condition))).collect()
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConditionStatus<'w> {
    Holds,
    /// The condition does not hold, but was waived.
    Waived(&'w StageConditionWaiver),
    /// The condition neither holds nor was waived.
    Missing,
}

#[derive(Clone, Copy, Debug)]
pub struct WaiverForm<'a> {
    pub stage: Stage,
    pub condition: StageCondition,
    /// The responsible office holder.
    pub name: &'a str,
    pub reason: &'a str,
}

/// Creates a waiver. `met` holds the conditions that are met, `before` the matter's existing waivers.
pub fn waive_condition(
    matter: &Matter,
    form: &WaiverForm<'_>,
    met: &[StageCondition],
    before: &[StageConditionWaiver],
    (id, role, now, today): (WaiverId, StaffRole, Timestamp, Day),
) -> Result<StageConditionWaiver, Vec<StageRefusal>> {
    let mut faults = ValidationErrors::<StageRefusal>::default();
    let name = faults.take_value_or_add_error(
        text::parse_line(form.name, WAIVER_NAME_CHARS_MAX).map_err(TextFieldError::for_field("name")),
    );
    let reason = faults.take_value_or_add_error(
        text::parse_multiline_text(form.reason, WAIVER_REASON_CHARS_MAX).map_err(TextFieldError::for_field("reason")),
    );
    faults.take_value_or_add_error(matter.in_stage(form.stage).check_step(StageStep::Waive));
    match evaluate_entry_conditions(matter.kind, form.stage, met, before)
        .into_iter()
        .find(|(condition, _)| *condition == form.condition)
    {
        None => faults.add(StageRefusal::NotAsked),
        Some((_, ConditionStatus::Holds)) => faults.add(StageRefusal::Holds),
        Some((_, ConditionStatus::Waived(waiver))) => faults.add(StageRefusal::Waived { on: waiver.waived_on }),
        Some((_, ConditionStatus::Missing)) => {}
    }
    let waiver = (|| {
        Some(StageConditionWaiver {
            id,
            matter: matter.id,
            stage: form.stage,
            condition: form.condition,
            name: name?,
            role,
            reason: reason?,
            waived_on: today,
            recorded_at: now,
        })
    })();
    faults.into_result(waiver)
}

impl Matter {
    fn has_stages(&self) -> bool {
        self.is_public() && self.merged_into.is_none()
    }

    /// Opens a stage if every condition is met or was waived. A finished stage reopens without checking its conditions,
    /// since more work may come (a defect, another survey).
    pub fn open_stage(
        &self,
        stage: Stage,
        met: &[StageCondition],
        waivers: &[StageConditionWaiver],
    ) -> Result<Self, StageRefusal> {
        self.in_stage(stage).check_step(StageStep::Open)?;
        if self.stages.get(stage) == StageState::Done || (self.is_small && self.is_work_done()) {
            return Ok(self.with_stage_state(stage, StageState::Open));
        }

        let missing = evaluate_entry_conditions(self.kind, stage, met, waivers)
            .into_iter()
            .filter(|(_, passed)| *passed == ConditionStatus::Missing);
        let conditions: Vec<StageCondition> = missing.map(|(condition, _)| condition).collect();
        if conditions.is_empty() {
            Ok(self.with_stage_state(stage, StageState::Open))
        } else {
            Err(StageRefusal::Missing { conditions })
        }
    }

    /// Only a topic moves on when people meet over it.
    pub fn mark_discussed(&self) -> Option<Self> {
        self.advance_to_state(DecisionStageState::Deliberated).ok().filter(|_| self.plan == DecisionStageState::Topic)
    }

    /// Opens the stages again that had ended on `condition`.
    pub fn reopen_stages_awaiting(&self, condition: StageCondition) -> Self {
        Stage::STAGES_WITH_ENTRY_CONDITIONS
            .into_iter()
            .filter(|stage| {
                self.stages.get(*stage) == StageState::Done
                    && self.kind.ending_conditions(*stage).is_some_and(|ends| ends.contains(&condition))
            })
            .fold(self.clone(), |matter, stage| matter.with_stage_state(stage, StageState::Open))
    }

    /// Ends each open stage that requires `condition`, if all its end conditions are `met`. Also gives the verb of the entry.
    pub fn finish_stages_awaiting(
        &self,
        condition: StageCondition,
        met: &[StageCondition],
    ) -> Option<(Self, AuditVerb)> {
        let is_reached =
            |ends: &[StageCondition]| ends.contains(&condition) && ends.iter().all(|one| met.contains(one));
        let after = Stage::STAGES_WITH_ENTRY_CONDITIONS
            .into_iter()
            .filter(|stage| self.kind.ending_conditions(*stage).is_some_and(is_reached))
            .fold(self.clone(), |matter, stage| matter.finish_stage(stage).unwrap_or(matter));

        let verb = if after.stages.build == self.stages.build { AuditVerb::End } else { AuditVerb::Close };
        (after != *self).then_some((after, verb))
    }

    /// Marks a stage as done. Callers check first that no work of the stage is left.
    pub fn finish_stage(&self, stage: Stage) -> Result<Self, StageRefusal> {
        self.in_stage(stage).check_step(StageStep::Finish)?;
        Ok(self.with_stage_state(stage, StageState::Done))
    }

    /// Fails unless the stage is open. The stage's entities call this before they write.
    pub fn check_stage_open(&self, stage: Stage) -> Result<(), StageRefusal> {
        self.in_stage(stage).check_step(StageStep::Work)
    }

    fn with_stage_state(&self, stage: Stage, state: StageState) -> Self {
        Self { stages: self.stages.with_state(stage, state), ..self.clone() }
    }
}

never_waits!(StageConditionWaiver);

impl Auditable for StageConditionWaiver {
    const NOUN: EntityKind = EntityKind::Waiver;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_enum("stage", self.stage);
        sheet.write_enum("condition", self.condition);
        sheet.write_text_digest("name", &self.name);
        sheet.write_enum("post", self.role);
        sheet.write_text_digest("reason", &self.reason);
        sheet.write_day("waived_on", self.waived_on);
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["name", "reason"])
    }
}

impl Public for StageConditionWaiver {
    fn public(&self) -> Option<SearchListing> {
        Some(SearchListing::new_part_of_parent(self.matter).with_searchable_texts([&self.reason]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lifecycle::matter::tests::{day, public, raised};
    use crate::refusal::Refuse;
    use crate::states;
    use proptest::prelude::*;

    fn form(condition: StageCondition) -> WaiverForm<'static> {
        WaiverForm { stage: Stage::Build, condition, name: "周林 副镇长", reason: "汛期到了，先修涵管" }
    }
    fn with(n: u128) -> (WaiverId, StaffRole, Timestamp, Day) {
        let id = WaiverId::from(Uuid::from_u128(n));
        (id, StaffRole::Township, Timestamp::from_millis(0), day("2026-05-02"))
    }
    fn at(state: StageState) -> Matter {
        public(1).with_stage_state(Stage::Build, state)
    }

    #[test]
    fn building_begins_with_a_resolution_its_notice_and_money_for_all_of_it() {
        use StageCondition::{Funding, Notice, Resolution};
        let all = [Resolution, Notice, Funding];
        let open = public(1).open_stage(Stage::Build, &all, &[]).unwrap();
        assert_eq!(open.stages.build, StageState::Open);
        for left_out in all {
            let met: Vec<StageCondition> = all.into_iter().filter(|one| *one != left_out).collect();
            let refused = public(1).open_stage(Stage::Build, &met, &[]).unwrap_err();
            assert_eq!(refused, StageRefusal::Missing { conditions: vec![left_out] });
            assert_eq!(refused.key(), "refusal-stage-missing");
        }
        assert!(raised(2).open_stage(Stage::Build, &all, &[]).is_err(), "nobody knows of it");
    }

    #[test]
    fn a_waiver_opens_its_own_stage_only_and_says_who_and_why() {
        use StageCondition::{Funding, Notice, Resolution};
        let met = [Resolution, Notice];
        let waiver = waive_condition(&public(1), &form(Funding), &met, &[], with(1)).unwrap();
        assert!(public(1).open_stage(Stage::Build, &met, std::slice::from_ref(&waiver)).is_ok());
        let other = StageConditionWaiver { stage: Stage::Share, ..waiver.clone() };
        assert!(public(1).open_stage(Stage::Build, &met, &[other]).is_err());
        let again =
            waive_condition(&public(1), &form(Funding), &met, std::slice::from_ref(&waiver), with(2)).unwrap_err();
        assert_eq!(again, [StageRefusal::Waived { on: day("2026-05-02") }]);
        assert_eq!(waive_condition(&public(1), &form(Notice), &met, &[], with(2)).unwrap_err(), [StageRefusal::Holds]);
        let asked = waive_condition(&public(1), &form(StageCondition::Account), &met, &[], with(2)).unwrap_err();
        assert_eq!(asked, [StageRefusal::NotAsked]);
        let empty = WaiverForm { name: " ", reason: "", ..form(Funding) };
        let fields: Vec<_> = waive_condition(&public(1), &empty, &met, &[], with(2))
            .unwrap_err()
            .iter()
            .filter_map(Refuse::field)
            .collect();
        assert_eq!(fields, ["name", "reason"]);
        let open = at(StageState::Open);
        assert_eq!(waive_condition(&open, &form(Funding), &met, &[], with(2)).unwrap_err(), [StageRefusal::IsOpen]);
    }

    proptest! {
        #[test]
        fn no_stage_opens_while_a_condition_is_neither_met_nor_waived(
            stage in prop::sample::select(Stage::STAGES_WITH_ENTRY_CONDITIONS.to_vec()),
            met in prop::sample::subsequence(StageCondition::ALL.to_vec(), 0..=StageCondition::ALL.len()),
            waived in prop::sample::subsequence(StageCondition::ALL.to_vec(), 0..=StageCondition::ALL.len()),
        ) {
            let waivers: Vec<StageConditionWaiver> = waived
                .iter()
                .filter_map(|condition| {
                    let form = WaiverForm { stage, ..form(*condition) };
                    waive_condition(&public(1), &form, &met, &[], with(1)).ok()
                })
                .collect();
            let opens = public(1).open_stage(stage, &met, &waivers).is_ok();
            let all = MatterKind::Works.opening_conditions(stage).iter().all(|one| met.contains(one) || waived.contains(one));
            prop_assert_eq!(opens, all);
        }
    }

    #[test]
    fn the_diagram_draws_what_a_stage_can_do() {
        let all = [StageCondition::Resolution, StageCondition::Notice, StageCondition::Funding];
        let steps = states::collect_transitions(
            StageState::ALL,
            &[&|from| at(from).open_stage(Stage::Build, &all, &[]).map(|matter| matter.stages.build), &|from| {
                at(from).finish_stage(Stage::Build).map(|matter| matter.stages.build)
            }],
        );
        let restart =
            |from| (from, at(from).change_kind(MatterKind::Rule, StaffRole::Township, &[], &[]).unwrap().stages.build);
        let steps = steps.into_iter().chain([StageState::Open, StageState::Done].map(restart));
        let page = include_str!("../../../../docs/reference/matters.md");
        states::assert_matches_diagram(page, "stage", StageState::ALL, &[StageState::Ahead], steps);
    }
}
