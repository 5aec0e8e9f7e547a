//! A citizens' panel: residents drawn by lot from volunteers to examine a matter.
//!
//! Each volunteer's chance is as equal as the panel's required composition allows (`count::sortition`). A thousand
//! numbered candidate lists are published first, and a publicly drawn number then selects one. States and limits:
//! `docs/reference/votes.md`.

use crate::id::{MatterId, OrganisationId, PanelId, PlaceId, ResidentId};
use crate::lifecycle::matter::Matter;
use crate::people::doer::Doer;
use crate::people::standing::StaffRole;
use crate::persons::{ErasurePolicy, HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::programme::evidence::join_ids_with_commas;
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::steps::Steps;
use crate::time::{Day, Timestamp};
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility, Waits};
use crate::{refusals, str_enum, text};
use uuid::Uuid;

/// Maximum length of a title, in characters.
pub const PANEL_TITLE_CHARS_MAX: usize = 40;
/// Maximum length of the task and of the description of the draw, in characters.
pub const PANEL_DESCRIPTION_CHARS_MAX: usize = 200;
/// Minimum and maximum number of seats.
pub const SEAT_COUNT_BOUNDS: (u16, u16) = (3, 50);
/// Maximum length of the volunteering period, in days.
pub const VOLUNTEERING_DAYS_MAX: i32 = 90;
/// The number of candidate lists in one lottery; a three-digit number selects one.
pub const CANDIDATE_LISTS_PER_LOTTERY: u32 = 1000;
/// How long the volunteers' data is stored after the draw.
pub const VOLUNTEER_DATA_RETENTION_DAYS: u16 = 90;

str_enum! {
    pub enum PanelState = "panel-state" {
        /// Residents can volunteer.
        Open = "open",
        /// The numbered candidate lists are published, but the number that selects one has not been drawn yet.
        Booked = "booked",
        /// One candidate list was drawn, and its people form the panel.
        Drawn = "drawn",
        /// The volunteers' data has been deleted; the panel's description is kept.
        Cleared = "cleared",
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PublishedCandidateLists {
    pub people: i64,
    /// SHA-256 of the file that holds the numbered candidate lists.
    pub book: String,
    /// Whether one area's seats went to other areas because too few of its residents volunteered.
    pub relaxed: bool,
    pub on: Day,
}

/// The replacement of a panel member who dropped out after the draw.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PanelMemberReplacement {
    /// The volunteer number of the member who left.
    pub gone: i64,
    /// The volunteer number of the replacement; `None` if no eligible volunteer was left.
    pub comes: Option<i64>,
    pub on: Day,
}

/// Encodes changes for the database and audit log, comma-separated: `12 31 2026-08-21`. The second number is 0 if there
/// was no replacement.
pub fn encode_member_replacements(changes: &[PanelMemberReplacement]) -> String {
    let one = |change: &PanelMemberReplacement| format!("{} {} {}", change.gone, change.comes.unwrap_or(0), change.on);
    changes.iter().map(one).collect::<Vec<_>>().join(",")
}

/// The inverse of `encode_member_replacements`.
pub fn decode_member_replacements(text: &str) -> Option<Vec<PanelMemberReplacement>> {
    let one = |part: &str| {
        let mut words = part.split(' ');
        let (gone, comes) = (words.next()?.parse().ok()?, words.next()?.parse().ok()?);
        Some(PanelMemberReplacement {
            gone,
            comes: Some(comes).filter(|number| *number != 0),
            on: Day::parse(words.next()?)?,
        })
    };
    text.split(',').filter(|part| !part.is_empty()).map(one).collect()
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Panel {
    pub id: PanelId,
    pub matter: MatterId,
    /// The place from whose residents the panel is drawn.
    pub place: PlaceId,
    pub title: String,
    /// What the panel does, how often it meets, and when it ends.
    pub task: String,
    pub seats: u16,
    /// The last day to volunteer.
    pub until: Day,
    /// The day of the public draw.
    pub draw_on: Day,
    /// How the winning list's number is drawn, such as three numbered balls in public or that day's lottery result.
    pub draw_by: String,
    pub state: PanelState,
    /// The numbered candidate lists, once they are published.
    pub booked: Option<PublishedCandidateLists>,
    /// The number that was drawn, 0 to 999, and the day.
    pub drawn: Option<(u32, Day)>,
    /// The members who dropped out since the draw, in order.
    pub changes: Vec<PanelMemberReplacement>,
    pub created_at: Timestamp,
    /// The organisations with one seat each. The program never learns who sits there (E1).
    pub delegates: Vec<OrganisationId>,
    pub version: i64,
}

impl HasPersonalData for Panel {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::new(
                PersonalDataKind::Volunteer,
                "panel_volunteer.resident_id",
                RetentionPeriod::AfterDraw(VOLUNTEER_DATA_RETENTION_DAYS.into()),
                "to draw among the volunteers",
            )
            .with_erasure_policy(ErasurePolicy::WithName),
            PersonalDataColumns::new(
                PersonalDataKind::Lot,
                "panel_volunteer.resident_id, number",
                RetentionPeriod::AfterDraw(VOLUNTEER_DATA_RETENTION_DAYS.into()),
                "to seat or replace a person once the lists are public",
            )
            .with_erasure_policy(ErasurePolicy::Stays),
        ]
    }
}

