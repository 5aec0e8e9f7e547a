//! Organisations: committees, councils, associations and their branches. Their kind and state are stored, but nothing
//! about their members (limit E1).

use crate::id::{MatterId, OrganisationId, PlaceId};
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::public_parts::PublicPartKind;
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::refusals;
use crate::str_enum;
use crate::text;
use crate::time::Day;
use crate::wait::never_waits;
use uuid::Uuid;

/// Maximum length of an organisation's name, in characters.
pub const NAME_CHARS_MAX: usize = 60;
/// Maximum length of the office's contact details, in characters.
pub const CONTACT_CHARS_MAX: usize = 60;

str_enum! {
    pub enum OrganisationKind = "organisation-kind" {
        /// Village Party organisation or Party branch, as a body.
        PartyBranch = "party_branch",
        /// Villagers' committee.
        VillagersCommittee = "villagers_committee",
        /// Residents' committee.
        ResidentsCommittee = "residents_committee",
        /// Village affairs supervision committee.
        SupervisionCommittee = "supervision_committee",
        /// Villagers' council of a hamlet.
        VillagersCouncil = "villagers_council",
        /// Rural collective economic organisation.
        Collective = "collective",
        /// Owners' committee.
        OwnersCommittee = "owners_committee",
        /// Volunteer team.
        VolunteerTeam = "volunteer_team",
        /// Weddings-and-funerals council.
        CeremonyCouncil = "ceremony_council",
        /// A construction team made up of residents (施工队).
        WorkTeam = "work_team",
        /// Residents who watch over the quality of works.
        MonitoringGroup = "monitoring_group",
        /// Chamber of commerce.
        Chamber = "chamber",
        /// Association of Non-Party Intellectuals.
        Intellectuals = "intellectuals",
        /// Association of New Social Strata.
        NewStrata = "new_strata",
        /// Association or council of hometown supporters.
        Worthies = "worthies",
        /// The group that leads a programme (领导小组).
        LeadingGroup = "leading_group",
        /// Office of the government.
        Office = "office",
        /// Water station, power station or another public service.
        Utility = "utility",
        /// School or kindergarten.
        School = "school",
        /// Firm or cooperative.
        Firm = "firm",
        Other = "other",
    }
    pub enum OrganisationState = "organisation-state" {
        /// Being set up.
        Preparing = "preparing",
        Established = "established",
        /// Active.
        Running = "running",
        /// Inactive.
        Dormant = "dormant",
        Dissolved = "dissolved",
    }
}

impl OrganisationKind {
    /// Whether the name or phone of a person acting for this kind of organisation may be stored. For the excluded
    /// kinds, that could reveal politics or religion.
    pub const fn can_store_contact_person(self) -> bool {
        !self.is_association() && !matches!(self, Self::PartyBranch | Self::WorkTeam | Self::Other)
    }

    /// Whether it handles the matters of its place without a line in the matrix.
    pub const fn runs_its_place(self) -> bool {
        matches!(self, Self::VillagersCommittee | Self::ResidentsCommittee | Self::VillagersCouncil)
    }

    /// Whether it stays behind when its place is merged into another.
    pub const fn is_organ_of_its_place(self) -> bool {
        matches!(
            self,
            Self::PartyBranch
                | Self::VillagersCommittee
                | Self::ResidentsCommittee
                | Self::SupervisionCommittee
                | Self::Collective
        )
    }

    pub const fn can_host_surveys(self) -> bool {
        self.is_association() || matches!(self, Self::LeadingGroup)
    }

