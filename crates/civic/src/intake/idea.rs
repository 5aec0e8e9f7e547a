//! An idea is a need (a resident's request) submitted as a suggestion. This entity links it to the matter for which it
//! was submitted and to the option that it became. See `docs/reference/proposals.md`.

use crate::decide::topic::TopicState;
use crate::id::{IdeaId, MatterId, NeedId, OptionId};
use crate::intake::need::{Need, NeedEntryPoint, NeedState};
use crate::intake::proposal::Proposal;
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::wait::{PendingTask, Waits};
use crate::{refusals, str_enum};
use uuid::Uuid;

/// Links a resident's idea to the matter it was submitted for and the option it became. An idea with neither has no
/// row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IdeaLinks {
    pub id: IdeaId,
    pub need: NeedId,
    /// The public matter for which the idea was submitted.
    pub given_for: Option<MatterId>,
    pub option: Option<OptionId>,
    pub proposal: Option<Proposal>,
    pub version: i64,
}

str_enum! {
    /// The outcome of an option that came from a resident's idea.
    pub enum IdeaOutcome = "idea-fate" {
        /// The option's topic is still open.
        Stands = "stands",
        /// A meeting passed a motion for this option.
        Chosen = "chosen",
        /// A meeting passed a motion for another option.
        PassedOver = "passed_over",
        /// The same, and nobody put this option to the vote.
        NotPut = "not_put",
        /// The topic is decided by a motion that names no option.
        Decided = "decided",
        /// The option was withdrawn, or its topic dropped.
        Withdrawn = "withdrawn",
    }
}

impl IdeaOutcome {
    /// Derives the outcome. `own` is true if a motion passed for this option, and `any` if one passed for any option of
    /// its topic.
    pub fn from_topic_state(withdrawn: bool, topic: TopicState, own: bool, any: bool) -> Self {
        match topic {
            _ if own => Self::Chosen,
            _ if withdrawn => Self::Withdrawn,
            _ if any => Self::PassedOver,
            TopicState::Dropped => Self::Withdrawn,
            TopicState::Decided => Self::Decided,
            TopicState::Draft | TopicState::Open => Self::Stands,
        }
    }
}

refusals! {
    #[derive(Copy)]
    pub enum IdeaRefusal {
        /// The need is not an idea, or is withdrawn or private.
        Unfit => Conflict("refusal-idea-unfit"),
        /// The idea already has an open or chosen option.
        Already => Conflict("refusal-idea-already"),
        KeepsTitle => Invalid("proposal-keeps-title"),
    }
}

/// Checks that an idea can be turned into an option. `earlier` is the outcome of the option that the idea became
/// before, if any.
pub fn check_can_become_option(need: &Need, earlier: Option<IdeaOutcome>) -> Result<(), IdeaRefusal> {
    if need.door != NeedEntryPoint::Idea || need.is_confidential() || need.state == NeedState::Withdrawn {
        return Err(IdeaRefusal::Unfit);
    }
    if matches!(earlier, Some(IdeaOutcome::Stands | IdeaOutcome::Chosen)) { Err(IdeaRefusal::Already) } else { Ok(()) }
}

impl Waits for IdeaLinks {
    /// Whether the proposal stands as an option, or the petition's assembly is called.
    type Known = bool;
    fn waits(&self, is_taken_up: &bool) -> Vec<PendingTask> {
        self.proposal.iter().flat_map(|one| one.list_pending_tasks(self.given_for, *is_taken_up)).collect()
    }
}

impl Public for IdeaLinks {
    fn public(&self) -> Option<SearchListing> {
        let shown = self.proposal.as_ref().filter(|proposal| proposal.is_shown())?;
        let heading = SearchResultHeading::new(SearchListingKind::Proposal, shown.since);

        Some(
            heading
                .with_title(&shown.title)
                .with_place(shown.place)
                .into_root_listing()
                .with_searchable_texts([&shown.words]),
        )
    }
}

impl Auditable for IdeaLinks {
    const NOUN: EntityKind = EntityKind::Idea;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn shown(&self) -> DossierTextVisibility {
        if self.proposal.as_ref().is_some_and(Proposal::is_shown) {
            DossierTextVisibility::Texts(&["title", "words"])
        } else {
            DossierTextVisibility::Nothing
        }
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_text_digest("need", &self.need.to_string());
        sheet.write_optional_id("given_for", self.given_for);
        sheet.write_optional_id("option", self.option);
        if let Some(proposal) = &self.proposal {
            proposal.write_facts(sheet);
        }
    }
}

impl IdeaLinks {
    /// People backed a public proposal in its own words.
    pub const fn check_may_be_reworded(&self) -> Result<(), IdeaRefusal> {
        if self.proposal.is_some() { Err(IdeaRefusal::KeepsTitle) } else { Ok(()) }
    }
}
