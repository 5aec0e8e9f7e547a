//! A matter is one village issue, and the central entity: everything from the first resident's request (need) to the
//! final result is attached to it. States and limits: `docs/reference/matters.md`.

use crate::decide::promise::{Promise, PromiseState};
use crate::ground::Ground;
use crate::id::{MatterId, PlaceId, ProgrammeId};
use crate::intake::need::{AdoptionDecision, Need, NeedState};
use crate::lifecycle::code::PublicNumber;
use crate::lifecycle::picture::Picture;
use crate::lifecycle::status::{Caveat, MatterStatus, Phase};
use crate::point::GeoPoint;
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::public_parts::PublicPartKind;
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::stage::{MatterKind, MatterProgress, Stage, StageCondition, StageState, StageStates};
use crate::steps::Steps;
use crate::time::Day;
use crate::wait::{PendingTask, PendingTaskKind, Waits};
use crate::{refusals, str_enum, text, token};
use uuid::Uuid;

/// Maximum length of a title, in characters: one or two lines on a phone in large type.
pub const MATTER_TITLE_CHARS_MAX: usize = 40;
/// Maximum number of categories of one matter.
pub const MATTER_CATEGORIES_MAX: usize = 3;

str_enum! {
    /// A matter's state in the "decide together" stage.
    pub enum DecisionStageState = "plan-state" {
        /// Not yet reviewed, and not public.
        Raised = "raised",
        /// Triaged by the committee. The matter is now either public with a number, or private.
        Sorted = "sorted",
        /// The resident who reported the matter has received an answer.
        Answered = "answered",
        /// Open for public discussion.
        Topic = "topic",
        /// Discussed at a meeting.
        Deliberated = "deliberated",
        Decided = "decided",
        /// The resolution is posted for objections.
        Posted = "posted",
        /// The public notice period of the resolution has ended.
        Disclosed = "disclosed",
        /// Nothing more will happen in the matter's decision stage.
        Closed = "closed",
    }
    /// What a matter is about.
    pub enum Category = "category" {
        /// Roads, lanes, bridges.
        Road = "road",
        /// Ditches, drains, flooding.
        Drainage = "drainage",
        /// Drinking water, wells.
        Water = "water",
        /// Light, electricity, network.
        Light = "light",
        /// Rubbish, sewage, toilets.
        Waste = "waste",
        /// Trees, ponds and the appearance of the place.
        Green = "green",
        /// Squares, rooms, sports places.
        Venue = "venue",
        /// Dangerous places, fire, traffic.
        Safety = "safety",
        /// Fields, irrigation, trades.
        Farming = "farming",
        /// Care for the elderly, children and the sick.
        Care = "care",
        /// Feasts, customs, culture.
        Culture = "culture",
        /// The committee's work, accounts and contracts; also opinions and complaints about procedures, including this
        /// platform (limit AF13).
        Affairs = "affairs",
        /// Something else.
        Other = "other",
    }
}

pub const DISCUSSION_STATES: [DecisionStageState; 4] = [
    DecisionStageState::Sorted,
    DecisionStageState::Answered,
    DecisionStageState::Topic,
    DecisionStageState::Deliberated,
];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Matter {
    pub id: MatterId,
    pub place: PlaceId,
    /// The public title, set during triage. `None` before that, and for a matter that was never public.
    pub title: Option<String>,
    /// The public number. A matter is public if and only if it has one.
    pub number: Option<PublicNumber>,
    /// The number that it had while it was public (`lifecycle::privacy`). No public query reads it.
    pub private_number: Option<PublicNumber>,
    pub categories: Vec<Category>,
    pub kind: MatterKind,
    /// The matter's state in the first stage ("decide together").
    pub plan: DecisionStageState,
    /// The states of the later stages.
    pub stages: StageStates,
    /// A small matter has no gates: `stage::derivation` sets its stages.
    pub is_small: bool,
    /// Who has the good of a small job, as its report says.
    pub beneficiaries: Option<String>,
    /// What now exists, such as 六盏太阳能路灯. The title names the problem.
    pub result_name: Option<String>,
    /// The matter into which this one was merged. A merge target is never itself merged.
    pub merged_into: Option<MatterId>,
    /// The day on which the matter was created.
    pub created: Day,
    /// The matter's location on the map. It is public, like the before and after photos; see `lifecycle::picture`.
    pub point: Option<GeoPoint>,
    pub before: Option<Picture>,
    pub after: Option<Picture>,
    pub programme: Option<ProgrammeId>,
    pub version: i64,
    pub ground: Ground,
    pub status: MatterStatus,
}

