//! Facilities: maintained village assets, each with a public number, a sign and a contact.
//!
//! A facility normally results from a project; the committee registers an older one with a reason. Its public number is
//! from the same series as those of matters, so that a number read aloud is never ambiguous. States and omissions:
//! `docs/reference/upkeep.md`.

use crate::build::project::{Project, ProjectState};
use crate::id::{FacilityId, FileId, MatterId, PlaceId, ProjectId};
use crate::lifecycle::code::PublicNumber;
use crate::lifecycle::matter::Matter;
use crate::money::Fen;
use crate::people::place::{Place, PlaceKind};
use crate::point::GeoPoint;
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::public_parts::PublicPartKind;
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::stage::{MatterKind, Stage, StageRefusal};
use crate::time::Day;
use crate::wait::never_waits;
use crate::{refusals, str_enum, text};
use uuid::Uuid;

/// Maximum length of a name, in characters.
pub const FACILITY_NAME_CHARS_MAX: usize = 40;
/// Maximum length of a single-line field (spot, owner, user, manager, contact, source of cost), in characters.
pub const FACILITY_LINE_CHARS_MAX: usize = 120;
/// The maximum length of the maintenance standard or of a reason, in characters.
pub const FACILITY_TEXT_CHARS_MAX: usize = 500;
/// Maximum number of photos of one facility.
pub const FACILITY_PHOTOS_MAX: usize = 6;

str_enum! {
    pub enum FacilityKind = "facility-kind" {
        /// A road, a path, steps.
        Road = "road",
        Bridge = "bridge",
        /// A ditch, a drain, a pond's bank.
        Drain = "drain",
        /// Drinking water: a well, a tank, pipes.
        Water = "water",
        /// Street lamps.
        Light = "light",
        /// A waste collection point.
        Waste = "waste",
        /// A public toilet.
        Toilet = "toilet",
        /// A square, a pavilion, a garden.
        Square = "square",
        /// A room for meetings and daytime activities.
        Venue = "venue",
        /// A playground or sports ground.
        Play = "play",
        /// A car park or charging point.
        Parking = "parking",
        Other = "other",
    }
    /// Who maintains a facility (the three modes used in practice).
    pub enum UpkeepMode = "upkeep-mode" {
        /// Maintained by professionals.
        Professional = "professional",
        /// Maintained by a business under contract.
        Market = "market",
        /// Maintained by its users.
        SelfManaged = "self_managed",
    }
    pub enum FacilityState = "facility-state" {
        /// In use.
        InService = "in_service",
        /// A reported defect has not been repaired yet.
        Faulty = "faulty",
        /// Temporarily out of use, with a reason.
        Closed = "closed",
        /// Permanently removed, with a reason.
        Removed = "removed",
    }
}

/// The editable details of a facility, such as its name, location, owner and upkeep.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FacilityDetails {
    pub name: String,
    pub kind: FacilityKind,
    /// A description of the location.
    pub spot: String,
    /// The facility's owner. Anything built with collective money belongs to the collective (Rural Collective Economic
    /// Organisations Law art. 36).
    pub owner: String,
    /// The people who use the facility.
    pub user: String,
    /// The name of a keeper outside the register. Empty for an organisation, which keeps by its responsibility.
    pub typed_keeper: String,
    /// How to reach the keeper: a duty phone number or a place.
    pub contact: String,
    /// The maintenance standard.
    pub standard: String,
    pub mode: UpkeepMode,
    /// Yearly upkeep cost, if known.
    pub yearly_cost: Option<Fen>,
    /// The funding source of the upkeep.
    pub cost_source: Option<String>,
    /// Last day of the builder's warranty.
    pub warranty_until: Option<Day>,
    /// Map coordinates, if recorded.
    pub at: Option<GeoPoint>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Facility {
    pub id: FacilityId,
    pub place: PlaceId,
    pub number: PublicNumber,
    /// The matter from which the facility resulted.
    pub matter: Option<MatterId>,
    /// The project that built the facility.
    pub project: Option<ProjectId>,
    /// The reason for registering the facility without a project.
    pub without: Option<String>,
    /// The facility's editable details, such as its name, location and owner.
    pub sheet: FacilityDetails,
    pub photos: Vec<FileId>,
    pub state: FacilityState,
    /// Why the facility is closed or removed.
    pub state_reason: Option<String>,
    pub entered_on: Day,
    pub version: i64,
}