refusals! {
    pub enum PanelRefusal {
        BeforeDraw => Invalid("panel-before-draw").field("held_on"),
        /// The committee learns who was drawn, and could then print a card for one of them.
        SignInTooNew => Forbidden("panel-sign-in-too-new"),
        /// Too few or too many seats.
        Seats => Invalid("refusal-panel-seats").field("seats").values(least = SEAT_COUNT_BOUNDS.0, most = SEAT_COUNT_BOUNDS.1),
        /// The volunteering deadline is in the past or too far ahead, or the draw is not after it.
        Days => Invalid("refusal-panel-days").field("until"),
        /// The volunteering period is over.
        Over { until: Day } => Conflict("refusal-panel-over").values(day = until),
        /// The volunteer is under age or does not belong to the place.
        NotAsked => Forbidden("refusal-panel-not-asked"),
        /// The resident has already volunteered.
        Joined => Conflict("refusal-panel-joined"),
        /// The volunteering period is still running.
        Running { until: Day } => Conflict("refusal-panel-running").values(day = until),
        /// Fewer volunteers than seats.
        TooFew { people: i64, seats: u16 } => Conflict("refusal-panel-too-few").field("until").values(people, seats),
        /// The panel's state does not allow this.
        State { state: PanelState } => Conflict("refusal-panel-state").values(state),
        /// The announced day of the draw has not come yet.
        NotToday { day: Day } => Conflict("refusal-panel-not-today").field("number").values(day),
        /// The drawn number is not between 000 and 999.
        Number => Invalid("refusal-panel-number").field("number"),
        /// The person reported as dropping out has no seat.
        NoSeat => Conflict("refusal-panel-no-seat").field("gone"),
        /// Drawn villagers must outnumber the delegates, in seats and at each sitting.
        Outnumbered => Invalid("refusal-panel-outnumbered").field("delegates"),
        /// At least half of the drawn villagers must come.
        Present { seats: u16 } => Invalid("refusal-panel-present").field("villagers").values(seats),
        /// The retention period of the volunteers' data has not ended.
        Kept { until: Day } => Conflict("refusal-panel-kept").values(day = until),
        AdviceEnough => Invalid("panel-advice-enough"),
    } wraps {
        /// A text field is invalid.
        Text(TextFieldError),
    }
}