    /// Whether this kind is an association, which can have branches.
    pub const fn is_association(self) -> bool {
        matches!(self, Self::Chamber | Self::Intellectuals | Self::NewStrata | Self::Worthies)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Organisation {
    pub id: OrganisationId,
    pub kind: OrganisationKind,
    pub name: String,
    pub place: PlaceId,
    pub parent: Option<OrganisationId>,
    /// Whether this is a branch of its parent association.
    pub branch: bool,
    /// Contact details of the office: a job title or an office number, never a personal one.
    pub contact: Option<String>,
    pub state: OrganisationState,
    /// The day on which the current state began.
    pub since: Day,
    /// Number or title of the document that set the organisation up.
    pub document: Option<String>,
    pub version: i64,
}

refusals! {
    #[derive(Copy)]
    pub enum OrganisationRefusal {
        /// Only an association has branches, and a branch is of its parent's kind.
        Branch => Invalid("refusal-organisation-branch").field("parent"),
        /// The organisation would be its own parent.
        OwnParent => Invalid("refusal-organisation-own-parent").field("parent"),
        /// The state transition is not allowed.
        OutOfOrder { from: OrganisationState, to: OrganisationState } => Conflict("refusal-organisation-out-of-order").field("state")
            .values(from, to),
        /// The date is in the future.
        DayToCome => Invalid("refusal-organisation-day-to-come").field("since"),
        /// The date is before the last state change.
        TooEarly { from: Day } => Invalid("refusal-organisation-too-early").field("since").values(from),
        NameTaken => Invalid("refusal-organisation-name-taken").field("name"),
        /// Open work must end or pass to a successor first.
        WorkIsOpen => Conflict("refusal-organisation-work-is-open").field("state"),
    } wraps {
        Text(TextFieldError),
    }
}

crate::steps! {
    OrganisationStep for Organisation(body) -> OrganisationRefusal;
    Establish(KeepOrganisation):
        if body.state != OrganisationState::Preparing => OutOfOrder { from: body.state, to: OrganisationState::Established };
    Run(KeepOrganisation): if !matches!(body.state, OrganisationState::Established | OrganisationState::Dormant)
        => OutOfOrder { from: body.state, to: OrganisationState::Running };
    Rest(KeepOrganisation): if !body.is_at_work() => OutOfOrder { from: body.state, to: OrganisationState::Dormant };
    Dissolve(KeepOrganisation):
        if body.state == OrganisationState::Dissolved => OutOfOrder { from: body.state, to: OrganisationState::Dissolved };
}

#[derive(Clone, Copy, Debug)]
pub struct OrganisationForm<'a> {
    pub kind: OrganisationKind,
    pub name: &'a str,
    pub place: PlaceId,
    pub parent: Option<&'a Organisation>,
    pub branch: bool,
    /// Contact details of the office.
    pub contact: &'a str,
}

/// Creates an organisation in the `Preparing` state.
pub fn create_organisation(
    id: OrganisationId,
    form: &OrganisationForm<'_>,
    today: Day,
) -> Result<Organisation, Vec<OrganisationRefusal>> {
    let mut faults = ValidationErrors::<OrganisationRefusal>::default();
    let name = faults.take_value_or_add_error(
        text::parse_line(form.name, NAME_CHARS_MAX).map_err(TextFieldError::for_field("name")),
    );
    let contact = faults.take_value_or_add_error(
        text::parse_optional_line(form.contact, CONTACT_CHARS_MAX).map_err(TextFieldError::for_field("contact")),
    );
    if form.parent.is_some_and(|parent| parent.id == id) {
        faults.add(OrganisationRefusal::OwnParent);
    }
    let fits = form.parent.is_some_and(|parent| parent.kind == form.kind && form.kind.is_association());
    if form.branch && !fits {
        faults.add(OrganisationRefusal::Branch);
    }
    let organisation = (|| {
        Some(Organisation {
            id,
            kind: form.kind,
            name: name?,
            place: form.place,
            parent: form.parent.map(|parent| parent.id),
            branch: form.branch,
            contact: contact?,
            state: OrganisationState::Preparing,
            since: today,
            version: 1,
            document: None,
        })
    })();
    faults.into_result(organisation)
}

impl Organisation {
    pub const fn can_hold_activities(&self) -> bool {
        !matches!(self.state, OrganisationState::Preparing | OrganisationState::Dissolved)
    }

    pub const fn is_at_work(&self) -> bool {
        matches!(self.state, OrganisationState::Established | OrganisationState::Running)
    }

    /// Whether it may call talks, announce, pledge and introduce at the place whose ancestors are `path`.
    pub fn organises_residents_at(&self, path: &[PlaceId]) -> bool {
        (self.kind.can_host_surveys() || self.kind == OrganisationKind::VillagersCouncil)
            && self.is_at_work()
            && path.contains(&self.place)
    }

    /// Whether a programme's tasks can entitle it to announce, survey and select. A firm or a school that has a task stays without.
    pub const fn can_carry_programme(&self) -> bool {
        matches!(self.kind, OrganisationKind::Office) && self.is_at_work()
    }