refusals! {
    /// Why an operation on a facility is refused.
    pub enum FacilityRefusal {
        /// The cost is not a valid amount.
        Amount => Invalid("refusal-facility-amount").field("cost"),
        /// The coordinates are not a point within the country.
        At => Invalid("refusal-facility-at").field("at"),
        /// A cost is given without its source, or a source without a cost.
        CostHalf => Invalid("refusal-facility-cost-half").field("cost_source"),
        /// Construction of the facility's project has not begun, or the project was abandoned.
        NotBuilt => Conflict("refusal-facility-not-built").field("project"),
        /// The facility's state does not allow the operation.
        State { state: FacilityState } => Conflict("refusal-facility-state").values(state),
        TooManyPhotos { max: i64 } => Invalid("refusal-facility-photos").field("photo").values(max),
    } wraps {
        /// A text field failed validation.
        Text(TextFieldError),
        /// The matter's stage does not allow the operation.
        Stage(StageRefusal) where _ => field(None),
    }
}

crate::steps! {
    FacilityStep for Facility(facility) -> FacilityRefusal;
    // `Arrange` adds something to it: an agreement, a roster, a plan, an order, or something to book.
    Edit(KeepFacility) | Arrange(KeepFacility) | Remove(KeepFacility) | Report(ReportFault):
        if facility.state == FacilityState::Removed => State { state: facility.state };
    Close(KeepFacility) needs Edit: if facility.state == FacilityState::Closed => State { state: facility.state };
    Reopen(KeepFacility): if facility.state != FacilityState::Closed => State { state: facility.state };
}

/// Form input for a facility.
#[derive(Clone, Copy, Debug)]
pub struct FacilityForm<'a> {
    pub name: &'a str,
    pub kind: FacilityKind,
    pub spot: &'a str,
    pub owner: &'a str,
    /// The people who use the facility.
    pub user: &'a str,
    /// The organisation or office that maintains the facility.
    pub manager: &'a str,
    /// How to reach the manager.
    pub contact: &'a str,
    /// The maintenance standard.
    pub standard: &'a str,
    pub mode: UpkeepMode,
    /// Yearly cost in yuan; empty if unknown.
    pub cost: &'a str,
    /// The funding source of the upkeep.
    pub cost_source: &'a str,
    /// Last day of the builder's warranty.
    pub warranty_until: Option<Day>,
    /// Longitude and latitude in degrees; empty if not recorded.
    pub at: &'a str,
}

