//! Practice bases: sites where organisations and residents work together. Each base lists the needs it serves and the
//! consultation meetings held there, and is judged by them.

use super::organisation::Organisation;
use crate::id::{BaseId, MatterId, OrganisationId, PlaceId};
use crate::programme::evidence::{self, EvidenceLink};
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::refusals;
use crate::str_enum;
use crate::text;
use crate::time::Day;
use crate::wait::never_waits;
use uuid::Uuid;

/// Maximum length of a base's name, in characters.
pub const NAME_CHARS_MAX: usize = 40;
/// Maximum length of the services or results text, in characters.
pub const DESCRIPTION_CHARS_MAX: usize = 800;
/// Maximum number of partner organisations per base.
pub const PARTNERS_MAX: usize = 12;

str_enum! {
    pub enum PracticeBaseTheme = "base-theme" {
        /// Local business, such as tea, fish or guest rooms.
        Industry = "industry",
        /// Appearance of the place, water and waste.
        Environment = "environment",
        /// Festivals, crafts and books.
        Culture = "culture",
        /// Care for the old, the young and the ill.
        Care = "care",
        /// Training and education.
        Skills = "skills",
        Other = "other",
    }
    pub enum PracticeBaseState = "base-state" {
        Preparing = "preparing",
        Running = "running",
        Paused = "paused",
        /// Ended. The base's page stays visible.
        Ended = "ended",
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PracticeBase {
    pub id: BaseId,
    /// The village or hamlet in which the base lies.
    pub place: PlaceId,
    pub name: String,
    pub theme: PracticeBaseTheme,
    /// The organisation that runs the base.
    pub host: OrganisationId,
    /// The organisations that take part.
    pub partners: Vec<OrganisationId>,
    /// The services on offer.
    pub services: String,
    /// The results so far.
    pub results: Option<String>,
    /// Links to the public matters, meetings and notices that show which needs the base serves and which consultations
    /// it held.
    pub links: Vec<EvidenceLink>,
    pub state: PracticeBaseState,
    pub since: Day,
    pub version: i64,
}

refusals! {
    #[derive(Copy)]
    pub enum PracticeBaseRefusal {
        /// The host organisation is still being set up, or is dissolved.
        HostNotAtWork => Invalid("refusal-base-host-not-at-work").field("host"),
        /// The host is among the partners.
        HostIsPartner => Invalid("refusal-base-host-is-partner").field("partners"),
        /// Too many partners.
        TooMany { max: usize } => Invalid("refusal-base-too-many").field("partners").values(max),
        /// A running base must link to at least one matter that it serves and one meeting held there.
        ServesNobody => Invalid("refusal-base-serves-nobody").field("links"),
        /// The state transition is not allowed.
        OutOfOrder { from: PracticeBaseState, to: PracticeBaseState } => Conflict("refusal-base-out-of-order").field("state").values(from, to),
        /// The date is before the last state change.
        TooEarly { from: Day } => Invalid("refusal-base-too-early").field("since").values(from),
        /// The date is in the future.
        DayToCome => Invalid("refusal-base-day-to-come").field("since"),
        Ended => Conflict("refusal-base-ended"),
    } wraps {
        Text(TextFieldError),
    }
}

crate::steps! {
    PracticeBaseStep for PracticeBase(base) -> PracticeBaseRefusal;
    Edit(KeepOrganisation): if base.state == PracticeBaseState::Ended => Ended;
    Run(KeepOrganisation):
        if !matches!(base.state, PracticeBaseState::Preparing | PracticeBaseState::Paused)
            => OutOfOrder { from: base.state, to: PracticeBaseState::Running },
        if !base.has_matter_and_meeting_links() => ServesNobody;
    Pause(KeepOrganisation):
        if base.state != PracticeBaseState::Running => OutOfOrder { from: base.state, to: PracticeBaseState::Paused };
    End(KeepOrganisation):
        if base.state == PracticeBaseState::Ended => OutOfOrder { from: base.state, to: PracticeBaseState::Ended };
}

#[derive(Clone, Debug)]
pub struct PracticeBaseForm {
    pub name: String,
    pub theme: PracticeBaseTheme,
    pub partners: Vec<OrganisationId>,
    pub services: String,
    /// The results so far, or empty.
    pub results: String,
    /// Links to the needs served and consultations held.
    pub links: Vec<EvidenceLink>,
}

struct ValidatedPracticeBaseForm {
    name: String,
    partners: Vec<OrganisationId>,
    services: String,
    results: Option<String>,
    links: Vec<EvidenceLink>,
}

fn validate_form(
    form: &PracticeBaseForm,
    host: OrganisationId,
    faults: &mut ValidationErrors<PracticeBaseRefusal>,
) -> Option<ValidatedPracticeBaseForm> {
    let name = faults.take_value_or_add_error(
        text::parse_line(&form.name, NAME_CHARS_MAX).map_err(TextFieldError::for_field("name")),
    );
    let services = faults.take_value_or_add_error(
        text::parse_multiline_text(&form.services, DESCRIPTION_CHARS_MAX)
            .map_err(TextFieldError::for_field("services")),
    );
    let results = faults.take_value_or_add_error(
        text::parse_optional_multiline_text(&form.results, DESCRIPTION_CHARS_MAX)
            .map_err(TextFieldError::for_field("results")),
    );
    let mut partners: Vec<OrganisationId> = Vec::new();
    for partner in &form.partners {
        if *partner == host {
            faults.add(PracticeBaseRefusal::HostIsPartner);
        } else if !partners.contains(partner) {
            partners.push(*partner);
        }
    }
    if partners.len() > PARTNERS_MAX {
        faults.add(PracticeBaseRefusal::TooMany { max: PARTNERS_MAX });
    }
    let links = evidence::dedup_evidence_links(&form.links);
    Some(ValidatedPracticeBaseForm { name: name?, partners, services: services?, results: results?, links })
}

/// Creates a base in the `Preparing` state, run by `host`.
pub fn create_practice_base(
    id: BaseId,
    place: PlaceId,
    host: &Organisation,
    form: &PracticeBaseForm,
    today: Day,
) -> Result<PracticeBase, Vec<PracticeBaseRefusal>> {
    let mut faults = ValidationErrors::<PracticeBaseRefusal>::default();
    if !host.can_hold_activities() {
        faults.add(PracticeBaseRefusal::HostNotAtWork);
    }
    let base = validate_form(form, host.id, &mut faults).map(|written| PracticeBase {
        id,
        place,
        name: written.name,
        theme: form.theme,
        host: host.id,
        partners: written.partners,
        services: written.services,
        results: written.results,
        links: written.links,
        state: PracticeBaseState::Preparing,
        since: today,
        version: 1,
    });
    faults.into_result(base)
}

impl PracticeBase {
    /// Whether the base links to at least one matter and one meeting.
    pub fn has_matter_and_meeting_links(&self) -> bool {
        self.links.iter().any(|link| matches!(link, EvidenceLink::Matter(_)))
            && self.links.iter().any(|link| matches!(link, EvidenceLink::Meeting(_)))
    }

    /// Applies an edit. A running base must keep its required links.
    pub fn update(&self, form: &PracticeBaseForm) -> Result<Self, Vec<PracticeBaseRefusal>> {
        self.check_step(PracticeBaseStep::Edit).map_err(|refusal| vec![refusal])?;
        let mut faults = ValidationErrors::<PracticeBaseRefusal>::default();
        let next = validate_form(form, self.host, &mut faults).map(|written| Self {
            name: written.name,
            theme: form.theme,
            partners: written.partners,
            services: written.services,
            results: written.results,
            links: written.links,
            ..self.clone()
        });
        if next
            .as_ref()
            .is_some_and(|next| next.state == PracticeBaseState::Running && !next.has_matter_and_meeting_links())
        {
            faults.add(PracticeBaseRefusal::ServesNobody);
        }
        faults.into_result(next)
    }

    /// Changes the state, effective on the day `on`.
    pub fn transition_to(&self, to: PracticeBaseState, on: Day, today: Day) -> Result<Self, PracticeBaseRefusal> {
        self.check_step(match to {
            PracticeBaseState::Preparing => return Err(PracticeBaseRefusal::OutOfOrder { from: self.state, to }),
            PracticeBaseState::Running => PracticeBaseStep::Run,
            PracticeBaseState::Paused => PracticeBaseStep::Pause,
            PracticeBaseState::Ended => PracticeBaseStep::End,
        })?;
        if on > today {
            return Err(PracticeBaseRefusal::DayToCome);
        }
        if on < self.since {
            return Err(PracticeBaseRefusal::TooEarly { from: self.since });
        }
        // A base counts as running only if it serves a need and has held a consultation meeting.

        Ok(Self { state: to, since: on, ..self.clone() })
    }
}

never_waits!(PracticeBase);

impl Auditable for PracticeBase {
    const NOUN: EntityKind = EntityKind::PracticeBase;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.links.iter().filter_map(|link| link.matter_id()).collect()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("place", self.place);
        sheet.write_text_digest("name", &self.name);
        sheet.write_enum("theme", self.theme);
        sheet.write_id("host", self.host);
        sheet.write_unsalted_str("partners", &evidence::join_ids_with_commas(&self.partners));
        sheet.write_text_digest("services", &self.services);
        sheet.write_optional_text_digest("results", self.results.as_deref());
        sheet.write_unsalted_str("links", &evidence::join_evidence_links(&self.links));
        sheet.write_enum("state", self.state);
        sheet.write_day("since", self.since);
    }
}

impl Public for PracticeBase {
    fn public(&self) -> Option<SearchListing> {
        let heading = SearchResultHeading::new(SearchListingKind::PracticeBase, self.since)
            .with_title(&self.name)
            .with_place(self.place);
        Some(heading.into_root_listing().with_searchable_texts([&self.services]).with_searchable_texts(&self.results))
    }
}

#[cfg(test)]
mod tests {
    use super::super::organisation::{self, OrganisationForm, OrganisationKind};
    use super::*;
    use crate::id::{Id, MeetingId};
    use crate::people::organisation::OrganisationState;
    use crate::states;
    use crate::token::StrEnum;

    fn day(text: &str) -> Day {
        Day::parse(text).unwrap()
    }
    fn host(state: OrganisationState) -> Organisation {
        let form = OrganisationForm {
            kind: OrganisationKind::Intellectuals,
            name: "知联会分会",
            place: Id::from(Uuid::from_u128(1)),
            parent: None,
            branch: false,
            contact: "",
        };
        let made = organisation::create_organisation(Id::from(Uuid::from_u128(2)), &form, day("2026-01-01")).unwrap();
        Organisation { state, ..made }
    }
    fn form(links: &[EvidenceLink]) -> PracticeBaseForm {
        PracticeBaseForm {
            name: "孙家实践创新基地".into(),
            theme: PracticeBaseTheme::Industry,
            partners: vec![Id::from(Uuid::from_u128(5))],
            services: "每周三有人看果树".into(),
            results: String::new(),
            links: links.to_vec(),
        }
    }
    fn both() -> [EvidenceLink; 2] {
        let meeting: MeetingId = Id::from(Uuid::from_u128(8));
        [EvidenceLink::Matter(Id::from(Uuid::from_u128(7))), EvidenceLink::Meeting(meeting)]
    }
    fn base(links: &[EvidenceLink]) -> PracticeBase {
        let id = Id::from(Uuid::from_u128(3));
        create_practice_base(
            id,
            Id::from(Uuid::from_u128(1)),
            &host(OrganisationState::Running),
            &form(links),
            day("2026-02-01"),
        )
        .unwrap()
    }
    fn run(base: &PracticeBase) -> Result<PracticeBase, PracticeBaseRefusal> {
        base.transition_to(PracticeBaseState::Running, day("2026-03-01"), day("2026-04-01"))
    }

    #[test]
    fn a_base_works_once_it_names_a_need_and_a_consultation() {
        for links in [&[][..], &both()[..1], &both()[1..]] {
            assert_eq!(run(&base(links)), Err(PracticeBaseRefusal::ServesNobody));
        }
        let running = run(&base(&both())).unwrap();
        assert_eq!(running.matters(), [Id::from(Uuid::from_u128(7))]);
        assert_eq!(running.update(&form(&both()[..1])).unwrap_err(), [PracticeBaseRefusal::ServesNobody]);
        assert!(running.update(&form(&both())).is_ok());
    }

    #[test]
    fn whoever_keeps_it_is_at_work_and_no_partner_of_itself() {
        let place = Id::from(Uuid::from_u128(1));
        let entered = |state, form: &PracticeBaseForm| {
            create_practice_base(Id::from(Uuid::from_u128(3)), place, &host(state), form, day("2026-02-01"))
        };
        assert_eq!(
            entered(OrganisationState::Preparing, &form(&[])).unwrap_err(),
            [PracticeBaseRefusal::HostNotAtWork]
        );
        let own = PracticeBaseForm { partners: vec![Id::from(Uuid::from_u128(2))], ..form(&[]) };
        assert_eq!(entered(OrganisationState::Running, &own).unwrap_err(), [PracticeBaseRefusal::HostIsPartner]);
        let many = (10..23).map(|n| Id::from(Uuid::from_u128(n))).collect();
        let many = PracticeBaseForm { partners: many, ..form(&[]) };
        assert_eq!(
            entered(OrganisationState::Running, &many).unwrap_err(),
            [PracticeBaseRefusal::TooMany { max: PARTNERS_MAX }]
        );
    }

    #[test]
    fn a_change_is_neither_before_the_last_nor_to_come() {
        let base = base(&both());
        let moved = |on| base.transition_to(PracticeBaseState::Running, day(on), day("2026-04-01"));
        assert_eq!(moved("2026-01-31"), Err(PracticeBaseRefusal::TooEarly { from: day("2026-02-01") }));
        assert_eq!(moved("2026-04-02"), Err(PracticeBaseRefusal::DayToCome));
        let ended = base.transition_to(PracticeBaseState::Ended, day("2026-04-01"), day("2026-04-01")).unwrap();
        assert_eq!(ended.update(&form(&both())).unwrap_err(), [PracticeBaseRefusal::Ended]);
    }

    #[test]
    fn the_diagram_draws_what_a_base_can_do() {
        let first = base(&both());
        let at = |state| PracticeBase { state, ..first.clone() };
        let to = |from, to| at(from).transition_to(to, day("2026-04-01"), day("2026-04-01")).map(|one| one.state);
        let steps = states::collect_transitions(
            PracticeBaseState::ALL,
            &[&|s| to(s, PracticeBaseState::Running), &|s| to(s, PracticeBaseState::Paused), &|s| {
                to(s, PracticeBaseState::Ended)
            }],
        );
        let page = include_str!("../../../../docs/reference/programmes.md");
        states::assert_matches_diagram(page, "practice_base", PracticeBaseState::ALL, &[first.state], steps);
    }
}
