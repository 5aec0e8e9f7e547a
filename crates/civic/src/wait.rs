//! Pending tasks (`Wait`): who has to do something or may take part, from which day and until when.
//!
//! Each entity lists its tasks in `Waits::waits` without knowing today's date. The list includes future tasks, each
//! with its first day, so that no write is needed as time passes. A task never reveals who took part. See
//! `docs/reference/work-lists.md`.

use crate::id::{AccountId, HouseholdId, Id, MatterId, OrganisationId, PlaceId, ResidentId};
use crate::money::Fen;
use crate::people::standing::{StaffRole, roles_permitted_for_action};
use crate::str_enum;
use crate::time::Day;
use uuid::Uuid;

/// The days within which an office deals with what was passed up to it.
pub const STEP_IN_DAYS: i32 = 15;

pub use crate::lifecycle::work::PendingTaskKind;

/// How many days ahead a deadline or an activity counts as near.
pub const UPCOMING_WINDOW_DAYS: i32 = 15;
/// How many days ahead a roster shift is shown, and the number of days between two digest messages.
pub const DAYS_PER_WEEK: i32 = 7;

/// The recipient of a pending task. Staff and organisations see their tasks in work lists. Residents see theirs on the
/// home page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PendingTaskAddressee {
    /// The holders of this staff role at or above the task's place.
    Post(StaffRole),
    /// The office responsible for the task's place: committee, township or county.
    Office,
    /// One organisation. The office of the task's place is accountable for it.
    Organisation(OrganisationId),
    /// One member of staff.
    Account(AccountId),
    /// One resident. Use only if the entity's own row names that resident.
    Person(ResidentId),
    /// One household. Use only if the entity's own row names that household.
    Household(HouseholdId),
    /// All residents of the task's place.
    Everybody,
    /// The background worker, which acts on the task's first day.
    Program,
}

str_enum! {
    /// Who may see a pending task.
    pub enum PendingTaskVisibility = "wait-audience" {
        /// Everybody, once the task's matter is public.
        Public = "public",
        /// Readers of the place's work list.
        Staff = "staff",
        /// Only the committee. Used for drafts and private cases.
        Committee = "committee",
        /// Only the people who may act on the task. The task is stored with its village, never with a hamlet.
        Addressee = "addressee",
    }
}

/// A pending task, or an opportunity to take part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PendingTask {
    pub kind: PendingTaskKind,
    pub whom: PendingTaskAddressee,
    pub place: PlaceId,
    pub audience: PendingTaskVisibility,
    pub matter: Option<MatterId>,
    /// The id in the URL of the task's page, if it differs from the entity's id.
    pub page: Option<Uuid>,
    /// The first day on which the task is shown; `None` means immediately.
    pub from: Option<Day>,
    /// The task's deadline, or the day of an event. Lists are sorted by this date.
    pub due: Option<Day>,
    /// The last day on which the task is shown; `None` means until it is done.
    pub until: Option<Day>,
    /// The day of the step that created the task.
    pub since: Option<Day>,
    /// The public title of the entity or its parent. Never a resident's own words.
    pub title: Option<String>,
    /// Text that distinguishes otherwise identical tasks, such as a defect, a job or a venue. Never a resident's own
    /// words.
    pub about: Option<String>,
    pub amount: Option<Fen>,
    /// The account that took the first step, and so may not give the second confirmation.
    pub barred: Option<AccountId>,
    /// Whether the task sorts before all other work of its staff role.
    pub urgent: bool,
}

impl PendingTask {
    /// Creates a public pending task for the first staff role that may do `kind`. After its deadline it stays listed,
    /// as overdue.
    pub fn new_staff_task(kind: PendingTaskKind, place: PlaceId) -> Self {
        let may = roles_permitted_for_action(kind.required_permission());
        // Skip the facilitator role: it only helps with the committee's tasks and is never responsible for one.
        let role = may.iter().copied().find(|role| *role != StaffRole::Facilitator);
        Self {
            kind,
            whom: role.map_or(PendingTaskAddressee::Office, PendingTaskAddressee::Post),
            place,
            audience: PendingTaskVisibility::Public,
            matter: None,
            page: None,
            from: None,
            due: None,
            until: None,
            since: None,
            title: None,
            about: None,
            amount: None,
            barred: None,
            urgent: false,
        }
    }