/// Validates the form and returns the facility's details.
pub fn parse_facility_details(form: &FacilityForm<'_>) -> Result<FacilityDetails, Vec<FacilityRefusal>> {
    let mut faults = ValidationErrors::<FacilityRefusal>::default();
    let name = faults.take_value_or_add_error(
        text::parse_line(form.name, FACILITY_NAME_CHARS_MAX).map_err(TextFieldError::for_field("name")),
    );
    let spot = faults.take_value_or_add_error(
        text::parse_line(form.spot, FACILITY_LINE_CHARS_MAX).map_err(TextFieldError::for_field("spot")),
    );
    let owner = faults.take_value_or_add_error(
        text::parse_line(form.owner, FACILITY_LINE_CHARS_MAX).map_err(TextFieldError::for_field("owner")),
    );
    let user = faults.take_value_or_add_error(
        text::parse_line(form.user, FACILITY_LINE_CHARS_MAX).map_err(TextFieldError::for_field("user")),
    );
    let manager = faults.take_value_or_add_error(
        text::parse_line(form.manager, FACILITY_LINE_CHARS_MAX).map_err(TextFieldError::for_field("manager")),
    );
    let contact = faults.take_value_or_add_error(
        text::parse_line(form.contact, FACILITY_LINE_CHARS_MAX).map_err(TextFieldError::for_field("contact")),
    );
    let standard = faults.take_value_or_add_error(
        text::parse_multiline_text(form.standard, FACILITY_TEXT_CHARS_MAX)
            .map_err(TextFieldError::for_field("standard")),
    );
    let cost_source = faults.take_value_or_add_error(
        text::parse_optional_line(form.cost_source, FACILITY_LINE_CHARS_MAX)
            .map_err(TextFieldError::for_field("cost_source")),
    );
    let yearly_cost = match form.cost.trim() {
        "" => Some(None),
        typed => match Fen::parse_yuan(typed) {
            Some(cost) => Some(Some(cost)),
            None => {
                faults.add(FacilityRefusal::Amount);
                None
            }
        },
    };
    // An upkeep cost and its funding source must be given together, so that there is money when something breaks
    // ("有钱管").
    if let (Some(cost), Some(source)) = (&yearly_cost, &cost_source)
        && cost.is_some_and(|cost| cost > Fen::default()) != source.is_some()
    {
        faults.add(FacilityRefusal::CostHalf);
    }
    let at = match form.at.trim() {
        "" => Some(None),
        typed => {
            let point = GeoPoint::parse(typed);
            if point.is_none() {
                faults.add(FacilityRefusal::At);
            }
            point.map(Some)
        }
    };
    let sheet = (|| {
        Some(FacilityDetails {
            name: name?,
            kind: form.kind,
            spot: spot?,
            owner: owner?,
            user: user?,
            typed_keeper: manager?,
            contact: contact?,
            standard: standard?,
            mode: form.mode,
            yearly_cost: yearly_cost?,
            cost_source: cost_source?,
            warranty_until: form.warranty_until,
            at: at?,
        })
    })();
    faults.into_result(sheet)
}