refusals! {
    pub enum MatterRefusal {
        /// More than `MATTER_CATEGORIES_MAX` categories.
        TooManyCategories => Invalid("refusal-matter-too-many-categories").field("categories").values(max = MATTER_CATEGORIES_MAX),
        /// The matter was merged into another.
        Merged => Conflict("refusal-matter-merged"),
        /// The state transition is not allowed.
        OutOfOrder { from: DecisionStageState, to: DecisionStageState } => Conflict("refusal-matter-out-of-order").values(from, to),
        /// The transition requires a public matter.
        NotPublic => Conflict("refusal-matter-not-public"),
        /// The two matters are the same, or were already merged in either direction.
        AlreadyOne => Conflict("refusal-matter-already-one").field("into"),
        /// The matter was already merged into a third one.
        MergedElsewhere => Conflict("refusal-matter-merged-elsewhere"),
        /// The merge target has been merged itself in the meantime.
        SurvivorMerged => Conflict("refusal-matter-survivor-merged").field("into"),
        /// The merge target is closed.
        SurvivorClosed => Conflict("refusal-matter-survivor-closed").field("into"),
        /// The matter is public but the target is not, so its public number would lead nowhere.
        SurvivorNotPublic => Conflict("refusal-matter-survivor-not-public").field("into"),
        /// One of the matters is private (mediation or legal channel).
        Private => Conflict("refusal-matter-private"),
        /// The matter has progressed too far to be merged.
        TooLate { at: DecisionStageState } => Conflict("refusal-matter-too-late").values(at),
        /// The matter was refused, given up or done.
        Ended => Conflict("refusal-matter-ended"),
        /// Under the title of work that has ended, a resident's no would read as one to that work.
        Disputed => Conflict("refusal-matter-disputed"),
        /// Its discussion cannot end, because an answer, a meeting or work is still owed, or it has ended already.
        NotOnlyDiscussed => Conflict("refusal-matter-not-only-discussed"),
        /// Some needs are still unanswered.
        Unanswered { needs: usize } => Conflict("refusal-matter-unanswered").values(needs),
    } wraps {
        /// A text field is invalid.
        Text(TextFieldError),
    }
}

crate::steps! {
    MatterStep for Matter(matter) -> MatterRefusal;
    // A closed matter must first be taken up again as a topic.
    Discuss(Convene) | Consult(KeepPoll):
        if matter.merged_into.is_some() => Merged,
        if matter.plan == DecisionStageState::Closed => OutOfOrder { from: matter.plan, to: DecisionStageState::Deliberated };
    Propose(SayWeToo): if matter.plan >= DecisionStageState::Decided => TooLate { at: matter.plan };
    EndDiscussion(PrepareTopic): if !matter.is_only_discussed() => NotOnlyDiscussed;
    Merge(HandleNeeds):
        if matter.merged_into.is_some() => MergedElsewhere,
        if matter.is_private() || matter.private_number.is_some() => Private,
        if matter.plan > DecisionStageState::Topic => TooLate { at: matter.plan };
    Absorb(HandleNeeds):
        if matter.merged_into.is_some() => SurvivorMerged,
        if matter.is_private() => Private,
        if matter.plan == DecisionStageState::Closed => SurvivorClosed;
}

