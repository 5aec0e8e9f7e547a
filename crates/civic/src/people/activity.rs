//! An organisation's planned and past activities. Participants are stored as a count, never by name (limit E1).

use super::organisation::{Organisation, OrganisationState};
use crate::id::{ActivityId, FileId, MatterId, OrganisationId, PlaceId};
use crate::lifecycle::matter::Matter;
use crate::people::doer::Doer;
use crate::programme::evidence::join_ids_with_commas;
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::refusals;
use crate::steps::Steps;
use crate::str_enum;
use crate::text;
use crate::time::{Day, Timestamp};
use crate::wait::{
    PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskParent, PendingTaskVisibility, UPCOMING_WINDOW_DAYS,
    Waits,
};
use uuid::Uuid;

/// Maximum length of the purpose, in characters.
pub const PURPOSE_CHARS_MAX: usize = 200;
/// Maximum length of the cancellation reason, in characters.
pub const CANCEL_REASON_CHARS_MAX: usize = 200;
/// Upper bound for a plausible number of people or organisations.
pub const PARTICIPANTS_MAX: u32 = 10_000;
/// How far ahead an activity may be announced, in days.
pub const ANNOUNCE_DAYS_AHEAD_MAX: i32 = 366;

pub const INVITED_ORGANISATIONS_MAX: usize = 60;
pub const ACTIVITY_FILES_MAX: usize = 4;