    /// Whether a "who does it" field of the organisation's own talk means the organisation, as 理事会 means 柳塆理事会.
    pub fn is_called(&self, name: &str) -> bool {
        name.chars().count() > 1 && self.name.contains(name)
    }

    /// Its parent always can. Otherwise the same office keeps both, and no organisation may end up below itself.
    pub fn can_succeed(&self, old: &Self) -> bool {
        if old.parent == Some(self.id) {
            return self.state != OrganisationState::Dissolved;
        }

        self.id != old.id
            && self.is_at_work()
            && self.place == old.place
            && (self.parent.is_none() || self.parent == old.parent)
    }

    /// Forms offer an organisation by its name and place. `neighbours` are those of its place that are not dissolved.
    pub fn check_name_is_free(&self, neighbours: &[Self]) -> Result<(), OrganisationRefusal> {
        let is_taken = neighbours.iter().any(|other| other.id != self.id && text::looks_same(&other.name, &self.name));
        if is_taken { Err(OrganisationRefusal::NameTaken) } else { Ok(()) }
    }

    pub fn with_document(self, typed: &str) -> Result<Self, OrganisationRefusal> {
        let document =
            text::parse_optional_line(typed, NAME_CHARS_MAX).map_err(TextFieldError::for_field("document"))?;
        Ok(Self { document, ..self })
    }

    /// The form that would register this organisation under `parent`.
    pub fn to_form<'a>(&'a self, parent: Option<&'a Self>) -> OrganisationForm<'a> {
        OrganisationForm {
            kind: self.kind,
            name: &self.name,
            place: self.place,
            parent,
            branch: self.branch,
            contact: self.contact.as_deref().unwrap_or_default(),
        }
    }

    /// Takes the typed values of `form`, and keeps its state.
    pub fn correct(&self, form: &OrganisationForm<'_>) -> Result<Self, Vec<OrganisationRefusal>> {
        let Self { kind, name, place, parent, branch, contact, .. } = create_organisation(self.id, form, self.since)?;
        Ok(Self { kind, name, place, parent, branch, contact, ..self.clone() })
    }

    /// The register has one kind for a township's government and for its stations.
    pub fn is_government(&self) -> bool {
        self.kind == OrganisationKind::Office && ["政府", "办事处"].iter().any(|end| self.name.ends_with(end))
    }

    /// The part of its place's path whose offices keep its entry and its accounts. A committee does not keep its own supervision.
    pub fn list_keeping_places<'p>(&self, path: &'p [PlaceId]) -> &'p [PlaceId] {
        path.get(usize::from(self.kind == OrganisationKind::SupervisionCommittee)..).unwrap_or_default()
    }

    /// Its first activity or talk makes it active. The day of its founding stays.
    pub fn mark_active(&self) -> Option<Self> {
        (self.state == OrganisationState::Established)
            .then(|| Self { state: OrganisationState::Running, ..self.clone() })
    }

    /// Changes the state, effective on the day `on`.
    pub fn transition_to(&self, to: OrganisationState, on: Day, today: Day) -> Result<Self, OrganisationRefusal> {
        self.check_step(match to {
            OrganisationState::Preparing => return Err(OrganisationRefusal::OutOfOrder { from: self.state, to }),
            OrganisationState::Established => OrganisationStep::Establish,
            OrganisationState::Running => OrganisationStep::Run,
            OrganisationState::Dormant => OrganisationStep::Rest,
            OrganisationState::Dissolved => OrganisationStep::Dissolve,
        })?;
        if on > today {
            return Err(OrganisationRefusal::DayToCome);
        }
        if on < self.since {
            return Err(OrganisationRefusal::TooEarly { from: self.since });
        }
        Ok(Self { state: to, since: on, ..self.clone() })
    }
}

never_waits!(Organisation);

impl Auditable for Organisation {
    const NOUN: EntityKind = EntityKind::Organisation;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_enum("kind", self.kind);
        sheet.write_text_digest("name", &self.name);
        sheet.write_id("place", self.place);
        sheet.write_optional_id("parent", self.parent);
        sheet.write_bool("branch", self.branch);
        sheet.write_optional_text_digest("contact", self.contact.as_deref());
        sheet.write_enum("state", self.state);
        sheet.write_day("since", self.since);
        if let Some(document) = &self.document {
            sheet.write_text_digest("document", document);
        }
    }
}

