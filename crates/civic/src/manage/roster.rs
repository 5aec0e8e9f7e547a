//! Volunteer rosters: the shifts at a facility or on a project's construction work (R-V-1).
//!
//! Nobody is put on a roster by somebody else (Regulations on Volunteer Services art. 25): people sign up themselves,
//! by phone or through a helper who has their consent. Withdrawing needs no reason and leaves no trace. Attendance is
//! not recorded, and nobody's shifts are counted. The states, and what is left out on purpose: `docs/reference/upkeep.md`.

use super::facility::{Facility, FacilityState};
use crate::build::contribution::{
    self, Contribution, ContributionContent, ContributionEntryMetadata, ContributionForm, ContributionKind,
    ContributionReceivedForm, ContributionRefusal, ContributionState, Giver,
};
use crate::build::project::Project;
use crate::ground::InForce;
use crate::id::{AccountId, FacilityId, MatterId, PlaceId, ProjectId, ResidentId, RosterId, SignUpId, SlotId};
use crate::persons::{HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::refusals;
use crate::steps::Steps;
use crate::str_enum;
use crate::text;
use crate::time::Day;
use crate::wait::{
    DAYS_PER_WEEK, PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskParent, Waits, never_waits,
};
use uuid::Uuid;

/// Maximum length of a title or task, in characters.
pub const ROSTER_TITLE_CHARS_MAX: usize = 60;
/// Maximum length of the safety note, in characters.
pub const SAFETY_NOTE_CHARS_MAX: usize = 300;
/// The maximum number of people in one shift.
pub const PEOPLE_PER_SHIFT_MAX: u32 = 50;
/// The maximum number of shifts that one form submission creates.
pub const SHIFTS_PER_FORM_MAX: u32 = 60;
/// The maximum number of upcoming shifts in one roster.
pub const UPCOMING_SHIFTS_MAX: usize = 120;
/// The number of days for which sign-ups are retained after their shift.
pub const SIGN_UP_RETENTION_DAYS: i32 = 90;

str_enum! {
    pub enum RosterState = "roster-state" {
        /// The roster accepts sign-ups.
        Open = "open",
        /// The roster accepts no more sign-ups.
        Closed = "closed",
    }
    pub enum ShiftState = "slot-state" {
        /// Open for sign-ups.
        Open = "open",
        /// The shift is cancelled.
        CalledOff = "called_off",
    }
    /// How often a shift recurs. This is also its length, except on a project, where a shift always lasts one day.
    pub enum ShiftLength = "every" {
        Day = "day",
        Week = "week",
    }
}

/// The facility or project for which a roster seeks volunteers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RosterSite {
    /// The upkeep of a facility.
    Facility(FacilityId),
    /// The construction work of a project.
    Project(ProjectId),
}

impl RosterSite {
    /// The id of the facility or the project.
    pub fn uuid(self) -> Uuid {
        match self {
            Self::Facility(id) => id.uuid(),
            Self::Project(id) => id.uuid(),
        }
    }
    pub const fn facility(self) -> Option<FacilityId> {
        if let Self::Facility(id) = self { Some(id) } else { None }
    }
    pub const fn project(self) -> Option<ProjectId> {
        if let Self::Project(id) = self { Some(id) } else { None }
    }
}

/// A roster of one facility or project.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Roster {
    pub id: RosterId,
    pub site: RosterSite,
    /// The matter (village issue) that the roster's facility or project belongs to.
    pub matter: Option<MatterId>,
    /// The place of the roster's facility or project.
    pub place: PlaceId,
    pub title: String,
    /// The safety note: risks are disclosed before anybody signs up (R-V-2).
    pub care: Option<String>,
    pub state: RosterState,
    pub version: i64,
}

/// One shift on a roster: its days, its task and the number of people needed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RosterShift {
    pub id: SlotId,
    pub roster: RosterId,
    /// The matter (village issue) that the shift's roster belongs to.
    pub matter: Option<MatterId>,
    pub from: Day,
    pub until: Day,
    pub task: String,
    /// The number of people needed.
    pub people: u32,
    pub state: ShiftState,
    pub version: i64,
}

impl HasPersonalData for RosterShift {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::new(
                PersonalDataKind::Turn,
                "sign_up.resident_id",
                RetentionPeriod::AfterEnd(SIGN_UP_RETENTION_DAYS),
                "to know who takes a turn",
            )
            .visible_to_any_sign_in(),
            PersonalDataColumns::for_staff_accounts("sign_up.helper_id", "which helper entered a turn"),
        ]
    }
}