/// Creates the non-public matter for a new need.
pub fn create_matter_for_need(id: MatterId, place: PlaceId, today: Day) -> Matter {
    Matter {
        id,
        place,
        title: None,
        number: None,
        private_number: None,
        categories: Vec::new(),
        kind: MatterKind::Works,
        plan: DecisionStageState::Raised,
        stages: StageStates::NONE_STARTED,
        is_small: false,
        beneficiaries: None,
        result_name: None,
        merged_into: None,
        point: None,
        before: None,
        after: None,
        created: today,
        version: 1,
        programme: None,
        ground: Ground::Holds,
        status: MatterStatus::default(),
    }
}

/// Creates a matter on the committee's own initiative: public from the start, and without a need.
pub fn create_public_matter(
    id: MatterId,
    place: PlaceId,
    title: &str,
    categories: &[Category],
    number: PublicNumber,
    today: Day,
) -> Result<Matter, Vec<MatterRefusal>> {
    create_matter_for_need(id, place, today).triage_as_public(title, categories, number)
}

impl Category {
    /// Whether its needs are about something that neighbours share, such as a road, rather than about people.
    pub const fn is_about_shared_things(self) -> bool {
        match self {
            Self::Road | Self::Drainage | Self::Water | Self::Light | Self::Waste | Self::Green | Self::Venue => true,
            Self::Safety | Self::Farming | Self::Care | Self::Culture | Self::Affairs | Self::Other => false,
        }
    }
}

impl Matter {
    /// Sets a provisional category implied by the submission form (such as the feedback form), until the committee
    /// triages the matter.
    #[must_use]
    pub fn with_category(self, category: Category) -> Self {
        Self { categories: vec![category], ..self }
    }
    pub fn is_public(&self) -> bool {
        self.number.is_some()
    }

    /// Whether the matter was triaged as private: a household's affair, a dispute or a complaint.
    pub fn is_private(&self) -> bool {
        self.number.is_none() && self.plan != DecisionStageState::Raised
    }

    fn is_only_discussed(&self) -> bool {
        matches!(self.status.phase, Phase::ToDiscuss | Phase::ToDecide)
            && DISCUSSION_STATES.contains(&self.plan)
            && self.stages == StageStates::NONE_STARTED
            && self.merged_into.is_none()
    }

    /// The id of the matter that this one was merged into, or else its own id. Merges never form chains; see
    /// `merge_matters`.
    pub fn merge_target_or_own_id(&self) -> MatterId {
        self.merged_into.unwrap_or(self.id)
    }

    /// Sets the place and kind chosen during triage. Has no effect on a matter that is already triaged.
    #[must_use]
    pub fn with_place_and_kind(self, place: PlaceId, kind: MatterKind) -> Self {
        if self.plan == DecisionStageState::Raised { Self { place, kind, ..self } } else { self }
    }

    /// Triages the matter and makes it public, with a title, categories and a public number.
    pub fn triage_as_public(
        &self,
        title: &str,
        categories: &[Category],
        number: PublicNumber,
    ) -> Result<Self, Vec<MatterRefusal>> {
        let mut faults = ValidationErrors::<MatterRefusal>::default();
        let next = faults.take_value_or_add_error(self.transition_to(DecisionStageState::Sorted));
        let title = faults.take_value_or_add_error(
            text::parse_line(title, MATTER_TITLE_CHARS_MAX).map_err(TextFieldError::for_field("title")),
        );
        let categories = faults.take_value_or_add_error(validate_categories(categories));
        let whole = (|| {
            Some(Self {
                title: Some(title?),
                categories: categories?,
                number: Some(number),
                private_number: None,
                ..next?
            })
        })();
        faults.into_result(whole)
    }

    /// Triages the matter as private. It never gets a title or number.
    pub fn triage_as_private(&self, categories: &[Category]) -> Result<Self, MatterRefusal> {
        Ok(Self { categories: validate_categories(categories)?, ..self.transition_to(DecisionStageState::Sorted)? })
    }

