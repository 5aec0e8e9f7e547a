//! The public listing of an entity: the text, title, place and day under which everybody can find it. Search, feeds and
//! the API's lists are derived from it.

use crate::id::{Id, PlaceId};
use crate::record::public_parts::PublicPartKind;
use crate::stage::Stage;
use crate::time::Day;
use crate::{decide, moderation, people, record, rules, share, str_enum};
use uuid::Uuid;

str_enum! {
    /// The type of a search hit or feed entry.
    pub enum SearchListingKind = "search-kind" {
        /// A matter (a community issue) with its residents' requests, answers, topics and options.
        Matter = "matter",
        /// A resolution that is not void.
        Resolution = "resolution",
        /// A public notice with the answers to objections.
        Posting = "posting",
        /// An announcement with its answered questions.
        Announcement = "announcement",
        /// The current edition of a case study.
        Case = "case",
        /// A resident's proposal that its review has shown.
        Proposal = "proposal",
        /// A priority vote with its options.
        Poll = "poll",
        /// The question of an opinion-gathering conversation.
        Conversation = "conversation",
        /// A panel drawn by lot.
        Panel = "panel",
        /// A formal meeting with its agenda and motions.
        Meeting = "meeting",
        /// An informal meeting with the points raised.
        Talk = "talk",
        /// A published project with its change orders.
        Project = "project",
        /// A small construction job that needs no formal meeting.
        Doorstep = "doorstep",
        /// One day's entry in a construction diary.
        Works = "works",
        /// An acceptance inspection with its defects.
        Acceptance = "acceptance",
        /// A village's application for a project subsidy, with its payments.
        Claim = "claim",
        /// A project's final financial statement, with the answers to objections.
        FinalAccount = "final_account",
        /// A facility with the answers to fault reports.
        Facility = "facility",
        /// A users' agreement on maintaining a facility.
        Convention = "convention",
        /// A duty roster with the tasks of its shifts.
        Roster = "roster",
        /// The questions of a survey.
        Survey = "survey",
        /// A corrective action for a problem found during evaluation.
        Rectification = "rectification",
        /// An organisation in the register.
        Organisation = "organisation",
        /// A planned or held activity.
        Activity = "activity",
        PracticeBase = "practice_base",
        Programme = "programme",
        /// A place's own theme within a programme.
        LocalBrand = "local_brand",
        /// A task of a programme.
        Task = "task",
        /// An approved bill, with its payee if that is a firm.
        Bill = "bill",
        /// A notice that a feature is being retired.
        Retirement = "retirement",
    }
}

/// Declares which of an entity's data is publicly searchable. Every entity type implements it.
pub trait Public {
    /// Whether any entity of this type is indexed for search. If not, writes skip the index statement.
    const LISTED: bool = true;

    /// Returns the public listing, or `None` for a draft and for anything private. Never include a field that may name
    /// a person, even if a page shows it.
    fn public(&self) -> Option<SearchListing>;

    /// What its public page shows besides the listing. A restore that brings one of these back tells the keeper.
    fn list_unindexed_parts(&self) -> Vec<(PublicPartKind, String)> {
        Vec::new()
    }

    /// Returns the listing to store in the search index, if any.
    fn searched(&self) -> Option<SearchListing> {
        self.public().filter(|listing| listing.searched)
    }
}

/// Keeps only the public entities, in order.
pub fn filter_public_entities<N: Public>(mut nouns: Vec<N>) -> Vec<N> {
    nouns.retain(|one| one.public().is_some());
    nouns
}

/// The public, searchable data of one entity.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SearchListing {
    /// The parent entity. The listing is found only if the parent is public too.
    pub parent: Option<Uuid>,
    /// `None` for a child entity whose text is indexed as part of its parent's.
    pub heading: Option<SearchResultHeading>,
    /// The searchable text, one line per field.
    pub text: String,
    /// `false` if the entity appears only in its own type's list and in its matter's history.
    pub searched: bool,
}

/// The kind, date, title and place of a listing that is a search result of its own. A `None` field is inherited from
/// the nearest parent entity that has a value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SearchResultHeading {
    pub kind: SearchListingKind,
    /// The date of the event or publication.
    pub day: Day,
    pub title: Option<String>,
    pub place: Option<PlaceId>,
    /// The public number of a matter or a facility.
    pub number: Option<String>,
    pub stage: Option<Stage>,
}

impl SearchResultHeading {
    /// Creates a heading without title, place, number and stage. These are inherited from the parent entities unless
    /// set.
    pub const fn new(kind: SearchListingKind, day: Day) -> Self {
        Self { kind, day, title: None, place: None, number: None, stage: None }
    }

    #[must_use]
    pub fn with_title(self, title: &str) -> Self {
        Self { title: Some(title.to_owned()), ..self }
    }