/// A resident's sign-up for a shift. It writes no audit log entry, so that withdrawing leaves no trace, and is deleted
/// `SIGN_UP_RETENTION_DAYS` days after the shift.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SignUp {
    pub id: SignUpId,
    pub slot: SlotId,
    pub resident: ResidentId,
    /// The helper who entered the sign-up with the resident's consent.
    pub helper: Option<AccountId>,
    /// Whether the given name may appear on the printed roster.
    pub show_name: bool,
    /// Whether the resident offers the shift for somebody else to take over.
    pub offered: bool,
    /// Whether the person asked to be reminded.
    pub remind: bool,
    /// The last day of the shift, from which the retention period counts.
    pub until: Day,
}

refusals! {
    /// Why an operation on a roster is refused.
    pub enum RosterRefusal {
        /// The first day is missing.
        DayMissing => Invalid("field-day-empty").field("from"),
        /// The first day is past.
        DayPast => Invalid("refusal-roster-day-past").field("from"),
        /// The number of people is not between 1 and `max`.
        People { max: i64 } => Invalid("refusal-roster-people").field("people").values(max),
        /// The number of shifts is not between 1 and `max`.
        Times { max: i64 } => Invalid("refusal-roster-times").field("times").values(max),
        /// The roster would exceed the maximum number of upcoming shifts.
        TooMany { max: i64 } => Invalid("refusal-roster-too-many").field("times").values(max),
        /// The roster is closed.
        Closed => Conflict("refusal-roster-closed"),
        /// The shift is cancelled.
        CalledOff => Conflict("refusal-roster-called-off"),
        /// The shift is over.
        Over => Conflict("refusal-roster-over"),
        /// The shift has no vacancy.
        Full => Conflict("refusal-roster-full"),
        /// The person has already signed up for the shift.
        Taken => Conflict("refusal-roster-taken"),
        /// The person has not signed up for the shift.
        NotTaken => Conflict("refusal-roster-not-taken"),
        /// No volunteer has offered the shift for takeover.
        NotOffered => Conflict("refusal-roster-not-offered"),
        /// Only residents of the village can sign up, in person or through a helper with their consent.
        NoResident => Forbidden("refusal-roster-no-resident"),
        /// The facility was removed.
        Gone => Conflict("refusal-roster-gone"),
        /// The project is not planned or being built.
        NoWorks => Conflict("refusal-roster-no-works"),
        /// The shift has not begun, or is not part of a project's construction work.
        NotWorked => Conflict("refusal-roster-not-worked"),
        /// The resident's work on that day is already recorded as a contribution to the project.
        Given => Conflict("refusal-roster-given"),
    } wraps {
        /// A text field failed validation.
        Text(TextFieldError),
        /// Recording the shift as a labour contribution to the project failed.
        Contribution(ContributionRefusal) where _ => field(None),
    }
}

pub fn create_facility_roster(
    facility: &Facility,
    title: &str,
    care: &str,
    id: RosterId,
) -> Result<Roster, Vec<RosterRefusal>> {
    let gone = (facility.state == FacilityState::Removed).then_some(RosterRefusal::Gone);
    build_roster((RosterSite::Facility(facility.id), facility.matter, facility.place), gone, (title, care), id)
}

/// Opens a volunteer roster for a project's construction work.
pub fn create_project_roster(
    project: &InForce<'_, Project>,
    title: &str,
    care: &str,
    id: RosterId,
) -> Result<Roster, Vec<RosterRefusal>> {
    let over = (!project.is_planned_or_under_way()).then_some(RosterRefusal::NoWorks);
    build_roster((RosterSite::Project(project.id), Some(project.matter), project.place), over, (title, care), id)
}

fn build_roster(
    (site, matter, place): (RosterSite, Option<MatterId>, PlaceId),
    refusal: Option<RosterRefusal>,
    (title, care): (&str, &str),
    id: RosterId,
) -> Result<Roster, Vec<RosterRefusal>> {
    let mut faults = ValidationErrors::<RosterRefusal>::default();
    let title = faults.take_value_or_add_error(
        text::parse_line(title, ROSTER_TITLE_CHARS_MAX).map_err(TextFieldError::for_field("title")),
    );
    let care = faults.take_value_or_add_error(
        text::parse_optional_multiline_text(care, SAFETY_NOTE_CHARS_MAX).map_err(TextFieldError::for_field("care")),
    );
    faults.take_value_or_add_error(refusal.map_or(Ok(()), Err));
    let state = RosterState::Open;
    faults.into_result(title.zip(care).map(|(title, care)| Roster {
        id,
        site,
        matter,
        place,
        title,
        care,
        state,
        version: 1,
    }))
}

