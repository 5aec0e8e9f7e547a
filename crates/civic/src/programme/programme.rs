//! Programmes: time-limited initiatives that a county or township invites its places to join, each place with a theme
//! of its own (local brand).

use crate::id::{LocalBrandId, MatterId, PlaceId, ProgrammeId};
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::refusals;
use crate::steps::Steps;
use crate::str_enum;
use crate::text;
use crate::time::Day;
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, Waits, never_waits};
use uuid::Uuid;

/// Maximum length of a programme's name, tagline or work plan reference, in characters.
pub const NAME_CHARS_MAX: usize = 60;
/// Maximum length of the goals or the outcome, in characters.
pub const GOALS_CHARS_MAX: usize = 800;
/// Maximum length of the theme that a place chooses within a programme, in characters.
pub const LOCAL_THEME_CHARS_MAX: usize = 120;
/// Maximum duration of a programme, in years.
pub const PROGRAMME_YEARS_MAX: i16 = 5;

str_enum! {
    /// The state of a programme. Whether it has begun or is past its last day is not stored here, but computed from the
    /// dates.
    pub enum ProgrammeState = "programme-state" {
        Open = "open",
        /// Closed, with an outcome.
        Closed = "closed",
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Programme {
    pub id: ProgrammeId,
    /// The organising county or township.
    pub place: PlaceId,
    pub name: String,
    /// The tagline under the name.
    pub brand: String,
    pub goals: String,
    /// Number or title of the underlying work plan.
    pub plan: String,
    pub from: Day,
    pub until: Day,
    pub state: ProgrammeState,
    /// The outcome, including what did not work.
    pub outcome: Option<String>,
    pub closed: Option<Day>,
    pub version: i64,
}

/// A place's participation in a programme, with the theme that the place chose for itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParticipatingPlace {
    pub id: LocalBrandId,
    pub programme: ProgrammeId,
    pub place: PlaceId,
    pub text: String,
    /// The day on which the place joined the programme.
    pub joined: Day,
    pub version: i64,
}

refusals! {
    #[derive(Copy)]
    pub enum ProgrammeRefusal {
        EndsBefore { from: Day } => Invalid("refusal-programme-ends-before").field("until").values(from),
        /// The duration exceeds `PROGRAMME_YEARS_MAX`.
        TooLong { until: Day } => Invalid("refusal-programme-too-long").field("until").values(until),
        Closed { on: Day } => Conflict("refusal-programme-closed").values(day = on),
        /// The place takes part already.
        TakesPart => Conflict("refusal-programme-takes-part").field("at"),
        MatterElsewhere => Invalid("programme-matter-elsewhere"),
        /// The lead's new programme does not begin after its earlier one began.
        NotLater { from: Day } => Invalid("refusal-programme-not-later").field("from").values(from),
        NotBegun => Conflict("refusal-programme-not-begun"),
        /// The lead has a later programme at this place already.
        Continued => Conflict("refusal-programme-continued"),
    } wraps {
        Text(TextFieldError),
    }
}

crate::steps! {
    ProgrammeStep for Programme(programme) -> ProgrammeRefusal;
    Plan(KeepProgramme) | Join(KeepProgramme) | Close(KeepProgramme):
        if programme.state != ProgrammeState::Open => Closed { on: programme.closed.unwrap_or(programme.until) };
}

#[derive(Clone, Debug)]
pub struct ProgrammeForm {
    pub name: String,
    /// The tagline under the name.
    pub brand: String,
    pub goals: String,
    /// Number or title of the work plan.
    pub plan: String,
    pub from: Day,
    pub until: Day,
}

impl ProgrammeForm {
    /// The whole years by which the programme after this one is later.
    pub fn years_to_next(&self) -> i16 {
        (1..PROGRAMME_YEARS_MAX).find(|years| self.until <= self.from.plus_years(*years)).unwrap_or(PROGRAMME_YEARS_MAX)
    }
}

impl Programme {
    /// A lead opens no programmes at will, but only the one after its running one. `led` are all that it leads.
    pub fn check_lead_may_continue(&self, next: &Self, led: &[Self], today: Day) -> Result<(), ProgrammeRefusal> {
        if self.from > today {
            return Err(ProgrammeRefusal::NotBegun);
        }
        if led.iter().any(|other| other.place == self.place && other.from > self.from) {
            return Err(ProgrammeRefusal::Continued);
        }
        if next.from > self.from { Ok(()) } else { Err(ProgrammeRefusal::NotLater { from: self.from }) }
    }
}

pub fn create_programme(
    id: ProgrammeId,
    place: PlaceId,
    form: &ProgrammeForm,
) -> Result<Programme, Vec<ProgrammeRefusal>> {
    let mut faults = ValidationErrors::<ProgrammeRefusal>::default();
    let name = faults.take_value_or_add_error(
        text::parse_line(&form.name, NAME_CHARS_MAX).map_err(TextFieldError::for_field("name")),
    );
    let brand = faults.take_value_or_add_error(
        text::parse_line(&form.brand, NAME_CHARS_MAX).map_err(TextFieldError::for_field("brand")),
    );
    let goals = faults.take_value_or_add_error(
        text::parse_multiline_text(&form.goals, GOALS_CHARS_MAX).map_err(TextFieldError::for_field("goals")),
    );
    let plan = faults.take_value_or_add_error(
        text::parse_line(&form.plan, NAME_CHARS_MAX).map_err(TextFieldError::for_field("plan")),
    );
    let latest = form.from.plus_years(PROGRAMME_YEARS_MAX);
    if form.until < form.from {
        faults.add(ProgrammeRefusal::EndsBefore { from: form.from });
    } else if form.until > latest {
        faults.add(ProgrammeRefusal::TooLong { until: latest });
    }
    let programme = (|| {
        Some(Programme {
            id,
            place,
            name: name?,
            brand: brand?,
            goals: goals?,
            plan: plan?,
            from: form.from,
            until: form.until,
            state: ProgrammeState::Open,
            outcome: None,
            closed: None,
            version: 1,
        })
    })();
    faults.into_result(programme)
}

impl Programme {
    /// Its planned last day, or the day on which it was closed early.
    pub fn last_day(&self) -> Day {
        self.closed.map_or(self.until, |closed| closed.min(self.until))
    }

    /// Closes the programme with its outcome, including what did not work.
    pub fn close(&self, outcome: &str, today: Day) -> Result<Self, ProgrammeRefusal> {
        self.check_step(ProgrammeStep::Close)?;
        let outcome =
            text::parse_multiline_text(outcome, GOALS_CHARS_MAX).map_err(TextFieldError::for_field("outcome"))?;
        Ok(Self { state: ProgrammeState::Closed, outcome: Some(outcome), closed: Some(today), ..self.clone() })
    }

    /// Adds a participating place with its own theme. `others` are the existing participants.
    pub fn add_participating_place(
        &self,
        id: LocalBrandId,
        place: PlaceId,
        typed: &str,
        others: &[ParticipatingPlace],
        today: Day,
    ) -> Result<ParticipatingPlace, ProgrammeRefusal> {
        self.check_step(ProgrammeStep::Join)?;
        if others.iter().any(|other| other.place == place) {
            return Err(ProgrammeRefusal::TakesPart);
        }
        let text = text::parse_optional_line(typed, LOCAL_THEME_CHARS_MAX)
            .map_err(TextFieldError::for_field("text"))?
            .unwrap_or_default();
        Ok(ParticipatingPlace { id, programme: self.id, place, text, joined: today, version: 1 })
    }

    /// `path` is the matter's place with its ancestors. A matter can move on from its `current` programme to a later one.
    pub fn check_takes_matter(&self, current: Option<&Self>, path: &[PlaceId]) -> Result<(), ProgrammeRefusal> {
        if path.contains(&self.place)
            && current.is_none_or(|own| own.id == self.id || own.closed.is_some() || own.until <= self.from)
        {
            Ok(())
        } else {
            Err(ProgrammeRefusal::MatterElsewhere)
        }
    }
}

impl Waits for Programme {
    type Known = ();
    fn waits(&self, (): &()) -> Vec<PendingTask> {
        PendingTask::new_staff_task(PendingTaskKind::ProgrammeClose, self.place)
            .with_addressee(PendingTaskAddressee::Office)
            .with_title(&self.name)
            .with_first_shown_day(self.until.plus_days(1))
            .with_pending_since_day(self.until)
            .into_vec_if(self.allows(ProgrammeStep::Close))
    }
}

impl Auditable for Programme {
    const NOUN: EntityKind = EntityKind::Programme;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("place", self.place);
        sheet.write_text_digest("name", &self.name);
        sheet.write_text_digest("brand", &self.brand);
        sheet.write_text_digest("goals", &self.goals);
        sheet.write_text_digest("plan", &self.plan);
        sheet.write_day("from", self.from);
        sheet.write_day("until", self.until);
        sheet.write_enum("state", self.state);
        sheet.write_optional_text_digest("outcome", self.outcome.as_deref());
        sheet.write_optional_day("closed", self.closed);
    }
}