    /// An opportunity to take part. It disappears after `until` and is never overdue.
    pub fn new_participation_opportunity(
        kind: PendingTaskKind,
        whom: PendingTaskAddressee,
        place: PlaceId,
        until: Day,
    ) -> Self {
        Self::new_staff_task(kind, place).with_addressee(whom).with_due_day(until).with_last_shown_day(until)
    }

    /// Creates a task for the background worker: to move the entity to its next state, on or after the day `from`.
    pub fn new_background_worker_task(place: PlaceId, from: Day) -> Self {
        Self::new_staff_task(PendingTaskKind::Sweep, place)
            .with_addressee(PendingTaskAddressee::Program)
            .with_first_shown_day(from)
    }

    /// Sets the addressee. A task for one person, household or account is hidden from all others.
    pub fn with_addressee(self, whom: PendingTaskAddressee) -> Self {
        let hidden = matches!(
            whom,
            PendingTaskAddressee::Account(_)
                | PendingTaskAddressee::Person(_)
                | PendingTaskAddressee::Household(_)
                | PendingTaskAddressee::Program
        );
        Self { whom, audience: if hidden { PendingTaskVisibility::Addressee } else { self.audience }, ..self }
    }
    /// The township's task to step in, which shows once this one is more than `grace_days` late.
    pub fn escalate_to_township(&self, kind: PendingTaskKind, grace_days: i32) -> Option<Self> {
        let from = self.due?.plus_days(grace_days + 1);
        let task =
            Self { kind, barred: None, ..self.clone() }.with_addressee(PendingTaskAddressee::Post(StaffRole::Township));
        Some(task.with_first_shown_day(from).with_due_day(from.plus_days(STEP_IN_DAYS)))
    }
    pub fn with_visibility(self, audience: PendingTaskVisibility) -> Self {
        Self { audience, ..self }
    }
    pub fn with_matter(self, matter: impl Into<Option<MatterId>>) -> Self {
        Self { matter: matter.into(), ..self }
    }
    pub fn with_page<T>(self, id: Id<T>) -> Self {
        Self { page: Some(id.uuid()), ..self }
    }
    pub fn with_first_shown_day(self, day: Day) -> Self {
        Self { from: Some(day), ..self }
    }
    pub fn with_due_day(self, day: impl Into<Option<Day>>) -> Self {
        Self { due: day.into(), ..self }
    }
    pub fn with_last_shown_day(self, day: Day) -> Self {
        Self { until: Some(day), ..self }
    }
    /// Sets the day of the step that created the task.
    pub fn with_pending_since_day(self, day: impl Into<Option<Day>>) -> Self {
        Self { since: day.into(), ..self }
    }
    pub fn with_title<'t>(self, title: impl Into<Option<&'t String>>) -> Self {
        Self { title: title.into().cloned(), ..self }
    }
    /// Sets the text that distinguishes this task from otherwise equal ones.
    pub fn with_detail<'t>(self, words: impl Into<Option<&'t String>>) -> Self {
        Self { about: words.into().cloned(), ..self }
    }
    /// Excludes one account from doing this task, such as the account whose entry has to be confirmed.
    pub fn with_excluded_account(self, barred: Option<AccountId>) -> Self {
        Self { barred, ..self }
    }
    /// Returns a list with this task if `condition` is true, or else an empty list.
    pub fn into_vec_if(self, condition: bool) -> Vec<Self> {
        if condition { vec![self] } else { Vec::new() }
    }
}

/// Lists an entity's pending tasks. Every stored entity implements it or uses `never_waits!`.
pub trait Waits {
    /// The data needed from other rows; `()` for most entities. `store::wait::LoadWaitContext` loads it.
    type Known;
    /// Set by `never_waits!`. The store then skips the SQL for this entity's pending tasks.
    const NEVER: bool = false;
    /// Lists all pending tasks in the entity's current state, including those that start on a later day.
    fn waits(&self, known: &Self::Known) -> Vec<PendingTask>;
}

/// The data that a child entity needs about its parent to derive its pending tasks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PendingTaskParent {
    pub place: PlaceId,
    pub title: Option<String>,
    /// The day of a meeting, or the day on which a project ended.
    pub day: Option<Day>,
    /// Whether the parent entity's state still calls for the child's pending task.
    pub open: bool,
}

/// Implements `Waits` for an entity that never has pending tasks.
macro_rules! never_waits {
    ($noun:ty) => {
        impl $crate::wait::Waits for $noun {
            type Known = ();
            const NEVER: bool = true;
            fn waits(&self, (): &()) -> Vec<$crate::wait::PendingTask> {
                Vec::new()
            }
        }
    };
}
pub(crate) use never_waits;