crate::steps! {
    PanelStep for PanelOnDay = Panel::on(panel, today: Day) -> PanelRefusal;
    Volunteer(JoinPanel) | Withdraw(JoinPanel):
        if panel.state != PanelState::Open || today > panel.until => Over { until: panel.until };
    SeatDelegates(KeepPanel) | PutOff(KeepPanel): if panel.state != PanelState::Open => State { state: panel.state };
    // Lists that are made on the day of the draw or later could be rigged to suit the drawn number.
    PublishLists(KeepPanel):
        if panel.state != PanelState::Open => State { state: panel.state },
        if today <= panel.until => Running { until: panel.until },
        if today >= panel.draw_on => Days;
    Draw(KeepPanel):
        if panel.state != PanelState::Booked => State { state: panel.state },
        if today < panel.draw_on => NotToday { day: panel.draw_on };
    Sit(HoldTalk) | Replace(KeepPanel) | Clear(Operate): if panel.state != PanelState::Drawn => State { state: panel.state };
}

impl Panel {
    pub fn check_sitting_day(&self, day: Day) -> Result<(), PanelRefusal> {
        if self.drawn.is_some_and(|(_, drawn)| drawn <= day) { Ok(()) } else { Err(PanelRefusal::BeforeDraw) }
    }

    /// `since` is the day from which the member's phone or card has acted for them.
    pub fn check_sign_in_day(&self, since: Option<Day>) -> Result<(), PanelRefusal> {
        if since.is_some_and(|day| day <= self.until) { Ok(()) } else { Err(PanelRefusal::SignInTooNew) }
    }
}

#[derive(Clone, Copy, Debug)]
pub struct PanelForm<'a> {
    pub title: &'a str,
    /// Describes the panel's task.
    pub task: &'a str,
    pub seats: u16,
    /// The last day to volunteer.
    pub until: Day,
    /// The day of the public draw.
    pub draw_on: Day,
    pub draw_by: &'a str,
}

/// Checks the panel's dates. The draw must be at least two days after the last day to volunteer, so that the candidate
/// lists are public for at least a day.
fn are_volunteer_and_draw_dates_valid(until: Day, draw_on: Day, today: Day) -> bool {
    until >= today
        && today.days_until(until) <= VOLUNTEERING_DAYS_MAX
        && (2..=VOLUNTEERING_DAYS_MAX).contains(&until.days_until(draw_on))
}

/// Creates a panel. The method of the draw is fixed now, before anybody knows the candidate lists.
pub fn create_panel(
    matter: &Matter,
    form: &PanelForm<'_>,
    (id, now, today): (PanelId, Timestamp, Day),
) -> Result<Panel, Vec<PanelRefusal>> {
    let mut faults = ValidationErrors::<PanelRefusal>::default();
    let title = faults.take_value_or_add_error(
        text::parse_line(form.title, PANEL_TITLE_CHARS_MAX).map_err(TextFieldError::for_field("title")),
    );
    let task = faults.take_value_or_add_error(
        text::parse_multiline_text(form.task, PANEL_DESCRIPTION_CHARS_MAX).map_err(TextFieldError::for_field("task")),
    );
    let draw_by = faults.take_value_or_add_error(
        text::parse_line(form.draw_by, PANEL_DESCRIPTION_CHARS_MAX).map_err(TextFieldError::for_field("draw_by")),
    );
    if !(SEAT_COUNT_BOUNDS.0..=SEAT_COUNT_BOUNDS.1).contains(&form.seats) {
        faults.add(PanelRefusal::Seats);
    }
    if !are_volunteer_and_draw_dates_valid(form.until, form.draw_on, today) {
        faults.add(PanelRefusal::Days);
    }
    let panel = (|| {
        Some(Panel {
            id,
            matter: matter.id,
            place: matter.place,
            title: title?,
            task: task?,
            seats: form.seats,
            until: form.until,
            draw_on: form.draw_on,
            draw_by: draw_by?,
            state: PanelState::Open,
            booked: None,
            drawn: None,
            changes: Vec::new(),
            created_at: now,
            version: 1,
            delegates: Vec::new(),
        })
    })();
    faults.into_result(panel)
}

/// The attendance at one talk of a panel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PanelSitting {
    pub panel: PanelId,
    pub villagers: u16,
    pub delegates: u16,
}

impl Panel {
    pub fn seat_delegates(self, delegates: Vec<OrganisationId>) -> Result<Self, PanelRefusal> {
        self.on(self.until).check_step(PanelStep::SeatDelegates)?;
        if delegates.len() >= self.seats.into() {
            return Err(PanelRefusal::Outnumbered);
        }
        Ok(Self { delegates, ..self })
    }