    /// Records that the resident got an answer. A matter in a later state is unchanged.
    pub fn mark_answered(&self) -> Result<Self, MatterRefusal> {
        match self.plan {
            DecisionStageState::Raised | DecisionStageState::Sorted => self.transition_to(DecisionStageState::Answered),
            _ => Ok(self.clone()),
        }
    }

    /// Moves a public matter to the state `to`, which from `Topic` on may be an earlier state for another round of
    /// discussion. The callers (topic, meeting, resolution, posting) check their own conditions first.
    pub fn advance_to_state(&self, to: DecisionStageState) -> Result<Self, MatterRefusal> {
        if to > DecisionStageState::Answered && !self.is_public() && self.merged_into.is_none() {
            return Err(MatterRefusal::NotPublic);
        }
        self.transition_to(to)
    }

    /// Closes the matter, unless a resident still waits for an answer. `unanswered` counts such needs, including those
    /// of merged matters.
    pub fn close(&self, unanswered: usize) -> Result<Self, MatterRefusal> {
        let closed = self.transition_to(DecisionStageState::Closed)?;
        if unanswered > 0 { Err(MatterRefusal::Unanswered { needs: unanswered }) } else { Ok(closed) }
    }

    fn transition_to(&self, to: DecisionStageState) -> Result<Self, MatterRefusal> {
        if self.merged_into.is_some() {
            return Err(MatterRefusal::Merged);
        }
        if !is_valid_transition(self.plan, to) {
            return Err(MatterRefusal::OutOfOrder { from: self.plan, to });
        }
        Ok(Self { plan: to, ..self.clone() })
    }
}

pub const fn is_valid_transition(from: DecisionStageState, to: DecisionStageState) -> bool {
    use DecisionStageState::{Answered, Closed, Decided, Deliberated, Disclosed, Posted, Raised, Sorted, Topic};
    match from {
        // The resident may withdraw the need before it is reviewed.
        Raised => matches!(to, Sorted | Closed),
        Sorted => matches!(to, Answered | Topic | Closed),
        Answered => matches!(to, Topic | Closed),
        Topic => matches!(to, Deliberated | Closed),
        // The matter may be discussed again, or return to being a topic with other options.
        Deliberated => matches!(to, Topic | Deliberated | Decided | Closed),
        // An invalid decision (no quorum, short notice) leaves the matter open for another meeting.
        Decided => matches!(to, Deliberated | Posted | Closed),
        // An upheld objection sends the matter back to deliberation.
        Posted => matches!(to, Deliberated | Disclosed),
        // A later resolution must be posted like the first. A substantial correction restarts the posting.
        Disclosed => matches!(to, Topic | Decided | Posted | Closed),
        // A closed matter may be reopened, with its whole history.
        Closed => matches!(to, Topic),
    }
}

fn validate_categories(categories: &[Category]) -> Result<Vec<Category>, MatterRefusal> {
    let mut categories = categories.to_vec();
    categories.sort_unstable();
    categories.dedup();
    if categories.len() > MATTER_CATEGORIES_MAX { Err(MatterRefusal::TooManyCategories) } else { Ok(categories) }
}

/// An ended matter does not merge, because its refusal or broken promise would turn into the survivor's success.
pub fn has_ended(needs: &[Need], promises: &[Promise]) -> bool {
    let has_state = |states: &[PromiseState]| promises.iter().any(|promise| states.contains(&promise.state));
    let is_refused = needs.iter().any(|need| {
        need.is_public() && need.state == NeedState::Answered && need.adoption == Some(AdoptionDecision::NotAdopted)
    });
    let is_over = has_state(&[PromiseState::Done, PromiseState::Confirmed, PromiseState::GivenUp]);

    (is_refused || is_over) && !has_state(&[PromiseState::Open])
}

/// The matters changed by a merge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MergeOutcome {
    /// The matter that was merged into the target.
    pub merged: Matter,
    /// The matters previously merged into `merged`, updated to point directly to the new target, so that merges never
    /// form chains.
    pub moved: Vec<Matter>,
    /// The surviving matter. It is unchanged, but the store must check and increment its version too. Otherwise two
    /// concurrent merges in opposite directions would create a cycle.
    pub survivor: Matter,
}

