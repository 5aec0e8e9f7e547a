//! The generator's in-memory model of the county: places, residents, staff and rules.

use super::corpus::programme_works::ProgrammeWorks;
use super::corpus::story::VillageTerrain;
use super::sheet::StoredMedia;
use super::timeline::Timeline;
use civic::id::{AccountId, CountyId, MatterId, PlaceId};
use civic::people::consent::Consent;
use civic::people::household::Household;
use civic::people::organisation::Organisation;
use civic::people::place::{Place, PlaceAbbreviation};
use civic::people::roll_import::RegisteredResident;
use civic::people::standing::StaffRole;
use civic::record::Actor;
use civic::rules::{Rules, RulesInForce};
use civic::time::Day;

pub(super) struct CountyModel {
    /// The moment of generation.
    pub(super) when: Timeline,
    pub(super) county: CountyId,
    /// The county's own place, the root of all others.
    pub(super) root: Place,
    /// All rule packs, with the county's activations.
    pub(super) rules: Rules,
    /// The county officer.
    pub(super) officer: StaffMember,
    pub(super) townships: Vec<Township>,
    pub(super) organisations: Vec<Organisation>,
    pub(super) voices: Vec<StoredMedia>,
    /// Pictures for the showcase "flooded lane" matter.
    pub(super) pictures: Vec<StoredMedia>,
    pub(super) programme_works: Vec<BuiltWorks>,
}

/// Works of the programme's year, once they are generated.
#[derive(Clone, Copy)]
pub(super) struct BuiltWorks {
    pub(super) matter: MatterId,
    pub(super) texts: &'static ProgrammeWorks,
}

/// A town or township.
pub(super) struct Township {
    pub(super) place: Place,
    /// The township's officer.
    pub(super) officer: StaffMember,
    /// The township's villages and communities.
    pub(super) villages: Vec<Village>,
}

/// A village or community.
pub(super) struct Village {
    pub(super) place: Place,
    /// The village and its ancestors, innermost first.
    pub(super) path: Vec<PlaceId>,
    /// The prefix of the village's public numbers.
    pub(super) abbreviation: PlaceAbbreviation,
    /// The village's terrain.
    pub(super) ground: VillageTerrain,
    /// Whether the village is in the main town, where every scenario occurs.
    pub(super) main: bool,
    pub(super) hamlets: Vec<Hamlet>,
    pub(super) committee: StaffMember,
    pub(super) facilitator: StaffMember,
    /// A member of the supervision committee.
    pub(super) supervision: StaffMember,
    /// The elected representatives.
    pub(super) representatives: Vec<RegisteredResident>,
    /// Members of the rural collective, where the demo has one.
    pub(super) collective: Vec<RegisteredResident>,
    /// The home owners, if this community has an owners' assembly in the demo.
    pub(super) owners: Vec<RegisteredResident>,
    /// The elderly resident whom a demo visitor can play.
    pub(super) elder: Option<RegisteredResident>,
    /// The elderly resident's lasting consent, under which the facilitator acts for them.
    pub(super) standing: Option<Consent>,
    /// Residents who sign in with a phone.
    pub(super) phones: Vec<(AccountId, RegisteredResident)>,
}

pub(super) struct Hamlet {
    pub(super) place: Place,
    pub(super) homes: Vec<HouseholdWithMembers>,
}

/// A household with its members.
pub(super) struct HouseholdWithMembers {
    pub(super) household: Household,
    /// The household's members, as listed in the household register (roll).
    pub(super) people: Vec<RegisteredResident>,
}

/// A staff member with an account and a role.
#[derive(Clone, Debug)]
pub(super) struct StaffMember {
    pub(super) account: AccountId,
    pub(super) name: String,
    pub(super) role: StaffRole,
}

impl StaffMember {
    /// The staff member as an audit log actor.
    pub(super) fn to_audit_actor(&self) -> Actor {
        Actor { account: Some(self.account), role: Some(self.role) }
    }
}

impl CountyModel {
    pub(super) fn rules_in_force(&self, path: &[PlaceId], day: Day) -> RulesInForce<'_> {
        self.rules.rules_in_force_at(path, day)
    }
}

impl Village {
    pub(super) fn household_count(&self) -> usize {
        self.hamlets.iter().map(|hamlet| hamlet.homes.len()).sum()
    }

    /// Whether the village is so small that only its first hamlet can hold a meeting.
    pub(super) fn has_few_households(&self) -> bool {
        !self.main && self.hamlets.iter().skip(1).map(|hamlet| hamlet.homes.len()).sum::<usize>() < 31
    }

    pub(super) fn resident_count(&self) -> usize {
        self.hamlets.iter().flat_map(|hamlet| &hamlet.homes).map(|home| home.people.len()).sum()
    }

    /// Drops the residents to free memory, once the village's data is generated.
    pub(super) fn free_resident_data(&mut self) {
        self.hamlets.iter_mut().for_each(|hamlet| hamlet.homes = Vec::new());
        self.representatives = Vec::new();
        self.collective = Vec::new();
        self.owners = Vec::new();
        self.phones = Vec::new();
    }

    /// The place path of the village or one of its hamlets, innermost first.
    pub(super) fn place_path_of(&self, place: PlaceId) -> Vec<PlaceId> {
        let mut path = self.path.clone();
        if place != self.place.id {
            path.insert(0, place);
        }
        path
    }

    /// The Chinese name of the village's or community's committee.
    pub(super) fn committee_name(&self) -> &'static str {
        if self.ground == VillageTerrain::Town { "居委会" } else { "村委会" }
    }
}

impl HouseholdWithMembers {
    /// The members who are adults on that day.
    pub(super) fn adults(&self, day: Day) -> impl Iterator<Item = &RegisteredResident> {
        self.people.iter().filter(move |listed| listed.resident.is_adult_on(day))
    }
}