    pub fn hold_sitting(&self, villagers: u32, delegates: usize) -> Result<PanelSitting, PanelRefusal> {
        self.on(self.draw_on).check_step(PanelStep::Sit)?;
        let villagers = u16::try_from(villagers)
            .ok()
            .filter(|n| (self.seats.div_ceil(2)..=self.seats).contains(n))
            .ok_or(PanelRefusal::Present { seats: self.seats })?;
        let delegates = u16::try_from(delegates).ok().filter(|n| *n < villagers).ok_or(PanelRefusal::Outnumbered)?;
        Ok(PanelSitting { panel: self.id, villagers, delegates })
    }

    /// Checks that a resident may volunteer. `asked` is true if the resident is an adult of the place, and `joined` if
    /// they already volunteered.
    pub fn check_can_volunteer(&self, (asked, joined): (bool, bool), today: Day) -> Result<(), PanelRefusal> {
        self.on(today).check_step(PanelStep::Volunteer)?;
        match (asked, joined) {
            (false, _) => Err(PanelRefusal::NotAsked),
            (true, true) => Err(PanelRefusal::Joined),
            (true, false) => Ok(()),
        }
    }

    /// Extends the volunteering period, before the lists are published.
    pub fn extend_volunteering_period(&self, until: Day, draw_on: Day, today: Day) -> Result<Self, PanelRefusal> {
        self.on(today).check_step(PanelStep::PutOff)?;
        if until <= self.until || !are_volunteer_and_draw_dates_valid(until, draw_on, today) {
            return Err(PanelRefusal::Days);
        }
        Ok(Self { until, draw_on, ..self.clone() })
    }

    /// Checks that the lists can be published: after the volunteering period, with enough volunteers, and before the
    /// day of the draw.
    pub fn check_can_publish_candidate_lists(&self, people: i64, today: Day) -> Result<(), PanelRefusal> {
        self.on(today).check_step(PanelStep::PublishLists)?;
        if people < self.seats.into() {
            return Err(PanelRefusal::TooFew { people, seats: self.seats });
        }
        Ok(())
    }

    pub fn publish_candidate_lists(&self, booked: PublishedCandidateLists) -> Result<Self, PanelRefusal> {
        self.check_can_publish_candidate_lists(booked.people, booked.on)?;
        Ok(Self { state: PanelState::Booked, booked: Some(booked), ..self.clone() })
    }

    /// Records the drawn number, typed as three digits: `417` or `007`.
    pub fn record_drawn_number(&self, typed: &str, today: Day) -> Result<Self, PanelRefusal> {
        self.on(today).check_step(PanelStep::Draw)?;
        let digits: String = text::to_half_width(typed).chars().filter(|c| !c.is_whitespace()).collect();
        let number = Some(digits).filter(|digits| digits.len() == 3).and_then(|digits| digits.parse::<u32>().ok());
        let number = number.filter(|number| *number < CANDIDATE_LISTS_PER_LOTTERY).ok_or(PanelRefusal::Number)?;
        Ok(Self { state: PanelState::Drawn, drawn: Some((number, today)), ..self.clone() })
    }

    /// The volunteer numbers of the current members: the drawn `list` after all replacements.
    pub fn current_members(&self, list: &[i64]) -> Vec<i64> {
        let came = self.changes.iter().filter_map(|change| change.comes);
        let mut all: Vec<i64> = list.iter().copied().chain(came).collect();
        all.retain(|number| !self.changes.iter().any(|change| change.gone == *number));
        all.sort_unstable();
        all
    }

    /// Records that a member drops out. The replacement is computed from the candidate lists (`count draw --gone`), so
    /// nobody can choose them.
    pub fn replace_member(&self, list: &[i64], change: PanelMemberReplacement) -> Result<Self, PanelRefusal> {
        self.on(change.on).check_step(PanelStep::Replace)?;
        if !self.current_members(list).contains(&change.gone) {
            return Err(PanelRefusal::NoSeat);
        }
        let changes = self.changes.iter().copied().chain([change]).collect();
        Ok(Self { changes, ..self.clone() })
    }