/// Whether the day of a shift is already recorded as a contribution. `gifts` are one resident's contributions;
/// withdrawn ones do not count.
pub fn is_shift_recorded_as_contribution(project: ProjectId, slot: &RosterShift, gifts: &[Contribution]) -> bool {
    gifts.iter().any(|one| {
        let same = matches!(&one.contributed, ContributionContent::Labour { task, .. } if *task == slot.task);
        same && one.project == project && one.given_on == Some(slot.from) && one.state != ContributionState::Withdrawn
    })
}

/// Converts a resident's own shift into a labour contribution of `days` days (unparsed form input). Like every
/// contribution, it needs confirmation by a second person.
///
/// Only the resident can request the conversion, so an unconverted shift reveals nothing about attendance.
pub fn convert_shift_to_contribution(
    (project, roster, slot): (&Project, &Roster, &RosterShift),
    (sign_up, gifts): (&SignUp, &[Contribution]),
    (days, named): (&str, bool),
    with: &ContributionEntryMetadata,
) -> Result<Contribution, Vec<RosterRefusal>> {
    if slot.state == ShiftState::CalledOff {
        return Err(vec![RosterRefusal::CalledOff]);
    }
    if roster.site != RosterSite::Project(project.id) || slot.roster != roster.id || with.today < slot.from {
        return Err(vec![RosterRefusal::NotWorked]);
    }
    if is_shift_recorded_as_contribution(project.id, slot, gifts) {
        return Err(vec![RosterRefusal::Given]);
    }
    let form = ContributionForm {
        kind: ContributionKind::Labour,
        amount: "",
        task: &slot.task,
        people: "1",
        days,
        item: "",
        quantity: "",
        sort: None,
        tenure: None,
        worth: "",
        paper: "",
        line: None,
        conditions: "",
    };
    let arrival =
        ContributionReceivedForm { day: Some(slot.from), receipt: "", account: None, account_name: "", paper: "" };
    contribution::create_received_contribution(
        project,
        (Giver::Resident(sign_up.resident), named),
        &form,
        &arrival,
        with,
    )
    .map_err(|faults| faults.into_iter().map(RosterRefusal::from).collect())
}

/// The form input for a series of shifts.
#[derive(Clone, Copy, Debug)]
pub struct ShiftSeriesForm<'a> {
    /// The first day.
    pub from: Option<Day>,
    pub every: ShiftLength,
    /// The number of consecutive shifts.
    pub times: &'a str,
    pub task: &'a str,
    /// The number of people needed per shift.
    pub people: &'a str,
}