str_enum! {
    pub enum ActivityKind = "activity-kind" {
        /// People learn something together.
        Study = "study",
        /// A joint activity.
        Activity = "activity",
        /// A service for others.
        Service = "service",
        /// Work on a matter raised by residents.
        MatterHandled = "matter_handled",
        Training = "training",
        /// A meeting that hands out the work of a plan (部署会).
        Deployment = "deployment",
        /// Organisations get to know each other (联谊).
        Fellowship = "fellowship",
    }
    /// Who may attend an activity.
    pub enum ActivityAudience = "activity-open-to" {
        Everybody = "everybody",
        /// Residents of the place.
        Residents = "residents",
        /// People invited by the organisation.
        Invited = "invited",
    }
    pub enum ActivityState = "activity-state" {
        Planned = "planned",
        Held = "held",
        /// Cancelled, or entered by mistake. Stays visible with the reason.
        Struck = "struck",
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Activity {
    pub id: ActivityId,
    pub organisation: OrganisationId,
    pub kind: ActivityKind,
    pub held: Day,
    pub place: PlaceId,
    pub purpose: String,
    pub open_to: ActivityAudience,
    /// The public matter that the activity served, if any.
    pub matter: Option<MatterId>,
    /// Number of participating organisations, including the organiser.
    pub organisations: Option<u32>,
    /// Estimated number of attendees.
    pub people: Option<u32>,
    pub state: ActivityState,
    /// Why the activity was cancelled.
    pub reason: Option<String>,
    pub recorded_at: Timestamp,
    pub details: ActivityDetails,
    pub version: i64,
}

/// What an invitation says beside day and purpose.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ActivityDetails {
    /// The start, in minutes after midnight.
    pub minute: Option<u16>,
    pub venue: Option<String>,
    pub invited: Vec<OrganisationId>,
    /// Not public, because the check of public texts cannot read them.
    pub files: Vec<FileId>,
}

refusals! {
    #[derive(Copy)]
    pub enum ActivityRefusal {
        /// The organisation is still being set up, or is dissolved.
        NotAtWork { state: OrganisationState } => Conflict("refusal-activity-not-at-work").values(state),
        /// A `MatterHandled` activity must name its matter.
        NoMatter => Invalid("refusal-activity-no-matter").field("matter"),
        /// The date is too far ahead.
        TooFar { until: Day } => Invalid("refusal-activity-too-far").field("held").values(until),
        /// Attendance cannot be given for a future activity.
        ToCome => Invalid("refusal-activity-to-come").field("held"),
        /// The number of people or organisations is missing.
        Uncounted => Invalid("refusal-activity-uncounted").field("people"),
        /// The activity is already cancelled or held.
        OutOfOrder { from: ActivityState } => Conflict("refusal-activity-out-of-order").values(from),
        BeforeMatter => Invalid("activity-before-matter").field("matter"),
    } wraps {
        Text(TextFieldError),
    }
}

crate::steps! {
    ActivityStep for ActivityOnDay = Activity::on(activity, today: Day) -> ActivityRefusal;
    Report(KeepOrganisation):
        if activity.state != ActivityState::Planned => OutOfOrder { from: activity.state },
        if activity.held > today => ToCome;
    Strike(KeepOrganisation): if activity.state == ActivityState::Struck => OutOfOrder { from: activity.state };
}

#[derive(Clone, Debug)]
pub struct ActivityForm {
    pub kind: ActivityKind,
    pub held: Day,
    pub place: PlaceId,
    pub purpose: String,
    pub open_to: ActivityAudience,
    /// The public matter that the activity served.
    pub matter: Option<MatterId>,
    /// Attendance, or `None` for a future activity.
    pub came: Option<ActivityTurnout>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ActivityTurnout {
    /// Number of participating organisations, including the organiser.
    pub organisations: u32,
    pub people: u32,
}

/// Creates an activity: planned if its date is in the future, otherwise held, with its turnout.
pub fn create_activity(
    id: ActivityId,
    organisation: &Organisation,
    form: &ActivityForm,
    today: Day,
    now: Timestamp,
) -> Result<Activity, Vec<ActivityRefusal>> {
    let mut faults = ValidationErrors::<ActivityRefusal>::default();
    if !organisation.can_hold_activities() {
        faults.add(ActivityRefusal::NotAtWork { state: organisation.state });
    }
    let purpose = faults.take_value_or_add_error(
        text::parse_line(&form.purpose, PURPOSE_CHARS_MAX).map_err(TextFieldError::for_field("purpose")),
    );
    if form.kind == ActivityKind::MatterHandled && form.matter.is_none() {
        faults.add(ActivityRefusal::NoMatter);
    }
    let latest = today.plus_days(ANNOUNCE_DAYS_AHEAD_MAX);
    if form.held > latest {
        faults.add(ActivityRefusal::TooFar { until: latest });
    }
    let planned = form.held > today;
    match (planned, form.came) {
        (true, Some(_)) => faults.add(ActivityRefusal::ToCome),
        (false, None) => faults.add(ActivityRefusal::Uncounted),
        _ => {}
    }
    let activity = purpose.map(|purpose| Activity {
        id,
        organisation: organisation.id,
        kind: form.kind,
        held: form.held,
        place: form.place,
        purpose,
        open_to: form.open_to,
        matter: form.matter,
        organisations: form.came.map(|came| came.organisations),
        people: form.came.map(|came| came.people),
        state: if planned { ActivityState::Planned } else { ActivityState::Held },
        reason: None,
        recorded_at: now,
        version: 1,
        details: ActivityDetails::default(),
    });
    faults.into_result(activity)
}

impl Activity {
    /// Marks a planned activity as held and records its turnout.
    pub fn mark_held(&self, came: ActivityTurnout, today: Day) -> Result<Self, ActivityRefusal> {
        self.on(today).check_step(ActivityStep::Report)?;
        Ok(Self {
            state: ActivityState::Held,
            organisations: Some(came.organisations),
            people: Some(came.people),
            ..self.clone()
        })
    }

    /// Cancels an activity that will not take place or was entered by mistake. It stays visible with the reason, without its files.
    pub fn cancel(&self, reason: &str) -> Result<Self, ActivityRefusal> {
        self.on(self.held).check_step(ActivityStep::Strike)?;
        let reason = text::parse_line(reason, CANCEL_REASON_CHARS_MAX).map_err(TextFieldError::for_field("reason"))?;

        let mut struck = Self { state: ActivityState::Struck, reason: Some(reason), ..self.clone() };
        struck.details.files.clear();
        Ok(struck)
    }
}

impl Waits for Activity {
    /// The host, and the places whose committees are invited. A committee works from its posts' list.
    type Known = (PendingTaskParent, Vec<PlaceId>);
    fn waits(&self, (organisation, committees): &Self::Known) -> Vec<PendingTask> {
        if !self.on(self.held).allows(ActivityStep::Report) || !organisation.open {
            return Vec::new();
        }
        let mut waits = PendingTask::new_participation_opportunity(
            PendingTaskKind::ActivityCome,
            PendingTaskAddressee::Everybody,
            self.place,
            self.held,
        )
        .with_matter(self.matter)
        .with_first_shown_day(self.held.plus_days(-UPCOMING_WINDOW_DAYS))
        .into_vec_if(self.open_to != ActivityAudience::Invited);
        waits.push(
            PendingTask::new_staff_task(PendingTaskKind::ActivityReport, organisation.place)
                .with_addressee(PendingTaskAddressee::Organisation(self.organisation))
                .with_visibility(PendingTaskVisibility::Staff)
                .with_first_shown_day(self.held.plus_days(1))
                .with_pending_since_day(self.held),
        );

        let guests = self.details.invited.iter().copied().map(Doer::Organisation);
        let invitations = guests.chain(committees.iter().copied().map(Doer::Office)).map(|guest| {
            guest.invite(PendingTaskKind::ActivityAttend, self.place, self.held).with_detail(&self.details.venue)
        });

        waits
            .into_iter()
            .map(|wait| wait.with_page(self.organisation))
            .chain(invitations)
            .map(|wait| wait.with_title(&self.purpose))
            .collect()
    }
}

impl Auditable for Activity {
    const NOUN: EntityKind = EntityKind::Activity;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.matter.into_iter().collect()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("organisation", self.organisation);
        sheet.write_enum("kind", self.kind);
        sheet.write_day("held", self.held);
        sheet.write_id("place", self.place);
        sheet.write_text_digest("purpose", &self.purpose);
        sheet.write_enum("open_to", self.open_to);
        sheet.write_optional_id("matter", self.matter);
        sheet.write_optional_int("organisations", self.organisations);
        sheet.write_optional_int("people", self.people);
        sheet.write_enum("state", self.state);
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
        sheet.write_timestamp("recorded_at", self.recorded_at);
        let ActivityDetails { minute, venue, invited, files } = &self.details;
        if self.details != ActivityDetails::default() {
            sheet.write_optional_int("minute", *minute);
            sheet.write_optional_text_digest("venue", venue.as_deref());
            sheet.write_unsalted_str("invited", &join_ids_with_commas(invited));
            sheet.write_unsalted_str("files", &join_ids_with_commas(files));
        }
    }
}

impl Public for Activity {
    fn public(&self) -> Option<SearchListing> {
        let listing = SearchResultHeading::new(SearchListingKind::Activity, self.held)
            .with_place(self.place)
            .into_child_listing(self.organisation);
        Some(listing.with_searchable_texts([&self.purpose]).unindexed_unless(self.state != ActivityState::Struck))
    }
}

impl ActivityForm {
    pub fn check_follows(&self, matter: &Matter) -> Result<(), ActivityRefusal> {
        if self.held < matter.created { Err(ActivityRefusal::BeforeMatter) } else { Ok(()) }
    }
}

#[cfg(test)]
mod tests {
    use super::super::organisation::{self, OrganisationForm, OrganisationKind};
    use super::*;
    use crate::states;
    use crate::token::StrEnum;

    fn day(text: &str) -> Day {
        Day::parse(text).unwrap()
    }
    fn organisation(state: OrganisationState) -> Organisation {
        let form = OrganisationForm {
            kind: OrganisationKind::Intellectuals,
            name: "竹溪村知联会分会",
            place: PlaceId::from(Uuid::from_u128(1)),
            parent: None,
            branch: false,
            contact: "",
        };
        let made =
            organisation::create_organisation(OrganisationId::from(Uuid::from_u128(2)), &form, day("2026-01-01"))
                .unwrap();
        Organisation { state, ..made }
    }
    fn form(held: &str) -> ActivityForm {
        ActivityForm {
            kind: ActivityKind::Service,
            held: day(held),
            place: PlaceId::from(Uuid::from_u128(1)),
            purpose: "帮老人看手机".into(),
            open_to: ActivityAudience::Residents,
            matter: None,
            came: Some(ActivityTurnout { organisations: 1, people: 14 }),
        }
    }
    fn entered(form: &ActivityForm) -> Result<Activity, Vec<ActivityRefusal>> {
        let id = ActivityId::from(Uuid::from_u128(3));
        create_activity(
            id,
            &organisation(OrganisationState::Running),
            form,
            day("2026-04-12"),
            Timestamp::from_millis(1),
        )
    }

    #[test]
    fn what_was_is_held_with_its_numbers_and_what_is_to_come_is_planned_without() {
        assert_eq!(entered(&form("2026-04-12")).unwrap().state, ActivityState::Held);
        assert_eq!(entered(&form("2026-04-13")).unwrap_err(), [ActivityRefusal::ToCome]);
        let planned = entered(&ActivityForm { came: None, ..form("2026-04-13") }).unwrap();
        assert_eq!((planned.state, planned.people), (ActivityState::Planned, None));
        assert_eq!(
            entered(&ActivityForm { came: None, ..form("2026-04-12") }).unwrap_err(),
            [ActivityRefusal::Uncounted]
        );
        let came = ActivityTurnout { organisations: 2, people: 30 };
        assert_eq!(planned.mark_held(came, day("2026-04-12")), Err(ActivityRefusal::ToCome));
        assert_eq!(planned.mark_held(came, day("2026-04-13")).unwrap().people, Some(30));
        assert_eq!(
            entered(&ActivityForm { came: None, ..form("2027-04-14") }).unwrap_err(),
            [ActivityRefusal::TooFar { until: day("2027-04-13") }]
        );
    }

    #[test]
    fn a_matter_that_was_carried_on_is_named() {
        let handled = ActivityForm { kind: ActivityKind::MatterHandled, ..form("2026-04-12") };
        assert_eq!(entered(&handled).unwrap_err(), [ActivityRefusal::NoMatter]);
        let matter = Some(MatterId::from(Uuid::from_u128(4)));
        let handled = entered(&ActivityForm { matter, ..handled }).unwrap();
        assert_eq!(handled.matters(), [MatterId::from(Uuid::from_u128(4))]);
    }

    #[test]
    fn an_organisation_that_is_not_there_does_nothing() {
        for state in OrganisationState::ALL {
            let id = ActivityId::from(Uuid::from_u128(3));
            let made = create_activity(
                id,
                &organisation(*state),
                &form("2026-04-12"),
                day("2026-04-12"),
                Timestamp::from_millis(1),
            );
            let there = !matches!(state, OrganisationState::Preparing | OrganisationState::Dissolved);
            assert_eq!(made.is_ok(), there, "{state:?}");
        }
    }

    #[test]
    fn the_diagram_draws_what_an_activity_can_do() {
        let first = entered(&form("2026-04-12")).unwrap();
        let at = |state| Activity { state, ..first.clone() };
        let came = ActivityTurnout { organisations: 1, people: 3 };
        let steps = states::collect_transitions(
            ActivityState::ALL,
            &[&|s| at(s).mark_held(came, day("2026-04-12")).map(|one| one.state), &|s| {
                at(s).cancel("下雨").map(|one| one.state)
            }],
        );
        let page = include_str!("../../../../docs/reference/offices.md");
        states::assert_matches_diagram(
            page,
            "activity",
            ActivityState::ALL,
            &[ActivityState::Planned, ActivityState::Held],
            steps,
        );
    }
}