    /// Marks the volunteers' data as deleted, once the retention period is over.
    pub fn mark_volunteer_data_deleted(&self, today: Day) -> Result<Self, PanelRefusal> {
        self.on(today).check_step(PanelStep::Clear)?;
        let until = self.drawn.map_or(self.draw_on, |(_, on)| on).period_end(VOLUNTEER_DATA_RETENTION_DAYS);
        if today <= until {
            return Err(PanelRefusal::Kept { until });
        }
        Ok(Self { state: PanelState::Cleared, ..self.clone() })
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Volunteer {
    pub resident: ResidentId,
    /// The volunteer's number in the candidate lists, starting at 1; `None` until the lists are made.
    pub number: Option<i64>,
}

/// How long a drawn panel is reminded to meet.
const FIRST_SITTING_DAYS: u16 = 15;

impl Waits for Panel {
    /// Whether it has met.
    type Known = bool;
    fn waits(&self, has_met: &bool) -> Vec<PendingTask> {
        let duty =
            |kind| PendingTask::new_staff_task(kind, self.place).with_matter(self.matter).with_title(&self.title);
        let allows = |step| self.on(self.draw_on).allows(step);
        let mut waits = if allows(PanelStep::PutOff) {
            vec![
                PendingTask::new_participation_opportunity(
                    PendingTaskKind::PanelJoin,
                    PendingTaskAddressee::Everybody,
                    self.place,
                    self.until,
                )
                .with_matter(self.matter)
                .with_title(&self.title),
                duty(PendingTaskKind::PanelList)
                    .with_first_shown_day(self.until.plus_days(1))
                    .with_due_day(self.draw_on.plus_days(-1))
                    .with_pending_since_day(self.until),
            ]
        } else if allows(PanelStep::Draw) {
            vec![duty(PendingTaskKind::PanelDraw).with_due_day(self.draw_on)]
        } else if allows(PanelStep::Sit) {
            let drawn = self.drawn.map_or(self.draw_on, |(_, on)| on);
            let remind = |whom| {
                PendingTask::new_participation_opportunity(
                    PendingTaskKind::PanelSit,
                    whom,
                    self.place,
                    drawn.period_end(FIRST_SITTING_DAYS),
                )
                .with_matter(self.matter)
                .with_title(&self.title)
            };
            // A task for each member would tell a helper who was drawn.
            let reminders = [
                remind(PendingTaskAddressee::Everybody),
                remind(PendingTaskAddressee::Post(StaffRole::Facilitator))
                    .with_visibility(PendingTaskVisibility::Staff),
            ];
            let clear = PendingTask::new_background_worker_task(
                self.place,
                drawn.period_end(VOLUNTEER_DATA_RETENTION_DAYS).plus_days(1),
            );
            [clear].into_iter().chain(reminders.into_iter().filter(|_| !has_met)).collect()
        } else {
            return Vec::new();
        };

        let last_day = self.drawn.map_or(self.draw_on, |(_, on)| on).period_end(FIRST_SITTING_DAYS);
        for delegate in self.delegates.iter().filter(|_| !has_met) {
            let seat = Doer::Organisation(*delegate).invite(PendingTaskKind::PanelSeat, self.place, last_day);
            waits.push(seat.with_title(&self.title));
        }
        waits
    }
}

impl Auditable for Panel {
    const NOUN: EntityKind = EntityKind::Panel;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("place", self.place);
        sheet.write_text_digest("title", &self.title);
        sheet.write_text_digest("task", &self.task);
        sheet.write_int("seats", self.seats);
        sheet.write_day("until", self.until);
        sheet.write_day("draw_on", self.draw_on);
        sheet.write_text_digest("draw_by", &self.draw_by);
        sheet.write_enum("state", self.state);
        if let Some(booked) = &self.booked {
            sheet.write_int("people", booked.people);
            sheet.write_unsalted_str("book", &booked.book);
            sheet.write_bool("relaxed", booked.relaxed);
            sheet.write_day("booked_on", booked.on);
        }
        if let Some((number, on)) = self.drawn {
            sheet.write_int("number", number);
            sheet.write_day("drawn_on", on);
        }
        if !self.changes.is_empty() {
            sheet.write_unsalted_str("changes", &encode_member_replacements(&self.changes));
        }
        if !self.delegates.is_empty() {
            sheet.write_unsalted_str("delegates", &join_ids_with_commas(&self.delegates));
        }
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["title", "task", "draw_by"])
    }
}