impl Public for Organisation {
    fn public(&self) -> Option<SearchListing> {
        Some(
            SearchResultHeading::new(SearchListingKind::Organisation, self.since)
                .with_title(&self.name)
                .with_place(self.place)
                .into_root_listing(),
        )
    }

    fn list_unindexed_parts(&self) -> Vec<(PublicPartKind, String)> {
        self.contact.iter().map(|contact| (PublicPartKind::Contact, contact.clone())).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::token::StrEnum;
    use OrganisationState::{Dissolved, Dormant, Established, Running};

    fn day(text: &str) -> Day {
        Day::parse(text).unwrap()
    }
    fn form(kind: OrganisationKind) -> OrganisationForm<'static> {
        OrganisationForm {
            kind,
            name: "示范县知联会",
            place: PlaceId::from(Uuid::from_u128(1)),
            parent: None,
            branch: false,
            contact: "",
        }
    }
    fn id(n: u128) -> OrganisationId {
        OrganisationId::from(Uuid::from_u128(n))
    }

    #[test]
    fn only_an_association_has_branches_and_they_are_of_its_kind() {
        let whole = create_organisation(id(1), &form(OrganisationKind::Intellectuals), day("2026-01-01")).unwrap();
        let branch = OrganisationForm { parent: Some(&whole), branch: true, ..form(OrganisationKind::Intellectuals) };
        assert!(create_organisation(id(2), &branch, day("2026-01-01")).unwrap().branch);
        let other = OrganisationForm { kind: OrganisationKind::NewStrata, ..branch };
        assert_eq!(create_organisation(id(2), &other, day("2026-01-01")).unwrap_err(), [OrganisationRefusal::Branch]);
        let orphan = OrganisationForm { parent: None, ..branch };
        assert_eq!(create_organisation(id(2), &orphan, day("2026-01-01")).unwrap_err(), [OrganisationRefusal::Branch]);
        assert_eq!(
            create_organisation(id(1), &branch, day("2026-01-01")).unwrap_err(),
            [OrganisationRefusal::OwnParent]
        );
    }

    #[test]
    fn an_organisation_goes_from_setting_up_to_work_and_may_fall_asleep_and_wake() {
        let new = create_organisation(id(1), &form(OrganisationKind::Worthies), day("2026-01-01")).unwrap();
        assert!(new.transition_to(Running, day("2026-02-01"), day("2026-04-01")).is_err());
        let mut now = new;
        for to in [Established, Running, Dormant, Running, Dissolved] {
            now = now.transition_to(to, day("2026-02-01"), day("2026-04-01")).unwrap();
        }
        assert!(now.transition_to(Running, day("2026-03-01"), day("2026-04-01")).is_err());
        assert!(now.transition_to(Established, day("2025-03-01"), day("2026-04-01")).is_err());
        let fresh = create_organisation(id(2), &form(OrganisationKind::Worthies), day("2026-01-01")).unwrap();
        let moved = |on| fresh.transition_to(Established, day(on), day("2026-04-01"));
        assert_eq!(moved("2026-04-02"), Err(OrganisationRefusal::DayToCome));
        assert_eq!(moved("2025-12-31"), Err(OrganisationRefusal::TooEarly { from: day("2026-01-01") }));
        assert_eq!(
            fresh.correct(&OrganisationForm { name: " 乡贤会 ", ..fresh.to_form(None) }).unwrap().name,
            "乡贤会"
        );
        assert!(fresh.correct(&OrganisationForm { name: "", ..fresh.to_form(None) }).is_err());
    }

    #[test]
    fn the_diagram_draws_what_an_organisation_can_do() {
        let first = create_organisation(id(1), &form(OrganisationKind::Worthies), day("2026-01-01")).unwrap();
        let at = |state| Organisation { state, ..first.clone() };
        let pairs =
            OrganisationState::ALL.iter().flat_map(|from| OrganisationState::ALL.iter().map(move |to| (*from, *to)));
        let steps =
            pairs.filter(|(from, to)| at(*from).transition_to(*to, day("2026-02-01"), day("2026-02-01")).is_ok());
        let page = include_str!("../../../../docs/reference/offices.md");
        crate::states::assert_matches_diagram(page, "organisation", OrganisationState::ALL, &[first.state], steps);
    }
}