/// Validates the form and creates consecutive shifts. `ahead` is the number of upcoming shifts that the roster already
/// has; `ids` generates the new shifts' ids.
pub fn create_shifts(
    roster: &Roster,
    form: &ShiftSeriesForm<'_>,
    ahead: usize,
    today: Day,
    ids: &mut dyn FnMut() -> SlotId,
) -> Result<Vec<RosterShift>, Vec<RosterRefusal>> {
    let mut faults = ValidationErrors::<RosterRefusal>::default();
    faults.take_value_or_add_error(roster.check_step(RosterStep::AddShifts));
    let task = faults.take_value_or_add_error(
        text::parse_line(form.task, ROSTER_TITLE_CHARS_MAX).map_err(TextFieldError::for_field("task")),
    );
    let number = |typed: &str, max: u32| text::parse_count(typed, max).filter(|n| *n > 0);
    let people =
        number(form.people, PEOPLE_PER_SHIFT_MAX).ok_or(RosterRefusal::People { max: i64::from(PEOPLE_PER_SHIFT_MAX) });
    let people = faults.take_value_or_add_error(people);
    let times =
        number(form.times, SHIFTS_PER_FORM_MAX).ok_or(RosterRefusal::Times { max: i64::from(SHIFTS_PER_FORM_MAX) });
    let times = faults.take_value_or_add_error(times);
    let from = faults.take_value_or_add_error(match form.from {
        None => Err(RosterRefusal::DayMissing),
        Some(from) if from < today => Err(RosterRefusal::DayPast),
        Some(from) => Ok(from),
    });
    let more = times.and_then(|times| usize::try_from(times).ok()).unwrap_or_default();
    if ahead + more > UPCOMING_SHIFTS_MAX {
        faults.add(RosterRefusal::TooMany { max: i64::try_from(UPCOMING_SHIFTS_MAX).unwrap_or(i64::MAX) });
    }
    let made = (|| {
        let (task, people, times, mut from) = (task?, people?, times?, from?);
        let days = match form.every {
            ShiftLength::Day => 1,
            ShiftLength::Week => 7,
        };
        // A shift on a project lasts one day, so "every week" means one day each week, not a whole week of work.
        let lasts = if roster.site.project().is_some() { 1 } else { days };
        let mut all = Vec::new();
        for _ in 0..times {
            all.push(RosterShift {
                id: ids(),
                roster: roster.id,
                matter: roster.matter,
                from,
                until: from.plus_days(lasts - 1),
                task: task.clone(),
                people,
                state: ShiftState::Open,
                version: 1,
            });
            from = from.plus_days(days);
        }
        Some(all)
    })();
    faults.into_result(made)
}

// A project's rosters close when its ground falls.
crate::steps! {
    RosterStep for Roster(roster) -> RosterRefusal;
    SignUp(SignUp) | AddShifts(KeepFacility) | Close(KeepFacility): if roster.state != RosterState::Open => Closed;
}

crate::steps! {
    ShiftStep for RosterShift(shift) -> RosterRefusal;
    Take(SignUp) | CallOff(KeepFacility): if shift.state != ShiftState::Open => CalledOff;
}

impl Roster {
    /// Closes the roster to further sign-ups.
    pub fn close(&self) -> Result<Self, RosterRefusal> {
        self.check_step(RosterStep::Close)?;
        Ok(Self { state: RosterState::Closed, ..self.clone() })
    }
}

impl RosterShift {
    /// Cancels a shift that is not over.
    pub fn cancel(&self, today: Day) -> Result<Self, RosterRefusal> {
        self.check_step_in_time(ShiftStep::CallOff, today)?;
        Ok(Self { state: ShiftState::CalledOff, ..self.clone() })
    }

    fn check_step_in_time(&self, step: ShiftStep, today: Day) -> Result<(), RosterRefusal> {
        self.check_step(step)?;
        if self.until < today { Err(RosterRefusal::Over) } else { Ok(()) }
    }
}

/// The resident who signs up for a shift, in person or through a helper.
#[derive(Clone, Copy, Debug)]
pub struct RosterVolunteer<'a> {
    pub resident: ResidentId,
    /// The resident's home place and its ancestors.
    pub home: &'a [PlaceId],
    /// The helper who enters the sign-up.
    pub helper: Option<AccountId>,
    /// Whether the given name may appear on the printed roster.
    pub show_name: bool,
    /// Whether the person asked to be reminded.
    pub remind: bool,
}

/// Signs a resident up for a shift. `taken` holds the shift's existing sign-ups. `village` is the facility's village,
/// or the facility's own place if that is above village level.
pub fn sign_up_for_shift(
    (roster, slot): (&Roster, &RosterShift),
    taken: &[SignUp],
    taker: &RosterVolunteer<'_>,
    village: PlaceId,
    (id, today): (SignUpId, Day),
) -> Result<SignUp, RosterRefusal> {
    check_can_sign_up(roster, slot, taken, taker, village, today)?;
    if u32::try_from(taken.len()).map_or(true, |n| n >= slot.people) {
        return Err(RosterRefusal::Full);
    }
    Ok(build_sign_up(slot, taker, id))
}

/// Takes over a shift that a volunteer has offered. Returns the sign-up to remove and the new one.
pub fn take_over_shift<'s>(
    (roster, slot): (&Roster, &RosterShift),
    taken: &'s [SignUp],
    taker: &RosterVolunteer<'_>,
    village: PlaceId,
    (id, today): (SignUpId, Day),
) -> Result<(&'s SignUp, SignUp), RosterRefusal> {
    check_can_sign_up(roster, slot, taken, taker, village, today)?;
    // If several volunteers offer their shift, the earliest sign-up is replaced first.
    let offered = taken.iter().filter(|one| one.offered).min_by_key(|one| one.id).ok_or(RosterRefusal::NotOffered)?;
    Ok((offered, build_sign_up(slot, taker, id)))
}

