//! An offer or a want of work, skills, machines, rooms or materials (牵线搭桥). It holds no money, and a resident's has no free text.
//! States and limits: `docs/reference/offers.md`.

use crate::build::contribution::{GivenOrLent, InKindGiftKind};
use crate::build::project::{BudgetResourceKind, Project};
use crate::ground::InForce;
use crate::id::{BaseId, MatterId, OrganisationId, PlaceId, ProjectId, ResidentId, ResourceId};
use crate::persons::{HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::programme::evidence::join_ids_with_commas;
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusal::TextFieldError;
use crate::steps::Steps;
use crate::time::Day;
use crate::token::StrEnum;
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility, Waits};
use crate::{refusals, str_enum, text};
use uuid::Uuid;

pub const RESOURCE_DAYS_MAX: i32 = 180;
/// Silence for this long counts as a refusal.
const ANSWER_DAYS: i32 = 7;
const INTRODUCTIONS_PER_OFFER_MAX: usize = 50;

const DESCRIPTION_CHARS_MAX: usize = 40;
const OPEN_PER_PARTY_MAX: usize = 20;

str_enum! {
    pub enum ResourceSide = "resource-side" {
        Offer = "offer",
        Want = "want",
    }
    pub enum Trade = "trade" {
        Labour = "labour",
        Masonry = "masonry",
        Carpentry = "carpentry",
        Wiring = "wiring",
        Plumbing = "plumbing",
        Design = "design",
        Farming = "farming",
        Law = "law",
        Health = "health",
        Teaching = "teaching",
        Excavator = "excavator",
        Truck = "truck",
        Mixer = "mixer",
        Room = "room",
        Cement = "cement",
        Gravel = "gravel",
        Bricks = "bricks",
        Saplings = "saplings",
        Lamps = "lamps",
        Buyer = "buyer",
        Investor = "investor",
        Jobs = "jobs",
        Other = "other",
    }
    /// Whether a question has lapsed follows from its day.
    pub enum IntroductionState = "introduction-state" {
        Asked = "asked",
        Agreed = "agreed",
        Declined = "declined",
        /// Only without a project. With one, the pledges record delivery.
        Delivered = "delivered",
    }
}

impl Trade {
    /// `None` for work and skills.
    pub const fn as_thing(self) -> Option<(InKindGiftKind, GivenOrLent)> {
        match self {
            Self::Excavator | Self::Truck | Self::Mixer => Some((InKindGiftKind::Tool, GivenOrLent::Lent)),
            Self::Room => Some((InKindGiftKind::Other, GivenOrLent::Lent)),
            Self::Cement | Self::Gravel | Self::Bricks | Self::Saplings | Self::Lamps => {
                Some((InKindGiftKind::Material, GivenOrLent::Given))
            }
            _ => None,
        }
    }

    /// Whether it only brings two sides together, and so never becomes a pledge to a project.
    pub const fn is_contact(self) -> bool {
        matches!(self, Self::Buyer | Self::Investor | Self::Jobs | Self::Other)
    }

    /// Each day of work becomes a pledge of its own, so work has the lower limit.
    pub const fn units_max(self) -> i64 {
        if self.as_thing().is_some() || self.is_contact() { 5000 } else { 60 }
    }
}

/// The question to an offerer whether to give `units` to a want.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Introduction {
    pub want: ResourceId,
    pub units: i64,
    pub state: IntroductionState,
    /// The last day to answer.
    pub until: Day,
}

crate::steps! {
    IntroductionStep for Introduction(introduction) -> ResourceRefusal;
    Answer(Contribute): if introduction.state != IntroductionState::Asked => NotAsked;
    Deliver(PlanProject): if introduction.state != IntroductionState::Agreed => NotAsked;
}

impl Introduction {
    pub fn awaits_answer(&self, today: Day) -> bool {
        self.allows(IntroductionStep::Answer) && today <= self.until
    }

    pub const fn is_agreed(&self) -> bool {
        matches!(self.state, IntroductionState::Agreed | IntroductionState::Delivered)
    }
}

pub fn encode_introductions(all: &[Introduction]) -> String {
    all.iter()
        .map(|one| format!("{} {} {} {}", one.want, one.units, one.state.as_str(), one.until))
        .collect::<Vec<_>>()
        .join(",")
}