impl Public for Programme {
    fn public(&self) -> Option<SearchListing> {
        let heading = SearchResultHeading::new(SearchListingKind::Programme, self.from)
            .with_title(&self.name)
            .with_place(self.place);
        Some(
            heading
                .into_root_listing()
                .with_searchable_texts([&self.brand, &self.goals, &self.plan])
                .with_searchable_texts(&self.outcome),
        )
    }
}

never_waits!(ParticipatingPlace);

impl Auditable for ParticipatingPlace {
    const NOUN: EntityKind = EntityKind::LocalBrand;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("programme", self.programme);
        sheet.write_id("place", self.place);
        sheet.write_text_digest("text", &self.text);
        sheet.write_day("joined", self.joined);
    }
}

impl Public for ParticipatingPlace {
    fn public(&self) -> Option<SearchListing> {
        Some(
            SearchResultHeading::new(SearchListingKind::LocalBrand, self.joined)
                .with_place(self.place)
                .into_child_listing(self.programme)
                .with_searchable_texts([&self.text]),
        )
    }
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use crate::id::Id;
    use crate::states;
    use crate::token::StrEnum;

    fn day(text: &str) -> Day {
        Day::parse(text).unwrap()
    }
    fn form(from: &str, until: &str) -> ProgrammeForm {
        ProgrammeForm {
            name: "共同缔造活动".into(),
            brand: "同心聚力，共同缔造".into(),
            goals: "房前屋后的事大家办".into(),
            plan: "青共缔〔方案〕1号".into(),
            from: day(from),
            until: day(until),
        }
    }
    pub(in crate::programme) fn programme() -> Programme {
        create_programme(Id::from(Uuid::from_u128(1)), Id::from(Uuid::from_u128(2)), &form("2026-01-01", "2027-12-31"))
            .unwrap()
    }

