//! The assemblies and meetings that the law empowers to decide, how votes are counted in each, and what each decides.

use crate::str_enum;

str_enum! {
    /// An assembly or meeting that the law empowers to make decisions.
    pub enum DecisionBody = "body" {
        /// Villagers' assembly (村民会议).
        VillagersAssembly = "villagers_assembly",
        /// Villagers' representatives' meeting (村民代表会议).
        VillagersReps = "villagers_rep_meeting",
        /// Villagers' group meeting (村民小组会议).
        GroupMeeting = "group_meeting",
        /// Residents' assembly of an urban community (居民会议).
        ResidentsAssembly = "residents_assembly",
        /// Residents' representatives' meeting (居民代表会议).
        ResidentsReps = "residents_rep_meeting",
        /// Members' assembly of a rural collective (成员大会).
        CollectiveAssembly = "collective_assembly",
        /// Its representatives' assembly (成员代表大会).
        CollectiveReps = "collective_rep_meeting",
        /// Owners' assembly (业主大会).
        OwnersAssembly = "owners_assembly",
    }
    /// The unit that one vote represents: a person, a household or an owner.
    pub enum VoteCountingMode = "mode" {
        /// One person, one vote.
        Person = "person",
        /// One household, one vote.
        Household = "household",
        /// One owner, one vote; the area owned is counted too.
        Area = "area",
    }
    /// The category of a motion, for cases in which the law sets stricter requirements.
    pub enum MotionCategory = "item" {
        /// Any motion without stricter requirements.
        General = "general",
        /// Items 6 to 8 of Civil Code art. 278: raising the repair fund, rebuilding, changing the use of common parts.
        OwnersSpecial = "owners_special",
        /// Granting the collective's benefits to a non-member (Collective Organisations Law art. 15).
        NonMemberRights = "non_member_rights",
        /// The charter of self-government and the village rules, which only the assembly may make or change (Villagers'
        /// Committees Law art. 31).
        VillageRules = "village_rules",
        /// A hamlet's own property, on which its group follows the collective's law (Collective Organisations Law
        /// art. 64). It follows from what is to be decided, so nobody chooses it.
        HamletProperty = "hamlet_property",
    }
    /// The subject of a matter, which determines the deciding body. The first six follow the Villagers' Committees Law
    /// art. 28.
    pub enum DecisionSubject = "affair" {
        /// Planning, building, and the contract for public works.
        Construction = "construction",
        /// A plan to raise money or labour from households.
        Levy = "levy",
        /// Who gets an allowance for lost work, and how much.
        Allowance = "allowance",
        /// The use of money and goods that came from the collective.
        CollectiveIncome = "collective_income",
        /// Who receives social assistance, and how.
        Assistance = "assistance",
        /// Any other public affair.
        Other = "other",
        /// The charter of self-government and the village rules.
        Rules = "rules",
        /// The property of a rural collective and the rights of its members.
        CollectiveProperty = "collective_property",
        /// The plan for sharing a year's proceeds.
        Distribution = "distribution",
        /// Property that belongs to one hamlet (villagers' group) alone (Civil Code art. 262).
        HamletProperty = "hamlet_property",
        /// The common property of home owners (Civil Code art. 278).
        CommonParts = "common_parts",
    }
    /// Who convenes a meeting.
    pub enum Convener = "convener" {
        VillagersCommittee = "villagers_committee",
        ResidentsCommittee = "residents_committee",
        /// The head of the villagers' group.
        GroupHead = "group_head",
        /// The board of the collective.
        CollectiveBoard = "collective_board",
        OwnersCommittee = "owners_committee",
    }
    /// Who may demand that a meeting be convened.
    pub enum MeetingPetitioner = "petitioner" {
        /// The villagers, residents or owners themselves.
        Members = "members",
        /// The representatives of the households.
        HouseholdReps = "household_reps",
        /// The elected representatives.
        Reps = "reps",
    }
    /// A body that the law or a county may require to act before the decision.
    pub enum PreliminaryStepBody = "step-body" {
        /// The Party branch makes the proposal.
        Branch = "branch",
        /// The Party branch committee and the villagers' committee discuss the proposal.
        TwoCommittees = "two_committees",
        /// The Party branch's members review the proposal at a meeting.
        MembersMeeting = "members_meeting",
        /// The assembly authorises its representatives to decide (Villagers' Committees Law art. 28, Residents'
        /// Committees Law art. 30).
        Authorisation = "authorisation",
        /// The Party organisation, as a body, studies an important matter first. The step names no person.
        FirstStudy = "first_study",
    }
}

impl DecisionBody {
    /// The counting modes that this body may use.
    pub const fn allowed_counting_modes(self) -> &'static [VoteCountingMode] {
        match self {
            // In these bodies either all adults vote, or one person per household (Villagers' Committees Law art. 26,
            // 32; Residents' Committees Law art. 27).
            Self::VillagersAssembly | Self::GroupMeeting | Self::ResidentsAssembly => {
                &[VoteCountingMode::Person, VoteCountingMode::Household]
            }
            Self::VillagersReps | Self::ResidentsReps | Self::CollectiveAssembly | Self::CollectiveReps => {
                &[VoteCountingMode::Person]
            }
            Self::OwnersAssembly => &[VoteCountingMode::Area],
        }
    }

    /// Whether the body consists of representatives rather than of everybody concerned.
    pub const fn is_representative(self) -> bool {
        matches!(self, Self::VillagersReps | Self::CollectiveReps | Self::ResidentsReps)
    }

    /// Whether this body decides motions of that category.
    pub fn decides_category(self, item: MotionCategory) -> bool {
        self.motion_categories().contains(&item) || (self, item) == (Self::GroupMeeting, MotionCategory::HamletProperty)
    }

    /// The categories among which the mover of a motion chooses.
    pub const fn motion_categories(self) -> &'static [MotionCategory] {
        match self {
            Self::VillagersAssembly => &[MotionCategory::General, MotionCategory::VillageRules],
            Self::CollectiveAssembly => &[MotionCategory::General, MotionCategory::NonMemberRights],
            Self::OwnersAssembly => &[MotionCategory::General, MotionCategory::OwnersSpecial],
            _ => &[MotionCategory::General],
        }
    }

    /// The default conveners, used if no rule in force names any: the body's own committee or board.
    pub const fn default_conveners(self) -> &'static [Convener] {
        match self {
            Self::VillagersAssembly | Self::VillagersReps => &[Convener::VillagersCommittee],
            Self::GroupMeeting => &[Convener::GroupHead, Convener::VillagersCommittee],
            Self::ResidentsAssembly | Self::ResidentsReps => &[Convener::ResidentsCommittee],
            Self::CollectiveReps | Self::CollectiveAssembly => &[Convener::CollectiveBoard],
            Self::OwnersAssembly => &[Convener::OwnersCommittee],
        }
    }
}