/// Merges `from` into `into`. Needs, receipt codes and numbers are not moved; the merged matter points to the target.
///
/// `into` must not be merged itself (see `Matter::merge_target_or_own_id`). `under` lists all matters that point to `from`.
pub fn merge_matters(from: &Matter, into: &Matter, under: &[Matter]) -> Result<MergeOutcome, MatterRefusal> {
    if from.id == into.id || from.merged_into == Some(into.id) || into.merged_into == Some(from.id) {
        return Err(MatterRefusal::AlreadyOne);
    }
    from.check_step(MatterStep::Merge)?;
    into.check_step(MatterStep::Absorb)?;
    if from.is_public() && !into.is_public() {
        return Err(MatterRefusal::SurvivorNotPublic);
    }
    if from.status.caveat == Some(Caveat::ResidentsNo) && !into.status.phase.is_open() {
        return Err(MatterRefusal::Disputed);
    }
    let points = |matter: &Matter| Matter { merged_into: Some(into.id), ..matter.clone() };
    Ok(MergeOutcome { merged: points(from), moved: under.iter().map(points).collect(), survivor: into.clone() })
}

impl Waits for Matter {
    /// The matter's progress. Only its facilities, resolutions and promises are read, and only if the matter is not a
    /// construction matter.
    type Known = MatterProgress;
    fn waits(&self, progress: &MatterProgress) -> Vec<PendingTask> {
        let asks = |condition| {
            self.stages.evaluate == StageState::Ahead
                && self.kind.opening_conditions(Stage::Evaluate).contains(&condition)
        };
        let furthest = Stage::STAGES_WITH_ENTRY_CONDITIONS
            .iter()
            .rev()
            .map(|stage| (*stage, self.stages.get(*stage)))
            .find(|(_, state)| *state != StageState::Ahead);
        let kind = match (self.plan, furthest) {
            // Its promise, job or project holds the duty.
            _ if self.is_small || progress.phase.has_failed() => return Vec::new(),
            (DecisionStageState::Sorted | DecisionStageState::Answered, None) => match progress.phase {
                Phase::ToDiscuss => PendingTaskKind::MatterTalk,
                Phase::ToDecide if self.kind == MatterKind::Allocation => PendingTaskKind::MatterDecide,
                Phase::ToDecide => PendingTaskKind::MatterArrange,
                _ => return Vec::new(),
            },
            (DecisionStageState::Topic, _) => PendingTaskKind::MatterTalk,
            (DecisionStageState::Deliberated, _) => PendingTaskKind::MatterDecide,

            // The project or the promise holds the duty.
            _ if !self.ground.holds() => return Vec::new(),
            (DecisionStageState::Disclosed, None) | (_, Some((Stage::Build, StageState::Open)))
                if crate::decide::promise::are_promises_abandoned(&progress.promises) =>
            {
                return Vec::new();
            }
            (DecisionStageState::Disclosed, None) | (_, Some((Stage::Build, StageState::Open))) => {
                PendingTaskKind::MatterBuild
            }
            (_, Some((Stage::Build, _))) => PendingTaskKind::MatterManage,
            (_, Some((Stage::Manage, _))) if asks(StageCondition::Keeper) && !progress.has_active_facility() => {
                PendingTaskKind::MatterManage
            }
            (_, Some((Stage::Manage, _) | (Stage::Evaluate, StageState::Open))) => PendingTaskKind::MatterEvaluate,
            (_, Some((Stage::Evaluate, _) | (Stage::Share, StageState::Open))) => PendingTaskKind::MatterShare,
            // In other states the matter has no task of its own: it is finished, or the task belongs to its need,
            // resolution or public notice.
            _ => return Vec::new(),
        };
        let from = progress
            .first_day_after_trial_period(self)
            .filter(|_| kind == PendingTaskKind::MatterEvaluate && asks(StageCondition::Tried));
        PendingTask { from, ..PendingTask::new_staff_task(kind, self.place) }
            .with_matter(self.id)
            .into_vec_if(self.is_public() && self.allows(MatterStep::Discuss))
    }
}