    #[test]
    fn a_programme_has_an_end_that_is_not_far_away() {
        for (from, until, fits) in [
            ("2026-01-01", "2025-12-31", false),
            ("2026-01-01", "2026-01-01", true),
            ("2026-01-01", "2031-01-01", true),
            ("2026-01-01", "2031-01-02", false),
        ] {
            let made = create_programme(Id::from(Uuid::from_u128(1)), Id::from(Uuid::from_u128(2)), &form(from, until));
            assert_eq!(made.is_ok(), fits, "{until}");
        }
    }

    #[test]
    fn a_place_takes_part_once_and_with_a_text_of_its_own() {
        let programme = programme();
        let place = Id::from(Uuid::from_u128(5));
        let joined = |text, others: &[ParticipatingPlace]| {
            programme.add_participating_place(Id::from(Uuid::from_u128(6)), place, text, others, day("2026-02-01"))
        };
        let first = joined("一村一井台", &[]).unwrap();
        assert_eq!(joined("再来", &[first]), Err(ProgrammeRefusal::TakesPart));
        assert_eq!(joined("", &[]).unwrap().text, "");
        let closed = programme.close("修了九条路，两条没修成", day("2026-05-01")).unwrap();
        let late = closed.add_participating_place(Id::from(Uuid::from_u128(6)), place, "晚了", &[], day("2026-05-02"));
        assert_eq!(late, Err(ProgrammeRefusal::Closed { on: day("2026-05-01") }));
    }

    #[test]
    fn the_diagram_draws_what_a_programme_can_do() {
        let first = programme();
        let at = |state| Programme {
            state,
            closed: (state == ProgrammeState::Closed).then(|| day("2026-05-01")),
            ..first.clone()
        };
        let steps = states::collect_transitions(
            ProgrammeState::ALL,
            &[&|s| at(s).close("办了", day("2026-05-02")).map(|one| one.state)],
        );
        let page = include_str!("../../../../docs/reference/programmes.md");
        states::assert_matches_diagram(page, "programme", ProgrammeState::ALL, &[first.state], steps);
    }
}
