//! A wait says who has to do something or may take part, from which day and until when.
//!
//! Each noun answers [`Waits::waits`] without knowing today's date. It names its later phases too, each with its first day, so that time
//! passes without a write. A wait never says who took part. See `docs/decisions/0160-waits.md`.

pub use crate::decide::work::WorkKind;
use crate::id::{AccountId, HouseholdId, Id, MatterId, OrganisationId, PlaceId, ResidentId};
use crate::money::Fen;
use crate::people::standing::{Post, posts};
use crate::time::Day;
use crate::tokens;
use uuid::Uuid;

/// How many days ahead a deadline or an activity counts as near.
pub const SOON_DAYS: i32 = 15;
/// How many days ahead a roster turn shows, and how many lie between two digests.
pub const WEEK_DAYS: i32 = 7;

/// For whom something waits. The first four stand in work lists, the next three on the home page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Whom {
    /// The holders of this post at or above the wait's place.
    Post(Post),
    /// The post that speaks for the wait's place: committee, township or county.
    Office,
    /// One organisation. The office of the wait's place answers for it.
    Organisation(OrganisationId),
    /// One member of staff.
    Account(AccountId),
    /// One resident. Use it only where the noun's own row names that resident.
    Person(ResidentId),
    /// One household. Use it only where the noun's own row names that household.
    Household(HouseholdId),
    /// All residents of the wait's place.
    Everybody,
    /// The worker, on the wait's first day.
    Program,
}

tokens! {
    /// The readers who may see a wait.
    pub enum Audience = "wait-audience" {
        /// Everybody, once its matter is public.
        Public = "public",
        /// Readers of the place's work list.
        Staff = "staff",
        /// The committee: drafts and private cases.
        Committee = "committee",
        /// Only the people who may act on it. It is filed under its village, never under a hamlet.
        Addressee = "addressee",
    }
}

/// One thing that waits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wait {
    pub kind: WorkKind,
    pub whom: Whom,
    pub place: PlaceId,
    pub audience: Audience,
    pub matter: Option<MatterId>,
    /// The id in the address of its page, if that is not the noun's own.
    pub page: Option<Uuid>,
    /// The first day on which it shows; `None` means at once.
    pub from: Option<Day>,
    /// Its deadline, or the day of an event. Lists sort by it.
    pub due: Option<Day>,
    /// The last day on which it shows; `None` means until it is done.
    pub until: Option<Day>,
    /// The day of the step that caused it.
    pub since: Option<Day>,
    /// The public title of the noun or its parent. Never a resident's own words.
    pub title: Option<String>,
    /// Words that tell equal lines apart: a defect, a task, a venue. Never a resident's own words.
    pub about: Option<String>,
    pub amount: Option<Fen>,
    /// The account that took the first step, and so cannot be the second person.
    pub barred: Option<AccountId>,
    /// Whether it stands before all other work of its post.
    pub urgent: bool,
}

impl Wait {
    /// A public duty of the first post that may do `kind`. It stays after its deadline and is then late.
    pub fn duty(kind: WorkKind, place: PlaceId) -> Self {
        let may = posts(kind.action());
        // A facilitator helps with the committee's duties and owes none.
        let post = may.iter().copied().find(|post| *post != Post::Facilitator);
        Self {
            kind,
            whom: post.map_or(Whom::Office, Whom::Post),
            place,
            audience: Audience::Public,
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

    /// A chance to take part. It is gone after `until` and is never late.
    pub fn chance(kind: WorkKind, whom: Whom, place: PlaceId, until: Day) -> Self {
        Self::duty(kind, place).to(whom).by(until).until(until)
    }

    /// The day from which the worker moves the noun on.
    pub fn sweep(place: PlaceId, from: Day) -> Self {
        Self::duty(WorkKind::Sweep, place).to(Whom::Program).from(from)
    }

    /// Sets [`Wait::whom`]. A wait for one person, household or account is hidden from all others.
    pub fn to(self, whom: Whom) -> Self {
        let hidden = matches!(whom, Whom::Account(_) | Whom::Person(_) | Whom::Household(_) | Whom::Program);
        Self { whom, audience: if hidden { Audience::Addressee } else { self.audience }, ..self }
    }
    /// Sets [`Wait::audience`].
    pub fn seen_by(self, audience: Audience) -> Self {
        Self { audience, ..self }
    }
    /// Sets [`Wait::matter`].
    pub fn of(self, matter: impl Into<Option<MatterId>>) -> Self {
        Self { matter: matter.into(), ..self }
    }
    /// Sets [`Wait::page`].
    pub fn on_page<T>(self, id: Id<T>) -> Self {
        Self { page: Some(id.uuid()), ..self }
    }
    /// Sets the first day.
    pub fn from(self, day: Day) -> Self {
        Self { from: Some(day), ..self }
    }
    /// Sets [`Wait::due`].
    pub fn by(self, day: impl Into<Option<Day>>) -> Self {
        Self { due: day.into(), ..self }
    }
    /// Sets the last day.
    pub fn until(self, day: Day) -> Self {
        Self { until: Some(day), ..self }
    }
    /// Sets the day of its cause.
    pub fn since(self, day: impl Into<Option<Day>>) -> Self {
        Self { since: day.into(), ..self }
    }
    /// Sets [`Wait::title`].
    pub fn titled<'t>(self, title: impl Into<Option<&'t String>>) -> Self {
        Self { title: title.into().cloned(), ..self }
    }
    /// Sets the words that tell it apart.
    pub fn about<'t>(self, words: impl Into<Option<&'t String>>) -> Self {
        Self { about: words.into().cloned(), ..self }
    }
    /// Sets [`Wait::barred`].
    pub fn not_by(self, barred: Option<AccountId>) -> Self {
        Self { barred, ..self }
    }
    /// A list of this wait if `condition` holds, else an empty one.
    pub fn when(self, condition: bool) -> Vec<Self> {
        if condition { vec![self] } else { Vec::new() }
    }
}

/// Says what a noun waits for. Every kept noun implements it, or says `never_waits!`.
pub trait Waits {
    /// The facts that it needs about other rows; `()` for most nouns. `store::wait::Load` reads them.
    type Known;
    /// Set by `never_waits!`. The store then runs no statement for the noun.
    const NEVER: bool = false;
    /// Everything that waits in its present state, now or from a later day.
    fn waits(&self, known: &Self::Known) -> Vec<Wait>;
}

/// The facts that a part needs about the noun that it belongs to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Parent {
    pub place: PlaceId,
    pub title: Option<String>,
    /// The day of a meeting, or the day on which a project ended.
    pub day: Option<Day>,
    /// Whether the parent still needs the part's next step.
    pub open: bool,
}

/// Implements [`Waits`] for a noun that is complete when it is written.
macro_rules! never_waits {
    ($noun:ty) => {
        impl $crate::wait::Waits for $noun {
            type Known = ();
            const NEVER: bool = true;
            fn waits(&self, (): &()) -> Vec<$crate::wait::Wait> {
                Vec::new()
            }
        }
    };
}
pub(crate) use never_waits;