/// The origin of a facility.
#[derive(Clone, Copy, Debug)]
pub enum FacilityOrigin<'a> {
    /// Built by a project of a matter whose manage stage is open.
    Project(&'a Matter, &'a Project),
    /// Results from a matter that is a service rather than construction, and so has no project.
    Service(&'a Matter),
    /// Named in the report of a small job, with its project if it has one.
    Job(&'a Matter, Option<ProjectId>),
    /// A pre-existing facility: its place, and the reason for registering it.
    Old(PlaceId, &'a str),
}

pub fn register_facility(
    cause: FacilityOrigin<'_>,
    sheet: FacilityDetails,
    (id, number, today): (FacilityId, PublicNumber, Day),
) -> Result<Facility, FacilityRefusal> {
    let (place, matter, project, without) = match cause {
        FacilityOrigin::Project(matter, project) => {
            matter.check_stage_open(Stage::Manage)?;
            // Allow a project still under construction, because a waiver can open the management stage early. Refuse
            // one whose works never began.
            if !matches!(project.state, ProjectState::Building | ProjectState::Built | ProjectState::Accepted) {
                return Err(FacilityRefusal::NotBuilt);
            }
            (project.place, Some(matter.id), Some(project.id), None)
        }
        FacilityOrigin::Service(matter) => {
            matter.check_stage_open(Stage::Manage)?;
            if matter.kind != MatterKind::Service && !matter.is_small {
                return Err(FacilityRefusal::NotBuilt);
            }
            (matter.place, Some(matter.id), None, None)
        }
        FacilityOrigin::Job(matter, project) => (matter.place, Some(matter.id), project, None),
        FacilityOrigin::Old(place, reason) => {
            let reason = text::parse_multiline_text(reason, FACILITY_TEXT_CHARS_MAX)
                .map_err(TextFieldError::for_field("without"))?;
            (place, None, None, Some(reason))
        }
    };
    Ok(Facility {
        id,
        place,
        number,
        matter,
        project,
        without,
        sheet,
        photos: Vec::new(),
        state: FacilityState::InService,
        state_reason: None,
        entered_on: today,
        version: 1,
    })
}

impl Facility {
    /// Replaces the facility's details. The previous values stay in the audit log.
    pub fn edit(&self, sheet: FacilityDetails) -> Result<Self, FacilityRefusal> {
        self.check_step(FacilityStep::Edit)?;
        Ok(Self { sheet, ..self.clone() })
    }

    /// Adds photos, up to `FACILITY_PHOTOS_MAX`.
    pub fn add_photos(&self, more: &[FileId]) -> Result<Self, FacilityRefusal> {
        self.check_step(FacilityStep::Edit)?;
        let photos: Vec<FileId> = self.photos.iter().chain(more).copied().collect();
        if photos.len() > FACILITY_PHOTOS_MAX {
            return Err(FacilityRefusal::TooManyPhotos { max: i64::try_from(FACILITY_PHOTOS_MAX).unwrap_or(i64::MAX) });
        }
        Ok(Self { photos, ..self.clone() })
    }

    /// Marks the facility as faulty after a defect report. A closed facility stays closed, since people are already
    /// kept away.
    pub fn mark_faulty(&self) -> Result<Self, FacilityRefusal> {
        self.check_step(FacilityStep::Report)?;
        let state = if self.state == FacilityState::Closed { FacilityState::Closed } else { FacilityState::Faulty };
        Ok(Self { state, ..self.clone() })
    }

    /// Returns a faulty facility to service if `left`, the number of defects still open, is zero.
    pub fn restore_if_no_open_defects(&self, left: i64) -> Self {
        let well = self.state == FacilityState::Faulty && left == 0;
        Self { state: if well { FacilityState::InService } else { self.state }, ..self.clone() }
    }

    /// Closes the facility temporarily, with a reason.
    pub fn close_temporarily(&self, reason: &str) -> Result<Self, FacilityRefusal> {
        self.check_step(FacilityStep::Close)?;
        let reason =
            text::parse_multiline_text(reason, FACILITY_TEXT_CHARS_MAX).map_err(TextFieldError::for_field("reason"))?;
        Ok(Self { state: FacilityState::Closed, state_reason: Some(reason), ..self.clone() })
    }

    /// Reopens a closed facility. With open defects it becomes faulty.
    pub fn reopen(&self, faults: i64) -> Result<Self, FacilityRefusal> {
        self.check_step(FacilityStep::Reopen)?;
        let state = if faults > 0 { FacilityState::Faulty } else { FacilityState::InService };
        Ok(Self { state, state_reason: None, ..self.clone() })
    }

    /// Marks the facility as removed. Its page stays and shows the reason.
    pub fn mark_removed(&self, reason: &str) -> Result<Self, FacilityRefusal> {
        self.check_step(FacilityStep::Remove)?;
        let reason =
            text::parse_multiline_text(reason, FACILITY_TEXT_CHARS_MAX).map_err(TextFieldError::for_field("reason"))?;
        Ok(Self { state: FacilityState::Removed, state_reason: Some(reason), ..self.clone() })
    }
}

never_waits!(Facility);

impl Auditable for Facility {
    const NOUN: EntityKind = EntityKind::Facility;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.matter.into_iter().collect()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("place", self.place);
        sheet.write_unsalted_str("number", &self.number.to_string());
        sheet.write_optional_id("matter", self.matter);
        sheet.write_optional_id("project", self.project);
        sheet.write_optional_text_digest("without", self.without.as_deref());
        let own = &self.sheet;
        sheet.write_text_digest("name", &own.name);
        sheet.write_enum("kind", own.kind);
        sheet.write_text_digest("spot", &own.spot);
        sheet.write_text_digest("owner", &own.owner);
        sheet.write_text_digest("user", &own.user);
        sheet.write_text_digest("manager", &own.typed_keeper);
        sheet.write_text_digest("contact", &own.contact);
        sheet.write_text_digest("standard", &own.standard);
        sheet.write_enum("mode", own.mode);
        sheet.write_optional_money("yearly_cost", own.yearly_cost);
        sheet.write_optional_text_digest("cost_source", own.cost_source.as_deref());
        sheet.write_optional_day("warranty_until", own.warranty_until);
        sheet.write_optional_int("lon", own.at.map(|at| at.lon));
        sheet.write_optional_int("lat", own.at.map(|at| at.lat));
        let photos: Vec<String> = self.photos.iter().map(ToString::to_string).collect();
        sheet.write_optional_unsalted_str("photos", (!photos.is_empty()).then(|| photos.join(" ")).as_deref());
        sheet.write_enum("state", self.state);
        sheet.write_optional_text_digest("state_reason", self.state_reason.as_deref());
        sheet.write_day("entered_on", self.entered_on);
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&[
            "name",
            "spot",
            "owner",
            "user",
            "manager",
            "contact",
            "standard",
            "cost_source",
            "without",
            "state_reason",
        ])
    }
}