fn check_can_sign_up(
    roster: &Roster,
    slot: &RosterShift,
    taken: &[SignUp],
    taker: &RosterVolunteer<'_>,
    village: PlaceId,
    today: Day,
) -> Result<(), RosterRefusal> {
    roster.check_step(RosterStep::SignUp)?;
    slot.check_step_in_time(ShiftStep::Take, today)?;
    if !taker.home.contains(&village) {
        return Err(RosterRefusal::NoResident);
    }
    if taken.iter().any(|one| one.resident == taker.resident) { Err(RosterRefusal::Taken) } else { Ok(()) }
}

fn build_sign_up(slot: &RosterShift, taker: &RosterVolunteer<'_>, id: SignUpId) -> SignUp {
    let RosterVolunteer { resident, helper, show_name, remind, .. } = *taker;
    SignUp { id, slot: slot.id, resident, helper, show_name, offered: false, remind, until: slot.until }
}

/// Finds a resident's sign-up among those of a shift, in order to withdraw it or offer it to others. There is no
/// deadline for withdrawing.
pub fn find_own_sign_up(taken: &[SignUp], resident: ResidentId) -> Result<&SignUp, RosterRefusal> {
    taken.iter().find(|one| one.resident == resident).ok_or(RosterRefusal::NotTaken)
}

impl SignUp {
    /// Sets whether the shift is offered for others to take over.
    pub fn with_offered_for_takeover(&self, offered: bool) -> Self {
        Self { offered, ..self.clone() }
    }
}

/// Returns the given name (the name without the surname), for printing on the notice board. A one-character name is
/// returned whole.
pub fn extract_given_name(name: &str) -> String {
    let surname = crate::people::resident::extract_surname(name);
    match name.trim().strip_prefix(&surname) {
        Some(given) if !given.trim().is_empty() => given.trim().to_owned(),
        _ => name.trim().to_owned(),
    }
}

never_waits!(Roster);

impl Auditable for Roster {
    const NOUN: EntityKind = EntityKind::Roster;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.matter.into_iter().collect()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        match self.site {
            RosterSite::Facility(id) => sheet.write_id("facility", id),
            RosterSite::Project(id) => sheet.write_id("project", id),
        }
        sheet.write_id("place", self.place);
        sheet.write_text_digest("title", &self.title);
        sheet.write_optional_text_digest("care", self.care.as_deref());
        sheet.write_enum("state", self.state);
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["title", "care"])
    }
}

impl Public for Roster {
    fn public(&self) -> Option<SearchListing> {
        let listing = SearchResultHeading::new(SearchListingKind::Roster, self.id.creation_day())
            .with_title(&self.title)
            .into_root_listing();
        Some(SearchListing { parent: Some(self.site.uuid()), ..listing }.with_searchable_texts(&self.care))
    }
}

impl Waits for RosterShift {
    type Known = PendingTaskParent;
    fn waits(&self, roster: &PendingTaskParent) -> Vec<PendingTask> {
        PendingTask::new_participation_opportunity(
            PendingTaskKind::RosterTurn,
            PendingTaskAddressee::Everybody,
            roster.place,
            self.until,
        )
        .with_matter(self.matter)
        .with_page(self.roster)
        .with_title(&roster.title)
        .with_detail(&self.task)
        .with_pending_since_day(self.from)
        .with_first_shown_day(self.from.plus_days(-DAYS_PER_WEEK))
        .into_vec_if(self.allows(ShiftStep::Take) && roster.open)
    }
}

impl Auditable for RosterShift {
    const NOUN: EntityKind = EntityKind::Slot;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.matter.into_iter().collect()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("roster", self.roster);
        sheet.write_day("from", self.from);
        sheet.write_day("until", self.until);
        sheet.write_text_digest("task", &self.task);
        sheet.write_int("people", self.people);
        sheet.write_enum("state", self.state);
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["task"])
    }
}

impl Public for RosterShift {
    fn public(&self) -> Option<SearchListing> {
        (self.state == ShiftState::Open)
            .then(|| SearchListing::new_part_of_parent(self.roster).with_searchable_texts([&self.task]))
    }
}