impl Public for Panel {
    fn public(&self) -> Option<SearchListing> {
        let heading = SearchResultHeading::new(SearchListingKind::Panel, self.id.creation_day())
            .with_title(&self.title)
            .with_place(self.place);
        Some(heading.into_child_listing(self.matter).with_searchable_texts([&self.task]))
    }
}

/// Each point obliges the committee, so a matter takes no more than these.
const ADVICE_PER_MATTER_MAX: usize = 60;

pub const fn check_room_for_advice(earlier: usize, new: usize) -> Result<(), PanelRefusal> {
    if earlier + new > ADVICE_PER_MATTER_MAX { Err(PanelRefusal::AdviceEnough) } else { Ok(()) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lifecycle::matter::tests::{day, public};
    use crate::states;
    use crate::token::StrEnum;

    fn form() -> PanelForm<'static> {
        PanelForm {
            title: "评议小组",
            task: "看看水沟修得怎么样，开两次会",
            seats: 9,
            until: day("2026-08-10"),
            draw_on: day("2026-08-20"),
            draw_by: "组会上当众摸三个球",
        }
    }
    fn made(form: &PanelForm<'_>) -> Result<Panel, Vec<PanelRefusal>> {
        let with = (PanelId::from(Uuid::from_u128(1)), Timestamp::from_millis(0), day("2026-08-01"));
        create_panel(&public(1), form, with)
    }
    fn panel() -> Panel {
        made(&form()).unwrap()
    }
    fn book(on: &str) -> PublishedCandidateLists {
        PublishedCandidateLists { people: 30, book: "ab".into(), relaxed: false, on: day(on) }
    }
    fn at(state: PanelState) -> Panel {
        let booked = (state != PanelState::Open).then(|| book("2026-08-11"));
        let drawn = matches!(state, PanelState::Drawn | PanelState::Cleared).then(|| (417, day("2026-08-20")));
        Panel { state, booked, drawn, ..panel() }
    }

    #[test]
    fn the_number_is_drawn_after_the_lists_could_be_looked_at() {
        for (until, draw_on, fits) in [
            ("2026-08-10", "2026-08-12", true),
            ("2026-08-10", "2026-08-11", false),
            ("2026-07-31", "2026-08-12", false),
            ("2026-11-01", "2026-11-05", false),
        ] {
            let found = made(&PanelForm { until: day(until), draw_on: day(draw_on), ..form() });
            assert_eq!(found.is_ok(), fits, "{until} {draw_on}");
        }
        for seats in [2, 51] {
            assert_eq!(made(&PanelForm { seats, ..form() }).unwrap_err(), [PanelRefusal::Seats]);
        }
    }

    #[test]
    fn people_say_yes_and_step_back_until_the_last_day() {
        let join = |who, on: &str| panel().check_can_volunteer(who, day(on));
        assert_eq!(join((true, false), "2026-08-10"), Ok(()));
        assert_eq!(join((true, true), "2026-08-10"), Err(PanelRefusal::Joined));
        assert_eq!(join((false, false), "2026-08-10"), Err(PanelRefusal::NotAsked));
        assert_eq!(join((true, false), "2026-08-11"), Err(PanelRefusal::Over { until: day("2026-08-10") }));
        assert_eq!(panel().on(day("2026-08-10")).check_step(PanelStep::Withdraw), Ok(()));
    }

    #[test]
    fn the_lists_come_after_the_last_yes_and_before_the_number() {
        assert_eq!(
            panel().publish_candidate_lists(book("2026-08-10")),
            Err(PanelRefusal::Running { until: day("2026-08-10") })
        );
        assert!(panel().publish_candidate_lists(book("2026-08-11")).is_ok());
        assert!(panel().publish_candidate_lists(book("2026-08-19")).is_ok());
        assert_eq!(
            panel().publish_candidate_lists(book("2026-08-20")),
            Err(PanelRefusal::Days),
            "the number may be known by then"
        );
        let few = PublishedCandidateLists { people: 8, ..book("2026-08-11") };
        assert_eq!(panel().publish_candidate_lists(few), Err(PanelRefusal::TooFew { people: 8, seats: 9 }));
        let later =
            panel().extend_volunteering_period(day("2026-08-20"), day("2026-08-30"), day("2026-08-12")).unwrap();
        assert!(later.check_can_volunteer((true, false), day("2026-08-15")).is_ok());
        assert!(panel().extend_volunteering_period(day("2026-08-10"), day("2026-08-30"), day("2026-08-09")).is_err());
    }

    #[test]
    fn a_number_of_three_digits_draws_a_list_on_the_day_that_was_named() {
        let drawn =
            |typed: &str, on: &str| at(PanelState::Booked).record_drawn_number(typed, day(on)).map(|panel| panel.drawn);
        assert_eq!(drawn("４１７", "2026-08-20"), Ok(Some((417, day("2026-08-20")))));
        assert_eq!(drawn(" 0 0 7", "2026-08-21"), Ok(Some((7, day("2026-08-21")))));
        assert_eq!(drawn("417", "2026-08-19"), Err(PanelRefusal::NotToday { day: day("2026-08-20") }));
        for typed in ["", "7", "1000", "四一七", "-17"] {
            assert_eq!(drawn(typed, "2026-08-20"), Err(PanelRefusal::Number), "{typed}");
        }
    }

    #[test]
    fn who_drops_out_makes_room_for_one_who_has_no_seat() {
        let change = |gone, comes| PanelMemberReplacement { gone, comes, on: day("2026-08-21") };
        let list = [3, 12, 40];
        let one = at(PanelState::Drawn).replace_member(&list, change(12, Some(31))).unwrap();
        assert_eq!(one.current_members(&list), [3, 31, 40]);
        assert_eq!(one.replace_member(&list, change(12, Some(8))), Err(PanelRefusal::NoSeat));
        let two = one.replace_member(&list, change(31, None)).unwrap();
        assert_eq!(two.current_members(&list), [3, 40]);
        assert_eq!(encode_member_replacements(&two.changes), "12 31 2026-08-21,31 0 2026-08-21");
        assert_eq!(decode_member_replacements(&encode_member_replacements(&two.changes)), Some(two.changes));
        assert_eq!((decode_member_replacements(""), decode_member_replacements("12 31")), (Some(Vec::new()), None));
    }

    #[test]
    fn the_diagram_draws_what_a_panel_can_do() {
        let steps = states::collect_transitions(
            PanelState::ALL,
            &[
                &|s| {
                    at(s)
                        .extend_volunteering_period(day("2026-08-20"), day("2026-08-30"), day("2026-08-12"))
                        .map(|one| one.state)
                },
                &|s| at(s).publish_candidate_lists(book("2026-08-11")).map(|one| one.state),
                &|s| at(s).record_drawn_number("417", day("2026-08-20")).map(|one| one.state),
                &|s| {
                    at(s)
                        .replace_member(&[12], PanelMemberReplacement { gone: 12, comes: None, on: day("2026-08-21") })
                        .map(|one| one.state)
                },
                &|s| at(s).mark_volunteer_data_deleted(day("2027-01-01")).map(|one| one.state),
            ],
        );
        let page = include_str!("../../../../docs/reference/votes.md");
        states::assert_matches_diagram(page, "panel", PanelState::ALL, &[PanelState::Open], steps);
        assert!(at(PanelState::Drawn).mark_volunteer_data_deleted(day("2026-11-18")).is_err());
        assert!(at(PanelState::Drawn).mark_volunteer_data_deleted(day("2026-11-19")).is_ok());
    }
}