impl Auditable for Matter {
    const NOUN: EntityKind = EntityKind::Matter;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        // A merge appears in the timelines of both matters.
        [Some(self.id), self.merged_into].into_iter().flatten().collect()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("place", self.place);
        sheet.write_optional_text_digest("title", self.title.as_deref());
        sheet.write_optional_unsalted_str("number", self.number.as_ref().map(ToString::to_string).as_deref());
        sheet.write_unsalted_str("categories", &token::join_values(&self.categories));
        // `kind` is left out of the audit log for construction matters, so that the entries of matters that predate
        // `kind` stay unchanged.
        if self.kind != MatterKind::Works {
            sheet.write_enum("kind", self.kind);
        }
        sheet.write_enum("plan", self.plan);
        sheet.write_optional_id("merged_into", self.merged_into);
        sheet.write_day("created", self.created);
        // The map point and pictures are logged only if present, and salted so that they can be erased with the
        // resident's data.
        if let Some(point) = self.point {
            sheet.write_text_digest("point", &point.to_string());
        }
        for (field, picture) in [("before", self.before), ("after", self.after)] {
            if let Some(picture) = picture {
                sheet.write_text_digest(field, &picture.to_audit_text());
            }
        }
        // Stages not yet begun are left out of the audit log, so that the entries of matters that predate stages stay
        // unchanged.
        for (field, stage) in
            [("build", Stage::Build), ("manage", Stage::Manage), ("evaluate", Stage::Evaluate), ("share", Stage::Share)]
        {
            let state = self.stages.get(stage);
            if state != StageState::Ahead {
                sheet.write_enum(field, state);
            }
        }
        if let Some(programme) = self.programme {
            sheet.write_id("programme", programme);
        }
        if let Some(number) = &self.private_number {
            sheet.write_unsalted_str("private_number", &number.to_string());
        }
        if self.is_small {
            sheet.write_bool("is_small", true);
        }
        if let Some(beneficiaries) = &self.beneficiaries {
            sheet.write_text_digest("beneficiaries", beneficiaries);
        }
        if let Some(name) = &self.result_name {
            sheet.write_text_digest("result_name", name);
        }
    }
    fn shown(&self) -> DossierTextVisibility {
        if self.is_public() {
            DossierTextVisibility::Texts(&["title", "beneficiaries", "result_name"])
        } else {
            DossierTextVisibility::Draft
        }
    }
}

impl Public for Matter {
    fn public(&self) -> Option<SearchListing> {
        if let Some(survivor) = self.merged_into {
            return Some(SearchListing::new_part_of_parent(survivor));
        }
        let number = Some(self.number.as_ref()?.to_string());
        let begun = Stage::STAGES_WITH_ENTRY_CONDITIONS
            .iter()
            .rev()
            .find(|stage| self.stages.get(**stage) != StageState::Ahead);
        let stage = Some(begun.copied().unwrap_or(Stage::Decide));
        let heading = SearchResultHeading {
            title: self.title.clone(),
            number,
            stage,
            ..SearchResultHeading::new(SearchListingKind::Matter, self.created)
        };
        Some(
            heading
                .with_place(self.place)
                .into_root_listing()
                .with_searchable_texts(self.beneficiaries.iter().chain(&self.result_name)),
        )
    }