#[cfg(test)]
mod tests {
    use super::super::facility::tests::old;
    use super::*;
    use crate::decide::trial::test_id;
    use crate::lifecycle::matter::tests::day;
    use crate::refusal::{RefusalKind, Refuse};
    use crate::states;
    use crate::token::StrEnum;
    use proptest::prelude::*;

    const TODAY: &str = "2026-07-01";
    fn roster() -> Roster {
        create_facility_roster(&old(), "西巷扫路", "清沟下雨天不做", test_id(90)).unwrap()
    }
    fn form() -> ShiftSeriesForm<'static> {
        ShiftSeriesForm {
            from: Some(day("2026-07-06")),
            every: ShiftLength::Week,
            times: "4",
            task: "扫路",
            people: "2",
        }
    }
    fn turns() -> Vec<RosterShift> {
        let mut n = 100;
        let mut ids = || {
            n += 1;
            test_id(n)
        };
        create_shifts(&roster(), &form(), 0, day(TODAY), &mut ids).unwrap()
    }
    const HOME: u128 = 2;
    fn taker(n: u128, home: &[PlaceId]) -> RosterVolunteer<'_> {
        RosterVolunteer { resident: test_id(n), home, helper: None, show_name: false, remind: false }
    }
    fn takes(slot: &RosterShift, taken: &[SignUp], n: u128) -> Result<SignUp, RosterRefusal> {
        let home = [test_id(HOME)];
        sign_up_for_shift((&roster(), slot), taken, &taker(n, &home), test_id(HOME), (test_id(1000 + n), day(TODAY)))
    }

    #[test]
    fn turns_follow_each_other_without_a_gap() {
        let turns = turns();
        assert_eq!(turns.len(), 4);
        for pair in turns.windows(2) {
            assert_eq!(pair[0].until.plus_days(1), pair[1].from);
        }
        assert_eq!((turns[0].from, turns[0].until), (day("2026-07-06"), day("2026-07-12")));
    }

    #[test]
    fn turns_that_make_no_sense_are_refused_by_their_fields() {
        let fields = |form: ShiftSeriesForm<'_>, ahead: usize| -> Vec<_> {
            let refused = create_shifts(&roster(), &form, ahead, day(TODAY), &mut || test_id(1)).unwrap_err();
            refused.iter().filter_map(Refuse::field).collect()
        };
        assert_eq!(fields(ShiftSeriesForm { from: Some(day("2026-06-30")), ..form() }, 0), ["from"]);
        assert_eq!(
            fields(ShiftSeriesForm { from: None, task: "", people: "0", times: "61", ..form() }, 0),
            ["task", "people", "times", "from"]
        );
        assert_eq!(fields(form(), UPCOMING_SHIFTS_MAX - 3), ["times"]);
        assert!(create_shifts(&roster(), &form(), UPCOMING_SHIFTS_MAX - 4, day(TODAY), &mut || test_id(1)).is_ok());
    }

    #[test]
    fn a_turn_takes_so_many_and_no_more_and_nobody_twice() {
        let turn = turns().remove(0);
        let first = takes(&turn, &[], 1).unwrap();
        assert_eq!(takes(&turn, std::slice::from_ref(&first), 1), Err(RosterRefusal::Taken));
        let second = takes(&turn, std::slice::from_ref(&first), 2).unwrap();
        assert_eq!(takes(&turn, &[first, second], 3), Err(RosterRefusal::Full));
    }

    #[test]
    fn only_who_lives_there_takes_a_turn() {
        let turn = turns().remove(0);
        let far = [test_id(9)];
        let refused =
            sign_up_for_shift((&roster(), &turn), &[], &taker(1, &far), test_id(HOME), (test_id(5), day(TODAY)));
        assert_eq!(refused, Err(RosterRefusal::NoResident));
        assert_eq!(refused.unwrap_err().kind(), RefusalKind::Forbidden);
    }

    #[test]
    fn a_turn_that_is_over_or_falls_out_is_not_taken_but_anybody_steps_back() {
        let turn = turns().remove(0);
        let home = [test_id(HOME)];
        let on = |today: &str| {
            sign_up_for_shift((&roster(), &turn), &[], &taker(1, &home), test_id(HOME), (test_id(5), day(today)))
        };
        assert!(on("2026-07-12").is_ok());
        assert_eq!(on("2026-07-13"), Err(RosterRefusal::Over));
        let off = turn.cancel(day(TODAY)).unwrap();
        assert_eq!(takes(&off, &[], 1), Err(RosterRefusal::CalledOff));
        assert_eq!(turn.cancel(day("2026-07-13")), Err(RosterRefusal::Over));
        let mine = takes(&turn, &[], 1).unwrap();
        assert_eq!(find_own_sign_up(std::slice::from_ref(&mine), test_id(1)), Ok(&mine));
        assert_eq!(find_own_sign_up(&[mine], test_id(2)), Err(RosterRefusal::NotTaken));
    }

    #[test]
    fn an_offered_turn_goes_to_whoever_takes_it_and_the_turn_is_as_full_as_before() {
        let turn = turns().remove(0);
        let (one, two) = (takes(&turn, &[], 1).unwrap(), takes(&turn, &[], 2).unwrap());
        let home = [test_id(HOME)];
        let with = || (test_id(7), day(TODAY));
        let full = [one.clone(), two.clone()];
        assert_eq!(
            take_over_shift((&roster(), &turn), &full, &taker(3, &home), test_id(HOME), with()),
            Err(RosterRefusal::NotOffered)
        );
        let full = [one, two.with_offered_for_takeover(true)];
        let (off, on) = take_over_shift((&roster(), &turn), &full, &taker(3, &home), test_id(HOME), with()).unwrap();
        assert_eq!((off.resident, on.resident, on.offered), (test_id(2), test_id(3), false));
        // Nobody takes over their own.
        assert_eq!(
            take_over_shift((&roster(), &turn), &full, &taker(2, &home), test_id(HOME), with()),
            Err(RosterRefusal::Taken)
        );
    }

    #[test]
    fn the_board_shows_a_given_name() {
        assert_eq!(extract_given_name("陈秀英"), "秀英");
        assert_eq!(extract_given_name("欧阳建国"), "建国");
        assert_eq!(extract_given_name("陈"), "陈");
    }

    proptest! {
        #[test]
        fn however_people_take_and_leave_a_turn_never_holds_more_than_it_takes(moves in proptest::collection::vec((1_u128..6, 0_u8..4), 0..60)) {
            let turn = turns().remove(0);
            let home = [test_id(HOME)];
            let mut taken: Vec<SignUp> = Vec::new();
            for (at, (who, what)) in moves.into_iter().enumerate() {
                let with = (test_id(2000 + u128::try_from(at).unwrap()), day(TODAY));
                match what {
                    0 => if let Ok(one) = sign_up_for_shift((&roster(), &turn), &taken, &taker(who, &home), test_id(HOME), with) { taken.push(one) },
                    1 => if let Ok(own) = find_own_sign_up(&taken, test_id(who)).cloned() { taken.retain(|one| one.id != own.id) },
                    2 => if let Ok(own) = find_own_sign_up(&taken, test_id(who)).cloned() {
                        taken.retain(|one| one.id != own.id);
                        taken.push(own.with_offered_for_takeover(true));
                    },
                    _ => {
                        let over = take_over_shift((&roster(), &turn), &taken, &taker(who, &home), test_id(HOME), with);
                        if let Ok((off, on)) = over.map(|(off, on)| (off.id, on)) {
                            taken.retain(|one| one.id != off);
                            taken.push(on);
                        }
                    }
                }
                prop_assert!(taken.len() <= 2);
                let mut people: Vec<_> = taken.iter().map(|one| one.resident).collect();
                people.sort_unstable();
                people.dedup();
                prop_assert_eq!(people.len(), taken.len());
            }
        }
    }

    #[test]
    fn the_diagrams_draw_what_rosters_and_turns_can_do() {
        let page = include_str!("../../../../docs/reference/upkeep.md");
        let steps = states::collect_transitions(
            RosterState::ALL,
            &[&|state| Roster { state, ..roster() }.close().map(|one| one.state)],
        );
        states::assert_matches_diagram(page, "roster", RosterState::ALL, &[RosterState::Open], steps);
        let turn = |state| RosterShift { state, ..turns().remove(0) };
        let steps = states::collect_transitions(
            ShiftState::ALL,
            &[&|state| turn(state).cancel(day(TODAY)).map(|one| one.state)],
        );
        states::assert_matches_diagram(page, "roster-2", ShiftState::ALL, &[ShiftState::Open], steps);
    }
}