impl Public for Facility {
    fn public(&self) -> Option<SearchListing> {
        let heading = SearchResultHeading {
            number: Some(self.number.to_string()),
            ..SearchResultHeading::new(SearchListingKind::Facility, self.entered_on)
        };
        let listing =
            heading.with_title(&self.sheet.name).with_place(self.place).into_listing_with_optional_parent(self.matter);
        Some(
            listing
                .with_searchable_texts([&self.sheet.spot, &self.sheet.standard])
                .with_searchable_texts(&self.state_reason),
        )
    }

    fn list_unindexed_parts(&self) -> Vec<(PublicPartKind, String)> {
        let sheet = &self.sheet;
        let mut parts = vec![(PublicPartKind::Contact, sheet.contact.clone())];

        parts
            .extend([&sheet.owner, &sheet.user, &sheet.typed_keeper].map(|name| (PublicPartKind::Words, name.clone())));
        parts.extend(sheet.at.map(|point| (PublicPartKind::Point, point.to_string())));
        parts.extend(self.photos.iter().map(|photo| (PublicPartKind::Photo, photo.to_string())));
        parts
    }
}

impl Facility {
    /// Names the successor's committee and phone where the sheet gave those of a village that has ended.
    pub fn pass_to_successor(&self, ended: &Place, successor: &Place) -> Option<Self> {
        let new =
            format!("{}{}", successor.name, if successor.kind == PlaceKind::Community { "居委会" } else { "村委会" });
        let reword = |text: &str| {
            let mut text = text.to_owned();
            for body in ["村民委员会", "居民委员会", "村委会", "居委会"] {
                // 竹溪村村委会 is also written 竹溪村委会.
                for village in [ended.name.as_str(), ended.name.trim_end_matches('村')] {
                    text = text.replace(&format!("{village}{body}"), &new);
                }
            }
            ended.phone.as_ref().zip(successor.phone.as_ref()).map_or(text.clone(), |(old, new)| text.replace(old, new))
        };

        let mut passed = self.clone();
        passed.sheet.typed_keeper = reword(&self.sheet.typed_keeper);
        passed.sheet.contact = reword(&self.sheet.contact);
        (passed != *self).then_some(passed)
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;
    use crate::id::Id;
    use crate::lifecycle::matter::tests::{day, number, public};
    use crate::refusal::Refuse;
    use crate::stage::StageCondition;
    use crate::states;
    use crate::token::StrEnum;

    pub(crate) fn form() -> FacilityForm<'static> {
        FacilityForm {
            name: "西巷水泥路",
            kind: FacilityKind::Road,
            spot: "西巷口到祠堂",
            owner: "竹溪村集体",
            user: "西巷各户",
            manager: "柳塆理事会",
            contact: "村委会值班电话 0715-6300000",
            standard: "路面干净，边沟通畅",
            mode: UpkeepMode::SelfManaged,
            cost: "600",
            cost_source: "村集体",
            warranty_until: Some(day("2027-07-01")),
            at: "113.9123, 29.97",
        }
    }
    pub(crate) fn old() -> Facility {
        let with = (Id::from(Uuid::from_u128(70)), number(31), day("2026-07-01"));
        let place = Id::from(Uuid::from_u128(1));
        register_facility(
            FacilityOrigin::Old(place, "1998年修的，那时没有项目"),
            parse_facility_details(&form()).unwrap(),
            with,
        )
        .unwrap()
    }
    fn at(state: FacilityState) -> Facility {
        Facility { state, ..old() }
    }