    fn list_unindexed_parts(&self) -> Vec<(PublicPartKind, String)> {
        let point = self.point.map(|point| (PublicPartKind::Point, point.to_string()));
        let pictures = self.before.iter().chain(&self.after);

        pictures.map(|picture| (PublicPartKind::Photo, picture.file.to_string())).chain(point).collect()
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;
    use crate::people::place::PlaceAbbreviation;
    use crate::refusal::Refuse;
    use crate::states;
    use crate::token::StrEnum;
    use proptest::prelude::*;

    pub(crate) fn day(text: &str) -> Day {
        Day::parse(text).unwrap()
    }
    pub(crate) fn raised(n: u128) -> Matter {
        create_matter_for_need(
            MatterId::from(Uuid::from_u128(n)),
            PlaceId::from(Uuid::from_u128(1000)),
            day("2026-04-01"),
        )
    }
    pub(crate) fn number(serial: u32) -> PublicNumber {
        PublicNumber { abbreviation: PlaceAbbreviation::parse("ZX").unwrap(), year: 2026, serial }
    }
    pub(crate) fn public(n: u128) -> Matter {
        raised(n).triage_as_public("西巷口下雨积水", &[Category::Drainage], number(u32::try_from(n).unwrap())).unwrap()
    }
    fn at(plan: DecisionStageState) -> Matter {
        Matter { plan, ..public(1) }
    }

    #[test]
    fn a_matter_is_public_from_the_moment_it_has_a_number() {
        let matter = raised(1);
        assert!(!matter.is_public() && !matter.is_private());
        assert!(public(1).is_public());
        let private = matter.triage_as_private(&[]).unwrap();
        assert!(private.is_private() && !private.is_public());
        assert_eq!(private.advance_to_state(DecisionStageState::Topic), Err(MatterRefusal::NotPublic));
        assert_eq!(private.mark_answered().unwrap().plan, DecisionStageState::Answered);
    }

    #[test]
    fn sorting_shows_every_fault_of_the_form_at_once() {
        let all = Category::ALL;
        let faults = raised(1).triage_as_public(" ", all, number(1)).unwrap_err();
        let fields: Vec<_> = faults.iter().filter_map(Refuse::field).collect();
        assert_eq!(fields, ["title", "categories"]);
        assert_eq!(public(1).triage_as_public("again", &[], number(2)).unwrap_err().len(), 1);
    }

    #[test]
    fn a_matter_goes_its_way_step_by_step_and_never_skips_the_talk() {
        use DecisionStageState::*;
        let way = [Sorted, Answered, Topic, Deliberated, Decided, Posted, Disclosed, Closed];
        let mut matter = public(1);
        for to in way.into_iter().skip(1).filter(|to| *to != Closed) {
            matter = matter.advance_to_state(to).unwrap();
        }
        assert_eq!(matter.close(0).unwrap().plan, Closed);
        assert!(at(Topic).advance_to_state(Decided).is_err());
        assert!(at(Decided).advance_to_state(Disclosed).is_err());
        assert!(at(Posted).advance_to_state(Closed).is_err(), "a posting runs its days");
        assert!(at(Closed).advance_to_state(Topic).is_ok(), "taken up again");
    }

    #[test]
    fn nobody_closes_a_matter_while_somebody_waits_for_an_answer() {
        assert_eq!(public(1).close(2), Err(MatterRefusal::Unanswered { needs: 2 }));
        assert_eq!(at(DecisionStageState::Closed).close(0).unwrap_err().key(), "refusal-matter-out-of-order");
    }

    #[test]
    fn two_merges_in_opposite_directions_make_one_matter() {
        let (a, b) = (public(1), public(2));
        let a_merged = merge_matters(&a, &b, &[]).unwrap().merged;
        assert_eq!(a_merged.merge_target_or_own_id(), b.id);
        // The second merge, b into a: the living matter behind a is b itself.
        assert_eq!(merge_matters(&b, &b, std::slice::from_ref(&a_merged)), Err(MatterRefusal::AlreadyOne));
        assert_eq!(merge_matters(&b, &a_merged, &[]), Err(MatterRefusal::AlreadyOne));
        assert_eq!(merge_matters(&a_merged, &b, &[]), Err(MatterRefusal::AlreadyOne));
    }

    #[test]
    fn a_merged_matter_does_nothing_more_and_is_not_merged_again() {
        let merged = merge_matters(&public(1), &public(2), &[]).unwrap().merged;
        assert_eq!(merge_matters(&merged, &public(3), &[]), Err(MatterRefusal::MergedElsewhere));
        assert_eq!(merge_matters(&public(3), &merged, &[]), Err(MatterRefusal::SurvivorMerged));
        assert_eq!(merged.advance_to_state(DecisionStageState::Topic), Err(MatterRefusal::Merged));
        assert_eq!(merged.close(0), Err(MatterRefusal::Merged));
        assert_eq!(merged.number, Some(number(1)), "its number stays valid");
    }

    #[test]
    fn what_was_decided_or_is_private_goes_under_nothing() {
        let decided = at(DecisionStageState::Decided);
        assert_eq!(
            merge_matters(&decided, &public(2), &[]),
            Err(MatterRefusal::TooLate { at: DecisionStageState::Decided })
        );
        assert!(merge_matters(&public(2), &decided, &[]).is_ok(), "a look-alike that comes late joins");
        let private = raised(3).triage_as_private(&[]).unwrap();
        assert_eq!(merge_matters(&private, &public(2), &[]), Err(MatterRefusal::Private));
        assert_eq!(merge_matters(&raised(2), &private, &[]), Err(MatterRefusal::Private));
        assert_eq!(merge_matters(&public(2), &raised(3), &[]), Err(MatterRefusal::SurvivorNotPublic));
        assert_eq!(merge_matters(&public(2), &at(DecisionStageState::Closed), &[]), Err(MatterRefusal::SurvivorClosed));
    }

    proptest! {
        #[test]
        fn after_any_merges_every_matter_finds_its_survivor_in_one_step(
            pairs in prop::collection::vec((0_usize..9, 0_usize..9), 0..40)
        ) {
            let mut matters: Vec<Matter> =
                (1..=9).map(|n| if n % 3 == 0 { raised(n) } else { public(n) }).collect();
            let mut groups: Vec<usize> = (0..9).collect();
            for (from, chosen) in pairs {
                let living = matters[chosen].merge_target_or_own_id();
                let into = matters.iter().find(|m| m.id == living).unwrap().clone();
                let under: Vec<Matter> =
                    matters.iter().filter(|m| m.merged_into == Some(matters[from].id)).cloned().collect();
                let Ok(done) = merge_matters(&matters[from], &into, &under) else { continue };
                prop_assert_ne!(groups[from], groups[chosen], "only what was two becomes one");
                let (gone, stays) = (groups[from], groups[chosen]);
                groups.iter_mut().filter(|g| **g == gone).for_each(|g| *g = stays);
                for changed in done.moved.into_iter().chain([done.merged, done.survivor]) {
                    let place = matters.iter().position(|m| m.id == changed.id).unwrap();
                    matters[place] = changed;
                }
            }
            for (i, a) in matters.iter().enumerate() {
                let survivor = matters.iter().find(|m| m.id == a.merge_target_or_own_id()).unwrap();
                prop_assert_eq!(survivor.merged_into, None);
                prop_assert!(!a.is_public() || survivor.is_public(), "a number never leads to nothing");
                for (j, b) in matters.iter().enumerate() {
                    prop_assert_eq!(groups[i] == groups[j], a.merge_target_or_own_id() == b.merge_target_or_own_id());
                }
            }
        }
    }

    #[test]
    fn the_diagram_draws_what_a_matter_can_do() {
        // Withdrawn needs close their matter by the same step.
        let steps =
            DecisionStageState::ALL.iter().flat_map(|from| DecisionStageState::ALL.iter().map(|to| (*from, *to)));
        let steps = steps.filter(|(from, to)| is_valid_transition(*from, *to));
        states::assert_matches_diagram(
            include_str!("../../../../docs/reference/matters.md"),
            "matter",
            DecisionStageState::ALL,
            &[DecisionStageState::Raised],
            steps,
        );
    }
}