    #[must_use]
    pub fn with_place(self, place: PlaceId) -> Self {
        Self { place: Some(place), ..self }
    }

    /// Fills in the missing values from a parent's heading.
    #[must_use]
    pub fn fill_missing_from_parent(self, parent: Self) -> Self {
        Self {
            title: self.title.or(parent.title),
            place: self.place.or(parent.place),
            number: self.number.or(parent.number),
            stage: self.stage.or(parent.stage),
            ..self
        }
    }

    /// Creates the listing of an entity with a parent.
    pub fn into_child_listing<T>(self, parent: Id<T>) -> SearchListing {
        self.into_listing_with_optional_parent(Some(parent))
    }

    /// Creates the listing of an entity with an optional parent.
    pub fn into_listing_with_optional_parent<T>(self, parent: Option<Id<T>>) -> SearchListing {
        SearchListing { parent: parent.map(Id::uuid), ..self.into_root_listing() }
    }

    /// Creates the listing of an entity without a parent. The heading must have a place.
    pub const fn into_root_listing(self) -> SearchListing {
        SearchListing { parent: None, heading: Some(self), text: String::new(), searched: true }
    }
}

impl SearchListing {
    /// The listing of an entity that stays public but is not indexed, because it is outdated or has no text of its own.
    pub const UNINDEXED: Self = Self { parent: None, heading: None, text: String::new(), searched: false };

    /// Returns this listing if `current`, or else `UNINDEXED`.
    #[must_use]
    pub fn unindexed_unless(self, current: bool) -> Self {
        if current { self } else { Self::UNINDEXED }
    }

    /// Creates the listing of an entity that is shown on its parent's page and found with it.
    pub fn new_part_of_parent<T>(parent: Id<T>) -> Self {
        Self { parent: Some(parent.uuid()), heading: None, text: String::new(), searched: true }
    }

    /// Appends searchable texts from an array, an `Option` or any other iterator.
    #[must_use]
    pub fn with_searchable_texts<'t>(mut self, texts: impl IntoIterator<Item = &'t String>) -> Self {
        for text in texts.into_iter().filter(|text| !text.is_empty()) {
            if !self.text.is_empty() {
                self.text.push('\n');
            }
            self.text.push_str(text);
        }
        self
    }
}

macro_rules! unlisted {
    ($($noun:ty,)*) => {$(
        impl Public for $noun {
            const LISTED: bool = false;
            fn public(&self) -> Option<SearchListing> {
                None
            }
        }
    )*};
}

unlisted! {
    // Cash book entities are not indexed: they are listed on the cash book pages, and thousands of them would crowd
    // matters out of the search results.
    crate::cash::cashbook::Cashbook,
    crate::cash::hold::FundReservation,
    crate::cash::movement::Movement,
    crate::cash::purse::Purse,
    crate::cash::till::Till,
    // These entities concern a person, so they are not listed in search or feeds. A page may show public thanks with
    // consent, but a copy in a feed would outlive that consent.
    crate::intake::answer::AnswerDelivery,
    crate::intake::follow_up::FollowUp,
    decide::annex::MinutesAnnex,
    decide::attendance::Attendance,
    decide::roll::VoterRegister,
    people::account::Account,
    people::card::Card,
    people::consent::Consent,
    people::credential::Credential,
    people::household::Household,
    people::membership::Membership,
    people::resident::Resident,
    people::roll_import::ResidentRegisterImport,
    people::standing::Appointment,
    share::honour::Honour,
    crate::cash::levy::HouseholdLevyDue,
    crate::cash::levy::Receipt,
    crate::cash::levy::LevyReliefRequest,
    moderation::clearance::FindingClearance,
    crate::revision::Revision,
    crate::people::hand_over::HandOver,
    moderation::removal::TakedownRequest,
    // These entities have no listing of their own: users find them through their meeting and matter.
    decide::motion::MotionVoteCount,
    crate::intake::open311::inbound::InboundRequest,
    crate::intake::open311::inbound::RequestNote,
    crate::intake::open311::outbound::OutboundRequest,
    crate::intake::open311::partner::Partner,
    crate::intake::danger::Danger,
    crate::build::resource::Resource,
    crate::programme::annual_report::AnnualReport,
    decide::sounding::StrawPoll,
    crate::intake::referral::ReferralStep,
    people::responsibility::Responsibility,
    record::dossier::Dossier,
    crate::cash::audit_bundle::AuditBundle,
    // These entities are not listed in search or feeds: they describe the county's setup and have their own directory
    // pages.
    crate::intake::duty_phone::DutyPhone,
    crate::intake::remit::RoutingRule,
    crate::map::layer::Layer,
    people::factor_rule::SecondFactorPolicy,
    people::should_build::AssociationNeededJudgement,
    rules::ActivationRecord,
    rules::overlay::LocalPackVersion,
}