pub fn decode_introductions(text: &str) -> Option<Vec<Introduction>> {
    let decode = |part: &str| {
        let mut words = part.split(' ');
        Some(Introduction {
            want: ResourceId::parse(words.next()?)?,
            units: words.next()?.parse().ok()?,
            state: IntroductionState::parse(words.next()?)?,
            until: Day::parse(words.next()?)?,
        })
    };
    text.split_terminator(',').map(decode).collect()
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Resource {
    pub id: ResourceId,
    pub side: ResourceSide,
    pub trade: Trade,
    pub units: i64,
    /// An organisation's or an office's own words.
    pub description: Option<String>,
    /// Where a want is needed. For an offer, its township or the county.
    pub place: PlaceId,
    /// Where an offer can go, the preferred place first.
    pub places: Vec<PlaceId>,
    /// The offerer, or the host of the base that wants.
    pub organisation: Option<OrganisationId>,
    pub resident: Option<ResidentId>,
    /// A keyed digest of the helper who entered the offer. No other helper sees that it is this resident's.
    pub helper_digest: Option<String>,
    pub matter: Option<MatterId>,
    pub project: Option<ProjectId>,
    /// The project's budget line, counted from 1.
    pub line: Option<i64>,
    pub base: Option<BaseId>,
    pub posted: Day,
    pub until: Day,
    pub agreed: i64,
    /// The day of the first agreement.
    pub agreed_on: Option<Day>,
    /// Only an offer has them.
    pub introductions: Vec<Introduction>,
    pub version: i64,
}

refusals! {
    #[derive(Copy)]
    pub enum ResourceRefusal {
        Units { max: i64 } => Invalid("refusal-resource-units").field("units").values(max),
        LastDay { until: Day } => Invalid("refusal-resource-day").field("until").values(until),
        /// The budget line is money, or of another kind than the trade.
        Line => Invalid("refusal-resource-line").field("target"),
        Project => Conflict("refusal-resource-project").field("target"),
        /// One side has ended or has no units left.
        Gone => Conflict("refusal-resource-gone"),
        /// The two do not fit, or were introduced before.
        Pair => Conflict("refusal-resource-pair"),
        NotAsked => Conflict("refusal-resource-not-asked"),
        TooManyOpen => Invalid("resource-too-many"),
        NotForResidents => Invalid("resource-not-for-residents").field("trade"),
        NoPledge => Invalid("resource-no-pledge").field("target"),
    }
    wraps {
        Text(TextFieldError),
    }
}

fn check_units(units: i64, max: i64) -> Result<(), ResourceRefusal> {
    if (1..=max).contains(&units) { Ok(()) } else { Err(ResourceRefusal::Units { max }) }
}

impl Resource {
    pub fn new(
        id: ResourceId,
        side: ResourceSide,
        place: PlaceId,
        (trade, units, until): (Trade, i64, Day),
        today: Day,
    ) -> Result<Self, ResourceRefusal> {
        check_units(units, trade.units_max())?;
        let last = today.plus_days(RESOURCE_DAYS_MAX);
        if !(today..=last).contains(&until) {
            return Err(ResourceRefusal::LastDay { until: last });
        }
        Ok(Self {
            id,
            side,
            trade,
            units,
            place,
            places: Vec::new(),
            organisation: None,
            description: None,
            resident: None,
            helper_digest: None,
            matter: None,
            project: None,
            line: None,
            base: None,
            posted: today,
            until,
            agreed: 0,
            agreed_on: None,
            introductions: Vec::new(),
            version: 1,
        })
    }

    pub fn with_description(self, typed: &str) -> Result<Self, ResourceRefusal> {
        let description = match self.trade {
            trade if self.resident.is_some() && trade.is_contact() => return Err(ResourceRefusal::NotForResidents),
            _ if self.resident.is_some() => Ok(None),
            Trade::Other => text::parse_line(typed, DESCRIPTION_CHARS_MAX).map(Some),
            _ => text::parse_optional_line(typed, DESCRIPTION_CHARS_MAX),
        };

        Ok(Self { description: description.map_err(TextFieldError::for_field("description"))?, ..self })
    }

    pub fn attach_to_project(self, project: &InForce<'_, Project>, line: Option<i64>) -> Result<Self, ResourceRefusal> {
        if self.trade.is_contact() {
            return Err(ResourceRefusal::NoPledge);
        }
        if !project.is_planned_or_under_way() {
            return Err(ResourceRefusal::Project);
        }
        let cover =
            if self.trade.as_thing().is_some() { BudgetResourceKind::Things } else { BudgetResourceKind::Labour };
        if line
            .is_some_and(|line| !project.budget.lines.iter().zip(1..).any(|(one, n)| n == line && one.cover == cover))
        {
            return Err(ResourceRefusal::Line);
        }
        Ok(Self { matter: Some(project.matter), project: Some(project.id), line, ..self })
    }

    pub fn count_units_left(&self, today: Day) -> i64 {
        if today <= self.until { self.units - self.agreed } else { 0 }
    }

    /// Whether it is a want that lacks nothing more.
    pub fn is_met(&self) -> bool {
        self.side == ResourceSide::Want && self.agreed >= self.units
    }

    /// Which of the offer's places takes in a want at `path`; `None` if the two do not fit.
    pub fn find_preference(&self, want: &Self, path: &[PlaceId]) -> Option<usize> {
        self.places
            .iter()
            .position(|at| path.contains(at))
            .filter(|_| self.trade == want.trade && want.side == ResourceSide::Want)
    }

    /// The questions that others see as open. A resident's no looks like silence until the last day.
    pub fn list_publicly_open_questions(&self, today: Day) -> impl Iterator<Item = &Introduction> {
        let hides_refusal = move |one: &Introduction| self.resident.is_some() && !one.is_agreed() && today <= one.until;
        self.introductions
            .iter()
            .filter(move |one| self.count_units_left(today) > 0 && (one.awaits_answer(today) || hides_refusal(one)))
    }

    pub fn find_introduction(&self, want: ResourceId) -> Option<&Introduction> {
        self.introductions.iter().rfind(|one| one.want == want)
    }

    /// Asks the offerer. After a refusal nobody asks again for the same want.
    pub fn introduce(&self, want: &Self, path: &[PlaceId], units: i64, today: Day) -> Result<Self, ResourceRefusal> {
        let was_asked = self.find_introduction(want.id).is_some_and(|one| !one.is_agreed());
        if was_asked
            || self.find_preference(want, path).is_none()
            || self.introductions.len() >= INTRODUCTIONS_PER_OFFER_MAX
        {
            return Err(ResourceRefusal::Pair);
        }
        check_units(
            units,
            Some(self.count_units_left(today).min(want.count_units_left(today)))
                .filter(|left| *left > 0)
                .ok_or(ResourceRefusal::Gone)?,
        )?;
        let mut after = self.clone();
        after.introductions.push(Introduction {
            want: want.id,
            units,
            state: IntroductionState::Asked,
            until: today.plus_days(ANSWER_DAYS).min(self.until).min(want.until),
        });
        Ok(after)
    }

    /// Returns the offer with the offerer's answer, and the units: those asked for, or as many as both sides have left.
    pub fn answer(&self, want: &Self, agrees: bool, today: Day) -> Result<(Self, i64), ResourceRefusal> {
        let mut after = self.clone();
        let asked = after
            .introductions
            .iter_mut()
            .find(|one| one.want == want.id && one.awaits_answer(today))
            .ok_or(ResourceRefusal::NotAsked)?;
        asked.state = if agrees { IntroductionState::Agreed } else { IntroductionState::Declined };
        if agrees {
            asked.units = self.count_units_possible(asked, want, today).max(1);
        }
        let units = asked.units;
        Ok((if agrees { after.add_agreed_units(units, today)? } else { after }, units))
    }

    pub fn add_agreed_units(&self, units: i64, today: Day) -> Result<Self, ResourceRefusal> {
        if units > self.count_units_left(today) {
            return Err(ResourceRefusal::Gone);
        }
        Ok(Self { agreed: self.agreed + units, agreed_on: self.agreed_on.or(Some(today)), ..self.clone() })
    }

    pub fn count_units_possible(&self, asked: &Introduction, want: &Self, today: Day) -> i64 {
        asked.units.min(self.count_units_left(today)).min(want.count_units_left(today))
    }

    /// Takes back units of an agreement for `want`, on either side.
    pub fn release_units(mut self, want: ResourceId, units: i64) -> Self {
        self.agreed -= units;
        self.agreed_on = self.agreed_on.filter(|_| self.agreed > 0);
        let mut rest = units;
        for one in
            self.introductions.iter_mut().rev().filter(|one| one.want == want && one.state == IntroductionState::Agreed)
        {
            let taken = rest.min(one.units);
            (one.units, rest) = (one.units - taken, rest - taken);
            if one.units == 0 {
                one.state = IntroductionState::Declined;
            }
        }
        self
    }

    pub fn confirm_delivery(&self, want: &Self) -> Result<Self, ResourceRefusal> {
        let mut after = self.clone();
        let agreed = after
            .introductions
            .iter_mut()
            .find(|one| one.want == want.id && one.allows(IntroductionStep::Deliver) && want.project.is_none());
        agreed.ok_or(ResourceRefusal::NotAsked)?.state = IntroductionState::Delivered;
        Ok(after)
    }

    /// Ends it, and forgets the person and every question without a yes.
    pub fn end_and_erase(&self, today: Day) -> Self {
        // List every field, so that a new field does not compile until it is erased or kept.
        Self {
            resident: None,
            helper_digest: None,
            places: Vec::new(),
            until: self.until.min(today.plus_days(-1)),
            introductions: self.introductions.iter().copied().filter(Introduction::is_agreed).collect(),
            id: self.id,
            side: self.side,
            trade: self.trade,
            units: self.units,
            description: self.description.clone(),
            place: self.place,
            organisation: self.organisation,
            matter: self.matter,
            project: self.project,
            line: self.line,
            base: self.base,
            posted: self.posted,
            agreed: self.agreed,
            agreed_on: self.agreed_on,
            version: self.version,
        }
    }

    pub fn check_room_beside<'a>(&self, open: impl Iterator<Item = &'a Self>) -> Result<(), ResourceRefusal> {
        let party = |one: &Self| (one.resident, one.organisation, one.matter);
        if open.filter(|other| party(other) == party(self)).count() < OPEN_PER_PARTY_MAX {
            Ok(())
        } else {
            Err(ResourceRefusal::TooManyOpen)
        }
    }
}