    #[test]
    fn what_stood_there_before_is_entered_with_a_reason() {
        let with = (Id::from(Uuid::from_u128(70)), number(31), day("2026-07-01"));
        let place = Id::from(Uuid::from_u128(1));
        let silent =
            register_facility(FacilityOrigin::Old(place, "  "), parse_facility_details(&form()).unwrap(), with)
                .unwrap_err();
        assert_eq!((silent.key(), silent.field()), ("refusal-text-empty", Some("without")));
        assert!(old().matter.is_none() && old().project.is_none());
    }

    #[test]
    fn a_project_becomes_a_facility_when_its_matter_is_kept_and_not_before() {
        let matter = public(1);
        let project = Project { state: ProjectState::Built, ..crate::build::project::tests::planned() };
        let with = || (Id::from(Uuid::from_u128(70)), number(31), day("2026-07-01"));
        let refused = register_facility(
            FacilityOrigin::Project(&matter, &project),
            parse_facility_details(&form()).unwrap(),
            with(),
        )
        .unwrap_err();
        assert_eq!(refused, FacilityRefusal::Stage(StageRefusal::NotOpen));
        let open = matter.open_stage(Stage::Manage, StageCondition::ALL, &[]).unwrap();
        let made = register_facility(
            FacilityOrigin::Project(&open, &project),
            parse_facility_details(&form()).unwrap(),
            with(),
        )
        .unwrap();
        assert_eq!((made.matter, made.project, made.place), (Some(matter.id), Some(project.id), project.place));
        let planned = Project { state: ProjectState::Planned, ..project };
        let refused = register_facility(
            FacilityOrigin::Project(&open, &planned),
            parse_facility_details(&form()).unwrap(),
            with(),
        )
        .unwrap_err();
        assert_eq!(refused, FacilityRefusal::NotBuilt);
    }

    #[test]
    fn money_for_upkeep_comes_from_somewhere() {
        let fields = |form: &FacilityForm<'_>| -> Vec<_> {
            parse_facility_details(form).unwrap_err().iter().filter_map(Refuse::field).collect()
        };
        assert_eq!(fields(&FacilityForm { cost_source: "", ..form() }), ["cost_source"]);
        assert_eq!(fields(&FacilityForm { cost: "", ..form() }), ["cost_source"]);
        assert_eq!(fields(&FacilityForm { cost: "六百多", ..form() }), ["cost"]);
        assert!(parse_facility_details(&FacilityForm { cost: "", cost_source: "", ..form() }).is_ok());
        assert!(parse_facility_details(&FacilityForm { cost: "0", cost_source: "", ..form() }).is_ok());
        let empty =
            FacilityForm { name: "", spot: "", owner: "", user: "", manager: "", contact: "", standard: "", ..form() };
        assert_eq!(fields(&empty), ["name", "spot", "owner", "user", "manager", "contact", "standard"]);
    }

    #[test]
    fn six_photos_are_enough() {
        let photos: Vec<FileId> = (0..7).map(|n| Id::from(Uuid::from_u128(n))).collect();
        let six = old().add_photos(&photos[..6]).unwrap();
        assert_eq!(six.add_photos(&photos[6..]), Err(FacilityRefusal::TooManyPhotos { max: 6 }));
    }

    #[test]
    fn the_diagram_draws_what_a_facility_can_do() {
        let one = |result: Result<Facility, FacilityRefusal>| result.map(|one| one.state).map_err(|_| ());
        let steps = states::collect_transitions(
            FacilityState::ALL,
            &[
                &|s| one(at(s).edit(parse_facility_details(&form()).unwrap())),
                &|s| one(at(s).mark_faulty()),
                &|s| if s == FacilityState::Faulty { Ok(at(s).restore_if_no_open_defects(0).state) } else { Err(()) },
                &|s| one(at(s).close_temporarily("桥墩裂了")),
                &|s| one(at(s).reopen(0)),
                &|s| one(at(s).reopen(1)),
                &|s| one(at(s).mark_removed("并入新路")),
            ],
        );
        for state in FacilityState::ALL {
            let left = at(*state).restore_if_no_open_defects(1);
            assert_eq!(left.state, *state, "one defect is left");
        }
        let page = include_str!("../../../../docs/reference/upkeep.md");
        states::assert_matches_diagram(page, "facility", FacilityState::ALL, &[FacilityState::InService], steps);
    }
}