impl HasPersonalData for Resource {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![PersonalDataColumns::new(
            PersonalDataKind::Offer,
            "resource.resident_id",
            RetentionPeriod::Days(RESOURCE_DAYS_MAX + 1),
            "to ask the offerer, and to name them to the village after their yes",
        )]
    }
}

impl Waits for Resource {
    /// The units of a want whose delivery is confirmed.
    type Known = i64;
    fn waits(&self, delivered: &i64) -> Vec<PendingTask> {
        if self.side == ResourceSide::Want {
            let owner = self.organisation.map_or(PendingTaskAddressee::Office, PendingTaskAddressee::Organisation);
            let notice = |day: Day| {
                PendingTask::new_participation_opportunity(
                    PendingTaskKind::OfferAgreed,
                    owner,
                    self.place,
                    day.plus_days(ANSWER_DAYS),
                )
                .with_matter(self.matter)
                .with_visibility(PendingTaskVisibility::Committee)
            };
            return Vec::from_iter(self.agreed_on.filter(|_| *delivered < self.agreed).map(notice));
        }
        let Some(whom) = self
            .resident
            .map(PendingTaskAddressee::Person)
            .or(self.organisation.map(PendingTaskAddressee::Organisation))
        else {
            return Vec::new();
        };
        let asked = self
            .introductions
            .iter()
            .filter(|one| one.allows(IntroductionStep::Answer) && self.agreed < self.units)
            .map(|one| {
                PendingTask::new_participation_opportunity(PendingTaskKind::OfferAnswer, whom, self.place, one.until)
                    .with_visibility(PendingTaskVisibility::Addressee)
            });
        asked
            .chain(self.resident.map(|_| PendingTask::new_background_worker_task(self.place, self.until.plus_days(1))))
            .collect()
    }
}

impl Auditable for Resource {
    const NOUN: EntityKind = EntityKind::Resource;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_enum("side", self.side);
        sheet.write_enum("trade", self.trade);
        sheet.write_int("units", self.units);
        if let Some(description) = &self.description {
            sheet.write_text_digest("description", description);
        }
        sheet.write_id("place", self.place);
        sheet.write_text_digest("places", &join_ids_with_commas(&self.places));
        sheet.write_optional_id("organisation", self.organisation);
        sheet.write_optional_text_digest(
            "resident",
            self.resident.map(|id| format!("{id} {}", self.helper_digest.as_deref().unwrap_or_default())).as_deref(),
        );
        sheet.write_optional_id("matter", self.matter);
        sheet.write_optional_id("project", self.project);
        sheet.write_optional_int("line", self.line);
        sheet.write_optional_id("base", self.base);
        sheet.write_day("posted", self.posted);
        sheet.write_day("until", self.until);
        sheet.write_int("agreed", self.agreed);
        sheet.write_optional_day("agreed_on", self.agreed_on);
        sheet.write_text_digest("introductions", &encode_introductions(&self.introductions));
    }
}
